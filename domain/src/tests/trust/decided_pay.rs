//! Decisions about a courier's pay neither take nor give it twice.

use crate::decision::{DecisionCommand, DecisionState, SettleDecision};
use crate::ledger::Holder;
use crate::limits::UNCOLLECTED_ROWS;
use crate::script::Script;
use crate::{Level, Verdict};

const FETCH: &str = "online carl; offer # to carl; take # by carl; pick_up # by carl";

/// Plays lines about an order. `REVERSE` reverses a decision that stands.
fn play(script: &mut Script, order: &str, lines: &str) {
    for line in lines.replace("FETCH", FETCH).replace('#', order).split("; ") {
        if line == "REVERSE" {
            reverse(script);
        } else {
            let answer = script.line(&format!("12:00 {line}"));
            assert!(answer.contains("yes"), "{line}: {answer}");
        }
    }
}

fn reverse(script: &mut Script) {
    let made = script.city.decisions.values().find(|it| it.state == DecisionState::Made).unwrap();
    let state = DecisionState::Reversed;
    let wish = SettleDecision { decision_id: made.id, state, answer: String::new() };
    let (operator, _) = script.commands("12:00 logout - by op").1.remove(0);
    let outcome = script.propose(script.city.at, operator, DecisionCommand::Settle(wish).into());
    assert!(matches!(outcome.verdict, Verdict::Yes { .. }), "{outcome:?}");
}

fn city(level: Level) -> Script {
    let mut script = Script::of_level(level);
    play(&mut script, "", "open r1 auto; courier carl; courier cora");
    script
}

fn pick_up(script: &mut Script, order: &str) {
    play(script, order, "place # at r1 by ann-# cash: 1 ramen; ready # by r1; FETCH");
}

/// Earnings of the first courier, after these lines have followed their pick-up.
fn earned(lines: &str) -> i64 {
    let mut script = city(Level::NEWEST);
    pick_up(&mut script, "o1");
    play(&mut script, "o1", &lines.replace("AGAIN", "ready # by r1; FETCH"));
    let holder = Holder::Courier(script.courier_id("carl"));
    script.city.balances.get(&holder).map_or(0, |it| -it.amount.0)
}

#[test]
fn reversed_unpaid_trip_earns_as_much_as_a_paid_one() {
    let by_cora = "ready # by r1; offer # to cora; take # by cora; pick_up # by cora; \
        deliver # by cora";
    for plot in [
        "remake # unpaid; REVERSE",
        "remake # unpaid; REVERSE; AGAIN; deliver # by carl",
        "remake # unpaid; AGAIN; REVERSE; deliver # by carl",
        "remake # unpaid; AGAIN; deliver # by carl; REVERSE",
        "remake # unpaid; REVERSE; AGAIN; remake #",
        "remake # unpaid; AGAIN; remake #; REVERSE",
        "remake # unpaid; AGAIN; remake # unpaid; REVERSE; REVERSE",
        "meet # unpaid; REVERSE; remake #; AGAIN; deliver # by carl",
        "remake # unpaid; ready # by r1; online carl; offer # to carl; take # by carl; \
            cancel # by op operator; REVERSE",
        &format!("remake # unpaid; {by_cora}; REVERSE"),
    ] {
        let paid = earned(&plot.replace(" unpaid", "").replace("; REVERSE", ""));
        assert!(paid > 0, "{plot}");
        assert_eq!(earned(plot), paid, "{plot}");
    }
}

#[test]
fn pay_that_a_full_list_only_sums_up_is_not_proposed_as_well() {
    let mut script = city(Level::FOUR);
    for number in 0..=UNCOLLECTED_ROWS {
        let order = format!("o{number}");
        pick_up(&mut script, &order);
        play(&mut script, &order, "direct # lost by op");
    }
    let holder = Holder::Courier(script.courier_id("carl"));
    let rows = &script.city.balances[&holder].uncollected;
    assert_eq!((rows.len(), rows[UNCOLLECTED_ROWS].order_id), (UNCOLLECTED_ROWS + 1, None));
    let proposals = script.city.decisions.values().filter(|it| it.state == DecisionState::Proposed);
    let mut proposed: Vec<_> = proposals.map(|it| it.order_id).collect();
    let mut listed: Vec<_> = rows[..UNCOLLECTED_ROWS].iter().map(|it| it.order_id).collect();
    proposed.sort();
    listed.sort();
    assert_eq!(proposed, listed);
}
