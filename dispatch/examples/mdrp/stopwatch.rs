//! Measures how long planning rounds take, even on a machine that is busy with other work.

use crate::report::quantile;
use std::time::Instant;

/// Duration of one planning round, in milliseconds.
#[derive(Clone, Copy, Debug)]
pub struct Tick {
    pub wall_ms: f64,
    /// Duration minus the time spent waiting for a free processor. It equals `wall_ms` if the
    /// operating system does not report that waiting time.
    pub processor_ms: f64,
}

/// Runs a function and measures it.
pub fn timed<T>(work: impl FnOnce() -> T) -> (T, Tick) {
    let began = Instant::now();
    let before = waited_ms();
    let result = work();
    let waited = waited_ms() - before;
    let wall_ms = began.elapsed().as_secs_f64() * 1_000.0;
    (result, Tick { wall_ms, processor_ms: (wall_ms - waited).max(0.0) })
}

/// Time that this thread has waited for a processor so far. Only Linux counts it.
fn waited_ms() -> f64 {
    let counters = std::fs::read_to_string("/proc/thread-self/schedstat").unwrap_or_default();
    let nanoseconds = counters.split(' ').nth(1).and_then(|cell| cell.parse::<f64>().ok());
    nanoseconds.unwrap_or(0.0) / 1e6
}

/// Median, 99th percentile and maximum: first of the wall time, then of the processor time.
pub fn spread(ticks: &[Tick]) -> [[f64; 3]; 2] {
    let wall: Vec<f64> = ticks.iter().map(|tick| tick.wall_ms).collect();
    let processor: Vec<f64> = ticks.iter().map(|tick| tick.processor_ms).collect();
    [wall, processor].map(|times| [0.5, 0.99, 1.0].map(|share| quantile(&times, share)))
}

/// Summarizes the durations of planning rounds in one line of text.
pub fn summary(ticks: &[Tick]) -> String {
    let [wall, processor] = spread(ticks)
        .map(|[p50, p99, worst]| format!("p50 {p50:.2}, p99 {p99:.2}, worst {worst:.2} ms"));
    format!("{wall}; processor time {processor}")
}
