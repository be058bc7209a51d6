//! `fdnode recover`: the way back in for an operator who has lost their password or second factor.
//!
//! The command only derives a password from `secrets.link_key`, so it needs no connection. The node
//! at which that password is entered recognises it, and changes the account.

use crate::settings;
use anyhow::Context;
use cluster_config::{Config, Secrets};
use domain::limits::RECOVERY_PASSWORD_MS;
use domain::time::MINUTE_MS;
use node_people::contacts::Contacts;
use node_people::factors::recovery;
use node_process::{clock, secrets};
use std::io::Write;
use std::path::PathBuf;

/// Print a new password for somebody who cannot log in. Needs the city's key.
///
/// The first login with it, in an app or with `fdctl login`, replaces the old password, removes the
/// second factor, ends all other logins, and is recorded in the audit chain.
#[derive(Debug, clap::Args)]
pub struct Recover {
    /// Configuration file of a node of the city. The node can keep running.
    #[arg(long, env = "FD_CONFIG")]
    config: PathBuf,
    /// E-mail address or phone number of the account; that of the first operator if omitted.
    login: Option<String>,
}

impl Recover {
    /// Prints the password.
    ///
    /// # Errors
    /// If the configuration or the city's key cannot be read, or the contact is invalid.
    pub fn run(self) -> anyhow::Result<()> {
        let config =
            Config::load(&self.config).with_context(|| self.config.display().to_string())?;
        let keys = settings::city_keys(&config, &secrets::of_city(&config)?.0)?;
        let typed = self.login.as_ref().unwrap_or(&config.secrets.founder_login);
        let contact = Contacts::of(config.city.country()).login(typed);
        let contact = contact.map_err(|why| anyhow::anyhow!("{typed}: {why}"))?.text;
        let who = match contact == Secrets::UNCLAIMED_LOGIN {
            true => "the first operator",
            false => &contact,
        };
        eprintln!(
            "Log in as {who} with this password within {} minutes, and then change it.\n\
             For another contact, run this command again and name it.",
            RECOVERY_PASSWORD_MS / MINUTE_MS
        );
        let password = recovery::password(&keys, &contact, clock::now());
        Ok(writeln!(std::io::stdout(), "{password}")?)
    }
}
