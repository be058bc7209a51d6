//! Makes the roads of the sample city from the streets of its drawing.

use anyhow::Context;
use domain::position::Position;
use roads::{Extract, RoadMap};
use serde_json::Value;

/// Prepares the roads. Streets meet where their lines share a point.
pub(super) fn roads() -> anyhow::Result<RoadMap> {
    let drawing: Value = serde_json::from_str(cluster_config::SAMPLE_STREETS)?;
    let features = drawing["features"].as_array().context("the drawing has no features")?;
    let lines = features.iter().filter(|it| it["geometry"]["type"] == "LineString");
    let mut extract = Extract::default();
    for (id, line) in (1..).zip(lines) {
        let places: Vec<[f64; 2]> =
            serde_json::from_value(line["geometry"]["coordinates"].clone())?;
        let mut points = Vec::new();
        for [lng, lat] in places {
            let at = Position::from_degrees(lat, lng)?;
            let point = (i64::from(at.lat_e7) << 32) + i64::from(at.lng_e7);
            extract.add_point(point, at, &[]);
            points.push(point);
        }
        let properties = line["properties"].as_object().into_iter().flatten();
        let tags = properties.filter_map(|(key, value)| Some((key.as_str(), value.as_str()?)));
        extract.add_way(id, points, &tags.collect::<Vec<_>>());
    }
    Ok(extract.prepare()?.invented())
}
