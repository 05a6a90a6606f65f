//! Tests of how flags are parsed, and of the message for every mistake.

use std::net::TcpListener;

use crate::cli::command::{mixed, skew};

#[test]
fn only_one_live_cluster_can_be_watched() {
    for (words, says) in [
        (
            "-w -f dump.json",
            "-w watches a live cluster and cannot be used with -f: a dump does not change",
        ),
        (
            "demo --until ready",
            "--until watches a live cluster and cannot be used with demo",
        ),
        ("-w --all-contexts", "name one with --context"),
        ("-w --best-effort", "cannot be used with --best-effort"),
        ("--until redy", "did you mean ready?"),
    ] {
        skew(words.split(' ')).fails(says);
    }
}

#[test]
fn a_mistake_is_one_line_with_the_nearest_word_and_exit_one() {
    for (words, says) in [
        ("--tarrget 1.37", "unknown flag --tarrget; did you mean --target?"),
        (
            "demo --fold=maybe",
            "--fold cannot be \"maybe\"; it is one of true, false",
        ),
        ("-o xml", "--help"),
        ("--version=1.37", "takes no value; did you mean --target 1.37?"),
        ("-f x.json --version 1.37", "did you mean --target 1.37?"),
        ("-V next", "did you mean --target next?"),
        ("-o jsno", "--output cannot be \"jsno\"; did you mean json?"),
        (
            "--output=marcdown",
            "--output cannot be \"marcdown\"; did you mean markdown?",
        ),
        (
            "--fail-on blockr",
            "--fail-on cannot be \"blockr\"; did you mean blocker?",
        ),
        (
            "--fail-on info",
            "--fail-on cannot be \"info\"; it is one of blocker, warning, never",
        ),
        (
            "--policy upstrem",
            "--policy cannot be \"upstrem\"; did you mean upstream?",
        ),
        ("--policy k0s --policy-file x", "cannot be used together with"),
        ("--output-file jnit=x", "did you mean"),
        ("--output-file junit", "use FORMAT=PATH"),
        ("--output-file junit=", "no file name after the ="),
        ("--output-file json=-", "for standard output use -o FORMAT"),
        ("demmo", "unknown command \"demmo\"; did you mean demo?"),
        ("1.37", "unknown command \"1.37\"; did you mean --target 1.37?"),
        ("dump.json", "did you mean -f dump.json"),
        ("--allow-incomplete false", "unknown command \"false\""),
        ("--target", "--target needs a value"),
        ("--chunk-size -1", "--chunk-size: -1 is not in"),
        ("-v 1.37", "-v sets the log level; did you mean --target 1.37?"),
        ("runbook", "with -o runbook"),
        ("--target-version 1.37", "did you mean --target?"),
        ("--kubernetes-version=1.37", "did you mean --target?"),
        ("--sever-version 1.37", "did you mean --server-version?"),
        ("wait -t 1.36", "does not take --target: write SELECTOR=MINOR"),
        ("-v many", "--v: "),
        ("-n No_Namespace", "invalid namespace \"No_Namespace\""),
        ("-l a===b", "--selector: "),
        ("--assume gpu", "--assume: "),
        (
            "--exclude gpu",
            "names no nodes; write pool/gpu, node/gpu or a KEY=VALUE label",
        ),
        ("version", "use --version"),
        ("plan", "--target next shows the plan"),
        ("verify", "--target VERSION --verify"),
        ("check", "without a command checks the cluster"),
        #[cfg(not(feature = "server"))]
        ("serve", "this build lacks the feature server"),
        ("wait --for=condition=Ready", "takes SELECTOR=MINOR"),
        ("--policy kops", "no limit of its own is known"),
        ("--server-version two", "--server-version: "),
        ("--only nodes", "--only cannot be \"nodes\"; it can be problems"),
        ("--sort-by nme", "did you mean name?"),
        ("--node-step two", "it is one of one, max"),
        (
            "--rollout-file no-such-file",
            "cannot read --rollout-file no-such-file",
        ),
        ("--rollout , demo", "the rollout list is empty"),
        ("save", "FILE"),
        ("save x --target 1.37", "kubectl skew save does not take --target"),
        ("demo --context prod", "kubectl skew demo does not take --context"),
        ("demo -f x", "kubectl skew demo does not take --filename"),
        ("completion tcsh", "SHELL"),
        ("completion bash --install", "--install is for"),
        (
            "explain kubelet-curent",
            "did you mean version-skew/kubelet-current?",
        ),
        ("explain no-such-rule-at-all", "no rule has the key"),
        ("-f x --context prod", "--context is for a live cluster"),
        ("-f x -s localhost", "--server is for a live cluster"),
        (
            "-f x --request-timeout 1s",
            "--request-timeout is for a live cluster",
        ),
        ("-f - -f -", "standard input can be read only once"),
        ("-f - --rollout-file -", "standard input can be read only once"),
        ("-f no-such-file", "no-such-file"),
    ] {
        let ran = skew(words.split(' '));
        ran.fails(says);
        let lines = ran.stderr.lines().count();
        assert!(lines <= 2, "{words}: {}", ran.stderr);
    }
}

