//! Finds the allergens that the words of a menu name. Words can warn; they never prove that an
//! allergen is absent.

use super::describe::concepts_of;
use domain::menu::{Allergen, Dish, DishOption};
use std::collections::BTreeSet;

/// Allergens that the title or description of a dish names, in any of its languages.
pub fn allergens_named_by_dish(dish: &Dish) -> BTreeSet<Allergen> {
    dish.title.values().chain(dish.description.values()).flat_map(|text| named(text)).collect()
}

/// Allergens that the title of an option names, or the dish that it stands for.
pub fn allergens_named_by_option(option: &DishOption, dish: Option<&Dish>) -> BTreeSet<Allergen> {
    let own = option.title.values().flat_map(|text| named(text));
    own.chain(dish.into_iter().flat_map(allergens_named_by_dish)).collect()
}

fn named(text: &str) -> BTreeSet<Allergen> {
    concepts_of::<&str>("", text, "", &[]).allergens().clone()
}
