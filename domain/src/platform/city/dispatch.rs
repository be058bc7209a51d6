//! The city's terms for deliveries, with the load and range of each vehicle. They apply from
//! feature level 3 on.

use super::CityTerms;
use crate::Rule;
use crate::courier::{Courier, Vehicle};
use crate::delivery::Delivery;
use crate::field;
use crate::level::Level;
use crate::limits::{COURIER_CAPACITY, DELIVERY_RADIUS_M};
use crate::position::{Position, metres_between};
use crate::rejection::Rejection;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};

/// Most orders that a city can allow on one trip.
pub const TRIP_ORDERS: u32 = 4;
/// Most portions that a city can allow on one trip.
const TRIP_PORTIONS: u32 = 10_000;
/// Shortest range that a city can set, in metres.
const SHORTEST_RANGE_M: u32 = 100;
/// Range that excludes no place on Earth, in metres.
const ANY_RANGE_M: u32 = 40_000_000;

/// Settings for accepting deliveries and giving them to couriers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DispatchTerms {
    /// True if a delivery is refused while no courier can bring it.
    pub refuse_without_courier: bool,
    /// True if delivery fees and radii count the way by road instead of the straight line.
    pub road_fees: bool,
    pub foot: VehicleLimits,
    pub bicycle: VehicleLimits,
    pub scooter: VehicleLimits,
    pub car: VehicleLimits,
}

/// Load and range of a kind of vehicle. Distances are straight lines.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct VehicleLimits {
    /// Most orders at once.
    pub orders: u32,
    /// Most portions of all these orders together.
    pub portions: u32,
    /// Longest way from the courier to the restaurant.
    pub to_restaurant_m: u32,
    /// Longest way from the restaurant to the door.
    pub to_door_m: u32,
}

/// Reason why a delivery does not fit a courier.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Misfit {
    /// The order has more portions than the empty vehicle holds.
    TooLarge,
    /// The restaurant or the door is out of the vehicle's range.
    TooFar,
    /// The order fits only after the courier has delivered others.
    NoRoom,
}

/// These values are not stored, so other ones need a new feature level.
impl Default for DispatchTerms {
    fn default() -> Self {
        Self {
            refuse_without_courier: false,
            road_fees: false,
            foot: VehicleLimits::new(10, 4_000, 4_000),
            bicycle: VehicleLimits::new(16, 12_000, 10_000),
            scooter: VehicleLimits::new(24, 20_000, 20_000),
            car: VehicleLimits::new(80, DELIVERY_RADIUS_M, DELIVERY_RADIUS_M),
        }
    }
}

impl DispatchTerms {
    /// Terms below feature level 3: two orders of any size, at any distance.
    pub fn unlimited() -> Self {
        let any = VehicleLimits::new(TRIP_PORTIONS, ANY_RANGE_M, ANY_RANGE_M);
        Self { foot: any, bicycle: any, scooter: any, car: any, ..Self::default() }
    }

    /// The terms that apply at a moment, at any feature level.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn at(city: &impl View, at: Timestamp) -> Result<Self, Unreadable> {
        Ok(Self::of(Level::of(city)?, city.terms()?.as_deref(), at))
    }

    /// The terms that apply at a moment, from records that were already read.
    pub fn of(level: Level, terms: Option<&CityTerms>, at: Timestamp) -> Self {
        if !level.has(Rule::VehicleLimits) {
            return Self::unlimited();
        }
        terms.map(|terms| *terms.dispatch.at(at)).unwrap_or_default()
    }

    /// Load and range of a kind of vehicle.
    pub fn vehicle(&self, vehicle: Vehicle) -> VehicleLimits {
        match vehicle {
            Vehicle::Foot => self.foot,
            Vehicle::Bicycle => self.bicycle,
            Vehicle::Scooter => self.scooter,
            Vehicle::Car => self.car,
        }
    }

    /// Number of deliveries that a courier can have at once.
    pub fn orders(&self, courier: &Courier) -> u32 {
        let orders = self.vehicle(courier.vehicle).orders;
        if courier.capacity() < COURIER_CAPACITY { courier.capacity() } else { orders }
    }

    /// Returns whether a courier has fewer deliveries than they can have at once.
    pub fn has_room(&self, courier: &Courier) -> bool {
        courier.carrying.len() < self.orders(courier) as usize
    }

    /// Says why a courier cannot add a delivery to those they have. `None` if it fits. The way to
    /// the restaurant counts only if the courier's position `from` is known.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn misfit(
        &self,
        city: &impl View,
        courier: &Courier,
        delivery: &Delivery,
        from: Option<Position>,
    ) -> Result<Option<Misfit>, Unreadable> {
        let limits = self.vehicle(courier.vehicle);
        if let Some(misfit) = limits.misfit(delivery.size, from, delivery.pickup, delivery.drop) {
            return Ok(Some(misfit));
        }
        let mut portions = delivery.size;
        for id in &courier.carrying {
            portions = portions.saturating_add(city.delivery(*id)?.map_or(0, |it| it.size));
        }
        Ok((!self.has_room(courier) || portions > limits.portions).then_some(Misfit::NoRoom))
    }

    pub(super) fn check(&self) -> Result<(), Rejection> {
        self.foot.check("/foot")?;
        self.bicycle.check("/bicycle")?;
        self.scooter.check("/scooter")?;
        self.car.check("/car")
    }
}

impl VehicleLimits {
    fn new(portions: u32, to_restaurant_m: u32, to_door_m: u32) -> Self {
        Self { orders: COURIER_CAPACITY, portions, to_restaurant_m, to_door_m }
    }

    /// Says why the empty vehicle cannot bring `size` portions from `pickup` to `drop`. `None` if
    /// it can. The way to the restaurant counts only if its start `from` is known.
    pub fn misfit(
        &self,
        size: u32,
        from: Option<Position>,
        pickup: Position,
        drop: Position,
    ) -> Option<Misfit> {
        if size > self.portions {
            return Some(Misfit::TooLarge);
        }
        let is_beyond = |place, range_m: u32| metres_between(pickup, place) > i64::from(range_m);
        let is_far = is_beyond(drop, self.to_door_m)
            || from.is_some_and(|from| is_beyond(from, self.to_restaurant_m));
        is_far.then_some(Misfit::TooFar)
    }

    fn check(&self, pointer: &str) -> Result<(), Rejection> {
        for (name, number, least, most) in [
            ("orders", self.orders, 1, TRIP_ORDERS),
            ("portions", self.portions, 1, TRIP_PORTIONS),
            ("to_restaurant_m", self.to_restaurant_m, SHORTEST_RANGE_M, DELIVERY_RADIUS_M),
            ("to_door_m", self.to_door_m, SHORTEST_RANGE_M, DELIVERY_RADIUS_M),
        ] {
            field::number(&format!("{pointer}/{name}"), number.into(), least.into()..=most.into())?;
        }
        Ok(())
    }
}
