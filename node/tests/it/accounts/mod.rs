//! Tests of logins, personal data and messages to people.

mod code_login;
pub(crate) mod codes;
mod notices;
mod own_data;
mod sessions;
pub(crate) mod vault;
