//! Risks in the gate, in waivers, in `explain` and in saved dumps.

use serde_json::json;

use super::{Dump, eks, node, pod, skew, texts, with_info};

const PLAN: &str = "--target 1.33 --finish-nodes";

#[test]
fn a_risk_changes_the_exit_code_only_with_the_flag_and_never_the_verdict_or_the_plan() {
    let dump = eks();
    dump.run(PLAN).ends(0);
    dump.run("--target 1.33 --fail-on-risk").ends(0);
    dump.run(&format!("{PLAN} --fail-on-risk")).ends(2);
    dump.run(&format!("{PLAN} --fail-on-risk --fail-on never"))
        .ends(2);
    let mut failing = dump.report(&format!("{PLAN} --fail-on-risk"));
    assert_eq!(
        (&failing["gate"]["passed"], &failing["gate"]["exitCode"]),
        (&json!(false), &json!(2))
    );
    let passing = dump.report(PLAN);
    assert_eq!(failing["gateCauses"], json!(["node-image/last-minor"]));
    for field in ["gate", "gateCauses"] {
        failing[field] = passing[field].clone();
    }
    assert_eq!(failing, passing);
}

#[test]
fn waivers_cover_a_risk_by_its_key_and_all_its_nodes() {
    let dump = eks();
    for (waivers, code, states) in [
        ("[{KEY, until: 2999-01-01}]", 0, &["accepted"][..]),
        ("[{KEY, until: 2999-01-01, pool: acme-gpu}]", 2, &["accepted"]),
        (
            "[{KEY, until: 2999-01-01, pool: acme-gpu}, {KEY, until: 2999-01-01, nodes: [ACME-batch-1]}]",
            0,
            &["accepted", "accepted"],
        ),
        ("[{KEY, until: 2999-01-01, pool: acme-web}]", 2, &["unmatched"]),
        ("[{KEY, until: 2001-01-01}]", 2, &["expired"]),
        ("[{KEY}]", 2, &["undated"]),
        (
            "[{key: node-image/cgroup-v1, until: 2999-01-01}]",
            2,
            &["unmatched"],
        ),
    ] {
        let file = dump.write(
            "waivers.yaml",
            &waivers.replace("KEY", "key: node-image/last-minor"),
        );
        let report = dump.report(&format!("{PLAN} --fail-on-risk --accept {file}"));
        assert_eq!(report["gate"]["exitCode"], code, "{waivers}");
        assert_eq!(texts(&report["accepted"], "state"), states, "{waivers}");
        assert_eq!(report["risks"][0]["accepted"], code == 0, "{waivers}");
    }
}

#[test]
fn risks_without_nodes_or_with_the_key_of_a_runtime_can_be_waived() {
    let cri_o = with_info(
        node("a", "v1.34.2", "", &[]),
        "containerRuntimeVersion",
        "cri-o://1.33.0",
    );
    let dump = Dump::of("v1.34.2", [cri_o, pod("scaler", "cluster-autoscaler:v1.35.0")]);
    let waivers = "[{key: node-runtime/cri-o-minor, until: 2999-01-01}, {key: add-on/cluster-autoscaler, until: 2999-01-01}]";
    dump.run("--fail-on-risk").ends(2);
    let ran = dump.run(&format!(
        "--fail-on-risk --accept {}",
        dump.write("waivers.yaml", waivers)
    ));
    ran.ends(0);
    assert_eq!(ran.stderr, "");
}

#[test]
fn every_format_for_people_shows_a_risk_and_what_was_not_checked() {
    let dump = eks();
    for format in ["table --details", "markdown", "html", "runbook", "yaml"] {
        let text = |flags: &str| {
            let text = dump.run(&format!("{flags} -o {format}")).stdout;
            text.split_whitespace().collect::<Vec<_>>().join(" ")
        };
        let shown = text(&format!("{PLAN} --check-drains"));
        for part in [
            "Amazon Linux 2 has no image after 1.32",
            "Bottlerocket",
            "rains not checked",
        ] {
            assert!(shown.contains(part), "no {part:?} in {format}: {shown}");
        }
        let quiet = text("--target 1.33");
        assert!(
            !quiet.contains("Amazon Linux") && !quiet.contains("rains not checked"),
            "{format}: {quiet}"
        );
    }
}

#[test]
fn the_runbook_has_the_remedy_at_the_step_in_place_of_the_command() {
    let runbook = eks().run(&format!("{PLAN} -o runbook")).stdout;
    let (_, step) = runbook.split_once("## Step 2").unwrap();
    assert!(step.contains("Amazon Linux 2023 or Bottlerocket"), "{step}");
    assert!(
        step.contains("--nodegroup-name acme-web") && !step.contains("--nodegroup-name acme-gpu"),
        "{step}"
    );
}

