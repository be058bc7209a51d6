//! Fast searches with a customizable contraction hierarchy. The only module that uses `cch`.
//!
//! `cch` ranks the nodes and adds shortcuts, so that every best path first rises in rank and then
//! falls. The few hundred nodes above a place, each with its weight from or to that place, are the
//! place's [`Label`]. The weight of a trip is the least sum over the nodes in both labels.
//!
//! The searches of `cch` itself begin at a single node and allocate for the whole graph. A place
//! lies between nodes and is asked for many times, so labels are computed here.

use crate::geometry::Plane;
use crate::graph::Graph;
use crate::map::RoadMap;
use std::cell::RefCell;
use std::cmp::Ordering;

/// Cost (weight) that marks a road as closed in one direction, or a trip as impossible.
pub(crate) const CLOSED: u32 = cch::INF_WEIGHT;
/// Marker for a missing value: the parent of a graph node that has none, or the weight of one that
/// a search has not reached.
const NONE: u32 = u32::MAX;

thread_local! {
    /// Reusable buffer of the searches, with a weight for each graph node. All weights are [`NONE`]
    /// between two uses.
    static SCRATCH: RefCell<Vec<u32>> = const { RefCell::new(Vec::new()) };
}

/// Orders the graph's nodes by importance for the contraction hierarchy. This takes most of the
/// time of an import.
pub(crate) fn order(map: &RoadMap, graph: &Graph) -> Vec<u32> {
    let plane = Plane::around(map.points[0]);
    let place = |node| {
        let junction = &map.junctions[graph.junction(map, node) as usize];
        let (east, north) = plane.metres(junction.position);
        (east as f32, north as f32)
    };
    let count = graph.node_count() as u32;
    let (east, north): (Vec<f32>, Vec<f32>) = (0..count).map(place).unzip();
    let edges = graph.all_edges().map(|(node, arc)| (node, graph.arrival[arc as usize]));
    let (tails, heads): (Vec<u32>, Vec<u32>) = edges.unzip();
    cch::inertial_order(count, &tails, &heads, &north, &east)
}

#[derive(Debug)]
pub(crate) struct Hierarchy(cch::Cch);

/// Costs (weights) of the contraction hierarchy's shortcut edges for one kind of vehicle.
#[derive(Debug)]
pub(crate) struct Shortcuts(cch::Metric);

/// The graph nodes that a search from a place reaches by going up the contraction hierarchy: their
/// ranks in rising order, each with the cost (weight) from or to the place.
#[derive(Clone, Debug)]
pub(crate) struct Label(Vec<(u32, u32)>);

/// Says whether a place is the start or the goal of a trip.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Side {
    Start,
    Goal,
}

impl Hierarchy {
    pub(crate) fn new(graph: &Graph, order: &[u32]) -> Self {
        let head = graph.edges.members.iter().map(|arc| graph.arrival[*arc as usize]).collect();
        let first_out = graph.edges.starts.clone();
        let weight = vec![0; graph.edges.members.len()];
        Self(cch::Cch::build(&cch::graph::Graph { first_out, head, weight }, order))
    }

    /// Computes the shortcuts from a weight for each of [`Graph::all_edges`].
    pub(crate) fn shortcuts(&self, weights: &[u32]) -> Shortcuts {
        Shortcuts(self.0.customize(weights))
    }

