//! Personal data: export for the person, and erasure when they leave.

use super::login::LoginContext;
use super::{addresses, favourites, notices, profile, sessions};
use crate::http::cities::revocations::{self, CityLinks, erasure};
use crate::http::couriers::export::work_of;
use crate::http::joining::rejection;
use crate::http::money::books::sealing;
use crate::http::money::payment_methods;
use crate::http::orders::claims;
use crate::http::orders::render::{self, OrderAudience};
use crate::http::request::auth::{Operator, Person, Writes};
use crate::http::request::body::Json;
use crate::http::request::closed::forget_at_gateway;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params;
use crate::http::request::reading::Reads;
use crate::http::request::writing::{Log, WriteResult};
use api::audit::AuditEntry;
use api::codes::Code;
use api::people as shape;
use api::wire::Time;
use axum::extract::{Path, State};
use axum::response::IntoResponse;
use domain::account::{Account, Belongings, ErasePerson, ExportPerson, OwnCommand};
use domain::fraud::{CaseAbout, CaseStatus, FraudCase};
use domain::ids::{AccountId, RatingId};
use domain::money::Money;
use domain::notice::Preferences;
use domain::order::Order;
use domain::{Actor, Command};
use node_payments::gateways::GatewayDeletion;
use node_people::vault::Vault;
use node_process::clock;
use node_process::facts::CityFacts;
use raft::CityHandle;
use std::sync::Arc;
use storage::{CaseCursor, CityView, ClaimCursor, OrderCursor, PAGE};

/// Version of the export format.
const FORMAT: u32 = 1;
/// Most pages of orders, and of claims, in one export. Enough for decades of daily orders.
const PAGES: usize = 100;

/// Delete my account
///
/// Destroys the encryption key of your personal data on a majority of the nodes before the answer,
/// and on the others before they answer requests again. Claims, card tokens and the exact doors of
/// your orders are deleted. They leave the servers' files within 30 days, and the backup when that
/// expires. You give up unused vouchers and undecided claims.
///
/// Amounts, dates, ids and the stars of ratings stay, and so do the names on receipts and
/// statements, and the bank accounts of past payouts. For a year, a keyed hash of your contact
/// keeps your debt and the coupons that you have used. A courier's bank account stays for up to 26
/// months after they are paid, and their name and tax details for ten years.
///
/// Refused while you have an open order, or hold cash as a courier. If you log in with codes, set a
/// password first with a code for `reset`.
///
/// With several cities, your home and every city that you have visited erase you. `pending` lists
/// those that follow later.
#[utoipa::path(delete, path = "/me", tag = "accounts", request_body = shape::EraseOwnRequest,
    responses((status = 200, body = shape::ErasureReceipt, description = "The proof of erasure")))]
pub(super) async fn erase_own(
    person: Person,
    logins: LoginContext,
    links: CityLinks,
    desk: ErasureContext,
    Json(body): Json<shape::EraseOwnRequest>,
) -> ApiResult<impl IntoResponse> {
    Box::pin(erasure::own(&links, &desk, &logins, person, body.password)).await
}

/// Erase a person's data at their request
///
/// Use it for requests that arrive by letter or e-mail. It does the same as `DELETE /v1/me`.
/// Repeating it returns the same proof. For a visitor you need the role operator in their home
/// city, too.
#[utoipa::path(post, path = "/people/{account_id}/erase", tag = "admin",
    params(("account_id" = String, Path, description = "Account id, acc_..")),
    request_body = shape::PersonRequest,
    responses((status = 200, body = shape::ErasureReceipt, description = "The proof of erasure")))]
pub(super) async fn erase(
    operator: Operator<Writes>,
    links: CityLinks,
    desk: ErasureContext,
    Path(id): Path<String>,
    Json(body): Json<shape::PersonRequest>,
) -> ApiResult<impl IntoResponse> {
    let account_id = params::id(&id, Code::AccountUnknown)?;
    Box::pin(erasure::by_operator(&links, &desk, &operator, account_id, body.reason)).await
}

