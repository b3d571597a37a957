//! The server's texts: one [Fluent](https://projectfluent.org) catalogue for each language, in the folders beside `src`.
//!
//! A text's id is `message` or `message.attribute`. A text that a translation lacks appears in English; a test reports it.
//!
//! Invariant: values are inserted once and unchanged. The result is plain text, which HTML templates escape as a whole.

use std::sync::OnceLock;

use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentResource};

macro_rules! catalogue {
    ($tag:literal $(, $extra:literal)?) => {
        Catalogue {
            tag: $tag,
            source: concat!(
                include_str!(concat!("../", $tag, "/checkout.ftl")),
                include_str!(concat!("../", $tag, "/languages.ftl")),
                include_str!(concat!("../", $tag, "/mails.ftl")),
                include_str!(concat!("../", $tag, "/notices.ftl")),
                include_str!(concat!("../", $tag, "/papers.ftl")),
                $(include_str!($extra),)?
            ),
            bundle: OnceLock::new(),
        }
    };
}

/// The first is the default.
static CATALOGUES: [Catalogue; 6] = [
    catalogue!("en", "../en/pages.ftl"),
    catalogue!("de"),
    catalogue!("fr"),
    catalogue!("ja"),
    catalogue!("pl"),
    catalogue!("zh"),
];

struct Catalogue {
    tag: &'static str,
    source: &'static str,
    /// Parsed on first use.
    bundle: OnceLock<FluentBundle<FluentResource>>,
}

impl Catalogue {
    fn parse(&self) -> FluentBundle<FluentResource> {
        const TESTED: &str = "a test parses every catalogue";
        let mut bundle = FluentBundle::new_concurrent(vec![self.tag.parse().expect(TESTED)]);
        // Isolation marks around values would break links and codes, and are not in the alphabet of text messages.
        bundle.set_use_isolating(false);
        let resource = FluentResource::try_new(self.source.into()).map_err(|(_, errors)| errors);
        bundle.add_resource(resource.expect(TESTED)).expect(TESTED);
        bundle
    }

    fn render(&self, id: &str, args: &FluentArgs<'_>) -> Option<String> {
        let bundle = self.bundle.get_or_init(|| self.parse());
        let pattern = match id.split_once('.') {
            Some((message, attribute)) => bundle.get_message(message)?.get_attribute(attribute)?.value(),
            None => bundle.get_message(id)?.value()?,
        };
        let mut errors = Vec::new();
        let text = bundle.format_pattern(pattern, Some(args), &mut errors);
        debug_assert!(errors.is_empty(), "`{id}` in `{}`: {errors:?}", self.tag);
        Some(text.into_owned())
    }
}

/// A language that has a catalogue. The default is English.
#[derive(Clone, Copy, Debug, Default)]
pub struct Locale(usize);

impl Locale {
    pub fn all() -> impl Iterator<Item = Self> {
        (0..CATALOGUES.len()).map(Self)
    }

    /// The language of this tag: `de` for `de-AT`.
    pub fn find(tag: &str) -> Option<Self> {
        let language = tag.split('-').next()?;
        Self::all().find(|locale| locale.tag().eq_ignore_ascii_case(language))
    }

    /// The first of these languages that has a catalogue, or else English.
    pub fn negotiate<'a>(tags: impl IntoIterator<Item = &'a str>) -> Self {
        tags.into_iter().find_map(Self::find).unwrap_or_default()
    }

    pub fn tag(self) -> &'static str {
        CATALOGUES[self.0].tag
    }

    pub fn text(self, id: &str) -> String {
        self.format(id, &[])
    }

    /// `values`: the names and values of variables. The text need not use all of them.
    pub fn format(self, id: &str, values: &[(&str, &str)]) -> String {
        self.require(id, &values.iter().copied().collect())
    }

    /// Also sets `$count`, by which the text can select one of its language's plural forms.
    pub fn plural(self, id: &str, count: usize, values: &[(&str, &str)]) -> String {
        let mut args: FluentArgs<'_> = values.iter().copied().collect();
        args.set("count", count);
        self.require(id, &args)
    }

    /// The name of a code in an open set, such as `category-student`. `None` for a code that the catalogue does not know.
    pub fn name(self, set: &str, code: &str) -> Option<String> {
        CATALOGUES[self.0].render(&format!("{set}-{code}"), &FluentArgs::new())
    }

    fn require(self, id: &str, args: &FluentArgs<'_>) -> String {
        let text = CATALOGUES[self.0].render(id, args).or_else(|| CATALOGUES[0].render(id, args));
        debug_assert!(text.is_some(), "there is no text `{id}`");
        text.unwrap_or_else(|| id.to_owned())
    }
}

#[cfg(test)]
mod tests;
