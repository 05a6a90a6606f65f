//! Says in the user's words what the YAML parser found.

use serde_saphyr::granit_parser::ErrorKind;

pub(super) fn describe_parser_error(kind: &ErrorKind) -> &'static str {
    use ErrorKind as Kind;
    match kind {
        Kind::UnexpectedEof
        | Kind::UnexpectedEofBlockMapping
        | Kind::UnexpectedEofBlockSequence
        | Kind::UnexpectedEofFlowMapping
        | Kind::UnexpectedEofFlowSequence
        | Kind::UnexpectedEofImplicitFlowMapping
        | Kind::UnclosedFlowCollection { .. } => {
            "a bracket that is never closed: if the file was cut, take the dump again"
        }
        Kind::UnclosedQuotedScalar
        | Kind::DocumentIndicatorInQuotedScalar
        | Kind::InvalidQuotedScalarIndent => {
            "a quotation mark that is never closed: if the file was cut, take the dump again"
        }
        Kind::MisplacedFlowCollectionEnd | Kind::MismatchedFlowCollectionEnd { .. } => {
            "a closing bracket that matches no opening one"
        }
        Kind::ExpectedFlowMappingSeparator
        | Kind::ExpectedFlowSequenceSeparator
        | Kind::BlockEntryInFlowCollection
        | Kind::InvalidFlowScalarIndent => "no comma or closing bracket after a value in brackets",
        Kind::TabNotAllowed
        | Kind::TabInBlockIndentation
        | Kind::TabAtBlockScalarStart
        | Kind::TabInIndentation
        | Kind::TabInPlainScalar => "a tab: indent with spaces",
        Kind::ExpectedBlockMappingKey
        | Kind::ExpectedBlockSequenceEntry
        | Kind::BlockSequenceEntryNotAllowed
        | Kind::InvalidIndentation
        | Kind::InvalidBlockScalarIndent => "a line whose indentation does not match the lines above it",
        Kind::MappingValueNotAllowed | Kind::MappingKeyNotAllowed | Kind::InvalidColonPlacement => {
            "a colon inside a value: check the indentation, or put the value in quotes"
        }
        Kind::SimpleKeyExpected | Kind::InvalidSimpleKey => {
            "a line without a key: it was cut or wrapped, take the dump again"
        }
        Kind::InvalidTrailingSingleQuotedScalar | Kind::InvalidTrailingDoubleQuotedScalar => {
            "text after a closing quotation mark"
        }
        Kind::UnknownQuotedScalarEscape | Kind::InvalidQuotedScalarHexEscape | Kind::InvalidUnicodeEscape => {
            "a backslash that starts no valid escape"
        }
        Kind::UnknownAnchor => "an alias (*) without an anchor (&) before it",
        Kind::ExpectedDocumentStart => "more after the end of the document: put a line --- before it",
        Kind::RecursionLimitExceeded => "lists and maps nested too deep",
        _ => "a character that is not allowed there",
    }
}
