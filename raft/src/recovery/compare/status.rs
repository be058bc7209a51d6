//! Results of comparing this replica with the others, for operators and metrics.

use std::fmt;

/// Results of comparing this replica with those of the voters.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReplicaStatus {
    /// Index of the newest log entry for which a majority computed the same result as this node.
    /// `None` until one is compared.
    pub decisions_confirmed: Option<u64>,
    /// Time at which a majority last had the same data as this node, in milliseconds since 1970.
    /// `None` until the first comparison after the start.
    pub data_confirmed_ms: Option<i64>,
    /// A difference between this replica and others in which neither side has a majority. `None` if
    /// there is none.
    pub undecided: Option<Difference>,
    /// Time of the last difference after which this node's state was replaced, in milliseconds
    /// since 1970. `None` if there was none.
    pub repaired_ms: Option<i64>,
    /// Whether the wrong state that the last repair replaced is still kept in the data folder, for
    /// analysis.
    pub has_evidence: bool,
}

impl ReplicaStatus {
    /// Returns the problems that an operator should look into, each with its solution.
    pub fn warnings(&self) -> Vec<String> {
        let repaired = self.has_evidence.then(|| {
            "this node differed from the others, and its data was replaced by theirs: check its \
             memory and disk, report it to the developers, and move the folder `evidence` out of \
             node.data_dir"
                .to_owned()
        });
        self.undecided.iter().map(Difference::to_string).chain(repaired).collect()
    }
}

/// Part of a replica that is compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    /// Verdict, records and events of the log entry with this index.
    Decision(u64),
    /// All data after the log entry with this index.
    Data(u64),
}

impl Subject {
    /// Whether equal checksums for this decision or data show that an earlier difference about
    /// `other` no longer exists.
    pub(super) fn settles(self, other: Self) -> bool {
        match (self, other) {
            (Self::Data(own), Self::Data(index) | Self::Decision(index)) => own >= index,
            (Self::Decision(_), _) => self == other,
        }
    }
}

impl fmt::Display for Subject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Decision(index) => write!(f, "the decision of log entry {index}"),
            Self::Data(index) => write!(f, "the data after log entry {index}"),
        }
    }
}

/// A decision or data in which this node differs from other voters, with their ids.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The decision or data that differs.
    pub subject: Subject,
    /// Ids of the voters whose checksum differs from this node's.
    pub nodes: Vec<u64>,
}

impl fmt::Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { subject, nodes } = self;
        write!(
            f,
            "this node differs from the nodes {nodes:?} in {subject}, and no majority agrees with \
             either side: start all nodes, then run `fdctl node hash`"
        )
    }
}

#[cfg(test)]
mod tests {
    use super::Subject::{Data, Decision};

    #[test]
    fn replica_difference_is_cleared_by_equal_checksums_of_the_same_entry_or_of_later_data() {
        assert!(Decision(5).settles(Decision(5)));
        assert!(Data(5).settles(Data(5)) && Data(6).settles(Decision(5)));
        assert!(!Decision(6).settles(Decision(5)) && !Decision(6).settles(Data(5)));
        assert!(!Data(4).settles(Decision(5)));
    }
}
