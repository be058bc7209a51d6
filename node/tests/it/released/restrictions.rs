//! Checks on the story, which sends every command, that each restriction is a decision with one message.
//! The restrictions are found by comparing records, so a handler cannot forget to report one.

use super::story::CommandHistory;
use domain::decision::{DecisionRecord, DecisionState, DecisionSubject, Matter};
use domain::fraud::{CaseAbout, CaseState};
use domain::ledger::{Holder, LedgerKind};
use domain::moderation::Ban;
use domain::notice::planned_in_entry;
use domain::order::Fault;
use domain::script::MemoryCity;
use domain::{Command, Event, Outcome, Write};
use std::collections::BTreeSet;

/// Lists the parties whom a write puts in a worse position.
#[expect(clippy::wildcard_enum_match_arm, reason = "few records and events restrict anybody")]
fn restricted(before: &MemoryCity, write: &Write) -> Vec<DecisionSubject> {
    use DecisionSubject::{Account, Courier, Restaurant};
    let bans = |old: &Option<Ban>, new: &Option<Ban>| {
        new.as_ref()
            .is_some_and(|it| it.by.is_some() && old.as_ref().is_none_or(|old| old.at < it.at))
    };
    macro_rules! loses_work {
        ($old:expr, $new:expr) => {{
            let step = [$old, $new].map(|it| it.measure.as_ref().map(|it| it.step));
            let answers = [$old, $new].map(|it| it.decision.as_ref().and_then(|it| it.rejection()));
            bans(&$old.ban, &$new.ban) || step[1] > step[0] || matches!(answers, [None, Some(_)])
        }};
    }
    let found = match write {
        Write::Account(new) if let Some(old) = before.accounts.get(&new.id) => {
            vec![(Account(new.id), new.home_ban().is_none() && bans(&old.ban, &new.ban))]
        }
        Write::Restaurant(new) if let Some(old) = before.restaurants.get(&new.id) => {
            vec![(Restaurant(new.id), loses_work!(old, new))]
        }
        Write::Courier(new) if let Some(old) = before.couriers.get(&new.id) => {
            vec![(Courier(new.id), loses_work!(old, new) || (new.quarantined && !old.quarantined))]
        }
        Write::Rating(new) if let Some(old) = before.ratings.get(&new.id) => {
            let [was, is] = [old, new].map(|it| it.moderation.unwrap_or_default());
            vec![
                (Account(new.customer_id), is.text_hidden && !was.text_hidden),
                (Restaurant(new.restaurant_id), is.reply_hidden && !was.reply_hidden),
            ]
        }
        Write::FraudCase(new) => {
            let CaseAbout::Order { customer_id, .. } = new.about;
            vec![(Account(customer_id), new.status.state() == CaseState::Denied)]
        }
        Write::Refund(new) if new.made_index > before.index => {
            let order = &before.orders[&new.order_id];
            let courier = order
                .delivery_id
                .and_then(|id| before.deliveries[&id].status.holder())
                .filter(|_| new.fault == Fault::Courier);
            vec![(
                courier.map_or(Restaurant(order.restaurant_id), Courier),
                new.split.as_ref().is_some_and(|it| it.borne.0 > 0),
            )]
        }
        Write::Order(new) if before.orders.get(&new.id).is_some_and(|old| old.bill != new.bill) => {
            let courier =
                new.delivery_id.and_then(|id| before.deliveries.get(&id)?.status.holder());
            let is_blamed = new.bill.is_some_and(|it| it.fault == Some(Fault::Courier));
            Vec::from_iter(courier.map(|id| (Courier(id), is_blamed)))
        }
        Write::Ledger(entry)
            if matches!(entry.what, LedgerKind::Adjusted | LedgerKind::PayRefused) =>
        {
            let payees = entry.postings.iter().filter_map(|it| match it.holder {
                Holder::Courier(id) => Some((Courier(id), it.amount.0 > 0)),
                Holder::Restaurant(id) => Some((Restaurant(id), it.amount.0 > 0)),
                _ => None,
            });
            payees.collect()
        }
        _ => Vec::new(),
    };
    found.into_iter().filter_map(|(party, is_worse)| is_worse.then_some(party)).collect()
}

