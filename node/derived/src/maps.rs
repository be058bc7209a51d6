//! Provides the city map for the apps.
//!
//! It is read from its file when the node starts. The sample city needs no file: its map is built
//! from a drawing at the first request. An uploaded map replaces that while the node runs.

use anyhow::Context;
use arc_swap::ArcSwapOption;
use city_map::{AddressNotation, Bounds, LEVELS, Map};
use cluster_config::Config;
use domain::position::Position;
use std::path::Path;
use std::sync::{Arc, LazyLock};

/// The sample city's map. All nodes of a process share it, because tests run several.
static SAMPLE: LazyLock<Map> = LazyLock::new(|| {
    let made = city_map::from_drawing(cluster_config::SAMPLE_STREETS);
    let file = made.expect("the sample city is drawn well").bytes;
    let country = cluster_config::CityConfig::sample().country().map(str::to_owned);
    let customs = AddressNotation::of(country.as_deref(), search::normalise);
    Map::read(file.into(), customs).expect("it was made a moment ago")
});

/// The city map, if there is one. Cheap to clone.
#[derive(Clone, Debug)]
pub struct CityMap {
    source: MapSource,
    uploaded: Arc<ArcSwapOption<Map>>,
    centre: Position,
}

#[derive(Clone, Debug)]
enum MapSource {
    Nothing,
    File(Arc<Map>),
    Sample,
}

/// Information about the city map that apps need before they request its tiles.
#[derive(Clone, Debug, PartialEq)]
pub struct MapFacts {
    /// Hash in the address of each tile: `/map/{hash}/{level}/{x}/{y}.json`.
    pub hash: String,
    /// Zoom levels with tiles.
    pub levels: [u8; 3],
    /// Copyright notice that must be shown on the map.
    pub attribution: String,
    /// Area that the map covers.
    pub bounds: Bounds,
}

impl CityMap {
    /// Reads the configured map.
    ///
    /// # Errors
    /// If the file is missing or is not a map that this release supports.
    pub fn of(config: &Config) -> anyhow::Result<Self> {
        let source = match &config.map.file {
            Some(file) => {
                let customs = AddressNotation::of(config.city.country(), search::normalise);
                let map = read(file, customs).with_context(|| {
                    format!("the map of the city, map.file = {}", file.display())
                })?;
                MapSource::File(Arc::new(map))
            }
            None if config.city.is_sample() => MapSource::Sample,
            None => MapSource::Nothing,
        };
        Ok(Self { source, uploaded: Arc::default(), centre: config.city.centre.position() })
    }

    /// Puts the content of a map file to use, for all clones.
    ///
    /// # Errors
    /// If it is not a map that this release supports.
    pub fn replace(&self, file: Vec<u8>, config: &Config) -> anyhow::Result<()> {
        let customs = AddressNotation::of(config.city.country(), search::normalise);
        self.uploaded.store(Some(Arc::new(Map::read(file.into(), customs)?)));
        Ok(())
    }

    /// Returns a clone whose [`Self::get`] has the map that is in use now.
    #[must_use]
    pub fn newest(&self) -> Self {
        let source = self.uploaded.load_full().map_or_else(|| self.source.clone(), MapSource::File);
        Self { source, ..self.clone() }
    }

    /// The city map at the start, or at the call of [`Self::newest`]. `None` if there was none.
    pub fn get(&self) -> Option<&Map> {
        match &self.source {
            MapSource::Nothing => None,
            MapSource::File(map) => Some(map),
            MapSource::Sample => Some(&SAMPLE),
        }
    }

    /// Centre of the city. Searches use it if a request contains no position.
    pub fn centre(&self) -> Position {
        self.centre
    }

    /// Information about the city map for `GET /v1/city`. `None` if there is no map.
    pub fn map_facts(&self) -> Option<MapFacts> {
        let facts = self.newest().get()?.facts().clone();
        let city_map::MapInfo { hash, bounds, attribution } = facts;
        Some(MapFacts { hash, levels: LEVELS, attribution, bounds })
    }
}

fn read(file: &Path, customs: AddressNotation) -> anyhow::Result<Map> {
    Ok(Map::read(std::fs::read(file)?.into(), customs)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn config(more: &str, dir: &Path) -> Config {
        let sample = cluster_config::SAMPLE_CITY;
        let text = format!("{sample}\n[node]\nid = 1\n[tls]\nplain_on_loopback = true\n{more}");
        Config::parse(&text, dir).unwrap()
    }

    #[test]
    fn city_map_is_read_from_the_file_or_built_for_the_sample_city() {
        let dir = tempfile::tempdir().unwrap();
        let of = |more: &str| CityMap::of(&config(more, dir.path()));
        let sample = of("").unwrap().map_facts().unwrap();
        assert_eq!((sample.levels, sample.hash.len()), ([11, 13, 15], 16));
        assert_eq!(sample.attribution, "Marisol is an invented city");
        assert!(sample.bounds.contains(of("").unwrap().centre()));

        let with_file = "[map]\nfile = \"city.map\"";
        let missing = format!("{:#}", of(with_file).unwrap_err());
        assert!(missing.contains("map.file = ") && missing.contains("city.map"), "{missing}");
        let made = city_map::from_drawing(cluster_config::SAMPLE_STREETS).unwrap();
        std::fs::write(dir.path().join("city.map"), &made.bytes).unwrap();
        let read = of(with_file).unwrap().map_facts();
        assert_eq!(read, Some(sample), "the same streets are the same map");
        std::fs::write(dir.path().join("city.map"), "a picture").unwrap();
        let refused = format!("{:#}", of(with_file).unwrap_err());
        assert!(refused.contains("fdctl map make"), "{refused}");
    }

    #[test]
    fn city_without_a_map_file_has_no_map() {
        let mut config = config("", Path::new(""));
        config.city.slug = "porto".to_owned();
        assert_eq!(CityMap::of(&config).unwrap().map_facts(), None);
    }
}
