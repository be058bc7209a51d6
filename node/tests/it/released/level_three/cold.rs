//! Rules of level 3 for cold storage and old pictures. The files of these batches do not exist, so
//! everything that moves comes back, and each batch is forgotten in the end.

use super::Scene;
use crate::released::scene::{SAME, YES};
use domain::Command;
use domain::calendar::LocalDate;
use domain::cold::ColdCommand::{self, *};
use domain::cold::{self, BlockStep, ColdBatch, ColdBlock, ColdCase, ColdFile, ColdId, ColdKind};
use domain::limits::COLD_KEPT_MS;
use domain::script::digest;
use domain::time::{DAY_MS, Timestamp};

fn send(scene: &mut Scene<'_>, by: &str, command: ColdCommand, expected: &str) {
    scene.send(by, Command::Cold(Box::new(command)), expected);
}

/// Begins and records a batch of two blocks, which expires in one millisecond. Returns the step for
/// its first block.
fn record(scene: &mut Scene<'_>, kind: ColdKind, ids: Vec<ColdId>) -> BlockStep {
    send(scene, "system", Begin, YES);
    let (id, last_at) = (scene.script.city.index, scene.script.city.at.plus_ms(1 - COLD_KEPT_MS));
    let batch = ColdBatch {
        id,
        kind,
        day: LocalDate::of_entry(last_at, "UTC"),
        rows: 1,
        sealed: ColdFile { hash: digest("sealed"), bytes: 2 },
        tables: Vec::new(),
        blocks: [1, 2].map(|end| ColdBlock { end, last_at, last_index: 0, picture: None }).into(),
        chain: None,
        forgotten_at: None,
    };
    for (by, expected) in [("op", "Forbidden"), ("system", YES), ("system", SAME)] {
        send(scene, by, Record(batch.clone()), expected);
    }
    let at = cold::NextBlock { batch: id, block: 0 };
    BlockStep { at, ids, entries: Vec::new(), owners: Default::default() }
}

pub(super) fn tell(scene: &mut Scene<'_>) {
    send(scene, "ann-sum", Request { older_than_s: None }, "Forbidden");
    send(scene, "op", Request { older_than_s: Some(0) }, YES);
    let finished = Note(cold::ColdNote::Finished(scene.script.city.index));
    send(scene, "system", finished, YES);
    orders(scene);
    pictures(scene);
}

fn orders(scene: &mut Scene<'_>) {
    let id = scene.script.order_id("o2-sum");
    let case = Box::new(ColdCase::load(&scene.script.city, id).unwrap().unwrap());
    let step = record(scene, ColdKind::Orders, case.ids().collect());
    let batch = step.at.batch;
    let recall = |batch| Recall(cold::Recall { batch, unit: cold::ColdUnit::Order(case.clone()) });
    send(scene, "system", Move(step.clone()), YES);
    scene.line("refund o2-sum as f1-old amount 100 platform", "Cold");
    // Older than every order, so that a real run still moves them all.
    let window =
        cold::PassWindow { kind: ColdKind::Orders, before: Timestamp(1), waiting: Vec::new() };
    let future = cold::PassWindow { before: scene.script.city.at.plus_ms(1), ..window.clone() };
    for (command, expected) in [
        (Move(step.clone()), SAME),
        (Abandon { batch }, YES),
        (Abandon { batch }, SAME),
        (Pass(window.clone()), YES),
        (Pass(window), SAME),
        (Pass(future), "NotDue"),
        (Forget(step.clone()), "NotDue"),
        (recall(batch - 1), "NotDue"),
        (recall(batch), YES),
        (recall(batch), SAME),
    ] {
        send(scene, "system", command, expected);
    }
    scene.line("refund o2-sum as f1-old amount 100 platform", YES);
    scene.wait(1);
    send(scene, "system", Forget(step.clone()), YES);
    send(scene, "system", Forget(step), SAME);
}

fn pictures(scene: &mut Scene<'_>) {
    let dates = DatePictures(cold::DatePictures { dates: Vec::new(), upto: None });
    send(scene, "system", dates.clone(), YES);
    send(scene, "system", dates, SAME);
    scene.line("photo p-old by carl-sum", YES);
    let newest = scene.script.city.images.values().max_by_key(|image| image.revision).unwrap();
    let (hashes, before) = (vec![newest.hash], scene.script.city.at.plus_ms(1));
    let old = DropPictures(cold::DropPictures { hashes, before, unused_at: 0 });
    send(scene, "system", old.clone(), "NotDue");
    scene.wait(DAY_MS + 1);
    send(scene, "system", old.clone(), YES);
    send(scene, "system", old, SAME);
    let step = record(scene, ColdKind::Pictures, Vec::new());
    let second = BlockStep { at: cold::NextBlock { block: 1, ..step.at }, ..step.clone() };
    for command in [Move(step.clone()), Move(second.clone()), Forget(step), Forget(second)] {
        send(scene, "system", command, YES);
    }
}
