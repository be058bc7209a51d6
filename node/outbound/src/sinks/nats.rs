//! Publishes the event feed to a stream of the message broker NATS JetStream. Each event arrives
//! once and in order, with the subject `<prefix>.<type>`.
//!
//! The last message of the stream shows which events were published. So a new leader, or a node
//! that lost its data, continues after that message. Each message contains the number of the one
//! before, and the broker rejects it if another message came in between. So two leaders cannot mix
//! their messages, and a message is not stored twice if its acknowledgement was lost. For the same
//! reason many events can be sent at once and still arrive in order.

use async_nats::jetstream::context::PublishAckFuture;
use async_nats::jetstream::message::PublishMessage;
use async_nats::jetstream::stream::{Config, RetentionPolicy, StorageType};
use async_nats::jetstream::{self, Context};
use async_nats::{Client, ConnectOptions, HeaderMap};
use cluster_config::NatsSink;
use domain::Cursor;
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use std::time::Duration;

/// Timeout of each request to the broker.
const ANSWER_WITHIN: Duration = Duration::from_secs(5);
/// Type of the message that replaces events which were deleted from the feed before they could be
/// published.
const GAP: &str = "gap";
/// Header with the id of a message. The broker ignores a message whose id it already knows.
const MESSAGE_ID: &str = "Nats-Msg-Id";

/// Reason why events cannot be published.
#[derive(Debug, thiserror::Error)]
pub enum SinkError {
    /// There is no connection to the broker, or it was lost.
    #[error("the broker cannot be reached: {0}")]
    Away(String),
    /// The broker rejected the request, often because of a wrong name or a missing permission.
    #[error("the broker refused the request: {0}")]
    Refused(String),
    /// Another program or city writes to the stream.
    #[error("the stream contains messages that are not from this city: {0}")]
    Foreign(String),
    /// The stream deletes messages once they are read. The node could then not find out which
    /// events it has published.
    #[error(
        "the stream has the retention policy {0:?} instead of Limits: set another one in \
         sinks.nats.stream, created with `nats stream add --retention limits`"
    )]
    Forgetful(RetentionPolicy),
}

/// Configuration of the broker and the stream, and the city's number.
#[derive(Clone, Debug)]
pub struct Nats {
    config: Arc<NatsSink>,
    city: u16,
}

/// An open connection to the stream, with the last message that was published.
#[derive(Debug)]
pub struct Stream {
    jetstream: Context,
    config: Arc<NatsSink>,
    city: u16,
    /// Position in the event feed of the last event that was published.
    cursor: Cursor,
    /// Number that the broker gave the last message.
    sequence: u64,
}

/// An event to be published.
#[derive(Clone, Debug)]
pub struct Message {
    /// Position of the event in the event feed.
    pub at: Cursor,
    /// Whether the id of the message contains the city's number. Events from the time before
    /// feature level 2 have an id without it.
    pub names_city: bool,
    /// Type of the event.
    pub kind: &'static str,
    /// The event as JSON.
    pub text: String,
}

/// Part of a published message that the node reads back: the number of the city that sent it.
#[derive(Debug, Deserialize)]
struct PublishedMessage {
    city: u16,
}

/// Content of the message that replaces events which were deleted from the feed before they could
/// be published.
#[derive(Debug, Serialize)]
struct Gap {
    #[serde(rename = "type")]
    kind: &'static str,
    city: u16,
    /// Position of the last event before the gap.
    after: Cursor,
    /// Position after which the next published events follow.
    oldest: Cursor,
}

impl Nats {
    /// Creates the client. It connects only in [`Nats::open`].
    pub fn new(config: NatsSink, city: u16) -> Self {
        Self { config: Arc::new(config), city }
    }

