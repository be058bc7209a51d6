//! `fdctl webhook`: manages webhooks, which send events to other programs.

use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::output::{facts, name, or_dash, table};
use api::client::ApiCall;
use api::webhooks::{
    NewWebhook, ReplayRequest, Webhook, WebhookAttempt, WebhookAttempts, WebhookChange,
    WebhookState, WebhookWithSecret, Webhooks,
};
use domain::ids::{RestaurantId, WebhookId};
use serde_json::json;

const WEBHOOKS: &str = "/v1/webhooks";

/// Manage webhooks, which send events to other programs
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// List the webhooks of the city or a restaurant
    List {
        /// Restaurant id, starting with res_; the webhooks of the city if omitted
        #[arg(long)]
        restaurant: Option<RestaurantId>,
    },
    /// Show a webhook and its delivery status
    Show {
        /// Webhook id, starting with whk_
        id: WebhookId,
    },
    /// Create a webhook and print its secret, which is shown only once
    #[command(alias = "make")]
    Add {
        /// https URL that gets the events, on a public host
        url: String,
        /// Event types, such as order.placed,order.*; all if omitted
        #[arg(long, value_delimiter = ',')]
        types: Vec<String>,
        /// Only events of the restaurant with this id, res_..; those of the whole city if omitted
        #[arg(long)]
        restaurant: Option<RestaurantId>,
        /// Start after this event id, such as 812.0, or after a log index; only new events if
        /// omitted
        #[arg(long, value_name = "EVENT")]
        from: Option<String>,
    },
    /// Change a webhook's URL or event types, or turn it on or off
    Change(ChangeArgs),
    /// Delete a webhook
    #[command(alias = "drop")]
    Remove {
        /// Webhook id, starting with whk_
        id: WebhookId,
    },
    /// Create and print a new secret for a webhook; the old one stays valid for 24 hours
    Rotate {
        /// Webhook id, starting with whk_
        id: WebhookId,
    },
    /// Send events to a webhook again
    Replay {
        /// Webhook id, starting with whk_
        id: WebhookId,
        /// Send all events after this event id, such as 812.0, or after a log index, again
        #[arg(long, value_name = "EVENT", required_unless_present = "event")]
        from: Option<String>,
        /// Send only the event with this id, such as 812.0, again, with one attempt
        #[arg(long, conflicts_with = "from")]
        event: Option<String>,
    },
    /// Send a test request to a webhook now
    Test {
        /// Webhook id, starting with whk_
        id: WebhookId,
    },
    /// List the newest 100 attempts to send events to a webhook
    Attempts {
        /// Webhook id, starting with whk_
        id: WebhookId,
    },
}

/// New values for a webhook; at least one.
#[derive(Debug, clap::Args)]
#[group(required = true, multiple = true)]
pub(crate) struct WebhookValues {
    /// New https URL that gets the events
    #[arg(long)]
    to: Option<String>,
    /// New event types, such as order.placed,order.*
    #[arg(long, value_delimiter = ',')]
    types: Option<Vec<String>>,
    /// Turn the webhook on; events that it has missed are sent first
    #[arg(long, conflicts_with = "off")]
    on: bool,
    /// Turn the webhook off; later events are sent when it is turned on again
    #[arg(long)]
    off: bool,
}

#[derive(Debug, clap::Args)]
pub(crate) struct ChangeArgs {
    /// Webhook id, starting with whk_
    id: WebhookId,
    #[command(flatten)]
    changes: WebhookValues,
}

