//! Manages the encryption keys of people on this node. Each person's data is encrypted with a key
//! of their own.

use super::city::{NoRandomness, close, close_repeatably, open};
use super::copies::KeyState;
use super::slots::{KeySlot, Slots};
use super::wrapping::{WrappedKey, WrappingKeys};
use domain::account::Account;
use domain::ids::AccountId;
use domain::sealed::{KeyName, Sealed};
use parking_lot::{Mutex, MutexGuard, RwLock, RwLockReadGuard};
use quick_cache::sync::Cache;
use ring::aead::{AES_256_GCM, LessSafeKey, UnboundKey};
use ring::rand::SystemRandom;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::{fmt, io};
use storage::{CityView, Reader};
use tokio::sync::{Notify, watch};

/// First byte of each value that is encrypted with a person's own key. It tells such values from
/// those that are encrypted with the city's key.
const BY_THE_PERSON: u8 = 2;
/// Number of people's keys that are encrypted again and then written to disk together, after
/// `secrets.vault_keys` has changed.
const REWRAPPED: usize = 1_024;
/// Maximum number of accounts that are read to check `secrets.vault_keys`.
const LOOKED_AT: usize = 1_000;
/// Maximum number of people's keys that are cached in decrypted form.
const REMEMBERED: usize = 16_384;

tokio::task_local! {
    /// Keys that the work of [`People::watching`] needed, and this node lacked.
    static MISSED: RefCell<BTreeSet<KeyName>>;
}

/// Reason why a person's data could not be encrypted.
#[derive(Debug, thiserror::Error)]
pub enum SealError {
    /// The system provided no random bytes.
    #[error(transparent)]
    NoRandomness(#[from] NoRandomness),
    /// The person's record or encryption key has not reached this node yet. The key is being
    /// fetched from other nodes.
    #[error(
        "this node does not have this person's key yet: try again in a moment. If this lasts, tell \
         the city's support"
    )]
    KeyMissing,
    /// The person was erased, and their encryption key is deleted.
    #[error("the data of this person was erased")]
    Erased,
    /// The database of this node failed.
    #[error("the data of this person cannot be decrypted")]
    Unreadable(#[from] storage::Error),
}

/// The encryption keys of people, as this node stores them. Cheap to clone.
#[derive(Clone)]
pub struct People {
    inner: Arc<Inner>,
}

struct Inner {
    slots: RwLock<Slots>,
    wrapping: Arc<WrappingKeys>,
    reader: Reader,
    opened: Cache<KeyName, Arc<LessSafeKey>>,
    /// Ids of the encryption keys that this node does not have but needs.
    missing: Mutex<BTreeMap<AccountId, KeyName>>,
    /// Number of them that were still missing after the other nodes were last asked.
    unfound: AtomicUsize,
    wanted: Notify,
    /// Missing keys for which the other nodes were asked in vain. Each round of asking notifies.
    asked: watch::Sender<BTreeSet<KeyName>>,
    /// Keys that were added or deleted since the last backup. `None` if there is no backup.
    changed: Mutex<Option<BTreeSet<KeyName>>>,
    random: SystemRandom,
}

impl fmt::Debug for People {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("People")
    }
}

impl People {
    /// Opens or creates the file with the encryption keys of people. `secrets` are the keys in
    /// `secrets.vault_keys`, which encrypt this file. Entries that are encrypted with an older one
    /// of them are encrypted again with the first one.
    ///
    /// # Errors
    /// If the disk fails or another node uses the same file.
    pub fn open(path: &Path, secrets: &[[u8; 32]], reader: Reader) -> io::Result<Self> {
        let wrapping = Arc::new(WrappingKeys::new(secrets));
        let mut slots = Slots::open(path)?;
        let (mut rewrapped, mut closed) = (0, 0);
        for names in slots.held().chunks(REWRAPPED) {
            let mut anew = Vec::new();
            for name in names {
                let Some(before) = slots.get(*name)? else { continue };
                match wrapping.rewrap(*name, before.clone()) {
                    Some(now) if now == before => {}
                    Some(now) => anew.push((*name, now)),
                    None => closed += 1,
                }
            }
            if !anew.is_empty() {
                slots.put(&anew)?;
                rewrapped += anew.len();
            }
        }
        if rewrapped > 0 {
            tracing::info!(
                rewrapped,
                "the keys of personal data are now encrypted with the first key in \
                 secrets.vault_keys"
            );
        }
        if closed > 0 {
            let what =
                "some keys of personal data are encrypted with a key that this node does not have";
            tracing::error!(closed, "{what}: see secrets.vault_keys");
        }
        let inner = Inner {
            slots: RwLock::new(slots),
            wrapping,
            reader,
            opened: Cache::new(REMEMBERED),
            missing: Mutex::default(),
            unfound: AtomicUsize::new(0),
            wanted: Notify::new(),
            asked: watch::Sender::default(),
            changed: Mutex::default(),
            random: SystemRandom::new(),
        };
        Ok(Self { inner: Arc::new(inner) })
    }

