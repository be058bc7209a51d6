//! Places orders in a closed loop, as fast as the nodes answer, or in an open loop, at a fixed
//! rate.
//!
//! In the open loop the latency of an order starts when the order is due, not when a connection is
//! free. If a node stalls for a second, the delay counts for all orders that were due in that
//! second. This avoids coordinated omission.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use tokio::task::JoinSet;

use crate::http::{Connection, HttpRequest, HttpResponse};
use crate::latency::Latency;
use crate::ledger::AcknowledgedOrder;

/// Prepared order of a customer. Each request gets its own idempotency key.
#[derive(Clone, Debug)]
pub struct PreparedOrder {
    /// Number of the customer.
    pub customer: usize,
    /// Request without its idempotency key.
    pub ask: HttpRequest,
}

/// Rate of the orders.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum OrderRate {
    /// Each connection sends its next order after the answer to the last one.
    Closed,
    /// Orders are due at a fixed rate, spread evenly.
    Open {
        /// Orders per second.
        per_second: f64,
    },
}

/// Parameters of a run.
#[derive(Clone, Debug)]
pub struct LoadPlan {
    /// Addresses of the nodes. Connection `n` uses node `n` modulo their number.
    pub nodes: Vec<SocketAddr>,
    /// Prepared orders. Connection `n` starts with order `n`.
    pub shots: Arc<[PreparedOrder]>,
    /// Number of keep-alive connections.
    pub connections: usize,
    /// Time during which new orders are sent.
    pub lasts: Duration,
    /// Pace of orders: after each answer (closed loop) or at a fixed rate (open loop).
    pub pace: OrderRate,
    /// Unique prefix of all idempotency keys of this run.
    pub run: String,
}

/// Result of a run.
#[derive(Clone, Debug, Default)]
pub struct LoadResult {
    /// Latency of the acknowledged orders.
    pub latency: Latency,
    /// Acknowledged orders.
    pub acknowledged: Vec<AcknowledgedOrder>,
    /// Number of rejected and failed orders, by code.
    pub refused: BTreeMap<String, u64>,
    /// Time from the first request to the last answer.
    pub took: Duration,
}

impl LoadResult {
    /// Acknowledged orders per second.
    pub fn per_second(&self) -> f64 {
        self.acknowledged.len() as f64 / self.took.as_secs_f64().max(f64::EPSILON)
    }

    fn count(&mut self, shot: &PreparedOrder, answer: &HttpResponse, took: Duration) {
        match acknowledged_order(answer) {
            Some(order_id) => {
                self.latency.record(took);
                let (customer, index) = (shot.customer, answer.index());
                self.acknowledged.push(AcknowledgedOrder { order_id, customer, index });
            }
            None => *self.refused.entry(answer.code()).or_default() += 1,
        }
    }

    fn add(&mut self, other: Self) {
        self.latency.add(&other.latency);
        self.acknowledged.extend(other.acknowledged);
        for (code, count) in other.refused {
            *self.refused.entry(code).or_default() += count;
        }
    }
}

/// Extracts the order id from a successful answer. It is searched as text, because a JSON parser
/// would take processor time from the nodes under test.
pub fn acknowledged_order(answer: &HttpResponse) -> Option<String> {
    const MEMBER: &[u8] = b"\"order_id\":\"ord_";
    const LETTERS: usize = 26;
    if !answer.status.is_success() {
        return None;
    }
    let at = answer.body.windows(MEMBER.len()).position(|window| window == MEMBER)?;
    let start = at + MEMBER.len() - "ord_".len();
    let id = answer.body.get(start..start + "ord_".len() + LETTERS)?;
    String::from_utf8(id.to_vec()).ok()
}

/// Runs the load until all requests are answered.
pub async fn run(load: LoadPlan) -> LoadResult {
    let load = Arc::new(load);
    let due = Arc::new(AtomicU64::new(0));
    let start = Instant::now();
    let mut tasks = JoinSet::new();
    for number in 0..load.connections {
        let (load, due) = (Arc::clone(&load), Arc::clone(&due));
        tasks.spawn(async move { connection(&load, number, start, &due).await });
    }
    let mut outcome = LoadResult::default();
    while let Some(part) = tasks.join_next().await {
        outcome.add(part.expect("a connection's task does not panic"));
    }
    outcome.took = start.elapsed();
    outcome
}

