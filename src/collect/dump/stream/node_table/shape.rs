//! What the words of one line look like, wherever it stands: a row or a piece of one, a mark for rows that were left
//! out, or the text that surrounds a table.

use std::net::Ipv4Addr;

/// The characters of a node's name.
const NAME: &str = "abcdefghijklmnopqrstuvwxyz0123456789-.";

/// The replacement character, which stands for a byte that is not UTF-8, such as the no-break space of Windows-1252.
const INVALID: &str = "\u{fffd}";

/// Splits a line into words, without the bars, quotes and emphasis of Markdown. An invalid UTF-8 byte separates words.
/// If the line has nothing else but brackets, that byte is the one word, because it may be an ellipsis for omitted
/// rows.
pub(super) fn words_without_markdown(line: &str) -> Vec<&str> {
    let words =
        line.split(|c: char| c.is_whitespace() || matches!(c, '|' | '│' | char::REPLACEMENT_CHARACTER));
    let words = words.map(|word| word.trim_matches(['`', '*']));
    let words: Vec<&str> = words.filter(|word| !matches!(*word, "" | ">")).collect();
    if words.iter().all(|word| is_made_of(word, "[]()")) && line.contains(INVALID) {
        return vec![INVALID];
    }
    words
}

/// Whether a line consists only of bytes that are not valid UTF-8.
pub(super) fn is_only_invalid_utf8(words: &[&str]) -> bool {
    words == [INVALID]
}

/// The status of the Ready condition that a word of the column STATUS stands for.
pub(super) fn ready_condition_status(status_column: &str) -> Option<&'static str> {
    match status_column.split(',').next()? {
        "Ready" => Some("True"),
        "NotReady" => Some("False"),
        "Unknown" => Some("Unknown"),
        _ => None,
    }
}

pub(super) fn is_age_column_value(word: &str) -> bool {
    let is_duration = is_start_of_age_column_value(word) && word.ends_with(['s', 'm', 'h', 'd', 'y']);
    is_duration || matches!(word, "<unknown>" | "<invalid>")
}

fn is_start_of_age_column_value(word: &str) -> bool {
    word.starts_with(|c: char| c.is_ascii_digit()) && is_made_of(word, "0123456789smhdy")
}

pub(super) fn starts_like_kubernetes_version(word: &str) -> bool {
    word.starts_with("v1.")
}

/// Whether a word can be the name of a node, or the start of one. A line number or a date cannot.
pub(super) fn may_be_node_name(word: &str) -> bool {
    is_made_of(word, NAME)
        && (word.contains(|c: char| c.is_ascii_lowercase()) || word.parse::<Ipv4Addr>().is_ok())
}

fn is_made_of(word: &str, characters: &str) -> bool {
    word.chars().all(|c| characters.contains(c))
}

/// Whether the words contain a row of `kubectl get nodes`: a status such as `Ready`, and a version within the next
/// three words. To rule out prose, the status must be the first or second word, or `<none>` or an age must precede the
/// version.
pub(super) fn contains_node_row(words: &[&str]) -> bool {
    let mut statuses = (0..words.len()).filter(|at| ready_condition_status(words[*at]).is_some());
    statuses.any(|at| {
        let rest = &words[at + 1..];
        let version = rest
            .iter()
            .take(3)
            .position(|word| starts_like_kubernetes_version(word));
        version.is_some_and(|version| {
            at < 2
                || rest[..version]
                    .iter()
                    .any(|word| *word == "<none>" || is_age_column_value(word))
        })
    })
}

/// The node's name, if the words look like a row of `kubectl get nodes`; an empty string if there is no name, or several.
pub(super) fn node_name_if_table_row<'w>(words: &[&'w str]) -> Option<&'w str> {
    let mut names = words
        .array_windows()
        .filter(|[_, status]| ready_condition_status(status).is_some());
    contains_node_row(words).then(|| match (names.next(), names.next()) {
        (Some([name, _]), None) => name.trim_start_matches('#').trim_start_matches("node/"),
        _ => "",
    })
}

