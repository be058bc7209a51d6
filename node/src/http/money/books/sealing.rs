//! Encrypts bank accounts and the names on papers. They have the city's key, because the books
//! outlive the erasure of a person.

use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::tax_numbers;
use api::codes::Code;
use api::money::sellers::TaxDetails;
use api::papers::InvoiceTo;
use api::payouts::BankAccountRequest;
use domain::city::CountryTerms;
use domain::country::Country;
use domain::ids::{AccountId, CourierId};
use domain::ledger::{Holder, Payee};
use domain::order::Order;
use domain::paper::{PaperParty, Recipient};
use domain::payout::{BankAccount, SealedTaxDetails};
use domain::sealed::Sealed;
use domain::{Level, Rejection};
use node_people::contacts::Contacts;
use node_people::vault::Vault;
use node_process::clock;
use papers::{BankDetails, BuyerProblem};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::sync::Arc;
use storage::CityView;

/// Labels that tie a ciphertext to its purpose.
const BANK: AccountId = AccountId(*b"bank accounts\0\0\0");
const SELLER: AccountId = AccountId(*b"tax details\0\0\0\0\0");
const COURIER: AccountId = AccountId(*b"former couriers\0");
const PARTY: AccountId = AccountId(*b"names on papers\0");

/// Checks and encrypts the buyer of an order.
pub(crate) fn sealed_buyer(
    vault: &Vault,
    view: &CityView,
    contacts: &Contacts,
    to: &InvoiceTo,
) -> ApiResult<Sealed> {
    let invalid = |name: &str, rule: &str| {
        ApiError::field(Code::FieldInvalid, format!("/invoice_to/{name}"), rule.to_owned())
    };
    let text = |name: &str, text: &str, least: usize, most: usize| {
        if (least..=most).contains(&text.trim().chars().count()) {
            return Ok(text.trim().to_owned());
        }
        Err(invalid(name, &format!("must have {least} to {most} characters")))
    };
    let reference = to.reference.as_deref().unwrap_or_default();
    let reference = Vec::from_iter(reference.split_whitespace()).join(" ");
    let party = PaperParty {
        name: text("name", &to.name, 1, 200)?,
        address: text("address", &to.address, 0, 300)?,
        vat_id: text("vat_id", &to.vat_id, 0, 60)?,
        country: to.country.as_deref().map(|it| country("/invoice_to/country", it)).transpose()?,
        reference: Some(text("reference", &reference, 0, 100)?).filter(|it| !it.is_empty()),
    };
    // Nodes of the release before would draw the paper without it.
    if party.reference.is_some() && view.level()?.is_none_or(|it| it.level < Level::SIX) {
        return Err(Rejection::AboveLevel { needed: Level::SIX }.into());
    }
    let terms = CountryTerms::at(view, clock::now())
        .map_err(|error| ApiError::internal("reading the rules of papers", &error))?;
    let home = terms.papers.as_deref().or(contacts.country()).unwrap_or_default();
    papers::check_buyer(&party, home, terms.papers.is_some()).map_err(|problem| match problem {
        BuyerProblem::Number => invalid("vat_id", tax_numbers::RIGHT_NUMBER),
        BuyerProblem::Address => invalid("address", tax_numbers::WHOLE_ADDRESS),
        BuyerProblem::Reference => {
            invalid("reference", "must be a valid Leitweg-ID: compare each character")
        }
    })?;
    seal_party(vault, &party)
}

/// Checks the code of a country, and returns it in capitals.
pub(super) fn country(pointer: &str, typed: &str) -> ApiResult<String> {
    let rule = "must be the two letters of a country, such as DE";
    let known = Country::of(&typed.trim().to_ascii_uppercase()).map(|it| it.code.to_owned());
    known.ok_or_else(|| ApiError::field(Code::FieldInvalid, pointer, rule))
}

pub(super) fn seal_party(vault: &Vault, party: &PaperParty) -> ApiResult<Sealed> {
    Ok(vault.seal_for_city(PARTY, &json(party)?)?)
}

pub(super) fn open_party(vault: &Vault, sealed: &Sealed) -> ApiResult<PaperParty> {
    open(vault, PARTY, sealed)
}

pub(super) fn seal_bank(vault: &Vault, details: &BankDetails) -> ApiResult<BankAccount> {
    let text = json(details)?;
    Ok(BankAccount {
        sealed: vault.seal_for_city(BANK, &text)?,
        digest: vault.mark("bank account", &text),
        number: vault.mark("iban", &details.iban),
    })
}

