//! Converts local times of a day to timestamps, also when clocks change for summer or winter.

use crate::time::Timestamp;
use jiff::civil::{Date, DateTime};
use jiff::tz::{AmbiguousOffset, TimeZone};
use jiff::{SignedDuration, ToSpan};

/// Minutes in a local day.
pub(super) const DAY_MINUTES: i32 = 1440;

/// Converts local minutes, counted from today's midnight, to timestamps.
pub(super) struct Days<'a> {
    pub(super) zone: &'a TimeZone,
    pub(super) today: Date,
}

impl Days<'_> {
    /// Converts the start of an opening range. If clocks show that time twice, the first one
    /// counts. If they skip it, the range starts after the gap.
    pub(super) fn opens(&self, minute: i32) -> Option<Timestamp> {
        self.moment(minute, |before, _| before)
    }

    /// Converts the end of an opening range. If clocks show that time twice, the second one counts.
    /// If they skip it, the range ends after the gap.
    pub(super) fn closes(&self, minute: i32) -> Option<Timestamp> {
        self.moment(minute, |_, after| after)
    }

    fn moment(
        &self,
        minute: i32,
        choose: impl FnOnce(jiff::Timestamp, jiff::Timestamp) -> jiff::Timestamp,
    ) -> Option<Timestamp> {
        let day = self.today.checked_add(minute.div_euclid(DAY_MINUTES).days()).ok()?;
        let minute = minute.rem_euclid(DAY_MINUTES);
        let hour = i8::try_from(minute / 60).ok()?;
        let local: DateTime = day.at(hour, i8::try_from(minute % 60).ok()?, 0, 0);
        let moment = match self.zone.to_ambiguous_timestamp(local).offset() {
            AmbiguousOffset::Unambiguous { offset } => offset.to_timestamp(local).ok()?,
            // The clock jumps over this time, so the end of the gap counts.
            AmbiguousOffset::Gap { before, .. } => {
                let inside = before.to_timestamp(local).ok()?;
                let mut jumps = self.zone.preceding(inside + SignedDuration::from_nanos(1));
                jumps.next()?.timestamp()
            }
            AmbiguousOffset::Fold { before, after } => {
                choose(before.to_timestamp(local).ok()?, after.to_timestamp(local).ok()?)
            }
        };
        Some(Timestamp(moment.as_millisecond()))
    }
}
