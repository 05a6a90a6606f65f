//! Runs other programs: finds their file by Go's rules, and ends all processes that they have started.

use std::ffi::{OsStr, OsString};
use std::path::{Path, PathBuf};

/// Why a program was not found.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LookupError {
    /// No directory of PATH has the program.
    #[error("was not found")]
    Missing,
    /// The program was found by a path relative to the current directory, which is not trusted.
    #[error("was found as {}, relative to the current directory, and is not run from there", .0.display())]
    Relative(PathBuf),
}

/// Finds the file of a program. A bare name is looked up in the PATH of this process. As in Go, the first executable file
/// is taken, and it is refused if its entry in PATH is empty or relative.
pub(crate) fn find_executable(name: &OsStr) -> Result<PathBuf, LookupError> {
    let endings =
        cfg!(windows).then(|| windows_executable_extensions(&std::env::var("PATHEXT").unwrap_or_default()));
    find_executable_in(std::env::var_os("PATH").as_deref(), endings.as_deref(), name)
}

/// The file extensions of programs on Windows, in the order in which they are tried.
fn windows_executable_extensions(pathext: &str) -> Vec<String> {
    let list = if pathext.is_empty() {
        ".com;.exe;.bat;.cmd"
    } else {
        pathext
    };
    let endings = list.split(';').filter(|ending| !ending.is_empty());
    endings
        .map(|ending| format!(".{}", ending.strip_prefix('.').unwrap_or(ending).to_lowercase()))
        .collect()
}

/// Finds the file of a program in the directories of `search_path`, a value of PATH. `windows_extensions` is `None` on
/// other systems. Unlike Go, this never looks into the current directory by itself: Go would only refuse what it finds
/// there.
fn find_executable_in(
    search_path: Option<&OsStr>,
    windows_extensions: Option<&[String]>,
    name: &OsStr,
) -> Result<PathBuf, LookupError> {
    // On Windows, a file without an ending is a script for another shell, like those that are installed next to az.cmd
    // and gcloud.cmd.
    let whole =
        (windows_extensions.is_none() || Path::new(name).extension().is_some()).then(|| name.to_owned());
    let longer = windows_extensions.unwrap_or_default().iter();
    let longer = longer.map(|ending| OsString::from_iter([name, ending.as_ref()]));
    let names: Vec<PathBuf> = whole.into_iter().chain(longer).map(PathBuf::from).collect();
    if Path::new(name).components().count() > 1 || name.to_string_lossy().contains(std::path::is_separator) {
        // Outside Windows the file is not tested, because the attempt to start it gives the more precise error.
        let mut files = names.into_iter();
        return (files.find(|file| windows_extensions.is_none() || file.is_file()))
            .ok_or(LookupError::Missing);
    }
    let directories = std::env::split_paths(search_path.unwrap_or_default()).filter_map(|directory| {
        if directory.as_os_str().is_empty() {
            windows_extensions.is_none().then(|| PathBuf::from("."))
        } else {
            Some(directory)
        }
    });
    let mut files = directories.flat_map(|directory| names.iter().map(move |name| directory.join(name)));
    match files.find(|file| is_executable(file)) {
        Some(file) if file.is_absolute() => Ok(file),
        Some(file) => Err(LookupError::Relative(file)),
        None => Err(LookupError::Missing),
    }
}

#[cfg(unix)]
fn is_executable(file: &Path) -> bool {
    use std::os::unix::fs::PermissionsExt;
    std::fs::metadata(file).is_ok_and(|it| it.is_file() && it.permissions().mode() & 0o111 != 0)
}

#[cfg(not(unix))]
fn is_executable(file: &Path) -> bool {
    file.is_file()
}

/// A guard for a program in its own process group. Dropping the guard kills the program and all processes that it has
/// started. Drop it before the child handle, because the process ID may then be reused.
#[derive(Debug)]
pub(crate) struct ProcessGroupGuard(Option<u32>);

impl ProcessGroupGuard {
    /// Guards the process group whose leader has this process ID.
    pub(crate) fn new(leader_pid: Option<u32>) -> Self {
        Self(leader_pid)
    }

    /// Drops the guard without killing the process group, because the program has ended normally.
    pub(crate) fn release_without_killing(mut self) {
        self.0 = None;
    }
}

