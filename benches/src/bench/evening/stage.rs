//! The city of an evening with its people, and what they count.

use std::collections::{BTreeMap, HashMap};
use std::net::SocketAddr;
use std::ops::DerefMut;
use std::sync::Arc;
use std::sync::atomic::AtomicU64;
use std::time::{Duration, SystemTime};

use anyhow::{Result, ensure};
use api::menus::Menu;
use api::wire::Point;
use domain::ids::OrderId;
use domain::time::Timestamp;
use futures_util::{StreamExt, TryStreamExt, stream};
use http_body_util::BodyExt;
use hyper::Method;
use hyper::body::Incoming;
use parking_lot::Mutex;
use serde_json::json;

use super::food::Food;
use super::past::Past;
use super::photos;
use super::streets::Streets;
use crate::bench::browse::searchable;
use crate::bench::dish_list::DishList;
use crate::bench::pings::couriers::{Roster, sign_up_with_codes};
use crate::bench::pings::mailbox::Mailbox;
use crate::bench::shop::BenchCity;
use crate::bench::town::{self, SampleRestaurant, Search};
use crate::cluster::Cluster;
use crate::http::{HttpRequest, HttpResponse, open_stream};
use crate::latency::Latency;
use crate::ledger::Ledger;
use crate::random::Random;
use crate::world::person::SimulatedPerson;
use crate::world::{RequestFailure, parse, populate, send, travel};

/// Number of restaurants that share one cook. An account may have 64 streams at a node.
const KITCHENS_A_COOK: usize = 50;
/// Number of different searches and lists.
const READS: usize = 4_000;
/// Number of concurrent requests while the kitchens get their staff.
const AT_ONCE: usize = 32;
/// Number of different photos on the menus of a rush, and their height and width.
const PHOTOS: usize = 200;
const PHOTO: [u16; 2] = [480, 640];
/// Share of the words with a typo in the searches of a rush, in percent.
const TYPO_PERCENT: u32 = 10;

/// Size of a city, and the habits of its people.
#[derive(Debug, Default)]
pub(super) struct Cast {
    /// Numbers of restaurants, customers and couriers.
    pub(super) counts: [usize; 3],
    /// Streets of a rush or its past, and the radius in which restaurants lie.
    pub(super) streets: Option<(Arc<Streets>, f64)>,
    /// History of a kept city, whose people return at true pace. `None` for fast orders.
    pub(super) past: Option<Past>,
    pub(super) reloads: bool,
    /// True if the people use the apps of release 0.4.
    pub(super) old_apps: bool,
}

/// Everything that the simulated people share.
#[derive(Debug)]
pub(super) struct Stage {
    /// Its customers are those of the evening.
    pub(super) shop: BenchCity,
    pub(super) roster: Arc<Roster>,
    /// Restaurants that never close, which get all orders.
    pub(super) kitchens: Vec<Kitchen>,
    pub(super) searches: Vec<Search>,
    pub(super) lists: Vec<HttpRequest>,
    pub(super) ledger: Ledger,
    pub(super) began: Timestamp,
    /// True if people load their orders after each event, and ask their streams for no state.
    pub(super) reloads: bool,
    /// Number of completed orders in all periods.
    pub(super) delivered: AtomicU64,
    streets: Option<Arc<Streets>>,
    is_true_pace: bool,
    old_apps: bool,
    food: Mutex<HashMap<OrderId, Food>>,
    addresses: Vec<SocketAddr>,
    tally: Mutex<Tally>,
}

#[derive(Debug)]
pub(super) struct Kitchen {
    pub(super) menu: Menu,
    pub(super) position: Point,
    pub(super) minimum: i64,
    /// Usual time for an order at true pace.
    pub(super) cooks_for: Duration,
    pub(super) cook: Arc<SimulatedPerson>,
}

