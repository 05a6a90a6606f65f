//! Runs what the shipped examples ask of the plugin and the API server. `other_programs` has those that need more.

use std::fs;
use std::os::unix::fs::symlink;

use regex_lite::Regex;
use serde_json::json;

use crate::serve::installed::{
    account, apply, gate, installed, resource, shipped, shipped_field, shipped_text, status, strings,
};
use crate::serve::upgrade_controller::prepare;
use crate::support::Kubeconfig;
use crate::support::gate::{Server, skew, wait_until};
use crate::support::outcome::{Outcome, Program};
use crate::support::process::write_script;

/// Runs the arguments of a container, or the script of a CI job, with what its platform would fill in.
fn run_job(file: &str, pointer: &str, kubeconfig: &Kubeconfig, target: &str) -> Outcome {
    let directory = tempfile::tempdir().unwrap();
    let work = directory.path().to_str().unwrap();
    let job = shipped_field(file, pointer);
    if let Some(script) = job.as_str() {
        symlink(crate::support::process::binary(), format!("{work}/kubectl-skew")).unwrap();
        let secret = fs::read_to_string(&kubeconfig.path).unwrap();
        return Program::shell(&format!("cd {work} && {script}"), kubeconfig)
            .env("SKEW_TARGET", target)
            .env("SKEW_CONTEXT", "test")
            .env("CLUSTER_KUBECONFIG", &secret)
            .env("FLEET_KUBECONFIG", &secret)
            .env("RUNNER_TEMP", work)
            .env("GITHUB_STEP_SUMMARY", format!("{work}/summary"))
            .run();
    }
    fs::copy(&kubeconfig.path, format!("{work}/config")).unwrap();
    let args = strings(&job).into_iter().map(|arg| {
        arg.replace("=1.37", &format!("={target}"))
            .replace("=/kubeconfig/", &format!("={work}/"))
            .replace("=/report/", &format!("={work}/"))
            .replace("$(params.target)", target)
            .replace("$(params.contexts)", "*")
            .replace("$(workspaces.reports.path)", work)
            .replace("$(workspaces.kubeconfig.path)", work)
    });
    Program::skew(kubeconfig).args(args).run()
}

#[test]
fn the_jobs_stop_a_blocked_or_skipping_upgrade_and_pass_after_it() {
    let scenario = installed(&json!(["1.38"]));
    scenario
        .kubectl()
        .args(["apply", "-f", &shipped("rbac.yaml")])
        .run()
        .success();
    let account = account("kubectl-skew");
    // The cluster runs 1.37.
    for (kubelet, target, code) in [
        ("v1.34.0", "1.38", 2),
        ("v1.37.0", "1.38", 0),
        ("v1.37.0", "1.39", 2),
        ("v1.34.0", "1.37", 0),
    ] {
        scenario.api().upgrade("old-1", kubelet);
        let outcome = prepare(Program::skew(&account), &format!("v{target}.2+k3s1"));
        assert_eq!(outcome.code, Some(code), "prepare, {target}: {outcome:#?}");
        for (file, pointer) in [
            (
                "examples/argocd-presync.yaml",
                "/spec/template/spec/containers/0/args",
            ),
            ("ci/tekton.yaml", "/spec/steps/0/args"),
            ("ci/gitlab.yaml", "/version-skew/script/0"),
            ("ci/github.yaml", "/jobs/version-skew/steps/1/run"),
            ("fleet/tekton.yaml", "/spec/steps/0/args"),
            ("fleet/gitlab.yaml", "/version-skew-fleet/script/0"),
            ("fleet/github.yaml", "/jobs/version-skew/steps/1/run"),
        ] {
            let outcome = run_job(file, pointer, &account, target);
            // The jobs for fleets change no version, and may look further ahead.
            let looks_ahead = file.starts_with("fleet/") && target == "1.39";
            let code = if looks_ahead { 0 } else { code };
            assert_eq!(outcome.code, Some(code), "{file}, {target}: {outcome:#?}");
        }
    }
    let pod = "/spec/jobTemplate/spec/template/spec";
    for (file, containers, code) in [
        ("cronjob.yaml", "containers", 2),
        ("fleet/cronjob.yaml", "initContainers", 0),
    ] {
        let outcome = run_job(file, &format!("{pod}/{containers}/0/args"), &account, "next");
        assert_eq!(outcome.code, Some(code), "{file}: {outcome:#?}");
    }
}

