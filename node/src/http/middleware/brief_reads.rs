//! Answers searches and lists of restaurants on the thread of their connection while that is cheap.
//!
//! Most of them take less time than the way to another thread and back. Two limits keep them from
//! delaying other requests: a read gives up as soon as it needs more than a little work, and all
//! brief reads together get only a share of the time. Beyond either limit a read runs on the
//! threads for long reads, where it waits behind others of its kind.

use super::long_reads::aside;
use crate::http::request::error::{ApiError, ApiResult};
use api::codes::Code;
use node_derived::lists::door::Effort;
use node_process::threads::LongReads;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

/// Share of the time of the threads for requests that brief reads may use, in percent.
const SHARE_PERCENT: u64 = 75;
/// Time for which brief reads may use their share in advance.
const IN_ADVANCE: Duration = Duration::from_millis(10);
/// Longest time that is counted for one read. A longer one was interrupted by the system.
const LONGEST: Duration = Duration::from_millis(1);
/// Factor for the counted time of a read that gives up. Its work is lost, so few are tried.
const GIVEN_UP_FACTOR: u32 = 10;

/// Time budget of the reads that run on the threads of connections. Cheap to clone.
#[derive(Clone, Debug)]
pub(crate) struct BriefReads(Arc<Budget>);

/// All moments are in nanoseconds since `began`.
#[derive(Debug)]
struct Budget {
    began: Instant,
    /// Number of threads for requests.
    threads: u64,
    /// Moment up to which the reads so far have used their share.
    used_until: AtomicU64,
}

fn nanoseconds(time: Duration) -> u64 {
    u64::try_from(time.as_nanos()).unwrap_or(u64::MAX)
}

impl BriefReads {
    /// Creates an unused budget for the threads of the current runtime.
    pub(crate) fn new() -> Self {
        let threads = tokio::runtime::Handle::current().metrics().num_workers() as u64;
        Self(Arc::new(Budget { began: Instant::now(), threads, used_until: AtomicU64::new(0) }))
    }

    /// Runs a read on this thread if it is brief, and otherwise on the threads for long reads.
    /// `read` returns `None` if it needs more than the given effort.
    ///
    /// # Errors
    /// The error of `read`, or that of [`aside`].
    pub(crate) async fn run<T: Send + 'static>(
        &self,
        long_reads: &LongReads,
        read: impl Fn(Effort) -> ApiResult<Option<T>> + Send + 'static,
    ) -> ApiResult<T> {
        let began = Instant::now();
        if self.has_time(began) {
            let answer = read(Effort::Brief);
            let factor = if matches!(answer, Ok(None)) { GIVEN_UP_FACTOR } else { 1 };
            let took = began.elapsed();
            self.spend(began, took.min(LONGEST) * factor);
            if let Some(answer) = answer? {
                return Ok(answer);
            }
        }
        let work = async move { read(Effort::Unlimited) };
        let answer = aside(long_reads, long_reads.browsing_place(), work).await??;
        answer.ok_or_else(|| ApiError::because(Code::Internal, "a read without a limit gave up"))
    }

    fn moment(&self, at: Instant) -> u64 {
        nanoseconds(at.duration_since(self.0.began))
    }

    fn has_time(&self, now: Instant) -> bool {
        self.0.used_until.load(Ordering::Relaxed) <= self.moment(now + IN_ADVANCE)
    }

    fn spend(&self, began: Instant, took: Duration) {
        let (budget, now) = (&*self.0, self.moment(began));
        let used = nanoseconds(took) * 100 / (SHARE_PERCENT * budget.threads);
        budget.used_until.fetch_max(now, Ordering::Relaxed);
        budget.used_until.fetch_add(used, Ordering::Relaxed);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use node_process::threads::Threads;

    /// Offers the budget one read after another for a second, each of 100 µs. Returns the percentage
    /// of the reads that it allows.
    fn allowed_percent() -> u64 {
        let (reads, took) = (BriefReads::new(), Duration::from_micros(100));
        let mut allowed = 0;
        for now in (0..10_000_u32).map(|step| reads.0.began + step * took) {
            if reads.has_time(now) {
                reads.spend(now, took);
                allowed += 1;
            }
        }
        allowed / 100
    }

    #[tokio::test]
    async fn brief_reads_get_their_share_of_the_time() {
        assert_eq!(allowed_percent(), SHARE_PERCENT);
    }

    #[tokio::test]
    async fn read_moves_to_the_threads_for_long_reads_if_it_gives_up_or_the_share_is_used() {
        let threads = Threads::of_long_reads().unwrap();
        let (brief, long) = (BriefReads::new(), LongReads::on(&threads));
        let runs_aside = async |is_brief: bool| {
            let read = move |effort| {
                let is_aside = std::thread::current().name() == Some("long-reads");
                Ok((is_brief || effort == Effort::Unlimited).then_some(is_aside))
            };
            brief.run(&long, read).await.unwrap()
        };
        assert!(!runs_aside(true).await);
        assert!(runs_aside(false).await);
        brief.0.used_until.store(u64::MAX, Ordering::Relaxed);
        assert!(runs_aside(true).await);
    }
}
