//! `fdctl payments`: shows payments, and compares them with the records of the payment gateway.

use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::order;
use crate::output::{amount, facts, name, or_dash, table};
use api::client::ApiCall;
use api::money::Evidence;
use api::money::methods::{PaymentTrial, WayToPayRequest, WaysToPay};
use api::reconcile::{
    Attempt, PaymentCase, PaymentRetryAnswer, ReconcileReport, ReconcileRequest, UnsettledPayments,
};
use api::wire::Money;
use domain::ids::PaymentId;
use domain::payment::{MethodFlow, PayerField};

const PAYMENTS: &str = "/v1/admin/payments";

/// Show, retry and reconcile payments
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// List payments that still wait for the payment gateway
    Unsettled,
    /// List wallets and local methods, or switch one on or off
    Methods(MethodArgs),
    /// Play a payment and a payout at Stripe with the city's test key; exit code 1 unless all pass
    Trial,
    /// Compare a payment with the payment gateway's record
    Show {
        /// Payment id, starting with pay_
        id: PaymentId,
    },
    /// Repeat a payment's open requests to the payment gateway now
    Retry {
        /// Payment id, starting with pay_
        id: PaymentId,
    },
    /// Print evidence for a payment dispute as JSON: receipt, proof of delivery and timeline
    Evidence {
        /// Payment id, starting with pay_
        id: PaymentId,
    },
    /// Compare payments with the payment gateway now, and repair differences
    Reconcile {
        /// Check only payments that changed in the last SECONDS seconds; 3600 if omitted
        #[arg(long, value_name = "SECONDS", value_parser = clap::value_parser!(u32).range(1..))]
        since: Option<u32>,
        /// Change nothing: show what would be repaired
        #[arg(long)]
        dry_run: bool,
    },
}

/// The arguments of `payments methods`.
#[derive(Debug, clap::Args)]
pub(crate) struct MethodArgs {
    /// Switch on the method with this type, such as ideal
    #[arg(long, value_name = "TYPE")]
    on: Option<String>,
    /// Switch off the method with this type
    #[arg(long, value_name = "TYPE", conflicts_with = "on")]
    off: Option<String>,
    /// Name that customers see
    #[arg(long, requires = "on")]
    name: Option<String>,
    /// For a type that is not listed: hold or at_once
    #[arg(long, requires = "on", value_parser = crate::word::word::<MethodFlow>)]
    flow: Option<MethodFlow>,
    /// Details that customers must give: name, email, phone or code
    #[arg(long, requires = "on", value_delimiter = ',')]
    #[arg(value_parser = crate::word::word::<PayerField>)]
    needs: Option<Vec<PayerField>>,
}

async fn methods(
    city: &CityClient,
    MethodArgs { on, off, name, flow, needs }: MethodArgs,
) -> anyhow::Result<WaysToPay> {
    let (path, body) =
        ("/v1/admin/payment-methods", WayToPayRequest { is_on: on.is_some(), name, flow, needs });
    let Some(kind) = on.or(off) else { return Ok(city.get(path, &[]).await?) };
    let kind = kind.trim().to_lowercase().replace(|it: char| !it.is_ascii_alphanumeric(), "_");
    Ok(city.send(ApiCall::put(&format!("{path}/{kind}"), &body).slow()).await?)
}

async fn trial(city: &CityClient, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let trial: PaymentTrial =
        city.send(ApiCall::post(&format!("{PAYMENTS}/trial"), &()).slow()).await?;
    let lines =
        trial.steps.iter().map(|it| (it.step.as_str(), format!("{} {}", it.result, it.detail)));
    global.output().value(&trial, || facts(lines.collect()))?;
    if trial.steps.iter().any(|it| it.result == "waits") {
        eprintln!("open the link, fill in Stripe's test data, and run the trial again");
    }
    Ok(if trial.steps.iter().all(|it| it.result == "passed") { Exit::Yes } else { Exit::No })
}

