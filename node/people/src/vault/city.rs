//! Derives several keys from the city's secret (`secrets.city_key`). They encrypt data that belongs
//! to no person, create keyed hashes for lookups, and sign tokens. The secret never enters the
//! city's log or a snapshot of its data.

use domain::ids::{AccountId, OrderId};
use domain::order::PinKind;
use domain::sealed::{Digest, Sealed};
use ring::aead::{AES_256_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use ring::hmac;
use ring::rand::{SecureRandom, SystemRandom};
use std::fmt;
use std::sync::Arc;

/// First byte of each value that is encrypted with the city's key. It tells such values from those
/// that are encrypted with a person's key.
pub(super) const BY_THE_CITY: u8 = 1;

/// Keys that are derived from the city's secret. Cheap to clone. The debug output contains no key.
#[derive(Clone)]
pub struct CityKeys {
    keys: Arc<Keys>,
}

struct Keys {
    seal: LessSafeKey,
    lookup: hmac::Key,
    links: hmac::Key,
    digest: hmac::Key,
    pepper: hmac::Key,
    pins: hmac::Key,
    codes: hmac::Key,
    signing_seed: [u8; 32],
    heads_seed: [u8; 32],
    push_seed: [u8; 32],
    wrapping: [u8; 32],
    random: SystemRandom,
}

impl fmt::Debug for CityKeys {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("CityKeys")
    }
}

/// Number of digits of a pickup or delivery code, and a label that makes the hashes of different
/// kinds of codes differ.
pub(super) fn shape(kind: PinKind) -> (u32, &'static str) {
    match kind {
        PinKind::Pickup => (6, "pickup"),
        PinKind::Door => (4, "door"),
        PinKind::HandOver => (4, "handover"),
    }
}

/// Error: the system provided no random bytes, so nothing can be encrypted safely.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the system provides no random numbers")]
pub struct NoRandomness;

impl CityKeys {
    /// Derives all keys from the city's secret.
    pub fn new(city_key: &[u8; 32]) -> Self {
        Self::with_link_key(city_key, city_key)
    }

    /// Derives the key of [`Self::sign`] from `secrets.link_key`, and all others as [`Self::new`].
    pub fn with_link_key(city_key: &[u8; 32], link_key: &[u8; 32]) -> Self {
        let part_of = |secret: &[u8; 32], label: &str| {
            digest_with(&hmac::Key::new(hmac::HMAC_SHA256, secret), label.as_bytes()).0
        };
        let part = |label: &str| part_of(city_key, label);
        let seal =
            UnboundKey::new(&AES_256_GCM, &part("fd seal 1")).expect("AES-256 takes 32 bytes");
        let keys = Keys {
            seal: LessSafeKey::new(seal),
            lookup: hmac::Key::new(hmac::HMAC_SHA256, &part("fd lookup 1")),
            // Has the label of `lookup`, with which releases up to 0.4 signed their links.
            links: hmac::Key::new(hmac::HMAC_SHA256, &part_of(link_key, "fd lookup 1")),
            digest: hmac::Key::new(hmac::HMAC_SHA256, &part("fd digest 1")),
            pepper: hmac::Key::new(hmac::HMAC_SHA256, &part("fd pepper 1")),
            pins: hmac::Key::new(hmac::HMAC_SHA256, &part("fd pins 1")),
            codes: hmac::Key::new(hmac::HMAC_SHA256, &part("fd codes 1")),
            signing_seed: part("fd tokens 1"),
            heads_seed: part("fd heads 1"),
            push_seed: part("fd push 1"),
            wrapping: part("fd vault 1"),
            random: SystemRandom::new(),
        };
        Self { keys: Arc::new(keys) }
    }

    /// Encrypts a value that belongs to no person, with the city's key. `label` is not stored with
    /// the result, and decryption requires the same label.
    ///
    /// # Errors
    /// If the system provides no random bytes.
    pub fn seal_for_city(&self, label: AccountId, plain: &str) -> Result<Sealed, NoRandomness> {
        close(&self.keys.random, &self.keys.seal, BY_THE_CITY, label, plain.as_bytes())
    }

    pub(super) fn seal_bytes_for_city(
        &self,
        label: AccountId,
        plain: &[u8],
    ) -> Result<Sealed, NoRandomness> {
        close(&self.keys.random, &self.keys.seal, BY_THE_CITY, label, plain)
    }

