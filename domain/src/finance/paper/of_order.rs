//! Issues the receipts and credit notes of an order, one for each of its sellers.

use super::issue::Business;
use super::{
    LineItem, NoInvoice, Paper, PaperKind, PaperLine, PaperReference, PaperSubject, Recipient,
};
use crate::city::Seller;
use crate::ids::PaperId;
use crate::ledger::Payee;
use crate::ledger::refund::RefundDirection;
use crate::money::Money;
use crate::order::Order;
use crate::order::case::OrderCase;
use crate::payment::{Method, Purpose};
use crate::pricing::{ReceiptLine, ReceiptOption};
use crate::refund::parts::{coupon_parts, paid_parts, with_parts};
use crate::refund::{PaidItem, PaidPart, Refund, RefundSplit};
use crate::time::Timestamp;
use crate::view::{Unreadable, View};

/// Lines and tip of one seller.
struct SellerShare {
    seller: Seller,
    lines: Vec<PaperLine>,
    tip: Money,
    paid_by_platform: Money,
}

impl OrderCase {
    /// Issues the receipts of an order that has just ended, if the customer pays for it.
    pub(crate) fn issue_receipts(&mut self, city: &impl View) -> Result<(), Unreadable> {
        let (at, is_cash) = (self.at(), self.payment().method == Method::Cash);
        let buyer = self.order_mut().buyer.take();
        let (changes, order) = self.changes_and_order();
        for share in shares(order, &paid_parts(order), &coupon_parts(order), true) {
            let id =
                PaperId::of_receipt(order.id, share.seller).in_edition(order.corrections.edition);
            let mut paper = begin(city, (id, PaperKind::Receipt), at, order, is_cash, share)?;
            paper.recipient = buyer.clone().map(Recipient::Person);
            paper.translate_dishes(city, order)?;
            changes.issue(city, paper)?;
        }
        Ok(())
    }

    /// Issues the credit notes of a refund, or cancels them if the customer's bank has returned it.
    pub(crate) fn issue_credit_notes(
        &mut self,
        city: &impl View,
        refund: &Refund,
        split: &RefundSplit,
        way: RefundDirection,
    ) -> Result<(), Unreadable> {
        // A tip after the order has no receipt to correct.
        if self.payment().purpose != Purpose::Order {
            return Ok(());
        }
        let (at, is_cash) = (self.at(), self.payment().method == Method::Cash);
        let is_returned = way == RefundDirection::Returned;
        let (changes, order) = self.changes_and_order();
        for mut share in shares(order, &split.parts, &split.coupon_parts, false) {
            let edition = order.corrections.edition;
            let credit = |is_cancelled| {
                PaperId::of_credit_note(refund.id, share.seller, is_cancelled).in_edition(edition)
            };
            let id = credit(is_returned);
            let original = if is_returned {
                city.paper(credit(false))?
            } else {
                share.negate();
                city.paper(PaperId::of_receipt(order.id, share.seller).in_edition(edition))?
            };
            let mut paper = begin(city, (id, PaperKind::CreditNote), at, order, is_cash, share)?;
            paper.no_invoice = Some(NoInvoice::BeforeNumbering);
            if let Some(original) = original {
                // A correction is between the same parties as its original.
                paper.issuer.clone_from(&original.issuer);
                paper.recipient.clone_from(&original.recipient);
                paper.no_invoice = original.no_invoice;
                let date = original.date;
                paper.corrects = original.number().map(|number| PaperReference { number, date });
            }
            paper.translate_dishes(city, order)?;
            changes.issue(city, paper)?;
        }
        Ok(())
    }
}

/// Makes a receipt for an order that ended below feature level 3. It has no number and is not
/// stored. `None` if the customer pays nothing for the order.
///
/// # Errors
/// If the state cannot be read.
pub fn unnumbered_receipt(city: &impl View, order: &Order) -> Result<Option<Paper>, Unreadable> {
    let Some(share) = shares(order, &paid_parts(order), &[], true).pop() else { return Ok(None) };
    let is_cash = city.payment(order.payment_id)?.is_some_and(|it| it.method == Method::Cash);
    let id = PaperId::of_receipt(order.id, share.seller);
    let at = order.ended_at.unwrap_or(order.placed_at);
    let paper = begin(city, (id, PaperKind::Receipt), at, order, is_cash, share)?;
    Ok(Some(Paper { no_invoice: Some(NoInvoice::BeforeNumbering), ..paper }))
}

