//! Reads files in the formats that editors, shells and other programs write.

use anyhow::Context;
use serde::de::{DeserializeOwned, IgnoredAny};
use std::collections::BTreeMap;
use std::io::Read;
use std::path::Path;

/// Reads the text of a file, or of stdin if the name is `-`.
///
/// # Errors
/// If the file cannot be read, or is not text.
pub(crate) fn text(file: &Path) -> anyhow::Result<String> {
    let text = if file.as_os_str() == "-" {
        let mut bytes = Vec::new();
        std::io::stdin().read_to_end(&mut bytes).and_then(|_| cluster_config::decoded(bytes))
    } else {
        cluster_config::read_text(file)
    };
    text.with_context(|| format!("reading {}", file.display()))
}

/// Reads a JSON file as the given type.
///
/// # Errors
/// If the file cannot be read, or does not match the type.
pub(crate) fn read<T: DeserializeOwned>(file: &Path) -> anyhow::Result<T> {
    shaped(file, &text(file)?)
}

/// Parses the text of a JSON file as the given type.
///
/// # Errors
/// If the text does not match the type. The error says what is wrong, and where.
pub(crate) fn shaped<T: DeserializeOwned>(file: &Path, text: &str) -> anyhow::Result<T> {
    let read = api::strict_json::read(text.as_bytes());
    read.with_context(|| format!("{} does not have the expected format", file.display()))
}

/// Whether a text is a JSON object with at least these fields. Used to recognise the output of
/// `--json`, which may be sent back although it has more fields than the API accepts.
pub(crate) fn has(text: &str, members: &[&str]) -> bool {
    let found: BTreeMap<String, IgnoredAny> = serde_json::from_str(text).unwrap_or_default();
    members.iter().all(|member| found.contains_key(*member))
}

/// Whether a text is an object without fields.
pub(crate) fn is_empty(text: &str) -> bool {
    serde_json::from_str::<BTreeMap<String, IgnoredAny>>(text).is_ok_and(|found| found.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;
    use api::terms::{Fees, Zones};

    fn told<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, String> {
        let dir = tempfile::tempdir().unwrap();
        let file = dir.path().join("file.json");
        std::fs::write(&file, bytes).unwrap();
        read(&file).map_err(|error| format!("{error:#}"))
    }

    #[test]
    fn file_encoding_does_not_change_the_content() {
        let json = r#"{"service": 99.0, "bag": 10}"#;
        let wide = |text: &str| text.encode_utf16().flat_map(u16::to_le_bytes).collect();
        let saved: [Vec<u8>; 4] = [
            json.into(),
            format!("\u{feff}{json}\r\n").into(),
            wide(&format!("\u{feff}{json}")),
            json.replace(", ", ",\r\n\t").into(),
        ];
        for bytes in saved {
            let fees: Fees = told(&bytes).unwrap();
            assert_eq!((fees.service, fees.bag), (99, 10));
        }
    }

    #[test]
    fn error_about_an_invalid_json_file_names_the_wrong_field() {
        for (text, why) in [
            ("[]", "must be an object, not a list"),
            (r#"{"delivery": [199]}"#, "/delivery: must be an object, not a list"),
            (r#"{"bag": 9.5}"#, "/bag: invalid type: floating point `9.5`"),
            (r#"{"bagg": 9}"#, "/bagg: unknown field `bagg`"),
        ] {
            let said = told::<Fees>(text.as_bytes()).unwrap_err();
            assert!(
                said.contains("file.json does not have the expected format") && said.contains(why),
                "{said}"
            );
        }
        assert!(told::<Zones>(b"{\"zones\": [\"caf\xe9\"]}").unwrap_err().contains("UTF-8"));
    }
}
