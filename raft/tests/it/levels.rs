//! Tests raising the city's feature level, and nodes that do not support that level.

use crate::group::{Group, PATIENCE, raise, until};
use domain::{Actor, Level};
use raft::{MembershipError, NextLevel, ProposeError, Refusal, Settings};

fn of_level(group: &Group, id: u64, level: Level) -> Settings {
    Settings { level: level.0, ..group.settings(id) }
}

fn upgrading(refused: &ProposeError) -> bool {
    matches!(refused, ProposeError::NotProposed { why: Refusal::Upgrading, .. })
}

#[tokio::test(flavor = "multi_thread")]
async fn feature_level_is_raised_only_if_every_member_supports_it() {
    let mut group = Group::founded().await;
    group.shut_down(3).await;
    let refused = group.propose(1, &raise(2)).await.unwrap_err();
    assert!(upgrading(&refused), "a member does not answer: {refused}");

    group.start_with(3, of_level(&group, 3, Level::ONE)).await.unwrap();
    for leader in [3, 1] {
        group.make_leader(leader).await;
        for node in 1..=3 {
            let refused = group.propose(node, &raise(2)).await.unwrap_err();
            assert!(upgrading(&refused), "node {node}, leader {leader}: {refused}");
        }
    }
    let levels = async |id: u64| group.city(id).ask_levels().await.unwrap();
    until(async || levels(2).await.next == NextLevel::Members(vec![3])).await;
    assert_eq!(levels(2).await.city, Level::ONE);

    group.shut_down(3).await;
    group.start(3).await.unwrap();
    group.leader().await;
    // An operator's hold stops the automatic raise, and the next node that asks learns about it.
    group.city(3).hold_level(true).await;
    let refused = group.propose(1, &raise(2)).await.unwrap_err();
    assert!(upgrading(&refused), "{refused}");
    for id in [1, 2] {
        until(async || group.city(id).ask_levels().await.unwrap().held).await;
    }
    group.city(2).hold_level(false).await;
    group.raise_level(1, 2).await;
    let history = group.same_history().await;
    let raised: Vec<_> = history.iter().map(|entry| entry.command.as_str()).collect();
    assert_eq!(raised, ["raise_level"], "nothing else got into the log");
    assert!(history.iter().all(|entry| entry.actor == Actor::System));
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn node_that_does_not_support_the_citys_feature_level_is_not_added() {
    let mut group = Group::founded_steady().await;
    group.raise_level(2, 2).await;
    group.start_with(4, of_level(&group, 4, Level::ONE)).await.unwrap();
    let newcomer = group.member(4);
    let refused = group.city(2).add_node(newcomer.clone()).await.unwrap_err();
    let MembershipError::Invalid(why) = &refused else { panic!("{refused}") };
    assert!(why.contains("node 4 supports level 1 and the city is at level 2"), "{why}");
    assert_eq!(group.city(1).status().members.len(), 3);

    group.kill(4).await;
    let refused = group.city(2).add_node(newcomer.clone()).await.unwrap_err();
    assert!(refused.to_string().contains("node 4 does not answer"), "{refused}");
    group.start(4).await.unwrap();
    group.city(2).add_node(newcomer).await.unwrap();
    group.city(4).read_barrier(PATIENCE).await.unwrap();
    assert_eq!(group.city(4).levels().unwrap().city, Level::TWO);
    group.end().await;
}
