//! Checks a part of I5: a change of the door that races with pickup or delivery has one outcome,
//! which the customer, the courier and the desk all see.

use super::ParsedHistory;
use super::linearizable::search::{Model, STEPS, SearchResult, TimedCall, search};
use super::operations::{Operation, OperationResult};
use super::verdict::{Example, Verdict};
use serde_json::Value;
use std::collections::BTreeMap;

/// Model of an order's door, which is named by its note.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
struct DoorModel {
    note: Option<String>,
    is_picked_up: bool,
    is_delivered: bool,
}

#[derive(Clone)]
enum DoorStep {
    Change { note: Option<String>, is_far: bool },
    Read(Option<String>),
    PickUp,
    Deliver,
}

impl Model for DoorModel {
    type State = Self;
    type Step = DoorStep;

    fn initial(&self) -> Self {
        self.clone()
    }

    fn step(&self, door: &Self, step: &DoorStep) -> Option<Self> {
        let door = door.clone();
        match step {
            DoorStep::Change { note, is_far } => {
                let is_late = door.is_delivered || (*is_far && door.is_picked_up);
                (!is_late).then(|| Self { note: note.clone(), ..door })
            }
            DoorStep::Read(note) => (*note == door.note).then_some(door),
            DoorStep::PickUp => Some(Self { is_picked_up: true, ..door }),
            DoorStep::Deliver => Some(Self { is_delivered: true, ..door }),
        }
    }
}

/// Lists the steps of an operation, each with its order.
fn steps<'a>(one: &Operation<'a>) -> Vec<(&'a str, DoorStep)> {
    let (note, asked) = (|of: &Value| of["door"].as_str().map(str::to_owned), &one.asked.value);
    let step = match (one.f(), one.answer()) {
        _ if one.outcome == OperationResult::Rejected => return Vec::new(),
        ("change", _) => DoorStep::Change { note: note(asked), is_far: asked["far"] == true },
        ("door_read", Some(seen)) => DoorStep::Read(note(seen)),
        ("pick_up", Some(_)) => DoorStep::PickUp,
        ("deliver", Some(_)) => DoorStep::Deliver,
        ("look", Some(Value::Array(rows))) => {
            let carried = rows.iter().filter(|row| row["state"] == "picked_up");
            return carried
                .filter_map(|row| Some((row["order"].as_str()?, DoorStep::Read(note(row)))))
                .collect();
        }
        _ => return Vec::new(),
    };
    vec![(one.key().unwrap_or_default(), step)]
}

pub(super) fn verdict(case: &ParsedHistory<'_>) -> Verdict {
    let mut orders = BTreeMap::<_, (Vec<_>, Vec<_>)>::new();
    for one in &case.operations {
        for (order, step) in steps(one) {
            let (calls, lines) = orders.entry(order).or_default();
            calls.push(TimedCall {
                step,
                asked: one.call,
                answered: one.is_ok().then_some(one.done),
            });
            lines.extend(one.lines());
        }
    }
    let names_door =
        |it: &TimedCall<_>| matches!(it.step, DoorStep::Change { .. } | DoorStep::Read(Some(_)));
    orders.retain(|_, (calls, _)| calls.iter().any(names_door));
    let verdicts = orders.into_iter().map(|(order, (calls, lines))| {
        match search(&DoorModel::default(), &calls, STEPS) {
            SearchResult::Order => Verdict::Valid { checked: calls.len() as u64 },
            SearchResult::TooLong => {
                Verdict::Undecided { why: format!("{order}: no verdict after {STEPS} steps") }
            }
            SearchResult::Nothing => Verdict::invalid(vec![Example::at(
                format!("{order}: its parties saw different doors, or a late change"),
                lines,
            )]),
        }
    });
    verdicts.fold(Verdict::not_checked("no door was changed"), Verdict::and)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::testing::history;

    #[test]
    fn change_has_one_outcome_and_none_after_the_step_that_forbids_it() {
        let is_valid = |text: &str| {
            let text = text
                .replace("; ", "\n")
                .replace("FAR", r#"{"door": "b", "far": true}"#)
                .replace("NEW", r#"{"door": "b"}"#);
            matches!(verdict(&ParsedHistory::open(&history(&text)).unwrap()), Verdict::Valid { .. })
        };
        let read = "3 invoke door_read o; 3 ok door_read o NEW";
        let old = r#"4 invoke look c; 4 ok look c [{"order": "o", "state": "picked_up"}]"#;
        for (step, change) in [("pick_up", "FAR"), ("deliver", "NEW")] {
            let step = format!("1 invoke {step} o; 1 ok {step} o");
            let change = format!("2 invoke change o {change}");
            assert!(is_valid(&format!("{change}; {step}; 2 ok change o; {read}")));
            assert!(is_valid(&format!("{change}; {step}; 2 unknown change o; {old}")));
            assert!(!is_valid(&format!("{step}; {change}; 2 ok change o")));
            assert!(!is_valid(&format!("{change}; {step}; 2 rejected change o; {read}")));
            assert!(!is_valid(&format!("{change}; {step}; 2 unknown change o; {old}; {read}")));
        }
    }
}
