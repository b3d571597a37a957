//! The text of a code: 80 bits in Crockford's base 32, such as `7GQM-2XKD-9TBA-4WZE`.

use common::BookId;
use domain::gift_book::CodeDigest;

const SYMBOLS: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";
const LENGTH: usize = 16;
const MAX_INPUT_BYTES: usize = 255;

/// Implements neither `Debug` nor `Display`, so that it cannot be logged by accident.
pub struct Code([u8; LENGTH]);

impl Code {
    /// A random code whose digest is marked for this book, which takes 1,024 attempts on average. That leaves 70 bits to
    /// guess, but a search for a digest's preimage still has to hash 2^80 codes.
    pub fn generate(book: BookId) -> Self {
        loop {
            let code = Self::random();
            if code.digest(book).is_marked() {
                return code;
            }
        }
    }

    pub fn random() -> Self {
        Self(rand::random::<[u8; LENGTH]>().map(|byte| SYMBOLS[usize::from(byte) % SYMBOLS.len()]))
    }

    /// Ignores case, width and separators, and accepts the letters that look like 0 and 1.
    pub fn parse(text: &str) -> Option<Self> {
        if text.len() > MAX_INPUT_BYTES {
            return None;
        }
        let symbol = |c: char| match c.to_ascii_uppercase() {
            'O' => Some(b'0'),
            'I' | 'L' => Some(b'1'),
            c => u8::try_from(c).ok().filter(|byte| SYMBOLS.contains(byte)),
        };
        let symbols: Option<Vec<u8>> =
            common::text::fold(text).chars().filter(|c| c.is_alphanumeric()).map(symbol).collect();
        symbols?.try_into().ok().map(Self)
    }

    /// Differs between books, so that one search for a preimage cannot cover several.
    pub fn digest(&self, book: BookId) -> CodeDigest {
        CodeDigest(crate::runtime::commands::digest(&[book.0.as_bytes(), &self.0]))
    }

    pub fn reveal(&self) -> String {
        self.0.chunks(4).map(String::from_utf8_lossy).collect::<Vec<_>>().join("-")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_can_be_typed_in_several_ways() {
        let read = |text: &str| Code::parse(text).map(|code| code.reveal());
        for typed in ["01QM-2XKD-9TBA-4WZE", " oLqm 2xkd 9tba 4wze\n", "０１ＱＭ2XKD9TBA4WZE"] {
            assert_eq!(read(typed).unwrap(), "01QM-2XKD-9TBA-4WZE");
        }
        for wrong in ["", "01QM-2XKD-9TBA-4WZ", "01QM-2XKD-9TBA-4WZEE", "U1QM-2XKD-9TBA-4WZE"] {
            assert_eq!(read(wrong), None, "{wrong}");
        }
    }
}
