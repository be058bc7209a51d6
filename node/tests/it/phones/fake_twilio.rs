//! A stand-in for Twilio's API. Like Twilio, it sends a message for each request.

use crate::city::{CitySetup, until};
use axum::extract::{Path, RawQuery, State};
use axum::http::{HeaderMap, StatusCode};
use axum::routing::get;
use axum::{Json, Router};
use parking_lot::Mutex;
use serde_json::{Value, json};
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::time::Duration;

pub(crate) const ACCOUNT: &str = "AC0123456789abcdef0123456789abcdef";
pub(crate) const TOKEN: &str = "the-auth-token";
pub(crate) const SENDER: &str = "+34911000099";

/// Reaction to one request that creates a message.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Reaction {
    /// Takes the message, and answers after this time.
    Takes(Duration),
    /// Takes the message, and answers with 500.
    TakesAndFails,
    /// Answers with this status and error code, and does not take the message.
    Refuses(u16, u32),
}

/// A request to create a message or call.
#[derive(Clone, Debug)]
pub(crate) struct TwilioRequest {
    pub(crate) path: String,
    pub(crate) headers: HeaderMap,
    pub(crate) form: BTreeMap<String, String>,
    pub(crate) is_taken: bool,
    created: String,
}

#[derive(Clone, Default)]
pub(crate) struct FakeTwilio {
    pub(crate) url: String,
    requests: Arc<Mutex<Vec<TwilioRequest>>>,
    reactions: Arc<Mutex<VecDeque<Reaction>>>,
    /// Error code with which all messages fail after they were taken.
    pub(crate) undelivered: Arc<Mutex<Option<u32>>>,
}

impl FakeTwilio {
    pub(crate) async fn start() -> Self {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let twilio =
            Self { url: format!("http://{}", listener.local_addr().unwrap()), ..Self::default() };
        let router = Router::new()
            .route("/2010-04-01/Accounts/{account}/{list}", get(list).post(create))
            .route("/2010-04-01/Accounts/{account}/{list}/{item}", get(fetch))
            .with_state(twilio.clone());
        tokio::spawn(async move { axum::serve(listener, router).await.unwrap() });
        twilio
    }

    /// Settings of a city that uses this stand-in. `more` is added to `[notices.twilio]`.
    pub(crate) fn setup(&self, more: &str) -> CitySetup {
        let tables = format!(
            "[notices]\nadapter = \"http\"\n[notices.twilio]\naccount = \"{ACCOUNT}\"\n\
             token_file = \"twilio\"\nfrom = \"{SENDER}\"\nurl = \"{}\"\n{more}\n",
            self.url
        );
        CitySetup { tables, files: vec![("twilio", format!("{TOKEN}\n"))], ..CitySetup::default() }
    }

    /// Sets the reactions to the next requests. Later ones are taken at once.
    pub(crate) fn reacts(&self, reactions: impl IntoIterator<Item = Reaction>) {
        *self.reactions.lock() = reactions.into_iter().collect();
    }

    pub(crate) fn requests(&self) -> Vec<TwilioRequest> {
        self.requests.lock().clone()
    }

    /// Waits for the request with this number, counted from 1.
    pub(crate) async fn request(&self, number: usize) -> TwilioRequest {
        until("Twilio gets a request", async || self.requests().get(number - 1).cloned()).await
    }

    fn resource(&self, request: &TwilioRequest) -> Value {
        let code = *self.undelivered.lock();
        json!({"sid": "SM1", "to": request.form["To"], "body": request.form.get("Body"),
            "date_created": request.created, "date_sent": null, "error_code": code,
            "status": if code.is_some() { "undelivered" } else { "queued" }})
    }
}

async fn create(
    State(twilio): State<FakeTwilio>,
    uri: axum::http::Uri,
    headers: HeaderMap,
    body: String,
) -> (StatusCode, Json<Value>) {
    let reaction = twilio.reactions.lock().pop_front().unwrap_or(Reaction::Takes(Duration::ZERO));
    let form = form_urlencoded::parse(body.as_bytes()).into_owned().collect();
    let now = jiff::Timestamp::now().strftime("%a, %d %b %Y %H:%M:%S +0000").to_string();
    let is_taken = !matches!(reaction, Reaction::Refuses(..));
    let request = TwilioRequest { path: uri.to_string(), headers, form, is_taken, created: now };
    twilio.requests.lock().push(request.clone());
    let (status, code) = match reaction {
        Reaction::Takes(after) => {
            // tidy: allow(sleep) the slow answer is what is tested
            tokio::time::sleep(after).await;
            return (StatusCode::CREATED, Json(twilio.resource(&request)));
        }
        Reaction::TakesAndFails => (500, 20_500),
        Reaction::Refuses(status, code) => (status, code),
    };
    let message = format!("No message to {} today", request.form["To"]);
    let error = json!({"code": code, "message": message, "status": status});
    (StatusCode::from_u16(status).unwrap(), Json(error))
}

async fn list(
    State(twilio): State<FakeTwilio>,
    Path((account, list)): Path<(String, String)>,
    RawQuery(query): RawQuery,
) -> Result<Json<Value>, (StatusCode, Json<Value>)> {
    if account != ACCOUNT {
        let error = json!({"code": 20_003, "message": "Authenticate", "status": 401});
        return Err((StatusCode::UNAUTHORIZED, Json(error)));
    }
    let query = query.unwrap_or_default();
    let query: BTreeMap<_, _> = form_urlencoded::parse(query.as_bytes()).collect();
    if let Some(number) = query.get("PhoneNumber") {
        let own = (number == SENDER).then(|| json!({"phone_number": SENDER}));
        return Ok(Json(json!({"incoming_phone_numbers": Vec::from_iter(own)})));
    }
    let is_listed = |it: &&TwilioRequest| {
        it.is_taken
            && it.path.ends_with(&list)
            && query.get("To").is_none_or(|to| it.form["To"] == *to)
    };
    let requests = twilio.requests();
    let rows: Vec<_> =
        requests.iter().rev().filter(is_listed).map(|it| twilio.resource(it)).collect();
    let name = list.trim_end_matches(".json").to_lowercase();
    Ok(Json(json!({name: rows, "next_page_uri": null})))
}

async fn fetch(State(twilio): State<FakeTwilio>) -> Json<Value> {
    Json(twilio.resource(twilio.requests().last().unwrap()))
}
