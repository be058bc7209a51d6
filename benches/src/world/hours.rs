//! Keeps enough restaurants open for a demo at night. If too few are open, the operator sets some
//! of them to open around the clock, and the demo reports it.

use anyhow::{Result, ensure};
use api::admin::{BulkAnswer, BulkItem, BulkRequest};
use api::restaurants::{Hours, Profile, Restaurant, RestaurantSummary};
use api::wire::{Page, Point};
use domain::ids::RestaurantId;
use hyper::Method;

use crate::http::HttpRequest;
use crate::nodes::Nodes;
use crate::world::person::SimulatedPerson;
use crate::world::{RestaurantLocation, parse, send};

/// Minimum number of open restaurants.
const AWAKE: usize = 12;
/// Number of restaurants that are opened if there are too few.
const WOKEN: usize = 40;
/// Number of pages of the restaurant list that are read to learn where the restaurants are.
const MAP_PAGES: usize = 5;
/// Maximum number of attempts to read the restaurant list while it is short or still grows. A node
/// may receive an import later than the node that accepted it. In a small city all attempts are
/// used.
const ATTEMPTS: usize = 300;

/// Returns the open restaurants around the centre of the city, and how many of them had to be
/// opened for the demo.
///
/// # Errors
/// There is no restaurant, or the city rejects a change.
pub async fn kitchens_that_cook(
    nodes: &Nodes,
    operator: &SimulatedPerson,
    centre: Point,
) -> Result<(Vec<RestaurantLocation>, usize)> {
    let mut all = Vec::new();
    for _ in 0..ATTEMPTS {
        let before = all.len();
        all = map(nodes, operator, centre).await?;
        if all.len() >= AWAKE && all.len() == before {
            break;
        }
        tokio::time::sleep(std::time::Duration::from_millis(100)).await;
    }
    ensure!(!all.is_empty(), "no kitchen delivers to {}, {}", centre.lat, centre.lng);
    let place =
        |r: &RestaurantSummary| RestaurantLocation { id: r.restaurant_id, point: r.position };
    let mut open: Vec<_> = all.iter().filter(|r| r.open).map(place).collect();
    if open.len() >= AWAKE {
        return Ok((open, 0));
    }
    let asleep: Vec<_> = all.iter().filter(|r| !r.open).take(WOKEN).map(place).collect();
    if !asleep.is_empty() {
        wake(nodes, operator, &asleep).await?;
    }
    let woken = asleep.len();
    open.extend(asleep);
    Ok((open, woken))
}

async fn map(
    nodes: &Nodes,
    operator: &SimulatedPerson,
    centre: Point,
) -> Result<Vec<RestaurantSummary>> {
    let mut all = Vec::new();
    let mut cursor = String::new();
    for _ in 0..MAP_PAGES {
        let path = format!("/restaurants?lat={}&lng={}&limit=100{cursor}", centre.lat, centre.lng);
        let answer = operator.ask(nodes, "the map", HttpRequest::get(&path)).await?;
        let page: Page<RestaurantSummary> = parse("the map", &answer)?;
        all.extend(page.data);
        match page.next_cursor {
            Some(next) => cursor = format!("&cursor={next}"),
            None => break,
        }
    }
    Ok(all)
}

async fn wake(
    nodes: &Nodes,
    operator: &SimulatedPerson,
    asleep: &[RestaurantLocation],
) -> Result<()> {
    let mut items = Vec::new();
    for place in asleep {
        items.push(around_the_clock(place.id, read(nodes, operator, place.id).await?));
    }
    put(nodes, operator, items).await
}

/// Reads a restaurant with all of its data.
///
/// # Errors
/// The city does not return it.
pub async fn read(
    nodes: &Nodes,
    operator: &SimulatedPerson,
    id: RestaurantId,
) -> Result<Restaurant> {
    let ask = HttpRequest::get(&format!("/v1/restaurants/{id}"));
    let answer = operator.ask(nodes, "a restaurant", ask).await?;
    Ok(parse("a restaurant", &answer)?)
}

/// Updates restaurants.
///
/// # Errors
/// The city rejects one of them.
pub async fn put(nodes: &Nodes, operator: &SimulatedPerson, items: Vec<BulkItem>) -> Result<()> {
    let ask = send(Method::POST, "/v1/admin/bulk", &BulkRequest { items });
    let answer = operator.ask(nodes, "change restaurants", ask).await?;
    let answer: BulkAnswer = parse("change restaurants", &answer)?;
    let failed = answer.results.iter().find(|result| result.status >= 300);
    ensure!(failed.is_none(), "a restaurant was refused: {failed:?}");
    Ok(())
}

/// Update that opens a restaurant around the clock.
pub fn around_the_clock(restaurant_id: RestaurantId, restaurant: Restaurant) -> BulkItem {
    let always = vec!["00:00-24:00".to_owned()];
    let Restaurant { summary, delivery_radius_m, auto_accept, .. } = restaurant;
    let profile = Profile {
        name: summary.name,
        position: summary.position,
        address: summary.address,
        cuisines: summary.cuisines,
        hours: Hours {
            monday: always.clone(),
            tuesday: always.clone(),
            wednesday: always.clone(),
            thursday: always.clone(),
            friday: always.clone(),
            saturday: always.clone(),
            sunday: always,
        },
        pickup_hours: None,
        holiday_hours: None,
        last_order_minutes: 0,
        delivery_radius_m,
        delivery_area: None,
        delivery_fee: summary.delivery_fee.amount,
        minimum: summary.minimum.amount,
        preparation_minutes: summary.preparation_minutes,
        auto_accept,
        sample: summary.sample,
        description: None,
        picture: None,
        sample_hours: false,
        phone: None,
        legal_name: None,
        vat_id: None,
    };
    BulkItem::PutRestaurant { restaurant_id, profile: Box::new(profile) }
}
