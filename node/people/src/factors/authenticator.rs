//! Time-based codes of authenticator apps (RFC 6238): six digits, SHA-1, steps of 30 seconds.

use super::plain_code;
use domain::time::{SECOND_MS, Timestamp};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use totp_rs::{Builder, Secret};

/// Writes random bytes as the key that people type into an app.
pub fn secret(random: [u8; 20]) -> String {
    Secret::new_stack(random).to_base32()
}

/// Builds the link that apps read from a QR code. They show `issuer` and `person`.
pub fn uri(secret: &str, issuer: &str, person: &str) -> String {
    // A colon separates the two, and long names make a QR code hard to scan.
    let [issuer, person] = [(issuer, 20), (person, 40)].map(|(text, bytes)| {
        let short = text[..text.floor_char_boundary(bytes)].replace(':', " ");
        utf8_percent_encode(&short, NON_ALPHANUMERIC).to_string()
    });
    format!("otpauth://totp/{issuer}:{person}?secret={secret}&issuer={issuer}")
}

/// Returns the start of the step that has this code, if that is the present one or next to it.
pub fn check(secret: &str, typed: &str, now: Timestamp) -> Option<Timestamp> {
    let secret = Secret::try_from_base32(secret).ok()?;
    let totp = Builder::new().with_secret(secret).with_skew(1).build().ok()?;
    let step = totp.check(&plain_code(typed), u64::try_from(now.0 / SECOND_MS).ok()?)?;
    Some(Timestamp(i64::try_from(step * totp.step()).ok()? * SECOND_MS))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn code_of_rfc_6238_is_accepted_one_step_early_and_late() {
        let secret = secret(*b"12345678901234567890");
        let found =
            |late_s: i64| check(&secret, "081 804", Timestamp((1_111_111_109 + late_s) * 1_000));
        let step = Some(Timestamp(1_111_111_080_000));
        assert_eq!([-60, -30, 0, 30, 60].map(found), [None, step, step, step, None]);
    }

    #[test]
    fn names_stay_text_in_the_link() {
        let expected = "otpauth://totp/A%20%26%C3%A9:%2B34?secret=KEY&issuer=A%20%26%C3%A9";
        assert_eq!(uri("KEY", "A:&é", "+34"), expected);
    }
}
