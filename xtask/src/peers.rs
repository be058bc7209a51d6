//! External programs that tests and benchmarks use: a fake of Stripe, the reference for webhook
//! signatures, an API fuzzer, a mail server, a message broker, a packet filter, a file system tool,
//! a browser, two search engines, etcd and Redis. They are not part of fd, and all other tests run
//! without them.
//!
//! Each Python program has its own environment in `peers` in the user's cache, with pinned
//! versions. Tests look for it there (`peers/NAME/bin`), and report that they are skipped if it is
//! missing. To add a program, add a line to one of the lists below.

use std::fs::{self, File};
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result};

use crate::prepare::{cache, machine};
use crate::{run, web};

/// Name of each Python environment, and the packages that are installed in it.
const PYTHON: &[(&str, &[&str])] = &[
    ("localstripe", &["localstripe==1.15.10", "aiohttp==3.14.5", "python-dateutil==2.9.0.post0"]),
    ("standardwebhooks", &["standardwebhooks==1.1.0"]),
    ("aiosmtpd", &["aiosmtpd==1.4.6", "atpublic==9.0.0", "attrs==26.1.0"]),
];

/// Python environments for checks that are run by hand. They take minutes to install.
const PYTHON_BY_HAND: &[(&str, &[&str])] =
    &[("schemathesis", &["schemathesis==4.32.5"]), ("moto", &["moto[server]==5.2.7"])];

/// Name of each program, its option to print the version, and its Debian package.
const DEBIAN: &[(&str, &str, &str)] = &[
    ("nats-server", "--version", "nats-server"),
    ("promtool", "--version", "prometheus"),
    // For the faults of `jepsen-style-tests`: dropped packets and power failures.
    ("nft", "--version", "nftables"),
    ("xfs_io", "-V", "xfsprogs"),
    // For tests of the web apps in a browser.
    ("chromium", "--version", "chromium"),
    // Checks the gallery of the web apps faster. Without it, Chromium does that.
    ("chromium-headless-shell", "--version", "chromium-headless-shell"),
];

/// Name of the environment with the search engine that `bench search` compares fd with, and its
/// package in the conda-forge channel.
const MEILISEARCH: (&str, &str) = ("meilisearch", "meilisearch=1.5.1");

/// Programs that can install conda-forge packages. All accept the same options.
const CONDA: &[&str] = &["micromamba", "mamba", "conda"];

/// Debian packages of PostgreSQL and PostGIS, which `bench search` compares fd with.
const POSTGRES: &[&str] = &["postgresql", "postgresql-postgis"];

/// Folder in which Debian installs each version of PostgreSQL, and the file inside a version that
/// shows that PostGIS is installed.
const POSTGIS: (&str, &str) = ("/usr/lib/postgresql", "lib/postgis-3.so");

/// Servers that benchmarks compare fd with: the value of `--against`, the program, and its Debian
/// package.
const COMPARED: &[(&str, &str, &str)] =
    &[("etcd", "etcd", "etcd-server"), ("redis", "redis-server", "redis-server")];

/// File that lists the packages of an installed environment. It is written last, so it shows that
/// the installation is complete.
const STAMP: &str = "installed";

/// Installs the programs for all tests, including those that are run by hand.
pub(crate) fn install_all() {
    install();
    for (name, packages) in PYTHON_BY_HAND {
        if let Err(why) = python(name, packages) {
            eprintln!("xtask: no {name}: {why:#}");
        }
    }
}

/// Installs the programs that `cargo xtask test` uses. If one cannot be installed, this is
/// reported, and tests that need it are skipped.
pub(crate) fn install() {
    for (name, packages) in PYTHON {
        if let Err(why) = python(name, packages) {
            eprintln!("xtask: no {name}, tests that talk to it will skip: {why:#}");
        }
    }
    if let Err(why) = web::packages() {
        eprintln!("xtask: nothing that drives a browser, the apps' stories will skip: {why:#}");
    }
    let missing = DEBIAN.iter().filter(|(program, version, _)| !run::works(program, &[version]));
    let packages: Vec<_> = missing.map(|(_, _, package)| *package).collect();
    if packages.is_empty() {
        return;
    }
    let installed = if machine::may_install() {
        machine::install(&packages)
    } else {
        Err(anyhow::anyhow!("only root on a Debian installs it by itself"))
    };
    if let Err(why) = installed {
        let names = packages.join(", ");
        eprintln!("xtask: no {names}, tests that need one of them will skip: {why:#}");
    }
}

