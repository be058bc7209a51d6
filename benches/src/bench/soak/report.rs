//! Results of `fdload bench soak` as a table, and as JSON for scripts.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::ops::Range;
use std::time::Instant;

use api::version::VERSION;
use serde_json::{Value, json};

use crate::bench::soak::{Options, POINTS};
use crate::bench::{cores, ratio};
use crate::cluster::NODES;
use crate::latency::Latency;
use crate::ledger::AcknowledgedOrder;
use crate::verify::MissingOrder;

/// Orders of one part of the run.
#[derive(Debug, Default)]
pub(super) struct PlacedOrders {
    /// Acknowledged orders, each with the time from when it was due until its answer.
    pub(super) orders: Vec<(AcknowledgedOrder, Range<Instant>)>,
    /// Number of orders without an acknowledgement, by reason.
    pub(super) failed: BTreeMap<String, u64>,
}

/// Part of the run with one kill of the leader.
#[derive(Debug)]
pub(super) struct Period {
    pub(super) time: Range<Instant>,
    /// Time from the kill until the city has recovered.
    pub(super) failover: Range<Instant>,
    /// Position of the killed node in the cluster.
    pub(super) killed: usize,
    /// Number of positions that the nodes stored from their own clients.
    pub(super) positions: u64,
    /// Resident memory of each node: the larger of the values before the kill and at the end.
    pub(super) memory_bytes: [u64; NODES],
    /// Delay of the oldest deadline: the larger of the values before the kill and at the end.
    pub(super) deadline_delay_s: f64,
}

/// Results of the whole run.
#[derive(Debug)]
pub(super) struct Report {
    /// Orders without positions and kills.
    pub(super) quiet: PlacedOrders,
    /// Orders beside positions and kills.
    pub(super) busy: PlacedOrders,
    pub(super) periods: Vec<Period>,
    /// Number of couriers' sockets that broke.
    pub(super) broken_sockets: u64,
    /// Number of all acknowledged orders, with those of the warm-up.
    pub(super) acknowledged: usize,
    pub(super) missing: Vec<MissingOrder>,
}

impl PlacedOrders {
    /// Latency of the orders whose time passes the filter.
    fn latency(&self, counts: impl Fn(&Range<Instant>) -> bool) -> Latency {
        let mut latency = Latency::default();
        for (_, time) in self.orders.iter().filter(|(_, time)| counts(time)) {
            latency.record(time.end - time.start);
        }
        latency
    }
}

impl Period {
    fn per_second(&self, count: u64) -> f64 {
        ratio(count as f64, (self.time.end - self.time.start).as_secs_f64())
    }

    fn failover_s(&self) -> f64 {
        (self.failover.end - self.failover.start).as_secs_f64()
    }
}

impl Report {
    /// Returns whether an order with this time neither began, waited nor ended during a failover.
    fn is_outside_failovers(&self, order: &Range<Instant>) -> bool {
        let mut failovers = self.periods.iter().map(|period| &period.failover);
        failovers.all(|failover| order.end < failover.start || order.start >= failover.end)
    }

    /// Latency of the orders that were due in a period: all, and those outside failovers.
    fn latency_in(&self, period: &Period) -> [Latency; 2] {
        let is_due = |order: &Range<Instant>| period.time.contains(&order.start);
        let outside = self.busy.latency(|order| is_due(order) && self.is_outside_failovers(order));
        [self.busy.latency(is_due), outside]
    }

    /// Latency of the quiet orders, of all busy ones, and of the busy ones outside failovers.
    fn latencies(&self) -> [Latency; 3] {
        let outside = self.busy.latency(|order| self.is_outside_failovers(order));
        [self.quiet.latency(|_| true), self.busy.latency(|_| true), outside]
    }

