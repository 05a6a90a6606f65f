//! `kubectl skew explain`: what a rule checks and why, its limit, the fix and the source, and what it finds in a
//! cluster. The texts are defined with the rules.

use std::io::{self, Write};

use super::terminal_style::{Paint, TerminalStyle};
use super::{Style, sentences};
use crate::platforms::{self, LIMITS, LimitRow, ServerMinors};
use crate::policy::rules::{self, Rule};
use crate::report::{FindingRow, Judgement, Report};
use crate::risks::{CHECKS, PreflightRule, PreflightStop, RiskCheck};

/// The width of a label such as "why" or "fix", with its padding, in terminal columns.
const LABEL: usize = 10;
const NAMES: usize = 8;

/// Writes the list of rules: keys, severities and what they check.
pub fn list(style: &Style, out: &mut dyn Write) -> io::Result<()> {
    let theme = TerminalStyle::new(style);
    for rule in rules::ALL {
        let key = theme.colorize(&theme.escape_for_terminal(rule.name), Paint::Strong);
        writeln!(out, "{key}  {}", colored_severity_names(rule, theme))?;
        writeln!(
            out,
            "{}",
            theme.wrap_to_terminal_width(&theme.escape_for_terminal(rule.what), 4, 0)
        )?;
    }
    for check in CHECKS {
        writeln!(out, "{}  risk", theme.colorize(check.key, Paint::Strong))?;
        writeln!(
            out,
            "{}",
            theme.wrap_to_terminal_width(&theme.escape_for_terminal(check.what), 4, 0)
        )?;
    }
    let names = platform_names().join(", ");
    let more = format!("Also: waivers, policy-file, and the platforms {names}");
    writeln!(
        out,
        "\n{}",
        theme.wrap_to_terminal_width(&theme.escape_for_terminal(&more), 0, 4)
    )
}

/// The names of the platforms that `explain` knows: those that have skew limits of their own, or that this tool detects.
pub(crate) fn platform_names() -> Vec<&'static str> {
    let with_limits = LIMITS.iter().map(|platform| platform.name);
    let mut names: Vec<_> = with_limits
        .chain(platforms::ALL.iter().map(|spec| spec.name))
        .collect();
    names.sort_unstable();
    names.dedup();
    names
}

pub(crate) fn is_known_platform_name(name: &str) -> bool {
    platform_names()
        .iter()
        .any(|known| known.eq_ignore_ascii_case(name))
}

/// Writes a platform's limits and whether it offers a rollback, each with its source.
pub(crate) fn write_platform_explanation(name: &str, style: &Style, out: &mut dyn Write) -> io::Result<()> {
    let theme = TerminalStyle::new(style);
    let name = name.to_ascii_lowercase();
    writeln!(out, "{}\n", theme.colorize(&name, Paint::Strong))?;
    match LIMITS.iter().find(|platform| platform.name == name) {
        Some(platform) => {
            write_labelled_line(
                theme,
                "policy",
                &format!("{}: {}", platform.title, platform.note),
                out,
            )?;
            for row in platform.rows {
                write_labelled_line(theme, "limit", &platform_limit(row), out)?;
            }
            writeln!(out, "{:LABEL$}{} ({})", "source", platform.source, platform.date)?;
        }
        None => write_labelled_line(
            theme,
            "policy",
            "no limit of its own is known, so upstream's apply",
            out,
        )?,
    }
    let spec = platforms::ALL.iter().find(|spec| spec.name == name);
    if let Some(way) = spec.and_then(|spec| spec.way_back) {
        write_labelled_line(theme, "rollback", &way.to_string(), out)?;
        writeln!(out, "{:LABEL$}{} ({})", "source", way.source, way.date)?;
    }
    if spec.is_some_and(|spec| spec.has_control_nodes) {
        write_labelled_line(theme, "reads", K0S_CONTROLLERS, out)?;
        for command in K0S_LISTS {
            writeln!(out, "{:LABEL$}{command}", "")?;
        }
    }
    Ok(())
}

const K0S_CONTROLLERS: &str = "A controller without a Node or a pod counts as a kube-apiserver if its ControlNode has a \
    version (from k0s 1.30.11, 1.31.7 and 1.32.3) and its Lease is live. Otherwise the report says that it is not seen, \
    and the verdict does not change. The RBAC permissions are in plugin-manifest/rbac-k0s.yaml in the repository. For a dump, add \
    both lists:";
