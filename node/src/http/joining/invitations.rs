//! Invitations to work at a restaurant. The node that takes one sends its message, since the
//! contact is not stored.

use super::propose;
use crate::http::accounts::codes::channel_of;
use crate::http::accounts::login::LoginContext;
use crate::http::orders::render::workplaces;
use crate::http::request::auth::{Person, Staff};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::messages::send_now;
use crate::http::request::reading::{FdIndex, Reads};
use crate::http::request::writing::Log;
use crate::http::restaurants::search::{DerivedIndex, reach, warm};
use api::codes::Code;
use api::joining as shape;
use api::notices::NoticeProvider;
use api::texts::one_line;
use api::wire::Confirmation;
use axum::extract::{Path, State};
use axum::response::IntoResponse;
use domain::ids::NoticeId;
use domain::joining::{InviteStaff, JoinCommand};
use domain::time::DAY_MS;
use node_derived::lists::kitchens::Kitchens;
use node_outbound::notices::{OutgoingMessage, Wording, house, invitation_text};
use node_process::clock;
use node_process::facts::CityFacts;
use std::sync::Arc;
use std::time::Duration;

/// Longest wait for the provider before the request is answered. Sending goes on afterwards.
const SENT_WITHIN: Duration = Duration::from_secs(2);

/// Invite somebody to work at a restaurant, by phone number or e-mail address
///
/// They get a message with the link to the kitchen app, and need no account yet. The invitation
/// holds for 14 days, and only for a person who has confirmed that contact with a code. An
/// operator's invitation gives such a person the role at once. A restaurant can send 40
/// invitations a day.
#[utoipa::path(post, path = "/restaurant/{id}/invitations", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_..")),
    request_body = shape::InviteRequest,
    responses((status = 200, body = shape::InviteAnswer, description = "Invited")))]
pub(super) async fn invite(
    State(facts): State<Arc<CityFacts>>,
    staff: Staff,
    logins: LoginContext,
    Json(body): Json<shape::InviteRequest>,
) -> ApiResult<impl IntoResponse> {
    let (restaurant_id, role) = (staff.restaurant_id, body.role);
    let contact = logins.contacts.read(&body.contact);
    let contact =
        contact.map_err(|why| ApiError::field(Code::FieldInvalid, "/contact", why.to_string()))?;
    let login = logins.login_of(&contact).await?;
    // Messages cost money, so a restaurant's invitations are limited like the attempts of a login.
    logins.limits.login(logins.origin, &logins.vault.digest(&restaurant_id.0))?;
    logins.limits.may_invite(restaurant_id)?;
    let hint = logins.vault.seal_for_city(house(restaurant_id), &hint(&contact.text))?;
    let command = JoinCommand::Invite(InviteStaff { restaurant_id, login, hint, role });
    let (done, _) = propose(&logins.log, staff.caller.actor(), command).await?;

    let view = logins.reads.after_write(done.index).await?.view;
    let restaurant =
        view.restaurant(restaurant_id)?.ok_or_else(|| ApiError::new(Code::RestaurantUnknown))?;
    let account = view.account_by_login(login)?;
    let joined = account.as_ref().is_some_and(|it| it.staff.get(&restaurant_id) >= Some(&role));
    let locale = account.as_ref().and_then(|it| it.locale.as_deref());
    let language = &Wording::choose(&view, &facts, locale)?;
    let link = facts.link(&format!("{}/kitchen/", facts.public_url()));
    let invitation = restaurant.invitations.iter().find(|it| it.login == login);
    let number = invitation.map_or(done.index, |it| it.number);
    let title = one_line(&restaurant.profile.name);
    // A repeated request has the same key, so that the provider sends one message.
    let key = NoticeId::derive(facts.city_number, &[&login.0, &number.to_be_bytes()]);
    let (text, to) =
        (invitation_text(language, &title, &link), (channel_of(&contact.text), contact.text));
    let letter = OutgoingMessage::new(key, to, (title, text), language, DAY_MS);
    let letter = letter.signed(logins.reads.here().company()?.as_deref());
    // Twilio knows no keys, and would send it again.
    let is_paid = logins.parts.providers().of(&letter) == Ok(NoticeProvider::Twilio);
    let sent = (done.changed || !is_paid)
        && logins.limits.count_invitation(restaurant_id)
        && send(&logins, letter).await;
    Ok((done, axum::Json(shape::InviteAnswer { joined, sent, link })))
}

