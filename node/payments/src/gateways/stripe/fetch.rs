//! Reads payments, refunds and disputes from Stripe.

use super::super::remote::{
    Disputed, DisputesPage, PaymentPage, RemoteDispute, RemotePayment, RemoteRefund, RemoteState,
};
use super::super::{GatewayJob, NoAnswer};
use super::Stripe;
use super::convert::{furthest, payment_id, text};
use domain::money::Money;
use domain::payment::Payment;
use domain::time::Timestamp;
use serde_json::Value;
use std::collections::BTreeSet;

/// Maximum number of objects on one page of a Stripe list.
const PAGE: &str = "100";
/// Maximum number of pages of Stripe's list that are searched for one payment.
const LOOK_UP_PAGES: usize = 1_000;
/// Time after its creation in which a payment is looked for if its Stripe customer is unknown, in
/// milliseconds. The regular comparison finds an intent that was made later.
const SENT_WITHIN_MS: i64 = 3_600_000;
/// List of payment intents, each with its charge.
const INTENTS: &str = "/v1/payment_intents?expand[]=data.latest_charge";
/// List of disputes, each with its payment intent.
const DISPUTES: &str = "/v1/disputes?expand[]=data.payment_intent";
/// Allowed difference between Stripe's clock and that of this node, in milliseconds.
const CLOCKS_MS: i64 = 60_000;

impl Stripe {
    pub(in super::super) async fn look_up(
        &self,
        payment: &Payment,
        gateway_ref: Option<&str>,
    ) -> Result<Vec<RemotePayment>, NoAnswer> {
        let intents = match gateway_ref {
            Some(id) => self.intent(id).await?.into_iter().collect(),
            None => self.named(payment).await?,
        };
        let mut sights = Vec::new();
        for intent in intents {
            sights.push(self.in_full(&intent).await?);
        }
        Ok(sights)
    }

    pub(in super::super) async fn list(
        &self,
        cursor: Option<&str>,
        since: Timestamp,
    ) -> Result<PaymentPage, NoAnswer> {
        let (intents, next) = self.page(INTENTS, cursor, since).await?;
        let (reading, mut sights) = (self.reading(), Vec::new());
        for intent in &intents {
            let payment_id = self.own_payment(intent)?;
            sights.extend(
                reading.remote_payment(intent).map(|it| RemotePayment { payment_id, ..it }),
            );
        }
        Ok(PaymentPage { sights, next })
    }

    pub(in super::super) async fn disputes(
        &self,
        cursor: Option<&str>,
        since: Timestamp,
    ) -> Result<DisputesPage, NoAnswer> {
        let (listed, next) = self.page(DISPUTES, cursor, since).await?;
        let (reading, mut disputes) = (self.reading(), Vec::new());
        for one in &listed {
            let payment_id = self.own_payment(&one["payment_intent"])?;
            disputes.extend(reading.dispute(one).map(|dispute| Disputed { payment_id, dispute }));
        }
        Ok(DisputesPage { disputes, next })
    }

    /// Reads the payment intent of a payment, by Stripe's id or else by the city's payment id.
    pub(super) async fn known(&self, job: &GatewayJob<'_>) -> Result<Option<Value>, NoAnswer> {
        match &job.payment.gateway_ref {
            Some(id) => self.intent(id).await,
            None => Ok(furthest(self.named(job.payment).await?)),
        }
    }

    pub(super) async fn intent(&self, id: &str) -> Result<Option<Value>, NoAnswer> {
        self.api.get(&format!("/v1/payment_intents/{id}?expand[]=latest_charge")).await
    }

    /// Finds the payment intents of a payment among those of its customer, or else among those of
    /// its time. Reads Stripe's list, because new intents are missing in its search for a while.
    pub(super) async fn named(&self, payment: &Payment) -> Result<Vec<Value>, NoAnswer> {
        let mut customers = self.customers_of(payment.customer_id).await?;
        customers.extend(self.customers.get(&payment.customer_id));
        customers.sort();
        customers.dedup();
        let (mut found, mut is_unsure) = (Vec::new(), customers.is_empty());
        for customer in customers {
            match self.named_among(payment, &format!("customer={customer}")).await {
                // Somebody has deleted the customer in Stripe's dashboard.
                Err(NoAnswer::Refused { .. }) => is_unsure = true,
                listed => found.extend(listed?),
            }
        }
        if !(is_unsure && found.is_empty()) {
            return Ok(found);
        }
        let [from, to] =
            [-CLOCKS_MS, SENT_WITHIN_MS].map(|ms| payment.created_at.plus_ms(ms).0 / 1_000);
        self.named_among(payment, &format!("created[gte]={from}&created[lte]={to}")).await
    }

