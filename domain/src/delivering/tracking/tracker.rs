//! Keys with which tracker apps report a courier's positions while the screen is off.

use crate::account::Account;
use crate::authority::require_courier;
use crate::entry::{Actor, Stamp};
use crate::ids::CourierId;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::time::Timestamp;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Replaces or ends the key of a courier's tracker. Allowed only for that courier.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetTrackerKey {
    pub courier_id: CourierId,
    /// Hash of the new key. `None` ends the key.
    pub digest: Option<Digest>,
}

/// Key of a courier's tracker. It can only report positions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TrackerKey {
    /// Hash of the key.
    pub digest: Digest,
    /// Epoch of the account when the key was made.
    pub epoch: u32,
    pub made_at: Timestamp,
}

impl TrackerKey {
    /// Returns false once all logins of the courier's account have been ended, as by a ban.
    pub fn is_valid_for(&self, account: &Account) -> bool {
        self.epoch == account.epoch
    }
}

pub(super) fn set_tracker_key(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: SetTrackerKey,
) -> Result<Outcome, Stop> {
    let SetTrackerKey { courier_id, digest } = command;
    require_courier(city, actor, courier_id)?;
    let courier = city.courier(courier_id)?.ok_or(Rejection::CourierUnknown)?;
    if courier.tracker.map(|key| key.digest) == digest {
        return Ok(Outcome::unchanged(courier.revision));
    }
    if digest.is_some() && courier.ban.is_some() {
        return Err(Rejection::Forbidden.into());
    }
    let epoch = city.account(courier.account_id)?.ok_or(Rejection::AccountUnknown)?.epoch;
    let mut courier = Arc::unwrap_or_clone(courier);
    courier.tracker = digest.map(|digest| TrackerKey { digest, epoch, made_at: stamp.at });
    courier.revision = stamp.index;
    let mut changes = Changes::new(stamp);
    changes.write(Write::Courier(Arc::new(courier)));
    Ok(changes.yes())
}
