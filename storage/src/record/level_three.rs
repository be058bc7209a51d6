//! Golden bytes of the fields that are stored from feature level 3 on. The samples
//! leave them empty, so that their bytes stay those of the released versions.

use super::{round_trip, samples, shown};
use crate::codec;
use domain::courier::Shift;
use domain::delivery::{Meeting, Pass, PassReason};
use domain::menu::DishSize;
use domain::money::Money;
use domain::notice::{Notice, PushApp, SendingState};
use domain::order::{RidePay, RoadDistance};
use domain::sealed::{Digest, Sealed};
use domain::time::Timestamp;
use domain::tracking::TrackerKey;
use expect_test::expect;
use serde::{Serialize, de::DeserializeOwned};
use std::fmt::Debug;

const ROAD: RoadDistance = RoadDistance { metres: 1_700, for_fees: true };

/// Returns the bytes of a record from the name of the field `first` to that of the field `next`.
fn fields<T>(record: &T, first: &str, next: &str) -> String
where
    T: Serialize + DeserializeOwned + PartialEq + Debug,
{
    round_trip(record);
    let bytes = codec::encode(record);
    let find = |name: &str, from: usize| {
        from + bytes[from..].windows(name.len()).position(|it| it == name.as_bytes()).unwrap()
    };
    let start = find(first, 0);
    shown(&bytes[start..find(next, start)])
}

#[test]
fn golden_bytes_of_the_fields_for_dispatch_do_not_change() {
    let mut courier = samples::courier();
    courier.shift_until = Some(Timestamp(70));
    courier.next_shift = Some(Shift { from: Timestamp(80), until: Timestamp(90) });
    courier.other_stop_at = Some(Timestamp(65));
    let mut delivery = samples::delivery();
    let (reason, at) = (PassReason::GaveBack, Timestamp(66));
    let pass = Pass { courier_id: courier.id, reason, at, fence: 1, refusals: 2, marked: true };
    let note = Some(Sealed(b"gate".to_vec()));
    let meeting = Meeting { giver: courier.id, kitchen: delivery.pickup, note };
    (delivery.size, delivery.passes) = (3, vec![pass]);
    (delivery.assigned_at, delivery.meeting) = (Some(Timestamp(67)), Some(Box::new(meeting)));
    let (mut order, mut quote) = (samples::order(), samples::quote());
    (order.road, quote.road) = (Some(ROAD), Some(ROAD));
    order.ride_pay = Some(RidePay { base: Money(300), way: Money(102), by_employee: false });
    let mut dish = samples::dish();
    dish.size = Some(DishSize::Large);
    // Also fixes the default limits of vehicles, by which cities without this section decide.
    let mut terms = samples::terms();
    terms.dispatch.now.road_fees = true;
    let all = [
        fields(&courier, "shift_until", "offered"),
        fields(&delivery, "no_progress_at", "revision"),
        fields(&order, "road", "contactless"),
        fields(&quote, "road", "coupon_code"),
        fields(&dish, "calories", "alcohol"),
        fields(&terms, "dispatch", "revision"),
    ];
    expect![[r#"
        shift_untilF\aanext_shift\82\a4fromP\a5untilZ\a8carrying\91\c4\10dddddddddddddddd
        \adother_stop_atA\a7
        no_progress_ata\a4size\03\a6passes\91\86\aacourier_id\c4\10cccccccccccccccc\a6rea
        son\a8GaveBack\a2atB\a5fence\01\a8refusals\02\a6marked\c3\abassigned_atC\a7meetin
        g\83\a5giver\c4\10cccccccccccccccc\a7kitchen\82\a6lat_e7\ce\18\86\ee@\a6lng_e7\d2
        \fa\de\10\eb\a4note\c4\04gate\a8
        road\82\a6metres\cd\06\a4\a8for_fees\c3\a8ride_pay\82\a4base\cd\01,\a3wayf\ab
        road\82\a6metres\cd\06\a4\a8for_fees\c3\ab
        calories\cd\03\0c\a4size\a5large\a7
        dispatch\82\a3now\86\b6refuse_without_courier\c2\a9road_fees\c3\a4foot\84\a6order
        s\02\a8portions\0a\afto_restaurant_m\cd\0f\a0\a9to_door_m\cd\0f\a0\a7bicycle\84\a6
        orders\02\a8portions\10\afto_restaurant_m\cd.\e0\a9to_door_m\cd'\10\a7scooter\84\a6
        orders\02\a8portions\18\afto_restaurant_m\cdN \a9to_door_m\cdN \a3car\84\a6orders
        \02\a8portionsP\afto_restaurant_m\cd\c3P\a9to_door_m\cd\c3P\a4next\c0\a8
    "#]]
    .assert_eq(&all.concat());
}

#[test]
fn golden_bytes_of_the_fields_for_phones_do_not_change() {
    let mut preferences = samples::preferences();
    preferences.devices[0].app = Some(PushApp::Courier);
    let mut courier = samples::courier();
    let digest = Digest([b'd'; 32]);
    courier.tracker = Some(TrackerKey { digest, epoch: 2, made_at: Timestamp(70) });
    let notice = |sending| Notice { sending: Some(sending), repeated: true, ..samples::notice() };
    let all = [
        fields(&preferences, "app", "session_id"),
        fields(&courier, "tracker", "revision"),
        fields(&notice(SendingState::Begun(Timestamp(71))), "sending", "revision"),
        fields(&notice(SendingState::Accepted), "sending", "revision"),
    ];
    expect![[r#"
        app\a7courier\aa
        tracker\83\a6digest\c4 dddddddddddddddddddddddddddddddd\a5epoch\02\a7made_atF\a8
        sending\81\a5begunG\a8repeated\c3\a8
        sending\a8accepted\a8repeated\c3\a8
    "#]]
    .assert_eq(&all.concat());
}
