//! Full-text search for restaurants and dishes.

use super::cached_json::{sent, with_rows};
use super::cursors::ShownResults;
use super::error::{ApiError, ApiResult};
use super::filters::FilterQuery;
use super::params::{self, Params};
use super::reading::Reads;
use crate::derived::cards::{DishNow, VaryingDish, obligatory, targets, text};
use crate::derived::door::{Door, Listing, Occasion, Sorting};
use crate::derived::kitchens::Kitchens;
use crate::derived::pieces::{
    ROW_BYTES, write_card, write_flag, write_money, write_name, write_number,
};
use crate::node::CityFacts;
use api::choices;
use api::codes::Code;
use api::problem::Problem;
use api::search as shape;
use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::IntoResponse;
use domain::order::Fulfilment;
use domain::stock::Supply;
use search::meaning::Sort;
use search::{DishHit, Filters, Horizon, MenuIndex, Order, Query, Reading, Rung, Section, Worth};
use serde::Deserialize;
use std::cell::LazyCell;
use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;
use storage::CityView;
use tokio::sync::watch;

/// Query of a search: the text, the customer's coordinates and the page.
#[derive(Debug, Deserialize)]
pub(super) struct SearchParams {
    q: String,
    lat: f64,
    lng: f64,
    limit: Option<usize>,
    cursor: Option<String>,
    offset: Option<usize>,
}

/// Log index that the derived data of this node has reached. 0 while it is being built.
pub(crate) type DerivedIndex = watch::Receiver<u64>;

/// Search restaurants and dishes
///
/// Open restaurants come first, and closed ones show when they open. The answer is the same for
/// everybody at one place, and can be cached for 5 seconds.
#[utoipa::path(get, path = "/search", tag = "browse",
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
        (status = 304, description = "Your copy is current"),
        (status = "default", body = Problem, description = "Error; `code` names the reason")))]
pub(super) async fn search(
    State(index): State<MenuIndex>,
    State(kitchens): State<Arc<Kitchens>>,
    State(facts): State<Arc<CityFacts>>,
    State(reached): State<DerivedIndex>,
    reads: Reads,
    headers: HeaderMap,
    query: (Params<SearchParams>, Params<FilterQuery>),
) -> ApiResult<impl IntoResponse> {
    let (Params(asked), Params(wishes)) = query;
    let limit = params::limit(asked.limit)?;
    let request = SearchRequest::of(&asked.q, &wishes, (asked.lat, asked.lng), &facts)?;
    let cursor = asked.cursor.as_deref().filter(|cursor| !cursor.is_empty());
    let shown = cursor.map(ShownResults::parse).transpose()?;
    warm(&reached)?;
    let wanted = reads.derived().await?;
    let head = searchable(&kitchens, wanted).await;
    let page = ResultPage { limit, offset: asked.offset.unwrap_or(0), shown, stale: wanted > head };
    let json =
        SearchContext::of(&index, &kitchens, &facts, &request).answer(page, &|| reads.here())?;
    let ignored = request.ignores_sort.then_some([(super::names::IGNORED, "sort")]);
    Ok((ignored, sent(&headers, head, wanted <= head, json)))
}

/// A search, combined from its text and its query parameters. If both give a sort order or choose
/// between delivery and pickup, the parameter wins.
pub(super) struct SearchRequest {
    pub(super) reading: Reading,
    /// Filters from the query parameters, plus those recognised in the search text.
    filters: Filters,
    /// Dish filters from the query parameters only, without those recognised in the search text.
    name_filters: Filters,
    question: Occasion,
    sorting: Option<Sorting>,
    order: Order,
    /// Whether the parameter `sort` has an unknown value.
    ignores_sort: bool,
}

