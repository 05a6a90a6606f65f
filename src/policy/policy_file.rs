//! Reads a custom policy, in YAML or JSON, with one row for each limit as in the tables of the platforms. The stricter
//! limit always applies, so one that is looser than upstream's has no effect.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::fmt;

use schemars::JsonSchema;
use serde::Deserialize;

use super::file_error::{FileError, InputFile};
use super::limits::{POLICY_URL, SkewLimit};
use super::question::minor_with_trailing_zero_restored;
use super::skew_policy::{Policy, PolicyKind, StricterLimit};
use crate::inventory::component::Component;
use crate::inventory::gap::{Gap, GapReason};
use crate::inventory::version::{Minor, Version};
use crate::platforms::ServerMinors;

/// A policy file.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schemars(title = "kubectl-skew policy file")]
struct PolicyFile {
    /// What the policy is called in reports.
    name: Name,
    /// Where it is published.
    source: Option<String>,
    /// The limits. If several apply to a component, the strictest one counts.
    limits: Limits,
}

/// The limits of a policy, at least one.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(try_from = "Vec<Limit>")]
#[schemars(with = "Vec<Limit>", extend("minItems" = 1))]
struct Limits(Vec<Limit>);

impl TryFrom<Vec<Limit>> for Limits {
    type Error = &'static str;

    fn try_from(limits: Vec<Limit>) -> Result<Self, Self::Error> {
        if limits.is_empty() {
            return Err("limits is an empty list: a policy without a limit is upstream's");
        }
        Ok(Self(limits))
    }
}

/// How far behind a component may be.
#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(try_from = "LimitFields")]
#[schemars(with = "LimitFields")]
struct Limit(LimitFields);

#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct LimitFields {
    /// The component that the limit applies to.
    component: LimitedComponent,
    /// What it is measured against: kube-apiserver, or for kube-proxy also the kubelet of its node.
    #[serde(default)]
    reference: Reference,
    /// How many minor versions older it may be. For the reference kubelet, the distance in either direction.
    older: Older,
    /// The first of the component's own minors that the limit applies to, such as "1.25".
    from: Option<MinorText>,
    /// The last of the component's own minors that the limit applies to.
    to: Option<MinorText>,
    /// The first server minor that the limit applies to; for a limit against the kubelet, the kubelet's minor.
    server_from: Option<MinorText>,
    /// The last server minor that the limit applies to.
    server_to: Option<MinorText>,
    /// Where the limit is published, if that differs from the source of the policy.
    source: Option<String>,
    /// When it was last read or changed.
    date: Option<String>,
}

#[derive(Clone, Copy, Debug, Deserialize, JsonSchema, PartialEq, Eq)]
#[serde(rename_all = "kebab-case")]
#[schemars(rename = "Judged")]
enum LimitedComponent {
    Kubelet,
    KubeProxy,
    KubeControllerManager,
    KubeScheduler,
    CloudControllerManager,
}

#[derive(Clone, Copy, Debug, Default, Deserialize, JsonSchema, PartialEq, Eq)]
#[serde(rename_all = "kebab-case")]
enum Reference {
    #[default]
    KubeApiserver,
    Kubelet,
}

/// A number of minors.
#[derive(Clone, Copy, Debug, JsonSchema)]
#[schemars(with = "u16", extend("maximum" = MOST))]
struct Older(u16);

/// The highest accepted value of `older`. A larger one is probably a typing error.
const MOST: u16 = 20;

impl<'de> Deserialize<'de> for Older {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Number;

        impl serde::de::Visitor<'_> for Number {
            type Value = Older;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, "a whole number of minors from 0 to {MOST}, without quotes")
            }

            fn visit_u64<E: serde::de::Error>(self, number: u64) -> Result<Older, E> {
                match u16::try_from(number) {
                    Ok(number) if number <= MOST => Ok(Older(number)),
                    _ => Err(E::invalid_value(serde::de::Unexpected::Unsigned(number), &self)),
                }
            }

            fn visit_i64<E: serde::de::Error>(self, number: i64) -> Result<Older, E> {
                match u64::try_from(number) {
                    Ok(number) => self.visit_u64(number),
                    Err(_) => Err(E::invalid_value(serde::de::Unexpected::Signed(number), &self)),
                }
            }
        }

        deserializer.deserialize_any(Number)
    }
}

