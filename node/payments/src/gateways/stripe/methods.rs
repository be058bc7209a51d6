//! Parameters of a payment for each way to pay, and the set-up of those ways at Stripe.

use super::super::{GatewayJob, NoAnswer, Payer};
use super::Stripe;
use super::connect::field_of;
use super::convert::text;
use super::requests::{METHOD_TYPE, escaped};
use domain::money::Money;
use domain::payment::{LocalMethod, Method, MethodFlow, OfferedMethod};

/// Card or local method of a payment intent.
pub(super) enum Means<'a> {
    Card { token: &'a str, is_kept: bool },
    Local(&'a LocalMethod, &'a Payer),
}

impl<'a> Means<'a> {
    /// `None` for cash, and while the payer's details cannot be decrypted.
    pub(super) fn of(job: &GatewayJob<'a>) -> Option<Self> {
        let method = &job.payment.method;
        let is_kept = !matches!(method, Method::SingleUse { .. });
        method
            .token()
            .map(|token| Self::Card { token, is_kept })
            .or_else(|| Some(Self::Local(method.local()?, job.payer?)))
    }
}

fn capture_method(at_once: bool) -> (&'static str, &'static str) {
    ("capture_method", if at_once { "automatic" } else { "manual" })
}

impl Stripe {
    /// Parameters that create and confirm a payment intent, without its metadata.
    pub(super) fn intent_form<'a>(
        &'a self,
        amount: &'a str,
        customer: &'a str,
        means: &Means<'a>,
    ) -> Vec<(&'a str, &'a str)> {
        let mut form = vec![
            ("amount", amount),
            ("currency", self.currency.as_str()),
            ("customer", customer),
            ("confirm", "true"),
        ];
        match *means {
            Means::Card { token, is_kept } => {
                form.extend([
                    ("payment_method", token),
                    ("payment_method_types[0]", "card"),
                    capture_method(false),
                ]);
                // Attaches the card to the customer, for tips and later orders.
                form.extend(is_kept.then_some(("setup_future_usage", "on_session")));
                form.extend(self.return_url.as_deref().map(|url| ("return_url", url)));
            }
            Means::Local(LocalMethod { kind, at_once, .. }, payer) => {
                form.extend([
                    (METHOD_TYPE, kind.as_str()),
                    ("payment_method_data[type]", kind.as_str()),
                    capture_method(*at_once),
                    ("return_url", payer.return_url.as_str()),
                ]);
                let details = [
                    ("payment_method_data[billing_details][name]", &payer.name),
                    ("payment_method_data[billing_details][email]", &payer.email),
                    ("payment_method_data[billing_details][phone]", &payer.phone),
                    ("payment_method_options[blik][code]", &payer.code),
                ];
                form.extend(
                    details.into_iter().filter_map(|(name, value)| Some((name, value.as_deref()?))),
                );
            }
        }
        form
    }

    /// An amount that every method takes, in Stripe's unit. `times` is a multiple of the smallest.
    pub(super) fn sample_amount(&self, times: i64) -> String {
        self.amounts(Money(self.smallest().0.max(50) * times)).there
    }

    /// Makes sure that customers can use a method on pages of these hosts. No money moves.
    ///
    /// # Errors
    /// If Stripe refuses the method or a host, or does not answer.
    pub async fn prepare_method(
        &self,
        method: &OfferedMethod,
        hosts: &[String],
    ) -> Result<(), NoAnswer> {
        if method.flow == MethodFlow::Card {
            for host in hosts {
                self.register_host(&method.kind, host).await?;
            }
            return Ok(());
        }
        if method.kind == "pix"
            && self.api.get("/v1/account").await?.is_none_or(|it| it["country"] != "BR")
        {
            let code =
                "outside Brazil, Pix needs the buyer's tax id, which the app does not ask for";
            return Err(NoAnswer::refused(400, code));
        }
        let amount = self.sample_amount(20);
        let form = [
            ("amount", amount.as_str()),
            ("currency", self.currency.as_str()),
            (METHOD_TYPE, method.kind.as_str()),
            capture_method(method.flow == MethodFlow::AtOnce),
        ];
        let intent = self.api.once("/v1/payment_intents", &form).await?;
        self.let_go(&field_of(&intent, "/id")?).await?;
        // Stripe drops the types that the account cannot take.
        if text(&intent, "/payment_method_types/0") == Some(&method.kind) {
            Ok(())
        } else {
            Err(NoAnswer::refused(400, "payment_method_unactivated"))
        }
    }

    async fn register_host(&self, wallet: &str, host: &str) -> Result<(), NoAnswer> {
        let known = self
            .api
            .get(&format!("/v1/payment_method_domains?domain_name={}", escaped(host)))
            .await?;
        let domain = match known.as_ref().and_then(|it| text(it, "/data/0/id")) {
            Some(id) => {
                self.api
                    .once(&format!("/v1/payment_method_domains/{id}"), &[("enabled", "true")])
                    .await?;
                self.api.once(&format!("/v1/payment_method_domains/{id}/validate"), &[]).await?
            }
            None => self.api.once("/v1/payment_method_domains", &[("domain_name", host)]).await?,
        };
        if domain[wallet]["status"] == "active" {
            return Ok(());
        }
        let text =
            text(&domain[wallet], "/status_details/error_message").unwrap_or_default().to_owned();
        Err(NoAnswer::Refused { status: 400, code: format!("inactive at {host}"), text })
    }
}