#[test]
fn a_word_that_is_only_a_little_like_a_known_one_gets_no_suggestion() {
    for words in [
        "--force-it",
        "--fox",
        "dump",
        "--policy banana",
        "explain pods",
        "explain kube-dns",
    ] {
        let ran = skew(words.split(' '));
        ran.fails("");
        assert!(!ran.stderr.contains("did you mean"), "{words}: {}", ran.stderr);
    }
}

#[test]
fn a_run_that_is_probably_not_the_one_that_was_meant_says_what_to_type() {
    for (words, says) in [
        ("--target 1.53", Some("did you mean --target 1.35?")),
        ("--target 1.43", None),
        ("-o runbook", Some("add --target next")),
        ("-o runbook --target next", None),
    ] {
        let dump = concat!(env!("CARGO_MANIFEST_DIR"), "/src/cli/demo.yaml");
        let ran = skew(["-f", dump].into_iter().chain(words.split(' ')));
        match says {
            Some(says) => assert!(ran.stderr.contains(says), "{words}: {}", ran.stderr),
            None => assert_eq!(ran.stderr, "", "{words}"),
        }
    }
}

#[test]
fn explain_takes_the_words_of_the_screen() {
    for (word, says) in [("pair", "kube-proxy-kubelet"), ("risks", "  risk\n")] {
        assert!(skew(["explain", word]).stdout.contains(says), "{word}");
    }
}

#[test]
fn a_target_that_is_none_is_refused_before_any_request() {
    let server = TcpListener::bind("127.0.0.1:0").unwrap();
    server.set_nonblocking(true).unwrap();
    let address = format!("http://{}", server.local_addr().unwrap());
    for (target, says) in [
        ("1.4", "1.40"),
        ("1.4", "quote"),
        ("1.15", "1.16"),
        ("2.0", "major 1"),
        ("banana", "banana"),
        ("banana", "1.37"),
        ("", "empty"),
        ("+0", "+0"),
        ("1.37x", "1.37x"),
        ("1.37.x", "1.37.x"),
        ("37", "37"),
        ("1", "1"),
    ] {
        let ran = skew(["--server", &address, "--target", target]);
        ran.fails(says);
        assert_eq!(ran.stdout, "");
    }
    skew(["--server", &address, "--no-such-flag"]).fails("unknown flag");
    let heard = server.accept();
    assert!(heard.is_err(), "{heard:?}");
}

#[test]
fn a_target_more_than_20_minors_away_is_a_typo() {
    mixed(["--target", "1.56"]).fails("target 1.56 is more than 20 minors above kube-apiserver 1.35");
    mixed(["--target", "1.55"]).ends(2);
}

