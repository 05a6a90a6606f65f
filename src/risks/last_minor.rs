//! `node-image/last-minor`: a step goes beyond the last minor that the image of a node supports.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use super::risk::{
    Evidence, PreflightRule, PreflightStop, RiskCheck, RiskCollector, RiskContext, WaiverCase,
};
use crate::inventory::Node;
use crate::inventory::apiservers::Apiservers;
use crate::inventory::os_image::{OperatingSystem, OsOrKernelVersion};
use crate::inventory::platform::Platform;
use crate::inventory::version::Minor;
use crate::plan::steps::StepKind;
use crate::platforms::talos::SUPPORT;
use crate::platforms::{self, ImageEndOfSupport, ImageMarker, PlatformSpec, karpenter, kops, talos};

pub(super) static CHECK: RiskCheck = RiskCheck {
    key: "node-image/last-minor",
    what: "A step takes a node beyond the last minor version of its image: Amazon Linux 2 on EKS (1.32); on AKS Windows \
           Server 2019 (1.32) and 2022 (1.36), and the OS SKUs Ubuntu2204 and AzureLinux3 (1.36) and Ubuntu2404 \
           (1.38); on kOps Ubuntu 20.04, Amazon Linux 2 and Debian 10 (1.35); Talos 1.N (Kubernetes 1.N+23; certain \
           for Talos 1.2 to 1.15). For Windows on AKS, for kOps and for Talos, the control plane's step counts too, \
           even if no node moves.",
    why: "The platform has no image for that minor version and refuses the node upgrade. AKS may refuse the control \
          plane upgrade too while such a Windows pool exists; there is one report of that, for Windows Server 2019. \
          Karpenter adds no Amazon Linux 2 node once the control plane runs 1.33. Once kOps 1.36 has updated the \
          cluster, no new node with a system that it has dropped joins. talosctl refuses the control plane \
          upgrade while a control plane node runs too old a release; it checks the workers only when it upgrades \
          kubelets too.",
    remedy: "Replace the pool by one with a newer image, or upgrade Talos first. For nodes of Karpenter or of AKS \
             auto-provisioning, change the image in their node class; on kOps, in their instance group.",
    preflight: PreflightRule::ByEvidence {
        condition: "for the control plane upgrade whose step it concerns, unless that is under way. A worker of Talos \
                    stops it only if talosctl checks the workers: the plan upgrades all nodes, each runs Talos, and none \
                    is excluded",
        stop: |evidence| match evidence {
            Evidence::KarpenterStops { .. } => PreflightStop::OwnUpgrade(Some(WaiverCase::ImageById)),
            _ => PreflightStop::OwnUpgrade(None),
        },
    },
    sources: || {
        let ends = platforms::ALL.iter().flat_map(|spec| spec.image_ends);
        let hints = ends
            .clone()
            .flat_map(|end| [end.stops_control_plane, end.for_karpenter, end.stops_karpenter]);
        let sources = ends
            .map(|end| end.source)
            .chain(hints.flatten().map(|it| it.source));
        sources.chain([kops::NOTES_OF_1_36, SUPPORT.source]).collect()
    },
    find: find_node_images_losing_support,
};

