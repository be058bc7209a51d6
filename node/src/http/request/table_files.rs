//! Reads uploaded tables, such as menus and lists of deliveries, in a child process with caps.

use super::error::{ApiError, ApiResult};
use api::codes::Code;
use api::menu_files as shape;
use api::problem::Problem;
use axum::body::Bytes;
use axum::extract::{FromRequest, Request};
use axum::http::{StatusCode, header};
use menu_files::FileError;
use node_process::parsers::{ParseError, Parser};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::io;
use std::time::Duration;
use tokio::sync::Semaphore;

/// Limits the number of files that are parsed at the same time. A workbook can need several hundred
/// megabytes of memory.
static TURNS: Semaphore = Semaphore::const_new(1);
/// Longest time that a file waits to be parsed.
const TURN_WITHIN: Duration = Duration::from_secs(4);

/// Bytes of a file. The content type is ignored, since Windows reports a CSV file as an Excel file.
#[derive(Debug)]
pub(crate) struct RawFile(pub Bytes);

impl<S: Send + Sync> FromRequest<S> for RawFile {
    type Rejection = ApiError;

    async fn from_request(request: Request, state: &S) -> Result<Self, ApiError> {
        let kind = request.headers().get(header::CONTENT_TYPE).and_then(|kind| kind.to_str().ok());
        if kind.is_some_and(|kind| kind.trim_start().to_lowercase().starts_with("multipart/")) {
            let rule = "send the file itself as the body, not a form with the file in it";
            return Err(ApiError::because(Code::MediaTypeUnsupported, rule));
        }
        Bytes::from_request(request, state).await.map(Self).map_err(|refused| {
            if refused.status() == StatusCode::PAYLOAD_TOO_LARGE {
                let rule = format!(
                    "a file has at most {} MiB",
                    crate::http::request::body_limits::FILE_BYTES >> 20
                );
                ApiError::because(Code::TooLarge, rule)
            } else {
                ApiError::because(Code::BodyMalformed, "the body is incomplete")
            }
        })
    }
}

/// Reads a file in the child process of a parser, which calls [`parse`].
pub(crate) async fn read<T: DeserializeOwned + Send + 'static>(
    parser: Parser,
    options: &(impl Serialize + Sync),
    bytes: Bytes,
) -> ApiResult<T> {
    let turn = tokio::time::timeout(TURN_WITHIN, TURNS.acquire()).await;
    let Ok(Ok(turn)) = turn else {
        let why = "other files are being read";
        return Err(ApiError::because(Code::Shedding, why).retry_after_ms(1_000));
    };
    let options = serde_json::to_vec(options).map_err(|error| failed(&error))?;
    let input = [&options[..], b"\n", &bytes[..]].concat();
    let result = parser.run(input, turn).await.map_err(|error| match error {
        ParseError::TooCostly => ApiError::because(Code::TooLarge, error.to_string()),
        ParseError::Damaged => unreadable(FileError::Damaged),
        ParseError::Unavailable(_) => {
            ApiError::because(Code::Shedding, error.to_string()).retry_after_ms(1_000)
        }
        ParseError::Thread(_) => failed(&error),
    })?;
    let decoding = tokio::task::spawn_blocking(move || {
        let read = serde_json::from_slice::<Result<T, Problem>>(&result);
        read.map_err(|error| failed(&error))?.map_err(ApiError::from)
    });
    decoding.await.map_err(|error| failed(&error))?
}

fn failed(error: &(dyn std::error::Error + 'static)) -> ApiError {
    ApiError::internal("reading a table", error)
}

/// Converts a line of options and the file after it to the result or the refusal, as JSON.
pub(crate) fn parse<O: DeserializeOwned, T: Serialize>(
    input: &[u8],
    read: impl FnOnce(&[u8], O) -> Result<T, FileError>,
) -> io::Result<Vec<u8>> {
    let mut parts = input.splitn(2, |byte| *byte == b'\n');
    let options = serde_json::from_slice(parts.next().unwrap_or_default())?;
    let read = read(parts.next().unwrap_or_default(), options);
    Ok(serde_json::to_vec(&read.map_err(|error| unreadable(error).problem("", "")))?)
}

pub(crate) fn unreadable(error: FileError) -> ApiError {
    let why = error.to_string();
    match error {
        FileError::NoTable { .. } | FileError::Damaged | FileError::Locked => {
            ApiError::because(Code::MediaTypeUnsupported, why)
        }
        FileError::TooLarge { .. } => ApiError::because(Code::TooLarge, why),
        FileError::NoHeadings => ApiError::fields(Code::FieldInvalid, vec![(String::new(), why)]),
        FileError::SheetUnknown { .. } => ApiError::field(Code::ParamInvalid, "sheet", why),
        FileError::CurrencyUnknown => ApiError::field(Code::ParamInvalid, "currency", why),
        FileError::Cancelled => ApiError::because(Code::Shedding, why),
    }
}

pub(crate) fn shown_column(read: menu_files::FileColumn) -> shape::FileColumn {
    let menu_files::FileColumn { column, heading, examples, meaning, language, is_guessed } = read;
    shape::FileColumn { column, heading, examples, meaning, language, guessed: is_guessed }
}
