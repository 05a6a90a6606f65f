//! Writes the parts of the runbook, in order.

use std::io::{self, Write};

use super::lines::{
    self, NAMES, capitalized, escape_sentence_for_markdown, markdown_link, write_checkbox, write_paragraph,
};
use super::steps;
use crate::advice::{ClusterAccess, Part, StepAdvice, Task, Variable};
use crate::inventory::gap::{Capability, Gap};
use crate::plan::rest::TargetProgress;
use crate::plan::steps::{Direction, Plan, Step, StepKind};
use crate::platforms::{Offered, WayBack};
use crate::render::markdown::text::code_span;
use crate::render::sentences::{self, PoolsOfNodes, count_with_noun};
use crate::report::{Evidence, Judgement, Source, TargetKind, UpgradeOutcome};
use crate::run_flags::{Flag, PrintedCommand, RunFlags};

pub(in crate::render) fn write(judgement: &Judgement, out: &mut dyn Write) -> io::Result<()> {
    let advice = judgement.advice();
    writeln!(out, "# {}", escape_sentence_for_markdown(&title(judgement)))?;
    let refusal = advice.offer().filter(|_| advice.is_refused_rollback());
    let head = match refusal {
        Some(offer) => format!(
            "**This control plane cannot be rolled back, so there are no steps.** Leave the nodes as they are. {} \
             The verdict below is only about version skew.",
            rollback_support_with_source_link(offer)
        ),
        None => escape_sentence_for_markdown(&summary_line(judgement)),
    };
    write_paragraph(&head, out)?;
    if let Some(time) = sentences::dump_taken_at_text(judgement) {
        write_paragraph(&format!("{}.", capitalized(&time)), out)?;
    }
    let causes = sentences::failure_lines_not_implied_by_verdict(judgement);
    for line in cluster_status_lines(judgement).into_iter().chain(causes) {
        write_paragraph(&escape_sentence_for_markdown(&line), out)?;
    }
    if refusal.is_some() {
        return Ok(());
    }
    let plan = judgement.plan_including_patch_steps();
    if let Some(obstacle) = plan.and_then(|plan| plan.obstacle.as_ref()) {
        write_paragraph(
            &format!(
                "**{}.**",
                escape_sentence_for_markdown(&capitalized(&sentences::obstacle_text(obstacle)))
            ),
            out,
        )?;
    }
    if let Some(lagging) = &judgement.plan_facts.outrun {
        let warning =
            sentences::lagging_nodes_warning(lagging, judgement, &PoolsOfNodes::new(&judgement.nodes));
        write_paragraph(&format!("**{}**", escape_sentence_for_markdown(&warning)), out)?;
    }
    if let Some(line) =
        sentences::note_on_optional_node_upgrades(&judgement.plan_facts, &PoolsOfNodes::new(&judgement.nodes))
    {
        write_paragraph(&escape_sentence_for_markdown(&line), out)?;
    }
    let plan = plan.filter(|plan| !plan.steps.is_empty());
    let offer = advice
        .offer()
        .filter(|_| plan.is_some() && judgement.plan.as_ref().is_some_and(|plan| plan.hops > 0));
    // The terms are the first thing to check for a rollback, and an appendix of an upgrade.
    let goes_back = plan.is_some_and(|plan| plan.direction == Direction::Down);
    if let Some(offer) = offer.filter(|_| goes_back) {
        write_rollback_conditions(offer, out)?;
    }
    if plan.is_none() {
        write_paragraph(&why_no_steps(judgement), out)?;
    }
    if let Some(plan) = plan {
        write_note_on_nodes_left_below_target(judgement, plan, out)?;
        steps::write_list_of_risks(judgement, out)?;
    }
    if let Some(task) = advice.reprint_task() {
        write_paragraph(&advice_for_failed_command(advice.all_steps()), out)?;
        lines::write_instructions_and_commands(task.parts(), out)?;
    }
    let access = judgement
        .source
        .access_for_generated_commands(RunFlags::default());
    write_before_you_start(judgement, &access, out)?;
    if let Some(plan) = plan {
        steps::write_steps(judgement, plan, &access, out)?;
        write_afterwards_section(judgement, plan, out)?;
    } else {
        advice
            .afterwards()
            .iter()
            .try_for_each(|task| write_task(task, out))?;
    }
    if let Some(offer) = offer.filter(|_| !goes_back) {
        writeln!(out, "\n## Rollback")?;
        write_rollback_conditions(offer, out)?;
    }
    Ok(())
}

