//! Stock clusters with one thing changed.

use serde_json::{Value, json};

use crate::cli::command::skew;
use crate::runbook::followed::random_clusters::follow;
use crate::runbook::support::clusters::{Page, run_text};
use crate::runbook::support::world::{Unit, World};

impl World {
    pub(crate) fn page(&self, words: &str) -> Page {
        Page(self.ask(&format!("{words} -o runbook")))
    }

    pub(crate) fn changed(mut self, is_such: impl Fn(&Unit) -> bool, change: impl Fn(&mut Unit)) -> Self {
        self.0.iter_mut().filter(|it| is_such(it)).for_each(change);
        self
    }

    pub(crate) fn without_label(self, node: &str, key: &str) -> Self {
        self.changed(kubelet(node), |it| {
            it.json["metadata"]["labels"]
                .as_object_mut()
                .unwrap()
                .remove(key)
                .unwrap();
        })
    }

    /// Its runbook, and those of the two files that `save` writes.
    pub(crate) fn pages_when_saved(&self, words: &str) -> [Page; 3] {
        let server = self.0.last().unwrap().json.as_str().unwrap();
        let words = format!("{words} -o runbook");
        let of_file = |save| {
            let ran = run_text(&self.ask(save), server, words.split(' '));
            Page(String::from_utf8(ran.stdout).unwrap())
        };
        [
            Page(self.ask(&words)),
            of_file("save -"),
            of_file("save - --redact"),
        ]
    }

    pub(crate) fn passes(&self, words: &str) -> bool {
        self.run(words.split(' ')).status.success()
    }
}

pub(crate) fn kubelet(node: &str) -> impl Fn(&Unit) -> bool {
    move |it| it.component == "kubelet" && it.node == node
}

#[test]
fn a_node_with_the_label_or_a_kube_apiserver_pod_is_of_the_control_plane() {
    let stock = World::stock("kubeadm-3-hosts-135");
    let unlabelled = stock
        .clone()
        .without_label("cp-2", "node-role.kubernetes.io/control-plane");
    let mut podless = stock;
    podless
        .0
        .retain(|it| it.component != "kube-apiserver" || it.node != "cp-2");
    for world in [&unlabelled, &podless] {
        let page = world.page("-t 1.36 --finish-nodes");
        page.step(1)
            .has("control-plane,node/cp-2=1.35")
            .has("control-plane,node/cp-2=1.36");
        page.step(2).has("**Node cp-2**");
    }
    follow(unlabelled, "-t 1.36 --finish-nodes", None);
}

#[test]
fn leases_hold_a_wait_on_a_dump_only_if_nodes_could_show_more() {
    let eks = World::stock("eks");
    assert!(eks.passes("wait control-plane=1.34") && !eks.passes("wait control-plane=1.35"));
    Page(eks.ask("-t 1.35"))
        .has("the input has only 1 server version")
        .lacks("answered");
    let mut hidden = World::stock("kubeadm-3-hosts-135");
    hidden
        .0
        .retain(|it| !it.component.starts_with("kube-") || it.component == "kube-proxy");
    assert!(!hidden.passes("wait control-plane=1.35"));
}

/// One control plane node with these taints, and one worker.
fn small(has_uid: bool, spec: &Value) -> World {
    let mut world = World::stock("kubeadm-1-host");
    let second = world
        .0
        .iter()
        .rfind(|it| it.component == "kubelet")
        .unwrap()
        .node
        .clone();
    world.0.retain(|it| it.node != second);
    world
        .changed(kubelet("cp-1"), |it| it.json["spec"] = spec.clone())
        .changed(
            |it| has_uid && it.component == "kubelet",
            |it| it.json["metadata"]["uid"] = it.node.clone().into(),
        )
}

#[test]
fn a_whole_control_plane_node_takes_pods_unless_a_taint_keeps_them_away() {
    let taint =
        |effect| json!({"taints": [{"key": "node-role.kubernetes.io/control-plane", "effect": effect}]});
    for (has_uid, spec, takes_pods) in [
        (true, json!({}), true),
        (true, taint("PreferNoSchedule"), true),
        (true, taint("NoSchedule"), false),
        (true, taint(""), false),
        (true, Value::Null, false),
        (false, json!({}), false),
    ] {
        for page in small(has_uid, &spec).pages_when_saved("-t 1.35 --finish-nodes") {
            assert_eq!(page.0.contains("No other node"), !takes_pods, "{has_uid} {spec}");
        }
    }
}

#[test]
fn a_file_that_was_saved_earlier_does_not_show_taints() {
    let saved = small(true, &json!({})).ask("save -");
    let earlier = saved.replace(r#""showsTaints":true,"#, "");
    assert_ne!(saved, earlier);
    let ask = |text: &str, words: &str| {
        String::from_utf8(run_text(text, "v1.34.3", words.split(' ')).stdout).unwrap()
    };
    let again = ask(&earlier, "save -");
    assert!(again.contains(r#""uid":"cp-1""#), "{again}");
    for text in [&earlier, &again, &ask(&earlier, "save - --redact")] {
        Page(ask(text, "-t 1.35 --finish-nodes -o runbook")).has("No other node");
    }
}

#[test]
fn saved_files_of_two_clusters_with_the_same_node_names_are_refused_like_their_sources() {
    let folder = tempfile::tempdir().unwrap();
    let files = ["a", "b"].map(|cluster| {
        let mut world = World::stock("kubeadm-1-host");
        for (at, node) in world
            .0
            .iter_mut()
            .filter(|it| it.component == "kubelet")
            .enumerate()
        {
            node.json["metadata"]["uid"] = format!("{cluster}0000000-0000-4000-8000-{at:012}").into();
            node.json["spec"] = Value::Null;
        }
        let file = folder.path().join(format!("{cluster}.json"));
        std::fs::write(&file, world.ask("save -")).unwrap();
        file.display().to_string()
    });
    skew(["-f", &files[0], "-f", &files[1], "-t", "1.35"]).fails("these are two clusters");
    skew(["-f", &files[0], "-f", &files[0], "-t", "1.35"]).ends(0);
}

#[test]
fn a_shell_command_shows_the_same_installer_in_a_dump_and_in_its_saved_file() {
    for (folder, is_kubespray) in [("ssl", true), ("pki", false)] {
        let line = format!("kube-apiserver --client-ca-file=/etc/kubernetes/{folder}/ca.crt");
        let world = World::stock("kubeadm-1-host").changed(
            |it| it.component == "kube-apiserver",
            |it| it.json["spec"]["containers"][0]["command"] = json!(["sh", "-c", line]),
        );
        for page in world.pages_when_saved("-t 1.35") {
            assert_eq!(page.0.contains("upgrade-cluster.yml"), is_kubespray, "{}", page.0);
        }
    }
}

#[test]
fn a_risk_goes_on_in_lower_case_after_not_done() {
    let cordon = |it: &mut Unit| it.json["spec"]["unschedulable"] = true.into();
    let world =
        World::stock("kubeadm-1-host").changed(|it| it.component == "kubelet" && !it.is_server(), cordon);
    let world = world.changed(
        |it| it.node.starts_with("worker"),
        |it| {
            it.json =
                serde_json::from_str(&it.json.to_string().replace("worker-", &"worker-".repeat(12))).unwrap();
        },
    );
    Page(world.ask("-t 1.34 --finish-nodes --verify")).has("NOT DONE for 1.34: every worker is cordoned");
}
