//! Checks whether a step is done: one shell line with `kubectl skew -o json` and `jq`. It exits with 0 once the step is
//! done, and with another code before. It checks the running versions, so it stays true after later steps.

use std::collections::{BTreeMap, BTreeSet};

use crate::inventory::component::Component;
use crate::inventory::gap::Capability;
use crate::inventory::version::Minor;
use crate::plan::steps::{Direction, Step, StepKind};
use crate::report::{NodeRow, Report};

/// The kubelet minor of each node during the steps.
pub(super) struct Progress<'a> {
    report: &'a Report,
    /// [`Style::reading_flags`](crate::render::Style::reading_flags).
    reading_flags: &'a str,
    direction: Direction,
    kubelets: BTreeMap<&'a str, Minor>,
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
        }
    }

    /// The check for `step`, which then counts as done.
    pub(super) fn check(&mut self, step: &'a Step) -> String {
        let to = step.to;
        let claims = match step.kind {
            StepKind::Hop | StepKind::Emulation => {
                let mut claims = vec![self.control_plane(step.component, to)];
                claims.extend(self.kubelets(step));
                claims.extend(self.kube_proxies(step));
                claims
            }
            StepKind::ControlPlane => vec![self.control_plane(step.component, to)],
            StepKind::Kubelets => {
                let proxies = self.static_kube_proxies(step);
                let mut claims = self.kubelets(step);
                claims.extend(proxies);
                claims
            }
            StepKind::KubeProxy => self.kube_proxies(step).into_iter().collect(),
        };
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
        let (skipped, objects): (Vec<_>, Vec<_>) =
            gaps.map(|gap| (gap.skipped(), gap.objects().len())).unzip();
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

    /// If the kubelets already run the minor of the step, only the static kube-proxies show whether it was done.
    fn static_kube_proxies(&self, step: &Step) -> Option<String> {
        let is_there = |name: &&String| {
            let kubelet = self.kubelets.get(name.as_str());
            kubelet.is_some_and(|minor| self.has_reached(*minor, step.to))
        };
        let names: Vec<String> = step
            .kube_proxy_of
            .iter()
            .filter(is_there)
            .map(|name| json(name))
            .collect();
        (!names.is_empty()).then(|| {
            format!(
                "([.nodes[] | select(.name | IN({})) | .kubeProxy[].minor | values | n {}] | all)",
                names.join(", "),
                self.there(step.to)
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
        let judged = "(.virtual or .excluded) | not";
        let short = match self.direction {
            Direction::Up => "<",
            Direction::Down => ">",
        };
        let number = minor.number();
        format!(
            "([.nodes[] | select({judged}) | select({which}) | .kubelet.minor | values | select(n {short} {number})] | \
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

    /// All pods of the step's kube-proxy workload ("DaemonSet NAME") have reached its minor.
    fn kube_proxies(&self, step: &Step) -> Option<String> {
        let (_, name) = step.workload.as_deref()?.split_once(' ')?;
        let pattern = json(&format!("^{}-[a-z0-9]{{5}}$", name.replace('.', "\\.")));
        Some(format!(
            "([(.nodes[].kubeProxy[], .strayKubeProxies[]) | select(.pod | test({pattern})) | .minor | values | n {}] | all)",
            self.there(step.to)
        ))
    }
}

fn json(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}
