//! Connected accounts of restaurants, and transfers of payouts to them.
//!
//! A gateway forgets idempotency keys after a day. So each request for a transfer begins with a
//! look at the transfers that the gateway has for the payout.

use super::city_tag::unreadable;
use super::{Gateway, NoAnswer};
use domain::calendar::LocalDate;
use domain::ids::{PayoutId, RestaurantId};
use domain::ledger::Payout;
use domain::money::Money;
use domain::payout::{PayoutRoute, PayoutState, RESTORED, TransferAnswer, UNKNOWN_TRANSFER};
use domain::time::Timestamp;
use storage::{CityView, Reader};

/// Start of the ids of connected accounts at the test gateways.
const TEST_ACCOUNT: &str = "test_";
/// Number of a payee's newest payouts that are searched for a transfer since the last restore.
const PAYOUTS_SEARCHED: usize = 20;

/// State of a connected account at the gateway.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AccountState {
    /// The gateway does not know the account.
    Missing,
    /// The gateway needs more details before it allows transfers.
    Pending,
    Ready,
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
    NoAnswer::Refused { status: 404, code: "no_gateway".to_owned() }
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
        let (payout_id, amount) = (payout.id, payout.amount);
        let transfer = TransferAttempt { payout_id, attempt: details.attempt, destination, amount };
        let is_test = destination.starts_with(TEST_ACCOUNT);
        match self {
            Self::Embedded(_) if is_test => Ok(TransferAnswer::Made),
            Self::Sandbox(sandbox) if is_test => sandbox.transfer(transfer).await,
            // Only the gateway that the city had before knows whether it has made the transfer.
            Self::None | Self::Embedded(_) | Self::Sandbox(_) => Err(no_gateway()),
            Self::Stripe(stripe) => stripe.transfer(transfer).await,
        }
    }

    /// Lists the payouts of this city's transfers at the gateway.
    async fn transfers(&self, filter: TransferFilter<'_>) -> Result<Vec<PayoutId>, NoAnswer> {
        match self {
            Self::None | Self::Embedded(_) => Ok(Vec::new()),
            Self::Sandbox(sandbox) => sandbox.transfers(filter).await,
            Self::Stripe(stripe) => stripe.transfers(filter).await,
        }
    }
}
