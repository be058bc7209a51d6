//! A city is founded once, by nodes that are all empty, and never if one of them has data of
//! another city.

use crate::group::{Group, PATIENCE, history, is_not_proposed, is_yes, until, wish, within};
use crate::restoring::restore;
use raft::{CityHandle, Member, ProposeError, Role, Settings, StartError};
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

/// Returns the settings that `fdctl config init` writes. Each start counts as a new process.
pub(crate) fn founder(group: &Group, id: u64) -> Settings {
    static PROCESSES: AtomicU64 = AtomicU64::new(1_000);
    let process = PROCESSES.fetch_add(1, Ordering::Relaxed);
    Settings { founds: true, process, ..group.settings(id) }
}

/// Starts a founder, which asks until the city is founded, as `fdnode` does.
async fn start(group: &mut Group, id: u64) -> Result<(), StartError> {
    let settings = founder(group, id);
    group.start_with(id, settings).await?;
    let members: Vec<Member> = (1..=3).map(|id| group.member(id)).collect();
    let city = group.city(id);
    group.run_on(id, async move {
        while city.bootstrap(members.clone()).await.is_err() {
            // tidy: allow(sleep) a program asks again after a pause, and so does its stand-in
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    });
    Ok(())
}

pub(crate) async fn founded_by_all() -> Group {
    let mut group = Group::new();
    for id in 1..=3 {
        start(&mut group, id).await.unwrap();
    }
    group.leader().await;
    group
}

/// Waits until a node's reason for not taking part in the city (`None` if it takes part) fulfils a
/// condition.
async fn until_closed(city: &CityHandle, is_so: impl Fn(Option<&str>) -> bool) {
    let mut looks = tokio::time::interval(Duration::from_millis(5));
    within(async {
        while !is_so(city.status().closed.as_deref()) {
            looks.tick().await;
        }
    })
    .await;
}

async fn knows_that_it_was_emptied(city: &CityHandle) {
    let emptied = |why: &str| why.contains("is empty, but node");
    until_closed(city, |closed| closed.is_some_and(emptied)).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn city_is_founded_if_all_three_nodes_request_it() {
    let group = founded_by_all().await;
    for id in 1..=3 {
        group.propose(id, &wish(id)).await.unwrap();
        assert_eq!(group.city(id).status().closed, None);
    }
    assert_eq!(group.same_history().await.len(), 3);
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn single_node_founds_a_city() {
    let mut group = Group::new();
    let settings = founder(&group, 1);
    group.start_with(1, settings).await.unwrap();
    group.city(1).bootstrap(vec![group.member(1)]).await.unwrap();
    group.propose(1, &wish(1)).await.unwrap();
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn city_is_not_founded_while_a_founder_is_unreachable() {
    let mut group = Group::new();
    for id in 1..=2 {
        start(&mut group, id).await.unwrap();
    }
    let away = format!("node 3 does not answer at {}", group.member(3).raft_addr);
    for id in 1..=2 {
        until_closed(&group.city(id), |why| why.is_some_and(|why| why.contains(&away))).await;
    }
    // Founders that wait may fail and return.
    for id in 1..=2 {
        group.kill(id).await;
        start(&mut group, id).await.unwrap();
    }
    start(&mut group, 3).await.unwrap();
    group.propose(2, &wish(1)).await.unwrap();
    assert_eq!(group.same_history().await.len(), 1);
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn founding_continues_after_a_founder_fails() {
    for victim in 1..=3 {
        let mut group = Group::new();
        for id in 1..=3 {
            start(&mut group, id).await.unwrap();
        }
        // The other nodes may already know the founders, and the log may have begun or not.
        let other = victim % 3 + 1;
        until_closed(&group.city(other), |why| why.is_none()).await;
        group.kill(victim).await;
        start(&mut group, victim).await.unwrap();
        group.propose(victim, &wish(1)).await.unwrap();
        assert_eq!(group.same_history().await.len(), 1, "{victim}");
        group.end().await;
    }
}

/// Nodes 2 and 3 lose their disks. Then all three nodes start in this order.
async fn two_disks_are_lost(order: [u64; 3]) {
    let mut group = founded_by_all().await;
    for n in 0..5 {
        assert!(!is_yes(&group.propose(n % 3 + 1, &wish(n)).await.unwrap()), "no city yet");
    }
    let before = group.same_history().await;
    for id in 1..=3 {
        group.kill(id).await;
    }
    group.empty(2);
    group.empty(3);
    for id in order {
        start(&mut group, id).await.unwrap();
    }
    for id in [2, 3] {
        knows_that_it_was_emptied(&group.city(id)).await;
    }
    // No node may accept a proposal, for longer than an election takes.
    for id in 1..=3 {
        is_not_proposed(&group.city(id), &wish(100 + id), Duration::from_secs(1)).await;
        assert_ne!(group.city(id).status().role, Role::Leader);
    }
    assert_eq!(history(&group.nodes[&1].reader), before);

    // Starting them as new nodes changes nothing, since they have no vote.
    for id in [2, 3] {
        group.kill(id).await;
        group.start(id).await.unwrap();
    }
    is_not_proposed(&group.city(1), &wish(110), Duration::from_secs(2)).await;

    // The city is restored from the remaining folder.
    for id in 1..=3 {
        group.kill(id).await;
    }
    restore(&group, 1, &[]).await.unwrap();
    for id in 1..=3 {
        group.start(id).await.unwrap();
    }
    group.propose(2, &wish(200)).await.unwrap();
    let after = group.same_history().await;
    assert_eq!(after[..before.len()], before);
    assert_eq!(after.len(), before.len() + 1);
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn two_wiped_nodes_do_not_create_a_new_city_if_they_start_before_the_intact_one() {
    two_disks_are_lost([2, 3, 1]).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn two_wiped_nodes_do_not_create_a_new_city_if_they_start_after_the_intact_one() {
    two_disks_are_lost([1, 3, 2]).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn two_wiped_nodes_do_not_create_a_new_city_if_the_intact_one_starts_between_them() {
    two_disks_are_lost([3, 1, 2]).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn founding_node_whose_disk_was_wiped_does_not_vote() {
    let mut group = founded_by_all().await;
    group.propose(1, &wish(1)).await.unwrap();
    let leader = group.leader().await;
    let emptied = group.follower().await;
    let other = 6 - leader - emptied;
    group.kill(emptied).await;
    group.empty(emptied);
    start(&mut group, emptied).await.unwrap();
    knows_that_it_was_emptied(&group.city(emptied)).await;
    // The two other nodes continue.
    let city = group.city(other);
    city.propose(&wish(2), PATIENCE).await.unwrap();

    group.kill(leader).await;
    let alone = group.city(other);
    let refused = async {
        // The first result may be unknown, since the proposal was on its way to the dead leader.
        while let Err(error) = alone.propose(&wish(3), Duration::from_secs(2)).await {
            if matches!(error, ProposeError::NotProposed { .. }) {
                return;
            }
        }
        panic!("an emptied node has voted");
    };
    within(refused).await;
    let status = group.city(emptied).status();
    assert_eq!((status.last_log, status.term, status.applied), (None, 0, 0), "{status:?}");

    start(&mut group, leader).await.unwrap();
    group.city(leader).propose(&wish(4), PATIENCE).await.unwrap();
    // A new id and an empty disk, as for every replaced node.
    group.start(4).await.unwrap();
    group.city(leader).add_node(group.member(4)).await.unwrap();
    group.city(leader).remove_node(emptied).await.unwrap();
    group.kill(emptied).await;
    let requests: Vec<_> = group.same_history().await.into_iter().map(|e| e.request_id).collect();
    assert!(["r1", "r2", "r4"].iter().all(|r| requests.iter().any(|had| had == r)), "{requests:?}");
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn city_of_the_first_release_continues_after_the_upgrade() {
    let mut group = founded_by_all().await;
    group.propose(1, &wish(1)).await.unwrap();
    for id in 1..=3 {
        group.kill(id).await;
        for file in ["folder.id", "founders", "founding"] {
            std::fs::remove_file(group.dir(id).join(file)).unwrap();
        }
    }
    for id in [3, 1] {
        start(&mut group, id).await.unwrap();
    }
    group.propose(3, &wish(2)).await.unwrap();
    // An emptied node is detected in such a city too.
    group.empty(2);
    start(&mut group, 2).await.unwrap();
    knows_that_it_was_emptied(&group.city(2)).await;
    group.kill(2).await;
    assert_eq!(group.same_history().await.len(), 2);
    group.end().await;
}

/// Returns a city that node 1 has founded alone, and to which nodes 2 and 3 were added. All nodes
/// are stopped, and node 1 has lost its disk.
async fn grown_city_without_its_founder(of_first_release: bool) -> Group {
    let mut group = Group::new();
    let settings = founder(&group, 1);
    group.start_with(1, settings).await.unwrap();
    group.city(1).bootstrap(vec![group.member(1)]).await.unwrap();
    group.propose(1, &wish(1)).await.unwrap();
    for id in [2, 3] {
        group.start(id).await.unwrap();
        group.city(1).add_node(group.member(id)).await.unwrap();
    }
    group.propose(1, &wish(2)).await.unwrap();
    assert_eq!(group.same_history().await.len(), 2);
    for id in 1..=3 {
        group.kill(id).await;
        if of_first_release {
            std::fs::remove_file(group.dir(id).join("founding")).unwrap();
        }
    }
    group.empty(1);
    group
}

#[tokio::test(flavor = "multi_thread")]
async fn wiped_founder_does_not_found_a_city_while_later_members_call_it() {
    let mut group = grown_city_without_its_founder(false).await;
    let settings = founder(&group, 1);
    group.start_with(1, settings).await.unwrap();
    for id in [2, 3] {
        group.start(id).await.unwrap();
    }
    let city = group.city(1);
    // With a member that never answers, the attempts cannot succeed before the first call.
    until(async || {
        city.bootstrap(vec![group.member(1), group.member(4)]).await.unwrap_err();
        city.status().closed.is_some_and(|why| why.contains("an earlier city"))
    })
    .await;
    city.bootstrap(vec![group.member(1)]).await.unwrap_err();
    assert_eq!(city.status().last_log, None);
    group.end().await;
}

/// Node 1 founds a second city while nodes 2 and 3 are down. Then they return.
async fn second_city_is_founded_while_later_members_are_down(of_first_release: bool) {
    let mut group = grown_city_without_its_founder(of_first_release).await;
    let settings = founder(&group, 1);
    group.start_with(1, settings).await.unwrap();
    group.city(1).bootstrap(vec![group.member(1)]).await.unwrap();
    group.propose(1, &wish(100)).await.unwrap();
    let second = history(&group.nodes[&1].reader);

    for id in [2, 3] {
        group.start(id).await.unwrap();
    }
    until_closed(&group.city(1), |why| why.is_some_and(|why| why.contains("an earlier city")))
        .await;
    is_not_proposed(&group.city(1), &wish(101), Duration::from_secs(1)).await;
    group.city(2).propose(&wish(3), PATIENCE).await.unwrap();
    assert_eq!(history(&group.nodes[&1].reader), second);
    let added = group.city(1).add_node(group.member(2)).await.unwrap_err();
    assert!(added.to_string().contains("node 2 has the data of another city"), "{added}");

    group.kill(1).await;
    let requests: Vec<_> = group.same_history().await.into_iter().map(|e| e.request_id).collect();
    assert_eq!(requests, ["r1", "r2", "r3"]);
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn second_city_stops_accepting_writes_when_members_of_the_first_one_return() {
    second_city_is_founded_while_later_members_are_down(false).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn second_city_is_detected_if_the_first_release_founded_the_first_one() {
    second_city_is_founded_while_later_members_are_down(true).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn member_without_a_number_of_the_founding_adopts_it() {
    let mut group = founded_by_all().await;
    group.propose(1, &wish(1)).await.unwrap();
    let id = group.follower().await;
    group.kill(id).await;
    let file = group.dir(id).join("founding");
    let number = std::fs::read_to_string(&file).unwrap();
    std::fs::remove_file(&file).unwrap();
    start(&mut group, id).await.unwrap();
    group.propose(id, &wish(2)).await.unwrap();
    assert_eq!(std::fs::read_to_string(&file).unwrap(), number);
    group.end().await;
}
