//! Reads one row as the Node that it stands for, also with the columns of `-o wide` and `--show-labels`.

use serde_json::{Map, Value, json};

use super::shape::{is_age_column_value, ready_condition_status, starts_like_kubernetes_version};
use crate::inventory::labels::{K0S_ROLE, ROLE_PREFIX};

/// A parsed row of `kubectl get nodes`: the JSON of its Node, and the words before the name and after the version.
pub(super) struct ParsedNodeRow<'w> {
    pub(super) node: Value,
    pub(super) before: &'w [&'w str],
    pub(super) after: &'w [&'w str],
}

/// Parses the words of a line as a row of `kubectl get nodes`. If `is_inside_table`, an edited or missing age or an
/// edited version is tolerated. `may_be_truncated` is true for a last line without a line break.
pub(super) fn parse_node_row<'w>(
    words: &'w [&'w str],
    is_inside_table: bool,
    may_be_truncated: bool,
) -> Option<ParsedNodeRow<'w>> {
    let status = 1 + words
        .get(1..)?
        .iter()
        .position(|word| ready_condition_status(word).is_some())?;
    // "All nodes are Ready on v1.36.2" has words before the name, where a log has a time.
    let is_sentence = words[..status - 1]
        .iter()
        .any(|word| word.chars().all(char::is_alphabetic));
    let (roles, version, wide) = match &words[status + 1..] {
        [roles, age, version, wide @ ..]
            if is_age_column_value(age) && (is_inside_table || starts_like_kubernetes_version(version)) =>
        {
            (roles, version, wide)
        }
        [roles, _, version, wide @ ..] | [roles, version, wide @ ..]
            if is_inside_table && !is_sentence && starts_like_kubernetes_version(version) =>
        {
            (roles, version, wide)
        }
        _ => return None,
    };
    let is_short = version.matches('.').count() < 2 && (may_be_truncated || version.len() < "v1.30".len());
    if is_short && wide.is_empty() {
        return None;
    }
    let mut labels = Map::new();
    for role in roles
        .split(',')
        .filter(|role| !role.starts_with('<') && !is_age_column_value(role))
    {
        labels.insert(format!("{ROLE_PREFIX}{role}"), "".into());
    }
    // k0s derives the role of a controller from this label, which a table has only with `--show-labels`.
    let has_labels = wide.last().is_some_and(|last| last.contains('='));
    if !has_labels && version.contains("+k0s") && roles.split(',').any(|role| role == "control-plane") {
        labels.insert(K0S_ROLE.to_owned(), "control-plane".into());
    }
    let shown = wide.last().into_iter().flat_map(|labels| labels.split(','));
    for (key, value) in shown.filter_map(|label| label.split_once('=')) {
        labels.insert(key.to_owned(), value.into());
    }
    let mut info = json!({"kubeletVersion": version});
    // INTERNAL-IP, EXTERNAL-IP, OS-IMAGE (any number of words), KERNEL-VERSION, CONTAINER-RUNTIME
    if let Some(runtime) = wide.iter().position(|word| word.contains("://")) {
        info["containerRuntimeVersion"] = wide[runtime].into();
        let before = match &wide[..runtime] {
            [before @ .., architecture] if architecture.starts_with('(') => before,
            before => before,
        };
        if let [_, _, image @ .., kernel] = before {
            info["osImage"] = image.join(" ").into();
            info["kernelVersion"] = (*kernel).into();
            let is_windows = image.first() == Some(&"Windows");
            info["operatingSystem"] = if is_windows { "windows" } else { "linux" }.into();
        }
    }
    let node = json!({
        "metadata": {"name": words[status - 1].trim_start_matches("node/"), "labels": labels},
        "spec": {"unschedulable": words[status].contains("SchedulingDisabled")},
        "status": {"conditions": [{"type": "Ready", "status": ready_condition_status(words[status])}], "nodeInfo": info},
    });
    Some(ParsedNodeRow {
        node,
        before: &words[..status - 1],
        after: wide,
    })
}
