//! Checks how corrections affect prices, pay, fraud histories and lateness, in a city in memory.

use domain::books::BooksCommand;
use domain::correction::{CorrectionCommand as Correction, *};
use domain::fraud::TraceKey;
use domain::ids::BookingId;
use domain::ledger::Payee;
use domain::order::{Fault, Order, OrderState, OrderTiming};
use domain::payout::DecideUncollected;
use domain::script::{NUMBER, Script, digest};
use domain::sealed::Sealed;
use domain::time::{HOUR_MS, Timestamp};
use domain::{Command, Level, Verdict};
use std::sync::Arc;

const TAKEN: &str = "12:01 accept o1 by r1; 12:02 offer o1 to carl; 12:02 take o1 by carl";
const CARRIED: &str = "12:10 ready o1 by r1; 12:10 pick_up o1 by carl";

/// A city with the cash order `o1` of alice.
struct OneOrder(Script);

impl OneOrder {
    fn new() -> Self {
        let mut it = Self(Script::of_level(Level::FOUR));
        it.run(&[
            "11:00 open r1; 11:00 courier carl; 11:00 terms fees base 200 per 10",
            "12:00 place o1 at r1 by alice cash: 2 ramen",
        ]);
        it
    }

    #[track_caller]
    fn run(&mut self, lines: &[&str]) {
        for line in lines.iter().flat_map(|it| it.split("; ")) {
            let told = self.0.line(line);
            assert!(
                matches!(self.0.outcomes.last().unwrap().verdict, Verdict::Yes { .. }),
                "{told}"
            );
        }
    }

    fn order(&self) -> Arc<Order> {
        self.0.city.orders.values().next().unwrap().clone()
    }

    fn key(&self) -> RequestKey {
        let id = digest(&self.0.city.index.to_string());
        RequestKey { id, content: id }
    }

    fn send(&mut self, by: &str, command: impl Into<Command>) -> Result<(), String> {
        let (actor, _) = self.0.commands(&format!("0:00 logout - by {by}")).1.remove(0);
        match self.0.propose(self.0.city.at, actor, command.into()).verdict {
            Verdict::Yes { .. } => Ok(()),
            Verdict::No(why) => Err(format!("{why:?}")),
        }
    }

    /// Moves the door these metres further away, or changes the time. The desk keeps the price.
    #[track_caller]
    fn change(&mut self, by: &str, metres: i32, when: Option<OrderTiming>) {
        let order = self.order();
        let mut destination = order.destination.clone().unwrap();
        destination.position.lat_e7 += metres * 90;
        let door = NewDoor {
            destination,
            distance_m: order.distance_m.saturating_add_signed(metres),
            road: None,
        };
        let change = ChangeOrder {
            order_id: order.id,
            key: self.key(),
            door: Some(door),
            contact: None,
            note: None,
            when,
            forecast: None,
            expected_total: None,
            keep_price: by == "op",
        };
        self.send(by, Correction::Change(change)).unwrap();
    }

    fn later(&self) -> Option<OrderTiming> {
        Some(OrderTiming::Slot { start: Timestamp((self.0.city.at.0 / HOUR_MS + 3) * HOUR_MS) })
    }

    fn reopen(&mut self) -> Result<(), String> {
        let correct = CorrectDelivered {
            order_id: self.order().id,
            key: self.key(),
            truth: DeliveryTruth::UnderWay,
            fault: Fault::Courier,
            reason: "a slip".to_owned(),
        };
        self.send("op", Correction::CorrectDelivered(correct))
    }
}

#[test]
fn moved_door_enters_the_fraud_history_and_keeps_its_price_at_another_time() {
    let mut city = OneOrder::new();
    let total = city.order().receipt.total;
    city.change("op", 900, None);
    let door = TraceKey::door(city.0.city.city.as_ref().unwrap(), city.order().door().unwrap());
    assert!(city.0.city.traces.contains_key(&door));
    city.change("alice", 0, city.later());
    assert_eq!(city.order().receipt.total, total);
}

