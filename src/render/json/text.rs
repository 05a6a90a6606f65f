//! Texts in the JSON report, and the macro that defines its types.

use schemars::JsonSchema;
use serde::{Serialize, Serializer};

use crate::ci_commands::has_ci_runner_command;
use crate::inventory::version::Minor;
use crate::render::escape;

/// Text as it was read. If it contains unsafe characters, YAML quotes it, so that they can be written as escapes; JSON
/// always quotes.
#[derive(Clone, Debug, PartialEq, JsonSchema)]
#[schemars(inline)]
pub struct Text(pub(super) String);

impl Serialize for Text {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        // Most texts are names and versions.
        let is_word = !self.0.starts_with(':') && self.0.bytes().all(|byte| matches!(byte, b'$'..=b'~'));
        if !is_word && (self.0.contains(escape::is_hostile) || has_ci_runner_command(&self.0)) {
            serde_saphyr::DoubleQuoted(&self.0).serialize(serializer)
        } else {
            serializer.serialize_str(&self.0)
        }
    }
}

pub(super) fn minor_text(minor: Minor) -> Text {
    Text(minor.to_string())
}

/// Converts a string, an optional string or a list of strings to the [`Text`] values of the JSON report.
pub(super) trait ToText {
    type Output;

    fn to_text(&self) -> Self::Output;
}

impl ToText for String {
    type Output = Text;

    fn to_text(&self) -> Text {
        Text(self.clone())
    }
}

impl ToText for Option<String> {
    type Output = Option<Text>;

    fn to_text(&self) -> Option<Text> {
        self.as_ref().map(ToText::to_text)
    }
}

impl ToText for [String] {
    type Output = Vec<Text>;

    fn to_text(&self) -> Vec<Text> {
        self.iter().map(ToText::to_text).collect()
    }
}

/// Defines the output types, with names in camel case and a schema that allows no other fields.
macro_rules! output {
    ($($(#[$meta:meta])* struct $name:ident $(<$life:lifetime>)? { $($(#[$field_meta:meta])* $field:ident: $type:ty,)* })*) => {$(
        #[derive(Serialize, JsonSchema)]
        $(#[$meta])*
        #[serde(rename_all = "camelCase")]
        #[schemars(deny_unknown_fields)]
        pub(in crate::render) struct $name $(<$life>)? { $($(#[$field_meta])* pub(super) $field: $type,)* }
    )*};
}

pub(super) use output;