/// Runs a command of `fdctl webhook`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    let output = global.output();
    let path = |id: WebhookId| format!("{WEBHOOKS}/{id}");
    match command {
        Command::List { restaurant } => {
            let query: Vec<_> =
                restaurant.iter().map(|id| ("restaurant_id", id.to_string())).collect();
            let all: Webhooks = city.get(WEBHOOKS, &query).await?;
            output.value(&all.data, || listed(&all.data))?;
        }
        Command::Show { id } => {
            let webhook: Webhook = city.get(&path(id), &[]).await?;
            output.value(&webhook, || whole(&webhook))?;
        }
        Command::Add { url, types, restaurant, from } => {
            let body = NewWebhook { url, types, restaurant_id: restaurant, after: from };
            let call = ApiCall::post(WEBHOOKS, &body).drawn_key();
            let made: WebhookWithSecret = city.send(call).await?;
            eprintln!("{} gets all events after {}", made.webhook.webhook_id, made.webhook.cursor);
            output.value(&made, || format!("{}\n", made.secret))?;
        }
        Command::Change(ChangeArgs { id, changes }) => {
            let WebhookValues { to, types, on, off } = changes;
            let state = match (on, off) {
                (true, _) => Some(WebhookState::On),
                (false, true) => Some(WebhookState::Off),
                (false, false) => None,
            };
            let seen: Webhook = city.get(&path(id), &[]).await?;
            let body = WebhookChange { url: to, types, state };
            let webhook: Webhook = city.patch_for(&path(id), &body, seen.version).await?;
            eprintln!("{id} is {} (version {})", name(&webhook.state), webhook.version);
        }
        Command::Remove { id } => {
            city.delete::<()>(&path(id), None).await?;
            eprintln!("{id} is deleted");
        }
        Command::Rotate { id } => {
            let (path, body) = (format!("{}/rotate", path(id)), json!({}));
            let rotated: WebhookWithSecret =
                city.send(ApiCall::post(&path, &body).drawn_key()).await?;
            output.value(&rotated, || format!("{}\n", rotated.secret))?;
        }
        Command::Replay { id, from, event } => {
            let body = ReplayRequest { after: from, event };
            city.post(&format!("{}/replay", path(id)), &body).await?;
            eprintln!("the events of {id} will be sent again");
        }
        Command::Test { id } => {
            let sent: WebhookAttempt =
                city.post_for(&format!("{}/test", path(id)), &json!({})).await?;
            output.value(&sent, || attempts(std::slice::from_ref(&sent)))?;
            return Ok(if sent.taken { Exit::Yes } else { Exit::No });
        }
        Command::Attempts { id } => {
            let all: WebhookAttempts = city.get(&format!("{}/attempts", path(id)), &[]).await?;
            output.value(&all.data, || attempts(&all.data))?;
        }
    }
    Ok(Exit::Yes)
}

fn listed(all: &[Webhook]) -> String {
    let rows = all.iter().map(|webhook| {
        [
            webhook.webhook_id.to_string(),
            name(&webhook.state),
            webhook.cursor.to_string(),
            webhook.delivered.to_string(),
            or_dash(webhook.failing.map(|failing| failing.attempts)),
            or_dash(webhook.last_success_at.map(local)),
            webhook.url.clone(),
        ]
    });
    table(["webhook", "is", "done", "taken", "tries", "last taken", "url"], rows)
}

fn whole(webhook: &Webhook) -> String {
    let off = webhook.off.map(|off| format!(" since {} ({})", local(off.at), name(&off.why)));
    let failing = webhook.failing.map(|failing| {
        let (event, tries, next) = (failing.event, failing.attempts, local(failing.next_at));
        format!("{event}, {tries} attempts, the next at {next}")
    });
    let types = match webhook.types.is_empty() {
        true => "all".to_owned(),
        false => webhook.types.join(", "),
    };
    facts(vec![
        ("webhook", webhook.webhook_id.to_string()),
        ("of", webhook.restaurant_id.map_or("the city".to_owned(), |id| id.to_string())),
        ("url", webhook.url.clone()),
        ("events", types),
        ("is", format!("{}{}", name(&webhook.state), off.unwrap_or_default())),
        ("done", webhook.cursor.to_string()),
        ("not taken", or_dash(failing)),
        ("taken", webhook.delivered.to_string()),
        ("failures", webhook.failed.to_string()),
        ("given up", webhook.given_up.to_string()),
        ("gaps", webhook.gaps.to_string()),
        ("last taken", or_dash(webhook.last_success_at.map(local))),
        ("old secret", or_dash(webhook.old_secret_until.map(local))),
        ("version", webhook.version.to_string()),
    ])
}

fn attempts(all: &[WebhookAttempt]) -> String {
    let rows = all.iter().map(|attempt| {
        let answer = attempt.status.map(|status| status.to_string());
        [
            or_dash(attempt.event),
            local(attempt.at),
            format!("{} ms", attempt.took_ms),
            answer.or(attempt.problem.clone()).unwrap_or_default(),
            if attempt.taken { "yes" } else { "no" }.to_owned(),
        ]
    });
    table(["event", "at", "took", "answer", "taken"], rows)
}
