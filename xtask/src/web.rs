//! `cargo xtask web`: builds the web apps from their sources to `web/dist`. The result is
//! committed, so that only this command needs Node.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, bail};
use serde_json::Value;

use crate::build::{self, Profile};
use crate::metadata::Metadata;
use crate::skips::{self, Skip};
use crate::{peers, run};

const FOLDER: &str = "web";
/// Folder for the built apps, which `node/build.rs` embeds.
const BUNDLE: &str = "web/dist";
/// Oldest major version of Node that can build the apps.
const NODE: u32 = 26;
/// Scripts of `web/package.json` that check the sources, in this order.
const SOURCE_CHECKS: [&str; 3] = ["lint", "types", "test"];
/// Copy of the lock file for which the packages were installed. It is written last, so it shows
/// that the installation is complete.
const STAMP: &str = "node_modules/installed";

/// One part of `--check`.
type Check = fn() -> Result<()>;
/// Parts of `--check` by name, in the order in which they run if none is named.
const CHECKS: [(&str, Check); 6] = [
    ("sources", check_sources),
    ("webkit", || check_layout("Xvfb", "--webkit")),
    ("firefox", || check_layout("firefox-esr", "--firefox")),
    ("stories", check_stories),
    ("bundle", check_bundle),
    ("timed", check_timed),
];

/// Builds the apps. `--check` changes nothing and runs all checks. Names after it, such as
/// `--check sources stories`, select parts.
pub(crate) fn web(args: &[&str]) -> Result<()> {
    match args {
        [] => make(),
        ["--check"] => check(&CHECKS.map(|(_, part)| part)),
        ["--check", names @ ..] => {
            check(&names.iter().copied().map(check_named).collect::<Result<Vec<_>>>()?)
        }
        _ => bail!("web takes nothing, or `--check` with any of {:?}", CHECKS.map(|it| it.0)),
    }
}

fn check_named(name: &str) -> Result<Check> {
    let part = CHECKS.iter().find(|(known, _)| *known == name).map(|(_, part)| *part);
    part.with_context(|| format!("`{name}` is none of {:?}", CHECKS.map(|it| it.0)))
}

fn make() -> Result<()> {
    packages()?;
    schema(&[])?;
    SOURCE_CHECKS.iter().chain(&["build"]).try_for_each(|script| npm(&["run", script]))
}

/// Runs all parts, also after one has failed. They are skipped without Node, which fails CI.
fn check(parts: &[Check]) -> Result<()> {
    if let Err(why) = has_node() {
        return skip("the checks of the web apps", &format!("{why:#}"));
    }
    packages()?;
    let results: Vec<_> = parts.iter().map(|part| part()).collect();
    results.into_iter().collect()
}

/// Checks the sources, and the accessibility of the component gallery (axe-core). This measures no
/// time and leaves `web/dist` alone, so it can run beside the Rust tests.
fn check_sources() -> Result<()> {
    SOURCE_CHECKS.iter().try_for_each(|script| npm(&["run", script]))?;
    in_browser("gallery")
}

/// Checks the layout of the gallery in another engine, which needs `program`.
fn check_layout(program: &str, engine: &str) -> Result<()> {
    if !peers::is_installed(program) {
        let why = format!("no {program}: `cargo xtask peers` installs it");
        return skip(&format!("npm run gallery -- {engine}"), &why);
    }
    npm(&["run", "gallery", "--", engine])
}

/// Runs the browser stories that measure no time. They can run beside the Rust tests, but not
/// beside [`check_bundle`], which builds `web/dist` again.
fn check_stories() -> Result<()> {
    in_browser("stories:untimed")
}

/// Checks that the types of the API and `web/dist` are up to date.
fn check_bundle() -> Result<()> {
    schema(&["--check"])?;
    let folder = run::root()?.join(BUNDLE);
    let committed = files(&folder)?;
    let made = npm(&["run", "build"]);
    let built = files(&folder)?;
    put_back(&folder, &committed, &built)?;
    made?;
    let differ = different(&committed, &built);
    if !differ.is_empty() {
        let differ = differ.join(", ");
        bail!("{BUNDLE} is old: run `cargo xtask web` and commit it. It differs in {differ}");
    }
    eprintln!("xtask: {BUNDLE} is what its sources give");
    Ok(())
}

/// Runs the browser stories that measure time, which need a quiet machine.
fn check_timed() -> Result<()> {
    in_browser("stories:timed")
}

/// Runs an npm script that needs a browser. It is skipped without one, which fails CI.
fn in_browser(script: &str) -> Result<()> {
    let named = std::env::var_os("CHROMIUM").is_some();
    if !named && !run::works("chromium", &["--version"]) {
        return skip(&format!("npm run {script}"), "no Chromium: `cargo xtask peers` installs it");
    }
    npm(&["run", script])
}

fn skip(name: &str, why: &str) -> Result<()> {
    skips::report(&[Skip { name: name.to_owned(), why: why.to_owned() }])
}

/// Generates the TypeScript types of the API. `how` has further arguments for the generator.
fn schema(how: &[&str]) -> Result<()> {
    let Some(document) = document()? else {
        return skip("the types of the API", "fdnode is not built");
    };
    npm(&[&["run", "schema", "--", &*document], how].concat())
}

