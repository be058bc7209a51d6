//! The state in use. `CURRENT_STATE` contains the name of its directory. A snapshot from the leader
//! can replace it while readers are running.

use crate::column::Column;
use crate::committed::CommittedState;
use crate::engine::{Cipher, Disk, RowChanges};
use crate::error::Error;
use crate::recent_events::RecentEvents;
use crate::state::State;
use arc_swap::ArcSwap;
use domain::mutant::{Mutant, is_planted};
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::atomic::AtomicUsize;
use std::sync::{Arc, OnceLock};

const POINTER: &str = "CURRENT_STATE";
const POINTER_BEING_WRITTEN: &str = "CURRENT_STATE.tmp";
const STATE_PREFIX: &str = "state-";

/// The state that is in use, and the directory for states that replace it.
pub(crate) struct LiveState {
    committed: ArcSwap<CommittedState>,
    root: PathBuf,
    disk: Disk,
    cipher: Arc<Cipher>,
    cached_records: usize,
    damage: OnceLock<String>,
    /// Number of requested compactions that are running.
    pub(crate) compactions: AtomicUsize,
}

impl std::fmt::Debug for LiveState {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "state in {}", self.root.display())
    }
}

impl LiveState {
    /// Opens the state that `CURRENT_STATE` names, or creates an empty one. Removes all others.
    pub(crate) fn open(
        root: &Path,
        disk: Disk,
        cipher: Arc<Cipher>,
        cached_records: usize,
    ) -> Result<Self, Error> {
        const DOING: &str = "find the live state";
        let name = match fs::read_to_string(root.join(POINTER)) {
            Ok(name) => name.trim_end().to_owned(),
            Err(e) if e.kind() == io::ErrorKind::NotFound => {
                let first = name_of(next_number(root).map_err(Error::io(DOING))?);
                State::open(&root.join(&first), true, &disk, &cipher, cached_records)?.flush()?;
                point_to(root, &first).map_err(Error::io(DOING))?;
                first
            }
            Err(e) => return Err(Error::io(DOING)(e)),
        };
        let dir = root.join(&name);
        if number_of(&name).is_none() || !dir.is_dir() {
            let detail = format!("it names {name:?}, which is not there");
            return Err(Error::Corrupt { what: POINTER, detail });
        }
        // Opened before the others are removed, so that nothing is deleted if a newer release has
        // written the data.
        let state = State::open(&dir, false, &disk, &cipher, cached_records)?;
        remove_others(root, &name).map_err(Error::io("remove old states"))?;
        let committed = ArcSwap::from_pointee(CommittedState::capture(Arc::new(state), None));
        Ok(Self {
            committed,
            root: root.to_owned(),
            disk,
            cipher,
            cached_records,
            damage: OnceLock::new(),
            compactions: AtomicUsize::new(0),
        })
    }

    /// Returns the state that is in use. Load it once for each request, since it can be replaced.
    pub(crate) fn state(&self) -> Arc<State> {
        self.committed.load().state().clone()
    }

    /// Returns the state after the last finished commit.
    pub(crate) fn committed(&self) -> Arc<CommittedState> {
        self.committed.load_full()
    }

    /// Shows the current rows of `state` to all later readers. Only the writer may call this.
    pub(crate) fn publish(&self, state: Arc<State>, recent: Option<RecentEvents>) {
        self.committed.store(Arc::new(CommittedState::capture(state, recent)));
    }

    /// Returns the first damage that a read has found in this state or in one that it has replaced,
    /// since both are on the same disk.
    pub(crate) fn damage(&self) -> Option<&str> {
        self.keep_damage();
        self.damage.get().map(String::as_str)
    }

    fn keep_damage(&self) {
        if let Some(found) = self.state().engine().damage() {
            self.damage.get_or_init(|| found.to_owned());
        }
    }

    pub(crate) fn root(&self) -> &Path {
        &self.root
    }

    /// Replaces the state with a copy of the one in `snapshot`, which is not changed. The change is
    /// durable on return, so the log up to it may be purged.
    pub(crate) fn install(&self, snapshot: &Path) -> Result<(), Error> {
        const DOING: &str = "install a snapshot";
        let name = name_of(next_number(&self.root).map_err(Error::io(DOING))?);
        let dir = self.root.join(&name);
        let state = match self.open_copy(snapshot, &dir) {
            Ok(state) => state,
            Err(error) => {
                if let Err(left) = fs::remove_dir_all(&dir) {
                    tracing::warn!(
                        %left, dir = %dir.display(),
                        "an incomplete copy of the data could not be deleted: delete it yourself"
                    );
                }
                return Err(error);
            }
        };
        point_to(&self.root, &name).map_err(Error::io(DOING))?;
        self.keep_damage();
        self.state().supersede();
        self.publish(Arc::new(state), None);
        Ok(())
    }

    fn open_copy(&self, snapshot: &Path, dir: &Path) -> Result<State, Error> {
        const DOING: &str = "copy a snapshot";
        self.disk.copy_checkpoint(snapshot, dir).map_err(Error::io(DOING))?;
        let state = State::open(dir, false, &self.disk, &self.cipher, self.cached_records)?;
        if is_planted(Mutant::ForgetfulSnapshot) {
            let mut changes = RowChanges::default();
            changes.delete_range(Column::Orders, [u8::MIN], [u8::MAX]);
            state.write(&changes)?;
        }
        // Opening the database has written a new MANIFEST and CURRENT. They must remain after a
        // power failure too.
        sync_dir(dir).map_err(Error::io(DOING))?;
        Ok(state)
    }
}

/// Atomically replaces the file `CURRENT_STATE`, which names the directory in use: write, fsync,
/// rename, fsync.
fn point_to(root: &Path, name: &str) -> io::Result<()> {
    let temporary = root.join(POINTER_BEING_WRITTEN);
    let mut file = File::create(&temporary)?;
    writeln!(file, "{name}")?;
    file.sync_all()?;
    fs::rename(&temporary, root.join(POINTER))?;
    sync_dir(root)
}

pub(crate) fn sync_dir(dir: &Path) -> io::Result<()> {
    File::open(dir)?.sync_all()
}

fn name_of(number: u64) -> String {
    format!("{STATE_PREFIX}{number:06}")
}

fn number_of(name: &str) -> Option<u64> {
    name.strip_prefix(STATE_PREFIX)?.parse().ok()
}

fn state_dirs(root: &Path) -> io::Result<Vec<(u64, PathBuf)>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(root)? {
        let entry = entry?;
        if let Some(number) = entry.file_name().to_str().and_then(number_of) {
            found.push((number, entry.path()));
        }
    }
    Ok(found)
}

/// Returns a directory number above all existing ones, so that a directory that a reader still uses
/// is never written.
fn next_number(root: &Path) -> io::Result<u64> {
    let highest = state_dirs(root)?.into_iter().map(|(number, _)| number).max();
    Ok(highest.map_or(1, |number| number + 1))
}

fn remove_others(root: &Path, live: &str) -> io::Result<()> {
    for (number, dir) in state_dirs(root)? {
        if Some(number) != number_of(live) {
            fs::remove_dir_all(dir)?;
        }
    }
    Ok(())
}
