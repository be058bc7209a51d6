//! Client for `fdsandbox`, a payment gateway for tests in a process of its own.

use super::city_tag::{CityTag, tagged};
use super::connect::{TransferAttempt, TransferFilter};
use super::remote::{
    DisputeStage, InboundEvent, PaymentPage, RemoteDispute, RemotePayment, RemoteRefund,
    RemoteState,
};
use super::{CALL_WITHIN, GatewayJob, InboundError, NoAnswer, call, declined, http_client};
use crate::sandbox::wire::Redirect;
use crate::sandbox::wire::*;
use crate::signature;
use axum::http::HeaderMap;
use domain::ids::{PaymentId, PayoutId};
use domain::money::Money;
use domain::mutant::{Mutant, is_planted};
use domain::payment::decline::ALREADY_CAPTURED;
use domain::payment::{GatewayAnswer, GatewayFact, Work};
use domain::payout::TransferAnswer;
use domain::time::Timestamp;
use reqwest::RequestBuilder;
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::fmt;
use storage::Reader;

/// Client for an `fdsandbox` process.
pub struct SandboxClient {
    http: reqwest::Client,
    url: String,
    key: Option<String>,
    webhook_secret: Vec<u8>,
    currency: String,
    tag: CityTag,
}

impl fmt::Debug for SandboxClient {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "SandboxClient({})", self.url)
    }
}

impl SandboxClient {
    /// Creates a client for the sandbox at this address.
    ///
    /// # Errors
    /// If the system provides no HTTP client.
    pub fn new(
        url: &str,
        key: Option<String>,
        webhook_secret: Vec<u8>,
        currency: String,
        reader: Reader,
    ) -> anyhow::Result<Self> {
        let url = url.trim_end_matches('/').to_owned();
        let tag = CityTag::new(reader);
        Ok(Self { http: http_client(CALL_WITHIN)?, url, key, webhook_secret, currency, tag })
    }

    pub(super) async fn ask(&self, job: &GatewayJob<'_>) -> Result<GatewayAnswer, NoAnswer> {
        match job.work {
            Work::Authorize { .. } => self.authorize(job).await,
            Work::Confirm { .. } => match self.known(job).await? {
                Some(charge) => authorization(charge),
                None => Err(NoAnswer::Undecided),
            },
            Work::Capture { .. } => self.capture(job).await,
            Work::Void { payment_id } => self.void(*payment_id).await,
            Work::Refund { .. } => self.refund(job).await,
        }
    }

    pub(super) async fn look_up(
        &self,
        payment_id: PaymentId,
    ) -> Result<Vec<RemotePayment>, NoAnswer> {
        let charges = self.referred(payment_id).await?;
        Ok(charges.into_iter().map(sight).collect())
    }

    pub(super) async fn list(
        &self,
        cursor: Option<&str>,
        since: Timestamp,
    ) -> Result<PaymentPage, NoAnswer> {
        let asked = self.request(self.http.get(self.at("/v1/charges")));
        let after = cursor.unwrap_or("0");
        let page: Charges =
            got(asked.query(&[("after", after), ("since_ms", &since.0.to_string())])).await?;
        let next = page.data.last().filter(|_| page.has_more);
        let next = next.map(|charge| charge.changed.to_string());
        Ok(PaymentPage { sights: self.own(page.data)?.into_iter().map(sight).collect(), next })
    }

    pub(super) async fn let_go(&self, gateway_ref: &str) -> Result<(), NoAnswer> {
        let path = format!("/v1/charges/{gateway_ref}/void");
        match call(self.post(&path, &format!("{gateway_ref}-void"))).await? {
            // The charge is missing or already closed, so nothing is left to void.
            (200 | 404 | 409, _) => Ok(()),
            (status, _) => Err(NoAnswer::Status(status)),
        }
    }

    pub(super) async fn transfers(
        &self,
        filter: TransferFilter<'_>,
    ) -> Result<Vec<PayoutId>, NoAnswer> {
        let query = match filter {
            TransferFilter::Payout(_) if is_planted(Mutant::TransferTwice) => return Ok(Vec::new()),
            TransferFilter::Payout(id) => ("reference", id.to_string()),
            TransferFilter::Destination(account) => ("destination", account.to_owned()),
        };
        let asked = self.request(self.http.get(self.at("/v1/transfers"))).query(&[query]);
        let (found, tag): (Vec<Transfer>, _) = (got(asked).await?, self.tag.text()?);
        let own = found.iter().filter(|transfer| transfer.mark == tag);
        Ok(own.filter_map(|transfer| transfer.reference.parse().ok()).collect())
    }

