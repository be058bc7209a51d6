//! Encrypts reasons about a person before their command enters the log. Handlers that show one call
//! [`Vault::open_reason`].

use super::error::ApiResult;
use domain::correction::CorrectionCommand;
use domain::ids::{AccountId, ClaimId, CourierId, OrderId};
use domain::limits::TEXT_LETTERS;
use domain::moderation::{BanSubject, ImposeBan, LiftBan, ModerationCommand};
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
