//! Finds the end of a kitchen's working day, for pauses and sold-out dishes that last "for today".

use crate::Rule;
use crate::calendar::{Calendar, local_minute, next_local_minute};
use crate::city::{City, terms_of};
use crate::ids::RestaurantId;
use crate::level::Level;
use crate::limits::STOCK_RESET_MINUTE;
use crate::order::Fulfilment;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};

/// Ends of the states that a kitchen sets for the rest of its day.
#[derive(Clone, Copy, Debug)]
pub(crate) struct DayEnd {
    /// End of a pause or of busy mode: midnight, or the closing time if that is later.
    pub(crate) pause: Timestamp,
    /// Return of sold-out dishes: not before the closing time, nor after the next day's opening.
    pub(crate) stock: Timestamp,
}

impl DayEnd {
    pub(crate) fn of(
        city: &impl View,
        founded: &City,
        restaurant_id: RestaurantId,
        (now, level): (Timestamp, Level),
    ) -> Result<Self, Unreadable> {
        let zone = &founded.time_zone;
        let midnight = next_local_minute(now, 0, zone);
        let reset_after = |at| next_local_minute(at, STOCK_RESET_MINUTE, zone);
        let restaurant = city.restaurant(restaurant_id)?;
        let Some(restaurant) = restaurant.filter(|_| level.has(Rule::DayEndsAtClosing)) else {
            return Ok(Self { pause: midnight, stock: reset_after(now) });
        };
        let terms = terms_of(city, founded)?;
        let calendars = [Fulfilment::Delivery, Fulfilment::Pickup]
            .map(|it| restaurant.calendar(it, zone, terms.holidays.at(now)).until_closing());
        let end_of = |days| calendars.iter().filter_map(|it| it.day_end(now, days)).max();
        let end = end_of(-1).filter(|end| *end > now).or_else(|| end_of(0)).unwrap_or(midnight);
        let opens = |at| {
            let of = |calendar: &Calendar<'_>| {
                let state = calendar.state_at(at);
                if state.open { Some(at) } else { state.next_open }
            };
            calendars.iter().filter_map(of).min().unwrap_or(Timestamp(i64::MAX))
        };
        let is_closed_overnight = opens(now) > reset_after(now);
        let ends_at_midnight = local_minute(end, zone) == 0;
        let never_closes = [end.plus_ms(-1), end].into_iter().all(|at| opens(at) == at);
        let stock = if is_closed_overnight || (ends_at_midnight && never_closes) {
            reset_after(now)
        } else if ends_at_midnight {
            reset_after(end).min(opens(end))
        } else {
            end
        };
        Ok(Self { pause: end, stock })
    }
}
