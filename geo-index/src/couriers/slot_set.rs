//! A set of slot numbers that many threads can add to without a lock.

use super::slots::MAX_COURIERS;
use std::sync::atomic::{AtomicU64, Ordering};

const WORD: usize = u64::BITS as usize;

/// A set of slot numbers, with one bit for each possible slot.
///
/// The set orders no memory accesses itself. A number is added only while its slot is locked, and
/// whoever finds the number locks that slot before reading it.
#[derive(Debug)]
pub(super) struct SlotSet(Box<[AtomicU64]>);

impl SlotSet {
    pub(super) fn new() -> Self {
        Self((0..MAX_COURIERS / WORD).map(|_| AtomicU64::new(0)).collect())
    }

    pub(super) fn contains(&self, cid: u32) -> bool {
        let (word, bit) = self.place(cid);
        word.load(Ordering::Relaxed) & bit != 0
    }

    /// Adds a number, and returns whether it was missing. The caller holds the lock of that slot.
    pub(super) fn insert(&self, cid: u32) -> bool {
        // Reading is much cheaper than writing, and the number is often there already.
        let is_new = !self.contains(cid);
        if is_new {
            let (word, bit) = self.place(cid);
            word.fetch_or(bit, Ordering::Relaxed);
        }
        is_new
    }

    /// Lists the numbers in ascending order. `slots` is the number of slots in use.
    pub(super) fn iter(&self, slots: usize) -> impl Iterator<Item = u32> {
        self.numbers(slots, |word| word.load(Ordering::Relaxed))
    }

    /// Like [`Self::iter`], but also removes the numbers.
    pub(super) fn drain(&self, slots: usize) -> impl Iterator<Item = u32> {
        self.numbers(slots, |word| match word.load(Ordering::Relaxed) {
            0 => 0,
            _ => word.swap(0, Ordering::Relaxed),
        })
    }

    fn numbers(&self, slots: usize, read: impl Fn(&AtomicU64) -> u64) -> impl Iterator<Item = u32> {
        let words = self.0[..slots.div_ceil(WORD)].iter().map(read);
        let filled = words.enumerate().filter(|(_, bits)| *bits != 0);
        filled.flat_map(|(word, mut bits)| {
            std::iter::from_fn(move || {
                let bit = (bits != 0).then(|| bits.trailing_zeros())?;
                bits &= bits - 1;
                Some((word * WORD) as u32 + bit)
            })
        })
    }

    fn place(&self, cid: u32) -> (&AtomicU64, u64) {
        (&self.0[cid as usize / WORD], 1 << (cid as usize % WORD))
    }
}
