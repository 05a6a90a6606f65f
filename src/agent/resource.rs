//! The resource `ClusterSkew`, and the agent's requests for that resource and for `/version`. The CRD is generated from
//! these types, so that the API server rejects a target that YAML has changed (1.40 read as 1.4) before the agent sees
//! it.

use std::time::Duration;

use kube::api::{Patch, PatchParams};
use kube::{Api, CustomResource, CustomResourceExt as _, Resource as _};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::collect::connect::request_error::RequestError;
use crate::collect::connect::{ConnectError, ConnectOptions, Connection};
use crate::collect::error_chain::{error_and_its_causes, join_messages_without_repeats};
use crate::collect::wire::json;
use crate::inventory::observed::VersionAnswer;

/// The field manager of the status. Two agents share it, so their writes do not conflict.
const MANAGER: &str = "kubectl-skew-agent";
const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);
/// The most lagging kubelets that the status names. Their total is always written.
pub(super) const MOST_LAGGING: usize = 100;

/// The versions that the agent checks, and the policy that it applies.
#[derive(Clone, CustomResource, Debug, Deserialize, JsonSchema, Serialize)]
#[serde(rename_all = "camelCase")]
#[kube(
    group = "kubectl-skew.github.io",
    version = "v1alpha1",
    kind = "ClusterSkew",
    plural = "clusterskews",
    shortname = "csk",
    status = "ClusterSkewStatus",
    doc = "Whether the Kubernetes version skew policy allows an upgrade of this cluster's control plane.",
    printcolumn = r#"{"name":"Target","type":"string","jsonPath":".spec.targets"}"#,
    printcolumn = r#"{"name":"Ready","type":"string","jsonPath":".status.conditions[?(@.type==\"Ready\")].status"}"#,
    printcolumn = r#"{"name":"Verdict","type":"string","jsonPath":".status.conditions[?(@.type==\"Ready\")].reason"}"#,
    printcolumn = r#"{"name":"Evaluated","type":"date","jsonPath":".status.evaluatedAt"}"#,
    printcolumn = r#"{"name":"Age","type":"date","jsonPath":".metadata.creationTimestamp"}"#,
    // kubectl shows a column of type date as an age, which cannot be in the future.
    printcolumn = r#"{"name":"Valid-Until","type":"string","jsonPath":".status.validUntil"}"#
)]
pub(super) struct ClusterSkewSpec {
    /// The minor versions to check, quoted ("1.40"), or next for the one after the running version.
    #[schemars(
        length(min = 1, max = 8),
        inner(length(max = 6), regex(pattern = r"^(next|1\.(1[6-9]|[2-9][0-9]|[1-9][0-9][0-9]))$")),
        extend("x-kubernetes-list-type" = "set")
    )]
    pub(super) targets: Vec<String>,
    /// The name of the policy, as for --policy. auto uses the policy of the detected platform.
    #[serde(default = "default_policy")]
    #[schemars(length(max = 63), regex(pattern = r"^[a-z0-9-]+$"))]
    pub(super) policy: String,
    /// Whether a target can be ready although something required was not assessed.
    #[serde(default)]
    pub(super) allow_incomplete: bool,
}

fn default_policy() -> String {
    "auto".to_owned()
}

/// The result of the last check. Every field is always written.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct ClusterSkewStatus {
    /// The generation of the spec that was checked.
    pub(super) observed_generation: i64,
    /// The version that /version reports. Empty if it was not read.
    pub(super) server_version: String,
    /// When the cluster was last read.
    #[schemars(extend("format" = "date-time"))]
    pub(super) evaluated_at: String,
    /// The time after which this status is out of date (two intervals). Check it: an agent that has stopped cannot
    /// change the status.
    #[schemars(extend("format" = "date-time"))]
    pub(super) valid_until: String,
    /// One condition, Ready. It is True if every target is ready or reached.
    #[schemars(extend("x-kubernetes-list-type" = "map", "x-kubernetes-list-map-keys" = ["type"]))]
    pub(super) conditions: Vec<Condition>,
    /// The result for each target of the spec.
    #[schemars(extend("x-kubernetes-list-type" = "map", "x-kubernetes-list-map-keys" = ["target"]))]
    pub(super) targets: Vec<TargetStatus>,
    /// The kubelets that are older than the highest target, at most 100.
    #[schemars(extend("x-kubernetes-list-type" = "atomic"))]
    pub(super) lagging_kubelets: Vec<LaggingKubelet>,
    /// The number of kubelets that are older than the highest target.
    pub(super) lagging_kubelets_total: i64,
}

/// A standard Kubernetes condition.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Condition {
    /// Always Ready.
    pub(super) r#type: String,
    /// True, False or Unknown.
    pub(super) status: String,
    /// The reason of the target that decides the status, or Reached if all are reached.
    pub(super) reason: String,
    /// The message of that target.
    pub(super) message: String,
    /// When the status last changed.
    #[schemars(extend("format" = "date-time"))]
    pub(super) last_transition_time: String,
    /// The generation of the spec that was checked.
    pub(super) observed_generation: i64,
}