/// Export all my personal data
///
/// The export is created for this answer and not stored. The audit chain records that it was handed
/// out. `cities` has your data in other cities, and `missing` names those that did not answer.
#[utoipa::path(post, path = "/me/export", tag = "accounts",
    responses((status = 200, body = shape::Archive, description = "The personal data")))]
pub(super) async fn export_own(
    person: Person,
    links: CityLinks,
    desk: ExportContext,
) -> ApiResult<impl IntoResponse> {
    let wish = ExportPerson { account_id: person.account.id, reason: None };
    revocations::export::everywhere(&links, &desk, person.caller.actor(), wish).await
}

/// Export all my personal data (same as POST /v1/me/export)
///
/// The same as `POST /v1/me/export`, also recorded in the audit chain.
#[utoipa::path(get, path = "/me/export", tag = "accounts",
    responses((status = 200, body = shape::Archive, description = "The personal data")))]
pub(super) async fn show_own(
    person: Person,
    links: CityLinks,
    desk: ExportContext,
) -> ApiResult<impl IntoResponse> {
    let wish = ExportPerson { account_id: person.account.id, reason: None };
    revocations::export::everywhere(&links, &desk, person.caller.actor(), wish).await
}

/// Export a person's data at their request
///
/// Use it for requests that arrive by letter or e-mail. For a visitor, the other cities' parts need
/// the role operator in their home city.
#[utoipa::path(post, path = "/people/{account_id}/export", tag = "admin",
    params(("account_id" = String, Path,
    description = "Account id, acc_..")),
    request_body = shape::PersonRequest,
    responses((status = 200, body = shape::Archive, description = "The personal data")))]
pub(super) async fn export(
    operator: Operator<Writes>,
    links: CityLinks,
    desk: ExportContext,
    Path(id): Path<String>,
    Json(body): Json<shape::PersonRequest>,
) -> ApiResult<impl IntoResponse> {
    let account_id = params::id(&id, Code::AccountUnknown)?;
    let wish = ExportPerson { account_id, reason: Some(body.reason) };
    revocations::export::everywhere(&links, &desk, operator.caller.actor(), wish).await
}

/// Services needed to erase a person's data.
#[derive(axum::extract::FromRequestParts)]
#[from_request(state(crate::http::AppState))]
pub(crate) struct ErasureContext {
    log: Log,
    reads: Reads,
    #[from_request(via(State))]
    vault: Vault,
    #[from_request(via(State))]
    city: CityHandle,
    #[from_request(via(State))]
    parts: crate::http::AppState,
}

impl ErasureContext {
    /// Erases a person. The log entry comes first, so that the erasure applies on every node. Then
    /// the encryption keys are destroyed, and then the request is answered.
    pub(crate) async fn erase(
        &self,
        actor: Actor,
        command: ErasePerson,
    ) -> ApiResult<(WriteResult, shape::ErasureReceipt)> {
        let account_id = command.account_id;
        let view = self.reads.newest().await?.view;
        let courier_name = sealing::seal_courier_name(&self.vault, &view, account_id)?;
        let command = ErasePerson { courier_name, ..command };
        let done =
            self.log.propose(actor, Command::Own(Box::new(OwnCommand::Erase(command)))).await?;
        self.reads.after_write(done.index).await?;
        Ok((done, self.receipt(account_id).await?))
    }

    /// Destroys the key of a person whom this replica knows as erased, and returns the proof.
    pub(crate) async fn receipt(&self, account_id: AccountId) -> ApiResult<shape::ErasureReceipt> {
        let view = self.reads.here();
        let account =
            view.account(account_id)?.ok_or_else(|| ApiError::new(Code::AccountUnknown))?;
        let erased = account.erased.ok_or_else(|| ApiError::new(Code::VerdictUnknown))?;
        forget_at_gateway(self.parts.clone(), GatewayDeletion::Person(account_id));
        let mut destroyed_at = Vec::new();
        if let Some(key) = account.key {
            let gone = self.vault.forget(&self.city, account_id, key, erased.index).await;
            if !gone.by_majority {
                let decided = format!(
                    "the erasure is recorded (log index {}) and all nodes will carry it out, \
                     but only {} have confirmed so far that the key is destroyed",
                    erased.index,
                    gone.by.len(),
                );
                return Err(ApiError::because(Code::VerdictUnknown, decided).retry_after_ms(1_000));
            }
            destroyed_at = gone.by;
        }
        let entries = view.audit_range(erased.index, 1)?;
        let entry = entries.first().filter(|entry| entry.index == erased.index);
        let audit = AuditEntry::from(entry.ok_or_else(|| ApiError::new(Code::Internal))?);
        let (index, at) = (erased.index, Time(erased.at));
        let pending = Vec::new();
        Ok(shape::ErasureReceipt { account_id, index, at, destroyed_at, audit, pending })
    }
}

