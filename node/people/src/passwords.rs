//! Hashes passwords with Argon2id, before they enter the log.
//!
//! A few threads of the lowest priority do this, so that a flood of logins only uses CPU time that
//! nothing else needs. If they get no CPU time for long, an additional thread with a small but
//! certain share of the CPU does their work. So people can log in even at a node under constant
//! load.

use crate::vault::CityKeys;
use argon2::password_hash::phc::{Output, ParamsString, PasswordHash, Salt};
use argon2::{ARGON2ID_IDENT, Algorithm, Argon2, Block, Params, PasswordVerifier, Version};
use node_process::memory::{budget, is_lean};
use node_process::threads::set_priority;
use parking_lot::Mutex;
use std::collections::{HashSet, VecDeque};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, LazyLock, Weak};
use std::time::Duration;
use thread_priority::unix::NormalThreadSchedulePolicy;
use thread_priority::{ThreadPriority, ThreadPriorityValue};
use tokio::sync::{Semaphore, mpsc, oneshot};

/// Memory for hashing one password, in KiB. With 2 passes and 1 thread, this is OWASP's first
/// recommendation for Argon2id.
const MEMORY_KIB: u32 = 19_456;
/// Number of passes that Argon2id makes over its memory for one password.
const PASSES: u32 = 2;
/// Number of threads that hash one password together.
const LANES: u32 = 1;
/// Number of threads that hash passwords: half of the CPU cores, within this range. More threads
/// would slow down the other cores, since all share one memory cache.
const AT_ONCE: std::ops::RangeInclusive<usize> = 1..=8;
/// Maximum number of waiting requests, about three seconds of work. Further ones are rejected.
const WAITING: usize = 128;
/// The hashing threads count as stuck if they finish no password hash for this long. One hash
/// normally takes a tenth of this.
const STARVED_AFTER: Duration = Duration::from_millis(250);
/// Priority of the helper thread that takes over when the hashing threads get no CPU time, from 0
/// to 99. Equals `nice` 9, which gives a seventh of the CPU time of a normal thread.
const HELPERS_PRIORITY: u8 = 25;
/// Length of a hash in bytes.
const HASH_BYTES: usize = Params::DEFAULT_OUTPUT_LEN;
/// Allowed number of characters in a password.
const LETTERS: std::ops::RangeInclusive<usize> = 8..=256;

/// Common passwords of at least eight characters, which people may not choose. Taken from the
/// 20,000 most used ones that Django ships (BSD licence, collected by Royce Williams from data
/// breaches).
static COMMON: LazyLock<HashSet<&str>> =
    LazyLock::new(|| include_str!("common-passwords.txt").lines().collect());

/// Reason why a password could not be hashed or checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum HashingFailed {
    /// Too many requests are waiting. A retry may succeed.
    #[error("too many passwords are waiting to be checked")]
    Busy,
    /// Hashing failed.
    #[error("the password could not be hashed")]
    Failed,
}

/// Returns the reason why a new password is too weak. `None` if it is strong enough.
pub fn weakness(password: &str) -> Option<&'static str> {
    if !LETTERS.contains(&password.chars().count()) {
        return Some("must be 8 to 256 letters");
    }
    let common = COMMON.contains(password.to_lowercase().as_str());
    common.then_some("is a common password: choose another one")
}

/// Work for a password thread, usually hashing one password. If the thread is stuck, another one
/// runs the job again, and the first result counts.
type HashWork = dyn Fn(&mut Hasher) + Send + Sync;
type HashJob = Arc<HashWork>;

/// Hashes and checks passwords. Cheap to clone.
#[derive(Clone, Debug)]
pub struct Passwords {
    keys: CityKeys,
    /// Limits the number of waiting requests. The queues themselves have no limit, because stuck
    /// threads never remove the jobs that the additional thread has done for them.
    places: Arc<Semaphore>,
    queue: mpsc::UnboundedSender<HashJob>,
    /// Queue of the helper thread, which runs at a higher priority. It gets jobs that the hashing
    /// threads did not begin in time.
    stuck: mpsc::UnboundedSender<HashJob>,
    /// Jobs that the helper thread does not have, in the order of their arrival. It gets all of
    /// them together, so that a later login never overtakes earlier ones.
    arrived: Arc<Mutex<VecDeque<Weak<HashWork>>>>,
    /// Number of jobs that the threads of the lowest priority have finished.
    finished: Arc<AtomicU64>,
    /// Hash that belongs to no password. It is checked if a login does not exist, so that the
    /// answer takes the same time as for an existing one.
    nobody: Arc<str>,
}

impl Passwords {
    /// Starts the threads for hashing. They end when the last clone of this value is dropped.
    /// `keys` contains the secret that is mixed into each password.
    ///
    /// # Errors
    /// If the parameters of the hash are invalid.
    pub fn new(keys: CityKeys) -> Result<Self, HashingFailed> {
        Self::with_memory(keys, MEMORY_KIB)
    }

