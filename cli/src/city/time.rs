//! `fdctl city time`: shows the city's time, confirms it, or sets it back.

use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use anyhow::Context;
use api::city_time::{CityTime, SetTimeBackRequest};

/// Ends a doubt about the city's time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::Subcommand)]
pub(crate) enum TimeChange {
    /// Confirm that the time is right after a jump or a long downtime; deletions and invoices that
    /// have waited are done then
    Confirm,
    /// Set the city's time back to the corrected clock; all orders and papers stay
    SetBack {
        /// Also go back to more than a day before a time that the city has trusted
        #[arg(long)]
        force: bool,
    },
}

pub(super) async fn run(
    change: Option<TimeChange>,
    global: &GlobalOptions,
) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    match change {
        None => {}
        Some(TimeChange::Confirm) => {
            city.post("/v1/admin/cluster/time/confirm", &()).await?;
        }
        Some(TimeChange::SetBack { force }) => {
            city.post("/v1/admin/cluster/time/set-back", &SetTimeBackRequest { force }).await?;
        }
    }
    let time = city.cluster().await?.time.context("this node does not report it: upgrade it")?;
    global.output().value(&time, || shown(&time))?;
    Ok(Exit::Yes)
}

fn shown(time: &CityTime) -> String {
    let (now, clock) = (local(time.now), local(time.clock));
    let mut lines = vec![format!("The city's time is {now}. The clock shows {clock}.")];
    lines.extend(time.warning.iter().map(|why| format!("warning: {why}")));
    if !time.orders_ahead.is_empty() {
        let advice = "These open orders have times in the future. Finish or cancel them by hand:";
        lines.push(advice.to_owned());
        lines.extend(time.orders_ahead.iter().map(ToString::to_string));
    }
    lines.join("\n") + "\n"
}
