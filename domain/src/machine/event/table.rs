//! The macro that declares events. It generates their names, recipients and data from one row each.

/// Declares the events. Each row contains:
///
/// - the name in the feed, and after `of` the field with the id of its subject;
/// - the fields that refer to an order (`by`), a courier (`with`), a restaurant (`at`) or an
///   account (`for`);
/// - the recipients after `to`: `customer` and `restaurant` of the order (or of `at`), `courier`,
///   and `account`. Operators receive every event; `[]` is for operators only.
macro_rules! events {
    ($(
        $(#[$doc:meta])*
        $name:ident = $text:literal of $subject:ident $(by $order:ident)? $(with $courier:ident)?
            $(at $restaurant:ident)? $(for $account:ident)? to [$($party:ident),*]
            { $($field:ident: $type:ty),* $(,)? }
    )*) => {
        /// An event in the feed of the city.
        #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
        pub enum Event {
            $($(#[$doc])* $name { $($field: $type),* },)*
        }

        impl Event {
            /// Every kind of event, in the order of their declaration.
            pub const KINDS: &[EventKind] = &[$(EventKind {
                name: $text,
                told: &[$(party!($party)),*],
                concerns: &[$(part!(by $order),)? $(part!(with $courier),)?
                    $(part!(at $restaurant),)? $(part!(for $account),)?],
                fields: &[$(EventField {
                    name: stringify!($field),
                    kind: stringify!($type),
                }),*],
            }),*];

            /// Type in the feed, such as `order.placed`.
            pub fn name(&self) -> &'static str {
                match self {
                    $(Self::$name { .. } => $text,)*
                }
            }

            /// Id of the thing that the event is about. The data contains the other ids.
            pub fn subject(&self) -> String {
                match self {
                    $(Self::$name { $subject, .. } => $subject.to_string(),)*
                }
            }

            /// Recipients, besides the operators.
            pub fn recipients(&self) -> &'static [Party] {
                match self {
                    $(Self::$name { .. } => &[$(party!($party)),*],)*
                }
            }

            /// Id of the order that the event is about, if any.
            pub fn order_id(&self) -> Option<OrderId> {
                match self {
                    $(Self::$name { $($order,)? .. } => given!($($order)?),)*
                }
            }

            /// Id of the courier that the event names, if any.
            pub fn courier_id(&self) -> Option<CourierId> {
                match self {
                    $(Self::$name { $($courier,)? .. } => given!($($courier)?),)*
                }
            }

            /// The restaurant that the event is about. `None` for events about an order.
            pub fn restaurant_id(&self) -> Option<RestaurantId> {
                match self {
                    $(Self::$name { $($restaurant,)? .. } => given!($($restaurant)?),)*
                }
            }

            /// Id of the account that the event names, if any.
            pub fn account_id(&self) -> Option<AccountId> {
                match self {
                    $(Self::$name { $($account,)? .. } => given!($($account)?),)*
                }
            }
        }
    };
}

/// Reads an id from a field of an event, whether or not the field is an `Option`.
macro_rules! given {
    () => {
        None
    };
    ($id:ident) => {
        Option::from(*$id)
    };
}

macro_rules! party {
    (customer) => {
        Party::Customer
    };
    (restaurant) => {
        Party::Restaurant
    };
    (courier) => {
        Party::Courier
    };
    (account) => {
        Party::Account
    };
}

macro_rules! part {
    (by $order:ident) => {
        SubjectKind::Order
    };
    (with $courier:ident) => {
        SubjectKind::Courier
    };
    (at $restaurant:ident) => {
        SubjectKind::Restaurant
    };
    (for $account:ident) => {
        SubjectKind::Account
    };
}