/// Times and counts that the people have seen during one period.
#[derive(Debug, Default)]
pub(super) struct Tally {
    /// Searches, lists and menus. One without an answer has the longest time.
    pub(super) reads: Latency,
    /// Placing, with its retries. One without an answer has the longest time.
    pub(super) orders: Latency,
    pub(super) placed: u64,
    pub(super) completed: u64,
    /// Time from order to door, for each order that is not backdated.
    pub(super) to_door: Vec<Duration>,
    /// Time from ready food to its pick-up, for each order.
    pub(super) food_waits: Vec<Duration>,
    pub(super) longest_unoffered: Duration,
    /// Searches of a flood that were answered, and the others.
    pub(super) flood: [u64; 2],
    /// Number of failed requests, by their name and code.
    pub(super) failed: BTreeMap<String, u64>,
}

impl Stage {
    /// Opens the restaurants, and signs up their cooks, the customers and the couriers.
    pub(super) async fn build(
        mut shop: BenchCity,
        cluster: &Cluster,
        mailbox: &Mailbox,
        cast: Cast,
    ) -> Result<Arc<Self>> {
        let Cast { counts: [restaurants, customers, couriers], streets, past, reloads, old_apps } =
            cast;
        let centre = cluster.founding.centre;
        let (mut houses, mut random) = (town::houses(centre, restaurants), Random::new(13));
        let (mut searches, mut within_m) = (town::searches(centre, READS), town::LIVE_WITHIN_M);
        if let Some((streets, radius_m)) = &streets {
            let places = houses.iter_mut().map(|house| &mut house.position);
            let places = places.chain(searches.iter_mut().map(|search| &mut search.home));
            places.for_each(|place| *place = streets.near(centre, *radius_m, &mut random));
            within_m = *radius_m;
            let dishes = DishList::built_in()?;
            dishes.fill(&mut houses);
            dishes.reword(&mut searches, false, TYPO_PERCENT);
        }
        let mut index = 0;
        if past.is_none() {
            eprintln!("opening {restaurants} restaurants");
            let count = if streets.is_some() { PHOTOS.min(restaurants) } else { 0 };
            add_photos(&shop, &mut houses, count).await?;
            index = town::open(&shop, cluster, &houses).await?;
        }
        let Point { lat, lng } = centre;
        let newest = format!("/v1/search?q=pizza&lat={lat}&lng={lng}&after={index}");
        searchable(&cluster.addresses, &newest).await?;
        let kitchens = Self::kitchens(&shop, cluster, &houses).await?;
        let (is_true_pace, roster) = (
            past.is_some(),
            match past {
                Some(Past { customers, couriers, .. }) => {
                    shop.customers = customers.into_iter().map(SimulatedPerson::restored).collect();
                    Roster::returning(cluster, &shop, couriers).await?
                }
                None => {
                    shop.customers = sign_up_with_codes(&shop.nodes, mailbox, customers).await?;
                    Roster::sign_up(cluster, &shop, mailbox, couriers).await?
                }
            },
        );
        Ok(Arc::new(Self {
            roster,
            shop,
            kitchens,
            searches,
            lists: town::lists_within(centre, within_m, READS),
            ledger: Ledger::default(),
            began: Timestamp(SystemTime::UNIX_EPOCH.elapsed()?.as_millis() as i64),
            reloads,
            delivered: AtomicU64::new(0),
            streets: streets.map(|(streets, _)| streets),
            is_true_pace,
            old_apps,
            food: Mutex::default(),
            addresses: cluster.addresses.clone(),
            tally: Mutex::default(),
        }))
    }

