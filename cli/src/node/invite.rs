//! `fdctl node invite` and `invitations`: lines with which further servers join the city.

use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::output::table;
use api::setup::invitations::{InviteServerRequest, ServerInvitation, ServerInvitations};
use api::texts::shown_lines;

pub(super) const PATH: &str = "/v1/admin/cluster/invitations";

/// Prints the line for one server, and on stderr what that server needs.
pub(super) async fn invite(
    city: &CityClient,
    global: &GlobalOptions,
    request: &InviteServerRequest,
) -> anyhow::Result<()> {
    let needs: ServerInvitations = city.get(PATH, &[]).await?;
    let made: ServerInvitation = city.post_for(PATH, request).await?;
    let mut text = format!(
        "Run this on one new server before {}. It hands out all keys of the city: keep it secret, \
         or end it with `fdctl node uninvite {}`.\nOpen TCP port {} between all servers.\n",
        local(made.expires_at),
        made.id,
        needs.port
    );
    if let Some(address) = needs.address.filter(|_| needs.single && request.address.is_none()) {
        text += &format!("They will call {address}. If that is wrong, repeat with --address.\n");
    }
    if let Some(domain) = needs.domain {
        text += &format!(
            "In DNS, let {domain} lead to all servers, and node1.{domain}, node2.{domain} and so \
             on to one each. Open the ports 80 and 443 for everybody.\n"
        );
    }
    for folder in needs.folders {
        text += &format!("All servers must share the folder {folder}, or use a bucket instead.\n");
    }
    eprint!("{}", shown_lines(&text));
    global.output().value(&made, || format!("{}\n", made.line.as_deref().unwrap_or_default()))
}

pub(super) async fn list(city: &CityClient, global: &GlobalOptions) -> anyhow::Result<()> {
    let ServerInvitations { open, .. } = city.get(PATH, &[]).await?;
    let rows = open.iter().map(|it| [it.id.to_string(), local(it.expires_at)]);
    global.output().value(&open, || table(["invitation", "expires"], rows))
}
