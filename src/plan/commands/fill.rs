//! Inserts the names of a cluster into the rows of the table. Names are quoted for the shell. A name that is not safe
//! even with quotes (a line break, a leading dash) is replaced by a variable that the operator sets.

use std::borrow::Cow;
use std::cell::RefCell;
use std::collections::BTreeSet;

use foldhash::HashMap;

use super::rollback::ROLLBACK_COMMANDS;
use super::table::{COMMANDS, CommandRow, NO_COMMANDS, Scope, VARIABLES};
use crate::inventory::component::Component;
use crate::inventory::labels::CLUSTER_NAME;
use crate::inventory::platform::Platform;
use crate::inventory::pool::{self, PoolSource};
use crate::inventory::{InstanceSource, Inventory, Node, Workload};
use crate::plan::names::ListId;
use crate::plan::steps::{Command, Direction, Plan, Step, StepKind};
use crate::policy::rollback::offers::Offer;

/// A node of AWS Fargate gets a new kubelet when its pods are created again.
const FARGATE: CommandRow = CommandRow {
    platform: Some(Platform::Eks),
    kind: StepKind::Kubelets,
    scope: Scope::Nodes,
    run: "kubectl delete pods --all-namespaces --field-selector spec.nodeName={node}",
    source: "https://docs.aws.amazon.com/eks/latest/userguide/fargate-pod-patching.html",
    date: "2026-11-29",
};

/// The end of every row that drains a node.
pub(super) const UNCORDON: &str = "\nkubectl uncordon {node}";

/// Adds the commands to each step of `plan`.
pub(in crate::plan) fn add_commands(plan: &mut Plan, inventory: &Inventory) {
    let names = ClusterNames::of(inventory, plan.direction);
    for step in &mut plan.steps {
        step.commands = names.commands(step);
    }
}

/// The variables in `commands` that the operator must set, each with its description, sorted by name.
pub fn variables<'a>(commands: impl IntoIterator<Item = &'a Command>) -> Vec<(&'static str, &'static str)> {
    let mut used = BTreeSet::new();
    for command in commands {
        for part in command.run.split('$').skip(1) {
            let end = part.find(|c: char| c != '_' && !c.is_ascii_uppercase() && !c.is_ascii_digit());
            used.insert(&part[..end.unwrap_or(part.len())]);
        }
    }
    VARIABLES
        .iter()
        .copied()
        .filter(|(name, _)| used.contains(name))
        .collect()
}

/// The tables for this direction.
const fn table(direction: Direction) -> &'static [&'static [CommandRow]] {
    match direction {
        Direction::Up => COMMANDS,
        Direction::Down => ROLLBACK_COMMANDS,
    }
}

/// Why a platform has no command for a kind of step.
pub fn no_command(platform: Option<Platform>, kind: StepKind, direction: Direction) -> Option<&'static str> {
    if direction == Direction::Down {
        return Offer::of(platform?).map(|offer| offer.terms);
    }
    let mut reasons = NO_COMMANDS.iter();
    let row = reasons.find(|row| Some(row.platform) == platform && row.kind == kind)?;
    Some(row.reason)
}

/// The names in a cluster's commands.
struct ClusterNames<'a> {
    platform: Option<Platform>,
    direction: Direction,
    table: &'static [&'static [CommandRow]],
    cluster: Cow<'a, str>,
    nodes: HashMap<&'a str, &'a Node>,
    /// All nodes that the label of a pool selects, excluded ones too.
    pool_sizes: HashMap<&'a Option<String>, usize>,
    inventory: &'a Inventory,
    batches: RefCell<HashMap<ListId, Vec<Batch<'a>>>>,
}

/// Nodes that one command rolls.
struct Batch<'a> {
    first: &'a Node,
    /// If there is more than one, the words of a loop over them.
    several: Option<String>,
}

