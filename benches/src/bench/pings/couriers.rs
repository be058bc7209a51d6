//! Couriers for the benchmarks of positions. They sign up through the public API with one-time
//! codes, an operator approves them, and they start a shift.

use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use api::accounts::LoginAnswer;
use api::couriers::Courier;
use domain::ids::CourierId;
use futures_util::{StreamExt, TryStreamExt, stream};
use hyper::Method;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use serde_json::json;

use crate::bench::pings::mailbox::Mailbox;
use crate::bench::pings::traffic::Routes;
use crate::bench::shop::BenchCity;
use crate::cluster::{CitySetup, Cluster};
use crate::http::HttpRequest;
use crate::nodes::Nodes;
use crate::world::person::{SavedLogin, SimulatedPerson};
use crate::world::{parse, send};

/// Number of concurrent signups. Many share one write to the disk.
const AT_ONCE: usize = 128;
/// Number of attempts to get an account. A code is lost if its node is too busy to send it.
const ATTEMPTS: usize = 4;
/// Time limit until a code arrives.
const CODE_WITHIN: Duration = Duration::from_secs(20);
/// Number of open files that a node or the generator needs beside the couriers' connections.
const OTHER_FILES: u64 = 2_048;

/// Courier on shift.
#[derive(Debug)]
pub(in crate::bench) struct BenchCourier {
    pub(in crate::bench) person: SimulatedPerson,
    pub(super) id: CourierId,
}

/// All couriers of a benchmark, by number.
#[derive(Debug)]
pub(in crate::bench) struct Roster {
    /// Client of all nodes, which renews the couriers' tokens.
    pub(super) nodes: Arc<Nodes>,
    pub(in crate::bench) couriers: Vec<BenchCourier>,
    pub(super) routes: Routes,
}

/// Starts a city that sends its e-mails to the returned mailbox, and whose nodes can hold this
/// number of connections.
///
/// # Errors
/// The system allows too few open files, the folder has an earlier city, or the city does not
/// start.
pub(in crate::bench) async fn start_city(
    setup: &CitySetup,
    connections: usize,
) -> Result<(Cluster, Mailbox)> {
    allow_connections(connections)?;
    let is_used = setup.data.as_ref().is_some_and(|data| data.join("node1.toml").exists());
    ensure!(!is_used, "this benchmark needs a new city: give --data an empty folder");
    let mailbox = Mailbox::open().await?;
    let setup = CitySetup { mail_relay: Some(mailbox.address), ..setup.clone() };
    Ok((Cluster::start(&setup).await?, mailbox))
}

/// Raises the limit of open files of this program and of those that it starts afterwards.
pub(in crate::bench) fn allow_connections(connections: usize) -> Result<()> {
    let needed = connections as u64 + OTHER_FILES;
    let limit = getrlimit(Resource::Nofile);
    if limit.current.is_none_or(|current| current >= needed) {
        return Ok(());
    }
    setrlimit(Resource::Nofile, Rlimit { current: Some(needed), ..limit }).with_context(|| {
        format!(
            "this benchmark needs {needed} open files, but the system allows {}: use fewer \
             connections, or run `sudo prlimit --pid $$ --nofile={needed}` in this shell first",
            limit.maximum.unwrap_or(needed)
        )
    })
}

impl Roster {
    /// Signs up this number of couriers.
    ///
    /// # Errors
    /// The city rejects a request.
    pub(in crate::bench) async fn sign_up(
        cluster: &Cluster,
        shop: &BenchCity,
        mailbox: &Mailbox,
        count: usize,
    ) -> Result<Arc<Self>> {
        Self::sign_up_numbered(cluster, shop, mailbox, 0..count).await
    }

    /// Lets the couriers of a kept city begin a new shift.
    pub(in crate::bench) async fn returning(
        cluster: &Cluster,
        shop: &BenchCity,
        logins: Vec<SavedLogin>,
    ) -> Result<Arc<Self>> {
        let couriers = stream::iter(logins).map(async |login| {
            let person = SimulatedPerson::restored(login);
            let own =
                person.ask(&shop.nodes, "courier", HttpRequest::get("/v1/delivery/me")).await?;
            anyhow::Ok(BenchCourier { person, id: parse::<Courier>("courier", &own)?.courier_id })
        });
        let couriers: Vec<_> = couriers.buffered(AT_ONCE).try_collect().await?;
        let routes = Routes::around(cluster.founding.centre, couriers.len());
        let roster = Self { nodes: Arc::clone(&shop.nodes), couriers, routes };
        roster.set_shifts(true).await?;
        Ok(Arc::new(roster))
    }

