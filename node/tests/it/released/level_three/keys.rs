//! Rules of level 3 for lost keys of people.

use super::Scene;
use crate::released::scene::{SAME, YES};
use domain::Command;
use domain::city::{RecoverContact, ReplaceLostKey, RestoreCommand};
use domain::limits::{SEALED_BYTES, TEXT_LETTERS};
use domain::sealed::{KeyName, Sealed};

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.edited("signup keyless", YES, |command| {
        let Command::SignUp(wish) = command else { panic!("{command:?}") };
        wish.key = Some(KeyName([1; 16]));
    });
    scene.lines(&["address lost-home of keyless says home", "role key-helper support"]);
    let account_id = scene.script.account_id("keyless");
    let replace = |lost: u8, letters: usize| {
        let (lost, key, reason) =
            (KeyName([lost; 16]), KeyName([lost + 1; 16]), "x".repeat(letters));
        let wish = ReplaceLostKey { account_id, lost, key, reason };
        Command::Restore(RestoreCommand::ReplaceLostKey(wish))
    };
    let recover = |bytes: usize| {
        let wish = RecoverContact { account_id, contact: Sealed(vec![2; bytes]) };
        Command::Restore(RestoreCommand::RecoverContact(wish))
    };
    for (by, command, expected) in [
        ("system", recover(40), SAME),
        ("key-helper", replace(1, 1), "Forbidden"),
        ("op", replace(7, 1), SAME),
        ("op", replace(1, 0), "FieldInvalid"),
        ("op", replace(1, TEXT_LETTERS + 1), "FieldInvalid"),
        ("op", replace(1, TEXT_LETTERS), YES),
        ("op", replace(1, 1), SAME),
        ("op", recover(40), "Forbidden"),
        ("system", recover(SEALED_BYTES + 1), "FieldInvalid"),
        ("system", recover(SEALED_BYTES), YES),
        ("system", recover(40), SAME),
        // No node has these keys, so a backup with this person would be incomplete.
        ("system", Command::Restore(RestoreCommand::EraseAgain { account_id }), YES),
        ("op", replace(2, 1), "AccountUnknown"),
        ("system", recover(40), "AccountUnknown"),
    ] {
        scene.send(by, command, expected);
    }
}
