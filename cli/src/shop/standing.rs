//! Sets up, lists, changes and ends a shop's standing deliveries.

use super::minor;
use super::requests::RecipientOptions;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::output::{name, or_dash, table};
use crate::word::word;
use anyhow::Context;
use api::client::ApiCall;
use api::orders::Address;
use api::shops::standing::{
    BookedChange, DayOfWeek, FailureDecision, StandingDelivery, StandingEnded, StandingRule,
};
use api::wire::{Page, Point};
use domain::calendar::LocalDate;
use domain::ids::{RestaurantId, StandingId};
use domain::shop::DoorProof;
use serde_json::json;

#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// List a shop's standing deliveries, with their next dates and their failures
    List {
        /// Id of the shop, res_..
        shop: RestaurantId,
    },
    /// Set up a standing delivery
    #[command(mut_args(|it| {
        let needed = ["address", "recipient", "phone", "days", "between"];
        let is_needed = it.is_required_set() || needed.contains(&it.get_id().as_str());
        it.required(is_needed)
    }))]
    Add {
        /// Id of the shop, res_..
        shop: RestaurantId,
        #[command(flatten)]
        options: Box<RuleOptions>,
    },
    /// Change a standing delivery, and the deliveries that it has booked
    Change {
        #[command(flatten)]
        rule: NamedRule,
        #[command(flatten)]
        options: Box<RuleOptions>,
        /// Leave the booked deliveries as they are
        #[arg(long)]
        keep_booked: bool,
    },
    /// Delete a standing delivery, erase its recipient, and cancel what it has booked
    End {
        #[command(flatten)]
        rule: NamedRule,
        /// Leave the booked deliveries as they are
        #[arg(long)]
        keep_booked: bool,
    },
    /// Try a date again that has failed
    Retry {
        #[command(flatten)]
        rule: NamedRule,
        /// The date, such as 2027-01-09
        date: LocalDate,
        /// Give the date up instead
        #[arg(long)]
        give_up: bool,
    },
}

#[derive(Debug, clap::Args)]
pub(crate) struct NamedRule {
    /// Id of the shop, res_..
    shop: RestaurantId,
    /// Id of the standing delivery, std_..
    id: StandingId,
}

#[derive(Debug, clap::Args)]
pub(crate) struct RuleOptions {
    /// Street, number and floor
    #[arg(long, requires_all = ["lat", "lng"])]
    address: Option<String>,
    /// Latitude of the door
    #[arg(long, requires = "address", allow_negative_numbers = true)]
    lat: Option<f64>,
    /// Longitude of the door
    #[arg(long, requires = "address", allow_negative_numbers = true)]
    lng: Option<f64>,
    #[command(flatten)]
    details: RecipientOptions,
    /// Days of the week, such as monday,thursday
    #[arg(long, value_delimiter = ',', value_parser = word::<DayOfWeek>)]
    days: Vec<DayOfWeek>,
    /// Local period of the arrival, such as 07:00-08:00
    #[arg(long)]
    between: Option<String>,
    /// Local time at which the goods are ready, such as 06:45
    #[arg(long)]
    ready_at: Option<String>,
    /// First day, such as 2027-03-01
    #[arg(long)]
    first_day: Option<LocalDate>,
    /// Last day
    #[arg(long)]
    last_day: Option<LocalDate>,
    /// Days without a delivery, separated by commas
    #[arg(long, value_delimiter = ',')]
    skip: Vec<LocalDate>,
    /// Skipped days that get their delivery again
    #[arg(long, value_delimiter = ',')]
    unskip: Vec<LocalDate>,
    /// Text for the invoice
    #[arg(long)]
    reference: Option<String>,
    /// Size in portions
    #[arg(long)]
    size: Option<u32>,
    /// Proof at the door: pin, photo or signature
    #[arg(long, value_parser = word::<DoorProof>)]
    proof: Option<DoorProof>,
}

