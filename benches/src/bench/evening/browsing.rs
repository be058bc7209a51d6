//! Requests with which a customer looks for food before an order.

use std::time::Duration;

use api::wire::Point;
use tokio::time::Instant;

use super::stage::{Kitchen, Stage};
use crate::bench::town::Search;
use crate::http::{ANSWER_WITHIN, HttpRequest};
use crate::random::Random;
use crate::world::RequestFailure;
use crate::world::person::SimulatedPerson;

/// Numbers of searches, lists and menus before an order.
const READS: [usize; 3] = [5, 2, 3];
/// Time for which a customer looks at each of them.
const LOOKS_FOR: Duration = Duration::from_millis(100);
/// Number of typed letters after which the app asks for suggestions again.
const LETTERS_A_SUGGESTION: usize = 3;
/// Pictures that fit on the first screens of a page.
const PICTURES: usize = 8;

/// Returns the requests of a menu page in the app, without its pictures.
pub(super) fn menu_page(kitchen: &Kitchen) -> [HttpRequest; 3] {
    let path = format!("/v1/restaurants/{}", kitchen.menu.restaurant_id);
    ["", "/menu", "/recommendations"].map(|end| HttpRequest::get(&format!("{path}{end}")))
}

fn pictures(kitchen: &Kitchen) -> impl Iterator<Item = HttpRequest> {
    let urls = kitchen.menu.dishes.iter().filter_map(|dish| dish.image.as_ref()?.urls.first());
    urls.take(PICTURES).map(|it| HttpRequest::get(&it.url))
}

fn suggestions(search: &Search) -> impl Iterator<Item = HttpRequest> {
    let Point { lat, lng } = search.home;
    let ends = search.typed.char_indices().skip(2).step_by(LETTERS_A_SUGGESTION);
    ends.map(move |(end, _)| {
        let text = search.typed[..end].replace(' ', "%20");
        HttpRequest::get(&format!("/v1/autocomplete?q={text}&lat={lat}&lng={lng}&limit=6"))
    })
}

/// Returns the pages that a customer opens, each as its requests. At true pace these are all that
/// the app sends, and the last page is the basket at `chosen`.
fn pages(
    stage: &Stage,
    chosen: &Kitchen,
    door: Point,
    random: &mut Random,
) -> Vec<Vec<HttpRequest>> {
    let ([searches, lists, menus], is_whole) = (READS, stage.is_true_pace());
    let searches = Vec::from_iter((0..searches).filter_map(|_| random.pick(&stage.searches)));
    let lists = Vec::from_iter((0..lists).filter_map(|_| random.pick(&stage.lists).cloned()));
    let mut menus = Vec::from_iter((0..menus).filter_map(|_| random.pick(&stage.kitchens)));
    if !is_whole {
        let menus = menus.into_iter().map(|kitchen| menu_page(kitchen)[1].clone());
        let all = searches.into_iter().map(Search::ask).chain(lists).chain(menus);
        return all.map(|ask| vec![ask]).collect();
    }
    menus.pop();
    menus.push(chosen);
    let here = |route| HttpRequest::get(&format!("/v1/{route}?lat={}&lng={}", door.lat, door.lng));
    let mut pages = vec![vec![here("cuisines"), here("recommendations")]];
    let mut with_pictures = |asks: Vec<HttpRequest>| {
        asks.into_iter()
            .chain(random.pick(&stage.kitchens).into_iter().flat_map(pictures))
            .collect()
    };
    pages.extend(lists.into_iter().map(|list| with_pictures(vec![list])));
    pages.extend(searches.into_iter().map(|it| suggestions(it).chain([it.ask()]).collect()));
    pages.extend(
        menus.into_iter().map(|it| menu_page(it).into_iter().chain(pictures(it)).collect()),
    );
    let (id, dish) = (chosen.menu.restaurant_id, random.pick(&chosen.menu.dishes));
    let basket = dish.map(|it| format!("/v1/restaurants/{id}/recommendations?with={}", it.dish_id));
    pages.push(Vec::from_iter(basket.map(|path| HttpRequest::get(&path))));
    pages
}

/// Opens the pages before an order at a node. A request that fails is counted, and not repeated.
pub(super) async fn look_around(
    stage: &Stage,
    (person, node): (&SimulatedPerson, usize),
    (chosen, door): (&Kitchen, Point),
    random: &mut Random,
) {
    let nodes = &stage.shop.nodes;
    let bearer = if stage.is_true_pace() { person.bearer(nodes).await.ok() } else { None };
    for page in pages(stage, chosen, door, random) {
        for mut ask in page {
            ask.authorization.clone_from(&bearer);
            let began = Instant::now();
            let failure = match nodes.ask_at(node % nodes.len(), &ask).await {
                Ok(answer) if answer.status.is_success() => None,
                Ok(answer) if answer.headers.contains_key("retry-after") => Some(answer.code()),
                Ok(answer) => Some(format!("{} without Retry-After", answer.code())),
                Err(error) => Some(error.to_string()),
            };
            let took = if failure.is_some() { ANSWER_WITHIN } else { began.elapsed() };
            stage.count(|tally| tally.reads.record(took));
            failure
                .into_iter()
                .for_each(|code| stage.failed(&RequestFailure { what: "read", code }));
        }
        tokio::time::sleep(LOOKS_FOR).await;
    }
}

/// Searches without a pause, and whatever the answers are. Never returns.
pub(super) async fn flood(stage: std::sync::Arc<Stage>, number: usize) {
    let mut connection = crate::http::Connection::new(stage.node_of(number));
    let mut random = Random::actor(9, number as u64);
    while let Some(search) = random.pick(&stage.searches) {
        let answer = connection.send(&search.ask()).await;
        let is_answered = answer.is_ok_and(|it| it.status.is_success());
        stage.count(|tally| tally.flood[usize::from(!is_answered)] += 1);
    }
}
