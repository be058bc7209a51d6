//! The newest events of the feed, decoded. Several tasks read every new event right after its
//! commit, and none of them needs the database for that.

use crate::feed::{FEED_PAGE, FeedEvent};
use domain::Cursor;
use std::collections::VecDeque;
use std::sync::Arc;

/// Maximum number of commits whose events are kept.
const COMMITS: usize = 32;
/// Maximum number of events that are kept.
const EVENTS: usize = 2 * FEED_PAGE;

/// The end of the feed, without gaps. A clone shares the events.
#[derive(Clone, Debug)]
pub(crate) struct RecentEvents {
    /// The first cursor that can still be used to read the stored feed.
    pub(crate) oldest: Cursor,
    /// All events of the feed after this cursor are in `commits`.
    complete_after: Cursor,
    /// Events of each commit, oldest first.
    commits: VecDeque<Arc<[FeedEvent]>>,
    count: usize,
}

impl RecentEvents {
    /// Creates an empty list for a feed that has no event after `end`.
    pub(crate) fn new(oldest: Cursor, end: Cursor) -> Self {
        Self { oldest, complete_after: end, commits: VecDeque::new(), count: 0 }
    }

    /// Adds the events of the next commit, and drops old ones beyond the limits.
    pub(crate) fn push(&mut self, events: Vec<FeedEvent>) {
        if events.is_empty() {
            return;
        }
        self.count += events.len();
        self.commits.push_back(events.into());
        while self.commits.len() > COMMITS || self.count > EVENTS {
            let Some(dropped) = self.commits.pop_front() else { break };
            self.count -= dropped.len();
            self.complete_after = dropped.last().map_or(self.complete_after, |last| last.cursor);
        }
    }

    /// Returns up to `limit` events after a cursor. `None` if some of them may be missing here.
    pub(crate) fn after(&self, after: Cursor, limit: usize) -> Option<Vec<FeedEvent>> {
        if after < self.complete_after {
            return None;
        }
        let is_read = |event: &FeedEvent| event.cursor <= after;
        let first = self.commits.partition_point(|events| events.last().is_some_and(is_read));
        let events = self.commits.range(first..).flat_map(|events| events.iter());
        Some(events.skip_while(|event| is_read(event)).take(limit).cloned().collect())
    }
}