    /// Connects to the broker and finds out which event was published last. `keep` is the time for
    /// which the event feed stores events.
    ///
    /// # Errors
    /// If the broker cannot be reached, or its stream cannot be used.
    pub async fn open(&self, keep: Duration) -> Result<Stream, SinkError> {
        let client = self.connect().await?;
        let mut jetstream = jetstream::new(client);
        jetstream.set_timeout(ANSWER_WITHIN);
        let config = Arc::clone(&self.config);
        let mut found = if config.create {
            let wanted = Config {
                name: config.stream.clone(),
                subjects: vec![format!("{}.>", config.subject_prefix)],
                storage: StorageType::File,
                num_replicas: config.replicas,
                ..Config::default()
            };
            jetstream.get_or_create_stream(wanted).await.map_err(refused)?
        } else {
            jetstream.get_stream(&config.stream).await.map_err(refused)?
        };
        let info = found.info().await.map_err(away)?;
        let (state, kept) = (info.state.clone(), info.config.clone());
        remembers(&kept)?;
        if expires_before(&kept, keep) {
            let (stream, feed) = (kept.max_age.as_secs(), keep.as_secs());
            tracing::warn!(
                stream_s = stream,
                feed_s = feed,
                "the stream deletes messages earlier than the event feed, so old events may be \
                 published again: increase its maximum age, or lower feed.keep_days"
            );
        }
        let mut stream = Stream {
            jetstream,
            config,
            city: self.city,
            cursor: Cursor::START,
            sequence: state.last_sequence,
        };
        if state.messages > 0 {
            let last = found.get_raw_message(state.last_sequence).await.map_err(refused)?;
            stream.cursor = stream.place(&last.headers, &last.payload)?;
        } else if state.last_sequence > 0 {
            tracing::warn!(
                "the broker's stream is empty: all events that are still kept are published again"
            );
        }
        Ok(stream)
    }

    async fn connect(&self) -> Result<Client, SinkError> {
        let NatsSink { url, credentials_file, .. } = &*self.config;
        let options = ConnectOptions::new().name("fd").connection_timeout(ANSWER_WITHIN);
        let options = match credentials_file {
            Some(file) => options
                .credentials_file(file)
                .await
                .map_err(|error| SinkError::Refused(format!("{}: {error}", file.display())))?,
            None => options,
        };
        options.connect(url.as_str()).await.map_err(away)
    }
}

impl Stream {
    /// Position in the event feed of the last event that was published.
    pub fn cursor(&self) -> Cursor {
        self.cursor
    }

    /// Publishes events that directly follow each other in the event feed.
    ///
    /// # Errors
    /// If it is unknown which of them the broker has stored. Open the stream again to continue.
    pub async fn publish(&mut self, events: Vec<Message>) -> Result<(), SinkError> {
        let mut sent = Vec::with_capacity(events.len());
        for (follows, Message { at, names_city, kind, text }) in (self.sequence..).zip(events) {
            let id = named(names_city.then_some(self.city), &at.to_string());
            sent.push((at, self.send(follows, &id, kind, text).await?));
        }
        for (cursor, told) in sent {
            self.take(cursor, told).await?;
        }
        Ok(())
    }

    /// Publishes a message that the events before `oldest` are missing in the stream, because they
    /// were deleted too early.
    ///
    /// # Errors
    /// As [`Self::publish`].
    pub async fn publish_gap(&mut self, oldest: Cursor, names_city: bool) -> Result<(), SinkError> {
        let gap = Gap { kind: GAP, city: self.city, after: self.cursor, oldest };
        let text = serde_json::to_string(&gap).unwrap_or_default();
        let id = named(names_city.then_some(self.city), &format!("{GAP}.{oldest}"));
        let told = self.send(self.sequence, &id, GAP, text).await?;
        self.take(oldest, told).await
    }

    async fn send(
        &self,
        follows: u64,
        id: &str,
        kind: &str,
        text: String,
    ) -> Result<PublishAckFuture, SinkError> {
        let subject = format!("{}.{kind}", self.config.subject_prefix);
        let message = PublishMessage::build()
            .payload(text.into())
            .message_id(id)
            .expected_stream(&self.config.stream)
            .expected_last_sequence(follows);
        self.jetstream.send_publish(subject, message).await.map_err(away)
    }

