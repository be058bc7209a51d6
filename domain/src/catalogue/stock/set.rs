//! Lets staff set the stock.

use super::hold::new_stock;
use super::{Stock, StockTarget, Supply};
use crate::account::StaffRole;
use crate::authority::require_staff;
use crate::deadline::{Deadline, Due};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::RestaurantId;
use crate::limits::{STOCK_LINES, STOCK_QUANTITY, UNTIL_MS};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::restaurant::day_end::DayEnd;
use crate::sealed::Digest;
use crate::time::Timestamp;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::sync::Arc;

/// Changes the stock of the named items, all or none. Allowed for kitchen staff, operators and API
/// keys.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetStock {
    pub restaurant_id: RestaurantId,
    /// Each dish and option at most once.
    pub changes: Vec<StockChange>,
    /// Id of the request. Without it, repeating "5 left" would add back portions sold in between.
    /// An item last set by this request is not set again.
    #[serde(default)]
    pub request: Option<Digest>,
}

/// Change of one dish or option.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StockChange {
    pub target: StockTarget,
    pub supply: Supply,
    /// Portions available from now on. Only with `Quantity`.
    pub quantity: Option<u32>,
    /// When the item returns to `InStock`. Not allowed with `InStock`.
    pub until: Option<StockExpiry>,
}

/// End of a temporary stock state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum StockExpiry {
    At(Timestamp),
    /// Ends after the kitchen's working day, usually at 05:00 local time.
    NextReset,
}

pub(crate) fn set_stock(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: SetStock,
) -> Result<Outcome, Stop> {
    let SetStock { restaurant_id, changes: lines, request } = command;
    if city.restaurant(restaurant_id)?.is_none() {
        return Err(Rejection::RestaurantUnknown.into());
    }
    require_staff(city, actor, restaurant_id, StaffRole::Kitchen)?;
    let founded = city.city()?.ok_or(Rejection::CityUnknown)?;
    field::length("/lines", lines.len(), 1..=STOCK_LINES)?;
    each_once(&lines)?;
    on_the_menu(city, restaurant_id, &lines)?;
    let reset = DayEnd::of(city, &founded, restaurant_id, (stamp.at, stamp.level))?.stock;
    let mut changes = Changes::new(stamp);
    let (mut targets, mut written, mut done_at) = (Vec::new(), false, 0);
    for (place, line) in lines.iter().enumerate() {
        let before = city.stock(restaurant_id, line.target)?;
        let before =
            before.map_or_else(|| new_stock(restaurant_id, line.target), |stock| (*stock).clone());
        let wanted = match line.applied(&before, reset) {
            Ok(wanted) => Stock { set_by: request, ..wanted },
            Err(why) => return Err(why.at(place).into()),
        };
        let repeated = request.is_some() && before.set_by == request;
        if repeated || (wanted.says_the_same(&before) && !wanted.is_to_be_remembered()) {
            done_at = done_at.max(before.revision);
            continue;
        }
        if let Err(why) = check_until(stamp.at, &wanted) {
            return Err(why.at(place).into());
        }
        if !wanted.says_the_same(&before) {
            targets.push(line.target);
        }
        written = true;
        write(&mut changes, &before, wanted);
    }
    if !written {
        return Ok(Outcome::unchanged(done_at));
    }
    if !targets.is_empty() {
        changes.event(Event::StockChanged { restaurant_id, targets });
    }
    Ok(changes.yes())
}

