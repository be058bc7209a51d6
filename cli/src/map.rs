//! `fdctl map`: creates the map that nodes serve to the apps, and the roads for couriers.

mod prepare_roads;
mod upload;

use crate::connection::GlobalOptions;
use crate::exit::Exit;
use crate::output::{Output, facts};
use anyhow::{Context, bail};
use city_map::{Bounds, BuiltMap};
use indicatif::{ProgressBar, ProgressStyle};
use serde::Serialize;
use std::fs::File;
use std::io::Write;
use std::path::{Path, PathBuf};

/// Steps of the progress bar.
const STEPS: f64 = 1_000.0;

/// Create the city map that apps show, and the roads for travel times
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// Upload an OpenStreetMap extract, from which the city makes its map and roads
    ///
    /// All nodes use them without a restart. Without a choice of the boundary, the city keeps its
    /// present one, or the areas of the extract are listed. Repeat the command to continue.
    Upload(upload::UploadMapArgs),
    /// Show the uploaded map, and the progress of an upload
    Status,
    /// Cancel the open upload; the city keeps its map
    Cancel,
    /// Create a map with address search from an OpenStreetMap extract
    ///
    /// Copy the map to each node and set `[map] file` in its configuration. docs/operate/map.md
    /// explains where to get extracts.
    Make(MakeMapArgs),
    /// Prepare the roads of an OpenStreetMap extract for travel times and routes
    ///
    /// Copy the file to each node and set `[map] roads` in its configuration. See
    /// docs/operate/roads.md.
    #[command(visible_alias = "build")]
    Roads(prepare_roads::RoadsArgs),
}

/// The arguments of `map make`.
#[derive(Debug, clap::Args)]
pub(crate) struct MakeMapArgs {
    /// OpenStreetMap extract (FILE.osm.pbf), or a drawn city (FILE.geojson)
    file: PathBuf,
    /// File to write; an existing one is replaced
    #[arg(long, default_value = "city.map")]
    out: PathBuf,
    /// Use only this part of the extract: WEST,SOUTH,EAST,NORTH in degrees
    #[arg(long, allow_hyphen_values = true, value_parser = read_bounds)]
    bbox: Option<Bounds>,
}

fn read_bounds(text: &str) -> Result<Bounds, String> {
    let numbers: Result<Vec<f64>, _> = text.split(',').map(|part| part.trim().parse()).collect();
    match numbers.as_deref() {
        Ok(&[west, south, east, north]) if west < east && south < north => {
            Ok(Bounds { west, south, east, north })
        }
        Ok(_) | Err(_) => {
            Err("enter west, south, east and north, such as -8.63,41.12,-8.59,41.16".to_owned())
        }
    }
}

/// Description of the map file.
#[derive(Debug, Serialize)]
struct Summary {
    file: String,
    bytes: usize,
    hash: String,
    bounds: Bounds,
    attribution: String,
    tiles: usize,
    streets: usize,
    addresses: usize,
    places: usize,
}

/// Runs a command of `fdctl map`.
///
/// # Errors
/// If the file is not an extract or drawing, the area is empty, or the map cannot be written.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let output = global.output();
    match command {
        Command::Upload(upload) => Box::pin(upload.run(global)).await,
        Command::Status => upload::status(global, false).await,
        Command::Cancel => upload::status(global, true).await,
        Command::Make(make) => make.run(output),
        Command::Roads(roads) => roads.run(output),
    }
}

impl MakeMapArgs {
    fn run(self, output: Output) -> anyhow::Result<Exit> {
        let BuiltMap { bytes, facts, counts } = self.made()?;
        write(&self.out, &bytes).with_context(|| format!("writing {}", self.out.display()))?;
        let summary = Summary {
            file: self.out.display().to_string(),
            bytes: bytes.len(),
            hash: facts.hash,
            bounds: facts.bounds,
            attribution: facts.attribution,
            tiles: counts.tiles,
            streets: counts.streets,
            addresses: counts.addresses,
            places: counts.places,
        };
        output.value(&summary, || shown(&summary))?;
        Ok(Exit::Yes)
    }

    fn made(&self) -> anyhow::Result<BuiltMap> {
        let name = self.file.display().to_string();
        let made = match name.to_lowercase() {
            lower if lower.ends_with(".pbf") => {
                let bar = progress_bar("reading");
                let tell = |part: f64| bar.set_position((part * STEPS) as u64);
                let made = city_map::from_extract(&self.file, self.bbox, &tell);
                bar.finish_and_clear();
                made
            }
            lower if lower.ends_with("json") && self.bbox.is_none() => {
                city_map::from_drawing(&crate::files::text(&self.file)?)
            }
            lower if lower.ends_with("json") => {
                bail!("--bbox is only for extracts; a GeoJSON file has its own in `bbox`")
            }
            _ => bail!("{name}: the name must end in .osm.pbf or .geojson"),
        };
        made.with_context(|| format!("creating a map from {name}"))
    }
}

