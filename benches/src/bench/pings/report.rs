//! Results of `fdload bench pings` as a table, and as JSON for scripts.

use std::fmt::Write as _;

use api::pings::BATCH_POSITIONS;
use api::version::VERSION;
use serde::Serialize;
use serde_json::{Value, json};

use crate::bench::pings::counters::Counters;
use crate::bench::pings::follow::Delays;
use crate::bench::pings::{Options, PER_CONNECTION};
use crate::bench::{cores, ratio};

/// Server, and the way in which positions are sent to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Workload {
    /// Frames with one position, from one socket for each courier.
    FdOneByOne,
    /// Commands with one position, from one connection for each courier.
    RedisOneByOne,
    /// Frames with one batch each.
    FdBatches,
    /// Batches of commands with one position each.
    RedisPipelined,
    /// Commands with one batch each.
    RedisOneCommand,
}

/// Results of all rounds of one workload.
#[derive(Debug)]
pub(super) struct Row {
    pub(super) workload: Workload,
    pub(super) rounds: Vec<Counters>,
    /// Growth of the server's resident memory in the first round, divided by the connections.
    /// `None` for batches.
    bytes_per_connection: Option<u64>,
}

/// Figures of fd, each divided by that of one workload of Redis.
#[derive(Debug, PartialEq, Serialize)]
struct Ratios {
    against: &'static str,
    per_second: f64,
    per_receiver_cpu_s: f64,
    per_total_cpu_s: f64,
}

/// Results of the whole run.
#[derive(Debug)]
pub(super) struct Report {
    pub(super) rows: Vec<Row>,
    pub(super) delays: Delays,
    /// Counters of the receiving node while the delays were measured.
    pub(super) background: Counters,
    /// `None` if Redis was not measured.
    pub(super) redis_version: Option<String>,
    /// Reason why Redis was not measured although it was asked for.
    pub(super) not_measured: Option<String>,
}

impl Workload {
    pub(super) const ALL: [Self; 5] = [
        Self::FdOneByOne,
        Self::RedisOneByOne,
        Self::FdBatches,
        Self::RedisPipelined,
        Self::RedisOneCommand,
    ];

    pub(super) fn name(self) -> &'static str {
        match self {
            Self::FdOneByOne => "fd, one by one",
            Self::RedisOneByOne => "Redis, one by one",
            Self::FdBatches => "fd, batches",
            Self::RedisPipelined => "Redis, pipelined",
            Self::RedisOneCommand => "Redis, one command",
        }
    }

    pub(super) fn is_fd(self) -> bool {
        self.compared_with().is_none()
    }

    /// Workload of fd that corresponds to a workload of Redis. `None` for those of fd.
    fn compared_with(self) -> Option<Self> {
        match self {
            Self::FdOneByOne | Self::FdBatches => None,
            Self::RedisOneByOne => Some(Self::FdOneByOne),
            Self::RedisPipelined | Self::RedisOneCommand => Some(Self::FdBatches),
        }
    }
}

impl Row {
    pub(super) fn of(workload: Workload) -> Self {
        Self { workload, rounds: Vec::new(), bytes_per_connection: None }
    }

    /// Records the server's memory before and with its connections. Only the first round counts,
    /// because later rounds reuse the memory of closed connections.
    pub(super) fn note_memory(&mut self, before: u64, with: u64, connections: usize) {
        self.bytes_per_connection.get_or_insert(with.saturating_sub(before) / connections as u64);
    }

    fn line(&self) -> String {
        let sum = Counters::sum(&self.rounds);
        let [receiver, others, generator] = used_cores(&sum);
        let kib = self.bytes_per_connection.map(|bytes| format!("{:.1}", bytes as f64 / 1_024.0));
        format!(
            "{:<22} {:>9.0} {:>10.0} {:>10.0} {receiver:>8.2} {others:>6.2} {generator:>9.2} \
             {:>8} {:>5}",
            self.workload.name(),
            sum.per_second(),
            sum.per_receiver_cpu_s(),
            sum.per_total_cpu_s(),
            sum.dropped,
            kib.as_deref().unwrap_or("-"),
        )
    }

    fn to_json(&self) -> Value {
        json!({
            "name": self.workload.name(), "total": counters_json(&Counters::sum(&self.rounds)),
            "rounds": self.rounds.iter().map(counters_json).collect::<Vec<_>>(),
            "bytes_per_connection": self.bytes_per_connection,
        })
    }
}

/// Average numbers of cores that the receiver, the other nodes and the generator used.
fn used_cores(counters: &Counters) -> [f64; 3] {
    [counters.receiver_cpu_s, counters.others_cpu_s, counters.generator_cpu_s]
        .map(|cpu_s| ratio(cpu_s, counters.seconds))
}

fn counters_json(counters: &Counters) -> Value {
    let [receiver, others, generator] = used_cores(counters);
    json!({
        "stored": counters.stored, "dropped": counters.dropped, "took_s": counters.seconds,
        "per_second": counters.per_second(), "per_receiver_cpu_s": counters.per_receiver_cpu_s(),
        "per_total_cpu_s": counters.per_total_cpu_s(),
        "cores": {"receiver": receiver, "other_nodes": others, "generator": generator},
    })
}

