//! Finds people by name, for operators.
//!
//! Names are stored encrypted, each with the key of its person. So the index for this search
//! contains only a keyed hash of each word. It is built at the first search after a start, since
//! most nodes never receive one.

use domain::account::Account;
use domain::ids::AccountId;
use node_people::vault::Vault;
use parking_lot::Mutex;
use std::collections::BTreeSet;
use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use storage::{CityView, Reader};
use tokio::sync::watch;

/// Maximum time that a search waits until all names are indexed.
const READ_WITHIN: Duration = Duration::from_secs(3);

/// Shortened keyed hash of a word. Collisions are harmless, because each hit is compared with the
/// name itself.
type Mark = [u8; 8];

/// The index of names. Cheap to clone.
#[derive(Clone)]
pub struct Names {
    inner: Arc<NameIndex>,
}

struct NameIndex {
    reader: Reader,
    vault: Vault,
    /// Whether a name was ever searched for. The index is built only then, and updated from then
    /// on.
    wanted: AtomicBool,
    /// Whether all names are indexed.
    read: watch::Sender<bool>,
    words: Mutex<Words>,
}

#[derive(Default)]
struct Words {
    marks: BTreeSet<(Mark, AccountId)>,
    /// Accounts whose names have changed since they were indexed.
    changed: BTreeSet<AccountId>,
}

/// An account that was found.
#[derive(Clone, Debug)]
pub struct NameMatch {
    /// The account's record.
    pub account: Arc<Account>,
    /// The account's decrypted name.
    pub name: String,
}

impl fmt::Debug for Names {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Names({} words)", self.inner.words.lock().marks.len())
    }
}

impl Names {
    /// Creates an empty index.
    pub fn new(reader: Reader, vault: Vault) -> Self {
        let (wanted, words) = (AtomicBool::new(false), Mutex::default());
        let read = watch::Sender::new(false);
        Self { inner: Arc::new(NameIndex { reader, vault, wanted, read, words }) }
    }

    /// Marks an account as new, renamed or erased, so that the next search reads its name again.
    pub fn changed(&self, id: AccountId) {
        if self.inner.wanted.load(Ordering::Acquire) {
            self.inner.words.lock().changed.insert(id);
        }
    }

    /// Indexes all names again, after changes of accounts were missed. Does nothing if nobody has
    /// searched for a name yet.
    ///
    /// # Errors
    /// If the database cannot be read.
    pub(crate) fn missed(&self, view: &CityView) -> Result<(), storage::Error> {
        if self.inner.wanted.load(Ordering::Acquire) {
            let marks = self.marks_of_all(view)?;
            self.inner.words.lock().marks = marks;
        }
        Ok(())
    }

    /// Waits until all names are indexed. Returns false if that takes too long.
    pub async fn are_read(&self) -> bool {
        let mut read = self.inner.read.subscribe();
        if !self.inner.wanted.swap(true, Ordering::AcqRel) {
            let names = self.clone();
            tokio::task::spawn_blocking(move || names.read_all());
        }
        let read = tokio::time::timeout(READ_WITHIN, read.wait_for(|read| *read)).await;
        read.is_ok_and(|read| read.is_ok())
    }

    fn read_all(&self) {
        match self.marks_of_all(&self.inner.reader.view()) {
            Ok(marks) => {
                self.inner.words.lock().marks.extend(marks);
                self.inner.read.send_replace(true);
            }
            Err(error) => {
                tracing::error!(%error, "the names of people cannot be read");
                // The next search tries again.
                self.inner.wanted.store(false, Ordering::Release);
            }
        }
    }

    fn marks_of_all(&self, view: &CityView) -> Result<BTreeSet<(Mark, AccountId)>, storage::Error> {
        let mut marks = BTreeSet::new();
        for account in view.accounts() {
            let account = account?;
            match self.name(&account) {
                Some(name) => marks.extend(self.marks(&name).map(|mark| (mark, account.id))),
                // The account's key has not reached this node yet.
                None if account.is_anybody() => self.changed(account.id),
                None => {}
            }
        }
        Ok(marks)
    }

    /// Finds accounts whose names contain all words of `text`. Returns them in the order of their
    /// ids, beginning after `after`.
    ///
    /// # Errors
    /// If the database cannot be read.
    pub fn find(
        &self,
        text: &str,
        after: Option<AccountId>,
        limit: usize,
    ) -> Result<Vec<NameMatch>, storage::Error> {
        let view = self.inner.reader.view();
        self.read_again(&view)?;
        let asked: Vec<Mark> = self.marks(text).collect();
        let Some((first, others)) = asked.split_first() else { return Ok(Vec::new()) };
        let text = search::normalise(text);
        let mut found = Vec::new();
        let mut last = after;
        while found.len() < limit {
            let Some(id) = self.next(*first, others, last) else { break };
            last = Some(id);
            let Some(account) = view.account(id)? else { continue };
            // The hashes may belong to a former name.
            let name = self.name(&account).filter(|name| has_words(name, &text));
            found.extend(name.map(|name| NameMatch { account, name }));
        }
        Ok(found)
    }