#[test]
fn a_job_stops_before_the_check_if_nothing_names_its_cluster() {
    for (file, pointer, variable) in [
        ("ci/gitlab.yaml", "/version-skew/script/0", "SKEW_CONTEXT"),
        (
            "ci/github.yaml",
            "/jobs/version-skew/steps/1/run",
            "CLUSTER_KUBECONFIG",
        ),
    ] {
        let work = tempfile::tempdir().unwrap();
        write_script(&work.path().join("kubectl-skew"), "echo checked");
        let script = format!(
            "cd \"$RUNNER_TEMP\" && {}",
            shipped_field(file, pointer).as_str().unwrap()
        );
        let job = || {
            Program::new("sh".as_ref())
                .args(["-c", &script])
                .env("RUNNER_TEMP", work.path())
        };
        for stopped in [job().run(), job().env(variable, "").run()] {
            assert!(
                stopped.code != Some(0) && stopped.stdout.is_empty() && stopped.stderr.contains(variable),
                "{stopped:#?}"
            );
        }
        assert_eq!(job().env(variable, "test").run().success(), "checked\n");
    }
}

#[test]
fn the_request_of_terraform_refuses_two_minors_and_passes_one() {
    let scenario = installed(&json!(["1.38"]));
    scenario.api().upgrade("old-1", "v1.37.0");
    let gate = gate(&account("kubectl-skew-gate"), &[]);
    let text = shipped_text("examples/terraform.tf");
    let request = Regex::new(r"/v1/gate[^$]*")
        .unwrap()
        .find(&text)
        .unwrap()
        .as_str();
    for (target, status, causes) in [
        ("1.37", 200, json!([])),
        ("1.38", 200, json!([])),
        ("1.39", 422, json!(["version-skew/upgrade-path"])),
    ] {
        let answer = gate.get(&format!("{request}{target}"));
        assert_eq!((answer.status, &answer.json()["gateCauses"]), (status, &causes));
    }
}

#[test]
fn k9s_passes_the_whole_name_of_a_context_and_its_kubeconfig_as_text() {
    let scenario = installed(&json!(["1.38"]));
    let directory = tempfile::tempdir().unwrap();
    let pager = directory.path().join("less");
    fs::write(&pager, "#!/bin/sh\nexec cat\n").unwrap();
    fs::set_permissions(&pager, std::os::unix::fs::PermissionsExt::from_mode(0o755)).unwrap();
    for name in ["plain", "arn:aws:eks:eu-west-1:1:cluster/prod", "a/b/$(echo c)"] {
        let kubeconfig = scenario.admin().changed("k9s", |config| {
            config["contexts"][0]["name"] = name.into();
            config["current-context"] = name.into();
        });
        let (namespace, tail) = name.rsplit_once('/').unwrap_or(("", name));
        for plugin in ["skew", "skew-context", "skew-all-contexts"] {
            // k9s replaces its variables in every argument, the script too.
            let mut args = strings(&shipped_field("k9s.yaml", &format!("/plugins/{plugin}/args")));
            for arg in &mut args {
                *arg = (arg.replace("$KUBECONFIG", kubeconfig.path.to_str().unwrap()))
                    .replace("$NAMESPACE", namespace)
                    .replace("$CONTEXT", name)
                    .replace("$NAME", tail);
            }
            args[1] = format!("PATH={}:$PATH; {}", directory.path().display(), args[1]);
            let shown = Program::new("sh".as_ref()).args(args).run().success();
            assert!(
                shown.to_lowercase().contains("blocked") && shown.contains(name),
                "{plugin}: {shown}"
            );
        }
    }
}

