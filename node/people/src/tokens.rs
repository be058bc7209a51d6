//! Signs and verifies access tokens. They are short-lived, signed with Ed25519 and valid at every
//! node of the city.
//!
//! The algorithm is fixed, and the header of a token only names the key. A token with any other
//! header is rejected. The first configured key signs and all keys verify, so that a new key can be
//! introduced on one node after another. Verified tokens are cached, because checking a signature
//! takes much longer than finding a token in the cache.

mod foreign;

pub use foreign::{PublicKey, SignedContent, UnverifiedJwt};

use api::audit::AuditHead;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use domain::ids::{AccountId, CityNumber, SessionId};
use domain::time::Timestamp;
use domain::{Actor, Level, Rule};
use quick_cache::sync::Cache;
use ring::digest::{SHA256, digest};
use ring::signature::{ED25519, Ed25519KeyPair, KeyPair, UnparsedPublicKey};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::sync::Arc;

/// Lifetime of an access token in seconds.
pub const ACCESS_TOKEN_S: i64 = 600;
/// `typ` of an access token (RFC 9068).
const ACCESS_TYPE: &str = "at+jwt";
/// Maximum length of a token in bytes.
const TOKEN_BYTES: usize = 1_024;
/// Maximum number of cached tokens.
const REMEMBERED: usize = 65_536;

/// Content of an access token: whom it belongs to and until when it is valid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Claims {
    /// Account that the token belongs to.
    pub account_id: AccountId,
    /// The session that the token was issued for.
    pub session_id: SessionId,
    /// Epoch of the account when the token was signed. The account's epoch is increased to make all
    /// its tokens invalid.
    pub epoch: u32,
    /// Expiry time in seconds since 1970.
    pub expires_s: i64,
}

/// The claims as they are written in a token, with the names of RFC 7519.
#[derive(Debug, Serialize, Deserialize)]
struct JwtClaims {
    /// The issuer: the city that signed the token. Missing in tokens of the first release.
    #[serde(default)]
    iss: String,
    sub: AccountId,
    sid: SessionId,
    epoch: u32,
    aud: Audience,
    /// Time of signing, in seconds since 1970.
    #[serde(default)]
    iat: i64,
    exp: i64,
}

/// City that a token is valid for, in one of two forms.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
enum Audience {
    /// Text, as the standard for tokens requires.
    Text(String),
    /// Number, the only form that nodes of the first release can read.
    Number(CityNumber),
}

impl Claims {
    /// Returns the person in whose name requests with this token are carried out.
    pub fn actor(&self) -> Actor {
        Actor::Account {
            account_id: self.account_id,
            session_id: Some(self.session_id),
            epoch: self.epoch,
        }
    }
}

/// Reason why a token is rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TokenError {
    /// The token has expired. The refresh token gives a new one.
    #[error("the token has expired")]
    Expired,
    /// The token is from another city or was forged.
    #[error("this is not a token of this city")]
    Invalid,
}

/// Signs and verifies tokens. Cheap to clone.
#[derive(Clone)]
pub struct Tokens {
    parts: Arc<TokenKeys>,
}

struct TokenKeys {
    /// Keys that sign and verify tokens. The first one signs.
    keys: Vec<SigningKey>,
    /// Key that signs the newest hash of the audit chain. It signs no tokens.
    heads: SigningKey,
    city: CityNumber,
    verified: Cache<Box<str>, Claims>,
}

struct SigningKey {
    pair: Ed25519KeyPair,
    /// Id of the key, which other programs can compute from the public key (its thumbprint by RFC
    /// 7638).
    kid: String,
    /// Header of everything that this key signs.
    header: String,
}

