//! Records of fraud rules and cases, quality scores and bans.

pub(crate) mod ban;
pub(crate) mod decision;
pub(crate) mod fraud_case;
mod fraud_rules;
pub(crate) mod quality;
pub(crate) mod trace;
