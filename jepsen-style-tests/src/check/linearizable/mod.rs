//! Checks I2: each register is linearizable. A history is linearizable if each of its objects is.
//! Counter-examples are shortened as far as they stay valid.

mod register;
pub(crate) mod search;

use super::ParsedHistory;
use super::operations::Operation;
use super::verdict::{Example, Verdict};
use register::{Register, RegisterStep, ValueInterner, needed};
use search::{STEPS, SearchResult, TimedCall, search};
use std::collections::BTreeMap;
use std::fmt::Write as _;

/// Maximum number of operations on one key for which a verdict is found in time. Workloads then use
/// another key.
pub const OPERATIONS_PER_KEY: usize = 2_000;
/// Maximum number of operations with an unknown result on one key for which the linearizability
/// search still ends in time.
pub const UNKNOWN_PER_KEY: usize = 30;
/// Search steps for shortening a counter-example.
const SHRINK_STEPS: u64 = 20 * STEPS;

pub(super) fn verdict(case: &ParsedHistory<'_>) -> Verdict {
    let mut keys: BTreeMap<&str, Vec<&Operation<'_>>> = BTreeMap::new();
    for one in case.operations.iter().filter(|one| matches!(one.f(), "read" | "write" | "cas")) {
        keys.entry(one.key().unwrap_or_default()).or_default().push(one);
    }
    let mut verdict = Verdict::not_checked("there are no registers: read, write, cas");
    for (key, operations) in keys {
        verdict = verdict.and(one_key(key, &operations));
    }
    verdict
}

