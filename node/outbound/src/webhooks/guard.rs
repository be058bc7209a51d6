//! Restricts the targets of webhooks and Web Push. A URL from a user must not make a node send
//! requests to its own network, to the cloud's metadata service or to a neighbour. Only the public
//! internet is allowed, and only over TLS.
//!
//! The node resolves the host name and checks every IP address. The HTTP client connects to exactly
//! these addresses and resolves nothing itself. So a name that changes its address in between (DNS
//! rebinding) is harmless. The check runs when a webhook is created, so that its owner sees an
//! error, and again at each connection, because names can change.

use reqwest::dns::{Addrs, Name, Resolve, Resolving};
use reqwest::{Client, Url};
use std::fmt;
use std::future::Future;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Semaphore;

/// Maximum length of a URL.
const URL_LETTERS: usize = 2_000;
/// Maximum number of IP addresses that a host name may have. Names with more are rejected.
const ADDRESSES: usize = 32;
/// Timeout for resolving a host name to its IP addresses.
const LOOK_UP_WITHIN: Duration = Duration::from_secs(5);
/// Lowest allowed port of a webhook's URL, besides 443. Lower ports belong to other system
/// services.
const PORTS_FROM: u16 = 1_024;
/// Timeout for connecting, as a part of the timeout for the whole request.
const CONNECT_WITHIN: Duration = Duration::from_secs(5);

/// Reason why the URL of a webhook is rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum UrlRejection {
    #[error("the URL is invalid or too long")]
    NoUrl,
    #[error("the URL must begin with https://")]
    NotHttps,
    #[error("the URL must not contain a user name or password")]
    Credentials,
    #[error("the port must be 443 or at least 1024")]
    Port,
    #[error("the host must be on the public internet")]
    NotPublic,
    #[error("the host name has no IP address")]
    NoAddress,
}

/// HTTP clients for URLs from users. Cheap to clone, with shared connections.
#[derive(Clone, Debug)]
pub(crate) struct GuardedClients {
    public: GuardedClient,
    /// Client for this machine by plain HTTP. `None` if that is not allowed.
    loopback: Option<GuardedClient>,
}

/// An HTTP client that connects only to addresses that its guard allows.
#[derive(Clone, Debug)]
pub(crate) struct GuardedClient {
    pub(crate) guard: Guard,
    /// `None` if the system provides no client.
    pub(crate) client: Option<Client>,
}

impl GuardedClients {
    /// Creates clients that keep up to `idle` connections to each host.
    pub(crate) fn new(plain_on_loopback: bool, user_agent: &str, idle: usize) -> Self {
        api::tls::install_provider();
        let guarded = |guard: Guard| {
            let client = Client::builder()
                .dns_resolver(guard.clone())
                .redirect(reqwest::redirect::Policy::none())
                .no_proxy()
                .connect_timeout(CONNECT_WITHIN)
                .pool_max_idle_per_host(idle)
                .user_agent(user_agent)
                .build();
            if let Err(error) = &client {
                tracing::error!(%error, "webhooks and Web Push cannot be sent from this machine");
            }
            GuardedClient { guard, client: client.ok() }
        };
        let loopback = plain_on_loopback.then(|| guarded(Guard::loopback()));
        Self { public: guarded(Guard::public()), loopback }
    }

    /// Chooses the client for a URL.
    pub(crate) fn of(&self, url: &str) -> &GuardedClient {
        let plain = url.get(..5).is_some_and(|scheme| scheme.eq_ignore_ascii_case("http:"));
        self.loopback.as_ref().filter(|_| plain).unwrap_or(&self.public)
    }
}

/// Function that resolves a host name. Tests replace it.
type Lookup = Arc<dyn Fn(String) -> DnsFuture + Send + Sync>;
type DnsFuture = Pin<Box<dyn Future<Output = std::io::Result<Vec<IpAddr>>> + Send>>;

/// Checks whether nodes may send requests to the URL of a webhook.
#[derive(Clone)]
pub(crate) struct Guard {
    lookup: Lookup,
    /// Whether only this machine is allowed, by plain HTTP, as in tests and the demo.
    loopback: bool,
}

impl fmt::Debug for Guard {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Guard {{ loopback: {} }}", self.loopback)
    }
}

impl Guard {
    /// Creates a guard that allows only public addresses, and only with TLS.
    pub(crate) fn public() -> Self {
        Self { lookup: Arc::new(|host| Box::pin(system(host))), loopback: false }
    }

