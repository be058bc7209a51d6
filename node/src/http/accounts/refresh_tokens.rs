//! Writes and validates refresh tokens. An outdated token of a session is recognized by its
//! signature, or below level 5 by deriving its successors with the city's key.

use super::login::hashed;
use crate::http::request::error::ApiResult;
use crate::http::request::reading::Reads;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use domain::Level;
use domain::account::Session;
use domain::ids::SessionId;
use domain::sealed::Digest;
use node_people::passwords::Passwords;
use node_people::vault::Vault;
use std::sync::Arc;

/// Length of a token's signature in bytes.
const SIGNATURE_BYTES: usize = 16;
/// Most successors that are derived for an old token. Enough for a session of 180 days that renews
/// its token every quarter of an hour. An older token is rejected like an invalid one.
const STEPS: usize = 20_000;

/// A refresh token as a client sends it. No `Debug`, so that it reaches no log.
pub(super) struct RefreshToken {
    /// Part of the token, so that no second index is needed to find the session.
    pub(super) session_id: SessionId,
    pub(super) secret: [u8; 32],
    /// Empty in tokens from below level 5.
    signature: Vec<u8>,
}

impl RefreshToken {
    /// Writes the token for a session and its epoch.
    pub(super) fn text(
        vault: &Vault,
        level: Level,
        of: (SessionId, u32),
        secret: &[u8; 32],
    ) -> String {
        let signed = if level >= Level::FIVE { signature(vault, of, secret) } else { Vec::new() };
        format!("{}.{}", of.0, URL_SAFE_NO_PAD.encode([&secret[..], &signed].concat()))
    }

    /// Reads a token. `None` if the text has another form.
    pub(super) fn parse(text: &str) -> Option<Self> {
        let (session, bytes) = text.split_once('.')?;
        let bytes = URL_SAFE_NO_PAD.decode(bytes).ok()?;
        let (secret, signature) = bytes.split_first_chunk::<32>()?;
        let token = Self {
            session_id: session.parse().ok()?,
            secret: *secret,
            signature: signature.to_vec(),
        };
        [0, SIGNATURE_BYTES].contains(&signature.len()).then_some(token)
    }
}

/// The epoch is signed too, so that a token from before a new password cannot end the session.
fn signature(vault: &Vault, (session_id, epoch): (SessionId, u32), secret: &[u8; 32]) -> Vec<u8> {
    let signed = [&b"refresh token"[..], &session_id.0, &epoch.to_be_bytes(), secret].concat();
    vault.digest(&signed).0[..SIGNATURE_BYTES].to_vec()
}

/// Result of checking a session's refresh token: the current or previous one, or an older one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Descent {
    /// Hash of the session's current or previous refresh token, if the presented token is an older
    /// one. `None` otherwise.
    pub(super) ancestor_of: Option<Digest>,
}

/// Checks whether a refresh token's secret is the session's current, previous or an older one.
/// `None` if it never belonged to the session.
pub(super) async fn descent(
    vault: &Vault,
    passwords: &Passwords,
    reads: &Reads,
    token: &RefreshToken,
) -> ApiResult<Option<Descent>> {
    let (session_id, secret) = (token.session_id, &token.secret);
    let newest = |session: &Arc<Session>| is_of(session, hashed(secret));
    if reads.here().session(session_id)?.as_ref().is_some_and(newest) {
        return Ok(Some(Descent { ancestor_of: None }));
    }
    // This replica may be behind, so the current data is read before the token is rejected.
    let session = reads.current().await?.view.session(session_id)?;
    let Some(session) = session else { return Ok(None) };
    if newest(&session) {
        return Ok(Some(Descent { ancestor_of: None }));
    }
    if !token.signature.is_empty() {
        // Hashes are compared, so that the time reveals nothing about the right signature.
        let right = hashed(&signature(vault, (session_id, session.epoch), secret));
        let found = Descent { ancestor_of: Some(session.refresh) };
        return Ok((hashed(&token.signature) == right).then_some(found));
    }
    let (vault, secret) = (vault.clone(), secret.to_vec());
    // For an invalid token this takes as long as hashing a password, and anybody can trigger it. So
    // it uses the same limited threads.
    let found = passwords.run_on_pool(move || older(&vault, &session, secret.clone())).await?;
    Ok(found.map(|token| Descent { ancestor_of: Some(token) }))
}

/// Whether this is an unused token of the session, or the previous one.
fn is_of(session: &Session, token: Digest) -> bool {
    session.has_unused(token) || session.previous.as_ref().is_some_and(|it| it.refresh == token)
}

fn older(vault: &Vault, session: &Arc<Session>, mut secret: Vec<u8>) -> Option<Digest> {
    (0..STEPS).find_map(|_| {
        secret = vault.digest(&secret).0.to_vec();
        Some(hashed(&secret)).filter(|token| is_of(session, *token))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn refresh_token_contains_its_session_id() {
        let session = SessionId([5; 16]);
        for (bytes, is_valid) in [(31, false), (32, true), (40, false), (48, true), (49, false)] {
            let text = format!("{session}.{}", URL_SAFE_NO_PAD.encode(vec![9; bytes]));
            let read = RefreshToken::parse(&text).map(|it| (it.session_id, it.secret));
            assert_eq!(read, is_valid.then_some((session, [9; 32])));
        }
        for wrong in ["", ".", "ses_x.y"] {
            assert!(RefreshToken::parse(wrong).is_none());
        }
    }
}
