//! Sends messages to people by push, text message, mail or voice call. Contains the texts, the
//! choice of recipients, and the clients of the providers that deliver the messages.
//!
//! Each message has an id that is derived from the event, the recipient and the channel. Providers
//! send a message with the same id only once. So nobody receives it twice if a new leader repeats
//! it or an answer was lost.

mod codes;
mod company;
mod embedded;
mod invitations;
mod labels;
mod mail;
mod people;
mod placeholders;
mod relay;
mod texts;

pub use codes::code_text;
pub use company::company_lines;
pub use embedded::StoredMessage;
pub use invitations::invitation_text;
pub use labels::Label;
pub use people::{People, house};
pub use placeholders::Language;

use domain::ids::NoticeId;
use domain::notice::Channel;
use embedded::EmbeddedProvider;
use relay::Relays;
use std::collections::BTreeSet;
use std::fmt;
use std::time::Duration;

/// A message to one person, ready to be sent.
#[derive(Clone)]
pub struct OutgoingMessage {
    /// Id of the message, the same for every attempt.
    pub key: NoticeId,
    /// Channel by which the message is sent.
    pub channel: Channel,
    /// Phone number, mail address or device token of the recipient. Only the provider may see it.
    pub to: String,
    /// Short title, for channels that show one.
    pub title: String,
    /// Full text of the message.
    pub text: String,
}

impl fmt::Debug for OutgoingMessage {
    /// Omits recipient and text.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} by {}", self.key, self.channel.name())
    }
}

/// Reason why a message was not sent.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SendError {
    /// The provider gave no answer, so the result is unknown. A retry with the same id sends the
    /// message only once.
    #[error("no answer: {0}")]
    NoAnswer(String),
    /// The provider has not answered yet, and the message is still being sent. It must not be sent
    /// a second time.
    #[error("still being sent")]
    UnderWay,
    /// The recipient's device no longer exists, so no more messages are sent to it.
    #[error("gone")]
    Gone,
    /// The provider rejected the message, so a retry is useless.
    #[error("refused: {0}")]
    Refused(String),
}

/// Services that deliver the city's messages to people.
#[derive(Clone, Debug)]
pub enum Providers {
    /// The city has no provider. Messages are only stored, and operators can read them.
    Embedded(EmbeddedProvider),
    /// The city has an HTTP relay for each channel, or a mail server for mails.
    Relays(Relays),
}

impl Providers {
    /// Creates a store for messages, for a city without providers.
    pub fn embedded() -> Self {
        Self::Embedded(EmbeddedProvider::default())
    }

    /// Creates clients for the configured HTTP relays and the mail server. `token` authenticates
    /// this city at the relays, and `mail_password` at the mail server.
    ///
    /// # Errors
    /// If the configuration is invalid or the system provides no HTTP client.
    pub fn relays(
        config: &cluster_config::Notices,
        token: Option<String>,
        mail_password: Option<String>,
    ) -> anyhow::Result<Self> {
        Ok(Self::Relays(Relays::new(config, token, mail_password)?))
    }

    /// Channels by which this city can send messages.
    pub fn offered(&self) -> BTreeSet<Channel> {
        match self {
            Self::Embedded(_) => Channel::ALL.into(),
            Self::Relays(relays) => relays.offered(),
        }
    }

    /// Sends one message.
    ///
    /// # Errors
    /// If the result is unknown or the provider rejected the message.
    pub async fn send(&self, letter: &OutgoingMessage) -> Result<(), SendError> {
        match self {
            Self::Embedded(embedded) => {
                embedded.take(letter);
                Ok(())
            }
            Self::Relays(relays) => relays.send(letter).await,
        }
    }

    /// Returns the error for a message whose provider did not answer before the caller stopped
    /// waiting.
    pub fn late(&self, channel: Channel) -> SendError {
        match self {
            Self::Relays(relays) if relays.goes_on(channel) => SendError::UnderWay,
            Self::Embedded(_) | Self::Relays(_) => SendError::NoAnswer("time-out".to_owned()),
        }
    }

    /// Waits until no mail is being sent. The next leader would have to send an interrupted one
    /// again.
    pub async fn idle(&self) {
        match self {
            Self::Embedded(_) => {}
            Self::Relays(relays) => relays.idle().await,
        }
    }

    /// Maximum time that a retry may wait for the provider's answer.
    pub fn patience(&self) -> Duration {
        match self {
            Self::Embedded(_) => Duration::from_secs(1),
            Self::Relays(relays) => relays.patience(),
        }
    }

    /// Returns the last messages that this node stored instead of sending them, newest first. Empty
    /// if the city has providers.
    pub fn outbox(&self) -> Vec<StoredMessage> {
        match self {
            Self::Embedded(embedded) => embedded.last(),
            Self::Relays(_) => Vec::new(),
        }
    }
}
