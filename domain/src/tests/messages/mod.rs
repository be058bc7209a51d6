//! Tests of notices, alerts and webhooks.

mod alerts;
mod notices;
mod webhooks;
