//! Tells this city's objects from those of other cities that use the same Stripe account.
//!
//! Ids of payments and accounts cannot do that: cities with the same number and copied secrets
//! derive the same ones. So payment intents and customers have a *tag* in their metadata, and
//! idempotency keys begin with it. The tag is part of the audit hash of the city's founding, which
//! covers the random salt of the founder's password. All nodes have it, and a restore keeps it.
//!
//! Stripe refuses a repeated idempotency key with other parameters, and a new key charges again. So
//! a payment that an older release may have sent stays without a tag until its end.

use super::super::{GatewayJob, NoAnswer, call_key};
use super::Stripe;
use super::convert::{payment_id, text};
use data_encoding::HEXLOWER;
use domain::Level;
use domain::ids::{AccountId, PaymentId};
use serde_json::Value;

/// Parameter that sets the tag of an object.
pub(super) const TAG_PARAMETER: &str = "metadata[city]";
/// JSON pointer to the tag of an object.
const TAG_POINTER: &str = "/metadata/city";
/// Number of bytes of the hash that a tag has.
const TAG_BYTES: usize = 16;
/// Log index that stands for the present.
pub(super) const NOW: u64 = u64::MAX;

impl Stripe {
    /// Tag for a payment that was created at this log index. `None` if that was before level 3.
    pub(super) fn tag_at(&self, index: u64) -> Result<Option<&str>, NoAnswer> {
        let raised = self.reader.view().level().map_err(unreadable)?;
        let is_tagged = raised.is_some_and(|it| (it.level, index) > (Level::THREE, it.revision));
        is_tagged.then(|| self.tag()).transpose()
    }

    /// Idempotency key of a request. It is the same on every node and at every attempt.
    pub(super) fn key(&self, job: &GatewayJob<'_>) -> Result<String, NoAnswer> {
        Ok(tagged(self.tag_at(job.payment.created_index)?, call_key(job.work)))
    }

    /// Id of the payment for which this city made a payment intent. `None` if somebody else made
    /// the intent, or may have.
    pub(super) fn own_payment(&self, intent: &Value) -> Result<Option<PaymentId>, NoAnswer> {
        let Some(id) = payment_id(intent) else { return Ok(None) };
        if let Some(tag) = text(intent, TAG_POINTER) {
            return Ok((tag == self.tag()?).then_some(id));
        }
        let is_own = match self.reader.view().payment(id).map_err(unreadable)? {
            Some(payment) => match payment.gateway_ref.as_deref().filter(|it| !it.is_empty()) {
                Some(known) => text(intent, "/id") == Some(known),
                None => self.tag_at(payment.created_index)?.is_none(),
            },
            // A city without tags may have lost it in a restore. A charge is only reported.
            None => intent["status"] == "succeeded" && self.tag_at(NOW)?.is_none(),
        };
        Ok(is_own.then_some(id))
    }

    /// Whether this city may use and delete a Stripe customer that names this account.
    pub(super) fn owns_customer(
        &self,
        account_id: AccountId,
        customer: &Value,
    ) -> Result<bool, NoAnswer> {
        if let Some(tag) = text(customer, TAG_POINTER) {
            return Ok(tag == self.tag()?);
        }
        let view = self.reader.view();
        let account = view.account(account_id).map_err(unreadable)?;
        let created = account.map_or(NOW, |account| account.created_index);
        let raised = view.level().map_err(unreadable)?;
        Ok(raised.is_none_or(|it| it.level < Level::THREE || created < it.revision))
    }

    fn tag(&self) -> Result<&str, NoAnswer> {
        if let Some(tag) = self.tag.get() {
            return Ok(tag);
        }
        let view = self.reader.view();
        // These are missing only until the node has the founding of its city.
        let city = view.city().map_err(unreadable)?.ok_or(NoAnswer::Undecided)?;
        let founder = view.account(city.founder).map_err(unreadable)?.ok_or(NoAnswer::Undecided)?;
        let founding = view.audit(founder.created_index).map_err(unreadable)?;
        let hash = founding.ok_or(NoAnswer::Undecided)?.hash;
        Ok(self.tag.get_or_init(|| HEXLOWER.encode(&hash.0[..TAG_BYTES])))
    }
}

/// Puts the city's tag before an idempotency key.
pub(super) fn tagged(tag: Option<&str>, key: String) -> String {
    match tag {
        Some(tag) => format!("{tag}-{key}"),
        None => key,
    }
}

/// Logs an error of the database. The request is repeated later.
fn unreadable(error: storage::Error) -> NoAnswer {
    tracing::error!(%error, "a payment cannot be read");
    NoAnswer::Undecided
}
