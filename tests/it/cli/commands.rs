//! Tests of the help, the exit codes and each command.

use serde_json::json;

use crate::cli::command::{Ran, command, dump, mixed, on_dump, skew};
use crate::support::objects::{control_plane_node, node};

const FORMATS: [&str; 10] = [
    "table", "wide", "json", "yaml", "junit", "sarif", "markdown", "csv", "html", "name",
];

#[test]
fn help_is_as_it_is_typed() {
    let help = skew(["--help"]);
    help.ends(0);
    assert_eq!(help.stderr, "");
    let is_of_server = |line: &&str| line.starts_with("  serve ") || line.starts_with("  agent ");
    let (of_server, common): (Vec<_>, Vec<_>) = help.stdout.lines().partition(is_of_server);
    assert_eq!(of_server.len(), if cfg!(feature = "server") { 2 } else { 0 });
    insta::assert_snapshot!("help", common.join("\n"));
    assert!(!help.stdout.contains("BOOL"), "{}", help.stdout);
    for command in ["demo", "explain", "save", "completion"] {
        let help = skew([command, "--help"]);
        help.ends(0);
        assert!(
            help.stdout.contains(&format!("Usage: kubectl skew {command}")),
            "{}",
            help.stdout
        );
        assert!(help.stdout.contains("Examples:"), "{}", help.stdout);
    }
    assert!(!skew(["demo", "--help"]).stdout.contains("--kubeconfig"));
    assert!(!skew(["save", "--help"]).stdout.contains("--target <"));
    let version = skew(["--version"]);
    version.ends(0);
    assert_eq!(
        version.stdout,
        concat!("kubectl skew ", env!("CARGO_PKG_VERSION"), "\n")
    );
}

/// The flags on a help page, each with a value if it needs one.
fn listed_flags(words: &[&str]) -> Vec<String> {
    let flag = regex_lite::Regex::new(r"(?m)^  (?:-\w,|   ) (--[\w-]+)(?: <(.+?)>)?").unwrap();
    let page = skew(words.iter().chain(&["--help"])).stdout;
    let typed = flag.captures_iter(&page).map(|it| {
        let Some(placeholder) = it.get(2) else {
            return it[1].to_owned();
        };
        let value = match placeholder.as_str() {
            "VERSION" => "1.36",
            "NAME" => "upstream",
            "STEP" => "one",
            "SEVERITY" | "WHEN" => "never",
            "FORMAT" => "json",
            "FORMAT=PATH" => "json=unwritten.json",
            "CONDITION" => "ready",
            "SELECTOR" => "pool/gpu",
            "SELECTOR=MINOR" => "pool/gpu=1.35",
            "WHICH" => "problems",
            "COLUMN" => "pool",
            "ROWS" => "pools",
            "DURATION" => "30s",
            "MIB" | "N" | "LEVEL" => "64",
            "URL" => "https://127.0.0.1:1",
            _ => "absent",
        };
        format!("{}={value}", &it[1])
    });
    typed
        .filter(|it| !["--help", "--version"].contains(&it.as_str()))
        .collect()
}

#[test]
fn a_command_lists_exactly_the_flags_that_it_accepts() {
    let all = listed_flags(&[]);
    assert!(all.len() > 60, "{all:?}");
    let commands = ["demo", "serve", "agent"].into_iter();
    for command in commands.filter(|it| *it == "demo" || cfg!(feature = "server")) {
        let listed = listed_flags(&[command]);
        for flag in &all {
            // The missing file ends the run after the flags are checked, and before a server starts.
            let said = skew([command, flag, "--accept=absent"]).stderr;
            let expected: &[&str] = match (listed.contains(flag), flag.as_str()) {
                (true, "--interactive") => &["needs a terminal", "without the feature tui"],
                // Every command accepts these two, even if its help omits their groups.
                (true, _) | (false, "--v=64" | "--color=never") => &["cannot read --"],
                (false, _) => &["does not take", "cannot be used with"],
            };
            assert!(
                expected.iter().any(|it| said.contains(it)),
                "{command} {flag}: {said}"
            );
        }
    }
}

