//! The taints of a Node that matter: those with a known meaning, and those that keep the pods of other nodes away.

use super::labels::{is_known_taint, is_server_taint};

/// The effects with which a node takes only the pods that tolerate the taint.
const REPELLING: [&str; 2] = ["NoSchedule", "NoExecute"];

/// Kubernetes sets these for a cordon and for the conditions of a node, which are read by themselves.
const OF_CONDITIONS: &str = "node.kubernetes.io/";

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Taint {
    pub key: String,
    pub value: String,
    /// `None` unless it keeps pods away. Files of earlier forms have no effects.
    pub effect: Option<&'static str>,
}

impl Taint {
    /// `None` unless it matters. A server's taint that is only a preference keeps no pod away.
    pub(crate) fn kept(key: String, value: String, effect: &[u8]) -> Option<Self> {
        let is_known = is_known_taint(&key) && !(effect == b"PreferNoSchedule" && is_server_taint(&key));
        let effect = REPELLING.into_iter().find(|known| known.as_bytes() == effect);
        let effect = effect.filter(|_| !key.starts_with(OF_CONDITIONS));
        (is_known || effect.is_some()).then_some(Self { key, value, effect })
    }
}
