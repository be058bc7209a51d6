//! Settings of a node, and the limits of this crate.

use crate::regions::Regions;
use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

/// The largest proposal, in bytes. A menu of 5,000 dishes fits. Larger ones are rejected before
/// they are proposed.
pub const PROPOSAL_BYTES: usize = 4 << 20;
/// Maximum number of proposals that are sent to the leader in one message.
pub const FORWARD_PROPOSALS: usize = 256;
/// Maximum size in bytes of the proposals that are sent to the leader in one message.
pub const FORWARD_BYTES: usize = 1 << 20;
/// Maximum number of messages with proposals that are sent to the leader at once. Further proposals
/// wait and share the next message.
pub const FORWARDS_IN_FLIGHT: usize = 4;
/// Longest time for which a follower collects proposals for its next message to the leader, while
/// an earlier message has no answer.
pub(crate) const FORWARD_WAIT: Duration = Duration::from_millis(2);
/// Longest time for which the leader's next append waits for the decision of earlier proposals.
/// After it, a slow disk or a large entry delays it no further.
pub(crate) const GROUP_WAIT: Duration = Duration::from_millis(20);
/// Replaces [`GROUP_WAIT`] if a majority is so far away that no decision could come within it.
pub(crate) const FAR_GROUP_WAIT: Duration = Duration::from_millis(4);
/// Time for which a message to a far leader counts towards [`FORWARDS_IN_FLIGHT`]. Otherwise a
/// proposal would wait for the round trips of earlier ones.
pub(crate) const FAR_FORWARD_HOLD: Duration = Duration::from_millis(40);
/// Number of proposals for which a busy leader waits before it appends a group.
pub(crate) const GATHER_PROPOSALS: usize = 16;
/// Longest time for which a leader waits for [`GATHER_PROPOSALS`]. A leader that had no proposal
/// for this time is idle, and does not wait.
pub(crate) const GATHER_WAIT: Duration = Duration::from_millis(25);
/// The largest message between nodes, in bytes. tonic's default of 4 MiB would block a follower
/// forever after a large append. Appends are limited to 1 MiB, so this limit is never reached.
pub const MESSAGE_BYTES: usize = 32 << 20;
/// Maximum size in bytes of the log entries that the leader sends to a follower in one message.
pub const APPEND_BYTES: usize = 1 << 20;
/// Bytes of the newest entries that are kept decoded in memory.
pub const TAIL_BYTES: usize = 64 << 20;
/// Entries that are applied to the state in one batch and answered together.
pub const APPLY_CHUNK: usize = 256;
/// The largest part of a snapshot file in one message, in bytes.
pub const SNAPSHOT_CHUNK_BYTES: usize = 256 << 10;
/// Upper limit for the required free disk space, in bytes, whatever the size of the disk.
pub const FREE_DISK_BYTES: u64 = 4 << 30;
/// Maximum number of files in one snapshot.
pub const SNAPSHOT_FILES: usize = 100_000;
/// Allowed difference between a node's clock and those of a majority, in milliseconds. A node with
/// a larger difference does not lead.
pub const CLOCK_TOLERANCE_MS: i64 = 2_000;

/// Settings with which a node starts.
#[derive(Clone, Debug)]
pub struct Settings {
    /// Id of the city: lower-case letters, digits and `-`, since it is part of certificate names.
    pub city_id: String,
    /// Id of this node. It is never used again, not even after the loss of a disk.
    pub node_id: u64,
    /// Address on which this node listens for the other nodes.
    pub listen: SocketAddr,
    /// `host:port` under which the other nodes reach `listen`.
    pub raft_addr: String,
    /// `host:port` of this node's HTTP API, which is sent to the other nodes.
    pub http_addr: String,
    /// Certificates for mutual TLS between the nodes. `None` is allowed only for loopback
    /// addresses.
    pub tls: Option<Tls>,
    /// Addresses that this node uses for other nodes instead of those in the log: id and
    /// `host:port`.
    pub dial: BTreeMap<u64, String>,
    /// Region of this node, and those in which the leader should be.
    pub regions: Regions,
    /// Timeouts of heartbeats and elections.
    pub timings: Timings,
    /// Limits for simultaneous work.
    pub limits: Limits,
    /// Conditions for a new snapshot, and the part of the log that is kept.
    pub snapshots: Snapshots,
    /// Clock with which the leader stamps entries.
    pub wall_clock: WallClock,
    /// Version of this program, which is sent to the other nodes.
    pub release: String,
    /// The newest feature level whose entries this program can apply. It is sent to the other
    /// nodes.
    pub level: u32,
    /// Time for which every member must have supported a feature level before it is raised
    /// automatically.
    pub level_soak: Duration,
    /// Random number, new at each start. Distinguishes two processes that claim to be the same
    /// node.
    pub process: u64,
    /// Whether this node founds the city together with others, see [`CityHandle::bootstrap`]. If
    /// true, it does not vote and accepts no entries until the city is founded with it. If false,
    /// an empty node joins any city that adds it.
    ///
    /// [`CityHandle::bootstrap`]: crate::CityHandle::bootstrap
    pub founds: bool,
}

/// Source of the time, in milliseconds since 1970. By default the system's clock. Tests can use
/// another one.
#[derive(Clone)]
pub struct WallClock {
    show: Arc<dyn Fn() -> i64 + Send + Sync>,
    runs_evenly: bool,
}

impl WallClock {
    /// Creates a clock from a function that returns the time. The time may jump at any moment, as
    /// in tests.
    pub fn of(now_ms: impl Fn() -> i64 + Send + Sync + 'static) -> Self {
        Self { show: Arc::new(now_ms), runs_evenly: false }
    }

