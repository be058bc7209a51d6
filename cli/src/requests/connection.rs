//! Connection to a city: global options, login and requests. A request with an expired access token
//! is repeated with a new one.

use crate::cities::{CITY_HEADER, ChosenCity, Intent, NODE_HEADER, choose};
use crate::login::{Access, TemporaryLogin};
use crate::output::Output;
use anyhow::{Context, ensure};
use api::client::{ApiCall, CallError, Client};
use api::codes::Code;
use api::problem::Problem;
use api::texts::shown_lines;
use api::wire::{Money, Page};
use serde::de::{DeserializeOwned, IgnoredAny};
use serde::{Deserialize, Serialize};
use std::time::Duration;
use tokio::sync::OnceCell;

/// URL that is used without `--url` and `FD_URL`: the directory of `fdctl config init`.
pub(crate) const DEFAULT_URL: &str = "http://127.0.0.1:8080";

/// Global options, for every command that talks to a city.
///
/// clap finds an argument by its id, and a command's own argument hides a global one with the same
/// id. So these ids have a prefix. Without it, `webhook make URL` would send the login to that URL.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct GlobalOptions {
    /// URL of any node of the city, or of the directory that forwards requests to its nodes.
    /// Several URLs, separated by commas, are tried in turn
    #[arg(
        id = "global-url",
        long = "url",
        value_name = "URL",
        global = true,
        env = "FD_URL",
        value_delimiter = ',',
        default_value = DEFAULT_URL
    )]
    url: Vec<String>,
    /// Short name or number of the city, as `fdctl city list` shows it. If the directory has
    /// several cities, a change needs this or an id
    #[arg(id = "global-city", long = "city", global = true, env = "FD_CITY", value_name = "SLUG")]
    city: Option<String>,
    /// Ask all cities of the directory: for `city status`, `city overview`, `doctor` and
    /// `account find`. Exits with 3 if one does not answer
    #[arg(id = "global-all-cities", long = "all-cities", global = true)]
    all_cities: bool,
    /// Wait until the answer includes the change with this log index (position in the city's log)
    #[arg(id = "global-after", long = "after", global = true, value_name = "INDEX")]
    after: Option<u64>,
    /// Seconds after which the command gives up
    #[arg(id = "global-timeout", long = "timeout", global = true, value_name = "SECONDS")]
    #[arg(default_value_t = 15, value_parser = clap::value_parser!(u64).range(1..=3600))]
    timeout: u64,
    /// Print JSON instead of tables
    #[arg(id = "global-json", long = "json", global = true)]
    json: bool,
    #[arg(skip)]
    passing: TemporaryLogin,
    #[arg(skip)]
    intent: Intent,
    /// City of the command once it is chosen. `None` inside if `url` names nodes.
    #[arg(skip)]
    chosen: OnceCell<Option<ChosenCity>>,
}

impl GlobalOptions {
    pub(crate) fn with_intent(self, intent: Intent) -> Self {
        Self { intent, ..self }
    }

    pub(crate) fn intent(&self) -> &Intent {
        &self.intent
    }

    /// Returns these options with other URLs.
    pub(crate) fn at(&self, url: Vec<String>) -> Self {
        Self { url, chosen: OnceCell::new(), ..self.clone() }
    }

    /// Returns these options for one city of the directory. Call [`Self::end`] on them, too.
    pub(crate) fn in_city(&self, city: ChosenCity) -> Self {
        let (chosen, passing) = (OnceCell::from(Some(city)), TemporaryLogin::default());
        Self { chosen, passing, after: None, ..self.clone() }
    }

    pub(crate) fn is_for_all_cities(&self) -> bool {
        self.all_cities
    }

    /// Value of `--city` or `FD_CITY`. `None` if it is empty, or with `--all-cities`.
    pub(crate) fn named_city(&self) -> Option<String> {
        let name = self.city.as_deref()?.trim().to_lowercase();
        (!name.is_empty() && !self.all_cities).then_some(name)
    }

    /// Chooses the city that later clients name in their requests. `None` without a directory.
    ///
    /// # Errors
    /// See [`choose`].
    pub(crate) async fn choose_city(&self) -> anyhow::Result<Option<&ChosenCity>> {
        Ok(self.chosen.get_or_try_init(|| Box::pin(choose(self))).await?.as_ref())
    }

    /// Result of [`Self::choose_city`]. `None` before it, too.
    pub(crate) fn chosen_city(&self) -> Option<&ChosenCity> {
        self.chosen.get()?.as_ref()
    }

    pub(crate) fn temporary_login(&self) -> &TemporaryLogin {
        &self.passing
    }

