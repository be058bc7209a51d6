//! Decides which cities get a login, a code or a sign-up, and which answer counts.

use super::attempt::{LoginAttempt, LoginOutcome, LoginReply, LoginRole};
use super::home::{HomeQuestion, LoginQuestion, ResidentContact};
use super::search::HomeSearch;
use super::{HOME_WITHIN, home_unreachable, password_home, refusal};
use crate::http::accounts::login::LoginContext;
use crate::http::cities::visits;
use crate::http::request::error::{ApiError, ApiResult};
use api::accounts::LoginAnswer;
use api::codes::Code;
use axum::http::StatusCode;
use domain::account::{Account, CodePurpose};
use domain::ids::CityNumber;
use domain::sealed::Digest;
use node_outbound::cities::OtherCities;
use std::ops::RangeInclusive;
use std::sync::Arc;
use std::time::{Duration, Instant};

/// Numbers of digits for which other cities are asked whether they know a national phone number.
const NATIONAL_DIGITS: RangeInclusive<usize> = 5..=15;
/// Longest spelling of a contact that is sent to other cities, in bytes.
const TYPED_BYTES: usize = 320;
/// Longest round trip to another city that the delay of an answer hides. A slower city is left out,
/// so that it does not delay the people of this one.
const HIDDEN_ROUND_TRIP: Duration = Duration::from_millis(250);

/// One request in a city that knows other cities.
pub(super) struct RoutedLogin<'a> {
    desk: &'a LoginContext,
    cities: &'a OtherCities,
    attempt: LoginAttempt,
    /// The normalised contact. `None` for a national number that is not valid in this country.
    contact: Option<String>,
    /// The account of this city that has the contact.
    holder: Option<Arc<Account>>,
    /// Time spent on the way to other cities, which a local account would not have cost.
    travelled: Duration,
}

impl<'a> RoutedLogin<'a> {
    pub(super) async fn answer(
        desk: &'a LoginContext,
        cities: &'a OtherCities,
        attempt: LoginAttempt,
    ) -> ApiResult<LoginOutcome> {
        let contact = desk.contacts.login(attempt.login()).ok().map(|contact| contact.text);
        let holder = desk.holder(attempt.login())?;
        let mut login = Self { desk, cities, attempt, contact, holder, travelled: Duration::ZERO };
        if login.contact.is_none() && !login.may_be_foreign_number() {
            return login.here().await;
        }
        if login.holder.as_ref().is_none_or(|account| account.password.is_empty()) {
            let began = Instant::now();
            desk.reads.newest().await?;
            (login.holder, login.travelled) =
                (desk.holder(login.attempt.login())?, began.elapsed());
        }
        let result = match login.attempt {
            LoginAttempt::SignUp(_) => Box::pin(login.sign_up()).await,
            LoginAttempt::Password(..) => Box::pin(login.check_password()).await,
            _ if login.has_local_codes() => login.here().await,
            LoginAttempt::AskCode(_) | LoginAttempt::AskLoginCode(_) => {
                Box::pin(login.send_code()).await
            }
            LoginAttempt::UseCode(_) | LoginAttempt::UseLoginCode(_) | LoginAttempt::Reset(_) => {
                Box::pin(login.check_code()).await
            }
        };
        let proves_nothing = match &result {
            Ok(it) => matches!(it.reply, LoginReply::CodeSent | LoginReply::LoginCodeSent(_)),
            Err(fail) => is_wrong(fail),
        };
        if proves_nothing {
            login.hide_distance().await;
        }
        result
    }

    /// Refuses a contact that has a home. Silent cities do not prevent a sign-up.
    async fn sign_up(&mut self) -> ApiResult<LoginOutcome> {
        if self.holder.as_deref().is_some_and(|it| it.is_resident() || self.desk.names_city) {
            return self.here().await;
        }
        let Some((city, home)) = self.search().next().await else { return self.here().await };
        if self.desk.names_city {
            return Err(ApiError::new(Code::ContactTaken));
        }
        // This may repeat a sign-up that the directory has sent to another city.
        match self.try_home(city, &home).await {
            Err(fail) if fail.is(Code::AccountUnknown) => Err(ApiError::new(Code::ContactTaken)),
            result => result,
        }
    }

    async fn check_password(&mut self) -> ApiResult<LoginOutcome> {
        if self.holder.as_ref().is_some_and(|account| !account.password.is_empty()) {
            return self.check_local_password().await;
        }
        self.limit()?;
        self.desk.may_try(&self.desk.reads.here(), self.digest())?;
        let mut search = self.search();
        if let Some(result) = self.try_homes(&mut search).await {
            return result;
        }
        if search.has_silent && self.holder.as_ref().is_none_or(|it| it.home.is_some()) {
            return Err(home_unreachable());
        }
        if self.contact.is_none() && search.is_valid {
            return Err(self.desk.refuse_unknown(self.digest()).await);
        }
        self.here().await
    }

