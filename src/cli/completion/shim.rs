//! The small script that kubectl runs to complete a plugin. krew installs one file for each plugin, so the binary
//! writes this script itself (<https://github.com/kubernetes-sigs/krew/issues/812>).

use std::path::PathBuf;

use crate::cli::definition::COMPLETE_NAME;
use crate::cli::message::Failure;
use crate::cli::output;

pub(super) const TEXT: &str = "\
#!/bin/sh
# kubectl runs this to complete the arguments of `kubectl skew`.
exec kubectl-skew __complete \"$@\"
";

/// Writes `kubectl_complete-skew`, the script that kubectl runs for completion, into the directory of the plugin.
pub(super) fn install_kubectl_completion_script() -> Result<u8, Failure> {
    // On Windows, kubectl takes the plugin's name for `skew.exe`, and never asks the script about `skew`.
    if cfg!(windows) {
        return Err(Failure::new("kubectl cannot complete plugins on Windows").hint(
            "type kubectl-skew instead, and complete it with: kubectl skew completion powershell | Out-String | Invoke-Expression",
        ));
    }
    let Some(directory) = plugin_directory_in_path() else {
        return Err(
            Failure::new("cannot find kubectl-skew in PATH, so its directory is unknown")
                .hint("write it yourself: kubectl skew completion kubectl > DIRECTORY_IN_PATH/kubectl_complete-skew"),
        );
    };
    let path = directory.join(COMPLETE_NAME);
    if let Ok(there) = std::fs::read(&path)
        && !there
            .windows(b"kubectl-skew".len())
            .any(|part| part == b"kubectl-skew")
    {
        return Err(Failure::new(format!(
            "{} already exists and was not written by kubectl skew",
            path.display()
        ))
        .hint("remove it first, or put the script elsewhere in PATH"));
    }
    output::write_file(&path, TEXT.as_bytes()).map_err(|error| Failure::from_error(&error))?;
    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt as _;
        std::fs::set_permissions(&path, std::fs::Permissions::from_mode(0o755)).map_err(|error| {
            Failure::new(format!("cannot make {} executable", path.display())).with_cause(error.to_string())
        })?;
    }
    output::print_and_succeed(format!("{}\n", path.display()).as_bytes())
}

/// The first directory of PATH that contains the plugin.
fn plugin_directory_in_path() -> Option<PathBuf> {
    std::env::split_paths(&std::env::var_os("PATH")?)
        .filter(|directory| directory.is_absolute())
        .find(|directory| directory.join("kubectl-skew").is_file())
}