fn is_prefix_of_ready_or_not_ready(word: &str) -> bool {
    ["Ready", "NotReady"]
        .iter()
        .any(|status| status.starts_with(word))
}

/// Whether the words begin like a row of `kubectl get nodes`: a possible node name, alone or followed by a status or a
/// version.
pub(super) fn starts_like_node_row(words: &[&str]) -> bool {
    let Some((first, rest)) = words.split_first() else {
        return false;
    };
    let is_name = is_made_of(first, NAME) && !is_made_of(first, "0123456789");
    is_name
        && match rest {
            // A single word may be a name that was cut, so only the usual last words of a terminal session are excluded.
            [] => !matches!(*first, "exit" | "logout" | "clear" | "done" | "ok" | "thanks"),
            [status, ..] => {
                is_prefix_of_ready_or_not_ready(status)
                    || ready_condition_status(status).is_some()
                    || rest.iter().any(|word| starts_like_kubernetes_version(word))
            }
        }
}

/// Whether the words contain the start of a `kubectl get nodes` row: a node name and its status, which may be truncated.
pub(super) fn contains_start_of_node_row(words: &[&str]) -> bool {
    let is_column = |word: &&str| word.starts_with('<') || is_age_column_value(word);
    (1..words.len()).any(|at| {
        let rest = &words[at + 1..];
        let is_cut_early = rest.len() < 2 || matches!(rest, [_, age] if is_start_of_age_column_value(age));
        let is_status = matches!(ready_condition_status(words[at]), Some("True" | "False"));
        may_be_node_name(words[at - 1])
            && (rest.is_empty() && is_prefix_of_ready_or_not_ready(words[at])
                || is_status && (is_cut_early || rest.iter().take(2).any(is_column)))
    })
}

/// Whether the words are only the start or only the end of a row of `kubectl get nodes`.
pub(super) fn is_partial_node_row(words: &[&str]) -> bool {
    let is_end = |&[one, next]: &[&str; 2]| {
        is_age_column_value(one) && starts_like_kubernetes_version(next)
            || one == "<none>" && is_age_column_value(next)
    };
    let is_row_alone = words.len() < 5 && words.get(1).is_some_and(|word| word.starts_with(['R', 'N']));
    let lacks_version = matches!(words, [_, status, _, age] if ready_condition_status(status).is_some() && is_age_column_value(age));
    words.array_windows().any(is_end) || lacks_version || is_row_alone && contains_start_of_node_row(words)
}

/// Whether a line says that something was left out, by dots or in words.
pub(super) fn is_omission_marker(words: &[&str]) -> bool {
    is_only_invalid_utf8(words)
        || starts_with_ellipsis(words)
        || !is_shell_command(words) && has_phrase_for_omitted_output(words)
}

pub(super) fn ends_with_ellipsis(words: &[&str]) -> bool {
    starts_with_ellipsis(&words[words.len().saturating_sub(1)..])
}

fn starts_with_ellipsis(words: &[&str]) -> bool {
    let is_opening = |c: char| "#/[(<{-_\\".contains(c);
    let mut bare = words.iter().map(|word| word.trim_start_matches(is_opening));
    bare.find(|word| !word.is_empty()).is_some_and(|word| {
        let rest = word.trim_start_matches(['.', '…', '⋮']);
        // A prompt may start with a shortened directory.
        rest.len() < word.len() && !rest.starts_with('/') && (rest.is_empty() || word.len() - rest.len() > 1)
    })
}

