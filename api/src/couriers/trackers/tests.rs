use super::*;
use proptest::prelude::*;

const AT: Timestamp = Timestamp(1_798_670_405_000);

#[test]
fn four_forms_give_the_same_point() {
    let fields = "id=k&timestamp=1798670405&lat=43.55&lon=-5.92&speed=9.719222&bearing=90.0&\
        altitude=3.0&accuracy=8.0&batt=77.0";
    let json = r#"{"device_id": "k", "location": {"timestamp": "2026-12-30T22:40:05.000Z",
        "coords": {"latitude": 43.55, "longitude": -5.92, "speed": 5, "heading": 90,
        "accuracy": 8}, "is_moving": true}}"#;
    let own = r#"{"_type": "location", "lat": 43.55, "lon": -5.92, "tst": 1798670405, "vel": 18,
        "cog": 90, "acc": 8, "tid": "an"}"#;
    let in_ms = fields.replace("405&", "405000&");
    let by_traccar = [(fields, ""), ("city=a", fields), ("", json), (&in_ms, "")];
    let by_traccar = by_traccar.map(|(query, body)| osmand::read(query, body.as_bytes()));
    assert!(by_traccar.iter().all(|(key, _)| key.as_deref() == Some("k")));
    for point in by_traccar.map(|it| it.1).into_iter().chain([owntracks::read(own.as_bytes())]) {
        let point = point.unwrap();
        assert!((point.speed_mps.unwrap() - 5.0).abs() < 1e-5, "{point:?}");
        let expected = TrackerPoint {
            position: Position::from_degrees(43.55, -5.92).unwrap(),
            at: Some(AT),
            lacks_zone: false,
            speed_mps: point.speed_mps,
            heading_deg: Some(90.0),
            accuracy_m: Some(8.0),
            is_mocked: false,
        };
        assert_eq!(point, expected);
    }
}

#[test]
fn requests_without_a_usable_position_keep_their_key() {
    for body in [
        "id=k&timestamp=1798670405",
        "id=k&lat=NaN&lon=1",
        "id=k&lat=91&lon=1",
        "id=k&lat=1&lon=1&timestamp=yesterday",
        r#"{"device_id": "k", "location": []}"#,
    ] {
        assert_eq!(osmand::read("", body.as_bytes()), (Some("k".to_owned()), None), "{body}");
    }
    for body in ["", "[]", r#"{"_type": "transition", "lat": 1, "lon": 1}"#] {
        assert_eq!(owntracks::read(body.as_bytes()), None, "{body}");
    }
    assert!(osmand::read("id=k&lat=1&lon=1&mock=true", b"").1.unwrap().is_mocked);
}

#[test]
fn time_without_a_zone_is_utc_or_that_of_the_city() {
    for (zone, time) in [
        ("Europe/Madrid", "2026-12-30 22:40:05"),
        ("Pacific/Auckland", "2026-12-31 11:40:05"),
        ("Asia/Kolkata", "2026-12-31 04:10:05"),
        ("America/New_York", "2026-12-30 17:40:05"),
    ] {
        let point = osmand::read(&format!("lat=1&lon=1&timestamp={time}"), b"").1.unwrap();
        assert_eq!(point.in_city(zone, AT.plus_ms(9 * MINUTE_MS)).at, Some(AT), "{zone}");
    }
}

proptest! {
    #[test]
    fn any_values_give_no_point_or_one_on_earth(values in prop::array::uniform4("[-0-9.eEnaif%T:Z]{0,24}")) {
        let [lat, lon, at, speed] = values;
        let form = format!("id=k&lat={lat}&lon={lon}&timestamp={at}&speed={speed}");
        let json = format!(r#"{{"_type":"location","lat":"{lat}","lon":"{lon}","tst":"{at}"}}"#);
        let (key, point) = osmand::read("", form.as_bytes());
        prop_assert_eq!(key.as_deref(), Some("k"));
        for point in point.into_iter().chain(owntracks::read(json.as_bytes())) {
            prop_assert!(point.position.lat().abs() <= 90.0 && point.position.lng().abs() <= 180.0);
        }
    }
}