    /// Waits until the broker confirms that a message is stored, and checks the number that it gave
    /// the message.
    async fn take(&mut self, cursor: Cursor, told: PublishAckFuture) -> Result<(), SinkError> {
        let stored = told.await.map_err(away)?;
        if stored.sequence != self.sequence + 1 {
            let (found, wanted) = (stored.sequence, self.sequence + 1);
            return Err(SinkError::Foreign(format!("message {found} in place of {wanted}")));
        }
        (self.cursor, self.sequence) = (cursor, stored.sequence);
        Ok(())
    }

    /// Reads from a published message which event it contains. Fails if the message is not from
    /// this city.
    fn place(&self, headers: &HeaderMap, payload: &[u8]) -> Result<Cursor, SinkError> {
        let id = headers.get(MESSAGE_ID).map(|id| id.as_str()).unwrap_or_default();
        let ours = serde_json::from_slice::<PublishedMessage>(payload)
            .is_ok_and(|told| told.city == self.city);
        let place = place(id).filter(|_| ours);
        place.ok_or_else(|| SinkError::Foreign(format!("its last message is {id:?}")))
    }
}

/// Rejects a stream that deletes messages once they are read. The last message must stay, because
/// it shows where to continue.
fn remembers(stream: &Config) -> Result<(), SinkError> {
    match stream.retention {
        RetentionPolicy::Limits => Ok(()),
        other @ (RetentionPolicy::Interest | RetentionPolicy::WorkQueue) => {
            Err(SinkError::Forgetful(other))
        }
    }
}

/// Whether a stream deletes messages by their age earlier than an event feed that stores them for
/// `keep`.
fn expires_before(stream: &Config, keep: Duration) -> bool {
    !stream.max_age.is_zero() && stream.max_age < keep
}

/// Creates the id of a message. It contains the city's number, because the streams of several
/// cities can be merged, and the broker ignores messages with the same id.
fn named(city: Option<u16>, place: &str) -> String {
    city.map_or_else(|| place.to_owned(), |city| format!("{city}-{place}"))
}

/// Reads from the id of a message the event's position in the event feed.
fn place(id: &str) -> Option<Cursor> {
    let place = id.split_once('-').map_or(id, |(_, place)| place);
    let place = place.strip_prefix(GAP).and_then(|rest| rest.strip_prefix('.')).unwrap_or(place);
    place.parse().ok()
}

fn away(error: impl std::fmt::Display) -> SinkError {
    SinkError::Away(error.to_string())
}

fn refused(error: impl std::fmt::Display) -> SinkError {
    SinkError::Refused(error.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn broker_stream_that_deletes_messages_once_read_is_rejected() {
        let said = |retention| {
            let stream = Config { retention, ..Config::default() };
            remembers(&stream).map_err(|error| error.to_string())
        };
        assert_eq!(said(RetentionPolicy::Limits), Ok(()));
        assert!(remembers(&Config::default()).is_ok(), "and the one that is made here");
        for (other, word) in
            [(RetentionPolicy::Interest, "Interest"), (RetentionPolicy::WorkQueue, "WorkQueue")]
        {
            let error = said(other).unwrap_err();
            assert!(error.contains(word) && error.contains("--retention limits"), "{error}");
        }
    }

    #[test]
    fn message_id_contains_the_city_and_the_position_in_the_event_feed() {
        let at = Cursor { index: 812, number: 3 };
        assert_eq!(named(Some(7), &at.to_string()), "7-812.3");
        assert_ne!(named(Some(7), "812.3"), named(Some(8), "812.3"), "two cities in one stream");
        let ids = [
            named(Some(7), "812.3"),
            named(Some(7), "gap.812.3"),
            // Form of the first release.
            named(None, "812.3"),
            named(None, "gap.812.3"),
        ];
        for id in ids {
            assert_eq!(place(&id), Some(at), "{id}");
        }
        assert_eq!((place("somebody else's"), place("")), (None, None));
    }

    #[test]
    fn broker_stream_with_shorter_retention_than_the_event_feed_is_detected() {
        let days = |days: u64| Duration::from_secs(days * 86_400);
        let is_early =
            |age| expires_before(&Config { max_age: days(age), ..Config::default() }, days(7));
        // An age of 0 means no limit.
        assert_eq!([0, 1, 6, 7, 30].map(is_early), [false, true, true, false, false]);
    }
}
