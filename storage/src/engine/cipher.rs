//! Encrypts the value of every row, in the log and in the state. So a new field or record is
//! protected without any code of its own (docs/adr/0037-encrypted-storage.md).
//!
//! ```text
//! [0xE1][nonce, 12 bytes][the value, compressed and encrypted][tag, 16 bytes]
//! ```
//!
//! Keys of rows stay readable, since their order is needed. They consist of ids, hashes and times.

use super::compression::{compress_into, decompress};
use super::{KeyValue, RowChange, RowChanges};
use crate::column::Column;
use crate::error::Error;
use ring::aead::{AES_256_GCM, Aad, LessSafeKey, MAX_TAG_LEN, NONCE_LEN, Nonce, UnboundKey};
use ring::hmac;
use ring::rand::{SecureRandom, SystemRandom};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::{fmt, io};

/// First byte of an encrypted value. A plain value of such a length never begins with it: records
/// begin with their format, and log entries with a field of Protocol Buffers.
const ENCRYPTED: u8 = 0xE1;
/// Number of bytes before the encrypted part of a value.
const HEADER: usize = 1 + NONCE_LEN;

/// Key of a city's databases, the same on all its nodes. Cheap to clone.
#[derive(Clone)]
pub struct Key {
    aes: Option<Arc<LessSafeKey>>,
    id: u64,
}

impl Key {
    /// Stands for a key that is not at hand. Only data below level 6 opens with it.
    pub const UNKNOWN: Self = Self { aes: None, id: 0 };

    /// Derives the key from `secrets.city_key`.
    pub fn of_city(secret: &[u8; 32]) -> Self {
        let secret = hmac::Key::new(hmac::HMAC_SHA256, secret);
        let key = hmac::sign(&secret, b"fd storage 1");
        let key = UnboundKey::new(&AES_256_GCM, key.as_ref()).expect("AES-256 takes 32 bytes");
        let id = hmac::sign(&secret, b"fd storage id 1");
        let id = id.as_ref().first_chunk().expect("SHA-256 has 32 bytes");
        Self { aes: Some(Arc::new(LessSafeKey::new(key))), id: u64::from_be_bytes(*id) }
    }

    /// Returns a number by which nodes compare their keys. It reveals nothing about the key.
    pub fn id(&self) -> u64 {
        self.id
    }

    fn aes(&self) -> Result<&LessSafeKey, Error> {
        self.aes.as_deref().ok_or(Error::WrongKey)
    }
}

impl fmt::Debug for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "key {:016x}", self.id)
    }
}

/// Encryption of the databases in one folder. It reads plain and encrypted rows alike, and writes
/// plain ones until it is switched on.
#[derive(Debug)]
pub(crate) struct Cipher {
    key: Key,
    is_on: AtomicBool,
    /// Random number from which the nonces count on. With a random nonce for each row, the key
    /// would be safe for only 2^32 rows.
    first_nonce: u128,
    used_nonces: AtomicU64,
}

impl Cipher {
    pub(crate) fn new(key: Key) -> Result<Self, Error> {
        let mut random = [0; 16];
        let drawn = SystemRandom::new().fill(&mut random);
        drawn.map_err(|e| Error::io("get random numbers")(io::Error::other(e.to_string())))?;
        Ok(Self {
            key,
            is_on: AtomicBool::new(false),
            first_nonce: u128::from_be_bytes(random),
            used_nonces: AtomicU64::new(0),
        })
    }

    pub(crate) fn key(&self) -> &Key {
        &self.key
    }

    /// Encrypts all later writes. Releases before 0.6 cannot read them.
    pub(crate) fn switch_on(&self) {
        self.is_on.store(true, Ordering::SeqCst);
    }

    pub(crate) fn is_on(&self) -> bool {
        self.is_on.load(Ordering::SeqCst)
    }

    /// Returns the same changes with encrypted values.
    pub(super) fn encrypt(&self, changes: &RowChanges) -> Result<RowChanges, Error> {
        let mut encrypted = RowChanges::with_capacity(changes.len(), changes.bytes());
        let mut buffer = Vec::new();
        for change in changes.iter() {
            match change {
                RowChange::Put { column, key, value } if is_protected(column, value) => {
                    self.encrypt_value(key, value, &mut buffer)?;
                    encrypted.put(column, key, &buffer);
                }
                RowChange::Put { column, key, value } => encrypted.put(column, key, value),
                RowChange::Delete { column, key } => encrypted.delete(column, key),
                RowChange::DeleteRange { column, from, end } => {
                    encrypted.delete_range(column, from, end);
                }
            }
        }
        Ok(encrypted)
    }

    fn encrypt_value(&self, key: &[u8], value: &[u8], buffer: &mut Vec<u8>) -> Result<(), Error> {
        let count = self.used_nonces.fetch_add(1, Ordering::Relaxed);
        let number = self.first_nonce.wrapping_add(count.into()).to_be_bytes();
        let nonce: [u8; NONCE_LEN] = *number.last_chunk().expect("a nonce has 12 bytes");
        buffer.clear();
        buffer.push(ENCRYPTED);
        buffer.extend_from_slice(&nonce);
        compress_into(value, buffer).map_err(Error::io("compress a row"))?;
        let nonce = Nonce::assume_unique_for_key(nonce);
        let body = &mut buffer[HEADER..];
        let tag = self.key.aes()?.seal_in_place_separate_tag(nonce, Aad::from(key), body);
        buffer.extend_from_slice(tag.expect("a row is smaller than 64 GiB").as_ref());
        Ok(())
    }

