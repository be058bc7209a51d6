//! Checks stored histories with known verdicts: valid ones of every workload and one for each
//! violation. After an intended change of a verdict, update the files with
//! `UPDATE_EXPECT=1 cargo test -p jepsen-style-tests --lib goldens`.

use super::{Finding, Invariant, Verdict, coverage, judge};
use crate::history::History;
use anyhow::{Context, Result};
use expect_test::expect_file;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// Names of the stored histories that contain a deliberate violation, each with the invariants that
/// it violates. All other stored histories are valid.
const PLANTED: [(&str, &[Invariant]); 23] = [
    ("aborted-read", &[Invariant::I3]),
    ("acknowledged-on-a-broken-disk", &[Invariant::I15]),
    ("deleted-comes-back", &[Invariant::I11]),
    ("double-assignment", &[Invariant::I5]),
    ("double-capture", &[Invariant::I6]),
    ("early-timer", &[Invariant::I13]),
    ("family-outlives-a-reused-token", &[Invariant::I9]),
    ("fault-not-observed", &[Invariant::Coverage]),
    ("feed-duplicate", &[Invariant::I10]),
    ("feed-gap", &[Invariant::I10]),
    ("illegal-edge", &[Invariant::I4]),
    ("lost-append", &[Invariant::I3]),
    ("lost-order", &[Invariant::I1]),
    ("negative-stock", &[Invariant::I8]),
    ("one-key-two-effects", &[Invariant::I1, Invariant::I7, Invariant::I10]),
    ("refund-twice", &[Invariant::I6]),
    ("replica-differs", &[Invariant::I12]),
    ("revoked-token-used", &[Invariant::I9]),
    ("rival-token-used", &[Invariant::I9]),
    ("slow-to-heal", &[Invariant::I14]),
    ("stale-read", &[Invariant::I2]),
    ("unknown-recorded-as-rejected", &[Invariant::I2]),
    ("write-skew", &[Invariant::I3]),
];

fn goldens() -> Result<BTreeMap<String, PathBuf>> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("goldens");
    let mut goldens = BTreeMap::new();
    for entry in folder.read_dir().context("there are goldens")? {
        let path = entry?.path();
        if path.extension().is_some_and(|ending| ending == "jsonl") {
            let name = path.file_stem().context("a file has a name")?;
            goldens.insert(name.to_string_lossy().into_owned(), path);
        }
    }
    Ok(goldens)
}

fn findings(path: &Path) -> Result<Vec<Finding>> {
    let history = History::read(path)?;
    let mut findings = judge(&history);
    findings.push(coverage(&history));
    Ok(findings)
}

#[test]
fn checking_the_stored_histories_gives_their_stored_verdicts() -> Result<()> {
    for path in goldens()?.into_values() {
        let findings = findings(&path)?;
        // Leave out invariants that the history does not cover.
        let told = findings.iter().filter(|one| !matches!(one.verdict, Verdict::NotChecked { .. }));
        let told: String = told.map(|one| format!("{one}\n")).collect();
        expect_file![path.with_extension("verdict")].assert_eq(&told);
    }
    Ok(())
}

#[test]
fn stored_histories_violate_exactly_the_invariants_broken_on_purpose() -> Result<()> {
    let planted: BTreeMap<&str, &[Invariant]> = PLANTED.into();
    let goldens = goldens()?;
    for name in planted.keys() {
        assert!(goldens.contains_key(*name), "there is no golden {name}");
    }
    for (name, path) in goldens {
        let findings = findings(&path)?;
        let broken: Vec<_> =
            findings.iter().filter(|one| !one.passes()).map(|one| one.invariant).collect();
        let expected = planted.get(name.as_str()).copied().unwrap_or_default();
        assert_eq!(broken, expected, "{name}");
    }
    Ok(())
}
