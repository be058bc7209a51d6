//! Sends requests to the directories, one after the other until one takes the request.

use anyhow::Context;
use api::codes::Code;
use api::problem::Problem;
use reqwest::{Certificate, Client, RequestBuilder};
use serde::de::DeserializeOwned;
use std::path::Path;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

/// Header that names the city of a request.
const FD_CITY: &str = "fd-city";
/// Timeout for the list of cities or the keys of one, at each directory.
const FETCH_WITHIN: Duration = Duration::from_secs(2);
/// Largest list of cities or set of keys in bytes.
const DOCUMENT_BYTES: usize = 1 << 20;
/// Largest answer to a call in bytes. It may be the export of a person.
const ANSWER_BYTES: usize = 64 << 20;
/// Maximum number of unused connections to one directory.
const IDLE_CONNECTIONS: usize = 64;
/// Time after which an unused connection is closed, before the directory would close it.
const IDLE_FOR: Duration = Duration::from_secs(30);

/// Client for the directories of this city.
pub(super) struct Directories {
    urls: Vec<String>,
    /// Position of the directory that gave the last list of cities. It is asked first.
    preferred: AtomicUsize,
    http: Client,
}

/// Reason why a request has no successful answer.
#[derive(Debug, thiserror::Error)]
pub(super) enum RequestError {
    #[error("{}", causes(.0))]
    Http(#[from] reqwest::Error),
    #[error("the answer is {}", .0.code)]
    Refused(Box<Problem>),
    #[error("the answer is not one of fd, or too large")]
    Unreadable,
}

impl RequestError {
    /// Returns whether the request has certainly reached no node.
    fn is_unsent(&self) -> bool {
        match self {
            Self::Http(error) => error.is_connect(),
            Self::Refused(problem) => problem.code == Code::NoNode.as_str(),
            Self::Unreadable => false,
        }
    }
}

fn causes(error: &reqwest::Error) -> String {
    anyhow::Chain::new(error).map(ToString::to_string).collect::<Vec<_>>().join(": ")
}

impl Directories {
    pub(super) fn new(urls: &[String], ca: Option<&Path>) -> anyhow::Result<Self> {
        api::tls::install_provider();
        let http = Client::builder()
            .redirect(reqwest::redirect::Policy::none())
            .no_proxy()
            .connect_timeout(FETCH_WITHIN)
            .pool_idle_timeout(IDLE_FOR)
            .pool_max_idle_per_host(IDLE_CONNECTIONS);
        let http = match ca {
            Some(file) => http.tls_certs_only(
                authorities(file).with_context(|| format!("cities.ca: {}", file.display()))?,
            ),
            // Without HTTPS the client also works on a system that has no certificate authorities.
            None if urls.iter().all(|url| url.starts_with("http://")) => http.tls_certs_only([]),
            None => http,
        };
        let how = "directories cannot be called: check cities.ca, or install `ca-certificates`";
        let urls = urls.iter().map(|url| url.trim_end_matches('/').to_owned()).collect();
        Ok(Self { urls, preferred: AtomicUsize::new(0), http: http.build().context(how)? })
    }

    /// Fetches a document of a city, or with `None` one of the directory itself.
    pub(super) async fn get<T: DeserializeOwned>(
        &self,
        slug: Option<&str>,
        path: &str,
    ) -> Result<T, RequestError> {
        let mut failure = RequestError::Unreadable;
        for (position, url) in self.in_turn() {
            let mut request = self.http.get(format!("{url}{path}")).timeout(FETCH_WITHIN);
            if let Some(slug) = slug {
                request = request.header(FD_CITY, slug);
            }
            let answer = answer_to(request, DOCUMENT_BYTES).await;
            match answer.map(|bytes| serde_json::from_slice(&bytes)) {
                Ok(Ok(document)) => {
                    if slug.is_none() {
                        self.preferred.store(position, Ordering::Relaxed);
                    }
                    return Ok(document);
                }
                Ok(Err(_)) => failure = RequestError::Unreadable,
                Err(error) => failure = error,
            }
        }
        Err(failure)
    }

    /// Sends a signed call. It goes to the next directory only if it has reached no node.
    pub(super) async fn post(
        &self,
        slug: &str,
        path: &str,
        jwt: &str,
        body: &[u8],
    ) -> Result<Vec<u8>, RequestError> {
        let mut failure = RequestError::Unreadable;
        for (_, url) in self.in_turn() {
            let request = self.http.post(format!("{url}{path}")).header(FD_CITY, slug);
            let request = request.bearer_auth(jwt).header("content-type", "application/json");
            match answer_to(request.body(body.to_vec()), ANSWER_BYTES).await {
                Err(error) if error.is_unsent() => failure = error,
                answer => return answer,
            }
        }
        Err(failure)
    }

    fn in_turn(&self) -> Vec<(usize, &String)> {
        let mut all: Vec<_> = self.urls.iter().enumerate().collect();
        all.rotate_left(self.preferred.load(Ordering::Relaxed));
        all
    }
}

fn authorities(file: &Path) -> anyhow::Result<Vec<Certificate>> {
    let all = Certificate::from_pem_bundle(&std::fs::read(file)?)?;
    anyhow::ensure!(!all.is_empty(), "the file has no certificate in PEM form");
    Ok(all)
}

async fn answer_to(request: RequestBuilder, most_bytes: usize) -> Result<Vec<u8>, RequestError> {
    let mut response = request.send().await?;
    let mut bytes = Vec::new();
    while let Some(chunk) = response.chunk().await? {
        if bytes.len() + chunk.len() > most_bytes {
            return Err(RequestError::Unreadable);
        }
        bytes.extend_from_slice(&chunk);
    }
    if response.status().is_success() {
        return Ok(bytes);
    }
    Err(serde_json::from_slice(&bytes).map_or(RequestError::Unreadable, RequestError::Refused))
}
