//! Tests of payments, refunds, the ledger and the books.

mod books;
mod collusion;
mod gate;
mod ledger;
mod money;
mod money_random;
mod payment_table;
mod refund_shares;
mod refunds;
mod who_pays;
