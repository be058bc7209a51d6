//! Passes a request about a visitor on to their home, with the caller's token. The home checks
//! that token and the caller's role itself, since no city may vouch for another's people.

use crate::http::AppState;
use crate::http::request::auth::visitor::{Admission, Arrival, home_unreachable};
use crate::http::request::auth::{Person, bearer};
use crate::http::request::closed::require_open;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::reading::Reads;
use crate::http::request::writing::Log;
use api::codes::Code;
use api::people::OtherCity;
use axum::extract::State;
use axum::http::HeaderMap;
use domain::Actor;
use domain::account::visit::Placement;
use domain::account::{Account, OperatorRole};
use domain::ids::{AccountId, CityNumber};
use node_leader::Revocations;
use node_outbound::cities::CallError;
use node_process::clock;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::sync::Arc;
use std::time::Duration;

/// Longest wait for a home that asks further cities itself.
pub(crate) const HOME_WITHIN: Duration = Duration::from_secs(7);
/// Longest wait of a request for work that the leader repeats anyway.
pub(super) const COURTESY_WAIT: Duration = Duration::from_secs(1);

/// Request about a person to their home. It has no `Debug`, so that it reaches no log.
#[derive(Serialize, Deserialize)]
pub(crate) struct HomeRequest<T> {
    /// Access token of the person or an operator.
    token: String,
    /// The person's account at home.
    account_id: AccountId,
    pub(crate) wish: T,
}

/// Question of a home about one of its people.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub(super) struct VisitorQuestion {
    pub(super) home_id: AccountId,
    /// False if the called city must not ask further ones. It has such cities if its account was
    /// linked after visits of its own.
    pub(super) goes_further: bool,
}

/// Lets a handler reach the other cities of a person.
#[derive(axum::extract::FromRequestParts)]
#[from_request(state(AppState))]
pub(crate) struct CityLinks {
    #[from_request(via(State))]
    pub(super) parts: AppState,
    pub(crate) log: Log,
    pub(super) reads: Reads,
    headers: HeaderMap,
}

impl CityLinks {
    /// Returns `None` in a city that runs alone.
    pub(super) fn revocations(&self) -> Option<Revocations> {
        Some(Revocations {
            cities: self.parts.cities.clone()?,
            city: self.parts.city.clone(),
            reader: self.parts.reader.clone(),
            vault: self.parts.vault.clone(),
            gateway: self.parts.clients.now().gateway.clone(),
        })
    }

    /// Reads a visitor from their home now, which also delivers their logouts. So the next request
    /// finds the result in both cities, unless the home is slow.
    pub(crate) async fn read_home(&self, account_id: AccountId) {
        let account = self.reads.here().account(account_id).ok().flatten();
        let home_id = account.and_then(|it| it.home.as_ref().map(|home| home.account_id));
        if let (Some(home_id), Some(revocations)) = (home_id, self.revocations()) {
            let people = [home_id];
            let reading = revocations.read(home_id.city(), &people);
            let _ = tokio::time::timeout(COURTESY_WAIT, reading).await;
        }
    }

    /// Returns an account from the newest data. `None` if it is unknown.
    pub(super) async fn account(&self, id: AccountId) -> ApiResult<Option<Arc<Account>>> {
        if self.parts.cities.is_some() {
            self.reads.newest().await?;
        }
        Ok(self.reads.here().account(id)?)
    }

    /// Returns the account of a visitor for their home. `None` if they have none, or are erased.
    pub(super) async fn visitor(
        &self,
        asking: CityNumber,
        home_id: AccountId,
    ) -> ApiResult<Option<Arc<Account>>> {
        if home_id.city() != asking {
            return Err(ApiError::because(
                Code::Forbidden,
                "a city asks only about its own people",
            ));
        }
        Ok(self.reads.newest().await?.view.visitor_account(home_id)?.filter(|it| it.is_anybody()))
    }

    pub(super) fn named(&self, number: CityNumber) -> OtherCity {
        let listed = self.parts.cities.as_ref().and_then(|cities| cities.get(number));
        OtherCity { number: number.0, slug: listed.map(|city| city.slug) }
    }

    pub(super) async fn call<Q: Serialize, A: DeserializeOwned>(
        &self,
        city: CityNumber,
        name: &str,
        question: &Q,
        within: Duration,
    ) -> Result<A, CallError> {
        self.parts
            .cities
            .as_ref()
            .ok_or(CallError::Unlisted)?
            .call(city, name, question, within)
            .await
    }

