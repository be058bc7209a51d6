//! Converts a place on the map to a restaurant, or skips it with a reason.

use super::hours::{self, Closing, HoursContext, HoursDoubt, ParsedHours, usual};
use super::tags::tag;
use super::{Amenity, FoodPlace, Tags};
use api::hours::ClosingRequest;
use api::restaurants::{Hours, Profile};
use domain::ids::{CityNumber, RestaurantId};
use domain::limits::{CUISINES, NAME_LETTERS};
use std::collections::BTreeSet;

/// Delivery radius of restaurants from a map, in metres. Food stays warm for this distance.
const RADIUS_M: u32 = 5_000;
/// Delivery fee of restaurants imported from a map, in minor units, if `--price-percent` is 100.
const DELIVERY_FEE: i64 = 250;
/// Minimum order value of restaurants imported from a map, in minor units, if `--price-percent` is
/// 100.
const MINIMUM: i64 = 800;

/// OpenStreetMap tags with opening hours. A restaurant is open only when all of them say so: a
/// kitchen can close before its bar, and the kitchen's hours often omit the day on which both are
/// closed.
const HOURS: [&str; 4] =
    ["opening_hours:delivery", "opening_hours:kitchen", "kitchen_hours", "opening_hours"];

/// A restaurant that was converted from a place, with details about its hours.
#[derive(Clone, Debug)]
pub(crate) struct ConvertedPlace {
    pub(crate) id: RestaurantId,
    pub(crate) profile: Profile,
    /// Dates on which the restaurant is closed or has other hours than usual.
    pub(crate) closings: Vec<ClosingRequest>,
    pub(crate) hours: HoursFrom,
    /// Text of the hours on the map. `None` if the map has none.
    pub(crate) text: Option<String>,
    /// Parts of the text that are uncertain or were not understood.
    pub(crate) doubts: BTreeSet<HoursDoubt>,
}

/// Source of the hours in a profile.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum HoursFrom {
    /// The hours come from the map, and their whole text was understood.
    Whole,
    /// The hours come from the map, but only parts of them are certain. The other parts count as
    /// closed.
    Partly,
    /// The map has hours, but no part of them is certain. The restaurant is closed until somebody
    /// enters its hours.
    Unclear,
    /// The map has no hours, so the usual hours for this kind of place in this country are used.
    Absent,
}

impl HoursFrom {
    /// Text for the summary of an import.
    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::Whole => "understood",
            Self::Partly => "partly understood, the rest treated as closed",
            Self::Unclear => "not understood, closed until they are entered",
            Self::Absent => "missing on the map, replaced by usual hours of the country (marked)",
        }
    }
}

/// Reason why a place is not imported.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Skip {
    NoName,
    NoPosition,
    OutsideBox,
    OutsideCity,
    NeverOpen,
    NotInUse,
    NotForAll,
    NoDelivery,
}

impl Skip {
    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::NoName => "without a name",
            Self::NoPosition => "without a position",
            Self::OutsideBox => "outside of the area",
            Self::OutsideCity => "outside of the city's boundary",
            Self::NeverOpen => "never open",
            Self::NotInUse => "closed down, or not open yet",
            Self::NotForAll => "not open to the public",
            Self::NoDelivery => "no delivery or takeaway",
        }
    }
}

/// Derives the restaurant's id, which is the same in every import and on every machine.
fn id_of(city: CityNumber, place: &FoodPlace) -> RestaurantId {
    let number = place.osm_id.to_string();
    RestaurantId::derive(city, &[b"osm", place.kind.as_str().as_bytes(), number.as_bytes()])
}

