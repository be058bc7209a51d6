//! Reads from OpenStreetMap tags which vehicle may go where, and how fast.

use crate::map::{Road, RoadClass, VEHICLES, Vehicles};
use domain::courier::Vehicle;

/// Usual wait at a traffic signal in seconds.
const SIGNAL_S: u8 = 8;
/// Share of the speed limit that traffic in a city reaches on average.
const OF_LIMIT: f32 = 0.8;
/// Greatest factor by which a high speed limit raises the usual speed of a road.
const ABOVE_USUAL: f32 = 1.3;
const WALKING_KM_PER_H: f32 = 5.0;
const KM_IN_A_MILE: f32 = 1.609_344;
/// Maximum length of a road's name, in characters. Longer names are cut.
const NAME_LETTERS: usize = 120;

/// Keys and values of an OpenStreetMap element.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Tags<'a>(pub &'a [(&'a str, &'a str)]);

impl<'a> Tags<'a> {
    pub(crate) fn get(self, key: &str) -> Option<&'a str> {
        self.0.iter().find(|(known, _)| *known == key).map(|(_, value)| value.trim())
    }

    fn is(self, key: &str, values: &[&str]) -> bool {
        self.get(key).is_some_and(|value| values.contains(&value))
    }

    /// True if the key is present with none of these values.
    fn is_other_than(self, key: &str, values: &[&str]) -> bool {
        self.get(key).is_some_and(|value| !values.contains(&value))
    }

    /// True if the key has only numbers that pass the test, such as `level=-2;-1`.
    fn has_only(self, key: &str, test: fn(f32) -> bool) -> bool {
        let passes = |number: &str| number.trim().parse().is_ok_and(test);
        self.get(key).is_some_and(|value| value.split(';').all(passes))
    }

    /// Value of the most specific key `prefix:vehicle`, or else of `prefix` itself.
    fn for_vehicle(self, prefix: &str, vehicle: Vehicle) -> Option<&'a str> {
        let specific = keys(vehicle).iter().find_map(|name| {
            let is_it = |key: &str| key.split_once(':') == Some((prefix, *name));
            self.0.iter().find(|(key, _)| is_it(key)).map(|(_, value)| value.trim())
        });
        // One-way streets and turn restrictions do not apply to people on foot.
        specific.or_else(|| self.get(prefix).filter(|_| vehicle != Vehicle::Foot))
    }
}

