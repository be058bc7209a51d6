//! Writes the delivery steps that couriers report to the log, at once or after being offline.

use crate::http::AppState;
use crate::http::request::auth::CourierSelf;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::reading::Reads;
use crate::http::request::writing::{Log, WriteResult};
use api::codes::Code;
use api::deliveries as shape;
use api::orders::CourierStatus;
use axum::extract::{FromRef, FromRequestParts};
use axum::http::request::Parts as RequestParts;
use domain::correction::{CorrectionCommand, LeaveDoor};
use domain::delivery::{
    AdvanceDelivery, DeclineOffer, DropDelivery, FailDelivery, FailReason, Progress, Proof,
    TakeOffer,
};
use domain::ids::{DeliveryId, OrderId};
use domain::limits::{ABSENT_WAIT_MS, NEAR_DOOR_M};
use domain::order::PinKind;
use domain::sealed::Digest;
use domain::time::{MINUTE_MS, Timestamp};
use domain::{Command, Rejection};
use geo_index::{Couriers, haversine_m};
use node_derived::lists::kitchens::metres;
use node_people::vault::Vault;
use node_process::clock;
use std::sync::Arc;
use storage::Reader;

/// Allowed length of the event id that a phone sends, in letters.
const EVENT_ID_LETTERS: std::ops::RangeInclusive<usize> = 1..=100;
/// A courier's last known position is used as the place of a reported delivery step only if neither
/// the position nor the report is older than this. In milliseconds.
const TAP_MS: i64 = MINUTE_MS;

/// Handles delivery steps of the courier who sends the request.
pub(super) struct Steps {
    pub(crate) courier: CourierSelf,
    pub(crate) log: Log,
    pub(crate) reads: Reads,
    pub(crate) vault: Vault,
    reader: Reader,
    couriers: Arc<Couriers>,
}

/// Delivery step that a courier reports for one order.
pub(super) struct ReportedStep {
    pub(crate) order_id: OrderId,
    pub(crate) status: CourierStatus,
    pub(crate) fence: Option<u32>,
    pub(crate) occurred_at: Option<Timestamp>,
    pub(crate) reason: Option<FailReason>,
    pub(super) event_id: Option<String>,
    pub(super) proof: Option<shape::Proof>,
}

impl FromRequestParts<AppState> for Steps {
    type Rejection = ApiError;

    async fn from_request_parts(
        parts: &mut RequestParts,
        state: &AppState,
    ) -> Result<Self, ApiError> {
        Ok(Self {
            courier: CourierSelf::from_request_parts(parts, state).await?,
            log: Log::from_request_parts(parts, state).await?,
            reads: Reads::from_request_parts(parts, state).await?,
            vault: Vault::from_ref(state),
            reader: Reader::from_ref(state),
            couriers: <Arc<Couriers>>::from_ref(state),
        })
    }
}

impl Steps {
    /// Writes a step to the log.
    ///
    /// # Errors
    /// The error code of the rejection. Also `pin_wrong`, although the log has counted that
    /// attempt.
    pub(super) async fn take_down(&self, word: ReportedStep) -> ApiResult<WriteResult> {
        let order_id = word.order_id;
        let said = word.proof.as_ref();
        let a_number = said.is_some_and(|proof| proof.pin.is_some() || proof.code.is_some());
        let command = self.command(word)?;
        let to = if let Command::AdvanceDelivery(step) = &command { Some(step.to) } else { None };
        let done = self.log.propose(self.courier.caller.actor(), command).await?;
        if let Some(to) = to.filter(|_| a_number) {
            self.was_right(order_id, to, done).await?;
        }
        Ok(done)
    }

    fn command(&self, word: ReportedStep) -> ApiResult<Command> {
        let ReportedStep { order_id, status, fence, occurred_at, reason, event_id, proof } = word;
        let courier_id = self.courier.courier_id;
        let event_id = event_id.map(|event_id| self.event(&event_id)).transpose()?;
        let step = |to| {
            let proof = self.proof(order_id, proof.unwrap_or_default(), to, occurred_at)?;
            Ok(Command::AdvanceDelivery(AdvanceDelivery {
                courier_id,
                order_id,
                to,
                fence,
                occurred_at,
                event_id,
                proof,
            }))
        };
        match status {
            CourierStatus::Accepted => {
                Ok(Command::TakeOffer(TakeOffer { courier_id, order_id, fence }))
            }
            CourierStatus::Declined => {
                Ok(Command::DeclineOffer(DeclineOffer { courier_id, order_id, fence }))
            }
            CourierStatus::Dropped => {
                Ok(Command::DropDelivery(DropDelivery { courier_id, order_id, fence }))
            }
            CourierStatus::LeftDoor => Ok(CorrectionCommand::LeaveDoor(LeaveDoor {
                courier_id,
                order_id,
                fence,
                event_id,
            })
            .into()),
            CourierStatus::AtStore => step(Progress::AtStore),
            CourierStatus::PickedUp => step(Progress::PickedUp),
            CourierStatus::AtDoor => step(Progress::AtDoor),
            CourierStatus::Delivered => step(Progress::Delivered),
            CourierStatus::Returning => step(Progress::Returning),
            CourierStatus::Returned => step(Progress::Returned),
            CourierStatus::Failed => {
                let Some(reason) = reason else {
                    let rule = "is required for failed";
                    return Err(ApiError::field(Code::FieldInvalid, "/reason", rule));
                };
                Ok(Command::FailDelivery(FailDelivery {
                    away: reason == FailReason::CustomerAbsent && self.is_away(order_id)?,
                    courier_id,
                    order_id,
                    reason,
                    fence,
                    occurred_at,
                    event_id,
                }))
            }
        }
    }