fn progress_bar(message: &'static str) -> ProgressBar {
    let template = "{msg:>8} {wide_bar} {percent:>3} %  {eta}";
    let style = ProgressStyle::with_template(template).expect("the template is right");
    ProgressBar::new(STEPS as u64).with_message(message).with_style(style)
}

/// Writes a file completely or not at all, because a node may start and read it at the same time.
fn write(path: &Path, bytes: &[u8]) -> std::io::Result<()> {
    let mut part = path.as_os_str().to_owned();
    part.push(".part");
    let written = File::create(&part).and_then(|mut file| {
        file.write_all(bytes)?;
        file.sync_all()
    });
    let moved = written.and_then(|()| std::fs::rename(&part, path));
    if moved.is_err() {
        // Removes the incomplete file. The returned error contains the cause.
        let _ = std::fs::remove_file(&part);
    }
    moved
}

fn shown(summary: &Summary) -> String {
    let Bounds { west, south, east, north } = summary.bounds;
    facts(vec![
        ("map", format!("{} ({:.1} MB)", summary.file, summary.bytes as f64 / 1e6)),
        ("named", summary.hash.clone()),
        ("shows", format!("{west},{south},{east},{north}")),
        ("tiles", summary.tiles.to_string()),
        ("streets", summary.streets.to_string()),
        ("addresses", summary.addresses.to_string()),
        ("places", summary.places.to_string()),
        ("data", summary.attribution.clone()),
        ("next", "copy it to each node and set [map] file in its configuration".to_owned()),
    ])
}

#[cfg(test)]
mod tests {
    use super::*;

    fn make(file: &Path, out: &Path) -> anyhow::Result<Exit> {
        let make = MakeMapArgs { file: file.to_owned(), out: out.to_owned(), bbox: None };
        make.run(Output::new(true))
    }

    #[test]
    fn map_from_a_drawing_replaces_the_old_file() {
        let dir = tempfile::tempdir().unwrap();
        let (drawing, out) = (dir.path().join("marisol.geojson"), dir.path().join("city.map"));
        std::fs::write(&drawing, cluster_config::SAMPLE_STREETS).unwrap();
        std::fs::write(&out, "the map of last year").unwrap();
        assert_eq!(make(&drawing, &out).unwrap(), Exit::Yes);
        let made = city_map::from_drawing(cluster_config::SAMPLE_STREETS).unwrap();
        assert_eq!(std::fs::read(&out).unwrap(), made.bytes);
        assert_eq!(std::fs::read_dir(dir.path()).unwrap().count(), 2, "nothing else is left");
    }

    #[test]
    fn failed_creation_keeps_the_old_map() {
        let dir = tempfile::tempdir().unwrap();
        let out = dir.path().join("city.map");
        std::fs::write(&out, "the map of last year").unwrap();
        for (name, text, why) in [
            ("a.osm.pbf", "<osm/>", "not a complete OpenStreetMap extract"),
            ("a.geojson", "{}", "not a valid drawing"),
            ("a.txt", "", "must end in .osm.pbf"),
        ] {
            let file = dir.path().join(name);
            std::fs::write(&file, text).unwrap();
            let error = format!("{:#}", make(&file, &out).unwrap_err());
            assert!(error.contains(why) && error.contains(name), "{error}");
        }
        assert_eq!(std::fs::read_to_string(&out).unwrap(), "the map of last year");
        let nowhere = dir.path().join("no/folder/city.map");
        let drawing = dir.path().join("marisol.geojson");
        std::fs::write(&drawing, cluster_config::SAMPLE_STREETS).unwrap();
        assert!(format!("{:#}", make(&drawing, &nowhere).unwrap_err()).contains("writing"));
    }

    #[test]
    fn bounding_box_needs_four_numbers_in_order() {
        assert!(read_bounds("-8.63,41.12,-8.59,41.16").is_ok());
        for wrong in ["", "1,2,3", "-8.59,41.12,-8.63,41.16", "-8.63,41.16,-8.59,41.12"] {
            assert!(read_bounds(wrong).is_err(), "{wrong}");
        }
    }
}
