//! The shell scripts for completion.

use super::shim;
use crate::cli::message::Failure;
use crate::cli::output;
use crate::cli::values::ShellName;

/// Prints the completion script for a shell, or with `install` installs the one that kubectl runs.
pub(in crate::cli) fn print_or_install_completion_script(
    shell: ShellName,
    install: bool,
) -> Result<u8, Failure> {
    let text = match shell {
        ShellName::Bash => include_str!("kubectl-skew.bash"),
        ShellName::Zsh => include_str!("kubectl-skew.zsh"),
        ShellName::Fish => include_str!("kubectl-skew.fish"),
        ShellName::PowerShell => include_str!("kubectl-skew.ps1"),
        ShellName::Kubectl if install => return shim::install_kubectl_completion_script(),
        ShellName::Kubectl => shim::TEXT,
    };
    if install {
        return Err(crate::cli::usage::usage_error(
            "--install is for 'kubectl skew completion kubectl'; a shell's script goes where the shell reads it"
                .to_owned(),
        ));
    }
    output::print_and_succeed(text.as_bytes())
}
