//! Exchanges the encryption keys of people between the nodes. A majority of the nodes must store a
//! new key before an account is created, and delete it before the erasure of a person is confirmed.

use super::Vault;
use super::city::NoRandomness;
use super::copies::KeyState;
use super::people::People;
use super::wrapping::WrappedKey;
use bytes::Bytes;
use domain::ids::{AccountId, CourierId, DeliveryId};
use domain::sealed::{KeyName, Sealed};
use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use raft::{CityHandle, PeerQuestion};
use ring::aead::{AES_256_GCM, LessSafeKey, UnboundKey};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::time::{Duration, Instant};

/// Maximum time to wait for the answers of a majority of the nodes.
const WITHIN: Duration = Duration::from_secs(3);
/// Maximum time to wait for the answers of the remaining nodes, once a majority has answered.
const LINGER: Duration = Duration::from_millis(300);
/// Maximum number of encryption keys in one request.
const BATCH: usize = 512;
/// First and longest delay before a missing encryption key is requested again.
const AGAIN: std::ops::RangeInclusive<Duration> =
    Duration::from_millis(500)..=Duration::from_secs(60);

/// A request about encryption keys, or for information, from one node to another.
#[derive(Debug, Serialize, Deserialize)]
enum PeerRequest {
    Keep {
        name: KeyName,
        wrapped: WrappedKey,
    },
    Give {
        names: Vec<KeyName>,
    },
    Destroy {
        account_id: AccountId,
        name: KeyName,
        index: u64,
    },
    /// Asks for information about the other node. Nodes of the first release do not answer this
    /// request.
    Tell {
        about: PeerTopic,
    },
    /// Asks for the state of each of these keys. Nodes answer it from level 3 on.
    Check {
        names: Vec<KeyName>,
    },
}

/// Information that one node can request from another.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub enum PeerTopic {
    /// The other node's view of all nodes of the city.
    Cluster,
    /// Hash of the other node's whole state, to check that both nodes have the same data.
    Hash,
    /// Newest messages that the other node has kept instead of sending them.
    Unsent,
    /// Providers of messages that have failed the other node lately.
    Providers,
    /// Time of the last request of a courier's tracker app to the other node.
    Tracker {
        /// Id of the courier.
        courier: CourierId,
    },
    /// Ids of the secret keys that the other node uses.
    Keys,
    /// Settings of the other node that must be equal on all nodes.
    Settings,
    /// Entered services that the other node does not use.
    Services,
    /// Troubles that the other node finds, and the messages that it knows of.
    Troubles,
    /// Asks the leader to make its history the only current one in the backup.
    KeepHistory,
    /// Tells the other node that batches of cold storage have passed a full check.
    ColdIntact {
        /// Id of the batch before the first checked one.
        after: u64,
        /// Id of the last checked batch.
        last: u64,
    },
    /// Asks the other node to hash its state right after a future log entry and to keep the hash.
    /// That entry is recognised by the number `mark`.
    KeepHash {
        /// Random number that identifies one comparison of states.
        mark: u64,
    },
    /// Hash of the other node's state after a certain log entry.
    HashAt {
        /// Index of the log entry.
        index: u64,
    },
    /// One page of the leader's plans for couriers.
    Plans {
        /// Last courier of the previous page.
        after: Option<CourierId>,
        /// Number of couriers on the page.
        limit: usize,
    },
    /// Couriers that the leader's dispatch planning considers for a delivery.
    Choice {
        /// Id of the delivery.
        delivery: DeliveryId,
    },
    /// Places where the leader suggests that idle couriers wait for their next order.
    WaitingPlaces,
    /// Progress of a new node in copying the data and the keys of people.
    CopyProgress,
}

/// Answer of a node to a request about encryption keys, or for information.
#[derive(Debug, Serialize, Deserialize)]
enum PeerReply {
    Done(bool),
    Given(Vec<(KeyName, WrappedKey)>),
    /// The requested information as JSON.
    Told(Vec<u8>),
    Checked(Vec<KeyState>),
}

