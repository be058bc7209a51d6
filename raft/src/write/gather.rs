//! Delays the leader's own proposals for a moment if that makes their group larger. An urgent
//! proposal, such as a person's, never waits, and takes the others along.
//!
//! Up to a few hundred proposals a second, most are decided before the next one arrives. Each then
//! pays for the messages, syncs and changes of thread of a whole group. A short wait shares that
//! cost. It gains nothing if a few callers send one proposal after another. Their proposals usually
//! arrive together, and after such useless waits the leader waits less often. Callers that are more
//! than half a wait apart look like steady traffic, so they wait every time.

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
    is_urgent: fn(&T) -> bool,
    /// Number of useless waits in a row, as an index of [`WITHOUT_WAIT`].
    useless_waits: usize,
    /// Number of small groups that are still appended without a wait.
    without_wait: u32,
}

impl<T> Gatherer<T> {
    pub(crate) fn new(queue: mpsc::Receiver<T>, is_urgent: fn(&T) -> bool) -> Self {
        Self { queue, is_urgent, useless_waits: 0, without_wait: 0 }
    }

    /// Waits for the next group. `None` if the queue is closed. Not cancel safe: proposals that
    /// were already taken would be dropped.
    pub(crate) async fn next(&mut self) -> Option<Vec<T>> {
        let (mut group, asked) = (Vec::new(), Instant::now());
        if self.queue.recv_many(&mut group, self.queue.max_capacity()).await == 0 {
            return None;
        }
        let was_idle = asked.elapsed() >= GATHER_WAIT;
        if was_idle || self.is_due(&group) {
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

    fn is_due(&self, group: &[T]) -> bool {
        group.len() >= GATHER_PROPOSALS || group.iter().any(self.is_urgent)
    }

    /// Adds proposals that arrive soon. Returns true if the wait was useful: the group became due,
    /// or a proposal arrived in its second half.
    async fn fill(&mut self, group: &mut Vec<T>) -> bool {
        let (began, most) = (Instant::now(), self.queue.max_capacity());
        let mut last_arrival = began;
        while !self.is_due(group) {
            let more = self.queue.recv_many(group, most);
            let Ok(1..) = timeout_at(began + GATHER_WAIT, more).await else {
                return last_arrival >= began + GATHER_WAIT / 2;
            };
            last_arrival = Instant::now();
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
        let (mut gatherer, mut sizes, mut longest) =
            (Gatherer::new(queue, |_| false), vec![], Duration::ZERO);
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
        (proposals, Gatherer::new(queue, |_| false))
    }

    #[tokio::test(start_paused = true)]
    async fn urgent_proposal_never_waits_and_takes_the_waiting_ones_along() {
        let (proposals, queue) = mpsc::channel(64);
        let mut gatherer = Gatherer::new(queue, |it: &(bool, Instant)| it.0);
        tokio::spawn(async move {
            let mut ticks = interval(Duration::from_millis(5));
            for is_urgent in [true, false, false, true, true, false, true] {
                proposals.send((is_urgent, ticks.tick().await)).await.unwrap();
            }
            proposals.closed().await;
        });
        for size in [1, 3, 1, 2] {
            let group = gatherer.next().await.unwrap();
            assert_eq!(group[size - 1..], [(true, Instant::now())]);
        }
    }

    #[tokio::test(start_paused = true)]
    async fn steady_proposals_share_groups_and_wait_only_until_a_group_is_full() {
        let every = Duration::from_millis(1);
        let (sizes, longest) = groups_after(vec![every; 25 * GATHER_PROPOSALS]).await;
        assert_eq!(sizes, [GATHER_PROPOSALS; 25]);
        assert_eq!(longest, every * (GATHER_PROPOSALS as u32 - 1));
    }

    #[tokio::test(start_paused = true)]
    async fn steady_proposals_share_groups_also_if_they_are_too_few_to_fill_them() {
        let (sizes, _) = groups_after(vec![Duration::from_millis(6); 300]).await;
        assert_eq!(sizes, [5; 60]);
    }

    #[tokio::test(start_paused = true)]
    async fn proposals_at_random_moments_share_groups_too() {
        for (per_second, most_groups) in [(300.0, 800), (200.0, 1_200), (150.0, 1_600)] {
            // The limits hold for this sequence. At low rates, others give a tenth more groups.
            let mut seed = 1_u32;
            let exponential_gap = || {
                seed = seed.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
                let uniform = f64::from(seed.max(1)) / f64::from(u32::MAX);
                Duration::from_secs_f64(-uniform.ln() / per_second)
            };
            let gaps = std::iter::repeat_with(exponential_gap).take(6_000).collect();
            let (sizes, longest) = groups_after(gaps).await;
            assert!(sizes.len() < most_groups, "{} groups at {per_second}", sizes.len());
            assert_eq!(longest, GATHER_WAIT);
        }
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
    async fn two_callers_whose_proposals_arrive_shortly_after_each_other_rarely_wait() {
        let (proposals, mut gatherer) = queue();
        let (began, apart) = (Instant::now(), Duration::from_millis(2));
        for _ in 0..1_000 {
            proposals.try_send(()).unwrap();
            let (second, due) = (proposals.clone(), Instant::now() + apart);
            tokio::spawn(async move {
                sleep_until(due).await;
                second.send(()).await.unwrap();
            });
            let mut taken = 0;
            while taken < 2 {
                taken += gatherer.next().await.unwrap().len();
            }
        }
        let waited = began.elapsed() - apart * 1_000;
        assert!(waited < 20 * GATHER_WAIT, "{waited:?}");
    }

    #[tokio::test(start_paused = true)]
    async fn groups_are_gathered_again_when_more_callers_come() {
        let mut both = queue();
        time_of_rounds(&mut both, 1, 100).await;
        let (proposals, mut gatherer) = both;
        tokio::spawn(async move {
            let mut ticks = interval(Duration::from_millis(1));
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