const K0S_LISTS: [&str; 2] = [
    "kubectl get controlnodes -o json > controlnodes.json",
    "kubectl get leases -n kube-node-lease -o json > k0s-leases.json",
];

/// A platform's skew limit in words: "kubelet at most 2 behind kube-apiserver".
pub fn platform_limit(row: &LimitRow) -> String {
    let servers = match row.server {
        ServerMinors::All => String::new(),
        ServerMinors::Every {
            from,
            to,
            modulus,
            remainder,
        } => {
            let last = to.map_or(u16::MAX, crate::inventory::version::Minor::number);
            let mut minors =
                (from.number()..=last).filter(|minor| minor.checked_rem(modulus) == Some(remainder));
            match (modulus, to) {
                (1, Some(to)) => format!(" (up to {to})"),
                (_, Some(_)) => {
                    let first: Vec<_> = minors
                        .by_ref()
                        .take(2)
                        .map(|minor| format!("1.{minor}"))
                        .collect();
                    let last = minors.next_back().map(|minor| format!(" … 1.{minor}"));
                    format!(" ({}{})", first.join(", "), last.unwrap_or_default())
                }
                (_, None) => {
                    let first: Vec<_> = minors.take(3).map(|minor| format!("1.{minor}")).collect();
                    format!(" ({} …)", first.join(", "))
                }
            }
        }
    };
    let doubt = if row.confirmed {
        ""
    } else {
        "; not confirmed, so it applies only with --policy"
    };
    format!(
        "{} at most {} behind {}{servers}{doubt}",
        row.component, row.older, row.reference
    )
}

/// Writes the help text that describes the file for `--policy-file`, with an example.
pub(crate) fn write_policy_file_explanation(style: &Style, out: &mut dyn Write) -> io::Result<()> {
    let theme = TerminalStyle::new(style);
    writeln!(out, "{}\n", theme.colorize("policy-file", Paint::Strong))?;
    let what = "A custom policy, in YAML or JSON. Give the file with --policy-file FILE. It applies together with \
                upstream's policy and in place of the platform's; where two limits meet, the stricter one counts.";
    write_labelled_line(theme, "what", what, out)?;
    writeln!(out, "\n{POLICY_EXAMPLE}")?;
    write_labelled_line(
        theme,
        "schema",
        "src/policy/policy_file.schema.json in the repository",
        out,
    )
}

/// An example of a policy file, with every field.
const POLICY_EXAMPLE: &str = r#"name: acme                     # shown in findings
source: https://example.com    # optional; a limit may have its own
limits:
  - component: kubelet         # or kube-proxy, kube-controller-manager,
                               # kube-scheduler, cloud-controller-manager
    older: 2                   # minor versions behind kube-apiserver
    serverFrom: "1.30"         # optional: only for these kube-apiservers
    serverTo: "1.40"
    date: 2026-12-01           # optional: when the source was read
  - component: kube-proxy
    reference: kubelet         # the distance on one node, either way
    older: 1
    from: "1.28"               # optional: only for these kube-proxies
    to: "1.40"
"#;

/// Writes the help text that describes the waiver file for `--accept`, with an example.
pub fn waivers(style: &Style, out: &mut dyn Write) -> io::Result<()> {
    let theme = TerminalStyle::new(style);
    writeln!(out, "{}\n", theme.colorize("waivers", Paint::Strong))?;
    for (label, text) in [
        (
            "what",
            "A waiver accepts a finding until a date. Give the file with --accept FILE; the flag may be repeated. An \
             accepted finding does not count in the gate. It stays in the report, and the verdict does not change.",
        ),
        (
            "limits",
            "Missing data, a refused target and version-skew/no-legal-plan cannot be accepted. A waiver does not apply \
             without a date, after its last day (UTC) or with an unknown key: standard error names its file and line, \
             and what to write.",
        ),
        (
            "no match",
            "Standard error also says if a waiver, or a node in it, matches no finding in this run. Another run may \
             still need it, such as one with --finish-nodes or --verify.",
        ),
        (
            "kubeadm",
            "The key step-refused accepts that kubeadm refuses an upgrade for the kubelet version of a node. --preflight \
             then says GO, and you must add --force to kubeadm upgrade apply.",
        ),
        (
            "budgets",
            "To accept drain/disruption-budget only for some PodDisruptionBudgets (PDBs), list them under budgets, each \
             as NAMESPACE/NAME or NAMESPACE/*. If a risk names several PDBs, list them all. That risk is found with \
             --check-drains, and fails the gate with --fail-on-risk.",
        ),
    ] {
        write_labelled_line(theme, label, text, out)?;
    }
    writeln!(out, "\n{WAIVER_EXAMPLE}")?;
    write_labelled_line(
        theme,
        "schema",
        "src/policy/waiver_file.schema.json in the repository",
        out,
    )
}

