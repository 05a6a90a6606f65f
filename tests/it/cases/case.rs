//! The format of a case, and the report for its dump. The tests compare the results.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use kubectl_skew::collect::dump::{DumpRequest, DumpSource, Input, observe};
use kubectl_skew::inventory::labels::WantedMetadataKeys;
use kubectl_skew::inventory::observed::Observed;
use kubectl_skew::report::{Mode, Source};
use kubectl_skew::{Judgement, Options, Snapshot, judge};
use serde::Deserialize;

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Case {
    /// The purpose of this case.
    pub(crate) why: String,
    #[serde(default)]
    pub(crate) server_version: Option<String>,
    pub(crate) asks: Vec<Ask>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Ask {
    #[serde(default)]
    pub(crate) target: Option<String>,
    #[serde(default)]
    pub(crate) namespace: Option<String>,
    pub(crate) expect: Expect,
}

/// The expected result. Missing fields are not compared, but findings and gaps must always be complete.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Expect {
    /// A part of the error for the dump. Without a report, nothing else is expected.
    #[serde(default)]
    pub(crate) error: Option<String>,
    #[serde(default)]
    pub(crate) verdict: Option<String>,
    #[serde(default)]
    pub(crate) in_policy: Option<bool>,
    #[serde(default)]
    pub(crate) exit: u8,
    #[serde(default)]
    pub(crate) control_plane: Option<ControlPlane>,
    /// The number of instances of each component.
    #[serde(default)]
    pub(crate) instances: BTreeMap<String, usize>,
    /// The minor of each node's kubelet.
    #[serde(default)]
    pub(crate) kubelets: Option<BTreeMap<String, Option<String>>>,
    /// The minor of each kube-proxy pod that counts.
    #[serde(default)]
    pub(crate) kube_proxies: Option<BTreeMap<String, Option<String>>>,
    #[serde(default)]
    pub(crate) findings: Vec<Finding>,
    #[serde(default)]
    pub(crate) gaps: Vec<ExpectedGap>,
    #[serde(default)]
    pub(crate) skipped: Option<usize>,
}

#[derive(Debug, Deserialize, PartialEq, Eq)]
#[serde(deny_unknown_fields)]
pub(crate) struct ControlPlane {
    pub(crate) oldest: Option<String>,
    pub(crate) newest: Option<String>,
}

#[derive(Debug, Deserialize, PartialEq, Eq, PartialOrd, Ord)]
#[serde(deny_unknown_fields)]
pub(crate) struct Finding {
    pub(crate) key: String,
    pub(crate) severity: String,
    pub(crate) nodes: Vec<String>,
}

#[derive(Debug, Deserialize, PartialEq, Eq)]
#[serde(deny_unknown_fields)]
pub(crate) struct ExpectedGap {
    pub(crate) required: bool,
    #[serde(default)]
    pub(crate) component: Option<String>,
    #[serde(default)]
    pub(crate) skipped: Vec<String>,
    /// All affected objects, if the case lists them.
    #[serde(default)]
    pub(crate) objects: Option<Vec<String>>,
}

/// Every case and its folder, by name.
pub(crate) fn cases() -> Vec<(PathBuf, Case)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/cases");
    let mut folders: Vec<PathBuf> = std::fs::read_dir(root)
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .filter(|path| path.is_dir())
        .collect();
    folders.sort();
    folders
        .into_iter()
        .map(|folder| {
            let text = std::fs::read_to_string(folder.join("case.yaml")).unwrap();
            let case =
                serde_saphyr::from_str(&text).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
            (folder, case)
        })
        .collect()
}

/// Reads the dump of a case.
pub(crate) fn observed(folder: &Path, case: &Case, ask: &Ask) -> Result<(Observed, DumpSource), String> {
    let mut files: Vec<PathBuf> = std::fs::read_dir(folder)
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .filter(|path| !path.ends_with("case.yaml"))
        .collect();
    files.sort();
    let request = DumpRequest {
        inputs: files.into_iter().map(Input::Path).collect(),
        hosted: ask.namespace.clone(),
        wanted: WantedMetadataKeys::default(),
        server_version: case.server_version.clone(),
    };
    observe(&request).map_err(|error| error.to_string())
}

/// Judges the dump of a case.
pub(crate) fn report(folder: &Path, case: &Case, ask: &Ask) -> Result<Judgement, String> {
    let (observed, dump) = observed(folder, case, ask)?;
    Ok(report_of(observed, dump, ask))
}

/// Judges objects that were read.
pub(crate) fn report_of(observed: Observed, dump: DumpSource, ask: &Ask) -> Judgement {
    let options = match &ask.target {
        Some(target) => Options::new().target(target.parse().unwrap()),
        None => Options::new(),
    };
    let mut source = Source::of(Mode::Files);
    source.files = dump.files;
    source.skipped = dump.skipped;
    source.locations = dump.places;

    judge(Snapshot::from_observed(observed, source, &options), &options).unwrap()
}
