//! Compares lists, searches and counts that nodes answer over HTTP with the results of a simple
//! scan over randomly generated restaurants.

use crate::city::TestCity;
use crate::people::{DOOR, TestPerson, point, profile};
use crate::restaurants::search_results::{add_coupon, current, opens};
use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

const CUISINES: [&str; 3] = ["greek", "mexican", "korean"];
/// Titles of dishes. The search knows the meaning of all but the last.
const TITLES: [&str; 3] = ["Ramen", "Tiramisu", "Zorblat"];
const RESTAURANTS: usize = 36;
const REQUESTS: usize = 60;

#[derive(Clone, Debug)]
struct Dish {
    title: &'static str,
    price: i64,
    diets: Vec<&'static str>,
    allergens: Vec<&'static str>,
    stock: &'static str,
}

#[derive(Clone, Debug)]
struct Restaurant {
    cuisines: Vec<&'static str>,
    fee: i64,
    minimum: i64,
    preparation_minutes: i64,
    delivers: bool,
    open: bool,
    /// True if the restaurant accepts the public coupon of the city.
    offer: bool,
    dishes: Vec<Dish>,
}

#[derive(Clone, Debug)]
struct Request {
    title: &'static str,
    cuisines: Vec<&'static str>,
    diet: Option<&'static str>,
    without: Option<&'static str>,
    max_price: Option<i64>,
    max_fee: Option<i64>,
    max_minutes: Option<i64>,
    price_level: Option<i64>,
    open_now: bool,
    pickup: bool,
    offers: bool,
    sort: &'static str,
    limit: usize,
}

prop_compose! {
    fn any_dish()(
        title in select(&TITLES[..]), price in 3i64..20,
        diets in subsequence(vec!["vegetarian", "halal"], 0..=2),
        allergens in subsequence(vec!["nuts", "eggs"], 0..=1),
        stock in select(&["in_stock", "in_stock", "in_stock", "out_of_stock", "hidden"][..]),
    ) -> Dish {
        Dish { title, price: price * 100, diets, allergens, stock }
    }
}

prop_compose! {
    fn any_restaurant()(
        cuisines in subsequence(CUISINES.to_vec(), 1..=2), fee in 0i64..4, minimum in 0i64..3,
        preparation_minutes in 5i64..40, delivers in prop::bool::weighted(0.8),
        open in prop::bool::weighted(0.7), dishes in prop::collection::vec(any_dish(), 1..7),
        offer in prop::bool::weighted(0.5),
    ) -> Restaurant {
        let (fee, minimum) = (fee * 100, minimum * 500);
        Restaurant { cuisines, fee, minimum, preparation_minutes, delivers, open, offer, dishes }
    }
}

fn seldom<T: Strategy>(value: T) -> impl Strategy<Value = Option<T::Value>> {
    prop::option::weighted(0.25, value)
}

prop_compose! {
    fn any_request()(
        title in select(&TITLES[..]), cuisines in subsequence(CUISINES.to_vec(), 0..=2),
        diet in seldom(select(&["vegetarian", "halal"][..])),
        without in seldom(select(&["nuts", "eggs"][..])),
        (max_price, max_fee) in (seldom(500i64..2_000), seldom(0i64..300)),
        (max_minutes, price_level) in (seldom(20i64..50), seldom(1i64..5)),
        (open_now, pickup) in (prop::bool::weighted(0.3), prop::bool::weighted(0.3)),
        sort in select(&["distance", "delivery_fee", "minutes", "minimum"][..]), limit in 2usize..9,
        offers in prop::bool::weighted(0.3),
    ) -> Request {
        Request {
            title, cuisines, diet, without, max_price, max_fee, max_minutes, price_level, open_now,
            pickup, offers, sort, limit,
        }
    }
}

impl Restaurant {
    /// Adds this generated restaurant to the city. The higher `number` is, the farther north it
    /// lies. Returns its id and the index of the last log entry.
    async fn put(&self, city: &TestCity, founder: &TestPerson, number: usize) -> (String, u64) {
        let mut profile = profile(&format!("Place {number}"));
        profile["position"] = point((DOOR.0 + 0.01 + number as f64 * 0.000_5, DOOR.1));
        profile["cuisines"] = json!(self.cuisines);
        profile["delivery_radius_m"] = json!(if self.delivers { 5_000 } else { 500 });
        (profile["delivery_fee"], profile["minimum"]) = (json!(self.fee), json!(self.minimum));
        profile["preparation_minutes"] = json!(self.preparation_minutes);
        let (mut dishes, mut lines) = (Vec::new(), Vec::new());
        for (number, dish) in self.dishes.iter().enumerate() {
            dishes.push(json!({
                "ref": number.to_string(), "title": {"en": dish.title}, "price": dish.price,
                "diet": dish.diets, "allergens": dish.allergens,
            }));
            lines.push(json!({"ref": number.to_string(), "state": dish.stock}));
        }
        let (id, opened) = opens(city, founder, profile, dishes).await;
        let (operator, path) = (city.by(1, founder), format!("/v1/restaurant/{id}"));
        let mut last = operator.patch(&format!("{path}/stock"), json!({"lines": lines})).await;
        assert!(last.status < 300, "{}", last.text());
        if !self.open {
            last = operator.put(&format!("{path}/availability"), json!({"mode": "paused"})).await;
            last.ok(200);
        }
        // Stock that does not change gets no new index.
        (id, opened.max(last.index()))
    }

