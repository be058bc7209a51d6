//! Navigation for apps: directions, tables of travel times, and nearest roads. Requests and answers
//! follow the routing engine OSRM, so that its clients and navigation libraries can use them.

mod shapes;

use crate::http::AppState;
use crate::http::request::auth::Person;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::Params;
use crate::http::request::{names, places};
use api::codes::Code;
use api::nav as shape;
use axum::extract::{Path, State};
use domain::courier::Vehicle;
use domain::position::Position;
use node_outbound::notices::Wording;
use roads::{Narrator, Source, Stop, TravelTimes, Waypoint};
use serde::Deserialize;
use shapes::{LineForm, RouteWriter};
use std::ops::RangeInclusive;

/// Allowed number of stops in a request for directions.
const STOPS: RangeInclusive<usize> = 2..=25;
/// Allowed number of points in a request for a table of travel times.
const TABLE_POINTS: RangeInclusive<usize> = 1..=100;
/// Allowed number of results in a request for the nearest roads.
const NEAREST: RangeInclusive<usize> = 1..=10;

/// Vehicle names that the URL path may contain: fd's own, then those that clients of the routing
/// engine OSRM use.
const VEHICLES: [(&str, Vehicle); 9] = [
    ("foot", Vehicle::Foot),
    ("bicycle", Vehicle::Bicycle),
    ("scooter", Vehicle::Scooter),
    ("car", Vehicle::Car),
    ("walking", Vehicle::Foot),
    ("cycling", Vehicle::Bicycle),
    ("bike", Vehicle::Bicycle),
    ("moped", Vehicle::Scooter),
    ("driving", Vehicle::Car),
];

/// Finds a courier's route from the first position through the others, with turn-by-turn steps and
/// GeoJSON geometry. The way to a stop without a nearby road is estimated.
pub(crate) fn directions(
    times: &TravelTimes,
    stops: &[Position],
    vehicle: Vehicle,
    language: &Wording,
) -> shape::Directions {
    let writer = RouteWriter {
        times,
        narrator: &narrator(times, language),
        lines: LineForm::GeoJson,
        has_overview: true,
        has_steps: true,
        has_annotations: false,
    };
    writer.write(&times.route_under_way(stops, vehicle))
}

fn narrator(times: &TravelTimes, language: &Wording) -> Narrator {
    let built_in = Narrator::new(times, [language.base.tag()]);
    built_in.with_pack(language.tag(), |name, english| language.own(name, english))
}

/// Data that requests for directions, travel times and nearest roads have in common.
struct NavRequest {
    times: TravelTimes,
    vehicle: Vehicle,
    points: Vec<Position>,
    narrator: Narrator,
}

impl NavRequest {
    fn read(
        parts: &AppState,
        person: &Person,
        (vehicle, coordinates): &(String, String),
        count: RangeInclusive<usize>,
        language: Option<&str>,
    ) -> ApiResult<Self> {
        let known = VEHICLES.into_iter().find(|(name, _)| *name == vehicle.as_str());
        let unknown = || names::unknown("vehicle", vehicle, VEHICLES.map(|(name, _)| name));
        let (_, vehicle) = known.ok_or_else(unknown)?;
        if !count.contains(&coordinates.split(';').count()) {
            let rule = match count.into_inner() {
                (1, 1) => "must be one point".to_owned(),
                (least, most) => format!("must be {least} to {most} points, separated by `;`"),
            };
            return Err(invalid("coordinates", rule));
        }
        // Couriers also ride outside of the boundary within which the city delivers.
        let area = places::CityArea::without_boundary(parts.kitchens.area());
        let point = |(number, text): (usize, &str)| {
            let pointer = format!("coordinates/{number}");
            let numbers = text.split_once(',').map(|(lng, lat)| (lng.parse(), lat.parse()));
            let Some((Ok(lng), Ok(lat))) = numbers else {
                return Err(invalid(&pointer, "must be longitude,latitude in degrees"));
            };
            places::place(area, &pointer, api::wire::Point { lat, lng })
        };
        let points = coordinates.split(';').enumerate().map(point).collect::<ApiResult<_>>()?;
        let times = parts.roads.times();
        let own = person.account.locale.as_deref();
        let tags = language.into_iter().chain(own);
        let language = Wording::choose(&parts.reader.view(), &parts.facts, tags)?;
        Ok(Self { narrator: narrator(&times, &language), times, vehicle, points })
    }

    fn facts(&self) -> shape::NavFacts {
        let source = if self.times.has_map() { Source::Roads } else { Source::Estimate };
        shapes::facts(&self.times, source)
    }

