//! Reads notifications and the people who can receive them: staff of a restaurant, and operators.

use crate::Reader;
use crate::column::{Column, KeyKind};
use crate::engine::KeyValue;
use crate::error::Error;
use crate::query::{CityView, ListPosition, PAGE, corrupt_row};
use crate::record::{account, notice};
use crate::row::RowKey;
use domain::ids::{AccountId, NoticeId, RestaurantId};
use domain::notice::{Channel, Notice, NoticeState};
use domain::time::Timestamp;
use std::sync::Arc;

/// Position after a page of notifications. They are ordered by time, newest first, then by id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NoticeCursor {
    /// Time of the event that the last notification on the page is about.
    pub at: Timestamp,
    /// Id of the last notification on the page.
    pub id: NoticeId,
}

/// A page of notifications, newest first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NoticePage {
    /// Notifications on this page, newest first.
    pub notices: Vec<Arc<Notice>>,
    /// Cursor for the next page. `None` at the end.
    pub next: Option<NoticeCursor>,
}

impl Reader {
    /// Returns up to `limit` notifications of a channel (at most [`crate::TASKS`]) that are due at
    /// `until`, longest waiting first.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn notices_due(
        &self,
        channel: Channel,
        until: Timestamp,
        limit: usize,
    ) -> Result<Vec<Arc<Notice>>, Error> {
        let end = notice::behind(channel, until);
        let rows =
            self.queue_rows(|queues| queues.notices(channel), None, end, limit.min(crate::TASKS))?;
        let view = self.view();
        let mut found = Vec::with_capacity(rows.len());
        for (key, _) in &rows {
            let id = notice::due(key).ok_or_else(|| corrupt_row(key))?;
            // The view may be slightly newer than the queue.
            let due = |notice: &Arc<Notice>| notice.next_at.is_some_and(|at| at <= until);
            found.extend(view.notice(id)?.filter(due));
        }
        Ok(found)
    }
}

impl CityView {
    /// Returns notifications in these states (all if empty), newest first, after the cursor
    /// `before`. Returns at most [`PAGE`].
    ///
    /// # Errors
    /// The database could not be read.
    pub fn notices(
        &self,
        states: &[NoticeState],
        before: Option<NoticeCursor>,
        limit: usize,
    ) -> Result<NoticePage, Error> {
        let states = if states.is_empty() { &NoticeState::ALL } else { states };
        let lists = states.iter().map(|state| notice::of_city(*state));
        let before = before.map(|cursor| ListPosition { at: cursor.at, id: cursor.id.0 });
        let (places, next) = self.newest_first(lists, before, limit)?;
        let ids = places.into_iter().map(|place| NoticeId(place.id));
        let notices = self.all_of("a message of a list", ids)?;
        let next = next.map(|place| NoticeCursor { at: place.at, id: NoticeId(place.id) });
        Ok(NoticePage { notices, next })
    }

    /// Returns up to `limit` failed notifications (at most [`PAGE`]) about events at or before
    /// `until`.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn failed_before(&self, until: Timestamp, limit: usize) -> Result<Vec<NoticeId>, Error> {
        let list = notice::of_city(NoticeState::Failed);
        let old = self.rows(Column::Index, list.time_backwards(until), list.behind());
        let id = |row: Result<KeyValue, Error>| {
            let (key, _) = row?;
            let (_, id) = crate::record::tail(&key).ok_or_else(|| corrupt_row(&key))?;
            Ok(NoticeId(id))
        };
        old.take(limit.clamp(1, PAGE)).map(id).collect()
    }

    /// Returns up to `limit` people with a role at a restaurant, ordered by id.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn staff_of(&self, id: RestaurantId, limit: usize) -> Result<Vec<AccountId>, Error> {
        self.people(account::staff_of(id), limit)
    }

    /// Returns up to `limit` operators (at most [`PAGE`]), ordered by id.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn operators(&self, limit: usize) -> Result<Vec<AccountId>, Error> {
        self.people(RowKey::new(KeyKind::Operators).bytes(&[0; 16]), limit.min(PAGE))
    }

    fn people(&self, list: RowKey, limit: usize) -> Result<Vec<AccountId>, Error> {
        let rows = self.rows(Column::Index, list, list.behind());
        let id = |row: Result<KeyValue, Error>| {
            let (key, _) = row?;
            account::person(&key).ok_or_else(|| corrupt_row(&key))
        };
        rows.take(limit.max(1)).map(id).collect()
    }
}
