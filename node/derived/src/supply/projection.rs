//! Gives each waiting delivery to the courier for whom it costs least.

use super::lane::Gap;
use super::{Lane, Load, NOBODY_MS, Presence};
use crate::place_tree::PlaceTree;
use domain::ids::OrderId;
use std::collections::HashMap;
use std::sync::Arc;

/// Most couriers around a restaurant whose vehicle is checked for one delivery.
const CHECKED: usize = 512;
/// Most couriers whose lanes are compared for one delivery.
const COMPARED: usize = 48;
/// Number of free couriers at which more distant ones are no longer compared.
const ENOUGH_FREE: usize = 8;
/// Most couriers without a position who are checked for one delivery.
const UNPLACED: usize = 16;
/// Number of times that each order is moved to a better place.
const PASSES: usize = 2;

/// Lanes of all couriers.
#[derive(Clone, Debug, Default)]
pub(crate) struct Projection {
    lanes: Vec<Lane>,
    /// Numbers of the lanes by their start.
    by_place: Arc<PlaceTree<usize>>,
    /// Numbers of the lanes without a start.
    unplaced: Vec<usize>,
    lane_of: HashMap<OrderId, usize>,
}

/// Courier who will probably bring a delivery.
#[derive(Debug)]
pub(crate) struct Placement {
    /// Copy of the courier's lane, with the delivery in it.
    pub lane: Lane,
    /// Number of other couriers who fit and have nothing to do when the food is ready.
    pub spare: usize,
    /// Longest way to a door that a courier around the restaurant takes.
    pub range_m: u32,
}

impl Projection {
    /// Creates the projection without waiting deliveries. Absent couriers count only if no other
    /// works soon: they still tell how long the queue is.
    pub(crate) fn new(mut lanes: Vec<Lane>) -> Self {
        let works_soon = |lane: &Lane| match lane.presence {
            Presence::OnShift => true,
            Presence::Coming => lane.free_at - lane.now <= NOBODY_MS,
            Presence::Absent => false,
        };
        if lanes.iter().any(works_soon) {
            lanes.retain(|lane| lane.presence != Presence::Absent);
        }
        let (mut placed, mut unplaced, mut lane_of) = (Vec::new(), Vec::new(), HashMap::new());
        for (number, lane) in lanes.iter().enumerate() {
            match lane.place {
                Some(place) => placed.push((place.metres, number)),
                None => unplaced.push(number),
            }
            lane_of.extend(lane.legs.iter().filter_map(|leg| Some((leg.0.order_id?, number))));
        }
        unplaced.sort_by(|one, other| lanes[*one].free_at.total_cmp(&lanes[*other].free_at));
        unplaced.truncate(UNPLACED);
        Self { lanes, by_place: Arc::new(PlaceTree::new(placed)), unplaced, lane_of }
    }

    /// Adds an order, unless it is there already or no courier can bring it.
    pub(crate) fn add(&mut self, load: &Arc<Load>) {
        let Some(id) = load.order_id.filter(|id| !self.lane_of.contains_key(id)) else { return };
        if let Some((number, gap)) = self.cheapest(load, &self.candidates(load))
            && !self.lanes[number].is_full()
        {
            gap.fill(&mut self.lanes[number].legs, Arc::clone(load));
            self.lane_of.insert(id, number);
        }
    }

    /// Moves each of these orders to the place that is cheapest now that all have been added.
    pub(crate) fn improve(&mut self, loads: &[Arc<Load>]) {
        let passes = if loads.len() > 1 { PASSES } else { 0 };
        for load in std::iter::repeat_n(loads, passes).flatten() {
            if let Some(number) = load.order_id.and_then(|id| self.lane_of.remove(&id)) {
                self.lanes[number].remove(load.order_id);
            }
            self.add(load);
        }
    }

    /// Finds the courier of an order, whether it was added or not. `None` if nobody can bring it.
    pub(crate) fn place(&self, load: &Arc<Load>) -> Option<Placement> {
        let candidates = self.candidates(load);
        let known = load.order_id.and_then(|id| self.lane_of.get(&id));
        let lane = match known.filter(|number| self.lanes[**number].fits(load)) {
            Some(number) => {
                let mut lane = self.lanes[*number].clone();
                // The caller may know a newer time of the food.
                let own = lane.legs.iter_mut().find(|leg| leg.0.order_id == load.order_id)?;
                own.0 = Arc::clone(load);
                lane
            }
            None => {
                let (number, gap) = self.cheapest(load, &candidates)?;
                let mut lane = self.lanes[number].clone();
                gap.fill(&mut lane.legs, Arc::clone(load));
                lane
            }
        };
        let all = candidates.iter().map(|number| &self.lanes[*number]);
        let range_m = all.clone().map(|it| it.limits.to_door_m).max().unwrap_or(0);
        let spare = all.filter(|it| it.courier_id != lane.courier_id && is_free(it, load)).count();
        Some(Placement { lane, spare, range_m })
    }

    fn cheapest(&self, load: &Load, candidates: &[usize]) -> Option<(usize, Gap)> {
        let is_there = |lane: &Lane| {
            lane.presence == Presence::Coming && lane.free_at <= load.ready + NOBODY_MS
        };
        let has_relief = candidates.iter().any(|it| is_there(&self.lanes[*it]));
        let counts = |it: &&usize| !has_relief || self.lanes[**it].presence != Presence::Absent;
        let priced = candidates
            .iter()
            .filter(counts)
            .filter_map(|it| Some((*it, self.lanes[*it].cheapest(load)?)));
        let (number, (_, gap)) = priced.min_by(|(_, one), (_, other)| one.0.total_cmp(&other.0))?;
        Some((number, gap))
    }

    /// Numbers of the nearest lanes that fit a delivery.
    fn candidates(&self, load: &Load) -> Vec<usize> {
        let near =
            self.by_place.nearest_first(load.pickup.metres, f32::MAX).map(|(_, group)| group);
        let (mut found, mut checked, mut free) = (Vec::new(), 0, 0);
        for group in near.chain([&self.unplaced[..]]) {
            for number in group.iter().filter(|number| self.lanes[**number].fits(load)) {
                let is_free = is_free(&self.lanes[*number], load);
                free += usize::from(is_free);
                if is_free || found.len() < COMPARED {
                    found.push(*number);
                }
            }
            checked += group.len();
            if free >= ENOUGH_FREE || checked >= CHECKED {
                break;
            }
        }
        found
    }
}

fn is_free(lane: &Lane, load: &Load) -> bool {
    let soon = load.ready.max(lane.now + load.durations.turn_ms);
    lane.legs.is_empty() && lane.free_at <= soon
}
