//! Results of `fdload bench orders --against STORE` as a table, and as JSON for scripts.

use std::fmt::Write as _;
use std::time::Duration;

use api::version::VERSION;
use serde_json::{Value, json};

use crate::bench::orders::{Options, ReplicatedStore};
use crate::bench::stores::etcd_client::VALUE_BYTES;
use crate::bench::{cores, ratio};
use crate::latency::Latency;
use crate::verify::MissingOrder;

/// Server that takes writes, and the way in which its clients connect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Writer {
    /// fd, with one HTTP/1.1 connection for each client.
    Fd,
    /// etcd, with one gRPC connection for each client.
    EtcdOwnConnections,
    /// etcd, with one gRPC connection to each member, which the clients share.
    EtcdSharedConnections,
    /// PostgreSQL, with one connection to the primary for each client.
    Postgres,
}

/// Results of all turns of one server with one number of clients.
#[derive(Debug)]
pub(super) struct Turns {
    pub(super) writer: Writer,
    /// Processor seconds of the server's three processes.
    pub(super) server_cpu_s: f64,
    /// Processor seconds of the load generator.
    pub(super) generator_cpu_s: f64,
    latency: Latency,
    failed: u64,
    took: Duration,
    /// Acknowledged writes per second in each turn.
    rates: Vec<f64>,
}

/// Results of all servers with one number of clients.
#[derive(Debug)]
pub(super) struct Comparison {
    pub(super) clients: usize,
    pub(super) rows: Vec<Turns>,
}

/// Figures of fd, each divided by that of the other store with its fastest kind of connections.
#[derive(Debug, PartialEq, serde::Serialize)]
struct Ratios {
    against: &'static str,
    per_second: f64,
    p50: f64,
    p99: f64,
    cpu_per_write: f64,
}

/// Results of the whole run.
#[derive(Debug, Default)]
pub(super) struct Report {
    pub(super) comparisons: Vec<Comparison>,
    /// `None` if the other store was not measured.
    pub(super) store_version: Option<String>,
    /// Reason why it was not measured.
    pub(super) not_measured: Option<String>,
    /// Number of acknowledged orders, with those of the warm-up.
    pub(super) acknowledged: usize,
    /// Orders that a node does not have. `None` if the check was skipped.
    pub(super) missing: Option<Vec<MissingOrder>>,
}

impl Writer {
    fn name(self) -> &'static str {
        match self {
            Self::Fd => "fd",
            Self::EtcdOwnConnections => "etcd",
            Self::EtcdSharedConnections => "etcd, shared",
            Self::Postgres => "postgres",
        }
    }
}

impl Turns {
    pub(super) fn of(writer: Writer) -> Self {
        Self {
            writer,
            server_cpu_s: 0.0,
            generator_cpu_s: 0.0,
            latency: Latency::default(),
            failed: 0,
            took: Duration::ZERO,
            rates: Vec::new(),
        }
    }

    /// Adds one turn. `latency` has a value for each acknowledged write.
    pub(super) fn add(&mut self, latency: &Latency, failed: u64, took: Duration) {
        self.latency.add(latency);
        self.failed += failed;
        self.took += took;
        self.rates.push(ratio(latency.count() as f64, took.as_secs_f64()));
    }

    fn per_second(&self) -> f64 {
        ratio(self.latency.count() as f64, self.took.as_secs_f64())
    }

    /// Converts processor seconds of all turns to milliseconds for each acknowledged write.
    fn ms_per_write(&self, cpu_s: f64) -> f64 {
        ratio(cpu_s * 1_000.0, self.latency.count() as f64)
    }

    fn line(&self, clients: usize) -> String {
        let rates: Vec<_> = self.rates.iter().map(|rate| format!("{rate:.0}")).collect();
        format!(
            "{clients:>7} {:<13} {:>8.0} {:>7.1} {:>7.1} {:>9.2} {:>12.2} {:>6}  {}",
            self.writer.name(),
            self.per_second(),
            self.latency.ms_at(0.5),
            self.latency.ms_at(0.99),
            self.ms_per_write(self.server_cpu_s),
            self.ms_per_write(self.generator_cpu_s),
            self.failed,
            rates.join(" "),
        )
    }

    fn to_json(&self) -> Value {
        json!({
            "name": self.writer.name(), "per_second": self.per_second(),
            "rounds_per_second": self.rates, "latency": self.latency.to_json(),
            "failed": self.failed, "took_s": self.took.as_secs_f64(),
            "server_cpu_ms_per_write": self.ms_per_write(self.server_cpu_s),
            "generator_cpu_ms_per_write": self.ms_per_write(self.generator_cpu_s),
        })
    }
}

