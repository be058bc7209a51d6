//! Validates refresh tokens. Each token is derived from the previous one with the city's key. So an
//! older token of a session is recognized by deriving its successors, and nobody can forge one
//! without the key.

use super::login::hashed;
use crate::http::request::error::ApiResult;
use crate::http::request::reading::Reads;
use domain::account::Session;
use domain::ids::SessionId;
use domain::sealed::Digest;
use node_people::passwords::Passwords;
use node_people::vault::Vault;
use std::sync::Arc;

/// Most successors that are derived for an old token. Enough for a session of 180 days that renews
/// its token every quarter of an hour. An older token is rejected like an invalid one.
const STEPS: usize = 20_000;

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
    session_id: SessionId,
    secret: &[u8],
) -> ApiResult<Option<Descent>> {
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
    let (vault, secret) = (vault.clone(), secret.to_vec());
    // For an invalid token this takes as long as hashing a password, and anybody can trigger it. So
    // it uses the same limited threads.
    let found = passwords.run_on_pool(move || older(&vault, &session, secret.clone())).await?;
    Ok(found.map(|token| Descent { ancestor_of: Some(token) }))
}

/// Whether this is the current token of the session, or the previous one.
fn is_of(session: &Session, token: Digest) -> bool {
    token == session.refresh || session.previous.as_ref().is_some_and(|it| it.refresh == token)
}

fn older(vault: &Vault, session: &Arc<Session>, mut secret: Vec<u8>) -> Option<Digest> {
    (0..STEPS).find_map(|_| {
        secret = vault.digest(&secret).0.to_vec();
        Some(hashed(&secret)).filter(|token| is_of(session, *token))
    })
}
