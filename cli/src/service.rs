//! `fdctl service`: settings of Stripe, mail, Twilio, backup, cold storage and the heartbeat.

use crate::connection::{CityClient, GlobalOptions};
use crate::exit::{Exit, WrongLine};
use crate::files;
use crate::output::{facts, name, or_dash};
use anyhow::Context;
use api::client::ApiCall;
use api::setup::services::{ServiceList, ServiceResult, ServiceState};
use cluster_config::entered::EnteredServices;
use domain::setup::SetupPart;
use serde_json::{Value, json};
use std::io::IsTerminal;
use std::path::Path;

const FIELDS: &str = "\
Fields, with * for secrets:
  payments  public_key secret_key* webhook_secret* allow_test_cards url
  mail      host port security (starttls, tls, none) user password* from test_to
  twilio    account token* from voice_from countries daily_limit url test_to
  backup    place.to place.endpoint place.region place.access_key_id place.secret_access_key*,
            the same with vault. for the keys of people, and old_versions_expire
  cold      the same with place., and with copy. for a second place
  heartbeat ping_url*

Example:
  fdctl service set mail host=smtp.example.net user=fd password=@- from=fd@example.net";

/// Enter Stripe, mail, Twilio, backup, cold storage and a heartbeat service, without a restart
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// List the entered services without their secrets, and the nodes that do not use them
    List,
    /// Change the named fields and keep the others; stored only if the provider accepts them
    #[command(after_help = FIELDS, visible_alias = "add")]
    Set(ServiceArgs),
    /// Try the entered settings, with changes of the named fields, and store nothing
    #[command(after_help = FIELDS)]
    Try(ServiceArgs),
    /// Remove the entered settings; nothing is deleted at the provider
    Remove {
        /// Name of the service
        #[arg(value_parser = SetupPart::SERVICES.map(SetupPart::name))]
        service: String,
    },
}

/// The arguments of `set` and `try`.
#[derive(Debug, clap::Args)]
pub(crate) struct ServiceArgs {
    /// Name of the service
    #[arg(value_parser = SetupPart::SERVICES.map(SetupPart::name))]
    service: String,
    /// New values; an empty one removes the field. A secret is FIELD=@FILE, or FIELD=@- to type it
    /// or to read a line of stdin
    #[arg(value_name = "FIELD=VALUE")]
    fields: Vec<String>,
}

/// Runs a command of `fdctl service`.
///
/// # Errors
/// If a secret cannot be read, the settings are refused, or no node answers.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    let list: ServiceList = city.get("/v1/admin/services", &[]).await?;
    let (service, fields, verdict) = match &command {
        Command::List => {
            global.output().value(&list, || shown(&list))?;
            return Ok(Exit::Yes);
        }
        Command::Set(args) => (&args.service, &args.fields[..], "works, and is stored"),
        Command::Try(args) => (&args.service, &args.fields[..], "works"),
        Command::Remove { service } => (service, &[][..], "removed"),
    };
    let state = list.services.iter().find(|it| it.service == *service);
    let state = state.context("the city does not know this service")?;
    let mut body = state.settings.clone().unwrap_or_else(|| json!({}));
    fields.iter().try_for_each(|field| set(&mut body, field))?;
    let path = format!("/v1/admin/services/{service}");
    let trial = format!("{path}/try");
    let call = match &command {
        Command::Set(_) => ApiCall::put(&path, &body).if_version(state.version),
        Command::Remove { .. } => ApiCall::delete(&path, None).if_version(state.version),
        Command::List | Command::Try(_) => ApiCall::post(&trial, &body),
    };
    let result: ServiceResult = city.send(call.slow()).await?;
    let mut rows = vec![(service.as_str(), verdict.to_owned())];
    rows.extend(result.warnings.iter().cloned().chain(files_of(state)).map(|it| ("warning", it)));
    global.output().value(&result, || facts(rows))?;
    Ok(Exit::Yes)
}

/// Writes one `FIELD=VALUE` into the settings. Errors do not repeat the value.
fn set(settings: &mut Value, field: &str) -> anyhow::Result<()> {
    let wrong = || WrongLine("write each setting as FIELD=VALUE: --help lists them".to_owned());
    let (path, text) = field.split_once('=').ok_or_else(wrong)?;
    let (object, key) = match path.split_once('.') {
        Some((place @ ("place" | "vault" | "copy"), key)) => (&mut settings[place], key),
        _ => (settings, path),
    };
    object[key] = match key {
        _ if text.is_empty() => Value::Null,
        _ if EnteredServices::is_secret(path) => secret(path, text)?.into(),
        "place" | "vault" | "copy" => return Err(wrong().into()),
        "countries" => text.split(',').collect(),
        "port" | "daily_limit" | "allow_test_cards" | "old_versions_expire" => {
            text.parse().unwrap_or_else(|_| json!(text))
        }
        _ => text.into(),
    };
    Ok(())
}

fn secret(field: &str, source: &str) -> anyhow::Result<String> {
    let advice = format!("write {field}=@FILE, or {field}=@- to type it");
    let text = match source.strip_prefix('@') {
        None => return Err(WrongLine(format!("others can read arguments: {advice}")).into()),
        Some("-") if std::io::stdin().is_terminal() => {
            eprint!("{field}: ");
            Some(console::Term::stderr().read_secure_line()?)
        }
        Some("-") => std::io::stdin().lines().next().transpose()?,
        // The name may be a password that begins with @.
        Some(file) => files::text(Path::new(file)).ok(),
    };
    let text = text.filter(|it| !it.trim().is_empty());
    text.with_context(|| format!("{field} is empty or cannot be read: {advice}"))
}

fn files_of(state: &ServiceState) -> impl Iterator<Item = String> {
    state.exceptions.iter().filter(|it| !it.file_keys.is_empty()).map(|it| {
        format!("the file of node {} wins, since it sets {}", it.node, it.file_keys.join(", "))
    })
}

fn lines(path: &str, value: &Value) -> Vec<String> {
    match value.as_object() {
        Some(all) => all.iter().flat_map(|(key, it)| lines(&format!("{path}.{key}"), it)).collect(),
        None => vec![format!("{}={}", path.trim_start_matches('.'), name(value))],
    }
}

fn shown(list: &ServiceList) -> String {
    let mut rows = Vec::new();
    for state in &list.services {
        let verb = if state.settings.is_some() { "entered" } else { "removed" };
        let by = or_dash(state.changed_by.as_ref());
        let change = state.changed_at.as_ref().map(|at| format!("{verb} by {by}, {}", name(at)));
        rows.push((state.service.as_str(), change.unwrap_or_else(|| "not entered".to_owned())));
        let problems = state.exceptions.iter().filter_map(|it| {
            Some(format!("node {} cannot use this: {}", it.node, it.problem.as_ref()?))
        });
        let settings = state.settings.iter().flat_map(|it| lines("", it));
        rows.extend(settings.chain(files_of(state)).chain(problems).map(|it| ("", it)));
    }
    rows.extend(list.silent_nodes.iter().map(|id| ("no answer", format!("node {id}"))));
    facts(rows)
}
