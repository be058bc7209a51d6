//! Enumerates all states of the six directed links between three nodes. There are 64 states. They
//! form 16 classes up to renaming of the nodes, or 36 if the position of the leader counts.
//!
//! Links are named by position instead of node id, where position 0 is the leader when the cut
//! begins. A script therefore covers all positions of the leader without transferring the
//! leadership first.

use std::collections::BTreeSet;

/// Number of nodes whose links are enumerated.
pub(super) const PLACES: usize = 3;
/// Index that stands for the leader in a link between two nodes.
pub(super) const LEADER: usize = 0;

/// Directed links as (from, to).
const LINKS: [(usize, usize); 6] = [(0, 1), (0, 2), (1, 0), (1, 2), (2, 0), (2, 1)];
/// All permutations of the three nodes.
const RENAMINGS: [[usize; PLACES]; 6] =
    [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]];

/// Name and example of each class of network partitions that differ only by renaming the nodes. The
/// example lists the links that work.
const CLASSES: [(&str, &[(usize, usize)]); 16] = [
    ("all links work", &LINKS),
    ("one link cut", &[(0, 2), (1, 0), (1, 2), (2, 0), (2, 1)]),
    ("one node mute", &[(0, 1), (1, 0), (0, 2), (1, 2)]),
    ("one node deaf", &[(0, 1), (1, 0), (2, 0), (2, 1)]),
    ("a bridge", &[(0, 1), (1, 0), (0, 2), (2, 0)]),
    ("a pair, a ring closed by the third", &[(0, 1), (1, 0), (0, 2), (2, 1)]),
    ("a pair, the third only hears", &[(0, 1), (1, 0), (0, 2)]),
    ("a pair, the third only speaks", &[(0, 1), (1, 0), (2, 0)]),
    ("one node isolated", &[(0, 1), (1, 0)]),
    ("one way down the line", &[(0, 1), (0, 2), (1, 2)]),
    ("a one-way ring", &[(0, 1), (1, 2), (2, 0)]),
    ("one speaks to both", &[(0, 1), (0, 2)]),
    ("a one-way chain", &[(0, 1), (1, 2)]),
    ("both speak to one", &[(0, 1), (2, 1)]),
    ("one link left", &[(0, 1)]),
    ("no link works", &[]),
];

/// Set of cut links.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct CutLinks(u8);

impl CutLinks {
    /// No link is cut.
    pub const NONE: Self = Self(0);

    /// Lists all 64 combinations of cut links between three nodes.
    pub fn all() -> impl Iterator<Item = Self> {
        (0..1 << LINKS.len()).map(Self)
    }

    /// Returns the 36 distinct patterns of cut links between a leader and two followers. Patterns
    /// that differ only by swapping the followers count as one.
    pub fn positions() -> Vec<Self> {
        let first_of_its_kind = |cuts: &Self| *cuts <= cuts.with_followers_swapped();
        Self::all().filter(first_of_its_kind).collect()
    }

    /// Creates the set in which exactly these links are cut. Links of nodes beyond the first three
    /// are ignored.
    pub fn of(links: impl IntoIterator<Item = (usize, usize)>) -> Self {
        let bit = |link| LINKS.iter().position(|known| *known == link);
        Self(links.into_iter().filter_map(bit).fold(0, |bits, bit| bits | 1 << bit))
    }

    /// Cut links as (from, to).
    pub fn links(self) -> Vec<(usize, usize)> {
        let cut = |bit: &usize| self.0 & (1 << bit) != 0;
        (0..LINKS.len()).filter(cut).map(|bit| LINKS[bit]).collect()
    }

    /// Class of this pattern of cut links up to renaming of the nodes, from 1 to 16.
    pub fn class(self) -> u8 {
        let mine = self.canonical();
        let class = CLASSES.iter().position(|(_, working)| {
            let cut = LINKS.iter().copied().filter(|link| !working.contains(link));
            Self::of(cut).canonical() == mine
        });
        let class = class.expect("the classes cover every state") + 1;
        u8::try_from(class).expect("there are sixteen")
    }

    /// Name of the symmetry class of this pattern of cut links.
    pub fn what(self) -> &'static str {
        CLASSES[usize::from(self.class()) - 1].0
    }

    /// Whether two nodes can still communicate in both directions. Without this, nothing can be
    /// acknowledged.
    pub fn quorum(self) -> bool {
        let works = |link| !self.links().contains(&link);
        LINKS.iter().any(|(a, b)| works((*a, *b)) && works((*b, *a)))
    }

    /// Returns this pattern of cut links with the two followers swapped.
    pub fn with_followers_swapped(self) -> Self {
        self.renamed(&RENAMINGS[1])
    }

    fn renamed(self, names: &[usize; PLACES]) -> Self {
        Self::of(self.links().into_iter().map(|(from, to)| (names[from], names[to])))
    }

    fn canonical(self) -> Self {
        let all: BTreeSet<_> = RENAMINGS.iter().map(|names| self.renamed(names)).collect();
        all.into_iter().next().expect("there are renamings")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;

    /// Expected number of patterns of cut links in each symmetry class: first the total, then
    /// counting patterns as one if they differ only by swapping the two followers.
    const TABLE: [(usize, usize); 16] = [
        (1, 1),
        (6, 3),
        (3, 2),
        (3, 2),
        (3, 2),
        (6, 3),
        (6, 3),
        (6, 3),
        (3, 2),
        (6, 3),
        (2, 1),
        (3, 2),
        (6, 3),
        (3, 2),
        (6, 3),
        (1, 1),
    ];

    fn count(states: impl IntoIterator<Item = CutLinks>) -> BTreeMap<u8, usize> {
        states.into_iter().fold(BTreeMap::new(), |mut counts, cuts| {
            *counts.entry(cuts.class()).or_default() += 1;
            counts
        })
    }

    #[test]
    fn three_nodes_have_64_ways_to_cut_links_16_up_to_symmetry_and_36_with_a_fixed_leader() {
        assert_eq!(CutLinks::all().count(), 64);
        assert_eq!(CutLinks::positions().len(), 36);
        let table = |column: fn(&(usize, usize)) -> usize| {
            (1..=16).zip(TABLE.iter().map(column)).collect::<BTreeMap<u8, usize>>()
        };
        assert_eq!(count(CutLinks::all()), table(|row| row.0));
        assert_eq!(count(CutLinks::positions()), table(|row| row.1));
    }

    #[test]
    fn majority_stays_connected_only_in_the_first_9_of_the_16_kinds_of_partition() {
        for cuts in CutLinks::all() {
            assert_eq!(cuts.quorum(), cuts.class() <= 9, "class {}: {cuts:?}", cuts.class());
        }
    }

    #[test]
    fn set_of_cut_links_survives_conversion_to_a_list_and_back() {
        for cuts in CutLinks::all() {
            assert_eq!(CutLinks::of(cuts.links()), cuts);
            assert_eq!(cuts.with_followers_swapped().with_followers_swapped(), cuts);
            assert_eq!(cuts.with_followers_swapped().class(), cuts.class());
        }
    }
}
