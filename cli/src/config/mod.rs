//! `fdctl config`: writes and checks configurations of nodes and directories.

mod check;
mod directory_file;
mod init;
mod next_steps;
mod public;
mod regions;
mod together;
mod vacancy;

pub(crate) use check::problems_of_all;

use crate::exit::Exit;
use crate::output::Output;
use std::path::PathBuf;

/// Create and check configurations of nodes and directories
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// Check configuration files and report all errors at once, also those between the files
    Check {
        /// Configuration files of nodes (`fdnode`) or directories (`fddirectory`)
        #[arg(required = true)]
        files: Vec<PathBuf>,
    },
    /// Create the files for a new city: certificates, secrets, and configurations of its nodes and
    /// directory
    Init(Box<init::Init>),
    /// Add a node to a folder written by `fdctl config init`: its certificate and configuration
    Join(init::Join),
    /// Print all keys of a node's configuration with their defaults and explanations
    Reference {
        /// Print the keys for a directory (`fddirectory`) instead of those for a node
        #[arg(long)]
        directory: bool,
    },
}

/// Runs a command of `fdctl config`.
///
/// # Errors
/// If files cannot be read or written.
pub(crate) fn run(command: Command, output: Output) -> anyhow::Result<Exit> {
    match command {
        Command::Check { files } => check::check(&files, output),
        Command::Init(init) => init.run(output),
        Command::Join(join) => join.run(output),
        Command::Reference { directory: false } => output.text(cluster_config::REFERENCE),
        Command::Reference { directory: true } => output.text(cluster_config::DIRECTORY_REFERENCE),
    }
}
