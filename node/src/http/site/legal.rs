//! Serves `/legal/NAME`: the company's legal texts as pages without a login or a script.

use super::company::version_of;
use crate::http::request::error::{ApiError, ApiResult};
use crate::http::request::params::Params;
use crate::http::request::reading::Reads;
use api::accept::preference;
use api::apps::LEGAL;
use api::codes::Code;
use axum::extract::{Path, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{Html, IntoResponse, Response};
use data_encoding::BASE64;
use domain::calendar::LocalDate;
use domain::company::{CompanyDetails, CompanyVersion, LegalPage};
use htmlescape::encode_minimal as escape;
use node_outbound::notices::{Label, Wording, company_lines};
use node_process::facts::CityFacts;
use serde::Deserialize;
use sha2::{Digest as _, Sha256};
use std::sync::Arc;

/// Maximum number of languages that are read from `Accept-Language`.
const ACCEPTED_LANGUAGES: usize = 16;

/// Query of a legal page.
#[derive(Debug, Deserialize)]
pub(super) struct LegalQuery {
    lang: Option<String>,
    version: Option<u64>,
}

/// Shows a text in the first available language of: `?lang=`, the browser's, the city's, English.
pub(super) async fn page(
    State(facts): State<Arc<CityFacts>>,
    reads: Reads,
    Path(name): Path<String>,
    Params(asked): Params<LegalQuery>,
    headers: HeaderMap,
) -> ApiResult<Response> {
    let unknown = || ApiError::because(Code::RouteUnknown, "open terms, privacy or imprint");
    let page = LegalPage::named(&name).ok_or_else(unknown)?;
    let mut company = version_of(&reads.here(), asked.version)?;
    if company.is_none() {
        company = version_of(&reads.newest().await?.view, asked.version)?;
    }
    let company = company.unwrap_or_default();
    let wanted = wanted_languages(asked.lang.as_deref(), &headers, &facts.language);
    let found = company.legal.get(&page).and_then(|texts| {
        wanted.iter().find_map(|tag| texts.get_key_value(tag)).or(texts.first_key_value())
    });
    let tags = found.iter().map(|it| it.0).chain(&wanted).map(String::as_str);
    let language = &Wording::choose(&reads.here(), &facts, tags)?;
    let (status, tag, text) = match found {
        Some((tag, text)) => (StatusCode::OK, tag.as_str(), text.as_str()),
        None => (StatusCode::NOT_FOUND, language.tag(), Label::NotPublished.text(language)),
    };
    let (style, policy) = style_and_policy(&company.details);
    let headers = [
        (header::CONTENT_SECURITY_POLICY, policy.as_str()),
        (header::CONTENT_LANGUAGE, tag),
        (header::CACHE_CONTROL, "no-cache"),
        (header::VARY, "accept-language"),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
    ];
    let document = LegalDocument {
        facts: &facts,
        company: &company,
        page,
        tag,
        language,
        pinned: asked.version,
    };
    Ok((status, headers, Html(document.html(text, &style))).into_response())
}

/// Lists languages without their regions, the preferred one first.
fn wanted_languages(named: Option<&str>, headers: &HeaderMap, of_city: &str) -> Vec<String> {
    let accept = headers.get(header::ACCEPT_LANGUAGE).and_then(|value| value.to_str().ok());
    let ranges = accept.unwrap_or_default().split(',').take(ACCEPTED_LANGUAGES);
    let tags = ranges.filter_map(|range| range.split(';').next()).map(str::trim);
    let mut accepted: Vec<_> = tags.map(|tag| (tag, preference(accept, tag))).collect();
    accepted.retain(|(_, weight)| *weight > 0.0);
    accepted.sort_by(|a, b| b.1.total_cmp(&a.1));
    let all = named.into_iter().chain(accepted.iter().map(|it| it.0)).chain([of_city, "en"]);
    all.filter_map(|tag| tag.split(['-', '_']).next()).map(str::to_ascii_lowercase).collect()
}

/// A legal page in one language.
struct LegalDocument<'a> {
    facts: &'a CityFacts,
    company: &'a CompanyVersion,
    page: LegalPage,
    tag: &'a str,
    /// Language of the labels around the text.
    language: &'a Wording,
    /// Version that the reader asked for. Links keep it.
    pinned: Option<u64>,
}

impl LegalDocument<'_> {
    fn html(&self, text: &str, style: &str) -> String {
        let Self { facts, company, page, tag, language, .. } = *self;
        let (title, dir) = (escape(Label::of_page(page).text(language)), language.direction());
        let brand = &company.details.brand;
        let brand = escape(if brand.is_empty() { &facts.slug } else { brand });
        let languages = company.legal.get(&page).into_iter().flat_map(|texts| texts.keys());
        let languages: String = languages
            .filter(|other| *other != tag)
            .map(|other| self.link(page, other, &other.to_ascii_uppercase()))
            .collect();
        let pages = company.legal.keys().filter(|other| **other != page);
        let pages: String =
            pages.map(|it| self.link(*it, tag, Label::of_page(*it).text(language))).collect();
        let mut about = company_lines(&company.details, language);
        let since = LocalDate::of(company.since, &facts.time_zone).filter(|_| company.version > 0);
        if let Some(day) = since {
            about += &format!("\n\n{} {} · {day}", Label::Version.text(language), company.version);
        }
        let (city, text, about) = (escape(&facts.slug), paragraphs(text), paragraphs(&about));
        format!(
            "<!doctype html>\n<html lang=\"{tag}\" dir=\"{dir}\"><head><meta charset=\"utf-8\">\
             <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\
             <title>{title} · {brand}</title><style>{style}</style></head>\n\
             <body><header><a href=\"/app/?city={city}\">{brand}</a></header>\n\
             <main><h1>{title}</h1>{languages}\n{text}</main>\n\
             <footer>{about}{pages}</footer></body></html>\n"
        )
    }

    fn link(&self, page: LegalPage, tag: &str, label: &str) -> String {
        let version = self.pinned.map(|it| format!("&version={it}")).unwrap_or_default();
        let url = format!("{LEGAL}/{}?city={}&lang={tag}{version}", page.name(), self.facts.slug);
        format!("<a href=\"{}\">{}</a>", escape(&url), escape(label))
    }
}

/// Converts plain text to HTML. Blank lines separate paragraphs.
fn paragraphs(text: &str) -> String {
    let lines: Vec<_> = text.lines().collect();
    let blocks = lines.split(|line| line.trim().is_empty()).filter(|block| !block.is_empty());
    blocks.map(|block| format!("<p dir=\"auto\">{}</p>\n", escape(&block.join("\n")))).collect()
}

/// Returns the style of a page without a script, and the security policy that allows it.
pub(super) fn style_and_policy(details: &CompanyDetails) -> (String, String) {
    let mut style = include_str!("legal.css").to_owned();
    if !details.colour.is_empty() {
        style += &format!(":root {{ --brand: {}; }}", details.colour);
    }
    let policy = format!(
        "default-src 'none'; style-src 'sha256-{}'; base-uri 'none'; form-action 'none'; \
         frame-ancestors 'none'",
        BASE64.encode(&Sha256::digest(&style))
    );
    (style, policy)
}
