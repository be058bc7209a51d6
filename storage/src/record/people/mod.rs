//! Records of accounts, logins, roles and API keys.

pub(crate) mod account;
mod api_keys;
mod attempts;
mod belongings;
mod erased_contact;
mod roster;
pub(crate) mod session;
mod tab;
mod team;
mod visit;
