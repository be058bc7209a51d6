//! The deliveries of one courier as a node follows them, with the position that each may show.

use super::fan_out::Mailbox;
use super::fix::{Fix, Metres, distance_m};
use super::geofence::Geofence;
use super::trail::LiveTrail;
use super::window::DOOR_HIDDEN_M;
use domain::ids::{AccountId, OrderId};
use domain::time::Timestamp;
use domain::tracking::ArrivalPlace;

/// Progress of a delivery, as far as tracking needs it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stage {
    BeforePickUp,
    /// The courier has the food, also after a failed attempt at the door.
    Carrying,
    AtDoor,
    /// The order ended at this time.
    Ended(Timestamp),
}

/// One delivery of a courier, from the assignment until some minutes after its end.
#[derive(Debug)]
pub(super) struct Leg {
    pub order_id: OrderId,
    pub customer_id: AccountId,
    pub door: Metres,
    /// Place where the courier must go next for this order: the restaurant, then the door.
    pub target: Metres,
    /// When this node learned of the delivery.
    pub began_at: Timestamp,
    pub fence: u32,
    pub stage: Stage,
    /// True if the courier was away from the door after the order had ended.
    pub has_left_door: bool,
    /// Stop at which an arrival is expected. `None` if there is none.
    pub next_stop: Option<(ArrivalPlace, Geofence)>,
    /// When this node last proposed the arrival at `next_stop`, or the trail after the end.
    pub proposed_at: Option<Timestamp>,
    /// `None` once the trail is stored or given up.
    pub trail: Option<LiveTrail>,
    /// True if the last position of the trail came from the app to this node.
    pub is_direct: bool,
    /// Newest position that was not near another customer's door.
    pub shown: Option<Fix>,
    /// True if the courier is near another customer's door now.
    pub at_other_stop: bool,
    pub mailbox: Mailbox,
}

impl Leg {
    pub(super) fn new(
        (order_id, customer_id): (OrderId, AccountId),
        door: Metres,
        began_at: Timestamp,
        mailbox: Mailbox,
    ) -> Self {
        Self {
            order_id,
            customer_id,
            door,
            target: door,
            began_at,
            fence: 0,
            stage: Stage::BeforePickUp,
            has_left_door: false,
            next_stop: None,
            proposed_at: None,
            trail: Some(LiveTrail::default()),
            is_direct: false,
            shown: None,
            at_other_stop: false,
            mailbox,
        }
    }

    /// When the order ended. `None` while it is open.
    pub(super) fn ended_at(&self) -> Option<Timestamp> {
        if let Stage::Ended(at) = self.stage { Some(at) } else { None }
    }

    /// Ends the leg. Its trail stays, and so does its door until the courier has left it.
    pub(super) fn end(&mut self, at: Timestamp) {
        self.stage = Stage::Ended(at);
        (self.shown, self.next_stop, self.proposed_at) = (None, None, None);
        if let Some(trail) = &mut self.trail {
            trail.end_at(at);
        }
    }

    /// Adds a position to the trail, unless it was measured after the end of the order.
    pub(super) fn record(&mut self, fix: &Fix, is_direct: bool) {
        if self.ended_at().is_none_or(|ended_at| fix.at <= ended_at)
            && let Some(trail) = &mut self.trail
        {
            trail.add(fix);
            self.is_direct = is_direct;
        }
    }

    fn is_near_door(&self, fix: &Fix) -> bool {
        distance_m(self.door, fix.metres) <= DOOR_HIDDEN_M
    }

    /// Returns whether a position could reveal the door of this leg.
    fn would_reveal_door(&self, fix: &Fix) -> bool {
        self.stage != Stage::BeforePickUp && !self.has_left_door && self.is_near_door(fix)
    }
}

/// Returns whether the courier must go to the same place next for all open legs. Otherwise slow
/// positions near one stop may be from the way to another one.
pub(super) fn has_one_target(legs: &[Leg]) -> bool {
    let mut targets = legs.iter().filter(|leg| leg.ended_at().is_none()).map(|leg| leg.target);
    targets.next().is_some_and(|first| targets.all(|target| target == first))
}

