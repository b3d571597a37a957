//! Languages of customers: tags of BCP 47 such as `de-AT`.

/// Whether this has the form of a language tag: a language of two or three letters, then subtags.
pub fn is_tag(text: &str) -> bool {
    let mut parts = text.split('-');
    let language = parts.next().unwrap_or_default();
    text.len() <= 35
        && (2..=3).contains(&language.len())
        && language.bytes().all(|b| b.is_ascii_alphabetic())
        && parts.all(|part| (1..=8).contains(&part.len()) && part.bytes().all(|b| b.is_ascii_alphanumeric()))
}

/// The languages of an `Accept-Language` header (RFC 9110, section 12.5.4), the preferred one first.
pub fn accepted(header: &str) -> Vec<&str> {
    let mut tags: Vec<(f32, &str)> = header
        .split(',')
        .take(20)
        .filter_map(|item| {
            let (tag, weight) = item.split_once(';').unwrap_or((item, "q=1"));
            let weight = weight.trim().strip_prefix("q=")?.trim().parse().ok()?;
            (is_tag(tag.trim()) && weight > 0.0).then_some((weight, tag.trim()))
        })
        .collect();
    // Stable: of equal weights the first stays first.
    tags.sort_by(|a, b| b.0.total_cmp(&a.0));
    tags.into_iter().map(|(_, tag)| tag).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_browser_header_names_the_languages() {
        let cases: [(&str, &[&str]); 6] = [
            ("de-DE,de;q=0.9,en;q=0.8", &["de-DE", "de", "en"]),
            ("en;q=0.5, de", &["de", "en"]),
            ("*", &[]),
            ("", &[]),
            ("de;q=0", &[]),
            ("de;q=x, <script>", &[]),
        ];
        for (header, expected) in cases {
            assert_eq!(accepted(header), expected, "{header}");
        }
        assert!(
            is_tag("zh-Hant-TW") && !is_tag("german") && !is_tag("de_DE") && !is_tag("") && !is_tag("de-")
        );
    }
}
