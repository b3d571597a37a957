//! Derives the accent colours from a shop's one colour. The back office's preview repeats this in `staff/shop/colours.ts`,
//! and a browser test compares the two.
//!
//! Invariant: whatever the colour, the accent has a contrast of 3:1 with the page, and text on it 4.5:1 (WCAG 2.2).

type Rgb = [u8; 3];

const BLACK: Rgb = [0; 3];
const WHITE: Rgb = [255; 3];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scheme {
    Light,
    Dark,
}

/// Colours as `#rrggbb`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Accent {
    pub accent: String,
    /// Text on the accent.
    pub on: String,
    pub hover: String,
}

impl Scheme {
    /// Of the page's and the panels' backgrounds, the one that is nearer to grey.
    fn background(self) -> Rgb {
        match self {
            Self::Light => [0xf4, 0xf5, 0xf8],
            Self::Dark => [0x17, 0x17, 0x1f],
        }
    }
}

impl Accent {
    /// The colour, made darker or lighter only as far as the scheme needs. `None` for a text that is no colour.
    pub fn of(colour: &str, scheme: Scheme) -> Option<Self> {
        let (colour, away) = (parse(colour)?, if scheme == Scheme::Light { BLACK } else { WHITE });
        let mut candidates = (0..=100).step_by(2).map(|percent| mix(colour, away, percent));
        let accent = candidates.find(|candidate| contrast(*candidate, scheme.background()) >= 3.0)?;
        // One of the two always has at least 4.58:1.
        let (on, opposite) = if contrast(accent, WHITE) >= 4.5 { (WHITE, BLACK) } else { (BLACK, WHITE) };
        Some(Self { accent: hex(accent), on: hex(on), hover: hex(mix(accent, opposite, 15)) })
    }
}

pub fn is_colour(text: &str) -> bool {
    parse(text).is_some()
}

fn parse(text: &str) -> Option<Rgb> {
    data_encoding::HEXLOWER_PERMISSIVE.decode(text.strip_prefix('#')?.as_bytes()).ok()?.try_into().ok()
}

fn hex([red, green, blue]: Rgb) -> String {
    format!("#{red:02x}{green:02x}{blue:02x}")
}

fn mix(colour: Rgb, other: Rgb, percent: u16) -> Rgb {
    std::array::from_fn(|i| {
        ((u16::from(colour[i]) * (100 - percent) + u16::from(other[i]) * percent + 50) / 100) as u8
    })
}

fn luminance(colour: Rgb) -> f64 {
    let [red, green, blue] = colour.map(|channel| {
        let value = f64::from(channel) / 255.0;
        if value <= 0.04045 { value / 12.92 } else { ((value + 0.055) / 1.055).powf(2.4) }
    });
    0.2126 * red + 0.7152 * green + 0.0722 * blue
}

fn contrast(a: Rgb, b: Rgb) -> f64 {
    let ratio = (luminance(a) + 0.05) / (luminance(b) + 0.05);
    ratio.max(1.0 / ratio)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_colour_gets_a_readable_contrast() {
        assert!((contrast(BLACK, WHITE) - 21.0).abs() < 1e-9);
        for number in 0..4096_u16 {
            let colour = hex([8, 4, 0].map(|shift| ((number >> shift) & 15) as u8 * 17));
            for scheme in [Scheme::Light, Scheme::Dark] {
                let Accent { accent, on, hover } = Accent::of(&colour, scheme).unwrap();
                let [accent, on, hover] = [accent, on, hover].map(|text| parse(&text).unwrap());
                assert!(contrast(accent, scheme.background()) >= 3.0, "{colour}");
                assert!(contrast(accent, on).min(contrast(hover, on)) >= 4.5, "{colour}");
            }
        }
        assert_eq!(Accent::of("#0b6e4f", Scheme::Light).unwrap().accent, "#0b6e4f");
        assert_eq!(Accent::of("#12345;", Scheme::Light), None);
    }
}
