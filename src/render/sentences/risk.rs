//! Texts for risks, and for what was not checked.

use super::health::{
    START_CONTROLLER, container_problem_text, describe_node_command, log_command, missing_components_phrase,
};
use super::line::HeadlineClause;
use super::numbers::{count_with_noun, names, numbers_as_ranges, of};
use crate::advice::EtcdPatchBy;
use crate::inventory::component::COMPONENT_NAMESPACE;
use crate::inventory::extras::{BudgetOperator, ExtraList};
use crate::inventory::gap::RbacGrant;
use crate::inventory::health::{OperatorState, UnhealthyOperator};
use crate::inventory::k0s::LEASE_NAMESPACE;
use crate::inventory::read_gap::ReadFault;
use crate::platforms::{EmbeddedEtcd, EtcdUpgrade, kops};
use crate::risks::{
    AutoscalerMismatch, CRI_O_REMEDY, CgroupEvidence, Evidence, INGRESS_NGINX_REMEDY, NoRoom, NotReady,
    OLD_CHAINS_REMEDY, Risk, RiskCheck, Unchecked, UncheckedReason, WayPast,
};
use crate::typed_words::shell_word;

const NAMES: usize = 3;

/// The title of a risk: one line that says what was seen, and on which nodes. It has no step numbers.
pub(crate) fn title(risk: &Risk) -> String {
    match control_plane_health_risk_title(risk).or_else(|| worker_health_risk_title(risk)) {
        Some(line) => line,
        None if risk.nodes().is_empty() => title_without_nodes(risk),
        None => format!("{}: {}", title_without_nodes(risk), affected_nodes_phrase(risk)),
    }
}

/// The [`title`] after "risk: ", or after "risk (accepted): ".
pub(in crate::render) fn labelled_title(risk: &Risk) -> String {
    let accepted = if risk.is_accepted() { " (accepted)" } else { "" };
    format!("risk{accepted}: {}", title(risk))
}

/// The title of a risk `control-plane/not-ready`, which also fits into the first line of a report.
fn control_plane_health_risk_title(risk: &Risk) -> Option<String> {
    Some(match (&risk.evidence, risk.nodes()) {
        (Evidence::ControlPlaneNodeNotReady, [node]) => format!("control plane node {node} is NotReady"),
        (Evidence::ControlPlaneNodeNotReady, nodes) => {
            format!("control plane nodes {} are NotReady", names(nodes, NAMES))
        }
        (Evidence::ControllerDown, [host]) => format!("controller {host} does not run"),
        (Evidence::ControllerDown, hosts) => format!("controllers {} do not run", names(hosts, NAMES)),
        (Evidence::EtcdWithoutVote { .. }, nodes) => {
            format!("etcd on {} has no vote (EtcdIsVoter=False)", names(nodes, NAMES))
        }
        (Evidence::Missing(own), nodes) => {
            format!("{} on {}", missing_components_phrase(own), names(nodes, NAMES))
        }
        (Evidence::NotRunning { name, container }, nodes) => {
            let place = match (nodes, container) {
                ([], Some(container)) => format!("in pod {}", container.pod),
                _ => format!("on {}", names(nodes, NAMES)),
            };
            let state = container
                .as_ref()
                .map_or_else(|| "does not run (NotReady)".to_owned(), container_problem_text);
            format!("{name} {place} {state}")
        }
        _ => return None,
    })
}

/// The title of a risk about the health of workers. It names them, and also fits into the first line.
fn worker_health_risk_title(risk: &Risk) -> Option<String> {
    let (nodes, named) = (risk.nodes(), names(risk.nodes(), NAMES));
    let are = |state: &str| match nodes {
        [_] => format!("node {named} is {state}"),
        _ => format!("nodes {named} are {state}"),
    };
    Some(match &risk.evidence {
        Evidence::NotReady(why) => match why {
            NotReady::All => "no node is Ready".to_owned(),
            NotReady::Upgraded { is_drained: true } => are("NotReady, and cannot be drained or upgraded"),
            NotReady::Upgraded { is_drained: false } => are("NotReady, and cannot be upgraded"),
            NotReady::StallsDaemonSet(name, _) => {
                are(&format!("NotReady, which stalls the update of DaemonSet {name}"))
            }
            NotReady::HoldsWait => are("NotReady, so the step for the pool cannot finish"),
            NotReady::RefusedBy(platform) => are(&format!(
                "NotReady, so {platform} refuses the control plane upgrade"
            )),
            NotReady::AfterUpgrade => are("NotReady"),
        },
        Evidence::KubeProxy { first, .. } if nodes.len() == 1 => {
            format!("kube-proxy on {named} {}", container_problem_text(first))
        }
        Evidence::KubeProxy { reasons, of: all, .. } => format!(
            "kube-proxy does not run on {} ({})",
            of(nodes.len(), *all, "node"),
            names(reasons, NAMES)
        ),
        Evidence::NoKubeProxy => format!("kube-proxy is missing on {named}"),
        Evidence::Unmanaged { platform, .. } => are(&format!(
            "not {platform}, so the command for all nodes would fail"
        )),
        Evidence::Cordoned {
            lack: NoRoom::AtAll, ..
        } => format!("every worker is cordoned: {named}"),
        Evidence::Cordoned {
            lack: NoRoom::Ordinary,
            ..
        } => are("cordoned, and no open node takes Linux pods without tolerations"),
        Evidence::Cordoned { .. } => are("cordoned, so a drain leaves no worker for the pods"),
        _ => return None,
    })
}

