//! Tests of fraud rules, quality scores and bans.

mod decided_pay;
mod evasion;
mod fraud;
mod moderation;
pub(crate) mod quality;
