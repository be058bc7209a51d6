//! Sources of keys that a node loads when it starts. The configuration never contains a key, so it
//! can be shown to others.

use serde::{Deserialize, Serialize};
use std::fmt;
use std::path::{Path, PathBuf};
use std::str::FromStr;

/// Source of a key. A text that matches no other source is the path of a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub enum KeySource {
    /// `city`: derived from the city's master key.
    City,
    /// A file that only its owner can read.
    File(PathBuf),
    /// `env:NAME`: an environment variable.
    Variable(String),
    /// `run:PROGRAM ARGUMENT ..`: the output of a program, for example of a key service's command.
    /// It runs without a shell. Arguments are separated by spaces.
    Program {
        /// Program, searched in `PATH` like in a shell.
        program: PathBuf,
        /// Arguments of the program.
        arguments: Vec<String>,
    },
}

/// The text is not a valid source of a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("must be the path of a key file, env:NAME, run:PROGRAM ARGUMENT .., or city")]
pub struct KeySourceError;

impl FromStr for KeySource {
    type Err = KeySourceError;

    fn from_str(text: &str) -> Result<Self, KeySourceError> {
        if text == "city" {
            return Ok(Self::City);
        }
        if let Some(name) = text.strip_prefix("env:") {
            let is_name = |name: &str| !name.is_empty() && !name.contains(['=', '\0', ' ']);
            return is_name(name).then(|| Self::Variable(name.to_owned())).ok_or(KeySourceError);
        }
        if let Some(line) = text.strip_prefix("run:") {
            let mut words = line.split(' ').filter(|word| !word.is_empty()).map(str::to_owned);
            let program = words.next().ok_or(KeySourceError)?.into();
            return Ok(Self::Program { program, arguments: words.collect() });
        }
        if text.is_empty() || is_scheme(text) || is_a_key(text) {
            return Err(KeySourceError);
        }
        Ok(Self::File(text.into()))
    }
}

/// Whether the text begins with a scheme, that is a word and a colon, and so is not the path of a
/// file.
fn is_scheme(text: &str) -> bool {
    let first = text.split_once(':').map(|(first, _)| first);
    first.is_some_and(|first| first.chars().all(|letter| letter.is_ascii_alphanumeric()))
}

/// Whether the text is an encryption key in base64 and not its source. If it were taken as a file
/// name, the key would appear in error messages.
fn is_a_key(text: &str) -> bool {
    let of_base64 = |letter: char| letter.is_ascii_alphanumeric() || "+/".contains(letter);
    text.strip_suffix('=').is_some_and(|most| most.len() == 43 && most.chars().all(of_base64))
}

impl fmt::Display for KeySource {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::City => f.write_str("city"),
            Self::File(path) => write!(f, "{}", path.display()),
            Self::Variable(name) => write!(f, "env:{name}"),
            Self::Program { program, arguments } => {
                write!(f, "run:{}", program.display())?;
                arguments.iter().try_for_each(|word| write!(f, " {word}"))
            }
        }
    }
}

impl TryFrom<String> for KeySource {
    type Error = KeySourceError;

    fn try_from(text: String) -> Result<Self, KeySourceError> {
        text.parse()
    }
}

impl From<KeySource> for String {
    fn from(source: KeySource) -> Self {
        source.to_string()
    }
}

impl KeySource {
    /// Path of the file. `None` for other sources.
    pub fn file(&self) -> Option<&Path> {
        match self {
            Self::File(path) => Some(path),
            Self::City | Self::Variable(_) | Self::Program { .. } => None,
        }
    }

    /// Makes the path of a file absolute, starting from `base_dir`.
    pub(crate) fn root(&mut self, base_dir: &Path) {
        if let Self::File(path) = self {
            *path = base_dir.join(&*path);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn key_source_is_parsed_from_text_and_formatted_as_the_same_text() {
        let read = |text: &str| text.parse::<KeySource>();
        let program = |program: &str, words: &[&str]| KeySource::Program {
            program: program.into(),
            arguments: words.iter().map(|word| (*word).to_owned()).collect(),
        };
        for (text, source) in [
            ("city", KeySource::City),
            ("./city", KeySource::File("./city".into())),
            ("secrets/a key", KeySource::File("secrets/a key".into())),
            ("./a:b", KeySource::File("./a:b".into())),
            ("env:FD_CITY_KEY", KeySource::Variable("FD_CITY_KEY".to_owned())),
            ("run:/opt/unwrap", program("/opt/unwrap", &[])),
            ("run:kms decrypt --key fd", program("kms", &["decrypt", "--key", "fd"])),
        ] {
            assert_eq!(read(text).as_ref(), Ok(&source));
            assert_eq!(source.to_string(), text);
        }
        let key = format!("{}=", "B".repeat(43));
        for wrong in ["", "env:", "env:A=B", "run:", "run:  ", "ENV:A", "vault:secret/fd", &key] {
            assert_eq!(read(wrong), Err(KeySourceError), "{wrong}");
        }
        assert_eq!(read("run:kms  decrypt"), Ok(program("kms", &["decrypt"])));
    }
}
