//! `fdctl payout`: payout runs, and the accounts that they pay to.

use super::{percent, print_csv, save};
use crate::amount::TypedAmount;
use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::ledger::PAYOUT;
use crate::listing::Listing;
use crate::output::{Columns, amount, facts, name, or_dash, table};
use api::client::{ApiCall, CallError};
use api::codes::Code;
use api::money::PayoutView;
use api::payouts::{
    BankAccountRequest, Booked, FailureRequest, FileRequest, PayoutAccount, PreviewLine,
    RunPreview, RunRequest, RunView, UncollectedDecision,
};
use domain::calendar::LocalDate;
use domain::ids::{OrderId, PayoutId, RunId};
use domain::payout::Obstacle;
use std::path::PathBuf;
use std::time::Duration;
use tokio::time::{Instant, sleep};

const RUNS: &str = "/v1/admin/payout-runs";
/// Interval for checking whether the backup has a run.
const LOOK: Duration = Duration::from_millis(300);

#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// Show or set the bank account of a restaurant, a courier or the company
    Account(AccountArgs),
    /// Show what a run would pay, and whom it would leave out
    Preview(Choices),
    /// Make a run, if its total is still that of the preview
    Run {
        #[command(flatten)]
        choices: Choices,
        /// Total that `fdctl payout preview` has shown, such as 1842.50
        #[arg(long, value_parser = crate::amount::not_negative)]
        total: TypedAmount,
        /// Reference on the bank statements
        #[arg(long, default_value = "")]
        reason: String,
    },
    /// Allow or refuse pay for which no money came in
    Decide(DecideArgs),
    /// List runs, newest first
    List {
        #[command(flatten)]
        listing: Listing,
    },
    /// Show a run with its payouts
    Show {
        /// Id of the run, run_..
        run: RunId,
        /// Print CSV, with the bank accounts of the payouts by hand
        #[arg(long)]
        csv: bool,
    },
    /// Save the SEPA file of a run, for your bank
    File {
        /// Id of the run, run_..
        run: RunId,
        /// New file to write
        #[arg(long)]
        out: PathBuf,
        /// Save it although your bank may have it already
        #[arg(long)]
        again: bool,
        /// Day on which the bank is to pay; at first the next bank day
        #[arg(long)]
        date: Option<LocalDate>,
    },
    /// Mark the open payouts of a run, or one payout, as paid
    Paid {
        /// Id of a run (run_..) or of a payout (pot_..)
        #[arg(value_parser = target)]
        id: Target,
    },
    /// Give the balances back, because the bank does not make the payouts or has returned one
    Fail {
        /// Id of a run (run_..) for all its open payouts, or of one payout (pot_..)
        #[arg(value_parser = target)]
        id: Target,
        /// Reason, which the recipient can see
        #[arg(long)]
        reason: String,
    },
    /// Try a transfer again that the gateway has refused
    Retry {
        /// Id of the payout, pot_..
        payout: PayoutId,
    },
}

/// The arguments of `payout account`.
#[derive(Debug, clap::Args)]
pub(crate) struct AccountArgs {
    /// company, or the id of a restaurant (res_..) or courier (cou_..)
    #[arg(value_parser = owner)]
    owner: String,
    /// New IBAN; needs a login of the last 15 minutes. Replacing one holds payouts for two days
    #[arg(long, requires = "holder")]
    iban: Option<String>,
    /// Name of the account's holder, as the bank knows it
    #[arg(long, requires = "iban")]
    holder: Option<String>,
    /// BIC, needed only outside of the European Economic Area
    #[arg(long, requires = "iban")]
    bic: Option<String>,
    /// Id by which the company's bank knows the sender of SEPA files; in Spain the NIF
    #[arg(long, requires = "iban")]
    initiator_id: Option<String>,
    /// The id is that of a company that has sold its restaurant, and not of the restaurant
    #[arg(long)]
    former: bool,
}

