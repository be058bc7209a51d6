//! Tests the city map of the web apps: its tiles, and the search for addresses.

use crate::city::{CitySetup, TestCity};
use crate::http::send;
use api::codes::Code;
use api::places::MapTile;
use city_map::{from_drawing, unpacked};
use reqwest::Method;
use serde_json::{Value, json};

/// Map of a street with thirty houses in another city than that of the nodes. So the test shows
/// that the map comes from the file.
const TOWN: &str = r#"{
    "type": "FeatureCollection", "attribution": "© somebody", "features": [
        {"type": "Feature", "properties":
            {"highway": "residential", "name": "Rua do Sol", "houses": "1-30"},
         "geometry": {"type": "LineString", "coordinates": [[-8.6100, 41.1500], [-8.6060, 41.1500]]}},
        {"type": "Feature", "properties": {"railway": "station", "name": "Estação"},
         "geometry": {"type": "Point", "coordinates": [-8.6080, 41.1510]}}
    ]
}"#;

fn labels(answer: &Value) -> Vec<&str> {
    answer["data"].as_array().unwrap().iter().map(|it| it["label"].as_str().unwrap()).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn map_tile_url_works_only_with_the_hash_of_the_current_map() {
    let made = from_drawing(TOWN).unwrap();
    let hash = &made.facts.hash;
    let dir = tempfile::tempdir().unwrap();
    let file = dir.path().join("town.map");
    std::fs::write(&file, &made.bytes).unwrap();
    let tables = format!("[map]\nfile = \"{}\"", file.display());
    let city = TestCity::start_as(&CitySetup { tables, ..CitySetup::default() }).await;

    for node in 1..=3 {
        let path = format!("/map/{hash}/15/15600/12267.json");
        let plain = city.at(node).get(&path).await;
        let tile: MapTile = serde_json::from_value(plain.ok(200)).unwrap();
        assert!(tile.r4.is_some_and(|streets| streets.starts_with('M')) && tile.b.is_some());
        assert_eq!(tile.l[0][0], "Rua do Sol");
        assert_eq!(plain.header("content-encoding"), None);
        assert_eq!(plain.header("cache-control"), Some("public, max-age=31536000, immutable"));

        let request = city.at(node).request(Method::GET, &path);
        let packed = send(request.header("accept-encoding", "gzip, br")).await;
        assert_eq!(packed.header("content-encoding"), Some("gzip"));
        assert_eq!(packed.header("content-type"), Some("application/json"));
        assert!(packed.header("vary").is_some_and(|vary| vary.contains("accept-encoding")));
        assert_eq!(unpacked(&packed.body).unwrap(), plain.body);

        let empty = city.at(node).get(&format!("/map/{hash}/15/1/1.json")).await;
        assert_eq!((empty.status, empty.body.len()), (204, 0));
        for gone in [
            "/map/0123456789abcdef/15/15600/12267.json".to_owned(),
            format!("/map/{hash}/15/15600/12267"),
            format!("/map/{hash}/fifteen/15600/12267.json"),
        ] {
            assert_eq!(city.at(node).get(&gone).await.code(), Code::MapUnknown, "{gone}");
        }
    }
    let found = city.at(1).get("/v1/places?q=sol%2012").await.ok(200);
    assert_eq!(labels(&found), ["Rua do Sol 12"], "although the city lies elsewhere");
    city.end().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn sample_city_finds_addresses_without_a_map_file() {
    let city = TestCity::start().await;
    for node in 1..=3 {
        let get = async |path: &str| city.at(node).get(path).await.ok(200);
        let found = get("/v1/places?q=calle%20del%20puerto%2042&limit=1").await;
        let first = &found["data"][0];
        assert_eq!(
            (&first["label"], &first["kind"]),
            (&json!("Calle del Puerto 42"), &json!("address"))
        );
        let (lat, lng) = (&first["position"]["lat"], &first["position"]["lng"]);
        let near = get(&format!("/v1/places/near?lat={lat}&lng={lng}")).await;
        assert_eq!(labels(&near)[0], "Calle del Puerto 42", "there and back");
        assert_eq!(near["data"].as_array().unwrap().len(), 8);

        // An incomplete word without its accent, for a place on the other side of the town.
        let typed = get("/v1/places?q=paseo%20de%20la%20ri&lat=43.53&lng=-5.93").await;
        assert_eq!(labels(&typed)[0], "Paseo de la Ría");
        assert_eq!(labels(&get("/v1/places?q=xyzzy").await), Vec::<&str>::new());
        assert_eq!(labels(&get("/v1/places/near?lat=10&lng=10").await), Vec::<&str>::new());
    }
    for (path, wrong) in [
        ("/v1/places", "q"),
        ("/v1/places?q=a&lat=43.5", "lng"),
        ("/v1/places?q=a&lat=99&lng=0", "lat"),
        ("/v1/places?q=a&limit=0", "limit"),
        ("/v1/places/near?lat=43.5", "lng"),
        ("/v1/places/near?lat=43.5&lng=-5.9&limit=21", "limit"),
    ] {
        let refused = city.at(1).get(path).await;
        assert_eq!(refused.code(), Code::ParamInvalid, "{path}");
        assert_eq!(refused.json()["errors"][0]["pointer"], wrong, "{path}");
    }
    city.end().await;
}
