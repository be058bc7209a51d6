//! Script commands of the desk: `hand_in carl amount 900`, `withheld r1 order o1 refuse`
//! for all withheld pay of that order, `withheld carl courier pay`, `correct o1 not_delivered
//! platform`, `correct o1 under_way`, `correct o1 unpaid`, and `raise o1 amount 9000`. Changes at
//! the price that the city names: `add o1: 2 ramen`, `move o1 metres 4000`, `agree o1`, `disagree
//! o1`, and the kitchen's `add_them o1`. Pay: `adjust r1 amount 500`, `sell r1 to buyer`.

use super::line::ScriptLine;
use super::{NUMBER, Script, digest};
use crate::books::BooksCommand;
use crate::correction::{
    AddDishes, AnswerAddition, AnswerChange, ChangeOrder, CorrectDelivered, CorrectionCommand,
    DeliveryTruth, NewDoor, RaisePayment, RequestKey,
};
use crate::ids::{BookingId, PaymentId};
use crate::ledger::{AdjustPay, HandInCash, Payee};
use crate::money::Money;
use crate::payout::{CompanyName, DecideUncollected, SetRestaurantCompany, UncollectedPay};
use crate::{Command, Rejection, Verdict};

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
            "adjust" => books(BooksCommand::AdjustPay(AdjustPay {
                booking_id,
                payee: self.payee(words),
                amount: Money(words.number("amount")?),
                reason: "looked at".to_owned(),
                request,
            })),
            "sell" => books(BooksCommand::SetRestaurantCompany(SetRestaurantCompany {
                restaurant_id: self.restaurant_id(words.subject),
                name: CompanyName {
                    legal_name: words.need("to").into(),
                    vat_id: words.need("to").into(),
                },
                is_sold: !words.has("only_named"),
            })),
            _ => self.change(words)?.into(),
        };
        Some(("op", command))
    }

    fn change(&mut self, words: &ScriptLine<'_>) -> Option<CorrectionCommand> {
        if !["add", "move", "agree", "disagree", "add_them"].contains(&words.verb) {
            return None;
        }
        let (order_id, id) = (self.order_id(words.subject), digest(&self.city.index.to_string()));
        let (order, key) =
            (self.city.orders.get(&order_id).cloned(), RequestKey { id, content: id });
        let corrections = order.as_ref().map(|it| it.corrections.clone()).unwrap_or_default();
        let (basket, restaurant_id) = (self.basket(words), self.restaurant_id("r1"));
        let door = order.and_then(|it| it.destination.clone()).map(|mut destination| {
            let distance_m = words.number("metres").and_then(|it| it.try_into().ok()).unwrap_or(0);
            destination.position.lat_e7 += 50_000;
            NewDoor { destination, distance_m, road: None }
        });
        let start = words.clock("slot").map(|ms| self.midnight.plus_ms(ms));
        let when = start.map(|start| crate::order::OrderTiming::Slot { start });
        let wish = |expected_total| match words.verb {
            "add" => {
                let basket = basket.clone();
                CorrectionCommand::AddDishes(AddDishes {
                    order_id,
                    key,
                    basket,
                    expected_total,
                    pin: None,
                })
            }
            "move" => CorrectionCommand::Change(ChangeOrder {
                order_id,
                key,
                door: door.clone().filter(|_| when.is_none()),
                contact: None,
                note: None,
                when,
                forecast: None,
                expected_total,
                keep_price: words.has("keep_price"),
            }),
            "add_them" => {
                let revision = corrections.addition.as_ref().map_or(0, |it| it.revision);
                CorrectionCommand::AnswerAddition(AnswerAddition {
                    order_id,
                    restaurant_id,
                    revision,
                    accept: true,
                })
            }
            verb => {
                let revision = corrections.proposed.as_ref().map_or(0, |it| it.revision);
                let accept = verb == "agree";
                CorrectionCommand::AnswerChange(AnswerChange {
                    order_id,
                    key,
                    revision,
                    accept,
                    expected_total: None,
                })
            }
        };
        let (at, operator) = (self.city.at, self.actor("op", self.city.at));
        Some(match self.city.clone().propose(at, operator, wish(None).into()).verdict {
            Verdict::No(Rejection::PriceChanged { receipt }) => wish(Some(receipt.total)),
            Verdict::No(_) | Verdict::Yes { .. } => wish(None),
        })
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
