//! The bill of a finished order: who pays what.

use super::{Fault, Fulfilment, Order};
use crate::coupon::Payer;
use crate::money::Money;
use serde::{Deserialize, Serialize};

/// Amounts due for a finished order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bill {
    /// Amount of the receipt that the customer pays.
    pub customer_pays: Money,
    /// Whether the restaurant is paid for the dishes.
    pub restaurant_paid: bool,
    /// Pay for a courier's wasted trip. Zero if they delivered the order or did not come.
    pub callout: Money,
    /// Whether the courier is paid for the delivery. False for pickup.
    pub courier_paid: bool,
    /// Party that bears the loss. `None` if there is none.
    pub fault: Option<Fault>,
}

/// Amounts that were booked at the end of an order. Refunds use them, since rates and coupons may
/// have changed by then.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Settlement {
    pub commission: Money,
    /// The courier's pay for the delivery, without tips.
    pub courier_pay: Money,
    /// Party that paid for the coupon. `None` without a coupon.
    pub payer: Option<Payer>,
    /// Whether the platform's coupon is part of the restaurant's taxable price.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_coupon_taxed: bool,
}

/// Way in which an order ended, as far as it affects the bill.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Situation {
    /// Delivered or picked up.
    Completed,
    /// The order ended before the restaurant accepted it, for example rejected or expired.
    BeforeAccept(Fault),
    /// The customer cancelled the order after it was accepted and before the kitchen started.
    CustomerEarly {
        /// Whether a courier had arrived at the kitchen.
        at_store: bool,
    },
    /// Cancelled by the customer after the kitchen started.
    CustomerLate {
        /// Whether a courier had accepted the delivery.
        assigned: bool,
    },
    /// The restaurant cancelled the order after accepting it, or was closed when the courier came.
    Restaurant {
        /// Whether a courier had accepted the delivery.
        assigned: bool,
    },
    /// Cancelled because of a missing courier, an outage or the gateway. Also if an operator blames
    /// the courier, who is not paid then.
    Platform {
        /// Party at fault for the cancellation: the platform or the courier.
        fault: Fault,
        /// Whether the kitchen had started.
        started: bool,
        /// Whether a courier had accepted the delivery.
        assigned: bool,
    },
    /// Lost or damaged by the courier.
    Courier,
    /// Brought to the door, but the customer was absent, refused it, or gave a wrong address.
    Undelivered,
    /// Not picked up by the customer.
    PickupNoShow,
    /// Cancelled or refused after pick-up, because this party was late.
    LateOnTheWay(Fault),
}

impl Bill {
    /// Whether the customer had to pay for the dishes, also if a coupon covered the whole price.
    pub fn is_owed_for(&self) -> bool {
        let customers = match self.fault {
            None | Some(Fault::Customer) => true,
            Some(Fault::Restaurant | Fault::Courier | Fault::Platform) => false,
        };
        self.restaurant_paid && customers
    }

    /// Computes the bill. `callout_fee` is the city's pay for a courier's wasted trip.
    pub fn of(order: &Order, situation: Situation, callout_fee: Money) -> Self {
        let bill = Self::of_sale(order, situation, callout_fee);
        // A restaurant that finds no courier can still deliver by itself, so it is not compensated.
        if order.kind.own.is_some()
            && matches!(situation, Situation::Platform { assigned: false, .. })
            && !order.was_rescued()
            && !(order.corrections.reopened && order.is_own_delivery())
        {
            return Self { restaurant_paid: false, ..bill };
        }
        // A kitchen bears the risk of the cash orders that it has entered itself.
        let is_own_risk = order.kind.by_kitchen
            && !order.placed_as_pending
            && bill.fault == Some(Fault::Customer);
        if !order.is_courier_request() && !is_own_risk {
            return bill;
        }
        // The city pays for no goods here, and only passes on the cash that it has collected.
        let customer_pays = if bill.fault.is_none() { bill.customer_pays } else { Money::ZERO };
        Self { customer_pays, restaurant_paid: false, ..bill }
    }

    fn of_sale(order: &Order, situation: Situation, callout_fee: Money) -> Self {
        let receipt = &order.receipt;
        let callout = |owed: bool| if owed { callout_fee } else { Money::ZERO };
        let free = |fault, restaurant_paid, callout| Self {
            customer_pays: Money::ZERO,
            restaurant_paid,
            callout,
            courier_paid: false,
            fault: Some(fault),
        };
        match situation {
            Situation::Completed => Self {
                customer_pays: receipt.total,
                restaurant_paid: true,
                callout: Money::ZERO,
                courier_paid: order.fulfilment == Fulfilment::Delivery && !order.is_own_delivery(),
                fault: None,
            },
            Situation::BeforeAccept(fault) => free(fault, false, Money::ZERO),
            Situation::CustomerEarly { at_store } => {
                free(Fault::Customer, false, callout(at_store))
            }
            Situation::CustomerLate { assigned } => Self {
                customer_pays: receipt.dishes_with_tax(),
                restaurant_paid: true,
                callout: callout(assigned),
                courier_paid: false,
                fault: Some(Fault::Customer),
            },
            Situation::Restaurant { assigned } => free(Fault::Restaurant, false, callout(assigned)),
            Situation::Platform { fault, started, assigned } => {
                free(fault, started, callout(assigned && fault != Fault::Courier))
            }
            Situation::Courier => free(Fault::Courier, true, Money::ZERO),
            Situation::LateOnTheWay(fault) => Self {
                courier_paid: fault != Fault::Courier,
                ..free(fault, fault != Fault::Restaurant, Money::ZERO)
            },
            Situation::Undelivered => Self {
                customer_pays: receipt.without_tip(),
                restaurant_paid: true,
                callout: Money::ZERO,
                courier_paid: true,
                fault: Some(Fault::Customer),
            },
            Situation::PickupNoShow => Self {
                customer_pays: receipt.dishes_with_tax(),
                restaurant_paid: true,
                callout: Money::ZERO,
                courier_paid: false,
                fault: Some(Fault::Customer),
            },
        }
    }
}
