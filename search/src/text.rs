//! Normalises texts to words, in the same way for menus and queries.

use unicode_normalization::UnicodeNormalization;

/// Maximum number of characters of a query that are read.
pub const MAX_LETTERS: usize = 128;
/// Maximum number of words of a query that are read.
pub const MAX_WORDS: usize = 8;
/// Maximum length of a word in characters. Longer words are shortened, in menus and queries alike.
const MAX_WORD_LETTERS: usize = 40;

/// Normalises a text: compatible characters are unified (NFKC), letters are in lower case and
/// without accents, and words are joined by single spaces.
///
/// ```
/// assert_eq!(search::normalise("  Crème-Brûlée & CAFÉ №5 "), "creme brulee cafe no5");
/// ```
pub fn normalise(text: &str) -> String {
    words(text, usize::MAX).collect::<Vec<_>>().join(" ")
}

/// Words of a query, at most [`MAX_WORDS`].
pub(crate) fn question(text: &str) -> Vec<String> {
    words(text, MAX_LETTERS).take(MAX_WORDS).collect()
}

/// Returns the first characters of a text, normalised for the index.
pub(crate) fn indexed(text: &str, max_letters: usize) -> String {
    words(text, max_letters).collect::<Vec<_>>().join(" ")
}

/// Normalises a text for the index, and adds words with an apostrophe in one piece. So "O'Brien" is
/// found by "obrien", and "L'Osteria" by "osteria".
pub(crate) fn indexed_for_search(text: &str, max_letters: usize) -> String {
    let mut plain = indexed(text, max_letters);
    if text.contains(['\'', '’']) {
        let closed = text.replace(['\'', '’'], "");
        let parted: Vec<&str> = plain.split(' ').collect();
        let whole = words(&closed, max_letters).filter(|word| !parted.contains(&word.as_str()));
        let whole: Vec<String> = whole.collect();
        for word in whole {
            plain.push(' ');
            plain.push_str(&word);
        }
    }
    plain
}

fn words(text: &str, max_letters: usize) -> impl Iterator<Item = String> {
    if text.is_ascii() {
        return split(&text[..text.len().min(max_letters)].to_ascii_lowercase()).into_iter();
    }
    let cut: String = text.chars().take(max_letters).collect();
    // Lower case must come before the removal of accents, because "İ" becomes an i with a dot
    // above.
    let lower: String = cut.nfkc().flat_map(char::to_lowercase).collect();
    // Composes the characters again at the end, because Korean syllables and voiced Japanese signs
    // are single letters.
    let plain: String =
        lower.nfd().filter(|c| !is_left_out(*c)).flat_map(spelled_plainly).nfc().collect();
    split(&plain).into_iter()
}

/// Whether a mark is usually left out when typing: Latin, Greek and Cyrillic accents, and Hebrew
/// and Arabic vowel points. In other scripts, such as Thai, a mark is a vowel and stays.
fn is_left_out(letter: char) -> bool {
    matches!(letter,
        '\u{300}'..='\u{36f}' | '\u{591}'..='\u{5c7}' | '\u{610}'..='\u{61a}'
        | '\u{64b}'..='\u{65f}' | '\u{670}')
}

/// Replaces letters that Unicode does not decompose, such as "ø", by those that people type.
fn spelled_plainly(letter: char) -> impl Iterator<Item = char> {
    let (first, second) = match letter {
        'ß' => ('s', Some('s')),
        'æ' => ('a', Some('e')),
        'œ' => ('o', Some('e')),
        'þ' => ('t', Some('h')),
        'ø' => ('o', None),
        'ł' => ('l', None),
        'đ' | 'ð' => ('d', None),
        'ħ' => ('h', None),
        'ı' => ('i', None),
        'ŋ' => ('n', None),
        other => (other, None),
    };
    std::iter::once(first).chain(second)
}

fn split(plain: &str) -> Vec<String> {
    let mut words = Vec::new();
    let mut word = String::new();
    let mut letters = plain.chars().peekable();
    while let Some(letter) = letters.next() {
        if is_written_without_spaces(letter) {
            // Each character becomes a word. A query must contain all of them, so compound words
            // are found too.
            end(&mut words, &mut word);
            words.push(letter.to_string());
        } else if letter.is_alphanumeric() || is_mark(letter) {
            word.push(letter);
        } else if matches!(letter, '\'' | '’') && is_possessive(&word, &letters) {
            // "Domino's" becomes "dominos", as people type it.
        } else {
            end(&mut words, &mut word);
        }
    }
    end(&mut words, &mut word);
    words
}

