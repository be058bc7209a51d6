//! Decides who may see which event.
//!
//! The table in `event.rs` names the parties of each kind of event. This module finds the people
//! behind them. The customer and restaurant of an order never change, so an event has the same
//! audience live, from the feed, and a month later.

use crate::event::Event;
use crate::ids::{AccountId, CourierId, OrderId, RestaurantId};
use crate::order::Order;

/// A party that an event can be sent to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Party {
    /// The customer of the order.
    Customer,
    /// The restaurant of the order, or the restaurant that the event names.
    Restaurant,
    /// The courier named in the event.
    Courier,
    /// The account named in the event.
    Account,
}

/// Kind of thing that an event can refer to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SubjectKind {
    Order,
    Courier,
    Restaurant,
    Account,
}

/// One kind of event: its name, its recipients and the records that it refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EventKind {
    /// Name in the feed, such as `order.placed`.
    pub name: &'static str,
    /// Parties that receive the event. Operators receive every event.
    pub told: &'static [Party],
    /// Kinds of records that the event refers to.
    pub concerns: &'static [SubjectKind],
    /// Fields of the event's data.
    pub fields: &'static [EventField],
}

/// One field of an event's data.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EventField {
    /// Name of the field, such as `order_id`.
    pub name: &'static str,
    /// Rust type of the field as written in the event's declaration, such as `Option<Timestamp>`.
    pub kind: &'static str,
}

/// Recipients of one event. Operators see every event in addition.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Audience {
    /// The order that the event refers to.
    pub order: Option<OrderId>,
    /// Customer of the order.
    pub customer: Option<AccountId>,
    pub restaurant: Option<RestaurantId>,
    pub courier: Option<CourierId>,
    /// Account that the event is about.
    pub account: Option<AccountId>,
    /// Whether only managers and owners of the restaurant may see it, not kitchen staff.
    pub deciders_only: bool,
}

/// A reader of the feed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Viewer {
    /// A person who sees their own orders and account, and their deliveries if they are a courier.
    Person(AccountId, Option<CourierId>),
    /// Managers and owners of a restaurant, and programs that use its API keys.
    Restaurant(RestaurantId),
    /// Kitchen staff of a restaurant.
    Kitchen(RestaurantId),
    /// A courier on shift.
    Courier(CourierId),
    /// An operator of the platform.
    Operator,
}

impl Event {
    /// Finds the recipients. `order` is the record of [`Event::order_id`], as it is at the event or
    /// later.
    pub fn audience(&self, order: Option<&Order>) -> Audience {
        let kitchen = order.filter(|it| it.came_to_the_kitchen()).map(|it| it.restaurant_id);
        self.audience_with(order.map(|order| order.customer_id), kitchen)
    }

    /// Finds the recipients from the customer of the order, and its restaurant if that has got it.
    pub fn audience_with(
        &self,
        customer: Option<AccountId>,
        kitchen: Option<RestaurantId>,
    ) -> Audience {
        let (order_id, deciders_only) = (self.order_id(), self.is_for_deciders());
        let mut audience = Audience { order: order_id, deciders_only, ..Audience::default() };
        for party in self.recipients() {
            match party {
                Party::Customer => audience.customer = customer,
                Party::Restaurant => audience.restaurant = self.restaurant_id().or(kitchen),
                Party::Courier => audience.courier = self.courier_id(),
                Party::Account => audience.account = self.account_id(),
            }
        }
        audience
    }

    /// Whether only managers and owners of a restaurant may see the event. True for events about
    /// payouts, API keys and webhooks.
    fn is_for_deciders(&self) -> bool {
        let kind = self.name().split('.').next();
        matches!(kind, Some("payout" | "key" | "webhook"))
    }
}

