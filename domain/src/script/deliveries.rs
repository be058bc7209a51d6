//! Script commands of couriers, pickup counters and operators.
//!
//! Steps accept `since 12:10:00`, `fence 2`, `event e1`, and proof: `pin 1234`, `code 4321`, `photo
//! p1`, `signature s1`, `age`, `metres 200`.

use super::line::ScriptLine;
use super::{Script, digest, sealed};
use crate::Command;
use crate::courier::SetCourierRules;
use crate::delivery::*;
use crate::ids::*;
use crate::image::{ImageHash, PutImage, Variant};
use crate::order::{HandOverOrder, NoShowOrder};
use crate::sealed::Sealed;
use crate::tracking::*;
use crate::working::{SetHourlyCost, WorkingCommand};

impl Script {
    pub(super) fn deliveries(&mut self, words: &ScriptLine<'_>) -> Option<(&'static str, Command)> {
        let order_id = self.order_id(words.subject);
        let delivery_id = DeliveryId::of(order_id);
        let delivery = self.city.deliveries.get(&delivery_id);
        let seen = delivery.map_or(0, |delivery| delivery.fence);
        let fence = words.number("fence").and_then(|number| number.try_into().ok());
        let courier_id = self.courier_id(words.get("to").or(words.get("by")).unwrap_or(""));
        let occurred_at = words.clock("since").map(|ms| self.midnight.plus_ms(ms));
        let event_id = words.get("event").map(digest);
        let proof = proof(words);
        let advance = |to| {
            let wish =
                AdvanceDelivery { courier_id, order_id, to, fence, occurred_at, event_id, proof };
            ("carl", Command::AdvanceDelivery(wish))
        };
        Some(match words.verb {
            "offer" => {
                let fence = fence.unwrap_or(seen);
                let wish = OfferDelivery { delivery_id, courier_id, fence, key: None };
                ("system", Command::OfferDelivery(wish))
            }
            "take" => ("carl", Command::TakeOffer(TakeOffer { courier_id, order_id, fence })),
            "decline" => {
                ("carl", Command::DeclineOffer(DeclineOffer { courier_id, order_id, fence }))
            }
            "drop" => ("carl", Command::DropDelivery(DropDelivery { courier_id, order_id, fence })),
            "unassign" => {
                let reason = String::new();
                (
                    "op",
                    Command::UnassignDelivery(UnassignDelivery { delivery_id, reason, key: None }),
                )
            }
            "at_store" => advance(Progress::AtStore),
            "pick_up" => advance(Progress::PickedUp),
            "at_door" => advance(Progress::AtDoor),
            "deliver" => advance(Progress::Delivered),
            "return" => advance(Progress::Returning),
            "returned" => advance(Progress::Returned),
            "fail" => {
                let reasons = [
                    ("absent", FailReason::CustomerAbsent),
                    ("refused", FailReason::Refused),
                    ("unsafe", FailReason::Unsafe),
                ];
                let reason = words.choose(&reasons).unwrap_or(FailReason::Damaged);
                let wish = FailDelivery {
                    courier_id,
                    order_id,
                    reason,
                    fence,
                    occurred_at,
                    event_id,
                    away: words.has("away"),
                };
                ("carl", Command::FailDelivery(wish))
            }
            _ => return self.dispatch(words),
        })
    }

    /// Parses the commands of planned dispatch: `plan o1 to carl`, `join o2 to carl`, `recall o1 to
    /// carl`, `swap o1 to carl and o2 with cora` and `auto carl on`. `stale` gives the courier an
    /// old version.
    fn dispatch(&mut self, words: &ScriptLine<'_>) -> Option<(&'static str, Command)> {
        let mut pairing = |order: &str, courier: &str| {
            let delivery_id = DeliveryId::of(self.order_id(order));
            let courier_id = self.courier_id(words.get(courier).unwrap_or(""));
            let seen = self.city.deliveries.get(&delivery_id).map_or(0, |it| it.fence);
            let fence = words.number("fence").and_then(|it| it.try_into().ok()).unwrap_or(seen);
            let version = self.city.couriers.get(&courier_id).map_or(0, |it| it.revision);
            let version = version.saturating_sub(u64::from(words.has("stale")));
            DeliveryPairing { delivery_id, fence, courier_id, version }
        };
        let planned = |pairing| PlannedDelivery { pairing, candidates: Vec::new() };
        let command = match words.verb {
            "plan" => DispatchCommand::Offer(planned(pairing(words.subject, "to"))),
            "join" => DispatchCommand::Join(planned(pairing(words.subject, "to"))),
            "recall" => DispatchCommand::Withdraw(pairing(words.subject, "to")),
            "swap" => {
                let first = pairing(words.subject, "to");
                DispatchCommand::Swap([first, pairing(words.need("and"), "with")])
            }
            "employ" => {
                let cost =
                    words.get("cost").map(|it| crate::money::Money(it.parse().expect("an amount")));
                let from = words.get("from").map(|day| day.parse().expect("a date"));
                let wish = SetHourlyCost { courier_id: self.courier_id(words.subject), cost, from };
                return Some(("op", WorkingCommand::SetHourlyCost(wish).into()));
            }
            "auto" => {
                let (courier_id, auto_accept) = (self.courier_id(words.subject), words.has("on"));
                let rules = DispatchCommand::Rules(SetCourierRules { courier_id, auto_accept });
                return Some(("carl", Command::Dispatch(Box::new(rules))));
            }
            _ => return self.tracking(words),
        };
        Some(("system", Command::Dispatch(Box::new(command))))
    }

