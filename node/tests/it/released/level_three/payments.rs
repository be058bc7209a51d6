//! Rules of level 3 for payments.

use super::Scene;

pub(super) fn tell(_scene: &mut Scene<'_>) {}
