//! Reads and searches the audit chain, and signs its newest entry.

use crate::http::request::auth::Operator;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::names;
use crate::http::request::params::Params;
use crate::http::request::reading::{FdIndex, ReadSnapshot, Reads};
use api::audit::{AuditEntry, AuditHead, SignedHead};
use api::codes::Code;
use api::commands::COMMANDS;
use api::wire::{Page, Time};
use axum::extract::State;
use axum::http::header;
use axum::response::IntoResponse;
use data_encoding::HEXLOWER;
use domain::ids::{AccountId, CityNumber};
use node_people::tokens::Tokens;
use node_people::vault::Vault;
use node_process::clock;
use serde::Deserialize;
use std::ops::Range;
use storage::CityView;

/// Default number of entries in one answer.
const PAGE_USUAL: usize = 20;
/// Highest number of entries in one answer. It is large because a verification reads the whole
/// chain.
const PAGE_MOST: usize = storage::PAGE;
/// Maximum number of entries that one search request examines. The next page continues after them.
const LOOKED_THROUGH: usize = 20_000;
/// Maximum number of log entries that are searched backwards for the newest audit entry. Entries
/// after it only record changes of the Raft leader or members.
const LOOKED_BACK: u64 = 10_000;

/// Query parameters: the first entry to return, and the number of entries.
#[derive(Debug, Deserialize)]
pub(super) struct AuditRangeQuery {
    from: Option<u64>,
    limit: Option<usize>,
}

/// List entries of the audit chain, which records every requested change
///
/// There is one entry for each change, accepted or refused. Each entry contains the hash of the one
/// before. The `Link` header leads to the next page.
#[utoipa::path(get, path = "/audit", tag = "admin",
    params(("from" = Option<u64>, Query,
        description = "Log index (position in the city's log) of the first entry; 0 if absent"),
        ("limit" = Option<u32>, Query,
            description = "Rows per page, 1 to 200; 20 if absent", minimum = 1, maximum = 200)),
    responses((status = 200, body = Vec<AuditEntry>, description = "Entries, in order")))]
pub(super) async fn list(
    State(vault): State<Vault>,
    _: Operator,
    reads: Reads,
    Params(asked): Params<AuditRangeQuery>,
) -> ApiResult<impl IntoResponse> {
    let limit = asked.limit.unwrap_or(PAGE_USUAL).clamp(1, PAGE_MOST);
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let entries = view.audit_range(asked.from.unwrap_or(0), limit)?;
    let last = entries.last().filter(|last| entries.len() == limit && last.index < index);
    let next = last.map(|last| {
        let from = last.index + 1;
        let next = format!("</v1/admin/audit?from={from}&limit={limit}>; rel=\"next\"");
        [(header::LINK, next)]
    });
    let shown: Vec<_> = entries.iter().map(|entry| with_text(&vault, entry.into())).collect();
    Ok((FdIndex(index), next, axum::Json(shown)))
}

/// Adds the text of an encrypted reason.
fn with_text(vault: &Vault, entry: AuditEntry) -> AuditEntry {
    let text = entry.reason.as_deref().map(|stored| vault.open_reason(stored));
    if text == entry.reason { entry } else { AuditEntry { reason_text: text, ..entry } }
}

/// Search filters. A missing one matches every entry.
#[derive(Debug, Deserialize)]
pub(super) struct AuditSearchQuery {
    actor: Option<String>,
    subject: Option<String>,
    command: Option<String>,
    from: Option<Time>,
    to: Option<Time>,
    #[serde(default)]
    newest_first: bool,
    limit: Option<usize>,
    cursor: Option<String>,
}

impl AuditSearchQuery {
    /// Rejects filters that no entry can match. Otherwise the answer would be an empty page.
    fn can_be(&self) -> ApiResult<()> {
        if let Some(name) = self.command.as_deref()
            && !COMMANDS.contains(&name)
        {
            return Err(names::unknown("command", name, COMMANDS.iter().copied()));
        }
        if self.from.zip(self.to).is_some_and(|(from, to)| to < from) {
            return Err(ApiError::field(Code::ParamInvalid, "to", "must not be before `from`"));
        }
        match self.actor.as_deref() {
            None | Some("system" | "anyone") => Ok(()),
            Some(id) if id.parse::<AccountId>().is_ok() => Ok(()),
            Some(_) => Err(ApiError::field(
                Code::ParamInvalid,
                "actor",
                "must be acc_.., system or anyone",
            )),
        }
    }

    /// Returns the log indexes of the period that are left to search. The cursor is the next one.
    fn indexes(&self, view: &CityView, newest: u64) -> ApiResult<Range<u64>> {
        let cursor = self.cursor.as_deref().map(str::parse::<u64>).transpose().map_err(|_| {
            ApiError::field(Code::ParamInvalid, "cursor", "must be a cursor from this list")
        })?;
        let index_at = |Time(at): Time| view.audit_index_at(at, newest + 1);
        let start = self.from.map_or(Ok(0), index_at)?;
        let end = self.to.map_or(Ok(newest + 1), index_at)?;
        Ok(match cursor {
            None => start..end,
            Some(next) if self.newest_first => start..end.min(next.saturating_add(1)),
            Some(next) => start.max(next)..end,
        })
    }