/// Lists the decisions and proposals of an entry.
#[expect(clippy::wildcard_enum_match_arm, reason = "few records and events restrict anybody")]
fn made<'a>(after: &'a MemoryCity, outcome: &Outcome) -> Vec<&'a DecisionRecord> {
    let all = outcome.events.iter().filter_map(|event| match event {
        Event::DecisionChanged {
            decision_id,
            state: DecisionState::Made | DecisionState::Proposed,
        } => Some(&*after.decisions[decision_id]),
        _ => None,
    });
    all.filter(|it| !matches!(it.matter, Matter::Report { .. })).collect()
}

#[test]
fn each_command_that_restricts_or_takes_pay_gives_one_decision_and_one_message() {
    let lists = include_str!("restrictions.txt").split("\n\n");
    let lists = Vec::from_iter(lists.map(|it| {
        BTreeSet::from_iter(
            it.lines().filter(|it| !it.starts_with('#')).flat_map(str::split_whitespace),
        )
    }));
    for name in Command::names() {
        assert!(
            lists[0].contains(name) != lists[1].contains(name),
            "decide in restrictions.txt whether `{name}` can restrict somebody or take pay"
        );
    }
    let story = CommandHistory::in_memory();
    let (mut before, mut after, mut seen) = (story.founded.clone(), story.founded, BTreeSet::new());
    for (at, actor, command) in story.entries {
        let (name, outcome) = (command.name(), after.propose(at, actor.clone(), command.clone()));
        let decisions = made(&after, &outcome);
        for party in outcome.writes.iter().flat_map(|write| restricted(&before, write)) {
            // A restaurant that accepts a claim has agreed.
            let has_agreed = name == "answer_claim" && decisions.is_empty();
            // A failed refund takes back only what its reversal has paid.
            let is_even = outcome.events.iter().any(|it| matches!(it, Event::RefundFailed { .. }));
            let count = decisions.iter().filter(|it| it.subject == Some(party)).count();
            assert_eq!(
                count,
                usize::from(!has_agreed && !is_even),
                "decisions of `{name}` about {party:?}"
            );
        }
        for decision in &decisions {
            seen.insert(name);
            let planned = outcome
                .events
                .iter()
                .flat_map(|it| planned_in_entry(&after, after.index, it).unwrap());
            let messages = planned.filter(|it| it.about.decision_id == Some(decision.id)).count();
            assert_eq!(
                messages,
                usize::from(decision.is_told()),
                "messages of `{name}`: {decision:?}"
            );
            let is_for_person = matches!(name, "take_measure" | "adjust_pay");
            assert!(
                is_for_person
                    || decision.explanation.is_empty()
                    || command.reason() != Some(&decision.explanation),
                "`{name}` shows its remark"
            );
            // After a change of leader, the command is sent again.
            let mut again = after.clone();
            let repeated = again.propose(at, actor.clone(), command.clone());
            assert!(made(&again, &repeated).is_empty(), "a repeat of `{name}` decides again");
        }
        before.propose(at, actor, command);
    }
    let wrong = Vec::from_iter(seen.symmetric_difference(&lists[0]));
    assert!(wrong.is_empty(), "the story and restrictions.txt disagree about {wrong:?}");
}

#[test]
fn commands_that_the_test_of_collusion_leaves_out_move_no_money() {
    let story = CommandHistory::in_memory();
    let (mut city, mut shown, mut moving) = (story.founded, BTreeSet::new(), BTreeSet::new());
    for (at, actor, command) in story.entries {
        let (name, outcome) = (command.name(), city.propose(at, actor, command));
        shown.insert(name);
        moving.extend(outcome.moves_money().then_some(name));
    }
    let listed = domain::script::commands_without_money().filter(|it| *it != "found_city");
    let wrong = Vec::from_iter(listed.filter(|it| moving.contains(it) || !shown.contains(it)));
    assert!(wrong.is_empty(), "these move money, or the story does not send them: {wrong:?}");
}
