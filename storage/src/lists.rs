//! Lists of the marketplace: bans, fraud cases, quality records, ratings, claims, coupons, webhooks
//! and stock.

use crate::column::Column;
use crate::error::Error;
use crate::query::{CityView, ListPosition, PAGE};
use crate::record::coupon::COUPONS;
use crate::record::webhook::WEBHOOKS;
use crate::record::{
    RESTAURANTS, Record, ban, claim, decision, fraud_case, quality, rating, stock,
};
use crate::row::RowKey;
use domain::claim::{Claim, ClaimState};
use domain::coupon::Coupon;
use domain::decision::{DecisionRecord, DecisionSubject};
use domain::fraud::{CaseState, FraudCase, TraceKey};
use domain::ids::DecisionId;
use domain::ids::*;
use domain::moderation::{Ban, BanKind, BanSubject};
use domain::quality::{Quality, QualityKind, QualitySubject};
use domain::rating::Rating;
use domain::refund::Refund;
use domain::restaurant::Restaurant;
use domain::stock::Stock;
use domain::time::Timestamp;
use domain::webhook::Webhook;
use std::sync::Arc;

/// Position after a page of claims. They are ordered by time, newest first, then by id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClaimCursor {
    /// Time of the last claim on the page.
    pub made_at: Timestamp,
    /// Id of the last claim on the page.
    pub id: ClaimId,
}

/// A page of claims, newest first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClaimPage {
    /// Claims on this page, newest first.
    pub claims: Vec<Arc<Claim>>,
    /// Cursor for the next page. `None` at the end.
    pub next: Option<ClaimCursor>,
}

/// Position after a page of bans. They are ordered by kind, then by time, newest first, then by id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BanCursor {
    /// Time of the last ban on the page.
    pub at: Timestamp,
    /// Subject of the last ban on the page.
    pub subject: BanSubject,
}

/// A page of bans, by kind and newest first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BanPage {
    /// Bans with their subjects.
    pub bans: Vec<(BanSubject, Ban)>,
    /// Cursor for the next page. `None` at the end.
    pub next: Option<BanCursor>,
}

/// Position after a page of fraud cases. They are ordered by time, newest first, then by id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CaseCursor {
    /// Time at which the last case on the page was opened.
    pub opened_at: Timestamp,
    /// Id of the last case on the page.
    pub id: CaseId,
}

/// A page of fraud cases, newest first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CasePage {
    /// Fraud cases on this page, newest first.
    pub cases: Vec<Arc<FraudCase>>,
    /// Cursor for the next page. `None` at the end.
    pub next: Option<CaseCursor>,
}

/// Position after a page of quality records. They are ordered by lost points, highest first, then
/// by id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QualityCursor {
    /// Points that the last record on the page has lost from its quality score.
    pub lost: u32,
    /// Restaurant or courier of the last record on the page.
    pub of: QualitySubject,
}

/// A page of quality records, those with the most lost points first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QualityPage {
    /// Quality records on this page, those with the most lost points first.
    pub qualities: Vec<Arc<Quality>>,
    /// Cursor for the next page. `None` at the end.
    pub next: Option<QualityCursor>,
}

/// Position after a page of ratings. They are ordered by time, newest first, then by id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RatingCursor {
    /// Time of the last rating on the page.
    pub rated_at: Timestamp,
    /// Id of the last rating on the page.
    pub id: RatingId,
}

/// A page of ratings, newest first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RatingPage {
    /// The ratings, with the restaurant's replies.
    pub ratings: Vec<Arc<Rating>>,
    /// Cursor for the next page. `None` at the end.
    pub next: Option<RatingCursor>,
}

/// Choice of decisions to list.
#[derive(Clone, Copy, Debug)]
pub enum DecisionList<'a> {
    /// Those that wait for an operator, the earliest deadline first.
    Queue,
    /// All, newest first.
    All,
    /// Those that these parties can read, newest first.
    Of(&'a [DecisionSubject]),
}

/// A page of decisions.
#[derive(Debug)]
pub struct DecisionPage {
    /// Decisions on this page.
    pub decisions: Vec<Arc<DecisionRecord>>,
    /// Cursor for the next page. `None` at the end.
    pub next: Option<(Timestamp, [u8; 16])>,
}

