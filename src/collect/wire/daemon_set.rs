//! Decodes a DaemonSet, if its template runs a component. The numbers of the fields are those of `generated.proto` in
//! `k8s.io/api/apps/v1`; [`objects`](super::objects) has the conventions.

use bytes::Bytes;
use prost::Message;
use serde::Deserialize;

use super::objects::PodSpec;
use super::read::{Encoded, EncodedObject, lossy_string, to_observed_container};
use super::values::{Entry, list, map, or_default, text, texts};
use crate::inventory::component::is_component_namespace;
use crate::inventory::component_pod::proxy_or_cloud_manager_named_by;
use crate::inventory::daemon_set::{DaemonSet, Rollout};
use crate::inventory::labels::WantedMetadataKeys;
use crate::inventory::observed::ObservedContainer;
use crate::inventory::read_gap::UnreadableObject;

/// A DaemonSet, and how to find its pods.
pub(crate) struct DaemonSetWithSelector {
    pub(crate) daemon_set: DaemonSet,
    /// The DaemonSet's label selector, in the form of a request's `labelSelector`.
    pub(crate) selector: String,
}

impl<E: Encoded> EncodedObject<E> {
    /// Decodes a DaemonSet. `None` if it runs neither kube-proxy nor a cloud-controller-manager, or is in a namespace
    /// whose pods are all listed anyway, such as `kube-system`.
    pub(crate) fn decode_daemon_set_if_component(
        self,
    ) -> Result<Option<DaemonSetWithSelector>, Box<UnreadableObject>> {
        if !self.mentions_kube_proxy_or_cloud_manager() {
            return Ok(None);
        }
        let mut object = self.clone().decode_metadata()?;
        let meta = object.to_observed_meta(&WantedMetadataKeys::default())?;
        let Some(namespace) = meta
            .namespace
            .filter(|it| !is_component_namespace(Some(it), None))
        else {
            return Ok(None);
        };
        let Spec { selector, template } = object.take_and_decode_spec()?;
        let containers = template.spec.containers.iter().map(to_observed_container);
        let containers = containers.filter(|it| proxy_or_cloud_manager_named_by(it).is_some());
        let containers: Vec<_> = containers
            .map(|it| ObservedContainer {
                arguments: it.arguments_safe_to_keep(),
                ..it
            })
            .collect();
        if containers.is_empty() {
            return Ok(None);
        }
        let Generation { generation } = object.decode_field("metadata", self.metadata)?;
        let daemon_set = DaemonSet {
            namespace,
            name: meta.name,
            containers,
            rollout: object
                .take_and_decode_status::<Status>()?
                .rollout_state(generation),
        };
        Ok(Some(DaemonSetWithSelector {
            daemon_set,
            selector: selector.to_query_string(),
        }))
    }
}

/// The field `metadata.generation`, which is read only for DaemonSets.
#[derive(Clone, Copy, PartialEq, Message, Deserialize)]
#[serde(default)]
struct Generation {
    #[prost(int64, tag = "7")]
    #[serde(deserialize_with = "or_default")]
    generation: i64,
}

#[derive(Clone, PartialEq, Message, Deserialize)]
#[serde(default)]
struct Spec {
    #[prost(message, required, tag = "1")]
    #[serde(deserialize_with = "or_default")]
    selector: LabelSelector,
    #[prost(message, required, tag = "2")]
    #[serde(deserialize_with = "or_default")]
    template: Template,
}

#[derive(Clone, PartialEq, Message, Deserialize)]
#[serde(default)]
struct Template {
    #[prost(message, required, tag = "2")]
    #[serde(deserialize_with = "or_default")]
    spec: PodSpec,
}

#[derive(Clone, PartialEq, Message, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct LabelSelector {
    #[prost(message, repeated, tag = "1")]
    #[serde(with = "map")]
    match_labels: Vec<Entry>,
    #[prost(message, repeated, tag = "2")]
    #[serde(deserialize_with = "list")]
    match_expressions: Vec<Requirement>,
}

#[derive(Clone, PartialEq, Message, Deserialize)]
#[serde(default)]
struct Requirement {
    #[prost(bytes = "bytes", tag = "1")]
    #[serde(with = "text")]
    key: Bytes,
    #[prost(bytes = "bytes", tag = "2")]
    #[serde(with = "text")]
    operator: Bytes,
    #[prost(bytes = "bytes", repeated, tag = "3")]
    #[serde(with = "texts")]
    values: Vec<Bytes>,
}

impl LabelSelector {
    /// The selector in the form of a request's `labelSelector`. A requirement with an unknown operator is left out,
    /// which only selects more pods.
    fn to_query_string(&self) -> String {
        let labels = self.match_labels.iter();
        let labels = labels.map(|it| format!("{}={}", lossy_string(&it.key), lossy_string(&it.value)));
        let expressions = self.match_expressions.iter().filter_map(|it| {
            let key = lossy_string(&it.key);
            let values = it.values.iter().map(lossy_string).collect::<Vec<_>>().join(",");
            match &*it.operator {
                b"In" => Some(format!("{key} in ({values})")),
                b"NotIn" => Some(format!("{key} notin ({values})")),
                b"Exists" => Some(key),
                b"DoesNotExist" => Some(format!("!{key}")),
                _ => None,
            }
        });
        labels.chain(expressions).collect::<Vec<_>>().join(",")
    }
}

