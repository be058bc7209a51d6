//! Gives the city of a rush its history, and keeps a copy of it for later runs.
//!
//! The orders are whole ones, at the fast pace of the evening. So they all bear the time at which
//! they were made.

use std::path::Path;
use std::sync::atomic::Ordering;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde::{Deserialize, Serialize};
use tokio::time::{Instant, sleep};

use super::Evening;
use super::stage::Stage;
use crate::bench::pings::couriers::Roster;
use crate::bench::pings::mailbox::Mailbox;
use crate::world::person::{SavedLogin, SimulatedPerson};

/// File in a kept city's folder that says who lives there.
const PEOPLE_FILE: &str = "people.json";
/// Most orders that are open at once, and the couriers who work for each.
const OPEN_ORDERS: usize = 1_200;
const COURIERS_AN_OPEN_ORDER: usize = 2;
/// Shortest pause between two orders.
const ORDER_EVERY: Duration = Duration::from_millis(2);
/// Number of orders for each courier who has left.
const ORDERS_A_FORMER_COURIER: u64 = 50;

/// People and orders of a kept city.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Past {
    pub(super) orders: u64,
    pub(super) customers: Vec<SavedLogin>,
    pub(super) couriers: Vec<SavedLogin>,
}

impl Past {
    /// Delivers this many orders, or as many as the time allows. Then all shifts end.
    pub(super) async fn make(
        mut evening: Evening<'_>,
        mailbox: &Mailbox,
        (orders, within): (u64, Duration),
    ) -> Result<Self> {
        let (stage, end) = (std::sync::Arc::clone(&evening.stage), Instant::now() + within);
        let couriers = stage.roster.couriers.len();
        let open = OPEN_ORDERS.min(couriers.div_ceil(COURIERS_AN_OPEN_ORDER));
        eprintln!("delivering {orders} past orders, for at most {} s", within.as_secs());
        evening.begin_shifts(open * COURIERS_AN_OPEN_ORDER);
        while evening.meals < orders && Instant::now() < end {
            while evening.customers.try_join_next().is_some() {}
            if evening.customers.len() < open {
                evening.serve(Instant::now());
            }
            sleep(ORDER_EVERY).await;
        }
        evening.end().await;
        let orders = stage.delivered.load(Ordering::Relaxed);
        eprintln!("{orders} past orders are delivered; failed: {:?}", stage.take_tally().failed);
        let former = couriers..couriers + (orders / ORDERS_A_FORMER_COURIER) as usize;
        let former =
            Roster::sign_up_numbered(evening.cluster, &stage.shop, mailbox, former).await?;
        for roster in [&stage.roster, &former] {
            roster.set_shifts(false).await?;
        }
        Ok(Self::of(&stage, orders).await)
    }

    async fn of(stage: &Stage, orders: u64) -> Self {
        let saved = async |people: Vec<&SimulatedPerson>| {
            futures_util::future::join_all(people.into_iter().map(SimulatedPerson::saved)).await
        };
        let customers = saved(stage.shop.customers.iter().collect()).await;
        let couriers = saved(stage.roster.couriers.iter().map(|it| &it.person).collect()).await;
        Self { orders, customers, couriers }
    }

    /// Moves the folder of a stopped city to the place where it is kept.
    pub(super) fn keep(&self, city: &Path, kept: &Path) -> Result<()> {
        std::fs::write(city.join(PEOPLE_FILE), serde_json::to_vec(self)?)?;
        std::fs::rename(city, kept).with_context(|| format!("cannot create {}", kept.display()))
    }

    /// Copies a kept city to the folder in which it was made.
    pub(super) fn restore(kept: &Path, city: &Path) -> Result<Self> {
        let read = || anyhow::Ok(serde_json::from_slice(&std::fs::read(kept.join(PEOPLE_FILE))?)?);
        let past = read().with_context(|| format!("{} is damaged: remove it", kept.display()))?;
        let copied = std::process::Command::new("cp").arg("-a").arg(kept).arg(city).status()?;
        ensure!(copied.success(), "cannot copy {} to {}", kept.display(), city.display());
        Ok(past)
    }
}
