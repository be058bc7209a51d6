//! Daily upload limits for each person. Uploads go through the Raft log to the disk of every node,
//! so people and restaurants that wait for approval get only a customer's limit.

use crate::Rule;
use crate::account::Account;
use crate::authority::person;
use crate::command::Command;
use crate::entry::{Actor, Stamp};
use crate::fraud::{Trace, TraceKey};
use crate::limits::{
    BYTES_A_DAY, BYTES_A_DAY_OF_COURIER, BYTES_A_DAY_OF_STAFF, PICTURES_A_DAY,
    PICTURES_A_DAY_OF_COURIER, PICTURES_A_DAY_OF_STAFF,
};
use crate::menu::{Category, Dish, LocalizedText, OptionGroup};
use crate::order::OrderContent;
use crate::outcome::{Changes, Outcome, Stop, Verdict, Write};
use crate::pricing::BasketLine;
use crate::rejection::Rejection;
use crate::time::{HOUR_MS, Timestamp};
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Length of the counted period, including the current hour.
const HOURS: i64 = 24;
/// Approximate size of a record without its texts.
const RECORD_BYTES: usize = 256;
/// Approximate size in bytes of one element of a record, such as an order line, an option or a
/// polygon's corner. Used for upload limits.
const PART_BYTES: usize = 32;

/// Bytes that a person uploaded, by hour.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct UploadHistory(Vec<(i64, u64)>);

impl UploadHistory {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Bytes uploaded within the last day.
    pub fn of_day(&self, at: Timestamp) -> u64 {
        let hour = at.0.div_euclid(HOUR_MS);
        self.0.iter().filter(|(then, _)| *then > hour - HOURS).map(|(_, bytes)| bytes).sum()
    }

    fn add(&mut self, bytes: u64, at: Timestamp) {
        let hour = at.0.div_euclid(HOUR_MS);
        self.0.retain(|(then, _)| *then > hour - HOURS);
        match self.0.last_mut().filter(|(then, _)| *then == hour) {
            Some((_, sum)) => *sum += bytes,
            None => self.0.push((hour, bytes)),
        }
    }
}

/// Group that a person belongs to, such as approved couriers. It determines how much they may
/// upload in a day.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UploaderClass {
    /// A customer, or somebody who waits for approval.
    Customer,
    /// An approved courier.
    Courier,
    /// Staff of an approved restaurant.
    Staff,
    /// An operator.
    Platform,
}

impl UploaderClass {
    /// Returns the group with the highest upload limit that a person belongs to. Roles that wait
    /// for approval do not count.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn of(city: &impl View, account: &Account) -> Result<Self, Unreadable> {
        if account.operator.is_some() {
            return Ok(Self::Platform);
        }
        for restaurant_id in account.staff.keys() {
            if city.restaurant(*restaurant_id)?.is_some_and(|restaurant| restaurant.approved) {
                return Ok(Self::Staff);
            }
        }
        let courier = match account.courier {
            Some(courier_id) => city.courier(courier_id)?,
            None => None,
        };
        let carries = courier.is_some_and(|courier| courier.approved);
        Ok(if carries { Self::Courier } else { Self::Customer })
    }

    /// Bytes that may be uploaded within a day. Operators have no limit, because they import whole
    /// cities.
    pub fn bytes_a_day(self) -> u64 {
        match self {
            Self::Customer => BYTES_A_DAY,
            Self::Courier => BYTES_A_DAY_OF_COURIER,
            Self::Staff => BYTES_A_DAY_OF_STAFF,
            Self::Platform => u64::MAX,
        }
    }

    /// Images that may be uploaded within a day.
    pub fn pictures_a_day(self) -> i64 {
        match self {
            Self::Customer => PICTURES_A_DAY,
            Self::Courier => PICTURES_A_DAY_OF_COURIER,
            Self::Staff | Self::Platform => PICTURES_A_DAY_OF_STAFF,
        }
    }
}

/// Start of the next hour. The uploads of the oldest hour then stop counting towards the daily
/// limit.
pub fn next_hour(at: Timestamp) -> Timestamp {
    Timestamp((at.0.div_euclid(HOUR_MS) + 1) * HOUR_MS)
}

