//! Decides by the city's tag which objects at Stripe belong to this city.

use super::super::NoAnswer;
use super::super::city_tag::unreadable;
use super::Stripe;
use super::convert::{payment_id, text};
use domain::Rule;
use domain::ids::{AccountId, PaymentId};
use serde_json::Value;

/// Parameter that sets the tag of an object.
pub(super) const TAG_PARAMETER: &str = "metadata[city]";
/// JSON pointer to the tag of an object.
pub(super) const TAG_POINTER: &str = "/metadata/city";
/// Log index that stands for the present.
pub(super) const NOW: u64 = u64::MAX;

impl Stripe {
    /// Id of the payment for which this city made a payment intent. `None` if somebody else made
    /// the intent, or may have.
    pub(super) fn own_payment(&self, intent: &Value) -> Result<Option<PaymentId>, NoAnswer> {
        let Some(id) = payment_id(intent) else { return Ok(None) };
        if let Some(tag) = text(intent, TAG_POINTER) {
            return Ok((tag == self.tag.text()?).then_some(id));
        }
        let is_own = match self.reader.view().payment(id).map_err(unreadable)? {
            Some(payment) => match payment.gateway_ref.as_deref().filter(|it| !it.is_empty()) {
                Some(known) => text(intent, "/id") == Some(known),
                None => self.tag.at(payment.created_index)?.is_none(),
            },
            // A city without tags may have lost it in a restore. A charge is only reported.
            None => intent["status"] == "succeeded" && self.tag.at(NOW)?.is_none(),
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
            return Ok(tag == self.tag.text()?);
        }
        let view = self.reader.view();
        let account = view.account(account_id).map_err(unreadable)?;
        let created = account.map_or(NOW, |account| account.created_index);
        let raised = view.level().map_err(unreadable)?;
        Ok(raised.and_then(|it| it.start_of(Rule::GatewayTags)).is_none_or(|start| created < start))
    }
}
