//! Reads and writes the file with the encryption keys of people. It has one slot of 128 bytes for
//! each person, and slots are changed in place.
//!
//! A database is not suitable, because its log or immutable files keep replaced data until a
//! compaction. Here a deleted key is overwritten at once. Copies that a disk or file system may
//! keep are described in docs/adr/0018-vault.md.
//!
//! ```text
//! 0   "fdk1"        8   name, 16      32  nonce, 12       92   zeros
//! 4   state, 1      24  wrapped by, 8 44  wrapped key, 48 124  check: SHA-256 of the rest, 4
//! ```

use super::wrapping::{WRAPPED_BYTES, WrappedKey};
use domain::sealed::KeyName;
use ring::digest::{SHA256, digest};
use std::collections::HashMap;
use std::fs::{File, OpenOptions, Permissions, TryLockError};
use std::io;
use std::os::unix::fs::{FileExt, OpenOptionsExt, PermissionsExt};
use std::path::Path;

/// Size of one slot of the file in bytes. A slot lies within one disk sector, so it is written as a
/// whole or not at all.
pub(super) const SLOT: usize = 128;
/// First bytes of each slot. The last character is the version of the file format.
const MAGIC: &[u8; 4] = b"fdk1";
const HELD: u8 = 1;
pub(super) const DESTROYED: u8 = 2;
/// File mode: only the owner of the file can read and write it.
const OWNER_ONLY: u32 = 0o600;
/// Number of bytes that are read at a time when the file is opened.
const CHUNK: usize = SLOT * 8_192;

/// State of a person's key in the file of keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum KeySlot {
    /// The key is stored in the slot with this number.
    Held(u64),
    /// The key was deleted and can never be stored again.
    Destroyed,
}

/// The open file of keys, with an index of its slots in memory.
#[derive(Debug)]
pub(super) struct Slots {
    file: File,
    index: HashMap<KeyName, KeySlot>,
    /// Number of slots in the file.
    count: u64,
}

impl Slots {
    /// Opens or creates the file of keys and locks it.
    ///
    /// # Errors
    /// If the disk fails or another node uses the same file.
    pub(super) fn open(path: &Path) -> io::Result<Self> {
        if let Some(dir) = path.parent() {
            storage::private_folder(dir)?;
        }
        let mut options = OpenOptions::new();
        options.read(true).write(true).create(true).truncate(false).mode(OWNER_ONLY);
        let file = options.open(path)?;
        // Earlier releases created the file with permissions for other users.
        let mode = file.metadata()?.permissions().mode();
        if mode & 0o077 != 0
            && let Err(error) = file.set_permissions(Permissions::from_mode(OWNER_ONLY))
        {
            let path = path.display();
            tracing::warn!(%path, %error,
                "other users of this machine can read the keys of personal data: change the \
                 permissions with chmod 600");
        }
        file.try_lock().map_err(|error| match error {
            TryLockError::Error(error) => error,
            TryLockError::WouldBlock => {
                let what = format!("{} belongs to another node", path.display());
                io::Error::new(io::ErrorKind::ResourceBusy, what)
            }
        })?;
        // The file's entry in its folder must be on disk too.
        if let Some(dir) = path.parent() {
            File::open(dir)?.sync_all()?;
        }
        let count = file.metadata()?.len() / SLOT as u64;
        let mut slots = Self { file, index: HashMap::new(), count };
        slots.read_all()?;
        Ok(slots)
    }