/// Compares each workload of Redis with the corresponding one of fd.
fn ratios(rows: &[Row]) -> Vec<Ratios> {
    let compared = rows.iter().filter_map(|redis| {
        let fd = rows.iter().find(|row| Some(row.workload) == redis.workload.compared_with())?;
        let (ours, theirs) = (Counters::sum(&fd.rounds), Counters::sum(&redis.rounds));
        let of = |figure: fn(&Counters) -> f64| ratio(figure(&ours), figure(&theirs));
        Some(Ratios {
            against: redis.workload.name(),
            per_second: of(Counters::per_second),
            per_receiver_cpu_s: of(Counters::per_receiver_cpu_s),
            per_total_cpu_s: of(Counters::per_total_cpu_s),
        })
    });
    compared.collect()
}

impl Report {
    pub(super) fn to_table(&self, options: &Options) -> String {
        let Options { connections, fleets, customers, seconds, rounds, .. } = options;
        let mut text = format!("fd {VERSION}: positions into one node of three\n");
        if let Some(version) = &self.redis_version {
            let _ = writeln!(text, "Redis {version}: GEOADD at one server");
        }
        if let Some(reason) = &self.not_measured {
            let _ = writeln!(text, "not measured: {reason}");
        }
        let _ = writeln!(
            text,
            "one by one: {connections} connections, each offers {PER_CONNECTION} positions a \
             second\nbatches of {BATCH_POSITIONS}: {} couriers, {fleets} connections without \
             pauses\n{rounds} rounds of {seconds} s each, in turns; {} cores for all programs\n",
            options.fleet_couriers(),
            cores(),
        );
        let _ = writeln!(text, "{:<22}{:^32}{:^26}", "", "stored positions per", "used cores");
        let _ = writeln!(
            text,
            "{:<22}    second receiver s  servers s receiver others generator  dropped   KiB",
            ""
        );
        for row in &self.rows {
            let _ = writeln!(text, "{}", row.line());
        }
        for it in ratios(&self.rows) {
            let _ = writeln!(
                text,
                "fd / {:<18}{:>9.2} {:>10.2} {:>10.2}",
                it.against, it.per_second, it.per_receiver_cpu_s, it.per_total_cpu_s
            );
        }
        let Delays { latency, unseen } = &self.delays;
        let _ = write!(
            text,
            "\nreceiver s: processor second of the receiving process. servers s: the same with the \
             two other nodes.\ndropped: stale or refused. KiB: resident memory for each \
             connection.\n\nFrom a courier to the customer at another node, while {:.0} positions \
             a second are stored:\np50 {:.0} ms, p99 {:.0} ms, max {:.0} ms; {customers} \
             customers, {} positions, {unseen} not seen",
            self.background.per_second(),
            latency.ms_at(0.5),
            latency.ms_at(0.99),
            latency.max_ms(),
            latency.count(),
        );
        text
    }

    pub(super) fn to_json(&self, options: &Options) -> Value {
        json!({
            "bench": "pings", "versions": {"fd": VERSION, "redis": self.redis_version},
            "cores": cores(), "rounds": options.rounds, "seconds": options.seconds,
            "connections": options.connections, "offered_per_connection": PER_CONNECTION,
            "fleets": options.fleets, "fleet_couriers": options.fleet_couriers(),
            "rows": self.rows.iter().map(Row::to_json).collect::<Vec<_>>(),
            "ratios": ratios(&self.rows), "not_measured": self.not_measured,
            "to_customer": {
                "customers": options.customers, "latency": self.delays.latency.to_json(),
                "unseen": self.delays.unseen, "offered_per_second": options.background_rate(),
                "background": counters_json(&self.background),
            },
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn row(workload: Workload, stored: u64, receiver_cpu_s: f64, others_cpu_s: f64) -> Row {
        let round =
            Counters { stored, receiver_cpu_s, others_cpu_s, seconds: 1.0, ..Counters::default() };
        Row { rounds: vec![round], ..Row::of(workload) }
    }

    #[test]
    fn batches_of_redis_are_compared_with_batches_of_fd() {
        let rows = [
            row(Workload::FdOneByOne, 10, 1.0, 1.0),
            row(Workload::FdBatches, 400, 0.5, 0.5),
            row(Workload::RedisPipelined, 100, 1.0, 0.0),
        ];
        let expected = Ratios {
            against: "Redis, pipelined",
            per_second: 4.0,
            per_receiver_cpu_s: 8.0,
            per_total_cpu_s: 4.0,
        };
        assert_eq!(ratios(&rows), [expected]);
    }

    #[test]
    fn memory_per_connection_comes_from_the_first_round_only() {
        let mut row = Row::of(Workload::FdOneByOne);
        row.note_memory(1_000, 9_000, 4);
        row.note_memory(9_000, 9_000, 4);
        assert_eq!(row.bytes_per_connection, Some(2_000));
    }
}
