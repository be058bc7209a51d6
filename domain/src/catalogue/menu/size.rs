//! Sizes of dishes and baskets, in portions. A portion is the room that one main dish takes in a
//! courier's bag. Sizes are stored from feature level 3 on, so other rules need a new level.

mod words;

use super::{Dish, Menu};
use crate::Rule;
use crate::ids::{DishId, RestaurantId};
use crate::order::case::OrderCase;
use crate::pricing::{BasketLine, Receipt};
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};

/// Number of parts into which a portion is divided.
const PARTS: u64 = 20;
/// Baskets up to this many portions fit any bag, so their prices are not compared with the menu.
const FEW_PORTIONS: u32 = 4;
/// Most dishes that are read to find the price of a main dish.
const PRICE_SAMPLE: usize = 12;
/// A dish of unknown kind is small if a main dish costs at least this many times as much.
const CHEAPER_BY: i64 = 4;

/// Room that a dish takes in a courier's bag.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DishSize {
    /// Estimated from the menu. In a command, it removes the stated size.
    Auto,
    /// A twentieth of a portion, like a sauce.
    Tiny,
    /// A fifth of a portion, like a can.
    Small,
    /// Half a portion, like a side dish.
    Half,
    /// One portion, like a pizza.
    Regular,
    /// Two portions, like a family pizza.
    Large,
    /// Eight portions, like a party tray.
    Tray,
}

impl DishSize {
    fn parts(self) -> u64 {
        match self {
            Self::Tiny => 1,
            Self::Small => PARTS / 5,
            Self::Half => PARTS / 2,
            Self::Auto | Self::Regular => PARTS,
            Self::Large => 2 * PARTS,
            Self::Tray => 8 * PARTS,
        }
    }
}

/// A basket line, with the dishes that its options stand for and their quantities.
struct PackedLine {
    dish_id: DishId,
    quantity: u32,
    extras: Vec<(DishId, u32)>,
}

/// Size of a basket in portions, rounded up. Preselected options count only if the basket names
/// them.
///
/// # Errors
/// If the state cannot be read.
pub fn basket_size(
    city: &impl View,
    restaurant_id: RestaurantId,
    basket: &[BasketLine],
) -> Result<u32, Unreadable> {
    let mut lines = Vec::with_capacity(basket.len());
    for line in basket {
        let mut extras = Vec::new();
        let dish = city.dish(restaurant_id, line.dish_id)?.filter(|_| !line.options.is_empty());
        for group_id in dish.iter().flat_map(|dish| &dish.option_group_ids) {
            let Some(group) = city.option_group(restaurant_id, *group_id)? else { continue };
            extras.extend(line.options.iter().filter_map(|chosen| {
                let option = group.options.iter().find(|it| it.id == chosen.option_id)?;
                Some((option.dish_id?, chosen.quantity))
            }));
        }
        lines.push(PackedLine { dish_id: line.dish_id, quantity: line.quantity, extras });
    }
    size_of_lines(city, restaurant_id, &lines)
}

/// Size of a priced basket in portions, rounded up.
///
/// # Errors
/// If the state cannot be read.
pub fn receipt_size(
    city: &impl View,
    restaurant_id: RestaurantId,
    receipt: &Receipt,
) -> Result<u32, Unreadable> {
    let lines = receipt.lines.iter().map(|line| PackedLine {
        dish_id: line.dish_id,
        quantity: line.quantity,
        extras: line.options.iter().filter_map(|it| Some((it.dish_id?, it.quantity))).collect(),
    });
    size_of_lines(city, restaurant_id, &lines.collect::<Vec<_>>())
}

fn size_of_lines(
    city: &impl View,
    restaurant_id: RestaurantId,
    lines: &[PackedLine],
) -> Result<u32, Unreadable> {
    let Some(menu) = city.menu(restaurant_id)? else { return Ok(0) };
    match add_up(city, &menu, lines, 0)? {
        few @ 0..=FEW_PORTIONS => Ok(few),
        _ => add_up(city, &menu, lines, main_price(city, &menu)? / CHEAPER_BY),
    }
}

/// Adds the portions of all lines. Dishes of unknown kind are small up to the price `cheap`.
fn add_up(
    city: &impl View,
    menu: &Menu,
    lines: &[PackedLine],
    cheap: i64,
) -> Result<u32, Unreadable> {
    let parts_of = |dish_id: DishId| -> Result<u64, Unreadable> {
        let dish = city.dish(menu.restaurant_id, dish_id)?;
        Ok(dish.map_or(PARTS, |dish| size_of_dish(&dish, menu, cheap).parts()))
    };
    let mut all = 0_u64;
    for line in lines {
        // Main dishes among the options are the content of a set meal, and the others come on top.
        let (mut mains, mut sides) = (0_u64, 0_u64);
        for (dish_id, quantity) in &line.extras {
            let parts = parts_of(*dish_id)?;
            let sum = if parts >= PARTS { &mut mains } else { &mut sides };
            *sum = sum.saturating_add(parts * u64::from(*quantity));
        }
        let each = parts_of(line.dish_id)?.max(mains).saturating_add(sides);
        all = all.saturating_add(each.saturating_mul(u64::from(line.quantity)));
    }
    Ok(u32::try_from(all.div_ceil(PARTS)).unwrap_or(u32::MAX))
}

fn size_of_dish(dish: &Dish, menu: &Menu, cheap: i64) -> DishSize {
    let by_words = || {
        let category = menu.categories.iter().find(|it| it.dish_ids.contains(&dish.id));
        words::size(&dish.title, category.map(|it| &it.title))
    };
    // A dish without a price may get it from its options.
    let is_cheap = (1..=cheap).contains(&dish.price.0);
    let by_price = if is_cheap { DishSize::Small } else { DishSize::Regular };
    dish.size.or_else(by_words).unwrap_or(by_price)
}

/// Estimates the price of a main dish: two thirds of the menu cost no more.
fn main_price(city: &impl View, menu: &Menu) -> Result<i64, Unreadable> {
    let shown = menu.categories.iter().flat_map(|category| &category.dish_ids);
    let mut prices = Vec::with_capacity(PRICE_SAMPLE);
    for dish_id in shown.step_by(menu.dish_ids.len().div_ceil(PRICE_SAMPLE).max(1)) {
        prices.extend(city.dish(menu.restaurant_id, *dish_id)?.map(|dish| dish.price.0));
    }
    prices.sort_unstable();
    Ok(prices.get(prices.len() * 2 / 3).copied().unwrap_or(0))
}

impl OrderCase {
    /// Stores the size of the order's receipt in its delivery.
    pub(crate) fn measure_delivery(&mut self, city: &impl View) -> Result<(), Unreadable> {
        if self.level().has(Rule::VehicleLimits) && self.delivery().is_some() {
            let size = receipt_size(city, self.order().restaurant_id, &self.order().receipt)?;
            self.change_delivery(|delivery| delivery.size = size);
        }
        Ok(())
    }
}
