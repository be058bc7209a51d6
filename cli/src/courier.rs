//! `fdctl courier`: lists and approves couriers, and shows their routes, plans and trails.

use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::listing::Listing;
use crate::output::{Columns, Printer, name, or_dash, table};
use crate::shifts::{self, ShiftOptions};
use anyhow::ensure;
use api::couriers::Courier;
use api::plans::{CourierPlan, CourierRoute, PlanStop, Plans};
use api::trails::Trail;
use api::wire::{Confirmation, PAGE_MOST, Point};
use domain::ids::{CourierId, OrderId};
use serde_json::json;

/// List and approve couriers
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// List couriers and their last positions
    List {
        #[command(flatten)]
        listing: Listing,
    },
    /// Approve a courier who has signed up, so that they can take deliveries
    Approve {
        /// Courier id, starting with cou_
        id: CourierId,
    },
    /// Reject the application of a courier, who can then apply again
    Reject {
        /// Courier id, starting with cou_
        id: CourierId,
        /// Reason, which the applicant reads
        #[arg(long)]
        reason: String,
    },
    /// Show the stops of the deliveries that a courier has accepted; --json adds the directions
    Route {
        /// Courier id, starting with cou_
        id: CourierId,
    },
    /// List the next stops of all couriers, including those that are only planned
    Plans,
    /// Set until when a courier works, or announce their next shift
    Shift(ShiftOptions),
    /// Show the coming hours: orders expected, couriers needed, couriers there, and who works when
    Hours {
        /// Number of hours, 1 to 192
        #[arg(long, default_value_t = 12)]
        hours: u32,
    },
    /// Show the way that the courier of an order took; the audit chain records who looked
    Trace {
        /// Order id, starting with ord_
        order: OrderId,
    },
}

/// Runs a command of `fdctl courier`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    match command {
        Command::List { listing } => {
            listing.print(&city, global.output(), "/v1/admin/couriers", &[], &COLUMNS).await
        }
        Command::Approve { id } => {
            let path = format!("/v1/admin/courier/{id}/approve");
            let Confirmation { index } = city.post_for(&path, &json!({})).await?;
            eprintln!("{id} is approved (log index {index})");
            Ok(Exit::Yes)
        }
        Command::Reject { id, reason } => {
            let path = format!("/v1/admin/courier/{id}/reject");
            let Confirmation { index } = city.post_for(&path, &json!({"reason": reason})).await?;
            eprintln!("{id} is rejected (log index {index})");
            Ok(Exit::Yes)
        }
        Command::Route { id } => {
            let route: CourierRoute = city.get(&format!("/v1/delivery/{id}/route"), &[]).await?;
            let lines = || route.stops.iter().map(|stop| stop_line(id, stop));
            global.output().value(&route, || table(PLANS.names, lines()))?;
            Ok(Exit::Yes)
        }
        Command::Plans => plans(&city, global).await,
        Command::Shift(options) => shifts::set(&city, options).await,
        Command::Hours { hours } => shifts::hours(&city, global, hours).await,
        Command::Trace { order } => {
            let trail: Trail = city.get(&format!("/v1/admin/order/{order}/trail"), &[]).await?;
            let courier = or_dash(trail.courier_id);
            let lines = trail.points.iter();
            let lines = lines.map(|it| [courier.clone(), local(it.at), place(it.point)]);
            global.output().value(&trail, || table(["courier", "at", "place"], lines))?;
            if trail.points.is_empty() {
                eprintln!("{order} has no trail");
            }
            Ok(Exit::Yes)
        }
    }
}

async fn plans(city: &CityClient, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let mut printer = Printer::new(global.output(), &PLANS);
    let mut cursor: Option<String> = None;
    loop {
        let mut query = vec![("limit", PAGE_MOST.to_string())];
        query.extend(cursor.clone().map(|cursor| ("cursor", cursor)));
        let page: Plans = city.get("/v1/admin/plans", &query).await?;
        ensure!(page.available, "the plans are unavailable: {}", or_dash(page.note));
        if !printer.add(&page.data)? {
            return Ok(Exit::Yes);
        }
        if page.next_cursor.is_none() {
            printer.end()?;
            page.unplanned.iter().for_each(|id| eprintln!("no courier can take {id}"));
            return Ok(Exit::Yes);
        }
        ensure!(page.next_cursor != cursor, "the city keeps returning the same page of the list");
        cursor = page.next_cursor;
    }
}

const PLANS: Columns<CourierPlan, 6> = Columns {
    names: ["courier", "at", "stop", "of", "place", "state"],
    lines: |plan| {
        let id = plan.courier_id;
        let waits = plan.wait_at.iter().map(|at| {
            let (restaurant, place) = (at.restaurant_id.to_string(), place(at.point));
            [id.to_string(), "-".into(), "wait".into(), restaurant, place, "suggested".into()]
        });
        waits.chain(plan.stops.iter().map(|stop| stop_line(id, stop))).collect()
    },
};

fn stop_line(courier: CourierId, stop: &PlanStop) -> [String; 6] {
    [
        courier.to_string(),
        local(stop.at),
        name(&stop.kind),
        stop.order_id.to_string(),
        place(stop.point),
        name(&stop.commitment),
    ]
}

fn place(at: Point) -> String {
    format!("{:.5},{:.5}", at.lat, at.lng)
}

const COLUMNS: Columns<Courier, 8> = Columns {
    names: ["courier", "vehicle", "approved", "online", "carries", "seen at", "ago", "name"],
    lines: |courier| vec![line(courier)],
};

fn line(courier: &Courier) -> [String; 8] {
    let yes = |is: bool| if is { "yes" } else { "no" }.to_owned();
    [
        courier.courier_id.to_string(),
        name(&courier.vehicle),
        if courier.rejection.is_some() { "rejected".to_owned() } else { yes(courier.approved) },
        if courier.quarantined { "quarantined".to_owned() } else { yes(courier.online) },
        courier.carrying.len().to_string(),
        or_dash(courier.position.map(place)),
        or_dash(courier.age_ms.map(|age| format!("{} s", age / 1_000))),
        or_dash(courier.name.as_ref()),
    ]
}
