//! The messages that docs/troubleshooting.md quotes are those that people see.

use regex_lite::{Regex, escape};
use serde_json::json;

use crate::server::control_planes::SINGLE;
use crate::support::objects::{
    Object, apiserver_lease, control_plane_node, grant, kube_proxy, kube_proxy_image, list, node, pod,
};
use crate::support::outcome::Program;
use crate::support::running::Running;

/// The quotes in the headings of a section, in order. `…` stands for any text.
fn quotes(title: &str) -> impl Iterator<Item = Regex> {
    let mut sections = include_str!("../../../docs/troubleshooting.md").split("\n## ");
    let section = sections.find(|it| it.starts_with(title)).unwrap();
    let headings = section.lines().filter(|line| line.starts_with("### "));
    let quotes = headings.flat_map(|line| line.split('`').skip(1).step_by(2));
    quotes.map(|it| Regex::new(&escape(it).replace('…', ".+")).unwrap())
}

#[test]
fn a_wait_prints_each_of_its_quotes_while_it_runs_or_at_the_timeout() {
    let (host, proxy) = (
        control_plane_node("cp-1", "v1.36.0"),
        kube_proxy("new", "v1.36.0"),
    );
    let mut cluster = SINGLE.scenario([
        node("old", "v1.35.0").eks_pool("gpu").cordoned(),
        kube_proxy("old", "v1.36.0").crash_looping(),
        node("new", "v1.36.0"),
        proxy.clone(),
        node("dead", "v1.36.0").switched_off(),
        node("spare", "v1.36.0")
            .eks_pool("spot")
            .tainted("ToBeDeletedByClusterAutoscaler"),
    ]);
    cluster.add(host.clone());
    cluster.add(grant("reader-of-nodes", None, "", "nodes"));
    let start = |user, words: &str| Program::skew(user).arg("wait").args(words.split(' ')).start();
    let (admin, reader) = (cluster.admin(), cluster.user("reader-of-nodes"));
    let at_timeout = |user, condition| {
        let ran = Program::skew(user).args(["wait", condition, "--timeout=0"]).run();
        ran.stderr.lines().last().unwrap().to_owned()
    };
    let last_lines = [
        at_timeout(&admin, "pool/spot=1.36"),
        at_timeout(&reader, "node/new=1.36"),
        // Here a deletion would race with the timeout, so src/wait/tests.rs produces these two.
        "a kube-scheduler has not come back".to_owned(),
        "a has no kube-proxy pod".to_owned(),
    ];
    let (of_timeout, quotes): (Vec<_>, Vec<_>) =
        quotes("A wait is stuck").partition(|it| last_lines.iter().any(|line| it.is_match(line)));
    assert_eq!(of_timeout.len(), last_lines.len(), "{last_lines:?}");
    let mut quotes = quotes.into_iter();
    let mut prints_next = |running: &mut Running| {
        let quote = quotes.next().unwrap();
        println!("{quote}");
        running.until(|it| quote.is_match(&(it.stdout() + &it.stderr())));
        assert!(!running.has_ended());
    };
    for selector in ["pool/gpu", "node/dead", "kube-proxy", "pool/none", "pool/spot"] {
        prints_next(&mut start(&admin, &format!("{selector}=1.36")));
    }
    for (words, gone) in [("control-plane=1.37", &host[2..]), ("kube-proxy=1.37", &[proxy])] {
        let mut running = start(&admin, words);
        running.until(|it| !it.stdout().is_empty());
        cluster.api().delete(gone);
        prints_next(&mut running);
    }
    prints_next(&mut start(&reader, "node/new=1.36"));
    prints_next(&mut start(&admin, "node/new=1.36 --settle 1h"));
    assert!(quotes.next().is_none());
}

#[test]
fn an_unknown_verdict_prints_each_of_its_quotes() {
    let mut cluster = SINGLE.bare(grant("lister-of-nodes", None, "", "nodes"));
    cluster.add([node("a", "v1.36.0")]);
    let live = |user| Program::skew(&user).args(["-t", "next"]).run().stdout;
    let without_pods = live(cluster.admin());
    cluster.add(["b", "c"].map(|it| kube_proxy(it, "v1.36.0")));
    let dump = |target, files: &[&str]| {
        let folder = tempfile::tempdir().unwrap();
        for (name, text) in ["a.json", "b.json", "nodes.txt"].iter().zip(files) {
            std::fs::write(folder.path().join(name), format!("{text}\n")).unwrap();
        }
        Program::skew_alone()
            .args(["-t", target, "-f"])
            .arg(folder.path())
            .run()
            .stdout
    };
    let with = |more: &[Object]| {
        list(&[&[node("a", "v1.36.0"), kube_proxy("a", "v1.36.0")], more].concat()).to_string()
    };
    let version = &json!({"serverVersion": {"gitVersion": "v1.36.0"}}).to_string();
    let table = "NAME   STATUS   ROLES    AGE   VERSION\nb      Ready    <none>   1d    v1.36.0";
    let hosts = [node("cp-1", "v1.36.0"), node("cp-2", "v1.35.0")].map(Object::control_plane);
    let pinned = kube_proxy_image(
        "b",
        &format!("registry.example/kube-proxy@sha256:{}", "a".repeat(64)),
    );
    let openshift = pod(
        "kube-scheduler-a",
        "a",
        "kube-scheduler",
        "registry.example/release",
    )
    .namespaced("openshift-kube-scheduler");
    let leases = ["a", "b", "c"].map(apiserver_lease);
    let two_hosts = ["cp-1", "cp-2"]
        .map(|it| control_plane_node(it, "v1.36.0"))
        .concat();
    let outputs = [
        live(cluster.user("lister-of-nothing")),
        live(cluster.user("lister-of-nodes")),
        dump("1.36", &[version, &with(&[node("b", "v1.35.0")])]),
        dump("1.36", &[version, &with(&[])]),
        dump("1.37", &[&with(&[])]),
        dump("1.37", &[version, &list(&[node("a", "v1.36.0")]).to_string()]),
        dump("1.37", &[version, table]),
        dump("1.37", &[version, &with(&[openshift])]),
        dump("1.37", &[version, &with(&[]), table]),
        dump(
            "1.37",
            &[version, &with(&["b", "c"].map(|it| kube_proxy(it, "v1.36.0")))],
        ),
        dump("1.37", &[version, &format!("{table}\nc      Ready")]),
        live(cluster.admin()),
        without_pods,
        dump("1.37", &[version, &with(&hosts)]),
        dump("1.37", &[version, &with(&[&two_hosts[..], &leases].concat())]),
        dump("1.37", &[version, &with(&[node("b", "v1.36.0"), pinned])]),
    ];
    assert_eq!(quotes("UNKNOWN").count(), outputs.len());
    for (quote, output) in quotes("UNKNOWN").zip(outputs) {
        assert!(
            output.starts_with("UNKNOWN") && quote.is_match(&output),
            "{quote}: {output}"
        );
    }
}
