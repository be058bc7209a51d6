//! Converts routes to the shape of OSRM's answers.

use api::nav as shape;
use domain::position::Position;
use roads::{Leg, Maneuver, Narrator, Route, Segment, Source, Step, TravelTimes, Waypoint};
use serde::Deserialize;

/// Encoding of a route's geometry in a response, such as polyline or GeoJSON.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum LineForm {
    #[default]
    Polyline,
    Polyline6,
    GeoJson,
}

/// Writes routes with the parts that a client asked for.
pub(super) struct RouteWriter<'a> {
    pub times: &'a TravelTimes,
    pub narrator: &'a Narrator,
    pub lines: LineForm,
    pub has_overview: bool,
    pub has_steps: bool,
    pub has_annotations: bool,
}

pub(super) fn facts(times: &TravelTimes, source: Source) -> shape::NavFacts {
    shape::NavFacts {
        code: "Ok".to_owned(),
        source: match source {
            Source::Roads => shape::NavSource::Roads,
            Source::Estimate => shape::NavSource::Estimate,
        },
        data_version: times.map().map(roads::RoadMap::name),
        attribution: times.map().and_then(roads::RoadMap::attribution).map(str::to_owned),
    }
}

pub(super) fn waypoint(narrator: &Narrator, waypoint: &Waypoint) -> shape::NavWaypoint {
    shape::NavWaypoint {
        name: waypoint.road.as_ref().map(|road| narrator.name(road)).unwrap_or_default(),
        location: location(waypoint.position),
        distance: rounded(waypoint.gap_m),
    }
}

fn location(position: Position) -> [f64; 2] {
    [position.lng(), position.lat()]
}

fn rounded(value: f64) -> f64 {
    (value * 10.0).round() / 10.0
}

impl RouteWriter<'_> {
    pub(super) fn write(&self, route: &Route) -> shape::Directions {
        let whole = shape::NavRoute {
            distance: rounded(route.distance_m()),
            duration: rounded(route.duration_s()),
            geometry: self.has_overview.then(|| self.line(&route.line())),
            legs: route.legs.iter().map(|leg| self.leg(leg)).collect(),
            voice_locale: self.narrator.language().to_owned(),
        };
        shape::Directions {
            facts: facts(self.times, route.source),
            routes: vec![whole],
            waypoints: route.waypoints.iter().map(|it| waypoint(self.narrator, it)).collect(),
        }
    }

    fn line(&self, line: &[Position]) -> shape::NavLine {
        match self.lines {
            LineForm::Polyline => shape::NavLine::Polyline(roads::polyline(line, 5)),
            LineForm::Polyline6 => shape::NavLine::Polyline(roads::polyline(line, 6)),
            LineForm::GeoJson => shape::NavLine::GeoJson(shape::NavLineString {
                kind: "LineString".to_owned(),
                coordinates: line.iter().copied().map(location).collect(),
            }),
        }
    }

    fn leg(&self, leg: &Leg) -> shape::NavLeg {
        let each =
            |value: fn(&Segment) -> f64| leg.segments.iter().map(value).map(rounded).collect();
        let steps = leg.steps.iter().enumerate().filter(|_| self.has_steps);
        shape::NavLeg {
            distance: rounded(leg.distance_m),
            duration: rounded(leg.duration_s),
            summary: summary(leg),
            steps: steps.map(|(at, step)| self.step(leg, step, leg.steps.get(at + 1))).collect(),
            annotation: self.has_annotations.then(|| shape::NavAnnotation {
                distance: each(|it| it.distance_m),
                duration: each(|it| it.duration_s),
                speed: each(
                    |it| if it.duration_s > 0.0 { it.distance_m / it.duration_s } else { 0.0 },
                ),
            }),
        }
    }

    fn step(&self, leg: &Leg, step: &Step, next: Option<&Step>) -> shape::NavStep {
        let (narrator, road) = (self.narrator, step.road.as_ref());
        let points = &leg.line[step.points.clone()];
        let voices = next.into_iter().flat_map(|next| narrator.announcements(step, next));
        let voice = |it: roads::Announcement| shape::NavVoice {
            distance_along_geometry: rounded(it.remaining_m),
            announcement: it.text,
        };
        shape::NavStep {
            name: road.map(|road| narrator.name(road)).unwrap_or_default(),
            reference: road.map(|road| road.reference.clone()).filter(|it| !it.is_empty()),
            mode: step.mode.as_str().to_owned(),
            driving_side: if self.times.keeps_left() { "left" } else { "right" }.to_owned(),
            distance: rounded(step.distance_m),
            duration: rounded(step.duration_s),
            // A line needs two points, also that of the arrival.
            geometry: match points {
                [only] => self.line(&[*only, *only]),
                _ => self.line(points),
            },
            maneuver: shape::NavManeuver {
                kind: step.maneuver.as_str().to_owned(),
                modifier: step.modifier.map(|it| it.as_str().to_owned()),
                location: location(points[0]),
                bearing_before: step.bearing_before,
                bearing_after: step.bearing_after,
                exit: if let Maneuver::Roundabout { exit } = step.maneuver { exit } else { None },
                instruction: narrator.instruction(step),
            },
            intersections: step.intersections.iter().map(intersection).collect(),
            banner_instructions: next.map(|next| self.banner(step, next)).into_iter().collect(),
            voice_instructions: voices.map(voice).collect(),
        }
    }

    fn banner(&self, step: &Step, next: &Step) -> shape::NavBanner {
        let text = self.narrator.banner(next);
        let part =
            shape::NavBannerPart { text: text.clone(), kind: shape::NavBannerPartKind::Text };
        shape::NavBanner {
            distance_along_geometry: rounded(step.distance_m),
            primary: shape::NavBannerText {
                text,
                kind: next.maneuver.as_str().to_owned(),
                modifier: next.modifier.map(|it| it.as_str().to_owned()),
                components: vec![part],
            },
        }
    }
}

fn intersection(junction: &roads::Intersection) -> shape::NavIntersection {
    let (bearings, entry) = junction.roads.iter().copied().unzip();
    shape::NavIntersection {
        location: location(junction.position),
        bearings,
        entry,
        arrives_by: junction.arrives_by,
        leaves_by: junction.leaves_by,
    }
}

/// Summarizes a leg of a route by the names of the two roads with its longest stretches, in driving
/// order.
fn summary(leg: &Leg) -> String {
    let steps = leg.steps.iter().enumerate();
    let named =
        steps.filter_map(|(at, step)| Some((step.distance_m, at, step.road.as_ref()?.label())));
    let mut named: Vec<_> =
        named.filter(|(metres, _, name)| *metres > 0.0 && !name.is_empty()).collect();
    named.sort_by(|a, b| b.0.total_cmp(&a.0));
    named.dedup_by_key(|(.., name)| *name);
    named.truncate(2);
    named.sort_by_key(|(_, at, _)| *at);
    named.iter().map(|(.., name)| *name).collect::<Vec<_>>().join(", ")
}
