//! Rejects control characters in every body. Terminals would execute them when somebody reads a
//! note or a log. Line breaks and tabs are allowed.

use super::escaped;
use serde::de::IgnoredAny;
use serde_json::Value;

/// Password fields, whose text nobody reads. Old passwords may contain any character.
const UNREAD: [&str; 3] = ["password", "old", "new"];

/// Returns a JSON pointer to a control character in the body.
pub fn place(body: &[u8]) -> Option<String> {
    // Most bodies have none, so they are not parsed a second time.
    if !may_hold(body) {
        return None;
    }
    match serde_json::from_slice(body) {
        Ok(value) => within(&value),
        // A `Value` cannot hold all JSON: serde_json reserves a name for itself, for example. Such
        // a body must not pass unsearched.
        Err(_) => serde_json::from_slice::<IgnoredAny>(body).ok().map(|_| String::new()),
    }
}

/// Quick check for escape sequences and bytes that may be control characters.
fn may_hold(body: &[u8]) -> bool {
    let starts_one = |(at, &byte): (usize, &u8)| {
        let rest = body.get(at + 1..).unwrap_or_default();
        match (byte, rest) {
            (0x7f, _) | (0xc2, [0x80..=0x9f, ..]) | (b'\\', [b'b' | b'f', ..]) => true,
            (b'\\', [b'u', b'0', b'0', digit, ..]) => matches!(*digit, b'0' | b'1' | b'7'..=b'9'),
            _ => false,
        }
    };
    body.iter().enumerate().any(starts_one)
}

fn within(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => text.chars().any(is_no_text).then(String::new),
        Value::Array(items) => {
            let mut items = items.iter().enumerate();
            items.find_map(|(place, item)| Some(format!("/{place}{}", within(item)?)))
        }
        Value::Object(members) => members.iter().find_map(|(name, member)| {
            if name.chars().any(is_no_text) {
                return Some(String::new());
            }
            if UNREAD.contains(&name.as_str()) {
                return None;
            }
            Some(format!("/{}{}", escaped(name), within(member)?))
        }),
        Value::Null | Value::Bool(_) | Value::Number(_) => None,
    }
}

fn is_no_text(letter: char) -> bool {
    letter.is_control() && !matches!(letter, '\n' | '\r' | '\t')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn control_characters_are_found_in_any_text_or_field_name() {
        for (body, pointer) in [
            (r#"{"name":"\u001b[31mROJO\u001b[0m"}"#, "/name"),
            (r#"{"note":"a\u0000b"}"#, "/note"),
            (r#"{"lines":[{"a/b":"bell \u0007"}]}"#, "/lines/0/a~1b"),
            (r#"{"title":{"es":"back\bspace"}}"#, "/title/es"),
            ("{\"name\":\"\u{7f}\"}", "/name"),
            ("{\"name\":\"\u{9b}2J\"}", "/name"),
            (r#"{"title":{"e\u0000s":"Sopa"}}"#, "/title"),
        ] {
            assert_eq!(place(body.as_bytes()).as_deref(), Some(pointer), "{body}");
        }
    }

    #[test]
    fn control_character_is_found_in_json_that_no_value_can_hold() {
        assert!(place(br#"{"x":1e999,"a":"\b"}"#).is_some());
        assert!(place(br#"{"$serde_json::private::RawValue":1,"a":"\b"}"#).is_some());
    }

    #[test]
    fn line_breaks_and_all_letters_are_allowed() {
        for body in [
            r#"{"note":"ring twice\r\n\tthen wait"}"#,
            r#"{"name":"Mar\u00eda \u00bf\u00f1"}"#,
            r#"{"name":"a\\u0000b"}"#,
            r#"{"login":"ana","password":"a\u0001b"}"#,
            "{\"name\":\"Ñandú\u{a0}🥘\"}",
            r#"{"note":"cut \u00"#,
        ] {
            assert_eq!(place(body.as_bytes()), None, "{body}");
        }
    }
}