impl SearchRequest {
    /// # Errors
    /// `param_invalid` if a parameter is wrong.
    pub(super) fn of(
        text: &str,
        wishes: &FilterQuery,
        (lat, lng): (f64, f64),
        facts: &CityFacts,
    ) -> ApiResult<Self> {
        let (mut filters, mut question) = (wishes.filters()?, wishes.question(lat, lng)?);
        let (sorting, ignores_sort) = wishes.sorting()?;
        let Filters { diets, without, highest_price, .. } = filters;
        let name_filters = Filters { diets, without, highest_price, ..Filters::default() };
        let reading = Reading::of(text, &facts.currency);
        reading.narrow(&mut filters);
        if let Some(fulfilment) = reading.fulfilment().filter(|_| !wishes.has_fulfilment()) {
            question.fulfilment = fulfilment;
        }
        let (sorting, order) = match (sorting, reading.sort()) {
            (Some(_), _) => (sorting, Order::Worth),
            (None, None) => (None, Order::Fit),
            (None, Some(Sort::Cheapest)) => (None, Order::Cheapest),
            (None, Some(Sort::Nearest)) => (Some(Sorting::Distance), Order::FitThenWorth),
            (None, Some(Sort::Fastest)) => (Some(Sorting::Minutes), Order::FitThenWorth),
            (None, Some(Sort::Best)) => (Some(Sorting::Rating), Order::FitThenWorth),
        };
        Ok(Self { reading, filters, name_filters, question, sorting, order, ignores_sort })
    }
}

