//! Bans, exports and erasures that concern all cities of a person. Their home decides them.

use crate::cities::ChosenCity;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use api::client::CallError;
use api::codes::Code;
use api::people::{Archive, ErasureReceipt, OtherCity, PersonRequest};
use api::texts::shown_lines;
use domain::ids::AccountId;

/// Sends a request about a person. If their home does not know this login as an operator, sends it
/// there with the login for that city.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn send<T>(
    global: &GlobalOptions,
    city: &CityClient,
    id: AccountId,
    request: impl AsyncFn(&CityClient, AccountId) -> Result<T, CallError>,
) -> Result<T, CallError> {
    let first = request(city, id).await;
    let Err(CallError::Refused(problem)) = &first else { return first };
    let home_id = problem.extra.get("home_account_id").and_then(|id| id.as_str()?.parse().ok());
    let Some(home_id) = home_id else { return first };
    at_home(global, home_id, request).await.unwrap_or(first)
}

/// Sends a request to a person's home. `None` without a directory, or an operator's login there.
async fn at_home<T>(
    global: &GlobalOptions,
    home_id: AccountId,
    request: impl AsyncFn(&CityClient, AccountId) -> Result<T, CallError>,
) -> Option<Result<T, CallError>> {
    let home = ChosenCity::with_number(&global.chosen_city()?.all, home_id.city().0)?;
    let there = global.in_city(home);
    let answer = request(&CityClient::open(&there).await.ok()?, home_id).await;
    there.end().await;
    let lacks_role = matches!(&answer, Err(CallError::Refused(problem))
        if matches!(problem.status, 401 | 403) || problem.code == Code::LinkNeeded.as_str());
    (!lacks_role).then_some(answer)
}

/// Prints a person's data. The exit code is 3 if a city is missing.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn export(
    global: &GlobalOptions,
    city: &CityClient,
    id: AccountId,
    reason: String,
) -> anyhow::Result<Exit> {
    let body = PersonRequest { reason };
    let request = async |city: &CityClient, id: AccountId| {
        city.post_for::<Archive>(&format!("/v1/admin/people/{id}/export"), &body).await
    };
    let mut all = request(city, id).await?;
    let is_missing = |id: &AccountId| all.missing.iter().any(|city| city.number == id.city().0);
    if let Some(home_id) = all.home_account_id.filter(is_missing) {
        match at_home(global, home_id, request).await {
            Some(Ok(whole)) => all = whole,
            Some(Err(_)) | None => eprintln!(
                "the person's home gave nothing: it does not answer, or you are no operator there"
            ),
        }
    }
    global.output().document(&all)?;
    if all.missing.is_empty() {
        return Ok(Exit::Yes);
    }
    eprintln!("the export is incomplete: it lacks {}. Repeat it later", listed(&all.missing));
    Ok(Exit::Unknown)
}

/// Erases a person, and prints the proof with the cities that follow later.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn erase(
    global: &GlobalOptions,
    city: &CityClient,
    id: AccountId,
    reason: String,
) -> anyhow::Result<()> {
    let body = PersonRequest { reason };
    let request = async |city: &CityClient, id: AccountId| {
        city.post_for::<ErasureReceipt>(&format!("/v1/admin/people/{id}/erase"), &body).await
    };
    let proof = send(global, city, id, request).await?;
    let ErasureReceipt { account_id, index, destroyed_at, audit, pending, .. } = &proof;
    eprintln!("{account_id} is erased (log index {index}, hash {})", audit.hash);
    eprintln!("the encryption key is destroyed on nodes {destroyed_at:?}; the other nodes follow");
    if !pending.is_empty() {
        eprintln!(
            "pending: {}. A visited city erases the person when it answers and their orders have \
             ended. Erase {account_id} again to see which are left",
            listed(pending)
        );
    }
    global.output().document(&proof)?;
    Ok(())
}

fn listed(cities: &[OtherCity]) -> String {
    let names: Vec<_> = cities.iter().map(ToString::to_string).collect();
    shown_lines(&names.join(", ")).to_string()
}
