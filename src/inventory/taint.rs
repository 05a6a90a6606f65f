//! The taints of a Node that matter: those with a known meaning, and those that keep the pods of other nodes away.

use super::labels::{is_control_plane_taint, is_taint_with_known_meaning};

/// The effects with which a node takes only the pods that tolerate the taint.
const REPELLING_EFFECTS: [&str; 2] = ["NoSchedule", "NoExecute"];

/// The prefix of the taints that Kubernetes sets for a cordon and for the conditions of a node. Those facts are read from
/// their own fields.
const CONDITION_TAINT_PREFIX: &str = "node.kubernetes.io/";

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Taint {
    pub key: String,
    pub value: String,
    /// The taint's effect, `NoSchedule` or `NoExecute`; `None` unless it keeps pods away. Files saved in earlier formats
    /// have no effects.
    pub effect: Option<&'static str>,
}

impl Taint {
    /// Makes a taint; `None` unless it has a known meaning or keeps pods away. A control plane taint with the effect
    /// `PreferNoSchedule` keeps no pod away, and is dropped.
    pub(crate) fn new_if_relevant(key: String, value: String, effect: &[u8]) -> Option<Self> {
        let is_known = is_taint_with_known_meaning(&key)
            && !(effect == b"PreferNoSchedule" && is_control_plane_taint(&key));
        let effect = REPELLING_EFFECTS
            .into_iter()
            .find(|known| known.as_bytes() == effect);
        let effect = effect.filter(|_| !key.starts_with(CONDITION_TAINT_PREFIX));
        (is_known || effect.is_some()).then_some(Self { key, value, effect })
    }
}
