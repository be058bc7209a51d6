//! The node's groups of threads. Work in one group does not delay the others.
//!
//! | threads | work | priority |
//! |---|---|---|
//! | log | heartbeats, log entries, state changes | higher |
//! | program | requests, connections, tasks of the leader | normal |
//! | long reads | searches, lists, exports, the search index | lower |
//! | passwords | hashes | idle time only |
//! | cold storage | reads of old records from files | normal |
//!
//! A search uses a thread for some milliseconds. Sixteen searches at once on the threads of the log
//! would delay the leader's heartbeats, and the city would elect another leader.

use crate::given_clock::GivenClock;
use std::future::Future;
use std::io;
use std::num::NonZero;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, mpsc};
use std::time::Duration;
use thread_priority::unix::{
    NormalThreadSchedulePolicy, ThreadSchedulePolicy, set_thread_priority_and_policy,
    thread_native_id,
};
use thread_priority::{ThreadPriority, ThreadPriorityValue};
use tokio::runtime::{Builder, Handle, Runtime};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio_util::task::AbortOnDropHandle;

/// Number of threads for the city's log. More have no use, and with only one a large log entry
/// would delay the heartbeats.
const OF_THE_LOG: std::ops::RangeInclusive<usize> = 2..=4;
/// Priority of the threads for the city's log, from 0 to 99. Equals `nice` -5, which gives
/// three times the CPU time of a normal thread.
const HIGHER: u8 = 60;
/// Priority of normal threads, from 0 to 99. Equals `nice` 0.
const USUAL: u8 = 48;
/// Priority of the threads for long reads, from 0 to 99. Equals `nice` 5, which gives a third of
/// the CPU time of a normal thread. It is not lower, because other threads may wait for a lock or
/// memory that such a thread holds.
const LOWER: u8 = 35;
/// Maximum number of long reads, running or waiting: of customers who browse, and again of all
/// others. Further ones are rejected.
const LONG_READS: usize = 512;
/// Maximum number of long reads that occupy a whole thread each, such as exports of all data.
const BLOCKING: usize = 16;
/// Maximum number of requests that wait for cold storage. Each occupies a thread meanwhile.
pub const COLD_WAITERS: usize = 32;
/// Maximum time to wait for the end of the threads when the node stops.
const END_WITHIN: Duration = Duration::from_secs(5);

/// A group of threads. Dropping this value aborts their work and waits for their end.
#[derive(Debug)]
pub struct Threads {
    runtime: Option<Runtime>,
}

impl Threads {
    /// Creates the threads for the city's log: they exchange log entries with the other nodes and
    /// apply them.
    ///
    /// # Errors
    /// If the system provides no threads.
    pub fn of_the_log() -> io::Result<Self> {
        let workers = cores().clamp(*OF_THE_LOG.start(), *OF_THE_LOG.end());
        // The non-blocking threads start first. Blocking ones, such as for reading a snapshot,
        // start later and get the normal priority. They must set it, since a thread inherits the
        // priority of its creator.
        let started = AtomicUsize::new(0);
        let is_worker = move || started.fetch_add(1, Ordering::Relaxed) < workers;
        let (note_start, starts) = mpsc::channel();
        let mut threads = Builder::new_multi_thread();
        threads.worker_threads(workers).thread_name("log");
        threads.on_thread_start(with_this_clock(move || {
            set_nice(if is_worker() { HIGHER } else { USUAL });
            let _ = note_start.send(()); // nobody waits for the blocking threads
        }));
        let runtime = Some(threads.enable_all().build()?);
        // Otherwise an early blocking thread could take the priority of a non-blocking one.
        starts.iter().take(workers).for_each(drop);
        Ok(Self { runtime })
    }

    /// Creates the threads for long reads. One core stays free if there are several.
    ///
    /// # Errors
    /// If the system provides no threads.
    pub fn of_long_reads() -> io::Result<Self> {
        let mut threads = Builder::new_multi_thread();
        threads
            .worker_threads(cores().saturating_sub(1).max(1))
            .max_blocking_threads(BLOCKING + COLD_WAITERS)
            .thread_name("long-reads")
            .on_thread_start(with_this_clock(|| set_nice(LOWER)));
        Ok(Self { runtime: Some(threads.enable_all().build()?) })
    }