/// Converts a place on the map to a restaurant.
///
/// # Errors
/// If the place cannot be a restaurant. The error is the reason.
pub(crate) fn convert(
    city: CityNumber,
    place: &FoodPlace,
    price_percent: u32,
    there: &HoursContext,
) -> Result<ConvertedPlace, Skip> {
    if let Some(skip) = place.serves_nobody() {
        return Err(skip);
    }
    let without_hours = closed(city, place, price_percent, there.country.as_deref())?;
    if place.is_closed_on(there.today) {
        return Err(Skip::NotInUse);
    }
    // `delivery` is `yes`, `no`, or the hours of deliveries.
    let are_hours =
        |text: &&str| text.contains(|sign: char| sign.is_ascii_digit()) && text.contains('-');
    let texts = HOURS.iter().filter_map(|key| tag(&place.tags, key));
    let texts: Vec<_> = texts.chain(tag(&place.tags, "delivery").filter(are_hours)).collect();
    let text = (!texts.is_empty()).then(|| texts.join("\" and \""));
    let reading = text.as_ref().map(|_| hours::read_all(&texts, there));
    let from = reading.as_ref().map_or(HoursFrom::Absent, how_well);
    let usual = || {
        let hours = usual(place.amenity, there.country.as_deref());
        ParsedHours { hours, ..ParsedHours::default() }
    };
    let ParsedHours { hours, holiday_hours, closings, doubts } = reading.unwrap_or_else(usual);
    let is_closed = hours.0.iter().all(Vec::is_empty) && closings.is_empty();
    if is_closed && from == HoursFrom::Whole {
        return Err(Skip::NeverOpen);
    }
    let profile = Profile {
        hours: Hours::of(&hours),
        holiday_hours: holiday_hours.as_deref().map(api::hours::format_ranges),
        sample_hours: from == HoursFrom::Absent,
        ..without_hours.profile
    };
    let closings = closings.into_iter().map(request).collect();
    Ok(ConvertedPlace { id: without_hours.id, profile, closings, hours: from, text, doubts })
}

/// Converts a place on the map to a restaurant that is never open.
///
/// # Errors
/// If the place has no name or no position.
pub(crate) fn closed(
    city: CityNumber,
    place: &FoodPlace,
    price_percent: u32,
    country: Option<&str>,
) -> Result<ConvertedPlace, Skip> {
    let name = tag(&place.tags, "name").ok_or(Skip::NoName)?;
    let position = place.position.ok_or(Skip::NoPosition)?;
    let price = |base: i64| base * i64::from(price_percent) / 100;
    let profile = Profile {
        name: cut(name),
        position: position.into(),
        address: address(&place.tags, country),
        cuisines: cuisines(place),
        hours: Hours::default(),
        pickup_hours: None,
        holiday_hours: Some(Vec::new()),
        last_order_minutes: 0,
        delivery_radius_m: RADIUS_M,
        delivery_area: None,
        delivery_fee: price(DELIVERY_FEE),
        minimum: price(MINIMUM),
        preparation_minutes: preparation_minutes(place.amenity),
        auto_accept: false,
        sample: true,
        description: None,
        picture: None,
        sample_hours: false,
        phone: None,
        legal_name: None,
        vat_id: None,
    };
    Ok(ConvertedPlace {
        id: id_of(city, place),
        profile,
        closings: Vec::new(),
        hours: HoursFrom::Whole,
        text: None,
        doubts: BTreeSet::new(),
    })
}

fn how_well(reading: &ParsedHours) -> HoursFrom {
    let is_open = reading.closings.iter().any(|closing| !closing.ranges.is_empty())
        || reading.hours.0.iter().any(|day| !day.is_empty());
    match (reading.doubts.is_empty(), is_open) {
        (true, _) => HoursFrom::Whole,
        (false, true) => HoursFrom::Partly,
        (false, false) => HoursFrom::Unclear,
    }
}

fn request(closing: Closing) -> ClosingRequest {
    let Closing { from, to, ranges } = closing;
    let to = Some(to).filter(|to| *to != from);
    ClosingRequest { from, to, ranges: api::hours::format_ranges(&ranges), reason: None }
}

fn cut(text: &str) -> String {
    text.chars().filter(|c| !c.is_control()).take(NAME_LETTERS).collect()
}

fn preparation_minutes(amenity: Amenity) -> i64 {
    match amenity {
        Amenity::Restaurant => 25,
        Amenity::Cafe => 10,
        Amenity::FastFood => 12,
    }
}