/// Whether the apostrophe begins a possessive "s" at the end of the word, as in "Joe's".
fn is_possessive(before: &str, after: &std::iter::Peekable<std::str::Chars<'_>>) -> bool {
    let mut after = after.clone();
    !before.is_empty()
        && after.next() == Some('s')
        && after.next().is_none_or(|letter| !letter.is_alphanumeric())
}

fn end(words: &mut Vec<String>, word: &mut String) {
    if word.chars().count() > MAX_WORD_LETTERS {
        *word = word.chars().take(MAX_WORD_LETTERS).collect();
    }
    if !word.is_empty() {
        words.push(std::mem::take(word));
    }
}

/// Whether the character is a mark that belongs to the letter before it.
fn is_mark(letter: char) -> bool {
    unicode_normalization::char::is_combining_mark(letter)
}

/// Whether the character is Han, Hiragana or Katakana.
fn is_written_without_spaces(letter: char) -> bool {
    matches!(letter,
        '\u{3040}'..='\u{30ff}' | '\u{3400}'..='\u{4dbf}' | '\u{4e00}'..='\u{9fff}'
        | '\u{f900}'..='\u{faff}' | '\u{20000}'..='\u{3134f}')
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::expect;
    use proptest::prelude::*;

    #[test]
    fn text_of_many_scripts_is_normalised() {
        let mut table = String::new();
        for text in [
            "Pastéis de Bacalhau",
            "  FISH & CHIPS!! ",
            "Domino's Pizza / d'Avó",
            "McDonald’s",
            "Smørrebrød, Żurek, Straße",
            "İSKENDER ığdır",
            "ﬁnest ①② ＰＩＺＺＡ",
            "牛肉ラーメン ramen",
            "ข้าวผัด 김치찌개 がんばる",
            "کَبَاب عِرَاقِيّ",
            "e\u{301}clair = éclair",
            "7-Up 0.5l",
            "AND (name:* OR \"x\")~2",
            "🍕🍕",
            "",
        ] {
            table += &format!("{text:?} -> {:?}\n", normalise(text));
        }
        expect![[r#"
            "Pastéis de Bacalhau" -> "pasteis de bacalhau"
            "  FISH & CHIPS!! " -> "fish chips"
            "Domino's Pizza / d'Avó" -> "dominos pizza d avo"
            "McDonald’s" -> "mcdonalds"
            "Smørrebrød, Żurek, Straße" -> "smorrebrod zurek strasse"
            "İSKENDER ığdır" -> "iskender igdir"
            "ﬁnest ①② ＰＩＺＺＡ" -> "finest 12 pizza"
            "牛肉ラーメン ramen" -> "牛 肉 ラ ー メ ン ramen"
            "ข\u{e49}าวผ\u{e31}ด 김치찌개 がんばる" -> "ข\u{e49}าวผ\u{e31}ด 김치찌개 が ん ば る"
            "ک\u{64e}ب\u{64e}اب ع\u{650}ر\u{64e}اق\u{650}ي\u{651}" -> "کباب عراقي"
            "e\u{301}clair = éclair" -> "eclair eclair"
            "7-Up 0.5l" -> "7 up 0 5l"
            "AND (name:* OR \"x\")~2" -> "and name or x 2"
            "🍕🍕" -> ""
            "" -> ""
        "#]]
        .assert_eq(&table);
    }

    #[test]
    fn word_with_apostrophe_is_also_indexed_in_one_piece() {
        for (text, expected) in [
            ("O'Brien’s Pub", "o briens pub obriens"),
            ("Domino's Pizza", "dominos pizza"),
            ("Bar d'Avó", "bar d avo davo"),
            ("Casa Marisol", "casa marisol"),
        ] {
            assert_eq!(indexed_for_search(text, 99), expected);
        }
    }

    #[test]
    fn query_is_cut_to_the_maximum_number_and_length_of_words() {
        assert_eq!(question("a b c d e f g h i j").len(), MAX_WORDS);
        assert_eq!(question(&"x".repeat(10_000)), ["x".repeat(MAX_WORD_LETTERS)]);
        assert_eq!(question(&"é ".repeat(10_000)).len(), MAX_WORDS);
    }

    proptest! {
        #[test]
        fn normalising_a_text_twice_gives_the_same_result_as_once(text in "\\PC{0,60}") {
            let once = normalise(&text);
            prop_assert_eq!(normalise(&once), once);
        }
    }
}
