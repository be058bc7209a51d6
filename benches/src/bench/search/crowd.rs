//! Clients that send searches over connections that stay open, to a node or to another search
//! engine.

use std::net::SocketAddr;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use api::wire::Point;
use hyper::StatusCode;
use tokio::task::JoinSet;

use crate::bench::search::postgres::Session;
use crate::bench::town::Search;
use crate::http::{Connection, HttpRequest, HttpResponse};
use crate::latency::Latency;

/// Duration of the warm-up before each measurement, which fills caches.
pub(super) const WARM_UP: Duration = Duration::from_secs(2);

/// Search engine under test, with the requests to send to it.
#[derive(Clone, Debug)]
pub(super) enum Target {
    /// A node of fd, or Meilisearch.
    Http { address: SocketAddr, asks: Arc<[HttpRequest]> },
    /// PostgreSQL, reached through the Unix socket in `folder`. Locations are stored as metres from
    /// `centre`.
    Postgres { folder: PathBuf, centre: Point, searches: Arc<[Search]> },
}

/// Answer to one request.
#[derive(Debug)]
pub(super) enum Reply {
    /// Answer of an HTTP server.
    Http(HttpResponse),
    /// Restaurants that PostgreSQL found, as indexes in the list of test restaurants, the best
    /// first.
    Numbers(Vec<usize>),
}

/// Connection to a server.
enum Line {
    Http { connection: Connection, asks: Arc<[HttpRequest]> },
    Postgres { session: Session, centre: Point, searches: Arc<[Search]> },
}

impl Line {
    async fn open(target: &Target) -> Result<Self> {
        Ok(match target.clone() {
            Target::Http { address, asks } => {
                Self::Http { connection: Connection::new(address), asks }
            }
            Target::Postgres { folder, centre, searches } => {
                Self::Postgres { session: Session::open(&folder).await?, centre, searches }
            }
        })
    }

    /// Number of different requests.
    fn len(&self) -> usize {
        match self {
            Self::Http { asks, .. } => asks.len(),
            Self::Postgres { searches, .. } => searches.len(),
        }
    }

    /// Sends the prepared request with index `place`. Indexes past the end wrap around.
    async fn send(&mut self, place: usize) -> Result<Reply> {
        let place = place % self.len();
        match self {
            Self::Http { connection, asks } => {
                let answer = connection.send(&asks[place]).await?;
                let path = &asks[place].path;
                ensure!(answer.status == StatusCode::OK, "{} for {path}", answer.status);
                Ok(Reply::Http(answer))
            }
            Self::Postgres { session, centre, searches } => {
                Ok(Reply::Numbers(session.search(&searches[place], *centre).await?))
            }
        }
    }
}

/// Sends the first `count` prepared requests one after the other, and returns their answers.
pub(super) async fn first_replies(target: &Target, count: usize) -> Result<Vec<Reply>> {
    let mut line = Line::open(target).await?;
    let mut replies = Vec::with_capacity(count);
    for place in 0..count {
        replies.push(line.send(place).await?);
    }
    Ok(replies)
}

/// Results of a measurement.
#[derive(Debug)]
pub(super) struct Measured {
    /// Answers per second when all connections send without a pause.
    pub(super) per_second: f64,
    /// Latency when all connections send without a pause.
    pub(super) full: Latency,
    /// Latency at half of the maximum request rate. It is measured from the time at which each
    /// request was due.
    pub(super) steady: Latency,
}

/// Clients with one connection each.
pub(super) struct Crowd {
    lines: Vec<Line>,
    /// Number of the next request, so that no run repeats those of the one before.
    next: Arc<AtomicUsize>,
}

impl Crowd {
    pub(super) async fn open(target: &Target, connections: usize) -> Result<Self> {
        let mut lines = Vec::with_capacity(connections);
        for _ in 0..connections {
            lines.push(Line::open(target).await?);
        }
        Ok(Self { lines, next: Arc::default() })
    }

    /// Sends all requests over one connection, which fills the server's caches. Returns the average
    /// time of a request.
    pub(super) async fn send_each_once(&mut self) -> Result<Duration> {
        let (line, began) = (self.lines.first_mut().context("no connections")?, Instant::now());
        for place in 0..line.len() {
            line.send(place).await?;
        }
        Ok(began.elapsed().div_f64(line.len().max(1) as f64))
    }

    /// Measures the maximum request rate, and the latency at half of that rate.
    pub(super) async fn measure(&mut self, lasts: Duration) -> Result<Measured> {
        self.run(WARM_UP, None).await?;
        let full = self.run(lasts, None).await?;
        let per_second = full.count() as f64 / lasts.as_secs_f64();
        let steady = self.run(lasts, Some(per_second / 2.0)).await?;
        Ok(Measured { per_second, full, steady })
    }

    /// Sends requests for some time: without a pause, or at a fixed total rate.
    pub(super) async fn run(&mut self, lasts: Duration, rate: Option<f64>) -> Result<Latency> {
        let connections = self.lines.len();
        let pause = rate.map(|rate| Duration::from_secs_f64(connections as f64 / rate));
        let (mut people, began) = (JoinSet::new(), Instant::now());
        for (number, mut line) in std::mem::take(&mut self.lines).into_iter().enumerate() {
            let next = Arc::clone(&self.next);
            people.spawn(async move {
                let mut latency = Latency::default();
                // Spreads the first requests over time.
                let share = number as f64 / connections as f64;
                let mut due = began + pause.unwrap_or_default().mul_f64(share);
                loop {
                    if pause.is_none() {
                        due = Instant::now();
                    }
                    // Requests that are late at the end are still sent, since they are the slowest.
                    if due >= began + lasts {
                        break;
                    }
                    if pause.is_some() {
                        tokio::time::sleep_until(due.into()).await;
                    }
                    line.send(next.fetch_add(1, Ordering::Relaxed)).await?;
                    latency.record(due.elapsed());
                    due += pause.unwrap_or_default();
                }
                Ok::<_, anyhow::Error>((line, latency))
            });
        }
        let mut all = Latency::default();
        while let Some(done) = people.join_next().await {
            let (line, latency) = done.expect("a searcher's task does not panic")?;
            self.lines.push(line);
            all.add(&latency);
        }
        Ok(all)
    }
}
