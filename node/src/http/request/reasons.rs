//! Encrypts reasons about a person before their command enters the log. Handlers that show one call
//! [`Vault::open_reason`].

use super::error::ApiResult;
use domain::correction::CorrectionCommand;
use domain::decision::{Content, DecisionCommand, DecisionSubject, Explained, Matter};
use domain::fraud::TraceKey;
use domain::ids::{AccountId, ClaimId, CourierId, DeliveryId, OrderId};
use domain::limits::TEXT_LETTERS;
use domain::moderation::{BanSubject, ImposeBan, LiftBan, ModerationCommand};
use domain::order::Fault;
use domain::{Command, Rejection, Rule};
use node_people::vault::Vault;
use storage::CityView;

/// Record that leads to the person whom a reason is about.
#[derive(Clone, Copy, Debug)]
pub(super) enum ReasonSubject {
    Account(AccountId),
    Courier(CourierId),
    Order(OrderId),
    Claim(ClaimId),
    /// A restaurant, device or card. The reason stays plain.
    Thing,
}

/// Returns the reason of a command that can be about a person.
#[expect(clippy::wildcard_enum_match_arm, reason = "few commands have such a reason")]
pub(super) fn of(command: &mut Command) -> Option<(ReasonSubject, &mut String)> {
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

/// Encrypts a reason, from feature level 4 on.
///
/// # Errors
/// `field_invalid` if it is too long. A rejected command would keep it in the log.
pub(super) fn seal(
    vault: &Vault,
    view: &CityView,
    subject: ReasonSubject,
    reason: &mut String,
) -> ApiResult<()> {
    if reason.chars().count() > TEXT_LETTERS {
        let rule = format!("from 1 to {TEXT_LETTERS} letters");
        return Err(Rejection::FieldInvalid { field: "/reason".to_owned(), rule }.into());
    }
    if !view.has_rule(Rule::SealedReasons)? {
        return Ok(());
    }
    let person = match subject {
        ReasonSubject::Account(id) => Some(id),
        ReasonSubject::Courier(id) => view.courier(id)?.map(|it| it.account_id),
        ReasonSubject::Order(id) => view.order(id)?.map(|it| it.customer_id),
        ReasonSubject::Claim(id) => view.claim(id)?.map(|it| it.customer_id),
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
