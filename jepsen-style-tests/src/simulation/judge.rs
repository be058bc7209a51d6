//! Final checks of a simulation. The committed log is applied again to an in-memory city with the
//! same rules, and all answers are compared with the result.
//!
//! Every answer names a log index. A read is correct if it equals the state at this index, byte by
//! byte. The order is correct if a request that was sent after another one was answered does not
//! get a lower index. Both together prove strict serializability for any number of objects.

use super::export;
use super::records::RecordKey;
use super::rpc::{NodeRequest, NodeResponse};
use super::stage::{Op, Stage};
use super::watch::Watch;
use crate::check::{self, Invariant};
use domain::delivery::DeliveryStatus;
use domain::limits::COURIER_CAPACITY;
use domain::script::MemoryCity;
use domain::time::Timestamp;
use domain::{Cursor, Event, Stamp, Verdict};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// Result of applying the log again.
struct ReplayedLog {
    city: MemoryCity,
    /// All events, including those that were deleted from the feed.
    told: Vec<(Cursor, Event)>,
    /// Idempotency key of each log entry and whether its command was accepted, by log index.
    verdicts: BTreeMap<u64, (String, Verdict)>,
    /// Index of the last entry.
    last: u64,
}

/// Runs the final checks of a simulation and records the violations in its shared state.
pub(super) fn judge(stage: &Stage, watch: &Watch, over_ms: i64) {
    let ops = stage.ops().clone();
    let Some(truth) = decide(stage, watch, &ops) else { return };
    answers(stage, &truth, &ops);
    order_in_time(stage, &ops);
    feed(stage, &truth, &ops);
    sums(stage, &truth.city);
    deadlines(stage, &truth.city, over_ms);
    replicas(stage, &truth);
    other_judges(stage, &ops);
}

/// Replays the committed log, and compares the answer of each read with the state at the log index
/// that it reported.
fn decide(stage: &Stage, watch: &Watch, ops: &[Op]) -> Option<ReplayedLog> {
    let mut reads: BTreeMap<u64, Vec<&Op>> = BTreeMap::new();
    for op in ops {
        if let Some((_, NodeResponse::Records(index, _))) = &op.heard {
            reads.entry(*index).or_default().push(op);
        }
    }
    let mut truth = ReplayedLog {
        city: MemoryCity::default(),
        told: Vec::new(),
        verdicts: BTreeMap::new(),
        last: 0,
    };
    let mut expected = None;
    for committed in watch.log() {
        let entry = &committed.entry;
        if expected.is_some_and(|expected| expected != entry.index) {
            stage.complain(format!("the harness has not seen the entries before {}", entry.index));
            return None;
        }
        expected = Some(entry.index + 1);
        if let Some((at_ms, proposal)) = &entry.command {
            truth.next(stage, entry.index, *at_ms, proposal);
        }
        truth.last = entry.index;
        for op in reads.remove(&entry.index).unwrap_or_default() {
            compare(stage, &truth.city, op);
        }
    }
    if let Some((index, _)) = reads.first_key_value() {
        let last = truth.last;
        stage.complain(format!("something was read at {index}, and only {last} was committed"));
    }
    Some(truth)
}

impl ReplayedLog {
    fn next(&mut self, stage: &Stage, index: u64, at_ms: i64, proposal: &domain::Proposal) {
        let stamp = Stamp { index, ..self.city.next_stamp(Timestamp(at_ms)) };
        match domain::apply(&self.city, &stamp, proposal.clone()) {
            Ok(outcome) => {
                self.city.commit(&stamp, &outcome);
                let numbered = (0..).map(|number| Cursor { index, number });
                self.told.extend(numbered.zip(outcome.events.iter().cloned()));
                let asked = proposal.request_id.clone();
                self.verdicts.insert(index, (asked, outcome.verdict));
            }
            Err(error) => stage.complain(format!("entry {index} cannot be decided: {error}")),
        }
    }
}

fn compare(stage: &Stage, city: &MemoryCity, op: &Op) {
    let (NodeRequest::Read(which) | NodeRequest::ReadHere(which)) = &op.question else { return };
    let Some((_, NodeResponse::Records(index, records))) = &op.heard else { return };
    for (which, record) in which.iter().zip(records) {
        if *record != which.by_the_log(city) {
            stage.complain(format!(
                "node {} showed {which:?} at {index} as it was not ({} of process {})",
                op.node, op.f, op.process
            ));
        }
    }
}

