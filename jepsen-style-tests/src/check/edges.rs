//! Checks I4: orders, deliveries and payments make only allowed transitions. Transitions come from
//! the feed, or from the timelines of orders if the feed was not read.
//!
//! The allowed transitions are repeated here on purpose, so that the check does not depend on the
//! code that it checks. A test compares them with the tables in the domain's tests.

use super::ParsedHistory;
use super::feeds::whole;
use super::verdict::{Example, Verdict};
use crate::evidence::Evidence;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// States of a state machine with the allowed next states. The first row is the initial state.
type TransitionTable = &'static [(&'static str, &'static [&'static str])];

/// Transitions of an order.
const ORDER: TransitionTable = &[
    ("", &["pending", "placed"]),
    ("pending", &["placed", "cancelled"]),
    ("placed", &["accepted", "rejected", "expired", "cancelled"]),
    // A courier with the restaurant's pickup code can take the order early. It then passes through
    // `ready`.
    ("accepted", &["preparing", "ready", "handed_off", "cancelled"]),
    ("preparing", &["ready", "handed_off", "cancelled"]),
    ("ready", &["handed_off", "completed", "no_show", "cancelled"]),
    ("handed_off", &["completed", "no_show", "cancelled"]),
    ("completed", &[]),
    ("rejected", &[]),
    ("expired", &[]),
    ("cancelled", &[]),
    ("no_show", &[]),
];

/// Transitions of a delivery.
const DELIVERY: TransitionTable = &[
    ("", &["waiting", "unassigned", "cancelled"]),
    ("waiting", &["unassigned", "cancelled"]),
    ("unassigned", &["offering", "cancelled"]),
    ("offering", &["assigned", "unassigned", "cancelled"]),
    ("assigned", &["at_store", "picked_up", "unassigned", "cancelled"]),
    ("at_store", &["picked_up", "unassigned", "cancelled"]),
    ("picked_up", &["at_door", "delivered", "failed", "lost"]),
    ("at_door", &["delivered", "failed", "lost"]),
    ("delivered", &[]),
    ("failed", &["returning", "returned", "disposed", "picked_up", "lost"]),
    ("returning", &["returned", "disposed", "picked_up", "lost"]),
    ("returned", &[]),
    ("disposed", &[]),
    ("cancelled", &[]),
    ("lost", &[]),
];

/// Allowed transitions of a payment's status. The feed does not show the first status, which
/// depends on whether it is paid by card, in cash or not at all.
const PAYMENT: TransitionTable = &[
    ("", &["authorizing", "action_required", "authorized", "failed", "voiding", "cash_collected"]),
    ("none", &[]),
    ("cash_due", &["none", "cash_collected"]),
    ("cash_collected", &[]),
    ("authorizing", &["action_required", "authorized", "failed", "voiding"]),
    ("action_required", &["authorized", "failed", "voiding"]),
    // A late authorization is voided, a late capture refunded.
    ("failed", &["voiding", "captured"]),
    ("authorized", &["capturing", "voiding", "failed"]),
    ("capturing", &["captured", "failed"]),
    ("captured", &["disputed"]),
    ("voiding", &["voided", "captured", "failed"]),
    ("voided", &["voiding", "captured"]),
    ("disputed", &["captured", "lost"]),
    ("lost", &[]),
];

/// Event that takes an order back to its state before `ready`.
const READY_UNDONE: &str = "order.ready_undone";
/// Event that restarts a delivery after its pickup. It follows `delivery.unassigned`.
const HAND_OVER: &str = "delivery.hand_over_began";

const MACHINES: [(&str, TransitionTable); 3] =
    [("order", ORDER), ("delivery", DELIVERY), ("payment", PAYMENT)];

/// State machine and new state that an event names. `None` if the event changes no state.
fn moved(event: &Value) -> Option<(&'static str, &'static str)> {
    let won = || if event["data"]["won"] == true { "captured" } else { "lost" };
    Some(match event["type"].as_str()? {
        "offer.declined" | "offer.expired" | "offer.withdrawn" => ("delivery", "unassigned"),
        "payment.opened" => ("payment", "authorizing"),
        "payment.dispute_closed" => ("payment", won()),
        kind => {
            let (noun, what) = kind.split_once('.')?;
            let (noun, table) = MACHINES.iter().find(|(name, _)| *name == noun)?;
            (noun, state(table, what)?)
        }
    })
}

