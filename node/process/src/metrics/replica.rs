//! Metrics of the comparison of this node's replica with the others.

use api::metrics::Lines;
use raft::ReplicaStatus;

/// Writes the metrics of the comparison of replicas. A metric is left out until it has a value.
pub(super) fn tell(replica: &ReplicaStatus, lines: &mut Lines) {
    let help = "1 if this node differs from another one, and no majority agrees with either";
    lines.gauge("fd_replica_undecided", help, u8::from(replica.undecided.is_some()));
    if let Some(index) = replica.decisions_confirmed {
        let help = "Last log entry that a majority is known to have decided like this node";
        lines.gauge("fd_replica_confirmed_index", help, index);
    }
    if let Some(at_ms) = replica.data_confirmed_ms {
        let help = "Time at which a majority last had the data of this node, in seconds since 1970";
        lines.gauge("fd_replica_confirmed_timestamp_seconds", help, at_ms / 1_000);
    }
    if let Some(at_ms) = replica.repaired_ms {
        let help = "Time at which this node's data was last found wrong, in seconds since 1970";
        lines.gauge("fd_replica_repaired_timestamp_seconds", help, at_ms / 1_000);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raft::{Difference, Subject};

    fn told(replica: &ReplicaStatus) -> String {
        let mut lines = Lines::default();
        tell(replica, &mut lines);
        let text = lines.text();
        text.lines().filter(|line| !line.starts_with('#')).collect::<Vec<_>>().join("\n")
    }

    #[test]
    fn metrics_about_agreement_between_replicas_appear_only_once_they_have_a_value() {
        assert_eq!(told(&ReplicaStatus::default()), "fd_replica_undecided 0");
        let replica = ReplicaStatus {
            decisions_confirmed: Some(70),
            data_confirmed_ms: Some(9_000),
            undecided: Some(Difference { subject: Subject::Decision(71), nodes: vec![2] }),
            repaired_ms: Some(4_000),
            has_evidence: true,
        };
        expect_test::expect![[r#"
            fd_replica_undecided 1
            fd_replica_confirmed_index 70
            fd_replica_confirmed_timestamp_seconds 9
            fd_replica_repaired_timestamp_seconds 4"#]]
        .assert_eq(&told(&replica));
    }
}
