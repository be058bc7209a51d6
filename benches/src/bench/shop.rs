//! Test data for the order benches: restaurants that never close, a few customers, and prepared
//! orders. Requests are built once. The measured loop only adds idempotency keys.

use std::sync::Arc;

use anyhow::{Context, Result, ensure};
use api::admin::{BulkAnswer, BulkItem, BulkRequest};
use api::menus::{Menu, MenuInput};
use api::orders::PlaceOrderRequest;
use api::restaurants::Profile;
use api::terms::{Settings, TermsSection};
use domain::ids::{CityNumber, RestaurantId};
use domain::time::HOUR_MS;
use hyper::Method;
use hyper::header::HeaderValue;
use serde_json::json;

use crate::cluster::Cluster;
use crate::http::HttpRequest;
use crate::ledger::AcknowledgedOrder;
use crate::load::PreparedOrder;
use crate::nodes::Nodes;
use crate::random::Random;
use crate::verify::{self, MissingOrder, ReadConsistency};
use crate::world::person::SimulatedPerson;
use crate::world::{basket, customer, parse, populate, send, travel};

/// Number of restaurants. The orders are spread over them.
const KITCHENS: usize = 32;
/// Number of customers. Each places many orders.
const CUSTOMERS: usize = 32;
/// Number of different order requests that are prepared.
const SHOTS: usize = 1_024;
/// Number of dishes on each menu.
const DISHES: usize = 12;
/// Number of restaurants that one request creates.
const AT_ONCE: usize = 100;
/// Number of orders that are looked for before the customers' tokens are renewed.
const CHECKED_AT_ONCE: usize = 5_000;

/// City with its test data.
#[derive(Debug)]
pub struct BenchCity {
    /// Client of all nodes, which retries.
    pub nodes: Arc<Nodes>,
    /// Operator with all rights.
    pub operator: SimulatedPerson,
    /// Customers who place the orders.
    pub customers: Vec<SimulatedPerson>,
    /// Prepared orders.
    pub shots: Arc<[PreparedOrder]>,
}

impl BenchCity {
    /// Creates restaurants, signs up customers, and prepares their orders.
    ///
    /// # Errors
    /// The city rejects a request.
    pub async fn open(cluster: &Cluster, cash: bool) -> Result<Self> {
        let Self { nodes, operator, .. } = Self::empty(cluster).await?;
        let menus = furnish(&nodes, &operator, cluster).await?;
        let customers = populate::sign_up(&nodes, "customer", 1, CUSTOMERS).await?;
        let customers: Vec<_> = customers.into_iter().map(|(person, _)| person).collect();
        let mut bearers = Vec::new();
        for customer in &customers {
            bearers.push(customer.bearer(&nodes).await?);
        }
        let shots = write_orders(cluster, &menus, &bearers, cash)?;
        Ok(Self { nodes, operator, customers, shots })
    }

    /// Logs the operator in, and adds nothing to the city.
    pub(crate) async fn empty(cluster: &Cluster) -> Result<Self> {
        let nodes = Arc::new(Nodes::new(&cluster.addresses));
        let founding = &cluster.founding;
        let (login, password) = (&founding.login, &founding.password);
        let (operator, _) = SimulatedPerson::log_in(&nodes, "/login", login, password).await?;
        Ok(Self { nodes, operator, customers: Vec::new(), shots: Arc::default() })
    }

    /// Replaces the customers by new ones, because each may order only so much in a day. Each call
    /// needs another `generation`, from 1 on. Use [`Self::renewed_shots`] afterwards.
    ///
    /// # Errors
    /// The city rejects a signup.
    pub async fn replace_customers(&mut self, generation: usize) -> Result<()> {
        let numbers = generation * CUSTOMERS..(generation + 1) * CUSTOMERS;
        let customers = populate::sign_up_numbered(&self.nodes, "customer", 1, numbers).await?;
        self.customers = customers.into_iter().map(|(person, _)| person).collect();
        Ok(())
    }

    /// Gives kitchens an hour to answer an order. None answers in a bench, so each order would
    /// otherwise cause four alerts and a cancellation, from 45 seconds on.
    ///
    /// # Errors
    /// The city rejects the settings.
    pub async fn postpone_alerts(&self) -> Result<()> {
        const SETTINGS: &str = "/v1/admin/settings";
        let shown = self.operator.ask(&self.nodes, "settings", HttpRequest::get(SETTINGS)).await?;
        let TermsSection::<Settings> { version, now, .. } = parse("settings", &shown)?;
        let settings = Settings {
            accept_ms: HOUR_MS,
            alert_push_ms: Some(HOUR_MS),
            alert_sms_ms: Some(HOUR_MS),
            alert_call_ms: Some(HOUR_MS),
            alert_operators_ms: Some(HOUR_MS),
            ..now
        };
        let tag = HeaderValue::try_from(format!("\"{version}\""))?;
        let ask = send(Method::PUT, SETTINGS, &settings).if_match(Some(tag));
        let answer = self.operator.ask(&self.nodes, "postpone alerts", ask).await?;
        ensure!(answer.status.is_success(), "the settings were refused: {}", answer.code());
        Ok(())
    }

