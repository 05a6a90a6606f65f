//! The stops of `y` that need the whole program: a taint of a node, `--assume`, and a table.

use crate::support::objects::{control_plane_node, kube_proxy, list, node};
use crate::support::shell::Shell;

#[test]
fn y_stops_for_a_cordoned_host_and_for_assume_but_not_for_a_leaving_host() {
    let held = || node("w-1", "v1.34.3").cordoned();
    for (host, flags, message) in [
        (
            held(),
            "",
            "nothing copied: a host is cordoned; follow a new -o runbook. y copies anyway",
        ),
        (
            held(),
            "--assume node/cp-1=1.34",
            "nothing copied: this step is of a what-if. y copies anyway",
        ),
        (
            held().tainted("ToBeDeletedByClusterAutoscaler"),
            "",
            "sent to the terminal: command 1 of 2 of step 1 for w-2",
        ),
    ] {
        let mut items = control_plane_node("cp-1", "v1.34.3");
        items.extend([host, node("w-2", "v1.31.4")]);
        for place in [
            &["y"][..],
            &["i", "y"],
            &["3", "Down", "y"],
            &["3", "Down", "i", "y"],
        ] {
            let shell = Shell::open((80, 24));
            std::fs::write(shell.directory.path().join("a.json"), list(&items).to_string()).unwrap();
            shell.line(&format!("$SKEW -i -f a.json --target 1.35 {flags}"));
            shell.until("q quit");
            shell.keys(place);
            shell.until(message);
            shell.keys(&["q"]);
            shell.ended(0);
        }
    }
}

#[test]
fn y_stops_for_a_table_last_and_only_until_node_objects_replace_it() {
    let table = "NAME STATUS ROLES AGE VERSION\nw-1 Ready <none> 9d v1.31.4\n";
    let files = [
        ("nodes.txt", table.to_owned()),
        ("pods.json", list(&[kube_proxy("w-1", "v1.33.4")]).to_string()),
        ("nodes.json", list(&[node("w-1", "v1.31.4")]).to_string()),
    ];
    for (flags, keys, stop) in [
        ("", &["y"][..], Some("a table of nodes can give wrong commands")),
        ("", &["3", "End", "y"], Some("step 1 of pane 3 comes first")),
        (
            "--assume kube-proxy=1.34",
            &["y"],
            Some("this step is of a what-if"),
        ),
        ("-f nodes.json", &["y"], None),
    ] {
        let shell = Shell::open((80, 24));
        for (name, text) in &files {
            std::fs::write(shell.directory.path().join(name), text).unwrap();
        }
        shell.line(&format!(
            "$SKEW -i -f nodes.txt -f pods.json --server-version 1.34 -t 1.35 {flags}"
        ));
        shell.until("q quit");
        shell.keys(keys);
        if let Some(reason) = stop {
            shell.until(&format!("nothing copied: {reason}. y copies anyway"));
            shell.keys(&["y"]);
        }
        shell.until("sent to the terminal: ");
        shell.keys(&["q"]);
        shell.ended(0);
    }
}
