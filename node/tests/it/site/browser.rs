//! Runs the stories of `web/tests` in a browser.

use std::path::{Path, PathBuf};
use std::time::Duration;
use tokio::process::Command;

/// Maximum time for the stories of one test, on a busy machine.
const STORIES_WITHIN: Duration = Duration::from_secs(420);
/// HTML that is added to names in the browser tests. Pages must show it as text, not render it.
pub(crate) const MARKUP: &str = "<q>&amp;</q>";

/// Returns the folder `web`. Skips the test and returns `None` if a tool is missing.
pub(crate) async fn web_folder() -> Option<PathBuf> {
    let web = Path::new(env!("CARGO_MANIFEST_DIR")).join("../web");
    let browser = Command::new("chromium").arg("--version").output().await;
    let missing = if browser.is_err() && std::env::var_os("CHROMIUM").is_none() {
        "chromium"
    } else if !web.join("node_modules").is_dir() {
        "packages in web/node_modules"
    } else {
        return Some(web);
    };
    test_needs::skip(format!("no {missing}: run `cargo xtask peers`"));
    None
}

/// Runs a command with stories, and fails with its output unless all pass.
pub(crate) async fn run_stories(mut command: Command) {
    let run = command.kill_on_drop(true).output();
    let run = tokio::time::timeout(STORIES_WITHIN, run).await.expect("in time").unwrap();
    let said = String::from_utf8_lossy(&[run.stdout, run.stderr].concat()).into_owned();
    assert!(run.status.success(), "{said}");
    eprintln!("{said}");
}