    /// Gives each customer a new session, for a city that may not know the former one.
    ///
    /// # Errors
    /// The city rejects a login.
    pub async fn log_in_again(&mut self) -> Result<()> {
        for customer in &mut self.customers {
            *customer = customer.enter(&self.nodes, "/login").await?.0;
        }
        Ok(())
    }

    /// Access tokens of the customers, by customer number. They stay valid for a while.
    ///
    /// # Errors
    /// The city issues no token.
    pub async fn bearers(&self) -> Result<Vec<HeaderValue>> {
        let mut bearers = Vec::new();
        for customer in &self.customers {
            bearers.push(customer.bearer(&self.nodes).await?);
        }
        Ok(bearers)
    }

    /// Returns the prepared orders with fresh access tokens, which stay valid for a while.
    ///
    /// # Errors
    /// The city issues no token.
    pub async fn renewed_shots(&self) -> Result<Arc<[PreparedOrder]>> {
        let bearers = self.bearers().await?;
        let renewed = |shot: &PreparedOrder| PreparedOrder {
            customer: shot.customer,
            ask: shot.ask.clone().as_bearer(&bearers[shot.customer]),
        };
        Ok(self.shots.iter().map(renewed).collect())
    }

    /// Looks for each of these orders at each node, and returns those that a node does not have.
    ///
    /// # Errors
    /// The city issues no token.
    pub async fn missing_orders(
        &self,
        cluster: &Cluster,
        orders: &[AcknowledgedOrder],
    ) -> Result<Vec<MissingOrder>> {
        eprintln!("looking for {} orders at each node", orders.len());
        let after = orders.iter().filter_map(|order| order.index).max().unwrap_or(0);
        let mut missing = Vec::new();
        for part in orders.chunks(CHECKED_AT_ONCE) {
            let (bearers, look) = (self.bearers().await?, ReadConsistency::Own { after });
            missing.extend(verify::missing(&cluster.addresses, part.to_vec(), bearers, look).await);
        }
        Ok(missing)
    }

    /// Creates more restaurants, which get no orders but make searches slower. Returns the log
    /// index that includes all of them.
    ///
    /// # Errors
    /// The city rejects a request.
    pub async fn fill(&self, cluster: &Cluster, kitchens: usize) -> Result<u64> {
        let (mut random, mut index) = (Random::new(3), 0);
        let numbers: Vec<usize> = (KITCHENS..KITCHENS + kitchens).collect();
        for numbers in numbers.chunks(AT_ONCE) {
            let (mut profiles, mut menus) = (Vec::new(), Vec::new());
            for number in numbers {
                let restaurant_id = id_of(*number, cluster);
                let profile = Box::new(kitchen(*number, cluster, &mut random)?);
                profiles.push(BulkItem::PutRestaurant { restaurant_id, profile });
                menus.push(BulkItem::PutMenu { restaurant_id, menu: Box::new(menu(DISHES)?) });
            }
            bulk(&self.nodes, &self.operator, profiles).await?;
            index = bulk(&self.nodes, &self.operator, menus).await?;
        }
        Ok(index)
    }

    /// Gives the first restaurant a menu with this number of dishes, and returns its id.
    ///
    /// # Errors
    /// The city rejects the menu.
    pub async fn write_menu(&self, cluster: &Cluster, dishes: usize) -> Result<RestaurantId> {
        let restaurant_id = id_of(0, cluster);
        let item = BulkItem::PutMenu { restaurant_id, menu: Box::new(menu(dishes)?) };
        bulk(&self.nodes, &self.operator, vec![item]).await?;
        Ok(restaurant_id)
    }
}

pub(super) fn id_of(number: usize, cluster: &Cluster) -> RestaurantId {
    let city = CityNumber(cluster.city_number);
    RestaurantId::derive(city, &[b"bench", &(number as u64).to_be_bytes()])
}

