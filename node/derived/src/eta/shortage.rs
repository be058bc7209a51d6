//! Says whether couriers are short, and why: for lists, baskets, time slots and kitchens.

use super::Eta;
use super::facts::OrderFacts;
use super::promises::{NEXT_DOOR_M, beside};
use super::prospect::Prospect;
use super::survey::Survey;
use crate::lists::door::{Door, Listing};
use crate::lists::pace::Pace;
use crate::supply::{Availability, Load, MINUTE, Presence, straight_ms};
use api::restaurants::{CourierShortage, ShortageCause};
use domain::city::DispatchTerms;
use domain::delivery::{Delivery, DeliveryState};
use domain::limits::{FORECAST_MS, SLOT_MS};
use domain::order::{Fulfilment, Order, OrderRequest, OrderTiming, RelativeWindow, travel_ms};
use domain::position::Position;
use domain::restaurant::Restaurant;
use domain::time::{MINUTE_MS, Timestamp};
use std::sync::Arc;
use std::sync::atomic::Ordering;

/// Time ahead for which a slot is compared with the couriers' queue.
const QUEUE_MS: f64 = 180.0 * MINUTE;
/// Time for which an offered slot must stay possible, so that the customer can fill a basket.
const CHECKOUT_MS: f64 = 15.0 * MINUTE;

/// Prospect of a courier for an order in the kitchen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Collection {
    /// A courier will probably fetch the food at this minute.
    At(Timestamp),
    /// No courier can fetch it.
    Nobody,
}

impl Pace {
    /// Shortage for a small order over this straight distance now. `None` if there is none.
    pub fn shortage(&self, distance_m: u32) -> Option<ShortageCause> {
        match (self.availability(distance_m), self.availability(0)) {
            (Availability::Available, _) => None,
            (Availability::Busy, _) => Some(ShortageCause::Busy),
            (Availability::Nobody, Availability::Nobody) => Some(ShortageCause::Nobody),
            (Availability::Nobody, _) => Some(ShortageCause::TooFar),
        }
    }
}

impl Eta {
    /// Estimates a courier request: its arrival from `ready_at` on, and a shortage.
    pub fn of_request(
        &self,
        shop: &Restaurant,
        door: Position,
        ready_at: Timestamp,
        portions: u32,
    ) -> (RelativeWindow, Option<ShortageCause>) {
        self.project_town();
        let survey = self.survey();
        let load = Load {
            drop: survey.point(door),
            portions,
            ready: ready_at.0 as f64,
            ready_error_ms: 0.0,
            ..survey.small_load(shop, 0)
        };
        let is_later = load.ready > survey.moment() + 3.0 * CHECKOUT_MS;
        let way_ms = travel_ms(load.pickup.metres_to(load.drop) as u32);
        let [from_ms, to_ms] = if is_later {
            [way_ms, way_ms + SLOT_MS]
        } else {
            survey
                .promised(load.clone(), None)
                .map(|at| (at as i64 - ready_at.0).clamp(0, FORECAST_MS))
        };
        (
            RelativeWindow { from_ms, to_ms },
            survey.fits_no_vehicle(&load).or_else(|| survey.shortage(load, is_later)),
        )
    }

    /// Shortage for a restaurant in a list. `None` if there is none, or it delivers nothing then.
    pub fn listed_shortage(&self, door: &Door<'_>, seen: &Listing<'_>) -> Option<CourierShortage> {
        let (question, distance_m) = (door.question(), seen.to.distance_m);
        if question.fulfilment == Fulfilment::Pickup
            || !seen.state.open
            || seen.kitchen.restaurant.own_ride_ms().is_some()
        {
            return None;
        }
        let mut why = seen.kitchen.pace.as_ref()?.shortage(distance_m);
        if question.at > question.now {
            let ready = question.at.plus_ms(-travel_ms(distance_m)).0 as f64;
            let by_shifts =
                self.projector.supply.read().shifts.availability(ready, question.now.0 as f64);
            let is_uncovered = by_shifts == Some(Availability::Nobody);
            // Couriers are compared only in a town, and if there are signs of a shortage.
            if !self.projector.is_town.load(Ordering::Relaxed) {
                let lasts = why.filter(|it| *it != ShortageCause::Busy && by_shifts.is_none());
                why = is_uncovered.then_some(ShortageCause::Nobody).or(lasts);
            } else if why.is_some() || is_uncovered {
                let survey = self.survey();
                let load = survey.small_load(&seen.kitchen.restaurant, distance_m);
                why = survey.shortage(in_slot(&load, question.at), true);
            }
        }
        Some(CourierShortage::new(why?, door.refuses_without_courier()))
    }

    /// Shortage for a basket and its door, now or in its slot. `None` if there is none.
    pub fn shortage(
        &self,
        restaurant: &Restaurant,
        wanted: &OrderRequest,
    ) -> Option<ShortageCause> {
        if wanted.fulfilment == Fulfilment::Pickup || restaurant.own_ride_ms().is_some() {
            return None;
        }
        self.project_town();
        let survey = self.survey();
        let (_, _, load) = survey.requested(restaurant, wanted);
        survey.fits_no_vehicle(&load).or_else(|| match wanted.when {
            OrderTiming::Asap => survey.shortage(load, false),
            OrderTiming::Slot { start } => survey.shortage(in_slot(&load, start), true),
        })
    }

    /// Keeps the slots in which a courier can bring a basket, or else a small order over this
    /// straight distance.
    pub fn retain_served(
        &self,
        starts: &mut Vec<Timestamp>,
        restaurant: &Restaurant,
        distance_m: u32,
        wanted: Option<&OrderRequest>,
    ) {
        if restaurant.own_ride_ms().is_some() {
            return;
        }
        self.project_town();
        let survey = self.survey();
        let load = match wanted {
            Some(wanted) => survey.requested(restaurant, wanted).2,
            None => survey.small_load(restaurant, distance_m),
        };
        let fits = survey.fits_no_vehicle(&load).is_none();
        starts.retain(|start| {
            fits && survey.cover(in_slot(&load, *start), Some(CHECKOUT_MS)) != Availability::Nobody
        });
    }