impl SigningKey {
    /// Creates a key from its seed. `typ` is the type of the objects that it signs, which their
    /// header contains.
    fn new(seed: &[u8; 32], typ: &str) -> Self {
        let pair =
            Ed25519KeyPair::from_seed_unchecked(seed).expect("any 32 bytes are an Ed25519 seed");
        let x = URL_SAFE_NO_PAD.encode(pair.public_key().as_ref());
        let canonical = format!(r#"{{"crv":"Ed25519","kty":"OKP","x":"{x}"}}"#);
        let kid = URL_SAFE_NO_PAD.encode(digest(&SHA256, canonical.as_bytes()));
        Self { pair, header: header(typ, &kid), kid }
    }

    /// Signs a value and returns it with its signature as a compact JSON Web Signature.
    fn sign(&self, body: &impl Serialize) -> String {
        self.sign_under(&self.header, body)
    }

    fn sign_under(&self, header: &str, body: &impl Serialize) -> String {
        let body = serde_json::to_vec(body).expect("what is signed is plain data");
        let mut signed = format!("{header}.{}", URL_SAFE_NO_PAD.encode(body));
        let signature = self.pair.sign(signed.as_bytes());
        signed.push('.');
        signed.push_str(&URL_SAFE_NO_PAD.encode(signature.as_ref()));
        signed
    }
}

impl fmt::Debug for Tokens {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Tokens(city {})", self.parts.city.0)
    }
}

impl Tokens {
    /// Creates the keys from their seeds. `seeds` must contain at least one key for tokens, and
    /// `heads` is the key that signs the newest hash of the audit chain.
    pub fn new(seeds: &[[u8; 32]], heads: &[u8; 32], city: CityNumber) -> Self {
        assert!(!seeds.is_empty(), "the configuration names at least one");
        let keys = seeds.iter().map(|seed| SigningKey::new(seed, ACCESS_TYPE)).collect();
        // The types differ, so that neither can be used as the other.
        let heads = SigningKey::new(heads, "fd-audit-head");
        let verified = Cache::new(REMEMBERED);
        Self { parts: Arc::new(TokenKeys { keys, heads, city, verified }) }
    }

    /// Returns the public keys as a JSON Web Key Set, so that other programs can verify tokens.
    /// Other cities rely on the key of the audit chain being the last one.
    pub fn jwks(&self) -> serde_json::Value {
        let key = |key: &SigningKey| {
            let x = URL_SAFE_NO_PAD.encode(key.pair.public_key().as_ref());
            serde_json::json!({"kty": "OKP", "crv": "Ed25519", "alg": "EdDSA", "use": "sig",
                "kid": key.kid, "x": x})
        };
        let all = self.parts.keys.iter().chain([&self.parts.heads]);
        let keys: Vec<_> = all.map(key).collect();
        serde_json::json!({ "keys": keys })
    }

    /// Ids of the keys that sign and verify tokens. The first one signs.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.parts.keys.iter().map(|key| &*key.kid)
    }

    /// Id of the key that signs the newest hash of the audit chain. That key is derived from the
    /// city's key, so two nodes have the same id only if they have the same city key.
    pub(crate) fn name_of_heads(&self) -> &str {
        &self.parts.heads.kid
    }

    /// Signs a token for a session, valid for [`ACCESS_TOKEN_S`] seconds. `level` is the city's
    /// feature level, which decides the form of the token, so that all nodes can read it.
    pub fn sign(
        &self,
        now: Timestamp,
        level: Level,
        account_id: AccountId,
        session_id: SessionId,
        epoch: u32,
    ) -> String {
        let (city, now_s) = (self.parts.city, now.0.div_euclid(1_000));
        let aud = match level.has(Rule::TokenAudienceAsText) {
            true => Audience::Text(city.0.to_string()),
            false => Audience::Number(city),
        };
        self.parts.keys[0].sign(&JwtClaims {
            iss: issuer(city),
            sub: account_id,
            sid: session_id,
            epoch,
            aud,
            iat: now_s,
            exp: now_s + ACCESS_TOKEN_S,
        })
    }

    /// Signs the newest hash of the audit chain, so that it can be stored outside the city as
    /// evidence.
    pub fn sign_head(&self, head: &AuditHead) -> String {
        self.parts.heads.sign(head)
    }

    /// Verifies a token and returns its content.
    ///
    /// # Errors
    /// If the token has expired or is invalid.
    pub fn check(&self, now: Timestamp, token: &str) -> Result<Claims, TokenError> {
        if token.len() > TOKEN_BYTES {
            return Err(TokenError::Invalid);
        }
        let claims = match self.parts.verified.get(token) {
            Some(claims) => claims,
            None => {
                let claims = self.verify(token).ok_or(TokenError::Invalid)?;
                self.parts.verified.insert(token.into(), claims);
                claims
            }
        };
        if now.0.div_euclid(1_000) >= claims.expires_s {
            return Err(TokenError::Expired);
        }
        Ok(claims)
    }

    fn verify(&self, token: &str) -> Option<Claims> {
        let (signed, signature) = token.rsplit_once('.')?;
        let (header, body) = signed.split_once('.')?;
        let key = self.parts.keys.iter().find(|key| key.header == header)?;
        let signature = URL_SAFE_NO_PAD.decode(signature).ok()?;
        UnparsedPublicKey::new(&ED25519, key.pair.public_key())
            .verify(signed.as_bytes(), &signature)
            .ok()?;
        let written: JwtClaims =
            serde_json::from_slice(&URL_SAFE_NO_PAD.decode(body).ok()?).ok()?;
        written.for_city(self.parts.city)
    }
}

