//! Writes reports: to standard output, where a closed pipe ends the run without an error, and to files, which are
//! written whole or not at all.

use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};

use same_file::Handle;

use super::message::Failure;

#[derive(Debug, thiserror::Error)]
pub(super) enum OutputError {
    #[error("cannot write to standard output")]
    Stdout(#[source] io::Error),
    /// The file cannot be created or written.
    #[error("cannot write {}", .path.display())]
    File {
        path: PathBuf,
        #[source]
        source: io::Error,
    },
    /// The path is a directory.
    #[error("cannot write {}: it is a directory", .0.display())]
    Directory(PathBuf),
    /// The directory of the file does not exist.
    #[error("cannot write {}: there is no directory {}", .path.display(), .directory.display())]
    NoDirectory { path: PathBuf, directory: PathBuf },
}

/// Whether standard output was still open after everything was written to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PipeState {
    Open,
    /// The reader closed the pipe, as `| head` does.
    Closed,
}

/// A function that generates a text and writes it piece by piece, so that the whole text need not be in memory.
pub(super) trait ContentWriter: Fn(&mut dyn Write) -> io::Result<()> {}

impl<T: Fn(&mut dyn Write) -> io::Result<()>> ContentWriter for T {}

/// Writes through a buffer. The error is that of `out`, even if a serializer has wrapped it in its own.
fn write_buffered(content: &impl ContentWriter, out: impl Write) -> io::Result<()> {
    let mut out = io::BufWriter::with_capacity(64 << 10, out);
    let written = content(&mut out).or_else(|error| out.write_all(b"\n").and(Err(error)));
    out.flush().and(written)
}

pub(super) fn write_stdout(bytes: &[u8]) -> Result<PipeState, OutputError> {
    stream_to_stdout(&|out: &mut dyn Write| out.write_all(bytes))
}

pub(super) fn stream_to_stdout(content: &impl ContentWriter) -> Result<PipeState, OutputError> {
    match write_buffered(content, io::stdout().lock()) {
        Ok(()) => Ok(PipeState::Open),
        Err(error) if error.kind() == io::ErrorKind::BrokenPipe => Ok(PipeState::Closed),
        Err(error) => Err(OutputError::Stdout(error)),
    }
}

impl From<OutputError> for Failure {
    fn from(error: OutputError) -> Self {
        Self::from_error(&error)
    }
}

/// Prints the output of a command whose exit code does not depend on a verdict, and returns exit code 0.
pub(super) fn print_and_succeed(bytes: &[u8]) -> Result<u8, Failure> {
    write_stdout(bytes)?;
    Ok(0)
}

/// Writes a file whole or not at all: to a temporary file in the same directory first, which then replaces it.
pub(super) fn write_file(path: &Path, bytes: &[u8]) -> Result<(), OutputError> {
    write_files([(path, |out: &mut dyn Write| out.write_all(bytes))])
}

/// Writes several files: all of them, or none.
pub(super) fn write_files<'a>(
    paths_and_contents: impl IntoIterator<Item = (&'a Path, impl ContentWriter)>,
) -> Result<(), OutputError> {
    let made = paths_and_contents
        .into_iter()
        .map(|(path, content)| write_temporary_file(path, &content));
    let made: Result<Vec<_>, _> = made.filter_map(Result::transpose).collect();
    // The lock is held until all files are in their places.
    let mut unfinished = lock_temporary_paths();
    unfinished.clear();
    for PendingFile { path, file, place } in made? {
        file.persist(&place).map_err(|error| OutputError::File {
            path: path.to_owned(),
            source: strip_temporary_path_from_error(error.error),
        })?;
    }
    Ok(())
}

/// Locks and returns the paths of the temporary files that are being written.
fn lock_temporary_paths() -> MutexGuard<'static, Vec<PathBuf>> {
    static PATHS: Mutex<Vec<PathBuf>> = Mutex::new(Vec::new());
    PATHS.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Removes the temporary files before the program is ended from another thread. No new file can be created until the
/// returned guard is dropped.
pub(super) fn remove_temporary_files_and_block_new() -> impl Sized {
    let unfinished = lock_temporary_paths();
    for path in &*unfinished {
        let _ = std::fs::remove_file(path);
    }
    unfinished
}