    /// Encrypts a value with a person's key. `None` if the person has no key of their own, as in
    /// accounts of the first release.
    pub(super) fn seal(&self, owner: AccountId, plain: &[u8]) -> Result<Option<Sealed>, SealError> {
        let account = self.inner.reader.view().account(owner)?.ok_or(SealError::KeyMissing)?;
        if !account.is_anybody() {
            return Err(SealError::Erased);
        }
        let Some(name) = account.key else { return Ok(None) };
        let key = self.key(owner, name).ok_or(SealError::KeyMissing)?;
        Ok(Some(self.close(&key, owner, plain)?))
    }

    /// Encrypts so that equal values give equal results. `None` if this node has no key for it.
    pub(super) fn seal_repeatably(&self, owner: AccountId, plain: &[u8]) -> Option<Sealed> {
        let name = self.inner.reader.view().account(owner).ok()??.key?;
        close_repeatably(&*self.key(owner, name)?, BY_THE_PERSON, owner, plain).ok()
    }

    /// Returns whether the person has an account that is not erased.
    pub(super) fn exists(&self, id: AccountId) -> bool {
        self.inner.reader.view().account(id).ok().flatten().is_some_and(|it| it.is_anybody())
    }

    pub(super) fn close(
        &self,
        key: &LessSafeKey,
        owner: AccountId,
        plain: &[u8],
    ) -> Result<Sealed, NoRandomness> {
        close(&self.inner.random, key, BY_THE_PERSON, owner, plain)
    }

    /// Decrypts a value with a person's key. `None` as soon as this node has applied the log entry
    /// that erases the person, even if the key is not deleted yet.
    pub(super) fn open_sealed(&self, owner: AccountId, sealed: &Sealed) -> Option<Vec<u8>> {
        let account = self.inner.reader.view().account(owner).ok()??;
        let name = account.key.filter(|_| account.is_anybody())?;
        open(&*self.key(owner, name)?, BY_THE_PERSON, owner, sealed)
    }

    fn key(&self, owner: AccountId, name: KeyName) -> Option<Arc<LessSafeKey>> {
        if let Some(key) = self.inner.opened.get(&name) {
            return Some(key);
        }
        // The lock is held until the key is in the cache. So a deletion at the same time removes it
        // from there afterwards.
        let slots = self.inner.slots.read();
        let wrapped = match slots.get(name) {
            Ok(Some(wrapped)) => wrapped,
            Ok(None) => {
                if slots.state(name).is_none() {
                    self.lacks(owner, name);
                    let _ = MISSED.try_with(|missed| missed.borrow_mut().insert(name));
                }
                return None;
            }
            Err(error) => {
                tracing::error!(%error, "a key of personal data cannot be read");
                return None;
            }
        };
        let plain = self.inner.wrapping.unwrap(name, &wrapped)?;
        let unbound = UnboundKey::new(&AES_256_GCM, &plain).expect("AES-256 takes 32 bytes");
        let key = Arc::new(LessSafeKey::new(unbound));
        self.inner.opened.insert(name, Arc::clone(&key));
        Some(key)
    }

    /// Encrypts a person's key, so that it can be stored on disk and sent to other nodes.
    pub(super) fn wrap(&self, name: KeyName, plain: &[u8; 32]) -> Result<WrappedKey, NoRandomness> {
        self.inner.wrapping.wrap(name, plain)
    }

