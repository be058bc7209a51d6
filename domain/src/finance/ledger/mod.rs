//! The ledger: double-entry bookkeeping for all money in the city. Each payment event writes a
//! ledger entry whose postings sum to zero, and updates the balances of its holders.
//!
//! A positive amount is money that a holder has or owes to the city. A negative amount is money
//! that the city owes them. For example, a delivered order makes the customer owe the total and the
//! city owe the restaurant its share; a capture moves the customer's debt to the gateway.
//! [`LedgerDraft::owe`] always posts both sides, so an entry cannot be unbalanced.

pub(crate) mod booking;
mod cover;
mod lost_pay;
pub(crate) mod order_end;
pub(crate) mod payout;
pub(crate) mod refund;

pub use booking::{AdjustPay, Adjustment, Booking, HandInCash, PayTax, RecordShopPayment};
pub use cover::Cover;
pub use payout::{MakePayout, Payee, Payout};

use crate::Rule;
use crate::ids::{AccountId, CourierId, OrderId, PaymentId, RestaurantId};
use crate::money::Money;
use crate::order::Order;
use crate::order::case::OrderCase;
use crate::outcome::{Changes, Write};
use crate::payout::{PaidSpan, UncollectedPay};
use crate::refund::PaidPart;
use crate::time::Timestamp;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

/// Account in the ledger: a person, a restaurant, or a pool of money such as the bank account or
/// taxes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Holder {
    /// Money captured from cards that has not reached the bank yet.
    Gateway,
    /// Cash held by the operators.
    Till,
    /// The bank account that payouts come from.
    Bank,
    /// Profit of the platform if negative, loss if positive.
    Platform,
    /// Taxes to be paid to the state.
    Tax,
    /// Money that banks have withdrawn during disputes.
    Disputed,
    /// Debt of a customer. Zero once they have paid.
    Customer(AccountId),
    /// Earnings of a restaurant, as a negative amount.
    Restaurant(RestaurantId),
    /// Earnings of a courier, as a negative amount.
    Courier(CourierId),
    /// Cash that a courier has collected from customers.
    CourierCash(CourierId),
    /// Payouts of runs that are not confirmed yet, as a negative amount.
    InTransit,
    /// Refunds of cash orders that the customers have not received yet, as a negative amount.
    RefundsOwed,
}

/// Purpose of a posting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PostingKind {
    /// Price of the food after the coupon, without tax.
    Dishes,
    /// Discount of a coupon, posted to whoever bears it.
    Coupon,
    /// The platform's commission on dishes.
    Commission,
    /// Delivery fee without tax.
    DeliveryFee,
    /// Other fees of the platform without tax.
    Fees,
    Tax,
    Tip,
    /// A courier's base pay for a delivery.
    DeliveryBase,
    /// A courier's pay for the distance.
    Distance,
    /// A courier's pay for a cancelled order.
    CallOut,
    /// Cost of an order that somebody other than its customer bears.
    Loss,
    /// Money captured from a customer's card.
    Capture,
    /// Cash collected at the customer's door or at the restaurant's counter.
    Cash,
    Refund,
    Dispute,
    /// A customer's debt that was paid later.
    Debt,
    Payout,
    /// Tax on the commission, if the restaurant sells the food.
    CommissionTax,
    /// Bonus, deduction or correction that an operator has booked.
    Adjustment,
    /// Cash that a courier has collected for a shop's own sale.
    CollectedCash,
    /// Fee that a shop pays for a courier, without tax.
    CourierFee,
    CourierFeeTax,
    /// Money that a shop has transferred to pay its debt.
    ShopPayment,
}

/// Kind of ledger entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LedgerKind {
    OrderEnded,
    Captured,
    /// A payment was captured without being owed. It is refunded.
    CapturedUnowed,
    CashCollected,
    TipCaptured,
    Refunded,
    RefundedByHand,
    /// The customer's bank returned a refund.
    RefundReturned,
    DisputeOpened,
    DisputeWon,
    DisputeLost,
    DebtPaid,
    DebtForgiven,
    PaidOut,
    /// A courier lost an order after the pick-up. Written from feature level 3 on.
    Rescued,
    /// The bank or the gateway has made a payout of a run. This and the following kinds are
    /// written from feature level 3 on.
    PayoutSettled,
    /// A payout of a run has failed, and its recipient has the balance again.
    PayoutFailed,
    CashHandedIn,
    /// A customer has received the refund of a cash order.
    RefundHandedOver,
    TaxPaid,
    /// An operator has refused pay for which no money came in. This and the following kinds are
    /// written from feature level 4 on.
    PayRefused,
    /// The debt of an erased account has passed to a new one with the same contact.
    DebtMoved,
    /// The opposite of `OrderEnded`, after a wrong "delivered".
    EndReversed,
    /// The opposite of `CashCollected`.
    CashReversed,
    Adjusted,
    /// An operator has booked a difference with the gateway.
    DifferenceBooked,
}

