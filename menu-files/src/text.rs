//! Cleans the texts of cells. Characters that a program added are removed, but the restaurant's own
//! text does not change.

use crate::markup::without_tags;
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

/// Whether a character is invisible and has no meaning in a name. Such characters are often copied
/// by accident, and would make two dishes of names that look the same.
fn is_invisible(letter: char) -> bool {
    matches!(letter, '\u{ad}' | '\u{61c}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{feff}')
        || matches!(letter, '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}')
}

/// Cleans a text and joins it to one line.
pub(crate) fn line(text: &str) -> String {
    let plain = plain(text);
    let words: Vec<&str> = plain.split_whitespace().collect();
    words.join(" ")
}

/// Joins a text to one line without invisible characters. Anything that looks like markup stays.
pub(crate) fn literal(text: &str) -> String {
    let text: String = text.nfc().filter(|c| !is_invisible(*c)).collect();
    Vec::from_iter(text.split_whitespace()).join(" ")
}

/// Cleans a text that may have several lines.
pub(crate) fn lines(text: &str) -> String {
    let plain = plain(text);
    let lines: Vec<String> =
        plain.trim().lines().map(|line| line.trim_end().replace('\u{a0}', " ")).collect();
    lines.join("\n")
}

/// Normalizes letters, removes markup and invisible characters, and replaces entities.
fn plain(text: &str) -> String {
    // Some exports escape a text that is escaped already, as in `&amp;amp;`.
    let text = without_tags(without_entities(&without_entities(&without_tags(text.to_owned()))));
    if text.is_ascii() { text } else { text.nfc().filter(|c| !is_invisible(*c)).collect() }
}

/// Replaces HTML entities, which delivery platforms write for `&`, `'` and accents. Unknown ones
/// are kept.
fn without_entities(text: &str) -> String {
    /// Length of the longest entity that occurs in names of dishes, including `&` and `;`.
    const LONGEST: usize = 12;
    let (mut plain, mut rest) = (String::with_capacity(text.len()), text);
    while let Some(at) = rest.find('&') {
        plain.push_str(&rest[..at]);
        rest = &rest[at..];
        let end = rest.bytes().take(LONGEST).position(|byte| byte == b';');
        let entity = end.map(|end| &rest[..=end]);
        match entity.and_then(|entity| Some((entity, htmlescape::decode_html(entity).ok()?))) {
            Some((entity, letter)) => {
                plain.push_str(&letter);
                rest = &rest[entity.len()..];
            }
            None => {
                plain.push('&');
                rest = &rest[1..];
            }
        }
    }
    plain + rest
}

/// Prepares a text from a file for messages. Removes control characters, which could affect a
/// terminal.
pub(crate) fn printable(text: &str) -> String {
    line(text).chars().filter(|c| !c.is_control()).collect()
}

/// Explains why a text cannot be on a menu. `None` if it can.
pub(crate) fn wrong(text: &str) -> Option<String> {
    let broken = "holds a letter that the file has lost; write it again";
    text.chars().find_map(|c| match c {
        '\n' | '\t' => None,
        '\u{fffd}' => Some(broken.to_owned()),
        c if c.is_control() => {
            Some(format!("holds the control character U+{:04X}; take it out", u32::from(c)))
        }
        _ => None,
    })
}

/// Key for comparing names. It ignores case and additional spaces.
pub fn name_key(name: &str) -> String {
    line(name).to_lowercase()
}

/// Key for comparing titles of categories. It also ignores punctuation, and in longer titles
/// accents and a plural's s. Short words may differ by no more, as `Bò` and `Bơ` do.
pub fn category_key(title: &str) -> String {
    const SHORT_LETTERS: usize = 5;
    let is_sign = |c: char| " .,:;!*=~-–—_'’…。".contains(c);
    let whole = name_key(title).replace(" and ", " & ");
    let trimmed = whole.trim_matches(is_sign);
    if trimmed.is_empty() || trimmed.contains(char::is_numeric) {
        return if trimmed.is_empty() { whole } else { trimmed.to_owned() };
    }
    let key = trimmed.replace(is_sign, "");
    let key = key.strip_suffix('s').filter(|_| key.len() >= SHORT_LETTERS).unwrap_or(&key);
    let is_short = key.chars().count() <= SHORT_LETTERS;
    key.nfd().filter(|c| is_short || !('\u{300}'..='\u{36f}').contains(c)).collect()
}