/// The name of a policy: short, printable, and not a reserved value of `--policy`.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(try_from = "String")]
#[schemars(with = "String", extend("minLength" = 1, "maxLength" = 63))]
struct Name(String);

impl TryFrom<String> for Name {
    type Error = String;

    fn try_from(name: String) -> Result<Self, String> {
        if name.is_empty() || name.chars().count() > 63 || name.chars().any(char::is_control) {
            return Err("name takes 1 to 63 printable characters".to_owned());
        }
        if super::platforms::names().any(|known| known == name) {
            return Err(format!(
                "the name {name} is taken: --policy {name} means another policy"
            ));
        }
        Ok(Self(name))
    }
}

/// A minor as text; a bare number would lose the last zero of 1.30.
#[derive(Clone, Copy, Debug, Deserialize, JsonSchema)]
#[serde(try_from = "String")]
#[schemars(with = "String", extend("pattern" = "^1\\.(0|[1-9][0-9]*)$"))]
struct MinorText(Minor);

impl TryFrom<String> for MinorText {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        let wrong = || format!("\"{}\" is not a minor such as \"1.30\"", text.escape_debug());
        let version: Version = text.parse().map_err(|_| wrong())?;
        let minor = version.minor();
        if minor.to_string() == text {
            Ok(Self(minor))
        } else {
            Err(wrong())
        }
    }
}

impl TryFrom<LimitFields> for Limit {
    type Error = String;

    fn try_from(limit: LimitFields) -> Result<Self, String> {
        if limit.reference == Reference::Kubelet && limit.component != LimitedComponent::KubeProxy {
            return Err("only kube-proxy is measured against the kubelet".to_owned());
        }
        let ends = [(limit.from, limit.to), (limit.server_from, limit.server_to)];
        for (from, to) in ends {
            if let (Some(MinorText(from)), Some(MinorText(to))) = (from, to)
                && from > to
            {
                let hint = minor_with_trailing_zero_restored(to).map_or_default(|meant| {
                    format!("; an unquoted {meant} may have become {to}, so quote it: \"{meant}\"")
                });
                return Err(format!(
                    "from {from} to {to} is not a range: the first is above the last{hint}"
                ));
            }
        }
        Ok(Self(limit))
    }
}

/// Parses a policy file; `file` is its name in errors.
pub fn from_text(file: &str, text: &str) -> Result<Policy, FileError> {
    let named = InputFile {
        what: "policy file",
        takes: "a name and a list of limits",
        name: file,
    };
    let text = named.non_empty_text(text)?;
    // YAML reads nearly all JSON, but not every escape in it.
    if let Ok(parsed) = serde_json::from_str(text) {
        return Ok(into_policy(parsed));
    }
    let mut documents = named.parse_documents(text)?.into_iter();
    match (documents.next(), documents.next()) {
        (Some(parsed), None) => Ok(into_policy(parsed)),
        (None, _) => Err(named.empty_file_error()),
        (Some(_), Some(_)) => {
            Err(named.error_without_place("it has several policies; put all limits under one name"))
        }
    }
}

/// A warning for each skew limit with `older: 0` that no upgrade can keep, because the two components are not upgraded at
/// the same moment. Such a limit is still checked against the cluster as it is.
pub(crate) fn warnings_about_impossible_limits(policy: &Policy) -> Vec<String> {
    let lockstep = policy.stricter.iter().map(|row| &row.limit);
    let warnings = lockstep.filter(|limit| limit.older == 0).filter_map(|limit| {
        let why = match (limit.component, limit.reference) {
            (_, Component::Kubelet) => "it and the kubelet of its node are not upgraded at the same moment",
            (Component::Kubelet | Component::KubeProxy, _) => return None,
            _ => "kube-apiserver is upgraded first, so it is 1 minor version behind until it follows",
        };
        Some(format!(
            "the policy {} has older: 0 for {}, which no upgrade can keep: {why}; write 1 or more",
            policy.name, limit.component
        ))
    });
    warnings.collect()
}