    /// Stores the encryption keys of people on disk. Returns the ids of those that are stored now.
    /// Deleted keys, and keys that this node cannot decrypt, are left out. Blocks until the data is
    /// on disk.
    ///
    /// # Errors
    /// If the disk fails. Then none of the keys counts as stored.
    pub(super) fn keep(&self, keys: Vec<(KeyName, WrappedKey)>) -> io::Result<Vec<KeyName>> {
        let mut ours = Vec::with_capacity(keys.len());
        for (name, wrapped) in keys {
            match self.inner.wrapping.rewrap(name, wrapped) {
                Some(wrapped) => ours.push((name, wrapped)),
                None => tracing::error!(
                    "a key of personal data cannot be decrypted: check that secrets.vault_keys \
                     contains all keys"
                ),
            }
        }
        let mut slots = self.inner.slots.write();
        let fresh: Vec<_> =
            ours.iter().filter(|(name, _)| slots.state(*name).is_none()).cloned().collect();
        if !fresh.is_empty() {
            slots.put(&fresh)?;
            self.slots_changed(fresh.iter().map(|(name, _)| *name));
        }
        let held = |name: &KeyName| matches!(slots.state(*name), Some(KeySlot::Held(_)));
        Ok(ours.iter().map(|(name, _)| *name).filter(held).collect())
    }

    /// A person's key in encrypted form. `None` if this node does not store it.
    pub(super) fn wrapped(&self, name: KeyName) -> io::Result<Option<WrappedKey>> {
        self.inner.slots.read().get(name)
    }

    /// Deletes a person's key on disk and in memory. Blocks until the deletion is on disk.
    ///
    /// # Errors
    /// If the disk fails. The key may still exist, and the next start deletes it again.
    pub(crate) fn destroy(&self, name: KeyName) -> io::Result<()> {
        let mut slots = self.inner.slots.write();
        slots.destroy(name)?;
        self.slots_changed([name]);
        self.inner.opened.remove(&name);
        Ok(())
    }

    /// Fetches the encryption key of a new or changed account from other nodes, if this node lacks
    /// it.
    pub fn welcome(&self, account: &Account) {
        match account.key.filter(|_| account.is_anybody()) {
            Some(name) if self.state(name) != KeyState::Held => self.lacks(account.id, name),
            Some(_) | None => {
                self.inner.missing.lock().remove(&account.id);
            }
        }
    }

    /// Checks whether this node still lacks the key that an account has now.
    pub fn check_again(&self, id: AccountId) {
        if let Ok(Some(account)) = self.account(id) {
            self.welcome(&account);
        }
    }

    /// State of a key at this node.
    pub(super) fn state(&self, name: KeyName) -> KeyState {
        match self.inner.slots.read().state(name) {
            None => KeyState::Missing,
            Some(KeySlot::Held(_)) => KeyState::Held,
            Some(KeySlot::Destroyed) => KeyState::Destroyed,
        }
    }

    /// Deletes the encryption key of an erased account. Does nothing for other accounts.
    pub fn part_with(&self, account: &Account) {
        let Some(name) = account.key.filter(|_| !account.is_anybody()) else { return };
        self.inner.missing.lock().remove(&account.id);
        if let Err(error) = self.destroy(name) {
            tracing::error!(%error, account = %account.id,
                "a key of personal data could not be destroyed");
        }
    }

    /// Compares the stored encryption keys with all accounts. Deletes the keys of people who were
    /// erased while this node was offline, and fetches missing keys from other nodes.
    ///
    /// # Errors
    /// If the database cannot be read.
    pub fn settle(&self, view: &CityView) -> Result<(), storage::Error> {
        for account in view.accounts() {
            let account = account?;
            self.part_with(&account);
            self.welcome(&account);
        }
        Ok(())
    }

    /// Whether the configured `secrets.vault_keys` can decrypt the stored keys of people. `None` if
    /// no stored key belongs to an account. Keys without an account are ignored, since a failed
    /// sign-up can leave one behind.
    ///
    /// # Errors
    /// If the database or the file cannot be read.
    pub(crate) fn opens_its_file(&self, view: &CityView) -> anyhow::Result<Option<bool>> {
        let mut opens = None;
        for account in view.accounts().take(LOOKED_AT) {
            let Some(name) = account?.key else { continue };
            let Some(wrapped) = self.wrapped(name)? else { continue };
            if self.inner.wrapping.unwrap(name, &wrapped).is_some() {
                return Ok(Some(true));
            }
            opens = Some(false);
        }
        Ok(opens)
    }

