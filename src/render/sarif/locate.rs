//! The location of a result: the places of its objects in a dump, or a stable path in their place.

use std::fmt::Write as _;

use super::model::{Artifact, Location, Logical, Physical, Region};
use crate::render::escape::visible;
use crate::render::locations::Locations;
use crate::report::Report;

/// Finds the file and line that a SARIF result gives for a node or a pod.
pub(super) struct Locator<'a> {
    places: Locations<'a>,
    /// The name of the cluster as a path segment.
    pub(super) cluster: String,
}

impl<'a> Locator<'a> {
    pub(super) fn new(report: &'a Report) -> Self {
        Self {
            places: Locations::new(&report.source),
            cluster: encoded_path_segment(report.source.cluster()),
        }
    }

    /// The file and line of the first of `objects` that is in a dump. If none is, it is a made-up path for
    /// `fallback_object_name` that is the same in every run.
    pub(super) fn location_of_first_object_in_dump<'o>(
        &self,
        fallback_object_name: &str,
        mut objects: impl Iterator<Item = &'o String>,
    ) -> [Location; 1] {
        let (uri, line) = match objects.find_map(|object| self.places.file_location_of(object)) {
            Some(place) => (file_uri(&place.file), place.line),
            None => (self.placeholder_path_for_object(fallback_object_name), 1),
        };
        [location_in_file(uri, line, fallback_object_name)]
    }

    fn placeholder_path_for_object(&self, object: &str) -> String {
        let (kind, name) = object.split_once('/').unwrap_or(("component", object));
        format!(
            "cluster/{}/{kind}/{}.yaml",
            self.cluster,
            encoded_path_segment(name)
        )
    }
}

/// A SARIF location at a line of a file. Code scanning requires a file, and shows no other kind of location.
fn location_in_file(uri: String, line: u64, object_name: &str) -> Location {
    let (kind, name) = match object_name.split_once('/') {
        Some((_, name)) => ("resource", name),
        None => ("module", object_name),
    };
    Location {
        physical_location: Physical {
            artifact_location: Artifact { uri },
            region: Region {
                start_line: line.max(1),
            },
        },
        logical_locations: vec![Logical {
            name: visible(name).into_owned(),
            fully_qualified_name: visible(object_name).into_owned(),
            kind,
        }],
    }
}

/// A file's path as a URI reference. Relative paths stay relative, because GitHub resolves them in the repository; they
/// must not leave its root.
fn file_uri(file: &str) -> String {
    let path = file.replace('\\', "/");
    let mut segments: Vec<&str> = Vec::new();
    for part in path.split('/') {
        match part {
            "" | "." => {}
            ".." => {
                segments.pop();
            }
            part => segments.push(part),
        }
    }
    let has_drive = matches!(path.as_bytes(), [drive, b':', b'/', ..] if drive.is_ascii_alphabetic());
    let encoded: Vec<String> = segments.into_iter().map(encoded_path_segment).collect();
    let encoded = encoded.join("/");
    match (path.starts_with('/'), has_drive) {
        (true, _) => format!("file:///{encoded}"),
        (false, true) => format!("file:///{}", encoded.replacen("%3A", ":", 1)),
        (false, false) => encoded,
    }
}

/// A path segment, percent-encoded where needed.
fn encoded_path_segment(text: &str) -> String {
    let mut encoded = String::with_capacity(text.len());
    for byte in text.bytes() {
        if byte.is_ascii_alphanumeric() || b"-_.~".contains(&byte) {
            encoded.push(char::from(byte));
        } else {
            write!(encoded, "%{byte:02X}").expect("a string takes every write");
        }
    }
    encoded
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_are_uri_references() {
        assert_eq!(
            encoded_path_segment("gke_prod/eu 1]]>"),
            "gke_prod%2Feu%201%5D%5D%3E"
        );
        assert_eq!(file_uri("dumps/nodes 1.json"), "dumps/nodes%201.json");
        assert_eq!(file_uri("dumps\\nodes.json"), "dumps/nodes.json");
        assert_eq!(file_uri("/tmp/nodes.json"), "file:///tmp/nodes.json");
        assert_eq!(file_uri("./a/../../b.json"), "b.json");
        assert_eq!(file_uri("C:\\dumps\\a.json"), "file:///C:/dumps/a.json");
    }
}
