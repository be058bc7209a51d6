//! Searches folders for marked data, as somebody would who has got hold of the disks.

use archive::cold::{Cell, read_table};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use storage::Key;

/// Byte strings to search for, each with a name for messages.
pub(crate) struct Marks {
    names: BTreeMap<Vec<u8>, String>,
    /// Lengths of the marks that begin with each pair of bytes, so that a file is read only once.
    lengths: Vec<Vec<usize>>,
}

impl Default for Marks {
    fn default() -> Self {
        Self { names: BTreeMap::new(), lengths: vec![Vec::new(); 1 << 16] }
    }
}

impl Marks {
    pub(crate) fn add(&mut self, name: &str, bytes: &[u8]) {
        let lengths = &mut self.lengths[usize::from(u16::from_be_bytes([bytes[0], bytes[1]]))];
        if !lengths.contains(&bytes.len()) {
            lengths.push(bytes.len());
        }
        self.names.insert(bytes.to_vec(), name.to_owned());
    }

    /// Adds a field with its value, in the form of stored records and commands.
    pub(crate) fn add_field(&mut self, name: &str, field: &str, value: &impl serde::Serialize) {
        let [field, value] = [storage::codec::encode(&field), storage::codec::encode(value)];
        self.add(name, &[&field[2..], &value[2..]].concat());
    }

    /// Returns the names of the marks in a folder, each with one place. It decompresses databases
    /// and tables. With a key, it also decrypts rows, even replaced and deleted ones.
    pub(crate) fn found_in(&self, folder: &Path, key: Option<&Key>) -> BTreeMap<String, PathBuf> {
        let mut found = BTreeMap::new();
        for path in files_in(folder) {
            let file = fs::read(&path).unwrap();
            let mut contents = key.map(|key| key.values_in(&file)).unwrap_or_default();
            if path.ends_with("CURRENT") {
                contents.push(storage::stored_bytes(path.parent().unwrap()).unwrap());
            }
            if path.extension().is_some_and(|it| it == "parquet") {
                contents.push(texts_of_table(file.clone()));
            }
            contents.push(file);
            for name in contents.iter().flat_map(|bytes| self.names_in(bytes)) {
                found.entry(name.clone()).or_insert_with(|| path.clone());
            }
        }
        found
    }

    fn names_in(&self, bytes: &[u8]) -> BTreeSet<&String> {
        let mut names = BTreeSet::new();
        for at in 0..bytes.len().saturating_sub(1) {
            let start = u16::from_be_bytes([bytes[at], bytes[at + 1]]);
            for length in &self.lengths[usize::from(start)] {
                names.extend(bytes.get(at..at + length).and_then(|it| self.names.get(it)));
            }
        }
        names
    }
}

fn texts_of_table(file: Vec<u8>) -> Vec<u8> {
    let mut texts = Vec::new();
    for cell in read_table("", file.into()).unwrap().into_iter().flatten() {
        if let Cell::Text(text) = cell {
            texts.extend_from_slice(text.as_bytes());
        }
    }
    texts
}

/// Returns the paths of all files below a folder.
pub(crate) fn files_in(folder: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).into_iter().flatten().map(|entry| entry.unwrap().path());
    let mut all: Vec<_> =
        paths.flat_map(|path| if path.is_dir() { files_in(&path) } else { vec![path] }).collect();
    all.sort();
    all
}
