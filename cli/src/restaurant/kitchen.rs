//! `fdctl restaurant availability` and `capacity`: whether a restaurant takes orders now, and how
//! many it can handle.

use super::hours::restaurant;
use crate::amount::TypedAmount;
use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::output::{facts, name};
use crate::word::word;
use api::client::ApiCall;
use api::hours::{Availability, AvailabilityMode, Capacity, OpenState};
use api::wire::{Confirmation, Time};
use domain::ids::RestaurantId;
use domain::time::Timestamp;
use serde::Serialize;

/// The arguments of `restaurant availability`.
#[derive(Debug, clap::Args)]
pub(crate) struct AvailabilityArgs {
    /// Restaurant id, starting with res_
    id: RestaurantId,
    /// New state: open, busy or paused; if omitted, the current one is shown
    #[arg(value_parser = word::<AvailabilityMode>)]
    mode: Option<AvailabilityMode>,
    /// When busy or paused ends, such as 2026-03-01T18:30:00Z; the end of the business day if
    /// omitted
    #[arg(long, requires = "mode")]
    until: Option<Timestamp>,
    /// With busy: minutes that are added to the promised time of each order
    #[arg(long, required_if_eq("mode", "busy"), requires = "mode")]
    #[arg(value_parser = clap::value_parser!(i64).range(1..=120))]
    extra_minutes: Option<i64>,
    /// Turn delivery off; run the command without this option to turn it on again
    #[arg(long, requires = "mode")]
    no_delivery: bool,
    /// Turn pickup off; run the command without this option to turn it on again
    #[arg(long, requires = "mode")]
    no_pickup: bool,
}

/// The arguments of `restaurant capacity`.
#[derive(Debug, clap::Args)]
#[command(group(clap::ArgGroup::new("bounds").required(true).multiple(true)
    .args(["orders", "dishes", "money", "unbounded"])))]
pub(crate) struct Bounds {
    /// Restaurant id, starting with res_
    id: RestaurantId,
    /// Maximum number of orders in 15 minutes. Limits that are omitted are removed
    #[arg(long)]
    orders: Option<u32>,
    /// Maximum number of dishes in 15 minutes
    #[arg(long)]
    dishes: Option<u32>,
    /// Maximum price of all dishes in 15 minutes, with decimals, such as 250.00
    #[arg(long, value_parser = crate::amount::not_negative)]
    money: Option<TypedAmount>,
    /// Remove all limits
    #[arg(long, conflicts_with_all = ["orders", "dishes", "money"])]
    unbounded: bool,
}

/// Current state of a restaurant.
#[derive(Serialize)]
struct CurrentAvailability {
    delivery: OpenState,
    pickup: OpenState,
    #[serde(skip_serializing_if = "Option::is_none")]
    busy_minutes: Option<i64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    paused_until: Option<Time>,
}

impl AvailabilityArgs {
    /// Shows or changes whether the restaurant takes orders.
    ///
    /// # Errors
    /// If the request is rejected, or no node answers.
    pub(super) async fn run(self, global: &GlobalOptions) -> anyhow::Result<Exit> {
        let Self { id, mode, until, extra_minutes, no_delivery, no_pickup } = self;
        let city = CityClient::open(global).await?;
        let Some(mode) = mode else {
            let seen = restaurant(&city, id).await?;
            let now = CurrentAvailability {
                delivery: seen.delivery,
                pickup: seen.pickup,
                busy_minutes: seen.busy_minutes,
                paused_until: seen.paused_until,
            };
            global.output().value(&now, || shown(&now))?;
            return Ok(Exit::Yes);
        };
        let (delivery, pickup) = (!no_delivery, !no_pickup);
        let body = Availability { mode, until: until.map(Time), extra_minutes, delivery, pickup };
        let path = format!("/v1/restaurant/{id}/availability");
        let Confirmation { index } = city.send(ApiCall::put(&path, &body)).await?;
        eprintln!("{id} is {} (log index {index})", name(&mode));
        Ok(Exit::Yes)
    }
}

impl Bounds {
    /// Sets the limits of the kitchen.
    ///
    /// # Errors
    /// If the request is rejected, or no node answers.
    pub(super) async fn run(self, global: &GlobalOptions) -> anyhow::Result<Exit> {
        let Self { id, orders, dishes, money, unbounded: _ } = self;
        let city = CityClient::open(global).await?;
        let money = match money {
            Some(money) => {
                let minimum = restaurant(&city, id).await?.summary.minimum;
                Some(money.minor(&minimum.currency)?)
            }
            None => None,
        };
        let body = Capacity { orders, dishes, money };
        let path = format!("/v1/restaurant/{id}/capacity");
        let Confirmation { index } = city.send(ApiCall::put(&path, &body)).await?;
        eprintln!("the capacity of {id} is set (log index {index})");
        Ok(Exit::Yes)
    }
}

fn shown(now: &CurrentAvailability) -> String {
    let mut known = vec![("delivery", in_words(&now.delivery)), ("pickup", in_words(&now.pickup))];
    known.extend(now.busy_minutes.map(|minutes| ("busy", format!("{minutes} minutes more"))));
    known.extend(now.paused_until.map(|until| ("paused", format!("until {}", local(until)))));
    facts(known)
}

fn in_words(state: &OpenState) -> String {
    let until = state.until.map(|until| format!(" until {}", local(until))).unwrap_or_default();
    match state.reason {
        None => format!("open{until}"),
        Some(why) => format!("{}{until}", name(&why)),
    }
}
