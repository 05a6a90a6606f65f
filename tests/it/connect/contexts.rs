//! No context gets the verdict of another cluster in silence.

use serde_json::{Value, json};

use super::access_proxy::{AccessProxy, BLOCKED, READY, kubeconfig};

/// The exit code and the verdict of each row, for contexts `dev` and `prod` with these cluster and user entries.
fn fleet(proxy: &AccessProxy, [dev, prod]: [(Value, Value); 2]) -> (Option<i32>, Value) {
    let dev = kubeconfig("dev", "dev", &dev.0, &dev.1);
    let prod = kubeconfig("prod", "prod", &prod.0, &prod.1);
    let ran = proxy.skew(&[&dev, &prod], "--all-contexts --target 1.35 -o json");
    let list: Value = serde_json::from_str(&ran.stdout).expect(&ran.stderr);
    let reports = list["items"].as_array().unwrap().iter();
    (ran.code, reports.map(|it| it["verdict"].clone()).collect())
}

#[test]
fn one_address_leads_to_a_row_for_each_credential_whatever_its_name() {
    let proxy = AccessProxy::start();
    let by_token = |token: &str| (proxy.cluster.clone(), json!({"token": token}));
    let by_plugin = |token: &str| {
        let mut exec = proxy.plugin("by-argument", "$1");
        exec["args"] = json!([token]);
        (proxy.cluster.clone(), json!({"exec": exec}))
    };
    let by_extension = |token: &str| {
        let mut exec = proxy.plugin(
            "by-extension",
            "$(echo \"$KUBERNETES_EXEC_INFO\" | grep -o t0ken-.)",
        );
        exec["provideClusterInfo"] = true.into();
        let mut cluster = proxy.cluster.clone();
        cluster["extensions"] =
            json!([{"name": "client.authentication.k8s.io/exec", "extension": {"for": token}}]);
        (cluster, json!({"exec": exec}))
    };
    for entries in [
        &by_token as &dyn Fn(&str) -> (Value, Value),
        &by_plugin,
        &by_extension,
    ] {
        assert_eq!(
            fleet(&proxy, [READY, BLOCKED].map(entries)),
            (Some(2), json!(["ready", "blocked"]))
        );
        assert_eq!(
            fleet(&proxy, [READY, READY].map(entries)),
            (Some(0), json!(["ready"]))
        );
    }
}

#[test]
fn an_extension_of_another_tool_makes_no_row() {
    let proxy = AccessProxy::start();
    let entries = ["Monday", "Friday"].map(|day| {
        let mut cluster = proxy.cluster.clone();
        cluster["extensions"] = json!([{"name": "cluster_info", "extension": {"last-update": day}}]);
        (cluster, json!({"token": READY}))
    });
    assert_eq!(fleet(&proxy, entries), (Some(0), json!(["ready"])));
}
