//! Turns typed settings into stored ones, and keeps their secrets out of answers. It works on JSON,
//! so that all services share each rule.

use crate::http::request::error::{ApiError, ApiResult};
use api::codes::Code;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use cluster_config::entered::{EnteredServices, host_of_url, is_metadata_address};
use domain::setup::SetupPart;
use serde_json::{Value, json};
use std::time::Duration;

/// Fields that decide who receives the secrets beside them.
const RECIPIENT_FIELDS: [&str; 9] = [
    "url",
    "public_key",
    "host",
    "port",
    "security",
    "user",
    "account",
    "endpoint",
    "access_key_id",
];
/// Maximum size of the settings of one service, as JSON.
const SETTINGS_BYTES: usize = 8 << 10;
/// Maximum length of a provider's reason.
const REASON_LETTERS: usize = 1_000;
/// Timeout for resolving a host name.
const RESOLVED_WITHIN: Duration = Duration::from_secs(5);

/// Removes the blanks around texts, and then the empty fields.
pub(super) fn trimmed(value: Value) -> Value {
    let is_blank = |it: char| it.is_whitespace() || matches!(it, '\u{200b}' | '\u{feff}');
    match value {
        Value::String(text) => text.trim_matches(is_blank).into(),
        Value::Array(items) => items.into_iter().map(trimmed).collect(),
        Value::Object(fields) => {
            let empty = [Value::Null, json!(""), json!({}), json!([])];
            let fields = fields.into_iter().map(|(name, it)| (name, trimmed(it)));
            Value::Object(fields.filter(|(_, it)| !empty.contains(it)).collect())
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => value,
    }
}

/// Returns the settings of one service with their secrets, or null.
pub(super) fn settings_of(entered: &EnteredServices, part: SetupPart) -> Value {
    trimmed(json!(entered)[part.name()].take())
}

/// Returns the settings of one service for an answer. `None` if it has none.
pub(super) fn shown_settings(entered: &EnteredServices, part: SetupPart) -> Option<Value> {
    Some(trimmed(entered.without_secrets()[part.name()].take())).filter(Value::is_object)
}

/// Replaces one service by trimmed settings, or removes it for null.
///
/// # Errors
/// If a field belongs to another service, or the settings are too long.
pub(super) fn replaced(
    entered: &EnteredServices,
    part: SetupPart,
    typed: &Value,
) -> ApiResult<EnteredServices> {
    if typed.to_string().len() > SETTINGS_BYTES {
        return Err(ApiError::because(Code::TooLarge, "a value is too long: copy it again"));
    }
    let with = |settings: Value| {
        let mut all = json!(entered);
        all[part.name()] = settings;
        // The request's type has checked all other fields.
        let wrong = |_| ApiError::field(Code::FieldInvalid, "/security", "starttls, tls or none");
        serde_json::from_value::<EnteredServices>(all).map_err(wrong)
    };
    let mut settings = settings_of(&with(typed.clone())?, part);
    if let Some((name, _)) = fields(typed).find(|(name, _)| settings.get(name.as_str()).is_none()) {
        let detail = format!("not a setting of {}", part.name());
        return Err(ApiError::field(Code::FieldUnknown, format!("/{name}"), detail));
    }
    if settings.is_object() {
        keep_secrets(&mut settings, &settings_of(entered, part), "");
    }
    with(settings)
}

fn fields(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flatten()
}

/// Fills in the stored secrets that are absent. `prefix` is empty, or a place's name with a dot.
fn keep_secrets(new: &mut Value, old: &Value, prefix: &str) {
    let is_same_recipient = RECIPIENT_FIELDS.into_iter().all(|name| new[name] == old[name]);
    for (name, stored) in fields(old) {
        let field = format!("{prefix}{name}");
        if new[name].is_object() {
            keep_secrets(&mut new[name], stored, &format!("{field}."));
        } else if is_same_recipient && new[name].is_null() && EnteredServices::is_secret(&field) {
            new[name] = stored.clone();
        }
    }
}

/// Lists the secrets of the settings and of their places. `prefix` is as in [`keep_secrets`].
fn secrets<'a>(settings: &'a Value, prefix: &str) -> Vec<&'a str> {
    let mut all = Vec::new();
    for (name, value) in fields(settings) {
        let field = format!("{prefix}{name}");
        all.extend(value.as_str().filter(|_| EnteredServices::is_secret(&field)));
        all.extend(secrets(value, &format!("{field}.")));
    }
    all
}

/// Lists the texts of the settings and of their places, each with the name of its field.
fn texts(settings: &Value) -> Vec<(&str, &str)> {
    let all = fields(settings).chain(fields(settings).flat_map(|(_, place)| fields(place)));
    all.filter_map(|(name, it)| Some((name.as_str(), it.as_str()?))).collect()
}

/// Shortens a provider's text, and hides the secrets in it, also in the forms of a login.
pub(super) fn redacted(text: &str, settings: &Value) -> String {
    let user = settings["user"].as_str().or(settings["account"].as_str()).unwrap_or_default();
    let mut text = text.to_owned();
    for secret in secrets(settings, "") {
        let logins = [format!("\0{user}\0{secret}"), format!("{user}:{secret}"), secret.to_owned()];
        for login in logins {
            text = text.replace(&STANDARD.encode(login), "***");
        }
        text = text.replace(secret, "***");
    }
    text.chars().take(REASON_LETTERS).collect()
}

/// Refuses host names that lead to a metadata service. The trial reports those that do not exist.
pub(super) async fn check_hosts(settings: &Value) -> Result<(), String> {
    for (name, text) in texts(settings) {
        let host = match name {
            "host" => text,
            "url" | "endpoint" | "ping_url" => host_of_url(text),
            _ => continue,
        };
        let lookup = tokio::net::lookup_host((host.to_owned(), 0));
        let found = tokio::time::timeout(RESOLVED_WITHIN, lookup).await;
        let found = found.map_err(|_| format!("no name server answers for {host}: try again"))?;
        if found.into_iter().flatten().any(|it| is_metadata_address(it.ip())) {
            return Err(format!("{host} leads to a link-local or metadata address: use another"));
        }
    }
    Ok(())
}
