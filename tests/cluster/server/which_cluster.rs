//! A runbook lets its reader make sure that the commands reach the cluster that was checked.

use crate::server::control_planes::SINGLE;
use crate::support::objects::control_plane_node;
use crate::support::outcome::Program;

const RUNBOOK: [&str; 4] = ["--target", "1.38", "-o", "runbook"];

#[test]
fn kubectl_shows_the_server_that_the_runbook_names() {
    let cluster = SINGLE.scenario(control_plane_node("cp-1", "v1.37.2"));
    let admin = cluster.admin();
    let typed = ["--kubeconfig", admin.path.to_str().unwrap()];
    // The flag wins over the variable, so setting that would not help.
    for (flags, remedy) in [(&[][..], "KUBECONFIG"), (&typed, "--kubeconfig")] {
        let page = cluster.skew().args(RUNBOOK).args(flags).run().success();
        let (_, item) = page.split_once("- [ ] This runbook is for ").expect(&page);
        let spans: Vec<&str> = item.split('`').skip(1).step_by(2).take(3).collect();
        let command = [&["kubectl cluster-info"], flags, &["--context test"]]
            .concat()
            .join(" ");
        assert_eq!(spans[1..], [&command, remedy]);
        let shown = Program::shell(&command, &admin).run().success();
        assert!(
            spans[0].starts_with("https://127.0.0.1:") && shown.contains(spans[0]),
            "{shown}\n{page}"
        );
    }
}
