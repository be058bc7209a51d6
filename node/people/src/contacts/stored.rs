//! Decrypts the numbers at which customers and couriers are called.

use super::reached_at;
use crate::vault::Vault;
use domain::account::Account;
use domain::order::Order;

/// Name and phone number that a customer gave for one order.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct OrderContact {
    /// Normalised number, with its extension after a comma.
    pub phone: Option<String>,
    /// Name on the bell, in one line.
    pub recipient: Option<String>,
}

impl OrderContact {
    /// Decrypts the contact of an order. It is empty if none was given or the customer is erased.
    pub fn of(vault: &Vault, order: &Order) -> Self {
        let text = order.contact.as_ref().and_then(|it| vault.open(order.customer_id, it));
        let text = text.unwrap_or_default();
        let mut lines = text.lines().map(|line| (!line.is_empty()).then(|| line.to_owned()));
        Self { phone: lines.next().flatten(), recipient: lines.next().flatten() }
    }

    /// Returns whether the order has this normalised number, with whatever extension.
    pub fn has_number(&self, number: &str) -> bool {
        self.phone.as_deref().map(super::without_extension)
            == Some(super::without_extension(number))
    }

    /// Returns the text that is encrypted and stored: a line for the number, and one for the name.
    pub fn into_text(self) -> String {
        [self.phone, self.recipient].map(Option::unwrap_or_default).join("\n")
    }
}

impl std::fmt::Debug for OrderContact {
    /// Hides the contact, so that no log contains it.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("OrderContact")
    }
}

/// Returns the number that a person gave for calls. Customers see no other number of a courier.
pub fn chosen_phone(vault: &Vault, account: &Account) -> Option<String> {
    let given = vault.open(account.id, account.phone.as_ref()?)?;
    is_phone(&given).then(|| reached_at(given))
}

/// Returns the number that a person gave for calls, or else the one that they log in with.
pub fn phone_of(vault: &Vault, account: &Account) -> Option<String> {
    chosen_phone(vault, account)
        .or_else(|| contacts_of(vault, account).find(|text| is_phone(text)).map(reached_at))
}

fn is_phone(contact: &str) -> bool {
    contact.starts_with('+') && !contact.contains('@')
}

/// Decrypts the one or two contacts with which a person logs in. An account that was set aside has
/// none, since its contact is somebody else's.
pub fn contacts_of(vault: &Vault, account: &Account) -> impl Iterator<Item = String> {
    let second = account.second_contact.as_ref().map(|it| &it.contact);
    let first = (!account.is_set_aside()).then_some(&account.contact);
    first.into_iter().chain(second).filter_map(|it| vault.open(account.id, it))
}
