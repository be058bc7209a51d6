//! Writes a restaurant's own page: menu and hours for people, and as schema.org data.

use super::own_page::page_url;
use crate::http::request::error::ApiResult;
use api::apps::LEGAL;
use api::wire::Point;
use domain::calendar::Range;
use domain::company::{Company, LegalPage};
use domain::menu::Dish;
use domain::pricing::in_language;
use domain::restaurant::Restaurant;
use htmlescape::encode_minimal as escape;
use node_outbound::notices::{Label, Language, written};
use node_process::facts::CityFacts;
use serde_json::{Value, json};
use std::sync::Arc;
use storage::CityView;

/// Dishes on the page, which anybody can ask for. The app has all of them.
const PAGE_DISHES: usize = 500;
const DAYS: [&str; 7] =
    ["Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"];

pub(super) struct OwnPage<'a> {
    facts: &'a CityFacts,
    restaurant: &'a Restaurant,
    language: Language,
    /// Title and visible dishes of each category.
    sections: Vec<(String, Vec<Arc<Dish>>)>,
}

fn clock_time(minutes: u16) -> String {
    format!("{:02}:{:02}", minutes / 60 % 24, minutes % 60)
}

impl<'a> OwnPage<'a> {
    pub(super) fn load(
        view: &CityView,
        facts: &'a CityFacts,
        restaurant: &'a Restaurant,
        language: Language,
    ) -> ApiResult<Self> {
        let (mut sections, mut room) = (Vec::new(), PAGE_DISHES);
        for category in view.menu(restaurant.id)?.iter().flat_map(|it| &it.categories) {
            let mut dishes = Vec::new();
            for id in category.dish_ids.iter().take(room) {
                dishes
                    .extend(view.dish(restaurant.id, *id)?.filter(|it| !it.hidden && !it.archived));
            }
            room -= dishes.len();
            if !dishes.is_empty() {
                sections.push((in_language(&category.title, &facts.language), dishes));
            }
        }
        Ok(Self { facts, restaurant, language, sections })
    }

    fn order_path(&self) -> String {
        format!("/app/r/{}?only=1&city={}", self.restaurant.id, self.facts.slug)
    }

    fn picture_path(&self) -> Option<String> {
        self.restaurant
            .profile
            .picture
            .map(|hash| self.facts.link(&format!("/img/{hash}-1280.jpg")))
    }

    fn texts(&self, dish: &Dish) -> [String; 2] {
        [&dish.title, &dish.description].map(|it| in_language(it, &self.facts.language))
    }

    /// Returns the hours of each day, or no day if they were invented at an import.
    fn week(&self) -> &[Vec<Range>] {
        let profile = &self.restaurant.profile;
        if profile.sample_hours { &[] } else { &profile.hours.0 }
    }

    /// Returns the rest of the head, and the content of the body.
    pub(super) fn html(&self, company: &Company) -> String {
        let Self { facts, restaurant, language, .. } = *self;
        let (profile, text) =
            (&restaurant.profile, |it: Option<&str>| escape(it.unwrap_or_default()));
        let (name, about) = (escape(&profile.name), text(profile.description.as_deref()));
        let (address, phone) = (escape(&profile.address), text(profile.phone.as_deref()));
        let (url, order) =
            (text(page_url(facts, restaurant).as_deref()), escape(&self.order_path()));
        let (preview, picture) = self
            .picture_path()
            .map(|path| {
                let (origin, path) = (escape(facts.public_url()), escape(&path));
                (
                    format!("<meta property=\"og:image\" content=\"{origin}{path}\">"),
                    format!("<img src=\"{path}\" alt=\"\">"),
                )
            })
            .unwrap_or_default();
        // Without `<`, no text can end the script element or open a comment in it.
        let data = self.structured().to_string().replace('<', "\\u003c");
        let link = |page: &LegalPage| {
            let url = escape(&facts.link(&format!("{LEGAL}/{}", page.name())));
            format!("<a href=\"{url}\">{}</a>", Label::of_page(*page).text(language))
        };
        let legal: String = company.pages.iter().map(link).collect();
        let (button, tables) = (Label::OrderNow.text(language), self.tables());
        format!(
            "<title>{name}</title><link rel=\"canonical\" href=\"{url}\">\n\
             <meta name=\"description\" content=\"{about} {address}\">\
             <meta property=\"og:title\" content=\"{name}\">{preview}\n\
             <script type=\"application/ld+json\">{data}</script></head>\n\
             <body><main>{picture}<h1 dir=\"auto\">{name}</h1><p dir=\"auto\">{about}</p>\
             <p>{address}\n{phone}</p><a class=\"order\" href=\"{order}\">{button}</a>\n\
             {tables}</main><footer>{legal}</footer>"
        )
    }

