//! `fdctl notice`: lists and retries messages that are waiting or could not be sent.

use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::listing::Listing;
use crate::output::{Columns, name, or_dash, table};
use crate::word::word;
use api::notices::{Notice, Outbox};
use api::wire::Confirmation;
use domain::ids::NoticeId;
use domain::notice::NoticeState;
use serde_json::json;

const NOTICES: &str = "/v1/admin/notices";

/// List and retry messages to users that were not sent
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
