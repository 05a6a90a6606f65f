//! One address with two clusters of EKS 1.34 behind it, of which the token chooses one.

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use tempfile::TempDir;

use super::secrets::http;
use crate::cli::command::Ran;
use crate::support::connect::world::{Certificates, repeating};
use crate::support::connect::{Setup, run};
use crate::support::fake_apiserver::Place;
use crate::support::objects::{kube_proxy, list, node};
use crate::support::process::write_script;

/// The tokens of the cluster that may go to 1.35, and of the one that may not.
pub(super) const READY: &str = "t0ken-1";
pub(super) const BLOCKED: &str = "t0ken-2";

pub(super) struct AccessProxy {
    /// Its entry in a kubeconfig.
    pub(super) cluster: Value,
    pub(super) requests: Arc<AtomicUsize>,
    folder: TempDir,
}

impl AccessProxy {
    pub(super) fn start() -> Self {
        let (certificates, requests) = (Certificates::make(), Arc::new(AtomicUsize::new(0)));
        let counted = Arc::clone(&requests);
        let address = repeating(&certificates, move |path, token| {
            counted.fetch_add(1, Ordering::SeqCst);
            http(
                "200 OK",
                "content-type: application/json",
                &answer(path, token).to_string(),
            )
        });
        let cluster = json!({
            "server": format!("https://{address}"),
            "certificate-authority-data": STANDARD.encode(&certificates.authority),
        });
        Self {
            cluster,
            requests,
            folder: TempDir::new().unwrap(),
        }
    }

    /// Puts a credential plugin first on `PATH`; `token` is a word of its shell.
    pub(super) fn plugin(&self, name: &str, token: &str) -> Value {
        let version = "client.authentication.k8s.io/v1beta1";
        let credential = json!({"kind": "ExecCredential", "apiVersion": version, "status": {"token": "%s"}});
        write_script(
            &self.folder.path().join(name),
            &format!("printf '{credential}' {token}"),
        );
        json!({"apiVersion": version, "command": name})
    }

    /// Runs the program with `KUBECONFIG=1.conf:2.conf…`.
    pub(super) fn skew(&self, kubeconfigs: &[&Value], words: &str) -> Ran {
        let mut names = Vec::new();
        for (number, kubeconfig) in (1..).zip(kubeconfigs) {
            let name = format!("{number}.conf");
            std::fs::write(self.folder.path().join(&name), kubeconfig.to_string()).unwrap();
            names.push(name);
        }
        let setup = Setup {
            env: vec![("KUBECONFIG", names.join(":"))],
            ..Setup::default()
        };
        let words: Vec<&str> = words.split(' ').chain(["--kubectl-version=v1.34.0"]).collect();
        let skew = Path::new(env!("CARGO_BIN_EXE_kubectl-skew"));
        Ran::of(run(skew, &words, &setup, self.folder.path()))
    }
}

fn answer(path: &str, token: &str) -> Value {
    let version = if token == READY { "v1.34.1" } else { "v1.31.9" };
    let (kind, items) = match Place::of(path) {
        Some(Place::Version) => return json!({"gitVersion": "v1.34.1-eks-113cf36"}),
        Some(Place::Nodes(_)) => (
            "NodeList",
            vec![node("n1", &format!("{version}-eks-113cf36")).eks_pool("gpu")],
        ),
        Some(Place::Pods(_)) => ("PodList", vec![kube_proxy("n1", "v1.34.1")]),
        Some(Place::Leases) => ("LeaseList", Vec::new()),
        None => ("PodDisruptionBudgetList", Vec::new()),
    };
    json!({"kind": kind, "apiVersion": "v1", "metadata": {}, "items": list(&items)["items"]})
}

/// A kubeconfig with one context, whose cluster and user are both called `entries`.
pub(super) fn kubeconfig(context: &str, entries: &str, cluster: &Value, user: &Value) -> Value {
    json!({
        "current-context": context,
        "contexts": [{"name": context, "context": {"cluster": entries, "user": entries}}],
        "clusters": [{"name": entries, "cluster": cluster}],
        "users": [{"name": entries, "user": user}],
    })
}
