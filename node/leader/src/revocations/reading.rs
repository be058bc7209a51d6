//! Reads visitors from their home, and proposes what follows from the facts.

use super::{Revocations, logged};
use domain::Rule;
use domain::account::Account;
use domain::account::security::OwnContact;
use domain::account::visit::{FollowHome, HomeFacts, HomeState, Revocation, RevocationCommand};
use domain::ids::{AccountId, CityNumber};
use domain::moderation::Ban;
use futures_util::future::{BoxFuture, join_all};
use node_outbound::revocations::{FactsAnswer, FactsQuestion, PEOPLE_IN_CALL, READ_PEOPLE};
use node_payments::gateways::GatewayDeletion;
use node_process::clock;
use std::sync::Arc;
use std::time::Duration;
use storage::CityView;

/// Longest wait for the facts of a home.
const FACTS_WITHIN: Duration = Duration::from_secs(3);

impl Revocations {
    /// Reads people of one home again, by their ids there. Returns those for whom nothing is left
    /// to do, or `None` if the home or this city does not answer.
    pub fn read<'a>(
        &'a self,
        home: CityNumber,
        people: &'a [AccountId],
    ) -> BoxFuture<'a, Option<Vec<AccountId>>> {
        Box::pin(async move {
            let view = self.newest().await?;
            let (mut visitors, mut questions) = (Vec::new(), Vec::new());
            for id in people.iter().take(PEOPLE_IN_CALL).filter(|id| id.city() == home) {
                let account = logged(view.visitor_account(*id))?;
                if let Some(account) = &account {
                    questions.extend(logged(question(&view, account))?);
                }
                visitors.push((*id, account));
            }
            drop(view);
            let mut answers: Vec<FactsAnswer> = Vec::new();
            if !questions.is_empty() {
                answers =
                    self.cities.call(home, READ_PEOPLE, &questions, FACTS_WITHIN).await.ok()?;
            }
            let settling: Vec<_> = visitors
                .into_iter()
                .map(|(id, account)| self.settle(id, account, &answers))
                .collect();
            Some(join_all(settling).await.into_iter().flatten().collect())
        })
    }

    /// Follows the answer about one person. Returns their id at home if nothing is left to do.
    async fn settle(
        &self,
        home_id: AccountId,
        account: Option<Arc<Account>>,
        answers: &[FactsAnswer],
    ) -> Option<AccountId> {
        let (own, home) = (self.cities.own(), home_id.city());
        if home_id == Revocation::everybody_of(home)
            && !logged(self.reader.view().visitors_after(home_id, 1))?.is_empty()
        {
            self.propose(RevocationCommand::ReadVisitors { own, home }.into()).await?;
        }
        // An admission that is still on its way reads the person by itself.
        let Some(mut account) = account else { return Some(home_id) };
        if account.is_anybody() {
            let wish = self.following(&account, answers)?;
            let is_erasure = wish.facts.state == HomeState::Erased;
            let is_needed = logged(wish.is_needed(&self.reader.view(), clock::now()))?;
            if is_needed {
                self.propose(RevocationCommand::Follow(Box::new(wish)).into()).await?;
            }
            if !is_erasure {
                return Some(home_id);
            }
            account = logged(self.newest().await?.account(account.id))??;
        }
        self.destroy_key(&account).await.map(|()| home_id)
    }

    /// Builds the command for the home's answer. `None` if the home has left the person out.
    fn following(&self, account: &Account, answers: &[FactsAnswer]) -> Option<FollowHome> {
        let home = account.home.as_ref()?;
        let (account_id, home_id, logouts) =
            (account.id, home.account_id, home.seen.logouts.clone());
        if home.seen.erased {
            let facts = HomeFacts::only(HomeState::Erased, home.seen.version);
            return Some(FollowHome {
                account_id,
                home_id,
                facts,
                name: None,
                logouts,
                contact: None,
            });
        }
        let answer = answers.iter().find(|it| it.account_id == home_id)?;
        // A missing key must not hold up a ban.
        let name = answer.name.as_ref().and_then(|name| self.vault.seal(account_id, name).ok());
        let contact = answer.contact.as_ref().and_then(|text| {
            let contact = self.vault.seal(account_id, text).ok()?;
            Some(OwnContact { login: self.vault.lookup(text), contact })
        });
        let mut facts = answer.facts.clone();
        if let HomeState::Present(now) = &mut facts.state
            && let Some(ban) = &mut now.ban
        {
            ban.reason = self.stored_reason(account, ban)?;
        }
        Some(FollowHome { account_id, home_id, facts, name, logouts, contact })
    }

    /// Returns the reason of the home's ban as this city stores it.
    fn stored_reason(&self, account: &Account, told: &Ban) -> Option<String> {
        // An upgrade, or a key that a node of the home lacks, must not look like a new ban.
        let is_same = |known: &&Ban| {
            known.at == told.at
                && (told.reason.is_empty() || self.vault.open_reason(&known.reason) == told.reason)
        };
        if let Some(known) = account.home_ban().map(|it| &it.ban).filter(is_same) {
            return Some(known.reason.clone());
        }
        if !logged(self.reader.view().has_rule(Rule::SealedReasons))? {
            return Some(told.reason.clone());
        }
        self.vault.seal_reason(Some(account.id), &told.reason).ok()
    }

    /// Destroys the key of an erased visitor. `None` while they are not erased, or no majority of
    /// the nodes has done so.
    async fn destroy_key(&self, account: &Account) -> Option<()> {
        let index = account.erased?.index;
        // `follow_restore` reads all visitors once more when the city has been opened.
        if !self.is_closed()? {
            self.gateway.forget_soon(GatewayDeletion::Person(account.id));
        }
        let Some(key) = account.key else { return Some(()) };
        self.vault.forget(&self.city, account.id, key, index).await.by_majority.then_some(())
    }
}

/// Builds the question about a visitor. `None` if their home or this city has erased them.
fn question(view: &CityView, account: &Account) -> Result<Option<FactsQuestion>, storage::Error> {
    let Some(home) = account.home.as_ref().filter(|it| account.is_anybody() && !it.seen.erased)
    else {
        return Ok(None);
    };
    let logins =
        view.sessions_of(account.id, account.epoch)?.iter().filter_map(|it| it.home).collect();
    Ok(Some(FactsQuestion {
        account_id: home.account_id,
        logins,
        logouts: home.seen.logouts.clone(),
    }))
}
