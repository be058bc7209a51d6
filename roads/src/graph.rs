//! The road graph on which tables of travel times are computed. It is the same for all vehicles.
//!
//! Each junction is a node. An arc (a piece of road in one direction) after which some turn is
//! banned ends in a node of its own, so that each of its turns can have a different weight for each
//! vehicle.

use crate::map::RoadMap;
use domain::courier::Vehicle;

/// Lists of numbers, one list for each index.
#[derive(Clone, Debug)]
pub(crate) struct Groups {
    /// Start of each list in `members`, and the end of the last.
    pub starts: Vec<u32>,
    pub members: Vec<u32>,
}

impl Groups {
    /// Builds `count` lists. Each pair names the index of a list and a number to put into that
    /// list.
    pub(crate) fn new(count: usize, pairs: impl Iterator<Item = (u32, u32)> + Clone) -> Self {
        let mut starts = vec![0_u32; count + 1];
        pairs.clone().for_each(|(index, _)| starts[index as usize + 1] += 1);
        (0..count).for_each(|index| starts[index + 1] += starts[index]);
        let (mut next, mut members) = (starts.clone(), vec![0; starts[count] as usize]);
        for (index, member) in pairs {
            members[next[index as usize] as usize] = member;
            next[index as usize] += 1;
        }
        Self { starts, members }
    }

    pub(crate) fn of(&self, index: u32) -> &[u32] {
        let index = index as usize;
        &self.members[self.starts[index] as usize..self.starts[index + 1] as usize]
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Graph {
    /// Arcs that leave each junction, including closed ones.
    pub exits: Groups,
    /// Node in which each arc ends.
    pub arrival: Vec<u32>,
    /// Directed road pieces (arcs) that end in a graph node of their own, because a turn after them
    /// is banned. These nodes are numbered after the junctions.
    split: Vec<u32>,
    /// Arcs that leave each node.
    pub edges: Groups,
}

impl Graph {
    pub(crate) fn of(map: &RoadMap) -> Self {
        let (exits, split) = (Self::exits_of(map), split_arcs(map));
        let mut arrival: Vec<u32> = map.arcs().map(|arc| map.head(arc)).collect();
        let junctions = map.junctions.len() as u32;
        (junctions..).zip(&split).for_each(|(node, arc)| arrival[*arc as usize] = node);
        let of_nodes = (0..junctions).chain(split.iter().map(|arc| map.head(*arc)));
        let edges = (0..).zip(of_nodes);
        let edges = edges.flat_map(|(node, at)| exits.of(at).iter().map(move |arc| (node, *arc)));
        let edges = Groups::new(map.junctions.len() + split.len(), edges);
        Self { exits, arrival, split, edges }
    }

    pub(crate) fn exits_of(map: &RoadMap) -> Groups {
        Groups::new(map.junctions.len(), map.arcs().map(|arc| (map.tail(arc), arc)))
    }

    pub(crate) fn node_count_of(map: &RoadMap) -> usize {
        map.junctions.len() + split_arcs(map).len()
    }

    pub(crate) fn node_count(&self) -> usize {
        self.edges.starts.len() - 1
    }

    /// All edges, each as its node and the arc that leaves it.
    pub(crate) fn all_edges(&self) -> impl Iterator<Item = (u32, u32)> + Clone + '_ {
        let nodes = 0..self.node_count() as u32;
        nodes.flat_map(|node| self.edges.of(node).iter().map(move |arc| (node, *arc)))
    }

    /// Returns the directed road piece (arc) for which this graph node was added because of a
    /// banned turn. `None` if the node is an ordinary junction.
    fn split_arc(&self, node: u32) -> Option<u32> {
        let junctions = self.node_count() - self.split.len();
        (node as usize).checked_sub(junctions).map(|index| self.split[index])
    }

    pub(crate) fn junction(&self, map: &RoadMap, node: u32) -> u32 {
        self.split_arc(node).map_or(node, |arc| map.head(arc))
    }

    /// Whether a vehicle may leave a node by an arc.
    pub(crate) fn may_leave(&self, map: &RoadMap, node: u32, arc: u32, vehicle: Vehicle) -> bool {
        let is_banned = |from| {
            let bans =
                &map.bans[map.bans.partition_point(|ban| (ban.from, ban.to) < (from, arc))..];
            let mut bans = bans.iter().take_while(|ban| (ban.from, ban.to) == (from, arc));
            bans.any(|ban| ban.vehicles.has(vehicle))
        };
        map.is_open(arc, vehicle) && !self.split_arc(node).is_some_and(is_banned)
    }

    /// Arcs that a vehicle may take at the end of an arc.
    pub(crate) fn onward<'a>(
        &'a self,
        map: &'a RoadMap,
        arc: u32,
        vehicle: Vehicle,
    ) -> impl Iterator<Item = u32> + 'a {
        let node = self.arrival[arc as usize];
        let arcs = self.edges.of(node).iter().copied();
        arcs.filter(move |next| self.may_leave(map, node, *next, vehicle))
    }

    /// Nodes from which a vehicle may enter an arc. Some may be listed twice.
    pub(crate) fn entrances<'a>(
        &'a self,
        map: &'a RoadMap,
        arc: u32,
        vehicle: Vehicle,
    ) -> impl Iterator<Item = u32> + 'a {
        let arriving = self.exits.of(map.tail(arc)).iter().map(|exit| exit ^ 1);
        let nodes = arriving.map(|arriving| self.arrival[arriving as usize]);
        nodes.filter(move |node| self.may_leave(map, *node, arc, vehicle))
    }

    /// Whether each arc belongs to the longest set of roads in which a vehicle gets from everywhere
    /// to everywhere. The rest is cut off by the border of the extract or by mistakes in it.
    pub(crate) fn connected_arcs(&self, map: &RoadMap, vehicle: Vehicle) -> Vec<bool> {
        let open = self.all_edges().filter(|(node, arc)| self.may_leave(map, *node, *arc, vehicle));
        let open: Vec<(u32, u32)> = open.collect();
        let pairs = open.iter().map(|(node, arc)| (*node, self.arrival[*arc as usize]));
        let part = strong_parts(self.node_count(), pairs);
        let part_of = |(node, arc): (u32, u32)| {
            let own = part[node as usize];
            (own == part[self.arrival[arc as usize] as usize]).then_some((own as usize, arc))
        };
        let inner = || open.iter().copied().filter_map(part_of);
        let mut metres = vec![0.0; self.node_count()];
        inner().for_each(|(part, arc)| metres[part] += f64::from(map.link(arc).length_m));
        let longest = (0..metres.len()).max_by(|a, b| metres[*a].total_cmp(&metres[*b]));
        let mut connected = vec![false; self.arrival.len()];
        for (_, arc) in inner().filter(|(part, _)| Some(*part) == longest) {
            connected[arc as usize] = true;
        }
        connected
    }
}

