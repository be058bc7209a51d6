//! Messages that leave the city: notices to people, and webhooks to programs.

pub mod notice;
pub mod webhook;