/// A [`Gap`] (something not assessed) for each minor in a policy file that has lost its last zero in YAML (1.3 for 1.30).
/// The limit then applies to other clusters than were meant, or to none. Such a file must still be accepted, so this is
/// not an error.
pub(super) fn gaps_for_minors_missing_trailing_zero(policy: &Policy) -> Vec<Gap> {
    let limits = policy
        .stricter
        .iter()
        .filter(|_| policy.kind == PolicyKind::Custom);
    let minors = limits.flat_map(|row| {
        let (server_from, server_to) = match row.server {
            ServerMinors::Every { from, to, .. } => (Some(from), to),
            ServerMinors::All => (None, None),
        };
        [
            ("from", Some(row.limit.from)),
            ("to", row.limit.to),
            ("serverFrom", server_from),
            ("serverTo", server_to),
        ]
    });
    let lost: BTreeSet<GapReason> = minors
        .filter_map(|(key, minor)| {
            let minor = minor
                .filter(|minor| minor_with_trailing_zero_restored(*minor).is_some())?
                .number();
            let key = key.to_owned();
            Some(GapReason::LostZero { key, minor })
        })
        .collect();
    lost.into_iter().map(Gap::of).collect()
}

/// The JSON Schema of a policy file, which `policy_file.schema.json` publishes.
pub fn schema() -> serde_json::Value {
    schemars::schema_for!(PolicyFile).to_value()
}

fn into_policy(file: PolicyFile) -> Policy {
    let source = file.source.unwrap_or_else(|| POLICY_URL.to_owned());
    let stricter = file
        .limits
        .0
        .into_iter()
        .map(|Limit(limit)| into_stricter_limit(limit, &source));
    Policy {
        name: file.name.0,
        kind: PolicyKind::Custom,
        stricter: stricter.collect(),
        detected_from: None,
        source,
    }
}

