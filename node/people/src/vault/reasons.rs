//! Encrypts the reasons that operators give for decisions about a person.
//!
//! The result is a text with the person's id in it, so it fits wherever plain reasons are stored.
//! Equal reasons give equal texts, so a repeated command is still recognised.

use super::{NoRandomness, Vault};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use domain::ids::AccountId;
use domain::sealed::{SEALED_REASON, Sealed};

/// Owner of a reason about somebody who is unknown, or was erased before.
const NOBODY: AccountId = AccountId([0; 16]);
/// Start of the encrypted content, so that no other encrypted value can be opened as a reason.
const PURPOSE: &str = "reason\0";

impl Vault {
    /// Encrypts a reason with a person's key. Without that key it uses the city's, since a missing
    /// key must not hold up a ban or a refund. An empty reason stays empty.
    ///
    /// # Errors
    /// If the encryption fails.
    pub fn seal_reason(
        &self,
        person: Option<AccountId>,
        plain: &str,
    ) -> Result<String, NoRandomness> {
        if plain.is_empty() {
            return Ok(String::new());
        }
        let owner = person.filter(|id| self.people.exists(*id)).unwrap_or(NOBODY);
        let content = format!("{PURPOSE}{plain}");
        let sealed = match self.people.seal_repeatably(owner, content.as_bytes()) {
            Some(sealed) => sealed,
            None => self.city.seal_repeatably(owner, content.as_bytes())?,
        };
        let bytes = [owner.0.as_slice(), sealed.0.as_slice()].concat();
        Ok(format!("{SEALED_REASON}{}", URL_SAFE_NO_PAD.encode(bytes)))
    }

    /// Returns the text of a stored reason, which may be a plain one. It is empty if the person was
    /// erased, or this node lacks their key.
    pub fn open_reason(&self, stored: &str) -> String {
        let Some((owner, sealed)) = parse(stored) else { return stored.to_owned() };
        let content =
            self.open(owner, &sealed).filter(|_| owner == NOBODY || self.people.exists(owner));
        content.as_deref().and_then(|it| it.strip_prefix(PURPOSE)).unwrap_or_default().to_owned()
    }
}

fn parse(stored: &str) -> Option<(AccountId, Sealed)> {
    let bytes = URL_SAFE_NO_PAD.decode(stored.strip_prefix(SEALED_REASON)?).ok()?;
    let (owner, sealed) = bytes.split_first_chunk::<16>()?;
    Some((AccountId(*owner), Sealed(sealed.to_vec())))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::vault::of_people;
    use domain::sealed::KeyName;

    #[test]
    fn reason_is_encrypted_repeatably_and_ends_with_the_key_of_its_person() {
        let (dir, alice) = (tempfile::tempdir().unwrap(), AccountId([1; 16]));
        let vault = of_people(dir.path(), &[alice]);
        let seal = |text: &str| vault.seal_reason(Some(alice), text).unwrap();
        let nonce = |text: &str| parse(&seal(text)).unwrap().1.0[1..13].to_vec();
        let stored = seal("rude");
        assert_eq!(stored, seal("rude"));
        assert_ne!(nonce("rude"), nonce("late"));
        assert_eq!(vault.open_reason(&stored), "rude");
        assert_eq!(vault.open_reason("sealed: the bag was not"), "sealed: the bag was not");
        vault.people().destroy(KeyName(alice.0)).unwrap();
        assert_eq!(vault.open_reason(&stored), "");
        assert_eq!(vault.open_reason(&seal("without a key")), "without a key");
    }
}