fn one_key(key: &str, operations: &[&Operation<'_>]) -> Verdict {
    let mut contents = ValueInterner::default();
    let (mut calls, mut from) = (Vec::new(), Vec::new());
    for one in operations {
        match contents.call(one) {
            Ok(None) => {}
            Ok(Some(call)) => {
                calls.push(call);
                from.push(*one);
            }
            Err(why) => return Verdict::invalid(vec![Example::at(why, one.lines())]),
        }
    }
    match judge(&calls, STEPS) {
        SearchResult::Order => Verdict::Valid { checked: calls.len() as u64 },
        SearchResult::TooLong => {
            let unknown = calls.iter().filter(|call| call.answered.is_none()).count();
            let why = format!(
                "key {key}: no verdict after {STEPS} steps, with {} operations of which {unknown} \
                 are unknown (up to {OPERATIONS_PER_KEY} and {UNKNOWN_PER_KEY} are well decided)",
                calls.len()
            );
            Verdict::Undecided { why }
        }
        SearchResult::Nothing => {
            let kept = shrunk(&calls);
            Verdict::invalid(vec![shown(key, &kept, &from)])
        }
    }
}

fn judge(calls: &[TimedCall<RegisterStep>], steps: u64) -> SearchResult {
    let needed = needed(calls);
    let calls: Vec<_> = calls
        .iter()
        .zip(needed)
        .filter(|(_, needed)| *needed)
        .map(|(call, _)| call.clone())
        .collect();
    search(&Register, &calls, steps)
}

/// Shrinks a history that is not linearizable to a small counter-example. Returns the index of each
/// remaining call, and whether its answer matters.
///
/// Shortens only by steps that keep a valid history valid: it removes reads and treats changes as
/// unknown. The remaining calls are therefore a real violation.
fn shrunk(calls: &[TimedCall<RegisterStep>]) -> Vec<(usize, bool)> {
    let until = first_bad(calls);
    let mut kept: Vec<(usize, TimedCall<RegisterStep>)> = calls
        .iter()
        .enumerate()
        .filter(|(_, call)| call.asked <= until)
        .map(|(place, call)| {
            let answered = call.answered.filter(|answered| *answered <= until);
            (place, TimedCall { answered, ..call.clone() })
        })
        .filter(|(_, call)| call.answered.is_some() || !matches!(call.step, RegisterStep::Read(_)))
        .collect();
    kept = without_unseen(kept);
    let mut steps = SHRINK_STEPS;
    let mut size = kept.len().div_ceil(2);
    while size > 0 {
        let mut begin = 0;
        while begin < kept.len() && steps > 0 {
            let end = (begin + size).min(kept.len());
            let fewer = relaxed(&kept, begin, end);
            let calls: Vec<_> = fewer.iter().map(|(_, call)| call.clone()).collect();
            steps = steps.saturating_sub(1 + calls.len() as u64);
            if same(&kept, &fewer) || judge(&calls, STEPS / 10) != SearchResult::Nothing {
                begin = end;
            } else {
                begin += fewer.len() + (end - begin) - kept.len();
                kept = fewer;
            }
        }
        kept = without_unseen(kept);
        size /= 2;
    }
    kept.into_iter().map(|(place, call)| (place, call.answered.is_some())).collect()
}

/// Removes writes with an unknown result that are not needed to explain any observed value.
fn without_unseen(
    kept: Vec<(usize, TimedCall<RegisterStep>)>,
) -> Vec<(usize, TimedCall<RegisterStep>)> {
    let calls: Vec<_> = kept.iter().map(|(_, call)| call.clone()).collect();
    let needed = needed(&calls).into_iter();
    kept.into_iter().zip(needed).filter(|(_, needed)| *needed).map(|(one, _)| one).collect()
}

/// Weakens a history: removes the reads in this range of calls, and treats the results of its
/// writes as unknown.
fn relaxed(
    calls: &[(usize, TimedCall<RegisterStep>)],
    begin: usize,
    end: usize,
) -> Vec<(usize, TimedCall<RegisterStep>)> {
    let mut fewer = calls[..begin].to_vec();
    for (place, call) in &calls[begin..end] {
        match call.step {
            RegisterStep::Read(_) => {}
            RegisterStep::Write(_) | RegisterStep::Cas(..) => {
                fewer.push((*place, TimedCall { answered: None, ..call.clone() }));
            }
        }
    }
    fewer.extend_from_slice(&calls[end..]);
    fewer
}

fn same(
    one: &[(usize, TimedCall<RegisterStep>)],
    other: &[(usize, TimedCall<RegisterStep>)],
) -> bool {
    let key = |(place, call): &(usize, TimedCall<RegisterStep>)| (*place, call.answered);
    one.iter().map(key).eq(other.iter().map(key))
}

/// Finds the earliest answer that makes the history non-linearizable, and returns its position in
/// the history.
fn first_bad(calls: &[TimedCall<RegisterStep>]) -> usize {
    let mut answers: Vec<usize> = calls.iter().filter_map(|call| call.answered).collect();
    answers.sort_unstable();
    let bad = |until: &usize| {
        let cut = calls.iter().filter(|call| call.asked <= *until).map(|call| {
            let answered = call.answered.filter(|answered| answered <= until);
            TimedCall { answered, ..call.clone() }
        });
        judge(&cut.collect::<Vec<_>>(), STEPS) == SearchResult::Nothing
    };
    let good = answers.partition_point(|until| !bad(until));
    answers.get(good).copied().unwrap_or(usize::MAX)
}

fn shown(key: &str, kept: &[(usize, bool)], from: &[&Operation<'_>]) -> Example {
    let mut what = format!("key {key}: no order explains these");
    let mut lines = Vec::new();
    for (place, matters) in kept {
        let one = from[*place];
        lines.extend(one.lines());
        let asked = one.asked;
        let _ = write!(what, "\n{:>10.3} s  process {} ", seconds(asked.t), asked.p);
        if let Some(node) = asked.node {
            let _ = write!(what, "at node {node} ");
        }
        match one.f() {
            "read" => {
                let seen = one.answer().cloned().unwrap_or_default();
                let _ = write!(what, "read {seen}");
            }
            f => {
                let _ = write!(what, "{f} {}", asked.value);
            }
        }
        match one.heard.filter(|_| *matters) {
            Some(heard) => {
                let _ = write!(what, ", answered at {:.3} s", seconds(heard.t));
            }
            None => what.push_str(", at some moment after that"),
        }
    }
    lines.sort_unstable();
    lines.dedup();
    Example::at(what, lines)
}

fn seconds(nanoseconds: u64) -> f64 {
    std::time::Duration::from_nanos(nanoseconds).as_secs_f64()
}

#[cfg(test)]
mod tests;
