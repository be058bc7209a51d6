//! `fdctl node hash`: checks whether all nodes have the same state.

use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::output::table;
use api::admin::StateHash;
use std::collections::BTreeMap;

/// Requests a hash of the whole state from every node. Hashes at the same log index must be equal.
/// If the nodes cannot agree on an index, each one reports another moment while people order. Such
/// hashes cannot be compared.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(super) async fn hash(city: &CityClient, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let (mut hashes, mut all_heard) = (Vec::new(), true);
    for said in city.hashes(&city.cluster().await?.members).await {
        match said {
            Ok(hash) => hashes.push(hash),
            Err(why) => {
                all_heard = false;
                eprintln!("{why}");
            }
        }
    }
    global.output().value(&hashes, || {
        let rows = hashes.iter().map(|StateHash { node_id, applied, hash }| {
            [node_id.to_string(), applied.to_string(), hash.clone()]
        });
        table(["node", "applied", "hash"], rows)
    })?;
    Ok(match agreement(&hashes) {
        HashAgreement::Equal if all_heard => Exit::Yes,
        HashAgreement::Equal => {
            eprintln!("nodes without a hash could not be compared");
            Exit::Unknown
        }
        HashAgreement::Parted { index } => {
            eprintln!(
                "the nodes have different data at log index {index}: replace the one that \
                 differs from the others"
            );
            Exit::No
        }
        HashAgreement::Apart => {
            eprintln!(
                "the nodes could not be compared at the same log index: the city has no leader, \
                 or has nodes of the first release. Try again later"
            );
            Exit::Unknown
        }
    })
}

#[derive(Debug, PartialEq, Eq)]
enum HashAgreement {
    Equal,
    Parted { index: u64 },
    Apart,
}

fn agreement(hashes: &[StateHash]) -> HashAgreement {
    let mut by_index: BTreeMap<u64, &str> = BTreeMap::new();
    for StateHash { applied, hash, .. } in hashes {
        if *by_index.entry(*applied).or_insert(hash) != hash {
            return HashAgreement::Parted { index: *applied };
        }
    }
    if by_index.len() > 1 { HashAgreement::Apart } else { HashAgreement::Equal }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn hash(node_id: u64, applied: u64, hash: &str) -> StateHash {
        StateHash { node_id, applied, hash: hash.to_owned() }
    }

    #[test]
    fn hashes_at_different_log_indexes_are_not_compared() {
        let equal = [hash(1, 7, "a"), hash(2, 7, "a")];
        assert_eq!(agreement(&equal), HashAgreement::Equal);
        let parted = [hash(1, 7, "a"), hash(2, 8, "c"), hash(3, 7, "b")];
        assert_eq!(agreement(&parted), HashAgreement::Parted { index: 7 });
        assert_eq!(agreement(&[hash(1, 7, "a"), hash(2, 8, "c")]), HashAgreement::Apart);
    }

    #[test]
    fn any_node_with_a_different_hash_is_detected_even_if_another_is_at_a_later_index() {
        for odd in 1..=5 {
            let of = |id| hash(id, 7, if id == odd { "b" } else { "a" });
            let mut hashes = Vec::from([1, 2, 3, 4, 5].map(of));
            assert_eq!(agreement(&hashes), HashAgreement::Parted { index: 7 }, "node {odd}");
            hashes.insert(0, hash(6, 9, "c"));
            assert_eq!(agreement(&hashes), HashAgreement::Parted { index: 7 }, "node {odd}");
        }
        let unchanged = [hash(1, 7, "a"), hash(2, 8, "a")];
        assert_eq!(agreement(&unchanged), HashAgreement::Apart, "equal only at the same entry");
    }
}
