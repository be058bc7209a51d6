//! The first line of an object: JSON with its format, the release that wrote it and further fields.
//! The remaining bytes are the body.

use crate::error::Error;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

/// Newest format version of the names of backup objects, and of all objects with a JSON header
/// line. Increased only with a new feature level of the city. Format 2 stands for the folders of
/// writers, and only the object `city` has it.
pub(crate) const FORMAT: u32 = 2;
/// Format of all other objects, which releases up to 0.4 read too.
const FIRST_FORMAT: u32 = 1;

/// JSON header of a backup object: the fields that all objects have, and those of its type.
#[derive(Debug, Serialize, Deserialize)]
struct Head<T> {
    format: u32,
    release: String,
    #[serde(flatten)]
    of: T,
}

/// Header without type-specific fields. Used to parse only the fields that all headers have, in
/// every format version.
#[derive(Debug, Deserialize)]
struct EmptyHeadBody {}

pub(crate) fn write(release: &str, of: &impl Serialize, body: &[u8]) -> Vec<u8> {
    write_as(FIRST_FORMAT, release, of, body)
}

pub(crate) fn write_as(format: u32, release: &str, of: &impl Serialize, body: &[u8]) -> Vec<u8> {
    let head = Head { format, release: release.to_owned(), of };
    let mut bytes = serde_json::to_vec(&head).expect("the keys of a head are texts");
    bytes.push(b'\n');
    bytes.extend_from_slice(body);
    bytes
}

/// Splits the backup object named `what` into its parsed JSON header and its body.
pub(crate) fn read<'b, T: DeserializeOwned>(
    what: &str,
    bytes: &'b [u8],
) -> Result<(T, &'b [u8]), Error> {
    parse(what, bytes).map(|(head, body)| (head.of, body))
}

/// Returns the format of the backup object named `what`.
pub(crate) fn format_of(what: &str, bytes: &[u8]) -> Result<u32, Error> {
    Ok(parse::<EmptyHeadBody>(what, bytes)?.0.format)
}

fn parse<'b, T: DeserializeOwned>(
    what: &str,
    bytes: &'b [u8],
) -> Result<(Head<T>, &'b [u8]), Error> {
    let end = bytes.iter().position(|byte| *byte == b'\n');
    let end = end.ok_or_else(|| Error::damaged(what, "it has no head"))?;
    let (line, body) = (&bytes[..end], &bytes[end + 1..]);
    let unread = |error: serde_json::Error| Error::damaged(what, error);
    let known: Head<EmptyHeadBody> = serde_json::from_slice(line).map_err(unread)?;
    if known.format > FORMAT {
        return Err(Error::NewerFormat {
            what: what.to_owned(),
            found: known.format,
            supported: FORMAT,
            release: format!("release {} or a later one", known.release),
        });
    }
    Ok((serde_json::from_slice(line).map_err(unread)?, body))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    struct IndexBody {
        index: u64,
    }

    #[test]
    fn backup_object_in_newer_format_is_rejected_naming_the_release_it_needs() {
        let bytes = write("0.2.0", &IndexBody { index: 7 }, b"body");
        assert_eq!(bytes, b"{\"format\":1,\"release\":\"0.2.0\",\"index\":7}\nbody");
        assert_eq!(read::<IndexBody>("x", &bytes).unwrap(), (IndexBody { index: 7 }, &b"body"[..]));
        let newer = b"{\"format\":3,\"release\":\"0.9.1\",\"place\":\"7\"}\nbody";
        let refused = read::<IndexBody>("0/log/7", newer).unwrap_err().to_string();
        assert!(refused.contains("use release 0.9.1 or a later one"), "{refused}");
        assert!(matches!(read::<IndexBody>("x", b"{}").unwrap_err(), Error::Damaged { .. }));
    }
}
