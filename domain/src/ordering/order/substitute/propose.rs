//! Proposes substitutions in the kitchen's name.

use super::{ItemChange, Substitution};
use crate::city::terms_of;
use crate::correction::RequestKey;
use crate::deadline::Due;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{OrderId, RestaurantId};
use crate::level::Level;
use crate::menu::Allergen;
use crate::order::case::OrderCase;
use crate::order::kitchen::order_of_kitchen;
use crate::order::sale::on_sale;
use crate::order::{Order, OrderStatus, StepKind};
use crate::outcome::{Outcome, Stop};
use crate::pricing::{BasketLine, Receipt, ReceiptLine, Terms, price_line_alone};
use crate::rejection::Rejection;
use crate::stock::hold::{portions, reserve};
use crate::stock::{StockHold, StockTarget};
use crate::time::Timestamp;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// Proposes to change one item. Allowed for staff of the restaurant. Only one proposal can be open.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProposeSubstitution {
    pub order_id: OrderId,
    pub restaurant_id: RestaurantId,
    /// Position of the item on the receipt, from 0.
    pub line: u32,
    pub instead: ItemChange,
    /// Allergens that the menu's words name for the substitute, whatever the restaurant declares.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub named_allergens: BTreeSet<Allergen>,
    /// Identifies the request, so that its late repeat changes nothing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key: Option<RequestKey>,
}

impl ProposeSubstitution {
    pub(crate) fn since(&self) -> Level {
        match &self.instead {
            _ if self.key.is_some() => Level::FIVE,
            _ if !self.named_allergens.is_empty() => Level::THREE,
            ItemChange::Replace(line) => line.since(),
            ItemChange::Remove | ItemChange::Fewer { .. } => Level::ONE,
        }
    }
}

pub(crate) fn propose_substitution(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: ProposeSubstitution,
) -> Result<Outcome, Stop> {
    let ProposeSubstitution { order_id, restaurant_id, line, instead, named_allergens, key } =
        command;
    let mut case = order_of_kitchen(city, stamp, actor, restaurant_id, order_id)?;
    case.order().stop_repeat(key)?;
    let status = case.order().status;
    match status {
        OrderStatus::Accepted | OrderStatus::Preparing => {}
        OrderStatus::Pending { .. }
        | OrderStatus::Placed { .. }
        | OrderStatus::Ready
        | OrderStatus::HandedOff
        | OrderStatus::Completed
        | OrderStatus::Rejected { .. }
        | OrderStatus::Expired
        | OrderStatus::Cancelled { .. }
        | OrderStatus::NoShow => {
            return Err(Rejection::OrderMovedOn { state: status.state() }.into());
        }
    }
    if let Some(open) = &case.order().substitution {
        return Err(if open.line == line && open.instead == instead {
            Stop::Repeated(case.order().revision)
        } else {
            Rejection::ProposalOpen.into()
        });
    }
    let priced = priced(city, &case, line, &instead)?;
    let holds = kept(city, case.order(), line, priced.as_ref())?;
    for hold in &holds {
        case.change_stock(city, hold.target, |stock| stock.reserve(hold.quantity))?;
    }
    let answer_by = case.at().plus_ms(case.rules().substitution_ms);
    let new_allergens = new_allergens(case.order(), line, priced.as_ref(), &named_allergens);
    let proposed_at = case.at();
    let open = Substitution { line, instead, priced, new_allergens, holds, proposed_at, answer_by };
    case.order_mut().substitution = Some(Box::new(open));
    case.keep_request(key);
    case.step(StepKind::SubstitutionProposed);
    case.set_deadline(answer_by, Due::SubstitutionBy(order_id));
    case.event(Event::SubstitutionProposed { order_id, restaurant_id, line, answer_by });
    Ok(case.yes())
}

