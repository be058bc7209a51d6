//! Orders that move to cold storage: which may, and what still works without their records.

use crate::audience::Viewer;
use crate::calendar::LocalDate;
use crate::cold::{self, BlockStep, ColdBatch, ColdBlock, ColdCase, ColdCommand, ColdFile, ColdId};
use crate::level::Level;
use crate::script::{Script, digest};
use crate::time::DAY_MS;
use crate::{Actor, Command, Verdict};
use std::sync::Arc;

fn says(script: &mut Script, line: &str) -> String {
    script.line(&format!("12:00 {line}"))
}

#[track_caller]
fn run(script: &mut Script, lines: &str) {
    lines.split("; ").for_each(|line| assert!(!says(script, line).contains(" no  "), "{line}"));
}

fn send(script: &mut Script, command: ColdCommand) -> bool {
    let outcome = script.propose(script.city.at, Actor::System, Command::Cold(Box::new(command)));
    matches!(outcome.verdict, Verdict::Yes { changed: true, .. })
}

/// A city in which `o1` was delivered to alice with a photo, and paid.
fn delivered() -> Script {
    let mut script = Script::new();
    run(&mut script, "open r1; courier carl; place o1 at r1 by alice: 2 ramen; pay o1");
    run(&mut script, "accept o1 by r1; ready o1 by r1; offer o1 to carl; take o1 by carl");
    run(
        &mut script,
        "pick_up o1 by carl; photo p1 by carl for alice; deliver o1 by carl photo p1; pay o1",
    );
    script
}

/// Writes `o1` to a batch, runs the lines `meanwhile`, and moves the batch. Returns the command
/// that brings the order back, or `None` if it has stayed.
fn moved(script: &mut Script, meanwhile: &str) -> Option<ColdCommand> {
    assert!(send(script, ColdCommand::Begin));
    let (batch, last_at, id) = (script.city.index, script.city.at, script.order_id("o1"));
    let case = Box::new(ColdCase::load(&script.city, id).unwrap().unwrap());
    run(script, meanwhile);
    let record = ColdCommand::Record(ColdBatch {
        id: batch,
        kind: cold::ColdKind::Orders,
        day: LocalDate::EPOCH,
        rows: 1,
        sealed: ColdFile { hash: digest("sealed"), bytes: 1 },
        tables: Vec::new(),
        blocks: vec![ColdBlock { end: 1, last_at, last_index: 0, picture: None }],
        chain: None,
        forgotten_at: None,
    });
    assert!(send(script, record) && send(script, ColdCommand::Move(step(batch, &case))));
    let recall = ColdCommand::Recall(cold::Recall { batch, unit: cold::ColdUnit::Order(case) });
    script.city.cold_stubs.contains_key(&ColdId::Order(id)).then_some(recall)
}

fn step(batch: u64, case: &ColdCase) -> BlockStep {
    let at = cold::NextBlock { batch, block: 0 };
    BlockStep { at, ids: case.ids().collect(), entries: Vec::new(), owners: Default::default() }
}

#[test]
fn order_that_is_not_settled_stays() {
    for open in [
        "refund o1 as f1 amount 100 platform",
        "claim o1 as c1 missing by alice: 1 of 0",
        "calls o1 event e1 disputed d1 amount 700",
    ] {
        let mut script = delivered();
        run(&mut script, open);
        assert_eq!(moved(&mut script, "show o1"), None, "{open}");
    }
    let mut script = Script::new();
    run(&mut script, "open r1; place o1 at r1 by alice: 2 ramen; pay o1");
    assert_eq!(moved(&mut script, "show o1"), None);
}

#[test]
fn cancelled_order_waits_for_its_kitchen_for_thirty_days() {
    for (days, is_moved) in [(29, false), (30, true)] {
        let mut script = Script::new();
        run(&mut script, "open r1; place o1 at r1 by alice: 2 ramen; pay o1; cancel o1 by alice");
        run(&mut script, "pay o1");
        let id = script.order_id("o1");
        let case = ColdCase::load(&script.city, id).unwrap().unwrap();
        assert_eq!(case.may_move(&[], script.city.at.plus_ms(days * DAY_MS)), is_moved);
    }
}

