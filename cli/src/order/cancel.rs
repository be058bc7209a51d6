//! `fdctl order cancel`: cancels an order, or shows what the cancellation would cost.

use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::output::{amount, facts, name};
use crate::word::word;
use api::client::ApiCall;
use api::refunds::{AdminCancelRequest, Bill};
use api::wire::Confirmation;
use domain::ids::OrderId;
use domain::order::{CancelReason, Fault};

/// The arguments of `order cancel`.
#[derive(Debug, clap::Args)]
pub(crate) struct Cancel {
    /// Order id, starting with ord_
    id: OrderId,
    /// Reason, such as customer_changed_mind, too_slow, no_courier, duplicate or operator
    #[arg(long, default_value = "operator", value_parser = word::<CancelReason>)]
    reason: CancelReason,
    /// Party that pays for the loss: customer, restaurant, courier or platform; follows from the
    /// reason if omitted
    #[arg(long, value_parser = word::<Fault>)]
    fault: Option<Fault>,
    /// Reason that the restaurant or courier reads if it loses pay
    #[arg(long)]
    explanation: Option<String>,
    /// Cancel nothing: show the cost and who pays it
    #[arg(long)]
    dry_run: bool,
}

impl Cancel {
    /// Cancels the order, or shows the cost.
    ///
    /// # Errors
    /// If the request is rejected, or no node answers.
    pub(super) async fn run(self, global: &GlobalOptions) -> anyhow::Result<Exit> {
        let Self { id, reason, fault, explanation, dry_run } = self;
        let body = AdminCancelRequest { reason, fault, explanation };
        let path = format!("/v1/admin/order/{id}/cancel");
        let city = CityClient::open(global).await?;
        if dry_run {
            let query = [("dry_run", "true".to_owned())];
            let bill: Bill = city.send(ApiCall::post(&path, &body).query(&query)).await?;
            global.output().value(&bill, || facts(billed(&bill)))?;
        } else {
            let Confirmation { index } = city.post_for(&path, &body).await?;
            eprintln!("{id} is cancelled (log index {index})");
        }
        Ok(Exit::Yes)
    }
}

/// Formats who pays for a cancelled order.
pub(super) fn billed(bill: &Bill) -> Vec<(&'static str, String)> {
    let paid = |is: bool| if is { "paid" } else { "not paid" }.to_owned();
    let mut known = vec![
        ("customer", format!("pays {}", amount(&bill.customer_pays))),
        ("kitchen", paid(bill.restaurant_paid)),
        ("courier", paid(bill.courier_paid)),
    ];
    if bill.callout.amount != 0 {
        known.push(("callout", amount(&bill.callout)));
    }
    known.extend(bill.fault.as_ref().map(|fault| ("fault", name(fault))));
    known
}
