//! The gate under load, and the cost of one round of the agent.

use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::TcpStream;
use std::thread::{self, sleep};
use std::time::{Duration, Instant};

use crate::support::ControlPlane;
use crate::support::control_plane::free_ports;
use crate::support::outcome::Program;
use crate::support::servers::repository;

const CALLERS: u32 = 10;
const SECONDS: u32 = 12;

pub(crate) fn measure(plane: &ControlPlane) {
    let [port] = free_ports();
    let skew = |command: &str| Program::skew(&plane.admin()).args([command, "--probe-listen=127.0.0.1:0"]);
    let mut gate = skew("serve").arg(format!("--listen=127.0.0.1:{port}")).start();
    gate.until_stderr("probes on");
    println!("\nthe gate with a watched inventory, {SECONDS} s each");
    let check = "POST /v1/kubernetes/check HTTP/1.1\r\nHost: localhost\r\nContent-Length: 18\r\n\r\n{\"version\":\"next\"}";
    let get = |query: &str| format!("GET /v1/gate?target=next{query} HTTP/1.1\r\nHost: localhost\r\n\r\n");
    for (name, request, rate) in [
        ("verdict line", get("&output=table&quiet"), 500),
        ("check", check.to_owned(), 500),
        ("whole JSON", get(""), 50),
    ] {
        let connect = || BufReader::new(TcpStream::connect(("127.0.0.1", port)).unwrap());
        let size = ask(&mut connect(), &request);
        let begun = Instant::now() + Duration::from_millis(50);
        // Each time counts from when its request was due, so that a slow answer cannot hide the next ones.
        let caller = &|first: u32| {
            let mut stream = connect();
            let numbers = (first..rate * SECONDS).step_by(CALLERS as usize);
            numbers
                .map(|number| {
                    let due = begun + Duration::from_secs(1) * number / rate;
                    sleep(due.saturating_duration_since(Instant::now()));
                    ask(&mut stream, &request);
                    due.elapsed()
                })
                .collect::<Vec<_>>()
        };
        let mut times: Vec<Duration> = thread::scope(|scope| {
            let callers: Vec<_> = (0..CALLERS)
                .map(|first| scope.spawn(move || caller(first)))
                .collect();
            callers
                .into_iter()
                .flat_map(|caller| caller.join().unwrap())
                .collect()
        });
        times.sort();
        let (median, p99) = (times[times.len() / 2], times[times.len() * 99 / 100]);
        println!("{name:12} {size:8} bytes, {rate:3}/s  median {median:.1?}, p99 {p99:.1?}");
    }
    println!("peak of the gate                    {} MiB", gate.peak());
    drop(gate);

    for file in ["crd", "clusterskew"] {
        let file = repository().join(format!("plugin-manifest/kustomize/{file}.yaml"));
        Program::kubectl(&plane.admin())
            .args(["apply", "-f"])
            .arg(file)
            .run()
            .success();
        sleep(Duration::from_secs(2));
    }
    let mut agent = skew("agent").arg("-v=6").start();
    agent.until_stderr("clusterskew/cluster: ");
    let reads = agent.stderr().matches("\"Response\"").count();
    println!(
        "a round of the agent                {reads} reads and 2 requests for its resource, peak {} MiB",
        agent.peak()
    );
}

/// Sends a request that must be judged, and returns the size of the answer.
fn ask(stream: &mut BufReader<TcpStream>, request: &str) -> u64 {
    stream.get_mut().write_all(request.as_bytes()).unwrap();
    let head: Vec<String> = stream
        .lines()
        .map(Result::unwrap)
        .take_while(|line| !line.is_empty())
        .collect();
    assert!(head[0].contains("200") || head[0].contains("422"), "{head:?}");
    let length = head
        .iter()
        .find_map(|line| line.strip_prefix("content-length: ")?.parse().ok())
        .unwrap();
    std::io::copy(&mut stream.take(length), &mut std::io::sink()).unwrap()
}
