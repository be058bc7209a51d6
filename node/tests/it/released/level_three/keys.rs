//! Rules of level 3 for keys.

use super::Scene;

pub(super) fn tell(_scene: &mut Scene<'_>) {}