    /// Passes the plain value of a stored row to `with`.
    pub(super) fn read<R>(
        &self,
        column: Column,
        key: &[u8],
        stored: &[u8],
        with: impl FnOnce(&[u8]) -> R,
    ) -> Result<R, Error> {
        if !is_encrypted(column, stored) {
            return Ok(with(stored));
        }
        Ok(with(&self.decrypt_value(key, &mut stored.to_vec())?))
    }

    /// Returns a stored row with its plain value.
    pub(super) fn decrypt(&self, column: Column, row: KeyValue) -> Result<KeyValue, Error> {
        let (key, mut value) = row;
        if is_encrypted(column, &value) {
            value = self.decrypt_value(&key, &mut value)?.into_boxed_slice();
        }
        Ok((key, value))
    }

    fn decrypt_value(&self, key: &[u8], stored: &mut [u8]) -> Result<Vec<u8>, Error> {
        let (header, body) = stored.split_at_mut(HEADER);
        let nonce = Nonce::try_assume_unique_for_key(&header[1..]).expect("a nonce has 12 bytes");
        // The engine has compared the row's checksum, so a failure is no damage.
        let compressed = self.key.aes()?.open_in_place(nonce, Aad::from(key), body);
        decompress(compressed.map_err(|_| Error::WrongKey)?)
            .map_err(|e| Error::Corrupt { what: "a compressed row", detail: e.to_string() })
    }
}

/// Returns true if a value is stored encrypted from level 6 on. The columns `meta` have positions
/// in the log, votes and formats.
pub(super) fn is_protected(column: Column, value: &[u8]) -> bool {
    !value.is_empty() && !matches!(column, Column::Meta | Column::LogMeta)
}

pub(super) fn is_encrypted(column: Column, stored: &[u8]) -> bool {
    is_protected(column, stored) && stored[0] == ENCRYPTED && stored.len() > HEADER + MAX_TAG_LEN
}

#[cfg(feature = "search-files")]
impl Key {
    /// Decrypts every value that lies in one piece in the bytes of a file, as somebody would who
    /// has the disk and the key. This includes replaced and deleted rows.
    pub fn values_in(&self, file: &[u8]) -> Vec<Vec<u8>> {
        const LONGEST: usize = 16 << 10;
        let aes = self.aes().expect("a search needs the key");
        let value_at = |start: usize| {
            let nonce = Nonce::try_assume_unique_for_key(file.get(start + 1..start + HEADER)?);
            let mut body = file[start + HEADER..file.len().min(start + LONGEST)].to_vec();
            // Encrypting again with the same nonce decrypts, and needs no length and no row key.
            let _tag = aes.seal_in_place_separate_tag(nonce.ok()?, Aad::empty(), &mut body).ok()?;
            super::compression::decompress_first(&body)
        };
        (0..file.len()).filter(|start| file[*start] == ENCRYPTED).filter_map(value_at).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use data_encoding::HEXLOWER;
    use proptest::prelude::*;

    fn cipher(secret: u8) -> Cipher {
        Cipher::new(Key::of_city(&[secret; 32])).unwrap()
    }

    fn encrypted(cipher: &Cipher, key: &[u8], value: &[u8]) -> Vec<u8> {
        let mut buffer = Vec::new();
        cipher.encrypt_value(key, value, &mut buffer).unwrap();
        buffer
    }

    fn read(cipher: &Cipher, key: &[u8], stored: &[u8]) -> Result<Vec<u8>, Error> {
        cipher.read(Column::Orders, key, stored, <[u8]>::to_vec)
    }

    proptest! {
        #[test]
        fn value_is_decrypted_only_with_its_key_and_in_its_row(
            value in prop::collection::vec(any::<u8>(), 1..3_000),
        ) {
            let stored = encrypted(&cipher(1), b"row", &value);
            prop_assert_eq!(&read(&cipher(1), b"row", &stored).unwrap(), &value);
            prop_assert!(matches!(read(&cipher(2), b"row", &stored), Err(Error::WrongKey)));
            prop_assert!(matches!(read(&cipher(1), b"other", &stored), Err(Error::WrongKey)));
            let file = [b"before", stored.as_slice(), b"after"].concat();
            prop_assert!(cipher(1).key.values_in(&file).contains(&value));
        }
    }

    #[test]
    fn no_nonce_is_used_twice_in_one_process_or_after_a_restart() {
        let running = cipher(1);
        let stored = [&running, &running, &cipher(1)].map(|it| encrypted(it, b"row", b"value"));
        let nonces = std::collections::BTreeSet::from_iter(stored.iter().map(|it| &it[..HEADER]));
        assert_eq!(nonces.len(), 3);
    }

    #[test]
    fn id_that_begins_like_an_encrypted_value_is_read_as_it_is() {
        assert_eq!(read(&cipher(1), b"login", &[ENCRYPTED; 16]).unwrap(), [ENCRYPTED; 16]);
    }

    #[test]
    fn golden_bytes_of_an_encrypted_row_are_decrypted() {
        let hex = "e1000102030405060708090a0b596a0b2aca4e5c377039b7679c4a7eeb\
                   531471a23638ace15f3bb1dd275cd712a0b88ea9";
        let stored = HEXLOWER.decode(hex.as_bytes()).unwrap();
        let value = read(&cipher(1), b"row", &stored).unwrap();
        assert_eq!(value, b"\x01\x01\x82\xadrestaurant_id\xc0\xa8revision\x07");
    }
}