    /// Starts like [`Self::new`], but makes hashes that protect nothing. No configuration selects
    /// this.
    ///
    /// # Errors
    /// As [`Self::new`].
    pub fn cheap_for_tests(keys: CityKeys) -> Result<Self, HashingFailed> {
        Self::with_memory(keys, Params::MIN_M_COST)
    }

    fn with_memory(keys: CityKeys, memory_kib: u32) -> Result<Self, HashingFailed> {
        let params = params(memory_kib)?;
        let nobody = encoded(&params, &[0; 16], &[0; HASH_BYTES]);
        let nobody = nobody.map_err(|_| HashingFailed::Failed)?.to_string();
        let (queue, jobs) = mpsc::unbounded_channel::<HashJob>();
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        let threads = (cores / 2).clamp(*AT_ONCE.start(), budget().scaled(*AT_ONCE.end()));
        let jobs = Arc::new(Mutex::new(jobs));
        let finished = Arc::new(AtomicU64::new(0));
        for _ in 0..threads {
            let (jobs, finished, hasher) =
                (Arc::clone(&jobs), Arc::clone(&finished), Hasher::new(&params));
            spawn("passwords", move || work_off(&jobs, &finished, hasher))?;
        }
        let (stuck, jobs) = mpsc::unbounded_channel();
        spawn("passwords-help", move || help_out(jobs, &params))?;
        let places = Arc::new(Semaphore::new(WAITING));
        Ok(Self {
            keys,
            places,
            queue,
            stuck,
            arrived: Arc::default(),
            finished,
            nobody: nobody.into(),
        })
    }

    /// Hashes a new password. Returns the hash with its parameters in the PHC string format.
    ///
    /// # Errors
    /// If hashing fails or too many requests are waiting.
    pub async fn hash(&self, password: String) -> Result<String, HashingFailed> {
        let keys = self.keys.clone();
        self.in_turn(move |hasher| hasher.hash(&keys, &password)).await?
    }

    /// Checks a password against the stored hash `phc`. `None` stands for a login that does not
    /// exist: the answer is then always false, and takes the same time.
    ///
    /// # Errors
    /// If hashing fails or too many requests are waiting.
    pub async fn check(
        &self,
        password: String,
        phc: Option<String>,
    ) -> Result<bool, HashingFailed> {
        // Accounts without a password log in by code.
        let phc = phc.filter(|phc| !phc.is_empty());
        let (keys, known) = (self.keys.clone(), phc.is_some());
        let phc = phc.unwrap_or_else(|| self.nobody.to_string());
        let right = self.in_turn(move |hasher| hasher.check(&keys, &password, &phc)).await??;
        Ok(known && right)
    }

    /// Runs other expensive work on the threads for passwords, for requests that need no login.
    ///
    /// # Errors
    /// If it fails or too many requests are waiting.
    pub async fn run_on_pool<T: Send + 'static>(
        &self,
        work: impl Fn() -> T + Send + Sync + 'static,
    ) -> Result<T, HashingFailed> {
        self.in_turn(move |_| work()).await
    }

    async fn in_turn<T: Send + 'static>(
        &self,
        work: impl Fn(&mut Hasher) -> T + Send + Sync + 'static,
    ) -> Result<T, HashingFailed> {
        let _place = self.places.try_acquire().map_err(|_| HashingFailed::Busy)?;
        let (reply, mut done) = oneshot::channel();
        let reply = Mutex::new(Some(reply));
        let job: HashJob = Arc::new(move |hasher| {
            // The caller has stopped waiting or has the result from another thread.
            if reply.lock().as_ref().is_none_or(oneshot::Sender::is_closed) {
                return;
            }
            let answer = work(hasher);
            // The lock is released first: sending wakes a thread that may replace this one.
            let reply = reply.lock().take();
            if let Some(reply) = reply {
                let _ = reply.send(answer);
            }
        });
        {
            let mut arrived = self.arrived.lock();
            arrived.retain(|job| job.strong_count() > 0);
            arrived.push_back(Arc::downgrade(&job));
        }
        self.queue.send(Arc::clone(&job)).map_err(|_| HashingFailed::Failed)?;
        // The threads cannot report that they are stuck, since that takes CPU time.
        let mut finished = self.finished.load(Ordering::Relaxed);
        loop {
            if let Ok(answer) = tokio::time::timeout(STARVED_AFTER, &mut done).await {
                return answer.map_err(|_| HashingFailed::Failed);
            }
            let before = std::mem::replace(&mut finished, self.finished.load(Ordering::Relaxed));
            if before == finished {
                break;
            }
        }
        for job in self.arrived.lock().drain(..).filter_map(|job| job.upgrade()) {
            self.stuck.send(job).map_err(|_| HashingFailed::Failed)?;
        }
        done.await.map_err(|_| HashingFailed::Failed)
    }
}

