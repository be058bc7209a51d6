//! One login for several cities. The city of the sign-up is a person's home. Another city keeps a
//! visitor account: an ordinary account with [`Account::home`] (docs/adr/0029-one-login.md).

mod admit;
mod exchange;
pub(crate) mod link;
mod record;
pub(crate) mod revocation;

pub use admit::{AdmitVisitor, LinkProof, Placement};
pub use exchange::ExchangeToken;
pub use link::ReleaseContact;
pub use record::RecordVisit;
pub use revocation::*;

use super::Account;
use crate::command_table::{commands, text};
use crate::entry::{Actor, Stamp};
use crate::ids::{AccountId, CityNumber, SessionId};
use crate::level::Level;
use crate::outcome::{Outcome, Stop};
use crate::sealed::Digest;
use crate::view::View;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

/// Refresh token of a session that is only used with another city's tokens. No token has this hash.
const NO_REFRESH: Digest = Digest([0; 32]);

/// Link of an account to the person's account in their home city.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Home {
    /// The account at home. Its id names the city.
    pub account_id: AccountId,
    /// Whether the holder of that account has proven the contact, at home or when linking.
    pub verified: bool,
    /// True if the local account began with a sign-up of its own.
    pub linked: bool,
    /// True after somebody else has proven the contact here. Tokens of the home no longer open the
    /// account, but its export and erasure still reach it.
    pub ended: bool,
    pub seen: SeenAtHome,
}

impl Home {
    /// Number of the home city.
    pub fn city(&self) -> CityNumber {
        self.account_id.city()
    }
}

/// Session in another city that a local session stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct HomeLogin {
    pub session_id: SessionId,
    /// Epoch of the account in that city.
    pub epoch: u32,
}

impl HomeLogin {
    /// Id of the session that stands for this one in `city`.
    pub fn session_in(&self, city: CityNumber) -> SessionId {
        SessionId::derive(city, &[b"visit", &self.session_id.0, &self.epoch.to_be_bytes()])
    }

    /// Names the login without revealing its id, which a thief of a signing key needs for a token.
    pub fn mark(&self) -> Digest {
        let hash = Sha256::new_with_prefix(self.session_id.0);
        Digest(hash.chain_update(self.epoch.to_be_bytes()).finalize().into())
    }
}

/// Leads from a person's account at home to their account in this city, which may be erased.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Visitor {
    pub home_id: AccountId,
    pub account_id: AccountId,
}

impl Account {
    /// Number of the person's home. `None` if that is this city.
    pub fn home_city(&self) -> Option<CityNumber> {
        self.home.as_ref().map(Home::city)
    }

    /// Whether this is a visitor account whose contact may belong to somebody else.
    pub fn is_unproven_visitor(&self) -> bool {
        self.home.as_ref().is_some_and(|home| !home.linked && !home.verified)
    }

    /// Returns whether the account began with a sign-up in this city.
    pub fn is_resident(&self) -> bool {
        self.home.as_ref().is_none_or(|home| home.linked)
    }

    /// Returns whether the account is that of an operator, a courier or a restaurant's staff.
    pub(crate) fn has_role(&self) -> bool {
        self.operator.is_some() || self.courier.is_some() || !self.staff.is_empty()
    }
}

commands! {
    /// Commands about people who use several cities.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum VisitCommand {
        Record(c: RecordVisit) = "record_visit", login Any, since Level::THREE,
            about text(c.account_id) => record::record_visit(city, stamp, actor, &c);
        // The operator who opens a closed city may be a visitor.
        Admit(c: Box<AdmitVisitor>) = "admit_visitor", login Any, since c.since(),
            about text(c.home_id), while_closed c.account.is_none()
            => admit::admit_visitor(city, stamp, actor, *c);
        Exchange(c: ExchangeToken) = "exchange_token", login Any, since Level::THREE,
            about text(c.account_id), while_closed true
            => exchange::exchange_token(city, stamp, actor, c);
        Release(c: Box<ReleaseContact>) = "release_contact", login Any, since Level::THREE,
            about text(c.owner.account_id) => link::release_contact(city, stamp, actor, *c);
        Revocation(c: RevocationCommand) in RevocationCommand
            => apply_revocation(city, stamp, actor, c);
    }

    /// Id of the account or session that the command is about, for the audit chain.
    pub fn subject(&self) -> String;
    pub(crate) fn reason(&self) -> Option<&str>;
    pub(crate) fn decide(city: &impl View, stamp: &Stamp, actor: &Actor) -> Result<Outcome, Stop>;
}

impl From<VisitCommand> for crate::Command {
    fn from(command: VisitCommand) -> Self {
        Self::Access(Box::new(crate::access::AccessCommand::Visit(command)))
    }
}
