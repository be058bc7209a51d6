//! Terms of the city, which operators set: zones, fees, taxes, holidays and time limits.
//!
//! Each section is replaced as a whole, and only if the client has seen the present version. A dry
//! run calls `apply` and calculates the newest orders again, without writing to the log.

mod convert;
pub(super) mod public;

use crate::http::request::auth::{Operator, Writes};
use crate::http::request::body::Json;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::{self, Params, if_match};
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::request::writing::Log;
use api::codes::Code;
use api::terms as shape;
use api::wire::Time;
use axum::extract::State;
use axum::http::{HeaderMap, header};
use axum::response::{IntoResponse, Response};
use convert::{
    parse_country, parse_day, parse_dispatch, parse_fees, parse_holidays, parse_policy,
    parse_selling, parse_settings, parse_taxes, parse_weights, parse_zones, render_country,
    render_day, render_dispatch, render_fees, render_holidays, render_policy, render_selling,
    render_selling_limits, render_settings, render_taxes, render_weights, render_zones,
};
use domain::city::{CityTerms, ScheduledValue, SetTerms, TermsSection, ZoneFound};
use domain::decision::{ANNOUNCED_AT_ONCE, DecisionCommand};
use domain::money::Money;
use domain::order::{Order, OrderTiming};
use domain::pricing::{Terms, reprice};
use domain::time::Timestamp;
use domain::{Actor, Command, Proposal, Rule, Stamp, Verdict, Write};
use geo_index::Area;
use node_derived::lists::kitchens::Kitchens;
use node_people::contacts::Contacts;
use node_process::clock;
use node_process::facts::CityFacts;
use serde::Deserialize;
use std::sync::Arc;
use storage::CityView;

/// Most orders that a dry run evaluates.
const DRY_RUN_ORDERS: u64 = 1_000;
/// Number of orders that a dry run reads at a time.
const DRY_RUN_PAGE: usize = 100;

/// Services and request data needed to change the city's terms, such as zones and fees.
struct TermsContext {
    facts: Arc<CityFacts>,
    area: Area,
    contacts: Contacts,
    operator: Operator<Writes>,
    log: Log,
    reads: Reads,
    headers: HeaderMap,
    dry_run: bool,
    limits: bool,
}

/// Query parameter `?with_limits=` of clients that know the cash limit and the allowance. Released
/// programs refuse answers with those fields, and must not remove them by leaving them out.
#[derive(Debug, Default, Deserialize)]
pub(super) struct WithLimits {
    #[serde(default, rename = "with_limits")]
    limits: bool,
}

/// Query parameter `?dry_run=`: shows the effect of a change of the city's terms without saving it.
#[derive(Debug, Default, Deserialize)]
pub(crate) struct DryRun {
    #[serde(default)]
    pub(crate) dry_run: bool,
}