    /// Checks the password of a local account. If the directory has only guessed this city, a
    /// refused one may be meant for an account with the same contact elsewhere.
    async fn check_local_password(&mut self) -> ApiResult<LoginOutcome> {
        let fail = match self.here().await {
            Err(fail) if may_fit_elsewhere(&fail) && !self.desk.names_city => fail,
            result => return result,
        };
        self.limit()?;
        let mut search = self.search();
        match self.try_homes(&mut search).await {
            Some(Ok(outcome)) => Ok(outcome),
            Some(Err(other)) if other.status() == StatusCode::FORBIDDEN => Err(other),
            Some(Err(_)) | None => Err(fail),
        }
    }

    /// Lets the home send the code. This city counts the request and answers as for any contact.
    async fn send_code(&mut self) -> ApiResult<LoginOutcome> {
        self.limit()?;
        let mut search = self.search();
        let Some((city, home)) = self.next_home(&mut search).await else {
            if search.has_silent && self.needs_home() {
                return Err(home_unreachable());
            }
            let is_foreign = self.contact.is_none() && search.is_valid;
            return if is_foreign {
                Ok(LoginReply::CodeSent.unwritten())
            } else {
                self.here().await
            };
        };
        self.travelled += self.cities.round_trip(city);
        let mut muted = self.desk.clone();
        muted.is_muted = true;
        let counting = async {
            match self.contact {
                Some(_) => self.attempt.clone().run_here(&muted).await,
                None => Ok(LoginReply::CodeSent.unwritten()),
            }
        };
        let sending = self.call(city, self.attempt.clone().spelled(&home.spelling));
        match tokio::join!(counting, sending) {
            // Other refusals of the home would reveal that there is one.
            (Ok(_), Err(fail)) if fail.is(Code::HomeUnreachable) => Err(fail),
            (counted, _) => counted,
        }
    }

    async fn check_code(&mut self) -> ApiResult<LoginOutcome> {
        // This city may have sent the code, to a new person or while the home was silent.
        let tries_here = self.contact.is_some() && self.purpose() != Some(CodePurpose::Reset);
        if tries_here {
            match self.here().await {
                Err(fail) if is_wrong(&fail) && self.purpose() != Some(CodePurpose::SignUp) => {}
                result => return result,
            }
        }
        let mut search = self.search();
        if let Some(result) = self.try_homes(&mut search).await {
            return result;
        }
        if search.has_silent && self.needs_home() {
            return Err(home_unreachable());
        }
        if tries_here || (self.contact.is_none() && search.is_valid) {
            return Err(ApiError::new(Code::CodeWrong));
        }
        self.here().await
    }

    /// Purpose of a code. `None` for other requests, and for the login of new and known people.
    fn purpose(&self) -> Option<CodePurpose> {
        match &self.attempt {
            LoginAttempt::AskCode(body) => Some(body.purpose),
            LoginAttempt::UseCode(body) => Some(body.purpose),
            LoginAttempt::Reset(_) => Some(CodePurpose::Reset),
            LoginAttempt::SignUp(_)
            | LoginAttempt::Password(..)
            | LoginAttempt::AskLoginCode(_)
            | LoginAttempt::UseLoginCode(_) => None,
        }
    }

    /// Returns whether the request is of use only to somebody who has an account.
    fn needs_account(&self) -> bool {
        matches!(self.attempt, LoginAttempt::Password(..))
            || matches!(self.purpose(), Some(CodePurpose::LogIn | CodePurpose::Reset))
    }

    /// Returns whether codes are sent and checked here: for this city's people, and for visitors
    /// who log in to this city.
    fn has_local_codes(&self) -> bool {
        let logs_in_here = self.desk.names_city && self.purpose() != Some(CodePurpose::Reset);
        let is_from_app =
            matches!(self.attempt, LoginAttempt::AskLoginCode(_) | LoginAttempt::UseLoginCode(_));
        self.holder.as_deref().is_some_and(|account| {
            // A first code of this city would separate the person from their orders and roles.
            let verifies_at_home = is_from_app && account.is_unproven_visitor();
            (logs_in_here && !verifies_at_home)
                || account.is_resident()
                || password_home(self.desk, account).is_none()
        })
    }

    /// Returns whether no code of this city can stand in for one of a silent home.
    fn needs_home(&self) -> bool {
        match &self.holder {
            Some(it) => it.is_unproven_visitor() || self.purpose() == Some(CodePurpose::Reset),
            None => self.needs_account(),
        }
    }

    fn digits(&self) -> String {
        self.attempt.login().chars().filter(|letter| letter.is_numeric()).collect()
    }

    fn may_be_foreign_number(&self) -> bool {
        let typed = self.attempt.login();
        let is_national = typed.len() <= TYPED_BYTES && !typed.contains(['@', '+']);
        is_national
            && self.needs_account()
            && NATIONAL_DIGITS.contains(&self.digits().chars().count())
    }

    /// Keyed hash by which this city counts the attempts at the contact.
    fn digest(&self) -> Digest {
        self.desk.vault.lookup(&self.contact.clone().unwrap_or_else(|| self.digits()))
    }

    /// Limits the searches of one address for one contact. They have a counter of their own, since
    /// the request may also be carried out here.
    fn limit(&self) -> ApiResult<()> {
        self.desk.limits.login(self.desk.origin, &self.desk.vault.digest(&self.digest().0))
    }

