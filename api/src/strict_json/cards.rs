//! Rejects every body that contains a card number, in any field. The check comes before all other
//! processing, so card numbers reach neither the log nor the log files.
//!
//! Other numbers have the same length. So only numbers that a card issuer could have assigned are
//! rejected. Fields with a restaurant's own keys are skipped, since tills number dishes freely.

use super::escaped;
use serde::de::{Deserialize, Deserializer, Error, MapAccess, SeqAccess, Visitor};
use serde_json::Value;
use std::ops::Range;

/// Possible numbers of digits on a card.
const DIGITS: std::ops::RangeInclusive<usize> = 13..=19;
/// Lengths at which digits in free text can count as a card number. The range is narrower than for
/// real cards, since numbers in text have many other meanings.
const DIGITS_IN_TEXT: std::ops::RangeInclusive<usize> = 14..=19;
/// Maximum number of separators, such as spaces, between two digit groups of one card number.
const GAP: usize = 3;
/// JSON fields that hold a restaurant's own ids, which may look like card numbers: as a text, in a
/// list, or as field names.
const OWN_KEYS: [&str; 5] = ["ref", "dish", "dishes", "option_groups", "categories"];

/// Whether the text consists of a card number only: 13 to 19 digits with a valid Luhn checksum,
/// with any spacing.
pub fn is_one(text: &str) -> bool {
    let digits: Vec<u8> = text.bytes().filter(u8::is_ascii_digit).map(|d| d - b'0').collect();
    let only_digits = text.chars().all(|c| c.is_ascii_digit() || separates(c));
    only_digits && DIGITS.contains(&digits.len()) && luhn(&digits)
}

/// Returns a JSON pointer to a card number in the body. It is empty, for the whole body, if the
/// exact place is unknown. Texts are examined after escape sequences are decoded.
pub fn place(body: &[u8]) -> Option<String> {
    // Most bodies are not parsed a second time. Only JSON escape sequences can hide a run.
    if !has_long_run(body) && !body.contains(&b'\\') {
        return None;
    }
    // Only a body that may have a card number is parsed into a tree, which has the place.
    if matches!(serde_json::from_slice(body), Ok(WithoutCard)) {
        return None;
    }
    match serde_json::from_slice(body) {
        Ok(value) => within(&value, false),
        Err(_) => stand_in(&String::from_utf8_lossy(body)).then(String::new),
    }
}

/// Returns true if a text has enough digits for a card number without a letter between them. Ids
/// and most other texts do not, so they need no closer look.
fn has_long_run(text: &[u8]) -> bool {
    let digits = |part: &[u8]| part.iter().filter(|byte| byte.is_ascii_digit()).count();
    text.split(u8::is_ascii_alphabetic).any(|part| digits(part) >= *DIGITS.start())
}

/// Any JSON value without a card number in a name, text or integer. Parsing fails at the first one.
struct WithoutCard;

impl<'de> Deserialize<'de> for WithoutCard {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        from.deserialize_any(Self)
    }
}

impl<'de> Visitor<'de> for WithoutCard {
    type Value = Self;

