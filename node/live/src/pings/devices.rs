//! States of the devices that report to this node, kept to tell the other nodes. A state changes
//! rarely, so it is repeated in case its message was lost.

use super::DeviceState;
use domain::ids::CourierId;
use geo_index::CourierSlot;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// Newest state of each courier's device, by the number of the courier's slot.
#[derive(Debug, Default)]
pub(super) struct Devices {
    states: BTreeMap<usize, (CourierId, DeviceState)>,
    /// Slots whose state has changed since the last message to the other nodes.
    unsent: BTreeSet<usize>,
}

impl Devices {
    pub(super) fn put(&mut self, slot: CourierSlot, device: DeviceState) {
        let (number, state) = (slot.number() as usize, (slot.courier(), device));
        if self.states.insert(number, state) != Some(state) {
            self.unsent.insert(number);
        }
    }

    /// Returns the states to send now: the changed ones, and those in the slots `repeated`. A state
    /// is forgotten instead of repeated if its courier no longer reports to this node.
    pub(super) fn due(
        &mut self,
        repeated: Range<usize>,
        reports_here: impl Fn(usize) -> bool,
    ) -> Vec<(CourierId, DeviceState)> {
        let mut due = std::mem::take(&mut self.unsent);
        let repeated: Vec<usize> = self.states.range(repeated).map(|(slot, _)| *slot).collect();
        for slot in repeated {
            if due.contains(&slot) || reports_here(slot) {
                due.insert(slot);
            } else {
                self.states.remove(&slot);
            }
        }
        due.iter().filter_map(|slot| self.states.get(slot).copied()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::position::Position;
    use geo_index::{Area, Couriers};

    #[test]
    fn state_of_a_device_is_sent_when_it_changes_and_repeated_while_its_courier_reports_here() {
        let area = Area::around(Position { lat_e7: 0, lng_e7: 0 }, 1e3).unwrap();
        let (courier, mut devices) = (CourierId([1; 16]), Devices::default());
        let slot = Couriers::new(area).slot(courier).unwrap();
        for mock_location in [true, false] {
            let state = DeviceState { mock_location, accuracy_m: None, tracker_at: None };
            devices.put(slot, state);
            assert_eq!(devices.due(0..0, |_| true), [(courier, state)]);
            devices.put(slot, state);
            assert_eq!(devices.due(0..0, |_| true), [], "unchanged");
            assert_eq!(devices.due(0..1, |_| true), [(courier, state)]);
        }
        assert_eq!(devices.due(0..1, |_| false), []);
        assert_eq!(devices.due(0..1, |_| true), [], "forgotten");
    }
}
