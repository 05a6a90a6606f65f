//! Runs programs and measures their time and highest memory use.

use std::fs;
use std::process::{Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

#[derive(Clone, Copy)]
pub(crate) struct Sample {
    pub(crate) wall: Duration,
    /// The highest resident memory, in bytes.
    pub(crate) peak: u64,
}

impl Sample {
    /// Two runs one after the other: times are added, and the higher memory use counts.
    pub(crate) fn then(self, next: Self) -> Self {
        Self {
            wall: self.wall + next.wall,
            peak: self.peak.max(next.peak),
        }
    }
}

/// All runs of one program, in order.
pub(crate) struct Figures(pub(crate) Vec<Sample>);

impl Figures {
    pub(crate) fn once(sample: Sample) -> Self {
        Self(vec![sample])
    }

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
            peak = now.max(peak);
            thread::sleep(Duration::from_millis(2));
        }
        peak
    });
    let code = child.wait().unwrap().code();
    let wall = started.elapsed();
    assert!(matches!(code, Some(0 | 2)), "{command:?} ended with {code:?}");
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
