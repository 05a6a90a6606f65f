//! A target that all kube-apiservers run: it is done only when the rest has followed.

use super::cluster::Cluster;

fn cluster(managers: &str, nodes: &str) -> Cluster {
    let control_plane = format!("cp {nodes} kubeadm=1.32.3 managers={managers} kube-proxy={managers}");
    Cluster::new(
        "1.32.3",
        &[control_plane, format!("w-1 {nodes} kube-proxy={managers}")],
    )
}

#[test]
fn lagging_managers_are_named_and_the_gate_is_as_before() {
    let interrupted = cluster("1.31.4", "1.31.4");
    for (flags, code, head) in [
        (
            "--target 1.32 --allow-reached",
            0,
            "READY for 1.32, which is not finished:",
        ),
        (
            "--target 1.32.3 --allow-reached",
            0,
            "READY for 1.32.3, which is not finished:",
        ),
        (
            "--target 1.32 --finish-nodes",
            0,
            "READY for 1.32, which is not finished:",
        ),
        (
            "--target 1.32",
            2,
            "UNKNOWN for 1.32: kube-apiserver already runs 1.32, but",
        ),
    ] {
        let (line, screen) = (interrupted.first_line(flags), interrupted.text(flags));
        assert!(
            line.starts_with(&format!("{head} kube-controller-manager")),
            "{line}"
        );
        let (above, _) = screen.split_once(" NODE ").unwrap();
        assert!(
            above.contains("kube-controller-manager, kube-scheduler and kube-proxy run 1.31"),
            "{screen}"
        );
        assert_eq!(line.contains("--allow-reached"), code == 2, "{line}");
        assert_eq!(interrupted.complaint(flags).0, Some(code));
        let runbook = interrupted.text(&format!("{flags} -o runbook"));
        assert!(
            runbook.contains("## Step 1: upgrade kube-controller-manager to 1.32"),
            "{runbook}"
        );
    }
}

#[test]
fn done_needs_the_managers_and_unless_they_may_stay_the_nodes() {
    for (managers, nodes, flags, is_done) in [
        ("1.32.3", "1.31.4", "--target 1.32 --finish-nodes=false", true),
        ("1.32.1", "1.31.4", "--target 1.32 --finish-nodes=false", true),
        ("1.32.3", "1.31.4", "--target 1.32", false),
        ("1.32.1", "1.32.3", "--target 1.32.3", false),
        ("1.32.3", "1.32.1", "--target 1.32.3 --finish-nodes=false", true),
        ("1.32.3", "1.31.4", "--target 1.32 --finish-nodes", false),
        ("1.32.3", "1.31.4", "--target 1.32 --lockstep", false),
        ("1.32.3", "1.32.1", "--target 1.32 --finish-nodes", true),
        ("1.32.3", "1.32.1", "--target 1.32.3 --finish-nodes", false),
        ("1.32.3", "1.32.3", "--target 1.32.3 --finish-nodes", true),
        ("1.32.3", "1.32.3", "--target 1.32.2 --finish-nodes", true),
    ] {
        let line = cluster(managers, nodes).first_line(&format!("{flags} --allow-reached"));
        assert_eq!(line.starts_with("DONE"), is_done, "{flags}: {line}");
        assert_eq!(
            line.contains("which is not finished"),
            !is_done,
            "{flags}: {line}"
        );
    }
}

#[test]
fn nodes_at_an_older_patch_are_named_with_it() {
    let cluster = Cluster::new("1.35.3", &["a 1.35.3", "b 1.35.1"]);
    let line = cluster.first_line("--target 1.35.3 --finish-nodes --allow-reached");
    assert_eq!(
        line,
        "READY for 1.35.3, which is not finished: node b runs 1.35.1"
    );
}

#[test]
fn a_finished_upgrade_has_no_plan_and_is_done_only_with_the_flag() {
    let finished = cluster("1.32.3", "1.32.3");
    assert!(finished.json("--target 1.32 --allow-reached")["plan"].is_null());
    assert!(
        finished
            .first_line("--target 1.32")
            .starts_with("UNKNOWN for 1.32: ")
    );
    assert!(
        finished
            .first_line("--target 1.32 --finish-nodes")
            .starts_with("READY for 1.32: ")
    );
}

#[test]
fn in_a_list_of_clusters_it_is_not_done_either() {
    for (managers, is_done) in [("1.31.4", false), ("1.32.3", true)] {
        let cluster = cluster(managers, "1.31.4");
        assert_eq!(
            cluster.json("--each --target 1.32 --finish-nodes=false")["clusters"][0]["done"],
            is_done
        );
        let text = cluster.text("--each --target 1.32 --finish-nodes=false");
        assert_eq!(text.contains("not finished, in policy"), !is_done, "{text}");
    }
}

#[test]
fn what_is_out_of_policy_today_is_not_hidden_by_what_is_left() {
    let line = cluster("1.31.4", "1.28.0").first_line("--target 1.32 --allow-reached");
    assert!(line.starts_with("OUT OF POLICY today"), "{line}");
    assert!(line.contains("the upgrade to 1.32 is not finished"), "{line}");
    let line = cluster("1.31.4", "1.28.0").first_line("--target 1.32 --finish-nodes");
    assert!(line.contains("out of policy today"), "{line}");
    assert!(
        line.contains("kube-controller-manager and 2 more run 1.31"),
        "{line}"
    );
}
