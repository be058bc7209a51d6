//! Requests of tracker apps. An input is a body, and also a query.

use api::couriers::trackers::{osmand, owntracks};

pub(crate) fn seeds() -> Vec<Vec<u8>> {
    include_str!("../seeds/trackers.txt").lines().map(Vec::from).collect()
}

pub(crate) fn check(body: &[u8]) -> bool {
    let read = osmand::read("", body);
    if let Some(query) = str::from_utf8(body.trim_ascii()).ok().filter(|it| !it.starts_with('{')) {
        assert_eq!(osmand::read(query, b""), read, "a query is read like a form");
    }
    let (key, point) = osmand::read("id=k", body);
    assert!(key.is_some() && point == read.1, "the key may be in the query");
    let points: Vec<_> = point.into_iter().chain(owntracks::read(body)).collect();
    for point in &points {
        assert!(point.position.lat().abs() <= 90.0 && point.position.lng().abs() <= 180.0);
        let numbers = [point.speed_mps, point.heading_deg, point.accuracy_m];
        assert!(numbers.into_iter().flatten().all(f64::is_finite), "{point:?}");
    }
    !points.is_empty()
}
