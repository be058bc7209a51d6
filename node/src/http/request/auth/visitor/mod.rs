//! Turns the access token of another city into a session of this one, so that handlers see local
//! accounts only. The first request asks the token's city. Later ones find the session.

mod candidate;
mod messages;

pub(crate) use candidate::{Candidate, sealed_account};
pub(crate) use messages::{Introduction, PersonFacts, Referral, VisitAnswer, VisitQuestion};

use super::second_factor::FactorAnswer;
use super::{AsKnown, Caller, Person, bearer, ended, in_good_standing, known};
use crate::http::AppState;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::next_level::waiting_for_level;
use crate::http::request::reading::Reads;
use crate::http::request::writing::Log;
use api::codes::Code;
use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use domain::Rule;
use domain::account::visit::HomeLogin;
use domain::ids::{AccountId, CityNumber};
use futures_util::future::BoxFuture;
use node_outbound::cities::{CallError, ForeignToken, TrustError};
use node_people::tokens::{Claims, TokenError};
use node_process::clock;
use quick_cache::sync::Cache;
use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{Mutex, Semaphore};
use tokio::time::{Instant, timeout};

/// Longest wait for another city, which may have to write to its log.
const ANSWER_WITHIN: Duration = Duration::from_secs(3);
/// Time after which a visited city is asked again whether its token is still valid. It reports no
/// logouts by itself.
const RECHECK_AFTER: Duration = Duration::from_secs(4);
/// Longest wait for that answer. Without one the visit goes on.
const RECHECK_WITHIN: Duration = Duration::from_millis(500);
/// Maximum number of logins of other cities that a node remembers.
const REMEMBERED_LOGINS: usize = 16_384;
/// Maximum number of requests that wait for one city, so that a frozen one cannot fill this node.
const WAITING_FOR_CITY: usize = 128;

/// Local session of a foreign login, and the time at which its city confirmed it.
type LoginSlot = Arc<Mutex<Option<(Claims, Instant)>>>;

/// Logins of other cities that this node is resolving or has resolved. Cheap to clone.
#[derive(Clone)]
pub(crate) struct ForeignLogins {
    slots: Arc<Cache<HomeLogin, LoginSlot>>,
    /// Has an entry for each city that has signed a valid token.
    waiting: Arc<parking_lot::Mutex<std::collections::HashMap<CityNumber, Arc<Semaphore>>>>,
}

impl Default for ForeignLogins {
    fn default() -> Self {
        Self { slots: Arc::new(Cache::new(REMEMBERED_LOGINS)), waiting: Arc::default() }
    }
}

impl ForeignLogins {
    fn slot(&self, login: HomeLogin) -> LoginSlot {
        let Ok(slot) =
            self.slots.get_or_insert_with(&login, || Ok::<_, Infallible>(Arc::default()));
        slot
    }

    fn places(&self, city: CityNumber) -> Arc<Semaphore> {
        let mut all = self.waiting.lock();
        Arc::clone(all.entry(city).or_insert_with(|| Arc::new(Semaphore::new(WAITING_FOR_CITY))))
    }
}

/// Result of asking other cities about a token.
pub(crate) enum Arrival {
    /// The login has a session here.
    Known(Claims),
    /// The login is valid and needs one.
    New(Box<Candidate>),
}

/// Resolves access tokens for one request.
pub(crate) struct Admission<'a> {
    parts: &'a AppState,
    log: &'a Log,
    reads: Reads,
    device: String,
    factor: FactorAnswer,
}

impl<'a> Admission<'a> {
    pub(crate) fn new(parts: &'a AppState, log: &'a Log, device: String) -> Self {
        let reads = Reads::plain(parts.city.clone(), parts.reader.clone());
        Self { parts, log, reads, device, factor: FactorAnswer::default() }
    }

    /// Answers with this second factor if the local account has one of its own.
    pub(crate) fn with_factor(self, factor: FactorAnswer) -> Self {
        Self { factor, ..self }
    }

    /// Returns the person behind a token of any city, checked against the newest data.
    ///
    /// # Errors
    /// Those of an invalid or ended login; `home_unreachable`, `link_needed`, `feature_waits`.
    pub(crate) async fn person(&self, token: &str) -> ApiResult<Person> {
        let claims = match self.parts.tokens.check(clock::now(), token) {
            Ok(claims) => claims,
            Err(TokenError::Expired) => return Err(ApiError::new(Code::TokenExpired)),
            Err(TokenError::Invalid) => self.resolve(token).await?,
        };
        self.reads.newest().await?;
        self.standing(claims)
    }

