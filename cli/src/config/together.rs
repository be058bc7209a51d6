//! Finds mistakes between configuration files that are each valid alone.

use super::check::check_chain;
use super::vacancy::{host_of, is_local};
use cluster_config::{Config, DirectoryCity, DirectoryConfig, SharedSettings};
use std::path::{Path, PathBuf};

/// The valid ones among the checked files.
pub(super) struct ConfigSet<'a> {
    nodes: Vec<(&'a Path, Config)>,
    directories: Vec<(&'a Path, DirectoryConfig)>,
}

impl<'a> ConfigSet<'a> {
    pub(super) fn load(files: &'a [PathBuf]) -> Self {
        let files = || files.iter().map(PathBuf::as_path);
        let nodes = files().filter_map(|file| Some((file, Config::load(file).ok()?)));
        let directories = files().filter_map(|it| Some((it, DirectoryConfig::load(it).ok()?)));
        Self { nodes: nodes.collect(), directories: directories.collect() }
    }

    /// Compares the node in `file` with the directories, and with the other nodes.
    pub(super) fn problems_of(&self, file: &Path) -> Vec<String> {
        let Some(place) = self.nodes.iter().position(|(path, _)| *path == file) else {
            return Vec::new();
        };
        let (node, mut problems) = (&self.nodes[place].1, Vec::new());
        // Several directories can belong to different businesses.
        for (path, directory) in &self.directories {
            let is_listed = directory.cities.iter().any(|city| city.slug == node.city.slug);
            if is_listed || node.cities.directories.contains(&directory.url()) {
                problems.extend(against_directory(node, directory, &path.display().to_string()));
            }
        }
        let earlier = self.nodes[..place].iter();
        let mut found = earlier.map(|(path, other)| against_node(node, other, path));
        problems.extend(found.find(|found| !found.is_empty()).unwrap_or_default());
        problems.extend(self.unknown_region(node));
        problems
    }

    /// Finds a preferred region that no node is in, if the files of all members are there.
    fn unknown_region(&self, node: &Config) -> Option<String> {
        let city =
            || self.nodes.iter().map(|(_, it)| it).filter(|it| it.city.slug == node.city.slug);
        let members = &node.cluster.members;
        let is_complete = members.iter().all(|member| city().any(|it| it.node.id == member.id));
        let is_unknown =
            |region: &&String| city().all(|it| it.node.region.as_ref() != Some(*region));
        let region = node.raft.leader_regions.iter().find(is_unknown)?;
        (is_complete && !members.is_empty())
            .then(|| format!("raft.leader_regions: no node has {region} as node.region"))
    }
}

fn against_node(node: &Config, other: &Config, path: &Path) -> Vec<String> {
    let (path, directories) = (path.display(), &node.cities.directories);
    if node.city.slug != other.city.slug {
        let meet = directories.iter().any(|url| other.cities.directories.contains(url));
        let slug = &other.city.slug;
        return Vec::from_iter((meet && node.city.number == other.city.number).then(|| {
            format!(
                "city.number: {slug} in {path} has the same. Create further cities with `fdctl \
                 config init DIR --directory FILE`"
            )
        }));
    }
    let timers =
        |it: &Config| (it.raft.heartbeat_ms, it.raft.election_min_ms, it.raft.election_max_ms);
    let has_regions = node.node.region.is_some() || other.node.region.is_some();
    let shared = SharedSettings::of(node);
    let mut keys = shared.differences(&SharedSettings::of(other));
    if has_regions && timers(node) != timers(other) {
        keys.push("raft.heartbeat_ms, election_min_ms or election_max_ms");
    }
    let describe = |key| format!("{key}: differs from {path}; set the same on all nodes of a city");
    keys.into_iter().map(describe).collect()
}

fn against_directory(node: &Config, directory: &DirectoryConfig, file: &str) -> Vec<String> {
    let (slug, address) = (&node.city.slug, &node.node.http_advertise);
    let mut problems = Vec::new();
    for city in &directory.cities {
        let Some(url) = city.nodes.iter().find(|url| url.ends_with(&format!("//{address}"))) else {
            continue;
        };
        problems.extend(match city.slug == *slug {
            true => https_problem(node, city, url).map(|what| format!("{what} (see {file})")),
            false => {
                Some(format!("city.slug: {file} lists this node of {slug} under {}", city.slug))
            }
        });
    }
    match directory.cities.iter().find(|city| city.slug == *slug) {
        None => problems.push(format!("city.slug: {file} does not list {slug}")),
        Some(DirectoryCity { number, currency, time_zone, .. }) => {
            let values = [
                ("number", number.to_string(), *number == node.city.number),
                ("currency", currency.as_str().to_owned(), *currency == node.city.currency),
                ("time_zone", time_zone.clone(), *time_zone == node.city.time_zone),
            ];
            for (key, value, _) in values.into_iter().filter(|(_, _, is_equal)| !is_equal) {
                problems.push(format!("city.{key}: {file} gives {slug} {key} {value}"));
            }
        }
    }
    if directory.cities.len() > 1 && node.cities.directories.is_empty() {
        let url = directory.url();
        problems.push(format!(
            "cities.directories: {file} has several cities, and one login needs [\"{url}\"]"
        ));
    }
    if directory.cities.len() > 1 && !is_local(address) && node.limits.proxies.is_empty() {
        let what = "add the IP address of the directory, or all its callers share one rate limit";
        problems.push(format!("limits.proxies: {what}"));
    }
    problems
}

/// Checks a node as the directory will when it connects to `url`.
fn https_problem(node: &Config, city: &DirectoryCity, url: &str) -> Option<String> {
    let what = match (url.starts_with("https://"), &node.http.certificate) {
        (false, None) if node.http.acme.is_none() => return None,
        (true, None) if node.http.acme.is_some() => return None,
        (true, None) => format!("required, because the directory calls {url}"),
        (false, _) => format!("the node serves HTTPS, but the directory calls {url}"),
        (true, Some(certificate)) => {
            let (ca, key) = (city.ca.as_ref()?, node.http.key.as_ref()?);
            check_chain(ca, certificate, key, host_of(url)).err()?
        }
    };
    Some(format!("http.certificate: {what}"))
}