macro_rules! sections {
    ($($(#[doc = $doc:literal])* $show:ident $(#[doc = $put_doc:literal])* $put:ident
        $path:literal $section:ident $shape:ident $parse:path, $render:path
        $(, with $limits:tt $render_all:path)?;)*) => {
        $(
            $(#[doc = $doc])*
            #[utoipa::path(get, path = $path, tag = "admin",
                $(params(($limits = Option<bool>, Query,
                    description = "Also show the cash limit and the allowance")),)?
                responses((status = 200, body = shape::TermsSection<shape::$shape>,
                        description = "The current and the planned terms; ETag is the version")))]
            pub(super) async fn $show(
                _: Operator,
                reads: Reads,
                Params(_asked): Params<WithLimits>,
            ) -> ApiResult<impl IntoResponse> {
                let render = $render;
                $(let render = if _asked.limits { $render_all } else { render };)?
                let ReadSnapshot { view, index, .. } = reads.current().await?;
                let terms = terms(&view)?;
                let now = clock::now();
                let (holds, planned) = parts(&terms.$section, now);
                let answer = shape::TermsSection {
                    version: terms.version,
                    now: render(holds, None),
                    next: planned.map(|(from, next)| render(next, Some(Time(from)))),
                };
                let tag = [(header::ETAG, params::etag(terms.version))];
                Ok((FdIndex(index), tag, axum::Json(answer)))
            }

            $(#[doc = $put_doc])*
            ///
            /// With `effective_from` the change is planned for that time. Without it, the change
            /// takes effect at once. Both replace a change that was planned before.
            #[utoipa::path(put, path = $path, tag = "admin",
                params(("If-Match" = String, Header,
                    description = "ETag from your last GET; refused if the data has changed since"),
                    $(($limits = Option<bool>, Query,
                        description = "Reset the cash limit and the allowance if absent"),)?
                    ("dry_run" = Option<bool>, Query,
                        description = "Change nothing; show what the newest orders would cost")),
                request_body = shape::$shape,
                responses((status = 200, body = shape::TermsPut, description = "Replaced")))]
            pub(super) async fn $put(
                State(facts): State<Arc<CityFacts>>,
                states: (State<Arc<Kitchens>>, State<Contacts>),
                operator: Operator<Writes>,
                log: Log,
                reads: Reads,
                headers: HeaderMap,
                Params(WithLimits { limits }): Params<WithLimits>,
                Params(DryRun { dry_run }): Params<DryRun>,
                Json(body): Json<shape::$shape>,
            ) -> ApiResult<Response> {
                let (State(kitchens), State(contacts)) = states;
                let area = kitchens.area();
                let asked = TermsContext {
                    facts, area, contacts, operator, log, reads, headers, dry_run, limits,
                };
                let from = body.effective_from.map(|time| time.0);
                let before = terms(&asked.reads.newest().await?.view)?;
                let section = $parse(&asked, &before, body)?;
                put(asked, section, from).await
            }
        )*
    };
}

sections! {
    /// List delivery zones and their fees
    zones
    /// Replace all delivery zones
    put_zones "/zones" zones Zones parse_zones, render_zones;
    /// Get the fees for delivery, service, bags and small orders
    fees
    /// Replace the fees for delivery, service, bags and small orders
    put_fees "/fees" fees Fees parse_fees, render_fees;
    /// Get the city's tax rates
    taxes
    /// Replace the city's tax rates
    put_taxes "/taxes" taxes Taxes parse_taxes, render_taxes;
    /// List the city's holidays, on which restaurants can have other opening hours
    holidays
    /// Replace the list of the city's holidays
    put_holidays "/holidays" holidays Holidays parse_holidays, render_holidays;
    /// Get the city's time limits, commission and courier pay
    settings
    /// Replace the city's time limits, commission and courier pay
    put_settings "/settings" rules Settings parse_settings, render_settings;
    /// Get the city's limits for late orders, refunds and tips
    policy
    /// Replace the city's limits for late orders, refunds and tips
    put_policy "/policy" policy Policy parse_policy, render_policy;
    /// Get the hour at which the city's day begins in reports
    day_start
    /// Replace the hour at which the city's day begins in reports
    put_day_start "/day-start" day DayStart parse_day, render_day;
    /// Get the city's ages for alcohol, and the form of its papers
    country
    /// Replace the city's ages for alcohol, and the form of its papers
    put_country "/country" country CountryTerms parse_country, render_country;
    /// Get the seller of the food, and the ways to pay
    selling
    /// Replace the seller of the food, and the ways to pay
    put_selling "/selling" selling Selling parse_selling, render_selling,
        with "with_limits" render_selling_limits;
    /// Get the city's settings for deliveries, with the load and range of vehicles
    dispatch_terms
    /// Replace the city's settings for deliveries, with the load and range of vehicles
    put_dispatch_terms "/dispatch" dispatch DispatchTerms parse_dispatch, render_dispatch;
    /// Get the weights by which searches rank their results
    search_weights
    /// Replace the weights by which searches rank their results, on all nodes
    put_search_weights "/search/weights" search SearchWeights parse_weights, render_weights;
}

