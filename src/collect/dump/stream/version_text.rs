//! Finds the server's version in text: in the output of `kubectl version`, and in the version files of support bundles.

use crate::collect::dump::stray_bytes::without_ansi_escapes;

/// The server's version in a line of `kubectl version`; `oc version` labels it Kubernetes Version.
pub(super) fn server_version_in_line(line: &str) -> Option<String> {
    let (name, value) = line.split_once(" Version:")?;
    matches!(name, "Server" | "Kubernetes").then(|| parse_version_value(value))?
}

/// Extracts the version from a bare value, or from the Go literal that kubectl printed before 1.28: `version.Info{…,
/// GitVersion:"v1.18.6", …}`.
fn parse_version_value(value: &str) -> Option<String> {
    let version = match value.split_once("GitVersion:\"") {
        Some((_, rest)) => rest.split('"').next()?,
        None => value.trim(),
    };
    // Other servers print versions as well; that of Kubernetes starts with a v.
    version.starts_with("v1.").then(|| version.to_owned())
}

/// The server's version in a small text file of a directory. Notes may quote the version of any cluster, so the file's
/// name must say that it holds a version, or it must hold nothing but what a terminal shows around `kubectl version`.
pub(in crate::collect::dump) fn server_version_of_file(file_name: &str, text: &[u8]) -> Option<String> {
    let text = without_ansi_escapes(text);
    let text = String::from_utf8_lossy(&text);
    let lines = text.trim_start_matches('\u{feff}').split(['\n', '\r']);
    let mut lines = lines.map(str::trim).filter(|line| !line.is_empty());
    let has_version_in_name = file_name.contains("version");
    // Cilium's sysdump has the version alone. `kubelet --version=raw` prints the same form.
    let is_of_server = ["k8s", "kubernetes", "server", "cluster"]
        .iter()
        .any(|word| file_name.contains(word));
    if has_version_in_name && is_of_server && lines.clone().count() == 1 {
        let line = lines.clone().next()?.trim_start_matches('&');
        if line.starts_with("version.Info{") || !line.contains(' ') {
            return parse_version_value(line);
        }
    }
    let is_output = has_version_in_name || lines.clone().all(is_kubectl_version_output_or_prompt);
    is_output.then(|| lines.find_map(server_version_in_line))?
}

fn is_kubectl_version_output_or_prompt(line: &str) -> bool {
    let is_version = line
        .split_once(" Version: ")
        .is_some_and(|(name, _)| !name.contains(' '));
    let is_prompt =
        line.contains("kubectl") || line.contains(" version") || line.ends_with(['$', '#', '>', '%']);
    let lower = line.to_ascii_lowercase();
    is_version
        || is_prompt
        || ["warning", "flag --", "```"]
            .iter()
            .any(|start| lower.starts_with(start))
}