impl Command {
    /// Approximate bytes that the command stores permanently. 0 for commands that are small or have
    /// a limit of their own.
    pub fn bytes(&self) -> u64 {
        #[expect(clippy::wildcard_enum_match_arm, reason = "most commands are small")]
        let bytes = match self {
            Self::PutImage(wish) => wish.variants.iter().map(|it| it.bytes.0.len()).sum(),
            Self::PutMenu(wish) => {
                menu_bytes(&wish.dishes, &wish.option_groups) + category_bytes(&wish.categories)
            }
            Self::EditMenu(wish) => menu_bytes(&wish.dishes, &wish.option_groups),
            Self::PutRestaurant(wish) => {
                let corners = wish.profile.delivery_area.as_ref().map_or(0, |area| area.0.len());
                4 * RECORD_BYTES + corners * PART_BYTES
            }
            Self::MakeQuote(wish) => 4 * RECORD_BYTES + basket_bytes(&wish.wanted.basket),
            Self::PlaceOrder(wish) => {
                let basket = match &wish.goods {
                    OrderContent::Basket(wanted) => basket_bytes(&wanted.basket),
                    // Counted with the quote.
                    OrderContent::Quote(_) => 0,
                };
                4 * RECORD_BYTES + wish.note.0.len() + basket
            }
            _ => 0,
        };
        u64::try_from(bytes).unwrap_or(u64::MAX)
    }
}

fn basket_bytes(lines: &[BasketLine]) -> usize {
    let line = |it: &BasketLine| it.note.0.len() + (4 + it.options.len()) * PART_BYTES;
    lines.iter().map(line).sum()
}

fn menu_bytes(dishes: &[Dish], groups: &[OptionGroup]) -> usize {
    let dish = |dish: &Dish| {
        let parts = dish.option_group_ids.len() + dish.prices.len();
        RECORD_BYTES + letters(&dish.title) + letters(&dish.description) + parts * PART_BYTES
    };
    let group = |group: &OptionGroup| {
        let options = group.options.iter().map(|it| 2 * PART_BYTES + letters(&it.title));
        RECORD_BYTES + letters(&group.title) + options.sum::<usize>()
    };
    dishes.iter().map(dish).sum::<usize>() + groups.iter().map(group).sum::<usize>()
}

fn category_bytes(categories: &[Category]) -> usize {
    let category = |it: &Category| letters(&it.title) + (2 + it.dish_ids.len()) * PART_BYTES;
    categories.iter().map(category).sum()
}

fn letters(words: &LocalizedText) -> usize {
    words.iter().map(|(language, text)| language.len() + text.len()).sum()
}

/// Counts the uploaded bytes, and rejects the command if the day's limit is exceeded.
pub(crate) fn counted(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    bytes: u64,
    mut outcome: Outcome,
) -> Result<Outcome, Stop> {
    let is_new = matches!(outcome.verdict, Verdict::Yes { changed: true, .. });
    let by =
        person(actor).filter(|_| is_new && bytes > 0 && stamp.level.has(Rule::DailyUploadLimits));
    let account = match by {
        Some(account_id) => city.account(account_id)?,
        None => None,
    };
    let Some(account) = account else { return Ok(outcome) };
    let right = UploaderClass::of(city, &account)?;
    if right == UploaderClass::Platform {
        return Ok(outcome);
    }
    let key = TraceKey::Account(account.id);
    let fits = |load: &UploadHistory| {
        let sum = load.of_day(stamp.at).saturating_add(bytes);
        let until = next_hour(stamp.at);
        if sum > right.bytes_a_day() { Err(Rejection::TooMuch { until }) } else { Ok(()) }
    };
    // The command may have changed the same trace record, as every order does.
    let written = outcome.writes.iter_mut().rev().find_map(|write| {
        let Write::Trace(trace) = write else { return None };
        (trace.key == key).then_some(trace)
    });
    if let Some(trace) = written {
        fits(&trace.load)?;
        Arc::make_mut(trace).load.add(bytes, stamp.at);
        return Ok(outcome);
    }
    let mut trace = Trace::load(city, key)?;
    fits(&trace.load)?;
    trace.load.add(bytes, stamp.at);
    let mut changes = Changes::new(stamp);
    trace.save(&mut changes);
    outcome.writes.extend(changes.yes().writes);
    Ok(outcome)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn uploads_stop_counting_towards_the_daily_limit_after_24_hours() {
        let mut load = UploadHistory::default();
        let at = |hour: i64| Timestamp(hour * HOUR_MS + 7);
        for hour in 100..130 {
            load.add(10, at(hour));
            load.add(5, at(hour));
        }
        assert_eq!((load.of_day(at(129)), load.0.len()), (24 * 15, 24));
        assert_eq!((load.of_day(at(152)), load.of_day(at(153))), (15, 0));
        assert_eq!(next_hour(at(3)), Timestamp(4 * HOUR_MS));
    }
}
