//! Payment gateways, which authorize, capture, void and refund payments. The leader reads these
//! requests from the outbox, a list in the database of requests without a result.
//!
//! A city has one gateway: [`embedded`] is a function inside the node and needs no key, [`stripe`]
//! calls Stripe or its imitation `fdsandbox`. Every request has an idempotency key that stays the
//! same when it is repeated. A request without a definite answer is repeated, and no result is
//! assumed.

mod city_tag;
mod connect;
mod declines;
mod deletion;
mod embedded;
mod payer;
mod rate_limit;
mod refusals;
mod remote;
mod stripe;

pub use connect::AccountState;
pub use declines::public_word;
pub use deletion::GatewayDeletion;
pub use embedded::EmbeddedGateway;
pub use payer::Payer;
#[cfg(test)]
pub(crate) use remote::RemoteRefund;
pub(crate) use remote::{DisputeStage, DisputesPage, PaymentPage, RemoteDispute, RemoteState};
pub use remote::{Disputed, InboundEvent, RemotePayment};
pub use stripe::{Account, Stripe, TrialOutcome, TrialStep};

use crate::signature::SignatureError;
use anyhow::Context;
use axum::http::HeaderMap;
use domain::ids::AccountId;
use domain::limits::TOKEN_LETTERS;
use domain::money::Money;
use domain::payment::{GatewayAnswer, Payment, Work};
use domain::refund::Refund;
use domain::time::Timestamp;
use serde_json::Value;
use std::sync::Arc;
use std::time::Duration;

/// Timeout of a request to the gateway, including the connection. Afterwards its result is unknown.
const CALL_WITHIN: Duration = Duration::from_secs(10);
/// Start of the reason of a decline that only operators can prevent. The gateway's text follows.
pub const METHOD_REFUSED: &str = "method_refused: ";
/// Timeout for connecting to the gateway.
const CONNECT_WITHIN: Duration = Duration::from_secs(3);
/// Maximum size of a gateway's response in bytes.
const ANSWER_BYTES: usize = 4 << 20;

/// Reason why the gateway gave no definite answer, so that the result of a request is unknown. The
/// request can be repeated with the same idempotency key.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NoAnswer {
    /// The connection failed or broke.
    #[error("the gateway cannot be reached")]
    Unreachable,
    /// The gateway did not answer in time.
    #[error("the gateway did not answer in time")]
    TimedOut,
    /// The gateway has an internal error or limits the rate of requests.
    #[error("the gateway answered with status {0}")]
    Status(u16),
    /// The gateway rejects the configured API key. Somebody must check the configuration.
    #[error("the gateway rejected the key of the desk or of payments.key_file ({0})")]
    KeyRefused(u16, String),
    /// The gateway rejects the request without asking a bank. Either the request is wrong, or the
    /// city's account at the gateway is not set up for it.
    #[error(
        "the gateway rejected the request ({status}, {code}): check your account at the gateway"
    )]
    Refused { status: u16, code: String, text: String },
    /// The response has an unknown format.
    #[error("the gateway's answer cannot be read by this release")]
    Unreadable,
    /// The gateway has not decided yet.
    #[error("the gateway has not decided yet")]
    Undecided,
}

impl NoAnswer {
    /// Label of the error for metrics.
    pub fn label(&self) -> &'static str {
        match self {
            Self::Unreachable => "unreachable",
            Self::TimedOut => "timed_out",
            Self::Status(429) => "busy",
            Self::Status(_) => "broken",
            Self::KeyRefused(..) => "key_refused",
            Self::Refused { .. } => "refused",
            Self::Unreadable => "unreadable",
            Self::Undecided => "undecided",
        }
    }

    /// Whether a retry is useless until somebody corrects the configuration or the account at the
    /// gateway.
    pub fn needs_a_person(&self) -> bool {
        match self {
            Self::KeyRefused(..) | Self::Refused { .. } => true,
            Self::Unreachable
            | Self::TimedOut
            | Self::Status(_)
            | Self::Unreadable
            | Self::Undecided => false,
        }
    }
}

