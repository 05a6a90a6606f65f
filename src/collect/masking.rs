//! Masks credentials in messages and reports.

use std::fmt;
use std::io::{self, Write};

use serde::Deserialize;

/// The text that replaces a credential in a message, as in kubectl.
const MASK: &str = "<masked>";

/// The text that replaces a credential in a report, where angle brackets would break HTML and XML.
const MASK_IN_REPORT: &str = "[masked]";

/// A credential; `Debug` and `Display` hide it.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(transparent)]
pub(crate) struct SecretString(String);

impl SecretString {
    pub(crate) fn new(text: impl Into<String>) -> Self {
        Self(text.into())
    }

    /// The unmasked credential, for the code that sends, compares or masks it.
    pub(crate) fn expose(&self) -> &str {
        &self.0
    }
}

impl fmt::Debug for SecretString {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(MASK)
    }
}

impl fmt::Display for SecretString {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(MASK)
    }
}

/// Holds the credentials of a run, and masks them in messages and reports.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct SecretMasker {
    /// The credentials to mask, the longest first, because one may be a part of another.
    secrets: Vec<SecretString>,
}

impl SecretMasker {
    pub(crate) const NONE: Self = Self { secrets: Vec::new() };
    /// The length of the shortest text that is masked. A shorter one is not a credential, and would match ordinary words.
    const SHORTEST: usize = 4;
    /// A prefix of a credential is masked too if it has at least this length, because a server may truncate a credential
    /// that it repeats.
    const SHORTEST_PREFIX: usize = 12;
    /// The length of the shortest credential that is masked in a report. A shorter password may be a part of the name of
    /// an object in the cluster.
    const SHORTEST_IN_REPORT: usize = 16;

    pub(crate) fn add(&mut self, secrets: impl IntoIterator<Item = SecretString>) {
        for secret in secrets {
            let text = secret.expose();
            // The credential is also masked in the escaped form that it has inside a JSON string.
            let quoted = serde_json::Value::from(text).to_string();
            let inner = quoted[1..quoted.len() - 1].to_owned();
            if text.len() >= Self::SHORTEST && !self.secrets.contains(&secret) {
                self.secrets
                    .extend((inner != text).then(|| SecretString::new(inner)));
                self.secrets.push(secret);
            }
        }
        self.secrets
            .sort_by_key(|secret| std::cmp::Reverse(secret.expose().len()));
    }

    /// The unmasked credentials that this masker knows, so that another masker can take them over.
    pub(crate) fn secrets(&self) -> impl Iterator<Item = SecretString> {
        self.secrets.iter().cloned()
    }

    /// A text without the credentials in it.
    pub(crate) fn mask(&self, text: &str) -> String {
        self.mask_secrets(text.to_owned(), MASK, Self::SHORTEST)
    }

    /// A whole report without the credentials in it.
    pub(crate) fn mask_report(&self, report: Vec<u8>) -> Vec<u8> {
        match String::from_utf8(report) {
            Ok(text) => self
                .mask_secrets(text, MASK_IN_REPORT, Self::SHORTEST_IN_REPORT)
                .into_bytes(),
            Err(error) => error.into_bytes(),
        }
    }

    /// Masks a report while it is written. Each write must consist of whole lines, as those of the renderers do.
    pub(crate) fn report_masking_writer<'a>(&'a self, out: &'a mut dyn Write) -> impl Write + 'a {
        MaskedLines { masker: self, out }
    }

    fn mask_secrets(&self, text: String, replacement: &str, min_secret_length: usize) -> String {
        let secrets = self.secrets.iter().map(SecretString::expose);
        secrets
            .filter(|secret| secret.len() >= min_secret_length)
            .fold(text, |text, secret| mask_secret(text, secret, replacement))
    }
}

struct MaskedLines<'a> {
    masker: &'a SecretMasker,
    out: &'a mut dyn Write,
}

impl Write for MaskedLines<'_> {
    fn write(&mut self, lines: &[u8]) -> io::Result<usize> {
        self.out.write_all(&self.masker.mask_report(lines.to_vec()))?;
        Ok(lines.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.out.flush()
    }
}

/// Replaces a secret in `text`, and each prefix of it that is longer than a few characters ([`SecretMasker::SHORTEST_PREFIX`]),
/// by `replacement`.
fn mask_secret(text: String, secret: &str, replacement: &str) -> String {
    let beginning = secret.char_indices().nth(SecretMasker::SHORTEST_PREFIX);
    let beginning = beginning.map_or(secret, |(end, _)| &secret[..end]);
    // A report has megabytes, so it is copied only if necessary.
    if !text.contains(beginning) {
        return text;
    }
    let mut shown = String::with_capacity(text.len());
    let mut rest = text.as_str();
    while let Some(at) = rest.find(beginning) {
        let (before, found) = rest.split_at(at);
        let alike = found.chars().zip(secret.chars()).take_while(|(a, b)| a == b);
        let length: usize = alike.map(|(c, _)| c.len_utf8()).sum();
        shown.extend([before, replacement]);
        rest = &found[length..];
    }
    shown + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    fn masker<const N: usize>(secrets: [&str; N]) -> SecretMasker {
        let mut masker = SecretMasker::default();
        masker.add(secrets.map(SecretString::new));
        masker
    }

    #[test]
    fn a_secret_is_not_shown_by_any_formatter() {
        let secret = SecretString::new("hunter2");
        let shown = format!("{secret} {secret:?} {:?}", Some(&secret));
        assert_eq!(shown, "<masked> <masked> Some(<masked>)");
        assert_eq!(secret.expose(), "hunter2");
    }

    #[test]
    fn what_is_known_is_masked_in_every_form() {
        let masker = masker(["t0psecret-token-of-ann", "pa55\"word", "abc", "pa55"]);
        for (text, shown) in [
            (
                "no t0psecret-token-of-ann, t0psecret-token-of-ann",
                "no <masked>, <masked>",
            ),
            ("cut: t0psecret-token-of", "cut: <masked>"),
            ("cut: t0psecret-to…", "cut: <masked>…"),
            ("short: t0psecret-", "short: t0psecret-"),
            (r#"{"m":"pa55\"word"}"#, r#"{"m":"<masked>"}"#),
            ("pa55\"word and pa55", "<masked> and <masked>"),
            ("abc", "abc"),
        ] {
            assert_eq!(masker.mask(text), shown);
        }
    }

    #[test]
    fn a_report_keeps_names_that_a_short_password_is_part_of() {
        let masker = masker(["worker", "t0psecret-token-of-ann"]);
        let report = masker.mask_report(b"worker-1 v1.36.0-t0psecret-token-of-ann".to_vec());
        assert_eq!(String::from_utf8(report).unwrap(), "worker-1 v1.36.0-[masked]");
        assert_eq!(masker.mask_report(vec![0xff]), [0xff]);
    }
}
