//! Reads the final state of each node, both linearizable and from its own replica, and records it
//! in the history. Leaves out everything that the workload does not use.

use super::Run;
use crate::check::acknowledged::NodeOrders;
use crate::cluster::until;
use crate::evidence::{
    Balances, CourierEvidence, Delivery, Evidence, FeedRead, Journal, NodeProgress, OrderEvidence,
    OrderIds, Panics, SearchEvidence, SessionEvidence, StockEvidence, WHOLE,
};
use crate::final_state::{quiet_sights, read_all};
use crate::history::{HistoryLine, LineKind};
use crate::http::{HttpOutcome, Request};
use crate::workload::feed::{Follower, found, search_path};
use crate::workload::{PLACE, counted};
use anyhow::{Context, Result};
use domain::Cursor;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

/// Time within which a read must succeed.
const ANSWERED_WITHIN: Duration = Duration::from_secs(30);
/// Time within which derived data, such as the search index, follows the last change.
const DERIVED_WITHIN: Duration = Duration::from_secs(5);
/// Number of typing errors in a word that the search tolerates.
const TYPING_ERRORS: usize = 2;
/// Error code for an expired token.
const EXPIRED: &str = "token_expired";
/// Time for which all nodes are read again while their answers differ. Offers and orders may still
/// expire between two reads, for about as long as the load has lasted.
const AGREED_WITHIN: Duration = Duration::from_secs(60);
/// Maximum number of a renamed dish's earlier names that are searched for, to check that they no
/// longer find it.
const GONE: usize = 2;

impl Run {
    /// Reads the final state from all nodes and records it in the test's history.
    ///
    /// # Errors
    /// If a node does not answer.
    pub(super) async fn gather(&self) -> Result<()> {
        let lines = self.recorder.lines();
        let after = lines.iter().filter_map(|line| line.log_index).max().unwrap_or(0);
        let has = |f: &str| lines.iter().any(|line| line.kind == LineKind::Ok && line.f == f);
        self.sights().await?;
        for (node, url) in self.scene.urls() {
            let reader = EvidenceReader { run: self, node, url: &url, after };
            if has("stock_set") {
                reader.stock().await?;
            }
            if !self.scene.shop.couriers.is_empty() {
                reader.couriers().await?;
            }
            if has("login") {
                reader.sessions().await?;
            }
            if has("edit") {
                reader.search().await?;
            }
            for follower in self.scene.followers() {
                reader.feed(&follower).await?;
            }
            if has(PLACE) {
                reader.feed(&self.whole(after)).await?;
            }
        }
        if has(PLACE) {
            self.orders(&lines).await?;
        }
        if self.plan.workload.pays() {
            self.money(after).await?;
        }
        for (node, log, lines) in self.world.cluster.panics() {
            self.recorder.evidence(Some(node), &Evidence::Panics(Panics { log, lines }));
        }
        // Proves that nothing changed while the evidence was read.
        self.sights().await
    }

    /// Describes an operator's subscription to all events of the feed, up to the log index `until`.
    fn whole(&self, until: u64) -> Follower {
        Follower {
            who: WHOLE.to_owned(),
            token: self.scene.shop.operator.clone(),
            query: String::new(),
            after: Cursor::START,
            until: Cursor::after_entry(until),
        }
    }

    async fn sights(&self) -> Result<()> {
        let at_one_entry = |sights: &Vec<(u64, NodeProgress)>| {
            sights.windows(2).all(|pair| pair[0].1.applied == pair[1].1.applied)
        };
        let sights = read_until_agreed(AGREED_WITHIN, || self.look(), at_one_entry).await?;
        for (node, sight) in sights {
            self.recorder.evidence(Some(node), &Evidence::Sight(sight));
        }
        Ok(())
    }

    /// Reads from each node how far it has applied the log, and a hash of its whole state.
    async fn look(&self) -> Result<Vec<(u64, NodeProgress)>> {
        let mut sights = quiet_sights(&self.world.cluster).await?;
        for (node, sight) in &mut sights {
            let hash = Request::get("/v1/admin/cluster/hash", &self.scene.shop.operator);
            let urls = self.scene.urls();
            let url = urls.iter().find(|(id, _)| id == node).map(|(_, url)| url.clone());
            if let Some(url) = url {
                // The workload may have used up the operator's rate limit, so this needs retries.
                let body = answered(self, &url, &hash).await;
                let body = body.with_context(|| format!("the state hash of node {node}"))?;
                sight.applied = body["applied"].as_u64().unwrap_or(sight.applied);
                sight.state_hash = body["hash"].as_str().map(str::to_owned);
            }
            let seen = self.world.cluster.sight(*node).await;
            sight.leader = seen.as_ref().and_then(|seen| seen.leader_id);
            sight.term = seen.map(|seen| seen.term);
        }
        Ok(sights)
    }

