//! Keeps visitor accounts in line with their homes. The leader works through the outbox, and any
//! node answers the calls that follow from it.

mod facts;
mod outbox;
mod reading;

pub(super) use outbox::run;

use super::VERDICT_WITHIN;
use domain::account::visit::{Revocation, RevocationCommand};
use domain::ids::CityNumber;
use domain::mutant::{Mutant, is_planted};
use domain::{Actor, Command, Proposal, Verdict};
use futures_util::future::{BoxFuture, join_all};
use node_outbound::cities::OtherCities;
use node_outbound::revocations::{PeopleList, READ_AGAIN};
use node_payments::gateways::Gateway;
use node_people::vault::Vault;
use raft::CityHandle;
use std::time::Duration;
use storage::{CityView, Reader};

/// Longest wait for a visited city, which asks back and writes to its log before it answers.
const READ_AGAIN_WITHIN: Duration = Duration::from_secs(4);

/// Delivers outbox records, and reads and tells the facts about people.
#[derive(Clone, Debug)]
pub struct Revocations {
    /// This city's log.
    pub city: CityHandle,
    /// Reads the database.
    pub reader: Reader,
    /// Encrypts names, and destroys the keys of erased visitors.
    pub vault: Vault,
    /// Forgets the cards of erased visitors.
    pub gateway: Gateway,
    /// Calls the other cities.
    pub cities: OtherCities,
}

impl Revocations {
    /// Makes `reader` read the people of these records, who have one home, and deletes the records
    /// that it confirms. Returns their number, or `None` if a city does not answer.
    pub fn deliver<'a>(
        &'a self,
        reader: CityNumber,
        records: &'a [Revocation],
    ) -> BoxFuture<'a, Option<usize>> {
        Box::pin(async move {
            let asked = PeopleList { accounts: records.iter().map(|it| it.account_id).collect() };
            let done = if reader == self.cities.own() {
                self.read(asked.accounts.first()?.city(), &asked.accounts).await?
            } else {
                logged(self.reader.view().city())?.filter(|city| !city.is_closed())?;
                match self.cities.call(reader, READ_AGAIN, &asked, READ_AGAIN_WITHIN).await {
                    Ok(PeopleList { accounts }) => accounts,
                    Err(_) if is_planted(Mutant::OutboxDropped) => asked.accounts,
                    Err(_) => return None,
                }
            };
            let done = records.iter().filter(|it| done.contains(&it.account_id));
            let confirming: Vec<_> = done.map(|it| self.confirm(it)).collect();
            Some(join_all(confirming).await.into_iter().flatten().count())
        })
    }

    async fn confirm(&self, record: &Revocation) -> Option<()> {
        let Revocation { city, account_id, revision, .. } = *record;
        self.propose(RevocationCommand::Confirm { city, account_id, revision }.into()).await
    }

    /// Proposes a command. `None` unless it is known to be accepted.
    async fn propose(&self, command: Command) -> Option<()> {
        let proposal = Proposal { actor: Actor::System, request_id: "revocations".into(), command };
        let applied = self.city.propose(&proposal, VERDICT_WITHIN).await.ok()?;
        matches!(applied.verdict, Verdict::Yes { .. }).then_some(())
    }

    /// Returns whether the city is restored and not yet opened. `None` if that cannot be read.
    fn is_closed(&self) -> Option<bool> {
        Some(logged(self.reader.view().city())?.is_some_and(|city| city.is_closed()))
    }

    /// Returns a view with everything that the city has decided. `None` without a leader.
    async fn newest(&self) -> Option<CityView> {
        self.city.read_barrier(VERDICT_WITHIN).await.ok()?;
        Some(self.reader.view())
    }
}

/// Logs a failed read of the database. The work stays in the outbox.
fn logged<T>(read: Result<T, impl std::fmt::Display>) -> Option<T> {
    read.inspect_err(|error| tracing::error!(%error, "revocations cannot be read")).ok()
}