/// Whether two names are equal, ignoring case and additional spaces.
pub(crate) fn same_name(one: &str, other: &str) -> bool {
    name_key(one) == name_key(other)
}

/// Normalizes a text for comparisons: removes accents and punctuation, and converts it to lower
/// case.
pub fn bare(text: &str) -> String {
    if text.is_ascii() {
        let words =
            text.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
        return words.collect::<Vec<_>>().join(" ").to_ascii_lowercase();
    }
    let mut bare = String::with_capacity(text.len());
    for c in text.nfkd().filter(|c| !is_combining_mark(*c)).flat_map(char::to_lowercase) {
        match c {
            'ı' => bare.push('i'),
            'ł' => bare.push('l'),
            'ø' => bare.push('o'),
            'đ' => bare.push('d'),
            'ß' => bare.push_str("ss"),
            'æ' => bare.push_str("ae"),
            'œ' => bare.push_str("oe"),
            c if c.is_alphanumeric() => bare.push(c),
            _ => bare.push(' '),
        }
    }
    let words: Vec<&str> = bare.split_whitespace().collect();
    words.join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cleaning_a_line_decodes_html_entities_and_removes_extra_spaces() {
        let cases = [
            ("Soups &amp; Stews", "Soups & Stews"),
            ("Mac &amp;amp; Joe&amp;#39;s", "Mac & Joe's"),
            ("Chef&#39;s &eacute;clair", "Chef's éclair"),
            ("Fish & Chips; large", "Fish & Chips; large"),
            ("R&B &nosuch; &", "R&B &nosuch; &"),
            ("  Sopa\u{a0}del \n día ", "Sopa del día"),
            ("Cafe\u{301}\u{200b}", "Café"),
            ("\u{200e}\u{202a}Soup\u{202c}", "Soup"),
            ("=1+1", "=1+1"),
            ("<b>Soup</b>", "Soup"),
            ("'t Haantje", "'t Haantje"),
            ("&", "&"),
        ];
        for (text, expected) in cases {
            assert_eq!(line(text), expected, "{text:?}");
        }
    }

    #[test]
    fn cleaning_a_text_with_several_lines_keeps_its_line_breaks() {
        assert_eq!(lines(" With bread \nand&nbsp;butter\n"), "With bread\nand butter");
    }

    #[test]
    fn control_characters_and_unicode_replacement_characters_are_reported() {
        assert_eq!(wrong("Sopa\nde día"), None);
        assert!(wrong("So\u{1b}[31mpa").is_some_and(|why| why.contains("U+001B")));
        assert!(wrong("So\0pa").is_some_and(|why| why.contains("U+0000")));
        assert!(wrong("Jam\u{fffd}n").is_some_and(|why| why.contains("lost")));
    }

    #[test]
    fn control_characters_are_removed_from_text_quoted_in_messages() {
        assert_eq!(printable("Carta\u{1b}[2J\n \u{7}de hoy"), "Carta[2J de hoy");
    }

    #[test]
    fn names_are_compared_without_case_and_extra_spaces() {
        assert!(same_name("Sopa del día", " SOPA  DEL DÍA"));
        assert!(same_name("Café", "Cafe\u{301}"));
        assert!(!same_name("Café", "Cafe"), "two words in some languages");
        assert!(!same_name("パン", "ハン"));
    }

    #[test]
    fn headings_are_lower_cased_and_lose_accents_and_punctuation() {
        let cases = [
            ("PREÇO (€)", "preco"),
            ("Ürün_Adı", "urun adi"),
            ("FİYAT", "fiyat"),
            ("Größe", "grosse"),
            ("Nazwa dania:", "nazwa dania"),
            ("Item\u{a0}Name", "item name"),
        ];
        for (heading, expected) in cases {
            assert_eq!(bare(heading), expected, "{heading}");
        }
    }
}
