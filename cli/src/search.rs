//! `fdctl search`: explains search results, and shows or rebuilds the search index of a node.

use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::output::{facts, or_dash, table};
use crate::terms::{self, SectionCommand};
use api::search::{SearchExplanation, SearchStats};
use serde_json::json;

const SEARCH: &str = "/v1/admin/search";

/// Explain search results, and show or rebuild a node's search index
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// Explain which words of the menus match a search text, and how the first results are scored
    Explain {
        /// Search text, as a customer types it
        text: String,
        /// Latitude of the customer, in degrees
        #[arg(long, allow_hyphen_values = true)]
        lat: f64,
        /// Longitude of the customer, in degrees
        #[arg(long, allow_hyphen_values = true)]
        lng: f64,
    },
    /// Show how many restaurants a node's search index has, and how many it should have
    Stats,
    /// Rebuild a node's search index; the old one is used until the new one is ready
    Rebuild,
    /// Show or replace the weights by which all nodes rank search results
    #[command(subcommand)]
    Weights(SectionCommand),
}

/// Runs a command of `fdctl search`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    match command {
        Command::Weights(command) => return terms::search_weights(command, global).await,
        Command::Explain { text, lat, lng } => {
            let query = [("q", text), ("lat", lat.to_string()), ("lng", lng.to_string())];
            let why: SearchExplanation =
                CityClient::open(global).await?.get(&format!("{SEARCH}/explain"), &query).await?;
            global.output().value(&why, || set_out(&why))?;
        }
        Command::Stats => {
            let stats: SearchStats = CityClient::open(global).await?.get(SEARCH, &[]).await?;
            global.output().value(&stats, || counted(&stats))?;
        }
        Command::Rebuild => {
            let (city, path) = (CityClient::open(global).await?, format!("{SEARCH}/rebuild"));
            let stats: SearchStats = city.post_for(&path, &json!({})).await?;
            global.output().value(&stats, || counted(&stats))?;
        }
    }
    Ok(Exit::Yes)
}

fn counted(stats: &SearchStats) -> String {
    facts(vec![
        ("restaurants", format!("{} of {}", stats.restaurants, stats.expected)),
        ("dishes", stats.dishes.to_string()),
        ("parts", stats.segments.to_string()),
        ("kept", format!("{} words, {} KiB", stats.kept, stats.kept_bytes / 1_024)),
        ("log index", stats.covers.to_string()),
    ])
}

fn set_out(why: &SearchExplanation) -> String {
    let words = why.words.iter().map(|it| {
        let weight = format!("{:.2}", it.weight);
        let documents = it.documents.to_string();
        let place = format!("{}, {}", it.section, it.field);
        [it.typed.clone(), it.word.clone(), it.way.clone(), place, documents, weight]
    });
    let found = why.found.iter().map(|it| {
        let open = if it.open { "open" } else { "closed" };
        let (score, words) = (format!("{:.3}", it.score), format!("{:.3}", it.words));
        let metres = it.distance_m.to_string();
        [it.name.clone(), or_dash(it.dish_id), open.to_owned(), metres, words, score]
    });
    let words = table(["typed", "taken for", "as", "in", "places", "weight"], words);
    let found = table(["restaurant", "dish", "now", "metres", "words", "score"], found);
    format!("{words}\n{found}")
}
