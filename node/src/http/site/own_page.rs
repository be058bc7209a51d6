//! Serves `/r/SLUG`, a restaurant's own page, with the sitemap and the rules for crawlers.

use super::apps::asset_path;
use super::city::CityDescription;
use super::own_page_content::OwnPage;
use crate::http::AppState;
use crate::http::request::error::ApiResult;
use crate::http::request::reading::Reads;
use axum::Router;
use axum::extract::{Path, State};
use axum::http::{StatusCode, header};
use axum::response::{Html, IntoResponse, Response};
use axum::routing::get;
use domain::restaurant::Restaurant;
use domain::shop::PageSlug;
use htmlescape::encode_minimal as escape;
use node_outbound::notices::{Label, Wording};
use node_process::facts::CityFacts;
use std::sync::Arc;

/// Most addresses that the sitemap protocol allows in one file.
const SITEMAP_URLS: usize = 50_000;
const POLICY: &str = "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self'; \
    base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

pub(crate) fn routes() -> Router<AppState> {
    Router::new()
        .route("/r/{slug}", get(page))
        .route("/r/{slug}/", get(page))
        .route("/sitemap.xml", get(sitemap))
        .route("/robots.txt", get(robots))
}

/// Returns the slug, or the id until one is chosen. `None` if the restaurant has no public page.
fn page_name(restaurant: &Restaurant) -> Option<String> {
    let name =
        || restaurant.shop.slugs.last().cloned().unwrap_or_else(|| restaurant.id.to_string());
    (restaurant.is_listed() && !restaurant.profile.sample).then(name)
}

/// Returns the canonical address of a restaurant's page, if it has one.
pub(crate) fn page_url(facts: &CityFacts, restaurant: &Restaurant) -> Option<String> {
    Some(facts.link(&format!("{}/r/{}", facts.public_url(), page_name(restaurant)?)))
}

async fn page(
    State(facts): State<Arc<CityFacts>>,
    State(city): State<CityDescription>,
    reads: Reads,
    Path(slug): Path<String>,
) -> ApiResult<Response> {
    let view = reads.browsing().await?.view;
    let id =
        view.page_slug(PageSlug::key_of(&slug))?.map(|it| it.restaurant_id).or(slug.parse().ok());
    let restaurant = id.map(|id| view.restaurant(id)).transpose()?.flatten();
    let (company, language) =
        (view.company()?.unwrap_or_default(), &Wording::choose(&view, &facts, [])?);
    // A restaurant may return to an old slug, so redirects are not kept either.
    let headers = [
        (header::CONTENT_SECURITY_POLICY, POLICY),
        (header::CACHE_CONTROL, "no-cache"),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
    ];
    let (status, content) = match restaurant.as_deref().and_then(|it| Some((it, page_name(it)?))) {
        Some((_, name)) if name != slug => {
            let to = [(header::LOCATION, facts.link(&format!("/r/{name}")))];
            return Ok((StatusCode::MOVED_PERMANENTLY, headers, to).into_response());
        }
        Some((restaurant, _)) => {
            let page = OwnPage::load(&view, &facts, restaurant, language)?;
            (StatusCode::OK, page.html(&company, city.town()))
        }
        None => {
            let text = escape(Label::NoPage.text(language));
            (
                StatusCode::NOT_FOUND,
                format!("<title>{text}</title></head><body><main><p>{text}</p></main>"),
            )
        }
    };
    // The script only adds drawings and the brand's colour.
    let [style, script] =
        ["own-page.css", "own-page.js"].map(|it| escape(&facts.link(&asset_path(it))));
    let html = format!(
        "<!doctype html>\n<html lang=\"{}\" dir=\"{}\"><head><meta charset=\"utf-8\">\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\
         <link rel=\"stylesheet\" href=\"{style}\">\
         <script type=\"module\" src=\"{script}\"></script>{content}</body></html>\n",
        language.tag(),
        language.direction(),
    );
    Ok((status, headers, Html(html)).into_response())
}

async fn sitemap(State(parts): State<AppState>) -> impl IntoResponse {
    let mut ids = Vec::from_iter(parts.kitchens.ids_where(|it| it.dish_count > 0));
    ids.sort_unstable();
    let urls = ids.into_iter().filter_map(|id| page_url(&parts.facts, &*parts.kitchens.get(id)?));
    let urls: String = urls
        .take(SITEMAP_URLS)
        .map(|url| format!("<url><loc>{}</loc></url>\n", escape(&url)))
        .collect();
    let xml = format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
         <urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n{urls}</urlset>\n"
    );
    ([(header::CONTENT_TYPE, "application/xml")], xml)
}

async fn robots(State(facts): State<Arc<CityFacts>>) -> String {
    let private = [
        "/app/t/",
        "/app/c/",
        "/app/order/",
        "/v1/tracking/",
        "/v1/carrying/",
        "/app/d/",
        "/v1/decisions/",
    ];
    let sitemap = facts.link(&format!("{}/sitemap.xml", facts.public_url()));
    format!("User-agent: *\nDisallow: {}\n\nSitemap: {sitemap}\n", private.join("\nDisallow: "))
}
