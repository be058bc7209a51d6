//! Protects the files and memory of the node's process from other users of the machine.

use rustix::fs::Mode;
use rustix::process::{Resource, Rlimit, setrlimit, umask};
use std::io;

/// Size limit for core dumps: one byte. No core dump fits into it. Unlike a limit of zero, it also
/// prevents Linux from passing the dump to another program.
const NO_DUMP: Rlimit = Rlimit { current: Some(1), maximum: Some(1) };

/// Makes new files readable by their owner only and disables core dumps, which would contain keys
/// and names. The program must call this before it starts a node.
///
/// # Errors
/// If core dumps cannot be disabled.
pub fn keep_private() -> io::Result<()> {
    umask(Mode::RWXG | Mode::RWXO);
    Ok(setrlimit(Resource::Core, NO_DUMP)?)
}

#[cfg(test)]
mod tests {
    use super::*;
    use rustix::process::getrlimit;
    use std::os::unix::fs::PermissionsExt;

    #[test]
    fn new_files_are_private_and_core_dumps_are_disabled() {
        let most = getrlimit(Resource::Core).maximum;
        // If the system allows no core dumps at all, the limit cannot be raised to one byte.
        assert!(keep_private().is_ok() || most == Some(0));
        let left = getrlimit(Resource::Core).maximum;
        assert!(left.is_some_and(|bytes| bytes <= 1), "{left:?}");
        let dir = tempfile::tempdir().unwrap();
        let file = dir.path().join("file");
        std::fs::write(&file, "a name").unwrap();
        assert_eq!(file.metadata().unwrap().permissions().mode() & 0o777, 0o600);
    }
}
