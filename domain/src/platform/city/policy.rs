//! The city's policy for late orders, refunds and tips. It applies from feature level 3 on.

use crate::field;
use crate::limits::{COURIER_LOSS_MILLIONTHS, TIP_LIMIT_MILLIONTHS};
use crate::rejection::Rejection;
use crate::time::{DAY_MS, MINUTE_MS, Timestamp};
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};

/// Limits on what customers, restaurants and couriers can lose.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Policy {
    /// Cancelling is free once an order is expected this long after its promised window.
    pub late_cancel_ms: i64,
    /// Cancelling is free if an order has no courier this long after its promised window.
    pub no_courier_cancel_ms: i64,
    /// Share of the commission on refunded dishes that the restaurant gets back.
    pub commission_back_millionths: i64,
    /// Most that the refunds of an order take from its courier, as a share of the delivery's pay.
    pub courier_loss_millionths: i64,
    /// Highest sum of an order's tips, as a share of its price before the coupon.
    pub tip_limit_millionths: i64,
}

/// These values are not stored, so other ones need a new feature level.
impl Default for Policy {
    fn default() -> Self {
        Self {
            late_cancel_ms: 20 * MINUTE_MS,
            no_courier_cancel_ms: 0,
            commission_back_millionths: 1_000_000,
            courier_loss_millionths: 1_000_000,
            tip_limit_millionths: 2_000_000,
        }
    }
}

impl Policy {
    /// The policy that applies at a moment.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn at(city: &impl View, at: Timestamp) -> Result<Self, Unreadable> {
        Ok(city.terms()?.map(|terms| *terms.policy.at(at)).unwrap_or_default())
    }

    pub(super) fn check(&self) -> Result<(), Rejection> {
        for (name, number, most) in [
            ("/late_cancel_ms", self.late_cancel_ms, DAY_MS),
            ("/no_courier_cancel_ms", self.no_courier_cancel_ms, DAY_MS),
            ("/commission_back_millionths", self.commission_back_millionths, 1_000_000),
            ("/courier_loss_millionths", self.courier_loss_millionths, COURIER_LOSS_MILLIONTHS),
            ("/tip_limit_millionths", self.tip_limit_millionths, TIP_LIMIT_MILLIONTHS),
        ] {
            field::number(name, number, 0..=most)?;
        }
        Ok(())
    }
}
