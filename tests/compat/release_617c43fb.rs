//! What 617c43fb added: `--fail-on-skip`. Its saved form is that of 6050dc79.

use serde_json::json;

use super::report;

/// A kubeadm cluster at 1.34.0.
const KUBEADM: &str = "5116c160/saved/etcd.json";

#[test]
fn a_skipped_minor_fails_the_gate_only_with_the_flag() {
    for (words, code, causes) in [
        ("-t 1.36 --fail-on-skip", 2, json!(["version-skew/upgrade-path"])),
        ("-t 1.35 --fail-on-skip", 0, json!([])),
        ("-t 1.36", 0, json!([])),
    ] {
        let now = report(&words.split(' ').chain(["-f", KUBEADM]).collect::<Vec<_>>());
        assert_eq!(now["verdict"], "ready", "{words}");
        assert_eq!(now["gate"]["exitCode"], code, "{words}");
        assert_eq!(now["gateCauses"], causes, "{words}");
    }
}
