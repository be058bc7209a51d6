//! `fdctl restaurant staff`: lists, invites and removes the people of a restaurant.

use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::output::{name, or_dash, table};
use crate::word::word;
use api::accounts::{StaffList, StaffRequest};
use api::joining::{InviteAnswer, InviteRequest, RestaurantSetup};
use domain::account::StaffRole;
use domain::ids::{AccountId, RestaurantId};
use serde_json::json;

/// List, invite and remove the owners and staff of a restaurant
#[derive(Debug, clap::Subcommand)]
pub(crate) enum StaffCommand {
    /// List the staff and the open invitations
    List {
        /// Restaurant id, starting with res_
        id: RestaurantId,
    },
    /// Invite a person, who needs no account yet, or give an account a role
    Add {
        /// Restaurant id, starting with res_
        id: RestaurantId,
        /// Phone number, e-mail address, or account id starting with acc_
        person: String,
        /// Role: owner, manager or kitchen
        #[arg(long, default_value = "owner", value_parser = word::<StaffRole>)]
        role: StaffRole,
    },
    /// Take a person's role away
    Remove {
        /// Restaurant id, starting with res_
        id: RestaurantId,
        /// Account id, starting with acc_
        account: AccountId,
    },
    /// Take back an invitation that is not accepted yet
    Withdraw {
        /// Restaurant id, starting with res_
        id: RestaurantId,
        /// Number of the invitation, from `fdctl restaurant staff list`
        number: u64,
    },
}

impl StaffCommand {
    pub(super) async fn run(self, global: &GlobalOptions) -> anyhow::Result<Exit> {
        let city = CityClient::open(global).await?;
        match self {
            Self::List { id } => list(&city, global, id).await?,
            Self::Add { id, person, role } => match person.parse::<AccountId>() {
                Ok(account) => grant(&city, id, account, Some(role)).await?,
                Err(_) => {
                    invite(&city, global, id, InviteRequest { contact: person, role }).await?
                }
            },
            Self::Remove { id, account } => grant(&city, id, account, None).await?,
            Self::Withdraw { id, number } => {
                let path = format!("/v1/restaurant/{id}/invitations/{number}");
                city.delete::<()>(&path, None).await?;
                eprintln!("invitation {number} is not open");
            }
        }
        Ok(Exit::Yes)
    }
}

async fn list(city: &CityClient, global: &GlobalOptions, id: RestaurantId) -> anyhow::Result<()> {
    let staff: StaffList = city.get(&format!("/v1/restaurant/{id}/staff"), &[]).await?;
    let setup: RestaurantSetup = city.get(&format!("/v1/restaurant/{id}/setup"), &[]).await?;
    let members = staff
        .data
        .iter()
        .map(|it| [it.account_id.to_string(), name(&it.role), or_dash(it.name.as_ref())]);
    let invited = setup
        .invitations
        .iter()
        .map(|it| [format!("invitation {}", it.number), name(&it.role), it.hint.clone()]);
    let all = json!({"staff": staff.data, "invitations": setup.invitations});
    global.output().value(&all, || table(["account", "role", "person"], members.chain(invited)))
}

async fn grant(
    city: &CityClient,
    id: RestaurantId,
    account_id: AccountId,
    role: Option<StaffRole>,
) -> anyhow::Result<()> {
    city.post(&format!("/v1/restaurant/{id}/staff"), &StaffRequest { account_id, role }).await?;
    match role {
        Some(role) => eprintln!("{account_id} has the role {} at {id}", name(&role)),
        None => eprintln!("{account_id} does not work at {id}"),
    }
    Ok(())
}

async fn invite(
    city: &CityClient,
    global: &GlobalOptions,
    id: RestaurantId,
    request: InviteRequest,
) -> anyhow::Result<()> {
    let answer: InviteAnswer =
        city.post_for(&format!("/v1/restaurant/{id}/invitations"), &request).await?;
    let state = if answer.joined { "has this role or a higher one" } else { "is invited" };
    let message = if answer.sent { "was sent" } else { "got no message: give them" };
    global
        .output()
        .value(&answer, || format!("the person {state}, and {message} {}\n", answer.link))
}
