//! Fuzz targets for the parsers of input from outside.
//!
//! `cargo xtask fuzz` runs them under libFuzzer (`main.rs`). The quick tests run them on random
//! mutations of the same seeds (`tests.rs`).

mod addresses;
mod json;
mod menus;
mod positions;
#[cfg(test)]
mod tests;
mod trackers;

/// A parser with the properties that it must have for any input.
#[derive(Clone, Copy, Debug)]
pub struct FuzzTarget {
    /// Creates valid inputs, from which mutations start.
    pub seeds: fn() -> Vec<Vec<u8>>,
    /// Parses an input, and returns whether it was accepted. Panics if a property does not hold.
    pub check: fn(&[u8]) -> bool,
}

impl FuzzTarget {
    /// Finds a target by its name in `xtask/src/fuzz.rs`. `None` if there is no such target.
    pub fn named(name: &str) -> Option<Self> {
        Some(match name {
            "menus" => Self { seeds: menus::seeds, check: menus::check },
            "addresses" => Self { seeds: addresses::seeds, check: addresses::check },
            "trackers" => Self { seeds: trackers::seeds, check: trackers::check },
            "positions" => Self { seeds: positions::seeds, check: positions::check },
            "json" => Self { seeds: json::seeds, check: json::check },
            _ => return None,
        })
    }
}
