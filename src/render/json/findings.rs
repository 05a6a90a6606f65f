//! Findings, gaps, assumptions, exclusions and waivers in the JSON report.

use schemars::JsonSchema;
use serde::Serialize;

use super::text::{Text, ToText, minor_text, output};
use crate::inventory::component::Component;
use crate::inventory::gap::{Gap, RbacGrant};
use crate::render::sentences;
use crate::report::{self, FindingRow, Report};

output! {
    /// What one rule of the version skew policy found in the cluster.
    #[schemars(rename = "Finding")]
    struct FindingOut {
        /// The key that identifies the finding. It is stable, so that waivers and scripts can use it.
        key: Text,
        /// The severity of the finding: `blocker`, `warning` or `info`.
        #[schemars(extend("enum" = ["blocker", "warning", "info"]))]
        severity: &'static str,
        /// The finding in one line.
        title: Text,
        /// The details of the finding: what was seen, and the limit that it breaks.
        detail: Text,
        /// The component that the finding is about.
        component: Option<&'static str>,
        /// The names of the nodes that the finding affects.
        nodes: Vec<Text>,
        /// The pools of the nodes that the finding affects.
        pools: Vec<Text>,
        /// The versions that the affected components report.
        versions: Vec<Text>,
        /// How many minor versions of skew the broken limit allows; null if the finding breaks no such limit.
        limit: Option<u16>,
        /// How many minor versions of skew the upstream Kubernetes policy allows, if the finding breaks a limit.
        upstream_limit: Option<u16>,
        /// The numbers of the plan's steps that fix the finding.
        steps: Vec<usize>,
        /// What to do about the finding.
        remediation: Text,
        /// Links to the policy on which the finding is based.
        citations: Vec<Text>,
    }

    /// A part of the version skew check that could not be made, for example because data could not be read.
    struct NotAssessed {
        /// What could not be assessed: the `versions` of components, or the `target`.
        #[schemars(extend("enum" = ["versions", "target"]))]
        capability: &'static str,
        /// Why this part of the check could not be made.
        reason: Text,
        /// Whether the verdict requires this part of the check, and cannot be `ready` without it.
        required: bool,
        /// Whether the check was still made in part.
        partial: bool,
        /// The kinds of objects that were not read at all.
        skipped: Vec<&'static str>,
        /// The names of the objects that could not be assessed.
        objects: Vec<Text>,
        /// The number of affected objects that `objects` does not list.
        more_objects: usize,
        /// The command with which to check by hand what was not assessed.
        verify: Option<Text>,
        /// The permission that was missing to read the data.
        grant: Option<GrantOut>,
    }

    /// The RBAC rule that would allow a refused read.
    #[schemars(rename = "Grant")]
    struct GrantOut {
        /// The API group of the resource; empty for the core group.
        api_group: &'static str,
        /// The resource that the rule allows to be read.
        resource: &'static str,
        /// The verbs that the rule allows.
        verbs: Vec<&'static str>,
        /// The namespace in which the rule is needed; null for the whole cluster.
        namespace: Option<Text>,
        /// The user whose request was refused.
        user: Option<Text>,
        /// The kubectl commands that grant this permission.
        command: Text,
    }

    /// A kubelet that is older than the target's minor version.
    struct LaggingKubelet {
        /// The node on which the kubelet runs.
        node: Text,
        /// The version that the kubelet reports.
        version: Text,
    }

    /// A minor version that `--assume` puts in place of the real one.
    struct Assumed {
        /// The selector of `--assume`, as it was typed.
        selector: Text,
        /// The assumed minor version.
        minor: Text,
        /// The nodes that the selector matched.
        nodes: Vec<Text>,
    }

    /// A waiver from `--accept`, which accepts a finding or a risk.
    #[schemars(rename = "Accepted")]
    struct AcceptedOut {
        /// The key of the finding, rule or risk that the waiver accepts.
        key: Text,
        /// The nodes that the waiver covers. If it is not in force, the nodes that it lists.
        nodes: Vec<Text>,
        /// The PodDisruptionBudgets that the waiver covers in place of nodes, as written in the file.
        budgets: Vec<Text>,
        /// The last day on which the waiver applies, as written in the file.
        until: Option<Text>,
        /// The reason that the waiver gives for accepting the problem.
        reason: Option<Text>,
        /// Who accepts the problem, as the waiver states it.
        by: Option<Text>,
        /// `accepted` if the waiver is in force; otherwise the reason why it is not.
        #[schemars(extend("enum" = ["accepted", "expired", "undated", "wrongDate", "unknownKey", "notAcceptable", "unmatched"]))]
        state: &'static str,
    }

    /// Nodes that `--exclude` leaves out of the check.
    struct Excluded {
        /// The selector of `--exclude`, as it was typed.
        selector: Text,
        /// The nodes that the selector matched.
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

impl From<&RbacGrant> for GrantOut {
    fn from(grant: &RbacGrant) -> Self {
        let RbacGrant {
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
