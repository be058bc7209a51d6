//! `fdload bench freshness`: measures the time from the acknowledgement of a change until searches
//! at each of the three nodes show it. The searches do not use `?after=`.

use std::fmt::Write as _;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use api::admin::BulkItem;
use api::wire::Point;
use domain::ids::RestaurantId;
use hyper::Method;
use serde_json::{Value, json};
use tokio::task::JoinSet;
use tokio::time::{MissedTickBehavior, interval};

use crate::bench::browse::searchable;
use crate::bench::shop::{BenchCity, bulk};
use crate::bench::{print_data, town};
use crate::cluster::{CitySetup, Cluster};
use crate::http::{Connection, HttpRequest};
use crate::latency::Latency;

/// Interval between two searches at one node. Results are too high by up to this time, plus the
/// time of one search.
const LOOK_EVERY: Duration = Duration::from_millis(2);
/// Time limit until a node shows a change.
const SHOWN_WITHIN: Duration = Duration::from_secs(30);
/// Unique search word in the name of the restaurant that the benchmark changes. `DISH` is the
/// unique title of its changed dish.
const RESTAURANT: &str = "Zorblat";
const DISH: &str = "Quindex";

/// Options of `fdload bench freshness`.
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Restaurants in the city, each with 24 dishes.
    #[arg(long, default_value_t = 5_000)]
    pub restaurants: usize,
    /// Number of changes of each kind.
    #[arg(long, default_value_t = 100)]
    pub changes: usize,
    /// Shortest time between two changes, in milliseconds. The kinds take turns.
    #[arg(long, default_value_t = 130, value_parser = clap::value_parser!(u64).range(1..))]
    pub every_ms: u64,
    /// Print one JSON document instead of a table.
    #[arg(long)]
    pub json: bool,
}

/// Kind of change to a restaurant whose delay in search results is measured.
#[derive(Clone, Copy, Debug)]
enum Kind {
    Pause,
    Stock,
    Price,
    Name,
    Menu,
}

/// Kinds of changes with their names, and the p99 in milliseconds that each should stay below.
const KINDS: [(Kind, &str, u32); 5] = [
    (Kind::Pause, "pause", 50),
    (Kind::Stock, "stock", 50),
    (Kind::Price, "price", 50),
    (Kind::Name, "name", 150),
    (Kind::Menu, "menu", 150),
];

/// Search that shows a change: the value at `pointer` of its answer is then `expected`.
#[derive(Clone)]
struct Check {
    search: HttpRequest,
    pointer: &'static str,
    expected: Value,
}

/// Restaurant that the benchmark changes. It is in the city's centre, where the customer searches.
struct Subject {
    id: RestaurantId,
    centre: Point,
}

/// Starts a city, measures, and stops it.
///
/// # Errors
/// A program does not start, the city rejects a change, or a node never shows one.
pub async fn run(options: &Options, setup: &CitySetup) -> Result<()> {
    let mut cluster = Cluster::start(setup).await?;
    let measured = measure(options, &mut cluster).await;
    cluster.stop().await;
    measured
}

async fn measure(options: &Options, cluster: &mut Cluster) -> Result<()> {
    let (shop, centre) = (BenchCity::open(cluster, true).await?, cluster.founding.centre);
    eprintln!("opening {} restaurants", options.restaurants);
    town::open(&shop, cluster, &town::houses(centre, options.restaurants)).await?;
    let subject = Subject { id: town::id(options.restaurants, cluster), centre };
    let index = subject.open(&shop).await?;
    searchable(&cluster.addresses, &format!("{}&after={index}", subject.search(DISH))).await?;
    let mut readers: Vec<_> = cluster.addresses.iter().map(|node| Connection::new(*node)).collect();
    let mut all = KINDS.map(|_| readers.iter().map(|_| Latency::default()).collect::<Vec<_>>());
    let mut turns = interval(Duration::from_millis(options.every_ms));
    turns.set_missed_tick_behavior(MissedTickBehavior::Delay);
    for round in 0..options.changes {
        for ((kind, name, _), latencies) in KINDS.iter().zip(&mut all) {
            turns.tick().await;
            let (change, check) = subject.change(*kind, round);
            shop.operator.ask(&shop.nodes, name, change).await?;
            let (acknowledged, mut watching) = (Instant::now(), JoinSet::new());
            for (node, mut reader) in readers.drain(..).enumerate() {
                let check = check.clone();
                watching.spawn(async move {
                    (node, check.shown_after(&mut reader, acknowledged).await, reader)
                });
            }
            let mut watched = watching.join_all().await;
            watched.sort_by_key(|(node, ..)| *node);
            for (node, took, reader) in watched {
                latencies[node].record(took.with_context(|| format!("{name}, node {}", node + 1))?);
                readers.push(reader);
            }
        }
    }
    cluster.check_alive()?;
    match options.json {
        true => print_data(&document(options, &all).to_string()),
        false => print_data(&table(options, &all)),
    }
}

impl Check {
    /// Searches until the answer shows the change. Returns the time since `acknowledged`.
    async fn shown_after(&self, node: &mut Connection, acknowledged: Instant) -> Result<Duration> {
        let mut look = interval(LOOK_EVERY);
        look.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            let answer = node.send(&self.search).await?.json();
            let took = acknowledged.elapsed();
            if answer.pointer(self.pointer) == Some(&self.expected) {
                return Ok(took);
            }
            ensure!(took < SHOWN_WITHIN, "the search does not show {}: {answer}", self.expected);
            look.tick().await;
        }
    }
}

