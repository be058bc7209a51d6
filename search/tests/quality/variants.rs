//! Derives mistyped and incomplete queries from the written ones. This module does not use the
//! search's own rules for typos.

use crate::judge::Question;

const SEED: u64 = 20_260_317;
/// Minimum length of a word that gets a typo.
const ONE_TYPO: usize = 5;
const TWO_TYPOS: usize = 9;
const HALF: std::ops::RangeInclusive<usize> = 7..=11;

pub(crate) fn of(questions: &[Question]) -> Vec<Question> {
    let mut random = Random(SEED);
    let mut variants = Vec::new();
    let asks_for_a_dish = |question: &&Question| {
        question.text.is_ascii()
            && question.kind == "written"
            && !question.text.contains(' ')
            && question.rules.iter().all(|rule| !rule.contains([':', '!', '@']))
    };
    for question in questions.iter().filter(asks_for_a_dish) {
        let letters = question.text.len();
        let mut add = |kind, text| variants.push(Question { kind, text, ..question.clone() });
        if letters >= ONE_TYPO && random.below(3) == 0 {
            add("one typo", mistyped(&question.text, &mut random));
        }
        if letters >= TWO_TYPOS {
            let once = mistyped(&question.text, &mut random);
            add("two typos", mistyped(&once, &mut random));
        }
        if HALF.contains(&letters) && random.below(2) == 0 {
            add("half", question.text[..letters * 3 / 4].to_owned());
        }
    }
    variants
}

/// Adds one typo: a missing, additional or wrong letter, or two swapped ones. The first letter
/// stays.
fn mistyped(text: &str, random: &mut Random) -> String {
    let mut letters: Vec<char> = text.chars().collect();
    let place = 1 + random.below(letters.len() - 2);
    let other = char::from(b'a' + random.below(26) as u8);
    match random.below(4) {
        0 => drop(letters.remove(place)),
        1 => letters.insert(place, other),
        2 => letters[place] = other,
        _ => letters.swap(place, place + 1),
    }
    letters.into_iter().collect()
}

/// Xorshift generator. It gives the same numbers on every machine. The minimum shares of right
/// answers hold for the typos of this sequence; other typos give slightly other shares.
struct Random(u64);

impl Random {
    fn below(&mut self, end: usize) -> usize {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        (self.0 % end as u64) as usize
    }
}
