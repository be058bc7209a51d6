//! Periods in which at least one courier works, as far as couriers have announced them.

use super::{Availability, MINUTE};

/// Time in which no courier is expected who has not announced a shift.
const SOON_MS: f64 = 60.0 * MINUTE;
/// Time for which announced shifts are taken as complete, if there are any.
const ANNOUNCED_MS: f64 = 180.0 * MINUTE;

/// Periods that do not overlap, the earliest first.
#[derive(Debug, Default)]
pub(crate) struct Shifts(Vec<[f64; 2]>);

impl Shifts {
    /// Joins the periods of single couriers.
    pub(crate) fn new(mut all: Vec<[f64; 2]>) -> Self {
        all.sort_by(|one, other| one[0].total_cmp(&other[0]));
        all.dedup_by(|later, earlier| {
            let overlaps = later[0] <= earlier[1];
            if overlaps {
                earlier[1] = earlier[1].max(later[1]);
            }
            overlaps
        });
        Self(all)
    }

    /// Says whether somebody will pick up food at the moment `at`. `None` if that is so soon that
    /// it depends on the present work of the couriers.
    pub(crate) fn availability(&self, at: f64, now: f64) -> Option<Availability> {
        let next = self.0.get(self.0.partition_point(|period| period[1] < at));
        let is_covered = next.is_some_and(|period| period[0] <= at);
        let known_until = now + ANNOUNCED_MS;
        let is_known = at <= known_until && self.0.first().is_some_and(|it| it[0] <= known_until);
        let found =
            if is_known && !is_covered { Availability::Nobody } else { Availability::Available };
        (at > now + SOON_MS).then_some(found)
    }
}
