//! Splits a text into the words that are compared with the data files, and records the punctuation
//! between them.

use crate::text::normalise;

/// Invisible character that keyboards add after some emoji.
const EMOJI_STYLE: char = '\u{fe0f}';

/// Separator before a word.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Before {
    /// Nothing, a space or a hyphen. A name may continue.
    Nothing,
    /// "&" or "+".
    And,
    /// Comma, bracket or another sign that ends a name.
    Break,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Token {
    /// Normalised as in the index. A number has no decimal sign.
    pub(super) text: String,
    pub(super) before: Before,
    /// Value of a number, in hundredths.
    pub(super) number: Option<u32>,
    /// Number of the written word that the token belongs to. "Käsekuchen" has two tokens.
    pub(super) word: usize,
}

/// Splits a text into at most `max` tokens.
pub(super) fn tokens(text: &str, max: usize) -> Vec<Token> {
    let mut reader = Reader { tokens: Vec::new(), before: Before::Nothing, word: String::new() };
    let mut letters = text.chars().peekable();
    while let Some(letter) = letters.next() {
        if reader.tokens.len() >= max {
            reader.word.clear();
            break;
        }
        let next = letters.peek().copied();
        if letter.is_ascii_digit() && reader.word.is_empty() {
            reader.number(letter, &mut letters);
        } else if is_food_emoji(letter) {
            reader.end_word();
            reader.push(letter.to_string(), None);
        } else if letter == EMOJI_STYLE {
            reader.end_word();
        } else if letter.is_alphanumeric() || is_mark(letter) || matches!(letter, '\'' | '’') {
            reader.word.push(letter);
        } else if is_currency(letter) {
            reader.currency(letter);
        } else {
            reader.end_word();
            reader.before = match letter {
                '&' | '+' => Before::And,
                '-' | '–' if next.is_some_and(char::is_alphanumeric) => reader.before,
                _ if letter.is_whitespace() => reader.before,
                _ => Before::Break,
            };
        }
    }
    reader.end_word();
    reader.tokens.truncate(max);
    reader.tokens
}

struct Reader {
    tokens: Vec<Token>,
    before: Before,
    word: String,
}

type Letters<'a> = std::iter::Peekable<std::str::Chars<'a>>;

impl Reader {
    /// Reads numbers such as "12", "7,50", "10€" and "10eur". "7up" is a word.
    fn number(&mut self, first: char, letters: &mut Letters<'_>) {
        let mut digits = String::from(first);
        let mut decimals = None;
        while let Some(letter) = letters.peek().copied() {
            let mut ahead = letters.clone();
            ahead.next();
            let goes_on = ahead.peek().is_some_and(char::is_ascii_digit);
            if letter.is_ascii_digit() {
                digits.push(letter);
                decimals = decimals.map(|count: usize| count + 1);
            } else if matches!(letter, '.' | ',') && decimals.is_none() && goes_on {
                decimals = Some(0);
            } else {
                break;
            }
            letters.next();
        }
        if decimals.is_none() && letters.peek().is_some_and(|letter| letter.is_alphabetic()) {
            let glued: String =
                letters.clone().take_while(|letter| letter.is_alphanumeric()).collect();
            if !is_unit(&glued) {
                self.word = digits;
                return;
            }
        }
        let number = hundredths(&digits, decimals.unwrap_or(0));
        self.push(digits, number);
    }

    fn currency(&mut self, sign: char) {
        // "R$" is a single sign.
        let is_real = sign == '$' && self.word.eq_ignore_ascii_case("r");
        if is_real {
            self.word.clear();
        }
        self.end_word();
        self.push(if is_real { "r$".to_owned() } else { sign.to_string() }, None);
    }

    fn end_word(&mut self) {
        if self.word.is_empty() {
            return;
        }
        let mut word = std::mem::take(&mut self.word);
        // English contractions: "don't" counts as "not", and "I'm" as "I".
        if let Some((stem, ending)) = word.split_once(['\'', '’']) {
            let is = |known: &&str| ending.eq_ignore_ascii_case(known);
            if is(&"t") && stem.ends_with(['n', 'N']) {
                word = "not".to_owned();
            } else if !stem.is_empty() && ["m", "d", "ve", "ll", "re"].iter().any(is) {
                word = stem.to_owned();
            }
        }
        if word.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
            self.push(word.to_ascii_lowercase(), None);
        } else {
            for part in normalise(&word).split(' ').filter(|part| !part.is_empty()) {
                self.push(part.to_owned(), None);
            }
        }
    }

    fn push(&mut self, text: String, number: Option<u32>) {
        let before = std::mem::replace(&mut self.before, Before::Nothing);
        let word = self.tokens.last().map_or(0, |last| last.word + 1);
        self.tokens.push(Token { text, before, number, word });
    }
}

fn hundredths(digits: &str, decimals: usize) -> Option<u32> {
    let whole: u32 = digits.parse().ok()?;
    match decimals {
        0 => whole.checked_mul(100),
        1 => whole.checked_mul(10),
        2 => Some(whole),
        // "1.500" has a thousands separator.
        3 => whole.checked_mul(100),
        _ => None,
    }
}

/// Whether the letters are a unit that may follow a number without a space.
fn is_unit(letters: &str) -> bool {
    let units = ["eur", "euro", "euros", "usd", "gbp", "chf", "brl", "min", "mins", "dollars"];
    units.iter().any(|unit| letters.eq_ignore_ascii_case(unit))
}

/// Returns whether the character is in one of the ranges in which Unicode has its pictures of food.
fn is_food_emoji(letter: char) -> bool {
    matches!(letter,
        '\u{2615}' | '\u{1f32d}'..='\u{1f37f}' | '\u{1f950}'..='\u{1f96f}'
        | '\u{1f9c0}'..='\u{1f9cb}')
}

fn is_currency(letter: char) -> bool {
    letter == '$' || matches!(letter, '£' | '¥') || ('\u{20a0}'..='\u{20cf}').contains(&letter)
}

/// Whether the character is a combining accent or a Thai vowel.
fn is_mark(letter: char) -> bool {
    unicode_normalization::char::is_combining_mark(letter)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cut(text: &str) -> String {
        let shown = tokens(text, 20).into_iter().map(|token| {
            let sign = match token.before {
                Before::Nothing => "",
                Before::And => "&",
                Before::Break => "|",
            };
            match token.number {
                Some(number) => format!("{sign}{}={number}", token.text),
                None => format!("{sign}{}", token.text),
            }
        });
        shown.collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn punctuation_separates_names_and_hyphen_does_not() {
        assert_eq!(cut("Hot-Dog, Käse & Brot (groß)"), "hot dog |kase &brot |gross");
        assert_eq!(cut("Crème brûlée - l'Étoile"), "creme brulee |l etoile");
        assert_eq!(cut("McDonald's"), "mcdonalds");
        assert_eq!(cut("I'm sure I can’t🌶️"), "i sure i not 🌶");
    }

    #[test]
    fn amount_is_a_number_and_name_with_digit_is_a_word() {
        assert_eq!(cut("unter 7,50€"), "unter 750=750 €");
        assert_eq!(cut("$10 10eur R$ 20"), "$ 10=1000 10=1000 eur r$ 20=2000");
        assert_eq!(cut("7up 1.500 4 quesos"), "7up 1500=150000 4=400 quesos");
        assert_eq!(cut("99999999999"), "99999999999");
    }
}
