//! Client for Stripe. Each payment is a payment intent that is first authorized and captured later.
//! Payment intents and refunds carry the city's ids in their metadata.
//!
//! Each change has an `Idempotency-Key` that stays the same when the request is repeated. Stripe
//! deletes these keys after a day, but a request may be repeated later. So the client first reads
//! what never expires: the state of a payment intent and the metadata of refunds.

use super::city_tag::CityTag;
use super::rate_limit::Urgency;
use super::remote::InboundEvent;
use super::{GatewayJob, InboundError, NoAnswer, declined};
use axum::http::HeaderMap;
use cluster_config::ChargeRules;
use domain::Level;
use domain::Rule;
use domain::ids::AccountId;
use domain::money::Money;
use domain::payment::decline::{ALREADY_CAPTURED, AMOUNT_TOO_SMALL, CANCELED, CARD_UNUSABLE};
use domain::payment::{GatewayAnswer, GatewayFact, Payment, Work};
use domain::time::Timestamp;
use methods::Means;
use node_process::clock;
use quick_cache::sync::Cache;
use serde_json::Value;
use std::fmt;
use std::time::{Duration, Instant};
use storage::Reader;

mod connect;
mod convert;
mod customers;
mod events;
mod fetch;
mod keys;
mod methods;
mod ownership;
mod refunds;
mod requests;
mod trial;

pub use trial::{TrialOutcome, TrialStep};

use convert::{StripeConverter, furthest, named_intent, secret_url, text};
use customers::is_name;
use ownership::TAG_PARAMETER;
use requests::{Api, Refusal, StripeReply};

/// Age of a payment in milliseconds from which the client first looks for it at Stripe, before it
/// requests the payment again.
const LOOK_FIRST_AFTER_MS: i64 = 3_600_000;
/// Maximum number of cached customer ids.
const CUSTOMERS: usize = 50_000;
/// Maximum number of cached addresses for confirming a payment.
const CONFIRMING: usize = 10_000;
/// Time for which the address for confirming a payment is cached. Apps ask for it repeatedly while
/// their customer confirms.
const ADDRESS_FOR: Duration = Duration::from_secs(60);
/// Timeout for reading the address for confirming a payment when somebody views an order.
const ADDRESS_WITHIN: Duration = Duration::from_secs(3);
/// Stripe's error code for an object that does not exist or was deleted.
const MISSING: &str = "resource_missing";
/// Stripe's error code for an amount above its maximum for the currency.
const AMOUNT_TOO_LARGE: &str = "amount_too_large";

/// Client for the city's Stripe account.
pub struct Stripe {
    api: Api,
    webhook_secret: Vec<u8>,
    /// Currency code in lower case, as Stripe writes it.
    currency: String,
    country: Option<String>,
    charging: ChargeRules,
    return_url: Option<String>,
    /// Reads the city's records from the database.
    reader: Reader,
    /// Tag of this city's objects at Stripe, once it was read.
    tag: CityTag,
    customers: Cache<AccountId, String>,
    /// Addresses for confirming payments, by the id of the payment intent. They are secret, so they
    /// are only kept in memory.
    addresses: Cache<Box<str>, (Instant, String)>,
}

/// A Stripe account and its settings.
pub struct Account {
    /// Base URL of the API.
    pub url: String,
    /// Secret key for the account's API.
    pub key: String,
    /// Secret that signs its webhooks.
    pub webhook_secret: Vec<u8>,
    /// ISO 4217 code of the currency.
    pub currency: String,
    /// ISO 3166 code of the city's country, for connected accounts.
    pub country: Option<String>,
    /// Stripe's rules for amounts in that currency.
    pub charging: ChargeRules,
    /// Address to which customers return from their bank's page. `None` if their apps confirm
    /// payments with Stripe's own library instead.
    pub return_url: Option<String>,
    /// Maximum number of requests per second. `None` means Stripe's standard limit.
    pub requests_per_s: Option<u32>,
    /// Maximum number of requests per second to one endpoint. `None` means Stripe's standard limit.
    pub endpoint_requests_per_s: Option<u32>,
}

impl fmt::Debug for Account {
    /// Omits the API key and the webhook secret.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Account({})", self.url)
    }
}

impl fmt::Debug for Stripe {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Stripe({})", self.api.url)
    }
}