    /// Rejects a point that is too far from any road for the vehicle. Without a road map, every
    /// point is accepted.
    fn check(&self, waypoints: &[Waypoint]) -> ApiResult<()> {
        let far = waypoints.iter().position(|it| it.road.is_none() && self.times.has_map());
        let Some(number) = far else { return Ok(()) };
        let rule = format!("is more than {} m from a road for this vehicle", roads::FARTHEST_M);
        Err(ApiError::field(Code::FieldInvalid, format!("coordinates/{number}"), rule))
    }
}

fn invalid(parameter: &str, rule: impl Into<String>) -> ApiError {
    ApiError::field(Code::ParamInvalid, parameter, rule)
}

/// Query of a request for directions: the details to return, such as steps and geometry.
#[derive(Debug, Deserialize)]
pub(super) struct RouteQuery {
    #[serde(default)]
    steps: bool,
    #[serde(default)]
    geometries: LineForm,
    overview: Option<String>,
    annotations: Option<String>,
    bearings: Option<String>,
    language: Option<String>,
}

/// Find a route through stops
///
/// The answer has the shape of OSRM's route service, with texts to show and to speak. If the node
/// has no roads, each leg is a straight line and `source` is `estimate`.
#[utoipa::path(get, path = "/nav/route/{vehicle}/{coordinates}", tag = "couriers",
    params(("vehicle" = String, Path, description = "foot, bicycle, scooter or car",
            example = "bicycle"),
        ("coordinates" = String, Path, description = "2 to 25 stops: lng,lat;lng,lat",
            example = "-5.92,43.55;-5.91,43.553"),
        ("steps" = Option<bool>, Query, description = "Whether to list the steps; false if absent"),
        ("geometries" = Option<String>, Query,
            description = "Form of lines: polyline (if absent), polyline6 or geojson"),
        ("overview" = Option<String>, Query,
            description = "false leaves out the route's line; full and simplified give all of it"),
        ("annotations" = Option<String>, Query,
            description = "true adds distance, duration and speed of each segment of the line"),
        ("bearings" = Option<String>, Query,
            description = "Heading at each stop in degrees, or nothing, such as `90;`"),
        ("language" = Option<String>, Query,
            description = "One of the city's `languages`; the account's or the city's if absent")),
    responses((status = 200, body = shape::Directions, description = "The route")))]
pub(super) async fn route(
    State(parts): State<AppState>,
    person: Person,
    Path(path): Path<(String, String)>,
    Params(asked): Params<RouteQuery>,
) -> ApiResult<axum::Json<shape::Directions>> {
    let request = NavRequest::read(&parts, &person, &path, STOPS, asked.language.as_deref())?;
    let writer = RouteWriter {
        times: &request.times,
        narrator: &request.narrator,
        lines: asked.geometries,
        has_overview: match asked.overview.as_deref() {
            None | Some("full" | "simplified") => true,
            Some("false") => false,
            Some(_) => return Err(invalid("overview", "must be full, simplified or false")),
        },
        has_steps: asked.steps,
        has_annotations: wants_annotations(asked.annotations.as_deref())?,
    };
    let headings = headings(asked.bearings.as_deref(), request.points.len())?;
    let stops = request.points.iter().zip(headings);
    let stops: Vec<_> =
        stops.map(|(at, heading_deg)| Stop { position: *at, heading_deg }).collect();
    let route = request.times.route_through(&stops, request.vehicle);
    request.check(&route.waypoints)?;
    Ok(axum::Json(writer.write(&route)))
}

fn wants_annotations(text: Option<&str>) -> ApiResult<bool> {
    let is_known = |name: &str| ["true", "distance", "duration", "speed"].contains(&name);
    match text {
        None | Some("false") => Ok(false),
        Some(names) if names.split(',').all(is_known) => Ok(true),
        Some(_) => {
            Err(invalid("annotations", "must be true, false, or some of distance,duration,speed"))
        }
    }
}

/// Parses the direction of travel at each stop, in degrees. OSRM's clients add a tolerance after a
/// comma, which is ignored.
fn headings(text: Option<&str>, stops: usize) -> ApiResult<Vec<Option<u16>>> {
    let Some(text) = text else { return Ok(vec![None; stops]) };
    let one = |item: &str| match item.split(',').next().unwrap_or_default() {
        "" => Some(None),
        number => number.parse::<u16>().ok().filter(|it| *it <= 360).map(|it| Some(it % 360)),
    };
    let all: Option<Vec<_>> = text.split(';').map(one).collect();
    let rule = "must have an item for each stop: 0 to 360 degrees or nothing, separated by `;`";
    all.filter(|all| all.len() == stops).ok_or_else(|| invalid("bearings", rule))
}

/// Query of a table of travel times: which points are origins (rows) and which are destinations
/// (columns).
#[derive(Debug, Deserialize)]
pub(super) struct TableQuery {
    sources: Option<String>,
    destinations: Option<String>,
}

