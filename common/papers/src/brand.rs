//! Who sells the ticket.

use std::sync::Arc;

use common::brand::LegalText;

use crate::{Formats, Picture};

#[derive(Clone)]
pub struct Brand {
    pub name: String,
    pub colour: [u8; 3],
    pub logo: Option<Arc<Picture>>,
    /// The URLs of the terms, the privacy notice and the imprint.
    pub legal: [Option<String>; 3],
}

impl Default for Brand {
    fn default() -> Self {
        Self { name: "Marquee".into(), colour: [0xff, 0xc4, 0x2e], logo: None, legal: Default::default() }
    }
}

impl Brand {
    /// `origin`: where the shop's pages are. Without it there are no legal links.
    pub fn of(shop: &common::brand::Brand, logo: Option<Arc<Picture>>, origin: Option<&str>) -> Self {
        let url = |text| {
            origin
                .filter(|_| shop.texts.contains(&text))
                .map(|origin| format!("{origin}{}", shop.legal_path(text)))
        };
        Self {
            name: shop.name.as_ref().map_or(Self::default().name, |name| name.replace(char::is_control, " ")),
            colour: Self::colour_of(shop.colour.as_deref()),
            logo,
            legal: [LegalText::Terms, LegalText::Privacy, LegalText::Imprint].map(url),
        }
    }

    /// The name beside the logo. A wide logo is taken to spell it.
    pub(crate) fn caption(&self) -> &str {
        if self.logo.as_ref().is_some_and(|logo| logo.width >= 2 * logo.height) { "" } else { &self.name }
    }

    /// Reads `#rrggbb`. Anything else gives the platform's colour.
    fn colour_of(text: Option<&str>) -> [u8; 3] {
        let bytes =
            |text: &str| data_encoding::HEXLOWER_PERMISSIVE.decode(text.strip_prefix('#')?.as_bytes()).ok();
        text.and_then(|text| bytes(text)?.try_into().ok()).unwrap_or(Self::default().colour)
    }

    /// Black or white, whichever has more contrast on the colour. That is at least 4.5 to 1 (WCAG 2).
    pub(crate) fn on_colour(&self) -> [u8; 3] {
        let [red, green, blue] = self.colour.map(|value| match f32::from(value) / 255.0 {
            value if value <= 0.04045 => value / 12.92,
            value => ((value + 0.055) / 1.055).powf(2.4),
        });
        if 0.2126 * red + 0.7152 * green + 0.0722 * blue > 0.179 { [0; 3] } else { [255; 3] }
    }

    /// The name and the URL of each legal text that the company has.
    pub fn links(&self, formats: Formats) -> impl Iterator<Item = (String, &str)> {
        let names = ["links.terms", "links.privacy", "links.imprint"];
        names
            .into_iter()
            .zip(&self.legal)
            .filter_map(move |(id, url)| url.as_deref().map(|url| (formats.locale.text(id), url)))
    }
}

pub(crate) fn hex([red, green, blue]: [u8; 3]) -> String {
    format!("#{red:02x}{green:02x}{blue:02x}")
}