/// The lines at the top of a runbook about the state of the cluster: verdict, assumptions, exclusions and waivers. Missing
/// data is not among them, because it gets checkboxes.
fn cluster_status_lines(judgement: &Judgement) -> Vec<String> {
    // The verdict line counts the nodes that must go first, and does not say how far an upgrade is.
    let is_begun =
        judgement.rest.is_some() && judgement.path.is_empty() || judgement.verify_answer().is_some();
    let mut lines = if is_begun || judgement.preflight_answer().is_some() {
        let (headline, below) = sentences::headline_and_overflow_lines(judgement);
        [vec![headline], below].concat()
    } else {
        vec![sentences::verdict_fields_for_people(judgement).join(" · ")]
    };
    lines.extend(sentences::note_on_nodes_left_for_later_plan(judgement));
    lines.extend(judgement.assumed.iter().map(sentences::assumed));
    lines.extend(judgement.excluded.iter().map(sentences::excluded_nodes_text));
    lines.extend(sentences::lines_of_waivers_in_force(judgement));
    lines
}

fn control_plane_runs_target(judgement: &Judgement) -> bool {
    judgement.rest.as_ref().is_some_and(|rest| rest.has_arrived)
}

fn title(judgement: &Judgement) -> String {
    let name = judgement.source.cluster();
    let control_plane = &judgement.control_plane;
    let from = |minor: Option<_>| minor.map_or_default(|minor: crate::Minor| format!(" from {minor}"));
    let goal = judgement.rest.as_ref().map(|rest| (rest, rest.goal.to_string()));
    match &goal {
        Some((rest, goal)) if rest.has_arrived => {
            let change = if rest.is_rollback { "rollback" } else { "upgrade" };
            let verb = if rest.left.is_empty() { "Check" } else { "Finish" };
            return format!("{verb} the {change} of {name} to {goal}");
        }
        _ => {}
    }
    let Some(target) = &judgement.target else {
        return format!("Upgrade {name}");
    };
    let goal = goal.map_or_else(|| target.text.clone(), |(_, goal)| goal);
    match target.kind {
        TargetKind::Refused if judgement.rest.as_ref().is_some_and(|it| it.is_rollback) => {
            format!("Roll back {name} to {goal}")
        }
        TargetKind::Rollback(to) => {
            let newest = control_plane.newest.filter(|&newest| newest != to);
            format!("Roll back {name}{} to {goal}", from(newest))
        }
        TargetKind::Hop(_) => format!("Upgrade {name}{} to {goal}", from(control_plane.oldest)),
        TargetKind::Nodes(_) | TargetKind::Patch | TargetKind::Refused => format!("Upgrade {name} to {goal}"),
    }
}

/// The line below the title: the platform, the number of nodes, and the amount of work.
fn summary_line(judgement: &Judgement) -> String {
    let advice = judgement.advice();
    let mut facts: Vec<String> = advice.platform().map(str::to_owned).into_iter().collect();
    facts.push(count_with_noun(judgement.nodes.len(), "node"));
    let Some(plan) = judgement.plan_including_patch_steps() else {
        return facts.join(" · ");
    };
    let noun = match plan.direction {
        Direction::Up => "upgrade",
        Direction::Down => "downgrade",
    };
    let of =
        |number: usize, what: &str| (number > 0).then(|| count_with_noun(number, &format!("{what} {noun}")));
    let nodes = of(plan.node_rolls, "node").map(|nodes| {
        format!(
            "{nodes} in {}",
            count_with_noun(plan.windows, "maintenance window")
        )
    });
    let work = [
        nodes,
        of(plan.kube_proxy_updates, "kube-proxy"),
        of(plan.hops, "control plane"),
    ];
    let work: Vec<String> = work.into_iter().flatten().collect();
    facts.extend((!work.is_empty()).then(|| work.join(", ")));
    facts.extend(sentences::platform_node_upgrades_phrase(
        plan,
        &judgement.plan_facts,
    ));
    let counted = judgement
        .plan_facts
        .followers
        .as_ref()
        .map_or(0, |it| it.nodes.len());
    let besides = |(step, advice): (&Step, &StepAdvice)| {
        let counted = if step.kind == StepKind::Hop { counted } else { 0 };
        advice.replaced_by_platform.saturating_sub(counted)
    };
    let replaced_by_platform = plan.steps.iter().zip(advice.all_steps()).map(besides).sum();
    if replaced_by_platform > 0 {
        let more = sentences::n_more_phrase(replaced_by_platform, &format!("node {noun}"));
        facts.push(format!("{more} by the platform"));
    }
    facts.extend(sentences::possible_extra_node_upgrades(judgement, plan));
    if let Some(least) = plan.lower_bound.filter(|_| !plan.proved) {
        facts.push(format!(
            "not proved to be the fewest: at least {}",
            count_with_noun(least, "node upgrade")
        ));
    }
    facts.join(" · ")
}

