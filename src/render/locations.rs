//! The places of objects in the input files, for formats that can link to them.

use std::collections::BTreeMap;

use crate::collect::location::Location;
use crate::report::Source;

pub(super) struct Locations<'a> {
    by_object: BTreeMap<&'a str, &'a Location>,
    /// The file and line of each pod by its name without the namespace, which is how control plane instances refer to pods.
    /// Of several with the same name, the one in kube-system is preferred.
    pods: BTreeMap<&'a str, &'a Location>,
}

impl<'a> Locations<'a> {
    pub(super) fn new(source: &'a Source) -> Self {
        let mut pods = BTreeMap::new();
        let is_elsewhere = |place: &&Location| !place.object.starts_with("pod/kube-system/");
        let (elsewhere, here): (Vec<&Location>, Vec<&Location>) =
            source.locations.iter().partition(is_elsewhere);
        for place in here.into_iter().chain(elsewhere) {
            if let Some(name) = pod_name(&place.object) {
                pods.entry(name).or_insert(place);
            }
        }
        let by_object = source
            .locations
            .iter()
            .map(|place| (place.object.as_str(), place));
        Self {
            by_object: by_object.collect(),
            pods,
        }
    }

    /// The place of `node/NAME`, `pod/NAMESPACE/NAME` or `pod/NAME`. If either the object or the place has no
    /// namespace, only the names are compared.
    pub(super) fn file_location_of(&self, object: &str) -> Option<&'a Location> {
        let exact = || self.by_object.get(object).copied();
        let by_name = || {
            let name = object.strip_prefix("pod/")?;
            match name.split_once('/') {
                Some((_, name)) => self.by_object.get(format!("pod/{name}").as_str()),
                None => self.pods.get(name),
            }
            .copied()
        };
        exact().or_else(by_name)
    }
}

/// The name of a pod, without its namespace.
fn pod_name(object: &str) -> Option<&str> {
    let name = object.strip_prefix("pod/")?;
    Some(name.split_once('/').map_or(name, |(_, name)| name))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::report::Mode;

    #[test]
    fn a_pod_is_found_by_its_namespace_and_without_it_in_kube_system_first() {
        let place = |object: &str, line| Location {
            object: object.to_owned(),
            file: "d.json".to_owned(),
            line,
        };
        let source = Source {
            locations: vec![
                place("node/a", 1),
                place("pod/apps/etcd", 2),
                place("pod/kube-system/etcd", 3),
                place("pod/bare", 4),
            ],
            ..Source::of(Mode::Files)
        };
        let locations = Locations::new(&source);
        let line = |object| locations.file_location_of(object).map(|place| place.line);
        assert_eq!(line("node/a"), Some(1));
        assert_eq!(line("pod/apps/etcd"), Some(2));
        assert_eq!(line("pod/kube-system/etcd"), Some(3));
        assert_eq!(line("pod/etcd"), Some(3));
        assert_eq!(line("pod/kube-system/bare"), Some(4));
        assert_eq!(line("pod/other/etcd"), None);
        assert_eq!(line("pod/other"), None);
        assert_eq!(line("component/kubectl"), None);
    }
}
