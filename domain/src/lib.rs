//! Business rules of a city. [`apply`] decides each command from the current state.
//!
//! The crate is pure: no clock, no randomness, no I/O. Log entries contain the time and all other
//! input, so every replica makes the same decision. A [`Command`] is accepted or rejected. If it is
//! accepted, the outcome contains records to [`Write`] and [`Event`]s. If it is rejected, it has a
//! [`Rejection`] and nothing is written. Every command can be repeated: the repeat is accepted and
//! changes nothing.
//!
//! # States of an order
//!
//! An order, its payment and its delivery change together, in one log entry at a time. Transitions
//! that are not shown are rejected.
//!
//! ```text
//! ORDER
//!   place ─▶ pending ── paid, cash, free ─▶ placed ── accept ─▶ accepted ── start ─▶ preparing
//!              │                              ├── reject ─▶ rejected │                  │
//!              ▼ payment deadline             └── answer deadline    └──── ready ───────┤
//!           cancelled                              ─▶ expired                           ▼
//!   completed ◀── delivered ──┐                                                       ready
//!   no_show   ◀── returned ───┼── handed_off ◀────────────── picked up ─────────────────┘
//!   cancelled ◀── returned ───┘   (accepted, preparing: with the kitchen's code, through ready)
//!   ready, for pickup ── handed over for a PIN ─▶ completed; not collected ─▶ no_show
//!   pending .. ready ── cancel; by the kitchen only from accepted on ─▶ cancelled
//!   pending, in fraud review ── allowed by an operator, and paid ─▶ placed
//!   pending, in fraud review ── denied ─▶ cancelled; not reviewed in time ─▶ cancelled or placed
//!   accepted .. ready ── no courier found ─▶ cancelled
//!   accepted, preparing ── delay ─▶ no change
//!
//! PAYMENT
//!   total 0   ─▶ none
//!   cash      ─▶ cash_due ── delivered ─▶ cash_collected
//!                   └── ended otherwise ─▶ none
//!   others    ─▶ authorizing ── approved ─▶ authorized ── amount owed ─▶ capturing ─▶ captured
//!                   │  └── confirm ─▶ action_required ─▶ authorized, failed, voiding
//!                   ├── declined ─▶ failed          └── nothing owed ─▶ voiding ─▶ voided
//!                   └── approved, but no longer needed ─▶ voiding
//!   failed, voided ── late approval ─▶ voiding; late capture ─▶ captured and refunded
//!   authorized ── released by the gateway ─▶ failed
//!   capturing ── refused for good ─▶ failed, and the customer has a debt
//!   captured ── disputed ─▶ disputed ─▶ captured, lost
//!   A pending order can have several payment attempts, one at a time. A tip is a payment of its
//!   own, captured as soon as it is authorized.
//!
//! DELIVERY
//!   waiting ── accepted ─▶ unassigned ── offer: fence + 1 ─▶ offering ── take ─▶ assigned
//!                           ▲  ▲                                │
//!                           │  └── declined, expired, withdrawn ┘
//!                           ├── drop, unassign, ban: fence + 1 ── assigned, at_store
//!                           └── 25 minutes and not at the kitchen: fence + 1 ── assigned
//!   assigned ─▶ at_store
//!   assigned ─▶ at_store, picked_up ─▶ at_door: also detected from the courier's positions
//!   assigned, at_store ── food ready, or the kitchen's code ─▶ picked_up ─▶ at_door
//!   picked_up, at_door ── proof ─▶ delivered
//!   picked_up, at_door ── fail ─▶ failed ─▶ returning ── the kitchen's code ─▶ returned
//!   failed, returning ── an operator ─▶ picked_up, returned, disposed
//!   picked_up .. returning ── an operator ─▶ lost
//!   waiting .. at_store ── the order has ended ─▶ cancelled
//! ```
//!
//! # Where to find what
//!
//! Each folder holds one subject, and its `mod.rs` says which. The folders are private: the path of
//! `ordering/order` is [`order`]. `machine/command.rs` lists all commands.
//!
//! | file | contains |
//! |---|---|
//! | `ordering/order/case.rs` | the records of an order, changed together |
//! | `ordering/order/ending.rs` | everything that happens when an order ends |
//! | `ordering/order/bill.rs` | who pays what for a finished order |
//! | `ordering/order/reservations.rs` | stock, slot capacity and coupon that an order reserves |
//! | `finance/payment/fact.rs` | reports of the payment gateway |
//! | [`ledger`] | balances of customers, restaurants, couriers and the platform |
//! | [`sales`], [`paper`], [`payout`] | daily sums, numbered papers and payout runs |
//! | [`cold`] | old records that move to files, and come back |
//! | [`deadline`] | moments at which the leader must act |
//! | [`payment::Work`] | tasks for the payment gateway |

mod apply;
mod catalogue;
mod delivering;
mod finance;
mod machine;
mod messages;
mod ordering;
mod people;
mod platform;
#[cfg(any(test, feature = "script"))]
pub mod script;
#[cfg(test)]
mod tests;
mod trust;
mod values;

pub use catalogue::{coupon, image, menu, restaurant, slot, stock};
pub use delivering::{courier, delivery, tracking, working};
pub use finance::{books, gate, ledger, paper, payment, payout, refund, sales};
use machine::{
    audience, authority, command, command_table, entry, event, field, fire_deadline, outcome,
    overlay, rejection, rule, view,
};
pub use machine::{audit, bulk, deadline, level, mutant, records};
pub use messages::{notice, webhook};
pub use ordering::{claim, correction, order, pricing, quote, rating, shop};
use people::access;
pub use people::{account, joining, key, role};
pub use platform::{city, cold, company, language, setup};
pub use trust::{decision, fraud, moderation, quality};
pub use values::{area, calendar, country, currency, ids, limits, money, position, sealed, time};
use values::{cursor, pieces};

pub use access::AccessCommand;
pub use apply::apply;
pub use audience::{Audience, EventField, EventKind, Party, SubjectKind, Viewer};
pub use command::Command;
pub use cursor::Cursor;
pub use entry::{Actor, Proposal, Stamp};
pub use event::Event;
pub use level::Level;
pub use outcome::{Outcome, Verdict, Write};
pub use rejection::{BasketProblem, PayoutProblem, Rejection};
pub use rule::Rule;
pub use view::{OrderOwner, RecordResult, Unreadable, View};
