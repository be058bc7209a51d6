//! Reads the configured secrets once, when the node starts: from files, from environment variables,
//! or from the output of a program, for example one that asks a key management service.

use anyhow::{Context, bail, ensure};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use cluster_config::{Config, KeySource, read_text};
use std::io::Read;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc;
use std::time::{Duration, Instant};

/// Timeout for a configured program that prints a key.
const PROGRAM_WITHIN: Duration = Duration::from_secs(30);
/// Maximum time until the output of a program that prints a key ends, after the program itself has
/// ended. A process that it has started may keep the output open.
const REST_WITHIN: Duration = Duration::from_secs(2);
/// Interval for checking whether a program that prints a key has ended.
const PROGRAM_LOOKED_AT: Duration = Duration::from_millis(20);
/// Maximum length of the output of a program that prints a key, in bytes. A key has 44.
const PRINTED_BYTES: u64 = 4_096;

/// Environment variables with an operator's login, password and token. A program that prints a key
/// runs without them, because it does not need them.
const NOT_PASSED_ON: [&str; 3] = ["FD_LOGIN", "FD_PASSWORD", "FD_TOKEN"];

/// Reads the city's key (`secrets.city_key`) and the first operator's password, which is empty if
/// they choose it through a link.
///
/// # Errors
/// If one is missing or invalid. The error names it.
pub fn of_city(config: &Config) -> anyhow::Result<([u8; 32], String)> {
    let of = &config.secrets;
    let key = city_key(&of.city_key)?;
    if of.founds_by_link() {
        return Ok((key, String::new()));
    }
    let password = file(&of.founder_password_file)?.trim().to_owned();
    ensure!(password.chars().count() >= 8, "{} is too short", of.founder_password_file.display());
    Ok((key, password))
}

/// Reads the city's key from the source that `secrets.city_key` names.
///
/// # Errors
/// If it is missing or invalid.
pub fn city_key(source: &KeySource) -> anyhow::Result<[u8; 32]> {
    let key = given(source).context("secrets.city_key")?;
    key.context("secrets.city_key cannot be \"city\"")
}

/// Reads a key from its configured source. If the source is `city`, returns the argument `city`, a
/// key that is derived from the city's key.
///
/// # Errors
/// If the key is missing or invalid.
pub fn key(source: &KeySource, city: &[u8; 32]) -> anyhow::Result<[u8; 32]> {
    Ok(given(source)?.unwrap_or(*city))
}

/// Reads a secret from a file, without spaces and line breaks around it. `None` if no file is
/// configured.
///
/// # Errors
/// If the file cannot be read or is empty.
pub fn line(path: Option<&PathBuf>) -> anyhow::Result<Option<String>> {
    let Some(path) = path else { return Ok(None) };
    let secret = file(path)?.trim().to_owned();
    ensure!(!secret.is_empty(), "{} is empty", path.display());
    Ok(Some(secret))
}

/// Reads a file as text.
///
/// # Errors
/// If it cannot be read. The error names the file.
pub fn file(path: &Path) -> anyhow::Result<String> {
    read_text(path).with_context(|| format!("reading {}", path.display()))
}

/// Reads a key from its configured source. `None` if it must be derived from the city's key
/// instead.
fn given(source: &KeySource) -> anyhow::Result<Option<[u8; 32]>> {
    let text = match source {
        KeySource::City => return Ok(None),
        KeySource::File(path) => file(path)?,
        KeySource::Variable(name) => std::env::var(name)
            .ok()
            .with_context(|| format!("the environment variable {name} is empty or not set"))?,
        KeySource::Program { program, arguments } => {
            printed(program, arguments).with_context(|| format!("running {source}"))?
        }
    };
    let key = STANDARD.decode(text.trim()).ok().and_then(|bytes| bytes.try_into().ok());
    // The error must not contain the text, which may be another secret.
    let key = key.with_context(|| {
        format!(
            "{source} does not contain 32 bytes in base64 (fdctl config init creates such keys)"
        )
    })?;
    Ok(Some(key))
}

