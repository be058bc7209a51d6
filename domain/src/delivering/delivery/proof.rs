//! Proof of delivery: PIN, photo, signature and age check.

use super::advance::order_of_courier;
use super::{Delivery, DeliveryStatus};
use crate::authority::person;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::{AccountId, CourierId, OrderId};
use crate::image::ImageHash;
use crate::limits::NEAR_DOOR_M;
use crate::order::case::OrderCase;
use crate::order::pin::PinCheck;
use crate::order::{Order, PinKind};
use crate::outcome::{Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::shop::DoorProof;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};

/// Proof, such as a PIN or photo, that a courier sends when reporting a pick-up, delivery or
/// return.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Proof {
    /// Keyed hash of the PIN that the customer said at the door.
    pub pin: Option<Digest>,
    /// Keyed hash of the kitchen's code, for pick-up or return.
    pub code: Option<Digest>,
    /// Uploaded photo.
    pub photo: Option<ImageHash>,
    /// Uploaded signature.
    pub signature: Option<ImageHash>,
    /// Whether the courier has checked the customer's age.
    pub age_checked: bool,
    /// Metres from the courier's last position to the door, measured by the node that received the
    /// request. `None` if the position is unknown.
    pub door_distance_m: Option<u32>,
}

/// Proof stored with the delivery.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoredProof {
    pub pin: bool,
    pub photo: Option<ImageHash>,
    pub signature: Option<ImageHash>,
    pub age_checked: bool,
    /// Whether the courier was far from the door when they reported the delivery. The fraud rules
    /// use this.
    pub far: bool,
}

/// Adds an uploaded photo or signature to a delivery before it ends. Allowed only for the courier
/// of the delivery.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AttachProof {
    pub courier_id: CourierId,
    pub order_id: OrderId,
    pub fence: Option<u32>,
    pub photo: Option<ImageHash>,
    pub signature: Option<ImageHash>,
}

/// Kind of proof that a delivery lacks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ProofNeeded {
    Pin,
    Photo,
    Signature,
    AgeCheck,
    Code,
}

impl StoredProof {
    /// The photo and the signature, as far as there are any.
    pub(crate) fn pictures(&self) -> impl Iterator<Item = ImageHash> + use<> {
        [self.photo, self.signature].into_iter().flatten()
    }
}

pub(crate) fn attach_proof(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: AttachProof,
) -> Result<Outcome, Stop> {
    let AttachProof { courier_id, order_id, fence, photo, signature } = command;
    let mut case = order_of_courier(city, stamp, actor, courier_id, order_id, fence, None)?;
    let delivery = case.delivery().ok_or(Rejection::OrderUnknown)?;
    let mut proven = delivery.proven;
    proven.photo = photo.or(proven.photo);
    proven.signature = signature.or(proven.signature);
    if proven == delivery.proven {
        return Ok(Outcome::unchanged(delivery.revision));
    }
    delivery.may_show(courier_id, fence)?;
    let (delivery_id, customer_id) = (delivery.id, delivery.customer_id);
    for picture in [photo, signature].into_iter().flatten() {
        if !shows(city, actor, picture, customer_id)? {
            return Err(Rejection::ImageUnknown.into());
        }
    }
    case.keep(proven);
    case.event(Event::ProofAttached { delivery_id, order_id, courier_id });
    Ok(case.yes())
}

impl Delivery {
    /// Checks that this courier can add proof now: from pick-up until the delivery ends.
    ///
    /// # Errors
    /// If the courier does not have the delivery, or it is in another state.
    pub fn may_show(&self, courier_id: CourierId, fence: Option<u32>) -> Result<(), Rejection> {
        let holds = self.status.holder() == Some(courier_id);
        if !holds || fence.is_some_and(|fence| fence != self.fence) {
            return Err(Rejection::NotYours);
        }
        match self.status {
            DeliveryStatus::PickedUp { .. }
            | DeliveryStatus::AtDoor { .. }
            | DeliveryStatus::Failed { .. }
            | DeliveryStatus::Returning { .. } => Ok(()),
            DeliveryStatus::Waiting
            | DeliveryStatus::Unassigned
            | DeliveryStatus::Offering { .. }
            | DeliveryStatus::Assigned { .. }
            | DeliveryStatus::AtStore { .. }
            | DeliveryStatus::Delivered { .. }
            | DeliveryStatus::Returned { .. }
            | DeliveryStatus::Disposed { .. }
            | DeliveryStatus::Cancelled
            | DeliveryStatus::Lost { .. } => {
                Err(Rejection::OutOfOrder { state: self.status.state() })
            }
        }
    }
}

