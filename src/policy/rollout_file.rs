//! Parses the file of `--rollout-file`: names on lines or between blanks, or the table of `kubectl get nodes`. The names
//! are matched with nodes later, by
//! [`resolve_rollout_flag_to_node_names`](crate::inventory::assumption::resolve_rollout_flag_to_node_names).

use super::file_error::{FileError, InputFile};

/// What separates the columns of a spreadsheet.
const SEPARATORS: [char; 3] = [',', ';', '\t'];

/// The headings that a column of node names may have. Words in lower case are not among them, because they may be a
/// node's name.
const HEADINGS: [&str; 10] = [
    "NAME", "Name", "NODE", "Node", "NODES", "Nodes", "HOST", "Host", "HOSTNAME", "Hostname",
];

/// The node names in the text of a `--rollout-file`; `file_name` is used in errors.
pub(crate) fn parse_node_names(file_name: &str, text: &str) -> Result<Vec<String>, FileError> {
    let text = text.replace("\r\n", "\n");
    let lines = (1..).zip(text.split(['\n', '\r']).map(line_without_comment_or_prompt));
    let lines: Vec<(u64, &str)> = lines.filter(|(_, line)| !line.is_empty()).collect();
    let mut names = Vec::new();
    // Below a heading, the first word of a line is the name. In kubectl's tables, other columns may hold commas.
    let (mut is_table, mut has_header) = (false, false);
    for &(number, line) in &lines {
        let words: Vec<&str> = words_of_line(line).collect();
        let Some(&first) = words.first() else { continue };
        let is_kubectl = line.split_whitespace().next() == Some("NAME") || is_kubectl_node_row(line);
        has_header |= is_kubectl && first == "NAME";
        if !(is_kubectl || has_header)
            && lines.len() > 1
            && let Some(at) = offset_of_separator_before_second_column(line)
        {
            let file = InputFile {
                what: "rollout file",
                takes: "the names of nodes",
                name: file_name,
            };
            let column = 1 + line[..at].chars().count() as u64;
            let reason = "it has several columns; keep only the one with the names of the nodes";
            return Err(file.error_at(number, column, reason));
        }
        if HEADINGS.contains(&first) {
            is_table = true;
        } else {
            let count = if is_table || is_kubectl { 1 } else { words.len() };
            names.extend(words[..count].iter().map(|&name| name.to_owned()));
        }
    }
    Ok(names)
}

/// A line without its comment. Empty for the code fence or the shell prompt around a pasted table.
fn line_without_comment_or_prompt(line: &str) -> &str {
    let is_command = |text: &str| text.contains("kubectl ") || text.contains(" get no");
    let (before, comment) = line.split_once('#').unwrap_or((line, ""));
    // The prompt of root ends in `#`, with no blank before it.
    let is_root = !before.ends_with(char::is_whitespace) && is_command(comment);
    let before = before.trim();
    let is_fence = before.strip_prefix("```").is_some_and(|rest| !rest.contains('`'));
    let is_frame = is_fence || before.starts_with(['$', '~']) || before.starts_with("sep=");
    if is_frame || is_root || is_command(before) {
        ""
    } else {
        before
    }
}

/// The words of a line, without quotes, brackets, the marks of Markdown, and the bullet or number of a list.
fn words_of_line(line: &str) -> impl Iterator<Item = &str> {
    let is_apart =
        |c: char| c.is_whitespace() || SEPARATORS.contains(&c) || "\"'`*“”‘’[]\u{feff}\u{200b}".contains(c);
    let is_number = |word: &str| {
        word.strip_suffix(['.', ')'])
            .is_some_and(|it| it.parse::<u32>().is_ok())
    };
    let words = line.trim_start_matches("- [x]").split(is_apart);
    words.filter(move |word| !matches!(*word, "" | "-" | "+" | "•" | "---") && !is_number(word))
}

/// Whether `line` is a row of `kubectl get nodes`, whose heading `grep` or `--no-headers` may have removed.
fn is_kubectl_node_row(line: &str) -> bool {
    let status = line.split_whitespace().nth(1).and_then(|it| it.split(',').next());
    matches!(status, Some("Ready" | "NotReady" | "Unknown"))
}

/// The byte offset of the comma, semicolon or tab that starts a second column in this line; `None` unless it has words on
/// both sides.
fn offset_of_separator_before_second_column(line: &str) -> Option<usize> {
    let has_word = |text: &str| words_of_line(text).next().is_some();
    let start = line.find(words_of_line(line).next()?)?;
    let at = start + line[start..].find(SEPARATORS)?;
    has_word(&line[at..]).then_some(at)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_way_to_list_two_nodes_gives_their_names() {
        for text in [
            "a-1\nb-2\n",
            "# first wave\n\n  a-1  # kubectl drain failed once\r\nb-2",
            "a-1\rb-2\r",
            "a-1 b-2",
            "a-1, b-2\n",
            "a-1\tb-2\n",
            "\"a-1\"\r\n\"b-2\"\r\n",
            "sep=;\nNode;;\n;;\na-1;;\n;b-2;\n",
            "Node name\na-1\n\u{feff}b-2\u{a0}\n",
            "- a-1\n- b-2\n",
            "- `a-1`\n* **b-2**\n",
            "`a-1`\n```b-2```\n",
            "1. `a-1`\n2) b-2\n",
            "- [x] a-1\n- [ ] b-2\n",
            "[\n  \"a-1\",\n  \"b-2\"\n]\n",
            "NAME  STATUS  ROLES\na-1  Ready  control-plane,etcd\nb-2  NotReady,SchedulingDisabled  <none>\n",
            "a-1\tReady\t<none>\nb-2   Ready,SchedulingDisabled   <none>\n",
            "NAME  VERSION\na-1  v1.35.2\nb-2  v1.35.2\n",
            "```console\nana@web:~$ kubectl get nodes\nNAME  STATUS\na-1  Ready\nb-2  Ready\n```\n",
            "root@cp-1:~# kubectl get nodes -o wide\nNAME  STATUS\na-1  Ready\nb-2  Ready\n",
        ] {
            assert_eq!(
                parse_node_names("nodes.txt", text).unwrap(),
                ["a-1", "b-2"],
                "{text:?}"
            );
        }
    }

    #[test]
    fn several_columns_are_refused_with_the_place() {
        for (text, place) in [
            ("Node;Pool\na-1;web\n", "line 1, column 5"),
            ("# wave 1\n\"a-1\",\"web\"\n\"b-2\",\"web\"\n", "line 2, column 6"),
            ("a-1\nb-2\tweb\n", "line 2, column 4"),
        ] {
            let error = parse_node_names("nodes.txt", text).unwrap_err().to_string();
            assert!(
                error.contains(&format!("nodes.txt, {place}: it has several")),
                "{error}"
            );
        }
    }
}
