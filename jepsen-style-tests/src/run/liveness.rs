//! Checks the recovery after the faults. Within 30 seconds there must be one leader, successful
//! writes at every node and equal replicas. Polls until all of this holds.

use super::{Run, settle};
use crate::check::Invariant;
use crate::cluster::until;
use crate::final_state::quiet_sights;
use crate::history::{HistoryLine, LineKind, Process};
use crate::http::{HttpOutcome, Request};
use anyhow::{Context, Result};
use serde_json::json;
use std::collections::BTreeSet;
use std::time::Duration;

/// Time limit for each part of the recovery.
const WITHIN: Duration = Duration::from_secs(30);

/// Time limit for waiting until a delivery offer to a courier expires. An offer lasts for 15
/// seconds.
const RUNS_OUT_WITHIN: Duration = Duration::from_secs(20);

impl Run {
    /// Waits until all nodes follow one leader and a write succeeded at each node, while the
    /// workload continues.
    ///
    /// # Errors
    /// If this takes too long.
    pub(super) async fn find_itself(&self) -> Result<()> {
        let mut written = BTreeSet::new();
        let written_through_all = until(WITHIN, "a write through every node", async || {
            for (node, url) in self.scene.urls() {
                if !written.contains(&node) && self.probe(node, &url).await {
                    written.insert(node);
                }
            }
            (written.len() == self.scene.urls().len()).then_some(())
        });
        let through = written_through_all.await;
        through.with_context(|| format!("only through {written:?}"))?;
        until(WITHIN, "one leader", async || {
            let sights = self.world.cluster.sights().await;
            let leaders: BTreeSet<_> = sights.values().map(|sight| sight.leader_id).collect();
            let all = sights.len() == self.world.cluster.ids().len();
            (all && leaders.len() == 1 && !leaders.contains(&None)).then_some(())
        })
        .await
    }

    /// Whether a write succeeds at this node. Creates a coupon, since this affects no other
    /// operation.
    async fn probe(&self, node: u64, url: &str) -> bool {
        let process = self.scene.process();
        let body = json!({"code": format!("P{process}"), "gives": "free_delivery"});
        let operator = &self.scene.shop.operator;
        let key = format!("probe-{process}");
        let request = Request::post("/v1/admin/coupons", operator, &key, body);
        let asked = HistoryLine {
            value: json!(node),
            node: Some(node),
            idem: Some(key.clone()),
            ..HistoryLine::new(Process::Customer(process), LineKind::Invoke, "probe")
        };
        let heard = self.scene.ask(url, asked, &request, |_| Some(json!(node))).await;
        matches!(heard, HttpOutcome::Done { .. })
    }

    /// Waits until all payments are settled and all replicas are equal. The workload has stopped by
    /// then.
    ///
    /// # Errors
    /// If this takes too long.
    pub(super) async fn come_to_rest(&self) -> Result<()> {
        if self.plan.workload.pays() {
            let operator = &self.scene.shop.operator;
            settle::settle(&self.scene.asker, &self.scene.urls(), operator).await?;
        }
        if self.plan.workload.promises().contains(&Invariant::I13) {
            self.see_an_offer_run_out().await;
        }
        quiet_sights(&self.world.cluster).await.map(drop)
    }

    /// Waits until a courier offer expires, since a short run may end before any does. Couriers
    /// have stopped answering, so the next offer will expire. Does not fail: the checks decide
    /// whether an expiry was seen.
    async fn see_an_offer_run_out(&self) {
        let operator = &self.scene.shop.operator;
        let request = Request::get("/v1/events?after=0.0&limit=1&types=offer.expired", operator);
        let ran_out = until(RUNS_OUT_WITHIN, "an offer to run out", async || {
            for (_, url) in self.scene.urls() {
                if let HttpOutcome::Done { body, .. } = self.scene.asker.send(&url, &request).await
                    && body["events"].as_array().is_some_and(|events| !events.is_empty())
                {
                    return Some(());
                }
            }
            None
        });
        if ran_out.await.is_err() {
            return;
        }
        // The feed is read up to the newest acknowledged entry, so a write after the expiry is
        // needed.
        for (node, url) in self.scene.urls() {
            if self.probe(node, &url).await {
                return;
            }
        }
    }
}
