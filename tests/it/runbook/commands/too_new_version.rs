//! A block stops at a node on which its reader has installed too new a version.

use crate::runbook::support::clusters::{Page, all_runbooks, node, of, pool};

const FLAG: &str = " --fail-on-newer";
const FINISH: &str = "--target 1.35 --finish-nodes";
const RIGHT_RELEASE: &str = "INSTALL_RKE2_VERSION";

/// Asserts that exactly the waits after a change by hand have the flag, each for one kubelet, and returns their number.
#[track_caller]
fn flagged(page: &Page) -> usize {
    let mut number = 0;
    for block in page.blocks() {
        let mut follows_change = false;
        for line in block.replace("\\\n", " ").lines().map(str::trim) {
            assert_eq!(line.contains(FLAG), follows_change, "{line} in:\n{}", page.0);
            if follows_change {
                let words = shlex::split(line).unwrap();
                let conditions = words[3..].iter().take_while(|it| !it.starts_with("--"));
                let kubelets: Vec<_> = conditions.filter(|it| !it.starts_with("control-plane")).collect();
                std::assert_matches!(kubelets[..], [it] if it.starts_with("node/"), "{line}");
                number += 1;
            }
            let signs = ["echo Upgrade ", "restart rke2-server", "restart k3s"];
            follows_change = signs.iter().any(|it| line.contains(it));
        }
    }
    number
}

#[test]
fn only_the_wait_of_a_node_after_a_change_by_hand_has_the_flag() {
    for (name, page) in all_runbooks() {
        let (platform, words) = name.split_once(' ').unwrap();
        let number = flagged(page);
        if words == "--rollback" || ["kubeadm", "eks", "rancher"].contains(&platform) {
            assert_eq!(number, 0, "{name}");
        } else if ["rke2", "k3s", "unknown"].contains(&platform) {
            // Three servers, and the loop over the workers.
            assert!(number >= 4, "{name}: {number}");
        }
    }
}

#[test]
fn so_has_every_other_block_that_asks_for_an_upgrade() {
    let old = "v1.33.4";
    for (platform, worker) in [
        ("kubeadm", node("old", old).system("Fedora Linux 42")),
        ("kubeadm", node("old", old).windows()),
        ("talos", node("old", "v1.32.3").system("Talos (v1.14.0)")),
        ("k0s", node("old", "v1.32.3+k0s")),
    ] {
        let page = of(platform)
            .with([worker])
            .runbook("--target 1.34 --finish-nodes");
        page.has("wait node/old=1.3");
        assert!(flagged(&page) > 0, "{}", page.0);
    }
    let many = of("rke2").with(pool("pool", "web", 30, "v1.33.4+rke2r1"));
    let page = many.runbook("--target 1.34 --finish-nodes --pool-label pool");
    page.has("nodes=$(kubectl get nodes").has("wait pool/web=1.34");
    assert_eq!(flagged(&page), 1);
}

#[test]
fn rke2_says_once_how_to_get_the_right_release() {
    let behind = of("rke2").with(["a", "b"].map(|it| node(it, "v1.33.4+rke2r1").label("pool", it)));
    for (cluster, words, before) in [
        (of("rke2"), FINISH, "restart rke2-server"),
        (of("rke2"), "--target 1.36 --finish-nodes", "restart rke2-server"),
        (
            of("rke2"),
            "--target 1.34.9 --finish-nodes",
            "restart rke2-server",
        ),
        (
            behind,
            "--target 1.34 --finish-nodes --pool-label pool",
            "echo Upgrade",
        ),
    ] {
        let page = cluster.runbook(words);
        page.step(1)
            .has_in_order(&[RIGHT_RELEASE, "`stable`", "its own RPM repository", before]);
        assert_eq!(page.0.matches(RIGHT_RELEASE).count(), 1, "{}", page.0);
    }
    for platform in ["k3s", "rancher"] {
        of(platform).runbook(FINISH).lacks(RIGHT_RELEASE);
    }
}