const WAIVER_EXAMPLE: &str = "\
# A YAML list. Give key, until and a reason; nodes, pool or budgets limit the waiver.
- key: version-skew/kubelet-current
  nodes: [gpu-1, gpu-2]
  until: 2099-12-31  # the last day; choose a near one
  reason: the pool is being replaced
  by: platform team
- key: version-skew/kube-proxy-behind
  pool: gpu
  until: 2099-12-31
  reason: the same
- key: drain/disruption-budget
  budgets: [shop/db, batch/*]
  until: 2099-12-31
  reason: their owners evict these pods before the drain
";

/// Writes the explanation of one rule. With a report, it adds what the rule finds in that cluster.
pub(crate) fn write_rule_explanation(
    rule: &Rule,
    report: Option<&Report>,
    style: &Style,
    out: &mut dyn Write,
) -> io::Result<()> {
    let theme = TerminalStyle::new(style);
    let key = theme.colorize(&theme.escape_for_terminal(rule.name), Paint::Strong);
    writeln!(out, "{key}  {}\n", colored_severity_names(rule, theme))?;
    for (label, text) in [
        ("checks", rule.what),
        ("why", rule.why),
        ("limit", sentences::allowed_skew_text(rule).as_str()),
        ("fix", rule.remedy),
    ] {
        write_labelled_line(theme, label, text, out)?;
    }
    writeln!(out, "{:LABEL$}{}", "source", rule.source)?;
    if let Some(report) = report {
        writeln!(out)?;
        write_findings(rule, report, theme, out)?;
    }
    Ok(())
}

/// Writes the explanation of one kind of risk. With a cluster's `judgement`, it adds the risks of that kind in the cluster.
pub(crate) fn write_risk_explanation(
    check: &RiskCheck,
    judgement: Option<&Judgement>,
    style: &Style,
    out: &mut dyn Write,
) -> io::Result<()> {
    let theme = TerminalStyle::new(style);
    writeln!(out, "{}  risk\n", theme.colorize(check.key, Paint::Strong))?;
    let preflight = match check.preflight {
        PreflightRule::ForAll(PreflightStop::Always) => "It stops --preflight in any step.".to_owned(),
        PreflightRule::ForAll(PreflightStop::AnyUpgrade | PreflightStop::OwnUpgrade(_)) => {
            "It stops --preflight for the control plane upgrade whose step it concerns, unless that is under way."
                .to_owned()
        }
        PreflightRule::ForAll(PreflightStop::Never) => "It does not stop --preflight.".to_owned(),
        PreflightRule::ByEvidence { condition, .. } => format!("It stops --preflight {condition}."),
    };
    let gate = format!(
        "A risk changes neither the plan nor the verdict. {preflight} With --fail-on-risk the exit code is 2. A waiver \
         with its key lets it pass."
    );
    let risks = judgement.map_or_default(Judgement::risks);
    for (label, text) in [
        ("checks", check.what),
        ("why", check.why),
        ("fix", sentences::risk::general_remedy_for_risk_kind(check, risks)),
        ("gate", &gate),
    ] {
        write_labelled_line(theme, label, text, out)?;
    }
    let (mut sources, mut seen) = ((check.sources)(), std::collections::BTreeSet::new());
    sources.retain(|source| seen.insert(source.url));
    for source in sources {
        writeln!(out, "{:LABEL$}{} (read {})", "source", source.url, source.date)?;
    }
    let Some(judgement) = judgement else {
        return Ok(());
    };
    writeln!(out)?;
    let risks = risks.iter().filter(|risk| risk.key() == check.key);
    let unchecked = judgement
        .unchecked()
        .iter()
        .filter(|it| it.is_about_drains() && check.is_about_drains());
    let mut lines: Vec<String> = risks.map(sentences::risk::title_with_step_numbers).collect();
    lines.extend(unchecked.map(sentences::risk::what_was_not_checked_and_why));
    if lines.is_empty() {
        let without = if judgement.plan.is_none() {
            " without a plan; give --target to check its steps"
        } else {
            ""
        };
        lines.push(format!("no risk of this kind was found{without}"));
    }
    lines
        .iter()
        .try_for_each(|line| write_labelled_line(theme, "here", line, out))
}

/// The table of rules in the documentation. Rules that only differ in their component share a row.
pub fn rule_table() -> String {
    let row = |rules: &[&Rule]| {
        let links = rules
            .iter()
            .map(|rule| format!("[`{}`]({})", rule.name, rule.source));
        let words: Vec<&str> = rules[0].severities.iter().map(|it| it.name()).collect();
        format!(
            "| {} | {} | {} |\n",
            links.collect::<Vec<_>>().join(", "),
            words.join(" or "),
            rules[0].what.replace('|', "\\|")
        )
    };
    let head = "| Rule | Severity | What it checks |\n| --- | --- | --- |\n".to_owned();
    let rows = rules::ALL.chunk_by(|a, b| (a.what, a.severities) == (b.what, b.severities));
    std::iter::once(head).chain(rows.map(row)).collect()
}

fn colored_severity_names(rule: &Rule, theme: TerminalStyle) -> String {
    let words = rule
        .severities
        .iter()
        .map(|severity| theme.colorize(severity.name(), Paint::of_severity(*severity)));
    words.collect::<Vec<_>>().join(" or ")
}

fn write_labelled_line(theme: TerminalStyle, label: &str, text: &str, out: &mut dyn Write) -> io::Result<()> {
    let text = theme.escape_for_terminal(&format!("{label:LABEL$}{text}"));
    writeln!(out, "{}", theme.wrap_to_terminal_width(&text, 0, LABEL))
}

/// Writes what the rule finds in this cluster.
fn write_findings(rule: &Rule, report: &Report, theme: TerminalStyle, out: &mut dyn Write) -> io::Result<()> {
    let span = sentences::minor_range_text(report.control_plane.oldest, report.control_plane.newest);
    let apiservers = span.unwrap_or_else(|| "of unknown version".to_owned());
    let target = report
        .target
        .as_ref()
        .map_or_default(|target| format!(", target {}", target.text));
    write_labelled_line(
        theme,
        "here",
        &format!("apiservers {apiservers}{target}, policy {}", report.policy.name),
        out,
    )?;
    let findings = report.findings.iter();
    let findings: Vec<&FindingRow> = findings.filter(|finding| finding.rule == rule).collect();
    if findings.is_empty() {
        let unread = sentences::missing_data_counts_text(report);
        let unread = unread.map_or_default(|missing| format!(" (not assessed: {missing})"));
        write_labelled_line(theme, "", &format!("no finding of this rule{unread}"), out)?;
    }
    for finding in findings {
        let FindingRow {
            rule: _,
            key: _,
            severity,
            evidence,
            nodes,
            pools,
            versions,
            limit: _,
            upstream_limit: _,
            steps: _,
            citations: _,
            fails_gate: _,
        } = finding;
        write_labelled_line(theme, severity.name(), &sentences::title(evidence), out)?;
        write_labelled_line(theme, "", &sentences::detail(evidence), out)?;
        for (label, names) in [("nodes", nodes), ("pools", pools), ("versions", versions)] {
            if !names.is_empty() {
                write_labelled_line(theme, label, &sentences::names(names, NAMES), out)?;
            }
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn plain_style() -> Style {
        Style {
            utf8: true,
            ..Style::default()
        }
    }

    #[test]
    fn the_list_and_the_table_hold_every_rule_and_its_source() {
        let mut out = Vec::new();
        list(&plain_style(), &mut out).unwrap();
        let listed = String::from_utf8(out).unwrap();
        let table = rule_table();
        for rule in rules::ALL {
            assert!(listed.contains(rule.name), "{}", rule.name);
            let link = format!("[`{}`]({})", rule.name, rule.source);
            let rows: Vec<&str> = table.lines().filter(|row| row.contains(&link)).collect();
            std::assert_matches!(rows[..], [row] if row.contains(rule.what), "{rows:?}");
            assert_eq!(table.matches(rule.what).count(), 1, "{}", rule.name);
        }
    }

    #[test]
    fn a_rule_is_explained_in_its_own_words() {
        let rule = rules::named("kubelet-post-upgrade").unwrap();
        let mut out = Vec::new();
        super::write_rule_explanation(rule, None, &plain_style(), &mut out).unwrap();
        let text = String::from_utf8(out).unwrap();
        for part in [
            rule.name,
            rule.what,
            rule.why,
            &sentences::allowed_skew_text(rule),
            rule.remedy,
            rule.source,
            "blocker",
        ] {
            assert!(text.contains(part), "{part}");
        }
    }
}
