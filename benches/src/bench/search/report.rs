//! Results of `fdload bench search` as a table, and as JSON for scripts.

use std::fmt::Write as _;

use serde_json::{Value, json};

use crate::bench::search::Options;
use crate::bench::search::crowd::Measured;
use crate::bench::search::task::Recall;
use crate::latency::Latency;

/// Results for one kind of request at one server.
#[derive(Debug)]
pub(super) struct Row {
    pub(super) name: String,
    /// Number of restaurants in the city.
    pub(super) restaurants: usize,
    pub(super) measured: Measured,
    /// Requests per second, divided by the requests per second of `/health` at the same node.
    pub(super) of_health: Option<f64>,
    /// Latency at half of the maximum request rate, while searches and orders are sent at the same
    /// time.
    pub(super) busy: Option<Latency>,
    /// Share of the relevant restaurants among the first results.
    pub(super) recall: Option<Recall>,
    /// Memory of the node.
    pub(super) memory_bytes: Option<u64>,
}

/// Results of the benchmark, and the reasons why some search engines were not measured.
#[derive(Debug, Default)]
pub(super) struct Report {
    pub(super) rows: Vec<Row>,
    /// Reasons why other search engines could not be measured.
    pub(super) missing: Vec<String>,
}

impl Row {
    pub(super) fn of(name: String, restaurants: usize, measured: Measured) -> Self {
        Self {
            name,
            restaurants,
            measured,
            of_health: None,
            busy: None,
            recall: None,
            memory_bytes: None,
        }
    }

    /// Returns the p99 latency under concurrent load, divided by the p99 latency without it. `None`
    /// if that load was not measured.
    fn slower(&self) -> Option<f64> {
        let quiet = self.measured.steady.ms_at(0.99).max(f64::EPSILON);
        self.busy.as_ref().map(|busy| busy.ms_at(0.99) / quiet)
    }

    fn line(&self) -> String {
        let Measured { per_second, full, steady } = &self.measured;
        let full = (full.count() > 0).then(|| full.ms_at(0.99));
        format!(
            "{:>18} {:>11} {per_second:>8.0} {:>8} {:>8} {:>8} {:>8} {:>8} {:>6} {:>6} {:>6}",
            self.name,
            self.restaurants,
            cell(self.of_health),
            cell(full),
            cell(Some(steady.ms_at(0.99))),
            cell(self.busy.as_ref().map(|busy| busy.ms_at(0.99))),
            cell(self.slower()),
            cell(self.recall.map(|it| it.all)),
            cell(self.recall.map(|it| it.plain)),
            self.memory_bytes.map_or("-".to_owned(), |bytes| (bytes >> 20).to_string()),
        )
    }

    fn to_json(&self) -> Value {
        json!({
            "name": self.name, "restaurants": self.restaurants,
            "per_second": self.measured.per_second, "of_health": self.of_health,
            "full": self.measured.full.to_json(), "steady": self.measured.steady.to_json(),
            "busy": self.busy.as_ref().map(Latency::to_json), "busy_to_steady_p99": self.slower(),
            "recall": self.recall.map(|it| it.all), "plain_recall": self.recall.map(|it| it.plain),
            "memory_bytes": self.memory_bytes,
        })
    }
}

fn cell(value: Option<f64>) -> String {
    value.map_or("-".to_owned(), |value| format!("{value:.2}"))
}

/// Comparison of the same requests in a larger city.
struct Growth<'a> {
    name: &'a str,
    restaurants: f64,
    /// Time per request at full load in the large city, divided by that in the small city.
    time: f64,
    memory: Option<f64>,
}

impl Report {
    fn growth(&self) -> Vec<Growth<'_>> {
        let pairs = self.rows.iter().enumerate().filter_map(|(place, large)| {
            let small = self.rows[..place].iter().find(|row| row.name == large.name)?;
            Some((small, large))
        });
        let growth = pairs.map(|(small, large)| Growth {
            name: &large.name,
            restaurants: large.restaurants as f64 / small.restaurants as f64,
            time: small.measured.per_second / large.measured.per_second.max(f64::EPSILON),
            memory: large
                .memory_bytes
                .zip(small.memory_bytes)
                .map(|(large, small)| large as f64 / small as f64),
        });
        growth.collect()
    }

    pub(super) fn to_table(&self, options: &Options) -> String {
        let Options { connections, orders, .. } = options;
        let nodes = if options.single_node { "one" } else { "three" };
        let mut text = format!(
            "{connections} connections to one node of {nodes}; all of them and the generator share \
             this machine.\nOther search engines were measured without the nodes.\n\n"
        );
        let _ = writeln!(
            text,
            "{:>18} {:>11} {:>8} {:>8} {:>8} {:>8} {:>8} {:>8} {:>6} {:>6} {:>6}",
            "",
            "restaurants",
            "a second",
            "/ health",
            "full p99",
            "half p99",
            "busy p99",
            "/ half",
            "recall",
            "plain",
            "MB"
        );
        for row in &self.rows {
            let _ = writeln!(text, "{}", row.line());
        }
        for reason in &self.missing {
            let _ = writeln!(text, "not measured: {reason}");
        }
        for Growth { name, restaurants, time, memory } in self.growth() {
            let _ = write!(text, "\n{restaurants:.0} times the restaurants: {name} take {time:.2}");
            let _ = write!(text, " times as long");
            if let Some(memory) = memory {
                let _ = write!(text, ", and a node has {memory:.2} times the memory");
            }
        }
        let _ = write!(
            text,
            "\n\nfull p99: in ms, without pauses. half p99: at half of that rate; orders at \
             {orders} a second.\nbusy p99: the same, while reads and orders are sent at once.\n\
             recall: share of the relevant restaurants among the first 20; any 20 are complete. \
             Relevant are\nthose that deliver to the customer, if their name, cuisine and street \
             or one dish have all words.\nplain: the recall of texts without grammar words, such \
             as \"with\".\n\
             Aims: / health at least 0.25, or 0.1 for rare searches; half p99 below 5."
        );
        text
    }

    pub(super) fn to_json(&self, options: &Options) -> Value {
        let growth = self.growth().into_iter().map(|Growth { name, restaurants, time, memory }| {
            json!({"name": name, "restaurants": restaurants, "time": time, "memory": memory})
        });
        json!({
            "connections": options.connections, "orders_per_s": options.orders,
            "rows": self.rows.iter().map(Row::to_json).collect::<Vec<_>>(),
            "growth": growth.collect::<Vec<_>>(), "missing": self.missing,
        })
    }
}
