//! Overview for operators: orders in progress, and problems that need somebody.

use super::stranded::ShiftRoster;
use crate::http::AppState;
use crate::http::cluster::warnings::{open_troubles, own_report};
use crate::http::joining::couriers::awaits_approval;
use crate::http::orders::render;
use crate::http::request::auth::Operator;
use crate::http::request::csv_table::CsvChunk;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::{Paging, Params};
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use crate::http::restaurants::search::reach;
use crate::troubles::Trouble;
use api::couriers::Courier;
use api::overview::{AttentionItem, NeedKind, Overview, OverviewCounts};
use api::wire::{Page, Time};
use axum::extract::State;
use axum::http::{HeaderMap, header};
use axum::response::IntoResponse;
use domain::Level;
use domain::Rule;
use domain::city::DispatchTerms;
use domain::claim::ClaimState;
use domain::delivery::Delivery;
use domain::fraud::{CaseAbout, CaseState};
use domain::ids::CourierId;
use domain::notice::NoticeState;
use domain::order::{Fulfilment, Order, OrderState};
use domain::time::Timestamp;
use node_derived::lists::kitchens::Kitchens;
use node_outbound::notices::{Wording, trouble_advice};
use node_process::clock;
use parking_lot::Mutex;
use serde::Deserialize;
use std::sync::Arc;
use std::time::{Duration, Instant};
use storage::{CityView, Error, PAGE};

/// Maximum number of problems that the operators' overview lists.
pub(super) const NEEDS: usize = 100;
/// Time before the end of the last shift from which the overview warns.
const LAST_SHIFT_MS: i64 = 45 * domain::time::MINUTE_MS;
/// Number of open orders from which desks share an overview, and the time for which they do.
const SHARED_FROM: usize = 200;
const SHARED_FOR: Duration = Duration::from_secs(3);

/// Last overview of a large city, without its troubles, and its log index. Cheap to clone.
#[derive(Clone, Debug, Default)]
pub(crate) struct SharedOverview(Arc<Mutex<Option<(Instant, u64, Overview)>>>);

impl SharedOverview {
    /// Returns it if it is recent and includes this log index.
    fn including(&self, after: u64) -> Option<(u64, Overview)> {
        let shared = self.0.lock();
        let (made_at, index, overview) = shared.as_ref()?;
        (made_at.elapsed() < SHARED_FOR && *index >= after).then(|| (*index, overview.clone()))
    }
}

/// Count open orders and deliveries, and list problems that need an operator
///
/// The most urgent problem comes first, and each order is listed once. So is each trouble of the
/// whole city, such as a failing backup. With `after` and 200 or more open orders, the answer may
/// be three seconds old.
#[utoipa::path(get, path = "/overview", tag = "admin",
    responses((status = 200, body = Overview, description = "The overview")))]
pub(super) async fn overview(
    State(parts): State<AppState>,
    _: Operator,
    reads: Reads,
    headers: HeaderMap,
) -> ApiResult<impl IntoResponse> {
    let shared = reads.accepted_index().and_then(|after| parts.saved.overview.including(after));
    let (index, mut overview) = match shared {
        Some(shared) => shared,
        None => new_overview(&parts, &reads).await?,
    };
    let troubles = troubles(&parts, &headers)?;
    // Late orders must not hide their cause.
    overview.needs.truncate(NEEDS - troubles.len());
    overview.needs.extend(troubles);
    overview.needs.sort_by_key(|need| need.kind);
    Ok((FdIndex(index), axum::Json(overview)))
}

async fn new_overview(parts: &AppState, reads: &Reads) -> ApiResult<(u64, Overview)> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let couriers = active_couriers(parts, &view, index).await?;
    let (now, made_at) = (parts.clock.now(), Instant::now());
    let terms = DispatchTerms::at(&view, now)
        .map_err(|error| ApiError::internal("reading the limits of vehicles", &error))?;
    let roster = ShiftRoster::new(&parts.couriers, terms, &parts.clock);
    let level = view.level()?.map_or(Level::ONE, |raised| raised.level);
    let desk = OverviewSource { view: &view, kitchens: &parts.kitchens, roster, level, now };
    let mut overview = desk.look(&couriers)?;
    overview.needs.extend(super::staff_tasks::locked_out(parts, &view)?);
    overview.needs.extend(super::staff_tasks::tasks(parts, &view, &couriers)?);
    overview.needs.truncate(NEEDS);
    let is_large = overview.counts.open_orders >= SHARED_FROM;
    *parts.saved.overview.0.lock() = is_large.then(|| (made_at, index, overview.clone()));
    Ok((index, overview))
}

