//! Accounts: contact, password, roles, and sessions.

pub(crate) mod attempts;
pub(crate) mod ban;
pub(crate) mod belongings;
mod bound;
pub(crate) mod code;
pub(crate) mod erase;
pub(crate) mod erase_orders;
pub(crate) mod erased_contact;
pub(crate) mod export;
pub(crate) mod find;
pub(crate) mod own_account;
pub(crate) mod password;
pub(crate) mod profile;
pub mod security;
pub(crate) mod session;
pub(crate) mod show_contact;
pub(crate) mod sign_up;
pub(crate) mod staff;
pub(crate) mod tab;
pub(crate) mod takeover;
pub(crate) mod team;
pub(crate) mod unverified;
pub mod visit;

pub use attempts::{AttemptCommand, Attempts, CountWrongPassword, password_locked_until};
pub use ban::{BanAccount, UnbanAccount};
pub use belongings::{
    AddAddress, AddPaymentMethod, Belongings, BelongingsChange, ChangeAddress, ChangeBelongings,
    DropAddress, DropPaymentMethod, Favourite, PreferPaymentMethod, SavedAddress,
    SavedPaymentMethod, SetFavourite,
};
pub use bound::BoundAccounts;
pub use code::{CodeAction, CodePurpose, OneTimeCode, SendCode, UseCode, is_awaited};
pub use erase::{ErasePerson, erasure_obstacle, is_erasable};
pub use erased_contact::ErasedContact;
pub use export::ExportPerson;
pub use find::FindPeople;
pub use own_account::OwnCommand;
pub use password::SetPassword;
pub use profile::ChangeProfile;
pub use session::{
    CloseAllSessions, CloseSession, LATE_SUCCESSORS, OpenSession, RotateSession, is_fresh,
};
pub use show_contact::ShowContact;
pub use sign_up::SignUp;
pub use staff::GrantStaff;
pub use tab::{ClearDebt, DebtSettlement, Tab};
pub use takeover::LostLogin;
pub use team::{Appointment, Team, recently_removed};
pub use unverified::{UnverifiedLimit, is_to_be_sent};
pub use visit::link::successor_of;

use crate::ids::{AccountId, CityNumber, CourierId, RestaurantId, SessionId};
use crate::moderation::Ban;
use crate::sealed::{Digest, KeyName, Sealed};
use crate::time::Timestamp;
use security::{OwnContact, SecondFactor};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use visit::{Home, HomeLogin};

/// Replaces `Account::request` when the password changes. No request has this digest, so a repeat
/// of the original sign-up is no longer accepted as a retry.
pub(crate) const NO_REQUEST: Digest = Digest([0; 32]);

/// A person who can log in. Everybody can order; other roles are granted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Account {
    /// Id of the account, derived from the keyed hash of its phone number or e-mail address.
    pub id: AccountId,
    /// Keyed hash of the normalised phone number or e-mail address.
    pub login: Digest,
    /// Phone number or e-mail address, encrypted.
    pub contact: Sealed,
    /// Display name, encrypted.
    pub name: Sealed,
    /// PHC string of an Argon2id hash, computed before the command enters the log.
    pub password: String,
    /// BCP 47 language tag, for messages.
    pub locale: Option<String>,
    pub created_at: Timestamp,
    /// Log index of the sign-up.
    pub created_index: u64,
    /// SHA-256 of the sign-up request. Distinguishes a retry from another person's sign-up with the
    /// same contact. Zero after the password has changed.
    pub request: Digest,
    /// Number that a ban, or logging out everywhere, increases. Tokens with a lower one are
    /// invalid.
    pub epoch: u32,
    /// `None` if the account is not banned.
    pub ban: Option<Ban>,
    /// Roles at restaurants.
    pub staff: BTreeMap<RestaurantId, StaffRole>,
    /// `None` if the person is not a courier.
    pub courier: Option<CourierId>,
    /// Role at the platform. `None` if the person is not an operator.
    pub operator: Option<OperatorRole>,
    /// Name of the key that encrypts the personal data. `None` for the founder and for old
    /// accounts, whose data the city's key encrypts.
    #[serde(default)]
    pub key: Option<KeyName>,
    /// `None` if the account is not erased.
    #[serde(default)]
    pub erased: Option<Erasure>,
    /// When the contact was first verified with a code.
    #[serde(default)]
    pub verified_at: Option<Timestamp>,
    /// Phone number for calls, encrypted. `None` if the person has given none besides `contact`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub phone: Option<Sealed>,
    /// Allergens and diets by which the person filters menus, encrypted. `None` if there are none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub food_filter: Option<Sealed>,
    /// `None` if this city is the person's home.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub home: Option<Home>,
    /// Other cities that were told who this person is.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub visited: BTreeSet<CityNumber>,
    /// Sessions that tokens of other cities have opened, oldest first. None is opened twice.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub admitted: Vec<SessionId>,
    /// Log index of the last change.
    pub revision: u64,
    /// Restaurants in `staff` whose owners have added the person without their consent.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub unasked: BTreeSet<RestaurantId>,
    /// True if the contact was confirmed by somebody who did not give the password.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub taken_over: bool,
    /// Set when the account is set aside, until the next login. So long, support can return it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lost_login: Option<Box<LostLogin>>,
    /// `None` if the person has never been asked for a second factor here.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub second_factor: Option<Box<SecondFactor>>,
    /// Confirmed contact of the other kind than `contact`. `None` if there is only one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub second_contact: Option<OwnContact>,
    /// Log index at which `contact` was last replaced. `None` if it is that of the sign-up.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contacts_index: Option<u64>,
    /// Time at which the last used password of `fdnode recover` was made.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recovered_at: Option<Timestamp>,
    /// Times of the person's last changes of contacts and second factors, oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub login_changes: Vec<Timestamp>,
}

