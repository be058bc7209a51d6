//! Audit chain: one entry for each decided proposal. Each contains the hash of the previous one
//! (`domain::audit`). Key: log index.

use crate::codec;
use crate::record::variant::variant_name;
use crate::row::{KeyReader, RowKey};
use domain::audit::{AuditEntry, AuditVerdict};
use domain::sealed::Digest;
use domain::{Actor, Proposal, Stamp, Verdict};
use ring::digest::{SHA256, digest};

/// Version of the stored form. Increased with a new level of the city when the meaning of a field
/// changes.
pub(crate) const SCHEMA: u8 = codec::FIRST_SCHEMA;

/// The parts of a proposal that its audit entry contains. They are copied before `domain::apply`
/// consumes the proposal.
#[derive(Debug)]
pub struct AuditedProposal {
    actor: Actor,
    command: &'static str,
    subject: Option<String>,
    reason: Option<String>,
    request_id: String,
    digest: Digest,
}

impl AuditedProposal {
    /// Copies these parts of a proposal. `bytes` is the encoded proposal in the log.
    pub fn of(bytes: &[u8], proposal: &Proposal) -> Self {
        Self {
            actor: proposal.actor.clone(),
            command: proposal.command.name(),
            subject: proposal.command.subject(),
            reason: proposal.command.reason().map(str::to_owned),
            request_id: proposal.request_id.clone(),
            digest: sha256(bytes),
        }
    }
}

/// Hashes with ring, which is faster than sha2 on processors without SHA instructions.
fn sha256(bytes: &[u8]) -> Digest {
    Digest(digest(&SHA256, bytes).as_ref().try_into().expect("SHA-256 has 32 bytes"))
}

/// Creates the audit entry of a proposal, with its hash.
pub(crate) fn entry(
    prev: Digest,
    stamp: &Stamp,
    proposal: AuditedProposal,
    verdict: &Verdict,
) -> AuditEntry {
    AuditEntry {
        index: stamp.index,
        at: stamp.at,
        actor: proposal.actor,
        command: proposal.command.to_owned(),
        subject: proposal.subject,
        reason: proposal.reason,
        request_id: proposal.request_id,
        verdict: match verdict {
            Verdict::Yes { changed: true, .. } => AuditVerdict::Yes,
            Verdict::Yes { changed: false, .. } => AuditVerdict::Repeat,
            Verdict::No(rejection) => AuditVerdict::No(variant_name(rejection).to_owned()),
        },
        proposal: proposal.digest,
        prev,
        hash: Digest([0; 32]),
    }
    .sealed()
}

pub(crate) fn row(index: u64) -> RowKey {
    RowKey::empty().number(index)
}

pub(crate) fn index_of(row: &[u8]) -> Option<u64> {
    KeyReader(row).number()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::{round_trip, samples};
    use domain::Command;
    use domain::ids::{AccountId, SessionId};
    use domain::time::Timestamp;

    fn sample() -> AuditEntry {
        let proposal = Proposal {
            actor: Actor::Account {
                account_id: AccountId([b'a'; 16]),
                session_id: Some(SessionId([b's'; 16])),
                epoch: 2,
            },
            request_id: "req-1".to_owned(),
            command: Command::BanAccount(domain::account::BanAccount {
                account_id: AccountId([b'b'; 16]),
                reason: "fraud".to_owned(),
                until: None,
                cancel_open: false,
            }),
        };
        let stamp = Stamp::newest(11, Timestamp(70));
        let verdict = Verdict::Yes { changed: true, index: 11 };
        let proposal = AuditedProposal::of(b"the log's bytes", &proposal);
        entry(samples::digest(b'h'), &stamp, proposal, &verdict)
    }

    #[test]
    fn golden_bytes_of_an_audit_entry_do_not_change() {
        expect_test::expect![[r#"
            \01\01\8b\a5index\0b\a2atF\a5actor\81\a7Account\83\aaaccount_id\c4\10aaaaaaaaaaaa
            aaaa\aasession_id\c4\10ssssssssssssssss\a5epoch\02\a7command\abban_account\a7subj
            ect\beacc_32c9h64rk2c9h64rk2c9h64rk2\a6reason\a5fraud\aarequest_id\a5req-1\a7verd
            ict\a3Yes\a8proposal\c4 vIoj\deY1p\10\f3}~\93\e3\03L\0d_\13\0e\ce\f5m-\f7\7f\a8u\9f
            \bb\02R\a4prev\c4 hhhhhhhhhhhhhhhhhhhhhhhhhhhhhhhh\a4hash\c4 \d0\ce\c5\80\15U\bc\9f
            B[\ae\af\81Wj\c0\fe\d6\d1\e4(\89\e7\9di\fa\87\c3J\fc\e8\1f
        "#]]
        .assert_eq(&round_trip(&sample()));
    }
}
