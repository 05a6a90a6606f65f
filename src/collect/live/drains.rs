//! The disruption budgets that would make the Eviction API refuse a pod, and the nodes of those pods. The conditions are
//! those of <https://github.com/kubernetes/kubernetes/blob/master/pkg/registry/core/pod/storage/eviction.go>.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;

use futures_util::stream::{StreamExt, iter};
use k8s_openapi::api::core::v1::{Pod, PodCondition};
use k8s_openapi::api::policy::v1::{PodDisruptionBudget, PodDisruptionBudgetStatus};
use k8s_openapi::apimachinery::pkg::util::intstr::IntOrString;
use kube::api::{Api, ApiResource, ListParams, Object};
use kube::client::Body;
use kube::core::{Selector, SelectorExt as _};
use kube::{Client, ResourceExt};
use serde::Deserialize;
use serde::de::DeserializeOwned;

use super::reader::{ClusterReader, SMALL_PAGE};
use crate::collect::connect::request_error::RequestError;
use crate::inventory::extras::{Budget, BudgetOperator, ExtraList, Extras};
use crate::inventory::labels::MIRROR;

/// The pods of this many namespaces are listed at once.
const AT_ONCE: usize = 4;
/// The field selector for the pods that budgets protect. Pods in other phases are evicted whatever their budgets say.
const PROTECTED_PHASES: &str = "status.phase!=Pending,status.phase!=Succeeded,status.phase!=Failed";
const LARGEST_PAGE: usize = 24 << 20;

/// The few fields of a Pod that decide whether it can be evicted.
type PodToEvict = Object<PodSpec, PodStatus>;

#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct PodSpec {
    node_name: Option<String>,
}

#[derive(Clone, Debug, Default, Deserialize)]
struct PodStatus {
    conditions: Option<Vec<PodCondition>>,
}

/// A PodDisruptionBudget that has a valid selector.
struct ListedBudget {
    name: String,
    selector: Selector,
    /// The complete PodDisruptionBudget object, which is kept only if it allows no disruption.
    if_exhausted: Option<PodDisruptionBudget>,
}

