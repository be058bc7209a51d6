//! Texts of the messages that people ask for: one-time codes, tests and invitations.

use super::labels::Label;
use crate::languages::Wording;

/// Returns the title and text of a message with a one-time code. `digits` is the code. Without it,
/// the text says that an account with this phone number or mail address exists already.
pub fn code_text(language: &Wording, digits: Option<&str>) -> (String, String) {
    let text = match digits {
        Some(digits) => Label::CodeText.text(language).replace("{code}", digits),
        None => Label::AccountExists.text(language).to_owned(),
    };
    (Label::CodeTitle.text(language).to_owned(), text)
}

/// Change of an account about which its contacts are warned.
#[derive(Clone, Copy, Debug)]
pub enum LoginChange {
    Contact,
    SecondFactor,
    /// A password of `fdnode recover` was used.
    Recovered,
}

/// Returns the title and text of a warning about a change of the login.
pub fn login_change_text(language: &Wording, change: LoginChange) -> (String, String) {
    let what = match change {
        LoginChange::Contact => Label::ContactChanged,
        LoginChange::SecondFactor => Label::FactorChanged,
        LoginChange::Recovered => Label::LoginRecovered,
    };
    let text = format!("{} {}", what.text(language), Label::LoginAdvice.text(language));
    (Label::LoginChanged.text(language).to_owned(), text)
}

/// Returns the title and text of a message that tests a channel.
pub fn test_text(language: &Wording) -> (String, String) {
    (Label::TestTitle.text(language).to_owned(), Label::TestText.text(language).to_owned())
}

/// Returns the text of an invitation to a restaurant. `link` is the address of the kitchen app.
pub fn invitation_text(language: &Wording, restaurant: &str, link: &str) -> String {
    format!("{restaurant}: {} {link}", Label::Invitation.text(language))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn message_begins_with_the_one_time_code_and_has_no_digits_if_there_is_no_code() {
        for language in &crate::notices::Language::ALL.map(Wording::from) {
            let (_, text) = code_text(language, Some("012345"));
            assert!(text.starts_with("012345 ") && text.contains('5') && !text.contains('{'));
            let (_, text) = code_text(language, None);
            assert!(!text.chars().any(|letter| letter.is_ascii_digit()), "{text}");
        }
    }
}
