//! Records of payments, refunds, the ledger, sums, papers and payouts.

pub(crate) mod balance;
mod books;
pub(crate) mod difference;
pub(crate) mod funds;
mod gateway_event;
pub(crate) mod ledger;
pub(crate) mod paper;
mod payment;
pub(crate) mod payout;
mod refund;
pub(crate) mod sales;
pub(crate) mod work;
