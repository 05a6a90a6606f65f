//! `control-plane/not-ready`: a control-plane node is NotReady, or a component or a member of etcd does not run.

use super::risk::{Check, Context, Evidence, Found, Source};
use crate::inventory::Node;
use crate::inventory::component::Component;

pub(super) static CHECK: Check = Check {
    key: "control-plane/not-ready",
    what: "A control-plane or etcd node is NotReady, or the container of a control-plane component or of etcd is not \
           running and ready. On kubeadm and Talos also: a control-plane node has no pod of a component, although another \
           one has, or it has the other two; an incomplete list of pods is not used for that. Of etcd, only the state of \
           its static pods is read: no version, no quorum and no missing member. On k0s also: the Lease of a controller \
           is released or stale.",
    why: "An upgrade restarts the control plane host by host, and needs the other hosts to serve meanwhile. kubeadm \
          refuses to start while a control-plane node is NotReady. A static pod with a broken manifest does not fail: it \
          disappears.",
    remedy: "Repair the node or the component before the next step.",
    sources: || vec![SOURCE, CONTROLLERS],
    find,
};

const SOURCE: Source = Source {
    url: "https://github.com/kubernetes/kubernetes/blob/master/cmd/kubeadm/app/phases/upgrade/health.go",
    date: "2026-12-26",
};

const CONTROLLERS: Source = Source {
    url: "https://github.com/k0sproject/k0s/blob/main/docs/remove_controller.md",
    date: "2026-12-28",
};

fn find(context: &Context<'_>, found: &mut Found) {
    let (inventory, details) = (context.inventory, context.details);
    let controllers = context
        .extras
        .controllers
        .iter()
        .filter(|_| inventory.hosted.is_none());
    for controller in controllers.filter(|it| it.is_down(context.exclude)) {
        let mut nodes = inventory.nodes.iter();
        if !nodes.any(|node| controller.is_on(&node.name) && is_down_control_plane(context, node)) {
            found.add_host(
                Evidence::ControllerDown,
                CONTROLLERS,
                &controller.name,
                context.first_steps(),
            );
        }
    }
    let mut add = |evidence, source, node| found.add(evidence, source, node, context.first_steps());
    // `--exclude` does not apply: the node belongs to the control plane all the same.
    for node in inventory
        .nodes
        .iter()
        .filter(|node| is_down_control_plane(context, node))
    {
        add(Evidence::ControlPlaneNodeNotReady, SOURCE, Some(node));
    }
    for (node, missing) in details.static_pods.missing(inventory) {
        let source = context.upgrader.static_pods.map_or(SOURCE, |it| it.source);
        add(Evidence::Missing(missing), source, Some(node));
    }
    let components = inventory.instances.iter();
    let components = components.map(|it| {
        (
            it.component.name(),
            &it.node,
            details.unwell(it.component, &it.name),
        )
    });
    let members = details.static_pods.etcd.iter();
    let members = members.map(|it| ("etcd", &it.node, it.unwell.as_ref()));
    for (name, node, container) in components.chain(members) {
        let node = node.as_deref().and_then(|name| inventory.node(name));
        let container = match node {
            Some(node) if is_down_control_plane(context, node) => continue,
            // The status of its pods is no longer updated.
            Some(node) if node.is_not_ready() => None,
            _ if container.is_none() => continue,
            _ => container.cloned(),
        };
        add(Evidence::NotRunning { name, container }, SOURCE, node);
    }
}

pub(super) fn is_down_control_plane(context: &Context<'_>, node: &Node) -> bool {
    let is_here = |own: &Option<String>| own.as_ref() == Some(&node.name);
    let serves = || {
        let mut instances = context.inventory.instances.iter();
        instances.any(|it| it.component == Component::KubeApiserver && is_here(&it.node))
            || context
                .details
                .static_pods
                .etcd
                .iter()
                .any(|it| is_here(&it.node))
    };
    node.is_not_ready() && node.virtual_node.is_none() && (context.upgrader.has_server_role(node) || serves())
}
