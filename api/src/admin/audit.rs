//! Audit chain in JSON. It contains everything that a hash covers, so a reader can recompute the
//! chain.

use crate::wire::Time;
use data_encoding::{HEXLOWER, HEXLOWER_PERMISSIVE};
use domain::Actor;
use domain::audit::{self, AuditVerdict};
use domain::ids::{AccountId, ApiKeyId, RestaurantId, SessionId};
use domain::key::KeyOwner;
use domain::sealed::Digest;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// One entry of the audit chain.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AuditEntry {
    /// Log index of the change.
    pub index: u64,
    pub at: Time,
    /// Actor: an account id (`acc_..`), `anyone` or `system`.
    #[schema(example = "acc_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub actor: String,
    /// Login of the account that acted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub session_id: Option<SessionId>,
    /// Number of times that the account had been logged out everywhere before this change.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = 0)]
    pub epoch: Option<u32>,
    /// Name of the requested change, such as `place_order`.
    #[schema(example = "place_order")]
    pub command: String,
    /// API key of the program that acted for the account, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "key_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub key_id: Option<ApiKeyId>,
    /// Restaurant of the API key; absent for a key of the whole city.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "res_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub key_for: Option<RestaurantId>,
    /// Id of the order, account or other record that the change is about.
    #[schema(example = "ord_0004hnq5w1k60vy4q8d3j2m7zc")]
    pub subject: Option<String>,
    /// Reason that the caller gave, if the command takes one. A reason about a person is hashed
    /// encrypted, as `sealed:..`. The list of the chain has that form here, a search has the text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "letter of 2026-03-01")]
    pub reason: Option<String>,
    /// In the list of the chain: text of an encrypted `reason`, empty after the person's erasure.
    /// The hash does not cover it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "letter of 2026-03-01")]
    pub reason_text: Option<String>,
    /// In a search: encrypted form of `reason`, which the hash covers in its place.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "sealed:AAEC")]
    pub reason_sealed: Option<String>,
    /// Result: `yes` if the change was made, `repeat` if it had been made before, or the error code
    /// of the rejection.
    #[schema(example = "yes")]
    pub verdict: String,
    /// Id of the request, as in logs and errors.
    #[schema(example = "0190f0a4-7cb2-7d8e-9f00-0123456789ab")]
    pub request_id: String,
    /// SHA-256 of the command as stored in the log.
    #[schema(example = "3b7e44")]
    pub proposal: String,
    /// Hash of the previous entry.
    #[schema(example = "9f2c1d")]
    pub prev: String,
    /// SHA-256 of `prev` and all fields above.
    #[schema(example = "5d41402abc4b2a76b9719d911017c592")]
    pub hash: String,
}

/// The newest entry of the audit chain.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AuditHead {
    /// The city's number.
    #[schema(example = 1)]
    pub city: u16,
    /// Log index of the newest entry.
    #[schema(example = 48_113)]
    pub index: u64,
    /// Hash of the newest entry.
    #[schema(example = "5d41402abc4b2a76b9719d911017c592")]
    pub hash: String,
    /// When the hash was signed.
    pub at: Time,
}

/// Answer to `GET /v1/admin/audit/head`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SignedHead {
    /// The content that was signed, as plain JSON fields.
    #[serde(flatten)]
    pub head: AuditHead,
    /// The fields of `head` as a compact JWS. Verify it with the key in `/.well-known/jwks.json`.
    #[schema(example = "eyJhbGciOiJFZERTQSJ9.eyJjaXR5IjoxfQ.c2lnbmF0dXJl")]
    pub signed: String,
}

/// Error for an audit entry with a value that no valid entry has.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the entry at log index {index} has no readable {what}")]
pub struct InvalidAuditEntry {
    /// Index of the entry.
    pub index: u64,
    /// Name of the field whose value is invalid.
    pub what: &'static str,
}

const ANYONE: &str = "anyone";
const SYSTEM: &str = "system";
const YES: &str = "yes";
const REPEAT: &str = "repeat";