/// Reads the cuisines of a tag such as `cuisine=pizza;italian`, in lower case and the spelling of
/// the map. Some mappers separate them with commas. Cafés and fast food without the tag get their
/// kind as cuisine.
fn cuisines(place: &FoodPlace) -> Vec<String> {
    let mut out: Vec<String> = Vec::new();
    for word in tag(&place.tags, "cuisine").unwrap_or_default().split([';', ',']) {
        let word = word.trim().to_lowercase().replace(' ', "_");
        let known = word.is_empty() || word.chars().any(char::is_control) || out.contains(&word);
        if !known && word.chars().count() <= NAME_LETTERS && out.len() < CUISINES {
            out.push(word);
        }
    }
    match place.amenity {
        Amenity::Cafe if out.is_empty() => out.push("cafe".to_owned()),
        Amenity::FastFood if out.is_empty() => out.push("fast_food".to_owned()),
        Amenity::Cafe | Amenity::FastFood | Amenity::Restaurant => {}
    }
    out
}

/// Formats the address in one line, in the country's order. Empty if the map has none.
fn address(tags: &Tags, country: Option<&str>) -> String {
    if let Some(full) = tag(tags, "addr:full") {
        return cut(full);
    }
    let joined =
        |keys: &[&str]| keys.iter().filter_map(|key| tag(tags, key)).collect::<Vec<_>>().join(" ");
    let street = if tags.contains_key("addr:street") { "addr:street" } else { "addr:place" };
    let mut house = [street, "addr:housenumber"];
    if country.and_then(domain::country::Country::of).is_some_and(|it| it.number_first) {
        house.reverse();
    }
    let lines = [joined(&house), joined(&["addr:postcode", "addr:city"])];
    cut(&lines.into_iter().filter(|line| !line.is_empty()).collect::<Vec<_>>().join(", "))
}

#[cfg(test)]
mod tests {
    use super::super::ElementKind;
    use super::super::hours::tests::{shown, there};
    use super::*;
    use domain::position::Position;
    use expect_test::{Expect, expect};

    /// Converts places and compares the result. Each line describes a place:
    /// `amenity key=value | key=value`.
    fn check(places: &str, expected: Expect) {
        let mut out = String::new();
        for (number, line) in places.lines().map(str::trim).filter(|l| !l.is_empty()).enumerate() {
            let (amenity, tags) = line.split_once(' ').unwrap_or((line, ""));
            let place = FoodPlace {
                kind: ElementKind::Node,
                osm_id: number as i64,
                amenity: Amenity::read(amenity).unwrap(),
                position: Position::from_degrees(10.0, 20.0).ok(),
                tags: tags
                    .split(" | ")
                    .filter_map(|tag| tag.split_once('='))
                    .map(|(key, value)| (key.to_owned(), value.to_owned()))
                    .collect(),
            };
            let shown = match convert(CityNumber(1), &place, 100, &there(Some("PT"))) {
                Err(skip) => format!("skipped: {}", skip.as_str()),
                Ok(ConvertedPlace { profile, hours, closings, .. }) => format!(
                    "{} / {:?} / {:?} / {} min\n    {hours:?}{}: {}{}",
                    profile.name,
                    profile.cuisines,
                    profile.address,
                    profile.preparation_minutes,
                    if profile.sample_hours { ", marked" } else { "" },
                    shown(&profile.hours.to_domain().unwrap()),
                    closings
                        .iter()
                        .map(|closing| format!("; {}", closing.from))
                        .collect::<String>(),
                ),
            };
            out.push_str(&format!("{line}\n    {shown}\n"));
        }
        expected.assert_eq(&out);
    }

