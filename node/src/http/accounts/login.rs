//! Logs people in with a password or a one-time code, and creates their session and tokens.

use super::NewAccount;
use super::refresh_tokens::RefreshToken;
use super::security::recover;
use super::web_apps::ClientKind;
use crate::http::decisions::of_ban;
use crate::http::middleware::limits::{Limits, Origin};
use crate::http::request::auth::second_factor::FactorAnswer;
use crate::http::request::body::idempotency_key;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::headers::device_name;
use crate::http::request::reading::Reads;
use crate::http::request::writing::{Log, WriteResult};
use crate::http::{AppState, replacing};
use api::accounts as shape;
use api::codes::Code;
use axum::extract::FromRequestParts;
use axum::http::header;
use axum::http::request::Parts;
use cluster_config::Secrets;
use domain::account::{
    Account, AttemptCommand, CodeAction, CountWrongPassword, OpenSession, OwnCommand, SetPassword,
    SignUp, UseCode, password_locked_until,
};
use domain::city::{RecoverContact, RestoreCommand};
use domain::ids::{AccountId, CityNumber, SessionId};
use domain::moderation::BanSubject;
use domain::sealed::{Digest, Sealed};
use domain::time::Timestamp;
use domain::{Actor, Command, Level, Rejection, Rule};
use node_outbound::links::decision_url;
use node_people::contacts::{Contact, Contacts};
use node_people::factors::recovery;
use node_people::tokens::ACCESS_TOKEN_S;
use node_people::vault::Vault;
use node_process::clock;
use ring::digest::{SHA256, digest};
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use storage::CityView;

/// Header by which the directory says that the request has named no city.
const CITY_GUESSED: &str = "fd-city-guessed";

/// Services that the handlers for logins by password and by one-time code share.
#[derive(Clone)]
pub(crate) struct LoginContext {
    pub(crate) log: Log,
    pub(crate) reads: Reads,
    pub(crate) vault: Vault,
    pub(crate) contacts: Contacts,
    pub(crate) limits: Limits,
    pub(crate) origin: Origin,
    pub(crate) parts: AppState,
    device: String,
    /// Value of `Accept-Language`.
    pub(super) languages: String,
    /// False if the directory has chosen this city for a request that named none.
    pub(super) names_city: bool,
    /// Whether the request came through a proxy, such as the directory.
    pub(super) is_forwarded: bool,
    /// Whether requests for codes are only counted, because another city sends the code.
    pub(super) is_muted: bool,
    pub(crate) factor: FactorAnswer,
    /// Value of `Idempotency-Key`. `None` if it is missing or not valid.
    pub(super) key: Option<String>,
    pub(crate) kind: ClientKind,
    /// Access token of the request, which no login needs.
    pub(super) token: Option<String>,
}

/// The sender of a request, as one city describes them to another.
#[derive(Serialize, Deserialize)]
pub(crate) struct LoginClient {
    origin: Origin,
    device: String,
    languages: String,
    #[serde(default)]
    factor: FactorAnswer,
    #[serde(default)]
    key: Option<String>,
    #[serde(default)]
    kind: ClientKind,
}

impl FromRequestParts<AppState> for LoginContext {
    type Rejection = ApiError;

    async fn from_request_parts(request: &mut Parts, parts: &AppState) -> ApiResult<Self> {
        let log = Log::from_request_parts(request, parts).await?;
        let reads = Reads::from_request_parts(request, parts).await?;
        let Ok(origin) = Origin::from_request_parts(request, parts).await;
        let headers = &request.headers;
        let languages = headers.get(header::ACCEPT_LANGUAGE).and_then(|tags| tags.to_str().ok());
        Ok(Self {
            log,
            reads,
            vault: parts.vault.clone(),
            contacts: parts.contacts.clone(),
            limits: parts.limits.clone(),
            origin,
            parts: parts.clone(),
            device: device_name(headers),
            languages: languages.unwrap_or_default().to_owned(),
            names_city: !headers.contains_key(CITY_GUESSED),
            is_forwarded: headers.contains_key(api::caller::FORWARDED_FOR),
            is_muted: false,
            factor: FactorAnswer::of(headers),
            key: idempotency_key(headers).ok().flatten(),
            kind: ClientKind::of(headers),
            token: crate::http::request::auth::bearer(headers).ok().map(str::to_owned),
        })
    }
}

