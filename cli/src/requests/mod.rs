//! Requests to a city that all commands share: the connection, chosen nodes and idempotency keys.

pub(crate) mod connection;
pub(crate) mod everywhere;
pub(crate) mod members;
pub(crate) mod request_key;
