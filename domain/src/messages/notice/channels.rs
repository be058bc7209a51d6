//! Chooses the channel and the time of a notification.

use super::{Channel, NoticeKind, NoticeReach, Preferences};
use crate::calendar::{Range, WeeklyHours};
use crate::time::Timestamp;
use std::collections::BTreeSet;

/// Ways in which a person can be notified.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reachability {
    /// Whether the person has a registered app.
    pub app: bool,
    /// Whether the contact of the person's account is a phone number.
    pub phone: bool,
    /// Whether the contact of the person's account is an e-mail address.
    pub mail: bool,
}

/// Channel for a notification to a person. `None` if they switched it off or cannot be reached.
/// `offered` contains the channels for which the city has a provider.
pub fn choose_channel(
    kind: NoticeKind,
    preferences: &Preferences,
    ear: Reachability,
    offered: &BTreeSet<Channel>,
) -> Option<Channel> {
    let wanted = preferences.channels_of(kind.topic());
    let open = |channel: &Channel| {
        let reachable = match channel {
            Channel::Push => ear.app,
            Channel::Sms | Channel::Voice => ear.phone,
            Channel::Email => ear.mail,
        };
        let is_wanted =
            wanted.contains(channel) || kind.reach() == NoticeReach::Document || kind.is_warning();
        reachable && is_wanted && offered.contains(channel)
    };
    let tried: &[Channel] = match kind.reach() {
        NoticeReach::Apps => &[Channel::Push],
        NoticeReach::Person => &[Channel::Push, Channel::Sms, Channel::Email],
        NoticeReach::Sms => &[Channel::Sms, Channel::Email],
        NoticeReach::Call => &[Channel::Voice],
        NoticeReach::Document => &[Channel::Email],
    };
    tried.iter().copied().find(|channel| open(channel))
}

/// Channel that follows a push message whose receipt no app confirms. `None` unless the
/// notification is urgent and may reach the person outside the apps.
pub fn choose_after_push(
    kind: NoticeKind,
    preferences: &Preferences,
    ear: Reachability,
    offered: &BTreeSet<Channel>,
) -> Option<Channel> {
    choose_channel(kind, preferences, Reachability { app: false, ..ear }, offered)
        .filter(|_| kind.needs_receipt())
}

/// Earliest time to send a notification: `at`, or the end of quiet hours unless it is urgent.
/// `time_zone` is an IANA name.
pub fn not_before(
    kind: NoticeKind,
    preferences: &Preferences,
    at: Timestamp,
    time_zone: &str,
) -> Timestamp {
    let Some(quiet) = preferences.quiet.filter(|_| !kind.is_urgent() && !kind.is_warning()) else {
        return at;
    };
    let Range { from, to } = quiet;
    let nights = WeeklyHours(std::array::from_fn(|_| vec![Range { from, to }]));
    let night = nights.state_at(at, time_zone);
    // Quiet hours of a whole day are ignored, because people can switch off the channel instead.
    if night.open { night.next_change.unwrap_or(at) } else { at }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::AccountId;
    use crate::notice::Topic;

    fn usual() -> Preferences {
        Preferences::usual(AccountId([1; 16]))
    }

    #[test]
    fn notification_channel_follows_its_kind_and_the_contacts_and_settings_of_the_person() {
        let ears = [
            ("app+phone", Reachability { app: true, phone: true, mail: false }),
            ("phone", Reachability { app: false, phone: true, mail: false }),
            ("mail", Reachability { app: false, phone: false, mail: true }),
        ];
        let mut no_sms = usual();
        no_sms.channels.insert(Topic::Orders, [Channel::Push].into());
        let offered = Channel::ALL.into();
        let mut told = String::new();
        let kinds = [
            NoticeKind::OrderAccepted,
            NoticeKind::OrderCancelled,
            NoticeKind::KitchenSms,
            NoticeKind::KitchenCall,
        ];
        for (who, preferences) in [("usual", usual()), ("only apps for orders", no_sms)] {
            for kind in kinds {
                let ways = ears.map(|(ear, can)| {
                    let way = choose_channel(kind, &preferences, can, &offered);
                    format!("{ear}: {}", way.map_or("-", Channel::name))
                });
                told += &format!("{who}, {}: {}\n", kind.name(), ways.join(", "));
            }
        }
        expect_test::expect![[r#"
            usual, order_accepted: app+phone: push, phone: sms, mail: email
            usual, order_cancelled: app+phone: push, phone: sms, mail: email
            usual, kitchen_sms: app+phone: sms, phone: sms, mail: email
            usual, kitchen_call: app+phone: voice, phone: voice, mail: -
            only apps for orders, order_accepted: app+phone: push, phone: -, mail: -
            only apps for orders, order_cancelled: app+phone: push, phone: -, mail: -
            only apps for orders, kitchen_sms: app+phone: sms, phone: sms, mail: email
            only apps for orders, kitchen_call: app+phone: voice, phone: voice, mail: -
        "#]]
        .assert_eq(&told);
        let ear = Reachability { app: true, phone: true, mail: false };
        let only_sms = [Channel::Sms].into();
        let found = choose_channel(NoticeKind::OrderCancelled, &usual(), ear, &only_sms);
        assert_eq!(found, Some(Channel::Sms), "a city without a provider for apps");
    }

    #[test]
    fn quiet_hours_delay_notifications_that_are_not_urgent() {
        let mut preferences = usual();
        preferences.quiet = Some(Range { from: 22 * 60, to: 7 * 60 });
        let told = |kind, at: &str| {
            let at: Timestamp = at.parse().unwrap();
            not_before(kind, &preferences, at, "Europe/Madrid").to_string()
        };
        // Madrid is one hour ahead of UTC in winter.
        let calm = NoticeKind::RefundDone;
        assert_eq!(told(calm, "2026-03-02T20:59:59Z"), "2026-03-02T20:59:59.000Z");
        assert_eq!(told(calm, "2026-03-02T21:00:00Z"), "2026-03-03T06:00:00.000Z");
        assert_eq!(told(calm, "2026-03-03T05:59:59Z"), "2026-03-03T06:00:00.000Z");
        assert_eq!(told(calm, "2026-03-03T06:00:00Z"), "2026-03-03T06:00:00.000Z");
        let night = "2026-03-02T23:00:00Z";
        assert_eq!(told(NoticeKind::PaymentAction, night), "2026-03-02T23:00:00.000Z");
        assert_eq!(told(NoticeKind::KitchenAgain, night), "2026-03-02T23:00:00.000Z");
    }
}
