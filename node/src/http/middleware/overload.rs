//! Refuses searches, and then new orders, while requests wait too long for a thread.
//!
//! Most of an order's work comes after it is placed. A node that took every order would fall behind
//! with all of them, and stay so long after the rush. The handler of orders asks the log whether
//! to refuse one, because a repeat of an existing order is always served.

use crate::http::request::error::{ApiError, ApiResult};
use api::codes::Code;
use axum::http::Method;
use node_process::metrics::Metrics;
use parking_lot::Mutex;
use raft::CityHandle;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep_until};

/// Routes with which people look for food.
const SEARCHES: [&str; 5] = [
    "/search",
    "/restaurants",
    "/cuisines",
    "/recommendations",
    "/restaurants/{id}/recommendations",
];
/// Average waits above which searches, and then new orders, are refused.
const SEARCHES_ABOVE: Duration = Duration::from_millis(60);
const ORDERS_ABOVE: Duration = Duration::from_millis(90);
/// Time for which orders are refused after a probe with such an average.
const ORDERS_WAIT: Duration = Duration::from_secs(1);
/// Time after which a refused search may be repeated, in milliseconds.
const SEARCH_AGAIN_MS: u64 = 1_000;
/// Time after which a probe is due. It then waits for a thread like a request.
const PROBE_AFTER: Duration = Duration::from_millis(20);
/// Number of requests that must pass a waiting probe. With fewer, the machine has paused, and
/// refusing them would not help.
const LEAST_REQUESTS: u32 = 16;
/// Longest wait that is counted, so that one burst or pause refuses nothing.
const LONGEST: Duration = Duration::from_millis(250);
/// Time over which waits are averaged.
const AVERAGE_OVER: Duration = Duration::from_secs(2);
/// Shortest time between two log lines about refused requests.
const LOG_EVERY: Duration = Duration::from_secs(1);

/// Measures how long requests wait for a thread. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Overload {
    waits: Arc<Mutex<Waits>>,
    /// Gets the average after each probe.
    report: Arc<dyn Fn(Duration) + Send + Sync>,
}

#[derive(Debug)]
struct Waits {
    average: Duration,
    /// Moment up to which the average is computed.
    until: Instant,
    probe: Option<Probe>,
    logged_at: Option<Instant>,
}

#[derive(Clone, Copy, Debug)]
struct Probe {
    due: Instant,
    /// Number of requests that have begun since it was due.
    passed_by: u32,
}

impl Waits {
    /// Brings the average up to date. Time without a waiting probe counts as no wait.
    fn update(&mut self, now: Instant) -> Duration {
        let waiting = self.probe.filter(|probe| probe.passed_by >= LEAST_REQUESTS);
        let wait = waiting.map_or(Duration::ZERO, |probe| (now - probe.due).min(LONGEST));
        let lasted = (now - self.until).min(waiting.map_or(Duration::MAX, |_| LONGEST));
        let kept = (-lasted.div_duration_f64(AVERAGE_OVER)).exp();
        self.average = self.average.mul_f64(kept) + wait.mul_f64(1.0 - kept);
        self.until = now;
        self.average
    }

    /// Counts a request. Returns the time of a new probe, if none is under way.
    fn count(&mut self, now: Instant) -> Option<Instant> {
        if let Some(probe) = &mut self.probe {
            probe.passed_by += u32::from(now > probe.due);
            return None;
        }
        self.update(now);
        Some(self.probe.insert(Probe { due: now + PROBE_AFTER, passed_by: 0 }).due)
    }

    fn end_probe(&mut self, now: Instant) -> Duration {
        let average = self.update(now);
        self.probe = None;
        average
    }
}

impl Overload {
    pub(crate) fn new(city: CityHandle, metrics: Metrics) -> Self {
        Self::reporting(move |average| {
            metrics.requests_wait(average);
            if average > ORDERS_ABOVE {
                city.refuse_orders_for(ORDERS_WAIT);
            }
        })
    }

