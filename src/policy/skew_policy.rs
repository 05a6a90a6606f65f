//! The policy for a cluster: upstream's limits, and the stricter ones of a platform or a policy file. Limits are
//! applied to minors only here; rules, the matrix, the path and the planner all call this file.

use std::borrow::Cow;

use super::limits::{self, SkewLimit, UPSTREAM};
use crate::inventory::component::Component;
use crate::inventory::platform::Mark;
use crate::inventory::version::Minor;
use crate::platforms::ServerMinors;

/// A skew limit that is stricter than that of upstream Kubernetes. It may apply only to some minors of the component that
/// is compared with, usually kube-apiserver.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StricterLimit {
    pub limit: SkewLimit,
    /// The minors of kube-apiserver for which the limit holds; for a limit against the kubelet, those of the kubelet.
    pub server: ServerMinors,
    /// When the limit's source was read or changed, `YYYY-MM-DD`; optional in a policy file.
    pub date: Cow<'static, str>,
}

/// Where a policy's limits come from: from upstream Kubernetes alone, or also from a platform or a policy file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PolicyKind {
    Upstream,
    Platform,
    /// The policy of a policy file.
    Custom,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Policy {
    pub name: String,
    pub kind: PolicyKind,
    pub source: String,
    /// What in the cluster identified the platform whose policy this is; `None` if the user named the policy, or for the
    /// default.
    pub detected_from: Option<Mark>,
    /// The limits that are stricter than upstream's; empty for upstream.
    pub stricter: Vec<StricterLimit>,
}

impl Default for Policy {
    fn default() -> Self {
        Self::upstream()
    }
}

/// The skew limit that applies to a component (the strictest one), with the upstream Kubernetes limit for comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BindingLimit<'a> {
    pub older: u16,
    /// How many minors older than the reference component the upstream Kubernetes policy allows the component to be.
    pub upstream_older: u16,
    /// Whether the policy is stricter than upstream here.
    pub is_stricter: bool,
    pub source: &'a str,
}

impl Policy {
    pub fn upstream() -> Self {
        Self {
            name: "upstream".to_owned(),
            kind: PolicyKind::Upstream,
            source: limits::POLICY_URL.to_owned(),
            detected_from: None,
            stricter: Vec::new(),
        }
    }

    /// How many minors `component` at the minor `own` may be behind the component `reference` at the minor `server`: the
    /// stricter of the upstream limit and this policy's own.
    pub fn older(
        &self,
        component: Component,
        reference: Component,
        own: Minor,
        server: Minor,
    ) -> BindingLimit<'_> {
        let upstream = limits::find_skew_limit(UPSTREAM, component, reference, own);
        let upstream_older = upstream.map_or(0, |row| row.older);
        let stricter = self
            .stricter
            .iter()
            .filter(|row| row.server.contain(server))
            .map(|row| &row.limit)
            .filter(|row| row.applies_to(component, reference, own))
            .min_by_key(|row| row.older);
        match stricter {
            Some(row) if row.older < upstream_older => BindingLimit {
                older: row.older,
                upstream_older,
                is_stricter: true,
                source: &row.source,
            },
            _ => BindingLimit {
                older: upstream_older,
                upstream_older,
                is_stricter: false,
                source: upstream.map_or(limits::POLICY_URL, |row| row.source.as_ref()),
            },
        }
    }

    /// Whether `component` at the minor `own` is too far behind if the newest apiserver runs `hi`.
    pub fn is_behind(&self, component: Component, own: Minor, hi: Minor) -> bool {
        own.behind(hi) > i32::from(self.older(component, Component::KubeApiserver, own, hi).older)
    }

    /// Whether `component` at the minor `own` is too far behind today, by the newest apiserver or by the highest
    /// reported minCompatibility.
    pub fn is_behind_today(
        &self,
        component: Component,
        own: Minor,
        hi: Minor,
        min_compatibility: Option<Minor>,
    ) -> bool {
        self.is_behind(component, own, hi)
            || min_compatibility
                .and_then(|minor| limits::floor(component, minor))
                .is_some_and(|floor| own < floor)
    }

    /// Whether `component` at the minor `component_minor` is too new if the oldest apiserver runs `oldest_apiserver`.
    #[expect(clippy::unused_self, reason = "no platform tightens this direction")]
    pub(crate) fn is_too_new_for_apiserver(
        &self,
        component: Component,
        component_minor: Minor,
        oldest_apiserver: Minor,
    ) -> bool {
        let newer = limits::find_skew_limit(UPSTREAM, component, Component::KubeApiserver, component_minor)
            .map_or(0, |row| row.newer);
        oldest_apiserver.behind(component_minor) > i32::from(newer)
    }

    /// The allowed distance between a kube-proxy and the kubelet of its node, in either direction.
    pub(crate) fn kube_proxy_kubelet_skew_limit(
        &self,
        kube_proxy: Minor,
        kubelet: Minor,
    ) -> BindingLimit<'_> {
        self.older(Component::KubeProxy, Component::Kubelet, kube_proxy, kubelet)
    }

    pub(crate) fn is_kube_proxy_too_far_from_kubelet(&self, kube_proxy: Minor, kubelet: Minor) -> bool {
        kube_proxy.distance(kubelet) > self.kube_proxy_kubelet_skew_limit(kube_proxy, kubelet).older
    }

    /// How many minors apart the oldest and the newest kube-apiserver may be.
    pub(crate) fn skew_limit_between_apiservers(
        &self,
        oldest_apiserver: Minor,
        newest_apiserver: Minor,
    ) -> BindingLimit<'_> {
        self.older(
            Component::KubeApiserver,
            Component::KubeApiserver,
            oldest_apiserver,
            newest_apiserver,
        )
    }

    /// The oldest minor of `component` that is not [too far behind](Self::is_behind_today) this kube-apiserver.
    pub(crate) fn oldest_allowed_minor(
        &self,
        component: Component,
        newest_apiserver: Minor,
        min_compatibility: Option<Minor>,
    ) -> Minor {
        let older = (0..newest_apiserver.number()).rev().map(Minor::new);
        let allowed = older
            .take_while(|&own| !self.is_behind_today(component, own, newest_apiserver, min_compatibility));
        allowed.last().unwrap_or(newest_apiserver)
    }

    pub(crate) fn are_apiservers_too_far_apart(
        &self,
        oldest_apiserver: Minor,
        newest_apiserver: Minor,
    ) -> bool {
        oldest_apiserver.distance(newest_apiserver)
            > self
                .skew_limit_between_apiservers(oldest_apiserver, newest_apiserver)
                .older
    }

    /// The newest apiserver minor that a kubelet or kube-proxy at `own` supports.
    pub fn good_until(&self, component: Component, own: Minor) -> Minor {
        let mut until = own;
        while !self.is_behind(component, own, until.next()) && until.next() > until {
            until = until.next();
        }
        until
    }
}
