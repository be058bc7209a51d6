//! Commands for closing the books: `fdctl report`, `selling`, `paper` and `payout`.

pub(crate) mod paper;
pub(crate) mod payout;
pub(crate) mod report;
pub(crate) mod selling;

use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use anyhow::Context;
use api::client::ApiCall;
use api::texts::shown_lines;
use domain::calendar::LocalDate;
use domain::ids::RestaurantId;
use serde::Serialize;
use std::io::Write;
use std::path::Path;

type Query = Vec<(&'static str, String)>;

/// Limits a report or a list to some days and a restaurant.
#[derive(Debug, clap::Args)]
struct Scope {
    /// First day in the city's time zone, such as 2026-03-23
    #[arg(long)]
    from: Option<LocalDate>,
    /// Last day, such as 2026-03-29
    #[arg(long)]
    to: Option<LocalDate>,
    /// Only the restaurant with this id, res_..
    #[arg(long)]
    restaurant: Option<RestaurantId>,
    /// Only one company of a restaurant that was sold, with its id from `fdctl payout account`
    #[arg(long, conflicts_with = "restaurant")]
    payee: Option<RestaurantId>,
}

impl Scope {
    fn query(&self) -> Query {
        let days = [("from", self.from), ("to", self.to)].into_iter();
        let days = days.filter_map(|(name, day)| Some((name, day?.to_string())));
        let ids = [("restaurant_id", self.restaurant), ("payee", self.payee)].into_iter();
        days.chain(ids.filter_map(|(name, id)| Some((name, id?.to_string())))).collect()
    }
}

/// Prints a table that the city writes as CSV.
async fn print_csv(
    city: &CityClient,
    global: &GlobalOptions,
    path: &str,
    mut query: Query,
) -> anyhow::Result<Exit> {
    query.push(("format", "csv".to_owned()));
    print_table(city, global, path, query).await
}

async fn print_table(
    city: &CityClient,
    global: &GlobalOptions,
    path: &str,
    query: Query,
) -> anyhow::Result<Exit> {
    let table = city.download(ApiCall::get(path).query(&query).slow()).await?;
    let table = String::from_utf8_lossy(&table).replace("\r\n", "\n");
    global.output().write(&shown_lines(&table))?;
    Ok(Exit::Yes)
}

/// Saves the answer to a request in a new file.
async fn save(
    city: &CityClient,
    global: &GlobalOptions,
    call: ApiCall<'_, impl Serialize>,
    out: &Path,
) -> anyhow::Result<Exit> {
    let wrong = || format!("{} cannot be written: name a new file in --out", out.display());
    // Created first, since the city counts the downloads of a SEPA file.
    let mut file = std::fs::File::create_new(out).with_context(wrong)?;
    let saved = async { file.write_all(&city.download(call).await?).with_context(wrong) }.await;
    if saved.is_err() {
        let _ = std::fs::remove_file(out);
    }
    saved?;
    let name = out.display().to_string();
    global.output().value(&serde_json::json!({ "file": name }), || format!("saved {name}\n"))?;
    Ok(Exit::Yes)
}

/// Writes a rate in millionths as a percentage.
fn percent(millionths: i64) -> String {
    let text = format!("{}.{:04}", millionths / 10_000, millionths % 10_000);
    format!("{} %", text.trim_end_matches('0').trim_end_matches('.'))
}
