//! Puts the company's brand into the apps' pages and manifests, and previews into shared links.
//! Chat programs run no script, so these must be in the page itself.

use crate::http::request::error::{ApiError, ApiResult};
use api::apps::App;
use api::texts::one_line;
use domain::company::CompanyDetails;
use domain::ids::RestaurantId;
use domain::image::ImageHash;
use domain::restaurant::Restaurant;
use htmlescape::encode_minimal as escape;
use node_outbound::notices::{Label, Wording};
use node_process::facts::CityFacts;
use serde_json::{Value, json};
use std::sync::Arc;
use storage::CityView;

/// Number of dishes at the top of a menu among which a preview looks for a photo.
const DISHES_TRIED: usize = 200;

/// Data from which the files of one app are branded.
pub(super) struct Branding<'a> {
    pub(super) app: App,
    pub(super) view: &'a CityView,
    pub(super) facts: &'a CityFacts,
    /// Language of the city.
    pub(super) language: Wording,
}

impl Branding<'_> {
    /// Rewrites the head of the page at `path` below the app. `origin` begins the URLs of pictures.
    /// `None` if there is nothing to add.
    pub(super) fn page(&self, html: &str, path: &str, origin: &str) -> ApiResult<Option<String>> {
        let (company, restaurant) = (self.view.company()?, self.restaurant_at(path)?);
        if company.is_none() && restaurant.is_none() {
            return Ok(None);
        }
        let company = company.unwrap_or_default();
        let site = self.name(&company.details);
        let (mut name, mut title) = (site.clone(), site.clone());
        let mut description = self.label(Label::OrderFood).to_owned();
        let mut picture = company.details.logo;
        if let Some(restaurant) = restaurant {
            let profile = &restaurant.profile;
            name = one_line(&profile.name);
            title = format!("{name} · {site}");
            let mut own = profile.description.iter().chain([&profile.address]);
            description =
                own.find(|it| !it.trim().is_empty()).map_or(description, |it| one_line(it));
            picture = self.picture_of(&restaurant)?.or(picture);
        }
        let mut html = with_text(html, "<title>", '<', &title);
        if let Some(logo) = company.details.logo {
            let icon = "rel=\"apple-touch-icon\" href=\"";
            html = with_text(&html, icon, '"', &self.facts.link(&format!("/img/{logo}-320.jpg")));
        }
        if self.app != App::Customer {
            return Ok(Some(html));
        }
        html = with_text(&html, "name=\"description\" content=\"", '"', &description);
        let mut tags = vec![
            ("og:type", "website".to_owned()),
            ("og:site_name", site),
            ("og:title", name),
            ("og:description", description),
        ];
        if let Some(hash) = picture {
            tags.push(("og:image", self.facts.link(&format!("{origin}/img/{hash}-1280.jpg"))));
            tags.push(("twitter:card", "summary_large_image".to_owned()));
        }
        let tags: String = tags
            .iter()
            .map(|(tag, text)| format!("<meta property=\"{tag}\" content=\"{}\">\n", escape(text)))
            .collect();
        Ok(Some(html.replacen("</head>", &format!("{tags}</head>"), 1)))
    }

    /// Rewrites a web app manifest. `None` if no company is set.
    pub(super) fn manifest(&self, file: &str) -> ApiResult<Option<String>> {
        let Some(company) = self.view.company()? else { return Ok(None) };
        let details = &company.details;
        let mut manifest: Value = serde_json::from_str(file)
            .map_err(|error| ApiError::internal("reading a manifest", &error))?;
        manifest["name"] = json!(self.name(details));
        manifest["short_name"] = json!(self.name(details));
        if self.app == App::Customer {
            manifest["description"] = json!(self.label(Label::OrderFood));
        }
        if !details.colour.is_empty() {
            manifest["theme_color"] = json!(details.colour);
        }
        if let Some(logo) = details.logo {
            // The desk uploads logos as squares of this size. Browsers scale others.
            let src = format!("/img/{logo}-640.jpg?city={}", self.facts.slug);
            manifest["icons"] = json!([{"src": src, "sizes": "640x640", "type": "image/jpeg"}]);
        }
        Ok(Some(manifest.to_string()))
    }

    fn label(&self, label: Label) -> &str {
        label.text(&self.language)
    }

    /// Name of the app in the city's language, with the brand.
    fn name(&self, details: &CompanyDetails) -> String {
        let own = self.label(match self.app {
            App::Customer => Label::CustomerApp,
            App::Kitchen => Label::KitchenApp,
            App::Courier => Label::CourierApp,
            App::Desk => Label::DeskApp,
        });
        match details.brand.as_str() {
            "" => own.to_owned(),
            brand if self.app == App::Customer => brand.to_owned(),
            brand => format!("{own} · {brand}"),
        }
    }

    /// Finds the restaurant of a page such as `r/res_..`, if the public may see it.
    fn restaurant_at(&self, path: &str) -> ApiResult<Option<Arc<Restaurant>>> {
        let rest = path.strip_prefix("r/").filter(|_| self.app == App::Customer);
        let id = rest.and_then(|rest| rest.split('/').next()?.parse::<RestaurantId>().ok());
        let Some(id) = id else { return Ok(None) };
        Ok(self.view.restaurant(id)?.filter(|restaurant| restaurant.may_sell()))
    }

    /// Returns the cover, or else the first photo of a dish on the menu.
    fn picture_of(&self, restaurant: &Restaurant) -> ApiResult<Option<ImageHash>> {
        if restaurant.profile.picture.is_some() {
            return Ok(restaurant.profile.picture);
        }
        let Some(menu) = self.view.menu(restaurant.id)? else { return Ok(None) };
        for id in menu.categories.iter().flat_map(|it| &it.dish_ids).take(DISHES_TRIED) {
            let dish = self.view.dish(restaurant.id, *id)?;
            if let Some(photo) =
                dish.filter(|it| !it.hidden && !it.archived).and_then(|it| it.image)
            {
                return Ok(Some(photo));
            }
        }
        Ok(None)
    }
}

/// Replaces the text between the first `start` and the next `end`.
fn with_text(html: &str, start: &str, end: char, text: &str) -> String {
    let replaced = html.split_once(start).and_then(|(before, rest)| {
        Some(format!("{before}{start}{}{end}{}", escape(text), rest.split_once(end)?.1))
    });
    replaced.unwrap_or_else(|| html.to_owned())
}
