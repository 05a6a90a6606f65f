//! Where the upgrade stands, in the JSON report.

use schemars::JsonSchema;
use serde::Serialize;

use super::text::{Text, ToText, output};
use crate::report::Judgement;

output! {
    /// How far the cluster is from the target.
    struct Progress {
        /// The target version as it was typed, with `next` and `+N` resolved.
        goal: Text,
        /// Whether nothing is left to upgrade, and all required data was read. This is only about versions: see also
        /// `risks`.
        done: bool,
        /// The components that have not reached the target, and those that are out of policy and can be fixed.
        left: Vec<Left>,
    }

    /// A component that still needs a version change, with one of the versions that it runs.
    struct Left {
        /// The name of the component, such as `kubelet`.
        component: &'static str,
        /// The nodes on which the component runs `version`; empty if they are not known.
        nodes: Vec<Text>,
        /// The version that the component reports, or the minor version that it emulates if that is what has yet to change.
        version: Text,
    }
}

impl Progress {
    pub(super) fn toward_target(judgement: &Judgement) -> Option<Self> {
        let rest = judgement.rest.as_ref()?;
        let left = rest.left.iter().map(|(lag, nodes)| Left {
            component: lag.component.name(),
            nodes: nodes.iter().map(ToText::to_text).collect(),
            version: lag.version.to_text(),
        });
        Some(Self {
            goal: Text(rest.goal.to_string()),
            done: judgement.outcome.has_nothing_left(),
            left: left.collect(),
        })
    }
}
