//! Figures of one period of the evening, from the counters of the nodes and of the people.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::time::{Duration, Instant};

use anyhow::Result;
use serde::Serialize;

use crate::bench::evening::stage::Tally;
use crate::bench::ratio;
use crate::cluster::Cluster;
use crate::http::{Connection, HttpRequest};
use crate::usage::own_cpu_s;

/// Limits at p99, in milliseconds.
const READ_LIMIT_MS: f64 = 300.0;
const ORDER_LIMIT_MS: f64 = 1_000.0;
/// Smallest number of completed orders for each placed one. With fewer, they pile up.
const COMPLETED_SHARE: f64 = 0.85;

/// Counters of all nodes at one moment.
#[derive(Debug)]
pub(super) struct Counters {
    at: Instant,
    nodes_cpu_s: Vec<f64>,
    /// Packets between the nodes. `None` if they cannot be counted.
    packets: Option<u64>,
    generator_cpu_s: f64,
    /// Memory of the largest node.
    memory_bytes: u64,
    /// Text of `/metrics` of each node.
    metrics: Vec<String>,
}

/// Results of one period.
#[derive(Debug, Serialize)]
pub(super) struct Period {
    name: &'static str,
    pub(super) offered_per_s: f64,
    placed_per_s: f64,
    completed_per_s: f64,
    read_p99_ms: f64,
    order_p99_ms: f64,
    pub(super) keeps_limits: bool,
    /// The next six are for each completed order.
    nodes_cpu_ms: f64,
    generator_cpu_ms: f64,
    log_entries: f64,
    read_barriers: f64,
    requests: f64,
    packets: Option<f64>,
    pub(super) busiest_node_cores: f64,
    #[serde(skip)]
    pub(super) deliveries: DeliveryFigures,
    memory_mb: u64,
    elections: f64,
    /// Requests of couriers and kitchens that a node refused as too busy, also if a retry worked.
    refused_work: f64,
    /// Searches of a flood a second that were answered, and the others.
    flood_per_s: [f64; 2],
    /// Memory of the first node's caches and buffers by their names, in MB.
    memory_parts_mb: BTreeMap<String, u64>,
    failed: BTreeMap<String, u64>,
}

/// Quality of the deliveries in one period at true pace.
#[derive(Clone, Copy, Debug, Default, Serialize)]
pub(super) struct DeliveryFigures {
    /// Mean times from order to door, and from ready food to its pick-up. 0 if none was measured.
    pub(super) to_door_min: f64,
    pub(super) food_waits_min: f64,
    /// Longest wait of ready food for its first offer, also if it still waits.
    pub(super) longest_unoffered_s: f64,
    /// Mean time of a round of planning.
    pub(super) round_ms: f64,
    /// Failed requests and lost orders for each placed one.
    pub(super) failures: f64,
}

impl Counters {
    pub(super) async fn read(cluster: &Cluster) -> Result<Self> {
        let (at, nodes) = (Instant::now(), 0..cluster.addresses.len());
        let nodes_cpu_s = nodes.clone().filter_map(|node| cluster.node_cpu_s(node)).collect();
        let memory_bytes = nodes.filter_map(|node| cluster.memory_bytes(node)).max().unwrap_or(0);
        let (generator_cpu_s, mut metrics) = (own_cpu_s().unwrap_or(0.0), Vec::new());
        for address in &cluster.addresses {
            let answer = Connection::new(*address).send(&HttpRequest::get("/metrics")).await?;
            metrics.push(String::from_utf8_lossy(&answer.body).into_owned());
        }
        let packets = cluster.packets().await;
        Ok(Self { at, nodes_cpu_s, packets, generator_cpu_s, memory_bytes, metrics })
    }

    fn sum(&self, name: &str) -> f64 {
        self.metrics.iter().map(|text| total(text, name)).sum()
    }

    fn refused_work(&self) -> f64 {
        let is_work = |line: &&str| {
            ["/delivery/", "/restaurant/"].iter().any(|route| line.contains(route))
                && ["status=\"503\"", "status=\"429\""].iter().any(|status| line.contains(status))
        };
        let lines = self.metrics.iter().flat_map(|text| text.lines()).filter(is_work);
        lines.map(|line| total(line, "fd_http_requests_total")).sum()
    }

    fn memory_parts_mb(&self) -> BTreeMap<String, u64> {
        let part = |line: &str| {
            let (name, bytes) = line.strip_prefix("fd_memory_bytes{part=\"")?.split_once("\"} ")?;
            Some((name.to_owned(), bytes.parse::<u64>().ok()? >> 20))
        };
        self.metrics.iter().take(1).flat_map(|text| text.lines()).filter_map(part).collect()
    }

    fn most(&self, name: &str) -> f64 {
        self.metrics.iter().map(|text| total(text, name)).fold(0.0, f64::max)
    }
}

/// Adds up a metric over all of its labels.
fn total(metrics: &str, name: &str) -> f64 {
    let own = metrics.lines().filter_map(|line| line.strip_prefix(name));
    let values =
        own.filter(|rest| rest.starts_with([' ', '{'])).filter_map(|it| it.rsplit(' ').next());
    values.filter_map(|value| value.parse::<f64>().ok()).sum()
}

