//! Tests of several dumps, each as a cluster of its own.

use serde_json::Value;

use crate::cli::command::{Ran, command, on_dump, skew};
use crate::support::objects::{
    control_plane_node, control_plane_pod, gke_kube_proxy, kube_proxy, list, node, pod,
};

fn dump(name: &str) -> String {
    crate::cli::command::dump(&format!("{name}.json"))
}

/// A blocked cluster, a ready one, and a missing file.
fn three(more: &[&str]) -> Ran {
    let (blocked, fine) = (dump("blocked"), dump("fine"));
    let words = ["-f", &fine, "-f", "no-such-dump.json", "-f", &blocked, "--each"];
    skew(words.iter().chain(more))
}

#[test]
fn a_ready_cluster_whose_control_plane_is_down_stands_first_and_says_so() {
    let folder = tempfile::tempdir().unwrap();
    for (name, down) in [("a-healthy", 0), ("b-down", 2)] {
        let mut objects = Vec::new();
        for number in 0..3 {
            let mut host = control_plane_node(&format!("cp-{number}"), "v1.35.6");
            if number < down {
                host[0] = host[0].clone().switched_off();
            }
            objects.extend(host);
        }
        std::fs::write(
            folder.path().join(format!("{name}.json")),
            list(&objects).to_string(),
        )
        .unwrap();
    }
    let printed = |format| {
        let words = [
            "--each",
            "-f",
            "a-healthy.json",
            "-f",
            "b-down.json",
            "-t",
            "1.36",
            "-o",
            format,
        ];
        let ran = Ran::of(command(words).current_dir(&folder).output().unwrap());
        ran.ends(0);
        ran.stdout.replace('\\', "")
    };
    for format in ["table", "markdown", "html"] {
        let text = printed(format);
        let [down, but, healthy] =
            ["b-down", "by version skew, but", "a-healthy"].map(|it| text.find(it).unwrap());
        assert!(down < but && but < healthy, "{text}");
        // Only Markdown and HTML repeat it, in their list of all verdicts.
        let times = if format == "table" { 1 } else { 2 };
        assert_eq!(text.matches("by version skew, but").count(), times, "{text}");
    }
    let csv = printed("csv");
    assert!(csv.find("a-healthy") < csv.find("b-down"), "{csv}");
}

#[test]
fn each_dump_is_a_row_with_the_worst_first_and_one_that_cannot_be_read_is_a_row_too() {
    let ran = three(&["--target", "1.37"]);
    ran.ends(2);
    let rows: Vec<&str> = ran
        .stdout
        .lines()
        .filter(|line| line.contains(".json  "))
        .collect();
    assert_eq!(rows.len(), 3, "{}", ran.stdout);
    for (row, (name, verdict)) in rows.iter().zip([
        ("blocked.json", " blocked "),
        ("no-such-dump.json", " not judged "),
        ("fine.json", " ready "),
    ]) {
        assert!(row.contains(name) && row.contains(verdict), "{row}");
    }
    assert!(
        ran.stdout
            .starts_with("3 clusters for 1.37: 1 blocked, 1 ready, 1 not judged\n"),
        "{}",
        ran.stdout
    );
    assert!(
        ran.stderr.contains("no-such-dump.json cannot be read"),
        "{}",
        ran.stderr
    );
    assert!(
        ran.stdout.contains("\n  no-such-dump.json cannot be read"),
        "{}",
        ran.stdout
    );
    for format in ["table", "markdown"] {
        let has_report = |more: &[&str]| {
            let page = three(&[&["--target", "1.37", "-o", format], more].concat()).stdout;
            page.contains("version-skew/kubelet-post-upgrade")
        };
        assert!(has_report(&["--details"]) && !has_report(&[]), "{format}");
    }
    let lines = three(&["--target", "1.37", "-q"]).stdout;
    assert_eq!(lines.lines().count(), 3, "{lines}");
    assert!(lines.contains("no-such-dump.json: NOT JUDGED"), "{lines}");
}

