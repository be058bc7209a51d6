//! Calls a heartbeat service, such as Healthchecks or Uptime Kuma, which raises an alarm when the
//! calls stop.

use crate::notices::provider_client;
use crate::notices::reasons::{status_and_reason, unanswered};
use reqwest::Client;
use std::time::Duration;

/// Timeout for one call.
const CALL_WITHIN: Duration = Duration::from_secs(10);

/// Client of a heartbeat service, which is made at the first call.
#[derive(Debug, Default)]
pub struct Heartbeat(Option<Client>);

impl Heartbeat {
    /// Calls the address once.
    ///
    /// # Errors
    /// The reason for operators, without the address.
    pub async fn call(&mut self, url: &str) -> Result<(), String> {
        let client = self.0.take().map_or_else(|| provider_client(CALL_WITHIN), Ok);
        let client = self.0.insert(client.map_err(|error| error.to_string())?);
        let why = match Box::pin(client.get(url).send()).await {
            Ok(answer) if answer.status().is_success() => return Ok(()),
            Ok(answer) => format!("answers {}", Box::pin(status_and_reason(answer)).await),
            Err(error) => format!("cannot be reached: {}", unanswered(error)),
        };
        Err(format!("the heartbeat service {why}. Copy its address again"))
    }
}
