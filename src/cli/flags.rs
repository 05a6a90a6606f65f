//! Every flag and command, defined once, in kubectl's spelling. Help, completion and the man page are generated from
//! these definitions. `values` parses single values; `request` combines the flags.

use std::path::PathBuf;

use clap::{ArgAction, Args, Parser, Subcommand};

use super::examples;
use super::values::{self, BooleanFlagExt as _, OutputFile, ShellName};
use crate::collect::cap::ObjectCountCap;
use crate::policy::platforms::PolicyChoice;
use crate::policy::question::{FailOn, Target};
use crate::render::{Format, GroupBy, SortBy, View};

/// The groups of flags in the help. Each command accepts some of them.
pub(super) mod group {
    pub(in crate::cli) const TARGET: &str = "Target";
    pub(in crate::cli) const READING: &str = "What is read";
    pub(in crate::cli) const WHAT_IF: &str = "What if";
    pub(in crate::cli) const GATE: &str = "Gate";
    pub(in crate::cli) const OUTPUT: &str = "Output";
    pub(in crate::cli) const DUMPS: &str = "Dumps";
    pub(in crate::cli) const FLEET: &str = "Many clusters";
    pub(in crate::cli) const CONNECTION: &str = "Connection";

    pub(in crate::cli) const ALL: [&str; 8] =
        [TARGET, GATE, OUTPUT, WHAT_IF, DUMPS, FLEET, READING, CONNECTION];
}

#[derive(Debug, Parser)]
#[command(
    name = "kubectl-skew",
    bin_name = "kubectl skew",
    display_name = "kubectl skew",
    version,
    about = examples::ABOUT,
    after_help = examples::EXAMPLES,
    max_term_width = 120,
    args_override_self = true,
    subcommand_value_name = "COMMAND",
    override_usage = "kubectl skew [--target VERSION] [flags]\n       kubectl skew -f DUMP [--target VERSION] [flags]\n       kubectl skew COMMAND [flags]"
)]
pub(super) struct CommandLine {
    #[command(flatten)]
    pub(super) target: TargetFlags,
    #[command(flatten)]
    pub(super) gate: GateFlags,
    #[command(flatten)]
    pub(super) output: OutputFlags,
    #[command(flatten)]
    pub(super) what_if: WhatIfFlags,
    #[command(flatten)]
    pub(super) dumps: DumpFlags,
    #[command(flatten)]
    pub(super) fleet: FleetFlags,
    #[command(flatten)]
    pub(super) reading: ReadingFlags,
    #[command(flatten)]
    pub(super) connection: ConnectionFlags,
    #[command(subcommand)]
    pub(super) command: Option<Command>,
}

/// The commands besides judging a cluster.
#[derive(Debug, Subcommand)]
pub(super) enum Command {
    /// Check a built-in example cluster
    #[command(after_help = examples::DEMO, override_usage = "kubectl skew demo [flags]")]
    Demo,
    /// Explain a rule, a platform or a file format; without KEY, list all rules
    #[command(after_help = examples::EXPLAIN, override_usage = "kubectl skew explain [KEY] [flags]")]
    Explain {
        /// The key of a rule or risk, a platform, policy-file or waivers
        #[arg(value_name = "KEY")]
        key: Option<String>,
    },
    /// Write a small dump that -f and kubectl can read
    #[command(after_help = examples::SAVE, override_usage = "kubectl skew save FILE [--redact] [--force] [flags]")]
    Save {
        /// Where to write it; - is standard output
        #[arg(value_name = "FILE")]
        file: PathBuf,
        /// Replace a file that save did not write
        #[arg(long, boolean_flag())]
        force: bool,
        /// Replace names with stable placeholders, for sharing
        #[arg(long, boolean_flag())]
        redact: bool,
    },
    /// Wait until nodes or components run a version
    #[command(after_help = examples::WAIT, override_usage = "kubectl skew wait SELECTOR=MINOR... [flags]")]
    Wait(super::wait_flags::WaitFlags),
    /// Print a completion script, or install the one that kubectl runs to complete plugins
    #[command(after_help = examples::COMPLETION, override_usage = "kubectl skew completion SHELL")]
    Completion {
        /// The shell; `kubectl` is the script that kubectl runs
        #[arg(value_name = "SHELL", value_parser = values::shell_parser())]
        shell: ShellName,
        /// With `kubectl`: write kubectl_complete-skew beside the plugin
        #[arg(long, boolean_flag())]
        install: bool,
    },
    /// Run the gate server: check a live cluster or posted dumps over HTTP
    #[cfg(feature = "server")]
    #[command(after_help = examples::SERVE, override_usage = "kubectl-skew serve [flags]\n       kubectl-skew serve openapi")]
    Serve(super::server_flags::ServeFlags),
    /// Write the verdict into the status of a ClusterSkew resource, at every interval
    #[cfg(feature = "server")]
    #[command(after_help = examples::AGENT, override_usage = "kubectl-skew agent [flags]\n       kubectl-skew agent crd")]
    Agent(super::server_flags::AgentFlags),
    /// Print the man page
    #[command(hide = true)]
    Man,
}

