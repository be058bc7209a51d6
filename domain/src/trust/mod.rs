//! Protection from abuse: fraud rules, quality scores, bans and reported reviews.

pub mod decision;
pub mod fraud;
pub mod moderation;
pub mod quality;
