//! Joins Arabic letters, by choosing the form that Unicode has for each place in a word.

use unicode_normalization::char::is_combining_mark;

/// Number of forms of the letters from U+0621 to U+064A. Their forms follow each other from U+FE80.
const FORM_COUNTS: &[u8; 42] = b"122224242444442222444444440000004444444224";
const FIRST_LETTER: u32 = 0x0621;
const FIRST_FORM: u32 = 0xFE80;
/// Letters of Persian, each with its first form and its number of forms.
const PERSIAN: &[(char, u32, u32)] = &[
    ('\u{67E}', 0xFB56, 4),
    ('\u{686}', 0xFB7A, 4),
    ('\u{698}', 0xFB8A, 2),
    ('\u{6A9}', 0xFB8E, 4),
    ('\u{6AF}', 0xFB92, 4),
    ('\u{6CC}', 0xFBFC, 4),
];

/// Returns the first form of a letter and the number of its forms, which are in this order:
/// isolated, final, initial, medial. The number is 0 for all other characters.
fn forms(letter: char) -> (u32, u32) {
    let count = |digit: &u8| u32::from(digit - b'0');
    let place = u32::from(letter).wrapping_sub(FIRST_LETTER) as usize;
    match FORM_COUNTS.get(place) {
        Some(own) => (FIRST_FORM + FORM_COUNTS[..place].iter().map(count).sum::<u32>(), count(own)),
        None => PERSIAN.iter().find(|it| it.0 == letter).map_or((0, 0), |it| (it.1, it.2)),
    }
}

/// Replaces each Arabic letter by its joined form.
pub(super) fn join(letters: &mut [char]) {
    let places = (0..letters.len()).filter(|at| !is_combining_mark(letters[*at]));
    let all: Vec<_> = places.map(|at| (at, forms(letters[at]))).collect();
    let mut follows = false;
    for (index, &(at, (first, count))) in all.iter().enumerate() {
        let leads = count == 4 && all.get(index + 1).is_some_and(|(_, (_, next))| *next >= 2);
        if count > 0 {
            let form = first + u32::from(follows) + 2 * u32::from(leads);
            letters[at] = char::from_u32(form).unwrap_or(letters[at]);
        }
        follows = leads;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use unicode_normalization::UnicodeNormalization;

    #[test]
    fn every_form_is_one_of_its_own_letter() {
        for letter in '\u{600}'..='\u{6FF}' {
            let (first, count) = forms(letter);
            for form in (first..first + count).filter_map(char::from_u32) {
                assert_eq!(form.nfkc().collect::<Vec<_>>(), [letter]);
            }
        }
    }

    #[test]
    fn letters_join_except_after_those_with_two_forms() {
        let mut word = ['\u{643}', '\u{628}', '\u{627}', '\u{628}'];
        join(&mut word);
        assert_eq!(word, ['\u{FEDB}', '\u{FE92}', '\u{FE8E}', '\u{FE8F}']);
    }
}
