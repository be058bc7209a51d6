//! Deadlines that several nodes report take effect only once.

use crate::story::{ScriptedGroup, proposal, said};
use domain::deadline::{Deadline, Due};
use domain::money::Money;
use domain::restaurant::AvailabilityMode;
use domain::{Actor, Command, Event, Proposal, Rejection, Verdict};

/// Finds the pending deadline that matches `is_it` in the test's in-memory model of the city.
/// Returns it with the proposal that fires it.
fn fire(story: &ScriptedGroup, is_it: impl Fn(Due) -> bool) -> (Deadline, Proposal) {
    let deadline = story.script.city.deadlines.iter().find(|deadline| is_it(deadline.due));
    let deadline = *deadline.expect("it is awaited");
    (deadline, proposal(Actor::System, Command::FireDeadline(deadline)))
}

fn changed(verdict: &Verdict) -> bool {
    matches!(verdict, Verdict::Yes { changed: true, .. })
}

/// The restaurant proposes to remove a line of an order, and the customer does not answer. Two
/// nodes report at once that the deadline has passed. The line is removed once, and the order costs
/// less. The customer's later answer is rejected.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn order_line_is_removed_once_if_the_customer_does_not_answer_the_proposal_in_time() {
    let mut story = ScriptedGroup::steady(
        "
        11:00:00 open    r1
        12:00:00 place   o1 at r1 by alice: 2 ramen, 1 tea
        12:00:00 pay     o1
        12:00:30 accept  o1 by r1
        12:01:00 propose o1 line 0 remove
        ",
    )
    .await;
    let order_id = story.script.order_id("o1");
    let (deadline, fire) = fire(&story, |due| due == Due::SubstitutionBy(order_id));
    story.turn_to(deadline.due_at.plus_ms(-1));
    assert_eq!(story.say(2, &fire).await, Verdict::No(Rejection::NotDue));
    story.turn_to(deadline.due_at);
    let (one, two) = tokio::join!(story.say(1, &fire), story.say(2, &fire));
    assert_eq!([&one, &two].into_iter().filter(|it| changed(it)).count(), 1, "{one:?} {two:?}");
    let accept = story.wish("12:06:01 answer o1 accept");
    assert_eq!(story.say(3, &accept).await, Verdict::No(Rejection::ProposalClosed));

    let answered = story.told(|event| matches!(event, Event::SubstitutionAnswered { .. })).await;
    assert_eq!(answered, 1);
    for node in story.group.nodes.values() {
        let order = node.reader.view().order(order_id).expect("readable").expect("it is there");
        assert_eq!((order.placed_receipt().total, order.receipt.total), (Money(3098), Money(698)));
    }
    story.group.end().await;
}

/// Busy mode ends at the moment at which the leader is cut off. Both other nodes report it, and the
/// old leader does too after it returns. Busy mode ends once.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn busy_mode_of_a_restaurant_ends_only_once_during_a_change_of_leader() {
    let setup = "
        11:00:00 open r1
        12:00:00 busy r1 minutes 20 until 13:00
    ";
    let mut story = ScriptedGroup::begins(setup).await;
    let restaurant_id = story.script.restaurant_id("r1");
    let (deadline, fire) = fire(&story, |due| due == Due::AvailabilityEnds(restaurant_id));
    let old = story.group.leader().await;
    let asleep = story.group.freeze(old).await;
    story.turn_to(deadline.due_at);
    let (city, word) = (story.group.city(old), fire.clone());
    let stuck = tokio::spawn(async move { said(&city, &word).await });
    let others: Vec<u64> = story.group.nodes.keys().copied().filter(|id| *id != old).collect();
    let (one, two) = tokio::join!(story.say(others[0], &fire), story.say(others[1], &fire));
    drop(asleep);
    let three = stuck.await.expect("no panic");
    // The answer of the old leader may be lost, but there is never a second accepted one.
    let verdicts = [one, two, three];
    assert!(verdicts.iter().filter(|it| changed(it)).count() <= 1, "{verdicts:?}");
    let is_no = |it: &&Verdict| **it == Verdict::No(Rejection::NotDue);
    assert!(verdicts.iter().filter(is_no).count() >= 2, "{verdicts:?}");

    let ended = |event: &Event| {
        matches!(event, Event::AvailabilityChanged { mode: AvailabilityMode::Open, .. })
    };
    assert_eq!(story.told(ended).await, 1);
    for node in story.group.nodes.values() {
        let found = node.reader.view().restaurant(restaurant_id).expect("readable");
        let availability = found.expect("it is there").availability;
        assert_eq!((availability.mode, availability.until), (AvailabilityMode::Open, None));
    }
    story.group.end().await;
}
