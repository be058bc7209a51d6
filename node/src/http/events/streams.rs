//! Live events as server-sent events: of an order, of a restaurant, of a courier's work, or all
//! that the caller may see.
//!
//! Events have the ids of the event feed. A client that sends the last one as `Last-Event-ID`, to
//! any node, continues after it. Keep-alive messages contain an id too, so that a client with few
//! events still advances in the feed. Courier positions have no id, and only the newest is sent.
//! With `?with_state=true`, events are preceded by the state that they have led to.

use super::stream_access::{LOOK_EVERY, StreamAccess};
use super::stream_state::{StateSubject, StateWatch};
use super::{cursor, expired, types};
use crate::http::AppState;
use crate::http::orders::render::OrderAudience;
use crate::http::orders::{delivery_of, tracked, visible};
use crate::http::request::auth::{
    AsKnown, Audience, CourierSelf, Person, Principal, Staff, viewer_at,
};
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::Params;
use crate::http::request::reading::Reads;
use api::codes::Code;
use api::orders::Arrival;
use axum::body::Body;
use axum::extract::{FromRef, FromRequestParts, Path, State};
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderValue, header};
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use domain::ids::OrderId;
use domain::order::Order;
use domain::{Cursor, Viewer};
use node_derived::eta::Eta;
use node_live::hub::{EventFilter, FeedFollower, FollowEnd, LiveEvent, LiveHub, Seat, frame};
use node_live::tracking::{CourierTracker, Tracking, next_position};
use node_process::facts::CityFacts;
use serde::Deserialize;
use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;
use storage::Reader;
use tokio::time::{Instant, Interval, MissedTickBehavior};

/// Time after which browsers reconnect, in milliseconds.
const AGAIN_MS: u64 = 1_000;
/// Events that are already available are sent together, up to this many bytes.
const TOGETHER_BYTES: usize = 32 << 10;
/// Interval at which an order's arrival is estimated again while it has no events.
const ARRIVAL_EVERY: Duration = Duration::from_secs(10);
/// Interval of keep-alive messages in an order's stream that sends only changes.
const SLOW_BEATS: Duration = Duration::from_secs(15);

/// Query parameters of a stream: the cursor at which it begins, and the event types.
#[derive(Debug, Deserialize)]
pub(super) struct StreamQuery {
    after: Option<String>,
    types: Option<String>,
}

/// Query parameter of an order's stream that asks for its estimated arrival.
#[derive(Debug, Deserialize)]
pub(super) struct ArrivalQuery {
    #[serde(default)]
    arrival: bool,
}

/// Query parameters of a stream that ask for the event `state`, and for no repeats.
#[derive(Debug, Deserialize)]
pub(super) struct StateQuery {
    #[serde(default)]
    with_state: bool,
    #[serde(default)]
    only_changes: bool,
}

impl StateQuery {
    fn watch(
        &self,
        parts: AppState,
        caller: Principal,
        of: StateSubject,
    ) -> Option<Box<StateWatch>> {
        self.with_state.then(|| Box::new(StateWatch::new(parts, caller, of, self.only_changes)))
    }
}

/// Services that every stream needs.
#[derive(Clone, Debug)]
pub(crate) struct StreamContext {
    pub live: LiveHub,
    pub reader: Reader,
    pub facts: Arc<CityFacts>,
}

impl<S> FromRequestParts<S> for StreamContext
where
    S: Send + Sync,
    LiveHub: FromRef<S>,
    Reader: FromRef<S>,
    Arc<CityFacts>: FromRef<S>,
{
    type Rejection = Infallible;

    async fn from_request_parts(_: &mut Parts, state: &S) -> Result<Self, Infallible> {
        let (live, reader) = (LiveHub::from_ref(state), Reader::from_ref(state));
        Ok(Self { live, reader, facts: Arc::from_ref(state) })
    }
}

/// Follow events of the city, such as placed orders (server-sent events)
///
/// Sends the same events as `GET /v1/events`, after `Last-Event-ID` or `after`, otherwise from now
/// on. An event `resync` means that those events are no longer kept, and says where to continue.
#[utoipa::path(get, path = "/events/stream", tag = "events",
    params(("Last-Event-ID" = Option<String>, Header,
        description = "Send events after this event id, such as 812.0"),
        ("after" = Option<String>, Query,
            description = "Same as Last-Event-ID, for clients that cannot set headers"),
        ("types" = Option<String>, Query,
            description = "Only these event types, such as order.placed,order.*; all if absent"),
        ("restaurant_id" = Option<String>, Query,
            description = "Only events of this restaurant, res_..; required for its staff")),
    responses((status = 200, content_type = "text/event-stream", body = String,
            description = "The events")))]
