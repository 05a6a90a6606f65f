//! Whether the command of a container shows that it only borrows the image of a component: for the tools in it, or to have
//! it pulled. In doubt the container runs the component.

use super::component::Component;

/// Programs that only keep a container alive, or end it.
const IDLE: [&str; 3] = ["sleep", "pause", "true"];

const SHELLS: [&str; 6] = ["sh", "ash", "bash", "dash", "ksh", "zsh"];

/// The shell keywords that can come before the name of the program in a command.
const BEFORE_PROGRAM: [&str; 10] = [
    "!", "{", "do", "elif", "else", "exec", "if", "then", "until", "while",
];

/// The programs that start another program, which can be any of their arguments.
const WRAPPERS: &str = "catatonit chroot chrt command dumb-init env flock go-runner gosu ionice nice nohup nsenter \
                        runuser setpriv setsid stdbuf su su-exec sudo taskset time timeout tini unshare xargs";

/// The shell builtins that run a file or a string as further commands.
const RUN_OTHERS: [&str; 3] = [".", "eval", "source"];

/// The directories of standard tools in a container image. A program elsewhere may be a wrapper that starts a component.
const TOOL_DIRECTORIES: [&str; 4] = ["/bin", "/sbin", "/usr/bin", "/usr/sbin"];

/// Whether a command line mentions `component`. For a cloud-controller-manager, whose program has a prefix for its cloud,
/// `cloud-controller` or the `cloud-provider` of its flags is enough.
pub(crate) fn mentions_component(text: &[u8], component: Component) -> bool {
    let words: &[&str] = match component {
        Component::CloudControllerManager => &["cloud-controller", "cloud-provider"],
        other => &[other.name()],
    };
    (words.iter()).any(|word| memchr::memmem::find(text, word.as_bytes()).is_some())
}

/// Whether these arguments, `command` followed by `args`, clearly run something else than the component.
pub(super) fn runs_other_program_than(arguments: &[String], component: Component) -> bool {
    let Some((program, rest)) = arguments.split_first() else {
        return false;
    };
    let program = file_name(program);
    IDLE.contains(&program)
        || SHELLS.contains(&program)
            && inline_shell_script(rest).is_some_and(|script| !may_start_unknown_program(script))
            && !rest.iter().any(|it| mentions_component(it.as_bytes(), component))
}

fn file_name(path: &str) -> &str {
    path.rsplit_once('/').map_or(path, |(_, name)| name)
}

/// The script among the arguments of a shell; `None` if the shell runs a file.
fn inline_shell_script(arguments: &[String]) -> Option<&str> {
    let mut has_script = false;
    let mut arguments = arguments.iter();
    while let Some(argument) = arguments.next() {
        match argument.strip_prefix('-') {
            None => return has_script.then_some(argument),
            Some(long) if long.starts_with('-') => {}
            Some(letters) => {
                has_script |= letters.contains('c');
                // The option `-o` takes a value, as in `-o pipefail`.
                if letters.contains('o') {
                    arguments.next();
                }
            }
        }
    }
    None
}

/// Whether a script has a command that does not show what it starts.
fn may_start_unknown_program(script: &str) -> bool {
    let lines = script.lines().filter(|line| !line.trim_start().starts_with('#'));
    let commands = lines.flat_map(|line| line.split([';', '&', '|', '(', '`']));
    commands
        .flat_map(words_that_may_be_programs)
        .any(hides_what_it_starts)
}

/// The program of a shell command and, if that is a wrapper, its arguments.
fn words_that_may_be_programs(command: &str) -> impl Iterator<Item = &str> {
    let mut words = (command.split_whitespace())
        .filter(|word| !BEFORE_PROGRAM.contains(word) && !word.contains('='))
        .filter(|word| {
            !word
                .trim_start_matches(char::is_numeric)
                .starts_with(['-', '<', '>'])
        })
        .map(|word| word.trim_matches(['"', '\'', ')']));
    let program = words.next();
    let is_wrapper = program.is_some_and(|program| WRAPPERS.split(' ').any(|it| it == file_name(program)));
    program.into_iter().chain(words.filter(move |_| is_wrapper))
}

/// Whether a program is a variable, a script file, a shell, or a file that is not a standard tool.
fn hides_what_it_starts(program: &str) -> bool {
    let name = file_name(program);
    let is_own_file = program
        .rsplit_once('/')
        .is_some_and(|(directory, _)| !TOOL_DIRECTORIES.contains(&directory));
    program.starts_with('$')
        || is_own_file && !IDLE.contains(&name)
        || name.rsplit_once('.').is_some_and(|(_, ending)| ending == "sh")
        || SHELLS.contains(&name)
        || RUN_OTHERS.contains(&name)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_other_program(arguments: &[&str], component: Component) -> bool {
        let arguments: Vec<String> = arguments.iter().map(|it| (*it).to_owned()).collect();
        runs_other_program_than(&arguments, component)
    }

    #[test]
    fn an_idle_program_or_a_script_of_ordinary_tools_is_something_else() {
        for arguments in [
            &["sleep", "infinity"][..],
            &["/pause"],
            &["/bin/true"],
            &["/bin/sh", "-c", "while :; do conntrack -D -p udp; sleep 60; done"],
            &[
                "bash",
                "-euo",
                "pipefail",
                "-c",
                "/usr/sbin/iptables-save &>/dev/null",
            ],
            &["sh", "-ec", "#!/bin/sh\necho \"$(date) a/b\"\nexec /tools/pause"],
            &["sh", "-c", "--", "X=/a/b sleep $TIME"],
            &[
                "sh",
                "-c",
                "timeout 5 /usr/sbin/conntrack -F 2>/dev/null; exec tini -- sleep 60",
            ],
        ] {
            for component in [Component::KubeProxy, Component::CloudControllerManager] {
                assert!(is_other_program(arguments, component), "{arguments:?}");
            }
        }
    }

    #[test]
    fn in_doubt_it_is_the_component() {
        for arguments in [
            &[][..],
            &["--v=2"],
            // What `save` writes in place of a command.
            &["component"],
            &["/go-runner", "sleep"],
            &["/usr/local/bin/kube-proxy"],
            &["sh"],
            &["sh", "-c"],
            &["sh", "/scripts/start", "-c", "config"],
            &["sh", "-c", "sleep 5; exec kube-proxy --v=2"],
            &["sh", "-c", "nice \"$@\"", "--", "kube-proxy"],
            &["sh", "-c", "/scripts/start"],
            &["sh", "-c", "sleep 5 && entrypoint.sh"],
            &["sh", "-c", "bash start"],
            &["sh", "-c", ". start"],
            &["sh", "-c", "exec \"$PROGRAM\""],
            &["sh", "-c", "$(PROGRAM) --v=2"],
            &["sh", "-c", "exec env A=1 /go-runner"],
            &["sh", "-c", "exec tini -- /entrypoint.sh"],
            &["sh", "-c", "exec nice -n -10 /scripts/start"],
            &["sh", "-c", "/usr/bin/sudo -u proxy timeout 0 \"$PROGRAM\""],
            &["sh", "-c", "exec go-runner start.sh"],
        ] {
            assert!(
                !is_other_program(arguments, Component::KubeProxy),
                "{arguments:?}"
            );
        }
    }

    #[test]
    fn a_script_counts_only_for_the_component_that_it_names() {
        let script = ["sh", "-c", "exec /bin/openstack-cloud-controller-manager"];
        assert!(!is_other_program(&script, Component::CloudControllerManager));
        assert!(is_other_program(&script, Component::KubeProxy));
    }
}