/// The status of a DaemonSet. Each field except `observed_generation` is a number of nodes.
#[derive(Clone, Copy, PartialEq, Message, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Status {
    #[prost(int32, tag = "1")]
    #[serde(deserialize_with = "or_default")]
    current_number_scheduled: i32,
    #[prost(int32, tag = "2")]
    #[serde(deserialize_with = "or_default")]
    number_misscheduled: i32,
    #[prost(int32, tag = "3")]
    #[serde(deserialize_with = "or_default")]
    desired_number_scheduled: i32,
    #[prost(int32, tag = "4")]
    #[serde(deserialize_with = "or_default")]
    number_ready: i32,
    #[prost(int64, tag = "5")]
    #[serde(deserialize_with = "or_default")]
    observed_generation: i64,
    #[prost(int32, tag = "6")]
    #[serde(deserialize_with = "or_default")]
    updated_number_scheduled: i32,
}

impl Status {
    /// How far the DaemonSet's current template is rolled out. A status of an earlier generation counts the pods of an
    /// earlier template as updated. A misscheduled pod is in no other count, so it may have any template.
    const fn rollout_state(self, generation: i64) -> Rollout {
        let desired = self.desired_number_scheduled;
        if self.number_misscheduled > 0 || self.current_number_scheduled != desired {
            Rollout::Unfinished
        } else if desired == 0 {
            Rollout::Empty
        } else if self.observed_generation < generation || self.updated_number_scheduled != desired {
            Rollout::Unfinished
        } else if self.number_ready < desired {
            Rollout::Updated
        } else {
            Rollout::Ready
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::collect::wire::json::split_object;

    fn object() -> Value {
        let container =
            json!({"name": "main", "image": "r.io/kube-proxy:v1.35.0", "args": ["--token=secret"]});
        json!({
            "metadata": {"name": "proxy", "namespace": "net", "generation": 2},
            "spec": {"selector": {"matchLabels": {"app": "proxy"}}, "template": {"spec": {"containers": [container]}}},
            "status": {"desiredNumberScheduled": 3, "currentNumberScheduled": 3, "updatedNumberScheduled": 3,
                       "numberReady": 3, "numberMisscheduled": 0, "observedGeneration": 2},
        })
    }

    fn read_with(
        pointer: &str,
        value: Value,
    ) -> Result<Option<DaemonSetWithSelector>, Box<UnreadableObject>> {
        let mut object = object();
        *object.pointer_mut(pointer).unwrap() = value;
        split_object(&object.to_string())?.decode_daemon_set_if_component()
    }

    #[test]
    fn the_template_counts_only_if_the_status_is_about_it_and_about_all_pods() {
        for (pointer, value, rollout) in [
            ("/status/numberReady", json!(3), Rollout::Ready),
            ("/status/numberReady", json!(2), Rollout::Updated),
            ("/status/observedGeneration", json!(1), Rollout::Unfinished),
            ("/status/updatedNumberScheduled", json!(2), Rollout::Unfinished),
            ("/status/desiredNumberScheduled", json!(4), Rollout::Unfinished),
            ("/status/numberMisscheduled", json!(1), Rollout::Unfinished),
            ("/status", json!({"numberMisscheduled": 1}), Rollout::Unfinished),
            ("/status", json!({"observedGeneration": 2}), Rollout::Empty),
        ] {
            let seen = read_with(pointer, value.clone()).unwrap().unwrap();
            assert_eq!(seen.daemon_set.rollout, rollout, "{pointer} {value}");
            assert_eq!(seen.daemon_set.containers[0].arguments, ["component"]);
        }
    }

    #[test]
    fn only_a_component_outside_the_component_namespaces_is_kept() {
        const CONTAINER: &str = "/spec/template/spec/containers/0";
        for (pointer, value) in [
            ("/metadata/namespace", json!("kube-system")),
            ("/metadata/namespace", json!("openshift-kube-proxy")),
            (
                CONTAINER,
                json!({"image": "r.io/kube-proxy:v1.35.0", "command": ["sleep"]}),
            ),
            (CONTAINER, json!({"image": "r.io/exporter:v1.35.0", "args": [7]})),
        ] {
            assert!(read_with(pointer, value.clone()).unwrap().is_none(), "{value}");
        }
        // Its pods may have an earlier template, with a version.
        let unversioned = read_with(CONTAINER, json!({"image": "r.io/kube-proxy:latest"}));
        assert!(unversioned.unwrap().is_some());
        let broken = read_with(
            CONTAINER,
            json!({"image": "r.io/kube-proxy:v1.35.0", "args": [7]}),
        );
        assert_eq!(broken.err().unwrap().name.as_deref(), Some("proxy"));
    }

    #[test]
    fn the_selector_has_every_requirement() {
        let selector = json!({"matchLabels": {"a": "1"}, "matchExpressions": [
            {"key": "b", "operator": "In", "values": ["2", "3"]},
            {"key": "c", "operator": "NotIn", "values": ["4"]},
            {"key": "d", "operator": "Exists"},
            {"key": "e", "operator": "DoesNotExist"},
        ]});
        let seen = read_with("/spec/selector", selector).unwrap().unwrap();
        assert_eq!(seen.selector, "a=1,b in (2,3),c notin (4),d,!e");
    }
}
