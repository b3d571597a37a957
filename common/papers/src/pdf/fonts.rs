//! The fonts of a PDF file: each is reduced to the glyphs that the file shows.

use std::collections::BTreeMap;
use std::io::Write;

use cosmic_text::fontdb::{Database, ID};
use flate2::Compression;
use flate2::write::ZlibEncoder;
use pdf_writer::types::{CidFontType, FontFlags, SystemInfo, UnicodeCmap};
use pdf_writer::{Filter, Finish, Name, Pdf, Rect, Ref, Str};
use subsetter::GlyphRemapper;
use ttf_parser::{Face, GlyphId, RawFace, Tag};

/// Glyphs are addressed by their ids in the reduced font.
const IDENTITY: SystemInfo<'_> =
    SystemInfo { registry: Str(b"Adobe"), ordering: Str(b"Identity"), supplement: 0 };
/// PDF measures glyphs in thousandths of the font's size.
const UNITS_PER_EM: f32 = 1000.0;

/// The fonts that a file uses, in the order of their first use.
#[derive(Default)]
pub struct Fonts(Vec<UsedFont>);

struct UsedFont {
    id: ID,
    glyphs: GlyphRemapper,
    /// The text of each glyph by its id in the reduced font, for searching and copying.
    texts: BTreeMap<u16, String>,
}

/// The name of a font in the page's resources.
pub fn resource_name(index: usize) -> String {
    format!("F{index}")
}

impl Fonts {
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// The index of a font, which is added if it is new.
    pub fn index(&mut self, id: ID) -> usize {
        self.0.iter().position(|font| font.id == id).unwrap_or_else(|| {
            self.0.push(UsedFont { id, glyphs: GlyphRemapper::new(), texts: BTreeMap::new() });
            self.0.len() - 1
        })
    }

    /// Adds a glyph to a font. Returns its id in the reduced font.
    pub fn add(&mut self, font: usize, glyph: u16, text: &str) -> u16 {
        let font = &mut self.0[font];
        let id = font.glyphs.remap(glyph);
        font.texts.entry(id).or_insert_with(|| text.to_owned());
        id
    }

    /// Writes a font under `font` and four more references.
    ///
    /// # Errors
    /// If the font's file is damaged or has another format than TrueType or CFF.
    pub fn write(
        &self,
        index: usize,
        database: &Database,
        pdf: &mut Pdf,
        references: [Ref; 5],
    ) -> anyhow::Result<()> {
        let used = &self.0[index];
        let face = database.face(used.id).map(|face| face.post_script_name.as_str());
        // Six letters and a plus mark a reduced font.
        let name = format!("TICKET+{}", face.unwrap_or_default());
        let written = database.with_face_data(used.id, |data, index| {
            let face = Face::parse(data, index)?;
            let reduced = subsetter::subset(data, index, &used.glyphs)?;
            used.write(&face, &reduced, &name, pdf, references)
        });
        written.unwrap_or_else(|| Err(anyhow::anyhow!("the font file cannot be read")))
    }
}

impl UsedFont {
    fn write(
        &self,
        face: &Face<'_>,
        reduced: &[u8],
        name: &str,
        pdf: &mut Pdf,
        [font, cid_font, descriptor, to_unicode, file]: [Ref; 5],
    ) -> anyhow::Result<()> {
        let name = Name(name.as_bytes());
        let units = |value: f32| value * UNITS_PER_EM / f32::from(face.units_per_em());
        // The outlines are in this table or, in TrueType fonts, in several.
        let outlines = RawFace::parse(reduced, 0)?.table(Tag::from_bytes(b"CFF "));

        pdf.type0_font(font)
            .base_font(name)
            .encoding_predefined(Name(b"Identity-H"))
            .descendant_font(cid_font)
            .to_unicode(to_unicode);

        let mut cid = pdf.cid_font(cid_font);
        cid.base_font(name).system_info(IDENTITY).font_descriptor(descriptor).default_width(0.0);
        if outlines.is_some() {
            cid.subtype(CidFontType::Type0);
        } else {
            cid.subtype(CidFontType::Type2).cid_to_gid_map_predefined(Name(b"Identity"));
        }
        let width = |glyph| face.glyph_hor_advance(GlyphId(glyph)).unwrap_or_default();
        cid.widths().consecutive(0, self.glyphs.remapped_gids().map(|glyph| units(width(glyph).into())));
        cid.finish();

        let bounds = face.global_bounding_box();
        let mut description = pdf.font_descriptor(descriptor);
        description
            .name(name)
            .flags(FontFlags::SYMBOLIC)
            .bbox(Rect::new(
                units(bounds.x_min.into()),
                units(bounds.y_min.into()),
                units(bounds.x_max.into()),
                units(bounds.y_max.into()),
            ))
            .italic_angle(0.0)
            .ascent(units(face.ascender().into()))
            .descent(units(face.descender().into()))
            .cap_height(units(face.capital_height().unwrap_or(face.ascender()).into()))
            .stem_v(80.0);
        if outlines.is_some() {
            description.font_file3(file);
        } else {
            description.font_file2(file);
        }
        description.finish();

        let packed = packed(outlines.unwrap_or(reduced))?;
        let mut stream = pdf.stream(file, &packed);
        stream.filter(Filter::FlateDecode);
        if outlines.is_some() {
            stream.pair(Name(b"Subtype"), Name(b"CIDFontType0C"));
        }
        stream.finish();

        let mut texts = UnicodeCmap::new(Name(b"Custom"), IDENTITY);
        for (glyph, text) in self.texts.iter().filter(|(_, text)| !text.is_empty()) {
            texts.pair_with_multiple(*glyph, text.chars());
        }
        pdf.cmap(to_unicode, &texts.finish());
        Ok(())
    }
}

pub fn packed(data: &[u8]) -> std::io::Result<Vec<u8>> {
    let mut encoder = ZlibEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(data)?;
    encoder.finish()
}
