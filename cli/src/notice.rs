//! `fdctl notice`: tests the channels for messages, and lists and retries unsent ones.

use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::listing::Listing;
use crate::output::{Columns, name, or_dash, table};
use crate::word::word;
use api::client::ApiCall;
use api::notices::{Notice, NoticeChannels, NoticeTest, NoticeTestRequest, Outbox};
use api::texts::escape_for_terminal;
use api::wire::Confirmation;
use domain::ids::NoticeId;
use domain::notice::{Channel, NoticeState};
use serde_json::json;

const NOTICES: &str = "/v1/admin/notices";

/// Test the channels for messages to users; list and retry those that were not sent
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// List waiting and failed messages, newest first; sent ones are not kept
    List {
        /// Only messages in this state: waiting or failed; both if omitted
        #[arg(long, value_parser = word::<NoticeState>)]
        state: Option<NoticeState>,
        #[command(flatten)]
        listing: Listing,
    },
    /// Send failed messages again
    Retry {
        /// Ids of the messages, each starting with ntc_
        #[arg(required = true)]
        ids: Vec<NoticeId>,
    },
    /// List the newest messages that a node stored because no SMS, e-mail or push provider is set
    /// up
    Outbox,
    /// List the providers of each channel and their problems; exits with 1 if one fails
    Channels,
    /// Send a test message; exits with 1 and shows the provider's reason if it fails
    Test {
        /// Channel: push, sms, email or voice
        #[arg(value_parser = word::<Channel>)]
        channel: Channel,
        /// Phone number or e-mail address. Omit it for push, which goes to your own devices
        to: Option<String>,
    },
}

/// Runs a command of `fdctl notice`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    match command {
        Command::List { state, listing } => {
            let query: Vec<_> = state.iter().map(|state| ("state", name(state))).collect();
            return listing.print(&city, global.output(), NOTICES, &query, &COLUMNS).await;
        }
        Command::Retry { ids } => {
            for id in ids {
                let path = format!("{NOTICES}/{id}/retry");
                let Confirmation { index } = city.post_for(&path, &json!({})).await?;
                eprintln!("{id} will be sent again (log index {index})");
            }
        }
        Command::Outbox => {
            let outbox: Outbox = city.get(&format!("{NOTICES}/outbox"), &[]).await?;
            global.output().value(&outbox, || outbox_listed(&outbox))?;
        }
        Command::Channels => {
            let all: NoticeChannels = city.get(&format!("{NOTICES}/channels"), &[]).await?;
            global.output().value(&all, || channels_listed(&all))?;
            if all.channels.iter().any(|channel| channel.problem.is_some()) {
                return Ok(Exit::No);
            }
        }
        Command::Test { channel, to } => {
            let wish = NoticeTestRequest { channel, to };
            let path = format!("{NOTICES}/test");
            let test: NoticeTest = city.send(ApiCall::post(&path, &wish).slow()).await?;
            let provider = test.provider.title();
            global.output().value(&test, || match &test.reason {
                None => format!("sent: {provider} has taken the message\n"),
                Some(reason) => format!("failed ({provider}): {}\n", escape_for_terminal(reason)),
            })?;
            return Ok(if test.sent { Exit::Yes } else { Exit::No });
        }
    }
    Ok(Exit::Yes)
}

const COLUMNS: Columns<Notice, 9> = Columns {
    names: ["notice", "state", "kind", "by", "for", "of", "tries", "next", "error"],
    lines: |notice| vec![line(notice)],
};

fn line(notice: &Notice) -> [String; 9] {
    [
        notice.notice_id.to_string(),
        name(&notice.state),
        notice.kind.clone(),
        name(&notice.channel),
        notice.recipient.clone(),
        local(notice.at),
        notice.tries.to_string(),
        or_dash(notice.next_at.map(local)),
        or_dash(notice.error.as_deref()),
    ]
}

fn outbox_listed(outbox: &Outbox) -> String {
    let rows = outbox.messages.iter();
    table(
        ["by", "title", "text"],
        rows.map(|sent| [name(&sent.channel), sent.title.clone(), sent.text.clone()]),
    )
}

fn channels_listed(all: &NoticeChannels) -> String {
    let rows = all.channels.iter().map(|it| {
        let providers: Vec<String> = it.providers.iter().map(name).collect();
        let providers = Some(providers.join(", ")).filter(|names| !names.is_empty());
        [name(&it.channel), or_dash(providers), or_dash(it.problem.as_deref())]
    });
    let twilio = all.twilio.as_ref().map(|it| {
        let countries = it.countries.join(", ");
        format!("\nTwilio: {} of {} today, to {countries}\n", it.sent_today, it.daily_limit)
    });
    table(["channel", "providers", "problem"], rows) + &twilio.unwrap_or_default()
}
