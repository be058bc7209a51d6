//! Tests each row of the table in `docs/develop/compatibility.md` in both directions, with small
//! documents.

use super::*;
use serde_json::json;

/// Returns the keys of all breaking changes between two versions of `POST /a/{id}` with these
/// schemas.
fn between(released: [Value; 2], today: [Value; 2]) -> Vec<String> {
    let document = |[operation, schemas]: [Value; 2]| {
        json!({ "paths": { "/a/{id}": { "post": operation } },
            "components": { "schemas": schemas } })
    };
    let found = breaks(&document(released), &document(today), &AcceptedValues::default());
    found.iter().map(Break::key).collect()
}

/// Compares two schemas of a request body.
fn taking(released: Value, today: Value) -> Vec<String> {
    let operation = |schema: Value| {
        json!({ "requestBody": { "content": { "application/json": { "schema": schema } } },
            "responses": { "200": {} } })
    };
    between([operation(released), json!({})], [operation(today), json!({})])
}

/// Creates an operation without a request body that answers with this schema.
fn answers(schema: Value) -> Value {
    json!({ "responses": { "200": { "content": { "application/json": { "schema": schema } } } } })
}

/// Compares two schemas of an answer.
fn answering(released: Value, today: Value) -> Vec<String> {
    between([answers(released), json!({})], [answers(today), json!({})])
}

fn object(fields: Value, required: &[&str]) -> Value {
    json!({ "type": "object", "properties": fields, "required": required })
}

const BODY: &str = "POST /a/{id} body";
const ANSWER: &str = "POST /a/{id} answer 200";

#[test]
fn removed_route_or_method_is_a_breaking_change() {
    let document = |paths: Value| json!({ "paths": paths });
    let operation = json!({ "responses": { "200": {} } });
    let released = document(json!({ "/a": { "get": operation }, "/b": { "get": operation } }));
    let today = document(json!({ "/a": { "get": operation, "put": operation } }));
    let found = breaks(&released, &today, &AcceptedValues::default());
    assert_eq!(found, [Break::new("GET /b", "is gone", "bring the route back")]);
    let found = breaks(&today, &released, &AcceptedValues::default());
    assert_eq!(found[0].key(), "PUT /a: is gone");
}

#[test]
fn removed_or_newly_required_parameter_is_a_breaking_change() {
    let operation = |parameters: Value| {
        [json!({ "parameters": parameters, "responses": { "200": {} } }), json!({})]
    };
    let parameter = |place: &str, name: &str, required: bool| {
        let schema = json!({ "type": "string" });
        json!({ "in": place, "name": name, "required": required, "schema": schema })
    };
    let released =
        operation(json!([parameter("path", "id", true), parameter("query", "q", false)]));
    let grown = operation(json!([
        parameter("path", "id", true),
        parameter("query", "q", false),
        parameter("query", "limit", false),
    ]));
    assert!(between(released.clone(), grown).is_empty());
    let stricter = operation(json!([
        parameter("path", "id", true),
        parameter("query", "city", true),
        parameter("header", "If-Match", true),
    ]));
    let expected = [
        "POST /a/{id} ?city: is required",
        "POST /a/{id} ?q: is gone",
        "POST /a/{id} header if-match: is required",
    ];
    assert_eq!(between(released.clone(), stricter), expected);
    let required = operation(json!([parameter("path", "id", true), parameter("query", "q", true)]));
    assert_eq!(between(released, required), ["POST /a/{id} ?q: is required"]);
}

#[test]
fn renamed_path_parameter_is_no_break() {
    let document = |name: &str| {
        let parameter = json!({ "in": "path", "name": name, "required": true,
            "schema": { "type": "string" } });
        let operation = json!({ "parameters": [parameter], "responses": { "200": {} } });
        json!({ "paths": { (format!("/a/{{{name}}}/b")): { "get": operation } } })
    };
    assert!(breaks(&document("id"), &document("order_id"), &AcceptedValues::default()).is_empty());
}

#[test]
fn comma_separated_text_parameter_may_become_a_list() {
    let operation = |parameter: Value| {
        [json!({ "parameters": [parameter], "responses": { "200": {} } }), json!({})]
    };
    let text = json!({ "in": "query", "name": "state", "schema": { "type": "string" } });
    let states = json!({ "type": "array", "items": { "type": "string" } });
    let list = json!({ "in": "query", "name": "state", "explode": false, "schema": states });
    assert!(between(operation(text.clone()), operation(list)).is_empty());
    let repeated = json!({ "in": "query", "name": "state", "schema": states });
    assert_eq!(between(operation(text), operation(repeated)).len(), 1);
}