/// Reason why the encryption key of a new account could not be stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum StoreKeyError {
    /// Too few nodes have stored the key in time.
    #[error("only {kept} of {nodes} nodes could store the encryption key of a new account")]
    NoMajority {
        /// Number of nodes that stored the key.
        kept: usize,
        /// Number of nodes of which a majority is needed.
        nodes: usize,
    },
    /// The system provided no random bytes.
    #[error(transparent)]
    NoRandomness(#[from] NoRandomness),
}

/// Encryption key of a new account, after a majority of the nodes has stored it.
pub struct NewKey {
    /// Id of the key. The account's record refers to the key by this id.
    pub name: KeyName,
    pub(super) key: LessSafeKey,
    people: People,
}

impl fmt::Debug for NewKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "NewKey({:?})", self.name)
    }
}

impl NewKey {
    /// Encrypts a text for the new account.
    ///
    /// # Errors
    /// If the system provides no random bytes.
    pub fn seal(&self, owner: AccountId, plain: &str) -> Result<Sealed, NoRandomness> {
        self.people.close(&self.key, owner, plain.as_bytes())
    }
}

/// Nodes that have deleted the encryption key of an erased person.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyDeletion {
    /// Ids of the nodes that have deleted the key, in ascending order.
    pub by: Vec<u64>,
    /// Whether a majority of the city's nodes has deleted the key.
    pub by_majority: bool,
}

impl Vault {
    /// Creates an encryption key for a new account and stores it at a majority of the nodes.
    ///
    /// # Errors
    /// If no majority stores it.
    pub async fn new_key(&self, city: &CityHandle) -> Result<NewKey, StoreKeyError> {
        let (name, plain) = (KeyName(self.random()?), self.random::<32>()?);
        let wrapped = self.people.wrap(name, &plain)?;
        let own = on_disk(&self.people, {
            let wrapped = wrapped.clone();
            move |people: &People| keeps(people, name, wrapped)
        });
        let agreed = agreement(city, own.await, &PeerRequest::Keep { name, wrapped }).await;
        if !agreed.has_majority() {
            return Err(StoreKeyError::NoMajority {
                kept: agreed.yes.len(),
                nodes: agreed.voters.len(),
            });
        }
        let unbound = UnboundKey::new(&AES_256_GCM, &plain).expect("AES-256 takes 32 bytes");
        Ok(NewKey { name, key: LessSafeKey::new(unbound), people: self.people.clone() })
    }

    /// Deletes the encryption key of an erased person at all nodes. `index` is the log entry that
    /// erased the person. Returns which nodes have deleted the key. Can be repeated, since deleted
    /// keys stay deleted.
    pub async fn forget(
        &self,
        city: &CityHandle,
        account_id: AccountId,
        name: KeyName,
        index: u64,
    ) -> KeyDeletion {
        let own = on_disk(&self.people, move |people| people.destroy(name).is_ok()).await;
        let mut agreed =
            agreement(city, own, &PeerRequest::Destroy { account_id, name, index }).await;
        agreed.yes.sort_unstable();
        KeyDeletion { by_majority: agreed.has_majority(), by: agreed.yes }
    }
}

impl Vault {
    /// Requests information from another node. Returns it as JSON, or `None` if the node does not
    /// answer.
    pub async fn ask_about(
        &self,
        city: &CityHandle,
        id: u64,
        about: PeerTopic,
        within: Duration,
    ) -> Option<Vec<u8>> {
        let question = storage::codec::encode(&PeerRequest::Tell { about }).into();
        match storage::codec::decode(&city.ask(id, question, within).await?).ok()? {
            PeerReply::Told(json) => Some(json),
            PeerReply::Done(_) | PeerReply::Given(_) | PeerReply::Checked(_) => None,
        }
    }