/// Indexes and request data that one search uses. The search runs synchronously.
pub(super) struct SearchContext<'a> {
    index: &'a MenuIndex,
    kitchens: &'a Kitchens,
    facts: &'a CityFacts,
    request: &'a SearchRequest,
    pub(super) door: Door<'a>,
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
    pub(super) fn of(
        index: &'a MenuIndex,
        kitchens: &'a Kitchens,
        facts: &'a CityFacts,
        request: &'a SearchRequest,
    ) -> Self {
        let door = kitchens.door(request.question, &request.filters);
        let door = if request.order == Order::Cheapest { door.with_prices() } else { door };
        Self { index, kitchens, facts, request, door }
    }

    /// Searches the text index and returns a part of the matches.
    pub(super) fn found(
        &self,
        reading: &Reading,
        (offset, limit): (usize, usize),
        shown: Option<&ShownResults>,
        count: bool,
    ) -> ApiResult<search::Answer> {
        let query = Query {
            reading,
            filters: &self.request.filters,
            name_filters: &self.request.name_filters,
            order: self.request.order,
            limit,
            offset,
            standing: &|number| self.door.standing(number, self.request.sorting),
            dish_state: &|restaurant, dish| self.door.dish_state(restaurant, dish),
            count,
            horizon: Some(Horizon {
                from: self.door.here(),
                highest_factor: &|distance_m| {
                    self.door.highest_factor(distance_m, self.request.sorting)
                },
            }),
        };
        let found = match shown {
            None => self.index.search(&query),
            Some(shown) => self.index.search_on(&query, &|section, number| {
                let kitchen = self.door.kitchen(number);
                kitchen.is_some_and(|kitchen| shown.has(section, kitchen.restaurant.id))
            }),
        };
        found.map_err(|error| match error {
            search::SearchError::TooDeep { .. } => {
                ApiError::field(Code::ParamInvalid, "offset", "is at most 1000, with limit")
            }
            search::SearchError::Broken(_) => ApiError::internal("searching", &error),
        })
    }

    fn answer(&self, page: ResultPage, view: &dyn Fn() -> CityView) -> ApiResult<String> {
        let ResultPage { limit, offset, shown, stale } = page;
        let (reading, CityFacts { language, currency, .. }) = (&self.request.reading, self.facts);
        let mut found = self.found(reading, (offset, limit), shown.as_ref(), false)?;
        let mut cuisine = found.similar.map(|concept| concept.name().to_owned());
        let is_first = shown.is_none();
        let elsewhere = if is_first { self.elsewhere(&found.elsewhere, limit) } else { Vec::new() };
        if is_first
            && found.restaurants_found + found.dishes_found == 0
            && let Some((name, instead)) = self.same_cuisine(&found.elsewhere, offset, limit)?
        {
            (cuisine, found) = (Some(name), search::Answer { rung: Rung::Similar, ..instead });
        }
        // A result needs the stored record only in the moment after its menu changed.
        let view = LazyCell::new(view);
        let mut restaurants = String::with_capacity(found.restaurants.len() * ROW_BYTES);
        let mut dishes = String::with_capacity(found.dishes.len() * ROW_BYTES);
        for hit in &found.restaurants {
            self.restaurant(&mut restaurants, hit.number);
        }
        for hit in &found.dishes {
            self.dish(&mut dishes, hit, &view)?;
        }
        let more = [found.restaurants_found, found.dishes_found];
        let more = more.into_iter().any(|found| found > offset.saturating_add(limit));
        // Clients that use `offset` get no cursor.
        let next_cursor = if more && offset == 0 {
            let mut shown = shown.unwrap_or_default();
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
            rung: found.rung as u8,
            left_out: found.left_out,
            truncated: found.truncated,
            stale,
            next_cursor,
            has_more: more,
            did_you_mean: found.did_you_mean,
            understood: reading.understood(language, currency),
            cuisine,
            elsewhere,
        };
        with_rows(&answer, &[("restaurants", restaurants), ("dishes", dishes)])
    }

    fn restaurant(&self, out: &mut String, number: u32) {
        if let Some(seen) = self.door.see(number) {
            comma(out);
            write_listing(out, self.facts, &seen);
        }
    }

    /// Writes a dish with its present price and stock, since the index only contains texts.
    fn dish(&self, out: &mut String, hit: &DishHit, view: &Records<'_>) -> ApiResult<()> {
        let Some(seen) = self.door.see(hit.number) else { return Ok(()) };
        let Occasion { fulfilment, at, .. } = self.door.question();
        let prepared = seen.kitchen.cards().and_then(|cards| cards.get(hit.dish));
        let read;
        let (text, now) = match prepared {
            Some(card) => (&*card.text, card.at(fulfilment, at, &self.facts.time_zone)),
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
        comma(out);
        out.extend(["{", text]);
        write_money(out, "price", Some(now.price), &self.facts.currency);
        write_flag(out, "available_now", now.sold && seen.state.open);
        let stock = serde_json::to_string(&now.stock)
            .map_err(|error| ApiError::internal("writing a dish", &error))?;
        write_name(out, "stock");
        out.push_str(&stock);
        write_number(out, "more", hit.more);
        write_name(out, "restaurant");
        write_listing(out, self.facts, &seen);
        out.push('}');
        Ok(())
    }

    /// Reads a dish from the store. `None` if it is hidden or archived by now.
    fn read(
        &self,
        seen: &Listing,
        dish: u32,
        view: &CityView,
    ) -> ApiResult<Option<(Box<str>, DishNow)>> {
        let Occasion { fulfilment, at, .. } = self.door.question();
        let id = seen.kitchen.restaurant.id;
        let dish_id = seen.kitchen.cards_so_far().and_then(|cards| cards.id(dish));
        let Some(dish_id) = dish_id else { return Ok(None) };
        let dish = view.dish(id, dish_id)?.filter(|dish| !dish.hidden && !dish.archived);
        let Some(dish) = dish else { return Ok(None) };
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
        Ok((!is_hidden).then(|| (text(&dish, &self.facts.language), now)))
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
        let reading = Reading::of(cuisine, &self.facts.currency);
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
        let question = Occasion { fulfilment: Fulfilment::Pickup, ..self.door.question() };
        let anything = Filters::default();
        let door = self.kitchens.door(question, &anything);
        let numbers = elsewhere.restaurants.iter().chain(&elsewhere.with_dish);
        // A restaurant that is available here has no dish that passes the filters.
        let numbers = numbers.filter(|number| {
            let standing = self.door.standing(**number, None);
            standing.worth == Worth::Nothing || standing.fails != 0
        });
        let mut near: Vec<Listing> = numbers.filter_map(|number| door.see(*number)).collect();
        near.sort_by_key(|seen| (!seen.state.open, seen.to.distance_m, seen.kitchen.number));
        near.dedup_by_key(|seen| seen.kitchen.number);
        near.truncate(limit);
        near.iter().map(|seen| summary(self.facts, seen)).collect()
    }
}

