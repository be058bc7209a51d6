//! A sorted list of words. Words with the same or a similar beginning are found quickly.

use std::ops::Range;

/// Inverted index: sorted words, each with the ids of the names that contain it.
#[derive(Debug, Default)]
pub(crate) struct WordIndex {
    words: Vec<Box<str>>,
    /// For each word, the index in `numbers` at which the ids of the names that contain it end.
    /// These ids begin where those of the previous word end.
    ends: Vec<usize>,
    numbers: Vec<u32>,
}

impl WordIndex {
    /// Builds the word index from pairs of an id and a name. The names must already be normalized.
    pub(crate) fn of<'a>(names: impl IntoIterator<Item = (u32, &'a str)>) -> Self {
        let words = |(number, name): (u32, &'a str)| {
            name.split(' ').filter(|word| !word.is_empty()).map(move |word| (word, number))
        };
        let mut pairs: Vec<(&str, u32)> = names.into_iter().flat_map(words).collect();
        pairs.sort_unstable();
        pairs.dedup();
        let mut all = Self::default();
        for (word, number) in pairs {
            if all.words.last().is_none_or(|last| **last != *word) {
                all.words.push(word.into());
                all.ends.push(all.numbers.len());
            }
            all.numbers.push(number);
            if let Some(end) = all.ends.last_mut() {
                *end = all.numbers.len();
            }
        }
        all
    }

    /// Returns the ids of the names that contain the words at these positions.
    pub(crate) fn numbers(&self, words: Range<usize>) -> &[u32] {
        let start = |word: usize| word.checked_sub(1).map_or(0, |before| self.ends[before]);
        &self.numbers[start(words.start)..start(words.end)]
    }

    /// Finds the position of a word in the list. The range is empty if it is not there.
    pub(crate) fn exactly(&self, typed: &str) -> Range<usize> {
        self.words.binary_search_by(|word| (**word).cmp(typed)).map_or(0..0, |at| at..at + 1)
    }

    /// All words that give `typed` when inner letters are left out: "martinez" for "mtez".
    pub(crate) fn contracted_to(&self, typed: &str) -> impl Iterator<Item = usize> {
        let second = typed.char_indices().nth(1);
        second.map_or(0..0, |(at, _)| self.begin_with(&typed[..at])).filter(move |word| {
            let mut own = self.words[*word].chars();
            own.clone().next_back() == typed.chars().next_back()
                && typed.chars().all(|letter| own.any(|it| it == letter))
        })
    }

    /// All words with this beginning.
    pub(crate) fn begin_with(&self, typed: &str) -> Range<usize> {
        let start = self.words.partition_point(|word| **word < *typed);
        let count = self.words[start..].partition_point(|word| word.starts_with(typed));
        start..start + count
    }

    /// All words whose beginning has at most `slips` typing errors: an additional, missing or wrong
    /// letter, or two letters in the wrong order.
    pub(crate) fn nearly(&self, typed: &str, slips: u8) -> Vec<usize> {
        let typed: Vec<char> = typed.chars().collect();
        let mut found = Vec::new();
        self.walk(PrefixRange { words: 0..self.words.len(), read: 0, slips }, &typed, &mut found);
        found.sort_unstable();
        found.dedup();
        found
    }

    /// Follows the typed letters one by one, and collects the words that still match at the end.
    fn walk(&self, step: PrefixRange, typed: &[char], found: &mut Vec<usize>) {
        let Some((letter, rest)) = typed.split_first() else {
            found.extend(step.words);
            return;
        };
        if step.slips == 0 {
            if let Some(next) = self.next(&step, *letter) {
                self.walk(next, rest, found);
            }
            return;
        }
        let slipped = |step: PrefixRange| PrefixRange { slips: step.slips - 1, ..step };
        // An additional letter was typed.
        self.walk(slipped(step.clone()), rest, found);
        // Two letters are in the wrong order.
        if let Some((second, rest)) = rest.split_first() {
            let turned = self.next(&step, *second).and_then(|next| self.next(&next, *letter));
            if let Some(next) = turned {
                self.walk(slipped(next), rest, found);
            }
        }
        for (own, next) in self.letters(&step) {
            if own == *letter {
                self.walk(next.clone(), rest, found);
            } else {
                self.walk(slipped(next.clone()), rest, found);
            }
            // A letter is missing.
            self.walk(slipped(next), typed, found);
        }
    }

    /// Narrows the range `step` to the words whose prefix continues with `letter`. `None` if there
    /// are none.
    fn next(&self, step: &PrefixRange, letter: char) -> Option<PrefixRange> {
        let words = &self.words[step.words.clone()];
        let own = |word: &str| word[step.read..].chars().next();
        let start = words.partition_point(|word| own(word) < Some(letter));
        let count = words[start..].partition_point(|word| own(word) == Some(letter));
        let start = step.words.start + start;
        let next = PrefixRange {
            words: start..start + count,
            read: step.read + letter.len_utf8(),
            ..*step
        };
        (count > 0).then_some(next)
    }

    /// Returns each letter that can follow the prefix of `step`, with the range of words that
    /// continue with it.
    fn letters(&self, step: &PrefixRange) -> Vec<(char, PrefixRange)> {
        let mut all = Vec::new();
        let mut at = step.words.start;
        while at < step.words.end {
            let own = self.words[at][step.read..].chars().next();
            let next = own.and_then(|own| Some((own, self.next(step, own)?)));
            // A word that ends here is sorted before longer ones.
            at = next.as_ref().map_or(at + 1, |(_, next)| next.words.end);
            all.extend(next);
        }
        all
    }
}

