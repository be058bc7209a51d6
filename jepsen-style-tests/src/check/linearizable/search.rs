//! Searches for an order of calls in which each takes effect at one moment between request and
//! answer. Uses the algorithm of Wing and Gong with Lowe's cache: each pair of linearized calls and
//! resulting state is visited once.

use std::collections::HashSet;
use std::hash::Hash;

/// Steps after which a search gives up. Counting steps instead of time gives the same verdict on
/// every machine. Ten million steps take some seconds.
pub(crate) const STEPS: u64 = 10_000_000;
/// Maximum number of visited search states (linearized calls and model state) in the cache. Limits
/// the memory to some hundred megabytes.
const REMEMBERED: usize = 3_000_000;

/// Model of an object whose calls are checked.
pub(crate) trait Model {
    /// State of the object.
    type State: Clone + Eq + Hash;
    /// A call with its answer.
    type Step;

    /// State before the first call.
    fn initial(&self) -> Self::State;

    /// State after a step. `None` if the step's answer is impossible in this state.
    fn step(&self, state: &Self::State, step: &Self::Step) -> Option<Self::State>;
}

/// A call with the positions of its request and answer in the history.
#[derive(Clone, Debug)]
pub(crate) struct TimedCall<S> {
    /// Request and answer.
    pub(crate) step: S,
    /// Position of the request in the order of all requests and answers.
    pub(crate) asked: usize,
    /// Position of the answer in the sequence of all requests and answers. `None` if the call may
    /// take effect later or never.
    pub(crate) answered: Option<usize>,
}

/// Result of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SearchResult {
    /// The calls are linearizable.
    Order,
    /// The calls are not linearizable.
    Nothing,
    /// The search gave up.
    TooLong,
}

/// Searches for a linearization of the calls. No two requests or answers may have the same position
/// in the history.
pub(crate) fn search<M: Model>(
    model: &M,
    calls: &[TimedCall<M::Step>],
    steps: u64,
) -> SearchResult {
    let mut ring = Ring::new(calls);
    let mut done = LinearizedSet::new(&ring);
    let mut state = model.initial();
    let mut seen: HashSet<(Box<[u64]>, M::State)> = HashSet::new();
    let mut path: Vec<(usize, M::State)> = Vec::new();
    let mut left = steps;
    let mut at = ring.first();
    loop {
        if ring.definite == 0 {
            return SearchResult::Order;
        }
        let Some(call) = at.and_then(|place| ring.call_at(place)) else {
            // A call was answered, but no order explains it so far: backtrack.
            let Some((call, before)) = path.pop() else { return SearchResult::Nothing };
            state = before;
            done.clear(call);
            ring.put_back(call);
            at = Some(ring.behind(call));
            continue;
        };
        if left == 0 || seen.len() > REMEMBERED {
            return SearchResult::TooLong;
        }
        left -= 1;
        if let Some(next) = model.step(&state, &calls[call].step) {
            done.set(call);
            if seen.insert((done.key(), next.clone())) {
                path.push((call, std::mem::replace(&mut state, next)));
                ring.take_out(call);
                at = ring.first();
                continue;
            }
            done.clear(call);
        }
        at = Some(ring.behind(call));
    }
}

/// Two circular linked lists of the calls that are not linearized yet. One has the requests and
/// answers of completed calls, the other the requests with an unknown result. Completed calls are
/// tried first, since most unknown ones are not needed.
struct Ring {
    next: Vec<usize>,
    before: Vec<usize>,
    /// Time of the request or answer at each node of the linked lists.
    moments: Vec<usize>,
    /// Whether each call was answered.
    answered: Vec<bool>,
    /// Number of answered calls that are not linearized.
    definite: usize,
}

impl Ring {
    // Nodes: 2n requests and answers by call, then the heads of the two rings.
    fn new<S>(calls: &[TimedCall<S>]) -> Self {
        let n = calls.len();
        let mut moments = vec![usize::MAX; 2 * n + 2];
        let (mut certain, mut perhaps) = (Vec::new(), Vec::new());
        for (place, call) in calls.iter().enumerate() {
            moments[2 * place] = call.asked;
            match call.answered {
                Some(answered) => {
                    moments[2 * place + 1] = answered;
                    certain.extend([2 * place, 2 * place + 1]);
                }
                None => perhaps.push(2 * place),
            }
        }
        let (mut next, mut before) = (vec![0; 2 * n + 2], vec![0; 2 * n + 2]);
        for (head, mut nodes) in [(2 * n, certain), (2 * n + 1, perhaps)] {
            nodes.sort_by_key(|node| moments[*node]);
            let mut last = head;
            for node in nodes {
                (next[last], before[node]) = (node, last);
                last = node;
            }
            (next[last], before[head]) = (head, last);
        }
        let answered: Vec<bool> = calls.iter().map(|call| call.answered.is_some()).collect();
        let definite = answered.iter().filter(|answered| **answered).count();
        Self { next, before, moments, answered, definite }
    }