    /// Returns the person of a local session, as this replica knows them.
    ///
    /// # Errors
    /// `banned`, or `token_expired` if the login has ended.
    pub(crate) fn standing(&self, claims: Claims) -> ApiResult<Person> {
        let caller = Caller { claims };
        let account = in_good_standing(&caller, known(&self.parts.reader, &caller)?)?;
        Ok(Person { caller, account })
    }

    /// Finds or opens the local session of another city's token.
    pub(super) fn resolve<'b>(&'b self, token: &'b str) -> BoxFuture<'b, ApiResult<Claims>> {
        Box::pin(async move {
            let foreign = self.verify(token).await?;
            let login = login_of(&foreign.claims);
            if let Some(claims) = admitted(self.parts, login)? {
                return Ok(claims);
            }
            let place = self.parts.foreign_logins.places(foreign.city).try_acquire_owned();
            let _place = place.map_err(|_| home_unreachable())?;
            // An app sends several first requests at once. Only one of them asks.
            let slot = self.parts.foreign_logins.slot(login);
            let mut slot =
                timeout(ANSWER_WITHIN, slot.lock()).await.map_err(|_| home_unreachable())?;
            let claims = match *slot {
                Some((claims, at)) if at.elapsed() < RECHECK_AFTER => return Ok(claims),
                Some((claims, _)) => match self.ask(foreign.city, token, RECHECK_WITHIN).await {
                    Err(fail) if !fail.is(Code::HomeUnreachable) => {
                        *slot = None;
                        return Err(fail);
                    }
                    Ok(_) | Err(_) => claims,
                },
                None => match self.arrive(token).await? {
                    Arrival::Known(claims) => claims,
                    Arrival::New(candidate) => self.admit(*candidate).await?,
                },
            };
            if claims.session_id != login.session_in(self.parts.number) {
                *slot = Some((claims, Instant::now()));
            }
            Ok(claims)
        })
    }

    /// Finds out who has shown another city's token. Admits nobody.
    ///
    /// # Errors
    /// Those of an invalid or ended login; `home_unreachable`, `feature_waits`.
    pub(crate) async fn arrive(&self, token: &str) -> ApiResult<Arrival> {
        let ForeignToken { city, claims } = self.verify(token).await?;
        // Another node may have admitted the person a moment ago.
        let view = self.reads.newest().await?.view;
        if !view.has_rule(Rule::Visitors)? {
            return Err(waiting_for_level(&self.parts.city));
        }
        drop(view);
        let shown = login_of(&claims);
        if let Some(claims) = self.earlier(claims.account_id, shown)? {
            return Ok(Arrival::Known(claims));
        }
        let referral = match self.ask(city, token, ANSWER_WITHIN).await? {
            VisitAnswer::Home(person) => return self.introduced(claims.account_id, *person),
            VisitAnswer::Visitor(referral) => referral,
        };
        let home_id = referral.home_id;
        if home_id.city() == self.parts.number {
            return self.returned(shown, &referral);
        }
        if let Some(login) = referral.login
            && let Some(claims) = self.earlier(home_id, login)?
        {
            return Ok(Arrival::Known(claims));
        }
        // The home checks the token itself, so no city can vouch for another's people.
        match self.ask(home_id.city(), token, ANSWER_WITHIN).await? {
            VisitAnswer::Home(person) => self.introduced(home_id, *person),
            VisitAnswer::Visitor(_) => Err(ApiError::new(Code::TokenInvalid)),
        }
    }

    /// Finds the session of an earlier request. Fails if it has ended, without asking the home.
    fn earlier(&self, home_id: AccountId, login: HomeLogin) -> ApiResult<Option<Claims>> {
        // Read before the session, so that one that is just being opened does not seem ended.
        let view = self.reads.here();
        let account = view.visitor(home_id)?.map(|it| view.account(it.account_id)).transpose()?;
        if let Some(claims) = admitted(self.parts, login)? {
            return Ok(Some(claims));
        }
        match account.flatten() {
            Some(it) if it.is_banned_at(clock::now()) => Err(ApiError::new(Code::Banned)),
            Some(it) if it.admitted.contains(&login.session_in(self.parts.number)) => Err(ended()),
            Some(_) | None => Ok(None),
        }
    }

