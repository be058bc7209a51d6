//! Clients for everything that a city sends: messages to people, webhooks and NATS.

pub mod notices;
pub mod sinks;
pub mod webhooks;