pub(super) async fn all(
    source: StreamContext,
    audience: Audience,
    headers: HeaderMap,
    Params(start): Params<StreamQuery>,
) -> ApiResult<Response> {
    let Audience { caller, viewer } = audience;
    let which = EventFilter { viewer, order: None, types: types(start.types.as_deref())? };
    let after = start.place(&headers)?.unwrap_or_else(|| source.live.head());
    Ok(Stream::new(&source, caller, which, after)?.response())
}

/// Follow an order's steps and its courier's position (server-sent events)
///
/// Sends the order's events that you may see, from the first or after `Last-Event-ID`. An event
/// `position` shows where the courier is and has no id.
#[utoipa::path(get, path = "/order/{order_id}/stream", tag = "orders",
    params(("order_id" = String, Path, description = "Order id, ord_.."),
        ("arrival" = Option<bool>, Query,
            description = "Also send `arrival` of the status as an event, whenever it changes"),
        ("with_state" = Option<bool>, Query,
            description = "Also send the order and its status as events `state`: StreamedOrder"),
        ("only_changes" = Option<bool>, Query,
            description = "Repeat no state or position, and send keep-alives every 15 seconds"),
        ("Last-Event-ID" = Option<String>, Header,
            description = "Send events after this event id, such as 812.0"),
        ("after" = Option<String>, Query,
            description = "Same as Last-Event-ID, for clients that cannot set headers")),
    responses((status = 200, content_type = "text/event-stream", body = String,
            description = "The events")))]
pub(super) async fn of_order(
    source: StreamContext,
    State(parts): State<AppState>,
    AsKnown(person): AsKnown<Person>,
    headers: HeaderMap,
    Params(start): Params<StreamQuery>,
    Params(wanted): Params<ArrivalQuery>,
    Params(with): Params<StateQuery>,
    Path(order_id): Path<String>,
) -> ApiResult<Response> {
    let reads = Reads::plain(parts.city.clone(), source.reader.clone());
    let (order, which, map) =
        followed(&source, &reads, &parts.tracking, &person, &order_id).await?;
    let after = match start.place(&headers)? {
        Some(after) => after,
        None => beginning(&source.reader, &order)?,
    };
    let (caller, eta) = (Principal::Person(person.caller), Arc::clone(&parts.eta));
    let states = with.watch(parts, caller, StateSubject::Order(order.id));
    let mut stream = Stream { states, map, ..Stream::new(&source, caller, which, after)? };
    if with.only_changes {
        stream.beats = every(SLOW_BEATS);
        stream.map.iter_mut().for_each(CourierTracker::stop_repeating);
    }
    let look_at = Instant::now();
    stream.arrival =
        wanted.arrival.then(|| ArrivalWatch { eta, order_id: order.id, sent: None, look_at });
    Ok(stream.response())
}

/// Follow a restaurant's orders and other events (server-sent events)
///
/// Sends events of its orders, menu and claims, after `Last-Event-ID` or `after`, otherwise from
/// now on.
#[utoipa::path(get, path = "/restaurant/{id}/stream", tag = "restaurants",
    params(("id" = String, Path, description = "Restaurant id, res_.."),
        ("with_state" = Option<bool>, Query,
            description = "Also send the current orders as events `state`: StreamedTickets"),
        ("only_changes" = Option<bool>, Query, description = "Repeat no state"),
        ("Last-Event-ID" = Option<String>, Header,
            description = "Send events after this event id, such as 812.0"),
        ("after" = Option<String>, Query,
            description = "Same as Last-Event-ID, for clients that cannot set headers")),
    responses((status = 200, content_type = "text/event-stream", body = String,
            description = "The events")))]
pub(super) async fn of_restaurant(
    source: StreamContext,
    State(parts): State<AppState>,
    staff: Staff,
    headers: HeaderMap,
    Params(start): Params<StreamQuery>,
    Params(with): Params<StateQuery>,
) -> ApiResult<Response> {
    let which = EventFilter::all_for(staff.viewer);
    let after = start.place(&headers)?.unwrap_or_else(|| source.live.head());
    let states = with.watch(parts, staff.caller, StateSubject::Kitchen(staff.restaurant_id));
    Ok(Stream { states, ..Stream::new(&source, staff.caller, which, after)? }.response())
}

/// Follow a courier's offers and deliveries (server-sent events)
///
/// Sends events of the courier's offers and deliveries, after `Last-Event-ID` or `after`, otherwise
/// from now on.
#[utoipa::path(get, path = "/delivery/{id}/stream", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own"),
        ("with_state" = Option<bool>, Query,
            description = "Also send the assignments as events `state`: StreamedWork"),
        ("only_changes" = Option<bool>, Query,
            description = "Repeat no state, and add the waiting deliveries to it"),
        ("Last-Event-ID" = Option<String>, Header,
            description = "Send events after this event id, such as 812.0"),
        ("after" = Option<String>, Query,
            description = "Same as Last-Event-ID, for clients that cannot set headers")),
    responses((status = 200, content_type = "text/event-stream", body = String,
            description = "The events")))]
