//! Passes a visitor's new name or language on to their home, which tells all other cities.

use super::home_request::{COURTESY_WAIT, CityLinks, HOME_WITHIN, HomeRequest};
use crate::http::cities::FromCity;
use crate::http::request::error::ApiResult;
use crate::http::request::titles;
use axum::Json;
use domain::account::{Account, ChangeProfile, OwnCommand};
use domain::{Command, Rejection};
use serde::{Deserialize, Serialize};

pub(super) const CHANGE_PROFILE: &str = "change-profile";

/// Fields of the profile that all cities share. `None` leaves one as it is.
#[derive(Serialize, Deserialize)]
pub(super) struct SharedProfile {
    name: Option<String>,
    locale: Option<String>,
}

/// Makes a change at home first, and returns it for this city. While the home is silent, a
/// language, or the name of a linked account, changes only here.
///
/// # Errors
/// `version_changed`; `home_unreachable` for a name.
pub(crate) async fn pass_on(
    links: &CityLinks,
    person: &Account,
    wish: ChangeProfile,
) -> ApiResult<ChangeProfile> {
    let Some(home) = &person.home else { return Ok(wish) };
    let account = links.account(person.id).await?.ok_or(Rejection::AccountUnknown)?;
    let name = wish.name.as_ref().and_then(|name| links.parts.vault.open(account.id, name));
    let locale = wish.locale.clone().filter(|it| it != account.locale.as_deref().unwrap_or(""));
    if name.is_none() && locale.is_none() {
        return Ok(wish);
    }
    if wish.if_revision.is_some_and(|seen| seen != account.revision) {
        return Err(Rejection::VersionChanged { version: account.revision }.into());
    }
    let needs_home = name.is_some() && !home.linked;
    let within = if needs_home { HOME_WITHIN } else { COURTESY_WAIT };
    let shared = SharedProfile { name, locale };
    match links.ask_home(home.account_id, CHANGE_PROFILE, shared, within).await {
        Ok(Some(())) => links.read_home(account.id).await,
        Err(error) if needs_home => return Err(error),
        Ok(None) | Err(_) => {}
    }
    // Following the home raises the revision.
    Ok(ChangeProfile { if_revision: None, ..wish })
}

pub(super) async fn at_home(
    links: CityLinks,
    FromCity { city, body }: FromCity<HomeRequest<SharedProfile>>,
) -> ApiResult<Json<()>> {
    let (account, actor) = links.received(city, &body).await?;
    let (SharedProfile { name, locale }, account_id) = (body.wish, account.id);
    let mut wish = ChangeProfile { locale, ..ChangeProfile::none(account_id) };
    if let Some(name) = name {
        titles::name("/name", &name)?;
        wish.name = Some(links.parts.vault.seal(account_id, &name)?);
    }
    links.log.propose(actor, Command::Own(Box::new(OwnCommand::Profile(wish)))).await?;
    Ok(Json(()))
}
