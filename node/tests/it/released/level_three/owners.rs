//! Rules of level 3 for restaurants' own coupons, reported reviews and cancellations.

use super::Scene;
use crate::released::scene::{SAME, YES};
use domain::Command;
use domain::ids::RatingId;
use domain::limits::OWN_COUPONS_RUNNING;
use domain::moderation::ModerationCommand;
use domain::rating::{ModerateReview, ReportReason, ReportReview};
use domain::sealed::Sealed;

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.lines(&["open r-ow", "grant boss-ow at r-ow owner"]);
    coupons(scene);
    scene.lines(&["place o-ow at r-ow by ann-ow: 2 ramen", "pay o-ow", "seen o-ow by r-ow"]);
    scene.lines(&["accept o-ow by r-ow", "start o-ow by r-ow", "cancel o-ow by ann-ow"]);
    scene.line("pay o-ow", YES);
    scene.line("seen o-ow by r-ow", YES);
    scene.line("seen o-ow by r-ow", SAME);
    reviews(scene);
}

fn coupons(scene: &mut Scene<'_>) {
    let own = |rest: &str| format!("coupon {rest} of r-ow only r-ow by_restaurant by boss-ow");
    scene.line("coupon CITY-OW only r-ow by_restaurant", YES);
    scene.line(&own("CITY-OW"), "FieldInvalid");
    scene.line("coupon OWN0 of r-ow only r-ow by boss-ow", "FieldInvalid");
    scene.line("coupon OWN0 of r-ow by_restaurant by boss-ow", "FieldInvalid");
    scene.line("coupon OWN0 of r-ow only r-ow by_restaurant by r-ow", "Forbidden");
    for number in 0..OWN_COUPONS_RUNNING {
        scene.line(&own(&format!("OWN{number}")), YES);
    }
    scene.line(&own("OWN0"), SAME);
    scene.line(&own("OWN0 fixed 100"), YES);
    scene.line(&own("MORE-OW"), "LimitReached");
    scene.line("coupon OWN0 only r-ow", "FieldInvalid");
    scene.line("coupon OWN0 only r-ow by_restaurant disabled", YES);
    scene.line(&own("OWN0"), "Forbidden");
    scene.line(&own("MORE-OW"), YES);
}

fn reviews(scene: &mut Scene<'_>) {
    let rating_id = RatingId::of(scene.script.order_id("o-ow"));
    let restaurant_id = scene.script.restaurant_id("r-ow");
    let report = || {
        let wish = ReportReview { rating_id, restaurant_id, reason: ReportReason::Abuse };
        Command::Moderation(Box::new(ModerationCommand::ReportReview(wish)))
    };
    let decide = |text_hidden, reply_hidden| {
        let wish = ModerateReview { rating_id, text_hidden, reply_hidden, reason: "read".into() };
        Command::Moderation(Box::new(ModerationCommand::ModerateReview(wish)))
    };
    rate(scene, b"");
    scene.send("boss-ow", report(), "FieldInvalid");
    rate(scene, b"rude");
    scene.send("r-ow", report(), "Forbidden");
    scene.send("boss-ow", report(), YES);
    scene.send("boss-ow", decide(Some(true), None), "Forbidden");
    scene.send("op", decide(None, None), "FieldInvalid");
    scene.send("op", decide(None, Some(true)), "FieldInvalid");
    scene.send("op", decide(Some(false), None), YES);
    scene.send("boss-ow", report(), SAME);
    rate(scene, b"ruder");
    scene.send("boss-ow", report(), YES);
    scene.line("reply o-ow by boss-ow at r-ow", YES);
    scene.send("op", decide(Some(true), Some(true)), YES);
    rate(scene, b"rudest");
    scene.send("op", decide(Some(true), Some(true)), SAME);
}

fn rate(scene: &mut Scene<'_>, words: &[u8]) {
    scene.edited("rate o-ow by ann-ow stars 1", YES, |command| {
        let Command::RateOrder(rating) = command else { panic!("{command:?}") };
        rating.words = Sealed(words.to_vec());
    });
}