/// State of a typo-tolerant search: a range of indexed words that share a prefix.
#[derive(Clone, Debug)]
struct PrefixRange {
    words: Range<usize>,
    /// Length in bytes of the prefix that the words share.
    read: usize,
    /// Number of typing errors that are still allowed.
    slips: u8,
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn words(text: &str) -> WordIndex {
        WordIndex::of([(7, text)])
    }

    fn nearly(all: &str, typed: &str) -> Vec<String> {
        let words = words(all);
        words.nearly(typed, 1).into_iter().map(|word| words.words[word].to_string()).collect()
    }

    #[test]
    fn looking_up_a_word_returns_all_names_that_contain_it() {
        let words = WordIndex::of([(0, "rua do sol"), (1, "rua do porto"), (2, "porto"), (3, "")]);
        let of = |word: &str| words.numbers(words.exactly(word));
        assert_eq!(of("rua"), [0, 1]);
        assert_eq!(of("porto"), [1, 2]);
        assert_eq!(of("sol"), [0]);
        assert!(of("po").is_empty());
        assert_eq!(words.numbers(words.begin_with("po")), [1, 2]);
        assert_eq!(words.begin_with("").len(), 4);
        assert!(words.begin_with("z").is_empty() && words.begin_with("solar").is_empty());
    }

    #[test]
    fn word_is_found_with_one_typing_error_at_any_letter() {
        for typed in ["catrina", "caterina", "cattarina", "ctaarina", "xatarina", "catarinaa"] {
            assert_eq!(nearly("catarina caetano rua", typed), ["catarina"], "{typed}");
        }
        assert_eq!(nearly("catarina caetano rua", "catrin"), ["catarina"], "its beginning");
        assert!(nearly("catarina caetano rua", "ctarinna").is_empty(), "two are too many");
        assert_eq!(nearly("ερμου αθηνας", "ερμοθ"), ["ερμου"]);
    }

    proptest! {
        /// Compares the result with a check of every word.
        #[test]
        fn similar_words_match_brute_force(all in "([abc]{1,5} ){1,8}", typed in "[abc]{2,5}") {
            let expected = |word: &str| {
                let typed: Vec<char> = typed.chars().collect();
                let word: Vec<char> = word.chars().collect();
                (0..=word.len()).any(|end| is_one_slip(&word[..end], &typed))
            };
            let words = words(&all);
            let found = words.nearly(&typed, 1);
            for (number, word) in words.words.iter().enumerate() {
                prop_assert_eq!(found.contains(&number), expected(word), "{} {}", word, typed);
            }
        }
    }

    /// Whether two texts are equal or differ by one typing error.
    fn is_one_slip(one: &[char], other: &[char]) -> bool {
        let same = one.iter().zip(other).take_while(|(a, b)| a == b).count();
        let (one, other) = (&one[same..], &other[same..]);
        let (Some((a, one_left)), Some((b, other_left))) = (one.split_first(), other.split_first())
        else {
            return one.len() + other.len() <= 1;
        };
        let turned = one_left.first() == Some(b)
            && other_left.first() == Some(a)
            && one_left[1..] == other_left[1..];
        one_left == other_left || turned || one == other_left || one_left == other
    }
}
