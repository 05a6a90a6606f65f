//! A printed command reaches the cluster that was checked.

use std::sync::atomic::Ordering;

use serde_json::json;

use super::access_proxy::{AccessProxy, BLOCKED, kubeconfig};
use crate::cli::command::skew;
use crate::runbook::clusters::Page;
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
    let typed = "--context prod --user k --as ann --as-group ops";
    for format in ["table", "markdown", "html", "runbook", "junit", "sarif"] {
        shown(&format!("{typed} -o {format}"))
            .has("administrator must run")
            .has("their own kubeconfig and context for this cluster")
            .has("--resource=nodes --context prod &")
            .has("--user=USER --context prod")
            .lacks("--user=USER --context prod --");
    }
    shown(&format!("{typed} --check-drains --details"))
        .has("--resource=pods,poddisruptionbudgets.policy --context prod &&");
    shown(&format!("{typed} --check-drains -o json"))
        .has("--resource=nodes &&")
        .lacks("--user=USER --");
    shown("").has("--resource=nodes &&");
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
