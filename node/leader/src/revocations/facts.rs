//! Tells a visited city the current facts about people whose home this city is.

use super::{Revocations, logged};
use domain::account::visit::{
    AccountAtHome, HomeFacts, HomeLogin, HomeState, LogOutAtHome, RecordVisit, RevocationCommand,
    VisitCommand,
};
use domain::city::LastRestore;
use domain::ids::CityNumber;
use futures_util::future::{BoxFuture, join_all};
use node_outbound::revocations::{FactsAnswer, FactsQuestion, PEOPLE_IN_CALL};
use storage::CityView;

impl Revocations {
    /// Carries out the logouts in the questions, and answers them. `None` without a leader, and in
    /// a restored city that is still closed: its facts may be replaced by another restore.
    pub fn tell<'a>(
        &'a self,
        asking: CityNumber,
        questions: &'a [FactsQuestion],
    ) -> BoxFuture<'a, Option<Vec<FactsAnswer>>> {
        Box::pin(async move {
            let city = logged(self.newest().await?.city())?.filter(|it| !it.is_closed())?;
            let questions = questions.iter().take(PEOPLE_IN_CALL);
            let answers: Vec<_> =
                questions.map(|it| self.answer(asking, city.restored, it)).collect();
            Some(join_all(answers).await.into_iter().flatten().collect())
        })
    }

    async fn answer(
        &self,
        city: CityNumber,
        restored: Option<LastRestore>,
        question: &FactsQuestion,
    ) -> Option<FactsAnswer> {
        let (account_id, mut view) = (question.account_id, self.reader.view());
        let account = logged(view.account(account_id))?.filter(|it| it.is_anybody());
        // A restore may have lost the record of the visit.
        let is_forgotten = account.zip(restored).is_some_and(|(account, restore)| {
            !account.visited.contains(&city) && account.created_index <= restore.kept
        });
        if is_forgotten {
            self.propose(VisitCommand::Record(RecordVisit { account_id, city }).into()).await?;
            view = self.newest().await?;
        }
        if !question.logouts.is_empty() {
            let wish = LogOutAtHome { account_id, city, logouts: question.logouts.clone() };
            self.propose(RevocationCommand::LogOut(wish).into()).await?;
            view = self.newest().await?;
        }
        logged(self.facts(&view, city, restored, question))
    }

    fn facts(
        &self,
        view: &CityView,
        asking: CityNumber,
        restored: Option<LastRestore>,
        question: &FactsQuestion,
    ) -> Result<FactsAnswer, storage::Error> {
        let (account_id, mut ended, mut name) =
            (question.account_id, question.logins.clone(), None);
        let mut contact = None;
        let (state, revision) = match view.account(account_id)? {
            Some(account) if !account.is_anybody() => (HomeState::Erased, account.revision),
            Some(account) if account.visited.contains(&asking) => {
                for session in view.sessions_of(account_id, account.epoch)? {
                    let live = HomeLogin { session_id: session.id, epoch: session.epoch };
                    ended.retain(|login| *login != live);
                }
                name = self.vault.open(account_id, &account.name);
                contact = account
                    .contacts_index
                    .and_then(|_| self.vault.open(account_id, &account.contact));
                let mut told = AccountAtHome::of(&account);
                if let Some(ban) = &mut told.ban {
                    ban.reason = self.vault.open_reason(&ban.reason);
                }
                (HomeState::Present(Box::new(told)), account.revision)
            }
            Some(_) | None => (HomeState::Unknown, 0),
        };
        Ok(FactsAnswer {
            account_id,
            facts: HomeFacts { state, revision, restored, ended },
            name,
            contact,
        })
    }
}
