//! Rules of level 3 for who is blamed for a late order.

use super::Scene;
use domain::time::MINUTE_MS;

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.lines(&["open r1-late", "courier carl-late", "online carl-late foot"]);
    // The kitchen waits for a courier before it cooks, and that courier walks.
    scene.lines(&[
        "place o1-late at r1-late by ann-late cash: 1 ramen",
        "accept o1-late by r1-late",
    ]);
    for (minutes, steps) in [
        (44, &["offer o1-late to carl-late", "take o1-late by carl-late"][..]),
        (4, &["at_store o1-late by carl-late"]),
        (11, &["ready o1-late by r1-late", "pick_up o1-late by carl-late"]),
        (25, &["deliver o1-late by carl-late", "claim o1-late as c1-late late by ann-late"]),
    ] {
        scene.wait(minutes * MINUTE_MS);
        scene.lines(steps);
    }
}
