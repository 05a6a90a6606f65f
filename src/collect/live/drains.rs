//! The disruption budgets that would make the Eviction API refuse a pod, and the nodes of those pods. The conditions are
//! those of <https://github.com/kubernetes/kubernetes/blob/master/pkg/registry/core/pod/storage/eviction.go>.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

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

use super::budget_selectors::selectors_of_pods_that_budgets_can_hold;
use super::reader::{ClusterReader, SMALL_PAGE};
use super::request::RequestSender;
use crate::collect::connect::request_error::RequestError;
use crate::inventory::extras::{Budget, BudgetOperator, BudgetReading, ExtraList, Extras};
use crate::inventory::labels::MIRROR;

/// A best-effort read gives up after this time, or after this many lists, that of the budgets included.
const BEST_EFFORT_TIME: Duration = Duration::from_secs(5);
const BEST_EFFORT_LISTS: usize = 200;
/// While a cluster is followed, the result of a best-effort read serves for this time.
const BEST_EFFORT_LIFETIME: Duration = Duration::from_secs(60);
/// This many lists of pods are read at once.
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

/// The last best-effort read of a cluster's budgets, with the time at which it ended.
#[derive(Clone, Debug, Default)]
pub struct LastBudgetRead(Arc<Mutex<Option<(Instant, Extras)>>>);

impl LastBudgetRead {
    fn lock(&self) -> MutexGuard<'_, Option<(Instant, Extras)>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn if_fresh_at(&self, now: Instant) -> Option<Extras> {
        let last = self.lock().clone();
        last.filter(|(ended, _)| now < *ended + BEST_EFFORT_LIFETIME)
            .map(|it| it.1)
    }
}

/// What a read has found so far. It is true at any time, so a read that gives up keeps it.
#[derive(Default)]
struct BudgetFindings {
    namespaces: BTreeMap<String, NamespaceBudgets>,
    failed: Vec<(ExtraList, RequestError)>,
    /// Whether every list has been tried.
    has_ended: bool,
}

#[derive(Default)]
struct NamespaceBudgets {
    budgets: Vec<ListedBudget>,
    /// The nodes of the pods that cannot be evicted, by the places of the budgets that hold them.
    held: BTreeMap<Vec<usize>, BTreeSet<String>>,
}

impl NamespaceBudgets {
    /// A budget holds a pod by allowing no disruption, or by selecting the same pod as another budget.
    fn record_if_held(&mut self, pod: &PodToEvict) {
        let (Some(node), budgets) = (&pod.spec.node_name, &self.budgets) else {
            return;
        };
        let own: Vec<usize> = (0..budgets.len())
            .filter(|&at| budgets[at].selector.matches(pod.labels()))
            .collect();
        let protects = |&&at: &&usize| {
            budgets[at]
                .if_exhausted
                .as_ref()
                .is_some_and(|it| is_eviction_blocked_by_budget(pod, it))
        };
        let alone = own.iter().filter(protects).map(|&at| vec![at]);
        for set in alone.chain((own.len() > 1).then(|| own.clone())) {
            self.held.entry(set).or_default().insert(node.clone());
        }
    }

    fn budgets_that_hold_pods(&self, namespace: &str) -> impl Iterator<Item = Budget> {
        self.held.iter().map(move |(set, nodes)| {
            let mut names: Vec<String> = set.iter().map(|&at| self.budgets[at].name.clone()).collect();
            names.sort();
            let alone = self.budgets[set[0]]
                .if_exhausted
                .as_ref()
                .filter(|_| set.len() == 1);
            Budget {
                is_plain: BudgetOperator::from_budget_name(&names[0]).is_some()
                    && alone.is_some_and(|it| operator_that_created_budget(it).is_none()),
                is_uncounted: alone.is_some_and(is_expected_pod_count_unknown),
                namespace: namespace.to_owned(),
                name: names.remove(0),
                nodes: nodes.iter().cloned().collect(),
                overlaps: names,
            }
        })
    }
}

impl BudgetFindings {
    fn add_budget(&mut self, mut budget: PodDisruptionBudget) {
        budget.metadata.managed_fields = None;
        if let Some(selector) = pod_selector(&budget) {
            let own = self.namespaces.entry(budget.namespace().unwrap_or_default());
            own.or_default().budgets.push(ListedBudget {
                name: budget.name_any(),
                selector,
                if_exhausted: allows_no_disruption(&budget).then_some(budget),
            });
        }
    }