/// The title of a risk without the affected nodes: "kube-proxy does not run".
pub(in crate::render) fn title_without_nodes(risk: &Risk) -> String {
    match &risk.evidence {
        Evidence::ImageEnds { image, last, .. } => format!("{image} has no image after {last}"),
        Evidence::KarpenterStops { image, last, .. } => {
            format!(
                "Karpenter adds no {image} node once the control plane runs {}",
                last.next()
            )
        }
        Evidence::KopsDrops { system } => {
            format!("{system} is not supported from kOps {} on", kops::DROPS_SYSTEMS)
        }
        Evidence::EtcdPatch {
            etcd,
            release,
            needed,
            ..
        } => {
            format!("{} unless {release} goes to {needed} first", etcd.upgrade.harm)
        }
        Evidence::KubeadmEtcd { upgrade, version, .. } => {
            format!(
                "{} unless etcd {version} goes to {} first",
                upgrade.harm, upgrade.needs
            )
        }
        Evidence::TalosEnds {
            talos,
            last,
            is_guess,
        } => {
            let probably = if *is_guess { " probably" } else { "" };
            format!("Talos {talos}{probably} supports Kubernetes only up to {last}")
        }
        Evidence::CgroupV1 { sign, installer } => {
            let uses = match sign {
                CgroupEvidence::Label => "The node label shows".to_owned(),
                CgroupEvidence::System(image) => format!("{image} probably uses"),
                CgroupEvidence::Kernel(kernel) => format!("Linux {kernel} probably uses"),
            };
            match installer {
                Some(_) => format!("{uses} cgroup v1, which kubeadm and kubelets refuse from 1.35 on"),
                None => format!("{uses} cgroup v1, on which kubelets from 1.35 do not start"),
            }
        }
        Evidence::Rke2IngressNginx => {
            "RKE2 1.38 removes ingress-nginx, which this cluster still uses".to_owned()
        }
        Evidence::CriO { runtime, kubelet } => {
            format!("CRI-O {runtime} runs with kubelet {kubelet}")
        }
        Evidence::Autoscaler { minor, mismatch } => match *mismatch {
            AutoscalerMismatch::Newer(oldest) => {
                format!("cluster-autoscaler {minor} is newer than kube-apiserver {oldest}")
            }
            AutoscalerMismatch::Behind(other) | AutoscalerMismatch::BehindTarget(other) => {
                let is = if *mismatch == AutoscalerMismatch::Behind(other) {
                    "is"
                } else {
                    "would be"
                };
                let behind = minor.distance(other);
                format!(
                    "cluster-autoscaler {minor} {is} {behind} minor versions behind kube-apiserver {other}"
                )
            }
        },
        Evidence::Budget { namespace, name, .. } => {
            format!("PodDisruptionBudget {namespace}/{name} allows no disruption")
        }
        Evidence::SeveralBudgets {
            namespace,
            names: all,
        } => format!(
            "PodDisruptionBudgets {} in {namespace} select the same pod, so it cannot be evicted",
            names(all, NAMES)
        ),
        Evidence::OperatorBudgets { operator, budgets } => {
            let budgets = names(budgets, 1);
            match operator {
                BudgetOperator::Longhorn => {
                    format!(
                        "Longhorn blocks a drain while a volume is attached, or has no healthy replica elsewhere (PDB {budgets})"
                    )
                }
                BudgetOperator::CloudNativePg => {
                    format!(
                        "A CloudNativePG primary blocks a drain only if it has no ready replica (PDB {budgets})"
                    )
                }
            }
        }
        Evidence::ControlPlaneNodeNotReady => "A control plane node is NotReady".to_owned(),
        Evidence::EtcdWithoutVote { .. } => "etcd has a member without a vote".to_owned(),
        Evidence::ControllerDown => "A k0s controller does not run".to_owned(),
        Evidence::Missing(own) => format!("{} on a control plane node", missing_components_phrase(own)),
        Evidence::NotRunning { name, container } => match container {
            Some(container) => format!("{name} does not run in pod {}", container.pod),
            None => format!("{name} is on a NotReady node"),
        },
        Evidence::Operator(UnhealthyOperator {
            name, state, trouble, ..
        }) => {
            let state = match state {
                OperatorState::Unavailable => "not Available",
                OperatorState::Degraded => "Degraded",
                OperatorState::NotUpgradeable => "not Upgradeable",
            };
            let reason = trouble.reason.as_ref().map(|reason| format!(" ({reason})"));
            let message = trouble.message.as_ref().map(|message| format!(": {message}"));
            format!(
                "ClusterOperator {name} is {state}{}{}",
                reason.unwrap_or_default(),
                message.unwrap_or_default()
            )
        }
        Evidence::NotReady(why) => match why {
            NotReady::All => "No node is Ready".to_owned(),
            NotReady::Upgraded { is_drained: true } => {
                "A NotReady node cannot be drained or upgraded".to_owned()
            }
            NotReady::Upgraded { is_drained: false } => "A NotReady node cannot be upgraded".to_owned(),
            NotReady::StallsDaemonSet(name, _) => {
                format!("A NotReady node stalls the update of DaemonSet {name}")
            }
            NotReady::RefusedBy(platform) => {
                format!("{platform} refuses an upgrade while a node is NotReady")
            }
            NotReady::HoldsWait => "A NotReady node blocks the wait for its pool".to_owned(),
            NotReady::AfterUpgrade => "A node is NotReady after the upgrade".to_owned(),
        },
        Evidence::KubeProxy { .. } => "kube-proxy does not run".to_owned(),
        Evidence::NoKubeProxy => "kube-proxy is missing".to_owned(),
        Evidence::OldChains(minor) => {
            format!("A direct update of kube-proxy {minor} to 1.28 or newer can break Services")
        }
        Evidence::EtcdImageVolume { containerd, kops } => {
            format!(
                "With kOps {kops} or newer, etcd may not start on the containerd {containerd} of this image"
            )
        }
        Evidence::K3sFlannel { .. } => {
            "With k3s's Flannel, these agents start no pods after a reboot".to_owned()
        }
        Evidence::Unmanaged { platform, .. } => format!("A node is not {platform}"),
        Evidence::Cordoned {
            lack: NoRoom::AtAll, ..
        } => "Every worker is cordoned".to_owned(),
        Evidence::Cordoned {
            lack: NoRoom::Ordinary,
            ..
        } => "Only cordoned workers can run Linux pods without tolerations".to_owned(),
        Evidence::Cordoned { .. } => "A drain leaves only cordoned workers".to_owned(),
    }
}

