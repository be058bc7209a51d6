//! Receives the positions of couriers from apps and fleets. Only the newest position of each
//! courier counts. `gossip.rs` exchanges them with the other nodes.
//!
//! Positions are not stored in the city's log. If one is lost, the next follows within a second.

mod devices;
mod gossip;
mod trackers;

pub use geo_index::message::DeviceState;

use crate::tracking::Tracking;
use api::pings::Motion;
use devices::Devices;
use domain::ids::CourierId;
use domain::limits::TIME_AHEAD_MS;
use domain::position::Position;
use domain::time::Timestamp;
use geo_index::{CourierSlot, Couriers, GeoError, Ping, PingOrigin, PingOutcome, Stamp};
use gossip::Gossip;
use node_process::clock;
use node_process::metrics::Metrics;
use node_process::ping_counts::PingCounts;
use node_process::threads::LongReads;
use node_process::ticks::Ticks;
use parking_lot::Mutex;
use raft::CityHandle;
use std::collections::HashMap;
use std::sync::Arc;
use std::time::{Duration, Instant};
use storage::Reader;
use tokio_util::sync::CancellationToken;

/// Interval for checking whether the index of positions should be built again.
const CHECK_INDEX_EVERY: Duration = Duration::from_millis(100);

/// Receives courier positions and sends them to the other nodes. Cheap to clone.
#[derive(Clone, Debug)]
pub struct Pings {
    couriers: Arc<Couriers>,
    tracking: Tracking,
    devices: Arc<Mutex<Devices>>,
    /// Time of the last request of each courier's tracker app at this node.
    trackers: Arc<Mutex<HashMap<CourierId, Timestamp>>>,
    metrics: Metrics,
}

impl Pings {
    /// Creates a receiver that stores the positions in `couriers`, and shows them to `tracking`.
    pub fn new(couriers: Arc<Couriers>, metrics: Metrics, tracking: Tracking) -> Self {
        Self { couriers, tracking, devices: Arc::default(), trackers: Arc::default(), metrics }
    }

    /// Returns the slot for a courier's positions. Connections keep it.
    ///
    /// # Errors
    /// If the courier is new and the index is full.
    pub fn slot(&self, courier: CourierId) -> Result<CourierSlot, GeoError> {
        self.couriers.slot(courier)
    }

    /// Stores a position from an app or a fleet, and sends it to the other nodes soon. The caller
    /// reports the result with [`Self::count`].
    ///
    /// # Errors
    /// If the position is outside the city.
    pub fn take(&self, slot: CourierSlot, ping: &Ping) -> Result<PingOutcome, GeoError> {
        let outcome = self.couriers.store(slot, ping, PingOrigin::App)?;
        if outcome == PingOutcome::Newest {
            self.tracking.moved(slot.number(), ping, PingOrigin::App);
        }
        Ok(outcome)
    }

    /// Stores a position of a binary frame, which was measured at `at`. `None` if it is outside the
    /// city.
    pub fn take_binary(
        &self,
        slot: CourierSlot,
        at: Timestamp,
        position: Position,
        motion: Motion,
    ) -> Option<PingOutcome> {
        let ping = Ping {
            courier: slot.courier(),
            // Time orders the positions, so that an app can change between sockets and requests.
            stamp: Stamp::of_time(0, at),
            at,
            position,
            speed_mps: motion.speed_mps(),
            heading_deg: motion.heading_deg(),
        };
        self.take(slot, &ping).ok()
    }

    /// Records the state of a courier's device, and sends it to the other nodes soon.
    pub fn take_device(&self, slot: CourierSlot, device: DeviceState) {
        self.tracking.device(slot.number(), device);
        self.devices.lock().put(slot, device);
    }

    /// Adds the positions of one frame or request to the metrics.
    pub fn count(&self, counts: PingCounts) {
        self.metrics.positions_received(counts);
    }

    /// Exchanges positions with the other nodes, and keeps the index fast, until `stop`.
    pub async fn run(
        self,
        city: CityHandle,
        reader: Reader,
        long_reads: LongReads,
        stop: CancellationToken,
    ) {
        let ticks = Ticks::new(CHECK_INDEX_EVERY, city.applied_watch());
        let index = self.keep_index(long_reads, ticks);
        let gossip = Gossip::new(self.clone(), city, reader).run();
        stop.run_until_cancelled(async { tokio::join!(gossip, index) }).await;
    }

    async fn keep_index(&self, long_reads: LongReads, mut ticks: Ticks) {
        let (mut built, mut took) = (Instant::now(), Duration::ZERO);
        let mut have_moved = false;
        loop {
            ticks.next(have_moved || self.couriers.strays() > 0).await;
            if !self.couriers.is_rebuild_due(built.elapsed(), took) {
                continue;
            }
            let (couriers, began) = (Arc::clone(&self.couriers), Instant::now());
            // Takes tens of milliseconds for a large city.
            let rebuild = move || {
                couriers.forget_after(clock::now().plus_ms(TIME_AHEAD_MS));
                couriers.rebuild()
            };
            let Some(report) = long_reads.block(rebuild).await else { return };
            (built, took) = (Instant::now(), began.elapsed());
            have_moved = report.strays_before > 0;
            self.metrics.position_index_built(took, report.strays_before);
        }
    }
}
