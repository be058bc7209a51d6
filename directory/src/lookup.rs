//! Finds the city of a request. A city that is named explicitly has priority over one that is
//! derived.

use crate::cities::{Cities, Health, KnownCity};
use api::apps;
use api::codes::Code;
use api::problem::{FieldProblem, Problem};
use axum::http::header::ACCEPT;
use axum::http::{HeaderMap, Uri};
use domain::ids::{
    AccountId, CategoryId, CityNumber, CourierId, DeliveryId, DishId, OfferId, OptionGroupId,
    OptionId, OrderId, PaymentId, QuoteId, RatingId, RefundId, RestaurantId, SessionId,
};
use domain::position::{Position, PositionError};

/// Header that names the city of a request.
pub(crate) const CITY_HEADER: &str = "fd-city";

/// Finds the city by the `Fd-City` header, an id in the path, or `lat` and `lng` in the query. If
/// there is only one city, it is used. Pages and files of the apps can come from any city.
pub(crate) fn city_of<'c>(
    cities: &'c Cities,
    uri: &Uri,
    headers: &HeaderMap,
) -> Result<&'c KnownCity, Box<Problem>> {
    if let Some(slug) = headers.get(CITY_HEADER) {
        let city = slug.to_str().ok().and_then(|slug| cities.with_slug(slug));
        return city.ok_or_else(|| no_city("no city has the short name in Fd-City"));
    }
    // Links cannot send a header. Brand and legal texts must come from the city that they name.
    let linked = parameter(uri.query().unwrap_or(""), "city").map(|slug| cities.with_slug(slug));
    if uri.path().strip_prefix(apps::LEGAL).is_some_and(|rest| rest.starts_with('/')) {
        let city = linked.unwrap_or(cities.all.first());
        return city.ok_or_else(|| no_city("no city has the short name in ?city="));
    }
    if let Some(city) = linked.flatten()
        && (uri.path().ends_with(".webmanifest") || uri.path().starts_with("/img/"))
    {
        return Ok(city);
    }
    let accept = headers.get(ACCEPT).and_then(|accept| accept.to_str().ok());
    if apps::are_at(uri.path()) || (uri.path() == "/" && apps::wants_page(accept)) {
        return city_with_apps(cities, uri).ok_or_else(|| no_city("this directory has no cities"));
    }
    if let Some(number) = uri.path().split('/').find_map(city_of_id) {
        let city = cities.with_number(number);
        return city.ok_or_else(|| {
            no_city("the id in the path does not belong to a city of this directory")
        });
    }
    if let [only] = cities.all.as_slice() {
        return Ok(only);
    }
    let query = uri.query().unwrap_or("");
    if parameter(query, "lat").is_some() || parameter(query, "lng").is_some() {
        return city_at(cities, query);
    }
    let mut problem = Problem::new(Code::ParamInvalid);
    problem.detail =
        Some("send the header Fd-City with the short name of a city from /v1/cities".to_owned());
    problem.errors = vec![wrong("Fd-City", "the short name of a city")];
    Err(Box::new(problem))
}

/// Chooses the city that serves the pages and files of the web apps. If an id or `?city=` names
/// a city with a ready node, that city is used, otherwise the first city with a ready node. So a
/// browser gets all files of a page from one city, whose nodes usually run the same release.
fn city_with_apps<'c>(cities: &'c Cities, uri: &Uri) -> Option<&'c KnownCity> {
    let is_ready = |city: &&KnownCity| city.nodes.iter().any(|node| node.health() == Health::Ready);
    let named = uri.path().split('/').find_map(city_of_id);
    let linked = || cities.with_slug(parameter(uri.query()?, "city")?);
    let named = named.and_then(|number| cities.with_number(number)).or_else(linked);
    let ready = named.filter(is_ready).or_else(|| cities.all.iter().find(is_ready));
    ready.or(cities.all.first())
}

