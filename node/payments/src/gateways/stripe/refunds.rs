//! Makes refunds. Stripe pays them from the account's available balance. Without enough of it, a
//! refund to a card waits and any other fails. Both stay open here, and a failed one is repeated.

use super::super::city_tag::unreadable;
use super::super::refusals::LACKS_FUNDS;
use super::super::remote::RemoteRefund;
use super::super::{GatewayJob, NoAnswer, declined};
use super::convert::text;
use super::requests::StripeReply;
use super::{Stripe, unknown};
use domain::ids::RefundId;
use domain::mutant::{Mutant, is_planted};
use domain::payment::GatewayAnswer;
use domain::refund::RefundStatus;

/// Stripe's error codes for refunds that can never be made.
const NEVER_BACK: [&str; 3] =
    ["charge_already_refunded", "charge_disputed", "refund_disputed_payment"];

impl Stripe {
    pub(super) async fn refund(&self, job: &GatewayJob<'_>) -> Result<GatewayAnswer, NoAnswer> {
        let Some(wish) = job.refund else { return Err(NoAnswer::Undecided) };
        let Some(intent) = self.known(job).await? else { return unknown(job) };
        let id = text(&intent, "/id").ok_or(NoAnswer::Unreadable)?;
        let no_funds = || Err(NoAnswer::refused(400, LACKS_FUNDS));
        let answer = |refund: RemoteRefund| match refund.done {
            _ if refund.lacks_funds.is_some() => no_funds(),
            Some(false) => Ok(declined("refund_failed")),
            // One that is on its way counts as done. If it fails later, a webhook reports it.
            Some(true) | None => {
                Ok(GatewayAnswer::Done { gateway_ref: id.to_owned(), amount: Some(refund.amount) })
            }
        };
        let mut key = self.tag.key(job)?;
        match self.newest_attempt(id, wish.id).await? {
            _ if is_planted(Mutant::RefundTwice) => {
                key = format!("{key}-{}", node_process::clock::now().0);
            }
            Some(RemoteRefund { done: Some(false), lacks_funds: Some(failed), .. }) => {
                if self.balance().await?[0] < wish.amount {
                    return no_funds();
                }
                // All nodes that see this failure send the same key, so only one attempt follows.
                key = format!("{key}-after-{failed}");
            }
            Some(before) => return answer(before),
            None => {}
        }
        let (amounts, refund_id) = (self.amounts(wish.amount), wish.id.to_string());
        let mut form = vec![
            ("payment_intent", id),
            ("amount", amounts.there.as_str()),
            ("metadata[refund_id]", refund_id.as_str()),
        ];
        form.extend(amounts.exact.as_deref().map(|exact| ("metadata[amount]", exact)));
        match self.api.change("/v1/refunds", &key, &form).await? {
            StripeReply::Yes(body) => {
                answer(self.reading().refund(&body).ok_or(NoAnswer::Unreadable)?)
            }
            StripeReply::Declined(word) => Ok(declined(&word)),
            StripeReply::Refused(refusal) if refusal.code == LACKS_FUNDS => no_funds(),
            // The amount exceeds the rest, since an operator refunded some of it in Stripe's
            // dashboard.
            StripeReply::Refused(refusal)
                if NEVER_BACK.contains(&&*refusal.code) || refusal.is_about("amount") =>
            {
                Ok(declined(&refusal.code))
            }
            StripeReply::Refused(refusal) => Err(refusal.into()),
        }
    }

    /// Returns whether a refund that the city counts as done has failed in its newest attempt.
    pub(super) async fn has_failed_after_all(
        &self,
        intent: &str,
        refund_id: RefundId,
    ) -> Result<bool, NoAnswer> {
        let ours = self.reader.view().refund(refund_id).map_err(unreadable)?;
        Ok(ours.is_some_and(|it| it.status == RefundStatus::Done)
            && self
                .newest_attempt(intent, refund_id)
                .await?
                .is_some_and(|it| it.done == Some(false)))
    }

    async fn newest_attempt(
        &self,
        intent: &str,
        refund_id: RefundId,
    ) -> Result<Option<RemoteRefund>, NoAnswer> {
        Ok(self.refunds(intent).await?.into_iter().find(|it| it.refund_id == Some(refund_id)))
    }
}
