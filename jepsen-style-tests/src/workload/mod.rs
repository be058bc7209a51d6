//! Workloads: activities of clients during faults, one file for each kind. Clients use only the
//! public API. They record each request and its result.

mod courier;
mod doors;
pub mod feed;
mod money;
mod orders;
mod register;
mod rush;
mod sessions;
mod transactions;
mod travel;
mod worker;

use crate::check::Invariant;
use crate::cities::Destination;
use crate::cluster::NodeAddresses;
use crate::history::{HistoryLine, LineKind, Recorder};
use crate::http::{HttpClient, HttpOutcome, Request};
use crate::random::Random;
use crate::shop::{Shop, ShopSize};
use anyhow::{Context, Result, bail};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::timeout;
use worker::Worker;

pub use crate::history::{PLACE, PLACE_FAR, TOO_FAR};
pub use orders::counted;

/// Timeout for an answer. It is longer than a node takes to report an unknown result.
const ANSWERED_WITHIN: Duration = Duration::from_secs(8);

/// A kind of workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Workload {
    /// Reads, writes and compare-and-set of single values.
    Register,
    /// Orders as transactions that append to two lists at once.
    Transactions,
    /// Orders with kitchens, couriers and stock.
    Orders,
    /// Card payments, refunds and tips, with each request sent several times.
    Money,
    /// Subscribers of the event feed, and searches while menus change.
    Feed,
    /// Login, token refresh and logout.
    Sessions,
    /// The activities of all workloads above at once, as on a busy evening.
    Dinner,
    /// Residents and visitors of two cities behind one directory.
    Travel,
}

impl Workload {
    /// All workloads in the order of the test matrix.
    pub const ALL: [Self; 8] = [
        Self::Register,
        Self::Transactions,
        Self::Orders,
        Self::Money,
        Self::Feed,
        Self::Sessions,
        Self::Dinner,
        Self::Travel,
    ];

    /// Name on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Self::Register => "register",
            Self::Transactions => "transactions",
            Self::Orders => "orders",
            Self::Money => "money",
            Self::Feed => "feed",
            Self::Sessions => "sessions",
            Self::Dinner => "dinner",
            Self::Travel => "travel",
        }
    }

    /// Letter that abbreviates the workload in the test matrix.
    pub fn letter(self) -> char {
        match self {
            Self::Register => 'A',
            Self::Transactions => 'B',
            Self::Orders => 'C',
            Self::Money => 'D',
            Self::Feed => 'E',
            Self::Sessions => 'F',
            Self::Dinner => 'G',
            Self::Travel => 'H',
        }
    }

    /// Short description.
    pub fn what(self) -> &'static str {
        match self {
            Self::Register => "read, write and compare-and-set of coupons, by version",
            Self::Transactions => "orders appended to the lists of restaurants and customers",
            Self::Orders => "orders from placing to delivery, with cancellations and limited stock",
            Self::Money => "payments, refunds, tips, cancellations and payout runs, each repeated",
            Self::Feed => "subscribers of events at all nodes, and edited and searched menus",
            Self::Sessions => "logins, token refreshes and revocations at all nodes",
            Self::Dinner => "all workloads above at once",
            Self::Travel => "two cities: residents, and visitors whose login is revoked at home",
        }
    }

    /// Invariants that a run of this workload must check. A run that could not check one of them
    /// proves nothing.
    pub fn promises(self) -> &'static [Invariant] {
        use Invariant::{I1, I2, I3, I4, I5, I6, I7, I8, I9, I10, I11, I12, I13, I14, I18, I19};
        match self {
            Self::Register => &[I2, I7, I12, I14],
            Self::Transactions => &[I3, I7, I12, I14],
            Self::Orders => &[I1, I4, I5, I7, I8, I10, I12, I13, I14],
            Self::Money => &[I1, I4, I6, I7, I10, I12, I14],
            Self::Feed => &[I1, I4, I7, I10, I11, I12, I14],
            Self::Sessions => &[I7, I9, I12, I14],
            Self::Travel => &[I7, I12, I14, I18, I19],
            Self::Dinner => &[I1, I2, I4, I5, I6, I7, I8, I9, I10, I11, I12, I13, I14],
        }
    }

    /// Whether the workload needs the external payment gateway.
    pub fn pays(self) -> bool {
        match self {
            Self::Money | Self::Dinner => true,
            Self::Register
            | Self::Transactions
            | Self::Orders
            | Self::Feed
            | Self::Sessions
            | Self::Travel => false,
        }
    }

    /// Restaurants and accounts that the workload needs.
    pub fn furniture(self) -> ShopSize {
        let some = ShopSize::default();
        match self {
            Self::Register | Self::Money => some,
            Self::Transactions => ShopSize { kitchens: 40, ..some },
            Self::Orders => ShopSize { couriers: orders::COURIERS, ..some },
            Self::Dinner => ShopSize { kitchens: 8, couriers: orders::COURIERS, ..some },
            Self::Feed => ShopSize { kitchens: 8, ..some },
            Self::Sessions => ShopSize { customers: 1, ..some },
            Self::Travel => ShopSize { customers: 0, ..some },
        }
    }
}