/// A risk as a clause of the first line: its [`title`], and a short form without the nodes. It follows a colon, so
/// only a name keeps its capital.
pub(super) fn headline_clause(risk: &Risk) -> HeadlineClause {
    let begins_with_name = match &risk.evidence {
        Evidence::CgroupV1 { sign, .. } => *sign != CgroupEvidence::Label,
        Evidence::OperatorBudgets { operator, .. } => *operator != BudgetOperator::CloudNativePg,
        Evidence::NotReady(why) => matches!(why, NotReady::RefusedBy(_)),
        Evidence::ControlPlaneNodeNotReady
        | Evidence::ControllerDown
        | Evidence::OldChains(_)
        | Evidence::EtcdImageVolume { .. }
        | Evidence::K3sFlannel { .. }
        | Evidence::Unmanaged { .. }
        | Evidence::Cordoned { .. } => false,
        _ => true,
    };
    let [title, short] = [title(risk), title_without_nodes(risk)].map(|mut text| {
        if let Some(first) = text.get_mut(..1).filter(|_| !begins_with_name) {
            first.make_ascii_lowercase();
        }
        text
    });
    HeadlineClause::with_short_form(title, short)
        .with_text_below_if_shortened(affected_nodes_phrase(risk))
        .naming_risk(risk)
}

/// A hint to check again in a minute, if the risk may be gone by then. It is for a report that shows no remedies.
pub(in crate::render) fn retry_hint(risk: &Risk) -> Option<&'static str> {
    match &risk.evidence {
        Evidence::NotReady(NotReady::AfterUpgrade) | Evidence::NoKubeProxy => {
            Some("if only joining, check again in a minute")
        }
        Evidence::Operator(operator) if operator.may_be_deploying => {
            Some("if only deploying, check again in a minute")
        }
        Evidence::KubeProxy { first, .. } if !first.has_failed() => {
            Some("if only starting, check again in a minute")
        }
        _ => None,
    }
}

