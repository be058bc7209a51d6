//! Embeds the web apps into `fdnode`: every file of `web/dist`, with compressed copies.
//! `src/http/site/apps.rs` includes the generated table of these files.
//!
//! `web/dist` is committed, so the build needs neither Node.js nor a network. A hash over all files
//! becomes a part of their addresses, such as `/assets/0123456789abcdef/customer.js`, so that
//! browsers may cache them for good.

use data_encoding::HEXLOWER;
use sha2::{Digest, Sha256};
use std::error::Error;
use std::fmt::Write as _;
use std::io::{self, Write as _};
use std::path::Path;
use std::{env, fs};

/// Folder of the built apps, relative to this crate.
const BUNDLE: &str = "../web/dist";
/// Folders in `web/dist`, one for each app. The names are those of `api::apps`.
const APPS: [&str; 4] = ["customer", "kitchen", "courier", "desk"];
/// Files that the folder of each app must contain.
const EACH: [&str; 3] = ["index.html", "sw.js", "app.webmanifest"];
/// Path in the files of `web/dist` by which they refer to each other. The build replaces `HASH`
/// with the hash over all files.
const PLACEHOLDER: &str = "/assets/HASH/";
/// Length in bytes of the hash in the URLs of the apps' files. It is computed over all files.
const NAME_BYTES: usize = 8;
/// Window size for Brotli compression, as a power of two. Larger than any file.
const WINDOW: u32 = 22;
/// Size of the buffer for Brotli compression, in bytes.
const BUFFER_BYTES: usize = 1 << 16;

fn main() {
    println!("cargo:rerun-if-changed=build.rs");
    println!("cargo:rerun-if-changed={BUNDLE}");
    if let Err(why) = pack() {
        println!("cargo::error={why}");
    }
}

fn pack() -> Result<(), Box<dyn Error>> {
    let files = read()?;
    let bundle = name_of(&files);
    let out = env::var("OUT_DIR")?;
    fs::create_dir_all(Path::new(&out).join("apps"))?;
    let mut table = format!(
        "/// Names what is in all files.\npub(super) const BUNDLE: &str = \"{bundle}\";\n\n\
         /// Every file of `web/dist`, by name.\nstatic FILES: &[File] = &[\n"
    );
    for (place, (name, bytes)) in files.iter().enumerate() {
        // Writes a copy down, and says how Rust reads it.
        let kept = |copy: &[u8], way: &str| -> io::Result<String> {
            let path = format!("apps/{place}.{way}");
            fs::write(Path::new(&out).join(&path), copy)?;
            Ok(format!("include_bytes!(concat!(env!(\"OUT_DIR\"), \"/{path}\"))"))
        };
        let (kind, is_text) = kind_of(name)?;
        let (mut brotli, mut gzip) = ("None".to_owned(), "None".to_owned());
        let plain = if is_text {
            let text =
                std::str::from_utf8(bytes).map_err(|why| format!("web/dist/{name}: {why}"))?;
            let text = text.replace(PLACEHOLDER, &format!("/assets/{bundle}/"));
            brotli = format!("Some({})", kept(&with_brotli(text.as_bytes())?, "br")?);
            gzip = format!("Some({})", kept(&with_gzip(text.as_bytes())?, "gz")?);
            kept(text.as_bytes(), "plain")?
        } else {
            kept(bytes, "plain")?
        };
        writeln!(
            table,
            "    File {{ name: {name:?}, kind: {kind:?}, plain: {plain}, brotli: {brotli}, \
             gzip: {gzip} }},"
        )?;
    }
    table.push_str("];\n");
    Ok(fs::write(Path::new(&out).join("apps.rs"), table)?)
}

/// Files as pairs of a path relative to `web/dist` and the content.
type Files = Vec<(String, Vec<u8>)>;

/// Reads all files of `web/dist`. Fails if an app lacks one of its files.
fn read() -> Result<Files, Box<dyn Error>> {
    let (folder, mut files) = (Path::new(BUNDLE), Vec::new());
    if folder.is_dir() {
        read_below(folder, "", &mut files)?;
    }
    files.sort();
    for wanted in APPS.iter().flat_map(|app| EACH.map(|file| format!("{app}/{file}"))) {
        if !files.iter().any(|(name, _)| *name == wanted) {
            let what = format!(
                "web/dist/{wanted} is missing: take web/dist from git, or run `cargo xtask web`, \
                 which needs Node 26 or newer"
            );
            return Err(what.into());
        }
    }
    Ok(files)
}

fn read_below(folder: &Path, above: &str, files: &mut Files) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let name = format!("{above}{}", entry.file_name().to_string_lossy());
        if entry.file_type()?.is_dir() {
            read_below(&entry.path(), &format!("{name}/"), files)?;
        } else {
            files.push((name, fs::read(entry.path())?));
        }
    }
    Ok(())
}

/// Computes a hash over the names and contents of files. It is the same on every machine.
fn name_of(files: &[(String, Vec<u8>)]) -> String {
    let mut hash = Sha256::new();
    for (name, bytes) in files {
        hash.update(format!("{name}\0{}\0", bytes.len()));
        hash.update(bytes);
    }
    HEXLOWER.encode(&hash.finalize()[..NAME_BYTES])
}

/// Returns the media type of a file, and whether it is a text file. Text files are compressed.
fn kind_of(name: &str) -> Result<(&'static str, bool), String> {
    let ending = name.rsplit_once('.').map(|(_, ending)| ending);
    Ok(match ending.unwrap_or_default() {
        "html" => ("text/html; charset=utf-8", true),
        "js" => ("text/javascript; charset=utf-8", true),
        "css" => ("text/css; charset=utf-8", true),
        "webmanifest" => ("application/manifest+json", true),
        "json" => ("application/json", true),
        "svg" => ("image/svg+xml", true),
        "txt" => ("text/plain; charset=utf-8", true),
        "png" => ("image/png", false),
        "jpg" => ("image/jpeg", false),
        "webp" => ("image/webp", false),
        "woff2" => ("font/woff2", false),
        _ => return Err(format!("web/dist/{name}: say in node/build.rs what kind of file it is")),
    })
}

fn with_brotli(bytes: &[u8]) -> io::Result<Vec<u8>> {
    // The best takes a minute where this script is not optimised, and saves a tenth.
    let is_release = env::var("PROFILE").is_ok_and(|profile| profile == "release");
    let quality = if is_release { 11 } else { 5 };
    let mut packed = brotli::CompressorWriter::new(Vec::new(), BUFFER_BYTES, quality, WINDOW);
    packed.write_all(bytes)?;
    Ok(packed.into_inner())
}

fn with_gzip(bytes: &[u8]) -> io::Result<Vec<u8>> {
    let mut packed = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::best());
    packed.write_all(bytes)?;
    packed.finish()
}