fn spawn(name: &str, life: impl FnOnce() + Send + 'static) -> Result<(), HashingFailed> {
    let thread = std::thread::Builder::new().name(name.to_owned()).spawn(life);
    thread.map(drop).map_err(|_| HashingFailed::Failed)
}

/// Runs jobs on one thread until the queue is closed. The thread gets the lowest priority, so that
/// any other thread may interrupt it at any point and for long. So no thread of another priority
/// may wait for a lock that it holds.
fn work_off(
    jobs: &Mutex<mpsc::UnboundedReceiver<HashJob>>,
    finished: &AtomicU64,
    mut hasher: Hasher,
) {
    set_priority(ThreadPriority::Min, NormalThreadSchedulePolicy::Idle);
    loop {
        let job = jobs.lock().blocking_recv();
        let Some(job) = job else { return };
        job(&mut hasher);
        finished.fetch_add(1, Ordering::Relaxed);
    }
}

/// Runs the jobs that other threads did not begin in time, until the queue is closed. Those threads
/// cannot raise their own priority instead, because on Linux only root may do that.
fn help_out(mut jobs: mpsc::UnboundedReceiver<HashJob>, params: &Params) {
    if let Ok(priority) = ThreadPriorityValue::try_from(HELPERS_PRIORITY) {
        set_priority(ThreadPriority::Crossplatform(priority), NormalThreadSchedulePolicy::Other);
    }
    // Created at the first use, since most nodes never need it.
    let mut hasher = None;
    while let Some(job) = jobs.blocking_recv() {
        job(hasher.get_or_insert_with(|| Hasher::new(params)));
    }
}

/// Hashes passwords with Argon2id in memory that is reserved once, since allocating and freeing
/// 19 MiB delays every thread of the node. A [lean](is_lean) process accepts that, and keeps none.
struct Hasher {
    argon2: Argon2<'static>,
    memory: Vec<Block>,
}

impl Hasher {
    fn new(params: &Params) -> Self {
        let memory = vec![Block::default(); if is_lean() { 0 } else { params.block_count() }];
        Self { argon2: Argon2::new(Algorithm::Argon2id, Version::V0x13, params.clone()), memory }
    }

    fn hash(&mut self, keys: &CityKeys, password: &str) -> Result<String, HashingFailed> {
        let salt: [u8; 16] = keys.random().map_err(|_| HashingFailed::Failed)?;
        self.with_salt(keys, password, &salt)
            .map(|hash| hash.to_string())
            .map_err(|_| HashingFailed::Failed)
    }

    fn check(&mut self, keys: &CityKeys, password: &str, phc: &str) -> Result<bool, HashingFailed> {
        let known = PasswordHash::new(phc).map_err(|_| HashingFailed::Failed)?;
        let ours = ParamsString::try_from(self.argon2.params());
        let same_cost = ours.is_ok_and(|ours| ours == known.params);
        Ok(match &known.salt {
            // The comparison takes constant time.
            Some(salt) if same_cost => self
                .with_salt(keys, password, salt)
                .map_err(|_| HashingFailed::Failed)?
                .hash
                .is_some_and(|hash| Some(hash) == known.hash),
            // The hash was created with other parameters.
            Some(_) | None => self.argon2.verify_password(&keys.pepper(password), &known).is_ok(),
        })
    }

    fn with_salt(
        &mut self,
        keys: &CityKeys,
        password: &str,
        salt: &[u8],
    ) -> argon2::password_hash::Result<PasswordHash> {
        let mut out = [0; HASH_BYTES];
        let peppered = keys.pepper(password);
        let mut own =
            vec![Block::default(); self.argon2.params().block_count() - self.memory.len()];
        let memory = if own.is_empty() { &mut self.memory } else { &mut own };
        self.argon2.hash_password_into_with_memory(&peppered, salt, &mut out, memory)?;
        encoded(self.argon2.params(), salt, &out)
    }
}

fn params(memory_kib: u32) -> Result<Params, HashingFailed> {
    Params::new(memory_kib, PASSES, LANES, Some(HASH_BYTES)).map_err(|_| HashingFailed::Failed)
}

