//! Search for people by phone number, email address, name or id. For operators.

use crate::http::request::auth::Operator;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::{Paging, Params};
use crate::http::request::reading::Reads;
use crate::http::request::writing::Log;
use crate::http::restaurants::search::{DerivedIndex, reach};
use api::codes::Code;
use api::people as shape;
use api::wire::Time;
use axum::extract::State;
use axum::response::IntoResponse;
use domain::account::{Account, FindPeople};
use domain::ids::AccountId;
use domain::limits::NAME_LETTERS;
use domain::{AccessCommand, Command, Rule};
use node_derived::names::{NameMatch, Names};
use node_people::contacts::{Contact, Contacts};
use node_people::vault::Vault;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::sync::Arc;

/// Minimum number of digits for a search text without letters to count as a phone number.
const PHONE_DIGITS: usize = 7;
/// Time after which the client may retry while the names are still loading, in milliseconds.
const NAMES_SOON_MS: u64 = 1_000;

/// Text by which an operator searches for people.
#[derive(Debug, Deserialize)]
pub(super) struct PeopleQuery {
    q: String,
}

/// Field by which an account is searched: id, contact or name.
#[derive(Debug, PartialEq, Eq)]
enum LookupKind {
    Id(AccountId),
    Contact(Contact),
    Name(String),
}

impl PeopleQuery {
    fn wanted(self, contacts: &Contacts) -> ApiResult<LookupKind> {
        let wrong = |rule: &str| Err(ApiError::field(Code::ParamInvalid, "q", rule));
        let text = self.q.trim();
        if text.is_empty() || text.chars().count() > NAME_LETTERS {
            return wrong(
                "must be an e-mail address, phone number, name or id of up to 200 letters",
            );
        }
        if let Ok(id) = text.parse() {
            return Ok(LookupKind::Id(id));
        }
        let is_mail = text.contains('@');
        if (is_mail || !text.contains(char::is_alphabetic))
            && let Ok(contact) = contacts.login(text)
        {
            return Ok(LookupKind::Contact(contact));
        }
        if is_mail {
            return wrong("must be a complete e-mail address");
        }
        let digits = text.chars().filter(char::is_ascii_digit).count();
        if digits >= PHONE_DIGITS && !text.contains(char::is_alphabetic) {
            return wrong(&format!(
                "must be a complete phone number with country code, such as {}; write the + as \
                 %2B in a URL",
                contacts.example()
            ));
        }
        Ok(LookupKind::Name(text.to_owned()))
    }
}

/// Search accounts by name, e-mail address, phone number or id
///
/// Some words of a name are enough. Case and accents are ignored. A contact also finds the account
/// that was set aside for its owner. The audit chain records who searched and which accounts were
/// shown; the search text is stored only as a hash.
#[utoipa::path(get, path = "/accounts", tag = "admin",
    params(("q" = String, Query, description = "An e-mail address, phone number, name or id"),
        ("limit" = Option<u32>, Query,
            description = "Rows per page, 1 to 100; 20 if absent", minimum = 1, maximum = 100),
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent")),
    responses((status = 200, body = shape::PeopleFound, description = "The accounts, by id")))]
