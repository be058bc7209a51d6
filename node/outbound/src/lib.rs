//! Clients for everything that a city sends: messages to people, webhooks, NATS, calls to other
//! cities, and orders of certificates.

pub mod acme;
pub mod cities;
pub mod notices;
pub mod revocations;
pub mod sinks;
pub mod webhooks;
