//! Reads the requests of Traccar's apps, in the OsmAnd protocol: a query, a form, or JSON.

use super::{TrackerPoint, number, position, time, time_without_zone};
use serde_json::Value;

/// Metres a second of one knot.
const KNOT_MPS: f64 = 1_852.0 / 3_600.0;

/// Returns the key and the position of a request, as far as it has them.
pub fn read(query: &str, body: &[u8]) -> (Option<String>, Option<TrackerPoint>) {
    let json = serde_json::from_slice::<Value>(body).ok().filter(Value::is_object);
    let form = if json.is_some() { &[] } else { body.trim_ascii() };
    let pairs = form_urlencoded::parse(query.as_bytes()).chain(form_urlencoded::parse(form));
    let fields = Value::from_iter(pairs);
    let json = json.unwrap_or_default();
    let keys = [&json["device_id"], &fields["id"], &fields["deviceid"]];
    let key = keys.into_iter().find_map(Value::as_str).map(|key| key.trim().to_owned());
    (key, of_json(&json["location"]).or_else(|| of_fields(&fields)))
}

fn of_json(location: &Value) -> Option<TrackerPoint> {
    let coords = &location["coords"];
    Some(TrackerPoint {
        position: position(&coords["latitude"], &coords["longitude"])?,
        at: time(&location["timestamp"])?,
        lacks_zone: time_without_zone(&location["timestamp"]).is_some(),
        speed_mps: number(&coords["speed"]),
        heading_deg: number(&coords["heading"]),
        accuracy_m: number(&coords["accuracy"]),
        is_mocked: location["mock"] == true,
    })
}

fn of_fields(fields: &Value) -> Option<TrackerPoint> {
    Some(TrackerPoint {
        position: position(&fields["lat"], &fields["lon"]).or_else(|| {
            let (lat, lon) = fields["location"].as_str()?.split_once(',')?;
            position(&lat.into(), &lon.into())
        })?,
        at: time(&fields["timestamp"])?,
        lacks_zone: time_without_zone(&fields["timestamp"]).is_some(),
        speed_mps: number(&fields["speed"]).map(|knots| knots * KNOT_MPS),
        heading_deg: number(&fields["bearing"]).or_else(|| number(&fields["heading"])),
        accuracy_m: number(&fields["accuracy"]),
        is_mocked: fields["mock"] == "true" || fields["mock"] == "1",
    })
}