    pub(crate) fn output(&self) -> Output {
        Output::new(self.json)
    }

    /// Whether the output is JSON.
    pub(crate) fn is_json(&self) -> bool {
        self.json
    }

    /// Log index given with `--after`: answers must include the change with this index.
    pub(crate) fn after(&self) -> Option<u64> {
        self.after
    }

    /// Time limit for the whole command.
    pub(crate) fn timeout(&self) -> Duration {
        Duration::from_secs(self.timeout)
    }

    /// The given URLs, without a slash at the end.
    pub(crate) fn urls(&self) -> Vec<String> {
        self.url.iter().map(|url| url.trim_end_matches('/').to_owned()).collect()
    }

    /// A client without a login.
    ///
    /// # Errors
    /// If a URL is invalid.
    pub(crate) fn client(&self) -> anyhow::Result<Client> {
        let client = self.client_at(self.urls())?;
        client.read_after(self.after.unwrap_or(0));
        Ok(client)
    }

    /// Creates a client without a login for some of the given URLs.
    ///
    /// # Errors
    /// If a URL is invalid.
    pub(crate) fn client_at(&self, urls: Vec<String>) -> anyhow::Result<Client> {
        for url in &urls {
            let is_whole = ["http://", "https://"].iter().any(|scheme| url.starts_with(scheme));
            ensure!(is_whole, "--url and FD_URL take URLs such as http://10.0.0.1:8080, not {url}");
        }
        let client = Client::new(urls)?.with_deadline(self.timeout());
        // Without a chosen city, a directory can still be among the URLs of nodes.
        let named = || self.named_city().filter(|_| self.chosen.initialized());
        Ok(match self.chosen_city().map(|it| it.city.slug.clone()).or_else(named) {
            Some(city) => client.with_header(CITY_HEADER, city),
            None => client,
        })
    }

    /// Creates clients that each reach one node: one for each given URL, or for each node that the
    /// directory reaches, the ready ones first. All of them send only to the given URLs.
    ///
    /// # Errors
    /// If a URL is invalid.
    pub(crate) fn node_clients(&self) -> anyhow::Result<Vec<Client>> {
        let Some(ChosenCity { city, .. }) = self.chosen_city() else {
            return self.urls().into_iter().map(|url| self.client_at(vec![url])).collect();
        };
        let client = |url: &str| Ok(self.client_at(self.urls())?.with_header(NODE_HEADER, url));
        city.reachable_nodes()?.iter().map(|node| client(&node.url)).collect()
    }

    /// Logs out if the login could not be stored for later commands.
    pub(crate) async fn end(&self) {
        self.passing.end().await;
    }
}

/// The fields of an order that show its currency.
#[derive(Deserialize)]
struct PricedOrder {
    receipt: ReceiptTotal,
}

#[derive(Deserialize)]
struct ReceiptTotal {
    total: Money,
}

/// A connection to a city with a login.
pub(crate) struct CityClient {
    client: Client,
    /// Number of URLs that the operator gave.
    addresses: usize,
    access: Access,
}

impl CityClient {
    /// Connects with the access token of `FD_TOKEN`, the login of `FD_LOGIN` and `FD_PASSWORD`, or
    /// the one stored by `fdctl login`.
    ///
    /// # Errors
    /// If there is no login, or it is rejected.
    pub(crate) async fn open(global: &GlobalOptions) -> anyhow::Result<Self> {
        // Mistakes that need no request are reported first.
        global.client()?;
        Access::new(global).require_credentials()?;
        global.choose_city().await?;
        let (client, urls, access) = (global.client()?, global.urls(), Access::new(global));
        let token = access.token(&client, None).await?;
        client.set_token(Some(token));
        crate::city_time::set_city(global, &client);
        Ok(Self { client, addresses: urls.len(), access })
    }

    /// The client, for requests to single nodes.
    pub(crate) fn client(&self) -> Client {
        self.client.clone()
    }

    /// Number of given URLs.
    pub(crate) fn addresses(&self) -> usize {
        self.addresses
    }

    /// Allows at least so many seconds, for a request that takes long at any node.
    pub(crate) fn allowing(self, global: &GlobalOptions, seconds: u64) -> Self {
        Self {
            client: self.client.with_deadline(global.timeout().max(Duration::from_secs(seconds))),
            ..self
        }
    }

