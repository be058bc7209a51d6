//! Rules of level 3 for the sizes of orders and the limits of vehicles.

use super::super::scene::{SAME, YES};
use super::Scene;
use domain::Command;
use domain::city::{DispatchTerms, SetTerms, TermsSection, VehicleLimits};
use domain::menu::DishSize;

const NO: &str = "NotOfferable";

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.lines(&["open r1-ve auto", "courier carl-ve", "courier cora-ve", "online cora-ve car"]);
    scene.lines(&["auto carl-ve on by carl-ve", "auto cora-ve on by cora-ve"]);
    scene.edited("menu r1-ve", YES, |command| {
        let Command::PutMenu(menu) = command else { panic!("{command:?}") };
        menu.dishes[1].size = Some(DishSize::Tray);
    });
    scene.line("menu r1-ve", SAME);
    // These have 17, 8, 9, 8 and 1 portions.
    let baskets = ["2 gyoza, 1 tea", "1 gyoza", "1 gyoza, 5 tea", "1 gyoza", "1 ramen"];
    for (n, basket) in (1..).zip(baskets) {
        scene.line(&format!("place o{n}-ve at r1-ve by ann{n}-ve cash: {basket}"), YES);
    }
    scene.line("offer o1-ve to carl-ve", NO);
    scene.line("plan o1-ve to carl-ve", NO);
    scene.lines(&["plan o1-ve to cora-ve", "online cora-ve foot"]);
    scene.line("take o1-ve by cora-ve", "OfferClosed");
    scene.lines(&["online cora-ve car", "plan o1-ve to cora-ve", "take o1-ve by cora-ve"]);
    scene.lines(&["plan o2-ve to carl-ve", "take o2-ve by carl-ve"]);
    scene.line("swap o2-ve to carl-ve and o1-ve with cora-ve", NO);
    scene.line("join o3-ve to carl-ve", NO);
    scene.lines(&["join o4-ve to carl-ve", "join o3-ve to cora-ve"]);
    scene.line("swap o2-ve to carl-ve and o3-ve with cora-ve", NO);
    scene.line("offer o5-ve to carl-ve by op", NO);

    let usual = DispatchTerms::default().bicycle;
    set_bicycle(scene, VehicleLimits { orders: 5, ..usual }, "FieldInvalid");
    set_bicycle(scene, VehicleLimits { portions: 17, ..usual }, YES);
    scene.line("swap o2-ve to carl-ve and o3-ve with cora-ve", YES);
    set_bicycle(scene, VehicleLimits { orders: 4, portions: 99, to_door_m: 100, ..usual }, YES);
    scene.line("plan o5-ve to carl-ve", NO);
    scene.lines(&["offer o5-ve to carl-ve by op", "take o5-ve by carl-ve"]);
    set_bicycle(scene, usual, YES);
    set_bicycle(scene, usual, SAME);
    for n in 1..=baskets.len() {
        scene.line(&format!("cancel o{n}-ve by op operator"), YES);
    }
}

fn set_bicycle(scene: &mut Scene<'_>, bicycle: VehicleLimits, expected: &str) {
    let section = TermsSection::Dispatch(DispatchTerms { bicycle, ..DispatchTerms::default() });
    let wish = SetTerms { if_version: None, effective_from: None, section };
    scene.send("op", Command::SetTerms(Box::new(wish)), expected);
}
