//! Makes many whole orders quickly, by proposing their commands without HTTP. Encrypted values are
//! random bytes of the usual length.

use super::Shop;
use crate::people::{DOOR, TestCourier, TestKitchen, TestPerson};
use domain::delivery::{AdvanceDelivery, OfferDelivery, Progress, Proof, TakeOffer};
use domain::ids::{AccountId, CityNumber, DeliveryId, OrderId};
use domain::image::{ImageHash, PutImage, Variant};
use domain::money::Money;
use domain::order::{AcceptOrder, Destination, OrderContent, OrderRequest, PlaceOrder, ReadyOrder};
use domain::order::{Pin, Pins};
use domain::payment::Method;
use domain::position::Position;
use domain::pricing::BasketLine;
use domain::sealed::{Digest, Sealed};
use domain::{Actor, Command, Proposal, Verdict};
use futures_util::future::join_all;
use ring::rand::{SecureRandom, SystemRandom};
use serde_json::json;

/// Restaurants, customers and couriers for many orders.
pub(super) struct Crowd {
    kitchens: Vec<TestKitchen>,
    pub(super) customers: Vec<TestPerson>,
    couriers: Vec<TestCourier>,
    photo_bytes: usize,
}

/// A placed order.
struct Sale<'a> {
    id: OrderId,
    customer: AccountId,
    kitchen: &'a TestKitchen,
    has_photo: bool,
}

fn random<const N: usize>() -> [u8; N] {
    sealed(N).0.try_into().unwrap()
}

fn sealed(length: usize) -> Sealed {
    let mut bytes = vec![0; length];
    SystemRandom::new().fill(&mut bytes).unwrap();
    Sealed(bytes)
}

async fn propose(shop: &Shop, by: &TestPerson, command: Command) {
    let actor =
        Actor::Account { account_id: by.account_id.parse().unwrap(), session_id: None, epoch: 0 };
    let (name, request_id) =
        (command.name(), format!("req-5e3b-{:x}", u64::from_be_bytes(random())));
    let log = shop.city.log(shop.city.running()[0]);
    let applied =
        log.propose(&Proposal { actor, request_id, command }, crate::city::PATIENCE).await;
    let verdict = applied.unwrap().verdict;
    assert!(matches!(verdict, Verdict::Yes { .. }), "{name}: {verdict:?}");
}

impl Crowd {
    /// Signs up this many restaurants, customers and couriers.
    pub(super) async fn gather(shop: &Shop, counts: [usize; 3], photo_bytes: usize) -> Self {
        let (mut kitchens, mut customers, mut couriers) = (Vec::new(), Vec::new(), Vec::new());
        for number in 0..counts[0] {
            kitchens.push(shop.city.kitchen(&shop.founder, &format!("Cantina {number}")).await);
        }
        for _ in 0..counts[1] {
            customers.push(shop.city.somebody().await);
        }
        for _ in 0..counts[2] {
            couriers.push(shop.city.courier(&shop.founder).await);
        }
        Self { kitchens, customers, couriers, photo_bytes }
    }

    /// Places, pays and delivers orders, every tenth with a photo. Returns their ids.
    pub(super) async fn orders(&self, shop: &Shop, count: usize) -> Vec<OrderId> {
        let mut ids = Vec::new();
        // Each customer has one open order at a time.
        for numbers in Vec::from_iter(0..count).chunks(self.customers.len()) {
            let first = usize::from(u16::from_be_bytes(random()));
            let sales =
                join_all(numbers.iter().map(|number| self.place(shop, first + number))).await;
            shop.settled().await;
            let lanes = self.couriers.iter().enumerate().map(async |(lane, courier)| {
                let online = json!({"courier_id": courier.courier_id, "online": true});
                let online = Command::SetCourierOnline(serde_json::from_value(online).unwrap());
                propose(shop, &courier.person, online).await;
                for sale in sales.iter().skip(lane).step_by(self.couriers.len()) {
                    self.deliver(shop, sale, courier).await;
                }
            });
            join_all(lanes).await;
            ids.extend(sales.iter().map(|sale| sale.id));
        }
        shop.settled().await;
        ids
    }