#[test]
fn second_card_enters_the_fraud_history() {
    let mut city = OneOrder::new();
    city.run(&["12:00 place o2 at r1 by bob: 1 ramen; 12:00 pay o2"]);
    let Command::RetryPayment(other) =
        city.0.commands("12:01 retry o2 as p2 card stolen").1.remove(0).1
    else {
        panic!("a retry")
    };
    let raise = RaisePayment {
        order_id: other.order_id,
        payment_id: other.payment_id,
        amount: domain::money::Money(3_000),
        card: Some((other.method, other.marks)),
    };
    city.send("bob", Correction::RaisePayment(raise)).unwrap();
    assert!(city.0.city.traces.contains_key(&TraceKey::Card(other.marks.card.unwrap())));
}

#[test]
fn move_there_and_back_leaves_the_pay_and_another_time_pays_the_wasted_trip() {
    let mut city = OneOrder::new();
    city.run(&[TAKEN]);
    let pay = city.order().ride_pay;
    city.change("op", 900, None);
    assert_ne!(city.order().ride_pay, pay);
    city.change("op", -900, None);
    assert_eq!(city.order().ride_pay, pay);
    city.change("op", 0, city.later());
    let carl = Payee::Courier(city.0.courier_id("carl")).holder();
    assert!(city.0.city.balances[&carl].amount.0 < 0);
    assert!(city.order().alert.is_none());
    city.change("alice", 0, Some(OrderTiming::Asap));
    assert!(city.order().alert.is_some(), "the kitchen must learn that it is due");
}

#[test]
fn customer_of_a_reopened_order_keeps_all_rights() {
    for (ending, state) in [
        ("14:00 cancel o1 by alice", OrderState::Cancelled),
        (
            "14:00 at_door o1 by carl; 14:01 fail o1 by carl refused; \
             14:02 direct o1 disposed by op",
            OrderState::Cancelled,
        ),
        ("12:30 deliver o1 by carl; 12:31 claim o1 as c2 never_came", OrderState::Completed),
    ] {
        let mut city = OneOrder::new();
        city.run(&[
            TAKEN,
            CARRIED,
            "12:11 at_door o1 by carl; 12:12 deliver o1 by carl",
            "12:13 claim o1 as c1 never_came",
        ]);
        city.reopen().unwrap();
        city.run(&[ending]);
        assert_eq!(city.order().status.state(), state, "{ending}");
    }
}

#[test]
fn refused_pay_is_not_deducted_again() {
    let mut city = OneOrder::new();
    city.run(&[
        "12:00 terms selling restaurant allowance 1",
        TAKEN,
        CARRIED,
        "12:20 deliver o1 by carl",
    ]);
    let payee = Payee::Restaurant(city.order().restaurant_id);
    let refusal = DecideUncollected {
        booking_id: BookingId::derive(NUMBER, &[b"no"]),
        payee,
        order_id: None,
        amount: city.0.city.balances[&payee.holder()].uncollected[0].amount,
        pay: false,
        reason: "odd".to_owned(),
        request: digest("no"),
    };
    city.send("op", Command::Books(Box::new(BooksCommand::DecideUncollected(refusal)))).unwrap();
    assert!(city.reopen().unwrap_err().contains("not refused"));
}

#[test]
fn messages_of_a_former_courier_are_no_task_and_use_up_nothing() {
    let mut city = OneOrder::new();
    city.run(&[TAKEN]);
    let write = |city: &mut OneOrder, by| {
        let message = SendMessage {
            order_id: city.order().id,
            key: city.key(),
            to: MessageParty::Desk,
            content: Sealed(vec![1; 40]),
        };
        city.send(by, Correction::SendMessage(message))
    };
    assert_eq!((0..21).filter(|_| write(&mut city, "carl").is_ok()).count(), 20);
    city.run(&[
        "12:03 drop o1 by carl; 12:03 courier dan",
        "12:04 offer o1 to dan; 12:04 take o1 by dan",
    ]);
    assert_eq!(city.order().unanswered_message(Some(city.0.courier_id("dan"))), None);
    write(&mut city, "dan").unwrap();
}
