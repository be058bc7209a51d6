//! Checks of a history: pure functions that return violations, one file for each invariant.
//!
//! [`judge`] checks each invariant, [`coverage`] checks the run itself. Both use only the history.
//! Old histories can therefore be checked again, and the simulation uses the same checks.

pub mod acknowledged;
mod bank;
pub mod charges;
mod couriers;
mod coverage;
mod cycles;
mod disk_faults;
mod doors;
mod edges;
pub mod faults;
pub mod feed;
mod feeds;
#[cfg(test)]
mod goldens;
pub mod independence;
mod keys;
pub mod ledger;
pub mod linearizable;
mod liveness;
pub mod notifications;
pub mod operations;
pub mod payouts;
pub mod replicas;
pub mod revocations;
mod search_results;
mod sessions;
mod stock;
#[cfg(test)]
pub(crate) mod testing;
mod timers;
mod verdict;

pub use faults::{Gap, is_read};
pub use verdict::{EXAMPLES, Example, Finding, Invariant, Verdict};

use crate::evidence::Evidence;
use crate::history::{History, HistoryLine, Phase};
use faults::FaultSpan;
use operations::Operation;

/// A history, parsed once for all checks.
#[derive(Debug)]
struct ParsedHistory<'a> {
    lines: &'a [HistoryLine],
    operations: Vec<Operation<'a>>,
    spans: Vec<FaultSpan<'a>>,
    evidence: Vec<EvidenceLine<'a>>,
}

/// A piece of evidence.
#[derive(Debug)]
struct EvidenceLine<'a> {
    /// History line that contains the evidence.
    line: &'a HistoryLine,
    /// Index of the line in the history.
    place: usize,
    /// Node that returned it. `None` if it belongs to no node.
    node: Option<u64>,
    /// Data that was read for the checks, such as orders or events.
    evidence: Evidence,
    /// Whether it was collected after all faults had ended.
    at_rest: bool,
}

impl<'a> ParsedHistory<'a> {
    /// Parses a history into operations, faults and evidence.
    ///
    /// # Errors
    /// The line that cannot be parsed. This is a bug in the test harness.
    fn open(history: &'a History) -> Result<Self, Example> {
        let lines = &history.lines;
        let operations = operations::operations(lines)
            .map_err(|malformed| Example::at(malformed.why, [malformed.line]))?;
        let spans = faults::spans(lines).map_err(|line| {
            Example::at("this fault has no beginning, or its value is no fault's", [line])
        })?;
        // Histories without phases have evidence only from the end.
        let rests = history.began(Phase::Evidence).unwrap_or(0);
        let evidence = lines.iter().enumerate().filter_map(|(place, line)| {
            let evidence = Evidence::of(line)?;
            Some(EvidenceLine { line, place, node: line.node, evidence, at_rest: place >= rests })
        });
        let evidence = evidence.collect();
        Ok(Self { lines, operations, spans, evidence })
    }
}

/// Checks all invariants.
pub fn judge(history: &History) -> Vec<Finding> {
    let promises = Invariant::ALL.iter().filter(|one| **one != Invariant::Coverage);
    match ParsedHistory::open(history) {
        Ok(case) => promises.map(|one| Finding::new(*one, verdict(*one, &case))).collect(),
        Err(malformed) => {
            let why = format!("the history makes no sense: {}", malformed.what);
            let undecided = || Verdict::Undecided { why: why.clone() };
            promises.map(|one| Finding::new(*one, undecided())).collect()
        }
    }
}

/// Checks that the run tested what it should. A run that did not is invalid, whatever [`judge`]
/// says.
pub fn coverage(history: &History) -> Finding {
    let verdict = match ParsedHistory::open(history) {
        Ok(case) => coverage::verdict(history, &case),
        Err(malformed) => Verdict::invalid(vec![malformed]),
    };
    Finding::new(Invariant::Coverage, verdict)
}

/// Time without acknowledged writes during each fault. Empty if the history cannot be parsed.
pub fn gaps(history: &History) -> Vec<Gap> {
    let case = ParsedHistory::open(history);
    case.map(|case| faults::gaps(&case.spans, &case.operations)).unwrap_or_default()
}

fn verdict(promise: Invariant, case: &ParsedHistory<'_>) -> Verdict {
    match promise {
        Invariant::I1 => acknowledged::verdict(case),
        Invariant::I2 => linearizable::verdict(case),
        Invariant::I3 => cycles::verdict(case),
        Invariant::I4 => edges::verdict(case),
        Invariant::I5 => couriers::verdict(case).and(doors::verdict(case)),
        Invariant::I6 => bank::verdict(case),
        Invariant::I7 => keys::verdict(case),
        Invariant::I8 => stock::verdict(case),
        Invariant::I9 => sessions::verdict(case),
        Invariant::I10 => feeds::verdict(case),
        Invariant::I11 => search_results::verdict(case),
        Invariant::I12 => replicas::verdict(case),
        Invariant::I13 => timers::verdict(case),
        Invariant::I14 => liveness::verdict(case),
        Invariant::I15 => disk_faults::verdict(case),
        Invariant::I16 => Verdict::not_checked("no workload searches the disks: node's tests do"),
        Invariant::I17 => Verdict::not_checked("no workload tries limits yet"),
        Invariant::I18 => independence::verdict(case),
        Invariant::I19 => revocations::verdict(case),
        // Unreachable: [`judge`] leaves out this invariant, since [`coverage`] checks the run
        // itself.
        Invariant::Coverage => Verdict::not_checked("the run itself is judged by coverage"),
    }
}
