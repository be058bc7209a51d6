//! `fdctl config init --domain`: a city on servers of its own, which orders its certificates.

use super::authority::Authority;
use super::folder::Folder;
use anyhow::ensure;
use cluster_config::{Acme, Cluster, Config, Member, Node};
use std::net::{Ipv4Addr, SocketAddr};

/// Port for apps.
const HTTPS_PORT: u16 = 443;
/// Port for other nodes.
const RAFT_PORT: u16 = 9_080;
/// Tables that the operator appends to each file. A public node does not start with their defaults.
const LEFT_OUT: [&str; 2] = ["payments", "notices"];

/// Checks a domain as somebody has typed it, and returns it in lower case.
pub(super) fn domain(typed: &str) -> anyhow::Result<String> {
    let bare = typed.trim().trim_start_matches("https://").trim_start_matches("http://");
    let domain = bare.trim_end_matches(['/', '.']).to_ascii_lowercase();
    let is_label = |label: &str| {
        let known = |letter: char| letter.is_ascii_alphanumeric() || letter == '-';
        !label.is_empty() && label.chars().all(known) && label.trim_matches('-') == label
    };
    let is_name = domain.split('.').all(is_label) && domain.parse::<Ipv4Addr>().is_err();
    ensure!(
        is_name && domain.contains('.'),
        "must be a host name such as food.example.net; write other letters in their xn-- form"
    );
    Ok(domain)
}

/// Adds the configuration of each node. Node 1 is at `node1.DOMAIN`.
pub(super) fn add_nodes(
    folder: &mut Folder,
    mut config: Config,
    (domain, nodes): (&str, u64),
    regions: &[String],
) -> anyhow::Result<()> {
    let authority: Authority = folder.authority(&config.city.slug)?;
    folder.secrets()?;
    let member = |id| {
        let host = format!("node{id}.{domain}");
        Member { id, raft: format!("{host}:{RAFT_PORT}"), http: format!("{host}:{HTTPS_PORT}") }
    };
    let members: Vec<Member> = (1..=nodes).map(member).collect();
    let own_urls = (1..=nodes).map(|id| format!("https://node{id}.{domain}"));
    config.http.public_urls = [format!("https://{domain}")].into_iter().chain(own_urls).collect();
    config.http.desk_host = Some(format!("desk.{domain}"));
    config.http.acme = Some(Acme::agreed());
    config.http.monitors = Some(Vec::new());
    // Only so that the rest can be checked: these tables are not written.
    (config.payments.allow_test_cards, config.notices.allow_unsent) = (true, true);
    config.cluster = Cluster { bootstrap: true, members: members.clone() };
    let mut regions = regions.iter().cycle();
    for Member { id, raft, http } in members {
        config.node = Node {
            id,
            data_dir: format!("/var/lib/fd/node{id}").into(),
            region: regions.next().cloned(),
            vault_dir: None,
            memory_mib: None,
            http_listen: SocketAddr::from((Ipv4Addr::UNSPECIFIED, HTTPS_PORT)),
            http_advertise: http,
            raft_listen: SocketAddr::from((Ipv4Addr::UNSPECIFIED, RAFT_PORT)),
            raft_advertise: raft,
        };
        folder.node_file(config.clone(), Some(&authority), &LEFT_OUT)?;
    }
    Ok(())
}

/// Returns the steps until the city takes orders.
pub(super) fn next_steps(domain: &str, nodes: u64) -> String {
    format!(
        "Next steps, as in docs/start/going-public.md:\n\
         1. In DNS, give node1.{domain} .. node{nodes}.{domain} one server each,\n   \
         and {domain} and desk.{domain} all of them.\n\
         2. Append [payments] and [notices] to each node's file, and run `fdctl config check`.\n\
         3. Copy the files to the servers, and start the nodes.\n\
         4. Open https://desk.{domain}/ and log in with secrets/founder-password.\n"
    )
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