#[test]
fn the_help_of_the_example_has_its_defaults() {
    let page = skew(["demo", "--help"]).stdout;
    let page = page.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(
        page.contains("+2 [default: 1.37]") && page.contains("[default: never]"),
        "{page}"
    );
    let typed = skew(["demo", "--target=1.37", "--fail-on=never"]);
    let plain = skew(["demo"]);
    assert_eq!((plain.code, plain.stdout), (typed.code, typed.stdout));
}

#[test]
fn install_takes_false_like_every_switch() {
    let ran = skew(["completion", "kubectl", "--install=false"]);
    ran.ends(0);
    assert_eq!(ran.stdout, skew(["completion", "kubectl"]).stdout);
}

#[test]
fn explain_gives_an_exception_only_to_the_rule_that_has_it() {
    let names = |key: &str, word: &str| {
        let page = skew(["explain", key]).stdout;
        page.split_whitespace()
            .collect::<Vec<_>>()
            .join(" ")
            .contains(word)
    };
    for rule in ["newer", "post-upgrade"] {
        assert!(names(&format!("cloud-controller-manager-{rule}"), "kOps chooses"));
        for component in ["kube-scheduler", "kube-controller-manager"] {
            assert!(!names(&format!("{component}-{rule}"), "kOps chooses"));
        }
    }
    assert!(names("upgrade-path", "ACK"));
}

#[test]
fn the_short_help_fits_a_small_terminal_and_begins_with_examples() {
    let short = |words: &[&str]| {
        let ran = Ran::of(command(words).env("COLUMNS", "80").output().unwrap());
        ran.ends(0);
        assert!(ran.stdout.lines().count() <= 30, "{}", ran.stdout);
        assert!(!ran.stdout.contains("BOOL"), "{}", ran.stdout);
        ran.stdout
    };
    let page = short(&["-h"]);
    assert!(page.lines().all(|line| line.chars().count() <= 80), "{page}");
    let (examples, flags) = page.split_once("Flags:").unwrap();
    assert!(examples.contains("Examples:"), "{page}");
    let flags = flags.lines().filter(|line| line.trim_start().starts_with('-'));
    assert_eq!(flags.clone().count(), 10, "{page}");
    let long = skew(["--help"]).stdout;
    for line in flags {
        let names: Vec<_> = line
            .split_whitespace()
            .take_while(|word| word.starts_with('-'))
            .collect();
        assert!(long.contains(&format!(" {} ", names.join(" "))), "{line}");
    }
    for name in ["demo", "explain", "save", "completion"] {
        assert!(short(&[name, "-h"]).contains(&format!("kubectl skew {name}")));
    }
}

#[test]
fn t_is_the_target_and_flags_of_other_tools_point_to_ours() {
    let fine = dump("fine.json");
    let ran = skew(["-f", &fine, "-t", "1.37", "-q"]);
    assert!(ran.stdout.starts_with("READY for 1.37"), "{}", ran.stdout);
    skew(["--pool", "gpu"]).fails("-l pool/NAME");
    skew(["--ignore=x"]).fails("--accept FILE");
}

#[test]
fn explain_knows_platforms_and_its_policy_file_can_be_used() {
    let gke = skew(["explain", "gke"]).stdout;
    assert!(gke.contains("kubelet at most 2 behind kube-apiserver"), "{gke}");
    assert!(!gke.contains("ControlNode"), "{gke}");
    assert!(skew(["explain", "k0s"]).stdout.contains("ControlNode"));
    assert!(skew(["explain", "EKS"]).stdout.contains("within 7 days"));
    assert!(skew(["explain", "talos"]).stdout.contains("upstream's apply"));

    let page = skew(["explain", "policy-file"]).stdout;
    let example = &page[page.find("name: ").unwrap()..page.find("\nschema").unwrap()];
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, example).unwrap();
    let ran = skew([
        "demo",
        "-o",
        "json",
        "--policy-file",
        file.path().to_str().unwrap(),
    ]);
    let report: serde_json::Value = serde_json::from_str(&ran.stdout).expect(&ran.stderr);
    assert_eq!(report["policy"]["name"], "acme");
}

