//! A printed command reaches the cluster that was checked.

use std::sync::atomic::Ordering;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::json;

use super::access_proxy::{AccessProxy, BLOCKED, kubeconfig};
use crate::cli::command::skew;
use crate::runbook::support::clusters::Page;
use crate::support::fake_apiserver::{Encoding, Place, Reply, Server, cluster, json_status};

#[test]
fn the_first_line_and_the_hint_after_a_login_have_the_typed_flags() {
    let proxy = AccessProxy::start();
    let file = |user| kubeconfig("prod", "k", &proxy.cluster, &user);
    let (good, failing) = (
        file(json!({"token": BLOCKED})),
        file(json!({"exec": proxy.plugin("login", "; false")})),
    );
    for (words, flags) in [
        ("", ""),
        ("--as ann --context prod", " --context prod --as ann"),
        ("--all-contexts --details", " --context prod"),
    ] {
        proxy.is_revoked.store(false, Ordering::SeqCst);
        Page(proxy.skew(&[&good], words).stdout)
            .has(&format!("blocks 1.35: kubectl skew{flags} --target 1.35"));
        proxy.is_revoked.store(true, Ordering::SeqCst);
        for file in [&good, &failing] {
            Page(proxy.skew(&[file], words).stderr).has(&format!("\"kubectl get nodes{flags}\" works"));
        }
    }
    proxy
        .skew(&[&failing], "wait nodes=1.34 --context prod")
        .fails("kubectl get nodes --context prod");
}

#[test]
fn a_grant_for_people_names_the_cluster_and_not_the_user() {
    let server = Server::start(|target| match Place::of(target) {
        Some(Place::Nodes(_)) | None => Reply::json(403, json_status(403, "Forbidden", "no")),
        _ => cluster(target, Encoding::Protobuf),
    });
    let (proxy, file) = (
        AccessProxy::start(),
        kubeconfig("prod", "k", &json!({"server": server.address()}), &json!({})),
    );
    let shown = |words: &str| Page(proxy.skew(&[&file], &format!("--target next {words}")).stdout);
    let typed = "--kubeconfig 1.conf --context prod --user k --as ann --as-group ops";
    for format in ["table", "markdown", "html", "runbook", "junit", "sarif", "json"] {
        let page = shown(&format!("{typed} --details -o {format}"));
        page.has("--resource=nodes &").lacks("--user=USER --");
        if format != "json" {
            page.has("administrator must run")
                .has("their own kubeconfig and context for the cluster prod at http")
                .has(server.address().rsplit(':').next().unwrap());
        }
    }
    shown(&format!("{typed} --check-drains --details")).has("--resource=pods,poddisruptionbudgets.policy &&");
}

/// The lines of a runbook's blocks that begin with these words, without their line breaks.
fn commands_of(runbook: &str, beginning: &str) -> Vec<String> {
    let lines = runbook.replace("\\\n", "");
    let lines = lines
        .lines()
        .map(|line| Vec::from_iter(line.split_whitespace()).join(" "));
    let found: Vec<String> = lines.filter(|line| line.starts_with(beginning)).collect();
    assert!(!found.is_empty(), "no {beginning} in {runbook}");
    found
}

