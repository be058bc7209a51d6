//! Converts uploaded pictures to a few small JPEG files, upright and without metadata such as the
//! place where they were taken.
//!
//! A small file can claim to be a huge picture. So its size is checked before it is decoded, and
//! only a few pictures are decoded at a time, each in a child process.

mod completeness;
mod jpeg_scans;

use crate::vault::{SealError, Vault};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use completeness::is_whole;
use domain::ids::{AccountId, OrderId};
use domain::image::{Image, ImageHash, PutImage, Variant};
use domain::limits::IMAGE_BYTES;
use domain::sealed::Sealed;
use image::codecs::jpeg::JpegEncoder;
use image::imageops::FilterType;
use image::{DynamicImage, ImageDecoder, ImageError, ImageFormat, ImageReader, Limits, RgbImage};
use node_process::memory::budget;
use node_process::parsers::{ParseError, Parser};
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use std::io::{self, Cursor};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Semaphore;

/// Converter of pictures, which runs in a child process. The pixels are limited, so a slow
/// conversion means a slow machine, and must not be reported as a picture that is too large.
pub const PARSER: Parser = Parser { name: "picture", seconds: 30, parse };
/// Maximum size of an upload in bytes.
pub const UPLOAD_BYTES: usize = 8 << 20;
/// Maximum number of pixels of an uploaded picture. Enough for photos from phones.
const PIXELS: u64 = 25_000_000;
/// Maximum width and height of an uploaded picture, in pixels.
const SIDE: u32 = 16_384;
/// Maximum width and height of a stored picture, in pixels.
const STORED_SIDE: u32 = 1_280;
/// Maximum memory for decoding one picture, in bytes.
const UNPACKED_BYTES: u64 = 160 << 20;
/// Maximum number of pictures that are decoded at the same time.
const AT_ONCE: usize = 2;
/// Maximum time that an upload waits until other pictures are decoded.
const TURN_WITHIN: Duration = Duration::from_secs(4);
/// JPEG qualities that are tried one after another, until the files of all widths together are
/// small enough.
const QUALITIES: [u8; 4] = [82, 70, 55, 40];

/// Converts uploaded pictures. Cheap to clone.
#[derive(Clone, Debug)]
pub struct Pictures {
    turns: Arc<Semaphore>,
}