    #[test]
    fn map_tags_convert_to_a_restaurant_profile() {
        check(
            "
            restaurant name=Casa Ana | cuisine=Regional; sea food ;regional, Pizza
            restaurant name=Night | opening_hours=24/7; Dec 25 off
            cafe name=Tic Tac
            fast_food name=Bit & Bite | opening_hours=when hungry
            fast_food name=Late | opening_hours=Mo-Sa 18:00+
            restaurant name=Bar Sol | opening_hours=10:00-02:00 | opening_hours:kitchen=12:00-22:00
            restaurant name=Mar | addr:street=Rua do Sol | addr:housenumber=7 | addr:city=Porto
            restaurant name=Vale | addr:place=Aldeia | addr:postcode=4000
            restaurant name=Long | addr:full=At the old mill, second door
            restaurant cuisine=pizza
            restaurant name=Gone | opening_hours=closed
            restaurant name=Past | end_date=2019-05
            ",
            expect![[r#"
                restaurant name=Casa Ana | cuisine=Regional; sea food ;regional, Pizza
                    Casa Ana / ["regional", "sea_food", "pizza"] / "" / 25 min
                    Absent, marked: Mo-Su 12:00-15:00,19:00-22:30
                restaurant name=Night | opening_hours=24/7; Dec 25 off
                    Night / [] / "" / 25 min
                    Whole: Mo-Su 00:00-24:00; 2026-12-25
                cafe name=Tic Tac
                    Tic Tac / ["cafe"] / "" / 10 min
                    Absent, marked: Mo-Su 08:00-19:00
                fast_food name=Bit & Bite | opening_hours=when hungry
                    Bit & Bite / ["fast_food"] / "" / 12 min
                    Unclear: Mo-Su off
                fast_food name=Late | opening_hours=Mo-Sa 18:00+
                    Late / ["fast_food"] / "" / 12 min
                    Partly: Mo-Sa 18:00-21:00; Su off
                restaurant name=Bar Sol | opening_hours=10:00-02:00 | opening_hours:kitchen=12:00-22:00
                    Bar Sol / [] / "" / 25 min
                    Whole: Mo-Su 12:00-22:00
                restaurant name=Mar | addr:street=Rua do Sol | addr:housenumber=7 | addr:city=Porto
                    Mar / [] / "Rua do Sol 7, Porto" / 25 min
                    Absent, marked: Mo-Su 12:00-15:00,19:00-22:30
                restaurant name=Vale | addr:place=Aldeia | addr:postcode=4000
                    Vale / [] / "Aldeia, 4000" / 25 min
                    Absent, marked: Mo-Su 12:00-15:00,19:00-22:30
                restaurant name=Long | addr:full=At the old mill, second door
                    Long / [] / "At the old mill, second door" / 25 min
                    Absent, marked: Mo-Su 12:00-15:00,19:00-22:30
                restaurant cuisine=pizza
                    skipped: without a name
                restaurant name=Gone | opening_hours=closed
                    skipped: never open
                restaurant name=Past | end_date=2019-05
                    skipped: closed down, or not open yet
            "#]],
        );
    }

    #[test]
    fn restaurant_is_open_only_when_all_tags_with_hours_agree() {
        check(
            "
            cafe name=A | opening_hours=Tu-Su 10:00-23:00 | opening_hours:kitchen=12:00-22:00
            cafe name=B | opening_hours=24/7; Dec 25 off | opening_hours:delivery=18:00-22:00
            cafe name=C | opening_hours=10:00-20:00 | delivery=Mo-Fr 18:00-22:00
            cafe name=D | opening_hours=closed | kitchen_hours=12:00-22:00
            cafe name=E | opening_hours=10:00-20:00 | delivery=yes
            ",
            expect![[r#"
                cafe name=A | opening_hours=Tu-Su 10:00-23:00 | opening_hours:kitchen=12:00-22:00
                    A / ["cafe"] / "" / 10 min
                    Whole: Mo off; Tu-Su 12:00-22:00
                cafe name=B | opening_hours=24/7; Dec 25 off | opening_hours:delivery=18:00-22:00
                    B / ["cafe"] / "" / 10 min
                    Whole: Mo-Su 18:00-22:00; 2026-12-25
                cafe name=C | opening_hours=10:00-20:00 | delivery=Mo-Fr 18:00-22:00
                    C / ["cafe"] / "" / 10 min
                    Whole: Mo-Fr 18:00-20:00; Sa-Su off
                cafe name=D | opening_hours=closed | kitchen_hours=12:00-22:00
                    skipped: never open
                cafe name=E | opening_hours=10:00-20:00 | delivery=yes
                    E / ["cafe"] / "" / 10 min
                    Whole: Mo-Su 10:00-20:00
            "#]],
        );
    }

    #[test]
    fn restaurant_id_depends_on_city_and_map_element() {
        let place = |kind| FoodPlace {
            kind,
            osm_id: 5,
            amenity: Amenity::Cafe,
            position: None,
            tags: Tags::new(),
        };
        let (node, way) = (place(ElementKind::Node), place(ElementKind::Way));
        assert_eq!(id_of(CityNumber(1), &node), id_of(CityNumber(1), &node));
        assert_ne!(id_of(CityNumber(1), &node), id_of(CityNumber(1), &way));
        assert_ne!(id_of(CityNumber(1), &node), id_of(CityNumber(2), &node));
    }
}
