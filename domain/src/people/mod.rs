//! People and what they may do: accounts and logins, staff, roles of operators, API keys,
//! applications and invitations.

pub(crate) mod access;
pub mod account;
pub mod joining;
pub mod key;
pub mod role;
