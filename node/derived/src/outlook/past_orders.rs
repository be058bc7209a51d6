//! Reads the delivery orders of recent weeks. The orders of an hour are counted by their keys, and
//! only a sample of them is decoded.

use super::demand::{DemandMemory, LocalHour, SampledOrder};
use domain::order::OrderTiming;
use domain::time::{DAY_MS, HOUR_MS, Timestamp};
use std::collections::BTreeMap;
use storage::{CityView, Error, Reader};
use tokio_util::sync::CancellationToken;

/// Time for which orders are kept: four weeks, and the days by which they may be scheduled ahead.
const KEPT_MS: i64 = 35 * DAY_MS;
/// Maximum number of orders that are counted in one hour.
const COUNTED: usize = 20_000;
/// Maximum number of orders of one hour that are decoded.
const SAMPLE: usize = 128;

/// Samples of orders, by the hour of UTC in which they were placed.
#[derive(Debug, Default)]
pub(super) struct PastOrders {
    hours: BTreeMap<Timestamp, Vec<SampledOrder>>,
    /// End of the last hour that was read.
    read_until: Timestamp,
}

impl PastOrders {
    /// Makes the next call of [`Self::read`] begin no later than in the hour of this moment.
    pub(super) fn read_again_from(&mut self, at: Timestamp) {
        self.read_until = self.read_until.min(hour_of(at));
    }

    /// Reads the hours that have ended since the last call. `None` if there is none, or at `stop`.
    pub(super) fn read(
        &mut self,
        reader: &Reader,
        now: Timestamp,
        zone: &str,
        stop: &CancellationToken,
    ) -> Result<Option<DemandMemory>, Error> {
        let end = hour_of(now);
        if self.read_until > end.plus_ms(HOUR_MS) {
            self.read_until = Timestamp(0); // the time was set back
        }
        if self.read_until >= end {
            return Ok(None);
        }
        let (view, oldest) = (reader.view(), end.plus_ms(-KEPT_MS));
        let (from, mut to) = (self.read_until.max(oldest), end);
        self.hours.retain(|hour, _| (oldest..from).contains(hour));
        // Jumps over hours without orders.
        while let Some((newest, _)) = view.order_ids(from..to, 1)?.pop() {
            if stop.is_cancelled() {
                return Ok(None);
            }
            to = hour_of(newest);
            self.hours.insert(to, sample_hour(&view, to, zone)?);
        }
        self.read_until = end;
        Ok(LocalHour::of(end, zone).map(|end| DemandMemory::of(self.hours.values().flatten(), end)))
    }
}

/// Samples the delivery orders that were placed in the 60 minutes from a moment. Cancelled ones
/// count too, or an evening without couriers would look like one without customers.
pub(super) fn sample_hour(
    view: &CityView,
    from: Timestamp,
    zone: &str,
) -> Result<Vec<SampledOrder>, Error> {
    let ids = view.order_ids(from..from.plus_ms(HOUR_MS), COUNTED)?;
    let mut sample = Vec::new();
    for group in ids.chunks(ids.len().div_ceil(SAMPLE).max(1)) {
        let order = view.order(group[0].1)?;
        let order = order.filter(|it| it.delivery_id.is_some() && it.was_placed());
        let Some(order) = order else { continue };
        let (due_at, is_scheduled) = match order.when {
            OrderTiming::Asap => (order.placed_at, false),
            OrderTiming::Slot { start } => (start, true),
        };
        let (restaurant, weight) = (order.restaurant_id, group.len() as f64);
        let hour = LocalHour::of(due_at, zone);
        sample.extend(hour.map(|hour| SampledOrder { hour, restaurant, is_scheduled, weight }));
    }
    Ok(sample)
}

fn hour_of(at: Timestamp) -> Timestamp {
    Timestamp(at.0 - at.0.rem_euclid(HOUR_MS))
}
