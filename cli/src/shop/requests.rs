//! Quotes, requests, lists, changes and cancels a shop's couriers.

use super::minor;
use crate::amount::{TypedAmount, not_negative};
use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::output::{amount, facts, name, or_dash, table};
use crate::word::word;
use anyhow::Context;
use api::client::ApiCall;
use api::orders::{Address, EtaWindow};
use api::shops::requests::{
    DeliveryPatch, DeliveryQuote, DeliveryQuoteRequest, NewDelivery, RequestedDelivery,
};
use api::wire::{Page, Point, Time};
use domain::ids::{OrderId, RestaurantId};
use domain::shop::DoorProof;
use domain::time::Timestamp;
use serde_json::json;

#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// Show the fee and the times of a courier, without reserving one
    #[command(mut_arg("address", |it| it.required(true)))]
    Quote {
        #[command(flatten)]
        ride: RideOptions,
        /// Size in portions; 1 if absent
        #[arg(long)]
        size: Option<u32>,
    },
    /// Request a courier for goods that the shop has sold elsewhere
    #[command(
        mut_arg("address", |it| it.required(true)),
        mut_arg("recipient", |it| it.required(true)),
        mut_arg("phone", |it| it.required(true))
    )]
    Call {
        #[command(flatten)]
        ride: RideOptions,
        #[command(flatten)]
        details: RecipientOptions,
        /// Size in portions; 1 if absent
        #[arg(long)]
        size: Option<u32>,
        /// Text for the invoice
        #[arg(long)]
        reference: Option<String>,
        /// The shop's own id; a repeat with it makes no second delivery while the first runs
        #[arg(long)]
        external_id: Option<String>,
        /// Proof at the door: pin, photo or signature
        #[arg(long, value_parser = word::<DoorProof>)]
        proof: Option<DoorProof>,
        /// Age that the courier checks
        #[arg(long)]
        min_age: Option<u8>,
    },
    /// List a shop's newest 100 deliveries
    Deliveries {
        /// Id of the shop, res_..
        shop: RestaurantId,
    },
    /// Change a delivery before its pickup
    Change {
        #[command(flatten)]
        ride: RideOptions,
        /// Id of the order, ord_..
        order: OrderId,
        #[command(flatten)]
        details: RecipientOptions,
    },
    /// Cancel a delivery; this costs the call-out fee once a courier has accepted
    Cancel {
        /// Id of the shop, res_..
        shop: RestaurantId,
        /// Id of the order, ord_..
        order: OrderId,
    },
}

#[derive(Debug, clap::Args)]
pub(crate) struct RideOptions {
    /// Id of the shop, res_..
    shop: RestaurantId,
    /// Street, number and floor
    #[arg(long, requires_all = ["lat", "lng"])]
    address: Option<String>,
    /// Latitude of the door
    #[arg(long, requires = "address", allow_negative_numbers = true)]
    lat: Option<f64>,
    /// Longitude of the door
    #[arg(long, requires = "address", allow_negative_numbers = true)]
    lng: Option<f64>,
    /// Time at which the goods are ready, such as 2027-03-01T18:30:00Z
    #[arg(long)]
    ready_at: Option<Timestamp>,
    /// Start of the period in which the goods are wanted at the door
    #[arg(long, requires = "arrive_by")]
    arrive_from: Option<Timestamp>,
    /// End of that period
    #[arg(long, requires = "arrive_from")]
    arrive_by: Option<Timestamp>,
}

#[derive(Debug, clap::Args)]
pub(crate) struct RecipientOptions {
    /// Name of the recipient
    #[arg(long)]
    pub(super) recipient: Option<String>,
    /// Phone number of the recipient
    #[arg(long)]
    pub(super) phone: Option<String>,
    /// Note for the courier
    #[arg(long)]
    pub(super) note: Option<String>,
    /// Amount that the courier collects, such as 24.50
    #[arg(long, value_parser = not_negative)]
    pub(super) cash: Option<TypedAmount>,
    /// Tip that the shop gives the courier
    #[arg(long, value_parser = not_negative)]
    pub(super) tip: Option<TypedAmount>,
}