impl Stripe {
    /// Creates a client for an account.
    ///
    /// # Errors
    /// If the system provides no HTTP client.
    pub fn new(account: Account, reader: Reader) -> anyhow::Result<Self> {
        let Account { url, key, webhook_secret, currency, charging, return_url, .. } = account;
        Ok(Self {
            api: Api::new(&url, key, account.requests_per_s, account.endpoint_requests_per_s)?,
            webhook_secret,
            currency: currency.to_ascii_lowercase(),
            country: account.country,
            charging,
            return_url,
            tag: CityTag::new(reader.clone()),
            reader,
            customers: Cache::new(CUSTOMERS),
            addresses: Cache::new(CONFIRMING),
        })
    }

    pub(super) async fn ask(&self, job: &GatewayJob<'_>) -> Result<GatewayAnswer, NoAnswer> {
        match job.work {
            Work::Authorize { .. } => Urgency::Payment.of(self.authorize(job)).await,
            Work::Confirm { .. } => match self.known(job).await? {
                Some(intent) => self.reading().authorization(&intent),
                None => Err(NoAnswer::Undecided),
            },
            Work::Capture { .. } => self.capture(job).await,
            Work::Void { .. } => self.void(job).await,
            Work::Refund { .. } => self.refund(job).await,
        }
    }

    pub(super) async fn let_go(&self, gateway_ref: &str) -> Result<(), NoAnswer> {
        let path = format!("/v1/payment_intents/{gateway_ref}/cancel");
        let refusal = match self.api.change(&path, &format!("{gateway_ref}-cancel"), &[]).await? {
            StripeReply::Yes(_) => return Ok(()),
            StripeReply::Refused(refusal) => refusal,
            StripeReply::Declined(code) => return Err(NoAnswer::refused(402, &code)),
        };
        let intent = self.intent(gateway_ref).await?.unwrap_or_default();
        match text(&intent, "/status") {
            None | Some("canceled") => Ok(()),
            // Captured in the meantime, or the bank still decides. A later attempt sees the result.
            Some("succeeded" | "processing") => Err(NoAnswer::Undecided),
            Some(_) => Err(refusal.into()),
        }
    }

    pub(super) async fn inbound(
        &self,
        headers: &HeaderMap,
        body: &[u8],
        now: Timestamp,
    ) -> Result<Option<InboundEvent>, InboundError> {
        let signed = headers.get("stripe-signature").and_then(|value| value.to_str().ok());
        crate::signature::verify(&self.webhook_secret, signed, body, now.0 / 1_000)?;
        let told = events::read(body, self.reading())?;
        let Some(events::StripeEvent { event_id, whole_intent, intent, fact, lacks_funds }) = told
        else {
            return Ok(None);
        };
        if let (true, GatewayFact::RefundFailed { refund_id }, Some(id)) =
            (lacks_funds, &fact, &intent)
            && !Urgency::Payment.of(self.has_failed_after_all(id, *refund_id)).await?
        {
            return Ok(None);
        }
        // Only the intent says to which city and payment a refund or dispute belongs.
        let whole = match (whole_intent, &intent) {
            (None, Some(id)) => Urgency::Payment.of(self.intent(id)).await?,
            (whole, _) => whole,
        };
        let payment_id = self.own_payment(&whole.unwrap_or_default())?;
        Ok(Some(InboundEvent { event_id, payment_id, gateway_ref: intent, fact }))
    }

    /// Address at which the customer confirms a payment. `kept` is the stored address, or only the
    /// id of the payment intent, for which the address is read from Stripe.
    pub(super) async fn action_url(&self, kept: &str) -> Option<String> {
        let Some(id) = named_intent(kept) else { return Some(kept.to_owned()) };
        let known = self.addresses.get(id).filter(|(since, _)| since.elapsed() < ADDRESS_FOR);
        if let Some((_, url)) = known {
            return Some(url);
        }
        let asked = tokio::time::timeout(ADDRESS_WITHIN, Urgency::Page.of(self.intent(id))).await;
        let intent = match asked.unwrap_or(Err(NoAnswer::TimedOut)) {
            Ok(intent) => intent?,
            Err(silence) => {
                tracing::info!(%silence,
                    "the link to confirm a payment could not be loaded from the gateway");
                return None;
            }
        };
        let url = secret_url(&intent).filter(|_| intent["status"] == "requires_action")?;
        self.addresses.insert(id.into(), (Instant::now(), url.clone()));
        Some(url)
    }

