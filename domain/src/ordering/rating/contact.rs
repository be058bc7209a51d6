//! Detects contact details in reviews, so that they are not published.
//!
//! It is strict, because an operator can still publish a review that was held back by mistake, but
//! readers may have copied a published phone number.

/// Minimum number of consecutive digits that count as a phone number.
const PLAIN_DIGITS: usize = 7;
/// Minimum number of digits that count as a phone number if separators stand between them. A date
/// has fewer digits.
const SPACED_DIGITS: usize = 9;
/// Domain endings that people write without `www`.
const ENDINGS: [&str; 24] = [
    "app", "at", "be", "biz", "br", "ch", "com", "de", "dev", "es", "eu", "fr", "info", "io", "it",
    "me", "net", "nl", "org", "pt", "ru", "shop", "site", "uk",
];
/// Parts of links and contact details that do not occur in normal reviews.
const MARKS: [&str; 6] = ["http:", "https:", "www.", "wa.me", "t.me", "(at)"];

/// Whether a text contains a phone number, e-mail address, user name or link.
pub fn holds_contact(text: &str) -> bool {
    let small = text.to_lowercase();
    MARKS.iter().any(|mark| small.contains(mark))
        || has_number(text)
        || has_address(&small)
        || has_domain(&small)
}

/// Finds enough digits with nothing but separators between them.
fn has_number(text: &str) -> bool {
    let (mut digits, mut plain, mut spaced, mut between) = (0, 0, false, 0);
    for letter in text.chars() {
        if letter.is_numeric() {
            (digits, plain, between) = (digits + 1, plain + 1, 0);
            let enough = if spaced { SPACED_DIGITS } else { PLAIN_DIGITS };
            if digits >= enough || plain >= PLAIN_DIGITS {
                return true;
            }
        } else if matches!(letter, ' ' | '-' | '.' | '/' | '(' | ')' | '_' | '\u{a0}')
            && between < 2
            && digits > 0
        {
            (plain, spaced, between) = (0, true, between + 1);
        } else {
            (digits, plain, spaced, between) = (0, 0, false, 0);
        }
    }
    false
}

/// Finds `name@host` or `@name`.
fn has_address(text: &str) -> bool {
    let mut behind = text.split('@').skip(1);
    behind.any(|rest| rest.chars().next().is_some_and(char::is_alphanumeric))
}

/// Finds domains such as `pizza.com/menu`.
fn has_domain(text: &str) -> bool {
    let words = text.split(|letter: char| letter.is_whitespace() || "/,;:!?()".contains(letter));
    words.into_iter().any(|word| {
        let word = word.trim_end_matches('.');
        let parts = word.rsplit_once('.');
        parts.is_some_and(|(name, ending)| {
            name.ends_with(char::is_alphanumeric) && ENDINGS.contains(&ending)
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reviews_with_contact_details_are_detected() {
        for text in [
            "call 912345678",
            "+351 912 345 678",
            "91-23-45-678 now",
            "(22) 208.12.34 5",
            "٩١٢٣٤٥٦٧٨",
            "mail me at ann@example.org",
            "write to @carl_rides",
            "ann (at) example",
            "HTTPS://Example.org",
            "see www.example",
            "order at pizza.com/menu.",
            "it was better at pizza.pt",
            "t.me/carl",
        ] {
            assert!(holds_contact(text), "{text}");
        }
    }

    #[test]
    fn reviews_without_contact_details_are_not_flagged() {
        for text in [
            "",
            "Good.Fast.Warm",
            "2 of 3 were cold, 10/10 otherwise",
            "ordered on 12.03.2026, came at 18:30",
            "waited 45 minutes for 1 tea (3.50 EUR)",
            "5 stars... would order again.",
            "me.",
            "@ the door in 20 minutes",
            "no. 12, order 123456",
        ] {
            assert!(!holds_contact(text), "{text}");
        }
    }
}
