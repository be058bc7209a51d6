//! Changes the priority of the log's threads with the load of the machine.
//!
//! While the cores have idle time, all work is done soon and the priority only decides who waits.
//! The log then lets requests go first, since most of them are much shorter than a write. When the
//! cores are full, the log goes first, so that reads cannot hold up orders and heartbeats.
//!
//! After a restart, a node applies old entries for seconds while the other nodes answer clients.
//! That work gets a low priority, so that it does not delay nodes on the same cores.

use super::{USUAL, idle};
use parking_lot::Mutex;
use rustix::process::{Pid, getpriority_process, setpriority_process};
use std::collections::VecDeque;
use std::io;
use std::sync::Arc;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::{Duration, Instant};
use thread_priority::unix::{
    NormalThreadSchedulePolicy as Policy, ThreadId, ThreadSchedulePolicy,
    set_thread_priority_and_policy, thread_native_id,
};
use thread_priority::{ThreadPriority, ThreadPriorityValue};

/// Interval at which the idle time is read.
const LOOK_EVERY: Duration = Duration::from_millis(200);
/// Number of intervals that are judged together. Cores that are full for a moment change nothing,
/// since the higher priority would make the queue of requests longer.
const INTERVALS: usize = 6;
/// Idle time from which the cores do not count as full, in percent of one core.
const IDLE_PERCENT: u32 = 25;
/// Value of `nice` while the log lets requests go first.
const BEHIND_REQUESTS: i32 = 5;
/// Lowest value of `nice` that a thread of the log has otherwise.
const BEFORE_REQUESTS: i32 = -5;
/// Value of `nice` of the threads that apply entries or wait for a disk, while the node catches up.
const CATCHING_UP: i32 = 10;
/// Number of intervals after which that priority ends in any case. On full cores, the node might
/// never catch up otherwise, and a majority may need its vote.
const CATCH_UP_INTERVALS: usize = 50;

/// A moment, and the idle time of the cores up to it.
type Reading = (Instant, Duration);

/// Input of the thread that adapts the priority.
#[derive(Clone, Copy, Debug)]
enum Input {
    /// An interval has ended. `None` if the idle time cannot be read.
    Interval(Option<Reading>),
    /// The node begins to answer clients.
    CaughtUp,
}

/// Conditions that decide the priority. With the default value, threads keep their initial one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Conditions {
    has_idle_time: bool,
    is_catching_up: bool,
}

/// Handle of the thread that adapts the priority. Dropping it ends the thread.
#[derive(Debug)]
pub(super) struct PriorityThread(mpsc::Sender<()>);

impl PriorityThread {
    /// Ends the low priority that a node has after its start.
    pub(super) fn note_caught_up(&self) {
        let _ = self.0.send(()); // the thread has ended if it may not change priorities
    }
}

/// The running threads of the log, and their current priority.
#[derive(Debug, Default)]
pub(super) struct LogPriority(Mutex<State>);

#[derive(Debug, Default)]
struct State {
    threads: Vec<LogThread>,
    conditions: Conditions,
}

#[derive(Debug)]
struct LogThread {
    handle: ThreadId,
    id: Pid,
    /// Value of `nice` while the cores are full.
    nice: i32,
}

impl LogThread {
    fn current() -> Option<Self> {
        // The link leads to another process's number if `/proc` is from another namespace.
        let link = std::fs::read_link("/proc/thread-self").ok()?;
        let id = link.strip_prefix(format!("{}/task", std::process::id())).ok()?;
        let id = Pid::from_raw(id.to_str()?.parse().ok()?)?;
        Some(Self { handle: thread_native_id(), id, nice: getpriority_process(None).ok()? })
    }

