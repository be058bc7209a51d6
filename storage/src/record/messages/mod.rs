//! Records of notices and webhooks.

pub(crate) mod notice;
mod notified;
mod preferences;
mod sent_today;
pub(crate) mod webhook;
mod webhooks_of;
