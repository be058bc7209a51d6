//! Client of a certificate authority that speaks ACME (RFC 8555), with the HTTP challenge.
//!
//! Each function takes one step. The caller stores its result before the next one, so that another
//! node can continue the same order.

use crate::notices::reasons::root_cause;
use cluster_config::Acme;
use domain::time::Timestamp;
use instant_acme::{
    Account, AccountBuilder, AuthorizationStatus, CertificateIdentifier, ChallengeStatus,
    ChallengeType, Error, Identifier, NewAccount, NewOrder, Order, OrderStatus, Problem,
};
use rcgen::{CertificateParams, DistinguishedName, KeyPair};
use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject;
use std::fmt;
use std::future::Future;
use std::pin::Pin;
use std::time::Duration;

/// Timeout of one step.
const STEP_WITHIN: Duration = Duration::from_secs(30);

/// Result of a step. It is boxed, so that callers do not compile the step again.
pub type AcmeStep<'a, T> = Pin<Box<dyn Future<Output = Result<T, AcmeError>> + Send + 'a>>;

/// Reason why a step has failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AcmeError {
    /// The step can be repeated with the same order.
    #[error("the certificate authority does not answer: {0}")]
    Unreachable(String),
    /// The order has failed, and a new one counts against the authority's limits.
    #[error("{0}")]
    Refused(String),
    /// A new account is needed.
    #[error("the certificate authority no longer knows the city's account")]
    AccountUnknown,
}

/// A new order, which the authority has not begun to check.
pub struct NewCertificateOrder {
    pub url: String,
    /// Private key of the coming certificate, in PEM form.
    pub key: String,
    /// Answer to the HTTP challenge. `None` if the authority has checked the host before.
    pub challenge: Option<String>,
}

impl fmt::Debug for NewCertificateOrder {
    /// Omits the key.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "order {}", self.url)
    }
}

/// A city's account at a certificate authority.
#[derive(Clone)]
pub struct Authority(Account);

impl fmt::Debug for Authority {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Authority")
    }
}

impl Authority {
    /// Creates an account, and returns its credentials.
    pub fn register(config: &Acme) -> AcmeStep<'_, String> {
        step(async move {
            let address = config.contact.as_deref().map(|it| it.trim_start_matches("mailto:"));
            let contact = address.map(|address| format!("mailto:{address}"));
            let wish = NewAccount {
                contact: &Vec::from_iter(contact.as_deref()),
                terms_of_service_agreed: config.agree,
                only_return_existing: false,
            };
            let created = builder(config)?.create(&wish, config.directory.clone(), None).await?;
            Ok(serde_json::to_string(&created.1).map_err(Error::Json)?)
        })
    }

    /// Opens an existing account.
    pub fn open<'a>(config: &'a Acme, credentials: &'a str) -> AcmeStep<'a, Self> {
        step(async move {
            let credentials = serde_json::from_str(credentials);
            let credentials = credentials.map_err(|_| AcmeError::AccountUnknown)?;
            Ok(Self(builder(config)?.from_credentials(credentials).await?))
        })
    }

    /// Orders a certificate. `replaces` is the chain of the one that it renews.
    pub fn order<'a>(
        &'a self,
        host: &'a str,
        replaces: Option<&'a str>,
    ) -> AcmeStep<'a, NewCertificateOrder> {
        step(async move {
            let names = [Identifier::Dns(host.to_owned())];
            let renewal = match replaces.and_then(identifier) {
                Some(old) => self.0.new_order(&NewOrder::new(&names).replaces(old)).await.ok(),
                None => None,
            };
            // Not every authority knows renewals, and each certificate is replaced only once.
            let mut order = match renewal {
                Some(order) => order,
                None => self.0.new_order(&NewOrder::new(&names)).await?,
            };
            let (url, mut challenge) = (order.url().to_owned(), None);
            if let Some(mut check) = order.authorizations().next().await.transpose()?
                && check.status == AuthorizationStatus::Pending
            {
                let by_http = check.challenge(ChallengeType::Http01).ok_or_else(|| {
                    AcmeError::Refused("the authority offers no check by HTTP".to_owned())
                })?;
                challenge = Some(by_http.key_authorization().as_str().to_owned());
            }
            let key = KeyPair::generate().map_err(own_error)?.serialize_pem();
            Ok(NewCertificateOrder { url, key, challenge })
        })
    }

    /// Takes an order one step further. Returns the chain once the certificate is issued.
    pub fn advance<'a>(
        &'a self,
        host: &'a str,
        url: &'a str,
        key: &'a str,
    ) -> AcmeStep<'a, Option<String>> {
        step(async move {
            let mut order = self.0.order(url.to_owned()).await?;
            match order.state().status {
                OrderStatus::Pending => ask_for_check(&mut order).await?,
                OrderStatus::Ready => {
                    let mut params =
                        CertificateParams::new([host.to_owned()]).map_err(own_error)?;
                    params.distinguished_name = DistinguishedName::new();
                    let key = KeyPair::from_pem(key).map_err(own_error)?;
                    let request = params.serialize_request(&key).map_err(own_error)?;
                    order.finalize_csr(request.der()).await?;
                }
                OrderStatus::Processing => {}
                OrderStatus::Valid => return Ok(order.certificate().await?),
                OrderStatus::Invalid => return Err(why_invalid(&mut order).await),
            }
            Ok(None)
        })
    }

    /// Asks when a certificate should be renewed (RFC 9773). `None` if the authority does not say.
    pub fn renewal_time<'a>(&'a self, chain: &'a str) -> AcmeStep<'a, Option<Timestamp>> {
        step(async move {
            let Some(id) = identifier(chain) else { return Ok(None) };
            let window = match self.0.renewal_info(&id).await {
                Err(Error::Unsupported(_)) => return Ok(None),
                answer => answer?.0.suggested_window,
            };
            let (start, end) = (window.start.unix_timestamp(), window.end.unix_timestamp());
            // The serial number is random, and gives the same moment each time.
            let share = id.serial.bytes().map(i64::from).sum::<i64>() % 100;
            Ok((start < end).then(|| Timestamp((start + (end - start) * share / 100) * 1_000)))
        })
    }
}

