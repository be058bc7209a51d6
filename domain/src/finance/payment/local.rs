//! Ways to pay beside cards and cash. They are data, since gateways add and rename them.

use super::Method;
use crate::field;
use crate::outcome::Stop;
use crate::sealed::Sealed;
use crate::{Rejection, Stamp, View};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// Most methods that a city can store.
const METHODS: usize = 40;
/// Longest type or name of a method.
const LETTERS: usize = 40;

/// A wallet or local method that operators have set up.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OfferedMethod {
    /// The gateway's type, such as `ideal`.
    pub kind: String,
    /// Name that customers see.
    pub name: String,
    pub flow: MethodFlow,
    pub needs: BTreeSet<PayerField>,
    /// A method that is off stays stored, so that a repeated request still finds its order.
    pub is_on: bool,
}

/// Way in which a method takes the money.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MethodFlow {
    /// The device's wallet gives the token of a card.
    Card,
    /// The customer confirms at the provider, which holds the amount until the order ends.
    Hold,
    /// The customer confirms at the provider, which takes the amount at once.
    AtOnce,
}

/// A detail that a provider needs from the customer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PayerField {
    Name,
    Email,
    Phone,
    /// Digits from the bank's app.
    Code,
}

/// The local method of one payment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LocalMethod {
    /// The gateway's type.
    pub kind: String,
    pub name: String,
    /// True if the money is taken when the customer confirms.
    pub at_once: bool,
    /// The payer's details and the address to return to, encrypted for the customer.
    pub payer: Sealed,
}

impl Method {
    /// The local method. `None` for cards and cash.
    pub fn local(&self) -> Option<&LocalMethod> {
        if let Self::Local(local) = self { Some(local) } else { None }
    }

    /// True if the method cannot hold an amount, and takes it when the customer confirms.
    pub fn is_at_once(&self) -> bool {
        self.local().is_some_and(|it| it.at_once)
    }

    /// Rejects a local method that operators have switched off.
    pub(crate) fn require_offered(&self, city: &impl View, stamp: &Stamp) -> Result<(), Stop> {
        let Some(local) = self.local() else { return Ok(()) };
        let is_it = |it: &OfferedMethod| it.is_on && it.kind == local.kind;
        if city.terms()?.is_some_and(|terms| terms.methods.at(stamp.at).iter().any(is_it)) {
            return Ok(());
        }
        Err(field::invalid("/payment/type", "a way to pay that the city offers now").into())
    }
}

impl OfferedMethod {
    /// Checks the methods of a city.
    ///
    /// # Errors
    /// If they are too many, or a type or a name is malformed.
    pub fn check_all(all: &[Self]) -> Result<(), Rejection> {
        field::length("/methods", all.len(), 0..=METHODS)?;
        all.iter().try_for_each(|it| {
            field::letters("/type", &it.kind, 1..=LETTERS)?;
            if it.kind == "card"
                || !it.kind.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'_'))
            {
                return Err(field::invalid("/type", "the gateway's type, such as ideal"));
            }
            field::letters("/name", &it.name, 1..=LETTERS)
        })
    }
}
