//! Deletes saved cards and customers at the payment gateway after they were deleted in this city.
//! Runs in the background and retries for more than an hour.

use super::Gateway;
use domain::ids::AccountId;
use std::time::Duration;

/// Delay after the first failed attempt. Each delay is four times the one before.
const FIRST_WAIT: Duration = Duration::from_secs(1);
/// Longest delay between two attempts.
const LONGEST_WAIT: Duration = Duration::from_secs(4_096);

/// Saved data to delete at the payment gateway.
#[derive(Clone, Debug)]
pub enum GatewayDeletion {
    /// A card or wallet, identified by the gateway's token.
    Card(String),
    /// A customer with all their cards.
    Person(AccountId),
}

impl Gateway {
    /// Starts a background task that deletes this data at the payment gateway.
    pub fn forget_soon(&self, what: GatewayDeletion) {
        let gateway = match self {
            Self::None | Self::Embedded(_) => return,
            Self::Sandbox(_) | Self::Stripe(_) => self.clone(),
        };
        tokio::spawn(async move {
            let mut wait = FIRST_WAIT;
            loop {
                let forgotten = match &what {
                    GatewayDeletion::Card(token) => gateway.forget_card(token).await,
                    GatewayDeletion::Person(account_id) => gateway.forget_person(*account_id).await,
                };
                match forgotten {
                    Ok(()) => return,
                    Err(_) if wait <= LONGEST_WAIT => tokio::time::sleep(wait).await,
                    Err(silence) => {
                        let to_do = "the gateway did not delete a customer's data: delete it in \
                            the gateway's dashboard";
                        return tracing::error!(?what, %silence, "{to_do}");
                    }
                }
                wait *= 4;
            }
        });
    }
}
