//! Tests what the API offers to the web apps: data about the city and its nodes, requests from the
//! apps' own pages to each node, and names, numbers and pictures instead of ids.

use crate::city::{TestCity, until};
use crate::http::{Api, send};
use crate::orders::walks::{kitchen_says, state_is};
use crate::people::{DOOR, KITCHEN, order, profile};
use api::codes::Code;
use image::codecs::jpeg::JpegEncoder;
use reqwest::Method;
use serde_json::{Value, json};

#[tokio::test(flavor = "multi_thread")]
async fn every_node_describes_the_city_and_all_nodes() {
    let city = TestCity::start_three().await;
    let first = city.at(1).get("/v1/city").await;
    let told = first.ok(200);
    for (name, expected) in [
        ("slug", json!("marisol")),
        ("number", json!(1)),
        ("currency", json!("EUR")),
        ("decimals", json!(2)),
        ("time_zone", json!("Europe/Madrid")),
        ("payment", json!({"gateway": "embedded"})),
    ] {
        assert_eq!(told[name], expected, "{name}");
    }
    let (centre, bounds) = (&told["centre"], &told["bounds"]);
    let between = |low: &str, place: &str, high: &str| {
        let number = |value: &Value| value.as_f64().unwrap();
        (number(&bounds[low])..number(&bounds[high])).contains(&number(&centre[place]))
    };
    assert!(between("west", "lng", "east") && between("south", "lat", "north"), "{told}");
    let mut nodes: Vec<_> = told["nodes"].as_array().unwrap().clone();
    nodes.sort_by_key(Value::to_string);
    let mut urls: Vec<_> = (1..=3).map(|node| json!(city.url(node))).collect();
    urls.sort_by_key(Value::to_string);
    assert_eq!(nodes, urls);
    let tag = first.header("etag").unwrap();
    for node in 2..=3 {
        let request = city.at(node).request(Method::GET, "/v1/city").header("if-none-match", tag);
        assert_eq!(send(request).await.status, 304, "node {node}");
    }
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn pages_from_one_node_can_send_requests_to_every_node() {
    let city = TestCity::start_three().await;
    let home = city.url(2);
    let called_by = async |origin: &str| {
        send(city.at(1).request(Method::GET, "/v1/city").header("origin", origin)).await
    };
    let answer = called_by(home).await;
    assert_eq!(answer.header("access-control-allow-origin"), Some(home));
    let readable = answer.header("access-control-expose-headers").unwrap();
    let readable: Vec<_> = readable.split(',').map(str::trim).collect();
    for name in ["date", "etag", "fd-index", "idempotency-key", "retry-after"] {
        assert!(readable.contains(&name), "{name}: {readable:?}");
    }
    let stranger = called_by("https://elsewhere.example").await;
    assert_eq!((stranger.status, stranger.header("access-control-allow-origin")), (200, None));

    let asked = city.at(3).request(Method::OPTIONS, "/v1/order").header("origin", home);
    let asked = asked
        .header("access-control-request-method", "POST")
        .header("access-control-request-headers", "authorization,idempotency-key");
    let answer = send(asked).await;
    assert_eq!(answer.status, 200);
    assert_eq!(answer.header("access-control-allow-origin"), Some(home));
    let seconds: u32 = answer.header("access-control-max-age").unwrap().parse().unwrap();
    assert!(seconds >= 3_600, "{seconds}");
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn long_answers_are_compressed_but_streams_are_not() {
    let city = TestCity::start().await;
    let packed = |api: &Api, path: &str| {
        api.request(Method::GET, path).header("accept-encoding", "gzip, deflate, br")
    };
    let plain = city.at(1).get("/openapi.json").await;
    assert_eq!(plain.header("content-encoding"), None);
    let small = send(packed(&city.at(1), "/openapi.json")).await;
    assert_eq!((small.status, small.header("content-encoding")), (200, Some("gzip")));
    assert!(small.body.len() * 4 < plain.body.len(), "{} bytes", small.body.len());
    // The last four bytes of a gzip file contain the length of its content.
    let (_, length) = small.body.split_last_chunk::<4>().unwrap();
    assert_eq!(u32::from_le_bytes(*length) as usize, plain.body.len());

    let ana = city.somebody().await;
    let stream = packed(&city.by(2, &ana), "/v1/events/stream").send().await.unwrap();
    assert_eq!((stream.status().as_u16(), stream.headers().get("content-encoding")), (200, None));
    assert_eq!(stream.headers()["content-type"], "text/event-stream");
    drop(stream);
    city.end().await;
}

pub(crate) async fn upload(api: &Api) -> String {
    let picture = image::RgbImage::from_fn(800, 400, |x, y| image::Rgb([x as u8, y as u8, 90]));
    let mut bytes = Vec::new();
    JpegEncoder::new(&mut bytes).encode_image(&picture).unwrap();
    let request = api.request(Method::POST, "/v1/images").header("content-type", "image/jpeg");
    let taken = send(request.body(bytes)).await.ok(201);
    taken["hash"].as_str().unwrap().to_owned()
}

#[tokio::test(flavor = "multi_thread")]
async fn restaurant_shows_its_profile_and_staff() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let staff = city.by(2, &kitchen.staff);
    let hash = upload(&staff).await;
    let path = format!("/v1/restaurant/{}", kitchen.id);
    let mut itself = profile("Casa Marisol");
    itself["description"] = json!("Broth that has cooked for 18 hours");
    itself["picture"] = json!(hash);
    staff.put(&path, itself).await.ok(200);
    // An old app that does not know the description and the picture must not remove them.
    let put = staff.put(&path, profile("Casa Marisol")).await;
    let (after, (lat, lng)) = (put.index(), DOOR);
    let browse = format!("/restaurants?lat={lat}&lng={lng}&after={after}");
    for node in 1..=3 {
        let shown = city.at(node).get(&browse).await.ok(200)["data"][0].clone();
        assert_eq!(shown["description"], "Broth that has cooked for 18 hours", "{shown}");
        assert_eq!(shown["picture"]["hash"], hash);
        assert!(shown["minutes"].as_i64().unwrap() >= 5, "{shown}");
        let url = shown["picture"]["urls"][0]["url"].as_str().unwrap();
        assert_eq!(city.at(node).get(url).await.status, 200);
    }
    let mut bare = profile("Casa Marisol");
    (bare["description"], bare["picture"]) = (json!(""), json!(""));
    let after = staff.put(&path, bare).await.index();
    let shown = city.at(3).get(&format!("/v1/restaurants/{}?after={after}", kitchen.id)).await;
    let shown = shown.ok(200);
    assert_eq!((shown.get("description"), shown.get("picture")), (None, None), "{shown}");

    let team = staff.get(&format!("{path}/staff")).await.ok(200);
    let manager = json!({"account_id": kitchen.staff.account_id, "name": "Ana", "role": "manager",
        "verified": false});
    assert_eq!(team["data"], json!([manager]));
    city.end().await;
}

/// Follows an order from the restaurant to the customer's door. Checks the order's number, the
/// preparation time, the courier's pay, and the names that people see.
#[tokio::test(flavor = "multi_thread")]
async fn order_shows_its_number_and_the_names_of_the_people_involved() {
    let city = TestCity::start().await;
    let founder = city.founder().await;
    let kitchen = city.kitchen(&founder, "Casa Marisol").await;
    let ana = city.somebody().await;
    let courier = city.courier(&founder).await;
    let _rides = city.rides(1, &courier, KITCHEN);
    let placed = city.by(1, &ana).post("/order", order(&kitchen, 1)).await.ok(201);
    let id = placed["order_id"].as_str().unwrap().to_owned();
    let number = id[id.len() - 4..].to_uppercase();
    assert_eq!(placed["number"], number);
    state_is(&city.by(2, &ana), &id, "placed").await;
    let own = city.by(3, &ana).get(&format!("/v1/order/{id}")).await.ok(200);
    assert_eq!((&own["number"], &own["restaurant_name"]), (&json!(number), &json!("Casa Marisol")));

    let too_soon = json!({"status": "accepted", "ready_in_minutes": 1});
    let refused = kitchen_says(&city, 1, &kitchen, &id, too_soon).await;
    assert_eq!(refused.code(), Code::FieldInvalid);
    assert_eq!(refused.json()["errors"][0]["pointer"], "/ready_in_minutes");
    let word = json!({"status": "accepted", "ready_in_minutes": 20});
    let accepted = kitchen_says(&city, 2, &kitchen, &id, word.clone()).await.ok(200);
    let again = kitchen_says(&city, 3, &kitchen, &id, word).await.ok(200);
    assert_eq!(again["ready_at"], accepted["ready_at"], "the same yes promises nothing else");
    let moment = |text: &Value| text.as_str().unwrap().parse::<domain::time::Timestamp>().unwrap();
    let minutes = moment(&accepted["ready_at"]).ms_since(moment(&own["placed_at"])) / 60_000;
    assert!((20..25).contains(&minutes), "{minutes} minutes");

    for status in ["preparing", "ready"] {
        kitchen_says(&city, 1, &kitchen, &id, json!({"status": status})).await.ok(200);
    }
    let phone = city.by(3, &courier.person);
    let offer = until("the courier is asked", async || {
        let work = phone.get("/delivery/assignments").await.ok(200);
        work["offers"].as_array().unwrap().first().cloned()
    })
    .await;
    assert_eq!(offer["number"], number);
    assert_eq!(offer["pay"]["currency"], "EUR");
    // Includes the tip of the order.
    assert!(offer["pay"]["amount"].as_i64().unwrap() > 100, "{offer}");
    let about_m = offer["distance_m"].as_i64().unwrap();
    assert!(about_m >= 900 && about_m % 100 == 0, "{offer}");
    let yes = json!({"status": "accepted", "fence": offer["fence"]});
    phone.patch(&format!("/delivery/me/order/{id}/status"), yes).await.ok(200);
    let work = phone.get("/delivery/assignments").await.ok(200);
    let held = &work["deliveries"][0];
    assert_eq!((&held["number"], &held["pay"]), (&offer["number"], &offer["pay"]));
    assert!(about_m - held["distance_m"].as_i64().unwrap() < 100, "{held}");

    let status = city.by(1, &ana).get(&format!("/order/{id}/status")).await.ok(200);
    let who = &status["courier"];
    assert_eq!((&who["first_name"], &who["vehicle"]), (&json!("Ana"), &json!("bicycle")));
    city.end().await;
}
