//! Lines of a script about a restaurant's own business. The restaurant is `r1` unless `at` names
//! one.

use super::line::ScriptLine;
use super::{NUMBER, Script, digest};
use crate::Command;
use crate::books::BooksCommand;
use crate::calendar::{LocalDate, Range};
use crate::correction::{NewDoor, RequestKey};
use crate::delivery::FailReason;
use crate::ids::{BookingId, OrderId, StandingId};
use crate::ledger::RecordShopPayment;
use crate::money::Money;
use crate::order::{OrderContent, Window};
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

/// Reads a window that opens and closes in these minutes.
fn window(words: &ScriptLine<'_>, at: Timestamp) -> Option<Window> {
    let [from, to] = ["opens", "closes"].map(|it| Some(at.plus_ms(words.number(it)? * MINUTE_MS)));
    Some(Window { from: from?, to: to? })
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
        if let Some(command) = self.standing(words, shop, at) {
            return Some((if words.verb == "book" { "system" } else { shop }, command.into()));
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
                window: window(words, at),
                goods: None,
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
            parcel: Parcel {
                external_id: words.get("till").map(str::to_owned),
                tip: order.tip,
                window: window(words, at),
                ..Parcel::default()
            },
            quoted: None,
            pins: order.pins,
            request: order.request,
        })))
    }

    /// `standing NAME` puts a rule for each day at 11 or at `hour`. `book ORDER of NAME` settles
    /// its next date.
    fn standing(
        &mut self,
        words: &ScriptLine<'_>,
        shop: &str,
        at: Timestamp,
    ) -> Option<ShopCommand> {
        if !matches!(words.verb, "standing" | "book" | "end_standing" | "settle_standing") {
            return None;
        }
        let name = words.get("of").unwrap_or(words.subject);
        let (standing_id, restaurant_id) =
            (StandingId::derive(NUMBER, &[name.as_bytes()]), self.restaurant_id(shop));
        let rule = self.city.standing_deliveries.get(&standing_id).cloned();
        let zone = crate::books::founded(&self.city).ok()?.time_zone.clone();
        self.remember(standing_id.to_string(), name);
        let today = LocalDate::of_entry(at, &zone);
        let day = |key| today.plus_days(words.number(key)?);
        let from = u16::try_from(words.number("hour").unwrap_or(11) * 60).ok()?;
        Some(match words.verb {
            "standing" => ShopCommand::PutStanding(Box::new(PutStanding {
                standing_id,
                restaurant_id,
                new: rule.is_none().then(|| (guest(name), digest(name))),
                if_version: None,
                schedule: StandingSchedule {
                    weekdays: (0..7).collect(),
                    window: Range { from, to: from + 60 },
                    ready_minute: None,
                    first_day: None,
                    last_day: day("last"),
                    skipped: day("skip").into_iter().collect(),
                },
                template: Sealed(vec![4; 60]),
                digest: digest(name),
                distance_m: 900,
            })),
            "end_standing" => ShopCommand::EndStanding(EndStanding { standing_id, restaurant_id }),
            "settle_standing" => {
                let (date, retry) = (day("day")?, words.has("retry"));
                ShopCommand::SettleStanding(SettleStanding {
                    standing_id,
                    restaurant_id,
                    date,
                    retry,
                })
            }
            _ => {
                let date = rule.as_ref().and_then(|it| it.open_dates().next()).unwrap_or(today);
                let Some(ShopCommand::RequestCourier(mut wish)) = self.entered(words, at) else {
                    return None;
                };
                if let Some(rule) = &rule {
                    wish.parcel.window = Some(rule.schedule.window_on(date, &zone));
                    wish.parcel.standing_id = Some(standing_id);
                }
                let (version, request) = (rule.map_or(0, |it| it.version), Some(*wish));
                let wish = BookStanding { standing_id, restaurant_id, version, date, request };
                ShopCommand::BookStanding(Box::new(wish))
            }
        })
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
