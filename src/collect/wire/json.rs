//! Decodes JSON from live answers and dumps: objects, the version, the head of a list and the errors of a server.

use std::fmt;

use bytes::Bytes;
use serde::Deserialize;
use serde::de::{DeserializeOwned, Deserializer, SeqAccess, Visitor};
use serde_json::value::RawValue;

use super::objects::{ListMeta, Status, VersionInfo};
use super::parts::TopLevelJsonFields;
use super::read::{DecodedPod, Encoded, EncodedObject, non_empty_string, undecodable_object_error};
use super::values::or_default;
use crate::collect::json_error::describe_json_error;
use crate::inventory::labels::WantedMetadataKeys;
use crate::inventory::observed::{ObservedLease, ObservedNode, ObservedOperator, VersionAnswer};
use crate::inventory::read_gap::UnreadableObject;

/// The largest `metadata`, `spec` or `status` that is decoded, in bytes. etcd stores about 1.5 MiB of an object. The
/// limit protects memory, because a list element of three characters decodes to a struct of a hundred bytes.
const MAX_MEMBER: usize = 2 << 20;

impl Encoded for &str {
    fn decode<M: prost::Message + Default + DeserializeOwned>(self) -> Result<M, String> {
        if self.len() > MAX_MEMBER {
            return Err(format!("more than {MAX_MEMBER} bytes"));
        }
        serde_json::from_str::<Option<M>>(self)
            .map(Option::unwrap_or_default)
            .map_err(|error| describe_json_error(&error))
    }

    fn is_empty(&self) -> bool {
        let inner = self.strip_prefix('{').and_then(|text| text.strip_suffix('}'));
        inner.is_some_and(|inner| inner.trim_ascii().is_empty())
    }
}

/// Decodes a Node from JSON.
pub fn node(text: &str, wanted: &WantedMetadataKeys) -> Result<ObservedNode, Box<UnreadableObject>> {
    split_object(text)?.decode_node(wanted).map(|seen| seen.node)
}

/// Decodes a Pod from JSON. `hosted` is the namespace of a hosted control plane, from `-n`.
pub fn pod(
    text: &str,
    wanted: &WantedMetadataKeys,
    hosted: Option<&str>,
) -> Result<DecodedPod, Box<UnreadableObject>> {
    split_object(text)?.decode_pod(wanted, hosted)
}

/// Decodes a Lease from JSON; `None` unless it is the identity Lease of an apiserver.
pub fn lease(text: &str) -> Result<Option<ObservedLease>, Box<UnreadableObject>> {
    split_object(text)?.decode_lease().map(|seen| seen.identity)
}

/// Decodes a `ClusterOperator` from JSON.
pub fn operator(text: &str) -> Result<ObservedOperator, Box<UnreadableObject>> {
    split_object(text)?.decode_cluster_operator()
}

pub(crate) fn split_object(text: &str) -> Result<EncodedObject<&str>, Box<UnreadableObject>> {
    TopLevelJsonFields::parse(text)
        .map(|parts| parts.encoded_object())
        .map_err(|error| undecodable_object_error(&describe_json_error(&error)))
}

/// Deserializes a string; an empty string or null becomes `None`.
pub(super) fn deserialize_non_empty_string<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Option<String>, D::Error> {
    let text: String = or_default(deserializer)?;
    Ok((!text.is_empty()).then_some(text))
}

/// Decodes the answer of `/version`, or the `serverVersion` of `kubectl version`.
///
/// Returns `None` if the answer has no version.
pub fn version(answer: &str) -> Result<Option<VersionAnswer>, serde_json::Error> {
    let info: Option<VersionInfo> = serde_json::from_str(answer)?;
    let info = info.unwrap_or_default();
    let both = |major: &Bytes, minor: &Bytes| Some((non_empty_string(major)?, non_empty_string(minor)?));
    let numbers = both(&info.major, &info.minor).map(|(major, minor)| format!("v{major}.{minor}"));
    Ok(non_empty_string(&info.git_version)
        .or(numbers)
        .map(|git_version| VersionAnswer {
            git_version,
            emulation: both(&info.emulation_major, &info.emulation_minor),
            min_compatibility: both(&info.min_compatibility_major, &info.min_compatibility_minor),
        }))
}

/// The fields of a list besides its items.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ListKindAndMetadata {
    pub kind: Option<String>,
    pub api_version: Option<String>,
    /// `metadata.continue`: the token of the next page.
    pub next: Option<String>,
    pub resource_version: Option<String>,
}

