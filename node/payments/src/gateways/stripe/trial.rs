//! Plays a payment and a payout with a test key, to find what the account at Stripe lacks.
//!
//! The objects name no payment of the city, so its books and comparisons ignore them.

use super::super::{AccountState, NoAnswer};
use super::Stripe;
use super::connect::{field_of, state_of};
use super::convert::text;
use super::methods::Means;
use super::ownership::TAG_POINTER;
use serde_json::Value;
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout_at};

/// Time for all steps, which stays below the time limit of the request.
const WITHIN: Duration = Duration::from_secs(28);
/// Number of seconds in which Stripe must have delivered an event.
const WEBHOOK_SECONDS: u32 = 8;
/// Stripe's test card whose money is available at once.
const CARD: &str = "pm_card_bypassPending";
/// Name in place of a restaurant's id.
const OWNER: &str = "trial";
/// Events without which payments are slow or disputes late.
const EVENTS: [&str; 9] = [
    "payment_intent.amount_capturable_updated",
    "payment_intent.succeeded",
    "payment_intent.payment_failed",
    "payment_intent.canceled",
    "refund.updated",
    "refund.failed",
    "charge.dispute.funds_withdrawn",
    "charge.dispute.funds_reinstated",
    "charge.dispute.closed",
];

/// Name and result of a step.
pub type TrialStep = (&'static str, TrialOutcome);

/// Result of a step.
#[derive(Clone, Debug)]
pub enum TrialOutcome {
    /// Contains Stripe's id of the object.
    Passed(String),
    /// Contains the reason.
    Failed(String),
    /// A step that this one needs has failed.
    Skipped,
    /// A person must first enter test data on this page of Stripe.
    Waits(String),
}

impl From<NoAnswer> for TrialOutcome {
    fn from(error: NoAnswer) -> Self {
        Self::Failed(error.explained())
    }
}

/// Id of a step's object, or its other outcome.
type StepResult = Result<String, TrialOutcome>;

async fn step(until: Instant, work: impl Future<Output = StepResult>) -> StepResult {
    timeout_at(until, work).await.map_err(|_| NoAnswer::TimedOut)?
}

fn needed(earlier: &StepResult) -> Result<&str, TrialOutcome> {
    earlier.as_deref().map_err(|_| TrialOutcome::Skipped)
}

fn expect(object: &Value, status: &str) -> StepResult {
    if object["status"] == status {
        return Ok(field_of(object, "/id")?);
    }
    Err(TrialOutcome::Failed(format!("Stripe's status is {}, and not {status}", object["status"])))
}

impl Stripe {
    /// Runs all steps. `is_own` recognises the address of this city's webhook, and `desk` is the
    /// page to come back to. `None` unless the key is a test key: nothing is sent then.
    pub async fn trial(
        &self,
        is_own: &(dyn Fn(&str) -> bool + Sync),
        desk: &str,
    ) -> Option<[TrialStep; 6]> {
        if self.api.key.split('_').nth(1) != Some("test") {
            return None;
        }
        let until = Instant::now() + WITHIN;
        let hold = step(until, Box::pin(self.try_hold())).await;
        let capture = step(until, Box::pin(self.try_capture(&hold))).await;
        let refund = step(until, Box::pin(self.try_refund(&capture))).await;
        let account = step(until, Box::pin(self.trial_account())).await;
        let transfer = step(until, Box::pin(self.try_transfer(&capture, &account, desk))).await;
        let webhook = step(until, Box::pin(self.try_webhook(&capture, is_own))).await;
        let all = [
            ("hold", hold),
            ("capture", capture),
            ("refund", refund),
            ("webhook", webhook),
            ("account", account),
            ("transfer", transfer),
        ];
        Some(
            all.map(|(name, result)| {
                (name, result.map_or_else(|other| other, TrialOutcome::Passed))
            }),
        )
    }

    async fn try_hold(&self) -> StepResult {
        let customer = field_of(
            &self.api.once("/v1/customers", &[("metadata[account_id]", OWNER)]).await?,
            "/id",
        )?;
        let amount = self.sample_amount(20);
        let form =
            self.intent_form(&amount, &customer, &Means::Card { token: CARD, is_kept: true });
        expect(&self.api.once("/v1/payment_intents", &form).await?, "requires_capture")
    }

    async fn try_capture(&self, hold: &StepResult) -> StepResult {
        let path = format!("/v1/payment_intents/{}/capture", needed(hold)?);
        expect(
            &self.api.once(&path, &[("amount_to_capture", &self.sample_amount(16))]).await?,
            "succeeded",
        )
    }

    async fn try_refund(&self, capture: &StepResult) -> StepResult {
        let form = [("payment_intent", needed(capture)?), ("amount", &self.sample_amount(2))];
        expect(&self.api.once("/v1/refunds", &form).await?, "succeeded")
    }

    /// Finds the account of an earlier trial, or creates one as for a restaurant.
    async fn trial_account(&self) -> StepResult {
        let (tag, all) = (self.tag.text()?, self.accounts().await?);
        let own = all.iter().filter(|it| {
            text(it, TAG_POINTER) == Some(tag) && it["metadata"]["restaurant_id"] == OWNER
        });
        Ok(match own.max_by_key(|it| state_of(it) == AccountState::Ready) {
            Some(known) => field_of(known, "/id")?,
            None => self.new_account(OWNER, "").await?,
        })
    }

    async fn try_transfer(
        &self,
        capture: &StepResult,
        account: &StepResult,
        desk: &str,
    ) -> StepResult {
        let (account, _) = (needed(account)?, needed(capture)?);
        if self.account_state(account).await? != AccountState::Ready {
            return Err(TrialOutcome::Waits(self.onboarding_link(account, desk, desk).await?));
        }
        self.balance().await?;
        let form = [
            ("destination", account),
            ("amount", &self.sample_amount(4)),
            ("currency", &self.currency),
            ("transfer_group", OWNER),
        ];
        Ok(field_of(&self.api.once("/v1/transfers", &form).await?, "/id")?)
    }

    /// Any node may get the event, so Stripe is asked. A node accepts it only with a right
    /// signature.
    async fn try_webhook(
        &self,
        capture: &StepResult,
        is_own: &(dyn Fn(&str) -> bool + Sync),
    ) -> StepResult {
        let all = self.api.get("/v1/webhook_endpoints?limit=100").await?.unwrap_or_default();
        let mut all = all["data"].as_array().into_iter().flatten();
        let Some(own) =
            all.find(|it| it["status"] == "enabled" && text(it, "/url").is_some_and(is_own))
        else {
            let why = "no webhook leads to /v1/gateway/stripe of this city: add one at Stripe";
            return Err(TrialOutcome::Failed(why.to_owned()));
        };
        let has = |name: &str| {
            own["enabled_events"].as_array().into_iter().flatten().any(|it| it == name || it == "*")
        };
        let lacks: Vec<_> = EVENTS.into_iter().filter(|it| !has(it)).collect();
        if !lacks.is_empty() {
            return Err(TrialOutcome::Failed(format!(
                "add these events to the webhook: {}",
                lacks.join(", ")
            )));
        }
        let intent = needed(capture)?;
        for _ in 0..WEBHOOK_SECONDS {
            let events = self
                .api
                .get("/v1/events?limit=20&type=payment_intent.succeeded")
                .await?
                .unwrap_or_default();
            let mut events = events["data"].as_array().into_iter().flatten();
            if let Some(event) = events
                .find(|it| it["data"]["object"]["id"] == intent && it["pending_webhooks"] == 0)
            {
                return Ok(field_of(event, "/id")?);
            }
            sleep(Duration::from_secs(1)).await;
        }
        Err(TrialOutcome::Failed(format!(
            "a webhook of the account has not accepted the event. Check the signing secret, and \
             the deliveries to {} in Stripe's dashboard",
            own["url"]
        )))
    }
}