fn rollback_support_with_source_link(offer: &WayBack) -> String {
    format!(
        "{} ({}).",
        escape_sentence_for_markdown(&as_sentence_about(offer, offer.to_string())),
        markdown_link("source", offer.source)
    )
}

/// Writes the platform's conditions for a rollback as a list, with a line for each.
fn write_rollback_conditions(offer: &WayBack, out: &mut dyn Write) -> io::Result<()> {
    let title = as_sentence_about(offer, sentences::platform_rollback_support_title(offer));
    let source = markdown_link("source", offer.source);
    write_paragraph(
        &format!(
            "{} ({source}, {}):\n",
            escape_sentence_for_markdown(&title),
            offer.date
        ),
        out,
    )?;
    let mut terms = offer.terms.split("; ");
    terms.try_for_each(|term| lines::write_wrapped("- ", "  ", &escape_sentence_for_markdown(term), out))
}

/// Gives a text on this offer its capital. Unless the offer is unknown, the text begins with the platform's name, which stays.
fn as_sentence_about(offer: &WayBack, text: String) -> String {
    if offer.offered == Offered::Unknown {
        capitalized(&text)
    } else {
        text
    }
}

fn why_no_steps(judgement: &Judgement) -> String {
    match (sentences::why_no_plan(judgement), judgement.outcome) {
        (Some(why), _) => format!("{}.", capitalized(why)),

        (None, UpgradeOutcome::NoGoal) if judgement.target.is_none() => {
            let hint = match sentences::flags_to_plan_fixing_current_skew(judgement) {
                Some(flags) => format!("To plan the repair, add {flags}"),
                None => "For the next minor version, add --target next".to_owned(),
            };
            format!("There is no plan without a version to go to. {hint}.")
        }
        (None, UpgradeOutcome::NoGoal) => "There is no plan: the target was not assessed.".to_owned(),
        (None, UpgradeOutcome::Unfinished)
            if judgement.plan.is_none() && judgement.rest.as_ref().is_some_and(|it| it.is_rollback) =>
        {
            "There is no plan for the rollback of a patch.".to_owned()
        }
        (None, UpgradeOutcome::Unfinished)
            if judgement
                .rest
                .as_ref()
                .is_some_and(TargetProgress::is_work_left_only_on_nodes_above_target) =>
        {
            "There are no steps: a node whose kubelet has a newer minor version gets none.".to_owned()
        }
        (None, UpgradeOutcome::Unfinished | UpgradeOutcome::Unconfirmed) if judgement.plan.is_none() => {
            "There is no plan, because a part of the cluster was not assessed.".to_owned()
        }
        (None, _) => "There are no steps.".to_owned(),
    }
}

/// Writes the section "Before you start": the variables, what could not be assessed, and what this tool does not check.
fn write_before_you_start(
    judgement: &Judgement,
    access: &ClusterAccess,
    out: &mut dyn Write,
) -> io::Result<()> {
    // A target that the control plane already runs is a gap, but needs no checkbox.
    let is_open =
        |gap: &&Gap| gap.capability() != Capability::Target || !control_plane_runs_target(judgement);
    let gaps: Vec<&Gap> = judgement.not_assessed.iter().filter(is_open).collect();
    let advice = judgement.advice();
    let risks = judgement.risks().iter().filter(|risk| risk.steps().is_empty());
    let (risks, unchecked): (Vec<_>, _) = (risks.collect(), judgement.unchecked());
    if advice.before().is_empty()
        && advice.afterwards().is_empty()
        && gaps.is_empty()
        && risks.is_empty()
        && unchecked.is_empty()
    {
        return Ok(());
    }
    let heading = if advice.all_steps().is_empty() {
        "To check"
    } else {
        "Before you start"
    };
    writeln!(out, "\n## {heading}")?;
    if let Some(warning) = sentences::warning_if_nodes_read_from_table(judgement) {
        write_checkbox(warning, out)?;
    }
    let mut variables: Vec<Variable> = access.variables_in_flags_of(PrintedCommand::Kubectl).collect();
    variables.retain(|it| !advice.variables().contains(it));
    variables.extend_from_slice(advice.variables());
    write_shell_setup(&variables, out)?;
    if let (Some(_), Some(server)) = (&judgement.source.context, &judgement.source.api_server) {
        write_server_address_checkbox(server, access, out)?;
    }
    let flags = &access.kubectl_connection_flags();
    for gap in gaps {
        let gap = sentences::gap_texts_with_kubectl_flags(gap, judgement, flags);
        let weight = if gap.required { "required" } else { "optional" };
        write_checkbox(
            &format!(
                "Not assessed ({weight}): {}",
                escape_sentence_for_markdown(&gap.reason)
            ),
            out,
        )?;
        write_verify_and_grant_commands((gap.verify, gap.grant), &judgement.source, access, out)?;
    }
    write_nodes_missing_from_rollout(judgement, out)?;
    for risk in risks {
        steps::write_risk(risk, (judgement, None), access, out)?;
    }
    for own in unchecked {
        write_checkbox(
            &escape_sentence_for_markdown(&capitalized(&sentences::risk::what_was_not_checked_and_why(own))),
            out,
        )?;
        let verify = sentences::risk::command_to_check_by_hand(own, flags);
        let grant = sentences::risk::commands_to_grant_missing_access(own);
        write_verify_and_grant_commands((Some(verify), grant), &judgement.source, access, out)?;
    }
    advice.before().iter().try_for_each(|task| write_task(task, out))
}

