//! Shortens the names of clusters, so that no two look alike.

use std::collections::BTreeMap;

use unicode_width::UnicodeWidthStr as _;

/// What divides the parts of a context's name or a path, and the words of those parts.
const PARTS: &[char] = &[':', '/', '\\', '_', '@'];
const WORDS: &[char] = &[':', '/', '\\', '_', '@', '-', '.'];

/// The names within `width`. If even the words that differ do not fit, a name ends in the number of its row.
pub(super) fn within(names: &[String], width: usize, dots: &str) -> Vec<String> {
    let brief = without_shared_parts(names, width, dots);
    let mut shown: Vec<String> = brief.iter().map(|name| shortened(name, width, dots)).collect();
    for mut rows in alike(&shown) {
        rows.retain(|row| shown[*row] != names[*row]);
        for (row, name) in differing(names, &rows, WORDS, dots) {
            shown[row] = shortened(&name, width, dots);
        }
    }
    for row in alike(&shown).concat() {
        if shown[row] != names[row] {
            let number = format!(" #{}", row + 1);
            shown[row] = shortened(&brief[row], width.saturating_sub(number.len()), dots) + &number;
        }
    }
    shown
}

/// Names of one form, such as the ARNs of EKS, lose the parts that they share if one of them is wider than `width`.
pub(super) fn without_shared_parts(names: &[String], width: usize, dots: &str) -> Vec<String> {
    let mut brief = names.to_vec();
    for rows in grouped(names.iter().map(|name| name.matches(PARTS).collect::<String>())) {
        if rows.len() > 1 && rows.iter().any(|row| names[*row].width() > width) {
            for (row, name) in differing(names, &rows, PARTS, dots) {
                brief[row] = name;
            }
        }
    }
    brief
}

/// The names of these rows, with dots for the parts that all have in the same place. The last part always stays.
fn differing(names: &[String], rows: &[usize], ends: &[char], dots: &str) -> Vec<(usize, String)> {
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
fn alike(shown: &[String]) -> Vec<Vec<usize>> {
    grouped(shown.iter()).filter(|rows| rows.len() > 1).collect()
}

fn grouped<K: Ord>(keys: impl Iterator<Item = K>) -> impl Iterator<Item = Vec<usize>> {
    let mut groups: BTreeMap<K, Vec<usize>> = BTreeMap::new();
    for (row, key) in keys.enumerate() {
        groups.entry(key).or_default().push(row);
    }
    groups.into_values()
}

/// Shortens a text in the middle.
pub(crate) fn shortened(cell: &str, width: usize, dots: &str) -> String {
    if cell.width() <= width {
        return cell.to_owned();
    }
    let room = width.saturating_sub(dots.width());
    let head = taken(cell.chars(), room / 3);
    let tail: String = taken(cell.chars().rev(), room - head.width())
        .chars()
        .rev()
        .collect();
    format!("{head}{dots}{tail}")
}

fn taken(chars: impl Iterator<Item = char>, columns: usize) -> String {
    let mut text = String::new();
    for c in chars {
        text.push(c);
        if text.width() > columns {
            text.pop();
            break;
        }
    }
    text
}