    fn expecting(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("a value without a card number")
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<Self, E> {
        if stand_in(text) { Err(E::custom("a card number")) } else { Ok(self) }
    }

    fn visit_u64<E: Error>(self, number: u64) -> Result<Self, E> {
        self.visit_str(itoa::Buffer::new().format(number))
    }

    fn visit_i64<E: Error>(self, number: i64) -> Result<Self, E> {
        self.visit_str(itoa::Buffer::new().format(number))
    }

    fn visit_f64<E: Error>(self, _: f64) -> Result<Self, E> {
        Ok(self)
    }

    fn visit_bool<E: Error>(self, _: bool) -> Result<Self, E> {
        Ok(self)
    }

    fn visit_unit<E: Error>(self) -> Result<Self, E> {
        Ok(self)
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Self, A::Error> {
        while items.next_element::<Self>()?.is_some() {}
        Ok(self)
    }

    fn visit_map<A: MapAccess<'de>>(self, mut members: A) -> Result<Self, A::Error> {
        while members.next_entry::<Self, Self>()?.is_some() {}
        Ok(self)
    }
}

/// Returns the pointer to a card number in a JSON value. `keys` is true in fields for a
/// restaurant's own ids, whose texts are skipped.
fn within(value: &Value, keys: bool) -> Option<String> {
    let here = |found: bool| found.then(String::new);
    match value {
        Value::String(text) => here(!keys && stand_in(text)),
        // A number with a fraction is no card number.
        Value::Number(number) => here(!number.is_f64() && stand_in(&number.to_string())),
        Value::Array(items) => {
            let mut items = items.iter().enumerate();
            items.find_map(|(place, item)| Some(format!("/{place}{}", within(item, keys)?)))
        }
        // If a field name contains the number, the pointer ends at its parent and does not repeat
        // it.
        Value::Object(members) => members.iter().find_map(|(name, member)| {
            if !keys && stand_in(name) {
                return Some(String::new());
            }
            let keys = OWN_KEYS.contains(&name.as_str());
            Some(format!("/{}{}", escaped(name), within(member, keys)?))
        }),
        Value::Null | Value::Bool(_) => None,
    }
}

/// Whether a text contains a card number that is not part of a longer word. A whole run of digits
/// counts however it is grouped. A part of a run counts only if it is grouped as printed on cards,
/// since the rest can be the expiry date or security code.
fn stand_in(text: &str) -> bool {
    if !has_long_run(text.as_bytes()) {
        return false;
    }
    let text: Vec<char> = text.chars().collect();
    let mut at = 0;
    while at < text.len() {
        if !text[at].is_ascii_digit() {
            at += 1;
            continue;
        }
        let run = DigitRun::at(&text, at);
        if run.is_card() || run.has_card() {
            return true;
        }
        at = run.end();
    }
    false
}

/// Groups of digits with only a few separators between them.
struct DigitRun<'a> {
    text: &'a [char],
    groups: Vec<Range<usize>>,
}

impl<'a> DigitRun<'a> {
    fn at(text: &'a [char], start: usize) -> Self {
        let digits_from = |from: usize| {
            let digits = text[from..].iter().take_while(|c| c.is_ascii_digit());
            from..from + digits.count()
        };
        let mut groups = vec![digits_from(start)];
        let mut end = groups[0].end;
        loop {
            let gap = text[end..].iter().take_while(|c| separates(**c)).count();
            let next = digits_from(end + gap);
            if gap > GAP || next.is_empty() {
                return Self { text, groups };
            }
            end = next.end;
            groups.push(next);
        }
    }

    fn end(&self) -> usize {
        self.groups.last().map_or(0, |group| group.end)
    }

    fn digits(&self, groups: &[Range<usize>]) -> Vec<u8> {
        let all = groups.iter().flat_map(|group| &self.text[group.clone()]);
        all.map(|digit| u8::try_from(digit.to_digit(10).unwrap_or(0)).unwrap_or(0)).collect()
    }

    /// Returns the character of the text before the index `at`, or a space at the start of the
    /// text.
    fn before(&self, at: usize) -> char {
        at.checked_sub(1).map_or(' ', |before| self.text[before])
    }

    fn ends_apart(&self, at: usize) -> bool {
        let after = self.text.get(at).copied().unwrap_or(' ');
        !after.is_alphanumeric() && after != '_'
    }

    /// Returns whether consecutive digit groups, joined by single spaces or dashes, together form a
    /// card number. Digits after a plus sign count as a phone number instead.
    fn is_card(&self) -> bool {
        // A dot ends the number, since it may end a sentence.
        let plain = |gap: &[char]| matches!(gap, [' ' | '-']);
        let mut runs = self.groups.chunk_by(|one, two| plain(&self.text[one.end..two.start]));
        runs.any(|groups| {
            let (from, to) = (groups[0].start, groups[groups.len() - 1].end);
            let before = self.before(from);
            let apart = !before.is_alphanumeric() && !"+._".contains(before) && self.ends_apart(to);
            let digits = self.digits(groups);
            let known = DIGITS_IN_TEXT.contains(&digits.len()) && is_issued(&digits);
            apart && known && luhn(&digits)
        })
    }

