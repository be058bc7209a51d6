//! Hand-overs and new meals.

use super::super::scene::{SAME, YES};
use super::Scene;

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.lines(&["open r1-re", "courier carl-re", "courier cora-re"]);
    scene.lines(&["place o1-re at r1-re by ann-re cash: 1 ramen", "accept o1-re by r1-re"]);
    scene.line("remake o1-re", "OutOfOrder");
    cook_and_fetch(scene, "carl-re");
    scene.line("meet o1-re by carl-re", "Forbidden");
    scene.line("meet o1-re from cora-re", "NotYours");
    scene.line("meet o1-re to carl-re", "NotOfferable");
    scene.line("meet o1-re from carl-re to cora-re", YES);
    scene.line("meet o1-re", SAME);
    scene.line("deliver o1-re by carl-re", "NotYours");
    scene.lines(&["take o1-re by cora-re", "pick_up o1-re by cora-re", "remake o1-re unpaid"]);
    scene.line("remake o1-re", SAME);
    cook_and_fetch(scene, "cora-re");
    scene.lines(&["meet o1-re", "remake o1-re", "online cora-re by cora-re"]);
    cook_and_fetch(scene, "cora-re");
    scene.line("remake o1-re", "FieldInvalid");
    scene.line("deliver o1-re by cora-re", YES);
    scene.lines(&["place o2-re at r1-re by bob-re cash: 1 ramen", "accept o2-re by r1-re"]);
    scene.lines(&["ready o2-re by r1-re", "offer o2-re to cora-re", "take o2-re by cora-re"]);
    scene.lines(&["pick_up o2-re by cora-re", "meet o2-re", "cancel o2-re by bob-re"]);
}

fn cook_and_fetch(scene: &mut Scene<'_>, courier: &str) {
    scene.line("ready o1-re by r1-re", YES);
    for step in ["offer o1-re to", "take o1-re by", "pick_up o1-re by"] {
        scene.line(&format!("{step} {courier}"), YES);
    }
}