/// Reason why an upload is rejected.
#[derive(Debug, thiserror::Error, Serialize, Deserialize)]
pub enum PictureError {
    /// The file is damaged, or not a JPEG, PNG or WebP picture.
    #[error("the file is not a readable JPEG, PNG or WebP picture")]
    Unreadable,
    /// The file is incomplete.
    #[error("the picture is incomplete: send the whole file again")]
    Cut,
    /// The picture has too many pixels, exceeds a cap, or stays too large at the lowest quality.
    #[error("a picture can have at most 25 million pixels, and at most 16384 on each side")]
    TooLarge,
    /// Too many pictures are being converted. A retry may succeed.
    #[error("the node is busy with other pictures: try again in a moment")]
    Busy,
    /// A private picture could not be encrypted.
    #[error(transparent)]
    #[serde(skip)]
    Closed(#[from] SealError),
    /// The thread that decoded the picture panicked.
    #[error("a picture could not be decoded")]
    #[serde(skip)]
    Failed(#[source] tokio::task::JoinError),
}

/// People who may see a picture.
#[derive(Clone, Copy, Debug)]
pub enum PictureAudience {
    /// Everybody, for example for a photo of a dish or of a restaurant's entrance.
    Everybody,
    /// Only the person who uploads it. The picture is encrypted with that person's key.
    Owner,
    /// The people involved in an order, for which the picture is a proof of delivery. It is
    /// encrypted with the customer's key, so that it is erased with the customer's data.
    Customer(AccountId, OrderId),
}

/// The converted JPEG file for one width.
struct ScaledJpeg {
    width: u32,
    bytes: Vec<u8>,
}

impl Default for Pictures {
    fn default() -> Self {
        Self::new()
    }
}

impl Pictures {
    /// Creates a converter that has no uploads to convert yet.
    pub fn new() -> Self {
        Self { turns: Arc::new(Semaphore::new(budget().scaled(AT_ONCE))) }
    }

    /// Converts an uploaded picture and returns the command that stores it. Private pictures are
    /// encrypted, and their hash reveals nothing about the content.
    ///
    /// # Errors
    /// If the file is not a valid picture, is too large, or too many uploads are waiting.
    pub async fn wish(
        &self,
        vault: &Vault,
        owner: AccountId,
        upload: bytes::Bytes,
        seen_by: PictureAudience,
    ) -> Result<PutImage, PictureError> {
        let closed_for = match seen_by {
            PictureAudience::Everybody => None,
            PictureAudience::Owner => Some(owner),
            PictureAudience::Customer(customer, _) => Some(customer),
        };
        let hash = name(vault, owner, &upload, seen_by);
        let mut ready = self.convert(upload).await?;
        if closed_for.is_some() {
            // Private pictures are many and rarely seen, so narrower files are made on request.
            ready.drain(..ready.len().saturating_sub(1));
        }
        let variant = |ready: ScaledJpeg| {
            let bytes = match closed_for {
                Some(whom) => vault.seal_bytes(whom, &ready.bytes)?,
                None => Sealed(ready.bytes),
            };
            Ok(Variant { width: ready.width, extension: "jpg".to_owned(), bytes })
        };
        let variants = ready.into_iter().map(variant).collect::<Result<_, SealError>>()?;
        let private = closed_for.is_some();
        let closed_for = closed_for.filter(|whom| *whom != owner);
        Ok(PutImage { hash, private, closed_for, variants })
    }

    /// Returns the file that fits a wanted width, like [`file`]. Makes a narrower one of a picture
    /// that is stored in one width.
    ///
    /// # Errors
    /// If too many pictures are being converted.
    pub async fn fitting(
        &self,
        vault: &Vault,
        image: &Image,
        width: u32,
    ) -> Result<Option<Vec<u8>>, PictureError> {
        let Some(stored) = file(vault, image, width) else { return Ok(None) };
        let narrowest = api::images::WIDTHS[0];
        if image.variants.iter().any(|variant| variant.width <= width.max(narrowest)) {
            return Ok(Some(stored));
        }
        let mut made = self.convert(stored.into()).await?;
        made.retain(|it| it.width <= width.max(narrowest));
        Ok(made.pop().map(|it| it.bytes))
    }

    /// Makes the files of all widths, as soon as it is this picture's turn.
    async fn convert(&self, upload: bytes::Bytes) -> Result<Vec<ScaledJpeg>, PictureError> {
        let turn = tokio::time::timeout(TURN_WITHIN, Arc::clone(&self.turns).acquire_owned());
        let Ok(Ok(turn)) = turn.await else {
            return Err(PictureError::Busy);
        };
        let result =
            Box::pin(PARSER.run(upload.into(), turn)).await.map_err(|error| match error {
                ParseError::TooCostly => PictureError::TooLarge,
                ParseError::Damaged => PictureError::Unreadable,
                ParseError::Unavailable(_) => PictureError::Busy,
                ParseError::Thread(error) => PictureError::Failed(error),
            })?;
        let files: EncodedFiles =
            serde_json::from_slice(&result).map_err(|_| PictureError::Unreadable)?;
        let decode = |(width, text)| Some(ScaledJpeg { width, bytes: STANDARD.decode(text).ok()? });
        files?.into_iter().map(decode).collect::<Option<_>>().ok_or(PictureError::Unreadable)
    }
}

/// Result of a child process: the width of each file, and its bytes in Base64.
type EncodedFiles = Result<Vec<(u32, String)>, PictureError>;

fn parse(upload: &[u8]) -> io::Result<Vec<u8>> {
    let encode = |file: ScaledJpeg| (file.width, STANDARD.encode(file.bytes));
    let files: EncodedFiles = make_ready(upload).map(|all| all.into_iter().map(encode).collect());
    Ok(serde_json::to_vec(&files)?)
}

/// Returns the file that fits a wanted width: the widest one that is not wider, or else the
/// narrowest. Private pictures are decrypted, so the caller must check first whether the reader may
/// see them. `None` if decryption fails.
pub fn file(vault: &Vault, image: &Image, width: u32) -> Option<Vec<u8>> {
    let fits = image.variants.iter().rev().find(|variant| variant.width <= width);
    let variant = fits.or(image.variants.first())?;
    if image.private {
        return vault.open_bytes(image.keyed_to(), &variant.bytes);
    }
    Some(variant.bytes.0.clone())
}

/// Computes the hash by which a picture is identified. The same picture has the same hash if it is
/// uploaded again.
pub fn name(vault: &Vault, owner: AccountId, upload: &[u8], seen_by: PictureAudience) -> ImageHash {
    match seen_by {
        // Hash of the content.
        PictureAudience::Everybody => first_half(Sha256::digest(upload).into()),
        PictureAudience::Owner => secret_name(vault, &[&owner.0], upload),
        // Different for each order, so that the picture can be deleted with the order.
        PictureAudience::Customer(_, order_id) => {
            secret_name(vault, &[&owner.0, &order_id.0], upload)
        }
    }
}

/// Computes the hash of a private picture with a secret key, so that nobody can test whether
/// somebody else has the same picture.
fn secret_name(vault: &Vault, of: &[&[u8; 16]], upload: &[u8]) -> ImageHash {
    let content: [u8; 32] = Sha256::digest(upload).into();
    let mut told = b"private picture".to_vec();
    of.iter().for_each(|id| told.extend_from_slice(*id));
    told.extend_from_slice(&content);
    first_half(vault.digest(&told).0)
}

fn first_half(digest: [u8; 32]) -> ImageHash {
    let mut half = [0; 16];
    half.copy_from_slice(&digest[..16]);
    ImageHash(half)
}

/// Decodes an uploaded picture and creates the files for all widths, at the highest quality at
/// which they are small enough together.
fn make_ready(upload: &[u8]) -> Result<Vec<ScaledJpeg>, PictureError> {
    let pictures = widths(unpack(upload)?);
    for quality in QUALITIES {
        let mut ready = Vec::with_capacity(pictures.len());
        for picture in &pictures {
            let mut bytes = Vec::new();
            JpegEncoder::new_with_quality(&mut bytes, quality)
                .encode_image(picture)
                .map_err(|_| PictureError::Unreadable)?;
            ready.push(ScaledJpeg { width: picture.width(), bytes });
        }
        // Encryption adds a few bytes to each file.
        let bytes: usize = ready.iter().map(|ready| ready.bytes.len() + 64).sum();
        if bytes <= IMAGE_BYTES {
            return Ok(ready);
        }
    }
    Err(PictureError::TooLarge)
}

fn unpack(upload: &[u8]) -> Result<DynamicImage, PictureError> {
    let format = image::guess_format(upload).map_err(|_| PictureError::Unreadable)?;
    let known = [ImageFormat::Jpeg, ImageFormat::Png, ImageFormat::WebP];
    if !known.contains(&format) {
        return Err(PictureError::Unreadable);
    }
    let mut reader = ImageReader::with_format(Cursor::new(upload), format);
    let mut limits = Limits::no_limits();
    limits.max_image_width = Some(SIDE);
    limits.max_image_height = Some(SIDE);
    limits.max_alloc = Some(UNPACKED_BYTES);
    reader.limits(limits);
    let mut decoder = reader.into_decoder().map_err(refusal)?;
    let (width, height) = decoder.dimensions();
    if width == 0 || height == 0 {
        return Err(PictureError::Unreadable);
    }
    if u64::from(width) * u64::from(height) > PIXELS {
        return Err(PictureError::TooLarge);
    }
    if !is_whole(upload, format) {
        return Err(PictureError::Cut);
    }
    // Without a readable orientation the picture is not rotated.
    let orientation = decoder.orientation().ok();
    let mut picture = DynamicImage::from_decoder(decoder).map_err(refusal)?;
    if let Some(orientation) = orientation {
        picture.apply_orientation(orientation);
    }
    Ok(picture)
}

#[expect(clippy::wildcard_enum_match_arm, reason = "only one of them is about size")]
fn refusal(error: ImageError) -> PictureError {
    match error {
        ImageError::Limits(_) => PictureError::TooLarge,
        _ => PictureError::Unreadable,
    }
}

/// Scales a picture to all widths, from narrow to wide. Each is made from the next wider one, and
/// none is wider than the original or higher than [`STORED_SIDE`].
fn widths(mut picture: DynamicImage) -> Vec<RgbImage> {
    if picture.height() > STORED_SIDE {
        picture = picture.resize(STORED_SIDE, STORED_SIDE, FilterType::CatmullRom);
    }
    let mut made: Vec<RgbImage> = Vec::with_capacity(api::images::WIDTHS.len());
    let own = picture.width();
    let mut wanted: Vec<u32> = api::images::WIDTHS.into_iter().filter(|w| *w < own).collect();
    if wanted.len() < api::images::WIDTHS.len() {
        wanted.push(own);
    }
    let mut widest = picture;
    for width in wanted.into_iter().rev() {
        if width < widest.width() {
            let height = u64::from(widest.height()) * u64::from(width);
            let height = (height / u64::from(widest.width())).max(1);
            let height = u32::try_from(height).unwrap_or(SIDE);
            widest = widest.resize_exact(width, height, FilterType::CatmullRom);
        }
        let flat = on_white(&widest);
        widest = DynamicImage::ImageRgb8(flat.clone());
        made.insert(0, flat);
    }
    made
}

/// Puts a transparent picture on a white background, since JPEG has no transparency.
fn on_white(picture: &DynamicImage) -> RgbImage {
    if !picture.color().has_alpha() {
        return picture.to_rgb8();
    }
    let picture = picture.to_rgba8();
    RgbImage::from_fn(picture.width(), picture.height(), |x, y| {
        let [red, green, blue, alpha] = picture.get_pixel(x, y).0;
        let over = |colour: u8| {
            let mixed = u32::from(colour) * u32::from(alpha) + 255 * (255 - u32::from(alpha));
            u8::try_from(mixed / 255).unwrap_or(u8::MAX)
        };
        image::Rgb([over(red), over(green), over(blue)])
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use image::{Rgb, Rgba, RgbaImage};

    /// A test picture that is red on the left and blue on the right.
    fn flag(width: u32, height: u32) -> RgbImage {
        RgbImage::from_fn(width, height, |x, _| {
            if x < width / 2 { Rgb([250, 0, 0]) } else { Rgb([0, 0, 250]) }
        })
    }

    fn jpeg(picture: &RgbImage) -> Vec<u8> {
        let mut bytes = Vec::new();
        JpegEncoder::new_with_quality(&mut bytes, 90).encode_image(picture).unwrap();
        bytes
    }

    /// Adds metadata to a JPEG file, as phones do: a position, and a rotation by 90 degrees to the
    /// right.
    fn turned(jpeg: &[u8]) -> Vec<u8> {
        let mut note =
            b"Exif\0\0II*\0\x08\0\0\0\x01\0\x12\x01\x03\0\x01\0\0\0\x06\0\0\0\0\0\0\0".to_vec();
        note.extend_from_slice(b"GPS 43.55,-5.92");
        let length = u16::try_from(note.len() + 2).unwrap().to_be_bytes();
        let mut bytes = jpeg[..2].to_vec();
        bytes.extend_from_slice(&[0xff, 0xe1]);
        bytes.extend_from_slice(&length);
        bytes.extend_from_slice(&note);
        bytes.extend_from_slice(&jpeg[2..]);
        bytes
    }

    fn sizes(upload: &[u8]) -> Vec<(u32, u32)> {
        let ready = make_ready(upload).unwrap();
        let size = |ready: &ScaledJpeg| {
            let picture = image::load_from_memory(&ready.bytes).unwrap();
            assert_eq!(picture.width(), ready.width);
            (picture.width(), picture.height())
        };
        ready.iter().map(size).collect()
    }

    #[test]
    fn picture_is_scaled_down_but_never_up() {
        assert_eq!(sizes(&jpeg(&flag(1600, 800))), [(320, 160), (640, 320), (1280, 640)]);
        assert_eq!(sizes(&jpeg(&flag(1280, 640))), [(320, 160), (640, 320), (1280, 640)]);
        assert_eq!(sizes(&jpeg(&flag(500, 300))), [(320, 192), (500, 300)]);
        assert_eq!(sizes(&jpeg(&flag(40, 20))), [(40, 20)]);
        assert_eq!(sizes(&jpeg(&flag(2000, 1))), [(320, 1), (640, 1), (1280, 1)]);
    }

    #[test]
    fn exif_rotation_is_applied_and_metadata_removed() {
        let upload = turned(&jpeg(&flag(400, 200)));
        assert_eq!(sizes(&upload), [(200, 400)]);
        let ready = make_ready(&upload).unwrap();
        let picture = image::load_from_memory(&ready[0].bytes).unwrap().to_rgb8();
        assert!(picture.get_pixel(100, 20).0[0] > 200, "red has come to the top");
        assert!(picture.get_pixel(100, 380).0[2] > 200, "blue to the bottom");
        for word in [&b"Exif"[..], b"GPS"] {
            assert!(upload.windows(word.len()).any(|part| part == word));
            assert!(!ready[0].bytes.windows(word.len()).any(|part| part == word));
        }
    }

    #[test]
    fn transparent_png_and_webp_get_a_white_background() {
        let clear = RgbaImage::from_pixel(64, 64, Rgba([10, 20, 30, 0]));
        for format in [ImageFormat::Png, ImageFormat::WebP] {
            let mut upload = Cursor::new(Vec::new());
            DynamicImage::ImageRgba8(clear.clone()).write_to(&mut upload, format).unwrap();
            let ready = make_ready(upload.get_ref()).unwrap();
            let picture = image::load_from_memory(&ready[0].bytes).unwrap().to_rgb8();
            assert!(picture.get_pixel(30, 30).0.iter().all(|colour| *colour > 250), "{format:?}");
        }
    }

    #[test]
    fn picture_with_huge_declared_size_is_rejected() {
        let mut upload = jpeg(&flag(64, 64));
        let start = upload.windows(2).position(|pair| pair == [0xff, 0xc0]).unwrap();
        for (height, width) in [(16_000_u16, 16_000_u16), (65_000, 65_000), (20_000, 10)] {
            upload[start + 5..start + 7].copy_from_slice(&height.to_be_bytes());
            upload[start + 7..start + 9].copy_from_slice(&width.to_be_bytes());
            assert!(matches!(make_ready(&upload), Err(PictureError::TooLarge)), "{height}");
        }
    }

    #[test]
    fn incomplete_picture_is_rejected() {
        let dish = RgbImage::from_fn(400, 200, |x, y| Rgb([x as u8, y as u8, (x * y) as u8]));
        let whole = jpeg(&dish);
        for cut in [whole.len() / 2, whole.len() * 9 / 10, whole.len() - 2] {
            assert!(matches!(make_ready(&whole[..cut]), Err(PictureError::Cut)), "{cut}");
        }
        let ended = [&whole[..whole.len() / 2], &[0xff, 0xd9]].concat();
        assert!(matches!(make_ready(&ended), Err(PictureError::Cut)), "with an end marker");
        let mut png = Cursor::new(Vec::new());
        DynamicImage::ImageRgb8(dish).write_to(&mut png, ImageFormat::Png).unwrap();
        let half = &png.get_ref()[..png.get_ref().len() / 2];
        assert!(matches!(make_ready(half), Err(PictureError::Cut)));
    }

    #[test]
    fn file_that_is_not_a_picture_is_rejected() {
        let whole = jpeg(&flag(400, 200));
        let mut noise = whole.clone();
        noise[2..40].fill(7);
        let uploads = [&b""[..], b"hello", b"GIF89a\x01\0\x01\0", b"<svg/>", &whole[..20], &noise];
        for upload in uploads {
            assert!(matches!(make_ready(upload), Err(PictureError::Unreadable)));
        }
    }

    #[tokio::test]
    async fn private_picture_is_encrypted_and_has_a_keyed_hash() {
        let (alice, bob) = (AccountId([1; 16]), AccountId([2; 16]));
        let dir = tempfile::tempdir().unwrap();
        let vault = crate::vault::of_people(dir.path(), &[alice, bob]);
        let pictures = Pictures::new();
        let upload = bytes::Bytes::from(jpeg(&flag(700, 300)));
        let open =
            pictures.wish(&vault, alice, upload.clone(), PictureAudience::Everybody).await.unwrap();
        let closed =
            pictures.wish(&vault, alice, upload.clone(), PictureAudience::Owner).await.unwrap();
        let of_bob =
            pictures.wish(&vault, bob, upload.clone(), PictureAudience::Owner).await.unwrap();
        assert_eq!(open.hash.0[..], Sha256::digest(&upload)[..16]);
        assert_ne!(closed.hash, open.hash);
        assert_ne!(closed.hash, of_bob.hash);
        let again =
            pictures.wish(&vault, alice, upload.clone(), PictureAudience::Owner).await.unwrap();
        assert_eq!(again.hash, closed.hash, "the same upload is the same picture");
        let kept = |wish: PutImage, owner| Image {
            stored_at: None,
            cold: None,
            hash: wish.hash,
            owner,
            private: wish.private,
            closed_for: wish.closed_for,
            variants: wish.variants,
            revision: 1,
        };
        let (open, closed) = (kept(open, alice), kept(closed, alice));
        assert_eq!((open.variants.len(), closed.variants.len()), (3, 1));
        assert_ne!(open.variants[2].bytes, closed.variants[0].bytes);
        assert_eq!(file(&vault, &closed, 1280), file(&vault, &open, 1280));
        for (asked, width) in [(1, 320), (320, 320), (639, 320), (640, 640), (1280, 700)] {
            for picture in [&open, &closed] {
                let seen = pictures.fitting(&vault, picture, asked).await.unwrap().unwrap();
                assert_eq!(image::load_from_memory(&seen).unwrap().width(), width);
            }
        }
        let stolen = Image { owner: bob, ..closed };
        assert_eq!(file(&vault, &stolen, 320), None);

        let shown = |order: u8| PictureAudience::Customer(bob, OrderId([order; 16]));
        let of_bobs_door = pictures.wish(&vault, alice, upload.clone(), shown(1)).await.unwrap();
        assert_ne!(of_bobs_door.hash, again.hash);
        let another_time = pictures.wish(&vault, alice, upload, shown(2)).await.unwrap();
        assert_ne!(of_bobs_door.hash, another_time.hash);
        let of_bobs_door = kept(of_bobs_door, alice);
        assert!(file(&vault, &of_bobs_door, 320).is_some());
        let not_alices = Image { closed_for: None, ..of_bobs_door };
        assert_eq!(file(&vault, &not_alices, 320), None, "bob's key alone opens it");
    }
}