    /// Creates a clock that is expected to advance at the pace of the machine's monotonic timers.
    /// After a jump, its new time is used only when other nodes confirm it.
    pub fn even(now_ms: impl Fn() -> i64 + Send + Sync + 'static) -> Self {
        Self { runs_evenly: true, ..Self::of(now_ms) }
    }

    /// Returns the time in milliseconds since 1970.
    pub fn now_ms(&self) -> i64 {
        (self.show)()
    }

    pub(crate) fn runs_evenly(&self) -> bool {
        self.runs_evenly
    }
}

impl Default for WallClock {
    fn default() -> Self {
        Self::even(|| {
            let now = SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |d| d.as_millis());
            i64::try_from(now).unwrap_or(i64::MAX)
        })
    }
}

impl std::fmt::Debug for WallClock {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("WallClock(..)")
    }
}

/// Certificates in PEM format: that of the city's CA, and that of this node with the DNS name
/// `node-<id>.<city>.fd`.
#[derive(Clone)]
pub struct Tls {
    /// Certificate of the only trusted authority.
    pub ca: Vec<u8>,
    /// Certificate of this node, followed by intermediate certificates if there are any.
    pub certificate: Vec<u8>,
    /// Private key of this node.
    pub key: Vec<u8>,
}

impl std::fmt::Debug for Tls {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Tls(..)") // keeps the key out of logs
    }
}

/// Timeouts of heartbeats and elections. A silent leader counts as lost after `election_max_ms`
/// (its lease) plus an election timeout, so between `max + min` and `max + max`. A leader whose
/// process has ended is replaced sooner (leader_loss.rs).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timings {
    /// Interval between two heartbeats of the leader.
    /// A node that has just confirmed an append gets none.
    pub heartbeat_ms: u64,
    /// The shortest wait before an election. Must be longer than a delay of ten fsyncs.
    pub election_min_ms: u64,
    /// The longest wait before an election, and the lease of a leader.
    pub election_max_ms: u64,
    /// Time after which an append stream with an unanswered request is aborted.
    pub append_stall_ms: u64,
    /// Interval between two flushes of the state. A restart replays at most the entries of this
    /// time.
    pub flush_ms: u64,
    /// Time for which `shutdown` waits for a new leader, and then for the last proposals.
    pub drain_ms: u64,
    /// Interval at which decisions are compared with the other nodes.
    pub compare_ms: u64,
    /// Interval at which all data is compared with the other nodes.
    pub compare_data_ms: u64,
    /// Time until all data is compared after a start, and while a difference is undecided.
    pub compare_soon_ms: u64,
    /// Time for which a voter of a better region must be up to date before it becomes the leader.
    pub hand_over_ms: u64,
}

impl Default for Timings {
    fn default() -> Self {
        Self {
            heartbeat_ms: 75,
            election_min_ms: 250,
            election_max_ms: 400,
            append_stall_ms: 1_500,
            flush_ms: 30_000,
            drain_ms: 10_000,
            compare_ms: 5_000,
            compare_data_ms: 24 * 3_600_000,
            compare_soon_ms: 10 * 60_000,
            hand_over_ms: 10_000,
        }
    }
}

impl Timings {
    /// Returns longer timeouts for a busy machine, such as one that runs tests.
    pub fn relaxed() -> Self {
        Self {
            heartbeat_ms: 250,
            election_min_ms: 1_000,
            election_max_ms: 2_000,
            append_stall_ms: 3_000,
            ..Self::default()
        }
    }

    pub(crate) fn heartbeat(&self) -> Duration {
        Duration::from_millis(self.heartbeat_ms)
    }

    /// Returns the lease of a leader: `election_max_ms`.
    pub(crate) fn lease(&self) -> Duration {
        Duration::from_millis(self.election_max_ms)
    }

    pub(crate) fn append_stall(&self) -> Duration {
        Duration::from_millis(self.append_stall_ms)
    }
}

/// Limits for simultaneous work of a node. Proposals above a limit are rejected and can be retried.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// Maximum number of proposals that have no answer yet.
    pub proposals_in_flight: usize,
    /// Maximum total size of proposals that have no answer yet, in bytes.
    pub bytes_in_flight: usize,
    /// Free share of the disk, in percent, below which new proposals are rejected. Below half of
    /// it, no snapshot is made.
    pub free_disk_percent: u64,
    /// Upper limit for the required free disk space, in bytes, whatever the size of the disk.
    pub free_disk_bytes: u64,
}

impl Limits {
    /// Bytes of the newest log entries that stay in memory: twice those in flight.
    pub(crate) fn tail_bytes(&self) -> usize {
        self.bytes_in_flight.saturating_mul(2).min(TAIL_BYTES)
    }
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            proposals_in_flight: 2048,
            bytes_in_flight: 32 << 20,
            free_disk_percent: 10,
            free_disk_bytes: FREE_DISK_BYTES,
        }
    }
}

/// Conditions for a new snapshot. It is made when the state has changed and one of the limits
/// `entries`, `bytes` and `seconds` is reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Snapshots {
    /// Number of log entries applied since the last snapshot at which a new one is made.
    pub entries: u64,
    /// Bytes of commands applied since the last snapshot at which a new one is made.
    pub bytes: u64,
    /// Seconds since the last snapshot after which a new one is made, if the state has changed.
    pub seconds: u64,
    /// Entries before the snapshot that stay in the log. With them, a node that lags a little or is
    /// receiving a snapshot does not need the next one.
    pub kept_entries: u64,
    /// Speed of sending a snapshot, in bytes per second.
    pub send_bytes_per_second: u64,
}

impl Default for Snapshots {
    fn default() -> Self {
        Self {
            entries: 200_000,
            bytes: 256 << 20,
            seconds: 15 * 60,
            kept_entries: 50_000,
            send_bytes_per_second: 64 << 20,
        }
    }
}