    fn next(&self, first: Mark, others: &[Mark], after: Option<AccountId>) -> Option<AccountId> {
        use std::ops::Bound::{Excluded, Included};
        let from = match after {
            Some(after) => Excluded((first, after)),
            None => Included((first, AccountId([0; 16]))),
        };
        let words = self.inner.words.lock();
        let all = words.marks.range((from, Included((first, AccountId([u8::MAX; 16])))));
        let has_all =
            |id: &AccountId| others.iter().all(|mark| words.marks.contains(&(*mark, *id)));
        all.map(|(_, id)| *id).find(has_all)
    }

    fn read_again(&self, view: &CityView) -> Result<(), storage::Error> {
        let changed = std::mem::take(&mut self.inner.words.lock().changed);
        for id in changed {
            let Some(account) = view.account(id)? else { continue };
            let name = self.name(&account);
            let mut words = self.inner.words.lock();
            match name {
                Some(name) => words.marks.extend(self.marks(&name).map(|mark| (mark, id))),
                None if account.is_anybody() => {
                    words.changed.insert(id);
                }
                // An erased account must leave no hashes behind.
                None => words.marks.retain(|(_, of)| *of != id),
            }
        }
        Ok(())
    }

    fn name(&self, account: &Account) -> Option<String> {
        self.inner.vault.open(account.id, &account.name).filter(|_| account.is_anybody())
    }

    fn marks(&self, text: &str) -> impl Iterator<Item = Mark> {
        let words = search::normalise(text);
        let mark = |word: &str| {
            let hash = self.inner.vault.mark("name", word).0;
            std::array::from_fn(|place| hash[place])
        };
        words.split_whitespace().map(mark).collect::<Vec<_>>().into_iter()
    }
}

/// Whether a name contains all words of a normalised text.
fn has_words(name: &str, text: &str) -> bool {
    let name = search::normalise(name);
    text.split_whitespace().all(|word| name.split_whitespace().any(|own| own == word))
}

#[cfg(test)]
mod tests {
    use super::*;

    const ANA: AccountId = AccountId([1; 16]);
    const EVA: AccountId = AccountId([2; 16]);

    #[test]
    fn search_for_a_person_matches_only_whole_words_of_the_name() {
        for (name, text, expected) in [
            ("Ana García Pérez", "garcia", true),
            ("Ana García Pérez", "perez ana", true),
            ("Ana García Pérez", "ana maria", false),
            ("Anabel", "ana", false),
            ("", "ana", false),
        ] {
            assert_eq!(has_words(name, &search::normalise(text)), expected, "{name}, {text}");
        }
    }

    #[test]
    fn name_index_contains_only_keyed_hashes() {
        let dir = tempfile::tempdir().unwrap();
        let (_writer, reader) =
            storage::open(&dir.path().join("empty"), &storage::Settings::for_tests()).unwrap();
        let names = Names::new(reader, node_people::vault::of_people(dir.path(), &[ANA, EVA]));
        let marks = |text: &str| names.marks(text).collect::<Vec<_>>();
        assert_eq!(marks("Ana GARCÍA"), marks("ana garcia"));
        assert_ne!(marks("ana"), marks("eva"));
        assert!(marks(" ?! ").is_empty());
        let mut words = names.inner.words.lock();
        for (id, name) in [(ANA, "Ana García"), (EVA, "Eva García")] {
            words.marks.extend(names.marks(name).map(|mark| (mark, id)));
        }
        drop(words);
        let next = |text: &str, after| {
            let asked = marks(text);
            names.next(asked[0], &asked[1..], after)
        };
        assert_eq!((next("garcia", None), next("garcia", Some(ANA))), (Some(ANA), Some(EVA)));
        assert_eq!((next("garcia eva", None), next("ana eva", None)), (Some(EVA), None));
        assert_eq!(next("garcia", Some(EVA)), None);
    }

    /// A node that got its data from a snapshot has missed the events about new accounts.
    #[test]
    fn account_that_arrived_with_a_snapshot_is_found_by_name() {
        let dir = tempfile::tempdir().unwrap();
        let vault = node_people::vault::of_people(dir.path(), &[ANA, EVA]);
        let (writer, reader) =
            storage::open(&dir.path().join("city"), &storage::Settings::for_tests()).unwrap();
        let names = Names::new(reader.clone(), vault.clone());
        let comes = |number: u64, id: AccountId, name: &str| {
            node_people::vault::signed_up(&writer, number, id, vault.seal(id, name).unwrap());
        };
        let found = || {
            let found = names.find("garcia", None, 9).unwrap();
            found.iter().map(|found| found.account.id).collect::<Vec<_>>()
        };
        comes(1, ANA, "Ana García");
        names.inner.wanted.store(true, Ordering::Release);
        names.read_all();
        assert_eq!(found(), [ANA]);
        comes(2, EVA, "Eva García");
        assert_eq!(found(), [ANA], "no event tells of her");
        names.missed(&reader.view()).unwrap();
        assert_eq!(found(), [ANA, EVA]);
    }
}