pub(super) fn seal_tax_details(vault: &Vault, details: &TaxDetails) -> ApiResult<SealedTaxDetails> {
    let text = json(details)?;
    Ok(SealedTaxDetails {
        sealed: vault.seal_for_city(SELLER, &text)?,
        digest: vault.mark("tax details", &text),
        postcode: details.postcode.clone().unwrap_or_default(),
    })
}

/// Decrypts a seller's details. `None` if they have entered none.
pub(crate) fn tax_details(
    vault: &Vault,
    view: &CityView,
    payee: Payee,
) -> ApiResult<Option<TaxDetails>> {
    view.payee(payee.holder())?
        .and_then(|it| Some(open(vault, SELLER, &it.tax.as_ref()?.sealed)))
        .transpose()
}

/// Encrypts the name of a courier who is about to be erased. `None` for other people.
pub(crate) fn seal_courier_name(
    vault: &Vault,
    view: &CityView,
    id: AccountId,
) -> ApiResult<Option<Sealed>> {
    if !view.has_rule(domain::Rule::FullErasure)? {
        return Ok(None);
    }
    let account = view.account(id)?.filter(|it| it.courier.is_some());
    let Some(name) = account.and_then(|it| vault.open(id, &it.name)) else { return Ok(None) };
    Ok(Some(vault.seal_for_city(COURIER, &json(&name)?)?))
}

/// Finds a courier's name for the books and the payroll, also after their erasure. `None` if it is
/// no longer kept.
pub(crate) fn courier_name(
    vault: &Vault,
    view: &CityView,
    id: CourierId,
) -> ApiResult<Option<String>> {
    let terms = view.payee(Holder::Courier(id))?;
    let Some(former) = terms.as_ref().and_then(|it| it.former.as_ref()) else {
        let account = view.courier(id)?.map(|it| view.account(it.account_id)).transpose()?;
        return Ok(account.flatten().and_then(|it| vault.open(it.id, &it.name)));
    };
    if let Some(name) = &former.name {
        return open(vault, COURIER, name).map(Some);
    }
    Ok(tax_details(vault, view, Payee::Courier(id))?.map(|details| details.name))
}

pub(super) fn open_bank(vault: &Vault, sealed: &Sealed) -> ApiResult<BankDetails> {
    open(vault, BANK, sealed)
}

/// Decrypts a courier's bank account for their export.
pub(crate) fn exported_bank(
    vault: &Vault,
    view: &CityView,
    courier: Option<CourierId>,
) -> ApiResult<Option<BankAccountRequest>> {
    let terms = courier.map(|id| view.payee(Holder::Courier(id))).transpose()?.flatten();
    let Some(bank) = terms.as_ref().and_then(|it| it.bank.as_ref()) else { return Ok(None) };
    let BankDetails { holder, iban, bic, initiator_id } = open_bank(vault, &bank.sealed)?;
    Ok(Some(BankAccountRequest { holder, iban, bic, initiator_id }))
}

/// Decrypts the buyers of a customer's orders for their export, each once.
pub(crate) fn exported_buyers(
    vault: &Vault,
    view: &CityView,
    orders: &[Arc<Order>],
) -> ApiResult<Vec<InvoiceTo>> {
    view.fetch_papers(orders.iter().flat_map(|order| order.paper_ids()))?;
    let mut all = Vec::new();
    for order in orders {
        // The buyer moves to the receipts when the order ends.
        let mut buyers = Vec::from_iter(order.buyer.clone());
        for id in order.paper_ids() {
            let receipt = view.paper(id)?;
            if let Some(Recipient::Person(sealed)) = receipt.and_then(|it| it.recipient.clone()) {
                buyers.push(sealed);
            }
        }
        for buyer in buyers {
            let buyer = InvoiceTo::from(open_party(vault, &buyer)?);
            if !all.contains(&buyer) {
                all.push(buyer);
            }
        }
    }
    Ok(all)
}

fn json(value: &impl Serialize) -> ApiResult<String> {
    serde_json::to_string(value).map_err(|error| ApiError::internal("encrypting", &error))
}

fn open<T: DeserializeOwned>(vault: &Vault, label: AccountId, sealed: &Sealed) -> ApiResult<T> {
    let opened = vault.open(label, sealed).and_then(|text| serde_json::from_str(&text).ok());
    let why = "this node cannot decrypt it: check that all nodes have the same city key";
    opened.ok_or_else(|| ApiError::because(Code::Internal, why))
}