fn kitchen(number: usize, cluster: &Cluster, random: &mut Random) -> Result<Profile> {
    let position = travel::near(cluster.founding.centre, 1_000.0, random);
    let always = ["00:00-24:00"];
    let profile = json!({
        "name": format!("Kitchen {number}"), "position": position,
        "address": format!("Calle {number}"), "cuisines": ["bench"],
        "hours": {
            "monday": always, "tuesday": always, "wednesday": always, "thursday": always,
            "friday": always, "saturday": always, "sunday": always,
        },
        "delivery_radius_m": 20_000, "delivery_fee": 250, "minimum": 500, "sample": true,
    });
    serde_json::from_value(profile).context("a profile has this shape")
}

fn menu(dishes: usize) -> Result<MenuInput> {
    let refs: Vec<_> = (0..dishes).map(|number| format!("dish-{number}")).collect();
    let dishes = (0..dishes).map(|number| {
        json!({
            "ref": format!("dish-{number}"), "title": {"en": format!("Dish number {number}")},
            "price": 600 + 50 * (number % DISHES), "option_groups": ["size"],
        })
    });
    let option = |name: &str| json!({"ref": name, "title": {"en": name}, "price": 100});
    let menu = json!({
        "categories": [{"ref": "all", "title": {"en": "All"}, "dishes": refs}],
        "dishes": dishes.collect::<Vec<_>>(),
        "option_groups": [{
            "ref": "size", "title": {"en": "Size"}, "min": 1, "max": 1,
            "options": [option("small"), option("large")],
        }],
    });
    serde_json::from_value(menu).context("a menu has this shape")
}

async fn furnish(
    nodes: &Nodes,
    operator: &SimulatedPerson,
    cluster: &Cluster,
) -> Result<Vec<Menu>> {
    let mut random = Random::new(1);
    let ids: Vec<_> = (0..KITCHENS).map(|number| id_of(number, cluster)).collect();
    let mut items = Vec::new();
    for (number, restaurant_id) in ids.iter().copied().enumerate() {
        let profile = Box::new(kitchen(number, cluster, &mut random)?);
        items.push(BulkItem::PutRestaurant { restaurant_id, profile });
    }
    bulk(nodes, operator, items).await?;
    let mut items = Vec::new();
    for restaurant_id in ids.iter().copied() {
        items.push(BulkItem::PutMenu { restaurant_id, menu: Box::new(menu(DISHES)?) });
    }
    let index = bulk(nodes, operator, items).await?;
    let mut menus = Vec::new();
    for id in ids {
        let ask = HttpRequest::get(&format!("/v1/restaurants/{id}/menu?after={index}"));
        menus.push(parse("menu", &operator.ask(nodes, "menu", ask).await?)?);
    }
    Ok(menus)
}

/// Sends a bulk request. Returns a log index at which all of its items are applied.
pub(super) async fn bulk(
    nodes: &Nodes,
    operator: &SimulatedPerson,
    items: Vec<BulkItem>,
) -> Result<u64> {
    let ask = send(Method::POST, "/v1/admin/bulk", &BulkRequest { items });
    let answer = operator.ask(nodes, "furnish the kitchens", ask).await?;
    let answer: BulkAnswer = parse("furnish the kitchens", &answer)?;
    let failed = answer.results.iter().find(|result| result.status >= 300);
    ensure!(failed.is_none(), "a kitchen was refused: {failed:?}");
    Ok(answer.results.iter().filter_map(|result| result.index).max().unwrap_or(0))
}

fn write_orders(
    cluster: &Cluster,
    menus: &[Menu],
    bearers: &[HeaderValue],
    cash: bool,
) -> Result<Arc<[PreparedOrder]>> {
    let mut random = Random::new(2);
    let mut shots = Vec::with_capacity(SHOTS);
    for number in 0..SHOTS {
        let menu = &menus[number % menus.len()];
        let basket = basket::choose(menu, 500, &mut random).context("a menu feeds somebody")?;
        let door = travel::near(cluster.founding.centre, 1_500.0, &mut random);
        let request = PlaceOrderRequest {
            from_own_page: false,
            invoice_to: None,
            allergies: None,
            quote_id: None,
            restaurant_id: Some(menu.restaurant_id),
            basket: Some(basket),
            address: Some(customer::address(door, number as u64)),
            address_id: None,
            fulfilment: None,
            when: None,
            coupon_code: None,
            contactless: false,
            pin_at_door: false,
            phone: None,
            recipient: None,
            payment: Some(customer::payment(cash)),
            tip: None,
            note: None,
            expected_total: None,
        };
        // Consecutive requests belong to different customers.
        let customer = (number / menus.len() + number) % bearers.len();
        let ask = send(Method::POST, "/v1/order", &request).as_bearer(&bearers[customer]);
        shots.push(PreparedOrder { customer, ask });
    }
    Ok(shots.into())
}