    async fn orders(&self, lines: &[HistoryLine]) -> Result<()> {
        let operator = &self.scene.shop.operator;
        let known = |readings: &BTreeMap<String, Value>, id: &String| readings.get(id).cloned();
        let read = || read_all(&self.world.cluster, operator, lines);
        let readings = read_until_agreed(AGREED_WITHIN, read, |it| same(it)).await?;
        for reading in readings {
            let node = Some(reading.node);
            let acknowledged = lines.iter().filter(|line| line.kind == LineKind::Ok);
            let acknowledged = acknowledged.filter_map(|line| line.value["order_id"].as_str());
            let mut ids: BTreeSet<String> = acknowledged.map(str::to_owned).collect();
            ids.extend(reading.current.keys().chain(reading.own.keys()).cloned());
            for order_id in ids {
                let (current, own) =
                    (known(&reading.current, &order_id), known(&reading.own, &order_id));
                let seen = OrderEvidence { order_id, current, own };
                self.recorder.evidence(node, &Evidence::Order(seen));
            }
            let ids = reading.listed.into_iter().collect();
            self.recorder.evidence(node, &Evidence::Orders(OrderIds { ids }));
        }
        Ok(())
    }

    async fn money(&self, after: u64) -> Result<()> {
        for (node, url) in self.scene.urls() {
            let reader = EvidenceReader { run: self, node, url: &url, after };
            let balances = reader.balances().await?;
            self.recorder.evidence(Some(node), &Evidence::Balances(balances));
        }
        let gateway = self.world.gateway.as_ref().context("money has a gateway")?;
        let (charges, transfers) = (gateway.journal().await?, gateway.transfers().await?);
        self.recorder.evidence(None, &Evidence::Journal(Journal { charges, transfers }));
        Ok(())
    }
}

/// Repeats a read of all nodes until they agree or the time is over. Returns the last result, so
/// that the checks report a difference that stays.
async fn read_until_agreed<T, Read: Future<Output = Result<T>>>(
    within: Duration,
    mut read: impl FnMut() -> Read,
    agree: impl Fn(&T) -> bool,
) -> Result<T> {
    let give_up = Instant::now() + within;
    loop {
        let seen = read().await?;
        if agree(&seen) || Instant::now() >= give_up {
            return Ok(seen);
        }
    }
}

/// Whether all nodes return equal orders, both linearizable and from their own replicas.
fn same(readings: &[NodeOrders]) -> bool {
    let maps = readings.iter().flat_map(|reading| [&reading.current, &reading.own]);
    let maps: Vec<_> = maps.collect();
    maps.windows(2).all(|pair| pair[0] == pair[1])
}

/// Sends a read until it succeeds or times out.
async fn answered(run: &Run, url: &str, request: &Request) -> Result<Value> {
    let mut last = String::new();
    let answer = until(ANSWERED_WITHIN, "an answer", async || {
        match run.scene.asker.send(url, request).await {
            HttpOutcome::Done { body, .. } => Some(body),
            HttpOutcome::Refused { why, .. } | HttpOutcome::Unknown(why) => {
                last = why;
                None
            }
        }
    });
    answer.await.with_context(|| last)
}

/// Number of different letters in two words of equal length.
fn differing(one: &str, other: &str) -> usize {
    one.bytes().zip(other.bytes()).filter(|(a, b)| a != b).count()
}

/// Reads the final state from one node, which must have applied the newest acknowledged log entry.
struct EvidenceReader<'a> {
    run: &'a Run,
    node: u64,
    url: &'a str,
    after: u64,
}

