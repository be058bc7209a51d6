//! JSON bodies: the search for cards and control characters, and the strict reader.

use api::strict_json::{self, cards, control_chars};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

/// Requests that together have ids, times, floats, maps, tagged values and readers of their own.
const REQUESTS: [fn(&[u8]) -> bool; 7] = [
    check_as::<api::admin::BulkRequest>,
    check_as::<api::couriers::PositionReport>,
    check_as::<api::coupons::CouponTerms>,
    check_as::<api::menus::MenuPatch>,
    check_as::<api::orders::PlaceOrderRequest>,
    check_as::<api::stock::StockPatch>,
    check_as::<api::terms::Fees>,
];

pub(crate) fn seeds() -> Vec<Vec<u8>> {
    include_str!("../seeds/json.txt").lines().map(Vec::from).collect()
}

pub(crate) fn check(body: &[u8]) -> bool {
    let places = |body: &[u8]| [cards::place(body), control_chars::place(body)];
    let (found, value) = (places(body), serde_json::from_slice::<Value>(body).ok());
    assert_eq!(strict_json::read(body).ok(), value);
    if let Some(value) = &value {
        assert!(found.iter().flatten().all(|it| value.pointer(it).is_some()), "{found:?}");
        assert_eq!(places(value.to_string().as_bytes()), found, "the spelling hides nothing");
    }
    let accepted = REQUESTS.map(|check| check(body)).contains(&true);
    assert!(value.is_some() || !accepted, "a body is accepted that could not be searched");
    accepted
}

fn check_as<T: DeserializeOwned + Serialize>(body: &[u8]) -> bool {
    let Ok(request) = strict_json::read::<T>(body) else { return false };
    assert!(body.trim_ascii().starts_with(b"{"), "only an object is a request");
    let written = |request: &T| serde_json::to_string(request).expect("a request can be written");
    let text = written(&request);
    if let Ok(plain) = serde_json::from_slice(body) {
        assert_eq!(written(&plain), text, "strictness changes no value");
    }
    strict_json::read::<T>(text.as_bytes()).expect("a written request can be read");
    true
}
