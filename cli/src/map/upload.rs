//! `fdctl map upload`, `status` and `cancel`: let the city make its map from an extract.

use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::output::facts;
use anyhow::{Context, bail};
use api::client::ApiCall;
use api::setup::map::{
    BoundaryChoice, MapProgress, MapStage, MapStatus, MapSurvey, MapUpload, NewMapUpload,
    PART_BYTES,
};
use indicatif::ProgressBar;
use std::fs::File;
use std::os::unix::fs::FileExt;
use std::path::PathBuf;
use std::time::{Duration, Instant};

const MAP: &str = "/v1/admin/map";
/// Size of the first part. Later ones grow while each takes less than [`QUICK_PART`].
const FIRST_PART_BYTES: usize = 64 << 10;
const QUICK_PART: Duration = Duration::from_secs(1);
const LOOK_EVERY: Duration = Duration::from_millis(300);
/// Longest wait for a node that reports no progress at all.
const SILENT_FOR: Duration = Duration::from_secs(120);

/// The arguments of `map upload`.
#[derive(Debug, clap::Args)]
pub(crate) struct UploadMapArgs {
    /// OpenStreetMap extract (FILE.osm.pbf) of at most 2 GB
    file: PathBuf,
    /// Take an administrative area of the extract as the boundary, by its name or id
    #[arg(long, group = "outline")]
    area: Option<String>,
    /// Take a circle around the centre as the boundary
    #[arg(long, group = "outline")]
    radius_km: Option<f64>,
    /// Take the polygons of a GeoJSON file as the boundary
    #[arg(long, group = "outline")]
    boundary: Option<PathBuf>,
    /// Accept a boundary although approved restaurants are outside of it
    #[arg(long)]
    leave_restaurants_outside: bool,
}

impl UploadMapArgs {
    pub(super) async fn run(self, global: &GlobalOptions) -> anyhow::Result<Exit> {
        let file = File::open(&self.file).with_context(|| self.file.display().to_string())?;
        anyhow::ensure!(file.metadata()?.is_file(), "{} is no file", self.file.display());
        let mut choice = BoundaryChoice {
            area_id: None,
            radius_m: self.radius_km.map(|km| (km * 1e3).round() as u32),
            geojson: self.boundary.as_deref().map(crate::files::text).transpose()?,
            leave_restaurants_outside: self.leave_restaurants_outside,
        };
        let name = self.file.file_name().unwrap_or_default().to_string_lossy().into_owned();
        let new = NewMapUpload { name, bytes: file.metadata()?.len() };
        let city = CityClient::open(global).await?;
        let begun: MapStatus = city.send(ApiCall::post(&format!("{MAP}/uploads"), &new)).await?;
        let upload = begun.upload.context("the upload has ended: repeat the command")?;
        let (path, bar) = (format!("{MAP}/uploads/{}", upload.id), super::progress_bar("sending"));
        send(&city, &file, &upload, &bar).await?;
        let mut status = wait(&city, upload.id, &bar).await?;
        if status.upload.as_ref().is_some_and(|open| open.id == upload.id) {
            let is_chosen = choice.radius_m.is_some() || choice.geojson.is_some();
            if self.area.is_some() || !(is_chosen || status.has_boundary) {
                let survey = city.get(&format!("{path}/survey"), &[]).await?;
                choice.area_id = Some(area_id(&survey, &self.area.unwrap_or_default())?);
            }
            let _: MapProgress =
                city.send(ApiCall::put(&format!("{path}/boundary"), &choice)).await?;
            status = wait(&city, upload.id, &bar).await?;
        }
        bar.finish_and_clear();
        let is_made = status.current.as_ref().is_some_and(|map| map.id == upload.id);
        anyhow::ensure!(is_made || status.problem.is_some(), "somebody has cancelled the upload");
        global.output().value(&status, || shown(&status))?;
        Ok(if is_made { Exit::Yes } else { Exit::No })
    }
}

/// Sends the parts that the city does not have yet.
async fn send(
    city: &CityClient,
    file: &File,
    upload: &MapUpload,
    bar: &ProgressBar,
) -> anyhow::Result<()> {
    let path = format!("{MAP}/uploads/{}/parts", upload.id);
    let (mut offset, mut size) = (upload.progress.map_or(0, |it| it.received), FIRST_PART_BYTES);
    while offset < upload.bytes {
        let mut part = vec![0; (upload.bytes - offset).min(size as u64) as usize];
        file.read_exact_at(&mut part, offset).context("reading the extract")?;
        let (query, began) = ([("offset", offset.to_string())], Instant::now());
        let progress: MapProgress =
            city.send(ApiCall::post_file(&path, &part).query(&query)).await?;
        show(bar, progress);
        offset = progress.received;
        size = if began.elapsed() < QUICK_PART { size * 2 } else { size / 2 };
        size = size.clamp(FIRST_PART_BYTES, PART_BYTES);
    }
    Ok(())
}

