//! Sets text of any language on a page: chooses fonts, joins letters, orders right-to-left text and breaks lines.
//!
//! DejaVu Sans is part of the program. It has the letters of Latin, Greek, Cyrillic, Hebrew and Arabic. All other scripts
//! need a font that is installed on the machine. Characters without a font are printed as boxes.

use std::collections::HashMap;
use std::sync::{Arc, LazyLock, Mutex, MutexGuard, PoisonError};

use cosmic_text::fontdb::{Database, ID, Source};
use cosmic_text::{
    Align, Attrs, AttrsList, BufferLine, Ellipsize, EllipsizeHeightLimit, Family, FontSystem, Hinting,
    LayoutLine, LineEnding, Shaping, Weight, Wrap,
};
use pdf_writer::{Content, Name, Str};

use super::fonts::{Fonts, resource_name};

const FAMILY: &str = "DejaVu Sans";
/// The distance between two lines, as a multiple of the font's size.
const LINE_HEIGHT: f32 = 1.35;
const TAB_WIDTH: u16 = 8;
const MAX_REMEMBERED: usize = 512;

/// Shared by all tickets, because finding the installed fonts takes time.
static TYPESETTER: LazyLock<Mutex<Typesetter>> =
    LazyLock::new(|| Mutex::new(Typesetter::with_installed_fonts()));

#[derive(Clone, Copy, Debug)]
pub struct Style {
    /// In points.
    pub size: f32,
    pub bold: bool,
    /// Longer text is cut, and ends with an ellipsis.
    pub max_lines: usize,
}

/// A place for text, with the y axis upwards as in PDF.
#[derive(Clone, Copy, Debug)]
pub struct Column {
    pub left: f32,
    pub top: f32,
    pub width: f32,
}

pub struct Typesetter {
    system: FontSystem,
    uses_installed_fonts: bool,
    /// By text, size, weight, lines and width. The tickets of one show share nearly all their texts.
    remembered: HashMap<(String, u32, bool, usize, u32), Vec<LayoutLine>>,
}

