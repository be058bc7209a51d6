//! Writes texts in the characters that all SEPA banks accept: `a-z A-Z 0-9 /-?:().,'+` and space.

/// Most characters in an id.
const ID_LETTERS: usize = 35;
/// Most characters in a holder's name.
pub(crate) const NAME_LETTERS: usize = 70;
/// Most characters in the text of a transfer.
pub(crate) const TEXT_LETTERS: usize = 140;

/// Transliterates a text, and cuts it to `limit` characters.
pub(crate) fn text(original: &str, limit: usize) -> String {
    let mut latin = String::new();
    for letter in original.chars() {
        let spelled = deunicode::deunicode_char(letter).unwrap_or(" ");
        // The library spells out symbols too, and the word "pizza" is no part of a name.
        let is_symbol = !letter.is_alphanumeric() && spelled.contains(char::is_alphanumeric);
        let is_dropped = letter.is_whitespace() || (is_symbol && letter != '€');
        latin.extend(if is_dropped { " " } else { spelled }.chars().map(accepted));
    }
    let mut text = latin.split_whitespace().collect::<Vec<_>>().join(" ");
    text.truncate(limit);
    text.trim_end().to_owned()
}

/// Writes an id. It has no spaces, no `//`, and no `/` at either end.
pub(crate) fn id(original: &str) -> String {
    let text = text(original, usize::MAX).replace(' ', "-");
    let mut id = text.split('/').filter(|part| !part.is_empty()).collect::<Vec<_>>().join("/");
    id.truncate(ID_LETTERS);
    id.trim_end_matches('/').to_owned()
}

fn accepted(letter: char) -> char {
    match letter {
        '&' => '+',
        '_' => '-',
        '"' | '`' => '\'',
        '[' | '{' => '(',
        ']' | '}' => ')',
        ';' => ',',
        '!' => '.',
        '\\' | '|' => '/',
        _ if letter.is_ascii_alphanumeric() || "/-?:().,'+".contains(letter) => letter,
        _ => ' ',
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn names_are_transliterated_and_symbols_are_dropped() {
        for (name, expected) in [
            ("Łódź & Söhne", "Lodz + Sohne"),
            ("Cafe\u{301} d’Été – Straße", "Cafe d'Ete - Strasse"),
            ("Иван 🍕 <Pizza>\n5 €", "Ivan Pizza 5 EUR"),
            ("北京", "Bei Jing"),
        ] {
            assert_eq!(text(name, NAME_LETTERS), expected);
        }
    }

    #[test]
    fn ids_lose_underscores_and_stray_slashes() {
        assert_eq!([id("run_01k7"), id("//a//b/")], ["run-01k7", "a/b"]);
    }

    proptest! {
        #[test]
        fn any_text_ends_within_the_banks_characters_and_limits(original in "(/|.){0,90}") {
            let (name, id) = (text(&original, NAME_LETTERS), id(&original));
            let is_accepted = |it: char| it.is_ascii_alphanumeric() || " /-?:().,'+".contains(it);
            prop_assert!(name.chars().chain(id.chars()).all(is_accepted));
            prop_assert!(name.len() <= 70 && name.trim() == name && id.len() <= 35);
            prop_assert!(!id.starts_with('/') && !id.ends_with('/') && !id.contains("//"));
        }
    }
}