fn into_stricter_limit(limit: LimitFields, default_source_url: &str) -> StricterLimit {
    let minor = |text: Option<MinorText>| text.map(|MinorText(minor)| minor);
    StricterLimit {
        limit: SkewLimit {
            component: match limit.component {
                LimitedComponent::Kubelet => Component::Kubelet,
                LimitedComponent::KubeProxy => Component::KubeProxy,
                LimitedComponent::KubeControllerManager => Component::KubeControllerManager,
                LimitedComponent::KubeScheduler => Component::KubeScheduler,
                LimitedComponent::CloudControllerManager => Component::CloudControllerManager,
            },
            reference: match limit.reference {
                Reference::KubeApiserver => Component::KubeApiserver,
                Reference::Kubelet => Component::Kubelet,
            },
            older: limit.older.0,
            newer: 0,
            from: minor(limit.from).unwrap_or(Minor::new(0)),
            to: minor(limit.to),
            source: Cow::Owned(limit.source.unwrap_or_else(|| default_source_url.to_owned())),
        },
        server: ServerMinors::Every {
            from: minor(limit.server_from).unwrap_or(Minor::new(0)),
            to: minor(limit.server_to),
            modulus: 1,
            remainder: 0,
        },
        date: Cow::Owned(limit.date.unwrap_or_default()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::inventory::component::Component;
    use crate::inventory::version::Minor;
    use crate::policy::file_error::FileError;

    const FILE: &str = "acme.yaml";

    #[test]
    fn a_file_in_yaml_and_in_json_is_the_same_policy() {
        let yaml = "name: acme\nsource: https://acme.example/skew\nlimits:\n  - component: kubelet\n    older: 1\n    \
                serverFrom: 1.30\n  - {component: kube-proxy, reference: kubelet, older: 1, from: \"1.25\"}\n";
        let json = r#"{"name": "acme", "source": "https://acme.example/skew", "limits": [
        {"component": "kubelet", "older": 1, "serverFrom": "1.30"},
        {"component": "kube-proxy", "reference": "kubelet", "older": 1, "from": "1.25"}]}"#;
        let policy = from_text(FILE, yaml).unwrap();
        assert_eq!(policy, from_text("acme.json", json).unwrap());
        assert_eq!(policy.name, "acme");
        let m = Minor::new;
        assert!(
            !policy.is_behind(Component::Kubelet, m(27), m(29)),
            "1.29 is before 1.30"
        );
        assert!(policy.is_behind(Component::Kubelet, m(28), m(30)));
        assert!(!policy.is_behind(Component::Kubelet, m(29), m(30)));
        assert!(policy.is_kube_proxy_too_far_from_kubelet(m(30), m(28)));
        assert!(
            !policy.is_kube_proxy_too_far_from_kubelet(m(24), m(22)),
            "1.24 is before 1.25"
        );
    }

    #[test]
    fn a_bad_file_reads_well() {
        let text = "name: acme\nlimits:\n  - component: kubelet\n    older: 30\n";
        assert_eq!(
            from_text(FILE, text).unwrap_err().to_string(),
            "the policy file acme.yaml, line 4, column 5: older takes a whole number of minors from 0 to 20, \
         without quotes"
        );
    }

    #[test]
    fn a_bad_file_names_the_line_and_what_is_wrong() {
        let refused = |text: &str| from_text(FILE, text).unwrap_err().to_string();
        for (text, line, words) in [
            (
                "name: acme\nlimits:\n  - component: kubelett\n    older: 1\n",
                3,
                "kubelett",
            ),
            (
                "name: acme\nlimits:\n  - component: kubelet\n    older: -1\n",
                4,
                "older takes a whole number",
            ),
            (
                "name: acme\nlimits:\n  - component: kubelet\n    oldest: 1\n",
                4,
                "oldest",
            ),
            (
                "name: acme\nlimits:\n  - component: kubelet\n    older: 1\n    from: 1.x\n",
                5,
                "1.x",
            ),
            (
                "name: acme\nlimits:\n  - component: kubelet\n    older: one\n",
                4,
                "older takes a whole number",
            ),
            (
                "name: upstream\nlimits:\n  - {component: kubelet, older: 1}\n",
                1,
                "upstream",
            ),
            ("name: acme\nlimits: []\n", 2, "empty"),
            ("name: \"\"\n", 1, "1 to 63"),
            ("name: \"a\\tb\"\n", 1, "1 to 63"),
            (&format!("name: {}\n", "a".repeat(64)), 1, "1 to 63"),
            (
                "name: a\nlimits: [{component: kubelet, older: 1, from: v1.30.1}]\n",
                2,
                "not a minor",
            ),
            (
                "name: acme\nlimits:\n  - component: [\n",
                3,
                "component takes a single value",
            ),
            ("name:\nlimits: []\n", 1, "name has an empty value"),
            ("name: a\nlimits: 1\n", 2, "limits takes a list"),
            ("name: a\nname: b\n", 2, "name is given twice"),
            ("```yaml\nname: a\n```\n", 1, "code fence"),
            ("name: a\nlimits:\n\t- older: 1\n", 3, "indented with a tab"),
            ("name:\u{a0}a\n", 1, "no-break space"),
            ("// ours\n{\"name\": \"a\"}\n", 1, "a comment starts with #"),
            ("limits:\n- component:\n", 2, "component has an empty value"),
            ("name: a: b\n", 1, "not valid YAML or JSON"),
            (
                "{\"name\": \"acme\",\n \"limits\": [{\"component\": \"kubelet\"}]}",
                2,
                "older",
            ),
            (
                "{\"name\": \"acme\",\n \"limits\": [{\"component\": \"kubelet\", \"older\": 1, \"from\": 2}]}",
                2,
                "not a minor",
            ),
        ] {
            let error = refused(text);
            assert!(
                error.starts_with(&format!("the policy file acme.yaml, line {line}, column ")),
                "{text}: {error}"
            );
            assert!(error.contains(words), "{text}: {error}");
            assert!(!error.contains('\n'), "{error}");
        }
        assert!(refused("# nothing\n").contains("is empty"));
        let one = "name: a\nlimits: [{component: kubelet, older: 1}]\n---\n";
        assert_eq!(from_text(FILE, one).unwrap().name, "a");
        assert!(refused(&one.repeat(2)).contains("several policies"));
        assert_eq!(
            from_text(FILE, " \n"),
            Err(FileError::Empty {
                what: "policy file",
                file: FILE.to_owned(),
                takes: "a name and a list of limits",
            })
        );
        let crossed =
            refused("name: acme\nlimits:\n  - {component: kubelet, reference: kubelet, older: 1}\n");
        assert!(
            crossed.contains("only kube-proxy is measured against the kubelet"),
            "{crossed}"
        );
    }

    #[test]
    fn the_published_schema_is_the_readers() {
        let path = concat!(env!("CARGO_MANIFEST_DIR"), "/src/policy/policy_file.schema.json");
        let published = std::fs::read_to_string(path).unwrap_or_default();
        let ours = serde_json::to_string_pretty(&schema()).unwrap() + "\n";
        assert!(published == ours, "policy_file.schema.json should be:\n{ours}");
    }

    #[test]
    fn the_schema_takes_what_the_reader_takes() {
        let schema = jsonschema::validator_for(&schema()).unwrap();
        let takes = |text: &str| schema.is_valid(&serde_json::from_str(text).unwrap());
        assert!(takes(
            r#"{"name": "acme", "limits": [{"component": "kubelet", "older": 1, "from": "1.30"}]}"#
        ));
        assert!(!takes(r#"{"name": "acme", "limits": []}"#));
        assert!(!takes(
            r#"{"name": "acme", "limits": [{"component": "kubelet", "older": 1, "from": 1.3}]}"#
        ));
        assert!(!takes(
            r#"{"name": "acme", "limits": [{"component": "etcd", "older": 1}]}"#
        ));
        assert!(!takes(
            r#"{"name": "", "limits": [{"component": "kubelet", "older": 1}]}"#
        ));
        assert!(!takes(r#"{"limits": [{"component": "kubelet", "older": 1}]}"#));
    }

    #[test]
    fn a_limit_that_no_cluster_could_keep_is_read_with_a_warning() {
        let file = |limit: &str| format!("name: mine\nlimits:\n  - {{{limit}}}\n");
        for limit in [
            "component: kube-controller-manager, older: 0",
            "component: kube-scheduler, older: 0, from: \"1.30\"",
            "component: cloud-controller-manager, older: 0, serverFrom: \"1.30\"",
            "component: kube-proxy, reference: kubelet, older: 0",
        ] {
            let warnings = warnings_about_impossible_limits(&from_text("mine.yaml", &file(limit)).unwrap());
            std::assert_matches!(&warnings[..], [only] if only.contains("which no upgrade can keep"), "{limit}: {warnings:?}");
        }
        for limit in [
            "component: kube-scheduler, older: 1",
            "component: kube-proxy, reference: kubelet, older: 1",
            "component: kubelet, older: 0",
        ] {
            let policy = from_text("mine.yaml", &file(limit)).unwrap();
            assert!(warnings_about_impossible_limits(&policy).is_empty(), "{limit}");
        }
    }

    #[test]
    fn a_range_may_be_one_minor_but_not_less() {
        let until = |to| {
            from_text(
                FILE,
                &format!("name: a\nlimits: [{{component: kubelet, older: 1, from: 1.31, to: {to}}}]\n"),
            )
        };
        assert!(until("1.31").is_ok() && until("1.32").is_ok());
        assert!(until("1.29").unwrap_err().to_string().contains("not a range"));
    }

    #[test]
    fn a_name_may_have_63_characters() {
        let name = "a".repeat(63);
        let text = format!("name: {name}\nlimits: [{{component: kubelet, older: 1}}]\n");
        assert_eq!(from_text(FILE, &text).unwrap().name, name);
    }
}
