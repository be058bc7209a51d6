//! Assigns an error code to each rejection of a command.

use super::Code;
use domain::Rejection;

// A macro, because a function with this table would exceed the line limit of functions.
macro_rules! decided {
    ($($why:pat => $code:ident,)*) => {
        impl Code {
            /// Error code of a rejection. The match is exhaustive, so a new rejection does not
            /// compile without a code. `CityUnknown` becomes `NoLeader`: the caller has to wait
            /// until the first leader has founded the city.
            pub fn of(why: &Rejection) -> Self {
                match why { $($why => Self::$code,)* }
            }
        }
    };
}

decided! {
    Rejection::SessionEnded => TokenExpired,
    Rejection::Banned => Banned,
    Rejection::Forbidden | Rejection::OwnMatter | Rejection::NotApproved => Forbidden,
    Rejection::CredentialsWrong => CredentialsWrong,
    Rejection::CodeWrong => CodeWrong,
    Rejection::TooOften { .. } | Rejection::TooMuch { .. } => RateLimited,
    Rejection::RefreshReused => RefreshReused,
    Rejection::IdReused => IdReused,
    Rejection::LinkNeeded => LinkNeeded,
    Rejection::ContactTaken => ContactTaken,
    Rejection::VersionChanged { .. } => VersionChanged,
    Rejection::CityFounded => CityFounded,
    Rejection::CityClosed => CityClosed,
    Rejection::AboveLevel { .. } => FeatureWaits,
    Rejection::CityUnknown => NoLeader,
    Rejection::AccountUnknown => AccountUnknown,
    Rejection::AddressUnknown => AddressUnknown,
    Rejection::PaymentMethodUnknown => PaymentMethodUnknown,
    Rejection::SessionUnknown => SessionUnknown,
    Rejection::RestaurantUnknown => RestaurantUnknown,
    Rejection::DishUnknown => DishUnknown,
    Rejection::QuoteUnknown => QuoteUnknown,
    Rejection::OrderUnknown | Rejection::WorkUnknown => OrderUnknown,
    Rejection::DeliveryUnknown => DeliveryUnknown,
    Rejection::CourierUnknown => CourierUnknown,
    Rejection::FieldInvalid { .. } => FieldInvalid,
    Rejection::BasketInvalid { .. } => BasketInvalid,
    Rejection::BelowMinimum { .. } => BelowMinimum,
    Rejection::TipTooHigh { .. } => TipTooHigh,
    Rejection::RestaurantClosed { .. } => RestaurantClosed,
    Rejection::RestaurantPaused { .. } => RestaurantPaused,
    Rejection::NotDeliverable => NotDeliverable,
    Rejection::OutOfStock { .. } => OutOfStock,
    Rejection::PriceChanged { .. } => PriceChanged,
    Rejection::QuoteExpired => QuoteExpired,
    Rejection::QuoteUsed { .. } => QuoteUsed,
    Rejection::OrdersOpen => OrdersOpen,
    Rejection::OrderMovedOn { .. } => OrderMovedOn,
    Rejection::TooLate => TooLate,
    Rejection::OutOfOrder { .. } => OutOfOrder,
    Rejection::NotYours => NotYours,
    Rejection::KeyInvalid => KeyInvalid,
    Rejection::ScopeMissing { .. } => ScopeMissing,
    Rejection::KeyUnknown => KeyUnknown,
    Rejection::LastOperator => LastOperator,
    Rejection::WebhookUnknown => WebhookUnknown,
    Rejection::WebhooksTooMany { .. } => WebhooksTooMany,
    Rejection::ReplaysTooMany { .. } => ReplaysTooMany,
    Rejection::LimitReached { .. } => LimitReached,
    Rejection::OfferClosed => OfferClosed,
    Rejection::NotOfferable => NotOfferable,
    Rejection::PaymentUnknown => PaymentUnknown,
    Rejection::PaymentOpen => PaymentOpen,
    Rejection::PaymentMovedOn { .. } => PaymentMovedOn,
    Rejection::NotRateable => NotRateable,
    Rejection::CourierNotReady => CourierNotReady,
    Rejection::NotDue => NotDue,
    Rejection::SlotFull { .. } => SlotFull,
    Rejection::CouponRefused { .. } => CouponRefused,
    Rejection::FulfilmentOff => FulfilmentOff,
    Rejection::CashOff => MethodOff,
    Rejection::LoginNotFresh => LoginNotFresh,
    Rejection::RefundUnknown => RefundUnknown,
    Rejection::PayoutUnknown => PayoutUnknown,
    Rejection::PayoutMovedOn { .. } => PayoutMovedOn,
    Rejection::Cold { .. } => HistoryAway,
    Rejection::RunNotReleased => RunNotReleased,
    Rejection::FileDownloaded { .. } => FileDownloaded,
    Rejection::CashBarred { .. } => CashBarred,
    Rejection::TooEarly { .. } => TooEarly,
    Rejection::PinWrong { .. } => PinWrong,
    Rejection::ProofMissing { .. } => ProofMissing,
    Rejection::ProposalOpen => ProposalOpen,
    Rejection::ProposalClosed => ProposalClosed,
    Rejection::ClaimClosed => ClaimClosed,
    Rejection::ClaimUnknown => ClaimUnknown,
    Rejection::NoticeUnknown => NoticeUnknown,
    Rejection::CourierPaused { .. } => CourierPaused,
    Rejection::CaseUnknown => CaseUnknown,
    Rejection::CaseClosed => CaseClosed,
    Rejection::OperatorNotBanned => OperatorNotBanned,
    Rejection::BanUnknown => BanUnknown,
    Rejection::OrderDeclined => OrderDeclined,
    Rejection::RatingUnknown => RatingUnknown,
    Rejection::ImageUnknown => ImageUnknown,
    Rejection::ClosingUnknown => ClosingUnknown,
    Rejection::OverCaptured { .. } => OverCaptured,
}
