//! Creates API keys.

use super::{ApiKey, ApiKeys, KeyOwner, Scope, may_manage};
use crate::authority::{may_have_programs, person};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::ApiKeyId;
use crate::level::Level;
use crate::limits::{KEY_LABEL_LETTERS, KEY_OVERLAP_MS, KEYS_OF_OWNER};
use crate::outcome::{Changes, Outcome, Stop, Write, repeated};
use crate::rejection::Rejection;
use crate::sealed::Digest;
use crate::time::Timestamp;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::sync::Arc;

/// Creates an API key. Managers may do this for their restaurant, operators for the city.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MakeKey {
    pub key_id: ApiKeyId,
    pub owner: KeyOwner,
    pub label: String,
    /// SHA-256 of the secret, which is shown once and never enters the log.
    pub secret: Digest,
    pub scopes: BTreeSet<Scope>,
    pub expires_at: Option<Timestamp>,
    /// The key that this one replaces. The old key stays valid for a day, so that programs can
    /// switch one by one.
    pub replaces: Option<ApiKeyId>,
    pub request: Digest,
}

impl MakeKey {
    /// Feature level that the command needs. The first release lacks the scope `fleet`.
    pub(crate) fn since(&self) -> Level {
        if self.scopes.contains(&Scope::Deliveries) {
            return Level::FOUR;
        }
        if self.scopes.contains(&Scope::Fleet) { Level::TWO } else { Level::ONE }
    }
}

pub(super) fn make_key(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: MakeKey,
) -> Result<Outcome, Stop> {
    let owner = command.owner;
    if let KeyOwner::Restaurant(id) = owner
        && city.restaurant(id)?.is_none()
    {
        return Err(Rejection::RestaurantUnknown.into());
    }
    let may = may_manage(city, actor, owner)?;
    let made_by = person(actor).filter(|_| may).ok_or(Rejection::Forbidden)?;
    may_have_programs(city, stamp, actor, owner.restaurant_id())?;
    let mut all = city
        .api_keys(owner)?
        .map_or(ApiKeys { owner, keys: Vec::new(), revision: 0 }, Arc::unwrap_or_clone);
    if let Some(there) = all.get(command.key_id) {
        return repeated(there.request == command.request, there.made_index);
    }
    check(&command, stamp)?;
    let MakeKey { key_id, label, secret, scopes, expires_at, replaces, request, .. } = command;
    if let Some(replaced) = replaces {
        let old = all.keys.iter_mut().find(|key| key.id == replaced);
        let old = old.ok_or(Rejection::KeyUnknown)?;
        let end = stamp.at.plus_ms(KEY_OVERLAP_MS);
        old.expires_at = Some(old.expires_at.map_or(end, |planned| planned.min(end)));
    }
    all.keys.retain(|key| key.is_good_at(stamp.at));
    if all.keys.len() >= KEYS_OF_OWNER {
        let at_most = u32::try_from(KEYS_OF_OWNER).unwrap_or(u32::MAX);
        return Err(Rejection::LimitReached { at_most }.into());
    }
    let (made_at, made_index) = (stamp.at, stamp.index);
    let key = ApiKey {
        id: key_id,
        made_by,
        label,
        secret,
        scopes,
        made_at,
        made_index,
        expires_at,
        request,
    };
    all.keys.push(key);
    all.revision = stamp.index;
    let mut changes = Changes::new(stamp);
    changes.write(Write::ApiKeys(Arc::new(all)));
    changes.event(Event::KeyMade { key_id, restaurant_id: owner.restaurant_id() });
    Ok(changes.yes())
}

fn check(wish: &MakeKey, stamp: &Stamp) -> Result<(), Rejection> {
    let letters = wish.label.trim().chars().count();
    if letters == 0 || wish.label.chars().count() > KEY_LABEL_LETTERS {
        let rule = format!("from 1 to {KEY_LABEL_LETTERS} letters");
        return Err(field::invalid("/label", rule));
    }
    if wish.scopes.is_empty() {
        return Err(field::invalid("/scopes", "at least one scope"));
    }
    if wish.scopes.contains(&Scope::Fleet) && wish.owner != KeyOwner::City {
        return Err(field::invalid("/scopes", "fleet only in a key of the whole city"));
    }
    if wish.expires_at.is_some_and(|end| end <= stamp.at) {
        return Err(field::invalid("/expires_at", "a time in the future"));
    }
    Ok(())
}