    /// Digest of an event id. It includes the courier, so that ids of different couriers never
    /// collide.
    ///
    /// # Errors
    /// The id is empty or too long.
    pub(crate) fn event(&self, event_id: &str) -> ApiResult<Digest> {
        if !EVENT_ID_LETTERS.contains(&event_id.chars().count()) {
            let rule = "must be 1 to 100 letters";
            return Err(ApiError::field(Code::FieldInvalid, "/event_id", rule));
        }
        let mut text = b"event".to_vec();
        text.extend_from_slice(&self.courier.courier_id.0);
        text.extend_from_slice(event_id.as_bytes());
        Ok(self.vault.digest(&text))
    }

    fn proof(
        &self,
        order_id: OrderId,
        said: shape::Proof,
        to: Progress,
        occurred_at: Option<Timestamp>,
    ) -> ApiResult<Proof> {
        let digest = |purpose, text: Option<String>| {
            text.map(|text| self.vault.pin_digest(order_id, purpose, &text))
        };
        let door_distance_m = match to {
            Progress::Delivered => self.door_distance_m(order_id, occurred_at)?,
            Progress::AtStore
            | Progress::PickedUp
            | Progress::AtDoor
            | Progress::Returning
            | Progress::Returned => None,
        };
        Ok(Proof {
            pin: digest(PinKind::Door, said.pin),
            code: digest(PinKind::HandOver, said.code),
            photo: said.photo,
            signature: said.signature,
            age_checked: said.age_checked,
            door_distance_m,
        })
    }

    /// Distance from the courier to the door when the step was reported, in metres. `None` if no
    /// recent position is known.
    fn door_distance_m(
        &self,
        order_id: OrderId,
        occurred_at: Option<Timestamp>,
    ) -> ApiResult<Option<u32>> {
        let now = clock::now();
        if occurred_at.is_some_and(|at| now.ms_since(at) > TAP_MS) {
            return Ok(None);
        }
        let seen = self.couriers.get(self.courier.courier_id, now);
        let Some(seen) = seen.filter(|seen| seen.age_ms <= TAP_MS) else { return Ok(None) };
        let delivery = self.reader.view().delivery(DeliveryId::of(order_id))?;
        Ok(delivery.map(|delivery| metres(haversine_m(seen.position, delivery.drop))))
    }

    /// Checks whether the step that a courier reported has changed the delivery. A report with a
    /// wrong PIN enters the log so that the attempt is counted, but the delivery does not change.
    async fn was_right(&self, order_id: OrderId, to: Progress, done: WriteResult) -> ApiResult<()> {
        let view = self.reads.after_write(done.index).await?.view;
        let delivery = view.delivery(DeliveryId::of(order_id))?;
        let delivery = delivery.ok_or_else(|| ApiError::new(Code::OrderUnknown))?;
        if to.is_done_in(delivery.status.state()) {
            return Ok(());
        }
        let order = view.order(order_id)?.ok_or_else(|| ApiError::new(Code::OrderUnknown))?;
        let kind = match to {
            Progress::Delivered => PinKind::Door,
            Progress::AtStore
            | Progress::PickedUp
            | Progress::AtDoor
            | Progress::Returning
            | Progress::Returned => PinKind::HandOver,
        };
        let tries_left = order.pins.tries_left(kind);
        Err(Rejection::PinWrong { tries_left }.into())
    }

    /// Returns whether the courier's last position is not one from a wait at the door.
    fn is_away(&self, order_id: OrderId) -> ApiResult<bool> {
        let (view, seen) =
            (self.reader.view(), self.couriers.get(self.courier.courier_id, clock::now()));
        let is_near =
            seen.zip(view.delivery(DeliveryId::of(order_id))?).is_some_and(|(seen, it)| {
                seen.age_ms <= 2 * ABSENT_WAIT_MS
                    && metres(haversine_m(seen.position, it.drop)) <= NEAR_DOOR_M
            });
        Ok(!is_near && view.has_rule(domain::Rule::Corrections)?)
    }
}
