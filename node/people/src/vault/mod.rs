//! Encrypts personal data before it enters the log, and decrypts it only for people who may see it.
//!
//! Each person's data is encrypted with a key of their own. This key never enters the city's log.
//! Every node stores it, encrypted, in a small file beside the database, and nodes send it to each
//! other directly. When a person is erased, that key is deleted everywhere, so their data in the
//! log, snapshots and backups can no longer be decrypted (docs/adr/0018-vault.md). Data that
//! belongs to no person (a restaurant's phone, a webhook's secret) is encrypted with the city's
//! key.

mod city;
mod copies;
mod peers;
mod people;
mod reasons;
mod slots;
mod wrapping;

pub use city::{CityKeys, NoRandomness};
pub use copies::{KeyState, MergedKeys};
pub use peers::{PeerTopic, StoreKeyError, answer, fetch};
pub use people::{People, SealError};

use city::{BY_THE_CITY, shape};
use domain::ids::{AccountId, OrderId};
use domain::order::{Pin, PinKind, Pins};
use domain::sealed::Sealed;
use parking_lot::RwLock;
use std::ops::Deref;
use std::sync::Arc;

/// Encrypts and decrypts personal data. Data that belongs to no person is encrypted by the
/// [`CityKeys`], which this type gives access to. Cheap to clone. The debug output contains no key.
#[derive(Clone, Debug)]
pub struct Vault {
    city: CityKeys,
    people: People,
    doubt: Arc<RwLock<Option<String>>>,
    /// Key of an account that the request at hand is about to create.
    newcomer: Option<Arc<(AccountId, peers::NewKey)>>,
}

impl Deref for Vault {
    type Target = CityKeys;

    fn deref(&self) -> &CityKeys {
        &self.city
    }
}

impl Vault {
    /// Creates a vault from the city's keys and the encryption keys of people.
    pub fn new(city: CityKeys, people: People) -> Self {
        Self { city, people, doubt: Arc::default(), newcomer: None }
    }

    /// Returns a vault that also encrypts for an account that does not exist yet.
    #[must_use]
    pub fn with_newcomer(&self, id: AccountId, key: peers::NewKey) -> Self {
        Self { newcomer: Some(Arc::new((id, key))), ..self.clone() }
    }

    /// Reason why this node's configured secrets seem to differ from those of the other nodes.
    /// `None` if they do not.
    pub fn doubt(&self) -> Option<String> {
        self.doubt.read().clone()
    }

    /// Stores the reason why this node's secrets seem to differ from those of the other nodes, or
    /// clears it with `None`. Returns whether it changed.
    pub(crate) fn set_doubt(&self, why: Option<String>) -> bool {
        let mut doubt = self.doubt.write();
        let is_news = *doubt != why;
        *doubt = why;
        is_news
    }

    /// The encryption keys of people that this node stores.
    pub fn people(&self) -> &People {
        &self.people
    }

    /// Encrypts a text with a person's key. Decryption requires the same person's id.
    ///
    /// # Errors
    /// If this node does not have the person's key, because it has not arrived yet or was deleted.
    pub fn seal(&self, owner: AccountId, plain: &str) -> Result<Sealed, SealError> {
        self.seal_bytes(owner, plain.as_bytes())
    }

    /// Encrypts binary data, such as a picture, with a person's key.
    ///
    /// # Errors
    /// As [`Self::seal`].
    pub fn seal_bytes(&self, owner: AccountId, plain: &[u8]) -> Result<Sealed, SealError> {
        if let Some((_, new)) = self.newcomer.as_deref().filter(|it| it.0 == owner) {
            return Ok(self.people.close(&new.key, owner, plain)?);
        }
        match self.people.seal(owner, plain)? {
            Some(sealed) => Ok(sealed),
            // The founder and accounts of the first release have no key of their own.
            None => Ok(self.city.seal_bytes_for_city(owner, plain)?),
        }
    }

    /// Decrypts a text with a person's key. `None` if it belongs to somebody else, if the person
    /// was erased, or if their key has not reached this node yet.
    pub fn open(&self, owner: AccountId, sealed: &Sealed) -> Option<String> {
        String::from_utf8(self.open_bytes(owner, sealed)?).ok()
    }

    /// Decrypts binary data with a person's key. `None` if the data belongs to somebody else, if
    /// the person was erased, or if their key has not reached this node yet.
    pub fn open_bytes(&self, owner: AccountId, sealed: &Sealed) -> Option<Vec<u8>> {
        match sealed.0.first() {
            Some(&BY_THE_CITY) => self.city.open_bytes_of_city(owner, sealed),
            Some(_) => self.people.open_sealed(owner, sealed),
            None => None,
        }
    }

    /// Creates random codes for the pickup and delivery of an order. Codes that the order does not
    /// need are dropped later. Each code is stored in two forms: encrypted for the customer, and as
    /// a keyed hash that the code entered by the courier or restaurant is compared with.
    ///
    /// # Errors
    /// As [`Self::seal`].
    pub fn draw_pins(&self, order_id: OrderId, customer: AccountId) -> Result<Pins, SealError> {
        // Drawn together, since each draw is a system call.
        let random: [u8; 24] = self.random()?;
        let (random, _) = random.as_chunks();
        let draw = |kind: PinKind, random: [u8; 8]| -> Result<Option<Pin>, SealError> {
            let (length, _) = shape(kind);
            // With 64 random bits, the probabilities of two codes differ by less than one in 2^44.
            let drawn = u64::from_be_bytes(random) % 10u64.pow(length);
            let digits = format!("{drawn:0width$}", width = length as usize);
            let digest = self.pin_digest(order_id, kind, &digits);
            Ok(Some(Pin { digest, sealed: self.seal(customer, &digits)? }))
        };
        Ok(Pins {
            pickup: draw(PinKind::Pickup, random[0])?,
            door: draw(PinKind::Door, random[1])?,
            handover: draw(PinKind::HandOver, random[2])?,
            ..Pins::default()
        })
    }
}

