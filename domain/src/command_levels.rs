//! The lowest feature level at which each command may enter the log. Nodes reject commands above
//! the level of their city, so an old program never has to apply a command that it does not
//! support.
//!
//! A new command does not compile until it is listed here. Add it to `Level::NEWEST`. If that level
//! has been released, add a new one in `level.rs`.
//!
//! **A new field of an old command** belongs to a level too, because old programs ignore it. Make
//! the field optional, and move the command from its level into the brackets. Commands in brackets
//! compute their level with a method `since` next to their struct:
//!
//! ```ignore
//! impl TrimFeed {
//!     pub(crate) fn since(&self) -> Level {
//!         if self.reason.is_some() { Level::TWO } else { Level::ONE }
//!     }
//! }
//! ```
//!
//! The same applies to a new variant of an enum in a field, such as a reason or a status.

use crate::access::AccessCommand;
use crate::account::{AttemptCommand, OwnCommand};
use crate::city::RestoreCommand;
use crate::command::Command;
use crate::deadline::{Deadline, Due};
use crate::delivery::DispatchCommand;
use crate::fraud::FraudCommand;
use crate::joining::JoinCommand;
use crate::key::KeyCommand;
use crate::level::{Level, RaiseLevel};
use crate::moderation::ModerationCommand;
use crate::notice::NoticeCommand;
use crate::restaurant::HoursCommand;
use crate::role::RoleCommand;
use crate::tracking::TrackingCommand;
use crate::webhook::WebhookCommand;

/// Generates the method `since` for each enum of commands, from one row per feature level. Its
/// match has no wildcard, so no command can be left out.
macro_rules! since {
    ($($name:ident { $($level:ident: $($new:ident)+;)* $([$($asked:ident)+])? })+) => {$(
        impl $name {
            /// The lowest feature level at which a city's log can contain this command. The levels
            /// of all commands are listed in `command_levels.rs`.
            pub fn since(&self) -> Level {
                match self {
                    $($(Self::$new { .. })|+ => Level::$level,)*
                    $($(Self::$asked(command) => command.since(),)+)?
                }
            }
        }
    )+};
}

since! {
    Command {
        ONE: FoundCity SignUp RotateSession CloseSession BanAccount UnbanAccount
            ApproveRestaurant SignUpCourier ApproveCourier
            AcceptOrder RejectOrder StartOrder DelayOrder
            ReadyOrder RecordGatewayAnswer RecordGatewayEvent
            MakePayout OfferDelivery TakeOffer DeclineOffer DropDelivery
            UnassignDelivery AdvanceDelivery FailDelivery RateOrder TrimFeed ClearDebt
            SetAvailability SetCapacity SetStock PutImage SeenOrder HandOverOrder
            NoShowOrder AnswerSubstitution MakeClaim AnswerClaim
            SettleClaim ReplyRating LogContact AttachProof DirectDelivery;
        TWO: Operate;
        THREE: Company StoreCertificates Books Cold;
        [Own Attempt Access Hours Webhook Notice Moderation Fraud FireDeadline RaiseLevel Restore
            RetryPayment TipOrder Dispatch SetCourierOnline Tracking
            OpenSession RecordDifference PutRestaurant SetTerms PutCoupon MakeQuote PlaceOrder
            PutMenu EditMenu ProposeSubstitution CancelOrder RefundOrder]
    }
    OwnCommand { ONE: CloseAllSessions Export Belongings; [SetPassword Erase Profile] }
    AttemptCommand { [CountWrongPassword SendCode UseCode] }
    AccessCommand { ONE: Staff; TWO: Find; THREE: ShowContact Visit; [Key Role Join] }
    JoinCommand {
        THREE: RejectRestaurant ReapplyRestaurant RejectCourier ReapplyCourier Invite
            WithdrawInvitation AcceptInvitation ConfirmMenu;
    }
    DispatchCommand {
        TWO: Offer Join Withdraw Swap Rules;
        THREE: Take Release Extend AskAgain ReportMissing Rescue Shift;
    }
    KeyCommand { ONE: Revoke; [Make] }
    RoleCommand { ONE: Grant Take; }
    RestoreCommand { TWO: Begin EraseAgain Open; THREE: ReplaceLostKey RecoverContact; }
    HoursCommand { ONE: Set PutDated DropDated; }
    WebhookCommand { ONE: Put Change Rotate Drop Replay Record; TWO: End; }
    NoticeCommand { ONE: Prefer DropDevice Phone Retry; THREE: Begin; [PutDevice Record] }
    TrackingCommand { TWO: Arrive StoreTrail ReadTrail Quarantine; THREE: SetTrackerKey; }
    ModerationCommand { ONE: Impose Lift Appeal Measure; THREE: ReportReview ModerateReview; }
    FraudCommand { ONE: PutRules Decide; }
    Due {
        ONE: PayBy AcceptBy OfferExpires NoCourier QuoteGone SessionEnds AvailabilityEnds
            StockReturns SlotGone KitchenAt NoShowAt SubstitutionBy ClaimAnswerBy CourierMissing
            NoProgress MoneyStuck InboxGone Alert AttemptsGone BanEnds BanAftermath ReviewBy
            ScoreMoved MeasureEnds RoleEnds ErasureGoesOn TraceEnds;
        TWO: TrailEnds;
        THREE: ShiftEnds;
    }
}

impl Deadline {
    /// Feature level that is needed to fire this deadline. Deadlines are stored as records too, so
    /// a command that writes a new kind of deadline needs the same level.
    fn since(&self) -> Level {
        self.due.since()
    }
}

impl RaiseLevel {
    /// Feature level that the command `RaiseLevel` needs: the one before its target, which the city
    /// still has then. The leader proposes it only if every member supports the new level.
    fn since(&self) -> Level {
        self.to.before()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::city::TrimFeed;
    use crate::ids::QuoteId;
    use crate::time::Timestamp;

    #[test]
    fn commands_of_the_first_release_need_only_feature_level_one() {
        let due = Due::QuoteGone(QuoteId([1; 16]));
        let known = [
            Command::TrimFeed(TrimFeed { upto: 1 }),
            Command::FireDeadline(Deadline { due_at: Timestamp(0), due }),
            Command::RaiseLevel(RaiseLevel { to: Level::TWO }),
        ];
        assert!(known.iter().all(|command| command.since() == Level::ONE));
        let later = Command::RaiseLevel(RaiseLevel { to: Level(3) });
        assert_eq!(later.since(), Level::TWO);
    }
}