    /// Changes the priority of this thread. Also resets `nice` of the calling thread to 0, since
    /// the library cannot change a policy without that.
    fn set(&self, conditions: Conditions) {
        // Only the non-blocking threads, which exchange messages, have the highest priority.
        let is_blocking = self.nice > BEFORE_REQUESTS;
        // A thread with the policy `Batch` does not interrupt a running one when it wakes up.
        let (policy, nice) = if conditions.is_catching_up && is_blocking {
            (Policy::Batch, CATCHING_UP)
        } else if conditions.has_idle_time {
            (Policy::Batch, BEHIND_REQUESTS)
        } else {
            (Policy::Other, self.nice)
        };
        let Ok(usual) = ThreadPriorityValue::try_from(USUAL) else { return };
        let (usual, policy) =
            (ThreadPriority::Crossplatform(usual), ThreadSchedulePolicy::Normal(policy));
        let policy = set_thread_priority_and_policy(self.handle, usual, policy);
        let nice = setpriority_process(Some(self.id), nice);
        if policy.is_err() || nice.is_err() {
            tracing::debug!(?policy, ?nice, "the priority of a thread could not be changed");
        }
    }
}

impl LogPriority {
    /// Adds the calling thread. Its present priority is the one for full cores.
    pub(super) fn enter(&self) {
        let Some(thread) = LogThread::current() else { return };
        let mut state = self.0.lock();
        if state.conditions != Conditions::default() {
            thread.set(state.conditions);
        }
        state.threads.push(thread);
    }

    /// Removes the calling thread. Each thread that has entered must call this before it ends.
    pub(super) fn leave(&self) {
        self.0.lock().threads.retain(|thread| thread.handle != thread_native_id());
    }

    /// Starts a thread that adapts the priority until the returned value is dropped.
    ///
    /// # Errors
    /// If the system provides no thread.
    pub(super) fn follow_load(self: &Arc<Self>) -> io::Result<PriorityThread> {
        let (this, (sender, caught_up)) = (Arc::clone(self), mpsc::channel());
        let thread = std::thread::Builder::new().name("log-priority".into());
        let inputs = std::iter::from_fn(move || match caught_up.recv_timeout(LOOK_EVERY) {
            Ok(()) => Some(Input::CaughtUp),
            Err(RecvTimeoutError::Timeout) => {
                Some(Input::Interval(idle::time().map(|idle| (Instant::now(), idle))))
            }
            Err(RecvTimeoutError::Disconnected) => None,
        });
        thread.spawn(move || this.follow(inputs))?;
        Ok(PriorityThread(sender))
    }

    /// Adapts the priority after each input, if it can be restored. Changes the priority of the
    /// calling thread too.
    fn follow(&self, inputs: impl Iterator<Item = Input>) {
        if !may_restore() {
            return;
        }
        let mut earlier = VecDeque::from([None; INTERVALS]);
        let mut conditions = Conditions { has_idle_time: false, is_catching_up: true };
        self.set(conditions);
        for (count, input) in (1_usize..).zip(inputs) {
            match input {
                Input::CaughtUp => conditions.is_catching_up = false,
                Input::Interval(now) => {
                    conditions.has_idle_time = has_idle_time(earlier.pop_front().flatten(), now);
                    conditions.is_catching_up &= count < CATCH_UP_INTERVALS;
                    earlier.push_back(now);
                }
            }
            self.set(conditions);
        }
    }

    fn set(&self, conditions: Conditions) {
        let mut state = self.0.lock();
        if state.conditions != conditions {
            state.conditions = conditions;
            state.threads.iter().for_each(|thread| thread.set(conditions));
        }
    }
}

/// Lowers the priority of the calling thread and raises it again. False if the system refuses.
fn may_restore() -> bool {
    [BEHIND_REQUESTS, BEFORE_REQUESTS].iter().all(|nice| setpriority_process(None, *nice).is_ok())
}