    fn has_card(&self) -> bool {
        let count = self.groups.len();
        (0..count).any(|first| {
            let longest = count.min(first + DIGITS.end());
            (first + 1..=longest).any(|end| self.is_window(first..end))
        })
    }

    fn is_window(&self, window: Range<usize>) -> bool {
        let groups = &self.groups[window];
        let lengths: Vec<usize> = groups.iter().map(Range::len).collect();
        let total: usize = lengths.iter().sum();
        if !DIGITS.contains(&total) || !is_spaced_like_a_card(&lengths) {
            return false;
        }
        let (from, to) = (groups[0].start, groups[groups.len() - 1].end);
        let before = self.before(from);
        // Digits after a dot may be the decimals of the digits before it.
        let decimals = before == '.' && self.before(from - 1).is_ascii_digit();
        let named = before.is_alphanumeric() || before == '_';
        // A phone number has up to 15 digits and may have the same grouping.
        let phone = self.before(self.groups[0].start) == '+' && total < 16;
        // A text without letters that has 13 digits in one group is an article number (EAN).
        let article = lengths == [13] && !self.text.iter().any(|c| c.is_alphabetic());
        if named || before == '+' || phone || decimals || article || !self.ends_apart(to) {
            return false;
        }
        let digits = self.digits(groups);
        is_issued(&digits) && luhn(&digits)
    }
}

/// Whether the digits are in one group, or grouped as printed on cards.
fn is_spaced_like_a_card(lengths: &[usize]) -> bool {
    match lengths {
        [_] | [4, 6, 4 | 5] | [4, 3, 3, 3] | [4, 4, 5] | [8, 8] => true,
        [before @ .., last] => {
            before.len() >= 3 && before.iter().all(|group| *group == 4) && (1..=4).contains(last)
        }
        [] => false,
    }
}

/// Whether card issuers use numbers with this prefix and length.
fn is_issued(digits: &[u8]) -> bool {
    let four = digits.iter().take(4).fold(0, |number, digit| number * 10 + u32::from(*digit));
    matches!(
        (four, digits.len()),
        (4000..=4999, 13 | 16 | 19)
            | (5100..=5599 | 2221..=2720, 16)
            | (3400..=3499 | 3700..=3799, 15)
            | (3000..=3059 | 3600..=3699 | 3800..=3999, 14..=19)
            | (6011 | 6440..=6599 | 3528..=3589 | 6200..=6299, 16..=19)
            | (5018 | 5020 | 5038 | 5893 | 6304 | 6759 | 6761..=6763, 13..=19)
            | (2200..=2205, 16..=19)
            | (5019 | 5060 | 5061 | 6360..=6399, 16..=19)
    )
}

/// Whether the character can separate groups of digits: any space, any dash, or a dot.
fn separates(letter: char) -> bool {
    letter.is_whitespace()
        || matches!(letter, '-' | '.' | '\u{b7}' | '\u{200b}'..='\u{200d}')
        || matches!(letter, '\u{2010}'..='\u{2015}' | '\u{2060}' | '\u{2212}' | '\u{feff}')
}

