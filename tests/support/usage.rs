//! The memory and CPU time that a child has used so far, as Linux counts them.

use std::fs;
use std::time::Duration;

/// The highest memory use in KiB; 0 before the program has been loaded, and after its end.
pub(crate) fn peak(pid: u32) -> u64 {
    // `spawn` may return while the child still shares the memory of the tests, and shows their peak as its own.
    if fs::read_link(format!("/proc/{pid}/exe")).ok() == fs::read_link("/proc/self/exe").ok() {
        return 0;
    }
    let status = fs::read_to_string(format!("/proc/{pid}/status")).unwrap_or_default();
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"));
    line.map_or(0, |line| line.trim().trim_end_matches(" kB").parse().unwrap())
}

/// User and system time together.
pub(crate) fn cpu_time(pid: u32) -> Duration {
    // They are the 14th and 15th field, in hundredths of a second. The 2nd is the program's name, in brackets.
    let stat = fs::read_to_string(format!("/proc/{pid}/stat")).unwrap_or_default();
    let fields = stat.rsplit_once(')').map_or("", |(_, fields)| fields);
    let ticks = fields.split_whitespace().skip(11).take(2);
    ticks
        .map(|it| Duration::from_millis(10) * it.parse().unwrap())
        .sum()
}
