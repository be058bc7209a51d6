//! Builds `fdnode` with profile-guided and link-time optimization.
//!
//! The node is compiled twice. The first build counts which code runs while the load generator uses
//! it. The second one is optimized for these counts. The other programs are those of the release
//! build.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, bail};

use crate::build::Profile;
use crate::metadata::Metadata;
use crate::prepare::BuildSetup;
use crate::run;

/// Name of the cargo profile in the root `Cargo.toml`.
const CARGO_PROFILE: &str = "optimized";
const NODE: &str = "fdnode";
/// Programs that the load generator needs beside the node, and the generator itself.
const OTHERS: [&str; 4] = ["fdsandbox", "fddirectory", "fdctl", "fdload"];
/// Arguments of the runs of `fdload` that decide which code counts as hot. Code that none of them
/// reaches is optimized for size.
const TRAINING: [&str; 7] = [
    "bench orders --cash --connections 64 --seconds 10 --skip-verify",
    "bench orders --connections 16 --seconds 3",
    "bench orders --cash --open 300 --seconds 8 --skip-verify",
    "bench search --alone --restaurants 2000 --times 1 --seconds 1 --orders 100",
    "bench pings --connections 500 --customers 20 --seconds 2 --rounds 1",
    "bench evening --from 20 --upto 20 --seconds 15",
    "demo --plain --minutes 1",
];

/// Puts the optimized node and the other programs into the folder of [`Profile::Optimized`]. The
/// release programs must be built. The training is repeated only after a change of the node.
pub(crate) fn programs(prepared: &BuildSetup) -> Result<()> {
    let compiler = Compiler::find()?;
    let target = Metadata::members_only()?.target_directory()?;
    let (release, training) = (target.join(Profile::Release.folder()), target.join("training"));
    let built = target.join(&compiler.host).join(CARGO_PROFILE).join(NODE);
    let (counts, merged) = (training.join("counts"), training.join("fdnode.profdata"));

    compiler.build_node(prepared, "profile-generate", &counts)?;
    if !merged.is_file() || !have_equal_content(&built, &training.join(NODE)) {
        if training.exists() {
            fs::remove_dir_all(&training).with_context(|| training.display().to_string())?;
        }
        collect(&built, &release, &training)?;
        for args in TRAINING {
            run::check(Command::new(training.join("fdload")).args(args.split(' ')))?;
        }
        run::check(
            Command::new(&compiler.profdata).args(["merge", "-o"]).args([&merged, &counts]),
        )?;
    }
    compiler.build_node(prepared, "profile-use", &merged)?;
    collect(&built, &release, &target.join(Profile::Optimized.folder()))
}

/// The installed Rust compiler.
struct Compiler {
    /// Name of this machine's platform, such as `x86_64-unknown-linux-gnu`.
    host: String,
    /// Path of the program that merges counts, in the compiler's version of LLVM.
    profdata: PathBuf,
}

impl Compiler {
    /// Finds the compiler, and installs its LLVM tools with rustup if they are missing.
    fn find() -> Result<Self> {
        let host = run::output("rustc", &["--print", "host-tuple"])?.trim().to_owned();
        let sysroot = PathBuf::from(run::output("rustc", &["--print", "sysroot"])?.trim());
        let profdata = sysroot.join("lib/rustlib").join(&host).join("bin/llvm-profdata");
        if !profdata.is_file() && run::works("rustup", &["--version"]) {
            run::check(Command::new("rustup").args(["component", "add", "llvm-tools"]))?;
        }
        if !profdata.is_file() {
            bail!("{} is missing: `rustup component add llvm-tools`", profdata.display());
        }
        Ok(Self { host, profdata })
    }

    /// Builds the node with a code generation option whose value is a path.
    fn build_node(&self, prepared: &BuildSetup, option: &str, path: &Path) -> Result<()> {
        let node = ["rustc", "--package", "node", "--bin", NODE, "--profile", CARGO_PROFILE];
        let mut cargo = prepared.cargo(&node);
        // With a named target, build scripts and macros do not get the flags.
        cargo.args(["--target", &self.host]);
        // rustc omits this in a counting build, but the prepared RocksDB needs it (recipe.rs).
        cargo.args(["--", "-Clink-arg=-Wl,--gc-sections"]);
        let of_the_user = std::env::var("RUSTFLAGS").unwrap_or_default();
        run::check(cargo.env("CARGO_ENCODED_RUSTFLAGS", encoded_flags(&of_the_user, option, path)))
    }
}

/// Joins the user's compiler flags and one more in the form of `CARGO_ENCODED_RUSTFLAGS`, in which
/// a path may contain spaces.
fn encoded_flags(of_the_user: &str, option: &str, path: &Path) -> String {
    let own = format!("-C{option}={}", path.display());
    of_the_user.split_whitespace().chain([own.as_str()]).collect::<Vec<_>>().join("\x1f")
}

fn have_equal_content(first: &Path, second: &Path) -> bool {
    matches!((fs::read(first), fs::read(second)), (Ok(first), Ok(second)) if first == second)
}

/// Copies a node and the other programs into one folder, where the load generator finds them.
fn collect(node: &Path, others: &Path, folder: &Path) -> Result<()> {
    fs::create_dir_all(folder).with_context(|| folder.display().to_string())?;
    let others = OTHERS.map(|name| (others.join(name), name));
    for (from, name) in others.into_iter().chain([(node.to_owned(), NODE)]) {
        let to = folder.join(name);
        let doing = || format!("copying {} to {}", from.display(), to.display());
        fs::copy(&from, &to).with_context(doing)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn compiler_flags_keep_those_of_the_user_and_a_path_with_spaces() {
        let flags = |of_the_user| encoded_flags(of_the_user, "profile-use", Path::new("/a b/c"));
        assert_eq!(flags(""), "-Cprofile-use=/a b/c");
        assert_eq!(flags(" -C  debuginfo=1"), "-C\x1fdebuginfo=1\x1f-Cprofile-use=/a b/c");
    }
}