/// Returns the times from and until which a certificate is valid. `None` if it cannot be read.
pub fn validity(chain: &str) -> Option<(Timestamp, Timestamp)> {
    let own = CertificateDer::from_pem_slice(chain.as_bytes()).ok()?;
    let (_, read) = x509_parser::parse_x509_certificate(&own).ok()?;
    let [from, until] = [read.validity().not_before, read.validity().not_after];
    Some((Timestamp(from.timestamp() * 1_000), Timestamp(until.timestamp() * 1_000)))
}

fn step<'a, T>(work: impl Future<Output = Result<T, AcmeError>> + Send + 'a) -> AcmeStep<'a, T> {
    let work = Box::pin(work);
    Box::pin(async move {
        let late = |_| Err(AcmeError::Unreachable("time-out".to_owned()));
        tokio::time::timeout(STEP_WITHIN, work).await.unwrap_or_else(late)
    })
}

fn builder(config: &Acme) -> Result<AccountBuilder, Error> {
    api::tls::install_provider();
    config.ca.as_ref().map_or_else(Account::builder, Account::builder_with_root)
}

fn identifier(chain: &str) -> Option<CertificateIdentifier<'static>> {
    let own = CertificateDer::from_pem_slice(chain.as_bytes()).ok()?;
    CertificateIdentifier::try_from(&own).ok().map(CertificateIdentifier::into_owned)
}

/// Tells the authority that the nodes answer the challenge, unless it is checking that already.
async fn ask_for_check(order: &mut Order) -> Result<(), AcmeError> {
    if let Some(mut check) = order.authorizations().next().await.transpose()?
        && check.status == AuthorizationStatus::Pending
        && let Some(mut challenge) = check.challenge(ChallengeType::Http01)
        && challenge.status == ChallengeStatus::Pending
    {
        challenge.set_ready().await?;
    }
    Ok(())
}

/// Finds the reason of a failed order. That of its challenge says most.
async fn why_invalid(order: &mut Order) -> AcmeError {
    let of_order = order.state().error.clone();
    let mut checks = order.authorizations();
    let check = checks.next().await.and_then(Result::ok);
    let of_challenge = check.and_then(|it| it.challenges.iter().find_map(|it| it.error.clone()));
    let problem = of_challenge.or(of_order);
    AcmeError::Refused(problem.map_or("the order has expired".to_owned(), |it| described(&it)))
}

fn described(problem: &Problem) -> String {
    problem.detail.clone().or_else(|| problem.r#type.clone()).unwrap_or_default()
}

fn own_error(error: rcgen::Error) -> AcmeError {
    AcmeError::Refused(format!("the request for a certificate cannot be made: {error}"))
}

impl From<Error> for AcmeError {
    fn from(error: Error) -> Self {
        let Error::Api(problem) = error else { return Self::Unreachable(root_cause(&error)) };
        let kind = problem.r#type.as_deref().and_then(|kind| kind.rsplit(':').next());
        match kind {
            Some("accountDoesNotExist") => Self::AccountUnknown,
            // An earlier leader may have finalised the order a moment ago.
            Some("badNonce" | "serverInternal" | "orderNotReady") => {
                Self::Unreachable(described(&problem))
            }
            _ if problem.status.is_some_and(|status| status >= 500) => {
                Self::Unreachable(described(&problem))
            }
            _ => Self::Refused(described(&problem)),
        }
    }
}
