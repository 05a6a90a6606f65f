//! Checks whether a step is done: one shell line with `kubectl skew -o json` and `jq`. It exits with 0 once the step is
//! done, and with another code before. It checks the running versions, so it stays true after later steps.

use std::collections::{BTreeMap, BTreeSet};

use super::kube_proxies::{Group, KubeProxies};
use crate::inventory::component::Component;
use crate::inventory::gap::Capability;
use crate::inventory::read_gap::Resource;
use crate::inventory::version::Minor;
use crate::plan::steps::{Direction, Step, StepKind};
use crate::report::{NodeRow, Report};

/// The nodes that are neither virtual nor excluded.
const JUDGED: &str = ".nodes[] | select((.virtual or .excluded) | not)";

/// The minors of kubelets and kube-proxies during the steps.
pub(super) struct Progress<'a> {
    report: &'a Report,
    /// [`Style::reading_flags`](crate::render::Style::reading_flags).
    reading_flags: &'a str,
    direction: Direction,
    kubelets: BTreeMap<&'a str, Minor>,
    kube_proxies: KubeProxies<'a>,
}

impl<'a> Progress<'a> {
    /// The state before the first step.
    pub(super) fn new(report: &'a Report, reading_flags: &'a str) -> Self {
        let minor = |row: &'a NodeRow| Some((row.name.as_str(), row.kubelet.minor?));
        Self {
            report,
            reading_flags,
            direction: report.plan.as_ref().map_or(Direction::Up, |plan| plan.direction),
            kubelets: report.nodes.iter().filter_map(minor).collect(),
            kube_proxies: KubeProxies::of(report),
        }
    }

    /// The check for `step`, which then counts as done.
    pub(super) fn check(&mut self, step: &'a Step) -> String {
        let mut claims = Vec::new();
        if !matches!(step.kind, StepKind::Kubelets | StepKind::KubeProxy) {
            claims.push(self.control_plane(step.component, step.to));
        }
        if step.kind == StepKind::Kubelets || step.kind == StepKind::Hop {
            claims.extend(self.kubelets(step));
            claims.extend(self.lowered_kube_proxies(step));
        }
        claims.extend(self.kube_proxies(step));
        // Without a report `input` fails, while a plain `jq -e` may exit with 0.
        let program = format!(
            "def n: split(\".\")[1] | tonumber; input | {} and {}",
            self.nothing_more_unread(),
            claims.join(" and ")
        );
        let program = shlex::try_quote(&program).unwrap_or_default();
        let flags = &self.report.source.kubectl_flags;
        format!(
            "kubectl skew{flags}{} -o json | jq -en {program} >/dev/null",
            self.reading_flags
        )
    }

    /// No more is unread than when the plan was made: a node that could not be read must not count as upgraded.
    fn nothing_more_unread(&self) -> String {
        let gaps = self.report.not_assessed.iter();
        let gaps = gaps.filter(|gap| gap.required && gap.capability() == Capability::Versions);
        let (skipped, objects): (Vec<_>, Vec<_>) = gaps
            .map(|gap| {
                (
                    Vec::from_iter(gap.skipped().map(Resource::name)),
                    gap.objects().len(),
                )
            })
            .unzip();
        let now = r#"[.notAssessed[] | select(.required and .capability == "versions")]"#;
        if skipped.is_empty() {
            return format!("{now} == []");
        }
        let (gaps, skipped, objects) = (
            skipped.len(),
            serde_json::json!(skipped),
            objects.iter().sum::<usize>(),
        );
        format!(
            "({now} | length <= {gaps} and map(.skipped) - {skipped} == [] and \
             (map((.objects | length) + .moreObjects) | add) <= {objects})"
        )
    }

    /// In an upgrade, a static kube-proxy that is too new goes down to the minor of its kubelet.
    fn lowered_kube_proxies(&self, step: &'a Step) -> Option<String> {
        let nodes = step.nodes.iter().filter(|_| self.direction == Direction::Up);
        let pods = nodes.flat_map(|node| self.kube_proxies.static_above(node, step.to));
        let names: Vec<String> = pods.map(json).collect();
        (!names.is_empty()).then(|| {
            format!(
                "([.nodes[] | .kubelet.minor as $own | .kubeProxy[] | select(.pod | IN({})) | .minor == $own] | all)",
                names.join(", ")
            )
        })
    }

    /// Whether a minor has reached `to`.
    fn has_reached(&self, minor: Minor, to: Minor) -> bool {
        match self.direction {
            Direction::Up => minor >= to,
            Direction::Down => minor <= to,
        }
    }