impl<'a> ClusterNames<'a> {
    fn of(inventory: &'a Inventory, direction: Direction) -> Self {
        let labels = inventory.nodes.iter().flat_map(|node| &node.labels);
        let mut cluster = labels
            .filter(|(key, _)| key == CLUSTER_NAME)
            .map(|(_, value)| value);
        // EKS Anywhere has the versions of EKS, but `aws eks` does not know it. Its kube-apiservers are pods.
        let mut instances = inventory.instances.iter();
        let is_self_hosted =
            instances.any(|it| (it.component, it.from) == (Component::KubeApiserver, InstanceSource::Pod));
        let platform = inventory.platform.as_ref().map(|detected| detected.platform);
        let mut pool_sizes = HashMap::default();
        for node in &inventory.nodes {
            *pool_sizes.entry(&node.pool).or_default() += 1;
        }
        Self {
            pool_sizes,
            platform: platform.filter(|&platform| platform != Platform::Eks || !is_self_hosted),
            direction,
            table: table(direction),
            batches: RefCell::default(),
            cluster: quoted(cluster.next().map_or("", String::as_str), "CLUSTER"),
            nodes: inventory
                .nodes
                .iter()
                .map(|node| (node.name.as_str(), node))
                .collect(),
            inventory,
        }
    }

    fn commands(&self, step: &Step) -> Vec<Command> {
        let rows = |platform: Option<Platform>| {
            let rows = self.table.iter().copied().flatten();
            rows.filter(move |row| row.platform == platform && row.kind == step.kind)
        };
        if step.kind == StepKind::Kubelets {
            let own = rows(self.platform).next().or_else(|| rows(None).next());
            return own.map_or_else(Vec::new, |row| self.rolls(step, row));
        }
        let is_other_workload =
            matches!(step.workload(), Some(Workload::Owned(owner)) if owner.name != "kube-proxy");
        let is_general = is_other_workload && rows(self.platform).any(|row| row.scope == Scope::AddOn);
        rows(self.platform.filter(|_| !is_general))
            .flat_map(|row| self.repeated(step, row))
            .collect()
    }

    /// The commands of a step that rolls no node, one for each object of its scope.
    fn repeated(&self, step: &Step, row: &CommandRow) -> Vec<Command> {
        let one = |names: &[(&str, &str)]| self.command(row, step, names);
        let each = |nodes: &[&str]| {
            nodes
                .iter()
                .map(|node| one(&[("{node}", &quoted(node, "NODE"))]))
                .collect()
        };
        let control_plane = self.control_plane_nodes(step);
        let any = [("{node}", "\"$CONTROL_PLANE_NODE\"")];
        match row.scope {
            Scope::Cluster | Scope::AddOn => vec![one(&[])],
            Scope::Workloads => vec![one(&[
                ("{workload}", &workload(step)),
                ("{image}", &self.image(step)),
            ])],
            Scope::FirstControlPlaneNode | Scope::ControlPlaneNodes if control_plane.is_empty() => {
                vec![one(&any)]
            }
            Scope::FirstControlPlaneNode => each(&control_plane[..1]),
            Scope::OtherControlPlaneNodes => each(control_plane.get(1..).unwrap_or_default()),
            Scope::ControlPlaneNodes => each(&control_plane),
            Scope::Pools | Scope::Nodes => Vec::new(),
        }
    }

    /// The new image of a kube-proxy workload. Kubernetes' own does not start on Windows.
    fn image(&self, step: &Step) -> String {
        let node = step.nodes.iter().find_map(|name| self.nodes.get(name.as_str()));
        match node.and_then(|node| node.os.as_deref()) {
            Some("windows") => format!("$WINDOWS_IMAGE:v{}.x$WINDOWS_SUFFIX", step.to),
            _ => format!("$REGISTRY/kube-proxy:v{}.x", step.to),
        }
    }

