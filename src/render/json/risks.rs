//! Risks, and what was not checked, in the JSON report.

use schemars::JsonSchema;
use serde::Serialize;

use super::text::{Text, ToText, output};
use crate::render::sentences::risk as sentences;
use crate::risks;

output! {
    /// Something in the cluster that can stop a step or do harm. It changes neither the plan nor the verdict.
    struct Risk {
        /// Its kind, such as `node-image/last-minor`. Several risks may have the same key.
        key: &'static str,
        /// What was seen.
        title: Text,
        /// What to do before the step, or in its place.
        remediation: Text,
        /// The affected nodes.
        nodes: Vec<Text>,
        /// Their pools.
        pools: Vec<Text>,
        /// The numbers of the plan's steps that it concerns.
        steps: Vec<usize>,
        /// Where the facts are published.
        citations: Vec<Text>,
        /// Whether waivers cover all of it.
        accepted: bool,
    }

    /// Something that could not be read. It changes neither the verdict nor the exit code.
    struct NotChecked {
        /// `drains` or `k0sControllers`.
        subject: &'static str,
        /// Why it was not checked.
        reason: Text,
        /// The command that checks it by hand.
        verify: Text,
        /// The commands that grant the missing right.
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
    pub(super) fn of(unchecked: &risks::Unchecked, flags: &str) -> Self {
        Self {
            subject: unchecked.subject(),
            reason: sentences::unchecked(unchecked).to_text(),
            verify: sentences::command_to_check_by_hand(unchecked, flags).to_text(),
            grant: sentences::commands_to_grant_missing_access(unchecked).to_text(),
        }
    }
}