#[test]
fn the_exit_code_is_the_gate() {
    let blocked = dump("blocked.json");
    let fine = dump("fine.json");
    let partial = dump("nodes-only.json");
    for (words, code) in [
        (format!("-f {fine} --target 1.37"), 0),
        (format!("-f {fine}"), 0),
        (format!("-f {blocked} --target 1.37"), 2),
        (format!("-f {blocked} --target 1.37 --fail-on never"), 0),
        (format!("-f {blocked} --target 1.37 --allow-incomplete"), 2),
        (format!("-f {partial} --target 1.37"), 2),
        (format!("-f {partial} --target 1.37 --allow-incomplete"), 0),
        (format!("-f {partial} --target 1.37 --fail-on never"), 0),
        // At or below the cluster's minor. --allow-incomplete does not change this.
        (format!("-f {fine} --target 1.36"), 2),
        (format!("-f {fine} --target 1.36 --allow-incomplete"), 2),
        (format!("-f {fine} --target 1.36 --fail-on never"), 0),
        // No upgrade is that long, so it is a typing error.
        (format!("-f {fine} --target 1.73"), 1),
    ] {
        let ran = skew(words.split(' '));
        assert_eq!(ran.code, Some(code), "{words}: {}{}", ran.stdout, ran.stderr);
    }
}

/// The server node moves with its apiserver, but its kube-proxy cannot follow, because a pod of the same DaemonSet is
/// newer than every apiserver. No node is too far behind for the target.
#[test]
fn a_plan_that_stops_is_a_blocker_where_nothing_else_is() {
    let (dump, policy) = (dump("no-legal-plan.json"), dump("near-pairs.yaml"));
    let words = format!("-f {dump} --server-version v1.34.4+k3s1 --policy-file {policy} --target 1.36");
    let ran = skew(words.split(' ').chain(["-o", "json"]));
    ran.ends(2);
    let report: serde_json::Value = serde_json::from_str(&ran.stdout).unwrap();
    let blockers = report["findings"].as_array().unwrap().iter();
    let blockers = blockers.filter(|finding| finding["severity"] == "blocker");
    let keys: Vec<&str> = blockers.filter_map(|finding| finding["key"].as_str()).collect();
    assert_eq!(keys, ["version-skew/no-legal-plan"], "{}", ran.stdout);
    assert_eq!(
        (report["verdict"].as_str(), report["ready"].as_bool()),
        (Some("blocked"), Some(false))
    );
    let plan = &report["plan"];
    assert!(
        plan["obstacle"].to_string().contains("server-1"),
        "{}",
        plan["obstacle"]
    );
    assert_eq!(plan["optional"].as_array().map(Vec::len), Some(0));
    assert_eq!(plan["hops"], 1);
    let path = report["path"].as_array().unwrap();
    let verdicts: Vec<&str> = path.iter().filter_map(|hop| hop["verdict"].as_str()).collect();
    assert_eq!(verdicts, ["ready", "blocked"]);
    // Every format fails its gate and says where the plan stops.
    for format in FORMATS {
        skew(words.split(' ').chain(["-o", format])).ends(2);
    }
    let table = skew(words.split(' '));
    assert!(table.stdout.contains("stops before 1.36"), "{}", table.stdout);
    assert!(table.stdout.starts_with("BLOCKED"), "{}", table.stdout);
}

#[test]
fn the_nodes_alone_are_finished_where_the_control_plane_is_at_the_target() {
    let dump = dump("blocked.json");
    let report = |words: &str| {
        let ran = skew(format!("-f {dump} -o json {words}").split(' '));
        serde_json::from_str::<serde_json::Value>(&ran.stdout).unwrap()
    };
    // The default of the platform is not enough; only the typed flag makes this a target.
    let gap = report("--target 1.36");
    assert_eq!(
        (
            gap["plan"].is_null(),
            gap["notAssessed"][0]["capability"].as_str()
        ),
        (true, Some("target"))
    );
    let report = report("--target 1.36 --finish-nodes");
    assert_eq!(
        report["notAssessed"].as_array().map(Vec::len),
        Some(0),
        "{}",
        report["notAssessed"]
    );
    assert_eq!(
        (report["target"].as_str(), report["path"].as_array().map(Vec::len)),
        (Some("1.36"), Some(0))
    );
    let plan = &report["plan"];
    assert_eq!(
        (plan["hops"].as_u64(), plan["finishNodes"].as_bool()),
        (Some(0), Some(true))
    );
    let steps = plan["steps"].as_array().unwrap();
    assert!(
        !steps.is_empty() && steps.iter().all(|step| step["to"] == "1.36"),
        "{plan}"
    );
    assert_eq!(
        (
            plan["optional"].as_array().map(Vec::len),
            plan["obstacle"].is_null()
        ),
        (Some(0), true)
    );
}