/// A list with its items undecoded; `items` may be absent.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct ListPage<'a> {
    #[serde(deserialize_with = "deserialize_non_empty_string")]
    kind: Option<String>,
    #[serde(deserialize_with = "deserialize_non_empty_string")]
    api_version: Option<String>,
    #[serde(deserialize_with = "or_default")]
    metadata: ListMeta,
    #[serde(borrow)]
    items: Option<&'a RawValue>,
}

impl ListKindAndMetadata {
    /// Decodes the `kind`, `apiVersion` and `metadata` of a Kubernetes list, but not its items.
    pub(crate) fn from_json(list_json: &str) -> Result<Self, serde_json::Error> {
        serde_json::from_str(list_json).map(ListPage::into_kind_and_metadata)
    }
}

impl ListPage<'_> {
    fn into_kind_and_metadata(self) -> ListKindAndMetadata {
        ListKindAndMetadata {
            kind: self.kind,
            api_version: self.api_version,
            next: non_empty_string(&self.metadata.r#continue),
            resource_version: non_empty_string(&self.metadata.resource_version),
        }
    }
}

/// Reads a page of a list: every item's text goes to `each`, null ones are skipped.
pub fn list(bytes: &[u8], each: impl FnMut(&str)) -> Result<ListKindAndMetadata, serde_json::Error> {
    let page: ListPage<'_> = serde_json::from_slice(bytes)?;
    if let Some(items) = page.items {
        serde_json::Deserializer::from_str(items.get()).deserialize_seq(Items(each))?;
    }
    Ok(page.into_kind_and_metadata())
}

struct Items<F>(F);

impl<'de, F: FnMut(&str)> Visitor<'de> for Items<F> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a list")
    }

    fn visit_seq<A: SeqAccess<'de>>(mut self, mut items: A) -> Result<(), A::Error> {
        while let Some(item) = items.next_element::<Option<&RawValue>>()? {
            if let Some(item) = item {
                (self.0)(item.get());
            }
        }
        Ok(())
    }
}

/// The `Status` with which an API server answers a failed request.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Refusal {
    pub message: Option<String>,
    /// The `reason` of the error, such as `Forbidden` or `Expired`.
    pub reason: Option<String>,
}