/// The arguments of `payout decide`.
#[derive(Debug, clap::Args)]
pub(crate) struct DecideArgs {
    /// Id of the restaurant (res_..) or courier (cou_..)
    payee: String,
    /// Decide only about this order
    #[arg(long)]
    order: Option<OrderId>,
    /// Uncollected sum that `fdctl payout preview` has shown, such as 115.20
    #[arg(long, value_parser = crate::amount::not_negative)]
    amount: TypedAmount,
    /// Let the next run pay it
    #[arg(long, required_unless_present = "refuse")]
    pay: bool,
    /// Take it out of the balance for good
    #[arg(long, conflicts_with = "pay")]
    refuse: bool,
    /// Reason for the audit chain
    #[arg(long)]
    reason: String,
}

/// Choices for a run and its preview.
#[derive(Debug, clap::Args)]
pub(crate) struct Choices {
    /// Last day whose earnings are paid, such as 2026-03-29; today if omitted
    #[arg(long)]
    through: Option<LocalDate>,
    /// Do not set the cash that couriers hold off against their pay
    #[arg(long)]
    keep_cash: bool,
    /// Include those whom neither the gateway nor a SEPA file can reach; you pay them yourself
    #[arg(long)]
    by_hand: bool,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Target {
    Run(RunId),
    Payout(PayoutId),
}

fn target(text: &str) -> Result<Target, String> {
    let found = text.parse().map(Target::Run).or_else(|_| text.parse().map(Target::Payout));
    found.map_err(|_| "the id of a run (run_..) or of a payout (pot_..)".to_owned())
}

fn owner(text: &str) -> Result<String, String> {
    let is_payee = text.parse().ok().and_then(domain::ledger::Payee::of).is_some();
    let known = (is_payee || text == "company").then(|| text.to_owned());
    known.ok_or_else(|| "company, res_.. or cou_..".to_owned())
}

/// Runs a command of `fdctl payout`.
///
/// # Errors
/// If the request is rejected, no node answers, or the file cannot be written.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let (city, output) = (CityClient::open(global).await?, global.output());
    match command {
        Command::Account(args) => {
            let account = account(&city, args).await?;
            output.value(&account, || account_facts(&account))?;
        }
        Command::Preview(choices) => {
            let preview = preview(&city, &choices).await?;
            output.value(&preview, || preview_text(&preview))?;
        }
        Command::Run { choices, total, reason } => {
            let RunPreview { through, upto, total: now, .. } = preview(&city, &choices).await?;
            let (total, Choices { keep_cash, by_hand, .. }) =
                (total.minor(&now.currency)?, choices);
            anyhow::ensure!(
                total == now.amount,
                "nothing was paid, because the total is {} now. Give the options of your preview; \
                `fdctl payout list` shows whether the run exists already",
                amount(&now)
            );
            let body = RunRequest { through, upto, total, keep_cash, by_hand, reason };
            let run: RunView = city.send(ApiCall::post(RUNS, &body).drawn_key()).await?;
            output.value(&run, || run_text(&run))?;
        }
        Command::Decide(DecideArgs { payee, order, amount: sum, pay, reason, .. }) => {
            let (sum, order_id, explanation) = (sum.minor(&city.currency().await?)?, order, None);
            let body =
                UncollectedDecision { payee, order_id, amount: sum, pay, reason, explanation };
            let call = ApiCall::post("/v1/admin/uncollected-pay", &body).drawn_key();
            let booked: Booked = city.send(call).await.map_err(explain_sum)?;
            output.value(&booked, || facts(vec![("balance", amount(&booked.left))]))?;
        }
        Command::List { listing } => return listing.print(&city, output, RUNS, &[], &RUN).await,
        Command::Show { run, csv: true } => {
            await_release(&city, global, run).await?;
            return print_csv(&city, global, &format!("{RUNS}/{run}"), Vec::new()).await;
        }
        Command::Show { run, csv: false } => {
            let run: RunView = city.get(&format!("{RUNS}/{run}"), &[]).await?;
            output.value(&run, || run_text(&run))?;
        }
        Command::File { run, out, again, date } => {
            let body = FileRequest { again, execution_date: date };
            return save_file(&city, global, run, body, &out).await;
        }
        Command::Paid { id } => {
            if let Target::Run(run) = id {
                await_release(&city, global, run).await?;
            }
            change(&city, global, id, "paid", &()).await?;
        }
        Command::Fail { id, reason } => {
            if let Target::Run(run) = id
                && city.get::<RunView>(&format!("{RUNS}/{run}"), &[]).await?.open == 0
            {
                eprintln!(
                    "the run has no open payouts: for one that was returned, give its pot_.."
                );
            }
            let step = if matches!(id, Target::Run(_)) { "cancel" } else { "fail" };
            change(&city, global, id, step, &FailureRequest { reason }).await?;
        }
        Command::Retry { payout } => {
            change(&city, global, Target::Payout(payout), "retry", &()).await?;
        }
    }
    Ok(Exit::Yes)
}