pub(super) async fn of_courier(
    source: StreamContext,
    State(parts): State<AppState>,
    courier: CourierSelf,
    headers: HeaderMap,
    Params(start): Params<StreamQuery>,
    Params(with): Params<StateQuery>,
) -> ApiResult<Response> {
    let which = EventFilter::all_for(Viewer::Courier(courier.courier_id));
    let after = start.place(&headers)?.unwrap_or_else(|| source.live.head());
    let caller = Principal::Person(courier.caller);
    let states = with.watch(parts, caller, StateSubject::Courier(courier.courier_id));
    Ok(Stream { states, ..Stream::new(&source, caller, which, after)? }.response())
}

impl StreamQuery {
    /// Cursor at which the stream begins. The header `Last-Event-ID` wins over `?after=`, since a
    /// reconnecting client updates only the header.
    pub(crate) fn place(&self, headers: &HeaderMap) -> ApiResult<Option<Cursor>> {
        let header = headers.get("last-event-id").filter(|id| !id.is_empty());
        match (header.map(|id| id.to_str()), &self.after) {
            (Some(Ok(id)), _) => cursor("Last-Event-ID", id).map(Some),
            (Some(Err(_)), _) => {
                Err(ApiError::field(Code::ParamInvalid, "Last-Event-ID", "must be an event id"))
            }
            (None, Some(after)) => cursor("after", after).map(Some),
            (None, None) => Ok(None),
        }
    }
}

/// Prepares the live tracking of an order. Returns the order, a filter for the events that this
/// person may see, and the source of the courier's position if they may see it.
pub(super) async fn followed(
    source: &StreamContext,
    reads: &Reads,
    tracking: &Tracking,
    person: &Person,
    order_id: &str,
) -> ApiResult<(Arc<Order>, EventFilter, Option<CourierTracker>)> {
    // Later events come in the stream, so only a courier, whose right can end, needs newer data.
    let known = visible(&reads.here(), &person.account, order_id).ok();
    let (order, eyes) = match known.filter(|(_, eyes)| *eyes != OrderAudience::Courier) {
        Some(known) => known,
        None => tracked(&reads.tracking().await?, &person.account, order_id)?,
    };
    let viewer = match eyes {
        OrderAudience::Customer => Viewer::Person(order.customer_id, None),
        OrderAudience::Operator => Viewer::Operator,
        OrderAudience::Kitchen => viewer_at(&person.account, order.restaurant_id),
        OrderAudience::Courier => Viewer::Person(person.account.id, person.account.courier),
    };
    // A courier does not get the position, since the delivery may pass to another courier.
    let has_map = order.destination.is_some() && eyes != OrderAudience::Courier;
    let on_map =
        has_map.then(|| CourierTracker::new(tracking, &source.reader, order.id, eyes.into()));
    let which = EventFilter::of_order(viewer, order.id);
    Ok((order, which, on_map))
}

/// Cursor before the first event of an order. If those events were already deleted, the oldest
/// cursor of the feed.
pub(super) fn beginning(reader: &Reader, order: &Order) -> ApiResult<Cursor> {
    let placed = Cursor::after_entry(order.placed_index.saturating_sub(1));
    Ok(placed.max(reader.view().feed_oldest()?))
}

/// One connected client. Events are only read when the client is ready for them, so a slow client
/// uses no extra memory.
struct Stream {
    source: StreamContext,
    follow: FeedFollower,
    viewer: Viewer,
    standing: StreamAccess,
    map: Option<CourierTracker>,
    arrival: Option<ArrivalWatch>,
    states: Option<Box<StateWatch>>,
    beats: Interval,
    state: Phase,
    _seat: Seat,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    Opened,
    Runs,
    Over,
}

impl Stream {
    fn new(
        source: &StreamContext,
        caller: Principal,
        which: EventFilter,
        after: Cursor,
    ) -> ApiResult<Self> {
        let StreamContext { live, reader, facts } = source;
        let seat = live.seat(caller.account_id())?;
        let viewer = which.viewer;
        let standing = StreamAccess::new(live, reader, caller, viewer, which.order);
        Ok(Self {
            source: source.clone(),
            follow: FeedFollower::new(live, reader, facts, which, after),
            viewer,
            standing,
            map: None,
            arrival: None,
            states: None,
            beats: every(LOOK_EVERY),
            state: Phase::Opened,
            _seat: seat,
        })
    }

