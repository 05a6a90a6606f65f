//! The flags of `wait`.

use std::time::Duration;

use clap::Args;

use super::values::BooleanFlagExt as _;
use crate::typed_words::parse_duration_up_to_a_year;

/// The flags of the main command that `wait` also accepts, besides the connection flags, each with its help text for
/// `wait`.
pub(super) const SHARED_FLAGS: [(&str, &str); 7] = [
    ("rollback", "Wait for that version or an older one"),
    (
        "exclude",
        "Do not wait for these nodes: node/NAME, pool/NAME or a label KEY=VALUE",
    ),
    ("pool-label", "The node label that names the pool"),
    ("namespace", "Wait for the hosted control plane in this namespace"),
    (
        "filename",
        "Check a dump once instead of a live cluster; repeatable",
    ),
    (
        "server-version",
        "With -f: the version of kube-apiserver, if the dump does not have it",
    ),
    ("max-memory", "The memory for reading the cluster; 0 for no limit"),
];

#[derive(Args, Debug)]
pub(super) struct WaitFlags {
    /// What must run which minor (or patch), such as pool/gpu=1.35
    #[arg(value_name = "SELECTOR=MINOR")]
    pub(super) conditions: Vec<String>,
    /// How long to wait; 0 checks once
    #[arg(long, value_name = "DURATION", default_value = "2h", allow_hyphen_values = true, value_parser = parse_duration_or_zero)]
    pub(super) timeout: Duration,
    /// How long the conditions must hold without a break
    #[arg(long, value_name = "DURATION", default_value = "0", allow_hyphen_values = true, value_parser = parse_duration_or_zero)]
    pub(super) settle: Duration,
    /// Exit with 2 once an awaited kubelet runs a newer minor version
    #[arg(long, boolean_flag())]
    pub(super) fail_on_newer: bool,
}

fn parse_duration_or_zero(text: &str) -> Result<Duration, String> {
    if text == "0" {
        Ok(Duration::ZERO)
    } else {
        parse_duration_up_to_a_year(text)
    }
}
