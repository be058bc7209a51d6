//! A node on a small machine.

use super::process::ServedNode;
use crate::city::until;
use std::fs::{read_dir, read_to_string};
use std::path::Path;
use std::time::Duration;

/// Reads a number from the status of a process or thread. `None` if it has ended.
fn figure(folder: &Path, name: &str) -> Option<u64> {
    let status = read_to_string(folder.join("status")).ok()?;
    status.lines().find_map(|it| it.strip_prefix(name))?.split_whitespace().next()?.parse().ok()
}

#[tokio::test]
async fn idle_node_with_a_budget_has_small_buffers_and_sleeps() {
    let (mut node, _) = ServedNode::found(&["--memory", "512M"]).await;
    let config = cluster_config::Config::load(&node.dir.join("node1.toml")).unwrap();
    let options = read_to_string(config.node.data_dir.join("raft-log/LOG")).unwrap();
    let fifth = format!("write_buffer_size: {}\n", (32 << 20) / 5);
    assert!(options.contains(&fifth), "RocksDB has no {fifth}");

    let process = Path::new("/proc").join(node.pid().to_string());
    let wake_ups = || -> Vec<u64> {
        let threads = read_dir(process.join("task")).unwrap().flatten();
        threads.filter_map(|it| figure(&it.path(), "voluntary_ctxt_switches:")).collect()
    };
    until("the node has under 80 MB, and wakes under 20 times a second", async || {
        let before = wake_ups();
        // tidy: allow(sleep) the test counts what happens while nothing is asked
        tokio::time::sleep(Duration::from_secs(1)).await;
        let (after, kib) = (wake_ups(), figure(&process, "RssAnon:").unwrap());
        let woken = after.iter().sum::<u64>().checked_sub(before.iter().sum())?;
        eprintln!("{woken} wake-ups, {kib} KiB");
        (after.len() == before.len() && woken < 20 && kib < 78_000).then_some(())
    })
    .await;
    node.log_in().await;
    node.stop().await;
}
