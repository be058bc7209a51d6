//! Bans a visitor at home, or lifts that ban, for an operator of both cities.

use super::home_request::{CityLinks, HOME_WITHIN, HomeRequest};
use crate::http::cities::FromCity;
use crate::http::request::auth::{Operator, Writes};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::writing::WriteResult;
use api::codes::Code;
use axum::Json;
use domain::account::OperatorRole;
use domain::account::visit::{FollowHome, HomeFacts, HomeState, Logouts, RevocationCommand};
use domain::moderation::{BanSubject, ImposeBan, LiftBan, ModerationCommand};
use domain::{Actor, Command, Rejection};
use serde::{Deserialize, Serialize};

pub(super) const BAN: &str = "ban";

/// Start or end of a ban.
#[derive(Serialize, Deserialize)]
pub(crate) enum BanChange {
    /// A home of an earlier release ignores the explanation.
    Impose {
        #[serde(flatten)]
        wish: ImposeBan,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        explanation: Option<String>,
    },
    Lift(LiftBan),
}

impl BanChange {
    /// Builds the command, with another subject.
    pub(crate) fn command(self, subject: BanSubject) -> Command {
        Command::Moderation(Box::new(match self {
            Self::Impose { wish, .. } => ModerationCommand::Impose(ImposeBan { subject, ..wish }),
            Self::Lift(wish) => ModerationCommand::Lift(LiftBan { subject, ..wish }),
        }))
    }
}

/// Changes a person's ban at home, which may be this city.
///
/// # Errors
/// `field_invalid` for anything but an account; `forbidden`; `home_unreachable`.
pub(crate) async fn everywhere(
    links: &CityLinks,
    operator: &Operator<Writes>,
    subject: BanSubject,
    change: BanChange,
) -> ApiResult<WriteResult> {
    let invalid = |rule: &str| ApiError::field(Code::FieldInvalid, "/everywhere", rule);
    let BanSubject::Account(account_id) = subject else {
        return Err(invalid("only an account can be banned in all cities"));
    };
    let account = links.account(account_id).await?.filter(|it| it.is_anybody());
    let account = account.filter(|_| operator.role == OperatorRole::Operator);
    let Some((account, home)) = account.as_ref().and_then(|it| Some((it, it.home.as_ref()?)))
    else {
        return links.log.propose(operator.caller.actor(), change.command(subject)).await;
    };
    let (home_id, is_lifted) = (home.account_id, matches!(change, BanChange::Lift(_)));
    if !is_lifted && account.operator.is_some() {
        return Err(Rejection::OperatorNotBanned.into());
    }
    let is_lost = is_lifted && account.home_ban().is_some_and(|ban| ban.lost);
    match links.ask_home(home_id, BAN, &change, HOME_WITHIN).await? {
        Some(_) if is_lost => {}
        Some(changed) => {
            links.read_home(account_id).await;
            return Ok(WriteResult { index: links.reads.newest().await?.index, changed });
        }
        None if is_lifted => {
            // No home will ever lift its ban, so this city takes it over.
            let facts = HomeFacts::only(HomeState::Unknown, home.seen.version);
            let wish = FollowHome {
                account_id,
                home_id,
                facts,
                name: None,
                logouts: Logouts::default(),
                contact: None,
            };
            links
                .log
                .propose(Actor::System, RevocationCommand::Follow(Box::new(wish)).into())
                .await?;
        }
        None => return Err(invalid("the person no longer has a home: ban them in this city only")),
    }
    links.log.propose(operator.caller.actor(), change.command(subject)).await
}

/// Answers whether the ban has changed.
pub(super) async fn at_home(
    mut links: CityLinks,
    FromCity { city, body }: FromCity<HomeRequest<BanChange>>,
) -> ApiResult<Json<bool>> {
    let (account, actor) = links.received(city, &body).await?;
    if let BanChange::Impose { explanation, .. } = &body.wish {
        links.log.explain(explanation.clone());
    }
    let command = body.wish.command(BanSubject::Account(account.id));
    Ok(Json(links.log.propose(actor, command).await?.changed))
}