    /// Creates a guard that allows only this machine, by plain HTTP.
    pub(crate) fn loopback() -> Self {
        Self { loopback: true, ..Self::public() }
    }

    /// Checks a URL without resolving its host name. Call this before each request, because the
    /// HTTP client checks only host names and not hosts that are IP addresses.
    ///
    /// # Errors
    /// If requests to the URL are not allowed.
    pub(crate) fn read(&self, text: &str) -> Result<Url, UrlRejection> {
        if text.len() > URL_LETTERS {
            return Err(UrlRejection::NoUrl);
        }
        // The parser recognises all spellings of an IP address, such as 0x7f.1 or 2130706433.
        let url: Url = text.parse().map_err(|_| UrlRejection::NoUrl)?;
        if url.scheme() != if self.loopback { "http" } else { "https" } {
            return Err(UrlRejection::NotHttps);
        }
        if !url.username().is_empty() || url.password().is_some() {
            return Err(UrlRejection::Credentials);
        }
        let port = url.port_or_known_default().ok_or(UrlRejection::Port)?;
        if port < PORTS_FROM && port != 443 {
            return Err(UrlRejection::Port);
        }
        let host = url.host_str().ok_or(UrlRejection::NoUrl)?;
        if let Ok(literal) = host.trim_matches(['[', ']']).parse() {
            self.good(literal)?;
        }
        Ok(url)
    }

    /// Checks a URL, including the addresses of its host name.
    ///
    /// # Errors
    /// If requests to the URL are not allowed.
    pub(crate) async fn check(&self, text: &str) -> Result<(), UrlRejection> {
        let url = self.read(text)?;
        let host = url.host_str().ok_or(UrlRejection::NoUrl)?;
        if host.trim_matches(['[', ']']).parse::<IpAddr>().is_err() {
            self.addresses(host.to_owned()).await?;
        }
        Ok(())
    }

    /// Resolves a host name. Rejects the name if any of its addresses is not allowed.
    async fn addresses(&self, host: String) -> Result<Vec<IpAddr>, UrlRejection> {
        let found = (self.lookup)(host).await.map_err(|_| UrlRejection::NoAddress)?;
        if found.is_empty() || found.len() > ADDRESSES {
            return Err(UrlRejection::NoAddress);
        }
        found.iter().try_for_each(|address| self.good(*address))?;
        Ok(found)
    }

    fn good(&self, address: IpAddr) -> Result<(), UrlRejection> {
        let good = match (self.loopback, address) {
            (true, address) => address.is_loopback(),
            (false, IpAddr::V4(address)) => is_public_v4(address),
            (false, IpAddr::V6(address)) => is_public_v6(address),
        };
        if good { Ok(()) } else { Err(UrlRejection::NotPublic) }
    }
}

impl Resolve for Guard {
    fn resolve(&self, name: Name) -> Resolving {
        let guard = self.clone();
        Box::pin(async move {
            let addresses = guard.addresses(name.as_str().to_owned()).await?;
            // The client replaces the port by that of the URL.
            let addresses = addresses.into_iter().map(|address| SocketAddr::new(address, 0));
            Ok(Box::new(addresses) as Addrs)
        })
    }
}

/// Limits the number of host names that are resolved at once. The system's resolver blocks a thread
/// for each, and a name server that never answers must not block all threads.
static LOOKING_UP: Semaphore = Semaphore::const_new(32);

async fn system(host: String) -> std::io::Result<Vec<IpAddr>> {
    let looking = LOOKING_UP.acquire().await.map_err(std::io::Error::other)?;
    // The thread holds the permit until it ends, since the caller may stop waiting earlier.
    let found = tokio::task::spawn_blocking(move || {
        let _looking = looking;
        std::net::ToSocketAddrs::to_socket_addrs(&(host.as_str(), 0_u16))
            .map(|found| found.map(|found| found.ip()).collect())
    });
    match tokio::time::timeout(LOOK_UP_WITHIN, found).await {
        Ok(found) => found.map_err(std::io::Error::other)?,
        Err(_) => Err(std::io::ErrorKind::TimedOut.into()),
    }
}

