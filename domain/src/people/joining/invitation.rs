//! Invitations to work at a restaurant. They are addressed to a phone number or e-mail address,
//! which need not have an account. Only a person who has confirmed that contact gets the role.

use super::save_restaurant;
use crate::account::team::{Appointer, appoint, is_trusted};
use crate::account::{Account, OperatorRole, StaffRole};
use crate::authority::{is_operator, person, require_staff};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{AccountId, RestaurantId};
use crate::limits::STAFF_OF;
use crate::outcome::{Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::restaurant::Restaurant;
use crate::sealed::{Digest, Sealed};
use crate::time::{HOUR_MS, Timestamp};
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Most open invitations of one restaurant.
pub const INVITATIONS: usize = 20;
/// Time for which an invitation can be accepted.
pub const INVITATION_MS: i64 = 14 * 24 * HOUR_MS;

/// An invitation that is not accepted yet. The contact itself is not stored: without an account
/// there is no key with which it could be erased.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Invitation {
    /// Log index of the invitation.
    pub number: u64,
    /// Keyed hash of the contact, as in [`Account::login`].
    pub login: Digest,
    /// A few characters of the contact, encrypted with the city's key.
    pub hint: Sealed,
    pub role: StaffRole,
    pub by: AccountId,
    pub expires_at: Timestamp,
    /// True if the sender could not have changed the payouts themselves.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub by_old_login: bool,
}

/// Invites a contact. Allowed for operators, and for owners of an approved restaurant. An
/// operator's invitation takes effect at once if somebody has confirmed the contact. An owner's
/// does not, since that would tell them who has an account.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InviteStaff {
    pub restaurant_id: RestaurantId,
    pub login: Digest,
    pub hint: Sealed,
    pub role: StaffRole,
}

impl Restaurant {
    /// Returns the invitations that have not expired, and whose sender may still invite.
    ///
    /// # Errors
    /// If the state cannot be read.
    pub fn open_invitations(
        &self,
        city: &impl View,
        at: Timestamp,
    ) -> Result<Vec<Invitation>, Unreadable> {
        let may_invite = |sender: Arc<Account>| {
            let is_owner = sender.staff.get(&self.id) == Some(&StaffRole::Owner);
            (is_owner || sender.operator == Some(OperatorRole::Operator))
                && !sender.is_banned_at(at)
        };
        let mut open = Vec::new();
        for invitation in self.invitations.iter().filter(|it| at < it.expires_at) {
            if city.account(invitation.by)?.is_some_and(may_invite) {
                open.push(invitation.clone());
            }
        }
        Ok(open)
    }
}

pub(super) fn invite(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: InviteStaff,
) -> Result<Outcome, Stop> {
    let InviteStaff { restaurant_id, login, hint, role } = command;
    let restaurant = city.restaurant(restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?;
    require_staff(city, actor, restaurant_id, StaffRole::Owner)?;
    let by = person(actor).ok_or(Rejection::Forbidden)?;
    let by_operator = is_operator(city, actor, OperatorRole::Operator)?;
    // Anybody can register a restaurant, and each invitation costs the city a message.
    if !restaurant.approved && !by_operator {
        return Err(field::invalid("/contact", "invite people after the approval").into());
    }
    field::sealed("/contact", &hint)?;
    let is_trusted = is_trusted(city, stamp, actor, Some(restaurant_id))?;
    if let Some(id) = city.account_by_login(login)?
        && let Some(account) = city.account(id)?
    {
        if account.agreed_staff().any(|(id, held)| *id == restaurant_id && *held >= role) {
            return Ok(Outcome::unchanged(account.revision));
        }
        if by_operator && account.verified_at.is_some() {
            return employ(
                city,
                stamp,
                (restaurant, role),
                account,
                Appointer { id: by, is_trusted },
            );
        }
    }
    let mut invitations = restaurant.open_invitations(city, stamp.at)?;
    if invitations.iter().any(|it| it.login == login && it.role == role) {
        return Ok(Outcome::unchanged(restaurant.revision));
    }
    invitations.retain(|it| it.login != login);
    if invitations.len() >= INVITATIONS {
        let rule = format!("{INVITATIONS} invitations are open: withdraw one first");
        return Err(field::invalid("/contact", rule).into());
    }
    let expires_at = stamp.at.plus_ms(INVITATION_MS);
    let (number, by_old_login) = (stamp.index, !is_trusted);
    invitations.push(Invitation { number, login, hint, role, by, expires_at, by_old_login });
    let restaurant = Restaurant { invitations, ..Arc::unwrap_or_clone(restaurant) };
    Ok(save_restaurant(stamp, restaurant, Event::InvitationsChanged { restaurant_id }).yes())
}

pub(super) fn withdraw(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    restaurant_id: RestaurantId,
    number: u64,
) -> Result<Outcome, Stop> {
    let restaurant = city.restaurant(restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?;
    require_staff(city, actor, restaurant_id, StaffRole::Owner)?;
    if restaurant.invitations.iter().all(|it| it.number != number) {
        return Ok(Outcome::unchanged(restaurant.revision));
    }
    let mut restaurant = Arc::unwrap_or_clone(restaurant);
    restaurant.invitations.retain(|it| it.number != number);
    Ok(save_restaurant(stamp, restaurant, Event::InvitationsChanged { restaurant_id }).yes())
}

pub(super) fn accept(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    restaurant_id: RestaurantId,
) -> Result<Outcome, Stop> {
    let restaurant = city.restaurant(restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?;
    let account_id = person(actor).ok_or(Rejection::Forbidden)?;
    let account = city.account(account_id)?.filter(|it| it.verified_at.is_some());
    let account = account.ok_or(Rejection::Forbidden)?;
    let open = restaurant.open_invitations(city, stamp.at)?;
    match open.iter().filter(|it| account.has_login(it.login)).max_by_key(|it| it.role) {
        Some(invitation) => {
            let by = Appointer { id: invitation.by, is_trusted: !invitation.by_old_login };
            employ(city, stamp, (restaurant, invitation.role), account, by)
        }
        None => Ok(Outcome::unchanged(account.revision)),
    }
}

/// Gives a person a role, unless they have a higher one, and removes their invitation.
fn employ(
    city: &impl View,
    stamp: &Stamp,
    (restaurant, role): (Arc<Restaurant>, StaffRole),
    before: Arc<Account>,
    by: Appointer,
) -> Result<Outcome, Stop> {
    let (restaurant_id, account_id) = (restaurant.id, before.id);
    let mut account = Account::clone(&before);
    account.unasked.remove(&restaurant_id);
    let held = account.staff.entry(restaurant_id).or_insert(role);
    *held = role.max(*held);
    if account.agreed_staff().count() > STAFF_OF {
        let rule = format!("nobody works at more than {STAFF_OF} restaurants");
        return Err(field::invalid("/contact", rule).into());
    }
    account.revision = stamp.index;
    let mut restaurant = Arc::unwrap_or_clone(restaurant);
    restaurant.invitations.retain(|it| !account.has_login(it.login));
    let mut changes =
        save_restaurant(stamp, restaurant, Event::InvitationsChanged { restaurant_id });
    if before.staff.get(&restaurant_id) <= Some(&role) {
        appoint(city, &mut changes, &before, (restaurant_id, Some(role)), by)?;
    }
    changes.write(Write::Account(Arc::new(account)));
    changes.event(Event::StaffGranted { restaurant_id, account_id });
    Ok(changes.yes())
}
