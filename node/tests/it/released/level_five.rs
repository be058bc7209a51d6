//! Commands, fields and rules that began with level 5. Each new one is sent here.

use super::scene::{SAME, Scene, YES};
use domain::city::Operate;
use domain::level::RaiseLevel;
use domain::sealed::Sealed;
use domain::setup::{SetSetup, SetupPart};
use domain::{Actor, Command, Level};

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.send("system", Command::RaiseLevel(RaiseLevel { to: Level::FIVE }), SAME);
    heartbeat(scene);
    scene.send("r1-own", Command::Operate(Operate::KeepHistory), "Forbidden");
    scene.send("op", Command::Operate(Operate::KeepHistory), YES);
    new_keys(scene);
}

fn new_keys(scene: &mut Scene<'_>) {
    let (part, sealed) = (SetupPart::Keys, Some(Sealed(vec![1; 9])));
    let set = Command::SetSetup(SetSetup { part, expected_version: 0, sealed });
    scene.send("r1-own", set.clone(), "Forbidden");
    scene.send("op", set.clone(), "LoginNotFresh");
    scene.line("login op session op-keys token a", YES);
    let account_id = scene.script.account_id("op");
    let session_id = Some(scene.script.session_id("op-keys"));
    let epoch = scene.script.city.accounts[&account_id].epoch;
    for expected in [YES, "SessionEnded"] {
        scene.send_as(Actor::Account { account_id, session_id, epoch }, set.clone(), expected);
    }
    scene.send("op", set, SAME);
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
