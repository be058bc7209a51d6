//! Tests of accounts, logins, roles and keys.

mod accounts;
mod belongings;
mod codes;
mod erasure;
mod keys;
mod rights;
mod takeovers;