fn write_verify_and_grant_commands(
    (verify_command, grant_commands): (Option<String>, Option<String>),
    source: &Source,
    access: &ClusterAccess,
    out: &mut dyn Write,
) -> io::Result<()> {
    let block = |command: String| Part::Block(access.guarded_kubectl_command(&command));
    let who = grant_commands.as_ref().map(|_| {
        Part::Instruction(vec![escape_sentence_for_markdown(
            &sentences::sentence_above_grant_commands(source),
        )])
    });
    let parts: Vec<Part> = [verify_command.map(block), who, grant_commands.map(block)]
        .into_iter()
        .flatten()
        .collect();
    lines::write_instructions_and_commands(&parts, out)
}

/// Writes the checkbox that checks the server's address, because in another shell the context's name may mean another
/// cluster. `cluster-info` prints the address as the kubeconfig has it, which is often without the usual port.
/// <https://github.com/kubernetes/kubectl/blob/master/pkg/cmd/clusterinfo/clusterinfo.go>
fn write_server_address_checkbox(
    server_url: &str,
    access: &ClusterAccess,
    out: &mut dyn Write,
) -> io::Result<()> {
    let server = code_span(server_url.strip_suffix(":443").unwrap_or(server_url));
    let command = code_span(&format!(
        "kubectl cluster-info{}",
        access.kubectl_connection_flags()
    ));
    let remedy = if access.flags.has(Flag::Kubeconfig) {
        "check the file that `--kubeconfig` names"
    } else {
        "set `KUBECONFIG` to this cluster's file"
    };
    let check = format!("In each shell, {command} must show {server}. If it does not, {remedy}.");
    write_checkbox(&format!("**Check the cluster.** {check}"), out)
}

/// Writes a checkbox for the nodes that are below the target version and that `--rollout` does not list.
fn write_nodes_missing_from_rollout(judgement: &Judgement, out: &mut dyn Write) -> io::Result<()> {
    for finding in &judgement.findings {
        let Evidence::LeftBehind(left) = &finding.evidence else {
            continue;
        };
        let is_awaited = |node: &String| {
            judgement
                .rest
                .as_ref()
                .is_some_and(|rest| rest.must_node_reach_target(node))
        };
        let remedy = if finding.nodes.iter().any(is_awaited) {
            "Add these nodes to the rollout: this runbook waits for them too."
        } else {
            finding.rule.remedy
        };
        let (title, nodes) = (
            sentences::title(&finding.evidence),
            sentences::nodes_missing_from_rollout_text(left, NAMES),
        );
        write_checkbox(
            &escape_sentence_for_markdown(&format!("{title}: {nodes}. {remedy}")),
            out,
        )?;
    }
    Ok(())
}

/// Writes the checkbox that names the shell for the commands, and the variables to set in it.
fn write_shell_setup(variables: &[Variable], out: &mut dyn Write) -> io::Result<()> {
    let open = "**Open bash or zsh** (on Windows, Git Bash or WSL).";
    if variables.is_empty() {
        return write_checkbox(open, out);
    }
    write_checkbox(&format!("{open} Commands do nothing until you set:"), out)?;
    for variable in variables {
        let set = format!("`{}`: {}.", variable.name(), variable.meaning());
        lines::write_wrapped("  - ", "    ", &set, out)?;
        if let Some(name) = variable.unsafe_name() {
            writeln!(
                out,
                "    The name: {}",
                code_span(&lines::truncate_very_long_word(name))
            )?;
        }
    }
    Ok(())
}

