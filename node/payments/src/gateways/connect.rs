//! Connected accounts of restaurants, and transfers of payouts to them.
//!
//! A gateway forgets idempotency keys after a day. So each request for a transfer begins with a
//! look at the transfers that the gateway has for the payout.

use super::city_tag::unreadable;
use super::{Gateway, NoAnswer};
use crate::sandbox::cards::TEST_ACCOUNT;
use domain::books::BooksCommand;
use domain::calendar::LocalDate;
use domain::ids::{PayoutId, RestaurantId};
use domain::ledger::{Holder, Payout};
use domain::money::Money;
use domain::payout::{
    ConfirmConnectAccount, NoteRestriction, PayeeTerms, PayoutRoute, PayoutState, RESTORED,
    TransferAnswer, UNKNOWN_TRANSFER,
};
use domain::time::Timestamp;
use domain::{Level, Rule};
use storage::{CityView, Reader};

/// Number of a payee's newest payouts that are searched for a transfer since the last restore.
const PAYOUTS_SEARCHED: usize = 20;

/// Code of a transfer that waits until the gateway allows payouts to its account again.
const RESTRICTED: &str = "account_restricted";

/// State of a connected account at the gateway.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AccountState {
    /// The gateway does not know the account.
    Missing,
    /// The gateway needs more details before it allows transfers and payouts.
    Pending,
    Ready,
}

impl AccountState {
    /// Returns the command that records this state. `None` if the city knows it.
    pub fn news(self, terms: &PayeeTerms, level: Level) -> Option<BooksCommand> {
        let (Some(known), Holder::Restaurant(restaurant_id)) = (&terms.connect, terms.owner) else {
            return None;
        };
        let (id, is_restricted) = (known.id.clone(), self != Self::Ready);
        if !known.is_ready {
            return (!is_restricted).then_some(BooksCommand::ConfirmConnectAccount(
                ConfirmConnectAccount { restaurant_id, id },
            ));
        }
        (known.is_restricted != is_restricted && level.has(Rule::LocalPayments)).then_some(
            BooksCommand::NoteRestriction(NoteRestriction { restaurant_id, id, is_restricted }),
        )
    }
}

/// One attempt of a transfer.
#[derive(Clone, Copy, Debug)]
pub(super) struct TransferAttempt<'a> {
    pub(super) payout_id: PayoutId,
    pub(super) attempt: u32,
    /// Id of the connected account.
    pub(super) destination: &'a str,
    pub(super) amount: Money,
}

impl TransferAttempt<'_> {
    /// Idempotency key without the city's tag.
    pub(super) fn key(&self) -> String {
        format!("{}-transfer-{}", self.payout_id, self.attempt)
    }
}

/// Selects transfers at the gateway.
#[derive(Clone, Copy, Debug)]
pub(super) enum TransferFilter<'a> {
    Payout(PayoutId),
    /// The newest transfers to this connected account.
    Destination(&'a str),
}

fn no_gateway() -> NoAnswer {
    NoAnswer::refused(404, "no_gateway")
}

/// Counts the paid transfers to a payout's payee that were begun after a log index.
fn paid_since(view: &CityView, payout: &Payout, index: u64) -> Result<usize, storage::Error> {
    let newest = view.newest_payouts(Some(payout.payee), None, PAYOUTS_SEARCHED)?.records;
    let later = newest.iter().filter(|it| it.made_index > index);
    let details = later.filter_map(|it| it.details.as_deref());
    Ok(details.filter(|it| it.is_transfer() && it.state == PayoutState::Paid).count())
}

/// Each request fails if the gateway gives no definite answer.
impl Gateway {
    /// Creates a connected account for a restaurant, and returns its id.
    pub async fn open_account(&self, restaurant_id: RestaurantId) -> Result<String, NoAnswer> {
        self.open_account_after(restaurant_id, None).await
    }

    /// Opens a connected account that differs from all that were opened before the restaurant's
    /// destination last changed. One of those may belong to a stranger.
    pub async fn open_account_after(
        &self,
        restaurant_id: RestaurantId,
        changed_at: Option<Timestamp>,
    ) -> Result<String, NoAnswer> {
        match self {
            Self::None => Err(no_gateway()),
            Self::Embedded(_) | Self::Sandbox(_) => Ok(format!("{TEST_ACCOUNT}{restaurant_id}")),
            Self::Stripe(stripe) => stripe.open_account(restaurant_id, changed_at).await,
        }
    }

    /// Reads whether a connected account can receive transfers. Those of test gateways always can.
    pub async fn account_state(&self, account: &str) -> Result<AccountState, NoAnswer> {
        match self {
            Self::None => Err(no_gateway()),
            Self::Embedded(_) | Self::Sandbox(_) => Ok(AccountState::Ready),
            Self::Stripe(stripe) => stripe.account_state(account).await,
        }
    }