/// Summary of a restaurant for this customer.
fn summary(facts: &CityFacts, seen: &Listing) -> api::restaurants::RestaurantSummary {
    let restaurant = &seen.kitchen.restaurant;
    let mut summary = super::render::summary(facts, seen.state, restaurant, Some(seen.to));
    summary.price_level = seen.price_level;
    summary
}

/// Writes the summary of a restaurant as JSON.
pub(super) fn write_listing(out: &mut String, facts: &CityFacts, seen: &Listing) {
    let Listing { kitchen, state, to, price_level } = seen;
    write_card(out, &kitchen.card, &facts.currency, state, to, *price_level);
}

/// Adds a comma between two rows.
pub(super) fn comma(out: &mut String) {
    if !out.is_empty() {
        out.push(',');
    }
}

/// Suggest search texts while the customer types
///
/// Only texts with results at this place are suggested, those of open restaurants first.
#[utoipa::path(get, path = "/autocomplete", tag = "browse",
    params(("q" = String, Query, description = "Text typed so far"),
        ("lat" = f64, Query, description = "Latitude in degrees", minimum = -90, maximum = 90),
        ("lng" = f64, Query, description = "Longitude in degrees", minimum = -180, maximum = 180),
        ("fulfilment" = Option<choices::Fulfilment>, Query,
            description = "Delivery or pickup; delivery if absent"),
        ("open_now" = Option<bool>, Query,
            description = "Only texts with results that can be ordered now"),
        ("limit" = Option<u32>, Query,
            description = "Number of results, 1 to 20; 20 if absent", minimum = 1, maximum = 20)),
    responses((status = 200, body = shape::Suggestions, description = "Suggested search texts"),
        (status = "default", body = Problem, description = "Error; `code` names the reason")))]
pub(super) async fn autocomplete(
    State(index): State<MenuIndex>,
    State(kitchens): State<Arc<Kitchens>>,
    State(reached): State<DerivedIndex>,
    Params(asked): Params<SearchParams>,
    Params(wishes): Params<FilterQuery>,
) -> ApiResult<impl IntoResponse> {
    let limit = params::limit(asked.limit)?.min(search::MAX_SUGGESTIONS);
    let (question, filters) = (wishes.question(asked.lat, asked.lng)?, wishes.filters()?);
    warm(&reached)?;
    let door = kitchens.door(question, &filters);
    let worth = |number| match door.standing(number, None) {
        standing if standing.fails == 0 && filters.fit_one_of(standing.dishes) => standing.worth,
        _ => Worth::Nothing,
    };
    let suggestions = index.suggest(&asked.q, limit, &worth);
    let suggestions = suggestions.into_iter().map(|suggestion| suggestion.text).collect();
    Ok(axum::Json(shape::Suggestions { suggestions }))
}

/// Waits briefly until derived data includes this log index. After the timeout the request is
/// answered with older data, and the answer states its log index.
pub(super) async fn reach(reached: &mut DerivedIndex, index: u64) {
    let there = reached.wait_for(|reached| *reached >= index);
    let _ = tokio::time::timeout(super::reading::BROWSE_WITHIN, there).await;
}

/// Waits briefly until the search includes all changes of names and menus up to the log entry
/// `index`. Returns the log index that it has reached.
pub(super) async fn searchable(kitchens: &Kitchens, index: u64) -> u64 {
    if *kitchens.searchable.borrow() < index {
        reach(&mut kitchens.searchable.subscribe(), index).await;
    }
    *kitchens.searchable.borrow()
}

/// Rejects searches while the search index is being built.
pub(super) fn warm(reached: &DerivedIndex) -> ApiResult<()> {
    if *reached.borrow() == 0 {
        return Err(ApiError::new(Code::Warming).retry_after_ms(500));
    }
    Ok(())
}
