//! Security headers of the apps' pages. A page may only load from the nodes of this city, and an
//! injected script does not run.

use api::apps::App;

/// Sources of Stripe's card form: its scripts, frames and API.
const STRIPE_SCRIPTS: &str = " https://js.stripe.com https://*.js.stripe.com";
const STRIPE_FRAMES: &str =
    " https://js.stripe.com https://*.js.stripe.com https://hooks.stripe.com";
const STRIPE_CALLS: &str = " https://api.stripe.com";

/// Value of `Content-Security-Policy`: what a page may load and call. `nodes` are origins.
/// `pays_by_stripe` is true if Stripe takes the card payments.
pub(super) fn content(app: App, nodes: &[String], pays_by_stripe: bool) -> String {
    let mut origins = String::new();
    for node in nodes.iter().filter(|node| is_origin(node)) {
        origins.push(' ');
        origins.push_str(node);
    }
    // Stripe's script loads further scripts, which only a trusted-types policy named `default`
    // permits.
    let (scripts, calls, frames, policies) = match pays_by_stripe && app == App::Customer {
        true => (STRIPE_SCRIPTS, STRIPE_CALLS, STRIPE_FRAMES, " default"),
        false => ("", "", " 'none'", ""),
    };
    format!(
        "default-src 'none'; script-src 'self'{scripts}; style-src 'self'; font-src 'self'; \
         img-src 'self'{origins} blob: data:; connect-src 'self'{origins}{calls}; \
         frame-src{frames}; manifest-src 'self'; worker-src 'self'; base-uri 'none'; \
         form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; \
         trusted-types fd{policies}"
    )
}

/// Value of `Permissions-Policy`: device features that a page may use.
pub(super) fn device(app: App, pays_by_stripe: bool) -> String {
    let payment = match pays_by_stripe && app == App::Customer {
        true => "(self \"https://js.stripe.com\" \"https://*.js.stripe.com\")",
        false => "()",
    };
    format!(
        "geolocation=(self), camera=(self), screen-wake-lock=(self), microphone=(), usb=(), \
         serial=(), payment={payment}"
    )
}

/// Whether a text contains only characters of an origin. The address of a node comes from whoever
/// adds it, and must not insert a directive.
fn is_origin(text: &str) -> bool {
    let known = |c: char| c.is_ascii_alphanumeric() || "-._:/[]".contains(c);
    text.chars().all(known) && !text.is_empty()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rule(policy: &str, name: &str) -> String {
        let mut rules = policy.split("; ").filter_map(|rule| rule.split_once(' '));
        let found = rules.find(|(known, _)| *known == name);
        found.map(|(_, sources)| sources.to_owned()).unwrap_or_default()
    }

    #[test]
    fn page_may_only_connect_to_the_nodes_of_its_city() {
        let nodes = ["http://10.0.0.1:8080", "https://b.example", "x; script-src *"];
        let nodes = nodes.map(str::to_owned);
        for app in App::ALL {
            let policy = content(app, &nodes, false);
            let reached = "'self' http://10.0.0.1:8080 https://b.example";
            assert_eq!(rule(&policy, "connect-src"), reached);
            assert_eq!(rule(&policy, "img-src"), format!("{reached} blob: data:"));
            assert_eq!(rule(&policy, "script-src"), "'self'");
            assert_eq!(rule(&policy, "default-src"), "'none'");
            assert!(!policy.contains("stripe") && !policy.contains('*'), "{policy}");
        }
    }

    #[test]
    fn content_security_policy_allows_stripe_only_in_the_customer_app() {
        let policy = content(App::Customer, &[], true);
        assert!(rule(&policy, "script-src").contains("https://js.stripe.com"));
        assert!(rule(&policy, "frame-src").contains("https://hooks.stripe.com"));
        assert_eq!(rule(&policy, "connect-src"), "'self' https://api.stripe.com");
        assert!(device(App::Customer, true).contains("\"https://*.js.stripe.com\""));
        for app in [App::Kitchen, App::Courier, App::Desk] {
            assert_eq!(content(app, &[], true), content(app, &[], false));
            assert_eq!(device(app, true), device(app, false));
        }
    }
}
