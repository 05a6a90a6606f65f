//! A blocked cluster whose dump has lost, joined, cut or marked lines is never ready, unless nothing shows the loss.

use kubectl_skew::{Options, Snapshot, Verdict, judge};
use proptest::prelude::*;

use crate::support::objects::{kube_proxy, list, node, pod};
use crate::support::random;
use crate::support::zip::plain_zip;

const NAMES: [&str; 4] = ["cp-1", "gpu-1", "ip-10-0-0-7.ec2.internal", "web-2"];
const MARKS: [&str; 7] = [
    "...",
    "[...]",
    "# ...",
    "<snip>",
    "[output truncated]",
    "(3 more nodes)",
    "--More--",
];

#[derive(Clone, Copy, Debug)]
enum Form {
    Table,
    WideTable,
    /// As a web page shows it.
    SpacedTable,
    Json,
    Yaml,
    YamlStream,
}

#[derive(Clone, Copy, Debug)]
enum Damage {
    Lose,
    Join,
    /// The rest of the line is lost, or that of the whole text.
    CutLine(prop::sample::Index),
    CutText(prop::sample::Index),
    Mark(&'static str),
}

/// A line, and whether it is or stands for a part of the node that blocks.
#[derive(Debug)]
struct Line {
    text: String,
    is_trace: bool,
}

fn version(name: &str, blocker: &str) -> &'static str {
    if name == blocker { "v1.32.9" } else { "v1.35.2" }
}

fn lines(form: Form, blocker: &str) -> Vec<Line> {
    let (head, foot) = match form {
        Form::Table | Form::SpacedTable => ("NAME   STATUS   ROLES   AGE   VERSION", ""),
        Form::WideTable => (
            "NAME   STATUS   ROLES   AGE   VERSION   INTERNAL-IP   EXTERNAL-IP   OS-IMAGE   KERNEL-VERSION   CONTAINER-RUNTIME",
            "",
        ),
        Form::Json => (
            "{\n\"apiVersion\": \"v1\",\n\"items\": [",
            "],\n\"kind\": \"List\"\n}",
        ),
        Form::Yaml => ("apiVersion: v1\nitems:", "kind: List"),
        Form::YamlStream => ("", ""),
    };
    let text = |name: &str| {
        let version = version(name, blocker);
        let object = node(name, version).json;
        let yaml = || serde_saphyr::to_string(&object).unwrap();
        match form {
            Form::Table => format!("{name}   Ready   worker   41d   {version}"),
            Form::SpacedTable => format!("{name}   Ready      41d   {version}"),
            Form::WideTable => format!(
                "{name}   Ready   <none>   41d   {version}   192.0.2.1   <none>   Debian 12   6.1.0   containerd://2.1.4"
            ),
            Form::Json => format!("{object:#}{}", if name == NAMES[3] { "" } else { "," }),
            Form::Yaml => format!("- {}", yaml().trim_end().replace('\n', "\n  ")),
            Form::YamlStream => yaml(),
        }
    };
    let mut parts = vec![(head.to_owned(), false)];
    for name in NAMES {
        parts.extend(matches!(form, Form::YamlStream).then(|| ("---".to_owned(), false)));
        parts.push((text(name), name == blocker));
    }
    parts.push((foot.to_owned(), false));
    let lines = parts.iter().flat_map(|(text, is_trace)| {
        text.lines().map(|text| Line {
            text: text.to_owned(),
            is_trace: *is_trace,
        })
    });
    lines.collect()
}

/// Damages a line, and returns whether the text still ends with a line break.
fn damage(lines: &mut Vec<Line>, at: usize, damage: Damage) -> bool {
    match damage {
        Damage::Lose => drop(lines.remove(at)),
        Damage::Join if at + 1 < lines.len() => {
            let next = lines.remove(at + 1);
            lines[at].text.extend([" ", &next.text]);
            lines[at].is_trace |= next.is_trace;
        }
        Damage::Join => return false,
        Damage::CutLine(length) | Damage::CutText(length) => {
            let line = &mut lines[at].text;
            line.truncate(1 + length.index(line.len()));
            if matches!(damage, Damage::CutText(_)) {
                lines.truncate(at + 1);
                return false;
            }
        }
        Damage::Mark(mark) => mark.clone_into(&mut lines[at].text),
    }
    true
}

