//! Limits of open connections: in total and for each client address, so that one client cannot use
//! all of them.

use parking_lot::Mutex;
use std::collections::HashMap;
use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

/// Number of connections of each address.
type CountsByAddress = Arc<Mutex<HashMap<[u8; 16], u32>>>;

/// Maximum numbers of open connections.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Limits {
    /// Maximum number in total.
    pub connections: u32,
    /// Limit for one IPv4 address, or for one IPv6 /64 network, which is usually one household.
    pub per_address: u32,
    /// Whether the limit for one address also applies to connections from this machine.
    pub loopback: bool,
    /// Trusted proxies. The limit for one address does not apply to them, because they forward many
    /// clients.
    pub proxies: Vec<IpAddr>,
}

/// Counts the open connections.
#[derive(Debug)]
pub struct ConnectionLimiter {
    limits: Limits,
    all: Arc<Semaphore>,
    taken: CountsByAddress,
}

/// Permit for one open connection. Dropping it frees the connection's slot in the limits.
#[derive(Debug)]
pub(super) struct ConnectionPermit {
    of: Option<([u8; 16], CountsByAddress)>,
    _all: OwnedSemaphorePermit,
}

impl ConnectionLimiter {
    /// Creates the counter without any connection.
    pub fn new(limits: Limits) -> Self {
        let all = (limits.connections as usize).min(Semaphore::MAX_PERMITS);
        Self { limits, all: Arc::new(Semaphore::new(all)), taken: Arc::default() }
    }

    /// Waits until the limit of all connections allows one more. `None` if the semaphore is closed.
    pub(super) async fn one_more(&self) -> Option<OwnedSemaphorePermit> {
        Arc::clone(&self.all).acquire_owned().await.ok()
    }

    /// Reserves a connection slot for a client. `None` if its address has reached the limit.
    /// Trusted proxies are exempt. Connections from this machine are exempt unless configured
    /// otherwise.
    pub(super) fn place(
        &self,
        all: OwnedSemaphorePermit,
        peer: SocketAddr,
    ) -> Option<ConnectionPermit> {
        let address = peer.ip().to_canonical();
        let spared = self.limits.proxies.iter().any(|proxy| proxy.to_canonical() == address)
            || (address.is_loopback() && !self.limits.loopback);
        if spared {
            return Some(ConnectionPermit { of: None, _all: all });
        }
        let who = name_of(address);
        let mut taken = self.taken.lock();
        let count = taken.entry(who).or_default();
        if *count >= self.limits.per_address {
            return None;
        }
        *count += 1;
        drop(taken);
        Some(ConnectionPermit { of: Some((who, Arc::clone(&self.taken))), _all: all })
    }
}

impl Drop for ConnectionPermit {
    fn drop(&mut self) {
        let Some((who, taken)) = &self.of else { return };
        let mut taken = taken.lock();
        if let Some(count) = taken.get_mut(who) {
            *count -= 1;
            if *count == 0 {
                taken.remove(who);
            }
        }
    }
}

/// Key that connections are counted by: an IPv4 address, or the /64 network of an IPv6 address.
pub fn name_of(address: IpAddr) -> [u8; 16] {
    match address {
        IpAddr::V4(four) => four.to_ipv6_mapped().octets(),
        IpAddr::V6(six) => {
            let mut octets = six.octets();
            octets[8..].fill(0);
            octets
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn client_address_at_its_connection_limit_is_refused_but_proxies_are_exempt() {
        let proxies = vec!["10.0.0.1".parse().unwrap()];
        let room = ConnectionLimiter::new(Limits {
            connections: 8,
            per_address: 2,
            loopback: false,
            proxies,
        });
        let come = async |from: &str| {
            let all = room.one_more().await.unwrap();
            room.place(all, format!("{from}:5000").parse().unwrap())
        };
        let first = come("198.51.100.4").await;
        let second = come("198.51.100.4").await;
        assert!(first.is_some() && second.is_some());
        assert!(come("198.51.100.4").await.is_none(), "enough");
        assert!(come("198.51.100.5").await.is_some(), "somebody else");
        let house = [come("[2001:db8::1]").await, come("[2001:db8::2]").await];
        assert!(house.iter().all(Option::is_some));
        assert!(come("[2001:db8::3]").await.is_none(), "the same household");
        drop((first, house));
        assert!(come("198.51.100.4").await.is_some(), "one has gone");
        for many in ["10.0.0.1", "127.0.0.1"] {
            let places = [come(many).await, come(many).await, come(many).await];
            assert!(places.iter().all(Option::is_some), "{many}");
        }
        drop(second);
        assert!(room.taken.lock().is_empty());
        assert_eq!(room.all.available_permits(), 8);
    }
}
