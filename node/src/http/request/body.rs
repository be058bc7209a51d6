//! Parses JSON request bodies. An error contains a pointer to the wrong field.

use super::error::ApiError;
use api::codes::Code;
use api::strict_json::{cards, control_chars, escaped, read, read_value};
use axum::body::Bytes;
use axum::extract::{FromRef, FromRequest, Request};
use axum::http::{HeaderMap, header};
use domain::sealed::Digest;
use node_people::vault::Vault;
use serde::Serialize;
use serde::de::DeserializeOwned;

/// Byte order mark that some editors put at the start of UTF-8 files.
const MARK: &[u8] = b"\xef\xbb\xbf";
/// Longest `Idempotency-Key` in bytes.
const KEY_BYTES: usize = 255;

/// A JSON body.
#[derive(Clone, Debug)]
pub(crate) struct Json<T>(pub T);

/// A JSON body that the handler parses itself, since it may have several shapes.
#[derive(Clone, Debug)]
pub(crate) struct RawJson(pub Bytes);

/// A JSON body that creates something, with the idempotency key and a digest of the content.
#[derive(Clone, Debug)]
pub(crate) struct KeyedJson<T> {
    /// The parsed body.
    pub body: T,
    /// The `Idempotency-Key` header, if one was sent.
    pub key: Option<String>,
    /// Digest of the body. Equal for equal requests, whatever the order of their fields.
    pub request: Digest,
}

impl<S: Send + Sync, T: DeserializeOwned> FromRequest<S> for Json<T> {
    type Rejection = ApiError;

    async fn from_request(request: Request, state: &S) -> Result<Self, ApiError> {
        let bytes = bytes_of(request, state).await?;
        parse(&bytes).map(Self)
    }
}

impl<S: Send + Sync> FromRequest<S> for RawJson {
    type Rejection = ApiError;

    async fn from_request(request: Request, state: &S) -> Result<Self, ApiError> {
        bytes_of(request, state).await.map(Self)
    }
}

impl<S, T> FromRequest<S> for KeyedJson<T>
where
    S: Send + Sync,
    T: DeserializeOwned + Serialize,
    Vault: FromRef<S>,
{
    type Rejection = ApiError;

    async fn from_request(request: Request, state: &S) -> Result<Self, ApiError> {
        let key = idempotency_key(request.headers())?;
        let bytes = bytes_of(request, state).await?;
        let body: T = parse(&bytes)?;
        // Serializes the parsed body again, so that field order and whitespace do not change the
        // digest.
        let canonical = serde_json::to_vec(&body)
            .map_err(|error| ApiError::internal("writing a request again", &error))?;
        Ok(Self { body, key, request: Vault::from_ref(state).digest(&canonical) })
    }
}

async fn bytes_of<S: Send + Sync>(request: Request, state: &S) -> Result<Bytes, ApiError> {
    let kind = request.headers().get(header::CONTENT_TYPE).map(|kind| kind.to_str());
    match kind {
        // Many tools send no content type. The body is then treated as JSON.
        None => {}
        Some(Ok(kind)) if is_json(kind) => {}
        Some(_) => {
            return Err(ApiError::because(Code::MediaTypeUnsupported, "send application/json"));
        }
    }
    let bytes = Bytes::from_request(request, state).await.map_err(|refused| {
        if refused.status() == axum::http::StatusCode::PAYLOAD_TOO_LARGE {
            ApiError::because(Code::TooLarge, "the body is larger than this route allows")
        } else {
            ApiError::because(Code::BodyMalformed, "the body is incomplete")
        }
    })?;
    let bytes = if bytes.starts_with(MARK) { bytes.slice(MARK.len()..) } else { bytes };
    look_through(&bytes)?;
    Ok(bytes)
}

fn is_json(kind: &str) -> bool {
    let kind = kind.split(';').next().unwrap_or_default().trim().to_ascii_lowercase();
    kind == "application/json" || (kind.starts_with("application/") && kind.ends_with("+json"))
}

/// Returns the `Idempotency-Key` header, if one was sent.
pub(crate) fn idempotency_key(headers: &HeaderMap) -> Result<Option<String>, ApiError> {
    let Some(value) = headers.get("idempotency-key") else { return Ok(None) };
    let text = value.to_str().unwrap_or_default().trim();
    let bare = text.strip_prefix('"').and_then(|t| t.strip_suffix('"')).unwrap_or(text);
    let plain = bare.bytes().all(|byte| (0x20..0x7f).contains(&byte));
    if bare.is_empty() || bare.len() > KEY_BYTES || !plain {
        let rule = "must be 1 to 255 printable ASCII characters, with or without quotes";
        return Err(ApiError::field(Code::ParamInvalid, "Idempotency-Key", rule));
    }
    Ok(Some(bare.to_owned()))
}