    pub(super) fn to_table(&self, options: &Options) -> String {
        let Options { orders, couriers, kill_every, .. } = options;
        let alerts = if options.without_alerts { "without" } else { "with" };
        let mut text = format!(
            "fd {VERSION}: {orders} cash orders a second {alerts} alerts, {couriers} couriers with \
             {POINTS} positions a second each\nthe leader is killed every {kill_every} s; {} cores \
             for all programs\n\nminute orders/s  p99 ms outside positions/s killed failover s \
             deadlines s  MiB of each node\n",
            cores()
        );
        for (number, period) in (1_u64..).zip(&self.periods) {
            let [all, outside] = self.latency_in(period);
            let _ = writeln!(
                text,
                "{:>6.1} {:>8.0} {:>7.1} {:>7.1} {:>11.0} {:>6} {:>10.1} {:>11.1} {}",
                (number * kill_every) as f64 / 60.0,
                period.per_second(all.count()),
                all.ms_at(0.99),
                outside.ms_at(0.99),
                period.per_second(period.positions),
                period.killed + 1,
                period.failover_s(),
                period.deadline_delay_s,
                period.memory_bytes.map(|bytes| format!("{:>5}", bytes >> 20)).concat(),
            );
        }
        let _ = writeln!(text, "\n{:<18}  orders  p50 ms  p99 ms  max ms p99 / quiet", "");
        let latencies = self.latencies();
        for (name, latency) in ["quiet", "busy, all", "outside failovers"].iter().zip(&latencies) {
            let _ = writeln!(
                text,
                "{name:<18} {:>7} {:>7.1} {:>7.1} {:>7.0} {:>11.2}",
                latency.count(),
                latency.ms_at(0.5),
                latency.ms_at(0.99),
                latency.max_ms(),
                ratio(latency.ms_at(0.99), latencies[0].ms_at(0.99)),
            );
        }
        for (reason, count) in self.quiet.failed.iter().chain(&self.busy.failed) {
            let _ = writeln!(text, "not acknowledged: {count}, {reason}");
        }
        let _ = write!(
            text,
            "\noutside: p99 of the orders that overlap no failover. deadlines: delay of the \
             oldest one.\n{} sockets of couriers broke.\nacknowledged {}, missing {} (each \
             looked for at each node)",
            self.broken_sockets,
            self.acknowledged,
            self.missing.len()
        );
        text
    }

    pub(super) fn to_json(&self, options: &Options) -> Value {
        let periods = self.periods.iter().map(|period| {
            let [all, outside] = self.latency_in(period);
            json!({
                "orders_per_s": period.per_second(all.count()), "all": all.to_json(),
                "outside_failovers": outside.to_json(), "killed_node": period.killed + 1,
                "failover_s": period.failover_s(), "memory_bytes": period.memory_bytes,
                "positions_per_s": period.per_second(period.positions),
                "deadline_delay_s": period.deadline_delay_s,
            })
        });
        let [quiet, all, outside] = self.latencies();
        let to_quiet = |latency: &Latency| ratio(latency.ms_at(0.99), quiet.ms_at(0.99));
        json!({
            "bench": "soak", "version": VERSION, "cores": cores(), "orders_per_s": options.orders,
            "couriers": options.couriers, "kill_every_s": options.kill_every,
            "without_alerts": options.without_alerts,
            "periods": periods.collect::<Vec<_>>(), "quiet": quiet.to_json(),
            "all": all.to_json(), "outside_failovers": outside.to_json(),
            "p99_to_quiet": {"all": to_quiet(&all), "outside_failovers": to_quiet(&outside)},
            "failed": {"quiet": self.quiet.failed, "busy": self.busy.failed},
            "broken_sockets": self.broken_sockets, "acknowledged": self.acknowledged,
            "missing": self.missing.len(),
        })
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn order_that_overlaps_a_failover_counts_only_for_the_overall_latency() {
        let start = Instant::now();
        let time = |ms: Range<u64>| {
            start + Duration::from_millis(ms.start)..start + Duration::from_millis(ms.end)
        };
        let order = AcknowledgedOrder { order_id: String::new(), customer: 0, index: None };
        let times = [0..1, 90..150, 120..130, 190..260, 200..202, 1_000..1_001];
        let orders = times.into_iter().map(|ms| (order.clone(), time(ms))).collect();
        let period = Period {
            time: time(0..1_000),
            failover: time(100..200),
            killed: 0,
            positions: 0,
            memory_bytes: [0; NODES],
            deadline_delay_s: 0.0,
        };
        let report = Report {
            quiet: PlacedOrders::default(),
            busy: PlacedOrders { orders, failed: BTreeMap::new() },
            periods: vec![period],
            broken_sockets: 0,
            acknowledged: 6,
            missing: Vec::new(),
        };
        assert_eq!(report.latencies().map(|latency| latency.count()), [0, 6, 3]);
        let [all, outside] = report.latency_in(&report.periods[0]);
        assert_eq!((all.count(), outside.count(), outside.max_ms()), (5, 2, 2.0));
    }
}
