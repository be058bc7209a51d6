//! Lets operators switch wallets and local methods on, and try Stripe with a test key.

use crate::http::AppState;
use crate::http::request::auth::{FullAccess, Operator};
use crate::http::request::body::Json;
use crate::http::request::closed::require_open;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::reading::{FdIndex, Reads};
use crate::http::request::writing::Log;
use api::codes::Code;
use api::money::methods::{PaymentTrial, PaymentTrialStep, WayToPay, WayToPayRequest, WaysToPay};
use axum::extract::{FromRef, Path, State};
use axum::response::IntoResponse;
use domain::Command;
use domain::city::{SetTerms, TermsSection};
use domain::payment::{MethodFlow, OfferedMethod, PayerField};
use node_payments::gateways::{Gateway, TrialOutcome};
use node_process::clock;
use node_process::facts::CityFacts;
use reqwest::Url;
use std::collections::BTreeSet;
use std::sync::Arc;
use storage::CityView;

/// Methods that operators can choose without knowing Stripe's API: type, name, flow, needed
/// details, and currencies. An empty list of currencies stands for all.
const KNOWN: [(&str, &str, MethodFlow, &[PayerField], &str); 16] = [
    ("apple_pay", "Apple Pay", MethodFlow::Card, &[], ""),
    ("google_pay", "Google Pay", MethodFlow::Card, &[], ""),
    ("paypal", "PayPal", MethodFlow::Hold, &[], "EUR GBP USD CHF CZK DKK NOK PLN SEK"),
    ("mobilepay", "MobilePay", MethodFlow::Hold, &[], "DKK EUR NOK SEK"),
    ("revolut_pay", "Revolut Pay", MethodFlow::Hold, &[], "EUR GBP RON HUF PLN DKK"),
    ("satispay", "Satispay", MethodFlow::Hold, &[], "EUR"),
    ("ideal", "iDEAL", MethodFlow::AtOnce, &[], "EUR"),
    ("wero", "Wero", MethodFlow::AtOnce, &[PayerField::Name], "EUR"),
    ("bancontact", "Bancontact", MethodFlow::AtOnce, &[PayerField::Name], "EUR"),
    ("eps", "EPS", MethodFlow::AtOnce, &[PayerField::Name], "EUR"),
    ("mb_way", "MB WAY", MethodFlow::AtOnce, &[PayerField::Phone], "EUR"),
    ("bizum", "Bizum", MethodFlow::AtOnce, &[PayerField::Phone], "EUR"),
    ("blik", "BLIK", MethodFlow::AtOnce, &[PayerField::Code], "PLN"),
    ("p24", "Przelewy24", MethodFlow::AtOnce, &[PayerField::Email], "PLN"),
    ("twint", "TWINT", MethodFlow::AtOnce, &[], "CHF"),
    ("pix", "Pix", MethodFlow::AtOnce, &[], "BRL"),
];

/// Types that are confirmed only after days, like all direct debits.
const DELAYED: [&str; 7] =
    ["boleto", "customer_balance", "konbini", "multibanco", "oxxo", "sofort", "us_bank_account"];

/// Type whose rules require a legal notice at the checkout, which the app does not show.
pub(super) const SWISH: &str = "swish";

/// Returns the methods that operators have set up, also those that are off again.
fn stored(view: &CityView) -> ApiResult<Vec<OfferedMethod>> {
    let mut all = view.terms()?.map(|it| it.methods.at(clock::now()).clone()).unwrap_or_default();
    // An earlier release may have switched it on.
    all.iter_mut().for_each(|it| it.is_on &= it.kind != SWISH);
    Ok(all)
}

/// Lists the methods that customers can choose.
pub(crate) fn offered(view: &CityView, facts: &CityFacts) -> ApiResult<Vec<WayToPay>> {
    Ok(stored(view)?.into_iter().filter(|it| it.is_on && facts.takes_cards).map(shown).collect())
}