    /// Neighbours of a graph node that have a higher rank in the hierarchy, each with the weight of
    /// its shortcut.
    fn above<'a>(&'a self, rank: u32, weights: &'a [u32]) -> impl Iterator<Item = (usize, u32)> {
        let starts = &self.0.up_first_out;
        let range = starts[rank as usize] as usize..starts[rank as usize + 1] as usize;
        let heads = self.0.up_head[range.clone()].iter();
        heads.zip(&weights[range]).map(|(head, weight)| (*head as usize, *weight))
    }

    fn with_scratch<T>(&self, work: impl FnOnce(&mut [u32]) -> T) -> T {
        // Taken out, so that a panic cannot leave old weights behind.
        let mut scratch = SCRATCH.take();
        scratch.resize(scratch.len().max(self.0.node_count()), NONE);
        let result = work(&mut scratch);
        SCRATCH.set(scratch);
        result
    }

    /// Searches up the hierarchy from the graph nodes nearest to a place, each given with its
    /// weight. Returns all reached nodes with their weights (the place's label).
    pub(crate) fn label(&self, shortcuts: &Shortcuts, side: Side, nodes: &[(u32, u32)]) -> Label {
        let weights = match side {
            Side::Start => &shortcuts.0.forward,
            Side::Goal => &shortcuts.0.backward,
        };
        self.with_scratch(|best| {
            let mut ranks = Vec::new();
            for (node, weight) in nodes {
                let own = self.0.rank[*node as usize];
                let mut rank = own;
                while rank != NONE && best[rank as usize] == NONE {
                    best[rank as usize] = CLOSED;
                    ranks.push(rank);
                    rank = self.0.elimination_tree_parent[rank as usize];
                }
                best[own as usize] = best[own as usize].min(*weight);
            }
            ranks.sort_unstable();
            let mut label = Vec::with_capacity(ranks.len());
            for rank in ranks {
                let here = std::mem::replace(&mut best[rank as usize], NONE);
                if here < CLOSED {
                    label.push((rank, here));
                    for (head, weight) in self.above(rank, weights) {
                        best[head] = best[head].min(here + weight);
                    }
                }
            }
            Label(label)
        })
    }

    /// Costs (weights) of the best trips from one place to many. Faster than [`Label::weight_to`]
    /// for each.
    pub(crate) fn row<'a>(&self, from: &Label, to: impl Iterator<Item = &'a Label>) -> Vec<u32> {
        self.with_scratch(|best| {
            from.0.iter().for_each(|(rank, weight)| best[*rank as usize] = *weight);
            let least = |goal: &Label| {
                let sums = goal.0.iter().map(|(rank, it)| best[*rank as usize].saturating_add(*it));
                sums.fold(CLOSED, u32::min)
            };
            let row = to.map(least).collect();
            from.0.iter().for_each(|(rank, _)| best[*rank as usize] = NONE);
            row
        })
    }
}

impl Label {
    /// Weight of the best trip from this start to a goal.
    pub(crate) fn weight_to(&self, goal: &Self) -> u32 {
        let (mut ours, mut theirs, mut least) = (&self.0[..], &goal.0[..], CLOSED);
        while let ([our_rest @ .., our], [their_rest @ .., their]) = (ours, theirs) {
            match our.0.cmp(&their.0) {
                Ordering::Equal => {
                    least = least.min(our.1 + their.1);
                    (ours, theirs) = (our_rest, their_rest);
                }
                Ordering::Greater => ours = our_rest,
                Ordering::Less => theirs = their_rest,
            }
        }
        least
    }
}

/// Weights from any node to one goal, each computed when it is first needed.
pub(crate) struct WeightsToGoal<'a> {
    hierarchy: &'a Hierarchy,
    shortcuts: &'a Shortcuts,
    goal: &'a Label,
    known: Vec<u32>,
    waiting: Vec<u32>,
}

impl<'a> WeightsToGoal<'a> {
    pub(crate) fn new(hierarchy: &'a Hierarchy, shortcuts: &'a Shortcuts, goal: &'a Label) -> Self {
        let known = vec![NONE; hierarchy.0.node_count()];
        Self { hierarchy, shortcuts, goal, known, waiting: Vec::new() }
    }

    pub(crate) fn at(&mut self, node: u32) -> u32 {
        let own = self.hierarchy.0.rank[node as usize];
        let mut rank = own;
        while rank != NONE && self.known[rank as usize] == NONE {
            self.waiting.push(rank);
            rank = self.hierarchy.0.elimination_tree_parent[rank as usize];
        }
        while let Some(rank) = self.waiting.pop() {
            let found = self.goal.0.binary_search_by_key(&rank, |(rank, _)| *rank);
            let falling = found.map_or(CLOSED, |index| self.goal.0[index].1);
            let above = self.hierarchy.above(rank, &self.shortcuts.0.forward);
            let rising = above.map(|(head, weight)| self.known[head] + weight);
            self.known[rank as usize] = rising.fold(falling, u32::min);
        }
        self.known[own as usize]
    }
}
