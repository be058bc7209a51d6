//! Tests the navigation API (routes, tables of travel times, nearest roads), with and without a
//! road map.

use crate::city::{CitySetup, TestCity, until};
use crate::http::Api;
use api::codes::Code;
use api::nav::{Directions, NavLine, NavSource, NearestRoads, TravelTable};
use domain::position::Position;
use roads::Extract;
use serde::de::DeserializeOwned;
use serde_json::json;

/// Start and goal of the test trip: a point beside the street Calle Mayor, and one on Calle del
/// Mar.
const TRIP: &str = "-5.919,43.5501;-5.91,43.554";

/// Builds the file of a small road map. Calle Mayor leads 800 m to the east. From its end Calle del
/// Mar leads north. A footpath cuts the corner.
fn roads_file() -> Vec<u8> {
    let mut extract = Extract::default();
    let points = [(43.55, -5.92), (43.55, -5.915), (43.55, -5.91), (43.553, -5.91), (43.56, -5.91)];
    for (id, (lat, lng)) in (1..).zip(points) {
        extract.add_point(id, Position::from_degrees(lat, lng).unwrap(), &[]);
    }
    extract.add_way(1, [1, 2, 3], &[("highway", "residential"), ("name", "Calle Mayor")]);
    extract.add_way(2, [3, 4, 5], &[("highway", "primary"), ("name", "Calle del Mar")]);
    extract.add_way(3, [2, 4], &[("highway", "footway")]);
    extract.prepare().unwrap().to_bytes()
}

async fn get<T: DeserializeOwned>(api: &Api, path: &str) -> T {
    serde_json::from_value(api.get(&format!("/v1/nav/{path}")).await.ok(200)).unwrap()
}

async fn wait_for_metric(city: &TestCity, node: usize, line: &str) {
    let has_it = async || city.at(node).get("/metrics").await.text().contains(line).then_some(());
    until(line, has_it).await;
}

