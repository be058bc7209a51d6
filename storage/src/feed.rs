//! Change feed: all events after a cursor, in the order of the log. Streams, webhooks, search and
//! the archive read events only from here.

use crate::codec;
use crate::column::{Column, meta};
use crate::engine::KeyValue;
use crate::error::Error;
use crate::query::CityView;
use crate::record::event::{self, StoredEvent};
use domain::cold::{ColdId, ListedStub};
use domain::time::Timestamp;
use domain::{Audience, Cursor, Event};

/// The largest number of events in a page.
pub const FEED_PAGE: usize = 1_000;

/// An event and its position in the feed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FeedEvent {
    /// Position in the feed.
    pub cursor: Cursor,
    /// Time of the event, set by the leader.
    pub at: Timestamp,
    /// Change in the city that this item of the feed reports.
    pub event: Event,
}

/// A page of the feed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FeedPage {
    /// Events in order, without gaps.
    pub events: Vec<FeedEvent>,
    /// Cursor for the next page. It equals the given one if there are no new events.
    pub next: Cursor,
    /// The first cursor that can still be used. All events after it are available.
    pub oldest: Cursor,
}

impl CityView {
    /// Returns up to `limit` events (at most [`FEED_PAGE`]) after `after`.
    ///
    /// # Errors
    /// `BehindRetention` if events after `after` were already deleted. Events are never skipped
    /// silently.
    pub fn feed(&self, after: Cursor, limit: usize) -> Result<FeedPage, Error> {
        let oldest = self.feed_oldest()?;
        if after < oldest {
            return Err(Error::BehindRetention { oldest });
        }
        let limit = limit.clamp(1, FEED_PAGE);
        let recent = self.committed.recent.as_ref();
        let events = match recent.and_then(|recent| recent.after(after, limit)) {
            Some(events) => events,
            None => {
                let rows = self.rows(Column::Feed, event::row(after.successor()), None);
                rows.take(limit).map(|row| told(row?)).collect::<Result<Vec<_>, Error>>()?
            }
        };
        let next = events.last().map_or(after, |event| event.cursor);
        Ok(FeedPage { events, next, oldest })
    }

    /// Returns who may see an event.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn audience(&self, event: &Event) -> Result<Audience, Error> {
        // Operators see all events, so no order is read for them.
        let Some(id) = event.order_id().filter(|_| !event.recipients().is_empty()) else {
            return Ok(event.audience(None));
        };
        if let Some(order) = self.recent().order(id)? {
            return Ok(event.audience(Some(&order)));
        }
        // Streams and webhooks must not wait for cold storage.
        Ok(match self.stub(ColdId::Order(id))?.as_ref().and_then(|stub| stub.listed.as_ref()) {
            Some(ListedStub::Order { customer_id, restaurant_id, is_withheld, .. }) => {
                event.audience_with(Some(*customer_id), (!is_withheld).then_some(*restaurant_id))
            }
            Some(ListedStub::Paper { .. }) | None => event.audience(None),
        })
    }

    /// Returns the index of the last log entry in the feed that is older than `before`. Events up
    /// to it may be deleted. Checks at most `most` events.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn feed_older_than(&self, before: Timestamp, most: usize) -> Result<Option<u64>, Error> {
        let (oldest, times) = (self.feed_oldest()?, self.time_history()?);
        let mut found = None;
        for row in self.rows(Column::Feed, event::row(oldest.successor()), None).take(most) {
            let event = told(row?)?;
            // All events of an entry have the same time, so an entry is deleted completely or not
            // at all.
            if times.in_order(event.cursor.index, event.at) >= before {
                break;
            }
            found = Some(event.cursor.index);
        }
        Ok(found)
    }

    /// Returns the first cursor that can still be used.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn feed_oldest(&self) -> Result<Cursor, Error> {
        match &self.committed.recent {
            Some(recent) => Ok(recent.oldest),
            None => oldest(self.get(Column::Meta, meta::FEED_TRIMMED.as_bytes())?),
        }
    }
}

/// Returns the first cursor that can still be used, given the value of [`meta::FEED_TRIMMED`].
pub(crate) fn oldest(trimmed: Option<Vec<u8>>) -> Result<Cursor, Error> {
    let Some(bytes) = trimmed else { return Ok(Cursor::START) };
    event::cursor_of(&bytes).ok_or_else(|| Error::Corrupt {
        what: "the beginning of the feed",
        detail: format!("{bytes:02x?}"),
    })
}

/// Decodes a row of the feed.
fn told((key, bytes): KeyValue) -> Result<FeedEvent, Error> {
    let cursor = event::cursor_of(&key).ok_or_else(|| Error::Corrupt {
        what: "the key of an event",
        detail: format!("{key:02x?}"),
    })?;
    let StoredEvent { at, event } = codec::decode_up_to(event::SCHEMA, &bytes)?;
    Ok(FeedEvent { cursor, at, event })
}
