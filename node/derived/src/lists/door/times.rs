//! Says whether a restaurant is open for one address and how long it takes, with the desk's
//! disruptions.

use super::{CALENDAR_STEPS, Door, Kitchen, OpenState, Spot};
use crate::lists::opening::with_pauses;
use crate::lists::trip::Departure;
use domain::time::Timestamp;

impl Door<'_> {
    pub(super) fn departure(&self, kitchen: &Kitchen, at: Timestamp) -> Departure {
        kitchen.departure(at).later(self.disruptions.extra_ms(kitchen.id, at))
    }

    pub(super) fn state(&self, kitchen: &Kitchen, at: Timestamp) -> OpenState {
        let context = (&*self.kitchens.time_zone, self.table.terms.as_deref());
        with_pauses(&self.disruptions, kitchen.id, at, |at| {
            kitchen.state(self.question.fulfilment, at, context)
        })
    }

    pub(super) fn is_open(&self, spot: &Spot, kitchen: &Kitchen, at: Timestamp) -> bool {
        if self.disruptions.paused_until(kitchen.id, at).is_some() {
            return false;
        }
        let known = spot.is_open(self.question.fulfilment, at);
        known.unwrap_or_else(|| {
            self.spend(CALENDAR_STEPS);
            self.state(kitchen, at).open
        })
    }
}