async fn connection(load: &LoadPlan, number: usize, start: Instant, due: &AtomicU64) -> LoadResult {
    let mut connection = Connection::new(load.nodes[number % load.nodes.len()]);
    let mut outcome = LoadResult::default();
    let end = start + load.lasts;
    for turn in 0_usize.. {
        let from = match load.pace {
            OrderRate::Closed => Instant::now(),
            OrderRate::Open { per_second } => {
                let place = due.fetch_add(1, Ordering::Relaxed);
                let at = start + Duration::from_secs_f64(place as f64 / per_second);
                if at < end {
                    tokio::time::sleep_until(at.into()).await;
                }
                at
            }
        };
        if from >= end {
            break;
        }
        let shot = &load.shots[(number + turn * load.connections) % load.shots.len()];
        let ask = shot.ask.clone().with_key(&format!("{}-{number}-{turn}", load.run));
        match connection.send(&ask).await {
            Ok(answer) => outcome.count(shot, &answer, from.elapsed()),
            Err(_) => {
                *outcome.refused.entry("no_answer".to_owned()).or_default() += 1;
                // Limits the request rate at a node that is down.
                tokio::time::sleep(Duration::from_millis(20)).await;
            }
        }
    }
    outcome
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fake::{self, FakeCity, STALL};
    use crate::verify::{self, ReadConsistency};
    use hyper::Method;
    use hyper::header::HeaderValue;
    use serde_json::json;

    fn load(nodes: &[SocketAddr], pace: OrderRate) -> LoadPlan {
        let ask = HttpRequest::new(Method::POST, "/v1/order").with_json(&json!({"basket": []}));
        LoadPlan {
            nodes: nodes.to_vec(),
            shots: Arc::from([PreparedOrder { customer: 0, ask }]),
            connections: 8,
            lasts: Duration::from_millis(800),
            pace,
            run: "t".to_owned(),
        }
    }

    #[tokio::test]
    async fn load_run_counts_each_acknowledged_order_once_and_finds_it_at_every_node() {
        let (city, nodes) = fake::start(FakeCity { picky: true, ..FakeCity::default() }).await;
        let outcome = run(load(&nodes, OrderRate::Closed)).await;
        assert_eq!(outcome.acknowledged.len(), city.len());
        assert_eq!(outcome.latency.count(), city.len() as u64);
        assert!(outcome.refused["restaurant_closed"] > 0, "{:?}", outcome.refused);
        assert_eq!(outcome.acknowledged[0].index, Some(5));
        let tokens = vec![HeaderValue::from_static("Bearer t")];
        let look = ReadConsistency::Linearizable;
        assert_eq!(verify::missing(&nodes, outcome.acknowledged, tokens, look).await, []);
    }

    #[tokio::test]
    async fn order_lost_after_acknowledgement_is_reported_missing_at_each_node() {
        let (_, nodes) = fake::start(FakeCity { forgetful: true, ..FakeCity::default() }).await;
        // An open loop places the same number of orders on any machine.
        let outcome = run(load(&nodes, OrderRate::Open { per_second: 250.0 })).await;
        let lost = outcome.acknowledged.len() / 100;
        assert!(lost > 0);
        let tokens = vec![HeaderValue::from_static("Bearer t")];
        let look = ReadConsistency::Own { after: 5 };
        let missing = verify::missing(&nodes, outcome.acknowledged, tokens, look).await;
        assert_eq!(missing.len(), lost * nodes.len());
        assert!(missing.iter().all(|missing| missing.said == "order_unknown"));
    }

    #[tokio::test]
    async fn latency_at_fixed_order_rate_includes_the_wait_behind_a_stalled_request() {
        let stalled = FakeCity { stall_at: Some(20), ..FakeCity::default() };
        let (_, nodes) = fake::start(stalled).await;
        let mut load = load(&nodes, OrderRate::Open { per_second: 200.0 });
        load.connections = 1;
        let outcome = run(load).await;
        assert_eq!(outcome.acknowledged.len(), 160);
        // About 80 orders were due during the stall. Each waited for the rest of it.
        let half = STALL.as_secs_f64() * 500.0;
        assert!(outcome.latency.ms_at(0.78) > half / 2.0, "{}", outcome.latency.ms_at(0.78));
        assert!(outcome.latency.max_ms() >= STALL.as_secs_f64() * 1_000.0);
    }
}
