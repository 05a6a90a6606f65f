//! Texts for numbers and lists: counts with a noun, thousands with separators, and shortened lists of names.

/// A number with its noun: `1 node`, `5,000 nodes`, `2 kube-proxies`.
pub(crate) fn count_with_noun(number: usize, noun: &str) -> String {
    format!(
        "{} {}",
        with_thousands_separators(number),
        singular_or_plural(number, noun)
    )
}

/// A part of a total: `9 of 17 nodes`. If the total is one, only `1 node`.
pub fn of(number: usize, all: usize, noun: &str) -> String {
    if all <= 1 {
        count_with_noun(number, noun)
    } else {
        format!(
            "{} of {}",
            with_thousands_separators(number),
            count_with_noun(all, noun)
        )
    }
}

/// A number of further things: `1 more node`, `4,000 more nodes`.
pub(crate) fn n_more_phrase(number: usize, noun: &str) -> String {
    format!(
        "{} more {}",
        with_thousands_separators(number),
        singular_or_plural(number, noun)
    )
}

fn singular_or_plural(number: usize, noun: &str) -> String {
    match (number, noun.strip_suffix("xy")) {
        (1, _) => noun.to_owned(),
        (_, Some(stem)) => format!("{stem}xies"),
        (_, None) => format!("{noun}s"),
    }
}

/// A whole number with separators for thousands.
pub(crate) fn with_thousands_separators(number: impl ToString + Copy) -> String {
    let digits = number.to_string();
    let mut grouped = String::with_capacity(digits.len() + digits.len() / 3);
    for (place, digit) in digits.chars().enumerate() {
        if place > 0 && (digits.len() - place).is_multiple_of(3) {
            grouped.push(',');
        }
        grouped.push(digit);
    }
    grouped
}

/// Lists about `at_most` names, and counts the others: "a, b and 3 more".
pub fn names(names: &[impl AsRef<str>], at_most: usize) -> String {
    let shown = names.iter().take(how_many_items_to_show(names.len(), at_most));
    list(shown.map(AsRef::as_ref), names.len())
}

/// How many of `total` items a list shows. A single item beyond `at_most` is shown too, since "and 1 more" saves
/// nothing. A limit of one is exact, because the verdict line for programs has "nodes.json and 1 more".
pub(crate) fn how_many_items_to_show(total: usize, at_most: usize) -> usize {
    if at_most > 1 && total.saturating_sub(at_most) == 1 {
        total
    } else {
        total.min(at_most)
    }
}

/// Joins the `shown` items, and counts the rest of `total`: "a, b and 3 more".
pub fn list<'a>(shown: impl Iterator<Item = &'a str>, total: usize) -> String {
    let shown: Vec<&str> = shown.collect();
    let list = shown.join(", ");
    match total - shown.len() {
        0 => list,
        rest => format!("{list} and {} more", with_thousands_separators(rest)),
    }
}

/// Joins the parts as in a sentence: "a", "a and b", "a, b and c".
pub(super) fn join_with_and(parts: &[impl AsRef<str>]) -> String {
    match parts {
        [first @ .., last] if !first.is_empty() => {
            format!("{} and {}", names(first, usize::MAX), last.as_ref())
        }
        _ => names(parts, 1),
    }
}

/// Ascending numbers, with ranges: `2`, `2, 4`, `2–4`.
pub(crate) fn numbers_as_ranges(numbers: &[usize]) -> String {
    let mut runs: Vec<(usize, usize)> = Vec::new();
    for number in numbers {
        match runs.last_mut() {
            Some((_, end)) if *end + 1 == *number => *end = *number,
            _ => runs.push((*number, *number)),
        }
    }
    let run = |(start, end): &(usize, usize)| match end - start {
        0 => start.to_string(),
        1 => format!("{start}, {end}"),
        _ => format!("{start}–{end}"),
    };
    runs.iter().map(run).collect::<Vec<_>>().join(", ")
}

/// An age in words, in its largest useful unit: "3 hours ago".
pub(crate) fn age_phrase(seconds: i64) -> String {
    let seconds = seconds.max(0);
    let (number, unit) = match seconds {
        0..120 => (seconds, "second"),
        120..7_200 => (seconds / 60, "minute"),
        7_200..172_800 => (seconds / 3_600, "hour"),
        _ => (seconds / 86_400, "day"),
    };
    let number = usize::try_from(number).unwrap_or(usize::MAX);
    format!("{} ago", count_with_noun(number, unit))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_set_apart_by_thousands() {
        for (number, text) in [(0, "0"), (999, "999"), (1_000, "1,000"), (5_000_000, "5,000,000")] {
            assert_eq!(with_thousands_separators(number), text);
        }
        assert_eq!(count_with_noun(1, "node"), "1 node");
        assert_eq!(count_with_noun(0, "step"), "0 steps");
        assert_eq!(count_with_noun(2, "kube-proxy"), "2 kube-proxies");
        assert_eq!(of(9, 5_000, "node"), "9 of 5,000 nodes");
        assert_eq!(of(1, 1, "kubelet"), "1 kubelet");
    }

    #[test]
    fn runs_of_numbers_are_spans() {
        for (given, text) in [
            (&[2][..], "2"),
            (&[2, 3], "2, 3"),
            (&[2, 3, 4, 7], "2–4, 7"),
            (&[], ""),
        ] {
            assert_eq!(numbers_as_ranges(given), text);
        }
    }

    #[test]
    fn names_are_cut_with_their_number_and_never_silently() {
        assert_eq!(names(&["a", "b"], 2), "a, b");
        assert_eq!(names(&["a", "b", "c"], 2), "a, b, c");
        assert_eq!(names(&["a", "b", "c", "d"], 2), "a, b and 2 more");
        assert_eq!(names(&["a", "b"], 1), "a and 1 more");
    }
}