impl ClusterReader<'_> {
    pub(super) async fn add_disruption_budgets(&self, extras: &mut Extras) {
        let client = self.client_for_typed_kube_api();
        let mut namespaces: BTreeMap<String, Vec<ListedBudget>> = BTreeMap::new();
        let keep = |mut budget: PodDisruptionBudget| {
            budget.metadata.managed_fields = None;
            if let Some(selector) = pod_selector(&budget) {
                let own = namespaces
                    .entry(budget.namespace().unwrap_or_default())
                    .or_default();
                own.push(ListedBudget {
                    name: budget.name_any(),
                    selector,
                    if_exhausted: allows_no_disruption(&budget).then_some(budget),
                });
            }
        };
        let listed = self
            .for_each_listed_object(&Api::all(client.clone()), ListParams::default(), keep)
            .await;
        extras
            .failed
            .extend(listed.err().map(|fault| (ExtraList::Budgets, (&fault).into())));
        namespaces
            .retain(|_, budgets| budgets.len() > 1 || budgets.iter().any(|it| it.if_exhausted.is_some()));

        let followed = iter(&namespaces)
            .map(|(namespace, budgets)| self.budgets_blocking_eviction(&client, namespace, budgets));
        let found: Vec<_> = followed.buffered(AT_ONCE).collect().await;
        let fault = found.iter().find_map(|budgets| budgets.as_ref().err());
        extras
            .failed
            .extend(fault.map(|fault| (ExtraList::BudgetPods, fault.into())));
        let mut budgets: Vec<Budget> = found.into_iter().flatten().flatten().collect();
        budgets.sort();
        extras.budgets = Some(budgets);
    }

    /// The budgets of one namespace that block the eviction of a pod, each with the nodes of such pods. A budget blocks
    /// by allowing no disruption, or by selecting the same pod as another budget.
    async fn budgets_blocking_eviction(
        &self,
        client: &Client,
        namespace: &str,
        budgets: &[ListedBudget],
    ) -> Result<Vec<Budget>, RequestError> {
        let mut held: BTreeMap<Vec<usize>, BTreeSet<String>> = BTreeMap::new();
        let keep = |pod: PodToEvict| {
            let Some(node) = &pod.spec.node_name else { return };
            let own: Vec<usize> = (0..budgets.len())
                .filter(|&at| budgets[at].selector.matches(pod.labels()))
                .collect();
            let protects = |&&at: &&usize| {
                budgets[at]
                    .if_exhausted
                    .as_ref()
                    .is_some_and(|it| is_eviction_blocked_by_budget(&pod, it))
            };
            let alone = own.iter().filter(protects).map(|&at| vec![at]);
            for set in alone.chain((own.len() > 1).then(|| own.clone())) {
                held.entry(set).or_default().insert(node.clone());
            }
        };
        let selector = match budgets {
            [only] => &only.selector,
            _ => &Selector::default(),
        };
        self.for_each_pod_a_drain_would_evict(client, namespace, selector, keep)
            .await?;
        let budget = |(set, nodes): (Vec<usize>, BTreeSet<String>)| {
            let mut names: Vec<String> = set.iter().map(|&at| budgets[at].name.clone()).collect();
            names.sort();
            let alone = budgets[set[0]].if_exhausted.as_ref().filter(|_| set.len() == 1);
            Budget {
                is_plain: BudgetOperator::from_budget_name(&names[0]).is_some()
                    && alone.is_some_and(|it| operator_that_created_budget(it).is_none()),
                is_uncounted: alone.is_some_and(is_expected_pod_count_unknown),
                namespace: namespace.to_owned(),
                name: names.remove(0),
                nodes: nodes.into_iter().collect(),
                overlaps: names,
            }
        };
        Ok(held.into_iter().map(budget).collect())
    }

    /// Calls `visit` for each pod that matches `selector`, that a drain would evict, and that disruption budgets apply to.
    async fn for_each_pod_a_drain_would_evict(
        &self,
        client: &Client,
        namespace: &str,
        selector: &Selector,
        mut visit: impl FnMut(PodToEvict),
    ) -> Result<(), RequestError> {
        let namespace = super::request::percent_encoded(namespace);
        let pods = Api::namespaced_with(client.clone(), &namespace, &ApiResource::erase::<Pod>(&()));
        let selected = ListParams::default()
            .labels_from(selector)
            .fields(PROTECTED_PHASES);
        let keep = |pod: PodToEvict| {
            if !is_skipped_by_drain(&pod) {
                visit(pod);
            }
        };
        self.for_each_listed_object(&pods, selected, keep).await
    }

    /// Passes every object of a list to `visit`, page by page.
    async fn for_each_listed_object<K: Clone + Debug + DeserializeOwned>(
        &self,
        api: &Api<K>,
        mut params: ListParams,
        mut visit: impl FnMut(K),
    ) -> Result<(), RequestError> {
        params.limit = Some(self.large_and_fallback_page_sizes(SMALL_PAGE).small).filter(|size| *size > 0);
        let mut listed = 0;
        while listed < self.requests.object_cap().max_objects_per_kind() {
            let page = api.list(&params).await.map_err(request_error_from_kube_error)?;
            listed += page.items.len().max(1);
            page.items.into_iter().for_each(&mut visit);
            params.continue_token = page.metadata.continue_.filter(|token| !token.is_empty());
            if params.continue_token.is_none() {
                return Ok(());
            }
        }
        Err(RequestError::Garbled("the list does not end".to_owned()))
    }

    /// A client for kube's typed API whose requests get the same path prefix, time limits, retries and log as all others.
    fn client_for_typed_kube_api(&self) -> Client {
        let requests = self.requests.clone();
        let send = move |request: http::Request<Body>| {
            let (requests, path) = (requests.clone(), request.uri().to_string());
            async move {
                let page = requests.get_json_up_to(&path, LARGEST_PAGE).await?;
                Ok::<_, RequestError>(http::Response::new(Body::from(page)))
            }
        };
        Client::new(tower::service_fn(send), "default")
    }
}

