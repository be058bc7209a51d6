//! `fdnode`: one node of a city. Contains the HTTP API and the backup. The other parts of a node
//! are the crates `node-*` in the folders beside `src`.
//!
//! Begin with `node.rs`, which connects the parts, and `http/mod.rs`, which joins all routes. The
//! handler of a request either proposes a change with `raft::CityHandle::propose` or reads from the
//! database with `storage`.
//!
//! # Opening a city
//!
//! `http/site/opening` is the checklist of the desk and of `fdctl doctor`. Until it is done and an
//! operator has opened the city, `http/request/admission.rs` refuses the orders of strangers.
//! `domain/src/platform/company` keeps every version of the company, and the newest again without
//! its legal texts, so that an order decodes no long text.
//!
//! # Visiting another city
//!
//! `node/outbound/src/cities` follows the directory's list and the cities' keys, and signs calls.
//! `http/request/auth/visitor` checks a foreign token before any handler and asks its home;
//! `domain/src/people/account/visit/admit.rs` then opens a local session. `http/accounts/anywhere`
//! passes logins to the home. When an account changes,
//! `domain/src/people/account/visit/revocation/outbox.rs` adds a record for each visited city, and
//! `node/leader/src/revocations` asks that city to read the person again
//! (docs/adr/0029-one-login.md).
//!
//! # Backing up and restoring
//!
//! The leader writes the log to the backup (`backup/log.rs`), and one follower a snapshot now and
//! then (`backup/base.rs`). `fdnode restore` needs no running node: `backup/restore.rs` fetches a
//! snapshot, and `raft/src/recovery/replay.rs` applies the log after it with the code that every
//! node uses. `domain/src/platform/city/restore.rs` keeps the city closed until an operator opens
//! it (docs/adr/0024-backup.md).
//!
//! # Moving old records
//!
//! On the leader, `cold/mover.rs` uploads a batch and reads it back.
//! `domain/src/platform/cold/moving.rs` then replaces its unchanged records with stubs. Views of
//! `storage` read them from the files, and `raft/src/write/recall.rs` brings one back when a
//! command needs it (docs/adr/0031-cold-storage.md).

mod address_watch;
mod admitting;
mod background;
pub mod backup;
mod catch_up;
mod certificates;
mod cleanup;
mod cold;
pub mod contract;
mod disks;
mod founding;
pub mod growing;
mod http;
mod map_upload;
#[cfg(feature = "mutants")]
pub mod mutant;
pub mod node;
mod peers;
mod places;
mod progress;
mod public_address;
pub mod recovering;
pub mod restoring;
pub mod serve;
mod settings;
mod settings_check;
mod setup;
mod site_settings;
mod troubles;
mod watching;

pub use node_payments::{sandbox, signature};
pub use node_process::logs;
pub use node_process::private::keep_private;

/// Lets nodes start this program again to parse an uploaded file. Call it first in `main`: in such
/// a child it does the work and exits.
pub fn parse_upload_if_child() {
    node_process::parsers::serve_if_child(&[
        http::MENU_PARSER,
        http::LIST_PARSER,
        node_people::pictures::PARSER,
        map_upload::PARSER,
    ]);
}