impl Subject {
    /// Creates the restaurant. Returns the log index that includes it.
    async fn open(&self, shop: &BenchCity) -> Result<u64> {
        let dish = |own: &str| json!({"ref": own, "title": {"en": own}, "price": 900});
        let menu = json!({
            "categories": [{"ref": "all", "title": {"en": "All"}, "dishes": [DISH, "other"]}],
            "dishes": [dish(DISH), dish("other")],
        });
        let profile = serde_json::from_value(self.profile(RESTAURANT))?;
        let (restaurant_id, menu) = (self.id, serde_json::from_value(menu)?);
        let profile = BulkItem::PutRestaurant { restaurant_id, profile };
        bulk(&shop.nodes, &shop.operator, vec![profile]).await?;
        bulk(&shop.nodes, &shop.operator, vec![BulkItem::PutMenu { restaurant_id, menu }]).await
    }

    fn profile(&self, name: &str) -> Value {
        let day = ["00:00-24:00"];
        json!({
            "name": name, "position": self.centre, "address": "Plaza 1", "cuisines": ["bench"],
            "hours": {
                "monday": day, "tuesday": day, "wednesday": day, "thursday": day, "friday": day,
                "saturday": day, "sunday": day,
            },
            "delivery_radius_m": 2_000, "delivery_fee": 250, "minimum": 500, "sample": true,
        })
    }

    fn search(&self, text: &str) -> String {
        format!("/v1/search?q={text}&lat={}&lng={}&limit=1", self.centre.lat, self.centre.lng)
    }

    /// Creates a request that makes a change of this kind, different in each round, and a search
    /// that detects the change.
    fn change(&self, kind: Kind, round: usize) -> (HttpRequest, Check) {
        let send = |method, path: &str, body: Value| {
            HttpRequest::new(method, &format!("/v1/restaurant/{}/{path}", self.id)).with_json(&body)
        };
        let edit = |dishes: Value| send(Method::PATCH, "menu", json!({"dishes": dishes}));
        let check = |text: &str, pointer, expected| Check {
            search: HttpRequest::get(&self.search(text)),
            pointer,
            expected,
        };
        let is_off = round.is_multiple_of(2);
        // Each round has a new word, which only a new version of the index has. It is too short to
        // be found as a typo of an earlier one.
        let word = |first: char| {
            let letter = |digit: usize| char::from(b'a' + (digit % 26) as u8);
            format!("{first}{}{}", round % 10, letter(round / 10))
        };
        match kind {
            Kind::Pause => {
                let body = json!({"mode": if is_off { "paused" } else { "open" }});
                let shown = check(RESTAURANT, "/restaurants/0/open", json!(!is_off));
                (send(Method::PUT, "availability", body), shown)
            }
            Kind::Stock => {
                let state = json!(if is_off { "out_of_stock" } else { "in_stock" });
                let body = json!({"lines": [{"ref": DISH, "state": state}]});
                (send(Method::PATCH, "stock", body), check(DISH, "/dishes/0/stock/state", state))
            }
            Kind::Price => {
                let price = json!(1_000 + round);
                let change = edit(json!({DISH: {"price": price}}));
                (change, check(DISH, "/dishes/0/price/amount", price))
            }
            Kind::Name => {
                let (word, id) = (word('x'), self.id);
                let name = format!("{RESTAURANT} {word}");
                let item = json!({
                    "op": "put_restaurant", "restaurant_id": id, "profile": self.profile(&name),
                });
                let change = HttpRequest::new(Method::POST, "/v1/admin/bulk");
                let change = change.with_json(&json!({"items": [item]}));
                (change, check(&word, "/restaurants/0/name", json!(name)))
            }
            Kind::Menu => {
                let word = word('q');
                let change = edit(json!({"other": {"title": {"en": word}}}));
                (change, check(&word, "/dishes/0/title", json!(word)))
            }
        }
    }
}

fn table(options: &Options, all: &[Vec<Latency>]) -> String {
    let Options { restaurants, changes, .. } = options;
    let mut text = format!(
        "{restaurants} restaurants, {changes} changes of each kind; time from the acknowledgement \
         until a search shows the change\n\n\
         change  node    p50 ms    p99 ms    max ms  target p99\n"
    );
    for ((_, name, target), nodes) in KINDS.iter().zip(all) {
        for (node, latency) in (1..).zip(nodes) {
            let (p50, p99, max) = (latency.ms_at(0.5), latency.ms_at(0.99), latency.max_ms());
            let _ =
                writeln!(text, "{name:>6} {node:>5} {p50:>9.1} {p99:>9.1} {max:>9.1} {target:>11}");
        }
    }
    text
}

fn document(options: &Options, all: &[Vec<Latency>]) -> Value {
    let mut document = json!({"restaurants": options.restaurants, "changes": options.changes});
    for ((_, name, target), nodes) in KINDS.iter().zip(all) {
        let nodes: Vec<_> = nodes.iter().map(Latency::to_json).collect();
        document[*name] = json!({"target_p99_ms": target, "nodes": nodes});
    }
    document
}