    fn tables(&self) -> String {
        let label = |label: Label| label.text(self.language);
        let table = |title: &str, rows: String| {
            format!("<h2>{}</h2><table>{rows}</table>\n", escape(title))
        };
        let dish = |dish: &Arc<Dish>| {
            let [title, about] = self.texts(dish).map(|it| escape(&it));
            let price = escape(&written(dish.price, &self.facts.currency, self.language))
                .replace(' ', "\u{a0}");
            format!("<tr><td><b>{title}</b><small>{about}</small></td><td>{price}</td></tr>")
        };
        let day = |(name, ranges): (&str, &Vec<Range>)| {
            let ranges = ranges.iter().map(|it| [it.from, it.to].map(clock_time).join("–"));
            let hours = ranges.reduce(|all, next| format!("{all}, {next}"));
            let hours = hours.as_deref().unwrap_or(label(Label::Closed));
            format!("<tr><td>{name}</td><td>{hours}</td></tr>")
        };
        let days: String = label(Label::Weekdays).split(' ').zip(self.week()).map(day).collect();
        let menu =
            self.sections.iter().map(|(title, all)| table(title, all.iter().map(dish).collect()));
        menu.chain((!days.is_empty()).then(|| table(label(Label::Hours), days))).collect()
    }

    fn structured(&self) -> Value {
        let (facts, profile) = (self.facts, &self.restaurant.profile);
        let (point, absolute) =
            (Point::from(profile.position), |path| format!("{}{path}", facts.public_url()));
        let item = |dish: &Arc<Dish>| {
            let ([name, about], price) = (self.texts(dish), dish.price.in_units(&facts.currency));
            json!({"@type": "MenuItem", "name": name, "description": about,
                "offers": {"@type": "Offer", "price": price, "priceCurrency": facts.currency}})
        };
        let sections = self.sections.iter().map(|(name, dishes)| {
            let items = Vec::from_iter(dishes.iter().map(item));
            json!({"@type": "MenuSection", "name": name, "hasMenuItem": items})
        });
        let hours = DAYS.iter().zip(self.week()).flat_map(|(day, all)| {
            all.iter().map(move |it| {
                // Search engines read equal times as closed all day.
                let is_whole = clock_time(it.from) == clock_time(it.to);
                let closes = clock_time(if is_whole { it.from + 24 * 60 - 1 } else { it.to });
                json!({"@type": "OpeningHoursSpecification", "dayOfWeek": day,
                    "opens": clock_time(it.from), "closes": closes})
            })
        });
        let mut data = json!({
            "@context": "https://schema.org", "@type": "Restaurant",
            "name": profile.name, "description": profile.description, "telephone": profile.phone,
            "url": page_url(facts, self.restaurant), "image": self.picture_path().map(absolute),
            "address": {"@type": "PostalAddress", "streetAddress": profile.address},
            "geo": {"@type": "GeoCoordinates", "latitude": point.lat, "longitude": point.lng},
            "servesCuisine": profile.cuisines, "openingHoursSpecification": Vec::from_iter(hours),
            "hasMenu": {"@type": "Menu", "hasMenuSection": Vec::from_iter(sections)},
            "potentialAction": {"@type": "OrderAction", "target": absolute(self.order_path())},
        });
        data.as_object_mut().into_iter().for_each(|all| all.retain(|_, it| !it.is_null()));
        data
    }
}