#[test]
fn the_demo_says_that_it_is_one_in_every_format() {
    for format in FORMATS {
        let ran = skew(["demo", "-o", format]);
        ran.ends(0);
        match format {
            // CSV has only rows of nodes and no place for it.
            "csv" => assert!(ran.stdout.lines().count() > 10),
            "name" => assert!(ran.stdout.lines().all(|line| line.starts_with("node/"))),
            "table" | "wide" | "html" | "markdown" => {
                let said = "example (no cluster was contacted)";
                assert!(ran.stdout.contains(said), "{format}: {}", ran.stdout);
            }
            _ => assert!(ran.stdout.contains("example"), "{format}: {}", ran.stdout),
        }
    }
    skew(["demo", "--fail-on", "blocker"]).ends(2);
    let ready = skew(["demo", "--target", "1.35", "--assume", "pool/gpu=1.34", "-q"]);
    ready.ends(0);
    assert!(
        ready
            .stdout
            .starts_with("EXAMPLE: no cluster was contacted. A real run would exit 0.\n")
    );
    skew(["demo", "--target", "1.35", "--fail-on", "never"]).ends(0);
    let assumed = skew([
        "demo",
        "--assume",
        "pool/gpu=1.34",
        "--exclude",
        "node/web-1",
        "-o",
        "json",
    ]);
    let report: serde_json::Value = serde_json::from_str(&assumed.stdout).unwrap();
    assert_eq!(report["assumed"][0]["selector"], "pool/gpu");
    assert_eq!(report["excluded"][0]["nodes"][0], "web-1");
    skew(["demo", "--assume", "pool/none=1.34"]).fails("pool/none");
}

#[test]
fn a_rollout_takes_a_pool() {
    let left = |rollout: &str| -> serde_json::Value {
        let ran = skew(["demo", "--rollout", rollout, "-o", "json"]);
        let report: serde_json::Value = serde_json::from_str(&ran.stdout).unwrap();
        let findings = report["findings"].as_array().unwrap();
        let of = |key: &str| findings.iter().find(|finding| finding["key"] == key);
        assert!(of("rollout/unknown-node").is_none(), "{}", ran.stdout);
        of("rollout/left-behind").unwrap()["nodes"].clone()
    };
    assert_eq!(left("pool/gpu,web-1"), left("gpu-1,gpu-2,web-1"));
    assert_eq!(left("pool/gpu,gpu-1,web-1"), left("pool/gpu,web-1"));
}

#[test]
fn the_demo_is_one_cluster_with_four_pools_on_four_minors() {
    let report: serde_json::Value = serde_json::from_str(&skew(["demo", "-o", "json"]).stdout).unwrap();
    assert_eq!(report["source"]["mode"], "files");
    assert_eq!(report["source"]["files"][0], "example");
    assert_eq!(report["platform"]["name"], "rke2");
    assert_eq!(report["inPolicy"], true);
    assert_eq!(report["controlPlane"]["newest"], "1.34");
    assert_eq!(report["notAssessed"], json!([]));
    let pools = report["pools"].as_array().unwrap();
    for (name, kubelet, kube_proxy) in [
        ("gpu", "1.31", "1.31"),
        ("batch", "1.32", "1.32"),
        ("db", "1.33", "1.32"),
        ("web", "1.34", "1.34"),
    ] {
        let pool = pools.iter().find(|pool| pool["name"] == name).unwrap();
        assert_eq!(pool["kubelets"][0]["minor"], kubelet, "{name}");
        assert_eq!(pool["kubeProxies"][0]["minor"], kube_proxy, "{name}");
    }
}

