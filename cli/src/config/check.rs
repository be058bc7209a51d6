//! `fdctl config check`: finds problems in configurations and in the files that they name.

use super::together::ConfigSet;
use crate::exit::Exit;
use crate::output::Output;
use anyhow::Context;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use cluster_config::{
    Boundary, Config, DirectoryConfig, Problem, Problems, Secrets, Tls, read_text,
};
use rustls::client::WebPkiServerVerifier;
use rustls::client::danger::ServerCertVerifier;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime};
use rustls::sign::CertifiedKey;
use rustls::{CertificateError, Error, RootCertStore};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Problems found in one file.
#[derive(serde::Serialize)]
struct FileProblems {
    file: String,
    problems: Vec<String>,
}

pub(super) fn check(files: &[PathBuf], output: Output) -> anyhow::Result<Exit> {
    let mut checked = Vec::with_capacity(files.len());
    for (file, problems) in files.iter().zip(problems_of_all(files)?) {
        checked.push(FileProblems { file: file.display().to_string(), problems });
    }
    let all_good = checked.iter().all(|file| file.problems.is_empty());
    output.value(&checked, || {
        let mut lines = String::new();
        for FileProblems { file, problems } in &checked {
            if problems.is_empty() {
                lines.push_str(&format!("{file}: good\n"));
            }
            for problem in problems {
                lines.push_str(&format!("{file}: {problem}\n"));
            }
        }
        lines
    })?;
    Ok(if all_good { Exit::Yes } else { Exit::No })
}

/// Returns the problems of each file, with those that show only beside the others.
///
/// # Errors
/// If a file cannot be read.
pub(crate) fn problems_of_all(files: &[PathBuf]) -> anyhow::Result<Vec<Vec<String>>> {
    let all = ConfigSet::load(files);
    files.iter().map(|file| Ok([problems_of(file)?, all.problems_of(file)].concat())).collect()
}

/// All problems of a file and of the files that it names.
fn problems_of(file: &Path) -> anyhow::Result<Vec<String>> {
    let text = read_text(file).with_context(|| file.display().to_string())?;
    let base_dir = file.parent().unwrap_or(Path::new(""));
    // A directory has a list `cities`, and a node a table of that name.
    let mut lines = text.lines().map(|line| line.replace([' ', '\t', '"', '\''], ""));
    let starts = ["[[cities]]", "cities=["];
    let is_directory = lines.any(|line| starts.iter().any(|start| line.starts_with(start)));
    let found = if is_directory {
        DirectoryConfig::parse(&text, base_dir).map(|config| match config.wrong_files() {
            wrong if wrong.is_empty() => wrong_authorities(&config),
            wrong => wrong,
        })
    } else {
        Config::parse(&text, base_dir).map(|config| match config.missing_files() {
            missing if missing.is_empty() => wrong_contents(&config),
            missing => missing,
        })
    };
    let shown = |problems: &[Problem]| problems.iter().map(ToString::to_string).collect();
    Ok(match found {
        Ok(missing) => shown(&missing),
        Err(Problems::Wrong(problems)) => shown(&problems),
        Err(unreadable @ Problems::Unreadable { .. }) => vec![unreadable.to_string()],
    })
}

