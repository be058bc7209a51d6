//! Posts captures, cash payments, refunds and disputes to the ledger.

use super::order_end::{dish_tax_holder, tax_of};
use super::{Holder, LedgerDraft, LedgerKind, PostingKind};
use crate::authority::AffectedParty;
use crate::city::Seller;
use crate::decision::{DecisionRecord, DecisionSubject, Matter, PayCause};
use crate::ids::RefundId;
use crate::ledger::Payee;
use crate::money::Money;
use crate::order::Fault;
use crate::order::case::OrderCase;
use crate::payment::{Purpose, TipRecipient};
use crate::payout::UncollectedCause;
use crate::refund::make::standing_refunds;
use crate::refund::parts::with_parts;
use crate::refund::{Refund, RefundSplit, RefundStatus};
use crate::view::{Unreadable, View};

/// Direction of a refund: to the customer, or returned by their bank.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RefundDirection {
    Back,
    Returned,
}

impl OrderCase {
    /// Posts a capture from a card. A tip goes directly to its recipient.
    pub(crate) fn book_capture(
        &mut self,
        city: &impl View,
        amount: Money,
        owed: bool,
    ) -> Result<(), Unreadable> {
        let customer = Holder::Customer(self.payment().customer_id);
        let (what, kind, from) = match self.payment().purpose {
            _ if !owed => (LedgerKind::CapturedUnowed, PostingKind::Capture, customer),
            Purpose::Order => (LedgerKind::Captured, PostingKind::Capture, customer),
            Purpose::Tip { to } => (LedgerKind::TipCaptured, PostingKind::Tip, self.tipped(to)),
        };
        let mut draft = self.draft(what);
        draft.owe(Holder::Gateway, from, kind, amount);
        self.book(city, draft)
    }

    pub(super) fn tipped(&self, to: TipRecipient) -> Holder {
        match to {
            TipRecipient::Kitchen => Holder::Restaurant(self.order().payee_id()),
            TipRecipient::Courier => self.carrier().map_or(Holder::Platform, Holder::Courier),
        }
    }

    /// Posts cash paid at the door or at the restaurant's counter.
    pub(crate) fn book_cash(&mut self, city: &impl View, amount: Money) -> Result<(), Unreadable> {
        let counter = Holder::Restaurant(self.order().payee_id());
        let taker = self.carrier().map_or(counter, Holder::CourierCash);
        let mut draft = self.draft(LedgerKind::CashCollected);
        draft.owe(taker, Holder::Customer(self.order().customer_id), PostingKind::Cash, amount);
        self.book(city, draft)?;
        self.cover_cash(city, amount)
    }

    /// Posts a completed or returned refund by its split. Without one, the state returns the
    /// order's average tax, and the party at fault bears the rest. `before` is the sum of earlier
    /// refunds.
    pub(crate) fn book_refund(
        &mut self,
        city: &impl View,
        refund: &Refund,
        way: RefundDirection,
        by_hand: bool,
        before: Money,
    ) -> Result<(), Unreadable> {
        let what = match way {
            RefundDirection::Returned => LedgerKind::RefundReturned,
            RefundDirection::Back if by_hand => LedgerKind::RefundedByHand,
            RefundDirection::Back => LedgerKind::Refunded,
        };
        let source = match (by_hand, refund.is_owed) {
            (false, _) => Holder::Gateway,
            (true, false) => Holder::Till,
            (true, true) => Holder::RefundsOwed,
        };
        let mut draft = self.draft(what);
        if let Some(split) = &refund.split {
            self.post_split(&mut draft, refund, split, way, source);
            draft.refunded = Some(with_parts(&split.parts, &split.coupon_parts));
            if way == RefundDirection::Back {
                self.cover_refund(city, &draft, (refund.amount, refund.fault))?;
            }
            self.book(city, draft)?;
            return self.issue_credit_notes(city, refund, split, way);
        }
        let (bearer, tax) = if RefundId::all_unowed(self.payment().id).contains(&refund.id) {
            (Holder::Customer(self.payment().customer_id), Money::ZERO)
        } else {
            // Money captured without being owed contained no tax, and split refunds have their own.
            let id = self.payment().id;
            let mut others = standing_refunds(city, self.order())?;
            others.retain(|it| it.payment_id == id && it.status == RefundStatus::Done);
            others.retain(|it| it.id == RefundId::of_unowed(id) || it.split.is_some());
            let before = Money(before.0 - others.iter().map(|it| it.amount.0).sum::<i64>());
            let (low, high) = match way {
                RefundDirection::Back => (before.0, before.0 + refund.amount.0),
                RefundDirection::Returned => (before.0 - refund.amount.0, before.0),
            };
            let tax = self.tax_in(Money(high)).0 - self.tax_in(Money(low)).0;
            (self.bearer(refund.fault), Money(tax))
        };
        let rest = Money(refund.amount.0 - tax.0);
        for (holder, amount) in [(Holder::Tax, tax), (bearer, rest)] {
            match way {
                RefundDirection::Back => draft.owe(holder, source, PostingKind::Refund, amount),
                RefundDirection::Returned => draft.owe(source, holder, PostingKind::Refund, amount),
            }
        }
        self.book(city, draft)
    }

