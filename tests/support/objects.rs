//! Builders for the objects of a cluster, such as a node of a pool, a `DaemonSet`'s kube-proxy on it, or a kubeadm
//! control plane. Each returns the JSON for the API server.

use serde_json::{Value, json};

#[derive(Clone, Debug)]
pub(crate) struct Object {
    pub(crate) json: Value,
}

/// The kinds, with the plural in their path, and whether their status is written separately.
const KINDS: [(&str, &str, bool); 14] = [
    ("ClusterOperator", "clusteroperators", true),
    ("ClusterRole", "clusterroles", false),
    ("ClusterRoleBinding", "clusterrolebindings", false),
    ("ControlNode", "controlnodes", true),
    ("CustomResourceDefinition", "customresourcedefinitions", false),
    ("DaemonSet", "daemonsets", true),
    ("Lease", "leases", false),
    ("Namespace", "namespaces", false),
    // A new Node keeps its status, because kubelets register in this way.
    ("Node", "nodes", false),
    ("Pod", "pods", true),
    ("PodDisruptionBudget", "poddisruptionbudgets", true),
    ("Role", "roles", false),
    ("RoleBinding", "rolebindings", false),
    ("ServiceAccount", "serviceaccounts", false),
];

impl Object {
    /// An object with only a name.
    pub(crate) fn new(api_version: &str, kind: &str, namespace: Option<&str>, name: &str) -> Self {
        let mut json = json!({"apiVersion": api_version, "kind": kind, "metadata": {"name": name}});
        if let Some(namespace) = namespace {
            json["metadata"]["namespace"] = json!(namespace);
        }
        Self { json }
    }

    pub(crate) fn from_json(json: Value) -> Self {
        Self { json }
    }

    pub(crate) fn kind(&self) -> &str {
        self.json["kind"].as_str().unwrap()
    }

    pub(crate) fn namespace(&self) -> Option<&str> {
        self.json["metadata"]["namespace"].as_str()
    }

    pub(crate) fn name(&self) -> &str {
        self.json["metadata"]["name"].as_str().unwrap()
    }

    fn row(&self) -> (&'static str, &'static str, bool) {
        let row = KINDS.into_iter().find(|(kind, ..)| *kind == self.kind());
        row.unwrap_or_else(|| panic!("the tests make no {}", self.kind()))
    }

    /// Whether its status is written separately.
    pub(crate) fn has_status_subresource(&self) -> bool {
        self.row().2
    }

    /// Whether it is a CRD.
    pub(crate) fn is_definition(&self) -> bool {
        self.kind() == "CustomResourceDefinition"
    }

    /// Whether its kind is defined by a CRD.
    pub(crate) fn is_custom(&self) -> bool {
        matches!(self.kind(), "ClusterOperator" | "ControlNode")
    }

    /// The path for creating it.
    pub(crate) fn collection(&self) -> String {
        let version = self.json["apiVersion"].as_str().unwrap();
        let root = if version.contains('/') { "apis" } else { "api" };
        let namespace = self
            .namespace()
            .map_or_default(|name| format!("/namespaces/{name}"));
        format!("/{root}/{version}{namespace}/{}", self.row().1)
    }

    pub(crate) fn path(&self) -> String {
        format!("{}/{}", self.collection(), self.name())
    }

    #[must_use]
    pub(crate) fn label(mut self, key: &str, value: &str) -> Self {
        self.json["metadata"]["labels"][key] = json!(value);
        self
    }

    #[must_use]
    pub(crate) fn annotation(mut self, key: &str, value: &str) -> Self {
        self.json["metadata"]["annotations"][key] = json!(value);
        self
    }

    /// Sets the field at a JSON pointer, which must exist.
    #[must_use]
    pub(crate) fn with(mut self, pointer: &str, value: Value) -> Self {
        let (parent, key) = pointer.rsplit_once('/').unwrap();
        let place = self
            .json
            .pointer_mut(parent)
            .unwrap_or_else(|| panic!("no {parent} in the object"));
        match place {
            Value::Array(items) => items[key.parse::<usize>().unwrap()] = value,
            place => place[key] = value,
        }
        self
    }
}

