//! Tests of `--preflight`, and of the caveat that every format shows beside a good verdict.

use serde_json::{Value, json};

use crate::cli::command::{Ran, on_dump, skew};
use crate::runbook::support::clusters::Page;
use crate::support::objects::{
    Object, cluster_operator, control_plane, control_plane_node, control_plane_pod, list, node,
};

const RUNS: &str = "v1.35.2";
const ASK: &str = "-t 1.36 --preflight";
/// The flags of each format, with the text that comes just before its answer.
const FORMATS: [(&str, &str); 11] = [
    ("-otable", ""),
    ("-owide", ""),
    ("-q", ""),
    ("--details", ""),
    ("-omarkdown", "## "),
    ("-ohtml", "<title>"),
    ("-ocsv", "verdict,"),
    ("-ojson", "\"text\": \""),
    ("-osarif", "\"summary\": \""),
    ("-ojunit", "<testsuites name=\""),
    ("-orunbook", ""),
];

/// Three control plane nodes, of which the first `down` ones are NotReady, and a worker in the pool gpu.
fn cluster(down: usize, kubelet: &str) -> Vec<Object> {
    let hosts = (0..3).flat_map(|number| {
        let name = format!("cp-{}", number + 1);
        let own = node(&name, RUNS).control_plane();
        let own = if number < down { own.switched_off() } else { own };
        [own].into_iter().chain(control_plane(&name, RUNS))
    });
    hosts
        .chain([node("gpu-1", kubelet).label("pool", "gpu")])
        .collect()
}

fn ask(objects: &[Object], words: &str) -> Ran {
    on_dump(objects, &format!("{words} --pool-label pool"))
}

fn file(text: &str) -> tempfile::NamedTempFile {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, text).unwrap();
    file
}

fn waiver(key: &str) -> tempfile::NamedTempFile {
    file(&format!("- {{key: {key}, until: 2999-01-01}}\n"))
}

#[track_caller]
fn begins(ran: &Ran, code: i32, text: &str) {
    ran.ends(code);
    assert!(ran.stdout.starts_with(text), "{}", ran.stdout);
}

#[test]
fn the_answer_agrees_with_the_exit_code_in_every_format() {
    for (objects, words, code, answer) in [
        (cluster(0, RUNS), ASK, 0, "GO for 1.36"),
        (cluster(2, RUNS), ASK, 2, "STOP for 1.36"),
        (cluster(0, RUNS), "-t 1.37 --preflight", 2, "STOP for 1.37"),
    ] {
        for (format, before) in FORMATS {
            let ran = ask(&objects, &format!("{words} {format}"));
            ran.ends(code);
            let after = ran.stdout.split_once(before).expect(format).1;
            let mut lines = after.lines().take(if format == "-orunbook" { 8 } else { 1 });
            assert!(
                lines.any(|line| line.contains(answer)),
                "{format}: {}",
                ran.stdout
            );
            Page(ran.stdout).lacks("READY for");
        }
        let json: Value = serde_json::from_str(&ask(&objects, &format!("{words} -ojson")).stdout).unwrap();
        assert_eq!(json["verdict"], "ready");
    }
}

#[test]
fn go_is_one_line_and_details_give_the_report() {
    let ran = ask(&cluster(0, RUNS), ASK);
    begins(&ran, 0, "GO for 1.36: no node needs an upgrade first · ");
    assert_eq!(ran.stdout.lines().count(), 1, "{}", ran.stdout);
    Page(ask(&cluster(0, RUNS), &format!("{ASK} --details")).stdout)
        .has("gpu-1")
        .has("--fail-on blocker --preflight")
        .lacks("STOP for");
}

#[test]
fn a_reached_target_is_go_and_says_so_but_a_passed_one_stops() {
    for flags in ["--color=never", "--finish-nodes", "--finish-nodes=false"] {
        let ran = ask(&cluster(0, "v1.34.1"), &format!("-t 1.35 --preflight {flags}"));
        begins(&ran, 0, "GO for 1.35: the control plane already runs 1.35");
        Page(ran.stdout).has("no later version was checked");
    }
    let ran = ask(&cluster(0, RUNS), "-t 1.34 --preflight");
    begins(&ran, 2, "STOP for 1.34");
    Page(ran.stdout).has("Correct the version in --target.");
}