    pub(super) async fn transfer(
        &self,
        attempt: TransferAttempt<'_>,
    ) -> Result<TransferAnswer, NoAnswer> {
        let tag = self.tag.text()?;
        let mut key = tagged(Some(tag), attempt.key());
        if is_planted(Mutant::TransferTwice) {
            key = format!("{key}-{}", node_process::clock::now().0);
        }
        let wish = Transfer {
            reference: attempt.payout_id.to_string(),
            destination: attempt.destination.to_owned(),
            amount: attempt.amount.0,
            mark: tag.to_owned(),
        };
        match call(self.post("/v1/transfers", &key).json(&wish)).await? {
            (201, _) => Ok(TransferAnswer::Made),
            (status, _) => Err(NoAnswer::Status(status)),
        }
    }

    pub(super) fn inbound(
        &self,
        headers: &HeaderMap,
        body: &[u8],
        now: Timestamp,
    ) -> Result<Option<InboundEvent>, InboundError> {
        let signed = headers.get(SIGNATURE_HEADER).and_then(|value| value.to_str().ok());
        signature::verify(&self.webhook_secret, signed, body, now.0 / 1_000)?;
        let event: Event = serde_json::from_slice(body).map_err(|_| InboundError::Unreadable)?;
        let is_own = may_belong(&event.charge, self.tag.text()?);
        let payment_id = event.charge.reference.parse().ok().filter(|_| is_own);
        let (event_id, gateway_ref) = (event.id.clone(), Some(event.charge.id.clone()));
        Ok(fact(event).map(|fact| InboundEvent { event_id, payment_id, gateway_ref, fact }))
    }

    async fn authorize(&self, job: &GatewayJob<'_>) -> Result<GatewayAnswer, NoAnswer> {
        let local = job.payment.method.local().zip(job.payer);
        let Some(token) = job.payment.method.token().or(local.map(|(it, _)| it.kind.as_str()))
        else {
            return Err(NoAnswer::Undecided);
        };
        let wish = Authorize {
            reference: job.payment.id.to_string(),
            token: token.to_owned(),
            amount: job.payment.amount.0,
            currency: self.currency.clone(),
            mark: None,
            redirect: local.map(|(it, payer)| Redirect {
                at_once: it.at_once,
                return_url: payer.return_url.clone(),
            }),
        };
        let request = self.post("/v1/charges", &self.tag.key(job)?).json(&wish);
        let (status, body) = call(request.header(MARK_HEADER, self.tag.text()?)).await?;
        match status {
            201 => {}
            409 => return Err(NoAnswer::Status(409)),
            _ => return Ok(declined(&why(&body))),
        }
        let charge: Charge = read(body)?;
        match charge.state {
            // The idempotency key repeats the first answer, so the present state is read from the
            // charge.
            ChargeState::Pending | ChargeState::ActionRequired => {
                authorization(self.charge(&charge.id).await?)
            }
            ChargeState::Declined
            | ChargeState::Authorized
            | ChargeState::Captured
            | ChargeState::Voided => authorization(charge),
        }
    }

    async fn capture(&self, job: &GatewayJob<'_>) -> Result<GatewayAnswer, NoAnswer> {
        let Some(charge) = self.known(job).await? else { return Ok(declined("unknown_charge")) };
        let wish = Capture { amount: job.payment.to_capture.0 };
        let path = format!("/v1/charges/{}/capture", charge.id);
        match call(self.post(&path, &self.tag.key(job)?).json(&wish)).await? {
            (200, body) => {
                let Charge { id, captured, .. } = read(body)?;
                Ok(GatewayAnswer::Done { gateway_ref: id, amount: Some(Money(captured)) })
            }
            (402, body) => Ok(declined(&why(&body))),
            (status, body) => {
                // An operator may have captured it with another key.
                let charge = self.charge(&charge.id).await?;
                match charge.state {
                    ChargeState::Captured => {
                        let amount = Some(Money(charge.captured));
                        Ok(GatewayAnswer::Done { gateway_ref: charge.id, amount })
                    }
                    ChargeState::Declined | ChargeState::Voided => Ok(declined(&why(&body))),
                    ChargeState::Pending
                    | ChargeState::ActionRequired
                    | ChargeState::Authorized => Err(NoAnswer::Status(status)),
                }
            }
        }
    }

