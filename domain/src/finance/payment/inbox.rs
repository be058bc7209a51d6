//! Records the gateway's webhook calls. Each call is stored before it has an effect, so that
//! repeats at any node change nothing.

use super::GatewayFact;
use crate::authority::require_system;
use crate::deadline::{Deadline, Due};
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::ids::PaymentId;
use crate::limits::{INBOX_MS, NAME_LETTERS, TOKEN_LETTERS};
use crate::order::case::OrderCase;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::time::Timestamp;
use crate::view::View;
use serde::{Deserialize, Serialize};
use sha2::Digest as _;
use std::sync::Arc;

/// Records a webhook call. Proposed by a node that has verified its signature.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordGatewayEvent {
    /// Name of the gateway, as in the route.
    pub gateway: String,
    /// The gateway's id of the event.
    pub event_id: String,
    pub payment_id: PaymentId,
    pub fact: GatewayFact,
}

/// A recorded webhook call.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GatewayEvent {
    /// Storage key: a hash of the gateway's name and its event id. See [`gateway_event_key`].
    pub key: Digest,
    /// Name of the gateway.
    pub gateway: String,
    /// The gateway's id of the event.
    pub event_id: String,
    pub payment_id: PaymentId,
    /// The reported change.
    pub fact: GatewayFact,
    /// When the webhook call was recorded.
    pub at: Timestamp,
    /// Log index of the entry that recorded it.
    pub index: u64,
    /// When the record is deleted. The deadline `InboxGone` is set for this time.
    pub gone_at: Timestamp,
}

/// Storage key of a gateway's webhook call: a hash of the gateway's name and its event id, so it is
/// unique across gateways.
pub fn gateway_event_key(gateway: &str, event_id: &str) -> Digest {
    let mut hash = sha2::Sha256::new();
    for part in ["fd gateway event 1", gateway, event_id] {
        hash.update((part.len() as u64).to_be_bytes());
        hash.update(part);
    }
    Digest(hash.finalize().into())
}

pub(crate) fn record_gateway_event(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: RecordGatewayEvent,
) -> Result<Outcome, Stop> {
    let RecordGatewayEvent { gateway, event_id, payment_id, fact } = command;
    require_system(actor)?;
    let key = gateway_event_key(&gateway, &event_id);
    if let Some(event) = city.gateway_event(key)? {
        return Ok(Outcome::unchanged(event.index));
    }
    field::letters("/gateway", &gateway, 1..=NAME_LETTERS)?;
    field::letters("/event_id", &event_id, 1..=TOKEN_LETTERS)?;
    fact.check()?;
    let payment = city.payment(payment_id)?.ok_or(Rejection::PaymentUnknown)?;
    let mut case = OrderCase::of_payment(city, stamp, payment)?.ok_or(Rejection::PaymentUnknown)?;
    let gone_at = stamp.at.plus_ms(INBOX_MS);
    case.write(Write::GatewayEvent(Arc::new(GatewayEvent {
        key,
        gateway,
        event_id,
        payment_id,
        fact: fact.clone(),
        at: stamp.at,
        index: stamp.index,
        gone_at,
    })));
    case.set_deadline(gone_at, Due::InboxGone(key));
    case.learn(city, fact)?;
    Ok(case.yes())
}

/// Deletes the record of a gateway's webhook call once it is too old to be repeated.
pub(crate) fn forget_gateway_event(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    key: Digest,
) -> Result<Outcome, Stop> {
    let event = city.gateway_event(key)?;
    if event.is_none_or(|event| event.gone_at != deadline.due_at) {
        return Err(Rejection::NotDue.into());
    }
    let mut changes = Changes::new(stamp);
    changes.write(Write::DropDeadline(deadline));
    changes.write(Write::DropGatewayEvent(key));
    Ok(changes.yes())
}