#[test]
fn stop_names_its_cause_and_what_to_do() {
    let mut unread = cluster(0, RUNS);
    unread.push(node("odd", "unreadable"));
    let mut crashing = control_plane_node("cp-1", RUNS);
    crashing.retain(|it| !it.name().starts_with("kube-scheduler"));
    crashing.push(control_plane_pod("kube-scheduler", "cp-1", RUNS).crash_looping());
    for (objects, target, cause, last) in [
        (
            cluster(2, RUNS),
            "1.36",
            "control plane nodes cp-1, cp-2 are NotReady",
            "retry in a minute",
        ),
        (
            crashing,
            "1.36",
            "kube-scheduler on cp-1",
            "accept control-plane/not-ready with a waiver",
        ),
        (
            cluster(0, "v1.32.1"),
            "1.36",
            "upgrade node gpu-1",
            "Print the runbook again",
        ),
        (cluster(0, RUNS), "1.37", "1.36 must come first", "--target 1.36"),
        (
            unread,
            "1.36",
            "not every kubelet version is known",
            "--allow-incomplete",
        ),
    ] {
        let ran = ask(&objects, &format!("-t {target} --preflight"));
        begins(&ran, 2, &format!("STOP for {target}: {cause}"));
        Page(ran.stdout).has_in_order(&[last, "Do not start the upgrade."]);
        assert!(
            ask(&objects, &format!("-t {target} --preflight -q"))
                .stderr
                .contains(last)
        );
    }
}

#[test]
fn stop_gives_its_advice_in_the_order_of_the_plan() {
    let advice =
        |objects: &[Object], target: &str| Page(ask(objects, &format!("-t {target} --preflight")).stdout);
    advice(&cluster(0, "v1.32.1"), "1.37").has_in_order(&[
        "Print the runbook again",
        "Upgrade the control plane to 1.36 next",
    ]);
    advice(&cluster(0, RUNS), "1.37").lacks("Print the runbook again");
    let mut ahead = cluster(0, RUNS);
    ahead.retain(|it| it.name() != "kube-scheduler-cp-1");
    ahead.push(control_plane_pod("kube-scheduler", "cp-1", "v1.36.1"));
    advice(&ahead, "1.36")
        .has("Only the upgrade or a later step fixes this")
        .lacks("Print the runbook again");
    let waivers = waiver("version-skew/kube-scheduler-newer");
    begins(
        &ask(&ahead, &format!("{ASK} --accept {}", waivers.path().display())),
        0,
        "GO for 1.36",
    );
}

