//! Commands, fields and rules that began with level 5. Each new one is sent here.

use super::scene::{SAME, Scene, YES};
use domain::city::Operate;
use domain::level::RaiseLevel;
use domain::sealed::Sealed;
use domain::setup::{SetSetup, SetupPart};
use domain::{Command, Level};

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.send("system", Command::RaiseLevel(RaiseLevel { to: Level::FIVE }), SAME);
    heartbeat(scene);
    scene.send("r1-own", Command::Operate(Operate::KeepHistory), "Forbidden");
    scene.send("op", Command::Operate(Operate::KeepHistory), YES);
}

fn heartbeat(scene: &mut Scene<'_>) {
    let set = |expected_version, sealed| {
        Command::SetSetup(SetSetup { part: SetupPart::Heartbeat, expected_version, sealed })
    };
    for (by, expected) in [("r1-own", "Forbidden"), ("op", "LoginNotFresh"), ("system", YES)] {
        scene.send(by, set(0, Some(Sealed(vec![1; 9]))), expected);
    }
    scene.send("system", set(1, None), YES);
}
