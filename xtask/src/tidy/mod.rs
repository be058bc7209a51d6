//! `cargo xtask tidy`: checks rules of the project that the compiler does not check. Each rule has
//! its own file.
//!
//! Each violation is reported with its place and how to correct it.

mod banned_words;
mod commits;
mod cycles;
mod documented;
mod folders;
mod functions;
mod imports;
mod layers;
mod length;
mod module_docs;
mod names;
mod openings;
mod owners;
mod paths;
mod places;
mod sleeps;
pub(crate) mod source;
pub(crate) mod stored;
pub(crate) mod tree;

use anyhow::{Result, bail};

use crate::metadata::Metadata;
use tree::Tree;

pub(crate) fn run() -> Result<()> {
    let tree = Tree::read()?;
    let members = Metadata::members_only()?.members();
    let checks: [(&str, Vec<String>); 16] = [
        ("layers", layers::check(&members)),
        ("cycles", cycles::check(&tree)),
        ("folders", folders::check(&tree)),
        ("owners", owners::check(&members)),
        ("names", names::check(&tree)),
        ("banned words", banned_words::check(&tree)),
        ("module docs", module_docs::check(&tree)),
        ("openings", openings::check(&tree)),
        ("length", length::check(&tree)),
        ("functions", functions::check(&tree)),
        ("sleeps", sleeps::check(&tree)),
        ("paths", paths::check(&tree)),
        ("places", places::check(&tree)),
        ("documented", documented::check(&tree)),
        ("stored names", stored::check(&tree)),
        ("commits", commits::check()),
    ];
    let mut violations = 0;
    for (name, found) in &checks {
        violations += found.len();
        for violation in found {
            eprintln!("tidy ({name}): {violation}");
        }
    }
    if violations > 0 {
        bail!("{violations} violations of the rules of the house");
    }
    eprintln!("xtask: tidy, {} files, {} rules", tree.all().count(), checks.len());
    Ok(())
}
