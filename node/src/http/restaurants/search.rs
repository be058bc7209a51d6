//! Full-text search for restaurants and dishes.

use super::filters::FilterQuery;
use super::listing::{summary, write_listing};
use crate::http::AppState;
use crate::http::request::cached_json::{RowWriter, sent};
use crate::http::request::cursors::ShownResults;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::{self, Params};
use crate::http::request::reading::Reads;
use api::codes::Code;
use api::search as shape;
use api::stock::Stock;
use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::IntoResponse;
use domain::order::Fulfilment;
use domain::stock::Supply;
use node_derived::eta::Eta;
use node_derived::lists::cards::{DishNow, VaryingDish, obligatory, targets, text};
use node_derived::lists::door::{Door, Effort, Listing, Occasion, Sorting};
use node_derived::lists::kitchens::Kitchens;
use node_derived::lists::pieces::{write_flag, write_money, write_name, write_number};
use node_derived::lists::suitability::possible;
use node_process::facts::CityFacts;
use search::meaning::{Sort, allergens_named_by_dish};
use search::{DishHit, Filters, MenuIndex, Order, Query, Reading, Rung, Section, Worth};
use serde::Deserialize;
use serde_json::json;
use std::cell::LazyCell;
use std::collections::{BTreeMap, HashMap};
use std::sync::{Arc, LazyLock};
use storage::CityView;
use tokio::sync::watch;

/// Length of the longest text that a brief search reads, in bytes.
const BRIEF_TEXT_BYTES: usize = 48;

/// Query of a search: the text, the customer's coordinates and the page.
#[derive(Debug, Deserialize)]
pub(super) struct SearchParams {
    pub(crate) q: String,
    pub(crate) lat: f64,
    pub(crate) lng: f64,
    pub(crate) limit: Option<usize>,
    cursor: Option<String>,
    offset: Option<usize>,
}

/// Log index that the derived data of this node has reached. 0 while it is being built.
pub(crate) type DerivedIndex = watch::Receiver<u64>;

/// Search restaurants and dishes
///
/// Open restaurants come first, and closed ones show when they open. The answer is the same for
/// everybody at one place, and can be cached for 5 seconds.
#[utoipa::path(get, path = "/search", tag = "browse", security(()),
    params(("q" = String, Query, description = "Search text, such as vegan ramen"),
        ("lat" = f64, Query, description = "Latitude in degrees", minimum = -90, maximum = 90),
        ("lng" = f64, Query, description = "Longitude in degrees", minimum = -180, maximum = 180),
        FilterQuery,
        ("limit" = Option<u32>, Query,
            description = "Rows in each section (restaurants and dishes), 1 to 100; 20 if absent",
            minimum = 1, maximum = 100),
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent"),
        ("offset" = Option<u32>, Query,
            description = "Rows to skip in each section; only `cursor` avoids gaps and repeats"),
        ("after" = Option<u64>, Query,
            description = "Wait for the change with this log index (`Fd-Index` in its answer)")),
    responses((status = 200, body = shape::SearchAnswer,
            description = "Matching restaurants and dishes"),
        (status = 304, description = "Your copy is current")))]
pub(super) async fn search(
    State(parts): State<AppState>,
    reads: Reads,
    headers: HeaderMap,
    query: (Params<SearchParams>, Params<FilterQuery>),
) -> ApiResult<impl IntoResponse> {
    let (Params(asked), Params(wishes)) = query;
    let limit = params::limit(asked.limit)?;
    let cursor = asked.cursor.as_deref().filter(|cursor| !cursor.is_empty());
    let shown = cursor.map(ShownResults::parse).transpose()?;
    let ignored = wishes.sorting()?.1.then_some([(crate::http::request::names::IGNORED, "sort")]);
    // Wrong parameters are reported before any wait. The time of the search is read after it.
    wishes.filters()?;
    wishes.question(asked.lat, asked.lng)?;
    warm(&parts.reached)?;
    let wanted = reads.derived().await?;
    let head = searchable(&parts.kitchens, wanted).await;
    let page = ResultPage { limit, offset: asked.offset.unwrap_or(0), shown, stale: wanted > head };
    let state = parts.clone();
    let read = move |effort| {
        let (index, facts) = (&state.menus, &*state.facts);
        let Some(reading) = reading_of(&asked.q, facts, effort) else { return Ok(None) };
        let request = SearchRequest::of(reading, &wishes, (asked.lat, asked.lng), &state.kitchens)?;
        let context = SearchContext::of(index, &state.kitchens, facts, &request, effort);
        let json = context.answer(&state.eta, &page, &|| reads.here());
        if context.door.gave_up() { Ok(None) } else { json.map(Some) }
    };
    let json = parts.brief_reads.run(&parts.long_reads, read).await?;
    Ok((ignored, sent(&headers, head, wanted <= head, json)))
}

