//! Keeps entered addresses away from the services that give a cloud's machines their credentials.
//! Private and loopback addresses are allowed, since mail servers and buckets often have them.

use super::require;
use crate::Problem;
use crate::checks::{ADDRESS, is_address, is_host};
use std::net::IpAddr;

const METADATA: &str = "must not be a link-local address or the metadata service of a cloud";
const METADATA_HOSTS: [&str; 4] =
    ["metadata", "metadata.google.internal", "metadata.goog", "instance-data"];
/// Services of Alibaba, Azure and Oracle, which are not link-local.
const METADATA_V4: [[u8; 4]; 3] = [[100, 100, 100, 200], [168, 63, 129, 16], [192, 0, 0, 192]];

/// Returns true for link-local addresses, and for the other metadata services of clouds.
pub fn is_metadata_address(address: IpAddr) -> bool {
    match address.to_canonical() {
        IpAddr::V4(it) => it.is_link_local() || METADATA_V4.contains(&it.octets()),
        IpAddr::V6(it) => match (it.segments(), it.octets()) {
            // NAT64
            ([0x64, 0xff9b, ..], [.., a, b, c, d]) => is_metadata_address([a, b, c, d].into()),
            // Amazon and Google
            ([0xfd00, 0xec2, ..] | [0xfd20, 0xce, ..], _) => true,
            _ => it.is_unicast_link_local(),
        },
    }
}

/// Returns the host of a URL that has no user, without port and brackets.
pub fn host_of_url(url: &str) -> &str {
    let rest = url.split_once("://").map_or(url, |it| it.1);
    let host = match rest.strip_prefix('[') {
        Some(address) => address.split(']').next(),
        None => rest.split([':', '/', '?']).next(),
    };
    host.unwrap_or_default()
}

pub(super) fn check_url(url: Option<&str>, field: &str) -> Result<(), Problem> {
    let Some(url) = url else { return Ok(()) };
    require(is_address(url), field, ADDRESS)?;
    require(!url.contains(['?', '#']), field, "must have no ? or #")?;
    check_host(host_of_url(url), field)
}

pub(super) fn check_host(host: &str, field: &str) -> Result<(), Problem> {
    if let Ok(address) = host.parse() {
        return require(!is_metadata_address(address), field, METADATA);
    }
    let name = host.trim_end_matches('.').to_ascii_lowercase();
    // Resolvers read a name that ends in a number as an address, also in octal or hexadecimal.
    let last = name.rsplit('.').next().unwrap_or_default();
    let is_name = is_host(&name) && last.starts_with(|it: char| it.is_ascii_alphabetic());
    require(is_name, field, "must name a host such as example.net, or an IP address")?;
    require(!METADATA_HOSTS.contains(&&*name), field, METADATA)
}