    /// The nodes whose apiserver is upgraded in the step; in a `controlPlane` step those with the lagging component.
    fn control_plane_nodes(&self, step: &Step) -> Vec<&'a str> {
        let component = step.component.filter(|_| step.kind == StepKind::ControlPlane);
        let instances = self
            .inventory
            .instances
            .iter()
            .filter(|instance| match component {
                Some(component) => {
                    instance.component == component
                        && match self.direction {
                            Direction::Up => instance.effective() < Some(step.to),
                            Direction::Down => instance.binary() > Some(step.to),
                        }
                }
                None => instance.component == Component::KubeApiserver,
            });
        let mut nodes: BTreeSet<&str> = instances
            .filter_map(|instance| instance.node.as_deref())
            .collect();
        // A server that is not ready shows no kube-apiserver, but has one.
        let moved = step.nodes.iter().filter(|_| step.kind == StepKind::Hop);
        let moved = moved.filter_map(|name| self.nodes.get(name.as_str()));
        nodes.extend(
            moved
                .filter(|node| node.binding.is_some())
                .map(|node| node.name.as_str()),
        );
        nodes.into_iter().collect()
    }

    /// The commands of a step that rolls nodes, one for each batch.
    fn rolls(&self, step: &Step, row: &'static CommandRow) -> Vec<Command> {
        let mut known = self.batches.borrow_mut();
        let batches = known
            .entry(step.nodes.id())
            .or_insert_with(|| self.batches(step, row));
        let command = |batch: &Batch<'_>| match pool_of_platform(batch.first, row) {
            Some(pool) => self.command(row, step, &[("{pool}", &quoted(pool, "POOL"))]),
            None if batch.first.fargate => self.rolled(step, &FARGATE, batch),
            None => self.rolled(step, self.by_node(row), batch),
        };
        batches.iter().map(command).collect()
    }

    /// Control-plane and Fargate nodes one at a time, then pool by pool. Nodes of a pool that need other commands are a
    /// batch of their own.
    fn batches(&self, step: &Step, row: &CommandRow) -> Vec<Batch<'a>> {
        let mut single = Vec::new();
        let mut known = HashMap::default();
        let mut pools: Vec<Vec<&Node>> = Vec::new();
        for &node in step.nodes.iter().filter_map(|name| self.nodes.get(name.as_str())) {
            let is_by_node = pool_of_platform(node, row).is_none();
            if is_by_node && (node.fargate || node.is_control_plane()) {
                single.push(vec![node]);
            } else {
                let own = is_by_node.then(|| (node.cordoned, service(node)));
                let index = *known.entry((&node.pool, own)).or_insert(pools.len());
                pools.resize_with(known.len(), Vec::new);
                pools[index].push(node);
            }
        }
        let batch = |nodes: Vec<&'a Node>| {
            let is_whole = self.pool_sizes.get(&nodes[0].pool) == Some(&nodes.len());
            Batch {
                first: nodes[0],
                several: (nodes.len() > 1).then(|| Self::which(&nodes, is_whole)),
            }
        };
        single.into_iter().chain(pools).map(batch).collect()
    }

    /// The row itself if its command is for a single node, else the general one.
    fn by_node(&self, row: &'static CommandRow) -> &'static CommandRow {
        let is_plain = |row: &&CommandRow| (row.platform, row.kind) == (None, StepKind::Kubelets);
        if row.scope == Scope::Nodes {
            row
        } else {
            self.table.iter().copied().flatten().find(is_plain).unwrap_or(row)
        }
    }

    /// The command for these nodes: by name for a single one, in a loop for several. A failed drain stops both.
    fn rolled(&self, step: &Step, row: &CommandRow, batch: &Batch<'_>) -> Command {
        let node = match batch.several {
            Some(_) => Cow::Borrowed("\"$node\""),
            None => quoted(&batch.first.name, "NODE"),
        };
        let mut row = Cow::Borrowed(row);
        if batch.first.cordoned
            && let Some(run) = row.run.strip_suffix(UNCORDON)
        {
            // Somebody has cordoned the node for another reason, which the upgrade does not end.
            row.to_mut().run = run;
        }
        let command = self.command(
            &row,
            step,
            &[("{node}", &node), ("{service}", service(batch.first))],
        );
        let mut lines: Vec<String> = command.run.lines().map(str::to_owned).collect();
        let commands = lines.iter_mut().filter(|line| !line.starts_with('#'));
        let run = if let Some(nodes) = &batch.several {
            commands.for_each(|line| line.push_str(" || break"));
            format!("for node in {nodes}; do\n  {}\ndone", lines.join("\n  "))
        } else {
            commands.rev().skip(1).for_each(|line| line.push_str(" &&"));
            lines.join("\n")
        };
        Command { run, ..command }
    }

    /// The nodes of a loop: by the label of their pool if the step moves all of it, else by name.
    fn which(nodes: &[&Node], is_whole: bool) -> String {
        let pool = nodes.first().and_then(|node| node.pool.as_deref());
        let label = nodes.first().filter(|_| is_whole).and_then(|node| {
            let mut labels = node.labels.iter();
            labels.find(|(key, value)| pool::keys().any(|known| known == key) && Some(value.as_str()) == pool)
        });
        match label {
            Some((key, value)) => format!(
                "$(kubectl get nodes -l {} -o jsonpath='{{.items[*].metadata.name}}')",
                quoted(&format!("{key}={value}"), "POOL")
            ),
            None => nodes
                .iter()
                .map(|node| quoted(&node.name, "NODE"))
                .collect::<Vec<_>>()
                .join(" "),
        }
    }

    fn command(&self, row: &CommandRow, step: &Step, names: &[(&str, &str)]) -> Command {
        let component = step
            .component
            .map_or("kube-controller-manager and kube-scheduler", Component::name);
        let minor = step.to.to_string();
        let known = [
            ("{to}", minor.as_str()),
            ("{component}", component),
            ("{cluster}", &self.cluster),
        ];
        let word = |text: &str| {
            let mut words = known.iter().chain(names);
            words.find(|(word, _)| text.starts_with(word)).copied()
        };
        // All words are replaced in one pass, so that a name that contains such a word is not replaced again.
        let mut run = String::new();
        let mut rest = row.run;
        while let Some(at) = rest.find('{') {
            let (before, from) = rest.split_at(at);
            let (word, text) = word(from).unwrap_or(("{", "{"));
            run.push_str(before);
            run.push_str(text);
            rest = &from[word.len()..];
        }
        run.push_str(rest);
        Command {
            run,
            source: row.source,
        }
    }
}

