//! Basic types of the API: amounts, times, locations and pages.

use domain::money;
use domain::position::{Position, PositionError};
use domain::time::Timestamp;
use serde::de::value::MapAccessDeserializer;
use serde::de::{MapAccess, SeqAccess, Visitor};
use serde::{
    Deserialize, Deserializer, Serialize, Serializer,
    de::{self, Error as _},
};
use std::fmt;
use utoipa::ToSchema;

/// Default number of rows on a page.
pub const PAGE_DEFAULT: usize = 20;
/// Maximum number of rows on a page.
pub const PAGE_MOST: usize = 100;

/// An amount with its currency.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Money {
    /// Amount as an integer in the currency's minor unit.
    #[schema(example = 1250)]
    pub amount: i64,
    /// Currency, ISO 4217.
    #[schema(example = "EUR")]
    pub currency: String,
}

impl Money {
    /// Creates an amount in the city's currency.
    pub fn of(amount: money::Money, currency: &str) -> Self {
        Self { amount: amount.0, currency: currency.to_owned() }
    }

    /// Amount in major units with decimals: `41.09`.
    pub fn in_units(&self) -> String {
        money::Money(self.amount).in_units(&self.currency)
    }
}

/// Formats the amount with its currency: `41.09 EUR`.
impl fmt::Display for Money {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.in_units(), self.currency)
    }
}

/// A time in RFC 3339 format, UTC, with milliseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, ToSchema)]
#[schema(value_type = String, format = "date-time", example = "2026-03-01T18:30:00.000Z")]
pub struct Time(pub Timestamp);

impl Serialize for Time {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(&self.0)
    }
}

impl<'de> Deserialize<'de> for Time {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let text = std::borrow::Cow::<'de, str>::deserialize(from)?;
        text.parse().map(Self).map_err(de::Error::custom)
    }
}

impl From<Timestamp> for Time {
    fn from(at: Timestamp) -> Self {
        Self(at)
    }
}

/// A location, WGS 84. GeoJSON positions are accepted too: `[-5.92, 43.55]`, longitude first.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Point {
    /// Latitude in degrees.
    #[schema(minimum = -90, maximum = 90, example = 43.55)]
    pub lat: f64,
    /// Longitude in degrees.
    #[schema(minimum = -180, maximum = 180, example = -5.92)]
    pub lng: f64,
}

/// Location as an object.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Degrees {
    lat: f64,
    lng: f64,
}

/// Parses a location from an object or a list.
struct LocationVisitor;

impl<'de> Visitor<'de> for LocationVisitor {
    type Value = Point;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a location such as {\"lat\": 43.55, \"lng\": -5.92}")
    }

    fn visit_map<A: MapAccess<'de>>(self, members: A) -> Result<Point, A::Error> {
        let Degrees { lat, lng } = Degrees::deserialize(MapAccessDeserializer::new(members))?;
        Ok(Point { lat, lng })
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut numbers: A) -> Result<Point, A::Error> {
        let wrong = || A::Error::custom("a GeoJSON position is [longitude, latitude]");
        let lng = numbers.next_element()?.ok_or_else(wrong)?;
        let lat = numbers.next_element()?.ok_or_else(wrong)?;
        // GeoJSON allows an altitude. It is ignored.
        while numbers.next_element::<f64>()?.is_some() {}
        Ok(Point { lat, lng })
    }
}

impl<'de> Deserialize<'de> for Point {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        from.deserialize_any(LocationVisitor)
    }
}

impl TryFrom<Point> for Position {
    type Error = PositionError;

    fn try_from(point: Point) -> Result<Self, PositionError> {
        Self::from_degrees(point.lat, point.lng)
    }
}

impl From<Position> for Point {
    fn from(position: Position) -> Self {
        Self { lat: position.lat(), lng: position.lng() }
    }
}

/// A page of a list.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct Page<T> {
    /// Rows of this page.
    pub data: Vec<T>,
    /// `cursor` for the next page; absent on the last one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "AAABk3nK4gA")]
    pub next_cursor: Option<String>,
    /// Whether there are more pages.
    pub has_more: bool,
}

/// Confirmation of a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = Done)]
pub struct Confirmation {
    /// Log index at which the change was stored.
    pub index: u64,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_is_written_as_utc_text_and_invalid_times_and_coordinates_are_rejected() {
        let time: Time = serde_json::from_str("\"2026-03-01T19:30:00+01:00\"").unwrap();
        assert_eq!(serde_json::to_string(&time).unwrap(), "\"2026-03-01T18:30:00.000Z\"");
        assert!(serde_json::from_str::<Time>("\"soon\"").is_err());
        assert!(serde_json::from_str::<Time>("5").is_err());
        assert!(Position::try_from(Point { lat: 91.0, lng: 0.0 }).is_err());
        assert!(serde_json::from_str::<Point>(r#"{"lat":1,"lng":2,"alt":3}"#).is_err());
    }

    #[test]
    fn geojson_longitude_latitude_array_is_parsed_as_point() {
        let point = |text: &str| serde_json::from_str::<Point>(text).ok();
        let harbour = Some(Point { lat: 43.55, lng: -5.92 });
        assert_eq!(point(r#"{"lat": 43.55, "lng": -5.92}"#), harbour);
        assert_eq!(point("[-5.92, 43.55]"), harbour);
        assert_eq!(point("[-5.92, 43.55, 12]"), harbour);
        for wrong in ["[]", "[-5.92]", "[[-5.92, 43.55]]", r#"["west", 43.55]"#, "7", "null"] {
            assert_eq!(point(wrong), None, "{wrong}");
        }
        let written = serde_json::to_string(&harbour).unwrap();
        assert_eq!(written, r#"{"lat":43.55,"lng":-5.92}"#);
    }
}
