//! The time at which a live cluster was read.

use jiff::Timestamp;
use serde_json::json;

use super::access_proxy::{AccessProxy, READY, kubeconfig};
use crate::runbook::support::clusters::Page;

#[test]
fn only_the_page_of_one_cluster_has_it() {
    let proxy = AccessProxy::start();
    let file = kubeconfig("k", "k", &proxy.cluster, &json!({"token": READY}));
    let now = || Timestamp::now().strftime("%F %R").to_string();
    let (before, page, after) = (now(), proxy.skew(&[&file], "-o html").stdout, now());
    let (read, _) = page.split_once(" · read ").unwrap().1.split_once(" UTC").unwrap();
    assert!((before..=after).contains(&read.to_owned()), "{read}");
    for words in ["-o markdown", "-o runbook", "-o html --all-contexts"] {
        Page(proxy.skew(&[&file], words).stdout).lacks(" UTC");
    }
    Page(proxy.skew(&[&file], "-o json").stdout).has(r#""capturedAt": null"#);
}
