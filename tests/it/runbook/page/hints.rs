//! A hint at another flag leads neither to an error nor in a circle.

use std::collections::BTreeSet;

use regex_lite::Regex;

use crate::runbook::support::clusters::Page;
use crate::runbook::support::world::{World, finished};

const TYPED: [&str; 11] = [
    "",
    "--finish-nodes",
    "--finish-nodes=false",
    "--lockstep",
    "--lockstep=false",
    "--keep-rollback",
    "--node-step=one",
    "--whole-pools",
    "--preflight",
    "--preflight --lockstep",
    "--assume=kube-proxy=1.34",
];

/// Follows each hint of these reports, and returns the flags that they have suggested.
fn follow_hints(world: &World, target: &str) -> BTreeSet<String> {
    let hint = r"(?:: |[Aa]dd |[Ww]ith )(--(?:lockstep|finish-nodes=false|finish-nodes|rollback|verify|keep-rollback))(?:(?:, | \()without ((?:--[\w=-]+(?: and )?)+))?";
    let (hint, mut seen) = (Regex::new(hint).unwrap(), BTreeSet::new());
    for typed in TYPED {
        for format in ["", "--details", "-o runbook"] {
            let words = format!("-t {target} {typed} {format}");
            let text = world.ask(&words);
            let prose = Page(text.split("```").step_by(2).collect())
                .joined()
                .replace('`', "");
            for found in hint.captures_iter(&prose) {
                let (added, left_out) = (&found[1], found.get(2).map_or("", |it| it.as_str()));
                assert!(
                    !typed.split(' ').any(|it| it == added),
                    "{words}: {}\n{text}",
                    &found[0]
                );
                let is_left_out = |flag: &str| {
                    left_out
                        .split(" and ")
                        .any(|it| flag == it || flag.starts_with(&format!("{it}=")))
                };
                let kept = typed.split_whitespace().filter(|flag| !is_left_out(flag));
                // This fails on an error.
                world.run(["-t", target].into_iter().chain(kept).chain([added]));
                seen.insert(added.to_owned());
            }
        }
    }
    seen
}

#[test]
fn before_an_upgrade() {
    let seen = ["kubeadm", "eks"].map(|it| follow_hints(&World::of(it, &[(1, 0), (0, 0)]), "1.36"));
    assert!(seen.iter().all(|it| it.contains("--lockstep")), "{seen:?}");
    assert!(seen[0].contains("--finish-nodes=false"), "{seen:?}");
}

#[test]
fn for_a_target_that_is_reached_or_passed() {
    let (start, words) = (World::of("eks", &[(0, 0); 2]), "-t 1.35 --finish-nodes");
    let done = finished(start.clone(), &start.report(words), words);
    assert!(follow_hints(&done, "1.35").contains("--verify"));
    assert!(follow_hints(&done, "1.34").contains("--rollback"));
}
