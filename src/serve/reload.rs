//! Reads files again when their content changes. The content is compared and not the time, because a projected volume
//! changes by replacing a link to a directory. If a new file cannot be used, the previous content stays in use.
//! The exception is a list of callers that is emptied or removed: that is how access is revoked.

use std::io::Read as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;
use std::{fs, io};

use super::probes::ServerMetrics;

/// How often the certificate, client CA and token files are checked for changes.
const CHECK_INTERVAL: Duration = Duration::from_secs(2);
/// The most bytes that a watched file may have. Certificates and lists of tokens are smaller.
const LARGEST: u64 = 4 << 20;

/// A function that applies the contents of the watched files to the server, or says why they cannot be used.
type ApplyContents = Box<dyn Fn(&[Vec<u8>]) -> Result<(), String> + Send>;

/// A group of files that are reloaded together, such as a certificate and its key.
pub(super) struct WatchedFiles {
    name: &'static str,
    files: Vec<PathBuf>,
    apply: ApplyContents,
    /// Makes the server reject every caller. It is set only for a token file or a client CA.
    revoke: Option<Box<dyn Fn() + Send>>,
    /// The contents that were last applied to the server, one for each file.
    used: Vec<Vec<u8>>,
    /// The last contents that could not be used, or the error of reading them, so that each is logged only once.
    refused: Option<Result<Vec<Vec<u8>>, String>>,
}

impl WatchedFiles {
    /// Reads the files at startup and passes their contents to `apply`, which is kept for later reloads.
    pub(super) fn load_for_first_time(
        name_in_log: &'static str,
        files: Vec<PathBuf>,
        apply: impl Fn(&[Vec<u8>]) -> Result<(), String> + Send + 'static,
    ) -> Result<Self, String> {
        let used = read_files(&files, false)?;
        let names: Vec<_> = files.iter().map(|file| escaped_path(file)).collect();
        apply(&used).map_err(|error| format!("{} cannot be used: {error}", names.join(" and ")))?;
        Ok(Self {
            name: name_in_log,
            files,
            apply: Box::new(apply),
            revoke: None,
            used,
            refused: None,
        })
    }

    /// Sets a function that rejects all callers. It is called when the file is removed, or has nothing but comments left.
    #[must_use]
    pub(super) fn with_revocation_when_emptied(mut self, revoke_access: impl Fn() + Send + 'static) -> Self {
        self.revoke = Some(Box::new(revoke_access));
        self
    }

    /// Reads the files again and applies their contents if they have changed. Returns a line for the log in that case.
    fn reload_if_changed_and_get_log_line(&mut self, metrics: &ServerMetrics) -> Option<String> {
        let found = read_files(&self.files, self.revoke.is_some());
        if found.as_ref().is_ok_and(|found| *found == self.used) {
            self.refused = None;
            metrics.record_file_reload(self.name, true);
            return None;
        }
        if self.refused.as_ref() == Some(&found) {
            return None;
        }
        if let (Some(revoke), Ok(contents)) = (&self.revoke, &found)
            && contents.iter().all(|content| has_only_comments(content))
        {
            revoke();
            (self.used, self.refused) = (Vec::new(), Some(found));
            metrics.record_file_reload(self.name, false);
            return Some(format!(
                "the {} is empty or missing: nobody is admitted",
                self.name
            ));
        }
        let outcome = found.clone().and_then(|found| {
            (self.apply)(&found)?;
            self.used = found;
            Ok(())
        });
        metrics.record_file_reload(self.name, outcome.is_ok());
        Some(match outcome {
            Ok(()) => {
                self.refused = None;
                format!("the {} was read again", self.name)
            }
            Err(error) => {
                self.refused = Some(found);
                format!(
                    "the changed {} cannot be used, the previous one stays in use: {error}",
                    self.name
                )
            }
        })
    }
}

fn read_files(files: &[PathBuf], missing_is_empty: bool) -> Result<Vec<Vec<u8>>, String> {
    let read = |file: &PathBuf| {
        let mut content = Vec::new();
        match fs::File::open(file).and_then(|opened| opened.take(LARGEST + 1).read_to_end(&mut content)) {
            Ok(length) if length as u64 > LARGEST => {
                Err(format!("{} is larger than 4 MiB", escaped_path(file)))
            }
            Ok(_) => Ok(content),
            Err(error) if missing_is_empty && error.kind() == io::ErrorKind::NotFound => Ok(Vec::new()),
            Err(error) => Err(format!("{} cannot be read: {error}", escaped_path(file))),
        }
    };
    files.iter().map(read).collect()
}

fn has_only_comments(content: &[u8]) -> bool {
    let text = String::from_utf8_lossy(content);
    (text.lines().map(str::trim)).all(|line| line.is_empty() || line.starts_with('#'))
}

/// A path as text for a message, with control characters escaped.
fn escaped_path(path: &Path) -> String {
    path.display().to_string().escape_debug().to_string()
}

/// Reloads the certificate, client CA and token files whenever they change, until the server ends.
pub(super) async fn reload_periodically(
    mut watched: Vec<WatchedFiles>,
    metrics: Arc<ServerMetrics>,
    log: impl Fn(&str) + Send + 'static,
) {
    for group in &watched {
        metrics.record_file_reload(group.name, true);
    }
    loop {
        tokio::time::sleep(CHECK_INTERVAL).await;
        let metrics = Arc::clone(&metrics);
        let checked = tokio::task::spawn_blocking(move || {
            let lines: Vec<_> = watched
                .iter_mut()
                .filter_map(|group| group.reload_if_changed_and_get_log_line(&metrics))
                .collect();
            (watched, lines)
        });
        let Ok((back, lines)) = checked.await else { return };
        watched = back;
        for line in &lines {
            log(line);
        }
    }
}