/// The pool of a node, if the platform rolls it with one command.
fn pool_of_platform<'a>(node: &'a Node, row: &CommandRow) -> Option<&'a str> {
    let is_openshift = row.platform == Some(Platform::OpenShift);
    match node
        .pool_source
        .filter(|_| row.scope == Scope::Pools && !node.fargate)?
    {
        _ if node.is_control_plane() => is_openshift.then_some("master"),
        // A machine config pool has the name of its role.
        PoolSource::Role => node.pool.as_deref().filter(|_| is_openshift),
        PoolSource::NodeGroup | PoolSource::Label => node.pool.as_deref(),
        PoolSource::Foreign => None,
    }
}

/// What k3s or RKE2 runs on a node. A node with only etcd is a server too.
fn service(node: &Node) -> &'static str {
    if node.is_control_plane() || node.roles.iter().any(|role| role == "etcd") {
        "server"
    } else {
        "agent"
    }
}

/// `daemonset/NAME`; a variable if the pods name no owner.
fn workload(step: &Step) -> String {
    let name = match step.workload() {
        Some(Workload::Owned(owner)) => format!("{}/{}", owner.kind.to_ascii_lowercase(), owner.name),
        Some(Workload::Stem(_)) | None => String::new(),
    };
    quoted(&name, "WORKLOAD").into_owned()
}

/// `name` as one word for the shell; the variable if there is no name, or if it could be read as something else.
fn quoted<'a>(name: &'a str, variable: &str) -> Cow<'a, str> {
    // Almost every name is a DNS name, and a plan can have tens of thousands.
    let is_of_dns = |byte: u8| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'.');
    if name.bytes().next().is_some_and(|first| first != b'-') && name.bytes().all(is_of_dns) {
        return Cow::Borrowed(name);
    }
    let is_plain = !name.is_empty() && !name.starts_with('-') && !name.chars().any(char::is_control);
    match shlex::try_quote(name) {
        Ok(quoted) if is_plain => quoted,
        _ => Cow::Owned(format!("\"${variable}\"")),
    }
}
