//! Reads the settings of a bucket from a file like `~/.aws/credentials`.

use object_store::aws::AmazonS3ConfigKey;
use std::collections::BTreeMap;

const DEFAULT: &str = "default";

/// Returns the settings of the profile `default`, or of the only profile. Lines before the first
/// profile always count. An error never contains a line, which may be a secret.
pub(crate) fn settings(text: &str) -> Result<Vec<(AmazonS3ConfigKey, &str)>, &'static str> {
    let mut profiles: BTreeMap<Option<&str>, Vec<&str>> = BTreeMap::new();
    let mut profile = None;
    for line in text.trim_start_matches('\u{feff}').lines().map(str::trim) {
        if let Some((name, _)) = line.strip_prefix('[').and_then(|rest| rest.split_once(']')) {
            profile = Some(name.trim().trim_start_matches("profile ").trim());
        } else if !line.is_empty() && !line.starts_with(['#', ';']) {
            profiles.entry(profile).or_default().push(line);
        }
    }
    let mut found = parse(profiles.remove(&None))?;
    let only = profiles.keys().next().filter(|_| profiles.len() == 1 && !has_key(&found));
    let chosen = only.copied().unwrap_or(Some(DEFAULT));
    found.extend(parse(profiles.remove(&chosen))?);
    if !profiles.is_empty() && !has_key(&found) {
        return Err("its credentials have several profiles, but no key under [default]: give the \
             right profile that name, or delete the others");
    }
    Ok(found)
}

fn has_key(settings: &[(AmazonS3ConfigKey, &str)]) -> bool {
    settings.iter().any(|(name, _)| *name == AmazonS3ConfigKey::AccessKeyId)
}

fn parse(lines: Option<Vec<&str>>) -> Result<Vec<(AmazonS3ConfigKey, &str)>, &'static str> {
    let settings = lines.into_iter().flatten().map(|line| {
        let (name, value) = line.split_once('=')?;
        Some((name.trim().to_ascii_lowercase().parse().ok()?, value.trim()))
    });
    let wrong = "its credentials have a line that is not `name = value` with a setting of S3";
    settings.collect::<Option<_>>().ok_or(wrong)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn default_or_only_profile_is_used_and_a_choice_among_others_is_refused() {
        for (text, expected) in [
            ("KEY = a", Some("a")),
            ("[default]\nKEY = a\n[other]\nKEY = b", Some("a")),
            ("[other]\nKEY = b\naws_session_token = t\n[default]\nKEY = a", Some("a")),
            ("\u{feff}[ default ] # ours\r\n; old\r\nKEY=a\r\n[sso]\r\noutput = json", Some("a")),
            ("[profile default]\nAWS_ACCESS_KEY_ID = a\n[profile b]\nKEY = b", Some("a")),
            ("region = r\n[backup]\nKEY = a", Some("r a")),
            ("KEY = a\n[other]\nKEY = b", Some("a")),
            ("[one]\nKEY = a\n[two]\nKEY = b", None),
            ("[default]\nregion = r\n[two]\nKEY = b", None),
            ("[default]\nsecret", None),
        ] {
            let text = text.replace("KEY =", "KEY=").replace("KEY=", "aws_access_key_id = ");
            let found = settings(&text).ok();
            let values = found.map(|all| Vec::from_iter(all.iter().map(|it| it.1)).join(" "));
            assert_eq!(values.as_deref(), expected, "{text}");
        }
    }
}
