//! Options of a new cluster.

use crate::transport::TransportKind;

/// Options of a new cluster.
#[derive(Clone, Copy, Debug, Default)]
pub struct ClusterSetup {
    /// Whether nodes use mutual TLS. Otherwise they use plain text on loopback.
    pub certificates: bool,
    /// `raft.keep_log_entries`. `None` for the default.
    pub keep_log_entries: Option<u64>,
    /// `raft.snapshot_every_entries`. `None` for the default.
    pub snapshot_every_entries: Option<u64>,
    /// Port of the external payment gateway on loopback. `None` if nodes use their embedded one.
    pub gateway_port: Option<u16>,
    /// Whether notifications are also sent to the external gateway process.
    pub messages: bool,
    /// Transport between the nodes.
    pub transport: TransportKind,
    /// Size of a separate volume for each node in megabytes. `None` if nodes use a folder of this
    /// machine.
    pub volume_mb: Option<u64>,
    /// Whether libraries are preloaded that control the clock and the disk of nodes.
    pub preload: bool,
    /// Whether disks report a sync without performing it. This is not a fault to survive, but
    /// proves that a run detects lost writes. Needs `preload`.
    pub lying_disks: bool,
    /// True if the election timeout is so long that a short stall of the machine causes no
    /// election.
    pub steady: bool,
    /// Seed for random choices of the transport.
    pub seed: u64,
    /// Value of the setting `upgrade.newest_level`, the highest feature level that a node supports.
    /// `None` for the program's newest level.
    pub newest_level: Option<u32>,
    /// Starts the nodes with an older release, whose configuration has fewer keys.
    pub older_release: bool,
    /// Whether nodes write a backup, into a folder beside their own.
    pub backup: bool,
    /// `backup.every_s`. `None` for [`super::BACKUP_EVERY_S`].
    pub backup_every_s: Option<u32>,
    /// Number of nodes. `None` for [`super::NODES`].
    pub nodes: Option<u64>,
    /// Value of `fdctl config init --regions`. `None` for a city without regions.
    pub regions: Option<&'static str>,
    /// Whether the city shares a directory with another one.
    pub neighbour: bool,
}

impl ClusterSetup {
    /// Value of `regions` that gives each node a region of its own. That of node 1 is preferred.
    pub const THREE_REGIONS: &str = "a,b,c";
}
