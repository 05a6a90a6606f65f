//! The full-screen view in tmux: how soon a change shows, and its memory over many events.

use std::io::{BufRead as _, BufReader, Write as _};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread::sleep;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use crate::support::ControlPlane;
use crate::support::net::listen;
use crate::support::objects::node;
use crate::support::shell::Shell;

const NODES: usize = 5_000;
const EVENTS: usize = 100_000;
static SENT: AtomicUsize = AtomicUsize::new(0);

pub(crate) fn latency(plane: &ControlPlane) {
    let shell = open(&format!("--kubeconfig {}", plane.admin().path.display()));
    let times = (1..=20).map(|number| {
        let begun = Instant::now();
        plane.api().upgrade(&format!("node-{number:05}"), "v1.37.99");
        shell.until(&format!("live  {number} upgraded"));
        begun.elapsed()
    });
    println!(
        "\n-i shows a changed node after       {:.0?} (the slowest of 20)",
        times.max().unwrap()
    );
}

/// A hand-made server sends the events, because etcd cannot write so many quickly.
pub(crate) fn replay() {
    let address = listen(|mut client| {
        let lines = BufReader::new(&client).lines().map_while(Result::ok);
        let head: String = lines.take_while(|line| !line.is_empty()).collect();
        let _ = write!(
            client,
            "HTTP/1.0 200 OK\r\nContent-Type: application/json\r\n\r\n"
        );
        let kinds = [
            ("/nodes", "NodeList", NODES),
            ("/pods", "PodList", 0),
            ("/daemonsets", "DaemonSetList", 0),
            ("", "LeaseList", 0),
        ];
        let (_, kind, count) = kinds.into_iter().find(|(path, ..)| head.contains(path)).unwrap();
        if !head.contains("watch=") {
            let items: Value = (0..count).map(numbered).collect();
            let list = json!({"kind": kind, "metadata": {"resourceVersion": "1"}, "items": items});
            return drop(client.write_all(list.to_string().as_bytes()));
        }
        let begun = Instant::now();
        while begun.elapsed() < Duration::from_secs(10) {
            // A roll that never ends: the oldest node leaves, and a new one joins.
            for _ in (0..count / 100).take_while(|_| SENT.load(Ordering::Relaxed) < EVENTS) {
                let oldest = SENT.fetch_add(2, Ordering::Relaxed) / 2;
                for (kind, number) in [("DELETED", oldest), ("ADDED", oldest + NODES)] {
                    let _ = client.write_all(
                        format!("{}\n", json!({"type": kind, "object": numbered(number)})).as_bytes(),
                    );
                }
            }
            sleep(Duration::from_millis(15));
        }
    });
    let shell = open(&format!("--server http://{address} --server-version 1.37"));
    let pid = std::fs::read_to_string(shell.directory.path().join("pid")).unwrap();
    println!("\n-i with {NODES} nodes that are replaced one by one");
    for events in (1..=5).map(|fifth| fifth * EVENTS / 5) {
        while SENT.load(Ordering::Relaxed) < events {
            sleep(Duration::from_millis(50));
        }
        let status = std::fs::read_to_string(format!("/proc/{}/status", pid.trim())).unwrap();
        let peak = crate::bytes_in_mib(crate::measure::high_water(&status).unwrap());
        println!("after {events:6} events                 peak {peak:.1} MiB");
    }
    shell.until("live  5,000 joined, 5,000 removed");
}

fn numbered(number: usize) -> Value {
    let node = node(&format!("node-{number:06}"), &format!("v1.{}.0", 34 + number % 4));
    node.eks_pool(&format!("pool-{}", number % 12))
        .with("/metadata/resourceVersion", "2".into())
        .json
}

fn open(flags: &str) -> Shell {
    let shell = Shell::open((120, 40));
    shell.line(&format!(
        "sh -c 'echo $$ > pid; exec \"$@\"' - $SKEW -i --target next {flags}"
    ));
    shell.until("  live  ");
    shell
}
