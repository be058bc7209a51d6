//! Allergens and diets of dishes as they are offered: with their preselected options, and with the
//! options that a customer must choose from.

use domain::ids::{DishId, OptionGroupId};
use domain::limits::LINE_OPTIONS;
use domain::menu::{Allergen, Contents, Dish, DishOption, OptionGroup};
use domain::stock::{Stock, StockTarget};
use domain::time::Timestamp;
use search::meaning::MenuWording;
use search::{Allergens, Diets};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use storage::MenuGraph;

/// Computes the values that allergen and diet filters compare, for the dishes of one menu.
pub(super) struct Suitability {
    wording: MenuWording,
    groups: BTreeMap<OptionGroupId, GroupAllergens>,
}

/// Allergens that an option group adds to a dish.
struct GroupAllergens {
    /// Allergens that the options in stock may have. An option without a statement may have all.
    possible: Allergens,
    /// Allergens that the options declare or name. Only these contradict a diet.
    known: Allergens,
    /// Diets that forbid the meat of a preselected option, or of all choices in a required group.
    against: Diets,
}

impl Suitability {
    pub(super) fn new(
        menu: Option<&MenuGraph>,
        stocks: &BTreeMap<StockTarget, Arc<Stock>>,
    ) -> Self {
        let wording = MenuWording::new(menu.map_or(&[], |menu| &menu.menu.categories));
        let dishes = menu.into_iter().flat_map(|menu| &menu.dishes);
        let dishes: BTreeMap<DishId, &Dish> = dishes.map(|it| (it.id, it.as_ref())).collect();
        let read = |option: &DishOption| {
            let dish = option.dish_id.and_then(|id| dishes.get(&id).copied());
            (option.contents(dish), wording.named_by_option(option, dish))
        };
        // The result serves every time of day, so a sold-out option counts only once it is back.
        let left = |target| stocks.get(&target).map_or(u32::MAX, |it| it.left_at(Timestamp(0)));
        let of_group = |group: &OptionGroup| GroupAllergens {
            possible: added(group, |option| {
                let (contents, named) = read(option);
                let of_dish = option.dish_id.map_or(u32::MAX, |id| left(StockTarget::Dish(id)));
                (possible(&contents, &named), left(StockTarget::Option(option.id)).min(of_dish))
            }),
            against: diets_against(group, |option| {
                wording
                    .diets_against(option, option.dish_id.and_then(|id| dishes.get(&id).copied()))
            }),
            known: added(group, |option| {
                let (contents, named) = read(option);
                (contents.allergens.into_iter().chain(named).collect(), u32::MAX)
            }),
        };
        let groups = menu.into_iter().flat_map(|menu| &menu.option_groups);
        let groups = groups.filter(|it| !it.archived).map(|it| (it.id, of_group(it))).collect();
        Self { wording, groups }
    }

    /// Diets that a dish suits, and allergens that it may have.
    pub(super) fn of(&self, dish: &Dish) -> (Diets, Allergens) {
        let mut allergens = possible(&dish.contents(), &self.wording.named_by_dish(dish));
        let mut diets = self.wording.diets(dish);
        for group in dish.option_group_ids.iter().filter_map(|id| self.groups.get(id)) {
            allergens = allergens.and(group.possible);
            diets = diets.after_adding(group.known).filter(|it| !group.against.has(it));
        }
        (diets, allergens)
    }
}

/// Allergens that a dish or option may have: those declared or named, or all if none are stated.
pub fn possible(contents: &Contents, named: &BTreeSet<Allergen>) -> Allergens {
    match contents.is_stated {
        true => contents.allergens.union(named).copied().collect(),
        false => Allergens::UNKNOWN,
    }
}

/// Allergens of a group's preselected options and of the choices that it requires. `of_option`
/// returns the allergens of an option and its portions in stock.
fn added(group: &OptionGroup, of_option: impl Fn(&DishOption) -> (Allergens, u32)) -> Allergens {
    // A larger minimum is checked as if every option were needed.
    let needs_all = group.min as usize > LINE_OPTIONS;
    let needed = if needs_all { 0 } else { group.min as usize };
    let mut certain = Allergens::default();
    // Allergens of the best ways to choose 0, 1, 2 and more portions among the options so far.
    let mut ways = vec![Allergens::UNKNOWN; needed + 1];
    ways[0] = Allergens::default();
    for option in group.options.iter().filter(|it| it.default || group.min > 0) {
        let (allergens, left) = of_option(option);
        if option.default || needs_all {
            certain = certain.and(allergens);
        }
        let portions = option.max_quantity.min(left) as usize;
        for count in (1..=needed).rev() {
            ways[count] = ways[count].or(ways[count.saturating_sub(portions)].and(allergens));
        }
    }
    certain.and(ways[needed])
}

fn diets_against(group: &OptionGroup, of_option: impl Fn(&DishOption) -> Diets) -> Diets {
    let choices = group.options.iter().filter(|_| group.min > 0).map(&of_option);
    let unavoidable = choices.reduce(|all, one| all.filter(|it| one.has(it))).unwrap_or_default();
    group.options.iter().filter(|it| it.default).map(&of_option).fold(unavoidable, Diets::and)
}