/// Names of a vehicle in tags, the most specific first.
fn keys(vehicle: Vehicle) -> &'static [&'static str] {
    match vehicle {
        Vehicle::Foot => &["foot"],
        Vehicle::Bicycle => &["bicycle", "vehicle"],
        Vehicle::Scooter => &["moped", "motorcycle", "motor_vehicle", "vehicle"],
        Vehicle::Car => &["motorcar", "motor_vehicle", "vehicle"],
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Access {
    No,
    EndsOnly,
    Yes,
}

impl Access {
    /// Reads the value of an access tag, or the most permissive of several. `None` if it is
    /// unknown.
    fn read(value: &str) -> Option<Self> {
        let one = |word: &str| match word.trim() {
            "yes" | "designated" | "permissive" | "official" | "delivery" | "dismount" => {
                Some(Self::Yes)
            }
            "private" | "destination" | "customers" | "permit" | "residents" => {
                Some(Self::EndsOnly)
            }
            "no" | "agricultural" | "forestry" | "emergency" | "military" | "psv" | "bus" => {
                Some(Self::No)
            }
            _ => None,
        };
        value.split(';').filter_map(one).max()
    }

    /// Access of a vehicle. The most specific key wins. The general key `access` can only restrict:
    /// it does not open a footpath to cars.
    fn of(tags: Tags<'_>, vehicle: Vehicle, is_usual: bool) -> Self {
        let usual = if is_usual { Self::Yes } else { Self::No };
        let specific = keys(vehicle).iter().find_map(|key| Self::read(tags.get(key)?));
        let general = || tags.get("access").and_then(Self::read).map(|it| it.min(usual));
        specific.or_else(general).unwrap_or(usual)
    }

    /// Access of a vehicle to a way. Buildings, and roads with a compulsory path beside them, stay
    /// open as a last resort, so that a gap in the map cuts nobody off.
    fn to_way(tags: Tags<'_>, class: RoadClass, vehicle: Vehicle) -> Self {
        let access = Self::of(tags, vehicle, is_usual(tags, class, vehicle));
        let is_avoided = is_indoors(tags) || has_sidepath(tags, vehicle);
        if is_avoided { access.min(Self::EndsOnly) } else { access }
    }
}

/// True if a vehicle has to use the path beside the road.
fn has_sidepath(tags: Tags<'_>, vehicle: Vehicle) -> bool {
    tags.is(keys(vehicle)[0], &["use_sidepath"])
}

/// True if a way is an arcade, or a passage through a house at street level.
fn is_passage(tags: Tags<'_>) -> bool {
    let is_roofed = tags.is("tunnel", &["building_passage", "passage"])
        || tags.is("covered", &["arcade", "colonnade"]);
    is_roofed && !tags.has_only("level", |level| level < 0.0)
}

fn is_indoors(tags: Tags<'_>) -> bool {
    let is_inside = tags.is_other_than("indoor", &["no"]) || tags.is("highway", &["corridor"]);
    is_inside && !is_passage(tags)
}

/// Vehicles whose trips do not end on a way, because no door can be reached from it.
pub(crate) fn no_stop(tags: Tags<'_>) -> Vehicles {
    let is_below = tags.is_other_than("tunnel", &["no"])
        || tags.is("location", &["underground"])
        || tags.has_only("level", |level| level < 0.0)
        || (tags.has_only("layer", |layer| layer < 0.0)
            && (tags.is("covered", &["yes"]) || is_indoors(tags)));
    let is_above = tags.is_other_than("bridge", &["no", "boardwalk", "low_water_crossing"])
        || (is_indoors(tags) && tags.has_only("level", |level| level > 0.0));
    let is_fast = tags.is("highway", &["motorway", "motorway_link", "trunk_link"])
        || tags.is("motorroad", &["yes"])
        || tags.is("expressway", &["yes"])
        || (tags.is("highway", &["trunk"]) && tags.is("foot", &["no"]));
    let has_no_doors = (is_below && !is_passage(tags)) || is_above || is_fast;
    Vehicles::matching(|vehicle| has_no_doors || has_sidepath(tags, vehicle))
}

/// True if a tag such as `bicycle:forward=use_sidepath` closes one direction to a vehicle.
fn is_closed_towards(tags: Tags<'_>, vehicle: Vehicle, direction: &str) -> bool {
    tags.0.iter().any(|(key, value)| {
        matches!(value.trim(), "no" | "use_sidepath")
            && key.split_once(':') == Some((keys(vehicle)[0], direction))
    })
}

/// Class of a way, and the usual speed of a car on it in km/h. `None` if it is no road.
fn class(tags: Tags<'_>) -> Option<(RoadClass, f32)> {
    let Some(highway) = tags.get("highway") else {
        let pier = tags.is("man_made", &["pier"]).then_some((RoadClass::Footway, 8.0));
        return tags.is("route", &["ferry"]).then_some((RoadClass::Ferry, 12.0)).or(pier);
    };
    Some(match highway {
        "motorway" => (RoadClass::Motorway, 85.0),
        "motorway_link" => (RoadClass::Motorway, 45.0),
        "trunk" => (RoadClass::Trunk, 60.0),
        "trunk_link" => (RoadClass::Trunk, 40.0),
        "primary" => (RoadClass::Main, 40.0),
        "secondary" => (RoadClass::Main, 35.0),
        "tertiary" | "primary_link" => (RoadClass::Main, 30.0),
        "secondary_link" | "tertiary_link" => (RoadClass::Main, 25.0),
        "unclassified" => (RoadClass::Street, 25.0),
        "residential" | "road" => (RoadClass::Street, 20.0),
        "living_street" => (RoadClass::Street, 10.0),
        "service" => (RoadClass::Service, 12.0),
        "track" => (RoadClass::Track, 10.0),
        "cycleway" => (RoadClass::Cycleway, 15.0),
        "footway" | "pedestrian" | "path" | "bridleway" | "corridor" | "platform" | "elevator" => {
            (RoadClass::Footway, 8.0)
        }
        "steps" => (RoadClass::Steps, 0.0),
        _ => return None,
    })
}

/// Whether a vehicle may use a road that has no tags about access.
fn is_usual(tags: Tags<'_>, class: RoadClass, vehicle: Vehicle) -> bool {
    let has_motor = matches!(vehicle, Vehicle::Scooter | Vehicle::Car);
    match class {
        RoadClass::Motorway => vehicle == Vehicle::Car,
        RoadClass::Trunk | RoadClass::Main | RoadClass::Street | RoadClass::Service => {
            let is_for_others = tags.is("service", &["emergency_access"]) && has_motor;
            !is_for_others && (vehicle == Vehicle::Car || !tags.is("motorroad", &["yes"]))
        }
        RoadClass::Track => true,
        RoadClass::Cycleway | RoadClass::Ferry => !has_motor,
        RoadClass::Footway if tags.is("highway", &["path"]) => !has_motor,
        RoadClass::Footway | RoadClass::Steps => vehicle == Vehicle::Foot,
    }
}

/// Whether a vehicle may go forwards, and whether backwards.
fn directions(tags: Tags<'_>, vehicle: Vehicle) -> [bool; 2] {
    let has_lane_against = |key| tags.get(key).is_some_and(|it| it.starts_with("opposite"));
    let lanes = ["cycleway", "cycleway:left", "cycleway:right"];
    if vehicle == Vehicle::Bicycle && lanes.into_iter().any(has_lane_against) {
        return [true, true];
    }
    match tags.for_vehicle("oneway", vehicle) {
        Some("yes" | "true" | "1") => [true, false],
        Some("-1" | "reverse") => [false, true],
        Some("no" | "false" | "0" | "alternating") => [true, true],
        // The direction changes with the time of day.
        Some("reversible") => [false, false],
        Some(_) | None => {
            let is_implied = is_roundabout(tags) || tags.is("highway", &["motorway"]);
            [true, !is_implied || vehicle == Vehicle::Foot]
        }
    }
}

fn is_roundabout(tags: Tags<'_>) -> bool {
    tags.is("junction", &["roundabout", "circular"])
}

/// Reads a speed limit in km/h, or the lowest of several. `None` if it cannot be read.
pub(crate) fn speed_limit(value: &str) -> Option<f32> {
    let one = |text: &str| {
        // `DE:urban` and `DE:zone:30` name the rule of a country.
        let text = text.rsplit(':').next()?.trim().trim_start_matches("zone");
        let digits = text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len());
        let (number, unit) = text.split_at(digits);
        let limit = match (number.parse::<f32>(), unit.trim()) {
            (Ok(number), "" | "km/h" | "kmh" | "kph") => number,
            (Ok(number), "mph") => number * KM_IN_A_MILE,
            (Ok(number), "knots") => number * 1.852,
            (Err(_), "walk" | "living_street") => 7.0,
            (Err(_), "bicycle_road") => 30.0,
            (Err(_), "urban" | "nsl_restricted") => 50.0,
            (Err(_), "rural" | "trunk" | "nsl_single") => 90.0,
            (Err(_), "motorway" | "nsl_dual" | "none" | "signals" | "variable") => 130.0,
            _ => return None,
        };
        (1.0..=300.0).contains(&limit).then_some(limit)
    };
    value.split([';', '|']).filter_map(one).reduce(f32::min)
}

/// Share of the usual speed that the surface allows.
fn surface(tags: Tags<'_>) -> f32 {
    match tags.get("surface") {
        Some("cobblestone" | "sett" | "unhewn_cobblestone" | "compacted" | "fine_gravel") => 0.8,
        Some("unpaved" | "gravel" | "pebblestone" | "dirt" | "earth" | "ground") => 0.6,
        Some("grass" | "sand" | "mud") => 0.4,
        Some(_) | None => 1.0,
    }
}

/// Reads the properties of a road from the tags of an OpenStreetMap way. `None` if the way is no
/// road, or if no vehicle may use it.
pub(crate) fn road(tags: Tags<'_>) -> Option<Road> {
    let (class, usual) = class(tags)?;
    // Only people on foot go along the outline of a square.
    if tags.is("area", &["yes"]) && class != RoadClass::Footway {
        return None;
    }
    let mut access = VEHICLES.map(|it| Access::to_way(tags, class, it));
    let [foot, bicycle, ..] = &mut access;
    let must_push =
        class == RoadClass::Footway && *bicycle == Access::No && tags.get("bicycle").is_none();
    if must_push && !is_indoors(tags) {
        *bicycle = *foot;
    }
    let is_pushed = must_push || class == RoadClass::Steps || tags.is("bicycle", &["dismount"]);
    let speed = |backwards: usize, vehicle: Vehicle| {
        let key = ["maxspeed:forward", "maxspeed:backward"][backwards];
        let limit = tags.get(key).or(tags.get("maxspeed")).and_then(speed_limit);
        let car = limit.map_or(usual, |limit| (limit * OF_LIMIT).min(usual * ABOVE_USUAL));
        match vehicle {
            _ if class == RoadClass::Ferry => usual,
            Vehicle::Foot | Vehicle::Bicycle if class == RoadClass::Steps => 2.5,
            Vehicle::Foot => WALKING_KM_PER_H,
            Vehicle::Bicycle if is_pushed => WALKING_KM_PER_H,
            Vehicle::Bicycle if class >= RoadClass::Footway => 12.0 * surface(tags),
            Vehicle::Bicycle => 15.0 * surface(tags),
            Vehicle::Scooter => (car * 1.1).min(36.0) * surface(tags),
            Vehicle::Car => car * surface(tags),
        }
    };
    let access = |vehicle| access[crate::map::slot(vehicle)];
    let km_per_h = [0, 1].map(|backwards| {
        VEHICLES.map(|vehicle| {
            let is_open = access(vehicle) != Access::No
                && directions(tags, vehicle)[backwards]
                && !is_closed_towards(tags, vehicle, ["forward", "backward"][backwards]);
            if is_open { speed(backwards, vehicle) } else { 0.0 }
        })
    });
    let text = |key| {
        let letters = tags.get(key).unwrap_or_default().chars().filter(|it| !it.is_control());
        letters.take(NAME_LETTERS).collect::<String>()
    };
    km_per_h.as_flattened().iter().any(|speed| *speed > 0.0).then(|| Road {
        name: text("name"),
        reference: text("ref").replace(';', " / "),
        class,
        is_ramp: tags.get("highway").is_some_and(|it| it.ends_with("_link")),
        is_roundabout: is_roundabout(tags),
        is_pushed,
        km_per_h,
        ends_only: Vehicles::matching(|vehicle| access(vehicle) == Access::EndsOnly),
    })
}

/// Reads the time of a ferry's crossing in seconds: minutes, `HH:MM` or `HH:MM:SS`.
pub(crate) fn crossing_s(tags: Tags<'_>) -> Option<f32> {
    let parts = tags.get("duration")?.split(':').map(|part| part.parse::<u16>().ok());
    let parts: Vec<f32> = parts.map(|part| part.map(f32::from)).collect::<Option<_>>()?;
    let seconds = match parts[..] {
        [minutes] => minutes * 60.0,
        [hours, minutes] => hours * 3_600.0 + minutes * 60.0,
        [hours, minutes, seconds] => hours * 3_600.0 + minutes * 60.0 + seconds,
        _ => return None,
    };
    (seconds > 0.0).then_some(seconds)
}

/// Effects on traffic of a point on a road, such as a barrier.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Obstacle {
    /// Vehicles that cannot pass.
    pub closed: Vehicles,
    /// Vehicles that may pass only to reach or leave a place behind it.
    pub ends_only: Vehicles,
    pub delay_s: u8,
}