/// Installs the search engines that `bench search` compares fd with. The benchmark reports those
/// that are missing.
pub(crate) fn install_search_engines() {
    let (name, package) = MEILISEARCH;
    let installed = in_peers(name, &[package], |folder, packages| {
        let conda = CONDA.iter().find(|program| run::works(program, &["--version"]));
        let conda = conda.with_context(|| format!("needs one of {}", CONDA.join(", ")))?;
        let mut create = Command::new(conda);
        create.args(["create", "--yes", "--quiet", "--override-channels"]);
        create.args(["--channel", "conda-forge", "--prefix"]).arg(folder).args(packages);
        run::check(&mut create)
    });
    if let Err(why) = installed {
        eprintln!("xtask: no {name}: {why:#}");
    }
    let mut versions = fs::read_dir(POSTGIS.0).into_iter().flatten().flatten();
    if versions.any(|version| version.path().join(POSTGIS.1).is_file()) {
        return;
    }
    let installed = match machine::may_install() {
        true => machine::install(POSTGRES),
        false => Err(anyhow::anyhow!("only root on a Debian installs it by itself")),
    };
    if let Err(why) = installed {
        eprintln!("xtask: no {}: {why:#}", POSTGRES.join(", "));
    }
}

/// Installs the server that the option `--against` in a benchmark's arguments names. The benchmark
/// reports it if it is missing.
pub(crate) fn install_compared(args: &[&str]) {
    let Some((program, package)) = compared(args) else { return };
    if run::works(program, &["--version"]) {
        return;
    }
    let installed = match machine::may_install() {
        true => machine::install(&[package]),
        false => Err(anyhow::anyhow!("only root on a Debian installs it by itself")),
    };
    if let Err(why) = installed {
        eprintln!("xtask: no {package}: {why:#}");
    }
}

/// Returns the program and the package of the server that `--against` names. `None` without that
/// option.
fn compared(args: &[&str]) -> Option<(&'static str, &'static str)> {
    let mut words = args.iter().flat_map(|arg| arg.splitn(2, '='));
    words.find(|word| *word == "--against")?;
    let wanted = words.next()?;
    let server = COMPARED.iter().find(|(name, _, _)| *name == wanted);
    server.map(|(_, program, package)| (*program, *package))
}

fn python(name: &str, packages: &[&str]) -> Result<()> {
    in_peers(name, packages, |folder, packages| {
        let mut venv = Command::new("python3");
        run::check(venv.args(["-m", "venv", "--clear"]).arg(folder))?;
        let mut pip = Command::new(folder.join("bin/pip"));
        pip.args(["install", "--quiet", "--disable-pip-version-check"]).args(packages);
        run::check(&mut pip)
    })
}

/// Creates an environment in the user's cache. Only one process does so at a time.
fn in_peers(
    name: &str,
    packages: &[&str],
    build: impl FnOnce(&Path, &[&str]) -> Result<()>,
) -> Result<()> {
    let peers = cache::root()?.join("peers");
    fs::create_dir_all(&peers).with_context(|| format!("cannot create {}", peers.display()))?;
    let lock = File::create(peers.join("lock")).context("cannot create the lock file")?;
    lock.lock().context("cannot lock the peers")?;
    environment(&peers.join(name), packages, build)
}

/// Creates an environment, unless it exists with exactly these packages. It contains its own path,
/// so it cannot be created elsewhere and moved. The file `installed` shows that it is complete.
fn environment(
    folder: &Path,
    packages: &[&str],
    build: impl FnOnce(&Path, &[&str]) -> Result<()>,
) -> Result<()> {
    let (stamp, wanted) = (folder.join(STAMP), packages.join("\n"));
    if fs::read_to_string(&stamp).is_ok_and(|held| held == wanted) {
        return Ok(());
    }
    build(folder, packages)?;
    fs::write(&stamp, wanted).with_context(|| format!("cannot write {}", stamp.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn compared_server_is_found_only_as_the_value_of_the_option_against() {
        assert_eq!(compared(&["orders", "--against", "etcd"]), Some(("etcd", "etcd-server")));
        assert_eq!(compared(&["pings", "--against=redis"]), Some(("redis-server", "redis-server")));
        assert_eq!(compared(&["orders", "--data", "etcd"]), None);
    }

    #[test]
    fn tool_environment_is_installed_again_only_if_package_versions_change() {
        let root = std::env::temp_dir().join(format!("xtask-peers-{}", std::process::id()));
        let built = |packages: &[&str]| {
            let mut built = false;
            let build = |folder: &Path, _: &[&str]| {
                built = true;
                Ok(fs::create_dir_all(folder)?)
            };
            environment(&root, packages, build).expect("a writable temporary folder");
            built
        };
        assert!(built(&["a==1"]));
        assert!(!built(&["a==1"]));
        assert!(built(&["a==2"]));
        let failed = environment(&root, &["a==3"], |_, _| anyhow::bail!("no network"));
        assert!(failed.is_err());
        assert!(built(&["a==3"]), "what failed is tried again");
        fs::remove_dir_all(root).expect("a writable temporary folder");
    }
}