/// Reads the couriers who work, have announced a shift or wait for approval, and perhaps others.
async fn active_couriers(
    parts: &AppState,
    view: &CityView,
    index: u64,
) -> Result<Vec<Arc<domain::courier::Courier>>, Error> {
    reach(&parts.reached, index).await;
    if *parts.reached.borrow() < index {
        return view.all_couriers();
    }
    let ids = parts.outlook.active_couriers().into_iter();
    ids.filter_map(|id| view.courier(id).transpose()).collect()
}

fn troubles(parts: &AppState, headers: &HeaderMap) -> ApiResult<Vec<AttentionItem>> {
    let wanted = headers.get(header::ACCEPT_LANGUAGE).and_then(|it| it.to_str().ok());
    let tags = wanted.unwrap_or_default().split([',', ';', ' ']).chain(["en"]);
    let language = &Wording::choose(&parts.reader.view(), &parts.facts, tags)?;
    let task = |(kind, trouble): (NeedKind, Trouble)| AttentionItem {
        detail: Some(trouble.detail),
        advice: trouble_advice(kind, language).map(str::to_owned),
        ..bare(kind, trouble.since)
    };
    Ok(open_troubles(parts, &own_report(parts)).into_iter().map(task).collect())
}

/// Data for one overview of the city.
struct OverviewSource<'a> {
    view: &'a CityView,
    kitchens: &'a Kitchens,
    roster: ShiftRoster<'a>,
    level: Level,
    /// Current time of the clock that stamps log entries.
    now: Timestamp,
}

