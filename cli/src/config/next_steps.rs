//! The message after `config init`: the city's number, and the steps until it takes orders.

use super::vacancy::{is_local, proxy_address};
use cluster_config::folder::PASSWORD;
use cluster_config::{Boundary, Config, DirectoryConfig};
use std::path::Path;

/// Returns the message. `directory` is the content of `file` without the new city.
pub(super) fn after_init(
    dir: &Path,
    config: &Config,
    nodes: &[String],
    (file, directory): (&Path, &DirectoryConfig),
) -> String {
    let (slug, url, file) = (&config.city.slug, directory.url(), quoted(file));
    let start = |id| format!("\n  fdnode --config {}", quoted(&dir.join(format!("node{id}.toml"))));
    let starts: String = (1..=nodes.len()).map(start).collect();
    let mut steps = vec![format!("Start its nodes, at {}:{starts}", nodes.join(", "))];
    if directory.cities.is_empty() {
        steps.push(format!("Start the directory:\n  fddirectory --config {file}"));
    } else {
        steps.push(format!(
            "Send SIGHUP to each running `fddirectory --config {file}`.\nOne of release 0.2 or \
             earlier must be upgraded and restarted instead."
        ));
        steps.push(for_other_cities(config, directory));
    }
    let (founder, password) = (&config.secrets.founder_login, quoted(&dir.join(PASSWORD)));
    steps.push(format!(
        "Log in, and see what is left to do:\n  export FD_URL={url}\n  \
         fdctl login {founder} --city {slug} < {password}\n  fdctl doctor --all-cities"
    ));
    if !directory.cities.is_empty() {
        steps.push(format!(
            "To work here with your login of another city, get a role. The first line prints \
             ID:\n  fdctl login YOUR_LOGIN --city {slug}\n  FD_LOGIN={founder} \
             FD_PASSWORD=\"$(cat {password})\" \\\n    fdctl role add ID operator --reason founder"
        ));
    }
    let mut message = format!("{slug} has city number {}. Next steps:\n", config.city.number);
    for (number, step) in (1..).zip(steps) {
        message += &format!("{number}. {}\n", step.replace('\n', "\n   "));
    }
    warnings(config, directory).iter().fold(message, |all, it| format!("{all}warning: {it}\n"))
}

/// Lists the lines that the nodes of an existing city need for one login in all cities.
fn for_other_cities(config: &Config, directory: &DirectoryConfig) -> String {
    let mut step = format!(
        "If a city was set up with release 0.2 or earlier, upgrade its nodes, add this to\nthe \
         file of each, and restart them one by one:\n  [cities]\n  directories = [\"{}\"]\n",
        directory.url()
    );
    if config.cities.ca.is_some() {
        step += "  ca = \"directory-ca.pem\"  # a copy of the file in --directory-ca\n";
    }
    if let Some(address) = proxy_address(directory) {
        step += &format!("Also add \"{address}\" to `proxies` under [limits].\n");
    }
    step + "Its people can travel once `fdctl city level` shows level 3 or higher there."
}

fn warnings(config: &Config, directory: &DirectoryConfig) -> Vec<String> {
    let wrong = directory.wrong_files().into_iter();
    let mut all: Vec<_> =
        wrong.map(|it| format!("the directory will refuse its file: {it}")).collect();
    let centre = config.city.centre.position();
    let covers = |path: &Path| Boundary::load(path).is_ok_and(|area| area.contains(centre));
    if let Some(other) = directory.cities.iter().find(|city| covers(&city.boundary)) {
        let slug = &other.slug;
        all.push(format!("the centre lies in the area of {slug}, which gets the customers there"));
    }
    let is_open = !directory.listen.ip().is_loopback();
    if is_open && is_local(&directory.url()) {
        all.push(
            "nodes on other machines cannot reach the directory at a loopback address: set `url` \
             in its file, and the same in `cities.directories` of each node"
                .to_owned(),
        );
    }
    if is_open && config.limits.proxies.is_empty() {
        all.push(
            "nodes on other machines need the IP addresses of the directories in \
             `limits.proxies`, or all callers share one rate limit"
                .to_owned(),
        );
    }
    all
}

/// Formats a path as one word of a shell command.
fn quoted(path: &Path) -> String {
    let text = path.display().to_string();
    let is_plain = text.chars().all(|letter| letter.is_alphanumeric() || "/._-".contains(letter));
    if is_plain { text } else { format!("'{}'", text.replace('\'', "'\\''")) }
}
