//! Draws how many nodes run each minor: in one line, or as bars.

use std::collections::BTreeMap;

use unicode_width::UnicodeWidthStr as _;

use crate::inventory::version::Minor;
use crate::render::sentences;
use crate::triage::tables::PoolSummary;

/// The number of nodes at each version, in one line: "1.31 ×2, 1.34 ×98".
pub(super) fn version_counts_text<V: ToString + Copy>(
    count_per_version: &BTreeMap<Option<V>, usize>,
    utf8: bool,
) -> String {
    let times = if utf8 { '×' } else { 'x' };
    let text = |(minor, count): (&Option<V>, &usize)| {
        format!(
            "{} {times}{}",
            version_or_question_mark(*minor),
            sentences::with_thousands_separators(*count)
        )
    };
    count_per_version.iter().map(text).collect::<Vec<_>>().join(", ")
}

/// How many of a pool's kubelets run each version, in one line. If that exceeds `width`, only the most frequent version
/// and the number of the others: "1.34 ×118 +2 older". If the target is a patch version, the oldest release is named
/// instead.
pub(super) fn kubelet_version_counts_fitting_width(pool: &PoolSummary, width: usize, utf8: bool) -> String {
    if let Some(patches) = &pool.patches {
        let whole = version_counts_text(patches, utf8);
        return match patches.first_key_value() {
            Some((&oldest, &count)) if whole.width() > width && patches.len() > 1 => {
                let others = sentences::with_thousands_separators(pool.row.judged - count);
                format!(
                    "{} +{others} {}",
                    version_counts_text(&BTreeMap::from([(oldest, count)]), utf8),
                    if oldest.is_some() { "newer" } else { "other" }
                )
            }
            _ => whole,
        };
    }
    let whole = version_counts_text(&pool.row.kubelets, utf8);
    let majority = pool.row.kubelets.get_key_value(&pool.majority);
    let Some((minor, count)) = majority.filter(|_| whole.width() > width && pool.row.kubelets.len() > 1)
    else {
        return whole;
    };
    let others = pool.row.judged - count;
    let word = match pool.stragglers {
        older if older == others => "older",
        0 if !pool.row.kubelets.contains_key(&None) => "newer",
        _ => "other",
    };
    let most = version_counts_text(&BTreeMap::from([(*minor, *count)]), utf8);
    let short = format!("{most} +{} {word}", sentences::with_thousands_separators(others));
    if short.width() < whole.width() {
        short
    } else {
        whole
    }
}

/// The minors without their counts: "1.31, 1.34". More than two become a range: "1.31–1.34".
pub(super) fn minor_list_or_range_text(counts: &BTreeMap<Option<Minor>, usize>) -> String {
    let mut names: Vec<String> = counts.keys().flatten().map(Minor::to_string).collect();
    if let [oldest, _, .., newest] = &names[..] {
        names = vec![format!("{oldest}–{newest}")];
    }
    names.extend(
        counts
            .contains_key(&None)
            .then(|| version_or_question_mark::<Minor>(None)),
    );
    names.join(", ")
}

/// A bar chart with a line for each minor version. The length of a bar is that version's share of the nodes, out of
/// `full_bar_width` columns.
pub(super) fn version_bar_chart_lines(
    counts: &BTreeMap<Option<Minor>, usize>,
    full_bar_width: usize,
    utf8: bool,
) -> Vec<String> {
    let all: usize = counts.values().sum();
    let bar = if utf8 { "█" } else { "#" };
    let line = |(minor, count): (&Option<Minor>, &usize)| {
        let length = (count * full_bar_width).div_ceil(all.max(1));
        format!(
            "{:5} {} {}",
            version_or_question_mark(*minor),
            bar.repeat(length),
            sentences::of(*count, all, "node")
        )
    };
    counts.iter().map(line).collect()
}

fn version_or_question_mark<V: ToString>(version: Option<V>) -> String {
    version.map_or_else(|| "?".to_owned(), |minor| minor.to_string())
}
