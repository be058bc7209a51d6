//! Commands, fields and rules that began with level 4. Each new one is sent here.

use super::scene::{SAME, Scene};
use domain::level::RaiseLevel;
use domain::{Command, Level};

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.send("system", Command::RaiseLevel(RaiseLevel { to: Level::FOUR }), SAME);
}
