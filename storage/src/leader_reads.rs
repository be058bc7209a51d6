//! Reads for the leader's tasks: due deadlines, requests to the payment gateway, and deliveries
//! without a courier. Each uses the state after the last commit, so a later view has the records
//! that a task refers to.

use crate::Reader;
use crate::column::{Column, KeyKind};
use crate::engine::KeyValue;
use crate::error::Error;
use crate::query::{PAGE, corrupt_row};
use crate::queue::{Queues, Scan};
use crate::record::{Record, deadline, delivery, work};
use crate::row::RowKey;
use domain::deadline::Deadline;
use domain::delivery::{Delivery, DeliveryState};
use domain::payment::{Work, WorkId};
use domain::time::Timestamp;
use std::sync::Arc;

/// The largest number of tasks in a page.
pub const TASKS: usize = 5 * PAGE;

impl Reader {
    /// Returns up to `limit` deadlines (at most [`TASKS`]) that are due at `until`, earliest first.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn deadlines_due(&self, until: Timestamp, limit: usize) -> Result<Vec<Deadline>, Error> {
        self.deadlines_after(None, until, limit)
    }

    /// Returns the page of [`Self::deadlines_due`] that follows a deadline.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn deadlines_after(
        &self,
        after: Option<Deadline>,
        until: Timestamp,
        limit: usize,
    ) -> Result<Vec<Deadline>, Error> {
        let after = after.map(|it| deadline::row(&it).byte(0));
        let rows =
            self.queue_rows(Queues::deadlines, after, deadline::behind(until), limit.min(TASKS))?;
        let deadline =
            |(key, _): &KeyValue| deadline::deadline_of(key).ok_or_else(|| corrupt_row(key));
        rows.iter().map(deadline).collect()
    }

    /// Returns up to `limit` requests to the payment gateway (at most [`TASKS`]) after `after`,
    /// oldest first.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn outbox(
        &self,
        after: Option<WorkId>,
        limit: usize,
    ) -> Result<Vec<(WorkId, Work)>, Error> {
        let after = after.map(|id| Work::row(id).byte(0));
        let end = RowKey::new(KeyKind::Work).behind();
        let work = |(key, value): &KeyValue| {
            let id = work::id_of(key).ok_or_else(|| corrupt_row(key))?;
            Ok((id, Work::of_bytes(value)?))
        };
        self.queue_rows(Queues::works, after, end, limit.min(TASKS))?.iter().map(work).collect()
    }

    /// Returns up to `limit` deliveries that need a courier. Those whose food is ready first come
    /// first.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn open_deliveries(&self, limit: usize) -> Result<Vec<Arc<Delivery>>, Error> {
        let end = RowKey::new(KeyKind::UnassignedDelivery).behind();
        let rows = self.queue_rows(Queues::unassigned, None, end, limit)?;
        let view = self.view();
        let mut found = Vec::with_capacity(rows.len());
        for (key, _) in &rows {
            let id = delivery::unassigned(key).ok_or_else(|| corrupt_row(key))?;
            // The view may be slightly newer than the queue.
            let open = |d: &Arc<Delivery>| d.status.state() == DeliveryState::Unassigned;
            found.extend(view.delivery(id)?.filter(open));
        }
        Ok(found)
    }

    /// Returns the rows of one queue. A read from the queue's start also raises its lower bound, so
    /// that later reads skip deleted rows.
    pub(crate) fn queue_rows(
        &self,
        queue: impl Fn(&Queues) -> Scan<'_>,
        after: Option<RowKey>,
        end: Option<Vec<u8>>,
        limit: usize,
    ) -> Result<Vec<KeyValue>, Error> {
        let end = end.expect("no kind is 255");
        loop {
            let state = self.live.state();
            // The scan begins before the view is taken, so that no new row is missed.
            let scan = queue(&state.queues);
            let view = self.view();
            if !Arc::ptr_eq(view.committed.state(), &state) {
                continue; // a snapshot has just replaced the state
            }
            let from = after.map_or(scan.from, |after| after.max(scan.from));
            if from.as_ref() >= end.as_slice() {
                return Ok(Vec::new());
            }
            let rows = view.rows(Column::Queues, from, Some(end.clone()));
            let found: Vec<KeyValue> = rows.take(limit.max(1)).collect::<Result<_, _>>()?;
            if from == scan.from {
                scan.raise_lower_bound(found.first().map_or(&end, |(key, _)| key));
            }
            return Ok(found);
        }
    }
}
