//! Meilisearch, set up as its manual recommends: one document for each restaurant, and only the
//! fields that are searched or shown. It listens only on this machine, and its data is in a
//! temporary folder.

use std::net::{SocketAddr, TcpListener};
use std::path::PathBuf;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use api::wire::Point;
use hyper::Method;
use jepsen_style_tests::process::{Launch, Process};
use serde::Deserialize;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::bench::search::Options;
use crate::bench::search::compare::compare;
use crate::bench::search::crowd::{Reply, Target};
use crate::bench::search::report::Row;
use crate::bench::search::task::Task;
use crate::bench::town::{SampleRestaurant, Search};
use crate::http::{Connection, HttpRequest};
use crate::world::travel;

/// Path of the Meilisearch program, relative to the user's cache folder.
const PROGRAM: &str = "fd/peers/meilisearch/bin/meilisearch";
/// Time limit until the server answers.
const UP_WITHIN: Duration = Duration::from_secs(30);
/// Time limit until all restaurants are indexed.
const INDEXED_WITHIN: Duration = Duration::from_secs(600);
/// Interval between checks whether Meilisearch has started or finished indexing.
const ASK_EVERY: Duration = Duration::from_millis(100);
/// Largest delivery radius of a restaurant, in metres.
const RADIUS_M: usize = 5_000;
/// Number of results that are requested. About half are too far away for a delivery and are dropped
/// afterwards. Filtering by each restaurant's own radius in Meilisearch would be much slower.
const RESULTS: usize = 60;

/// A search result, with the position and radius that tell whether the restaurant delivers to the
/// customer.
#[derive(Debug, Deserialize)]
struct Hit {
    id: usize,
    radius_m: f64,
    #[serde(rename = "_geo")]
    position: Point,
}

/// Starts a server, measures it, and stops it. The folder is removed last.
///
/// # Errors
/// Meilisearch is not installed, or a request fails.
pub(super) async fn measure(options: &Options, task: &Task) -> Result<Vec<Row>> {
    let (_folder, mut server, address) = start()?;
    let measured = measure_at(options, task, &mut server, address).await;
    server.stop().await;
    measured
}

async fn measure_at(
    options: &Options,
    task: &Task,
    server: &mut Process,
    address: SocketAddr,
) -> Result<Vec<Row>> {
    let mut connection = Connection::new(address);
    let give_up = Instant::now() + UP_WITHIN;
    while let Err(error) = connection.send(&HttpRequest::get("/health")).await {
        server.check_alive()?;
        ensure!(Instant::now() < give_up, "Meilisearch does not answer: {error}");
        tokio::time::sleep(ASK_EVERY).await;
    }
    let version = connection.send(&HttpRequest::get("/version")).await?.json();
    let name = format!("Meilisearch {}", version["pkgVersion"].as_str().unwrap_or_default());
    fill(&mut connection, &task.houses).await?;

    let mut rows = Vec::new();
    let mixes = task.rare_mixes();
    let rare = mixes.iter().map(|(mix, task)| (task, format!("Meilisearch, {mix}")));
    for (task, name) in std::iter::once((task, name)).chain(rare) {
        let asks = task.searches.iter().map(ask).collect();
        let read = |place: usize, reply: &Reply| match reply {
            Reply::Http(answer) => delivering(&answer.json(), task.searches[place].home),
            Reply::Numbers(_) => bail!("Meilisearch answers with documents"),
        };
        rows.push(compare(options, task, name, &Target::Http { address, asks }, &read).await?);
    }
    Ok(rows)
}