/// Problems in the content of existing files, which would stop a node.
fn wrong_contents(config: &Config) -> Vec<Problem> {
    let problem = |key: &str, what: String| Problem { line: None, key: key.to_owned(), what };
    let mut problems = Vec::new();
    let Secrets {
        city_key,
        vault_keys,
        token_keys,
        backup_keys,
        cold_keys,
        link_key,
        founder_password_file,
        ..
    } = &config.secrets;
    let lists = [
        ("vault_keys", vault_keys),
        ("token_keys", token_keys),
        ("backup_keys", backup_keys),
        ("cold_keys", cold_keys),
    ];
    let keys = lists.into_iter().flat_map(|(name, keys)| keys.iter().map(move |key| (name, key)));
    for (name, key) in [("city_key", city_key), ("link_key", link_key)].into_iter().chain(keys) {
        if let Some(path) = key.file().filter(|path| !is_key(path)) {
            let what = format!("{} does not contain 32 bytes in base64", path.display());
            problems.push(problem(&format!("secrets.{name}"), what));
        }
    }
    let password = read_text(founder_password_file).unwrap_or_default();
    if !config.secrets.founds_by_link() && password.trim().chars().count() < 8 {
        let what = format!("{} contains fewer than 8 characters", founder_password_file.display());
        problems.push(problem("secrets.founder_password_file", what));
    }
    let gateway_key = config.payments.key_file.as_ref().map(|path| read_text(path));
    let gateway_key = gateway_key.and_then(Result::ok);
    problems.extend(gateway_key.and_then(|key| config.wrong_gateway_key(key.trim())));
    let twilio_token = config.notices.twilio.as_ref().map(|twilio| twilio.token_file.clone());
    for (key, path) in [
        ("notices.twilio.token_file", &twilio_token),
        ("payments.key_file", &config.payments.key_file),
        ("payments.webhook_secret_file", &config.payments.webhook_secret_file),
        ("notices.token_file", &config.notices.token_file),
        ("notices.mail_password_file", &config.notices.mail_password_file),
    ] {
        let is_empty = |path: &&PathBuf| read_text(path).is_ok_and(|text| text.trim().is_empty());
        if let Some(path) = path.as_ref().filter(is_empty) {
            problems.push(problem(key, format!("{} is empty", path.display())));
        }
    }
    if let Some(path) = &config.city.boundary
        && let Err(why) = Boundary::load(path)
    {
        problems.push(problem("city.boundary", format!("{}: {why}", path.display())));
    }
    if let Err(error) = check_certificate(config) {
        problems.push(problem("tls.certificate", error));
    }
    if let Some(Err(error)) = config.cities.ca.as_deref().map(authorities) {
        problems.push(problem("cities.ca", error));
    }
    problems
}

fn wrong_authorities(config: &DirectoryConfig) -> Vec<Problem> {
    let wrong = config.cities.iter().enumerate().filter_map(|(n, city)| {
        let what = authorities(city.ca.as_ref()?).err()?;
        Some(Problem { line: None, key: format!("cities[{n}].ca"), what })
    });
    wrong.collect()
}

/// Returns the text of a PEM file with certificate authorities.
///
/// # Errors
/// If the file cannot be read, or has no valid certificate.
pub(super) fn authorities(path: &Path) -> Result<String, String> {
    let text = read_text(path).map_err(|why| format!("{}: {why}", path.display()))?;
    let certificates = CertificateDer::pem_slice_iter(text.as_bytes()).map_while(Result::ok);
    let (valid, _) = RootCertStore::empty().add_parsable_certificates(certificates);
    if valid == 0 {
        return Err(format!("{} contains no valid certificate in PEM form", path.display()));
    }
    Ok(text)
}

fn is_key(path: &Path) -> bool {
    let text = read_text(path).unwrap_or_default();
    STANDARD.decode(text.trim()).is_ok_and(|bytes| bytes.len() == 32)
}

/// Checks this node's TLS certificate as the other nodes will when they connect.
fn check_certificate(config: &Config) -> Result<(), String> {
    let Tls { ca: Some(ca), certificate: Some(certificate), key: Some(key), .. } = &config.tls
    else {
        return Ok(());
    };
    check_chain(ca, certificate, key, &format!("node-{}.{}.fd", config.node.id, config.city.slug))
}