impl OverviewSource<'_> {
    fn look(mut self, couriers: &[Arc<domain::courier::Courier>]) -> Result<Overview, Error> {
        let (mut counts, mut needs) = (OverviewCounts::default(), Vec::new());
        (counts.restaurants_open, counts.restaurants_unapproved) =
            self.kitchens.open_and_unapproved(self.now);
        let shifts = self.couriers(couriers, &mut counts)?;
        if self.level.has(Rule::Corrections) {
            needs.extend(self.last_shift(shifts));
            let oldest = self.view.open_differences()?.iter().map(|it| it.found_at).min();
            needs.extend(oldest.map(|since| bare(NeedKind::PaymentDifference, since)));
        }
        needs.extend(self.standing_failures()?);
        self.orders(&mut counts, &mut needs)?;
        self.queues(&mut counts, &mut needs)?;
        needs.sort_by_key(|need| (need.kind, need.since.0));
        needs.truncate(NEEDS);
        Ok(Overview { counts, needs })
    }

    fn orders(
        &mut self,
        counts: &mut OverviewCounts,
        needs: &mut Vec<AttentionItem>,
    ) -> Result<(), Error> {
        // Unpaid orders are left out, since nobody works on them yet.
        let is_open = |state: &OrderState| !state.is_terminal() && *state != OrderState::Pending;
        let open: Vec<OrderState> = OrderState::ALL.into_iter().filter(is_open).collect();
        let (mut before, mut with_food) = (None, Vec::new());
        loop {
            let page = self.view.orders(&open, before, PAGE)?;
            counts.open_orders += page.orders.len();
            for order in &page.orders {
                counts.late_orders += usize::from(is_late(order, self.now));
                let delivery = order.delivery_id.map(|id| self.view.delivery(id));
                match delivery.transpose()?.flatten() {
                    Some(delivery) if delivery.food_with().is_some() => {
                        self.roster.note_hand_over(&delivery);
                        with_food.push((Arc::clone(order), delivery));
                    }
                    delivery => needs.extend(self.need_of(order, delivery.as_deref())?),
                }
            }
            before = page.next;
            if before.is_none() {
                break;
            }
        }
        for order in self.view.ended_with_messages(true)? {
            let asked = order.question_after_end();
            needs.extend(asked.map(|it| self.about(NeedKind::Message, it.at, &order)));
        }
        // These come last, because a hand-over strands the other orders in the same bag.
        for (order, delivery) in with_food {
            needs.extend(self.need_of(&order, Some(&*delivery))?);
        }
        Ok(())
    }

    /// The most urgent problem of an order, if it has one.
    fn need_of(
        &self,
        order: &Order,
        delivery: Option<&Delivery>,
    ) -> Result<Option<AttentionItem>, Error> {
        let found = delivery.map(|delivery| self.roster.task(self.view, order, delivery));
        let mut found = found.transpose()?.flatten();
        if !self.level.has(Rule::StrandedDeliveries) {
            // Rescues do not exist yet, and nodes of the last release must list the same tasks.
            let missing =
                delivery.filter(|it| it.no_courier_at.is_some() && it.missing_at.is_none());
            found = found
                .filter(|(kind, ..)| matches!(kind, NeedKind::DeliveryFailed | NeedKind::PinLocked))
                .or(missing.map(|it| (NeedKind::CourierMissing, it.ready_at, None)));
        }
        let cause = (order.status.state() == OrderState::Accepted).then_some("not_started");
        let silent = order.unanswered_at.map(|at| (NeedKind::KitchenSilent, at, cause));
        let late = is_late(order, self.now);
        let late = late.then_some((NeedKind::OrderLate, order.promised.to, None));
        let courier_id = delivery.and_then(|delivery| delivery.status.holder());
        let asked = order.unanswered_message(courier_id).map(|it| (NeedKind::Message, it.at, None));
        Ok(found.or(silent).or(asked).or(late).map(|(kind, since, detail)| AttentionItem {
            delivery_id: order.delivery_id,
            courier_id,
            detail: detail.map(str::to_owned),
            ..self.about(kind, since, order)
        }))
    }

    fn about(&self, kind: NeedKind, since: Timestamp, order: &Order) -> AttentionItem {
        let restaurant = self.kitchens.get(order.restaurant_id);
        AttentionItem {
            order_id: Some(order.id),
            number: Some(order.id.number()),
            restaurant_id: Some(order.restaurant_id),
            restaurant_name: restaurant.map(|restaurant| restaurant.profile.name.clone()),
            ..bare(kind, since)
        }
    }

    /// Lists one task for each shop with failed dates. Its detail is the latest cause.
    fn standing_failures(&self) -> Result<Vec<AttentionItem>, Error> {
        let task = |list: &Arc<domain::shop::StandingList>| {
            let (first, last) = (list.failures.first()?, list.failures.last()?);
            let shop = self.kitchens.get(list.restaurant_id);
            Some(AttentionItem {
                restaurant_id: Some(list.restaurant_id),
                restaurant_name: shop.map(|shop| shop.profile.name.clone()),
                detail: Some(CsvChunk::word(&last.cause)),
                ..bare(NeedKind::StandingFailed, first.at)
            })
        };
        Ok(self.view.standing_lists()?.iter().filter_map(task).collect())
    }

    /// Warns if the shifts that follow each other end soon, while a restaurant still delivers.
    fn last_shift(&self, mut shifts: Vec<(Timestamp, Timestamp)>) -> Option<AttentionItem> {
        shifts.sort_unstable();
        let end =
            shifts.iter().fold(self.now, |end, it| if it.0 <= end { end.max(it.1) } else { end });
        let is_near = (1..=LAST_SHIFT_MS).contains(&end.ms_since(self.now));
        (is_near && self.kitchens.any_delivers(end)).then(|| AttentionItem {
            detail: Some(end.to_string()),
            ..bare(NeedKind::LastShiftEnds, end.plus_ms(-LAST_SHIFT_MS))
        })
    }

    /// Counts the couriers, and returns the start and end of their present and coming shifts.
    fn couriers(
        &mut self,
        couriers: &[Arc<domain::courier::Courier>],
        counts: &mut OverviewCounts,
    ) -> Result<Vec<(Timestamp, Timestamp)>, Error> {
        let mut shifts = Vec::new();
        for courier in couriers {
            let is_free =
                courier.may_carry() && courier.carrying.is_empty() && courier.offered.is_none();
            counts.couriers_online += usize::from(courier.online);
            let is_reachable = courier.online && self.roster.add(self.view, courier);
            counts.couriers_free += usize::from(courier.online && is_free);
            counts.couriers_free_unreachable +=
                usize::from(courier.online && is_free && !is_reachable);
            counts.couriers_unreachable += usize::from(courier.online && !is_reachable);
            counts.couriers_unapproved += usize::from(awaits_approval(self.view, courier)?);
            let end = courier.shift_until.or(is_reachable.then_some(Timestamp(i64::MAX)));
            shifts.extend(end.map(|end| (self.now, end)));
            shifts.extend(courier.coming_shifts(self.now).map(|it| (it.from, it.until)));
        }
        Ok(shifts)
    }

    /// Counts and lists fraud cases, claims and failed messages that wait for an operator.
    fn queues(
        &self,
        counts: &mut OverviewCounts,
        needs: &mut Vec<AttentionItem>,
    ) -> Result<(), Error> {
        let cases = self.view.fraud_cases(Some(CaseState::Open), None, PAGE)?.cases;
        counts.fraud_cases = cases.len();
        for case in cases {
            let CaseAbout::Order { order_id, .. } = case.about;
            let Some(order) = self.view.order(order_id)? else { continue };
            let need = self.about(NeedKind::FraudCase, case.opened_at, &order);
            needs.push(AttentionItem { case_id: Some(case.id), ..need });
        }
        let claims = self.view.claims(&[ClaimState::Contested], None, PAGE)?.claims;
        counts.claims = claims.len();
        for claim in claims {
            let Some(order) = self.view.order(claim.order_id)? else { continue };
            let need = self.about(NeedKind::Claim, claim.made_at, &order);
            needs.push(AttentionItem { claim_id: Some(claim.id), ..need });
        }
        counts.decisions =
            self.view.decisions(storage::DecisionList::Queue, None, PAGE)?.decisions.len();
        counts.reported_reviews = self.view.reported_reviews(None, PAGE)?.ratings.len();
        let notices = self.view.notices(&[NoticeState::Failed], None, PAGE)?.notices;
        counts.failed_notices = notices.len();
        needs.extend(notices.into_iter().map(|notice| AttentionItem {
            notice_id: Some(notice.id),
            order_id: notice.about.order_id,
            number: notice.about.order_id.map(|order_id| order_id.number()),
            detail: notice.error.clone(),
            ..bare(NeedKind::FailedNotice, notice.at)
        }));
        Ok(())
    }
}

