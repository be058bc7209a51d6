//! A tree of all positions at one moment, and the couriers who have moved away since.

use super::slot_set::SlotSet;
use crate::area::plane_distance;
use rstar::{RTree, primitives::GeomWithData};
use std::sync::atomic::{AtomicUsize, Ordering};

/// Maximum distance in metres between a courier's current position and the position stored in the
/// R-tree. A courier who is farther away is searched separately.
pub const SNAPSHOT_DRIFT_M: f32 = 60.0;

#[derive(Debug)]
pub(super) struct Snapshot {
    tree: RTree<GeomWithData<[f32; 2], u32>>,
    /// Position that the R-tree stores for each courier, by slot number.
    places: Vec<Option<[f32; 2]>>,
    /// Couriers who moved too far from their position stored in the R-tree. They stay in this set
    /// until the next tree is built, even if they return.
    strays: SlotSet,
    /// Number of couriers who moved too far from their position in the R-tree.
    strays_len: AtomicUsize,
}

impl Snapshot {
    pub(super) fn build(places: Vec<Option<[f32; 2]>>) -> Self {
        let points = (0..).zip(&places);
        let points = points.filter_map(|(cid, place)| Some(GeomWithData::new((*place)?, cid)));
        Self {
            tree: RTree::bulk_load(points.collect()),
            places,
            strays: SlotSet::new(),
            strays_len: AtomicUsize::new(0),
        }
    }

    /// Number of couriers in the tree.
    pub(super) fn len(&self) -> usize {
        self.tree.size()
    }

    /// Adds a courier to the set of those who moved away, if this position is too far from the one
    /// stored in the R-tree. The caller holds the lock of the courier's slot.
    pub(super) fn note(&self, cid: u32, metres: [f32; 2]) {
        let believed = self.places.get(cid as usize).copied().flatten();
        if believed.is_some_and(|place| plane_distance(place, metres) <= SNAPSHOT_DRIFT_M) {
            return;
        }
        if self.strays.insert(cid) {
            self.strays_len.fetch_add(1, Ordering::Relaxed);
        }
    }

    /// Lists the couriers who moved away, by ascending slot number. `slots` is the number of slots
    /// in use.
    pub(super) fn strays(&self, slots: usize) -> impl Iterator<Item = u32> {
        self.strays.iter(if self.strays_len() == 0 { 0 } else { slots })
    }

    pub(super) fn strays_len(&self) -> usize {
        self.strays_len.load(Ordering::Relaxed)
    }

    /// Lists all couriers in the R-tree, nearest first, with the distance in metres to the position
    /// that the tree stores.
    pub(super) fn nearest(&self, origin: [f32; 2]) -> impl Iterator<Item = (u32, f32)> {
        let nearest = self.tree.nearest_neighbor_iter_with_distance_2(origin);
        nearest.map(|(point, distance_2)| (point.data, distance_2.sqrt()))
    }
}
