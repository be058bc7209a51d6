//! Clears an account whose contact is confirmed by somebody who does not give its password.
//!
//! Anybody can sign up with any contact. So everything goes by which the person before could still
//! get money, messages or access. From level 6 on, the contact's owner also gets a new account
//! (visit/link.rs), and support can return the cleared one (security/returning.rs).

use super::visit::link::{drop_saved, unlisted_login};
use super::{Account, StaffRole, Team};
use crate::Rule;
use crate::event::Event;
use crate::ids::{AccountId, RestaurantId};
use crate::key::KeyOwner;
use crate::ledger::Payee;
use crate::outcome::{Changes, Write};
use crate::payout::account::drop_accounts_of;
use crate::sealed::Digest;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use crate::webhook::WebhookOwner;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::sync::Arc;

/// Login that an account has lost to another one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LostLogin {
    /// Keyed hash of the contact.
    pub login: Digest,
    pub at: Timestamp,
}

impl Account {
    /// Returns whether a first code without the password must not open this account, since it may
    /// be a stranger's. An operator's opens, because nobody else may be left to return it.
    pub fn may_be_of_stranger(&self, level: crate::Level) -> bool {
        let is_unconfirmed = self.verified_at.is_none() && self.is_resident();
        self.is_unproven_visitor()
            || is_unconfirmed && self.operator.is_none() && level.has(Rule::ContactOwnersBeginAnew)
    }

    /// Returns whether no contact leads to this account. That is also true of a caller's.
    pub fn is_unlisted(&self) -> bool {
        self.login == unlisted_login(self.id)
    }

    /// Returns whether another account has taken the contact of this one, so that nobody can log in
    /// to it.
    pub fn is_set_aside(&self) -> bool {
        self.lost_login.is_some() && self.is_unlisted()
    }

    /// Returns whether the account is set aside although it has a role.
    pub fn is_locked_out_partner(&self) -> bool {
        self.is_set_aside() && self.has_role()
    }

    /// Returns whether support has returned the account, and nobody has logged in since.
    pub fn is_returned(&self) -> bool {
        self.lost_login.is_some() && !self.is_unlisted()
    }

    /// Returns whether something that the account made at this time may be a stranger's. A takeover
    /// ends only the keys and webhooks that it finds, and an operator can have some at any
    /// restaurant.
    pub fn was_taken_over_after(&self, made_at: Timestamp) -> bool {
        self.taken_over && self.verified_at.is_some_and(|at| made_at < at)
    }
}

/// Removes what a stranger may have set up. The caller writes the account.
pub(super) fn clear_account(
    city: &impl View,
    changes: &mut Changes,
    account: &mut Account,
) -> Result<(), Unreadable> {
    let stamp = changes.stamp();
    if !stamp.level.has(Rule::TakeoverClearsAccount) {
        return Ok(());
    }
    account.taken_over = true;
    drop_saved(city, changes, account)?;
    if let Some(courier) = account.courier.map(|id| city.courier(id)).transpose()?.flatten() {
        drop_accounts_of(city, changes, Payee::Courier(courier.id), account.id)?;
        let mut courier = Arc::unwrap_or_clone(courier);
        (courier.tracker, courier.revision) = (None, stamp.index);
        changes.write(Write::Courier(Arc::new(courier)));
    }
    end_programs(city, changes, None, &[account.id])?;
    let mut dismissed = BTreeMap::new();
    for (&restaurant_id, &role) in &account.staff {
        let mut people = clear_restaurant(city, changes, (restaurant_id, role), account.id)?;
        for &account_id in &people {
            if let Entry::Vacant(new) = dismissed.entry(account_id) {
                new.insert(city.account(account_id)?.map(Arc::unwrap_or_clone));
            }
            let Some(Some(other)) = dismissed.get_mut(&account_id) else { continue };
            other.staff.remove(&restaurant_id);
            other.unasked.remove(&restaurant_id);
            other.revision = stamp.index;
            changes.event(Event::StaffGranted { restaurant_id, account_id });
        }
        people.push(account.id);
        crate::shop::standing::note_lost_staff(city, changes, restaurant_id, false)?;
        end_programs(city, changes, Some(restaurant_id), &people)?;
    }
    dismissed.into_values().flatten().for_each(|it| changes.write(Write::Account(Arc::new(it))));
    Ok(())
}

/// Removes a person's payout accounts, invitations and appointments. Returns those whom they have
/// appointed, also through others.
fn clear_restaurant(
    city: &impl View,
    changes: &mut Changes,
    (restaurant_id, role): (RestaurantId, StaffRole),
    person: AccountId,
) -> Result<Vec<AccountId>, Unreadable> {
    let mut team = Team::of(city, restaurant_id)?;
    let theirs =
        team.members.extract_if(.., |id, it| *id != person && it.through.contains(&person));
    let appointed: Vec<_> = theirs.map(|(id, _)| id).collect();
    let was_owner = role == StaffRole::Owner || !appointed.is_empty();
    let Some(restaurant) = city.restaurant(restaurant_id)?.filter(|_| was_owner) else {
        return Ok(appointed);
    };
    drop_accounts_of(city, changes, Payee::Restaurant(restaurant_id), person)?;
    let mut restaurant = Arc::unwrap_or_clone(restaurant);
    restaurant.invitations.retain(|it| it.by != person);
    (restaurant.alert_phone, restaurant.revision) = (None, changes.stamp().index);
    changes.write(Write::Restaurant(Arc::new(restaurant)));
    changes.write(Write::Team(Arc::new(team)));
    changes.event(Event::InvitationsChanged { restaurant_id });
    Ok(appointed)
}

/// Ends the API keys and webhooks that these people have at a restaurant, or at the city if `None`.
fn end_programs(
    city: &impl View,
    changes: &mut Changes,
    restaurant_id: Option<RestaurantId>,
    people: &[AccountId],
) -> Result<(), Unreadable> {
    let keys = city.api_keys(restaurant_id.map_or(KeyOwner::City, KeyOwner::Restaurant))?;
    if let Some(all) = keys.filter(|all| all.keys.iter().any(|it| people.contains(&it.made_by))) {
        let mut all = Arc::unwrap_or_clone(all);
        for key in all.keys.extract_if(.., |it| people.contains(&it.made_by)) {
            changes.event(Event::KeyRevoked { key_id: key.id, restaurant_id });
        }
        all.revision = changes.stamp().index;
        changes.write(Write::ApiKeys(Arc::new(all)));
    }
    let all =
        city.webhooks_of(restaurant_id.map_or(WebhookOwner::City, WebhookOwner::Restaurant))?;
    for id in all.iter().flat_map(|all| &all.ids) {
        let webhook = city.webhook(*id)?;
        if let Some(it) =
            webhook.filter(|it| it.is_on() && people.contains(&it.keeper().account_id))
        {
            it.end(changes);
        }
    }
    Ok(())
}
