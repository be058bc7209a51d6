//! Guests, for whom staff enter an order, and orders by telephone.
//!
//! A guest is an account for one order, without a login. It has a key of its own, and a deadline
//! erases it. So staff cannot put an order or a debt into anybody's real account.

use super::{Agreement, OrderKind, OrderSource};
use crate::account::erase::erase_when_due;
use crate::account::sign_up::create_account;
use crate::account::visit::link::unlisted_login;
use crate::account::{Account, SignUp, StaffRole};
use crate::authority::{person, require_staff};
use crate::deadline::{Deadline, Due};
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::{AccountId, OrderId, RestaurantId};
use crate::limits::{DAILY_CALLS, DAILY_CALLS_OF_NUMBER, GUEST_KEPT_MS};
use crate::order::case::OrderCase;
use crate::order::place::{OrderRequest, open_order};
use crate::order::{OrderContent, PlaceOrder};
use crate::outcome::{Outcome, Stop, Write, repeated};
use crate::payment::Method;
use crate::rejection::Rejection;
use crate::sealed::{Digest, KeyName, Sealed};
use crate::time::DAY_MS;
use crate::view::{Unreadable, View};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The recipient or caller of one order. Their phone number is in the order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Guest {
    pub key: KeyName,
    /// Name, encrypted with that key.
    pub name: Sealed,
    /// An empty text, encrypted, in place of a login.
    pub contact: Sealed,
}

/// Places an order for a caller. Allowed for support, and for staff of the restaurant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlacePhoneOrder {
    pub guest: Guest,
    /// The order, with a basket. Any method but cash waits until the caller pays by their link.
    pub order: PlaceOrder,
    /// Keyed hash of the caller's number, as of a login. A debt then bars that number from cash.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub caller: Option<Digest>,
}

impl Guest {
    /// Id of the guest of an order.
    pub fn id(order_id: OrderId) -> AccountId {
        AccountId::derive(order_id.city(), &[b"guest of", &order_id.0])
    }

    /// Creates the guest's account.
    pub(super) fn account(
        self,
        city: &impl View,
        stamp: &Stamp,
        account_id: AccountId,
        request: Digest,
    ) -> Result<Account, Stop> {
        let Self { key, name, contact } = self;
        let login = unlisted_login(account_id);
        let (password, key) = (String::new(), Some(key));
        let wish =
            SignUp { account_id, login, contact, name, password, locale: None, request, key };
        create_account(city, stamp, wish)
    }
}

impl OrderKind {
    /// Describes an order that staff enter, after checking that they may.
    pub(super) fn entered(
        city: &impl View,
        actor: &Actor,
        id: RestaurantId,
        source: OrderSource,
    ) -> Result<Self, Stop> {
        require_staff(city, actor, id, StaffRole::Kitchen)?;
        let (entered_by, shop) =
            (person(actor), city.restaurant(id)?.ok_or(Rejection::RestaurantUnknown)?);
        let account = entered_by.map(|it| city.account(it)).transpose()?.flatten();
        let by_kitchen = account.is_some_and(|it| it.staff.contains_key(&id));
        Ok(Self { source, entered_by, by_kitchen, quiet: !shop.shop.sms, ..Self::default() })
    }
}

impl OrderCase {
    /// Counts the number of a kitchen's telephone order, and stops its messages beyond the limits.
    pub(crate) fn count_call(&mut self, city: &impl View) -> Result<(), Unreadable> {
        let (order, now) = (self.order(), self.at());
        if !order.kind.by_kitchen || order.kind.quiet {
            return Ok(());
        }
        let (mut agreement, tag) =
            (Agreement::of(city, order.restaurant_id)?, order.phone_tag.unwrap_or(0));
        agreement.calls.retain(|(at, _)| now.ms_since(*at) < DAY_MS);
        let same = agreement.calls.iter().filter(|it| it.1 == tag).count();
        if same >= DAILY_CALLS_OF_NUMBER || agreement.calls.len() >= DAILY_CALLS {
            self.order_mut().kind.quiet = true;
        } else {
            agreement.calls.push((now, tag));
            self.write(Write::Agreement(Arc::new(agreement)));
        }
        Ok(())
    }

    /// Creates the account of the order's guest, and plans its erasure.
    pub(super) fn admit(
        &mut self,
        city: &impl View,
        stamp: &Stamp,
        guest: Guest,
    ) -> Result<(), Stop> {
        let (account_id, request) = (self.order().customer_id, self.order().request);
        self.write(Write::Account(Arc::new(guest.account(city, stamp, account_id, request)?)));
        self.event(Event::GuestEntered { account_id });
        self.set_deadline(stamp.at.plus_ms(GUEST_KEPT_MS), Due::GuestEnds(account_id));
        Ok(())
    }
}

pub(super) fn place_phone_order(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    PlacePhoneOrder { guest, order, caller }: PlacePhoneOrder,
) -> Result<Outcome, Stop> {
    let OrderContent::Basket(wanted @ OrderRequest { coupon_code: None, .. }) = &order.goods else {
        return Err(field::invalid("/basket", "a basket without a coupon").into());
    };
    let mut kind = OrderKind::entered(city, actor, wanted.restaurant_id, OrderSource::Phone)?;
    if let Some(known) = city.order(order.order_id)? {
        return repeated(
            known.kind.entered_by == kind.entered_by && known.request == order.request,
            known.placed_index,
        );
    }
    kind.caller = caller;
    let needs_link = order.method != Method::Cash;
    kind.quiet &= kind.by_kitchen && !needs_link;
    let mut case = match open_order(city, stamp, Guest::id(order.order_id), &order, kind)? {
        Ok(case) => case,
        Err(denial) => return Ok(denial),
    };
    case.admit(city, stamp, guest)?;
    case.count_call(city)?;
    if case.order().kind.quiet && needs_link {
        return Err(field::invalid(
            "/pay_by_link",
            "false, since today's text messages are used up",
        )
        .into());
    }
    Ok(case.yes())
}

/// Erases a guest, or tries again a day later if their order is still open.
pub(crate) fn erase_guest(
    city: &impl View,
    stamp: &Stamp,
    deadline: Deadline,
    id: AccountId,
) -> Result<Outcome, Stop> {
    Ok(erase_when_due(city, stamp, deadline, city.account(id)?, DAY_MS)?)
}
