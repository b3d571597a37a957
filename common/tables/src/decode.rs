//! Decodes an uploaded file to UTF-8. Pure. The encoding belongs to the whole file: what the file or the request
//! declares counts, then what its bytes allow, and single letters are never corrected.

use std::borrow::Cow;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};
use types::Problem;

/// A file in UTF-8. If it was sent in UTF-8, single lines may still be malformed.
pub struct Decoded<'a> {
    pub text: Cow<'a, [u8]>,
    /// The name of the encoding in which the file was sent, such as `windows-1252`.
    pub encoding: &'static str,
}

/// # Errors
/// 422 for an unknown `charset`, and for a file whose encoding cannot be determined.
pub fn decode<'a>(body: &'a [u8], charset: Option<&str>) -> Result<Decoded<'a>, Problem> {
    if let Some((encoding, mark)) = Encoding::for_bom(body) {
        return convert(&body[mark..], encoding);
    }
    if let Some(label) = charset {
        let encoding = Encoding::for_label(label.trim_matches([' ', '"']).as_bytes()).ok_or_else(|| {
            Problem::invalid("charset", "is not a known encoding; use one such as `utf-8` or `windows-1252`")
        })?;
        return convert(body, encoding);
    }
    convert(body, detect(body)?)
}

fn convert<'a>(body: &'a [u8], encoding: &'static Encoding) -> Result<Decoded<'a>, Problem> {
    if encoding == UTF_8 {
        return Ok(Decoded { text: Cow::Borrowed(body), encoding: encoding.name() });
    }
    let (text, has_errors) = encoding.decode_without_bom_handling(body);
    if has_errors {
        let name = encoding.name();
        return Err(unclear(&format!("the file is not valid {name}")));
    }
    Ok(Decoded { text: Cow::Owned(text.into_owned().into_bytes()), encoding: encoding.name() })
}

fn unclear(why: &str) -> Problem {
    let detail = format!("{why}; save it as “CSV UTF-8”, or name its encoding, as in `charset=windows-1250`");
    Problem::unprocessable("unknown-encoding", detail).field("charset", "cannot be determined from the file")
}

fn detect(body: &[u8]) -> Result<&'static Encoding, Problem> {
    if let Some(encoding) = utf_16_without_mark(body) {
        return Ok(encoding);
    }
    if is_mostly_utf_8(body) {
        return Ok(UTF_8);
    }
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(body, true);
    let encoding = detector.guess(None, Utf8Detection::Deny);
    if encoding == WINDOWS_1252 && !has_letters_of_windows_1252(body) {
        return Err(unclear(
            "the file is in an encoding of old Macs or of MS-DOS that its bytes do not tell apart",
        ));
    }
    Ok(encoding)
}

/// ASCII text in UTF-16 has a zero in every second byte.
fn utf_16_without_mark(body: &[u8]) -> Option<&'static Encoding> {
    let start = &body[..body.len().min(1_000) & !1];
    let zeros = |first: usize| start.iter().skip(first).step_by(2).filter(|byte| **byte == 0).count();
    let (even, odd) = (zeros(0), zeros(1));
    let enough = start.len() / 4;
    match () {
        () if start.len() < 4 => None,
        () if odd > enough && even == 0 => Some(UTF_16LE),
        () if even > enough && odd == 0 => Some(UTF_16BE),
        () => None,
    }
}

/// Whether the lines with other than ASCII characters are UTF-8, apart from damaged ones: text of another encoding
/// is practically never valid UTF-8.
fn is_mostly_utf_8(body: &[u8]) -> bool {
    let (mut valid, mut invalid) = (0_usize, 0_usize);
    for line in body.split(|byte| *byte == b'\n').filter(|line| !line.is_ascii()) {
        *(if std::str::from_utf8(line).is_ok() { &mut valid } else { &mut invalid }) += 1;
    }
    valid >= invalid
}

/// Accented letters are 0xC0 to 0xFF in Windows-1252, and mostly 0x80 to 0x9F on old Macs and in MS-DOS. The curly
/// apostrophe, 0x92, is the only character below that commonly stands within a word.
fn has_letters_of_windows_1252(body: &[u8]) -> bool {
    let within_words =
        || body.windows(3).filter(|w| w[0].is_ascii_alphabetic() && w[2].is_ascii_lowercase()).map(|w| w[1]);
    let low = within_words().filter(|byte| (0x80..=0x9f).contains(byte) && *byte != 0x92).count();
    let high = within_words().filter(|byte| *byte >= 0xc0).count();
    low <= high
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(body: &[u8], charset: Option<&str>) -> Result<(String, &'static str), &'static str> {
        let decoded = decode(body, charset).map_err(|problem| problem.code)?;
        Ok((String::from_utf8_lossy(&decoded.text).into_owned(), decoded.encoding))
    }

    fn utf_16(text: &str, little: bool) -> Vec<u8> {
        let bytes = |unit: u16| if little { unit.to_le_bytes() } else { unit.to_be_bytes() };
        text.encode_utf16().flat_map(bytes).collect()
    }

    #[test]
    fn files_are_decoded_as_programs_save_them() {
        let text = "title\nDéjà Vu\nDie Fälscher\n";
        let is = |name| Ok((text.to_owned(), name));
        assert_eq!(read(text.as_bytes(), None), is("UTF-8"));
        assert_eq!(read(format!("\u{feff}{text}").as_bytes(), None), is("UTF-8"));
        assert_eq!(read(&WINDOWS_1252.encode(text).0, None), is("windows-1252"));
        assert_eq!(read(&utf_16(&format!("\u{feff}{text}"), true), None), is("UTF-16LE"));
        assert_eq!(read(&utf_16(&format!("\u{feff}{text}"), false), None), is("UTF-16BE"));
        assert_eq!(read(&utf_16(text, true), None), is("UTF-16LE"));
        let polish = "title\nZażółć gęślą jaźń\nMężczyzna i kobieta w środku września\n";
        let central = Encoding::for_label(b"windows-1250").unwrap().encode(polish).0;
        assert_eq!(read(&central, None), Ok((polish.to_owned(), "windows-1250")));
        let russian = "title\nИрония судьбы, или С лёгким паром!\nБриллиантовая рука\n";
        let cyrillic = Encoding::for_label(b"windows-1251").unwrap().encode(russian).0;
        assert_eq!(read(&cyrillic, None), Ok((russian.to_owned(), "windows-1251")));
    }

    #[test]
    fn an_undetectable_encoding_must_be_specified() {
        // `Léon`, `Die Fälscher` on an old Mac.
        let mac = b"title\nL\x8eon\nDie F\x8alscher\n";
        assert_eq!(read(mac, None), Err("unknown-encoding"));
        assert_eq!(read(mac, Some("macintosh")).unwrap().0, "title\nLéon\nDie Fälscher\n");
        assert_eq!(read(b"title\n", Some("klingon")), Err("invalid-request"));
    }

    #[test]
    fn a_damaged_line_does_not_change_the_encoding_of_the_others() {
        let body = b"title\nDie F\xc3\xa4lscher\n\xff\xfe\n";
        assert_eq!(read(body, None).unwrap().1, "UTF-8");
    }
}
