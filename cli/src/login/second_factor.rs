//! Answers a city that asks for the second factor of a login.

use super::given;
use api::accounts::security::SECOND_FACTOR;
use api::client::{ApiCall, CallError, Client};
use api::codes::Code;
use serde::de::DeserializeOwned;
use std::io::IsTerminal;

/// Sends a request that logs in, and repeats it with a code if the account needs one.
pub(super) async fn send_login<T: DeserializeOwned>(
    client: &Client,
    path: &str,
    body: &serde_json::Value,
) -> Result<T, CallError> {
    match client.send(ApiCall::post(path, body)).await {
        Err(CallError::Refused(mut problem))
            if problem.code == Code::SecondFactorNeeded.as_str() =>
        {
            let Some(code) = given("FD_SECOND_FACTOR").or_else(asked_for) else {
                let how = "set FD_SECOND_FACTOR to the code of an authenticator app or a recovery \
                    code, or run `fdctl login` in a terminal";
                problem.detail = Some(how.to_owned());
                return Err(CallError::Refused(problem));
            };
            let code: String = code.chars().filter(char::is_ascii_alphanumeric).collect();
            let client = client.clone().with_header(SECOND_FACTOR, code);
            Ok(client.send(ApiCall::post(path, body)).await?.value)
        }
        done => Ok(done?.value),
    }
}

/// Reads a code from the terminal. That works also if stdin has a password or a command's input.
fn asked_for() -> Option<String> {
    if !std::io::stderr().is_terminal() {
        return None;
    }
    eprint!("Code of your authenticator app, or a recovery code: ");
    console::Term::stderr().read_line().ok().filter(|line| !line.trim().is_empty())
}
