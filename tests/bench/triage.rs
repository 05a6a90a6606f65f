//! Measures keys in the full-screen view with 5,000 nodes in 12 pools, from the key to the drawn screen.

#[path = "../support/view.rs"]
#[expect(dead_code, reason = "the tests use the rest of it")]
mod engine;

use std::time::{Duration, Instant};

use engine::{cluster, open, press, report, seen};
use kubectl_skew::render::{Format, Style};
use kubectl_skew::triage::ReportRequest;

const SIZE: (u16, u16) = (120, 40);
const ROUNDS: usize = 120;
/// Keys that need a new report are measured at the speed of a person, five a second, and then without any pause.
const PAUSE: Duration = Duration::from_millis(200);

fn main() {
    let (inventory, begun) = (cluster(5_000), Instant::now());
    seen(&mut open(inventory, Some("1.37"), SIZE), SIZE);
    println!("{:20}        {:>10.1?}", "open", begun.elapsed());
    for (kind, lead, keys) in [
        ("cursor, pools", &[][..], &["Down", "Up"][..]),
        ("cursor, all nodes", &["2"], &["Down", "PageDown", "Up"]),
        (
            "filter as you type",
            &["2", "/"],
            &["0", "3", "Backspace", "Backspace"],
        ),
        ("sort", &["2"], &["s"]),
        ("problems", &["2"], &["p"]),
        ("panes", &[], &["Tab"]),
        (
            "target",
            &[],
            &["Right", "Right", "Right", "Left", "Left", "Left"],
        ),
        ("walk", &[], &[".", ".", ".", ",", ",", ","]),
        ("what if", &[], &["w", "Enter", "u"]),
    ] {
        let needs_report = ["target", "walk", "what if"].contains(&kind);
        measure(kind, lead, keys, PAUSE * u32::from(needs_report));
        if needs_report {
            measure("  without a pause", lead, keys, Duration::ZERO);
        }
    }
    renderers();
}

/// The same report in every format, as `e` writes it.
fn renderers() {
    let ask = ReportRequest {
        target: "1.37".parse().ok(),
        ..ReportRequest::default()
    };
    let report = report(cluster(5_000), &ask).unwrap();
    for format in Format::ALL {
        let mut runs = [(); 5].map(|()| {
            let (mut bytes, begun) = (Vec::new(), Instant::now());
            report
                .write_styled(format, &Style::default(), &mut bytes)
                .unwrap();
            (begun.elapsed(), bytes.len())
        });
        runs.sort_unstable();
        println!(
            "-o {:17} median {:>10.1?}  {:>9} bytes",
            format.name(),
            runs[2].0,
            runs[2].1
        );
    }
}

/// Presses the keys in turn.
fn measure(kind: &str, lead: &[&str], keys: &[&str], pause: Duration) {
    let mut app = open(cluster(5_000), Some("1.37"), SIZE);
    press(&mut app, lead);
    let mut times: [Duration; ROUNDS] = std::array::from_fn(|round| {
        std::thread::sleep(pause);
        let begun = Instant::now();
        press(&mut app, &[keys[round % keys.len()]]);
        seen(&mut app, SIZE);
        begun.elapsed()
    });
    times.sort_unstable();
    let (half, worst) = (times[ROUNDS / 2], times[ROUNDS * 99 / 100]);
    println!("{kind:20} median {half:>10.1?}  99th percentile {worst:>10.1?}");
}