/// Returns the stored methods, and the known ones for a currency.
pub(super) fn all(view: &CityView, currency: &str) -> ApiResult<Vec<OfferedMethod>> {
    let known = KNOWN
        .into_iter()
        .filter(|(.., currencies)| currencies.is_empty() || currencies.contains(currency));
    let mut all: Vec<_> = known
        .map(|(kind, name, flow, needs, _)| OfferedMethod {
            kind: kind.to_owned(),
            name: name.to_owned(),
            flow,
            needs: needs.iter().copied().collect(),
            is_on: false,
        })
        .collect();
    stored(view)?.into_iter().for_each(|it| replace(&mut all, it));
    Ok(all)
}

fn replace(all: &mut Vec<OfferedMethod>, method: OfferedMethod) {
    match all.iter_mut().find(|it| it.kind == method.kind) {
        Some(known) => *known = method,
        None => all.push(method),
    }
}

fn shown(OfferedMethod { kind, name, flow, needs, is_on }: OfferedMethod) -> WayToPay {
    WayToPay { kind, name, flow, needs: needs.into_iter().collect(), is_on }
}

fn listed(view: &CityView, facts: &CityFacts) -> ApiResult<axum::Json<WaysToPay>> {
    Ok(axum::Json(WaysToPay {
        methods: all(view, &facts.currency)?.into_iter().map(shown).collect(),
    }))
}

/// List wallets and local methods
///
/// Has those for the city's currency, whether they are on or off.
#[utoipa::path(get, path = "/payment-methods", tag = "admin",
    responses((status = 200, body = WaysToPay, description = "The methods")))]
pub(super) async fn list_ways_to_pay(
    State(facts): State<Arc<CityFacts>>,
    _: Operator,
    reads: Reads,
) -> ApiResult<impl IntoResponse> {
    let read = reads.current().await?;
    Ok((FdIndex(read.index), listed(&read.view, &facts)?))
}

/// Switch a wallet or local method on or off
///
/// Asks Stripe first whether the account can take it, and registers the city's hosts for a wallet.
/// Payments that have begun go on.
#[utoipa::path(put, path = "/payment-methods/{type}", tag = "admin",
    params(("type" = String, Path,
            description = "Stripe's type, such as ideal")),
    request_body = WayToPayRequest,
    responses((status = 200, body = WaysToPay, description = "The methods")))]
pub(super) async fn put_way_to_pay(
    State(parts): State<AppState>,
    operator: Operator<FullAccess>,
    log: Log,
    reads: Reads,
    Path(kind): Path<String>,
    Json(body): Json<WayToPayRequest>,
) -> ApiResult<impl IntoResponse> {
    let known = all(&reads.newest().await?.view, &parts.facts.currency)?
        .into_iter()
        .find(|it| it.kind == kind);
    check_choice(&kind, &body, &parts.facts.currency)?;
    let lacks = |field| {
        ApiError::field(
            Code::FieldInvalid,
            field,
            "is required for a type that is not listed: check the type",
        )
    };
    let method = OfferedMethod {
        kind,
        name: body
            .name
            .as_ref()
            .or(known.as_ref().map(|it| &it.name))
            .ok_or_else(|| lacks("/name"))?
            .trim()
            .to_owned(),
        flow: body.flow.or(known.as_ref().map(|it| it.flow)).ok_or_else(|| lacks("/flow"))?,
        needs: body
            .needs
            .map(FromIterator::from_iter)
            .or(known.map(|it| it.needs))
            .unwrap_or_default(),
        is_on: body.is_on,
    };
    OfferedMethod::check_all(std::slice::from_ref(&method))?;
    if method.is_on {
        require_open(&reads.here())?;
        prepare(&parts, &method).await?;
    }
    let view = reads.newest().await?.view;
    let (mut methods, version) = (stored(&view)?, view.terms()?.map_or(0, |it| it.version));
    replace(&mut methods, method);
    let wish = SetTerms {
        if_version: Some(version),
        effective_from: None,
        section: TermsSection::Methods(methods),
    };
    let done = log.propose(operator.caller.actor(), Command::SetTerms(Box::new(wish))).await?;
    Ok((done, listed(&reads.after_write(done.index).await?.view, &parts.facts)?))
}

