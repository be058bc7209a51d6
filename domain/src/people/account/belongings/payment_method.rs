//! Saved payment methods of customers.

use super::{Belongings, ChangeResult, room};
use crate::entry::Stamp;
use crate::field;
use crate::ids::PaymentMethodId;
use crate::limits::SAVED_PAYMENT_METHODS;
use crate::rejection::Rejection;
use crate::sealed::{Digest, Sealed};
use serde::{Deserialize, Serialize};

/// A card or wallet that the payment gateway has stored, with the brand and last digits to show to
/// the customer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedPaymentMethod {
    /// Id of the payment method, derived from the account and the request's idempotency key.
    pub id: PaymentMethodId,
    /// Token, brand and last digits, encrypted together.
    pub contents: Sealed,
    /// SHA-256 of the request that added the payment method.
    pub request: Digest,
    /// Index of the log entry that added the payment method.
    pub revision: u64,
}

/// Saves a payment method. At most 10 for each person. The first becomes the default.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AddPaymentMethod {
    pub payment_method_id: PaymentMethodId,
    /// Encrypted payment method.
    pub contents: Sealed,
    /// Whether the payment method becomes the default.
    pub preferred: bool,
    pub request: Digest,
}

/// Makes a payment method the default.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PreferPaymentMethod {
    pub payment_method_id: PaymentMethodId,
}

/// Deletes a payment method. If it was the default, the newest remaining one becomes the default.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DropPaymentMethod {
    pub payment_method_id: PaymentMethodId,
}

impl AddPaymentMethod {
    pub(super) fn apply(
        self,
        stamp: &Stamp,
        all: &mut Belongings,
    ) -> Result<ChangeResult, Rejection> {
        let Self { payment_method_id: id, contents, preferred, request } = self;
        if let Some(there) = all.payment_method(id) {
            return match there.request == request {
                true => Ok(ChangeResult::Was(there.revision)),
                false => Err(Rejection::IdReused),
            };
        }
        field::sealed("/token", &contents)?;
        room(all.payment_methods.len(), SAVED_PAYMENT_METHODS)?;
        let revision = stamp.index;
        all.payment_methods.push(SavedPaymentMethod { id, contents, request, revision });
        if preferred || all.default_payment_method.is_none() {
            all.default_payment_method = Some(id);
        }
        Ok(ChangeResult::Changed)
    }
}

impl PreferPaymentMethod {
    pub(super) fn apply(self, all: &mut Belongings) -> Result<ChangeResult, Rejection> {
        let id = self.payment_method_id;
        if all.payment_method(id).is_none() {
            return Err(Rejection::PaymentMethodUnknown);
        }
        if all.default_payment_method == Some(id) {
            return Ok(ChangeResult::Was(all.revision));
        }
        all.default_payment_method = Some(id);
        Ok(ChangeResult::Changed)
    }
}

impl DropPaymentMethod {
    pub(super) fn apply(self, all: &mut Belongings) -> Result<ChangeResult, Rejection> {
        let id = self.payment_method_id;
        let before = all.payment_methods.len();
        all.payment_methods.retain(|method| method.id != id);
        if all.payment_methods.len() == before {
            return Err(Rejection::PaymentMethodUnknown);
        }
        if all.default_payment_method == Some(id) {
            all.default_payment_method = all.payment_methods.last().map(|method| method.id);
        }
        Ok(ChangeResult::Changed)
    }
}
