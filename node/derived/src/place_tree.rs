//! Tree of things with a place. A reader visits the nearest ones first and stops when it has
//! enough. So its work depends on the page, and hardly on the city's size.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// Maximum number of items in a leaf.
const LEAF: usize = 12;
/// Distance that is subtracted from each measured one, in metres. Places may be rounded.
const SLACK_M: f32 = 1.0;

/// Items in a k-d tree. It never changes after it was built.
#[derive(Debug)]
pub(crate) struct PlaceTree<T> {
    /// All items. Those below one branch are next to each other.
    items: Vec<T>,
    /// All branches, the root first. The two halves of a branch are next to each other.
    branches: Vec<Branch>,
}

/// Rectangle around some items.
#[derive(Clone, Copy, Debug)]
struct Branch {
    low: [f32; 2],
    high: [f32; 2],
    start: u32,
    end: u32,
    /// Position of the first half among all branches. 0 for a leaf.
    halves: u32,
}

/// Item with its place in metres east and north.
type Placed<T> = ([f32; 2], T);

impl Branch {
    fn around<T>(all: &[Placed<T>], start: usize, end: usize) -> Self {
        let (mut low, mut high) = ([f32::MAX; 2], [f32::MIN; 2]);
        for (place, _) in &all[start..end] {
            low = [low[0].min(place[0]), low[1].min(place[1])];
            high = [high[0].max(place[0]), high[1].max(place[1])];
        }
        Self { low, high, start: start as u32, end: end as u32, halves: 0 }
    }

    fn distance_m(&self, from: [f32; 2]) -> f32 {
        let gap = |axis: usize| (self.low[axis] - from[axis]).max(from[axis] - self.high[axis]);
        let (east, north) = (gap(0).max(0.0), gap(1).max(0.0));
        ((east * east + north * north).sqrt() - SLACK_M).max(0.0)
    }
}

impl<T> Default for PlaceTree<T> {
    fn default() -> Self {
        Self { items: Vec::new(), branches: Vec::new() }
    }
}

impl<T> PlaceTree<T> {
    /// Builds the tree.
    pub(crate) fn new(mut all: Vec<Placed<T>>) -> Self {
        if all.is_empty() {
            return Self::default();
        }
        let (mut branches, mut next) = (vec![Branch::around(&all, 0, all.len())], 0);
        while let Some(&Branch { low, high, start, end, .. }) = branches.get(next) {
            let (start, end) = (start as usize, end as usize);
            if end - start > LEAF {
                let axis = usize::from(high[1] - low[1] > high[0] - low[0]);
                let half = (end - start) / 2;
                all[start..end]
                    .select_nth_unstable_by(half, |a, b| a.0[axis].total_cmp(&b.0[axis]));
                branches[next].halves = branches.len() as u32;
                branches.push(Branch::around(&all, start, start + half));
                branches.push(Branch::around(&all, start + half, end));
            }
            next += 1;
        }
        let mut items: Vec<T> = all.into_iter().map(|(_, item)| item).collect();
        items.shrink_to_fit();
        branches.shrink_to_fit();
        Self { items, branches }
    }

    /// Returns small groups of items with their least distance in metres, the nearest first. Groups
    /// beyond `within_m` are left out.
    pub(crate) fn nearest_first(
        &self,
        from: [f32; 2],
        within_m: f32,
    ) -> impl Iterator<Item = (f32, &[T])> {
        let queued = move |position: u32| {
            let distance_m = self.branches.get(position as usize)?.distance_m(from);
            // Distances are never negative, so their bits sort as they do.
            (distance_m <= within_m).then_some(Reverse((distance_m.to_bits(), position)))
        };
        let mut queue = BinaryHeap::with_capacity(64);
        queue.extend(queued(0));
        std::iter::from_fn(move || {
            loop {
                let Reverse((distance_m, branch)) = queue.pop()?;
                let Branch { start, end, halves, .. } = self.branches[branch as usize];
                if halves == 0 {
                    let group = &self.items[start as usize..end as usize];
                    return Some((f32::from_bits(distance_m), group));
                }
                queue.extend([halves, halves + 1].into_iter().filter_map(queued));
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn each_item_within_reach_comes_once_and_is_not_nearer_than_its_group(
            all in prop::collection::vec([-900_i16..900, -900_i16..900], 0..200),
            from in [-1_000_f32..1_000.0, -1_000_f32..1_000.0],
            within_m in 0_f32..3_000.0,
        ) {
            let placed = Vec::from_iter(all.iter().map(|at| at.map(f32::from)).zip(0_usize..));
            let own = |n: usize| (placed[n].0[0] - from[0]).hypot(placed[n].0[1] - from[1]);
            let tree = PlaceTree::new(placed.clone());
            let (mut visited, mut before) = (vec![0; all.len()], 0.0);
            for (least_m, group) in tree.nearest_first(from, within_m) {
                prop_assert!(least_m >= before);
                before = least_m;
                for n in group {
                    visited[*n] += 1;
                    prop_assert!(own(*n) >= least_m);
                }
            }
            for (n, visits) in visited.into_iter().enumerate() {
                prop_assert!(visits == 1 || (visits == 0 && own(n) > within_m));
            }
        }
    }
}