/// An entry of the ledger.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LedgerEntry {
    /// Log index of the ledger entry.
    pub index: u64,
    /// Number of this ledger entry among those that the same Raft log entry wrote.
    pub number: u32,
    pub at: Timestamp,
    pub what: LedgerKind,
    pub order_id: Option<OrderId>,
    pub payment_id: Option<PaymentId>,
    /// Changes of balances. Their sum is zero.
    pub postings: Vec<Posting>,
    /// True if the entry was added to the daily sums when it was written.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub counted: bool,
}

/// The change of one holder's balance.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Posting {
    pub holder: Holder,
    pub kind: PostingKind,
    /// Positive if the holder has or owes more.
    pub amount: Money,
}

/// Balance of a holder: the sum of all their postings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Balance {
    pub holder: Holder,
    pub amount: Money,
    /// Number of ledger entries that changed this balance.
    pub entries: u64,
    /// Log index of the last change.
    pub revision: u64,
    /// Earnings of a restaurant or courier that are in no payout yet. Those from below feature
    /// level 3 are missing.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub unpaid: Earnings,
    /// Pay of a restaurant or courier for which no money had come in. Only at feature level 4.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub uncollected: Vec<UncollectedPay>,
    /// Paid debts of a customer, or cash that a courier has handed in. Only for feature level 4.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub paid: Vec<PaidSpan>,
    /// Adjustments that are on no statement yet, oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub adjustments: Vec<Adjustment>,
}

/// Amounts that a restaurant or courier has earned, by purpose. Costs are negative.
pub type Earnings = BTreeMap<PostingKind, Money>;

/// Adds an amount to earnings. A purpose whose sum is zero is removed.
pub fn add_earning(earnings: &mut Earnings, kind: PostingKind, amount: i64) {
    let sum = earnings.entry(kind).or_default();
    sum.0 = sum.0.saturating_add(amount);
    if *sum == Money::ZERO {
        earnings.remove(&kind);
    }
}

impl LedgerKind {
    /// Returns whether entries of this kind pay balances instead of earning them.
    pub fn is_payout(self) -> bool {
        matches!(
            self,
            Self::PaidOut | Self::PayoutSettled | Self::PayoutFailed | Self::CashHandedIn
        )
    }
}

/// Balance of a holder. Zero if no entry names them.
pub(crate) fn balance_of(city: &impl View, holder: Holder) -> Result<Balance, Unreadable> {
    let none = Balance {
        holder,
        amount: Money::ZERO,
        entries: 0,
        revision: 0,
        unpaid: Earnings::new(),
        uncollected: Vec::new(),
        paid: Vec::new(),
        adjustments: Vec::new(),
    };
    Ok(city.balance(holder)?.map_or(none, Arc::unwrap_or_clone))
}

/// A ledger entry that is being prepared.
#[derive(Debug)]
pub(crate) struct LedgerDraft {
    what: LedgerKind,
    order_id: Option<OrderId>,
    payment_id: Option<PaymentId>,
    postings: BTreeMap<(Holder, PostingKind), i64>,
    /// Parts of the payment that a refund gives back, for the daily sums.
    pub(crate) refunded: Option<Vec<PaidPart>>,
}

impl LedgerDraft {
    pub(crate) fn new(what: LedgerKind) -> Self {
        Self { what, order_id: None, payment_id: None, postings: BTreeMap::new(), refunded: None }
    }

    pub(crate) fn about(
        what: LedgerKind,
        order_id: OrderId,
        payment_id: Option<PaymentId>,
    ) -> Self {
        Self { order_id: Some(order_id), payment_id, ..Self::new(what) }
    }

    /// Posts an amount to the debtor, and the opposite to the creditor. A negative amount reverses
    /// the direction.
    pub(crate) fn owe(
        &mut self,
        debtor: Holder,
        creditor: Holder,
        kind: PostingKind,
        amount: Money,
    ) {
        let mut post = |holder, amount: i64| {
            let sum = self.postings.entry((holder, kind)).or_insert(0);
            *sum = sum.saturating_add(amount);
        };
        post(debtor, amount.0);
        post(creditor, amount.0.saturating_neg());
    }
}

/// Ledger entries and balances changed by one log entry.
#[derive(Debug, Default)]
pub(crate) struct LedgerChanges {
    pub(crate) entries: u32,
    balances: BTreeMap<Holder, Balance>,
}

impl LedgerChanges {
    /// Returns the writes of all changed balances.
    pub(crate) fn close(self) -> impl Iterator<Item = Write> {
        self.balances.into_values().map(|balance| Write::Balance(Arc::new(balance)))
    }
}

impl Changes {
    /// Adds a ledger entry and updates the balances of its holders. Ignores an entry without
    /// postings.
    pub(crate) fn book(&mut self, city: &impl View, draft: LedgerDraft) -> Result<(), Unreadable> {
        self.book_for(city, draft, None)
    }