    pub(super) fn seal_repeatably(
        &self,
        label: AccountId,
        plain: &[u8],
    ) -> Result<Sealed, NoRandomness> {
        close_repeatably(&self.keys.seal, BY_THE_CITY, label, plain)
    }

    /// Decrypts a result of [`Self::seal_for_city`]. `None` for another key or label.
    pub fn open_bytes_of_city(&self, label: AccountId, sealed: &Sealed) -> Option<Vec<u8>> {
        open(&self.keys.seal, BY_THE_CITY, label, sealed)
    }

    /// Key that encrypts the encryption keys of people, if `secrets.vault_keys` is not configured.
    pub fn wrapping(&self) -> &[u8; 32] {
        &self.keys.wrapping
    }

    /// Computes a keyed hash of a phone number or mail address, by which its account is found. It
    /// is useless without the city's secret.
    pub fn lookup(&self, normalised_login: &str) -> Digest {
        digest_with(&self.keys.lookup, normalised_login.as_bytes())
    }

    /// Computes a keyed hash by which a device or card is recognised again. It is useless without
    /// the city's secret.
    pub fn mark(&self, kind: &str, name: &str) -> Digest {
        // No kind contains a zero byte, so kind and name cannot be confused.
        digest_with(&self.keys.lookup, format!("mark {kind}\0{name}").as_bytes())
    }

    /// Computes a keyed hash that gives its holder access, such as the secret of a link. Never
    /// store one: unlike the key of [`Self::mark`], its key can be replaced.
    pub fn sign(&self, kind: &str, text: &str) -> Digest {
        digest_with(&self.keys.links, format!("mark {kind}\0{text}").as_bytes())
    }

    /// Computes a keyed hash of a request, by which repeated requests are detected. The hash is
    /// keyed because a request may contain a password.
    pub fn digest(&self, canonical_request: &[u8]) -> Digest {
        digest_with(&self.keys.digest, canonical_request)
    }

    /// Mixes the city's secret into a password before it is hashed for storage. So nobody can guess
    /// passwords with a stolen database alone.
    pub(crate) fn pepper(&self, password: &str) -> [u8; 32] {
        digest_with(&self.keys.pepper, password.as_bytes()).0
    }

    /// Computes the keyed hash of a pickup or delivery code. The code that somebody enters is
    /// compared by this hash. Spaces around the digits are ignored.
    pub fn pin_digest(&self, order_id: OrderId, kind: PinKind, digits: &str) -> Digest {
        let mut text = order_id.0.to_vec();
        text.extend_from_slice(shape(kind).1.as_bytes());
        text.push(0);
        text.extend_from_slice(digits.trim().as_bytes());
        digest_with(&self.keys.pins, &text)
    }

    /// Computes the keyed hash of a one-time code for a login. The code that somebody enters is
    /// compared by this hash. Spaces around the digits are ignored.
    pub fn code_digest(&self, login: Digest, digits: &str) -> Digest {
        let mut text = login.0.to_vec();
        text.extend_from_slice(digits.trim().as_bytes());
        digest_with(&self.keys.codes, &text)
    }

    /// Seed of the key that signs access tokens.
    pub fn signing_seed(&self) -> &[u8; 32] {
        &self.keys.signing_seed
    }

    /// Seed of the key that signs the newest hash of the audit chain. It stays the same as long as
    /// the city exists, so that old signatures can still be verified.
    pub fn heads_seed(&self) -> &[u8; 32] {
        &self.keys.heads_seed
    }

    /// Seed of the key that signs Web Push requests. It must never change, because the
    /// subscriptions of browsers are bound to it.
    pub fn push_seed(&self) -> &[u8; 32] {
        &self.keys.push_seed
    }

    /// Returns random bytes.
    ///
    /// # Errors
    /// If the system provides none.
    pub fn random<const N: usize>(&self) -> Result<[u8; N], NoRandomness> {
        let mut out = [0; N];
        self.keys.random.fill(&mut out).map_err(|_| NoRandomness)?;
        Ok(out)
    }
}

/// Encrypts a value with AES-256-GCM. The result contains the format byte, a nonce, the encrypted
/// value and its authentication tag.
pub(super) fn close(
    random: &SystemRandom,
    key: &LessSafeKey,
    format: u8,
    label: AccountId,
    plain: &[u8],
) -> Result<Sealed, NoRandomness> {
    let mut nonce = [0; NONCE_LEN];
    random.fill(&mut nonce).map_err(|_| NoRandomness)?;
    close_with(nonce, key, format, label, plain)
}