/// Runs a command of `fdctl payments`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    match command {
        Command::Unsettled => {
            let open: UnsettledPayments = city.get(&format!("{PAYMENTS}/unsettled"), &[]).await?;
            global.output().value(&open, || listed(&open.data))?;
            if open.has_more {
                eprintln!("there are more: these are the oldest {}", open.data.len());
            }
        }
        Command::Trial => return trial(&city.allowing(global, 60), global).await,
        Command::Methods(args) => {
            let all = methods(&city.allowing(global, 60), args).await?;
            let rows = all.methods.iter().map(|it| {
                [
                    it.kind.clone(),
                    it.name.clone(),
                    name(&it.flow),
                    if it.is_on { "on" } else { "off" }.to_owned(),
                ]
            });
            global.output().value(&all, || table(["type", "name", "flow", "state"], rows))?;
        }
        Command::Show { id } => {
            let case: PaymentCase = city.get(&format!("{PAYMENTS}/{id}"), &[]).await?;
            global.output().value(&case, || shown(&case))?;
        }
        Command::Retry { id } => {
            let path = format!("{PAYMENTS}/{id}/retry");
            let retried: PaymentRetryAnswer = city.send(ApiCall::post(&path, &())).await?;
            let lines = || match retried.asked.is_empty() {
                true => "no open payments\n".to_owned(),
                false => retried.asked.join("\n") + "\n",
            };
            global.output().value(&retried, lines)?;
        }
        Command::Evidence { id } => {
            let bundle: Evidence = city.get(&format!("{PAYMENTS}/{id}/evidence"), &[]).await?;
            global.output().document(&bundle)?;
        }
        Command::Reconcile { since, dry_run } => {
            let body = ReconcileRequest { since_s: since, dry_run };
            let path = format!("{PAYMENTS}/reconcile");
            let report: ReconcileReport = city.send(ApiCall::post(&path, &body)).await?;
            let currency = match report.differences.is_empty() {
                true => None,
                false => city.currency().await.ok(),
            };
            global.output().value(&report, || found(&report, currency.as_deref()))?;
            // The exit code tells scripts that somebody must look at the differences.
            if !report.differences.is_empty() || report.left > 0 || !report.complete {
                return Ok(Exit::No);
            }
        }
    }
    Ok(Exit::Yes)
}

fn listed(open: &[Attempt]) -> String {
    let rows = open.iter().map(|payment| {
        [
            payment.payment_id.to_string(),
            local(payment.created_at),
            name(&payment.state),
            amount(&payment.amount),
            amount(&payment.refunding),
            or_dash(payment.gateway_ref.clone()),
            payment.order_id.to_string(),
        ]
    });
    table(["payment", "since", "state", "amount", "refunding", "gateway's", "order"], rows)
}

fn shown(case: &PaymentCase) -> String {
    let ours = &case.ours;
    let mut out = facts(vec![
        ("payment", ours.payment_id.to_string()),
        ("order", ours.order_id.to_string()),
        ("for", ours.tip_for.as_ref().map_or("the order".to_owned(), name)),
        ("state", name(&ours.state)),
        ("amount", amount(&ours.amount)),
        ("to capture", amount(&ours.to_capture)),
        ("refunded", amount(&ours.refunded)),
        ("gateway's", or_dash(ours.gateway_ref.clone())),
        ("declined", or_dash(ours.decline.clone())),
    ]);
    if !case.refunds.is_empty() {
        out.push('\n');
        out.push_str(&order::refunds(&case.refunds));
    }
    out.push_str("\nthe gateway's record\n");
    if let Some(silence) = &case.silence {
        return out + "  " + silence + "\n";
    }
    let rows = case.theirs.iter().map(|theirs| {
        [
            theirs.gateway_ref.clone(),
            theirs.state.clone(),
            amount(&theirs.amount),
            amount(&theirs.captured),
            amount(&theirs.refunded),
            or_dash(theirs.disputed.as_ref().map(amount)),
        ]
    });
    out + &table(["name", "state", "amount", "captured", "refunded", "disputed"], rows)
}

fn found(report: &ReconcileReport, currency: Option<&str>) -> String {
    let mut out = facts(vec![
        ("checked", report.checked.to_string()),
        ("repaired", report.repaired.len().to_string()),
        ("voided", report.let_go.len().to_string()),
        ("differences", report.differences.len().to_string()),
        ("left", report.left.to_string()),
        ("complete", report.complete.to_string()),
    ]);
    for one in &report.repaired {
        out.push_str(&format!("repaired    {} {}\n", one.payment_id, one.fact));
    }
    if !report.differences.is_empty() {
        let rows = report.differences.iter().map(|one| {
            [
                one.gateway_ref.clone(),
                or_dash(one.payment_id),
                name(&one.kind),
                in_units(&one.ours, currency),
                in_units(&one.theirs, currency),
            ]
        });
        out.push_str(&table(["gateway's", "payment", "kind", "ours", "theirs"], rows));
    }
    out
}

/// Formats the numbers in a text such as `captured 1250, refunded 0` as amounts. They are in minor
/// units.
fn in_units(said: &str, currency: Option<&str>) -> String {
    let Some(currency) = currency else { return said.to_owned() };
    let word = |word: &str| {
        let (digits, comma) = word.strip_suffix(',').map_or((word, ""), |digits| (digits, ","));
        let amount = digits.parse().map(|amount| Money { amount, currency: currency.to_owned() });
        amount.map_or_else(|_| word.to_owned(), |money| format!("{money}{comma}"))
    };
    said.split(' ').map(word).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn payment_differences_are_shown_with_decimals() {
        let said = |text| in_units(text, Some("EUR"));
        assert_eq!(said("1250"), "12.50 EUR");
        assert_eq!(said("captured 1250, refunded 0"), "captured 12.50 EUR, refunded 0.00 EUR");
        assert_eq!([said("nothing"), in_units("1250", None)], ["nothing", "1250"]);
    }
}