fn begin(
    city: &impl View,
    name: (PaperId, PaperKind),
    at: Timestamp,
    order: &Order,
    is_cash: bool,
    SellerShare { seller, lines, tip, paid_by_platform }: SellerShare,
) -> Result<Paper, Unreadable> {
    let restaurant_id = order.restaurant_id;
    let subject = PaperSubject::Order { order_id: order.id, restaurant_id, is_cash };
    let mut paper =
        Paper { seller, lines, tip, paid_by_platform, ..Paper::begin(city, name, at, subject)? };
    let restaurant = Business::of_restaurant(city, order.payee_id())?;
    paper.paid_with =
        city.payment(order.payment_id)?.and_then(|it| Some(it.method.local()?.name.clone()));
    match seller {
        Seller::Platform => paper.partner = restaurant.brand,
        Seller::Restaurant => {
            paper.partner = std::mem::replace(&mut paper.issuer, restaurant.party).name;
            paper.payee = Some(Payee::Restaurant(order.payee_id()));
            if !restaurant.is_complete {
                paper.no_invoice = Some(NoInvoice::DetailsMissing);
            }
        }
    }
    Ok(paper)
}

impl SellerShare {
    fn negate(&mut self) {
        (self.tip.0, self.paid_by_platform.0) = (-self.tip.0, -self.paid_by_platform.0);
        for line in &mut self.lines {
            (line.net.0, line.tax.0) = (-line.net.0, -line.tax.0);
        }
    }
}

/// Divides parts of a payment among their sellers, with those that the platform pays. With
/// `is_whole` they are all parts of the order, and the lines also get quantities and discounts.
fn shares(
    order: &Order,
    paid: &[PaidPart],
    by_platform: &[PaidPart],
    is_whole: bool,
) -> Vec<SellerShare> {
    let (tip, paid_by_platform) = (Money::ZERO, Money::ZERO);
    let share = |seller| SellerShare { seller, lines: Vec::new(), tip, paid_by_platform };
    let mut all = [share(Seller::Restaurant), share(Seller::Platform)];
    all[0].paid_by_platform = by_platform.iter().map(PaidPart::gross).sum();
    let has_fees = paid_parts(order)
        .iter()
        .any(|it| it.item.is_fee() && !order.is_restaurants(it.item) && !it.gross().is_zero());
    let of_dishes = usize::from(order.seller() == Seller::Platform);
    let mut previous = None;
    for part in with_parts(paid, by_platform) {
        let is_first = previous.replace(part.item) != Some(part.item) && is_whole;
        let line = |item, quantity, discount| PaperLine {
            item,
            quantity: if is_first { quantity } else { 0 },
            millionths: Some(part.millionths),
            net: part.net,
            tax: part.tax,
            discount: if is_first && by_platform.is_empty() { discount } else { Money::ZERO },
        };
        match part.item {
            PaidItem::Line(place) => {
                let place = usize::try_from(place).unwrap_or(usize::MAX);
                let Some(dish) = order.receipt.lines.get(place) else { continue };
                let item = LineItem::Dish(title(dish));
                all[of_dishes].lines.push(line(item, dish.quantity, dish.discount));
            }
            _ if part.gross().is_zero() => {}
            PaidItem::DeliveryFee => all[if order.kind.own.is_some() { of_dishes } else { 1 }]
                .lines
                .push(line(LineItem::DeliveryFee, 0, Money::ZERO)),
            PaidItem::OtherFees => all[1].lines.push(line(LineItem::OtherFees, 0, Money::ZERO)),
            // Without fees the platform has no receipt that could show the tip.
            PaidItem::Tip => all[if has_fees { 1 } else { of_dishes }].tip.0 += part.net.0,
        }
    }
    all.into_iter().filter(|it| !it.lines.is_empty() || !it.tip.is_zero()).collect()
}

pub(super) fn title(line: &ReceiptLine) -> String {
    let option = |it: &ReceiptOption| match it.quantity {
        1 => it.title.clone(),
        quantity => format!("{quantity} × {}", it.title),
    };
    let options: Vec<String> = line.options.iter().map(option).collect();
    if options.is_empty() {
        return line.title.clone();
    }
    format!("{} ({})", line.title, options.join(", "))
}
