//! Lists every metric with all its labels, for the comparison with the last release. A running node
//! shows a metric with labels only after its first use, which for some requires a message broker or
//! a failing webhook.

use super::*;
use crate::backup_state::BackupState;
use raft::{CertificateStatus, ClockStatus, DiskStatus, HeartbeatCounts, ReplicaStatus};

/// Creates a backup state in which all timestamps are set, so that all backup metrics appear.
fn every_backup_time() -> BackupState {
    let state = BackupState::default();
    state.note(|known| {
        known.shipped_ms = Some(1_000);
        known.base = Some((1, 1_000));
        known.keys_ms = Some(1_000);
    });
    state
}

/// Creates a state of the machine in which all its metrics appear.
fn every_machine_figure() -> Machine {
    Machine {
        is_ready: true,
        disk: Some(DiskStatus { free_bytes: 1, size_bytes: 1, needed_bytes: 1 }),
        clock: ClockStatus { ahead_ms: Some(1), ..ClockStatus::default() },
        certificate: Some(CertificateStatus { ends_at_ms: 1, left_ms: 1 }),
        heartbeats: HeartbeatCounts::default(),
        read_barriers: 0,
        stands_by: Some(true),
        round_trips: vec![(1, 1.0)],
        has_short_timers: false,
        replica: ReplicaStatus {
            decisions_confirmed: Some(1),
            data_confirmed_ms: Some(1),
            repaired_ms: Some(1),
            ..ReplicaStatus::default()
        },
    }
}

impl Metrics {
    /// Returns the text that a node would show at `/metrics` after every metric was used once.
    pub fn every() -> String {
        let metrics = Self::new();
        // Names every field, so that a new metric must be considered here before it compiles.
        let MetricFamilies {
            registry: _,
            program: _,
            requests,
            money:
                Money {
                    calls,
                    retries: _,
                    payouts: _,
                    events,
                    reconciled,
                    ages: _,
                    intervals: _,
                    open: _,
                    oldest: _,
                },
            notices,
            outside: OutboundMetrics { webhooks, published: _, failures: _, gaps: _, lag: _ },
            lag,
            // Metrics without labels.
            deadlines: _,
            deadline_delay: _,
            offers: _,
            pings: _,
            applied: _,
            committed: _,
            last_log: _,
            term: _,
            leads: _,
            level: _,
            supported_level: _,
            in_flight: _,
            couriers: _,
            feed_index: _,
            streams: _,
            time: _,
            backup,
            reach: _,
            cities: _,
            revocations: _,
            roads: _,
            planning: _,
            ceilings: _,
            positions: _,
            tracking: _,
            cold: _,
            memory: _,
        } = &*metrics.parts;
        requests.answered("GET", "", 200, Duration::ZERO);
        drop(calls.get_or_create(&CallLabels { work: "", result: "" }));
        drop(events.get_or_create(&EventLabels { result: "" }));
        drop(reconciled.get_or_create(&EventLabels { result: "" }));
        drop(notices.get_or_create(&NoticeLabels { channel: "", result: "" }));
        drop(webhooks.get_or_create(&WebhookLabels { taken: 1 }));
        drop(lag.get_or_create(&NodeLabels { node: 1 }));
        use_each_label(&metrics);
        backup.follow(&every_backup_time());
        metrics.with_machine(&every_machine_figure())
    }
}

/// Sets the metrics that appear only once they have a label.
fn use_each_label(metrics: &Metrics) {
    metrics.reconcile_age("", 0, 0);
    metrics.revocations(&[RevocationBacklog::default()]);
    metrics.city_called("", "", "");
    metrics.providers_failing(&[]);
    metrics.https_certificate("", 0, false);
    metrics.dispatched("", "");
    metrics.limit_reached("", false);
    metrics.memory("", 0);
    metrics.tracking_proposed("", "");
    metrics.roads_in_use(&::roads::TravelTimes::default());
}