    /// Returns the state of each of these keys at all nodes together, learners included.
    ///
    /// # Errors
    /// The id of a node that does not answer, and so may have any of the keys.
    pub async fn states_everywhere(
        &self,
        city: &CityHandle,
        names: Vec<KeyName>,
    ) -> Result<Vec<KeyState>, u64> {
        let mut states: Vec<_> = names.iter().map(|name| self.people.state(*name)).collect();
        let question = Bytes::from(storage::codec::encode(&PeerRequest::Check { names }));
        let status = city.status();
        for id in status.members.iter().map(|it| it.member.id).filter(|id| *id != status.node_id) {
            let answer = city.ask(id, question.clone(), WITHIN).await.ok_or(id)?;
            match storage::codec::decode(&answer) {
                Ok(PeerReply::Checked(theirs)) if theirs.len() == states.len() => {
                    states.iter_mut().zip(theirs).for_each(|(all, one)| *all = one.max(*all));
                }
                Ok(_) | Err(_) => return Err(id),
            }
        }
        Ok(states)
    }
}

/// Nodes that have done what a request asked for, and all nodes that count for a majority.
struct PeerVotes {
    yes: Vec<u64>,
    voters: Vec<u64>,
}

impl PeerVotes {
    fn has_majority(&self) -> bool {
        self.yes.iter().filter(|id| self.voters.contains(id)).count() > self.voters.len() / 2
    }
}

async fn agreement(city: &CityHandle, own: bool, ask: &PeerRequest) -> PeerVotes {
    let status = city.status();
    let voters = status.members.iter().filter(|it| it.voter).map(|it| it.member.id).collect();
    let yes = if own { vec![status.node_id] } else { Vec::new() };
    let mut agreed = PeerVotes { yes, voters };
    let question = Bytes::from(storage::codec::encode(ask));
    let mut others = Vec::new();
    for other in status.members.iter().filter(|it| it.member.id != status.node_id) {
        let id = other.member.id;
        if other.voter {
            others.push(id);
        } else {
            // Nobody waits for a standby. If it misses the request, the log tells it what to do.
            let (city, question) = (city.clone(), question.clone());
            tokio::spawn(async move { city.ask(id, question, WITHIN).await });
        }
    }
    let mut answers: FuturesUnordered<_> = others
        .into_iter()
        .map(|id| {
            let question = question.clone();
            async move {
                let answer = city.ask(id, question, WITHIN).await?;
                match storage::codec::decode(&answer).ok()? {
                    PeerReply::Done(true) => Some(id),
                    PeerReply::Done(false)
                    | PeerReply::Given(_)
                    | PeerReply::Told(_)
                    | PeerReply::Checked(_) => None,
                }
            }
        })
        .collect();
    let began = Instant::now();
    loop {
        let patience = if agreed.has_majority() { LINGER } else { WITHIN };
        let left = patience.saturating_sub(began.elapsed());
        match tokio::time::timeout(left, answers.next()).await {
            Ok(Some(answer)) => agreed.yes.extend(answer),
            Ok(None) | Err(_) => return agreed,
        }
    }
}

/// Stores an encryption key in this node's file. Returns whether the key is on disk, even if it was
/// stored before.
fn keeps(people: &People, name: KeyName, wrapped: WrappedKey) -> bool {
    people.keep(vec![(name, wrapped)]).is_ok_and(|kept| kept.contains(&name))
}

/// Runs work that reads or writes the file of encryption keys, on a thread that may block.
async fn on_disk<T: Send + 'static>(
    people: &People,
    work: impl FnOnce(&People) -> T + Send + 'static,
) -> T {
    let people = people.clone();
    let done = tokio::task::spawn_blocking(move || work(&people)).await;
    done.expect("what is done on the disk does not panic")
}

