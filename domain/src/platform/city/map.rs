//! The map that an operator has uploaded. The node that makes it stores it in pieces. One entry
//! then puts it to use and deletes the old one, so no piece is ever left over.

use crate::account::OperatorRole;
use crate::authority::{require_operator, require_system};
use crate::command_table::{commands, text};
use crate::entry::{Actor, Stamp};
use crate::field;
use crate::level::Level;
use crate::limits::{MAP_NAME_LETTERS, MAP_PIECE_BYTES, MAP_PIECES};
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::sealed::Sealed;
use crate::time::Timestamp;
use crate::view::View;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The uploaded map that a city uses, and the upload of its next one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct UploadedMaps {
    pub current: Option<StoredMap>,
    pub upload: Option<OpenMapUpload>,
    /// Reason why the last upload has failed. `None` if it has not.
    pub failure: Option<String>,
    pub revision: u64,
}

/// A complete map with its roads and its boundary.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoredMap {
    /// Id of its upload.
    pub id: u64,
    /// Name of the uploaded file.
    pub name: String,
    pub at: Timestamp,
    pub content: StoredMapContent,
}

/// Layout and size of a stored map.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoredMapContent {
    /// Numbers of the pieces before which the boundary, the map and the roads end.
    pub ends: [u32; 3],
    pub streets: u64,
    pub addresses: u64,
    pub roads_km: u64,
}

/// An upload that has not ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenMapUpload {
    /// Index of the entry that began it.
    pub id: u64,
    pub extract: UploadedExtract,
    /// Number of pieces that are stored so far.
    pub pieces: u32,
}

/// An OpenStreetMap extract, which only one node receives.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UploadedExtract {
    pub name: String,
    pub bytes: u64,
    pub node_id: u64,
    /// Random number that this node has drawn at its start.
    pub run: u64,
}

/// One piece of the files of a map.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MapPiece {
    /// Id of the upload.
    pub id: u64,
    pub number: u32,
    /// The content, which is public and not encrypted.
    pub bytes: Sealed,
}

commands! {
    /// Commands that replace the map of the city.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum MapCommand {
        /// Begins an upload, unless another one is open. Requires the full operator role.
        Begin { extract: UploadedExtract } = "begin_map_upload", login Any, since Level::FOUR
            => begin(city, stamp, actor, extract);
        /// Stores the next piece of the open upload.
        Store { piece: MapPiece } = "store_map_piece", login Any, since Level::FOUR,
            about text(piece.id) => store(city, stamp, actor, piece);
        /// Replaces the map with the pieces of the open upload.
        Switch { id: u64, content: StoredMapContent } = "switch_map", login Any, since Level::FOUR,
            about text(id) => switch(city, stamp, actor, id, content);
        /// Ends an upload and deletes its pieces: a node with a failure, an operator without.
        End { id: u64, failure: Option<String> } = "end_map_upload", login Any, since Level::FOUR,
            about text(id) => end(city, stamp, actor, id, failure);
    }

    /// Id of the upload, for the audit chain.
    pub fn subject(&self) -> Option<String>;
    pub fn reason(&self) -> Option<&str>;
    pub(crate) fn decide(city: &impl View, stamp: &Stamp, actor: &Actor) -> Result<Outcome, Stop>;
}

fn begin(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    extract: UploadedExtract,
) -> Result<Outcome, Stop> {
    require_operator(city, actor, OperatorRole::Operator)?;
    let maps = stored(city)?;
    if let Some(open) = &maps.upload {
        if (&open.extract.name, open.extract.bytes) == (&extract.name, extract.bytes) {
            return Ok(Outcome::unchanged(open.id));
        }
        return Err(Rejection::VersionChanged { version: maps.revision }.into());
    }
    field::letters("/name", &extract.name, 1..=MAP_NAME_LETTERS)?;
    let upload = Some(OpenMapUpload { id: stamp.index, extract, pieces: 0 });
    Ok(saved(stamp, UploadedMaps { upload, failure: None, ..maps }, []))
}

fn store(city: &impl View, stamp: &Stamp, actor: &Actor, piece: MapPiece) -> Result<Outcome, Stop> {
    require_system(actor)?;
    let mut maps = stored(city)?;
    let version = maps.revision;
    let upload = maps.upload.as_mut().filter(|it| it.id == piece.id && piece.number <= it.pieces);
    let upload = upload.ok_or(Rejection::VersionChanged { version })?;
    if piece.number < upload.pieces {
        return Ok(Outcome::unchanged(version));
    }
    field::number("/number", piece.number.into(), 0..=i64::from(MAP_PIECES - 1))?;
    field::length("/bytes", piece.bytes.0.len(), 1..=MAP_PIECE_BYTES)?;
    upload.pieces += 1;
    Ok(saved(stamp, maps, [Write::MapPiece(Arc::new(piece))]))
}

fn switch(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    id: u64,
    content: StoredMapContent,
) -> Result<Outcome, Stop> {
    require_system(actor)?;
    let mut maps = stored(city)?;
    if maps.current.as_ref().is_some_and(|it| it.id == id) {
        return Ok(Outcome::unchanged(maps.revision));
    }
    let upload = maps.upload.take_if(|it| it.id == id && it.pieces == content.ends[2]);
    let upload = upload.ok_or(Rejection::VersionChanged { version: maps.revision })?;
    let new = StoredMap { id, name: upload.extract.name, at: stamp.at, content };
    let old = maps.current.replace(new);
    Ok(saved(stamp, maps, old.iter().flat_map(|it| deletions(it.id, it.content.ends[2]))))
}

fn end(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    id: u64,
    failure: Option<String>,
) -> Result<Outcome, Stop> {
    match failure {
        Some(_) => require_system(actor)?,
        None => require_operator(city, actor, OperatorRole::Operator)?,
    }
    let mut maps = stored(city)?;
    let Some(upload) = maps.upload.take_if(|it| it.id == id) else {
        return Ok(Outcome::unchanged(maps.revision));
    };
    Ok(saved(stamp, UploadedMaps { failure, ..maps }, deletions(id, upload.pieces)))
}

fn stored(city: &impl View) -> Result<UploadedMaps, Stop> {
    Ok(Arc::unwrap_or_clone(city.uploaded_maps()?.unwrap_or_default()))
}

fn deletions(id: u64, pieces: u32) -> impl Iterator<Item = Write> {
    (0..pieces).map(move |number| Write::DropMapPiece(id, number))
}

fn saved(stamp: &Stamp, maps: UploadedMaps, pieces: impl IntoIterator<Item = Write>) -> Outcome {
    let mut changes = Changes::new(stamp);
    changes.write(Write::UploadedMaps(Arc::new(UploadedMaps { revision: stamp.index, ..maps })));
    for piece in pieces {
        changes.write(piece);
    }
    changes.yes()
}