/// Runs a program that prints a key, and returns its output. Its error messages go to the node's
/// standard error.
fn printed(program: &Path, arguments: &[String]) -> anyhow::Result<String> {
    let mut command = Command::new(program);
    command.args(arguments).stdin(Stdio::null()).stdout(Stdio::piped());
    for name in NOT_PASSED_ON {
        command.env_remove(name);
    }
    let mut child = command.spawn()?;
    let stdout = child.stdout.take().context("it has no output")?;
    let (tell, told) = mpsc::channel();
    // Limits the output, since an endless one would fill the memory, and reads it on another
    // thread, since it may never end.
    std::thread::spawn(move || {
        let mut text = String::new();
        let read = stdout.take(PRINTED_BYTES).read_to_string(&mut text).map(|_| text);
        // The receiver may have given up.
        let _ = tell.send(read);
    });
    let ended = within(&mut child, PROGRAM_WITHIN)?;
    ensure!(ended.success(), "it failed: {ended}");
    // Another process that the program started may keep the output open.
    let text = told.recv_timeout(REST_WITHIN).context("its output does not end")?;
    Ok(text?)
}

fn within(child: &mut Child, most: Duration) -> anyhow::Result<std::process::ExitStatus> {
    let started = Instant::now();
    loop {
        if let Some(ended) = child.try_wait()? {
            return Ok(ended);
        }
        if started.elapsed() > most {
            child.kill()?;
            child.wait()?;
            bail!("it did not end within {} s", most.as_secs());
        }
        std::thread::sleep(PROGRAM_LOOKED_AT);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Base64 text of a test key that consists of the byte 7, 32 times.
    const SEVENS: &str = "BwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwc=";

    fn read(source: &str) -> anyhow::Result<[u8; 32]> {
        key(&source.parse()?, &[1; 32])
    }

    #[test]
    fn key_is_read_from_each_kind_of_source() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("key");
        std::fs::write(&path, format!("{SEVENS}\n")).unwrap();
        let path = path.display();
        assert_eq!(read("city").unwrap(), [1; 32]);
        assert_eq!(read(&format!("{path}")).unwrap(), [7; 32]);
        assert_eq!(read(&format!("run:cat {path}")).unwrap(), [7; 32]);
        assert_eq!(read(&format!("run:/bin/cat -- {path}")).unwrap(), [7; 32]);
    }

    #[test]
    fn byte_order_mark_in_a_secret_file_is_ignored() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("founder-password");
        for saved in ["contraseña larga 7", "\u{feff}contraseña larga 7\r\n"] {
            std::fs::write(&path, saved).unwrap();
            let secret = line(Some(&path)).unwrap();
            assert_eq!(secret.as_deref(), Some("contraseña larga 7"), "{saved:?}");
        }
        std::fs::write(&path, format!("\u{feff}{SEVENS}\r\n")).unwrap();
        assert_eq!(read(&path.display().to_string()).unwrap(), [7; 32]);
    }

    #[test]
    fn invalid_key_error_names_the_source_but_not_the_content() {
        let told = |source: &str| format!("{:#}", read(source).unwrap_err());
        let no_key = "run:echo hunter2 does not contain 32 bytes in base64 (fdctl config init \
                      creates such keys)";
        assert_eq!(told("run:echo hunter2"), no_key);
        assert_eq!(
            told("env:FD_NO_SUCH_KEY"),
            "the environment variable FD_NO_SUCH_KEY is empty or not set"
        );
        let failed = told("run:false");
        assert!(failed.starts_with("running run:false: it failed: exit status: 1"), "{failed}");
        assert!(told("run:/no/such/program").starts_with("running run:/no/such/program: "));
        assert!(told("/no/such/file").starts_with("reading /no/such/file: "));
    }

    #[test]
    fn program_that_prints_a_secret_key_is_stopped_if_it_or_its_output_does_not_end() {
        let mut child = Command::new("sleep").arg("60").spawn().unwrap();
        let late = within(&mut child, Duration::from_millis(1)).unwrap_err();
        assert_eq!(late.to_string(), "it did not end within 0 s");
        assert!(child.try_wait().unwrap().is_some(), "it runs no more");
        let dir = tempfile::tempdir().unwrap();
        let script = dir.path().join("agent");
        std::fs::write(&script, "sleep 30 2>&1 &\necho hello\n").unwrap();
        let script = script.display().to_string();
        let left_open = printed(Path::new("sh"), &[script]).unwrap_err();
        assert_eq!(left_open.to_string(), "its output does not end");
        let endless = printed(Path::new("yes"), &[]).unwrap_err();
        assert!(endless.to_string().starts_with("it failed: signal: 13"), "{endless}");
    }
}
