//! Web apps that every node serves, and their paths. Nodes, directories and tools share this list.

use crate::accept::preference;

/// Path of the files of all apps: `/assets/<name of the bundle>/<file>`.
pub const ASSETS: &str = "/assets";

/// Path of the company's legal texts: `/legal/<name>`.
pub const LEGAL: &str = "/legal";

/// A web app.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum App {
    /// App for customers.
    Customer,
    /// App for restaurants.
    Kitchen,
    /// App for couriers.
    Courier,
    /// App for operators.
    Desk,
}

impl App {
    /// All apps.
    pub const ALL: [Self; 4] = [Self::Customer, Self::Kitchen, Self::Courier, Self::Desk];

    /// Name of the app and of its folder in `web/dist`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Customer => "customer",
            Self::Kitchen => "kitchen",
            Self::Courier => "courier",
            Self::Desk => "desk",
        }
    }

    /// Path of the app. Its pages are below this path.
    pub fn path(self) -> &'static str {
        match self {
            Self::Customer => "/app",
            Self::Kitchen => "/kitchen",
            Self::Courier => "/courier",
            Self::Desk => "/desk",
        }
    }

    /// App that a path belongs to, and the rest of the path after the slash. `None` if the path
    /// belongs to no app.
    pub fn at(path: &str) -> Option<(Self, &str)> {
        Self::ALL.into_iter().find_map(|app| {
            let rest = path.strip_prefix(app.path())?;
            let below = if rest.is_empty() { Some(rest) } else { rest.strip_prefix('/') };
            Some((app, below?))
        })
    }
}

/// Whether a path leads to a page or a file of an app. These paths are the same in every city.
pub fn are_at(path: &str) -> bool {
    let file = path.strip_prefix(ASSETS).is_some_and(|rest| rest.starts_with('/'));
    file || App::at(path).is_some()
}

/// Whether the `Accept` header prefers HTML to JSON. Browsers ask for HTML when somebody enters an
/// address. Programs do not.
pub fn wants_page(accept: Option<&str>) -> bool {
    let page = preference(accept, "text/html");
    page > 0.0 && page >= preference(accept, "application/json")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn url_path_belongs_to_web_app_only_if_whole_first_segment_matches() {
        for (path, app) in [
            ("/app", Some((App::Customer, ""))),
            ("/app/", Some((App::Customer, ""))),
            ("/app/order/ord_1", Some((App::Customer, "order/ord_1"))),
            ("/desk/sw.js", Some((App::Desk, "sw.js"))),
            ("/apple", None),
            ("/v1/app/", None),
            ("/", None),
        ] {
            assert_eq!(App::at(path), app, "{path}");
        }
        assert!(are_at("/assets/1/customer.js") && are_at("/kitchen/"));
        assert!(!are_at("/assets") && !are_at("/assetsx/1") && !are_at("/v1/orders"));
    }

    #[test]
    fn html_page_is_chosen_only_if_accept_header_prefers_html_to_json() {
        let browser = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8";
        for (accept, wants) in [
            (Some(browser), true),
            (Some("text/html;q=0.2, application/json"), false),
            (Some("text/html;q=0"), false),
            (Some("application/json"), false),
            (Some("*/*"), false),
            (None, false),
        ] {
            assert_eq!(wants_page(accept), wants, "{accept:?}");
        }
    }
}
