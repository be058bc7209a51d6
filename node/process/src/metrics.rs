//! Collects all metrics of a node. Prometheus reads them at `/metrics`.

mod backup;
mod catalog;
mod ceilings;
mod cities;
mod cold;
mod dispatch;
mod machine;
mod memory;
mod positions;
mod reach;
mod replica;
mod requests;
mod revocations;
mod roads;
mod time;
mod tracking;

pub use self::dispatch::PlanningRound;
pub use revocations::RevocationBacklog;

use api::metrics::{Lines, Program};
use backup::Backup;
use domain::notice::Channel;
use machine::Machine;
use prometheus_client::encoding::EncodeLabelSet;
use prometheus_client::encoding::text::{encode_eof, encode_registry};
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::registry::Registry;
use raft::Status;
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

/// The metrics of this node. Cheap to clone.
#[derive(Clone)]
pub struct Metrics {
    parts: Arc<MetricFamilies>,
}

struct MetricFamilies {
    registry: Registry,
    program: Program,
    requests: requests::RequestMetrics,
    deadlines: Counter,
    deadline_delay: Gauge<f64, std::sync::atomic::AtomicU64>,
    money: Money,
    offers: Counter,
    notices: Family<NoticeLabels, Counter>,
    pings: Counter,
    outside: OutboundMetrics,
    applied: Gauge,
    committed: Gauge,
    last_log: Gauge,
    term: Gauge,
    leads: Gauge,
    level: Gauge,
    supported_level: Gauge,
    in_flight: Gauge,
    lag: Family<NodeLabels, Gauge>,
    couriers: Gauge,
    feed_index: Gauge,
    streams: Gauge,
    backup: Backup,
    cold: cold::Cold,
    reach: reach::ReachMetrics,
    cities: cities::CityMetrics,
    revocations: revocations::RevocationMetrics,
    roads: self::roads::RoadMetrics,
    time: time::TimeMetrics,
    planning: self::dispatch::Planning,
    ceilings: ceilings::Ceilings,
    memory: memory::MemoryParts,
    tracking: self::tracking::TrackingMetrics,
    positions: positions::PositionMetrics,
}

/// Metrics of payments and the payment gateway.
struct Money {
    calls: Family<CallLabels, Counter>,
    retries: Counter,
    events: Family<EventLabels, Counter>,
    reconciled: Family<EventLabels, Counter>,
    ages: Family<ReconcileLabels, Gauge>,
    intervals: Family<ReconcileLabels, Gauge>,
    open: Gauge,
    oldest: Gauge,
    payouts: Gauge,
}

impl Money {
    fn new(registry: &mut Registry) -> Self {
        let calls = Family::<CallLabels, Counter>::default();
        let help = "Calls to the payment gateway, by operation and result";
        registry.register("gateway_calls", help, calls.clone());
        let retries = Counter::default();
        let help = "Calls to the payment gateway without an answer";
        registry.register("gateway_retries", help, retries.clone());
        let events = Family::<EventLabels, Counter>::default();
        let help = "Webhook events from the payment gateway, by result";
        registry.register("gateway_events", help, events.clone());
        let reconciled = Family::<EventLabels, Counter>::default();
        let help = "Payments repaired after a comparison with the gateway";
        registry.register("reconciled", help, reconciled.clone());
        let (open, oldest) = (Gauge::default(), Gauge::default());
        let help = "Payment operations waiting for the gateway, on the leader";
        registry.register("outbox_open", help, open.clone());
        let help = "Age of the oldest payment operation waiting for the gateway, on the leader";
        registry.register("outbox_oldest_seconds", help, oldest.clone());
        let payouts = Gauge::default();
        let help = "Age of the oldest payout waiting for the backup or the gateway, on the leader";
        registry.register("payouts_oldest_seconds", help, payouts.clone());
        let ages = Family::<ReconcileLabels, Gauge>::default();
        let help = "Time since the last complete comparison with the gateway, on the leader";
        registry.register("reconcile_age_seconds", help, ages.clone());
        let intervals = Family::<ReconcileLabels, Gauge>::default();
        let help = "Planned time between two comparisons with the gateway";
        registry.register("reconcile_interval_seconds", help, intervals.clone());
        Self { calls, retries, events, reconciled, ages, intervals, open, oldest, payouts }
    }
}

/// Metrics of webhooks and the message broker.
struct OutboundMetrics {
    webhooks: Family<WebhookLabels, Counter>,
    published: Counter,
    failures: Counter,
    gaps: Counter,
    lag: Gauge,
}

