//! Measures the processor time of single requests in a quiet city, which shows whether it grows
//! with the city's history.

use std::time::Duration;

use anyhow::{Context, Result};
use serde::Serialize;
use tokio::time::{Instant, sleep};

use super::browsing::menu_page;
use super::stage::Stage;
use crate::cluster::Cluster;
use crate::http::HttpRequest;
use crate::world::person::SimulatedPerson;

/// Time for which each kind of request is repeated, and for which the idle node is watched.
const LASTS: Duration = Duration::from_secs(2);
/// Share of a core below which the node has finished the work of its start.
const QUIET_CORES: f64 = 0.1;
const QUIET_WITHIN: Duration = Duration::from_secs(90);

/// Processor time of the first node for one page, in milliseconds.
#[derive(Clone, Copy, Debug, Serialize)]
pub(super) struct PageCosts {
    /// Menu page of a restaurant that nobody has opened since the start.
    pub(super) first_menu_ms: f64,
    pub(super) menu_ms: f64,
    pub(super) overview_ms: f64,
    pub(super) waiting_ms: f64,
}

type Page<'a> = (&'a SimulatedPerson, Vec<HttpRequest>);

impl PageCosts {
    pub(super) async fn measure(cluster: &Cluster, stage: &Stage) -> Result<Self> {
        let used_s = || cluster.node_cpu_s(0).context("the node has ended");
        let (give_up, mut idle_cores) = (Instant::now() + QUIET_WITHIN, 1.0);
        while idle_cores > QUIET_CORES && Instant::now() < give_up {
            let before_s = used_s()?;
            sleep(LASTS).await;
            idle_cores = (used_s()? - before_s) / LASTS.as_secs_f64();
        }
        let nodes = &stage.shop.nodes;
        // Opens all pages once, and goes on until the time is over.
        let cost_ms = async |pages: &[Page<'_>], lasts: Duration| {
            let (began, before_s, mut count) = (Instant::now(), used_s()?, 0);
            while count < pages.len() || began.elapsed() < lasts {
                let (person, asks) = &pages[count % pages.len()];
                for ask in asks {
                    let ask = ask.clone().as_bearer(&person.bearer(nodes).await?);
                    let answer = nodes.ask_at(0, &ask).await?;
                    anyhow::ensure!(answer.status.is_success(), "{}: {}", ask.path, answer.code());
                }
                count += 1;
            }
            let own_s = used_s()? - before_s - idle_cores * began.elapsed().as_secs_f64();
            anyhow::Ok(own_s * 1_000.0 / count as f64)
        };
        let visits = stage.shop.customers.iter().cycle().zip(&stage.kitchens);
        let menus = Vec::from_iter(visits.map(|(person, it)| (person, menu_page(it).to_vec())));
        let operator = &stage.shop.operator;
        let overview = [(operator, vec![operator.get("/v1/admin/overview")])];
        let couriers = stage.roster.couriers.iter().map(|it| &it.person);
        let lists =
            Vec::from_iter(couriers.map(|it| (it, vec![it.get("/v1/delivery/me/waiting")])));
        Ok(Self {
            first_menu_ms: cost_ms(&menus, Duration::ZERO).await?,
            menu_ms: cost_ms(&menus, LASTS).await?,
            overview_ms: cost_ms(&overview, LASTS).await?,
            waiting_ms: cost_ms(&lists, LASTS).await?,
        })
    }
}
