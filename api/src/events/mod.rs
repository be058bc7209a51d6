//! Event feed: pages of events, and the data of each event type.

pub mod states;
pub mod webhooks;

use crate::choices;
use crate::wire::Time;
use domain::{Event as DomainEvent, EventKind};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};
use utoipa::ToSchema;

/// Answer to `GET /v1/events`.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct EventPage {
    /// Events in order, without gaps.
    pub events: Vec<Event>,
    /// Cursor for the next page. Use it even if this page is empty.
    #[schema(example = "1021.3")]
    pub next: String,
    /// Log index that this node has reached.
    #[schema(example = 1021)]
    pub head: u64,
    /// Oldest cursor that is still available.
    #[schema(example = "0.0")]
    pub oldest: String,
}

/// An event of the city, such as a placed order.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Event {
    /// Event id: log index and number, such as `812.0`, compared as two numbers. It is also a
    /// cursor.
    #[schema(example = "812.0")]
    pub id: String,
    /// Event type, such as `order.placed`.
    #[serde(rename = "type")]
    #[schema(value_type = choices::EventType)]
    pub kind: String,
    /// When the event happened.
    pub at: Time,
    /// The city's number.
    pub city: u16,
    /// Id of the order, restaurant, account or other record that the event is about.
    #[schema(example = "ord_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub subject: Option<String>,
    /// Ids and amounts, never personal data. `EventData` describes the data of each type.
    pub data: Value,
}

/// Returns the schema `EventData` of the OpenAPI document. Its fields are the event types, each
/// with the schema of its `data`.
pub fn data() -> Value {
    let of = |kind: &EventKind| {
        let fields = kind.fields.iter().map(|field| (field.name.to_owned(), shape(field.kind)));
        let fields: Map<String, Value> = fields.collect();
        let names: Vec<&str> = kind.fields.iter().map(|field| field.name).collect();
        let shape = json!({ "type": "object", "properties": fields, "required": names });
        (kind.name.to_owned(), shape)
    };
    let all: Map<String, Value> = DomainEvent::KINDS.iter().map(of).collect();
    json!({
        "type": "object",
        "description":
            "Data of each event type. Times are milliseconds since 1970-01-01T00:00:00Z, and \
             amounts are minor units of the city's currency. Later releases add types and \
             fields.",
        "properties": all,
    })
}

/// Names of the Rust types in events that are strings in JSON. Id types are strings too, but are
/// not listed.
const TEXTS: [&str; 3] = ["Cursor", "ImageHash", "String"];

/// Returns the JSON schema of an event's field, from the name of its Rust type in the domain's
/// event table.
fn shape(kind: &str) -> Value {
    let kind = kind.replace(' ', "");
    let inside = |of: &str| kind.strip_prefix(of)?.strip_suffix('>').map(shape);
    if let Some(some) = inside("Option<") {
        return json!({ "oneOf": [some, { "type": "null" }] });
    }
    if let Some(item) = inside("Vec<") {
        return json!({ "type": "array", "items": item });
    }
    let choice = match kind.as_str() {
        "u8" | "u32" | "u64" | "i64" | "CityNumber" | "Timestamp" | "Money" => {
            return json!({ "type": "integer", "format": "int64" });
        }
        "bool" => return json!({ "type": "boolean" }),
        "AvailabilityMode" => return mode(),
        "BanSubject" => return one_of(&["Account", "Restaurant", "Courier", "Device", "Card"]),
        "StockTarget" => return one_of(&["Dish", "Option"]),
        "PaymentStatus" => "PaymentState",
        "MeasureLevel" => "QualityStep",
        "OffReason" => "WebhookOffReason",
        "RejectReason" | "CancelReason" | "FailReason" | "Fault" | "DifferenceKind"
        | "SubstitutionAnswer" | "MessageParty" | "DecisionState" | "AlertStep"
        | "OperatorRole" => kind.as_str(),
        text => {
            let is_text = text.ends_with("Id") || TEXTS.contains(&text);
            assert!(is_text, "the type {text} of an event's field has no JSON schema");
            return json!({ "type": "string" });
        }
    };
    json!({ "$ref": format!("#/components/schemas/{choice}") })
}

/// Returns the schema of an object with one id, whose field name is the kind of the id:
/// `{"Dish": "dsh_.."}`.
fn one_of(kinds: &[&str]) -> Value {
    let members = kinds.iter().map(|kind| ((*kind).to_owned(), json!({ "type": "string" })));
    let members: Map<String, Value> = members.collect();
    json!({ "type": "object", "properties": members, "minProperties": 1, "maxProperties": 1 })
}

/// Schema of a restaurant's mode: `"open"`, `"paused"` or `{"busy": {"extra_ms": 600000}}`.
fn mode() -> Value {
    let extra = json!({ "type": "object", "required": ["extra_ms"],
        "properties": { "extra_ms": { "type": "integer", "format": "int64" } } });
    let busy = json!({ "type": "object", "required": ["busy"], "properties": { "busy": extra } });
    json!({ "oneOf": [{ "type": "string", "enum": ["open", "paused"] }, busy] })
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::ids::{OrderId, RestaurantId};
    use domain::restaurant::AvailabilityMode;

    #[test]
    fn event_schema_lists_every_field_of_a_serialized_event() {
        let data = data();
        let restaurant_id = RestaurantId([7; 16]);
        let told = [
            DomainEvent::OrderSeen { order_id: OrderId([8; 16]), restaurant_id },
            DomainEvent::AvailabilityChanged {
                restaurant_id,
                mode: AvailabilityMode::Open,
                until: None,
            },
        ];
        for event in told {
            let written = serde_json::to_value(&event).unwrap();
            let written = written.as_object().unwrap().values().next().unwrap().clone();
            let shape = &data["properties"][event.name()];
            for (name, value) in written.as_object().unwrap() {
                assert!(shape["properties"][name].is_object(), "{name}: {value}");
                assert!(shape["required"].as_array().unwrap().contains(&json!(name)), "{name}");
            }
        }
        let until = &data["properties"]["restaurant.availability_changed"]["properties"]["until"];
        assert_eq!(until["oneOf"][1]["type"], "null");
        assert_eq!(data["properties"].as_object().unwrap().len(), DomainEvent::KINDS.len());
    }
}