impl Obstacle {
    pub(crate) fn of(tags: Tags<'_>) -> Self {
        let delay_s = match (tags.get("highway"), tags.get("traffic_signals:direction")) {
            // It stops one direction, but is counted in both.
            (Some("traffic_signals"), Some("forward" | "backward")) => SIGNAL_S / 2,
            (Some("traffic_signals"), _) => SIGNAL_S,
            _ => 0,
        };
        let Some(barrier) = tags.get("barrier") else { return Self { delay_s, ..Self::default() } };
        let passes = |vehicle| match barrier {
            "bollard" if tags.is("bollard", &["rising"]) => true,
            "bollard" | "block" | "cycle_barrier" | "motorcycle_barrier" | "chain" | "planter"
            | "jersey_barrier" | "bus_trap" | "log" => {
                matches!(vehicle, Vehicle::Foot | Vehicle::Bicycle)
            }
            "stile" | "turnstile" | "full-height_turnstile" | "kissing_gate" => {
                vehicle == Vehicle::Foot
            }
            "wall" | "fence" | "hedge" | "debris" => false,
            _ => true,
        };
        let access = |vehicle| match Access::of(tags, vehicle, passes(vehicle)) {
            Access::Yes if tags.is("locked", &["yes"]) => Access::EndsOnly,
            access @ (Access::Yes | Access::EndsOnly | Access::No) => access,
        };
        Self {
            closed: Vehicles::matching(|vehicle| access(vehicle) == Access::No),
            ends_only: Vehicles::matching(|vehicle| access(vehicle) == Access::EndsOnly),
            delay_s,
        }
    }

    pub(crate) fn is_barrier(self) -> bool {
        !self.closed.is_empty() || !self.ends_only.is_empty()
    }
}

/// Vehicles to which a turn restriction of the kind `prefix` applies: `no_` bans a turn, and
/// `only_` prescribes one.
pub(crate) fn restricted(tags: Tags<'_>, prefix: &str) -> Vehicles {
    Vehicles::matching(|vehicle| {
        let mut excepted = tags.get("except").unwrap_or_default().split(';');
        let rule = tags.for_vehicle("restriction", vehicle).unwrap_or_default();
        // `no_right_turn_on_red` only says when to turn.
        rule.starts_with(prefix)
            && !rule.ends_with("_on_red")
            && !excepted.any(|name| keys(vehicle).contains(&name.trim()))
    })
}