/// Whether an order is later than promised to its customer. Food that waits for the customer to
/// pick it up is not late.
fn is_late(order: &Order, now: Timestamp) -> bool {
    let waits = order.fulfilment == Fulfilment::Pickup && order.status.state() == OrderState::Ready;
    // Orders from early releases have no promised time.
    let was_promised = order.promised.to > order.placed_at;
    was_promised && now > order.promised.to && !waits
}

pub(super) fn bare(kind: NeedKind, since: Timestamp) -> AttentionItem {
    AttentionItem {
        kind,
        since: Time(since),
        order_id: None,
        number: None,
        restaurant_id: None,
        restaurant_name: None,
        delivery_id: None,
        courier_id: None,
        courier_name: None,
        account_id: None,
        date: None,
        claim_id: None,
        case_id: None,
        notice_id: None,
        title: kind.title().to_owned(),
        detail: None,
        advice: None,
    }
}

/// Query of the list of couriers. `?all=true` returns all of them at once instead of one page.
#[derive(Debug, Deserialize)]
pub(super) struct CouriersQuery {
    #[serde(default)]
    all: bool,
    #[serde(default)]
    working: bool,
}

/// List all couriers, sorted by id
#[utoipa::path(get, path = "/couriers", tag = "admin",
    params(("all" = Option<bool>, Query,
        description = "Return all couriers in one answer"),
        ("working" = Option<bool>, Query,
            description = "Return those on shift or with a delivery in one answer, for a map"),
        ("limit" = Option<u32>, Query,
            description = "Rows per page, 1 to 100; 20 if absent", minimum = 1, maximum = 100),
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent")),
    responses((status = 200, body = Page<Courier>, description = "One page")))]
pub(super) async fn couriers(
    State(parts): State<AppState>,
    _: Operator,
    reads: Reads,
    Params(CouriersQuery { all, working }): Params<CouriersQuery>,
    Params(paging): Params<Paging>,
) -> ApiResult<impl IntoResponse> {
    let (after, limit) = (paging.id_cursor::<CourierId>()?, paging.limit()?);
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let now = clock::now();
    let shown = |courier: &domain::courier::Courier| {
        render::courier(&parts.vault, &view, &parts.couriers, now, courier)
    };
    if all || working {
        let mut found = if working {
            active_couriers(&parts, &view, index).await?
        } else {
            view.all_couriers()?
        };
        found.retain(|courier| !working || courier.is_working());
        let data = found.iter().map(|courier| shown(courier)).collect::<Result<_, _>>()?;
        let page = Page { data, next_cursor: None, has_more: false };
        return Ok((FdIndex(index), axum::Json(page)));
    }
    let mut found = view.couriers(after, limit + 1)?;
    let has_more = found.len() > limit;
    found.truncate(limit);
    let next_cursor = found.last().filter(|_| has_more).map(|courier| courier.id.to_string());
    let data = found.iter().map(|courier| shown(courier)).collect::<Result<_, _>>()?;
    Ok((FdIndex(index), axum::Json(Page { data, next_cursor, has_more })))
}
