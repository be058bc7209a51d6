//! The audit chain: records who requested what, when, and the answer. Each entry contains the hash
//! of the one before.
//!
//! The hash covers a digest of the proposal, not its bytes. So anybody with the entries can verify
//! the chain without the log, and erasing personal data does not break it.

use crate::entry::Actor;
use crate::sealed::Digest;
use crate::time::Timestamp;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

/// The previous hash of the first entry.
pub const GENESIS: Digest = Digest([0; 32]);

/// One entry of the audit chain.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AuditEntry {
    /// Log index of the proposal.
    pub index: u64,
    /// Time of the log entry.
    pub at: Timestamp,
    pub actor: Actor,
    /// Name of the command.
    pub command: String,
    /// Id of the thing that the command changed.
    pub subject: Option<String>,
    /// Reason given with the command.
    pub reason: Option<String>,
    /// Id of the HTTP request.
    pub request_id: String,
    pub verdict: AuditVerdict,
    /// SHA-256 of the proposal's bytes in the log.
    pub proposal: Digest,
    /// Hash of the previous entry.
    pub prev: Digest,
    /// SHA-256 over all fields above.
    pub hash: Digest,
}

/// The answer to a command, without its data.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AuditVerdict {
    /// The command was carried out.
    Yes,
    /// The command was a repeat and changed nothing.
    Repeat,
    /// The command was rejected. Contains the name of the rejection.
    No(String),
}

/// An audit entry was changed, or does not follow the one before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the audit chain is broken at index {index}")]
pub struct ChainBroken {
    /// Log index of the first invalid entry.
    pub index: u64,
}

impl AuditEntry {
    /// Returns the audit entry with its `hash` field computed.
    pub fn sealed(self) -> Self {
        Self { hash: self.computed_hash(), ..self }
    }

    /// Checks that the entry is unchanged and follows the entry with the hash `prev`.
    ///
    /// # Errors
    /// If it does not. The error names the entry.
    pub fn follows(&self, prev: Digest) -> Result<(), ChainBroken> {
        if self.prev == prev && self.hash == self.computed_hash() {
            Ok(())
        } else {
            Err(ChainBroken { index: self.index })
        }
    }

    fn computed_hash(&self) -> Digest {
        let mut hash = Sha256::new();
        let mut part = |bytes: &[u8]| {
            hash.update((bytes.len() as u64).to_be_bytes());
            hash.update(bytes);
        };
        part(b"fd audit 2");
        part(&self.prev.0);
        part(&self.index.to_be_bytes());
        part(&self.at.0.to_be_bytes());
        match &self.actor {
            Actor::Account { account_id, session_id, epoch } => {
                part(&account_id.0);
                part(session_id.as_ref().map_or(&[], |id| &id.0));
                part(&epoch.to_be_bytes());
            }
            Actor::Anyone => part(b"anyone"),
            Actor::System => part(b"system"),
            Actor::Key { key_id, owner, account_id } => {
                part(b"key");
                part(&key_id.0);
                part(owner.restaurant_id().as_ref().map_or(&[], |id| &id.0));
                part(&account_id.0);
            }
        }
        part(self.command.as_bytes());
        // A missing text and an empty one must have different hashes.
        for said in [&self.subject, &self.reason] {
            part(&[said.is_some().into()]);
            part(said.as_deref().unwrap_or_default().as_bytes());
        }
        part(self.request_id.as_bytes());
        match &self.verdict {
            AuditVerdict::Yes => part(b"yes"),
            AuditVerdict::Repeat => part(b"repeat"),
            AuditVerdict::No(why) => {
                part(b"no");
                part(why.as_bytes());
            }
        }
        part(&self.proposal.0);
        Digest(hash.finalize().into())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::{AccountId, SessionId};

    fn sample() -> AuditEntry {
        let actor = Actor::Account {
            account_id: AccountId([b'a'; 16]),
            session_id: Some(SessionId([b's'; 16])),
            epoch: 2,
        };
        AuditEntry {
            index: 11,
            at: Timestamp(70),
            actor,
            command: "ban_account".to_owned(),
            subject: Some("acc_b".to_owned()),
            reason: Some("fraud".to_owned()),
            request_id: "req-1".to_owned(),
            verdict: AuditVerdict::Yes,
            proposal: Digest([b'p'; 32]),
            prev: Digest([b'h'; 32]),
            hash: GENESIS,
        }
        .sealed()
    }

    #[test]
    fn audit_hash_distinguishes_an_absent_text_field_from_an_empty_one() {
        let with = |subject: Option<&str>, reason: Option<&str>| {
            let [subject, reason] = [subject, reason].map(|it| it.map(str::to_owned));
            AuditEntry { subject, reason, ..sample() }.sealed().hash
        };
        let all = [
            with(None, None),
            with(None, Some("")),
            with(Some(""), None),
            with(Some(""), Some("")),
            with(Some("\u{1}"), None),
        ];
        for (place, hash) in all.iter().enumerate() {
            assert!(!all[..place].contains(hash), "{place}");
        }
    }

    #[test]
    fn changing_any_audit_field_breaks_the_hash() {
        let good = sample();
        assert_eq!(good.follows(good.prev), Ok(()));
        let broken = Err(ChainBroken { index: good.index });
        assert_eq!(good.follows(good.hash), broken, "another predecessor");
        let changes: [fn(&mut AuditEntry); 10] = [
            |e| e.at = e.at.plus_ms(1),
            |e| e.actor = Actor::System,
            |e| e.command.push('x'),
            |e| e.subject = None,
            |e| e.reason = Some("because".to_owned()),
            |e| e.request_id.clear(),
            |e| e.verdict = AuditVerdict::Repeat,
            |e| e.proposal.0[0] ^= 1,
            |e| e.prev.0[31] ^= 1,
            |e| e.hash.0[7] ^= 1,
        ];
        for (number, change) in changes.into_iter().enumerate() {
            let mut entry = good.clone();
            change(&mut entry);
            assert_eq!(entry.follows(good.prev), broken, "change {number}");
        }
    }
}