    /// Ids of the keys in `secrets.vault_keys`. The first one encrypts.
    pub(crate) fn wrapped_by(&self) -> impl Iterator<Item = [u8; 8]> {
        self.inner.wrapping.names()
    }

    pub(super) fn slots(&self) -> RwLockReadGuard<'_, Slots> {
        self.inner.slots.read()
    }

    pub(super) fn changed(&self) -> MutexGuard<'_, Option<BTreeSet<KeyName>>> {
        self.inner.changed.lock()
    }

    pub(super) fn wrapping(&self) -> Arc<WrappingKeys> {
        Arc::clone(&self.inner.wrapping)
    }

    fn lacks(&self, owner: AccountId, name: KeyName) {
        if self.inner.missing.lock().insert(owner, name) != Some(name) {
            self.inner.wanted.notify_one();
        }
    }

    /// Ids of encryption keys that this node still lacks, at most this many.
    pub fn missing(&self, most: usize) -> Vec<KeyName> {
        self.inner.missing.lock().values().take(most).copied().collect()
    }

    /// Accounts after `after` whose key this node lacks, with its id, at most this many.
    pub fn lacking(&self, after: Option<AccountId>, most: usize) -> Vec<(AccountId, KeyName)> {
        let range = (after.map_or(Bound::Unbounded, Bound::Excluded), Bound::Unbounded);
        self.inner.missing.lock().range(range).take(most).map(|(id, name)| (*id, *name)).collect()
    }

    /// Number of people whose key this node lacks, including keys that are on their way.
    pub fn lacking_count(&self) -> usize {
        self.inner.missing.lock().len()
    }

    /// Number of people whose key this node lacks although it has asked the other nodes.
    pub fn without_key(&self) -> usize {
        self.inner.unfound.load(Ordering::Relaxed).min(self.lacking_count())
    }

    /// Tells operators how many people have no key, and what to do. `None` if all have one.
    pub fn warning(&self) -> Option<String> {
        let count = self.without_key();
        (count > 0).then(|| {
            format!(
                "people without their encryption key, who cannot order: {count}. Start all nodes, \
                 with their `vault` folders and `backup.vault`. If no copy is left, run `fdctl \
                 account replace-lost-keys`"
            )
        })
    }

    /// Records how many keys no other node has given, and logs it if they are more than before.
    pub(super) fn not_found(&self, count: usize) {
        if self.inner.unfound.swap(count, Ordering::Relaxed) < count
            && let Some(warning) = self.warning()
        {
            tracing::warn!("{warning}");
        }
    }

    /// Records that the other nodes were asked for these keys.
    pub(super) fn were_asked(&self, names: &[KeyName]) {
        self.inner.asked.send_modify(|asked| {
            for name in names {
                if self.state(*name) == KeyState::Missing {
                    asked.insert(*name);
                } else {
                    asked.remove(name);
                }
            }
        });
    }

    /// Runs work that decrypts, and returns the keys that it lacked although they may still come.
    pub async fn watching<T>(&self, work: impl Future<Output = T>) -> (T, Vec<KeyName>) {
        let (done, missed) = MISSED
            .scope(RefCell::default(), async { (work.await, MISSED.with(RefCell::take)) })
            .await;
        (
            done,
            missed.into_iter().filter(|name| !self.inner.asked.borrow().contains(name)).collect(),
        )
    }

    /// Waits until each of these keys has come, or no other node has given it.
    pub async fn fetched(&self, names: &[KeyName]) {
        let mut asked = self.inner.asked.subscribe();
        let _ = asked
            .wait_for(|asked| {
                names.iter().all(|it| asked.contains(it) || self.state(*it) != KeyState::Missing)
            })
            .await;
    }

    /// Waits until this node lacks another encryption key.
    pub(super) async fn key_missing(&self) {
        self.inner.wanted.notified().await;
    }

    /// Reads the record of an account from the database.
    pub(super) fn account(&self, id: AccountId) -> Result<Option<Arc<Account>>, storage::Error> {
        self.inner.reader.view().account(id)
    }
}