impl CityView {
    /// Returns up to `limit` decisions (at most [`PAGE`]) after the cursor `before`.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn decisions(
        &self,
        list: DecisionList<'_>,
        before: Option<(Timestamp, [u8; 16])>,
        limit: usize,
    ) -> Result<DecisionPage, Error> {
        let lists = match list {
            DecisionList::Queue => vec![decision::of_city(true)],
            DecisionList::All => vec![decision::of_city(false)],
            DecisionList::Of(all) => all.iter().copied().map(decision::of_subject).collect(),
        };
        let before = before.map(|(at, id)| ListPosition { at, id });
        let (places, next) = self.newest_first(lists.into_iter(), before, limit)?;
        let decisions =
            self.all_of("a decision of a list", places.into_iter().map(|it| DecisionId(it.id)))?;
        Ok(DecisionPage { decisions, next: next.map(|it| (it.at, it.id)) })
    }

    /// Returns bans of these kinds (all if empty) after the cursor `before`. A page always has
    /// fewer than [`PAGE`].
    ///
    /// # Errors
    /// The database could not be read.
    pub fn bans(
        &self,
        kind: Option<BanKind>,
        before: Option<BanCursor>,
        limit: usize,
    ) -> Result<BanPage, Error> {
        // Reads one more than requested, to know whether there is a next page.
        let limit = limit.clamp(1, PAGE - 1);
        let from = before.map(|cursor| cursor.subject.kind());
        let kinds = BanKind::ALL.into_iter().filter(|it| kind.is_none_or(|kind| kind == *it));
        let mut bans: Vec<(BanSubject, Ban)> = Vec::new();
        for kind in kinds.filter(|kind| from.is_none_or(|from| *kind >= from)) {
            let place = before.filter(|cursor| cursor.subject.kind() == kind);
            let place =
                place.map(|cursor| ListPosition { at: cursor.at, id: ban::id_of(cursor.subject) });
            let lists = [ban::of_kind(kind)].into_iter();
            let (places, _) = self.newest_first(lists, place, limit + 1)?;
            for place in places {
                let subject = ban::subject_of(kind, place.id);
                bans.extend(self.ban(subject)?.map(|it| (subject, it)));
            }
            if bans.len() > limit {
                break;
            }
        }
        let more = bans.len() > limit;
        bans.truncate(limit);
        let last = bans.last().filter(|_| more);
        let next = last.map(|(subject, ban)| BanCursor { at: ban.at, subject: *subject });
        Ok(BanPage { bans, next })
    }

    /// Returns fraud cases in this state (all if `None`), newest first, after the cursor `before`.
    /// Returns at most [`PAGE`].
    ///
    /// # Errors
    /// The database could not be read.
    pub fn fraud_cases(
        &self,
        state: Option<CaseState>,
        before: Option<CaseCursor>,
        limit: usize,
    ) -> Result<CasePage, Error> {
        let states = CaseState::ALL.into_iter().filter(|it| state.is_none_or(|it2| it2 == *it));
        self.case_page(states.map(fraud_case::of_city), before, limit)
    }

    /// Returns fraud cases about one customer's orders, newest first, after the cursor `before`.
    /// Returns at most [`PAGE`].
    ///
    /// # Errors
    /// The database could not be read.
    pub fn fraud_cases_of(
        &self,
        customer_id: AccountId,
        before: Option<CaseCursor>,
        limit: usize,
    ) -> Result<CasePage, Error> {
        self.case_page([fraud_case::of_customer(customer_id)].into_iter(), before, limit)
    }

    fn case_page(
        &self,
        lists: impl Iterator<Item = RowKey>,
        before: Option<CaseCursor>,
        limit: usize,
    ) -> Result<CasePage, Error> {
        let before = before.map(|cursor| ListPosition { at: cursor.opened_at, id: cursor.id.0 });
        let (places, next) = self.newest_first(lists, before, limit)?;
        let ids = places.into_iter().map(|place| CaseId(place.id));
        let cases = self.all_of("a case of a list", ids)?;
        let next = next.map(|place| CaseCursor { opened_at: place.at, id: CaseId(place.id) });
        Ok(CasePage { cases, next })
    }

    /// Returns quality records of one kind, those with the most lost points first, after the cursor
    /// `before`. Returns at most [`PAGE`].
    ///
    /// # Errors
    /// The database could not be read.
    pub fn qualities(
        &self,
        kind: QualityKind,
        before: Option<QualityCursor>,
        limit: usize,
    ) -> Result<QualityPage, Error> {
        let before = before.map(|cursor| ListPosition {
            at: quality::lost(cursor.lost),
            id: quality::id_of(cursor.of),
        });
        let lists = [quality::of_kind(kind)].into_iter();
        let (places, next) = self.newest_first(lists, before, limit)?;
        let all = places.into_iter().map(|place| quality::of_list(kind, place.id));
        let qualities = self.all_of::<Quality>("a score of a list", all)?;
        let last = next.and(qualities.last());
        let next = last.map(|quality| QualityCursor { lost: quality.lost, of: quality.of });
        Ok(QualityPage { qualities, next })
    }

    /// Returns the ban of a subject. `None` if it is not banned.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn ban(&self, subject: BanSubject) -> Result<Option<Ban>, Error> {
        Ok(match subject {
            BanSubject::Account(id) => self.account(id)?.and_then(|it| it.ban.clone()),
            BanSubject::Restaurant(id) => self.restaurant(id)?.and_then(|it| it.ban.clone()),
            BanSubject::Courier(id) => self.courier(id)?.and_then(|it| it.ban.clone()),
            BanSubject::Device(mark) => {
                self.trace(TraceKey::Device(mark))?.and_then(|it| it.ban.clone())
            }
            BanSubject::Card(mark) => {
                self.trace(TraceKey::Card(mark))?.and_then(|it| it.ban.clone())
            }
        })
    }

    /// Returns a restaurant's ratings, newest first, after the cursor `before`. Returns at most
    /// [`PAGE`].
    ///
    /// # Errors
    /// The database could not be read.
    pub fn ratings_of_restaurant(
        &self,
        id: RestaurantId,
        before: Option<RatingCursor>,
        limit: usize,
    ) -> Result<RatingPage, Error> {
        self.rating_page(rating::of_restaurant(id), before, limit)
    }

    /// Returns a page of the reviews whose report waits for a decision, newest first.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn reported_reviews(
        &self,
        before: Option<RatingCursor>,
        limit: usize,
    ) -> Result<RatingPage, Error> {
        self.rating_page(rating::reported(), before, limit)
    }

    /// Returns a page of the reviews whose text or reply is hidden, newest first.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn hidden_reviews(
        &self,
        before: Option<RatingCursor>,
        limit: usize,
    ) -> Result<RatingPage, Error> {
        self.rating_page(rating::hidden(), before, limit)
    }

    fn rating_page(
        &self,
        list: RowKey,
        before: Option<RatingCursor>,
        limit: usize,
    ) -> Result<RatingPage, Error> {
        let before = before.map(|cursor| ListPosition { at: cursor.rated_at, id: cursor.id.0 });
        let lists = [list].into_iter();
        let (places, next) = self.newest_first(lists, before, limit)?;
        let ids = places.into_iter().map(|place| RatingId(place.id));
        let ratings = self.all_of("a rating of a restaurant", ids)?;
        let next = next.map(|place| RatingCursor { rated_at: place.at, id: RatingId(place.id) });
        Ok(RatingPage { ratings, next })
    }

    /// Returns a restaurant's claims in these states (all if empty), newest first, after the cursor
    /// `before`. Returns at most [`PAGE`].
    ///
    /// # Errors
    /// The database could not be read.
    pub fn claims_of_restaurant(
        &self,
        id: RestaurantId,
        states: &[ClaimState],
        before: Option<ClaimCursor>,
        limit: usize,
    ) -> Result<ClaimPage, Error> {
        let lists = or_all(states).iter().map(|state| claim::of_restaurant(id, *state));
        self.claim_page(lists, before, limit)
    }

    /// Returns a customer's claims, newest first, after the cursor `before`. Returns at most
    /// [`PAGE`].
    ///
    /// # Errors
    /// The database could not be read.
    pub fn claims_of_customer(
        &self,
        id: AccountId,
        before: Option<ClaimCursor>,
        limit: usize,
    ) -> Result<ClaimPage, Error> {
        self.claim_page([claim::of_customer(id)].into_iter(), before, limit)
    }

    /// Returns the city's claims in these states (all if empty), newest first, after the cursor
    /// `before`. Returns at most [`PAGE`].
    ///
    /// # Errors
    /// The database could not be read.
    pub fn claims(
        &self,
        states: &[ClaimState],
        before: Option<ClaimCursor>,
        limit: usize,
    ) -> Result<ClaimPage, Error> {
        let lists = or_all(states).iter().map(|state| claim::of_city(*state));
        self.claim_page(lists, before, limit)
    }

    fn claim_page(
        &self,
        lists: impl Iterator<Item = RowKey>,
        before: Option<ClaimCursor>,
        limit: usize,
    ) -> Result<ClaimPage, Error> {
        let before = before.map(|cursor| ListPosition { at: cursor.made_at, id: cursor.id.0 });
        let (places, next) = self.newest_first(lists, before, limit)?;
        let ids = places.into_iter().map(|place| ClaimId(place.id));
        let claims = self.all_of("a claim of a list", ids)?;
        let next = next.map(|place| ClaimCursor { made_at: place.at, id: ClaimId(place.id) });
        Ok(ClaimPage { claims, next })
    }

    /// Returns the claims about an order, oldest first. Empty if there is no such order.
    ///
    /// # Errors
    /// The database could not be read, or a claim is missing.
    pub fn claims_of_order(&self, id: OrderId) -> Result<Vec<Arc<Claim>>, Error> {
        let Some(order) = self.order(id)? else { return Ok(Vec::new()) };
        self.all_of("a claim of an order", order.claims.iter().copied())
    }

    /// Returns the refunds of an order, oldest first. Empty if there is no such order.
    ///
    /// # Errors
    /// The database could not be read, or a refund is missing.
    pub fn refunds_of_order(&self, id: OrderId) -> Result<Vec<Arc<Refund>>, Error> {
        let Some(order) = self.order(id)? else { return Ok(Vec::new()) };
        self.all_of("a refund of an order", order.refunds.iter().copied())
    }

    /// Returns up to `limit` restaurants (at most [`PAGE`]) after `after`, ordered by id.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn restaurants_behind(
        &self,
        after: Option<RestaurantId>,
        limit: usize,
    ) -> Result<Vec<Arc<Restaurant>>, Error> {
        let kind = RowKey::new(RESTAURANTS);
        let from = match after {
            Some(id) => Restaurant::row(id).byte(0),
            None => kind,
        };
        let limit = limit.clamp(1, PAGE);
        self.scan(Column::Menus, from, kind.behind()).take(limit).collect()
    }

    /// Returns up to `limit` coupons (at most [`PAGE`]) after `after`, ordered by id.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn coupons(
        &self,
        after: Option<CouponId>,
        limit: usize,
    ) -> Result<Vec<Arc<Coupon>>, Error> {
        let kind = RowKey::new(COUPONS);
        let from = match after {
            Some(id) => Coupon::row(id).byte(0),
            None => kind,
        };
        let limit = limit.clamp(1, PAGE);
        self.scan(Column::Accounts, from, kind.behind()).take(limit).collect()
    }

    /// Returns up to `limit` webhooks (at most [`PAGE`]) after `after`, ordered by id.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn webhooks(
        &self,
        after: Option<WebhookId>,
        limit: usize,
    ) -> Result<Vec<Arc<Webhook>>, Error> {
        let kind = RowKey::new(WEBHOOKS);
        let from = match after {
            Some(id) => Webhook::row(id).byte(0),
            None => kind,
        };
        let limit = limit.clamp(1, PAGE);
        self.scan(Column::Accounts, from, kind.behind()).take(limit).collect()
    }

    /// Returns the stock records of a restaurant: items that are counted or switched off. Dishes
    /// come first, then options, each ordered by id.
    ///
    /// # Errors
    /// The database could not be read.
    pub fn stock_of_restaurant(&self, id: RestaurantId) -> Result<Vec<Arc<Stock>>, Error> {
        let from = stock::of_restaurant(id);
        self.scan(Column::Menus, from, from.behind()).collect()
    }

    /// Decodes the records in a range of a column, which must all be of one kind.
    pub(crate) fn scan<T: Record>(
        &self,
        column: Column,
        from: RowKey,
        end: Option<Vec<u8>>,
    ) -> impl Iterator<Item = Result<Arc<T>, Error>> {
        let rows = self.rows(column, from, end);
        rows.map(|row| row.and_then(|(_, bytes)| T::of_bytes(&bytes).map(Arc::new)))
    }
}

fn or_all(states: &[ClaimState]) -> &[ClaimState] {
    if states.is_empty() { &ClaimState::ALL } else { states }
}
