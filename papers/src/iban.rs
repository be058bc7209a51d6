//! Checks an IBAN, and names its mistake.
//!
//! `iban_validate` knows the format of each country, but only says whether an IBAN has it. So the
//! expected length and the wrong character are found by asking it about made-up account numbers.

use ::iban::{Iban, ParseIbanError};
use std::ops::RangeInclusive;

/// Number of characters of the country and the check digits.
const HEAD: usize = 4;
/// Lengths of the account numbers of all countries.
const ACCOUNT_LENGTHS: RangeInclusive<usize> = 11..=30;
/// Most letters that a country requires at the start or at the end of its account numbers.
const MAX_LETTERS: usize = 4;

const ADVICE: &str = "compare it with a bank statement";

/// Checks an IBAN in capitals and without spaces, and returns it without a leading "IBAN".
pub(crate) fn parse(compact: &str) -> Result<String, String> {
    let iban = compact.strip_prefix("IBAN").map_or(compact, |it| it.trim_start_matches(':'));
    match iban.parse::<Iban>() {
        Ok(_) => Ok(iban.to_owned()),
        Err(_) => Err(mistake(iban)),
    }
}

fn mistake(iban: &str) -> String {
    if iban.is_empty() {
        return "the IBAN is missing: copy it from a bank statement".to_owned();
    }
    let mut letters = iban.chars().zip(1..);
    if let Some((letter, place)) = letters.find(|(it, _)| !it.is_ascii_alphanumeric()) {
        return format!(
            "character {place} is {letter:?}, and an IBAN has only the letters A to Z and digits: \
             {ADVICE}"
        );
    }
    let Some(country) = iban.get(..2).filter(|it| it.bytes().all(|it| it.is_ascii_uppercase()))
    else {
        return "an IBAN begins with the two letters of its country, such as ES or DE: enter the \
                whole IBAN, not the account number"
            .to_owned();
    };
    let Some(sample) = sample_account(country) else {
        return format!("{country} is not a known country with IBANs: check the first two letters");
    };
    let (expected, actual) = (HEAD + sample.len(), iban.len());
    if expected != actual {
        return format!(
            "an IBAN of {country} has {expected} characters, and this one has {actual}: {ADVICE}"
        );
    }
    let fits = |index: usize, letter: char| match index.checked_sub(HEAD) {
        None => index < 2 || letter.is_ascii_digit(),
        Some(at) => {
            made_up(country, &format!("{}{letter}{}", &sample[..at], &sample[at + 1..])).is_ok()
        }
    };
    match iban.char_indices().find(|(index, letter)| !fits(*index, *letter)) {
        Some((index, letter)) => wrong_character(index + 1, letter),
        None => format!("the check digits do not match, so a character is mistyped: {ADVICE}"),
    }
}

fn wrong_character(place: usize, letter: char) -> String {
    let (is, belongs) =
        if letter.is_ascii_digit() { ("digit", "letter") } else { ("letter", "digit") };
    let advice = match letter {
        'O' => "try the digit 0",
        'I' | 'L' => "try the digit 1",
        '0' => "try the letter O",
        '1' => "try the letter I",
        _ => ADVICE,
    };
    format!("character {place} is the {is} {letter}, where a {belongs} belongs: {advice}")
}

/// Finds an account number in a country's format. `None` for an unknown country.
fn sample_account(country: &str) -> Option<String> {
    for length in ACCOUNT_LENGTHS {
        for first in 0..=MAX_LETTERS {
            for last in 0..=MAX_LETTERS {
                let digits = "0".repeat(length - first - last);
                let account = ["A".repeat(first), digits, "A".repeat(last)].concat();
                match made_up(country, &account) {
                    Ok(_) => return Some(account),
                    Err(ParseIbanError::UnknownCountry(_)) => return None,
                    Err(_) => {}
                }
            }
        }
    }
    None
}

/// Adds matching check digits to an account number, so that only its format can be refused.
fn made_up(country: &str, account: &str) -> Result<Iban, ParseIbanError> {
    let values = account.chars().chain(country.chars()).filter_map(|it| it.to_digit(36));
    let rest =
        values.fold(0, |rest, value| (rest * if value < 10 { 10 } else { 100 } + value) % 97);
    format!("{country}{:02}{account}", 98 - rest * 100 % 97).parse()
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::expect;
    use proptest::prelude::*;

    const VALID: &[&str] = &[
        "NO9386011117947",
        "DE89370400440532013000",
        "GB29NWBK60161331926819",
        "FR1420041010050500013M02606",
        "IT60X0542811101000000123456",
        "BR1800360305000010009795493C1",
        "MU17BOMM0101101030300200000MUR",
    ];

    #[test]
    fn each_mistake_has_its_own_cause() {
        let causes = [
            "IBAN:",
            "21000418450200051332",
            "US9121000418450200051332",
            "ES912100041845020005133",
            "ES91210004184502000513322100041845020005",
            "ES9121O00418450200051332",
            "ESI121000418450200051332",
            "NL91ABN40417164300",
            "ES91.21000418450200051332",
            "ES9121000418450200051323",
        ];
        expect![[r#"
            the IBAN is missing: copy it from a bank statement
            an IBAN begins with the two letters of its country, such as ES or DE: enter the whole IBAN, not the account number
            US is not a known country with IBANs: check the first two letters
            an IBAN of ES has 24 characters, and this one has 23: compare it with a bank statement
            an IBAN of ES has 24 characters, and this one has 40: compare it with a bank statement
            character 7 is the letter O, where a digit belongs: try the digit 0
            character 3 is the letter I, where a digit belongs: try the digit 1
            character 8 is the digit 4, where a letter belongs: compare it with a bank statement
            character 5 is '.', and an IBAN has only the letters A to Z and digits: compare it with a bank statement
            the check digits do not match, so a character is mistyped: compare it with a bank statement
        "#]].assert_eq(&causes.map(|it| parse(it).unwrap_err() + "\n").concat());
    }

    #[test]
    fn format_of_every_known_country_is_found() {
        for country in ('A'..='Z').flat_map(|a| ('A'..='Z').map(move |b| format!("{a}{b}"))) {
            let is_unknown =
                matches!(made_up(&country, "00000000000"), Err(ParseIbanError::UnknownCountry(_)));
            assert_eq!(sample_account(&country).is_none(), is_unknown, "{country}");
        }
    }

    proptest! {
        #[test]
        fn mistyped_digit_is_refused_without_showing_the_iban(
            iban in prop::sample::select(VALID),
            place: prop::sample::Index,
            step in 1..10u8,
        ) {
            prop_assert!(parse(iban).is_ok());
            let digits: Vec<_> = iban.match_indices(char::is_numeric).map(|(at, _)| at).collect();
            let (mut typed, at) = (iban.as_bytes().to_vec(), *place.get(&digits));
            typed[at] = b'0' + (typed[at] - b'0' + step) % 10;
            let cause = parse(std::str::from_utf8(&typed).unwrap()).unwrap_err();
            prop_assert!(cause.contains("mistyped") && !cause.contains(char::is_numeric));
        }
    }
}
