//! From the kubeconfig of `aws eks update-kubeconfig --profile` to a runbook.

use serde_json::json;

use super::access_proxy::{AccessProxy, BLOCKED, kubeconfig};
use crate::runbook::support::clusters::Page;

const ARN: &str = "arn:aws:eks:eu-west-1:111122223333:cluster/platform-production";

fn runbook(variable: &str, value: &str) -> Page {
    let proxy = AccessProxy::start();
    let mut exec = proxy.plugin("aws", BLOCKED);
    let args = "--region eu-west-1 eks get-token --cluster-name platform-production --output json";
    exec["args"] = args.split(' ').collect();
    exec["env"] = json!([{"name": variable, "value": value}]);
    let file = kubeconfig(ARN, ARN, &proxy.cluster, &json!({"exec": exec}));
    let ran = proxy.skew(&[&file], "--target 1.35 -o runbook -v=10");
    ran.ends(2);
    assert!(!ran.stderr.contains(value), "{}", ran.stderr);
    Page(ran.stdout)
}

#[test]
fn a_profile_leaves_the_commands_whole() {
    for profile in ["111122223333_AdministratorAccess", "platform-production"] {
        runbook("AWS_PROFILE", profile)
            .lacks("masked")
            .lacks("Administrator")
            .has(&format!("`kubectl cluster-info --context {ARN}` must show"))
            .has("`aws eks describe-cluster --name platform-production --region eu-west-1 --query cluster.endpoint`")
            .has("aws eks update-cluster-version --name platform-production --kubernetes-version 1.35 --region eu-west-1")
            .has(&format!("kubectl skew wait pool/gpu=1.34 --context {ARN}"));
    }
}

#[test]
fn the_end_of_its_name_makes_a_variable_a_secret() {
    let value = "platform-production";
    for name in [
        "ARM_CLIENT_SECRET",
        "SYSTEM_ACCESSTOKEN",
        "Azure_Password",
        "aws_secret_access_key",
    ] {
        runbook(name, value).has("[masked]").lacks(value);
    }
    for name in ["AZURE_FEDERATED_TOKEN_FILE", "AWS_ROLE_ARN"] {
        runbook(name, value).lacks("[masked]").has(value);
    }
}
