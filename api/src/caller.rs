//! Finds the client's address behind proxies. Nodes and directories read and write
//! `X-Forwarded-For` here.
//!
//! Each proxy appends the address that it received the request from. So the header is read from its
//! end, and only as far as trusted proxies have written it. The client may have forged the rest.

use std::net::{IpAddr, SocketAddr};

/// Name of the `X-Forwarded-For` header.
pub const FORWARDED_FOR: &str = "x-forwarded-for";

/// Origin of a request, as far as it can be trusted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Origin {
    /// IP address of the client. If a trusted proxy does not name its client, this is the address
    /// of that proxy.
    pub address: IpAddr,
    /// Whether the client is a program on this machine, and not a client behind a local proxy.
    pub is_local: bool,
}

/// Finds the client's address of a request. `peer` is the other end of the connection, and `lines`
/// are the `X-Forwarded-For` headers in their order. Trusted proxies are `proxies` and every
/// program on this machine that forwards a request.
pub fn origin<'a>(
    peer: IpAddr,
    lines: impl DoubleEndedIterator<Item = &'a [u8]>,
    proxies: &[IpAddr],
) -> Origin {
    let is_proxy = |address: IpAddr| {
        address.is_loopback() || proxies.iter().any(|proxy| proxy.to_canonical() == address)
    };
    let mut address = peer.to_canonical();
    for named in lines.rev().flat_map(|line| line.rsplit(|byte| *byte == b',')) {
        if !is_proxy(address) {
            break;
        }
        match read(named) {
            // The request came through another local program. The address found so far stays.
            Some(before) if before.is_loopback() => {}
            Some(before) => address = before,
            // The client is unknown, and the entries before this one cannot be trusted.
            None => return Origin { address, is_local: false },
        }
    }
    Origin { address, is_local: address.is_loopback() }
}

/// Builds the `X-Forwarded-For` value for the next server: all received entries, then the peer's
/// address.
pub fn passed_on<'a>(peer: IpAddr, lines: impl Iterator<Item = &'a [u8]>) -> Vec<u8> {
    let mut all = Vec::new();
    for line in lines {
        all.extend_from_slice(line);
        all.extend_from_slice(b", ");
    }
    all.extend_from_slice(peer.to_canonical().to_string().as_bytes());
    all
}

/// Parses an address into one canonical form. Some proxies add a port, or write IPv4 as IPv6.
fn read(named: &[u8]) -> Option<IpAddr> {
    let text = std::str::from_utf8(named).ok()?.trim();
    let bare = text.strip_prefix('[').and_then(|text| text.strip_suffix(']')).unwrap_or(text);
    let address = bare.parse().or_else(|_| text.parse::<SocketAddr>().map(|it| it.ip()));
    address.ok().map(|address| address.to_canonical())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn told(peer: &str, lines: &[&str]) -> String {
        let proxies = ["10.0.0.1", "::ffff:10.0.0.2", "2001:db8::1"].map(|it| it.parse().unwrap());
        let lines = lines.iter().map(|line| line.as_bytes());
        let Origin { address, is_local } = origin(peer.parse().unwrap(), lines, &proxies);
        format!("{address}{}", if is_local { " itself" } else { "" })
    }

    #[test]
    fn forwarded_address_is_trusted_only_from_known_proxies() {
        for (peer, lines, expected) in [
            ("198.51.100.4", &[][..], "198.51.100.4"),
            ("198.51.100.4", &["203.0.113.7"], "198.51.100.4"),
            ("10.0.0.1", &["203.0.113.7"], "203.0.113.7"),
            ("10.0.0.1", &["6.6.6.6, 203.0.113.7"], "203.0.113.7"),
            // A proxy that adds a header line of its own.
            ("10.0.0.1", &["6.6.6.6", "203.0.113.7"], "203.0.113.7"),
            ("10.0.0.1", &["203.0.113.7", "10.0.0.2"], "203.0.113.7"),
            ("10.0.0.1", &["203.0.113.7, 10.0.0.2, 2001:db8::1"], "203.0.113.7"),
            ("2001:db8::1", &["2001:db8:7::7"], "2001:db8:7::7"),
            // All addresses are trusted proxies.
            ("10.0.0.1", &["10.0.0.2"], "10.0.0.2"),
            ("10.0.0.1", &[], "10.0.0.1"),
            // A directory behind a proxy on the same machine, and a local program.
            ("10.0.0.1", &["203.0.113.7, 127.0.0.1"], "203.0.113.7"),
            ("10.0.0.1", &["127.0.0.1"], "10.0.0.1"),
        ] {
            assert_eq!(told(peer, lines), expected, "{peer} {lines:?}");
        }
    }

    #[test]
    fn client_address_is_normalized_from_any_notation() {
        for named in ["203.0.113.7", "203.0.113.7:4711", "::ffff:203.0.113.7", " 203.0.113.7\t"] {
            assert_eq!(told("::ffff:10.0.0.1", &[named]), "203.0.113.7", "{named}");
        }
        for named in ["2001:db8:7::7", "[2001:db8:7::7]", "[2001:db8:7::7]:4711"] {
            assert_eq!(told("10.0.0.2", &[named]), "2001:db8:7::7", "{named}");
        }
    }

    #[test]
    fn forwarded_for_entries_left_of_an_invalid_address_are_ignored() {
        for named in ["unknown", "_hidden", "", "203.0.113", "203.0.113.7 6.6.6.6"] {
            let first = format!("6.6.6.6, {named}");
            assert_eq!(told("10.0.0.1", &[&first, "10.0.0.2"]), "10.0.0.2", "{named}");
        }
    }

    #[test]
    fn request_from_localhost_counts_as_local_unless_forwarded_for_another_client() {
        for (lines, expected) in [
            (&[][..], "127.0.0.1 itself"),
            (&["127.0.0.1"], "127.0.0.1 itself"),
            (&["203.0.113.7"], "203.0.113.7"),
            (&["6.6.6.6, 203.0.113.7", "127.0.0.1"], "203.0.113.7"),
            (&["unknown"], "127.0.0.1"),
        ] {
            assert_eq!(told("127.0.0.1", lines), expected, "{lines:?}");
        }
        assert_eq!(told("::1", &["::1"]), "::1 itself");
    }

    #[test]
    fn forwarded_for_headers_are_joined_and_peer_address_is_appended() {
        let peer = "::ffff:198.51.100.4".parse().unwrap();
        let lines = [&b"6.6.6.6"[..], b"203.0.113.7, 10.0.0.2"];
        let all = passed_on(peer, lines.into_iter());
        assert_eq!(all, b"6.6.6.6, 203.0.113.7, 10.0.0.2, 198.51.100.4");
        assert_eq!(passed_on(peer, [].into_iter()), b"198.51.100.4");
    }
}
