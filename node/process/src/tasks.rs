//! Starts the background tasks of a node.

use futures_util::FutureExt;
use tokio_util::task::TaskTracker;

/// Starts a task. Its future is boxed, because tokio compiles its task code again for each type of
/// future.
pub fn spawn(tasks: &TaskTracker, task: impl Future<Output = ()> + Send + 'static) {
    tasks.spawn(task.boxed());
}

/// Starts a task if there is one.
pub fn spawn_if_some(tasks: &TaskTracker, task: Option<impl Future<Output = ()> + Send + 'static>) {
    if let Some(task) = task {
        spawn(tasks, task);
    }
}