/// The namespace enforces the restricted Pod Security level, so the server warns about a pod template that it would refuse.
#[test]
fn the_manifests_are_accepted_with_their_pods() {
    let scenario = installed(&json!(["next"]));
    for (flag, path) in [
        ("-k", "kustomize"),
        ("-k", "examples/cluster-api"),
        ("-f", "examples/argocd-presync.yaml"),
        ("-f", "examples/network-policy.yaml"),
        ("-f", "cronjob.yaml"),
        ("-f", "fleet/cronjob.yaml"),
    ] {
        let outcome = scenario
            .kubectl()
            .args(["apply", "--dry-run=server", flag, &shipped(path)])
            .run();
        assert!(
            outcome.code == Some(0) && !outcome.stderr.contains("PodSecurity"),
            "{outcome:#?}"
        );
    }
    let built = scenario
        .kubectl()
        .args(["kustomize", &shipped("kustomize")])
        .run()
        .success();
    assert!(!built.contains("secrets"), "nobody reads a Secret");
}

/// The API server evaluates the expressions, in the message of an admission policy. It names the object
/// `object`, where Flux has a variable for each top-level field.
#[test]
fn the_health_expressions_of_flux_follow_the_verdict() {
    let scenario = installed(&json!(["1.38"]));
    let expressions = shipped_field("examples/flux.yaml", "/spec/healthCheckExprs/0");
    let of_object = Regex::new(r"\b(status|metadata)\.").unwrap();
    let cases = ["failed", "current"].map(|name| {
        format!(
            "({}) ? 'health {name}' : ",
            of_object.replace_all(expressions[name].as_str().unwrap(), "object.$1.")
        )
    });
    let rule = json!({"apiGroups": ["*"], "apiVersions": ["*"], "operations": ["UPDATE"], "resources": ["clusterskews"]});
    let policy = json!({"matchConstraints": {"resourceRules": [rule]},
                        "validations": [{"expression": "false", "messageExpression": cases.concat() + "'health unknown'"}]});
    let binding = json!({"policyName": "flux", "validationActions": ["Warn"]});
    for (kind, spec) in [
        ("ValidatingAdmissionPolicy", policy),
        ("ValidatingAdmissionPolicyBinding", binding),
    ] {
        let object = json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": kind, "metadata": {"name": "flux"}, "spec": spec});
        apply(&scenario, &object.to_string()).success();
    }
    let has_health = |health: &str| {
        let words = [
            "patch",
            "csk/cluster",
            "--dry-run=server",
            "--type=merge",
            "-p",
            "{}",
        ];
        wait_until(health, || {
            scenario.kubectl().args(words).run().stderr.contains(health)
        });
    };
    let mut command = skew();
    command.env("KUBECONFIG", account("kubectl-skew-agent").path);
    let _agent = Server::start_agent(command, &["--interval=1s", "--fail-on-skip"]);
    for (kubelet, health) in [
        ("v1.34.0", "health failed"),
        ("unreadable", "health unknown"),
        ("v1.37.0", "health current"),
    ] {
        scenario.api().upgrade("old-1", kubelet);
        has_health(health);
        assert!(!status(&scenario).to_string().contains("Gate fails"), "{health}");
    }
    apply(&scenario, &resource(&json!(["1.39"]))).success();
    has_health("health failed");
    let condition = &status(&scenario)["conditions"][0];
    let message = condition["message"].as_str().unwrap();
    assert_eq!(condition["reason"], "GateFailed");
    assert!(
        message.starts_with("READY for 1.39") && message.contains("Gate fails: version-skew/upgrade-path"),
        "{message}"
    );
}