impl LoginContext {
    /// Describes the sender of the request for another city.
    pub(crate) fn client(&self) -> LoginClient {
        let (device, languages) = (self.device.clone(), self.languages.clone());
        let (factor, key) = (self.factor.clone(), self.key.clone());
        LoginClient { origin: self.origin, device, languages, factor, key, kind: self.kind }
    }

    /// Acts for the sender whom another city describes, so that attempts count for their network.
    pub(crate) fn for_client(self, client: LoginClient) -> Self {
        let LoginClient { origin, device, languages, factor, key, kind } = client;
        Self { origin, device, languages, factor, key, kind, ..self }
    }

    /// Finds the account of a typed contact on this replica. `None` also if it is no valid contact.
    pub(super) fn holder(&self, typed: &str) -> ApiResult<Option<Arc<Account>>> {
        let Ok(contact) = self.contacts.login(typed) else { return Ok(None) };
        Ok(self.found(&self.reads.here(), &contact, contact.as_typed(typed))?.1)
    }

    /// Counts an attempt at a login that has no account, in the time of a wrong password.
    pub(super) async fn refuse_unknown(&self, login: Digest) -> ApiError {
        let tried = self.try_password(&self.reads.here(), login, None, String::new()).await;
        tried.err().unwrap_or_else(|| ApiError::new(Code::CredentialsWrong))
    }

    /// Builds the answer to a login of an account that this replica has.
    pub(super) fn login_answer(
        &self,
        account_id: AccountId,
        tokens: shape::Tokens,
    ) -> ApiResult<shape::LoginAnswer> {
        let home_city = self.reads.here().account(account_id)?.and_then(|it| it.home_city());
        Ok(shape::LoginAnswer { account_id, tokens, home_city })
    }

    /// Returns the account for a login and password. An unknown login and a wrong password get the
    /// same answer and take equally long. A login that is no valid contact is reported as such.
    ///
    /// # Errors
    /// `credentials_wrong`; `field_invalid`; `no_leader` or `behind` while this node cannot read
    /// current data.
    pub(crate) async fn check(&self, body: shape::LoginRequest) -> Result<Arc<Account>, ApiError> {
        let contact = self.contacts.login(&body.login);
        let contact = contact
            .map_err(|why| ApiError::field(Code::FieldInvalid, "/login", why.to_string()))?;
        // Always reads the newest data. An older replica would reject a password that was just
        // changed.
        let mut view = self.reads.newest().await?.view;
        if view.city()?.is_none() {
            return Err(Rejection::CityUnknown.into());
        }
        let (login, mut account) = self.found(&view, &contact, contact.as_typed(&body.login))?;
        // Both contacts of an account share its attempts.
        let login = account.as_ref().map_or(login, |it| it.login);
        self.limits.login(self.origin, &login)?;
        // No file has the login that the first operator has chosen.
        let is_founder = view.city()?.map(|it| it.founder) == account.as_ref().map(|it| it.id);
        let names = [Some(&*contact.text), is_founder.then_some(Secrets::UNCLAIMED_LOGIN)];
        let made_at = |name| recovery::made_at(&self.vault, name, &body.password);
        let made_at = names.into_iter().flatten().find_map(made_at);
        // The old link key must open no new login after operators were logged out for new keys.
        if let Some(made_at) = made_at.filter(|_| !replacing::is_changing(&self.parts)) {
            account = Box::pin(recover(self, account, &body.password, made_at)).await?;
            view = self.reads.here();
        }
        let phc = account.as_ref().map(|account| account.password.clone());
        self.try_password(&view, login, phc, body.password).await?;
        let account = account.ok_or_else(|| ApiError::new(Code::CredentialsWrong))?;
        self.recover_contact(account.id, &body.login).await;
        Ok(account)
    }