    fn heads(&self) -> (usize, usize) {
        (self.next.len() - 2, self.next.len() - 1)
    }

    fn first(&self) -> Option<usize> {
        Some(self.next[self.heads().0])
    }

    /// Returns the next call to try, starting at this node of the linked lists. `None` if another
    /// call's answer must come first.
    fn call_at(&self, node: usize) -> Option<usize> {
        let (certain, perhaps) = self.heads();
        let question = |node: usize| node < certain && node.is_multiple_of(2);
        if question(node) && self.answered[node / 2] {
            return Some(node / 2);
        }
        // Continue from the completed calls to those with unknown result.
        let node = if node == certain || node % 2 == 1 && node < certain {
            self.next[perhaps]
        } else {
            node
        };
        (node != perhaps && self.moments[node] < self.deadline()).then_some(node / 2)
    }

    /// Time of the earliest answer among the calls that are not linearized yet.
    fn deadline(&self) -> usize {
        let (certain, _) = self.heads();
        let mut node = self.next[certain];
        while node != certain && node.is_multiple_of(2) {
            node = self.next[node];
        }
        self.moments[node]
    }

    fn behind(&self, call: usize) -> usize {
        self.next[2 * call]
    }

    fn take_out(&mut self, call: usize) {
        self.unlink(2 * call);
        if self.answered[call] {
            self.unlink(2 * call + 1);
            self.definite -= 1;
        }
    }

    fn put_back(&mut self, call: usize) {
        if self.answered[call] {
            self.link(2 * call + 1);
            self.definite += 1;
        }
        self.link(2 * call);
    }

    fn unlink(&mut self, node: usize) {
        let (before, next) = (self.before[node], self.next[node]);
        (self.next[before], self.before[next]) = (next, before);
    }

    fn link(&mut self, node: usize) {
        let (before, next) = (self.before[node], self.next[node]);
        (self.next[before], self.before[next]) = (node, node);
    }
}

/// Bit set of the linearized calls. Calls with an unknown result have the first bits, answered
/// calls the later ones, each group sorted by request time.
struct LinearizedSet {
    bits: Vec<u64>,
    /// Bit of each call.
    places: Vec<usize>,
    /// Number of leading 64-bit words in `bits` that belong to calls with an unknown result.
    certain: usize,
}

impl LinearizedSet {
    fn new(ring: &Ring) -> Self {
        let calls = ring.answered.len();
        let mut order: Vec<usize> = (0..calls).collect();
        order.sort_by_key(|call| ring.moments[2 * call]);
        let perhaps = ring.answered.iter().filter(|answered| !**answered).count();
        let certain = perhaps.div_ceil(64);
        let mut places = vec![0; calls];
        let (mut sure, mut maybe) = (64 * certain, 0);
        for call in order {
            let place = if ring.answered[call] { &mut sure } else { &mut maybe };
            places[call] = *place;
            *place += 1;
        }
        Self { bits: vec![0; sure.div_ceil(64).max(certain)], places, certain }
    }

    fn set(&mut self, call: usize) {
        let place = self.places[call];
        self.bits[place / 64] |= 1 << (place % 64);
    }

    fn clear(&mut self, call: usize) {
        let place = self.places[call];
        self.bits[place / 64] &= !(1 << (place % 64));
    }

    /// Encodes the set as a compact cache key. For answered calls, it counts leading all-ones words
    /// and drops trailing zero words.
    fn key(&self) -> Box<[u64]> {
        let (perhaps, sure) = self.bits.split_at(self.certain);
        let full = sure.iter().take_while(|word| **word == u64::MAX).count();
        let used = sure.iter().rposition(|word| *word != 0).map_or(full, |last| last + 1);
        let middle = &sure[full..used.max(full)];
        perhaps.iter().copied().chain([full as u64]).chain(middle.iter().copied()).collect()
    }
}
