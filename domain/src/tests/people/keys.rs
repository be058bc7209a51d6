//! API keys and operator roles.

use crate::Level;
use crate::script::{Script, check};
use expect_test::expect;

#[test]
fn api_key_works_only_for_its_scopes_and_restaurant() {
    check(expect![[r#"
        10:00  open    r1                                   => yes
        10:00  open    r2                                   => yes
        10:00  grant   mia manager at r1                    => yes StaffGranted r1 mia
        10:00  grant   mia manager at r2                    => yes StaffGranted r2 mia
        10:00  grant   kim kitchen at r1                    => yes StaffGranted r1 kim
        10:01  key     k1 by kim for r1: orders             => no  Forbidden
        10:01  key     k1 by mia for r9: orders             => no  RestaurantUnknown
        10:01  key     k1 by mia: orders                    => no  Forbidden
        10:01  key     k1 by mia for r1                     => no  FieldInvalid /scopes: at least one scope
        10:01  key     k1 by mia for r1 until 09:00: orders => no  FieldInvalid /expires_at: a time in the future
        10:01  key     k1 by mia for r1: orders             => yes KeyMade k1 r1
        10:01  again                                        => yes (unchanged)
        10:01  key     k1 by mia for r1 asks other: orders  => no  IdReused
        10:02  place   o1 at r1 by alice cash: 1 ramen      => yes OrderPending o1 total=1598
                                                               OrderPlaced o1 accept_by=10:07:00
        10:02  place   o2 at r2 by alice cash: 1 ramen      => yes OrderPending o2 total=1598
                                                               OrderPlaced o2 accept_by=10:07:00
        10:03  accept  o1 by k1 at r1 ready 10:20           => yes OrderAccepted o1 ready_at=10:20:00
                                                               DeliveryOpened o1
        10:03  accept  o2 by k1 at r2 ready 10:20           => no  Forbidden
        10:03  capacity r1 by k1                            => no  ScopeMissing scope=Stock
        10:03  place   o3 at r1 by k1 cash: 1 ramen         => no  ScopeMissing scope=None
        10:03  key     k2 by k1 for r1: orders              => no  ScopeMissing scope=None
        10:03  grant   kim manager at r1 by k1              => no  ScopeMissing scope=None
        10:04  unkey   k1 by kim for r1                     => no  KeyUnknown
        10:04  unkey   k1 by mia for r1                     => yes KeyRevoked k1 r1
        10:04  ready   o1 by k1 at r1                       => no  KeyInvalid
        10:04  unkey   k1 by mia for r1                     => no  KeyUnknown
    "#]]);
}

#[test]
fn api_key_stops_working_when_expired_or_when_its_creator_loses_the_role() {
    check(expect![[r#"
        10:00  open    r1                                   => yes
        10:00  grant   mia manager at r1                    => yes StaffGranted r1 mia
        10:00  grant   tom manager at r1                    => yes StaffGranted r1 tom
        10:00  place   o1 at r1 by alice cash: 1 ramen      => yes OrderPending o1 total=1598
                                                               OrderPlaced o1 accept_by=10:05:00
        10:00  place   o2 at r1 by bob cash: 1 ramen        => yes OrderPending o2 total=1598
                                                               OrderPlaced o2 accept_by=10:05:00
        10:00  place   o3 at r1 by carol cash: 1 ramen      => yes OrderPending o3 total=1598
                                                               OrderPlaced o3 accept_by=10:05:00
        10:00  key     k1 by mia for r1 until 10:02: orders => yes KeyMade k1 r1
        10:01  seen    o1 by k1 at r1                       => yes OrderSeen o1
        10:02  accept  o1 by k1 at r1 ready 10:20           => no  KeyInvalid
        10:02  key     k2 by mia for r1: orders             => yes KeyMade k2 r1
        10:02  key     k3 by mia for r1 replaces k9: orders => no  KeyUnknown
        10:02  key     k3 by mia for r1 replaces k2: orders => yes KeyMade k3 r1
        10:03  accept  o1 by k2 at r1 ready 10:20           => yes OrderAccepted o1 ready_at=10:20:00
                                                               DeliveryOpened o1
        10:03  accept  o2 by k3 at r1 ready 10:20           => yes OrderAccepted o2 ready_at=10:20:00
                                                               DeliveryOpened o2
        10:03  key     k4 by tom for r1: orders             => yes KeyMade k4 r1
        10:03  seen    o3 by k4 at r1                       => yes OrderSeen o3
        10:03  grant   tom none at r1                       => yes StaffGranted r1 tom
        10:04  accept  o3 by k4 at r1 ready 10:20           => no  Forbidden
        10:04  ban     mia for spam                         => yes AccountBanned mia until=None
                                                               DecisionChanged Made
        10:04  ready   o2 by k3 at r1                       => no  Banned
    "#]]);
}

#[test]
fn operator_role_is_granted_by_two_operators_and_the_last_operator_cannot_lose_it() {
    check(expect![[r#"
        10:00  role    sam support by alice            => no  Forbidden
        10:00  role    sam support until 09:00         => no  FieldInvalid /until: a time in the future
        10:00  role    sam support until 12:00         => yes RoleGranted sam role=Support
        10:00  again                                   => yes (unchanged)
        10:00  unrole  op                              => no  LastOperator
        10:00  role    op support                      => no  LastOperator
        10:01  role    sam operator                    => yes RoleGranted sam role=Operator
        10:01  role    tom operator                    => yes RoleWished tom role=Operator
        10:01  again                                   => yes (unchanged)
        10:02  role    tom operator by sam             => yes RoleGranted tom role=Operator
        10:02  role    tom operator until 20:00        => yes RoleWished tom role=Operator
        10:02  role    tom operator until 20:00 by sam => yes RoleGranted tom role=Operator
        10:03  unrole  op by sam                       => yes RoleTaken op
        10:03  role    op operator                     => no  Forbidden
        11:00  unrole  sam by tom                      => no  LastOperator
        20:00  due                                     => yes RoleTaken tom
        20:01  role    kim auditor by tom              => no  Forbidden
    "#]]);
}

/// Sam requests the operator role for Zoe and then loses his own role. Tom alone cannot grant it to
/// her, except at feature level 1.
#[test]
fn pending_operator_role_request_lapses_when_its_author_loses_their_role() {
    for (level, answer) in [(Level::TWO, "yes RoleWished"), (Level::ONE, "yes RoleGranted")] {
        let mut script = Script::of_level(level);
        script.run(
            "
            10:00  role    sam operator
            10:01  role    tom operator
            10:01  role    tom operator by sam
            10:02  role    zoe operator by sam
            10:03  unrole  sam
            ",
        );
        let said = script.line("10:04 role zoe operator by tom");
        assert!(said.contains(answer), "level {level}: {said}");
    }
}