    /// Stores the contact that a person has logged in with, if it was lost with their key. If that
    /// fails, the login succeeds all the same, and the next one tries again.
    pub(super) async fn recover_contact(&self, account_id: AccountId, typed: &str) {
        let sealed = || {
            let account = self.reads.here().account(account_id).ok()??;
            let login = account.contact.0.is_empty().then_some(account.login)?;
            let contact = self.contacts.login(typed).ok()?;
            let text = contact.spellings().find(|text| self.vault.lookup(text) == login)?;
            self.vault.seal(account_id, text).ok()
        };
        let Some(contact) = sealed() else { return };
        let wish = RestoreCommand::RecoverContact(RecoverContact { account_id, contact });
        if Box::pin(self.log.propose(Actor::System, Command::Restore(wish))).await.is_err() {
            tracing::warn!(%account_id, "a lost contact is stored at the next login, not this one");
        }
    }

    /// Returns the keyed hash by which the account of a phone number or mail address is found. An
    /// existing account keeps the hash of the notation with which it was created.
    ///
    /// # Errors
    /// `no_leader` or `behind` while this node cannot read current data. A replica that lacks the
    /// account would let its owner sign up a second time.
    pub(crate) async fn login_of(&self, contact: &Contact) -> ApiResult<Digest> {
        let view = self.reads.newest().await?.view;
        Ok(self.found(&view, contact, contact.spellings())?.0)
    }

