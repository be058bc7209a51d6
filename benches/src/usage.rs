//! Processor time, memory and packets that processes and the machine use.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use jepsen_style_tests::process::Pulse;

/// Processor seconds that a process has used. `None` if it has ended.
pub fn cpu_s(pid: u32) -> Option<f64> {
    Some(seconds(Pulse::of(pid).ok()?.ticks))
}

/// Processor seconds that a process and its children have used, also those that have ended.
pub fn family_cpu_s(pid: u32) -> Option<f64> {
    let stat = std::fs::read_to_string(format!("/proc/{pid}/stat")).ok()?;
    // After the name, from the twelfth field on: user and system time, then that of ended children.
    let fields = stat.rsplit_once(')')?.1.split_whitespace().skip(11).take(4);
    let own = seconds(fields.filter_map(|field| field.parse::<u64>().ok()).sum());
    let children = std::fs::read_to_string(format!("/proc/{pid}/task/{pid}/children"));
    let children = children.unwrap_or_default();
    Some(
        own + children
            .split_whitespace()
            .filter_map(|it| family_cpu_s(it.parse().ok()?))
            .sum::<f64>(),
    )
}

/// Processor seconds that this process has used.
pub fn own_cpu_s() -> Option<f64> {
    cpu_s(std::process::id())
}

/// Processor seconds that the whole machine has used, without idle time.
pub fn machine_cpu_s() -> Option<f64> {
    let text = std::fs::read_to_string("/proc/stat").ok()?;
    let fields = text.lines().next()?.split_whitespace().skip(1);
    let ticks: Vec<u64> = fields.map_while(|field| field.parse().ok()).collect();
    // Columns: user nice system idle iowait irq softirq steal. The user time includes guests.
    Some(seconds(ticks.iter().take(8).sum::<u64>() - ticks.get(3)? - ticks.get(4)?))
}

/// Memory that a process uses, in bytes. `None` if it has ended.
pub fn memory_bytes(pid: u32) -> Option<u64> {
    Some(figure(format!("/proc/{pid}/status").as_ref(), "VmRSS:")? * 1_024)
}

/// Number of times that each thread of a process has gone to sleep, and so has woken.
pub(crate) fn wake_ups(pid: u32) -> BTreeMap<PathBuf, u64> {
    let threads = std::fs::read_dir(format!("/proc/{pid}/task")).into_iter().flatten().flatten();
    let count = |file: PathBuf| figure(&file, "voluntary_ctxt_switches:").map(|it| (file, it));
    threads.filter_map(|thread| count(thread.path().join("status"))).collect()
}

/// Number of packets with data, in both directions, on the open connections to these ports of this
/// machine. `None` without the program `ss`.
pub(crate) async fn packets(ports: impl Iterator<Item = u16>) -> Option<u64> {
    let filter = Vec::from_iter(ports.map(|port| format!("sport = :{port}"))).join(" or ");
    let output = tokio::process::Command::new("ss").args(["-Htin", &filter]).output().await.ok()?;
    let text = String::from_utf8_lossy(&output.stdout);
    let counts = text.split_whitespace().filter(|word| word.starts_with("data_segs_"));
    let counts = counts.filter_map(|word| word.split_once(':')?.1.parse::<u64>().ok());
    output.status.success().then(|| counts.sum())
}

/// Reads the number after the name that begins a line in a file of the kernel.
pub(crate) fn figure(file: &Path, name: &str) -> Option<u64> {
    let text = std::fs::read_to_string(file).ok()?;
    text.lines().find_map(|line| line.strip_prefix(name))?.split_whitespace().next()?.parse().ok()
}

fn seconds(ticks: u64) -> f64 {
    ticks as f64 / rustix::param::clock_ticks_per_second() as f64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cpu_time_of_own_process_is_readable_and_below_that_of_the_machine() {
        let own = own_cpu_s().unwrap();
        assert!((0.0..machine_cpu_s().unwrap()).contains(&own));
    }

    #[test]
    fn memory_of_own_process_is_known() {
        assert!(memory_bytes(std::process::id()).is_some_and(|bytes| bytes > 0));
    }
}