#[test]
fn a_selection_chooses_the_names_and_warns_where_it_is_ignored() {
    let names = skew(["demo", "-o", "name", "-l", "pool/gpu"]);
    assert_eq!(names.stdout, "node/gpu-1\nnode/gpu-2\n");
    assert!(!names.stderr.contains("ignored"), "{}", names.stderr);
    for format in ["json", "yaml", "junit", "sarif", "runbook"] {
        let ran = skew(["demo", "-o", format, "-l", "pool/gpu", "--only", "problems"]);
        let warning = format!("-l pool/gpu --only problems is ignored in the {format} output");
        assert!(ran.stderr.contains(&warning), "{}", ran.stderr);
        assert_eq!(ran.stdout, skew(["demo", "-o", format]).stdout);
    }
}

#[test]
fn a_mixed_cluster_has_every_state_and_every_kind_of_step() {
    let report: serde_json::Value =
        serde_json::from_str(&mixed(["--target", "1.37", "-o", "json"]).stdout).unwrap();
    assert_eq!(report["target"], "1.37");
    assert_eq!(report["verdict"], "blocked");
    assert_eq!(report["controlPlane"]["oldest"], "1.34");
    assert_eq!(report["controlPlane"]["newest"], "1.35");
    let nodes = report["nodes"].as_array().unwrap();
    assert_eq!(nodes.len(), 18);
    let states: Vec<&str> = nodes
        .iter()
        .map(|node| node["now"]["state"].as_str().unwrap())
        .collect();
    for state in ["ok", "atLimit", "behind", "newer", "notJudged"] {
        assert!(states.contains(&state), "{state}: {states:?}");
    }
    // The unreadable image is reported and does not prevent the judgement.
    let gaps = report["notAssessed"].as_array().unwrap();
    assert_eq!(gaps.len(), 1, "{gaps:?}");
    assert_eq!(gaps[0]["required"], false);
    let rolls: Vec<_> = report["plan"]["steps"]
        .as_array()
        .unwrap()
        .iter()
        .map(|step| &step["kind"])
        .collect();
    assert_eq!(
        rolls,
        ["hop", "kubelets", "kubeProxy", "kubeProxy", "hop", "hop",]
    );
}

/// If today's kube-apiservers are already too new, the remedy is needed now, and it must not name a minor that they
/// already run.
#[test]
fn a_remedy_names_no_minor_that_has_been_reached() {
    for (target, fix) in [("1.37", "now"), ("1.35", "now")] {
        let ran = mixed(["--target", target, "-o", "json"]);
        let report: serde_json::Value = serde_json::from_str(&ran.stdout).unwrap();
        let findings = report["findings"].as_array().unwrap();
        for key in [
            "version-skew/kubelet-post-upgrade",
            "version-skew/kube-proxy-post-upgrade",
        ] {
            let finding = findings.iter().find(|finding| finding["key"] == key).unwrap();
            let remedy = finding["remediation"].as_str().unwrap();
            assert!(
                remedy.contains(&format!("of these nodes {fix}"))
                    || remedy.contains(&format!("on these nodes {fix}")),
                "{remedy}"
            );
        }
    }
    let ran = mixed(["--target", "1.37", "--exclude", "pool/gpu", "-o", "json"]);
    let report: serde_json::Value = serde_json::from_str(&ran.stdout).unwrap();
    let findings = report["findings"].as_array().unwrap();
    let remedies: Vec<&str> = findings
        .iter()
        .map(|finding| finding["remediation"].as_str().unwrap())
        .collect();
    assert!(
        remedies
            .iter()
            .any(|remedy| remedy.contains("before kube-apiserver reaches 1.36")),
        "{remedies:?}"
    );
}

#[test]
fn a_rule_is_explained_with_and_without_a_cluster() {
    let all = skew(["explain"]);
    all.ends(0);
    assert!(all.stdout.contains("version-skew/kubelet-post-upgrade"));
    let alone = skew(["explain", "version-skew/kubelet-current"]);
    alone.ends(0);
    assert!(
        alone
            .stdout
            .contains("https://kubernetes.io/releases/version-skew-policy/")
    );
    let blocked = dump("blocked.json");
    let here = skew([
        "explain",
        "version-skew/kubelet-post-upgrade",
        "-f",
        &blocked,
        "--target",
        "1.37",
    ]);
    here.ends(0);
    assert!(
        here.stdout.starts_with(
            alone
                .stdout
                .split("  ")
                .next()
                .unwrap()
                .split("kubelet-current")
                .next()
                .unwrap()
        )
    );
    assert!(here.stdout.contains("old-1"), "{}", here.stdout);
    skew(["explain", "-f", &blocked]).fails("name a rule");
}

