//! Turns the steps of a route into navigation instructions, to show and to speak.

use crate::steps::{Maneuver, Mode, Modifier, RoadName, Step};
use crate::texts::{LANGUAGES, Texts};
use crate::times::TravelTimes;

/// Seconds before a maneuver at which it is announced for the last time.
const LAST_CALL_S: f64 = 7.0;
/// Least and greatest distance of the last announcement in metres.
const LAST_CALL_M: (f64, f64) = (15.0, 200.0);
/// Distance before a maneuver at which it is announced early, as a multiple of the distance of its
/// last announcement.
const EARLY: f64 = 5.0;
const FEET_IN_A_METRE: f64 = 3.280_84;
const METRES_IN_A_MILE: f64 = 1_609.344;

/// Navigation instruction to speak during one step of a route.
#[derive(Clone, Debug, PartialEq)]
pub struct Announcement {
    /// Distance to the end of the step at which to speak, in metres.
    pub remaining_m: f64,
    /// Text without abbreviated units.
    pub text: String,
}

/// Turns the steps of a route into navigation instructions in one language.
#[derive(Debug)]
pub struct Narrator {
    texts: Texts<String>,
    /// True if the first word of each kind of road is an article.
    has_articles: bool,
    uses_miles: bool,
}

impl Narrator {
    /// Uses the first supported language of these BCP 47 tags, or English. Distances are in feet
    /// and miles where the country uses them.
    pub fn new<'a>(times: &TravelTimes, tags: impl IntoIterator<Item = &'a str>) -> Self {
        let texts = built_in(tags).map(|_, text| text.to_owned());
        let uses_miles = times.uses_miles();
        Self { texts, has_articles: true, uses_miles }
    }

    /// Lists the built-in texts of a language, with their names in language packs.
    pub fn texts(tag: &str) -> Vec<(String, &'static str)> {
        let mut all = Vec::new();
        built_in([tag]).map(|name, text| {
            all.push((name, text));
            String::new()
        });
        all
    }

    /// Uses the texts of a pack. `own` finds one by its name and its English version.
    #[must_use]
    pub fn with_pack<'a>(self, tag: &str, own: impl Fn(&str, &str) -> Option<&'a str>) -> Self {
        let (mut english, mut has_articles) = (Self::texts("en").into_iter(), true);
        let texts = built_in([self.language()]).map(|name, text| {
            let own = english.next().and_then(|(_, english)| own(&name, english));
            has_articles &= own.is_none() || !name.contains("classes");
            own.unwrap_or(text).to_owned()
        });
        Self { texts: Texts { tag: tag.to_owned(), ..texts }, has_articles, ..self }
    }

    /// BCP 47 tag of the language.
    pub fn language(&self) -> &str {
        &self.texts.tag
    }

    /// Name of a road, or else its number, or else its kind.
    pub fn name(&self, road: &RoadName) -> String {
        match road.label() {
            "" => {
                let kind = self.in_sentence(road);
                let words = kind.split_once([' ', '\'']).filter(|_| self.has_articles);
                with_first(words.map_or(kind, |it| it.1), char::to_uppercase)
            }
            label => label.to_owned(),
        }
    }

    fn in_sentence<'a>(&'a self, road: &'a RoadName) -> &'a str {
        let [.., ramp] = &self.texts.classes;
        match road.label() {
            "" if road.is_ramp => ramp,
            "" => &self.texts.classes[road.class as usize],
            label => label,
        }
    }

    /// Short text to show beside the arrow of a maneuver.
    pub fn banner(&self, step: &Step) -> String {
        let road = step.road.as_ref().filter(|_| step.maneuver != Maneuver::Arrive);
        road.map_or_else(|| self.texts.destination.clone(), |road| self.name(road))
    }

    /// Sentence that says what to do at the beginning of a step.
    pub fn instruction(&self, step: &Step) -> String {
        let texts = &self.texts;
        let modifier = step.modifier.unwrap_or(Modifier::Straight);
        let sharpness = match modifier {
            _ if matches!(step.maneuver, Maneuver::Fork | Maneuver::OffRamp) => 1,
            Modifier::Straight | Modifier::SlightRight | Modifier::SlightLeft => 0,
            Modifier::Right | Modifier::Left => 1,
            Modifier::SharpRight | Modifier::SharpLeft | Modifier::UTurn => 2,
        };
        let compass = usize::from((step.bearing_after + 22) / 45 % 8);
        // The name comes last, so that braces in it stay as they are.
        let text = (self.template(step, modifier))
            .replace("{side}", &texts.turns[sharpness][usize::from(modifier.is_left())])
            .replace("{compass}", &texts.compass[compass])
            .replace("{road}", step.road.as_ref().map_or("", |road| self.in_sentence(road)));
        match step.mode == Mode::PushingBike && step.maneuver != Maneuver::Arrive {
            true => texts.push.replace("{next}", &text),
            false => text,
        }
    }

    fn template(&self, step: &Step, modifier: Modifier) -> String {
        let texts = &self.texts;
        let text = match step.maneuver {
            Maneuver::Depart if step.road.is_none() => &texts.head,
            Maneuver::Depart => &texts.depart,
            Maneuver::Turn | Maneuver::Continue | Maneuver::EndOfRoad
                if modifier == Modifier::UTurn =>
            {
                &texts.u_turn
            }
            Maneuver::Turn | Maneuver::Continue if modifier == Modifier::Straight => {
                &texts.straight
            }
            Maneuver::Turn => &texts.turn,
            Maneuver::NewName => &texts.straight,
            Maneuver::Continue => &texts.stay,
            Maneuver::Merge => &texts.merge,
            Maneuver::OnRamp if modifier == Modifier::Straight => &texts.on_ramp,
            Maneuver::OnRamp => &texts.turn,
            Maneuver::OffRamp => &texts.off_ramp,
            Maneuver::Fork => &texts.fork,
            Maneuver::EndOfRoad => &texts.end_of_road,
            Maneuver::Roundabout { exit: Some(exit) } => {
                let later = texts.later_exit.replace("{number}", &exit.to_string());
                let word = texts.exits.get(usize::from(exit.saturating_sub(1)));
                return texts.roundabout.replace("{exit}", word.unwrap_or(&later));
            }
            Maneuver::Roundabout { exit: None } => &texts.enter_roundabout,
            Maneuver::ExitRoundabout => &texts.exit_roundabout,
            Maneuver::Ferry => &texts.ferry,
            Maneuver::Arrive => &texts.arrive,
        };
        text.clone()
    }

    /// Sentences to speak during a step, in their order. They announce the maneuver of the next
    /// step.
    pub fn announcements(&self, step: &Step, next: &Step) -> Vec<Announcement> {
        let (length_m, now) = (step.distance_m, self.instruction(next));
        let speed = length_m / step.duration_s.max(0.1);
        let last_m = (speed * LAST_CALL_S).clamp(LAST_CALL_M.0, LAST_CALL_M.1);
        let soon = if next.maneuver == Maneuver::Arrive { &self.texts.arrive_soon } else { &now };
        let ahead = |remaining_m| {
            let text = self.texts.ahead.replace("{distance}", &self.distance(remaining_m));
            let text = text.replace("{next}", &with_first(soon, char::to_lowercase));
            Announcement { remaining_m, text }
        };
        let mut all = Vec::new();
        if length_m > 2.0 * last_m {
            all.push(ahead(length_m));
        }
        if length_m > 2.0 * EARLY * last_m {
            all.push(ahead(EARLY * last_m));
        }
        all.push(Announcement { remaining_m: last_m.min(length_m), text: now.clone() });
        if step.maneuver == Maneuver::Depart {
            let departure = self.instruction(step);
            match all[0].remaining_m < length_m {
                true => all.insert(0, Announcement { remaining_m: length_m, text: departure }),
                false => all[0].text = format!("{departure}. {}", all[0].text),
            }
        }
        all
    }

    /// Formats a distance as rounded text for a navigation instruction.
    fn distance(&self, metres: f64) -> String {
        let (small, large, small_below) = match self.uses_miles {
            true => (metres * FEET_IN_A_METRE, metres / METRES_IN_A_MILE, 1_000.0),
            false => (metres, metres / 1_000.0, 975.0),
        };
        let system = usize::from(self.uses_miles);
        if small < small_below {
            let step = if small < 100.0 { 10.0 } else { 50.0 };
            return format!("{} {}", (small / step).round() * step, self.texts.units[2 * system]);
        }
        let number = ((large * 10.0).round() / 10.0).to_string();
        if number == "1" {
            return self.texts.single_units[system].clone();
        }
        let unit = &self.texts.units[2 * system + 1];
        format!("{} {unit}", number.replace('.', &self.texts.decimal_mark))
    }
}

fn built_in<'a>(tags: impl IntoIterator<Item = &'a str>) -> &'static Texts {
    let texts = tags.into_iter().find_map(|tag| {
        let language = tag.split(['-', '_']).next()?;
        LANGUAGES.into_iter().find(|texts| texts.tag.eq_ignore_ascii_case(language))
    });
    texts.unwrap_or(LANGUAGES[0])
}

/// Changes the case of the first letter.
fn with_first<I: Iterator<Item = char>>(text: &str, change: fn(char) -> I) -> String {
    text.chars().take(1).flat_map(change).chain(text.chars().skip(1)).collect()
}