    /// Reads the connected accounts that get payouts, and returns the commands for their changes.
    pub async fn account_news(&self, reader: &Reader) -> Result<Vec<BooksCommand>, NoAnswer> {
        let Self::Stripe(stripe) = self else { return Ok(Vec::new()) };
        let mut payees: Vec<_> =
            reader.view().payees().collect::<Result<_, _>>().map_err(unreadable)?;
        payees.retain(|it| it.connect.as_ref().is_some_and(|it| it.is_chosen));
        if payees.is_empty() {
            return Ok(Vec::new());
        }
        let (states, level) =
            (stripe.account_states().await?, Level::of(&reader.view()).unwrap_or(Level::ONE));
        Ok(payees
            .iter()
            .filter_map(|it| states.get(&it.connect.as_ref()?.id)?.news(it, level))
            .collect())
    }

    /// Returns a link for one use to an account's dashboard. `None` if the gateway has none.
    pub async fn dashboard_link(&self, account: &str) -> Result<Option<String>, NoAnswer> {
        let Self::Stripe(stripe) = self else { return Ok(None) };
        stripe.dashboard_link(account).await.map(Some)
    }

    /// Reads the available and the pending balance. `None` if the gateway keeps none.
    pub async fn balance(&self) -> Result<Option<[Money; 2]>, NoAnswer> {
        let Self::Stripe(stripe) = self else { return Ok(None) };
        stripe.balance().await.map(Some)
    }

    /// Returns a link for one use, at which the owner of an account enters its details. They come
    /// back to `done`, or to `again` if the link has expired.
    pub async fn onboarding_link(
        &self,
        account: &str,
        done: &str,
        again: &str,
    ) -> Result<String, NoAnswer> {
        match self {
            Self::None => Err(no_gateway()),
            Self::Embedded(_) | Self::Sandbox(_) => Ok(done.to_owned()),
            Self::Stripe(stripe) => stripe.onboarding_link(account, done, again).await,
        }
    }

    /// Makes the current attempt of a payout's transfer, unless the gateway has made one already.
    pub async fn transfer(
        &self,
        reader: &Reader,
        payout: &Payout,
    ) -> Result<TransferAnswer, NoAnswer> {
        let details = payout.details.as_deref().ok_or(NoAnswer::Undecided)?;
        let PayoutRoute::Connect(destination) = &details.route else {
            return Err(NoAnswer::Undecided);
        };
        if !self.transfers(TransferFilter::Payout(payout.id)).await?.is_empty() {
            return Ok(TransferAnswer::Made);
        }
        let city = reader.view().city().map_err(unreadable)?;
        if let Some(city) = city
            && let Some(restored) = city.restored
        {
            if details.revision < restored.from {
                return Ok(TransferAnswer::Refused(RESTORED.to_owned()));
            }
            let booked = paid_since(&reader.view(), payout, restored.from).map_err(unreadable)?;
            // One payout may have booked several lost transfers, so later days need only one.
            let day = restored.at.map(|at| LocalDate::of_entry(at, &city.time_zone));
            if booked == 0 || day.is_some_and(|day| details.through <= day) {
                let mut lost = 0;
                for id in self.transfers(TransferFilter::Destination(destination)).await? {
                    lost += usize::from(reader.view().payout(id).map_err(unreadable)?.is_none());
                    if lost > booked {
                        return Ok(TransferAnswer::Refused(UNKNOWN_TRANSFER.to_owned()));
                    }
                }
            }
        }
        // With its payouts off, an account would take money that never reaches the restaurant.
        if self.account_state(destination).await? == AccountState::Pending {
            return Ok(TransferAnswer::Refused(RESTRICTED.to_owned()));
        }
        let (payout_id, amount) = (payout.id, payout.amount);
        let transfer = TransferAttempt { payout_id, attempt: details.attempt, destination, amount };
        let is_test = destination.starts_with(TEST_ACCOUNT);
        match self {
            Self::Embedded(_) if is_test => Ok(TransferAnswer::Made),
            Self::Sandbox(stripe) if is_test => stripe.transfer(transfer).await,
            // Only the gateway that the city had before knows whether it has made the transfer.
            Self::None | Self::Embedded(_) | Self::Sandbox(_) => Err(no_gateway()),
            Self::Stripe(stripe) => stripe.transfer(transfer).await,
        }
    }

    /// Lists the payouts of this city's transfers at the gateway.
    async fn transfers(&self, filter: TransferFilter<'_>) -> Result<Vec<PayoutId>, NoAnswer> {
        match self {
            Self::None | Self::Embedded(_) => Ok(Vec::new()),
            Self::Sandbox(stripe) | Self::Stripe(stripe) => stripe.transfers(filter).await,
        }
    }
}