/// Makes a signal that ends the program remove the temporary files first.
pub(super) fn remove_temporary_files_on_signal() {
    #[cfg(unix)]
    {
        use signal_hook::consts::{SIGINT, SIGTERM};
        // With a live cluster, Ctrl-C has a handler that restores the terminal too.
        let interrupt = (!cfg!(feature = "live")).then_some(SIGINT);
        if let Ok(mut signals) = signal_hook::iterator::Signals::new(interrupt.into_iter().chain([SIGTERM])) {
            std::thread::spawn(move || {
                if let Some(signal) = signals.forever().next() {
                    let _no_more_files = remove_temporary_files_and_block_new();
                    // If the default handler cannot be emulated, this call aborts the process, so its error can be
                    // ignored.
                    let _ = signal_hook::low_level::emulate_default_handler(signal);
                }
            });
        }
    }
}

/// A handle that identifies the regular file at a path, under any of its names. `None` for a device or a pipe, because
/// writing to one overwrites nothing.
pub(super) fn identity_of_regular_file(path: &Path) -> Option<Handle> {
    path.is_file().then(|| Handle::from_path(path).ok())?
}

/// Whether two paths name the same file, which may not exist yet.
pub(super) fn is_same_file(one: &Path, other: &Path) -> bool {
    if let Some((one, other)) = identity_of_regular_file(one).zip(identity_of_regular_file(other)) {
        return one == other;
    }
    let whole = |path: &Path| {
        let place = follow_symlinks(path);
        if std::fs::metadata(&place).is_ok_and(|found| !found.is_file()) {
            return None;
        }
        let mut name = place.file_name()?.to_owned();
        // The file systems of Windows and macOS ignore case unless they are set up otherwise.
        if cfg!(any(windows, target_os = "macos")) {
            name = name.to_string_lossy().to_lowercase().into();
        }
        Some(std::fs::canonicalize(parent_directory(&place)).ok()?.join(name))
    };
    whole(one).is_some_and(|one| whole(other) == Some(one))
}

/// A temporary file in the directory of the file that it will replace.
struct PendingFile<'a> {
    path: &'a Path,
    file: tempfile::NamedTempFile,
    place: PathBuf,
}

/// Writes the content to a temporary file in the directory of `path`. A pipe or a device cannot be replaced, so the
/// content is written directly to it, and the result is `None`.
fn write_temporary_file<'a>(
    path: &'a Path,
    content: &impl ContentWriter,
) -> Result<Option<PendingFile<'a>>, OutputError> {
    let failed = |source| OutputError::File {
        path: path.to_owned(),
        source: strip_temporary_path_from_error(source),
    };
    // A symbolic link stays: the file that it points to is replaced.
    let place = follow_symlinks(path);
    let found = match std::fs::metadata(&place) {
        Ok(found) if found.is_dir() => return Err(OutputError::Directory(path.to_owned())),
        Ok(found) if !found.is_file() => {
            let device = std::fs::File::create(path).map_err(failed)?;
            return write_buffered(content, device).map(|()| None).map_err(failed);
        }
        Ok(found) if found.permissions().readonly() => {
            return Err(failed(io::ErrorKind::PermissionDenied.into()));
        }
        Ok(found) => Some(found),
        Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(failed(error)),
        Err(_)
            if path
                .as_os_str()
                .to_string_lossy()
                .ends_with(std::path::is_separator) =>
        {
            return Err(OutputError::Directory(path.to_owned()));
        }
        Err(_) => None,
    };
    let directory = parent_directory(&place);
    if !directory.is_dir() {
        return Err(OutputError::NoDirectory {
            path: path.to_owned(),
            directory: directory.to_owned(),
        });
    }
    let mut builder = tempfile::Builder::new();
    builder.prefix(".kubectl-skew-");
    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt as _;
        // The umask applies as for any file that a shell creates; reports contain no secrets.
        builder.permissions(std::fs::Permissions::from_mode(0o666));
    }
    let mut unfinished = lock_temporary_paths();
    let mut file = builder.tempfile_in(directory).map_err(failed)?;
    unfinished.push(file.path().to_owned());
    drop(unfinished);
    write_buffered(content, file.as_file_mut()).map_err(failed)?;
    // Some file systems report only here that they are full.
    file.as_file().sync_all().map_err(failed)?;
    if let Some(found) = found {
        // The file keeps its mode.
        file.as_file()
            .set_permissions(found.permissions())
            .map_err(failed)?;
    }
    Ok(Some(PendingFile { path, file, place }))
}

/// The path after following all symbolic links, even if nothing exists there yet.
fn follow_symlinks(path: &Path) -> PathBuf {
    let mut place = path.to_owned();
    // Linux follows at most 40 links.
    for _ in 0..40 {
        let Ok(target) = std::fs::read_link(&place) else {
            break;
        };
        place = parent_directory(&place).join(target);
    }
    place
}

