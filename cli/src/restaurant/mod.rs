//! `fdctl restaurant`: lists, approves and imports restaurants, and changes their hours and stock.

mod hours;
mod import;
mod kitchen;
mod ndjson;
#[cfg(test)]
mod sample_city;
mod staff;
mod stock;
mod upload;

use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::listing::Listing;
use crate::output::{Columns, or_dash, table};
use api::joining::RestaurantApplications;
use api::restaurants::RestaurantSummary;
use api::wire::Confirmation;
use domain::ids::RestaurantId;
use serde_json::json;

/// Manage restaurants, their stock, opening hours and capacity
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// List all restaurants of the city
    List {
        #[command(flatten)]
        listing: Listing,
    },
    /// Approve a restaurant that has signed up, so that it can take orders
    Approve {
        /// Restaurant id, starting with res_
        id: RestaurantId,
    },
    /// Reject the application of a restaurant, which can then apply again
    Reject {
        /// Restaurant id, starting with res_
        id: RestaurantId,
        /// Reason, which the applicant reads
        #[arg(long)]
        reason: String,
    },
    /// List the restaurants that wait for approval or were rejected
    Applications,
    #[command(subcommand)]
    Staff(staff::StaffCommand),
    /// Import restaurants with their menus; importing the same file again changes nothing
    Import(import::Import),
    /// Show or change the stock of a restaurant's dishes and options
    Stock(stock::Stock),
    /// Show or replace a restaurant's weekly opening hours
    Hours(hours::Week),
    #[command(subcommand)]
    Closing(hours::Closing),
    /// Limit the orders, dishes or sales that a kitchen accepts in each 15 minutes
    Capacity(kitchen::Bounds),
    /// Show whether a restaurant takes orders, or pause, slow down or resume them
    Availability(kitchen::AvailabilityArgs),
}

/// Runs a command of `fdctl restaurant`.
///
/// # Errors
/// If the request is rejected, no node answers, or a file cannot be read.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    match command {
        Command::List { listing } => list(listing, global).await,
        Command::Approve { id } => approve(id, global).await,
        Command::Reject { id, reason } => reject(id, &reason, global).await,
        Command::Applications => applications(global).await,
        Command::Staff(staff) => staff.run(global).await,
        Command::Import(import) => import.run(global).await,
        Command::Stock(stock) => stock.run(global).await,
        Command::Hours(week) => week.run(global).await,
        Command::Closing(closing) => closing.run(global).await,
        Command::Capacity(bounds) => bounds.run(global).await,
        Command::Availability(now) => now.run(global).await,
    }
}

async fn list(listing: Listing, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    listing.print(&city, global.output(), "/v1/admin/restaurants", &[], &COLUMNS).await
}

async fn approve(id: RestaurantId, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    let path = format!("/v1/admin/restaurant/{id}/approve");
    let Confirmation { index } = city.post_for(&path, &json!({})).await?;
    eprintln!("{id} is approved (log index {index})");
    Ok(Exit::Yes)
}

async fn reject(id: RestaurantId, reason: &str, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    let path = format!("/v1/admin/restaurant/{id}/reject");
    let Confirmation { index } = city.post_for(&path, &json!({"reason": reason})).await?;
    eprintln!("{id} is rejected (log index {index})");
    Ok(Exit::Yes)
}

async fn applications(global: &GlobalOptions) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    let path = "/v1/admin/applications";
    let mut all: RestaurantApplications = city.get(path, &[]).await?;
    while let Some(cursor) = all.next_cursor {
        let page: RestaurantApplications = city.get(path, &[("cursor", cursor.clone())]).await?;
        let is_new = page.next_cursor != Some(cursor);
        anyhow::ensure!(is_new, "the city keeps returning the same page of the list");
        all.data.extend(page.data);
        all.next_cursor = page.next_cursor;
    }
    let lines = all.data.iter().map(|it| {
        [
            it.restaurant_id.to_string(),
            it.name.clone(),
            or_dash(it.owners.first().and_then(|owner| owner.name.as_ref())),
            it.dish_count.to_string(),
            or_dash(it.rejection.as_ref()),
        ]
    });
    let names = ["restaurant", "name", "owner", "dishes", "rejected because"];
    global.output().value(&all.data, || table(names, lines))?;
    Ok(Exit::Yes)
}

const COLUMNS: Columns<RestaurantSummary, 6> = Columns {
    names: ["restaurant", "name", "now", "cuisines", "stars", ""],
    lines: |restaurant| vec![line(restaurant)],
};

fn line(restaurant: &RestaurantSummary) -> [String; 6] {
    [
        restaurant.restaurant_id.to_string(),
        restaurant.name.clone(),
        if restaurant.open { "open" } else { "closed" }.to_owned(),
        restaurant.cuisines.join(", "),
        or_dash(restaurant.rating.map(|stars| format!("{stars:.1}"))),
        match (restaurant.sample, restaurant.sample_hours) {
            (true, true) => "sample, sample hours",
            (true, false) => "sample",
            (false, true) => "sample hours",
            (false, false) => "",
        }
        .to_owned(),
    ]
}
