//! Combines the nemesis lines of a history into faults with begin and end, and measures how long
//! the cluster acknowledged no write meanwhile.

use super::operations::Operation;
use super::revocations::USE_ABROAD;
use crate::history::HistoryLine;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeSet;
use std::time::Duration;

/// A fault from begin to end.
#[derive(Clone, Debug, PartialEq)]
pub struct FaultSpan<'a> {
    /// Name of the fault, such as `cut`.
    pub name: &'a str,
    /// Details recorded by the nemesis.
    pub note: Note,
    /// Index of its first line in the history.
    pub began: usize,
    /// Index of its last line, or past the end of the history if it never ended.
    pub ended: usize,
    /// Begin in nanoseconds since the start of the run.
    pub from: u64,
    /// End in nanoseconds since the start of the run, after recovery.
    pub to: u64,
    /// Time until which the fault was certainly active, in nanoseconds. Nodes recover after it.
    pub lasted: u64,
    /// Evidence that the fault had an effect.
    pub observed: &'a Value,
}

/// Details of a fault, recorded in the value of its nemesis lines.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub struct Note {
    /// Number of the fault in the plan.
    pub fault: u64,
    /// `begin` or `end`.
    pub phase: String,
    /// Affected nodes.
    pub nodes: Vec<u64>,
    /// Whether a majority can work during the fault.
    pub quorum: bool,
    /// Symmetry class of the pattern of cut links. `None` if the fault is not a network cut.
    pub class: Option<u8>,
    /// Leader when the fault began. `None` if unknown.
    pub leader: Option<u64>,
    /// Number of the city that is down or cut off. `None` for other faults.
    pub city: Option<u16>,
    /// Nanoseconds that it took to cause the fault. It may have had an effect that long before its
    /// first line.
    pub setup_ns: u64,
}

/// All faults, in the order in which they began.
///
/// # Errors
/// The number of a line that cannot be parsed or that ends a fault which never began.
pub fn spans(lines: &[HistoryLine]) -> Result<Vec<FaultSpan<'_>>, u64> {
    let last = lines.last().map_or(0, |line| line.t);
    let mut spans: Vec<FaultSpan<'_>> = Vec::new();
    for (place, line) in lines.iter().enumerate().filter(|(_, line)| line.is_nemesis()) {
        let note = Note::deserialize(&line.value).map_err(|_| line.i)?;
        match note.phase.as_str() {
            "begin" => spans.push(FaultSpan {
                name: &line.f,
                note,
                began: place,
                ended: usize::MAX,
                from: line.t,
                to: last,
                lasted: last,
                observed: &Value::Null,
            }),
            "end" => {
                let open = |span: &&mut FaultSpan<'_>| {
                    let same = span.name == line.f && span.note.fault == note.fault;
                    span.ended == usize::MAX && same
                };
                let span = spans.iter_mut().find(open).ok_or(line.i)?;
                (span.ended, span.to, span.observed) = (place, line.t, &line.observed);
                span.lasted = span.lasted.min(line.t);
            }
            "mending" => {
                let open = |span: &&mut FaultSpan<'_>| {
                    span.ended == usize::MAX && span.note.fault == note.fault
                };
                spans.iter_mut().find(open).ok_or(line.i)?.lasted = line.t;
            }
            // A note without a change.
            _ => {}
        }
    }
    Ok(spans)
}

/// The longest time without an acknowledged write during a fault.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Gap {
    /// Name of the fault.
    pub fault: String,
    /// Number of the fault in the plan.
    pub number: u64,
    /// Affected nodes.
    pub nodes: Vec<u64>,
    /// Whether a majority could work.
    pub quorum: bool,
    /// Symmetry class of the pattern of cut links. `None` if the fault is not a network cut.
    pub class: Option<u8>,
    /// Leader when the fault began. `None` if unknown.
    pub leader: Option<u64>,
    /// Begin of the fault in nanoseconds since the start of the run.
    pub from: u64,
    /// End of the fault in nanoseconds since the start of the run.
    pub to: u64,
    /// Longest time without an acknowledged write in milliseconds, counted up to the first one
    /// after the fault.
    pub longest_ms: u64,
    /// Writes acknowledged during the fault.
    pub acknowledged: u64,
    /// Number of elections that clients could see. Counts the distinct Raft terms in the answers
    /// during the fault and in the first answer after it, minus one.
    pub terms: u64,
}

/// Operations that never change state.
const READS: [&str; 7] = ["read", "door_read", "stock_read", "search", "look", "event", USE_ABROAD];

