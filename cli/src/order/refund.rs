//! `fdctl order refund`: refunds an order. Repeating the command does not refund it twice.

use crate::amount::TypedAmount;
use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::output::{amount, name, table};
use crate::request_key;
use crate::word::word;
use api::claims::LineCount;
use api::client::ApiCall;
use api::refunds::RefundRequest;
use domain::ids::{OrderId, PaymentId};
use domain::order::Fault;

/// The arguments of `order refund`.
#[derive(Debug, clap::Args)]
#[command(group(clap::ArgGroup::new("what").required(true).multiple(true)
    .args(["amount", "lines", "fees", "tip"])))]
pub(crate) struct Refund {
    /// Order id, starting with ord_
    id: OrderId,
    /// Amount with decimals, such as 12.50
    #[arg(long, value_parser = crate::amount::positive)]
    amount: Option<TypedAmount>,
    /// Receipt line and quantity as LINE:QUANTITY, such as 0:1, with the numbers of `fdctl order
    /// show`; repeat it for more lines
    #[arg(long = "line", value_name = "LINE:QUANTITY", value_parser = read_line)]
    #[arg(conflicts_with_all = ["amount", "fees", "tip"])]
    lines: Vec<LineCount>,
    /// Refund the fees: all that are left, or --amount of them
    #[arg(long, conflicts_with = "tip")]
    fees: bool,
    /// Refund the tip in this payment, as `fdctl order show` lists it: all that is left, or
    /// --amount of it. Its recipient gives it back
    #[arg(long, value_name = "PAYMENT")]
    tip: Option<PaymentId>,
    /// Party that pays for the refund: customer, restaurant, courier or platform
    #[arg(long, value_parser = word::<Fault>, required_unless_present = "tip")]
    fault: Option<Fault>,
    /// Reason, for operators and the audit chain
    #[arg(long)]
    reason: String,
    /// Idempotency key, any unique text: a repeated command with the same key has no second effect.
    /// Derived from the other arguments if omitted; use another key to make the same refund twice
    #[arg(long)]
    key: Option<String>,
}

fn read_line(text: &str) -> Result<LineCount, String> {
    let read = |(line, quantity): (&str, &str)| {
        let (line, quantity) = (line.parse().ok()?, quantity.parse().ok()?);
        (quantity > 0).then_some(LineCount { line, quantity })
    };
    text.split_once(':')
        .and_then(read)
        .ok_or_else(|| "enter line and quantity, such as 0:1".to_owned())
}

impl Refund {
    /// Refunds the order, and prints the refund.
    ///
    /// # Errors
    /// If the request is rejected, or no node answers.
    pub(super) async fn run(self, global: &GlobalOptions) -> anyhow::Result<Exit> {
        let Self { id, amount, lines, fees, tip, fault, reason, key } = self;
        let fault = fault.unwrap_or(Fault::Customer);
        let city = CityClient::open(global).await?;
        let lines = if lines.is_empty() { None } else { Some(lines) };
        let amount = match amount {
            Some(amount) => Some(amount.minor(&city.currency().await?)?),
            None => None,
        };
        let body = RefundRequest { explanation: None, amount, lines, fees, tip, fault, reason };
        let key = key.map_or_else(|| request_key::derived("order refund", id, &body), Ok)?;
        let path = format!("/v1/admin/order/{id}/refund");
        let refund: api::refunds::Refund = city.send(ApiCall::post(&path, &body).key(key)).await?;
        global.output().value(&refund, || listed(std::slice::from_ref(&refund)))?;
        Ok(Exit::Yes)
    }
}

/// Formats the tips of an order as a table after an empty line. Empty if there are none.
pub(super) fn tips(order: &api::orders::Order) -> String {
    let own = order.payments.iter().rfind(|it| it.tip_for.is_none());
    let own = own.map(|it| (it, &order.receipt.tip)).filter(|(_, tip)| tip.amount > 0);
    let later = order.payments.iter().filter(|it| it.tip_for.is_some());
    let tips = own.into_iter().chain(later.map(|it| (it, &it.amount)));
    let rows: Vec<_> =
        tips.map(|(it, tip)| [it.payment_id.to_string(), amount(tip), name(&it.state)]).collect();
    if rows.is_empty() {
        return String::new();
    }
    format!("\n{}", table(["payment", "tip", "state"], rows))
}

/// Formats refunds as a table.
pub(super) fn listed(refunds: &[api::refunds::Refund]) -> String {
    let rows = refunds.iter().map(|refund| {
        [
            refund.refund_id.to_string(),
            local(refund.made_at),
            amount(&refund.amount),
            name(&refund.state),
            name(&refund.fault),
        ]
    });
    table(["refund", "made", "amount", "state", "fault"], rows)
}
