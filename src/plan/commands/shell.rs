//! Quotes names for the shell. A name that is not safe even with quotes (a line break, a leading dash) is replaced by a
//! variable that the operator sets.

use std::borrow::Cow;

/// `name` as one word for the shell; the variable if there is no name, or if it could be read as something else.
pub(super) fn quoted<'a>(name: &'a str, variable: &str) -> Cow<'a, str> {
    // Almost every name is a DNS name, and a plan can have tens of thousands.
    let is_of_dns = |byte: u8| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'.');
    if name.bytes().next().is_some_and(|first| first != b'-') && name.bytes().all(is_of_dns) {
        return Cow::Borrowed(name);
    }
    let is_plain = !name.is_empty() && !name.starts_with('-') && !name.chars().any(char::is_control);
    match shlex::try_quote(name) {
        Ok(quoted) if is_plain => quoted,
        _ => Cow::Owned(format!("\"${variable}\"")),
    }
}
