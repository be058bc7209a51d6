//! Compares the fast searches with Dijkstra's plain search.
//!
//! The plain search goes from arc to arc and reads the banned turns from the map. So it uses
//! neither the hierarchy nor the nodes of the graph.

use crate::hierarchy::{CLOSED, Side, WeightsToGoal};
use crate::network::Network;
use crate::times::TravelTimes;
use crate::weights::Weights;
use domain::courier::Vehicle;
use std::cmp::Reverse;
use std::collections::{BTreeSet, BinaryHeap};

/// Result of a comparison with Dijkstra's search.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Comparison {
    /// Number of trips that were compared.
    pub compared: usize,
    /// Number of trips for which the fast search and Dijkstra's give different times. More than 0
    /// means a defect.
    pub different: usize,
}

impl TravelTimes {
    /// Compares the times from `starts` roads, spread over the map, to the ends of all roads with
    /// those of Dijkstra's search. Without a map nothing is compared.
    pub fn compare_with_dijkstra(&self, vehicle: Vehicle, starts: usize) -> Comparison {
        let mut comparison = Comparison::default();
        let Some(roads) = &self.0 else { return comparison };
        let (network, by) = (&*roads.network, roads.weights(vehicle));
        let Network { map, graph, hierarchy, .. } = network;
        let open: Vec<u32> = map.arcs().filter(|arc| map.is_open(*arc, vehicle)).collect();
        let every = open.len().div_ceil(starts.max(1)).max(1);
        let at_end = |arc: u32| [(graph.arrival[arc as usize], 0)];
        let rows: Vec<_> = (open.iter().step_by(every))
            .map(|arc| {
                let label = hierarchy.label(&by.shortcuts, Side::Start, &at_end(*arc));
                (*arc, label, dijkstra(network, by, *arc, |_, _| 0))
            })
            .collect();
        for (number, arc) in open.iter().enumerate() {
            let entrances = graph.entrances(map, *arc, vehicle);
            let nodes: Vec<_> = entrances.map(|node| (node, by.arcs[*arc as usize])).collect();
            let goal = hierarchy.label(&by.shortcuts, Side::Goal, &nodes);
            // Routes and tables use two further methods. A sample of the goals checks these too.
            let is_sample = number.is_multiple_of(every);
            let mut rest = is_sample.then(|| WeightsToGoal::new(hierarchy, &by.shortcuts, &goal));
            for (from, start, plain) in rows.iter().filter(|(from, ..)| from != arc) {
                let plain = plain[*arc as usize].min(u64::from(CLOSED)) as u32;
                let others_agree = rest.as_mut().is_none_or(|rest| {
                    rest.at(graph.arrival[*from as usize]) == plain
                        && hierarchy.row(start, [&goal].into_iter()) == [plain]
                });
                comparison.compared += 1;
                comparison.different +=
                    usize::from(start.weight_to(&goal) != plain || !others_agree);
            }
        }
        comparison
    }
}

/// Computes by Dijkstra's algorithm the lowest cost (weight) from the end of one directed road
/// piece (arc) to the end of every other. `turn` gives the extra cost of each turn.
pub(crate) fn dijkstra(
    network: &Network,
    by: &Weights,
    start: u32,
    turn: impl Fn(u32, u32) -> u32,
) -> Vec<u64> {
    let map = &network.map;
    let bans = map.bans.iter().filter(|ban| ban.vehicles.has(by.vehicle));
    let bans: BTreeSet<_> = bans.map(|ban| (ban.from, ban.to)).collect();
    let mut best = vec![u64::MAX; by.arcs.len()];
    let mut queue = BinaryHeap::from([Reverse((0, start))]);
    while let Some(Reverse((weight, arc))) = queue.pop() {
        if best[arc as usize] != u64::MAX {
            continue;
        }
        best[arc as usize] = weight;
        for next in network.graph.exits.of(map.head(arc)).iter().copied() {
            if map.is_open(next, by.vehicle) && !bans.contains(&(arc, next)) {
                let step = u64::from(turn(arc, next)) + u64::from(by.arcs[next as usize]);
                queue.push(Reverse((weight + step, next)));
            }
        }
    }
    best
}