/// Creates a vault for tests, with a database in which these people have accounts.
#[cfg(any(test, feature = "test-vault"))]
#[allow(clippy::unwrap_used)] // tests may panic
pub fn of_people(dir: &std::path::Path, people: &[AccountId]) -> Vault {
    let (writer, reader) =
        storage::open(&dir.join("state"), &storage::Settings::for_tests()).unwrap();
    let keys = People::open(&dir.join("vault/keys"), &[[7; 32]], reader).unwrap();
    for (number, id) in (1u64..).zip(people) {
        let name = domain::sealed::KeyName(id.0);
        let wrapped = keys.wrap(name, &[number as u8; 32]).unwrap();
        assert_eq!(keys.keep(vec![(name, wrapped)]).unwrap(), [name]);
        signed_up(&writer, number, *id, Sealed::default());
    }
    Vault::new(CityKeys::new(&[7; 32]), keys)
}

/// Adds an account with this encrypted name to a test database, as the log entry with this number.
#[cfg(any(test, feature = "test-vault"))]
#[allow(clippy::unwrap_used)] // tests may panic
pub fn signed_up(writer: &storage::Writer, number: u64, id: AccountId, name: Sealed) {
    use domain::account::{Account, Erasure};
    use domain::time::Timestamp;
    let account = Account {
        id,
        login: domain::sealed::Digest([number as u8; 32]),
        contact: Sealed::default(),
        name,
        password: String::new(),
        locale: None,
        created_at: Timestamp(0),
        created_index: number,
        request: domain::sealed::Digest([0; 32]),
        epoch: 0,
        ban: None,
        staff: Default::default(),
        courier: None,
        operator: None,
        key: Some(domain::sealed::KeyName(id.0)),
        erased: None::<Erasure>,
        verified_at: None,
        home: None,
        visited: Default::default(),
        admitted: Vec::new(),
        phone: None,
        food_filter: None,
        revision: number,
        unasked: Default::default(),
        taken_over: false,
        lost_login: None,
        second_factor: None,
        second_contact: None,
        contacts_index: None,
        recovered_at: None,
        login_changes: Vec::new(),
    };
    let stamp = domain::Stamp::newest(number, Timestamp(0));
    let proposal = domain::Proposal {
        actor: domain::Actor::System,
        request_id: String::new(),
        command: domain::Command::UnbanAccount(domain::account::UnbanAccount {
            account_id: id,
            reason: String::new(),
        }),
    };
    let outcome = domain::Outcome {
        verdict: domain::Verdict::Yes { changed: true, index: number },
        writes: vec![domain::Write::Account(std::sync::Arc::new(account))],
        events: Vec::new(),
    };
    let mut batch = writer.begin();
    batch.record(&stamp, b"", &proposal, outcome).unwrap();
    batch.commit().unwrap();
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::sealed::KeyName;

    const ALICE: AccountId = AccountId([1; 16]);
    const BOB: AccountId = AccountId([2; 16]);

    #[test]
    fn value_is_decrypted_only_for_its_owner_and_with_their_key() {
        let dir = tempfile::tempdir().unwrap();
        let vault = of_people(dir.path(), &[ALICE, BOB]);
        let sealed = vault.seal(ALICE, "Alice, 3rd floor").unwrap();
        assert_eq!(vault.open(ALICE, &sealed).as_deref(), Some("Alice, 3rd floor"));
        assert_eq!(vault.open(BOB, &sealed), None);
        assert_ne!(vault.seal(ALICE, "Alice, 3rd floor").unwrap(), sealed, "a nonce each time");
        let mut damaged = sealed.clone();
        damaged.0[20] ^= 1;
        assert_eq!(vault.open(ALICE, &damaged), None);
        assert_eq!(vault.open(ALICE, &Sealed(vec![])), None);

        vault.people().destroy(KeyName(ALICE.0)).unwrap();
        assert_eq!(vault.open(ALICE, &sealed), None, "not from what was remembered either");
        let bobs = vault.seal(BOB, "Bob").unwrap();
        assert_eq!(vault.open(BOB, &bobs).as_deref(), Some("Bob"));
        let nobody = vault.seal(AccountId([9; 16]), "who?");
        assert!(matches!(nobody, Err(SealError::KeyMissing)), "{nobody:?}");
    }

    #[test]
    fn order_pins_are_encrypted_for_the_customer_and_compared_by_hash() {
        let dir = tempfile::tempdir().unwrap();
        let vault = of_people(dir.path(), &[ALICE]);
        let (order, other) = (OrderId([1; 16]), OrderId([2; 16]));
        let pins = vault.draw_pins(order, ALICE).unwrap();
        let pickup = pins.pickup.unwrap();
        let digits = vault.open(ALICE, &pickup.sealed).unwrap();
        assert_eq!(digits.len(), 6);
        assert!(digits.bytes().all(|byte| byte.is_ascii_digit()));
        let said = format!(" {digits} ");
        assert_eq!(vault.pin_digest(order, PinKind::Pickup, &said), pickup.digest);
        assert_ne!(vault.pin_digest(other, PinKind::Pickup, &digits), pickup.digest);
        assert_ne!(vault.pin_digest(order, PinKind::Door, &digits), pickup.digest);
        assert_eq!(vault.open(ALICE, &pins.door.unwrap().sealed).unwrap().len(), 4);
        assert_eq!(vault.open(ALICE, &pins.handover.unwrap().sealed).unwrap().len(), 4);
    }
}
