//! A restaurant's own business, which began with level 4.

use super::scene::{SAME, Scene, YES};

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.line("open r1-shop", YES);
    scene.line("credit r1-shop limit 0", YES);
    scene.line("hire o1-shop at r1-shop", "CreditLimit");
    scene.line("credit r1-shop limit 5000 by r1-shop", "Forbidden");
    scene.line("credit r1-shop limit 5000", YES);
    scene.line("hire o1-shop at r1-shop by ann-cap", "Forbidden");
    scene.line("hire o1-shop at r1-shop collect 900", YES);
    scene.line("credit r1-shop limit 1000", YES);
    scene.line("rehire o1-shop at r1-shop tip 1100", "CreditLimit");
    scene.line("credit r1-shop limit 5000", YES);
    scene.line("rehire o1-shop at r1-shop tip 50 collect 0 in 120", YES);
    scene.line("unhire o1-shop at r1-shop", YES);
    scene.line("unhire o1-shop at r1-shop", SAME);
    scene.line("shop r1-shop both slug casa", YES);
    scene.line("shop r1-shop both slug casa", SAME);
    scene.line("phone_order o2-shop at r1-shop cash: 2 ramen", YES);
    scene.line("pass_on o2-shop at r1-shop", YES);
    scene.line("pass_on o2-shop at r1-shop", SAME);
    scene.line("bring o2-shop at r1-shop absent", "OrderMovedOn");
    scene.line("bring o2-shop at r1-shop out", YES);
    scene.line("bring o2-shop at r1-shop absent", "TooEarly");
    scene.line("bring o2-shop at r1-shop delivered", YES);
    scene.line("bring o2-shop at r1-shop delivered", SAME);
    scene.line("shop_paid r1-shop amount 100", YES);
    scene.line("shop_paid r1-shop amount 100", SAME);
}
