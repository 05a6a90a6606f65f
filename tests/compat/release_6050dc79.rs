//! What 6050dc79 added to saved files of the form v4: the taints of leaving nodes, and the build of DOKS. That release
//! wrote all files in the folder `6050dc79`. Its library, flags and JSON fields are those of 663f3206.

use super::run;

#[test]
fn saved_files_keep_their_leaving_nodes_and_their_build() {
    for (name, goal, code, said) in [
        ("deallocated", "1.35", 0, "leaving"),
        ("scaled-down", "1.35", 0, "leaving"),
        ("build", "1.34.1-do.0", 0, "1.34.1"),
        ("build", "1.34.1-do.2", 2, "1.34.1-do.2"),
    ] {
        for ending in ["json", "redacted.json"] {
            for words in [
                format!("--target {goal} --verify -q"),
                format!("wait nodes={goal}"),
            ] {
                let words = format!("{words} -f 6050dc79/saved/{name}.{ending}");
                let output = run(&words.split(' ').collect::<Vec<_>>());
                assert_eq!(output.status.code(), Some(code), "{words}");
                assert!(
                    String::from_utf8_lossy(&output.stdout).contains(said),
                    "{output:?}"
                );
            }
        }
    }
}
