//! What a reader must get from the screen: the answer in the first line, true steps, and the next thing to type.

use kubectl_skew::render::{Format, Style};
use kubectl_skew::{Judgement, Options, Snapshot, judge};
use serde_json::Value;

use crate::support::objects::{kube_proxy_image, list, node};

/// The name of a pool, its number of nodes, and their kubelet.
pub(super) type Pool<'a> = (&'a str, usize, &'a str);

const PROD: [Pool<'_>; 4] = [
    ("gpu", 2, "1.32.9"),
    ("kafka", 3, "1.33.5"),
    ("spot", 6, "1.34.4"),
    ("system", 3, "1.35.2"),
];
const HEALTHY: [Pool<'_>; 2] = [("system", 1, "1.36.2"), ("web", 2, "1.36.2")];
const LAST_LINE: &str = "Commands: -o runbook · Not checked: removed APIs, webhooks, add-ons, drains";

/// The nodes of an EKS cluster, and the pods of one kube-proxy DaemonSet if it has a version.
pub(super) fn objects(pools: &[Pool<'_>], kube_proxy: Option<&str>) -> Value {
    let mut items = Vec::new();
    for (index, (pool, size, kubelet)) in pools.iter().enumerate() {
        for number in 1..=*size {
            let name = format!("ip-10-0-{index}-{number}.eu-west-1.compute.internal");
            items.push(node(&name, &format!("v{kubelet}-eks-1a2b3c4")).eks_pool(pool));
            items.extend(kube_proxy.map(|version| {
                kube_proxy_image(&name, &format!("example.test/kube-proxy:v{version}-eksbuild.2"))
            }));
        }
    }
    list(&items)
}

pub(super) fn read(dump: &Value, options: &Options) -> Judgement {
    let snapshot = Snapshot::from_reader(dump.to_string().as_bytes(), options).unwrap();
    judge(snapshot, options).unwrap()
}

/// A cluster whose control plane and kube-proxy run `version`.
pub(super) fn cluster(version: &str, pools: &[Pool<'_>], options: Options) -> Judgement {
    read(
        &objects(pools, Some(version)),
        &options.server_version(format!("v{version}-eks-1a2b3c4")),
    )
}

pub(super) fn prod(options: Options) -> Judgement {
    cluster("1.35.3", &PROD, options)
}

pub(super) fn to(target: &str) -> Options {
    Options::new().target(target.parse().unwrap())
}

pub(super) fn small_terminal() -> Style {
    Style {
        width: Some(80),
        height: Some(24),
        utf8: true,
        ..Style::default()
    }
}

pub(super) fn written(judgement: &Judgement, format: Format, style: &Style) -> String {
    let mut out = Vec::new();
    judgement.write_styled(format, style, &mut out).unwrap();
    String::from_utf8(out).unwrap()
}

pub(super) fn screen(judgement: &Judgement) -> String {
    written(judgement, Format::Table, &small_terminal())
}

pub(super) fn piped(judgement: &Judgement) -> String {
    written(judgement, Format::Table, &super::piped())
}

/// The lines, with single blanks between their words.
fn words(text: &str) -> Vec<String> {
    text.lines()
        .map(|line| line.split_whitespace().collect::<Vec<_>>().join(" "))
        .collect()
}

#[track_caller]
pub(super) fn has_line(text: &str, line: &str) {
    assert!(
        words(text).iter().any(|found| found == line),
        "no line {line:?} in:\n{text}"
    );
}

#[test]
fn the_first_line_is_the_answer_in_every_format_for_people() {
    let healthy = |options| cluster("1.36.2", &HEALTHY, options);
    let what_if = |assumption| prod(to("1.37").assume(assumption).unwrap());
    let one_too_new = [("gpu", 1, "1.37.0"), ("web", 2, "1.36.2")];
    let without_version = read(&objects(&HEALTHY, Some("1.36.2")), &Options::new());
    let lines = vec![
        (
            prod(to("1.37")),
            "BLOCKED for 1.37: upgrade pools gpu (2 nodes) and kafka (3 nodes) first",
        ),
        (
            prod(to("1.36")),
            "BLOCKED for 1.36: upgrade pool gpu (2 nodes) first",
        ),
        (
            prod(to("1.38")),
            "BLOCKED for 1.38: upgrade 11 nodes in pools gpu, kafka and spot first",
        ),
        (
            cluster("1.35.3", &PROD[1..], to("1.37")),
            "BLOCKED for 1.37, free up to 1.36: before 1.37, upgrade kafka; it takes 2 control plane upgrades",
        ),
        (
            cluster("1.35.3", &PROD[1..], to("1.38")),
            "BLOCKED for 1.38, free up to 1.36: before 1.37, upgrade kafka; later also spot; it takes 3 control plane upgrades",
        ),
        (
            healthy(to("1.37")),
            "READY for 1.37: no node needs an upgrade first",
        ),
        (
            cluster("1.36.2", &one_too_new, to("1.37")),
            "READY for 1.37, but 1 node is out of policy today: pool gpu",
        ),
        (healthy(Options::new()), "IN POLICY today. No node blocks 1.37."),
        (
            prod(Options::new()),
            "IN POLICY today. Pool gpu (2 nodes) blocks 1.36: add --target 1.36",
        ),
        (
            cluster("1.36.2", &PROD, Options::new()),
            "OUT OF POLICY today: pool gpu (2 nodes)",
        ),
        (
            healthy(to("1.36")),
            "UNKNOWN for 1.36: not an upgrade, the control plane and all 3 nodes run 1.36",
        ),
        (
            healthy(to("1.36").allow_reached(true)),
            "DONE: the control plane and all 3 nodes run 1.36",
        ),
        (
            cluster("1.36.2", &PROD, to("1.36").allow_reached(true)),
            "OUT OF POLICY today: pool gpu (2 nodes); the upgrade to 1.36 is not finished: pool gpu (2 nodes) runs 1.32",
        ),
        (
            prod(to("1.34")),
            "UNKNOWN for 1.34: that is below the control plane, 1.35. To go back: --rollback",
        ),
        (
            without_version,
            "UNKNOWN: the dump has no server version. Add --server-version 1.NN",
        ),
        (
            what_if("pool/gpu=1.35"),
            "BLOCKED for 1.37 even if gpu ran 1.35: 3 nodes block it instead of 5 (kafka remains); it takes 2 control plane upgrades",
        ),
        (
            what_if("pool/spot=1.35"),
            "BLOCKED for 1.37 even if spot ran 1.35: 5 nodes block it, as today (gpu, kafka)",
        ),
        (
            prod(to("1.36").assume("pool/gpu=1.35").unwrap()),
            "READY for 1.36 if gpu ran 1.35: no node would block it (today 2 nodes)",
        ),
        (
            prod(to("1.36").exclude("pool/gpu").unwrap()),
            "READY for 1.36 without pool/gpu: no node needs an upgrade first",
        ),
    ];
    for (judgement, line) in lines {
        assert_eq!(piped(&judgement).lines().next(), Some(line));
        let heading = written(&judgement, Format::Markdown, &super::piped());
        assert!(heading.lines().next().unwrap().ends_with(line), "{heading}");
        let page = written(&judgement, Format::Html, &super::piped());
        assert!(page.contains(&format!(" {line}</h1>")), "{line}");
    }
}

#[test]
fn an_assumption_that_the_policy_forbids_is_named() {
    let text = piped(&prod(to("1.36").assume("pool/gpu=1.36").unwrap()));
    let lines: Vec<&str> = text.lines().take(2).collect();
    assert_eq!(
        lines,
        [
            "READY for 1.36 if gpu ran 1.36, but 2 nodes would be out of policy: pool gpu",
            "gpu may not run 1.36 yet: the control plane runs 1.35"
        ]
    );
}

#[test]
fn a_healthy_cluster_has_at_most_twelve_lines_and_no_zero() {
    for options in [Options::new(), to("1.37"), to("1.38")] {
        let text = screen(&cluster("1.36.2", &HEALTHY, options));
        assert!(text.lines().count() <= 12, "{text}");
        for word in [
            " 0 node",
            "none",
            "PLAN",
            "FINDINGS",
            "STATUS",
            "PAIR",
            "eks-",
            ".internal",
            "exit code",
        ] {
            assert!(!text.contains(word), "{word}: {text}");
        }
    }
}

#[test]
fn the_example_fits_a_small_terminal_with_every_minor_of_its_path() {
    let options = to("1.37");
    let snapshot = Snapshot::from_reader(&include_bytes!("../../../src/cli/demo.yaml")[..], &options);
    let example = judge(snapshot.unwrap(), &options).unwrap();
    let text = screen(&example);
    // It fills the screen, so its last line repeats the answer.
    assert!(text.lines().count() <= 25, "{text}");
    assert_eq!(text.lines().next(), text.lines().last());
    let ascii = Style {
        utf8: false,
        ..small_terminal()
    };
    let without_signs = written(&example, Format::Table, &ascii);
    assert!(without_signs.lines().count() <= 28, "{without_signs}");
    has_line(
        &text,
        "NODE POOL KUBELET KUBE-PROXY now 1.35 1.36 1.37 GOOD UNTIL",
    );
    has_line(&text, "db-1 +1 db 1.33.5 1.32.9 ✓ 1/2 ! 2/3 ✗ 3/4 ✗ 4/5 1.35");
}

#[test]
fn each_pool_of_a_step_has_its_own_version_and_deadline() {
    let judgement = prod(to("1.37"));
    let text = screen(&judgement);
    has_line(&text, "PATH 1.35 → 1.36 ✗ blocked by gpu → 1.37 ✗ also by kafka");
    has_line(
        &text,
        "PLAN 5 node upgrades in 1 maintenance window, 2 control plane upgrades",
    );
    has_line(&text, "1. pool gpu (2 nodes) 1.32 → 1.35 needed before 1.36");
    has_line(&text, "pool kafka (3 nodes) 1.33 → 1.35 needed before 1.37");
    assert!(text.contains("--finish-nodes"), "{text}");
    let comment = written(&judgement, Format::Markdown, &super::piped());
    let fix = "before kube-apiserver reaches 1.36 (those at 1.32) and before kube-apiserver reaches 1.37 (those at 1.33)";
    assert!(comment.contains(fix), "{comment}");
    has_line(
        &comment,
        "| 1 | pool gpu (2 nodes) | 1.32 → 1.35 | needed before 1.36 |",
    );
    has_line(
        &comment,
        "| | pool kafka (3 nodes) | 1.33 → 1.35 | needed before 1.37 |",
    );
    let page = written(&judgement, Format::Html, &super::piped());
    assert!(
        page.contains("<b>pool kafka (3 nodes)</b> <span>1.33 → 1.35</span> <span>needed before 1.37</span>")
    );
    assert!(
        page.contains("aws eks update-nodegroup-version"),
        "the page has no commands"
    );
}

#[test]
fn only_the_pool_that_is_out_of_policy_is_said_to_be() {
    let text = piped(&cluster("1.36.2", &PROD, to("1.37")));
    has_line(&text, "1. pool gpu (2 nodes) 1.32 → 1.36 out of policy today");
    has_line(&text, "pool kafka (3 nodes) 1.33 → 1.36 needed before 1.37");
}

#[test]
fn two_thousand_nodes_in_thirty_pools_end_with_the_plan_and_what_to_type() {
    let names: Vec<String> = (0..30).map(|number| format!("team-{number:02}")).collect();
    let kubelets = ["1.32.9", "1.33.5", "1.35.2"];
    let pools = names.iter().enumerate().map(|(index, name)| {
        (
            name.as_str(),
            if index < 20 { 67 } else { 66 },
            kubelets[index % 3],
        )
    });
    let text = screen(&cluster("1.35.3", &pools.collect::<Vec<_>>(), to("1.37")));
    let lines: Vec<&str> = text.lines().collect();
    // The prompt takes the last of the 24 lines.
    let last = lines[lines.len() - 23..].join("\n");
    assert!(last.contains("\nPLAN  1,334 node upgrades"), "{last}");
    has_line(&last, "1. 10 pools (667 nodes) 1.32 → 1.35 needed before 1.36");
    has_line(&last, "10 pools (667 nodes) 1.33 → 1.35 needed before 1.37");
    has_line(&last, LAST_LINE);
    assert!(
        last.contains("\nBLOCKED for 1.37: first upgrade 1,334 nodes in pools team-00, team-03"),
        "{last}"
    );
}

#[test]
fn the_answer_is_repeated_only_if_it_has_left_the_screen() {
    let judgement = prod(to("1.37"));
    let answers = |height| {
        let style = Style {
            height: Some(height),
            ..small_terminal()
        };
        written(&judgement, Format::Table, &style)
            .matches("BLOCKED for 1.37")
            .count()
    };
    let tall = Style {
        height: Some(100),
        ..small_terminal()
    };
    let text = written(&judgement, Format::Table, &tall);
    assert_eq!(text.lines().last(), Some(LAST_LINE));
    let lines = text.lines().count();
    assert_eq!((answers(lines + 1), answers(lines)), (1, 2));
    assert_eq!(piped(&judgement).matches("BLOCKED").count(), 2);
    assert_eq!(
        piped(&cluster("1.36.2", &HEALTHY, to("1.37")))
            .matches("READY")
            .count(),
        1
    );
}

#[test]
fn the_counts_of_a_rollback_agree() {
    let pools = [
        ("old", 8, "1.34.4"),
        ("spot", 3, "1.35.2"),
        ("system", 3, "1.35.2"),
    ];
    let text = piped(&cluster("1.35.3", &pools, Options::new().rollback(true)));
    has_line(
        &text,
        "BLOCKED for a rollback to 1.34: downgrade pools spot (3 nodes) and system (3 nodes), and the kube-proxy DaemonSet first",
    );
    has_line(&text, "PATH 1.35 → 1.34 ✗ blocked by spot, system, kube-proxy");
    has_line(
        &text,
        "PLAN 6 node downgrades in 1 maintenance window, 1 kube-proxy update, 1 control plane rollback",
    );
}

#[test]
fn a_dump_without_pods_gets_a_command_whose_output_can_be_read() {
    let text = piped(&read(
        &objects(&HEALTHY, None),
        &to("1.37").server_version("1.36"),
    ));
    has_line(&text, "UNKNOWN for 1.37: kubelets in policy; kube-proxy not seen");
    has_line(
        &text,
        "The dump has no pods. Add them: kubectl get pods -n kube-system -o json > pods.json, then -f pods.json",
    );
    assert!(!text.contains("-o wide"), "{text}");
}

#[test]
fn a_cluster_of_several_files_is_named_after_the_one_with_its_nodes() {
    let folder = tempfile::tempdir().unwrap();
    let files = ["a-version.json", "mine.json"].map(|name| folder.path().join(name));
    std::fs::write(
        &files[0],
        r#"{"serverVersion": {"major": "1", "minor": "36", "gitVersion": "v1.36.2"}}"#,
    )
    .unwrap();
    std::fs::write(&files[1], objects(&HEALTHY, Some("1.36.2")).to_string()).unwrap();
    let options = Options::new();
    let text = piped(&judge(Snapshot::from_paths(&files, &options).unwrap(), &options).unwrap());
    has_line(
        &text,
        &format!("{} · EKS · control plane 1.36.2 · 3 nodes", files[1].display()),
    );
}

#[test]
fn a_waiver_that_decides_the_gate_is_in_the_last_lines() {
    let waiver = "- {key: kubelet-post-upgrade, pool: gpu, until: 2999-01-31, reason: it is replaced}";
    let with_waiver = |target| piped(&prod(to(target).accept(waiver).unwrap()));
    has_line(
        &with_waiver("1.36"),
        "Gate passes: 1 blocker is accepted until 2999-01-31",
    );
    has_line(
        &with_waiver("1.37"),
        "Gate fails: kafka (3 nodes) is not accepted",
    );
    assert!(!piped(&prod(to("1.37"))).contains("Gate"));
}

#[test]
fn a_running_upgrade_is_finished_first_in_the_answer_the_path_and_the_plan() {
    let options = to("1.37");
    let mixed = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/screens/mixed");
    let text = piped(&judge(Snapshot::from_paths([mixed], &options).unwrap(), &options).unwrap());
    assert!(
        text.starts_with("BLOCKED for 1.37: finish the upgrade to 1.35, then upgrade "),
        "{text}"
    );
    assert!(
        text.contains("PATH  1.34 → 1.35 ✗ under way, already too new for gpu → 1.36 ✗ also by batch"),
        "{text}"
    );
    let step = "1. control plane 1.34 → 1.35 finishes the running upgrade; until then, upgrade no further node to 1.35";
    assert!(words(&text).iter().any(|line| line.starts_with(step)), "{text}");
}

#[test]
fn names_are_only_those_of_the_selected_rows() {
    let names = |selector: &str| {
        let style = Style {
            selector: Some(selector.parse().unwrap()),
            ..super::piped()
        };
        written(&prod(to("1.37")), Format::Name, &style).replace(".eu-west-1.compute.internal", "")
    };
    assert_eq!(names("pool/gpu"), "node/ip-10-0-0-1\nnode/ip-10-0-0-2\n");
    assert_eq!(names("pool/system"), "");
    assert_eq!(names("pool/nope"), "");
}

#[test]
fn people_read_none_of_the_words_of_the_code() {
    let details = Style {
        details: true,
        ..small_terminal()
    };
    for options in [
        Options::new(),
        to("1.35"),
        to("1.39"),
        to("1.37").finish_nodes(true),
        Options::new().rollback(true),
    ] {
        let judgement = prod(options);
        for format in [Format::Table, Format::Markdown, Format::Html] {
            let text = written(&judgement, format, &details)
                .to_lowercase()
                .replace("roll back", "")
                .replace("at least", "");
            let mut found = text.split(|c: char| !c.is_alphanumeric() && c != '.');
            let of_code = ["hop", "hops", "roll", "rolls", "least", "judge", "judged"];
            assert_eq!(
                found.find(|word| of_code.contains(word)),
                None,
                "{format}: {text}"
            );
        }
    }
}

#[test]
fn a_risk_is_counted_in_the_first_line_and_has_a_line_above_the_plan() {
    let mut dump = objects(&[("gpu", 2, "1.32.9"), ("web", 1, "1.35.2")], Some("1.35.3"));
    dump["items"][0]["status"]["nodeInfo"]["containerRuntimeVersion"] = "cri-o://1.30.1".into();
    let judgement = read(&dump, &to("1.36").server_version("1.35"));
    let text = piped(&judgement);
    has_line(
        &text,
        "BLOCKED for 1.36: upgrade pool gpu (2 nodes) first · 1 risk",
    );
    let risk = "CRI-O 1.30 runs with kubelet 1.32";
    assert!(text.find(risk).unwrap() < text.find("\nPLAN").unwrap(), "{text}");
    for format in [Format::Markdown, Format::Html] {
        assert!(
            written(&judgement, format, &super::piped()).contains(risk),
            "{format}"
        );
    }
    assert!(!piped(&prod(to("1.36"))).to_lowercase().contains("risk"));
}

#[test]
fn a_long_pool_name_gives_way_to_the_kubelet() {
    let names: Vec<String> = (0..14)
        .map(|number| format!("payments-general-purpose-arm64-v{number:03}"))
        .collect();
    let pools: Vec<Pool<'_>> = names.iter().map(|name| (name.as_str(), 3, "1.32.9")).collect();
    for pools in [&pools[..1], &pools] {
        let screen = screen(&cluster("1.35.3", pools, to("1.38")));
        assert!(
            screen.contains("KUBELET  ") && screen.contains("PROXY  "),
            "{screen}"
        );
    }
}

#[test]
fn without_the_pods_good_until_is_an_upper_bound() {
    for (kube_proxy, bounds) in [(None, 3), (Some("1.36.2"), 0)] {
        let page = piped(&read(
            &objects(&HEALTHY, kube_proxy),
            &to("1.37").server_version("1.36"),
        ));
        assert_eq!(page.matches("≤1.39").count(), bounds, "{page}");
    }
}

#[test]
fn what_the_first_line_counts_is_only_named_below_it() {
    let text = crate::cli::command::mixed(["-t", "1.35"]).stdout;
    let below: Vec<&str> = text.lines().skip(1).take(2).collect();
    assert_eq!(
        below,
        [
            "  to upgrade: pool gpu",
            "  out of policy: pools control-plane, gpu"
        ]
    );
}
