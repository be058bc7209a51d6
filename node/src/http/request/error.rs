//! Converts errors to answers. Every status and error code is chosen here.
//!
//! A handler returns an [`ApiError`]. The frame (frame.rs) adds the request id and writes the
//! problem document, so that every error answer has a request id.

use api::codes::Code;
use api::problem::{FieldProblem, Problem};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use domain::Rejection;
use node_live::hub::TooManyStreams;
use raft::{MembershipError, ProposeError, ReadError, Refusal};
use serde_json::{Map, Value, json};
use storage::ColdFailure;

/// Delay in milliseconds after which a client may ask for records in cold storage again.
const HISTORY_AGAIN_MS: u64 = 3_000;

/// Reason why a request was rejected.
#[derive(Clone, Debug)]
pub(crate) struct ApiError {
    code: Code,
    detail: Option<String>,
    errors: Vec<FieldProblem>,
    retry_after_ms: Option<u64>,
    extra: Map<String, Value>,
}

/// Result type of handlers.
pub(crate) type ApiResult<T> = Result<T, ApiError>;

impl ApiError {
    /// Creates an error with the standard message of its code.
    pub(crate) fn new(code: Code) -> Self {
        Self { code, detail: None, errors: Vec::new(), retry_after_ms: None, extra: Map::new() }
    }

    /// Returns whether this node has refused a request because it is too busy.
    pub(crate) fn is_shedding(&self) -> bool {
        self.code == Code::Shedding
    }

    /// Creates an error with a custom message instead of the standard message of its code.
    pub(crate) fn because(code: Code, detail: impl Into<String>) -> Self {
        Self { detail: Some(detail.into()), ..Self::new(code) }
    }

    /// Creates an error about one field. `pointer` is a JSON pointer, or the name of a query
    /// parameter.
    pub(crate) fn field(code: Code, pointer: impl Into<String>, detail: impl Into<String>) -> Self {
        let (pointer, detail) = (pointer.into(), detail.into());
        let said = format!("{pointer}: {detail}");
        let errors = vec![FieldProblem { pointer, code: code.as_str().to_owned(), detail }];
        Self { detail: Some(said), errors, ..Self::new(code) }
    }

    /// Creates an error about several fields, each with its pointer. The message describes the
    /// first one.
    pub(crate) fn fields(code: Code, wrong: Vec<(String, String)>) -> Self {
        let more = wrong.len().saturating_sub(1);
        let detail = wrong.first().map(|(_, first)| match more {
            0 => first.clone(),
            _ => format!("{first} (and {more} more)"),
        });
        let field =
            |(pointer, detail)| FieldProblem { pointer, code: code.as_str().to_owned(), detail };
        Self { detail, errors: wrong.into_iter().map(field).collect(), ..Self::new(code) }
    }

    /// Adds an extra JSON field, specific to this error code, to the error response.
    #[must_use]
    pub(crate) fn with(mut self, name: &str, value: Value) -> Self {
        self.extra.insert(name.to_owned(), value);
        self
    }

    /// Sets when the client may retry, in milliseconds.
    #[must_use]
    pub(crate) fn retry_after_ms(mut self, ms: u64) -> Self {
        self.retry_after_ms = Some(ms);
        self
    }

    /// Creates an internal error. The cause is logged and not sent to the client.
    /// A failure of cold storage among the causes is none.
    pub(crate) fn internal(doing: &'static str, error: &(dyn std::error::Error + 'static)) -> Self {
        let mut causes = std::iter::successors(Some(error), |error| error.source());
        match causes.find_map(|cause| cause.downcast_ref()) {
            Some(storage::Error::Cold(ColdFailure::Away(why))) => {
                return Self::because(Code::HistoryAway, why).retry_after_ms(HISTORY_AGAIN_MS);
            }
            Some(storage::Error::Cold(ColdFailure::Damaged(why))) => {
                return Self::because(Code::HistoryDamaged, why);
            }
            Some(_) | None => {}
        }
        tracing::error!(doing, %error, "a request failed with an internal error");
        Self::new(Code::Internal)
    }

    /// Prefixes the JSON pointers of all field errors with a path, for a value nested in the body.
    #[must_use]
    pub(crate) fn under(mut self, place: &str) -> Self {
        for error in &mut self.errors {
            error.pointer.insert_str(0, place);
        }
        self
    }

    /// Removes a prefix from the JSON pointers of the field errors, for a body that was validated
    /// inside a larger value.
    #[must_use]
    pub(crate) fn out_of(mut self, place: &str) -> Self {
        for error in &mut self.errors {
            if let Some(rest) = error.pointer.strip_prefix(place) {
                error.pointer = rest.to_owned();
            }
        }
        self
    }

    /// Replaces the JSON pointer of each field error for which `named` returns a better one.
    #[must_use]
    pub(crate) fn repoint(mut self, named: impl Fn(&str) -> Option<String>) -> Self {
        for error in &mut self.errors {
            if let Some(better) = named(&error.pointer) {
                self.detail = Some(format!("{better}: {}", error.detail));
                error.pointer = better;
            }
        }
        self
    }

    /// Whether the error has this code.
    pub(crate) fn is(&self, code: Code) -> bool {
        self.code == code
    }

    /// Says in one English sentence what is wrong.
    pub(crate) fn text(self) -> String {
        let Problem { title, detail, errors, .. } = self.problem("", "");
        let named = |it: &FieldProblem| format!("{}: {}", it.pointer.trim_matches('/'), it.detail);
        errors.first().map(named).or(detail).unwrap_or(title)
    }

    /// HTTP status of the answer.
    pub(crate) fn status(&self) -> StatusCode {
        StatusCode::from_u16(self.code.status()).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR)
    }

    /// Builds the JSON body of the error response (problem details) for this request.
    pub(crate) fn problem(self, instance: &str, request_id: &str) -> Problem {
        let mut problem = Problem::new(self.code);
        problem.detail = self.detail.or(problem.detail);
        problem.instance = Some(instance.to_owned());
        problem.request_id = Some(request_id.to_owned());
        problem.retry_after_ms = self.retry_after_ms.or(problem.retry_after_ms);
        problem.errors = self.errors;
        problem.extra = self.extra;
        problem
    }
}

