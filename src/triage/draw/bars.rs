//! Draws how many nodes run each minor: in one line, or as bars.

use std::collections::BTreeMap;

use unicode_width::UnicodeWidthStr as _;

use crate::inventory::version::Minor;
use crate::render::sentences;
use crate::triage::tables::Pool;

/// The number of nodes at each version, in one line: "1.31 ×2, 1.34 ×98".
pub(super) fn counts_line<V: ToString + Copy>(counts: &BTreeMap<Option<V>, usize>, utf8: bool) -> String {
    let times = if utf8 { '×' } else { 'x' };
    let text = |(minor, count): (&Option<V>, &usize)| {
        format!(
            "{} {times}{}",
            version_label(*minor),
            sentences::with_thousands_separators(*count)
        )
    };
    counts.iter().map(text).collect::<Vec<_>>().join(", ")
}

/// The counts of a pool's kubelets in one line. If that exceeds `width`, only the majority and the number of the others:
/// "1.34 ×118 +2 older". If the target is a patch, the oldest release takes the place of the majority.
pub(super) fn kubelet_counts_within(pool: &Pool, width: usize, utf8: bool) -> String {
    if let Some(patches) = &pool.patches {
        let whole = counts_line(patches, utf8);
        return match patches.first_key_value() {
            Some((&oldest, &count)) if whole.width() > width && patches.len() > 1 => {
                let others = sentences::with_thousands_separators(pool.row.judged - count);
                format!(
                    "{} +{others} {}",
                    counts_line(&BTreeMap::from([(oldest, count)]), utf8),
                    if oldest.is_some() { "newer" } else { "other" }
                )
            }
            _ => whole,
        };
    }
    let whole = counts_line(&pool.row.kubelets, utf8);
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
    let most = counts_line(&BTreeMap::from([(*minor, *count)]), utf8);
    let short = format!("{most} +{} {word}", sentences::with_thousands_separators(others));
    if short.width() < whole.width() {
        short
    } else {
        whole
    }
}

/// The minors without their counts: "1.31, 1.34". More than two become a range: "1.31–1.34".
pub(super) fn minors_text(counts: &BTreeMap<Option<Minor>, usize>) -> String {
    let mut names: Vec<String> = counts.keys().flatten().map(Minor::to_string).collect();
    if let [oldest, _, .., newest] = &names[..] {
        names = vec![format!("{oldest}–{newest}")];
    }
    names.extend(counts.contains_key(&None).then(|| version_label::<Minor>(None)));
    names.join(", ")
}

/// Draws a line for each minor, with a bar for its share of `width`.
pub(super) fn bar_lines(counts: &BTreeMap<Option<Minor>, usize>, width: usize, utf8: bool) -> Vec<String> {
    let all: usize = counts.values().sum();
    let bar = if utf8 { "█" } else { "#" };
    let line = |(minor, count): (&Option<Minor>, &usize)| {
        let length = (count * width).div_ceil(all.max(1));
        format!(
            "{:5} {} {}",
            version_label(*minor),
            bar.repeat(length),
            sentences::of(*count, all, "node")
        )
    };
    counts.iter().map(line).collect()
}

fn version_label<V: ToString>(minor: Option<V>) -> String {
    minor.map_or_else(|| "?".to_owned(), |minor| minor.to_string())
}
