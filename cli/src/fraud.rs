//! `fdctl fraud`: reviews suspicious orders, and changes the rules that detect them.

use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::files;
use crate::listing::Listing;
use crate::output::{Columns, amount, name, or_dash, table};
use anyhow::ensure;
use api::fraud::{DecideRequest, FraudCase, RuleSet, Rules, RulesPut, RulesTried};
use domain::fraud::Decision;
use domain::ids::CaseId;
use std::path::{Path, PathBuf};

const CASES: &str = "/v1/admin/fraud/cases";
const RULES: &str = "/v1/admin/fraud/rules";

/// Review suspicious orders and manage the fraud rules
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// List orders that the fraud rules held or refused, and the rules that matched
    #[command(name = "list", alias = "cases")]
    Cases {
        /// Only cases in this state; moot means that the order ended before a decision
        #[arg(long, value_parser = ["open", "allowed", "denied", "moot"])]
        state: Option<String>,
        #[command(flatten)]
        listing: Listing,
    },
    /// Release or cancel an order that was held for review
    Decide {
        /// Case id, starting with fcs_
        id: CaseId,
        /// Decision: allow lets the order continue, deny cancels it
        #[arg(value_parser = crate::word::word::<Decision>)]
        decision: Decision,
        /// Reason for this change, recorded in the audit chain
        #[arg(long)]
        reason: String,
    },
    /// Show the fraud rules, or replace them with those of a file
    Rules {
        /// JSON file as printed by `fdctl fraud rules --json`, or only its "set"; - reads stdin
        file: Option<PathBuf>,
        /// Change nothing: show how the rules would have treated the orders of the last 7 days
        #[arg(long, requires = "file")]
        dry_run: bool,
        /// Version of the rules to replace, if the file does not contain it; refused if the rules
        /// have changed since
        #[arg(long, value_name = "VERSION", requires = "file")]
        over: Option<u64>,
        /// Reason for this change, recorded in the audit chain
        #[arg(long, requires = "file")]
        reason: Option<String>,
    },
}

/// Runs a command of `fdctl fraud`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    match command {
        Command::Cases { state, listing } => {
            let query = state.map(|state| ("state", state));
            return listing.print(&city, global.output(), CASES, query.as_slice(), &COLUMNS).await;
        }
        Command::Decide { id, decision, reason } => {
            let body = DecideRequest { decision, reason };
            let case: FraudCase = city.post_for(&format!("{CASES}/{id}/decide"), &body).await?;
            global.output().value(&case, || COLUMNS.table(std::slice::from_ref(&case)))?;
        }
        Command::Rules { file: None, .. } => {
            let rules: Rules = city.get(RULES, &[]).await?;
            global.output().value(&rules, || set_out(&rules))?;
        }
        Command::Rules { file: Some(file), dry_run, over, reason } => {
            let (set, seen) = rules(&file)?;
            let over = over.or(seen);
            // The version must be given. Reading it here would always return the newest one, and
            // overwrite changes of somebody else.
            ensure!(dry_run || over.is_some(), "--over: give the version that these rules replace");
            let mut query = Vec::new();
            query.extend(dry_run.then(|| ("dry_run", "true".to_owned())));
            query.extend(reason.map(|why| ("reason", why)));
            let over = over.unwrap_or(0);
            let put: RulesPut = city.put_for(RULES, &query, &set, over).await?;
            match &put.dry_run {
                Some(tried) => drop(global.output().value(tried, || told(tried))?),
                None => eprintln!("version {} is in use", put.version),
            }
        }
    }
    Ok(Exit::Yes)
}

const COLUMNS: Columns<FraudCase, 7> = Columns {
    names: ["case", "state", "decide by", "account", "total", "points", "hits"],
    lines: |case| vec![line(case)],
};

fn line(case: &FraudCase) -> [String; 7] {
    let hit = |hit: &api::fraud::RuleHit| format!("{}={}", hit.signal.name(), hit.value);
    let hits: Vec<_> = case.hits.iter().map(hit).collect();
    [
        case.case_id.to_string(),
        name(&case.state),
        or_dash(case.decide_by.map(local)),
        case.account_id.to_string(),
        amount(&case.total),
        case.points.to_string(),
        hits.join(" "),
    ]
}

/// Reads rules from a file, and the version that they are based on if the file has it.
fn rules(file: &Path) -> anyhow::Result<(RuleSet, Option<u64>)> {
    let text = files::text(file)?;
    if !files::has(&text, &["version", "set"]) {
        return Ok((files::shaped(file, &text)?, None));
    }
    let Rules { version, set } = files::shaped(file, &text)?;
    Ok((set, Some(version)))
}

fn set_out(rules: &Rules) -> String {
    let set = &rules.set;
    let head = format!(
        "version {}, {}: review from {}, deny from {}, {} s to decide, then {}\n",
        rules.version,
        name(&set.mode),
        set.review_from,
        set.deny_from,
        set.review_s,
        name(&set.unreviewed),
    );
    let rows = set.rules.iter().map(|rule| {
        let what = rule.signal.what().to_owned();
        [name(&rule.signal), rule.at_least.to_string(), rule.points.to_string(), what]
    });
    head + &table(["SIGNAL", "FROM", "POINTS", "WHAT"], rows)
}

fn told(tried: &RulesTried) -> String {
    let more = if tried.truncated { " (the newest of more)" } else { "" };
    let of = |it: &api::fraud::Verdicts| {
        format!("allow {}, review {}, deny {}", it.allow, it.review, it.deny)
    };
    let (orders, now, then) = (tried.orders, of(&tried.now), of(&tried.then));
    let head = format!("{orders} orders{more}\nnow   {now}\nthen  {then}\n");
    let rows = tried.rules.iter().map(|row| {
        [
            name(&row.signal),
            row.at_least.to_string(),
            row.points.to_string(),
            row.orders.to_string(),
        ]
    });
    head + &table(["SIGNAL", "FROM", "POINTS", "ORDERS"], rows)
}
