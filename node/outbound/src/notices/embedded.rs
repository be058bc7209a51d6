//! Stores messages in memory instead of sending them, for a city without a provider for messages.
//! Operators can see the last ones. Only three characters of each recipient are stored.

use super::OutgoingMessage;
use domain::ids::NoticeId;
use domain::notice::Channel;
use domain::time::Timestamp;
use node_process::clock;
use parking_lot::Mutex;
use std::collections::VecDeque;
use std::sync::Arc;

/// Maximum number of stored messages.
const KEPT: usize = 500;

/// A message that was stored instead of being sent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredMessage {
    /// Id of the message.
    pub key: NoticeId,
    /// Channel by which the message would have been sent.
    pub channel: Channel,
    pub at: Timestamp,
    /// End of the phone number or beginning of the mail address, to tell recipients apart.
    pub hint: String,
    pub title: String,
    pub text: String,
}

/// The last messages that were stored instead of being sent. Cheap to clone.
#[derive(Clone, Debug, Default)]
pub(super) struct EmbeddedProvider {
    last: Arc<Mutex<VecDeque<StoredMessage>>>,
}

impl EmbeddedProvider {
    pub(super) fn take(&self, letter: &OutgoingMessage) {
        let OutgoingMessage { key, channel, title, text, to, .. } = letter.clone();
        let hint = match channel {
            Channel::Email => to.chars().take(3).chain(['…']).collect(),
            Channel::Sms | Channel::Voice => {
                format!("…{}", to.get(to.len().saturating_sub(3)..).unwrap_or_default())
            }
            Channel::Push => String::new(),
        };
        let mut last = self.last.lock();
        if last.iter().any(|sent| sent.key == key) {
            return;
        }
        if last.len() >= KEPT {
            last.pop_back();
        }
        last.push_front(StoredMessage { key, channel, at: clock::now(), hint, title, text });
    }

    pub(super) fn last(&self) -> Vec<StoredMessage> {
        self.last.lock().iter().cloned().collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn repeated_message_is_stored_once_and_old_ones_are_dropped() {
        let embedded = EmbeddedProvider::default();
        let letter = |number: usize| {
            let (key, to) = (NoticeId((number as u128).to_be_bytes()), "+34600000001".to_owned());
            let words = ("Casa Marisol".to_owned(), format!("{number}"));
            OutgoingMessage::new(
                key,
                (Channel::Sms, to),
                words,
                &crate::notices::Language::En.into(),
                1,
            )
        };
        for number in (0..KEPT + 10).chain([KEPT]) {
            embedded.take(&letter(number));
        }
        let last = embedded.last();
        assert_eq!((last.len(), last[0].text.as_str()), (KEPT, "509"));
        assert!(
            !format!("{:?} {last:?}", letter(1)).contains("+34"),
            "no contact is kept or shown"
        );
    }
}
