//! `fdctl delivery`: lets operators reassign a delivery that is stuck.

use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::output::{facts, name, or_dash, table};
use crate::word::word;
use api::deliveries::{DirectRequest, OfferRequest};
use api::plans::CourierReasons;
use api::rescue::{CourierHandOverRequest, DeliveryCouriers, RemakeRequest};
use api::wire::{Confirmation, Point};
use domain::delivery::Direction;
use domain::ids::{CourierId, DeliveryId, IdError, OrderId};
use serde_json::json;

/// Reassign deliveries and decide stuck ones
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// Take a delivery away from its courier; the city looks for another one
    Unassign {
        /// Id of the delivery (dlv_..) or of its order (ord_..)
        #[arg(value_parser = read_delivery)]
        id: DeliveryId,
        /// Reason for this change, recorded in the audit chain
        #[arg(long)]
        reason: String,
    },
    /// Decide what happens to a delivery that failed, or whose courier does not react
    Direct {
        /// Id of the delivery (dlv_..) or of its order (ord_..)
        #[arg(value_parser = read_delivery)]
        id: DeliveryId,
        /// Decision: returning (the courier brings the food back), returned (the restaurant has
        /// it), disposed (it was thrown away), resumed (the courier tries again), lost (courier and
        /// food are missing), or delivered (without the PIN, after five wrong ones; needs a photo
        /// of the door)
        #[arg(value_parser = word::<Direction>)]
        to: Direction,
        /// Reason for this change, recorded in the audit chain
        #[arg(long)]
        reason: String,
    },
    /// Offer a delivery to a certain courier; an offer to another one is withdrawn
    Offer {
        /// Id of the delivery (dlv_..) or of its order (ord_..)
        #[arg(value_parser = read_delivery)]
        id: DeliveryId,
        /// Courier id, starting with cou_
        courier: CourierId,
    },
    /// Show why a courier was chosen or is planned for a delivery, and who else was considered
    Why {
        /// Id of the delivery (dlv_..) or of its order (ord_..)
        #[arg(value_parser = read_delivery)]
        id: DeliveryId,
    },
    /// List the couriers to ask or call about a delivery, the best first
    Couriers {
        /// Id of the delivery (dlv_..) or of its order (ord_..)
        #[arg(value_parser = read_delivery)]
        id: DeliveryId,
    },
    /// Send another courier to fetch the food from the one who has it, whose shift ends
    HandOver {
        #[command(flatten)]
        rescue: RescueOptions,
        /// Courier who is asked first (cou_..); without it the city chooses
        #[arg(long)]
        to: Option<CourierId>,
        /// Latitude of the meeting place; without it the first courier's last position
        #[arg(long, requires = "lng", allow_negative_numbers = true)]
        lat: Option<f64>,
        /// Longitude of the meeting place
        #[arg(long, requires = "lat", allow_negative_numbers = true)]
        lng: Option<f64>,
        /// Directions to the meeting place
        #[arg(long)]
        note: Option<String>,
    },
    /// Have an order cooked again after its pickup, at the platform's cost
    Remake(RescueOptions),
}

/// Arguments of a hand-over and of a new meal.
#[derive(Debug, clap::Args)]
pub(crate) struct RescueOptions {
    /// Id of the delivery (dlv_..) or of its order (ord_..)
    #[arg(value_parser = read_delivery)]
    id: DeliveryId,
    /// Do not pay the courier who loses the delivery for the wasted trip
    #[arg(long)]
    unpaid: bool,
    /// Reason for this change, recorded in the audit chain
    #[arg(long)]
    reason: String,
}

/// Reads the id of a delivery, or derives it from the id of its order.
fn read_delivery(text: &str) -> Result<DeliveryId, IdError> {
    match text.parse::<OrderId>() {
        Ok(order) => Ok(DeliveryId::of(order)),
        Err(_) => text.parse(),
    }
}

