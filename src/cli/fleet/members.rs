//! The clusters that the flags name, sorted by name. Nothing is contacted here.

use clap::ArgMatches;

use crate::cli::definition::typed_flags_in_groups;
use crate::cli::flags::{CommandLine, group};
use crate::cli::message::{self, Failure};
use crate::cli::request;
use crate::cli::usage::usage_error;
#[cfg(feature = "live")]
use crate::collect::connect::Contexts;
use crate::collect::dump::Input;
use crate::judge::{Origin, Reading};
#[cfg(feature = "live")]
use crate::typed_words::{nearest, shell_word};

pub(in crate::cli) struct Member {
    /// The kubeconfig contexts of the cluster, beginning with the context that is used to read it. For a dump, the name
    /// of the dump.
    pub(in crate::cli) names: Vec<String>,
    pub(in crate::cli) reading: Reading,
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

pub(in crate::cli) fn members_from_flags(
    flags: &CommandLine,
    matches: &ArgMatches,
) -> Result<Vec<Member>, Failure> {
    let typed = typed_flags_in_groups(matches, &[group::CONNECTION, group::READING, group::GATE]);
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
    let reading = request::reading_from_flags(flags, matches, false)?;
    let wants_contexts = flags.fleet.all_contexts || !flags.fleet.contexts.is_empty();
    match (&reading.origin, wants_contexts) {
        (Origin::Files(_), true) => Err(usage_error(
            "--contexts and --all-contexts read live clusters and cannot be used together with -f".to_owned(),
        )),
        (Origin::Files(inputs), false) => Ok(members_from_dumps(inputs, &reading)),
        (_, false) => Err(usage_error("--each needs dumps: give each by -f".to_owned())),
        (_, true) => members_from_contexts(flags, &reading),
    }
}

fn members_from_dumps(inputs: &[Input], reading: &Reading) -> Vec<Member> {
    if let [Input::Path(path)] = inputs
        && path.is_dir()
    {
        message::warn(&format!(
            "a directory is read as one cluster; if it holds several, use --each -f {}",
            path.join("*").display()
        ));
    }
    let mut members: Vec<Member> = inputs
        .iter()
        .map(|input| Member {
            names: vec![match input {
                Input::Path(path) => path.display().to_string(),
                _ => "standard input".to_owned(),
            }],
            reading: Reading {
                origin: Origin::Files(vec![input.clone()]),
                ..reading.clone()
            },
        })
        .collect();
    members.sort_by(|a, b| a.names.cmp(&b.names));
    members
}

#[cfg(not(feature = "live"))]
fn members_from_contexts(_: &CommandLine, _: &Reading) -> Result<Vec<Member>, Failure> {
    Err(
        Failure::new("this kubectl skew was built without the feature that reads live clusters")
            .hint("give it dumps by -f A -f B --each"),
    )
}

#[cfg(feature = "live")]
fn members_from_contexts(flags: &CommandLine, reading: &Reading) -> Result<Vec<Member>, Failure> {
    use std::collections::BTreeMap;

    let Origin::Live { connect, chunk_size } = &reading.origin else {
        return Ok(Vec::new());
    };
    let contexts = Contexts::read(connect.kubeconfig.as_deref(), flags.fleet.cluster_timeout)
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
    let chosen = crate::cli::pattern::select_names(patterns, &names).map_err(|pattern| {
        let failure = usage_error(format!(
            "no context matches --contexts {}",
            pattern.typed.escape_debug()
        ));
        let all = format!(
            "kubectl config get-contexts{} lists all",
            connect.flags_for_kubectl_config_hint()
        );
        match nearest(&pattern.typed, names.iter().copied()) {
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
    let mut members: Vec<Member> = Vec::new();
    let mut known = BTreeMap::new();
    for &name in &chosen {
        if let Some(hidden) = contexts.hidden_cluster_of(connect, name, &chosen) {
            return Err(Failure::from_error(&hidden).hint(format!(
                "rename {} in {}, or leave its context out with --contexts {}{}",
                hidden.entries_to_rename(),
                hidden.file.display(),
                shell_word(&format!("^{name}")),
                if flags.fleet.all_contexts {
                    " in place of --all-contexts"
                } else {
                    ""
                }
            )));
        }
        let cluster = contexts.cluster_key(name);
        if let Some(index) = cluster.as_ref().and_then(|cluster| known.get(cluster)) {
            let member: &mut Member = &mut members[*index];
            member.names.push(name.to_owned());
            continue;
        }
        known.extend(cluster.map(|cluster| (cluster, members.len())));
        members.push(Member {
            names: vec![name.to_owned()],
            reading: Reading {
                origin: Origin::Live {
                    connect: Box::new(contexts.options_for_context(connect, name)),
                    chunk_size: *chunk_size,
                },
                ..reading.clone()
            },
        });
    }
    Ok(members)
}