fn find_node_images_losing_support(context: &RiskContext<'_>, found: &mut RiskCollector) {
    // Workers with Talos may have joined a control plane that Talos does not upgrade.
    let mut control_plane = context.non_virtual_nodes().filter(|node| node.has_apiserver);
    let talos_upgrades =
        context.runs_on_platform(Platform::Talos) || control_plane.any(|it| talos_minor(it).is_some());
    let talos_checks_workers = talos::dry_run_checks_workers(context.inventory, context.finishes_nodes);
    let platforms = context.hosting_and_upgrading_platforms();
    // Only a node that the plan lists changes the command for its pool, and so for the other nodes that this command
    // upgrades too.
    let listed = LazyCell::new(|| {
        let mut listed = BTreeSet::new();
        for step in context.steps.iter().filter(|step| step.moves_kubelets()) {
            for node in step.nodes.iter().filter_map(|name| context.inventory.node(name)) {
                let end = end_of_support_for_node_image(platforms, node);
                listed.extend(end.map(|end| (step.number, node.pool.as_deref(), end.image)));
            }
        }
        listed
    });
    let is_listed_in = |steps: &[usize], node: &Node, end: &ImageEndOfSupport| {
        steps
            .iter()
            .any(|&step| listed.contains(&(step, node.pool.as_deref(), end.image)))
    };
    for node in context.non_virtual_nodes() {
        let (evidence, source, steps) = if let Some(end) = end_of_support_for_node_image(platforms, node) {
            let (image, last) = (end.image, Minor::new(end.last));
            let is_karpenters = karpenter::is_karpenter_node(node);
            if let Some(hint) = end.stops_karpenter.filter(|_| is_karpenters)
                && let Some(steps) = context.steps_taking_control_plane_to(last.next())
            {
                found.add_risk(
                    Evidence::KarpenterStops {
                        image,
                        last,
                        instead: hint.text,
                    },
                    hint.source,
                    Some(node),
                    steps,
                );
                continue;
            }
            let for_karpenter = end.for_karpenter.filter(|_| is_karpenters);
            let moves = context.steps_taking_kubelet_above(node, last);
            let hop = end
                .stops_control_plane
                .and_then(|_| context.steps_taking_control_plane_to(last.next()));
            let refusal = hop.as_ref().and(end.stops_control_plane);
            // A node class gets another image in place, so there is no old pool and no new one.
            let is_in_pool = for_karpenter.is_none();
            let evidence = Evidence::ImageEnds {
                image,
                last,
                instead: for_karpenter.map_or(end.instead, |it| it.text),
                refusal: refusal.filter(|_| is_in_pool).map(|it| it.text),
                needs_new_pool: is_in_pool
                    && matches!(end.shown_by, ImageMarker::System(..))
                    && moves
                        .as_ref()
                        .is_some_and(|steps| steps.is_empty() || is_listed_in(steps, node, end)),
            };
            (evidence, end.source, [moves, hop])
        } else if let Some(minor) = talos_minor(node) {
            let last = Minor::new(minor).newer_by(SUPPORT.offset);
            let mut hops = context
                .steps_taking_control_plane_above(last)
                .filter(|_| talos_upgrades);
            let evidence = Evidence::TalosEnds {
                talos: OsOrKernelVersion::new(1, minor),
                last,
                is_guess: !SUPPORT.known.contains(&minor),
            };
            // The control plane's step shows the risk of a worker, but fails for it only if talosctl looks at it.
            if let Some(steps) = hops
                .as_mut()
                .filter(|_| !node.has_apiserver && !talos_checks_workers)
            {
                found.add_risk(evidence.clone(), SUPPORT.source, None, std::mem::take(steps));
            }
            (
                evidence,
                SUPPORT.source,
                [context.steps_taking_kubelet_above(node, last), hops],
            )
        } else if let Some(system) =
            kops::name_of_os_that_kops_drops(node).filter(|_| *context.platform == kops::SPEC)
        {
            let steps = steps_needing_kops_that_drops_node_os(context, node);
            (Evidence::KopsDrops { system }, kops::NOTES_OF_1_36, [steps, None])
        } else {
            continue;
        };
        for steps in steps.into_iter().flatten() {
            found.add_risk(evidence.clone(), source, Some(node), steps);
        }
    }
}

/// The numbers of the steps, for the control plane or for this node, that need a kOps release which no longer supports
/// the node's operating system; `None` if the upgrade needs no such release. kOps gives a node the control plane's
/// version, whatever the step asks for.
fn steps_needing_kops_that_drops_node_os(context: &RiskContext<'_>, node: &Node) -> Option<Vec<usize>> {
    let mut control_plane = Apiservers::of(context.inventory).map(|it| it.lo);
    let mut steps = Vec::new();
    for step in context.steps {
        let is_hop = step.kind == StepKind::Hop;
        if is_hop {
            control_plane = Some(step.to);
        }
        let concerns_node = is_hop && step.to >= step.from
            || context
                .steps_changing_kubelet_version(node)
                .any(|it| it.number == step.number);
        if concerns_node && control_plane >= Some(kops::DROPS_SYSTEMS) {
            steps.push(step.number);
        }
    }
    let without_plan = || context.steps_taking_control_plane_above(kops::DROPS_SYSTEMS.older_by(1));
    Some(steps).filter(|it| !it.is_empty()).or_else(without_plan)
}

/// The end of support for the node's OS image, if one of these platforms stops offering that image after some minor.
pub(super) fn end_of_support_for_node_image(
    platforms: [&PlatformSpec; 2],
    node: &Node,
) -> Option<&'static ImageEndOfSupport> {
    // Fargate reports Amazon Linux 2, and is offered with every minor.
    let image = node.machine.image.filter(|_| !node.fargate);
    let mut ends = platforms.into_iter().flat_map(|spec| spec.image_ends);
    ends.find(|end| match end.shown_by {
        ImageMarker::System(system, major) => {
            image.is_some_and(|it| (it.system, it.release.major) == (system, major))
        }
        ImageMarker::Pinned(key, value) => node.label(key) == Some(value),
    })
}

/// The N of Talos 1.N; `None` if the node runs another system.
fn talos_minor(node: &Node) -> Option<u16> {
    let image = node.machine.image?;
    image
        .release
        .minor
        .filter(|_| (image.system, image.release.major) == (OperatingSystem::Talos, 1))
}
