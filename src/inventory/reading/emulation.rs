//! The minor that a component emulates, from `--emulated-version` in its arguments or from `/version`.

use crate::inventory::version::Minor;

const FLAG: &str = "--emulated-version";

/// The emulated version in a component's arguments.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum EmulationFlag {
    /// There is no `--emulated-version`, so the component behaves as the version of its binary.
    Absent,
    Minor(Minor),
    /// The flag has a value that is not a literal version, such as an environment variable.
    Unread,
}

impl EmulationFlag {
    /// The minor that `--emulated-version` names; `None` if the flag is absent or its value cannot be read.
    pub(super) fn minor(self) -> Option<Minor> {
        match self {
            Self::Minor(minor) => Some(minor),
            Self::Absent | Self::Unread => None,
        }
    }
}

/// The emulated minor in the command and arguments of a component. The flag accepts `1.36` or `kube=1.36`, also in a
/// comma-separated list with other components, in the same argument or the next one.
pub(super) fn find_emulation_flag<'a>(mut words: impl Iterator<Item = &'a str>) -> EmulationFlag {
    let mut asked = EmulationFlag::Absent;
    while let Some(word) = words.next() {
        let value = match word.strip_prefix(FLAG) {
            Some("") => words.next(),
            Some(rest) => rest.strip_prefix('='),
            None => None,
        };
        // If the flag is given twice, the last one counts.
        if let Some(value) = value {
            asked = parse_emulated_version_value(value);
        }
    }
    asked
}

fn parse_emulated_version_value(value: &str) -> EmulationFlag {
    let mut versions = value
        .trim_matches(|c| matches!(c, '"' | '\''))
        .split(',')
        .filter_map(|part| match part.split_once('=') {
            Some(("kube", version)) => Some(version),
            Some(_) => None,
            None => Some(part),
        })
        .filter(|version| !version.is_empty())
        .peekable();
    if versions.peek().is_none() {
        return EmulationFlag::Absent;
    }
    let minor = versions.find_map(|version| {
        let version = version.strip_prefix('v').unwrap_or(version);
        let (major, minor) = version.split_once('.')?;
        parse_minor(major, minor)
    });
    minor.map_or(EmulationFlag::Unread, EmulationFlag::Minor)
}

/// A minor from the major and minor of `/version`, which are strings; the minor may end in a `+`.
pub(super) fn parse_minor(major: &str, minor: &str) -> Option<Minor> {
    let digits = minor
        .find(|c: char| !c.is_ascii_digit())
        .map_or(minor, |end| &minor[..end]);
    (major == "1")
        .then(|| digits.parse().ok().map(Minor::new))
        .flatten()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::inventory::observed::ObservedContainer;

    fn flag_in_arguments(arguments: &[&str]) -> EmulationFlag {
        let container = ObservedContainer {
            arguments: arguments.iter().map(|a| (*a).to_owned()).collect(),
            ..ObservedContainer::default()
        };
        find_emulation_flag(container.argument_words())
    }

    #[test]
    fn every_way_to_write_the_flag_is_read() {
        for arguments in [
            &["kube-apiserver", "--emulated-version=1.36"][..],
            &["--emulated-version", "1.36"],
            &["--emulated-version=kube=1.36"],
            &["--emulated-version", "kube=1.36"],
            &["--emulated-version=other=2.1,kube=1.36"],
            &["--emulated-version=v1.36"],
            &["--emulated-version=1.30", "--emulated-version=1.36"],
            &[
                "/bin/sh",
                "-c",
                "exec kube-apiserver --v=2 --emulated-version=\"1.36\" 2>&1",
            ],
        ] {
            assert_eq!(
                flag_in_arguments(arguments),
                EmulationFlag::Minor(Minor::new(36)),
                "{arguments:?}"
            );
        }
    }

    #[test]
    fn what_does_not_ask_to_emulate_is_not_taken_for_it() {
        for arguments in [
            &[][..],
            &["--emulated-version"],
            &["--emulated-version="],
            &["--emulated-version=other=1.36"],
            &["--emulated-version-x=1.36"],
            &["--emulation-forward-compatible=true"],
            &["--min-compatibility-version=1.35"],
        ] {
            assert_eq!(
                flag_in_arguments(arguments),
                EmulationFlag::Absent,
                "{arguments:?}"
            );
        }
    }

    #[test]
    fn what_is_no_version_is_not_taken_for_no_emulation() {
        for arguments in [
            &["--emulated-version=2.36"][..],
            &["--emulated-version=$(EMULATED_VERSION)"],
            &["--emulated-version", "kube=latest"],
            &["--emulated-version=1.36", "--emulated-version=${VERSION}"],
        ] {
            assert_eq!(
                flag_in_arguments(arguments),
                EmulationFlag::Unread,
                "{arguments:?}"
            );
        }
    }

    #[test]
    fn numbers_of_a_version_answer_may_bear_a_plus() {
        assert_eq!(parse_minor("1", "27+"), Some(Minor::new(27)));
        assert_eq!(parse_minor("1", ""), None);
        assert_eq!(parse_minor("", ""), None);
        assert_eq!(parse_minor("2", "1"), None);
        assert_eq!(parse_minor("1", "99999999"), None);
    }
}