async fn save_file(
    city: &CityClient,
    global: &GlobalOptions,
    run: RunId,
    body: FileRequest,
    out: &std::path::Path,
) -> anyhow::Result<Exit> {
    await_release(city, global, run).await?;
    let before: RunView = city.get(&format!("{RUNS}/{run}"), &[]).await?;
    if let Some(day) = before.proposed_date.filter(|_| body.execution_date.is_none()) {
        eprintln!("the file's day has passed, and your bank may refuse it: use --date {day}");
    }
    save(city, global, ApiCall::post(&format!("{RUNS}/{run}/file"), &body).drawn_key(), out).await
}

/// Waits until the backup has a run, for at most `--timeout`.
async fn await_release(city: &CityClient, global: &GlobalOptions, id: RunId) -> anyhow::Result<()> {
    let until = Instant::now() + global.timeout();
    while Instant::now() < until {
        let run: RunView = city.get(&format!("{RUNS}/{id}"), &[]).await?;
        if run.is_released || run.is_city_closed || run.failed == run.count {
            return Ok(());
        }
        sleep(LOOK).await;
    }
    eprintln!("the run still waits for the backup: see `fdctl backup status`, or raise --timeout");
    Ok(())
}

async fn change(
    city: &CityClient,
    global: &GlobalOptions,
    id: Target,
    step: &str,
    body: &impl serde::Serialize,
) -> anyhow::Result<()> {
    match id {
        Target::Run(id) => {
            let run: RunView = city.post_for(&format!("{RUNS}/{id}/{step}"), body).await?;
            global.output().value(&run, || run_text(&run))?;
        }
        Target::Payout(id) => {
            let path = format!("/v1/admin/payouts/{id}/{step}");
            let payout: PayoutView = city.post_for(&path, body).await?;
            global.output().value(&payout, || PAYOUT.table(std::slice::from_ref(&payout)))?;
        }
    }
    Ok(())
}

async fn account(city: &CityClient, args: AccountArgs) -> anyhow::Result<PayoutAccount> {
    let path = format!("/v1/admin/payout-accounts/{}", args.owner);
    let query = Vec::from_iter(args.former.then(|| ("former", true.to_string())));
    let Some((holder, iban)) = args.holder.zip(args.iban) else {
        return Ok(city.get(&path, &query).await?);
    };
    let body = BankAccountRequest { holder, iban, bic: args.bic, initiator_id: args.initiator_id };
    let account: PayoutAccount = city.send(ApiCall::put(&path, &body).query(&query)).await?;
    if args.owner == "company"
        && account
            .bank
            .as_ref()
            .is_some_and(|it| it.iban.starts_with("ES") && it.initiator_id.is_none())
    {
        eprintln!("Spanish banks refuse SEPA files without your NIF: add --initiator-id");
    }
    if !args.former && !account.companies.is_empty() {
        eprintln!("this is the account of the present company; --former sets that of a seller");
    }
    Ok(account)
}