    async fn place(&self, shop: &Shop, number: usize) -> Sale<'_> {
        let [place, bowls, north, east] = random::<4>();
        let kitchen = &self.kitchens[usize::from(place) % self.kitchens.len()];
        let customer = &self.customers[number % self.customers.len()];
        let line = |(dish, quantity): (&String, u8)| -> BasketLine {
            let line = json!({"dish_id": dish, "quantity": quantity, "options": []});
            serde_json::from_value(line).unwrap()
        };
        let e7 = |degrees: f64, steps: u8| (degrees * 1e7) as i32 + i32::from(steps) * 397;
        let position = Position { lat_e7: e7(DOOR.0, north), lng_e7: e7(DOOR.1, east) };
        let goods = OrderContent::Basket(OrderRequest {
            restaurant_id: kitchen.id.parse().unwrap(),
            basket: [(&kitchen.ramen, 1 + bowls % 3), (&kitchen.gyoza, 1)].map(line).into(),
            fulfilment: Default::default(),
            when: Default::default(),
            destination: Some(Destination { position, address: sealed(90) }),
            distance_m: 900 + 5 * u32::from(north),
            road: None,
            coupon_code: None,
            forecast: None,
        });
        let handover = Some(Pin { digest: Digest(random()), sealed: sealed(33) });
        let id = OrderId::derive(CityNumber(shop.city.config(1).city.number), &[&random::<16>()]);
        let order = PlaceOrder {
            from_page: false,
            order_id: id,
            goods,
            forecast: None,
            method: Method::Card { token: "tok_visa".to_owned() },
            saved_revision: None,
            tip: Money(100),
            note: Sealed::default(),
            contact: None,
            phone_tag: None,
            buyer: None,
            allergies: None,
            contactless: false,
            pin_at_door: false,
            pins: Pins { handover, ..Pins::default() },
            expected_total: None,
            marks: Default::default(),
            request: Digest(random()),
        };
        propose(shop, customer, Command::PlaceOrder(Box::new(order))).await;
        let has_photo = number.is_multiple_of(10);
        Sale { id, customer: customer.account_id.parse().unwrap(), kitchen, has_photo }
    }

    async fn deliver(&self, shop: &Shop, sale: &Sale<'_>, courier: &TestCourier) {
        let (order_id, restaurant_id) = (sale.id, sale.kitchen.id.parse().unwrap());
        let (courier_id, staff) = (courier.courier_id.parse().unwrap(), &sale.kitchen.staff);
        let accept = AcceptOrder { order_id, restaurant_id, ready_at: None };
        propose(shop, staff, Command::AcceptOrder(accept)).await;
        propose(shop, staff, Command::ReadyOrder(ReadyOrder { order_id, restaurant_id })).await;
        let offer = OfferDelivery {
            delivery_id: DeliveryId::of(order_id),
            courier_id,
            fence: 0,
            key: None,
        };
        propose(shop, &shop.founder, Command::OfferDelivery(offer)).await;
        let take = TakeOffer { courier_id, order_id, fence: None };
        propose(shop, &courier.person, Command::TakeOffer(take)).await;
        let photo = sale.has_photo.then(|| ImageHash(random()));
        for to in [Progress::AtStore, Progress::PickedUp, Progress::AtDoor, Progress::Delivered] {
            let photo = photo.filter(|_| to == Progress::Delivered);
            if let Some(hash) = photo {
                let (extension, bytes) = ("jpg".to_owned(), sealed(self.photo_bytes));
                let variants = vec![Variant { width: 960, extension, bytes }];
                let put =
                    PutImage { hash, private: true, closed_for: Some(sale.customer), variants };
                propose(shop, &courier.person, Command::PutImage(Box::new(put))).await;
            }
            let (proof, event_id) = (Proof { photo, ..Proof::default() }, None);
            let (fence, occurred_at) = (None, None);
            let step =
                AdvanceDelivery { courier_id, order_id, to, fence, occurred_at, event_id, proof };
            propose(shop, &courier.person, Command::AdvanceDelivery(step)).await;
        }
    }
}