/// The title of a risk, after the numbers of the steps that it concerns.
pub(crate) fn title_with_step_numbers(risk: &Risk) -> String {
    match risk.steps() {
        [] => title(risk),
        [step] => format!("step {step}: {}", title(risk)),
        steps => format!("steps {}: {}", numbers_as_ranges(steps), title(risk)),
    }
}

/// The nodes of a risk: `3 nodes in pool gpu`, or `node gpu-1 in pool gpu`.
pub(super) fn affected_nodes_phrase(risk: &Risk) -> String {
    let (nodes, pools) = (risk.nodes(), risk.pools());
    let which = match nodes {
        [node] => format!("node {node}"),
        _ if risk.without_pool > 0 => return format!("nodes {}", names(nodes, NAMES)),
        _ => count_with_noun(nodes.len(), "node"),
    };
    match pools {
        [] => which,
        [pool] => format!("{which} in pool {pool}"),
        _ => format!("{which} in pools {}", names(pools, NAMES)),
    }
}

/// What to do about a risk, before the plan step that it concerns or instead of that step.
pub(crate) fn remediation(risk: &Risk) -> String {
    let step = if risk.steps().is_empty() {
        "the next step"
    } else {
        "this step"
    };
    match &risk.nodes_to_wait_for()[..] {
        [] => remediation_before(risk, step),
        deleted if deleted.len() == risk.nodes().len() => advice_to_wait_for_deletion(deleted, true),
        deleted => format!(
            "{} {}",
            remediation_before(risk, step),
            advice_to_wait_for_deletion(deleted, false)
        ),
    }
}

/// `are_all` says that the text before has named these nodes, and no others.
pub(super) fn advice_to_wait_for_deletion(nodes: &[&String], are_all: bool) -> String {
    let who = |pronoun: &str| {
        if are_all {
            pronoun.to_owned()
        } else {
            format!("But {}", names(nodes, NAMES))
        }
    };
    match nodes {
        [_] => format!(
            "{} is being deleted, and needs no repair. Wait until it is gone.",
            who("It")
        ),
        _ => format!(
            "{} are being deleted, and need no repair. Wait until they are gone.",
            who("They")
        ),
    }
}

