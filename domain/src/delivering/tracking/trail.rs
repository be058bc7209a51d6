//! Stores, expires and audits trails: the ways that couriers took for orders that have ended.

use crate::account::OperatorRole;
use crate::authority::{require_operator, require_system};
use crate::deadline::{Deadline, Due};
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::ids::{CourierId, DeliveryId, OrderId};
use crate::limits::{TRAIL_BYTES, TRAIL_KEPT_MS};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::sealed::Sealed;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Way that the last courier of an order took, from the assignment to the end of the order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Trail {
    pub order_id: OrderId,
    pub courier_id: CourierId,
    /// Times and positions, encrypted with the courier's key.
    pub points: Sealed,
    /// When the trail is deleted. The deadline `TrailEnds` is set for this time.
    pub expires_at: Timestamp,
    /// Log index of the entry that stored the trail.
    pub revision: u64,
}

impl Trail {
    fn deadline(&self) -> Deadline {
        Deadline { due_at: self.expires_at, due: Due::TrailEnds(self.order_id) }
    }
}

/// Stores the trail of an order that has ended. Each node has a trail of its own, and the first
/// one that arrives stays.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoreTrail {
    pub order_id: OrderId,
    pub courier_id: CourierId,
    /// Times and positions, encrypted with the courier's key.
    pub points: Sealed,
}

/// Records in the audit chain that an operator reads the trail of an order, before they see it.
/// Allowed for operators of every role. Changes nothing else.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReadTrail {
    pub order_id: OrderId,
}

pub(super) fn store_trail(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: StoreTrail,
) -> Result<Outcome, Stop> {
    let StoreTrail { order_id, courier_id, points } = command;
    require_system(actor)?;
    if let Some(stored) = city.trail(order_id)? {
        return Ok(Outcome::unchanged(stored.revision));
    }
    let order = city.order(order_id)?.ok_or(Rejection::OrderUnknown)?;
    let delivery = city.delivery(DeliveryId::of(order_id))?.ok_or(Rejection::DeliveryUnknown)?;
    if delivery.status.holder() != Some(courier_id) {
        return Err(Rejection::NotYours.into());
    }
    let expires_at = order.ended_at.map(|ended_at| ended_at.plus_ms(TRAIL_KEPT_MS));
    let expires_at = expires_at.filter(|at| stamp.at < *at).ok_or(Rejection::NotDue)?;
    let courier = city.courier(courier_id)?.ok_or(Rejection::CourierUnknown)?;
    for account_id in [order.customer_id, courier.account_id] {
        if city.account(account_id)?.is_none_or(|account| account.erased.is_some()) {
            return Err(Rejection::AccountUnknown.into());
        }
    }
    field::length("/points", points.0.len(), 1..=TRAIL_BYTES)?;
    let trail = Trail { order_id, courier_id, points, expires_at, revision: stamp.index };
    let mut changes = Changes::new(stamp);
    changes.write(Write::Deadline(trail.deadline()));
    changes.write(Write::Trail(Arc::new(trail)));
    Ok(changes.yes())
}

pub(super) fn read_trail(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: ReadTrail,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Auditor)?;
    city.order(command.order_id)?.ok_or(Rejection::OrderUnknown)?;
    Ok(Changes::new(stamp).yes())
}

/// Deletes a trail that has expired.
pub(crate) fn end_trail(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    order_id: OrderId,
) -> Result<Outcome, Stop> {
    if city.trail(order_id)?.is_none_or(|trail| trail.deadline() != deadline) {
        return Err(Rejection::NotDue.into());
    }
    let mut changes = Changes::new(stamp);
    delete_trail(city, &mut changes, order_id)?;
    Ok(changes.yes())
}

/// Deletes the trail of an order with its deadline. Does nothing if the order has no trail.
pub(crate) fn delete_trail(
    city: &impl View,
    changes: &mut Changes,
    order_id: OrderId,
) -> Result<(), Unreadable> {
    if let Some(trail) = city.trail(order_id)? {
        changes.write(Write::DropDeadline(trail.deadline()));
        changes.write(Write::DropTrail(order_id));
    }
    Ok(())
}
