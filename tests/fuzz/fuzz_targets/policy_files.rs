//! Any text as a custom policy and as a waiver file. A policy can be planned with; a waiver never changes the verdict.

#![no_main]

use kubectl_skew::inventory::version::Minor;
use kubectl_skew::plan::{PlanOptions, upgrade};
use kubectl_skew::policy::question::Question;
use kubectl_skew::policy::skew_policy::Policy;
use kubectl_skew::policy::{evaluate, policy_file, waiver_file};
use kubectl_skew::report::Verdict;
use kubectl_skew_fuzz::demo;

libfuzzer_sys::fuzz_target!(|text: &str| {
    let mut question = Question {
        target: "1.37".parse().ok(),
        ..Question::default()
    };
    if let Ok(policy) = policy_file::from_text("file", text) {
        evaluate(&demo(), &policy, &question);
        upgrade(&demo(), &policy, Minor::new(37), &PlanOptions::default());
    }
    if let Ok(waivers) = waiver_file::from_text("file", text) {
        question.waivers.list = waivers;
        assert_eq!(
            evaluate(&demo(), &Policy::upstream(), &question).verdict,
            Verdict::Blocked
        );
    }
});