/// Checks that acknowledged requests are in the log, rejected ones had no effect, and each
/// idempotency key has one effect and one answer.
fn answers(stage: &Stage, truth: &ReplayedLog, ops: &[Op]) {
    // A refresh token that is reused after the grace period revokes its family. This second effect
    // is correct.
    let renewals = ops.iter().filter(|op| op.f == "refresh");
    let renewals: BTreeSet<&str> = renewals.filter_map(|op| op.idem.as_deref()).collect();
    let mut changed: BTreeMap<&str, u64> = BTreeMap::new();
    let mut proposed: BTreeSet<&str> = BTreeSet::new();
    for (index, (asked, verdict)) in &truth.verdicts {
        proposed.insert(asked);
        let did = matches!(verdict, Verdict::Yes { changed: true, .. });
        let ours = asked.starts_with('w') && did && !renewals.contains(asked.as_str());
        if ours && let Some(first) = changed.insert(asked, *index) {
            stage.complain(format!("{asked} had an effect twice, at {first} and {index}"));
        }
    }
    let mut yes: BTreeMap<&str, u64> = BTreeMap::new();
    let mut open: BTreeMap<&str, bool> = BTreeMap::new();
    for op in ops {
        let Some(name) = op.idem.as_deref() else { continue };
        let refused = matches!(op.heard, Some((_, NodeResponse::NotDone(_))));
        *open.entry(name).or_default() |= !refused;
        let Some((_, NodeResponse::Applied(index, verdict))) = &op.heard else { continue };
        match truth.verdicts.get(index) {
            Some((asked, decided)) if asked == name && decided == verdict => {}
            Some((asked, decided)) if asked == name => stage.complain(format!(
                "{name} at {index} heard {verdict:?}, and the log says {decided:?}"
            )),
            Some((asked, _)) => {
                stage.complain(format!("{name} was acknowledged at {index}, where {asked} is"));
            }
            None => stage.complain(format!("{name} was acknowledged at {index}: it is lost")),
        }
        if let Verdict::Yes { index, .. } = verdict
            && yes.insert(name, *index).is_some_and(|before| before != *index)
            && !renewals.contains(name)
        {
            stage.complain(format!("{name} heard two different yeses"));
        }
    }
    for (name, _) in open.iter().filter(|(_, open)| !**open) {
        if proposed.contains(name) {
            stage.complain(format!("{name} was refused as not proposed, and it is in the log"));
        }
    }
}

/// Checks that no request gets a lower log index than one that was answered before it was sent.
fn order_in_time(stage: &Stage, ops: &[Op]) {
    // All answers as (time of answer, index), and all requests as (time of request, index, whether
    // the index must be higher, request).
    let mut answered: Vec<(Duration, u64)> = Vec::new();
    let mut asked: Vec<(Duration, u64, bool, &Op)> = Vec::new();
    for op in ops {
        match (&op.question, &op.heard) {
            (NodeRequest::Propose(_), Some((at, NodeResponse::Applied(index, _)))) => {
                answered.push((*at, *index));
                asked.push((op.asked, *index, true, op));
            }
            (NodeRequest::Read(_), Some((at, NodeResponse::Records(index, _)))) => {
                answered.push((*at, *index));
                asked.push((op.asked, *index, false, op));
            }
            _ => {}
        }
    }
    answered.sort_unstable();
    asked.sort_by_key(|(at, ..)| *at);
    let (mut newest, mut known) = (0, answered.iter().peekable());
    for (at, index, newer, op) in asked {
        while let Some((_, index)) = known.next_if(|(answered, _)| *answered < at) {
            newest = newest.max(*index);
        }
        if index < newest || newer && index == newest {
            stage.complain(format!(
                "stale: {} of process {} at node {} got {index}, and {newest} was known before",
                op.f, op.process, op.node
            ));
        }
    }
}