/// Installs the packages for building and testing the apps, once for each lock file.
pub(crate) fn packages() -> Result<()> {
    has_node()?;
    let folder = run::root()?.join(FOLDER);
    let lock = folder.join("package-lock.json");
    let lock = fs::read_to_string(&lock).with_context(|| format!("no {}", lock.display()))?;
    let stamp = folder.join(STAMP);
    if fs::read_to_string(&stamp).is_ok_and(|installed| installed == lock) {
        return Ok(());
    }
    npm(&["ci", "--no-audit", "--no-fund"])?;
    fs::write(&stamp, lock).with_context(|| format!("cannot write {}", stamp.display()))
}

fn has_node() -> Result<()> {
    let version = run::output("node", &["--version"]).unwrap_or_default();
    let version = version.trim();
    if !is_new_enough(version) || !run::works("npm", &["--version"]) {
        let found = if version.is_empty() { "none" } else { version };
        bail!("they need Node {NODE} or newer, with npm; found: {found}");
    }
    Ok(())
}

/// Returns true if a version such as `v26.1.0` is new enough.
fn is_new_enough(version: &str) -> bool {
    let major = version.strip_prefix('v').and_then(|rest| rest.split('.').next()?.parse().ok());
    major.is_some_and(|major: u32| major >= NODE)
}

fn npm(args: &[&str]) -> Result<()> {
    run::check(Command::new("npm").args(["--prefix", FOLDER]).args(args))
}

/// Writes the API document of the last built `fdnode` to a file and returns its path. `None` if no
/// `fdnode` was built.
fn document() -> Result<Option<String>> {
    let Ok(fdnode) = build::program(Profile::Debug, "fdnode") else { return Ok(None) };
    let told = run::output(&fdnode.display().to_string(), &["--contract"])?;
    let told: Value = serde_json::from_str(&told).context("fdnode printed no JSON")?;
    let path = Metadata::members_only()?.target_directory()?.join("openapi.json");
    fs::write(&path, told["openapi"].to_string())
        .with_context(|| format!("cannot write {}", path.display()))?;
    Ok(Some(path.display().to_string()))
}

/// Content of all files in a folder, by relative path.
type Files = BTreeMap<String, Vec<u8>>;

fn files(folder: &Path) -> Result<Files> {
    fn add(folder: &Path, above: &str, all: &mut Files) -> std::io::Result<()> {
        for entry in fs::read_dir(folder)? {
            let entry = entry?;
            let name = format!("{above}{}", entry.file_name().to_string_lossy());
            if entry.file_type()?.is_dir() {
                add(&entry.path(), &format!("{name}/"), all)?;
            } else {
                all.insert(name, fs::read(entry.path())?);
            }
        }
        Ok(())
    }
    let mut all = Files::new();
    if folder.is_dir() {
        add(folder, "", &mut all).with_context(|| format!("cannot read {}", folder.display()))?;
    }
    Ok(all)
}

fn different<'a>(before: &'a Files, now: &'a Files) -> Vec<&'a str> {
    let changed = before.iter().filter(|(name, bytes)| now.get(*name) != Some(*bytes));
    let new = now.iter().filter(|(name, _)| !before.contains_key(*name));
    changed.chain(new).map(|(name, _)| name.as_str()).collect()
}

/// Restores the content that the folder had before a check.
fn put_back(folder: &Path, before: &Files, now: &Files) -> Result<()> {
    for name in different(before, now) {
        let path = folder.join(name);
        let done = match before.get(name) {
            Some(bytes) => {
                let above = path.parent().map_or(Ok(()), fs::create_dir_all);
                above.and_then(|()| fs::write(&path, bytes))
            }
            None => fs::remove_file(&path),
        };
        done.with_context(|| format!("cannot put back {}", path.display()))?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn node_version_must_be_at_least_26() {
        assert!(is_new_enough("v26.1.0") && is_new_enough("v28.0.0"));
        assert!(!is_new_enough("v24.19.0") && !is_new_enough("") && !is_new_enough("26"));
    }

    #[test]
    fn bundle_check_lists_changed_files_and_restores_the_previous_content() {
        let folder = std::env::temp_dir().join(format!("xtask-web-{}", std::process::id()));
        let write = |name: &str, text: &str| {
            let path = folder.join(name);
            fs::create_dir_all(path.parent().expect("a folder")).expect("a writable folder");
            fs::write(path, text).expect("a writable folder");
        };
        let read = || files(&folder).expect("a readable folder");
        write("assets/a.js", "1");
        write("desk/index.html", "2");
        let before = read();
        fs::remove_dir_all(folder.join("desk")).expect("it is there");
        write("assets/a.js", "3");
        write("assets/b.js", "4");
        let built = read();
        assert_eq!(different(&before, &built), ["assets/a.js", "desk/index.html", "assets/b.js"]);
        put_back(&folder, &before, &built).expect("a writable folder");
        assert_eq!(read(), before);
        fs::remove_dir_all(folder).expect("a writable temporary folder");
    }
}
