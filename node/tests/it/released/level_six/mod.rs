//! Commands, fields and rules that began with level 6.

mod access;
mod invoices;
mod menus;
mod offers;
mod opening;
mod people;

use super::scene::{SAME, Scene};
use domain::level::RaiseLevel;
use domain::{Command, Level};

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.send("system", Command::RaiseLevel(RaiseLevel { to: Level::SIX }), SAME);
    access::tell(scene);
    invoices::tell(scene);
    menus::tell(scene);
    offers::tell(scene);
    opening::tell(scene);
    people::tell(scene);
}