impl fmt::Display for Workload {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl FromStr for Workload {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let of = |one: &&Self| one.name() == text || one.letter().to_string() == text;
        Self::ALL.iter().find(of).copied().ok_or_else(|| {
            let all: Vec<_> = Self::ALL.iter().map(|one| one.name()).collect();
            format!("unknown workload {text}; choose one of {}", all.join(", "))
        })
    }
}

/// Shared context of all clients.
#[derive(Debug)]
pub struct Scene {
    /// Restaurants and accounts.
    pub shop: Arc<Shop>,
    /// Addresses of the nodes.
    pub doors: NodeAddresses,
    /// Recorder of the history.
    pub recorder: Arc<Recorder>,
    /// HTTP client.
    pub asker: HttpClient,
    /// Seed of the run.
    pub seed: u64,
    /// Names of the dishes that are edited during the run.
    pub words: Arc<Mutex<feed::DishNames>>,
    /// Both cities of a run with a directory. Empty if the run has one city.
    pub(crate) cities: Vec<Destination>,
    followers: Mutex<Vec<feed::Follower>>,
    families: Mutex<BTreeMap<String, String>>,
    processes: AtomicU64,
    acknowledged: watch::Sender<u64>,
}

impl Scene {
    /// Creates the context without starting any client.
    ///
    /// # Errors
    /// If the system provides no HTTP client.
    pub fn set(
        shop: Arc<Shop>,
        doors: NodeAddresses,
        recorder: Arc<Recorder>,
        seed: u64,
    ) -> Result<Self> {
        let asker = HttpClient::within(ANSWERED_WITHIN)?;
        let (acknowledged, _) = watch::channel(0);
        Ok(Self {
            shop,
            doors,
            recorder,
            asker,
            seed,
            words: Arc::default(),
            cities: Vec::new(),
            followers: Mutex::default(),
            families: Mutex::default(),
            processes: AtomicU64::new(0),
            acknowledged,
        })
    }

    /// Sends a request once and records it with its result. `show` selects the part of the answer
    /// for the history. An answer for which it returns nothing does not count.
    pub(crate) async fn ask(
        &self,
        url: &str,
        asked: HistoryLine,
        request: &Request,
        show: impl FnOnce(&Value) -> Option<Value>,
    ) -> HttpOutcome {
        let heard = |kind| HistoryLine { kind, ..asked.clone() };
        self.recorder.record(asked.clone());
        let mut outcome = self.asker.send(url, request).await;
        if let HttpOutcome::Done { body, .. } = &outcome {
            match show(body) {
                Some(value) => {
                    let log_index = outcome.index();
                    self.recorder.record(HistoryLine { value, log_index, ..heard(LineKind::Ok) });
                    self.acknowledged.send_modify(|count| *count += 1);
                    return outcome;
                }
                None => {
                    let why = "the result is unknown".to_owned();
                    outcome = HttpOutcome::Refused { why, again: true };
                }
            }
        }
        match &outcome {
            HttpOutcome::Done { .. } => {}
            HttpOutcome::Refused { why, .. } => {
                self.recorder
                    .record(HistoryLine { err: Some(why.clone()), ..heard(LineKind::Rejected) });
            }
            HttpOutcome::Unknown(why) => {
                self.recorder
                    .record(HistoryLine { err: Some(why.clone()), ..heard(LineKind::Unknown) });
            }
        }
        outcome
    }

    /// Subscribers of the event feed that reached its end. Complete only after the workload has
    /// ended.
    pub fn followers(&self) -> Vec<feed::Follower> {
        self.followers.lock().expect("nobody panics with the followers in hand").clone()
    }

    /// Newest access token of each login session, by the session's key in the history.
    pub fn families(&self) -> BTreeMap<String, String> {
        self.families.lock().expect("nobody panics with the families in hand").clone()
    }

    fn logged_in(&self, family: &str, token: &str) {
        let mut all = self.families.lock().expect("nobody panics with the families in hand");
        all.insert(family.to_owned(), token.to_owned());
    }

