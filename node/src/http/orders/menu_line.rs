//! Looks up a line of an order in today's menu, for substitutions and reorders.

use crate::http::request::error::ApiResult;
use domain::ids::{DishId, OptionGroupId, OptionId, RestaurantId};
use domain::menu::{Allergen, Dish, OptionGroup};
use domain::pricing::BasketLine;
use search::meaning::MenuWording;
use std::collections::BTreeSet;
use std::sync::Arc;
use storage::CityView;

/// A dish on sale with its option groups.
pub(super) struct MenuLine {
    dish: Arc<Dish>,
    groups: Vec<Arc<OptionGroup>>,
}

/// Allergens of a dish with the options of a line.
pub(super) struct LineAllergens {
    pub(super) declared: BTreeSet<Allergen>,
    /// True if the dish and all its options have a statement.
    pub(super) is_stated: bool,
    /// Allergens that the words of the menu name.
    pub(super) named: BTreeSet<Allergen>,
}

impl MenuLine {
    /// Reads the dish. `None` if it is unknown, removed or hidden.
    pub(super) fn read(view: &CityView, at: RestaurantId, id: DishId) -> ApiResult<Option<Self>> {
        let Some(dish) = view.dish(at, id)?.filter(|dish| !dish.archived && !dish.hidden) else {
            return Ok(None);
        };
        let mut groups = Vec::new();
        for group_id in &dish.option_group_ids {
            groups.extend(view.option_group(at, *group_id)?.filter(|group| !group.archived));
        }
        Ok(Some(Self { dish, groups }))
    }

    pub(super) fn offers(&self, id: OptionId) -> bool {
        self.groups.iter().flat_map(|group| &group.options).any(|option| option.id == id)
    }

    /// Optional groups that would add a preselected option to the line.
    pub(super) fn unasked_extras(&self, line: &BasketLine) -> Vec<OptionGroupId> {
        let adds = |group: &&Arc<OptionGroup>| group.min == 0 && adds_defaults(group, line);
        self.groups.iter().filter(adds).map(|group| group.id).collect()
    }

    /// Collects the allergens of the dish and of the line's options.
    pub(super) fn allergens(&self, view: &CityView, line: &BasketLine) -> ApiResult<LineAllergens> {
        let menu = view.menu(self.dish.restaurant_id)?;
        let wording = MenuWording::new(menu.as_ref().map_or(&[], |menu| &menu.categories));
        let mut named = wording.named_by_dish(&self.dish);
        let mut declared = self.dish.contents();
        for group in &self.groups {
            let defaults = adds_defaults(group, line);
            let all = group.options.iter();
            for option in all.filter(|it| (defaults && it.default) || is_chosen(it.id, line)) {
                let dish = option.dish_id.map(|id| view.dish(group.restaurant_id, id));
                let dish = dish.transpose()?.flatten();
                declared = declared.with(option.contents(dish.as_deref()));
                named.extend(wording.named_by_option(option, dish.as_deref()));
            }
        }
        Ok(LineAllergens { declared: declared.allergens, is_stated: declared.is_stated, named })
    }
}

fn is_chosen(id: OptionId, line: &BasketLine) -> bool {
    line.options.iter().any(|option| option.option_id == id)
}

fn adds_defaults(group: &OptionGroup, line: &BasketLine) -> bool {
    group.options.iter().any(|option| option.default)
        && !group.options.iter().any(|option| is_chosen(option.id, line))
        && !line.none_of.contains(&group.id)
}
