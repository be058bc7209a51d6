//! Computes the fees of a basket: delivery, service, small orders and packaging.

use super::Terms;
use super::rounding::{ONE, bounded, share};
use crate::Rule;
use crate::city::{DeliveryFee, Fees, Zone};
use crate::limits::PEAK_MILLIONTHS;
use crate::money::Money;
use crate::order::Fulfilment;
use crate::time::Timestamp;

/// Distance in metres that each step of the delivery fee covers.
const STEP_M: u32 = 100;

/// Fees of a basket before any coupon.
pub(super) struct BasketFees {
    pub(super) delivery: Money,
    pub(super) service: Money,
    pub(super) small_order: Money,
    pub(super) bag: Money,
}

/// Computes the fees. `None` if one exceeds the maximum amount. All thresholds use the price of the
/// dishes before the coupon, so that a coupon never makes an order more expensive. At feature level
/// 1, the threshold for free delivery uses the price after the coupon.
pub(super) fn fees(dishes: Money, discount: Money, terms: &Terms<'_>) -> Option<BasketFees> {
    let fees = terms.fees;
    let service = fees.service.checked_add(share(dishes, fees.service_millionths, ONE))?;
    let small = dishes < fees.small_below;
    let counted = if terms.level.has(Rule::FreeDeliveryBeforeCoupon) {
        dishes
    } else {
        dishes.checked_sub(discount)?
    };
    Some(BasketFees {
        delivery: delivery(counted, terms)?,
        service: bounded(Some(fees.service_at_most.map_or(service, |most| service.min(most))))?,
        small_order: if small { fees.small_fee } else { Money::ZERO },
        bag: fees.bag,
    })
}

fn delivery(dishes: Money, terms: &Terms<'_>) -> Option<Money> {
    match terms.fulfilment {
        Fulfilment::Pickup => Some(Money::ZERO),
        Fulfilment::Delivery => {
            let way = TripFee::new(terms.fees, terms.zone, terms.at, terms.time_zone);
            way.fee(dishes, terms.distance_m, terms.restaurant_fee)
        }
    }
}

/// Terms of the delivery fee to one position at one moment, for any restaurant. Receipts and
/// restaurant lists both use them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TripFee {
    fee: DeliveryFee,
    peak_millionths: i64,
    /// True if the city counts distances by road.
    is_by_road: bool,
}

impl TripFee {
    /// Selects the delivery fee of the zone, or that of the city if there is no zone. `time_zone`
    /// is the IANA name of the time zone of the peak times.
    pub fn new(fees: &Fees, zone: Option<&Zone>, at: Timestamp, time_zone: &str) -> Self {
        let fee = zone.map_or(fees.delivery, |zone| zone.fee);
        Self { fee, peak_millionths: peak(fees, at, time_zone), is_by_road: false }
    }

    /// Sets whether the city counts distances by road.
    pub fn by_road(self, is_by_road: bool) -> Self {
        Self { is_by_road, ..self }
    }

    /// True if the fee by road may be higher than that for the straight line.
    pub fn may_rise_by_road(&self, dishes: Money) -> bool {
        let DeliveryFee { per_100m, free_from, .. } = self.fee;
        self.is_by_road && per_100m > Money::ZERO && free_from.is_none_or(|from| dishes < from)
    }

    /// Delivery fee: the base, and an amount for each started 100 m beyond the included distance,
    /// times the peak factor. `restaurant_fee` is the base if neither zone nor city has one. `None`
    /// if the fee exceeds the limit.
    pub fn fee(&self, dishes: Money, distance_m: u32, restaurant_fee: Money) -> Option<Money> {
        let DeliveryFee { base, included_m, per_100m, free_from } = self.fee;
        if free_from.is_some_and(|from| dishes >= from) {
            return Some(Money::ZERO);
        }
        let steps = distance_m.saturating_sub(included_m).div_ceil(STEP_M);
        let way = per_100m.checked_mul(steps.into())?;
        let fee = bounded(base.unwrap_or(restaurant_fee).checked_add(way))?;
        bounded(Some(share(fee, self.peak_millionths, ONE)))
    }

    /// Price of the dishes from which delivery is free. `None` if it never is.
    pub fn free_from(&self) -> Option<Money> {
        self.fee.free_from
    }
}

/// Highest peak factor that applies, between one and two.
fn peak(fees: &Fees, at: Timestamp, time_zone: &str) -> i64 {
    let hold = fees.peaks.iter().filter(|peak| peak.hours.state_at(at, time_zone).open);
    let highest = hold.map(|peak| peak.factor_millionths).max();
    highest.unwrap_or(ONE).clamp(ONE, PEAK_MILLIONTHS)
}
