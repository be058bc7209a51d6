//! Payments at once, restricted accounts and sellers' details, which began with level 4.

use super::scene::{SAME, Scene, YES};
use domain::Command;
use domain::books::BooksCommand;
use domain::ledger::Payee;
use domain::payout::{NoteRestriction, SealedTaxDetails, SetTaxDetails};
use domain::script::digest;
use domain::sealed::Sealed;

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.line("open r1-local", YES);
    scene.line("place o1-local at r1-local by ann-local ideal: 1 ramen", "FieldInvalid");
    for line in [
        "terms methods",
        "place o1-local at r1-local by ann-local ideal: 1 ramen",
        "pay o1-local action",
        "calls o1-local event e1-local captured",
        "cancel o1-local by ann-local",
        "pay o1-local",
    ] {
        scene.line(line, YES);
    }
    let restaurant_id = scene.script.restaurant_id("r1-sum");
    let details = Some(SealedTaxDetails {
        sealed: Sealed("tax".into()),
        digest: digest("tax"),
        postcode: "33201".to_owned(),
    });
    for (by, wish) in [
        (
            "system",
            BooksCommand::NoteRestriction(NoteRestriction {
                restaurant_id,
                id: "acct_1".to_owned(),
                is_restricted: true,
            }),
        ),
        (
            "op",
            BooksCommand::SetTaxDetails(SetTaxDetails {
                payee: Payee::Restaurant(restaurant_id),
                details,
                employment: None,
            }),
        ),
    ] {
        for (by, expected) in [("ann-local", "Forbidden"), (by, YES), (by, SAME)] {
            scene.send(by, Command::Books(Box::new(wish.clone())), expected);
        }
    }
}