fn request_error_from_kube_error(error: kube::Error) -> RequestError {
    let own = match error {
        kube::Error::Service(error) => error.downcast().ok(),
        _ => None,
    };
    own.map_or_else(
        || RequestError::Garbled("it is not the list that was requested".to_owned()),
        |own| *own,
    )
}

fn status_or_default(budget: &PodDisruptionBudget) -> PodDisruptionBudgetStatus {
    budget.status.clone().unwrap_or_default()
}

/// The pod selector of a budget. An empty selector selects every pod of the namespace. A missing or invalid one selects
/// no pod, and gives `None`.
fn pod_selector(budget: &PodDisruptionBudget) -> Option<Selector> {
    Selector::try_from(budget.spec.as_ref()?.selector.clone()?).ok()
}

/// The Kubernetes operator that has created a PodDisruptionBudget, if both the budget's name and the labels of its
/// selector show it.
fn operator_that_created_budget(budget: &PodDisruptionBudget) -> Option<BudgetOperator> {
    let labels = budget.spec.as_ref()?.selector.as_ref()?.match_labels.as_ref()?;
    BudgetOperator::from_budget_name(&budget.name_any())
        .filter(|it| labels.keys().any(|key| key.starts_with(it.label_key_prefix())))
}

/// Whether the budget's status belongs to an earlier spec.
fn has_outdated_status(budget: &PodDisruptionBudget) -> bool {
    status_or_default(budget).observed_generation.unwrap_or(0) < budget.metadata.generation.unwrap_or(0)
}

fn allows_no_disruption(budget: &PodDisruptionBudget) -> bool {
    has_outdated_status(budget) || status_or_default(budget).disruptions_allowed <= Some(0)
}

/// Whether the disruption controller cannot work out how many pods a budget expects. It needs the scale of the pods'
/// owners for that, and an owner, such as a Job, has none, or the pods have no owner. See `getExpectedPodCount` in
/// pkg/controller/disruption/disruption.go of Kubernetes.
fn is_expected_pod_count_unknown(budget: &PodDisruptionBudget) -> bool {
    let needs_scale = budget.spec.as_ref().is_some_and(|spec| {
        spec.max_unavailable.is_some() || matches!(spec.min_available, Some(IntOrString::String(_)))
    });
    let status = status_or_default(budget);
    let has_failed = status
        .conditions
        .iter()
        .flatten()
        .any(|it| it.reason == "SyncFailed");
    needs_scale && (has_failed || status.expected_pods <= Some(0) && status.current_healthy > Some(0))
}

/// Whether a drain leaves the pod alone, or the pod is already being deleted.
fn is_skipped_by_drain(pod: &PodToEvict) -> bool {
    pod.metadata.deletion_timestamp.is_some()
        || pod.annotations().contains_key(MIRROR)
        || pod
            .owner_references()
            .iter()
            .any(|owner| owner.kind == "DaemonSet")
}

/// Whether a budget that allows no disruption blocks the eviction of this pod. A pod that is not ready may still be
/// evicted: <https://kubernetes.io/docs/tasks/run-application/configure-pdb/#unhealthy-pod-eviction-policy>.
fn is_eviction_blocked_by_budget(pod: &PodToEvict, budget: &PodDisruptionBudget) -> bool {
    let mut conditions = pod
        .status
        .iter()
        .flat_map(|status| status.conditions.iter().flatten());
    let is_ready = conditions.any(|it| it.type_ == "Ready" && it.status == "True");
    let policy = budget
        .spec
        .as_ref()
        .and_then(|spec| spec.unhealthy_pod_eviction_policy.as_deref());
    let status = status_or_default(budget);
    let lets_unready_go = policy == Some("AlwaysAllow")
        || status.desired_healthy > Some(0) && status.current_healthy >= status.desired_healthy;
    is_ready || !lets_unready_go
}