    /// Gives each restaurant that never closes a cook.
    async fn kitchens(
        shop: &BenchCity,
        cluster: &Cluster,
        houses: &[SampleRestaurant],
    ) -> Result<Vec<Kitchen>> {
        let cooks = houses.len().div_ceil(KITCHENS_A_COOK);
        let cooks = populate::sign_up(&shop.nodes, "cook", 2, cooks).await?;
        let cooks = Vec::from_iter(cooks.into_iter().map(|(cook, id)| (Arc::new(cook), id)));
        let (nodes, operator) = (&shop.nodes, &shop.operator);
        let open = houses.iter().enumerate().filter(|(_, house)| house.is_always_open());
        let kitchens = stream::iter(open).map(async |(place, house)| {
            let (id, (cook, account)) = (town::id(place, cluster), &cooks[place % cooks.len()]);
            let staff = json!({"account_id": account, "role": "manager"});
            let hire = send(Method::POST, &format!("/v1/restaurant/{id}/staff"), &staff);
            operator.ask(nodes, "hire", hire).await?;
            let menu = HttpRequest::get(&format!("/v1/restaurants/{id}/menu"));
            let menu = parse("menu", &operator.ask(nodes, "menu", menu).await?)?;
            let (position, minimum) = (house.position, house.minimum as i64);
            let cooks_for = Duration::from_secs(60 * house.preparation_minutes as u64);
            anyhow::Ok(Kitchen { menu, position, minimum, cooks_for, cook: Arc::clone(cook) })
        });
        let kitchens: Vec<_> = kitchens.buffered(AT_ONCE).try_collect().await?;
        ensure!(!kitchens.is_empty(), "no restaurant is always open: use more --restaurants");
        Ok(kitchens)
    }

    /// Address of the node that the person with this number uses.
    pub(super) fn node_of(&self, number: usize) -> SocketAddr {
        self.addresses[number % self.addresses.len()]
    }

    pub(super) fn count(&self, change: impl FnOnce(&mut Tally)) {
        change(&mut self.tally.lock());
    }

    pub(super) fn failed(&self, RequestFailure { what, code }: &RequestFailure) {
        self.count(|tally| *tally.failed.entry(format!("{what}: {code}")).or_default() += 1);
    }

    /// Returns what was counted, and begins again.
    pub(super) fn take_tally(&self) -> Tally {
        let tally = std::mem::take(&mut *self.tally.lock());
        let longest = self.food().values().map(Food::unoffered).max().unwrap_or_default();
        Tally { longest_unoffered: longest.max(tally.longest_unoffered), ..tally }
    }

    /// Returns whether orders take as long as in life.
    pub(super) fn is_true_pace(&self) -> bool {
        self.is_true_pace
    }

    /// Returns whether the orders are the history of a rush.
    pub(super) fn is_past(&self) -> bool {
        self.streets.is_some() && !self.is_true_pace
    }

    /// Returns whether the people use the apps of release 0.4.
    pub(super) fn has_old_apps(&self) -> bool {
        self.old_apps
    }

    /// Returns a random place within this distance, on a street if the city has any.
    pub(super) fn near(&self, around: Point, within_m: f64, random: &mut Random) -> Point {
        match &self.streets {
            Some(streets) => streets.near(around, within_m, random),
            None => travel::near(around, within_m, random),
        }
    }

    /// Food that has not been picked up, by its order.
    pub(super) fn food(&self) -> impl DerefMut<Target = HashMap<OrderId, Food>> {
        self.food.lock()
    }

    /// Notes that a courier sees an offer.
    pub(super) fn offered(&self, order: OrderId) {
        if let Some(food) = self.food().get_mut(&order) {
            self.count(|it| it.longest_unoffered = it.longest_unoffered.max(food.unoffered()));
            food.is_offered = true;
        }
    }

    pub(super) fn picked_up(&self, order: OrderId) {
        let waited = self.food().remove(&order).and_then(|food| food.waited());
        self.count(|tally| tally.food_waits.extend(waited));
    }

    /// Sends a request as this person, at any node. A failure is counted.
    pub(super) async fn ask(
        &self,
        what: &'static str,
        person: &SimulatedPerson,
        ask: HttpRequest,
    ) -> Option<HttpResponse> {
        person.ask(&self.shop.nodes, what, ask).await.inspect_err(|it| self.failed(it)).ok()
    }