#[test]
fn removed_or_newly_required_request_field_is_a_breaking_change() {
    let text = json!({ "type": "string" });
    let released = object(json!({ "a": text, "b": text }), &["a"]);
    let more = object(json!({ "a": text, "b": text, "c": text }), &[]);
    assert!(taking(released.clone(), more).is_empty());
    let less = object(json!({ "a": text }), &["a"]);
    assert_eq!(taking(released.clone(), less), [format!("{BODY}.b: is gone")]);
    let new = object(json!({ "a": text, "b": text, "c": text }), &["a", "c"]);
    assert_eq!(taking(released.clone(), new), [format!("{BODY}.c: is required")]);
    let stricter = object(json!({ "a": text, "b": text }), &["a", "b"]);
    assert_eq!(taking(released, stricter), [format!("{BODY}.b: is required")]);
}

#[test]
fn narrower_range_of_request_values_is_a_breaking_change() {
    let allowed = [
        (json!({ "type": "string", "maxLength": 5 }), json!({ "type": "string", "maxLength": 9 })),
        (json!({ "type": "integer" }), json!({ "type": ["integer", "null"] })),
        (json!({ "type": "integer" }), json!({ "type": "number" })),
        (json!({ "type": "integer", "minimum": 1 }), json!({ "type": "integer", "minimum": 0 })),
        (json!({ "type": "integer", "format": "int32" }), json!({ "type": "integer" })),
        (json!({ "type": "string", "pattern": "^a" }), json!({ "type": "string" })),
        (json!({ "enum": ["a"] }), json!({ "enum": ["a", "b"] })),
        (json!({ "enum": ["a"] }), json!({ "type": "string" })),
    ];
    for (released, today) in allowed {
        let found = taking(released.clone(), today.clone());
        assert!(found.is_empty(), "{released} {today} {found:?}");
        // The change in the other direction is always a break.
        assert_eq!(taking(today.clone(), released.clone()).len(), 1, "{today} {released}");
    }
    let before = json!({ "type": "integer", "maximum": 100 });
    let now = json!({ "type": "integer", "maximum": 50 });
    assert_eq!(taking(before, now), [format!("{BODY}: has maximum 50, was 100")]);
}

#[test]
fn free_text_may_become_an_enum_if_it_has_all_values_that_the_release_accepted() {
    let document = |schema: Value| {
        let reason = object(json!({ "reason": schema }), &[]);
        let body = json!({ "content": { "application/json":
            { "schema": { "$ref": "#/components/schemas/Cancel" } } } });
        json!({ "paths": { "/a": { "post": { "requestBody": body, "responses": {} } } },
            "components": { "schemas": { "Cancel": reason } } })
    };
    let accepted = AcceptedValues::parse("\"request Cancel.reason\" = [\"late\", \"other\"]");
    let accepted = accepted.expect("a good line");
    let free = document(json!({ "type": "string" }));
    let found = |values: &[&str], accepted: &AcceptedValues| {
        let today = document(json!({ "type": "string", "enum": values }));
        breaks(&free, &today, accepted).iter().map(Break::key).collect::<Vec<_>>()
    };
    assert!(found(&["late", "other", "more"], &accepted).is_empty());
    assert_eq!(found(&["late"], &accepted), ["request Cancel.reason: takes only late"]);
    assert_eq!(found(&["late", "other"], &AcceptedValues::default()).len(), 1);
}

#[test]
fn removed_media_type_or_newly_required_body_is_a_breaking_change() {
    let operation = |kinds: &[&str], required: bool| {
        let content: Map<String, Value> =
            kinds.iter().map(|kind| ((*kind).to_owned(), json!({}))).collect();
        let body = json!({ "content": content, "required": required });
        let answers = json!({ "200": { "content": content } });
        [json!({ "requestBody": body, "responses": answers }), json!({})]
    };
    let two = operation(&["application/json", "text/csv"], false);
    let one = operation(&["application/json"], false);
    assert!(between(one.clone(), two.clone()).is_empty());
    let expected = [format!("{ANSWER}: is not text/csv"), format!("{BODY}: may not be text/csv")];
    assert_eq!(between(two, one.clone()), expected);
    let required = operation(&["application/json"], true);
    assert_eq!(between(one, required), [format!("{BODY}: is required")]);
}

#[test]
fn removed_or_newly_optional_answer_field_is_a_breaking_change() {
    let text = json!({ "type": "string" });
    let released = object(json!({ "a": text, "b": text }), &["a"]);
    let more = object(json!({ "a": text, "b": text, "c": text }), &["a", "b", "c"]);
    assert!(answering(released.clone(), more).is_empty());
    let less = object(json!({ "a": text }), &["a"]);
    assert_eq!(answering(released.clone(), less), [format!("{ANSWER}.b: is gone")]);
    let optional = object(json!({ "a": text, "b": text }), &[]);
    assert_eq!(answering(released.clone(), optional), [format!("{ANSWER}.a: may be missing")]);
    let null = object(json!({ "a": { "type": ["string", "null"] }, "b": text }), &["a"]);
    assert_eq!(answering(released.clone(), null), [format!("{ANSWER}.a: may be null")]);
    let other = object(json!({ "a": { "type": "integer" }, "b": text }), &["a"]);
    let expected = [format!("{ANSWER}.a: may be integer, was string")];
    assert_eq!(answering(released, other), expected);
}

