//! What to judge: the target as typed, and the options of the gate. Invalid targets are rejected here, before any
//! request.

use std::str::FromStr;

use super::verdict::Severity;
use super::waivers::Waivers;
use crate::inventory::Inventory;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::version::{Minor, Version};
use crate::platforms::PlatformSpec;

pub(crate) const OLDEST_TARGET: Minor = Minor::new(16);

/// How many minors a target may be above the newest kube-apiserver. A higher target is probably a typing error.
pub(crate) const FURTHEST_TARGET: u16 = 20;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Question {
    /// The version to upgrade or roll back to. With `None` and no rollback, only today's state is checked.
    pub target: Option<Target>,
    /// `--fail-on`. The default is blocker with a target, and warning without.
    pub fail_on: Option<FailOn>,
    pub allow_incomplete: bool,
    pub waivers: Waivers,
    /// The names in `--rollout` and `--rollout-file`.
    pub rollout: Option<Vec<String>>,
    /// `--finish-nodes`. With it, the target may be the minor that the control plane already runs.
    pub finish_nodes: bool,
    /// `--rollback`: the control plane goes back to the target, or by one minor without one.
    pub rollback: bool,
}

impl Question {
    /// Whether an upgrade or a rollback of the control plane is checked, and not only today's state.
    pub(super) fn asks_for_upgrade_or_rollback(&self) -> bool {
        self.target.is_some() || self.rollback
    }

    /// Rejects a target that is clearly a mistake for this cluster.
    pub fn check_target(&self, inventory: &Inventory) -> Result<(), TargetError> {
        let Some(target) = &self.target else { return Ok(()) };
        if self.rollback {
            target.check_rollback()?;
            return match (
                target.explicit_minor(),
                Apiservers::newest_binary_minor(inventory),
            ) {
                (Some(target), Some(newest)) if target >= newest => Err(TargetError::NotBelow {
                    target,
                    newest,
                    back: newest.older_by(1),
                }),
                _ => Ok(()),
            };
        }
        target.check_reach(Apiservers::of(inventory))
    }
}

/// The version to upgrade or roll back to, as typed for `--target`: a minor, a patch, a build, `next` or `+N`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Target {
    Minor(Minor),
    Patch(Version),
    /// A build of a patch: the version, and the typed suffix with its `-` or `+`.
    Build {
        version: Version,
        suffix: String,
    },
    Next,
    Plus(u16),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FailOn {
    Severity(Severity),
    Never,
}

/// Why the value of `--target` is rejected before the cluster is checked.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TargetError {
    #[error("the target is empty: give a minor such as 1.37, a patch such as 1.36.5, next, or +1")]
    Empty,
    #[error(
        "invalid target \"{}\": use a minor such as 1.37, a patch such as 1.36.5, next, or +1",
        .0.escape_debug()
    )]
    Shape(String),
    #[error("{}", other_major_message(.0))]
    Major(String),
    #[error("+0 is not an upgrade: use +1 or more, or leave the target out to judge today")]
    NoStep,
    /// The target is older than any supported target, and looks like a number that lost its last zero.
    #[error(
        "target {typed} is older than 1.16, the oldest that is judged; \
         an unquoted YAML {meant} reads as {typed}, so quote it: \"{meant}\""
    )]
    LostZero {
        typed: Minor,
        /// The minor that was probably meant: the typed one with its last zero restored, such as 1.40 for 1.4.
        meant: Minor,
    },
    #[error("target {0} is older than 1.16, the oldest that is judged: give a newer one")]
    TooOld(Minor),
    /// The target is too far above the cluster's version.
    #[error(
        "target {target} is more than 20 minors above kube-apiserver {newest}, which looks like a typo: \
         give a minor up to {furthest}"
    )]
    TooFar {
        target: Minor,
        newest: Minor,
        /// The newest accepted minor.
        furthest: Minor,
    },
    #[error(
        "{0} is a newer minor, and --rollback goes back: leave --target out, or name the minor before the one that runs, \
         such as --target 1.36"
    )]
    Upwards(String),
    #[error("{}", rollback_target_not_older_message(*.target, *.newest, *.back))]
    NotBelow {
        target: Minor,
        newest: Minor,
        back: Minor,
    },
    #[error("+{0} is more than 20 minors, which looks like a typo: give +20 at most")]
    TooManySteps(String),
}

fn other_major_message(typed: &str) -> String {
    let shown = typed.escape_debug();
    match crate::platforms::openshift::kubernetes_minor_of(typed) {
        Some(minor) => format!(
            "the target is a version of Kubernetes, and OpenShift {shown} has Kubernetes {minor}: use --target {minor} or --target next"
        ),
        None => {
            format!("\"{shown}\" is not of major 1: Kubernetes has no other, so give a minor such as 1.37")
        }
    }
}

/// The message for a rollback target that is not below the newest kube-apiserver. A user who repeats the command after a
/// rollback is pointed to `--verify`, and not to a lower target.
fn rollback_target_not_older_message(
    target: Minor,
    newest_apiserver: Minor,
    suggested_target: Minor,
) -> String {
    if target == newest_apiserver {
        format!(
            "kube-apiserver already runs {target}: to check that the rollback to it has ended, add --verify"
        )
    } else {
        format!(
            "target {target} is not below kube-apiserver {newest_apiserver}, and --rollback goes back: leave --target out, or \
             give --target {suggested_target}"
        )
    }
}