/// Runs a command of `fdctl delivery`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    match command {
        Command::Unassign { id, reason } => {
            let path = format!("/v1/admin/delivery/{id}/unassign");
            let Confirmation { index } = city.post_for(&path, &json!({ "reason": reason })).await?;
            eprintln!(
                "{id} has no courier any more; the city looks for another one (log index {index})"
            );
        }
        Command::Direct { id, to, reason } => {
            let path = format!("/v1/admin/delivery/{id}/direct");
            let Confirmation { index } =
                city.post_for(&path, &DirectRequest { to, reason }).await?;
            eprintln!("{id} is {} (log index {index})", name(&to));
        }
        Command::Offer { id, courier } => {
            let path = format!("/v1/admin/delivery/{id}/offer");
            let wish = OfferRequest { courier_id: courier };
            let Confirmation { index } = city.post_for(&path, &wish).await?;
            eprintln!("{id} is offered to {courier} (log index {index})");
        }
        Command::Why { id } => {
            let why: CourierReasons =
                city.get(&format!("/v1/admin/delivery/{id}/why"), &[]).await?;
            global.output().value(&why, || reasons(&why))?;
        }
        Command::Couriers { id } => {
            let list: DeliveryCouriers =
                city.get(&format!("/v1/admin/delivery/{id}/couriers"), &[]).await?;
            global.output().value(&list, || couriers(&list))?;
        }
        Command::HandOver { rescue: RescueOptions { id, unpaid, reason }, to, lat, lng, note } => {
            let path = format!("/v1/admin/delivery/{id}/hand-over");
            let place = lat.zip(lng).map(|(lat, lng)| Point { lat, lng });
            let pay_courier = Some(!unpaid);
            let wish = CourierHandOverRequest { from: None, to, place, note, pay_courier, reason };
            let Confirmation { index } = city.post_for(&path, &wish).await?;
            eprintln!("{id} waits for another courier at the meeting place (log index {index})");
        }
        Command::Remake(RescueOptions { id, unpaid, reason }) => {
            let path = format!("/v1/admin/delivery/{id}/remake");
            let wish = RemakeRequest { from: None, pay_courier: Some(!unpaid), reason };
            let Confirmation { index } = city.post_for(&path, &wish).await?;
            eprintln!("the kitchen is asked to cook {id} again (log index {index})");
        }
    }
    Ok(Exit::Yes)
}

fn couriers(list: &DeliveryCouriers) -> String {
    let rows = list.data.iter().map(|it| {
        [
            it.courier_id.to_string(),
            or_dash(it.name.as_ref()),
            name(&it.vehicle),
            name(&it.fit) + if it.passed { ", asked before" } else { "" },
            or_dash(it.distance_m.map(|metres| format!("{metres} m"))),
            it.account_id.to_string(),
        ]
    });
    table(["courier", "name", "vehicle", "fit", "distance", "account"], rows)
}

fn reasons(why: &CourierReasons) -> String {
    let mut head = facts(vec![
        ("state", name(&why.state)),
        ("courier", or_dash(why.courier_id)),
        ("reasons", why.note.clone().unwrap_or_else(|| format!("of the {}", name(&why.source)))),
        ("compared at", or_dash(why.at.map(local))),
        ("portions", or_dash(why.size)),
    ]);
    if !why.unfit.is_empty() {
        let rows = why
            .unfit
            .iter()
            .map(|it| [it.courier_id.to_string(), name(&it.vehicle), name(&it.reason)]);
        head = head + "\n" + &table(["does not fit", "vehicle", "reason"], rows);
    }
    if why.candidates.is_empty() {
        return head;
    }
    let rows = why.candidates.iter().map(|it| {
        let dearer = or_dash(it.dearer_by_s.map(|seconds| format!("{seconds} s")));
        [it.courier_id.to_string(), name(&it.verdict), dearer, local(it.door_at)]
    });
    head + "\n" + &table(["courier", "verdict", "dearer by", "at the door"], rows)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn delivery_id_is_derived_from_its_order() {
        let order = OrderId([2; 16]);
        let delivery = DeliveryId::of(order);
        assert_eq!(read_delivery(&order.to_string()), Ok(delivery));
        assert_eq!(read_delivery(&delivery.to_string()), Ok(delivery));
        for wrong in ["", "dlv_", "cou_02081040g2081040g2081040g2"] {
            assert!(read_delivery(wrong).is_err(), "{wrong}");
        }
    }
}