fn luhn(digits: &[u8]) -> bool {
    let doubled = |(place, digit): (usize, &u8)| match (place % 2, u32::from(*digit) * 2) {
        (0, _) => u32::from(*digit),
        (_, twice) if twice > 9 => twice - 9,
        (_, twice) => twice,
    };
    digits.iter().rev().enumerate().map(doubled).sum::<u32>().is_multiple_of(10)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn card_numbers_are_recognised() {
        assert!(is_one("4242 4242 4242 4242"));
        assert!(is_one("5555555555554444"));
        assert!(!is_one("4242424242424241"));
        assert!(!is_one("tok_4242424242424242"));
        assert!(!is_one("1234"));
    }

    #[test]
    fn card_number_in_a_body_is_reported_with_its_json_pointer() {
        let body = br#"{"a":[1,{"b/c":"4242 4242 4242 4242"}]}"#;
        assert_eq!(place(body).as_deref(), Some("/a/1/b~1c"));
        assert_eq!(place(b"4242 4242 4242 4242 {").as_deref(), Some(""));
        assert_eq!(place(br#"{"4242 4242 4242 4242":1}"#).as_deref(), Some(""));
    }

    #[test]
    fn card_numbers_are_found_in_any_text_or_number() {
        for with in [
            r#"{"note":"my card is 4242 4242 4242 4242, thanks"}"#,
            r#"{"note":"5555-5555-5555-4444"}"#,
            r#"{"a":4242424242424242}"#,
            r#"{"lines":"378282246310005"}"#,
            r#"{"a":"4242 4242 4242 4242 12/26"}"#,
            r#"{"a":"4242 4242 4242 4242 123"}"#,
            r#"{"a":"4242424242424242 12 26 123"}"#,
            r#"{"a":"flat 2 4242 4242 4242 4242"}"#,
            r#"{"a":"3782 822463 10005 12/26 1234"}"#,
            r#"{"a":"charge 4222222222222 please"}"#,
            r#"{"a":"4222 222 222 222"}"#,
            r#"{"a":"4242.4242.4242.4242"}"#,
            r#"{"a":"4242  4242  4242  4242"}"#,
            r#"{"a":"4242 \t4242\n4242 4242"}"#,
            "{\"a\":\"4242\u{a0}4242\u{202f}4242\u{2013}4242\"}",
            r#"{"a":"\u0034242 4242 4242 424\u0032"}"#,
            r#"{"a":"call +34 600 000 001, 4242 4242 4242 4242"}"#,
        ] {
            assert!(place(with.as_bytes()).is_some(), "{with}");
        }
        for without in [
            r#"{"phone":"+34600000001","other":"+4242424242424242"}"#,
            r#"{"id":"ord_4242424242424242abcdefghjk"}"#,
            r#"{"note":"4242 4242 4242 4241"}"#,
            r#"{"at_ms":1767225600000,"point":{"lat":43.5500000,"lng":-5.9200000}}"#,
            r#"{"ref":"4006381333931"}"#,
            r#"{"ref":"4222222222222"}"#,
            r#"{"at":1764484800123,"note":"1764484800123 or 4222222222221"}"#,
            r#"{"at":"2026-11-30 06:43:09.123456","until":"2026.11.30 06.43"}"#,
            r#"{"phone":"+34 600 00 00 01","also":"+4222 222 222 222","old":"0034 600 000 001"}"#,
            r#"{"address":"10.100.200.255 and 192.168.100.200","x":"43.5550000000, -5.9120000000"}"#,
            r#"{"x":0.4242424242424242,"y":"0.4242424242424242"}"#,
            r#"{"note":"order 1234567890123456 of 2026","n":"9999888877776666"}"#,
            r#"{"note":"4242 4242 4242","more":"2 x 12 and 3 x 4 for 2026 or 2027"}"#,
            r#"{"x":"tok_4242424242424242","y":0.4242424242424242}"#,
        ] {
            assert_eq!(place(without.as_bytes()), None, "{without}");
        }
    }

    #[test]
    fn article_numbers_of_a_restaurant_are_not_mistaken_for_card_numbers() {
        // Some have a valid checksum, but no card with this prefix has this length.
        for number in 43_729_076_789_400_u64..43_729_076_789_460 {
            let dish = format!(r#"{{"ref":"{number}","title":{{"es":"Sopa {number}"}}}}"#);
            assert_eq!(place(dish.as_bytes()), None, "{dish}");
        }
        // Fields with a restaurant's own keys may contain any number.
        for keys in [
            r#"{"ref":"4242424242424242"}"#,
            r#"{"categories":[{"ref":"a","dishes":["4242424242424242"]}]}"#,
            r#"{"dishes":[{"ref":"a","option_groups":["4242424242424242"]}]}"#,
            r#"{"dishes":{"4242424242424242":{"price":900}}}"#,
            r#"{"items":[{"menu":{"dishes":[{"ref":"4242424242424242"}]}}]}"#,
        ] {
            assert_eq!(place(keys.as_bytes()), None, "{keys}");
        }
        let title = br#"{"dishes":[{"ref":"a","title":{"es":"4242 4242 4242 4242"}}]}"#;
        assert_eq!(place(title).as_deref(), Some("/dishes/0/title/es"));
    }
}