/// Services needed to export a person's data.
#[derive(axum::extract::FromRequestParts)]
#[from_request(state(crate::http::AppState))]
pub(crate) struct ExportContext {
    log: Log,
    reads: Reads,
    #[from_request(via(State))]
    vault: Vault,
    #[from_request(via(State))]
    facts: Arc<CityFacts>,
}

impl ExportContext {
    /// Records an export, and returns the person's data in this city.
    pub(crate) async fn export(
        &self,
        actor: Actor,
        wish: ExportPerson,
    ) -> ApiResult<(WriteResult, shape::Archive)> {
        let account_id = wish.account_id;
        let done =
            self.log.propose(actor, Command::Own(Box::new(OwnCommand::Export(wish)))).await?;
        let view = self.reads.after_write(done.index).await?.view;
        let archive = self.archive(&view, account_id, done.index)?;
        Ok((done, archive))
    }

    fn archive(&self, view: &CityView, id: AccountId, index: u64) -> ApiResult<shape::Archive> {
        let (facts, vault) = (&*self.facts, &self.vault);
        let account = view.account(id)?.filter(|account| account.is_anybody());
        let account: Arc<Account> = account.ok_or_else(|| ApiError::new(Code::AccountUnknown))?;
        let preferences = view.preferences(id)?;
        let preferences = preferences.unwrap_or_else(|| Arc::new(Preferences::usual(id)));
        let devices = preferences.devices.iter().map(|device| shape::ArchivedDevice {
            device_id: device.id,
            renewed_at: Time(device.renewed_at),
        });
        let saved = view.belongings(id)?;
        let saved = saved.unwrap_or_else(|| Arc::new(Belongings::none(id)));
        let courier = account.courier.map(|id| view.courier(id)).transpose()?.flatten();
        let tab = view.tab(id)?;
        let orders = orders_of(view, id)?;
        let ban = account.ban.as_ref().map(|ban| shape::ArchivedBan {
            reason: vault.open_reason(&ban.reason),
            at: Time(ban.at),
            until: ban.until.map(Time),
        });
        let shown =
            |order: &Arc<Order>| render::order(facts, vault, view, order, OrderAudience::Customer);
        Ok(shape::Archive {
            format: FORMAT,
            made_at: Time(clock::now()),
            index,
            account: profile::render_profile(vault, view, &account)?,
            signed_up_at: Time(account.created_at),
            ban,
            shift_until: courier.as_ref().and_then(|it| it.shift_until).map(Time),
            next_shift: courier.as_ref().and_then(|it| it.next_shift).map(Into::into),
            later_shifts: courier
                .iter()
                .flat_map(|it| &it.later_shifts)
                .map(|it| (*it).into())
                .collect(),
            order_messages: crate::http::orders::messages::written_by(view, vault, id)?,
            vouchers: crate::http::money::vouchers::unused(facts, view, id)?,
            courier_work: courier.as_ref().map(|it| work_of(facts, vault, view, it)).transpose()?,
            courier_rejection: courier.and_then(|it| rejection(vault, id, it.decision.as_ref())),
            notifications: notices::render_preferences(&preferences),
            devices: devices.collect(),
            addresses: addresses::all_shown(vault, &saved)?,
            favourites: favourites::render_favourites(&saved),
            payment_methods: payment_methods::all_shown(vault, &saved)?,
            debt: facts.money(tab.as_ref().map_or(Money::ZERO, |tab| tab.debt)),
            charged_orders: tab.map_or(0, |tab| tab.charged_orders),
            ratings: ratings_of(vault, view, &orders)?,
            orders: orders.iter().map(shown).collect::<ApiResult<_>>()?,
            claims: self.claims_of(view, id)?,
            decisions: crate::http::decisions::exported(facts, vault, view, &account)?,
            sessions: sessions::all_shown(vault, view, &account, None)?,
            reviews: reviews_of(facts, vault, view, id)?,
            tax_details: account
                .courier
                .map(|id| sealing::tax_details(vault, view, domain::ledger::Payee::Courier(id)))
                .transpose()?
                .flatten(),
            bank_account: sealing::exported_bank(vault, view, account.courier)?,
            invoice_to: sealing::exported_buyers(vault, view, &orders)?,
            home_account_id: account.home.as_ref().map(|home| home.account_id),
            cities: Vec::new(),
            missing: Vec::new(),
        })
    }

