//! `cargo xtask package`: creates an archive and a Debian package with the same files.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};

use crate::build::{self, Profile};
use crate::metadata::Metadata;
use crate::{prepare, run};

/// Programs that the package installs for operators.
const PROGRAMS: [&str; 3] = ["fdnode", "fddirectory", "fdctl"];
/// Service of a node with a configuration file.
const NODE_UNIT: &str = "ops/fdnode@.service";
/// File for `sha256sum --check`, beside archive and package.
const CHECKSUMS: &str = "SHA256SUMS";
/// Other installed files, with their paths in the repository and on the machine.
const FILES: [(&str, &str); 14] = [
    (NODE_UNIT, "usr/lib/systemd/system/fdnode@.service"),
    ("ops/fddirectory.service", "usr/lib/systemd/system/fddirectory.service"),
    ("ops/fd.rules.yml", "usr/share/fd/fd.rules.yml"),
    ("ops/grafana.json", "usr/share/fd/grafana.json"),
    ("cluster-config/reference.toml", "usr/share/fd/reference.toml"),
    ("README.md", "usr/share/doc/fd/README.md"),
    ("CHANGELOG.md", "usr/share/doc/fd/CHANGELOG.md"),
    ("ARCHITECTURE.md", "usr/share/doc/fd/ARCHITECTURE.md"),
    ("CONTRIBUTING.md", "usr/share/doc/fd/CONTRIBUTING.md"),
    ("docs/use/apps.png", "usr/share/doc/fd/docs/use/apps.png"),
    ("menu-files/LICENSE-SHOPIFY", "usr/share/doc/fd/menu-files/LICENSE-SHOPIFY"),
    ("papers/LICENSE-DEJAVU", "usr/share/doc/fd/papers/LICENSE-DEJAVU"),
    ("LICENSE-MIT", "usr/share/doc/fd/copyright"),
    ("LICENSE-APACHE", "usr/share/doc/fd/LICENSE-APACHE"),
];
/// Required programs from the Debian package `dpkg-dev`.
const TOOLS: [&str; 2] = ["dpkg-deb", "dpkg-shlibdeps"];
/// Script that creates the services' user after installation, and a folder in which that user can
/// restore a city. It starts and restarts nothing, because operators upgrade one node at a time.
const AFTER_INSTALL: &str = "\
#!/bin/sh
set -e
if [ \"$1\" = configure ]; then
    getent passwd fd >/dev/null ||
        useradd --system --user-group --home-dir /var/lib/fd --shell /usr/sbin/nologin fd
    install -d -m 0750 -g fd /etc/fd
    install -d -m 0750 -o fd -g fd /var/lib/fd
    if [ -d /run/systemd/system ]; then systemctl daemon-reload; fi
fi
";

/// Builds the programs, and packs them.
pub(crate) fn package(profile: Profile) -> Result<()> {
    let prepared = prepare::prepare_for(profile)?;
    match profile {
        Profile::Release => build::release_programs(&prepared, &PROGRAMS)?,
        // The training run needs the load generator.
        Profile::Debug | Profile::Optimized => build::programs(&prepared, profile)?,
    }
    pack(&Metadata::members_only()?.target_directory()?.join(profile.folder()))
}

/// Packs the programs in this folder, and prints the paths of the results.
pub(crate) fn pack(programs: &Path) -> Result<()> {
    let target = Metadata::members_only()?.target_directory()?;
    let folder = target.join("package");
    if folder.exists() {
        fs::remove_dir_all(&folder).with_context(|| folder.display().to_string())?;
    }
    let root = folder.join("fd");
    for name in PROGRAMS {
        let to = root.join("usr/bin").join(name);
        put(&programs.join(name), &to, 0o755)?;
        run::check(Command::new("strip").arg("--strip-unneeded").arg(&to))?;
    }
    let tree = run::root()?;
    for (from, to) in FILES {
        put(&tree.join(from), &root.join(to), 0o644)?;
    }
    put_manual(&tree.join("docs"), &root.join("usr/share/doc/fd/docs"))?;
    let fdctl = root.join("usr/bin/fdctl").display().to_string();
    let completions = run::output(&fdctl, &["completions", "bash"])?;
    write(&root.join("usr/share/bash-completion/completions/fdctl"), &completions, 0o644)?;
    let unit = serve_unit(&fs::read_to_string(tree.join(NODE_UNIT))?);
    write(&root.join("usr/lib/systemd/system/fd.service"), &unit, 0o644)?;
    let version = version(&fdctl)?;
    let mut names = vec![archive(&root, &version, &target)?];
    if TOOLS.iter().all(|tool| run::works(tool, &["--version"])) {
        names.push(debian_package(&folder, &version, &target)?);
    } else {
        eprintln!("xtask: no Debian package was made: it needs `apt-get install dpkg-dev`");
    }
    write_checksums(&target, &names)?;
    for name in names.iter().map(String::as_str).chain([CHECKSUMS]) {
        eprintln!("{}", target.join(name).display());
    }
    Ok(())
}

/// Makes the service for `fdnode serve` from that of a configured node, so that both have the same
/// protections. It never founds a city, since it knows no name.
fn serve_unit(node_unit: &str) -> String {
    let unit = node_unit.split_once("[Unit]\n").map_or(node_unit, |(_, rest)| rest);
    let unit = unit
        .replace("fd, node %i", "fd, the city of `fdnode serve`")
        .replace("fdnode --config /etc/fd/%i.toml", "fdnode serve /var/lib/fd/%i");
    format!("[Unit]\nAssertDirectoryNotEmpty=/var/lib/fd/%i\n{unit}").replace("%i", "city")
}

/// Packs `root/usr` as one folder, whose content fits into `/usr/local`. Returns the file's name.
fn archive(root: &Path, version: &str, target: &Path) -> Result<String> {
    let top = format!("fd-{version}-linux-{}", std::env::consts::ARCH);
    let name = format!("{top}.tar.gz");
    let mut tar = Command::new("tar");
    tar.args(["--sort=name", "--owner=0", "--group=0", "--numeric-owner", "--mode=go=rX"]);
    tar.arg(format!("--transform=s/^usr/{top}/")).arg("-czf").arg(target.join(&name));
    run::check(tar.arg("-C").arg(root).arg("usr"))?;
    Ok(name)
}

fn write_checksums(target: &Path, names: &[String]) -> Result<()> {
    let file = fs::File::create(target.join(CHECKSUMS)).context(CHECKSUMS)?;
    run::check(Command::new("sha256sum").args(names).current_dir(target).stdout(file))
}

/// Packs `folder/fd` with Debian's own tools. Returns the file's name.
fn debian_package(folder: &Path, version: &str, target: &Path) -> Result<String> {
    let (root, architecture) = (folder.join("fd"), architecture()?);
    write(&root.join("DEBIAN/postinst"), AFTER_INSTALL, 0o755)?;
    let control = control(version, &architecture, &libraries(folder)?);
    write(&root.join("DEBIAN/control"), &control, 0o644)?;
    run::check(
        Command::new("dpkg-deb").args(["--root-owner-group", "--build"]).arg(&root).arg(target),
    )?;
    Ok(format!("fd_{version}_{architecture}.deb"))
}

/// Copies the pages of the manual, since help texts and alerts name them.
fn put_manual(from: &Path, to: &Path) -> Result<()> {
    for entry in fs::read_dir(from).with_context(|| from.display().to_string())? {
        let entry = entry?;
        if entry.path().is_dir() {
            put_manual(&entry.path(), &to.join(entry.file_name()))?;
        } else if entry.path().extension().is_some_and(|extension| extension == "md") {
            put(&entry.path(), &to.join(entry.file_name()), 0o644)?;
        }
    }
    Ok(())
}

/// Reads the version from output such as `fdctl 0.2.0 (1a2b3c4)`.
fn version(fdctl: &str) -> Result<String> {
    let told = run::output(fdctl, &["--version"])?;
    let version = told.split_whitespace().nth(1).context("fdctl tells no version")?;
    Ok(version.to_owned())
}

fn architecture() -> Result<String> {
    Ok(run::output("dpkg", &["--print-architecture"])?.trim().to_owned())
}

/// Debian packages of the libraries that the programs need.
fn libraries(folder: &Path) -> Result<String> {
    // The tool requires the control file of a source package.
    write(&folder.join("debian/control"), "Source: fd\n\nPackage: fd\nArchitecture: any\n", 0o644)?;
    let programs = PROGRAMS.map(|name| format!("fd/usr/bin/{name}"));
    let mut command = Command::new("dpkg-shlibdeps");
    let output = command.arg("-O").args(programs).current_dir(folder).output();
    let output = output.context("cannot run dpkg-shlibdeps")?;
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    let depends = text.trim().strip_prefix("shlibs:Depends=").map(str::to_owned);
    depends.with_context(|| String::from_utf8_lossy(&output.stderr).into_owned())
}

fn control(version: &str, architecture: &str, libraries: &str) -> String {
    format!(
        "Package: fd\nVersion: {version}\nArchitecture: {architecture}\nSection: net\n\
         Priority: optional\nMaintainer: the fd authors <fd@example.org>\n\
         Depends: {libraries}, ca-certificates, passwd\n\
         Description: food delivery for a city\n \
         Three copies of fdnode run the whole business of a city: restaurants, orders,\n \
         payments, couriers and live tracking. fdctl is the operators' tool.\n"
    )
}

fn put(from: &Path, to: &PathBuf, mode: u32) -> Result<()> {
    make_folder(to)?;
    fs::copy(from, to).with_context(|| format!("copying {}", from.display()))?;
    Ok(fs::set_permissions(to, fs::Permissions::from_mode(mode))?)
}

fn write(to: &Path, text: &str, mode: u32) -> Result<()> {
    make_folder(to)?;
    fs::write(to, text).with_context(|| format!("writing {}", to.display()))?;
    Ok(fs::set_permissions(to, fs::Permissions::from_mode(mode))?)
}

fn make_folder(of: &Path) -> Result<()> {
    let folder = of.parent().context("a file lies in a folder")?;
    fs::create_dir_all(folder).with_context(|| folder.display().to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_packaged_file_is_in_the_repository() {
        let tree = run::root().unwrap();
        for (from, _) in FILES {
            assert!(tree.join(from).is_file(), "{from}");
        }
    }

    #[test]
    fn service_for_one_server_continues_a_city_with_the_protections_of_a_node() {
        let unit = serve_unit(&fs::read_to_string(run::root().unwrap().join(NODE_UNIT)).unwrap());
        for line in [
            "AssertDirectoryNotEmpty=/var/lib/fd/city",
            "ExecStart=fdnode serve /var/lib/fd/city",
            "StateDirectory=fd/city",
            "ProtectSystem=strict",
        ] {
            assert!(unit.lines().any(|it| it == line), "{line} in {unit}");
        }
    }

    #[test]
    fn services_name_no_path_of_a_program_but_the_shell() {
        for (from, _) in FILES.iter().filter(|(from, _)| from.ends_with(".service")) {
            let unit = fs::read_to_string(run::root().unwrap().join(from)).unwrap();
            for line in unit.lines().filter(|line| line.starts_with("Exec")) {
                let program = line.split(['=', ' ']).nth(1).unwrap();
                assert!(program == "/bin/sh" || PROGRAMS.contains(&program), "{from}: {line}");
            }
        }
    }

    #[test]
    fn archive_has_one_folder_and_a_checksum_that_notices_damage() {
        let folder = std::env::temp_dir().join(format!("fd-archive-{}", std::process::id()));
        write(&folder.join("usr/bin/fdnode"), "program", 0o700).unwrap();
        let name = archive(&folder, "1.2.3", &folder).unwrap();
        let file = folder.join(&name);
        let list = run::output("tar", &["-tvzf", file.to_str().unwrap()]).unwrap();
        let program = list.lines().last().unwrap();
        assert!(program.starts_with("-rwxr-xr-x 0/0"), "{list}");
        assert!(program.ends_with(&name.replace(".tar.gz", "/bin/fdnode")), "{list}");
        write_checksums(&folder, &[name]).unwrap();
        let mut check = Command::new("sha256sum");
        check.args(["--check", "--status", CHECKSUMS]).current_dir(&folder);
        assert!(check.status().unwrap().success());
        fs::write(file, "damaged").unwrap();
        assert!(!check.status().unwrap().success());
        fs::remove_dir_all(folder).unwrap();
    }

    #[test]
    fn debian_control_file_has_no_empty_field() {
        let text = control("0.2.0", "amd64", "libc6 (>= 2.34)");
        let fields = text.lines().filter(|line| !line.starts_with(' '));
        assert!(fields.clone().count() > 7);
        for field in fields {
            assert!(field.split_once(": ").is_some_and(|(_, value)| !value.is_empty()), "{field}");
        }
    }
}
