//! Tests of logins, personal data and messages to people.

pub(crate) mod code_login;
pub(crate) mod codes;
mod notices;
mod own_data;
mod sessions;
pub(crate) mod vault;