    fn book_for(
        &mut self,
        city: &impl View,
        draft: LedgerDraft,
        order: Option<&Order>,
    ) -> Result<(), Unreadable> {
        let LedgerDraft { what, order_id, payment_id, postings, refunded } = draft;
        let posting = |((holder, kind), amount): ((Holder, PostingKind), i64)| {
            (amount != 0).then_some(Posting { holder, kind, amount: Money(amount) })
        };
        let postings: Vec<Posting> = postings.into_iter().filter_map(posting).collect();
        if postings.is_empty() {
            return Ok(());
        }
        let stamp = self.stamp();
        let counted = stamp.level.has(Rule::Books);
        // Postings are sorted by holder, so each holder counts the entry once.
        let mut last = None;
        for Posting { holder, kind, amount } in &postings {
            let balance = self.balance_mut(city, *holder)?;
            balance.amount.0 = balance.amount.0.saturating_add(amount.0);
            if counted && !what.is_payout() && Payee::of(*holder).is_some() {
                add_earning(&mut balance.unpaid, *kind, -amount.0);
            }
            balance.note_payment(city, &stamp, what)?;
            if last != Some(*holder) {
                balance.entries += 1;
                balance.revision = stamp.index;
                last = Some(*holder);
            }
        }
        let number = self.books.entries;
        self.books.entries += 1;
        let (index, at) = (stamp.index, stamp.at);
        let entry =
            LedgerEntry { index, number, at, what, order_id, payment_id, postings, counted };
        if counted {
            self.count_entry(city, &entry, order, refunded.as_deref())?;
        }
        self.write(Write::Ledger(Arc::new(entry)));
        Ok(())
    }

    /// Returns a balance with the changes of this log entry, which will store it.
    pub(crate) fn balance_mut(
        &mut self,
        city: &impl View,
        holder: Holder,
    ) -> Result<&mut Balance, Unreadable> {
        Ok(match self.books.balances.entry(holder) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => new.insert(balance_of(city, holder)?),
        })
    }
}

impl OrderCase {
    /// Adds a ledger entry for this order.
    pub(crate) fn book(&mut self, city: &impl View, draft: LedgerDraft) -> Result<(), Unreadable> {
        let (changes, order) = self.changes_and_order();
        changes.book_for(city, draft, Some(order))
    }

    /// Prepares a ledger entry about this order and its current payment.
    pub(crate) fn draft(&self, what: LedgerKind) -> LedgerDraft {
        LedgerDraft::about(what, self.order().id, Some(self.payment().id))
    }
}

impl LedgerEntry {
    /// Sum of the postings. Always zero.
    pub fn sum(&self) -> Money {
        Money(self.postings.iter().map(|posting| posting.amount.0).sum())
    }
}

/// The text does not name a holder.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error(
    "a holder is gateway, till, bank, platform, tax, disputed, in_transit, refunds_owed, or an id"
)]
pub struct HolderError;

/// Prefix of the text id of the ledger account for a courier's cash. The courier's id follows it.
const CASH: &str = "cash:";

impl Holder {
    const NAMED: [(Self, &'static str); 8] = [
        (Self::Gateway, "gateway"),
        (Self::Till, "till"),
        (Self::Bank, "bank"),
        (Self::Platform, "platform"),
        (Self::Tax, "tax"),
        (Self::Disputed, "disputed"),
        (Self::InTransit, "in_transit"),
        (Self::RefundsOwed, "refunds_owed"),
    ];
}

impl fmt::Display for Holder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Customer(id) => id.fmt(f),
            Self::Restaurant(id) => id.fmt(f),
            Self::Courier(id) => id.fmt(f),
            Self::CourierCash(id) => write!(f, "{CASH}{id}"),
            Self::Gateway
            | Self::Till
            | Self::Bank
            | Self::Platform
            | Self::Tax
            | Self::Disputed
            | Self::InTransit
            | Self::RefundsOwed => {
                let named = Self::NAMED.iter().find(|(holder, _)| holder == self);
                f.write_str(named.map_or("", |(_, name)| name))
            }
        }
    }
}

impl FromStr for Holder {
    type Err = HolderError;

    fn from_str(text: &str) -> Result<Self, HolderError> {
        if let Some((holder, _)) = Self::NAMED.iter().find(|(_, name)| *name == text) {
            return Ok(*holder);
        }
        if let Some(courier) = text.strip_prefix(CASH) {
            return courier.parse().map(Self::CourierCash).map_err(|_| HolderError);
        }
        let customer = text.parse().map(Self::Customer);
        let restaurant = customer.or_else(|_| text.parse().map(Self::Restaurant));
        restaurant.or_else(|_| text.parse().map(Self::Courier)).map_err(|_| HolderError)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::CityNumber;

    #[test]
    fn ledger_account_id_survives_formatting_and_parsing() {
        let courier = CourierId::derive(CityNumber(1), &[b"carl"]);
        let mut all: Vec<Holder> = Holder::NAMED.iter().map(|(holder, _)| *holder).collect();
        all.push(Holder::Customer(AccountId::derive(CityNumber(1), &[b"alice"])));
        all.push(Holder::Restaurant(RestaurantId::derive(CityNumber(1), &[b"r1"])));
        all.extend([Holder::Courier(courier), Holder::CourierCash(courier)]);
        for holder in all {
            assert_eq!(holder.to_string().parse(), Ok(holder));
        }
        assert_eq!("nobody".parse::<Holder>(), Err(HolderError));
    }
}
