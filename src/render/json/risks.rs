//! Risks, and what was not checked, in the JSON report.

use schemars::JsonSchema;
use serde::Serialize;

use super::text::{Text, ToText, output};
use crate::render::sentences::risk as sentences;
use crate::risks;

output! {
    /// Something in the cluster that can stop a step or do harm. It changes neither the plan nor the verdict.
    struct Risk {
        /// The kind of risk, such as `node-image/last-minor`. Several risks may have the same key.
        key: &'static str,
        /// One line that says what the risk is, and on which nodes it was seen.
        title: Text,
        /// What to do about the risk, before the step that it concerns or instead of that step.
        remediation: Text,
        /// The names of the nodes that the risk affects.
        nodes: Vec<Text>,
        /// The pools of the nodes that the risk affects.
        pools: Vec<Text>,
        /// The numbers of the plan's steps that the risk concerns.
        steps: Vec<usize>,
        /// Where the facts behind the risk are published.
        citations: Vec<Text>,
        /// Whether waivers from `--accept` cover the whole risk.
        accepted: bool,
    }

    /// A check for risks that could not be made. It never changes the verdict. It changes the exit code only if it is about
    /// drains, and `--check-drains` is given with `--fail-on-risk`.
    struct NotChecked {
        /// What was not checked: `drains` or `k0sControllers`.
        subject: &'static str,
        /// A line that says what was not checked, and why.
        reason: Text,
        /// The command with which to make this check by hand.
        verify: Text,
        /// The commands that grant the permission which this check lacked.
        grant: Option<Text>,
    }
}

impl From<&risks::Risk> for Risk {
    fn from(risk: &risks::Risk) -> Self {
        Self {
            key: risk.key(),
            title: sentences::title(risk).to_text(),
            remediation: sentences::remediation(risk).to_text(),
            nodes: risk.nodes().to_text(),
            pools: risk.pools().to_text(),
            steps: risk.steps().to_vec(),
            citations: risk.citations().to_text(),
            accepted: risk.is_accepted(),
        }
    }
}

impl NotChecked {
    pub(super) fn of(unchecked: &risks::Unchecked, kubectl_flags: &str) -> Self {
        Self {
            subject: unchecked.subject(),
            reason: sentences::what_was_not_checked_and_why(unchecked).to_text(),
            verify: sentences::command_to_check_by_hand(unchecked, kubectl_flags).to_text(),
            grant: sentences::commands_to_grant_missing_access(unchecked).to_text(),
        }
    }
}