/// Encrypts like [`close`], but equal values give equal results. The nonce is a keyed hash of the
/// value. Its key derives from `key`, so no guess can be checked once that is destroyed.
pub(super) fn close_repeatably(
    key: &LessSafeKey,
    format: u8,
    label: AccountId,
    plain: &[u8],
) -> Result<Sealed, NoRandomness> {
    let secret = close_with([0; NONCE_LEN], key, format, label, &[0; 32])?;
    let hash = digest_with(&hmac::Key::new(hmac::HMAC_SHA256, &secret.0), plain);
    let nonce = *hash.0.first_chunk().expect("a hash is longer than a nonce");
    close_with(nonce, key, format, label, plain)
}

fn close_with(
    nonce: [u8; NONCE_LEN],
    key: &LessSafeKey,
    format: u8,
    label: AccountId,
    plain: &[u8],
) -> Result<Sealed, NoRandomness> {
    let mut body = plain.to_vec();
    key.seal_in_place_append_tag(
        Nonce::assume_unique_for_key(nonce),
        Aad::from(label.0),
        &mut body,
    )
    .map_err(|_| NoRandomness)?;
    let mut out = Vec::with_capacity(1 + NONCE_LEN + body.len());
    out.push(format);
    out.extend_from_slice(&nonce);
    out.extend_from_slice(&body);
    Ok(Sealed(out))
}

/// Decrypts a value. `None` if it was encrypted with another key or label, or was changed.
pub(super) fn open(
    key: &LessSafeKey,
    format: u8,
    label: AccountId,
    sealed: &Sealed,
) -> Option<Vec<u8>> {
    let (found, rest) = sealed.0.split_first()?;
    if *found != format || rest.len() < NONCE_LEN {
        return None;
    }
    let (nonce, body) = rest.split_at(NONCE_LEN);
    let mut body = body.to_vec();
    let nonce = Nonce::try_assume_unique_for_key(nonce).ok()?;
    let plain = key.open_in_place(nonce, Aad::from(label.0), &mut body).ok()?;
    Some(plain.to_vec())
}

fn digest_with(key: &hmac::Key, text: &[u8]) -> Digest {
    let tag = hmac::sign(key, text);
    Digest(tag.as_ref().try_into().expect("SHA-256 has 32 bytes"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keyed_hash_is_stable_and_differs_for_each_purpose() {
        let keys = CityKeys::new(&[7; 32]);
        assert_eq!(keys.lookup("+351910"), keys.lookup("+351910"));
        assert_ne!(keys.lookup("+351910"), keys.lookup("+351911"));
        assert_ne!(keys.lookup("x"), keys.digest(b"x"));
        assert_ne!(keys.lookup("x"), CityKeys::new(&[8; 32]).lookup("x"));
    }

    #[test]
    fn link_key_changes_only_signatures_and_its_default_keeps_earlier_ones() {
        let (old, new) = (CityKeys::new(&[7; 32]), CityKeys::with_link_key(&[7; 32], &[8; 32]));
        assert_eq!(old.sign("link", "x"), old.mark("link", "x"));
        assert_ne!(new.sign("link", "x"), old.sign("link", "x"));
        assert_eq!(new.mark("card", "x"), old.mark("card", "x"));
    }

    #[test]
    fn value_encrypted_with_the_citys_key_needs_the_same_label_for_decryption() {
        let keys = CityKeys::new(&[7; 32]);
        let (one, other) = (AccountId([1; 16]), AccountId([2; 16]));
        let sealed = keys.seal_for_city(one, "https://x.example").unwrap();
        assert_eq!(keys.open_bytes_of_city(one, &sealed).unwrap(), b"https://x.example");
        assert_eq!(keys.open_bytes_of_city(other, &sealed), None);
        assert_eq!(CityKeys::new(&[8; 32]).open_bytes_of_city(one, &sealed), None);
        let again = keys.seal_for_city(one, "https://x.example").unwrap();
        assert_ne!(again, sealed, "a nonce each time");
        let mut damaged = sealed;
        damaged.0[20] ^= 1;
        assert_eq!(keys.open_bytes_of_city(one, &damaged), None);
        assert_eq!(keys.open_bytes_of_city(one, &Sealed(vec![])), None);
    }
}
