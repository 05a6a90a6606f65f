//! Shortens the names of clusters, so that no two look alike.

use unicode_width::UnicodeWidthStr as _;

use crate::lists::group_by_key_in_first_seen_order;
use crate::render::shortened::shorten_in_middle;

/// The characters at which a context's name or a file path is split, to find the parts that several names share. `WORDS`
/// adds `-` and `.` to them.
const PARTS: &[char] = &[':', '/', '\\', '_', '@'];
const WORDS: &[char] = &[':', '/', '\\', '_', '@', '-', '.'];

/// Shortens the names of clusters to `width`. If even the words that differ do not fit, a name ends in the number of
/// its row.
pub(crate) fn shorten_names_to_width(names: &[String], width: usize, ellipsis: &str) -> Vec<String> {
    let brief = abbreviate_shared_name_parts(names, width, ellipsis);
    let mut shown: Vec<String> = brief
        .iter()
        .map(|name| shorten_in_middle(name, width, ellipsis))
        .collect();
    for mut rows in index_groups_of_duplicates(&shown) {
        rows.retain(|row| shown[*row] != names[*row]);
        for (row, name) in indexed_names_without_shared_parts(names, &rows, WORDS, ellipsis) {
            shown[row] = shorten_in_middle(&name, width, ellipsis);
        }
    }
    for row in index_groups_of_duplicates(&shown).concat() {
        if shown[row] != names[row] {
            let number = format!(" #{}", row + 1);
            shown[row] =
                shorten_in_middle(&brief[row], width.saturating_sub(number.len()), ellipsis) + &number;
        }
    }
    shown
}

/// Removes the parts that names of the same form share, if one of them is wider than `width`. An ARN of EKS keeps the
/// name of its cluster, and the region or the account only where two clusters would otherwise look alike.
pub(super) fn abbreviate_shared_name_parts(names: &[String], width: usize, ellipsis: &str) -> Vec<String> {
    let mut brief = names.to_vec();
    let form = |name: &String| {
        (
            region_account_cluster_of_eks_arn(name).is_some(),
            name.matches(PARTS).collect::<String>(),
        )
    };
    for (_, rows) in group_by_key_in_first_seen_order(names.iter().map(form).zip(0..)) {
        if rows.iter().all(|row| names[*row].width() <= width) {
            continue;
        }
        let arns: Vec<_> = rows
            .iter()
            .filter_map(|row| region_account_cluster_of_eks_arn(&names[*row]))
            .collect();
        if arns.is_empty() && rows.len() > 1 {
            for (row, name) in indexed_names_without_shared_parts(names, &rows, PARTS, ellipsis) {
                brief[row] = name;
            }
        }
        // The number of further contexts may follow a name.
        let clusters = arns.iter().map(|[.., cluster]| cluster.split(' ').next());
        for (_, same) in group_by_key_in_first_seen_order(clusters.zip(0..)) {
            let regions =
                group_by_key_in_first_seen_order(same.iter().map(|at: &usize| (arns[*at][0], ()))).len();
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
                    .flat_map(|part| [ellipsis, part])
                    .collect();
            }
        }
    }
    brief
}

/// The region, the account and the cluster name in the ARN of an EKS cluster. `None` if `name` is no such ARN.
fn region_account_cluster_of_eks_arn(name: &str) -> Option<[&str; 3]> {
    match name.split(':').collect::<Vec<_>>()[..] {
        ["arn", _, "eks", region, account, cluster] => {
            Some([region, account, cluster.strip_prefix("cluster/")?])
        }
        _ => None,
    }
}

/// Abbreviates the names at `name_indexes`, and returns each with its index. A name is split at `separators`, and
/// `ellipsis` replaces the parts that all have in the same position. The last part always stays.
fn indexed_names_without_shared_parts(
    names: &[String],
    name_indexes: &[usize],
    separators: &[char],
    ellipsis: &str,
) -> Vec<(usize, String)> {
    let all: Vec<Vec<&str>> = name_indexes
        .iter()
        .map(|row| names[*row].split_inclusive(separators).collect())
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
            } else if !name.ends_with(ellipsis) {
                // The dots replace the separator too.
                name.pop();
                name.push_str(ellipsis);
            }
        }
        name
    };
    name_indexes.iter().copied().zip(all.iter().map(brief)).collect()
}

/// The indexes of the names that occur more than once, in one group for each such name.
fn index_groups_of_duplicates(shown_names: &[String]) -> Vec<Vec<usize>> {
    let groups = group_by_key_in_first_seen_order(shown_names.iter().zip(0..))
        .into_iter()
        .map(|(_, rows)| rows);
    groups.filter(|rows| rows.len() > 1).collect()
}