/// Checks that a certificate is signed by `ca`, is valid for `name` today, and fits its key.
pub(super) fn check_chain(
    ca: &Path,
    certificate: &Path,
    key: &Path,
    name: &str,
) -> Result<(), String> {
    let unreadable =
        |path: &Path| format!("{} is not the expected kind of PEM file", path.display());
    let read = |path: &Path| {
        let text = read_text(path).map_err(|_| unreadable(path))?;
        let all = CertificateDer::pem_slice_iter(text.as_bytes()).collect::<Result<_, _>>();
        let all: Vec<CertificateDer<'static>> = all.map_err(|_| unreadable(path))?;
        if all.is_empty() { Err(unreadable(path)) } else { Ok(all) }
    };
    let (authority, chain) = (read(ca)?, read(certificate)?);
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(authority);
    let provider = api::tls::provider();
    #[expect(clippy::wildcard_enum_match_arm, reason = "every other error has words of its own")]
    let in_words = |error: Error| match error {
        Error::InvalidCertificate(
            CertificateError::Expired | CertificateError::ExpiredContext { .. },
        ) => "it has expired: create a new one and restart the node".to_owned(),
        Error::InvalidCertificate(
            CertificateError::UnknownIssuer | CertificateError::BadSignature,
        ) => {
            format!("it is not signed by {}", ca.display())
        }
        Error::InvalidCertificate(
            CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. },
        ) => format!("it is not valid for {name}"),
        Error::InconsistentKeys(_) => format!("{} is not the matching private key", key.display()),
        other => other.to_string(),
    };
    let verifier = WebPkiServerVerifier::builder_with_provider(Arc::new(roots), provider.clone());
    let verifier = verifier.build().map_err(|error| error.to_string())?;
    let server = ServerName::try_from(name).map_err(|error| error.to_string())?;
    let (own, between) = (&chain[0], &chain[1..]);
    let verified = verifier.verify_server_cert(own, between, &server, &[], UnixTime::now());
    verified.map_err(in_words)?;
    let private = read_text(key).map_err(|_| unreadable(key))?;
    let private = PrivateKeyDer::from_pem_slice(private.as_bytes()).map_err(|_| unreadable(key))?;
    CertifiedKey::from_der(chain, private, &provider).map_err(in_words)?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::init::Init;
    use cluster_config::folder::Authority;
    use std::fs::{copy, read_to_string, write};

    #[test]
    fn invalid_files_of_a_configuration_are_reported() {
        let dir = tempfile::tempdir().unwrap();
        let at = |name: &str| dir.path().join(name);
        Init::in_folder(&at("city")).write().unwrap();
        let found = || problems_of(&at("city/node1.toml")).unwrap().join("\n");
        assert_eq!(found(), "");
        for name in ["city/tls/ca.pem", "city/tls/node1.pem", "city/tls/node1-key.pem"] {
            let text = read_to_string(at(name)).unwrap();
            write(at(name), format!("\u{feff}{text}")).unwrap();
        }
        assert_eq!(found(), "", "nodes ignore a byte order mark");

        let ca = read_to_string(at("city/tls/ca-key.pem")).unwrap();
        let authority = Authority::of_key("marisol", &ca).unwrap();
        let old = authority.node_as_of(1, 2001).unwrap();
        write(at("city/tls/node1.pem"), old.certificate).unwrap();
        assert!(found().contains("tls.certificate: it has expired"), "{}", found());
        copy(at("city/tls/node2.pem"), at("city/tls/node1.pem")).unwrap();
        assert!(found().contains("it is not valid for node-1.marisol.fd"), "{}", found());
        write(at("city/tls/node1.pem"), authority.node(1).unwrap().certificate).unwrap();
        assert!(found().contains("node1-key.pem is not the matching private key"), "{}", found());
        let (other, _) = Authority::new("marisol").unwrap();
        write(at("city/tls/node1.pem"), other.node(1).unwrap().certificate).unwrap();
        assert!(found().contains("it is not signed by"), "{}", found());
        write(at("city/tls/node1.pem"), "hello").unwrap();
        write(at("city/secrets/city-key"), "hello").unwrap();
        write(at("city/token"), "\u{feff}\r\n").unwrap();
        let text = read_to_string(at("city/node1.toml")).unwrap();
        let relays = "adapter = \"http\"\ntoken_file = \"token\"\nsms_url = \"https://a.example\"";
        let relays = format!("[notices]\n{relays}");
        write(at("city/node1.toml"), text.replace("[notices]", &relays)).unwrap();
        let said = found();
        assert!(said.contains("node1.pem is not the expected kind of PEM file"), "{said}");
        assert!(said.contains("secrets.city_key: "), "{said}");
        assert!(said.contains("notices.token_file: ") && said.contains("token is empty"), "{said}");
        assert!(!said.contains("hello"), "it may be a key of something else");
        let of_directory = || problems_of(&at("city/directory.toml")).unwrap().join("\n");
        assert_eq!(of_directory(), "");
        write(at("city/boundary.geojson"), "hello").unwrap();
        let said = of_directory();
        assert!(
            said.starts_with("cities[0].boundary: ") && said.contains("not valid GeoJSON"),
            "{said}"
        );
        std::fs::remove_file(at("city/boundary.geojson")).unwrap();
        assert!(of_directory().contains("the file cannot be read: "), "{}", of_directory());
    }
}