pub(crate) fn node(name: &str, kubelet: &str) -> Object {
    let mut node = Object::new("v1", "Node", None, name).label("kubernetes.io/hostname", name);
    node.json["spec"] = json!({});
    node.json["status"] = json!({
        "conditions": [{"type": "Ready", "status": "True", "reason": "KubeletReady"}],
        "addresses": [{"type": "Hostname", "address": name}],
        "nodeInfo": {
            "machineID": "", "systemUUID": "", "bootID": "", "architecture": "amd64",
            "kernelVersion": "6.12.0", "osImage": "Linux", "operatingSystem": "linux",
            "containerRuntimeVersion": "containerd://2.1.4",
            "kubeletVersion": kubelet,
            // Kubelets used to report this version without knowing it.
            "kubeProxyVersion": kubelet,
        },
    });
    node
}

impl Object {
    #[must_use]
    pub(crate) fn control_plane(self) -> Self {
        self.label("node-role.kubernetes.io/control-plane", "")
    }

    #[must_use]
    pub(crate) fn eks_pool(self, name: &str) -> Self {
        self.label("eks.amazonaws.com/nodegroup", name)
    }

    #[must_use]
    pub(crate) fn gke_pool(self, name: &str) -> Self {
        self.label("cloud.google.com/gke-nodepool", name)
    }

    #[must_use]
    pub(crate) fn cordoned(self) -> Self {
        self.with("/spec/unschedulable", json!(true))
    }

    #[must_use]
    pub(crate) fn tainted(self, key: &str) -> Self {
        self.with("/spec/taints", json!([{"key": key, "effect": "NoSchedule"}]))
    }

    /// Adds an image with all its names to a node.
    #[must_use]
    pub(crate) fn holding(mut self, names: &[&str]) -> Self {
        let images = &mut self.json["status"]["images"];
        if images.is_null() {
            *images = json!([]);
        }
        images
            .as_array_mut()
            .unwrap()
            .push(json!({"names": names, "sizeBytes": 1}));
        self
    }
}

/// A running pod with one container in kube-system.
pub(crate) fn pod(name: &str, node: &str, container: &str, image: &str) -> Object {
    let mut pod = Object::new("v1", "Pod", Some("kube-system"), name);
    pod.json["spec"] = json!({"nodeName": node, "containers": [{"name": container, "image": image}]});
    pod.json["status"] = json!({
        "phase": "Running",
        "containerStatuses": [{
            "name": container, "image": image, "imageID": format!("sha256:{:064x}", image.len()),
            "ready": true, "restartCount": 0, "started": true,
            "state": {"running": {"startedAt": "2026-01-01T00:00:00Z"}}, "lastState": {},
        }],
    });
    pod
}

impl Object {
    #[must_use]
    pub(crate) fn namespaced(self, namespace: &str) -> Self {
        self.with("/metadata/namespace", json!(namespace))
    }

    #[must_use]
    pub(crate) fn of_daemon_set(self, name: &str) -> Self {
        self.with(
            "/metadata/ownerReferences",
            json!([{"apiVersion": "apps/v1", "kind": "DaemonSet", "name": name, "controller": true,
                    "uid": "00000000-0000-0000-0000-00000000d5e7"}]),
        )
    }

    #[must_use]
    pub(crate) fn static_pod(self) -> Self {
        let node = self.json["spec"]["nodeName"].clone();
        self.with(
            "/metadata/ownerReferences",
            json!([{"apiVersion": "v1", "kind": "Node", "name": node, "controller": true,
                    "uid": "00000000-0000-0000-0000-000000000de5"}]),
        )
        .annotation("kubernetes.io/config.mirror", "0123456789abcdef0123456789abcdef")
        .annotation("kubernetes.io/config.source", "file")
    }

    /// Sets the arguments of the container.
    #[must_use]
    pub(crate) fn command(self, words: &[&str]) -> Self {
        self.with("/spec/containers/0/command", json!(words))
    }

    /// An evicted pod; it keeps the node's name and its image.
    #[must_use]
    pub(crate) fn evicted(self) -> Self {
        self.with("/status", json!({"phase": "Failed", "reason": "Evicted"}))
    }

    #[must_use]
    pub(crate) fn terminating(self) -> Self {
        self.with("/metadata/deletionTimestamp", json!("2026-01-01T00:00:00Z"))
    }

    /// A pod without a node.
    #[must_use]
    pub(crate) fn pending(mut self) -> Self {
        self.json["spec"].as_object_mut().unwrap().remove("nodeName");
        self.with("/status", json!({"phase": "Pending"}))
    }