/// Reason why a webhook from the gateway is rejected.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InboundError {
    /// The signature is missing or invalid.
    #[error(transparent)]
    Signature(#[from] SignatureError),
    /// The signature is valid, but the event cannot be parsed.
    #[error("the event cannot be read")]
    Unreadable,
    /// The signature is valid, but the gateway did not answer when the node asked for details of
    /// the event.
    #[error(transparent)]
    NoAnswer(#[from] NoAnswer),
}

/// The payment gateway of this city. Cheap to clone. Its debug output contains no key.
#[derive(Clone, Debug)]
pub enum Gateway {
    Embedded(EmbeddedGateway),
    /// Stripe's client, which calls an `fdsandbox` process.
    Sandbox(Arc<Stripe>),
    Stripe(Arc<Stripe>),
    /// The city takes no cards.
    None,
}

impl Gateway {
    /// Name of the gateway in the configuration and in the route `/v1/gateway/{name}`.
    pub fn name(&self) -> &'static str {
        match self {
            Self::Embedded(_) => "embedded",
            Self::Sandbox(_) => "sandbox",
            Self::Stripe(_) => "stripe",
            Self::None => "none",
        }
    }

    /// Authorizes, captures, voids or refunds a payment at the gateway and returns the result.
    ///
    /// # Errors
    /// If the result is unknown. The request then stays in the outbox and is repeated.
    pub async fn ask(&self, job: &GatewayJob<'_>) -> Result<GatewayAnswer, NoAnswer> {
        let answer = match self {
            Self::Embedded(embedded) => embedded.ask(job).await,
            Self::Sandbox(stripe) | Self::Stripe(stripe) => stripe.ask(job).await,
            // Payments of an earlier gateway wait until it is configured again.
            Self::None => Err(NoAnswer::refused(404, "no_gateway")),
        }?;
        match (job.work, &answer) {
            // Already known. Returning it would end the retries.
            (Work::Confirm { .. }, GatewayAnswer::ActionRequired { .. }) => {
                Err(NoAnswer::Undecided)
            }
            _ => Ok(answer),
        }
    }

    /// Reads what the gateway knows about a payment. Empty if it does not know the payment.
    ///
    /// # Errors
    /// If the gateway does not answer.
    pub async fn look_up(
        &self,
        payment: &Payment,
        gateway_ref: Option<&str>,
    ) -> Result<Vec<RemotePayment>, NoAnswer> {
        match self {
            Self::None | Self::Embedded(_) => Ok(Vec::new()),
            Self::Sandbox(stripe) | Self::Stripe(stripe) => {
                stripe.look_up(payment, gateway_ref).await
            }
        }
    }

    /// Reads one page of the gateway's payments that changed since a moment. Gateways that cannot
    /// filter by change return the payments that were created since then.
    ///
    /// # Errors
    /// If the gateway does not answer.
    pub async fn list(
        &self,
        cursor: Option<&str>,
        since: Timestamp,
    ) -> Result<PaymentPage, NoAnswer> {
        match self {
            Self::None | Self::Embedded(_) => Ok(PaymentPage { sights: Vec::new(), next: None }),
            Self::Sandbox(stripe) | Self::Stripe(stripe) => stripe.list(cursor, since).await,
        }
    }

    /// Reads one page of the gateway's disputes that began since a moment.
    ///
    /// # Errors
    /// If the gateway does not answer.
    pub(crate) async fn disputes(
        &self,
        cursor: Option<&str>,
        since: Timestamp,
    ) -> Result<DisputesPage, NoAnswer> {
        match self {
            Self::None | Self::Embedded(_) => Ok(DisputesPage::default()),
            Self::Sandbox(stripe) | Self::Stripe(stripe) => stripe.disputes(cursor, since).await,
        }
    }

    /// Address of the page on which the customer confirms a payment with their bank. If the address
    /// is secret, it is not stored but read from the gateway. `None` if no confirmation is needed
    /// or the gateway does not answer.
    pub async fn action_url(&self, payment: &Payment) -> Option<String> {
        let kept = payment.action_url.as_deref()?;
        match self {
            Self::None | Self::Embedded(_) => Some(kept.to_owned()),
            Self::Sandbox(stripe) | Self::Stripe(stripe) => stripe.action_url(kept).await,
        }
    }

    /// Minimum amount that the gateway charges to a card.
    pub fn smallest(&self) -> Money {
        match self {
            Self::None | Self::Embedded(_) => Money(1),
            Self::Sandbox(stripe) | Self::Stripe(stripe) => stripe.smallest(),
        }
    }

    /// Deletes a card at the gateway.
    async fn forget_card(&self, token: &str) -> Result<(), NoAnswer> {
        match self {
            Self::None | Self::Embedded(_) => Ok(()),
            Self::Sandbox(stripe) | Self::Stripe(stripe) => stripe.forget_card(token).await,
        }
    }

    /// Deletes a customer and their cards at the gateway.
    async fn forget_person(&self, account_id: AccountId) -> Result<(), NoAnswer> {
        match self {
            Self::None | Self::Embedded(_) => Ok(()),
            Self::Sandbox(stripe) | Self::Stripe(stripe) => stripe.forget_person(account_id).await,
        }
    }

    /// Releases an authorized amount at the gateway for which this city has no payment.
    ///
    /// # Errors
    /// If the gateway does not answer.
    pub async fn let_go(&self, gateway_ref: &str) -> Result<(), NoAnswer> {
        match self {
            Self::None | Self::Embedded(_) => Ok(()),
            Self::Sandbox(stripe) | Self::Stripe(stripe) => stripe.let_go(gateway_ref).await,
        }
    }

    /// Verifies and parses a webhook from the gateway. `None` if the event is of a type that the
    /// city does not need.
    ///
    /// # Errors
    /// If the signature is invalid or the event cannot be read.
    pub async fn inbound(
        &self,
        headers: &HeaderMap,
        body: &[u8],
        now: Timestamp,
    ) -> Result<Option<InboundEvent>, InboundError> {
        match self {
            Self::None | Self::Embedded(_) => Err(SignatureError::Malformed.into()),
            Self::Sandbox(stripe) | Self::Stripe(stripe) => {
                stripe.inbound(headers, body, now).await
            }
        }
    }

    /// True if the gateway allots few reads, and no payment has changed lately.
    pub fn is_quiet(&self) -> bool {
        matches!(self, Self::Stripe(stripe) if stripe.is_quiet())
    }

    /// Whether the gateway stores payments that can be compared with those of this city.
    pub fn can_be_compared(&self) -> bool {
        match self {
            Self::None | Self::Embedded(_) => false,
            Self::Sandbox(_) | Self::Stripe(_) => true,
        }
    }
}