/// The fix for nodes that stay, with these words for the step, such as "the upgrade".
pub(super) fn remediation_before(risk: &Risk, step: &str) -> String {
    match &risk.evidence {
        Evidence::ImageEnds { instead, refusal: Some(refusal), .. } => format!("{instead} {refusal}"),
        Evidence::ImageEnds { instead, .. }
        | Evidence::KarpenterStops { instead, .. }
        | Evidence::Unmanaged { instead, .. } => (*instead).to_owned(),
        Evidence::KopsDrops { .. } => format!(
            "Before {step}, set a newer image with 'kops edit instancegroup'. Then update the cluster and roll those \
             groups, with the kOps that last updated it. Otherwise no new node of these groups joins, also when one is \
             replaced or added by an autoscaler."
        ),
        Evidence::EtcdPatch { etcd, needed, chosen_by, has_newer_server, .. } => {
            embedded_etcd_patch_remedy(etcd, needed, *chosen_by, *has_newer_server)
        }
        Evidence::KubeadmEtcd { upgrade, patch, .. } => kubeadm_etcd_remedy(upgrade, *patch, step),
        Evidence::TalosEnds { talos, last, .. } => {
            let next = talos.minor.unwrap_or_default().saturating_add(1);
            format!(
                "Upgrade Talos on these nodes first: Kubernetes {} needs Talos 1.{next}, and each later minor version \
                 the next Talos release.",
                last.next()
            )
        }
        Evidence::CgroupV1 { sign: CgroupEvidence::Label, .. } => {
            "Move these nodes to an image with cgroup v2 first; ACK refuses the upgrade until then.".to_owned()
        }
        Evidence::CgroupV1 { installer, .. } => format!(
            "Run '{CGROUP_VERSION}' on each node. If it prints tmpfs, move the node to cgroup v2 first, or {}. \
             That only puts off the move: take it back once the nodes have cgroup v2.",
            installer.unwrap_or("set failCgroupV1: false in its kubelet configuration")
        ),
        Evidence::Rke2IngressNginx => INGRESS_NGINX_REMEDY.to_owned(),
        Evidence::CriO { .. } => CRI_O_REMEDY.to_owned(),
        Evidence::Autoscaler { mismatch, .. } => match mismatch {
            AutoscalerMismatch::Newer(minor) | AutoscalerMismatch::Behind(minor) => {
                format!("Run cluster-autoscaler {minor}, and upgrade it after each control plane upgrade.")
            }
            AutoscalerMismatch::BehindTarget(_) => {
                "Upgrade cluster-autoscaler to the control plane's minor version after each control plane upgrade."
                    .to_owned()
            }
        },
        Evidence::Budget { is_uncounted, cordoned, then, .. } => disruption_budget_remedy(*is_uncounted, cordoned, *then),
        Evidence::SeveralBudgets { .. } => "Change the selectors first, so that each pod has one PDB.".to_owned(),
        Evidence::OperatorBudgets { operator, .. } => match operator {
            BudgetOperator::Longhorn => "Longhorn removes these PDBs by itself during the drain. One stays while its \
                node has the last healthy replica of a volume, or a volume is still attached there. Check first that all \
                volumes are healthy and have a replica on another node. Do not change or delete the PDBs: they protect the data.",
            BudgetOperator::CloudNativePg => "CloudNativePG switches over to a replica when the node is cordoned, and the drain \
                goes on. The PDB stays while there is no ready replica: add an instance first. Do not change or delete the \
                PDB: it protects the data.",
        }
        .to_owned(),
        Evidence::ControlPlaneNodeNotReady => {
            format!("Repair these nodes before {step}, so that the control plane keeps serving while another node restarts.")
        }
        Evidence::ControllerDown => START_CONTROLLER.to_owned(),
        Evidence::EtcdWithoutVote { may_be_healthy: true } => format!(
            "One member that is down can make the leader report healthy ones as without a vote. Find the one that is down, \
             and repair it before {step}. Restart no other server: that can cost etcd its quorum."
        ),
        Evidence::EtcdWithoutVote { .. } => format!(
            "The reason of that Node condition says whether the member is unhealthy, still joining, or no member. Repair it \
             before {step}: a restart of another server can cost etcd its quorum."
        ),
        Evidence::Missing(own) => format!(
            "On that node, look at {}: the kubelet removes a static pod whose manifest it cannot read. Bring it back \
             before {step}.",
            own.look_at
        ),
        Evidence::KubeProxy { first, .. } if !first.has_failed() => {
            "If it is only starting, check again in a minute. Otherwise find the cause, and repair it.".to_owned()
        }
        Evidence::KubeProxy { first, .. } => {
            let place = if first.has_log { "its log" } else { "the events" };
            format!(
                "Find the cause in {place}. Repair it first, unless the first step of the plan is the repair. Do not wait \
                 for a later step: new nodes can get the same pod."
            )
        }
        Evidence::OldChains(_) => OLD_CHAINS_REMEDY.to_owned(),
        Evidence::EtcdImageVolume { .. } => {
            "First give the instance groups of the control plane a newer image, with containerd 2.1 or newer: kOps \
             mounts etcd as an image volume, and does not replace the containerd of Flatcar or Container-Optimized OS."
                .to_owned()
        }
        Evidence::K3sFlannel { servers } => format!(
            "Upgrade these agents as soon as all servers run {servers}, and do not restart them at their old version. \
             Plan that first, with --target {servers} --finish-nodes."
        ),
        Evidence::NotRunning { container: Some(container), .. } if container.has_log => {
            format!("Find the cause in its log, and repair it before {step}.")
        }
        Evidence::NotRunning { .. } => {
            format!("Find the cause in the events, and repair it before {step}.")
        }
        Evidence::Operator(operator) if operator.may_be_deploying => {
            "It is Progressing, so check again in a minute. If it stays unavailable, repair what it reports.".to_owned()
        }
        Evidence::NoKubeProxy => "If the node is only joining, check again in a minute. Otherwise find out why no pod is placed there: \
            a taint, a selector or a manifest. If it needs no kube-proxy, accept this risk with a waiver.".to_owned(),
        Evidence::Operator(operator) => match operator.state {
            OperatorState::Unavailable | OperatorState::Degraded => "Repair what the operator reports first; an update does not finish until then.",
            OperatorState::NotUpgradeable => "Do what the operator asks first; OpenShift refuses the update until then.",
        }
        .to_owned(),
        Evidence::NotReady(why) => not_ready_remedy(why).to_owned(),
        Evidence::Cordoned { has_too_new: true, .. } => LEAVE_CORDONED.to_owned(),
        Evidence::Cordoned { .. } => "Run 'kubectl uncordon' for each of them that is healthy: an \
            interrupted drain leaves its node cordoned. If they must stay cordoned, add a worker before any drain."
            .to_owned(),
    }
}