pub(super) fn account_facts(account: &PayoutAccount) -> String {
    let bank = account.bank.as_ref().map(|bank| format!("{}, {}", bank.iban, bank.holder));
    let mut known = vec![
        ("owner", account.owner.clone()),
        ("way", or_dash(account.way.map(|way| name(&way)))),
        ("bank account", or_dash(bank)),
    ];
    known.extend(account.held_until.map(|until| ("payouts wait until", local(until))));
    known.extend(account.commission_millionths.map(|rate| ("commission", percent(rate))));
    for company in &account.companies {
        let role = if company.until.is_some() { "former company" } else { "present company" };
        known.push((role, format!("{} {} {}", company.payee, company.legal_name, company.vat_id)));
    }
    facts(known)
}

async fn preview(city: &CityClient, choices: &Choices) -> anyhow::Result<RunPreview> {
    let mut query = vec![("keep_cash", choices.keep_cash.to_string())];
    query.push(("by_hand", choices.by_hand.to_string()));
    query.extend(choices.through.map(|day| ("through", day.to_string())));
    let preview: RunPreview = city.get("/v1/admin/payout-preview", &query).await?;
    if preview.follows_restore {
        eprintln!("the city was restored since its last run: check at your bank that none is lost");
    }
    Ok(preview)
}

fn preview_text(preview: &RunPreview) -> String {
    let rows = preview.lines.iter().map(|line| {
        let flags: Vec<_> = line.flags.iter().map(name).collect();
        let [earned, cash, pays] = [&line.earned, &line.cash, &line.amount].map(amount);
        [
            line.payee.clone(),
            line.name.clone(),
            earned,
            cash,
            pays,
            way(line),
            or_dash(Some(flags.join(", ")).filter(|it| !it.is_empty())),
        ]
    });
    let lines = table(["payee", "name", "earned", "cash kept", "amount", "way", "unusual"], rows);
    let mut sums =
        vec![("through", preview.through.to_string()), ("total", amount(&preview.total))];
    if let Some(it) = &preview.gateway {
        let [available, pending, needed] = [&it.available, &it.pending, &it.needed].map(amount);
        sums.push((
            "at Stripe",
            format!("{available} available, {pending} pending, {needed} needed"),
        ));
        sums.extend(it.covered_through.map(|day| ("covered", format!("with --through {day}"))));
    }
    sums.extend(preview.gateway_problem.clone().map(|why| ("at Stripe", why)));
    let uncollected: String = preview.lines.iter().filter_map(uncollected_text).collect();
    format!("{lines}\n\n{uncollected}{}", facts(sums))
}

/// Says which sum a decision needs, if it has named another.
fn explain_sum(mut error: CallError) -> CallError {
    if let CallError::Refused(problem) = &mut error
        && problem.code == Code::VersionChanged.as_str()
    {
        let how = "--amount must be all pay for which no money came in, or that of --order: \
            see `fdctl payout preview`";
        problem.detail = Some(how.to_owned());
    }
    error
}

/// Lists the orders of a payee for which no money came in. `None` if the run withholds nothing.
fn uncollected_text(line: &PreviewLine) -> Option<String> {
    let (all, withheld) = line.uncollected.as_ref().zip(line.withheld.as_ref())?;
    let rows =
        all.orders.iter().map(|it| [or_dash(it.order_id), amount(&it.amount), name(&it.cause)]);
    let (sum, withheld) = (amount(&all.amount), amount(withheld));
    Some(format!(
        "No money came in for {sum} of {}. {withheld} wait for `fdctl payout decide`, whose \
        --amount is the first sum, or the pay of one --order.\n{}\n\n",
        line.payee,
        table(["order", "pay", "cause"], rows)
    ))
}