/// The strictest published schema for such reports.
#[test]
fn the_suites_of_many_clusters_meet_the_schema_of_their_readers() {
    let schema = crate::support::junit::schema();
    let schema = uppsala::parse(&schema).unwrap();
    let schema = uppsala::XsdValidator::from_schema(&schema).unwrap();
    let text = three(&["--target", "1.37", "-o", "junit"]).stdout;
    let errors = schema.validate(&uppsala::parse(&text).unwrap());
    assert!(errors.is_empty(), "{errors:?}");
    assert_eq!(text.matches("<testsuite ").count(), 3, "{text}");
}

#[test]
fn a_choice_of_rows_that_the_list_ignores_is_a_warning() {
    for (flag, named) in [("-l pool/gpu", "-l pool/gpu"), ("--sort-by version", "--sort-by")] {
        for (more, is_ignored) in [
            ("-o table", true),
            ("--details", false),
            ("--details -o markdown", false),
            ("--details -o html", true),
            ("--details -q", true),
        ] {
            let words: Vec<&str> = flag.split(' ').chain(more.split(' ')).collect();
            let warning = format!("{named} is ignored in the list of clusters");
            assert_eq!(three(&words).stderr.contains(&warning), is_ignored, "{words:?}");
        }
    }
    let alone = |format| skew(["-f", &dump("fine"), "--sort-by", "name", "-o", format]).stderr;
    assert!(alone("json").contains("--sort-by is ignored in the json output"));
    assert_eq!(alone("csv"), "");
}

/// Clusters on 1.34 in files `a` to `e`: healthy, without pods, and with a kubelet at the limit, beyond it, and a
/// scheduler that lags.
fn five(flags: &str) -> String {
    let folder = tempfile::tempdir().unwrap();
    let of = |kubelet, scheduler| {
        vec![
            node("n", kubelet).eks_pool("gpu"),
            node("cp", "v1.34.1").control_plane(),
            control_plane_pod("kube-apiserver", "cp", "v1.34.1"),
            control_plane_pod("kube-controller-manager", "cp", "v1.34.1"),
            control_plane_pod("kube-scheduler", "cp", scheduler),
        ]
    };
    for (name, objects) in [
        ("a", of("v1.34.1", "v1.34.1")),
        ("b", of("v1.33.1", "v1.34.1")[..1].to_vec()),
        ("c", of("v1.31.1", "v1.34.1")),
        ("d", of("v1.30.1", "v1.34.1")),
        ("e", of("v1.34.1", "v1.33.1")),
    ] {
        let version = serde_json::json!({"serverVersion": {"gitVersion": "v1.34.1"}});
        std::fs::write(
            folder.path().join(name),
            format!("{}\n{version}\n", list(&objects)),
        )
        .unwrap();
    }
    let mut command = command("--each -f a b c d e".split(' ').chain(flags.split_whitespace()));
    Ran::of(command.current_dir(&folder).output().unwrap()).stdout
}

#[test]
fn a_row_has_its_last_good_minor_and_below_it_its_cause() {
    let today = [
        ("d", "out today", Some("OUT OF POLICY today: pool gpu")),
        ("b", "≤1.36", Some("UNKNOWN: ")),
        (
            "c",
            "1.34",
            Some("IN POLICY today. Pool gpu (1 node) blocks 1.35"),
        ),
        ("e", "1.34", Some("IN POLICY today. kube-scheduler blocks 1.35")),
        ("a", "1.37", None),
    ];
    let ahead = [
        (
            "c",
            "1.34",
            Some("BLOCKED for 1.35: upgrade pool gpu (1 node) first"),
        ),
        (
            "d",
            "out today",
            Some("BLOCKED for 1.35: upgrade pool gpu (1 node) first"),
        ),
        (
            "e",
            "1.34",
            Some("BLOCKED for 1.35: upgrade kube-scheduler first"),
        ),
        ("b", "≤1.36", Some("UNKNOWN for 1.35: ")),
        ("a", "1.37", None),
    ];
    for (flags, rows) in [("", today), ("-t 1.35", ahead)] {
        let page = five(flags);
        let mut lines = page.lines().skip(3).take_while(|line| !line.is_empty());
        for (name, until, cause) in rows {
            let row = lines.next().unwrap();
            assert!(
                row.starts_with(name) && row.ends_with(&format!("  {until}")),
                "{page}"
            );
            let is_below = |cause| lines.next().unwrap().starts_with(&format!("  {cause}"));
            assert!(cause.is_none_or(is_below), "{page}");
        }
        assert_eq!(lines.next(), None, "{page}");
    }
}