/// Decodes an error of the API; `None` if the JSON is not a `Status`.
pub fn refusal(bytes: &[u8]) -> Option<Refusal> {
    #[derive(Deserialize)]
    struct Kind<'a> {
        #[serde(borrow)]
        kind: std::borrow::Cow<'a, str>,
    }
    let Kind { kind } = serde_json::from_slice(bytes).ok()?;
    (kind == "Status").then_some(())?;
    let status: Status = serde_json::from_slice(bytes).ok()?;
    Some(Refusal {
        message: non_empty_string(&status.message),
        reason: non_empty_string(&status.reason),
    })
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;
    use crate::collect::wire::DecodedPod;
    use crate::inventory::labels::WantedMetadataKeys;
    use crate::inventory::observed::{Owner, VersionAnswer};
    use crate::inventory::read_gap::Malformed;

    const NODE: &str = r#"{
    "apiVersion": "v1", "kind": "Node",
    "metadata": {
        "name": "web-1", "uid": "u-1", "resourceVersion": "71",
        "labels": {"kubernetes.io/hostname": "web-1", "unwanted": "x", "team": "blue"},
        "annotations": {"kwok.x-k8s.io/node": "fake", "other": "x"},
        "managedFields": [{"fieldsV1": {"f:metadata": {}}}]
    },
    "spec": {"unschedulable": true, "taints": [{"key": "virtual-kubelet.io/provider"}, {"key": "other"}, null]},
    "status": {
        "addresses": [{"type": "InternalIP", "address": "192.0.2.1"}, {"type": "Hostname", "address": "web-1.example"}],
        "conditions": [
            {"type": "MemoryPressure", "status": "False", "lastHeartbeatTime": "2026-03-01T10:00:05Z"},
            {"type": "Ready", "status": "True", "lastHeartbeatTime": "2026-03-01T10:00:00Z"}
        ],
        "images": [
            {"names": ["registry.example/kube-proxy@sha256:aa", "registry.example/kube-proxy:v1.36.2"]},
            {"names": ["registry.example/kube-proxy@sha256:bb"]},
            {"names": ["registry.example/nginx@sha256:cc", "registry.example/nginx:v1"]},
            {"names": null}
        ],
        "nodeInfo": {"kubeletVersion": "v1.36.2", "kubeProxyVersion": "v1.36.2", "operatingSystem": "linux", "osImage": "Talos (v1.7.6)",
                     "containerRuntimeVersion": ""}
    }
}"#;

    fn wanted() -> WantedMetadataKeys {
        WantedMetadataKeys::new(["team".to_owned()])
    }

    fn pair(key: &str, value: &str) -> (String, String) {
        (key.to_owned(), value.to_owned())
    }

    #[test]
    fn a_node_keeps_what_is_read_of_it() {
        let seen = TopLevelJsonFields::parse(NODE)
            .unwrap()
            .encoded_object()
            .decode_node(&wanted())
            .unwrap();
        assert_eq!(seen.heartbeat, Some("2026-03-01T10:00:05Z".parse().unwrap()));
        let node = seen.node;
        assert_eq!(node.meta.name, "web-1");
        assert_eq!(node.meta.uid.as_deref(), Some("u-1"));
        assert_eq!(node.meta.resource_version.as_deref(), Some("71"));
        assert_eq!(
            node.meta.labels,
            [pair("kubernetes.io/hostname", "web-1"), pair("team", "blue")]
        );
        assert_eq!(node.meta.annotations, [pair("kwok.x-k8s.io/node", "fake"),]);
        assert_eq!(node.system.unwrap().to_string(), "Talos (v1.7)");
        assert!(node.cordoned);
        let taints: Vec<_> = node.taints.iter().map(|it| &it.key).collect();
        assert_eq!(taints, ["virtual-kubelet.io/provider"]);
        assert_eq!(node.ready.as_deref(), Some("True"));
        assert_eq!(node.kubelet_version.as_deref(), Some("v1.36.2"));
        assert_eq!(node.runtime_version, None, "an empty text is none");
        assert_eq!(
            node.os_image.as_deref(),
            Some("Talos"),
            "only what shows a platform"
        );
        assert_eq!(node.hostname.as_deref(), Some("web-1.example"));
        assert_eq!(
            node.images,
            [[
                "registry.example/kube-proxy@sha256:aa",
                "registry.example/kube-proxy:v1.36.2"
            ]]
        );
    }

    #[test]
    fn a_node_of_which_only_the_name_is_left_is_a_node() {
        for text in [
            r#"{"metadata":{"name":"a"}}"#,
            r#"{"kind":"Node","metadata":{"name":"a"},"spec":null,"status":null}"#,
            r#"{"metadata":{"name":"a"},"status":{"nodeInfo":null,"conditions":null}}"#,
        ] {
            let node = node(text, &wanted()).unwrap();
            assert_eq!(node.meta.name, "a");
            assert_eq!(node.kubelet_version, None);
            assert_eq!(node.ready, None);
        }
    }

    #[test]
    fn one_odd_field_makes_one_object_unreadable_and_the_error_names_it() {
        let text = r#"{"metadata":{"name":"web-1"},"status":{"nodeInfo":{"kubeletVersion":136}}}"#;
        let error = node(text, &wanted()).unwrap_err();
        let field = |member: &str, detail: &str| Malformed::Field {
            member: member.to_owned(),
            detail: Some(detail.to_owned()),
        };
        assert_eq!(
            error.malformed,
            field("status", "the number 136 instead of a string")
        );
        assert_eq!((error.namespace, error.name.as_deref()), (None, Some("web-1")));
        let text = r#"{"metadata":{"name":"p","namespace":"kube-system","labels":{"k8s-app":"kube-proxy"}},
        "spec":{"containers":"none"}}"#;
        let error = pod(text, &wanted(), None).unwrap_err();
        assert_eq!(
            error.malformed,
            field("spec", "the string \"none\" instead of a list")
        );
        let error = node(r#"{"metadata":{"name":["x"]}}"#, &wanted()).unwrap_err();
        assert_matches!(&error.malformed, Malformed::Field { member, .. } if member == "metadata", "{error:?}");
        let error = node(r#"{"metadata":{}}"#, &wanted()).unwrap_err();
        assert_eq!(error.malformed, Malformed::Nameless);
        let elsewhere = r#"{"metadata":{"name":"p","namespace":"shop"},"spec":{"containers":7}}"#;
        assert_eq!(pod(elsewhere, &wanted(), None), Ok(DecodedPod::Elsewhere));
    }

    #[test]
    fn a_component_pod_keeps_what_is_read_of_it() {
        let text = r#"{
        "metadata": {"name": "kube-apiserver-cp-1", "namespace": "kube-system", "labels": {"component": "kube-apiserver"},
            "deletionTimestamp": "2026-03-01T10:00:00Z",
            "ownerReferences": [{"kind": "Other", "name": "o"}, {"kind": "Node", "name": "cp-1", "controller": true}]},
        "spec": {"nodeName": "cp-1", "initContainers": [{"name": "i", "image": "x"}],
            "containers": [{"name": "kube-apiserver", "image": "registry.k8s.io/kube-apiserver:v1.36.2",
                "command": ["kube-apiserver"], "args": ["--emulated-version=1.35"]}]},
        "status": {"phase": "Running", "containerStatuses": [{"name": "kube-apiserver", "imageID": "",
            "restartCount": 2, "state": {"running": {}}, "lastState": {"terminated": {"exitCode": 1}}}]}
    }"#;
        let pod = pod(text, &wanted(), None).unwrap().kept().unwrap();
        assert!(pod.meta.deleting);
        assert_eq!(pod.meta.owner, Some(Owner::new("Node", "cp-1")));
        assert_eq!(pod.node.as_deref(), Some("cp-1"));
        assert_eq!(pod.containers.len(), 1);
        assert_eq!(
            pod.containers[0].arguments,
            ["kube-apiserver", "--emulated-version=1.35"]
        );
        assert!(pod.has_status);
        let statuses = pod.statuses.unwrap();
        assert_eq!(statuses[0].image_id, None);
        assert_eq!(statuses[0].restarts, 2);
        assert!(statuses[0].running && statuses[0].has_last_state && !statuses[0].waiting);
    }

    #[test]
    fn pods_that_can_be_no_components_are_not_kept() {
        let of = |namespace: &str, image: &str| {
            let text = format!(
                r#"{{"metadata":{{"name":"p","namespace":"{namespace}"}},"spec":{{"containers":[{{"image":"{image}"}}]}}}}"#
            );
            let parts = TopLevelJsonFields::parse(&text).unwrap();
            parts.encoded_object().decode_pod(&wanted(), None).unwrap()
        };
        assert_eq!(
            of("shop", "registry.k8s.io/kube-proxy:v1.36.2"),
            DecodedPod::Elsewhere
        );
        assert_matches!(of("kube-system", "coredns:v1.12"), DecodedPod::PassedOver { .. });
        assert_matches!(
            of("kube-system", "registry.k8s.io/kube-proxy:v1.36.2"),
            DecodedPod::Kept(_)
        );
    }

    #[test]
    fn a_pod_of_which_nothing_tells_what_it_runs_is_no_quiet_matter() {
        let text = r#"{"metadata":{"name":"p","namespace":"kube-system"}}"#;
        let error = pod(text, &wanted(), None).unwrap_err();
        assert_eq!(error.malformed, Malformed::NoContainers);
        assert_eq!(error.namespace.as_deref(), Some("kube-system"));
        assert_eq!(error.name.as_deref(), Some("p"));
    }

    #[test]
    fn a_manifest_from_a_disk_has_no_status() {
        for (status, has) in [
            ("null", false),
            ("{}", false),
            (r#"{"phase":"Running"}"#, true),
            (r#"{"containerStatuses":[]}"#, false),
            (r#"{"containerStatuses":[{}]}"#, true),
        ] {
            let text = format!(
                r#"{{"metadata":{{"name":"kube-proxy-a","namespace":"kube-system"}},
                "spec":{{"containers":[{{"image":"k/kube-proxy:v1.36.2"}}]}},"status":{status}}}"#
            );
            let pod = pod(&text, &wanted(), None).unwrap().kept().unwrap();
            assert_eq!(pod.has_status, has, "{status}");
        }
    }

    #[test]
    fn only_an_apiservers_lease_is_kept_and_every_lease_tells_its_time() {
        let identity = r#"{"metadata":{"name":"apiserver-a","namespace":"kube-system",
        "labels":{"apiserver.kubernetes.io/identity":"kube-apiserver"}},
        "spec":{"holderIdentity":"x","renewTime":"2026-03-01T10:00:00.123456Z"}}"#;
        let lease = lease(identity).unwrap().unwrap();
        assert_eq!(
            lease.renewed,
            Some("2026-03-01T10:00:00.123456Z".parse().unwrap())
        );
        let node = r#"{"metadata":{"name":"web-1","namespace":"kube-node-lease"},
        "spec":{"renewTime":"2026-03-01T10:00:07.000000Z"}}"#;
        let seen = TopLevelJsonFields::parse(node)
            .unwrap()
            .encoded_object()
            .decode_lease()
            .unwrap();
        assert_eq!(seen.identity, None);
        assert_eq!(seen.renewed, Some("2026-03-01T10:00:07Z".parse().unwrap()));
    }

    #[test]
    fn an_operator_tells_its_versions_and_whether_it_moves() {
        let text = r#"{"metadata":{"name":"kube-scheduler"},"status":{
        "versions":[{"name":"operator","version":"4.7.16"},{"name":"kube-scheduler","version":"1.20.0-beta.2"},{"name":"raw-internal"}],
        "conditions":[{"type":"Available","status":"True"},{"type":"Progressing","status":"True"}]}}"#;
        let operator = operator(text).unwrap();
        assert!(operator.progressing);
        assert_eq!(
            operator.versions,
            [
                pair("operator", "4.7.16"),
                pair("kube-scheduler", "1.20.0-beta.2")
            ]
        );
    }

    #[test]
    fn a_version_answer_tells_what_it_has() {
        let answer = version(
            r#"{"major":"1","minor":"35","gitVersion":"v1.35.1-gke.1396000","emulationMajor":"1",
        "emulationMinor":"34","minCompatibilityMajor":"1","minCompatibilityMinor":"34","goVersion":"go1.25"}"#,
        );
        assert_eq!(
            answer.unwrap(),
            Some(VersionAnswer {
                git_version: "v1.35.1-gke.1396000".to_owned(),
                emulation: Some(pair("1", "34")),
                min_compatibility: Some(pair("1", "34")),
            })
        );
        let bare = version(r#"{"major":"1","minor":"18+"}"#).unwrap().unwrap();
        assert_eq!(bare.git_version, "v1.18+");
        assert_eq!(version("null").unwrap(), None);
        assert_eq!(version(r#"{"goVersion":"go1.25"}"#).unwrap(), None);
        assert!(version(r#"{"gitVersion":1.37}"#).is_err());
    }

    #[test]
    fn a_page_gives_its_items_one_by_one_and_its_token() {
        let page =
            br#"{"items":[{"metadata":{"name":"a"}},null, {"metadata":{"name":"b"}}],"kind":"NodeList",
        "apiVersion":"v1","metadata":{"continue":"token","resourceVersion":"9","remainingItemCount":3}}"#;
        let mut names = Vec::new();
        let head = list(page, |item| names.push(node(item, &wanted()).unwrap().meta.name)).unwrap();
        assert_eq!(names, ["a", "b"]);
        assert_eq!(
            head,
            ListKindAndMetadata {
                resource_version: Some("9".to_owned()),
                kind: Some("NodeList".to_owned()),
                api_version: Some("v1".to_owned()),
                next: Some("token".to_owned()),
            }
        );
        let last = br#"{"kind":"NodeList","metadata":{"continue":""},"items":null}"#;
        assert_eq!(list(last, |_| panic!("no items")).unwrap().next, None);
    }

    #[test]
    fn every_prefix_of_a_page_is_an_error() {
        let page = br#"{"kind":"NodeList","metadata":{},"items":[{"metadata":{"name":"a"}}]}"#;
        for cut in 0..page.len() {
            assert!(list(&page[..cut], |_| {}).is_err(), "cut at {cut}");
        }
        assert_eq!(
            list(b"<html>", |_| {}).unwrap_err().to_string(),
            "expected value at line 1 column 1"
        );
    }

    #[test]
    fn members_told_twice_are_refused() {
        for text in [
            r#"{"kind":"Node","kind":"Pod"}"#,
            r#"{"status":{"nodeInfo":{}},"status":{}}"#,
            r#"{"metadata":{},"\u006detadata":{}}"#,
        ] {
            assert!(TopLevelJsonFields::parse(text).is_err(), "{text}");
        }
    }

    #[test]
    fn a_refusal_is_told_from_everything_else() {
        let text = br#"{"kind":"Status","apiVersion":"v1","status":"Failure","message":"nodes is forbidden","reason":"Forbidden","code":403}"#;
        let refusal = refusal(text).unwrap();
        assert_eq!(refusal.reason.as_deref(), Some("Forbidden"));
        assert_eq!(super::refusal(b"{\"kind\":\"NodeList\"}"), None);
        assert_eq!(super::refusal(b"not found"), None);
    }
}
