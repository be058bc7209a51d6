//! Fraud histories (traces): what a person, device, card or address did recently.

use super::counts::RecentCounts;
use crate::bulk::UploadHistory;
use crate::city::City;
use crate::deadline::{Deadline, Due};
use crate::entry::Stamp;
use crate::ids::{AccountId, AddressMark, CardMark, CourierId, DeviceMark};
use crate::limits::{TRACE_COURIERS, TRACE_LINKS, TRACE_MARKS, TRACE_TOTALS};
use crate::moderation::{Ban, BanSubject};
use crate::money::Money;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::position::Position;
use crate::rejection::Rejection;
use crate::time::{DAY_MS, Timestamp};
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Storage time of the links between people, devices, cards, addresses and couriers.
const REMEMBERED_MS: i64 = 90 * DAY_MS;
/// Cell size of the grid in which nearby addresses count as the same: 1/10,000 of a degree, about
/// 10 m.
const DOOR_E7: i32 = 1_000;

/// Person, device, card or address that a fraud history is about. The order of the variants is part
/// of the storage keys: add new ones at the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum TraceKey {
    Account(AccountId),
    Device(DeviceMark),
    Card(CardMark),
    Address(AddressMark),
}

impl TraceKey {
    /// Key of the fraud history that stores the ban of a device or card. `None` for accounts,
    /// restaurants and couriers, whose own records store the ban.
    pub fn of_banned(subject: BanSubject) -> Option<Self> {
        match subject {
            BanSubject::Device(mark) => Some(Self::Device(mark)),
            BanSubject::Card(mark) => Some(Self::Card(mark)),
            BanSubject::Account(_) | BanSubject::Restaurant(_) | BanSubject::Courier(_) => None,
        }
    }

    /// Key of the fraud history of an address.
    pub fn door(city: &City, at: Position) -> Self {
        let cell = [at.lat_e7.div_euclid(DOOR_E7), at.lng_e7.div_euclid(DOOR_E7)];
        let [lat, lng] = cell.map(i32::to_be_bytes);
        Self::Address(match &city.door_secret {
            Some(secret) => AddressMark::derive(city.number, &[&secret.0, &lat, &lng]),
            None => AddressMark::derive(city.number, &[&lat, &lng]),
        })
    }
}

/// Recent history of a person, device, card or address.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Trace {
    pub key: TraceKey,
    /// Ban of a device or card. `None` if it is not banned. Accounts store their own ban.
    #[serde(default)]
    pub ban: Option<Ban>,
    /// Counts of recent events.
    #[serde(default)]
    pub counts: RecentCounts,
    /// People who ordered with this device or card, or to this address, latest last.
    #[serde(default)]
    pub links: Vec<Link>,
    /// For a person: devices, cards and addresses of their orders, latest last.
    #[serde(default)]
    pub marks: Vec<TraceKey>,
    /// For a person: totals of their latest orders.
    #[serde(default)]
    pub totals: Vec<Money>,
    /// For a person: couriers who delivered to them, latest last.
    #[serde(default)]
    pub couriers: Vec<PastDelivery>,
    /// For a person: end of the time in which the fraud rules do not apply to them, after a
    /// successful appeal.
    #[serde(default)]
    pub pass_until: Option<Timestamp>,
    /// For a person: when a denied order last created a fraud case.
    #[serde(default)]
    pub denied_at: Option<Timestamp>,
    /// When something was last added to this history.
    #[serde(default = "long_ago")]
    pub touched_at: Timestamp,
    /// When the leader checks whether this history can be deleted. The deadline `TraceEnds` is set
    /// for this time.
    #[serde(default)]
    pub ends_at: Option<Timestamp>,
    /// For a person: bytes uploaded recently.
    #[serde(default, skip_serializing_if = "UploadHistory::is_empty")]
    pub load: UploadHistory,
    /// Log index of the last change.
    pub revision: u64,
}

/// A person who ordered with a device or card, or to an address.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Link {
    pub account_id: AccountId,
    /// Time of the person's latest order.
    pub at: Timestamp,
    /// Whether the person is a courier.
    pub courier: bool,
    /// Whether the person is banned.
    pub banned: bool,
}

/// A courier's delivery to a person.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PastDelivery {
    pub courier_id: CourierId,
    pub at: Timestamp,
}

/// Default of `touched_at` for old records that lack this field.
fn long_ago() -> Timestamp {
    Timestamp(0)
}

impl Trace {
    /// Creates an empty fraud history.
    pub(crate) fn new(key: TraceKey) -> Self {
        Self {
            key,
            ban: None,
            counts: RecentCounts::default(),
            links: Vec::new(),
            marks: Vec::new(),
            totals: Vec::new(),
            couriers: Vec::new(),
            pass_until: None,
            denied_at: None,
            touched_at: long_ago(),
            ends_at: None,
            load: UploadHistory::default(),
            revision: 0,
        }
    }

