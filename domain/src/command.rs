//! All commands. Each variant has a file of its own and a line in `apply.rs`.

use crate::access::AccessCommand;
use crate::account::*;
use crate::books::BooksCommand;
use crate::city::{Certificates, FoundCity, Operate, RestoreCommand, SetTerms, TrimFeed};
use crate::claim::{AnswerClaim, MakeClaim, SettleClaim};
use crate::cold::ColdCommand;
use crate::company::CompanyCommand;
use crate::coupon::PutCoupon;
use crate::courier::*;
use crate::deadline::Deadline;
use crate::delivery::*;
use crate::fraud::FraudCommand;
use crate::image::PutImage;
use crate::ledger::MakePayout;
use crate::level::RaiseLevel;
use crate::menu::{EditMenu, PutMenu};
use crate::moderation::ModerationCommand;
use crate::notice::NoticeCommand;
use crate::order::*;
use crate::payment::*;
use crate::quote::MakeQuote;
use crate::rating::{RateOrder, ReplyRating};
use crate::refund::RefundOrder;
use crate::restaurant::*;
use crate::slot::SetCapacity;
use crate::stock::SetStock;
use crate::tracking::TrackingCommand;
use crate::webhook::WebhookCommand;
use serde::{Deserialize, Serialize};

/// A command in the log, named in the imperative. It is accepted or rejected. Sending it twice has
/// the effect of sending it once.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Command {
    FoundCity(Box<FoundCity>),
    SignUp(SignUp),
    OpenSession(OpenSession),
    RotateSession(RotateSession),
    CloseSession(CloseSession),
    BanAccount(BanAccount),
    UnbanAccount(UnbanAccount),
    Own(Box<OwnCommand>),
    Attempt(Box<AttemptCommand>),
    Access(Box<AccessCommand>),
    PutRestaurant(Box<PutRestaurant>),
    ApproveRestaurant(ApproveRestaurant),
    PutMenu(Box<PutMenu>),
    EditMenu(Box<EditMenu>),
    SignUpCourier(SignUpCourier),
    ApproveCourier(ApproveCourier),
    SetCourierOnline(SetCourierOnline),
    MakeQuote(Box<MakeQuote>),
    PlaceOrder(Box<PlaceOrder>),
    AcceptOrder(AcceptOrder),
    RejectOrder(RejectOrder),
    StartOrder(StartOrder),
    DelayOrder(DelayOrder),
    ReadyOrder(ReadyOrder),
    CancelOrder(CancelOrder),
    RecordGatewayAnswer(RecordGatewayAnswer),
    RecordGatewayEvent(RecordGatewayEvent),
    RecordDifference(RecordDifference),
    RetryPayment(RetryPayment),
    TipOrder(TipOrder),
    MakePayout(MakePayout),
    OfferDelivery(OfferDelivery),
    TakeOffer(TakeOffer),
    DeclineOffer(DeclineOffer),
    DropDelivery(DropDelivery),
    UnassignDelivery(UnassignDelivery),
    AdvanceDelivery(AdvanceDelivery),
    FailDelivery(FailDelivery),
    RateOrder(Box<RateOrder>),
    SetTerms(Box<SetTerms>),
    TrimFeed(TrimFeed),
    ClearDebt(ClearDebt),
    SetAvailability(SetAvailability),
    Hours(HoursCommand),
    SetCapacity(SetCapacity),
    SetStock(SetStock),
    PutCoupon(Box<PutCoupon>),
    PutImage(Box<PutImage>),
    Webhook(Box<WebhookCommand>),
    Notice(Box<NoticeCommand>),
    SeenOrder(SeenOrder),
    HandOverOrder(HandOverOrder),
    NoShowOrder(NoShowOrder),
    ProposeSubstitution(Box<ProposeSubstitution>),
    AnswerSubstitution(AnswerSubstitution),
    RefundOrder(Box<RefundOrder>),
    MakeClaim(Box<MakeClaim>),
    AnswerClaim(AnswerClaim),
    SettleClaim(SettleClaim),
    ReplyRating(ReplyRating),
    LogContact(LogContact),
    AttachProof(AttachProof),
    DirectDelivery(DirectDelivery),
    Moderation(Box<ModerationCommand>),
    Fraud(Box<FraudCommand>),
    FireDeadline(Deadline),
    RaiseLevel(RaiseLevel),
    Operate(Operate),
    Restore(RestoreCommand),
    Dispatch(Box<DispatchCommand>),
    Tracking(Box<TrackingCommand>),
    Company(CompanyCommand),
    StoreCertificates(Box<Certificates>),
    Books(Box<BooksCommand>),
    Cold(Box<ColdCommand>),
}

