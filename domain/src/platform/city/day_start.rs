//! The day of reports, payouts and commission invoices, which can begin after midnight.

use crate::books::{Books, founded};
use crate::calendar::{LocalDate, next_local_minute};
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};

/// Section of the terms about the start of the city's day.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DayStart {
    /// Local hour at which a day begins. Earlier sales belong to the day before.
    pub begins_hour: u8,
}

impl DayStart {
    /// Returns the setting that applies at a moment.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn at(city: &impl View, at: Timestamp) -> Result<Self, Unreadable> {
        Ok(city.terms()?.map(|terms| *terms.day.at(at)).unwrap_or_default())
    }

    /// Returns the start of a day. `None` outside the supported dates.
    pub fn start_of(self, date: LocalDate, time_zone: &str) -> Option<Timestamp> {
        let before = date.begins(time_zone)?.plus_ms(-1);
        Some(next_local_minute(before, u16::from(self.begins_hour) * 60, time_zone))
    }

    /// Returns the day to which a moment belongs.
    pub fn date_of(self, at: Timestamp, time_zone: &str) -> LocalDate {
        let date = LocalDate::of_entry(at, time_zone);
        let is_night = self.begins_hour > 0 && Some(at) < self.start_of(date, time_zone);
        date.plus_days(-i64::from(is_night)).unwrap_or(date)
    }

    /// Returns the day on which new money counts. A later start of the day moves none into a month
    /// that already has its invoices.
    pub(crate) fn booking_date(city: &impl View, at: Timestamp) -> Result<LocalDate, Unreadable> {
        let founded = founded(city)?;
        let day = Self::at(city, at)?;
        let date = day.date_of(at, &founded.time_zone);
        let is_invoiced = day.begins_hour > 0 && Some(date) < Books::of(city)?.next_invoices;
        Ok(if is_invoiced { LocalDate::of_entry(at, &founded.time_zone) } else { date })
    }
}
