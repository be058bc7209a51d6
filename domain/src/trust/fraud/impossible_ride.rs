//! Detects deliveries that arrived faster than any vehicle can ride.
//!
//! A dishonest courier and customer can report pick-up and delivery within a minute, for a coupon,
//! a bonus or a stolen card. The log contains no courier positions, but it knows both doors and the
//! reported times. An honest courier who forgot to report may send both steps at the door. So a
//! single case is an event for operators, and the fraud rules use only a high share of them.

use super::CounterKind;
use crate::delivery::{Progress, ReportedTime};
use crate::event::Event;
use crate::order::StepKind;
use crate::order::case::OrderCase;
use crate::time::SECOND_MS;
use crate::view::{Unreadable, View};

/// The highest plausible speed in a straight line through a city: 108 km/h.
const FASTEST_M_PER_S: i64 = 30;
/// Distance in metres up to which a short ride is never suspicious, because couriers report late.
const NEXT_DOOR_M: u32 = 500;

/// Whether nobody can ride this distance in this time.
fn is_impossible(distance_m: u32, took_ms: i64) -> bool {
    let needed_ms = i64::from(distance_m) * SECOND_MS / FASTEST_M_PER_S;
    distance_m > NEXT_DOOR_M && took_ms < needed_ms
}

impl OrderCase {
    /// Detects impossibly fast rides. Stores the time at pick-up, and checks the ride's duration
    /// when the courier reaches the door.
    pub(crate) fn rides(
        &mut self,
        city: &impl View,
        to: Progress,
        told: ReportedTime,
    ) -> Result<(), Unreadable> {
        let Some(left_at) = self.delivery().map(|delivery| delivery.left_at) else {
            return Ok(());
        };
        match to {
            Progress::PickedUp => {
                self.change_delivery(|delivery| delivery.left_at = Some(told));
                return Ok(());
            }
            Progress::AtDoor | Progress::Delivered => {}
            Progress::AtStore | Progress::Returning | Progress::Returned => return Ok(()),
        }
        let Some(left) = left_at else { return Ok(()) };
        self.change_delivery(|delivery| delivery.left_at = None);
        // The clocks of the phone and the server can differ by minutes.
        if left.by_phone != told.by_phone {
            return Ok(());
        }
        let (distance_m, took_ms) = (self.order().distance_m, told.at.ms_since(left.at));
        // After a hand-over the ride began somewhere on the way.
        let is_partial = self.order().rescues().next_back() == Some(StepKind::HandOver);
        if is_partial || !is_impossible(distance_m, took_ms) {
            return Ok(());
        }
        let order_id = self.order().id;
        let (Some(delivery_id), Some(courier_id)) = (self.order().delivery_id, self.holder())
        else {
            return Ok(());
        };
        self.event(Event::RideImpossible {
            delivery_id,
            order_id,
            courier_id,
            distance_m,
            took_ms,
        });
        self.count(city, CounterKind::ImpossibleRides)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rides_above_108_km_per_hour_are_impossible() {
        assert!(!is_impossible(500, 0), "a tap that comes late");
        assert!(is_impossible(501, 0));
        assert!(is_impossible(3_000, 99_999));
        assert!(!is_impossible(3_000, 100_000));
        // Reports with times in the wrong order are rejected earlier.
        assert!(is_impossible(3_000, -1));
        assert!(!is_impossible(u32::MAX, i64::MAX));
    }
}