/// Finds the city that serves the position in `lat` and `lng`.
pub(crate) fn city_at<'c>(cities: &'c Cities, query: &str) -> Result<&'c KnownCity, Box<Problem>> {
    let number = |name: &str| {
        let text = parameter(query, name)?;
        text.parse().ok().filter(|degrees: &f64| degrees.is_finite())
    };
    let (lat, lng) = (number("lat"), number("lng"));
    let place = match (lat, lng) {
        (Some(lat), Some(lng)) => Position::from_degrees(lat, lng),
        (None, _) => Err(PositionError::Latitude),
        (_, None) => Err(PositionError::Longitude),
    };
    match place {
        Ok(place) => cities.at(place).ok_or_else(|| no_city("no city delivers to this place")),
        Err(why) => {
            let name = match why {
                PositionError::Latitude => "lat",
                PositionError::Longitude => "lng",
            };
            let mut problem = Problem::new(Code::ParamInvalid);
            problem.detail = Some(format!("{name}: {why}"));
            problem.errors = vec![wrong(name, &why.to_string())];
            Err(Box::new(problem))
        }
    }
}

pub(crate) fn no_city(detail: &str) -> Box<Problem> {
    let mut problem = Problem::new(Code::NoCity);
    problem.detail = Some(detail.to_owned());
    Box::new(problem)
}

fn wrong(name: &str, detail: &str) -> FieldProblem {
    FieldProblem {
        pointer: name.to_owned(),
        code: Code::ParamInvalid.as_str().to_owned(),
        detail: detail.to_owned(),
    }
}

/// Returns the value of a parameter in a query. It is not percent-decoded, because coordinates and
/// names of cities need no encoding.
fn parameter<'q>(query: &'q str, name: &str) -> Option<&'q str> {
    query.split('&').find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))
}