pub(super) async fn find(
    operator: Operator,
    desk: LookupContext,
    Params(asked): Params<PeopleQuery>,
    Params(paging): Params<Paging>,
) -> ApiResult<impl IntoResponse> {
    let LookupContext { log, reads, vault, contacts, names, reached } = desk;
    let (after, limit) = (paging.id_cursor::<AccountId>()?, paging.limit()?);
    let hash = vault.digest(asked.q.trim().as_bytes());
    let wanted = asked.wanted(&contacts)?;
    let read = reads.newest().await?;
    let mut found = match &wanted {
        LookupKind::Id(id) => {
            let id = read.view.visitor(*id)?.map_or(*id, |visitor| visitor.account_id);
            shown(&vault, read.view.account(id)?, after)
        }
        LookupKind::Contact(contact) => {
            // Some people have two accounts since the first release, one for each spelling of their
            // contact.
            let mut accounts = BTreeMap::new();
            for spelling in contact.spellings() {
                let login = vault.lookup(spelling);
                let holder = read.view.account_by_login(login)?;
                let all = read.view.set_aside_accounts(login)?.into_iter().chain(holder);
                accounts.extend(all.map(|account| (account.id, account)));
            }
            shown(&vault, accounts.into_values(), after)
        }
        // Below this level the log rejects the audit entry, so a search by name finds nobody.
        LookupKind::Name(_) if !read.view.has_rule(Rule::AuditedOperations)? => Vec::new(),
        LookupKind::Name(name) => {
            reach(&reached, read.index).await;
            if !names.are_read().await {
                let soon = "the node is still loading the names: try again in a moment";
                return Err(ApiError::because(Code::Warming, soon).retry_after_ms(NAMES_SOON_MS));
            }
            names.find(name, after, limit + 1)?
        }
    };
    let has_more = found.len() > limit;
    found.truncate(limit);
    let ids = found.iter().map(|found| found.account.id).collect();
    let next_cursor = found.last().filter(|_| has_more).map(|found| found.account.id.to_string());
    // The audit chain records everybody in the result before it is shown.
    let entry = AccessCommand::Find(FindPeople { asked: hash, found: ids });
    let done = log.propose(operator.caller.actor(), Command::Access(Box::new(entry))).await?;
    let accounts = found.into_iter().map(|NameMatch { account, name }| shape::PersonFound {
        account_id: account.id,
        name,
        created_at: Time(account.created_at),
        home_city: account.home_city().map(|city| city.0),
        is_set_aside: account.is_set_aside(),
        is_returned: account.is_returned(),
    });
    let accounts = accounts.collect();
    Ok((done, axum::Json(shape::PeopleFound { accounts, next_cursor, has_more })))
}

/// Services that the operators' search for people needs.
#[derive(axum::extract::FromRequestParts)]
#[from_request(state(crate::http::AppState))]
pub(super) struct LookupContext {
    log: Log,
    reads: Reads,
    #[from_request(via(State))]
    vault: Vault,
    #[from_request(via(State))]
    contacts: Contacts,
    #[from_request(via(State))]
    names: Names,
    #[from_request(via(State))]
    reached: DerivedIndex,
}

/// Decrypts the names of accounts with ids after `after`. Erased people are left out.
fn shown(
    vault: &Vault,
    accounts: impl IntoIterator<Item = Arc<Account>>,
    after: Option<AccountId>,
) -> Vec<NameMatch> {
    let accounts = accounts.into_iter();
    let accounts = accounts.filter(|it| it.is_anybody() && after.is_none_or(|last| it.id > last));
    let found = accounts.map(|account| {
        let name = vault.open(account.id, &account.name).unwrap_or_default();
        NameMatch { account, name }
    });
    found.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn wanted(q: &str) -> Result<LookupKind, String> {
        let wanted = PeopleQuery { q: q.to_owned() }.wanted(&Contacts::default());
        wanted.map_err(|fail| fail.problem("", "").errors[0].detail.clone())
    }

    #[test]
    fn search_text_is_parsed_as_id_contact_or_name() {
        let id = AccountId([7; 16]);
        let contact = |text: &str| LookupKind::Contact(Contacts::default().login(text).unwrap());
        for (text, expected) in [
            (id.to_string(), LookupKind::Id(id)),
            (" Ana@Example.ORG ".to_owned(), contact("ana@example.org")),
            ("+34 600-000-001".to_owned(), contact("+34600000001")),
            ("García".to_owned(), LookupKind::Name("García".to_owned())),
            ("Casa 1234567".to_owned(), LookupKind::Name("Casa 1234567".to_owned())),
        ] {
            assert_eq!(wanted(&text), Ok(expected), "{text}");
        }
    }

    #[test]
    fn search_for_an_incomplete_phone_number_or_email_is_rejected_with_a_reason() {
        // The first text is what a `+` that was not escaped in the URL becomes.
        for (text, said) in [
            (" 34600000001", "%2B"),
            ("600 000 001", "country code"),
            ("ana@", "mail address"),
            ("ana@example", "mail address"),
            ("  ", "name or id"),
        ] {
            let refused = wanted(text).unwrap_err();
            assert!(refused.contains(said), "{text}: {refused}");
        }
        assert!(wanted(&"a".repeat(201)).is_err());
    }
}
