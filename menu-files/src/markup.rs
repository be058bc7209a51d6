//! Converts the HTML in exports of shops to plain text. An HTML parser would also swallow an
//! owner's `<very hot>`, so only known tags are removed.

/// Tags that begin or end a line.
const BLOCKS: &str = "p br div li ul ol dl dt dd h1 h2 h3 h4 h5 h6 hr table tr blockquote pre \
    section article header footer figure figcaption";
/// Tags within a line.
const INLINE: &str = "a b i u s em strong span font small big sub sup mark del ins strike code \
    abbr center label img meta link html head body tbody thead tfoot col colgroup td th wbr o:p \
    iframe script style";

/// Removes tags, comments, scripts and styles. A text without tags is returned as it is.
pub(crate) fn without_tags(text: String) -> String {
    if !text.contains('<') {
        return text;
    }
    let lower = text.to_ascii_lowercase();
    let (mut plain, mut at) = (String::with_capacity(text.len()), 0);
    while let Some(distance) = text[at..].find('<') {
        plain.push_str(&text[at..at + distance]);
        let (length, replacement) = tag(&lower[at + distance..]).unwrap_or((1, "<"));
        plain.push_str(replacement);
        at += distance + length;
    }
    plain.push_str(&text[at..]);
    if plain == text {
        return text;
    }
    // WooCommerce writes a line break as a backslash and an n.
    let plain = plain.replace("\\n", "\n");
    let lines = plain.lines().map(|line| line.split_whitespace().collect::<Vec<_>>().join(" "));
    lines.filter(|line| !line.is_empty()).collect::<Vec<_>>().join("\n")
}

/// Reads the tag at the start of a text in lower case. Returns its length and its replacement.
fn tag(text: &str) -> Option<(usize, &'static str)> {
    let until = |end: &str| text.find(end).map_or(text.len(), |at| at + end.len());
    if text.starts_with("<!--") {
        return Some((until("-->"), ""));
    }
    let end = 1 + text[1..].find(['<', '>'])?;
    let inside = text[1..end].trim_matches('/');
    let (name, attributes) = inside.split_once(char::is_whitespace).unwrap_or((inside, ""));
    let is_in = |names: &str| names.split(' ').any(|known| known == name);
    let is_closing = text.starts_with("</");
    let is_known = (is_in(BLOCKS) || is_in(INLINE))
        && (attributes.trim().is_empty() || attributes.contains('='));
    let is_markup = name.starts_with(|c: char| c.is_ascii_lowercase())
        && (is_closing || attributes.contains("=\""));
    if !text[end..].starts_with('>') || !(is_known || is_markup) {
        return None;
    }
    Some(match name {
        "script" | "style" if !is_closing => (until(&format!("</{name}>")), ""),
        "td" | "th" => (end + 1, " "),
        _ => (end + 1, if is_in(BLOCKS) { "\n" } else { "" }),
    })
}