    /// Parses the commands about positions: `arrive o1 of carl`, with `door` for the door,
    /// `trail o1 of carl`, `see_trail o1`, and `quarantine carl`, with `off` for its end.
    fn tracking(&mut self, words: &ScriptLine<'_>) -> Option<(&'static str, Command)> {
        let (who, command) = match words.verb {
            "arrive" => {
                let order_id = self.order_id(words.subject);
                let courier_id = self.courier_id(words.need("of"));
                let seen = self.city.deliveries.get(&DeliveryId::of(order_id)).map(|it| it.fence);
                let fence = words.number("fence").and_then(|it| it.try_into().ok()).or(seen);
                let at_door = words.has("door");
                let wish = RecordArrival {
                    order_id,
                    courier_id,
                    fence: fence.unwrap_or(0),
                    place: if at_door { ArrivalPlace::Door } else { ArrivalPlace::Store },
                    age_ms: 40,
                    accuracy_m: Some(8),
                };
                ("system", TrackingCommand::Arrive(wish))
            }
            "trail" => {
                let order_id = self.order_id(words.subject);
                let courier_id = self.courier_id(words.need("of"));
                let wish = StoreTrail { order_id, courier_id, points: Sealed(b"way".to_vec()) };
                ("system", TrackingCommand::StoreTrail(wish))
            }
            "see_trail" => {
                let order_id = self.order_id(words.subject);
                ("op", TrackingCommand::ReadTrail(ReadTrail { order_id }))
            }
            "quarantine" => {
                let (courier_id, quarantined) = (self.courier_id(words.subject), !words.has("off"));
                let wish = SetQuarantine { courier_id, quarantined, score: 100 };
                ("system", TrackingCommand::Quarantine(wish))
            }
            _ => return None,
        };
        Some((who, Command::Tracking(Box::new(command))))
    }

    /// Parses commands about pickup, proof of delivery, and operators' decisions.
    pub(super) fn proofs(&mut self, words: &ScriptLine<'_>) -> Option<(&'static str, Command)> {
        if words.verb == "photo" {
            return Some(("carl", picture(self, words)));
        }
        let order_id = self.order_id(words.subject);
        let delivery_id = DeliveryId::of(order_id);
        let restaurant_id = self.restaurant_id(words.get("at").or(words.get("by")).unwrap_or(""));
        let courier_id = self.courier_id(words.get("by").unwrap_or("carl"));
        let fence = words.number("fence").and_then(|number| number.try_into().ok());
        let Proof { photo, signature, .. } = proof(words);
        Some(match words.verb {
            "hand_over" => {
                let pin = words.get("pin").map(digest);
                let wish = HandOverOrder { order_id, restaurant_id, pin };
                ("r1", Command::HandOverOrder(wish))
            }
            "no_show" => ("r1", Command::NoShowOrder(NoShowOrder { order_id, restaurant_id })),
            "contact" => {
                let event_id = digest(words.need("event"));
                ("carl", Command::LogContact(LogContact { courier_id, order_id, fence, event_id }))
            }
            "attach" => {
                let wish = AttachProof { courier_id, order_id, fence, photo, signature };
                ("carl", Command::AttachProof(wish))
            }
            "meet" | "remake" => ("op", rescue(self, words, delivery_id)),
            "direct" => {
                let directions = [
                    ("returning", Direction::Returning),
                    ("returned", Direction::Returned),
                    ("disposed", Direction::Disposed),
                    ("resumed", Direction::Resumed),
                    ("lost", Direction::Lost),
                    ("delivered", Direction::Delivered),
                ];
                let to = words.choose(&directions).unwrap_or_else(|| words.wrong("direction"));
                let reason = String::new();
                ("op", Command::DirectDelivery(DirectDelivery { delivery_id, to, reason }))
            }
            _ => return None,
        })
    }
}

/// Parses `meet o1` for a hand-over and `remake o1`, with `from carl`, `to cora` and `unpaid`.
fn rescue(script: &mut Script, words: &ScriptLine<'_>, delivery_id: DeliveryId) -> Command {
    let [from, to] = ["from", "to"].map(|key| words.get(key).map(|name| script.courier_id(name)));
    let door = script.city.deliveries.get(&delivery_id).map(|delivery| delivery.drop);
    let by = match door.filter(|_| words.verb == "meet") {
        Some(place) => Rescue::HandOver { place, note: None, to },
        None => Rescue::Remake,
    };
    let pay_courier = !words.has("unpaid");
    let wish = RescueDelivery { delivery_id, from, by, pay_courier, reason: String::new() };
    Command::Dispatch(Box::new(DispatchCommand::Rescue(wish)))
}

/// Parses the proof in a line.
fn proof(words: &ScriptLine<'_>) -> Proof {
    Proof {
        pin: words.get("pin").map(digest),
        code: words.get("code").map(digest),
        photo: words.get("photo").map(hash),
        signature: words.get("signature").map(hash),
        age_checked: words.has("age"),
        door_distance_m: words.number("metres").and_then(|metres| metres.try_into().ok()),
    }
}

/// Parses `photo p1 by carl`, which uploads a private image. `for alice` encrypts it with her key,
/// and `open` makes it public.
fn picture(script: &mut Script, words: &ScriptLine<'_>) -> Command {
    let variant = Variant { width: 320, extension: "jpg".to_owned(), bytes: sealed(words.subject) };
    Command::PutImage(Box::new(PutImage {
        hash: hash(words.subject),
        private: !words.has("open"),
        closed_for: words.get("for").map(|name| script.account_id(name)),
        variants: vec![variant],
    }))
}

pub(super) fn hash(name: &str) -> ImageHash {
    let digest = digest(name);
    ImageHash(std::array::from_fn(|place| digest.0[place]))
}