impl JwtClaims {
    /// Returns the content. `None` if the token is for another city.
    fn for_city(self, city: CityNumber) -> Option<Claims> {
        let for_us = match &self.aud {
            Audience::Text(text) => *text == city.0.to_string(),
            Audience::Number(number) => *number == city,
        };
        let Self { sub: account_id, sid: session_id, epoch, exp: expires_s, .. } = self;
        for_us.then_some(Claims { account_id, session_id, epoch, expires_s })
    }
}

/// Encoded header of everything of one type that a key signs.
fn header(typ: &str, kid: &str) -> String {
    URL_SAFE_NO_PAD.encode(format!(r#"{{"alg":"EdDSA","typ":"{typ}","kid":"{kid}"}}"#))
}

/// Name of the city as the issuer of its tokens.
fn issuer(city: CityNumber) -> String {
    format!("fd-city-{}", city.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    const HEADS: [u8; 32] = [9; 32];

    fn tokens(secret: u8, city: u16) -> Tokens {
        Tokens::new(&[[secret; 32]], &HEADS, CityNumber(city))
    }

    #[test]
    fn token_is_valid_for_ten_minutes_in_its_own_city() {
        let ours = tokens(1, 1);
        let now = Timestamp(1_000_000);
        let token = ours.sign(now, Level::TWO, AccountId([3; 16]), SessionId([4; 16]), 2);
        let claims = ours.check(now, &token).unwrap();
        assert_eq!((claims.account_id, claims.epoch), (AccountId([3; 16]), 2));
        let later = now.plus_ms(ACCESS_TOKEN_S * 1_000);
        assert_eq!(ours.check(later, &token), Err(TokenError::Expired));
        assert_eq!(tokens(1, 2).check(now, &token), Err(TokenError::Invalid), "another city");
        assert_eq!(tokens(2, 1).check(now, &token), Err(TokenError::Invalid), "another key");
    }

    #[test]
    fn token_contains_its_issuer_audience_and_time() {
        let said = |level| {
            let now = Timestamp(1_000_500);
            let token = tokens(1, 7).sign(now, level, AccountId([3; 16]), SessionId([4; 16]), 2);
            let body = URL_SAFE_NO_PAD.decode(token.split('.').nth(1).unwrap()).unwrap();
            let body: serde_json::Value = serde_json::from_slice(&body).unwrap();
            assert_eq!((&body["iss"], &body["iat"]), (&"fd-city-7".into(), &1_000.into()));
            assert_eq!(body["exp"], 1_000 + ACCESS_TOKEN_S);
            body["aud"].clone()
        };
        assert_eq!(said(Level::TWO), "7");
        assert_eq!(said(Level::ONE), 7, "while there are nodes that read a number alone");
    }

    #[test]
    fn token_of_the_previous_release_is_valid_until_it_expires() {
        let (ours, now) = (tokens(1, 7), Timestamp(1_000_000));
        let sign = |city: u16| {
            let body = serde_json::json!({"sub": AccountId([3; 16]), "sid": SessionId([4; 16]),
                "epoch": 2, "aud": city, "exp": 1_100});
            ours.parts.keys[0].sign(&body)
        };
        let claims = ours.check(now, &sign(7)).unwrap();
        assert_eq!((claims.account_id, claims.expires_s), (AccountId([3; 16]), 1_100));
        assert_eq!(ours.check(Timestamp(1_100_000), &sign(7)), Err(TokenError::Expired));
        assert_eq!(ours.check(now, &sign(8)), Err(TokenError::Invalid));
        let newer = ours.sign(now, Level::ONE, AccountId([3; 16]), SessionId([4; 16]), 2);
        assert!(ours.check(now, &newer).is_ok());
    }

    #[test]
    fn forged_token_is_rejected() {
        let ours = tokens(1, 1);
        let now = Timestamp(0);
        let token = ours.sign(now, Level::TWO, AccountId([3; 16]), SessionId([4; 16]), 0);
        let (head, tail) = token.split_at(token.len() - 5);
        let forged = [format!("{head}AAAAA"), head.to_owned(), format!("x{token}"), String::new()];
        for token in forged
            .iter()
            .chain([&format!("{}.e30.{tail}", URL_SAFE_NO_PAD.encode(r#"{"alg":"none"}"#,))])
        {
            assert_eq!(ours.check(now, token), Err(TokenError::Invalid), "{token}");
        }
        assert_eq!(ours.check(now, &"a".repeat(5_000)), Err(TokenError::Invalid));
    }

    #[test]
    fn signed_hash_of_the_audit_chain_is_not_accepted_as_token() {
        let (ours, at) = (tokens(1, 1), api::wire::Time(Timestamp(1_000)));
        let head = AuditHead { city: 1, index: 9, hash: "5d41".to_owned(), at };
        let signed = ours.sign_head(&head);
        assert_eq!(ours.check(Timestamp(0), &signed), Err(TokenError::Invalid));
        let (text, signature) = signed.rsplit_once('.').unwrap();
        let key = &ours.parts.heads;
        let signature = URL_SAFE_NO_PAD.decode(signature).unwrap();
        let public = UnparsedPublicKey::new(&ED25519, key.pair.public_key());
        assert!(public.verify(text.as_bytes(), &signature).is_ok());
        let (_, body) = text.split_once('.').unwrap();
        let body = URL_SAFE_NO_PAD.decode(body).unwrap();
        assert_eq!(serde_json::from_slice::<AuditHead>(&body).unwrap(), head);
    }

    #[test]
    fn tokens_of_the_old_and_the_new_signing_key_are_valid_during_a_key_rotation() {
        let (old, both, new) = (
            Tokens::new(&[[1; 32]], &HEADS, CityNumber(1)),
            Tokens::new(&[[2; 32], [1; 32]], &HEADS, CityNumber(1)),
            Tokens::new(&[[2; 32]], &HEADS, CityNumber(1)),
        );
        let now = Timestamp(1_000_000);
        let sign =
            |by: &Tokens| by.sign(now, Level::TWO, AccountId([3; 16]), SessionId([4; 16]), 2);
        let (before, after) = (sign(&old), sign(&both));
        assert!(both.check(now, &before).is_ok());
        assert!(both.check(now, &after).is_ok());
        assert!(new.check(now, &after).is_ok());
        assert_eq!(new.check(now, &before), Err(TokenError::Invalid));
        assert_eq!(old.check(now, &after), Err(TokenError::Invalid));
        let published = both.jwks();
        assert_eq!(published["keys"].as_array().unwrap().len(), 3, "and the one of heads");
        assert_eq!(published["keys"][2], new.jwks()["keys"][1]);
        assert_eq!(published["keys"][0], new.jwks()["keys"][0]);
        assert_eq!(published["keys"][0]["x"].as_str().unwrap().len(), 43);
    }

    #[test]
    fn token_has_the_form_and_the_types_of_rfc_7519() {
        for city in [1, 10, u16::MAX] {
            let (now, account) = (Timestamp(1_999), AccountId([3; 16]));
            let token = tokens(1, city).sign(now, Level::TWO, account, SessionId([4; 16]), 2);
            let parts: Vec<_> =
                token.split('.').map(|it| URL_SAFE_NO_PAD.decode(it).unwrap()).collect();
            assert_eq!(parts.len(), 3);
            let json =
                |part: usize| serde_json::from_slice::<serde_json::Value>(&parts[part]).unwrap();
            let (head, body) = (json(0), json(1));
            assert!(head["alg"].as_str().is_some_and(|alg| alg != "none"), "{head}");
            assert_eq!(body["aud"], city.to_string());
            assert_eq!(body["iss"], format!("fd-city-{city}"));
            assert_eq!(body["sub"], account.to_string());
            assert_eq!(body["iat"], 1, "whole seconds, and never in the future");
        }
    }
}
