//! Runs programs and measures their time and highest memory use.

use std::env;
use std::fmt;
use std::fs;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

#[derive(Clone, Copy)]
pub(crate) struct Sample {
    pub(crate) wall: Duration,
    /// The highest resident memory, in bytes.
    pub(crate) peak: u64,
}

/// All runs of one program, in order.
pub(crate) struct Figures(pub(crate) Vec<Sample>);

impl Figures {
    /// The lowest, median and highest time.
    pub(crate) fn walls(&self) -> [Duration; 3] {
        let mut walls: Vec<_> = self.0.iter().map(|sample| sample.wall).collect();
        walls.sort();
        [walls[0], walls[walls.len() / 2], walls[walls.len() - 1]]
    }

    /// The highest memory use of all runs.
    pub(crate) fn peak(&self) -> u64 {
        self.0.iter().map(|sample| sample.peak).max().unwrap_or_default()
    }
}

/// The median, lowest and highest time, and the highest memory use.
impl fmt::Display for Figures {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [least, median, greatest] = self.walls().map(|wall| wall.as_secs_f64() * 1000.0);
        let peak = bytes_in_mib(self.peak());
        write!(
            f,
            "{median:9.1} ms ({least:.1}–{greatest:.1})  peak {peak:7.1} MiB"
        )
    }
}

/// The binary in `SKEW_PLUGIN`, else the one that is built with the benchmark.
pub(crate) fn plugin() -> PathBuf {
    env::var_os("SKEW_PLUGIN").map_or(env!("CARGO_BIN_EXE_kubectl-skew").into(), PathBuf::from)
}

#[expect(clippy::cast_precision_loss, reason = "a size to one decimal")]
pub(crate) fn bytes_in_mib(bytes: u64) -> f64 {
    bytes as f64 / f64::from(1 << 20)
}

/// Runs the programs alternately, once to warm up and then this many times.
pub(crate) fn contest<const N: usize>(
    runs: usize,
    mut contestants: [&mut dyn FnMut() -> Sample; N],
) -> [Figures; N] {
    let mut figures = [(); N].map(|()| Figures(Vec::new()));
    for contestant in &mut contestants {
        contestant();
    }
    for _ in 0..runs {
        for (contestant, figures) in contestants.iter_mut().zip(&mut figures) {
            figures.0.push(contestant());
        }
    }
    figures
}

/// The ratio of the median times.
pub(crate) fn ratio(one: &Figures, other: &Figures) -> f64 {
    one.walls()[1].div_duration_f64(other.walls()[1])
}

/// Runs a program to its end without its output. A failed gate is a valid run; an error is not.
pub(crate) fn run(command: &mut Command) -> Sample {
    let started = Instant::now();
    let mut child = command
        .stdin(Stdio::null())
        .stdout(Stdio::null())
        .spawn()
        .unwrap();
    let status = format!("/proc/{}/status", child.id());
    let watcher = thread::spawn(move || {
        let mut peak = 0;
        // The value only increases and disappears with the process, so at most the last two milliseconds are missed.
        while let Some(now) = fs::read_to_string(&status)
            .ok()
            .and_then(|text| high_water(&text))
        {
            // The last reading counts, because the first may still show the memory of the benchmark itself.
            peak = now;
            thread::sleep(Duration::from_millis(2));
        }
        peak
    });
    let code = child.wait().unwrap().code();
    let wall = started.elapsed();
    std::assert_matches!(code, Some(0 | 2), "{command:?} ended with {code:?}");
    Sample {
        wall,
        peak: watcher.join().unwrap(),
    }
}

pub(crate) fn high_water(status: &str) -> Option<u64> {
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"))?;
    let kilobytes: u64 = line.trim().strip_suffix(" kB")?.parse().ok()?;
    Some(kilobytes * 1024)
}