    fn reporting(report: impl Fn(Duration) + Send + Sync + 'static) -> Self {
        let waits =
            Waits { average: Duration::ZERO, until: Instant::now(), probe: None, logged_at: None };
        Self { waits: Arc::new(Mutex::new(waits)), report: Arc::new(report) }
    }

    /// Returns whether it is time for another log line about a refused request.
    pub(super) fn may_log(&self) -> bool {
        let logged_at = &mut self.waits.lock().logged_at;
        let is_due = logged_at.is_none_or(|at| at.elapsed() >= LOG_EVERY);
        if is_due {
            *logged_at = Some(Instant::now());
        }
        is_due
    }

    /// Counts a request, and decides whether it is served.
    ///
    /// # Errors
    /// `shedding`, with a time for the next attempt.
    pub(super) fn admit(&self, method: &Method, route: Option<&str>) -> ApiResult<()> {
        let mut waits = self.waits.lock();
        let (probe, average) = (waits.count(Instant::now()), waits.average);
        drop(waits);
        if let Some(due) = probe {
            let this = self.clone();
            tokio::spawn(async move {
                sleep_until(due).await;
                let average = this.waits.lock().end_probe(Instant::now());
                (this.report)(average);
            });
        }
        let is_search =
            |route: &str| SEARCHES.contains(&route.strip_prefix("/v1").unwrap_or(route));
        if average > SEARCHES_ABOVE && method == Method::GET && route.is_some_and(is_search) {
            let why = "the node is too busy for searches: try again in a moment";
            return Err(ApiError::because(Code::Shedding, why).retry_after_ms(SEARCH_AGAIN_MS));
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Lets each probe wait so long, while a number of requests passes it.
    async fn run(overload: &Overload, probes: u32, wait_ms: u64, requests: u32) {
        for _ in 0..probes {
            let _ = overload.admit(&Method::GET, None);
            let late = Instant::now() + PROBE_AFTER + Duration::from_millis(wait_ms);
            for _ in 0..requests {
                overload.waits.lock().count(late);
            }
            tokio::time::advance(late - Instant::now()).await;
            while overload.waits.lock().probe.is_some() {
                tokio::task::yield_now().await;
            }
        }
    }

    /// Returns whether a search, a new order and a step of a kitchen are refused.
    fn refused(overload: &Overload) -> [bool; 3] {
        let step = (Method::PATCH, "/v1/restaurant/{id}/order/{order_id}/status");
        let [search, step] = [(Method::GET, "/v1/search"), step]
            .map(|(method, route)| overload.admit(&method, Some(route)).is_err());
        [search, overload.waits.lock().average > ORDERS_ABOVE, step]
    }

    #[tokio::test(start_paused = true)]
    async fn searches_are_refused_before_orders_and_both_are_served_again_after_the_rush() {
        let overload = Overload::reporting(drop);
        for (probes, wait_ms, expected) in [
            (200, 40, [false; 3]),
            (100, 75, [true, false, false]),
            (10, 900, [true, true, false]),
            (150, 1, [false; 3]),
        ] {
            run(&overload, probes, wait_ms, 50).await;
            assert_eq!(refused(&overload), expected, "{wait_ms}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn nothing_is_refused_after_pauses_of_a_quiet_node_one_of_a_busy_node_or_a_quiet_minute()
    {
        let overload = Overload::reporting(drop);
        run(&overload, 10, 3_000, LEAST_REQUESTS - 1).await;
        assert_eq!(refused(&overload), [false; 3]);
        run(&overload, 1, 3_000, 500).await;
        assert_eq!(refused(&overload), [false; 3]);
        run(&overload, 10, 3_000, LEAST_REQUESTS).await;
        tokio::time::advance(Duration::from_secs(60)).await;
        assert_eq!(refused(&overload), [false; 3]);
    }

    #[test]
    fn refused_routes_exist() {
        let document: serde_json::Value = serde_json::from_str(&crate::http::document()).unwrap();
        for route in SEARCHES {
            assert!(document["paths"][format!("/v1{route}")]["get"].is_object(), "{route}");
        }
    }
}
