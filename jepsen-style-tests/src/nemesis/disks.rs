//! Faults of disks and clocks: power loss, full disk, errors, corruption, wrong time.

use super::fault::{Clock, Damage, Disk, Store};
use super::processes::object;
use super::strobe::Strobe;
use super::world::{FaultEffect, FaultStart, FaultState, Testbed};
use crate::cluster::until;
use crate::disk::corrupt::{self, DamagedRange};
use crate::disk::volume::NO_ROOM;
use crate::preload::{DiskCounts, DiskMode};
use anyhow::{Context, Result};
use rustix::process::Signal;
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

/// Time within which an injected torn write must kill a node. A node always writes something in
/// this time.
const TEARS_WITHIN: Duration = Duration::from_secs(20);
/// Longest time that a disk fault is kept active while waiting for a call of the node to hit it.
const MEETS_WITHIN: Duration = Duration::from_secs(20);
/// Time within which a node with a failed disk stops.
const STOPS_WITHIN: Duration = Duration::from_secs(3);
/// Time within which a node with damaged files stops. A node that runs longer has not noticed the
/// damage yet.
const REFUSES_WITHIN: Duration = Duration::from_secs(10);
/// Text of the system's error for a full disk.
const NO_SPACE: &str = "No space left on device";

impl Testbed {
    /// Freezes the processes, cuts the power of their disks, and kills them. Disks are cut one
    /// after the other, and a running node would sync meanwhile what the first one has lost.
    pub(super) async fn begin_power_loss(&mut self, nodes: &[u64]) -> Result<FaultStart> {
        self.end_strobes_of(nodes);
        for id in nodes {
            if self.cluster.runs(*id) {
                self.cluster.process(*id)?.signal(Signal::STOP)?;
            }
        }
        for id in nodes {
            let volume = self.cluster.volume(*id);
            volume.with_context(|| format!("node {id} has no volume"))?.cut_power().await?;
        }
        self.kill(nodes).await?;
        Ok((Map::new(), FaultState::Nothing))
    }

    /// Restores the power. Returns as evidence how much unsynced data was lost.
    pub(super) async fn end_power_loss(&mut self, nodes: &[u64]) -> Result<FaultEffect> {
        let (mut each, mut gone, mut bytes, mut files) = (Map::new(), 0, 0, 0);
        for id in nodes {
            let volume = self.cluster.volume(*id);
            let volume = volume.with_context(|| format!("node {id} has no volume"))?;
            let lost = volume.restore_power().await?;
            gone += u64::from(lost.canary);
            bytes += lost.bytes;
            files += lost.files;
            each.insert(id.to_string(), json!(lost));
        }
        self.restart(nodes)?;
        // If one disk lost nothing, there was no power loss.
        let all = gone == nodes.len() as u64;
        let seen = json!({"lost_bytes": bytes, "lost_files": files, "canary": all, "disks": each});
        Ok((if all { gone } else { 0 }, seen))
    }

    pub(super) async fn begin_disk(&mut self, nodes: &[u64], disk: Disk) -> Result<FaultStart> {
        let (mut before, mut filled) = (BTreeMap::new(), 0);
        for id in nodes {
            let counts = match self.cluster.control(*id) {
                Ok(control) => control.disk_counts()?,
                Err(_) => DiskCounts::default(),
            };
            before.insert(*id, counts);
            if disk == Disk::Full
                && let Some(volume) = self.cluster.volume(*id)
            {
                filled += volume.fill().await?;
                continue;
            }
            let control = self.cluster.control(*id)?;
            match disk {
                Disk::Full => control.set_disk(DiskMode::Full)?,
                Disk::Broken => control.set_disk(DiskMode::Broken)?,
                Disk::Torn => control.set_disk(DiskMode::Torn)?,
                Disk::Slow { delay_ms } => control.set_sync_delay(delay_ms)?,
            }
        }
        let details = match disk {
            Disk::Full => json!({"filled_bytes": filled}),
            Disk::Slow { delay_ms } => json!({"delay_ms": delay_ms}),
            Disk::Broken | Disk::Torn => json!({}),
        };
        Ok((object(details), FaultState::Disks(before)))
    }

