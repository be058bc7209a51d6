//! Tests the API document that `fdnode` generates from its routes.
//!
//! These are not unit tests, because a unit test that uses the routes makes the compiler generate
//! the code of all handlers a second time.

use api::version::VERSION;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::process::Command;

fn document() -> Value {
    let printed = Command::new(env!("CARGO_BIN_EXE_fdnode")).arg("--contract").output().unwrap();
    assert!(printed.status.success(), "{}", String::from_utf8_lossy(&printed.stderr));
    serde_json::from_slice::<Value>(&printed.stdout).unwrap()["openapi"].take()
}

#[test]
fn schema_references_in_the_openapi_document_resolve() {
    let document = document();
    let mut open = vec![&document];
    let mut references = 0;
    while let Some(value) = open.pop() {
        if let Some(reference) = value.get("$ref").and_then(Value::as_str) {
            references += 1;
            let target = reference.strip_prefix('#').and_then(|path| document.pointer(path));
            assert!(target.is_some(), "{reference} is not there: add it to `Document`");
        }
        match value {
            Value::Object(members) => open.extend(members.values()),
            Value::Array(items) => open.extend(items),
            Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
        }
    }
    assert!(references > 100, "{references}");
}

#[test]
fn order_states_are_listed_and_marked_as_extensible() {
    let document = document();
    let schemas = &document["components"]["schemas"];
    let state = &schemas["OrderStatus"]["properties"]["state"]["$ref"];
    assert_eq!(state, "#/components/schemas/OrderState");
    let states = &schemas["OrderState"];
    assert!(states["enum"].as_array().unwrap().contains(&json!("handed_off")), "{states}");
    assert_eq!(states["x-grows"], true);
    let placed = &schemas["EventData"]["properties"]["order.placed"]["properties"];
    assert_eq!(placed["accept_by"]["type"], "integer");
}

#[test]
fn document_version_is_the_release_version() {
    let document = document();
    assert_eq!(document["info"]["version"], VERSION);
    assert!(VERSION.starts_with(env!("CARGO_PKG_VERSION")));
}

#[test]
fn operation_ids_are_unique_and_short_unless_they_were_released() {
    let document = document();
    let mut names = BTreeMap::new();
    for (path, item) in document["paths"].as_object().unwrap() {
        for (method, operation) in item.as_object().unwrap() {
            let name = operation["operationId"].as_str().unwrap();
            let before = names.insert(name, (method, path));
            assert_eq!(before, None, "{name} is {method} {path}, too");
        }
    }
    assert_eq!(names["get_v1_order_order_id_status"].1, "/v1/order/{order_id}/status");
    for id in include_str!("../../../src/http/site/long_operation_ids.txt").split_whitespace() {
        assert!(names.remove(id).is_some(), "{id} is gone: keep the names in its path");
    }
    assert!(names.keys().all(|name| !name.contains("_v1_")), "{names:?}");
    assert_eq!(names["post_me_contacts"].1, "/v1/me/contacts");
    assert_eq!(names["delete_me_second_factor_by_id"].1, "/v1/me/second-factor/{factor}");
}

#[tokio::test(flavor = "multi_thread")]
async fn files_are_binary_strings_and_a_picture_is_accepted_as_plain_bytes() {
    const BYTES: &str = "application/octet-stream";
    let city = crate::city::TestCity::start().await;
    let paths = city.at(1).get("/openapi.json").await.ok(200)["paths"].take();
    for (path, body, media) in [
        ("/v1/images", "/post/requestBody", "image/jpeg"),
        ("/v1/images/{hash}", "/get/responses/200", "image/jpeg"),
        ("/v1/papers/{id}/pdf", "/get/responses/200", "application/pdf"),
        ("/v1/admin/payout-runs/{id}/file", "/post/responses/200", "application/xml"),
    ] {
        let file = json!({"schema": {"type": "string", "format": "binary"}});
        assert_eq!(
            paths[path].pointer(body).unwrap()["content"],
            json!({media: file, BYTES: file})
        );
    }
    let mut png = std::io::Cursor::new(Vec::new());
    image::RgbImage::new(400, 400).write_to(&mut png, image::ImageFormat::Png).unwrap();
    let desk = city.by(1, &city.founder().await);
    for (body, status) in [(png.into_inner(), 201), (b"<svg/>".to_vec(), 415)] {
        let request = desk.request(reqwest::Method::POST, "/v1/images");
        crate::http::send(request.header("content-type", BYTES).body(body)).await.ok(status);
    }
    city.end().await;
}

#[test]
fn schemathesis_command_leaves_out_only_whole_parts_of_paths() {
    let guide = include_str!("../../../../CONTRIBUTING.md");
    let pattern = guide.split_once("--exclude-path-regex '").unwrap().1.split_once('\'').unwrap().0;
    for path in document()["paths"].as_object().unwrap().keys() {
        for word in pattern.split('|').filter(|word| format!("{path}$").contains(word)) {
            let part = format!("/{}/", word.trim_matches(['/', '$']));
            assert!(format!("{path}/").contains(&part), "{word} leaves out {path}");
        }
    }
}