    /// Voids all charges of a payment at the sandbox. They are found by the payment's id, because
    /// the answer to an authorization may have been lost.
    async fn void(&self, payment_id: PaymentId) -> Result<GatewayAnswer, NoAnswer> {
        let mut gateway_ref = String::new();
        for charge in self.referred(payment_id).await? {
            match charge.state {
                ChargeState::Captured => return Ok(declined(ALREADY_CAPTURED)),
                ChargeState::Pending | ChargeState::ActionRequired | ChargeState::Authorized => {
                    self.let_go(&charge.id).await?;
                    // A capture may have come first.
                    if self.charge(&charge.id).await?.state != ChargeState::Voided {
                        return Err(NoAnswer::Undecided);
                    }
                }
                ChargeState::Declined | ChargeState::Voided => {}
            }
            gateway_ref = charge.id;
        }
        Ok(GatewayAnswer::Done { gateway_ref, amount: None })
    }

    async fn refund(&self, job: &GatewayJob<'_>) -> Result<GatewayAnswer, NoAnswer> {
        let Some(refund) = job.refund else { return Err(NoAnswer::Undecided) };
        let Some(charge) = self.known(job).await? else { return Ok(declined("unknown_charge")) };
        let reference = refund.id.to_string();
        let done = |charge: &Charge| {
            let same = |known: &&Refund| known.reference == reference;
            charge.refunds.iter().find(same).map(|known| match known.done {
                true => GatewayAnswer::Done {
                    gateway_ref: charge.id.clone(),
                    amount: Some(Money(known.amount)),
                },
                false => declined("card_closed"),
            })
        };
        // Idempotency keys expire, but the refund's reference stays. So a refund that is already
        // recorded is not repeated.
        let mut key = self.tag.key(job)?;
        if is_planted(Mutant::RefundTwice) {
            key = format!("{key}-{}", node_process::clock::now().0);
        } else if let Some(before) = done(&charge) {
            return Ok(before);
        }
        let wish = MakeRefund { reference: reference.clone(), amount: refund.amount.0 };
        let path = format!("/v1/charges/{}/refunds", charge.id);
        match call(self.post(&path, &key).json(&wish)).await? {
            (200, body) => done(&read(body)?).ok_or(NoAnswer::Unreadable),
            (409, _) => Err(NoAnswer::Status(409)),
            (_, body) => Ok(declined(&why(&body))),
        }
    }

    /// Finds the charge of a payment at the sandbox, by the sandbox's id or else by the payment's
    /// id.
    async fn known(&self, job: &GatewayJob<'_>) -> Result<Option<Charge>, NoAnswer> {
        match &job.payment.gateway_ref {
            Some(id) => self.charge(id).await.map(Some),
            None => Ok(self.referred(job.payment.id).await?.pop()),
        }
    }

    async fn charge(&self, id: &str) -> Result<Charge, NoAnswer> {
        got(self.request(self.http.get(self.at(&format!("/v1/charges/{id}"))))).await
    }

    async fn referred(&self, payment_id: PaymentId) -> Result<Vec<Charge>, NoAnswer> {
        let asked = self.request(self.http.get(self.at("/v1/charges")));
        let found: Charges = got(asked.query(&[("reference", payment_id.to_string())])).await?;
        self.own(found.data)
    }

    /// Removes the charges of other cities.
    fn own(&self, mut charges: Vec<Charge>) -> Result<Vec<Charge>, NoAnswer> {
        let tag = self.tag.text()?;
        charges.retain(|charge| may_belong(charge, tag));
        Ok(charges)
    }

    fn at(&self, path: &str) -> String {
        format!("{}{path}", self.url)
    }

    fn post(&self, path: &str, key: &str) -> RequestBuilder {
        self.request(self.http.post(self.at(path)).header("idempotency-key", key))
    }

    fn request(&self, request: RequestBuilder) -> RequestBuilder {
        match &self.key {
            Some(key) => request.bearer_auth(key),
            None => request,
        }
    }
}

/// True unless the charge has the tag of another city. Older releases set no tag.
fn may_belong(charge: &Charge, tag: &str) -> bool {
    charge.mark.as_deref().is_none_or(|mark| mark == tag)
}

