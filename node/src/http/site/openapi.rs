//! The API document, generated from the routes, and the pages that show it.

use super::examples;
use api::codes;
use api::version::VERSION;
use axum::Router;
use axum::http::header;
use axum::response::{Html, IntoResponse};
use axum::routing::get;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;
use utoipa::OpenApi;
use utoipa::openapi::security::{HttpAuthScheme, HttpBuilder, SecurityScheme};

const DOCS_PAGE: &str = include_str!("../../../../web/docs.html");
/// Ids of the operations up to release 0.3, which contain their whole path. Generated programs use
/// them, so the list never changes.
const LONG_IDS: &str = include_str!("long_operation_ids.txt");
/// Routes for probes and files, whose errors the document does not describe.
const WITHOUT_ERRORS: [&str; 4] =
    ["/health", "/ready", "/img/{name}", "/map/{hash}/{level}/{x}/{tile}"];

#[derive(OpenApi)]
#[openapi(
    info(
        title = "fd: food delivery for a city",
        description =
            "Send requests to any node of the city. Amounts are integers in minor units (cents); \
             times are RFC 3339 in UTC. Every error is a problem document (RFC 9457) with a \
             stable `code`. To retry a POST safely, send an Idempotency-Key: the same request \
             with the same key, at any node, is executed only once.",
        license(name = "MIT OR Apache-2.0", identifier = "MIT OR Apache-2.0")
    ),
    // Shapes of parameters and streams come here by hand: the routes collect those of bodies alone.
    components(schemas(
        api::problem::Problem,
        api::deliveries::ProofKind,
        api::events::states::StreamedOrder,
        api::events::states::StreamedTickets,
        api::events::states::StreamedWork
    ))
)]
struct Document;

/// General part of the document, to which the routers add their routes.
pub(crate) fn document() -> utoipa::openapi::OpenApi {
    let mut document = Document::openapi();
    document.info.version = VERSION.to_owned();
    let bearer = HttpBuilder::new().scheme(HttpAuthScheme::Bearer).bearer_format("JWT").build();
    let components = document.components.get_or_insert_default();
    components.schemas.extend(api::choices::schemas());
    components.add_security_scheme("bearer", SecurityScheme::Http(bearer));
    document
}

/// The document as JSON, with an example for every body.
pub(crate) fn with_examples(document: &utoipa::openapi::OpenApi) -> String {
    // Serialization cannot fail for this plain data. If it ever does, the routes still work.
    let mut json = serde_json::to_value(document).unwrap_or_default();
    json["components"]["schemas"]["EventData"] = api::events::data();
    open_what_is_part_of_more(&mut json);
    name_operations(&mut json);
    describe_files(&mut json["paths"]);
    add_login_and_errors(&mut json);
    examples::add(&mut json);
    json.to_string()
}

/// Gives each operation a unique id, after which client generators name functions: its method and
/// its path without `v1` and parameters, such as `post_me_contacts`. A parameter at the end adds
/// `by_id`. The default is the name of the handler, and many are called `show`.
fn name_operations(json: &mut Value) {
    let id = |method: &str, path: &str| {
        let words = path.split(|c: char| !c.is_ascii_alphanumeric());
        words.filter(|word| !word.is_empty()).fold(method.to_owned(), |id, word| id + "_" + word)
    };
    let released: BTreeSet<_> = LONG_IDS.split_whitespace().collect();
    let paths = json.get_mut("paths").and_then(Value::as_object_mut);
    for (path, item) in paths.into_iter().flatten() {
        let fixed = path.split('/').filter(|part| *part != "v1" && !part.starts_with('{'));
        let short = Vec::from_iter(fixed.chain(path.ends_with('}').then_some("by_id"))).join("/");
        for (method, operation) in item.as_object_mut().into_iter().flatten() {
            let long = Some(id(method, path)).filter(|long| released.contains(long.as_str()));
            operation["operationId"] = long.unwrap_or_else(|| id(method, &short)).into();
        }
    }
}

/// Describes each body that is a file as a binary string. It also gets the media type of any bytes,
/// since some client generators leave out all others.
fn describe_files(part: &mut Value) {
    let is_file = |media: &str| {
        !media.starts_with("text/") && !media.ends_with("json") && !media.ends_with("urlencoded")
    };
    let Some(content) = part.get_mut("content").and_then(Value::as_object_mut) else {
        part.as_object_mut().into_iter().flatten().for_each(|(_, it)| describe_files(it));
        return;
    };
    if content.keys().any(|media| is_file(media)) {
        content.entry("application/octet-stream").or_insert(json!({}));
    }
    for (_, file) in content.iter_mut().filter(|(media, _)| is_file(media)) {
        file["schema"] = json!({"type": "string", "format": "binary"});
    }
}

