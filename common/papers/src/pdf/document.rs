//! A PDF file of A5 pages that share their fonts and pictures.

use pdf_writer::{Content, Filter, Finish, Name, Pdf, Rect, Ref, TextStr};

use super::fonts::{Fonts, packed, resource_name};
use super::typesetting::{Column, Style, Typesetter};
use crate::Picture;

/// In points, 1/72 inch.
pub const WIDTH: f32 = 419.53;
pub const HEIGHT: f32 = 595.28;
pub const MARGIN: f32 = 34.0;
pub const INNER: f32 = WIDTH - 2.0 * MARGIN;
pub const INK: [u8; 3] = [0x14, 0x14, 0x1c];
pub const SOFT: [u8; 3] = [0x5a, 0x5c, 0x6b];
pub const LINE: [u8; 3] = [0xc9, 0xcb, 0xd6];

pub struct Document<'a> {
    typesetter: &'a mut Typesetter,
    fonts: Fonts,
    pictures: Vec<&'a Picture>,
    finished: Vec<Content>,
    pub page: Content,
}

impl<'a> Document<'a> {
    pub fn new(typesetter: &'a mut Typesetter) -> Self {
        Self {
            typesetter,
            fonts: Fonts::default(),
            pictures: Vec::new(),
            finished: Vec::new(),
            page: Content::new(),
        }
    }

    pub fn next_page(&mut self) {
        self.finished.push(std::mem::replace(&mut self.page, Content::new()));
    }

    /// Draws text, and moves the top of the column below it.
    pub fn text(&mut self, column: &mut Column, text: &str, style: Style, colour: [u8; 3]) {
        if !text.is_empty() {
            self.colour(colour);
            column.top = self.typesetter.draw(&mut self.page, &mut self.fonts, text, style, *column);
        }
    }

    /// One line that ends at the right margin.
    pub fn text_right(&mut self, top: f32, text: &str, style: Style, colour: [u8; 3]) {
        let left = WIDTH - MARGIN - self.width(text, style);
        self.text(&mut Column { left, top, width: INNER }, text, style, colour);
    }

    pub fn width(&mut self, text: &str, style: Style) -> f32 {
        self.typesetter.width(text, style)
    }

    pub fn bar(&mut self, at: Column, height: f32, colour: [u8; 3]) {
        self.colour(colour);
        self.page.rect(at.left, at.top - height, at.width, height).fill_nonzero();
    }

    /// As wide as the column.
    pub fn picture(&mut self, at: Column, picture: &'a Picture) {
        let known = self.pictures.iter().position(|known| std::ptr::eq(*known, picture));
        let name = format!("P{}", known.unwrap_or(self.pictures.len()));
        self.pictures.extend(known.is_none().then_some(picture));
        let height = at.width * picture.height as f32 / picture.width as f32;
        self.page.save_state().transform([at.width, 0.0, 0.0, height, at.left, at.top - height]);
        self.page.x_object(Name(name.as_bytes())).restore_state();
    }

    fn colour(&mut self, colour: [u8; 3]) {
        let [red, green, blue] = colour.map(|value| f32::from(value) / 255.0);
        self.page.set_fill_rgb(red, green, blue);
    }

    pub fn finish(mut self, title: &str, author: &str, language: &str) -> anyhow::Result<Vec<u8>> {
        self.next_page();
        let (mut pdf, mut next) = (Pdf::new(), Ref::new(1));
        let (tree, mut fonts, mut pictures, mut pages) = (next.bump(), Vec::new(), Vec::new(), Vec::new());
        pdf.catalog(next.bump()).pages(tree).lang(TextStr(language));
        pdf.document_info(next.bump()).title(TextStr(title)).author(TextStr(author));
        for font in 0..self.fonts.len() {
            let references = std::array::from_fn(|_| next.bump());
            self.fonts.write(font, self.typesetter.fonts(), &mut pdf, references)?;
            fonts.push((resource_name(font), references[0]));
        }
        for (index, picture) in self.pictures.iter().enumerate() {
            pictures.push((format!("P{index}"), next));
            let mut image = pdf.image_xobject(next.bump(), &picture.jpeg);
            image.filter(Filter::DctDecode);
            image.width(picture.width.try_into()?).height(picture.height.try_into()?).bits_per_component(8);
            image.color_space().device_rgb();
        }
        for content in self.finished {
            let stream = next.bump();
            pdf.stream(stream, &packed(&content.finish())?).filter(Filter::FlateDecode);
            pages.push(next);
            let mut page = pdf.page(next.bump());
            page.parent(tree).media_box(Rect::new(0.0, 0.0, WIDTH, HEIGHT)).contents(stream);
            let mut resources = page.resources();
            resources.fonts().pairs(fonts.iter().map(|(name, id)| (Name(name.as_bytes()), *id)));
            resources.x_objects().pairs(pictures.iter().map(|(name, id)| (Name(name.as_bytes()), *id)));
            resources.finish();
        }
        pdf.pages(tree).count(pages.len().try_into()?).kids(pages);
        Ok(pdf.finish())
    }
}
