//! `fdctl ban`: bans accounts, restaurants, couriers, devices and cards.

use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::listing::Listing;
use crate::output::{Columns, name, or_dash};
use api::bans::{AppealRequest, Ban, BanRequest, UnbanRequest};
use api::client::{ApiCall, CallError};
use api::wire::{Confirmation, Time};
use domain::moderation::BanSubject;
use domain::time::Timestamp;

pub(crate) const BANS: &str = "/v1/admin/bans";

/// Ban accounts, restaurants, couriers, devices and cards
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// List active bans with their appeals
    List {
        /// Only bans of this kind
        #[arg(long, value_parser = ["account", "restaurant", "courier", "device", "card"])]
        kind: Option<String>,
        #[command(flatten)]
        listing: Listing,
    },
    /// Ban an account, restaurant, courier, device or card. A banned account is logged out and can
    /// change nothing. A banned courier cannot work, but can still log in and order
    #[command(alias = "impose")]
    Add {
        /// Id of an account (acc_..), restaurant (res_..) or courier (cou_..); or of a device
        /// (dmk_..) or card (cmk_..) from `fdctl fraud list --json`
        subject: BanSubject,
        /// Reason for this change, recorded in the audit chain
        #[arg(long)]
        reason: String,
        /// End of the ban, such as 2026-03-01T18:30:00Z; permanent if omitted
        #[arg(long)]
        until: Option<Timestamp>,
        /// Also cancel open orders of the banned customer or restaurant, where this is still
        /// possible
        #[arg(long)]
        cancel_open: bool,
        /// Reason that the banned person reads; --reason stays internal
        #[arg(long)]
        explanation: Option<String>,
        /// Ban a visitor's account in their home city, so that the ban holds in all cities. You
        /// must be an operator there, too
        #[arg(long)]
        everywhere: bool,
    },
    /// Lift a ban before it ends
    #[command(alias = "lift")]
    Remove {
        /// Id of the banned account (acc_..), restaurant (res_..), courier (cou_..), device
        /// (dmk_..) or card (cmk_..), as in `fdctl ban list`
        subject: BanSubject,
        /// Reason for this change, recorded in the audit chain
        #[arg(long)]
        reason: String,
        /// Lift the ban of a visitor's home city instead of the one of this city. You must be an
        /// operator there, too
        #[arg(long)]
        everywhere: bool,
    },
    /// Record an appeal against a ban
    Appeal {
        /// Id of the banned account (acc_..), restaurant (res_..), courier (cou_..), device
        /// (dmk_..) or card (cmk_..), as in `fdctl ban list`
        subject: BanSubject,
        /// Text of the appeal; it replaces an earlier one
        #[arg(long)]
        note: String,
    },
}

/// Runs a command of `fdctl ban`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    match command {
        Command::List { kind, listing } => {
            let query = kind.map(|kind| ("kind", kind));
            return listing.print(&city, global.output(), BANS, query.as_slice(), &COLUMNS).await;
        }
        Command::Add { subject, reason, until, cancel_open, explanation, everywhere } => {
            let request = async |city: &CityClient, subject: BanSubject| {
                let (reason, expires_at) = (reason.clone(), until.map(Time));
                let about = BanRequest::about(subject);
                city.post_for(
                    BANS,
                    &BanRequest {
                        reason,
                        expires_at,
                        cancel_open,
                        explanation: explanation.clone(),
                        everywhere,
                        ..about
                    },
                )
                .await
            };
            let Confirmation { index } = send(global, &city, subject, request).await?;
            let reach = if everywhere { " in all cities" } else { "" };
            eprintln!("{subject} is banned{reach} (log index {index})");
        }
        Command::Remove { subject, reason, everywhere } => {
            let request = async |city: &CityClient, subject: BanSubject| {
                let body = UnbanRequest {
                    reason: reason.clone(),
                    everywhere,
                    ..UnbanRequest::about(subject)
                };
                city.delete(BANS, Some(&body)).await
            };
            send(global, &city, subject, request).await?;
            let reach = match global.chosen_city().filter(|chosen| chosen.all.len() > 1) {
                _ if everywhere => " by their home city; bans by other cities stay",
                Some(_) => " by this city",
                None => "",
            };
            eprintln!("{subject} is no longer banned{reach}");
        }
        Command::Appeal { subject, note } => {
            let body = AppealRequest { subject: subject.to_string(), note };
            let Confirmation { index } = city.send(ApiCall::patch(BANS, &body)).await?;
            eprintln!("appeal recorded (log index {index})");
        }
    }
    Ok(Exit::Yes)
}

/// Sends a request about a ban, for a visitor's account to their home if needed.
async fn send<T>(
    global: &GlobalOptions,
    city: &CityClient,
    subject: BanSubject,
    request: impl AsyncFn(&CityClient, BanSubject) -> Result<T, CallError>,
) -> Result<T, CallError> {
    let BanSubject::Account(id) = subject else { return request(city, subject).await };
    let about = async |city: &CityClient, id| request(city, BanSubject::Account(id)).await;
    crate::everywhere::send(global, city, id, about).await
}

const COLUMNS: Columns<Ban, 5> = Columns {
    names: ["kind", "subject", "until", "reason", "appeal"],
    lines: |ban| vec![line(ban)],
};

fn line(ban: &Ban) -> [String; 5] {
    [
        name(&ban.kind),
        ban.subject.clone(),
        or_dash(ban.expires_at.map(local)),
        match ban.home_city {
            Some(home) => format!("{} (by the home, city {home})", ban.reason),
            None => ban.reason.clone(),
        },
        or_dash(ban.appeal.clone()),
    ]
}