    /// Sends a wish to a person's home. `None` if it has left the directory, or has lost them.
    ///
    /// # Errors
    /// The home's refusal, or `home_unreachable`, after which the wish may have been carried out.
    pub(crate) async fn ask_home<T: Serialize, A: DeserializeOwned>(
        &self,
        account_id: AccountId,
        name: &str,
        wish: T,
        within: Duration,
    ) -> ApiResult<Option<A>> {
        if name != super::export::EXPORT {
            require_open(&self.reads.here())?;
        }
        let request = HomeRequest { token: bearer(&self.headers)?.to_owned(), account_id, wish };
        match self.call(account_id.city(), name, &request, within).await {
            Ok(answer) => Ok(Some(answer)),
            Err(error) if error.is(Code::AccountUnknown) => Ok(None),
            Err(CallError::Unlisted | CallError::Alone) => Ok(None),
            Err(CallError::Refused(problem)) => Err(ApiError::from(*problem)),
            Err(CallError::Silent) => Err(home_unreachable()),
        }
    }

    /// Returns the account that a request from `city` is about, and its sender: the person, or an
    /// operator of this city.
    ///
    /// # Errors
    /// `account_unknown` if the person was never in `city`; `forbidden` for other senders.
    pub(super) async fn received<T>(
        &self,
        city: CityNumber,
        request: &HomeRequest<T>,
    ) -> ApiResult<(Arc<Account>, Actor)> {
        let account = self.account(request.account_id).await?;
        let account = account.filter(|it| it.visited.contains(&city) || !it.is_anybody());
        let account = account.ok_or_else(|| ApiError::new(Code::AccountUnknown))?;
        if let Some(actor) = Box::pin(self.sender(&request.token, &account)).await? {
            return Ok((account, actor));
        }
        let (id, home) = (account.id, &self.parts.facts.slug);
        let why = format!(
            "this needs the role operator in the person's home, {home}, too: get that role, or ask \
             an operator there to do it for {id}"
        );
        Err(ApiError::because(Code::Forbidden, why).with("home_account_id", json!(id)))
    }

    /// Returns the person who has sent a request about their own login, with their session here.
    ///
    /// # Errors
    /// As [`Self::received`]; `forbidden` for operators too.
    pub(crate) async fn own_sender<T>(
        &self,
        city: CityNumber,
        request: &HomeRequest<T>,
    ) -> ApiResult<Person> {
        let (account, _) = self.received(city, request).await?;
        let person = Box::pin(self.logged_in(&request.token)).await?;
        if person.account.id == account.id {
            Ok(person)
        } else {
            Err(ApiError::new(Code::Forbidden))
        }
    }

    /// Finds or opens the session of one of this city's people.
    async fn logged_in(&self, token: &str) -> ApiResult<Person> {
        match Admission::new(&self.parts, &self.log, String::new()).person(token).await {
            Err(fail) if fail.is(Code::LinkNeeded) || fail.is(Code::SecondFactorNeeded) => {
                let how = format!("log in to your home, {}, for this", self.parts.facts.slug);
                Err(ApiError::because(Code::Forbidden, how))
            }
            found => found,
        }
    }

    /// Resolves a token without creating an account. `None` unless it is that of `about` or of an
    /// operator.
    async fn sender(&self, token: &str, about: &Account) -> ApiResult<Option<Actor>> {
        let admission = Admission::new(&self.parts, &self.log, String::new());
        let is_operator = |it: &Account| it.operator == Some(OperatorRole::Operator);
        let arrival = match self.parts.tokens.check(clock::now(), token) {
            Ok(claims) => Arrival::Known(claims),
            Err(_) => admission.arrive(token).await?,
        };
        let claims = match arrival {
            Arrival::Known(claims) => claims,
            // They have logged in with a code or password of the visited city.
            Arrival::New(new) if new.command.home_id == about.id => {
                // That may have been a contact which they have given up, or without their factor.
                if about.has_second_factor() || about.contacts_index.is_some() {
                    return Ok(Some(self.logged_in(token).await?.caller.actor()));
                }
                let (account_id, epoch) = (about.id, about.epoch);
                return Ok(Some(Actor::Account { account_id, session_id: None, epoch }));
            }
            Arrival::New(new) => {
                let placement = admission.placement(&new.command)?;
                if !matches!(&placement, Placement::Known(it) if is_operator(it)) {
                    return Ok(None);
                }
                admission.admit(*new).await?
            }
        };
        let person = admission.standing(claims)?;
        let may = person.account.id == about.id || is_operator(&person.account);
        Ok(may.then(|| person.caller.actor()))
    }
}
