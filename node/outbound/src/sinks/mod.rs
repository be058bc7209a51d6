//! Publishes the event feed to a message broker, if one is configured.

mod nats;

pub use nats::{Message, Nats, SinkError, Stream};