#[test]
fn a_snapshot_is_judged_like_what_it_was_taken_from() {
    let directory = tempfile::tempdir().unwrap();
    let file = directory.path().join("skew.json").display().to_string();
    let blocked = dump("blocked.json");
    let saved = skew(["save", &file, "-f", &blocked]);
    saved.ends(0);
    assert_eq!(saved.stdout, "");
    assert!(
        saved.stderr.contains("use --redact for a file to share"),
        "{}",
        saved.stderr
    );
    let again = skew(["save", &file, "--redact", "-f", &blocked]);
    again.ends(0);
    let forced = skew(["save", &file, "--force", "-f", &blocked]);
    forced.ends(0);
    let verdict = |from: &str| {
        let ran = skew(["-f", from, "--target", "1.37", "-q"]);
        ran.stdout.replace(from, "FILE")
    };
    assert_eq!(verdict(&file), verdict(&blocked));
    let redacted = skew(["save", "-", "--redact", "-f", &blocked]);
    redacted.ends(0);
    assert!(!redacted.stdout.contains("old-1"), "{}", redacted.stdout);
}

#[test]
fn words_are_completed_in_the_lines_that_kubectl_reads() {
    let complete = |words: &[&str]| skew([&["__complete"], words].concat()).stdout;
    assert_eq!(complete(&["-o", "js"]), "json\n:4\n");
    assert_eq!(complete(&["--output=ma"]), "--output=markdown\n:4\n");
    assert!(complete(&["--all"]).starts_with("--allow-incomplete\t"));
    assert!(complete(&["--target", ""]).starts_with("next\n+1\n"));
    assert!(complete(&["--policy", "k"]).contains("k0s\n"));
    assert!(complete(&["explain", "version-skew/kubelet-c"]).contains("version-skew/kubelet-current\n"));
    let commands = complete(&[""]);
    assert!(commands.starts_with("demo\t"), "{commands}");
    assert!(
        !commands.contains("--target") && !commands.contains("man\t"),
        "{commands}"
    );

    let directory = tempfile::tempdir().unwrap();
    let config = directory.path().join("config");
    std::fs::write(
        &config,
        "contexts: [{name: prod}, {name: \"odd\\nname\"}]\nclusters: [{name: eu}]\nusers: [{name: ann}]\n",
    )
    .unwrap();
    let config = config.display().to_string();
    assert_eq!(
        complete(&["--kubeconfig", &config, "--context", ""]),
        "prod\n:4\n"
    );
    assert_eq!(complete(&["--kubeconfig", &config, "--cluster", "e"]), "eu\n:4\n");
    assert_eq!(complete(&["--kubeconfig", &config, "--user", ""]), "ann\n:4\n");
}

#[test]
fn every_shell_has_its_script() {
    for (shell, contains) in [
        ("bash", "complete -F"),
        ("zsh", "#compdef kubectl-skew"),
        ("fish", "complete --command kubectl-skew"),
        ("powershell", "Register-ArgumentCompleter"),
        ("kubectl", "__complete"),
    ] {
        let ran = skew(["completion", shell]);
        ran.ends(0);
        assert!(ran.stdout.contains(contains), "{shell}: {}", ran.stdout);
    }
    let man = skew(["man"]);
    man.ends(0);
    assert!(man.stdout.contains(".TH KUBECTL-SKEW 1"));
    assert!(man.stdout.contains("help COMMAND") && !man.stdout.contains("(1)"));
    assert!(man.stdout.contains(".SH EXAMPLES\n.nf\n"));
}