impl IntoResponse for ApiError {
    fn into_response(self) -> Response {
        let mut response = self.status().into_response();
        response.extensions_mut().insert(self);
        response
    }
}

/// Passes on the refusal of another city.
impl From<Problem> for ApiError {
    fn from(problem: Problem) -> Self {
        let Problem { code, detail, errors, retry_after_ms, extra, .. } = problem;
        let code = Code::from_text(&code).unwrap_or(Code::Forbidden);
        Self { code, detail, errors, retry_after_ms, extra }
    }
}

impl From<TooManyStreams> for ApiError {
    fn from(error: TooManyStreams) -> Self {
        /// Delay in milliseconds after which the client may try again.
        const AGAIN_MS: u64 = 5_000;
        let code = match error {
            TooManyStreams::OfNode => Code::Shedding,
            TooManyStreams::OfAccount => Code::RateLimited,
        };
        Self::because(code, error.to_string()).retry_after_ms(AGAIN_MS)
    }
}

impl From<Rejection> for ApiError {
    #[expect(clippy::wildcard_enum_match_arm, reason = "most reasons say all by their code")]
    fn from(why: Rejection) -> Self {
        let fail = Self::because(Code::of(&why), why.to_string());
        match why {
            Rejection::FieldInvalid { field, rule } => {
                Self::field(Code::FieldInvalid, api_name(&field), rule)
            }
            Rejection::BasketInvalid { line, problem } => {
                let pointer = format!("/basket/{line}");
                Self::field(Code::BasketInvalid, pointer, problem.to_string())
            }
            Rejection::RestaurantClosed { next_open } => {
                fail.with("next_open", json!(next_open.map(|at| at.to_string())))
            }
            // The city is being founded, so the client may retry soon.
            Rejection::CityUnknown => fail.retry_after_ms(500),
            Rejection::TooOften { until } | Rejection::TooMuch { until } => {
                let ms = until.ms_since(node_process::clock::now()).max(1);
                fail.retry_after_ms(u64::try_from(ms).unwrap_or(1))
            }
            Rejection::RestaurantPaused { until } | Rejection::RoleTooNew { until } => {
                fail.with("until", json!(until.to_string()))
            }
            Rejection::CourierPaused { until } => {
                fail.with("until", json!(until.map(|until| until.to_string())))
            }
            Rejection::OutOfStock { dishes, options } => {
                fail.with("dishes", json!(dishes)).with("options", json!(options))
            }
            Rejection::SlotFull { next } => {
                let next: Vec<_> = next.iter().map(ToString::to_string).collect();
                fail.with("slots", json!(next))
            }
            Rejection::CouponRefused { problem } => fail.with("why", json!(problem)),
            Rejection::CashBarred { debt } => fail.with("debt", json!(debt)),
            Rejection::CashLimit { limit } => fail.with("limit", json!(limit)),
            Rejection::FileDownloaded { at } => {
                fail.with("downloaded_at", json!(at.map(|at| at.to_string())))
            }
            Rejection::Cold { .. } => fail.retry_after_ms(HISTORY_AGAIN_MS),
            Rejection::PayoutMovedOn { problem } => fail.with("why", json!(problem)),
            Rejection::TooEarly { from } => fail.with("from", json!(from.to_string())),
            Rejection::PinWrong { tries_left } => fail.with("tries_left", json!(tries_left)),
            Rejection::ProofMissing { needed } => fail.with("needed", json!(needed)),
            Rejection::WebhooksTooMany { at_most }
            | Rejection::ReplaysTooMany { at_most }
            | Rejection::LimitReached { at_most } => fail.with("at_most", json!(at_most)),
            Rejection::TipTooHigh { at_most, .. } => fail.with("at_most", json!(at_most)),
            Rejection::PaymentTooLow { total } => fail.with("total", json!(total)),
            Rejection::OverCaptured { left } | Rejection::VoucherLimit { left } => {
                fail.with("left", json!(left))
            }
            Rejection::QuoteUsed { order_id } => fail.with("order_id", json!(order_id)),
            Rejection::OrderMovedOn { state } => fail.with("state", json!(state)),
            Rejection::OutOfOrder { state } => fail.with("state", json!(state)),
            Rejection::PaymentMovedOn { status } => fail.with("state", json!(status)),
            Rejection::VersionChanged { version } => fail.with("version", json!(version)),
            Rejection::AboveLevel { needed } => fail.with("level", json!(needed)),
            Rejection::BelowMinimum { minimum } => fail.with("minimum", json!(minimum)),
            _ => fail,
        }
    }
}

