//! Sends requests to webhooks. Contains the requests' content and signature, and the check whether
//! their address is allowed.
//!
//! `node/leader/src/webhooks.rs` decides when they are sent.

mod guard;
mod sender;
mod signature;

pub(crate) use guard::GuardedClients;
pub use guard::UrlRejection;
pub use sender::{Message, SendResult, Sender};
pub use signature::{SECRET_BYTES, secret_text};