#[test]
fn documents_have_the_worst_first_and_programs_the_order_of_names() {
    for (format, before, after, order) in [
        ("-o markdown", "| `", "` |", "cdeba"),
        ("-o html", "<li>", ": ", "cdeba"),
        ("-o csv", "\n", ",", "abcde"),
        ("-o json", "\"name\": \"", "\"", "abcde"),
        ("-q", "\n", ": ", "abcde"),
    ] {
        let page = format!("\n{}", five(&format!("-t 1.35 {format}")));
        let places = order
            .chars()
            .map(|name| page.find(&format!("{before}{name}{after}")).expect(&page));
        assert!(places.is_sorted(), "{page}");
    }
    assert!(five("-t 1.35 -o html").contains("c: BLOCKED for 1.35: upgrade pool gpu"));
}

#[test]
fn stuck_clusters_come_first_and_those_that_are_only_far_from_the_target_last_among_the_blocked() {
    let folder = tempfile::tempdir().unwrap();
    for (name, kubelet, proxy) in [
        ("a-far", "v1.32.1", "v1.32.1"),
        ("b-old-node", "v1.31.1", "v1.32.1"),
        ("c-old-proxy", "v1.32.1", "v1.31.1"),
        ("d-stuck", "v1.29.1", "v1.32.1"),
    ] {
        let objects = [node("n", kubelet).eks_pool("gpu"), kube_proxy("n", proxy)];
        let version = serde_json::json!({"serverVersion": {"gitVersion": "v1.32.1"}});
        std::fs::write(
            folder.path().join(name),
            format!("{}\n{version}\n", list(&objects)),
        )
        .unwrap();
    }
    for format in ["table", "markdown", "html"] {
        let words = "--each -f a-far b-old-node c-old-proxy d-stuck -t 1.36 -o".split(' ');
        let page = Ran::of(
            command(words.chain([format]))
                .current_dir(&folder)
                .output()
                .unwrap(),
        )
        .stdout;
        assert!(page.contains("4 blocked"), "{page}");
        let places = ["d-stuck", "b-old-node", "c-old-proxy", "a-far"].map(|name| page.find(name).unwrap());
        assert!(places.is_sorted(), "{page}");
    }
}

/// The cells of each row of CSV in these columns, counted from 0. The first row is the header.
fn cells<const N: usize>(sheet: &str, columns: [usize; N]) -> Vec<[String; N]> {
    let mut reader = csv::ReaderBuilder::new()
        .has_headers(false)
        .from_reader(sheet.as_bytes());
    let rows = reader.records().map(Result::unwrap);
    rows.map(|row| columns.map(|at| row[at].to_owned())).collect()
}