    /// Creates the thread that reads cold storage while other threads wait for it.
    ///
    /// # Errors
    /// If the system provides no threads.
    pub fn of_cold_storage() -> io::Result<Self> {
        let mut threads = Builder::new_multi_thread();
        threads.worker_threads(1).max_blocking_threads(2 * COLD_WAITERS).thread_name("cold");
        threads.on_thread_start(with_this_clock(|| ()));
        Ok(Self { runtime: Some(threads.enable_all().build()?) })
    }

    /// Creates the threads for requests and tasks of a node that a test has given a clock.
    ///
    /// # Errors
    /// If the system provides no threads.
    pub fn following(clock: GivenClock) -> io::Result<Self> {
        let mut threads = Builder::new_multi_thread();
        threads.thread_name("program").on_thread_start(move || clock.follow());
        Ok(Self { runtime: Some(threads.enable_all().build()?) })
    }

    /// Handle for starting work on the threads of this group.
    pub fn handle(&self) -> &Handle {
        self.runtime.as_ref().expect("taken only when this is gone").handle()
    }

    /// Stops the threads and waits until they have released everything, such as open files.
    pub async fn end(mut self) {
        let Some(threads) = self.runtime.take() else { return };
        // Waiting for a runtime is only allowed on a thread that may block.
        let ended = tokio::task::spawn_blocking(move || threads.shutdown_timeout(END_WITHIN));
        if let Err(error) = ended.await {
            tracing::warn!(%error, "some threads did not stop correctly");
        }
    }
}

impl Drop for Threads {
    fn drop(&mut self) {
        // A thread that still uses RocksDB when the process exits aborts the process. Only a thread
        // outside of any runtime may wait for one.
        let Some(threads) = self.runtime.take() else { return };
        if std::thread::spawn(move || threads.shutdown_timeout(END_WITHIN)).join().is_err() {
            tracing::warn!("some threads did not stop correctly");
        }
    }
}

/// Runs long reads, such as searches and exports, on their own threads. Cheap to clone.
#[derive(Clone, Debug)]
pub struct LongReads {
    threads: Handle,
    places: Arc<Semaphore>,
    browsing_places: Arc<Semaphore>,
}

impl LongReads {
    /// Creates a handle for long reads on these threads.
    pub fn on(threads: &Threads) -> Self {
        let [places, browsing_places] = [(); 2].map(|()| Arc::new(Semaphore::new(LONG_READS)));
        Self { threads: threads.handle().clone(), places, browsing_places }
    }

    /// Counts one more long read, such as an export, against their limit. `None` if too
    /// many are running or waiting.
    pub fn place(&self) -> Option<OwnedSemaphorePermit> {
        Arc::clone(&self.places).try_acquire_owned().ok()
    }

    /// Counts a long read of somebody who looks for food. These have a limit of their own, so that
    /// they cannot keep out people at work.
    pub fn browsing_place(&self) -> Option<OwnedSemaphorePermit> {
        Arc::clone(&self.browsing_places).try_acquire_owned().ok()
    }

    /// Runs an asynchronous long read and returns its result. The work is aborted if the caller
    /// stops waiting. If the work panics, the caller panics too. `None` if the node is stopping.
    pub async fn run<T: Send + 'static>(
        &self,
        work: impl Future<Output = T> + Send + 'static,
    ) -> Option<T> {
        finished(AbortOnDropHandle::new(self.threads.spawn(work))).await
    }

    /// Runs blocking code, such as an export of all data, on a thread for long reads and returns
    /// its result. If the code panics, the caller panics too. `None` if the node is stopping.
    pub async fn block<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Option<T> {
        finished(AbortOnDropHandle::new(self.threads.spawn_blocking(work))).await
    }

    /// Starts a long read without waiting for its result.
    pub fn start(&self, work: impl Future<Output = ()> + Send + 'static) {
        drop(self.threads.spawn(work));
    }
}

async fn finished<T>(task: AbortOnDropHandle<T>) -> Option<T> {
    match task.await {
        Ok(done) => Some(done),
        Err(error) => match error.try_into_panic() {
            Ok(panic) => std::panic::resume_unwind(panic),
            Err(_) => None,
        },
    }
}

