//! Validates mail addresses with the library that sends the mails.

use api::texts::is_invisible;
use lettre::Address;
use lettre::message::Mailbox;
use reqwest::Url;

/// Maximum length of an address (RFC 5321).
const LETTERS: usize = 254;

/// Parses and normalises a mail address. `None` if no mail can be delivered to it.
pub(super) fn read(typed: &str) -> Option<String> {
    let text: String = typed.chars().filter(|letter| !is_invisible(*letter)).collect();
    let address: Address = bare(text.trim())?.parse().ok()?;
    let host = ascii(address.domain())?;
    let text = format!("{}@{host}", address.user()).to_lowercase();
    let is_plain = text.len() <= LETTERS && !text.contains(char::is_whitespace);
    // Top-level domains have at least two characters, and begin with a letter.
    let is_top = |top: &str| top.len() > 1 && top.starts_with(char::is_alphabetic);
    let is_whole =
        !host.starts_with('.') && host.rsplit_once('.').is_some_and(|(_, top)| is_top(top));
    // The address is sent in a header, and the receiving servers parse it again.
    let sent_to: Mailbox = text.parse().ok()?;
    let read_there: &str = sent_to.email.as_ref();
    let is_alone = sent_to.name.is_none() && read_there == text;
    (is_plain && is_whole && is_alone).then_some(text)
}

/// Extracts the address from a copied `mailto:` link or from `Name <address>`.
fn bare(text: &str) -> Option<&str> {
    let link = text.split_at_checked("mailto:".len());
    if let Some((scheme, rest)) = link
        && scheme.eq_ignore_ascii_case("mailto:")
    {
        return rest.split('?').next();
    }
    match text.strip_suffix('>').map(|text| text.split_once('<')) {
        // Some programs repeat the address as the name. Another address there makes it a list.
        Some(Some((name, address))) => {
            let is_same = name.trim().trim_matches(['"', '\'']).eq_ignore_ascii_case(address);
            (is_same || !name.contains('@')).then_some(address)
        }
        Some(None) => None,
        None => Some(text),
    }
}

/// Converts a host name to lower-case ASCII. Names with other letters become Punycode.
fn ascii(host: &str) -> Option<String> {
    if host.is_ascii() {
        return Some(host.to_lowercase());
    }
    Url::parse(&format!("http://{host}")).ok()?.host_str().map(str::to_owned)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn different_spellings_of_a_mail_address_are_normalised() {
        for typed in [
            "ana@example.org",
            " Ana@Example.ORG ",
            "\u{202a}ana@example.org\u{202c}",
            "ana@example.org\u{200b}",
            "mailto:ana@example.org",
            "MAILTO:ana@example.org?subject=Hello",
            "<ana@example.org>",
            "\"ana@example.org\" <ana@example.org>",
            "Ana Prueba <ana@example.org>",
        ] {
            assert_eq!(read(typed).as_deref(), Some("ana@example.org"), "{typed:?}");
        }
        assert_eq!(read("ana+food@example.org").as_deref(), Some("ana+food@example.org"));
        let unicode = read("ana@büro.example").unwrap();
        assert_eq!(unicode, "ana@xn--bro-hoa.example");
        assert_eq!(read(&unicode), Some(unicode.clone()));
    }

    #[test]
    fn undeliverable_mail_addresses_are_rejected() {
        for typed in [
            "",
            "ana",
            "@example.org",
            "ana@",
            "ana@example",
            "ana@example.",
            "ana@.org",
            "ana@example.o",
            "ana@1.2.3.44",
            "ana@@example.org",
            "ana@example.org,bob@example.org",
            "ana@example.org; bob@example.org",
            "<ana@example.org> <bob@example.org>",
            "ana@example.org, Bob <bob@example.org>",
            "ana example@example.org",
            "ana@example.org\0",
            "ana..b@example.org",
            &format!("{}@example.org", "a".repeat(250)),
        ] {
            assert_eq!(read(typed), None, "{typed:?}");
        }
    }
}
