//! Reports of the payment gateway that reach a node that is behind, or arrive twice.

use crate::story::{ScriptedGroup, proposal};
use domain::ids::PaymentId;
use domain::payment::PaymentStatus;
use domain::{Event, Rejection, Verdict};

const DELIVERED: &str = "
    12:00:00 open    r1
    12:00:00 courier carl
    12:00:00 place   o1 at r1 by alice: 2 ramen
    12:00:01 pay     o1
    12:00:02 accept  o1 by r1
    12:10:00 ready   o1 by r1
    12:10:00 offer   o1 to carl
    12:10:01 take    o1 by carl
    12:11:00 pick_up o1 by carl
    12:20:00 deliver o1 by carl
";

/// The report of a capture arrives at a node that does not know the order yet, and at the same time
/// at another node. It is applied once, and no node ever contradicts it.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn payment_capture_is_applied_once_if_reported_twice_and_to_a_node_without_the_order() {
    let mut story = ScriptedGroup::steady("11:00:00 open r0").await;
    let behind = story.group.follower().await;
    let asleep = story.group.freeze(behind).await;
    story.script.run(DELIVERED);
    let awake = story.group.nodes.keys().copied().find(|id| *id != behind).expect("two are awake");
    story.catch_up_at(awake).await;
    let (_, mut wishes) = story.script.commands("12:20:01 pay o1");
    let (actor, command) = wishes.remove(0);
    let captured = proposal(actor, story.here(awake, command));

    drop(asleep); // the node resumes and does not know the order yet
    let at = |node: u64| story.group.propose(node, &captured);
    let (first, second, third) = tokio::join!(at(behind), at(awake), at(behind));
    let verdicts = [first, second, third].map(|applied| applied.expect("a verdict").verdict);
    let changed = |verdict: &&Verdict| matches!(verdict, Verdict::Yes { changed: true, .. });
    assert_eq!(verdicts.iter().filter(changed).count(), 1, "{verdicts:?}");
    let late = |verdict: &&Verdict| **verdict == Verdict::No(Rejection::WorkUnknown);
    assert_eq!(verdicts.iter().filter(late).count(), 2, "{verdicts:?}");

    let captures = story.told(|event| matches!(event, Event::PaymentCaptured { .. })).await;
    assert_eq!(captures, 1);
    let payment_id = PaymentId::of(story.script.order_id("o1"), 1);
    for node in story.group.nodes.values() {
        let payment =
            node.reader.view().payment(payment_id).expect("readable").expect("it is there");
        assert_eq!(payment.status, PaymentStatus::Captured);
    }
    story.group.end().await;
}
