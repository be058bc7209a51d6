//! Rules of level 3 for money.

use super::super::scene::{SAME, YES};
use super::Scene;
use domain::Command;
use domain::time::MINUTE_MS;

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.lines(&["open r1-mo", "courier carl-mo", "coupon MONEY fixed 500"]);
    scene.lines(&["terms taxes: standard 210000, food 100000, basic 0", "terms fees service 101"]);
    // A large tea stands for gyoza, which has another tax class.
    scene.edited("menu r1-mo", YES, |command| {
        let Command::PutMenu(menu) = command else { panic!("{command:?}") };
        menu.dishes[1].tax_class = Some("food".to_owned());
        menu.option_groups[0].options[0].dish_id = Some(menu.dishes[1].id);
    });
    refunds(scene);
    refund_of_lines_after_an_amount(scene);
    late_orders(scene);
    scene.line("terms policy commission 101", "FieldInvalid");
    scene.line("terms policy late 30 no_courier 5 commission 50 courier 200 tip 100", YES);
    scene.line("refund o1-mo as f8-mo amount 100 courier", YES);
    scene.line("terms policy", YES);
    scene.line("terms policy", SAME);
}

fn pick_up(scene: &mut Scene<'_>, order: &str) {
    for step in
        ["ready # by r1-mo", "offer # to carl-mo", "take # by carl-mo", "pick_up # by carl-mo"]
    {
        scene.line(&step.replace('#', order), YES);
    }
}

fn refunds(scene: &mut Scene<'_>) {
    let place = |tip| {
        format!("place o1-mo at r1-mo by ann-mo coupon MONEY tip {tip}: 2 tea+large, 2 ramen")
    };
    scene.line(&place(7_001), "TipTooHigh");
    scene.lines(&[&place(1_000), "pay o1-mo", "accept o1-mo by r1-mo"]);
    pick_up(scene, "o1-mo");
    scene.wait(10 * MINUTE_MS);
    scene.lines(&["deliver o1-mo by carl-mo", "pay o1-mo"]);
    scene.line("tip o1-mo as t1-mo by ann-mo amount 6001", "TipTooHigh");
    scene.line("tip o1-mo as t1-mo by ann-mo amount 6000", YES);
    scene.lines(&["pay o1-mo of t1-mo", "pay o1-mo of t1-mo"]);
    scene.line("refund o1-mo as f1-mo tip of t9-mo", "FieldInvalid");
    scene.line("refund o1-mo as f1-mo tip of t1-mo amount 6001", "OverCaptured");
    scene.lines(&["refund o1-mo as f1-mo tip of t1-mo", "pay o1-mo of t1-mo"]);
    scene.line("refund o1-mo as f1-mo tip of t1-mo", SAME);
    scene.line("claim o1-mo as c1-mo by ann-mo missing: 1 of 0", YES);
    for refund in [
        "concede c1-mo at r1-mo",
        "refund o1-mo as f2-mo restaurant: 1 of 0",
        "refund o1-mo as f3-mo courier: 1 of 1",
        "refund o1-mo as f4-mo amount 100 courier",
        "refund o1-mo as f5-mo fees restaurant",
        "refund o1-mo as f6-mo tip amount 300",
    ] {
        scene.lines(&[refund, "pay o1-mo"]);
    }
    scene.line("refund o1-mo as f7-mo fees", "OverCaptured");
    scene.line("calls o1-mo event e1-mo unrefunded f2-mo", YES);
}

/// The dishes are paid back in full, and the rest must not come from the tip.
fn refund_of_lines_after_an_amount(scene: &mut Scene<'_>) {
    scene.lines(&["place o8-mo at r1-mo by bob-mo tip 2000: 1 ramen", "pay o8-mo"]);
    scene.line("accept o8-mo by r1-mo", YES);
    pick_up(scene, "o8-mo");
    scene.wait(10 * MINUTE_MS);
    scene.lines(&["deliver o8-mo by carl-mo", "pay o8-mo"]);
    scene.lines(&["refund o8-mo as f9-mo amount 300 platform", "pay o8-mo"]);
    scene.lines(&["refund o8-mo as f10-mo restaurant: 1 of 0", "pay o8-mo"]);
}

/// Each order is promised within 33 minutes.
fn late_orders(scene: &mut Scene<'_>) {
    for number in 2..=7 {
        scene.line(&format!("place o{number}-mo at r1-mo by p{number}-mo cash: 1 ramen"), YES);
        scene.line(&format!("accept o{number}-mo by r1-mo"), YES);
        scene.line(&format!("start o{number}-mo by r1-mo"), YES);
    }
    pick_up(scene, "o5-mo");
    let shown = scene.script.city.at.plus_ms(53 * MINUTE_MS);
    scene.edited("cancel o2-mo by p2-mo", YES, |command| {
        let Command::CancelOrder(cancel) = command else { panic!("{command:?}") };
        cancel.expected_at = Some(shown);
    });
    scene.wait(33 * MINUTE_MS);
    scene.line("cancel o3-mo by p3-mo", YES);
    scene.wait(1);
    scene.line("cancel o4-mo by p4-mo", YES);
    scene.wait(20 * MINUTE_MS - 2);
    scene.line("cancel o5-mo by p5-mo", "OrderMovedOn");
    scene.wait(1);
    scene.line("cancel o5-mo by p5-mo", YES);
    pick_up(scene, "o6-mo");
    scene.lines(&["fail o6-mo by carl-mo refused", "direct o6-mo disposed by op"]);
    scene.lines(&["ready o7-mo by r1-mo", "cancel o7-mo by op"]);
}
