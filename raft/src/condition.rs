//! Checks whether this node should lead, and whether its machine has enough disk space, a correct
//! clock and a valid certificate. Each change is logged once. `/ready` and `fdctl city status`
//! report these problems too.

use crate::certificate::{self, CertificateStatus};
use crate::city::Node;
use crate::disk::{self, DiskStatus};
use crate::membership::other_city::OtherCity;
use crate::peers::leader_loss::LeaderLoss;
use crate::peers::peer_monitor::PeerMonitor;
use crate::settings::Settings;
use crate::status::LeaderContacts;
use parking_lot::Mutex;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, MissedTickBehavior, interval};

/// Interval between two checks of the node's condition.
const LOOK: Duration = Duration::from_millis(250);
/// Pause between two transfers of leadership. Prevents constant transfers if no node is a better
/// leader.
const BETWEEN_HANDOVERS: Duration = Duration::from_secs(10);
/// Time without a leader after which a node that should not lead may become the leader. With longer
/// timers it is two leases, within which the others begin their election.
const LAST_RESORT: Duration = Duration::from_secs(1);
/// Number of consecutive checks without a leader after which a warning is logged. An election takes
/// less time.
const LOOKS: u32 = 16;

/// State of this machine and of the other nodes.
#[derive(Debug)]
pub(crate) struct Condition {
    pub(crate) company: PeerMonitor,
    /// Time of the last message from each leader.
    pub(crate) heard: LeaderContacts,
    pub(crate) leader_loss: LeaderLoss,
    pub(crate) other_city: OtherCity,
    /// Start of this node.
    pub(crate) began: Instant,
    disk: Mutex<Option<DiskStatus>>,
    certificate_ends_ms: Option<i64>,
}

impl Condition {
    pub(crate) fn new(settings: &Settings) -> Self {
        let Settings { tls, city_id, node_id, .. } = settings;
        let ends = tls.as_ref().and_then(|tls| certificate::ends_at_ms(tls, city_id, *node_id));
        Self {
            company: PeerMonitor::default(),
            heard: LeaderContacts::default(),
            leader_loss: LeaderLoss::default(),
            other_city: OtherCity::default(),
            began: Instant::now(),
            disk: Mutex::default(),
            certificate_ends_ms: ends,
        }
    }

    /// Returns the last known state of the disk.
    pub(crate) fn disk(&self) -> Option<DiskStatus> {
        *self.disk.lock()
    }

    /// Returns the state of the certificate at this time.
    pub(crate) fn certificate(&self, now_ms: i64) -> Option<CertificateStatus> {
        let ends_at_ms = self.certificate_ends_ms?;
        Some(CertificateStatus { ends_at_ms, left_ms: ends_at_ms - now_ms })
    }
}

/// Problems of this node that were already logged and still exist.
#[derive(Debug, Default)]
struct ReportedProblems {
    /// Whether the free disk space is unknown.
    disk_unseen: bool,
    /// Number of warning thresholds before the certificate's expiry that were passed and logged.
    nearness: usize,
    /// Whether it was logged that this node should not lead, but could not transfer its leadership.
    still_leads: bool,
    /// Number of consecutive checks that found this node cut off from the leader or the majority.
    cut_off: u32,
}

/// Checks the condition of this node until it stops. A full disk stops a node that writes its log
/// or state, so new proposals are rejected earlier. Leadership is transferred to a node with disk
/// space and a correct clock, if there is one.
pub(crate) async fn watch(node: Arc<Node>) {
    let mut ticks = interval(LOOK);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let (mut told, mut handed_over) = (ReportedProblems::default(), None::<Instant>);
    let last_resort = LAST_RESORT.max(node.settings.timings.lease() * 2);
    loop {
        node.next_look(&mut ticks).await;
        node.look_at_disk(&mut told);
        node.look_at_certificate(&mut told);
        node.look_at_leader(&mut told);
        let declines = node.declines();
        let waits = declines && node.silence() < last_resort && node.somebody_else_can_lead();
        node.raft.runtime_config().elect(!waits);
        let lately = handed_over.is_some_and(|at| at.elapsed() < BETWEEN_HANDOVERS);
        if !declines || lately || !node.leadership.borrow().leads {
            continue;
        }
        let Some(to) = node.best_successor().filter(|_| node.somebody_else_can_lead()) else {
            continue;
        };
        handed_over = Some(Instant::now());
        let done = node.transfer_leader(Some(to)).await;
        if let Err(error) = &done
            && !told.still_leads
        {
            tracing::warn!(%error,
                "this node should not be the leader, but could not transfer leadership");
        }
        told.still_leads = done.is_err();
    }
}

impl Node {
    /// Whether this node should not lead, because its disk is full or its clock is wrong.
    pub(crate) fn declines(&self) -> bool {
        self.condition.disk().is_some_and(|disk| disk.is_full()) || self.clock.status().is_off
    }

    fn look_at_disk(&self, told: &mut ReportedProblems) {
        let limits = self.settings.limits;
        let dir = self.writer.data_dir();
        let now = match disk::look_at(dir, limits.free_disk_percent, limits.free_disk_bytes) {
            Ok(now) => now,
            Err(error) => {
                if !std::mem::replace(&mut told.disk_unseen, true) {
                    tracing::warn!(%error, dir = %dir.display(),
                        "the free disk space cannot be read");
                }
                return;
            }
        };
        told.disk_unseen = false;
        let before = self.condition.disk.lock().replace(now);
        if before.is_some_and(|before| before.is_full()) == now.is_full() {
            return;
        }
        self.gate.set_disk_full(now.is_full());
        match now.problem() {
            Some(why) => tracing::error!(dir = %dir.display(), "{why}"),
            None => {
                tracing::info!("the disk has enough free space again: this node accepts writes")
            }
        }
    }

    fn look_at_leader(&self, told: &mut ReportedProblems) {
        if let Some(why) = self.status().cut_off() {
            told.cut_off = told.cut_off.saturating_add(1);
            if told.cut_off == LOOKS {
                tracing::warn!("{why}: this node cannot process changes");
            }
        } else if std::mem::take(&mut told.cut_off) >= LOOKS {
            tracing::info!("this node can process changes again");
        }
    }

    fn look_at_certificate(&self, told: &mut ReportedProblems) {
        let certificate = self.condition.certificate(self.settings.wall_clock.now_ms());
        let Some(certificate) = certificate else { return };
        let before = std::mem::replace(&mut told.nearness, certificate.nearness());
        if let Some(why) = certificate.problem()
            && certificate.nearness() > before
        {
            tracing::warn!("{why}");
        }
    }
}
