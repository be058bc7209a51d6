//! Rules of level 3 for distances by road and the pay of couriers.

use super::Scene;
use crate::released::scene::YES;
use domain::city::{DispatchTerms, SetTerms, TermsSection};
use domain::order::{OrderContent, RoadDistance};
use domain::time::MINUTE_MS;
use domain::{Command, Level};

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.lines(&["open r-way", "courier carl-way"]);
    let id = scene.script.restaurant_id("r-way");
    let radius_m = scene.script.city.restaurants[&id].profile.delivery_radius_m;
    for (number, road_fees, metres, for_fees, expected) in [
        (1, Some(true), radius_m + 1, true, "NotDeliverable"),
        (2, None, radius_m, true, YES),
        (3, None, radius_m + 1, false, YES),
        (4, Some(false), radius_m + 1, true, YES),
    ] {
        if let Some(road_fees) = road_fees {
            let terms = DispatchTerms { road_fees, ..DispatchTerms::default() };
            let section = TermsSection::Dispatch(terms);
            let set = SetTerms { if_version: None, effective_from: None, section };
            scene.send("op", Command::SetTerms(Box::new(set)), YES);
        }
        let line = format!("place o{number}-way at r-way by ann{number}-way: 2 ramen");
        scene.edited(&line, expected, |command| {
            let Command::PlaceOrder(order) = command else { panic!("{command:?}") };
            let OrderContent::Basket(wanted) = &mut order.goods else { panic!("a basket") };
            wanted.road = Some(RoadDistance { metres, for_fees });
            assert_eq!(command.since(), Level::THREE);
        });
        if expected == YES {
            deliver(scene, &format!("o{number}-way"));
        }
    }
}

fn deliver(scene: &mut Scene<'_>, order: &str) {
    for step in [
        "pay #",
        "accept # by r-way",
        "ready # by r-way",
        "offer # to carl-way",
        "take # by carl-way",
        "pick_up # by carl-way",
    ] {
        scene.line(&step.replace('#', order), YES);
    }
    scene.wait(2 * MINUTE_MS);
    scene.lines(&[&format!("deliver {order} by carl-way"), &format!("pay {order}")]);
}