/// Puts a hash into the form in which it is stored, with its parameters and its salt.
fn encoded(
    params: &Params,
    salt: &[u8],
    hash: &[u8],
) -> argon2::password_hash::Result<PasswordHash> {
    Ok(PasswordHash {
        algorithm: ARGON2ID_IDENT,
        version: Some(Version::V0x13.into()),
        params: ParamsString::try_from(params)?,
        salt: Some(Salt::new(salt)?),
        hash: Some(Output::new(hash)?),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn password_check_rejects_wrong_passwords_and_unknown_logins() {
        let passwords = Passwords::new(CityKeys::new(&[1; 32])).unwrap();
        let phc = passwords.hash("correct horse".into()).await.unwrap();
        assert!(phc.starts_with("$argon2id$v=19$m=19456,t=2,p=1$"), "{phc}");
        assert!(!phc.contains("horse"));
        assert!(passwords.check("correct horse".into(), Some(phc.clone())).await.unwrap());
        // The check of an unknown login has the same parameters, so it takes as long.
        assert!(phc.split('$').take(4).eq(passwords.nobody.split('$').take(4)));
        assert!(!passwords.check("wrong horse".into(), Some(phc)).await.unwrap());
        assert!(!passwords.check("correct horse".into(), None).await.unwrap());
    }

    #[tokio::test]
    async fn password_checks_are_rejected_if_too_many_are_waiting() {
        let passwords = Passwords::new(CityKeys::new(&[1; 32])).unwrap();
        let flood = (0..400).map(|_| passwords.check("not this one".into(), None));
        let answers = futures_util::future::join_all(flood).await;
        let served = answers.iter().filter(|answer| **answer == Ok(false)).count();
        let busy = answers.iter().filter(|answer| **answer == Err(HashingFailed::Busy)).count();
        assert_eq!(served + busy, 400);
        assert!((WAITING..WAITING + 100).contains(&served), "{served}");
        assert_eq!(passwords.check("after it".into(), None).await, Ok(false));
    }

    /// Creates password threads that never get CPU time: nobody takes a job from their queue.
    fn stuck_passwords() -> (Passwords, mpsc::UnboundedReceiver<HashJob>) {
        let (queue, jobs) = mpsc::unbounded_channel();
        let (stuck, helps) = mpsc::unbounded_channel();
        spawn("passwords-help", move || help_out(helps, &params(MEMORY_KIB).unwrap())).unwrap();
        let places = Arc::new(Semaphore::new(2));
        let (keys, finished) = (CityKeys::new(&[1; 32]), Arc::default());
        let (arrived, nobody) = (Arc::default(), String::new().into());
        (Passwords { keys, places, queue, stuck, arrived, finished, nobody }, jobs)
    }

    #[tokio::test(start_paused = true)]
    async fn helper_thread_gets_jobs_in_the_order_of_their_arrival() {
        let (passwords, _jobs) = stuck_passwords();
        let (passwords, order) = (&passwords, Arc::new(Mutex::new(Vec::new())));
        let job = |name| {
            let order = Arc::clone(&order);
            passwords.run_on_pool(move || order.lock().push(name))
        };
        // The first one sees progress and keeps waiting. The second one sees none.
        let mut first = std::pin::pin!(job("first"));
        assert!(futures_util::FutureExt::now_or_never(&mut first).is_none());
        tokio::time::advance(STARVED_AFTER / 2).await;
        passwords.finished.fetch_add(1, Ordering::Relaxed);
        assert_eq!(tokio::join!(first, job("second")), (Ok(()), Ok(())));
        assert_eq!(*order.lock(), ["first", "second"]);
    }

    #[tokio::test]
    async fn helper_thread_checks_passwords_if_the_hashing_threads_get_no_cpu_time() {
        let (passwords, _jobs) = stuck_passwords();
        for _ in 0..2 {
            let both = ["correct horse", "wrong horse"].map(|horse| passwords.hash(horse.into()));
            let both = futures_util::future::join_all(both);
            let hashed =
                tokio::time::timeout(Duration::from_secs(60), both).await.expect("in time");
            assert!(hashed.iter().all(|hash| hash.as_ref().unwrap().starts_with("$argon2id$")));
        }
    }

    #[tokio::test(start_paused = true)]
    async fn helper_thread_gets_no_job_while_the_hashing_threads_make_progress() {
        let (mut passwords, _jobs) = stuck_passwords();
        let (stuck, mut helps) = mpsc::unbounded_channel();
        passwords.stuck = stuck;
        let finished = Arc::clone(&passwords.finished);
        let waits = tokio::spawn(async move { passwords.hash("correct horse".into()).await });
        for _ in 0..50 {
            tokio::time::advance(STARVED_AFTER / 2).await;
            finished.fetch_add(1, Ordering::Relaxed);
            assert!(helps.try_recv().is_err());
        }
        assert!(helps.recv().await.is_some(), "nothing is finished any more");
        waits.abort();
    }

    #[test]
    fn common_and_short_passwords_are_rejected() {
        for weak in ["", "1234567", "password", "PassWord1", "qwertyuiop"] {
            assert!(weakness(weak).is_some(), "{weak}");
        }
        for fine in ["correct horse battery", "äöüß-äöüß", &"x".repeat(256)] {
            assert_eq!(weakness(fine), None, "{fine}");
        }
        assert!(weakness(&"x".repeat(257)).is_some());
    }
}
