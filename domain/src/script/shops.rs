//! Lines of a script about a restaurant's own business. The restaurant is `r1` unless `at` names
//! one.

use super::line::ScriptLine;
use super::{NUMBER, Script, digest};
use crate::Command;
use crate::books::BooksCommand;
use crate::correction::{NewDoor, RequestKey};
use crate::delivery::FailReason;
use crate::ids::{BookingId, OrderId};
use crate::ledger::RecordShopPayment;
use crate::money::Money;
use crate::order::OrderContent;
use crate::sealed::{KeyName, Sealed};
use crate::shop::ShopCommand;
use crate::shop::*;
use crate::time::{MINUTE_MS, Timestamp};

fn guest(name: &str) -> Guest {
    Guest {
        key: KeyName(OrderId::derive(NUMBER, &[name.as_bytes()]).0),
        name: Sealed(vec![1; 40]),
        contact: Sealed(vec![2; 30]),
    }
}

impl Script {
    pub(super) fn shops<'a>(
        &mut self,
        words: &ScriptLine<'a>,
        at: Timestamp,
    ) -> Option<(&'a str, Command)> {
        let (shop, name) = (words.get("at").unwrap_or("r1"), words.subject);
        let money = |key| words.number(key).map(Money);
        if matches!(words.verb, "hire" | "phone_order") {
            return Some((shop, self.entered(words, at)?.into()));
        }
        if !matches!(words.verb, "rehire" | "unhire" | "bring" | "pass_on") {
            return Some(("op", self.shop_terms(words)?));
        }
        let (order_id, restaurant_id) = (self.order_id(name), self.restaurant_id(shop));
        let key = digest(&format!("{words:?}"));
        let command = match words.verb {
            "rehire" => ShopCommand::ChangeRequested(Box::new(ChangeRequested {
                order_id,
                restaurant_id,
                key: RequestKey { id: key, content: key },
                door: None,
                contact: None,
                note: None,
                ready_at: words.number("in").map(|it| at.plus_ms(it * MINUTE_MS)),
                cash: money("collect"),
                tip: money("tip"),
            })),
            "unhire" => ShopCommand::CancelRequested(CancelRequested { order_id, restaurant_id }),
            "pass_on" => ShopCommand::PassToCity(PassToCity { order_id, restaurant_id }),
            _ => {
                let step = words.choose(&[
                    ("out", OwnStep::Out),
                    ("delivered", OwnStep::Delivered),
                    ("absent", OwnStep::Failed(FailReason::CustomerAbsent)),
                ])?;
                ShopCommand::AdvanceOwn(AdvanceOwnDelivery {
                    order_id,
                    restaurant_id,
                    step,
                    pin: None,
                })
            }
        };
        Some((shop, command.into()))
    }

    fn entered(&mut self, words: &ScriptLine<'_>, at: Timestamp) -> Option<ShopCommand> {
        let (Command::PlaceOrder(order), guest) = (self.place(words), guest(words.subject)) else {
            return None;
        };
        if words.verb == "phone_order" {
            return Some(ShopCommand::PlacePhoneOrder(Box::new(PlacePhoneOrder {
                guest,
                order: *order,
                caller: words.get("for").map(|name| digest(&format!("{name}@example.org"))),
            })));
        }
        let OrderContent::Basket(wanted) = order.goods else { return None };
        Some(ShopCommand::RequestCourier(Box::new(RequestCourier {
            order_id: order.order_id,
            restaurant_id: wanted.restaurant_id,
            guest,
            door: NewDoor {
                destination: wanted.destination?,
                distance_m: wanted.distance_m,
                road: None,
            },
            contact: (Sealed(vec![3; 40]), 7),
            note: order.note,
            ready_at: at,
            arrival: None,
            size: 1,
            cash: Money(words.number("collect").unwrap_or(0)),
            parcel: Parcel { external_id: None, tip: order.tip, proof: None, min_age: 0 },
            quoted: None,
            pins: order.pins,
            request: order.request,
        })))
    }

    fn shop_terms(&mut self, words: &ScriptLine<'_>) -> Option<Command> {
        Some(match words.verb {
            "shop" => ShopCommand::SetSettings(SetShopSettings {
                restaurant_id: self.restaurant_id(words.subject),
                delivered_by: words
                    .choose(&[("city", DeliveredBy::City), ("both", DeliveredBy::Both)]),
                ride_minutes: None,
                hidden: None,
                sms: None,
                slug: words.get("slug").map(str::to_owned),
            })
            .into(),
            "credit" => ShopCommand::SetAgreement(SetAgreement {
                restaurant_id: self.restaurant_id(words.subject),
                terms: AgreedTerms {
                    credit_limit: words.number("limit").map(Money),
                    ..AgreedTerms::default()
                },
            })
            .into(),
            "shop_paid" => {
                Command::Books(Box::new(BooksCommand::RecordShopPayment(RecordShopPayment {
                    booking_id: BookingId::derive(
                        NUMBER,
                        &[b"shop", words.need("amount").as_bytes()],
                    ),
                    payee_id: self.restaurant_id(words.subject),
                    amount: Money(words.number("amount")?),
                    request: digest(""),
                })))
            }
            _ => return None,
        })
    }
}