/// Waits until the upload needs a boundary, has failed, or has given a map that is in use.
async fn wait(city: &CityClient, id: u64, bar: &ProgressBar) -> anyhow::Result<MapStatus> {
    let mut heard = Instant::now();
    while heard.elapsed() < SILENT_FOR {
        let status: MapStatus = city.get(MAP, &[]).await?;
        let is_loading = status.current.as_ref().is_some_and(|map| map.id == id && !map.loaded);
        match status.upload.as_ref().filter(|upload| upload.id == id).map(|it| it.progress) {
            None if !is_loading => return Ok(status),
            Some(Some(progress)) if progress.stage == MapStage::Choosing => return Ok(status),
            Some(Some(progress)) => {
                heard = Instant::now();
                show(bar, progress);
            }
            Some(None) | None => {}
        }
        tokio::time::sleep(LOOK_EVERY).await;
    }
    bail!("the node reports no progress: see `fdctl map status` and its log")
}

fn show(bar: &ProgressBar, progress: MapProgress) {
    bar.set_message(stage(progress));
    bar.set_position((f64::from(progress.percent) / 100.0 * super::STEPS) as u64);
}

fn stage(progress: MapProgress) -> &'static str {
    match progress.stage {
        MapStage::Receiving => "sending",
        MapStage::Reading => "reading",
        MapStage::Choosing => "waits for a boundary",
        MapStage::Making => "making",
    }
}

/// Finds the only area with this name or id.
fn area_id(survey: &MapSurvey, wanted: &str) -> anyhow::Result<i64> {
    let (all, wanted) = (survey.areas.iter(), wanted.to_lowercase());
    let found =
        all.clone().filter(|it| [it.name.to_lowercase(), it.id.to_string()].contains(&wanted));
    if let [area] = found.collect::<Vec<_>>()[..] {
        return Ok(area.id);
    }
    let lines = all.map(|it| format!("\n  --area {}  ({}, {:.0} km²)", it.id, it.name, it.km2));
    let why = if wanted.is_empty() { "" } else { ", but has no single area of that name" };
    bail!(
        "the extract has arrived{why}. Repeat the command with one boundary:{}\n  \
         --radius-km 5\n  --boundary FILE.geojson",
        lines.collect::<String>()
    )
}

/// Shows the map and the open upload, after cancelling that if asked to.
pub(super) async fn status(global: &GlobalOptions, cancels: bool) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    let mut status: MapStatus = city.get(MAP, &[]).await?;
    if let Some(id) = status.upload.as_ref().filter(|_| cancels).map(|upload| upload.id) {
        city.send::<(), ()>(ApiCall::delete(&format!("{MAP}/uploads/{id}"), None)).await?;
        status = city.get(MAP, &[]).await?;
    }
    global.output().value(&status, || shown(&status))?;
    Ok(Exit::Yes)
}

fn shown(status: &MapStatus) -> String {
    let mut lines = match &status.current {
        None => vec![("map", "none is uploaded".to_owned())],
        Some(map) => vec![
            ("map", format!("{}, since {}", map.name, map.made_at.0)),
            ("streets", map.streets.to_string()),
            ("addresses", map.addresses.to_string()),
            ("roads", format!("{} km", map.roads_km)),
        ],
    };
    if let Some(MapUpload { name, node_id, progress, .. }) = &status.upload {
        let state = match *progress {
            None => "no answer; start the node, or run `fdctl map cancel`".to_owned(),
            Some(it) if it.stage == MapStage::Choosing => stage(it).to_owned(),
            Some(it) => format!("{}, {} %", stage(it), it.percent),
        };
        lines.push(("upload", format!("{name} at node {node_id}: {state}")));
    }
    lines.extend(status.problem.as_ref().map(|problem| ("failed", problem.detail.clone())));
    let wins = |key: &String| ("note", format!("{key} in the node's file wins over an upload"));
    lines.extend(status.set_in_file.iter().map(wins));
    facts(lines)
}