impl Account {
    /// Whether the account belongs to a person, and was not erased.
    pub fn is_anybody(&self) -> bool {
        self.erased.is_none()
    }

    /// Roles at restaurants, without those that the person was given without being asked.
    pub fn agreed_staff(&self) -> impl Iterator<Item = (&RestaurantId, &StaffRole)> {
        self.staff.iter().filter(|(id, _)| !self.unasked.contains(id))
    }

    pub fn is_banned_at(&self, at: Timestamp) -> bool {
        self.ban.as_ref().is_some_and(|ban| ban.holds_at(at))
    }
}

/// When an account was erased.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Erasure {
    pub at: Timestamp,
    /// Log index of the erasure.
    pub index: u64,
    /// False while claims and card tokens remain, which an erasure below level 6 has left.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_full: bool,
}

/// Role at a restaurant. Each role includes the rights of those declared before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum StaffRole {
    /// Sees orders and changes their state.
    Kitchen,
    /// Edits the menu and the profile, besides the work of the kitchen.
    Manager,
    /// Manages staff, besides the work of a manager.
    Owner,
}

/// Role of a person who works for the platform. Each role includes the rights of those declared
/// before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum OperatorRole {
    /// May only look at data.
    Auditor,
    /// May help with orders.
    Support,
    /// May do everything.
    Operator,
}

/// A login on one device.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Session {
    pub id: SessionId,
    pub account_id: AccountId,
    /// SHA-256 of the valid refresh token.
    pub refresh: Digest,
    /// The previous refresh token. It is still accepted, in case the answer with the new one was
    /// lost. See [`RotateSession`].
    pub previous: Option<PreviousRefresh>,
    pub opened_at: Timestamp,
    pub ends_at: Timestamp,
    /// Value of [`Account::epoch`] when the session began. The session is invalid once the account
    /// has a higher one.
    pub epoch: u32,
    /// Name of the device, encrypted. Empty if the device sent none.
    #[serde(default)]
    pub device: Sealed,
    /// When the tokens were last refreshed.
    #[serde(default)]
    pub seen_at: Option<Timestamp>,
    /// A visitor's login at home. `None` if the person has logged in with this city's password or
    /// code.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub home: Option<HomeLogin>,
    /// Session whose token was exchanged for this one, which ends with it. `None` for all others.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub parent: Option<SessionId>,
    /// Log index of the last change.
    pub revision: u64,
    /// Time of a visitor's login in the other city. `None` if the login was at `opened_at`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub login_at: Option<Timestamp>,
    /// True if the session ends after a day without a refresh.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub short: bool,
    /// True if a visitor has logged in here, and their home has accepted the second factor.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub home_factor: bool,
    /// True if the session never has the account's role at the platform.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub limited: bool,
}

impl Session {
    /// Returns whether this refresh token was given out and has not been replaced.
    pub fn has_unused(&self, token: Digest) -> bool {
        token == self.refresh || self.previous.iter().any(|it| it.late_successors.contains(&token))
    }

    /// Time at which the person gave a password or code. `None` if a token opened the session, and
    /// that time is unknown.
    pub fn logged_in_at(&self) -> Option<Timestamp> {
        self.parent.is_none().then_some(self.login_at.unwrap_or(self.opened_at))
    }
}

/// The refresh token that was replaced last.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PreviousRefresh {
    /// SHA-256 of the token.
    pub refresh: Digest,
    pub replaced_at: Timestamp,
    /// SHA-256 of the further successors that late repeats have got, the oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub late_successors: Vec<Digest>,
}