/// bash splits words at `=` and `:`, with and without bash-completion, and replaces only the last part.
#[cfg(unix)] // It runs bash.
#[test]
fn the_script_of_bash_completes_words_that_bash_breaks() {
    const ASK: &str = r#"
        eval "$("$SKEW" completion bash)"
        COMP_LINE=$1 COMP_POINT=${#1} COMP_WORDS=("$SKEW") COMP_CWORD=0
        _kubectl_skew
        printf '%s ' "${COMPREPLY[@]}""#;
    let directory = tempfile::tempdir().unwrap();
    let config = directory.path().join("config");
    std::fs::write(
        &config,
        "contexts: [{name: prod-eu}, {name: prod-us}, {name: 'arn:aws:eks:eu:1:cluster/x'}]\n",
    )
    .unwrap();
    for (typed, replies) in [
        ("--output=js", "json "),
        (
            "--output=",
            "table wide json yaml junit sarif markdown csv html name runbook ",
        ),
        ("-o js", "json "),
        ("--context prod", "prod-eu prod-us "),
        ("--context=arn:aws", "aws:eks:eu:1:cluster/x "),
        ("exp", "explain "),
        ("--assume kube-p", "kube-proxy= "),
        ("--nothing-like-it", " "),
    ] {
        let ran = std::process::Command::new("bash")
            .args(["-c", ASK, "bash", &format!("kubectl-skew {typed}")])
            .env("SKEW", env!("CARGO_BIN_EXE_kubectl-skew"))
            .env("KUBECONFIG", &config)
            .output()
            .unwrap();
        assert_eq!(String::from_utf8_lossy(&ran.stdout), replies, "{typed}: {ran:?}");
    }
}

/// A malicious kubeconfig must not be able to run commands when somebody presses Tab and Enter.
#[cfg(unix)] // It runs bash.
#[test]
fn a_name_of_the_kubeconfig_stays_one_word_of_the_shell() {
    const NAMES: [&str; 7] = [
        "$(touch pwned)",
        "`touch pwned`",
        "a b",
        "it's \"so\"",
        "x;touch pwned",
        "back\\slash",
        "~ann",
    ];
    // The shell reads the inserted text as after Enter.
    const ASK: &str = r#"
        eval "$("$SKEW" completion bash)"
        COMP_LINE=$1 COMP_POINT=${#1} COMP_WORDS=("$SKEW") COMP_CWORD=0
        _kubectl_skew
        for reply in "${COMPREPLY[@]}"; do eval "printf '%s\n' $reply"; done"#;
    let directory = tempfile::tempdir().unwrap();
    let config = directory.path().join("config");
    let contexts: Vec<_> = NAMES.iter().map(|name| json!({"name": name})).collect();
    std::fs::write(&config, json!({"contexts": contexts}).to_string()).unwrap();
    let mut sorted = NAMES.map(str::to_owned);
    sorted.sort();
    for (typed, replies) in [
        ("--context ", sorted.join("\n")),
        ("--context=", sorted.join("\n")),
        ("--context a", "a b".to_owned()),
        (r"--context a\ ", "a b".to_owned()),
        (r"--context=a\ ", "a b".to_owned()),
        (r"--context \$", "$(touch pwned)".to_owned()),
    ] {
        let ran = std::process::Command::new("bash")
            .args(["-c", ASK, "bash", &format!("kubectl-skew {typed}")])
            .env("SKEW", env!("CARGO_BIN_EXE_kubectl-skew"))
            .env("KUBECONFIG", &config)
            .current_dir(&directory)
            .output()
            .unwrap();
        assert_eq!(
            String::from_utf8_lossy(&ran.stdout).trim_end(),
            replies,
            "{typed}: {ran:?}"
        );
        assert!(!directory.path().join("pwned").exists(), "{typed}");
    }
}

#[cfg(unix)] // kubectl cannot complete plugins on Windows.
#[test]
fn the_completer_is_installed_beside_the_plugin() {
    use std::os::unix::fs::PermissionsExt as _;
    let directory = tempfile::tempdir().unwrap();
    let plugin = directory.path().join("kubectl-skew");
    std::os::unix::fs::symlink(env!("CARGO_BIN_EXE_kubectl-skew"), &plugin).unwrap();
    let path = std::env::join_paths(std::iter::once(directory.path().to_owned()).chain(
        std::env::split_paths(&std::env::var_os("PATH").unwrap_or_default()),
    ))
    .unwrap();
    let ran = Ran::of(
        command(["completion", "kubectl", "--install"])
            .env("PATH", &path)
            .output()
            .unwrap(),
    );
    ran.ends(0);
    let completer = directory.path().join("kubectl_complete-skew");
    assert_eq!(ran.stdout.trim(), completer.display().to_string());
    assert_eq!(
        std::fs::metadata(&completer).unwrap().permissions().mode() & 0o777,
        0o755
    );
    let candidates = std::process::Command::new(&completer)
        .args(["-o", "ya"])
        .env("PATH", &path)
        .output()
        .unwrap();
    assert_eq!(String::from_utf8_lossy(&candidates.stdout), "yaml\n:4\n");

    std::fs::write(&completer, "somebody else's").unwrap();
    let refused = Ran::of(
        command(["completion", "kubectl", "--install"])
            .env("PATH", &path)
            .output()
            .unwrap(),
    );
    refused.fails("already exists");
}

#[test]
fn a_mixed_cluster_in_numbers_and_by_pool() {
    let report: serde_json::Value =
        serde_json::from_str(&mixed(["--target", "1.37", "-o", "json"]).stdout).unwrap();
    assert_eq!(report["ready"], false);
    let mut summary = report["summary"].clone();
    let text = summary["text"].take();
    assert!(text.as_str().unwrap().starts_with("BLOCKED for 1.37"), "{text}");
    assert_eq!(
        summary,
        json!({
            "text": null, "nodes": 18, "judged": 17, "outToday": 3,
            "moveFirst": 9, "moveFirstProxyOnly": 0, "notAssessed": 1,
        })
    );
    let pools = report["pools"].as_array().unwrap();
    let nodes = pools
        .iter()
        .map(|pool| pool["nodes"].as_u64().unwrap())
        .sum::<u64>();
    assert_eq!(nodes, 18, "each node is in one pool");
    assert!(pools.last().unwrap()["name"].is_null());
    let gpu = pools.iter().find(|pool| pool["name"] == "gpu").unwrap();
    assert_eq!(gpu["kubelets"], json!([{"minor": "1.31", "nodes": 2}]));
    assert_eq!(gpu["kubeProxies"], json!([{"minor": "1.30", "nodes": 2}]));
    assert_eq!(
        (&gpu["judged"], &gpu["cordoned"], &gpu["now"], &gpu["goodUntil"]),
        (&2.into(), &1.into(), &"behind".into(), &"1.33".into())
    );
    assert_eq!(gpu["hops"][0], json!({"minor": "1.35", "state": "behind"}));
    let steps = report["plan"]["steps"].as_array().unwrap();
    for number in gpu["steps"].as_array().unwrap() {
        let step = steps.iter().find(|step| &step["number"] == number).unwrap();
        assert!(
            step["pools"]
                .as_array()
                .unwrap()
                .iter()
                .any(|pool| pool["name"] == "gpu")
        );
    }
}

#[test]
fn a_small_cluster_in_json_today_at_a_patch_and_with_an_unread_kubelet() {
    let judged = |kubelet: &str, words: &str, code: i32| -> serde_json::Value {
        let mut objects = control_plane_node("cp-1", "v1.37.2");
        objects.push(node("worker", kubelet));
        let ran = on_dump(&objects, &format!("-o json{words}"));
        ran.ends(code);
        serde_json::from_str(&ran.stdout).unwrap()
    };
    let today = judged("v1.33.0", "", 2);
    assert_eq!(
        ["inPolicy", "target", "path", "plan"].map(|field| today[field].clone()),
        [json!(false), json!(null), json!([]), json!(null)]
    );
    let patch = judged("v1.34.0", " --target 1.37.5", 0);
    assert_eq!([&patch["target"], &patch["verdict"]], ["1.37.5", "ready"]);
    for field in ["findings", "path", "laggingKubelets"] {
        assert_eq!(patch[field], json!([]), "{field}");
    }
    let unread = judged("N/A", " --target 1.38", 2);
    assert_eq!(unread["verdict"], "unknown");
    let gap = &unread["notAssessed"][0];
    assert_eq!(
        ["capability", "required", "objects"].map(|field| gap[field].clone()),
        [json!("versions"), json!(true), json!(["node/worker"])]
    );
}