fn text(form: Form, lines: &[Line]) -> String {
    let lines: Vec<&str> = lines.iter().map(|line| line.text.as_str()).collect();
    lines.join(if matches!(form, Form::SpacedTable) {
        "\n\n"
    } else {
        "\n"
    })
}

/// The verdict for these nodes with their pods and the server's version; `None` if they are refused.
fn verdict(nodes: &str, has_proxies: bool, is_packed: bool) -> Option<Verdict> {
    let mut pods = vec![pod("coredns", NAMES[0], "coredns", "coredns:v1.12.4")];
    pods.extend(
        NAMES
            .iter()
            .filter(|_| has_proxies)
            .map(|name| kube_proxy(name, "v1.34.1")),
    );
    let (pods, version) = (list(&pods).to_string(), "Server Version: v1.35.3\n");
    let directory = tempfile::tempdir().unwrap();
    let files = [("nodes", nodes), ("pods.json", &pods), ("version.txt", version)];
    let options = Options::new().target("1.36".parse().unwrap());
    let snapshot = if is_packed {
        Snapshot::from_reader(plain_zip(&files).as_slice(), &options)
    } else {
        let paths = files.map(|(name, text)| {
            let path = directory.path().join(name);
            std::fs::write(&path, text).unwrap();
            path
        });
        Snapshot::from_paths(paths, &options)
    };
    Some(judge(snapshot.ok()?, &options).unwrap().verdict)
}

const FORMS: [Form; 6] = [
    Form::Table,
    Form::WideTable,
    Form::SpacedTable,
    Form::Json,
    Form::Yaml,
    Form::YamlStream,
];

#[test]
fn without_damage_only_the_old_node_blocks() {
    for form in FORMS {
        for (has_proxies, is_packed) in [(true, false), (false, true)] {
            let whole = |blocker| {
                verdict(
                    &(text(form, &lines(form, blocker)) + "\n"),
                    has_proxies,
                    is_packed,
                )
            };
            assert_eq!(whole("gpu-1"), Some(Verdict::Blocked), "{form:?}");
            assert_eq!(whole("none"), Some(Verdict::Ready), "{form:?}");
        }
    }
}

#[test]
fn a_row_that_was_cut_anywhere_and_joined_to_the_one_above_is_never_ready() {
    let row = "gpu-1   Ready   worker   2y41d   v1.31.2";
    for length in 1..=row.len() {
        let table = format!(
            "NAME   STATUS   ROLES   AGE   VERSION\ncp-1   Ready   worker   41d   v1.35.2 {}\n",
            &row[..length]
        );
        assert_ne!(verdict(&table, false, false), Some(Verdict::Ready), "{table}");
    }
}

fn damages() -> impl Strategy<Value = Damage> {
    prop_oneof![
        Just(Damage::Lose),
        Just(Damage::Join),
        any::<prop::sample::Index>().prop_map(Damage::CutLine),
        any::<prop::sample::Index>().prop_map(Damage::CutText),
        prop::sample::select(MARKS.to_vec()).prop_map(Damage::Mark),
    ]
}

proptest! {
    #![proptest_config(random::config(400))]

    /// kube-proxies show every loss. Without them, only what is left of the node's own lines can.
    #[test]
    fn a_blocked_cluster_with_damaged_lines_is_never_ready(
        form in prop::sample::select(FORMS.to_vec()),
        blocker in prop::sample::select(NAMES.to_vec()),
        mut damages in prop::collection::vec((any::<prop::sample::Index>(), damages()), 1..5),
        has_proxies: bool,
        is_packed: bool,
    ) {
        // A third damage, or a cut of a mark or of two joined rows, can remove the last trace of another damage.
        damages.truncate(if has_proxies { 4 } else { 2 });
        damages.sort_by_key(|(_, damage)| (matches!(damage, Damage::Join), matches!(damage, Damage::Mark(_))));
        let (mut lines, mut is_ended) = (lines(form, blocker), true);
        for (at, one) in damages {
            if !lines.is_empty() {
                let at = at.index(lines.len());
                is_ended &= damage(&mut lines, at, one);
            }
        }
        let damaged = text(form, &lines) + if is_ended { "\n" } else { "" };
        if has_proxies || lines.iter().any(|line| line.is_trace) {
            prop_assert_ne!(verdict(&damaged, has_proxies, is_packed), Some(Verdict::Ready), "\n{}", damaged);
        }
    }
}