fn city_of_id(text: &str) -> Option<CityNumber> {
    macro_rules! any_of {
        ($($id:ident)*) => { None$(.or_else(|| text.parse::<$id>().ok().map(|id| id.city())))* };
    }
    any_of!(
        OrderId RestaurantId DeliveryId OfferId QuoteId CourierId AccountId DishId OptionGroupId
        OptionId CategoryId PaymentId RefundId SessionId RatingId
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use cluster_config::DirectoryConfig;
    use expect_test::expect;

    fn cities(slugs: &[(&str, u16, i32)]) -> Cities {
        let folder = tempfile::tempdir().unwrap();
        let mut text = String::new();
        for (slug, number, west) in slugs {
            let east = west + 2;
            let square = format!(
                r#"{{"type":"Polygon","coordinates":
                    [[[{west},0],[{east},0],[{east},2],[{west},2],[{west},0]]]}}"#
            );
            std::fs::write(folder.path().join(slug), square).unwrap();
            text += &format!(
                "[[cities]]\nslug = \"{slug}\"\nnumber = {number}\nname = \"{slug}\"\n\
                 currency = \"EUR\"\ntime_zone = \"Europe/Madrid\"\nboundary = \"{slug}\"\n\
                 nodes = [\"http://127.0.0.1:1\"]\n"
            );
        }
        let config = DirectoryConfig::parse(&text, folder.path()).unwrap();
        Cities::load(config.cities).unwrap()
    }

    fn asked(cities: &Cities, uri: &str, header: Option<&str>) -> String {
        let mut headers = HeaderMap::new();
        if let Some(slug) = header {
            headers.insert(CITY_HEADER, slug.parse().unwrap());
        }
        let said = match city_of(cities, &uri.parse().unwrap(), &headers) {
            Ok(city) => city.about.slug.clone(),
            Err(problem) => format!("{} {}", problem.code, problem.detail.unwrap_or_default()),
        };
        format!("{uri} {}: {said}\n", header.unwrap_or(""))
    }

    #[test]
    fn pages_of_the_apps_come_from_any_city_that_is_ready() {
        let two = cities(&[("alba", 1, 0), ("berna", 2, 10)]);
        let asked = |path: &str, accept: Option<&str>| {
            let mut headers = HeaderMap::new();
            if let Some(accept) = accept {
                headers.insert(ACCEPT, accept.parse().unwrap());
            }
            let city = city_of(&two, &path.parse().unwrap(), &headers);
            city.map(|city| city.about.slug.clone()).map_err(|problem| problem.code)
        };
        let order = format!("/app/order/{}", OrderId::derive(CityNumber(1), &[b"o"]));
        let stray = format!("/app/order/{}", OrderId::derive(CityNumber(9), &[b"o"]));
        assert_eq!(asked("/app/", None), Ok("alba".to_owned()), "nobody is ready");
        two.all[1].nodes[0].is_now(Health::Ready);
        for path in ["/app/", "/desk", "/assets/1/customer.js", &*order, &*stray] {
            assert_eq!(asked(path, None), Ok("berna".to_owned()), "{path}");
        }
        assert_eq!(asked("/", Some("text/html")), Ok("berna".to_owned()));
        assert_eq!(asked("/", None), Err("param_invalid".to_owned()));
        two.all[0].nodes[0].is_now(Health::Ready);
        assert_eq!(asked(&order, None), Ok("alba".to_owned()));
    }

    #[test]
    fn legal_texts_come_from_the_linked_city_even_if_only_another_is_ready() {
        let two = cities(&[("alba", 1, 0), ("berna", 2, 10)]);
        two.all[0].nodes[0].is_now(Health::Ready);
        for (uri, end) in [
            ("/legal/terms", ": alba\n"),
            ("/legal/terms?lang=pt&city=berna", ": berna\n"),
            ("/app/app.webmanifest?city=berna", ": berna\n"),
            ("/legal/terms?city=cadiz", "the short name in ?city=\n"),
        ] {
            assert!(asked(&two, uri, None).ends_with(end), "{uri}");
        }
    }

    #[test]
    fn city_is_found_by_header_id_or_position() {
        let two = cities(&[("alba", 1, 0), ("berna", 2, 10)]);
        let order = OrderId::derive(CityNumber(2), &[b"o"]);
        let stray = OrderId::derive(CityNumber(9), &[b"o"]);
        let mut told = String::new();
        for (uri, header) in [
            ("/orders", Some("berna")),
            (&*format!("/orders/{order}"), Some("alba")),
            ("/orders", Some("cadiz")),
            (&*format!("/v1/orders/{order}/cancel"), None),
            (&*format!("/v1/orders/{stray}"), None),
            ("/search?lat=1&lng=1", None),
            ("/search?q=a&lng=11.5&lat=1", None),
            ("/search?lat=50&lng=1", None),
            ("/search?lat=1", None),
            ("/search?lat=1&lng=NaN", None),
            ("/search?lat=100&lng=1", None),
            ("/search", None),
        ] {
            told += &asked(&two, uri, header);
        }
        let one = cities(&[("alba", 1, 0)]);
        told += "only one:\n";
        for (uri, header) in [
            ("/search", None),
            ("/search?lat=50&lng=1", None),
            (&*format!("/v1/orders/{order}"), None),
            ("/search", Some("berna")),
        ] {
            told += &asked(&one, uri, header);
        }
        let told = told.replace(&order.to_string(), "ORDER").replace(&stray.to_string(), "STRAY");
        expect![[r#"
            /orders berna: berna
            /orders/ORDER alba: alba
            /orders cadiz: no_city no city has the short name in Fd-City
            /v1/orders/ORDER/cancel : berna
            /v1/orders/STRAY : no_city the id in the path does not belong to a city of this directory
            /search?lat=1&lng=1 : alba
            /search?q=a&lng=11.5&lat=1 : berna
            /search?lat=50&lng=1 : no_city no city delivers to this place
            /search?lat=1 : param_invalid lng: a longitude is a number from -180 to 180
            /search?lat=1&lng=NaN : param_invalid lng: a longitude is a number from -180 to 180
            /search?lat=100&lng=1 : param_invalid lat: a latitude is a number from -90 to 90
            /search : param_invalid send the header Fd-City with the short name of a city from /v1/cities
            only one:
            /search : alba
            /search?lat=50&lng=1 : alba
            /v1/orders/ORDER : no_city the id in the path does not belong to a city of this directory
            /search berna: no_city no city has the short name in Fd-City
        "#]]
        .assert_eq(&told);
    }
}
