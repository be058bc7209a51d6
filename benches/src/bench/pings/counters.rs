//! Positions and processor time as the servers count them. No figure relies on what was sent.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use anyhow::{Result, ensure};

use crate::bench::ratio;
use crate::http::{Connection, HttpRequest};
use crate::usage::own_cpu_s;

/// Beginning of the lines in `/metrics` that count the positions from a node's own clients.
const RECEIVED: &str = "fd_positions_received_total{";
/// Time between the first position and the start of a measurement.
const WARM_UP: Duration = Duration::from_secs(2);

/// Counters of a server at one moment, or their increase over some time.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(in crate::bench) struct Counters {
    /// Number of stored positions.
    pub(in crate::bench) stored: u64,
    /// Number of positions that were stale or refused.
    pub(super) dropped: u64,
    /// Processor seconds of the process that receives the positions.
    pub(super) receiver_cpu_s: f64,
    /// Processor seconds of the two other nodes. 0 for Redis.
    pub(super) others_cpu_s: f64,
    /// Processor seconds of the load generator.
    pub(super) generator_cpu_s: f64,
    /// Seconds on the clock.
    pub(super) seconds: f64,
}

impl Counters {
    /// Reads the numbers of positions that a node has received from its own clients.
    ///
    /// # Errors
    /// The node does not answer.
    pub(in crate::bench) async fn of_node(address: SocketAddr) -> Result<Self> {
        let answer = Connection::new(address).send(&HttpRequest::get("/metrics")).await?;
        ensure!(answer.status.is_success(), "/metrics is refused: {}", answer.code());
        Self::of_metrics(&String::from_utf8_lossy(&answer.body))
    }

    fn of_metrics(metrics: &str) -> Result<Self> {
        let mut counters = Self::default();
        let lines = metrics.lines().filter_map(|line| line.strip_prefix(RECEIVED));
        for (labels, count) in lines.filter_map(|line| line.split_once("} ")) {
            match labels.contains("result=\"taken\"") {
                true => counters.stored += count.parse::<u64>()?,
                false => counters.dropped += count.parse::<u64>()?,
            }
        }
        Ok(counters)
    }

    /// Waits for the warm-up, and returns the increase of the counters over the time `lasts`.
    /// `read` returns the server's counters; this function adds the generator's and the clock's.
    pub(super) async fn over(
        lasts: Duration,
        read: impl AsyncFn() -> Result<Self>,
    ) -> Result<Self> {
        let start = Instant::now();
        let mut readings = [Self::default(); 2];
        for (reading, pause) in readings.iter_mut().zip([WARM_UP.min(lasts), lasts]) {
            tokio::time::sleep(pause).await;
            *reading = read().await?;
            reading.generator_cpu_s = own_cpu_s().unwrap_or(0.0);
            reading.seconds = start.elapsed().as_secs_f64();
        }
        let [before, after] = readings;
        Ok(Self {
            stored: after.stored - before.stored,
            dropped: after.dropped - before.dropped,
            receiver_cpu_s: after.receiver_cpu_s - before.receiver_cpu_s,
            others_cpu_s: after.others_cpu_s - before.others_cpu_s,
            generator_cpu_s: after.generator_cpu_s - before.generator_cpu_s,
            seconds: after.seconds - before.seconds,
        })
    }

    /// Adds up several measurements.
    pub(super) fn sum(parts: &[Self]) -> Self {
        let seconds = |of: fn(&Self) -> f64| parts.iter().map(of).sum::<f64>();
        Self {
            stored: parts.iter().map(|part| part.stored).sum(),
            dropped: parts.iter().map(|part| part.dropped).sum(),
            receiver_cpu_s: seconds(|part| part.receiver_cpu_s),
            others_cpu_s: seconds(|part| part.others_cpu_s),
            generator_cpu_s: seconds(|part| part.generator_cpu_s),
            seconds: seconds(|part| part.seconds),
        }
    }

    /// Stored positions per second.
    pub(super) fn per_second(&self) -> f64 {
        ratio(self.stored as f64, self.seconds)
    }

    /// Stored positions per processor second of the receiving process.
    pub(super) fn per_receiver_cpu_s(&self) -> f64 {
        ratio(self.stored as f64, self.receiver_cpu_s)
    }

    /// Stored positions per processor second of all processes of the server.
    pub(super) fn per_total_cpu_s(&self) -> f64 {
        ratio(self.stored as f64, self.receiver_cpu_s + self.others_cpu_s)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_taken_positions_from_own_clients_count_as_stored() {
        let metrics = "fd_pings_taken_total 900\n\
                       fd_positions_received_total{result=\"taken\"} 70\n\
                       fd_positions_received_total{result=\"stale\"} 2\n\
                       fd_positions_received_total{result=\"refused\"} 3\n";
        let counters = Counters::of_metrics(metrics).unwrap();
        assert_eq!((counters.stored, counters.dropped), (70, 5));
    }

    #[test]
    fn rates_of_several_rounds_come_from_their_sums() {
        let round = |stored, receiver_cpu_s| Counters {
            stored,
            receiver_cpu_s,
            others_cpu_s: 0.5,
            seconds: 2.0,
            ..Counters::default()
        };
        let sum = Counters::sum(&[round(100, 0.25), round(300, 0.75)]);
        let rates = (sum.per_second(), sum.per_receiver_cpu_s(), sum.per_total_cpu_s());
        assert_eq!(rates, (100.0, 400.0, 200.0));
    }
}
