//! Saved addresses, favourites and payment methods: limits, permissions, and erasure.

use crate::limits::{FAVOURITES, SAVED_ADDRESSES, SAVED_PAYMENT_METHODS};
use crate::script::{Script, check};
use crate::sealed::Sealed;
use expect_test::expect;

#[test]
fn profile_change_with_an_old_revision_is_rejected() {
    check(expect![[r#"
        12:00:00  signup  alice                                      => yes AccountSignedUp alice
        12:00:01  profile alice name Alicia locale pt                => yes AccountRenamed alice
        12:00:02  again                                              => yes (unchanged)
        12:00:03  profile alice name Alba if 2                       => no  VersionChanged version=3
        12:00:04  profile alice name Alba if 3                       => yes AccountRenamed alice
        12:00:05  again                                              => yes (unchanged)
        12:00:06  profile alice locale -                             => yes
        12:00:07  profile alice                                      => yes (unchanged)
        12:00:08  profile alice name Eve by bob                      => no  AccountUnknown
        12:00:09  profile alice locale a-language-tag-that-is-longer-than-any => no  FieldInvalid /locale: from 0 to 35 letters
        12:00:10  erase   alice password argon2                      => yes AccountErased alice
        12:00:11  profile alice name Alice                           => no  SessionEnded
    "#]]);
}

#[test]
fn saved_addresses_can_be_changed_only_by_their_owner() {
    check(expect![[r#"
        12:00:00  signup    alice                        => yes AccountSignedUp alice
        12:00:00  signup    bob                          => yes AccountSignedUp bob
        12:00:01  keeps     alice                        => nothing
        12:00:01  address   a1 of alice says home        => yes
        12:00:01  again                                  => yes (unchanged)
        12:00:01  address   a1 of alice says office      => no  IdReused
        12:00:02  readdress a1 of alice says office      => yes
        12:00:02  again                                  => yes (unchanged)
        12:00:02  address   a1 of alice says home        => yes (unchanged)
        12:00:03  address   a2 of alice says gym         => yes
        12:00:03  keeps     alice                        => addresses [a1:office a2:gym] favourites [] cards []
        12:00:04  readdress a1 of bob says mine          => no  AddressUnknown
        12:00:04  unaddress a1 of bob                    => no  AddressUnknown
        12:00:04  readdress a1 of alice says mine by bob => no  AccountUnknown
        12:00:04  unaddress a1 of alice by op            => no  AccountUnknown
        12:00:05  unaddress a1 of alice                  => yes
        12:00:05  again                                  => no  AddressUnknown
        12:00:05  readdress a1 of alice says gone        => no  AddressUnknown
        12:00:06  keeps     alice                        => addresses [a2:gym] favourites [] cards []
        12:00:06  keeps     bob                          => nothing
    "#]]);
}

#[test]
fn favourite_must_exist_when_it_is_added() {
    check(expect![[r#"
        12:00:00  open     r1                            => yes
        12:00:00  signup   alice                         => yes AccountSignedUp alice
        12:00:01  favour   r1 of alice                   => yes
        12:00:01  again                                  => yes (unchanged)
        12:00:01  favour   r1 of alice dish ramen        => yes
        12:00:01  favour   r1 of alice dish gyoza        => yes
        12:00:01  favour   r1 of alice dish pizza        => no  DishUnknown
        12:00:01  favour   r2 of alice                   => no  RestaurantUnknown
        12:00:01  favour   r2 of alice dish ramen        => no  DishUnknown
        12:00:02  keeps    alice                         => addresses [] favourites [r1 r1/ramen r1/gyoza] cards []
        12:00:03  menu     r1 by op: ramen 1200, tea 300 => yes MenuChanged r1 version=2
        12:00:03  keeps    alice                         => addresses [] favourites [r1 r1/ramen r1/gyoza] cards []
        12:00:03  unfavour r1 of alice dish gyoza        => yes
        12:00:03  again                                  => yes (unchanged)
        12:00:03  favour   r1 of alice dish gyoza        => no  DishUnknown
        12:00:04  unfavour r1 of alice                   => yes
        12:00:04  unfavour r1 of alice dish ramen by bob => no  AccountUnknown
        12:00:04  keeps    alice                         => addresses [] favourites [r1/ramen] cards []
    "#]]);
}

#[test]
fn first_card_becomes_the_default_until_another_is_chosen() {
    check(expect![[r#"
        12:00:00  signup alice                       => yes AccountSignedUp alice
        12:00:01  card   c1 of alice says visa       => yes
        12:00:01  again                              => yes (unchanged)
        12:00:01  card   c1 of alice says other      => no  IdReused
        12:00:01  card   c2 of alice says amex       => yes
        12:00:01  card   c3 of alice says mc default => yes
        12:00:02  keeps  alice                       => addresses [] favourites [] cards [c1:visa c2:amex c3:mc*]
        12:00:03  prefer c2 of alice                 => yes
        12:00:03  again                              => yes (unchanged)
        12:00:03  prefer c9 of alice                 => no  PaymentMethodUnknown
        12:00:03  prefer c1 of bob                   => no  PaymentMethodUnknown
        12:00:03  keeps  alice                       => addresses [] favourites [] cards [c1:visa c2:amex* c3:mc]
        12:00:04  uncard c2 of alice                 => yes
        12:00:04  again                              => no  PaymentMethodUnknown
        12:00:04  keeps  alice                       => addresses [] favourites [] cards [c1:visa c3:mc*]
        12:00:05  uncard c1 of alice                 => yes
        12:00:05  keeps  alice                       => addresses [] favourites [] cards [c3:mc*]
        12:00:06  uncard c3 of alice                 => yes
        12:00:06  keeps  alice                       => addresses [] favourites [] cards []
        12:00:07  card   c4 of alice says cash       => yes
        12:00:07  keeps  alice                       => addresses [] favourites [] cards [c4:cash*]
    "#]]);
}

/// Saves items up to the limit, and returns the answer to one more.
fn one_too_many(script: &mut Script, at_most: usize, line: impl Fn(usize) -> String) -> String {
    for number in 0..at_most {
        let told = script.line(&line(number));
        assert!(told.contains("yes"), "{told}");
    }
    // Repeating an existing item does not count as another one.
    let again = script.line(&line(0));
    assert!(again.contains("(unchanged)"), "{again}");
    script.line(&line(at_most))
}

#[test]
fn saved_items_above_the_limit_are_rejected() {
    let mut script = Script::new();
    script.run("12:00:00 signup alice");
    let dishes: Vec<String> = (0..=FAVOURITES).map(|n| format!("dish{n} 100")).collect();
    script.run("12:00:00 open r1");
    script.run(&format!("12:00:00 menu r1 by op: {}", dishes.join(", ")));
    let told = [
        one_too_many(&mut script, SAVED_ADDRESSES, |n| {
            format!("12:00:01 address a{n} of alice says door{n}")
        }),
        one_too_many(&mut script, FAVOURITES, |n| {
            format!("12:00:01 favour r1 of alice dish dish{n}")
        }),
        one_too_many(&mut script, SAVED_PAYMENT_METHODS, |n| {
            format!("12:00:01 card c{n} of alice says card{n}")
        }),
    ];
    expect![[r#"
        12:00:01 address  a20  no  LimitReached at_most=20
        12:00:01 favour   r1   no  LimitReached at_most=200
        12:00:01 card     c10  no  LimitReached at_most=10
    "#]]
    .assert_eq(&told.concat());
    // Items of other people do not count, and deleting one makes room for another.
    let room = script.run(
        "
        12:00:02 address   a0 of bob says door
        12:00:02 unaddress a0 of alice
        12:00:02 address   a0 of alice says door
        ",
    );
    assert_eq!(room.matches("yes").count(), 3, "{room}");
}

#[test]
fn erasure_deletes_saved_items() {
    let mut script = Script::new();
    script.run(
        "
        12:00:00 open    r1
        12:00:00 signup  alice
        12:00:00 profile alice name Alicia
        12:00:00 address a1 of alice says home
        12:00:00 favour  r1 of alice
        12:00:00 card    c1 of alice says visa
        12:00:00 address a1 of bob says home
        12:00:01 erase   alice password argon2
        ",
    );
    let (alice, bob) = (script.account_id("alice"), script.account_id("bob"));
    assert!(!script.city.belongings.contains_key(&alice));
    assert!(script.city.belongings.contains_key(&bob));
    assert_eq!(script.city.accounts[&alice].name, Sealed::default());
    let after = script.line("12:00:02 address a1 of alice says home");
    assert!(after.contains("no  SessionEnded"), "{after}");
    assert!(!script.city.belongings.contains_key(&alice));
}