    /// Begins or ends the shifts of all couriers.
    pub(in crate::bench) async fn set_shifts(&self, online: bool) -> Result<()> {
        let ask = send(Method::PUT, "/v1/delivery/me/online", &json!({"online": online}));
        let all =
            stream::iter(&self.couriers).map(|it| it.person.ask(&self.nodes, "shift", ask.clone()));
        Ok(all.buffer_unordered(AT_ONCE).try_for_each(async |_| Ok(())).await?)
    }

    /// Signs up one courier for each number.
    pub(in crate::bench) async fn sign_up_numbered(
        cluster: &Cluster,
        shop: &BenchCity,
        mailbox: &Mailbox,
        numbers: std::ops::Range<usize>,
    ) -> Result<Arc<Self>> {
        let (start, count) = (Instant::now(), numbers.len());
        eprintln!("signing up {count} couriers");
        let signups = stream::iter(numbers).map(|number| begin_shift(shop, mailbox, number));
        let couriers: Result<Vec<_>> = signups.buffer_unordered(AT_ONCE).try_collect().await;
        let couriers = couriers.context("signing up couriers")?;
        eprintln!("{count} couriers are on shift after {} s", start.elapsed().as_secs());
        let routes = Routes::around(cluster.founding.centre, count);
        Ok(Arc::new(Self { nodes: Arc::clone(&shop.nodes), couriers, routes }))
    }
}

/// Signs up this number of customers.
///
/// # Errors
/// The city rejects a request.
pub(in crate::bench) async fn sign_up_with_codes(
    nodes: &Nodes,
    mailbox: &Mailbox,
    count: usize,
) -> Result<Vec<SimulatedPerson>> {
    eprintln!("signing up {count} customers");
    let signups = stream::iter(0..count)
        .map(async |number| sign_up(nodes, mailbox, &format!("customer-{number}")).await);
    signups.buffer_unordered(AT_ONCE).try_collect().await.context("signing up customers")
}

async fn sign_up(nodes: &Nodes, mailbox: &Mailbox, name: &str) -> Result<SimulatedPerson> {
    let mut attempt = 1;
    loop {
        match open_account(nodes, mailbox, &format!("{name}-{attempt}@example.net")).await {
            Err(_) if attempt < ATTEMPTS => attempt += 1,
            person => return person,
        }
    }
}

async fn begin_shift(shop: &BenchCity, mailbox: &Mailbox, number: usize) -> Result<BenchCourier> {
    let nodes = &shop.nodes;
    let person = sign_up(nodes, mailbox, &format!("courier-{number}")).await?;
    let signup = send(Method::POST, "/v1/delivery/signup", &json!({"vehicle": "bicycle"}));
    let answer = person.ask(nodes, "courier sign-up", signup.with_key("courier")).await?;
    let id = parse::<Courier>("courier sign-up", &answer)?.courier_id;
    let approve = format!("/v1/admin/courier/{id}/approve");
    let approve = HttpRequest::new(Method::POST, &approve);
    shop.operator.ask(nodes, "approve", approve).await?;
    let online = send(Method::PUT, &format!("/v1/delivery/{id}/online"), &json!({"online": true}));
    person.ask(nodes, "come online", online).await?;
    Ok(BenchCourier { person, id })
}

async fn open_account(nodes: &Nodes, mailbox: &Mailbox, login: &str) -> Result<SimulatedPerson> {
    let code = mailbox.expect_code(login);
    let request = json!({"login": login, "purpose": "sign_up"});
    let answer = nodes.ask(&send(Method::POST, "/v1/otp", &request)).await?;
    ensure!(answer.status.is_success(), "no code is sent: {}", answer.code());
    let code = tokio::time::timeout(CODE_WITHIN, code).await.context("no code arrives")??;
    let request = json!({"login": login, "purpose": "sign_up", "code": code, "name": "Courier"});
    let answer = nodes.ask(&send(Method::POST, "/v1/otp/verify", &request)).await?;
    ensure!(answer.status.is_success(), "a code is rejected: {}", answer.code());
    let answer: LoginAnswer = parse("sign up with a code", &answer)?;
    Ok(SimulatedPerson::without_password(login, &answer.tokens)?)
}
