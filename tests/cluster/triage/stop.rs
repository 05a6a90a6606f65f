//! The waiver that STOP prints can be copied from a terminal of any width.

use serde_json::json;

use crate::support::objects::{kube_proxy, list, node};
use crate::support::shell::Shell;

#[test]
fn no_width_breaks_a_name_in_the_printed_waiver() {
    const VERSION: &str = "v1.34.2+rke2r1";
    let names = [1, 2, 3].map(|number| format!("ip-10-0-{number}-12.eu-west-1.compute.internal"));
    let server = |name: &String| {
        let own = node(name, VERSION).control_plane();
        [
            own.with("/status/nodeInfo/osImage", json!("Rocky Linux 8.10")),
            kube_proxy(name, "v1.34.2"),
        ]
    };
    let dump = list(&names.iter().flat_map(server).collect::<Vec<_>>()).to_string();
    for columns in [50, 63, 80, 200] {
        let shell = Shell::open((columns, 50));
        std::fs::write(shell.directory.path().join("a.json"), &dump).unwrap();
        let check = format!("$SKEW -f a.json --server-version {VERSION} -t 1.35 --preflight");
        shell.line(&check);
        let screen = shell.until("--details");
        let waiver = &screen[screen.find("\n- {").unwrap()..=screen.find("IN}").unwrap() + 2];
        assert!(
            waiver.contains("reason:") && names.iter().all(|it| waiver.contains(it)),
            "{screen}"
        );
        std::fs::write(shell.directory.path().join("pasted.yaml"), waiver).unwrap();
        shell.line(&format!("{check} --accept pasted.yaml"));
        shell.until("GO for 1.35");
    }
}
