//! The members of a JSON object that tell what it is, and those that are read, each still as text.

use std::fmt;
use std::marker::PhantomData;

use serde::de::{Deserialize, Deserializer, Error as _, IgnoredAny, MapAccess, Visitor};
use serde_json::Error;
use serde_json::value::RawValue;

use super::json::deserialize_non_empty_string;
use super::read::EncodedObject;

/// The top-level fields of a JSON object that show its kind or are decoded later, mostly still as text. A field that is
/// `null` counts as absent, except `clientVersion`, `gitVersion` and `major`.
#[derive(Clone, Debug, Default)]
pub(crate) struct TopLevelJsonFields<'a> {
    /// `kind`; an empty one counts as none.
    pub kind: Option<String>,
    /// `apiVersion`; an empty one counts as none.
    pub api_version: Option<String>,
    metadata: Option<&'a str>,
    spec: Option<&'a str>,
    status: Option<&'a str>,
    /// The JSON text of the field `serverVersion`, which `kubectl version` prints.
    pub server_version: Option<&'a str>,
    /// The JSON text of the field `info`, in which the `cluster_version.json` of a support bundle has the server's version.
    info: Option<&'a str>,
    /// The JSON text of the field `message`, which the `Status` of a failed API request has.
    message: Option<&'a str>,
    pub has_client_version: bool,
    /// Whether the object is an answer of `/version`.
    pub is_version: bool,
    has_verbs: bool,
}

impl<'a> TopLevelJsonFields<'a> {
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
    pub(crate) fn parse(text: &'a str) -> Result<Self, Error> {
        let members = parse_members_in_order::<&RawValue>(text)?;
        Self::from_keys_and_values(members.iter().map(|(key, value)| (key.as_str(), value.get())))
            .map_err(|(_, error)| error)
    }

    /// Builds the fields from the keys and raw JSON values of an object that the caller has already split. Splitting
    /// takes most of the time of reading a large dump, and twice as long with [`RawValue`]. An error comes with the JSON
    /// value that caused it.
    pub(crate) fn from_keys_and_values<'k>(
        members: impl Iterator<Item = (&'k str, &'a str)>,
    ) -> Result<Self, (&'a str, Error)> {
        let mut found = [None; TopLevelJsonFields::KEYS.len()];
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

    /// The JSON text of the field `info`, if it is a response of `/version`, as in a support bundle's
    /// `cluster_version.json`.
    pub(crate) fn version_json_in_info_field(&self) -> Option<&'a str> {
        self.info.filter(|_| json_object_has_key(self.info, "gitVersion"))
    }

    /// The member `message`, if it is a string.
    pub(crate) fn message(&self) -> Option<String> {
        serde_json::from_str(self.message?).ok()
    }

    /// Whether the object is a `Status` that reports no error.
    pub(crate) fn has_status_success(&self) -> bool {
        self.status == Some("\"Success\"")
    }

    /// Whether the object has `status.nodeInfo`, as a Node has.
    pub(crate) fn looks_like_node(&self) -> bool {
        json_object_has_key(self.status, "nodeInfo")
    }

    /// Whether the object has `spec.containers`, as a Pod has.
    pub(crate) fn looks_like_pod(&self) -> bool {
        json_object_has_key(self.spec, "containers")
    }

    /// Whether the object is an entry of API discovery (`APIResource`). Its `kind` names the objects that it describes,
    /// and not itself.
    pub(crate) const fn is_api_discovery_entry(&self) -> bool {
        self.has_verbs && self.metadata.is_none() && self.spec.is_none() && self.status.is_none()
    }

    pub(crate) const fn has_metadata(&self) -> bool {
        self.metadata.is_some()
    }

    /// The pieces of the object's JSON before, between and after `metadata`, `spec` and `status`.
    pub(crate) fn text_outside_metadata_spec_and_status<'t>(
        &self,
        object_json: &'t str,
    ) -> impl Iterator<Item = &'t str> {
        text_around_substrings([self.metadata, self.spec, self.status], object_json)
    }

    /// The pieces of the object's JSON before and after `metadata`.
    pub(crate) fn text_outside_metadata<'t>(&self, object_json: &'t str) -> impl Iterator<Item = &'t str> {
        text_around_substrings([self.metadata], object_json)
    }

    /// The object's `metadata`, `spec` and `status`, to be decoded once its kind is known.
    pub(crate) fn encoded_object(&self) -> EncodedObject<&'a str> {
        EncodedObject {
            metadata: self.metadata,
            spec: self.spec,
            status: self.status,
        }
    }
}

/// The pieces of `text` before, between and after `substrings`, which must be slices of it.
fn text_around_substrings<'t, const N: usize>(
    substrings: [Option<&str>; N],
    text: &'t str,
) -> impl Iterator<Item = &'t str> {
    let mut spans = substrings.map(|member| text.substr_range(member?).map(|span| (span.start, span.end)));
    spans.sort_unstable();
    let mut from = 0;
    let spans = spans.into_iter().flatten().chain([(text.len(), text.len())]);
    spans.filter_map(move |(start, end)| text.get(std::mem::replace(&mut from, end)..start))
}

/// Whether the JSON text is an object with this key.
fn json_object_has_key(object_json: Option<&str>, key: &str) -> bool {
    let members = object_json.and_then(|text| parse_members_in_order::<IgnoredAny>(text).ok());
    members.is_some_and(|members| members.iter().any(|(own, _)| own == key))
}

/// Parses a JSON object into its keys and values in their order, keeping duplicate keys.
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
