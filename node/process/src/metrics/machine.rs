//! Metrics of the node's machine: disk, clock, certificate, heartbeats and replica.

use api::metrics::Lines;
use raft::{CertificateStatus, ClockStatus, DiskStatus, HeartbeatCounts, ReplicaStatus, Status};

/// State of the node's machine. Values that cannot be found out are left out of the metrics.
pub(super) struct Machine {
    /// Whether this node is ready for requests.
    pub(super) is_ready: bool,
    pub(super) disk: Option<DiskStatus>,
    pub(super) clock: ClockStatus,
    pub(super) certificate: Option<CertificateStatus>,
    pub(super) heartbeats: HeartbeatCounts,
    pub(super) read_barriers: u64,
    pub(super) replica: ReplicaStatus,
    /// True on a standby without a problem. `None` on other nodes.
    pub(super) stands_by: Option<bool>,
    /// Seconds of a round trip to each other node.
    pub(super) round_trips: Vec<(u64, f64)>,
    pub(super) has_short_timers: bool,
}

impl Machine {
    /// `is_sound` is true if the node has no problem. A standby is not ready even then.
    pub(super) fn of(status: &Status, is_sound: bool) -> Self {
        let Status { disk, clock, certificate, heartbeats, .. } = *status;
        let measured = |it: &raft::MemberStatus| Some((it.member.id, it.round_trip?.as_secs_f64()));
        Self {
            is_ready: is_sound && !status.is_standby(),
            disk,
            clock,
            certificate,
            heartbeats,
            read_barriers: status.read_barriers,
            replica: status.replica.clone(),
            stands_by: status.is_standby().then_some(is_sound),
            round_trips: status.members.iter().filter_map(measured).collect(),
            has_short_timers: status.short_timers.is_some(),
        }
    }

    pub(super) fn write_to(&self, lines: &mut Lines) {
        let ready = u8::from(self.is_ready);
        lines.gauge("fd_ready", "1 if this node is ready for requests, as in /ready", ready);
        if let Some(DiskStatus { free_bytes, size_bytes, needed_bytes }) = self.disk {
            let help = "Free disk space of this node, in bytes";
            lines.gauge("fd_disk_free_bytes", help, free_bytes);
            lines.gauge("fd_disk_size_bytes", "Disk size of this node, in bytes", size_bytes);
            let help = "Free disk space below which this node accepts no writes, in bytes";
            lines.gauge("fd_disk_needed_bytes", help, needed_bytes);
        }
        if let Some(ahead) = self.clock.ahead_ms {
            let help =
                "Time that this node's clock is ahead of the clocks of a majority, in seconds";
            lines.gauge("fd_clock_offset_seconds", help, seconds(ahead));
        }
        let help = "Largest difference between the nodes' clocks if no majority agrees, in seconds";
        let apart = seconds(self.clock.apart_ms.unwrap_or(0));
        lines.gauge("fd_clock_apart_seconds", help, apart);
        if let Some(CertificateStatus { ends_at_ms, .. }) = self.certificate {
            let help = "Expiry time of this node's certificate, in seconds since 1970";
            lines.gauge("fd_certificate_end_timestamp_seconds", help, ends_at_ms / 1_000);
        }
        let HeartbeatCounts { sent, late } = self.heartbeats;
        lines.counter("fd_raft_heartbeats", "Heartbeats that this node sent as the leader", sent);
        lines.counter("fd_raft_heartbeats_late", "Heartbeats without an answer in time", late);
        let help = "Requests for the position of the leader, which concurrent reads share";
        lines.counter("fd_raft_read_barriers", help, self.read_barriers);
        let help = "Fastest of the last round trips to another node, in seconds";
        lines.gauge_by_node("fd_raft_round_trip_seconds", help, &self.round_trips);
        let help = "1 if a voter is too far away for raft.heartbeat_ms";
        lines.gauge("fd_raft_timers_too_short", help, u8::from(self.has_short_timers));
        if let Some(stands_by) = self.stands_by {
            let help = "1 if this standby follows the leader and has no problem";
            lines.gauge("fd_standby_ready", help, u8::from(stands_by));
        }
        super::replica::tell(&self.replica, lines);
    }
}

fn seconds(ms: i64) -> f64 {
    ms as f64 / 1_000.0
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::expect;

    fn told(machine: &Machine) -> String {
        let mut lines = Lines::default();
        machine.write_to(&mut lines);
        let text = lines.text();
        text.lines().filter(|line| !line.starts_with('#')).collect::<Vec<_>>().join("\n")
    }

    #[test]
    fn metrics_omit_unknown_values_of_disk_clock_and_certificate() {
        let unknown = Machine {
            is_ready: false,
            disk: None,
            clock: ClockStatus::default(),
            certificate: None,
            heartbeats: HeartbeatCounts::default(),
            read_barriers: 0,
            stands_by: None,
            round_trips: Vec::new(),
            has_short_timers: false,
            replica: ReplicaStatus::default(),
        };
        expect![[r#"
            fd_ready 0
            fd_clock_apart_seconds 0
            fd_raft_heartbeats_total 0
            fd_raft_heartbeats_late_total 0
            fd_raft_read_barriers_total 0
            fd_raft_timers_too_short 0
            fd_replica_undecided 0"#]]
        .assert_eq(&told(&unknown));
        let known = Machine {
            is_ready: true,
            disk: Some(DiskStatus { free_bytes: 1, size_bytes: 100, needed_bytes: 10 }),
            clock: ClockStatus { ahead_ms: Some(-1_500), ..ClockStatus::default() },
            certificate: Some(CertificateStatus { ends_at_ms: 1_893_456_000_000, left_ms: 5 }),
            heartbeats: HeartbeatCounts { sent: 40, late: 2 },
            read_barriers: 7,
            stands_by: None,
            round_trips: vec![(2, 0.07)],
            has_short_timers: true,
            replica: ReplicaStatus::default(),
        };
        expect![[r#"
            fd_ready 1
            fd_disk_free_bytes 1
            fd_disk_size_bytes 100
            fd_disk_needed_bytes 10
            fd_clock_offset_seconds -1.5
            fd_clock_apart_seconds 0
            fd_certificate_end_timestamp_seconds 1893456000
            fd_raft_heartbeats_total 40
            fd_raft_heartbeats_late_total 2
            fd_raft_read_barriers_total 7
            fd_raft_round_trip_seconds{node="2"} 0.07
            fd_raft_timers_too_short 1
            fd_replica_undecided 0"#]]
        .assert_eq(&told(&known));
    }
}
