//! Money: payments and refunds, the ledger, daily sums, numbered papers and payouts.

pub mod books;
pub mod gate;
pub mod ledger;
pub mod paper;
pub mod payment;
pub mod payout;
pub mod refund;
pub mod sales;
