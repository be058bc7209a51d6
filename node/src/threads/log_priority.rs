//! Changes the priority of the log's threads with the load of the machine.
//!
//! While the cores have idle time, all work is done soon and the priority only decides who waits.
//! The log then lets requests go first, since most of them are much shorter than a write. When the
//! cores are full, the log goes first, so that reads cannot hold up orders and heartbeats.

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

/// A moment, and the idle time of the cores up to it.
type Reading = (Instant, Duration);

/// The running threads of the log, and their current priority.
#[derive(Debug, Default)]
pub(super) struct LogPriority(Mutex<State>);

#[derive(Debug, Default)]
struct State {
    threads: Vec<LogThread>,
    is_behind_requests: bool,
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
    fn set(&self, is_behind_requests: bool) {
        // A thread with the policy `Batch` does not interrupt a running one when it wakes up.
        let (policy, nice) = match is_behind_requests {
            true => (Policy::Batch, BEHIND_REQUESTS),
            false => (Policy::Other, self.nice),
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
        if state.is_behind_requests {
            thread.set(true);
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
    pub(super) fn follow_load(self: &Arc<Self>) -> io::Result<mpsc::Sender<()>> {
        let (this, (running, ended)) = (Arc::clone(self), mpsc::channel());
        let thread = std::thread::Builder::new().name("log-priority".into());
        let readings = std::iter::from_fn(move || {
            let is_running = ended.recv_timeout(LOOK_EVERY) == Err(RecvTimeoutError::Timeout);
            is_running.then(|| idle::time().map(|idle| (Instant::now(), idle)))
        });
        thread.spawn(move || this.follow(readings))?;
        Ok(running)
    }

    /// Adapts the priority after each reading, if it can be restored. Changes the priority of the
    /// calling thread too.
    fn follow(&self, readings: impl Iterator<Item = Option<Reading>>) {
        if !may_restore() {
            return;
        }
        let mut earlier = VecDeque::from([None; INTERVALS]);
        for now in readings {
            self.set(has_idle_time(earlier.pop_front().flatten(), now));
            earlier.push_back(now);
        }
    }

    fn set(&self, is_behind_requests: bool) {
        let mut state = self.0.lock();
        if state.is_behind_requests != is_behind_requests {
            state.is_behind_requests = is_behind_requests;
            state.threads.iter().for_each(|thread| thread.set(is_behind_requests));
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
    use crate::threads::{HIGHER, set_nice};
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
    fn readings(idle: &[u32]) -> impl Iterator<Item = Option<Reading>> + Send {
        idle.iter().scan((Instant::now(), Duration::ZERO), |reading, cores| {
            *reading = (reading.0 + LOOK_EVERY, reading.1 + LOOK_EVERY * *cores);
            Some(Some(*reading))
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
}
