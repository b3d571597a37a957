//! The PDF of an order: the ticket, and then each receipt. The same order always gives the same bytes.

mod document;
mod fonts;
mod receipt;
#[cfg(test)]
mod tests;
mod ticket;
mod typesetting;

use common::language::accepted;
use locales::Locale;

use self::document::{Document, HEIGHT, INK, INNER, MARGIN, SOFT};
use self::typesetting::{Column, Style, Typesetter, typesetter};
use crate::{Brand, Formats, Order, Picture};

pub struct Sheet<'a> {
    order: &'a Order,
    brand: &'a Brand,
    poster: Option<&'a Picture>,
    /// Of the order's QR code; none if the ticket is void.
    pub modules: Vec<Vec<bool>>,
}

impl<'a> Sheet<'a> {
    pub fn new(order: &'a Order, brand: &'a Brand, poster: Option<&'a Picture>) -> anyhow::Result<Self> {
        let modules = if order.code.is_empty() { Vec::new() } else { common::qr::modules(&order.code)? };
        Ok(Self { order, brand, poster, modules })
    }

    /// `languages`: the value of an `Accept-Language` header. The first one counts that has words and a font.
    pub fn pdf(&self, languages: &str) -> anyhow::Result<Vec<u8>> {
        let mut typesetter = typesetter();
        match self.set(&mut typesetter, languages) {
            Err(error) if typesetter.forget_installed_fonts() => {
                tracing::warn!(%error, "an installed font cannot be embedded; printing tickets without installed fonts");
                self.set(&mut typesetter, languages)
            }
            pdf => pdf,
        }
    }

    fn set(&self, typesetter: &mut Typesetter, languages: &str) -> anyhow::Result<Vec<u8>> {
        let can_print = |locale: &Locale| typesetter.can_print(&locale.plural("ticket.seats", 1, &[]));
        let locale = accepted(languages).into_iter().filter_map(Locale::find).find(can_print);
        let formats = Formats::of(locale.unwrap_or_default(), &self.order.country);
        let mut document = Document::new(typesetter);
        ticket::draw(&mut document, self, formats);
        for receipt in &self.order.receipts {
            receipt::draw(&mut document, self, receipt, formats);
        }
        document.finish(
            &format!("{}, {}", self.order.title, self.order.reference),
            &self.brand.name,
            formats.locale.tag(),
        )
    }

    /// Draws the brand at the top of a page and its legal links at the bottom. Returns the space between them.
    fn frame(&self, document: &mut Document<'a>, formats: Formats) -> Column {
        let at = |top| Column { left: MARGIN, top, width: INNER };
        let mut name = at(HEIGHT - 24.0);
        if let Some(logo) = &self.brand.logo {
            let width = logo.width as f32 * 0.28;
            document.picture(Column { width, ..name }, logo);
            (name.left, name.width) = (MARGIN + width + 8.0, INNER - width - 8.0);
        }
        document.text(&mut name, self.brand.caption(), bold(14.0, 1), INK);
        document.bar(at(HEIGHT - 60.0), 7.0, self.brand.colour);
        let mut foot = at(44.0);
        for (name, url) in self.brand.links(formats) {
            document.text(&mut foot, &format!("{name}: {url}"), plain(6.0, 1), SOFT);
        }
        at(HEIGHT - 75.0)
    }
}

fn plain(size: f32, max_lines: usize) -> Style {
    Style { size, bold: false, max_lines }
}

fn bold(size: f32, max_lines: usize) -> Style {
    Style { size, bold: true, max_lines }
}