#[test]
fn new_enum_value_in_a_response_is_a_breaking_change_unless_marked_as_growing() {
    let states = |values: &[&str], grows: bool| json!({ "enum": values, "x-grows": grows });
    let text = json!({ "type": "string" });
    assert!(answering(states(&["a"], true), states(&["a", "b"], true)).is_empty());
    assert!(answering(text.clone(), states(&["a"], false)).is_empty());
    let found = answering(states(&["a"], false), states(&["a", "b"], true));
    assert_eq!(found, [format!("{ANSWER}: may be b")]);
    let found = answering(states(&["a"], false), text);
    assert_eq!(found, [format!("{ANSWER}: may have any value")]);
}

#[test]
fn new_success_status_is_a_breaking_change_but_a_new_error_is_not() {
    let operation = |statuses: &[&str]| {
        let answers: Map<String, Value> =
            statuses.iter().map(|status| ((*status).to_owned(), json!({}))).collect();
        [json!({ "responses": answers }), json!({})]
    };
    let released = operation(&["200", "default"]);
    assert!(between(released.clone(), operation(&["200", "304", "409", "default"])).is_empty());
    let found = between(released.clone(), operation(&["201", "default"]));
    assert_eq!(found, ["POST /a/{id} answer: may be 201, was 200"]);
    let found = between(released, operation(&["default"]));
    assert_eq!(found, ["POST /a/{id} answer 200: is gone"]);
}

#[test]
fn stricter_authentication_is_a_breaking_change() {
    let operation = |ways: Value| [json!({ "security": ways, "responses": {} }), json!({})];
    let (open, token) = (operation(json!([])), operation(json!([{ "bearer": [] }])));
    let both = operation(json!([{ "bearer": [] }, { "key": [] }]));
    assert!(between(token.clone(), open.clone()).is_empty());
    assert!(between(token.clone(), both.clone()).is_empty());
    assert_eq!(between(open, token.clone()), ["POST /a/{id}: wants another login"]);
    assert_eq!(between(both, token), ["POST /a/{id}: wants another login"]);
}

#[test]
fn renamed_or_rewritten_schema_is_no_break() {
    let released = json!({
        "Line": object(json!({ "price": { "type": "integer" }, "parts": { "type": "array",
            "items": { "$ref": "#/components/schemas/Line" } } }), &["price"]),
        "Order": object(json!({ "line": { "oneOf": [
            { "type": "null" }, { "$ref": "#/components/schemas/Line" } ] } }), &[]),
    });
    let row = |price: Value| {
        json!({
            "Price": object(json!({ "price": price }), &["price"]),
            "Row": { "allOf": [{ "$ref": "#/components/schemas/Price" },
                object(json!({ "parts": { "type": ["array"],
                    "items": { "$ref": "#/components/schemas/Row" } } }), &[])] },
            "Purchase": object(json!({ "line": { "anyOf": [
                { "$ref": "#/components/schemas/Row", "description": "New words." },
                { "type": "null" } ] } }), &[]),
        })
    };
    let operation = |name: &str| answers(json!({ "$ref": format!("#/components/schemas/{name}") }));
    let today = row(json!({ "type": "integer" }));
    assert!(
        between([operation("Order"), released.clone()], [operation("Purchase"), today]).is_empty()
    );
    let today = row(json!({ "type": "string" }));
    let found = between([operation("Order"), released], [operation("Purchase"), today]);
    assert_eq!(found, ["answer Line.price: may be string, was integer"]);
}

#[test]
fn break_in_a_shared_schema_is_reported_once() {
    let document = |fields: Value| {
        let schema = json!({ "$ref": "#/components/schemas/Money" });
        let answer = json!({ "200": { "content": { "application/json": { "schema": schema } } } });
        let operation = json!({ "get": { "responses": answer } });
        json!({ "paths": { "/a": operation, "/b": operation, "/c": operation },
            "components": { "schemas": { "Money": object(fields, &[]) } } })
    };
    let released = document(json!({ "amount": { "type": "integer" } }));
    let found = breaks(&released, &document(json!({})), &AcceptedValues::default());
    let advice = "bring the field back; in GET /a and 2 more";
    assert_eq!(found, [Break::new("answer Money.amount", "is gone", advice)]);
}
