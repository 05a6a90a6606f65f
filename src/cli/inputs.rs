//! The files that a run reads: which dumps `-f` names, and that no output replaces any of them.

use std::path::{Path, PathBuf};

use same_file::Handle;

use super::flags::CommandLine;
use super::message::Failure;
use super::output;
use super::usage::usage_error;
use crate::collect::dump::{self, DumpError, DumpRequest, Input};
use crate::collect::kubeconfig::{Kubeconfig, kubeconfig_paths_to_read};
use crate::collect::small_file;
use crate::inventory::labels::WantedMetadataKeys;

pub(super) fn is_dash(path: &Path) -> bool {
    path.as_os_str() == "-"
}

/// The dumps of `-f`. As in kubectl, `a,b` is two dumps and a pattern stands for all files that it matches, unless a file
/// has exactly that name.
pub(super) fn dump_inputs(flags: &CommandLine) -> Vec<Input> {
    let parts = flags
        .dumps
        .filename
        .iter()
        .flat_map(|typed| match typed.to_str() {
            Some(text) if text.contains(',') && !typed.exists() => {
                let parts = text.split(',').filter(|part| !part.is_empty());
                parts.map(PathBuf::from).collect()
            }
            _ => vec![typed.clone()],
        });
    let paths = parts.flat_map(|part| expand_glob(&part).unwrap_or_else(|| vec![part]));
    paths
        .map(|path| {
            if is_dash(&path) {
                Input::Stdin
            } else {
                Input::Path(path)
            }
        })
        .collect()
}

/// Whether a path is a glob: it has `*` or `?`, and no file has exactly that name.
pub(super) fn is_unexpanded_glob(path: &Path) -> bool {
    path.to_string_lossy().contains(['*', '?']) && !path.exists()
}

/// The paths that a pattern with `*` or `?` matches; `None` if there are none, or the path is no pattern. The shells of
/// Windows do not expand patterns.
fn expand_glob(path: &Path) -> Option<Vec<PathBuf>> {
    let text = path.to_str().filter(|_| is_unexpanded_glob(path))?;
    let options = glob::MatchOptions {
        case_sensitive: !cfg!(windows),
        require_literal_separator: true,
        require_literal_leading_dot: false,
    };
    // Brackets are common in the names of folders, and are not special in the shells of Windows.
    let found = glob::glob_with(&text.replace('[', "[[]"), options).ok()?;
    // A directory that cannot be listed stays an input, so that it is reported.
    let found = found.map(|found| found.unwrap_or_else(|error| error.path().to_owned()));
    // Hidden files are filtered here, because glob's `require_literal_leading_dot` panics at a name that is not Unicode.
    let is_hidden = |path: &Path| {
        path.file_name()
            .is_some_and(|it| it.as_encoded_bytes().starts_with(b"."))
    };
    let found: Vec<_> = found.filter(|it| is_hidden(path) || !is_hidden(it)).collect();
    (!found.is_empty()).then_some(found)
}

/// The paths of all files that a run reads, so that no output overwrites them.
#[derive(Clone, Debug)]
pub(super) struct InputFiles {
    /// Files and directories that flags name, and `-` for standard input.
    named: Vec<PathBuf>,
    kubeconfigs: Vec<PathBuf>,
}

impl InputFiles {
    pub(super) fn from_flags(flags: &CommandLine) -> Self {
        let (target, connection) = (&flags.target, &flags.connection);
        let dumps = dump_inputs(flags).into_iter().map(|input| match input {
            Input::Path(path) => path,
            _ => PathBuf::from("-"),
        });
        let others = [
            &target.rollout_file,
            &target.policy_file,
            &connection.certificate_authority,
            &connection.client_certificate,
            &connection.client_key,
        ];
        let others = others.into_iter().flatten().chain(&flags.gate.accept);
        let is_live = flags.dumps.filename.is_empty();
        Self {
            named: dumps.chain(others.cloned()).collect(),
            kubeconfigs: if is_live {
                kubeconfig_paths_to_read(connection.kubeconfig.as_deref())
            } else {
                Vec::new()
            },
        }
    }

    /// Rejects output files that would replace an input or each other.
    pub(super) fn reject_colliding_output_paths<'a>(
        &self,
        output_paths: impl IntoIterator<Item = &'a Path>,
    ) -> Result<(), Failure> {
        let mut earlier: Vec<&Path> = Vec::new();
        for path in output_paths {
            let refused = |why: &str| Err(usage_error(format!("{} {why}", path.display())));
            if self.contains_file(path) {
                return refused("is an input of this run and would be overwritten");
            }
            if earlier.iter().any(|earlier| output::is_same_file(earlier, path)) {
                return refused("would be written twice; name a file for each format");
            }
            earlier.push(path);
        }
        Ok(())
    }

    fn contains_file(&self, path: &Path) -> bool {
        let Some(file) = output::identity_of_regular_file(path) else {
            return false;
        };
        let is_it = |input: &Path| output::is_same_file(input, path);
        let is_named = self.named.iter().any(|input| {
            if is_dash(input) {
                Handle::stdin().is_ok_and(|stdin| stdin == file)
            } else if input.is_dir() {
                let real = path.canonicalize().unwrap_or_default();
                let mut above = real.ancestors().skip(1);
                above.any(|it| same_file::is_same_file(it, input).unwrap_or(false))
                    && is_dump_file_in_dump_directory(&real)
            } else {
                is_it(input)
            }
        });
        is_named
            || (self.kubeconfigs.iter())
                .any(|it| is_it(it) || files_named_in_kubeconfig(it).iter().any(|it| is_it(it)))
    }
}

/// Whether a file in the directory of a dump belongs to the dump. The report of an earlier run does not.
fn is_dump_file_in_dump_directory(file: &Path) -> bool {
    let request = DumpRequest {
        inputs: vec![Input::Path(file.to_owned())],
        hosted: None,
        wanted: WantedMetadataKeys::default(),
        server_version: None,
    };
    match dump::observe(&request) {
        Err(DumpError::Empty { .. } | DumpError::NotObjects { .. } | DumpError::Syntax { .. }) => false,
        // The file has no Node and no Pod, but it may have Leases or the server's version.
        Err(DumpError::NoObjects { .. }) => {
            let text = small_file::read_text(file).unwrap_or_default();
            let marks = ["apiVersion", "gitVersion", "Server Version:"];
            marks.iter().any(|mark| text.contains(mark))
        }
        _ => true,
    }
}

/// The certificates, keys and tokens that a kubeconfig names.
fn files_named_in_kubeconfig(kubeconfig: &Path) -> Vec<PathBuf> {
    // A pipe or an open descriptor can be read only once.
    if !kubeconfig.is_file() || kubeconfig.starts_with("/dev") {
        return Vec::new();
    }
    let read = Kubeconfig::read_and_merge(vec![kubeconfig.to_owned()], false).unwrap_or_default();
    let authorities = read.clusters.into_values().map(|it| it.certificate_authority);
    let logins =
        (read.users.into_values()).flat_map(|it| [it.client_certificate, it.client_key, it.token_file]);
    authorities.chain(logins).flatten().map(PathBuf::from).collect()
}
