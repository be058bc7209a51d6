//! Decides whether this node's data is correct, by comparing its checksum with those of the voters.

use std::collections::{BTreeMap, BTreeSet};

/// Result of comparing one checksum.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Judgement {
    /// A majority has the checksum of this node.
    Confirmed,
    /// These voters are a majority and agree on a checksum that differs from this node's.
    Outvoted(Vec<u64>),
    /// These voters have checksums that differ from this node's, and no checksum has a majority.
    Undecided(Vec<u64>),
    /// No voter's checksum differs from this node's, but too few have answered for a majority.
    Unknown,
}

/// Whether the nodes are more than half of all voters, including the silent ones. While the members
/// change there are two sets of voters, and that must hold for both.
pub(super) fn is_majority(voters: &[BTreeSet<u64>], is_among: impl Fn(u64) -> bool) -> bool {
    let is_most =
        |set: &BTreeSet<u64>| set.iter().filter(|id| is_among(**id)).count() * 2 > set.len();
    !voters.is_empty() && voters.iter().all(is_most)
}

/// Decides whether a majority of the voters confirms or contradicts this node's checksum `own`.
/// `answers` has the checksums by node, including this one.
pub(super) fn judge<T: PartialEq>(
    own: &T,
    answers: &BTreeMap<u64, T>,
    voters: &[BTreeSet<u64>],
) -> Judgement {
    let nodes = |is_wanted: &dyn Fn(&T) -> bool| -> Vec<u64> {
        answers.iter().filter(|(_, sum)| is_wanted(sum)).map(|(id, _)| *id).collect()
    };
    let has_majority = |sum: &&T| is_majority(voters, |id| answers.get(&id) == Some(*sum));
    match answers.values().find(has_majority) {
        Some(right) if right == own => Judgement::Confirmed,
        Some(right) => Judgement::Outvoted(nodes(&|sum| sum == right)),
        None if answers.values().all(|sum| sum == own) => Judgement::Unknown,
        None => Judgement::Undecided(nodes(&|sum| sum != own)),
    }
}

#[cfg(test)]
mod tests {
    use super::Judgement::{Confirmed, Outvoted, Undecided, Unknown};
    use super::*;

    /// Compares the checksum of node 1 with those of the voters. Each letter is the checksum of a
    /// node, and `-` is a missing answer.
    fn judged(sums: &str, voters: &[&[u64]]) -> Judgement {
        let answers: BTreeMap<_, _> =
            (1..).zip(sums.chars()).filter(|(_, sum)| *sum != '-').collect();
        let voters: Vec<_> = voters.iter().map(|set| set.iter().copied().collect()).collect();
        judge(&answers[&1], &answers, &voters)
    }

    #[test]
    fn node_counts_as_wrong_only_if_a_majority_of_all_voters_agrees_on_another_checksum() {
        let (three, five): (&[u64], &[u64]) = (&[1, 2, 3], &[1, 2, 3, 4, 5]);
        for (sums, voters, expected) in [
            ("aaa", three, Confirmed),
            ("aab", three, Confirmed),
            ("aa-", three, Confirmed),
            ("a--", three, Unknown),
            ("abb", three, Outvoted(vec![2, 3])),
            ("ab-", three, Undecided(vec![2])),
            ("abc", three, Undecided(vec![2, 3])),
            ("ab", &[1, 2], Undecided(vec![2])),
            ("abb--", five, Undecided(vec![2, 3])),
            ("abbcc", five, Undecided(vec![2, 3, 4, 5])),
            ("abbcb", five, Outvoted(vec![2, 3, 5])),
            ("a", &[], Unknown),
        ] {
            assert_eq!(judged(sums, &[voters]), expected, "{sums}");
        }
    }

    #[test]
    fn checksum_of_a_learner_does_not_count_but_a_majority_of_voters_can_prove_it_wrong() {
        assert_eq!(judged("aab-", &[&[2, 3, 4]]), Undecided(vec![3]));
        assert_eq!(judged("aabb", &[&[2, 3, 4]]), Outvoted(vec![3, 4]));
    }

    #[test]
    fn majority_of_both_sets_of_voters_is_needed_while_members_change() {
        let both: [&[u64]; 2] = [&[1, 2, 3], &[1, 2, 3, 4]];
        assert_eq!(judged("abb-", &both), Undecided(vec![2, 3]));
        assert_eq!(judged("abbb", &both), Outvoted(vec![2, 3, 4]));
    }
}