    /// Ends a disk fault and returns proof of its effect: the number of failed or slow calls that
    /// the preloaded library counted, or that a filled volume is still full or has stopped its
    /// node. Nodes that stopped because of the fault are recorded and restarted.
    pub(super) async fn end_disk(
        &mut self,
        before: &BTreeMap<u64, DiskCounts>,
        disk: Disk,
    ) -> Result<FaultEffect> {
        let (mut count, mut each) = (0, Map::new());
        for (id, before) in before {
            let was_met = matches!(disk, Disk::Broken | Disk::Slow { .. })
                && self.meets_disk_fault(*id, before).await?;
            // The disk is still broken here. A node that got an error is stopping, and a node that
            // wrote nothing did not notice.
            let mut ended = match disk {
                Disk::Torn => Some(self.wait_ended(*id, TEARS_WITHIN).await?),
                Disk::Full | Disk::Broken => self.wait_ended(*id, STOPS_WITHIN).await.ok(),
                Disk::Slow { .. } => None,
            };
            if was_met && disk == Disk::Broken && ended.is_none() {
                // A late stop is not recorded, but the node must be restarted after it.
                let _ = self.wait_ended(*id, MEETS_WITHIN).await;
            }
            let room = match (disk, self.cluster.volume(*id)) {
                (Disk::Full, Some(volume)) => {
                    let left = volume.free()?;
                    volume.empty()?;
                    Some(left)
                }
                (Disk::Full | Disk::Broken | Disk::Torn | Disk::Slow { .. }, _) => None,
            };
            let mut seen = object(json!({"bytes_left": room}));
            if let Ok(control) = self.cluster.control(*id) {
                control.set_disk(DiskMode::Sound)?;
                control.set_sync_delay(0)?;
                let calls = control.disk_counts()?.since(before);
                count += match disk {
                    Disk::Full => calls.enospc,
                    Disk::Broken => calls.eio,
                    Disk::Torn => calls.torn_bytes,
                    Disk::Slow { .. } => calls.slowed,
                };
                seen.insert("calls".to_owned(), json!(calls));
            }
            // A write may have failed at the last moment. The node then needs time to stop.
            if disk == Disk::Full
                && ended.is_none()
                && self.cluster.process(*id)?.last_words().contains(NO_SPACE)
            {
                ended = self.wait_ended(*id, STOPS_WITHIN).await.ok();
            }
            // A node that stops gives back the space that it had reserved.
            let was_stopped =
                ended.is_some() && self.cluster.process(*id)?.last_words().contains(NO_SPACE);
            count += i64::from(room.is_some_and(|left| left < NO_ROOM || was_stopped));
            seen.insert("ended".to_owned(), json!(ended));
            each.insert(id.to_string(), Value::Object(seen));
        }
        self.restart(&before.keys().copied().collect::<Vec<_>>())?;
        Ok((count.unsigned_abs(), json!({"disks": each})))
    }

    /// Waits until a call of this node has failed or was delayed. Returns whether that happened.
    async fn meets_disk_fault(&self, id: u64, before: &DiskCounts) -> Result<bool> {
        let control = self.cluster.control(id)?;
        let met = until(MEETS_WITHIN, "a call that meets the fault", async || {
            let calls = control.disk_counts().ok()?.since(before);
            (calls.eio > 0 || calls.slowed > 0).then_some(())
        });
        Ok(met.await.is_ok())
    }

    /// Stops each node, damages its files and restarts it. The result is evaluated when the fault
    /// ends.
    pub(super) async fn begin_corrupt(
        &mut self,
        nodes: &[u64],
        store: Store,
        damage: Damage,
    ) -> Result<FaultStart> {
        let mut wounds = BTreeMap::new();
        for id in nodes {
            if matches!(store, Store::Snapshot | Store::Table) {
                // A new cluster has no snapshots and tables yet.
                self.cluster.snapshot(*id).await?;
            }
            let data = self.cluster.data_dir(*id)?;
            if store == Store::Table {
                corrupt::until_tables_rest(&data).await?;
            }
            self.kill(&[*id]).await?;
            wounds.insert(*id, corrupt::wound(&data, store, damage, &mut self.random)?);
            self.cluster.restart(*id)?;
        }
        let told: BTreeMap<_, _> =
            wounds.iter().map(|(id, wound)| (id.to_string(), wound)).collect();
        let (store, damage) = (format!("{store:?}"), format!("{damage:?}"));
        let details = json!({"wounds": told, "store": store, "damage": damage});
        Ok((object(details), FaultState::Wounds(wounds)))
    }