/// Whether an IPv4 address is public, by the IANA registry of special addresses.
fn is_public_v4(address: Ipv4Addr) -> bool {
    let [a, b, c, _] = address.octets();
    let special = match (a, b, c) {
        (0 | 10 | 127, _, _) => true, // this network, private, loopback
        (100, 64..=127, _) => true,   // shared by a provider's customers
        (169, 254, _) => true,        // link-local, and the cloud's metadata
        (172, 16..=31, _) => true,    // private
        (192, 168, _) => true,        // private
        (192, 0, 0 | 2) => true,      // protocols, documentation
        (192, 88, 99) => true,        // 6to4 relays
        (198, 18 | 19, _) => true,    // benchmarks
        (198, 51, 100) | (203, 0, 113) => true, // documentation
        (224..=255, _, _) => true,    // multicast, reserved, broadcast
        (_, _, _) => false,
    };
    !special
}

/// Whether an IPv6 address is public: global unicast (2000::/3) without the special ranges.
/// Addresses that contain an IPv4 address are rejected too: mapped, NAT64, 6to4 and Teredo.
fn is_public_v6(address: Ipv6Addr) -> bool {
    let [a, b, ..] = address.segments();
    let special = match (a, b) {
        (0x2001, 0x0000..=0x01ff) => true, // protocols: Teredo, benchmarks, ORCHID
        (0x2001, 0x0db8) => true,          // documentation
        (0x2002, _) => true,               // 6to4
        (0x3fff, 0x0000..=0x0fff) => true, // documentation
        (_, _) => false,
    };
    (0x2000..=0x3fff).contains(&a) && !special
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::atomic::{AtomicUsize, Ordering};

    /// Creates a guard for tests. Its resolver returns these lists of IP addresses one after
    /// another.
    fn with_names(answers: Vec<Vec<&'static str>>) -> Guard {
        let asked = AtomicUsize::new(0);
        let lookup: Lookup = Arc::new(move |_| {
            let turn = asked.fetch_add(1, Ordering::Relaxed).min(answers.len() - 1);
            let found = answers[turn].iter().map(|text| text.parse().unwrap()).collect();
            Box::pin(std::future::ready(Ok(found)))
        });
        Guard { lookup, loopback: false }
    }

    #[test]
    fn non_public_addresses_are_rejected_in_every_notation() {
        let refused = [
            ("http://example.org/", UrlRejection::NotHttps),
            ("ftp://example.org/", UrlRejection::NotHttps),
            ("example.org", UrlRejection::NoUrl),
            ("https://", UrlRejection::NoUrl),
            ("https://me@example.org/", UrlRejection::Credentials),
            ("https://:secret@example.org/", UrlRejection::Credentials),
            ("https://example.org:22/", UrlRejection::Port),
            ("https://example.org:80/", UrlRejection::Port),
            ("https://example.org:0/", UrlRejection::Port),
            ("https://127.0.0.1/", UrlRejection::NotPublic),
            ("https://127.1/", UrlRejection::NotPublic),
            ("https://2130706433/", UrlRejection::NotPublic),
            ("https://0x7f000001/", UrlRejection::NotPublic),
            ("https://0x7f.0.0.0x1/", UrlRejection::NotPublic),
            ("https://0177.0.0.1/", UrlRejection::NotPublic),
            ("https://①②⑦.0.0.1/", UrlRejection::NotPublic),
            ("https://127。0。0。1/", UrlRejection::NotPublic),
            ("https://%31%32%37.0.0.1/", UrlRejection::NotPublic),
            ("https://0/", UrlRejection::NotPublic),
            ("https://0.0.0.0/", UrlRejection::NotPublic),
            ("https://10.1.2.3/", UrlRejection::NotPublic),
            ("https://100.64.0.1/", UrlRejection::NotPublic),
            ("https://100.127.255.255/", UrlRejection::NotPublic),
            ("https://169.254.169.254/latest/meta-data", UrlRejection::NotPublic),
            ("https://172.16.0.1/", UrlRejection::NotPublic),
            ("https://172.31.255.255/", UrlRejection::NotPublic),
            ("https://192.168.1.1:8443/", UrlRejection::NotPublic),
            ("https://192.0.2.7/", UrlRejection::NotPublic),
            ("https://198.18.0.1/", UrlRejection::NotPublic),
            ("https://198.51.100.9/", UrlRejection::NotPublic),
            ("https://203.0.113.5/", UrlRejection::NotPublic),
            ("https://224.0.0.1/", UrlRejection::NotPublic),
            ("https://255.255.255.255/", UrlRejection::NotPublic),
            ("https://[::]/", UrlRejection::NotPublic),
            ("https://[::1]/", UrlRejection::NotPublic),
            ("https://[0:0:0:0:0:0:0:1]/", UrlRejection::NotPublic),
            ("https://[::ffff:127.0.0.1]/", UrlRejection::NotPublic),
            ("https://[::ffff:8.8.8.8]/", UrlRejection::NotPublic),
            ("https://[::7f00:1]/", UrlRejection::NotPublic),
            ("https://[64:ff9b::a9fe:a9fe]/", UrlRejection::NotPublic),
            ("https://[2002:7f00:1::]/", UrlRejection::NotPublic),
            ("https://[2001::1]/", UrlRejection::NotPublic),
            ("https://[2001:db8::1]/", UrlRejection::NotPublic),
            ("https://[3fff::1]/", UrlRejection::NotPublic),
            ("https://[fc00::1]/", UrlRejection::NotPublic),
            ("https://[fd00:ec2::254]/", UrlRejection::NotPublic),
            ("https://[fe80::1]/", UrlRejection::NotPublic),
            ("https://[fec0::1]/", UrlRejection::NotPublic),
            ("https://[ff02::1]/", UrlRejection::NotPublic),
        ];
        let guard = Guard::public();
        for (text, why) in refused {
            assert_eq!(guard.read(text).map(|url| url.to_string()), Err(why), "{text}");
        }
        assert_eq!(
            guard.read(&format!("https://a.b/{}", "x".repeat(2_000))),
            Err(UrlRejection::NoUrl)
        );
        for good in [
            "https://example.org/hook?token=1#x",
            "https://example.org:8443/",
            "https://EXAMPLE.org./",
            "https://8.8.8.8/",
            "https://100.128.0.1/",
            "https://172.32.0.1/",
            "https://[2606:4700::1111]/",
        ] {
            assert!(guard.read(good).is_ok(), "{good}");
        }
    }

    #[tokio::test]
    async fn host_name_is_rejected_if_any_of_its_addresses_is_not_public() {
        let url = "https://hooks.example.org/";
        assert_eq!(with_names(vec![vec!["8.8.8.8", "2606:4700::1"]]).check(url).await, Ok(()));
        for bad in ["10.0.0.1", "::1", "169.254.169.254", "fd00::1", "::ffff:127.0.0.1"] {
            let guard = with_names(vec![vec!["8.8.8.8", bad]]);
            assert_eq!(guard.check(url).await, Err(UrlRejection::NotPublic), "{bad}");
        }
        assert_eq!(with_names(vec![vec![]]).check(url).await, Err(UrlRejection::NoAddress));
        assert_eq!(
            with_names(vec![vec!["8.8.8.8"; 33]]).check(url).await,
            Err(UrlRejection::NoAddress)
        );
    }

    /// The host name has a public address when the webhook is created and an internal one when it
    /// is used. The HTTP client then gets no address, so it cannot connect.
    #[tokio::test]
    async fn host_name_that_changes_to_an_internal_address_is_rejected() {
        let guard = with_names(vec![vec!["8.8.8.8"], vec!["127.0.0.1"]]);
        assert_eq!(guard.check("https://rebind.example.org/").await, Ok(()));
        let client = reqwest::Client::builder().no_proxy().dns_resolver(guard);
        api::tls::install_provider();
        let sent = client.build().unwrap().get("http://rebind.example.org:8080/").send().await;
        let error = sent.unwrap_err();
        let mut cause: Option<&dyn std::error::Error> = Some(&error);
        let refused = std::iter::from_fn(|| {
            let this = cause?;
            cause = this.source();
            Some(this.downcast_ref::<UrlRejection>().copied())
        });
        assert_eq!(refused.flatten().next(), Some(UrlRejection::NotPublic), "{error:?}");
    }

    #[tokio::test]
    async fn guard_for_tests_allows_only_plain_http_to_this_machine() {
        let guard = Guard::loopback();
        assert!(
            guard.read("http://127.0.0.1:8080/").is_ok() && guard.read("http://[::1]:99/").is_err()
        );
        assert_eq!(guard.check("http://localhost:8080/").await, Ok(()));
        assert_eq!(guard.read("https://127.0.0.1:8080/"), Err(UrlRejection::NotHttps));
        assert_eq!(guard.read("http://10.0.0.1:8080/"), Err(UrlRejection::NotPublic));
    }
}
