//! Splits typed addresses and the names of a map into words and numbers, with their punctuation.

use super::vocabulary::{Role, Roles, Vocabulary};
use std::ops::Range;

/// Maximum number of letters of a text that are read.
const LETTERS: usize = 200;
/// Maximum number of tokens of a text. Sets of tokens are the bits of a `u32`.
const TOKENS: usize = 30;
/// Fractions in house numbers, each with its sign.
const FRACTIONS: [(char, &str); 5] =
    [('½', "1/2"), ('⅓', "1/3"), ('⅔', "2/3"), ('¼', "1/4"), ('¾', "3/4")];

/// Separator between two tokens, the weakest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Gap {
    /// No separator, as in `12a`.
    Joined,
    Space,
    Dash,
    Slash,
    /// A comma, a bracket, a new line, a dash between spaces, or the start of the text.
    Comma,
}

/// A normalized word, or a run of digits.
#[derive(Clone, Debug)]
pub(super) struct Token {
    pub(super) text: String,
    /// Value of the digits. `None` for a word.
    pub(super) number: Option<u32>,
    /// Separator before the token.
    pub(super) gap: Gap,
    /// Whether `#` stands before it.
    pub(super) has_hash: bool,
    /// True if the word follows a sign that can join two streets, such as `&`.
    pub(super) is_after_and: bool,
    /// Whether a full stop follows it.
    pub(super) has_dot: bool,
    /// Whether it ends like `2º` or `2nd`.
    pub(super) is_ordinal: bool,
    roles: Roles,
}

impl Token {
    pub(super) fn is(&self, role: Role) -> bool {
        self.roles.has(role)
    }

    pub(super) fn is_letter(&self) -> bool {
        self.number.is_none() && self.text.chars().count() == 1
    }

    /// Checks for the fraction of a house number, as in `226 1/2`.
    pub(super) fn is_fraction(&self) -> bool {
        self.text.contains('/')
    }

    /// Whether the word describes a place inside a house.
    pub(super) fn is_indoors(&self) -> bool {
        [Role::Unit, Role::Floor, Role::Side, Role::Part].iter().any(|role| self.is(*role))
    }
}

/// Set of the tokens in a range.
pub(super) fn bits(range: Range<usize>) -> u32 {
    (1 << range.end) - (1 << range.start)
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum LetterClass {
    Digit,
    Punctuation,
    Word,
}

fn class(letter: char) -> LetterClass {
    let is_mark = letter.is_ascii_punctuation() && letter != '\'';
    if letter.is_ascii_digit() {
        LetterClass::Digit
    } else if is_mark || letter.is_whitespace() || "ºª°ᵉ".contains(letter) {
        LetterClass::Punctuation
    } else {
        LetterClass::Word
    }
}

/// Replaces the digits, dashes and commas of other keyboards with those of ASCII.
fn plain(letter: char) -> char {
    let digit = |zero| char::from_digit(u32::from(letter) - u32::from(zero), 10).unwrap_or(letter);
    match letter {
        '０'..='９' => digit('０'),
        '\u{660}'..='\u{669}' => digit('\u{660}'),
        '\u{6f0}'..='\u{6f9}' => digit('\u{6f0}'),
        '\u{2044}' => '/',
        '\u{2010}'..='\u{2015}' => '-',
        '，' | '、' | '\u{60c}' | ';' | '(' | ')' | '|' | '\n' => ',',
        _ => letter,
    }
}

fn gap(marks: &str) -> Gap {
    match marks {
        "" => Gap::Joined,
        _ if marks.contains(',') || marks.contains(" - ") => Gap::Comma,
        _ if marks.contains('/') => Gap::Slash,
        _ if marks.contains('-') => Gap::Dash,
        _ => Gap::Space,
    }
}

/// Splits the beginning of a text into tokens.
pub(super) fn split(text: &str, vocabulary: &Vocabulary) -> Vec<Token> {
    let mut letters = Vec::new();
    for letter in text.chars().take(LETTERS) {
        match FRACTIONS.iter().find(|(sign, _)| *sign == letter) {
            Some((_, spelled)) => letters.extend(format!(" {spelled} ").chars()),
            None => letters.push(plain(letter)),
        }
    }
    let (mut tokens, mut marks) = (Vec::<Token>::new(), ",".to_owned());
    for run in letters.chunk_by(|one, next| class(*one) == class(*next)) {
        let text: String = run.iter().collect();
        if class(run[0]) == LetterClass::Punctuation {
            if let Some(last) = tokens.last_mut() {
                last.has_dot |= text.starts_with('.');
                last.is_ordinal |=
                    text.trim_start_matches(['.', ' ']).starts_with(['º', 'ª', '°', 'ᵉ']);
            }
            marks += &text;
            continue;
        }
        for word in (vocabulary.normalise)(&text).split_whitespace() {
            push(&mut tokens, word, &marks, vocabulary);
            " ".clone_into(&mut marks);
        }
        if marks == " " {
            marks.clear();
        }
    }
    tokens.truncate(TOKENS);
    tokens
}

/// Adds a word that follows the punctuation `marks`, or joins it to the last token.
fn push(tokens: &mut Vec<Token>, word: &str, marks: &str, vocabulary: &Vocabulary) {
    let is_number = word.bytes().all(|byte| byte.is_ascii_digit());
    let (gap, roles) = (gap(marks), vocabulary.roles(word));
    // "226 1/2" is a house with a suffix, like "12 bis".
    if let [.., house, last] = tokens.as_mut_slice()
        && house.number.is_some()
        && matches!((last.gap, gap), (Gap::Space | Gap::Dash, Gap::Slash))
        && let Some((_, whole)) =
            FRACTIONS.iter().find(|it| it.1.split_once('/') == Some((last.text.as_str(), word)))
    {
        (last.text, last.number, last.roles) = ((*whole).to_owned(), None, Roles::SUFFIX);
        return;
    }
    if let Some(last) = tokens.last_mut() {
        if last.number.is_some() && gap == Gap::Joined && roles.has(Role::Ordinal) {
            last.is_ordinal = true;
            return;
        }
        // "5thAvenue"
        if let Some((ending, street)) = word.split_at_checked(2)
            && last.number.is_some()
            && vocabulary.roles(ending).has(Role::Ordinal)
            && vocabulary.roles(street).has(Role::Street)
            && gap == Gap::Joined
            && street.len() > 1
        {
            last.is_ordinal = true;
            return push(tokens, street, " ", vocabulary);
        }
        // A word that was typed twice.
        if !is_number && gap == Gap::Space && word.len() > 2 && last.text == word {
            return;
        }
        // "1.578" is one number, and "P.zza" one word.
        if marks == "." {
            let whole = format!("{}{word}", last.text);
            let roles = vocabulary.roles(&whole);
            let is_thousands = is_number && word.len() == 3 && matches!(last.number, Some(1..=9));
            if is_thousands || (word.len() > 1 && roles.has(Role::Street)) {
                (last.number, last.roles, last.has_dot) = (whole.parse().ok(), roles, false);
                last.text = whole;
                return;
            }
        }
    }
    tokens.push(Token {
        text: word.to_owned(),
        number: is_number.then(|| word.parse().unwrap_or(u32::MAX)),
        gap,
        has_hash: marks.contains('#'),
        is_after_and: marks.contains(['&', '/', '@', '+']),
        has_dot: false,
        is_ordinal: false,
        roles,
    });
}
