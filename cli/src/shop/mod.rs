//! `fdctl shop`: settings, terms and payments of a shop, and its couriers on request.

mod list;
mod requests;
mod standing;

use crate::amount::{TypedAmount, any, not_negative};
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::output::{amount, facts, name, or_dash};
use crate::request_key;
use crate::word::word;
use anyhow::Context;
use api::client::ApiCall;
use api::shops::{Shop, ShopAgreement, ShopPatch, ShopPayment};
use domain::ids::RestaurantId;
use domain::shop::DeliveredBy;

#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    #[command(flatten)]
    Requests(requests::Command),
    /// Set up, change and end deliveries that repeat each week
    #[command(subcommand)]
    Standing(standing::Command),
    /// Book the deliveries of a CSV file or spreadsheet; rows that are booked stay as they are
    Import(list::Import),
    /// Show who delivers for a shop, its page, its credit and its debt
    Show {
        /// Id of the shop, res_..
        shop: RestaurantId,
    },
    /// Change a shop's settings
    Set {
        /// Id of the shop, res_..
        shop: RestaurantId,
        /// Party that delivers: city, restaurant or both
        #[arg(long, value_parser = word::<DeliveredBy>)]
        delivered_by: Option<DeliveredBy>,
        /// Minutes that its own deliveries take to a door
        #[arg(long)]
        ride_minutes: Option<u16>,
        /// Leave it out of lists, search and sitemap
        #[arg(long)]
        hidden: Option<bool>,
        /// Send text messages to its recipients and callers
        #[arg(long)]
        sms: Option<bool>,
        /// Name of its page, such as casa-lola
        #[arg(long)]
        slug: Option<String>,
    },
    /// Change a shop's tariff and credit limit; the other terms stay
    Terms {
        /// Id of the shop, res_..
        shop: RestaurantId,
        /// Price of each delivery, such as 5.00
        #[arg(long, value_parser = not_negative, requires = "per_km")]
        base: Option<TypedAmount>,
        /// Metres that this price covers; none if absent
        #[arg(long, requires = "base")]
        included_m: Option<u32>,
        /// Price of each further kilometre
        #[arg(long, value_parser = not_negative, requires = "base")]
        per_km: Option<TypedAmount>,
        /// Limit of debt and running deliveries; 0 stops its requests
        #[arg(long, value_parser = not_negative)]
        credit_limit: Option<TypedAmount>,
    },
    /// Record that a shop has transferred money
    Paid {
        /// Id of the shop, res_..
        shop: RestaurantId,
        /// Amount, such as 120.00; a negative one takes back a mistake
        #[arg(value_parser = any, allow_negative_numbers = true)]
        amount: TypedAmount,
        /// Any new text, for a second payment of the same amount on one day
        #[arg(long)]
        key: Option<String>,
    },
}

async fn minor(city: &CityClient, typed: Option<TypedAmount>) -> anyhow::Result<Option<i64>> {
    let Some(typed) = typed else { return Ok(None) };
    let about: serde_json::Value = city.get("/v1/city", &[]).await?;
    Ok(Some(typed.minor(about["currency"].as_str().context("the city names no currency")?)?))
}

pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let (city, path) = (CityClient::open(global).await?, |id| format!("/v1/restaurant/{id}/shop"));
    let shop: Shop = match command {
        Command::Requests(command) => return requests::run(command, &city, global).await,
        Command::Standing(command) => return standing::run(command, &city, global).await,
        Command::Import(import) => return list::run(import, &city, global).await,
        Command::Show { shop } => city.get(&path(shop), &[]).await?,
        Command::Set { shop, delivered_by, ride_minutes, hidden, sms, slug } => {
            city.send(ApiCall::patch(
                &path(shop),
                &ShopPatch { delivered_by, ride_minutes, hidden, sms, slug },
            ))
            .await?
        }
        Command::Terms { shop, base, included_m, per_km, credit_limit } => {
            let old = city.get::<Shop>(&path(shop), &[]).await?.agreement.unwrap_or_default();
            let (prices, included_m) = (
                minor(&city, base).await?.zip(minor(&city, per_km).await?),
                included_m.unwrap_or(0),
            );
            let tariff = prices
                .map(|(base, per_km)| api::shops::ShopTariff { base, included_m, per_km })
                .or(old.tariff);
            let body = ShopAgreement {
                tariff,
                credit_limit: minor(&city, credit_limit).await?.or(old.credit_limit),
                ..old
            };
            city.send(ApiCall::put(&format!("/v1/admin/restaurant/{shop}/agreement"), &body))
                .await?
        }
        Command::Paid { shop, amount, key } => {
            let (to, body) = (
                format!("/v1/admin/restaurant/{shop}/payments"),
                ShopPayment { amount: minor(&city, Some(amount)).await?.unwrap_or(0) },
            );
            let key = key
                .map_or_else(|| request_key::derived(&to, crate::city_time::today(), &body), Ok)?;
            city.send::<_, serde_json::Value>(ApiCall::post(&to, &body).key(key)).await?;
            city.get(&path(shop), &[]).await?
        }
    };
    let price = |amount| api::wire::Money { amount, ..shop.credit_left.clone() }.in_units();
    let tariff = shop.agreement.as_ref().and_then(|it| it.tariff.as_ref());
    let tariff = tariff.map(|it| {
        format!("{} for {} m, then {} a km", price(it.base), it.included_m, price(it.per_km))
    });
    let known = vec![
        ("delivered by", name(&shop.delivered_by)),
        ("hidden", shop.hidden.to_string()),
        ("text messages", shop.sms.to_string()),
        ("page", or_dash(shop.page_url.as_ref())),
        ("tariff", or_dash(tariff)),
        ("credit left", amount(&shop.credit_left)),
        ("debt", or_dash(shop.debt.as_ref().map(amount))),
    ];
    global.output().value(&shop, || facts(known))?;
    Ok(Exit::Yes)
}
