//! Revokes API keys.

use super::{KeyOwner, may_manage};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::ids::ApiKeyId;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Revokes an API key. Allowed for everybody who can create one. A revoked key is unknown
/// afterwards.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RevokeKey {
    pub owner: KeyOwner,
    pub key_id: ApiKeyId,
}

pub(super) fn revoke_key(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: RevokeKey,
) -> Result<Outcome, Stop> {
    let RevokeKey { owner, key_id } = command;
    // The same answer as for a missing key, so that it reveals no keys of others.
    let may = may_manage(city, actor, owner)?;
    let all = city
        .api_keys(owner)?
        .filter(|all| may && all.get(key_id).is_some())
        .ok_or(Rejection::KeyUnknown)?;
    let mut all = Arc::unwrap_or_clone(all);
    all.keys.retain(|key| key.id != key_id);
    all.revision = stamp.index;
    let mut changes = Changes::new(stamp);
    changes.write(Write::ApiKeys(Arc::new(all)));
    changes.event(Event::KeyRevoked { key_id, restaurant_id: owner.restaurant_id() });
    Ok(changes.yes())
}