    async fn named_among(&self, payment: &Payment, filter: &str) -> Result<Vec<Value>, NoAnswer> {
        let (mut found, mut cursor) = (Vec::new(), None);
        let (list, since) = (format!("{INTENTS}&{filter}"), payment.created_at.plus_ms(-CLOCKS_MS));
        for _ in 0..LOOK_UP_PAGES {
            let (intents, next) = self.page(&list, cursor.as_deref(), since).await?;
            for intent in intents {
                if payment_id(&intent) == Some(payment.id) && self.own_payment(&intent)?.is_some() {
                    found.push(intent);
                }
            }
            if next.is_none() {
                return Ok(found);
            }
            cursor = next;
        }
        // More pages exist, so the payment may be on one of them.
        if found.is_empty() { Err(NoAnswer::Undecided) } else { Ok(found) }
    }

    /// Reads one page of objects that were created since a moment, and the cursor of the next page.
    /// Stripe sorts from newest to oldest, so the list ends at the first page that is too old.
    pub(super) async fn page(
        &self,
        list: &str,
        cursor: Option<&str>,
        since: Timestamp,
    ) -> Result<(Vec<Value>, Option<String>), NoAnswer> {
        let mut path = format!("{list}&limit={PAGE}");
        if let Some(cursor) = cursor {
            path.push_str("&starting_after=");
            path.push_str(cursor);
        }
        let Some(page) = self.api.get(&path).await? else { return Ok((Vec::new(), None)) };
        let data = page["data"].as_array().ok_or(NoAnswer::Unreadable)?;
        let created = |object: &Value| object["created"].as_i64().unwrap_or(0) * 1_000;
        let ends = match (data.first(), data.last()) {
            (Some(first), Some(last)) => created(last) < since.0 && created(first) >= created(last),
            _ => true,
        };
        let more = page["has_more"] == true && !ends;
        let next = data.last().filter(|_| more).and_then(|last| text(last, "/id"));
        let next = next.map(str::to_owned);
        let recent = data.iter().filter(|object| created(object) >= since.0);
        Ok((recent.cloned().collect(), next))
    }

    /// Reads the refunds and the dispute of a payment intent and returns everything together.
    async fn in_full(&self, intent: &Value) -> Result<RemotePayment, NoAnswer> {
        let mut sight = self.reading().remote_payment(intent).ok_or(NoAnswer::Unreadable)?;
        if sight.state == RemoteState::Captured {
            sight.refunds = self.refunds(&sight.gateway_ref).await?;
            sight.dispute = self.dispute(intent).await?;
            sight.refunded = self.exactly(sight.refunded, &sight.refunds);
        }
        Ok(sight)
    }

    /// Total refunded amount of a payment. If Stripe had to round the refunds, returns the sum of
    /// the amounts that were requested.
    fn exactly(&self, refunded: Money, refunds: &[RemoteRefund]) -> Money {
        let given = || refunds.iter().filter(|refund| refund.done != Some(false));
        let there = given().map(|refund| self.charging.there(refund.amount)).sum();
        let same = self.charging.here(there) == refunded;
        if same { Money(given().map(|refund| refund.amount.0).sum()) } else { refunded }
    }

    /// Reads the refunds of a payment intent, without failed attempts that were repeated.
    pub(super) async fn refunds(&self, intent: &str) -> Result<Vec<RemoteRefund>, NoAnswer> {
        let path = format!("/v1/refunds?limit={PAGE}&payment_intent={intent}");
        let Some(page) = self.api.get(&path).await? else { return Ok(Vec::new()) };
        let (listed, mut newer) = (page["data"].as_array().into_iter().flatten(), BTreeSet::new());
        let mut refunds = Vec::from_iter(listed.filter_map(|it| self.reading().refund(it)));
        refunds
            .retain(|it| it.refund_id.is_none_or(|id| newer.insert(id)) || it.done != Some(false));
        Ok(refunds)
    }

    async fn dispute(&self, intent: &Value) -> Result<Option<RemoteDispute>, NoAnswer> {
        if intent.pointer("/latest_charge/disputed") != Some(&Value::Bool(true)) {
            return Ok(None);
        }
        let id = text(intent, "/id").unwrap_or_default();
        let page = self.api.get(&format!("/v1/disputes?limit=1&payment_intent={id}")).await?;
        let dispute = page.as_ref().and_then(|page| page.pointer("/data/0"));
        let dispute = dispute.and_then(|dispute| self.reading().dispute(dispute));
        Ok(dispute.and_then(RemoteDispute::about_money))
    }
}
