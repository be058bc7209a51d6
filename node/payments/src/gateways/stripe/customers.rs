//! Manages Stripe's customers, one for each account. A card can be used again only by the customer
//! that it belongs to.
//!
//! The database contains no customer ids. Stripe's search finds a customer by the account id in the
//! metadata, but only some time after the customer was created. Until then the request that created
//! the customer is repeated with the same idempotency key, and Stripe returns the same customer
//! again.

use super::super::NoAnswer;
use super::super::city_tag::tagged;
use super::Stripe;
use super::convert::text;
use super::ownership::{NOW, TAG_PARAMETER};
use super::requests::{StripeReply, escaped};
use domain::ids::AccountId;
use serde_json::Value;

/// Metadata field with the account id.
const ACCOUNT: &str = "account_id";

impl Stripe {
    /// Returns the id of the Stripe customer for an account. Creates the customer if there is none.
    pub(super) async fn customer(
        &self,
        account_id: AccountId,
        tag: Option<&str>,
    ) -> Result<String, NoAnswer> {
        if let Some(known) = self.customers.get(&account_id) {
            return Ok(known);
        }
        let found = self.customers_of(account_id).await?.into_iter().next();
        let customer = match found {
            Some(customer) => customer,
            None => self.new_customer(account_id, tag).await?,
        };
        self.customers.insert(account_id, customer.clone());
        Ok(customer)
    }

    /// Removes a customer from the cache after somebody has deleted it in Stripe's dashboard. The
    /// next payment creates a new one.
    pub(super) fn customer_is_gone(&self, account_id: AccountId, tag: Option<&str>) {
        self.customers.remove(&account_id);
        self.api.next_try(&making(account_id, tag));
    }

    /// Finds out which Stripe customer owns the card. If that customer belongs to the same account,
    /// the account's payments use it from now on. An account can have two customers if the search
    /// did not find the first one. Returns whether the customer changed.
    pub(super) async fn owner_pays(
        &self,
        account_id: AccountId,
        token: &str,
    ) -> Result<bool, NoAnswer> {
        let path = format!("/v1/payment_methods/{token}?expand[]=customer");
        let Some(card) = self.api.get(&path).await? else { return Ok(false) };
        let owner = &card["customer"];
        let account = owner["metadata"][ACCOUNT].as_str();
        let (Some(id), true) = (text(owner, "/id"), account == Some(&*account_id.to_string()))
        else {
            return Ok(false);
        };
        if !self.owns_customer(account_id, owner)? {
            return Ok(false);
        }
        let other = self.customers.get(&account_id).is_none_or(|known| known != id);
        self.customers.insert(account_id, id.to_owned());
        Ok(other)
    }

    pub(in super::super) async fn forget_card(&self, token: &str) -> Result<(), NoAnswer> {
        if !is_name(token) {
            return Ok(());
        }
        let path = format!("/v1/payment_methods/{token}/detach");
        match self.api.change(&path, &format!("{token}-detach"), &[]).await? {
            // A card without a customer cannot be detached, and need not be.
            StripeReply::Yes(_) | StripeReply::Declined(_) | StripeReply::Refused(_) => Ok(()),
        }
    }

    pub(in super::super) async fn forget_person(
        &self,
        account_id: AccountId,
    ) -> Result<(), NoAnswer> {
        let mut customers = self.customers_of(account_id).await?;
        let orders = domain::View::newest_orders(
            &self.reader.view(),
            domain::OrderOwner::Customer(account_id),
            1,
        );
        let may_have_paid = !orders.is_ok_and(|orders| orders.is_empty());
        // Search may not find the customer of a recent first payment, and perhaps only another node
        // has cached the id. The idempotency key of the creation returns it.
        if customers.is_empty() && may_have_paid {
            customers.push(self.customer(account_id, self.tag.at(NOW)?).await?);
        }
        customers.extend(self.customers.remove(&account_id).map(|(_, known)| known));
        customers.sort();
        customers.dedup();
        for customer in customers {
            self.api.delete(&format!("/v1/customers/{customer}")).await?;
        }
        Ok(())
    }

    /// Ids of all Stripe customers of an account that Stripe's search finds, oldest first.
    pub(super) async fn customers_of(
        &self,
        account_id: AccountId,
    ) -> Result<Vec<String>, NoAnswer> {
        let query = escaped(&format!("metadata['{ACCOUNT}']:'{account_id}'"));
        let found =
            match self.api.get(&format!("/v1/customers/search?limit=100&query={query}")).await {
                Ok(found) => found,
                // Search is unavailable to accounts in some countries.
                Err(NoAnswer::Refused { .. }) => None,
                Err(silence) => return Err(silence),
            };
        let data = found.as_ref().and_then(|found| found["data"].as_array());
        let mut found: Vec<&Value> = Vec::new();
        for customer in data.into_iter().flatten() {
            if self.owns_customer(account_id, customer)? {
                found.push(customer);
            }
        }
        found.sort_by_key(|customer| customer["created"].as_i64());
        let names = found.into_iter().filter_map(|customer| text(customer, "/id"));
        Ok(names.map(str::to_owned).collect())
    }

    async fn new_customer(
        &self,
        account_id: AccountId,
        tag: Option<&str>,
    ) -> Result<String, NoAnswer> {
        let account = account_id.to_string();
        let mut form = vec![("metadata[account_id]", account.as_str())];
        form.extend(tag.map(|tag| (TAG_PARAMETER, tag)));
        match self.api.change("/v1/customers", &making(account_id, tag), &form).await? {
            StripeReply::Yes(customer) => {
                text(&customer, "/id").map(str::to_owned).ok_or(NoAnswer::Unreadable)
            }
            StripeReply::Declined(code) => Err(NoAnswer::refused(402, &code)),
            StripeReply::Refused(refusal) => Err(refusal.into()),
        }
    }
}

fn making(account_id: AccountId, tag: Option<&str>) -> String {
    tagged(tag, format!("{account_id}-customer"))
}

/// Whether a token has the form of Stripe's ids. Tokens become a part of a URL, so other characters
/// are not allowed.
pub(super) fn is_name(token: &str) -> bool {
    !token.is_empty() && token.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_')
}

#[cfg(test)]
mod tests {
    use super::is_name;

    #[test]
    fn card_token_with_url_characters_is_rejected() {
        for name in ["pm_1MqLiJLkdIwHu7ixUEgbFdYF", "card_1", "pm_card_visa"] {
            assert!(is_name(name), "{name}");
        }
        for other in ["", "..", "pm_1/detach", "pm_1?expand[]=customer", "pm 1", "pm_é"] {
            assert!(!is_name(other), "{other}");
        }
    }
}
