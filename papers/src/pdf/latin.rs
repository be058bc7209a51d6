//! Spells the characters that the font lacks with Latin letters.

use super::font::Font;
use super::text::is_invisible;

/// Replaces each run of missing characters, and keeps the rest of the text.
pub(super) fn readable(font: &mut Font, text: &str) -> String {
    let (mut all, mut missing) = (String::new(), Vec::new());
    for letter in text.chars() {
        if letter.is_control() || is_invisible(letter) || font.has(letter) {
            all += &spelled(&std::mem::take(&mut missing));
            all.push(letter);
        } else {
            missing.push(letter);
        }
    }
    all + &spelled(&missing)
}

fn spelled(letters: &[char]) -> String {
    let mut spoken = String::new();
    let mut rest = letters.iter().copied().peekable();
    while let Some(letter) = rest.next() {
        match (letter, rest.peek().copied()) {
            // Thai writes these vowels before the consonant that they follow.
            ('\u{E40}'..='\u{E44}', _) => spoken.extend(rest.next().into_iter().chain([letter])),
            // Devanagari does not write the "a" between consonants.
            ('\u{915}'..='\u{939}', Some('\u{901}'..='\u{939}')) => spoken.extend([letter, 'a']),
            _ => spoken.push(letter),
        }
    }
    deunicode::deunicode_with_tofu(&spoken, "?")
}

#[cfg(test)]
mod tests {
    use super::super::font::Fonts;
    use super::*;

    #[test]
    fn only_characters_that_the_font_lacks_are_replaced() {
        let text = "Łódź Ερμού שלום\nแกง (पनीर, 饺子) 김치 🍕";
        let expected = "Łódź Ερμού שלום\nkaeng (paniir, Jiao Zi) gimci pizza";
        assert_eq!(readable(&mut Fonts::new().unwrap().regular, text), expected);
    }
}
