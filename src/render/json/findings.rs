//! Findings, gaps, assumptions, exclusions and waivers in the JSON report.

use schemars::JsonSchema;
use serde::Serialize;

use super::text::{Text, ToText, minor_text, output};
use crate::inventory::component::Component;
use crate::inventory::gap::{Gap, Grant};
use crate::render::sentences;
use crate::report::{self, FindingRow, Report};

output! {
    /// A result of one rule of the policy.
    #[schemars(rename = "Finding")]
    struct FindingOut {
        /// Its stable key.
        key: Text,
        /// `blocker`, `warning` or `info`.
        #[schemars(extend("enum" = ["blocker", "warning", "info"]))]
        severity: &'static str,
        /// A summary in one line.
        title: Text,
        /// What was seen, and the limit it breaks.
        detail: Text,
        /// The component that it is about.
        component: Option<&'static str>,
        /// The affected nodes.
        nodes: Vec<Text>,
        /// The pools of those nodes.
        pools: Vec<Text>,
        /// The affected versions.
        versions: Vec<Text>,
        /// The number of minor versions that the broken limit allows; null if no such limit is broken.
        limit: Option<u16>,
        /// The number of minor versions that the upstream policy allows.
        upstream_limit: Option<u16>,
        /// The numbers of the plan's steps that fix it.
        steps: Vec<usize>,
        /// What to do.
        remediation: Text,
        /// Links to the policy.
        citations: Vec<Text>,
    }

    /// Something that was not assessed.
    struct NotAssessed {
        /// `versions` or `target`.
        #[schemars(extend("enum" = ["versions", "target"]))]
        capability: &'static str,
        /// Why it was not assessed.
        reason: Text,
        /// Whether the verdict is unknown because of it.
        required: bool,
        /// Whether a part of it was assessed.
        partial: bool,
        /// Kinds of objects not read at all.
        skipped: Vec<&'static str>,
        /// The affected objects.
        objects: Vec<Text>,
        /// The number of affected objects that `objects` does not list.
        more_objects: usize,
        /// The command to check it by hand.
        verify: Option<Text>,
        /// The permission that is missing.
        grant: Option<GrantOut>,
    }

    /// The RBAC rule that grants a read.
    #[schemars(rename = "Grant")]
    struct GrantOut {
        /// The API group; empty for the core group.
        api_group: &'static str,
        /// The resource.
        resource: &'static str,
        /// The verbs.
        verbs: Vec<&'static str>,
        /// The namespace; null for the whole cluster.
        namespace: Option<Text>,
        /// The user whose request was refused.
        user: Option<Text>,
        /// Commands that grant it.
        command: Text,
    }

    /// A kubelet below the target minor.
    struct LaggingKubelet {
        /// Its node.
        node: Text,
        /// Its version as read.
        version: Text,
    }

    /// An assumption of `--assume`.
    struct Assumed {
        /// The selector, as it was typed.
        selector: Text,
        /// The assumed minor version.
        minor: Text,
        /// The nodes that it matched.
        nodes: Vec<Text>,
    }

    /// A waiver: an accepted finding.
    #[schemars(rename = "Accepted")]
    struct AcceptedOut {
        /// The key of the accepted finding or rule.
        key: Text,
        /// The nodes that the waiver covers. If it is not in force, the nodes that it lists.
        nodes: Vec<Text>,
        /// The disruption budgets that it covers in place of nodes, as they were written.
        budgets: Vec<Text>,
        /// The last day on which the waiver applies, as written in the file.
        until: Option<Text>,
        /// Why it is accepted.
        reason: Option<Text>,
        /// Who accepts it.
        by: Option<Text>,
        /// `accepted` if the waiver is in force; otherwise the reason why it is not.
        #[schemars(extend("enum" = ["accepted", "expired", "undated", "wrongDate", "unknownKey", "notAcceptable", "unmatched"]))]
        state: &'static str,
    }

    /// Nodes that `--exclude` leaves out of the check.
    struct Excluded {
        /// The selector, as it was typed.
        selector: Text,
        /// The nodes that it matched.
        nodes: Vec<Text>,
    }
}

impl From<&FindingRow> for FindingOut {
    fn from(finding: &FindingRow) -> Self {
        let FindingRow {
            rule,
            key,
            severity,
            evidence,
            nodes,
            pools,
            versions,
            limit,
            upstream_limit,
            steps,
            citations,
            fails_gate: _,
        } = finding;
        Self {
            key: key.to_text(),
            severity: severity.name(),
            title: sentences::title(evidence).to_text(),
            detail: sentences::detail(evidence).to_text(),
            component: rule.component.map(Component::name),
            nodes: nodes.to_text(),
            pools: pools.to_text(),
            versions: versions.to_text(),
            limit: *limit,
            upstream_limit: *upstream_limit,
            steps: steps.clone(),
            remediation: sentences::remedy(rule, evidence).to_text(),
            citations: citations.to_text(),
        }
    }
}

impl NotAssessed {
    pub(super) fn of(gap: &Gap, report: &Report) -> Self {
        let sentences::GapText {
            title: _,
            reason,
            capability,
            required,
            partial,
            skipped,
            objects,
            more_objects,
            verify,
            grant: _,
        } = sentences::gap_texts_for_report(gap, report);
        Self {
            capability: capability.name(),
            reason: reason.to_text(),
            required,
            partial,
            skipped: skipped.into_iter().collect(),
            objects: objects.to_text(),
            more_objects,
            verify: verify.to_text(),
            grant: gap.grant().as_ref().map(GrantOut::from),
        }
    }
}

impl From<&Grant> for GrantOut {
    fn from(grant: &Grant) -> Self {
        let Grant {
            group,
            resource,
            namespace,
            user,
        } = grant;
        Self {
            api_group: group,
            resource,
            verbs: sentences::GRANTED_VERBS.to_vec(),
            namespace: namespace.to_text(),
            user: user.to_text(),
            command: sentences::grant_commands(grant).to_text(),
        }
    }
}

impl From<&report::LaggingKubelet> for LaggingKubelet {
    fn from(lagging: &report::LaggingKubelet) -> Self {
        let report::LaggingKubelet { node, version } = lagging;
        Self {
            node: node.to_text(),
            version: version.to_text(),
        }
    }
}

impl From<&report::Assumed> for Assumed {
    fn from(assumed: &report::Assumed) -> Self {
        let report::Assumed {
            selector,
            minor,
            nodes,
        } = assumed;
        Self {
            selector: selector.to_text(),
            minor: minor_text(*minor),
            nodes: nodes.to_text(),
        }
    }
}

impl From<&report::Accepted> for AcceptedOut {
    fn from(accepted: &report::Accepted) -> Self {
        let report::Accepted {
            waiver,
            state,
            nodes,
            without_finding: _,
        } = accepted;
        Self {
            key: waiver.key.to_text(),
            nodes: nodes.to_text(),
            budgets: waiver.budgets.to_text(),
            until: waiver.until.to_text(),
            reason: waiver.reason.to_text(),
            by: waiver.by.to_text(),
            state: state.name(),
        }
    }
}

impl From<&report::Excluded> for Excluded {
    fn from(excluded: &report::Excluded) -> Self {
        let report::Excluded { selector, nodes } = excluded;
        Self {
            selector: selector.to_text(),
            nodes: nodes.to_text(),
        }
    }
}