/// Get the travel times between points
///
/// The answer has the shape of OSRM's table service. A route avoids needless turns, so it may take
/// a little longer than the table says.
#[utoipa::path(get, path = "/nav/table/{vehicle}/{coordinates}", tag = "couriers",
    params(("vehicle" = String, Path, description = "foot, bicycle, scooter or car",
            example = "bicycle"),
        ("coordinates" = String, Path, description = "1 to 100 points: lng,lat;lng,lat",
            example = "-5.92,43.55;-5.91,43.553"),
        ("sources" = Option<String>, Query,
            description = "Indices of the points for the rows, such as 0;2; all if absent"),
        ("destinations" = Option<String>, Query,
            description = "Indices of the points for the columns; all if absent")),
    responses((status = 200, body = shape::TravelTable, description = "The travel times")))]
pub(super) async fn table(
    State(parts): State<AppState>,
    person: Person,
    Path(path): Path<(String, String)>,
    Params(asked): Params<TableQuery>,
) -> ApiResult<axum::Json<shape::TravelTable>> {
    let request = NavRequest::read(&parts, &person, &path, TABLE_POINTS, None)?;
    let NavRequest { times, vehicle, points, narrator } = &request;
    let rows = indices("sources", asked.sources.as_deref(), points.len())?;
    let columns = indices("destinations", asked.destinations.as_deref(), points.len())?;
    let waypoints: Vec<_> = points.iter().map(|at| times.waypoint(*at, *vehicle)).collect();
    request.check(&waypoints)?;
    let positions = |some: &[usize]| some.iter().map(|at| points[*at]).collect::<Vec<_>>();
    let shown = |some: &[usize]| -> Vec<_> {
        some.iter().map(|at| shapes::waypoint(narrator, &waypoints[*at])).collect()
    };
    let seconds = times.table(&positions(&rows), &positions(&columns), *vehicle);
    Ok(axum::Json(shape::TravelTable {
        facts: request.facts(),
        durations: seconds.chunks(columns.len()).map(<[u32]>::to_vec).collect(),
        sources: shown(&rows),
        destinations: shown(&columns),
    }))
}

/// Parses a list such as `0;2` that selects points of the request by index. `all` or no list
/// selects every point.
fn indices(parameter: &str, text: Option<&str>, points: usize) -> ApiResult<Vec<usize>> {
    let Some(text) = text.filter(|text| *text != "all") else { return Ok((0..points).collect()) };
    let one = |item: &str| item.parse::<usize>().ok().filter(|index| *index < points);
    let all: Option<Vec<_>> = text.split(';').map(one).collect();
    all.filter(|all| TABLE_POINTS.contains(&all.len())).ok_or_else(|| {
        let (most, last) = (TABLE_POINTS.end(), points - 1);
        invalid(parameter, format!("must be up to {most} of 0 to {last}, separated by `;`"))
    })
}

/// Query parameter `?number=`: how many of the nearest roads to return.
#[derive(Debug, Deserialize)]
pub(super) struct NearestQuery {
    number: Option<usize>,
}

/// List the roads near a point
///
/// The answer has the shape of OSRM's nearest service. It lists only roads that the vehicle can
/// reach, leave and stop on: no tunnels, bridges or motorways.
/// If the node has no roads, it is the point itself.
#[utoipa::path(get, path = "/nav/nearest/{vehicle}/{coordinates}", tag = "couriers",
    params(("vehicle" = String, Path, description = "foot, bicycle, scooter or car",
            example = "bicycle"),
        ("coordinates" = String, Path, description = "One point: lng,lat", example = "-5.92,43.55"),
        ("number" = Option<u32>, Query, description = "Number of results, 1 to 10; 1 if absent",
            minimum = 1, maximum = 10)),
    responses((status = 200, body = shape::NearestRoads, description = "The nearest roads")))]
pub(super) async fn nearest(
    State(parts): State<AppState>,
    person: Person,
    Path(path): Path<(String, String)>,
    Params(asked): Params<NearestQuery>,
) -> ApiResult<axum::Json<shape::NearestRoads>> {
    let request = NavRequest::read(&parts, &person, &path, 1..=1, None)?;
    let number = Some(asked.number.unwrap_or(1)).filter(|number| NEAREST.contains(number));
    let number = number.ok_or_else(|| invalid("number", "must be from 1 to 10"))?;
    let position = request.points[0];
    let mut found = request.times.nearest(position, request.vehicle, number);
    if found.is_empty() {
        found.push(Waypoint { position, gap_m: 0.0, road: None });
    }
    request.check(&found)?;
    let waypoints = found.iter().map(|it| shapes::waypoint(&request.narrator, it)).collect();
    Ok(axum::Json(shape::NearestRoads { facts: request.facts(), waypoints }))
}
