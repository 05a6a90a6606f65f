//! Tests that the walk through a plan ends as the plan says.

use kubectl_skew::inventory::component::Component;
use kubectl_skew::inventory::version::Minor;
use kubectl_skew::plan::walk;
use kubectl_skew::triage::ReportRequest;

use crate::support::view::{self, mixed};

#[test]
fn after_each_step_what_it_moves_runs_its_minor() {
    let target = "1.37".parse().ok();
    let report = view::report(
        mixed(),
        &ReportRequest {
            target,
            ..ReportRequest::default()
        },
    )
    .unwrap();
    let plan = report.plan.clone().unwrap();
    assert!(plan.steps.len() > 3);
    for done in 1..=plan.steps.len() {
        let inventory = walk::after(mixed(), &plan.steps[..done]);
        let step = &plan.steps[done - 1];
        for node in inventory
            .nodes
            .iter()
            .filter(|node| step.nodes.contains(&node.name))
        {
            let kubelet = node.kubelet.version.as_ref().unwrap().minor();
            let proxies = || {
                node.proxies
                    .iter()
                    .filter_map(|proxy| Some(proxy.version.as_ref()?.minor()))
            };
            assert!(
                kubelet == step.to || proxies().any(|minor| minor == step.to),
                "step {done}: {}",
                node.name
            );
        }
        if step.kind.moves_apiservers() {
            let apiservers = inventory
                .instances
                .iter()
                .filter(|it| it.component == Component::KubeApiserver);
            let minors: Vec<Option<Minor>> = apiservers
                .map(kubectl_skew::inventory::Instance::effective)
                .collect();
            assert!(
                !minors.is_empty() && minors.iter().all(|minor| *minor == Some(step.to)),
                "step {done}"
            );
        }
    }
    // At the end of the plan, only what it lists is out of policy.
    let end = view::report(
        mixed(),
        &ReportRequest {
            done: &plan.steps,
            ..ReportRequest::default()
        },
    )
    .unwrap();
    let remaining = plan.remaining.len();
    assert_eq!(
        end.out_today.nodes.len() + end.out_today.components.len(),
        remaining,
        "{:?}",
        end.out_today
    );
    assert_eq!(walk::assumed(&plan.steps).len(), plan.steps.len());
}

#[test]
fn the_pools_keep_the_numbers_of_the_list() {
    let size = (200, 40);
    let mut app = view::open(view::demo(), Some("1.37"), size);
    for (key, steps) in [("3", "2–4"), ("Down", "2–4"), ("Down", "3, 4")] {
        view::press(&mut app, &[key]);
        let screen = view::seen(&mut app, size);
        let pool = screen.lines().find(|line| line.starts_with("  cp ")).unwrap();
        assert!(pool.contains(steps), "{screen}");
    }
}