/// Sends a message, and returns whether a provider has taken it in time.
async fn send(logins: &LoginContext, letter: OutgoingMessage) -> bool {
    let (parts, log) = (logins.parts.clone(), logins.log.clone());
    let sending = tokio::spawn(async move {
        let result = Box::pin(send_now(&parts, &log, &letter, None)).await;
        if let Err(error) = &result {
            tracing::warn!(%error, ?letter, "an invitation could not be sent");
        }
        result.is_ok() && !parts.providers().only_stores()
    });
    matches!(tokio::time::timeout(SENT_WITHIN, sending).await, Ok(Ok(true)))
}

/// Shortens a contact to the characters by which its sender can tell invitations apart.
fn hint(contact: &str) -> String {
    let start = |text: &str, letters: usize| text.chars().take(letters).collect::<String>();
    match contact.rsplit_once('@') {
        Some((name, host)) => format!("{}…@{host}", start(name, 2)),
        None => {
            let end = contact.get(contact.len().saturating_sub(3)..).unwrap_or_default();
            format!("{}…{end}", start(contact, 4))
        }
    }
}

/// Withdraw an invitation that is not accepted yet
#[utoipa::path(delete, path = "/restaurant/{id}/invitations/{number}", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("number" = String, Path, description = "Number of the invitation", example = "42")),
    responses((status = 200, body = Confirmation, description = "The invitation is not open")))]
pub(super) async fn withdraw_invitation(
    staff: Staff,
    log: Log,
    Path((_restaurant, number)): Path<(String, String)>,
) -> ApiResult<impl IntoResponse> {
    let rule = "must be the number of an invitation";
    let number =
        number.parse::<u64>().map_err(|_| ApiError::field(Code::ParamInvalid, "number", rule))?;
    let command = JoinCommand::WithdrawInvitation { restaurant_id: staff.restaurant_id, number };
    propose(&log, staff.caller.actor(), command).await
}

/// Accept all invitations to my phone number or e-mail address
///
/// Accepts none until you have confirmed that contact with a one-time code.
#[utoipa::path(post, path = "/me/invitations/accept", tag = "accounts",
    responses((status = 200, body = shape::Workplaces, description = "Your restaurants")))]
pub(super) async fn accept_invitations(
    State(kitchens): State<Arc<Kitchens>>,
    State(reached): State<DerivedIndex>,
    person: Person,
    log: Log,
    reads: Reads,
) -> ApiResult<impl IntoResponse> {
    warm(&reached)?;
    let unknown = || ApiError::new(Code::AccountUnknown);
    let mut read = reads.newest().await?;
    let account = read.view.account(person.account.id)?.ok_or_else(unknown)?;
    if account.verified_at.is_some() {
        reach(&reached, read.index).await;
        let now = clock::now();
        let inviting = kitchens.ids_where(|restaurant| {
            restaurant
                .invitations
                .iter()
                .any(|it| account.has_login(it.login) && now < it.expires_at)
        });
        for restaurant_id in inviting {
            let command = JoinCommand::AcceptInvitation { restaurant_id };
            let (done, _) = propose(&log, person.caller.actor(), command).await?;
            read = reads.after_write(done.index).await?;
        }
    }
    let account = read.view.account(account.id)?.ok_or_else(unknown)?;
    let restaurants = workplaces(&read.view, &account)?;
    Ok((FdIndex(read.index), axum::Json(shape::Workplaces { restaurants })))
}
