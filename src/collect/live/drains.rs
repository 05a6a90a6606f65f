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
/// Pods in other phases are evicted whatever their budgets say.
const PROTECTED_PHASES: &str = "status.phase!=Pending,status.phase!=Succeeded,status.phase!=Failed";
const LARGEST_PAGE: usize = 24 << 20;

/// The few fields of a Pod that decide whether it can be evicted.
type EvictedPod = Object<PodSpec, PodStatus>;

#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct PodSpec {
    node_name: Option<String>,
}

#[derive(Clone, Debug, Default, Deserialize)]
struct PodStatus {
    conditions: Option<Vec<PodCondition>>,
}

/// A budget that selects pods.
struct Listed {
    name: String,
    selector: Selector,
    /// The whole object, if it allows no disruption.
    strict: Option<PodDisruptionBudget>,
}

impl ClusterReader<'_> {
    pub(super) async fn add_budgets(&self, extras: &mut Extras) {
        let client = self.typed_client();
        let mut namespaces: BTreeMap<String, Vec<Listed>> = BTreeMap::new();
        let keep = |mut budget: PodDisruptionBudget| {
            budget.metadata.managed_fields = None;
            if let Some(selector) = selector(&budget) {
                let own = namespaces
                    .entry(budget.namespace().unwrap_or_default())
                    .or_default();
                own.push(Listed {
                    name: budget.name_any(),
                    selector,
                    strict: allows_nothing(&budget).then_some(budget),
                });
            }
        };
        let listed = self
            .each(&Api::all(client.clone()), ListParams::default(), keep)
            .await;
        extras
            .failed
            .extend(listed.err().map(|fault| (ExtraList::Budgets, (&fault).into())));
        namespaces.retain(|_, budgets| budgets.len() > 1 || budgets.iter().any(|it| it.strict.is_some()));

        let followed = iter(&namespaces).map(|(namespace, budgets)| self.follow(&client, namespace, budgets));
        let found: Vec<_> = followed.buffered(AT_ONCE).collect().await;
        let fault = found.iter().find_map(|budgets| budgets.as_ref().err());
        extras
            .failed
            .extend(fault.map(|fault| (ExtraList::BudgetPods, fault.into())));
        let mut budgets: Vec<Budget> = found.into_iter().flatten().flatten().collect();
        budgets.sort();
        extras.budgets = Some(budgets);
    }

    /// The budgets of one namespace that keep a pod, alone or because they select the same one, with the nodes of such pods.
    async fn follow(
        &self,
        client: &Client,
        namespace: &str,
        budgets: &[Listed],
    ) -> Result<Vec<Budget>, RequestError> {
        let mut held: BTreeMap<Vec<usize>, BTreeSet<String>> = BTreeMap::new();
        let keep = |pod: EvictedPod| {
            let Some(node) = &pod.spec.node_name else { return };
            let own: Vec<usize> = (0..budgets.len())
                .filter(|&at| budgets[at].selector.matches(pod.labels()))
                .collect();
            let protects = |&&at: &&usize| {
                budgets[at]
                    .strict
                    .as_ref()
                    .is_some_and(|it| is_protected(&pod, it))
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
        self.each_evicted(client, namespace, selector, keep).await?;
        let budget = |(set, nodes): (Vec<usize>, BTreeSet<String>)| {
            let mut names: Vec<String> = set.iter().map(|&at| budgets[at].name.clone()).collect();
            names.sort();
            let alone = budgets[set[0]].strict.as_ref().filter(|_| set.len() == 1);
            Budget {
                is_plain: BudgetOperator::of_name(&names[0]).is_some()
                    && alone.is_some_and(|it| operator(it).is_none()),
                is_uncounted: alone.is_some_and(is_uncounted),
                namespace: namespace.to_owned(),
                name: names.remove(0),
                nodes: nodes.into_iter().collect(),
                overlaps: names,
            }
        };
        Ok(held.into_iter().map(budget).collect())
    }

    /// Passes the selected pods to `keep` that a drain would ask the budgets about.
    async fn each_evicted(
        &self,
        client: &Client,
        namespace: &str,
        selector: &Selector,
        mut keep: impl FnMut(EvictedPod),
    ) -> Result<(), RequestError> {
        let namespace = super::request::encoded(namespace);
        let pods = Api::namespaced_with(client.clone(), &namespace, &ApiResource::erase::<Pod>(&()));
        let selected = ListParams::default()
            .labels_from(selector)
            .fields(PROTECTED_PHASES);
        let keep = |pod: EvictedPod| {
            if !is_left(&pod) {
                keep(pod);
            }
        };
        self.each(&pods, selected, keep).await
    }

    /// Passes every object of a list to `keep`, page by page.
    async fn each<K: Clone + Debug + DeserializeOwned>(
        &self,
        api: &Api<K>,
        mut params: ListParams,
        mut keep: impl FnMut(K),
    ) -> Result<(), RequestError> {
        params.limit = Some(self.pages(SMALL_PAGE).small).filter(|size| *size > 0);
        let mut listed = 0;
        while listed < self.requests.cap().objects() {
            let page = api.list(&params).await.map_err(request_error)?;
            listed += page.items.len().max(1);
            page.items.into_iter().for_each(&mut keep);
            params.continue_token = page.metadata.continue_.filter(|token| !token.is_empty());
            if params.continue_token.is_none() {
                return Ok(());
            }
        }
        Err(RequestError::Garbled("the list does not end".to_owned()))
    }

    /// A client for kube's typed API whose requests get the same path prefix, time limits, retries and log as all others.
    fn typed_client(&self) -> Client {
        let requests = self.requests.clone();
        let send = move |request: http::Request<Body>| {
            let (requests, path) = (requests.clone(), request.uri().to_string());
            async move {
                let page = requests.text_up_to(&path, LARGEST_PAGE).await?;
                Ok::<_, RequestError>(http::Response::new(Body::from(page)))
            }
        };
        Client::new(tower::service_fn(send), "default")
    }
}

fn request_error(error: kube::Error) -> RequestError {
    let own = match error {
        kube::Error::Service(error) => error.downcast().ok(),
        _ => None,
    };
    own.map_or_else(
        || RequestError::Garbled("it is not the list that was requested".to_owned()),
        |own| *own,
    )
}

fn status(budget: &PodDisruptionBudget) -> PodDisruptionBudgetStatus {
    budget.status.clone().unwrap_or_default()
}

/// An empty selector selects every pod of the namespace. None, or an invalid one, selects no pod.
fn selector(budget: &PodDisruptionBudget) -> Option<Selector> {
    Selector::try_from(budget.spec.as_ref()?.selector.clone()?).ok()
}

/// The operator that its name and the labels of its selector show.
fn operator(budget: &PodDisruptionBudget) -> Option<BudgetOperator> {
    let labels = budget.spec.as_ref()?.selector.as_ref()?.match_labels.as_ref()?;
    BudgetOperator::of_name(&budget.name_any())
        .filter(|it| labels.keys().any(|key| key.starts_with(it.domain())))
}

/// Whether the status belongs to an earlier spec.
fn is_outdated(budget: &PodDisruptionBudget) -> bool {
    status(budget).observed_generation.unwrap_or(0) < budget.metadata.generation.unwrap_or(0)
}

fn allows_nothing(budget: &PodDisruptionBudget) -> bool {
    is_outdated(budget) || status(budget).disruptions_allowed <= Some(0)
}

/// Whether the budget needs the scale of its pods' owners, and the controller has found none: an owner has no scale, as
/// a Job, or the pods have no owner. See `getExpectedPodCount` in pkg/controller/disruption/disruption.go of Kubernetes.
fn is_uncounted(budget: &PodDisruptionBudget) -> bool {
    let needs_scale = budget.spec.as_ref().is_some_and(|spec| {
        spec.max_unavailable.is_some() || matches!(spec.min_available, Some(IntOrString::String(_)))
    });
    let status = status(budget);
    let has_failed = status
        .conditions
        .iter()
        .flatten()
        .any(|it| it.reason == "SyncFailed");
    needs_scale && (has_failed || status.expected_pods <= Some(0) && status.current_healthy > Some(0))
}

/// Whether a drain leaves the pod alone, or it is going already.
fn is_left(pod: &EvictedPod) -> bool {
    pod.metadata.deletion_timestamp.is_some()
        || pod.annotations().contains_key(MIRROR)
        || pod
            .owner_references()
            .iter()
            .any(|owner| owner.kind == "DaemonSet")
}

/// Whether a budget that allows no disruption keeps this pod. It may let one go that is not ready:
/// <https://kubernetes.io/docs/tasks/run-application/configure-pdb/#unhealthy-pod-eviction-policy>.
fn is_protected(pod: &EvictedPod, budget: &PodDisruptionBudget) -> bool {
    let mut conditions = pod
        .status
        .iter()
        .flat_map(|status| status.conditions.iter().flatten());
    let is_ready = conditions.any(|it| it.type_ == "Ready" && it.status == "True");
    let policy = budget
        .spec
        .as_ref()
        .and_then(|spec| spec.unhealthy_pod_eviction_policy.as_deref());
    let status = status(budget);
    let lets_unready_go = policy == Some("AlwaysAllow")
        || status.desired_healthy > Some(0) && status.current_healthy >= status.desired_healthy;
    is_ready || !lets_unready_go
}
