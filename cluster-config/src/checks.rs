//! Validation of values, and the messages for invalid ones.

use crate::reader::TableReader;
use domain::limits::{LOCALE_LETTERS, NAME_LETTERS};
use std::net::{IpAddr, SocketAddr};

pub(crate) const SLUG: &str =
    "must be 1 to 40 lower-case letters, digits and '-', without '-' at the start or end";
pub(crate) const TOKEN: &str = "must be 1 to 40 letters, digits, '-' and '_'";
pub(crate) const ZONE: &str = "must be an IANA time zone, such as Europe/Lisbon";
pub(crate) const LANGUAGE: &str = "must be a BCP 47 language tag, such as en or pt-BR";
pub(crate) const HOST_PORT: &str =
    "must be host:port, such as 10.0.0.1:8080 or node-1.example.net:8080";
pub(crate) const ORIGIN: &str = "must be origins, such as https://order.example.net, or \"*\"";
pub(crate) const PUBLIC_URL: &str =
    "must be URLs for browsers without a path, such as https://node-1.example.net";
pub(crate) const HOST: &str = "must be a host name without a port, such as desk.example.net";
pub(crate) const ADDRESS: &str =
    "must be an https:// URL, since it carries a key; http:// is only allowed for this machine";
pub(crate) const LEVEL: &str =
    "must be error, warn, info, debug or trace, or directives such as info,raft=debug";

const SLUG_LETTERS: usize = 40;

pub(crate) fn is_slug(text: &str) -> bool {
    let known = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    (1..=SLUG_LETTERS).contains(&text.len())
        && text.chars().all(known)
        && !text.starts_with('-')
        && !text.ends_with('-')
}

pub(crate) fn is_token(text: &str) -> bool {
    let known = |c: char| c.is_ascii_alphanumeric() || c == '-' || c == '_';
    (1..=SLUG_LETTERS).contains(&text.len()) && text.chars().all(known)
}

pub(crate) fn is_name(text: &str) -> bool {
    (1..=NAME_LETTERS).contains(&text.chars().count())
}

pub(crate) fn is_zone(text: &str) -> bool {
    domain::calendar::is_known_zone(text)
}

pub(crate) fn is_language(text: &str) -> bool {
    let mut parts = text.split('-');
    let first = parts.next().unwrap_or("");
    let letters = first.chars().all(|c| c.is_ascii_alphabetic());
    text.len() <= LOCALE_LETTERS
        && (2..=8).contains(&first.len())
        && letters
        && parts.all(|part| {
            (1..=8).contains(&part.len()) && part.chars().all(|c| c.is_ascii_alphanumeric())
        })
}

pub(crate) fn is_host_port(text: &str) -> bool {
    host_of(text).is_some()
}

pub(crate) fn is_host(text: &str) -> bool {
    let known = |c: char| c.is_ascii_alphanumeric() || c == '-' || c == '.';
    !text.is_empty() && text.chars().all(known)
}

pub(crate) fn is_origin(text: &str) -> bool {
    let host = text.strip_prefix("https://").or_else(|| text.strip_prefix("http://"));
    text == "*"
        || host.is_some_and(|host| {
            let known = |c: char| c.is_ascii_alphanumeric() || "-.:[]".contains(c);
            !host.is_empty() && host.chars().all(known)
        })
}

/// Returns whether a text is a URL to which secrets may be sent: HTTPS, or plain HTTP to this
/// machine.
pub(crate) fn is_address(text: &str) -> bool {
    let host = |rest: &str| rest.split(['/', '?']).next().unwrap_or_default().to_owned();
    let with_port = |host: &str| match host.rsplit_once(':') {
        Some((_, port)) if port.parse::<u16>().is_ok() => host.to_owned(),
        _ => format!("{host}:80"),
    };
    let plain = text.bytes().all(|byte| byte.is_ascii_graphic()) && !text.contains('@');
    match (text.strip_prefix("https://"), text.strip_prefix("http://")) {
        (Some(rest), _) => plain && is_host_port(&with_port(&host(rest))),
        (_, Some(rest)) => plain && is_loopback(&with_port(&host(rest))),
        (None, None) => false,
    }
}

pub(crate) fn is_level(text: &str) -> bool {
    let levels = ["error", "warn", "info", "debug", "trace", "off"];
    !text.is_empty()
        && text.split(',').all(|part| match part.split_once('=') {
            Some((target, level)) => !target.is_empty() && levels.contains(&level),
            None => levels.contains(&part),
        })
}

/// Whether `host:port` can be reached from this machine only.
pub(crate) fn is_loopback(address: &str) -> bool {
    let Some(host) = host_of(address) else { return false };
    host == "localhost" || host.parse().is_ok_and(|ip: IpAddr| ip.is_loopback())
}

/// Returns the address that is announced to others: the configured one, or else the one on which
/// the node listens.
pub(crate) fn advertised(
    s: &mut TableReader<'_, '_>,
    key: &str,
    listen: Option<SocketAddr>,
) -> Option<String> {
    if s.has(key) {
        return s.text(key, is_host_port, HOST_PORT);
    }
    let listen = listen?;
    if listen.ip().is_unspecified() || listen.port() == 0 {
        s.wrong(
            key,
            format!("required, because {listen} is not an address that others can connect to"),
        );
        return None;
    }
    Some(listen.to_string())
}

fn host_of(address: &str) -> Option<&str> {
    let (host, port) = address.rsplit_once(':')?;
    if !port.parse().is_ok_and(|port: u16| port > 0) {
        return None;
    }
    if let Some(ip) = host.strip_prefix('[') {
        let ip = ip.strip_suffix(']')?;
        return ip.parse().is_ok_and(|ip: IpAddr| ip.is_ipv6()).then_some(ip);
    }
    let known = |c: char| c.is_ascii_alphanumeric() || c == '-' || c == '.' || c == '_';
    (!host.is_empty() && host.chars().all(known)).then_some(host)
}