/// Converts field names of the domain that differ from those in the API.
fn api_name(field: &str) -> String {
    let field = field.replace("/option_group_ids", "/option_groups");
    let field = field.replace("/dish_ids/", "/dishes/");
    let field = match field.strip_suffix("/dish_id") {
        Some(option) if option.contains("/options/") => format!("{option}/dish"),
        Some(_) | None => field,
    };
    field.replace("/preparation_ms", "/preparation_minutes")
}

impl From<ProposeError> for ApiError {
    fn from(error: ProposeError) -> Self {
        match error {
            ProposeError::NotProposed { why, .. } => match why {
                Refusal::NoLeader
                | Refusal::NoQuorum
                | Refusal::Transferring
                | Refusal::Stopped => {
                    Self::because(Code::NoLeader, why.to_string()).retry_after_ms(500)
                }
                Refusal::Overloaded | Refusal::DiskFull => {
                    Self::because(Code::Shedding, why.to_string()).retry_after_ms(1_000)
                }
                Refusal::TooLarge => Self::because(Code::TooLarge, why.to_string()),
                // An older leader cannot read commands of a newer release.
                Refusal::Upgrading | Refusal::Unreadable => {
                    Self::because(Code::FeatureWaits, Refusal::Upgrading.to_string())
                }
            },
            ProposeError::Unknown { why } => Self::because(
                Code::VerdictUnknown,
                format!("{why}; repeat the request with the same key, at any node"),
            )
            .retry_after_ms(500),
        }
    }
}

impl From<ReadError> for ApiError {
    fn from(error: ReadError) -> Self {
        match error {
            ReadError::NoLeader | ReadError::NoQuorum | ReadError::Stopped => {
                Self::because(Code::NoLeader, error.to_string()).retry_after_ms(500)
            }
            ReadError::Behind { .. } => {
                Self::because(Code::Behind, error.to_string()).retry_after_ms(200)
            }
            ReadError::SnapshotUnderWay => {
                Self::because(Code::Shedding, error.to_string()).retry_after_ms(60_000)
            }
        }
    }
}

impl From<MembershipError> for ApiError {
    fn from(error: MembershipError) -> Self {
        match error {
            MembershipError::NotProposed { leader, why } => {
                Self::from(ProposeError::NotProposed { leader, why })
            }
            MembershipError::Invalid(why) => Self::because(Code::FieldInvalid, why),
            MembershipError::Unknown(why) => Self::because(Code::VerdictUnknown, why),
        }
    }
}

impl From<storage::Error> for ApiError {
    fn from(error: storage::Error) -> Self {
        Self::internal("reading stored data", &error)
    }
}

impl From<node_people::vault::NoRandomness> for ApiError {
    fn from(error: node_people::vault::NoRandomness) -> Self {
        Self::internal("encrypting personal data", &error)
    }
}

impl From<node_people::vault::SealError> for ApiError {
    fn from(error: node_people::vault::SealError) -> Self {
        use node_people::vault::SealError;
        match error {
            SealError::NoRandomness(error) => error.into(),
            SealError::KeyMissing => {
                Self::because(Code::Behind, error.to_string()).retry_after_ms(100)
            }
            SealError::Erased => Self::because(Code::TokenExpired, error.to_string()),
            SealError::Unreadable(error) => error.into(),
        }
    }
}

impl From<node_people::vault::StoreKeyError> for ApiError {
    fn from(error: node_people::vault::StoreKeyError) -> Self {
        use node_people::vault::StoreKeyError;
        match error {
            StoreKeyError::NoMajority { .. } => {
                Self::because(Code::NoLeader, error.to_string()).retry_after_ms(500)
            }
            StoreKeyError::NoRandomness(error) => error.into(),
        }
    }
}

impl From<node_people::passwords::HashingFailed> for ApiError {
    fn from(error: node_people::passwords::HashingFailed) -> Self {
        use node_people::passwords::HashingFailed;
        match error {
            HashingFailed::Busy => {
                Self::because(Code::Shedding, error.to_string()).retry_after_ms(2_000)
            }
            HashingFailed::Failed => Self::internal("hashing a password", &error),
        }
    }
}