    pub(super) fn is_quiet(&self) -> bool {
        self.api.is_quiet()
    }

    pub(super) fn smallest(&self) -> Money {
        self.charging.smallest()
    }

    fn reading(&self) -> StripeConverter {
        // If the state cannot be read, use the format that every release supports.
        let level = Level::of(&self.reader.view()).unwrap_or(Level::ONE);
        StripeConverter {
            charging: self.charging,
            names_only: level.has(Rule::NoSecretInStoredActions),
        }
    }

    async fn authorize(&self, job: &GatewayJob<'_>) -> Result<GatewayAnswer, NoAnswer> {
        let payment = job.payment;
        let Some(means) = Means::of(job) else { return Err(NoAnswer::Undecided) };
        if payment.amount < self.smallest() {
            return Ok(declined(AMOUNT_TOO_SMALL));
        }
        if payment.method.token().is_some_and(|token| !is_name(token)) {
            return Ok(declined(CARD_UNUSABLE));
        }
        let (work, tag) = (self.tag.key(job)?, self.tag.at(payment.created_index)?);
        let customer = self.customer(payment.customer_id, tag).await?;
        // Idempotency keys expire after a day, so an old payment may exist already. The same is
        // true after an error.
        let age_ms = clock::now().ms_since(payment.created_at);
        if age_ms > LOOK_FIRST_AFTER_MS || self.api.was_tried(&work) {
            let mut before = self.named(payment).await?;
            // The request failed before a bank was asked, and such an intent never continues.
            before.retain(|intent| intent["status"] != "requires_confirmation");
            if let Some(intent) = furthest(before) {
                return self.reading().authorization(&intent);
            }
        }
        let amounts = self.amounts(payment.amount);
        let (payment_id, order_id) = (payment.id.to_string(), payment.order_id.to_string());
        let mut form = self.intent_form(&amounts.there, &customer, &means);
        form.extend([
            ("metadata[payment_id]", payment_id.as_str()),
            ("metadata[order_id]", order_id.as_str()),
        ]);
        form.extend(tag.map(|tag| (TAG_PARAMETER, tag)));

        form.extend(amounts.exact.as_deref().map(|exact| ("metadata[amount]", exact)));
        match self.api.change("/v1/payment_intents", &work, &form).await? {
            StripeReply::Yes(intent) => match intent["status"].as_str() {
                // The idempotency key repeats the first answer, so the present state is read from
                // the intent.
                Some("processing" | "requires_action") => {
                    let id = text(&intent, "/id").ok_or(NoAnswer::Unreadable)?;
                    let now = self.intent(id).await?.ok_or(NoAnswer::Undecided)?;
                    self.reading().authorization(&now)
                }
                _ => self.reading().authorization(&intent),
            },
            StripeReply::Declined(word) => Ok(declined(&word)),
            StripeReply::Refused(refusal) => self.unpaid(payment, refusal).await,
        }
    }

    /// Converts Stripe's rejection of a payment. Only an unusable card or an impossible amount
    /// declines the payment. Other errors can be corrected, so the payment is tried again.
    async fn unpaid(&self, payment: &Payment, refusal: Refusal) -> Result<GatewayAnswer, NoAnswer> {
        let customer_id = payment.customer_id;
        if [AMOUNT_TOO_SMALL, AMOUNT_TOO_LARGE].contains(&&*refusal.code) {
            return Ok(declined(&refusal.code));
        }
        if refusal.is_about("customer") && refusal.code == MISSING {
            self.customer_is_gone(customer_id, self.tag.at(payment.created_index)?);
            // The next attempt creates a new customer, so operators have nothing to fix.
            return Err(NoAnswer::Undecided);
        }
        let Some(token) = payment.method.token() else {
            if refusal.code == requests::OTHER_REQUEST {
                return Err(refusal.into());
            }
            // A customer must not wait for an operator while other ways to pay may work.
            let start = if refusal.is_about_the_payer() { "" } else { super::METHOD_REFUSED };
            return Ok(declined(&format!("{start}{}", refusal.explanation())));
        };
        if !refusal.is_about_the_card() {
            return Err(refusal.into());
        }
        match self.owner_pays(customer_id, token).await? {
            // The next attempt uses the customer that owns the card.
            true => Err(NoAnswer::Undecided),
            false => Ok(declined(CARD_UNUSABLE)),
        }
    }

