//! Personal data in a node: its encryption, passwords, tokens, contacts and pictures.

pub mod contacts;
pub mod factors;
pub mod key_check;
pub mod passwords;
pub mod pictures;
pub mod tokens;
pub mod vault;