/// The target, and the policy it is judged by.
#[derive(Args, Debug)]
#[command(next_help_heading = group::TARGET)]
pub(super) struct TargetFlags {
    /// The version to upgrade to: 1.37, 1.36.5 (a patch), next, or +2. Without it, today's state is checked
    #[arg(short, long, global = true, value_name = "VERSION", value_parser = values::target_parser())]
    pub(super) target: Option<Target>,
    /// Check and plan a rollback of the control plane by one minor version
    #[arg(long, global = true, boolean_flag())]
    pub(super) rollback: bool,
    /// Whose limits apply; auto detects the platform
    #[arg(long, global = true, value_name = "NAME", default_value = "auto", value_parser = values::policy_parser(),
          ignore_case = true)]
    pub(super) policy: PolicyChoice,
    /// A custom policy, YAML or JSON
    #[arg(long, global = true, value_name = "FILE", conflicts_with = "policy")]
    pub(super) policy_file: Option<PathBuf>,
    /// The nodes to upgrade, by name or pool/NAME; others are reported as left behind
    #[arg(long, global = true, value_name = "NODE,…", value_delimiter = ',', action = ArgAction::Append)]
    pub(super) rollout: Vec<String>,
    /// The same from a file, or - for standard input
    #[arg(long, global = true, value_name = "FILE")]
    pub(super) rollout_file: Option<PathBuf>,
    /// How far a node upgrade may go: one minor version, or the policy's limit [default: one on k0s and Talos, else max]
    #[arg(long, global = true, value_name = "STEP", value_parser = values::node_step_parser())]
    pub(super) node_step: Option<values::NodeStep>,
    /// Plan until every node and kube-proxy runs the target [default: on kubeadm, Kubespray, Talos, k0s, ACK and
    /// Cluster API]
    #[arg(long, global = true, optional_boolean_flag())]
    pub(super) finish_nodes: Option<bool>,
    /// Upgrade all nodes after each control plane upgrade; implies --finish-nodes [default: on kubeadm, Kubespray,
    /// Talos and Cluster API with Canonical Kubernetes]
    #[arg(long, global = true, optional_boolean_flag())]
    pub(super) lockstep: Option<bool>,
    /// Upgrade a whole pool if one of its nodes needs it [default: for node groups of EKS, GKE, AKS, ACK and LKE]
    #[arg(long, global = true, optional_boolean_flag())]
    pub(super) whole_pools: Option<bool>,
    /// Upgrade each node as late as possible, so that a rollback touches fewer nodes
    #[arg(long, global = true, boolean_flag())]
    pub(super) keep_rollback: bool,
}