fn start() -> Result<(TempDir, Process, SocketAddr)> {
    let set = |name: &str| std::env::var_os(name).filter(|value| !value.is_empty());
    let cache = set("XDG_CACHE_HOME").map(PathBuf::from);
    let cache = cache.or_else(|| Some(PathBuf::from(set("HOME")?).join(".cache")));
    let path = cache.context("neither XDG_CACHE_HOME nor HOME is set")?.join(PROGRAM);
    ensure!(path.is_file(), "it is not installed: see docs/develop/benchmarks.md");
    let folder = tempfile::Builder::new().prefix("fd-meilisearch-").tempdir()?;
    // The port is free again when the listener is dropped.
    let address = TcpListener::bind(("127.0.0.1", 0))?.local_addr()?;
    let mut args = vec!["--no-analytics".to_owned(), "--http-addr".to_owned(), address.to_string()];
    for (option, name) in
        [("--db-path", "data"), ("--dump-dir", "dumps"), ("--snapshot-dir", "snapshots")]
    {
        args.extend([option.to_owned(), folder.path().join(name).display().to_string()]);
    }
    args.extend(["--log-level".to_owned(), "WARN".to_owned()]);
    let log = folder.path().join("log");
    let args = args.into_iter().map(Into::into).collect();
    let mut process = Process::new(path, args, log).launched(Launch::leashed());
    process.start()?;
    Ok((folder, process, address))
}

/// Creates the index and waits until it has all restaurants.
async fn fill(connection: &mut Connection, houses: &[SampleRestaurant]) -> Result<()> {
    let index = json!({"uid": "restaurants", "primaryKey": "id"});
    let settings = json!({
        "searchableAttributes": ["dishes", "cuisine", "name", "street"],
        "displayedAttributes": ["id", "radius_m", "_geo"],
        "filterableAttributes": ["_geo"],
        "rankingRules": ["words", "typo", "proximity", "attribute", "exactness"],
        "pagination": {"maxTotalHits": RESULTS},
    });
    let documents = houses.iter().enumerate().map(|(number, house)| {
        let dishes = house.dishes.iter().map(|it| format!("{}, {}", it.title, it.description));
        json!({
            "id": number, "name": house.name, "cuisine": house.cuisine, "street": house.street,
            "dishes": dishes.collect::<Vec<_>>(), "radius_m": house.radius_m,
            "_geo": house.position,
        })
    });
    let documents = Value::Array(documents.collect());
    for (method, path, body) in [
        (Method::POST, "/indexes", index),
        (Method::PATCH, "/indexes/restaurants/settings", settings),
        (Method::POST, "/indexes/restaurants/documents", documents),
    ] {
        let answer = connection.send(&HttpRequest::new(method, path).with_json(&body)).await?;
        ensure!(answer.status.is_success(), "{} for {path}", answer.status);
        let task = answer.json()["taskUid"].as_u64().context("an answer names its task")?;
        finished(connection, &HttpRequest::get(&format!("/tasks/{task}"))).await?;
    }
    Ok(())
}

async fn finished(connection: &mut Connection, task: &HttpRequest) -> Result<()> {
    let give_up = Instant::now() + INDEXED_WITHIN;
    loop {
        let state = connection.send(task).await?.json();
        match state["status"].as_str() {
            Some("succeeded") => return Ok(()),
            Some("enqueued" | "processing") => {}
            _ => bail!("a task failed: {state}"),
        }
        ensure!(Instant::now() < give_up, "a task takes too long: {state}");
        tokio::time::sleep(ASK_EVERY).await;
    }
}

fn ask(search: &Search) -> HttpRequest {
    let Point { lat, lng } = search.home;
    let body = json!({
        "q": search.typed, "limit": RESULTS, "matchingStrategy": "all",
        "filter": format!("_geoRadius({lat:.5}, {lng:.5}, {RADIUS_M})"),
    });
    HttpRequest::new(Method::POST, "/indexes/restaurants/search").with_json(&body)
}

/// Returns the numbers of the restaurants in a Meilisearch answer that deliver to `home`.
fn delivering(answer: &Value, home: Point) -> Result<Vec<usize>> {
    let hits: Vec<Hit> = Deserialize::deserialize(&answer["hits"])?;
    let near = |hit: &&Hit| travel::distance_m(hit.position, home) <= hit.radius_m;
    Ok(hits.iter().filter(near).map(|hit| hit.id).collect())
}
