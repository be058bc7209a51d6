//! Images. Images of dishes are public; proofs of delivery and photos of claims are encrypted.

pub(crate) mod put;

pub use put::PutImage;

use crate::cold::BlockPlace;
use crate::ids::AccountId;
use crate::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

/// Id of an image: the first 16 bytes of the SHA-256 of the upload. The same image has the same id,
/// and a changed one has a new address, so caches never need to be cleared.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub struct ImageHash(pub [u8; 16]);

/// The text is not 32 hexadecimal digits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a picture's name has 32 hexadecimal digits")]
pub struct ImageHashError;

impl fmt::Display for ImageHash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|byte| write!(f, "{byte:02x}"))
    }
}

impl fmt::Debug for ImageHash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl FromStr for ImageHash {
    type Err = ImageHashError;

    fn from_str(text: &str) -> Result<Self, ImageHashError> {
        if text.len() != 32 || !text.bytes().all(|b| b.is_ascii_hexdigit()) {
            return Err(ImageHashError);
        }
        u128::from_str_radix(text, 16).map(|n| Self(n.to_be_bytes())).map_err(|_| ImageHashError)
    }
}

impl TryFrom<String> for ImageHash {
    type Error = ImageHashError;

    fn try_from(text: String) -> Result<Self, ImageHashError> {
        text.parse()
    }
}

impl From<ImageHash> for String {
    fn from(hash: ImageHash) -> Self {
        hash.to_string()
    }
}

/// An image in all its sizes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Image {
    pub hash: ImageHash,
    /// The person who uploaded the image first.
    pub owner: AccountId,
    /// Whether the image is encrypted and only visible to the people concerned.
    pub private: bool,
    /// Person whose key encrypts the image, if it is not the owner. A courier's photo of a door is
    /// encrypted with the customer's key, so that it is erased with the customer.
    #[serde(default)]
    pub closed_for: Option<AccountId>,
    /// Sizes of the image, smallest first. Empty if they are in cold storage.
    pub variants: Vec<Variant>,
    /// Time of the upload. `None` below feature level 3.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stored_at: Option<Timestamp>,
    /// Block of cold storage that has the sizes. `None` while they are in the state.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cold: Option<BlockPlace>,
    /// Index of the log entry that stored the image.
    pub revision: u64,
}

impl Image {
    /// The person whose key decrypts the image, if it is private.
    pub fn keyed_to(&self) -> AccountId {
        self.closed_for.unwrap_or(self.owner)
    }
}

/// An image at one size.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Variant {
    /// Width in pixels.
    pub width: u32,
    /// `jpg`, `png` or `webp`.
    pub extension: String,
    /// The file, encrypted if the image is private.
    pub bytes: crate::sealed::Sealed,
}

impl fmt::Debug for Variant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{} ({} bytes)", self.width, self.extension, self.bytes.0.len())
    }
}
