//! `fdctl quality`: shows quality scores of restaurants and couriers, and takes measures such as a
//! warning or a pause.

use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::listing::Listing;
use crate::output::{Columns, name, or_dash, table};
use api::quality::{Action, ActionRequest, Quality};
use api::wire::Time;
use domain::quality::QualitySubject;
use domain::time::Timestamp;

const QUALITY: &str = "/v1/admin/quality";

/// Show quality scores, and warn, limit or pause restaurants and couriers
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// List the quality scores of restaurants or couriers, worst first
    List {
        /// Lists the scores of restaurants or of couriers
        #[arg(long, default_value = "restaurant", value_parser = ["restaurant", "courier"])]
        kind: String,
        #[command(flatten)]
        listing: Listing,
    },
    /// Show the quality score of a restaurant or courier, and what lowered it
    Show {
        /// Id of a restaurant (res_..) or courier (cou_..)
        id: QualitySubject,
    },
    /// Warn, limit, pause or hide a restaurant or courier, or end such a measure
    Action {
        /// Id of a restaurant (res_..) or courier (cou_..)
        id: QualitySubject,
        /// Measure: warn (send a message), limit (fewer orders at a time), pause (no orders), hide
        /// (customers cannot find the restaurant), or clear to end the current measure
        #[arg(value_parser = crate::word::word::<Action>)]
        action: Action,
        /// Reason, shown to the restaurant or courier and kept in the audit chain
        #[arg(long)]
        reason: String,
        /// End of the measure, such as 2026-03-01T18:30:00Z; if omitted, a pause ends after 7 days
        #[arg(long)]
        until: Option<Timestamp>,
    },
}

/// Runs a command of `fdctl quality`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    match command {
        Command::List { kind, listing } => {
            let query = [("kind", kind)];
            return listing.print(&city, global.output(), QUALITY, &query, &COLUMNS).await;
        }
        Command::Show { id } => {
            let one: Quality = city.get(&format!("{QUALITY}/{id}"), &[]).await?;
            global.output().value(&one, || set_out(&one))?;
        }
        Command::Action { id, action, reason, until } => {
            let body = ActionRequest { action, until: until.map(Time), reason };
            let one: Quality = city.post_for(&format!("{QUALITY}/{id}/action"), &body).await?;
            global.output().value(&one, || set_out(&one))?;
        }
    }
    Ok(Exit::Yes)
}

const COLUMNS: Columns<Quality, 5> = Columns {
    names: ["subject", "score", "orders", "lost for", "measure"],
    lines: |one| vec![line(one)],
};

fn line(one: &Quality) -> [String; 5] {
    let lost = one.parts.iter().filter(|part| part.lost > 0);
    let lost: Vec<_> = lost.map(|it| format!("{}=-{}", name(&it.part), it.lost)).collect();
    [one.subject.clone(), or_dash(one.score), one.orders.to_string(), lost.join(" "), measure(one)]
}

fn set_out(one: &Quality) -> String {
    let head = format!(
        "{}: {} of 1000, {} orders in {} days, {}\n",
        one.subject,
        or_dash(one.score),
        one.orders,
        one.window_days,
        measure(one),
    );
    let rows = one.parts.iter().map(|part| {
        [
            name(&part.part),
            part.count.to_string(),
            format!("{:.1} %", part.permille as f64 / 10.0),
            format!("-{} of {}", part.lost, part.at_most),
        ]
    });
    head + &table(["PART", "ORDERS", "SHARE", "POINTS"], rows)
}

fn measure(one: &Quality) -> String {
    let Some(measure) = &one.measure else { return "-".to_owned() };
    let by = if measure.by_score { "by score" } else { "by hand" };
    match measure.until {
        Some(until) => format!("{} {by} until {}", name(&measure.action), local(until)),
        None => format!("{} {by}", name(&measure.action)),
    }
}