    /// The currency of the city, read from its newest order. Refunds and payouts need it, and exist
    /// only after an order.
    ///
    /// # Errors
    /// If the request is rejected, no node answers, or the city has no order yet.
    pub(crate) async fn currency(&self) -> anyhow::Result<String> {
        let newest = [("limit", "1".to_owned())];
        let orders: Page<PricedOrder> = self.get("/v1/admin/orders", &newest).await?;
        let order = orders.data.into_iter().next();
        let order =
            order.context("the city has no orders yet, so there is nothing to pay or refund")?;
        Ok(order.receipt.total.currency)
    }

    /// Sends any request. The methods below are shorter forms for common ones.
    ///
    /// # Errors
    /// If the request is rejected, or no node answers.
    pub(crate) async fn send<B: Serialize, T: DeserializeOwned>(
        &self,
        call: ApiCall<'_, B>,
    ) -> Result<T, CallError> {
        match self.client.send(call.clone()).await {
            // An access token is valid for minutes, and a stored login can be ended elsewhere. A
            // request that was rejected for its token had no effect, so repeating it is safe.
            Err(CallError::Refused(problem)) if self.renew(&problem).await => {
                Ok(self.client.send(call).await?.value)
            }
            done => Ok(done?.value),
        }
    }

    /// Sends a request whose answer is a file.
    ///
    /// # Errors
    /// If the request is rejected, or no node answers.
    pub(crate) async fn download<B: Serialize>(
        &self,
        call: ApiCall<'_, B>,
    ) -> Result<Vec<u8>, CallError> {
        match self.client.send_for_bytes(call.clone()).await {
            Err(CallError::Refused(problem)) if self.renew(&problem).await => {
                Ok(self.client.send_for_bytes(call).await?.value)
            }
            done => Ok(done?.value),
        }
    }

    /// Gets a new access token after the current one was rejected. Returns `false` if that is not
    /// possible.
    async fn renew(&self, problem: &Problem) -> bool {
        let refused = self.client.token();
        let renewed = if problem.code == Code::LoginNotFresh.as_str() {
            Box::pin(self.access.fresh_token(&self.client)).await
        } else if problem.status == 401 && self.access.can_renew() {
            self.access.token(&self.client, refused.as_deref()).await.map(Some)
        } else {
            Ok(None)
        };
        match renewed {
            Ok(None) => false,
            Ok(Some(token)) => {
                self.client.set_token(Some(token));
                true
            }
            Err(error) => {
                eprintln!("fdctl: {}", shown_lines(&format!("{error:#}")));
                false
            }
        }
    }

    /// Sends a GET request and parses the answer.
    ///
    /// # Errors
    /// If the request is rejected, or no node answers.
    pub(crate) async fn get<T: DeserializeOwned>(
        &self,
        path: &str,
        query: &[(&'static str, String)],
    ) -> Result<T, CallError> {
        self.send(ApiCall::get(path).query(query)).await
    }

    /// Sends a request whose answer has no content of interest.
    ///
    /// # Errors
    /// If the request is rejected, or no node answers.
    pub(crate) async fn post(&self, path: &str, body: &impl Serialize) -> Result<(), CallError> {
        self.post_for::<IgnoredAny>(path, body).await.map(drop)
    }

    /// Sends a POST request and parses the answer.
    ///
    /// # Errors
    /// If the request is rejected, or no node answers.
    pub(crate) async fn post_for<T: DeserializeOwned>(
        &self,
        path: &str,
        body: &impl Serialize,
    ) -> Result<T, CallError> {
        self.send(ApiCall::post(path, body)).await
    }

    /// Changes a resource if it still has the version that was read.
    ///
    /// # Errors
    /// If the request is rejected, or no node answers.
    pub(crate) async fn patch_for<T: DeserializeOwned>(
        &self,
        path: &str,
        body: &impl Serialize,
        seen: u64,
    ) -> Result<T, CallError> {
        self.send(ApiCall::patch(path, body).if_version(seen)).await
    }

    /// Replaces a resource if it still has the version that was read.
    ///
    /// # Errors
    /// If the request is rejected, or no node answers.
    pub(crate) async fn put_for<T: DeserializeOwned>(
        &self,
        path: &str,
        query: &[(&'static str, String)],
        body: &impl Serialize,
        seen: u64,
    ) -> Result<T, CallError> {
        self.send(ApiCall::put(path, body).query(query).if_version(seen)).await
    }

    /// Sends a DELETE request.
    ///
    /// # Errors
    /// If the request is rejected, or no node answers.
    pub(crate) async fn delete<B: Serialize>(
        &self,
        path: &str,
        body: Option<&B>,
    ) -> Result<(), CallError> {
        self.send::<_, IgnoredAny>(ApiCall::delete(path, body)).await.map(drop)
    }
}
