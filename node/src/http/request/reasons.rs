//! Encrypts reasons about a person before their command enters the log. Handlers that show one call
//! [`Vault::open_reason`].

use super::error::ApiResult;
use domain::account::OwnCommand;
use domain::account::security::SecurityCommand;
use domain::correction::CorrectionCommand;
use domain::decision::{Content, DecisionCommand, DecisionSubject, Explained, Matter};
use domain::delivery::DispatchCommand;
use domain::fraud::{CaseAbout, FraudCommand, TraceKey};
use domain::ids::{AccountId, CaseId, ClaimId, CourierId, DeliveryId, OrderId, RatingId};
use domain::limits::TEXT_LETTERS;
use domain::moderation::{BanSubject, ImposeBan, LiftBan, ModerationCommand};
use domain::order::Fault;
use domain::quality::{QualitySubject, TakeMeasure};
use domain::{AccessCommand, Command, Rejection, Rule};
use node_people::vault::Vault;
use storage::CityView;

/// Record that leads to the person whom a reason is about.
#[derive(Clone, Copy, Debug)]
enum ReasonSubject {
    Account(AccountId),
    Courier(CourierId),
    Order(OrderId),
    Claim(ClaimId),
    Case(CaseId),
    Rating(RatingId),
    /// The courier who has a delivery.
    Carrier(DeliveryId),
    /// The customer who waits for a delivery.
    Recipient(DeliveryId),
    /// A restaurant, device or card. The reason stays plain.
    Thing,
}

/// A reason about a person in a command.
pub(super) struct PersonalReason<'a> {
    subject: ReasonSubject,
    text: &'a mut String,
    /// Rule from which it is encrypted.
    rule: Rule,
}

/// Returns the reason of a command that can be about a person.
pub(super) fn of(command: &mut Command) -> Option<PersonalReason<'_>> {
    if of_level_four(command).is_some() {
        let (subject, text) = of_level_four(command)?;
        return Some(PersonalReason { subject, text, rule: Rule::SealedReasons });
    }
    let (subject, text) = of_level_six(command)?;
    Some(PersonalReason { subject, text, rule: Rule::FullErasure })
}

#[expect(clippy::wildcard_enum_match_arm, reason = "few commands have such a reason")]
fn of_level_six(command: &mut Command) -> Option<(ReasonSubject, &mut String)> {
    use ReasonSubject::{Account, Carrier, Case, Courier, Rating, Recipient};
    Some(match command {
        Command::DirectDelivery(it) => (Recipient(it.delivery_id), &mut it.reason),
        Command::UnassignDelivery(it) => (Carrier(it.delivery_id), &mut it.reason),
        Command::Dispatch(it) => match &mut **it {
            DispatchCommand::Rescue(it) => (Carrier(it.delivery_id), &mut it.reason),
            _ => return None,
        },
        Command::Fraud(it) => match &mut **it {
            FraudCommand::Decide(it) => (Case(it.case_id), &mut it.reason),
            _ => return None,
        },
        Command::Moderation(it) => match &mut **it {
            ModerationCommand::ModerateReview(it) => (Rating(it.rating_id), &mut it.reason),
            ModerationCommand::Measure(TakeMeasure {
                of: QualitySubject::Courier(id),
                reason,
                ..
            }) => (Courier(*id), reason),
            _ => return None,
        },
        Command::Own(it) => match &mut **it {
            OwnCommand::Export(it) => (Account(it.account_id), it.reason.as_mut()?),
            _ => return None,
        },
        Command::Access(it) => match &mut **it {
            AccessCommand::Security(it) => match &mut **it {
                SecurityCommand::ResetFactors(it) => (Account(it.account_id), &mut it.reason),
                SecurityCommand::Return(it) => (Account(it.account_id), &mut it.reason),
                _ => return None,
            },
            _ => return None,
        },
        _ => return None,
    })
}

#[expect(clippy::wildcard_enum_match_arm, reason = "few commands have such a reason")]
fn of_level_four(command: &mut Command) -> Option<(ReasonSubject, &mut String)> {
    Some(match command {
        Command::RefundOrder(it) => (ReasonSubject::Order(it.order_id), &mut it.reason),
        Command::SettleClaim(it) => (ReasonSubject::Claim(it.claim_id), &mut it.reason),
        Command::ClearDebt(it) => (ReasonSubject::Account(it.account_id), &mut it.reason),
        Command::GiveVoucher(it) => (ReasonSubject::Account(it.account_id), &mut it.reason),
        Command::Correction(it) => match &mut **it {
            CorrectionCommand::CorrectDelivered(it) => {
                (ReasonSubject::Order(it.order_id), &mut it.reason)
            }
            _ => return None,
        },
        Command::Moderation(it) => match &mut **it {
            ModerationCommand::Impose(ImposeBan { subject, reason, .. })
            | ModerationCommand::Lift(LiftBan { subject, reason }) => match *subject {
                BanSubject::Account(id) => (ReasonSubject::Account(id), reason),
                BanSubject::Courier(id) => (ReasonSubject::Courier(id), reason),
                _ => (ReasonSubject::Thing, reason),
            },
            _ => return None,
        },
        _ => return None,
    })
}

