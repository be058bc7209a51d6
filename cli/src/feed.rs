//! `fdctl feed`: prints the events of the city in order.

use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::listing::RowLimit;
use crate::output::Output;
use api::events::{Event, EventPage};
use domain::Cursor;
use domain::ids::RestaurantId;

const EVENTS: &str = "/v1/events";
/// Events per request.
const PAGE: usize = 1_000;
/// Seconds that a request waits for new events. Less than the client's timeout.
const WAIT_S: u64 = 3;

/// List and follow the city's events, such as placed orders
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// List past events, such as placed orders, oldest first
    Show {
        #[command(flatten)]
        which: EventFilter,
        /// Maximum number of events; all if omitted
        #[arg(long)]
        limit: Option<usize>,
    },
    /// Print new events, such as placed orders, until you press Ctrl-C
    Tail {
        #[command(flatten)]
        which: EventFilter,
    },
}

/// Selects events.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct EventFilter {
    /// Start after the event with this id, such as 812.0, or after a log index, such as 812
    #[arg(long, value_name = "CURSOR")]
    from: Option<Cursor>,
    /// Only events of these types, such as order.placed,order.*
    #[arg(long, value_name = "TYPES")]
    types: Option<String>,
    /// Only events of the restaurant with this id, res_..; required for its staff
    #[arg(long, value_name = "RES")]
    restaurant: Option<RestaurantId>,
}

/// Runs a command of `fdctl feed`.
///
/// # Errors
/// If the request is rejected, for example because the feed no longer has the position, or no node
/// answers.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    let output = global.output();
    match command {
        Command::Show { which, limit } => {
            show(&city, output, &which, which.place(global), limit).await
        }
        Command::Tail { which } => {
            let mut place = match which.place(global) {
                Some(place) => place,
                None => which.now(&city).await?,
            };
            loop {
                let page = which.page(&city, Some(place), PAGE, WAIT_S).await?;
                if !print(output, &page.events)? {
                    return Ok(Exit::Yes);
                }
                place = page.next.parse()?;
            }
        }
    }
}

/// Prints events up to the one that was newest when the command started. Otherwise it would never
/// end in a busy city.
async fn show(
    city: &CityClient,
    output: Output,
    which: &EventFilter,
    mut place: Option<Cursor>,
    limit: Option<usize>,
) -> anyhow::Result<Exit> {
    let (mut left, mut end) = (RowLimit::of(limit), None);
    while let Some(most) = left.page(PAGE) {
        let page = which.page(city, place, most, 0).await?;
        let next: Cursor = page.next.parse()?;
        let end = *end.get_or_insert(page.head);
        left.take(page.events.len());
        let is_all = next.index > end || (next.index == end && page.events.len() < most);
        if !print(output, &page.events)? || is_all {
            return Ok(Exit::Yes);
        }
        place = Some(next);
    }
    if let (Some(place), Some(end)) = (place, end)
        && place.index < end
    {
        left.tell_of_more();
        eprintln!("continue with --from {place}");
    }
    Ok(Exit::Yes)
}

impl EventFilter {
    fn place(&self, global: &GlobalOptions) -> Option<Cursor> {
        self.from.or_else(|| global.after().map(Cursor::after_entry))
    }

    /// Cursor after the newest event of the node that answers.
    async fn now(&self, city: &CityClient) -> anyhow::Result<Cursor> {
        // No event can follow the last possible position. The answer contains the current end.
        let last = Cursor::after_entry(u64::MAX);
        Ok(Cursor::after_entry(self.page(city, Some(last), 1, 0).await?.head))
    }

    async fn page(
        &self,
        city: &CityClient,
        after: Option<Cursor>,
        limit: usize,
        wait_s: u64,
    ) -> anyhow::Result<EventPage> {
        let mut query = vec![("limit", limit.to_string()), ("wait_s", wait_s.to_string())];
        query.extend(after.map(|after| ("after", after.to_string())));
        query.extend(self.types.clone().map(|types| ("types", types)));
        query.extend(self.restaurant.map(|id| ("restaurant_id", id.to_string())));
        Ok(city.get(EVENTS, &query).await?)
    }
}

/// Prints one line per event, since the stream has no end. `false` if stdout is closed.
fn print(output: Output, events: &[Event]) -> anyhow::Result<bool> {
    output.lines(events, |event| {
        let subject = event.subject.as_deref().unwrap_or("-");
        let Event { id, at, kind, .. } = event;
        format!("{id:<12} {}  {kind:<28} {subject}", local(*at))
    })
}
