//! Metrics of HTTP requests.

use parking_lot::RwLock;
use prometheus_client::encoding::EncodeLabelSet;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::metrics::histogram::{Histogram, exponential_buckets};
use prometheus_client::registry::{Registry, Unit};
use std::collections::HashMap;
use std::sync::atomic::AtomicU64;
use std::time::Duration;

/// Methods that have their own label. Clients can invent others, which share one.
const METHODS: [&str; 9] =
    ["GET", "POST", "PUT", "PATCH", "DELETE", "HEAD", "OPTIONS", "TRACE", "CONNECT"];

/// Numbers and durations of answered requests.
pub(super) struct RequestMetrics {
    requests: Family<RequestLabels, Counter>,
    seconds: Family<RouteLabels, Histogram>,
    pub(super) wait: Gauge<f64, AtomicU64>,
    /// The series that were used so far, by route. Finding one here needs no allocation.
    by_route: RwLock<HashMap<String, Vec<Series>>>,
}

/// The metrics of one route for one method and status.
struct Series {
    labels: (&'static str, u16),
    requests: Counter,
    seconds: Histogram,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct RequestLabels {
    method: &'static str,
    route: String,
    status: u16,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct RouteLabels {
    method: &'static str,
    route: String,
}

impl RequestMetrics {
    pub(super) fn new(registry: &mut Registry) -> Self {
        let requests = Family::<RequestLabels, Counter>::default();
        registry.register("http_requests", "Answered HTTP requests", requests.clone());
        let seconds = Family::<RouteLabels, Histogram>::new_with_constructor(|| {
            Histogram::new(exponential_buckets(0.000_5, 2.0, 15))
        });
        let help = "Time from the start of an HTTP request to the start of its answer";
        registry.register_with_unit("http_request", help, Unit::Seconds, seconds.clone());
        let (wait, help) = (Gauge::default(), "Average wait of requests for a thread");
        registry.register("http_wait_seconds", help, wait.clone());
        Self { requests, seconds, wait, by_route: RwLock::default() }
    }

    pub(super) fn answered(&self, method: &str, route: &str, status: u16, took: Duration) {
        let method = METHODS.into_iter().find(|known| *known == method).unwrap_or("OTHER");
        let count = |series: &Series| {
            series.seconds.observe(took.as_secs_f64());
            series.requests.inc();
        };
        let by_route = self.by_route.read();
        let mut known = by_route.get(route).into_iter().flatten();
        if let Some(series) = known.find(|series| series.labels == (method, status)) {
            return count(series);
        }
        drop(by_route);
        let of_route = RouteLabels { method, route: route.to_owned() };
        let of_status = RequestLabels { method, route: route.to_owned(), status };
        let series = Series {
            labels: (method, status),
            requests: self.requests.get_or_create_owned(&of_status),
            seconds: self.seconds.get_or_create_owned(&of_route),
        };
        count(&series);
        // Two requests may add the same series at once. Both copies count in the same metrics.
        self.by_route.write().entry(of_route.route).or_default().push(series);
    }
}