/// Names the way of a payout, or its obstacle and the remedy.
fn way(line: &PreviewLine) -> String {
    let Some(obstacle) = line.obstacle else {
        let failed = line.failed_before.as_ref().map(|why| format!("; the last one failed: {why}"));
        return or_dash(line.way.map(|way| name(&way))) + &failed.unwrap_or_default();
    };
    let why = match obstacle {
        Obstacle::NoAccount => "no account; use `payout account` or --by-hand",
        Obstacle::NoCompanyAccount => "use `payout account company` or --by-hand",
        Obstacle::NotEuro => "SEPA needs euros; use --by-hand",
        Obstacle::OwnMatter => "your own matter; another operator pays it",
        Obstacle::Restricted => "Stripe has stopped its payouts; the owner was told",
        Obstacle::Negative => "owes the city",
        Obstacle::RunFull => "the run is full; make another one",
        Obstacle::Uncollected => "no money came in; use `payout decide`",
        Obstacle::OnHold => {
            return format!("left out: new account, until {}", or_dash(line.held_until.map(local)));
        }
    };
    format!("left out: {why}")
}

const RUN: Columns<RunView, 8> = Columns {
    names: ["run", "made", "through", "total", "payouts", "open", "failed", "reason"],
    lines: |run| {
        let (id, through) = (run.run_id.to_string(), run.through.to_string());
        let [count, open, failed] = [run.count, run.open, run.failed].map(|it| it.to_string());
        let (made, total) = (local(run.made_at), amount(&run.total));
        vec![[id, made, through, total, count, open, failed, run.reason.clone()]]
    },
};

fn run_text(run: &RunView) -> String {
    let id = run.run_id;
    let mut known = vec![
        ("run", id.to_string()),
        ("through", run.through.to_string()),
        ("total", amount(&run.total)),
    ];
    known.extend(run.execution_date.map(|day| {
        ("bank pays on", format!("{day}{}", run.proposed_date.map_or("", |_| ", which has passed")))
    }));
    known.extend(run.downloaded_at.map(|at| ("file saved", local(at))));
    let is_yours = |it: &PayoutView| {
        it.state == Some(api::payouts::PayoutStatus::InTransit)
            && it.way != Some(api::payouts::PayoutWay::Connect)
    };
    if run.payouts.iter().any(is_yours) {
        let next = if (run.follows_restore && run.downloads == 0) || run.is_city_closed {
            format!(
                "check your bank. If it has paid this before the restore, send nothing, and book \
                it with `fdctl payout paid {id}`. If not, pay it as usual in the open city"
            )
        } else if run.has_file && run.downloads == 0 {
            format!("`fdctl payout file {id} --out FILE`, and give it to your bank")
        } else {
            format!("`fdctl payout paid {id}` once the money has left")
        };
        known.push(("next", next));
    }
    let in_transit = |it: &PayoutView| it.state == Some(api::payouts::PayoutStatus::InTransit);
    if run.is_city_closed && run.payouts.iter().any(|it| in_transit(it) && !is_yours(it)) {
        known.push(("transfers", "compared with Stripe's when the city opens".to_owned()));
    }
    for payout in
        run.payouts.iter().filter(|it| it.state == Some(api::payouts::PayoutStatus::Refused))
    {
        let advice = match payout.problem.as_deref() {
            Some(domain::payout::UNKNOWN_TRANSFER) => {
                "Stripe has a transfer that the restore has lost. Settle any difference at Stripe, \
                then `fdctl payout paid`"
            }
            Some(domain::payout::RESTORED) => {
                "it is older than the restore. Check your bank, then `fdctl payout paid` or `retry`"
            }
            problem => problem.unwrap_or_default(),
        };
        known.push(("refused", format!("{}: {advice}", payout.payout_id)));
    }
    format!("{}\n\n{}", PAYOUT.table(&run.payouts), facts(known))
}
