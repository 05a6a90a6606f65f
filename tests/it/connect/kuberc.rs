//! kubectl's policy for credential plugins.

use serde_json::json;

use super::access_proxy::{AccessProxy, READY, kubeconfig};
use crate::cli::command::{Ran, skew};

const DEFAULT: &str = "home/.kube/kuberc";
const DENY: &str = "credentialPluginPolicy: DenyAll";

fn document(version: &str, fields: &str) -> String {
    format!("apiVersion: kubectl.config.k8s.io/{version}\nkind: Preference\n{fields}\n")
}

/// Asserts that the plugin runs in silence, or that it does not run and the error has this `refusal`.
#[track_caller]
fn check(proxy: &AccessProxy, command: &str, env: &[(&str, &str)], refusal: Option<&str>) {
    let mut exec = proxy.plugin("login", &format!("{READY}; touch ran"));
    exec["command"] = command.into();
    let file = kubeconfig("k", "k", &proxy.cluster, &json!({"exec": exec}));
    let ran = Ran::of(
        proxy
            .command(&[&file], "")
            .envs(env.iter().copied())
            .output()
            .unwrap(),
    );
    match refusal {
        Some(why) => [why, "login may not run: the kuberc file"]
            .into_iter()
            .for_each(|it| ran.fails(it)),
        None => assert_eq!((ran.code, ran.stderr.as_str()), (Some(0), "")),
    }
    assert_eq!(std::fs::remove_file(proxy.path("ran")).is_ok(), refusal.is_none());
}

#[test]
fn the_first_document_that_decodes_has_the_policy() {
    let (proxy, deny) = (AccessProxy::start(), document("v1beta1", DENY));
    let denied = Some(".kube/kuberc has credentialPluginPolicy \"DenyAll\"");
    for (version, fields, refusal) in [
        ("v1", DENY, denied),
        ("v1alpha1", DENY, None),
        ("v1beta1", "credentialPluginPolicy: AllowAll", None),
        (
            "v1beta1",
            "credentialPluginPolicy: ''\nunknown: 1\nunknown: 2",
            None,
        ),
        (
            "v1beta1",
            "defaults: [{command: apply, options: [{name: a, default: 'true'}]}]",
            None,
        ),
        (
            "v1beta1",
            "defaults: [{command: apply, options: [{name: a, default: true}]}]",
            denied,
        ),
        (
            "v1beta1",
            "credentialPluginAllowlist: [{name: a, command: b}]",
            denied,
        ),
        ("v1beta1", "broken: [", denied),
        ("v2", "", denied),
        ("v1", "credentialPluginPolicy: allowall", Some("none of AllowAll")),
        (
            "v1",
            "credentialPluginAllowlist: [{name: login}]",
            Some("needs \"Allowlist\""),
        ),
    ] {
        proxy.write(DEFAULT, &format!("{}---\n{deny}", document(version, fields)));
        check(&proxy, "login", &[], refusal);
    }
}

#[test]
fn an_allowlist_matches_the_name_or_the_path() {
    let proxy = AccessProxy::start();
    let path = proxy.path("login").display().to_string();
    for (command, entries, refusal) in [
        ("login", "{command: other}, {command: login}", None),
        ("login", "{name: login}", None),
        ("login", &format!("{{command: {path}}}"), None),
        (&format!("{path}/../login"), "{command: login}", None),
        (
            "home/login",
            "{command: login}",
            Some("no entry for this command"),
        ),
        ("login", "{command: 'log*'}", Some("no entry for this command")),
        ("login", "", Some("no entry in")),
        ("login", "{command: login}, {}", Some("empty")),
        ("login", "{command: ./login}", Some("shortest form")),
    ] {
        let fields = format!("credentialPluginPolicy: Allowlist\ncredentialPluginAllowlist: [{entries}]");
        proxy.write(DEFAULT, &document("v1beta1", &fields));
        check(&proxy, command, &[], refusal);
    }
}

#[test]
fn the_environment_names_the_file_or_turns_it_off() {
    let proxy = AccessProxy::start();
    proxy.write(DEFAULT, &"kind: Other");
    check(&proxy, "login", &[], None);
    check(
        &proxy,
        "login",
        &[("KUBERC", DEFAULT)],
        Some("no valid Preference"),
    );
    proxy.write(DEFAULT, &document("v1", DENY));
    proxy.write("empty", &"");
    for (variable, refusal) in [
        (("KUBERC", ""), Some("DenyAll")),
        (("KUBERC", "OFF"), Some("OFF cannot be read")),
        (("KUBERC", "off"), None),
        (("KUBERC", "empty"), None),
        (("KUBECTL_KUBERC", "False"), None),
    ] {
        check(&proxy, "login", &[variable], refusal);
    }
}

#[test]
fn without_a_plugin_the_file_is_not_read() {
    let proxy = AccessProxy::start();
    let file = kubeconfig("k", "k", &proxy.cluster, &json!({"token": READY}));
    Ran::of(
        proxy
            .command(&[&file], "")
            .env("KUBERC", "missing")
            .output()
            .unwrap(),
    )
    .ends(0);
}

#[test]
fn two_flags_of_kubectl_point_to_their_variables() {
    skew(["--kuberc", "file"]).fails("set KUBERC");
    let ran = skew(["--proxy-url=http://ann:s3cret@proxy.example"]);
    ran.fails("set HTTPS_PROXY, or proxy-url in the kubeconfig");
    assert!(!ran.stderr.contains("s3cret"));
}