    /// Dishes that customers see and that pass the filters.
    fn dishes(&self, request: &Request) -> impl Iterator<Item = &Dish> {
        self.dishes.iter().filter(move |dish| {
            dish.stock != "hidden"
                && request.diet.is_none_or(|diet| dish.diets.contains(&diet))
                && request
                    .without
                    .is_none_or(|it| !dish.allergens.is_empty() && !dish.allergens.contains(&it))
                && request.max_price.is_none_or(|most| dish.price <= most)
        })
    }
}

/// A generated restaurant with its row in the API's unfiltered list, from which the test takes its
/// estimated minutes and its price level.
struct Row<'a> {
    restaurant: &'a Restaurant,
    card: &'a Value,
}

impl Request {
    fn query(&self) -> String {
        let number = |value: Option<i64>| value.map(|value| value.to_string());
        let all = [
            ("cuisine", Some(self.cuisines.join(","))),
            ("diet", self.diet.map(str::to_owned)),
            ("without", self.without.map(str::to_owned)),
            ("max_price", number(self.max_price)),
            ("max_fee", number(self.max_fee)),
            ("max_minutes", number(self.max_minutes)),
            ("price_level", number(self.price_level)),
            ("open_now", Some(self.open_now.to_string())),
            ("offers", Some(self.offers.to_string())),
            ("sort", Some(self.sort.to_owned())),
        ];
        let all = all.into_iter().filter_map(|(name, value)| Some(format!("{name}={}", value?)));
        all.collect::<Vec<_>>().join("&")
    }

    fn fee(&self, row: &Row<'_>) -> i64 {
        if self.pickup { 0 } else { row.restaurant.fee }
    }

    /// Returns whether a restaurant passes all filters but those for cuisine, price level and
    /// offers.
    fn allows(&self, row: &Row<'_>) -> bool {
        let asks = self.diet.is_some() || self.without.is_some() || self.max_price.is_some();
        (row.restaurant.open || !self.open_now)
            && self.max_fee.is_none_or(|most| self.fee(row) <= most)
            && self.max_minutes.is_none_or(|most| row.card["minutes"].as_i64().unwrap() <= most)
            && (!asks || row.restaurant.dishes(self).next().is_some())
    }

    fn has_cuisine(&self, row: &Row<'_>) -> bool {
        let own = &row.restaurant.cuisines;
        self.cuisines.is_empty() || self.cuisines.iter().any(|cuisine| own.contains(cuisine))
    }

    fn has_level(&self, row: &Row<'_>) -> bool {
        self.price_level.is_none_or(|level| row.card["price_level"] == level)
    }

    fn has_offer(&self, row: &Row<'_>) -> bool {
        row.restaurant.offer || !self.offers
    }

    fn matches<'a>(&'a self, row: &'a Row<'_>) -> impl Iterator<Item = &'a Dish> {
        row.restaurant.dishes(self).filter(|dish| dish.title == self.title)
    }

    /// Ids of the expected results in their sort order. Restaurants that accept orders now come
    /// first.
    fn sorted(&self, rows: &[&Row<'_>], can_order: impl Fn(&Row<'_>) -> bool) -> Vec<Value> {
        let fits = |row: &&&Row<'_>| self.has_cuisine(row) && self.has_level(row);
        let mut rows: Vec<_> = rows.iter().filter(fits).filter(|row| self.has_offer(row)).collect();
        rows.sort_by_key(|row| {
            let by = match self.sort {
                "delivery_fee" => self.fee(row),
                "minutes" => row.card["minutes"].as_i64().unwrap(),
                "minimum" => row.restaurant.minimum,
                _ => 0,
            };
            (!can_order(row), by, row.card["distance_m"].as_i64())
        });
        rows.iter().map(|row| row.card["restaurant_id"].clone()).collect()
    }

    /// Expected answer of `/v1/cuisines`, with the cuisines by name.
    fn counts(&self, rows: &[&Row<'_>]) -> (BTreeMap<String, u64>, Value, Value) {
        let fits = |row: &&&Row<'_>| self.has_cuisine(row) && self.has_level(row);
        let offers = rows.iter().filter(fits).filter(|row| row.restaurant.offer).count();
        let rows: Vec<_> = rows.iter().copied().filter(|row| self.has_offer(row)).collect();
        let mut cuisines = BTreeMap::new();
        let of_level = rows.iter().filter(|row| self.has_level(row));
        for cuisine in of_level.flat_map(|row| &row.restaurant.cuisines) {
            *cuisines.entry((*cuisine).to_owned()).or_default() += 1;
        }
        let count = |level: i64| {
            let is = |row: &&&Row<'_>| self.has_cuisine(row) && row.card["price_level"] == level;
            rows.iter().filter(is).count()
        };
        (cuisines, json!([1, 2, 3, 4].map(count)), json!(offers))
    }
}

