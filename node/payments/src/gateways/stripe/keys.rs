//! Tries the keys that an operator has entered. No request here creates or changes an object.

use super::super::{GatewayResponse, NoAnswer, read_response};
use super::Stripe;
use super::convert::text;
use super::requests::{escaped, quoted};
use reqwest::{Method, RequestBuilder};
use std::error::Error;

/// Requests that tell the permissions of a restricted key. No object has these ids.
const PERMISSIONS: [(Method, &str); 5] = [
    (Method::POST, "/v1/payment_intents/pi_0"),
    (Method::POST, "/v1/refunds/re_0"),
    (Method::POST, "/v1/customers/cus_0"),
    (Method::POST, "/v1/payment_methods/pm_0"),
    (Method::GET, "/v1/disputes?limit=1"),
];

/// Length after its mode from which a key begins with the id of its account.
const LONG_KEY: usize = 90;
/// Length of an account's id without `acct_`.
const ACCOUNT_LETTERS: usize = 16;

impl Stripe {
    /// Checks that the keys fit each other, and that Stripe accepts them.
    ///
    /// # Errors
    /// The reason for the operator, in Stripe's words if it has answered.
    pub async fn try_keys(&self, public_key: Option<&str>) -> Result<(), String> {
        let api = &self.api;
        if public_key.and_then(|it| is_one_account(&api.key, it)) == Some(false) {
            return Err("the two keys belong to different accounts or sandboxes: copy both from \
                 the same page of Stripe"
                .to_owned());
        }
        let listed = api.send(Method::GET, "/v1/payment_intents?limit=1", &[], send).await?;
        if !listed.body.as_ref().is_some_and(|list| list["data"].is_array()) {
            return Err(reason(&listed));
        }
        if api.key.starts_with("rk_") {
            for (method, path) in PERMISSIONS {
                let answer = api.send(method, path, &[], |it| send(it.body(""))).await?;
                if answer.status == 403 {
                    return Err(reason(&answer));
                }
            }
        }
        let Some(public_key) = public_key else { return Ok(()) };
        // With a valid key, Stripe complains only that the card is missing.
        let request = api.http.post(format!("{}/v1/tokens", api.url));
        let request = request.header("content-type", "application/x-www-form-urlencoded");
        let answer = send(request.body(format!("key={}", escaped(public_key)))).await?;
        let said = reason(&answer);
        if answer.status == 401 && said.contains("pk_") { Err(said) } else { Ok(()) }
    }

    /// Asks whether this account has a payment.
    ///
    /// # Errors
    /// If Stripe does not answer, or rejects the key.
    pub async fn has_payment(&self, gateway_ref: &str) -> Result<bool, NoAnswer> {
        Ok(self.intent(gateway_ref).await?.is_some())
    }

    /// Returns true if the keys of two clients show that they belong to one account.
    pub fn shares_account(&self, other: &Self) -> bool {
        self.api.url == other.api.url && is_one_account(&self.api.key, &other.api.key) == Some(true)
    }
}

fn is_live(key: &str) -> bool {
    key.split('_').nth(1) == Some("live")
}

/// Compares the modes and accounts of two keys. `None` if their form does not tell. Stripe promises
/// no form, but its long keys go on with `5` and the id of the account.
fn is_one_account(one: &str, other: &str) -> Option<bool> {
    fn account(key: &str) -> Option<&str> {
        let rest = key.split('_').nth(2).filter(|rest| rest.len() >= LONG_KEY)?;
        rest.strip_prefix('5')?.get(..ACCOUNT_LETTERS)
    }
    Some(one == other || (is_live(one) == is_live(other) && account(one)? == account(other)?))
}

async fn send(request: RequestBuilder) -> Result<GatewayResponse, String> {
    let response = request.send().await.map_err(|error| {
        let mut cause: &dyn Error = &error;
        while let Some(inner) = cause.source() {
            cause = inner;
        }
        format!("Stripe cannot be reached: {cause}")
    })?;
    read_response(response).await.map_err(|error| error.to_string())
}

/// Quotes Stripe's answer, without the parts of a secret key that it may contain.
fn reason(GatewayResponse { status, body, .. }: &GatewayResponse) -> String {
    let Some(message) = body.as_ref().and_then(|body| text(body, "/error/message")) else {
        return format!("the answer ({status}) is not one of Stripe's API: check the address");
    };
    format!("Stripe answers {status}: {}", quoted(message))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_keys_tell_whether_they_belong_to_one_account() {
        let key = |kind: &str, account: &str, rest: &str| {
            format!("{kind}_5{}{}", account.repeat(16), rest.repeat(82))
        };
        let like = |other: &str| is_one_account(&key("sk_test", "a", "x"), other);
        assert_eq!(like(&key("pk_test", "a", "y")), Some(true));
        assert_eq!(like(&key("pk_test", "b", "x")), Some(false));
        assert_eq!(like(&key("pk_live", "a", "x")), Some(false));
        assert_eq!(like("pk_test_5ofAnOlderShortKind00000"), None);
    }
}