    /// A pod whose image could not be pulled.
    #[must_use]
    pub(crate) fn never_pulled(self) -> Self {
        let (name, image) = (self.container("name"), self.container("image"));
        let waiting = json!({"waiting": {"reason": "ImagePullBackOff"}});
        self.with(
            "/status",
            json!({"phase": "Pending", "containerStatuses": [
                {"name": name, "image": image, "imageID": "", "ready": false, "restartCount": 0,
                 "state": waiting, "lastState": {}},
            ]}),
        )
    }

    #[must_use]
    pub(crate) fn starting(self) -> Self {
        self.never_pulled().with(
            "/status/containerStatuses/0/state/waiting/reason",
            json!("ContainerCreating"),
        )
    }

    /// A pod whose container was restarted four times, and waits for the next start.
    #[must_use]
    pub(crate) fn crash_looping(self) -> Self {
        let waiting = json!({"reason": "CrashLoopBackOff", "message": "back-off restarting acme"});
        self.unready()
            .with("/status/containerStatuses/0/state", json!({"waiting": waiting}))
            .with("/status/containerStatuses/0/restartCount", json!(4))
    }

    /// A pod whose container is running, and not ready.
    #[must_use]
    pub(crate) fn unready(self) -> Self {
        self.with("/status/containerStatuses/0/ready", json!(false))
    }

    /// A node whose kubelet has stopped reporting.
    #[must_use]
    pub(crate) fn switched_off(self) -> Self {
        self.with("/status/conditions/0/status", json!("Unknown"))
    }

    fn container(&self, field: &str) -> Value {
        self.json["spec"]["containers"][0][field].clone()
    }
}

/// The kube-proxy of kubeadm's `DaemonSet` on a node.
pub(crate) fn kube_proxy(node: &str, version: &str) -> Object {
    let image = format!("registry.k8s.io/kube-proxy:{version}");
    kube_proxy_image(node, &image)
}

/// The same with another image.
pub(crate) fn kube_proxy_image(node: &str, image: &str) -> Object {
    pod(&format!("kube-proxy-{node}"), node, "kube-proxy", image)
        .label("k8s-app", "kube-proxy")
        .of_daemon_set("kube-proxy")
}

/// A `DaemonSet` with a ready pod on each of these nodes, and then those pods. `command` may be empty.
pub(crate) fn daemon_set(
    (namespace, name): (&str, &str),
    nodes: &[&str],
    image: &str,
    command: &[&str],
) -> Vec<Object> {
    let labels = json!({"app": name});
    let containers = json!([{"name": "main", "image": image, "command": command}]);
    let mut owner = Object::new("apps/v1", "DaemonSet", Some(namespace), name);
    owner.json["spec"] = json!({
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": {"containers": containers}},
    });
    let all = nodes.len();
    owner.json["status"] = json!({
        "observedGeneration": 1, "desiredNumberScheduled": all, "currentNumberScheduled": all,
        "updatedNumberScheduled": all, "numberReady": all, "numberMisscheduled": 0,
    });
    let pods = nodes.iter().map(|node| {
        let pod = pod(&format!("{name}-{node}"), node, "main", image).command(command);
        pod.namespaced(namespace).label("app", name).of_daemon_set(name)
    });
    [owner].into_iter().chain(pods).collect()
}

/// GKE's kube-proxy: a static pod whose image name contains the architecture.
pub(crate) fn gke_kube_proxy(node: &str, version: &str) -> Object {
    let image = format!("gke.gcr.io/kube-proxy-amd64:{version}");
    pod(&format!("kube-proxy-{node}"), node, "kube-proxy", &image)
        .label("component", "kube-proxy")
        .label("tier", "node")
        .static_pod()
}

pub(crate) fn control_plane_pod(component: &str, node: &str, version: &str) -> Object {
    let image = format!("registry.k8s.io/{component}:{version}");
    pod(&format!("{component}-{node}"), node, component, &image)
        .label("component", component)
        .label("tier", "control-plane")
        .command(&[component, "--bind-address=127.0.0.1"])
        .static_pod()
}

/// The three components of kubeadm's control plane on a node.
pub(crate) fn control_plane(node: &str, version: &str) -> Vec<Object> {
    ["kube-apiserver", "kube-controller-manager", "kube-scheduler"]
        .map(|component| control_plane_pod(component, node, version))
        .to_vec()
}