/// The typesetter, for one ticket at a time.
pub fn typesetter() -> MutexGuard<'static, Typesetter> {
    // It contains only fonts and caches, so a panic while it was locked does no harm.
    TYPESETTER.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Typesetter {
    fn with_installed_fonts() -> Self {
        let mut database = Database::new();
        database.load_system_fonts();
        // These contain coloured pictures instead of outlines.
        let emoji = database.faces().filter(|face| face.post_script_name.contains("Emoji"));
        let emoji: Vec<ID> = emoji.map(|face| face.id).collect();
        emoji.into_iter().for_each(|font| database.remove_face(font));
        let mut typesetter = Self { uses_installed_fonts: true, ..Self::new(database) };
        if !typesetter.can_print("映画 영화") {
            let message =
                "no font for Chinese, Japanese and Korean is installed; printed tickets show boxes instead";
            tracing::warn!("{message}");
        }
        typesetter
    }

    /// Uses these fonts and the program's own.
    pub fn new(mut database: Database) -> Self {
        for font in [dejavu::sans::regular(), dejavu::sans::bold()] {
            database.load_font_source(Source::Binary(Arc::new(font)));
        }
        // The locale selects between the Chinese and Japanese forms of characters where a font has both.
        let system = FontSystem::new_with_locale_and_db("en".into(), database);
        Self { system, uses_installed_fonts: false, remembered: HashMap::new() }
    }

    /// Uses only the program's own fonts from now on. Returns false if it did so before.
    pub fn forget_installed_fonts(&mut self) -> bool {
        let had = self.uses_installed_fonts;
        *self = Self::new(Database::new());
        had
    }

    pub fn fonts(&self) -> &Database {
        self.system.db()
    }

    /// Whether there is a font for every character.
    pub fn can_print(&mut self, text: &str) -> bool {
        let style = Style { size: 10.0, bold: false, max_lines: 1 };
        self.lines(text, style, 1e6).iter().flat_map(|line| &line.glyphs).all(|glyph| glyph.glyph_id != 0)
    }

    /// Draws text from the top of the column. Returns the y coordinate of its lower end.
    pub fn draw(
        &mut self,
        content: &mut Content,
        fonts: &mut Fonts,
        text: &str,
        style: Style,
        column: Column,
    ) -> f32 {
        let text = printable(text);
        let (mut baseline, mut selected) = (column.top, None);
        content.begin_text();
        for line in self.lines(&text, style, column.width) {
            baseline -= style.size * LINE_HEIGHT;
            let mut cluster = usize::MAX;
            for glyph in &line.glyphs {
                let font = fonts.index(glyph.font_id);
                // The first of several glyphs for the same letters stands for all of them.
                let letters =
                    if glyph.start == cluster { "" } else { text.get(glyph.start..glyph.end).unwrap_or("") };
                cluster = glyph.start;
                let id = fonts.add(font, glyph.glyph_id, letters);
                let x = column.left + glyph.x + glyph.x_offset * style.size;
                let y = baseline + glyph.y_offset * style.size;
                if selected.replace(font) != Some(font) {
                    content.set_font(Name(resource_name(font).as_bytes()), style.size);
                }
                content.set_text_matrix([1.0, 0.0, 0.0, 1.0, x, y]).show(Str(&id.to_be_bytes()));
            }
        }
        content.end_text();
        baseline
    }

    /// The width of the text in one line.
    pub fn width(&mut self, text: &str, style: Style) -> f32 {
        self.lines(&printable(text), style, 1e6).first().map_or(0.0, |line| line.w)
    }

    fn lines(&mut self, text: &str, style: Style, width: f32) -> Vec<LayoutLine> {
        let key = (text.to_owned(), style.size.to_bits(), style.bold, style.max_lines, width.to_bits());
        if let Some(lines) = self.remembered.get(&key) {
            return lines.clone();
        }
        if self.remembered.len() >= MAX_REMEMBERED {
            self.remembered.clear();
        }
        let lines = self.shape(text, style, width);
        self.remembered.insert(key, lines.clone());
        lines
    }

    fn shape(&mut self, text: &str, style: Style, width: f32) -> Vec<LayoutLine> {
        let weight = if style.bold { Weight::BOLD } else { Weight::NORMAL };
        let attributes = AttrsList::new(&Attrs::new().family(Family::Name(FAMILY)).weight(weight));
        let mut line = BufferLine::new(text, LineEnding::None, attributes, Shaping::Advanced);
        line.set_align(Some(Align::Left));
        let ellipsis = Ellipsize::End(EllipsizeHeightLimit::Lines(style.max_lines));
        let (wrap, hinting) = (Wrap::WordOrGlyph, Hinting::Disabled);
        let system = &mut self.system;
        line.layout(system, style.size, Some(width), wrap, ellipsis, None, TAB_WIDTH, hinting).to_vec()
    }
}

