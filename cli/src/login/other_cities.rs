//! One login for all cities: a stored login of one city is exchanged for tokens of another. These
//! are stored too, so that they work while the first city is down.

use super::stored_logins::{LockedFile, StoredLogin, file_for};
use super::{Access, Credential};
use crate::cities::{ChosenCity, ListedCity};
use anyhow::Context;
use api::accounts::Tokens;
use api::client::{CallError, Client};
use api::codes::Code;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use domain::ids::AccountId;
use serde_json::{Value, json};

/// Reads the number of the issuing city from an access token, without checking it.
pub(super) fn city_of_token(token: &str) -> Option<u16> {
    let claims = URL_SAFE_NO_PAD.decode(token.split('.').nth(1)?).ok()?;
    let claims: Value = serde_json::from_slice(&claims).ok()?;
    Some(claims["sub"].as_str()?.parse::<AccountId>().ok()?.city().0)
}

impl Access {
    /// Finds the city of `FD_TOKEN`, or the first one in which `fdctl login` was run.
    pub(crate) fn likely_city<'a>(&self, all: &'a [ListedCity]) -> Option<&'a ListedCity> {
        let numbers: Vec<u16> = match &self.who {
            Credential::Token(token) => city_of_token(token).into_iter().collect(),
            Credential::Password { .. } => Vec::new(),
            Credential::Kept { .. } => self.typed_logins().filter_map(|kept| kept.city()).collect(),
        };
        all.iter().find(|city| numbers.contains(&city.number))
    }

    /// Lists the stored logins for which a password was given.
    fn typed_logins(&self) -> impl Iterator<Item = StoredLogin> {
        self.stored(None).map(|(_, kept)| kept).filter(|kept| kept.via.is_none())
    }

    /// Returns the login of the first other city that has one, with a valid access token.
    pub(super) async fn login_elsewhere(&self) -> anyhow::Result<Option<(StoredLogin, String)>> {
        let Some(ChosenCity { city: here, all }) = self.global.chosen_city() else {
            return Ok(None);
        };
        let logins: Vec<_> = self.typed_logins().collect();
        let found = all.iter().filter(|city| city.number != here.number).find_map(|city| {
            let kept = logins.iter().find(|kept| kept.city() == Some(city.number))?;
            Some((kept.clone(), ChosenCity::with_number(all, city.number)?))
        });
        let Some((kept, city)) = found else { return Ok(None) };
        let context = format!("your login is from {}", city.city.slug);
        let there = Self::of_stored(&self.global.in_city(city), &kept.login);
        let token = there.local_token(&there.global.client()?, None).await.context(context)?;
        Ok(Some((kept, token)))
    }

    /// Gets an access token of the chosen city for the login of another. `None` if there is none.
    pub(super) async fn exchanged_token(&self, client: &Client) -> anyhow::Result<Option<String>> {
        let path = file_for(&self.global.urls(), self.city(), "", true);
        let (Some(chosen), Some(path)) = (self.global.chosen_city(), path) else { return Ok(None) };
        let Some((source, token)) = self.login_elsewhere().await? else { return Ok(None) };
        let file = LockedFile::open(&path, self.global.timeout()).await;
        let mut file = file.with_context(|| path.display().to_string())?;
        match file.read() {
            // Another command has exchanged the login during the wait.
            Some(kept) if self.fits(&kept) => return Ok(Some(kept.tokens.access_token)),
            // The file is another person's. A city also accepts the token of another city.
            Some(_) => return Ok(Some(token)),
            None => {}
        }
        client.set_token(None);
        let body = json!({ "subject_token": token });
        let answer = super::send_login::<Tokens>(client, "/v1/token/exchange", &body).await;
        let answer = answer.map_err(|error| explained(error, &source.login, &chosen.city.slug))?;
        let (urls, city, via) = (self.global.urls(), self.city(), source.city());
        let kept = StoredLogin { urls, city, via, ..source }.with(answer);
        Ok(Some(self.keep(client, file, kept)))
    }
}

/// Adds the next step to the error of an exchange.
fn explained(error: CallError, login: &str, slug: &str) -> anyhow::Error {
    let CallError::Refused(problem) = &error else { return error.into() };
    let advice = if problem.code == Code::LinkNeeded.as_str() {
        format!(
            "{login} has a separate account in {slug}. Run `fdctl login {login} --city {slug} \
             --link` once, with its password"
        )
    } else {
        format!(
            "{slug} does not accept your login of another city. Run `fdctl login --city {slug}`"
        )
    };
    anyhow::Error::new(error).context(advice)
}