/// Encrypts a reason, if the city has the level for that.
///
/// # Errors
/// `field_invalid` if it is too long. A rejected command would keep it in the log.
pub(super) fn seal(vault: &Vault, view: &CityView, reason: PersonalReason<'_>) -> ApiResult<()> {
    let PersonalReason { subject, text: reason, rule } = reason;
    if reason.chars().count() > TEXT_LETTERS {
        let rule = format!("from 1 to {TEXT_LETTERS} letters");
        return Err(Rejection::FieldInvalid { field: "/reason".to_owned(), rule }.into());
    }
    // Rules that refuse a blank reason must see it.
    if reason.trim().is_empty() || !view.has_rule(rule)? {
        return Ok(());
    }
    let person = match subject {
        ReasonSubject::Account(id) => Some(id),
        ReasonSubject::Courier(id) => view.courier(id)?.map(|it| it.account_id),
        ReasonSubject::Order(id) => view.order(id)?.map(|it| it.customer_id),
        ReasonSubject::Claim(id) => view.claim(id)?.map(|it| it.customer_id),
        ReasonSubject::Case(id) => view.fraud_case(id)?.map(|case| {
            let CaseAbout::Order { customer_id, .. } = case.about;
            customer_id
        }),
        ReasonSubject::Rating(id) => view.rating(id)?.map(|it| it.customer_id),
        ReasonSubject::Carrier(id) => {
            let courier = view.delivery(id)?.and_then(|it| it.status.holder());
            person_of(view, courier.map(DecisionSubject::Courier))?
        }
        ReasonSubject::Recipient(id) => match view.delivery(id)? {
            Some(delivery) => view.order(delivery.order_id)?.map(|it| it.customer_id),
            None => None,
        },
        ReasonSubject::Thing => return Ok(()),
    };
    *reason = vault.seal_reason(person, reason)?;
    Ok(())
}

/// Encrypts words from or for a party, with the person's key if it is one.
///
/// # Errors
/// `field_invalid` at `pointer` if they are blank or too long.
pub(crate) fn seal_words(
    vault: &Vault,
    view: &CityView,
    party: Option<DecisionSubject>,
    pointer: &str,
    text: &str,
) -> ApiResult<String> {
    if !(1..=TEXT_LETTERS).contains(&text.trim().chars().count()) {
        let rule = format!("from 1 to {TEXT_LETTERS} letters");
        return Err(Rejection::FieldInvalid { field: pointer.to_owned(), rule }.into());
    }
    Ok(vault.seal_reason(person_of(view, party)?, text.trim())?)
}

/// Finds the account of a party. `None` for a restaurant.
pub(crate) fn person_of(
    view: &CityView,
    party: Option<DecisionSubject>,
) -> ApiResult<Option<AccountId>> {
    Ok(match party {
        Some(DecisionSubject::Account(id)) => Some(id),
        Some(DecisionSubject::Courier(id)) => view.courier(id)?.map(|it| it.account_id),
        Some(DecisionSubject::Restaurant(_)) | None => None,
    })
}

/// Adds an explanation to a command. Below feature level 4 there is no decision to explain.
pub(super) fn explained(
    vault: &Vault,
    view: &CityView,
    command: Command,
    text: &str,
) -> ApiResult<Command> {
    let explanation = seal_words(vault, view, addressee(view, &command)?, "/explanation", text)?;
    Ok(if view.has_rule(Rule::Decisions)? {
        Command::Explained(Box::new(Explained { command, explanation }))
    } else {
        command
    })
}

/// Finds the person who will read the explanation of a command, so that it is erased with them.
#[expect(clippy::wildcard_enum_match_arm, reason = "few commands are explained")]
fn addressee(view: &CityView, command: &Command) -> ApiResult<Option<DecisionSubject>> {
    use DecisionSubject::{Account, Courier};
    let author = |id| view.rating(id).map(|it| it.map(|it| Account(it.customer_id)));
    let carrier = |id| {
        view.delivery(DeliveryId::of(id))
            .map(|it| it.and_then(|it| it.status.holder()).map(Courier))
    };
    Ok(match command {
        Command::RefundOrder(it) if it.fault == Fault::Courier => carrier(it.order_id)?,
        Command::CancelOrder(it) if it.fault == Some(Fault::Courier) => carrier(it.order_id)?,
        Command::SettleClaim(it) if it.fault == Fault::Courier => match view.claim(it.claim_id)? {
            Some(claim) => carrier(claim.order_id)?,
            None => None,
        },
        Command::Moderation(it)
            if let ModerationCommand::ModerateReview(it) = &**it
                && it.text_hidden == Some(true) =>
        {
            author(it.rating_id)?
        }
        Command::Moderation(it)
            if let ModerationCommand::Impose(it) = &**it
                && let Some(key) = TraceKey::of_banned(it.subject) =>
        {
            view.trace(key)?.and_then(|it| {
                it.links.iter().max_by_key(|it| it.at).map(|it| Account(it.account_id))
            })
        }
        Command::Decision(it) if let DecisionCommand::Settle(it) = &**it => {
            match view.decision(it.decision_id)?.map(|it| it.matter) {
                Some(Matter::Report { content: Content::Review(id), .. }) => author(id)?,
                _ => None,
            }
        }
        _ => command
            .subject()
            .and_then(|id| id.parse().map(Account).or_else(|_| id.parse().map(Courier)).ok()),
    })
}