    /// Checks the signature of another city's token.
    ///
    /// # Errors
    /// `token_invalid`, `token_expired`, `home_unreachable`; `scope_missing` for an API key.
    pub(crate) async fn verify(&self, token: &str) -> ApiResult<ForeignToken> {
        super::refuse_key(token)?;
        let cities = self.parts.cities.as_ref().ok_or_else(|| ApiError::new(Code::TokenInvalid))?;
        cities.check_token(token).await.map_err(|error| match error {
            TrustError::Invalid => ApiError::new(Code::TokenInvalid),
            TrustError::Expired => ApiError::new(Code::TokenExpired),
            TrustError::Unavailable => home_unreachable(),
        })
    }

    async fn ask(&self, city: CityNumber, token: &str, within: Duration) -> ApiResult<VisitAnswer> {
        let cities = self.parts.cities.as_ref().ok_or_else(|| ApiError::new(Code::TokenInvalid))?;
        let question = VisitQuestion { token: token.to_owned() };
        cities.call(city, "visit", &question, within).await.map_err(|error| refusal(city, &error))
    }
}

/// Converts the failure of a call to the answer for the visitor.
fn refusal(city: CityNumber, error: &CallError) -> ApiError {
    let passed_on = [Code::TokenInvalid, Code::TokenExpired, Code::Banned];
    if let Some(code) = passed_on.into_iter().find(|code| error.is(*code)) {
        ApiError::new(code)
    } else if error.is(Code::FeatureWaits) {
        let why = format!("the people of city {city} can visit once it is at feature level 3");
        ApiError::because(Code::FeatureWaits, why)
    } else if error.is(Code::LinkNeeded) || error.is(Code::SecondFactorNeeded) {
        ApiError::because(Code::TokenInvalid, format!("log in to your home, city {city}, first"))
    } else if matches!(error, CallError::Unlisted | CallError::Alone) {
        ApiError::because(Code::TokenInvalid, format!("city {city} does not share its logins"))
    } else {
        home_unreachable()
    }
}

/// Builds the answer for a person whose home does not answer.
pub(crate) fn home_unreachable() -> ApiError {
    ApiError::new(Code::HomeUnreachable).retry_after_ms(1_000)
}

fn login_of(claims: &Claims) -> HomeLogin {
    HomeLogin { session_id: claims.session_id, epoch: claims.epoch }
}

/// Claims of a local session for one request, whose token was found unexpired.
fn claims_of(account_id: AccountId, HomeLogin { session_id, epoch }: HomeLogin) -> Claims {
    Claims { account_id, session_id, epoch, expires_s: i64::MAX }
}

/// Finds the local session that stands for a login of another city.
fn admitted(parts: &AppState, login: HomeLogin) -> ApiResult<Option<Claims>> {
    let session = parts.reader.view().session(login.session_in(parts.number))?;
    Ok(session.map(|it| claims_of(it.account_id, HomeLogin { session_id: it.id, epoch: it.epoch })))
}

/// Extractor for routes that guests may use too. It admits no visitor and asks no other city.
#[derive(Clone, Copy, Debug)]
pub(crate) struct OptionalLogin(pub Option<AccountId>);

impl FromRequestParts<AppState> for OptionalLogin {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, state: &AppState) -> Result<Self, Infallible> {
        let Ok(token) = bearer(&parts.headers) else { return Ok(Self(None)) };
        if state.tokens.check(clock::now(), token).is_err() {
            return Ok(Self(known_visitor(state, token)));
        }
        let person = AsKnown::<Person>::from_request_parts(parts, state).await;
        Ok(Self(person.ok().map(|person| person.0.account.id)))
    }
}

fn known_visitor(parts: &AppState, token: &str) -> Option<AccountId> {
    let foreign = parts.cities.as_ref()?.check_known_token(token).ok()?;
    let caller = Caller { claims: admitted(parts, login_of(&foreign.claims)).ok()?? };
    Some(in_good_standing(&caller, known(&parts.reader, &caller).ok()?).ok()?.id)
}
