//! Options of `fdnode serve` that can change at any start: addresses, domain and memory.

pub(super) use crate::growing::addresses::domain_of;
use crate::settings;
use anyhow::{bail, ensure};
use cluster_config::folder::{HTTPS_PORT, RAFT_PORT, RAFT_PORTS};
use cluster_config::{Acme, Config, NodeAddresses};
use std::io::ErrorKind;
use std::net::{IpAddr, Ipv4Addr, SocketAddr, TcpListener};
use std::path::PathBuf;

/// Port for apps without a domain.
const PLAIN_PORT: u16 = 8_080;
const OTHER_AUTHORITY: &str = "Certificates from another authority";

#[derive(Debug, clap::Args)]
pub(super) struct MachineOptions {
    /// Port for browsers and apps [default: 8080, or 443 with --domain]
    #[arg(long, value_parser = clap::value_parser!(u16).range(1..))]
    pub(super) port: Option<u16>,
    /// Serve HTTPS at this name, such as food.example.net, which must lead to this machine. With
    /// this you accept the terms of Let's Encrypt: https://letsencrypt.org/repository/
    #[arg(long, value_parser = cluster_config::folder::domain)]
    pub(super) domain: Option<String>,
    /// Serve the desk only at this second name, such as desk.food.example.net. Browsers then keep
    /// the logins of operators apart from the other apps
    #[arg(long, value_name = "NAME", value_parser = cluster_config::folder::domain)]
    desk_host: Option<String>,
    /// IP address to listen on; a container needs 0.0.0.0 [default: 127.0.0.1, or 0.0.0.0 with
    /// --domain]
    #[arg(long, value_name = "IP")]
    pub(super) listen: Option<IpAddr>,
    /// Port for the city's other servers [default: 1000 above --port, or 9080]
    #[arg(long, value_name = "PORT", value_parser = clap::value_parser!(u16).range(1..))]
    pub(super) raft_port: Option<u16>,
    /// Memory that this node may use, such as 512M or 2G. It sizes all caches
    #[arg(long, value_name = "SIZE", value_parser = mebibytes)]
    memory: Option<u64>,
    /// URL of the ACME directory, in place of that of Let's Encrypt
    #[arg(long, value_name = "URL", help_heading = OTHER_AUTHORITY)]
    acme_directory: Option<String>,
    /// PEM file with the root certificate of that URL
    #[arg(long, value_name = "FILE", requires = "acme_directory", help_heading = OTHER_AUTHORITY,
        value_parser = |path: &str| std::fs::canonicalize(path))]
    acme_ca: Option<PathBuf>,
    /// Port at which the authority's checks arrive [default: 80]
    #[arg(long, value_name = "PORT", help_heading = OTHER_AUTHORITY)]
    acme_port: Option<u16>,
}

impl MachineOptions {
    /// Chooses the addresses of a new node of a city with these shared settings. A node that
    /// listens everywhere advertises loopback to other nodes, until it learns a better address.
    pub(super) fn addresses(&self, shared: &Config) -> NodeAddresses {
        let domain = self.domain.clone().or_else(|| domain_of(shared));
        let (ip, port) = match domain {
            Some(_) => (Ipv4Addr::UNSPECIFIED, HTTPS_PORT),
            None => (Ipv4Addr::LOCALHOST, PLAIN_PORT),
        };
        let (ip, port) = (self.listen.unwrap_or(ip.into()), self.port.unwrap_or(port));
        let above = port.checked_add(RAFT_PORTS).filter(|_| port >= 1_024);
        let raft_listen = SocketAddr::new(ip, self.raft_port.or(above).unwrap_or(RAFT_PORT));
        let http_listen = SocketAddr::new(ip, port);
        NodeAddresses {
            http_listen,
            http_advertise: domain.map_or(reachable(http_listen), |it| format!("{it}:{port}")),
            raft_listen,
            raft_advertise: reachable(raft_listen),
        }
    }

    /// Changes what the given options say, and keeps the rest. A second call changes nothing.
    pub(super) fn apply(&self, config: &mut Config) {
        let (old, old_domain) = (config.node.http_listen, domain_of(config));
        let domain = self.domain.clone().or(old_domain.clone());
        let usual = match (&old_domain, &domain) {
            (None, Some(_)) => SocketAddr::from((Ipv4Addr::UNSPECIFIED, HTTPS_PORT)),
            (Some(_), _) | (None, None) => old,
        };
        let ip = self.listen.unwrap_or(usual.ip());
        let new = SocketAddr::new(ip, self.port.unwrap_or(usual.port()));
        let Config { node, http, cluster, .. } = config;
        // Other nodes keep calling the address that they know.
        let stays = ip == old.ip() || cluster.members.len() > 1;
        let raft_ip = if stays { node.raft_listen.ip() } else { ip };
        let raft = SocketAddr::new(raft_ip, self.raft_port.unwrap_or(node.raft_listen.port()));
        move_to(new, &mut node.http_listen, &mut node.http_advertise);
        move_to(raft, &mut node.raft_listen, &mut node.raft_advertise);
        if let Some(name) = domain.as_ref().filter(|_| domain != old_domain || new != old) {
            let address = format!("{name}:{}", new.port());
            let url = format!("https://{}", address.trim_end_matches(":443"));
            let others = http.public_urls.iter().skip(1).filter(|_| old_domain.is_some()).cloned();
            http.public_urls = [url].into_iter().chain(others).collect();
            http.acme.get_or_insert_with(Acme::agreed);
            if domain != old_domain {
                node.http_advertise = address;
            }
        }
        if let Some(acme) = &mut http.acme {
            if let Some(directory) = &self.acme_directory {
                (acme.directory, acme.ca) = (directory.clone(), self.acme_ca.clone());
            }
            let kept = acme.listen.filter(|_| ip != old.ip()).map(|it| it.port());
            let moved = self.acme_port.or(kept).map(|port| SocketAddr::new(ip, port));
            acme.listen = moved.or(acme.listen);
        }
        for own in cluster.members.iter_mut().filter(|member| member.id == node.id) {
            (own.http, own.raft) = (node.http_advertise.clone(), node.raft_advertise.clone());
        }
        http.desk_host = self.desk_host.clone().or(http.desk_host.take());
        node.memory_mib = self.memory.or(node.memory_mib);
    }