    /// Records whether a damaged node refused to work and replaces it by a node with a new id in
    /// any case. A node that lost acknowledged data must not return with its old id. A damaged
    /// snapshot is first offered to another node.
    pub(super) async fn end_corrupt(
        &mut self,
        wounds: &BTreeMap<u64, DamagedRange>,
        store: Store,
    ) -> Result<FaultEffect> {
        let (mut each, mut nodes) = (Map::new(), Vec::new());
        let is_spare = store == Store::Snapshot;
        for (id, wound) in wounds {
            let offered = if is_spare { self.offer_snapshot(*id).await? } else { Value::Null };
            let patience = if is_spare { Duration::ZERO } else { REFUSES_WITHIN };
            let ended = self.wait_ended(*id, patience).await.ok();
            let sight = self.cluster.sight(*id).await;
            let words = self.cluster.process(*id)?.last_words();
            let seen = json!({
                "wound": wound,
                "refused": ended.is_some(),
                "ended": ended,
                "role": sight.map(|sight| sight.role),
                "last_words": words.lines().last(),
                "offered": offered,
            });
            each.insert(id.to_string(), seen);
            nodes.push(*id);
        }
        for id in &nodes {
            self.kill(&[*id]).await?;
            self.cluster.wipe(*id)?;
            self.cluster.remove(*id).await?;
            self.voters.remove(id);
        }
        // The node that received the snapshot already replaces the damaged one.
        let vacant: &[u64] = if is_spare { &[] } else { &nodes };
        let (_, mut seen) = self.replace(vacant).await?;
        seen["nodes"] = Value::Object(each);
        Ok((wounds.values().map(|wound| wound.bytes).sum(), seen))
    }

    /// Waits until a node ends by itself and returns its exit status.
    async fn wait_ended(&mut self, id: u64, within: Duration) -> Result<String> {
        if !self.cluster.runs(id) {
            return Ok("before".to_owned());
        }
        let process = self.cluster.process(id)?;
        let what = format!("node {id} to end by itself");
        let ended = until(within, &what, async || process.try_ended().ok().flatten());
        Ok(ended.await?.status.to_string())
    }

    pub(super) fn begin_clock(&mut self, nodes: &[u64], clock: Clock) -> Result<FaultStart> {
        let (mut before, mut strobes) = (BTreeMap::new(), Vec::new());
        for id in nodes {
            let control = self.cluster.control(*id)?;
            before.insert(*id, control.wrong_answers()?);
            match clock {
                Clock::Step { by_s } => control.set_clock(by_s)?,
                Clock::Drift { thousandths } => control.set_speed(thousandths)?,
                Clock::Strobe { by_s, every_ms } => {
                    let control = Arc::clone(&control);
                    let turn = move |there| control.set_clock(if there { by_s } else { 0 });
                    strobes.push(Strobe::begin(Duration::from_millis(every_ms), turn)?);
                }
            }
        }
        let details = match clock {
            Clock::Step { by_s } => json!({"step_s": by_s}),
            Clock::Drift { thousandths } => json!({"speed_thousandths": thousandths}),
            Clock::Strobe { by_s, every_ms } => json!({"strobe_s": by_s, "every_ms": every_ms}),
        };
        Ok((object(details), FaultState::Clocks(before, strobes)))
    }

    /// Corrects the clock. Evidence: how often a node read a wrong time.
    pub(super) async fn end_clock(
        &mut self,
        before: &BTreeMap<u64, i64>,
        strobes: Vec<Strobe>,
    ) -> Result<FaultEffect> {
        for (id, before) in before {
            let control = self.cluster.control(*id)?;
            let met = until(MEETS_WITHIN, "a read of the wrong time", async || {
                control.wrong_answers().ok().filter(|answers| answers > before)
            });
            let _ = met.await; // the evidence is empty then
        }
        let jumps: u64 = strobes.iter().map(Strobe::turns).sum();
        drop(strobes);
        let (mut sum, mut wrong) = (0, Map::new());
        for (id, before) in before {
            let control = self.cluster.control(*id)?;
            control.right_clock()?;
            let answers = control.wrong_answers()? - before;
            sum += answers;
            wrong.insert(id.to_string(), json!(answers));
        }
        Ok((sum.unsigned_abs(), json!({"wrong_answers": wrong, "jumps": jumps})))
    }
}