#[test]
fn csv_has_an_empty_cell_for_no_value_and_keeps_the_place_of_each_column() {
    assert_eq!(
        cells(&five("-t 1.35 -o csv"), [8, 9, 11]),
        [
            ["target", "blocking pools", "good until"],
            ["1.35", "", "1.37"],
            ["1.35", "", "≤1.36"],
            ["1.35", "gpu", "1.34"],
            ["1.35", "gpu", "out today"],
            ["1.35", "kube-scheduler", "1.34"],
        ]
    );
    let without_target = cells(&three(&["-o", "csv"]).stdout, [2, 4, 8, 9]);
    assert_eq!(
        without_target[0],
        ["policy", "upgrade first", "target", "blocking pools"]
    );
    assert_eq!(without_target[2][1..], ["", "", ""]);
    assert_eq!(without_target[3], ["", "", "", "?"]);
}

#[test]
fn csv_names_every_blocking_pool_and_the_table_only_the_first() {
    let pools = ["a", "b", "c", "d", "e", "f", "g", "h"];
    let mut objects = Vec::from(pools.map(|pool| node(pool, "v1.32.1").eks_pool(pool)));
    objects.push(control_plane_pod("kube-apiserver", "a", "v1.35.1"));
    let shown = |format| on_dump(&objects, &format!("-t 1.36 --each -o {format}")).stdout;
    assert_eq!(cells(&shown("csv"), [9])[1], [pools.join(", ")]);
    assert!(shown("table").contains("  a, b and 6 more  "));
}

#[test]
fn the_nightly_jobs_pass_healthy_clusters_of_mixed_versions() {
    let folder = tempfile::tempdir().unwrap();
    let old = cluster(folder.path(), "web", "v1.32.1", "v1.32.1");
    let new = cluster(folder.path(), "web", "v1.36.1", "v1.36.1");
    for (file, pointer) in [
        ("github", "/jobs/version-skew/env/SKEW_TARGET"),
        ("gitlab", "/version-skew-fleet/variables/SKEW_TARGET"),
        ("tekton", "/spec/params/1/default"),
    ] {
        let path = format!("{}/plugin-manifest/fleet/{file}.yaml", env!("CARGO_MANIFEST_DIR"));
        let job: Value = serde_saphyr::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
        let target = job.pointer(pointer).and_then(Value::as_str).unwrap();
        skew(["--each", "-f", &old, &new, "--target", target]).ends(0);
    }
}

#[test]
fn a_ready_row_has_no_tick_if_its_gate_fails() {
    for format in ["markdown", "html"] {
        let page = |more| five(&format!("-t 1.36 -o {format} {more}"));
        assert!(page("").contains("✓ ready"));
        let failing = page("--fail-on-skip");
        assert!(failing.contains("! ready") && !failing.contains('✓'), "{failing}");
    }
}

#[test]
fn an_item_of_the_list_is_what_a_run_on_it_alone_says() {
    let list: Value = serde_json::from_str(&three(&["--target", "1.37", "-o", "json"]).stdout).unwrap();
    assert_eq!(list["kind"], "SkewReportList");
    assert_eq!(list["exitCode"], 2);
    for (index, name) in ["blocked", "fine"].into_iter().enumerate() {
        let alone = skew(["-f", &dump(name), "--target", "1.37", "-o", "json"]).stdout;
        let alone: Value = serde_json::from_str(&alone).unwrap();
        assert_eq!(list["items"][index], alone, "{name}");
    }
    assert_eq!(list["clusters"][2]["judged"], false);
    assert_eq!(list["items"][2]["verdict"], "unknown");
}

#[test]
fn a_cluster_that_is_there_already_is_done_and_no_gap() {
    let fine = dump("fine");
    let newest: Value = serde_json::from_str(&skew(["-f", &fine, "-o", "json"]).stdout).unwrap();
    let there = newest["controlPlane"]["newest"].as_str().unwrap().to_owned();
    skew(["-f", &fine, "--target", &there]).ends(2);
    let ran = skew(["-f", &fine, "--each", "--target", &there]);
    ran.ends(0);
    assert!(ran.stdout.contains("control plane done"), "{}", ran.stdout);
}