async fn put(
    asked: TermsContext,
    section: TermsSection,
    from: Option<Timestamp>,
) -> ApiResult<Response> {
    let TermsContext { facts, operator, log, reads, headers, dry_run, .. } = asked;
    let seen = if_match(&headers)?.ok_or_else(|| ApiError::new(Code::IfMatchMissing))?;
    let wish = SetTerms { if_version: Some(seen), effective_from: from, section };
    let actor = operator.caller.actor();
    if dry_run {
        let ReadSnapshot { view, index, .. } = reads.newest().await?;
        let tried = move || try_out(&facts, &view, index, actor, wish);
        let tried = tokio::task::spawn_blocking(tried).await;
        let answer =
            tried.map_err(|error| ApiError::internal("trying new terms out", &error))??;
        return Ok((FdIndex(index), axum::Json(answer)).into_response());
    }
    let (before, is_rules) =
        (terms(&reads.here())?, matches!(wish.section, TermsSection::Rules(_)));
    let done = log.propose(actor.clone(), Command::SetTerms(Box::new(wish))).await?;
    let view = reads.after_write(done.index).await?.view;
    let after = terms(&view)?;
    let plan = |terms: &CityTerms| {
        let (now, next) = parts(&terms.rules, clock::now());
        let next = next.map(|(from, it)| (from, it.commission_millionths));
        (now.commission_millionths, next.filter(|it| it.1 != now.commission_millionths))
    };
    // A planned change is announced by a repeat too, which completes an interrupted request.
    let is_news = plan(&before) != plan(&after) || (!done.changed && plan(&after).1.is_some());
    if is_rules && is_news && view.has_rule(Rule::Decisions)? {
        announce_commission(&log, &view, actor).await?;
    }
    let version = after.version;
    let tag = [(header::ETAG, params::etag(version))];
    let answer = axum::Json(shape::TermsPut { version, dry_run: None });
    Ok((tag, done, answer).into_response())
}

/// Applies new terms without writing them, and calculates what the newest orders would have cost.
fn try_out(
    facts: &CityFacts,
    view: &CityView,
    index: u64,
    actor: Actor,
    wish: SetTerms,
) -> ApiResult<shape::TermsPut> {
    let unread = |error| ApiError::internal("trying new terms out", &error);
    let level = domain::Level::of(view).map_err(unread)?;
    let stamp = Stamp { index: index + 1, at: clock::now(), level };
    let moment = wish.effective_from.unwrap_or(stamp.at).max(stamp.at);
    let command = Command::SetTerms(Box::new(wish));
    let proposal = Proposal { actor, request_id: String::new(), command };
    let outcome = domain::apply(view, &stamp, proposal)
        .map_err(|error| ApiError::internal("trying new terms out", &error))?;
    if let Verdict::No(why) = outcome.verdict {
        return Err(why.into());
    }
    let written = outcome
        .writes
        .into_iter()
        .find_map(|write| if let Write::Terms(terms) = write { Some(terms) } else { None });
    let present = terms(view)?;
    let terms = written.unwrap_or_else(|| present.clone());
    let mut sum = DryRunTotals::default();
    let mut cursor = None;
    while sum.orders < DRY_RUN_ORDERS {
        let page = view.recent().orders(&[], cursor, DRY_RUN_PAGE)?;
        for order in &page.orders {
            // A rounded door may lie in another zone.
            if view.has_rounded_door(order)? || order.is_courier_request() {
                continue;
            }
            let mut after = again(facts, view, &terms, (moment, level), order)?;
            // Dishes that were added or removed have left the fees as they were.
            if order.first_receipt.is_some()
                && let Some(now) = again(facts, view, &present, (stamp.at, level), order)?
            {
                after = after.map(|it| Money(it.0 - now.0 + order.receipt.total.0));
            }
            sum.add(order, after);
        }
        cursor = page.next;
        if cursor.is_none() {
            break;
        }
    }
    let dry_run = Some(shape::DryRun {
        orders: sum.orders,
        not_deliverable: sum.not_deliverable,
        dearer: sum.dearer,
        cheaper: sum.cheaper,
        before: facts.money(Money(sum.before)),
        after: facts.money(Money(sum.after)),
    });
    Ok(shape::TermsPut { version: terms.version, dry_run })
}

