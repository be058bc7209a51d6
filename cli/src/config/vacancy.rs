//! Finds a number and ports for a new city or node that the others leave free.

use anyhow::{Context, bail, ensure};
use cluster_config::folder::{RAFT_PORTS, addresses};
use cluster_config::{Config, DirectoryConfig};
use std::collections::BTreeMap;
use std::net::{IpAddr, TcpListener};
use std::path::Path;

/// Default of `--base-port`.
pub(super) const USUAL_PORT: u16 = 8080;
/// Range in which base ports are searched.
const PORTS: std::ops::Range<u16> = 1024..64_000;
/// Distance between the base ports of two cities, which leaves room for nodes that join later.
const CITY_PORTS: u16 = 10;

/// Returns the number for a new city: the wanted one, or the next after the highest. A gap may be
/// a city that was removed, whose ids still exist.
///
/// # Errors
/// If another city has the short name or the wanted number.
pub(super) fn number(
    directory: &DirectoryConfig,
    slug: &str,
    wanted: Option<u16>,
) -> anyhow::Result<u16> {
    let cities = &directory.cities;
    ensure!(
        cities.iter().all(|city| city.slug != slug),
        "the directory already has a city {slug}: name the new one with --name, or with --slug"
    );
    let owner = |number| cities.iter().find(|city| city.number == number);
    if let Some(owner) = wanted.and_then(owner) {
        let (slug, number) = (&owner.slug, owner.number);
        bail!("{slug} already has number {number}: leave out --city-number to get a free one");
    }
    let next = cities.iter().map(|city| city.number).max().unwrap_or(0).checked_add(1);
    let free = wanted.or(next).or_else(|| (1..u16::MAX).find(|number| owner(*number).is_none()));
    free.context("the directory has no free number")
}

/// Returns the base port for a new city: `wanted`, or a free one if that is the default.
///
/// # Errors
/// If the directory or one of its cities has a wanted port on this machine.
pub(super) fn base_port(
    directory: &DirectoryConfig,
    wanted: u16,
    nodes: u64,
) -> anyhow::Result<u16> {
    let taken = local_ports(directory);
    let needed = |base: u16, nodes: usize| (base + 1..).take(nodes).flat_map(addresses);
    let clash = |base, nodes| needed(base, nodes).find_map(|at| taken.get_key_value(&at.port()));
    let nodes = usize::try_from(nodes)?;
    if wanted != USUAL_PORT {
        if let Some((port, owner)) = clash(wanted, nodes) {
            bail!("{owner} already has port {port}: leave out --base-port to get free ports");
        }
        return Ok(wanted);
    }
    let is_free = |base: &u16| {
        clash(*base, usize::from(CITY_PORTS - 1)).is_none()
            && needed(*base, nodes).all(|at| TcpListener::bind(at).is_ok())
    };
    let first = Some(directory.listen.port()).filter(|port| PORTS.contains(port));
    let free = (first.unwrap_or(USUAL_PORT)..PORTS.end).step_by(CITY_PORTS.into()).find(is_free);
    free.context("no free ports were found: choose some with --base-port")
}

/// Checks the HTTP port of a new node, and its port for other nodes, against the files in `folder`.
/// Nodes with other than loopback addresses have machines of their own, and may share a port.
///
/// # Errors
/// If a node or a directory has one of the two ports.
pub(super) fn check_port(folder: &Path, port: u16) -> anyhow::Result<()> {
    let (mut taken, mut directories, mut slug) = (BTreeMap::new(), Vec::new(), String::new());
    let files = std::fs::read_dir(folder)?.flatten().map(|entry| entry.path());
    for file in files.filter(|file| file.extension().is_some_and(|it| it == "toml")) {
        directories.extend(DirectoryConfig::load(&file));
        let Ok(Config { node, city, .. }) = Config::load(&file) else { continue };
        slug = city.slug;
        if is_local(&node.raft_advertise) {
            let owner = format!("node {} (if it is gone, delete {})", node.id, file.display());
            taken.extend([node.http_listen, node.raft_listen].map(|it| (it.port(), owner.clone())));
        }
    }
    // The directory may list the new node already.
    let others = directories.iter().flat_map(local_ports).filter(|(_, owner)| *owner != slug);
    taken.extend(others.map(|(port, owner)| (port, owner.to_owned())));
    match addresses(port).iter().find_map(|at| taken.get_key_value(&at.port())) {
        Some((port, owner)) => bail!("port {port} belongs to {owner}: choose another --port"),
        None => Ok(()),
    }
}

/// Lists the ports that the directory and its nodes on this machine use, each with its owner.
fn local_ports(directory: &DirectoryConfig) -> BTreeMap<u16, &str> {
    let mut taken = BTreeMap::from([(directory.listen.port(), "the directory")]);
    for city in &directory.cities {
        let local = city.nodes.iter().filter(|url| is_local(url));
        for port in local.filter_map(|url| url.rsplit(':').next()?.parse::<u16>().ok()) {
            taken.extend([port, port.saturating_add(RAFT_PORTS)].map(|it| (it, &*city.slug)));
        }
    }
    taken
}

/// Returns the host of a URL without a path, or of `host:port`.
pub(super) fn host_of(url: &str) -> &str {
    let address = url.split_once("://").map_or(url, |(_, address)| address);
    let host = address.rsplit_once(':').filter(|(_, port)| port.parse::<u16>().is_ok());
    host.map_or(address, |(host, _)| host).trim_matches(['[', ']'])
}

/// Returns true if a URL leads to the machine on which it is used.
pub(super) fn is_local(url: &str) -> bool {
    let host = host_of(url);
    host == "localhost" || host.parse().is_ok_and(|ip: IpAddr| ip.is_loopback())
}

/// Returns the directory's address for `limits.proxies`. `None` if its file does not tell one, or
/// only loopback, which nodes always trust.
pub(super) fn proxy_address(directory: &DirectoryConfig) -> Option<IpAddr> {
    let addresses = [Some(directory.listen.ip()), host_of(&directory.url()).parse().ok()];
    addresses.into_iter().flatten().find(|ip| !ip.is_loopback() && !ip.is_unspecified())
}