impl RuleOptions {
    /// Makes a rule from the options, and from an old rule where they are silent.
    async fn over(
        self,
        old: Option<StandingRule>,
        city: &CityClient,
    ) -> anyhow::Result<StandingRule> {
        let point = self.lat.zip(self.lng).map(|(lat, lng)| Point { lat, lng });
        let address =
            self.address.zip(point).map(|(lines, point)| Address { point, lines, door_note: None });
        let RecipientOptions { recipient, phone, note, cash, tip } = self.details;
        let given = json!({
            "address": address, "recipient": recipient, "phone": phone, "note": note,
            "days": Some(self.days).filter(|it| !it.is_empty()), "arrive_between": self.between,
            "ready_at": self.ready_at, "first_day": self.first_day, "last_day": self.last_day,
            "reference": self.reference, "size": self.size, "proof": self.proof,
            "cash_to_collect": minor(city, cash).await?, "tip": minor(city, tip).await?,
        });
        let mut merged = json!(old);
        for (name, value) in given.as_object().into_iter().flatten().filter(|it| !it.1.is_null()) {
            merged[name] = value.clone();
        }
        let mut rule: StandingRule = serde_json::from_value(merged)?;
        rule.skipped.extend(self.skip);
        rule.skipped.retain(|day| !self.unskip.contains(day));
        Ok(rule)
    }
}

pub(super) async fn run(
    command: Command,
    city: &CityClient,
    global: &GlobalOptions,
) -> anyhow::Result<Exit> {
    let all = |shop| format!("/v1/restaurant/{shop}/standing-deliveries");
    let one = |it: &NamedRule| format!("{}/{}", all(it.shop), it.id);
    let booked = |keeps| [("booked", if keeps { "keep" } else { "update" }.to_owned())];
    let changed: StandingDelivery = match command {
        Command::List { shop } => {
            let page: Page<StandingDelivery> = city.get(&all(shop), &[]).await?;
            global.output().value(&page.data, || listed(&page.data))?;
            return Ok(Exit::Yes);
        }
        Command::Add { shop, options } => {
            city.post_for(&all(shop), &options.over(None, city).await?).await?
        }
        Command::Change { rule, options, keep_booked } => {
            let page: Page<StandingDelivery> = city.get(&all(rule.shop), &[]).await?;
            let old = page.data.into_iter().find(|it| it.standing_id == rule.id);
            let old = old.context("the shop has no such standing delivery: list them")?;
            let (body, query) = (options.over(Some(old.rule), city).await?, booked(keep_booked));
            city.send(ApiCall::put(&one(&rule), &body).query(&query).if_version(old.version))
                .await?
        }
        Command::End { rule, keep_booked } => {
            let (path, query) = (one(&rule), booked(keep_booked));
            let call = ApiCall::<()>::delete(&path, None).query(&query);
            let ended: StandingEnded = city.send(call).await?;
            global.output().value(&ended, || format!("Deleted.{}", effects(&ended.booked)))?;
            return Ok(Exit::Yes);
        }
        Command::Retry { rule, date, give_up } => {
            let path = format!("{}/failures", one(&rule));
            city.post_for(&path, &FailureDecision { date, retry: !give_up }).await?
        }
    };
    let shown = || listed(std::slice::from_ref(&changed)) + &effects(&changed.booked);
    global.output().value(&changed, shown)?;
    Ok(Exit::Yes)
}

fn effects(all: &[BookedChange]) -> String {
    let one = |it: &BookedChange| {
        let why = it.why.as_ref().map(|why| format!(": {why}")).unwrap_or_default();
        format!("\nThe delivery of {} ({}) is {}{why}.", it.date, it.order_id, name(&it.outcome))
    };
    all.iter().map(one).collect()
}

fn listed(all: &[StandingDelivery]) -> String {
    let rows = all.iter().map(|StandingDelivery { standing_id, rule, dates, .. }| {
        let days = rule.days.iter().map(|day| name(day)[..3].to_owned());
        let (failed, others): (Vec<_>, Vec<_>) = dates.iter().partition(|it| it.failure.is_some());
        let next = others.iter().take(2).map(|it| {
            format!("{} {}", it.date, it.state.map_or("planned".to_owned(), |it| name(&it)))
        });
        let failed = failed.iter().map(|it| format!("{} {}", it.date, name(&it.failure)));
        [
            standing_id.to_string(),
            or_dash(rule.recipient.as_ref().or(rule.reference.as_ref())),
            format!("{} {}", Vec::from_iter(days).join(","), rule.arrive_between),
            Vec::from_iter(next).join(", "),
            or_dash(failed.reduce(|all, next| format!("{all}, {next}"))),
        ]
    });
    table(["ID", "RECIPIENT", "WHEN", "NEXT", "FAILED"], rows)
}
