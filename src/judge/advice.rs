//! Adds the advice to a judgement, which already has its plan.

use super::options::Options;
use crate::advice::{self, Access, Request};
use crate::inventory::Inventory;
use crate::plan::steps::{Direction, Plan};
use crate::policy::skew_policy::Policy;
use crate::report::{Judgement, Mode, Source};
use crate::risks::Risk;

/// The risks that change the advice.
pub(super) struct Foreseen {
    /// The remedy of each takes the place of a command.
    pub(super) stopping: Vec<Risk>,
    pub(super) without_kube_proxy: Vec<String>,
}

pub(super) fn add(
    judgement: &mut Judgement,
    inventory: &Inventory,
    foreseen: Foreseen,
    cluster_entry: Option<String>,
    policy: &Policy,
    options: &Options,
) {
    let Some(rest) = &judgement.rest else {
        return;
    };
    let report = &mut judgement.report;
    let reading_flags = Access::reading_flags(options.scope.pool_label.as_deref(), &options.exclude);
    let request = Request {
        rest,
        planned: report.plan.as_ref().map_or(0, |plan| plan.steps.len()),
        flags: options.flags(report.source.mode == Mode::Live) + &reading_flags,
        without_kube_proxy: foreseen.without_kube_proxy,
    };
    let access = Access {
        cluster_entry,
        ..report.source.access(reading_flags)
    };
    let ending_images: Vec<_> = (foreseen.stopping)
        .iter()
        .map(|risk| (risk.steps(), &risk.open_nodes[..]))
        .collect();
    let no_steps = Plan {
        direction: if rest.is_rollback {
            Direction::Down
        } else {
            Direction::Up
        },
        ..Plan::default()
    };
    let whole = judgement.patched.as_ref().or(report.plan.as_ref());
    let plan = (whole.unwrap_or(&no_steps), &request);
    judgement.advice = advice::advise(inventory, &ending_images, policy, plan, &access);
    for plan in report.plan.iter_mut().chain(&mut judgement.patched) {
        judgement.advice.apply_to(plan);
    }
}

impl Source {
    /// How commands reach this cluster. `reading_flags` are those of [`Access`].
    pub(crate) fn access(&self, reading_flags: String) -> Access {
        Access {
            is_live: self.mode == Mode::Live,
            context: self.context.clone(),
            cluster_entry: None,
            kubectl_flags: self.kubectl_flags.clone(),
            reading_flags,
        }
    }
}