#[test]
fn flags_are_read_as_kubectl_reads_them() {
    for words in [
        vec!["-o", "json"],
        vec!["-ojson"],
        vec!["-o=json"],
        vec!["--output=json"],
        vec!["--output", "JSON"],
        vec!["-o", "table", "-o", "json"],
    ] {
        let ran = skew([vec!["demo"], words.clone()].concat());
        ran.ends(0);
        assert!(ran.stdout.starts_with("{\n"), "{words:?}: {}", ran.stdout);
    }
    let before = skew(["--target", "1.36", "demo", "-q"]);
    let behind = skew(["demo", "-q", "--target", "1.36"]);
    assert_eq!(before.stdout, behind.stdout);
    assert!(before.stdout.contains("1.36"), "{}", before.stdout);
    for (words, has_headers) in [
        (vec!["--no-headers"], false),
        (vec!["--no-headers=false"], true),
        (vec!["--no-headers=T"], false),
    ] {
        let ran = skew([vec!["demo"], words].concat());
        assert_eq!(ran.stdout.contains("GOOD UNTIL"), has_headers);
    }
}

#[cfg(feature = "live")]
#[test]
fn best_effort_forgives_what_is_out_of_reach_and_nothing_else() {
    let gone = crate::support::net::closed();
    let address = format!("http://{gone}");
    let dead = skew(["--server", &address, "--target", "1.37"]);
    dead.fails(&gone.port().to_string());
    assert!(dead.stderr.lines().count() == 2, "{}", dead.stderr);
    let forgiven = skew(["--server", &address, "--target", "1.37", "--best-effort"]);
    forgiven.ends(0);
    assert_eq!(forgiven.stdout, "");
    assert!(forgiven.stderr.starts_with("Warning: "), "{}", forgiven.stderr);
    skew(["--kubeconfig", "no-such-file", "--best-effort"]).fails("no-such-file");
    skew(["--server", &address, "--target", "banana", "--best-effort"]).fails("banana");
}

#[test]
fn without_a_cluster_it_says_what_to_type() {
    let ran = skew(Vec::<&str>::new());
    ran.fails("");
    assert!(ran.stderr.lines().count() == 2, "{}", ran.stderr);
}

#[test]
fn what_a_kubectl_user_types_is_answered_with_what_serves_instead() {
    for (words, line) in [
        (
            "-A",
            "kubectl skew has no flag -A: the DaemonSets of all namespaces are searched for components",
        ),
        ("--all-namespaces", "kubectl skew has no flag --all-namespaces: "),
        (
            "-L zone",
            "kubectl skew has no flag -L: use --pool-label KEY, or --group-by",
        ),
        (
            "--show-labels",
            "kubectl skew has no flag --show-labels: use -o json",
        ),
        (
            "--field-selector=a=b",
            "kubectl skew has no flag --field-selector: use -l LABEL=VALUE",
        ),
        (
            "-o jsonpath={.verdict}",
            "--output cannot be \"jsonpath={.verdict}\"; use -o json and jq",
        ),
        ("-o custom-columns=A:.a", "use -o json and jq"),
        ("-o go-template={{.}}", "use -o json and jq"),
        ("--to 1.37", "unknown flag --to; did you mean --target?"),
        ("demo --assume gpu=1.34", "for a pool write pool/gpu=1.34"),
        ("demo --assume pool/none=1.34", "the pools are batch, cp, db"),
        (
            "demo --rollout pool/none",
            "--rollout: pool/none matches nothing in this cluster; the pools are batch",
        ),
        ("explain kubelet", "these match: "),
    ] {
        skew(words.split(' ')).fails(line);
    }
}

#[test]
fn a_namespace_out_of_habit_is_to_be_left_out() {
    let fine = super::command::dump("fine.json");
    for words in [
        "",
        "--target next",
        "--target 1.37 --verify",
        "--details",
        "-q",
        "-o runbook",
    ] {
        let ran = skew(
            ["-f", &fine, "-n", "default"]
                .into_iter()
                .chain(words.split_whitespace()),
        );
        let said = (ran.stdout + &ran.stderr).to_lowercase();
        let (before, _) = said.split_once("leave -n out").expect(&said);
        assert!(
            !before.contains("that cluster's") && !before.contains("--server-version"),
            "{said}"
        );
    }
}