/// The beginning of a fix that is too long for STOP, which then points to the rest. `None` if STOP has room for all of it.
pub(super) fn short_remediation_before(risk: &Risk, step: &str) -> Option<String> {
    match risk.evidence {
        Evidence::KubeadmEtcd {
            upgrade,
            patch: EtcdPatchBy::TagBefore(_),
            ..
        } => Some(format!("Just before {step}, set {}.", etcd_tag_phrase(upgrade))),
        Evidence::Budget {
            is_uncounted: true, ..
        } => Some(UNCOUNTED_PODS.to_owned()),
        _ => None,
    }
}

const UNCOUNTED_PODS: &str = "Kubernetes cannot count the pods of this PDB, as when one belongs to a Job or KubeVirt, so more \
    replicas or another percentage do not help.";

const LEAVE_CORDONED: &str = "Leave a worker cordoned while its kubelet has a newer minor version than a kube-apiserver, \
    unless all workers are too new or you know that new pods start there. Run 'kubectl uncordon' for the others that are \
    healthy. If all must stay cordoned, add a worker that is not too new before any drain.";

/// The general remedy for a kind of risk. If `cluster_risks` show a cordoned worker whose kubelet is too new, the text
/// does not advise to uncordon that worker.
pub(in crate::render) fn general_remedy_for_risk_kind(
    check: &RiskCheck,
    cluster_risks: &[Risk],
) -> &'static str {
    let own = cluster_risks.iter().find(|risk| risk.key() == check.key);
    match own.map(|risk| &risk.evidence) {
        Some(Evidence::Cordoned {
            has_too_new: true, ..
        }) => LEAVE_CORDONED,
        _ => check.remedy,
    }
}

fn embedded_etcd_patch_remedy(
    etcd: &EmbeddedEtcd,
    needed_release: &str,
    platform_choosing_release: Option<&str>,
    any_server_exceeds_needed_release: bool,
) -> String {
    let patch = &etcd.upgrade.needs;
    if let Some(platform) = platform_choosing_release {
        return format!(
            "{platform} chooses this release, so change nothing on the nodes. Take a snapshot of etcd, and ask \
             {platform}'s makers which of their releases brings etcd {patch} before this upgrade."
        );
    }
    let trap = etcd.backported.map(|first| {
        format!(" Do not take the latest patch in its place: from {first} on, they have the next minor version of etcd already.")
    });
    let upgrade = if any_server_exceeds_needed_release {
        format!(
            "First upgrade these servers manually, one at a time, to {needed_release}, which has etcd {patch} or newer. Leave the \
             servers that are already beyond that release as they are."
        )
    } else {
        format!(
            "First upgrade every server to {needed_release}, which has etcd {patch} or newer: --target {needed_release} plans that."
        )
    };
    format!(
        "{upgrade}{} This does not apply to kine or an external etcd.",
        trap.unwrap_or_default()
    )
}

fn etcd_tag_phrase(upgrade: &EtcdUpgrade) -> String {
    let needed = &upgrade.needs;
    format!("etcd.local.imageTag in the ConfigMap kubeadm-config to an image of {needed} or a later patch")
}

fn kubeadm_etcd_remedy(upgrade: &EtcdUpgrade, how_to_patch: EtcdPatchBy, step: &str) -> String {
    let needed_etcd_version = &upgrade.needs;
    let tag = etcd_tag_phrase(upgrade);
    let waiver = if upgrade.has_failed {
        " If you set the tag only for the upgrade, or pass --etcd-upgrade=false, first accept this risk with a waiver."
    } else {
        ""
    };
    match how_to_patch {
        EtcdPatchBy::TagBefore(minor) => format!(
            "Just before {step}, set {tag}. Then run 'kubeadm upgrade apply' for the running patch of {minor} on one control plane \
             node, and 'kubeadm upgrade node' on the others, one at a time. Then remove the tag. Both commands discard manual \
             edits to the manifests, the kubelet's configuration, CoreDNS and kube-proxy, so back up etcd and follow the \
             runbook's warnings for them.{waiver}"
        ),
        EtcdPatchBy::TagInStep => format!(
            "First set {tag}, which {step} then installs. Remove the tag after it, as the runbook says.{waiver}"
        ),
        EtcdPatchBy::Kubespray(minor) => format!(
            "Just before {step}, use a Kubespray release that has etcd {needed_etcd_version} or a later patch. Leave kube_version at the \
             running patch of {minor}, and run the play for kube_control_plane:etcd as in {step}, with its warnings."
        ),
        EtcdPatchBy::Hand(kubeadm) => format!(
            "First upgrade these members to {needed_etcd_version} as etcd describes it, because kubeadm {kubeadm} may fail to start that \
             etcd. Before {step}, etcd.local.imageTag in the ConfigMap kubeadm-config must not name that minor version \
             of etcd either."
        ),
    }
}