/// Effect of proposed fees or taxes on recent orders: how many would cost more, cost less or be
/// undeliverable, and their total before and after.
#[derive(Default)]
struct DryRunTotals {
    orders: u64,
    not_deliverable: u64,
    dearer: u64,
    cheaper: u64,
    before: i64,
    after: i64,
}

impl DryRunTotals {
    fn add(&mut self, order: &Order, again: Option<Money>) {
        self.orders += 1;
        let Some(after) = again else {
            self.not_deliverable += 1;
            return;
        };
        let before = order.receipt.total;
        self.dearer += u64::from(after > before);
        self.cheaper += u64::from(after < before);
        // No overflow: a thousand orders of the highest amount are far below the limit.
        self.before += before.0;
        self.after += after.0;
    }
}

/// Recomputes the total of an order under other delivery and tax terms, at a given moment and
/// feature level. `None` if its address is outside their delivery zones.
fn again(
    facts: &CityFacts,
    view: &CityView,
    terms: &CityTerms,
    (moment, level): (Timestamp, domain::Level),
    order: &Order,
) -> ApiResult<Option<Money>> {
    let place = order.destination.as_ref().map(|destination| destination.position);
    let zone = match place.map(|place| terms.zone_of(place, moment)) {
        Some(ZoneFound::Outside) => return Ok(None),
        Some(ZoneFound::Inside(zone)) => Some(zone),
        Some(ZoneFound::NoZones) | None => None,
    };
    let restaurant = view.restaurant(order.restaurant_id)?;
    let road = order.road.filter(|_| terms.dispatch.at(moment).road_fees);
    let with = Terms {
        level,
        language: &facts.language,
        time_zone: &facts.time_zone,
        menu_version: order.receipt.menu_version,
        terms_version: terms.version,
        at: match order.when {
            OrderTiming::Asap => order.placed_at,
            OrderTiming::Slot { start } => start,
        },
        fulfilment: order.fulfilment,
        distance_m: road.map_or(order.distance_m, |road| road.metres),
        restaurant_fee: restaurant.map_or(Money::ZERO, |kitchen| kitchen.profile.delivery_fee),
        zone,
        fees: terms.fees.at(moment),
        taxes: terms.taxes.at(moment),
        country: terms.country.at(moment),
        coupon: None,
    };
    Ok(reprice(&order.receipt, &with).map(|receipt| receipt.total))
}

/// Returns the city's zones, fees, taxes and time limits: as operators have set them, or else as at
/// the city's founding.
fn terms(view: &CityView) -> ApiResult<Arc<CityTerms>> {
    let founded = view.city()?.ok_or_else(|| ApiError::from(domain::Rejection::CityUnknown))?;
    let decided = view.terms()?;
    Ok(decided.unwrap_or_else(|| Arc::new(CityTerms::founding(&founded))))
}

/// Returns the present value of one section of the city's terms, and the planned next value with
/// its start time.
fn parts<T>(section: &ScheduledValue<T>, now: Timestamp) -> (&T, Option<(Timestamp, &T)>) {
    let planned = section.next.as_ref().filter(|(from, _)| *from > now);
    (section.at(now), planned.map(|(from, next)| (*from, next)))
}

/// Tells all restaurants of the city's new commission.
async fn announce_commission(log: &Log, view: &CityView, actor: Actor) -> ApiResult<()> {
    let mut after = None;
    loop {
        let ids = Vec::from_iter(
            view.restaurants_behind(after, ANNOUNCED_AT_ONCE)?.iter().map(|it| it.id),
        );
        after = ids.last().copied();
        if after.is_none() {
            return Ok(());
        }
        log.propose(actor.clone(), DecisionCommand::AnnounceCommission(ids).into()).await?;
    }
}
