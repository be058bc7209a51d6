//! Sends messages to people by push, text message, mail or voice call. Contains the texts, the
//! choice of recipients, and the clients of the providers that deliver the messages.
//!
//! Each message has an id that is derived from the event, the recipient and the channel. Relays
//! send a message with the same id only once, and browsers replace the first with the repeat. So
//! nobody sees it twice if a new leader repeats it or an answer was lost. Twilio knows no such id:
//! its attempts are stored before they begin.

mod codes;
mod company;
mod embedded;
mod health;
mod labels;
mod mail;
mod people;
mod placeholders;
mod providers;
mod push;
mod rates;
pub(crate) mod reasons;
mod receipt;
mod relay;
mod texts;
mod trouble_texts;
mod twilio;

pub use crate::languages::{Language, Wording};
pub use codes::{LoginChange, code_text, invitation_text, login_change_text, test_text};
pub use company::company_lines;
pub use embedded::StoredMessage;
pub use health::{PROVES_FOR, Permit, ProviderProblem};
pub use labels::Label;
pub use people::{People, TroubleNews, house};
pub use placeholders::{message_texts, written};
pub use providers::{ProviderSecrets, Providers};
pub use push::{PushDetails, Subscription, SubscriptionError};
pub use receipt::PushReceipt;
pub(crate) use relay::provider_client;
pub use trouble_texts::{trouble_advice, trouble_texts};
pub use twilio::{DeliveryReport, Twilio, TwilioId};

use domain::ids::NoticeId;
use domain::notice::Channel;
use std::fmt;

/// A message to one person, ready to be sent.
#[derive(Clone)]
pub struct OutgoingMessage {
    /// Id of the message, the same for every attempt.
    pub key: NoticeId,
    /// Channel by which the message is sent.
    pub channel: Channel,
    /// Phone number, mail address, device token or subscription of the recipient. Only the provider
    /// may see it.
    pub to: String,
    /// Short title, for channels that show one.
    pub title: String,
    /// Full text of the message.
    pub text: String,
    pub language: Wording,
    /// Time for which the message is still useful, in milliseconds.
    pub life_ms: i64,
    /// `None` unless the message goes to a browser by Web Push.
    pub web_push: Option<PushDetails>,
}

impl OutgoingMessage {
    /// Creates a message that is not for a browser.
    pub fn new(
        key: NoticeId,
        (channel, to): (Channel, String),
        (title, text): (String, String),
        language: &Wording,
        life_ms: i64,
    ) -> Self {
        Self { key, channel, to, title, text, language: language.clone(), life_ms, web_push: None }
    }

    /// Returns the remaining life in whole seconds, at least 1.
    fn life_s(&self) -> i64 {
        (self.life_ms / 1_000).max(1)
    }
}

impl fmt::Debug for OutgoingMessage {
    /// Omits recipient and text.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} by {}", self.key, self.channel.name())
    }
}

/// Reason why a message was not sent. The texts contain no contacts.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SendError {
    /// The provider is away or overloaded. A retry sends the message only once.
    #[error("no answer: {0}")]
    NoAnswer(String),
    /// The provider takes no messages until an operator corrects something, such as a password.
    #[error("not accepted: {0}")]
    NotAccepted(String),
    /// The message may have been sent, and a retry could send it twice.
    #[error("unknown result: {0}")]
    Unknown(String),
    /// Too many messages are waiting for this provider, so this one was not tried.
    #[error("too many messages are waiting for the provider")]
    Busy,
    /// The recipient's device no longer exists, so no more messages are sent to it.
    #[error("the device is no longer subscribed")]
    Gone,
    /// The message was rejected, so a retry is useless.
    #[error("refused: {0}")]
    Refused(String),
}
