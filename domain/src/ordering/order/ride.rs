//! The ride from the kitchen to the door: its length by road, and the courier's pay for it.

use super::Order;
use super::case::OrderCase;
use crate::Rule;
use crate::city::Rules;
use crate::money::Money;
use serde::{Deserialize, Serialize};

/// Usual length of a way by road, in percent of the straight line.
const USUAL_DETOUR_PERCENT: u32 = 140;

/// Way from the kitchen to the door by road, measured by the node that received the request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoadDistance {
    pub metres: u32,
    /// True if it counts for the delivery fee and radius. In a command, this takes effect only if
    /// the city has set `road_fees`. For the courier's pay it always counts.
    pub for_fees: bool,
}

impl RoadDistance {
    /// Metres that count for the delivery fee and radius.
    pub(crate) fn charged_m(road: Option<Self>, straight_m: u32) -> u32 {
        road.filter(|road| road.for_fees).map_or(straight_m, |road| road.metres)
    }
}

/// Pay of a courier for one delivery, without the tip.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RidePay {
    pub base: Money,
    /// Pay for the way from the kitchen to the door.
    pub way: Money,
    /// True if an employee has the delivery. The platform then keeps this pay, and that for a
    /// wasted trip.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub by_employee: bool,
}

impl RidePay {
    pub(crate) fn total(self) -> Money {
        Money(self.base.0 + self.way.0)
    }
}

impl Order {
    /// Metres that the delivery fee was computed for.
    pub fn charged_m(&self) -> u32 {
        RoadDistance::charged_m(self.road, self.distance_m)
    }

    /// Usual time of the ride in milliseconds, which allows for a long way round.
    pub fn ride_ms(&self) -> i64 {
        let road_m = self.road.map_or(0, |road| road.metres);
        super::travel_ms(self.distance_m.max(road_m.saturating_mul(100) / USUAL_DETOUR_PERCENT))
    }

    /// Pay of the courier who has the delivery or its offer: base, distance and tip.
    pub fn courier_pay(&self, rules: &Rules) -> Money {
        Money(self.agreed_pay(rules).total().0 + self.courier_tip().0)
    }

    /// Tip of the customer or the shop that comes with the delivery.
    pub fn courier_tip(&self) -> Money {
        Money(self.receipt.tip.0 + self.shop_tip().0)
    }

    /// Returns whether the last courier to accept the delivery was paid by the hour.
    pub fn is_by_employee(&self) -> bool {
        self.ride_pay.is_some_and(|pay| pay.by_employee)
    }

    /// Pay of a courier who takes the waiting delivery under these rules, with the tip.
    pub fn next_courier_pay(&self, rules: &Rules) -> Money {
        Money(self.pay_by(rules).total().0 + self.courier_tip().0)
    }

    /// Pay that the courier was offered. Below feature level 3, the current rules decide it.
    pub(crate) fn agreed_pay(&self, rules: &Rules) -> RidePay {
        self.ride_pay.unwrap_or_else(|| self.pay_by(rules))
    }

    /// Computes the pay under these rules, rounded half up.
    fn pay_by(&self, rules: &Rules) -> RidePay {
        RidePay { base: rules.courier_base, way: way_pay(rules, self.paid_m()), by_employee: false }
    }

    /// Metres that a courier is paid for.
    pub(crate) fn paid_m(&self) -> u32 {
        self.road.map_or(self.distance_m, |road| road.metres)
    }
}

fn way_pay(rules: &Rules, metres: u32) -> Money {
    let exact = i128::from(rules.courier_per_km.0) * i128::from(metres);
    Money(i64::try_from((exact + 500) / 1_000).unwrap_or(0))
}

impl OrderCase {
    /// Sets the pay for a new door. It never falls below what a courier was offered. `onward_m` is
    /// the way from the old door, if the courier has been there.
    pub(crate) fn follow_door(&mut self, onward_m: Option<u32>) {
        if self.delivery().is_none_or(|it| it.status.busy_with().is_none()) {
            return self.fix_pay();
        }
        let (order, rules) = (self.order(), self.rules());
        let agreed = order.agreed_pay(rules);
        let least = order.corrections.least_way_pay.unwrap_or(agreed.way);
        let ridden = onward_m.map_or(least, |it| Money(agreed.way.0 + way_pay(rules, it).0));
        let way = order.pay_by(rules).way.max(ridden);
        self.order_mut().corrections.least_way_pay = Some(ridden);
        self.order_mut().ride_pay = Some(RidePay { way, ..agreed });
    }

    /// Notes whether the courier who gets the delivery is paid by the hour.
    pub(crate) fn note_employee(&mut self) {
        let by_employee = self.courier().is_some_and(|it| it.is_employed(self.at()));
        if by_employee != self.order().is_by_employee() {
            let agreed = self.order().agreed_pay(self.rules());
            self.order_mut().ride_pay = Some(RidePay { by_employee, ..agreed });
        }
    }

    /// Stores the pay under the current rules, so that later ones do not change an offer. A new
    /// order has it already: so an offer writes the order only if the rates have changed.
    pub(crate) fn fix_pay(&mut self) {
        if self.order().corrections.least_way_pay.is_some() {
            self.order_mut().corrections.least_way_pay = None;
        }
        let pay = self.delivery().map(|_| self.order().pay_by(self.rules()));
        if self.level().has(Rule::PayByRoad) && self.order().ride_pay != pay {
            self.order_mut().ride_pay = pay;
        }
    }
}