async fn got<T: DeserializeOwned>(request: RequestBuilder) -> Result<T, NoAnswer> {
    match call(request).await? {
        (200, body) => read(body),
        (status, _) => Err(NoAnswer::Status(status)),
    }
}

fn read<T: DeserializeOwned>(body: Value) -> Result<T, NoAnswer> {
    serde_json::from_value(body).map_err(|_| NoAnswer::Unreadable)
}

fn why(body: &Value) -> String {
    body["error"].as_str().unwrap_or("refused").to_owned()
}

/// Converts the state of a charge to the result of an authorization.
fn authorization(charge: Charge) -> Result<GatewayAnswer, NoAnswer> {
    Ok(match charge.state {
        ChargeState::Pending => return Err(NoAnswer::Undecided),
        ChargeState::ActionRequired => {
            let url = charge.url.ok_or(NoAnswer::Unreadable)?;
            GatewayAnswer::ActionRequired { gateway_ref: charge.id, url }
        }
        ChargeState::Declined => declined(charge.reason.as_deref().unwrap_or("declined")),
        ChargeState::Voided => declined("voided"),
        ChargeState::Authorized | ChargeState::Captured => {
            GatewayAnswer::Done { gateway_ref: charge.id, amount: Some(Money(charge.amount)) }
        }
    })
}

fn fact(event: Event) -> Option<GatewayFact> {
    let Event { kind, refund, charge, .. } = event;
    let refund_id = || refund.as_ref()?.parse().ok();
    let gateway_ref = charge.id;
    Some(match kind {
        EventKind::Authorized => {
            GatewayFact::Authorized { gateway_ref, amount: Money(charge.amount) }
        }
        EventKind::ActionRequired => GatewayFact::ActionRequired { gateway_ref, url: charge.url? },
        EventKind::Declined => GatewayFact::Declined { reason: charge.reason.unwrap_or_default() },
        EventKind::Captured => GatewayFact::Captured { amount: Money(charge.captured) },
        EventKind::Voided => GatewayFact::Voided,
        EventKind::Refunded => GatewayFact::Refunded { refund_id: refund_id()? },
        EventKind::RefundFailed => GatewayFact::RefundFailed { refund_id: refund_id()? },
        EventKind::DisputeOpened => {
            let Dispute { id, amount, .. } = charge.dispute?;
            GatewayFact::DisputeOpened { dispute_id: id, amount: Money(amount) }
        }
        EventKind::DisputeClosed => {
            let Dispute { id, won, .. } = charge.dispute?;
            GatewayFact::DisputeClosed { dispute_id: id, won: won? }
        }
    })
}

fn sight(charge: Charge) -> RemotePayment {
    let state = match charge.state {
        ChargeState::Pending => RemoteState::Pending,
        ChargeState::ActionRequired => {
            RemoteState::ActionRequired { url: charge.url.unwrap_or_default() }
        }
        ChargeState::Declined => {
            RemoteState::Declined { reason: charge.reason.unwrap_or_default() }
        }
        ChargeState::Authorized => RemoteState::Authorized,
        ChargeState::Captured => RemoteState::Captured,
        ChargeState::Voided => RemoteState::Voided,
    };
    let refund = |refund: Refund| RemoteRefund {
        refund_id: refund.reference.parse().ok(),
        amount: Money(refund.amount),
        done: Some(refund.done),
    };
    let refunds: Vec<_> = charge.refunds.into_iter().map(refund).collect();
    let done = refunds.iter().filter(|refund| refund.done == Some(true));
    RemotePayment {
        gateway_ref: charge.id,
        payment_id: charge.reference.parse().ok(),
        amount: Money(charge.amount),
        state,
        at_once: charge.redirect.is_some_and(|it| it.at_once),
        captured: Money(charge.captured),
        refunded: Money(done.map(|refund| refund.amount.0).sum()),
        refunds,
        dispute: charge.dispute.map(|dispute| RemoteDispute {
            dispute_id: dispute.id,
            amount: Money(dispute.amount),
            stage: match dispute.won {
                None => DisputeStage::Taken,
                Some(true) => DisputeStage::GivenBack,
                Some(false) => DisputeStage::Lost,
            },
        }),
        created_at: Timestamp(charge.created_ms),
    }
}
