//! A node that is the only member of its city has nobody to watch, so its timers rest.

use crate::city::{CityHandle, Node};
use openraft::async_runtime::WatchReceiver;
use std::time::Duration;
use tokio::time::Interval;

/// Seconds between the regular checks of a node that is alone.
const LOOK_S: u64 = 3;

impl Node {
    /// Returns true if this node is the only member, even counting learners and a change that is
    /// not committed yet.
    pub(crate) fn is_alone(&self) -> bool {
        let stored = self.membership();
        stored.membership().nodes().map(|(id, _)| *id).eq([self.settings.node_id])
    }

    /// Waits until this node is not alone, or has stopped.
    pub(crate) async fn rest_while_alone(&self) {
        let mut metrics = self.raft.server_metrics();
        while self.is_alone() && metrics.changed().await.is_ok() {}
    }

    /// Waits for the next regular check. A node that is alone makes them less often, and together.
    pub(crate) async fn next_look(&self, ticks: &mut Interval) {
        ticks.tick().await;
        if self.is_alone() {
            let began = self.condition.began;
            let looks = began.elapsed().as_secs() / LOOK_S + 1;
            ticks.reset_at(began + Duration::from_secs(looks * LOOK_S));
        }
    }

    /// Turns heartbeats off while this node is alone, and on again for the first other member.
    pub(crate) fn switch_heartbeats(&self) {
        let (switches, is_needed) = (self.raft.runtime_config(), !self.is_alone());
        if switches.is_tick_enabled() != is_needed {
            switches.tick(is_needed);
        }
    }
}

impl CityHandle {
    /// Returns true if this node is the only member of its city.
    pub fn is_alone(&self) -> bool {
        self.node.is_alone()
    }
}
