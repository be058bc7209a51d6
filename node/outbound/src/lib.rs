//! Clients for everything that a city sends: messages to people, webhooks, NATS, calls to other
//! cities, and orders of certificates.
//!
//! # Reaching a phone
//!
//! `notices/people.rs` chooses devices and channels, and `notices/providers.rs` the provider, with
//! a share of open requests for each (`notices/health.rs`). An urgent push is stored together with
//! a later SMS, which its receipt deletes (`node/src/http/accounts/notice_reports.rs`).
//! `node/leader/src/notifier/paid.rs` stores each attempt at Twilio before it begins.

pub mod acme;
pub mod cities;
pub mod heartbeat;
pub mod languages;
pub mod links;
pub mod notices;
pub mod revocations;
pub mod sinks;
pub mod webhooks;