fn split_arcs(map: &RoadMap) -> Vec<u32> {
    let mut arcs: Vec<u32> = map.bans.iter().map(|ban| ban.from).collect();
    arcs.dedup();
    arcs
}

/// Finds the strongly connected parts by Kosaraju's method. Returns for each node one node that
/// stands for its part.
fn strong_parts(count: usize, edges: impl Iterator<Item = (u32, u32)> + Clone) -> Vec<u32> {
    const NONE: u32 = u32::MAX;
    let backwards = Groups::new(count, edges.clone().map(|(from, to)| (to, from)));
    let forwards = Groups::new(count, edges);
    let (mut is_visited, mut finished) = (vec![false; count], Vec::with_capacity(count));
    for root in 0..count as u32 {
        if std::mem::replace(&mut is_visited[root as usize], true) {
            continue;
        }
        let mut path = vec![(root, forwards.of(root).iter())];
        while let Some((node, rest)) = path.last_mut() {
            match rest.find(|next| !is_visited[**next as usize]) {
                Some(next) => {
                    is_visited[*next as usize] = true;
                    path.push((*next, forwards.of(*next).iter()));
                }
                None => {
                    finished.push(*node);
                    path.pop();
                }
            }
        }
    }
    let (mut part, mut open) = (vec![NONE; count], Vec::new());
    for root in finished.into_iter().rev() {
        open.push(root);
        while let Some(node) = open.pop() {
            if part[node as usize] == NONE {
                part[node as usize] = root;
                open.extend(backwards.of(node));
            }
        }
    }
    part
}
