//! Read access of `apply` to the state before the current entry.

use crate::cold::ListedStub;
use crate::records::*;
use std::sync::Arc;

/// The storage cannot be read. This is an error of the node and never an answer: the node stops.
#[derive(Debug, thiserror::Error)]
#[error("the state of the city cannot be read: {0}")]
pub struct Unreadable(#[source] pub Box<dyn std::error::Error + Send + Sync>);

/// A record, or `None` if it does not exist. Shared, because most records are only read.
pub type RecordResult<T> = Result<Option<Arc<T>>, Unreadable>;

/// Owner of a list of orders.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OrderOwner {
    Customer(AccountId),
    Restaurant(RestaurantId),
}

impl OrderOwner {
    /// Whether the order belongs to this owner.
    pub fn has(self, order: &Order) -> bool {
        match self {
            Self::Customer(id) => order.customer_id == id,
            Self::Restaurant(id) => order.restaurant_id == id,
        }
    }

    /// Returns time and id of a moved order, if it belongs to this owner.
    pub fn place_of(self, stub: &ColdStub) -> Option<(Timestamp, OrderId)> {
        let (
            ColdId::Order(id),
            Some(ListedStub::Order { customer_id, restaurant_id, placed_at, .. }),
        ) = (stub.id, &stub.listed)
        else {
            return None;
        };
        let owners = [Self::Customer(*customer_id), Self::Restaurant(*restaurant_id)];
        owners.contains(&self).then_some((*placed_at, id))
    }
}

macro_rules! reads {
    ($($(#[$doc:meta])* $field:ident: $name:ident($($arg:ident: $of:ty),*) -> $kind:ty = $key:expr,
        $write:tt;)*) => {
        $($(#[$doc])* fn $name(&self, $($arg: $of),*) -> RecordResult<$kind>;)*
    };
}

/// The state before the current entry. Implemented by `storage`, and by `MemoryCity` for tests.
pub trait View {
    crate::records!(reads);
    /// Finds an account by the keyed hash of its login.
    fn account_by_login(&self, login: Digest) -> Result<Option<AccountId>, Unreadable>;
    /// Sessions of an account in the order of their ids, including ended ones.
    fn logins_of(&self, id: AccountId, most: usize) -> Result<Vec<SessionId>, Unreadable>;
    /// The newest orders of an owner, newest first, at most `most`.
    fn newest_orders(&self, of: OrderOwner, most: usize) -> Result<Vec<OrderId>, Unreadable>;
    /// Claims of a customer, in no order. It may have deleted ones, and some twice.
    fn claims_by(&self, customer: AccountId) -> Result<Vec<ClaimId>, Unreadable>;
    /// Orders whose [`OrderFunds`] name a holder. It may have further ids, and some twice.
    fn funds_of(&self, holder: Holder) -> Result<Vec<OrderId>, Unreadable>;
    /// Payees whose balance has uncollected pay of feature level 4, sorted.
    fn payees_with_rows(&self) -> Result<Vec<Holder>, Unreadable>;
    /// Log index of the last entry whose events were deleted from the feed. 0 if it is complete.
    fn feed_trimmed(&self) -> Result<u64, Unreadable>;
}

macro_rules! passed_on {
    ($($(#[$doc:meta])* $field:ident: $name:ident($($arg:ident: $of:ty),*) -> $kind:ty = $key:expr,
        $write:tt;)*) => {
        $(fn $name(&self, $($arg: $of),*) -> RecordResult<$kind> {
            (**self).$name($($arg),*)
        })*
    };
}

/// The one type for which [`apply`](crate::apply()) compiles all commands.
impl View for &dyn View {
    crate::records!(passed_on);

    fn account_by_login(&self, login: Digest) -> Result<Option<AccountId>, Unreadable> {
        (**self).account_by_login(login)
    }

    fn logins_of(&self, id: AccountId, most: usize) -> Result<Vec<SessionId>, Unreadable> {
        (**self).logins_of(id, most)
    }

    fn newest_orders(&self, of: OrderOwner, most: usize) -> Result<Vec<OrderId>, Unreadable> {
        (**self).newest_orders(of, most)
    }

    fn claims_by(&self, customer: AccountId) -> Result<Vec<ClaimId>, Unreadable> {
        (**self).claims_by(customer)
    }

    fn funds_of(&self, holder: Holder) -> Result<Vec<OrderId>, Unreadable> {
        (**self).funds_of(holder)
    }

    fn payees_with_rows(&self) -> Result<Vec<Holder>, Unreadable> {
        (**self).payees_with_rows()
    }

    fn feed_trimmed(&self) -> Result<u64, Unreadable> {
        (**self).feed_trimmed()
    }
}
