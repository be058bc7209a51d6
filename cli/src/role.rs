//! `fdctl role`: manages the roles of operators.

use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::output::{name, or_dash, table};
use crate::word::word;
use api::client::ApiCall;
use api::roles::{Role, RoleEnd, RoleRequest, Roles};
use api::wire::Time;
use domain::account::OperatorRole;
use domain::ids::AccountId;
use domain::time::Timestamp;

const ROLES: &str = "/v1/admin/roles";

/// Manage platform roles: auditor, support and operator
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// List accounts with a platform role, and requests that wait for a second operator
    List,
    /// Give an account a platform role; the role `operator` is given only if two operators request
    /// it within a day
    #[command(alias = "grant")]
    Add {
        /// Account id, starting with acc_
        account: AccountId,
        /// Role: auditor can read, support can also help with orders, operator can do everything
        #[arg(value_parser = word::<OperatorRole>)]
        role: OperatorRole,
        /// Reason for this change, recorded in the audit chain
        #[arg(long)]
        reason: String,
        /// When the role ends, such as 2026-03-01T18:30:00Z; never if omitted
        #[arg(long)]
        until: Option<Timestamp>,
    },
    /// Remove an account's platform role
    #[command(alias = "take")]
    Remove {
        /// Account id, starting with acc_
        account: AccountId,
        /// Reason for this change, recorded in the audit chain
        #[arg(long)]
        reason: String,
    },
}

/// Runs a command of `fdctl role`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let city = CityClient::open(global).await?;
    match command {
        Command::List => {
            let roles: Roles = city.get(ROLES, &[]).await?;
            global.output().value(&roles.data, || listed(&roles.data))?;
        }
        Command::Add { account, role, reason, until } => {
            let body = RoleRequest { role, until: until.map(Time), reason };
            let path = format!("{ROLES}/{account}");
            let said: Role = city.send(ApiCall::put(&path, &body)).await?;
            match said.holds {
                true => eprintln!("{account} is {}", name(&said.role)),
                false => eprintln!("another operator has to run the same command within a day"),
            }
        }
        Command::Remove { account, reason } => {
            city.delete(&format!("{ROLES}/{account}"), Some(&RoleEnd { reason })).await?;
            eprintln!("{account} no longer has a role");
        }
    }
    Ok(Exit::Yes)
}

fn listed(roles: &[Role]) -> String {
    let rows = roles.iter().map(|role| {
        [
            role.account_id.to_string(),
            name(&role.role),
            if role.holds { "holds" } else { "waits" }.to_owned(),
            or_dash(role.until.map(local)),
            role.by.to_string(),
            role.reason.clone(),
        ]
    });
    table(["ACCOUNT", "ROLE", "IT", "UNTIL", "BY", "REASON"], rows)
}