/// What is read from the cluster, and what replaces it.
#[derive(Args, Debug)]
#[command(next_help_heading = group::READING)]
pub(super) struct ReadingFlags {
    /// Check the hosted control plane in this namespace instead of kube-system
    #[arg(short, long, global = true, value_name = "NAMESPACE", value_parser = values::namespace_parser())]
    pub(super) namespace: Option<String>,
    /// The node label that names the pool, if none is detected
    #[arg(long, global = true, value_name = "KEY", value_parser = values::label_key_parser())]
    pub(super) pool_label: Option<String>,
    /// Look for PodDisruptionBudgets that would block a planned drain [default: for a runbook, and for the plugin with a target or -i, unless --fail-on-risk, --verify, -w or --until is given]
    #[arg(long, global = true, optional_boolean_flag())]
    pub(super) check_drains: Option<bool>,
    /// The version of kubectl, instead of detecting it
    #[arg(long, global = true, value_name = "VERSION", value_parser = values::version_parser())]
    pub(super) kubectl_version: Option<String>,
    /// The version of kube-apiserver, instead of reading it; this hides an emulation, which kubectl version -o json shows
    #[arg(long, global = true, value_name = "VERSION", value_parser = values::version_parser())]
    pub(super) server_version: Option<String>,
}

/// Dumps in place of a live cluster.
#[derive(Args, Debug)]
#[command(next_help_heading = group::DUMPS)]
pub(super) struct DumpFlags {
    /// A dump: a file, a directory, an archive, or - for standard input; repeatable
    #[arg(short, long, visible_alias = "files", global = true, value_name = "DUMP", action = ArgAction::Append)]
    pub(super) filename: Vec<PathBuf>,
    /// The memory limit for one cluster or dump; 0 for no limit
    #[arg(long, global = true, value_name = "MIB", default_value_t = ObjectCountCap::DEFAULT_MEBIBYTES, value_parser = super::memory::parse_mebibytes)]
    pub(super) max_memory: usize,
}

/// Many clusters instead of one.
#[derive(Args, Debug)]
#[command(next_help_heading = group::FLEET)]
pub(super) struct FleetFlags {
    /// Check these contexts: a name, a glob or /REGEX/; a leading ^ excludes; repeatable
    #[arg(long, global = true, value_name = "PATTERN", action = ArgAction::Append, value_parser = values::pattern_parser())]
    pub(super) contexts: Vec<super::pattern::Pattern>,
    /// Check every context in the kubeconfig
    #[arg(long, global = true, boolean_flag())]
    pub(super) all_contexts: bool,
    /// Check each dump as a separate cluster
    #[arg(long, global = true, boolean_flag())]
    pub(super) each: bool,
    /// How many clusters are read at a time
    #[arg(long, global = true, value_name = "N", default_value_t = 8, value_parser = clap::value_parser!(u8).range(1..=64))]
    pub(super) max_parallel: u8,
    /// The time limit for each cluster
    #[arg(long, global = true, value_name = "DURATION", default_value = "2m", value_parser = values::time_limit_parser())]
    pub(super) cluster_timeout: std::time::Duration,
}

impl FleetFlags {
    pub(super) fn selects_many_clusters(&self) -> bool {
        self.all_contexts || self.each || !self.contexts.is_empty()
    }
}

/// Changes to the cluster before it is judged.
#[derive(Args, Debug)]
#[command(next_help_heading = group::WHAT_IF)]
pub(super) struct WhatIfFlags {
    /// Check as if node/NAME, pool/NAME, a label KEY=VALUE or a component already ran that version
    #[arg(long, global = true, value_name = "SELECTOR=MINOR", action = ArgAction::Append, value_parser = values::assumption_parser())]
    pub(super) assume: Vec<crate::inventory::assumption::Assumption>,
    /// Leave these nodes out: node/NAME, pool/NAME or a label KEY=VALUE
    #[arg(long, global = true, value_name = "SELECTOR", action = ArgAction::Append, value_parser = values::node_selector_parser())]
    pub(super) exclude: Vec<crate::inventory::selector::NodeSelector>,
}

