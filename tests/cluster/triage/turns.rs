//! The stops of `y` that need the whole program: a taint of a node, and `--assume`.

use crate::support::objects::{control_plane_node, list, node};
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