/// Generates the code that returns the name of each command, from one row per command. A plain
/// function would exceed the project's limit on function length.
macro_rules! names {
    ($($known:ident $name:literal;)+ [$($asked:ident)+]) => {
        impl Command {
            /// Names of the commands that are direct variants of `Command`. `names.rs` has those of
            /// commands nested in other enums.
            pub(crate) const OUTER_NAMES: &[&str] = &[$($name,)+];

            /// Name for logs, metrics and the audit chain.
            pub fn name(&self) -> &'static str {
                match self {
                    $(Self::$known(_) => $name,)+
                    $(Self::$asked(command) => command.name(),)+
                }
            }
        }
    };
}

names! {
    FoundCity "found_city";
    SignUp "sign_up";
    OpenSession "open_session";
    RotateSession "rotate_session";
    CloseSession "close_session";
    BanAccount "ban_account";
    UnbanAccount "unban_account";
    PutRestaurant "put_restaurant";
    ApproveRestaurant "approve_restaurant";
    PutMenu "put_menu";
    EditMenu "edit_menu";
    SignUpCourier "sign_up_courier";
    ApproveCourier "approve_courier";
    SetCourierOnline "set_courier_online";
    MakeQuote "make_quote";
    PlaceOrder "place_order";
    AcceptOrder "accept_order";
    RejectOrder "reject_order";
    StartOrder "start_order";
    DelayOrder "delay_order";
    ReadyOrder "ready_order";
    CancelOrder "cancel_order";
    RecordGatewayAnswer "record_gateway_answer";
    RecordGatewayEvent "record_gateway_event";
    RecordDifference "record_difference";
    RetryPayment "retry_payment";
    TipOrder "tip_order";
    MakePayout "make_payout";
    OfferDelivery "offer_delivery";
    TakeOffer "take_offer";
    DeclineOffer "decline_offer";
    DropDelivery "drop_delivery";
    UnassignDelivery "unassign_delivery";
    AdvanceDelivery "advance_delivery";
    FailDelivery "fail_delivery";
    RateOrder "rate_order";
    SetTerms "set_terms";
    TrimFeed "trim_feed";
    ClearDebt "clear_debt";
    SetAvailability "set_availability";
    SetCapacity "set_capacity";
    SetStock "set_stock";
    PutCoupon "put_coupon";
    PutImage "put_image";
    SeenOrder "seen_order";
    HandOverOrder "hand_over_order";
    NoShowOrder "no_show_order";
    ProposeSubstitution "propose_substitution";
    AnswerSubstitution "answer_substitution";
    RefundOrder "refund_order";
    MakeClaim "make_claim";
    AnswerClaim "answer_claim";
    SettleClaim "settle_claim";
    ReplyRating "reply_rating";
    LogContact "log_contact";
    AttachProof "attach_proof";
    DirectDelivery "direct_delivery";
    FireDeadline "fire_deadline";
    RaiseLevel "raise_level";
    StoreCertificates "store_certificates";
    [Own Attempt Access Hours Webhook Notice Moderation Fraud Operate Restore Dispatch Tracking
        Company Books Cold]
}

/// Generates a pattern that matches any of these commands, whatever their data.
macro_rules! any_of {
    ($($command:ident)+) => { $(Self::$command(_))|+ };
}

/// Generates a pattern that matches any of these commands, and binds their field `order_id`.
macro_rules! with_order {
    ($id:ident in $($command:ident)+) => { $(Self::$command($command { order_id: $id, .. }))|+ };
}