#[test]
fn nothing_passes_with_a_cluster_that_was_not_judged_unless_the_gate_never_fails() {
    three(&["--fail-on", "never"]).ends(0);
    let fine = dump("fine");
    skew([
        "-f",
        &fine,
        "-f",
        "no-such-dump.json",
        "--each",
        "--allow-incomplete",
    ])
    .ends(2);
    skew(["-f", &fine, "--each"]).ends(0);
}

#[test]
fn every_format_for_many_holds_each_cluster_and_the_rest_are_refused() {
    for format in [
        "table", "wide", "json", "yaml", "markdown", "csv", "html", "junit",
    ] {
        let ran = three(&["-o", format, "--target", "1.37"]);
        ran.ends(2);
        for name in ["blocked.json", "fine.json", "no-such-dump.json"] {
            assert!(ran.stdout.contains(name), "{format}: {}", ran.stdout);
        }
    }
    for format in ["sarif", "name", "runbook"] {
        three(&["-o", format]).fails("shows a single cluster; for many use table");
    }
}

#[test]
fn what_names_one_cluster_or_none_is_refused() {
    skew(["--each"]).fails("--each needs dumps: give each by -f");
    skew(["--contexts", "a", "-f", &dump("fine")]).fails("cannot be used together with -f");
    skew(["--contexts", "a", "--context", "b"]).fails("--context names a single cluster");
    skew(["--contexts", "/(/"]).fails("not a regular expression");
    skew(["--contexts", "^"]).fails("the pattern is empty");
    skew(["demo", "--all-contexts"]).fails("kubectl skew demo does not take --all-contexts");
    three(&["--server-version", "1.36"]).fails("--server-version names a single cluster");
}

/// A cluster of one node in the pool `pool`, as a file in `folder`.
fn cluster(folder: &std::path::Path, pool: &str, server: &str, kubelet: &str) -> String {
    let objects = list(&[node("n", kubelet).eks_pool(pool), pod("dns", "n", "dns", "dns")]);
    let version = serde_json::json!({"serverVersion": {"gitVersion": server}});
    let file = folder.join(format!("of-{server}.json"));
    std::fs::write(&file, format!("{objects}\n{version}\n")).unwrap();
    file.display().to_string()
}

#[test]
fn the_words_of_a_shell_pattern_are_clusters_with_their_own_targets_and_blocking_pools() {
    let folder = tempfile::tempdir().unwrap();
    let old = cluster(folder.path(), "gpu", "v1.34.1", "v1.31.0");
    let new = cluster(folder.path(), "web", "v1.36.1", "v1.36.0");
    let rows = |target: &str| -> Vec<Vec<String>> {
        let page = skew(["--each", "-f", &old, &new, "--target", target]).stdout;
        let cells = |line: &str| {
            let cells = line.split("  ").map(str::trim).filter(|cell| !cell.is_empty());
            cells.skip(1).map(str::to_owned).collect()
        };
        page.lines()
            .filter(|line| !line.starts_with(' '))
            .skip(2)
            .take(3)
            .map(cells)
            .collect()
    };
    let own = rows("next");
    assert_eq!(own[0][..2], ["SERVER", "TARGET"]);
    assert_eq!(own[0][7], "BLOCKING POOLS");
    assert_eq!([&own[1][1], &own[1][3], &own[1][7]], ["1.35", "blocked", "gpu"]);
    assert_eq!([&own[2][1], &own[2][3], &own[2][7]], ["1.37", "ready", "-"]);
    assert!(!rows("1.37")[0].contains(&"TARGET".to_owned()));
    skew(["-f", &old, &new]).fails("For several clusters: --each -f A B");
}

#[test]
fn a_single_directory_gets_a_hint() {
    let folder = tempfile::tempdir().unwrap();
    let file = cluster(folder.path(), "web", "v1.36.1", "v1.36.0");
    let path = folder.path().to_str().unwrap();
    let hint = format!("use --each -f {}", folder.path().join("*").display());
    assert!(skew(["--each", "-f", path]).stderr.contains(&hint));
    assert_eq!(skew(["--each", "-f", &file]).stderr, "");
    assert_eq!(skew(["--each", "-f", path, &file]).stderr, "");
}

