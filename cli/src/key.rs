//! `fdctl key`: manages API keys for programs.

use crate::city_time::local;
use crate::connection::{CityClient, GlobalOptions};
use crate::exit::Exit;
use crate::output::{name, or_dash, table};
use crate::word::word;
use api::client::ApiCall;
use api::keys::{Key, KeyScope, Keys, NewKey, NewKeyAnswer};
use api::wire::Time;
use domain::ids::{ApiKeyId, RestaurantId};
use domain::time::Timestamp;

const KEYS: &str = "/v1/keys";

/// Manage API keys of programs, such as tills and printers
#[derive(Debug, clap::Subcommand)]
pub(crate) enum Command {
    /// List the API keys of the city or a restaurant, without secrets
    List {
        /// Restaurant id, starting with res_; the keys of the city if omitted
        #[arg(long)]
        restaurant: Option<RestaurantId>,
    },
    /// Create an API key and print its secret, which is shown only once
    #[command(alias = "make")]
    Add {
        /// Name by which you recognise the key in lists, such as till
        label: String,
        /// Permissions of the key, separated by commas: orders, menu, stock, webhooks, events
        #[arg(long, required_unless_present_any = ["fleet", "deliveries"])]
        #[arg(value_delimiter = ',', value_parser = word::<KeyScope>)]
        scopes: Vec<KeyScope>,
        /// Allow the key to report the positions of all couriers; only for a key of the whole city
        #[arg(long)]
        fleet: bool,
        /// Let the key quote, request, change and cancel couriers
        #[arg(long)]
        deliveries: bool,
        /// Restaurant id, starting with res_, if the key is for one restaurant; the whole city if
        /// omitted
        #[arg(long)]
        restaurant: Option<RestaurantId>,
        /// When the key expires, such as 2026-03-01T18:30:00Z; never if omitted
        #[arg(long)]
        until: Option<Timestamp>,
        /// Id of an older key, key_.., that this one replaces; the old key ends a day later
        #[arg(long)]
        replaces: Option<ApiKeyId>,
    },
    /// Revoke an API key at once
    #[command(alias = "revoke")]
    Remove {
        /// Key id, starting with key_
        id: ApiKeyId,
        /// Restaurant id, starting with res_, if the key is for one restaurant; omit it for a key
        /// of the city
        #[arg(long)]
        restaurant: Option<RestaurantId>,
    },
}

/// Runs a command of `fdctl key`.
///
/// # Errors
/// If the request is rejected, or no node answers.
pub(crate) async fn run(command: Command, global: &GlobalOptions) -> anyhow::Result<Exit> {
    let (city, output) = (CityClient::open(global).await?, global.output());
    match command {
        Command::List { restaurant } => {
            let query = restaurant.map(|id| ("restaurant_id", id.to_string()));
            let keys: Keys = city.get(KEYS, query.as_slice()).await?;
            output.value(&keys.data, || listed(&keys.data))?;
        }
        Command::Add { label, scopes, deliveries, fleet, restaurant, until, replaces } => {
            let scopes = scopes.into_iter().collect();
            let expires_at = until.map(Time);
            let body = NewKey {
                label,
                scopes,
                deliveries,
                fleet,
                restaurant_id: restaurant,
                expires_at,
                replaces,
            };
            let made: NewKeyAnswer = city.send(ApiCall::post(KEYS, &body).drawn_key()).await?;
            eprintln!("{} is active", made.key.key_id);
            output.value(&made, || format!("{}\n", or_dash(made.bearer.clone())))?;
        }
        Command::Remove { id, restaurant } => {
            let of = restaurant.map(|of| format!("?restaurant_id={of}")).unwrap_or_default();
            city.delete::<()>(&format!("{KEYS}/{id}{of}"), None).await?;
            eprintln!("{id} is revoked");
        }
    }
    Ok(Exit::Yes)
}

fn listed(keys: &[Key]) -> String {
    let rows = keys.iter().map(|key| {
        let scopes: Vec<_> = key
            .scopes
            .iter()
            .map(name)
            .chain(key.fleet.then(|| "fleet".to_owned()))
            .chain(key.deliveries.then(|| "deliveries".to_owned()))
            .collect();
        [
            key.key_id.to_string(),
            key.label.clone(),
            scopes.join(", "),
            or_dash(key.restaurant_id),
            local(key.made_at),
            or_dash(key.expires_at.map(local)),
        ]
    });
    table(["KEY", "LABEL", "OPENS", "RESTAURANT", "SINCE", "UNTIL"], rows)
}