/// Interprets a search text. `None` if that may take more than the given effort.
fn reading_of(text: &str, facts: &CityFacts, effort: Effort) -> Option<Reading> {
    let is_allowed = effort == Effort::Unlimited || text.len() <= BRIEF_TEXT_BYTES;
    is_allowed.then(|| Reading::of(text, &facts.currency))
}

/// A search, combined from its text and its query parameters. If both give a sort order or choose
/// between delivery and pickup, the parameter wins.
pub(super) struct SearchRequest {
    pub(crate) reading: Reading,
    /// Filters from the query parameters, plus those recognised in the search text.
    filters: Filters,
    /// Dish filters from the query parameters only, without those recognised in the search text.
    name_filters: Filters,
    question: Occasion,
    sorting: Option<Sorting>,
    order: Order,
}

impl SearchRequest {
    /// # Errors
    /// `param_invalid` if a parameter is wrong.
    pub(crate) fn of(
        reading: Reading,
        wishes: &FilterQuery,
        (lat, lng): (f64, f64),
        kitchens: &Kitchens,
    ) -> ApiResult<Self> {
        let (mut filters, mut question) = (wishes.filters()?, wishes.question(lat, lng)?);
        let (sorting, _) = wishes.sorting()?;
        let Filters { diets, without, highest_price, .. } = filters;
        let name_filters = Filters { diets, without, highest_price, ..Filters::default() };
        reading.narrow(&mut filters);
        if let Some(fulfilment) = reading.fulfilment().filter(|_| !wishes.has_fulfilment()) {
            question.fulfilment = fulfilment;
        }
        filters.offers |= reading.asks_for_offers()
            && kitchens.offers().any(question.fulfilment, (question.at, &kitchens.time_zone));
        let (sorting, order) = match (sorting, reading.sort()) {
            (Some(_), _) => (sorting, Order::Worth),
            (None, None) => (None, Order::Fit),
            (None, Some(Sort::Cheapest)) => (None, Order::Cheapest),
            (None, Some(Sort::Nearest)) => (Some(Sorting::Distance), Order::FitThenWorth),
            (None, Some(Sort::Fastest)) => (Some(Sorting::Minutes), Order::FitThenWorth),
            (None, Some(Sort::Best)) => (Some(Sorting::Rating), Order::FitThenWorth),
        };
        Ok(Self { reading, filters, name_filters, question, sorting, order })
    }
}

/// Indexes and request data that one search uses. The search runs synchronously.
pub(super) struct SearchContext<'a> {
    index: &'a MenuIndex,
    kitchens: &'a Kitchens,
    facts: &'a CityFacts,
    request: &'a SearchRequest,
    effort: Effort,
    pub(crate) door: Door<'a>,
}

/// Range of search results that a response shows, and flags such as whether its data is stale.
struct ResultPage {
    limit: usize,
    offset: usize,
    shown: Option<ShownResults>,
    stale: bool,
}

/// Snapshot of the city's database, created only when a search first needs it.
type Records<'a> = LazyCell<CityView, &'a dyn Fn() -> CityView>;

impl<'a> SearchContext<'a> {
    pub(crate) fn of(
        index: &'a MenuIndex,
        kitchens: &'a Kitchens,
        facts: &'a CityFacts,
        request: &'a SearchRequest,
        effort: Effort,
    ) -> Self {
        let door = kitchens.door(request.question, &request.filters).with_effort(effort);
        let door = if request.order == Order::Cheapest { door.with_prices() } else { door };
        Self { index, kitchens, facts, request, effort, door }
    }