/// Runs a check of the stock cluster that kubeadm 1.35 builds, with every kubelet at this version.
fn ask_kubeadm(kubelet: &str, words: &str) -> Ran {
    let stock = include_str!("../../stock/kubeadm-3-hosts-135.json");
    let dump = file(&stock.replace(
        r#""kubeletVersion":"v1.35.6""#,
        &format!(r#""kubeletVersion":"{kubelet}""#),
    ));
    let path = dump.path().to_str().unwrap();
    skew(["-f", path].into_iter().chain(words.split(' ')))
}

#[test]
fn a_step_that_the_upgrade_needs_stops_it_although_the_verdict_is_ready() {
    // kubeadm takes kube-proxy along, which would then be two minor versions from the kubelets.
    let policy = file("name: close\nlimits: [{component: kube-proxy, reference: kubelet, older: 1}]\n");
    let strict = format!("--policy-file {}", policy.path().display());
    begins(
        &ask_kubeadm("v1.34.1", &format!("-t 1.36 {strict}")),
        0,
        "READY for 1.36: follow the plan",
    );
    for flags in [strict.clone(), format!("{strict} --finish-nodes=false")] {
        let ran = ask_kubeadm("v1.34.1", &format!("{ASK} {flags}"));
        begins(&ran, 2, "STOP for 1.36: upgrade pools control-plane");
        Page(ran.stdout).has("Print the runbook again");
        begins(
            &ask_kubeadm("v1.35.6", &format!("{ASK} {flags}")),
            0,
            "GO for 1.36",
        );
    }
    for (format, _) in FORMATS {
        let ran = ask_kubeadm("v1.34.1", &format!("{ASK} {strict} {format}"));
        ran.ends(2);
        Page(ran.stdout).has("STOP for 1.36").lacks("GO for");
    }
    let json = ask_kubeadm("v1.34.1", &format!("{ASK} {strict} -ojson")).stdout;
    let json: Value = serde_json::from_str(&json).unwrap();
    assert_eq!(json["gateCauses"], json!(["version-skew/kube-proxy-kubelet"]));
}

#[test]
fn a_waiver_lets_a_broken_control_plane_pass_and_an_exclusion_does_not() {
    let (objects, waivers) = (cluster(1, RUNS), waiver("control-plane/not-ready"));
    let accept = format!("--accept {}", waivers.path().display());
    let ran = ask(&objects, &format!("{ASK} {accept}"));
    begins(&ran, 0, "GO for 1.36");
    Page(ran.stdout)
        .has("risk (accepted): control plane node cp-1 is NotReady")
        .has("accepted until 2999-01-01");
    begins(
        &ask(&objects, &format!("{ASK} --exclude node/cp-1")),
        2,
        "STOP for 1.36",
    );
    let way_out = "The preflight check stops for this risk. If only the upgrade can repair it";
    Page(ask(&objects, "-t 1.36 -o runbook").stdout).has(way_out);
    for quiet in [format!("-t 1.36 {accept}"), "-t 1.35.9".to_owned()] {
        Page(ask(&objects, &format!("{quiet} -o runbook")).stdout)
            .has("cp-1 is NotReady")
            .lacks("The preflight check stops");
    }
}

#[test]
fn go_says_what_was_excused() {
    let mut objects = cluster(0, "v1.32.1");
    objects.extend([node("odd", "unreadable"), node("old", "v1.30.1")]);
    let waivers = waiver("version-skew/kubelet-post-upgrade");
    let excuses = format!(
        "--allow-incomplete --exclude node/old --accept {}",
        waivers.path().display()
    );
    let ran = ask(&objects, &format!("{ASK} {excuses}"));
    begins(
        &ran,
        0,
        "GO for 1.36 without node/old: waivers accept what blocks it; --allow-incomplete excuses",
    );
    Page(ran.stdout)
        .has("not assessed (required): ")
        .has("version-skew/kubelet-post-upgrade")
        .has("node/old is excluded");
}

#[test]
fn a_risk_of_a_later_step_is_counted_and_fails_only_on_request() {
    let mut objects = cluster(0, RUNS);
    objects.push(node("dead", RUNS).switched_off());
    let words = format!("{ASK} --finish-nodes");
    let ran = ask(&objects, &words);
    begins(&ran, 0, "GO for 1.36");
    Page(ran.stdout).has("1 risk in later steps");
    let ran = ask(&objects, &format!("{words} --fail-on-risk"));
    begins(&ran, 2, "STOP for 1.36");
    Page(ran.stdout).has("accept node/not-ready with a waiver");
}

#[test]
fn the_advice_after_stop_is_in_json_and_junit_too() {
    let json = |down, words: &str| -> Value {
        serde_json::from_str(&ask(&cluster(down, RUNS), &format!("{words} -ojson")).stdout).unwrap()
    };
    assert_eq!(json(0, ASK)["preflight"], json!({"answer": "GO", "advice": []}));
    assert_eq!(json(2, ASK)["preflight"]["answer"], "STOP");
    assert_eq!(
        json(2, ASK)["preflight"]["advice"][0],
        "Do not start the upgrade."
    );
    assert_eq!(json(2, "-t 1.36").get("preflight"), None);
    Page(ask(&cluster(2, RUNS), &format!("{ASK} -ojunit")).stdout)
        .has("Repair these nodes before the upgrade");
}

#[test]
fn go_says_how_old_its_dump_is() {
    let mut saved: Value = serde_json::from_str(&on_dump(&cluster(0, RUNS), "save -").stdout).unwrap();
    saved["kubectl-skew"]["capturedAt"] = json!("2020-01-01T00:00:00Z");
    let saved = file(&saved.to_string());
    let ran = skew(ASK.split(' ').chain(["-f", saved.path().to_str().unwrap()]));
    begins(&ran, 0, "GO for 1.36");
    Page(ran.stdout).has("dump taken ");
}

#[test]
fn a_worker_that_is_down_does_not_stop_the_control_plane() {
    let mut objects = cluster(0, RUNS);
    objects.push(node("dead", RUNS).switched_off());
    begins(&ask(&objects, ASK), 0, "GO for 1.36");
}

#[test]
fn a_degraded_operator_stops_it() {
    let mut objects = cluster(0, RUNS);
    objects.push(cluster_operator("ingress", "1.35.2", false));
    begins(&ask(&objects, ASK), 0, "GO for 1.36");
    let degraded = json!([{"type": "Degraded", "status": "True"}]);
    let operator = objects.pop().unwrap().with("/status/conditions", degraded);
    objects.push(operator);
    begins(
        &ask(&objects, ASK),
        2,
        "STOP for 1.36: ClusterOperator ingress is Degraded",
    );
}

#[test]
fn flags_that_could_make_it_say_go_without_a_reason_are_refused() {
    for other in ["--verify", "--rollback", "--fail-on never", "--best-effort"] {
        ask(&cluster(0, RUNS), &format!("{ASK} {other}"))
            .fails(&format!("--preflight cannot be used with {other}"));
    }
    ask(&cluster(0, RUNS), &format!("{ASK} -i")).fails("--preflight cannot be used with -i");
    ask(&cluster(0, RUNS), "--preflight").fails("such as --target 1.37");
    begins(&skew(["demo", "--preflight"]), 2, "STOP for 1.37");
}

#[test]
fn each_of_many_clusters_fails_as_it_would_alone() {
    let other = file(&format!("{}\n", list(&cluster(2, RUNS))));
    let many = format!("-t 1.36 --each -f {}", other.path().display());
    ask(&cluster(0, RUNS), &many).ends(0);
    let ran = ask(&cluster(0, RUNS), &format!("{many} --preflight"));
    begins(&ran, 2, "2 clusters for 1.36: 1 STOP, 1 GO");
    assert_eq!(ran.stdout.matches("STOP for 1.36").count(), 1, "{}", ran.stdout);
    Page(ask(&cluster(0, RUNS), &format!("{many} --preflight -q")).stdout)
        .has(": GO for 1.36")
        .has(": STOP for 1.36");
    // Both clusters are past this target.
    let healthy = file(&format!("{}\n", list(&cluster(0, RUNS))));
    let passed = format!("-t 1.34 --each -f {}", healthy.path().display());
    ask(&cluster(0, RUNS), &passed).ends(0);
    let ran = ask(&cluster(0, RUNS), &format!("{passed} --preflight -q"));
    ran.ends(2);
    assert_eq!(ran.stdout.matches("STOP for 1.34").count(), 2, "{}", ran.stdout);
}

#[test]
fn the_caveat_is_in_every_format_and_changes_no_exit_code() {
    for (format, _) in FORMATS {
        for (down, is_named) in [(2, true), (0, false)] {
            let ran = ask(&cluster(down, RUNS), &format!("-t 1.36 {format}"));
            ran.ends(0);
            let mut lines = ran.stdout.lines().filter(|line| line.contains("READY for 1.36"));
            let first = lines.next().expect(format);
            assert_eq!(first.contains("but"), is_named, "{format}: {first}");
        }
    }
    for words in ["-t 1.36 -q", "-q", "-t 1.35 --allow-reached -q"] {
        let line = ask(&cluster(2, RUNS), words).stdout;
        assert!(
            line.ends_with(" · but: control plane nodes cp-1, cp-2 are NotReady\n"),
            "{line}"
        );
    }
}
