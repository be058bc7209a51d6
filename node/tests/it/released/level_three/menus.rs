//! Rules of level 3 for allergens, ages and preselected options.

use super::super::scene::YES;
use super::Scene;
use domain::Command;
use domain::order::OrderContent;
use domain::time::MINUTE_MS;

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.lines(&["open r1-stated auto", "allergens r1-stated: gyoza none"]);
    // Stated to have no allergen, naming one, and not stated.
    for (order, substitute) in [": 1 gyoza", " names Nuts: 1 gyoza", ": 1 tea"].iter().enumerate() {
        substitute_unanswered(scene, order, substitute);
    }
    scene.edited("allergens r1-stated: gyoza none, tea Milk", YES, |command| {
        let Command::EditMenu(edit) = command else { panic!("{command:?}") };
        edit.dishes[0].alcohol = true;
        let option = &mut edit.option_groups[0].options[0];
        (option.default, option.dish_id) = (true, Some(edit.dishes[0].id));
    });
    // It now needs a higher age.
    substitute_unanswered(scene, 3, ": 1 gyoza");
    scene.line("place o4-stated at r1-stated by ann4-stated cash: 4 tea", YES);
    let group = scene.script.option_group_id("size");
    for (dish, expected) in
        [("tea+large", "BasketInvalid"), ("gyoza", "BasketInvalid"), ("tea", YES)]
    {
        let line = format!("place o5-stated at r1-stated by ann4-stated cash: 4 {dish}");
        scene.edited(&line, expected, |command| {
            if let Command::PlaceOrder(place) = command
                && let OrderContent::Basket(wanted) = &mut place.goods
            {
                wanted.basket[0].none_of = vec![group];
            }
        });
    }
}

fn substitute_unanswered(scene: &mut Scene<'_>, n: usize, substitute: &str) {
    scene.lines(&[
        &format!("place o{n}-stated at r1-stated by ann{n}-stated cash or_substitute: 1 ramen"),
        &format!("propose o{n}-stated line 0 by r1-stated{substitute}"),
    ]);
    scene.wait(5 * MINUTE_MS);
    scene.fire_deadlines();
}