impl Comparison {
    /// Compares fd with the other store. `None` if that was not measured.
    fn ratios(&self) -> Option<Ratios> {
        let fd = self.rows.iter().find(|row| row.writer == Writer::Fd)?;
        let others = self.rows.iter().filter(|row| row.writer != Writer::Fd);
        let other = others.max_by(|a, b| a.per_second().total_cmp(&b.per_second()))?;
        let of = |figure: fn(&Turns) -> f64| ratio(figure(fd), figure(other));
        Some(Ratios {
            against: other.writer.name(),
            per_second: of(Turns::per_second),
            p50: of(|row| row.latency.ms_at(0.5)),
            p99: of(|row| row.latency.ms_at(0.99)),
            cpu_per_write: of(|row| row.ms_per_write(row.server_cpu_s)),
        })
    }
}

/// Returns the name of the other store, and what it writes.
fn compared(options: &Options) -> (&'static str, String) {
    match options.against {
        Some(ReplicatedStore::Postgres) => ("postgres", "orders with a quorum commit".to_owned()),
        Some(ReplicatedStore::Etcd) | None => {
            ("etcd", format!("puts of {VALUE_BYTES} bytes at three members"))
        }
    }
}

impl Report {
    pub(super) fn to_table(&self, options: &Options) -> String {
        let mut text = format!("fd {VERSION}: cash orders at three nodes\n");
        let (store, writes) = compared(options);
        if let Some(version) = &self.store_version {
            let _ = writeln!(text, "{store} {version}: {writes}");
        }
        if let Some(reason) = &self.not_measured {
            let _ = writeln!(text, "not measured: {reason}");
        }
        let (rounds, seconds, cores) = (options.rounds, options.seconds, cores());
        let _ = writeln!(
            text,
            "{rounds} rounds of {seconds} s each, in turns; {cores} cores for all programs\n\n\
             clients               writes/s  p50 ms  p99 ms server ms generator ms failed  rounds"
        );
        for comparison in &self.comparisons {
            let clients = comparison.clients;
            for row in &comparison.rows {
                let _ = writeln!(text, "{}", row.line(clients));
            }
            if let Some(Ratios { per_second, p50, p99, cpu_per_write, .. }) = comparison.ratios() {
                let _ = writeln!(
                    text,
                    "{clients:>7} {:<13} {per_second:>8.2} {p50:>7.2} {p99:>7.2} \
                     {cpu_per_write:>9.2}\n",
                    format!("fd / {store}")
                );
            }
        }
        let checked = match &self.missing {
            Some(missing) => format!("missing {} (each looked for at each node)", missing.len()),
            None => "not looked for".to_owned(),
        };
        let _ = write!(
            text,
            "server ms, generator ms: processor time for one write; the server is three \
             processes.\nshared: all clients share one connection to each member. The ratios are \
             to the fastest row of {store}.\nacknowledged {}, {checked}",
            self.acknowledged
        );
        text
    }

    pub(super) fn to_json(&self, options: &Options) -> Value {
        let comparisons = self.comparisons.iter().map(|comparison| {
            let rows: Vec<_> = comparison.rows.iter().map(Turns::to_json).collect();
            json!({"connections": comparison.clients, "rows": rows, "ratios": comparison.ratios()})
        });
        let (store, _) = compared(options);
        json!({
            "bench": "orders", "against": store, "payment": "cash", "value_bytes": VALUE_BYTES,
            "versions": {"fd": VERSION, store: self.store_version}, "cores": cores(),
            "rounds": options.rounds, "seconds": options.seconds,
            "comparisons": comparisons.collect::<Vec<_>>(), "not_measured": self.not_measured,
            "acknowledged": self.acknowledged, "missing": self.missing.as_ref().map(Vec::len),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Creates the results of two turns of one second, each with `writes` writes.
    fn turns(writer: Writer, writes: usize, latency_us: u64, server_cpu_s: f64) -> Turns {
        let mut latency = Latency::default();
        (0..writes).for_each(|_| latency.record(Duration::from_micros(latency_us)));
        let mut turns = Turns { server_cpu_s, ..Turns::of(writer) };
        (0..2).for_each(|_| turns.add(&latency, 0, Duration::from_secs(1)));
        turns
    }

    #[test]
    fn fd_is_compared_with_the_faster_kind_of_etcd_connections() {
        let rows = vec![
            turns(Writer::Fd, 100, 1_000, 1.0),
            turns(Writer::EtcdOwnConnections, 50, 2_000, 1.0),
            turns(Writer::EtcdSharedConnections, 200, 500, 4.0),
        ];
        let expected = Ratios {
            against: "etcd, shared",
            per_second: 0.5,
            p50: 2.0,
            p99: 2.0,
            cpu_per_write: 0.5,
        };
        assert_eq!(Comparison { clients: 4, rows }.ratios(), Some(expected));
    }

    #[test]
    fn comparison_without_etcd_has_no_ratios() {
        let rows = vec![turns(Writer::Fd, 100, 1_000, 1.0)];
        assert_eq!(Comparison { clients: 4, rows }.ratios(), None);
    }
}