    /// Tries the ports of a configuration, so that one that cannot start is never stored.
    pub(super) fn check(&self, config: &Config) -> anyhow::Result<()> {
        let names_acme = self.acme_directory.is_some() || self.acme_port.is_some();
        ensure!(config.http.acme.is_some() || !names_acme, "the --acme options need --domain");
        let is_apart = |desk: &String| domain_of(config).is_some_and(|domain| domain != *desk);
        ensure!(self.desk_host.iter().all(is_apart), "--desk-host needs a different --domain");
        let plain = settings::plain_port(config).map(|at| (at, "--acme-port"));
        let own = [(config.node.http_listen, "--port"), (config.node.raft_listen, "--raft-port")];
        let mut held = Vec::new();
        for (at, option) in own.into_iter().chain(plain) {
            match TcpListener::bind(at) {
                Ok(listener) => held.push(listener),
                Err(error) if error.kind() == ErrorKind::AddrInUse => bail!(
                    "port {} is in use: stop the program that has it, or choose another {option}",
                    at.port()
                ),
                Err(error) if error.kind() == ErrorKind::PermissionDenied => bail!(
                    "this user may not open port {}: allow it with `sudo setcap \
                     cap_net_bind_service=+ep {}`",
                    at.port(),
                    std::env::current_exe()?.display()
                ),
                Err(error) => bail!("cannot listen on {at} ({error}): choose another --listen"),
            }
        }
        Ok(())
    }
}

/// Returns the address at which this machine reaches one of its listeners.
fn reachable(listen: SocketAddr) -> String {
    let ip = if listen.ip().is_unspecified() { Ipv4Addr::LOCALHOST.into() } else { listen.ip() };
    SocketAddr::new(ip, listen.port()).to_string()
}

/// Moves a listener. Its advertised address follows, but keeps a host that somebody has chosen.
fn move_to(new: SocketAddr, listen: &mut SocketAddr, advertise: &mut String) {
    if *advertise == reachable(*listen) && !new.ip().is_unspecified() {
        *advertise = new.to_string();
    } else if let Some(host) = advertise.strip_suffix(&format!(":{}", listen.port())) {
        *advertise = format!("{host}:{}", new.port());
    }
    *listen = new;
}

/// Reads a size. A number without a unit means MiB.
fn mebibytes(typed: &str) -> Result<u64, &'static str> {
    let lower = typed.trim().to_ascii_lowercase();
    let number = lower.trim_end_matches(char::is_alphabetic);
    let factor = match &lower[number.len()..] {
        "" | "m" | "mb" | "mi" | "mib" => Some(1),
        "g" | "gb" | "gi" | "gib" => Some(1_024),
        _ => None,
    };
    let size = number.trim().parse().ok().and_then(|number: u64| number.checked_mul(factor?));
    size.ok_or("write a whole number with M or G, such as 512M or 2G")
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::Parser;
    use cluster_config::{CityConfig, Member};

    #[derive(Parser)]
    struct ServeLine {
        #[command(flatten)]
        machine: MachineOptions,
    }

    #[test]
    fn later_options_change_only_what_they_name() {
        let mut config = cluster_config::folder::new_config(CityConfig::sample(), String::new());
        for (line, expected) in [
            ("--port 8090", "127.0.0.1:8090 127.0.0.1:8090 "),
            ("--listen 0.0.0.0", "0.0.0.0:8090 127.0.0.1:8090 "),
            ("--domain a.example", "0.0.0.0:443 a.example:443 https://a.example"),
            ("--port 8443", "0.0.0.0:8443 a.example:8443 https://a.example:8443"),
            ("--memory 2GB", "0.0.0.0:8443 a.example:8443 https://a.example:8443"),
            ("--domain b.example", "0.0.0.0:8443 b.example:8443 https://b.example:8443"),
        ] {
            let options = ServeLine::parse_from(format!("serve {line}").split(' ')).machine;
            for _ in 0..2 {
                options.apply(&mut config);
                let (node, urls) = (&config.node, config.http.public_urls.join(" "));
                let found = format!("{} {} {urls}", node.http_listen, node.http_advertise);
                assert_eq!((&*found, &*node.raft_advertise), (expected, "127.0.0.1:9080"));
            }
        }
        assert_eq!(config.node.memory_mib, Some(2_048));

        let member = |id| Member { id, raft: String::new(), http: String::new() };
        config.cluster.members = vec![member(1), member(2)];
        ServeLine::parse_from(["serve", "--listen", "127.0.0.1"]).machine.apply(&mut config);
        let listeners = [config.node.http_listen, config.node.raft_listen];
        assert_eq!(listeners.map(|it| it.to_string()), ["127.0.0.1:8443", "0.0.0.0:9080"]);
    }
}
