//! Keyed hashes of devices and cards, used to detect fraud. Without the key they reveal nothing.

use super::error::ApiError;
use api::codes::Code;
use axum::extract::FromRequestParts;
use axum::http::HeaderName;
use axum::http::request::Parts;
use domain::account::Account;
use domain::fraud::Marks;
use domain::ids::{CardMark, CityNumber, DeviceMark};
use domain::payment::Method;
use node_people::vault::Vault;

/// Header with the device id: a random text that the app stores.
const DEVICE: HeaderName = HeaderName::from_static("fd-device");
/// Longest device id in bytes.
const DEVICE_BYTES: usize = 128;

/// Device id that the app sent, if any.
#[derive(Debug)]
pub(crate) struct Device(Option<String>);

impl Device {
    /// Keyed hash of the device id.
    pub(crate) fn mark(&self, vault: &Vault, city: CityNumber) -> Option<DeviceMark> {
        let name = self.0.as_ref()?;
        Some(DeviceMark::derive(city, &[&vault.mark("device", name).0]))
    }
}

impl<S: Send + Sync> FromRequestParts<S> for Device {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, ApiError> {
        let Some(value) = parts.headers.get(DEVICE) else { return Ok(Self(None)) };
        let fits = value.to_str().ok().filter(|name| (1..=DEVICE_BYTES).contains(&name.len()));
        let rule = "must be 1 to 128 printable letters";
        let name = fits.ok_or_else(|| ApiError::field(Code::ParamInvalid, "Fd-Device", rule))?;
        Ok(Self(Some(name.to_owned())))
    }
}

/// Collects the fraud signals of an order: device, card and email provider.
pub(crate) fn marks_of(
    vault: &Vault,
    city: CityNumber,
    account: &Account,
    device: &Device,
    method: &Method,
) -> Marks {
    let contact = vault.open(account.id, &account.contact);
    Marks {
        device: device.mark(vault, city),
        card: card_mark(vault, city, method),
        throwaway_mail: contact.is_some_and(|contact| is_thrown_away(&contact)),
    }
}

/// Providers of temporary email addresses.
const THROWN_AWAY: [&str; 20] = [
    "10minutemail.com",
    "dispostable.com",
    "fakeinbox.com",
    "getnada.com",
    "grr.la",
    "guerrillamail.com",
    "mailcatch.com",
    "maildrop.cc",
    "mailinator.com",
    "mailnesia.com",
    "mintemail.com",
    "moakt.com",
    "mohmal.com",
    "sharklasers.com",
    "spamgourmet.com",
    "temp-mail.org",
    "tempmail.com",
    "throwawaymail.com",
    "trashmail.com",
    "yopmail.com",
];

fn is_thrown_away(contact: &str) -> bool {
    let host = contact.rsplit_once('@').map(|(_, host)| host.trim().to_ascii_lowercase());
    host.is_some_and(|host| {
        THROWN_AWAY.iter().any(|name| {
            host.strip_suffix(name).is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
        })
    })
}

/// Keyed hash of the gateway's token for a card or wallet. `None` for cash.
fn card_mark(vault: &Vault, city: CityNumber, method: &Method) -> Option<CardMark> {
    method.token().map(|token| CardMark::derive(city, &[&vault.mark("card", token).0]))
}

#[cfg(test)]
mod tests {
    use super::is_thrown_away;

    #[test]
    fn temporary_email_providers_are_recognized() {
        assert!(is_thrown_away("ann@mailinator.com"));
        assert!(is_thrown_away("Ann@eu.YopMail.com"));
        assert!(!is_thrown_away("ann@notmailinator.com"));
        assert!(!is_thrown_away("ann@example.org"));
        assert!(!is_thrown_away("+351912345678"));
    }
}