    /// Collects the matches among the next entries.
    fn page(
        &self,
        vault: &Vault,
        mut entries: impl Iterator<Item = Result<domain::audit::AuditEntry, storage::Error>>,
    ) -> ApiResult<Page<AuditEntry>> {
        let limit = self.limit.unwrap_or(PAGE_USUAL).clamp(1, PAGE_MOST);
        let mut data = Vec::new();
        for entry in entries.by_ref().take(LOOKED_THROUGH) {
            let shown = AuditEntry::from(&entry?);
            if self.is(&shown) {
                let mut shown = with_text(vault, shown);
                if let Some(text) = shown.reason_text.take() {
                    shown.reason_sealed = shown.reason.replace(text);
                }
                data.push(shown);
            }
            if data.len() == limit {
                break;
            }
        }
        let next_cursor = entries.next().transpose()?.map(|entry| entry.index.to_string());
        Ok(Page { data, has_more: next_cursor.is_some(), next_cursor })
    }

    fn is(&self, entry: &AuditEntry) -> bool {
        let is = |asked: &Option<String>, found: &str| {
            asked.as_deref().is_none_or(|asked| asked == found)
        };
        // The subject of some entries is a list of ids.
        let subject = entry.subject.as_deref().unwrap_or_default();
        is(&self.actor, &entry.actor)
            && is(&self.command, &entry.command)
            && (is(&self.subject, subject) || subject.split(' ').any(|one| is(&self.subject, one)))
    }
}

/// Search the audit chain by person, affected record, command or period
///
/// Filters can be combined. A page can be empty although `has_more` is true: ask for the next one.
#[utoipa::path(get, path = "/audit/find", tag = "admin",
    params(("actor" = Option<String>, Query,
        description = "Only entries by this actor: acc_.., system, or anyone (before a login)"),
        ("subject" = Option<String>, Query,
            description = "Only entries about the record with this id, such as ord_.."),
        ("command" = Option<String>, Query,
            description = "Only entries with this command, such as place_order"),
        ("from" = Option<String>, Query, description = "Only entries from this time on, RFC 3339"),
        ("to" = Option<String>, Query, description = "Only entries before this time, RFC 3339"),
        ("newest_first" = Option<bool>, Query,
            description = "Begin with the newest entry; with the oldest if absent"),
        ("limit" = Option<u32>, Query,
            description = "Rows per page, 1 to 200; 20 if absent", minimum = 1, maximum = 200),
        ("cursor" = Option<String>, Query,
            description = "`next_cursor` of the previous page; the first page if absent")),
    responses((status = 200, body = Page<AuditEntry>, description = "Entries, in order")))]
pub(super) async fn find(
    State(vault): State<Vault>,
    _: Operator,
    reads: Reads,
    Params(asked): Params<AuditSearchQuery>,
) -> ApiResult<impl IntoResponse> {
    asked.can_be()?;
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let looked = tokio::task::spawn_blocking(move || {
        let indexes = asked.indexes(&view, index)?;
        if asked.newest_first {
            asked.page(&vault, view.audit_backwards(indexes))
        } else {
            asked.page(&vault, view.audit_forwards(indexes))
        }
    });
    let page = looked.await.map_err(|e| ApiError::internal("reading the chain", &e))??;
    Ok((FdIndex(index), axum::Json(page)))
}

/// Get a signed hash of the audit chain, to prove later that it was not changed
///
/// The hash covers all earlier entries. Store it outside of the city once a day: later it proves
/// that the chain was not changed. The key that signs it is in `/.well-known/jwks.json` and stays
/// when the keys of access tokens are rotated.
#[utoipa::path(get, path = "/audit/head", tag = "admin",
    responses((status = 200, body = SignedHead, description = "The hash, readable and as a JWS")))]
pub(super) async fn head(
    State(tokens): State<Tokens>,
    State(city): State<CityNumber>,
    _: Operator,
    reads: Reads,
) -> ApiResult<impl IntoResponse> {
    let ReadSnapshot { view, index, .. } = reads.current().await?;
    let mut back = (index.saturating_sub(LOOKED_BACK)..=index).rev();
    // Takes index and hash from the same entry, since the view may already hold later ones.
    let newest = back.find_map(|index| view.audit(index).transpose()).transpose()?;
    let newest =
        newest.ok_or_else(|| ApiError::because(Code::Behind, "there are no entries yet"))?;
    let (index_of, hash) = (newest.index, HEXLOWER.encode(&newest.hash.0));
    let head = AuditHead { city: city.0, index: index_of, hash, at: Time(clock::now()) };
    let signed = tokens.sign_head(&head);
    Ok((FdIndex(index), axum::Json(SignedHead { head, signed })))
}