/// A control-plane node of kubeadm with its kube-proxy and its three components, all at one version.
pub(crate) fn control_plane_node(name: &str, version: &str) -> Vec<Object> {
    let mut objects = vec![node(name, version).control_plane(), kube_proxy(name, version)];
    objects.extend(control_plane(name, version));
    objects
}

/// The objects as `kubectl get -o json` prints them.
pub(crate) fn list(objects: &[Object]) -> Value {
    let items: Vec<&Value> = objects.iter().map(|object| &object.json).collect();
    json!({"apiVersion": "v1", "kind": "List", "items": items})
}

/// Grants a user the right to list a resource, in the whole cluster or in one namespace.
pub(crate) fn grant(user: &str, namespace: Option<&str>, group: &str, resource: &str) -> [Object; 2] {
    let name = format!("{user}-{resource}");
    let kind = if namespace.is_some() {
        "Role"
    } else {
        "ClusterRole"
    };
    let mut role = Object::new(RBAC, kind, namespace, &name);
    role.json["rules"] = json!([{"apiGroups": [group], "resources": [resource], "verbs": ["list"]}]);
    let binding = bind(user, &role);
    [role, binding]
}

/// Binds a role to a user, in the role's namespace.
pub(crate) fn bind(user: &str, role: &Object) -> Object {
    let group = "rbac.authorization.k8s.io";
    let name = format!("{user}-{}", role.name());
    let mut binding = Object::new(RBAC, &format!("{}Binding", role.kind()), role.namespace(), &name);
    binding.json["roleRef"] = json!({"apiGroup": group, "kind": role.kind(), "name": role.name()});
    binding.json["subjects"] = json!([{"apiGroup": group, "kind": "User", "name": user}]);
    binding
}

const RBAC: &str = "rbac.authorization.k8s.io/v1";

/// The CRD of OpenShift's operators.
pub(crate) fn cluster_operator_definition() -> Object {
    let name = "clusteroperators.config.openshift.io";
    let mut definition = Object::new("apiextensions.k8s.io/v1", "CustomResourceDefinition", None, name);
    let open = json!({"type": "object", "x-kubernetes-preserve-unknown-fields": true});
    definition.json["spec"] = json!({
        "group": "config.openshift.io",
        "scope": "Cluster",
        "names": {"kind": "ClusterOperator", "plural": "clusteroperators", "singular": "clusteroperator"},
        "versions": [{
            "name": "v1", "served": true, "storage": true, "subresources": {"status": {}},
            "schema": {"openAPIV3Schema": {"type": "object", "properties": {"spec": open, "status": open}}},
        }],
    });
    definition
}

/// An operator of OpenShift's control plane, which reports its Kubernetes version.
pub(crate) fn cluster_operator(component: &str, version: &str, progressing: bool) -> Object {
    let mut operator = Object::new("config.openshift.io/v1", "ClusterOperator", None, component);
    let progressing = if progressing { "True" } else { "False" };
    operator.json["spec"] = json!({});
    operator.json["status"] = json!({
        "versions": [{"name": "operator", "version": "4.24.3"}, {"name": component, "version": version}],
        "conditions": [{"type": "Progressing", "status": progressing}, {"type": "Available", "status": "True"}],
    });
    operator
}

/// A `ControlNode`, and its Lease with the time of its last renewal.
pub(crate) fn k0s_controller(name: &str, version: &str, renewed: &str) -> [Object; 2] {
    let control_node = Object::new("autopilot.k0sproject.io/v1beta2", "ControlNode", None, name);
    let lease = Object::new(
        "coordination.k8s.io/v1",
        "Lease",
        Some("kube-node-lease"),
        &format!("k0s-ctrl-{name}"),
    );
    let spec = json!({"holderIdentity": name, "leaseDurationSeconds": 60,
                      "renewTime": format!("2026-01-01T{renewed}.000000Z")});
    [
        control_node.with("/status", json!({"k0sVersion": version})),
        lease.with("/spec", spec),
    ]
}

/// The Lease that a running kube-apiserver renews.
pub(crate) fn apiserver_lease(id: &str) -> Object {
    Object::new(
        "coordination.k8s.io/v1",
        "Lease",
        Some("kube-system"),
        &format!("apiserver-{id}"),
    )
    .label("apiserver.kubernetes.io/identity", "kube-apiserver")
    .with("/spec", json!({"renewTime": "2026-09-01T12:00:00.000000Z"}))
}