    /// The same comparison for jq, such as `>= 36`.
    fn there(&self, to: Minor) -> String {
        let is = match self.direction {
            Direction::Up => ">=",
            Direction::Down => "<=",
        };
        format!("{is} {}", to.number())
    }

    /// The checks for nodes: in each pool no more nodes may be below the minor than the step leaves there, and outside
    /// of pools none.
    fn kubelets(&mut self, step: &'a Step) -> Vec<String> {
        let moved: BTreeSet<&str> = step.nodes.iter().map(String::as_str).collect();
        for name in &moved {
            if let Some(minor) = self.kubelets.get_mut(name) {
                *minor = match self.direction {
                    Direction::Up => step.to.max(*minor),
                    Direction::Down => step.to,
                };
            }
        }
        let rows = || {
            self.report
                .nodes
                .iter()
                .filter(|row| !row.is_virtual && !row.excluded)
        };
        let moved_rows = || rows().filter(|row| moved.contains(row.name.as_str()));
        let pools = moved_rows().filter_map(|row| row.pool.as_deref());
        let mut pools: BTreeMap<&str, usize> = pools.map(|pool| (pool, 0)).collect();
        for row in rows() {
            if let Some(left) = row.pool.as_deref().and_then(|pool| pools.get_mut(pool)) {
                let minor = self.kubelets.get(row.name.as_str());
                *left += usize::from(minor.is_some_and(|minor| !self.has_reached(*minor, step.to)));
            }
        }
        let claim = |(pool, left)| self.no_more_than(left, &format!(".pool == {}", json(pool)), step.to);
        let mut claims: Vec<String> = pools.into_iter().map(claim).collect();
        let alone = moved_rows()
            .filter(|row| row.pool.is_none())
            .map(|row| json(&row.name));
        let alone: Vec<String> = alone.collect();
        if !alone.is_empty() {
            claims.push(self.no_more_than(0, &format!(".name | IN({})", alone.join(", ")), step.to));
        }
        claims
    }

    /// At most `left` of the nodes that `which` selects have not reached `minor`.
    fn no_more_than(&self, left: usize, which: &str, minor: Minor) -> String {
        let short = match self.direction {
            Direction::Up => "<",
            Direction::Down => ">",
        };
        let number = minor.number();
        format!(
            "([{JUDGED} | select({which}) | .kubelet.minor | values | select(n {short} {number})] | \
             length <= {left})"
        )
    }

    /// All judged instances, of one component or of all, have reached `minor`. In a rollback the minor of the binary
    /// counts.
    fn control_plane(&self, component: Option<Component>, minor: Minor) -> String {
        let which = component.map_or_else(String::new, |component| {
            format!(" | select(.component == {})", json(component.name()))
        });
        let own = match self.direction {
            Direction::Up => "(.emulatedMinor // .minor)",
            Direction::Down => ".minor",
        };
        format!(
            "([.controlPlane.instances[] | select(.judged){which} | {own} | n {}] | length > 0 and all)",
            self.there(minor)
        )
    }

    /// The checks for kube-proxies: in each pool no more of them may be unread or short of the minor than the step leaves
    /// there.
    fn kube_proxies(&mut self, step: &'a Step) -> Vec<String> {
        let claim = |pods: &str, left: usize, there: &str| {
            format!("([{pods} | select((.minor and (.minor | n {there})) | not)] | length <= {left})")
        };
        let of_pools = |pools: &str| format!("{JUDGED} | select(.pool | IN({pools})) | .kubeProxy[]");
        let there = self.there(step.to);
        let (mut claims, mut complete) = (Vec::new(), Vec::new());
        for group in self.kube_proxies.take(step) {
            let left = (self.kube_proxies).left(group, |minor| self.has_reached(minor, step.to));
            let uncounted = self.kube_proxies.uncounted(group);
            let pods = match group {
                Group::Pool(pool) if left == 0 && uncounted.is_empty() => {
                    complete.push(serde_json::json!(pool).to_string());
                    continue;
                }
                Group::Pool(pool) => of_pools(&serde_json::json!(pool).to_string()),
                Group::Stray => ".strayKubeProxies[]".to_owned(),
            };
            let others = format!("{pods} | select([.pod] - {} != [])", serde_json::json!(uncounted));
            claims.push(claim(
                if uncounted.is_empty() { &pods } else { &others },
                left,
                &there,
            ));
        }
        if !complete.is_empty() {
            claims.push(claim(&of_pools(&complete.join(", ")), 0, &there));
        }
        claims
    }
}

fn json(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}
