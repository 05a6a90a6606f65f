//! Tests that a damaged dump never gets a better verdict than the complete one: missing fields and wrong types are
//! errors or gaps. Only removing an object as a whole may also remove its finding.

use kubectl_skew::{Options, Snapshot, Verdict, judge};
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};

use crate::support::random;

/// Pseudo-random numbers (xorshift).
pub(super) struct Numbers(u64);

impl Numbers {
    /// The same in every run, unless `PROPTEST_RNG_SEED` is set.
    pub(super) fn seeded() -> Self {
        let RngSeed::Fixed(seed) = random::config(1).rng_seed else {
            unreachable!("the tests always have a seed")
        };
        Self(seed.wrapping_mul(0x9e37_79b9_7f4a_7c15).max(1))
    }

    pub(super) fn pick<T: Clone>(&mut self, of: &[T]) -> T {
        of[self.below(of.len())].clone()
    }

    pub(super) fn below(&mut self, end: usize) -> usize {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        usize::try_from(self.0 % end as u64).unwrap()
    }
}

fn meta(name: &str, namespace: Option<&str>, number: usize) -> Value {
    json!({
        "name": name,
        "namespace": namespace,
        "uid": format!("11111111-2222-3333-4444-{number:012}"),
        "resourceVersion": number.to_string(),
        "creationTimestamp": "2026-01-12T08:01:44Z",
        "labels": {"kubernetes.io/hostname": name},
    })
}

fn node(name: &str, kubelet: &str, number: usize) -> Value {
    json!({
        "apiVersion": "v1", "kind": "Node", "metadata": meta(name, None, number),
        "spec": {"providerID": "x", "taints": [{"key": "a", "effect": "NoSchedule"}]},
        "status": {
            "addresses": [{"type": "Hostname", "address": name}],
            "conditions": [{"type": "Ready", "status": "True", "lastHeartbeatTime": "2026-03-02T11:40:09Z"}],
            "nodeInfo": {"kubeletVersion": kubelet, "operatingSystem": "linux", "containerRuntimeVersion": "containerd://2.1.4"},
        },
    })
}

fn pod(component: &str, node: &str, image: &str, number: usize) -> Value {
    let mut metadata = meta(&format!("{component}-{node}"), Some("kube-system"), number);
    metadata["labels"] = match component {
        "kube-proxy" => json!({"k8s-app": component}),
        _ => json!({"component": component, "tier": "control-plane"}),
    };
    metadata["ownerReferences"] = json!([{"kind": "Node", "name": node, "controller": true}]);
    json!({
        "apiVersion": "v1", "kind": "Pod", "metadata": metadata,
        "spec": {"nodeName": node, "containers": [{"name": component, "image": image, "command": [component, "--v=2"]}]},
        "status": {
            "phase": "Running",
            "containerStatuses": [{
                "name": component, "image": image, "imageID": "sha256:1", "restartCount": 0,
                "state": {"running": {"startedAt": "2026-01-12T08:01:44Z"}}, "lastState": {},
            }],
        },
    })
}

/// A ready cluster, except for the object that `offend` changes; also returns the index of that object.
fn cluster(offend: impl FnOnce(&mut Vec<Value>) -> usize) -> (Value, usize) {
    let mut items = Vec::new();
    for name in ["a", "b", "c"] {
        items.push(node(name, "v1.36.2", items.len()));
    }
    for name in ["a", "b"] {
        for component in ["kube-apiserver", "kube-controller-manager", "kube-scheduler"] {
            let image = format!("registry.k8s.io/{component}:v1.36.2");
            items.push(pod(component, name, &image, items.len()));
        }
    }
    for name in ["a", "b", "c"] {
        items.push(pod(
            "kube-proxy",
            name,
            "registry.k8s.io/kube-proxy:v1.36.2",
            items.len(),
        ));
    }
    // A single kube-apiserver would have the version of `/version`, so two must be left when one is removed.
    let third = "registry.k8s.io/kube-apiserver:v1.36.2";
    items.push(pod("kube-apiserver", "c", third, items.len()));
    let offender = offend(&mut items);
    let list =
        json!({"apiVersion": "v1", "kind": "List", "metadata": {"resourceVersion": ""}, "items": items});
    (list, offender)
}

fn set(pointer: &'static str, value: &'static str) -> impl FnOnce(&mut Value) {
    move |object| *object.pointer_mut(pointer).unwrap() = json!(value)
}

fn offenders() -> Vec<(&'static str, Value, usize)> {
    let of = |index: usize, change: Box<dyn FnOnce(&mut Value)>| {
        cluster(|items| {
            change(&mut items[index]);
            index
        })
    };
    let image = "/spec/containers/0/image";
    let digest = "registry.k8s.io/kube-apiserver@sha256:aa";
    let cases: Vec<(&'static str, (Value, usize))> = vec![
        (
            "an old kubelet",
            of(1, Box::new(set("/status/nodeInfo/kubeletVersion", "v1.32.1"))),
        ),
        (
            "no kubelet version",
            of(1, Box::new(set("/status/nodeInfo/kubeletVersion", "N/A"))),
        ),
        (
            "a newer scheduler",
            of(5, Box::new(set(image, "registry.k8s.io/kube-scheduler:v1.38.0"))),
        ),
        (
            "an unread controller-manager",
            of(
                4,
                Box::new(set(image, "example.com/kube-controller-manager@sha256:aa")),
            ),
        ),
        (
            "an apiserver by digest",
            of(
                6,
                Box::new(move |pod| {
                    set(image, digest)(pod);
                    set("/status/containerStatuses/0/image", digest)(pod);
                }),
            ),
        ),
        (
            "an old kube-proxy",
            of(10, Box::new(set(image, "registry.k8s.io/kube-proxy:v1.32.0"))),
        ),
    ];
    cases
        .into_iter()
        .map(|(why, (list, index))| (why, list, index))
        .collect()
}