    fn claims_of(&self, view: &CityView, id: AccountId) -> ApiResult<Vec<api::claims::Claim>> {
        let (mut found, mut before) = (Vec::new(), None::<ClaimCursor>);
        for _ in 0..PAGES {
            let page = view.claims_of_customer(id, before, PAGE)?;
            let shown =
                page.claims.iter().map(|it| claims::render_claim(&self.facts, &self.vault, it));
            found.extend(shown);
            before = page.next;
            if before.is_none() {
                break;
            }
        }
        Ok(found)
    }
}

fn orders_of(view: &CityView, id: AccountId) -> ApiResult<Vec<Arc<Order>>> {
    let (mut found, mut before) = (Vec::new(), None::<OrderCursor>);
    for _ in 0..PAGES {
        let page = view.orders_of_customer(id, before, PAGE)?;
        found.extend(page.orders);
        before = page.next;
        if before.is_none() {
            break;
        }
    }
    Ok(found)
}

fn ratings_of(
    vault: &Vault,
    view: &CityView,
    orders: &[Arc<Order>],
) -> ApiResult<Vec<shape::ArchivedRating>> {
    let mut found = Vec::new();
    for order in orders {
        let Some(rating) = view.rating(RatingId::of(order.id))? else { continue };
        found.push(shape::ArchivedRating {
            order_id: order.id,
            restaurant: Some(rating.stars.restaurant).filter(|stars| *stars > 0),
            courier: rating.stars.courier,
            text: vault.open(order.customer_id, &rating.words).filter(|text| !text.is_empty()),
            rated_at: Time(rating.rated_at),
        });
    }
    Ok(found)
}

fn reviews_of(
    facts: &CityFacts,
    vault: &Vault,
    view: &CityView,
    id: AccountId,
) -> ApiResult<Vec<shape::ArchivedReview>> {
    let (mut found, mut before) = (Vec::new(), None::<CaseCursor>);
    for _ in 0..PAGES {
        let page = view.fraud_cases_of(id, before, PAGE)?;
        found.extend(page.cases.iter().map(|case| review(facts, vault, case)));
        before = page.next;
        if before.is_none() {
            break;
        }
    }
    Ok(found)
}

fn review(facts: &CityFacts, vault: &Vault, case: &FraudCase) -> shape::ArchivedReview {
    let CaseAbout::Order { order_id, .. } = case.about;
    let (by, reason, decided_at) = match &case.status {
        CaseStatus::Open { .. } => (None, None, None),
        CaseStatus::Moot { at } => (None, None, Some(*at)),
        CaseStatus::Allowed { by, reason, at } | CaseStatus::Denied { by, reason, at } => {
            (*by, Some(reason), Some(*at))
        }
    };
    shape::ArchivedReview {
        order_id,
        total: facts.money(case.total),
        at: Time(case.opened_at),
        state: case.status.state(),
        decided_at: decided_at.map(Time),
        by_person: by.is_some(),
        reason: reason.map(|it| vault.open_reason(it)).filter(|it| by.is_some() && !it.is_empty()),
    }
}