    fn read_all(&mut self) -> io::Result<()> {
        let end = self.count * SLOT as u64;
        let mut chunk = vec![0; CHUNK];
        let mut at = 0;
        while at < end {
            let some = usize::try_from(end - at).map_or(CHUNK, |left| left.min(CHUNK));
            self.file.read_exact_at(&mut chunk[..some], at)?;
            for (place, slot) in (at / SLOT as u64..).zip(chunk[..some].as_chunks::<SLOT>().0) {
                if slot[..3] == MAGIC[..3] && slot[3] > MAGIC[3] {
                    let what = "the keys of personal data have a newer format than this release \
                         supports: start the newer release that wrote them; nothing was changed";
                    return Err(io::Error::new(io::ErrorKind::Unsupported, what));
                }
                // A slot that was half written at a power failure was never confirmed.
                let Some((name, state)) = head(slot) else { continue };
                let found = if state == HELD { KeySlot::Held(place) } else { KeySlot::Destroyed };
                // A deleted key stays deleted, even if another slot contains it.
                let known = self.index.entry(name).or_insert(found);
                if found == KeySlot::Destroyed {
                    *known = found;
                }
            }
            at += some as u64;
        }
        Ok(())
    }

    /// State of a person's key. `None` if the file has never contained it.
    pub(super) fn state(&self, name: KeyName) -> Option<KeySlot> {
        self.index.get(&name).copied()
    }

    /// Ids of all keys that are stored and not deleted.
    pub(super) fn held(&self) -> Vec<KeyName> {
        let held = self.index.iter().filter(|(_, slot)| matches!(slot, KeySlot::Held(_)));
        held.map(|(name, _)| *name).collect()
    }

    /// A person's key in encrypted form. `None` if the file does not contain it.
    ///
    /// # Errors
    /// If the disk fails.
    pub(super) fn get(&self, name: KeyName) -> io::Result<Option<WrappedKey>> {
        let Some(KeySlot::Held(place)) = self.state(name) else { return Ok(None) };
        let mut slot = [0; SLOT];
        self.file.read_exact_at(&mut slot, place * SLOT as u64)?;
        if head(&slot) != Some((name, HELD)) {
            return Err(io::Error::new(
                io::ErrorKind::InvalidData,
                "a stored key of personal data is damaged",
            ));
        }
        Ok(Some(wrapped_in(&slot)))
    }

    /// Stores people's keys in encrypted form and replaces earlier versions of them. Deleted keys
    /// are skipped. When this returns, all of them are on disk.
    ///
    /// # Errors
    /// If the disk fails. Then it is unknown which keys are stored.
    pub(super) fn put(&mut self, keys: &[(KeyName, WrappedKey)]) -> io::Result<()> {
        let (mut kept, mut end) = (HashMap::new(), self.count);
        for (name, wrapped) in keys {
            let place = match self.state(*name) {
                Some(KeySlot::Destroyed) => continue,
                Some(KeySlot::Held(place)) => place,
                None => *kept.entry(*name).or_insert_with(|| {
                    end += 1;
                    end - 1
                }),
            };
            if wrapped.body.len() != WRAPPED_BYTES {
                return Err(io::Error::new(io::ErrorKind::InvalidInput, "not a wrapped key"));
            }
            self.write(place, HELD, *name, |slot| {
                slot[24..32].copy_from_slice(&wrapped.by);
                slot[32..44].copy_from_slice(&wrapped.nonce);
                slot[44..44 + WRAPPED_BYTES].copy_from_slice(&wrapped.body);
            })?;
        }
        self.file.sync_data()?;
        self.count = end;
        self.index.extend(kept.into_iter().map(|(name, place)| (name, KeySlot::Held(place))));
        Ok(())
    }

    /// Overwrites a person's key in its slot. The key's id stays in the slot, so that the key
    /// cannot be stored again. When this returns, the change is on disk.
    ///
    /// # Errors
    /// If the disk fails. The key may still exist.
    pub(super) fn destroy(&mut self, name: KeyName) -> io::Result<()> {
        let place = match self.state(name) {
            Some(KeySlot::Destroyed) => return Ok(()),
            Some(KeySlot::Held(place)) => place,
            None => self.count,
        };
        self.write(place, DESTROYED, name, |_| {})?;
        self.file.sync_data()?;
        self.count = self.count.max(place + 1);
        self.index.insert(name, KeySlot::Destroyed);
        Ok(())
    }

