//! Checks second factors, and makes the secrets that stand in for lost ones.

pub mod authenticator;
pub mod passkeys;
pub mod recovery;

use crate::vault::{NoRandomness, Vault};
use data_encoding::BASE64URL_NOPAD;
use domain::ids::AccountId;
use domain::sealed::Sealed;
use domain::time::{MINUTE_MS, Timestamp};
use serde::{Deserialize, Serialize};

/// Time within which a ticket must come back.
const TICKET_MS: i64 = 30 * MINUTE_MS;

/// State that a client carries from one request to the next, encrypted, so that any node can go on.
#[derive(Serialize, Deserialize)]
#[expect(missing_debug_implementations, reason = "it must reach no log")]
pub enum Ticket {
    /// Key of a new authenticator app.
    Authenticator(String),
    /// State of a passkey's registration.
    Passkey(String),
    /// Challenge of a login with a passkey.
    Challenge(String),
}

impl Ticket {
    /// Encrypts the ticket for one account.
    ///
    /// # Errors
    /// If the system provides no random bytes.
    pub fn seal(
        &self,
        vault: &Vault,
        id: AccountId,
        now: Timestamp,
    ) -> Result<String, NoRandomness> {
        let plain = serde_json::to_string(&(self, now)).expect("a ticket is plain data");
        Ok(BASE64URL_NOPAD.encode(&vault.seal_for_city(label(id), &plain)?.0))
    }

    /// Returns a ticket and its time. `None` if it is too old, or was not made for this account.
    pub fn open(
        vault: &Vault,
        id: AccountId,
        text: &str,
        now: Timestamp,
    ) -> Option<(Self, Timestamp)> {
        let sealed = Sealed(BASE64URL_NOPAD.decode(text.as_bytes()).ok()?);
        let (ticket, at) = serde_json::from_str(&vault.open(label(id), &sealed)?).ok()?;
        (now.ms_since(at).abs() <= TICKET_MS).then_some((ticket, at))
    }
}

/// Differs from the account's id, with which texts that the person has chosen are encrypted.
fn label(id: AccountId) -> AccountId {
    AccountId::derive(id.city(), &[b"second factor", &id.0])
}

/// Removes the spaces and hyphens with which people type a code.
pub fn plain_code(typed: &str) -> String {
    typed.chars().filter(char::is_ascii_alphanumeric).map(|it| it.to_ascii_lowercase()).collect()
}
