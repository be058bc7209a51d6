//! Stripe Connect: Express accounts for restaurants, and transfers from the platform's balance.

use super::super::city_tag::tagged;
use super::super::connect::{TransferAttempt, TransferFilter};
use super::super::{AccountState, NoAnswer};
use super::convert::text;
use super::customers::is_name;
use super::ownership::{TAG_PARAMETER, TAG_POINTER};
use super::requests::{OTHER_REQUEST, StripeReply, escaped};
use super::{MISSING, Stripe};
use domain::ids::{PayoutId, RestaurantId};
use domain::limits::TOKEN_LETTERS;
use domain::payout::TransferAnswer;
use domain::time::Timestamp;
use node_process::clock;
use serde_json::Value;

/// Stripe's error codes for transfers that no later attempt can make.
const IMPOSSIBLE: [&str; 7] = [
    MISSING,
    "account_closed",
    "account_invalid",
    "no_account",
    "insufficient_capabilities_for_transfer",
    "amount_too_small",
    "amount_too_large",
];

impl Stripe {
    pub(in super::super) async fn open_account(
        &self,
        restaurant_id: RestaurantId,
        changed_at: Option<Timestamp>,
    ) -> Result<String, NoAnswer> {
        let (tag, restaurant) = (self.tag.text()?, restaurant_id.to_string());
        let form = [
            ("controller[stripe_dashboard][type]", "express"),
            ("controller[fees][payer]", "application"),
            ("controller[losses][payments]", "application"),
            ("capabilities[transfers][requested]", "true"),
            ("metadata[restaurant_id]", restaurant.as_str()),
            (TAG_PARAMETER, tag),
        ];
        let after = changed_at.map(|at| format!("-{}", at.0)).unwrap_or_default();
        let key = tagged(Some(tag), format!("{restaurant}-account{after}"));
        field_of(self.api.change("/v1/accounts", &key, &form).await?, "/id")
    }

    pub(in super::super) async fn account_state(&self, id: &str) -> Result<AccountState, NoAnswer> {
        if !is_name(id) || !id.starts_with("acct_") {
            return Ok(AccountState::Missing);
        }
        match self.api.get(&format!("/v1/accounts/{id}")).await {
            Ok(Some(account)) if text(&account, "/capabilities/transfers") == Some("active") => {
                Ok(AccountState::Ready)
            }
            Ok(Some(_)) => Ok(AccountState::Pending),
            // Stripe refuses access to the accounts of other platforms, and to those of test mode.
            Ok(None) | Err(NoAnswer::KeyRefused(403) | NoAnswer::Refused { .. }) => {
                Ok(AccountState::Missing)
            }
            Err(silence) => Err(silence),
        }
    }

    pub(in super::super) async fn onboarding_link(
        &self,
        account: &str,
        done: &str,
        again: &str,
    ) -> Result<String, NoAnswer> {
        let form = [
            ("account", account),
            ("type", "account_onboarding"),
            ("return_url", done),
            ("refresh_url", again),
        ];
        // A link works once, so each request has a key of its own.
        let key = format!("{account}-link-{}", clock::now().0);
        field_of(self.api.change_with_key("/v1/account_links", &key, &form).await?, "/url")
    }

    pub(in super::super) async fn transfers(
        &self,
        filter: TransferFilter<'_>,
    ) -> Result<Vec<PayoutId>, NoAnswer> {
        let query = match filter {
            TransferFilter::Payout(id) => format!("transfer_group={id}"),
            TransferFilter::Destination(account) => format!("destination={}", escaped(account)),
        };
        let list = self.api.get(&format!("/v1/transfers?limit=100&{query}")).await?;
        let data = list.as_ref().and_then(|list| list["data"].as_array());
        let tag = self.tag.text()?;
        let is_own = |transfer: &&Value| text(transfer, TAG_POINTER) == Some(tag);
        let own = data.ok_or(NoAnswer::Unreadable)?.iter().filter(is_own);
        Ok(own.filter_map(|transfer| text(transfer, "/transfer_group")?.parse().ok()).collect())
    }

    pub(in super::super) async fn transfer(
        &self,
        transfer: TransferAttempt<'_>,
    ) -> Result<TransferAnswer, NoAnswer> {
        let (tag, group) = (self.tag.text()?, transfer.payout_id.to_string());
        let amounts = self.amounts(transfer.amount);
        let mut form = vec![
            ("amount", amounts.there.as_str()),
            ("currency", self.currency.as_str()),
            ("destination", transfer.destination),
            ("transfer_group", group.as_str()),
            (TAG_PARAMETER, tag),
        ];
        form.extend(amounts.exact.as_deref().map(|exact| ("metadata[amount]", exact)));
        let key = tagged(Some(tag), transfer.key());
        let short = |code: &str| code.chars().take(TOKEN_LETTERS).collect();
        match self.api.change_with_key("/v1/transfers", &key, &form).await {
            Ok(StripeReply::Yes(_)) => Ok(TransferAnswer::Made),
            Ok(StripeReply::Declined(code)) => Ok(TransferAnswer::Refused(short(&code))),
            // The key was used before, with a result that this answer does not tell.
            Ok(StripeReply::Refused(it)) if it.code == OTHER_REQUEST => Err(NoAnswer::Undecided),
            Ok(StripeReply::Refused(it)) if IMPOSSIBLE.contains(&&*it.code) => {
                Ok(TransferAnswer::Impossible(it.code))
            }
            Ok(StripeReply::Refused(it)) => Ok(TransferAnswer::Refused(short(&it.code))),
            // The key may read transfers, but not make them.
            Err(NoAnswer::KeyRefused(_)) => Ok(TransferAnswer::Refused("key_refused".to_owned())),
            Err(silence) => Err(silence),
        }
    }
}

fn field_of(reply: StripeReply, pointer: &str) -> Result<String, NoAnswer> {
    match reply {
        StripeReply::Yes(made) => {
            text(&made, pointer).map(str::to_owned).ok_or(NoAnswer::Unreadable)
        }
        StripeReply::Declined(code) => Err(NoAnswer::Refused { status: 402, code }),
        StripeReply::Refused(refusal) => Err(refusal.into()),
    }
}