/// Compares two readings of the idle time. False if one is missing.
fn has_idle_time(before: Option<Reading>, now: Option<Reading>) -> bool {
    let (Some((began, before)), Some((at, now))) = (before, now) else { return false };
    now.saturating_sub(before) >= (at - began) * IDLE_PERCENT / 100
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::threads::{HIGHER, Threads, set_nice};
    use thread_priority::unix::thread_schedule_policy;

    fn own_priority() -> (i32, ThreadSchedulePolicy) {
        (getpriority_process(None).unwrap(), thread_schedule_policy().unwrap())
    }

    fn on_another_thread<T: Send>(work: impl FnOnce() -> T + Send) -> T {
        std::thread::scope(|scope| scope.spawn(work).join().unwrap())
    }

    #[test]
    fn cores_are_full_below_a_quarter_of_an_idle_core_or_without_a_reading() {
        let began = Instant::now();
        let reading = |seconds, idle_ms| {
            Some((began + Duration::from_secs(seconds), Duration::from_millis(idle_ms)))
        };
        assert!(has_idle_time(reading(0, 9_000), reading(1, 9_250)));
        assert!(!has_idle_time(reading(0, 9_000), reading(1, 9_240)));
        assert!(!has_idle_time(reading(0, 9_000), reading(1, 0)), "a core was taken away");
        assert!(!has_idle_time(None, reading(1, 9_250)));
        assert!(!has_idle_time(reading(0, 0), None));
    }

    /// Returns a reading after each interval. `idle` has the number of idle cores in each.
    fn readings(idle: &[u32]) -> impl Iterator<Item = Input> + Send {
        idle.iter().scan((Instant::now(), Duration::ZERO), |reading, cores| {
            *reading = (reading.0 + LOOK_EVERY, reading.1 + LOOK_EVERY * *cores);
            Some(Input::Interval(Some(*reading)))
        })
    }

    #[test]
    fn priority_is_lower_while_cores_have_idle_time_if_it_can_be_restored() {
        let is_allowed = on_another_thread(may_restore);
        on_another_thread(|| {
            set_nice(HIGHER);
            let (priority, at_start) = (LogPriority::default(), own_priority());
            let lower = (BEHIND_REQUESTS, ThreadSchedulePolicy::Normal(Policy::Batch));
            let with_idle_time = if is_allowed { lower } else { at_start };
            let after = |idle: &[u32]| {
                on_another_thread(|| priority.follow(readings(idle)));
                own_priority()
            };
            priority.enter();
            assert_eq!(after(&[1; INTERVALS]), at_start, "too few readings");
            assert_eq!(after(&[1, 1, 1, 1, 1, 1, 1, 0, 0, 0, 0]), with_idle_time);
            let of_a_later_thread = on_another_thread(|| {
                set_nice(HIGHER);
                priority.enter();
                priority.leave();
                own_priority()
            });
            assert_eq!(of_a_later_thread, with_idle_time);
            assert_eq!(after(&[1, 1, 1, 1, 1, 1, 1, 0, 0, 0, 0, 0]), at_start);
            priority.leave();
            assert_eq!(after(&[1; 2 * INTERVALS]), at_start, "it has left");
        });
    }

    #[test]
    fn entries_are_applied_with_a_low_priority_until_the_node_has_caught_up_or_time_is_over() {
        let is_allowed = on_another_thread(may_restore);
        on_another_thread(|| {
            set_nice(USUAL);
            let (priority, usual) = (LogPriority::default(), own_priority());
            let low = (CATCHING_UP, ThreadSchedulePolicy::Normal(Policy::Batch));
            let low = if is_allowed { low } else { usual };
            let after = |intervals: usize, last: Option<Input>| {
                let full = vec![0; intervals];
                on_another_thread(|| priority.follow(readings(&full).chain(last)));
                own_priority()
            };
            priority.enter();
            assert_eq!(after(0, None), low);
            assert_eq!(after(1, Some(Input::CaughtUp)), usual);
            assert_eq!(after(CATCH_UP_INTERVALS - 1, None), low);
            assert_eq!(after(CATCH_UP_INTERVALS, None), usual);
            priority.leave();
        });
    }

    #[tokio::test]
    async fn threads_of_the_log_have_the_low_priority_from_their_start_until_they_have_caught_up() {
        let is_allowed = on_another_thread(may_restore);
        let (threads, began) = (Threads::of_the_log().unwrap(), Instant::now());
        let wait_for = async |is_low: bool| {
            let low = (CATCHING_UP, ThreadSchedulePolicy::Normal(Policy::Batch));
            while (threads.handle().spawn_blocking(own_priority).await.unwrap() == low) != is_low {
                // Shorter than the time after which the low priority ends by itself.
                assert!(began.elapsed() < LOOK_EVERY * 40, "expected low priority: {is_low}");
            }
        };
        wait_for(is_allowed).await;
        threads.note_caught_up();
        wait_for(false).await;
    }
}
