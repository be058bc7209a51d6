//! `fdctl decision`: lists the appeals, proposals and reports that wait, and answers them.

use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::listing::Listing;
use crate::output::{Columns, name, or_dash};
use api::client::ApiCall;
use api::decisions::{DecisionTask, SettleDecisionRequest};
use domain::decision::DecisionState;
use domain::ids::DecisionId;

const DECISIONS: &str = "/v1/admin/decisions";

/// List and answer appeals, proposals and reports
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// List those that wait for an answer, the earliest deadline first
    List {
        /// List all decisions instead, newest first
        #[arg(long, conflicts_with = "about")]
        history: bool,
        /// List all decisions about this account, courier or restaurant instead
        #[arg(long, value_name = "ID")]
        about: Option<String>,
        #[command(flatten)]
        listing: Listing,
    },
    /// Confirm a proposal, or hide reported content; it takes effect at once
    Confirm {
        #[command(flatten)]
        answer: DecisionAnswer,
        /// For a report: the reason that the author of the hidden content reads
        #[arg(long)]
        explanation: Option<String>,
    },
    /// Dismiss a proposal or a report
    Dismiss(DecisionAnswer),
    /// Reject an appeal, so that the decision stays; needs --answer
    Uphold(DecisionAnswer),
    /// Reverse a decision: the restriction ends, and pay and score are given back
    Reverse(DecisionAnswer),
}

/// The arguments of each answer.
#[derive(Debug, clap::Args)]
pub(crate) struct DecisionAnswer {
    /// Decision id, starting with dec_
    id: DecisionId,
    /// Text that the person concerned, or the reporter, reads
    #[arg(long)]
    answer: Option<String>,
}

/// Runs a command of `fdctl decision`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    let (state, DecisionAnswer { id, answer }, explanation) = match command {
        Command::List { history, about, listing } => {
            let mut query = vec![("all", history.to_string())];
            query.extend(about.map(|id| ("subject", id)));
            return listing.print(&city, global.output(), DECISIONS, &query, &COLUMNS).await;
        }
        Command::Confirm { answer, explanation } => (DecisionState::Made, answer, explanation),
        Command::Dismiss(answer) => (DecisionState::Dismissed, answer, None),
        Command::Uphold(answer) => (DecisionState::Upheld, answer, None),
        Command::Reverse(answer) => (DecisionState::Reversed, answer, None),
    };
    let body = SettleDecisionRequest { state, answer, explanation };
    let path = format!("{DECISIONS}/{id}/settle");
    let task: DecisionTask = city.send(ApiCall::post(&path, &body)).await?;
    global.output().value(&task, || COLUMNS.table(std::slice::from_ref(&task)))?;
    Ok(Exit::Yes)
}

const COLUMNS: Columns<DecisionTask, 8> = Columns {
    names: ["decision", "kind", "state", "about", "decided by", "why", "request", "answer by"],
    lines: |task| vec![line(task)],
};

fn line(task: &DecisionTask) -> [String; 8] {
    let it = &task.decision;
    let why = [
        it.amount.as_ref().map(ToString::to_string),
        it.cause.as_ref().map(name),
        it.order_number.as_ref().map(|number| format!("order {number}")),
        task.score.map(|score| format!("score {score}")),
        it.report_reason.as_ref().map(name),
        it.content_text.clone(),
        task.remark.clone().or(it.explanation.clone()),
    ];
    [
        it.decision_id.to_string(),
        name(&it.kind),
        name(&it.state),
        or_dash(task.subject_name.as_ref().or(task.subject.as_ref())),
        or_dash(task.decided_by.as_ref()),
        or_dash(why.into_iter().flatten().reduce(|all, next| format!("{all}; {next}"))),
        or_dash(it.request.as_ref()),
        or_dash(it.answer_by.map(local)),
    ]
}