impl Period {
    pub(super) fn of(
        (name, offered_per_s): (&'static str, f64),
        tally: Tally,
        before: &Counters,
        after: &Counters,
    ) -> Self {
        let (seconds, completed) = ((after.at - before.at).as_secs_f64(), tally.completed as f64);
        let (read_p99_ms, order_p99_ms) = (tally.reads.ms_at(0.99), tally.orders.ms_at(0.99));
        let each =
            |figure: &dyn Fn(&Counters) -> f64| ratio(figure(after) - figure(before), completed);
        let rounds = ["sum", "count"].map(|part| format!("fd_dispatch_round_seconds_{part}"));
        let [planned_s, rounds] = rounds.map(|name| after.sum(&name) - before.sum(&name));
        let mean_min = |all: &[Duration]| {
            ratio(all.iter().sum::<Duration>().as_secs_f64() / 60.0, all.len() as f64)
        };
        let failed = tally.failed.values().sum::<u64>() as f64;
        let used = after.nodes_cpu_s.iter().zip(&before.nodes_cpu_s).map(|(now, then)| now - then);
        let packets =
            after.packets.zip(before.packets).and_then(|(now, then)| now.checked_sub(then));
        Self {
            deliveries: DeliveryFigures {
                to_door_min: mean_min(&tally.to_door),
                food_waits_min: mean_min(&tally.food_waits),
                longest_unoffered_s: tally.longest_unoffered.as_secs_f64(),
                failures: ratio(failed, tally.placed as f64),
                round_ms: ratio(planned_s * 1_000.0, rounds),
            },
            busiest_node_cores: used.fold(0.0, f64::max) / seconds,
            packets: packets.map(|count| ratio(count as f64, completed)),
            name,
            offered_per_s,
            placed_per_s: tally.placed as f64 / seconds,
            completed_per_s: completed / seconds,
            read_p99_ms,
            order_p99_ms,
            keeps_limits: read_p99_ms <= READ_LIMIT_MS
                && order_p99_ms <= ORDER_LIMIT_MS
                && ratio(completed, tally.placed as f64) >= COMPLETED_SHARE,
            nodes_cpu_ms: each(&|it| it.nodes_cpu_s.iter().sum::<f64>() * 1_000.0),
            generator_cpu_ms: each(&|it| it.generator_cpu_s * 1_000.0),
            log_entries: each(&|it| it.most("fd_log_applied_index")),
            read_barriers: each(&|it| it.sum("fd_raft_read_barriers_total")),
            requests: each(&|it| it.sum("fd_http_requests_total")),
            memory_mb: after.memory_bytes >> 20,
            elections: after.most("fd_raft_term") - before.most("fd_raft_term"),
            refused_work: after.refused_work() - before.refused_work(),
            flood_per_s: tally.flood.map(|count| count as f64 / seconds),
            memory_parts_mb: after.memory_parts_mb(),
            failed: tally.failed,
        }
    }

    pub(super) fn line(&self) -> String {
        let mut line = format!(
            "{:<10} {:>7.1} {:>6.1} {:>6.1} {:>8.0} {:>8.0} {:>6} {:>6.1} {:>6.1} {:>7.1} {:>8.1} \
             {:>8.1} {:>7} {:>5} {:>9}",
            self.name,
            self.offered_per_s,
            self.placed_per_s,
            self.completed_per_s,
            self.read_p99_ms,
            self.order_p99_ms,
            if self.keeps_limits { "kept" } else { "missed" },
            self.nodes_cpu_ms,
            self.generator_cpu_ms,
            self.log_entries,
            self.read_barriers,
            self.requests,
            self.packets.map_or("-".to_owned(), |count| format!("{count:.0}")),
            self.memory_mb,
            self.elections,
        );
        let [answered, refused] = self.flood_per_s;
        if answered + refused > 0.0 {
            let _ =
                write!(line, "\n    flood: {answered:.0} searches a second, {refused:.0} refused");
        }
        if self.refused_work > 0.0 {
            let _ = write!(line, "\n    {} refused: couriers and kitchens", self.refused_work);
        }
        for (what, count) in &self.failed {
            let _ = write!(line, "\n    {count} failed: {what}");
        }
        line
    }
}

pub(super) fn table<'a>(periods: impl Iterator<Item = &'a Period>) -> String {
    let lines = Vec::from_iter(periods.map(Period::line)).join("\n");
    format!(
        "              orders a second        p99 in ms            for each completed order\n\
         period     offered placed   done    reads   orders limits  nodes   load entries barriers \
         requests packets    MB elections\n{lines}\n\n\
         nodes, load: processor time in ms of all nodes and of the generator. MB: largest node.\n\
         packets: those with data between the nodes.\n\
         limits: {READ_LIMIT_MS} ms for searches and menus, {ORDER_LIMIT_MS} ms for placing, \
         and orders do not pile up."
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn metric_is_added_up_over_its_labels_but_not_with_longer_names() {
        let text = "# HELP a b\na{route=\"/x y\"} 2\na{route=\"/z\"} 3\nab 100\nb 7\n";
        assert_eq!(["a", "b", "c"].map(|name| total(text, name)), [5.0, 7.0, 0.0]);
    }
}
