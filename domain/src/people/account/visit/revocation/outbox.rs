//! The outbox: requests to cities to read a person again. They follow from the records that an
//! entry writes, so no command can forget one.

use super::AccountAtHome;
use crate::Rule;
use crate::account::Account;
use crate::entry::Stamp;
use crate::ids::{AccountId, CityNumber};
use crate::limits::VISITED_CITIES;
use crate::outcome::{Changes, Outcome, Write};
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::sync::Arc;

/// Outbox record: a city must read this person again from their home.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Revocation {
    /// The city that must read. It is this one after an admission, a logout or a restore here.
    pub city: CityNumber,
    /// The account at home, or [`Self::everybody_of`] a home.
    pub account_id: AccountId,
    /// Time of the oldest change that the city has not confirmed.
    pub since: Timestamp,
    /// Log index of the newest change.
    pub revision: u64,
}

impl Revocation {
    /// Id that stands for all people of a home. It sorts before their ids.
    pub fn everybody_of(home: CityNumber) -> AccountId {
        let mut id = [0; 16];
        id[..2].copy_from_slice(&home.0.to_be_bytes());
        AccountId(id)
    }
}

/// Adds the outbox records for everything in an outcome that other cities must follow.
pub(crate) fn with_outbox(
    city: &impl View,
    stamp: &Stamp,
    mut outcome: Outcome,
) -> Result<Outcome, Unreadable> {
    if !stamp.level.has(Rule::Visitors) {
        return Ok(outcome);
    }
    let mut due = BTreeSet::new();
    for write in &outcome.writes {
        if let Some(account) = revoked(city, write)? {
            due.extend(account.visited.iter().map(|reader| (*reader, account.id)));
        } else if let Write::City(it) = write
            && it.restored.is_some_and(|restore| restore.from == stamp.index)
        {
            // Only the leader knows the other cities. It answers this record with `ReadAll`.
            due.insert((it.number, Revocation::everybody_of(it.number)));
        }
    }
    for (reader, account_id) in due {
        outcome.writes.push(outbox_record(city, stamp, reader, account_id)?);
    }
    Ok(outcome)
}

/// Returns the account whose facts a write changes, or whose session it ends.
fn revoked(city: &impl View, write: &Write) -> Result<Option<Arc<Account>>, Unreadable> {
    if let Write::Account(after) = write
        && !after.visited.is_empty()
    {
        let before = city.account(after.id)?.map(|it| AccountAtHome::of(&it));
        return Ok((before != Some(AccountAtHome::of(after))).then(|| Arc::clone(after)));
    }
    let Write::DropSession(id) = write else { return Ok(None) };
    let Some(session) = city.session(*id)? else { return Ok(None) };
    Ok(city.account(session.account_id)?.filter(|account| account.epoch == session.epoch))
}

/// Makes this city read one of its visitors again.
pub(crate) fn read_again(
    city: &impl View,
    changes: &mut Changes,
    account: &Account,
) -> Result<(), Unreadable> {
    if let Some(home) = &account.home {
        changes.write(outbox_record(city, &changes.stamp(), account.id.city(), home.account_id)?);
    }
    Ok(())
}

fn outbox_record(
    city: &impl View,
    stamp: &Stamp,
    reader: CityNumber,
    account_id: AccountId,
) -> Result<Write, Unreadable> {
    let since = city.revocation(reader, account_id)?.map_or(stamp.at, |it| it.since);
    let record = Revocation { city: reader, account_id, since, revision: stamp.index };
    Ok(Write::Revocation(Arc::new(record)))
}

/// Deletes a record. If it is about an erasure, the home also forgets that the person was there.
pub(super) fn confirm(
    city: &impl View,
    stamp: &Stamp,
    (reader, account_id): (CityNumber, AccountId),
    revision: u64,
) -> Result<Outcome, Unreadable> {
    if city.revocation(reader, account_id)?.is_none_or(|it| it.revision != revision) {
        return Ok(Outcome::unchanged(stamp.index));
    }
    let mut changes = Changes::new(stamp);
    changes.write(Write::DropRevocation(reader, account_id));
    if let Some(erased) = city.account(account_id)?.filter(|it| !it.is_anybody()) {
        let mut erased = Arc::unwrap_or_clone(erased);
        erased.visited.remove(&reader);
        erased.revision = stamp.index;
        changes.write(Write::Account(Arc::new(erased)));
    }
    Ok(changes.yes())
}

pub(super) fn read_all(
    city: &impl View,
    stamp: &Stamp,
    own: CityNumber,
    others: &[CityNumber],
) -> Result<Outcome, Unreadable> {
    let own_people = Revocation::everybody_of(own);
    if city.revocation(own, own_people)?.is_none() {
        return Ok(Outcome::unchanged(stamp.index));
    }
    let mut changes = Changes::new(stamp);
    changes.write(Write::DropRevocation(own, own_people));
    for other in others.iter().filter(|it| **it != own).take(VISITED_CITIES.into()) {
        changes.write(outbox_record(city, stamp, own, Revocation::everybody_of(*other))?);
        changes.write(outbox_record(city, stamp, *other, own_people)?);
    }
    Ok(changes.yes())
}

/// Makes this city read all visitors from a home that was restored.
pub(super) fn read_visitors(
    city: &impl View,
    stamp: &Stamp,
    own: CityNumber,
    home: CityNumber,
) -> Result<Outcome, Unreadable> {
    let mut changes = Changes::new(stamp);
    changes.write(outbox_record(city, stamp, own, Revocation::everybody_of(home))?);
    Ok(changes.yes())
}
