//! The what-ifs of the view, and the `--assume` flags that give the same assumptions.

use crate::inventory::assumption::Assumption;
use crate::inventory::selector::NodeSelector;
use crate::inventory::version::Minor;
use crate::render::sentences;
use crate::typed_words::shell_word;

/// A what-if: the assumption that some nodes, or a component, run another minor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct WhatIf {
    /// What the assumption is about, as it is shown: "pool/gpu" or "3 nodes".
    pub(super) what: String,
    /// The selectors that match what the assumption is about.
    pub(super) selectors: Vec<NodeSelector>,
    pub(super) minor: Minor,
}

impl WhatIf {
    pub(super) fn from_assumption(assumption: Assumption) -> Self {
        Self {
            what: assumption.selector.to_string(),
            selectors: vec![assumption.selector],
            minor: assumption.minor,
        }
    }

    pub(super) fn for_nodes(node_names: Vec<String>, minor: Minor) -> Self {
        let what = match node_names.as_slice() {
            [one] => format!("node/{one}"),
            many => sentences::count_with_noun(many.len(), "node"),
        };
        Self {
            what,
            selectors: node_names.into_iter().map(NodeSelector::Node).collect(),
            minor,
        }
    }

    pub(super) fn for_selector(selector: NodeSelector, minor: Minor) -> Self {
        Self {
            what: selector.to_string(),
            selectors: vec![selector],
            minor,
        }
    }

    fn assumptions(&self) -> impl Iterator<Item = Assumption> + '_ {
        self.selectors.iter().map(|selector| Assumption {
            selector: selector.clone(),
            minor: self.minor,
        })
    }
}

pub(super) fn assumptions_of_what_ifs(what_ifs: &[WhatIf]) -> Vec<Assumption> {
    what_ifs.iter().flat_map(WhatIf::assumptions).collect()
}

/// The what-ifs as `--assume` flags.
pub(super) fn format_as_assume_flags(what_ifs: &[WhatIf]) -> String {
    // The minor and most selectors need no quotes.
    let flag = |one: Assumption| format!("--assume {}={}", shell_word(&one.selector.to_string()), one.minor);
    let flags: Vec<String> = assumptions_of_what_ifs(what_ifs).into_iter().map(flag).collect();
    flags.join(" ")
}
