//! Rules of level 3 for the times of shifts.

use super::Scene;
use crate::released::scene::{SAME, YES};
use domain::courier::{SetCourierShift, Shift, ShiftChange};
use domain::delivery::DispatchCommand;
use domain::time::{DAY_MS, HOUR_MS, MINUTE_MS};
use domain::{Command, Level};

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.lines(&["courier sasha", "signup sasha-friend"]);
    let account_id = scene.script.account_id("sasha");
    let courier_id = scene.script.city.accounts[&account_id].courier.unwrap();
    let now = scene.script.city.at;
    let end = |ms: i64| ShiftChange::End(Some(now.plus_ms(ms)));
    let next = |from: i64, until: i64| {
        ShiftChange::Next(Some(Shift { from: now.plus_ms(from), until: now.plus_ms(until) }))
    };
    let set = |change| {
        Command::Dispatch(Box::new(DispatchCommand::Shift(SetCourierShift { courier_id, change })))
    };
    assert_eq!(set(end(1)).since(), Level::THREE);
    for (by, change, expected) in [
        ("sasha-friend", end(HOUR_MS), "Forbidden"),
        ("sasha", end(0), "FieldInvalid"),
        ("sasha", end(DAY_MS + 1), "FieldInvalid"),
        ("sasha", end(DAY_MS), YES),
        ("sasha", end(DAY_MS), SAME),
        ("op", ShiftChange::End(None), YES),
        ("sasha", next(-10 * MINUTE_MS, HOUR_MS), "FieldInvalid"),
        ("sasha", next(1 - 10 * MINUTE_MS, HOUR_MS), YES),
        ("sasha", next(14 * DAY_MS + 1, 15 * DAY_MS), "FieldInvalid"),
        ("sasha", next(14 * DAY_MS, 15 * DAY_MS + 1), "FieldInvalid"),
        ("sasha", next(14 * DAY_MS, 15 * DAY_MS), YES),
        ("sasha", ShiftChange::Next(None), YES),
        ("sasha", next(1, 2), YES),
    ] {
        scene.send(by, set(change), expected);
    }
    scene.edited("online sasha by sasha", YES, |command| {
        let Command::SetCourierOnline(wish) = command else { panic!("{command:?}") };
        wish.until = Some(now.plus_ms(1));
        assert_eq!(command.since(), Level::THREE);
    });
    for is_online in [true, false] {
        scene.wait(1);
        scene.fire_deadlines();
        assert_eq!(scene.script.city.couriers[&courier_id].online, is_online);
    }
    scene.send("sasha", set(end(HOUR_MS)), "FieldInvalid");
    for (from, starts_it) in [(30 * MINUTE_MS + 2, true), (30 * MINUTE_MS + 3, false)] {
        scene.send("sasha", set(next(from, HOUR_MS)), YES);
        scene.line("online sasha by sasha", YES);
        assert_eq!(scene.script.city.couriers[&courier_id].shift_until.is_some(), starts_it);
        scene.line("offline sasha by sasha", YES);
    }
    scene.line("erase sasha by op for letter", YES);
    assert_eq!(scene.script.city.couriers[&courier_id].next_shift, None);
    scene.send("op", set(next(HOUR_MS, 2 * HOUR_MS)), "CourierNotReady");
}