    /// Says when a courier will fetch an order. `None` if one has come, or that is not known yet.
    pub fn collection(&self, order: &Order, delivery: &Arc<Delivery>) -> Option<Collection> {
        let holder = delivery.status.holder();
        if holder.is_some() && delivery.status.state() != DeliveryState::Assigned {
            return None;
        }
        self.project_town();
        let survey = self.survey();
        let (load, now) = (survey.load(order, delivery)?, survey.moment());
        let supply = Some(self.projector.supply.read()).filter(|it| it.version > 0)?;
        let by_shifts = supply.shifts.availability(load.ready, now);
        if let Some(found) =
            by_shifts.filter(|_| holder.is_none() && order.when != OrderTiming::Asap)
        {
            return (found == Availability::Nobody).then_some(Collection::Nobody);
        }
        let lane = supply.projection.place(&load).map(|it| it.lane);
        let Some(lane) = lane.filter(|it| it.presence != Presence::Absent) else {
            return holder.is_none().then_some(Collection::Nobody);
        };
        let pickup = lane.times_of(load.order_id, &straight_ms).pickup.max(now);
        let minute = Timestamp(((pickup / MINUTE).ceil() as i64).saturating_mul(MINUTE_MS));
        holder.is_none_or(|id| id == lane.courier_id).then_some(Collection::At(minute))
    }
}

/// Schedules a delivery for the slot that begins at `start`.
fn in_slot(load: &Load, start: Timestamp) -> Load {
    let way_ms = travel_ms(load.pickup.metres_to(load.drop) as u32);
    let [ready, promised_by] = [-way_ms, SLOT_MS].map(|ms| start.plus_ms(ms).0 as f64);
    Load { ready, promised_by, ..load.clone() }
}

impl Survey<'_> {
    fn small_load(&self, restaurant: &Restaurant, distance_m: u32) -> Load {
        let food = super::Estimate::exactly(self.now);
        let load = self.usual_load(restaurant, &OrderFacts::usual(restaurant, 0), food);
        Load { drop: beside(load.pickup, distance_m), ..load }
    }

    /// Reason why no courier could bring a delivery, whoever is on shift.
    fn fits_no_vehicle(&self, load: &Load) -> Option<ShortageCause> {
        let terms = DispatchTerms::at(&self.eta.reader.view(), self.now).ok()?;
        let all = [terms.foot, terms.bicycle, terms.scooter, terms.car];
        let roomy = all.iter().filter(|it| load.portions <= it.portions);
        let Some(range_m) = roomy.map(|it| it.to_door_m).max() else {
            return Some(ShortageCause::TooLarge);
        };
        (load.pickup.metres_to(load.drop) > f64::from(range_m)).then_some(ShortageCause::TooFar)
    }

    /// Finds the cause of a shortage by trying a smaller and then a nearer delivery.
    fn shortage(&self, load: Load, is_scheduled: bool) -> Option<ShortageCause> {
        let booked_in_ms = is_scheduled.then_some(0.0);
        let small = Load { portions: 1, ..load.clone() };
        let near = Load { drop: beside(load.pickup, NEXT_DOOR_M), ..small.clone() };
        let has_lane = |load: &Load| {
            self.eta.projector.supply.read().projection.place(&Arc::new(load.clone())).is_some()
        };
        let is_served =
            |load: &Load| self.cover(load.clone(), booked_in_ms) != Availability::Nobody;
        match self.cover(load.clone(), booked_in_ms) {
            Availability::Available => None,
            Availability::Busy => Some(ShortageCause::Busy),
            Availability::Nobody if has_lane(&load) => Some(ShortageCause::Nobody),
            Availability::Nobody if is_served(&small) => Some(ShortageCause::TooLarge),
            Availability::Nobody if is_served(&near) => Some(ShortageCause::TooFar),
            Availability::Nobody => Some(ShortageCause::Nobody),
        }
    }

    /// Judges a delivery. One with a slot cannot wait, so it is never merely busy.
    /// `booked_in_ms` is the time until its slot is ordered, and `None` without a slot.
    fn cover(&self, load: Load, booked_in_ms: Option<f64>) -> Availability {
        let (supply, now) = (self.eta.projector.supply.read(), self.moment());
        // A node that has not read its couriers yet knows of no shortage.
        if supply.version == 0 {
            return Availability::Available;
        }
        let by_shifts =
            booked_in_ms.and_then(|ms| supply.shifts.availability(load.ready, now + ms));
        if let Some(found) =
            by_shifts.filter(|it| *it == Availability::Nobody || load.ready > now + QUEUE_MS)
        {
            return found;
        }
        let load = Arc::new(load);
        let found = supply.place(&load);
        let has_queue = found
            .0
            .as_ref()
            .is_some_and(|it| it.lane.presence == Presence::OnShift && it.lane.legs.len() > 1);
        let door = found.0.as_ref().map(|it| it.lane.times_of(load.order_id, &straight_ms).door);
        let availability = Prospect::of(&load, found, now, &straight_ms).availability;
        match availability {
            // Other couriers may have begun a shift by then.
            _ if by_shifts.is_some() && !has_queue => Availability::Available,
            _ if door.is_some_and(|at| at > load.promised_by) => Availability::Nobody,
            Availability::Busy if booked_in_ms.is_some() => Availability::Nobody,
            Availability::Available | Availability::Busy | Availability::Nobody => availability,
        }
    }
}