impl Target {
    /// Rejects a target that is too far above this cluster's apiservers.
    pub fn check_reach(&self, apiservers: Option<Apiservers>) -> Result<(), TargetError> {
        match (self.explicit_minor(), apiservers) {
            (Some(target), Some(Apiservers { hi, .. })) if target > hi.newer_by(FURTHEST_TARGET) => {
                Err(TargetError::TooFar {
                    target,
                    newest: hi,
                    furthest: hi.newer_by(FURTHEST_TARGET),
                })
            }
            _ => Ok(()),
        }
    }

    /// Rejects `next` and `+N`, which cannot be the target of a rollback. This needs no data of the cluster.
    pub fn check_rollback(&self) -> Result<(), TargetError> {
        match self {
            Self::Next => Err(TargetError::Upwards("next".to_owned())),
            Self::Plus(steps) => Err(TargetError::Upwards(format!("+{steps}"))),
            Self::Minor(_) | Self::Patch(_) | Self::Build { .. } => Ok(()),
        }
    }

    /// The target's minor on this cluster; `None` if that depends on kube-apiservers that are not known.
    pub(super) fn minor_on_cluster(&self, inventory: &Inventory) -> Option<Minor> {
        let (apiservers, platform) = (
            Apiservers::of(inventory),
            PlatformSpec::that_upgrades_control_plane(inventory),
        );
        match self {
            Self::Next => apiservers.map(|Apiservers { lo, hi }| {
                if lo < hi {
                    hi
                } else {
                    platform.next_offered_minor(hi)
                }
            }),
            Self::Plus(steps) => {
                apiservers.map(|it| (0..*steps).fold(it.hi, |at, _| platform.next_offered_minor(at)))
            }
            Self::Minor(_) | Self::Patch(_) | Self::Build { .. } => self.explicit_minor(),
        }
    }

    pub(super) fn explicit_minor(&self) -> Option<Minor> {
        match self {
            Self::Minor(minor) => Some(*minor),
            Self::Patch(version) | Self::Build { version, .. } => Some(version.minor()),
            Self::Next | Self::Plus(_) => None,
        }
    }
}

impl FromStr for Target {
    type Err = TargetError;

    fn from_str(text: &str) -> Result<Self, TargetError> {
        if text.is_empty() {
            return Err(TargetError::Empty);
        }
        if text == "next" {
            return Ok(Self::Next);
        }
        if let Some(steps) = text.strip_prefix('+') {
            return parse_relative_target(text, steps);
        }
        let shape = || TargetError::Shape(text.to_owned());
        let release = version_without_vendor_suffix(text).ok_or_else(shape)?;
        let release = release.strip_prefix('v').unwrap_or(release);
        let parts: Vec<&str> = release.split('.').collect();
        if !(2..=4).contains(&parts.len()) || !parts.iter().all(|part| is_number_without_leading_zero(part)) {
            return Err(shape());
        }
        if parts[0] != "1" {
            return Err(TargetError::Major(text.to_owned()));
        }
        let minor = Minor::new(parts[1].parse().map_err(|_| shape())?);
        if minor < OLDEST_TARGET {
            return Err(target_too_old_error(minor, parts.len() > 2));
        }
        if parts.len() == 2 {
            return Ok(Self::Minor(minor));
        }
        if parts[2..].iter().any(|part| part.parse::<u64>().is_err()) {
            return Err(shape());
        }
        let version = release.parse().map_err(|_| shape())?;
        Ok(match text.find(['-', '+']) {
            Some(at) => Self::Build {
                version,
                suffix: text[at..].to_owned(),
            },
            None => Self::Patch(version),
        })
    }
}

fn parse_relative_target(text: &str, digits_after_plus: &str) -> Result<Target, TargetError> {
    if !is_number_without_leading_zero(digits_after_plus) {
        return Err(TargetError::Shape(text.to_owned()));
    }
    match digits_after_plus.parse::<u16>() {
        Ok(0) => Err(TargetError::NoStep),
        Ok(steps) if steps <= FURTHEST_TARGET => Ok(Target::Plus(steps)),
        _ => Err(TargetError::TooManySteps(digits_after_plus.to_owned())),
    }
}

/// A version's text up to the `-` or `+` that starts a vendor's suffix; `None` if that suffix is invalid.
fn version_without_vendor_suffix(text: &str) -> Option<&str> {
    let Some(at) = text.find(['-', '+']) else {
        return Some(text);
    };
    let suffix = &text[at + 1..];
    (!suffix.is_empty() && suffix.chars().all(|c| c.is_ascii_graphic())).then(|| &text[..at])
}

fn is_number_without_leading_zero(part: &str) -> bool {
    !part.is_empty() && part.bytes().all(|b| b.is_ascii_digit()) && (part == "0" || !part.starts_with('0'))
}