    fn write(
        &self,
        place: u64,
        state: u8,
        name: KeyName,
        fill: impl FnOnce(&mut [u8; SLOT]),
    ) -> io::Result<()> {
        self.file.write_all_at(&filled(state, name, fill), place * SLOT as u64)
    }

    /// Reads up to `most` slots of the key file, beginning at `place`. Also returns the position to
    /// continue from, which is `None` at the end of the file.
    ///
    /// # Errors
    /// If the disk fails.
    pub(super) fn copy(&self, place: u64, most: u64) -> io::Result<(Vec<u8>, Option<u64>)> {
        let end = self.count.min(place.saturating_add(most));
        let slots = usize::try_from(end.saturating_sub(place)).map_err(io::Error::other)?;
        let mut copied = vec![0; slots * SLOT];
        self.file.read_exact_at(&mut copied, place * SLOT as u64)?;
        Ok((copied, (end < self.count).then_some(end)))
    }

    /// Returns the slot of a key. `None` if the key was never stored.
    ///
    /// # Errors
    /// If the disk fails.
    pub(super) fn slot(&self, name: KeyName) -> io::Result<Option<[u8; SLOT]>> {
        Ok(match self.state(name) {
            None => None,
            Some(KeySlot::Destroyed) => Some(filled(DESTROYED, name, |_| {})),
            Some(KeySlot::Held(place)) => {
                let mut slot = [0; SLOT];
                self.file.read_exact_at(&mut slot, place * SLOT as u64)?;
                Some(slot)
            }
        })
    }
}

/// Reads the encrypted key in a slot that holds one.
pub(super) fn wrapped_in(slot: &[u8; SLOT]) -> WrappedKey {
    WrappedKey {
        by: slot[24..32].try_into().expect("8 bytes"),
        nonce: slot[32..44].try_into().expect("12 bytes"),
        body: slot[44..44 + WRAPPED_BYTES].to_vec(),
    }
}

/// Builds the bytes of one slot of the key file, including its checksum.
fn filled(state: u8, name: KeyName, fill: impl FnOnce(&mut [u8; SLOT])) -> [u8; SLOT] {
    let mut slot = [0; SLOT];
    slot[..4].copy_from_slice(MAGIC);
    slot[4] = state;
    slot[8..24].copy_from_slice(&name.0);
    fill(&mut slot);
    let check = check_of(&slot);
    slot[124..].copy_from_slice(&check);
    slot
}

/// Reads the id and the state of the key in a slot. `None` if the slot is damaged or incomplete.
pub(super) fn head(slot: &[u8]) -> Option<(KeyName, u8)> {
    let whole = slot.len() == SLOT && slot[..4] == *MAGIC && slot[124..] == check_of(slot);
    let state = *slot.get(4)?;
    let known = state == HELD || state == DESTROYED;
    (whole && known).then(|| (KeyName(slot[8..24].try_into().expect("16 bytes")), state))
}

fn check_of(slot: &[u8]) -> [u8; 4] {
    let hash = digest(&SHA256, &slot[..124]);
    hash.as_ref()[..4].try_into().expect("SHA-256 has 32 bytes")
}

#[cfg(test)]
mod tests {
    use super::*;
    use data_encoding::HEXLOWER;

    fn wrapped(fill: u8) -> WrappedKey {
        WrappedKey { by: [fill; 8], nonce: [fill; 12], body: vec![fill; WRAPPED_BYTES] }
    }

    #[test]
    fn encryption_keys_survive_a_restart_and_deleted_ones_are_overwritten() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("vault/keys");
        let (ana, bea, eva) = (KeyName([1; 16]), KeyName([2; 16]), KeyName([3; 16]));
        let mut slots = Slots::open(&path).unwrap();
        assert_eq!(slots.get(ana).unwrap(), None);
        slots.put(&[(ana, wrapped(0xaa)), (bea, wrapped(0xbb))]).unwrap();
        slots.put(&[(bea, wrapped(0xcc))]).unwrap();
        assert!(Slots::open(&path).is_err(), "one node at a time");
        drop(slots);

