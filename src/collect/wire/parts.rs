//! The members of a JSON object that tell what it is, and those that are read, each still as text.

use std::fmt;
use std::marker::PhantomData;

use serde::de::{Deserialize, Deserializer, Error as _, IgnoredAny, MapAccess, Visitor};
use serde_json::Error;
use serde_json::value::RawValue;

use super::json::deserialize_non_empty_string;
use super::read::Members;

/// The top-level members of a JSON object that show its kind or are read, mostly still as text. A member that is `null`
/// counts as absent, except those that show an answer with versions.
#[derive(Clone, Debug, Default)]
pub(crate) struct Parts<'a> {
    /// `kind`; an empty one counts as none.
    pub kind: Option<String>,
    /// `apiVersion`; an empty one counts as none.
    pub api_version: Option<String>,
    metadata: Option<&'a str>,
    spec: Option<&'a str>,
    status: Option<&'a str>,
    /// `serverVersion`, of `kubectl version`.
    pub server_version: Option<&'a str>,
    /// `info`, of the `cluster_version.json` of support bundles.
    info: Option<&'a str>,
    /// `message`, of an API server's refusal.
    message: Option<&'a str>,
    pub has_client_version: bool,
    /// Whether the object is an answer of `/version`.
    pub is_version: bool,
    has_verbs: bool,
}

impl<'a> Parts<'a> {
    /// The keys of the top-level members that are examined.
    pub(crate) const KEYS: [&'static str; 13] = [
        "kind",
        "apiVersion",
        "metadata",
        "spec",
        "status",
        "serverVersion",
        "info",
        "message",
        "verbs",
        "clientVersion",
        "gitVersion",
        "major",
        "items",
    ];

    /// Splits the text of a JSON object into its members.
    pub(crate) fn of(text: &'a str) -> Result<Self, Error> {
        let members = parse_members_in_order::<&RawValue>(text)?;
        Self::of_members(members.iter().map(|(key, value)| (key.as_str(), value.get())))
            .map_err(|(_, error)| error)
    }

    /// Builds the parts from members that the caller has already found. Finding them takes most of the time of a large
    /// dump, and twice as long with [`RawValue`]. An error comes with the value that it is about.
    pub(crate) fn of_members<'k>(
        members: impl Iterator<Item = (&'k str, &'a str)>,
    ) -> Result<Self, (&'a str, Error)> {
        let mut found = [None; Parts::KEYS.len()];
        for (key, value) in members {
            if let Some(place) = Self::KEYS.iter().position(|known| *known == key)
                && found[place].replace(value).is_some()
            {
                return Err((value, Error::duplicate_field(Self::KEYS[place])));
            }
        }
        let [
            kind,
            api_version,
            metadata,
            spec,
            status,
            server_version,
            info,
            message,
            verbs,
            ..,
        ] = found.map(|value| value.filter(|text| *text != "null"));
        let [.., client_version, git_version, major, _items] = found;
        let text = |value: Option<&'a str>| {
            value.map_or(Ok(None), |value| {
                deserialize_non_empty_string(&mut serde_json::Deserializer::from_str(value))
                    .map_err(|error| (value, error))
            })
        };
        Ok(Self {
            kind: text(kind)?,
            api_version: text(api_version)?,
            metadata,
            spec,
            status,
            server_version,
            info,
            message,
            has_client_version: client_version.is_some(),
            is_version: git_version.and(major).is_some(),
            has_verbs: verbs.is_some(),
        })
    }

    /// The member `info`, if it is an answer of `/version`.
    pub(crate) fn info_version(&self) -> Option<&'a str> {
        self.info.filter(|_| has_key(self.info, "gitVersion"))
    }

    /// The member `message`, if it is a string.
    pub(crate) fn message(&self) -> Option<String> {
        serde_json::from_str(self.message?).ok()
    }

    /// Whether the object is a `Status` that reports no error.
    pub(crate) fn is_success(&self) -> bool {
        self.status == Some("\"Success\"")
    }

    /// Whether the object has `status.nodeInfo`, as a Node has.
    pub(crate) fn looks_like_node(&self) -> bool {
        has_key(self.status, "nodeInfo")
    }

    /// Whether the object has `spec.containers`, as a Pod has.
    pub(crate) fn looks_like_pod(&self) -> bool {
        has_key(self.spec, "containers")
    }

    /// Whether the object is an entry of a list of API resources, whose `kind` is that of the objects which it
    /// describes.
    pub(crate) const fn is_api_resource(&self) -> bool {
        self.has_verbs && self.metadata.is_none() && self.spec.is_none() && self.status.is_none()
    }

    pub(crate) const fn has_metadata(&self) -> bool {
        self.metadata.is_some()
    }

    /// The pieces of the object's `text` before, between and after `metadata`, `spec` and `status`.
    pub(crate) fn text_outside_members<'t>(&self, text: &'t str) -> impl Iterator<Item = &'t str> {
        pieces_around([self.metadata, self.spec, self.status], text)
    }

    /// The pieces of the object's `text` before and after `metadata`.
    pub(crate) fn text_outside_metadata<'t>(&self, text: &'t str) -> impl Iterator<Item = &'t str> {
        pieces_around([self.metadata], text)
    }

    /// The object's `metadata`, `spec` and `status`, to be decoded once its kind is known.
    pub(crate) fn members(&self) -> Members<&'a str> {
        Members {
            metadata: self.metadata,
            spec: self.spec,
            status: self.status,
        }
    }
}

/// The pieces of `text` before, between and after `members`, which are substrings of it.
fn pieces_around<'t, const N: usize>(
    members: [Option<&str>; N],
    text: &'t str,
) -> impl Iterator<Item = &'t str> {
    let mut spans = members.map(|member| text.substr_range(member?).map(|span| (span.start, span.end)));
    spans.sort_unstable();
    let mut from = 0;
    let spans = spans.into_iter().flatten().chain([(text.len(), text.len())]);
    spans.filter_map(move |(start, end)| text.get(std::mem::replace(&mut from, end)..start))
}

/// Whether a member is an object with this key.
fn has_key(member: Option<&str>, key: &str) -> bool {
    let members = member.and_then(|text| parse_members_in_order::<IgnoredAny>(text).ok());
    members.is_some_and(|members| members.iter().any(|(own, _)| own == key))
}

/// The members of an object in their order, also a key that is there twice.
fn parse_members_in_order<'a, V: Deserialize<'a>>(text: &'a str) -> Result<Vec<(String, V)>, Error> {
    struct Entries<V>(PhantomData<V>);

    impl<'de, V: Deserialize<'de>> Visitor<'de> for Entries<V> {
        type Value = Vec<(String, V)>;

        fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
            formatter.write_str("an object")
        }

        fn visit_map<A: MapAccess<'de>>(self, mut members: A) -> Result<Self::Value, A::Error> {
            std::iter::from_fn(|| members.next_entry().transpose()).collect()
        }
    }

    let mut decoder = serde_json::Deserializer::from_str(text);
    let entries = decoder.deserialize_map(Entries(PhantomData))?;
    decoder.end().map(|()| entries)
}
