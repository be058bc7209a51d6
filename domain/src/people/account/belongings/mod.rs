//! Saved addresses, favourites and payment methods of customers.
//!
//! Each person has one record. Addresses and payment methods are encrypted with the person's key,
//! so the state shows only how many there are and their ids.

mod address;
mod favourite;
mod payment_method;

pub use address::{AddAddress, ChangeAddress, DropAddress, SavedAddress};
pub use favourite::{Favourite, SetFavourite};
pub use payment_method::{
    AddPaymentMethod, DropPaymentMethod, PreferPaymentMethod, SavedPaymentMethod,
};

use crate::authority::person;
use crate::command_table::commands;
use crate::entry::{Actor, Stamp};
use crate::ids::{AccountId, AddressId, PaymentMethodId};
use crate::level::Level;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::borrow::Borrow;
use std::sync::Arc;

/// Everything that one person has saved. A person who saved nothing has no record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Belongings {
    pub account_id: AccountId,
    /// Saved addresses, oldest first.
    #[serde(default)]
    pub addresses: Vec<SavedAddress>,
    /// Favourites, oldest first.
    #[serde(default)]
    pub favourites: Vec<Favourite>,
    /// Saved payment methods, oldest first.
    #[serde(default)]
    pub payment_methods: Vec<SavedPaymentMethod>,
    /// Used by orders that name no payment method. `None` if none is saved.
    #[serde(default)]
    pub default_payment_method: Option<PaymentMethodId>,
    /// Log index of the last change. 0 if there is no record.
    pub revision: u64,
}

impl Belongings {
    /// The record of a person who has saved nothing.
    pub fn none(account_id: AccountId) -> Self {
        Self {
            account_id,
            addresses: Vec::new(),
            favourites: Vec::new(),
            payment_methods: Vec::new(),
            default_payment_method: None,
            revision: 0,
        }
    }

    pub fn address(&self, id: AddressId) -> Option<&SavedAddress> {
        self.addresses.iter().find(|address| address.id == id)
    }

    pub fn payment_method(&self, id: PaymentMethodId) -> Option<&SavedPaymentMethod> {
        self.payment_methods.iter().find(|method| method.id == id)
    }
}

/// Changes what a person has saved. Allowed only for the person themselves.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeBelongings {
    pub account_id: AccountId,
    pub change: BelongingsChange,
}

impl ChangeBelongings {
    /// Name of the contained change for logs, metrics and the audit chain.
    pub fn name(&self) -> &'static str {
        self.change.name()
    }
}

/// Lets the row in `OwnCommand` take its columns from the contained change.
impl Borrow<BelongingsChange> for ChangeBelongings {
    fn borrow(&self) -> &BelongingsChange {
        &self.change
    }
}

commands! {
    /// One change of the saved addresses, favourites or payment methods.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum BelongingsChange {
        AddAddress(c: AddAddress) = "add_address", login Any, since Level::ONE
            => Ok(c.apply(stamp, all)?);
        ChangeAddress(c: ChangeAddress) = "change_address", login Any, since Level::ONE
            => Ok(c.apply(stamp, all)?);
        DropAddress(c: DropAddress) = "drop_address", login Any, since Level::ONE
            => Ok(c.apply(all)?);
        SetFavourite(c: SetFavourite) = "set_favourite", login Any, since Level::ONE
            => c.apply(city, all);
        AddPaymentMethod(c: AddPaymentMethod) = "add_payment_method", login Any, since Level::ONE
            => Ok(c.apply(stamp, all)?);
        PreferPaymentMethod(c: PreferPaymentMethod) = "prefer_payment_method", login Any,
            since Level::ONE => Ok(c.apply(all)?);
        DropPaymentMethod(c: DropPaymentMethod) = "drop_payment_method", login Any, since Level::ONE
            => Ok(c.apply(all)?);
    }

    pub(crate) fn subject(&self) -> Option<String>;
    pub(crate) fn reason(&self) -> Option<&str>;
    fn decide(city: &impl View, stamp: &Stamp, all: &mut Belongings)
        -> Result<ChangeResult, Stop>;
}

/// Effect of a command on a person's saved addresses, favourites or payment methods: a change, or
/// none because it was a repeat.
enum ChangeResult {
    /// The record has changed.
    Changed,
    /// The same change was made before. The number is the index of the log entry that made it.
    Was(u64),
}

pub(super) fn change_belongings(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: ChangeBelongings,
) -> Result<Outcome, Stop> {
    let ChangeBelongings { account_id, change } = command;
    if person(actor) != Some(account_id) {
        return Err(Rejection::AccountUnknown.into());
    }
    let found = city.belongings(account_id)?;
    let mut all = found.map_or_else(|| Belongings::none(account_id), Arc::unwrap_or_clone);
    let step = change.decide(city, stamp, &mut all)?;
    match step {
        ChangeResult::Changed => {
            all.revision = stamp.index;
            let mut changes = Changes::new(stamp);
            changes.write(Write::Belongings(Arc::new(all)));
            Ok(changes.yes())
        }
        ChangeResult::Was(index) => Ok(Outcome::unchanged(index)),
    }
}

/// Rejects another saved item if the limit is reached.
fn room(there_are: usize, at_most: usize) -> Result<(), Rejection> {
    match there_are < at_most {
        true => Ok(()),
        false => {
            Err(Rejection::LimitReached { at_most: u32::try_from(at_most).unwrap_or(u32::MAX) })
        }
    }
}