/// Extends the start of a new thread, so that it follows the clock of the calling one.
fn with_this_clock(start: impl Fn() + Send + Sync + 'static) -> impl Fn() + Send + Sync + 'static {
    let clock = GivenClock::current();
    move || {
        clock.iter().for_each(GivenClock::follow);
        start();
    }
}

fn cores() -> usize {
    std::thread::available_parallelism().map_or(1, NonZero::get)
}

fn set_nice(priority: u8) {
    if let Ok(priority) = ThreadPriorityValue::try_from(priority) {
        let priority = ThreadPriority::Crossplatform(priority);
        set_priority(priority, NormalThreadSchedulePolicy::Other);
    }
}

/// Sets the priority of the calling thread. If the system refuses, as it does with higher
/// priorities for most programs, the priority stays unchanged.
pub fn set_priority(priority: ThreadPriority, policy: NormalThreadSchedulePolicy) {
    let (me, policy) = (thread_native_id(), ThreadSchedulePolicy::Normal(policy));
    if let Err(error) = set_thread_priority_and_policy(me, priority, policy) {
        tracing::debug!(?error, ?priority, "the priority of a thread could not be changed");
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use futures_util::future::BoxFuture;

    /// Reads the priority of the calling thread (`nice`) from the 19th field of its status file.
    /// The 2nd field may contain spaces and ends with `)`.
    fn nice() -> i32 {
        let stat = std::fs::read_to_string("/proc/thread-self/stat").unwrap();
        let (_, fields) = stat.rsplit_once(')').unwrap();
        fields.split_whitespace().nth(16).unwrap().parse().unwrap()
    }

    #[tokio::test]
    async fn long_reads_start_with_a_lower_priority_than_the_threads_of_the_log() {
        let (log, reads) = (Threads::of_the_log().unwrap(), Threads::of_long_reads().unwrap());
        let long = LongReads::on(&reads);
        let usual = nice();
        for found in [long.run(async { nice() }).await, long.block(nice).await] {
            // If the whole test already has a lower priority, the threads keep that.
            assert!(found == Some(5) || (usual > 5 && found == Some(usual)), "{found:?}");
        }
        // A higher priority requires a permission that some machines do not give.
        let of_the_log = log.handle().spawn(async { nice() }).await.unwrap();
        assert!([usual, -5].contains(&of_the_log), "{of_the_log}");
        let blocks = log.handle().spawn_blocking(nice).await.unwrap();
        assert!([usual, 0].contains(&blocks), "a blocking thread has the priority {blocks}");
        reads.end().await;
        assert_eq!(long.run(async {}).await, None, "they have ended");
        drop(log);
    }

    #[tokio::test]
    async fn dropping_a_group_of_threads_waits_for_its_blocking_work() {
        let threads = Threads::of_long_reads().unwrap();
        let (open, closed) = std::sync::mpsc::channel::<()>();
        let (begins, begun) = tokio::sync::oneshot::channel();
        threads.handle().spawn(async move {
            let _open = open;
            std::future::pending::<()>().await;
        });
        // The work goes on until the drop has aborted the task above.
        let work = threads.handle().spawn_blocking(move || (begins.send(()), closed.recv()));
        begun.await.unwrap();
        drop(threads);
        assert!(work.is_finished());
    }

    #[tokio::test]
    async fn long_read_is_aborted_when_its_caller_stops_waiting() {
        let reads = Threads::of_long_reads().unwrap();
        let long = LongReads::on(&reads);
        let (held, mut freed) = tokio::sync::mpsc::channel::<()>(1);
        let work = async move {
            let _held = held;
            std::future::pending::<()>().await;
        };
        let waits = Duration::from_millis(10);
        assert!(tokio::time::timeout(waits, long.run(work)).await.is_err());
        assert_eq!(freed.recv().await, None, "what it held is free");
    }

    #[tokio::test]
    async fn panic_of_a_long_read_is_passed_on_to_its_caller() {
        let reads = Threads::of_long_reads().unwrap();
        let long = LongReads::on(&reads);
        let breaks: BoxFuture<'static, ()> = Box::pin(async { panic!("a broken row") });
        let waits = tokio::spawn(async move { long.run(breaks).await });
        let told = waits.await.unwrap_err().into_panic();
        assert_eq!(told.downcast_ref::<&str>(), Some(&"a broken row"));
    }

    #[tokio::test]
    async fn long_read_beyond_the_limit_is_rejected() {
        let reads = Threads::of_long_reads().unwrap();
        let long = LongReads::on(&reads);
        let mut places: Vec<_> = (0..LONG_READS).map(|_| long.place().unwrap()).collect();
        assert!(long.place().is_none());
        places.pop();
        assert!(long.place().is_some());
    }
}