fn disruption_budget_remedy(
    has_uncountable_pods: bool,
    cordoned_nodes: &[String],
    closing_sentence: Option<&str>,
) -> String {
    let cordon = (!cordoned_nodes.is_empty()).then(|| {
        let nodes = names(cordoned_nodes, NAMES);
        format!("If its pods are pending, they may be waiting for a cordoned node: {nodes}.")
    });
    let cause = has_uncountable_pods
        .then_some(UNCOUNTED_PODS)
        .or(cordon.as_deref());
    let remedy = if has_uncountable_pods {
        "If only some of its pods are such pods, give it a selector that leaves them out. If they have finished, \
         delete them: a finished pod counts until it is deleted. Or give it minAvailable as a whole number, in place of \
         maxUnavailable or the percentage. Any drain or autoscaler can then evict the ready pods above that number."
    } else {
        "Add replicas, repair the pods that are not ready, or relax the PDB first. A relaxed PDB lets any \
         drain or autoscaler evict its pods at once, so restore it after the step."
    };
    let then = closing_sentence.unwrap_or("kubectl drain waits until the PDB allows a disruption, but a platform's own upgrade may override it.");
    let sentences: Vec<&str> = cause.into_iter().chain([remedy, then]).collect();
    sentences.join(" ")
}

const fn not_ready_remedy(why: &NotReady) -> &'static str {
    match why {
        NotReady::All => "Find the cause in the conditions of a node, and repair it before anything else.",
        NotReady::Upgraded { .. } => {
            "Repair these nodes first. If one is permanently lost, remove its Node and plan again."
        }
        NotReady::StallsDaemonSet(_, WayPast::InRunbook) => {
            "The runbook raises the DaemonSet's maxUnavailable during its update, which then passes these nodes. If you \
             upgrade with another tool, do the same there."
        }
        NotReady::StallsDaemonSet(_, WayPast::IfExcluded) => {
            "Repair or replace these nodes first: by default, no other pod is updated while one is unavailable. For a worker \
             that will stay down, print the runbook with --exclude node/NAME, which lets the update pass it. A kube-proxy \
             that is out of policy today can itself keep new nodes NotReady; in that case, try its update first."
        }
        NotReady::StallsDaemonSet(_, WayPast::None) => {
            "Repair or replace these nodes first, or remove the Node of one that is permanently lost. Its pod counts as \
             unavailable, and by default no other pod is updated until then; --exclude does not change that. But a kube-proxy \
             that is out of policy today can itself keep new nodes NotReady; in that case, try its update first."
        }
        NotReady::RefusedBy(_) => {
            "Repair or replace these nodes first; --exclude does not hide them from the provider."
        }
        NotReady::HoldsWait => {
            "Repair or replace these nodes first. To go on without one, add --exclude node/NAME to the waits for its pool."
        }
        NotReady::AfterUpgrade => {
            "Repair or replace these nodes. If one is only joining, check again in a minute; to go on without one, add \
             --exclude node/NAME."
        }
    }
}

/// The command that shows a node's cgroup version. It prints `cgroup2fs` or `tmpfs`:
/// <https://kubernetes.io/docs/concepts/architecture/cgroups/#check-cgroup-version>.
const CGROUP_VERSION: &str = "stat -fc %T /sys/fs/cgroup/";

