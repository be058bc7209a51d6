//! Delays the leader's next append for a moment if that makes its group larger.
//!
//! At a few hundred proposals a second, most are decided before the next one arrives. Each then
//! pays for the messages, syncs and changes of thread of a whole group. A short wait shares that
//! cost. It gains nothing if a few callers send one proposal after another. So after waits that did
//! not fill a group, the leader waits less often.

use crate::settings::{GATHER_PROPOSALS, GATHER_WAIT};
use tokio::sync::mpsc;
use tokio::time::{Instant, timeout_at};

/// Number of small groups that skip the wait after the first, second and each further useless wait
/// in a row. It rises slowly, since random arrivals also leave some groups small.
const WITHOUT_WAIT: [u32; 8] = [0, 0, 1, 2, 4, 8, 32, 256];

/// Takes groups of proposals from a queue.
#[derive(Debug)]
pub(crate) struct Gatherer<T> {
    queue: mpsc::Receiver<T>,
    /// Number of waits in a row that did not fill a group, as an index of [`WITHOUT_WAIT`].
    useless_waits: usize,
    /// Number of small groups that are still appended without a wait.
    without_wait: u32,
}

impl<T> Gatherer<T> {
    pub(crate) fn new(queue: mpsc::Receiver<T>) -> Self {
        Self { queue, useless_waits: 0, without_wait: 0 }
    }

    /// Waits for the next group. `None` if the queue is closed. Not cancel safe: proposals that
    /// were already taken would be dropped.
    pub(crate) async fn next(&mut self) -> Option<Vec<T>> {
        let (mut group, asked) = (Vec::new(), Instant::now());
        if self.queue.recv_many(&mut group, self.queue.max_capacity()).await == 0 {
            return None;
        }
        let was_idle = asked.elapsed() >= GATHER_WAIT;
        if was_idle || group.len() >= GATHER_PROPOSALS {
            return Some(group);
        }
        if self.without_wait > 0 {
            self.without_wait -= 1;
        } else if self.fill(&mut group).await {
            self.useless_waits = 0;
        } else {
            self.without_wait = WITHOUT_WAIT[self.useless_waits];
            self.useless_waits = (self.useless_waits + 1).min(WITHOUT_WAIT.len() - 1);
        }
        Some(group)
    }

    /// Adds proposals that arrive soon. Returns true if the group is large enough now.
    async fn fill(&mut self, group: &mut Vec<T>) -> bool {
        let (until, most) = (Instant::now() + GATHER_WAIT, self.queue.max_capacity());
        while group.len() < GATHER_PROPOSALS {
            let Ok(1..) = timeout_at(until, self.queue.recv_many(group, most)).await else {
                return false;
            };
        }
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::Duration;
    use tokio::time::{interval, sleep_until};

    /// Sends a proposal after each gap. Returns the size of each group, and the longest wait of a
    /// proposal.
    async fn groups_after(gaps: Vec<Duration>) -> (Vec<usize>, Duration) {
        let (proposals, queue) = mpsc::channel(64);
        tokio::spawn(async move {
            let mut due = Instant::now();
            for gap in gaps {
                due += gap;
                sleep_until(due).await;
                proposals.send(Instant::now()).await.unwrap();
            }
        });
        let (mut gatherer, mut sizes, mut longest) = (Gatherer::new(queue), vec![], Duration::ZERO);
        while let Some(group) = gatherer.next().await {
            longest = longest.max(group[0].elapsed());
            sizes.push(group.len());
        }
        (sizes, longest)
    }

    /// Sends rounds of `callers` proposals, each round after the last one was taken. Returns the
    /// time of all rounds.
    async fn time_of_rounds(
        (proposals, gatherer): &mut (mpsc::Sender<()>, Gatherer<()>),
        callers: usize,
        rounds: usize,
    ) -> Duration {
        let began = Instant::now();
        for _ in 0..rounds {
            (0..callers).for_each(|_| proposals.try_send(()).unwrap());
            assert_eq!(gatherer.next().await.unwrap().len(), callers);
        }
        began.elapsed()
    }

    fn queue() -> (mpsc::Sender<()>, Gatherer<()>) {
        let (proposals, queue) = mpsc::channel(64);
        (proposals, Gatherer::new(queue))
    }

    #[tokio::test(start_paused = true)]
    async fn steady_proposals_share_groups_and_wait_only_until_a_group_is_full() {
        let every = Duration::from_millis(3);
        let (sizes, longest) = groups_after(vec![every; 25 * GATHER_PROPOSALS]).await;
        assert_eq!(sizes, [GATHER_PROPOSALS; 25]);
        assert_eq!(longest, every * (GATHER_PROPOSALS as u32 - 1));
    }

    #[tokio::test(start_paused = true)]
    async fn proposals_at_random_moments_share_groups_too() {
        const PER_SECOND: f64 = 300.0;
        let mut seed = 1_u32;
        let exponential_gap = || {
            seed = seed.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
            let uniform = f64::from(seed.max(1)) / f64::from(u32::MAX);
            Duration::from_secs_f64(-uniform.ln() / PER_SECOND)
        };
        let gaps = std::iter::repeat_with(exponential_gap).take(6_000).collect();
        let (sizes, longest) = groups_after(gaps).await;
        assert!(sizes.len() < 2_000, "{} groups", sizes.len());
        assert_eq!(longest, GATHER_WAIT);
    }

    #[tokio::test(start_paused = true)]
    async fn idle_leader_appends_a_proposal_at_once() {
        assert_eq!(groups_after(vec![2 * GATHER_WAIT; 10]).await, (vec![1; 10], Duration::ZERO));
    }

    #[tokio::test(start_paused = true)]
    async fn group_that_does_not_fill_is_appended_after_the_longest_wait() {
        let (sizes, longest) = groups_after(vec![GATHER_WAIT * 2 / 3; 100]).await;
        assert_eq!((sizes.iter().sum::<usize>(), longest), (100, GATHER_WAIT));
    }

    #[tokio::test(start_paused = true)]
    async fn callers_that_send_one_proposal_after_another_rarely_wait() {
        for callers in 1..GATHER_PROPOSALS {
            assert_eq!(time_of_rounds(&mut queue(), callers, 1_000).await, 11 * GATHER_WAIT);
        }
        assert_eq!(time_of_rounds(&mut queue(), GATHER_PROPOSALS, 1_000).await, Duration::ZERO);
    }

    #[tokio::test(start_paused = true)]
    async fn groups_are_gathered_again_when_more_callers_come() {
        let mut both = queue();
        time_of_rounds(&mut both, 1, 100).await;
        let (proposals, mut gatherer) = both;
        tokio::spawn(async move {
            let mut ticks = interval(Duration::from_millis(2));
            while proposals.send(()).await.is_ok() {
                ticks.tick().await;
            }
        });
        let mut sizes = Vec::new();
        for _ in 0..300 {
            sizes.push(gatherer.next().await.unwrap().len());
        }
        assert_eq!(sizes[260..], [GATHER_PROPOSALS; 40]);
    }
}