    fn followed(&self, follower: feed::Follower) {
        let mut all = self.followers.lock().expect("nobody panics with the followers in hand");
        all.push(follower);
    }

    /// A new process id for the history, which is never reused.
    pub fn process(&self) -> u64 {
        self.processes.fetch_add(1, Ordering::Relaxed)
    }

    /// Ids and HTTP addresses of the nodes.
    pub fn urls(&self) -> Vec<(u64, String)> {
        self.doors.read().expect("nobody panics with the doors in hand").clone()
    }
}

/// A running workload. Dropping it stops all clients.
#[derive(Debug)]
pub struct RunningWorkload {
    people: JoinSet<Result<()>>,
    stop: watch::Sender<bool>,
    acknowledged: watch::Receiver<u64>,
}

impl RunningWorkload {
    /// Starts all clients of a workload.
    pub fn start(workload: Workload, scene: &Arc<Scene>, random: &mut Random) -> Self {
        Self::with(scene, random, |crowd| crowd.let_in(workload))
    }

    /// Starts customers who only place orders, each at most once in `pace`.
    pub(crate) fn rush(scene: &Arc<Scene>, random: &mut Random, pace: Duration) -> Self {
        Self::with(scene, random, |crowd| rush::let_in(crowd, pace))
    }

    fn with(
        scene: &Arc<Scene>,
        random: &mut Random,
        let_in: impl FnOnce(&mut ClientSpawner<'_>),
    ) -> Self {
        let (stop, stopped) = watch::channel(false);
        let acknowledged = scene.acknowledged.subscribe();
        let mut crowd =
            ClientSpawner { scene: Arc::clone(scene), random, stopped, people: JoinSet::new() };
        let_in(&mut crowd);
        Self { people: crowd.people, stop, acknowledged }
    }

    /// Waits until this many more requests have succeeded.
    ///
    /// # Errors
    /// If they do not succeed in time or a client found a violation.
    pub async fn more(&mut self, yes: u64, within: Duration) -> Result<()> {
        let wanted = *self.acknowledged.borrow() + yes;
        let reached = self.acknowledged.wait_for(|count| *count >= wanted);
        match timeout(within, reached).await {
            Ok(reached) => reached.map(drop).context("all simulated people have stopped"),
            Err(_) => bail!("fewer than {yes} requests succeeded in {} s", within.as_secs()),
        }
    }

    /// Lets all clients finish their current activity and stops them.
    ///
    /// # Errors
    /// If a client found a violation.
    pub async fn finish(mut self) -> Result<()> {
        self.stop.send_replace(true);
        let mut met = Ok(());
        // Wait for all clients, even if one of them failed.
        while let Some(ended) = self.people.join_next().await {
            let ended = ended.context("somebody panicked").and_then(|ended| ended);
            met = met.and(ended);
        }
        met
    }
}

/// Starts the clients of a workload as tasks with a shared context.
struct ClientSpawner<'r> {
    scene: Arc<Scene>,
    random: &'r mut Random,
    stopped: watch::Receiver<bool>,
    people: JoinSet<Result<()>>,
}

impl ClientSpawner<'_> {
    fn let_in(&mut self, workload: Workload) {
        match workload {
            Workload::Register => register::let_in(self, register::PEOPLE),
            Workload::Transactions => transactions::let_in(self, transactions::PEOPLE),
            Workload::Orders => orders::let_in(self),
            Workload::Money => money::let_in(self, money::BUYERS),
            Workload::Feed => feed::let_in(self),
            Workload::Sessions => sessions::let_in(self, sessions::PEOPLE),
            Workload::Travel => travel::let_in(self),
            Workload::Dinner => {
                register::let_in(self, register::PEOPLE / 4);
                orders::let_in(self);
                money::let_in(self, money::BUYERS / 2);
                feed::let_in(self);
                sessions::let_in(self, sessions::PEOPLE / 2);
            }
        }
    }

    /// Creates a client that starts a new activity at most once per interval.
    fn worker(&mut self, pace: Duration) -> Worker {
        let scene = Arc::clone(&self.scene);
        Worker::new(scene, self.people.len(), self.random.fork(), pace, self.stopped.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn workload_is_found_by_name_or_letter() {
        for workload in Workload::ALL {
            assert_eq!(workload.name().parse(), Ok(workload));
            assert_eq!(workload.letter().to_string().parse(), Ok(workload));
        }
        assert!("registers".parse::<Workload>().unwrap_err().contains("transactions"));
    }
}