#[test]
fn refund_of_a_late_payment_shows_no_order_to_its_kitchen() {
    for (level, is_stub_withheld) in [(Level::THREE, false), (Level::NEWEST, true)] {
        let mut script = Script::of_level(level);
        run(&mut script, "open r1; place o1 at r1 by alice: 2 ramen; pay o1 action");
        run(&mut script, "cancel o1 by alice; pay o1; calls o1 event e1 captured; pay o1");
        let (id, kitchen) = (script.order_id("o1"), script.restaurant_id("r1"));
        let order = Arc::clone(&script.city.orders[&id]);
        assert_eq!((order.refunds.len(), order.came_to_the_kitchen()), (1, false));
        let events = script.city.feed.iter().map(|(_, event)| event);
        for event in events.filter(|it| it.order_id() == Some(id)) {
            assert!(!event.audience(Some(&order)).has(Viewer::Restaurant(kitchen)), "{event:?}");
        }
        // A closed level stores what it always has.
        assert!(moved(&mut script, "show o1").is_some(), "{:?}", script.city.payments);
        let listed = &script.city.cold_stubs[&ColdId::Order(id)].listed;
        let Some(cold::ListedStub::Order { is_withheld, .. }) = listed else { panic!("no order") };
        assert_eq!(*is_withheld, is_stub_withheld);
    }
}

#[test]
fn refund_after_the_upload_is_kept_and_a_planted_defect_loses_it() {
    let keeps_refund = || {
        let mut script = delivered();
        let recall = moved(&mut script, "refund o1 as f1 amount 100 platform; pay o1");
        recall.into_iter().for_each(|recall| assert!(send(&mut script, recall)));
        script.city.refunds.len() == 1
    };
    assert!(keeps_refund());
    #[cfg(feature = "mutants")]
    {
        crate::mutant::plant(Some(crate::mutant::Mutant::RevisionIgnored));
        let is_kept = keeps_refund();
        crate::mutant::plant(None);
        assert!(!is_kept);
    }
}

#[test]
fn moved_order_is_never_taken_for_a_missing_one_and_comes_back_unchanged() {
    let mut script = delivered();
    let before = script.city.clone();
    let recall = moved(&mut script, "show o1").unwrap();
    assert!(script.city.orders.is_empty() && script.city.payments.is_empty());
    for line in [
        "place o1 at r1 by alice: 2 ramen",
        "refund o1 as f1 amount 100 platform",
        "calls o1 event e1 disputed d1 amount 700",
        "rate o1 by alice stars 5",
        "claim o1 as c1 missing by alice: 1 of 0",
        "deliver o1 by carl photo p1",
    ] {
        let (at, commands) = script.commands(&format!("12:00 {line}"));
        for (actor, command) in commands {
            let verdict = script.propose(at, actor, command).verdict;
            assert!(
                matches!(verdict, Verdict::No(crate::Rejection::Cold { .. })),
                "{line}: {verdict:?}"
            );
        }
    }
    assert!(send(&mut script, recall.clone()) && !send(&mut script, recall));
    let city = &script.city;
    assert_eq!((&city.orders, &city.payments), (&before.orders, &before.payments));
    assert!(city.deliveries == before.deliveries && city.cold_stubs.is_empty());
}

#[test]
fn ban_and_erasure_need_no_recall_and_a_recall_brings_no_erased_data_back() {
    let mut script = delivered();
    run(&mut script, "rate o1 by alice stars 5");
    let recall = moved(&mut script, "show o1").unwrap();
    run(&mut script, "ban alice for fraud");
    assert!(says(&mut script, "due").contains("RatingWithdrawn"));
    run(&mut script, "erase alice by op for letter");
    assert!(script.city.images.is_empty());
    assert!(send(&mut script, recall));
    let order = script.city.orders.values().next().unwrap();
    assert!(order.destination.as_ref().unwrap().address.0.is_empty());
    assert!(script.city.deliveries.values().all(|it| it.proven.photo.is_none()));
}

#[test]
fn batch_is_forgotten_after_a_year_at_the_earliest() {
    let mut script = delivered();
    let Some(ColdCommand::Recall(cold::Recall { batch, unit: cold::ColdUnit::Order(case) })) =
        moved(&mut script, "show o1")
    else {
        panic!("the order has stayed");
    };
    for (days, is_forgotten) in [(364, false), (1, true)] {
        script.city.at = script.city.at.plus_ms(days * DAY_MS);
        assert_eq!(send(&mut script, ColdCommand::Forget(step(batch, &case))), is_forgotten);
        assert_eq!(script.city.cold_stubs.is_empty(), is_forgotten);
    }
}

#[test]
fn public_picture_stays_if_a_menu_has_changed_since_it_was_found_unused() {
    let mut script = delivered();
    run(&mut script, "photo p2 by carl open");
    let hashes =
        Vec::from_iter(script.city.images.values().filter(|it| !it.private).map(|it| it.hash));
    let before = script.city.at.plus_ms(1);
    script.city.at = before.plus_ms(DAY_MS);
    for (meanwhile, is_dropped) in [("menu r1: meal 900", false), ("show o1", true)] {
        assert!(send(&mut script, ColdCommand::Begin));
        let unused =
            cold::DropPictures { hashes: hashes.clone(), before, unused_at: script.city.index };
        run(&mut script, meanwhile);
        assert_eq!(send(&mut script, ColdCommand::DropPictures(unused)), is_dropped);
    }
}
