//! JSON answers with rows that are already serialized. Proxies and browsers may cache them briefly.

use super::error::{ApiError, ApiResult};
use super::headers::is_known;
use super::reading::FdIndex;
use api::codes::Code;
use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use node_derived::lists::pieces::ROW_BYTES;
use serde::Serialize;

/// Cache header of a complete answer. Lists and searches are the same for everybody at one place,
/// but a restaurant that opens or closes must show soon.
const KEPT: &str = "public, max-age=5";
/// Cache header of an incomplete answer, which must not be reused.
const NOT_KEPT: &str = "no-store";

/// JSON text of an answer, into whose arrays the caller writes rows that are already serialized.
/// These arrays must be empty, and be the first fields of the answer.
pub(crate) struct RowWriter {
    /// The answer without rows.
    empty: String,
    /// Number of bytes of `empty` that were copied to `written`.
    copied: usize,
    written: String,
}

impl RowWriter {
    /// Serializes an answer, and reserves memory for this many rows.
    pub(crate) fn of<T: Serialize>(answer: &T, rows: usize) -> ApiResult<Self> {
        let empty = serde_json::to_string(answer)
            .map_err(|error| ApiError::internal("writing a list", &error))?;
        Ok(Self {
            written: String::with_capacity(empty.len() + rows * ROW_BYTES),
            empty,
            copied: 0,
        })
    }

    /// Moves to the next array.
    ///
    /// # Errors
    /// `internal` if there is none.
    pub(crate) fn next_array(&mut self) -> ApiResult<()> {
        let rest = &self.empty[self.copied..];
        let Some(at) = rest.find('[').filter(|at| rest[*at..].starts_with("[]")) else {
            return Err(ApiError::because(Code::Internal, "a list has no place in its answer"));
        };
        self.written.push_str(&rest[..=at]);
        self.copied += at + 1;
        Ok(())
    }

    /// Begins a row of the present array, and returns the text to which it must be appended.
    pub(crate) fn row(&mut self) -> &mut String {
        if !self.written.ends_with('[') {
            self.written.push(',');
        }
        &mut self.written
    }

    /// Returns the whole answer.
    pub(crate) fn finish(self) -> String {
        self.written + &self.empty[self.copied..]
    }
}

/// Sends an answer with an ETag of its content, or 304 if the client already has it.
pub(crate) fn sent(headers: &HeaderMap, index: u64, is_whole: bool, json: String) -> Response {
    // The processor computes this checksum ten times as fast as a hash, and all nodes get the same.
    let tag = format!("\"{:08x}{:08x}\"", json.len(), crc32c::crc32c(json.as_bytes()));
    let is_there = is_whole && is_known(headers, &tag);
    let mut response = (FdIndex(index), ()).into_response();
    let about = response.headers_mut();
    let keep = HeaderValue::from_static(if is_whole { KEPT } else { NOT_KEPT });
    about.insert(header::CACHE_CONTROL, keep);
    if let Ok(tag) = HeaderValue::from_str(&tag) {
        about.insert(header::ETAG, tag);
    }
    if is_there {
        *response.status_mut() = StatusCode::NOT_MODIFIED;
        return response;
    }
    about.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/json"));
    *response.body_mut() = json.into();
    response
}

#[cfg(test)]
mod tests {
    use super::*;
    use api::wire::Page;
    use serde_json::{Value, json};

    #[test]
    fn prepared_json_rows_fill_the_empty_list_of_a_page() {
        let page = Page::<Value> { data: vec![], next_cursor: Some("x".into()), has_more: true };
        let mut rows = RowWriter::of(&page, 2).unwrap();
        rows.next_array().unwrap();
        rows.row().push_str("{\"data\":[]}");
        rows.row().push('7');
        assert!(rows.next_array().is_err(), "a page has one list");
        let written: Value = serde_json::from_str(&rows.finish()).unwrap();
        let expected = json!({"data": [{"data": []}, 7], "next_cursor": "x", "has_more": true});
        assert_eq!(written, expected);
    }

    #[test]
    fn client_with_the_current_answer_gets_304() {
        let first = sent(&HeaderMap::new(), 7, true, "{}".to_owned());
        let tag = first.headers()[header::ETAG].clone();
        let mut headers = HeaderMap::new();
        headers.insert(header::IF_NONE_MATCH, tag);
        let again = |json: &str, is_whole| sent(&headers, 8, is_whole, json.to_owned()).status();
        assert_eq!(again("{}", true), StatusCode::NOT_MODIFIED);
        assert_eq!(again("{\"a\":1}", true), StatusCode::OK);
        assert_eq!(again("{}", false), StatusCode::OK, "it may lack something");
    }
}