impl EvidenceReader<'_> {
    async fn get(&self, path: String, token: &str) -> Result<Value> {
        let what = format!("{path} at node {}", self.node);
        answered(self.run, self.url, &Request::get(path, token)).await.context(what)
    }

    fn operator(&self) -> &str {
        &self.run.scene.shop.operator
    }

    fn show(&self, evidence: &Evidence) {
        self.run.recorder.evidence(Some(self.node), evidence);
    }

    async fn stock(&self) -> Result<()> {
        let kitchen = self.run.scene.shop.menus[0].restaurant_id;
        let path = format!("/v1/restaurant/{kitchen}/stock?after={}", self.after);
        let list = self.get(path, self.operator()).await?;
        self.show(&Evidence::Stock(StockEvidence { lines: counted(&list) }));
        Ok(())
    }

    async fn couriers(&self) -> Result<()> {
        let mut deliveries = Vec::new();
        for courier in &self.run.scene.shop.couriers {
            let path = format!("/v1/delivery/assignments?after={}", self.after);
            let work = self.get(path, &courier.token).await?;
            for row in work["deliveries"].as_array().into_iter().flatten() {
                let text = |name: &str| row[name].as_str().unwrap_or_default().to_owned();
                deliveries.push(Delivery {
                    delivery_id: text("delivery_id"),
                    order_id: text("order_id"),
                    courier_id: courier.courier_id.clone(),
                    state: text("state"),
                    fence: row["fence"].as_u64().and_then(|n| u32::try_from(n).ok()).unwrap_or(0),
                });
            }
        }
        let capacity = Some(domain::limits::COURIER_CAPACITY);
        self.show(&Evidence::Deliveries(CourierEvidence { deliveries, capacity }));
        Ok(())
    }

    async fn sessions(&self) -> Result<()> {
        let mut families = Vec::new();
        for (family, token) in self.run.scene.families() {
            let me = Request::get("/v1/me", &token);
            let good = until(ANSWERED_WITHIN, "a login to be judged", async || {
                match self.run.scene.asker.send(self.url, &me).await {
                    HttpOutcome::Done { .. } => Some(true),
                    HttpOutcome::Refused { again: false, .. } => Some(false),
                    // All clocks are correct now. A node with a wrong clock issued this token, so
                    // it has expired.
                    HttpOutcome::Refused { why, .. } if why.starts_with(EXPIRED) => Some(false),
                    HttpOutcome::Refused { again: true, .. } | HttpOutcome::Unknown(_) => None,
                }
            });
            families.push((family, good.await?));
        }
        self.show(&Evidence::Sessions(SessionEvidence { families }));
        Ok(())
    }

    async fn search(&self) -> Result<()> {
        let dishes = {
            let words = self.run.scene.words.lock();
            words.expect("nobody panics with the words in hand").dishes.clone()
        };
        let current: BTreeMap<String, String> = dishes
            .iter()
            .filter_map(|(dish, known)| Some((dish.clone(), known.words.last()?.clone())))
            .collect();
        for (dish, known) in dishes.into_iter().filter(|(_, known)| !known.open) {
            let mut words = known.words.into_iter().rev();
            let Some(now) = words.next() else { continue };
            // The search tolerates typing errors, so a similar word may correctly find the dish.
            let other = |word: &String| differing(word, &now) > TYPING_ERRORS;
            let alone = |word: &String| {
                let near = |(id, is): (&String, &String)| {
                    *id != dish && differing(word, is) <= TYPING_ERRORS
                };
                !current.iter().any(near)
            };
            if alone(&now) {
                self.find(now.clone(), vec![dish.clone()], Vec::new()).await?;
            }
            for before in words.filter(other).filter(alone).take(GONE) {
                self.find(before, Vec::new(), vec![dish.clone()]).await?;
            }
        }
        Ok(())
    }

    /// Repeats a search until the result is correct or the search index has had enough time to
    /// catch up. Records the last result.
    async fn find(&self, query: String, expected: Vec<String>, gone: Vec<String>) -> Result<()> {
        let path = format!("{}&after={}", search_path(&query), self.after);
        let mut ids = Vec::new();
        let as_it_should_be = until(DERIVED_WITHIN, "a search to follow", async || {
            ids = found(&self.get(path.clone(), "").await.ok()?);
            let all = expected.iter().all(|id| ids.contains(id));
            (all && !gone.iter().any(|id| ids.contains(id))).then_some(())
        });
        // The last result is recorded in any case. The checks decide about it.
        let _ = as_it_should_be.await;
        self.show(&Evidence::Search(SearchEvidence { query, ids, expected, gone }));
        Ok(())
    }

    async fn feed(&self, follower: &Follower) -> Result<()> {
        let Follower { who, token, query, after, until } = follower;
        let (mut events, mut place) = (Vec::new(), *after);
        while place < *until {
            let path = format!("/v1/events?after={place}&limit=500&{query}");
            let page = self.get(path, token).await?;
            for event in page["events"].as_array().context("a page has events")? {
                let cursor: Cursor = event["id"].as_str().context("an event has an id")?.parse()?;
                if cursor <= *until {
                    events.push(event.clone());
                }
            }
            place = page["next"].as_str().context("a page has a next one")?.parse()?;
        }
        let read = FeedRead { who: who.clone(), after: *after, until: *until, events };
        self.show(&Evidence::Feed(read));
        Ok(())
    }

    async fn balances(&self) -> Result<Balances> {
        crate::books::read(&async |path| self.get(path, self.operator()).await, self.after).await
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn nodes_are_read_until_they_agree_and_a_lasting_difference_is_kept() {
        for (within, expected) in [(AGREED_WITHIN, 10), (Duration::ZERO, 1)] {
            let mut reads = 0;
            let read = || {
                reads += 1;
                std::future::ready(Ok(reads))
            };
            assert_eq!(read_until_agreed(within, read, |it| *it == 10).await.unwrap(), expected);
        }
    }
}
