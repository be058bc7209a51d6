//! Encrypts (wraps) the encryption keys of people with the keys in `secrets.vault_keys`. The first
//! one of these encrypts and all decrypt, so that a new one can be introduced on one node after
//! another (docs/operate/keys.md).

use super::city::NoRandomness;
use domain::sealed::KeyName;
use ring::aead::{AES_256_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use ring::digest::{SHA256, digest};
use ring::rand::{SecureRandom, SystemRandom};
use serde::{Deserialize, Serialize};
use std::fmt;

/// Length of a person's key in encrypted form, in bytes: the key and its authentication tag.
pub(super) const WRAPPED_BYTES: usize = 32 + 16;

/// A person's key in encrypted form, as it is stored on disk and sent between nodes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct WrappedKey {
    /// Id of the key in `secrets.vault_keys` that encrypted it: the first bytes of its hash.
    pub by: [u8; 8],
    /// Random value that is used only once.
    pub nonce: [u8; NONCE_LEN],
    /// The encrypted key and its authentication tag.
    pub body: Vec<u8>,
}

/// The keys in `secrets.vault_keys`. The first one encrypts.
pub(super) struct WrappingKeys {
    keys: Vec<(LessSafeKey, [u8; 8])>,
    random: SystemRandom,
}

impl fmt::Debug for WrappingKeys {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "WrappingKeys({} keys)", self.keys.len())
    }
}

impl WrappingKeys {
    /// Creates the keys from the configured secrets. At least one is required.
    pub(super) fn new(secrets: &[[u8; 32]]) -> Self {
        assert!(!secrets.is_empty(), "there is always the city's own");
        let key = |secret: &[u8; 32]| {
            let unbound = UnboundKey::new(&AES_256_GCM, secret).expect("AES-256 takes 32 bytes");
            (LessSafeKey::new(unbound), name_of(secret))
        };
        Self { keys: secrets.iter().map(key).collect(), random: SystemRandom::new() }
    }

    /// Ids of the keys in `secrets.vault_keys`. The first one encrypts.
    pub(super) fn names(&self) -> impl Iterator<Item = [u8; 8]> {
        self.keys.iter().map(|(_, name)| *name)
    }

    /// Encrypts a person's key with the first of the keys in `secrets.vault_keys`.
    ///
    /// # Errors
    /// If the system provides no random bytes.
    pub(super) fn wrap(&self, name: KeyName, plain: &[u8; 32]) -> Result<WrappedKey, NoRandomness> {
        let (key, by) = &self.keys[0];
        let mut nonce = [0; NONCE_LEN];
        self.random.fill(&mut nonce).map_err(|_| NoRandomness)?;
        let mut body = plain.to_vec();
        let once = Nonce::assume_unique_for_key(nonce);
        key.seal_in_place_append_tag(once, Aad::from(name.0), &mut body)
            .map_err(|_| NoRandomness)?;
        Ok(WrappedKey { by: *by, nonce, body })
    }

    /// Decrypts a person's key. `None` if it was encrypted with a key that is not in
    /// `secrets.vault_keys`.
    pub(super) fn unwrap(&self, name: KeyName, wrapped: &WrappedKey) -> Option<[u8; 32]> {
        let (key, _) = self.keys.iter().find(|(_, by)| *by == wrapped.by)?;
        let nonce = Nonce::assume_unique_for_key(wrapped.nonce);
        let mut body = wrapped.body.clone();
        let plain = key.open_in_place(nonce, Aad::from(name.0), &mut body).ok()?;
        <[u8; 32]>::try_from(&*plain).ok()
    }

    /// Encrypts a person's key again with the first of the keys in `secrets.vault_keys`, unless
    /// that is already the case. `None` if the person's key cannot be decrypted.
    pub(super) fn rewrap(&self, name: KeyName, wrapped: WrappedKey) -> Option<WrappedKey> {
        if wrapped.by == self.keys[0].1 {
            return self.unwrap(name, &wrapped).map(|_| wrapped);
        }
        self.wrap(name, &self.unwrap(name, &wrapped)?).ok()
    }
}

/// Id of a secret: the first bytes of its hash. It reveals nothing, since a secret of 256 random
/// bits cannot be guessed.
fn name_of(secret: &[u8; 32]) -> [u8; 8] {
    let mut named = b"fd wrapping key".to_vec();
    named.extend_from_slice(secret);
    let hash = digest(&SHA256, &named);
    hash.as_ref()[..8].try_into().expect("SHA-256 has 32 bytes")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn personal_keys_are_encrypted_again_after_a_new_vault_key_is_configured() {
        let (old, new) = (WrappingKeys::new(&[[1; 32]]), WrappingKeys::new(&[[2; 32], [1; 32]]));
        let (ana, bea) = (KeyName([1; 16]), KeyName([2; 16]));
        let wrapped = old.wrap(ana, &[9; 32]).unwrap();
        assert_eq!(new.unwrap(ana, &wrapped), Some([9; 32]));
        assert_eq!(new.unwrap(bea, &wrapped), None, "it is somebody else's");
        let again = new.rewrap(ana, wrapped).unwrap();
        assert_eq!(old.unwrap(ana, &again), None, "the old key is of no use any more");
        assert_eq!(WrappingKeys::new(&[[2; 32]]).unwrap(ana, &again), Some([9; 32]));
    }
}