/// Required state of a correction in the workloads, and its state machine with the new state.
fn step_back(event: &Value) -> Option<(&'static str, (&'static str, &'static str))> {
    match event["type"].as_str()? {
        READY_UNDONE => Some(("ready", ("order", "accepted"))),
        HAND_OVER => Some(("picked_up", ("delivery", "waiting"))),
        _ => None,
    }
}

/// Maps the verb of an event type to the state that it leads to, such as `started` to `preparing`.
fn state(table: TransitionTable, what: &str) -> Option<&'static str> {
    let what = match what {
        "started" => "preparing",
        "opened" => "unassigned",
        "offered" => "offering",
        "resumed" => "picked_up",
        other => other,
    };
    table.iter().map(|(state, _)| *state).find(|state| *state == what)
}

fn may(table: TransitionTable, from: &str, to: &str) -> bool {
    table.iter().any(|(state, next)| *state == from && next.contains(&to))
}

/// Ids of the payments that were charged at once. Only they are captured without `capturing`.
fn charged_at_once<'a>(case: &'a ParsedHistory<'_>) -> BTreeSet<&'a str> {
    let payments = case.evidence.iter().filter_map(|shown| {
        let Evidence::Order(seen) = &shown.evidence else { return None };
        seen.current.as_ref()?["payments"].as_array()
    });
    payments
        .flatten()
        .filter(|it| it["at_once"] == true)
        .filter_map(|it| it["payment_id"].as_str())
        .collect()
}

pub(super) fn verdict(case: &ParsedHistory<'_>) -> Verdict {
    let (mut wrong, mut checked) = (Vec::new(), 0);
    if let Some(feed) = whole(&case.evidence) {
        let at_once = charged_at_once(case);
        let mut at: BTreeMap<(&str, &str), &str> = BTreeMap::new();
        for (place, told) in feed.events.iter().enumerate() {
            if feed.events.get(place + 1).is_some_and(|next| next.event["type"] == HAND_OVER) {
                continue;
            }
            let back = step_back(&told.event);
            let Some((machine, to)) = back.map(|it| it.1).or_else(|| moved(&told.event)) else {
                continue;
            };
            let subject = told.event["subject"].as_str().unwrap_or_default();
            let table = MACHINES.iter().find(|(name, _)| *name == machine);
            let table = table.map_or(ORDER, |(_, table)| *table);
            let begins = !at.contains_key(&(machine, subject));
            let from = at.insert((machine, subject), to).unwrap_or("");
            checked += 1;
            // In a feed that does not begin at the start, the previous state is unknown.
            let unknown = begins && feed.from > domain::Cursor::START;
            let is_kept = (from, to) == ("authorized", "captured") && at_once.contains(subject);
            if !unknown && !is_kept && !back.map_or_else(|| may(table, from, to), |it| it.0 == from)
            {
                let from = if from.is_empty() { "nothing" } else { from };
                wrong.push(Example::new(format!(
                    "{machine} {subject} went from {from} to {to} at {}",
                    told.cursor
                )));
            }
        }
    }
    checked += timelines(case, &mut wrong);
    Verdict::of(checked, wrong, "nobody read the feed or an order")
}

/// Checks the timelines of orders. Deliveries are left out, since a timeline omits offers.
fn timelines(case: &ParsedHistory<'_>, wrong: &mut Vec<Example>) -> usize {
    let mut checked = 0;
    let mut told: BTreeSet<String> = BTreeSet::new();
    for shown in &case.evidence {
        let Evidence::Order(seen) = &shown.evidence else { continue };
        for order in [&seen.current, &seen.own].into_iter().flatten() {
            let steps = order["timeline"].as_array().into_iter().flatten();
            let states = steps.filter_map(|step| {
                let what = step["what"].as_str()?;
                if what == READY_UNDONE {
                    Some(what)
                } else {
                    state(ORDER, what.strip_prefix("order.")?)
                }
            });
            let (mut before, mut from) = ("", "");
            for to in states {
                checked += 1;
                if (from, to) == ("ready", READY_UNDONE) {
                    from = before;
                    continue;
                }
                if !may(ORDER, from, to) {
                    let (id, begin) =
                        (&seen.order_id, if from.is_empty() { "nothing" } else { from });
                    told.insert(format!("the timeline of {id} goes from {begin} to {to}"));
                }
                (before, from) = (from, to);
            }
            let now = order["state"].as_str().unwrap_or(from);
            if !from.is_empty() && now != from {
                let id = &seen.order_id;
                told.insert(format!("{id} is {now}, and its timeline ends with {from}"));
            }
        }
    }
    wrong.extend(told.into_iter().map(Example::new));
    checked
}

