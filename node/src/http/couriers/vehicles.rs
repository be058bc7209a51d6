//! Load and range of vehicles, and the couriers whom they keep from a delivery.

use crate::http::AppState;
use crate::http::request::auth::CourierSelf;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use api::vehicles as shape;
use axum::extract::State;
use axum::response::IntoResponse;
use domain::city::DispatchTerms;
use domain::courier::Vehicle;
use domain::delivery::{CONSIDERED_COURIERS, Delivery, DeliveryState};
use domain::limits::DELIVERY_RADIUS_M;
use domain::{Level, Rule, Unreadable};
use storage::CityView;

/// Most couriers around a restaurant whose vehicles are compared with a delivery.
const NEAR: usize = 16;

/// List the load and range of each vehicle that I can choose as a courier
#[utoipa::path(get, path = "/delivery/{id}/vehicles", tag = "couriers",
    params(("id" = String, Path, description = "Courier id, cou_.., or `me` for your own")),
    responses((status = 200, body = shape::VehicleChoices, description = "The vehicles")))]
pub(super) async fn list_vehicles(
    State(parts): State<AppState>,
    _: CourierSelf,
    reads: Reads,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let data = choices(&parts, &view).map_err(|error| unread(&error))?;
    Ok((FdIndex(index), axum::Json(shape::VehicleChoices { data })))
}

fn choices(parts: &AppState, view: &CityView) -> Result<Vec<shape::VehicleChoice>, Unreadable> {
    if !Level::of(view)?.has(Rule::VehicleLimits) {
        return Ok(Vec::new());
    }
    let terms = DispatchTerms::at(view, parts.clock.now())?;
    let choice = |vehicle| shape::VehicleChoice { vehicle, limits: terms.vehicle(vehicle).into() };
    Ok([Vehicle::Foot, Vehicle::Bicycle, Vehicle::Scooter, Vehicle::Car].map(choice).to_vec())
}

/// Lists the nearest couriers on shift whom a delivery does not fit. Empty after its pickup.
pub(super) fn unfit(
    parts: &AppState,
    view: &CityView,
    delivery: &Delivery,
) -> ApiResult<Vec<shape::UnfitCourier>> {
    use DeliveryState::{Assigned, AtStore, Offering, Unassigned, Waiting};
    let mut found = Vec::new();
    if !matches!(delivery.status.state(), Waiting | Unassigned | Offering | Assigned | AtStore) {
        return Ok(found);
    }
    let terms = DispatchTerms::at(view, parts.clock.now()).map_err(|error| unread(&error))?;
    let (reach_m, at) = (f64::from(DELIVERY_RADIUS_M), parts.clock.outside());
    let near = parts.couriers.nearest_within(delivery.pickup, NEAR, reach_m, at, |seen| {
        delivery.status.busy_with() != Some(seen.courier)
    });
    for seen in near {
        let Some(courier) = view.courier(seen.courier)?.filter(|it| it.online) else { continue };
        let misfit = terms.misfit(view, &courier, delivery, Some(seen.position));
        if let Some(reason) = misfit.map_err(|error| unread(&error))? {
            let (vehicle, limits) = (courier.vehicle, terms.vehicle(courier.vehicle).into());
            found.push(shape::UnfitCourier { courier_id: courier.id, vehicle, reason, limits });
        }
    }
    found.truncate(CONSIDERED_COURIERS);
    Ok(found)
}

fn unread(error: &Unreadable) -> ApiError {
    ApiError::internal("reading the limits of vehicles", error)
}