fn parent_directory(path: &Path) -> &Path {
    match path.parent() {
        Some(parent) if !parent.as_os_str().is_empty() => parent,
        _ => Path::new("."),
    }
}

/// The error without the name of the temporary file, which the user did not type.
fn strip_temporary_path_from_error(error: io::Error) -> io::Error {
    match (error.raw_os_error(), error.kind()) {
        (None, kind) if kind != io::ErrorKind::Other => kind.into(),
        _ => error,
    }
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;

    /// A lock that makes the tests run one at a time, because the whole process shares one list of temporary files.
    static TURN: Mutex<()> = Mutex::new(());

    #[cfg(unix)] // On Windows, a removed file may keep its name until the process has ended.
    #[test]
    fn a_run_that_is_ended_while_it_writes_leaves_no_file() {
        let _turn = TURN.lock();
        let directory = tempfile::tempdir().unwrap();
        let count = || std::fs::read_dir(directory.path()).unwrap().count();
        let ended = |_: &mut dyn Write| {
            assert_eq!(count(), 1);
            drop(remove_temporary_files_and_block_new());
            assert_eq!(count(), 0);
            Ok(())
        };
        write_files([(directory.path().join("a").as_path(), ended)]).unwrap_err();
    }

    #[test]
    fn a_file_appears_whole_or_not_at_all() {
        let _turn = TURN.lock();
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("report.json");
        write_file(&path, b"first").unwrap();
        write_file(&path, b"second").unwrap();
        assert_eq!(std::fs::read(&path).unwrap(), b"second");
        assert_eq!(std::fs::read_dir(directory.path()).unwrap().count(), 1);

        let missing = directory.path().join("no/such/report.json");
        let error = write_file(&missing, b"x").unwrap_err();
        assert_matches!(error, OutputError::NoDirectory { .. });
        assert_matches!(write_file(directory.path(), b"x"), Err(OutputError::Directory(_)));
        assert_eq!(std::fs::read_dir(directory.path()).unwrap().count(), 1);
    }

    #[test]
    fn of_several_files_all_appear_or_none() {
        let _turn = TURN.lock();
        let directory = tempfile::tempdir().unwrap();
        let path = |name: &str| directory.path().join(name);
        let [good, bad] = [path("good.json"), path("no/such/bad.json")];
        let text = |text: &'static str| move |out: &mut dyn Write| out.write_all(text.as_bytes());
        write_files([(good.as_path(), text("x")), (&bad, text("x"))]).unwrap_err();
        assert_eq!(std::fs::read_dir(directory.path()).unwrap().count(), 0);
        let other = path("other.json");
        write_files([(good.as_path(), text("x")), (&other, text("y"))]).unwrap();
        assert_eq!(std::fs::read(&other).unwrap(), b"y");
    }

    #[cfg(unix)] // On Windows, making a symbolic link needs a privilege.
    #[test]
    fn a_link_stays_one_whether_its_end_is_there_or_not() {
        let _turn = TURN.lock();
        let directory = tempfile::tempdir().unwrap();
        let path = |name: &str| directory.path().join(name);
        std::os::unix::fs::symlink("end.json", path("link")).unwrap();
        for content in [b"first".as_slice(), b"second"] {
            write_file(&path("link"), content).unwrap();
            assert_eq!(std::fs::read_link(path("link")).unwrap(), Path::new("end.json"));
            assert_eq!(std::fs::read(path("end.json")).unwrap(), content);
        }
        std::os::unix::fs::symlink("round", path("round")).unwrap();
        write_file(&path("round"), b"x").unwrap_err();
        assert!(path("round").is_symlink());
    }

    #[test]
    fn one_file_is_known_by_all_its_names() {
        let directory = tempfile::tempdir().unwrap();
        let path = |name: &str| directory.path().join(name);
        std::fs::create_dir(path("sub")).unwrap();
        assert!(is_same_file(&path("a"), &path("./sub/../a")));
        assert!(!is_same_file(&path("a"), &path("b")));
        assert!(!is_same_file(&path("a"), &path("sub/a")));
        std::fs::write(path("file"), "").unwrap();
        std::fs::hard_link(path("file"), path("hard")).unwrap();
        assert!(is_same_file(&path("file"), &path("hard")));
        assert!(!is_same_file(&path("file"), &path("a")));
        #[cfg(unix)]
        {
            std::os::unix::fs::symlink("a", path("link")).unwrap();
            assert!(is_same_file(&path("a"), &path("link")));
            assert!(!is_same_file(Path::new("/dev/null"), Path::new("/dev/null")));
        }
    }
}