impl OutboundMetrics {
    fn new(registry: &mut Registry) -> Self {
        let webhooks = Family::<WebhookLabels, Counter>::default();
        registry.register("webhook_attempts", "Requests sent to webhooks", webhooks.clone());
        let mut counter = |name: &str, help: &str| {
            let counter = Counter::default();
            registry.register(name, help, counter.clone());
            counter
        };
        let published = counter("sink_events", "Events published to the broker");
        let failures = counter("sink_failures", "Failed attempts to publish events to the broker");
        let gaps = counter(
            "sink_gaps",
            "How often events were deleted before they were published to the broker",
        );
        let lag = Gauge::default();
        let help = "Log entries whose events are not published to the broker yet, on the leader";
        registry.register("sink_lag", help, lag.clone());
        Self { webhooks, published, failures, gaps, lag }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct CallLabels {
    work: &'static str,
    result: &'static str,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct ReconcileLabels {
    part: &'static str,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct EventLabels {
    result: &'static str,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct NoticeLabels {
    channel: &'static str,
    result: &'static str,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct NodeLabels {
    node: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct WebhookLabels {
    taken: u8,
}

impl fmt::Debug for Metrics {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Metrics")
    }
}

impl Default for Metrics {
    fn default() -> Self {
        Self::new()
    }
}

impl Metrics {
    /// Creates all metrics with the value zero.
    pub fn new() -> Self {
        let mut registry = Registry::with_prefix("fd");
        let notices = Family::<NoticeLabels, Counter>::default();
        registry.register("notices", "Attempts to send messages, by result", notices.clone());
        let mut counter = |name: &str, help: &str| {
            let counter = Counter::default();
            registry.register(name, help, counter.clone());
            counter
        };
        let deadlines = counter("deadlines_fired", "Expired deadlines handled by this node");
        let offers = counter("offers_made", "Delivery offers made to couriers by this node");
        let pings = counter("pings_taken", "Courier positions received from apps and other nodes");
        let mut gauge = |name: &str, help: &str| {
            let gauge = Gauge::default();
            registry.register(name, help, gauge.clone());
            gauge
        };
        let applied = gauge("log_applied_index", "Last log entry applied on this node");
        let committed = gauge("log_committed_index", "Last log entry stored on a majority");
        let last_log = gauge("log_last_index", "Last entry in this node's log");
        let term = gauge("raft_term", "Raft term; increases with each election");
        let leads = gauge("raft_leads", "1 if this node is the leader");
        let level = gauge("city_level", "Feature level of the city");
        let supported_level = gauge("supported_level", "Newest feature level of this release");
        let in_flight = gauge("proposals_in_flight", "Changes waiting for a result");
        let couriers = gauge("couriers_known", "Couriers whose position this node knows");
        let feed_index = gauge("derived_index", "Last log entry included in search and maps");
        let streams = gauge("streams_open", "Open event streams and WebSockets on this node");
        let (lag, deadline_delay) = (Family::<NodeLabels, Gauge>::default(), Gauge::default());
        registry.register("raft_lag", "Log entries that a node still lacks", lag.clone());
        let help = "Time for which the oldest deadline has been due, on the leader";
        registry.register("deadlines_delay_seconds", help, deadline_delay.clone());
        let parts = MetricFamilies {
            requests: requests::RequestMetrics::new(&mut registry),
            money: Money::new(&mut registry),
            outside: OutboundMetrics::new(&mut registry),
            backup: Backup::new(&mut registry),
            cold: cold::Cold::new(&mut registry),
            reach: reach::ReachMetrics::new(&mut registry),
            cities: cities::CityMetrics::new(&mut registry),
            revocations: revocations::RevocationMetrics::new(&mut registry),
            roads: Default::default(),
            time: time::TimeMetrics::new(&mut registry),
            planning: self::dispatch::Planning::new(&mut registry),
            ceilings: ceilings::Ceilings::new(&mut registry),
            memory: memory::MemoryParts::new(&mut registry),
            tracking: self::tracking::TrackingMetrics::new(&mut registry),
            positions: positions::PositionMetrics::new(&mut registry),
            registry,
            program: Program::begins("fd", env!("CARGO_PKG_VERSION")),
            deadlines,
            deadline_delay,
            offers,
            notices,
            pings,
            applied,
            committed,
            last_log,
            term,
            leads,
            level,
            supported_level,
            in_flight,
            lag,
            couriers,
            feed_index,
            streams,
        };
        Self { parts: Arc::new(parts) }
    }

    /// Counts an answered HTTP request and its duration. `route` must be a pattern such as
    /// `/v1/orders/{id}` and not the path, since each id would create a new label.
    pub fn answered(&self, method: &str, route: &str, status: u16, took: Duration) {
        self.parts.requests.answered(method, route, status, took);
    }

    /// Counts deadlines that were due and whose commands were proposed.
    pub fn deadlines_fired(&self, count: usize) {
        self.parts.deadlines.inc_by(count as u64);
    }

    /// Records the time for which the oldest deadline has been due.
    pub fn deadlines_delayed(&self, delay: Duration) {
        self.parts.deadline_delay.set(delay.as_secs_f64());
    }

    /// Counts a request that the payment gateway did not answer.
    pub fn gateway_retried(&self) {
        self.parts.money.retries.inc();
    }

    /// Counts a request to the payment gateway with its result.
    pub fn gateway_called(&self, work: &'static str, result: &'static str) {
        self.parts.money.calls.get_or_create(&CallLabels { work, result }).inc();
    }

    /// Counts a webhook from the payment gateway with its result.
    pub fn gateway_event(&self, result: &'static str) {
        self.parts.money.events.get_or_create(&EventLabels { result }).inc();
    }

    /// Sets the number of payment requests without an answer from the gateway, and the age of the
    /// oldest one.
    pub fn outbox(&self, open: usize, oldest: Duration) {
        self.parts.money.open.set(signed(open as u64));
        self.parts.money.oldest.set(signed(oldest.as_secs()));
    }

    /// Sets the age of the oldest run that waits for the backup, or transfer that is not made.
    pub fn payouts_wait(&self, oldest: Duration) {
        self.parts.money.payouts.set(signed(oldest.as_secs()));
    }

    /// Counts the corrections after a comparison with the payment gateway: changes that were missed
    /// and then recorded, and authorizations that were released because they belong to no payment.
    pub fn reconciled(&self, facts: usize, let_go: usize) {
        let count = |result| self.parts.money.reconciled.get_or_create(&EventLabels { result });
        count("fact").inc_by(facts as u64);
        count("let_go").inc_by(let_go as u64);
    }

    /// Sets the time since a part of the comparison with the gateway was last complete, and the
    /// planned time between two comparisons.
    pub fn reconcile_age(&self, part: &'static str, age_ms: i64, every_ms: i64) {
        let (money, labels) = (&self.parts.money, ReconcileLabels { part });
        money.ages.get_or_create(&labels).set(age_ms.max(0) / 1_000);
        money.intervals.get_or_create(&labels).set(every_ms / 1_000);
    }

    /// Counts offers of deliveries to couriers.
    pub fn offers_made(&self, count: usize) {
        self.parts.offers.inc_by(count as u64);
    }

    /// Counts an attempt to send a message to a person, with its result.
    pub fn notice(&self, channel: Channel, result: &'static str) {
        let channel = channel.name();
        self.parts.notices.get_or_create(&NoticeLabels { channel, result }).inc();
    }

    /// Counts received courier positions.
    pub fn pings_taken(&self, count: usize) {
        self.parts.pings.inc_by(count as u64);
    }

    /// Sets the average time for which requests wait for a thread.
    pub fn requests_wait(&self, average: Duration) {
        self.parts.requests.wait.set(average.as_secs_f64());
    }

    /// Sets the number of open event streams.
    pub fn streams_open(&self, count: u32) {
        self.parts.streams.set(i64::from(count));
    }

    /// Counts a request to a webhook. `taken` is whether the receiver accepted it.
    pub fn webhook_told(&self, taken: bool) {
        self.parts.outside.webhooks.get_or_create(&WebhookLabels { taken: u8::from(taken) }).inc();
    }

    /// Counts events that were published to the message broker, and sets the number of log entries
    /// whose events are not published yet.
    pub fn sink_published(&self, events: usize, behind: u64) {
        self.parts.outside.published.inc_by(events as u64);
        self.parts.outside.lag.set(signed(behind));
    }

    /// Counts a failed attempt to publish events to the message broker.
    pub fn sink_failed(&self) {
        self.parts.outside.failures.inc();
    }

    /// Counts a gap in the message broker's stream: events that were deleted before they could be
    /// published.
    pub fn sink_gap(&self) {
        self.parts.outside.gaps.inc();
    }

    /// Sets the feature level of the city and the newest one that this node supports.
    pub fn levels(&self, city: u32, supported: u32) {
        self.parts.level.set(city.into());
        self.parts.supported_level.set(supported.into());
    }

    /// Sets the index of the last log entry that lists and searches include.
    pub fn derived_at(&self, index: u64) {
        self.parts.feed_index.set(signed(index));
    }

    /// Formats all metrics in the OpenMetrics text format, together with the node's present state.
    pub fn text(&self, status: &Status, is_ready: bool, couriers: usize) -> String {
        let parts = &self.parts;
        parts.applied.set(signed(status.applied));
        parts.committed.set(signed(status.committed.unwrap_or(0)));
        parts.last_log.set(signed(status.last_log.unwrap_or(0)));
        parts.term.set(signed(status.term));
        parts.leads.set(i64::from(status.role == raft::Role::Leader));
        parts.in_flight.set(signed(status.proposals_in_flight as u64));
        parts.couriers.set(signed(couriers as u64));
        parts.lag.clear();
        for member in &status.members {
            if let Some(lag) = member.lag {
                parts.lag.get_or_create(&NodeLabels { node: member.member.id }).set(signed(lag));
            }
        }
        self.with_machine(&Machine::of(status, is_ready))
    }

    fn with_machine(&self, machine: &Machine) -> String {
        let mut lines = Lines::default();
        machine.write_to(&mut lines);
        self.parts.backup.write_to(&mut lines);
        self.parts.roads.write_to(&mut lines);
        self.parts.program.write_to(&mut lines);
        let mut text = String::new();
        // Writing to a string cannot fail.
        let _ = encode_registry(&mut text, &self.parts.registry);
        text.push_str(&lines.text());
        let _ = encode_eof(&mut text);
        text
    }
}

fn signed(number: u64) -> i64 {
    i64::try_from(number).unwrap_or(i64::MAX)
}