#[test]
fn the_summary_has_a_shared_target_and_the_words_of_the_rows() {
    let folder = tempfile::tempdir().unwrap();
    let old = cluster(folder.path(), "web", "v1.35.1", "v1.35.0");
    let new = cluster(folder.path(), "web", "v1.36.1", "v1.35.0");
    for (flags, summary) in [
        ("--fail-on warning", "2 clusters: 2 in policy today"),
        ("-t next", "2 clusters: 2 ready"),
        ("-t 1.36.5", "2 clusters for 1.36.5: 2 ready"),
        (
            "-t 1.36 --finish-nodes",
            "2 clusters for 1.36: 1 ready, 1 not finished",
        ),
        (
            "-t 1.37 --rollout other --fail-on warning",
            "2 clusters for 1.37: 2 ready · 2 with a finding that fails the gate",
        ),
    ] {
        let page = skew(["--each", "-f", &old, &new].into_iter().chain(flags.split(' '))).stdout;
        assert_eq!(page.lines().next(), Some(summary), "{page}");
        assert!(!page.contains(" ? "), "{page}");
    }
}

#[test]
fn the_fault_of_a_daemon_set_is_not_that_of_its_nodes() {
    let objects = [
        control_plane_pod("kube-apiserver", "a", "v1.32.1"),
        node("a", "v1.32.1").eks_pool("spark"),
        kube_proxy("a", "v1.29.1"),
        node("b", "v1.29.1").eks_pool("gpu"),
        kube_proxy("b", "v1.29.1"),
        node("c", "v1.32.1").eks_pool("static"),
        gke_kube_proxy("c", "v1.29.1"),
    ];
    for (nodes, names, count, pools) in [
        (1, "", "0", "kube-proxy"),
        (2, "node/b\n", "1", "kube-proxy, gpu"),
        (3, "node/b\nnode/c\n", "2", "kube-proxy, gpu, static"),
    ] {
        let shown = |flags| {
            let ran = on_dump(&objects[..=2 * nodes], &format!("-t 1.33 {flags}"));
            ran.ends(2);
            ran.stdout
        };
        assert_eq!(shown("-o name"), names);
        let page = shown("--each -o markdown");
        assert!(
            page.contains(&format!("blocked | {count} |")) && page.contains(&format!("| `{pools}` |")),
            "{page}"
        );
        let sheet = shown("--each -o csv");
        assert_eq!(cells(&sheet, [4, 9])[1], [count, pools]);
    }
}

#[test]
fn a_dead_node_and_a_cluster_are_named_only_where_people_need_it() {
    let objects = [
        control_plane_pod("kube-apiserver", "a", "v1.36.1"),
        node("a", "v1.36.1"),
        kube_proxy("a", "v1.36.1"),
        node("dead-1", "v1.36.1").switched_off(),
    ];
    for format in ["table", "markdown", "html"] {
        let ran = on_dump(&objects, &format!("-t 1.36 --verify --each -o {format}"));
        ran.ends(2);
        // A document has the risk below the row, and the headline after the table.
        let times = if format == "table" { 1 } else { 2 };
        assert_eq!(ran.stdout.matches("dead-1").count(), times, "{}", ran.stdout);
        assert!(
            ran.stdout.contains("Gate fails: node/not-ready"),
            "{}",
            ran.stdout
        );
        // In its row and before that cause. A document lists the headline apart from the row.
        let named = if format == "table" { 2 } else { 3 };
        assert_eq!(ran.stdout.matches(".json").count(), named, "{}", ran.stdout);
    }
    let line = on_dump(&objects, "-t 1.37 --each -q").stdout;
    assert_eq!(line.matches(".json").count(), 2, "{line}");
}