/// The result for one target.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct TargetStatus {
    /// The target, as written in the spec.
    pub(super) target: String,
    /// ready, blocked or unknown.
    pub(super) verdict: String,
    /// Whether the control plane may be upgraded to the target. False if the verdict is blocked, also with a waiver,
    /// and if the target is reached.
    pub(super) ready: bool,
    /// `Ready`, `Blocked`, `Reached`, `NotAssessed`, `GateFailed`, `Invalid` or `ReadFailed`.
    pub(super) reason: String,
    /// The verdict in one line.
    pub(super) message: String,
    /// The nodes whose kubelet or kube-proxy must be upgraded first.
    pub(super) move_first: MoveFirst,
    /// The number of maintenance windows for node upgrades in the plan.
    pub(super) windows: i64,
    /// The number of node upgrades in the plan.
    pub(super) node_rolls: i64,
}

/// The nodes whose kubelet or kube-proxy must be upgraded first.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct MoveFirst {
    /// The number of nodes.
    pub(super) nodes: i64,
    /// The names of their node pools.
    #[schemars(extend("x-kubernetes-list-type" = "atomic"))]
    pub(super) pools: Vec<String>,
}

/// A kubelet that is older than the target.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct LaggingKubelet {
    /// The name of the node.
    pub(super) node: String,
    /// The version, as the kubelet reports it.
    pub(super) version: String,
}

/// The `CustomResourceDefinition` of `ClusterSkew`, as YAML.
pub(crate) fn crd_yaml() -> String {
    let definition = serde_saphyr::to_string(&ClusterSkew::crd()).expect("a definition is plain data");
    format!("# Printed by \"kubectl-skew agent crd\".\n{definition}")
}

#[derive(Debug, thiserror::Error)]
pub(super) enum ResourceError {
    #[error(transparent)]
    Connect(#[from] ConnectError),
    /// The resource does not exist, or its kind is not defined in the cluster.
    #[error(
        "there is no clusterskew/{0}: apply the definition (\"kubectl-skew agent crd\") and a resource of that name"
    )]
    Missing(String),
    #[error("{request} is refused: {message}")]
    Refused { request: String, message: String },
    #[error("{request} failed: {message}")]
    Failed { request: String, message: String },
}

/// A client for one `ClusterSkew`.
pub(super) struct ClusterSkewClient {
    connection: Connection,
    api: Api<ClusterSkew>,
    name: String,
}

impl ClusterSkewClient {
    /// Connects for the `ClusterSkew` of this name. Each call reads the kubeconfig and the credentials again.
    pub(super) fn open(options: &ConnectOptions, resource_name: &str) -> Result<Self, ResourceError> {
        let mut options = options.clone();
        options.shared.clear_cached_credentials();
        let connection = Connection::open(&options)?;
        Ok(Self {
            api: Api::all(connection.client.clone()),
            connection,
            name: resource_name.to_owned(),
        })
    }

    pub(super) fn get(&self) -> Result<ClusterSkew, ResourceError> {
        self.await_response_with_timeout("reading", self.api.get(&self.name))
    }

    /// What `/version` answers now; `None` if the request fails.
    pub(super) fn server_version(&self) -> Option<VersionAnswer> {
        let request = http::Request::get("/version").body(Vec::new()).ok()?;
        let answer = async {
            tokio::time::timeout(REQUEST_TIMEOUT, self.connection.client.request_text(request)).await
        };
        json::version(&self.connection.runtime.block_on(answer).ok()?.ok()?).ok()?
    }

    pub(super) fn write_status(&self, status: &ClusterSkewStatus) -> Result<(), ResourceError> {
        let patch = Patch::Apply(json!({
            "apiVersion": ClusterSkew::api_version(&()), "kind": ClusterSkew::kind(&()),
            "metadata": {"name": self.name}, "status": status,
        }));
        let params = PatchParams::apply(MANAGER).force();
        self.await_response_with_timeout(
            "writing the status of",
            self.api.patch_status(&self.name, &params, &patch),
        )
        .map(drop)
    }

    fn await_response_with_timeout(
        &self,
        action_in_errors: &str,
        response: impl Future<Output = kube::Result<ClusterSkew>>,
    ) -> Result<ClusterSkew, ResourceError> {
        let request = format!("{action_in_errors} clusterskew/{}", self.name);
        let mask = |text: &str| self.connection.credential_masker().mask(text);
        let timed = async { tokio::time::timeout(REQUEST_TIMEOUT, response).await };
        let message = match self.connection.runtime.block_on(timed) {
            Ok(Ok(resource)) => return Ok(resource),
            Ok(Err(kube::Error::Api(status))) if status.code == 404 => {
                return Err(ResourceError::Missing(self.name.clone()));
            }
            Ok(Err(kube::Error::Api(status))) if matches!(status.code, 401 | 403 | 422) => {
                let message = mask(&status.message);
                return Err(ResourceError::Refused { request, message });
            }
            Ok(Err(kube::Error::Api(status))) => format!("{} {}", status.code, status.message),
            Ok(Err(kube::Error::SerdeError(error))) => format!("the answer is not a ClusterSkew: {error}"),
            Ok(Err(error)) => {
                join_messages_without_repeats(error_and_its_causes(&RequestError::from_client_error(&error)))
            }
            Err(_) => RequestError::TimedOut(REQUEST_TIMEOUT).to_string(),
        };
        let message = mask(&message);
        Err(ResourceError::Failed { request, message })
    }
}
