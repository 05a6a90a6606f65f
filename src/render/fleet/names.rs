//! Shortens the names of clusters, so that no two look alike.

use unicode_width::UnicodeWidthStr as _;

use crate::lists::grouped;
use crate::render::shortened::shortened;

/// The characters that divide a context's name or a path into parts. `WORDS` also divides those parts into words.
const PARTS: &[char] = &[':', '/', '\\', '_', '@'];
const WORDS: &[char] = &[':', '/', '\\', '_', '@', '-', '.'];

/// Shortens the names of clusters to `width`. If even the words that differ do not fit, a name ends in the number of
/// its row.
pub(crate) fn shorten_names_to_width(names: &[String], width: usize, dots: &str) -> Vec<String> {
    let brief = without_shared_parts(names, width, dots);
    let mut shown: Vec<String> = brief.iter().map(|name| shortened(name, width, dots)).collect();
    for mut rows in rows_with_equal_text(&shown) {
        rows.retain(|row| shown[*row] != names[*row]);
        for (row, name) in keep_differing_parts(names, &rows, WORDS, dots) {
            shown[row] = shortened(&name, width, dots);
        }
    }
    for row in rows_with_equal_text(&shown).concat() {
        if shown[row] != names[row] {
            let number = format!(" #{}", row + 1);
            shown[row] = shortened(&brief[row], width.saturating_sub(number.len()), dots) + &number;
        }
    }
    shown
}

/// Removes the parts that names of the same form share, if one of them is wider than `width`. An ARN of EKS keeps the
/// name of its cluster, and the region or the account only where two clusters would otherwise look alike.
pub(super) fn without_shared_parts(names: &[String], width: usize, dots: &str) -> Vec<String> {
    let mut brief = names.to_vec();
    let form = |name: &String| {
        (
            parse_eks_arn(name).is_some(),
            name.matches(PARTS).collect::<String>(),
        )
    };
    for (_, rows) in grouped(names.iter().map(form).zip(0..)) {
        if rows.iter().all(|row| names[*row].width() <= width) {
            continue;
        }
        let arns: Vec<_> = rows
            .iter()
            .filter_map(|row| parse_eks_arn(&names[*row]))
            .collect();
        if arns.is_empty() && rows.len() > 1 {
            for (row, name) in keep_differing_parts(names, &rows, PARTS, dots) {
                brief[row] = name;
            }
        }
        // The number of further contexts may follow a name.
        let clusters = arns.iter().map(|[.., cluster]| cluster.split(' ').next());
        for (_, same) in grouped(clusters.zip(0..)) {
            let regions = grouped(same.iter().map(|at: &usize| (arns[*at][0], ()))).len();
            for at in &same {
                let [region, account, cluster] = arns[*at];
                let parts = [
                    (regions > 1).then_some(region),
                    (regions < same.len()).then_some(account),
                    Some(cluster),
                ];
                brief[rows[*at]] = parts
                    .into_iter()
                    .flatten()
                    .flat_map(|part| [dots, part])
                    .collect();
            }
        }
    }
    brief
}

/// The region, the account and the cluster of an ARN.
fn parse_eks_arn(name: &str) -> Option<[&str; 3]> {
    match name.split(':').collect::<Vec<_>>()[..] {
        ["arn", _, "eks", region, account, cluster] => {
            Some([region, account, cluster.strip_prefix("cluster/")?])
        }
        _ => None,
    }
}

/// The names of these rows, with dots for the parts that all have in the same place. The last part always stays.
fn keep_differing_parts(names: &[String], rows: &[usize], ends: &[char], dots: &str) -> Vec<(usize, String)> {
    let all: Vec<Vec<&str>> = rows
        .iter()
        .map(|row| names[*row].split_inclusive(ends).collect())
        .collect();
    let is_shared = |at: usize| {
        all.iter()
            .all(|parts| at + 1 < parts.len() && parts[at] == all[0][at])
    };
    let shared: Vec<bool> = (0..all.first().map_or(0, Vec::len)).map(is_shared).collect();
    let brief = |parts: &Vec<&str>| {
        let mut name = String::new();
        for (at, part) in parts.iter().enumerate() {
            if shared.get(at) != Some(&true) {
                name.push_str(part);
            } else if !name.ends_with(dots) {
                // The dots replace the separator too.
                name.pop();
                name.push_str(dots);
            }
        }
        name
    };
    rows.iter().copied().zip(all.iter().map(brief)).collect()
}

/// The groups of rows that show the same text.
fn rows_with_equal_text(shown: &[String]) -> Vec<Vec<usize>> {
    let groups = grouped(shown.iter().zip(0..)).into_iter().map(|(_, rows)| rows);
    groups.filter(|rows| rows.len() > 1).collect()
}
