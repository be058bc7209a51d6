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
use domain::money::Money;
use domain::mutant::{Mutant, is_planted};
use domain::payout::TransferAnswer;
use domain::time::Timestamp;
use node_process::clock;
use serde_json::Value;
use std::collections::BTreeMap;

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
        let after = changed_at.map(|at| format!("-{}", at.0)).unwrap_or_default();
        self.new_account(&restaurant_id.to_string(), &after).await
    }

    /// Creates an account. Requests of one hour with the same `owner` and `after` give the same
    /// one.
    pub(super) async fn new_account(&self, owner: &str, after: &str) -> Result<String, NoAnswer> {
        let tag = self.tag.text()?;
        let mut form = vec![
            ("controller[stripe_dashboard][type]", "express"),
            ("controller[fees][payer]", "application"),
            ("controller[losses][payments]", "application"),
            ("capabilities[transfers][requested]", "true"),
            ("metadata[restaurant_id]", owner),
            (TAG_PARAMETER, tag),
        ];
        form.extend(self.country.as_deref().map(|country| ("country", country)));
        let key =
            tagged(Some(tag), format!("{owner}-account{after}-{}", clock::now().0 / 3_600_000));
        let mut made = self.try_account(&key, &form).await;
        if matches!(&made, Err(NoAnswer::Refused { text, .. }) if text.contains("card_payments")) {
            form.push(("capabilities[card_payments][requested]", "true"));
            made = self.try_account(&format!("{key}-cards"), &form).await;
        }
        if let Err(NoAnswer::Refused { text, .. }) = &mut made
            && text.contains("Accounts v1")
        {
            text.push_str(" (For fd, switch on \"Accounts v1 support\" in Stripe's settings.)");
        }
        made
    }

    async fn try_account(&self, key: &str, form: &[(&str, &str)]) -> Result<String, NoAnswer> {
        let reply = self.api.change("/v1/accounts", key, form).await?;
        // Stripe repeats a refusal for a day, also when its cause is gone.
        field_of(&reply.object().inspect_err(|_| self.api.next_try(key))?, "/id")
    }

    /// Reads all connected accounts, a hundred with each request.
    pub(super) async fn accounts(&self) -> Result<Vec<Value>, NoAnswer> {
        let (mut all, mut cursor) = (Vec::new(), None);
        loop {
            let (page, next) = self.page("/v1/accounts?", cursor.as_deref(), Timestamp(0)).await?;
            all.extend(page);
            if next.is_none() || next == cursor {
                return Ok(all);
            }
            cursor = next;
        }
    }

    pub(in super::super) async fn account_states(
        &self,
    ) -> Result<BTreeMap<String, AccountState>, NoAnswer> {
        self.accounts().await?.iter().map(|it| Ok((field_of(it, "/id")?, state_of(it)))).collect()
    }

    pub(in super::super) async fn dashboard_link(&self, account: &str) -> Result<String, NoAnswer> {
        field_of(&self.api.once(&format!("/v1/accounts/{account}/login_links"), &[]).await?, "/url")
    }

    pub(in super::super) async fn balance(&self) -> Result<[Money; 2], NoAnswer> {
        let balance = self.api.get("/v1/balance").await?.ok_or(NoAnswer::Unreadable)?;
        Ok(["available", "pending"].map(|part| {
            let rows = balance[part]
                .as_array()
                .into_iter()
                .flatten()
                .filter(|it| it["currency"] == self.currency.as_str());
            self.charging.here(rows.filter_map(|it| it["amount"].as_i64()).sum())
        }))
    }

    pub(in super::super) async fn account_state(&self, id: &str) -> Result<AccountState, NoAnswer> {
        if !is_name(id) || !id.starts_with("acct_") {
            return Ok(AccountState::Missing);
        }
        match self.api.get(&format!("/v1/accounts/{id}")).await {
            Ok(Some(account)) => Ok(state_of(&account)),
            // Stripe refuses access to the accounts of other platforms, and to those of test mode.
            Ok(None) | Err(NoAnswer::KeyRefused(403, _) | NoAnswer::Refused { .. }) => {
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
        field_of(&self.api.once("/v1/account_links", &form).await?, "/url")
    }

    pub(in super::super) async fn transfers(
        &self,
        filter: TransferFilter<'_>,
    ) -> Result<Vec<PayoutId>, NoAnswer> {
        let query = match filter {
            TransferFilter::Payout(_) if is_planted(Mutant::TransferTwice) => return Ok(Vec::new()),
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
        let mut key = tagged(Some(tag), transfer.key());
        if is_planted(Mutant::TransferTwice) {
            key = format!("{key}-{}", clock::now().0);
        }
        let short = |code: &str| code.chars().take(TOKEN_LETTERS).collect();
        match self.api.change_with_key("/v1/transfers", &key, &form).await {
            Ok(StripeReply::Yes(_)) => Ok(TransferAnswer::Made),
            Ok(StripeReply::Declined(code)) => Ok(TransferAnswer::Refused(short(&code))),
            // The key was used before, with a result that this answer does not tell.
            Ok(StripeReply::Refused(it)) if it.code == OTHER_REQUEST => Err(NoAnswer::Undecided),
            Ok(StripeReply::Refused(it)) if IMPOSSIBLE.contains(&&*it.code) => {
                Ok(TransferAnswer::Impossible(it.code))
            }
            // Without a code, only the message says what to do.
            Ok(StripeReply::Refused(it)) if it.code == "invalid_request_error" => {
                Ok(TransferAnswer::Refused(short(&format!("{}: {}", it.code, it.explanation()))))
            }
            Ok(StripeReply::Refused(it)) => Ok(TransferAnswer::Refused(short(&it.code))),
            // The key may read transfers, but not make them.
            Err(NoAnswer::KeyRefused(..)) => Ok(TransferAnswer::Refused("key_refused".to_owned())),
            Err(silence) => Err(silence),
        }
    }
}

pub(super) fn state_of(account: &Value) -> AccountState {
    let is_ready =
        account["capabilities"]["transfers"] == "active" && account["payouts_enabled"] != false;
    if is_ready { AccountState::Ready } else { AccountState::Pending }
}

pub(super) fn field_of(object: &Value, pointer: &str) -> Result<String, NoAnswer> {
    text(object, pointer).map(str::to_owned).ok_or(NoAnswer::Unreadable)
}
