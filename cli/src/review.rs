//! `fdctl review`: lists reported reviews, and hides or keeps them.

use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::listing::Listing;
use crate::output::{Columns, name, or_dash};
use api::client::ApiCall;
use api::ratings::{ModerateReviewRequest, ModeratedReview};
use domain::ids::{RatingId, RestaurantId};

const REVIEWS: &str = "/v1/admin/reviews";

/// List reported reviews, and hide or keep them
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// List the reported reviews that wait for a decision, newest first
    List {
        /// List the reviews with a hidden text or reply instead
        #[arg(long, conflicts_with = "restaurant")]
        hidden: bool,
        /// List all reviews of this restaurant instead; its id starts with res_
        #[arg(long)]
        restaurant: Option<RestaurantId>,
        #[command(flatten)]
        listing: Listing,
    },
    /// Hide a review from the public; from feature level 4 on, its stars do not count
    Hide(ReviewDecision),
    /// Keep a reported review public, or show a hidden one again
    Keep(ReviewDecision),
}

/// The arguments of `review hide` and `review keep`.
#[derive(Debug, clap::Args)]
pub(crate) struct ReviewDecision {
    /// Rating id, starting with rat_
    id: RatingId,
    /// Decide about the restaurant's reply instead of the customer's text
    #[arg(long)]
    reply: bool,
    /// Reason, kept in the audit chain
    #[arg(long)]
    reason: String,
    /// Reason that the author of a hidden text reads; --reason stays internal
    #[arg(long)]
    explanation: Option<String>,
}

/// Runs a command of `fdctl review`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    let (ReviewDecision { id, reply, reason, explanation }, hides) = match command {
        Command::List { hidden, restaurant, listing } => {
            let mut query = vec![("hidden", hidden.to_string())];
            query.extend(restaurant.map(|id| ("restaurant_id", id.to_string())));
            return listing.print(&city, global.output(), REVIEWS, &query, &COLUMNS).await;
        }
        Command::Hide(decision) => (decision, true),
        Command::Keep(decision) => (decision, false),
    };
    let (text_hidden, reply_hidden) = ((!reply).then_some(hides), reply.then_some(hides));
    let body = ModerateReviewRequest { text_hidden, reply_hidden, reason, explanation };
    let path = format!("{REVIEWS}/{id}/moderate");
    let review: ModeratedReview = city.send(ApiCall::post(&path, &body)).await?;
    global.output().value(&review, || COLUMNS.table(std::slice::from_ref(&review)))?;
    Ok(Exit::Yes)
}

const COLUMNS: Columns<ModeratedReview, 7> = Columns {
    names: ["rating", "restaurant", "rated", "stars", "reported for", "text", "reply"],
    lines: |review| vec![line(review)],
};

fn line(found: &ModeratedReview) -> [String; 7] {
    let marked = |text: Option<&String>, hidden: bool| {
        format!("{}{}", if hidden { "(hidden) " } else { "" }, or_dash(text))
    };
    [
        found.review.rating_id.to_string(),
        found.restaurant_name.clone(),
        local(found.review.rated_at),
        found.review.stars.to_string(),
        or_dash(found.report.as_ref().map(|report| name(&report.reason))),
        marked(found.review.text.as_ref(), found.text_hidden),
        marked(found.review.reply.as_ref(), found.reply_hidden),
    ]
}