/// Makes a position the shown one of each open leg, unless it is near another customer's door, and
/// wakes the streams of the orders.
pub(super) fn show(legs: &mut [Leg], fix: &Fix) {
    for number in 0..legs.len() {
        let customer_id = legs[number].customer_id;
        let others = legs.iter().filter(|other| other.customer_id != customer_id);
        let hidden = others.filter(|other| other.would_reveal_door(fix));
        let other_door_m = hidden.map(|other| distance_m(other.door, fix.metres)).reduce(f32::min);
        let leg = &mut legs[number];
        if let Some(ended_at) = leg.ended_at() {
            leg.has_left_door |= fix.at > ended_at && !leg.is_near_door(fix);
            continue;
        }
        // Neighbours still see the courier at their own door.
        let own_door_m = distance_m(leg.door, fix.metres);
        leg.at_other_stop = other_door_m
            .is_some_and(|other_door_m| leg.stage != Stage::AtDoor || own_door_m > other_door_m);
        if !leg.at_other_stop && leg.shown.is_none_or(|shown| shown.at <= fix.at) {
            leg.shown = Some(*fix);
        }
        leg.mailbox.wake();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn leg(customer: u8, door_m: f32, stage: Stage) -> Leg {
        let ids = (OrderId([customer; 16]), AccountId([customer; 16]));
        Leg { stage, ..Leg::new(ids, [0.0, door_m], Timestamp(0), Mailbox::default()) }
    }

    /// Moves the courier, and returns what the customer of the first leg is shown.
    fn moved(legs: &mut [Leg], at_s: i64, north_m: f32) -> (Option<f32>, bool) {
        show(legs, &Fix::north(at_s, north_m));
        (legs[0].shown.map(|fix| fix.metres[1]), legs[0].at_other_stop)
    }

    #[test]
    fn position_is_frozen_within_150_metres_of_another_customers_door() {
        let mut legs = [leg(1, 2_000.0, Stage::Carrying), leg(2, 1_000.0, Stage::Carrying)];
        assert_eq!(moved(&mut legs, 1, 849.0), (Some(849.0), false));
        assert_eq!(moved(&mut legs, 2, 1_000.0), (Some(849.0), true));
        assert_eq!(legs[1].shown.unwrap().metres[1], 1_000.0, "the door's own customer sees all");
        assert_eq!(moved(&mut legs, 3, 1_151.0), (Some(1_151.0), false));
    }

    #[test]
    fn door_of_a_delivered_order_is_hidden_until_the_courier_has_left_it() {
        let mut legs = [leg(1, 2_000.0, Stage::BeforePickUp), leg(2, 1_000.0, Stage::AtDoor)];
        legs[1].end(Timestamp(0));
        assert_eq!(moved(&mut legs, 1, 1_000.0), (None, true));
        assert_eq!(moved(&mut legs, 2, 1_200.0), (Some(1_200.0), false));
        assert_eq!(moved(&mut legs, 3, 1_000.0), (Some(1_000.0), false));
        assert_eq!(legs[1].shown, None, "an ended order shows no position");
    }

    #[test]
    fn position_is_not_frozen_by_the_customers_own_door_or_by_food_that_is_not_picked_up() {
        let mut legs = [
            leg(1, 1_000.0, Stage::Carrying),
            leg(1, 1_000.0, Stage::Carrying),
            leg(2, 1_000.0, Stage::BeforePickUp),
        ];
        assert_eq!(moved(&mut legs, 1, 1_000.0), (Some(1_000.0), false));
    }

    #[test]
    fn neighbour_of_another_customer_sees_the_courier_after_the_arrival_at_their_own_door() {
        let mut legs = [leg(1, 1_050.0, Stage::Carrying), leg(2, 1_000.0, Stage::Carrying)];
        assert_eq!(moved(&mut legs, 1, 1_050.0), (None, true));
        legs[0].stage = Stage::AtDoor;
        assert_eq!(moved(&mut legs, 2, 1_050.0), (Some(1_050.0), false));
        assert_eq!(moved(&mut legs, 3, 1_020.0), (Some(1_050.0), true), "nearer to the other door");
    }

    #[test]
    fn courier_with_two_doors_has_one_target_only_after_the_first_delivery() {
        let mut legs = [leg(1, 2_000.0, Stage::Carrying), leg(2, 1_000.0, Stage::Carrying)];
        assert!(!has_one_target(&legs));
        legs[1].end(Timestamp(0));
        assert!(has_one_target(&legs));
        legs[0].end(Timestamp(0));
        assert!(!has_one_target(&legs));
    }

    #[test]
    fn trail_of_an_ended_order_takes_late_positions_from_before_its_end_only() {
        let mut leg = leg(1, 0.0, Stage::Carrying);
        leg.end(Timestamp(20_000));
        [0, 20, 40].into_iter().for_each(|at_s| leg.record(&Fix::north(at_s, 0.0), true));
        let times: Vec<_> = leg.trail.unwrap().points().iter().map(|it| it.at.0).collect();
        assert_eq!(times, [0, 20_000]);
    }
}