    /// Loads a fraud history, or creates an empty one.
    pub(crate) fn load(city: &impl View, key: TraceKey) -> Result<Self, Unreadable> {
        Ok(city.trace(key)?.map_or_else(|| Self::new(key), Arc::unwrap_or_clone))
    }

    /// Writes the fraud history, and schedules the check for its deletion.
    pub(crate) fn save(mut self, changes: &mut Changes) {
        let Stamp { at, index, .. } = changes.stamp();
        self.touched_at = at;
        self.revision = index;
        if self.ends_at.is_none() {
            self.schedule_check(at.plus_ms(REMEMBERED_MS), changes);
        }
        changes.write(Write::Trace(Arc::new(self)));
    }

    fn schedule_check(&mut self, at: Timestamp, changes: &mut Changes) {
        self.ends_at = Some(at);
        changes.write(Write::Deadline(Deadline { due_at: at, due: Due::TraceEnds(self.key) }));
    }

    /// Deletes the fraud history.
    pub(crate) fn forget(&self, changes: &mut Changes) {
        if let Some(due_at) = self.ends_at {
            let due = Due::TraceEnds(self.key);
            changes.write(Write::DropDeadline(Deadline { due_at, due }));
        }
        changes.write(Write::DropTrace(self.key));
    }

    pub fn is_banned_at(&self, at: Timestamp) -> bool {
        self.ban.as_ref().is_some_and(|ban| ban.holds_at(at))
    }

    /// People who used the device, card or address within the last 90 days.
    pub(crate) fn links_at(&self, at: Timestamp) -> impl Iterator<Item = &Link> {
        self.links.iter().filter(move |link| at.ms_since(link.at) < REMEMBERED_MS)
    }

    /// Stores that a person used the device, card or address now. Removes the oldest people if
    /// there are too many.
    pub(crate) fn link(&mut self, account_id: AccountId, courier: bool, at: Timestamp) {
        let before = self.links.iter().find(|link| link.account_id == account_id).copied();
        let banned = before.is_some_and(|link| link.banned);
        self.links
            .retain(|link| link.account_id != account_id && at.ms_since(link.at) < REMEMBERED_MS);
        // Banned people are removed last, because the fraud rules look for them.
        while self.links.len() >= TRACE_LINKS {
            let place = self.links.iter().position(|link| !link.banned).unwrap_or(0);
            self.links.remove(place);
        }
        self.links.push(Link { account_id, at, courier, banned });
    }

    /// Removes a person from the history of a device, card or address.
    pub(crate) fn unlink(&mut self, account_id: AccountId) {
        self.links.retain(|link| link.account_id != account_id);
    }

    /// Stores that the person used this device, card or address.
    pub(crate) fn used(&mut self, mark: TraceKey) {
        self.marks.retain(|known| *known != mark);
        if self.marks.len() >= TRACE_MARKS {
            self.marks.remove(0);
        }
        self.marks.push(mark);
    }

    /// Stores the total of the person's latest order.
    pub(crate) fn paid(&mut self, total: Money) {
        if self.totals.len() >= TRACE_TOTALS {
            self.totals.remove(0);
        }
        self.totals.push(total);
    }

    /// Stores that this courier delivered to the person now.
    pub(crate) fn record_delivery(&mut self, courier_id: CourierId, at: Timestamp) {
        if self.couriers.len() >= TRACE_COURIERS {
            self.couriers.remove(0);
        }
        self.couriers.push(PastDelivery { courier_id, at });
    }
}

/// Deletes a fraud history if nothing was added for so long that all its content has expired. A
/// history with a ban stays as long as the ban.
pub(crate) fn forget_trace(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    key: TraceKey,
) -> Result<Outcome, Stop> {
    let found = city.trace(key)?.filter(|trace| trace.ends_at == Some(deadline.due_at));
    let Some(found) = found else { return Err(Rejection::NotDue.into()) };
    let mut trace = Arc::unwrap_or_clone(found);
    let mut changes = Changes::new(stamp);
    let until = trace.touched_at.plus_ms(REMEMBERED_MS);
    if trace.ban.is_none() && until <= stamp.at {
        trace.forget(&mut changes);
        return Ok(changes.yes());
    }
    changes.write(Write::DropDeadline(deadline));
    let next = if until > stamp.at { until } else { stamp.at.plus_ms(REMEMBERED_MS) };
    trace.schedule_check(next, &mut changes);
    trace.revision = stamp.index;
    changes.write(Write::Trace(Arc::new(trace)));
    Ok(changes.yes())
}
