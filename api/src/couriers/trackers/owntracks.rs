//! Reads the requests of OwnTracks in its HTTP mode.

use super::{TrackerPoint, number, position, time, time_without_zone};
use serde_json::Value;

/// Returns the position of a request. `None` for an empty body and for other types of messages.
pub fn read(body: &[u8]) -> Option<TrackerPoint> {
    let message =
        serde_json::from_slice::<Value>(body).ok().filter(|it| it["_type"] == "location")?;
    Some(TrackerPoint {
        position: position(&message["lat"], &message["lon"])?,
        at: time(&message["tst"])?,
        lacks_zone: time_without_zone(&message["tst"]).is_some(),
        speed_mps: number(&message["vel"]).map(|km_per_h| km_per_h / 3.6),
        heading_deg: number(&message["cog"]),
        accuracy_m: number(&message["acc"]),
        is_mocked: false,
    })
}