        let mut slots = Slots::open(&path).unwrap();
        assert_eq!(slots.get(ana).unwrap(), Some(wrapped(0xaa)));
        assert_eq!(slots.get(bea).unwrap(), Some(wrapped(0xcc)));
        slots.destroy(ana).unwrap();
        slots.destroy(eva).unwrap();
        assert_eq!(slots.get(ana).unwrap(), None);
        // Late copies of deleted keys are ignored, even if the key was never stored here.
        slots.put(&[(ana, wrapped(0xdd)), (eva, wrapped(0xdd))]).unwrap();
        assert_eq!((slots.get(ana).unwrap(), slots.get(eva).unwrap()), (None, None));
        let bytes = std::fs::read(&path).unwrap();
        assert!(!bytes.windows(8).any(|some| some == [0xaa; 8]), "nothing of it is left");
        assert_eq!(bytes.len(), 3 * SLOT);
        drop(slots);

        let slots = Slots::open(&path).unwrap();
        assert_eq!(slots.state(ana), Some(KeySlot::Destroyed));
        assert_eq!(slots.held(), [bea]);
    }

    #[test]
    fn key_file_is_readable_only_by_its_owner() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("vault/keys");
        let mode = |path: &Path| path.metadata().unwrap().permissions().mode() & 0o777;
        drop(Slots::open(&path).unwrap());
        assert_eq!((mode(&path), mode(path.parent().unwrap())), (0o600, 0o700));
        for (path, open) in [(path.as_path(), 0o644), (path.parent().unwrap(), 0o755)] {
            std::fs::set_permissions(path, Permissions::from_mode(open)).unwrap();
        }
        drop(Slots::open(&path).unwrap());
        assert_eq!((mode(&path), mode(path.parent().unwrap())), (0o600, 0o700));
    }

    #[test]
    fn golden_bytes_of_the_key_file_do_not_change() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("keys");
        let mut slots = Slots::open(&path).unwrap();
        slots.put(&[(KeyName([1; 16]), wrapped(0xaa))]).unwrap();
        slots.destroy(KeyName([2; 16])).unwrap();
        drop(slots);
        let mut bytes = std::fs::read(&path).unwrap();
        let line = |line: &[u8]| HEXLOWER.encode(line);
        let lines: Vec<String> = bytes.chunks(32).map(line).collect();
        expect_test::expect![[r#"
            66646b310100000001010101010101010101010101010101aaaaaaaaaaaaaaaa
            aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
            aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa00000000
            000000000000000000000000000000000000000000000000000000002a9b553b
            66646b3102000000020202020202020202020202020202020000000000000000
            0000000000000000000000000000000000000000000000000000000000000000
            0000000000000000000000000000000000000000000000000000000000000000
            00000000000000000000000000000000000000000000000000000000fc5ca153"#]]
        .assert_eq(&lines.join("\n"));

        bytes[SLOT + 3] = b'2';
        std::fs::write(&path, &bytes).unwrap();
        let refused = Slots::open(&path).unwrap_err().to_string();
        assert!(refused.contains("start the newer release"), "{refused}");
        assert_eq!(std::fs::read(&path).unwrap(), bytes);
    }

    #[test]
    fn incomplete_slot_of_the_key_file_is_ignored() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("keys");
        let mut slots = Slots::open(&path).unwrap();
        slots.put(&[(KeyName([1; 16]), wrapped(1)), (KeyName([2; 16]), wrapped(2))]).unwrap();
        drop(slots);
        let bytes = std::fs::read(&path).unwrap();
        std::fs::write(&path, &bytes[..SLOT + 60]).unwrap();
        let mut slots = Slots::open(&path).unwrap();
        assert_eq!(slots.held(), [KeyName([1; 16])]);
        slots.put(&[(KeyName([3; 16]), wrapped(3))]).unwrap();
        assert_eq!(slots.get(KeyName([3; 16])).unwrap(), Some(wrapped(3)));
    }
}
