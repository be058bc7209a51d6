//! A view of the city with some writes applied, which are not stored yet.

use crate::records::*;
use crate::{OrderOwner, RecordResult, Unreadable, View, Write};
use std::sync::Arc;

/// Reads records from `writes` if they are there, and otherwise from `city`. Lists are those of
/// `city`. Each read goes through all writes.
pub(crate) struct Overlay<'a> {
    pub(crate) city: &'a dyn View,
    pub(crate) writes: &'a [Write],
}

/// Matches the write of an account, which the table of records does not name.
macro_rules! written_account {
    (account, $write:ident, $wanted:ident) => {
        if let Write::Account(it) = $write
            && it.id == $wanted
        {
            return Ok(Some(Arc::clone(it)));
        }
    };
    ($($other:tt)*) => {};
}

macro_rules! reads {
    ($($(#[$doc:meta])* $field:ident: $name:ident($($arg:ident: $of:ty),*) -> $kind:ty = $key:expr,
        [$($put:ident($it:ident) = $own:expr $(, $drop:ident $gone:tt)?)?];)*) => {
        $(#[allow(unused_variables, clippy::unit_cmp, clippy::let_unit_value)]
        fn $name(&self, $($arg: $of),*) -> RecordResult<$kind> {
            let wanted = $key;
            for write in self.writes.iter().rev() {
                written_account!($name, write, wanted);
                $(if let Write::$put($it) = write && $own == wanted {
                    return Ok(Some(Arc::clone($it)));
                }
                $(if let Write::$drop $gone = *write && $key == wanted {
                    return Ok(None);
                })?)?
            }
            self.city.$name($($arg),*)
        })*
    };
}

impl View for Overlay<'_> {
    crate::records!(reads);

    fn account_by_login(&self, login: Digest) -> Result<Option<AccountId>, Unreadable> {
        self.city.account_by_login(login)
    }

    fn logins_of(&self, id: AccountId, most: usize) -> Result<Vec<SessionId>, Unreadable> {
        self.city.logins_of(id, most)
    }

    fn newest_orders(&self, of: OrderOwner, most: usize) -> Result<Vec<OrderId>, Unreadable> {
        self.city.newest_orders(of, most)
    }

    fn claims_by(&self, customer: AccountId) -> Result<Vec<ClaimId>, Unreadable> {
        self.city.claims_by(customer)
    }

    fn funds_of(&self, holder: Holder) -> Result<Vec<OrderId>, Unreadable> {
        self.city.funds_of(holder)
    }

    fn payees_with_rows(&self) -> Result<Vec<Holder>, Unreadable> {
        self.city.payees_with_rows()
    }

    fn feed_trimmed(&self) -> Result<u64, Unreadable> {
        self.city.feed_trimmed()
    }
}