    /// The namespace and the selector of each list of pods to read. Namespaces with a budget that allows no disruption come
    /// first, because those are the likeliest to hold a pod.
    fn lists_of_pods(&self) -> Vec<(String, Selector)> {
        let mut namespaces = Vec::from_iter(&self.namespaces);
        namespaces.sort_by_key(|(_, own)| own.budgets.iter().all(|it| it.if_exhausted.is_none()));
        let lists = namespaces.into_iter().flat_map(|(namespace, own)| {
            let budgets = (own.budgets.iter()).map(|it| (&it.selector, it.if_exhausted.is_some()));
            let selectors = selectors_of_pods_that_budgets_can_hold(budgets);
            selectors.into_iter().map(move |it| (namespace.clone(), it))
        });
        lists.collect()
    }

    fn record_first_failure(&mut self, list: ExtraList, result: Result<(), RequestError>) {
        let is_first = self.failed.iter().all(|it| it.0 != list);
        (self.failed).extend(result.err().filter(|_| is_first).map(|fault| (list, fault)));
    }

    fn into_extras(self) -> Extras {
        let all = self.namespaces.iter();
        let mut budgets = Vec::from_iter(all.flat_map(|(name, own)| own.budgets_that_hold_pods(name)));
        budgets.sort();
        Extras {
            budgets: Some(budgets),
            failed: (self.failed.iter().map(|(list, fault)| (*list, fault.into()))).collect(),
            has_unread_budgets: !self.has_ended,
            ..Extras::default()
        }
    }
}

impl ClusterReader<'_> {
    /// Reads the disruption budgets that hold a pod, as far as the request asks for that.
    pub(super) async fn read_disruption_budgets(&self) -> Extras {
        let (found, last) = (RefCell::default(), &self.request.last_budget_read);
        match self.request.budgets {
            _ if self.hosted.is_some() => Extras::default(),
            BudgetReading::Off => Extras::default(),
            BudgetReading::Whole => {
                self.find_held_pods(self.requests.clone(), usize::MAX, &found)
                    .await;
                found.take().into_extras()
            }
            BudgetReading::BestEffort => {
                if let Some(fresh) = last.if_fresh_at(Instant::now()) {
                    return fresh;
                }
                let reading =
                    self.find_held_pods(self.requests.without_warnings(), BEST_EFFORT_LISTS - 1, &found);
                // `found` shows whether the time was enough.
                let _ = tokio::time::timeout(BEST_EFFORT_TIME, reading).await;
                let mut extras = found.take().into_extras();
                extras.has_unread_budgets |= !std::mem::take(&mut extras.failed).is_empty();
                *last.lock() = Some((Instant::now(), extras.clone()));
                extras
            }
        }
    }

    /// Lists the budgets, and then the pods that they can hold.
    async fn find_held_pods(
        &self,
        requests: RequestSender,
        most_pod_lists: usize,
        found: &RefCell<BudgetFindings>,
    ) {
        let client = &client_for_typed_kube_api(requests);
        let keep = |budget| found.borrow_mut().add_budget(budget);
        let listed = self
            .for_each_listed_object(&Api::all(client.clone()), ListParams::default(), keep)
            .await;
        found
            .borrow_mut()
            .record_first_failure(ExtraList::Budgets, listed);
        let lists = found.borrow().lists_of_pods();
        let reads = iter(&lists).take(most_pod_lists).map(|(namespace, selector)| {
            self.for_each_pod_a_drain_would_evict(client, namespace, selector, move |pod| {
                if let Some(own) = found.borrow_mut().namespaces.get_mut(namespace) {
                    own.record_if_held(&pod);
                }
            })
        });
        let mut results = reads.buffered(AT_ONCE);
        while let Some(result) = results.next().await {
            found
                .borrow_mut()
                .record_first_failure(ExtraList::BudgetPods, result);
        }
        found.borrow_mut().has_ended = lists.len() <= most_pod_lists;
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
}

/// A client for kube's typed API whose requests get the same path prefix, time limits, retries and log as all others.
fn client_for_typed_kube_api(requests: RequestSender) -> Client {
    let send = move |request: http::Request<Body>| {
        let (requests, path) = (requests.clone(), request.uri().to_string());
        async move {
            let page = requests.get_json_up_to(&path, LARGEST_PAGE).await?;
            Ok::<_, RequestError>(http::Response::new(Body::from(page)))
        }
    };
    Client::new(tower::service_fn(send), "default")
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_best_effort_read_serves_for_a_minute() {
        let (last, ended) = (LastBudgetRead::default(), Instant::now());
        assert_eq!(last.if_fresh_at(ended), None);
        *last.lock() = Some((ended, Extras::default()));
        let is_fresh = |seconds| last.if_fresh_at(ended + Duration::from_secs(seconds)).is_some();
        assert_eq!([is_fresh(59), is_fresh(60)], [true, false]);
    }
}