    /// Calls `ask` with the query for the first page of a text.
    pub(crate) fn with_query<T>(&self, reading: &Reading, ask: impl FnOnce(Query<'_>) -> T) -> T {
        ask(Query {
            reading,
            filters: &self.request.filters,
            name_filters: &self.request.name_filters,
            order: self.request.order,
            limit: search::MAX_PAGE,
            offset: 0,
            standing: &|number| self.door.standing(number, self.request.sorting),
            dish_state: &|restaurant, dish| self.door.dish_state(restaurant, dish),
            count: false,
            horizon: Some(self.door.horizon()),
        })
    }

    /// Searches the text index and returns a part of the matches.
    pub(crate) fn found(
        &self,
        reading: &Reading,
        (offset, limit): (usize, usize),
        shown: Option<&ShownResults>,
        count: bool,
    ) -> ApiResult<search::Answer> {
        let seen = |section, number| {
            shown.is_some_and(|shown| {
                self.door.kitchen(number).is_some_and(|kitchen| shown.has(section, kitchen.id))
            })
        };
        let found = self.with_query(reading, |query| {
            let query = Query { limit, offset, count, ..query };
            match self.effort {
                Effort::Brief => self.index.search_briefly(&query, &seen),
                Effort::Unlimited => self.index.search_on(&query, &seen),
            }
        });
        found.map_err(|error| match error {
            search::SearchError::TooDeep { .. } => {
                ApiError::field(Code::ParamInvalid, "offset", "is at most 1000, with limit")
            }
            search::SearchError::NotBrief => self.give_up(),
            search::SearchError::Broken(_) => ApiError::internal("searching", &error),
        })
    }

    /// Ends a brief search. Nobody sees the error, because the search is repeated without a limit.
    fn give_up(&self) -> ApiError {
        self.door.may_take_long();
        ApiError::new(Code::Shedding)
    }

    fn answer(
        &self,
        eta: &Eta,
        page: &ResultPage,
        view: &dyn Fn() -> CityView,
    ) -> ApiResult<String> {
        let ResultPage { limit, offset, ref shown, stale } = *page;
        let (reading, CityFacts { language, currency, .. }) = (&self.request.reading, self.facts);
        let mut found = self.found(reading, (offset, limit), shown.as_ref(), false)?;
        if self.door.gave_up() {
            return Err(self.give_up());
        }
        let mut cuisine = found.similar.map(|concept| concept.name().to_owned());
        let understood =
            reading.as_searched(&found).understood(&self.request.filters, language, currency);
        let is_first = shown.is_none();
        let elsewhere = if is_first { self.elsewhere(&found.elsewhere, limit) } else { Vec::new() };
        if is_first
            && found.restaurants_found + found.dishes_found == 0
            && !self.request.filters.ask_for_dishes()
            && !reading.filters_dishes()
            && let Some((name, instead)) = self.same_cuisine(&found.elsewhere, offset, limit)?
        {
            (cuisine, found) = (Some(name), search::Answer { rung: Rung::Similar, ..instead });
        }
        let more = [found.restaurants_found, found.dishes_found];
        let more = more.into_iter().any(|found| found > offset.saturating_add(limit));
        // Clients that use `offset` get no cursor.
        let next_cursor = if more && offset == 0 {
            let mut shown = shown.clone().unwrap_or_default();
            let ids = found.restaurants.iter().map(|hit| hit.restaurant);
            ids.for_each(|id| shown.add(Section::Restaurants, id));
            found.dishes.iter().for_each(|hit| shown.add(Section::Dishes, hit.restaurant));
            shown.cursor()
        } else {
            None
        };
        let answer = shape::SearchAnswer {
            restaurants: Vec::new(),
            dishes: Vec::new(),
            similar_dishes: Vec::new(),
            rung: found.rung as u8,
            left_out: found.left_out,
            truncated: found.truncated,
            stale,
            next_cursor,
            has_more: more,
            did_you_mean: found.did_you_mean,
            understood,
            cuisine,
            elsewhere,
            without: reading.avoided_allergens().collect(),
        };
        let mut rows = RowWriter::of(&answer, found.restaurants.len() + found.dishes.len())?;
        let dishes = found.dishes.iter().map(|hit| (hit.number, Some(hit.dish)));
        self.door.prefetch(found.restaurants.iter().map(|hit| (hit.number, None)).chain(dishes));
        rows.next_array()?;
        for seen in found.restaurants.iter().filter_map(|hit| self.door.see(hit.number)) {
            write_listing(rows.row(), self.facts, &seen, eta.listed_shortage(&self.door, &seen));
        }
        // A result needs the stored record only in the moment after its menu changed.
        let view = LazyCell::new(view);
        for is_related in [false, true] {
            rows.next_array()?;
            for hit in found.dishes.iter().filter(|hit| hit.is_related == is_related) {
                self.dish(eta, &mut rows, hit, &view)?;
            }
        }
        Ok(rows.finish())
    }

    /// Writes a dish with its present price and stock, since the index only contains texts.
    fn dish(
        &self,
        eta: &Eta,
        rows: &mut RowWriter,
        hit: &DishHit,
        view: &Records<'_>,
    ) -> ApiResult<()> {
        let Some(seen) = self.door.see(hit.number) else { return Ok(()) };
        let Occasion { fulfilment, at, .. } = self.door.question();
        let prepared = seen.kitchen.cards().and_then(|cards| cards.get(hit.dish));
        let read;
        let (text, now) = match prepared {
            Some(card) => (&*card.text, card.at(fulfilment, at, &self.facts.time_zone)),
            None if self.effort == Effort::Brief => return Err(self.give_up()),
            None => match self.read(&seen, hit.dish, view)? {
                Some(found) => {
                    read = found;
                    (&*read.0, read.1.clone())
                }
                None => return Ok(()),
            },
        };
        let highest = self.request.name_filters.highest_price;
        if highest.is_some_and(|highest| now.price > highest) {
            // The price was raised a moment ago.
            return Ok(());
        }
        let out = rows.row();
        out.push('{');
        out.push_str(text);
        write_money(out, "price", Some(now.price), &self.facts.currency);
        write_flag(out, "available_now", now.sold && seen.state.open);
        write_stock(out, &now.stock);
        write_number(out, "more", hit.more);
        write_name(out, "restaurant");
        write_listing(out, self.facts, &seen, eta.listed_shortage(&self.door, &seen));
        out.push('}');
        Ok(())
    }

    /// Reads a dish from the store. `None` if it is hidden, archived or unsafe by now.
    fn read(
        &self,
        seen: &Listing<'_>,
        dish: u32,
        view: &CityView,
    ) -> ApiResult<Option<(Box<str>, DishNow)>> {
        let Occasion { fulfilment, at, .. } = self.door.question();
        let id = seen.kitchen.id;
        let dish_id = seen.kitchen.cards_so_far().and_then(|cards| cards.id(dish));
        let Some(dish_id) = dish_id else { return Ok(None) };
        let dish = view.dish(id, dish_id)?.filter(|dish| !dish.hidden && !dish.archived);
        let Some(dish) = dish else { return Ok(None) };
        let allergens = possible(&dish.contents(), &allergens_named_by_dish(&dish));
        if allergens.has_any(self.request.filters.without) {
            return Ok(None);
        }
        let mut groups = Vec::new();
        for group in &dish.option_group_ids {
            groups.extend(view.option_group(id, *group)?);
        }
        let (questions, mut stocks) = (obligatory(groups.into_iter()), BTreeMap::new());
        for target in targets(&dish, &questions) {
            stocks.extend(view.stock(id, target)?.map(|stock| (target, stock)));
        }
        let now = VaryingDish { dish: Arc::clone(&dish), questions, stocks };
        let now = now.at(fulfilment, at, &self.facts.time_zone);
        let is_hidden = now.stock.state == Supply::Hidden;
        Ok((!is_hidden)
            .then(|| (text(&dish, &self.facts.language, self.facts.slug_in_urls()), now)))
    }

    /// Suggests alternatives if only restaurants that do not deliver here have the searched dish:
    /// finds restaurants of their most common cuisine. Returns that cuisine and the results.
    fn same_cuisine(
        &self,
        elsewhere: &search::Elsewhere,
        offset: usize,
        limit: usize,
    ) -> ApiResult<Option<(String, search::Answer)>> {
        let mut counts: HashMap<&str, usize> = HashMap::new();
        let kitchens = elsewhere.with_dish.iter().filter_map(|it| self.door.kitchen(*it));
        for cuisine in kitchens.flat_map(|kitchen| &kitchen.restaurant.profile.cuisines) {
            *counts.entry(cuisine).or_default() += 1;
        }
        let most = counts.into_iter().max_by_key(|(name, count)| (*count, *name));
        let Some((cuisine, _)) = most else { return Ok(None) };
        let reading = reading_of(cuisine, self.facts, self.effort);
        let reading = reading.ok_or_else(|| self.give_up())?;
        let found = self.found(&reading, (offset, limit), None, false)?;
        let is_there = found.restaurants_found > 0 && found.rung == Rung::AllWords;
        Ok(is_there.then(|| (cuisine.to_owned(), found)))
    }

    /// Restaurants that have a match but do not deliver here now: the nearest for pickup, open ones
    /// first.
    fn elsewhere(
        &self,
        elsewhere: &search::Elsewhere,
        limit: usize,
    ) -> Vec<api::restaurants::RestaurantSummary> {
        if elsewhere.restaurants.is_empty() && elsewhere.with_dish.is_empty() {
            return Vec::new();
        }
        if !self.door.may_take_long() {
            return Vec::new();
        }
        let question = Occasion { fulfilment: Fulfilment::Pickup, ..self.door.question() };
        let anything = Filters::default();
        let door = self.kitchens.door(question, &anything);
        let Filters { diets, without, .. } = self.request.filters;
        let needs = Filters { diets, without, ..Filters::default() };
        // The dishes matched only by their words, so they may not suit the customer.
        let with_dish = elsewhere.with_dish.iter().filter(|_| !needs.ask_for_dishes());
        let numbers = elsewhere.restaurants.iter().chain(with_dish).filter(|number| {
            let cards = door.kitchen(**number).and_then(|kitchen| kitchen.cards_so_far());
            needs.fit_one_of(cards.map_or(&[], |cards| cards.facts()))
        });
        // A restaurant that is available here has no dish that passes the filters.
        let numbers = numbers.filter(|number| {
            let standing = self.door.standing(**number, None);
            standing.worth == Worth::Nothing || standing.fails != 0
        });
        let mut near: Vec<Listing<'_>> = numbers.filter_map(|number| door.see(*number)).collect();
        let sample = self.request.filters.sample;
        near.retain(|seen| sample.is_none_or(|it| it == seen.kitchen.restaurant.profile.sample));
        near.sort_by_key(|seen| (!seen.state.open, seen.to.distance_m, seen.kitchen.number));
        near.dedup_by_key(|seen| seen.kitchen.number);
        near.truncate(limit);
        near.iter().map(|seen| summary(self.facts, seen)).collect()
    }
}

/// Writes the stock of a dish as a further field of a JSON object.
fn write_stock(out: &mut String, stock: &Stock) {
    /// The stock of most dishes, whose portions nobody counts.
    static USUAL: LazyLock<String> = LazyLock::new(|| json!(Stock::default()).to_string());
    write_name(out, "stock");
    if *stock == Stock::default() {
        out.push_str(&USUAL);
    } else {
        out.push_str(&json!(stock).to_string());
    }
}

/// Waits briefly until derived data includes this log index. After the timeout the request is
/// answered with older data, and the answer states its log index.
pub(crate) async fn reach(reached: &DerivedIndex, index: u64) {
    if *reached.borrow() >= index {
        return;
    }
    let mut reached = reached.clone();
    let there = reached.wait_for(|reached| *reached >= index);
    let _ = tokio::time::timeout(crate::http::request::reading::BROWSE_WITHIN, there).await;
}

/// Waits briefly until the search includes all changes of names and menus up to the log entry
/// `index`. Returns the log index that it has reached.
pub(super) async fn searchable(kitchens: &Kitchens, index: u64) -> u64 {
    if *kitchens.searchable.borrow() < index {
        reach(&kitchens.searchable.subscribe(), index).await;
    }
    *kitchens.searchable.borrow()
}

/// Rejects searches while the search index is being built.
pub(crate) fn warm(reached: &DerivedIndex) -> ApiResult<()> {
    if *reached.borrow() == 0 {
        return Err(ApiError::new(Code::Warming).retry_after_ms(500));
    }
    Ok(())
}