    /// Opens the stream of the order or restaurant with this path. A failure is counted.
    pub(super) async fn follow(
        &self,
        person: &SimulatedPerson,
        node: SocketAddr,
        path: &str,
    ) -> Option<EventStream> {
        let bearer = person.bearer(&self.shop.nodes).await.ok()?;
        let only_changes = !self.old_apps && !path.starts_with("/v1/restaurant/");
        let path =
            format!("{path}/stream?with_state={}&only_changes={only_changes}", !self.reloads);
        let code = match open_stream(node, &HttpRequest::get(&path).as_bearer(&bearer)).await {
            Ok(answer) if answer.status().is_success() => {
                return Some(EventStream { body: answer.into_body(), unread: Vec::new() });
            }
            Ok(answer) => answer.status().to_string(),
            Err(error) => error.to_string(),
        };
        self.failed(&RequestFailure { what: "stream", code });
        None
    }

    /// Returns the number of acknowledged orders, and of those that a node lacks.
    pub(super) async fn check_orders(&self, cluster: &Cluster) -> Result<(usize, usize)> {
        let orders = self.ledger.orders();
        Ok((orders.len(), self.shop.missing_orders(cluster, &orders).await?.len()))
    }
}

/// Uploads some photos, and gives one of them to each dish.
async fn add_photos(shop: &BenchCity, houses: &mut [SampleRestaurant], count: usize) -> Result<()> {
    let (mut hashes, mut random) = (Vec::new(), Random::new(12));
    for _ in 0..count {
        hashes.push(photos::upload(shop, PHOTO, &mut random).await?.hash.to_string());
    }
    for dish in houses.iter_mut().flat_map(|house| &mut house.dishes) {
        dish.image = random.pick(&hashes).cloned();
    }
    Ok(())
}

/// An open stream of server-sent events.
#[derive(Debug)]
pub(super) struct EventStream {
    body: Incoming,
    unread: Vec<u8>,
}

/// Events that have arrived together.
#[derive(Debug, Default, PartialEq)]
pub(super) struct News {
    pub(super) types: Vec<String>,
    /// Log index of the last one.
    pub(super) index: u64,
    /// Data of those of the type `state`.
    pub(super) states: Vec<String>,
}

impl EventStream {
    /// Waits for events other than positions. `None` at the end of the stream.
    pub(super) async fn next(&mut self) -> Option<News> {
        loop {
            let frame = self.body.frame().await?.ok()?;
            self.unread.extend_from_slice(frame.data_ref().map_or(&[][..], |data| &data[..]));
            let news = take_news(&mut self.unread);
            if !news.types.is_empty() {
                return Some(news);
            }
        }
    }
}

/// Removes the complete events from the text of a stream.
fn take_news(unread: &mut Vec<u8>) -> News {
    let end = unread.windows(2).rposition(|it| it == b"\n\n").map_or(0, |at| at + 2);
    let (mut news, mut is_state) = (News::default(), false);
    for line in String::from_utf8_lossy(&unread[..end]).lines() {
        if let Some(id) = line.strip_prefix("id: ") {
            news.index = id.split('.').next().and_then(|it| it.parse().ok()).unwrap_or(0);
        }
        if std::mem::replace(&mut is_state, line == "event: state") {
            news.states.extend(line.strip_prefix("data: ").map(str::to_owned));
        }
        let kind = line.strip_prefix("event: ").filter(|kind| *kind != "position");
        news.types.extend(kind.map(str::to_owned));
    }
    unread.drain(..end);
    news
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_complete_events_are_news_and_positions_are_none() {
        let mut text = b"event: position\ndata: {}\n\nid: 7.1\nevent: order.ready\n".to_vec();
        assert_eq!(take_news(&mut text), News::default());
        text.extend(b"data: {}\n\nevent: state\ndata: 5\n\nid: 9");
        let (types, states) = (vec!["order.ready".into(), "state".into()], vec!["5".into()]);
        assert_eq!(take_news(&mut text), News { types, index: 7, states });
        assert_eq!(text, b"id: 9");
    }
}
