//! What the fuzz targets share. `tests/fuzz/run` runs them.

#[path = "../support/view.rs"]
#[expect(dead_code, reason = "the tests of the view use the rest")]
mod engine;
#[path = "../support/reading/harmless.rs"]
mod harmless;

use std::io::Read;
use std::sync::LazyLock;

use kubectl_skew::collect::cap::ObjectCountCap;
use kubectl_skew::collect::dump::{DumpRequest, Input, observe_from};
use kubectl_skew::inventory::labels::WantedMetadataKeys;
use kubectl_skew::inventory::observed::Observed;
use kubectl_skew::inventory::{Inventory, ReadOptions, read};
use kubectl_skew::render::{Format, Style};
use kubectl_skew::report::{Judgement, Severity, Verdict};
use kubectl_skew::triage::{App, InitialState, ReportRequest, ViewBackend};

pub fn demo() -> Inventory {
    static DEMO: LazyLock<Inventory> = LazyLock::new(engine::demo);
    DEMO.clone()
}

/// Reads a dump from a stream, as `-f -` and the gate do.
pub fn dump(stream: impl Read) -> Option<Observed> {
    let request = DumpRequest {
        inputs: vec![Input::Stdin],
        hosted: None,
        wanted: WantedMetadataKeys::default(),
        server_version: None,
    };
    Some(
        observe_from(&request, Box::new(stream), 64 << 20, ObjectCountCap::default())
            .ok()?
            .0,
    )
}

/// Judges and plans the next minor.
pub fn judge(observed: Observed) -> Judgement {
    report(read(observed, &ReadOptions::default()), "next")
}

/// The report, which is never ready with a blocker or a required gap.
pub fn report(inventory: Inventory, target: &str) -> Judgement {
    let ask = ReportRequest {
        target: target.parse().ok(),
        ..ReportRequest::default()
    };
    let report = engine::report(inventory, &ask).unwrap();
    if report.verdict == Verdict::Ready {
        assert!(report.not_assessed.iter().all(|gap| !gap.required));
        assert!(
            report
                .findings
                .iter()
                .all(|finding| finding.severity != Severity::Blocker)
        );
        assert!(
            report
                .nodes
                .iter()
                .all(|node| !node.is_judged() || node.kubelet.minor.is_some())
        );
    }
    report
}

/// The example with this text in the names of a node, its pool, its pods and a kube-apiserver.
pub fn named(text: &str) -> Inventory {
    let mut inventory = demo();
    let node = inventory
        .nodes
        .iter_mut()
        .find(|node| node.name == "gpu-1")
        .unwrap();
    node.name = format!("{text}!");
    (node.pool, node.zone) = (Some(node.name.clone()), Some(text.to_owned()));
    node.kubelet.raw = Some(format!("v1.31.0-{text}"));
    for proxy in &mut node.proxies {
        (proxy.pod, proxy.image, proxy.node) =
            (text.to_owned(), Some(text.to_owned()), Some(node.name.clone()));
    }
    inventory.instances[0].name = text.to_owned();
    inventory.nodes.sort_by(|one, other| one.name.cmp(&other.name));
    inventory
}

/// The report in a format, in which no text from the cluster has an effect.
pub fn rendered(report: &Judgement, format: Format, style: &Style) -> String {
    let mut bytes = Vec::new();
    report.write_styled(format, style, &mut bytes).unwrap();
    let text = String::from_utf8(bytes).unwrap();
    harmless::harmless(format, &text);
    text
}

pub fn view(inventory: Inventory) -> App<impl ViewBackend<ClusterData = Inventory>> {
    App::new(
        engine::Engine::on(inventory),
        InitialState {
            target: "1.37".parse().ok(),
            ..InitialState::default()
        },
    )
    .unwrap()
}
