//! Tests of logins, personal data and messages to people.

pub(crate) mod code_login;
pub(crate) mod codes;
mod contacts;
mod limited;
mod lost_answers;
pub(crate) mod notices;
mod own_data;
pub(crate) mod second_factor;
mod sessions;
mod takeovers;
pub(crate) mod vault;