    async fn here(&self) -> ApiResult<LoginOutcome> {
        self.attempt.clone().run_here(self.desk).await
    }

    /// Asks the home of a visitor, or else all cities.
    fn search(&self) -> HomeSearch {
        let home = self.holder.as_deref().and_then(|it| password_home(self.desk, it));
        let may_be_another =
            matches!(self.attempt, LoginAttempt::Password(..)) && !self.desk.names_city;
        let asked = match home.filter(|_| !may_be_another) {
            Some(home) => vec![home.city()],
            None => self.cities.list().iter().map(|city| city.number).collect(),
        };
        // A new person's national number is one of this country, whoever has those digits abroad.
        let typed = Some(self.attempt.login()).filter(|typed| typed.len() <= TYPED_BYTES);
        let typed = typed.filter(|_| self.needs_account()).map(str::to_owned);
        let question = HomeQuestion { spellings: [typed, self.contact.clone()] };
        HomeSearch::start(self.cities, asked, &question)
    }

    async fn next_home(
        &mut self,
        search: &mut HomeSearch,
    ) -> Option<(CityNumber, ResidentContact)> {
        let began = Instant::now();
        let home = search.next().await;
        self.travelled += began.elapsed();
        home
    }

    /// Tries one home after the other until one accepts. `None` if the contact has no home.
    async fn try_homes(&mut self, search: &mut HomeSearch) -> Option<ApiResult<LoginOutcome>> {
        let mut refused: Option<ApiError> = None;
        while let Some((city, home)) = self.next_home(search).await {
            self.travelled += self.cities.round_trip(city);
            match Box::pin(self.try_home(city, &home)).await {
                Err(fail) if fail.is(Code::AccountUnknown) => {}
                Err(fail) if may_fit_elsewhere(&fail) => {
                    refused = refused.filter(|earlier| !is_wrong(earlier)).or(Some(fail));
                }
                result => return Some(result),
            }
        }
        refused.map(Err)
    }

    /// Lets a home carry out the request. Returns local tokens if the request named this city.
    async fn try_home(&self, city: CityNumber, home: &ResidentContact) -> ApiResult<LoginOutcome> {
        let mut attempt = self.attempt.clone().spelled(&home.spelling);
        if !self.desk.names_city {
            let mut outcome = self.call(city, attempt).await?;
            outcome.city = self.cities.get(city).map(|city| city.slug);
            return Ok(outcome);
        }
        // Roles never travel, so the home checks only the password.
        let mut role = LoginRole::Customer;
        if let LoginAttempt::Password(asked, _) = &mut attempt
            && *asked != LoginRole::Customer
        {
            role = *asked;
            let is_held = self.desk.holder(&home.contact)?.is_some_and(|it| role.is_held_by(&it));
            *asked = if is_held { LoginRole::Customer } else { LoginRole::Lacking };
        }
        let reply = self.call(city, attempt).await?.reply;
        Box::pin(self.admit(role, reply))
            .await
            .map_err(|fail| fail.with("home_city", city.0.into()))
    }

    /// Replaces the home's tokens in a reply by tokens of this city.
    async fn admit(&self, role: LoginRole, mut reply: LoginReply) -> ApiResult<LoginOutcome> {
        let desk = self.desk;
        if let LoginReply::Customer(LoginAnswer { tokens, .. }) = &reply {
            let (account, tokens, done) =
                visits::log_in(&desk.parts, desk, &tokens.access_token).await?;
            return Ok(role.reply(desk, &account, tokens)?.after(done));
        }
        if let LoginReply::ByLoginCode(answer) = &mut reply
            && let Some(session) = &mut answer.session
        {
            let (account, tokens, done) =
                visits::log_in(&desk.parts, desk, &session.tokens.access_token).await?;
            *session = desk.login_answer(account.id, tokens)?;
            return Ok(reply.after(done));
        }
        Ok(reply.unwritten())
    }

    async fn call(&self, city: CityNumber, attempt: LoginAttempt) -> ApiResult<LoginOutcome> {
        let question = LoginQuestion { attempt, client: self.desk.client() };
        self.cities.call(city, "login", &question, HOME_WITHIN).await.map_err(refusal)
    }

    /// Delays an answer as if the farthest city were the home, so that its time does not reveal
    /// whether there is an account, or where.
    async fn hide_distance(&self) {
        let trips = self.cities.list().into_iter().map(|city| self.cities.round_trip(city.number));
        let farthest = trips.filter(|trip| *trip <= HIDDEN_ROUND_TRIP).max();
        let search_and_check = farthest.unwrap_or_default() * 2;
        tokio::time::sleep(search_and_check.saturating_sub(self.travelled)).await;
    }
}

fn is_wrong(fail: &ApiError) -> bool {
    fail.is(Code::CredentialsWrong) || fail.is(Code::CodeWrong)
}

/// Returns whether another account with the same contact may accept the request.
fn may_fit_elsewhere(fail: &ApiError) -> bool {
    let others = [Code::Forbidden, Code::RateLimited, Code::HomeUnreachable];
    is_wrong(fail) || others.into_iter().any(|code| fail.is(code))
}