#[cfg(test)]
mod tests {
    use super::*;

    const TABLES: &str = include_str!("../../../domain/src/tests/tables.rs");
    const PAYMENTS: &str = include_str!("../../../domain/src/tests/finance/payment_table.rs");

    /// Converts `HandedOff` to `handed_off`.
    fn snake(name: &str) -> String {
        let mut text = String::new();
        for letter in name.chars() {
            if letter.is_ascii_uppercase() && !text.is_empty() {
                text.push('_');
            }
            text.push(letter.to_ascii_lowercase());
        }
        text
    }

    /// Transitions in the rows of a domain test table, written like
    /// `Ready cancel:Cancelled+Cancelled`.
    fn edges(text: &str, states: TransitionTable) -> BTreeSet<(String, String)> {
        let known: Vec<&str> = states.iter().map(|(state, _)| *state).collect();
        let mut edges = BTreeSet::new();
        for row in text.lines().map(str::trim) {
            // The longest names are not followed by a space.
            let begin = row.find(|letter: char| !letter.is_ascii_alphabetic()).unwrap_or(0);
            let mut words: Vec<String> =
                row[begin..].split_whitespace().map(str::to_owned).collect();
            let mut name = snake(&row[..begin]);
            if let Some(state) = known.iter().find(|state| {
                !state.is_empty() && !known.contains(&name.as_str()) && name.starts_with(**state)
            }) {
                words[0] = format!("{}{}", &name[state.len()..], words[0]);
                name = (*state).to_owned();
            }
            if !known.contains(&name.as_str()) {
                continue;
            }
            for word in words {
                let Some((_, to)) = word.split_once(':') else { continue };
                let to = snake(to.split('+').next().unwrap_or_default());
                if known.contains(&to.as_str()) && to != name {
                    edges.insert((name.clone(), to));
                }
            }
        }
        edges
    }

    fn ours(table: TransitionTable) -> BTreeSet<(String, String)> {
        let edges = table.iter().filter(|(from, _)| !from.is_empty());
        let edges = edges.flat_map(|(from, to)| to.iter().map(|to| (*from, *to)));
        edges.map(|(from, to)| (from.to_owned(), to.to_owned())).collect()
    }

    fn between<'a>(text: &'a str, begin: &str) -> &'a str {
        let text = &text[text.find(begin).expect("the domain has this table")..];
        let text = &text[text.find("expect![[").expect("a table is expected")..];
        &text[..text.find("]]").expect("it ends")]
    }

    fn too_much(
        table: TransitionTable,
        domain: &BTreeSet<(String, String)>,
    ) -> Vec<(String, String)> {
        let ours = ours(table);
        assert_eq!(domain.difference(&ours).collect::<Vec<_>>(), Vec::<&_>::new(), "missing here");
        ours.difference(domain).cloned().collect()
    }

    fn pairs(pairs: &[(&str, &str)]) -> Vec<(String, String)> {
        pairs.iter().map(|(one, other)| ((*one).to_owned(), (*other).to_owned())).collect()
    }

    #[test]
    fn transitions_equal_those_of_the_domain() {
        let mut orders =
            edges(between(TABLES, "fn every_order_command_in_every_order_state"), ORDER);
        orders.extend(edges(between(TABLES, "fn every_order_command_in_every_state_of_a"), ORDER));
        let deliveries = between(TABLES, "fn every_delivery_command");
        // The end of a delivery also ends the order: the second word of those rows.
        assert_eq!(too_much(ORDER, &orders), pairs(&[("handed_off", "no_show")]));
        assert!(deliveries.contains("o-returned:Returned+NoShow"));
        assert_eq!(too_much(DELIVERY, &edges(deliveries, DELIVERY)), pairs(&[]));
        let payments = edges(between(PAYMENTS, "fn every_cause"), PAYMENT);
        // These depend on the current state of the order or on its end.
        let expected = [
            ("authorized", "capturing"),
            ("authorizing", "voiding"),
            ("cash_due", "cash_collected"),
        ];
        assert_eq!(too_much(PAYMENT, &payments), pairs(&expected));
    }
}
