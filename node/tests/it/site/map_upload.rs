//! Tests maps that a city makes from uploaded extracts.

use super::extract::{CENTRE, TestExtract, write_marisol};
use crate::city::{CitySetup, TestCity, until};
use crate::fdctl::fdctl;
use crate::http::{Api, HttpResponse, send};
use crate::people::{TestPerson, point, profile};
use reqwest::Method;
use serde_json::{Value, json};

const UPLOADS: &str = "/v1/admin/map/uploads";

/// Returns settings with roads, under which waiting for a slow machine uses up no rate limit.
fn setup() -> CitySetup {
    let tables = "[map]\n[limits]\nper_account = 1000000\nper_address = 1000000".to_owned();
    CitySetup { tables, ..CitySetup::default() }
}

/// Begins an upload, and returns its path.
async fn begin(api: &Api, file: &[u8]) -> String {
    let begun = api.post(UPLOADS, json!({"name": "a.osm.pbf", "bytes": file.len()})).await.ok(200);
    format!("{UPLOADS}/{}", begun["upload"]["id"])
}

async fn part(api: &Api, upload: &str, offset: usize, bytes: &[u8]) -> HttpResponse {
    let path = format!("{upload}/parts?offset={offset}");
    until("the node with the extract answers", async || {
        let answer = send(api.request(Method::POST, &path).body(bytes.to_vec())).await;
        (answer.status < 500).then_some(answer)
    })
    .await
}

/// Waits until the upload has ended or needs a boundary.
async fn settled(api: &Api) -> Value {
    until("the node has done its work", async || {
        let answer = Some(api.get("/v1/admin/map").await).filter(|it| it.status == 200)?.json();
        let upload = &answer["upload"];
        (upload.is_null() || upload["progress"]["stage"] == "choosing").then_some(answer)
    })
    .await
}

fn reason(answer: &HttpResponse) -> Value {
    answer.ok(409)["reason"].clone()
}

async fn finds(api: &Api, street: &str) -> bool {
    let found = api.get(&format!("/v1/places?q={street} 7")).await.json();
    found["data"][0]["label"] == format!("{street} 7")
}

async fn wait_for_roads(api: &Api, street: &str) {
    until("routes use the street", async || {
        let route = api.get("/v1/nav/route/car/-5.919,43.55;-5.915,43.55?steps=true").await;
        route.text().contains(street).then_some(())
    })
    .await;
}

async fn wait_for_map(api: &Api, street: &str) {
    until("the search finds the street", async || finds(api, street).await.then_some(())).await;
    wait_for_roads(api, street).await;
}

/// Returns the profile of a restaurant 2.2 km north of the centre.
fn outskirts() -> Value {
    let mut profile = profile("Casa Lejos");
    profile["position"] = point((43.57, -5.92));
    profile
}

