//! Addresses and ports of new nodes.

use super::FolderError;
use crate::{Member, Node};
use std::net::{Ipv4Addr, SocketAddr};

/// Difference between a node's HTTP port and its port for other nodes.
pub const RAFT_PORTS: u16 = 1_000;
/// Port of a public node for apps.
pub const HTTPS_PORT: u16 = 443;
/// Port of a public node for other nodes.
pub const RAFT_PORT: u16 = 9_080;

/// Addresses of one node, as in [`Node`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeAddresses {
    pub http_listen: SocketAddr,
    pub http_advertise: String,
    pub raft_listen: SocketAddr,
    pub raft_advertise: String,
}

impl NodeAddresses {
    /// Returns the addresses of a node that only this machine reaches.
    pub fn local(port: u16) -> Self {
        let [http_listen, raft_listen] = addresses(port);
        let (http_advertise, raft_advertise) = (http_listen.to_string(), raft_listen.to_string());
        Self { http_listen, http_advertise, raft_listen, raft_advertise }
    }

    /// Describes the node for `cluster.members`.
    pub fn member(&self, id: u64) -> Member {
        Member { id, raft: self.raft_advertise.clone(), http: self.http_advertise.clone() }
    }

    /// Gives a node these addresses, a number, and the usual data folder for that number.
    pub fn assign(&self, node: &mut Node, id: u64) {
        (node.id, node.data_dir) = (id, format!("data/node{id}").into());
        (node.http_listen, node.http_advertise) = (self.http_listen, self.http_advertise.clone());
        (node.raft_listen, node.raft_advertise) = (self.raft_listen, self.raft_advertise.clone());
    }
}

/// Addresses of a node on loopback, for apps and for other nodes.
pub fn addresses(port: u16) -> [SocketAddr; 2] {
    [port, port + RAFT_PORTS].map(|port| SocketAddr::from((Ipv4Addr::LOCALHOST, port)))
}

/// Checks a domain as somebody has typed it, and returns it in lower case.
pub fn domain(typed: &str) -> Result<String, FolderError> {
    let bare = typed.trim().trim_start_matches("https://").trim_start_matches("http://");
    let domain = bare.trim_end_matches(['/', '.']).to_ascii_lowercase();
    let is_label = |label: &str| {
        let known = |letter: char| letter.is_ascii_alphanumeric() || letter == '-';
        !label.is_empty() && label.chars().all(known) && label.trim_matches('-') == label
    };
    let is_name = domain.split('.').all(is_label) && domain.parse::<Ipv4Addr>().is_err();
    require!(
        is_name && domain.contains('.'),
        "must be a host name such as food.example.net; write other letters in their xn-- form"
    );
    Ok(domain)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn domain_may_be_typed_as_an_address_but_must_be_a_host_name() {
        for typed in ["food.example.net", " https://Food.Example.net/", "food.example.net."] {
            assert_eq!(domain(typed).unwrap(), "food.example.net");
        }
        for typed in ["", "localhost", "10.0.0.1", "a..b", "a.b/c", "a.b:443", "*.a.b", "é.net"] {
            assert!(domain(typed).is_err(), "{typed}");
        }
    }
}
