//! Tests of restaurants: their hours, imports, lists and searches.

mod calendar;
mod finding_scan;
mod imports;
mod search_results;
