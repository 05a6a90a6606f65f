//! Platform policies: the limits of the platform that a cluster runs on. [`LIMITS`] has the rows, and [`choose`] selects
//! the policy that `--policy` names or that of the detected platform. `policy_file` reads custom policies, and
//! [`super::skew_policy`] decides which limit applies.

use std::borrow::Cow;

use super::limits::SkewLimit;
use super::skew_policy::{Policy, PolicyKind, StricterLimit};
use crate::inventory::Inventory;
use crate::inventory::version::Minor;
use crate::platforms::LimitRow;
pub use crate::platforms::{LIMITS, PlatformLimits};

/// `--policy`, or the policy of a `--policy-file`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum PolicyChoice {
    /// The limits of the detected platform, as far as their source is confirmed; without any, the upstream Kubernetes
    /// policy.
    #[default]
    Auto,
    Upstream,
    /// The policy of the named platform, including limits whose source is unconfirmed.
    Named(&'static str),
    File(Policy),
}

impl PolicyChoice {
    /// The choice with that name, in upper or lower case.
    pub fn named(name: &str) -> Option<Self> {
        match name.to_ascii_lowercase().as_str() {
            "auto" => Some(Self::Auto),
            "upstream" => Some(Self::Upstream),
            name => limits_of_platform(name).map(|platform| Self::Named(platform.name)),
        }
    }
}

pub fn names() -> impl Iterator<Item = &'static str> {
    ["auto", "upstream"]
        .into_iter()
        .chain(LIMITS.iter().map(|platform| platform.name))
}

/// The skew policy that `choice` selects for this cluster; for `auto`, that depends on the detected platform.
pub fn choose(choice: &PolicyChoice, inventory: &Inventory) -> Policy {
    match choice {
        PolicyChoice::Auto => policy_of_detected_platform(inventory).unwrap_or_default(),
        PolicyChoice::Upstream => Policy::upstream(),
        PolicyChoice::Named(name) => limits_of_platform(name).map_or_else(Policy::upstream, |platform| {
            policy_of_platform(platform, |_| true)
        }),
        PolicyChoice::File(policy) => policy.clone(),
    }
}

fn limits_of_platform(name: &str) -> Option<&'static PlatformLimits> {
    LIMITS.iter().find(|platform| platform.name == name)
}

/// The skew policy of a platform, with only those of its limits that pass `includes_limit`.
fn policy_of_platform(platform: &PlatformLimits, includes_limit: impl Fn(&LimitRow) -> bool) -> Policy {
    let stricter = platform
        .rows
        .iter()
        .filter(|row| includes_limit(row))
        .map(|row| StricterLimit {
            limit: SkewLimit {
                component: row.component,
                reference: row.reference,
                older: row.older,
                newer: 0,
                from: Minor::new(0),
                to: None,
                source: Cow::Borrowed(row.source),
            },
            server: row.server,
            date: Cow::Borrowed(row.date),
        });
    Policy {
        name: platform.name.to_owned(),
        source: platform.source.to_owned(),
        kind: if platform.rows.is_empty() {
            PolicyKind::Upstream
        } else {
            PolicyKind::Platform
        },
        detected_from: None,
        stricter: stricter.collect(),
    }
}

/// The skew policy of the detected platform, with only the limits whose source is confirmed; `None` if there are none.
fn policy_of_detected_platform(inventory: &Inventory) -> Option<Policy> {
    let detected = inventory.distribution.as_ref()?;
    let mut policy = policy_of_platform(limits_of_platform(detected.platform.name())?, |row| row.confirmed);
    policy.detected_from = Some(detected.mark.clone());
    (!policy.stricter.is_empty()).then_some(policy)
}
