//! A copy of a city that is started elsewhere does not change the original.

use crate::founding::{founded_by_all, founder};
use crate::group::{Group, PATIENCE, is_not_proposed, wish};
use raft::{Settings, StartError};
use std::time::Duration;

/// Number that is added to a node's id to get the number of the copy of its data folder.
const COPY: u64 = 10;

/// Starts a city with an order, and restarts it after all its folders were copied.
async fn copied() -> Group {
    let mut group = founded_by_all().await;
    group.propose(1, &wish(1)).await.unwrap();
    for id in 1..=3 {
        group.kill(id).await;
    }
    for id in 1..=3 {
        group.copy(id, id + COPY);
        let settings = founder(&group, id);
        group.start_with(id, settings).await.unwrap();
    }
    group.leader().await;
    group
}

/// Returns settings for the copy of a node on another port. The other nodes still have the original
/// address.
fn elsewhere(group: &Group, id: u64) -> Settings {
    let listen = group.settings(id + COPY).listen;
    Settings { listen, ..founder(group, id) }
}

#[tokio::test(flavor = "multi_thread")]
async fn copy_of_a_node_with_other_configured_addresses_does_not_start() {
    let mut group = copied().await;
    for id in 1..=3 {
        let moved =
            Settings { raft_addr: group.member(id + COPY).raft_addr, ..elsewhere(&group, id) };
        let error = group.start_with(id + COPY, moved).await.unwrap_err();
        assert!(matches!(error, StartError::Address { .. }), "{error}");
        let said = error.to_string();
        let both = [group.member(id).raft_addr, group.member(id + COPY).raft_addr];
        assert!(both.iter().all(|address| said.contains(address)), "{said}");
    }
    assert_eq!(group.same_history().await.len(), 1);
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn copy_of_a_node_on_another_port_does_not_start_while_the_original_runs() {
    let mut group = copied().await;
    for id in 1..=3 {
        let settings = elsewhere(&group, id);
        let error = group.start_with(id + COPY, settings).await.unwrap_err();
        assert!(matches!(error, StartError::Twice { .. }), "{error}");
    }
    assert_eq!(group.same_history().await.len(), 1);
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn other_nodes_ignore_a_copy_of_a_stopped_node() {
    let mut group = copied().await;
    let id = group.follower().await;
    group.kill(id).await;
    let settings = elsewhere(&group, id);
    group.start_with(id + COPY, settings).await.expect("nobody answers at its address");
    let copy = group.city(id + COPY);
    is_not_proposed(&copy, &wish(666), Duration::from_secs(3)).await;
    copy.tell_all(bytes::Bytes::from_static(b"gossip"));
    let question = bytes::Bytes::from_static(b"?");
    let other = id % 3 + 1;
    assert_eq!(copy.ask(other, question, Duration::from_secs(1)).await, None);
    drop(copy);

    // The original node returns, and the copy is rejected from then on.
    let settings = founder(&group, id);
    group.start_with(id, settings).await.unwrap();
    group.city(id).propose(&wish(2), PATIENCE).await.unwrap();
    let copy = group.city(id + COPY);
    is_not_proposed(&copy, &wish(666), Duration::from_secs(2)).await;
    drop(copy);
    group.kill(id + COPY).await;
    let requests: Vec<_> = group.same_history().await.into_iter().map(|e| e.request_id).collect();
    assert_eq!(requests, ["r1", "r2"]);
    group.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn node_starts_if_its_configured_host_name_resolves_to_its_stored_address() {
    let mut group = Group::new();
    let named = |group: &Group| {
        let port = group.settings(1).listen.port();
        let listen = std::net::SocketAddr::from(([127, 0, 0, 1], port));
        (listen, format!("127.0.0.1:{port}"), format!("localhost:{port}"))
    };
    let (listen, address, name) = named(&group);
    let settings = Settings { listen, raft_addr: address.clone(), ..founder(&group, 1) };
    group.start_with(1, settings).await.unwrap();
    let member = raft::Member { raft_addr: address, ..group.member(1) };
    group.city(1).bootstrap(vec![member]).await.unwrap();
    group.propose(1, &wish(1)).await.unwrap();
    group.kill(1).await;
    let settings = Settings { listen, raft_addr: name, ..founder(&group, 1) };
    group.start_with(1, settings).await.expect("it is the same place");
    group.end().await;
}