/// An invalid field of a change, and the rule that it breaks.
struct InvalidStockField(&'static str, String);

impl InvalidStockField {
    fn at(self, place: usize) -> Rejection {
        field::invalid(format!("/lines/{place}/{}", self.0), self.1)
    }
}

impl StockChange {
    /// Returns a copy of the stock record with this change applied.
    fn applied(&self, before: &Stock, reset: Timestamp) -> Result<Stock, InvalidStockField> {
        let mut stock = before.clone();
        match (self.supply, self.quantity) {
            (Supply::Quantity, Some(quantity)) if quantity <= STOCK_QUANTITY => {
                stock.added += i64::from(quantity) - i64::from(stock.free);
                stock.free = quantity;
            }
            (Supply::Quantity, _) => {
                let rule = format!("a number from 0 to {STOCK_QUANTITY}");
                return Err(InvalidStockField("quantity", rule));
            }
            (Supply::InStock | Supply::OutOfStock | Supply::Hidden, None) => {}
            (Supply::InStock | Supply::OutOfStock | Supply::Hidden, Some(_)) => {
                return Err(InvalidStockField(
                    "quantity",
                    "only with the state quantity".to_owned(),
                ));
            }
        }
        if self.supply == Supply::InStock && self.until.is_some() {
            return Err(InvalidStockField("until", "nothing: it is in stock already".to_owned()));
        }
        stock.supply = self.supply;
        stock.returns_at = self.until.map(|until| match until {
            StockExpiry::At(moment) => moment,
            StockExpiry::NextReset => reset,
        });
        Ok(stock)
    }
}

impl Stock {
    /// Whether the request's id must be stored even if the stock does not change. Otherwise a
    /// repeat of the request would restore portions sold in between.
    fn is_to_be_remembered(&self) -> bool {
        self.supply == Supply::Quantity && self.set_by.is_some()
    }

    fn says_the_same(&self, other: &Self) -> bool {
        self.supply == other.supply
            && self.returns_at == other.returns_at
            && (self.supply != Supply::Quantity || self.free == other.free)
    }
}

/// Checks that a temporary stock setting ends within the next 31 days. Callers detect repeated
/// requests first, because a repeat may arrive after that end.
fn check_until(now: Timestamp, wanted: &Stock) -> Result<(), InvalidStockField> {
    let fits = |until: Timestamp| (1..=UNTIL_MS).contains(&until.ms_since(now));
    if wanted.returns_at.is_none_or(fits) {
        return Ok(());
    }
    Err(InvalidStockField("until", "a time within the next 31 days".to_owned()))
}

fn each_once(lines: &[StockChange]) -> Result<(), Rejection> {
    let mut seen = BTreeSet::new();
    match lines.iter().position(|line| !seen.insert(line.target)) {
        Some(place) => Err(field::invalid(format!("/lines/{place}"), "each dish or option once")),
        None => Ok(()),
    }
}

/// Checks that all items are on the menu.
fn on_the_menu(
    city: &impl View,
    restaurant_id: RestaurantId,
    lines: &[StockChange],
) -> Result<(), Stop> {
    let menu = city
        .menu(restaurant_id)?
        .ok_or_else(|| field::invalid("/lines/0", "a dish or option of the menu"))?;
    let mut unknown: BTreeSet<StockTarget> = lines.iter().map(|line| line.target).collect();
    unknown.retain(|target| match target {
        StockTarget::Dish(dish_id) => menu.dish_ids.binary_search(dish_id).is_err(),
        StockTarget::Option(_) => true,
    });
    for group_id in &menu.option_group_ids {
        if unknown.is_empty() {
            break;
        }
        if let Some(group) = city.option_group(restaurant_id, *group_id)? {
            for option in &group.options {
                unknown.remove(&StockTarget::Option(option.id));
            }
        }
    }
    match lines.iter().position(|line| unknown.contains(&line.target)) {
        Some(place) => {
            Err(field::invalid(format!("/lines/{place}"), "a dish or option of the menu").into())
        }
        None => Ok(()),
    }
}

/// Writes the stock record, and updates the deadline at which a temporary stock setting ends
/// (`returns_at`).
fn write(changes: &mut Changes, before: &Stock, mut stock: Stock) {
    let due = Due::StockReturns(stock.restaurant_id, stock.target);
    if let Some(due_at) = before.returns_at {
        changes.write(Write::DropDeadline(Deadline { due_at, due }));
    }
    if let Some(due_at) = stock.returns_at {
        changes.write(Write::Deadline(Deadline { due_at, due }));
    }
    stock.revision = changes.stamp().index;
    changes.write(Write::Stock(Arc::new(stock)));
}