    /// Makes a decision for each restaurant or courier who bears a part of a new refund.
    pub(crate) fn decide_refund(
        &mut self,
        city: &impl View,
        refund: &Refund,
    ) -> Result<(), Unreadable> {
        let Some(split) = &refund.split else { return Ok(()) };
        let mut draft = self.draft(LedgerKind::Refunded);
        self.post_split(&mut draft, refund, split, RefundDirection::Back, Holder::Gateway);
        // Tax that a selling restaurant gives back was never its pay.
        draft
            .postings
            .retain(|(_, kind), _| !matches!(kind, PostingKind::Tax | PostingKind::CommissionTax));
        for payee in self
            .carrier()
            .map(Payee::Courier)
            .into_iter()
            .chain([Payee::Restaurant(self.order().payee_id())])
        {
            let amount = Money(-draft.earned(Some(payee.holder())));
            let matter =
                Matter::Pay { payee, amount, cause: PayCause::Refund, refund_id: Some(refund.id) };
            let changes = self.changes_and_order().0;
            let made = DecisionRecord::draft(
                &changes.stamp(),
                DecisionSubject::of_payee(city, payee)?,
                matter,
            );
            changes.add_decision(DecisionRecord { order_id: Some(refund.order_id), ..made });
        }
        Ok(())
    }

    fn post_split(
        &self,
        draft: &mut LedgerDraft,
        refund: &Refund,
        split: &RefundSplit,
        way: RefundDirection,
        source: Holder,
    ) {
        let restaurant = Holder::Restaurant(self.order().payee_id());
        let tipped = match self.payment().purpose {
            Purpose::Order => self.carrier().map_or(restaurant, Holder::Courier),
            Purpose::Tip { to } => self.tipped(to),
        };
        let tax: Money = split.parts.iter().map(|part| part.tax).sum();
        let rest = Money(refund.amount.0 - tax.0 - split.borne.0 - split.tip_back.0);
        let dishes = split.parts.iter().filter(|part| self.order().is_restaurants(part.item));
        let dish_tax: Money = dishes.map(|part| part.tax).sum();
        let dish_tax_kind = match self.order().seller() {
            Seller::Platform => PostingKind::Refund,
            Seller::Restaurant => PostingKind::Tax,
        };
        for (from, to, kind, amount) in [
            (dish_tax_holder(self.order()), source, dish_tax_kind, dish_tax),
            (Holder::Tax, source, PostingKind::Refund, Money(tax.0 - dish_tax.0)),
            (Holder::Tax, restaurant, PostingKind::CommissionTax, split.commission_tax_back),
            (self.bearer(refund.fault), source, PostingKind::Refund, split.borne),
            (tipped, source, PostingKind::Refund, split.tip_back),
            (Holder::Platform, source, PostingKind::Refund, rest),
            (Holder::Platform, restaurant, PostingKind::Commission, split.commission_back),
            (restaurant, Holder::Platform, PostingKind::Coupon, split.coupon_back),
        ] {
            match way {
                RefundDirection::Back => draft.owe(from, to, kind, amount),
                RefundDirection::Returned => draft.owe(to, from, kind, amount),
            }
        }
        let tax: i64 = split.coupon_parts.iter().map(|part| part.tax.0).sum();
        draft.pay_coupon_tax(
            restaurant,
            Money(if way == RefundDirection::Back { -tax } else { tax }),
        );
    }