impl RideOptions {
    fn window(&self) -> Option<EtaWindow> {
        Some(EtaWindow { from: Time(self.arrive_from?), to: Time(self.arrive_by?) })
    }

    fn address(&self) -> Option<Address> {
        Some(Address {
            point: Point { lat: self.lat?, lng: self.lng? },
            lines: self.address.clone()?,
            door_note: None,
        })
    }
}

pub(super) async fn run(
    command: Command,
    city: &CityClient,
    global: &GlobalOptions,
) -> anyhow::Result<Exit> {
    let path = |shop| format!("/v1/restaurant/{shop}/deliveries");
    let one: RequestedDelivery = match command {
        Command::Quote { ride, size } => return quote(&ride, size, city, global).await,
        Command::Deliveries { shop } => {
            let page: Page<RequestedDelivery> =
                city.get(&path(shop), &[("limit", "100".to_owned())]).await?;
            global.output().value(&page.data, || listed(&page.data))?;
            return Ok(Exit::Yes);
        }
        Command::Call { ride, details, size, reference, external_id, proof, min_age } => {
            let body = NewDelivery {
                address: ride.address().context("give --address")?,
                recipient: details.recipient.unwrap_or_default(),
                phone: details.phone.unwrap_or_default(),
                quote_id: None,
                ready_at: ride.ready_at.map(Time),
                arrive_between: ride.window(),
                size,
                external_id,
                reference,
                note: details.note,
                cash_to_collect: minor(city, details.cash).await?,
                tip: minor(city, details.tip).await?,
                proof,
                min_age,
            };
            city.post_for(&path(ride.shop), &body).await?
        }
        Command::Change {
            ride,
            order,
            details: RecipientOptions { recipient, phone, note, cash, tip },
        } => {
            let body = DeliveryPatch {
                address: ride.address(),
                recipient,
                phone,
                ready_at: ride.ready_at.map(Time),
                arrive_between: ride.window(),
                note,
                cash_to_collect: minor(city, cash).await?,
                tip: minor(city, tip).await?,
            };
            city.send(ApiCall::patch(&format!("{}/{order}", path(ride.shop)), &body)).await?
        }
        Command::Cancel { shop, order } => {
            city.post_for(&format!("{}/{order}/cancel", path(shop)), &json!({})).await?
        }
    };
    let warning = one.courier_shortage.map_or("", |_| "\nNo courier has a shift at that time yet.");
    let table = listed(std::slice::from_ref(&one));
    global.output().value(&one, || format!("{table}\n{}{warning}", one.tracking_url))?;
    Ok(Exit::Yes)
}

async fn quote(
    ride: &RideOptions,
    size: Option<u32>,
    city: &CityClient,
    global: &GlobalOptions,
) -> anyhow::Result<Exit> {
    let body = DeliveryQuoteRequest {
        address: ride.address().context("give --address")?,
        ready_at: ride.ready_at.map(Time),
        arrive_between: ride.window(),
        size,
    };
    let quote: DeliveryQuote =
        city.post_for(&format!("/v1/restaurant/{}/delivery-quotes", ride.shop), &body).await?;
    let known = vec![
        ("fee", amount(&quote.fee)),
        ("pickup", local(quote.pickup_at)),
        ("arrival by", local(quote.arrival.to)),
        ("shortage", or_dash(quote.courier_shortage.map(|it| name(&it.why)))),
    ];
    global.output().value(&quote, || facts(known))?;
    Ok(Exit::Yes)
}

fn listed(all: &[RequestedDelivery]) -> String {
    let rows = all.iter().map(|it| {
        [
            it.order_id.to_string(),
            or_dash(it.external_id.as_ref().or(it.reference.as_ref())),
            or_dash(it.delivery_state.as_ref().map(name)),
            or_dash(it.ready_at.map(local)),
            amount(&it.fee),
            amount(&it.cash_to_collect),
        ]
    });
    table(["ORDER", "EXTERNAL ID", "STATE", "READY", "FEE", "CASH"], rows)
}
