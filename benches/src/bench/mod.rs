//! Benchmarks behind `cargo xtask bench`. All of them run against real nodes.

pub mod backup;
pub mod browse;
mod dish_list;
pub mod evening;
pub mod events;
pub mod failover;
pub mod flood;
pub mod freshness;
pub mod menu;
pub mod orders;
mod peer;
pub mod pings;
mod postgres;
pub mod restore;
pub mod search;
pub mod shop;
pub mod soak;
mod stores;
pub mod streams;
pub mod town;

use anyhow::Result;
use serde_json::Value;

use crate::cluster::Cluster;
use crate::usage::{machine_cpu_s, own_cpu_s};

/// Processor time of all programs at one moment. The difference between two values shows which
/// program used it.
#[derive(Clone, Debug)]
pub struct CpuClock {
    at: Vec<(String, f64)>,
    machine: f64,
}

impl CpuClock {
    /// Reads the processor time that each program and the whole machine have used so far.
    pub fn read(cluster: &Cluster) -> Self {
        let mut at = cluster.cpu_s();
        at.push(("fdload".to_owned(), own_cpu_s().unwrap_or(0.0)));
        Self { at, machine: machine_cpu_s().unwrap_or(0.0) }
    }

    /// Processor seconds that each program has used since `earlier`, and those of all other
    /// programs on this machine. If the others used much, the results are less reliable.
    pub fn since(&self, earlier: &Self) -> Vec<(String, f64)> {
        let used = self.at.iter().filter_map(|(name, now)| {
            let (_, then) = earlier.at.iter().find(|(other, _)| other == name)?;
            // The counter of a restarted process begins at 0 again.
            (now >= then).then(|| (name.clone(), now - then))
        });
        let mut used: Vec<_> = used.collect();
        let ours: f64 = used.iter().map(|(_, seconds)| seconds).sum();
        used.push(("others".to_owned(), (self.machine - earlier.machine - ours).max(0.0)));
        used
    }
}

/// Formats the processor seconds of each program on one line.
pub fn cpu_text(used: &[(String, f64)]) -> String {
    let parts = used.iter().map(|(name, seconds)| format!("{name} {seconds:.1}"));
    parts.collect::<Vec<_>>().join("  ")
}

/// Formats the processor seconds of each program as JSON for scripts.
pub fn cpu_json(used: &[(String, f64)]) -> Value {
    used.iter().map(|(name, seconds)| (name.clone(), Value::from(*seconds))).collect()
}

/// Number of cores that the measured programs and the generator share.
fn cores() -> usize {
    std::thread::available_parallelism().map_or(1, usize::from)
}

/// Divides two figures. The result is 0 if nothing was measured for the divisor.
fn ratio(figure: f64, divisor: f64) -> f64 {
    if divisor > 0.0 { figure / divisor } else { 0.0 }
}

/// Writes results to stdout. Benches write there only with this function.
///
/// # Errors
/// Stdout is closed.
pub fn print_data(text: &str) -> Result<()> {
    use std::io::Write;
    let mut out = std::io::stdout().lock();
    writeln!(out, "{text}")?;
    Ok(out.flush()?)
}