/// When the exit code stops a pipeline.
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of its own")]
#[derive(Args, Debug)]
#[command(next_help_heading = group::GATE)]
pub(super) struct GateFlags {
    /// Exit 2 at this severity or above [default: blocker; warning without a target]
    #[arg(long, global = true, value_name = "SEVERITY", value_parser = values::fail_on_parser())]
    pub(super) fail_on: Option<FailOn>,
    /// Exit 2 if there is a risk: something that can stop a step or do harm
    #[arg(long, global = true, boolean_flag())]
    pub(super) fail_on_risk: bool,
    /// Exit 2 if the oldest kube-apiserver needs more than one upgrade to reach the target
    #[arg(long, global = true, boolean_flag())]
    pub(super) fail_on_skip: bool,
    /// A waiver file: findings that the gate ignores until a date; see explain waivers
    #[arg(long, global = true, value_name = "FILE")]
    pub(super) accept: Vec<PathBuf>,
    /// Let the gate pass although required data is missing; the verdict stays unknown
    #[arg(long, global = true, boolean_flag())]
    pub(super) allow_incomplete: bool,
    /// If the control plane already runs the target, do not fail for that, and check today's state
    #[arg(long, global = true, boolean_flag())]
    pub(super) allow_reached: bool,
    /// Just before an upgrade: GO if it is the plan's next step and no risk stops it, else STOP and exit 2; implies --allow-reached and --fail-on-skip
    #[arg(long, global = true, boolean_flag())]
    pub(super) preflight: bool,
    /// After an upgrade: exit 0 only if it is finished, and the nodes, control plane and kube-proxy run; implies --allow-reached and --fail-on-risk
    #[arg(long, global = true, boolean_flag())]
    pub(super) verify: bool,
    /// Warn and exit 0 if the cluster is unreachable, so that a broken control plane can be upgraded
    #[arg(long, global = true, boolean_flag())]
    pub(super) best_effort: bool,
}

/// How the report is shown.
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of its own")]
#[derive(Args, Debug)]
#[command(next_help_heading = group::OUTPUT)]
pub(super) struct OutputFlags {
    /// The format
    #[arg(short, long, global = true, value_name = "FORMAT", default_value = "table", value_parser = values::format_parser(),
          ignore_case = true)]
    pub(super) output: Format,
    /// Also write the report to a file; repeatable
    #[arg(long, global = true, value_name = "FORMAT=PATH", action = ArgAction::Append, value_parser = values::output_file_parser())]
    pub(super) output_file: Vec<OutputFile>,
    /// Explore the report full-screen; ? shows the keys
    #[arg(short, long, global = true, boolean_flag())]
    pub(super) interactive: bool,
    /// Print a new report whenever it changes
    #[arg(short, long, global = true, boolean_flag())]
    pub(super) watch: bool,
    /// Watch until the verdict is ready or the report changes, and exit with that report's code
    #[arg(long, global = true, value_name = "CONDITION", value_parser = values::until_flag_parser())]
    pub(super) until: Option<values::Until>,
    /// Show only nodes with these labels or in pool/NAME, and their pools' findings and steps; all nodes are checked
    #[arg(short = 'l', long, global = true, value_name = "SELECTOR", value_parser = values::selector_flag_parser())]
    pub(super) selector: Option<crate::inventory::selector::Selector>,
    /// Like -l, for nodes that are out of policy today or on the way, or that an unfinished upgrade still needs
    #[arg(long, global = true, value_name = "WHICH", value_parser = ["problems"])]
    pub(super) only: Option<String>,
    /// The order of the nodes [default: worst first, then by pool and name]
    #[arg(long, global = true, value_name = "COLUMN", value_parser = values::sort_by_parser())]
    pub(super) sort_by: Option<SortBy>,
    /// Group the nodes under headings
    #[arg(long, global = true, value_name = "COLUMN", value_parser = values::group_by_parser())]
    pub(super) group_by: Option<GroupBy>,
    /// What a row shows [default: nodes; only those with a problem if the terminal is too small]
    #[arg(long, global = true, value_name = "ROWS", value_parser = values::view_parser())]
    pub(super) view: Option<View>,
    /// Explain findings, steps and missing data in full, with fixes and sources
    #[arg(long, global = true, boolean_flag())]
    pub(super) details: bool,
    /// Fold identical nodes of a pool into one row [default: on a terminal]
    #[arg(long, global = true, optional_boolean_flag(), overrides_with = "no_fold")]
    pub(super) fold: Option<bool>,
    /// One row for each node, and every node's name in path and plan
    #[arg(long, global = true, optional_boolean_flag(), overrides_with = "fold")]
    pub(super) no_fold: Option<bool>,
    /// Omit the column headers (table, wide, csv)
    #[arg(long, global = true, boolean_flag())]
    pub(super) no_headers: bool,
    #[arg(long, global = true, value_name = "WHEN", default_value = "auto", value_parser = values::color_parser(),
          help = "Colour: auto follows the terminal, NO_COLOR and CLICOLOR_FORCE")]
    pub(super) color: super::terminal::Color,
    /// Print only the verdict line (table, wide)
    #[arg(short, long, global = true, boolean_flag())]
    pub(super) quiet: bool,
}

