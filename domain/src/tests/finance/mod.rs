//! Tests of payments, refunds, the ledger and the books.

mod books;
mod colluding_runs;
mod collusion;
mod gate;
mod guards;
mod ledger;
mod money;
pub(super) mod money_random;
mod own_count;
mod payment_table;
mod rare_steps;
mod refund_shares;
mod refunds;
mod town;
mod who_pays;
