//! Saved addresses of customers.

use super::{Belongings, ChangeResult, room};
use crate::entry::Stamp;
use crate::field;
use crate::ids::AddressId;
use crate::limits::SAVED_ADDRESSES;
use crate::rejection::Rejection;
use crate::sealed::{Digest, Sealed};
use serde::{Deserialize, Serialize};

/// Delivery address that a customer has saved for later orders.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedAddress {
    /// Id of the address, derived from the account and the request's idempotency key.
    pub id: AddressId,
    /// Label, coordinates, address lines and note, encrypted together.
    pub contents: Sealed,
    /// SHA-256 of the request that added the address. Used to recognise a retry of that request,
    /// even if the address has changed since.
    pub request: Digest,
    /// SHA-256 of the request that last changed the address.
    pub said: Digest,
    /// Log index of the last change.
    pub revision: u64,
}

/// Saves an address. At most 20 for each person.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AddAddress {
    pub address_id: AddressId,
    /// Encrypted address.
    pub contents: Sealed,
    pub request: Digest,
}

/// Replaces a saved address.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeAddress {
    pub address_id: AddressId,
    /// Encrypted address.
    pub contents: Sealed,
    pub request: Digest,
}

/// Deletes a saved address. Existing orders keep their copy.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DropAddress {
    pub address_id: AddressId,
}

impl AddAddress {
    pub(super) fn apply(
        self,
        stamp: &Stamp,
        all: &mut Belongings,
    ) -> Result<ChangeResult, Rejection> {
        let Self { address_id, contents, request } = self;
        if let Some(there) = all.address(address_id) {
            return match there.request == request {
                true => Ok(ChangeResult::Was(there.revision)),
                false => Err(Rejection::IdReused),
            };
        }
        field::sealed("/lines", &contents)?;
        room(all.addresses.len(), SAVED_ADDRESSES)?;
        all.addresses.push(SavedAddress {
            id: address_id,
            contents,
            request,
            said: request,
            revision: stamp.index,
        });
        Ok(ChangeResult::Changed)
    }
}

impl ChangeAddress {
    pub(super) fn apply(
        self,
        stamp: &Stamp,
        all: &mut Belongings,
    ) -> Result<ChangeResult, Rejection> {
        let Self { address_id, contents, request } = self;
        let found = all.addresses.iter_mut().find(|address| address.id == address_id);
        let address = found.ok_or(Rejection::AddressUnknown)?;
        if address.said == request {
            return Ok(ChangeResult::Was(address.revision));
        }
        field::sealed("/lines", &contents)?;
        address.contents = contents;
        address.said = request;
        address.revision = stamp.index;
        Ok(ChangeResult::Changed)
    }
}

impl DropAddress {
    pub(super) fn apply(self, all: &mut Belongings) -> Result<ChangeResult, Rejection> {
        let before = all.addresses.len();
        all.addresses.retain(|address| address.id != self.address_id);
        match all.addresses.len() == before {
            true => Err(Rejection::AddressUnknown),
            false => Ok(ChangeResult::Changed),
        }
    }
}
