//! Reads preferences from headers such as `Accept` and `Accept-Encoding`.

/// Quality value (`q`, from 0 to 1) of a name in a header such as `Accept`. It is 0 if the header
/// does not list the name. The wildcard `*` matches no name.
pub fn preference(header: Option<&str>, wanted: &str) -> f32 {
    let ranges = header.unwrap_or_default().split(',').filter_map(|range| {
        let mut parts = range.split(';').map(str::trim);
        let is_wanted = parts.next()?.eq_ignore_ascii_case(wanted);
        let quality = parts.find_map(|part| part.strip_prefix("q=")?.parse().ok());
        is_wanted.then_some(quality.unwrap_or(1.0))
    });
    ranges.fold(0.0, f32::max)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn accept_header_gives_q_value_of_exact_name_and_one_if_q_is_omitted() {
        let header = Some("text/html, Application/JSON;q=0.5;x=1, image/*;q=0, */*;q=0.1");
        for (wanted, weight) in
            [("text/html", 1.0), ("application/json", 0.5), ("image/*", 0.0), ("text/plain", 0.0)]
        {
            assert!((preference(header, wanted) - weight).abs() < f32::EPSILON, "{wanted}");
        }
        assert!(preference(None, "text/html") < f32::EPSILON);
    }
}
