//! Makes recovery codes with the city key, and passwords of `fdnode recover` with the link key.

use super::plain_code;
use crate::vault::CityKeys;
use data_encoding::HEXLOWER;
use domain::ids::AccountId;
use domain::limits::RECOVERY_CODES;
use domain::sealed::Digest;
use domain::time::Timestamp;

const PASSWORD_PREFIX: &str = "recover-";

/// Derives recovery codes of 64 bits from a seed, so that a repeated request shows the same ones.
pub fn codes(keys: &CityKeys, seed: &str) -> Vec<String> {
    let code = |number| {
        let bytes = keys.mark("recovery codes", &format!("{number} {seed}")).0;
        Vec::from_iter(bytes[..8].chunks(2).map(|part| HEXLOWER.encode(part))).join("-")
    };
    (0..RECOVERY_CODES).map(code).collect()
}

/// Computes the keyed hash under which a recovery code is stored.
pub fn digest(keys: &CityKeys, id: AccountId, typed: &str) -> Digest {
    keys.mark("recovery code", &format!("{id} {}", plain_code(typed)))
}

/// Makes a password that proves access to the link key, for one normalised contact.
pub fn password(keys: &CityKeys, contact: &str, now: Timestamp) -> String {
    let proof = keys.sign("recovery password", &format!("{} {contact}", now.0));
    format!("{PASSWORD_PREFIX}{:x}-{}", now.0, HEXLOWER.encode(&proof.0[..16]))
}

/// Returns the time at which [`password`] made this text. `None` for every other text.
pub fn made_at(keys: &CityKeys, contact: &str, typed: &str) -> Option<Timestamp> {
    let (time, _) = typed.strip_prefix(PASSWORD_PREFIX)?.split_once('-')?;
    let at = Timestamp(i64::from_str_radix(time, 16).ok()?);
    // Compares keyed hashes, so that the time of the comparison tells nothing.
    let hash = |text: &str| keys.digest(text.as_bytes());
    (hash(typed) == hash(&password(keys, contact, at))).then_some(at)
}