impl Command {
    /// Id of the thing that the command changes, for the audit chain.
    pub fn subject(&self) -> Option<String> {
        Some(match self {
            Self::SignUp(c) => c.account_id.to_string(),
            Self::OpenSession(c) => c.account_id.to_string(),
            Self::RotateSession(c) => c.session_id.to_string(),
            Self::CloseSession(c) => c.session_id.to_string(),
            Self::BanAccount(c) => c.account_id.to_string(),
            Self::UnbanAccount(c) => c.account_id.to_string(),
            Self::Own(c) => c.account_id().to_string(),
            Self::Attempt(c) => format!("{:?}", c.login()),
            Self::Access(c) => c.subject(),
            Self::PutRestaurant(c) => c.restaurant_id.to_string(),
            Self::ApproveRestaurant(c) => c.restaurant_id.to_string(),
            Self::PutMenu(c) => c.restaurant_id.to_string(),
            Self::EditMenu(c) => c.restaurant_id.to_string(),
            Self::SignUpCourier(c) => c.courier_id.to_string(),
            Self::ApproveCourier(c) => c.courier_id.to_string(),
            Self::SetCourierOnline(c) => c.courier_id.to_string(),
            Self::MakeQuote(c) => c.quote_id.to_string(),
            Self::PlaceOrder(c) => c.order_id.to_string(),
            with_order!(id in AcceptOrder RejectOrder) => id.to_string(),
            Self::StartOrder(c) => c.order_id.to_string(),
            Self::DelayOrder(c) => c.order_id.to_string(),
            Self::ReadyOrder(c) => c.order_id.to_string(),
            Self::CancelOrder(c) => c.order_id.to_string(),
            Self::RecordGatewayEvent(c) => c.payment_id.to_string(),
            Self::RecordDifference(c) => return c.payment_id.map(|id| id.to_string()),
            Self::RetryPayment(c) => c.order_id.to_string(),
            Self::TipOrder(c) => c.order_id.to_string(),
            Self::MakePayout(c) => c.payee.holder().to_string(),
            Self::OfferDelivery(c) => c.delivery_id.to_string(),
            with_order!(id in TakeOffer DeclineOffer DropDelivery) => id.to_string(),
            Self::UnassignDelivery(c) => c.delivery_id.to_string(),
            Self::AdvanceDelivery(c) => c.order_id.to_string(),
            Self::FailDelivery(c) => c.order_id.to_string(),
            Self::RateOrder(c) => c.order_id.to_string(),
            any_of!(FoundCity RecordGatewayAnswer SetTerms TrimFeed RaiseLevel) => return None,
            Self::ClearDebt(c) => c.account_id.to_string(),
            Self::SetAvailability(c) => c.restaurant_id.to_string(),
            Self::Hours(c) => c.restaurant_id().to_string(),
            Self::SetCapacity(c) => c.restaurant_id.to_string(),
            Self::SetStock(c) => c.restaurant_id.to_string(),
            Self::PutCoupon(c) => c.coupon_id.to_string(),
            Self::PutImage(c) => c.hash.to_string(),
            Self::Webhook(c) => c.webhook_id().to_string(),
            Self::Notice(c) => return c.subject(),
            with_order!(id in SeenOrder NoShowOrder) => id.to_string(),
            Self::HandOverOrder(c) => c.order_id.to_string(),
            Self::ProposeSubstitution(c) => c.order_id.to_string(),
            Self::AnswerSubstitution(c) => c.order_id.to_string(),
            Self::RefundOrder(c) => c.order_id.to_string(),
            Self::MakeClaim(c) => c.claim_id.to_string(),
            Self::AnswerClaim(c) => c.claim_id.to_string(),
            Self::SettleClaim(c) => c.claim_id.to_string(),
            Self::ReplyRating(c) => c.rating_id.to_string(),
            Self::LogContact(c) => c.order_id.to_string(),
            Self::AttachProof(c) => c.order_id.to_string(),
            Self::DirectDelivery(c) => c.delivery_id.to_string(),
            Self::Moderation(c) => c.subject(),
            Self::Fraud(c) => return c.subject(),
            Self::FireDeadline(deadline) => deadline.due.subject(),
            Self::Operate(c) => return c.subject(),
            Self::Restore(c) => return c.subject(),
            Self::Dispatch(c) => c.subject(),
            Self::Tracking(c) => c.subject(),
            Self::Books(c) => return c.subject(),
            Self::Cold(c) => return c.subject(),
            any_of!(Company StoreCertificates) => return None,
        })
    }

    /// Reason given with the command, for the audit chain. `None` for texts that the public can
    /// read anyway, and for people's own words in claims, answers and appeals.
    pub fn reason(&self) -> Option<&str> {
        match self {
            Self::BanAccount(c) => Some(&c.reason),
            Self::UnbanAccount(c) => Some(&c.reason),
            Self::Own(c) => c.reason(),
            Self::RejectOrder(c) => Some(c.reason.name()),
            Self::CancelOrder(c) => Some(c.reason.name()),
            Self::MakePayout(c) => Some(&c.reason),
            Self::UnassignDelivery(c) => Some(&c.reason),
            Self::FailDelivery(c) => Some(c.reason.name()),
            Self::ClearDebt(c) => Some(&c.reason),
            Self::RefundOrder(c) => Some(&c.reason),
            Self::SettleClaim(c) => Some(&c.reason),
            Self::DirectDelivery(c) => Some(&c.reason),
            Self::Moderation(c) => c.reason(),
            Self::Fraud(c) => c.reason(),
            Self::Access(c) => c.reason(),
            Self::Restore(c) => c.reason(),
            Self::Dispatch(c) => c.reason(),
            Self::Books(c) => c.reason(),
            any_of! {
                FoundCity SignUp OpenSession RotateSession CloseSession Attempt PutRestaurant
                ApproveRestaurant PutMenu EditMenu SignUpCourier ApproveCourier SetCourierOnline
                MakeQuote PlaceOrder AcceptOrder StartOrder DelayOrder ReadyOrder
                RecordGatewayAnswer RecordGatewayEvent RecordDifference RetryPayment TipOrder
                OfferDelivery TakeOffer DeclineOffer DropDelivery AdvanceDelivery RateOrder
                SetTerms TrimFeed SetAvailability Hours SetCapacity SetStock PutCoupon PutImage
                Webhook Notice SeenOrder HandOverOrder NoShowOrder ProposeSubstitution
                AnswerSubstitution MakeClaim AnswerClaim ReplyRating LogContact AttachProof
                FireDeadline RaiseLevel Operate Tracking Company StoreCertificates Cold
            } => None,
        }
    }
}