/// How to reach the cluster: kubectl's own flags.
#[derive(Args, Debug)]
#[command(next_help_heading = group::CONNECTION)]
pub(super) struct ConnectionFlags {
    /// The kubeconfig file
    #[arg(long, global = true, value_name = "FILE", value_parser = values::possibly_empty_path_parser())]
    pub(super) kubeconfig: Option<PathBuf>,
    /// The kubeconfig context
    #[arg(long, global = true, value_name = "NAME")]
    pub(super) context: Option<String>,
    /// The kubeconfig cluster
    #[arg(long, global = true, value_name = "NAME")]
    pub(super) cluster: Option<String>,
    /// The kubeconfig user
    #[arg(long, global = true, value_name = "NAME")]
    pub(super) user: Option<String>,
    /// The address of the API server
    #[arg(short, long, global = true, value_name = "URL")]
    pub(super) server: Option<String>,
    /// The bearer token
    #[arg(long, global = true, value_name = "TOKEN")]
    pub(super) token: Option<String>,
    /// The user to impersonate
    #[arg(long = "as", global = true, value_name = "USER")]
    pub(super) impersonate: Option<String>,
    /// A group to impersonate; repeatable
    #[arg(long = "as-group", global = true, value_name = "GROUP", action = ArgAction::Append)]
    pub(super) impersonate_group: Vec<String>,
    /// The uid to impersonate
    #[arg(long = "as-uid", global = true, value_name = "UID")]
    pub(super) impersonate_uid: Option<String>,
    /// An extra of the user to impersonate; repeatable
    #[arg(long = "as-user-extra", global = true, value_name = "KEY=VALUE", action = ArgAction::Append)]
    pub(super) impersonate_extra: Vec<String>,
    /// The certificate authority (CA) file
    #[arg(long, global = true, value_name = "FILE", value_parser = values::possibly_empty_path_parser())]
    pub(super) certificate_authority: Option<PathBuf>,
    /// The client certificate file
    #[arg(long, global = true, value_name = "FILE", value_parser = values::possibly_empty_path_parser())]
    pub(super) client_certificate: Option<PathBuf>,
    /// The client key file
    #[arg(long, global = true, value_name = "FILE", value_parser = values::possibly_empty_path_parser())]
    pub(super) client_key: Option<PathBuf>,
    /// The name to expect in the server's certificate
    #[arg(long, global = true, value_name = "NAME")]
    pub(super) tls_server_name: Option<String>,
    /// Do not check the server's certificate
    #[arg(long, global = true, optional_boolean_flag())]
    pub(super) insecure_skip_tls_verify: Option<bool>,
    /// The time limit for each request; with 0, the whole read still ends after 10m [default: 30s]
    #[arg(long, global = true, value_name = "DURATION")]
    pub(super) request_timeout: Option<String>,
    /// Do not ask for compressed answers
    #[arg(long, global = true, boolean_flag())]
    pub(super) disable_compression: bool,
    /// Ignored: nothing is cached
    #[arg(long, global = true, value_name = "DIR", value_parser = values::possibly_empty_path_parser())]
    pub(super) cache_dir: Option<PathBuf>,
    /// How many objects to request at once, 0 for all; the default depends on the list
    #[arg(long, global = true, value_name = "N", allow_negative_numbers = true,
          value_parser = clap::value_parser!(u32).range(0..))]
    pub(super) chunk_size: Option<u32>,
    /// From 6 on, log requests to standard error, with credentials masked
    #[arg(
        short,
        long = "v",
        global = true,
        value_name = "LEVEL",
        default_value_t = 0,
        hide_default_value = true,
        allow_negative_numbers = true
    )]
    pub(super) verbosity: i32,
}
