//! Writes the page. Text from the cluster is in code spans and code blocks, escaped as in a comment.

use std::io::{self, Write};

use super::checks::Progress;
use crate::inventory::gap::Gap;
use crate::plan::commands;
use crate::plan::steps::{Plan, Step, StepKind};
use crate::policy::rollback::offers::Offer;
use crate::render::Style;
use crate::render::escape::visible;
use crate::render::markdown::text::{link, prose};
use crate::render::sentences::{self, Pools};
use crate::report::{Report, TargetKind};

const NAMES: usize = 20;

/// What this tool does not check, although a rollback needs it.
const NOT_LOOKED_AT_BACK: [&str; 5] = [
    "Everything that creates nodes of the newer minor (autoscalers, Karpenter, automatic node upgrades) is paused.",
    "An etcd backup was taken, and restoring it was tried. etcd itself stays as it is.",
    "No workload, webhook or CustomResourceDefinition uses an API that the older minor does not serve.",
    "No PodDisruptionBudget allows zero disruptions: kubectl get poddisruptionbudgets --all-namespaces",
    "The add-ons, CNI and CoreDNS that run support the older minor.",
];

/// What this tool does not check, although an upgrade needs it.
const NOT_LOOKED_AT: [&str; 5] = [
    "An etcd backup was taken, and restoring it was tried.",
    "No workload uses an API that the target removes, and the webhooks work with it.",
    "No PodDisruptionBudget allows zero disruptions: kubectl get poddisruptionbudgets --all-namespaces",
    "There is room (quota, addresses, surge capacity) for the nodes that a roll adds.",
    "The versions of CNI and CoreDNS support each minor on the way.",
];

pub(in crate::render) fn write(report: &Report, style: &Style, out: &mut dyn Write) -> io::Result<()> {
    let pools = Pools::new(&report.nodes);
    let goes_back = report
        .target
        .as_ref()
        .is_some_and(|target| target.rollback().is_some());
    let what = if goes_back { "Rollback" } else { "Upgrade" };
    writeln!(out, "# {what} runbook\n")?;
    for line in sentences::summary(report) {
        writeln!(out, "{}  ", prose(&line))?;
    }
    writeln!(out, "\n{}", prose(sentences::SCOPE))?;
    let not_looked_at = if goes_back {
        NOT_LOOKED_AT_BACK
    } else {
        NOT_LOOKED_AT
    };
    before(report, not_looked_at, out)?;
    let Some(plan) = &report.plan else {
        let why = match (report.no_plan, report.target.as_ref().map(|target| target.kind)) {
            (Some(why), _) => sentences::no_plan(why),
            (None, Some(TargetKind::Refused)) => {
                "There is no plan: the target was not assessed, for the reason above."
            }
            (None, _) => "There is no plan: give a target that the control plane does not run yet.",
        };
        return writeln!(out, "\n## Steps\n\n{}", prose(why));
    };
    variables(plan, out)?;
    steps(report, style, plan, &pools, out)?;
    afterwards(plan, &pools, out)
}

/// What must be true before the first step.
fn before(report: &Report, not_looked_at: [&str; 5], out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "\n## Before starting\n")?;
    for gap in &report.not_assessed {
        not_assessed(gap, &report.source.kubectl_flags, out)?;
    }
    writeln!(out, "Not checked by this tool:\n")?;
    for item in not_looked_at {
        writeln!(out, "- [ ] {}", prose(item))?;
    }
    Ok(())
}

fn not_assessed(gap: &Gap, flags: &str, out: &mut dyn Write) -> io::Result<()> {
    let gap = sentences::gap(gap, flags);
    let weight = if gap.required { "required" } else { "optional" };
    writeln!(out, "- [ ] Not assessed ({weight}): {}", prose(&gap.reason))?;
    for command in gap.verify.iter().chain(&gap.grant) {
        block(command, out)?;
    }
    Ok(())
}

