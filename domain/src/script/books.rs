//! Script commands of the desk: `hand_in carl amount 900`, `withheld r1 order o1 refuse`
//! for all withheld pay of that order, `withheld carl courier pay`, `correct o1 not_delivered
//! platform`, `correct o1 under_way`, `correct o1 unpaid`, and `raise o1 amount 9000`.

use super::line::ScriptLine;
use super::{NUMBER, Script, digest};
use crate::Command;
use crate::books::BooksCommand;
use crate::correction::{
    CorrectDelivered, CorrectionCommand, DeliveryTruth, RaisePayment, RequestKey,
};
use crate::ids::{BookingId, PaymentId};
use crate::ledger::{HandInCash, Payee};
use crate::money::Money;
use crate::payout::{DecideUncollected, UncollectedPay};

impl Script {
    pub(super) fn desk(&mut self, words: &ScriptLine<'_>) -> Option<(&'static str, Command)> {
        let index = self.city.index.to_be_bytes();
        let (booking_id, request) = (BookingId::derive(NUMBER, &[&index]), digest(""));
        let books = |wish| Command::Books(Box::new(wish));
        let command = match words.verb {
            "hand_in" => books(BooksCommand::HandInCash(HandInCash {
                booking_id,
                courier_id: self.courier_id(words.subject),
                amount: Money(words.number("amount")?),
                request,
            })),
            "withheld" => {
                let payee = self.payee(words);
                let order_id = words.get("order").map(|name| self.order_id(name));
                let rows = self.withheld(payee).into_iter();
                let rows = rows.filter(|it| order_id.is_none() || it.order_id == order_id);
                books(BooksCommand::DecideUncollected(DecideUncollected {
                    booking_id,
                    payee,
                    order_id,
                    amount: rows.map(|it| it.amount).sum(),
                    pay: words.has("pay"),
                    reason: "looked at".to_owned(),
                    request,
                }))
            }
            "correct" => {
                let id = digest(&self.city.index.to_string());
                Command::from(CorrectionCommand::CorrectDelivered(CorrectDelivered {
                    order_id: self.order_id(words.subject),
                    key: RequestKey { id, content: id },
                    truth: words.choose(&[
                        ("under_way", DeliveryTruth::UnderWay),
                        ("not_delivered", DeliveryTruth::NotDelivered),
                        ("unpaid", DeliveryTruth::CashNotCollected),
                    ])?,
                    fault: super::after_order::fault(words),
                    reason: "looked at".to_owned(),
                }))
            }
            "raise" => Command::from(CorrectionCommand::RaisePayment(RaisePayment {
                order_id: self.order_id(words.subject),
                payment_id: PaymentId::derive(NUMBER, &[&index]),
                amount: Money(words.number("amount")?),
                card: None,
            })),
            _ => return None,
        };
        Some(("op", command))
    }

    /// The restaurant of a line, or its courier if the line has that word.
    pub(super) fn payee(&mut self, words: &ScriptLine<'_>) -> Payee {
        if words.has("courier") {
            Payee::Courier(self.courier_id(words.subject))
        } else {
            Payee::Restaurant(self.restaurant_id(words.subject))
        }
    }

    /// Pay of a restaurant or courier for which no money has come in.
    pub fn withheld(&self, payee: Payee) -> Vec<UncollectedPay> {
        let balance = self.city.balances.get(&payee.holder());
        balance.map_or_else(Vec::new, |it| it.still_uncollected(&self.city).expect("in memory"))
    }
}
