//! Sets of documents, with one bit for each.

/// Set of document numbers. The default is the empty set of any index, and takes no memory.
#[derive(Clone, Debug, Default)]
pub(crate) struct Bits(Vec<u64>);

fn place(document: u32) -> (usize, u64) {
    ((document / u64::BITS) as usize, 1 << (document % u64::BITS))
}

impl Bits {
    /// Creates the set of these documents, in an index of this size.
    pub(crate) fn of(size: usize, documents: &[u32]) -> Self {
        let mut bits = Self::default();
        bits.insert(size, documents);
        bits
    }

    /// Adds documents of an index of this size.
    pub(crate) fn insert(&mut self, size: usize, documents: &[u32]) {
        if !documents.is_empty() {
            self.0.resize(size.div_ceil(u64::BITS as usize), 0);
        }
        for (word, bit) in documents.iter().copied().map(place) {
            self.0[word] |= bit;
        }
    }

    /// Adds all documents of another set.
    pub(crate) fn add(&mut self, other: &Self) {
        if self.0.is_empty() {
            return self.0.clone_from(&other.0);
        }
        self.0.iter_mut().zip(&other.0).for_each(|(own, other)| *own |= other);
    }

    /// Keeps only the documents that another set has too.
    pub(crate) fn keep(&mut self, other: &Self) {
        let mut any = 0;
        for (own, other) in self.0.iter_mut().zip(&other.0) {
            *own &= other;
            any |= *own;
        }
        if any == 0 {
            self.0.clear();
        }
    }

    /// Removes all documents of another set.
    pub(crate) fn remove(&mut self, other: &Self) {
        self.0.iter_mut().zip(&other.0).for_each(|(own, other)| *own &= !other);
    }

    pub(crate) fn has(&self, document: u32) -> bool {
        let (word, bit) = place(document);
        self.0.get(word).is_some_and(|word| word & bit != 0)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.iter().all(|word| *word == 0)
    }

    pub(crate) fn len(&self) -> u32 {
        self.0.iter().map(|word| word.count_ones()).sum()
    }

    /// Returns the first document that has at least this number.
    pub(crate) fn next_from(&self, document: u32) -> Option<u32> {
        let (mut word, bit) = place(document);
        let mut bits = self.0.get(word)? & !(bit - 1);
        while bits == 0 {
            word += 1;
            bits = *self.0.get(word)?;
        }
        Some(word as u32 * u64::BITS + bits.trailing_zeros())
    }
}
