//! Settings for text messages and calls by Twilio.

use crate::checks;
use crate::country::is_country;
use crate::entered::Secret;
use crate::reader::TableReader;
use serde::Serialize;
use std::path::PathBuf;

const ACCOUNT: &str = "must be the Account SID: AC and 32 hexadecimal digits";
const NUMBER: &str = "must be a Twilio number with + and country code, such as +351912345678";
const SENDER: &str = "must be a Twilio number such as +351912345678, a short code, or a name of \
                      up to 11 letters and digits";
const COUNTRIES: &str = "must be country codes in capitals (ISO 3166), such as [\"PT\", \"ES\"]";

/// Settings for text messages and calls by Twilio.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Twilio {
    /// Account SID.
    pub account: String,
    /// File with the account's Auth Token, on one line.
    pub token_file: PathBuf,
    /// Sender of text messages: a number or a name.
    pub from: String,
    /// Number from which calls come. `None` for `from`.
    pub voice_from: Option<String>,
    /// Address of Twilio's API.
    pub url: String,
    /// Countries whose numbers get messages. Empty for the city's own.
    pub countries: Vec<String>,
    /// Maximum number of text messages and calls on one local day.
    pub daily_limit: u32,
    /// Entered Auth Token. `token_file` is then empty.
    #[serde(skip)]
    pub token: Option<Secret>,
}

impl Twilio {
    /// Returns the number from which calls come. `None` if the sender is only a name.
    pub fn caller(&self) -> Option<&str> {
        self.voice_from.as_deref().or(Some(self.from.as_str()).filter(|from| is_number(from)))
    }

    /// Reads the table. The inner `None` means that Twilio is not used.
    pub(crate) fn read(s: &mut TableReader<'_, '_>) -> Option<Option<Self>> {
        let url = s.text("url", checks::is_address, checks::ADDRESS);
        let known = |all: &Vec<String>| all.iter().all(|code| is_country(code));
        let countries = s.checked("countries", known, COUNTRIES);
        let daily_limit = s.checked("daily_limit", |limit: &u32| *limit > 0, "must be at least 1");
        if !["account", "token_file", "from", "voice_from"].iter().any(|key| s.has(key)) {
            return Some(None);
        }
        let account = s.text("account", is_account, ACCOUNT);
        let token_file = s.required("token_file");
        let from = s.text("from", |from| is_number(from) || is_name(from), SENDER);
        let voice_from: Option<String> = s.optional("voice_from");
        if voice_from.as_deref().is_some_and(|number| !is_number(number)) {
            s.wrong("voice_from", NUMBER);
        }
        Some(Some(Self {
            account: account?,
            token_file: token_file?,
            from: from?,
            voice_from,
            url: url?,
            countries: countries?,
            daily_limit: daily_limit?,
            token: None,
        }))
    }
}

fn is_account(text: &str) -> bool {
    let digits = text.strip_prefix("AC").unwrap_or_default();
    digits.len() == 32 && digits.bytes().all(|byte| byte.is_ascii_hexdigit())
}

fn is_number(text: &str) -> bool {
    let digits = text.strip_prefix('+').unwrap_or_default();
    (7..=15).contains(&digits.len()) && digits.bytes().all(|byte| byte.is_ascii_digit())
}

fn is_name(text: &str) -> bool {
    let known = |letter: char| letter.is_ascii_alphanumeric() || " -_&".contains(letter);
    // Longer digits are a phone number that lacks its country code.
    let is_local_number = text.len() > 6 && !text.contains(|it: char| it.is_ascii_alphabetic());
    (1..=11).contains(&text.trim().len()) && text.chars().all(known) && !is_local_number
}