/// Refuses a method with which no order could be paid.
fn check_choice(kind: &str, body: &WayToPayRequest, currency: &str) -> ApiResult<()> {
    let wrong = |why: String| Err(ApiError::because(Code::FieldInvalid, why));
    match KNOWN.into_iter().find(|it| it.0 == kind) {
        Some((_, name, flow, ..)) if body.flow.is_some_and(|it| it != flow) => {
            wrong(format!("the flow of {name} is fixed: leave it out"))
        }
        Some((_, name, .., only))
            if body.is_on
                && body.flow.is_none()
                && !(only.is_empty() || only.contains(currency)) =>
        {
            wrong(format!("{name} works only in {only}: choose another method"))
        }
        None if kind == SWISH && body.is_on => {
            wrong("Swish requires a legal notice that the app does not show: choose another".into())
        }
        None if kind.ends_with("_debit") || DELAYED.contains(&kind) => {
            wrong(format!("{kind} takes days, so every order would expire: choose another"))
        }
        Some(_) | None => Ok(()),
    }
}

fn refused(why: impl Into<String>) -> ApiError {
    ApiError::because(Code::ServiceRefused, why.into())
}

async fn prepare(parts: &AppState, method: &OfferedMethod) -> ApiResult<()> {
    let is_wallet = method.flow == MethodFlow::Card;
    let stripe = match Gateway::from_ref(parts) {
        Gateway::Stripe(stripe) => stripe,
        Gateway::Embedded(_) | Gateway::Sandbox(_) if !is_wallet => return Ok(()),
        Gateway::Embedded(_) | Gateway::Sandbox(_) | Gateway::None => {
            return Err(refused("this method needs Stripe: enter its keys first"));
        }
    };
    let hosts = hosts(parts);
    if is_wallet && hosts.is_empty() {
        return Err(refused("wallets need HTTPS: give the city a domain first"));
    }
    Box::pin(stripe.prepare_method(method, &hosts)).await.map_err(|it| refused(it.explained()))
}

/// Names under which browsers get the customers' app by HTTPS.
fn hosts(parts: &AppState) -> Vec<String> {
    let urls = [
        parts.facts.public_urls.clone(),
        parts.about.nodes.all(),
        parts.setup.file().http.cors_origins.clone(),
    ]
    .concat();
    let urls = urls.iter().filter_map(|it| Url::parse(it).ok()).filter(|it| it.scheme() == "https");
    BTreeSet::from_iter(urls.filter_map(|it| it.domain().map(str::to_owned))).into_iter().collect()
}

/// Try Stripe with the city's test key
///
/// Plays a hold, a capture, a refund, a webhook, a connected account and a transfer, within 30
/// seconds. The city's books do not change. A live key is refused with `service_refused`.
#[utoipa::path(post, path = "/payments/trial", tag = "admin",
    responses((status = 200, body = PaymentTrial, description = "The steps")))]
pub(super) async fn try_payments(
    State(parts): State<AppState>,
    _: Operator<FullAccess>,
    reads: Reads,
) -> ApiResult<impl IntoResponse> {
    require_open(&reads.newest().await?.view)?;
    let Gateway::Stripe(stripe) = Gateway::from_ref(&parts) else {
        return Err(refused("this city does not use Stripe: enter its test keys first"));
    };
    let (hosts, slug) = (hosts(&parts), parts.facts.slug.as_str());
    let is_own = |url: &str| {
        Url::parse(url).is_ok_and(|url| {
            url.path() == "/v1/gateway/stripe"
                && match url.query_pairs().find(|(name, _)| name == "city") {
                    Some((_, city)) => city == slug,
                    None => hosts.is_empty() || hosts.iter().any(|it| url.domain() == Some(it)),
                }
        })
    };
    let desk = parts.facts.link(&format!("{}/desk/", parts.facts.public_url()));
    let steps = stripe.trial(&is_own, &desk).await.ok_or_else(|| {
        refused("the trial would move real money with a live key: run it with test keys")
    })?;
    let steps = steps.map(|(step, outcome)| {
        let (result, detail) = match outcome {
            TrialOutcome::Passed(id) => ("passed", id),
            TrialOutcome::Failed(why) => ("failed", why),
            TrialOutcome::Waits(url) => ("waits", url),
            TrialOutcome::Skipped => ("skipped", String::new()),
        };
        PaymentTrialStep { step: step.to_owned(), result: result.to_owned(), detail }
    });
    Ok(axum::Json(PaymentTrial { steps: steps.into() }))
}