#[test]
fn every_command_of_a_runbook_connects_as_its_run_did() {
    let proxy = AccessProxy::start();
    let file = kubeconfig("prod", "k", &proxy.cluster, &json!({}));
    let for_all = "--as ann --as-user-extra team=a --insecure-skip-tls-verify=false --disable-compression";
    let for_ours = "--request-timeout 2m";
    let words = format!("--target 1.35 -o runbook --token {BLOCKED} {for_all} {for_ours}");
    let runbook = proxy.skew(&[&file], &words).stdout;
    let page = Page(runbook.clone());
    page.lacks(BLOCKED)
        .has("`KUBE_TOKEN`: the value of `--token`, which is secret");
    for command in commands_of(&runbook, "kubectl ") {
        assert!(
            (command.replace('\'', ""))
                .contains(&format!(r#" --token "$KUBE_TOKEN" {for_all} --context prod"#)),
            "{command}"
        );
        assert_eq!(
            command.contains(for_ours),
            command.starts_with("kubectl skew "),
            "{command}"
        );
    }
    for block in runbook.split("```sh").skip(1) {
        let block = block.split("```").next().unwrap();
        assert_eq!(
            block.contains("$KUBE_TOKEN"),
            block.contains("${KUBE_TOKEN:?}"),
            "{block}"
        );
    }
}

#[test]
fn a_password_in_the_address_becomes_a_variable() {
    let server = Server::start(|target| cluster(target, Encoding::Protobuf));
    let address = server.address().replace("://", "://ann:s3cret@");
    let runbook = skew(["--server", &address, "--target", "next", "-o", "runbook"]).stdout;
    assert!(
        !runbook.contains("s3cret") && runbook.contains("`KUBE_SERVER`"),
        "{runbook}"
    );
    for command in commands_of(&runbook, "kubectl ") {
        assert!(command.contains(r#" --server "$KUBE_SERVER""#), "{command}");
    }
}

#[test]
fn the_names_for_a_vendor_come_from_the_cluster_entry_first() {
    let proxy = AccessProxy::start();
    let arn = "arn:aws:eks:eu-west-1:111122223333:cluster/main";
    let named = "--name main --region eu-west-1 --query";
    for (context, entry, names) in [
        ("alias", arn, named),
        (&format!("{arn}-admin"), arn, named),
        (arn, "renamed", named),
        ("alias", "main.eu-west-1.eksctl.io", named),
        ("ann@mail.example@main.eu-west-1.eksctl.io", "renamed", named),
        ("alias", "main.eu-west-1.example", "--name $CLUSTER --query"),
    ] {
        let file = kubeconfig(context, entry, &proxy.cluster, &json!({"token": BLOCKED}));
        for words in [
            "--target 1.35 -o runbook",
            "--target 1.35 -o runbook -w --until ready --assume pool/gpu=1.34",
        ] {
            Page(proxy.skew(&[&file], words).stdout).has(names);
        }
    }
}

#[test]
fn every_hint_has_the_flags_that_its_command_obeys() {
    let proxy = AccessProxy::start();
    let answering = |code| Server::start(move |_| Reply::json(code, json_status(code, "No", "no")));
    let (foreign, failing) = (answering(404), answering(501));
    let hint = |server: &Server, words: &str| {
        let file = kubeconfig("down", "k", &json!({"server": server.address()}), &json!({}));
        Page(proxy.skew(&[&file], words).stderr)
    };
    for (words, flags) in [
        ("", " --minify"),
        (
            " --kubeconfig 1.conf --context down --as ann",
            " --minify --kubeconfig 1.conf --context down",
        ),
        (" --context down --cluster k", " --context down"),
        (" --user k", ""),
    ] {
        hint(&foreign, words).has(&format!("\"kubectl config view{flags}\""));
        hint(&failing, words).has(&format!("\"kubectl get --raw /readyz{words}\""));
    }
    hint(&failing, &format!("--server {}", foreign.address())).has("\"kubectl config view\"");
    hint(&failing, "--kubeconfig 1.conf --contexts up").has("get-contexts --kubeconfig 1.conf lists");
    let file = kubeconfig(
        "down",
        "k",
        &proxy.cluster,
        &json!({"exec": proxy.plugin("login", "; sleep 100")}),
    );
    Page(
        proxy
            .skew(&[&file], "wait nodes=1.34 --timeout 1s --context down")
            .stderr,
    )
    .has("\"kubectl version --context down\"");
}

#[test]
fn the_first_line_of_a_dump_has_no_command_for_the_current_context() {
    let dump = concat!(env!("CARGO_MANIFEST_DIR"), "/docs/upgrade/today.yaml");
    Page(skew(["-f", dump]).stdout)
        .has("blocks 1.36: add --target 1.36")
        .lacks("kubectl skew");
}

#[test]
fn every_command_of_a_runbook_names_the_certificate_files_of_its_run() {
    let proxy = AccessProxy::start();
    let authority = proxy.cluster["certificate-authority-data"].as_str().unwrap();
    let key = rcgen::KeyPair::generate().unwrap();
    let certificate = rcgen::CertificateParams::default().self_signed(&key).unwrap();
    let folder = tempfile::tempdir().unwrap();
    let flags = [
        ("certificate-authority", STANDARD.decode(authority).unwrap()),
        ("client-certificate", certificate.pem().into_bytes()),
        ("client-key", key.serialize_pem().into_bytes()),
    ]
    .map(|(flag, content)| {
        let path = folder.path().join(flag);
        std::fs::write(&path, content).unwrap();
        format!("--{flag} {}", path.display())
    });
    let file = kubeconfig("prod", "k", &proxy.cluster, &json!({"token": BLOCKED}));
    let words = format!("--target 1.35 -o runbook {}", flags.join(" "));
    for command in commands_of(&proxy.skew(&[&file], &words).stdout, "kubectl ") {
        assert!(flags.iter().all(|flag| command.contains(flag)), "{command}");
    }
}
