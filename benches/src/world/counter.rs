//! Other work of a restaurant's staff: pickups, stock, substitutions and claims.

use std::time::Duration;

use domain::ids::{OrderId, RestaurantId};
use hyper::Method;
use serde_json::{Value, json};

use crate::http::HttpRequest;
use crate::random::Random;
use crate::world::person::SimulatedPerson;
use crate::world::{RequestFailure, World, send};

/// Number of portions that a dish with limited stock has at the start of the day.
const PORTIONS: u32 = 60;
/// Number of dishes with counted stock in each restaurant.
const COUNTED: usize = 3;
/// Interval between checks whether the customer has answered a proposed substitution.
const ASKS_EVERY: Duration = Duration::from_millis(1_200);
/// Share of claims that a restaurant accepts, in percent.
const CONCEDES_PERCENT: u32 = 60;

/// Sets the stock of some dishes until the next morning.
///
/// # Errors
/// The city rejects a request.
pub async fn count_stock(
    world: &World,
    cook: &SimulatedPerson,
    restaurant: RestaurantId,
) -> Result<(), RequestFailure> {
    let menu: Value = world
        .read("menu", cook, HttpRequest::get(&format!("/v1/restaurants/{restaurant}/menu")))
        .await?;
    let dishes = menu["dishes"].as_array().into_iter().flatten().take(COUNTED);
    let lines: Vec<Value> = dishes
        .map(|dish| {
            json!({
                "dish_id": dish["dish_id"],
                "state": "quantity",
                "quantity": PORTIONS,
                "until": "next_reset",
            })
        })
        .collect();
    let path = format!("/v1/restaurant/{restaurant}/stock");
    let ask = send(Method::PATCH, &path, &json!({ "lines": lines }));
    world.ask("stock", cook, ask).await.map(drop)
}

/// Hands over an order to a customer who names the right PIN. Returns false if the customer has not
/// come.
///
/// # Errors
/// The city rejects the handover.
pub async fn hand_over(
    world: &World,
    cook: &SimulatedPerson,
    restaurant: RestaurantId,
    order: OrderId,
) -> Result<bool, RequestFailure> {
    let Some(pin) = world.told.say(order) else { return Ok(false) };
    let path = format!("/restaurant/{restaurant}/order/{order}/status");
    let word = json!({"status": "handed_over", "pin": pin});
    world.ask("hand over", cook, send(Method::PATCH, &path, &word)).await?;
    world.figures.happened("handed over");
    Ok(true)
}

/// Proposes to remove the first line of an order. Returns after the customer's answer, or after the
/// time limit for it.
///
/// # Errors
/// The city rejects the proposal, or the order cannot be read.
pub async fn propose(
    world: &World,
    cook: &SimulatedPerson,
    restaurant: RestaurantId,
    order: OrderId,
) -> Result<(), RequestFailure> {
    let path = format!("/v1/restaurant/{restaurant}/order/{order}/substitution");
    let proposal = json!({"line": 0, "instead": "remove"});
    world.ask("propose", cook, send(Method::POST, &path, &proposal)).await?;
    let path = format!("/v1/order/{order}");
    while !world.is_closing() {
        tokio::time::sleep(ASKS_EVERY).await;
        let seen: Value = world.read("order", cook, HttpRequest::get(&path)).await?;
        if !seen["substitution"].is_object() {
            break;
        }
    }
    Ok(())
}

/// Answers open claims.
///
/// # Errors
/// The list cannot be read.
pub async fn answer_claims(
    world: &World,
    cook: &SimulatedPerson,
    restaurant: RestaurantId,
    random: &mut Random,
) -> Result<(), RequestFailure> {
    let path = format!("/v1/restaurant/{restaurant}/claims?state=open");
    let page: Value = world.read("claims", cook, HttpRequest::get(&path)).await?;
    for claim in page["data"].as_array().into_iter().flatten() {
        let Some(id) = claim["claim_id"].as_str() else { continue };
        let path = format!("/v1/restaurant/{restaurant}/claims/{id}/answer");
        let answer = match random.chance(CONCEDES_PERCENT) {
            true => json!({"accept": true}),
            false => json!({"accept": false, "text": "All of it was in the bag"}),
        };
        let _ = world.ask("answer claim", cook, send(Method::POST, &path, &answer)).await;
    }
    Ok(())
}
