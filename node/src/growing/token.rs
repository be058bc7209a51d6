//! The text after `--join`: where the city is, how it is recognised, and the invitation's secret.

use data_encoding::BASE64URL_NOPAD;
use sha2::{Digest, Sha256};

const PREFIX: &str = "fd1_";

/// Everything that a new machine knows about the city before its first call.
pub(crate) struct JoinToken {
    /// Hash of the certificate of the city's authority.
    pub(crate) authority: [u8; 32],
    pub(crate) secret: [u8; 16],
    /// Addresses of the members for other nodes. Never empty.
    pub(crate) addresses: Vec<String>,
}

pub(crate) fn hash(bytes: &[u8]) -> [u8; 32] {
    Sha256::digest(bytes).into()
}

/// Hashes the certificate of a node's authority. `None` if it has none.
pub(crate) fn authority_of(config: &cluster_config::Config) -> Option<[u8; 32]> {
    let pem = std::fs::read(config.tls.ca.as_ref()?).ok()?;
    Some(hash(&raft::authority_der(&pem).ok()?))
}

impl JoinToken {
    pub(crate) fn text(&self) -> String {
        let addresses = self.addresses.join(",");
        let mut bytes = [&self.authority[..], &self.secret[..], addresses.as_bytes()].concat();
        bytes.extend(crc32c::crc32c(&bytes).to_be_bytes());
        format!("{PREFIX}{}", BASE64URL_NOPAD.encode(&bytes))
    }

    /// Reads [`Self::text`]. `None` if it is cut off or mistyped.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let bytes = BASE64URL_NOPAD.decode(text.trim().strip_prefix(PREFIX)?.as_bytes()).ok()?;
        let (content, checksum) = bytes.split_last_chunk::<4>()?;
        let (authority, rest) = content.split_first_chunk::<32>()?;
        let (secret, addresses) = rest.split_first_chunk::<16>()?;
        let addresses = str::from_utf8(addresses).ok()?.split(',').map(str::to_owned).collect();
        let is_whole = crc32c::crc32c(content).to_be_bytes() == *checksum;
        is_whole.then_some(Self { authority: *authority, secret: *secret, addresses })
    }
}