impl From<&audit::AuditEntry> for AuditEntry {
    fn from(entry: &audit::AuditEntry) -> Self {
        let (actor, session_id, epoch) = match &entry.actor {
            Actor::Account { account_id, session_id, epoch } => {
                (account_id.to_string(), *session_id, Some(*epoch))
            }
            Actor::Anyone => (ANYONE.to_owned(), None, None),
            Actor::System => (SYSTEM.to_owned(), None, None),
            Actor::Key { account_id, .. } => (account_id.to_string(), None, None),
        };
        let key = match &entry.actor {
            Actor::Key { key_id, owner, .. } => Some((*key_id, *owner)),
            Actor::Account { .. } | Actor::Anyone | Actor::System => None,
        };
        let verdict = match &entry.verdict {
            AuditVerdict::Yes => YES.to_owned(),
            AuditVerdict::Repeat => REPEAT.to_owned(),
            AuditVerdict::No(why) => why.clone(),
        };
        Self {
            index: entry.index,
            at: Time(entry.at),
            actor,
            session_id,
            epoch,
            command: entry.command.clone(),
            key_id: key.map(|(id, _)| id),
            key_for: key.and_then(|(_, owner)| owner.restaurant_id()),
            subject: entry.subject.clone(),
            reason: entry.reason.clone(),
            reason_text: None,
            reason_sealed: None,
            verdict,
            request_id: entry.request_id.clone(),
            proposal: hex(&entry.proposal),
            prev: hex(&entry.prev),
            hash: hex(&entry.hash),
        }
    }
}

impl TryFrom<&AuditEntry> for audit::AuditEntry {
    type Error = InvalidAuditEntry;

    fn try_from(entry: &AuditEntry) -> Result<Self, InvalidAuditEntry> {
        let wrong = |what| InvalidAuditEntry { index: entry.index, what };
        let digest = |text: &str, what| unhex(text).ok_or_else(|| wrong(what));
        let actor = match entry.actor.as_str() {
            ANYONE => Actor::Anyone,
            SYSTEM => Actor::System,
            account => {
                let account_id = account.parse::<AccountId>().map_err(|_| wrong("actor"))?;
                let session_id = entry.session_id;
                match entry.key_id {
                    None => {
                        let epoch = entry.epoch.ok_or_else(|| wrong("epoch"))?;
                        Actor::Account { account_id, session_id, epoch }
                    }
                    Some(key_id) => {
                        let owner = entry.key_for.map_or(KeyOwner::City, KeyOwner::Restaurant);
                        Actor::Key { key_id, owner, account_id }
                    }
                }
            }
        };
        Ok(Self {
            index: entry.index,
            at: entry.at.0,
            actor,
            command: entry.command.clone(),
            subject: entry.subject.clone(),
            reason: entry.reason.clone(),
            request_id: entry.request_id.clone(),
            verdict: match entry.verdict.as_str() {
                YES => AuditVerdict::Yes,
                REPEAT => AuditVerdict::Repeat,
                why => AuditVerdict::No(why.to_owned()),
            },
            proposal: digest(&entry.proposal, "proposal")?,
            prev: digest(&entry.prev, "prev")?,
            hash: digest(&entry.hash, "hash")?,
        })
    }
}

/// Formats a digest as hexadecimal text.
pub fn hex(digest: &Digest) -> String {
    HEXLOWER.encode(&digest.0)
}

fn unhex(text: &str) -> Option<Digest> {
    HEXLOWER_PERMISSIVE.decode(text.as_bytes()).ok()?.try_into().ok().map(Digest)
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::audit::GENESIS;
    use domain::time::Timestamp;

    fn program(owner: KeyOwner) -> Actor {
        Actor::Key { key_id: ApiKeyId([5; 16]), owner, account_id: AccountId([3; 16]) }
    }

    #[test]
    fn audit_entry_is_unchanged_after_conversion_to_api_type_and_back() {
        let account = Actor::Account {
            account_id: AccountId([3; 16]),
            session_id: Some(SessionId([4; 16])),
            epoch: 2,
        };
        for (actor, verdict) in [
            (account, AuditVerdict::No("Banned".to_owned())),
            (Actor::System, AuditVerdict::Yes),
            (Actor::Anyone, AuditVerdict::Repeat),
            (program(KeyOwner::City), AuditVerdict::Yes),
            (program(KeyOwner::Restaurant(RestaurantId([6; 16]))), AuditVerdict::Yes),
        ] {
            let entry = audit::AuditEntry {
                index: 7,
                at: Timestamp(1_772_452_800_123),
                actor,
                command: "ban_account".to_owned(),
                subject: None,
                reason: Some("fraud".to_owned()),
                request_id: "r".to_owned(),
                verdict,
                proposal: Digest([0xab; 32]),
                prev: GENESIS,
                hash: GENESIS,
            }
            .sealed();
            let json = serde_json::to_string(&AuditEntry::from(&entry)).unwrap();
            let shown: AuditEntry = serde_json::from_str(&json).unwrap();
            let back = audit::AuditEntry::try_from(&shown).unwrap();
            assert_eq!(back, entry);
            assert_eq!(back.follows(GENESIS), Ok(()));
        }
    }

    #[test]
    fn text_that_is_not_64_hex_digits_is_not_parsed_as_digest() {
        for wrong in ["", "xy", &"g".repeat(64), &"é".repeat(32)] {
            assert_eq!(unhex(wrong), None, "{wrong}");
        }
    }
}