/// Adds what nearly all operations share, unless they say otherwise: they need a login, and an
/// error is a problem document. A handler that needs no login says `security(())`.
fn add_login_and_errors(json: &mut Value) {
    let error = json!({
        "description": "Error; `code` names the reason",
        "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Problem"}}},
    });
    let paths = json.get_mut("paths").and_then(Value::as_object_mut);
    for (path, item) in paths.into_iter().flatten() {
        let operations = item.as_object_mut().into_iter().flat_map(|item| item.values_mut());
        for operation in operations.filter_map(Value::as_object_mut) {
            if *operation.entry("security").or_insert(json!([{"bearer": []}])) == json!([{}]) {
                operation.remove("security");
            }
            let responses = operation.get_mut("responses").and_then(Value::as_object_mut);
            if let Some(responses) = responses.filter(|_| !WITHOUT_ERRORS.contains(&&**path)) {
                responses.entry("default").or_insert_with(|| error.clone());
            }
        }
    }
}

/// Copies the fields of each schema with `additionalProperties: false` into the larger schemas that
/// include it. A plain reference to it would reject the larger schema's own fields.
fn open_what_is_part_of_more(json: &mut Value) {
    const SCHEMAS: &str = "#/components/schemas/";
    let Some(schemas) = json.pointer_mut("/components/schemas").and_then(Value::as_object_mut)
    else {
        return;
    };
    let closed: BTreeMap<String, Value> = schemas
        .iter()
        .filter(|(_, schema)| schema["additionalProperties"] == false)
        .map(|(name, schema)| (format!("{SCHEMAS}{name}"), schema.clone()))
        .collect();
    // Searches all schemas, since the rows of a page contain copies.
    schemas.values_mut().for_each(|schema| open_in(schema, &closed));
}

fn open_in(schema: &mut Value, closed: &BTreeMap<String, Value>) {
    let parts = schema.get_mut("allOf").and_then(Value::as_array_mut);
    for part in parts.into_iter().flatten() {
        let named = part.get("$ref").and_then(Value::as_str);
        let Some(mut own) = named.and_then(|name| closed.get(name)).cloned() else { continue };
        if let Some(members) = own.as_object_mut() {
            members.remove("additionalProperties");
        }
        *part = own;
    }
    match schema {
        Value::Object(members) => members.values_mut().for_each(|it| open_in(it, closed)),
        Value::Array(all) => all.iter_mut().for_each(|it| open_in(it, closed)),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

/// Routes of the document: `/openapi.json`, `/docs` and `/docs/errors/{code}`.
pub(crate) fn routes<S: Clone + Send + Sync + 'static>() -> Router<S> {
    // Made at the first request, so that the node starts sooner.
    static JSON: LazyLock<String> = LazyLock::new(crate::http::document);
    let json = async || ([(header::CONTENT_TYPE, "application/json")], JSON.as_str());
    Router::new()
        .route("/openapi.json", get(json))
        .route("/docs", get(|| async { Html(DOCS_PAGE) }))
        .route("/docs/errors/{code}", get(error_page))
}

async fn error_page(axum::extract::Path(code): axum::extract::Path<String>) -> impl IntoResponse {
    let Some(code) = codes::Code::from_text(&code) else {
        return crate::http::request::error::ApiError::new(codes::Code::RouteUnknown)
            .into_response();
    };
    let again = if code.retryable() { "may succeed" } else { "does not help" };
    let page = format!(
        "<!doctype html><html lang=en><meta charset=utf-8><title>{code}</title>\
         <body style='font:16px/1.5 system-ui;max-width:40rem;margin:3rem auto;padding:0 1rem'>\
         <h1>{code}</h1><p>HTTP {}. {}.</p><p>{}</p><p>Repeating the same request {again}.</p>",
        code.status(),
        code.title(),
        code.next_step(),
    );
    Html(page).into_response()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn operation_needs_a_login_and_answers_with_problems_unless_it_says_otherwise() {
        let own = json!({"security": [{}], "responses": {"default": {"description": "Own"}}});
        let mut document = json!({"paths": {"/a": {"get": {"responses": {}}, "put": own}}});
        add_login_and_errors(&mut document);
        let (usual, public) = (&document["paths"]["/a"]["get"], &document["paths"]["/a"]["put"]);
        assert_eq!(usual["security"], json!([{"bearer": []}]));
        assert!(usual["responses"]["default"].to_string().contains("schemas/Problem"));
        assert_eq!(*public, json!({"responses": own["responses"]}));
    }

    #[test]
    fn schema_that_forbids_extra_fields_is_inlined_where_another_schema_extends_it() {
        let terms =
            json!({"type": "object", "properties": {"a": {}}, "additionalProperties": false});
        let part = json!({"$ref": "#/components/schemas/Terms"});
        let whole = json!({"allOf": [part, {"type": "object", "properties": {"b": {}}}]});
        let page = json!({"properties": {"data": {"type": "array", "items": whole}}});
        let mut document =
            json!({"components": {"schemas": {"Terms": terms, "Whole": whole, "Page": page}}});
        open_what_is_part_of_more(&mut document);
        let schemas = &document["components"]["schemas"];
        assert_eq!(schemas["Terms"], terms);
        let part = json!({"type": "object", "properties": {"a": {}}});
        assert_eq!(schemas["Whole"]["allOf"][0], part);
        assert_eq!(schemas["Page"]["properties"]["data"]["items"]["allOf"][0], part);
    }
}
