//! Reads blocks for `storage`, whose views are not asynchronous. The caller's thread waits, after
//! it has handed its other tasks to another thread.

use super::places::{PlaceError, Places};
use futures_util::future::{Either, join_all, select};
use node_process::metrics::Metrics;
use node_process::threads::{COLD_WAITERS, Threads};
use parking_lot::Mutex;
use std::pin::pin;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, OnceLock, mpsc};
use std::time::{Duration, Instant};
use storage::{BatchBlock, ColdFailure, Reader};
use tokio::runtime::{Handle, RuntimeFlavor};
use tokio::sync::Semaphore;

/// Time in which one of the places must answer.
const ANSWER_WITHIN: Duration = Duration::from_secs(3);
/// Time after which the other place is asked too.
const OTHER_AFTER: Duration = Duration::from_secs(1);
/// Time for which reads fail at once after no place has answered in time.
const REST: Duration = Duration::from_secs(2);
/// Callers can be customers, so the cause is only logged.
const AWAY: &str = "older records cannot be read at the moment: try again later";

type BlockBytes = Result<Vec<u8>, ColdFailure>;

/// Reads blocks from whichever place answers.
struct BlockReader {
    places: Arc<Places>,
    /// `None` in a program that runs no node.
    metrics: Option<Metrics>,
    /// Place that has answered last, which is asked first.
    preferred: AtomicUsize,
    silent_at: Mutex<Option<Instant>>,
}

/// Lets `reader`, and all other readers of its store, read these places.
///
/// # Errors
/// If the system provides no thread.
pub(crate) fn attach_reader(
    places: &Arc<Places>,
    reader: &Reader,
    metrics: Option<Metrics>,
) -> std::io::Result<()> {
    ReadPlaces::default().set(places, reader, metrics)
}

/// The places that the readers of a store use, which can be replaced. Cheap to clone.
#[derive(Clone, Default)]
pub(super) struct ReadPlaces(Arc<OnceLock<Arc<Mutex<Arc<BlockReader>>>>>);

impl ReadPlaces {
    /// Sends all further reads to these places. Fails like [`attach_reader`].
    pub(super) fn set(
        &self,
        places: &Arc<Places>,
        reader: &Reader,
        metrics: Option<Metrics>,
    ) -> std::io::Result<()> {
        let (preferred, silent_at) = Default::default();
        let blocks =
            Arc::new(BlockReader { places: Arc::clone(places), metrics, preferred, silent_at });
        if let Some(current) = self.0.get() {
            *current.lock() = blocks;
        } else {
            let threads = Threads::of_cold_storage()?;
            attach(
                Arc::clone(self.0.get_or_init(|| Arc::new(Mutex::new(blocks)))),
                threads,
                reader,
            );
        }
        Ok(())
    }
}

fn attach(current: Arc<Mutex<Arc<BlockReader>>>, threads: Threads, reader: &Reader) {
    let waiters = Semaphore::new(COLD_WAITERS);
    reader.attach_cold(Box::new(move |wanted| {
        let blocks = Arc::clone(&current.lock());
        let away = || vec![Err(ColdFailure::Away(AWAY.to_owned())); wanted.len()];
        let is_resting = blocks.silent_at.lock().is_some_and(|at| at.elapsed() < REST);
        let Some(_place) = waiters.try_acquire().ok().filter(|_| !is_resting) else {
            return away();
        };
        let (answer, answered) = mpsc::channel();
        let wanted = wanted.to_vec();
        threads.handle().spawn(async move {
            // The caller may be gone.
            let _ = answer.send(join_all(wanted.iter().map(|it| blocks.read(it))).await);
        });
        waiting(|| answered.recv_timeout(2 * ANSWER_WITHIN)).unwrap_or_else(|_| away())
    }));
}

/// Runs code that blocks, without stopping the other tasks of this thread.
fn waiting<T>(wait: impl FnOnce() -> T) -> T {
    match Handle::try_current().map(|runtime| runtime.runtime_flavor()) {
        Ok(RuntimeFlavor::MultiThread) => tokio::task::block_in_place(wait),
        Ok(_) | Err(_) => wait(),
    }
}

impl BlockReader {
    async fn read(&self, wanted: &BatchBlock) -> BlockBytes {
        let errors = match tokio::time::timeout(ANSWER_WITHIN, self.ask_places(wanted)).await {
            Ok(Ok(bytes)) => {
                self.metrics.iter().for_each(Metrics::cold_read);
                return Ok(bytes);
            }
            Ok(Err(errors)) => errors,
            Err(_) => {
                tracing::warn!(within = ?ANSWER_WITHIN, "cold storage does not answer");
                *self.silent_at.lock() = Some(Instant::now());
                self.note_failure();
                Vec::new()
            }
        };
        Err(match errors.first().filter(|_| errors.iter().all(PlaceError::is_loss)) {
            Some(first) => ColdFailure::Damaged(format!(
                "{} in cold storage: operators can run `fdctl cold verify --full`",
                first.error
            )),
            None => ColdFailure::Away(AWAY.to_owned()),
        })
    }

    fn note_failure(&self) {
        self.metrics.iter().for_each(Metrics::cold_failed);
        self.places.has_failed.notify_one();
    }

    /// Asks the preferred place, and the other one if that fails or is slow.
    async fn ask_places(&self, wanted: &BatchBlock) -> Result<Vec<u8>, Vec<PlaceError>> {
        let first = self.preferred.load(Ordering::Relaxed);
        let mut asked = pin!(self.ask(first, wanted));
        if self.places.all.len() == 1 {
            return asked.await.map_err(|error| vec![error]);
        }
        let other = pin!(self.ask(1 - first, wanted));
        let (answer, rest) = match tokio::time::timeout(OTHER_AFTER, &mut asked).await {
            Ok(answer) => (answer, other),
            Err(_) => match select(asked, other).await {
                Either::Left(both) | Either::Right(both) => both,
            },
        };
        match answer {
            Ok(bytes) => Ok(bytes),
            Err(error) => rest.await.map_err(|second| vec![error, second]),
        }
    }

    async fn ask(&self, place: usize, (batch, block): &BatchBlock) -> Result<Vec<u8>, PlaceError> {
        let read = self.places.read_block(place, (batch, *block)).await;
        match &read {
            Ok(_) => self.preferred.store(place, Ordering::Relaxed),
            Err(error) => {
                tracing::warn!(%error, "a block of cold storage cannot be read");
                match error.is_loss() {
                    true => self.places.failed.add(batch.id),
                    false => *self.places.refused.lock() = Some((place, (batch.clone(), *block))),
                }
                self.note_failure();
            }
        }
        read
    }
}
