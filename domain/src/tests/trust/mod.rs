//! Tests of fraud rules, quality scores and bans.

mod evasion;
mod fraud;
mod moderation;
pub(crate) mod quality;
