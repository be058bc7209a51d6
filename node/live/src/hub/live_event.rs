//! Converts an event to the formats in which the API sends it.

use api::events as shape;
use api::wire::Time;
use axum::extract::ws::Utf8Bytes;
use bytes::Bytes;
use domain::{Audience, Cursor, Event, Viewer};
use node_process::facts::CityFacts;
use std::fmt::Write;
use std::sync::{Arc, OnceLock};
use storage::FeedEvent;

/// An event that was read from the event feed, with everybody who may see it. It is serialized at
/// the first use, and all streams share the result.
#[derive(Debug)]
pub struct LiveEvent {
    /// Position of the event in the event feed.
    pub cursor: Cursor,
    /// People and restaurants who may see the event.
    pub audience: Audience,
    event: FeedEvent,
    facts: Arc<CityFacts>,
    json: OnceLock<Utf8Bytes>,
    frame: OnceLock<Bytes>,
}

impl LiveEvent {
    pub fn new(facts: &Arc<CityFacts>, event: FeedEvent, audience: Audience) -> Self {
        Self {
            cursor: event.cursor,
            audience,
            event,
            facts: Arc::clone(facts),
            json: OnceLock::new(),
            frame: OnceLock::new(),
        }
    }

    /// The event without its position, time and audience.
    pub fn event(&self) -> &Event {
        &self.event.event
    }

    /// Whether this viewer may see the event.
    pub(crate) fn is_for(&self, viewer: Viewer) -> bool {
        self.audience.has(viewer)
    }

    /// The event as the API returns it.
    pub fn shown(&self) -> shape::Event {
        shown(&self.facts, &self.event)
    }

    /// The event as JSON.
    pub fn json(&self) -> Utf8Bytes {
        let json = || text(&self.facts, &self.event).into();
        self.json.get_or_init(json).clone()
    }

    /// The event in the text format of server-sent events.
    pub fn frame(&self) -> Bytes {
        let frame = || frame(Some(self.cursor), self.event().name(), &self.json());
        self.frame.get_or_init(frame).clone()
    }
}

/// Serializes an event as the API returns it.
pub fn text(facts: &CityFacts, event: &FeedEvent) -> String {
    serde_json::to_string(&shown(facts, event)).unwrap_or_default()
}

fn shown(facts: &CityFacts, seen: &FeedEvent) -> shape::Event {
    // The value has the form `{"OrderPlaced": {..}}`. Only the inner object is returned as data.
    let data = match serde_json::to_value(&seen.event) {
        Ok(serde_json::Value::Object(members)) => {
            members.into_iter().next().map_or(serde_json::Value::Null, |(_, data)| data)
        }
        Ok(other) => other,
        Err(_) => serde_json::Value::Null,
    };
    shape::Event {
        id: seen.cursor.to_string(),
        kind: seen.event.name().to_owned(),
        at: Time(seen.at),
        city: facts.city_number.0,
        subject: Some(seen.event.subject()),
        data,
    }
}

/// Formats an event for a stream of server-sent events. `data` must not contain line breaks.
pub fn frame(id: Option<Cursor>, event: &str, data: &str) -> Bytes {
    let mut text = String::with_capacity(data.len() + event.len() + 64);
    if let Some(id) = id {
        let _ = writeln!(text, "id: {id}");
    }
    let _ = write!(text, "event: {event}\ndata: {data}\n\n");
    text.into()
}