    fn response(self) -> Response {
        let frames = futures_util::stream::unfold(self, |mut stream| async move {
            let frame = stream.next().await?;
            Some((Ok::<_, Infallible>(frame), stream))
        });
        let mut response = Body::from_stream(frames).into_response();
        let headers = response.headers_mut();
        let says = HeaderValue::from_static;
        headers.insert(header::CONTENT_TYPE, says("text/event-stream"));
        headers.insert(header::CACHE_CONTROL, says("no-cache"));
        headers.insert("x-accel-buffering", says("no"));
        response
    }

    /// Returns the next bytes. `None` at the end of the stream.
    async fn next(&mut self) -> Option<Bytes> {
        match self.state {
            Phase::Opened => {
                self.state = Phase::Runs;
                return Some(self.after_state(&[], format!("retry: {AGAIN_MS}\n\n").into()).await);
            }
            Phase::Runs => {}
            Phase::Over => return None,
        }
        let stop = self.source.live.stop.clone();
        loop {
            let look = tokio::select! {
                () = stop.cancelled() => return None,
                told = self.follow.next() => return self.tell(told).await,
                () = self.standing.stirs() => false,
                _ = self.beats.tick() => true,
                seen = next_position(&mut self.map) => return Some(seen.frame()),
                Some(frame) = next_arrival(&mut self.arrival, &self.source.reader) => {
                    return Some(frame);
                }
            };
            if let Err(why) = self.standing.look() {
                return Some(self.end("end", None, why));
            }
            if look {
                // The id is a cursor from which the client can continue.
                let alive = format!(": alive\nid: {}\n\n", self.follow.passed());
                return Some(self.after_state(&[], alive.into()).await);
            }
        }
    }

    async fn tell(&mut self, told: Result<Arc<LiveEvent>, FollowEnd>) -> Option<Bytes> {
        let told = match told {
            Ok(told) => told,
            Err(FollowEnd::Over) => return None,
            Err(FollowEnd::Expired { oldest }) => {
                let head = self.source.live.head();
                let why = expired(oldest, head, self.viewer);
                return Some(self.end("resync", Some(head), why));
            }
        };
        if let Some(watch) = &mut self.arrival {
            watch.look_at = Instant::now();
        }
        let (mut bytes, mut events) = (told.frame().len(), vec![told]);
        // Adds events that are already available. An error is returned by the next call.
        while bytes < TOGETHER_BYTES
            && let Ok(Some(next)) = self.follow.try_next()
        {
            bytes += next.frame().len();
            events.push(next);
        }
        let frames = match &events[..] {
            [only] => only.frame(),
            all => Vec::from_iter(all.iter().map(|it| it.frame())).concat().into(),
        };
        Some(self.after_state(&events, frames).await)
    }

    /// Puts a new state before `frames`, if the stream has one. A reader then never sees an event
    /// without its result.
    async fn after_state(&mut self, events: &[Arc<LiveEvent>], frames: Bytes) -> Bytes {
        let (Some(states), standing) = (&mut self.states, &self.standing) else { return frames };
        match states.next(events, || standing.look()).await {
            Ok(Some(state)) => [state, frames].concat().into(),
            Ok(None) => frames,
            Err(why) => self.end("end", None, why),
        }
    }

    fn end(&mut self, event: &str, id: Option<Cursor>, why: ApiError) -> Bytes {
        self.state = Phase::Over;
        let problem = why.problem("/v1/events/stream", "stream");
        frame(id, event, &serde_json::to_string(&problem).unwrap_or_default())
    }
}

/// Source of the estimated arrivals of one order.
struct ArrivalWatch {
    eta: Arc<Eta>,
    order_id: OrderId,
    sent: Option<Arrival>,
    look_at: Instant,
}

/// Waits until the estimate differs from the last one that was sent. `None` without a watch, and
/// after the end of the order. Can be cancelled without losing an estimate.
async fn next_arrival(watch: &mut Option<ArrivalWatch>, reader: &Reader) -> Option<Bytes> {
    let watch = watch.as_mut()?;
    loop {
        tokio::time::sleep_until(watch.look_at).await;
        watch.look_at = Instant::now() + ARRIVAL_EVERY;
        let view = reader.view();
        let order = view.order(watch.order_id).ok()??;
        let arrival = watch.eta.arrival(&order, delivery_of(&view, &order).ok()?.as_deref())?;
        if watch.sent.replace(arrival) != Some(arrival) {
            return Some(frame(None, "arrival", &serde_json::to_string(&arrival).ok()?));
        }
    }
}

/// Creates a timer whose first tick comes after one period.
pub(crate) fn every(period: Duration) -> Interval {
    let mut ticks = tokio::time::interval_at(Instant::now() + period, period);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    ticks
}
