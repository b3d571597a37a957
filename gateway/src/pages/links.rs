//! Readable addresses, such as `/films/the-wizard-of-oz-mov_1`. Only the id selects a page, so a link outlives a change of
//! the name. `web/src/ui/readable.ts` writes the same addresses.

const MAX_NAME_CHARS: usize = 50;

/// The result needs no escaping in HTML or XML.
pub fn readable(folder: &str, id: &str, name: &str) -> String {
    let start: String = name.to_lowercase().chars().take(MAX_NAME_CHARS).collect();
    let words = start.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    format!("/{folder}/{}", encoded(&words.chain([id]).collect::<Vec<_>>().join("-")))
}

/// The id at the end of a path.
pub fn id_in(path: &str) -> &str {
    path.rsplit(['/', '-']).next().unwrap_or_default()
}

pub fn encoded(text: &str) -> String {
    form_urlencoded::byte_serialize(text.as_bytes()).collect()
}

/// The first parameter of the query that has one of these names.
pub fn parameter(uri: &http::Uri, names: &[&str]) -> Option<String> {
    let mut pairs = form_urlencoded::parse(uri.query()?.as_bytes());
    pairs.find(|(name, _)| names.contains(&name.as_ref())).map(|(_, value)| value.into_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_has_the_words_of_the_name_and_ends_with_the_id() {
        for (name, expected) in [
            ("Oz: \"Part\" 2/<3>", "/films/oz-part-2-3-mov_1"),
            ("Amélie", "/films/am%C3%A9lie-mov_1"),
            ("?", "/films/mov_1"),
        ] {
            assert_eq!(readable("films", "mov_1", name), expected);
            assert_eq!(id_in(expected), "mov_1");
        }
    }
}