/// Answers a request of another node. `tell` returns the JSON for a request for information, or
/// `None` if this node cannot answer now.
pub async fn answer<F: Future<Output = Option<Vec<u8>>>>(
    people: People,
    city: &CityHandle,
    question: PeerQuestion,
    tell: impl FnOnce(PeerTopic) -> F,
) {
    let PeerQuestion { body, reply } = question;
    let Ok(ask) = storage::codec::decode::<PeerRequest>(&body) else {
        return tracing::warn!(
            "another node sent a question that this release does not support: it may run a \
             newer release"
        );
    };
    let said = match ask {
        PeerRequest::Keep { name, wrapped } => {
            PeerReply::Done(on_disk(&people, move |people| keeps(people, name, wrapped)).await)
        }
        PeerRequest::Give { names } => {
            let found = on_disk(&people, move |people| {
                let names = names.into_iter().take(BATCH);
                names.filter_map(|name| Some((name, people.wrapped(name).ok()??))).collect()
            });
            PeerReply::Given(found.await)
        }
        PeerRequest::Destroy { account_id, name, index } => {
            PeerReply::Done(destroy(&people, city, account_id, name, index).await)
        }
        PeerRequest::Check { names } => {
            let states = on_disk(&people, move |people| {
                names.into_iter().take(BATCH).map(|name| people.state(name)).collect()
            });
            PeerReply::Checked(states.await)
        }
        PeerRequest::Tell { about } => match tell(about).await {
            Some(json) => PeerReply::Told(json),
            None => return,
        },
    };
    // The other node may have stopped waiting.
    let _ = reply.send(storage::codec::encode(&said).into());
}

/// Deletes an encryption key because another node asks for it, but only if the city's log confirms
/// that the person was erased. Returns whether the key is deleted.
async fn destroy(
    people: &People,
    city: &CityHandle,
    account_id: AccountId,
    name: KeyName,
    index: u64,
) -> bool {
    if city.wait_applied(index, WITHIN).await.is_err() {
        return false;
    }
    let erased = match people.account(account_id) {
        Ok(account) => account.is_some_and(|it| !it.is_anybody() && it.key == Some(name)),
        Err(_) => false,
    };
    erased && on_disk(people, move |people| people.destroy(name).is_ok()).await
}

/// Requests missing encryption keys from the other nodes again and again, until they arrive.
pub async fn fetch(people: People, city: CityHandle) {
    let mut pause = *AGAIN.start();
    loop {
        // Goes through all of them, so that lost keys do not hold up those that a node has.
        let (mut after, mut left) = (None, 0);
        while let lacking @ [.., (last, _)] = &*people.lacking(after, BATCH) {
            after = Some(*last);
            let names: Vec<_> = lacking.iter().map(|it| it.1).collect();
            left += ask_for(&people, &city, names.clone()).await;
            people.were_asked(&names);
            let ids: Vec<_> = lacking.iter().map(|it| it.0).collect();
            on_disk(&people, |people| ids.into_iter().for_each(|id| people.check_again(id))).await;
        }
        // A key may also have come without being asked for.
        people.were_asked(&[]);
        people.not_found(left);
        if people.lacking_count() == 0 {
            people.key_missing().await;
            pause = *AGAIN.start();
            continue;
        }
        tokio::select! {
            () = tokio::time::sleep(pause) => {}
            () = people.key_missing() => {}
        }
        pause = (pause * 2).min(*AGAIN.end());
    }
}

/// Requests encryption keys from the other nodes. Returns how many of the keys no node had.
async fn ask_for(people: &People, city: &CityHandle, mut names: Vec<KeyName>) -> usize {
    let mut status = city.status();
    // The leader is known to run, while each silent node costs a timeout.
    let leader = status.leader.as_ref().map(|leader| leader.id);
    status.members.sort_by_key(|it| (Some(it.member.id) != leader, !it.voter));
    let others = status.members.iter().map(|it| it.member.id).filter(|id| *id != status.node_id);
    for id in others {
        let question = storage::codec::encode(&PeerRequest::Give { names: names.clone() }).into();
        let Some(answer) = city.ask(id, question, WITHIN).await else { continue };
        let Ok(PeerReply::Given(given)) = storage::codec::decode::<PeerReply>(&answer) else {
            continue;
        };
        let kept = on_disk(people, move |people| people.keep(given).unwrap_or_default()).await;
        names.retain(|name| !kept.contains(name));
        if names.is_empty() {
            break;
        }
    }
    names.len()
}
