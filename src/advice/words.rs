//! The words that a template may have in braces. `platforms::template` explains the templates, and `script` fills them in.
//!
//! A word is a [`CommonPlaceholder`], a condition, a value that its platform asks the operator for, or one that the
//! code of a task puts into its draft. The test below lists the last kind.

/// A `{placeholder}` that has a meaning in every task template.
#[derive(Clone, Copy)]
pub(super) enum CommonPlaceholder {
    Node,
    Preflight,
    To,
    Version,
    /// `{a-release}` or `{a-version}`: "a release of 1.35" with this noun, or only the version if `--target` names it
    /// exactly.
    AnyOf(&'static str),
    Minor,
    Upgrade,
    Tag,
    Restarts,
    Platform,
    /// `{region}` or `{talos-from}`: a command-line flag, or nothing unless the task or the kubeconfig gives it a value.
    OptionalFlag,
    InstallKubeadm,
    InstallKubelet,
}

impl CommonPlaceholder {
    pub(super) fn from_placeholder(word: &str) -> Option<Self> {
        Some(match word {
            "node" => Self::Node,
            "preflight" => Self::Preflight,
            "to" => Self::To,
            "version" => Self::Version,
            "a-release" => Self::AnyOf("release"),
            "a-version" => Self::AnyOf("version"),
            "minor" => Self::Minor,
            "upgrade" => Self::Upgrade,
            "tag" => Self::Tag,
            "restarts" => Self::Restarts,
            "platform" => Self::Platform,
            "region" | "talos-from" => Self::OptionalFlag,
            "install-kubeadm" => Self::InstallKubeadm,
            "install-kubelet" => Self::InstallKubelet,
            _ => return None,
        })
    }
}

/// For the word `if:REST` or `unless:REST`: whether its condition must hold, and `REST`. `None` for any other word.
pub(super) fn parse_expected_truth_and_condition(word: &str) -> Option<(bool, &str)> {
    match word.split_once(':')? {
        ("if", rest) => Some((true, rest)),
        ("unless", rest) => Some((false, rest)),
        _ => None,
    }
}

/// The text before the first word in braces, that word, and the text after it.
pub(super) fn split_at_first_placeholder(text: &str) -> Option<(&str, &str, &str)> {
    let (before, rest) = text.split_once('{')?;
    let (word, after) = rest.split_once('}')?;
    Some((before, word, after))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::platforms;

    /// The words whose value the code of a task puts into its draft.
    const TASK_WORDS: &str = "awaited before choice component config-maps container control-plane control-plane-object \
        etcd forced from group host hosts label left-out limit link lockstep minors node-patterns nodes oldest others owner planned \
        policy-of-kubeadm previous question release-notes repository rest running servers skipped skipping too-new tools typed unemulated unplanned why \
        workers workload";

    /// The code without comments of each file in this folder of `src`, apart from the `skipped` file.
    fn code_in(folder: &str, skipped: &str) -> Vec<(String, String)> {
        let files = glob::glob(&format!("{}/src/{folder}/**/*.rs", env!("CARGO_MANIFEST_DIR"))).unwrap();
        let files = files
            .map(Result::unwrap)
            .filter(|file| file.file_name() != Some(skipped.as_ref()));
        let read = |file: std::path::PathBuf| {
            let text = std::fs::read_to_string(&file).unwrap();
            let code = text.lines().filter(|line| !line.trim_start().starts_with("//"));
            (
                file.file_name().unwrap().display().to_string(),
                Vec::from_iter(code).join("\n"),
            )
        };
        files.map(read).collect()
    }

    /// The words in the string literals of `code` that nothing gives a value, and how many words those literals have.
    fn unknown_words(code: &str) -> (Vec<&str>, usize) {
        let literal = regex_lite::Regex::new(r#"(?s)"((?:[^"\\]|\\.)*)""#).unwrap();
        let (mut unknown, mut count) = (Vec::new(), 0);
        for (_, [text]) in literal.captures_iter(code).map(|it| it.extract()) {
            for mut rest in text.lines() {
                let mut begins_line = true;
                while let Some((before, word, after)) = split_at_first_placeholder(rest) {
                    let is_whole_command =
                        begins_line && before.is_empty() && matches!(word, "wait" | "others-run");
                    let is_known = is_whole_command
                        || CommonPlaceholder::from_placeholder(word).is_some()
                        || parse_expected_truth_and_condition(word).is_some() && !word.contains('{')
                        || TASK_WORDS.split(' ').any(|it| it == word)
                        || code.contains(&format!("word: \"{word}\""))
                        || platforms::upgraders().any(|it| it.name == word);
                    unknown.extend((!is_known).then_some(word));
                    (rest, begins_line, count) = (after, false, count + 1);
                }
                unknown.extend(rest.contains('{').then_some(rest));
            }
        }
        (unknown, count)
    }

    #[test]
    fn each_template_has_only_words_that_exist() {
        let checks = code_in("advice", "")
            .into_iter()
            .filter(|(name, _)| name == "checks.rs");
        let mut used = 0;
        for (name, code) in code_in("platforms", "tests.rs").into_iter().chain(checks) {
            let (unknown, count) = unknown_words(&code);
            assert!(unknown.is_empty(), "{name}: {unknown:?}");
            used += count;
        }
        assert!(used > 400, "{used}");
    }

    #[test]
    fn the_code_gives_each_word_of_a_task_a_value() {
        let files = code_in("advice", "words.rs");
        for word in TASK_WORDS.split(' ') {
            let quoted = format!("\"{word}\"");
            assert!(files.iter().any(|(_, code)| code.contains(&quoted)), "{word}");
        }
    }

    #[test]
    fn a_misspelt_word_is_found() {
        for (code, word) in [
            (r#""kubectl drain {nod}""#, "nod"),
            (r#""{iff:patch}text""#, "iff:patch"),
            (r#""echo {wait}""#, "wait"),
            (r#""echo {to""#, "echo {to"),
            (r#"word: "cluster", "az {project} {cluster}""#, "project"),
        ] {
            assert_eq!(unknown_words(code).0, [word]);
        }
        assert_eq!(unknown_words("\"{if:patch}{to}\n{wait}\""), (Vec::new(), 3));
    }
}