impl Drop for ProcessGroupGuard {
    fn drop(&mut self) {
        #[cfg(unix)]
        if let Some(leader) = self
            .0
            .and_then(|leader| rustix::process::Pid::from_raw(leader.cast_signed()))
        {
            // The error is ignored, because the process group may have ended already.
            let _ = rustix::process::kill_process_group(leader, rustix::process::Signal::KILL);
        }
        // A batch file always has children, and the run cannot end while one of them holds its pipe.
        #[cfg(windows)]
        if let Some((leader, windows)) = self.0.zip(std::env::var_os("SystemRoot")) {
            let _ = std::process::Command::new(Path::new(&windows).join(r"System32\taskkill.exe"))
                .args(["/F", "/T", "/PID", &leader.to_string()])
                .output();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn create_executable(file: &Path) {
        std::fs::create_dir_all(file.parent().unwrap()).unwrap();
        std::fs::write(file, "").unwrap();
        #[cfg(unix)]
        std::fs::set_permissions(file, std::os::unix::fs::PermissionsExt::from_mode(0o755)).unwrap();
    }

    #[test]
    fn on_windows_a_program_has_an_ending_of_pathext() {
        let root = tempfile::tempdir().unwrap();
        let file = |name: &str| root.path().join(name);
        for name in [
            "a/az",
            "a/az.cmd",
            "a/aws.bat",
            "a/aws.cmd",
            "b/aws.exe",
            "a/script",
            "b/v1.2.exe",
        ] {
            create_executable(&file(name));
        }
        let path = std::env::join_paths([PathBuf::new(), file("a"), file("b")]).unwrap();
        let found = |pathext, name: &Path| {
            find_executable_in(
                Some(&path),
                Some(&windows_executable_extensions(pathext)),
                name.as_os_str(),
            )
        };
        for (pathext, name, expected) in [
            ("", "az", Some("a/az.cmd")),
            ("", "aws", Some("a/aws.bat")),
            ("", "aws.exe", Some("b/aws.exe")),
            ("", "v1.2", Some("b/v1.2.exe")),
            ("", "script", None),
            (";CMD;.BAT", "aws", Some("a/aws.cmd")),
            (".EXE", "aws", Some("b/aws.exe")),
            (".EXE", "az", None),
            (".EXE", "az.cmd", Some("a/az.cmd")),
        ] {
            assert_eq!(
                found(pathext, Path::new(name)).ok(),
                expected.map(file),
                "{pathext} {name}"
            );
        }
        assert_eq!(found("", &file("a/az")), Ok(file("a/az.cmd")));
        assert_eq!(found("", &file("a/aws.cmd")), Ok(file("a/aws.cmd")));
        assert_eq!(found("", &file("a/script")), Err(LookupError::Missing));
    }

    #[cfg(unix)] // Only Unix has a mode that allows running a file.
    #[test]
    fn a_program_of_the_current_directory_is_none() {
        let folder = tempfile::tempdir().unwrap();
        create_executable(&folder.path().join("login"));
        std::fs::write(folder.path().join("text"), "").unwrap();
        let absolute = folder.path().to_str().unwrap();
        let up = "../".repeat(std::env::current_dir().unwrap().components().count());
        let relative = format!("{up}{}", absolute.trim_start_matches('/'));
        let found =
            |path: &str, name: &str| find_executable_in(Some(OsStr::new(path)), None, OsStr::new(name));
        assert_eq!(found(absolute, "login"), Ok(folder.path().join("login")));
        assert_eq!(
            found(&format!("/none:{absolute}"), "login"),
            Ok(folder.path().join("login"))
        );
        for path in [relative.clone(), format!("{relative}:{absolute}")] {
            std::assert_matches!(found(&path, "login"), Err(LookupError::Relative(_)), "{path}");
        }
        for (path, name) in [
            ("", "login"),
            (absolute, "text"),
            (absolute, "none"),
            (absolute, ""),
        ] {
            assert_eq!(found(path, name), Err(LookupError::Missing), "{path} {name}");
        }
        assert_eq!(found("", "./login"), Ok(PathBuf::from("./login")));
        assert_eq!(
            find_executable_in(None, None, OsStr::new("login")),
            Err(LookupError::Missing)
        );
    }
}