/// The minor that was meant, if YAML may have dropped its zero: an unquoted 1.40 reads as 1.4.
pub(super) fn minor_with_trailing_zero_restored(minor: Minor) -> Option<Minor> {
    let meant = Minor::new(minor.number().saturating_mul(10));
    (minor.number() < 10 && meant >= OLDEST_TARGET).then_some(meant)
}

fn target_too_old_error(minor: Minor, was_typed_with_patch: bool) -> TargetError {
    match minor_with_trailing_zero_restored(minor) {
        Some(meant) if !was_typed_with_patch => TargetError::LostZero { typed: minor, meant },
        _ => TargetError::TooOld(minor),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn build_target(text: &str, suffix: &str) -> Target {
        Target::Build {
            version: text.parse().unwrap(),
            suffix: suffix.to_owned(),
        }
    }

    fn patch_target(text: &str) -> Target {
        Target::Patch(text.parse().unwrap())
    }

    #[test]
    fn targets_are_minors_patches_next_and_steps() {
        for (text, target) in [
            ("1.37", Target::Minor(Minor::new(37))),
            ("v1.37", Target::Minor(Minor::new(37))),
            ("1.16", Target::Minor(Minor::new(16))),
            ("1.100", Target::Minor(Minor::new(100))),
            ("1.37-gke", Target::Minor(Minor::new(37))),
            ("v1.37+k3s1", Target::Minor(Minor::new(37))),
            ("1.36.5", patch_target("1.36.5")),
            ("1.36.0", patch_target("1.36.0")),
            ("v1.36.5-eks-3a10415", build_target("1.36.5", "-eks-3a10415")),
            ("1.36.5-eks-1+build.2", build_target("1.36.5", "-eks-1+build.2")),
            ("1.24.10.3", patch_target("1.24.10.3")),
            ("1.28.101-akslts", build_target("1.28.101", "-akslts")),
            ("next", Target::Next),
            ("+1", Target::Plus(1)),
            ("+20", Target::Plus(20)),
        ] {
            assert_eq!(text.parse::<Target>(), Ok(target), "{text}");
        }
    }

    #[test]
    fn anything_else_is_refused_by_what_is_wrong_with_it() {
        for text in [
            "banana",
            "1",
            "v1",
            "1.",
            "1.37.",
            "1.x",
            "1.37.x",
            "1.37.1.1.1",
            " 1.37",
            "1.37 ",
            "Next",
            "NEXT",
            "+",
            "+x",
            "+ 1",
            "-1",
            "1.37-",
            "1.37+",
            "1.037",
            "01.37",
            "1.37\n",
            "1.37-a b",
            "1.99999",
            "vv1.37",
            "١.٣٧",
            "1.37.99999999999999999999",
        ] {
            assert_eq!(
                text.parse::<Target>(),
                Err(TargetError::Shape(text.to_owned())),
                "{text}"
            );
        }
        assert_eq!("".parse::<Target>(), Err(TargetError::Empty));
        assert_eq!("2.0".parse::<Target>(), Err(TargetError::Major("2.0".to_owned())));
        assert_eq!(
            "0.37".parse::<Target>(),
            Err(TargetError::Major("0.37".to_owned()))
        );
        assert_eq!("+0".parse::<Target>(), Err(TargetError::NoStep));
        assert_eq!(
            "+21".parse::<Target>(),
            Err(TargetError::TooManySteps("21".to_owned()))
        );
        assert_eq!(
            "+99999".parse::<Target>(),
            Err(TargetError::TooManySteps("99999".to_owned()))
        );
        assert_eq!("1.15".parse::<Target>(), Err(TargetError::TooOld(Minor::new(15))));
        assert_eq!("1.4.3".parse::<Target>(), Err(TargetError::TooOld(Minor::new(4))));
        assert_eq!("1.1".parse::<Target>(), Err(TargetError::TooOld(Minor::new(1))));
    }

    #[test]
    fn a_lost_zero_says_what_yaml_did_and_to_quote() {
        let error = "1.4".parse::<Target>().unwrap_err();
        assert_eq!(
            error.to_string(),
            "target 1.4 is older than 1.16, the oldest that is judged; \
             an unquoted YAML 1.40 reads as 1.4, so quote it: \"1.40\""
        );
        assert!(
            "1.2"
                .parse::<Target>()
                .unwrap_err()
                .to_string()
                .contains("\"1.20\"")
        );
    }

    #[test]
    fn a_target_more_than_twenty_above_the_newest_apiserver_is_a_typo() {
        let today = Some(Apiservers {
            lo: Minor::new(36),
            hi: Minor::new(37),
        });
        let reach = |text: &str| text.parse::<Target>().unwrap().check_reach(today);
        assert_eq!(reach("1.57"), Ok(()));
        assert_eq!(
            reach("1.58"),
            Err(TargetError::TooFar {
                target: Minor::new(58),
                newest: Minor::new(37),
                furthest: Minor::new(57),
            })
        );
        assert!(reach("1.370.1").is_err());
        assert_eq!(reach("1.16"), Ok(()));
        assert_eq!(reach("+20"), Ok(()));
        assert_eq!("1.370".parse::<Target>().unwrap().check_reach(None), Ok(()));
    }
}
