//! Finds the waiting deliveries near a courier.

use domain::delivery::Delivery;
use domain::position::{Position, metres_between};
use parking_lot::Mutex;
use std::sync::Arc;
use std::time::{Duration, Instant};
use storage::{Error, Reader};

/// Most deliveries without a courier that are read, the most urgent first.
const READ: usize = 20_000;
/// Number of deliveries above which requests share one reading of them.
const SHARED_ABOVE: usize = 128;
/// Time for which they share it.
const SHARED_FOR: Duration = Duration::from_secs(2);
/// Number of the nearest deliveries that are compared with a courier's vehicle.
const NEAREST: usize = 128;

type Deliveries = Arc<[Arc<Delivery>]>;

/// Deliveries without a courier. Cheap to clone.
#[derive(Clone, Debug, Default)]
pub(crate) struct UnassignedDeliveries(Arc<Mutex<Option<(Instant, Deliveries)>>>);

impl UnassignedDeliveries {
    /// Returns those that `waits` accepts, the nearest to a place first, or without one the most
    /// urgent. In a large city the records may be two seconds old, so the caller reads them again.
    pub(super) fn near(
        &self,
        reader: &Reader,
        from: Option<Position>,
        waits: impl Fn(&Delivery) -> bool,
    ) -> Result<Vec<Arc<Delivery>>, Error> {
        let all = self.all(reader)?;
        let waiting = all.iter().enumerate().filter(|(_, it)| waits(it));
        let away_m = |it: &Delivery| from.map(|from| metres_between(from, it.pickup));
        let mut places = Vec::from_iter(waiting.map(|(place, it)| (away_m(it), place)));
        if places.len() > NEAREST {
            places.select_nth_unstable(NEAREST);
            places.truncate(NEAREST);
        }
        places.sort_unstable();
        Ok(places.into_iter().map(|(_, place)| Arc::clone(&all[place])).collect())
    }

    fn all(&self, reader: &Reader) -> Result<Deliveries, Error> {
        let mut shared = self.0.lock();
        if let Some((read_at, all)) = &mut *shared {
            let all = Arc::clone(all);
            if read_at.elapsed() < SHARED_FOR {
                return Ok(all);
            }
            // Other requests go on with the old list while this one reads.
            *read_at = Instant::now();
        }
        drop(shared);
        let all: Deliveries = reader.open_deliveries(READ)?.into();
        *self.0.lock() = (all.len() > SHARED_ABOVE).then(|| (Instant::now(), Arc::clone(&all)));
        Ok(all)
    }
}