/// Checks that each page read from the event feed contains exactly the events between its start and
/// end cursors.
fn feed(stage: &Stage, truth: &ReplayedLog, ops: &[Op]) {
    for op in ops {
        let (NodeRequest::Feed(after), Some((_, answer))) = (&op.question, &op.heard) else {
            continue;
        };
        let NodeResponse::Feed(events, until) = answer else { continue };
        let told = truth.told.iter().filter(|(at, _)| at > after && at <= until);
        if !told.eq(events.iter()) {
            stage.complain(format!(
                "node {} told another story between {after} and {until}",
                op.node
            ));
        }
    }
}

/// Checks sums: the ledger balances, portions are accounted for, and no courier exceeds their
/// limit.
fn sums(stage: &Stage, city: &MemoryCity) {
    let sum: i64 = city.balances.values().map(|balance| balance.amount.0).sum();
    if sum != 0 {
        stage.complain(format!("the books are {sum} apart"));
    }
    for stock in city.stocks.values() {
        let held = i64::from(stock.free) + i64::from(stock.reserved);
        let sold = i64::try_from(stock.sold).unwrap_or(i64::MAX);
        if stock.added != held + sold {
            stage.complain(format!("portions do not add up: {stock:?}"));
        }
    }
    for payment in city.payments.values() {
        if payment.refunded > payment.amount || payment.to_capture > payment.amount {
            stage.complain(format!("more than there was: {payment:?}"));
        }
    }
    let mut carried: BTreeMap<_, u32> = BTreeMap::new();
    for delivery in city.deliveries.values() {
        match delivery.status {
            DeliveryStatus::Assigned { courier_id }
            | DeliveryStatus::AtStore { courier_id }
            | DeliveryStatus::PickedUp { courier_id }
            | DeliveryStatus::AtDoor { courier_id } => {
                *carried.entry(courier_id).or_default() += 1;
            }
            DeliveryStatus::Waiting
            | DeliveryStatus::Unassigned
            | DeliveryStatus::Offering { .. }
            | DeliveryStatus::Delivered { .. }
            | DeliveryStatus::Failed { .. }
            | DeliveryStatus::Returning { .. }
            | DeliveryStatus::Returned { .. }
            | DeliveryStatus::Disposed { .. }
            | DeliveryStatus::Cancelled
            | DeliveryStatus::Lost { .. } => {}
        }
    }
    if let Some((courier, count)) = carried.iter().find(|(_, count)| **count > COURIER_CAPACITY) {
        stage.complain(format!("{courier} carries {count} orders"));
    }
}

/// Checks that all timers that expired well before the end have fired. Their records are deleted
/// then.
fn deadlines(stage: &Stage, city: &MemoryCity, over_ms: i64) {
    let late = super::LATE.as_millis().try_into().unwrap_or(i64::MAX) * stage.plan.clock_rate;
    if let Some(first) = city.deadlines.first()
        && first.due_at.0 + late < over_ms
    {
        stage.complain(format!("{first:?} was due and was never fired"));
    }
}

/// Checks the run again with the black-box checks, which use no log indices. They must reach the
/// same verdict.
fn other_judges(stage: &Stage, ops: &[Op]) {
    let findings = check::judge(&export::history(&stage.plan, ops));
    let bad = findings.iter().filter(|finding| finding.invariant == Invariant::I2);
    for finding in bad.filter(|finding| !finding.passes()) {
        stage.complain(finding.to_string());
    }
}

/// Checks that every running node has the state of the log, and that all nodes store equal data.
fn replicas(stage: &Stage, truth: &ReplayedLog) {
    let all = RecordKey::all(&truth.city);
    let mut whole = None;
    for (id, node) in stage.living().iter() {
        if node.city.applied() != truth.last {
            continue; // it has left the city
        }
        let view = node.reader.view();
        match view.fingerprint() {
            Ok(hash) if *whole.get_or_insert(hash) == hash => {}
            Ok(_) => stage.complain(format!("node {id} keeps something else than the others")),
            Err(error) => stage.complain(format!("node {id} cannot read: {error}")),
        }
        for which in &all {
            match which.of(&view) {
                Ok(record) if record == which.by_the_log(&truth.city) => {}
                Ok(_) => stage.complain(format!("node {id} has another {which:?} than the log")),
                Err(error) => stage.complain(format!("node {id} cannot read: {error}")),
            }
        }
    }
}
