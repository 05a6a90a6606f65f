//! One address with two clusters of EKS 1.34 behind it, of which the token chooses one.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use tempfile::TempDir;

use super::secrets::http;
use crate::cli::command::Ran;
use crate::support::connect::world::{Certificates, repeating};
use crate::support::connect::{Setup, command};
use crate::support::fake_apiserver::{Place, json_status};
use crate::support::objects::{kube_proxy, list, node};
use crate::support::process::write_script;

/// The tokens of the cluster that may go to 1.35, and of the one that may not.
pub(super) const READY: &str = "t0ken-1";
pub(super) const BLOCKED: &str = "t0ken-2";

pub(super) struct AccessProxy {
    /// Its entry in a kubeconfig.
    pub(super) cluster: Value,
    pub(super) requests: Arc<AtomicUsize>,
    /// While this is set, the token [`BLOCKED`] gets 401.
    pub(super) is_revoked: Arc<AtomicBool>,
    folder: TempDir,
}

impl AccessProxy {
    pub(super) fn start() -> Self {
        let (certificates, requests) = (Certificates::make(), Arc::new(AtomicUsize::new(0)));
        let counted = Arc::clone(&requests);
        let is_revoked = Arc::new(AtomicBool::new(false));
        let refuses = Arc::clone(&is_revoked);
        let address = repeating(&certificates, move |path, token| {
            counted.fetch_add(1, Ordering::SeqCst);
            if token == BLOCKED && refuses.load(Ordering::SeqCst) {
                return http(
                    "401 Unauthorized",
                    "content-type: application/json",
                    &json_status(401, "Unauthorized", ""),
                );
            }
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
            is_revoked,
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

    pub(super) fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    /// Writes a file at once, because the program may be reading it.
    pub(super) fn write(&self, name: &str, content: &impl ToString) {
        std::fs::create_dir_all(self.path(name).parent().unwrap()).unwrap();
        std::fs::write(self.path("new"), content.to_string()).unwrap();
        std::fs::rename(self.path("new"), self.path(name)).unwrap();
    }

    pub(super) fn skew(&self, kubeconfigs: &[&Value], words: &str) -> Ran {
        Ran::of(self.command(kubeconfigs, words).output().unwrap())
    }

    /// The program with `KUBECONFIG=1.conf:2.conf…`.
    pub(super) fn command(&self, kubeconfigs: &[&Value], words: &str) -> Command {
        let mut names = Vec::new();
        for (number, kubeconfig) in (1..).zip(kubeconfigs) {
            let name = format!("{number}.conf");
            self.write(&name, kubeconfig);
            names.push(name);
        }
        let setup = Setup {
            env: vec![("KUBECONFIG", names.join(":"))],
            ..Setup::default()
        };
        let version = (!words.starts_with("wait")).then_some("--kubectl-version=v1.34.0");
        let words: Vec<&str> = words.split_whitespace().chain(version).collect();
        let skew = Path::new(env!("CARGO_BIN_EXE_kubectl-skew"));
        command(skew, &words, &setup, self.folder.path())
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
