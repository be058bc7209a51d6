//! Parses arguments that must be a known word. For an unknown word, the error suggests the most
//! similar one. Otherwise, a typing mistake could look like an empty list.

use domain::Command;
use domain::ids::{AccountId, is_id};
use serde::de::value::{Error as NotAWord, StrDeserializer};
use serde::de::{DeserializeOwned, IntoDeserializer};

/// Minimum similarity of two words for a suggestion, from 0 to 1.
const ALIKE: f64 = 0.6;

/// Parses an enum value from its name in the API, such as `too_slow`.
///
/// # Errors
/// If the word is unknown. The error lists all words and suggests the most similar one.
pub(crate) fn word<T: DeserializeOwned>(text: &str) -> Result<T, String> {
    let words: StrDeserializer<'_, NotAWord> = text.into_deserializer();
    T::deserialize(words).map_err(|error| {
        // Reads the words of an error such as "unknown variant `x`, expected one of `a`, `b`".
        let said = error.to_string();
        let known = said.rsplit_once(", expected").map_or("", |(_, known)| known);
        let known = || known.split('`').skip(1).step_by(2);
        let listed: Vec<String> = known().map(|word| format!("`{word}`")).collect();
        format!("{}it takes {}", meant(text, known()), listed.join(", "))
    })
}

/// Parses the name of a command, as written in the audit chain.
///
/// # Errors
/// If there is no such command. The error suggests the most similar one.
pub(crate) fn command(text: &str) -> Result<String, String> {
    match Command::names().any(|name| name == text) {
        true => Ok(text.to_owned()),
        false => {
            let meant = meant(text, Command::names());
            Err(format!("{meant}it takes the name of a command, such as `place_order`"))
        }
    }
}

/// Parses the actor of an audit entry.
///
/// # Errors
/// If the text is not an account id, `system` or `anyone`.
pub(crate) fn actor(text: &str) -> Result<String, String> {
    match (text, text.parse::<AccountId>()) {
        ("system" | "anyone", _) | (_, Ok(_)) => Ok(text.to_owned()),
        (_, Err(error)) => Err(format!("enter an account id, system or anyone; {error}")),
    }
}

/// Parses the subject of an audit entry, which is mostly an id.
///
/// # Errors
/// If the text looks like an id, but is not valid.
pub(crate) fn subject(text: &str) -> Result<String, String> {
    match text.contains('_') && !is_id(text) {
        true => Err("this is not an id: copy all of it, including the first letters".to_owned()),
        false => Ok(text.to_owned()),
    }
}

/// Returns "did you mean `x`? " if a known word is similar.
fn meant<'a>(text: &str, known: impl Iterator<Item = &'a str>) -> String {
    // Treats `ErasePerson` and `erase-person` like `erase_person`.
    let letters = |word: &str| {
        word.chars()
            .filter(|c| c.is_alphanumeric())
            .flat_map(char::to_lowercase)
            .collect::<String>()
    };
    let wanted = letters(text);
    let near =
        |word: &'a str| (strsim::normalized_damerau_levenshtein(&wanted, &letters(word)), word);
    let nearest = known.map(near).max_by(|(one, _), (other, _)| one.total_cmp(other));
    match nearest {
        Some((alike, word)) if alike >= ALIKE => format!("did you mean `{word}`? "),
        Some(_) | None => String::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::order::{CancelReason, OrderState};

    #[test]
    fn enum_values_are_parsed_and_printed_by_their_api_names() {
        assert_eq!(word("too_slow"), Ok(CancelReason::TooSlow));
        assert_eq!(crate::output::name(&CancelReason::TooSlow), "too_slow");
    }

    #[test]
    fn similar_word_is_suggested_for_an_unknown_one() {
        let said = word::<OrderState>("plcaed").unwrap_err();
        assert!(said.starts_with("did you mean `placed`? it takes `pending`, `placed`"), "{said}");
        let said = word::<CancelReason>("boredom").unwrap_err();
        assert!(said.starts_with("it takes") && said.contains("`customer_changed_mind`"), "{said}");
        for (typed, meant) in [
            ("ErasePerson", "erase_person"),
            ("erase-person", "erase_person"),
            ("place_ordr", "place_order"),
            ("lift_bann", "lift_ban"),
        ] {
            let said = command(typed).unwrap_err();
            assert!(said.contains(&format!("did you mean `{meant}`?")), "{typed}: {said}");
        }
        assert!(!command("http://a.example/").unwrap_err().contains("did you mean"));
        assert_eq!(command("erase_person").unwrap(), "erase_person");
    }

    #[test]
    fn audit_actors_and_subjects_are_validated() {
        let id = AccountId([7; 16]).to_string();
        for good in ["system", "anyone", &id] {
            assert!(actor(good).is_ok(), "{good}");
        }
        for wrong in ["System", "acc_", "operator@marisol.example", &id[..29]] {
            assert!(actor(wrong).is_err(), "{wrong}");
        }
        assert!(subject(&id).is_ok() && subject("5d41402abc4b2a76").is_ok());
        assert!(subject(&id[..29]).is_err() && subject("oder_1").is_err());
    }
}
