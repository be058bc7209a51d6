//! Normalizes texts for comparison: without case and accents.

use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

/// Converts a text to lower case without accents: `München` and `MUNCHEN` both become `munchen`.
pub fn plain(text: &str) -> String {
    let letters = text.nfkd().filter(|letter| !is_combining_mark(*letter));
    let mut plain = String::with_capacity(text.len());
    for letter in letters.flat_map(char::to_lowercase) {
        match letter {
            'ß' => plain.push_str("ss"),
            'æ' => plain.push_str("ae"),
            'œ' => plain.push_str("oe"),
            'þ' => plain.push_str("th"),
            'ø' => plain.push('o'),
            'ł' => plain.push('l'),
            'đ' | 'ð' => plain.push('d'),
            'ı' => plain.push('i'),
            letter => plain.push(letter),
        }
    }
    plain
}

/// Converts a text to lower case letters and digits, without accents, punctuation and spaces.
pub fn key(text: &str) -> String {
    plain(text).chars().filter(|letter| letter.is_alphanumeric()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spellings_of_a_name_have_the_same_key() {
        for (one, other) in [
            ("München", "MUNCHEN"),
            ("Café  \"O Forno\"", "cafe o forno"),
            ("São João", "Sao-Joao"),
            ("Łódź", "lodz"),
            ("Straße 7", "strasse 7"),
            ("Москва", "москва"),
        ] {
            assert_eq!(key(one), key(other));
        }
        assert_ne!(key("Casa Ana"), key("Casa Anna"));
    }
}
