//! The clusters that the flags name, sorted by name. Nothing is contacted here.

use clap::ArgMatches;

use crate::cli::definition::given_flags_under_help_headings;
use crate::cli::flags::{CommandLine, group};
use crate::cli::message::{self, Failure};
use crate::cli::request;
use crate::cli::usage::usage_error;
#[cfg(feature = "live")]
use crate::collect::connect::KubeconfigContexts;
use crate::collect::dump::Input;
use crate::judge::{SnapshotOrigin, SnapshotRequest};
#[cfg(feature = "live")]
use crate::typed_words::{most_similar_word, shell_word};

pub(in crate::cli) struct FleetCluster {
    /// The kubeconfig contexts of the cluster, beginning with the context that is used to read it. For a dump, the name
    /// of the dump.
    pub(in crate::cli) names: Vec<String>,
    pub(in crate::cli) reading: SnapshotRequest,
}

/// The flags that apply to a single cluster, and so are rejected when many are checked.
const SINGLE_CLUSTER_FLAGS: [&str; 6] = [
    "--context",
    "--cluster",
    "--server",
    "--certificate-authority",
    "--tls-server-name",
    "--server-version",
];

pub(in crate::cli) fn fleet_clusters_from_flags(
    flags: &CommandLine,
    matches: &ArgMatches,
) -> Result<Vec<FleetCluster>, Failure> {
    let typed = given_flags_under_help_headings(matches, &[group::CONNECTION, group::READING, group::GATE]);
    if let Some(flag) = typed
        .iter()
        .find(|flag| SINGLE_CLUSTER_FLAGS.contains(&flag.as_str()))
    {
        return Err(usage_error(format!(
            "{flag} names a single cluster and cannot be used for many"
        )));
    }
    if typed.iter().any(|flag| flag == "--best-effort") {
        return Err(usage_error(
            "--best-effort is for a single cluster; for many use --fail-on never".to_owned(),
        ));
    }
    let reading = request::snapshot_request_for_report(flags, matches, false)?;
    let wants_contexts = flags.fleet.all_contexts || !flags.fleet.contexts.is_empty();
    match (&reading.origin, wants_contexts) {
        (SnapshotOrigin::Files(_), true) => Err(usage_error(
            "--contexts and --all-contexts read live clusters and cannot be used together with -f".to_owned(),
        )),
        (SnapshotOrigin::Files(inputs), false) => Ok(fleet_clusters_from_dumps(inputs, &reading)),
        (_, false) => Err(usage_error("--each needs dumps: give each by -f".to_owned())),
        (_, true) => fleet_clusters_from_contexts(flags, &reading),
    }
}

fn fleet_clusters_from_dumps(inputs: &[Input], request: &SnapshotRequest) -> Vec<FleetCluster> {
    if let [Input::Path(path)] = inputs
        && path.is_dir()
    {
        message::warn(&format!(
            "a directory is read as one cluster; if it holds several, use --each -f {}",
            path.join("*").display()
        ));
    }
    let mut members: Vec<FleetCluster> = inputs
        .iter()
        .map(|input| FleetCluster {
            names: vec![match input {
                Input::Path(path) => path.display().to_string(),
                _ => "standard input".to_owned(),
            }],
            reading: SnapshotRequest {
                origin: SnapshotOrigin::Files(vec![input.clone()]),
                ..request.clone()
            },
        })
        .collect();
    members.sort_by(|a, b| a.names.cmp(&b.names));
    members
}

#[cfg(not(feature = "live"))]
fn fleet_clusters_from_contexts(_: &CommandLine, _: &SnapshotRequest) -> Result<Vec<FleetCluster>, Failure> {
    Err(
        Failure::new("this kubectl skew was built without the feature that reads live clusters")
            .hint("give it dumps by -f A -f B --each"),
    )
}

#[cfg(feature = "live")]
fn fleet_clusters_from_contexts(
    flags: &CommandLine,
    request: &SnapshotRequest,
) -> Result<Vec<FleetCluster>, Failure> {
    use std::collections::BTreeMap;

    let SnapshotOrigin::Live { connect, chunk_size } = &request.origin else {
        return Ok(Vec::new());
    };
    let contexts =
        KubeconfigContexts::read_from_kubeconfig(connect.kubeconfig.as_deref(), flags.fleet.cluster_timeout)
            .map_err(|error| Failure::from_error(&error))?;
    let names: Vec<&str> = contexts.names().collect();
    let patterns = match flags.fleet.all_contexts {
        true if !flags.fleet.contexts.is_empty() => {
            return Err(usage_error(
                "--contexts cannot be used together with --all-contexts".to_owned(),
            ));
        }
        true => &[],
        false => flags.fleet.contexts.as_slice(),
    };
    let chosen =
        crate::cli::pattern::select_names_or_unmatched_pattern(patterns, &names).map_err(|pattern| {
            let failure = usage_error(format!(
                "no context matches --contexts {}",
                pattern.typed.escape_debug()
            ));
            let all = format!(
                "kubectl config get-contexts{} lists all",
                connect.flags_for_kubectl_config_hint()
            );
            match most_similar_word(&pattern.typed, names.iter().copied()) {
                Some(near) => failure.hint(format!("did you mean {near}? {all}")),
                None => failure.hint(all),
            }
        })?;
    if chosen.is_empty() {
        return Err(usage_error(
            "no context is left: the kubeconfig has none, or all are left out".to_owned(),
        ));
    }
    // Contexts of the same cluster and user are one member. A context without a cluster is a member of its own.
    let mut members: Vec<FleetCluster> = Vec::new();
    let mut known = BTreeMap::new();
    for &name in &chosen {
        if let Some(hidden) = contexts.cluster_hidden_by_kubeconfig_merge(connect, name, &chosen) {
            return Err(Failure::from_error(&hidden).hint(format!(
                "rename {} in {}, or leave its context out with --contexts {}{}",
                hidden.kubeconfig_entries_to_rename(),
                hidden.file.display(),
                shell_word(&format!("^{name}")),
                if flags.fleet.all_contexts {
                    " in place of --all-contexts"
                } else {
                    ""
                }
            )));
        }
        let cluster = contexts.cluster_identity_key(name);
        if let Some(index) = cluster.as_ref().and_then(|cluster| known.get(cluster)) {
            let member: &mut FleetCluster = &mut members[*index];
            member.names.push(name.to_owned());
            continue;
        }
        known.extend(cluster.map(|cluster| (cluster, members.len())));
        members.push(FleetCluster {
            names: vec![name.to_owned()],
            reading: SnapshotRequest {
                origin: SnapshotOrigin::Live {
                    connect: Box::new(contexts.options_for_context(connect, name)),
                    chunk_size: *chunk_size,
                },
                ..request.clone()
            },
        });
    }
    Ok(members)
}
