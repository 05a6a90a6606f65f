//! Measures judging a large JSON dump beside `jq empty`, which only reads it: 5,000 nodes and 40,000 pods as kubectl
//! writes them, some 450 MB. The dump is made once, below the target directory.

mod cluster;
#[path = "../measure.rs"]
mod measure;

use std::fs::{self, File};
use std::io::BufWriter;
use std::path::{Path, PathBuf};
use std::process::Command;

use measure::{bytes_in_mib, contest, plugin, ratio, run};
use serde_json::Value;

const NODES: usize = 5_000;
const PODS_PER_NODE: usize = 8;
const RUNS: usize = 3;

fn main() {
    let dump = dump();
    assert_every_node_is_judged(&dump);
    let [skew, jq] = contest(
        RUNS,
        [&mut || run(&mut judge(&dump)), &mut || {
            run(Command::new("jq").arg("empty").arg(&dump))
        }],
    );
    let size = bytes_in_mib(fs::metadata(&dump).unwrap().len());
    println!("\na JSON dump of {size:.0} MiB, {RUNS} runs");
    println!("kubectl skew -f  {skew}");
    println!("jq empty         {jq}");
    println!("ratio of times   {:.2}", ratio(&skew, &jq));
}

fn dump() -> PathBuf {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("dump.json");
    if !path.exists() {
        // A run that is stopped must not leave a part of the dump under its name.
        let partial = path.with_extension("partial");
        let mut file = BufWriter::new(File::create(&partial).unwrap());
        cluster::write(NODES, PODS_PER_NODE, &mut file).unwrap();
        file.into_inner().unwrap();
        fs::rename(partial, &path).unwrap();
    }
    path
}

fn judge(dump: &Path) -> Command {
    let mut command = Command::new(plugin());
    command
        .args(["--target", "1.37", "--server-version", "v1.36.2", "-f"])
        .arg(dump);
    command
}

fn assert_every_node_is_judged(dump: &Path) {
    let output = judge(dump).args(["-o", "json"]).output().unwrap();
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    let nodes = report["nodes"].as_array().unwrap();
    assert_eq!(nodes.len(), NODES);
    assert!(nodes.iter().all(|node| node["kubeProxy"][0].is_object()));
}
