//! Rules of level 3 for phone numbers.

use super::Scene;
use crate::released::scene::{SAME, YES};
use domain::account::{ChangeProfile, OwnCommand, ShowContact};
use domain::limits::{PEOPLE_FOUND, SEALED_BYTES};
use domain::sealed::Sealed;
use domain::{AccessCommand, Command, Level};

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.lines(&[
        "signup bell",
        "open r-bell",
        "role bell-helper support",
        "role bell-reader auditor",
    ]);
    for (bytes, expected) in [(SEALED_BYTES + 1, "FieldInvalid"), (SEALED_BYTES, YES)] {
        scene.edited("place o-bell at r-bell by bell: 2 ramen", expected, |command| {
            let Command::PlaceOrder(order) = command else { panic!("{command:?}") };
            order.contact = Some(Sealed(vec![1; bytes]));
            assert_eq!(command.since(), Level::THREE);
        });
    }
    scene.lines(&["pay o-bell", "cancel o-bell by bell", "pay o-bell"]);
    let account_id = scene.script.account_id("bell");
    let set_phone = |bytes: usize| {
        let phone = Some(Sealed(vec![2; bytes]));
        let wish = ChangeProfile { phone, ..ChangeProfile::none(account_id) };
        Command::Own(Box::new(OwnCommand::Profile(wish)))
    };
    let show = |people: usize| {
        let wish = ShowContact { people: vec![account_id; people], ..ShowContact::default() };
        Command::Access(Box::new(AccessCommand::ShowContact(wish)))
    };
    for (by, command, expected) in [
        ("bell", set_phone(SEALED_BYTES + 1), "FieldInvalid"),
        ("bell", set_phone(SEALED_BYTES), YES),
        ("bell", set_phone(0), YES),
        ("bell", set_phone(0), SAME),
        ("bell", set_phone(40), YES),
        ("bell", show(1), "Forbidden"),
        ("bell-reader", show(1), "Forbidden"),
        ("bell-helper", show(PEOPLE_FOUND + 1), "FieldInvalid"),
        ("bell-helper", show(PEOPLE_FOUND), YES),
    ] {
        assert_eq!(command.since(), Level::THREE);
        scene.send(by, command, expected);
    }
    scene.line("erase bell by op for letter", YES);
}
