//! The public API of all releases. `surface --pin` adds to it; never change or remove a line.

#![allow(dead_code, deprecated, unused_imports, clippy::all, clippy::pedantic)]

use kubectl_skew as k;

fn k() {
    let _: fn(&'static k::Error) -> Option<&'static str> = <k::Error>::advice;
    { fn has<T: Clone + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display>() {} has::<k::Error>(); }
    let _ = |it: k::FailOn| match it { k::FailOn::Severity { .. } | k::FailOn::Never { .. } => {} };
    let _: fn(k::Severity) -> k::FailOn = k::FailOn::Severity;
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::FailOn>(); }
    let _ = |it: k::Format| match it { k::Format::Table { .. } | k::Format::Wide { .. } | k::Format::Json { .. } | k::Format::Yaml { .. } | k::Format::Junit { .. } | k::Format::Sarif { .. } | k::Format::Markdown { .. } | k::Format::Csv { .. } | k::Format::Html { .. } | k::Format::Name { .. } | k::Format::Runbook { .. } => {} };
    let _: &[k::Format; 11] = &<k::Format>::ALL;
    let _: fn(k::Format) -> &'static str = <k::Format>::name;
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::str::FromStr>() {} has::<k::Format>(); }
    let _: fn(&'static k::Judgement, k::Format, &'static mut dyn std::io::Write) -> std::io::Result<()> = <k::Judgement>::write;
    let _: fn(&'static k::Judgement, k::Format, &'static k::Style, &'static mut dyn std::io::Write) -> std::io::Result<()> = <k::Judgement>::write_styled;
    let _: fn(&'static k::Judgement) -> &'static k::advice::Advice = <k::Judgement>::advice;
    let _: fn(&'static k::Judgement) -> Option<&'static str> = <k::Judgement>::reached;
    let _: fn(&'static k::Judgement) -> &'static [k::Risk] = <k::Judgement>::risks;
    let _: fn(&'static k::Judgement, usize) -> _ = <k::Judgement>::risks_at;
    let _: fn(&'static k::Judgement) -> &'static [k::risks::Unchecked] = <k::Judgement>::unchecked;
    let _: fn(&'static k::Judgement) -> Option<&'static k::report::AsRead> = <k::Judgement>::as_read;
    let _: fn(k::Judgement) -> k::Report = <k::Judgement>::into_report;
    { fn has<T: Clone + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::Judgement>(); }
    let _: fn(u16) -> k::Minor = <k::Minor>::new;
    let _: fn(k::Minor) -> u16 = <k::Minor>::number;
    let _: fn(k::Minor) -> k::Minor = <k::Minor>::next;
    let _: fn(k::Minor, u16) -> k::Minor = <k::Minor>::older_by;
    let _: fn(k::Minor, u16) -> k::Minor = <k::Minor>::newer_by;
    let _: fn(k::Minor, k::Minor) -> i32 = <k::Minor>::behind;
    let _: fn(k::Minor, k::Minor) -> u16 = <k::Minor>::distance;
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::fmt::Display + std::hash::Hash>() {} has::<k::Minor>(); }
    let _: fn() -> k::Options = <k::Options>::new;
    let _: fn(k::Options, k::Target) -> k::Options = <k::Options>::target;
    let _: fn(k::Options, bool) -> k::Options = <k::Options>::rollback;
    let _: fn(k::Options, bool) -> k::Options = <k::Options>::finish_nodes;
    let _: fn(k::Options, k::FailOn) -> k::Options = <k::Options>::fail_on;
    let _: fn(k::Options, bool) -> k::Options = <k::Options>::allow_incomplete;
    let _: fn(k::Options, bool) -> k::Options = <k::Options>::allow_reached;
    let _: fn(k::Options, bool) -> k::Options = <k::Options>::fail_on_risk;
    let _: fn(k::Options, bool) -> k::Options = <k::Options>::fail_on_skip;
    let _: fn(k::Options, bool) -> k::Options = <k::Options>::check_drains;
    let _: fn(k::Options, String) -> k::Options = <k::Options>::server_version;
    let _: fn(k::Options, String) -> k::Options = <k::Options>::pool_label;
    let _: fn(k::Options, &'static str) -> Result<k::Options, k::Error> = <k::Options>::policy;
    let _: fn(k::Options, &'static str) -> Result<k::Options, k::Error> = <k::Options>::assume;
    let _: fn(k::Options, &'static str) -> Result<k::Options, k::Error> = <k::Options>::exclude;
    let _: fn(k::Options, &'static str) -> Result<k::Options, k::Error> = <k::Options>::accept;
    let _: fn(k::policy::question::Question, k::policy::platforms::PolicyChoice, k::plan::PlanOptions) -> k::Options = <k::Options>::of_stages;
    { fn has<T: Clone + Default + Send + Sync + std::fmt::Debug>() {} has::<k::Options>(); }
    let _: fn(k::plan::steps::Direction, Vec<k::Step>, usize, usize, usize, usize, Vec<String>, Vec<String>, Vec<k::plan::steps::Remaining>, Option<k::plan::steps::Obstacle>, bool, Option<usize>, Vec<k::plan::steps::Alternative>, bool, bool) -> k::Plan = |direction, steps, hops, windows, node_rolls, kube_proxy_updates, optional, unplanned, remaining, obstacle, proved, lower_bound, alternatives, finish_nodes, whole_pools| k::Plan { direction, steps, hops, windows, node_rolls, kube_proxy_updates, optional, unplanned, remaining, obstacle, proved, lower_bound, alternatives, finish_nodes, whole_pools };
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::Plan>(); }
    let _: fn(k::report::Source, k::report::PolicyInForce, Option<k::inventory::platform::Detected>, Option<String>, Option<k::report::TargetAsked>, k::Verdict, Option<bool>, k::report::OutToday, k::report::Gate, k::report::ControlPlane, Option<k::report::ReadVersion>, Vec<k::Minor>, Vec<k::report::NodeRow>, Vec<k::report::StrayProxy>, Vec<k::report::PathHop>, Option<k::Plan>, Option<k::plan::steps::NoPlan>, Vec<k::report::FindingRow>, Vec<k::inventory::gap::Gap>, Vec<k::report::LaggingKubelet>, Vec<k::report::Assumed>, Vec<k::report::Excluded>, Vec<k::report::Accepted>) -> k::Report = |source, policy, platform, server_version, target, verdict, in_policy, out_today, gate, control_plane, kubectl, columns, nodes, stray_kube_proxies, path, plan, no_plan, findings, not_assessed, lagging_kubelets, assumed, excluded, accepted| k::Report { source, policy, platform, server_version, target, verdict, in_policy, out_today, gate, control_plane, kubectl, columns, nodes, stray_kube_proxies, path, plan, no_plan, findings, not_assessed, lagging_kubelets, assumed, excluded, accepted };
    let _: fn(&'static k::Report, &'static k::report::FindingRow) -> _ = <k::Report>::waivers_of;
    let _: fn(&'static k::Report, &'static k::report::FindingRow, &'static str) -> bool = <k::Report>::is_accepted_on;
    let _: fn(&'static k::Report) -> k::report::Gate = <k::Report>::default_gate;
    let _: fn(&'static k::Report) -> k::report::Summary = <k::Report>::summary;
    let _: fn(&'static k::Report) -> Vec<k::report::PoolRow> = <k::Report>::pools;
    { fn has<T: Clone + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::Report>(); }
    let _: fn(&'static k::Risk) -> &'static str = <k::Risk>::key;
    let _: fn(&'static k::Risk) -> &'static [String] = <k::Risk>::nodes;
    let _: fn(&'static k::Risk) -> &'static [String] = <k::Risk>::pools;
    let _: fn(&'static k::Risk) -> &'static [usize] = <k::Risk>::steps;
    let _: fn(&'static k::Risk) -> &'static [String] = <k::Risk>::citations;
    let _: fn(&'static k::Risk) -> bool = <k::Risk>::is_accepted;
    let _: fn(&'static k::Risk) -> bool = <k::Risk>::fails_gate;
    let _: fn(&'static k::Risk) -> bool = <k::Risk>::replaces_commands;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::Risk>(); }
    let _ = |it: k::Severity| match it { k::Severity::Info { .. } | k::Severity::Warning { .. } | k::Severity::Blocker { .. } => {} };
    let _: fn(k::Severity) -> &'static str = <k::Severity>::name;
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::Severity>(); }
    #[cfg(feature = "live")] let _: fn(Option<&'static str>, &'static k::Options) -> Result<k::Snapshot, k::Error> = <k::Snapshot>::from_context;
    let _: fn(std::vec::IntoIter<String>, &'static k::Options) -> Result<k::Snapshot, k::Error> = <k::Snapshot>::from_paths;
    let _: fn(std::fs::File, &'static k::Options) -> Result<k::Snapshot, k::Error> = <k::Snapshot>::from_reader;
    let _: fn(&'static k::Snapshot) -> &'static [String] = <k::Snapshot>::warnings;
    let _: fn(k::inventory::observed::Observed, k::report::Source, &'static k::Options) -> k::Snapshot = <k::Snapshot>::from_observed;
    { fn has<T: Clone + Send + Sync + std::fmt::Debug>() {} has::<k::Snapshot>(); }
    let _: fn(usize, Option<usize>, k::StepKind, k::Minor, k::Minor, k::plan::names::Names, Vec<k::plan::steps::StepPool>, k::plan::names::Names, Option<k::inventory::component::Component>, Vec<k::inventory::Workload>, bool, k::plan::steps::Reason, Vec<k::plan::steps::StepNote>, Vec<k::plan::steps::Command>, Option<k::plan::steps::GoingBack>) -> k::Step = |number, window, kind, from, to, nodes, pools, kube_proxy_of, component, workloads, drain, reason, notes, commands, going_back| k::Step { number, window, kind, from, to, nodes, pools, kube_proxy_of, component, workloads, drain, reason, notes, commands, going_back };
    let _: fn(k::StepKind, k::Minor, k::Minor, k::plan::steps::Reason) -> k::Step = <k::Step>::new;
    let _: fn(&'static k::Step) -> Option<&'static k::inventory::Workload> = <k::Step>::workload;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::Step>(); }
    let _ = |it: k::StepKind| match it { k::StepKind::Hop { .. } | k::StepKind::Kubelets { .. } | k::StepKind::KubeProxy { .. } | k::StepKind::ControlPlane { .. } | k::StepKind::Emulation { .. } => {} };
    let _: fn(k::StepKind) -> &'static str = <k::StepKind>::name;
    let _: fn(k::StepKind) -> bool = <k::StepKind>::moves_apiservers;
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::StepKind>(); }
    let _: fn(Option<usize>, Option<usize>, bool, bool, Option<bool>, bool, bool, Option<k::render::SortBy>, Option<k::render::GroupBy>, Option<k::inventory::selector::Selector>, bool, Option<k::render::View>, bool, String) -> k::Style = |width, height, color, utf8, fold, no_headers, quiet, sort_by, group_by, selector, only_problems, view, details, reading_flags| k::Style { width, height, color, utf8, fold, no_headers, quiet, sort_by, group_by, selector, only_problems, view, details, reading_flags };
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::Style>(); }
    let _ = |it: k::Target| match it { k::Target::Minor { .. } | k::Target::Patch { .. } | k::Target::Build { .. } | k::Target::Next { .. } | k::Target::Plus { .. } => {} };
    let _: fn(k::Minor) -> k::Target = k::Target::Minor;
    let _: fn(k::inventory::version::Version) -> k::Target = k::Target::Patch;
    let _: fn(k::inventory::version::Version, String) -> k::Target = |version, suffix| k::Target::Build { version, suffix };
    let _: fn(u16) -> k::Target = k::Target::Plus;
    let _: fn(&'static k::Target, Option<k::policy::apiservers::Apiservers>) -> Result<(), k::policy::question::TargetError> = <k::Target>::check_reach;
    let _: fn(&'static k::Target) -> Result<(), k::policy::question::TargetError> = <k::Target>::check_rollback;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::str::FromStr>() {} has::<k::Target>(); }
    let _ = |it: k::Verdict| match it { k::Verdict::Blocked { .. } | k::Verdict::Unknown { .. } | k::Verdict::Ready { .. } => {} };
    let _: fn(k::Verdict) -> &'static str = <k::Verdict>::name;
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display>() {} has::<k::Verdict>(); }
    let _: fn(k::Snapshot, &'static k::Options) -> Result<k::Judgement, k::Error> = k::judge;
    let _: fn(k::inventory::Inventory, k::report::Source, &'static k::Options, &'static [k::Step]) -> Result<k::Judgement, k::Error> = k::judge_inventory;
}

fn advice() {
    use k::advice as _;
    let _: fn(&'static k::advice::Advice) -> Option<&'static str> = <k::advice::Advice>::platform;
    let _: fn(&'static k::advice::Advice) -> &'static [k::advice::Variable] = <k::advice::Advice>::variables;
    let _: fn(&'static k::advice::Advice) -> &'static [k::advice::Task] = <k::advice::Advice>::before;
    let _: fn(&'static k::advice::Advice) -> &'static [k::advice::StepAdvice] = <k::advice::Advice>::steps;
    let _: fn(&'static k::advice::Advice, usize) -> Option<&'static k::advice::StepAdvice> = <k::advice::Advice>::step;
    let _: fn(&'static k::advice::Advice) -> &'static [k::advice::Task] = <k::advice::Advice>::afterwards;
    let _: fn(&'static k::advice::Advice) -> &'static [String] = <k::advice::Advice>::left_behind;
    let _: fn(&'static k::advice::Advice) -> Option<&'static k::policy::rollback::offers::Offer> = <k::advice::Advice>::offer;
    let _: fn(&'static k::advice::Advice) -> bool = <k::advice::Advice>::is_refused_rollback;
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::advice::Advice>(); }
    let _ = |it: k::advice::Part| match it { k::advice::Part::Instruction { .. } | k::advice::Part::Block { .. } => {} _ => {} };
    let _: fn(Vec<String>) -> k::advice::Part = k::advice::Part::Instruction;
    let _: fn(String) -> k::advice::Part = k::advice::Part::Block;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::advice::Part>(); }
    let _: fn(&'static k::advice::PoolMove) -> Option<&'static str> = <k::advice::PoolMove>::name;
    let _: fn(&'static k::advice::PoolMove) -> usize = <k::advice::PoolMove>::nodes;
    let _: fn(&'static k::advice::PoolMove) -> usize = <k::advice::PoolMove>::of;
    let _: fn(&'static k::advice::PoolMove) -> k::Minor = <k::advice::PoolMove>::from;
    let _: fn(&'static k::advice::PoolMove) -> k::Minor = <k::advice::PoolMove>::lowest;
    let _: fn(&'static k::advice::PoolMove) -> k::Minor = <k::advice::PoolMove>::highest;
    let _: fn(&'static k::advice::PoolMove) -> k::Minor = <k::advice::PoolMove>::to;
    let _: fn(&'static k::advice::PoolMove) -> &'static k::plan::steps::Reason = <k::advice::PoolMove>::reason;
    let _: fn(&'static k::advice::PoolMove) -> Option<k::Minor> = <k::advice::PoolMove>::needed_before;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::advice::PoolMove>(); }
    let _: fn(&'static k::advice::Replaced) -> usize = <k::advice::Replaced>::nodes;
    let _: fn(&'static k::advice::Replaced) -> &'static [k::plan::steps::StepPool] = <k::advice::Replaced>::pools;
    let _: fn(&'static k::advice::Replaced) -> bool = <k::advice::Replaced>::is_in_place;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::advice::Replaced>(); }
    let _: fn(&'static k::advice::StepAdvice) -> &'static [k::advice::PoolMove] = <k::advice::StepAdvice>::pools;
    let _: fn(&'static k::advice::StepAdvice) -> Option<&'static k::advice::Replaced> = <k::advice::StepAdvice>::replaced;
    let _: fn(&'static k::advice::StepAdvice) -> bool = <k::advice::StepAdvice>::is_final;
    let _: fn(&'static k::advice::StepAdvice) -> Option<usize> = <k::advice::StepAdvice>::part_of;
    let _: fn(&'static k::advice::StepAdvice) -> &'static [k::advice::Task] = <k::advice::StepAdvice>::tasks;
    let _: fn(&'static k::advice::StepAdvice) -> Vec<k::plan::steps::Command> = <k::advice::StepAdvice>::commands;
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::advice::StepAdvice>(); }
    let _ = |it: k::advice::Subject| match it { k::advice::Subject::Cluster { .. } | k::advice::Subject::ControlPlane { .. } | k::advice::Subject::Node { .. } | k::advice::Subject::Pool { .. } | k::advice::Subject::Workload { .. } | k::advice::Subject::Component { .. } | k::advice::Subject::Fargate { .. } => {} _ => {} };
    let _: fn(String) -> k::advice::Subject = k::advice::Subject::Node;
    let _: fn(String) -> k::advice::Subject = k::advice::Subject::Workload;
    let _: fn(&'static str) -> k::advice::Subject = k::advice::Subject::Component;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::advice::Subject>(); }
    let _: fn(&'static k::advice::Task) -> &'static k::advice::Subject = <k::advice::Task>::subject;
    let _: fn(&'static k::advice::Task) -> Option<&'static k::advice::PoolMove> = <k::advice::Task>::moves;
    let _: fn(&'static k::advice::Task) -> Option<&'static str> = <k::advice::Task>::pool;
    let _: fn(&'static k::advice::Task) -> &'static [k::advice::Part] = <k::advice::Task>::parts;
    let _: fn(&'static k::advice::Task) -> &'static str = <k::advice::Task>::source;
    let _: fn(&'static k::advice::Task) -> k::advice::Tested = <k::advice::Task>::tested;
    let _: fn(&'static k::advice::Task) -> Vec<k::plan::steps::Command> = <k::advice::Task>::commands;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::advice::Task>(); }
    let _ = |it: k::advice::Tested| match it { k::advice::Tested::Rehearsal { .. } | k::advice::Tested::Shell { .. } | k::advice::Tested::Text { .. } => {} _ => {} };
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::advice::Tested>(); }
    let _: fn(&'static k::advice::Variable) -> &'static str = <k::advice::Variable>::name;
    let _: fn(&'static k::advice::Variable) -> &'static str = <k::advice::Variable>::meaning;
    let _: fn(&'static k::advice::Variable) -> Option<&'static str> = <k::advice::Variable>::unsafe_name;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::advice::Variable>(); }
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::advice::Tested>(); }
}

fn cli() {
    use k::cli as _;
    let _: fn(bool, &'static [&'static str]) -> String = k::cli::flag_tables;
    let _: fn(std::vec::IntoIter<std::ffi::OsString>) -> std::process::ExitCode = k::cli::main;
}

fn collect() {
    use k::collect as _;
    let _: fn(&'static str) -> Option<Vec<String>> = k::collect::context_names;
}

#[cfg(feature = "live")]
fn collect_connect() {
    use k::collect::connect as _;
    let _ = |it: k::collect::connect::ConnectError| match it { k::collect::connect::ConnectError::Kubeconfig { .. } | k::collect::connect::ConnectError::Settings { .. } | k::collect::connect::ConnectError::Address { .. } | k::collect::connect::ConnectError::Timeout { .. } | k::collect::connect::ConnectError::Proxy { .. } | k::collect::connect::ConnectError::Credentials { .. } | k::collect::connect::ConnectError::Tls { .. } | k::collect::connect::ConnectError::Header { .. } | k::collect::connect::ConnectError::Runtime { .. } | k::collect::connect::ConnectError::Unreachable { .. } | k::collect::connect::ConnectError::Unauthorized { .. } | k::collect::connect::ConnectError::Interrupted { .. } => {} };
    let _: fn(_) -> k::collect::connect::ConnectError = k::collect::connect::ConnectError::Kubeconfig;
    let _: fn(_) -> k::collect::connect::ConnectError = k::collect::connect::ConnectError::Settings;
    let _: fn(_) -> k::collect::connect::ConnectError = k::collect::connect::ConnectError::Address;
    let _: fn(_) -> k::collect::connect::ConnectError = k::collect::connect::ConnectError::Timeout;
    let _: fn(_) -> k::collect::connect::ConnectError = k::collect::connect::ConnectError::Proxy;
    let _: fn(_) -> k::collect::connect::ConnectError = k::collect::connect::ConnectError::Credentials;
    let _: fn(_) -> k::collect::connect::ConnectError = k::collect::connect::ConnectError::Tls;
    let _: fn(&'static str) -> k::collect::connect::ConnectError = k::collect::connect::ConnectError::Header;
    let _: fn(std::io::Error) -> k::collect::connect::ConnectError = k::collect::connect::ConnectError::Runtime;
    let _: fn(String, _) -> k::collect::connect::ConnectError = |server, source| k::collect::connect::ConnectError::Unreachable { server, source };
    let _: fn(String, _) -> k::collect::connect::ConnectError = |server, source| k::collect::connect::ConnectError::Unauthorized { server, source };
    let _: fn(&'static k::collect::connect::ConnectError) -> k::collect::connect::ConnectErrorKind = <k::collect::connect::ConnectError>::kind;
    let _: fn(&'static k::collect::connect::ConnectError) -> Option<String> = <k::collect::connect::ConnectError>::hint;
    { fn has<T: Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display>() {} has::<k::collect::connect::ConnectError>(); }
    let _ = |it: k::collect::connect::ConnectErrorKind| match it { k::collect::connect::ConnectErrorKind::Config { .. } | k::collect::connect::ConnectErrorKind::Unreachable { .. } | k::collect::connect::ConnectErrorKind::Unauthorized { .. } | k::collect::connect::ConnectErrorKind::Interrupted { .. } => {} };
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::collect::connect::ConnectErrorKind>(); }
    let _: fn(Option<std::path::PathBuf>, Option<String>, Option<String>, Option<String>, Option<String>, Option<String>, Option<String>, Vec<String>, Option<String>, Vec<String>, Option<std::path::PathBuf>, Option<std::path::PathBuf>, Option<std::path::PathBuf>, Option<String>, Option<bool>, Option<String>, bool, i32, bool, k::collect::connect::Shared) -> k::collect::connect::ConnectOptions = |kubeconfig, context, cluster, user, server, token, impersonate, impersonate_groups, impersonate_uid, impersonate_extra, certificate_authority, client_certificate, client_key, tls_server_name, insecure_skip_tls_verify, request_timeout, disable_compression, verbosity, stdin_taken, shared| k::collect::connect::ConnectOptions { kubeconfig, context, cluster, user, server, token, impersonate, impersonate_groups, impersonate_uid, impersonate_extra, certificate_authority, client_certificate, client_key, tls_server_name, insecure_skip_tls_verify, request_timeout, disable_compression, verbosity, stdin_taken, shared };
    { fn has<T: Clone + Default + Send + Sync + std::fmt::Debug>() {} has::<k::collect::connect::ConnectOptions>(); }
    let _: fn(&'static k::collect::connect::ConnectOptions) -> Result<k::collect::connect::Connection, k::collect::connect::ConnectError> = <k::collect::connect::Connection>::open;
    let _: fn(&'static k::collect::connect::ConnectOptions, std::sync::Arc<k::collect::connect::Console>) -> Result<k::collect::connect::Connection, k::collect::connect::ConnectError> = <k::collect::connect::Connection>::open_with;
    let _: fn(&'static k::collect::connect::Connection) -> Option<&'static str> = <k::collect::connect::Connection>::context;
    let _: fn(&'static k::collect::connect::Connection) -> String = <k::collect::connect::Connection>::api_server;
    { fn has<T: Send + Sync>() {} has::<k::collect::connect::Connection>(); }
    let _: fn(i32) -> k::collect::connect::Console = <k::collect::connect::Console>::stderr;
    let _: fn(i32, Box<dyn std::io::Write + Send>) -> k::collect::connect::Console = <k::collect::connect::Console>::to;
    { fn has<T: Send + Sync>() {} has::<k::collect::connect::Console>(); }
    let _: fn(Option<&'static std::path::Path>, std::time::Duration) -> Result<k::collect::connect::Contexts, k::collect::connect::ConnectError> = <k::collect::connect::Contexts>::read;
    let _: fn(&'static k::collect::connect::Contexts) -> _ = <k::collect::connect::Contexts>::names;
    let _: fn(&'static k::collect::connect::Contexts, &'static str) -> Option<_> = <k::collect::connect::Contexts>::cluster_of;
    let _: fn(&'static k::collect::connect::Contexts, &'static k::collect::connect::ConnectOptions, &'static str) -> k::collect::connect::ConnectOptions = <k::collect::connect::Contexts>::options;
    { fn has<T: Send + Sync + std::fmt::Debug>() {} has::<k::collect::connect::Contexts>(); }
    { fn has<T: Clone + Default + Send + Sync + std::fmt::Debug>() {} has::<k::collect::connect::Shared>(); }
}

fn collect_dump() {
    use k::collect::dump as _;
    let _: fn(std::sync::Arc<str>, u64, u64) -> k::collect::dump::At = |file, line, column| k::collect::dump::At { file, line, column };
    { fn has<T: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::fmt::Display>() {} has::<k::collect::dump::At>(); }
    let _ = |it: k::collect::dump::DumpError| match it { k::collect::dump::DumpError::Unreadable { .. } | k::collect::dump::DumpError::Broken { .. } | k::collect::dump::DumpError::NoFile { .. } | k::collect::dump::DumpError::Empty { .. } | k::collect::dump::DumpError::NotObjects { .. } | k::collect::dump::DumpError::Syntax { .. } | k::collect::dump::DumpError::Cut { .. } | k::collect::dump::DumpError::TooLarge { .. } | k::collect::dump::DumpError::Endless { .. } | k::collect::dump::DumpError::Packed { .. } | k::collect::dump::DumpError::StdinTwice { .. } | k::collect::dump::DumpError::Ambiguous { .. } | k::collect::dump::DumpError::TwoObjects { .. } | k::collect::dump::DumpError::TwoClusters { .. } | k::collect::dump::DumpError::TwoSnapshots { .. } | k::collect::dump::DumpError::TooMany { .. } | k::collect::dump::DumpError::NoObjects { .. } => {} };
    let _: fn(String, std::io::Error) -> k::collect::dump::DumpError = |file, source| k::collect::dump::DumpError::Unreadable { file, source };
    let _: fn(String, u64, std::io::Error) -> k::collect::dump::DumpError = |file, line, source| k::collect::dump::DumpError::Broken { file, line, source };
    let _: fn(String) -> k::collect::dump::DumpError = |directory| k::collect::dump::DumpError::NoFile { directory };
    let _: fn(String) -> k::collect::dump::DumpError = |file| k::collect::dump::DumpError::Empty { file };
    let _: fn(k::collect::dump::At, &'static str) -> k::collect::dump::DumpError = |at, found| k::collect::dump::DumpError::NotObjects { at, found };
    let _: fn(k::collect::dump::At, String, String) -> k::collect::dump::DumpError = |at, expected, found| k::collect::dump::DumpError::Syntax { at, expected, found };
    let _: fn(k::collect::dump::At, String) -> k::collect::dump::DumpError = |at, inside| k::collect::dump::DumpError::Cut { at, inside };
    let _: fn(k::collect::dump::At, usize) -> k::collect::dump::DumpError = |at, limit| k::collect::dump::DumpError::TooLarge { at, limit };
    let _: fn(String, u64) -> k::collect::dump::DumpError = |file, ratio| k::collect::dump::DumpError::Endless { file, ratio };
    let _: fn(String, &'static str) -> k::collect::dump::DumpError = |file, packing| k::collect::dump::DumpError::Packed { file, packing };
    let _: fn(String, k::collect::dump::At, k::collect::dump::At) -> k::collect::dump::DumpError = |object, first, second| k::collect::dump::DumpError::Ambiguous { object, first, second };
    let _: fn(String, k::collect::dump::At, k::collect::dump::At) -> k::collect::dump::DumpError = |object, first, second| k::collect::dump::DumpError::TwoObjects { object, first, second };
    let _: fn(String, String, String, String, String) -> k::collect::dump::DumpError = |sign, first, second, alone_first, alone_second| k::collect::dump::DumpError::TwoClusters { sign, first, second, alone_first, alone_second };
    let _: fn(k::collect::dump::At, k::collect::dump::At) -> k::collect::dump::DumpError = |first, second| k::collect::dump::DumpError::TwoSnapshots { first, second };
    let _: fn(usize, usize, usize) -> k::collect::dump::DumpError = |nodes, pods, limit| k::collect::dump::DumpError::TooMany { nodes, pods, limit };
    let _: fn(String, Vec<String>) -> k::collect::dump::DumpError = |files, notes| k::collect::dump::DumpError::NoObjects { files, notes };
    { fn has<T: Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display>() {} has::<k::collect::dump::DumpError>(); }
    let _: fn(Vec<k::collect::dump::Input>, Option<String>, k::inventory::labels::Wanted, Option<String>) -> k::collect::dump::DumpRequest = |inputs, hosted, wanted, server_version| k::collect::dump::DumpRequest { inputs, hosted, wanted, server_version };
    { fn has<T: Clone + Send + Sync + std::fmt::Debug>() {} has::<k::collect::dump::DumpRequest>(); }
    let _: fn(Vec<String>, usize, Option<jiff::Timestamp>, Vec<k::report::Location>, Vec<String>) -> k::collect::dump::DumpSource = |files, skipped, captured_at, places, warnings| k::collect::dump::DumpSource { files, skipped, captured_at, places, warnings };
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::collect::dump::DumpSource>(); }
    let _ = |it: k::collect::dump::Input| match it { k::collect::dump::Input::Stdin { .. } | k::collect::dump::Input::Path { .. } | k::collect::dump::Input::Bytes { .. } => {} };
    let _: fn(std::path::PathBuf) -> k::collect::dump::Input = k::collect::dump::Input::Path;
    let _: fn(String, &'static [u8]) -> k::collect::dump::Input = |name, bytes| k::collect::dump::Input::Bytes { name, bytes };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::collect::dump::Input>(); }
    let _: fn(&'static k::collect::dump::DumpRequest) -> Result<(k::inventory::observed::Observed, k::collect::dump::DumpSource), k::collect::dump::DumpError> = k::collect::dump::observe;
    let _: fn(&'static k::collect::dump::DumpRequest, Box<dyn std::io::Read>, u64) -> Result<(k::inventory::observed::Observed, k::collect::dump::DumpSource), k::collect::dump::DumpError> = k::collect::dump::observe_from;
}

#[cfg(feature = "live")]
fn collect_live() {
    use k::collect::live as _;
    let _: fn(k::collect::connect::ConnectOptions, k::collect::live::LiveRequest, k::collect::connect::Console) -> k::collect::live::Follower = <k::collect::live::Follower>::new;
    let _: fn(&'static mut k::collect::live::Follower) -> Result<k::collect::update::Update<(k::inventory::observed::Observed, k::collect::live::LiveSource)>, k::collect::connect::ConnectError> = <k::collect::live::Follower>::update;
    { fn has<T: Send + Sync>() {} has::<k::collect::live::Follower>(); }
    let _: fn(Option<String>, Option<u32>, k::inventory::labels::Wanted, Option<String>, Option<String>) -> k::collect::live::LiveRequest = |hosted, chunk_size, wanted, kubectl_version, server_version| k::collect::live::LiveRequest { hosted, chunk_size, wanted, kubectl_version, server_version };
    { fn has<T: Clone + Send + Sync + std::fmt::Debug>() {} has::<k::collect::live::LiveRequest>(); }
    let _: fn(Option<String>, String, String, bool) -> k::collect::live::LiveSource = |context, api_server, kubectl_flags, nodes_out_of_reach| k::collect::live::LiveSource { context, api_server, kubectl_flags, nodes_out_of_reach };
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::collect::live::LiveSource>(); }
    let _: fn(&'static k::collect::connect::Connection, &'static k::collect::live::LiveRequest) -> Result<(k::inventory::observed::Observed, k::collect::live::LiveSource), k::collect::connect::ConnectError> = k::collect::live::observe;
}

fn collect_location() {
    use k::collect::location as _;
    use k::collect::location::Location as _;
}

fn collect_save() {
    use k::collect::save as _;
    let _: fn(&'static k::inventory::observed::Observed, bool, &'static mut dyn std::io::Write) -> std::io::Result<()> = k::collect::save::save;
}

fn collect_update() {
    use k::collect::update as _;
    let _ = |it: k::collect::update::Update<u8>| match it { k::collect::update::Update::Changed { .. } | k::collect::update::Update::Unchanged { .. } | k::collect::update::Update::Polling { .. } | k::collect::update::Update::Stale { .. } => {} };
    let _: fn(u8, std::time::Instant) -> k::collect::update::Update<u8> = k::collect::update::Update::Changed;
    let _: fn(std::time::Instant) -> k::collect::update::Update<u8> = k::collect::update::Update::Unchanged;
    let _: fn(String) -> k::collect::update::Update<u8> = k::collect::update::Update::Polling;
    let _: fn(String) -> k::collect::update::Update<u8> = k::collect::update::Update::Stale;
    let _: fn(k::collect::update::Update<u8>, fn(u8) -> u8) -> k::collect::update::Update<u8> = <k::collect::update::Update<u8>>::map;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::collect::update::Update<u8>>(); }
}

fn collect_wire() {
    use k::collect::wire as _;
    let _: fn(Option<k::inventory::observed::ObservedLease>, Option<jiff::Timestamp>) -> k::collect::wire::SeenLease = |identity, renewed| k::collect::wire::SeenLease { identity, renewed };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::collect::wire::SeenLease>(); }
    let _: fn(k::inventory::observed::ObservedNode, Option<jiff::Timestamp>) -> k::collect::wire::SeenNode = |node, heartbeat| k::collect::wire::SeenNode { node, heartbeat };
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::collect::wire::SeenNode>(); }
    let _ = |it: k::collect::wire::SeenPod| match it { k::collect::wire::SeenPod::Elsewhere { .. } | k::collect::wire::SeenPod::PassedOver { .. } | k::collect::wire::SeenPod::Kept { .. } => {} };
    let _: fn(k::inventory::observed::Meta) -> k::collect::wire::SeenPod = k::collect::wire::SeenPod::PassedOver;
    let _: fn(k::inventory::observed::ObservedPod) -> k::collect::wire::SeenPod = k::collect::wire::SeenPod::Kept;
    let _: fn(k::collect::wire::SeenPod) -> Option<k::inventory::observed::ObservedPod> = <k::collect::wire::SeenPod>::kept;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::collect::wire::SeenPod>(); }
    let _: fn(&'static dyn std::fmt::Display) -> Box<k::inventory::read_gap::UnreadableObject> = k::collect::wire::undecodable;
}

fn collect_wire_event() {
    use k::collect::wire::event as _;
    let _ = |it: k::collect::wire::event::Change| match it { k::collect::wire::event::Change::Written { .. } | k::collect::wire::event::Change::Deleted { .. } | k::collect::wire::event::Change::Bookmark { .. } => {} };
    let _: fn(String, k::collect::wire::event::Object) -> k::collect::wire::event::Change = k::collect::wire::event::Change::Written;
    let _: fn(String) -> k::collect::wire::event::Change = k::collect::wire::event::Change::Deleted;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::collect::wire::event::Change>(); }
    let _: fn(k::collect::wire::event::Change, String) -> k::collect::wire::event::Event = |change, version| k::collect::wire::event::Event { change, version };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::collect::wire::event::Event>(); }
    let _ = |it: k::collect::wire::event::EventError| match it { k::collect::wire::event::EventError::Ended { .. } | k::collect::wire::event::EventError::Invalid { .. } => {} };
    let _: fn(Option<String>) -> k::collect::wire::event::EventError = k::collect::wire::event::EventError::Ended;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::collect::wire::event::EventError>(); }
    let _: fn(bool) -> k::collect::wire::event::EventReader = <k::collect::wire::event::EventReader>::new;
    let _: fn(&'static mut k::collect::wire::event::EventReader, &'static [u8]) = <k::collect::wire::event::EventReader>::push;
    let _: fn(&'static k::collect::wire::event::EventReader) -> bool = <k::collect::wire::event::EventReader>::is_empty;
    let _: fn(&'static mut k::collect::wire::event::EventReader) -> Result<Option<k::collect::wire::event::Event>, k::collect::wire::event::EventError> = <k::collect::wire::event::EventReader>::event;
    { fn has<T: Send + Sync + std::fmt::Debug>() {} has::<k::collect::wire::event::EventReader>(); }
    let _ = |it: k::collect::wire::event::Object| match it { k::collect::wire::event::Object::Protobuf { .. } | k::collect::wire::event::Object::Json { .. } => {} };
    let _: fn(bytes::Bytes) -> k::collect::wire::event::Object = k::collect::wire::event::Object::Protobuf;
    let _: fn(String) -> k::collect::wire::event::Object = k::collect::wire::event::Object::Json;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::collect::wire::event::Object>(); }
}

fn collect_wire_json() {
    use k::collect::wire::json as _;
    let _: fn(Option<String>, Option<String>, Option<String>, Option<String>) -> k::collect::wire::json::ListHead = |kind, api_version, next, resource_version| k::collect::wire::json::ListHead { kind, api_version, next, resource_version };
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::collect::wire::json::ListHead>(); }
    let _ = |it: k::collect::wire::json::Parts<'static>| { let _: &Option<String> = &it.kind; };
    let _ = |it: k::collect::wire::json::Parts<'static>| { let _: &Option<String> = &it.api_version; };
    let _ = |it: k::collect::wire::json::Parts<'static>| { let _: &Option<&'static _> = &it.server_version; };
    let _ = |it: k::collect::wire::json::Parts<'static>| { let _: &bool = &it.has_client_version; };
    let _: fn(&'static str) -> Result<k::collect::wire::json::Parts<'static>, serde_json::Error> = <k::collect::wire::json::Parts<'static>>::of;
    let _: fn(&'static k::collect::wire::json::Parts<'static>) -> bool = <k::collect::wire::json::Parts<'static>>::is_version;
    let _: fn(&'static k::collect::wire::json::Parts<'static>) -> bool = <k::collect::wire::json::Parts<'static>>::is_list;
    let _: fn(&'static k::collect::wire::json::Parts<'static>) -> Option<&'static str> = <k::collect::wire::json::Parts<'static>>::info_version;
    let _: fn(&'static k::collect::wire::json::Parts<'static>) -> Option<String> = <k::collect::wire::json::Parts<'static>>::message;
    let _: fn(&'static k::collect::wire::json::Parts<'static>) -> bool = <k::collect::wire::json::Parts<'static>>::looks_like_node;
    let _: fn(&'static k::collect::wire::json::Parts<'static>) -> bool = <k::collect::wire::json::Parts<'static>>::looks_like_pod;
    let _: fn(&'static k::collect::wire::json::Parts<'static>) -> _ = <k::collect::wire::json::Parts<'static>>::members;
    { fn has<T: Clone + Default + Send + Sync + std::fmt::Debug>() {} has::<k::collect::wire::json::Parts<'static>>(); }
    let _: fn(Option<String>, Option<String>) -> k::collect::wire::json::Refusal = |message, reason| k::collect::wire::json::Refusal { message, reason };
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::collect::wire::json::Refusal>(); }
    let _: fn(&'static str) -> Result<Option<k::inventory::observed::ObservedLease>, Box<k::inventory::read_gap::UnreadableObject>> = k::collect::wire::json::lease;
    let _: fn(&'static [u8], fn(&str)) -> Result<k::collect::wire::json::ListHead, serde_json::Error> = k::collect::wire::json::list;
    let _: fn(&'static str, &'static k::inventory::labels::Wanted) -> Result<k::inventory::observed::ObservedNode, Box<k::inventory::read_gap::UnreadableObject>> = k::collect::wire::json::node;
    let _: fn(&'static str) -> Result<k::inventory::observed::ObservedOperator, Box<k::inventory::read_gap::UnreadableObject>> = k::collect::wire::json::operator;
    let _: fn(&'static str, &'static k::inventory::labels::Wanted, Option<&'static str>) -> Result<k::collect::wire::SeenPod, Box<k::inventory::read_gap::UnreadableObject>> = k::collect::wire::json::pod;
    let _: fn(&'static [u8]) -> Option<k::collect::wire::json::Refusal> = k::collect::wire::json::refusal;
    let _: fn(&'static str) -> Result<Option<k::inventory::observed::VersionAnswer>, serde_json::Error> = k::collect::wire::json::version;
}

fn collect_wire_proto() {
    use k::collect::wire::proto as _;
    let _: fn(bytes::Bytes) -> Result<Option<k::inventory::observed::ObservedLease>, Box<k::inventory::read_gap::UnreadableObject>> = k::collect::wire::proto::lease;
    let _: fn(bytes::Bytes) -> Result<(Option<String>, Option<String>), _> = k::collect::wire::proto::list_meta;
    let _: fn(bytes::Bytes, &'static k::inventory::labels::Wanted) -> Result<k::inventory::observed::ObservedNode, Box<k::inventory::read_gap::UnreadableObject>> = k::collect::wire::proto::node;
    let _: fn(bytes::Bytes, &'static k::inventory::labels::Wanted, Option<&'static str>) -> Result<k::collect::wire::SeenPod, Box<k::inventory::read_gap::UnreadableObject>> = k::collect::wire::proto::pod;
    let _: fn(&'static [u8]) -> Option<(Option<String>, Option<String>)> = k::collect::wire::proto::refusal;
}

fn collect_wire_proto_list() {
    use k::collect::wire::proto::list as _;
    let _ = |it: k::collect::wire::proto::list::BrokenList| match it { k::collect::wire::proto::list::BrokenList::Magic { .. } | k::collect::wire::proto::list::BrokenList::Encoding { .. } | k::collect::wire::proto::list::BrokenList::Cut { .. } => {} };
    let _: fn(u64) -> k::collect::wire::proto::list::BrokenList = k::collect::wire::proto::list::BrokenList::Encoding;
    let _: fn(u64) -> k::collect::wire::proto::list::BrokenList = k::collect::wire::proto::list::BrokenList::Cut;
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display>() {} has::<k::collect::wire::proto::list::BrokenList>(); }
    let _: fn(&'static mut k::collect::wire::proto::list::ListReader, &'static [u8]) = <k::collect::wire::proto::list::ListReader>::push;
    let _: fn(&'static mut k::collect::wire::proto::list::ListReader) -> Result<Option<k::collect::wire::proto::list::Part>, k::collect::wire::proto::list::BrokenList> = <k::collect::wire::proto::list::ListReader>::part;
    let _: fn(&'static k::collect::wire::proto::list::ListReader) -> Result<(), k::collect::wire::proto::list::BrokenList> = <k::collect::wire::proto::list::ListReader>::finish;
    { fn has<T: Default + Send + Sync + std::fmt::Debug>() {} has::<k::collect::wire::proto::list::ListReader>(); }
    let _: &&'static [u8; 4] = &k::collect::wire::proto::list::MAGIC;
    let _ = |it: k::collect::wire::proto::list::Part| match it { k::collect::wire::proto::list::Part::Kind { .. } | k::collect::wire::proto::list::Part::Meta { .. } | k::collect::wire::proto::list::Part::Item { .. } => {} };
    let _: fn(bytes::Bytes) -> k::collect::wire::proto::list::Part = k::collect::wire::proto::list::Part::Kind;
    let _: fn(bytes::Bytes) -> k::collect::wire::proto::list::Part = k::collect::wire::proto::list::Part::Meta;
    let _: fn(bytes::Bytes) -> k::collect::wire::proto::list::Part = k::collect::wire::proto::list::Part::Item;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::collect::wire::proto::list::Part>(); }
}

fn collect_wire_table() {
    use k::collect::wire::table as _;
    let _ = |it: k::collect::wire::table::NoTable| match it { k::collect::wire::table::NoTable::Json { .. } | k::collect::wire::table::NoTable::Incomplete { .. } | k::collect::wire::table::NoTable::Column { .. } | k::collect::wire::table::NoTable::Nameless { .. } => {} };
    let _: fn(serde_json::Error) -> k::collect::wire::table::NoTable = k::collect::wire::table::NoTable::Json;
    let _: fn(&'static str) -> k::collect::wire::table::NoTable = k::collect::wire::table::NoTable::Column;
    { fn has<T: Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display>() {} has::<k::collect::wire::table::NoTable>(); }
    let _: fn(&'static mut k::collect::wire::table::TableReader, &'static [u8], fn(&str, Option<&str>)) -> Result<Option<String>, k::collect::wire::table::NoTable> = <k::collect::wire::table::TableReader>::push;
    let _: fn(k::collect::wire::table::TableReader) -> Result<(), k::collect::wire::table::NoTable> = <k::collect::wire::table::TableReader>::finish;
    { fn has<T: Default + Send + Sync>() {} has::<k::collect::wire::table::TableReader>(); }
}

fn inventory() {
    use k::inventory as _;
    let _: fn(k::inventory::BindingKind, Option<k::Minor>) -> k::inventory::Binding = |kind, apiserver| k::inventory::Binding { kind, apiserver };
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::inventory::Binding>(); }
    let _ = |it: k::inventory::BindingKind| match it { k::inventory::BindingKind::OneBinary { .. } | k::inventory::BindingKind::KopsMachine { .. } | k::inventory::BindingKind::ClusterApiMachine { .. } => {} };
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::inventory::BindingKind>(); }
    let _: fn(k::inventory::component::Component, String, Option<String>, Option<k::inventory::version::Version>, Option<k::Minor>, k::inventory::InstanceSource, Option<String>, bool) -> k::inventory::Instance = |component, name, node, version, emulated, from, image, judged| k::inventory::Instance { component, name, node, version, emulated, from, image, judged };
    let _: fn(&'static k::inventory::Instance) -> Option<k::Minor> = <k::inventory::Instance>::effective;
    let _: fn(&'static k::inventory::Instance) -> Option<k::Minor> = <k::inventory::Instance>::binary;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::Instance>(); }
    let _ = |it: k::inventory::InstanceSource| match it { k::inventory::InstanceSource::Version { .. } | k::inventory::InstanceSource::Given { .. } | k::inventory::InstanceSource::Pod { .. } | k::inventory::InstanceSource::ServerNode { .. } | k::inventory::InstanceSource::ClusterOperator { .. } | k::inventory::InstanceSource::Assumed { .. } => {} };
    let _: fn(k::inventory::InstanceSource) -> &'static str = <k::inventory::InstanceSource>::name;
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::inventory::InstanceSource>(); }
    let _: fn(k::inventory::observed::Origin, Option<String>, Option<String>, Vec<k::inventory::Instance>, Vec<k::inventory::Node>, Vec<k::inventory::KubeProxy>, Vec<k::inventory::gap::Gap>, Vec<k::inventory::SetAside>, Vec<k::inventory::gap::UnreadPod>, bool, Option<usize>, Option<k::inventory::observed::Connections>, Option<k::Minor>, Vec<k::Minor>, Option<k::inventory::version::Version>, Option<k::inventory::platform::Detected>, Option<k::inventory::platform::Detected>) -> k::inventory::Inventory = |origin, hosted, server_version, instances, nodes, stray_proxies, gaps, set_aside, unread, lacks_operators, running, connections, min_compatibility, compatibility_reported_by, kubectl, distribution, platform| k::inventory::Inventory { origin, hosted, server_version, instances, nodes, stray_proxies, gaps, set_aside, unread, lacks_operators, running, connections, min_compatibility, compatibility_reported_by, kubectl, distribution, platform };
    let _: fn(&'static k::inventory::Inventory) -> bool = <k::inventory::Inventory>::has_any_version;
    let _: fn(&'static k::inventory::Inventory, k::inventory::read_gap::Resource) -> bool = <k::inventory::Inventory>::leaves_out;
    { fn has<T: Clone + Default + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::Inventory>(); }
    let _: fn(String, Option<String>, Option<k::inventory::version::Version>, Option<k::inventory::Unread>, Option<String>, k::inventory::ProxyUnit) -> k::inventory::KubeProxy = |pod, node, version, unread, image, unit| k::inventory::KubeProxy { pod, node, version, unread, image, unit };
    let _: fn(&'static k::inventory::KubeProxy) -> Option<k::inventory::Workload> = <k::inventory::KubeProxy>::workload;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::KubeProxy>(); }
    let _: fn(Option<String>, Option<k::inventory::version::Version>) -> k::inventory::Kubelet = |raw, version| k::inventory::Kubelet { raw, version };
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::Kubelet>(); }
    let _: fn(String, Option<String>, Option<k::inventory::pool::PoolSource>, Vec<String>, Option<bool>, bool, Option<k::inventory::VirtualNode>, bool, Option<String>, Option<String>, bool, Vec<String>, Vec<(String, String)>, k::inventory::Kubelet, Vec<k::inventory::KubeProxy>, Option<String>, Option<k::inventory::Binding>) -> k::inventory::Node = |name, pool, pool_source, roles, ready, cordoned, virtual_node, excluded, os, zone, fargate, aliases, labels, kubelet, proxies, runtime, binding| k::inventory::Node { name, pool, pool_source, roles, ready, cordoned, virtual_node, excluded, os, zone, fargate, aliases, labels, kubelet, proxies, runtime, binding };
    let _: fn(&'static k::inventory::Node) -> bool = <k::inventory::Node>::is_control_plane;
    let _: fn(&'static k::inventory::Node) -> bool = <k::inventory::Node>::is_judged;
    let _: fn(&'static k::inventory::Node) -> bool = <k::inventory::Node>::is_bound;
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::Node>(); }
    let _ = |it: k::inventory::ProxyUnit| match it { k::inventory::ProxyUnit::Static { .. } | k::inventory::ProxyUnit::Workload { .. } | k::inventory::ProxyUnit::Lone { .. } => {} };
    let _: fn(k::inventory::observed::Owner) -> k::inventory::ProxyUnit = k::inventory::ProxyUnit::Workload;
    { fn has<T: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::inventory::ProxyUnit>(); }
    let _: fn(Option<String>) -> k::inventory::ReadOptions = |pool_label| k::inventory::ReadOptions { pool_label };
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::ReadOptions>(); }
    let _: fn(k::inventory::component::Component, String, Option<String>, k::inventory::WhySetAside) -> k::inventory::SetAside = |component, pod, node, why| k::inventory::SetAside { component, pod, node, why };
    { fn has<T: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::SetAside>(); }
    let _ = |it: k::inventory::Unread| match it { k::inventory::Unread::Optional { .. } | k::inventory::Unread::Required { .. } => {} };
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::inventory::Unread>(); }
    let _ = |it: k::inventory::VirtualNode| match it { k::inventory::VirtualNode::VirtualKubelet { .. } | k::inventory::VirtualNode::Kwok { .. } | k::inventory::VirtualNode::Liqo { .. } | k::inventory::VirtualNode::Vcluster { .. } | k::inventory::VirtualNode::Eklet { .. } => {} };
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::inventory::VirtualNode>(); }
    let _ = |it: k::inventory::WhySetAside| match it { k::inventory::WhySetAside::OnVirtualNode { .. } | k::inventory::WhySetAside::Ended { .. } | k::inventory::WhySetAside::Unscheduled { .. } | k::inventory::WhySetAside::OperatorReports { .. } | k::inventory::WhySetAside::Replaced { .. } => {} };
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::inventory::WhySetAside>(); }
    let _ = |it: k::inventory::Workload| match it { k::inventory::Workload::Owned { .. } | k::inventory::Workload::Stem { .. } => {} };
    let _: fn(k::inventory::observed::Owner) -> k::inventory::Workload = k::inventory::Workload::Owned;
    let _: fn(compact_str::CompactString) -> k::inventory::Workload = k::inventory::Workload::Stem;
    let _: fn(&'static k::inventory::Workload, &'static [&'static str]) -> bool = <k::inventory::Workload>::is_one_of;
    { fn has<T: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::fmt::Display + std::hash::Hash>() {} has::<k::inventory::Workload>(); }
    let _: fn(k::inventory::observed::Observed, &'static k::inventory::ReadOptions) -> k::inventory::Inventory = k::inventory::read;
    let _: fn(k::inventory::component::Component, String, Option<String>, Option<k::inventory::version::Version>, Option<k::inventory::version::Minor>, k::inventory::InstanceSource, Option<String>, bool) -> k::inventory::Instance = |component, name, node, version, emulated, from, image, judged| k::inventory::Instance { component, name, node, version, emulated, from, image, judged };
    let _: fn(&'static k::inventory::Instance) -> Option<k::inventory::version::Minor> = <k::inventory::Instance>::effective;
    let _: fn(&'static k::inventory::Instance) -> Option<k::inventory::version::Minor> = <k::inventory::Instance>::binary;
    let _: fn(k::inventory::observed::Origin, Option<String>, Option<String>, Vec<k::inventory::Instance>, Vec<k::inventory::Node>, Vec<k::inventory::KubeProxy>, Vec<k::inventory::gap::Gap>, Vec<k::inventory::SetAside>, Vec<k::inventory::unread::UnreadPod>, bool, Option<usize>, Option<k::inventory::observed::Connections>, Option<k::inventory::version::Minor>, Vec<k::inventory::version::Minor>, Option<k::inventory::version::Version>, Option<k::inventory::platform::Detected>, Option<k::inventory::platform::Detected>) -> k::inventory::Inventory = |origin, hosted, server_version, instances, nodes, stray_proxies, gaps, set_aside, unread, lacks_operators, running, connections, min_compatibility, compatibility_reported_by, kubectl, distribution, platform| k::inventory::Inventory { origin, hosted, server_version, instances, nodes, stray_proxies, gaps, set_aside, unread, lacks_operators, running, connections, min_compatibility, compatibility_reported_by, kubectl, distribution, platform };
    let _: fn(String, Option<String>, Option<k::inventory::pool::PoolSource>, Vec<String>, Option<bool>, bool, Option<k::inventory::VirtualNode>, bool, Option<String>, Option<String>, bool, Vec<String>, Vec<(String, String)>, k::inventory::Kubelet, Vec<k::inventory::KubeProxy>, Option<String>, Option<k::inventory::binding::Binding>) -> k::inventory::Node = |name, pool, pool_source, roles, ready, cordoned, virtual_node, excluded, os, zone, fargate, aliases, labels, kubelet, proxies, runtime, binding| k::inventory::Node { name, pool, pool_source, roles, ready, cordoned, virtual_node, excluded, os, zone, fargate, aliases, labels, kubelet, proxies, runtime, binding };
}

fn inventory_assumption() {
    use k::inventory::assumption as _;
    let _ = |it: k::inventory::assumption::AssumeError| match it { k::inventory::assumption::AssumeError::Shape { .. } | k::inventory::assumption::AssumeError::Selector { .. } | k::inventory::assumption::AssumeError::Minor { .. } | k::inventory::assumption::AssumeError::NoMatch { .. } | k::inventory::assumption::AssumeError::OnlyVirtual { .. } | k::inventory::assumption::AssumeError::NotNodes { .. } => {} };
    let _: fn(String) -> k::inventory::assumption::AssumeError = k::inventory::assumption::AssumeError::Shape;
    let _: fn(String, bool, k::inventory::selector::SelectorError) -> k::inventory::assumption::AssumeError = |text, is_name, source| k::inventory::assumption::AssumeError::Selector { text, is_name, source };
    let _: fn(String, k::inventory::version::VersionError) -> k::inventory::assumption::AssumeError = |text, source| k::inventory::assumption::AssumeError::Minor { text, source };
    let _: fn(String, Vec<String>) -> k::inventory::assumption::AssumeError = |selector, pools| k::inventory::assumption::AssumeError::NoMatch { selector, pools };
    let _: fn(String) -> k::inventory::assumption::AssumeError = k::inventory::assumption::AssumeError::OnlyVirtual;
    let _: fn(k::inventory::component::Component) -> k::inventory::assumption::AssumeError = k::inventory::assumption::AssumeError::NotNodes;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display>() {} has::<k::inventory::assumption::AssumeError>(); }
    let _: fn(k::inventory::selector::NodeSelector, k::Minor) -> k::inventory::assumption::Assumption = |selector, minor| k::inventory::assumption::Assumption { selector, minor };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::str::FromStr>() {} has::<k::inventory::assumption::Assumption>(); }
    let _: fn(k::inventory::Inventory, &'static [k::inventory::assumption::Assumption]) -> Result<(k::inventory::Inventory, Vec<k::report::Assumed>), k::inventory::assumption::AssumeError> = k::inventory::assumption::assume;
    let _: fn(k::inventory::Inventory, &'static [k::inventory::selector::NodeSelector]) -> Result<(k::inventory::Inventory, Vec<k::report::Excluded>), k::inventory::assumption::AssumeError> = k::inventory::assumption::exclude;
    let _: fn(&'static k::inventory::Inventory, Vec<String>) -> Result<Vec<String>, k::inventory::assumption::AssumeError> = k::inventory::assumption::rollout;
    use k::inventory::assumption::Move as _;
    use k::inventory::assumption::moved as _;
    use k::inventory::assumption::Assumed as _;
    use k::inventory::assumption::Excluded as _;
    let _: fn(k::inventory::selector::NodeSelector, k::inventory::version::Minor) -> k::inventory::assumption::Assumption = |selector, minor| k::inventory::assumption::Assumption { selector, minor };
}

fn inventory_binding() {
    use k::inventory::binding::Binding as _;
    use k::inventory::binding::BindingKind as _;
    use k::inventory::binding as _;
    let _: fn(k::inventory::binding::BindingKind, Option<k::inventory::version::Minor>) -> k::inventory::binding::Binding = |kind, apiserver| k::inventory::binding::Binding { kind, apiserver };
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::inventory::binding::Binding>(); }
    let _ = |it: k::inventory::binding::BindingKind| match it { k::inventory::binding::BindingKind::OneBinary { .. } | k::inventory::binding::BindingKind::KopsMachine { .. } | k::inventory::binding::BindingKind::ClusterApiMachine { .. } => {} };
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::inventory::binding::BindingKind>(); }
}

fn inventory_component() {
    use k::inventory::component::Instance as _;
    use k::inventory::component::InstanceSource as _;
    use k::inventory::component as _;
    let _: &&'static str = &k::inventory::component::COMPONENT_NAMESPACE;
    let _ = |it: k::inventory::component::Component| match it { k::inventory::component::Component::KubeApiserver { .. } | k::inventory::component::Component::KubeControllerManager { .. } | k::inventory::component::Component::KubeScheduler { .. } | k::inventory::component::Component::CloudControllerManager { .. } | k::inventory::component::Component::Kubelet { .. } | k::inventory::component::Component::KubeProxy { .. } | k::inventory::component::Component::Kubectl { .. } => {} };
    let _: &[k::inventory::component::Component; 7] = &<k::inventory::component::Component>::ALL;
    let _: &[k::inventory::component::Component; 3] = &<k::inventory::component::Component>::MANAGERS;
    let _: &[k::inventory::component::Component; 5] = &<k::inventory::component::Component>::PODS;
    let _: fn(k::inventory::component::Component) -> &'static str = <k::inventory::component::Component>::name;
    let _: fn(&'static str) -> Option<k::inventory::component::Component> = <k::inventory::component::Component>::named;
    let _: fn(k::inventory::component::Component) -> bool = <k::inventory::component::Component>::is_manager;
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::fmt::Display + std::hash::Hash>() {} has::<k::inventory::component::Component>(); }
    let _: &&'static str = &k::inventory::component::OPENSHIFT_PROXY_NAMESPACE;
    let _: fn(Option<&'static str>, Option<&'static str>) -> bool = k::inventory::component::is_component_namespace;
}

fn inventory_component_labels() {
    use k::inventory::component_labels as _;
}

fn inventory_component_pod() {
    use k::inventory::component_pod as _;
    let _: fn(k::inventory::component::Component, Option<&'static k::inventory::observed::ObservedContainer>, bool) -> k::inventory::component_pod::Claim<'static> = |component, container, is_named| k::inventory::component_pod::Claim { component, container, is_named };
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::component_pod::Claim<'static>>(); }
    let _: fn(&'static k::inventory::observed::ObservedPod, Option<&'static str>) -> Vec<k::inventory::component_pod::Claim<'static>> = k::inventory::component_pod::claims;
    let _: fn(Option<&'static str>, &'static str, &'static [(String, String)], std::vec::IntoIter<&'static str>, Option<&'static str>) -> bool = k::inventory::component_pod::may_be_component;
}

fn inventory_gap() {
    use k::inventory::gap as _;
    let _ = |it: k::inventory::gap::Capability| match it { k::inventory::gap::Capability::Versions { .. } | k::inventory::gap::Capability::Target { .. } => {} };
    let _: fn(k::inventory::gap::Capability) -> &'static str = <k::inventory::gap::Capability>::name;
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::inventory::gap::Capability>(); }
    let _: fn(bool, bool, k::inventory::gap::GapReason) -> k::inventory::gap::Gap = |required, partial, reason| k::inventory::gap::Gap { required, partial, reason };
    let _: fn(k::inventory::gap::GapReason) -> k::inventory::gap::Gap = <k::inventory::gap::Gap>::of;
    let _: fn(bool, k::inventory::gap::GapReason) -> k::inventory::gap::Gap = <k::inventory::gap::Gap>::new;
    let _: fn(&'static mut [k::inventory::gap::Gap]) = <k::inventory::gap::Gap>::sort;
    let _: fn(&'static k::inventory::gap::Gap) -> k::inventory::gap::Capability = <k::inventory::gap::Gap>::capability;
    let _: fn(&'static k::inventory::gap::Gap) -> Option<k::inventory::component::Component> = <k::inventory::gap::Gap>::component;
    let _: fn(&'static k::inventory::gap::Gap) -> Option<k::inventory::read_gap::Resource> = <k::inventory::gap::Gap>::skipped;
    let _: fn(&'static k::inventory::gap::Gap) -> Vec<String> = <k::inventory::gap::Gap>::objects;
    let _: fn(&'static k::inventory::gap::Gap) -> Option<k::inventory::gap::Grant> = <k::inventory::gap::Gap>::grant;
    { fn has<T: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::gap::Gap>(); }
    let _ = |it: k::inventory::gap::GapReason| match it { k::inventory::gap::GapReason::Read { .. } | k::inventory::gap::GapReason::NoNodes { .. } | k::inventory::gap::GapReason::HostedNodes { .. } | k::inventory::gap::GapReason::NoNodeToJudge { .. } | k::inventory::gap::GapReason::NoPods { .. } | k::inventory::gap::GapReason::NoComponentPods { .. } | k::inventory::gap::GapReason::NoServerVersion { .. } | k::inventory::gap::GapReason::FewerApiservers { .. } | k::inventory::gap::GapReason::ManagerNotSeen { .. } | k::inventory::gap::GapReason::KubeletsUnread { .. } | k::inventory::gap::GapReason::PodsUnread { .. } | k::inventory::gap::GapReason::InstancesUnread { .. } | k::inventory::gap::GapReason::OperatorVersionMissing { .. } | k::inventory::gap::GapReason::OperatorProgressing { .. } | k::inventory::gap::GapReason::OperatorMissing { .. } | k::inventory::gap::GapReason::CompatibilityUnreported { .. } | k::inventory::gap::GapReason::TargetRefused { .. } => {} };
    let _: fn(k::inventory::read_gap::ReadGap) -> k::inventory::gap::GapReason = k::inventory::gap::GapReason::Read;
    let _: fn(bool) -> k::inventory::gap::GapReason = |excluded| k::inventory::gap::GapReason::NoNodeToJudge { excluded };
    let _: fn(String) -> k::inventory::gap::GapReason = |namespace| k::inventory::gap::GapReason::NoPods { namespace };
    let _: fn(String) -> k::inventory::gap::GapReason = |namespace| k::inventory::gap::GapReason::NoComponentPods { namespace };
    let _: fn(Option<String>, Option<String>) -> k::inventory::gap::GapReason = |reported, namespace| k::inventory::gap::GapReason::NoServerVersion { reported, namespace };
    let _: fn(usize, usize, bool) -> k::inventory::gap::GapReason = |live, seen, by_answers| k::inventory::gap::GapReason::FewerApiservers { live, seen, by_answers };
    let _: fn(k::inventory::component::Component, String) -> k::inventory::gap::GapReason = |component, namespace| k::inventory::gap::GapReason::ManagerNotSeen { component, namespace };
    let _: fn(Vec<(String, Option<String>)>) -> k::inventory::gap::GapReason = |nodes| k::inventory::gap::GapReason::KubeletsUnread { nodes };
    let _: fn(k::inventory::component::Component, k::inventory::gap::UnreadKind, Vec<k::inventory::gap::UnreadPod>) -> k::inventory::gap::GapReason = |component, kind, pods| k::inventory::gap::GapReason::PodsUnread { component, kind, pods };
    let _: fn(k::inventory::component::Component, Vec<String>) -> k::inventory::gap::GapReason = |component, names| k::inventory::gap::GapReason::InstancesUnread { component, names };
    let _: fn(k::inventory::component::Component) -> k::inventory::gap::GapReason = |component| k::inventory::gap::GapReason::OperatorVersionMissing { component };
    let _: fn(k::inventory::component::Component, String) -> k::inventory::gap::GapReason = |component, version| k::inventory::gap::GapReason::OperatorProgressing { component, version };
    let _: fn(k::inventory::component::Component) -> k::inventory::gap::GapReason = |component| k::inventory::gap::GapReason::OperatorMissing { component };
    let _: fn(Vec<String>, bool) -> k::inventory::gap::GapReason = |apiservers, required| k::inventory::gap::GapReason::CompatibilityUnreported { apiservers, required };
    let _: fn(String, k::inventory::gap::TargetRefusal) -> k::inventory::gap::GapReason = |target, why| k::inventory::gap::GapReason::TargetRefused { target, why };
    let _: fn(&'static k::inventory::gap::GapReason) -> k::inventory::gap::Capability = <k::inventory::gap::GapReason>::capability;
    let _: fn(&'static k::inventory::gap::GapReason) -> Option<k::inventory::component::Component> = <k::inventory::gap::GapReason>::component;
    let _: fn(&'static k::inventory::gap::GapReason) -> Option<k::inventory::read_gap::Resource> = <k::inventory::gap::GapReason>::skipped;
    let _: fn(&'static k::inventory::gap::GapReason, k::inventory::read_gap::Resource) -> bool = <k::inventory::gap::GapReason>::lacks_list_of;
    let _: fn(&'static k::inventory::gap::GapReason, k::inventory::read_gap::Resource) -> bool = <k::inventory::gap::GapReason>::leaves_out;
    let _: fn(&'static k::inventory::gap::GapReason) -> _ = <k::inventory::gap::GapReason>::nodes;
    let _: fn(&'static k::inventory::gap::GapReason) -> Vec<String> = <k::inventory::gap::GapReason>::objects;
    { fn has<T: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::gap::GapReason>(); }
    let _: fn(&'static str, &'static str, Option<String>, Option<String>) -> k::inventory::gap::Grant = |group, resource, namespace, user| k::inventory::gap::Grant { group, resource, namespace, user };
    { fn has<T: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::gap::Grant>(); }
    let _ = |it: k::inventory::gap::TargetRefusal| match it { k::inventory::gap::TargetRefusal::NoServerVersion { .. } | k::inventory::gap::TargetRefusal::BelowOldest { .. } | k::inventory::gap::TargetRefusal::BelowNewest { .. } | k::inventory::gap::TargetRefusal::AlreadyThere { .. } | k::inventory::gap::TargetRefusal::NotAbove { .. } | k::inventory::gap::TargetRefusal::NotBelow { .. } | k::inventory::gap::TargetRefusal::FarAboveOldest { .. } => {} };
    let _: fn(k::Minor) -> k::inventory::gap::TargetRefusal = |oldest| k::inventory::gap::TargetRefusal::BelowOldest { oldest };
    let _: fn(String) -> k::inventory::gap::TargetRefusal = |newest| k::inventory::gap::TargetRefusal::BelowNewest { newest };
    let _: fn(String) -> k::inventory::gap::TargetRefusal = |running| k::inventory::gap::TargetRefusal::NotAbove { running };
    let _: fn(k::Minor) -> k::inventory::gap::TargetRefusal = |newest| k::inventory::gap::TargetRefusal::NotBelow { newest };
    let _: fn(k::Minor, u16) -> k::inventory::gap::TargetRefusal = |oldest, limit| k::inventory::gap::TargetRefusal::FarAboveOldest { oldest, limit };
    { fn has<T: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::gap::TargetRefusal>(); }
    let _ = |it: k::inventory::gap::UnreadKind| match it { k::inventory::gap::UnreadKind::Image { .. } | k::inventory::gap::UnreadKind::NeverRan { .. } | k::inventory::gap::UnreadKind::Ended { .. } | k::inventory::gap::UnreadKind::Emulation { .. } => {} };
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::gap::UnreadKind>(); }
    let _: fn(k::inventory::component::Component, Option<String>, String, Option<String>, Option<String>, Option<String>, k::inventory::gap::WhyUnread, bool) -> k::inventory::gap::UnreadPod = |component, namespace, pod, node, container, image, why, required| k::inventory::gap::UnreadPod { component, namespace, pod, node, container, image, why, required };
    let _: fn(&'static k::inventory::gap::UnreadPod) -> String = <k::inventory::gap::UnreadPod>::full_name;
    { fn has<T: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::gap::UnreadPod>(); }
    let _ = |it: k::inventory::gap::WhyUnread| match it { k::inventory::gap::WhyUnread::NoImage { .. } | k::inventory::gap::WhyUnread::NoTag { .. } | k::inventory::gap::WhyUnread::NotAVersion { .. } | k::inventory::gap::WhyUnread::ByDigest { .. } | k::inventory::gap::WhyUnread::OtherName { .. } | k::inventory::gap::WhyUnread::NeverRan { .. } | k::inventory::gap::WhyUnread::Ended { .. } | k::inventory::gap::WhyUnread::Emulation { .. } => {} };
    let _: fn(k::inventory::gap::WhyUnread) -> k::inventory::gap::UnreadKind = <k::inventory::gap::WhyUnread>::kind;
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::inventory::gap::WhyUnread>(); }
    let _: fn(k::inventory::component::Component, k::inventory::unread::UnreadKind, Vec<k::inventory::unread::UnreadPod>) -> k::inventory::gap::GapReason = |component, kind, pods| k::inventory::gap::GapReason::PodsUnread { component, kind, pods };
    let _: fn(k::inventory::version::Minor) -> k::inventory::gap::TargetRefusal = |oldest| k::inventory::gap::TargetRefusal::BelowOldest { oldest };
    let _: fn(k::inventory::version::Minor) -> k::inventory::gap::TargetRefusal = |newest| k::inventory::gap::TargetRefusal::NotBelow { newest };
    let _: fn(k::inventory::version::Minor, u16) -> k::inventory::gap::TargetRefusal = |oldest, limit| k::inventory::gap::TargetRefusal::FarAboveOldest { oldest, limit };
}

fn inventory_image() {
    use k::inventory::image as _;
    let _: fn(&'static str, Option<&'static str>, Option<&'static str>) -> k::inventory::image::Reference<'static> = |path, tag, digest| k::inventory::image::Reference { path, tag, digest };
    let _: fn(&'static str) -> k::inventory::image::Reference<'static> = <k::inventory::image::Reference<'static>>::parse;
    let _: fn(&'static k::inventory::image::Reference<'static>) -> &'static str = <k::inventory::image::Reference<'static>>::name;
    let _: fn(&'static k::inventory::image::Reference<'static>) -> Option<k::inventory::image::Runs> = <k::inventory::image::Reference<'static>>::runs;
    let _: fn(&'static k::inventory::image::Reference<'static>, k::inventory::component::Component) -> bool = <k::inventory::image::Reference<'static>>::may_run;
    let _: fn(&'static k::inventory::image::Reference<'static>, k::inventory::component::Component) -> bool = <k::inventory::image::Reference<'static>>::is_numbered_as_kubernetes;
    let _: fn(&'static k::inventory::image::Reference<'static>) -> Option<k::inventory::version::Version> = <k::inventory::image::Reference<'static>>::version;
    let _: fn(&'static k::inventory::image::Reference<'static>) -> Option<String> = <k::inventory::image::Reference<'static>>::known_path;
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::image::Reference<'static>>(); }
    let _ = |it: k::inventory::image::Runs| match it { k::inventory::image::Runs::One { .. } | k::inventory::image::Runs::Shared { .. } => {} };
    let _: fn(k::inventory::component::Component) -> k::inventory::image::Runs = k::inventory::image::Runs::One;
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::image::Runs>(); }
    let _: fn(String) -> bool = k::inventory::image::names_component;
}

fn inventory_labels() {
    use k::inventory::labels as _;
    let _: &&'static str = &k::inventory::labels::CLUSTER_NAME;
    let _: &&'static str = &k::inventory::labels::COMPUTE_TYPE;
    let _: &&'static str = &k::inventory::labels::CONFIG_SOURCE;
    let _: &&'static str = &k::inventory::labels::HOSTNAME;
    let _: &&'static str = &k::inventory::labels::K0S_ROLE;
    let _: &&'static str = &k::inventory::labels::KWOK;
    let _: &&'static str = &k::inventory::labels::LIQO;
    let _: &&'static str = &k::inventory::labels::MICROK8S_CONTROL_PLANE;
    let _: &&'static str = &k::inventory::labels::MIRROR;
    let _: &&'static str = &k::inventory::labels::OPENSHIFT;
    let _: &[&'static str; 2] = &k::inventory::labels::OS;
    let _: &&'static str = &k::inventory::labels::OWNER_KIND;
    let _: &&'static str = &k::inventory::labels::TYPE;
    let _: &&'static str = &k::inventory::labels::VCLUSTER;
    let _: &&'static str = &k::inventory::labels::VIRTUAL_KUBELET_TAINT;
    let _: fn(std::vec::IntoIter<String>) -> k::inventory::labels::Wanted = <k::inventory::labels::Wanted>::new;
    let _: fn(&'static k::inventory::labels::Wanted, &'static str) -> bool = <k::inventory::labels::Wanted>::label;
    let _: fn(&'static k::inventory::labels::Wanted, &'static str) -> bool = <k::inventory::labels::Wanted>::annotation;
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::labels::Wanted>(); }
    let _: &[&'static str; 2] = &k::inventory::labels::ZONES;
    let _: fn(&'static str) -> bool = k::inventory::labels::is_virtual_taint;
    use k::inventory::labels::ROLE_PREFIX as _;
    use k::inventory::labels::ROLE_VALUE as _;
}

fn inventory_moved() {
    use k::inventory::moved as _;
    let _ = |it: k::inventory::moved::Move<'static>| match it { k::inventory::moved::Move::Component { .. } | k::inventory::moved::Move::Nodes { .. } | k::inventory::moved::Move::Workloads { .. } => {} };
    let _: fn(k::inventory::component::Component, k::Minor) -> k::inventory::moved::Move<'static> = k::inventory::moved::Move::Component;
    let _: fn(&'static [String], k::Minor) -> k::inventory::moved::Move<'static> = k::inventory::moved::Move::Nodes;
    let _: fn(&'static [k::inventory::Workload], k::Minor) -> k::inventory::moved::Move<'static> = k::inventory::moved::Move::Workloads;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::moved::Move<'static>>(); }
    let _: fn(k::inventory::Inventory, std::vec::IntoIter<k::inventory::moved::Move<'static>>) -> k::inventory::Inventory = k::inventory::moved::moved;
    let _: fn(k::inventory::component::Component, k::inventory::version::Minor) -> k::inventory::moved::Move<'static> = k::inventory::moved::Move::Component;
    let _: fn(&'static [String], k::inventory::version::Minor) -> k::inventory::moved::Move<'static> = k::inventory::moved::Move::Nodes;
    let _: fn(&'static [k::inventory::Workload], k::inventory::version::Minor) -> k::inventory::moved::Move<'static> = k::inventory::moved::Move::Workloads;
}

fn inventory_namespace() {
    use k::inventory::namespace::COMPONENT_NAMESPACE as _;
    use k::inventory::namespace::OPENSHIFT_PROXY_NAMESPACE as _;
    use k::inventory::namespace::is_component_namespace as _;
    use k::inventory::namespace as _;
    let _: &&'static str = &k::inventory::namespace::COMPONENT_NAMESPACE;
    let _: &&'static str = &k::inventory::namespace::OPENSHIFT_PROXY_NAMESPACE;
    let _: fn(Option<&'static str>, Option<&'static str>) -> bool = k::inventory::namespace::is_component_namespace;
}

fn inventory_observed() {
    use k::inventory::observed as _;
    let _: fn(usize, usize) -> k::inventory::observed::Connections = |tried, answered| k::inventory::observed::Connections { tried, answered };
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::observed::Connections>(); }
    let _: fn(String, Option<String>, Option<String>, u32, bool, bool, bool, bool) -> k::inventory::observed::ContainerStatus = |name, image, image_id, restarts, waiting, running, terminated, has_last_state| k::inventory::observed::ContainerStatus { name, image, image_id, restarts, waiting, running, terminated, has_last_state };
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::observed::ContainerStatus>(); }
    let _ = |it: k::inventory::observed::Cut| match it { k::inventory::observed::Cut::Fault { .. } | k::inventory::observed::Cut::OnePage { .. } => {} };
    let _: fn(k::inventory::read_gap::ReadFault) -> k::inventory::observed::Cut = k::inventory::observed::Cut::Fault;
    let _: fn(Option<k::inventory::read_gap::FilePlace>) -> k::inventory::observed::Cut = k::inventory::observed::Cut::OnePage;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} has::<k::inventory::observed::Cut>(); }
    let _ = |it: k::inventory::observed::Listing<u8>| match it { k::inventory::observed::Listing::NotAsked { .. } | k::inventory::observed::Listing::Failed { .. } | k::inventory::observed::Listing::Read { .. } => {} };
    let _: fn(k::inventory::read_gap::ReadFault) -> k::inventory::observed::Listing<u8> = k::inventory::observed::Listing::Failed;
    let _: fn(Vec<u8>, usize, Option<k::inventory::observed::Cut>, k::inventory::read_gap::Sample<k::inventory::read_gap::UnreadableObject>) -> k::inventory::observed::Listing<u8> = |items, listed, cut, broken| k::inventory::observed::Listing::Read { items, listed, cut, broken };
    let _: fn(&'static k::inventory::observed::Listing<u8>) -> &'static [u8] = <k::inventory::observed::Listing<u8>>::items;
    let _: fn(Vec<u8>) -> k::inventory::observed::Listing<u8> = <k::inventory::observed::Listing<u8>>::whole;
    let _: fn(&'static k::inventory::observed::Listing<u8>, k::inventory::read_gap::Resource, Option<&'static str>) -> Vec<k::inventory::read_gap::ReadGap> = <k::inventory::observed::Listing<u8>>::unread;
    { fn has<T: Clone + Default + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::observed::Listing<u8>>(); }
    let _: fn(String, Option<String>, Option<String>, Option<String>, Vec<(String, String)>, Vec<(String, String)>, bool, Option<k::inventory::observed::Owner>) -> k::inventory::observed::Meta = |name, namespace, uid, resource_version, labels, annotations, deleting, owner| k::inventory::observed::Meta { name, namespace, uid, resource_version, labels, annotations, deleting, owner };
    let _: fn(&'static k::inventory::observed::Meta, &'static str) -> Option<&'static str> = <k::inventory::observed::Meta>::label;
    let _: fn(&'static k::inventory::observed::Meta, &'static str) -> Option<&'static str> = <k::inventory::observed::Meta>::annotation;
    let _: fn(&'static k::inventory::observed::Meta, &'static str) -> bool = <k::inventory::observed::Meta>::has_annotation;
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::observed::Meta>(); }
    let _: fn(k::inventory::observed::Origin, Option<String>, Vec<k::inventory::observed::VersionAnswer>, Option<k::inventory::observed::Connections>, Option<String>, k::inventory::observed::Listing<k::inventory::observed::ObservedNode>, k::inventory::observed::Listing<k::inventory::observed::ObservedPod>, k::inventory::observed::Listing<k::inventory::observed::ObservedLease>, k::inventory::observed::Listing<k::inventory::observed::ObservedOperator>, Option<String>, Vec<k::inventory::read_gap::ReadGap>) -> k::inventory::observed::Observed = |origin, hosted, versions, connections, told_version, nodes, pods, leases, operators, kubectl, gaps| k::inventory::observed::Observed { origin, hosted, versions, connections, told_version, nodes, pods, leases, operators, kubectl, gaps };
    let _: fn(&'static k::inventory::observed::Observed) -> Vec<k::inventory::read_gap::ReadGap> = <k::inventory::observed::Observed>::unread;
    { fn has<T: Clone + Default + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::observed::Observed>(); }
    let _: fn(String, Option<String>, Vec<String>) -> k::inventory::observed::ObservedContainer = |name, image, arguments| k::inventory::observed::ObservedContainer { name, image, arguments };
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::observed::ObservedContainer>(); }
    let _: fn(k::inventory::observed::Meta, Option<jiff::Timestamp>) -> k::inventory::observed::ObservedLease = |meta, renewed| k::inventory::observed::ObservedLease { meta, renewed };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::observed::ObservedLease>(); }
    let _: fn(k::inventory::observed::Meta, bool, Vec<String>, Option<String>, Option<String>, Option<String>, Option<String>, Option<String>, Option<String>, Vec<Vec<String>>) -> k::inventory::observed::ObservedNode = |meta, cordoned, taints, ready, kubelet_version, runtime_version, os, os_image, hostname, images| k::inventory::observed::ObservedNode { meta, cordoned, taints, ready, kubelet_version, runtime_version, os, os_image, hostname, images };
    let _: fn(&'static mut k::inventory::observed::ObservedNode) = <k::inventory::observed::ObservedNode>::shrink;
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::observed::ObservedNode>(); }
    let _: fn(k::inventory::observed::Meta, Vec<(String, String)>, bool) -> k::inventory::observed::ObservedOperator = |meta, versions, progressing| k::inventory::observed::ObservedOperator { meta, versions, progressing };
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::observed::ObservedOperator>(); }
    let _: fn(k::inventory::observed::Meta, Option<String>, Option<String>, bool, Vec<k::inventory::observed::ObservedContainer>, Option<Vec<k::inventory::observed::ContainerStatus>>) -> k::inventory::observed::ObservedPod = |meta, node, phase, has_status, containers, statuses| k::inventory::observed::ObservedPod { meta, node, phase, has_status, containers, statuses };
    let _: fn(&'static mut k::inventory::observed::ObservedPod) = <k::inventory::observed::ObservedPod>::shrink;
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::observed::ObservedPod>(); }
    let _ = |it: k::inventory::observed::Origin| match it { k::inventory::observed::Origin::Live { .. } | k::inventory::observed::Origin::Files { .. } => {} };
    { fn has<T: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::observed::Origin>(); }
    let _: fn(compact_str::CompactString, compact_str::CompactString) -> k::inventory::observed::Owner = |kind, name| k::inventory::observed::Owner { kind, name };
    let _: fn(String, String) -> k::inventory::observed::Owner = <k::inventory::observed::Owner>::new;
    { fn has<T: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::inventory::observed::Owner>(); }
    let _: fn(String, Option<(String, String)>, Option<(String, String)>) -> k::inventory::observed::VersionAnswer = |git_version, emulation, min_compatibility| k::inventory::observed::VersionAnswer { git_version, emulation, min_compatibility };
    { fn has<T: Clone + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::observed::VersionAnswer>(); }
    let _: fn(Option<&'static str>) -> Option<&'static str> = k::inventory::observed::non_empty;
}

fn inventory_platform() {
    use k::inventory::platform as _;
    let _: fn(k::inventory::platform::Platform, k::inventory::platform::Mark) -> k::inventory::platform::Detected = |platform, mark| k::inventory::platform::Detected { platform, mark };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::platform::Detected>(); }
    let _ = |it: k::inventory::platform::Mark| match it { k::inventory::platform::Mark::ServerVersion { .. } | k::inventory::platform::Mark::KubeletVersion { .. } | k::inventory::platform::Mark::Labels { .. } | k::inventory::platform::Mark::NodeAnnotation { .. } | k::inventory::platform::Mark::PodAnnotation { .. } | k::inventory::platform::Mark::OsImage { .. } => {} };
    let _: fn(String) -> k::inventory::platform::Mark = k::inventory::platform::Mark::ServerVersion;
    let _: fn(String, String) -> k::inventory::platform::Mark = |version, node| k::inventory::platform::Mark::KubeletVersion { version, node };
    let _: fn(&'static [&'static str], String) -> k::inventory::platform::Mark = |keys, node| k::inventory::platform::Mark::Labels { keys, node };
    let _: fn(&'static str, String) -> k::inventory::platform::Mark = |key, node| k::inventory::platform::Mark::NodeAnnotation { key, node };
    let _: fn(&'static str, String) -> k::inventory::platform::Mark = |key, pod| k::inventory::platform::Mark::PodAnnotation { key, pod };
    let _: fn(String, String) -> k::inventory::platform::Mark = |os_image, node| k::inventory::platform::Mark::OsImage { os_image, node };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::platform::Mark>(); }
    let _ = |it: k::inventory::platform::Platform| match it { k::inventory::platform::Platform::Roks { .. } | k::inventory::platform::Platform::HyperShift { .. } | k::inventory::platform::Platform::OpenShift { .. } | k::inventory::platform::Platform::Kops { .. } | k::inventory::platform::Platform::ClusterApi { .. } | k::inventory::platform::Platform::Gke { .. } | k::inventory::platform::Platform::Eks { .. } | k::inventory::platform::Platform::Aks { .. } | k::inventory::platform::Platform::Oke { .. } | k::inventory::platform::Platform::Doks { .. } | k::inventory::platform::Platform::Lke { .. } | k::inventory::platform::Platform::Iks { .. } | k::inventory::platform::Platform::Ack { .. } | k::inventory::platform::Platform::Gardener { .. } | k::inventory::platform::Platform::K0s { .. } | k::inventory::platform::Platform::K3s { .. } | k::inventory::platform::Platform::Rke2 { .. } | k::inventory::platform::Platform::Talos { .. } | k::inventory::platform::Platform::Kubeadm { .. } => {} };
    let _: fn() -> _ = <k::inventory::platform::Platform>::all;
    let _: fn(k::inventory::platform::Platform) -> &'static str = <k::inventory::platform::Platform>::name;
    let _: fn(k::inventory::platform::Platform) -> k::inventory::platform::Upgrade = <k::inventory::platform::Platform>::upgrade;
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::inventory::platform::Platform>(); }
    let _: fn(&'static [&'static str], bool, bool, bool, &'static str) -> k::inventory::platform::Upgrade = |kube_proxies, moves_nodes, one_minor_a_roll, lag_only_under_way, source| k::inventory::platform::Upgrade { kube_proxies, moves_nodes, one_minor_a_roll, lag_only_under_way, source };
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::platform::Upgrade>(); }
    let _: fn(&'static str) -> bool = k::inventory::platform::has_commit_hash;
    let _: fn() -> _ = k::inventory::platform::node_annotation_keys;
    let _: fn() -> _ = k::inventory::platform::node_label_keys;
    let _: fn() -> _ = k::inventory::platform::pod_annotation_keys;
    let _: fn(&'static str) -> Option<&'static str> = k::inventory::platform::shows_platform;
    let _: fn(&'static str) -> _ = k::inventory::platform::version_suffixes;
}

fn inventory_pool() {
    use k::inventory::pool as _;
    let _ = |it: k::inventory::pool::PoolSource| match it { k::inventory::pool::PoolSource::NodeGroup { .. } | k::inventory::pool::PoolSource::Label { .. } | k::inventory::pool::PoolSource::Foreign { .. } | k::inventory::pool::PoolSource::Role { .. } => {} };
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::inventory::pool::PoolSource>(); }
    let _: &&'static str = &k::inventory::pool::ROLE_PREFIX;
    let _: &&'static str = &k::inventory::pool::ROLE_VALUE;
    let _: fn() -> _ = k::inventory::pool::annotation_keys;
    let _: fn() -> _ = k::inventory::pool::keys;
    let _: fn(&'static k::inventory::observed::Meta, Option<&'static str>) -> Option<(String, k::inventory::pool::PoolSource)> = k::inventory::pool::pool;
    let _: fn(&'static k::inventory::observed::Meta) -> Vec<String> = k::inventory::pool::roles;
}

fn inventory_read_gap() {
    use k::inventory::read_gap as _;
    let _ = |it: k::inventory::read_gap::CutSign| match it { k::inventory::read_gap::CutSign::LastLineUnended { .. } | k::inventory::read_gap::CutSign::LastObjectShort { .. } => {} };
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug>() {} has::<k::inventory::read_gap::CutSign>(); }
    let _: fn(String, u64, u64) -> k::inventory::read_gap::FilePlace = |file, line, column| k::inventory::read_gap::FilePlace { file, line, column };
    { fn has<T: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug>() {} has::<k::inventory::read_gap::FilePlace>(); }
    let _ = |it: k::inventory::read_gap::Malformed| match it { k::inventory::read_gap::Malformed::Nameless { .. } | k::inventory::read_gap::Malformed::NoContainers { .. } | k::inventory::read_gap::Malformed::Field { .. } | k::inventory::read_gap::Malformed::Encoding { .. } | k::inventory::read_gap::Malformed::NoKind { .. } => {} };
    let _: fn(String, Option<String>) -> k::inventory::read_gap::Malformed = |member, detail| k::inventory::read_gap::Malformed::Field { member, detail };
    let _: fn(Option<String>) -> k::inventory::read_gap::Malformed = |detail| k::inventory::read_gap::Malformed::Encoding { detail };
    { fn has<T: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug>() {} has::<k::inventory::read_gap::Malformed>(); }
    let _ = |it: k::inventory::read_gap::ReadFault| match it { k::inventory::read_gap::ReadFault::Status { .. } | k::inventory::read_gap::ReadFault::NotKubernetes { .. } | k::inventory::read_gap::ReadFault::OtherServer { .. } | k::inventory::read_gap::ReadFault::Garbled { .. } | k::inventory::read_gap::ReadFault::Cut { .. } | k::inventory::read_gap::ReadFault::TimedOut { .. } | k::inventory::read_gap::ReadFault::RunTimedOut { .. } | k::inventory::read_gap::ReadFault::Expired { .. } | k::inventory::read_gap::ReadFault::NoConnection { .. } => {} };
    let _: fn(u16, Option<String>, Option<String>, Option<String>) -> k::inventory::read_gap::ReadFault = |code, reason, message, user| k::inventory::read_gap::ReadFault::Status { code, reason, message, user };
    let _: fn(u16, Option<String>, Option<String>) -> k::inventory::read_gap::ReadFault = |code, content_type, title| k::inventory::read_gap::ReadFault::NotKubernetes { code, content_type, title };
    let _: fn(u16, Option<String>) -> k::inventory::read_gap::ReadFault = |code, to| k::inventory::read_gap::ReadFault::OtherServer { code, to };
    let _: fn(Option<String>) -> k::inventory::read_gap::ReadFault = |detail| k::inventory::read_gap::ReadFault::Garbled { detail };
    let _: fn(std::time::Duration) -> k::inventory::read_gap::ReadFault = k::inventory::read_gap::ReadFault::TimedOut;
    let _: fn(std::time::Duration) -> k::inventory::read_gap::ReadFault = k::inventory::read_gap::ReadFault::RunTimedOut;
    let _: fn(u32) -> k::inventory::read_gap::ReadFault = k::inventory::read_gap::ReadFault::Expired;
    let _: fn(Option<String>) -> k::inventory::read_gap::ReadFault = |detail| k::inventory::read_gap::ReadFault::NoConnection { detail };
    { fn has<T: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display>() {} has::<k::inventory::read_gap::ReadFault>(); }
    let _ = |it: k::inventory::read_gap::ReadGap| match it { k::inventory::read_gap::ReadGap::Failed { .. } | k::inventory::read_gap::ReadGap::OnePage { .. } | k::inventory::read_gap::ReadGap::FileMayBeCut { .. } | k::inventory::read_gap::ReadGap::SeveralServerVersions { .. } | k::inventory::read_gap::ReadGap::Unreadable { .. } => {} };
    let _: fn(k::inventory::read_gap::Resource, Option<String>, usize, k::inventory::read_gap::ReadFault) -> k::inventory::read_gap::ReadGap = |resource, namespace, read, fault| k::inventory::read_gap::ReadGap::Failed { resource, namespace, read, fault };
    let _: fn(k::inventory::read_gap::Resource, Option<k::inventory::read_gap::FilePlace>) -> k::inventory::read_gap::ReadGap = |resource, at| k::inventory::read_gap::ReadGap::OnePage { resource, at };
    let _: fn(Option<k::inventory::read_gap::FilePlace>, k::inventory::read_gap::CutSign) -> k::inventory::read_gap::ReadGap = |at, sign| k::inventory::read_gap::ReadGap::FileMayBeCut { at, sign };
    let _: fn(k::inventory::read_gap::Sample<(Option<String>, Option<k::inventory::read_gap::FilePlace>)>) -> k::inventory::read_gap::ReadGap = |answers| k::inventory::read_gap::ReadGap::SeveralServerVersions { answers };
    let _: fn(k::inventory::read_gap::Resource, Option<String>, k::inventory::read_gap::Sample<k::inventory::read_gap::UnreadableObject>) -> k::inventory::read_gap::ReadGap = |resource, namespace, objects| k::inventory::read_gap::ReadGap::Unreadable { resource, namespace, objects };
    { fn has<T: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug>() {} has::<k::inventory::read_gap::ReadGap>(); }
    let _ = |it: k::inventory::read_gap::Resource| match it { k::inventory::read_gap::Resource::Nodes { .. } | k::inventory::read_gap::Resource::Pods { .. } | k::inventory::read_gap::Resource::Leases { .. } | k::inventory::read_gap::Resource::Version { .. } | k::inventory::read_gap::Resource::ClusterOperators { .. } => {} };
    let _: &[k::inventory::read_gap::Resource; 5] = &<k::inventory::read_gap::Resource>::ALL;
    let _: fn(k::inventory::read_gap::Resource) -> &'static str = <k::inventory::read_gap::Resource>::name;
    let _: fn(k::inventory::read_gap::Resource) -> &'static str = <k::inventory::read_gap::Resource>::singular;
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::hash::Hash>() {} has::<k::inventory::read_gap::Resource>(); }
    let _: fn(&'static mut k::inventory::read_gap::Sample<u8>, usize) = <k::inventory::read_gap::Sample<u8>>::count_more;
    let _: fn(&'static mut k::inventory::read_gap::Sample<u8>, fn() -> u8) = <k::inventory::read_gap::Sample<u8>>::add;
    let _: fn(&'static k::inventory::read_gap::Sample<u8>) -> &'static [u8] = <k::inventory::read_gap::Sample<u8>>::first;
    let _: fn(&'static mut k::inventory::read_gap::Sample<u8>) -> &'static mut [u8] = <k::inventory::read_gap::Sample<u8>>::first_mut;
    let _: fn(&'static k::inventory::read_gap::Sample<u8>) -> usize = <k::inventory::read_gap::Sample<u8>>::total;
    let _: fn(&'static k::inventory::read_gap::Sample<u8>) -> usize = <k::inventory::read_gap::Sample<u8>>::more;
    let _: fn(&'static k::inventory::read_gap::Sample<u8>) -> bool = <k::inventory::read_gap::Sample<u8>>::is_empty;
    let _: fn(&'static mut k::inventory::read_gap::Sample<u8>, usize) = <k::inventory::read_gap::Sample<u8>>::truncate;
    let _: fn(&'static mut k::inventory::read_gap::Sample<u8>, k::inventory::read_gap::Sample<u8>) = <k::inventory::read_gap::Sample<u8>>::append;
    { fn has<T: Clone + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug>() {} has::<k::inventory::read_gap::Sample<u8>>(); }
    let _: fn(Option<String>, Option<String>, k::inventory::read_gap::Malformed, Option<k::inventory::read_gap::FilePlace>) -> k::inventory::read_gap::UnreadableObject = |namespace, name, malformed, at| k::inventory::read_gap::UnreadableObject { namespace, name, malformed, at };
    let _: fn(&'static k::inventory::read_gap::UnreadableObject, k::inventory::read_gap::Resource) -> Option<String> = <k::inventory::read_gap::UnreadableObject>::full_name;
    { fn has<T: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug>() {} has::<k::inventory::read_gap::UnreadableObject>(); }
    let _: fn(&'static str) -> Option<String> = k::inventory::read_gap::bounded;
    { fn has<T: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug>() {} has::<k::inventory::read_gap::ReadFault>(); }
}

fn inventory_selector() {
    use k::inventory::selector as _;
    let _ = |it: k::inventory::selector::NodeSelector| match it { k::inventory::selector::NodeSelector::Node { .. } | k::inventory::selector::NodeSelector::Pool { .. } | k::inventory::selector::NodeSelector::Label { .. } | k::inventory::selector::NodeSelector::Component { .. } => {} };
    let _: fn(String) -> k::inventory::selector::NodeSelector = k::inventory::selector::NodeSelector::Node;
    let _: fn(String) -> k::inventory::selector::NodeSelector = k::inventory::selector::NodeSelector::Pool;
    let _: fn(String, String) -> k::inventory::selector::NodeSelector = k::inventory::selector::NodeSelector::Label;
    let _: fn(k::inventory::component::Component) -> k::inventory::selector::NodeSelector = k::inventory::selector::NodeSelector::Component;
    let _: fn(&'static k::inventory::selector::NodeSelector, &'static k::inventory::Node) -> bool = <k::inventory::selector::NodeSelector>::matches;
    let _: fn(&'static k::inventory::selector::NodeSelector) -> _ = <k::inventory::selector::NodeSelector>::label_keys;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display + std::str::FromStr>() {} has::<k::inventory::selector::NodeSelector>(); }
    let _: fn(&'static k::inventory::selector::Selector, &'static [(String, String)], Option<&'static str>) -> bool = <k::inventory::selector::Selector>::matches;
    let _: fn(&'static k::inventory::selector::Selector) -> _ = <k::inventory::selector::Selector>::label_keys;
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display + std::str::FromStr>() {} has::<k::inventory::selector::Selector>(); }
    let _ = |it: k::inventory::selector::SelectorError| match it { k::inventory::selector::SelectorError::Requirement { .. } | k::inventory::selector::SelectorError::Key { .. } | k::inventory::selector::SelectorError::Value { .. } | k::inventory::selector::SelectorError::Parentheses { .. } | k::inventory::selector::SelectorError::NodeSelector { .. } => {} };
    let _: fn(String) -> k::inventory::selector::SelectorError = k::inventory::selector::SelectorError::Requirement;
    let _: fn(String) -> k::inventory::selector::SelectorError = k::inventory::selector::SelectorError::Key;
    let _: fn(String) -> k::inventory::selector::SelectorError = k::inventory::selector::SelectorError::Value;
    let _: fn(String) -> k::inventory::selector::SelectorError = k::inventory::selector::SelectorError::Parentheses;
    let _: fn(String) -> k::inventory::selector::SelectorError = k::inventory::selector::SelectorError::NodeSelector;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display>() {} has::<k::inventory::selector::SelectorError>(); }
}

fn inventory_unread() {
    use k::inventory::unread::UnreadKind as _;
    use k::inventory::unread::UnreadPod as _;
    use k::inventory::unread::WhyUnread as _;
    use k::inventory::unread as _;
    let _ = |it: k::inventory::unread::UnreadKind| match it { k::inventory::unread::UnreadKind::Image { .. } | k::inventory::unread::UnreadKind::NeverRan { .. } | k::inventory::unread::UnreadKind::Ended { .. } | k::inventory::unread::UnreadKind::Emulation { .. } => {} };
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::unread::UnreadKind>(); }
    let _: fn(k::inventory::component::Component, Option<String>, String, Option<String>, Option<String>, Option<String>, k::inventory::unread::WhyUnread, bool) -> k::inventory::unread::UnreadPod = |component, namespace, pod, node, container, image, why, required| k::inventory::unread::UnreadPod { component, namespace, pod, node, container, image, why, required };
    let _: fn(&'static k::inventory::unread::UnreadPod) -> String = <k::inventory::unread::UnreadPod>::full_name;
    { fn has<T: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug>() {} has::<k::inventory::unread::UnreadPod>(); }
    let _ = |it: k::inventory::unread::WhyUnread| match it { k::inventory::unread::WhyUnread::NoImage { .. } | k::inventory::unread::WhyUnread::NoTag { .. } | k::inventory::unread::WhyUnread::NotAVersion { .. } | k::inventory::unread::WhyUnread::ByDigest { .. } | k::inventory::unread::WhyUnread::OtherName { .. } | k::inventory::unread::WhyUnread::NeverRan { .. } | k::inventory::unread::WhyUnread::Ended { .. } | k::inventory::unread::WhyUnread::Emulation { .. } => {} };
    let _: fn(k::inventory::unread::WhyUnread) -> k::inventory::unread::UnreadKind = <k::inventory::unread::WhyUnread>::kind;
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::inventory::unread::WhyUnread>(); }
}

fn inventory_version() {
    use k::inventory::version::Minor as _;
    use k::inventory::version as _;
    let _: fn(&'static k::inventory::version::Version) -> &'static str = <k::inventory::version::Version>::raw;
    let _: fn(&'static k::inventory::version::Version) -> k::Minor = <k::inventory::version::Version>::minor;
    let _: fn(&'static k::inventory::version::Version, &'static str, u64) -> k::inventory::version::Version = <k::inventory::version::Version>::shown_as;
    let _: fn(k::Minor) -> k::inventory::version::Version = <k::inventory::version::Version>::of_minor;
    let _: fn(&'static k::inventory::version::Version) -> _ = <k::inventory::version::Version>::release;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::str::FromStr>() {} has::<k::inventory::version::Version>(); }
    let _ = |it: k::inventory::version::VersionError| match it { k::inventory::version::VersionError::Empty { .. } | k::inventory::version::VersionError::Shape { .. } | k::inventory::version::VersionError::Major { .. } | k::inventory::version::VersionError::TooLarge { .. } => {} };
    let _: fn(String) -> k::inventory::version::VersionError = k::inventory::version::VersionError::Shape;
    let _: fn(String) -> k::inventory::version::VersionError = k::inventory::version::VersionError::Major;
    let _: fn(String) -> k::inventory::version::VersionError = k::inventory::version::VersionError::TooLarge;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display>() {} has::<k::inventory::version::VersionError>(); }
    let _: fn(u16) -> k::inventory::version::Minor = <k::inventory::version::Minor>::new;
    let _: fn(k::inventory::version::Minor) -> u16 = <k::inventory::version::Minor>::number;
    let _: fn(k::inventory::version::Minor) -> k::inventory::version::Minor = <k::inventory::version::Minor>::next;
    let _: fn(k::inventory::version::Minor, u16) -> k::inventory::version::Minor = <k::inventory::version::Minor>::older_by;
    let _: fn(k::inventory::version::Minor, u16) -> k::inventory::version::Minor = <k::inventory::version::Minor>::newer_by;
    let _: fn(k::inventory::version::Minor, k::inventory::version::Minor) -> i32 = <k::inventory::version::Minor>::behind;
    let _: fn(k::inventory::version::Minor, k::inventory::version::Minor) -> u16 = <k::inventory::version::Minor>::distance;
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::fmt::Display + std::hash::Hash>() {} has::<k::inventory::version::Minor>(); }
    let _: fn(&'static k::inventory::version::Version) -> k::inventory::version::Minor = <k::inventory::version::Version>::minor;
    let _: fn(k::inventory::version::Minor) -> k::inventory::version::Version = <k::inventory::version::Version>::of_minor;
}

fn plan() {
    use k::plan as _;
    let _: fn(k::plan::Work, k::plan::Work, k::plan::Work, u32, usize) -> k::plan::Budget = |least, any, tables, updates, window_sets| k::plan::Budget { least, any, tables, updates, window_sets };
    { fn has<T: Default + Send + std::fmt::Debug>() {} has::<k::plan::Budget>(); }
    let _: fn(Option<bool>, Option<bool>, Option<bool>, bool, Option<Vec<String>>) -> k::plan::PlanOptions = |node_step_one, finish_nodes, whole_pools, keep_rollback, rollout| k::plan::PlanOptions { node_step_one, finish_nodes, whole_pools, keep_rollback, rollout };
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::plan::PlanOptions>(); }
    let _: fn(u64) -> k::plan::Work = <k::plan::Work>::new;
    let _: fn(&'static k::plan::Work) -> u64 = <k::plan::Work>::left;
    { fn has<T: Send + std::fmt::Debug>() {} has::<k::plan::Work>(); }
    let _: fn(&'static k::inventory::Inventory, &'static k::policy::skew_policy::Policy, k::Minor, &'static k::plan::PlanOptions) -> k::plan::steps::Planned = k::plan::plan;
    let _: fn(&'static k::plan::Budget, &'static k::inventory::Inventory, &'static k::policy::skew_policy::Policy, k::Minor, &'static k::plan::PlanOptions) -> k::plan::steps::Planned = k::plan::plan_within;
    let _: fn(&'static k::inventory::Inventory, &'static k::policy::skew_policy::Policy, k::inventory::version::Minor, &'static k::plan::PlanOptions) -> k::plan::steps::Planned = k::plan::plan;
    let _: fn(&'static k::plan::Budget, &'static k::inventory::Inventory, &'static k::policy::skew_policy::Policy, k::inventory::version::Minor, &'static k::plan::PlanOptions) -> k::plan::steps::Planned = k::plan::plan_within;
}

fn plan_check() {
    use k::plan::check as _;
    let _ = |it: k::plan::check::Broken| match it { k::plan::check::Broken::Impossible { .. } | k::plan::check::Broken::NewViolation { .. } | k::plan::check::Broken::Stranded { .. } | k::plan::check::Broken::End { .. } => {} };
    let _: fn(usize, String) -> k::plan::check::Broken = |step, what| k::plan::check::Broken::Impossible { step, what };
    let _: fn(usize, String, &'static k::policy::rules::Rule) -> k::plan::check::Broken = |step, subject, rule| k::plan::check::Broken::NewViolation { step, subject, rule };
    let _: fn(usize, String, &'static k::policy::rules::Rule) -> k::plan::check::Broken = |step, subject, rule| k::plan::check::Broken::Stranded { step, subject, rule };
    let _: fn(String) -> k::plan::check::Broken = k::plan::check::Broken::End;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display>() {} has::<k::plan::check::Broken>(); }
    let _: fn(&'static k::inventory::Inventory, &'static k::policy::skew_policy::Policy, k::Minor, &'static k::plan::PlanOptions, &'static k::Plan) -> Result<(), k::plan::check::Broken> = k::plan::check::check;
    let _: fn(&'static k::inventory::Inventory, &'static k::policy::skew_policy::Policy, k::Minor, &'static k::Plan) -> Result<(), k::plan::check::Broken> = k::plan::check::check_rollback;
    let _: fn(&'static k::inventory::Inventory, &'static k::policy::skew_policy::Policy, k::inventory::version::Minor, &'static k::plan::PlanOptions, &'static k::plan::steps::Plan) -> Result<(), k::plan::check::Broken> = k::plan::check::check;
    let _: fn(&'static k::inventory::Inventory, &'static k::policy::skew_policy::Policy, k::inventory::version::Minor, &'static k::plan::steps::Plan) -> Result<(), k::plan::check::Broken> = k::plan::check::check_rollback;
}

fn plan_commands() {
    use k::plan::commands as _;
    let _: &&'static [&'static [k::plan::commands::CommandRow]] = &k::plan::commands::COMMANDS;
    let _: fn(Option<k::inventory::platform::Platform>, k::StepKind, k::plan::commands::Scope, &'static str, &'static str, &'static str) -> k::plan::commands::CommandRow = |platform, kind, scope, run, source, date| k::plan::commands::CommandRow { platform, kind, scope, run, source, date };
    { fn has<T: Clone + Send + Sync + std::fmt::Debug>() {} has::<k::plan::commands::CommandRow>(); }
    let _: &&'static [k::plan::commands::NoCommand] = &k::plan::commands::NO_COMMANDS;
    let _: fn(k::inventory::platform::Platform, k::StepKind, &'static str) -> k::plan::commands::NoCommand = |platform, kind, reason| k::plan::commands::NoCommand { platform, kind, reason };
    { fn has<T: Send + Sync + std::fmt::Debug>() {} has::<k::plan::commands::NoCommand>(); }
    let _: &&'static [&'static [k::plan::commands::CommandRow]] = &k::plan::commands::ROLLBACK_COMMANDS;
    let _ = |it: k::plan::commands::Scope| match it { k::plan::commands::Scope::Cluster { .. } | k::plan::commands::Scope::FirstControlPlaneNode { .. } | k::plan::commands::Scope::OtherControlPlaneNodes { .. } | k::plan::commands::Scope::ControlPlaneNodes { .. } | k::plan::commands::Scope::Pools { .. } | k::plan::commands::Scope::Nodes { .. } | k::plan::commands::Scope::Workloads { .. } | k::plan::commands::Scope::AddOn { .. } => {} };
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::plan::commands::Scope>(); }
    let _: &&'static [(&'static str, &'static str)] = &k::plan::commands::VARIABLES;
    let _: fn(Option<k::inventory::platform::Platform>, k::StepKind, k::plan::steps::Direction) -> Option<&'static str> = k::plan::commands::no_command;
    let _: fn(std::vec::IntoIter<&'static k::plan::steps::Command>) -> Vec<(&'static str, &'static str)> = k::plan::commands::variables;
    let _: fn(Option<k::inventory::platform::Platform>, k::plan::steps::StepKind, k::plan::commands::Scope, &'static str, &'static str, &'static str) -> k::plan::commands::CommandRow = |platform, kind, scope, run, source, date| k::plan::commands::CommandRow { platform, kind, scope, run, source, date };
    let _: fn(k::inventory::platform::Platform, k::plan::steps::StepKind, &'static str) -> k::plan::commands::NoCommand = |platform, kind, reason| k::plan::commands::NoCommand { platform, kind, reason };
    let _: fn(Option<k::inventory::platform::Platform>, k::plan::steps::StepKind, k::plan::steps::Direction) -> Option<&'static str> = k::plan::commands::no_command;
}

fn plan_names() {
    use k::plan::names as _;
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::plan::names::Names>(); }
}

fn plan_path() {
    use k::plan::path as _;
    let _: fn(&'static k::inventory::Inventory, &'static k::policy::skew_policy::Policy, &'static k::policy::question::Question, &'static k::policy::assessment::Assessment, Option<&'static k::plan::steps::Obstacle>) -> Vec<k::report::PathHop> = k::plan::path::path;
    use k::plan::path::PathHop as _;
}

fn plan_rollback() {
    use k::plan::rollback as _;
    let _: fn(&'static k::inventory::Inventory, &'static k::policy::skew_policy::Policy, k::Minor) -> k::plan::steps::Planned = k::plan::rollback::plan;
    let _: fn(&'static k::inventory::Inventory, &'static k::policy::skew_policy::Policy, k::inventory::version::Minor) -> k::plan::steps::Planned = k::plan::rollback::plan;
}

fn plan_steps() {
    use k::plan::steps::Plan as _;
    use k::plan::steps::Step as _;
    use k::plan::steps::StepKind as _;
    use k::plan::steps::Broken as _;
    use k::plan::steps as _;
    let _: fn(k::plan::steps::Way, usize, usize) -> k::plan::steps::Alternative = |way, windows, node_rolls| k::plan::steps::Alternative { way, windows, node_rolls };
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::plan::steps::Alternative>(); }
    let _ = |it: k::plan::steps::Cause| match it { k::plan::steps::Cause::TargetBelowNewest { .. } | k::plan::steps::Cause::TooOld { .. } | k::plan::steps::Cause::TooNew { .. } | k::plan::steps::Cause::NoOrder { .. } | k::plan::steps::Cause::SearchStopped { .. } | k::plan::steps::Cause::Refused { .. } => {} };
    let _: fn(k::Minor) -> k::plan::steps::Cause = |newest| k::plan::steps::Cause::TargetBelowNewest { newest };
    let _: fn(k::inventory::component::Component, k::Minor, k::Minor, k::plan::steps::Held) -> k::plan::steps::Cause = |component, minor, newest, held| k::plan::steps::Cause::TooOld { component, minor, newest, held };
    let _: fn(k::inventory::component::Component, k::Minor, k::Minor, k::plan::steps::Held) -> k::plan::steps::Cause = |component, minor, target, held| k::plan::steps::Cause::TooNew { component, minor, target, held };
    let _: fn(k::Minor) -> k::plan::steps::Cause = |newest| k::plan::steps::Cause::NoOrder { newest };
    let _: fn(k::plan::check::Broken) -> k::plan::steps::Cause = |broken| k::plan::steps::Cause::Refused { broken };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::plan::steps::Cause>(); }
    let _: fn(String, &'static str) -> k::plan::steps::Command = |run, source| k::plan::steps::Command { run, source };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::plan::steps::Command>(); }
    let _ = |it: k::plan::steps::Direction| match it { k::plan::steps::Direction::Up { .. } | k::plan::steps::Direction::Down { .. } => {} };
    { fn has<T: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::plan::steps::Direction>(); }
    let _ = |it: k::plan::steps::GoingBack| match it { k::plan::steps::GoingBack::Possible { .. } | k::plan::steps::GoingBack::NotPossible { .. } => {} };
    let _: fn(usize, usize) -> k::plan::steps::GoingBack = |node_rolls, kube_proxy_updates| k::plan::steps::GoingBack::Possible { node_rolls, kube_proxy_updates };
    let _: fn(k::Minor) -> k::plan::steps::GoingBack = |min_compatibility| k::plan::steps::GoingBack::NotPossible { min_compatibility };
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::plan::steps::GoingBack>(); }
    let _ = |it: k::plan::steps::Held| match it { k::plan::steps::Held::Unread { .. } | k::plan::steps::Held::NotListed { .. } | k::plan::steps::Held::NewerPod { .. } | k::plan::steps::Held::NewerKubelet { .. } | k::plan::steps::Held::NoStep { .. } | k::plan::steps::Held::Raised { .. } | k::plan::steps::Held::Rollback { .. } => {} };
    let _: fn(k::Minor) -> k::plan::steps::Held = |minor| k::plan::steps::Held::NewerPod { minor };
    let _: fn(k::Minor) -> k::plan::steps::Held = |minor| k::plan::steps::Held::NewerKubelet { minor };
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::plan::steps::Held>(); }
    let _ = |it: k::plan::steps::NoPlan| match it { k::plan::steps::NoPlan::NoServerVersion { .. } | k::plan::steps::NoPlan::NodesNotRead { .. } | k::plan::steps::NoPlan::PodsNotRead { .. } | k::plan::steps::NoPlan::BelowMinCompatibility { .. } | k::plan::steps::NoPlan::TooFarBack { .. } => {} };
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::plan::steps::NoPlan>(); }
    let _: fn(Option<k::Minor>, Option<String>, Option<&'static k::policy::rules::Rule>, k::plan::steps::Cause) -> k::plan::steps::Obstacle = |hop, object, rule, cause| k::plan::steps::Obstacle { hop, object, rule, cause };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::plan::steps::Obstacle>(); }
    let _ = |it: k::plan::steps::Planned| match it { k::plan::steps::Planned::Plan { .. } | k::plan::steps::Planned::None { .. } => {} };
    let _: fn(Box<k::Plan>) -> k::plan::steps::Planned = k::plan::steps::Planned::Plan;
    let _: fn(k::plan::steps::NoPlan) -> k::plan::steps::Planned = k::plan::steps::Planned::None;
    let _: fn(&'static k::plan::steps::Planned) -> Option<&'static k::plan::steps::Obstacle> = <k::plan::steps::Planned>::obstacle;
    let _: fn(k::plan::steps::Planned) -> Option<k::Plan> = <k::plan::steps::Planned>::plan;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::plan::steps::Planned>(); }
    let _ = |it: k::plan::steps::Reason| match it { k::plan::steps::Reason::Target { .. } | k::plan::steps::Reason::FinishHop { .. } | k::plan::steps::Reason::BeforeHop { .. } | k::plan::steps::Reason::MendToday { .. } | k::plan::steps::Reason::MakesWay { .. } | k::plan::steps::Reason::Rollout { .. } | k::plan::steps::Reason::FinishNodes { .. } | k::plan::steps::Reason::Rollback { .. } | k::plan::steps::Reason::BeforeRollback { .. } => {} };
    let _: fn(k::Minor) -> k::plan::steps::Reason = |target| k::plan::steps::Reason::Target { target };
    let _: fn(&'static k::policy::rules::Rule, k::Minor, k::inventory::component::Component, k::Minor, u16) -> k::plan::steps::Reason = |rule, hop, component, minor, limit| k::plan::steps::Reason::BeforeHop { rule, hop, component, minor, limit };
    let _: fn(&'static k::policy::rules::Rule) -> k::plan::steps::Reason = |rule| k::plan::steps::Reason::MendToday { rule };
    let _: fn(usize) -> k::plan::steps::Reason = |step| k::plan::steps::Reason::MakesWay { step };
    let _: fn(k::Minor) -> k::plan::steps::Reason = |target| k::plan::steps::Reason::FinishNodes { target };
    let _: fn(k::Minor) -> k::plan::steps::Reason = |target| k::plan::steps::Reason::Rollback { target };
    let _: fn(&'static k::policy::rules::Rule, k::Minor) -> k::plan::steps::Reason = |rule, target| k::plan::steps::Reason::BeforeRollback { rule, target };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::plan::steps::Reason>(); }
    let _: fn(String, &'static k::policy::rules::Rule) -> k::plan::steps::Remaining = |object, rule| k::plan::steps::Remaining { object, rule };
    { fn has<T: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug>() {} has::<k::plan::steps::Remaining>(); }
    let _ = |it: k::plan::steps::StepNote| match it { k::plan::steps::StepNote::NotInRollout { .. } | k::plan::steps::StepNote::Fargate { .. } | k::plan::steps::StepNote::Cordoned { .. } | k::plan::steps::StepNote::NotReady { .. } | k::plan::steps::StepNote::KubeProxyOnly { .. } | k::plan::steps::StepNote::Excluded { .. } | k::plan::steps::StepNote::Rejoin { .. } | k::plan::steps::StepNote::MayMeetOlderApiserver { .. } | k::plan::steps::StepNote::KubeProxyWithFirstApiserver { .. } | k::plan::steps::StepNote::Runtime { .. } => {} };
    let _: fn(Vec<String>) -> k::plan::steps::StepNote = k::plan::steps::StepNote::NotInRollout;
    let _: fn(Vec<String>) -> k::plan::steps::StepNote = k::plan::steps::StepNote::Fargate;
    let _: fn(Vec<String>) -> k::plan::steps::StepNote = k::plan::steps::StepNote::Cordoned;
    let _: fn(Vec<String>) -> k::plan::steps::StepNote = k::plan::steps::StepNote::NotReady;
    let _: fn(Vec<String>) -> k::plan::steps::StepNote = k::plan::steps::StepNote::KubeProxyOnly;
    let _: fn(Vec<String>) -> k::plan::steps::StepNote = k::plan::steps::StepNote::Excluded;
    let _: fn(Vec<String>) -> k::plan::steps::StepNote = k::plan::steps::StepNote::Rejoin;
    let _: fn(Vec<String>) -> k::plan::steps::StepNote = k::plan::steps::StepNote::MayMeetOlderApiserver;
    let _: fn(&'static str, k::Minor, &'static str, Vec<String>) -> k::plan::steps::StepNote = |kind, kubelet, change, nodes| k::plan::steps::StepNote::Runtime { kind, kubelet, change, nodes };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::plan::steps::StepNote>(); }
    let _: fn(Option<String>, usize, usize) -> k::plan::steps::StepPool = |name, nodes, of| k::plan::steps::StepPool { name, nodes, of };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::plan::steps::StepPool>(); }
    let _ = |it: k::plan::steps::Way| match it { k::plan::steps::Way::Least { .. } | k::plan::steps::Way::NodeStepOne { .. } | k::plan::steps::Way::FinishNodes { .. } => {} };
    let _: fn(k::plan::steps::Way) -> &'static str = <k::plan::steps::Way>::name;
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::plan::steps::Way>(); }
    let _: fn(k::inventory::version::Minor) -> k::plan::steps::Cause = |newest| k::plan::steps::Cause::TargetBelowNewest { newest };
    let _: fn(k::inventory::component::Component, k::inventory::version::Minor, k::inventory::version::Minor, k::plan::steps::Held) -> k::plan::steps::Cause = |component, minor, newest, held| k::plan::steps::Cause::TooOld { component, minor, newest, held };
    let _: fn(k::inventory::component::Component, k::inventory::version::Minor, k::inventory::version::Minor, k::plan::steps::Held) -> k::plan::steps::Cause = |component, minor, target, held| k::plan::steps::Cause::TooNew { component, minor, target, held };
    let _: fn(k::inventory::version::Minor) -> k::plan::steps::Cause = |newest| k::plan::steps::Cause::NoOrder { newest };
    let _: fn(k::inventory::version::Minor) -> k::plan::steps::GoingBack = |min_compatibility| k::plan::steps::GoingBack::NotPossible { min_compatibility };
    let _: fn(k::inventory::version::Minor) -> k::plan::steps::Held = |minor| k::plan::steps::Held::NewerPod { minor };
    let _: fn(k::inventory::version::Minor) -> k::plan::steps::Held = |minor| k::plan::steps::Held::NewerKubelet { minor };
    let _: fn(Option<k::inventory::version::Minor>, Option<String>, Option<&'static k::policy::rules::Rule>, k::plan::steps::Cause) -> k::plan::steps::Obstacle = |hop, object, rule, cause| k::plan::steps::Obstacle { hop, object, rule, cause };
    let _: fn(k::plan::steps::Direction, Vec<k::plan::steps::Step>, usize, usize, usize, usize, Vec<String>, Vec<String>, Vec<k::plan::steps::Remaining>, Option<k::plan::steps::Obstacle>, bool, Option<usize>, Vec<k::plan::steps::Alternative>, bool, bool) -> k::plan::steps::Plan = |direction, steps, hops, windows, node_rolls, kube_proxy_updates, optional, unplanned, remaining, obstacle, proved, lower_bound, alternatives, finish_nodes, whole_pools| k::plan::steps::Plan { direction, steps, hops, windows, node_rolls, kube_proxy_updates, optional, unplanned, remaining, obstacle, proved, lower_bound, alternatives, finish_nodes, whole_pools };
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::plan::steps::Plan>(); }
    let _: fn(Box<k::plan::steps::Plan>) -> k::plan::steps::Planned = k::plan::steps::Planned::Plan;
    let _: fn(k::plan::steps::Planned) -> Option<k::plan::steps::Plan> = <k::plan::steps::Planned>::plan;
    let _: fn(k::inventory::version::Minor) -> k::plan::steps::Reason = |target| k::plan::steps::Reason::Target { target };
    let _: fn(&'static k::policy::rules::Rule, k::inventory::version::Minor, k::inventory::component::Component, k::inventory::version::Minor, u16) -> k::plan::steps::Reason = |rule, hop, component, minor, limit| k::plan::steps::Reason::BeforeHop { rule, hop, component, minor, limit };
    let _: fn(k::inventory::version::Minor) -> k::plan::steps::Reason = |target| k::plan::steps::Reason::FinishNodes { target };
    let _: fn(k::inventory::version::Minor) -> k::plan::steps::Reason = |target| k::plan::steps::Reason::Rollback { target };
    let _: fn(&'static k::policy::rules::Rule, k::inventory::version::Minor) -> k::plan::steps::Reason = |rule, target| k::plan::steps::Reason::BeforeRollback { rule, target };
    let _: fn(usize, Option<usize>, k::plan::steps::StepKind, k::inventory::version::Minor, k::inventory::version::Minor, k::plan::names::Names, Vec<k::plan::steps::StepPool>, k::plan::names::Names, Option<k::inventory::component::Component>, Vec<k::inventory::Workload>, bool, k::plan::steps::Reason, Vec<k::plan::steps::StepNote>, Vec<k::plan::steps::Command>, Option<k::plan::steps::GoingBack>) -> k::plan::steps::Step = |number, window, kind, from, to, nodes, pools, kube_proxy_of, component, workloads, drain, reason, notes, commands, going_back| k::plan::steps::Step { number, window, kind, from, to, nodes, pools, kube_proxy_of, component, workloads, drain, reason, notes, commands, going_back };
    let _: fn(k::plan::steps::StepKind, k::inventory::version::Minor, k::inventory::version::Minor, k::plan::steps::Reason) -> k::plan::steps::Step = <k::plan::steps::Step>::new;
    let _: fn(&'static k::plan::steps::Step) -> Option<&'static k::inventory::Workload> = <k::plan::steps::Step>::workload;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::plan::steps::Step>(); }
    let _ = |it: k::plan::steps::StepKind| match it { k::plan::steps::StepKind::Hop { .. } | k::plan::steps::StepKind::Kubelets { .. } | k::plan::steps::StepKind::KubeProxy { .. } | k::plan::steps::StepKind::ControlPlane { .. } | k::plan::steps::StepKind::Emulation { .. } => {} };
    let _: fn(k::plan::steps::StepKind) -> &'static str = <k::plan::steps::StepKind>::name;
    let _: fn(k::plan::steps::StepKind) -> bool = <k::plan::steps::StepKind>::moves_apiservers;
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::plan::steps::StepKind>(); }
    let _: fn(&'static str, k::inventory::version::Minor, &'static str, Vec<String>) -> k::plan::steps::StepNote = |kind, kubelet, change, nodes| k::plan::steps::StepNote::Runtime { kind, kubelet, change, nodes };
}

fn plan_walk() {
    use k::plan::walk as _;
    let _: fn(k::inventory::Inventory, &'static [k::Step]) -> k::inventory::Inventory = k::plan::walk::after;
    let _: fn(&'static [k::Step]) -> Vec<k::report::Assumed> = k::plan::walk::assumed;
    let _: fn(k::inventory::Inventory, &'static [k::plan::steps::Step]) -> k::inventory::Inventory = k::plan::walk::after;
    let _: fn(&'static [k::plan::steps::Step]) -> Vec<k::report::Assumed> = k::plan::walk::assumed;
}

fn policy() {
    use k::policy as _;
    let _: fn(&'static k::inventory::Inventory, &'static k::policy::skew_policy::Policy, &'static k::policy::question::Question) -> k::policy::assessment::Assessment = k::policy::evaluate;
}

fn policy_apiservers() {
    use k::policy::apiservers as _;
    let _: fn(k::Minor, k::Minor) -> k::policy::apiservers::Apiservers = |lo, hi| k::policy::apiservers::Apiservers { lo, hi };
    let _: fn(k::Minor) -> k::policy::apiservers::Apiservers = <k::policy::apiservers::Apiservers>::all_at;
    let _: fn(std::vec::IntoIter<k::Minor>) -> Option<k::policy::apiservers::Apiservers> = <k::policy::apiservers::Apiservers>::span;
    let _: fn(&'static k::inventory::Inventory) -> Option<k::policy::apiservers::Apiservers> = <k::policy::apiservers::Apiservers>::of;
    let _: fn(&'static k::inventory::Inventory) -> Option<k::Minor> = <k::policy::apiservers::Apiservers>::newest_binary;
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::policy::apiservers::Apiservers>(); }
    let _: fn(k::inventory::version::Minor, k::inventory::version::Minor) -> k::policy::apiservers::Apiservers = |lo, hi| k::policy::apiservers::Apiservers { lo, hi };
    let _: fn(k::inventory::version::Minor) -> k::policy::apiservers::Apiservers = <k::policy::apiservers::Apiservers>::all_at;
    let _: fn(std::vec::IntoIter<k::inventory::version::Minor>) -> Option<k::policy::apiservers::Apiservers> = <k::policy::apiservers::Apiservers>::span;
    let _: fn(&'static k::inventory::Inventory) -> Option<k::inventory::version::Minor> = <k::policy::apiservers::Apiservers>::newest_binary;
}

fn policy_assessment() {
    use k::policy::assessment as _;
    let _: fn(Option<u16>, Option<k::Minor>, bool, bool, bool, k::report::Cell, std::sync::Arc<[k::report::Cell]>) -> k::policy::assessment::AssessedNode = |pair_distance, good_until, lagging, left_behind, is_out_today, now, hops| k::policy::assessment::AssessedNode { pair_distance, good_until, lagging, left_behind, is_out_today, now, hops };
    { fn has<T: Clone + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::assessment::AssessedNode>(); }
    let _: fn(Option<k::policy::apiservers::Apiservers>, Option<k::report::TargetAsked>, Vec<k::Minor>, Vec<k::policy::finding::Finding>, k::policy::waivers::Acceptance, Vec<k::inventory::gap::Gap>, k::Verdict, Option<bool>, k::report::Gate, k::policy::rules::Rules, Vec<k::policy::assessment::AssessedNode>, Vec<k::report::LaggingKubelet>) -> k::policy::assessment::Assessment = |apiservers, target, columns, findings, accepted, gaps, verdict, in_policy, gate, rules, rows, lagging_kubelets| k::policy::assessment::Assessment { apiservers, target, columns, findings, accepted, gaps, verdict, in_policy, gate, rules, rows, lagging_kubelets };
    let _: fn(k::policy::assessment::Assessment, k::policy::evidence::NoLegalPlan, &'static k::policy::question::Question) -> k::policy::assessment::Assessment = <k::policy::assessment::Assessment>::without_a_plan;
    { fn has<T: Clone + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::assessment::Assessment>(); }
    use k::policy::assessment::Cell as _;
    use k::policy::assessment::CellState as _;
    use k::policy::assessment::Half as _;
    use k::policy::assessment::LaggingKubelet as _;
    let _: fn(Option<u16>, Option<k::inventory::version::Minor>, bool, bool, bool, k::report::Cell, std::sync::Arc<[k::report::Cell]>) -> k::policy::assessment::AssessedNode = |pair_distance, good_until, lagging, left_behind, is_out_today, now, hops| k::policy::assessment::AssessedNode { pair_distance, good_until, lagging, left_behind, is_out_today, now, hops };
    let _: fn(Option<k::policy::apiservers::Apiservers>, Option<k::report::TargetAsked>, Vec<k::inventory::version::Minor>, Vec<k::policy::finding::Finding>, k::policy::waivers::Acceptance, Vec<k::inventory::gap::Gap>, k::report::Verdict, Option<bool>, k::report::Gate, k::policy::rules::Rules, Vec<k::policy::assessment::AssessedNode>, Vec<k::report::LaggingKubelet>) -> k::policy::assessment::Assessment = |apiservers, target, columns, findings, accepted, gaps, verdict, in_policy, gate, rules, rows, lagging_kubelets| k::policy::assessment::Assessment { apiservers, target, columns, findings, accepted, gaps, verdict, in_policy, gate, rules, rows, lagging_kubelets };
}

fn policy_cell() {
    use k::policy::cell as _;
    use k::policy::cell::Cell as _;
    use k::policy::cell::CellState as _;
    use k::policy::cell::Half as _;
}

fn policy_evidence() {
    use k::policy::evidence as _;
    let _: fn(k::inventory::component::Component, k::Minor, bool, Vec<k::policy::evidence::Group>, usize, Vec<String>) -> k::policy::evidence::Behind = |component, apiserver, is_ahead, groups, judged, fargate| k::policy::evidence::Behind { component, apiserver, is_ahead, groups, judged, fargate };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::evidence::Behind>(); }
    let _: fn(String, k::Minor, k::Minor, k::Minor, k::policy::evidence::Limit, Option<(k::Minor, k::Minor)>) -> k::policy::evidence::Client = |version, minor, oldest, newest, limit, fitting| k::policy::evidence::Client { version, minor, oldest, newest, limit, fitting };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::evidence::Client>(); }
    let _: fn(k::Minor, u16, k::policy::evidence::Limit, k::Minor, Option<k::Minor>, Vec<k::policy::evidence::Subject>, usize, Vec<String>) -> k::policy::evidence::Group = |minor, distance, limit, within, fails_from, subjects, count, versions| k::policy::evidence::Group { minor, distance, limit, within, fails_from, subjects, count, versions };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::evidence::Group>(); }
    let _: fn(k::Minor, Vec<(k::Minor, Vec<String>)>, Vec<String>, usize, k::policy::evidence::SetBy, String) -> k::policy::evidence::LeftBehind = |target, refused, versions, judged, set_by, source| k::policy::evidence::LeftBehind { target, refused, versions, judged, set_by, source };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::evidence::LeftBehind>(); }
    let _ = |it: k::policy::evidence::Limit| match it { k::policy::evidence::Limit::Minors { .. } | k::policy::evidence::Limit::MinCompatibility { .. } => {} };
    let _: fn(u16, u16, k::policy::evidence::SetBy, String) -> k::policy::evidence::Limit = |allowed, upstream, set_by, source| k::policy::evidence::Limit::Minors { allowed, upstream, set_by, source };
    let _: fn(k::Minor, k::Minor) -> k::policy::evidence::Limit = |reported, oldest| k::policy::evidence::Limit::MinCompatibility { reported, oldest };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::evidence::Limit>(); }
    let _: fn(k::policy::evidence::Newer, Vec<String>) -> k::policy::evidence::MustGoFirst = |newer, fargate| k::policy::evidence::MustGoFirst { newer, fargate };
    let _: fn(&'static k::policy::evidence::MustGoFirst, k::policy::evidence::Newer) -> k::policy::evidence::MustGoFirst = <k::policy::evidence::MustGoFirst>::with;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::evidence::MustGoFirst>(); }
    let _: fn(k::inventory::component::Component, k::Minor, k::Minor, Vec<k::policy::evidence::Group>, usize, Option<k::Minor>) -> k::policy::evidence::Newer = |component, oldest, newest, groups, judged, back_to| k::policy::evidence::Newer { component, oldest, newest, groups, judged, back_to };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::evidence::Newer>(); }
    let _: fn(Option<k::Minor>, Option<String>, Option<&'static str>) -> k::policy::evidence::NoLegalPlan = |before, object, rule| k::policy::evidence::NoLegalPlan { before, object, rule };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::evidence::NoLegalPlan>(); }
    let _: fn(Vec<String>, Vec<String>, usize) -> k::policy::evidence::Nodes = |nodes, versions, of| k::policy::evidence::Nodes { nodes, versions, of };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::evidence::Nodes>(); }
    let _: fn(String, k::Minor, k::Minor, u16, k::policy::evidence::Limit, Vec<String>, Vec<String>) -> k::policy::evidence::Pair = |node, kubelet, kube_proxy, distance, limit, pods, versions| k::policy::evidence::Pair { node, kubelet, kube_proxy, distance, limit, pods, versions };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::evidence::Pair>(); }
    let _: fn(k::Minor, Vec<k::Minor>) -> k::policy::evidence::Path = |from, minors| k::policy::evidence::Path { from, minors };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::evidence::Path>(); }
    let _: fn(&'static str, Vec<(&'static k::policy::runtimes::RuntimeEnd, Vec<String>)>, Vec<String>) -> k::policy::evidence::Runtime = |kind, ends, versions| k::policy::evidence::Runtime { kind, ends, versions };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::evidence::Runtime>(); }
    let _ = |it: k::policy::evidence::SetBy| match it { k::policy::evidence::SetBy::Upstream { .. } | k::policy::evidence::SetBy::Platform { .. } | k::policy::evidence::SetBy::Custom { .. } => {} };
    let _: fn(String) -> k::policy::evidence::SetBy = k::policy::evidence::SetBy::Platform;
    let _: fn(String) -> k::policy::evidence::SetBy = k::policy::evidence::SetBy::Custom;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::evidence::SetBy>(); }
    let _: fn(bool, u16, k::policy::evidence::Limit, k::Minor, k::Minor, Vec<(k::Minor, Vec<k::policy::evidence::Subject>)>, Vec<String>) -> k::policy::evidence::Spread = |by_binary, distance, limit, oldest, newest, instances, versions| k::policy::evidence::Spread { by_binary, distance, limit, oldest, newest, instances, versions };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::evidence::Spread>(); }
    let _ = |it: k::policy::evidence::Subject| match it { k::policy::evidence::Subject::Node { .. } | k::policy::evidence::Subject::Instance { .. } => {} };
    let _: fn(String) -> k::policy::evidence::Subject = k::policy::evidence::Subject::Node;
    let _: fn(String, Option<String>) -> k::policy::evidence::Subject = |name, node| k::policy::evidence::Subject::Instance { name, node };
    let _: fn(&'static k::policy::evidence::Subject) -> &'static str = <k::policy::evidence::Subject>::name;
    let _: fn(&'static k::policy::evidence::Subject) -> Option<&'static str> = <k::policy::evidence::Subject>::node;
    { fn has<T: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug>() {} has::<k::policy::evidence::Subject>(); }
    let _: fn(k::Minor, k::Minor, Vec<k::policy::evidence::Subject>) -> k::policy::evidence::TooCompatible = |target, reported, apiservers| k::policy::evidence::TooCompatible { target, reported, apiservers };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::evidence::TooCompatible>(); }
    let _: fn(k::Minor, k::Minor, k::Minor) -> k::policy::evidence::TooFarBack = |target, newest, nearest| k::policy::evidence::TooFarBack { target, newest, nearest };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::evidence::TooFarBack>(); }
    use k::policy::evidence::Evidence as _;
    let _: fn(k::inventory::component::Component, k::inventory::version::Minor, bool, Vec<k::policy::evidence::Group>, usize, Vec<String>) -> k::policy::evidence::Behind = |component, apiserver, is_ahead, groups, judged, fargate| k::policy::evidence::Behind { component, apiserver, is_ahead, groups, judged, fargate };
    let _: fn(String, k::inventory::version::Minor, k::inventory::version::Minor, k::inventory::version::Minor, k::policy::evidence::Limit, Option<(k::inventory::version::Minor, k::inventory::version::Minor)>) -> k::policy::evidence::Client = |version, minor, oldest, newest, limit, fitting| k::policy::evidence::Client { version, minor, oldest, newest, limit, fitting };
    let _: fn(k::inventory::version::Minor, u16, k::policy::evidence::Limit, k::inventory::version::Minor, Option<k::inventory::version::Minor>, Vec<k::policy::evidence::Subject>, usize, Vec<String>) -> k::policy::evidence::Group = |minor, distance, limit, within, fails_from, subjects, count, versions| k::policy::evidence::Group { minor, distance, limit, within, fails_from, subjects, count, versions };
    let _: fn(k::inventory::version::Minor, Vec<(k::inventory::version::Minor, Vec<String>)>, Vec<String>, usize, k::policy::evidence::SetBy, String) -> k::policy::evidence::LeftBehind = |target, refused, versions, judged, set_by, source| k::policy::evidence::LeftBehind { target, refused, versions, judged, set_by, source };
    let _: fn(k::inventory::version::Minor, k::inventory::version::Minor) -> k::policy::evidence::Limit = |reported, oldest| k::policy::evidence::Limit::MinCompatibility { reported, oldest };
    let _: fn(k::inventory::component::Component, k::inventory::version::Minor, k::inventory::version::Minor, Vec<k::policy::evidence::Group>, usize, Option<k::inventory::version::Minor>) -> k::policy::evidence::Newer = |component, oldest, newest, groups, judged, back_to| k::policy::evidence::Newer { component, oldest, newest, groups, judged, back_to };
    let _: fn(Option<k::inventory::version::Minor>, Option<String>, Option<&'static str>) -> k::policy::evidence::NoLegalPlan = |before, object, rule| k::policy::evidence::NoLegalPlan { before, object, rule };
    let _: fn(String, k::inventory::version::Minor, k::inventory::version::Minor, u16, k::policy::evidence::Limit, Vec<String>, Vec<String>) -> k::policy::evidence::Pair = |node, kubelet, kube_proxy, distance, limit, pods, versions| k::policy::evidence::Pair { node, kubelet, kube_proxy, distance, limit, pods, versions };
    let _: fn(k::inventory::version::Minor, Vec<k::inventory::version::Minor>) -> k::policy::evidence::Path = |from, minors| k::policy::evidence::Path { from, minors };
    let _: fn(bool, u16, k::policy::evidence::Limit, k::inventory::version::Minor, k::inventory::version::Minor, Vec<(k::inventory::version::Minor, Vec<k::policy::evidence::Subject>)>, Vec<String>) -> k::policy::evidence::Spread = |by_binary, distance, limit, oldest, newest, instances, versions| k::policy::evidence::Spread { by_binary, distance, limit, oldest, newest, instances, versions };
    let _: fn(k::inventory::version::Minor, k::inventory::version::Minor, Vec<k::policy::evidence::Subject>) -> k::policy::evidence::TooCompatible = |target, reported, apiservers| k::policy::evidence::TooCompatible { target, reported, apiservers };
    let _: fn(k::inventory::version::Minor, k::inventory::version::Minor, k::inventory::version::Minor) -> k::policy::evidence::TooFarBack = |target, newest, nearest| k::policy::evidence::TooFarBack { target, newest, nearest };
}

fn policy_file_error() {
    use k::policy::file_error as _;
    let _ = |it: k::policy::file_error::FileError| match it { k::policy::file_error::FileError::Empty { .. } | k::policy::file_error::FileError::At { .. } | k::policy::file_error::FileError::Whole { .. } => {} };
    let _: fn(&'static str, String, &'static str) -> k::policy::file_error::FileError = |what, file, takes| k::policy::file_error::FileError::Empty { what, file, takes };
    let _: fn(&'static str, String, u64, u64, String) -> k::policy::file_error::FileError = |what, file, line, column, reason| k::policy::file_error::FileError::At { what, file, line, column, reason };
    let _: fn(&'static str, String, String) -> k::policy::file_error::FileError = |what, file, reason| k::policy::file_error::FileError::Whole { what, file, reason };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display>() {} has::<k::policy::file_error::FileError>(); }
}

fn policy_finding() {
    use k::policy::finding as _;
    let _: fn(&'static k::policy::rules::Rule, k::Severity, k::report::Evidence) -> k::policy::finding::Finding = |rule, severity, evidence| k::policy::finding::Finding { rule, severity, evidence };
    let _: fn(&'static k::policy::finding::Finding) -> std::borrow::Cow<'static, str> = <k::policy::finding::Finding>::key;
    let _: fn(&'static k::policy::finding::Finding) -> Vec<String> = <k::policy::finding::Finding>::citations;
    let _: fn(&'static k::policy::finding::Finding) -> bool = <k::policy::finding::Finding>::is_out_of_policy_today;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::finding::Finding>(); }
    let _: fn(&'static k::policy::rules::Rule, k::report::Severity, k::report::Evidence) -> k::policy::finding::Finding = |rule, severity, evidence| k::policy::finding::Finding { rule, severity, evidence };
}

fn policy_gate() {
    use k::policy::gate as _;
    use k::policy::gate::Gate as _;
}

fn policy_limits() {
    use k::policy::limits as _;
    let _: &u16 = &k::policy::limits::NODE_UNDER_MIN_COMPATIBILITY;
    let _: &&'static str = &k::policy::limits::POLICY_URL;
    let _: fn(k::inventory::component::Component, k::inventory::component::Component, u16, u16, k::Minor, Option<k::Minor>, std::borrow::Cow<'static, str>) -> k::policy::limits::SkewLimit = |component, reference, older, newer, from, to, source| k::policy::limits::SkewLimit { component, reference, older, newer, from, to, source };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::limits::SkewLimit>(); }
    let _: &&'static [k::policy::limits::SkewLimit] = &k::policy::limits::UPSTREAM;
    let _: fn(k::inventory::component::Component, k::Minor) -> Option<k::Minor> = k::policy::limits::floor;
    let _: fn(&'static [k::policy::limits::SkewLimit], k::inventory::component::Component, k::inventory::component::Component, k::Minor) -> Option<&'static k::policy::limits::SkewLimit> = k::policy::limits::limit;
    let _: fn(k::inventory::component::Component, k::inventory::component::Component, u16, u16, k::inventory::version::Minor, Option<k::inventory::version::Minor>, std::borrow::Cow<'static, str>) -> k::policy::limits::SkewLimit = |component, reference, older, newer, from, to, source| k::policy::limits::SkewLimit { component, reference, older, newer, from, to, source };
    let _: fn(k::inventory::component::Component, k::inventory::version::Minor) -> Option<k::inventory::version::Minor> = k::policy::limits::floor;
    let _: fn(&'static [k::policy::limits::SkewLimit], k::inventory::component::Component, k::inventory::component::Component, k::inventory::version::Minor) -> Option<&'static k::policy::limits::SkewLimit> = k::policy::limits::limit;
}

fn policy_platforms() {
    use k::policy::platforms as _;
    let _ = |it: k::policy::platforms::PolicyChoice| match it { k::policy::platforms::PolicyChoice::Auto { .. } | k::policy::platforms::PolicyChoice::Upstream { .. } | k::policy::platforms::PolicyChoice::Named { .. } | k::policy::platforms::PolicyChoice::File { .. } => {} };
    let _: fn(&'static str) -> k::policy::platforms::PolicyChoice = k::policy::platforms::PolicyChoice::Named;
    let _: fn(k::policy::skew_policy::Policy) -> k::policy::platforms::PolicyChoice = k::policy::platforms::PolicyChoice::File;
    let _: fn(&'static str) -> Option<k::policy::platforms::PolicyChoice> = <k::policy::platforms::PolicyChoice>::named;
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::platforms::PolicyChoice>(); }
    let _: fn(&'static k::policy::platforms::PolicyChoice, &'static k::inventory::Inventory) -> k::policy::skew_policy::Policy = k::policy::platforms::choose;
    let _: fn() -> _ = k::policy::platforms::names;
}

fn policy_platforms_table() {
    use k::policy::platforms::table as _;
    let _: &&'static [k::policy::platforms::table::Platform] = &k::policy::platforms::table::PLATFORMS;
    let _: fn(&'static str, &'static str, &'static str, &'static str, &'static str, &'static [k::policy::platforms::table::Row]) -> k::policy::platforms::table::Platform = |name, title, source, date, note, rows| k::policy::platforms::table::Platform { name, title, source, date, note, rows };
    { fn has<T: Send + Sync + std::fmt::Debug>() {} has::<k::policy::platforms::table::Platform>(); }
    let _: fn(k::inventory::component::Component, k::inventory::component::Component, u16, k::policy::skew_policy::ServerMinors, bool, &'static str, &'static str) -> k::policy::platforms::table::Row = |component, reference, older, server, confirmed, source, date| k::policy::platforms::table::Row { component, reference, older, server, confirmed, source, date };
    { fn has<T: Send + Sync + std::fmt::Debug>() {} has::<k::policy::platforms::table::Row>(); }
}

fn policy_policy_file() {
    use k::policy::policy_file as _;
    let _: fn(&'static str, &'static str) -> Result<k::policy::skew_policy::Policy, k::policy::file_error::FileError> = k::policy::policy_file::from_text;
    let _: fn() -> serde_json::Value = k::policy::policy_file::schema;
    let _: fn(&'static k::policy::skew_policy::Policy) -> Vec<String> = k::policy::policy_file::warnings;
}

fn policy_question() {
    use k::policy::question::FailOn as _;
    use k::policy::question::Target as _;
    use k::policy::question as _;
    let _: &u16 = &k::policy::question::FURTHEST_TARGET;
    let _: &k::Minor = &k::policy::question::OLDEST_TARGET;
    let _: fn(Option<k::Target>, Option<k::FailOn>, bool, k::policy::waivers::Waivers, Option<Vec<String>>, bool, bool) -> k::policy::question::Question = |target, fail_on, allow_incomplete, waivers, rollout, finish_nodes, rollback| k::policy::question::Question { target, fail_on, allow_incomplete, waivers, rollout, finish_nodes, rollback };
    let _: fn(&'static k::policy::question::Question, &'static k::inventory::Inventory) -> Result<(), k::policy::question::TargetError> = <k::policy::question::Question>::check_target;
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::question::Question>(); }
    let _ = |it: k::policy::question::TargetError| match it { k::policy::question::TargetError::Empty { .. } | k::policy::question::TargetError::Shape { .. } | k::policy::question::TargetError::Major { .. } | k::policy::question::TargetError::NoStep { .. } | k::policy::question::TargetError::LostZero { .. } | k::policy::question::TargetError::TooOld { .. } | k::policy::question::TargetError::TooFar { .. } | k::policy::question::TargetError::Upwards { .. } | k::policy::question::TargetError::NotBelow { .. } | k::policy::question::TargetError::TooManySteps { .. } => {} };
    let _: fn(String) -> k::policy::question::TargetError = k::policy::question::TargetError::Shape;
    let _: fn(String) -> k::policy::question::TargetError = k::policy::question::TargetError::Major;
    let _: fn(k::Minor, k::Minor) -> k::policy::question::TargetError = |typed, meant| k::policy::question::TargetError::LostZero { typed, meant };
    let _: fn(k::Minor) -> k::policy::question::TargetError = k::policy::question::TargetError::TooOld;
    let _: fn(k::Minor, k::Minor, k::Minor) -> k::policy::question::TargetError = |target, newest, furthest| k::policy::question::TargetError::TooFar { target, newest, furthest };
    let _: fn(String) -> k::policy::question::TargetError = k::policy::question::TargetError::Upwards;
    let _: fn(k::Minor, k::Minor, k::Minor) -> k::policy::question::TargetError = |target, newest, back| k::policy::question::TargetError::NotBelow { target, newest, back };
    let _: fn(String) -> k::policy::question::TargetError = k::policy::question::TargetError::TooManySteps;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display>() {} has::<k::policy::question::TargetError>(); }
    let _ = |it: k::policy::question::FailOn| match it { k::policy::question::FailOn::Severity { .. } | k::policy::question::FailOn::Never { .. } => {} };
    let _: fn(k::report::Severity) -> k::policy::question::FailOn = k::policy::question::FailOn::Severity;
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::question::FailOn>(); }
    let _: &k::inventory::version::Minor = &k::policy::question::OLDEST_TARGET;
    let _: fn(Option<k::policy::question::Target>, Option<k::policy::question::FailOn>, bool, k::policy::waivers::Waivers, Option<Vec<String>>, bool, bool) -> k::policy::question::Question = |target, fail_on, allow_incomplete, waivers, rollout, finish_nodes, rollback| k::policy::question::Question { target, fail_on, allow_incomplete, waivers, rollout, finish_nodes, rollback };
    let _ = |it: k::policy::question::Target| match it { k::policy::question::Target::Minor { .. } | k::policy::question::Target::Patch { .. } | k::policy::question::Target::Build { .. } | k::policy::question::Target::Next { .. } | k::policy::question::Target::Plus { .. } => {} };
    let _: fn(k::inventory::version::Minor) -> k::policy::question::Target = k::policy::question::Target::Minor;
    let _: fn(k::inventory::version::Version) -> k::policy::question::Target = k::policy::question::Target::Patch;
    let _: fn(k::inventory::version::Version, String) -> k::policy::question::Target = |version, suffix| k::policy::question::Target::Build { version, suffix };
    let _: fn(u16) -> k::policy::question::Target = k::policy::question::Target::Plus;
    let _: fn(&'static k::policy::question::Target, Option<k::policy::apiservers::Apiservers>) -> Result<(), k::policy::question::TargetError> = <k::policy::question::Target>::check_reach;
    let _: fn(&'static k::policy::question::Target) -> Result<(), k::policy::question::TargetError> = <k::policy::question::Target>::check_rollback;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::str::FromStr>() {} has::<k::policy::question::Target>(); }
    let _: fn(k::inventory::version::Minor, k::inventory::version::Minor) -> k::policy::question::TargetError = |typed, meant| k::policy::question::TargetError::LostZero { typed, meant };
    let _: fn(k::inventory::version::Minor) -> k::policy::question::TargetError = k::policy::question::TargetError::TooOld;
    let _: fn(k::inventory::version::Minor, k::inventory::version::Minor, k::inventory::version::Minor) -> k::policy::question::TargetError = |target, newest, furthest| k::policy::question::TargetError::TooFar { target, newest, furthest };
    let _: fn(k::inventory::version::Minor, k::inventory::version::Minor, k::inventory::version::Minor) -> k::policy::question::TargetError = |target, newest, back| k::policy::question::TargetError::NotBelow { target, newest, back };
}

fn policy_rollback() {
    use k::policy::rollback as _;
}

fn policy_rollback_offers() {
    use k::policy::rollback::offers as _;
    let _: &&'static [k::policy::rollback::offers::Offer] = &k::policy::rollback::offers::OFFERS;
    let _: fn(k::inventory::platform::Platform, &'static str, k::policy::rollback::offers::Offered, &'static str, &'static str, &'static str) -> k::policy::rollback::offers::Offer = |platform, name, control_plane, terms, source, date| k::policy::rollback::offers::Offer { platform, name, control_plane, terms, source, date };
    let _: fn(k::inventory::platform::Platform) -> Option<&'static k::policy::rollback::offers::Offer> = <k::policy::rollback::offers::Offer>::of;
    { fn has<T: Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::rollback::offers::Offer>(); }
    let _ = |it: k::policy::rollback::offers::Offered| match it { k::policy::rollback::offers::Offered::Yes { .. } | k::policy::rollback::offers::Offered::WhileEmulated { .. } | k::policy::rollback::offers::Offered::No { .. } | k::policy::rollback::offers::Offered::Unknown { .. } => {} };
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::rollback::offers::Offered>(); }
}

fn policy_rules() {
    use k::policy::rules as _;
    let _: &k::policy::rules::Rules = &k::policy::rules::ALL;
    let _ = |it: k::policy::rules::About| match it { k::policy::rules::About::Today { .. } | k::policy::rules::About::Target { .. } | k::policy::rules::About::Rollout { .. } => {} };
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::rules::About>(); }
    let _ = |it: k::policy::rules::Allows| match it { k::policy::rules::Allows::ByTable { .. } | k::policy::rules::Allows::InWords { .. } => {} };
    let _: fn(k::inventory::component::Component, k::policy::rules::Side) -> k::policy::rules::Allows = k::policy::rules::Allows::ByTable;
    let _: fn(&'static str) -> k::policy::rules::Allows = k::policy::rules::Allows::InWords;
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::rules::Allows>(); }
    let _ = |it: k::policy::rules::Rule| { let _: &&'static str = &it.name; };
    let _ = |it: k::policy::rules::Rule| { let _: &Option<k::inventory::component::Component> = &it.component; };
    let _ = |it: k::policy::rules::Rule| { let _: &&'static [k::Severity] = &it.severities; };
    let _ = |it: k::policy::rules::Rule| { let _: &k::policy::rules::About = &it.about; };
    let _ = |it: k::policy::rules::Rule| { let _: &&'static str = &it.what; };
    let _ = |it: k::policy::rules::Rule| { let _: &&'static str = &it.why; };
    let _ = |it: k::policy::rules::Rule| { let _: &k::policy::rules::Allows = &it.allows; };
    let _ = |it: k::policy::rules::Rule| { let _: &&'static str = &it.remedy; };
    let _ = |it: k::policy::rules::Rule| { let _: &&'static str = &it.source; };
    let _: fn(&'static k::policy::rules::Rule) -> &'static str = <k::policy::rules::Rule>::stem;
    let _: fn(&'static k::policy::rules::Rule) -> &'static str = <k::policy::rules::Rule>::key;
    { fn has<T: Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug>() {} has::<k::policy::rules::Rule>(); }
    use k::policy::rules::Rules as _;
    let _ = |it: k::policy::rules::Side| match it { k::policy::rules::Side::Older { .. } | k::policy::rules::Side::OlderToday { .. } | k::policy::rules::Side::Newer { .. } | k::policy::rules::Side::EitherWay { .. } => {} };
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::rules::Side>(); }
    let _: fn(&'static str) -> Option<&'static k::policy::rules::Rule> = k::policy::rules::named;
    let _ = |it: k::policy::rules::Rule| { let _: &&'static [k::report::Severity] = &it.severities; };
}

fn policy_rules_apart() {
    use k::policy::rules::apart as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::apart::APISERVERS;
    let _: &k::policy::rules::Rule = &k::policy::rules::apart::KUBECTL;
    use k::policy::rules::apart::KUBE_PROXY_KUBELET as _;
}

fn policy_rules_apiserver_ha_spread() {
    use k::policy::rules::apiserver_ha_spread::RULE as _;
    use k::policy::rules::apiserver_ha_spread as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::apiserver_ha_spread::RULE;
}

fn policy_rules_behind() {
    use k::policy::rules::behind as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::behind::CLOUD_CONTROLLER_MANAGER;
    let _: &k::policy::rules::Rule = &k::policy::rules::behind::KUBELET;
    let _: &k::policy::rules::Rule = &k::policy::rules::behind::KUBE_CONTROLLER_MANAGER;
    let _: &k::policy::rules::Rule = &k::policy::rules::behind::KUBE_PROXY;
    let _: &k::policy::rules::Rule = &k::policy::rules::behind::KUBE_SCHEDULER;
    let _: fn(k::inventory::component::Component) -> &'static k::policy::rules::Rule = k::policy::rules::behind::of;
}

fn policy_rules_kube_proxy_behind() {
    use k::policy::rules::kube_proxy_behind::RULE as _;
    use k::policy::rules::kube_proxy_behind as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::kube_proxy_behind::RULE;
}

fn policy_rules_kube_proxy_kubelet() {
    use k::policy::rules::kube_proxy_kubelet as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::kube_proxy_kubelet::RULE;
}

fn policy_rules_kube_proxy_missing() {
    use k::policy::rules::kube_proxy_missing as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::kube_proxy_missing::RULE;
}

fn policy_rules_kube_proxy_newer() {
    use k::policy::rules::kube_proxy_newer as _;
    use k::policy::rules::kube_proxy_newer::RULE as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::kube_proxy_newer::RULE;
}

fn policy_rules_kube_proxy_post_upgrade() {
    use k::policy::rules::kube_proxy_post_upgrade as _;
    use k::policy::rules::kube_proxy_post_upgrade::RULE as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::kube_proxy_post_upgrade::RULE;
}

fn policy_rules_kubectl_client() {
    use k::policy::rules::kubectl_client::RULE as _;
    use k::policy::rules::kubectl_client as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::kubectl_client::RULE;
}

fn policy_rules_kubelet_current() {
    use k::policy::rules::kubelet_current::RULE as _;
    use k::policy::rules::kubelet_current as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::kubelet_current::RULE;
}

fn policy_rules_kubelet_newer() {
    use k::policy::rules::kubelet_newer as _;
    use k::policy::rules::kubelet_newer::RULE as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::kubelet_newer::RULE;
}

fn policy_rules_kubelet_post_upgrade() {
    use k::policy::rules::kubelet_post_upgrade as _;
    use k::policy::rules::kubelet_post_upgrade::RULE as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::kubelet_post_upgrade::RULE;
}

fn policy_rules_kubelet_unparseable() {
    use k::policy::rules::kubelet_unparseable as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::kubelet_unparseable::RULE;
}

fn policy_rules_manager_behind() {
    use k::policy::rules::manager_behind::CLOUD_CONTROLLER_MANAGER as _;
    use k::policy::rules::manager_behind::KUBE_CONTROLLER_MANAGER as _;
    use k::policy::rules::manager_behind::KUBE_SCHEDULER as _;
    use k::policy::rules::manager_behind::of as _;
    use k::policy::rules::manager_behind as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::manager_behind::CLOUD_CONTROLLER_MANAGER;
    let _: &k::policy::rules::Rule = &k::policy::rules::manager_behind::KUBE_CONTROLLER_MANAGER;
    let _: &k::policy::rules::Rule = &k::policy::rules::manager_behind::KUBE_SCHEDULER;
    let _: fn(k::inventory::component::Component) -> &'static k::policy::rules::Rule = k::policy::rules::manager_behind::of;
}

fn policy_rules_manager_newer() {
    use k::policy::rules::manager_newer as _;
    use k::policy::rules::manager_newer::CLOUD_CONTROLLER_MANAGER as _;
    use k::policy::rules::manager_newer::KUBE_CONTROLLER_MANAGER as _;
    use k::policy::rules::manager_newer::KUBE_SCHEDULER as _;
    use k::policy::rules::manager_newer::of as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::manager_newer::CLOUD_CONTROLLER_MANAGER;
    let _: &k::policy::rules::Rule = &k::policy::rules::manager_newer::KUBE_CONTROLLER_MANAGER;
    let _: &k::policy::rules::Rule = &k::policy::rules::manager_newer::KUBE_SCHEDULER;
    let _: fn(k::inventory::component::Component) -> &'static k::policy::rules::Rule = k::policy::rules::manager_newer::of;
}

fn policy_rules_manager_post_upgrade() {
    use k::policy::rules::manager_post_upgrade as _;
    use k::policy::rules::manager_post_upgrade::CLOUD_CONTROLLER_MANAGER as _;
    use k::policy::rules::manager_post_upgrade::KUBE_CONTROLLER_MANAGER as _;
    use k::policy::rules::manager_post_upgrade::KUBE_SCHEDULER as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::manager_post_upgrade::CLOUD_CONTROLLER_MANAGER;
    let _: &k::policy::rules::Rule = &k::policy::rules::manager_post_upgrade::KUBE_CONTROLLER_MANAGER;
    let _: &k::policy::rules::Rule = &k::policy::rules::manager_post_upgrade::KUBE_SCHEDULER;
}

fn policy_rules_newer() {
    use k::policy::rules::newer as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::newer::CLOUD_CONTROLLER_MANAGER;
    let _: &k::policy::rules::Rule = &k::policy::rules::newer::KUBELET;
    let _: &k::policy::rules::Rule = &k::policy::rules::newer::KUBE_CONTROLLER_MANAGER;
    let _: &k::policy::rules::Rule = &k::policy::rules::newer::KUBE_PROXY;
    let _: &k::policy::rules::Rule = &k::policy::rules::newer::KUBE_SCHEDULER;
    let _: fn(k::inventory::component::Component) -> &'static k::policy::rules::Rule = k::policy::rules::newer::of;
}

fn policy_rules_no_legal_plan() {
    use k::policy::rules::no_legal_plan as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::no_legal_plan::RULE;
}

fn policy_rules_node_runtime() {
    use k::policy::rules::node_runtime as _;
    use k::policy::rules::node_runtime::RULE as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::node_runtime::RULE;
}

fn policy_rules_nodes() {
    use k::policy::rules::nodes::KUBE_PROXY_MISSING as _;
    use k::policy::rules::nodes::KUBELET_UNPARSEABLE as _;
    use k::policy::rules::nodes as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::nodes::RUNTIME;
    let _: &k::policy::rules::Rule = &k::policy::rules::nodes::VIRTUAL;
}

fn policy_rules_path() {
    use k::policy::rules::path::NO_LEGAL_PLAN as _;
    use k::policy::rules::path as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::path::UPGRADE_PATH;
}

fn policy_rules_post_upgrade() {
    use k::policy::rules::post_upgrade as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::post_upgrade::CLOUD_CONTROLLER_MANAGER;
    let _: &k::policy::rules::Rule = &k::policy::rules::post_upgrade::KUBELET;
    let _: &k::policy::rules::Rule = &k::policy::rules::post_upgrade::KUBE_CONTROLLER_MANAGER;
    let _: &k::policy::rules::Rule = &k::policy::rules::post_upgrade::KUBE_PROXY;
    let _: &k::policy::rules::Rule = &k::policy::rules::post_upgrade::KUBE_SCHEDULER;
}

fn policy_rules_rollback() {
    use k::policy::rules::rollback as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::rollback::CLOUD_CONTROLLER_MANAGER;
    let _: &k::policy::rules::Rule = &k::policy::rules::rollback::KUBELET;
    let _: &k::policy::rules::Rule = &k::policy::rules::rollback::KUBE_CONTROLLER_MANAGER;
    let _: &k::policy::rules::Rule = &k::policy::rules::rollback::KUBE_PROXY;
    let _: &k::policy::rules::Rule = &k::policy::rules::rollback::KUBE_SCHEDULER;
    let _: &k::policy::rules::Rule = &k::policy::rules::rollback::MIN_COMPATIBILITY;
    let _: &k::policy::rules::Rule = &k::policy::rules::rollback::PLATFORM;
    let _: &k::policy::rules::Rule = &k::policy::rules::rollback::TOO_FAR;
    let _: fn(k::inventory::component::Component) -> &'static k::policy::rules::Rule = k::policy::rules::rollback::of;
}

fn policy_rules_rollback_kube_proxy_first() {
    use k::policy::rules::rollback_kube_proxy_first::RULE as _;
    use k::policy::rules::rollback_kube_proxy_first as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::rollback_kube_proxy_first::RULE;
}

fn policy_rules_rollback_kubelet_first() {
    use k::policy::rules::rollback_kubelet_first::RULE as _;
    use k::policy::rules::rollback_kubelet_first as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::rollback_kubelet_first::RULE;
}

fn policy_rules_rollback_manager_first() {
    use k::policy::rules::rollback_manager_first::CLOUD_CONTROLLER_MANAGER as _;
    use k::policy::rules::rollback_manager_first::KUBE_CONTROLLER_MANAGER as _;
    use k::policy::rules::rollback_manager_first::KUBE_SCHEDULER as _;
    use k::policy::rules::rollback_manager_first::of as _;
    use k::policy::rules::rollback_manager_first as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::rollback_manager_first::CLOUD_CONTROLLER_MANAGER;
    let _: &k::policy::rules::Rule = &k::policy::rules::rollback_manager_first::KUBE_CONTROLLER_MANAGER;
    let _: &k::policy::rules::Rule = &k::policy::rules::rollback_manager_first::KUBE_SCHEDULER;
    let _: fn(k::inventory::component::Component) -> &'static k::policy::rules::Rule = k::policy::rules::rollback_manager_first::of;
}

fn policy_rules_rollback_min_compatibility() {
    use k::policy::rules::rollback_min_compatibility::RULE as _;
    use k::policy::rules::rollback_min_compatibility as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::rollback_min_compatibility::RULE;
}

fn policy_rules_rollback_platform() {
    use k::policy::rules::rollback_platform::RULE as _;
    use k::policy::rules::rollback_platform as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::rollback_platform::RULE;
}

fn policy_rules_rollback_too_far() {
    use k::policy::rules::rollback_too_far::RULE as _;
    use k::policy::rules::rollback_too_far as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::rollback_too_far::RULE;
}

fn policy_rules_rollout() {
    use k::policy::rules::rollout as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::rollout::LEFT_BEHIND;
    let _: &k::policy::rules::Rule = &k::policy::rules::rollout::UNKNOWN_NODE;
}

fn policy_rules_rollout_left_behind() {
    use k::policy::rules::rollout_left_behind::RULE as _;
    use k::policy::rules::rollout_left_behind as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::rollout_left_behind::RULE;
}

fn policy_rules_rollout_unknown_node() {
    use k::policy::rules::rollout_unknown_node::RULE as _;
    use k::policy::rules::rollout_unknown_node as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::rollout_unknown_node::RULE;
}

fn policy_rules_upgrade_path() {
    use k::policy::rules::upgrade_path::RULE as _;
    use k::policy::rules::upgrade_path as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::upgrade_path::RULE;
}

fn policy_rules_virtual_nodes() {
    use k::policy::rules::virtual_nodes::RULE as _;
    use k::policy::rules::virtual_nodes as _;
    let _: &k::policy::rules::Rule = &k::policy::rules::virtual_nodes::RULE;
}

fn policy_runtimes() {
    use k::policy::runtimes as _;
    let _: &&'static [k::policy::runtimes::RuntimeEnd] = &k::policy::runtimes::ENDS;
    let _: fn(&'static str, Option<(u32, u32)>, k::Minor, &'static str, &'static str, &'static str) -> k::policy::runtimes::RuntimeEnd = |kind, since, kubelet, what, source, date| k::policy::runtimes::RuntimeEnd { kind, since, kubelet, what, source, date };
    { fn has<T: Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::runtimes::RuntimeEnd>(); }
    let _: fn(&'static k::inventory::Node, k::Minor) -> _ = k::policy::runtimes::ends_before;
    let _: fn(&'static str, Option<(u32, u32)>, k::inventory::version::Minor, &'static str, &'static str, &'static str) -> k::policy::runtimes::RuntimeEnd = |kind, since, kubelet, what, source, date| k::policy::runtimes::RuntimeEnd { kind, since, kubelet, what, source, date };
    let _: fn(&'static k::inventory::Node, k::inventory::version::Minor) -> _ = k::policy::runtimes::ends_before;
}

fn policy_skew_policy() {
    use k::policy::skew_policy as _;
    let _: fn(u16, u16, bool, &'static str) -> k::policy::skew_policy::BindingLimit<'static> = |older, upstream_older, is_stricter, source| k::policy::skew_policy::BindingLimit { older, upstream_older, is_stricter, source };
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::skew_policy::BindingLimit<'static>>(); }
    let _: fn(String, k::policy::skew_policy::PolicyKind, String, Option<k::inventory::platform::Mark>, Vec<k::policy::skew_policy::StricterLimit>) -> k::policy::skew_policy::Policy = |name, kind, source, detected_from, stricter| k::policy::skew_policy::Policy { name, kind, source, detected_from, stricter };
    let _: fn() -> k::policy::skew_policy::Policy = <k::policy::skew_policy::Policy>::upstream;
    let _: fn(&'static k::policy::skew_policy::Policy, k::inventory::component::Component, k::inventory::component::Component, k::Minor, k::Minor) -> k::policy::skew_policy::BindingLimit<'static> = <k::policy::skew_policy::Policy>::older;
    let _: fn(&'static k::policy::skew_policy::Policy, k::inventory::component::Component, k::Minor, k::Minor) -> bool = <k::policy::skew_policy::Policy>::is_behind;
    let _: fn(&'static k::policy::skew_policy::Policy, k::inventory::component::Component, k::Minor, k::Minor, Option<k::Minor>) -> bool = <k::policy::skew_policy::Policy>::is_behind_today;
    let _: fn(&'static k::policy::skew_policy::Policy, k::inventory::component::Component, k::Minor, k::Minor) -> bool = <k::policy::skew_policy::Policy>::is_newer;
    let _: fn(&'static k::policy::skew_policy::Policy, k::Minor, k::Minor) -> k::policy::skew_policy::BindingLimit<'static> = <k::policy::skew_policy::Policy>::pair_limit;
    let _: fn(&'static k::policy::skew_policy::Policy, k::Minor, k::Minor) -> bool = <k::policy::skew_policy::Policy>::is_pair_apart;
    let _: fn(&'static k::policy::skew_policy::Policy, k::Minor, k::Minor) -> k::policy::skew_policy::BindingLimit<'static> = <k::policy::skew_policy::Policy>::spread_limit;
    let _: fn(&'static k::policy::skew_policy::Policy, k::Minor, k::Minor) -> bool = <k::policy::skew_policy::Policy>::is_spread;
    let _: fn(&'static k::policy::skew_policy::Policy, k::inventory::component::Component, k::Minor) -> k::Minor = <k::policy::skew_policy::Policy>::good_until;
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::skew_policy::Policy>(); }
    let _ = |it: k::policy::skew_policy::PolicyKind| match it { k::policy::skew_policy::PolicyKind::Upstream { .. } | k::policy::skew_policy::PolicyKind::Platform { .. } | k::policy::skew_policy::PolicyKind::Custom { .. } => {} };
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::skew_policy::PolicyKind>(); }
    let _ = |it: k::policy::skew_policy::ServerMinors| match it { k::policy::skew_policy::ServerMinors::All { .. } | k::policy::skew_policy::ServerMinors::Every { .. } => {} };
    let _: fn(k::Minor, Option<k::Minor>, u16, u16) -> k::policy::skew_policy::ServerMinors = |from, to, modulus, remainder| k::policy::skew_policy::ServerMinors::Every { from, to, modulus, remainder };
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::skew_policy::ServerMinors>(); }
    let _: fn(k::policy::limits::SkewLimit, k::policy::skew_policy::ServerMinors, std::borrow::Cow<'static, str>) -> k::policy::skew_policy::StricterLimit = |limit, server, date| k::policy::skew_policy::StricterLimit { limit, server, date };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::skew_policy::StricterLimit>(); }
    let _: fn(&'static k::policy::skew_policy::Policy, k::inventory::component::Component, k::inventory::component::Component, k::inventory::version::Minor, k::inventory::version::Minor) -> k::policy::skew_policy::BindingLimit<'static> = <k::policy::skew_policy::Policy>::older;
    let _: fn(&'static k::policy::skew_policy::Policy, k::inventory::component::Component, k::inventory::version::Minor, k::inventory::version::Minor) -> bool = <k::policy::skew_policy::Policy>::is_behind;
    let _: fn(&'static k::policy::skew_policy::Policy, k::inventory::component::Component, k::inventory::version::Minor, k::inventory::version::Minor, Option<k::inventory::version::Minor>) -> bool = <k::policy::skew_policy::Policy>::is_behind_today;
    let _: fn(&'static k::policy::skew_policy::Policy, k::inventory::component::Component, k::inventory::version::Minor, k::inventory::version::Minor) -> bool = <k::policy::skew_policy::Policy>::is_newer;
    let _: fn(&'static k::policy::skew_policy::Policy, k::inventory::version::Minor, k::inventory::version::Minor) -> k::policy::skew_policy::BindingLimit<'static> = <k::policy::skew_policy::Policy>::pair_limit;
    let _: fn(&'static k::policy::skew_policy::Policy, k::inventory::version::Minor, k::inventory::version::Minor) -> bool = <k::policy::skew_policy::Policy>::is_pair_apart;
    let _: fn(&'static k::policy::skew_policy::Policy, k::inventory::version::Minor, k::inventory::version::Minor) -> k::policy::skew_policy::BindingLimit<'static> = <k::policy::skew_policy::Policy>::spread_limit;
    let _: fn(&'static k::policy::skew_policy::Policy, k::inventory::version::Minor, k::inventory::version::Minor) -> bool = <k::policy::skew_policy::Policy>::is_spread;
    let _: fn(&'static k::policy::skew_policy::Policy, k::inventory::component::Component, k::inventory::version::Minor) -> k::inventory::version::Minor = <k::policy::skew_policy::Policy>::good_until;
    let _: fn(k::inventory::version::Minor, Option<k::inventory::version::Minor>, u16, u16) -> k::policy::skew_policy::ServerMinors = |from, to, modulus, remainder| k::policy::skew_policy::ServerMinors::Every { from, to, modulus, remainder };
}

fn policy_target() {
    use k::policy::target as _;
    let _: fn(&'static k::Target, &'static k::inventory::Inventory) -> bool = k::policy::target::is_done;
    use k::policy::target::TargetAsked as _;
    use k::policy::target::TargetKind as _;
    let _: fn(&'static k::policy::question::Target, &'static k::inventory::Inventory) -> bool = k::policy::target::is_done;
}

fn policy_verdict() {
    use k::policy::verdict::Severity as _;
    use k::policy::verdict::Verdict as _;
    use k::policy::verdict as _;
}

fn policy_waiver_file() {
    use k::policy::waiver_file as _;
    let _: fn(&'static str, &'static str) -> Result<Vec<k::policy::waivers::Waiver>, k::policy::file_error::FileError> = k::policy::waiver_file::from_text;
    let _: fn() -> serde_json::Value = k::policy::waiver_file::schema;
}

fn policy_waivers() {
    use k::policy::waivers as _;
    let _ = |it: k::policy::waivers::Acceptance| { let _: &Vec<k::report::Accepted> = &it.waivers; };
    let _: fn(&'static k::policy::waivers::Acceptance, &'static k::policy::finding::Finding) -> bool = <k::policy::waivers::Acceptance>::covers;
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::waivers::Acceptance>(); }
    let _: fn(String, Vec<String>, Option<String>, Option<String>, Option<String>, Option<String>, String, u64) -> k::policy::waivers::Waiver = |key, nodes, pool, until, reason, by, file, line| k::policy::waivers::Waiver { key, nodes, pool, until, reason, by, file, line };
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::waivers::Waiver>(); }
    let _: fn(Vec<k::policy::waivers::Waiver>, jiff::civil::Date) -> k::policy::waivers::Waivers = |list, today| k::policy::waivers::Waivers { list, today };
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::policy::waivers::Waivers>(); }
    use k::policy::waivers::Accepted as _;
    use k::policy::waivers::WaiverState as _;
}

fn render() {
    use k::render::Format as _;
    use k::render::Style as _;
    use k::render as _;
    let _ = |it: k::render::GroupBy| match it { k::render::GroupBy::Pool { .. } | k::render::GroupBy::Version { .. } | k::render::GroupBy::Zone { .. } => {} };
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::render::GroupBy>(); }
    let _ = |it: k::render::SortBy| match it { k::render::SortBy::Name { .. } | k::render::SortBy::Pool { .. } | k::render::SortBy::Version { .. } | k::render::SortBy::GoodUntil { .. } => {} };
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::render::SortBy>(); }
    let _: fn(String, Option<String>) -> k::render::UnknownFormat = |given, nearest| k::render::UnknownFormat { given, nearest };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display>() {} has::<k::render::UnknownFormat>(); }
    let _ = |it: k::render::View| match it { k::render::View::Nodes { .. } | k::render::View::Pools { .. } => {} };
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::render::View>(); }
    let _: fn(&'static k::Report, k::Format) -> Vec<String> = k::render::aside;
    let _: fn(&'static k::Report, k::Format, &'static k::Style, &'static mut dyn std::io::Write) -> std::io::Result<()> = k::render::render;
    let _ = |it: k::render::Format| match it { k::render::Format::Table { .. } | k::render::Format::Wide { .. } | k::render::Format::Json { .. } | k::render::Format::Yaml { .. } | k::render::Format::Junit { .. } | k::render::Format::Sarif { .. } | k::render::Format::Markdown { .. } | k::render::Format::Csv { .. } | k::render::Format::Html { .. } | k::render::Format::Name { .. } | k::render::Format::Runbook { .. } => {} };
    let _: &[k::render::Format; 11] = &<k::render::Format>::ALL;
    let _: fn(k::render::Format) -> &'static str = <k::render::Format>::name;
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::str::FromStr>() {} has::<k::render::Format>(); }
    let _: fn(Option<usize>, Option<usize>, bool, bool, Option<bool>, bool, bool, Option<k::render::SortBy>, Option<k::render::GroupBy>, Option<k::inventory::selector::Selector>, bool, Option<k::render::View>, bool, String) -> k::render::Style = |width, height, color, utf8, fold, no_headers, quiet, sort_by, group_by, selector, only_problems, view, details, reading_flags| k::render::Style { width, height, color, utf8, fold, no_headers, quiet, sort_by, group_by, selector, only_problems, view, details, reading_flags };
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::render::Style>(); }
    let _: fn(&'static k::report::Report, k::render::Format) -> Vec<String> = k::render::aside;
    let _: fn(&'static k::report::Report, k::render::Format, &'static k::render::Style, &'static mut dyn std::io::Write) -> std::io::Result<()> = k::render::render;
}

fn render_escape() {
    use k::render::escape as _;
    let _: fn(&'static str) -> String = k::render::escape::ascii;
    let _: fn(_, &'static mut dyn std::io::Write) -> _ = k::render::escape::escaping;
    let _: fn(char) -> bool = k::render::escape::is_hostile;
    let _: fn(&'static str) -> std::borrow::Cow<'static, str> = k::render::escape::json;
    let _: fn(&'static str) -> std::borrow::Cow<'static, str> = k::render::escape::visible;
    let _: fn(&'static u8, &'static mut dyn std::io::Write) -> std::io::Result<()> = k::render::escape::write_json;
    let _: fn(&'static str) -> std::borrow::Cow<'static, str> = k::render::escape::yaml;
}

fn render_explain() {
    use k::render::explain as _;
    let _: fn(&'static k::Style, &'static mut dyn std::io::Write) -> std::io::Result<()> = k::render::explain::list;
    let _: fn(&'static k::policy::platforms::table::Row) -> String = k::render::explain::platform_limit;
    let _: fn(&'static k::policy::rules::Rule, Option<&'static k::Report>, &'static k::Style, &'static mut dyn std::io::Write) -> std::io::Result<()> = k::render::explain::rule;
    let _: fn() -> String = k::render::explain::rule_table;
    let _: fn(&'static k::Style, &'static mut dyn std::io::Write) -> std::io::Result<()> = k::render::explain::waivers;
    let _: fn(&'static k::render::Style, &'static mut dyn std::io::Write) -> std::io::Result<()> = k::render::explain::list;
    let _: fn(&'static k::policy::rules::Rule, Option<&'static k::report::Report>, &'static k::render::Style, &'static mut dyn std::io::Write) -> std::io::Result<()> = k::render::explain::rule;
    let _: fn(&'static k::render::Style, &'static mut dyn std::io::Write) -> std::io::Result<()> = k::render::explain::waivers;
}

fn render_fleet() {
    use k::render::fleet as _;
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display>() {} has::<k::render::fleet::OfOneCluster>(); }
    let _: fn(k::Format) -> Result<(), k::render::fleet::OfOneCluster> = k::render::fleet::check;
    let _: fn(&'static k::report::fleet::Fleet, k::Format, &'static k::Style, &'static mut dyn std::io::Write) -> std::io::Result<()> = k::render::fleet::render;
    let _: fn(k::render::Format) -> Result<(), k::render::fleet::OfOneCluster> = k::render::fleet::check;
    let _: fn(&'static k::report::fleet::Fleet, k::render::Format, &'static k::render::Style, &'static mut dyn std::io::Write) -> std::io::Result<()> = k::render::fleet::render;
}

fn render_json() {
    use k::render::json as _;
    let _: fn(&'static str, &'static str, _, _, _, Option<k::render::json::Text>, Option<k::render::json::Text>, &'static str, bool, Option<bool>, _, _, _, _, Option<_>, _, _, _, Option<_>, Option<_>, _, _, _, Vec<_>, Vec<_>, Vec<_>) -> k::render::json::Document<'static> = |api_version, kind, tool, source, policy, server_version, target, verdict, ready, in_policy, gate, summary, pools, control_plane, kubectl, nodes, stray_kube_proxies, path, plan, platform, findings, not_assessed, lagging_kubelets, assumed, excluded, accepted| k::render::json::Document { api_version, kind, tool, source, policy, server_version, target, verdict, ready, in_policy, gate, summary, pools, control_plane, kubectl, nodes, stray_kube_proxies, path, plan, platform, findings, not_assessed, lagging_kubelets, assumed, excluded, accepted };
    { fn has<T: serde::Serialize>() {} has::<k::render::json::Document<'static>>(); }
    let _: &&'static str = &k::render::json::LIST_SCHEMA;
    let _: fn(&'static str, &'static str, u8, _, Vec<_>, _) -> k::render::json::List<'static> = |api_version, kind, exit_code, summary, clusters, items| k::render::json::List { api_version, kind, exit_code, summary, clusters, items };
    { fn has<T: serde::Serialize>() {} has::<k::render::json::List<'static>>(); }
    let _: &&'static str = &k::render::json::SCHEMA;
    { fn has<T: Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} has::<k::render::json::Text>(); }
    let _: fn() -> _ = k::render::json::list_schema;
    let _: fn() -> _ = k::render::json::schema;
}

fn render_sentences() {
    use k::render::sentences as _;
    let _: &&'static [&'static str] = &k::render::sentences::GRANTED_VERBS;
    let _: fn(String, String, k::inventory::gap::Capability, bool, bool, Option<&'static str>, Vec<String>, usize, Option<String>, Option<String>) -> k::render::sentences::GapText = |title, reason, capability, required, partial, skipped, objects, more_objects, verify, grant| k::render::sentences::GapText { title, reason, capability, required, partial, skipped, objects, more_objects, verify, grant };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::render::sentences::GapText>(); }
    let _: fn(&'static k::render::sentences::Pools<'static>) -> usize = <k::render::sentences::Pools<'static>>::count;
    let _: fn(&'static k::render::sentences::Pools<'static>, &'static [&'static str], usize) -> String = <k::render::sentences::Pools<'static>>::names;
    let _: fn(&'static [k::report::NodeRow]) -> k::render::sentences::Pools<'static> = <k::render::sentences::Pools<'static>>::new;
    let _: fn(&'static k::render::sentences::Pools<'static>, &'static [String], usize) -> String = <k::render::sentences::Pools<'static>>::describe;
    let _: fn(&'static k::render::sentences::Pools<'static>, &'static [String], k::render::sentences::Space) -> String = <k::render::sentences::Pools<'static>>::shares;
    { fn has<T: Send + Sync>() {} has::<k::render::sentences::Pools<'static>>(); }
    let _: &&'static str = &k::render::sentences::SCOPE;
    let _: fn(usize, bool) -> k::render::sentences::Space = |columns, all_names| k::render::sentences::Space { columns, all_names };
    { fn has<T: Clone + Copy + Send + Sync + std::fmt::Debug>() {} has::<k::render::sentences::Space>(); }
    let _ = |it: k::render::sentences::StepLine| { let _: &Vec<String> = &it.pools; };
    let _ = |it: k::render::sentences::StepLine| { let _: &String = &it.subject; };
    let _ = |it: k::render::sentences::StepLine| { let _: &String = &it.versions; };
    let _ = |it: k::render::sentences::StepLine| { let _: &String = &it.why; };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::render::sentences::StepLine>(); }
    let _: fn(&'static k::report::Accepted) -> String = k::render::sentences::acceptance;
    let _: fn(&'static k::Report) -> Vec<String> = k::render::sentences::acceptances;
    let _: fn(i64) -> String = k::render::sentences::age;
    let _: fn(&'static k::policy::rules::Rule) -> String = k::render::sentences::allowed;
    let _: fn(&'static [k::plan::steps::Alternative]) -> Option<String> = k::render::sentences::alternatives;
    let _: fn(&'static k::report::Assumed) -> String = k::render::sentences::assumed;
    let _: fn(&'static k::plan::steps::Cause, Option<&'static str>) -> String = k::render::sentences::cause;
    let _: fn(&'static k::report::Source) -> String = k::render::sentences::cluster;
    let _: fn(&'static k::Report) -> String = k::render::sentences::cluster_line;
    let _: fn(usize, &'static str) -> String = k::render::sentences::count;
    let _: fn(&'static k::report::Evidence) -> String = k::render::sentences::detail;
    let _: fn(&'static k::inventory::platform::Mark) -> String = k::render::sentences::detected_from;
    let _: fn(&'static k::report::Excluded) -> String = k::render::sentences::excluded;
    let _: fn(&'static k::Report) -> String = k::render::sentences::exit_code;
    let _: fn(&'static k::inventory::gap::Gap, &'static str) -> k::render::sentences::GapText = k::render::sentences::gap;
    let _: fn(&'static k::inventory::gap::GapReason) -> String = k::render::sentences::gap_brief;
    let _: fn(&'static k::inventory::gap::GapReason) -> String = k::render::sentences::gap_reason;
    let _: fn(&'static k::Report) -> String = k::render::sentences::gate;
    let _: fn(&'static k::Judgement) -> Option<String> = k::render::sentences::gate_outcome;
    let _: fn(&'static k::plan::steps::GoingBack) -> String = k::render::sentences::going_back;
    let _: fn(&'static k::plan::steps::GoingBack) -> String = k::render::sentences::going_back_brief;
    let _: fn(&'static k::inventory::gap::Grant) -> String = k::render::sentences::grant;
    let _: fn(&'static k::Judgement) -> String = k::render::sentences::headline;
    let _: fn(&'static k::Report) -> Vec<String> = k::render::sentences::impossible_assumptions;
    let _: fn(&'static str) -> &'static str = k::render::sentences::instance_source;
    let _: fn(&'static k::report::InstanceRow) -> String = k::render::sentences::instance_version;
    let _: fn(&'static k::Report, &'static k::render::sentences::Pools<'static>, usize) -> Option<String> = k::render::sentences::lagging;
    let _: fn(std::vec::IntoIter<&'static str>, usize) -> String = k::render::sentences::list;
    let _: fn(&'static k::Report) -> Option<String> = k::render::sentences::missing;
    let _: fn(k::report::Mode) -> &'static str = k::render::sentences::mode;
    let _: fn(usize, &'static str) -> String = k::render::sentences::more;
    let _: fn(&'static [String], usize) -> String = k::render::sentences::names;
    let _: fn(&'static [&'static str], usize) -> String = k::render::sentences::names_within;
    let _: fn(k::plan::steps::NoPlan) -> &'static str = k::render::sentences::no_plan;
    let _: fn(&'static k::plan::steps::StepNote, usize) -> String = k::render::sentences::note;
    let _: fn(&'static [usize]) -> String = k::render::sentences::numbers;
    let _: fn(&'static k::plan::steps::Obstacle) -> String = k::render::sentences::obstacle;
    let _: fn(usize, usize, &'static str) -> String = k::render::sentences::of;
    let _: fn(&'static k::policy::rollback::offers::Offer) -> String = k::render::sentences::offer;
    let _: fn(k::report::Mode) -> &'static str = k::render::sentences::origin;
    let _: fn(&'static [&'static k::policy::evidence::Pair], usize) -> String = k::render::sentences::pairs_title;
    let _: fn(&'static k::Plan) -> String = k::render::sentences::plan_counts;
    let _: fn(&'static k::Plan, &'static k::render::sentences::Pools<'static>, usize) -> Vec<String> = k::render::sentences::plan_rest;
    let _: fn(&'static [String], usize) -> String = k::render::sentences::pools_within;
    let _: fn(&'static k::plan::steps::Reason) -> String = k::render::sentences::reason;
    let _: fn(&'static k::plan::steps::Reason) -> Option<String> = k::render::sentences::reason_brief;
    let _: fn(&'static [k::plan::steps::Remaining], usize) -> Vec<String> = k::render::sentences::remaining;
    let _: fn(&'static k::policy::rules::Rule, &'static k::report::Evidence) -> String = k::render::sentences::remedy;
    let _: fn(&'static k::Report) -> String = k::render::sentences::server;
    let _: fn(Option<k::Minor>, Option<k::Minor>) -> Option<String> = k::render::sentences::span;
    let _: fn(&'static k::Step, &'static k::render::sentences::Pools<'static>, usize) -> String = k::render::sentences::step;
    let _: fn(&'static k::Judgement, &'static k::Step) -> Vec<k::render::sentences::StepLine> = k::render::sentences::step_lines;
    let _: fn(&'static k::Report) -> Vec<String> = k::render::sentences::summary;
    let _: fn(&'static k::Report) -> Option<String> = k::render::sentences::target;
    let _: fn(u8) -> String = k::render::sentences::thousands;
    let _: fn(&'static k::report::Evidence) -> String = k::render::sentences::title;
    let _: fn(&'static k::Report) -> String = k::render::sentences::today;
    let _: fn(&'static k::Report) -> String = k::render::sentences::verdict;
    let _: fn(&'static str) -> &'static str = k::render::sentences::version;
    let _: fn(std::vec::IntoIter<&'static k::Report>) -> Vec<String> = k::render::sentences::waiver_notes;
    let _: fn(&'static k::report::Report) -> Vec<String> = k::render::sentences::acceptances;
    let _: fn(&'static k::report::Report) -> String = k::render::sentences::exit_code;
    let _: fn(&'static k::report::Report) -> String = k::render::sentences::gate;
    let _: fn(&'static k::report::Report, &'static k::render::sentences::Pools<'static>, usize) -> Option<String> = k::render::sentences::lagging;
    let _: fn(&'static k::report::Report) -> Option<String> = k::render::sentences::missing;
    let _: fn(&'static k::plan::steps::Plan) -> String = k::render::sentences::plan_counts;
    let _: fn(&'static k::plan::steps::Plan, &'static k::render::sentences::Pools<'static>, usize) -> Vec<String> = k::render::sentences::plan_rest;
    let _: fn(&'static k::report::Report) -> String = k::render::sentences::server;
    let _: fn(Option<k::inventory::version::Minor>, Option<k::inventory::version::Minor>) -> Option<String> = k::render::sentences::span;
    let _: fn(&'static k::plan::steps::Step, &'static k::render::sentences::Pools<'static>, usize) -> String = k::render::sentences::step;
    let _: fn(&'static k::report::Report) -> Vec<String> = k::render::sentences::summary;
    let _: fn(&'static k::report::Report) -> Option<String> = k::render::sentences::target;
    let _: fn(&'static k::report::Report) -> String = k::render::sentences::today;
    let _: fn(&'static k::report::Report) -> String = k::render::sentences::verdict;
    let _: fn(std::vec::IntoIter<&'static k::report::Report>) -> Vec<String> = k::render::sentences::waiver_notes;
}

fn render_sentences_risk() {
    use k::render::sentences::risk as _;
    let _: fn(&'static k::Risk) -> String = k::render::sentences::risk::line;
    let _: fn(&'static k::Risk) -> String = k::render::sentences::risk::remediation;
    let _: fn(&'static k::Risk) -> String = k::render::sentences::risk::title;
    let _: fn(&'static k::risks::Unchecked) -> String = k::render::sentences::risk::unchecked;
    let _: fn(&'static k::risks::Unchecked) -> Option<String> = k::render::sentences::risk::unchecked_grant;
    let _: fn(&'static k::risks::Unchecked, &'static str) -> String = k::render::sentences::risk::unchecked_verify;
    let _: fn(&'static k::Risk, &'static str) -> Option<String> = k::render::sentences::risk::verify;
}

fn report() {
    use k::report::Judgement as _;
    use k::report::Report as _;
    use k::report::Severity as _;
    use k::report::Verdict as _;
    use k::report as _;
    let _: fn(k::policy::waivers::Waiver, k::report::WaiverState, Vec<String>, Vec<String>) -> k::report::Accepted = |waiver, state, nodes, without_finding| k::report::Accepted { waiver, state, nodes, without_finding };
    let _: fn(&'static k::report::Accepted, &'static k::policy::rules::Rule, &'static str) -> bool = <k::report::Accepted>::is_about;
    let _: fn(&'static k::report::Accepted) -> bool = <k::report::Accepted>::is_whole;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::Accepted>(); }
    let _: fn(&'static k::report::AsRead, &'static k::Report) -> Option<(usize, usize)> = <k::report::AsRead>::blocking;
    let _: fn(&'static k::report::AsRead) -> usize = <k::report::AsRead>::out_of_policy;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::AsRead>(); }
    let _: fn(String, k::Minor, Vec<String>) -> k::report::Assumed = |selector, minor, nodes| k::report::Assumed { selector, minor, nodes };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::Assumed>(); }
    let _: fn(k::report::CellState, Option<i32>, k::report::Half, Vec<String>) -> k::report::Cell = |state, kubelet, kube_proxy, reasons| k::report::Cell { state, kubelet, kube_proxy, reasons };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::Cell>(); }
    let _ = |it: k::report::CellState| match it { k::report::CellState::Behind { .. } | k::report::CellState::Newer { .. } | k::report::CellState::Unknown { .. } | k::report::CellState::AtLimit { .. } | k::report::CellState::Ok { .. } | k::report::CellState::NotJudged { .. } => {} };
    let _: fn(k::report::CellState) -> &'static str = <k::report::CellState>::name;
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::report::CellState>(); }
    let _: fn(Option<k::Minor>, Option<k::Minor>, Option<usize>, Option<k::Minor>, Option<String>, Vec<k::report::InstanceRow>) -> k::report::ControlPlane = |oldest, newest, running, min_compatibility, answers, instances| k::report::ControlPlane { oldest, newest, running, min_compatibility, answers, instances };
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::ControlPlane>(); }
    let _ = |it: k::report::Evidence| match it { k::report::Evidence::Behind { .. } | k::report::Evidence::Newer { .. } | k::report::Evidence::Pair { .. } | k::report::Evidence::Spread { .. } | k::report::Evidence::Client { .. } | k::report::Evidence::Path { .. } | k::report::Evidence::Runtime { .. } | k::report::Evidence::UnreadableKubelets { .. } | k::report::Evidence::VirtualNodes { .. } | k::report::Evidence::WithoutKubeProxy { .. } | k::report::Evidence::LeftBehind { .. } | k::report::Evidence::UnknownNames { .. } | k::report::Evidence::NoLegalPlan { .. } | k::report::Evidence::MustGoFirst { .. } | k::report::Evidence::TooCompatible { .. } | k::report::Evidence::TooFarBack { .. } | k::report::Evidence::PlatformOffer { .. } => {} };
    let _: fn(k::policy::evidence::Behind) -> k::report::Evidence = k::report::Evidence::Behind;
    let _: fn(k::policy::evidence::Newer) -> k::report::Evidence = k::report::Evidence::Newer;
    let _: fn(k::policy::evidence::Pair) -> k::report::Evidence = k::report::Evidence::Pair;
    let _: fn(k::policy::evidence::Spread) -> k::report::Evidence = k::report::Evidence::Spread;
    let _: fn(k::policy::evidence::Client) -> k::report::Evidence = k::report::Evidence::Client;
    let _: fn(k::policy::evidence::Path) -> k::report::Evidence = k::report::Evidence::Path;
    let _: fn(k::policy::evidence::Runtime) -> k::report::Evidence = k::report::Evidence::Runtime;
    let _: fn(k::policy::evidence::Nodes) -> k::report::Evidence = k::report::Evidence::UnreadableKubelets;
    let _: fn(k::policy::evidence::Nodes) -> k::report::Evidence = k::report::Evidence::VirtualNodes;
    let _: fn(k::policy::evidence::Nodes) -> k::report::Evidence = k::report::Evidence::WithoutKubeProxy;
    let _: fn(k::policy::evidence::LeftBehind) -> k::report::Evidence = k::report::Evidence::LeftBehind;
    let _: fn(Vec<String>) -> k::report::Evidence = k::report::Evidence::UnknownNames;
    let _: fn(k::policy::evidence::NoLegalPlan) -> k::report::Evidence = k::report::Evidence::NoLegalPlan;
    let _: fn(k::policy::evidence::MustGoFirst) -> k::report::Evidence = k::report::Evidence::MustGoFirst;
    let _: fn(k::policy::evidence::TooCompatible) -> k::report::Evidence = k::report::Evidence::TooCompatible;
    let _: fn(k::policy::evidence::TooFarBack) -> k::report::Evidence = k::report::Evidence::TooFarBack;
    let _: fn(&'static k::policy::rollback::offers::Offer) -> k::report::Evidence = k::report::Evidence::PlatformOffer;
    let _: fn(&'static k::report::Evidence) -> Vec<String> = <k::report::Evidence>::nodes;
    let _: fn(&'static k::report::Evidence) -> Vec<String> = <k::report::Evidence>::versions;
    let _: fn(&'static k::report::Evidence) -> Option<&'static k::policy::evidence::Limit> = <k::report::Evidence>::limit;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::Evidence>(); }
    let _: fn(String, Vec<String>) -> k::report::Excluded = |selector, nodes| k::report::Excluded { selector, nodes };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::Excluded>(); }
    let _: fn(&'static k::policy::rules::Rule, String, k::Severity, k::report::Evidence, Vec<String>, Vec<String>, Vec<String>, Option<u16>, Option<u16>, Vec<usize>, Vec<String>, bool) -> k::report::FindingRow = |rule, key, severity, evidence, nodes, pools, versions, limit, upstream_limit, steps, citations, fails_gate| k::report::FindingRow { rule, key, severity, evidence, nodes, pools, versions, limit, upstream_limit, steps, citations, fails_gate };
    let _: fn(&'static k::report::FindingRow) -> bool = <k::report::FindingRow>::is_about_nodes;
    let _: fn(&'static k::report::FindingRow, &'static [&'static k::report::NodeRow]) -> Option<k::report::FindingRow> = <k::report::FindingRow>::of_nodes;
    let _: fn(&'static k::report::FindingRow, &'static k::report::InstanceRow) -> Option<k::report::FindingRow> = <k::report::FindingRow>::of_instance;
    let _: fn(&'static k::report::FindingRow, &'static std::collections::BTreeSet<&'static str>) -> Option<k::report::FindingRow> = <k::report::FindingRow>::of_unlisted;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::FindingRow>(); }
    let _: fn(Option<k::Severity>, bool, bool, u8) -> k::report::Gate = |fail_on, allow_incomplete, passed, exit_code| k::report::Gate { fail_on, allow_incomplete, passed, exit_code };
    let _: fn(bool) -> k::Severity = <k::report::Gate>::default_threshold;
    let _: fn(Option<k::Severity>, bool, Option<k::Severity>, &'static [k::inventory::gap::Gap], k::Verdict) -> k::report::Gate = <k::report::Gate>::new;
    let _: fn(&'static k::report::Gate, k::Severity) -> bool = <k::report::Gate>::fails_on;
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::Gate>(); }
    let _ = |it: k::report::Half| match it { k::report::Half::Absent { .. } | k::report::Half::Unread { .. } | k::report::Half::Behind { .. } => {} };
    let _: fn(i32) -> k::report::Half = k::report::Half::Behind;
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::Half>(); }
    let _: fn(k::inventory::component::Component, String, Option<String>, Option<String>, Option<k::Minor>, Option<k::Minor>, &'static str, Option<String>, bool) -> k::report::InstanceRow = |component, name, node, version, minor, emulated_minor, from, image, judged| k::report::InstanceRow { component, name, node, version, minor, emulated_minor, from, image, judged };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::InstanceRow>(); }
    let _: fn(String, String) -> k::report::LaggingKubelet = |node, version| k::report::LaggingKubelet { node, version };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::LaggingKubelet>(); }
    let _: fn(String, String, u64) -> k::report::Location = |object, file, line| k::report::Location { object, file, line };
    { fn has<T: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug>() {} has::<k::report::Location>(); }
    let _ = |it: k::report::Mode| match it { k::report::Mode::Live { .. } | k::report::Mode::Files { .. } | k::report::Mode::Example { .. } => {} };
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::Mode>(); }
    let _: fn(String, Option<String>, Option<String>, Vec<String>, Option<bool>, bool, bool, bool, bool, Option<String>, bool, bool, Vec<(String, String)>, k::report::ReadVersion, Vec<k::report::ProxyRow>, Option<u16>, Option<k::Minor>, bool, bool, bool, k::report::Cell, std::sync::Arc<[k::report::Cell]>) -> k::report::NodeRow = |name, pool, zone, roles, ready, cordoned, is_virtual, excluded, bound, os, lagging, left_behind, labels, kubelet, kube_proxy, pair_distance, good_until, is_out_today, is_problem, half_unread, now, hops| k::report::NodeRow { name, pool, zone, roles, ready, cordoned, is_virtual, excluded, bound, os, lagging, left_behind, labels, kubelet, kube_proxy, pair_distance, good_until, is_out_today, is_problem, half_unread, now, hops };
    let _: fn(&'static k::report::NodeRow) -> bool = <k::report::NodeRow>::is_judged;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::NodeRow>(); }
    let _: fn(Vec<String>, Vec<k::inventory::component::Component>) -> k::report::OutToday = |nodes, components| k::report::OutToday { nodes, components };
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::OutToday>(); }
    let _: fn(k::Minor, k::Minor, k::Verdict, Vec<String>, Vec<String>, usize, k::plan::names::Names) -> k::report::PathHop = |from, to, verdict, added, resolved, carried, move_first| k::report::PathHop { from, to, verdict, added, resolved, carried, move_first };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::PathHop>(); }
    let _: fn(String, String, Option<k::inventory::platform::Mark>) -> k::report::PolicyInForce = |name, source, detected_from| k::report::PolicyInForce { name, source, detected_from };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::PolicyInForce>(); }
    let _: fn(Option<String>, usize, usize, usize, usize, std::collections::BTreeMap<Option<k::Minor>, usize>, std::collections::BTreeMap<Option<k::Minor>, usize>, k::report::CellState, Vec<k::report::CellState>, Option<k::Minor>, bool, Vec<usize>) -> k::report::PoolRow = |name, nodes, judged, ready, cordoned, kubelets, kube_proxies, now, hops, good_until, half_unread, steps| k::report::PoolRow { name, nodes, judged, ready, cordoned, kubelets, kube_proxies, now, hops, good_until, half_unread, steps };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::PoolRow>(); }
    let _: fn(String, Option<String>, Option<k::Minor>, Option<String>, Option<k::inventory::Workload>) -> k::report::ProxyRow = |pod, version, minor, image, workload| k::report::ProxyRow { pod, version, minor, image, workload };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::ProxyRow>(); }
    let _: fn(Option<String>, Option<k::Minor>) -> k::report::ReadVersion = |version, minor| k::report::ReadVersion { version, minor };
    { fn has<T: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::ReadVersion>(); }
    let _: fn(&'static k::inventory::Inventory, &'static k::policy::question::Question, k::policy::assessment::Assessment, &'static k::policy::skew_policy::Policy, Vec<k::report::PathHop>, Option<k::plan::steps::Planned>, k::report::Source, Vec<k::report::Assumed>, Vec<k::report::Excluded>) -> k::report::ReportParts<'static> = |inventory, question, assessment, policy, path, plan, source, assumed, excluded| k::report::ReportParts { inventory, question, assessment, policy, path, plan, source, assumed, excluded };
    { fn has<T: Send + Sync + std::fmt::Debug>() {} has::<k::report::ReportParts<'static>>(); }
    let _: fn(k::report::Mode, Option<String>, Option<String>, String, Vec<String>, usize, Option<String>, Option<i64>, Vec<k::report::Location>) -> k::report::Source = |mode, context, api_server, kubectl_flags, files, skipped, captured_at, age_seconds, locations| k::report::Source { mode, context, api_server, kubectl_flags, files, skipped, captured_at, age_seconds, locations };
    let _: fn(k::report::Mode) -> k::report::Source = <k::report::Source>::of;
    let _: fn(&'static k::report::Source) -> &'static str = <k::report::Source>::cluster;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::Source>(); }
    let _: fn(k::report::ProxyRow, Option<String>) -> k::report::StrayProxy = |proxy, node| k::report::StrayProxy { proxy, node };
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::StrayProxy>(); }
    let _: fn(usize, usize, usize, usize, usize, usize) -> k::report::Summary = |nodes, judged, out_today, move_first, move_first_proxy_only, not_assessed| k::report::Summary { nodes, judged, out_today, move_first, move_first_proxy_only, not_assessed };
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::Summary>(); }
    let _: fn(String, k::report::TargetKind) -> k::report::TargetAsked = |text, kind| k::report::TargetAsked { text, kind };
    let _: fn(&'static k::report::TargetAsked) -> Option<k::Minor> = <k::report::TargetAsked>::hop;
    let _: fn(&'static k::report::TargetAsked) -> Option<k::Minor> = <k::report::TargetAsked>::rollback;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::TargetAsked>(); }
    let _ = |it: k::report::TargetKind| match it { k::report::TargetKind::Hop { .. } | k::report::TargetKind::Nodes { .. } | k::report::TargetKind::Rollback { .. } | k::report::TargetKind::Patch { .. } | k::report::TargetKind::Refused { .. } => {} };
    let _: fn(k::Minor) -> k::report::TargetKind = k::report::TargetKind::Hop;
    let _: fn(k::Minor) -> k::report::TargetKind = k::report::TargetKind::Nodes;
    let _: fn(k::Minor) -> k::report::TargetKind = k::report::TargetKind::Rollback;
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::TargetKind>(); }
    let _ = |it: k::report::WaiverState| match it { k::report::WaiverState::Accepted { .. } | k::report::WaiverState::Expired { .. } | k::report::WaiverState::Undated { .. } | k::report::WaiverState::WrongDate { .. } | k::report::WaiverState::UnknownKey { .. } | k::report::WaiverState::NotAcceptable { .. } | k::report::WaiverState::Unmatched { .. } => {} };
    let _: fn(k::report::WaiverState) -> &'static str = <k::report::WaiverState>::name;
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::WaiverState>(); }
    let _: fn(k::report::ReportParts<'static>) -> k::Report = k::report::assemble;
    let _: fn(String, k::inventory::version::Minor, Vec<String>) -> k::report::Assumed = |selector, minor, nodes| k::report::Assumed { selector, minor, nodes };
    let _: fn(Option<k::inventory::version::Minor>, Option<k::inventory::version::Minor>, Option<usize>, Option<k::inventory::version::Minor>, Option<String>, Vec<k::report::InstanceRow>) -> k::report::ControlPlane = |oldest, newest, running, min_compatibility, answers, instances| k::report::ControlPlane { oldest, newest, running, min_compatibility, answers, instances };
    let _: fn(&'static k::policy::rules::Rule, String, k::report::Severity, k::report::Evidence, Vec<String>, Vec<String>, Vec<String>, Option<u16>, Option<u16>, Vec<usize>, Vec<String>, bool) -> k::report::FindingRow = |rule, key, severity, evidence, nodes, pools, versions, limit, upstream_limit, steps, citations, fails_gate| k::report::FindingRow { rule, key, severity, evidence, nodes, pools, versions, limit, upstream_limit, steps, citations, fails_gate };
    let _: fn(Option<k::report::Severity>, bool, bool, u8) -> k::report::Gate = |fail_on, allow_incomplete, passed, exit_code| k::report::Gate { fail_on, allow_incomplete, passed, exit_code };
    let _: fn(bool) -> k::report::Severity = <k::report::Gate>::default_threshold;
    let _: fn(Option<k::report::Severity>, bool, Option<k::report::Severity>, &'static [k::inventory::gap::Gap], k::report::Verdict) -> k::report::Gate = <k::report::Gate>::new;
    let _: fn(&'static k::report::Gate, k::report::Severity) -> bool = <k::report::Gate>::fails_on;
    let _: fn(k::inventory::component::Component, String, Option<String>, Option<String>, Option<k::inventory::version::Minor>, Option<k::inventory::version::Minor>, &'static str, Option<String>, bool) -> k::report::InstanceRow = |component, name, node, version, minor, emulated_minor, from, image, judged| k::report::InstanceRow { component, name, node, version, minor, emulated_minor, from, image, judged };
    let _: fn(String, Option<String>, Option<String>, Vec<String>, Option<bool>, bool, bool, bool, bool, Option<String>, bool, bool, Vec<(String, String)>, k::report::ReadVersion, Vec<k::report::ProxyRow>, Option<u16>, Option<k::inventory::version::Minor>, bool, bool, bool, k::report::Cell, std::sync::Arc<[k::report::Cell]>) -> k::report::NodeRow = |name, pool, zone, roles, ready, cordoned, is_virtual, excluded, bound, os, lagging, left_behind, labels, kubelet, kube_proxy, pair_distance, good_until, is_out_today, is_problem, half_unread, now, hops| k::report::NodeRow { name, pool, zone, roles, ready, cordoned, is_virtual, excluded, bound, os, lagging, left_behind, labels, kubelet, kube_proxy, pair_distance, good_until, is_out_today, is_problem, half_unread, now, hops };
    let _: fn(k::inventory::version::Minor, k::inventory::version::Minor, k::report::Verdict, Vec<String>, Vec<String>, usize, k::plan::names::Names) -> k::report::PathHop = |from, to, verdict, added, resolved, carried, move_first| k::report::PathHop { from, to, verdict, added, resolved, carried, move_first };
    let _: fn(Option<String>, usize, usize, usize, usize, std::collections::BTreeMap<Option<k::inventory::version::Minor>, usize>, std::collections::BTreeMap<Option<k::inventory::version::Minor>, usize>, k::report::CellState, Vec<k::report::CellState>, Option<k::inventory::version::Minor>, bool, Vec<usize>) -> k::report::PoolRow = |name, nodes, judged, ready, cordoned, kubelets, kube_proxies, now, hops, good_until, half_unread, steps| k::report::PoolRow { name, nodes, judged, ready, cordoned, kubelets, kube_proxies, now, hops, good_until, half_unread, steps };
    let _: fn(String, Option<String>, Option<k::inventory::version::Minor>, Option<String>, Option<k::inventory::Workload>) -> k::report::ProxyRow = |pod, version, minor, image, workload| k::report::ProxyRow { pod, version, minor, image, workload };
    let _: fn(Option<String>, Option<k::inventory::version::Minor>) -> k::report::ReadVersion = |version, minor| k::report::ReadVersion { version, minor };
    let _: fn(k::report::Source, k::report::PolicyInForce, Option<k::inventory::platform::Detected>, Option<String>, Option<k::report::TargetAsked>, k::report::Verdict, Option<bool>, k::report::OutToday, k::report::Gate, k::report::ControlPlane, Option<k::report::ReadVersion>, Vec<k::inventory::version::Minor>, Vec<k::report::NodeRow>, Vec<k::report::StrayProxy>, Vec<k::report::PathHop>, Option<k::plan::steps::Plan>, Option<k::plan::steps::NoPlan>, Vec<k::report::FindingRow>, Vec<k::inventory::gap::Gap>, Vec<k::report::LaggingKubelet>, Vec<k::report::Assumed>, Vec<k::report::Excluded>, Vec<k::report::Accepted>) -> k::report::Report = |source, policy, platform, server_version, target, verdict, in_policy, out_today, gate, control_plane, kubectl, columns, nodes, stray_kube_proxies, path, plan, no_plan, findings, not_assessed, lagging_kubelets, assumed, excluded, accepted| k::report::Report { source, policy, platform, server_version, target, verdict, in_policy, out_today, gate, control_plane, kubectl, columns, nodes, stray_kube_proxies, path, plan, no_plan, findings, not_assessed, lagging_kubelets, assumed, excluded, accepted };
    let _: fn(&'static k::report::Report, &'static k::report::FindingRow) -> _ = <k::report::Report>::waivers_of;
    let _: fn(&'static k::report::Report, &'static k::report::FindingRow, &'static str) -> bool = <k::report::Report>::is_accepted_on;
    let _: fn(&'static k::report::Report) -> Vec<k::report::PoolRow> = <k::report::Report>::pools;
    let _: fn(&'static k::report::Report) -> k::report::Gate = <k::report::Report>::default_gate;
    let _: fn(&'static k::report::Report) -> k::report::Summary = <k::report::Report>::summary;
    { fn has<T: Clone + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::report::Report>(); }
    let _ = |it: k::report::Severity| match it { k::report::Severity::Info { .. } | k::report::Severity::Warning { .. } | k::report::Severity::Blocker { .. } => {} };
    let _: fn(k::report::Severity) -> &'static str = <k::report::Severity>::name;
    { fn has<T: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} has::<k::report::Severity>(); }
    let _: fn(&'static k::report::TargetAsked) -> Option<k::inventory::version::Minor> = <k::report::TargetAsked>::hop;
    let _: fn(&'static k::report::TargetAsked) -> Option<k::inventory::version::Minor> = <k::report::TargetAsked>::rollback;
    let _: fn(k::inventory::version::Minor) -> k::report::TargetKind = k::report::TargetKind::Hop;
    let _: fn(k::inventory::version::Minor) -> k::report::TargetKind = k::report::TargetKind::Nodes;
    let _: fn(k::inventory::version::Minor) -> k::report::TargetKind = k::report::TargetKind::Rollback;
    let _ = |it: k::report::Verdict| match it { k::report::Verdict::Blocked { .. } | k::report::Verdict::Unknown { .. } | k::report::Verdict::Ready { .. } => {} };
    let _: fn(k::report::Verdict) -> &'static str = <k::report::Verdict>::name;
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display>() {} has::<k::report::Verdict>(); }
    let _: fn(k::report::ReportParts<'static>) -> k::report::Report = k::report::assemble;
}

fn report_fleet() {
    use k::report::fleet as _;
    let _: fn(Vec<k::report::fleet::FleetRow>, u8) -> k::report::fleet::Fleet = |rows, exit_code| k::report::fleet::Fleet { rows, exit_code };
    let _: fn(Vec<k::report::fleet::FleetRow>, bool) -> k::report::fleet::Fleet = <k::report::fleet::Fleet>::new;
    let _: fn(&'static k::report::fleet::Fleet, k::Verdict) -> usize = <k::report::fleet::Fleet>::count;
    { fn has<T: Clone + Send + Sync + std::fmt::Debug>() {} has::<k::report::fleet::Fleet>(); }
    let _: fn(Vec<String>, bool, Option<String>, k::Report) -> k::report::fleet::FleetRow = |names, is_done, unjudged, report| k::report::fleet::FleetRow { names, is_done, unjudged, report };
    { fn has<T: Clone + Send + Sync + std::fmt::Debug>() {} has::<k::report::fleet::FleetRow>(); }
    let _: fn(&'static k::report::fleet::Fleet, k::report::Verdict) -> usize = <k::report::fleet::Fleet>::count;
    let _: fn(Vec<String>, bool, Option<String>, k::report::Report) -> k::report::fleet::FleetRow = |names, is_done, unjudged, report| k::report::fleet::FleetRow { names, is_done, unjudged, report };
}

fn risks() {
    use k::risks::Risk as _;
    use k::risks as _;
    let _: fn(&'static k::risks::Unchecked) -> &'static str = <k::risks::Unchecked>::subject;
    let _: fn(&'static k::risks::Unchecked) -> bool = <k::risks::Unchecked>::is_about_drains;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::risks::Unchecked>(); }
}

#[cfg(feature = "tui")]
fn triage() {
    use k::triage as _;
    let _: fn(super::traits::Own, k::triage::Start) -> Result<k::triage::App<super::traits::Own>, String> = <k::triage::App<super::traits::Own>>::new;
    let _: fn(&'static mut k::triage::App<super::traits::Own>, u16, u16) = <k::triage::App<super::traits::Own>>::resize;
    let _: fn(&'static mut k::triage::App<super::traits::Own>, k::collect::update::Update<_>) = <k::triage::App<super::traits::Own>>::update;
    let _: fn(k::triage::App<super::traits::Own>) -> (super::traits::Own, std::time::Instant) = <k::triage::App<super::traits::Own>>::close;
    let _: fn(&'static k::triage::App<super::traits::Own>, &'static k::triage::Theme, &'static mut _) = <k::triage::App<super::traits::Own>>::draw;
    { fn has<T: Send + Sync>() {} has::<k::triage::App<super::traits::Own>>(); }
    let _: fn(Option<k::Target>, &'static [k::inventory::assumption::Assumption], &'static [k::Step]) -> k::triage::Ask<'static> = |target, assume, done| k::triage::Ask { target, assume, done };
    { fn has<T: Clone + Default + Send + Sync + std::fmt::Debug>() {} has::<k::triage::Ask<'static>>(); }
    let _: fn(k::report::fleet::Fleet, bool) -> k::triage::Clusters = <k::triage::Clusters>::new;
    let _: fn(&'static mut k::triage::Clusters, usize, Result<k::report::fleet::FleetRow, String>) = <k::triage::Clusters>::replace;
    { fn has<T: Send + Sync + std::fmt::Debug>() {} has::<k::triage::Clusters>(); }
    let _ = |it: k::triage::Effect| match it { k::triage::Effect::None { .. } | k::triage::Effect::Copy { .. } | k::triage::Effect::Open { .. } | k::triage::Effect::Back { .. } | k::triage::Effect::Quit { .. } | k::triage::Effect::Interrupt { .. } | k::triage::Effect::Suspend { .. } => {} };
    let _: fn(String) -> k::triage::Effect = k::triage::Effect::Copy;
    let _: fn(usize) -> k::triage::Effect = k::triage::Effect::Open;
    { fn has<T: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::triage::Effect>(); }
    let _ = |it: k::triage::End| match it { k::triage::End::Quit { .. } | k::triage::End::Open { .. } | k::triage::End::Back { .. } | k::triage::End::Interrupted { .. } | k::triage::End::Signal { .. } => {} };
    let _: fn(usize) -> k::triage::End = k::triage::End::Open;
    let _: fn(i32) -> k::triage::End = k::triage::End::Signal;
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::triage::End>(); }
    let _: fn(&'static k::triage::Feed<u8>, k::collect::update::Update<u8>) -> bool = <k::triage::Feed<u8>>::send;
    { fn has<T: Send + Sync + std::fmt::Debug>() {} has::<k::triage::Feed<u8>>(); }
    use k::triage::FullScreen as _;
    use k::triage::Host as _;
    use k::triage::Judge as _;
    use k::triage::Judging as _;
    let _ = |it: k::triage::Saved<'static>| match it { k::triage::Saved::Report { .. } | k::triage::Saved::Names { .. } => {} };
    let _: fn(&'static k::Report, k::Format) -> k::triage::Saved<'static> = k::triage::Saved::Report;
    let _: fn(&'static [String]) -> k::triage::Saved<'static> = k::triage::Saved::Names;
    { fn has<T: Clone + Copy + Send + Sync + std::fmt::Debug>() {} has::<k::triage::Saved<'static>>(); }
    let _: fn(k::triage::Theme) -> std::io::Result<k::triage::Session<u8>> = <k::triage::Session<u8>>::start;
    let _: fn(&'static k::triage::Session<u8>) -> k::triage::Feed<u8> = <k::triage::Session<u8>>::feed;
    let _: fn(&'static mut k::triage::Session<u8>, &'static mut dyn k::triage::FullScreen<u8>) -> std::io::Result<k::triage::End> = <k::triage::Session<u8>>::show;
    { fn has<T: Send>() {} has::<k::triage::Session<u8>>(); }
    let _: fn(Option<k::Target>, Vec<k::inventory::assumption::Assumption>, bool, (u16, u16), Option<std::time::Instant>, bool) -> k::triage::Start = |target, assume, only_problems, size, as_of, is_in_fleet| k::triage::Start { target, assume, only_problems, size, as_of, is_in_fleet };
    { fn has<T: Clone + Default + Send + Sync + std::fmt::Debug>() {} has::<k::triage::Start>(); }
    let _: fn(bool, bool) -> k::triage::Theme = <k::triage::Theme>::new;
    { fn has<T: Clone + Copy + Send + Sync + std::fmt::Debug>() {} has::<k::triage::Theme>(); }
    let _ = |it: k::triage::Written| match it { k::triage::Written::Done { .. } | k::triage::Written::Exists { .. } => {} };
    { fn has<T: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} has::<k::triage::Written>(); }
    let _: fn() -> String = k::triage::key_table;
    let _: fn(Option<k::policy::question::Target>, &'static [k::inventory::assumption::Assumption], &'static [k::plan::steps::Step]) -> k::triage::Ask<'static> = |target, assume, done| k::triage::Ask { target, assume, done };
    let _: fn(&'static k::report::Report, k::render::Format) -> k::triage::Saved<'static> = k::triage::Saved::Report;
    let _: fn(Option<k::policy::question::Target>, Vec<k::inventory::assumption::Assumption>, bool, (u16, u16), Option<std::time::Instant>, bool) -> k::triage::Start = |target, assume, only_problems, size, as_of, is_in_fleet| k::triage::Start { target, assume, only_problems, size, as_of, is_in_fleet };
}