    /// Finds the account of a phone number or mail address by trying each of the given notations.
    /// Returns the keyed hash that matched and the account, or else the hash of the normalised
    /// notation.
    fn found<'a>(
        &self,
        view: &CityView,
        contact: &Contact,
        spellings: impl Iterator<Item = &'a str>,
    ) -> ApiResult<(Digest, Option<Arc<Account>>)> {
        for spelling in spellings {
            let login = self.vault.lookup(spelling);
            if let Some(account) = view.account_by_login(login)? {
                return Ok((login, Some(account)));
            }
        }
        Ok((self.vault.lookup(&contact.text), None))
    }

    /// Checks the password of a logged-in person again.
    ///
    /// # Errors
    /// `credentials_wrong`, after the attempt was counted; `rate_limited` after too many attempts.
    pub(crate) async fn confirm(&self, account: &Account, password: String) -> ApiResult<()> {
        if account.password.is_empty() {
            let how = "the account has no password: request a code with POST /v1/otp, set a \
                password with POST /v1/password/reset, then try again";
            return Err(ApiError::because(Code::CredentialsWrong, how));
        }
        self.limits.login(self.origin, &account.login)?;
        let phc = Some(account.password.clone());
        self.try_password(&self.reads.here(), account.login, phc, password).await
    }

    /// Keyed hash of the caller's IP network and this login. Attempts are counted by it, so that a
    /// stranger cannot use up those of the owner. `None` below feature level 2, since older nodes
    /// cannot read it.
    ///
    /// # Errors
    /// The state of the city cannot be read.
    pub(crate) fn network_at(&self, login: Digest) -> ApiResult<Option<Digest>> {
        let level = self.reads.here().level()?.map_or(Level::ONE, |raised| raised.level);
        let told = [&b"tried from"[..], &login.0, &self.origin.network()].concat();
        Ok((level.has(Rule::LockoutByNetwork)).then(|| self.vault.digest(&told)))
    }

    /// Keyed hash of the caller's IP network. It does not depend on the account that they log in
    /// to.
    pub(super) fn network(&self) -> Digest {
        self.vault.digest(&[&b"asks from"[..], &self.origin.network()].concat())
    }

    async fn try_password(
        &self,
        view: &CityView,
        login: Digest,
        phc: Option<String>,
        password: String,
    ) -> ApiResult<()> {
        self.may_try(view, login)?;
        if self.parts.passwords.check(password, phc).await? {
            return Ok(());
        }
        // The attempt is counted before the answer, so that no other node allows an extra one.
        let from = self.network_at(login)?;
        let wrong = AttemptCommand::CountWrongPassword(CountWrongPassword { login, from });
        self.log.propose(Actor::Anyone, Command::Attempt(Box::new(wrong))).await?;
        Err(ApiError::new(Code::CredentialsWrong))
    }

    /// Fails if password attempts for this login are locked after too many wrong ones. Attempts at
    /// all nodes count.
    pub(super) fn may_try(&self, view: &CityView, login: Digest) -> ApiResult<()> {
        let locked = password_locked_until(view, login, self.network_at(login)?, clock::now());
        match locked.map_err(|error| ApiError::internal("reading what was tried", &error))? {
            Some(until) => Err(too_often(until)),
            None => Ok(()),
        }
    }

    /// Returns the error for a login by a person who lacks the required role. It reveals that the
    /// password was right, so it is only returned while the limit of login attempts is not reached.
    pub(super) async fn no_role(&self, account: &Account, why: &'static str) -> ApiError {
        let newest = self.reads.newest().await;
        match newest.and_then(|read| self.may_try(&read.view, account.login)) {
            Ok(()) => ApiError::because(Code::Forbidden, why),
            Err(fail) => fail,
        }
    }

    /// Builds a dummy sign-up for a wrong one-time code, so that the attempt is counted without
    /// creating an encryption key. If the state machine finds the code valid after all, it still
    /// rejects the sign-up, since its contact belongs to nobody.
    pub(super) fn guess(&self, login: Digest) -> SignUp {
        SignUp {
            account_id: AccountId::derive(self.parts.number, &[b"guess", &login.0]),
            login: Digest([0; 32]),
            contact: Sealed::default(),
            name: Sealed::default(),
            password: String::new(),
            locale: None,
            request: Digest([0; 32]),
            key: None,
        }
    }

    /// Returns the signup command, encrypted with a new key of the person, and their encrypted
    /// device name.
    pub(super) async fn joining(&self, joining: NewAccount) -> ApiResult<(SignUp, Sealed)> {
        let NewAccount { contact, login, name, password, locale, request } = joining;
        let (account_id, known) = named(&self.reads.here(), self.parts.number, login)?;
        let device = self.device_name();
        let (key, contact, name, device) = match known {
            // The account exists: this is a repeated signup, or one by somebody else. The encrypted
            // data will not be stored.
            Some(account) => {
                let closed = |text: &str| self.vault.seal(account_id, text);
                (account.key, closed(&contact)?, closed(&name)?, closed(&device)?)
            }
            None => {
                let key = self.vault.new_key(&self.parts.city).await?;
                let closed = |text: &str| key.seal(account_id, text);
                (Some(key.name), closed(&contact)?, closed(&name)?, closed(&device)?)
            }
        };
        let wish = SignUp { account_id, login, contact, name, password, locale, request, key };
        Ok((wish, device))
    }

    /// Creates a session after the password was checked.
    pub(crate) async fn open(
        &self,
        account: &Account,
    ) -> Result<(shape::Tokens, WriteResult), ApiError> {
        let (session_id, secret) = self.secret_for_password(account)?;
        let command = Command::OpenSession(OpenSession {
            session_id,
            account_id: account.id,
            password: hashed(account.password.as_bytes()),
            refresh: hashed(&secret),
            device: self.device(account.id),
            from: self.network_at(account.login)?,
        });
        let done = self.propose_login(account.login, session_id, command).await?;
        Ok((self.tokens_of(account.id, session_id, account.epoch, &secret), done))
    }

    /// Uses a one-time code for a login, a signup or a new password. Each of them logs the person
    /// in.
    ///
    /// # Errors
    /// `code_wrong`, after the attempt was counted.
    pub(super) async fn use_code(
        &self,
        login: Digest,
        digits: &str,
        wish: CodeAction,
        device: Sealed,
    ) -> Result<(AccountId, shape::Tokens, WriteResult), ApiError> {
        let code = self.vault.code_digest(login, digits);
        let (session_id, secret) = self.secret_for_code(code)?;
        let refresh = hashed(&secret);
        let from = self.network_at(login)?;
        let wish = UseCode { login, code, wish, session_id, refresh, device, from };
        let command = Command::Attempt(Box::new(AttemptCommand::UseCode(wish)));
        let done = self.propose_login(login, session_id, command).await?;
        let view = self.reads.after_write(done.index).await?.view;
        // A wrong code is written to the log, but creates no session.
        let session = view.session(session_id)?.ok_or_else(|| ApiError::new(Code::CodeWrong))?;
        let tokens = self.tokens_of(session.account_id, session_id, session.epoch, &secret);
        Ok((session.account_id, tokens, done))
    }

    async fn propose_login(
        &self,
        login: Digest,
        id: SessionId,
        command: Command,
    ) -> ApiResult<WriteResult> {
        let error =
            match self.factor.propose((&self.parts, &self.log), id, Actor::Anyone, command).await {
                Err(error) if error.is(Code::Banned) => error,
                Err(error) => return Err(error),
                Ok(done) => {
                    // The client uses the token at once, so this node must know the session.
                    self.reads.after_write(done.index).await?;
                    self.kind.limit(&self.log, &self.reads, id).await?;
                    return Ok(done);
                }
            };
        // Only the right password or code leads here, so the person may read why.
        let view = self.reads.newest().await?.view;
        let ban = view.account_by_login(login)?.map(|it| of_ban(&view, BanSubject::Account(it.id)));
        Err(match ban.transpose()?.flatten() {
            Some(it) => error
                .with("decision_url", decision_url(&self.parts.facts, &self.vault, it.id).into()),
            None => error,
        })
    }

    /// Signs the tokens of a session.
    pub(crate) fn tokens_of(
        &self,
        account_id: AccountId,
        session_id: SessionId,
        epoch: u32,
        secret: &[u8; 32],
    ) -> shape::Tokens {
        let level = Level::of(&self.reads.here()).unwrap_or(Level::ONE);
        let access_token =
            self.parts.tokens.sign(clock::now(), level, account_id, session_id, epoch);
        let refresh_token = RefreshToken::text(&self.vault, level, (session_id, epoch), secret);
        shape::Tokens { access_token, refresh_token, expires_in: ACCESS_TOKEN_S }
    }

    /// Encrypted device name for the list of logins. It is empty if encryption fails, so that the
    /// login still succeeds.
    pub(crate) fn device(&self, account_id: AccountId) -> Sealed {
        match self.device_name().as_str() {
            "" => Sealed::default(),
            named => self.vault.seal(account_id, named).unwrap_or_default(),
        }
    }

    /// Device name from the `User-Agent` header. Empty if there is none.
    pub(crate) fn device_name(&self) -> String {
        self.device.clone()
    }

    /// Changes the password and ends all other sessions.
    pub(super) async fn change_password(
        &self,
        account: &Account,
        (actor, session_id): (Actor, SessionId),
        before: Digest,
        typed: String,
    ) -> Result<(shape::Tokens, WriteResult), ApiError> {
        let secret = self.secret_for_new_password(session_id, &typed)?;
        let password = self.parts.passwords.hash(typed).await?;
        let account_id = account.id;
        let wish = OwnCommand::SetPassword(SetPassword {
            account_id,
            before,
            password,
            session_id: Some(session_id),
            refresh: hashed(&secret),
            from: self.network_at(account.login)?,
        });
        let command = Command::Own(Box::new(wish));
        let done = self.log.propose(actor, command).await?;
        let view = self.reads.after_write(done.index).await?.view;
        let session =
            view.session(session_id)?.ok_or_else(|| ApiError::new(Code::SessionUnknown))?;
        Ok((self.tokens_of(account_id, session_id, session.epoch, &secret), done))
    }
}

pub(crate) fn hashed(bytes: &[u8]) -> Digest {
    Digest(digest(&SHA256, bytes).as_ref().try_into().expect("SHA-256 has 32 bytes"))
}

/// Error for too many login attempts. It says when the next one is allowed.
pub(super) fn too_often(until: Timestamp) -> ApiError {
    ApiError::from(Rejection::TooOften { until })
}

/// Returns the account id of a contact, and the account if it exists. A contact that was erased or
/// given up gets a new id.
fn named(
    view: &CityView,
    city: CityNumber,
    lookup: Digest,
) -> ApiResult<(AccountId, Option<Arc<Account>>)> {
    let mut id = AccountId::derive(city, &[&lookup.0]);
    while let Some(account) = view.account(id)? {
        if account.is_anybody() && account.has_login(lookup) {
            return Ok((id, Some(account)));
        }
        id = AccountId::derive(city, &[&lookup.0, &id.0]);
    }
    Ok((id, None))
}
