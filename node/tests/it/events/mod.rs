//! Tests of the event feed, webhooks, NATS and API keys.

mod feed;
mod keys;
mod sinks;
mod states;
mod webhooks;