    async fn capture(&self, job: &GatewayJob<'_>) -> Result<GatewayAnswer, NoAnswer> {
        let Some(intent) = self.known(job).await? else { return unknown(job) };
        let id = text(&intent, "/id").ok_or(NoAnswer::Unreadable)?;
        if let Some(answer) = self.settled(job, id, &intent) {
            return Ok(answer);
        }
        let (key, payment, mut amount) = (self.tag.key(job)?, job.payment, job.payment.to_capture);
        let mut reply = self.take(id, &key, amount).await?;
        // Some methods, such as MobilePay, capture all or nothing. The city then refunds the rest.
        if matches!(&reply, StripeReply::Refused(it) if it.code != requests::OTHER_REQUEST)
            && payment.method.local().is_some()
            && amount < payment.amount
        {
            amount = payment.amount;
            reply = self.take(id, &format!("{key}-all"), amount).await?;
        }
        match reply {
            StripeReply::Yes(_) => {
                Ok(GatewayAnswer::Done { gateway_ref: id.to_owned(), amount: Some(amount) })
            }
            StripeReply::Declined(word) => Ok(declined(&word)),
            StripeReply::Refused(refusal) => {
                // Another request may have captured or cancelled it in the meantime.
                let now = self.intent(id).await?;
                let answer = now.as_ref().and_then(|now| self.settled(job, id, now));
                answer.ok_or_else(|| refusal.into())
            }
        }
    }

    async fn take(&self, id: &str, key: &str, amount: Money) -> Result<StripeReply, NoAnswer> {
        let amounts = self.amounts(amount);
        let mut form = vec![("amount_to_capture", amounts.there.as_str())];
        form.extend(amounts.exact.as_deref().map(|exact| ("metadata[captured]", exact)));
        self.api.change(&format!("/v1/payment_intents/{id}/capture"), key, &form).await
    }

    /// Result of a capture if the payment intent is already captured or cancelled. `None` if it can
    /// still be captured.
    fn settled(&self, job: &GatewayJob<'_>, id: &str, intent: &Value) -> Option<GatewayAnswer> {
        match intent["status"].as_str()? {
            "succeeded" => {
                let amount = self.reading().captured(intent).unwrap_or(job.payment.to_capture);
                Some(GatewayAnswer::Done { gateway_ref: id.to_owned(), amount: Some(amount) })
            }
            "canceled" | "requires_payment_method" => Some(declined(CANCELED)),
            _ => None,
        }
    }

    async fn void(&self, job: &GatewayJob<'_>) -> Result<GatewayAnswer, NoAnswer> {
        let payment = job.payment;
        let intents = match &payment.gateway_ref {
            Some(id) => self.intent(id).await?.into_iter().collect(),
            None => self.named(payment).await?,
        };
        let mut gateway_ref = String::new();
        for intent in intents {
            let id = text(&intent, "/id").ok_or(NoAnswer::Unreadable)?.to_owned();
            match intent["status"].as_str() {
                Some("succeeded") => return Ok(declined(ALREADY_CAPTURED)),
                Some("canceled") => {}
                _ => self.let_go(&id).await?,
            }
            gateway_ref = id;
        }
        Ok(GatewayAnswer::Done { gateway_ref, amount: None })
    }

    fn amounts(&self, amount: Money) -> Amounts {
        let there = self.charging.there(amount);
        let exact = self.charging.here(there) == amount;
        Amounts { there: there.to_string(), exact: (!exact).then(|| amount.0.to_string()) }
    }
}

/// An amount of money in the form in which Stripe gets it.
struct Amounts {
    /// Amount in the smallest unit that Stripe uses for the currency.
    there: String,
    /// The unrounded amount in the city's unit. `None` if it needed no rounding for Stripe.
    exact: Option<String>,
}

/// Result for a payment that Stripe does not know. If the city has stored an id from Stripe, the
/// configured key may belong to another Stripe account, so the payment is not declined. Without
/// such an id there is nothing to capture or refund.
fn unknown(job: &GatewayJob<'_>) -> Result<GatewayAnswer, NoAnswer> {
    match &job.payment.gateway_ref {
        Some(_) => Err(NoAnswer::refused(404, "unknown_intent")),
        None => Ok(declined("unknown_intent")),
    }
}