#[test]
fn explain_knows_every_key() {
    let list = skew(["explain"]).stdout;
    for key in [
        "node-image/last-minor",
        "node-image/cgroup-v1",
        "node/old-iptables-chains",
        "node/k3s-flannel",
        "control-plane/etcd-image-volume",
        "node-runtime/cri-o-minor",
        "add-on/cluster-autoscaler",
        "drain/disruption-budget",
    ] {
        let text = skew(["explain", key]).stdout;
        assert!(
            list.contains(key) && text.starts_with(&format!("{key}  risk")),
            "{text}"
        );
        assert!(text.contains("https://") && text.contains("(read 20"), "{text}");
    }
    skew(["explain", "node-image/last-mino"]).fails("node-image/last-minor");
    let here = eks().run(&format!("explain node-image/last-minor {PLAN}")).stdout;
    assert!(
        here.contains("step 2: Amazon Linux 2 has no image after 1.32"),
        "{here}"
    );
}

#[test]
fn a_pool_whose_image_is_accepted_keeps_its_command() {
    let dump = eks();
    for (scope, pools) in [
        ("pool: acme-web", &["acme-web"][..]),
        ("pool: acme-gpu", &["acme-gpu", "acme-web"]),
        ("reason: our own AMI", &["acme-batch", "acme-gpu", "acme-web"]),
    ] {
        let waiver = format!("{{key: node-image/last-minor, until: 2999-01-01, {scope}}}");
        let file = dump.write("waivers.yaml", &waiver);
        let runbook = dump.run(&format!("{PLAN} --accept {file} -o runbook")).stdout;
        let mut updated = vec!["acme-batch", "acme-gpu", "acme-web"];
        updated.retain(|pool| runbook.contains(&format!("--nodegroup-name {pool} --kubernetes-version")));
        assert_eq!(updated, pools, "{runbook}");
    }
}

#[test]
fn drains_cannot_be_checked_in_a_dump_and_that_fails_no_gate() {
    let report = eks().report("--target 1.33 --check-drains --fail-on-risk");
    assert_eq!(texts(&report["notChecked"], "subject"), ["drains"]);
    assert_eq!(report["gate"]["exitCode"], 0);
    assert_eq!(eks().report(PLAN)["notChecked"], json!([]));
}

#[test]
fn a_saved_dump_keeps_the_risks_and_a_redacted_one_no_name() {
    let dump = eks();
    let saved = dump.saved("");
    assert!(saved.text().contains(r#""form":"kubectl-skew/v5""#));
    assert_eq!(saved.report(PLAN)["risks"], dump.report(PLAN)["risks"]);
    let redacted = dump.saved("--redact");
    assert!(!redacted.text().contains("acme"), "{}", redacted.text());
    assert_eq!(
        redacted.report(PLAN)["risks"][0]["nodes"],
        json!(["node-1", "node-2"])
    );
}

#[test]
fn a_check_of_drains_says_which_drains_it_could_not_meet() {
    const NONE: &str = "No step of this plan drains a node";
    const FOLLOWING: &str = "Their drains were not checked";
    let of = |name, minor, label| node(name, &format!("v{minor}.9-eks-113cf36"), "Bottlerocket", &[label]);
    let group = |minor| of("a", minor, ("eks.amazonaws.com/nodegroup", "web"));
    let karpenter = || of("b", "1.32", ("karpenter.sh/nodepool", "spot"));
    for (nodes, flags, said) in [
        (vec![group("1.32")], "-t 1.33 --check-drains", Some(NONE)),
        (
            vec![group("1.32"), karpenter()],
            "-t 1.33 --check-drains",
            Some(FOLLOWING),
        ),
        (
            vec![group("1.29"), karpenter()],
            "-t 1.33 --check-drains",
            Some(FOLLOWING),
        ),
        (
            vec![group("1.32"), karpenter()],
            "-t 1.33 --check-drains --finish-nodes",
            None,
        ),
        (vec![group("1.29")], "-t 1.33 --check-drains", None),
        (vec![group("1.32")], "--check-drains", None),
        (vec![group("1.32")], "-t 1.33", None),
        (vec![group("1.32"), karpenter()], "-t 1.33", None),
    ] {
        let dump = Dump::of("v1.32.9-eks-113cf36", nodes);
        for format in ["table", "markdown", "html"] {
            let page = dump.run(&format!("{flags} -o {format}")).stdout;
            let found: Vec<&str> = [NONE, FOLLOWING]
                .into_iter()
                .filter(|it| page.contains(it))
                .collect();
            assert_eq!(found, said.as_slice(), "{flags}: {page}");
        }
    }
}

#[test]
fn ready_has_no_tick_if_the_gate_fails() {
    let dump = eks();
    for (flags, code, sign) in [
        (PLAN, 0, "✓"),
        (&format!("{PLAN} --fail-on-risk"), 2, "!"),
        ("--target 1.34", 0, "✓"),
        ("--target 1.34 --fail-on-skip", 2, "!"),
    ] {
        for format in ["markdown", "html"] {
            let ran = dump.run(&format!("{flags} -o {format}"));
            ran.ends(code);
            assert!(
                ran.stdout.contains(&format!("{sign} READY for")),
                "{}",
                ran.stdout
            );
        }
    }
}