/// Whether an operation only reads. A read does not prove that a majority can write.
pub fn is_read(asked: &HistoryLine) -> bool {
    match asked.f.as_str() {
        // A session token is used to read or to write.
        "use" => asked.value["write"] != true,
        "txn" => {
            let steps = asked.value.as_array();
            steps.is_some_and(|steps| steps.iter().all(|step| step[0] == "r"))
        }
        f => READS.contains(&f),
    }
}

/// Longest time without an acknowledged write during each fault. Requests sent before the fault do
/// not count.
pub fn gaps(spans: &[FaultSpan<'_>], operations: &[Operation<'_>]) -> Vec<Gap> {
    let mut yes: Vec<(u64, &Operation<'_>)> = operations
        .iter()
        .filter(|one| one.is_ok() && !is_read(one.asked))
        .filter_map(|one| Some((one.heard?.t, one)))
        .collect();
    yes.sort_by_key(|(t, _)| *t);
    let gap = |span: &FaultSpan<'_>| {
        let (mut longest, mut acknowledged, mut before) = (0, 0, span.from);
        let mut terms = BTreeSet::new();
        let first = yes.partition_point(|(t, _)| *t < span.from);
        for (t, one) in &yes[first..] {
            if one.asked.t < span.from {
                continue;
            }
            longest = longest.max(t - before);
            terms.extend(one.heard.and_then(|line| line.term));
            before = *t;
            if *t > span.to {
                break;
            }
            acknowledged += 1;
        }
        // No write succeeded before the end of the history.
        if before <= span.to {
            longest = longest.max(span.to - before);
        }
        Gap {
            fault: span.name.to_owned(),
            number: span.note.fault,
            nodes: span.note.nodes.clone(),
            quorum: span.note.quorum,
            class: span.note.class,
            leader: span.note.leader,
            from: span.from,
            to: span.to,
            longest_ms: u64::try_from(Duration::from_nanos(longest).as_millis())
                .unwrap_or(u64::MAX),
            acknowledged,
            terms: (terms.len() as u64).saturating_sub(1),
        }
    };
    spans.iter().map(gap).collect()
}

/// Whether the evidence of a fault is not empty: a number above zero, a text or a `true`.
pub fn is_observed(observed: &Value) -> bool {
    match observed {
        Value::Null => false,
        Value::Bool(yes) => *yes,
        Value::Number(number) => number.as_f64().is_some_and(|number| number > 0.0),
        Value::String(text) => !text.is_empty(),
        Value::Array(items) => items.iter().any(is_observed),
        Value::Object(members) => members.values().any(is_observed),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::operations::operations;
    use crate::check::testing::lines;

    #[test]
    fn write_outage_ends_with_the_first_successful_write_sent_after_the_fault_began() {
        let lines = lines(
            r#"
            0ms   1 invoke write x 1
            5ms   begin cut {"fault": 1, "nodes": [3], "quorum": true, "class": 9}
            9ms   1 ok write x 1
            10ms  1 invoke read x
            11ms  1 ok read x 1
            12ms  1 invoke write x 2
            40ms  1 ok write x 2
            60ms  end cut {"fault": 1} {"observed": {"dropped": 3}}
            61ms  1 invoke write x 3
            95ms  1 ok write x 3
            "#,
        );
        let spans = spans(&lines).unwrap();
        let gap = &gaps(&spans, &operations(&lines).unwrap())[0];
        assert_eq!((gap.longest_ms, gap.acknowledged, gap.class), (55, 1, Some(9)));
        assert!(is_observed(spans[0].observed));
    }

    #[test]
    fn operations_that_change_no_state_are_classified_as_reads() {
        let reads = |row: &str| is_read(&lines(row)[0]);
        for row in ["read x", "stock_read d", "search", "look c", "use u {\"write\": false}"] {
            assert!(reads(&format!("1 invoke {row}")), "{row}");
        }
        assert!(reads(r#"1 invoke txn - [["r", 1, null], ["r", 2, null]]"#));
        assert!(!reads(r#"1 invoke txn - [["r", 1, null], ["append", 2, 3]]"#));
        // The name of the kitchen's operation `ready` also begins with "read".
        for row in ["ready o", "write x 1", "place", "refresh", "use u {\"write\": true}"] {
            assert!(!reads(&format!("1 invoke {row}")), "{row}");
        }
    }

    #[test]
    fn fault_that_ends_without_a_begin_is_reported() {
        let lines = lines(r#"end kill {"fault": 1}"#);
        assert_eq!(spans(&lines), Err(0));
        assert!(!is_observed(&serde_json::json!({"dropped": 0, "why": "", "nodes": []})));
    }
}