/// The kubectl command that shows whether the risk still exists; with `kubectl_flags`, it connects to the same cluster.
pub(crate) fn command_to_verify_risk(risk: &Risk, kubectl_flags: &str) -> Option<String> {
    Some(match &risk.evidence {
        Evidence::Budget { namespace, name, .. } => {
            let (budget, namespace) = (shell_word(&format!("pdb/{name}")), shell_word(namespace));
            format!("kubectl get {budget} -n {namespace}{kubectl_flags}")
        }
        Evidence::SeveralBudgets { namespace, .. } => {
            format!("kubectl describe pdb -n {}{kubectl_flags}", shell_word(namespace))
        }
        Evidence::NotRunning {
            container: Some(container),
            ..
        }
        | Evidence::KubeProxy { first: container, .. } => log_command(container, kubectl_flags),
        Evidence::NotRunning { container: None, .. }
        | Evidence::ControlPlaneNodeNotReady
        | Evidence::EtcdWithoutVote { .. }
        | Evidence::NoKubeProxy
        | Evidence::NotReady(_) => describe_node_command(risk.nodes().first()?, kubectl_flags),
        Evidence::ControllerDown => format!("kubectl get leases -n {LEASE_NAMESPACE}{kubectl_flags}"),
        Evidence::Missing(_) => {
            let on_node = shell_word(&format!("spec.nodeName={}", risk.nodes().first()?));
            format!("kubectl get pods -n {COMPONENT_NAMESPACE} --field-selector {on_node}{kubectl_flags}")
        }
        Evidence::Cordoned { .. } => {
            format!("kubectl get nodes --field-selector spec.unschedulable=true{kubectl_flags}")
        }
        Evidence::Operator(operator) => {
            format!(
                "kubectl describe {}{kubectl_flags}",
                shell_word(&format!("clusteroperator/{}", operator.name))
            )
        }
        _ => return None,
    })
}

/// A line that says which check for risks (of drains or of k0s controllers) was not made, and why.
pub(crate) fn what_was_not_checked_and_why(unchecked: &Unchecked) -> String {
    let why = match &unchecked.0 {
        UncheckedReason::Failed(list, fault) => {
            format!("cannot list {}: {}", permission_for_list(*list).resource, fault)
        }
        UncheckedReason::TooManyBudgets(left) => {
            format!(
                "too many PDBs allow no disruption; {} not followed to the pods",
                count_with_noun(*left, "PDB")
            )
        }
        UncheckedReason::TooManyNamespaces(left) => format!(
            "too many namespaces have several PDBs; {} not searched for a pod with two",
            count_with_noun(*left, "namespace")
        ),
        UncheckedReason::NoBudgets => {
            "PodDisruptionBudgets need a live cluster, or a dump from save --check-drains".to_owned()
        }
        UncheckedReason::NoControlNodes => "no ControlNode was found".to_owned(),
        UncheckedReason::NoControllerLeases => {
            format!("no Lease in {LEASE_NAMESPACE} shows which ControlNodes run")
        }
        UncheckedReason::NoControllerVersion(controllers) => {
            format!("no ControlNode has the version of {}", names(controllers, NAMES))
        }
    };
    if unchecked.is_about_drains() {
        format!("drains not checked: {why}")
    } else {
        format!("k0s controllers without a Node are not seen: {why}")
    }
}

/// The kubectl command that checks by hand what could not be checked.
pub(crate) fn command_to_check_by_hand(unchecked: &Unchecked, kubectl_flags: &str) -> String {
    match unchecked.0 {
        _ if unchecked.is_about_drains() => format!("kubectl get poddisruptionbudgets -A{kubectl_flags}"),
        UncheckedReason::Failed(ExtraList::ControllerLeases, _) | UncheckedReason::NoControllerLeases => {
            format!("kubectl get leases -n {LEASE_NAMESPACE}{kubectl_flags}")
        }
        _ => format!(
            "kubectl get controlnodes -o custom-columns=NAME:.metadata.name,VERSION:.status.k0sVersion{kubectl_flags}"
        ),
    }
}

/// The commands that grant the permission which a check for risks lacked. `None` unless the request was forbidden to a user
/// who is logged in.
pub(crate) fn commands_to_grant_missing_access(unchecked: &Unchecked) -> Option<String> {
    let UncheckedReason::Failed(list, fault @ ReadFault::Status { code: 403, user, .. }) = &unchecked.0
    else {
        return None;
    };
    let mut grant = RbacGrant {
        user: user.clone(),
        ..permission_for_list(*list)
    };
    // The drain check needs both lists. With only one granted, the next run would be refused the other.
    if unchecked.is_about_drains() {
        (grant.group, grant.resource) = ("policy", "pods,poddisruptionbudgets");
    }
    (!fault.is_refusal_of_anonymous_user()).then(|| super::gap::grant_commands(&grant))
}

fn permission_for_list(list: ExtraList) -> RbacGrant {
    let (group, resource, namespace) = match list {
        ExtraList::ControlNodes => ("autopilot.k0sproject.io", "controlnodes", None),
        ExtraList::ControllerLeases => ("coordination.k8s.io", "leases", Some(LEASE_NAMESPACE)),
        ExtraList::Budgets => ("policy", "poddisruptionbudgets", None),
        ExtraList::BudgetPods => ("", "pods", None),
    };
    RbacGrant {
        group,
        resource,
        namespace: namespace.map(str::to_owned),
        user: None,
    }
}
