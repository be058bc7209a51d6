//! Tests of what this crate assumes about openraft, on a single node without peers.

use crate::city::CityHandle;
use crate::error::MembershipError;
use crate::log_store::LogStore;
use crate::membership::identity::Folder;
use crate::membership::member::Member;
use crate::membership::members::Action;
use crate::settings::{Limits, Settings, Snapshots, Timings, WallClock};
use crate::types::{Entry, Membership, Vote};
use crate::wire::{self, proto};
use crate::write::propose::is_passing;
use openraft::entry::RaftEntry;
use openraft::errors::{ClientWriteError, RaftError, UncommittedLeaderLog};
use openraft::raft::{AppendEntriesRequest, TransferLeaderRequest};
use openraft::storage::RaftLogStorage;
use std::collections::BTreeMap;
use std::time::Duration;
use tempfile::TempDir;

/// Longer than any test.
const LEASE_MS: u64 = 3_600_000;

/// Node 2 as the leader of term 3.
fn leader() -> Vote {
    Vote::new_committed(3, 2)
}

/// Starts node 1, which followed [`leader`] before it stopped.
async fn restarted_follower() -> (TempDir, CityHandle) {
    let settings = Settings {
        city_id: "testville".into(),
        node_id: 1,
        listen: "127.0.0.1:0".parse().unwrap(),
        raft_addr: "127.0.0.1:0".into(),
        http_addr: "127.0.0.1:0".into(),
        dial: BTreeMap::new(),
        tls: None,
        timings: Timings { election_max_ms: LEASE_MS, ..Timings::default() },
        limits: Limits::default(),
        snapshots: Snapshots::default(),
        wall_clock: WallClock::default(),
        release: "test".into(),
        level: domain::Level::NEWEST.0,
        level_soak: Duration::ZERO,
        regions: crate::Regions::default(),
        process: 1,
        founds: false,
    };
    let dir = tempfile::tempdir().unwrap();
    let (writer, _) = storage::open(dir.path(), &storage::Settings::for_tests()).unwrap();
    Folder::open(writer.data_dir(), &settings, true).unwrap();
    LogStore::open(writer.log()).unwrap().save_vote(&leader()).await.unwrap();
    let start = tokio::time::timeout(Duration::from_secs(60), CityHandle::start(settings, writer));
    (dir, start.await.expect("the start does not wait for the lease").unwrap())
}

/// Returns true if the node votes for node 3 in this term.
async fn votes(city: &CityHandle, term: u64, leadership_transfer: bool) -> bool {
    let vote = Some(wire::vote(&Vote::new(term, 3)));
    let message = proto::VoteRequest { route: None, vote, last_log_id: None, leadership_transfer };
    let request = wire::to_vote_request(&message, leader()).unwrap();
    city.node.raft.vote(request).await.unwrap().vote_granted
}

#[tokio::test]
async fn restarted_follower_keeps_the_lease_of_its_leader() {
    let (_dir, city) = restarted_follower().await;
    assert!(!votes(&city, 4, false).await);
    city.shutdown().await;
}

#[tokio::test]
async fn transfer_overrides_only_the_lease_of_the_term_before() {
    let (_dir, city) = restarted_follower().await;
    assert!(!votes(&city, 3, true).await, "a late transfer of an earlier leader");
    assert!(votes(&city, 4, true).await);
    city.shutdown().await;
}

/// If this fails, `Node::hears_leader_again` may be needless.
#[tokio::test]
async fn lease_that_was_given_up_is_not_renewed_by_a_heartbeat() {
    let (_dir, city) = restarted_follower().await;
    let (raft, vote) = (&city.node.raft, leader());
    raft.handle_transfer_leader(TransferLeaderRequest::new(vote, 2, None)).await.unwrap().unwrap();
    let heartbeat =
        AppendEntriesRequest { vote, prev_log_id: None, entries: Vec::new(), leader_commit: None };
    raft.append_entries(heartbeat).await.unwrap().unwrap();
    assert!(votes(&city, 4, false).await);
    city.shutdown().await;
}

#[tokio::test]
async fn change_of_members_before_the_first_commit_of_a_leader_can_be_repeated() {
    let (_dir, city) = restarted_follower().await;
    let leader_log_id = wire::to_id(&proto::LogId::default());
    let early = UncommittedLeaderLog { committed: None, leader_log_id };
    let error = RaftError::APIError(ClientWriteError::ChangeMembershipError(early.into()));
    let error = city.node.explain(error);
    assert!(
        matches!(error, MembershipError::NotProposed { why, .. } if is_passing(why)),
        "{error}"
    );
    city.shutdown().await;
}

/// openraft adds a voter with a single entry, which the next leader may remove again.
#[tokio::test]
async fn repeated_addition_of_a_voter_succeeds_only_after_its_entry_is_committed() {
    let (_dir, city) = restarted_follower().await;
    let (raft, vote) = (&city.node.raft, leader());
    let member = Member { id: 1, raft_addr: "127.0.0.1:0".into(), http_addr: String::new() };
    let id = wire::to_id(&proto::LogId { term: 3, node_id: 2, index: 0 });
    let append = async |leader_commit| {
        let members = Membership::from(BTreeMap::from([(1, member.node())]));
        let entries = vec![Entry::new_membership(id, members)];
        let request = AppendEntriesRequest { vote, prev_log_id: None, entries, leader_commit };
        raft.append_entries(request).await.unwrap().unwrap();
    };
    append(None).await;
    raft.wait(None).voter_ids([1], "the entry is published").await.unwrap();
    let mut added = Box::pin(city.node.operate_here(Action::Add(member.clone())));
    assert!(futures_util::poll!(&mut added).is_pending());
    append(Some(id)).await;
    added.await.unwrap();
    city.shutdown().await;
}