#[tokio::test(flavor = "multi_thread")]
async fn uploaded_map_reaches_all_nodes_whichever_gets_the_requests() {
    let mut city = TestCity::start_as(&setup().on_three_nodes()).await;
    let founder = city.founder().await;
    let [one, two, three] = [1, 2, 3].map(|node| city.by(node, &founder));
    let old = one.get("/v1/city").await.ok(200)["map"]["hash"].clone();
    let mut town = TestExtract::town(CENTRE, "Calle Zurbarán");
    town.point(CENTRE, &[("note", &"larger than one message between nodes".repeat(30_000))]);
    let file = town.bytes();

    let lost = begin(&three, &file).await;
    city.make_leader(1, &founder).await;
    city.stop_node(3).await;
    let status = one.get("/v1/admin/map").await.ok(200);
    assert!(status["upload"]["node_id"] == 3 && status["upload"]["progress"].is_null(), "{status}");
    assert_eq!(one.delete(&lost, json!({})).await.status, 204);
    assert_eq!(reason(&part(&two, &lost, 0, &file[..99]).await), "ended");

    let upload = begin(&two, &file).await;
    assert_eq!(begin(&one, &file).await, upload, "the same file continues");
    assert_eq!(reason(&one.post(UPLOADS, json!({"name": "b", "bytes": 99})).await), "busy");
    assert_eq!(reason(&part(&one, &upload, 99, &file[99..200]).await), "out_of_turn");
    for api in [&one, &two] {
        assert_eq!(part(api, &upload, 0, &file[..99]).await.ok(200)["received"], 99);
    }
    part(&one, &upload, 99, &file[99..]).await.ok(200);
    settled(&one).await;
    let survey = one.get(&format!("{upload}/survey")).await.ok(200);
    let [area] = &survey["areas"].as_array().unwrap()[..] else { panic!("{survey}") };
    assert_eq!(
        (&area["name"], &survey["towns"][0]["name"]),
        (&json!("Concejo"), &json!("Marisol"))
    );
    one.put(&format!("{upload}/boundary"), json!({"radius_m": 1_500})).await.ok(200);
    let status = settled(&one).await;
    assert_eq!(status["current"]["addresses"], 20, "{status}");

    city.start_node(3).await;
    for api in [&one, &two, &three] {
        wait_for_map(api, "Calle Zurbarán").await;
        assert_ne!(api.get("/v1/city").await.ok(200)["map"]["hash"], old);
        let refused = api.post("/v1/restaurant", outskirts()).await.text();
        assert!(refused.contains("outside of the city"), "{refused}");
    }
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn failed_uploads_keep_the_map_and_files_win_over_it() {
    let mut city = TestCity::prepare(&setup()).only_first();
    city.configure(|config| config.node.memory_mib = Some(256));
    city.start_all().await;
    let founder = city.founder().await;
    let api = city.by(1, &founder);
    write_marisol(&city.dir().join("m.osm.pbf"));
    let listed = fdctl(&city, &founder, "map upload m.osm.pbf").await.unwrap_err();
    assert!(listed.contains("(Concejo, 43 km²)"), "{listed}");
    let unknown = fdctl(&city, &founder, "map upload m.osm.pbf --area Porto").await.unwrap_err();
    assert!(unknown.contains("no single area") && !listed.contains("no single"), "{unknown}");
    fdctl(&city, &founder, "map upload m.osm.pbf --area concejo").await.unwrap();
    wait_for_map(&api, "Calle del Faro").await;

    wrong_files(&api).await;
    let upload = begin(&api, &[0; 99]).await;
    city.kill_node(1).await;
    city.start_node(1).await;
    assert_eq!(settled(&api).await["problem"]["reason"], "interrupted");
    assert_eq!(reason(&part(&api, &upload, 0, &[0]).await), "interrupted");
    wait_for_map(&api, "Calle del Faro").await;
    wrong_boundaries(&city, &founder).await;
    let scratch = city.config(1).node.data_dir.join("map-upload");
    until("the extract is deleted", async || (!scratch.exists()).then_some(())).await;

    city.stop_node(1).await;
    let (extract, file) = (city.dir().join("m.osm.pbf"), city.dir().join("city.map"));
    std::fs::write(&file, city_map::from_extract(&extract, None, &|_| {}).unwrap().bytes).unwrap();
    city.configure(|config| config.map.file = Some(file.clone()));
    std::fs::write(city.dir().join("b.geojson"), cluster_config::SAMPLE_BOUNDARY).unwrap();
    city.set_boundary("b.geojson");
    city.start_node(1).await;
    wait_for_roads(&api, "Calle Zurbarán").await;
    assert!(finds(&api, "Calle del Faro").await);
    assert_eq!(settled(&api).await["set_in_file"], json!(["map.file", "city.boundary"]));
    city.end().await;
}

async fn wrong_files(api: &Api) {
    api.post(UPLOADS, json!({"name": "planet", "bytes": 2_000_000_001_u64})).await.ok(413);
    let porto = TestExtract::town((41.15, -8.61), "Rua do Sol").bytes();
    for (file, why) in [
        (&b"<?xml version='1.0'?><osm version='0.6'></osm>"[..], "no_extract"),
        (&porto[..porto.len() - 50], "damaged"),
        (&porto[..], "other_place"),
    ] {
        part(api, &begin(api, file).await, 0, file).await;
        let status = settled(api).await;
        assert!(status["problem"]["reason"] == why && status["upload"].is_null(), "{status}");
    }
}

/// Tries boundaries for one extract, of which the last gives a map with "Calle Zurbarán".
async fn wrong_boundaries(city: &TestCity, founder: &TestPerson) {
    let api = city.by(1, founder);
    city.kitchen_with(founder, "Casa Lejos", outskirts()).await;
    // Houses 9 km away, whose names need 200 MB.
    let (mut town, name) = (TestExtract::town(CENTRE, "Calle Zurbarán"), "x".repeat(400_000));
    let ends = [-5.92, -5.921].map(|lng| town.point((43.47, lng), &[]));
    for _ in 0..500 {
        town.way(&ends, &[("addr:street", &name), ("addr:housenumber", "1")]);
    }
    let file = town.bytes();
    let upload = begin(&api, &file).await;
    part(&api, &upload, 0, &file).await.ok(200);
    settled(&api).await;
    let path = format!("{upload}/boundary");
    let drawn = |ring: [[i32; 2]; 3]| json!({"geojson": json!({"type": "Polygon", "coordinates": [ring]}).to_string()});
    for (choice, why) in [
        (json!({"geojson": "borders"}), "no_boundary"),
        (json!({"radius_m": 0}), "no_boundary"),
        (drawn([[0, 0], [1, 0], [1, 1]]), "centre_outside"),
        (drawn([[-9, 42], [-3, 42], [-6, 46]]), "too_wide"),
        (json!({"radius_m": 1_000}), "restaurants_outside"),
    ] {
        assert_eq!(reason(&api.put(&path, choice).await), why);
    }
    api.put(&path, json!({"radius_m": 10_000})).await.ok(200);
    assert_eq!(settled(&api).await["problem"]["reason"], "memory");
    assert!(finds(&api, "Calle del Faro").await);
    api.put(&path, json!({"radius_m": 1_000, "leave_restaurants_outside": true})).await.ok(200);
    wait_for_map(&api, "Calle Zurbarán").await;
}