/// The verdict for a text with a server version; `None` if it is rejected.
fn verdict(text: &[u8]) -> Option<Verdict> {
    let version = b"{\"clientVersion\":{},\"serverVersion\":{\"gitVersion\":\"v1.36.2\",\"major\":\"1\",\"minor\":\"36\"}}\n";
    let options = Options::new().target("1.37".parse().unwrap());
    let snapshot = Snapshot::from_reader([version.as_slice(), text].concat().as_slice(), &options).ok()?;
    Some(judge(snapshot, &options).ok()?.verdict)
}

/// The JSON pointers of all places in a value.
fn places(value: &Value, pointer: &str, into: &mut Vec<String>) {
    let inner: Vec<(String, &Value)> = match value {
        Value::Object(members) => members
            .iter()
            .map(|(key, value)| (key.replace('/', "~1"), value))
            .collect(),
        Value::Array(items) => items
            .iter()
            .enumerate()
            .map(|(index, value)| (index.to_string(), value))
            .collect(),
        _ => Vec::new(),
    };
    for (key, value) in inner {
        let pointer = format!("{pointer}/{key}");
        places(value, &pointer, into);
        into.push(pointer);
    }
}

/// Changes one place; returns a description, or `None` if the change would remove the offending object or has no
/// effect.
fn mutate(list: &mut Value, offender: usize, numbers: &mut Numbers) -> Option<String> {
    let mut all = Vec::new();
    places(list, "", &mut all);
    let pointer = all[numbers.below(all.len())].clone();
    let (parent, key) = pointer.rsplit_once('/').unwrap();
    let operation = numbers.below(4);
    if operation < 2 && (pointer == format!("/items/{offender}") || pointer == "/items") {
        return None;
    }
    let done = match (operation, list.pointer_mut(parent).unwrap()) {
        (0 | 1, Value::Object(members)) => {
            members.remove(&key.replace("~1", "/"));
            "without"
        }
        (0, Value::Array(items)) => {
            items.remove(key.parse().unwrap());
            "without"
        }
        (1, Value::Array(items)) => {
            let again = items[key.parse::<usize>().unwrap()].clone();
            items.push(again);
            "twice"
        }
        _ => {
            let types = [
                json!(null),
                json!(0),
                json!(true),
                json!(""),
                json!([]),
                json!({}),
                json!([[]]),
                json!(1e300),
            ];
            let value = list.pointer_mut(&pointer).unwrap();
            let new = types[numbers.below(types.len())].clone();
            // An empty list is a valid dump without objects, and an item that is null or has no field is a removed one.
            let is_nothing = new.is_null() || new == json!({});
            if pointer == "/items" || (pointer == format!("/items/{offender}") && is_nothing) {
                return None;
            }
            *value = new;
            "retyped"
        }
    };
    Some(format!("{done} {pointer}"))
}

#[test]
fn no_damage_makes_a_verdict_better() {
    let count = random::runs(750) as usize;
    assert_eq!(
        verdict(cluster(|_| 0).0.to_string().as_bytes()),
        Some(Verdict::Ready),
        "without an offender it is ready"
    );
    let offenders = offenders();
    for (why, list, _) in &offenders {
        let whole = verdict(list.to_string().as_bytes());
        std::assert_matches!(
            whole,
            Some(Verdict::Blocked | Verdict::Unknown),
            "{why}: {whole:?}"
        );
    }
    let mut numbers = Numbers::seeded();
    let (mut better, mut tried) = (Vec::new(), 0);
    while tried < count {
        let (why, list, offender) = &offenders[tried % offenders.len()];
        let mut list = list.clone();
        let Some(done) = mutate(&mut list, *offender, &mut numbers) else {
            continue;
        };
        let mut text = match numbers.below(3) {
            0 => list.to_string(),
            1 => serde_json::to_string_pretty(&list).unwrap(),
            _ => serde_saphyr::to_string(&list).unwrap(),
        };
        let mut cut = String::new();
        if numbers.below(4) == 0 {
            let mut at = numbers.below(text.len());
            while !text.is_char_boundary(at) {
                at -= 1;
            }
            text.truncate(at);
            cut = format!(" cut at {at}");
        }
        tried += 1;
        if verdict(text.as_bytes()) == Some(Verdict::Ready) {
            better.push(format!("{why}: {done}{cut}"));
        }
    }
    better.sort();
    better.dedup();
    assert!(better.is_empty(), "ready of {tried}:\n{}", better.join("\n"));
}