/// Name of a request to the gateway, for metrics and operators.
pub fn work_name(work: &Work) -> &'static str {
    match work {
        Work::Authorize { .. } => "authorize",
        Work::Confirm { .. } => "confirm",
        Work::Capture { .. } => "capture",
        Work::Void { .. } => "void",
        Work::Refund { .. } => "refund",
    }
}

/// A request to the gateway (authorize, confirm, capture, void or refund), with the records that it
/// refers to.
#[derive(Clone, Copy, Debug)]
pub struct GatewayJob<'a> {
    pub payment: &'a Payment,
    pub work: &'a Work,
    /// The refund to make. `None` for requests of other kinds.
    pub refund: Option<&'a Refund>,
    /// Decrypted details of a local method. `None` for cards, and while the node lacks their key.
    pub payer: Option<&'a Payer>,
}

/// Builds the answer for a payment or refund that the gateway or bank has declined for good.
fn declined(reason: &str) -> GatewayAnswer {
    // The log rejects longer reasons, and the work would be retried forever.
    GatewayAnswer::Declined { reason: reason.chars().take(TOKEN_LETTERS).collect() }
}

/// Idempotency key of a request to the gateway. It is the same on every node and at every attempt.
fn call_key(work: &Work) -> String {
    match work {
        Work::Authorize { payment_id } => format!("{payment_id}-authorize"),
        Work::Confirm { payment_id } => format!("{payment_id}-confirm"),
        Work::Capture { payment_id } => format!("{payment_id}-capture"),
        Work::Void { payment_id } => format!("{payment_id}-void"),
        Work::Refund { refund_id, .. } => format!("{refund_id}-refund"),
    }
}

/// Creates an HTTP client that follows no redirects. `within` is the timeout of a request.
///
/// # Errors
/// If the system provides no HTTP client.
pub(crate) fn http_client(within: Duration) -> anyhow::Result<reqwest::Client> {
    crate::tls::install_provider();
    let client = reqwest::Client::builder().connect_timeout(CONNECT_WITHIN.min(within));
    let client = client.timeout(within).redirect(reqwest::redirect::Policy::none());
    client.build().context("the gateway cannot be called: install the package `ca-certificates`")
}

/// An HTTP response with any status.
struct GatewayResponse {
    status: u16,
    headers: HeaderMap,
    /// `None` if the body is not JSON.
    body: Option<Value>,
}

/// Sends a request to the gateway and reads the whole response.
async fn fetch(request: reqwest::RequestBuilder) -> Result<GatewayResponse, NoAnswer> {
    read_response(request.send().await.map_err(|error| no_answer(&error))?).await
}

fn no_answer(error: &reqwest::Error) -> NoAnswer {
    if error.is_timeout() { NoAnswer::TimedOut } else { NoAnswer::Unreachable }
}

async fn read_response(mut response: reqwest::Response) -> Result<GatewayResponse, NoAnswer> {
    let (status, headers) = (response.status().as_u16(), response.headers().clone());
    let mut body = Vec::new();
    while let Some(chunk) = response.chunk().await.map_err(|error| no_answer(&error))? {
        body.extend_from_slice(&chunk);
        if body.len() > ANSWER_BYTES {
            return Err(NoAnswer::Unreadable);
        }
    }
    Ok(GatewayResponse { status, headers, body: serde_json::from_slice(&body).ok() })
}