impl Audience {
    /// Whether this reader may see the event.
    pub fn has(&self, viewer: Viewer) -> bool {
        match viewer {
            Viewer::Person(account, courier) => {
                self.customer == Some(account)
                    || self.account == Some(account)
                    || (courier.is_some() && self.courier == courier)
            }
            Viewer::Restaurant(restaurant) => self.restaurant == Some(restaurant),
            Viewer::Kitchen(restaurant) => {
                self.restaurant == Some(restaurant) && !self.deciders_only
            }
            Viewer::Courier(courier) => self.courier == Some(courier),
            Viewer::Operator => true,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::entry::Stamp;
    use crate::order::OrderState;
    use crate::order::StepKind;
    use crate::time::Timestamp;

    #[test]
    fn every_event_kind_contains_the_ids_needed_to_find_its_recipients() {
        for kind in Event::KINDS {
            let names = |concern| kind.concerns.contains(&concern);
            for party in kind.told {
                let found = match party {
                    Party::Customer => names(SubjectKind::Order),
                    Party::Restaurant => {
                        names(SubjectKind::Order) || names(SubjectKind::Restaurant)
                    }
                    Party::Courier => names(SubjectKind::Courier),
                    Party::Account => names(SubjectKind::Account),
                };
                assert!(found, "{}: who is its {party:?}?", kind.name);
            }
        }
        let mut names: Vec<_> = Event::KINDS.iter().map(|kind| kind.name).collect();
        names.sort_unstable();
        names.dedup();
        assert_eq!(names.len(), Event::KINDS.len(), "two events of one name");
    }

    #[test]
    fn events_of_an_order_awaiting_payment_are_hidden_from_its_restaurant() {
        let (order_id, restaurant_id) = (OrderId([1; 16]), RestaurantId([2; 16]));
        let stamp = Stamp::newest(7, Timestamp(0));
        let mut order = Order::new(order_id, AccountId([3; 16]), restaurant_id, &stamp);
        let cancelled = Event::OrderCancelled {
            order_id,
            restaurant_id,
            reason: crate::order::CancelReason::PaymentFailed,
            fault: crate::order::Fault::Customer,
        };
        let step = |order: &mut Order, state| {
            let what = StepKind::Order(state);
            order.add_step(stamp.at, what, None);
        };
        step(&mut order, OrderState::Pending);
        let total = crate::money::Money(5);
        let pending = Event::OrderPending { order_id, restaurant_id, total };
        for event in [&pending, &cancelled] {
            let audience = event.audience(Some(&order));
            assert!(audience.has(Viewer::Person(order.customer_id, None)));
            assert!(!audience.has(Viewer::Restaurant(restaurant_id)), "{}", event.name());
        }

        step(&mut order, OrderState::Placed);
        step(&mut order, OrderState::Cancelled);
        assert!(cancelled.audience(Some(&order)).has(Viewer::Restaurant(restaurant_id)));
        assert!(!pending.audience(Some(&order)).has(Viewer::Restaurant(restaurant_id)));
    }

    #[test]
    fn each_role_sees_only_events_addressed_to_it() {
        for kind in Event::KINDS {
            let told = |party| kind.told.contains(&party);
            let (own, other) = ([1; 16], [2; 16]);
            let audience = Audience {
                order: Some(OrderId(own)),
                customer: told(Party::Customer).then_some(AccountId([3; 16])),
                restaurant: told(Party::Restaurant).then_some(RestaurantId(own)),
                courier: told(Party::Courier).then_some(CourierId(own)),
                account: told(Party::Account).then_some(AccountId([4; 16])),
                deciders_only: false,
            };
            let sees = |viewer| audience.has(viewer);
            let customer = Viewer::Person(AccountId([3; 16]), None);
            assert_eq!(sees(customer), told(Party::Customer), "{}", kind.name);
            let account = Viewer::Person(AccountId([4; 16]), None);
            assert_eq!(sees(account), told(Party::Account), "{}", kind.name);
            let restaurant = Viewer::Restaurant(RestaurantId(own));
            assert_eq!(sees(restaurant), told(Party::Restaurant), "{}", kind.name);
            let cook = Viewer::Kitchen(RestaurantId(own));
            assert_eq!(sees(cook), told(Party::Restaurant), "{}", kind.name);
            let decides = Audience { deciders_only: true, ..audience };
            assert!(!decides.has(cook) && decides.has(restaurant) == sees(restaurant));
            for courier in [
                Viewer::Courier(CourierId(own)),
                Viewer::Person(AccountId(other), Some(CourierId(own))),
            ] {
                assert_eq!(sees(courier), told(Party::Courier), "{}", kind.name);
            }
            for stranger in [
                Viewer::Person(AccountId(other), Some(CourierId(other))),
                Viewer::Person(AccountId(own), None),
                Viewer::Restaurant(RestaurantId(other)),
                Viewer::Kitchen(RestaurantId(other)),
                Viewer::Courier(CourierId(other)),
            ] {
                assert!(!sees(stranger), "{} and {stranger:?}", kind.name);
            }
            assert!(sees(Viewer::Operator));
        }
    }

    #[test]
    fn kitchen_staff_see_no_payouts_keys_or_webhooks() {
        let restaurant_id = RestaurantId([2; 16]);
        let (payout_id, amount) = (crate::ids::PayoutId([1; 16]), crate::money::Money(900));
        let key_id = crate::ids::ApiKeyId([1; 16]);
        let webhook_id = crate::ids::WebhookId([1; 16]);
        let restaurant = Some(restaurant_id);
        for (event, hears) in [
            (Event::RestaurantPaidOut { payout_id, restaurant_id, amount }, false),
            (Event::KeyMade { key_id, restaurant_id: restaurant }, false),
            (Event::WebhookDropped { webhook_id, restaurant_id: restaurant }, false),
            (Event::MenuChanged { restaurant_id, version: 3 }, true),
        ] {
            let audience = event.audience(None);
            assert!(audience.has(Viewer::Restaurant(restaurant_id)), "{}", event.name());
            assert_eq!(audience.has(Viewer::Kitchen(restaurant_id)), hears, "{}", event.name());
        }
    }
}