/// Whether the courier uploaded this image, and the customer's key encrypts it, so that it is
/// erased with the customer.
fn shows(
    city: &impl View,
    actor: &Actor,
    picture: ImageHash,
    customer_id: AccountId,
) -> Result<bool, Unreadable> {
    let owner = person(actor);
    let image = city.image(picture)?;
    Ok(image.is_some_and(|image| {
        image.private && Some(image.owner) == owner && image.keyed_to() == customer_id
    }))
}

impl OrderCase {
    /// Checks that all proof received so far is enough for the delivery, and stores it.
    ///
    /// The strictest requirement counts: PIN, signature, photo, or none. An age check is required
    /// by law and no PIN replaces it.
    pub(super) fn prove(
        &mut self,
        city: &impl View,
        actor: &Actor,
        shown: &Proof,
    ) -> Result<PinCheck, Stop> {
        let delivery = self.delivery().ok_or(Rejection::OrderUnknown)?;
        let (before, customer_id) = (delivery.proven, delivery.customer_id);
        for picture in [shown.photo, shown.signature].into_iter().flatten() {
            let known = [before.photo, before.signature].contains(&Some(picture));
            if !known && !shows(city, actor, picture, customer_id)? {
                return Err(Rejection::ImageUnknown.into());
            }
        }
        let mut proven = StoredProof {
            pin: false,
            photo: shown.photo.or(before.photo),
            signature: shown.signature.or(before.signature),
            age_checked: shown.age_checked || before.age_checked,
            far: shown.door_distance_m.is_some_and(|metres| metres > NEAR_DOOR_M),
        };
        let needed = self.order().missing_proof(&proven, shown.pin.is_some());
        if !needed.is_empty() {
            return Err(Rejection::ProofMissing { needed }.into());
        }
        if let (Some(_), Some(pin)) = (&self.order().pins.door, shown.pin) {
            match self.say(PinKind::Door, pin)? {
                PinCheck::Right => proven.pin = true,
                said @ (PinCheck::Wrong | PinCheck::Again) => return Ok(said),
            }
        }
        self.keep(proven);
        Ok(PinCheck::Right)
    }

    /// Stores the proof, and deletes images that a new one replaces.
    pub(crate) fn keep(&mut self, proven: StoredProof) {
        let Some(before) = self.delivery().map(|delivery| delivery.proven) else { return };
        let now = [proven.photo, proven.signature];
        for old in [before.photo, before.signature].into_iter().flatten() {
            if !now.contains(&Some(old)) {
                self.write(Write::DropImage(old));
            }
        }
        self.change_delivery(|delivery| delivery.proven = proven);
    }
}

impl Order {
    /// Proof that the courier will have to provide at the door.
    pub fn proof_needed(&self) -> Vec<ProofNeeded> {
        self.missing_proof(&StoredProof::default(), false)
    }

    /// Proof that is still missing.
    fn missing_proof(&self, proven: &StoredProof, pin_said: bool) -> Vec<ProofNeeded> {
        let restricted = self.is_restricted();
        let asked = self.parcel().and_then(|it| it.proof);
        let mut needed = Vec::new();
        if self.pins.door.is_some() {
            if !pin_said {
                needed.push(ProofNeeded::Pin);
            }
        } else if restricted || asked == Some(DoorProof::Signature) {
            if proven.signature.is_none() {
                needed.push(ProofNeeded::Signature);
            }
        } else if (self.contactless || proven.far || asked == Some(DoorProof::Photo))
            && proven.photo.is_none()
        {
            needed.push(ProofNeeded::Photo);
        }
        if restricted && !proven.age_checked {
            needed.push(ProofNeeded::AgeCheck);
        }
        needed
    }

    /// Whether the order contains something with a minimum age.
    pub fn is_restricted(&self) -> bool {
        self.receipt.lines.iter().any(|line| line.min_age > 0)
            || self.parcel().is_some_and(|it| it.min_age > 0)
    }
}
