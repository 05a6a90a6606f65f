//! The syntax of a block: quoting, the guard for variables, and lines that are short enough to read.

use std::collections::BTreeSet;

/// The width of a line. A longer command is continued on the next line.
const WIDTH: usize = 160;

/// The length of the longest name that fits into a line.
const LONGEST_NAME: usize = 110;

/// Whether a text from the cluster is one word without any meaning to a shell, to `ssh` or to Markdown.
pub(super) fn is_plain_word(name: &str) -> bool {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"._-:/".contains(&byte);
    name.len() <= LONGEST_NAME
        && name.starts_with(|c: char| c.is_ascii_alphanumeric())
        && name.bytes().all(is_plain)
        && !name.contains("://")
}

/// The words of a command, with their quotes.
pub(super) fn split_words(line: &str) -> Vec<&str> {
    let (mut words, mut start, mut quote, mut is_escaped) = (Vec::new(), 0, None, false);
    for (at, c) in line.char_indices() {
        match (quote, c) {
            _ if is_escaped => is_escaped = false,
            (None | Some('"'), '\\') => is_escaped = true,
            (None, '\'' | '"') => quote = Some(c),
            (Some(open), _) if open == c => quote = None,
            (None, ' ') => {
                words.push(&line[start..at]);
                start = at + 1;
            }
            _ => {}
        }
    }
    words.push(&line[start..]);
    words.retain(|word| !word.is_empty());
    words
}

/// The command with double quotes added around each word that has a variable or a `*` and is not quoted yet.
pub(super) fn quote_variables_and_globs(line: &str) -> String {
    let words = split_words(line).into_iter().map(|word| {
        if word.contains(['$', '*']) && !word.contains(['\'', '"']) {
            format!("\"{word}\"")
        } else {
            word.to_owned()
        }
    });
    words.collect::<Vec<_>>().join(" ")
}

/// The command, indented, on as many lines as it needs. An option stays on the line of its value.
pub(super) fn wrap_long_command(line: &str, indent: usize) -> String {
    let mut text = " ".repeat(indent);
    if indent + line.len() <= WIDTH {
        return text + line;
    }
    let mut pieces: Vec<String> = Vec::new();
    let mut takes_value = false;
    for word in split_words(line) {
        match pieces.last_mut() {
            Some(option) if takes_value && !word.starts_with('-') => option.extend([" ", word]),
            _ => pieces.push(word.to_owned()),
        }
        takes_value = word.starts_with('-') && !word.contains('=');
    }
    let mut length = indent;
    for (place, piece) in pieces.iter().enumerate() {
        if place > 0 && length + piece.len() >= WIDTH {
            text.extend([" \\\n", &" ".repeat(indent + 2)]);
            length = indent + 2;
        } else if place > 0 {
            text.push(' ');
        }
        text.push_str(piece);
        length += piece.len() + 1;
    }
    text
}

/// The names as one shell word, separated by commas. A long list continues on the next line, so the program that reads it
/// must ignore blanks.
pub(super) fn comma_list(names: impl Iterator<Item = String>) -> String {
    let mut lines: Vec<String> = Vec::new();
    for name in names {
        match lines.last_mut() {
            Some(line) if line.len() + name.len() < LONGEST_NAME => line.extend([",", &name]),
            _ => lines.push(name),
        }
    }
    match &lines[..] {
        [only] => only.clone(),
        _ => format!("\"{}\"", lines.join(",\\\n    ")),
    }
}

/// The names of the upper-case shell variables in a text, which the operator sets. Variables that the commands set
/// themselves are in lower case.
pub(super) fn variable_names(text: &str) -> BTreeSet<&str> {
    let is_name = |c: char| c == '_' || c.is_ascii_uppercase() || c.is_ascii_digit();
    let names = text.split('$').skip(1);
    let names = names.map(|rest| &rest[..rest.find(|c| !is_name(c)).unwrap_or(rest.len())]);
    names.filter(|name| !name.is_empty()).collect()
}

/// The commands as one block: each runs only if the one before succeeded, and none if a variable is unset or empty.
pub(super) fn join_with_unset_variable_guard(
    commands: &[String],
    is_variable: impl Fn(&str) -> bool,
) -> String {
    let body = commands.join(" &&\n");
    let names = variable_names(&body).into_iter().filter(|name| is_variable(name));
    let guards: Vec<String> = names.map(|name| format!("\"${{{name}:?}}\"")).collect();
    if guards.is_empty() {
        return body;
    }
    format!(
        "{} &&\n{body}",
        wrap_long_command(&format!(": {}", guards.join(" ")), 0)
    )
}

/// A shell loop over the node names in `node_words` as one command, which fails as soon as one of `commands` does. The
/// parentheses keep `exit` from closing the operator's shell.
pub(super) fn loop_over_nodes(node_words: &str, commands: &[String]) -> String {
    let head = wrap_long_command(&format!("( for node in {node_words}; do"), 0);
    format!("{head}\n{} || exit 1\ndone )", commands.join(" &&\n"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_names_without_a_meaning_are_plain() {
        for name in [
            "gpu",
            "ip-10-0-0-1.ec2.internal",
            "registry.example:5000/kube-proxy",
        ] {
            assert!(is_plain_word(name), "{name}");
        }
        for name in [
            "",
            "-oProxyCommand",
            "a b",
            "$(id)",
            "a`b",
            "root@host",
            "a\nb",
            "a*",
            "https://a",
        ] {
            assert!(!is_plain_word(name), "{name}");
        }
    }

    #[test]
    fn a_wrapped_command_has_the_same_words() {
        let line = format!(
            "kubectl get{} --context 'my \"prod\" cluster'",
            " --exclude node/a".repeat(30)
        );
        let text = wrap_long_command(&line, 2);
        assert!(text.lines().count() > 3 && text.lines().all(|line| line.len() <= WIDTH + 2));
        assert_eq!(shlex::split(&text.replace("\\\n", "")), shlex::split(&line));
    }
}