fn write_task(task: &Task, out: &mut dyn Write) -> io::Result<()> {
    lines::write_checkbox_with_instructions(task.parts(), out)
}

/// The sentences that say what to do if a command of the runbook stops or hangs. They introduce the command that prints
/// the remaining steps.
fn advice_for_failed_command(steps: &[StepAdvice]) -> String {
    let has_recovery = steps.iter().any(|step| !step.recovery().is_empty());
    let read = has_recovery.then(|| format!("read \"{}\" and ", steps::RECOVERY));
    let read = read.unwrap_or_default();
    format!("If a command stops or hangs, {read}fix the cause. Then print what is left:")
}

/// Writes which nodes the plan leaves at older versions. The reader decides about them before the first step.
fn write_note_on_nodes_left_below_target(
    judgement: &Judgement,
    plan: &Plan,
    out: &mut dyn Write,
) -> io::Result<()> {
    let advice = judgement.advice();
    let older = advice.left_behind();
    if older.is_empty() {
        return Ok(());
    }
    let may = if advice.older_may_move { "may " } else { "" };
    let runs = format!("{may}still run older, supported versions");
    let proxies = if advice.older_proxies {
        " or their kube-proxies"
    } else if advice.older_workload {
        " and kube-proxy"
    } else {
        ""
    };
    let mut all = vec![if older.len() == judgement.nodes.len() && older.len() > 1 {
        format!("Afterwards, all {} nodes{proxies} {runs}.", older.len())
    } else {
        let nodes = escape_sentence_for_markdown(
            &PoolsOfNodes::new(&judgement.nodes).list_whole_pools_and_other_nodes(older, NAMES),
        );
        format!("Afterwards, these nodes{proxies} {runs}: {nodes}.")
    }];
    let blockers = sentences::what_will_block_next_minor(judgement, |_| true);
    all.extend(blockers.map(|it| escape_sentence_for_markdown(&it) + "."));
    let last = || {
        plan.steps
            .iter()
            .map(|step| step.to)
            .max()
            .map(|it| it.to_string())
    };
    let target = judgement
        .rest
        .as_ref()
        .map(|rest| escape_sentence_for_markdown(&rest.goal.to_string()));
    if let Some(target) = target.or_else(last)
        && plan.direction == Direction::Up
        && !plan.finish_nodes
    {
        let why = "An older kubelet may not start pods that use newer features, which charts can enable on";
        all.extend((advice.older_kubelets > 0).then(|| format!("{why} {target}.")));
        all.push(format!(
            "To upgrade the nodes too, plan with `--target {target} --finish-nodes`."
        ));
    }
    write_paragraph(&all.join(" "), out)
}

/// Writes the section "Afterwards": what is unfinished after the last step.
fn write_afterwards_section(judgement: &Judgement, plan: &Plan, out: &mut dyn Write) -> io::Result<()> {
    let (advice, pools) = (judgement.advice(), PoolsOfNodes::new(&judgement.nodes));
    let mut rest = Vec::new();
    if !plan.unplanned.is_empty() {
        let nodes = pools.list_whole_pools_and_other_nodes(&plan.unplanned, NAMES);
        rest.push(format!(
            "Not planned, because a version could not be read: {}.",
            escape_sentence_for_markdown(&nodes)
        ));
    }
    let remaining = sentences::remaining_violation_lines(&plan.remaining, NAMES).into_iter();
    rest.extend(
        remaining.map(|line| format!("Still out of policy: {}.", escape_sentence_for_markdown(&line))),
    );
    if rest.is_empty() && advice.afterwards().is_empty() {
        return Ok(());
    }
    writeln!(out, "\n## Afterwards")?;
    advice
        .afterwards()
        .iter()
        .try_for_each(|task| write_task(task, out))?;
    rest.iter().try_for_each(|line| write_paragraph(line, out))
}

#[cfg(test)]
mod tests {
    use super::{ClusterAccess, RunFlags};

    #[test]
    fn the_server_is_named_without_the_usual_port() {
        let access = ClusterAccess::new(RunFlags::default(), &RunFlags::default(), None);
        for (server, named) in [
            ("https://k.example:443", "`https://k.example`"),
            ("https://k.example:6443", "`https://k.example:6443`"),
        ] {
            let mut out = Vec::new();
            super::write_server_address_checkbox(server, &access, &mut out).unwrap();
            assert!(String::from_utf8(out).unwrap().contains(named), "{server}");
        }
    }
}