/// The variables that the operator must set for the commands.
fn variables(plan: &Plan, out: &mut dyn Write) -> io::Result<()> {
    let variables = commands::variables(plan.steps.iter().flat_map(|step| &step.commands));
    if variables.is_empty() {
        return Ok(());
    }
    writeln!(
        out,
        "\n## Variables\n\nThe commands below use these; replace `.x` by the patch that you choose.\n"
    )?;
    for (name, meaning) in variables {
        writeln!(out, "- `${name}`: {}", prose(meaning))?;
    }
    Ok(())
}

fn steps(
    report: &Report,
    style: &Style,
    plan: &Plan,
    pools: &Pools<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    writeln!(out, "\n## Steps\n\n{}", prose(&sentences::plan_counts(plan)))?;
    let platform = report.platform.as_ref().map(|detected| detected.platform);
    if let Some(offer) = platform.and_then(Offer::of) {
        writeln!(
            out,
            "\nGoing back: {} {}",
            prose(&sentences::offer(offer)),
            link(offer.source)
        )?;
    }
    let mut progress = Progress::new(report, &style.reading_flags);
    let mut window = None;
    for step in &plan.steps {
        if step.window.is_some() && step.window != window {
            window = step.window;
            let number = window.unwrap_or_default();
            writeln!(out, "\n### Window {number} of {}", plan.windows)?;
        } else if step.kind == StepKind::Hop {
            writeln!(out, "\n### Control plane to {}", step.to)?;
        }
        one_step(report, step, pools, &mut progress, out)?;
    }
    Ok(())
}

fn one_step<'a>(
    report: &'a Report,
    step: &'a Step,
    pools: &Pools<'_>,
    progress: &mut Progress<'a>,
    out: &mut dyn Write,
) -> io::Result<()> {
    writeln!(
        out,
        "\n- [ ] **{}.** {}",
        step.number,
        prose(&sentences::step(step, pools, NAMES))
    )?;
    writeln!(out, "  - why: {}", prose(&sentences::reason(&step.reason)))?;
    for note in &step.notes {
        writeln!(out, "  - note: {}", prose(&sentences::note(note, NAMES)))?;
    }
    let platform = report.platform.as_ref().map(|detected| detected.platform);
    if step.commands.is_empty()
        && let Some(direction) = report.plan.as_ref().map(|plan| plan.direction)
        && let Some(reason) = commands::no_command(platform, step.kind, direction)
    {
        writeln!(out, "  - no command: {}", prose(reason))?;
    }
    let mut source = "";
    for command in &step.commands {
        block(&command.run, out)?;
        source = command.source;
    }
    if !source.is_empty() {
        writeln!(out, "  - source: {}", link(source))?;
    }
    writeln!(out, "  - done when this line ends with exit code 0:")?;
    block(&progress.check(step), out)?;
    if let Some(going_back) = &step.going_back {
        writeln!(
            out,
            "  - going back from here: {}",
            prose(&sentences::going_back(going_back))
        )?;
    }
    Ok(())
}

/// What is unfinished after the last step.
fn afterwards(plan: &Plan, pools: &Pools<'_>, out: &mut dyn Write) -> io::Result<()> {
    let rest = sentences::plan_rest(plan, pools, NAMES);
    if rest.is_empty() {
        return Ok(());
    }
    writeln!(out, "\n## Afterwards\n")?;
    for line in rest {
        writeln!(out, "- {}", prose(&line))?;
    }
    Ok(())
}

/// A command in a code block below its list item.
fn block(command: &str, out: &mut dyn Write) -> io::Result<()> {
    let longest = command.split(|c| c != '`').map(str::len).max().unwrap_or(0);
    let fence = "`".repeat(3.max(longest + 1));
    writeln!(out, "\n  {fence}sh")?;
    for line in command.lines() {
        writeln!(out, "  {}", visible(line))?;
    }
    writeln!(out, "  {fence}\n")
}
