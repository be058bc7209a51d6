//! `fdctl config init --domain`: a city on servers of its own, which orders its certificates.

use cluster_config::folder::{Authority, Folder, HTTPS_PORT, RAFT_PORT, end_imitations, node_text};
use cluster_config::{Acme, Cluster, Config, Member, NodeAddresses};
use std::net::{Ipv4Addr, SocketAddr};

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
    end_imitations(&mut config);
    config.cluster = Cluster { bootstrap: true, members: members.clone() };
    let mut regions = regions.iter().cycle();
    for Member { id, raft, http } in members {
        let addresses = NodeAddresses {
            http_listen: SocketAddr::from((Ipv4Addr::UNSPECIFIED, HTTPS_PORT)),
            http_advertise: http,
            raft_listen: SocketAddr::from((Ipv4Addr::UNSPECIFIED, RAFT_PORT)),
            raft_advertise: raft,
        };
        addresses.assign(&mut config.node, id);
        config.node.data_dir = format!("/var/lib/fd/node{id}").into();
        config.node.region = regions.next().cloned();
        folder.node_file(config.clone(), Some(&authority), node_text)?;
    }
    Ok(())
}

/// Returns the steps until the city takes orders.
pub(super) fn next_steps(domain: &str, nodes: u64) -> String {
    format!(
        "Next steps, as in docs/start/from-files.md:\n\
         1. In DNS, give node1.{domain} .. node{nodes}.{domain} one server each,\n   \
         and {domain} and desk.{domain} all of them.\n\
         2. Copy the files to the servers, and start the nodes.\n\
         3. Open https://desk.{domain}/ and log in with secrets/founder-password.\n\
         4. Follow the checklist there: it asks for payments, mail and a backup.\n"
    )
}