/// The text in one paragraph, without emoji: fonts for text have few of them, and a title is complete without.
fn printable(text: &str) -> String {
    let mut after_emoji = false;
    let is_kept = |c: &char| {
        let is_emoji =
            matches!(c, '\u{1f000}'..='\u{1faff}' | '\u{e0000}'..='\u{e007f}' | '\u{fe0f}' | '\u{20e3}');
        // Joins several emoji into one picture.
        after_emoji = is_emoji || (after_emoji && *c == '\u{200d}');
        // Names that are stored may have overrides, which would reverse the seat's number.
        !after_emoji && (c.is_whitespace() || !common::text::is_disruptive(*c))
    };
    let kept: String = text.chars().filter(is_kept).collect();
    let is_space = |c: char| c.is_whitespace() || c.is_control();
    let words: Vec<&str> = kept.split(is_space).filter(|word| !word.is_empty()).collect();
    words.join(" ")
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn a_stored_name_cannot_reverse_what_follows_it() {
        assert_eq!(printable("A\u{202e}-12\u{2028}\u{2067}b"), "A-12 b");
    }

    fn without_installed_fonts() -> Typesetter {
        Typesetter::new(Database::new())
    }

    /// The characters of each line, in the order in which they are printed from left to right.
    fn set(text: &str, max_lines: usize, width: f32) -> Vec<String> {
        let style = Style { size: 10.0, bold: true, max_lines };
        let mut lines = without_installed_fonts().lines(text, style, width);
        let printed = |line: &mut LayoutLine| {
            line.glyphs.sort_by(|one, other| one.x.total_cmp(&other.x));
            line.glyphs.iter().map(|glyph| &text[glyph.start..glyph.end]).collect()
        };
        lines.iter_mut().map(printed).collect()
    }

    #[test]
    fn the_program_has_the_fonts_of_most_alphabets() {
        let mut typesetter = without_installed_fonts();
        for text in [
            "Zażółć gęślą jaźń, Ďábel, Þór, İstanbul, Tiếng Việt",
            "Οδύσσεια, Αθήνα",
            "Ёлки, Їжак, Ґанок, Љубав",
            "مدرسة المشاغبين",
            "בית לחם",
            "„Das Boot“ – l’été… №5 €",
        ] {
            assert!(typesetter.can_print(text), "{text}");
        }
        assert!(!typesetter.can_print("映画"), "this needs an installed font");
        let demo = concat!(
            include_str!("../../../../data/cinemas.json"),
            include_str!("../../../../data/movies.csv")
        );
        let letters: BTreeSet<char> = demo.chars().filter(|c| !c.is_control()).collect();
        assert!(typesetter.can_print(&letters.into_iter().collect::<String>()));
    }

    #[test]
    fn right_to_left_text_is_ordered_and_joined() {
        assert_eq!(set("אבג", 1, 400.0), ["גבא"]);
        assert_eq!(set("אב 12 c", 1, 400.0), ["c 12 בא"]);
        // The same letter has another form at the start, in the middle and at the end of a word.
        let style = Style { size: 10.0, bold: false, max_lines: 1 };
        let line = without_installed_fonts().lines("ععع ع", style, 400.0).remove(0);
        let forms: BTreeSet<u16> = line.glyphs.iter().map(|glyph| glyph.glyph_id).collect();
        assert_eq!(forms.len(), 5, "four forms and a space");
    }

    #[test]
    fn long_text_is_broken_and_cut() {
        assert_eq!(set("one two", 3, 400.0), ["one two"]);
        let lines = set("The Assassination of Jesse James by the Coward Robert Ford", 3, 100.0);
        assert_eq!(lines.len(), 3, "{lines:?}");
        assert_eq!(set(&"x".repeat(999), 3, 100.0).len(), 3);
    }

    #[test]
    fn emoji_are_left_out() {
        assert_eq!(printable("WALL·E 🤖"), "WALL·E");
        assert_eq!(printable("A 👨‍👩‍👧 family ❤️ 🇫🇷 \u{85} film"), "A family ❤ film");
        assert_eq!(printable("نمی‌خواهم"), "نمی‌خواهم", "this joiner belongs to the word");
    }

    /// Titles come from users.
    #[test]
    fn any_text_can_be_set() {
        let alphabet = [
            'a', ' ', 'א', 'ع', '1', '映', '\u{202e}', '\u{200d}', '\u{301}', '\u{fe0f}', '☎', '(', 'ก', 'ि',
        ];
        let mut typesetter = without_installed_fonts();
        for seed in 0..3_000_usize {
            let letter = |at: usize| alphabet[(seed * (at + 7) + seed / (at + 1)) % alphabet.len()];
            let text = printable(&(0..seed % 23).map(letter).collect::<String>());
            let style = Style { size: 22.0, bold: seed % 2 == 0, max_lines: 1 + seed % 3 };
            for line in typesetter.lines(&text, style, 60.0) {
                assert!(
                    line.glyphs.iter().all(|glyph| text.get(glyph.start..glyph.end).is_some()),
                    "{text:?}"
                );
            }
        }
    }
}