fn instructions(directions: &Directions) -> Vec<&str> {
    let steps = directions.routes[0].legs.iter().flat_map(|leg| &leg.steps);
    steps.map(|step| step.maneuver.instruction.as_str()).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn node_returns_routes_from_its_road_map_and_estimates_if_the_map_file_is_damaged() {
    let dir = tempfile::tempdir().unwrap();
    let (file, bytes) = (dir.path().join("town.roads"), roads_file());
    std::fs::write(&file, &bytes).unwrap();
    let tables = format!("[map]\nroads = \"{}\"", file.display());
    let mut city =
        TestCity::start_as(&CitySetup { tables, ..CitySetup::default() }.on_three_nodes()).await;
    let person = city.somebody().await;
    for node in 1..=3 {
        wait_for_metric(&city, node, "\nfd_roads_loaded 1").await;
    }
    routes(&city.by(1, &person)).await;
    tables_and_nearest_roads(&city.by(2, &person)).await;
    wrong_requests(&city.by(3, &person)).await;

    city.stop_node(3).await;
    std::fs::write(&file, &bytes[..bytes.len() - 1]).unwrap();
    city.start_node(3).await;
    city.ready().await;
    wait_for_metric(&city, 3, "\nfd_roads_loaded 0").await;
    estimates(&city.by(3, &person)).await;
    city.end().await;
}

async fn routes(api: &Api) {
    let path = format!("route/car/{TRIP}?steps=true&annotations=true&geometries=geojson");
    let by_car: Directions = get(api, &path).await;
    assert_eq!((by_car.facts.code.as_str(), by_car.facts.source), ("Ok", NavSource::Roads));
    assert_eq!(by_car.facts.attribution.as_deref(), Some("© OpenStreetMap contributors"));
    assert_eq!(by_car.facts.data_version.as_ref().map(String::len), Some(8));
    assert_eq!(
        instructions(&by_car),
        ["Head east on Calle Mayor", "Turn left onto Calle del Mar", "You have arrived"]
    );
    let (route, start) = (&by_car.routes[0], &by_car.waypoints[0]);
    assert_eq!((start.location, start.distance), ([-5.919, 43.55], 11.1));
    assert_eq!((route.distance.round(), route.duration), (1_170.0, 170.5));
    let leg = &route.legs[0];
    assert_eq!(leg.summary, "Calle Mayor, Calle del Mar");
    assert_eq!(leg.steps[0].banner_instructions[0].primary.text, "Calle del Mar");
    let spoken = leg.steps[0].voice_instructions.last().unwrap();
    assert_eq!(spoken.announcement, "Turn left onto Calle del Mar");
    let Some(NavLine::GeoJson(line)) = &route.geometry else { panic!("{route:?}") };
    assert_eq!(line.coordinates.last(), Some(&[-5.91, 43.554]));
    assert_eq!(leg.annotation.as_ref().unwrap().speed.len(), line.coordinates.len() - 1);

    let path = format!("route/walking/{TRIP}?steps=true&language=es-ES&overview=false");
    let on_foot: Directions = get(api, &path).await;
    assert_eq!(instructions(&on_foot)[1], "Manténgase a la izquierda hacia la vía peatonal");
    assert_eq!(on_foot.routes[0].geometry, None);

    let turned: Directions = get(api, &format!("route/car/{TRIP}?bearings=270,20;")).await;
    assert_eq!(turned.routes[0].distance.round(), 1_331.0, "to the end of the street and back");
    assert!(matches!(turned.routes[0].geometry, Some(NavLine::Polyline(_))));
    assert!(instructions(&turned).is_empty());
}

async fn tables_and_nearest_roads(api: &Api) {
    let table: TravelTable = get(api, &format!("table/car/{TRIP}")).await;
    assert_eq!(table.durations, [[0, 171], [171, 0]]);
    let row: TravelTable = get(api, &format!("table/car/{TRIP}?sources=1")).await;
    assert_eq!((row.durations, row.destinations.len()), (vec![vec![171, 0]], 2));
    assert_eq!(row.sources[0].name, "Calle del Mar");
    for (vehicle, names) in
        [("foot", ["Footpath", "Calle Mayor"]), ("car", ["Calle Mayor", "Calle del Mar"])]
    {
        let near: NearestRoads =
            get(api, &format!("nearest/{vehicle}/-5.912,43.551?number=2")).await;
        assert_eq!(near.waypoints.iter().map(|it| it.name.as_str()).collect::<Vec<_>>(), names);
    }
}

async fn wrong_requests(api: &Api) {
    let many = |count| vec!["-5.919,43.55"; count].join(";");
    let (wrong, far) = (Code::ParamInvalid, Code::FieldInvalid);
    for (path, code, pointer) in [
        (format!("route/tram/{TRIP}"), wrong, "vehicle"),
        (format!("route/car/{}", many(1)), wrong, "coordinates"),
        (format!("route/car/{}", many(26)), wrong, "coordinates"),
        (format!("table/car/{}", many(101)), wrong, "coordinates"),
        (format!("nearest/car/{TRIP}"), wrong, "coordinates"),
        (format!("route/car/{TRIP};here"), wrong, "coordinates/2"),
        (format!("route/car/{TRIP};NaN,43.55"), far, "coordinates/2/lng"),
        (format!("route/car/{TRIP};43.55,-5.92"), far, "coordinates/2"),
        (format!("route/car/{TRIP};-5.92,43.54"), far, "coordinates/2"),
        (format!("table/car/-5.92,43.54;{TRIP}"), far, "coordinates/0"),
        ("nearest/car/-5.92,43.54".to_owned(), far, "coordinates/0"),
        ("nearest/car/-5.92,43.55?number=11".to_owned(), wrong, "number"),
        (format!("route/car/{TRIP}?bearings=90"), wrong, "bearings"),
        (format!("route/car/{TRIP}?bearings=361;"), wrong, "bearings"),
        (format!("route/car/{TRIP}?overview=some"), wrong, "overview"),
        (format!("route/car/{TRIP}?geometries=wkt"), wrong, "geometries"),
        (format!("route/car/{TRIP}?annotations=nodes"), wrong, "annotations"),
        (format!("table/car/{TRIP}?sources=2"), wrong, "sources"),
        (format!("table/car/{TRIP}?destinations="), wrong, "destinations"),
    ] {
        let answer = api.get(&format!("/v1/nav/{path}")).await;
        assert_eq!(answer.code(), code, "{path}");
        assert_eq!(answer.json()["errors"][0]["pointer"], json!(pointer), "{path}");
    }
}

async fn estimates(api: &Api) {
    let straight: Directions = get(api, &format!("route/car/{TRIP}?steps=true")).await;
    assert_eq!((straight.facts.source, &straight.facts.attribution), (NavSource::Estimate, &None));
    assert_eq!(instructions(&straight), ["Head north-east", "You have arrived"]);
    let table: TravelTable = get(api, &format!("table/car/{TRIP}")).await;
    assert_eq!((table.facts.source, table.durations[0][1]), (NavSource::Estimate, 213));
    let near: NearestRoads = get(api, "nearest/car/-5.92,43.54").await;
    assert_eq!(
        (near.facts.source, near.waypoints[0].location),
        (NavSource::Estimate, [-5.92, 43.54])
    );
}