/// Prices the changed item. `None` if it is removed.
fn priced(
    city: &impl View,
    case: &OrderCase,
    line: u32,
    instead: &ItemChange,
) -> Result<Option<ReceiptLine>, Stop> {
    let order = case.order();
    let before = line_of(&order.receipt, line)
        .ok_or_else(|| field::invalid("/line", "the number of a line on the receipt, from 0"))?;
    let place = usize::try_from(line).unwrap_or(usize::MAX);
    let priced = match instead {
        ItemChange::Remove => return Ok(None),
        ItemChange::Fewer { quantity } => order
            .receipt
            .fewer(place, *quantity)
            .ok_or_else(|| field::invalid("/quantity", "at least one, and fewer than ordered"))?,
        // The customer's note and wishes for the line also hold for the dish that replaces it.
        ItemChange::Replace(wanted) => ReceiptLine {
            note: before.note.clone(),
            if_unavailable: before.if_unavailable,
            ..case.price_line(city, wanted, order.when.sold_at(case.at()))?
        },
    };
    if order.receipt.replaced(place, Some(priced.clone())).is_none() {
        let rule = "an item that costs no more than the original";
        return Err(field::invalid("/instead", rule).into());
    }
    Ok(Some(priced))
}

impl OrderCase {
    /// Prices an item with the current menu, at the prices of the moment `sold_at`.
    pub(crate) fn price_line(
        &self,
        city: &impl View,
        wanted: &BasketLine,
        sold_at: Timestamp,
    ) -> Result<ReceiptLine, Stop> {
        let order = self.order();
        let (Some(founded), Some(restaurant)) =
            (city.city()?, city.restaurant(order.restaurant_id)?)
        else {
            return Err(Rejection::RestaurantUnknown.into());
        };
        let terms = terms_of(city, &founded)?;
        let at = self.at();
        let with = Terms {
            level: Level::of(city)?,
            language: &founded.language,
            time_zone: &founded.time_zone,
            menu_version: restaurant.menu_version,
            terms_version: terms.version,
            at: sold_at,
            fulfilment: order.fulfilment,
            distance_m: order.charged_m(),
            restaurant_fee: restaurant.profile.delivery_fee,
            zone: None,
            fees: terms.fees.at(at),
            taxes: terms.taxes_for(order.when, at, self.level()),
            country: terms.country.at(at),
            coupon: None,
        };
        let found = on_sale(city, order.restaurant_id, std::slice::from_ref(wanted))?;
        let priced = price_line_alone(wanted, &found, &with);
        Ok(priced.map_err(|problem| Rejection::BasketInvalid { line: 0, problem })?)
    }
}

/// Reserves the stock that the substitute needs in addition to that of the original item, until the
/// customer answers.
fn kept(
    city: &impl View,
    order: &Order,
    line: u32,
    priced: Option<&ReceiptLine>,
) -> Result<Vec<StockHold>, Stop> {
    let (Some(before), Some(priced)) = (line_of(&order.receipt, line), priced) else {
        return Ok(Vec::new());
    };
    let has = portions_of(before);
    let mut needs = portions_of(priced);
    needs.retain(|target, quantity| {
        *quantity = quantity.saturating_sub(has.get(target).copied().unwrap_or(0));
        *quantity > 0
    });
    Ok(reserve(city, order.restaurant_id, &needs, order.kitchen_at)?.holds)
}

fn portions_of(line: &ReceiptLine) -> BTreeMap<StockTarget, u32> {
    portions(&Receipt { lines: vec![line.clone()], ..Receipt::default() })
}

/// Allergens that only the substitute contains.
fn new_allergens(
    order: &Order,
    line: u32,
    priced: Option<&ReceiptLine>,
    named: &BTreeSet<Allergen>,
) -> BTreeSet<Allergen> {
    match (line_of(&order.receipt, line), priced) {
        (Some(before), Some(priced)) => &(&priced.allergens | named) - &before.allergens,
        (None, _) | (Some(_), None) => BTreeSet::new(),
    }
}

fn line_of(receipt: &Receipt, line: u32) -> Option<&ReceiptLine> {
    usize::try_from(line).ok().and_then(|place| receipt.lines.get(place))
}