    /// Returns the proportional share of the order's tax in `part`, which is a portion of the
    /// charged amount.
    pub(crate) fn tax_in(&self, part: Money) -> Money {
        let order = self.order();
        let tax = order.bill.as_ref().map_or(Money::ZERO, |bill| tax_of(order, bill));
        let owed = order.bill.as_ref().map_or(Money::ZERO, |bill| bill.customer_pays);
        let charged = self.payment().to_capture.min(owed).0;
        if charged <= 0 || self.payment().purpose != Purpose::Order {
            return Money::ZERO;
        }
        let exact = i128::from(tax.0) * i128::from(part.0) / i128::from(charged);
        Money(i64::try_from(exact).unwrap_or(0))
    }

    /// Ledger holder that bears a refund. If the customer is at fault, the platform bears it.
    fn bearer(&self, fault: Fault) -> Holder {
        match fault {
            Fault::Restaurant => Holder::Restaurant(self.order().payee_id()),
            Fault::Courier => self.carrier().map_or(Holder::Platform, Holder::Courier),
            Fault::Customer | Fault::Platform => Holder::Platform,
        }
    }

    /// Posts the opening or the result of a dispute with the customer's bank.
    pub(crate) fn book_dispute(
        &mut self,
        city: &impl View,
        what: LedgerKind,
        amount: Money,
    ) -> Result<(), Unreadable> {
        let mut draft = self.draft(what);
        match what {
            LedgerKind::DisputeWon => {
                draft.owe(Holder::Gateway, Holder::Disputed, PostingKind::Dispute, amount);
                self.regain_cover(city, amount)?;
            }
            LedgerKind::DisputeLost => {
                draft.owe(Holder::Platform, Holder::Disputed, PostingKind::Loss, amount);
            }
            LedgerKind::DisputeOpened
            | LedgerKind::OrderEnded
            | LedgerKind::Captured
            | LedgerKind::CapturedUnowed
            | LedgerKind::CashCollected
            | LedgerKind::TipCaptured
            | LedgerKind::Refunded
            | LedgerKind::RefundedByHand
            | LedgerKind::RefundReturned
            | LedgerKind::DebtPaid
            | LedgerKind::DebtForgiven
            | LedgerKind::Rescued
            | LedgerKind::PayoutSettled
            | LedgerKind::PayoutFailed
            | LedgerKind::CashHandedIn
            | LedgerKind::RefundHandedOver
            | LedgerKind::TaxPaid
            | LedgerKind::PayRefused
            | LedgerKind::DebtMoved
            | LedgerKind::EndReversed
            | LedgerKind::CashReversed
            | LedgerKind::Adjusted
            | LedgerKind::DifferenceBooked
            | LedgerKind::PaidOut => {
                draft.owe(Holder::Disputed, Holder::Gateway, PostingKind::Dispute, amount);
                self.lose_cover(city, amount, UncollectedCause::Disputed)?;
            }
        }
        self.book(city, draft)
    }

    /// The courier who delivers or delivered the order.
    pub(crate) fn carrier(&self) -> Option<crate::ids::CourierId> {
        self.delivery().and_then(|delivery| delivery.status.holder())
    }

    /// Customer, restaurant and courier of the order. One of them may have to pay for a fault.
    pub(crate) fn parties(&self) -> Vec<AffectedParty> {
        let order = self.order();
        let mut parties = vec![
            AffectedParty::Account(order.customer_id),
            AffectedParty::Restaurant(order.restaurant_id),
        ];
        parties.extend(self.carrier().map(AffectedParty::Courier));
        parties
    }
}
