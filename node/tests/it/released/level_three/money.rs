//! Rules of level 3 for money.

use super::Scene;

pub(super) fn tell(_scene: &mut Scene<'_>) {}