/// Whether words say that something was left out: `[output truncated]`, `(20 more nodes)`, `--More--`.
pub(super) fn has_phrase_for_omitted_output(words: &[&str]) -> bool {
    const ANYWHERE: [&str; 12] = [
        " trunc",
        " omit",
        " snip ",
        " snipped ",
        " elided ",
        " abridged ",
        " shortened ",
        " rest of the output ",
        " left out ",
        " not shown ",
        " and so on ",
        " for brevity ",
    ];
    const ALONE: [&str; 6] = ["more", "cut", "etc", "continued", "skipped", "removed"];
    const REST: [&str; 9] = [
        "more",
        "other",
        "others",
        "further",
        "additional",
        "remaining",
        "rest",
        "similar",
        "hidden",
    ];
    const ROWS: [&str; 5] = ["nodes", "workers", "rows", "lines", "same"];
    let line = words.join(" ").to_lowercase();
    let tokens = line.split(|c: char| !c.is_alphanumeric());
    let tokens: Vec<&str> = tokens.filter(|token| !token.is_empty()).collect();
    let has = |wanted: &[&str]| tokens.iter().any(|token| wanted.contains(token));
    let is_number = |token: &str| is_made_of(token, "0123456789");
    let counts_rest = |&[count, what]: &[&str; 2]| {
        is_number(count) && (REST.contains(&what) || matches!(what, "lines" | "rows"))
    };
    let names_rest =
        |at: usize| REST.contains(&tokens[at]) && tokens[at..].iter().take(4).any(|it| ROWS.contains(it));
    let is_share = |&[part, of, all]: &[&str; 3]| is_number(part) && of == "of" && is_number(all);
    let spaced = format!(" {} ", tokens.join(" "));
    ANYWHERE.iter().any(|phrase| spaced.contains(phrase))
        || line.contains("8<")
        || tokens.len() < 4 && has(&ALONE)
        || tokens.array_windows().any(counts_rest)
        || (0..tokens.len()).any(names_rest)
        || has(&["showing", "shown"]) && tokens.array_windows().any(is_share)
}

/// Whether a line is a command, with or without a prompt.
pub(super) fn is_shell_command(words: &[&str]) -> bool {
    words.iter().any(|word| word.ends_with("kubectl"))
        || words
            .windows(2)
            .any(|pair| matches!(pair, ["k" | "kc" | "oc", "get"]))
        || words.first() == Some(&"$")
}

/// Whether a line is a command, a prompt or a comment.
pub(super) fn is_command_prompt_or_comment(words: &[&str]) -> bool {
    let is_prompt = |word: &&str| word.ends_with(['$', '#', '%', '>']) || word.contains(['@', '❯', '➜', 'λ']);
    is_shell_command(words)
        || words.first().is_some_and(|word| word.starts_with('#'))
        || words
            .iter()
            .take(4)
            .take_while(|word| !word.starts_with('<'))
            .any(is_prompt)
}

/// Whether a line can be ignored inside a table: a horizontal rule, a code fence, an HTML tag, or a warning of kubectl.
pub(super) fn is_markup_or_kubectl_warning(line: &str, words: &[&str]) -> bool {
    let is_rule = |word: &&str| {
        word.chars()
            .all(|c| "-:=+_~".contains(c) || ('─'..='╿').contains(&c))
    };
    let Some(first) = words.first() else { return true };
    let is_log = first.len() == 5
        && first
            .strip_prefix(['I', 'W'])
            .is_some_and(|day| is_made_of(day, "0123456789"));
    let is_fence = [
        "```",
        "~~~",
        "{code",
        "{noformat",
        "</",
        "<pre",
        "<code",
        "<br",
        "[/",
        "(END)",
    ]
    .iter()
    .any(|fence| line.trim_start_matches(['>', ' ']).starts_with(fence));
    // grep prints `--` for the lines that it leaves out.
    words.iter().all(is_rule) && words != ["--"]
        || is_fence && words.len() < 3
        || is_log
        || first.eq_ignore_ascii_case("warning:")
}

/// Whether a line is a remark in brackets, such as `(10 workers)`, which people write in place of table rows.
pub(super) fn is_remark_in_brackets(words: &[&str]) -> bool {
    words
        .first()
        .is_some_and(|word| word.starts_with(['(', '[', '<']))
        && words.last().is_some_and(|word| word.ends_with([')', ']', '>']))
}
