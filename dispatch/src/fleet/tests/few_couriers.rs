//! Tests shifts, vehicles and waiting food in a town with few couriers.

use super::*;
use domain::courier::Shift;

fn at(clock: &str) -> Timestamp {
    format!("2026-03-02T{clock}Z").parse().unwrap()
}

fn offer(pair: &str) -> [String; 1] {
    [format!("offer_planned_delivery {pair}")]
}

impl Town {
    /// Town with the order `o1`, whose food is ready at 12:15.
    fn with_order(couriers: &[(&str, i32)]) -> Self {
        let mut town = Self::new(Level::THREE, couriers);
        town.order("12:00:00", "o1", 0);
        town
    }

    fn courier_mut(&mut self, name: &str) -> &mut Courier {
        let id = self.script.courier_id(name);
        Arc::make_mut(self.script.city.couriers.get_mut(&id).unwrap())
    }

    fn delivery_mut(&mut self, order: &str) -> &mut Delivery {
        let id = DeliveryId::of(self.script.order_id(order));
        Arc::make_mut(self.script.city.deliveries.get_mut(&id).unwrap())
    }
}

#[test]
fn near_courier_who_never_answers_does_not_get_every_offer() {
    let mut town = Town::with_order(&[("carl", 0), ("cora", 2_000)]);
    for minute in [15, 17, 19] {
        assert_eq!(town.round(&format!("12:{minute}:00")), offer("o1-carl"));
        town.run(&format!("12:{minute}:30 due"));
        assert_eq!(town.round(&format!("12:{minute}:30")), offer("o1-cora"));
        town.run(&format!("12:{}:00 due", minute + 1));
    }
}

#[test]
fn large_or_distant_order_goes_to_the_car() {
    let changes: [fn(&mut Delivery); 2] = [|it| it.size = 40, |it| it.drop.lat_e7 += 1_500_000];
    for change in changes {
        let mut town = Town::with_order(&[("carl", 0), ("cora", 9_000)]);
        change(town.delivery_mut("o1"));
        assert_eq!(town.round("12:20:00"), NOTHING);
        town.courier_mut("cora").vehicle = Vehicle::Car;
        assert_eq!(town.round("12:20:01"), offer("o1-cora"));
    }
}

#[test]
fn bicycle_is_not_sent_to_a_restaurant_beyond_its_range() {
    let mut town = Town::with_order(&[("carl", 30_000)]);
    assert_eq!(town.round("12:20:00"), NOTHING);
    assert_eq!(town.fleet.unplanned().count(), 1);
}

#[test]
fn second_order_is_added_only_if_the_portions_of_both_fit() {
    let mut town = Town::with_order(&[("carl", 0)]);
    town.order("12:00:00", "o2", 0);
    town.run("12:10:00 offer o1 to carl\n12:10:00 take o1 by carl");
    town.delivery_mut("o1").size = DispatchTerms::default().bicycle.portions - 2;
    town.delivery_mut("o2").size = 3;
    assert_eq!(town.round("12:14:00"), NOTHING);
    town.delivery_mut("o2").size = 2;
    assert_eq!(town.round("12:14:01"), offer("o2-carl"));
}

#[test]
fn courier_whose_shift_ends_before_the_pickup_is_asked_only_if_nobody_else_is_there() {
    for (couriers, asked) in [(2, "o1-cora"), (1, "o1-carl")] {
        let mut town = Town::with_order(&[("carl", 500), ("cora", 2_000)][..couriers]);
        town.courier_mut("carl").shift_until = Some(at("12:17:00"));
        assert_eq!(town.round("12:15:00"), offer(asked));
    }
}

#[test]
fn food_does_not_wait_for_an_announced_courier() {
    let mut town = Town::with_order(&[("carl", 5_000), ("cora", 0)]);
    let cora = town.courier_mut("cora");
    cora.online = false;
    cora.next_shift = Some(Shift { from: at("12:11:00"), until: at("15:00:00") });
    let coming = vec![Arc::new(cora.clone())];
    town.fleet.expect(Outlook { coming, usual: Vec::new() });
    assert_eq!(town.round("12:10:00"), offer("o1-carl"));
}

#[test]
fn ready_food_is_offered_after_two_minutes_to_its_planned_courier_or_else_to_a_free_one() {
    for (bag, asked) in [(&["o2"][..], "o1-carl"), (&["o2", "o3"], "o1-cora")] {
        let mut town = Town::with_order(&[("carl", 0), ("cora", 9_000)]);
        for order in bag {
            town.order("12:14:00", order, 0);
            town.run(&format!(
                "12:14:00 offer {order} to carl
                 12:14:00 take {order} by carl
                 12:14:00 ready {order} by r1
                 12:14:00 pick_up {order} by carl"
            ));
        }
        assert_eq!(town.round("12:16:59"), NOTHING);
        assert_eq!(town.round("12:17:00"), offer(asked));
        assert_eq!(town.round("12:17:01"), NOTHING, "the offer is not withdrawn");
    }
}

#[test]
fn quick_new_order_overtakes_an_older_one_only_within_its_promise() {
    for (promised, first) in [("13:30:00", "o2-carl"), ("12:33:00", "o1-carl")] {
        let mut town = Town::with_order(&[("carl", 0)]);
        town.run("12:00:00 open r2 auto\n12:00:30 place o2 at r2 by bob cash: 1 ramen");
        for (order, metres, to) in [("o1", 1_500, promised), ("o2", 10, "13:30:00")] {
            town.delivery_mut(order).drop =
                Position { lat_e7: KITCHEN.lat_e7 + metres * 90, ..KITCHEN };
            let id = town.script.order_id(order);
            Arc::make_mut(town.script.city.orders.get_mut(&id).unwrap()).promised.to = at(to);
        }
        assert_eq!(town.round("12:15:00"), offer(first));
    }
}

#[test]
fn usual_orders_add_waiting_places_until_the_city_is_idle() {
    let mut town = Town::with_order(&[("carl", 0)]);
    let position = Position { lat_e7: KITCHEN.lat_e7 + 90_000, ..KITCHEN };
    let usual = UsualOrders { restaurant: RestaurantId([7; 16]), position, orders_permille: 9_000 };
    town.fleet.expect(Outlook { coming: Vec::new(), usual: vec![usual] });
    town.round("12:00:01");
    assert_eq!(town.fleet.kitchens_to_cover(at("12:05:00")), [position, KITCHEN]);
    assert_eq!(town.fleet.kitchens_to_cover(at("13:05:00")), [position]);
    town.fleet.expect(Outlook::default());
    assert_eq!(town.fleet.kitchens_to_cover(at("13:05:00")), []);
}

#[test]
fn itinerary_of_four_orders_visits_the_doors_along_the_street() {
    let mut town = Town::with_order(&[("carl", 0)]);
    town.run("12:10:00 offer o1 to carl\n12:10:00 take o1 by carl");
    let north = |metres: i32| Position { lat_e7: KITCHEN.lat_e7 + metres * 90, ..KITCHEN };
    let jobs = [900, 300, 1_200, 600].map(|metres| {
        town.delivery_mut("o1").drop = north(metres);
        town.delivery("o1")
    });
    let route = itinerary(&jobs.each_ref(), (KITCHEN, Vehicle::Car), at("12:15:00"), &timing());
    let stops: Vec<Position> = route.stops.iter().map(|stop| stop.position).collect();
    assert_eq!(stops, [0, 0, 0, 0, 300, 600, 900, 1_200].map(north));
}