/// Reads all pages of a list, each at another node. Returns no rows if the search had to loosen the
/// query to find something.
async fn pages(city: &TestCity, path: &str, list: &str) -> Vec<Value> {
    let (mut rows, mut more) = (Vec::new(), String::new());
    for node in (1..=3).cycle() {
        let page = current(city, node, &format!("{path}{more}")).await;
        if page["rung"].as_u64() > Some(1) {
            break;
        }
        rows.extend(page[list].as_array().unwrap().iter().cloned());
        let Some(cursor) = page["next_cursor"].as_str() else { break };
        more = format!("&cursor={cursor}");
    }
    rows
}

async fn compare(
    city: &TestCity,
    place: &str,
    all: &BTreeMap<String, Restaurant>,
    request: &Request,
) {
    let way = if request.pickup { "pickup" } else { "delivery" };
    let place = format!("{place}&fulfilment={way}");
    let cards = pages(city, &format!("/v1/restaurants?{place}&limit=100"), "data").await;
    let id = |card: &Value| card["restaurant_id"].as_str().unwrap().to_owned();
    let reach = all.iter().filter(|(_, restaurant)| restaurant.delivers || request.pickup);
    let reach: BTreeSet<_> = reach.map(|(id, _)| id.clone()).collect();
    assert_eq!(cards.iter().map(id).collect::<BTreeSet<_>>(), reach);
    let rows: Vec<_> = cards.iter().map(|card| Row { restaurant: &all[&id(card)], card }).collect();
    for row in &rows {
        assert_eq!(row.card["offer"]["code"].as_str(), row.restaurant.offer.then_some("SHOWN"));
    }
    let listed: Vec<_> = rows.iter().filter(|row| request.allows(row)).collect();
    let has_dish = |row: &&Row<'_>| request.matches(row).next().is_some();
    let found: Vec<_> = listed.iter().copied().filter(has_dish).collect();
    let (query, limit) = (format!("{place}&{}", request.query()), request.limit);

    let list = pages(city, &format!("/v1/restaurants?{query}&limit={limit}"), "data").await;
    let list: Vec<_> = list.iter().map(|card| card["restaurant_id"].clone()).collect();
    assert_eq!(list, request.sorted(&listed, |row| row.restaurant.open), "list: {request:?}");

    let search = format!("{query}&q={}", request.title);
    let dishes = pages(city, &format!("/v1/search?{search}&limit={limit}"), "dishes").await;
    let can_order = |row: &Row<'_>| {
        row.restaurant.open && request.matches(row).any(|dish| dish.stock == "in_stock")
    };
    let ids: Vec<_> = dishes.iter().map(|it| it["restaurant"]["restaurant_id"].clone()).collect();
    assert_eq!(ids, request.sorted(&found, can_order), "search: {request:?}");
    for dish in &dishes {
        let row = found.iter().find(|row| id(row.card) == id(&dish["restaurant"])).unwrap();
        assert_eq!(dish["more"], request.matches(row).count() - 1, "{request:?}: {dish}");
        assert_eq!(dish["available_now"], can_order(row), "{request:?}: {dish}");
        assert!(request.matches(row).any(|it| dish["price"]["amount"] == it.price), "{dish}");
    }

    for (query, rows) in [(query, listed), (search, found)] {
        let counts = current(city, 2, &format!("/v1/cuisines?{query}")).await;
        let count = |it: &Value| {
            (it["cuisine"].as_str().unwrap().to_owned(), it["restaurants"].as_u64().unwrap())
        };
        let cuisines = counts["cuisines"].as_array().unwrap().iter().map(count).collect();
        let counts = (cuisines, counts["price_levels"].clone(), counts["offers"].clone());
        assert_eq!(counts, request.counts(&rows), "{query}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn filtered_lists_and_counts_of_the_api_equal_a_simple_scan_of_random_restaurants() {
    let mut random = TestRunner::default();
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let (mut all, mut index) = (BTreeMap::new(), 0);
    for number in 0..RESTAURANTS {
        let restaurant = any_restaurant().new_tree(&mut random).unwrap().current();
        println!("{number}: {restaurant:?}");
        let (id, last) = restaurant.put(&city, &founder, number).await;
        index = index.max(last);
        all.insert(id, restaurant);
    }
    let with_offer: Vec<_> = all.iter().filter(|(_, it)| it.offer).map(|(id, _)| id).collect();
    let gives = json!({"fixed": {"amount": 200}});
    for coupon in [
        json!({"code": "SECRET", "gives": gives}),
        json!({"code": "SHOWN", "gives": gives, "public": true, "restaurants": with_offer}),
    ] {
        index = index.max(add_coupon(&city, &founder, coupon).await.1);
    }
    let place = format!("lat={}&lng={}&after={index}", DOOR.0, DOOR.1);
    for node in 1..=3 {
        current(&city, node, &format!("/v1/search?q=ramen&{place}")).await;
    }
    for _ in 0..REQUESTS {
        let request = any_request().new_tree(&mut random).unwrap().current();
        compare(&city, &place, &all, &request).await;
    }
    city.end().await;
}