/// Parses a body into a known type.
pub(crate) fn parse<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, ApiError> {
    // Every body is an object. Without this check, `serde_json::Value` would accept a list.
    if bytes.trim_ascii_start().first() == Some(&b'[') {
        return Err(ApiError::field(Code::FieldInvalid, "", "must be an object, not a list"));
    }
    read(bytes).map_err(|misread| refusal(misread.pointer, &misread.why))
}

/// Rejects card numbers and control characters in any body.
fn look_through(bytes: &[u8]) -> Result<(), ApiError> {
    if let Some(place) = cards::place(bytes) {
        let rule = "contains what looks like a card number: never send card numbers";
        return Err(ApiError::field(Code::FieldInvalid, place, rule));
    }
    if let Some(place) = control_chars::place(bytes) {
        let rule = "contains a control character";
        return Err(ApiError::field(Code::FieldInvalid, place, rule));
    }
    Ok(())
}

/// Converts a JSON value, for example one merged with a body, into a known type.
pub(crate) fn parse_value<T: DeserializeOwned>(value: serde_json::Value) -> Result<T, ApiError> {
    read_value(value).map_err(|misread| refusal(misread.pointer, &misread.why))
}

/// Converts a JSON parsing error to an API error. It depends on two stable message texts of serde:
/// for an unknown field and for a missing one.
fn refusal(pointer: String, error: &serde_json::Error) -> ApiError {
    use serde_json::error::Category;
    match error.classify() {
        Category::Syntax | Category::Eof | Category::Io => {
            let place = format!("line {}, column {}", error.line(), error.column());
            ApiError::because(Code::BodyMalformed, format!("the body is not JSON: {place}"))
        }
        Category::Data => {
            let full = error.to_string();
            let said = full.rsplit_once(" at line ").map_or(full.as_str(), |(said, _)| said);
            let quoted = escaped(said.split('`').nth(1).unwrap_or_default());
            if said.starts_with("unknown field") {
                let pointer = if pointer.ends_with(&format!("/{quoted}")) {
                    pointer
                } else {
                    format!("{pointer}/{quoted}")
                };
                ApiError::field(Code::FieldUnknown, pointer, "this route does not know this field")
            } else if said.starts_with("missing field") {
                ApiError::field(Code::FieldInvalid, format!("{pointer}/{quoted}"), "is required")
            } else {
                ApiError::field(Code::FieldInvalid, pointer, said)
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::expect;
    use serde::Deserialize;

    #[derive(Debug, Deserialize)]
    #[serde(deny_unknown_fields)]
    #[allow(dead_code)]
    struct NestedBody {
        lines: Vec<Inner>,
        note: Option<String>,
    }

    #[derive(Debug, Deserialize)]
    #[serde(deny_unknown_fields)]
    #[allow(dead_code)]
    struct Inner {
        quantity: u32,
    }

    #[test]
    fn body_parse_error_contains_the_reason_and_a_json_pointer_to_the_field() {
        let bodies = [
            "",
            "{",
            "[1,",
            r#"{"lines":[]} x"#,
            r#"{"lines":[{"quantity":"two"}]}"#,
            r#"{"lines":[{"quantity":-1}]}"#,
            r#"{"lines":[{}]}"#,
            r#"{"lines":[],"price":1}"#,
            r#"{"lines":[{"quantity":1,"a/b":1}]}"#,
            "3",
        ];
        let mut said = String::new();
        for body in bodies {
            let fail = parse::<NestedBody>(body.as_bytes()).unwrap_err();
            let problem = fail.problem("/x", "r");
            let at = problem.errors.first().map_or("-", |error| error.pointer.as_str());
            said.push_str(&format!("{body:34} {} {at}\n", problem.code));
        }
        expect![[r#"
                                               body_malformed -
            {                                  body_malformed -
            [1,                                field_invalid 
            {"lines":[]} x                     body_malformed -
            {"lines":[{"quantity":"two"}]}     field_invalid /lines/0/quantity
            {"lines":[{"quantity":-1}]}        field_invalid /lines/0/quantity
            {"lines":[{}]}                     field_invalid /lines/0/quantity
            {"lines":[],"price":1}             field_unknown /price
            {"lines":[{"quantity":1,"a/b":1}]} field_unknown /lines/0/a~1b
            3                                  field_invalid 
        "#]]
        .assert_eq(&said);
    }
}
