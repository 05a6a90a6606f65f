//! What 663f3206 added: `--verify`, and the cause `not-done`. Its library and its saved form are those of 5116c160.

use serde_json::json;

use super::{report, run};

/// A kubeadm cluster at 1.34.0.
const KUBEADM: &str = "5116c160/saved/etcd.json";

#[test]
fn the_exit_codes_and_first_words_of_verify_stay() {
    for (words, code, start) in [
        ("--target 1.34", 0, "DONE"),
        ("--target 1.34.0 --finish-nodes", 0, "DONE"),
        ("--target 1.34 --rollback", 0, "DONE"),
        ("--target 1.34.3", 2, "NOT DONE"),
        ("--target 1.35 --fail-on never --allow-incomplete", 2, "NOT DONE"),
        ("--target 1.33", 2, "UNKNOWN"),
        ("--target 1.33 --each", 0, KUBEADM),
        ("--target 1.35 --each", 2, KUBEADM),
    ] {
        let words: Vec<&str> = words
            .split(' ')
            .chain(["--verify", "-q", "-f", KUBEADM])
            .collect();
        let output = run(&words);
        assert_eq!(output.status.code(), Some(code), "{words:?}");
        assert!(output.stdout.starts_with(start.as_bytes()), "{output:?}");
    }
    assert_eq!(
        run(&["--verify", "--target=next", "-f", KUBEADM]).status.code(),
        Some(1)
    );
}

#[test]
fn what_is_left_is_a_cause_of_its_own() {
    let now = report(&["-f", KUBEADM, "--target=1.34.3", "--verify"]);
    // Its members of etcd still run 3.5.21, which the patch would take to 3.6.
    assert_eq!(now["gateCauses"], json!(["control-plane/etcd-patch", "not-done"]));
    assert_eq!(now["progress"]["done"], false);
}
