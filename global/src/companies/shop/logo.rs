//! Checks a logo and draws it anew, so that only its pixels are kept.
//!
//! Invariant: a stored logo is an 8-bit RGB PNG. One with transparency is put on a plate on which it can be seen, because
//! pages, mails and paper have light and dark backgrounds.

use std::io::Cursor;

use capped::{Failure, Job};
use common::Problem;
use data_encoding::BASE64;

const MAX_BYTES: usize = 256 * 1024;
const MAX_SIDE: usize = 1024;
const LIGHT_PLATE: [u8; 3] = [255; 3];
const DARK_PLATE: [u8; 3] = [0x14, 0x14, 0x1c];
/// The mean brightness, of 255, from which a logo would fade on white.
const BRIGHT: u64 = 180;

pub static REDRAW_LOGO: Job = Job::new("redraw a logo", 64, |file| {
    Picture::read(file)?.on_plate().map_err(|_| "cannot be written as a PNG file".into())
});

struct Picture {
    width: usize,
    height: usize,
    /// Red, green, blue and opacity.
    pixels: Vec<[u8; 4]>,
}

fn invalid(message: &str) -> Problem {
    Problem::invalid("logo", message)
}

fn within_limit(file: Vec<u8>) -> Result<Vec<u8>, Problem> {
    match file.len() {
        ..=MAX_BYTES => Ok(file),
        _ => Err(invalid("must not exceed 256 KiB as a PNG file in full colour")),
    }
}

/// Takes and returns base64. Its own result comes back unchanged.
pub fn redrawn(base64: &str) -> Result<String, Problem> {
    let file = within_limit(BASE64.decode(base64.as_bytes()).map_err(|_| invalid("must be base64"))?)?;
    let file = REDRAW_LOGO.run(&file).map_err(|failure| match failure {
        Failure::Refused(reason) => invalid(&reason),
        Failure::Exceeded => invalid("needs too much memory or time when it is unpacked"),
        Failure::Unavailable(error) => Problem::internal(error),
    })?;
    Ok(BASE64.encode(&within_limit(file)?))
}

/// Width and height.
pub fn size(file: &[u8]) -> Option<(u32, u32)> {
    png::Decoder::new(Cursor::new(file)).read_header_info().ok().map(png::Info::size)
}

impl Picture {
    fn read(file: &[u8]) -> Result<Self, &'static str> {
        let unreadable = "must be a complete PNG file";
        let (width, height) = size(file).ok_or(unreadable)?;
        if width.max(height) as usize > MAX_SIDE {
            return Err("must be at most 1,024 pixels wide and high");
        }
        let mut decoder = png::Decoder::new(Cursor::new(file));
        decoder.set_transformations(png::Transformations::normalize_to_color8());
        decoder.set_ignore_text_chunk(true);
        decoder.set_ignore_iccp_chunk(true);
        let mut reader = decoder.read_info().map_err(|_| unreadable)?;
        let mut bytes = vec![0; reader.output_buffer_size().ok_or(unreadable)?];
        let frame = reader.next_frame(&mut bytes).map_err(|_| unreadable)?;
        let samples = bytes[..frame.buffer_size()].chunks_exact(frame.color_type.samples());
        let pixels = samples.map(|pixel| match *pixel {
            [grey] => [grey, grey, grey, 255],
            [grey, opacity] => [grey, grey, grey, opacity],
            _ => [pixel[0], pixel[1], pixel[2], pixel.get(3).copied().unwrap_or(255)],
        });
        Ok(Self { width: frame.width as usize, height: frame.height as usize, pixels: pixels.collect() })
    }

    fn plate(&self) -> [u8; 3] {
        let (mut brightness, mut weight) = (0, 0);
        for [red, green, blue, opacity] in self.pixels.iter().map(|pixel| pixel.map(u64::from)) {
            brightness += (2 * red + 7 * green + blue) / 10 * opacity;
            weight += opacity;
        }
        if brightness > BRIGHT * weight { DARK_PLATE } else { LIGHT_PLATE }
    }

    fn on_plate(&self) -> Result<Vec<u8>, png::EncodingError> {
        let is_opaque = self.pixels.iter().all(|pixel| pixel[3] == 255);
        let room = (MAX_SIDE - self.width.max(self.height)) / 2;
        let margin = if is_opaque { 0 } else { room.min(self.height / 8) };
        let (width, height) = (self.width + 2 * margin, self.height + 2 * margin);
        let mut canvas = vec![self.plate(); width * height];
        for (at, pixel) in self.pixels.iter().enumerate() {
            let target = &mut canvas[(at / self.width + margin) * width + at % self.width + margin];
            let opacity = u16::from(pixel[3]);
            for (below, above) in target.iter_mut().zip(pixel) {
                *below = ((u16::from(*above) * opacity + u16::from(*below) * (255 - opacity)) / 255) as u8;
            }
        }
        encode((width as u32, height as u32), png::ColorType::Rgb, canvas.as_flattened())
    }
}

fn encode(size: (u32, u32), colours: png::ColorType, bytes: &[u8]) -> Result<Vec<u8>, png::EncodingError> {
    let mut file = Vec::new();
    let mut encoder = png::Encoder::new(&mut file, size.0, size.1);
    encoder.set_color(colours);
    let mut writer = encoder.write_header()?;
    writer.write_image_data(bytes)?;
    writer.finish()?;
    Ok(file)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn stripes(width: u32, grey: u8) -> Vec<u8> {
        let bytes = [grey, 255, 0, 0].repeat(4 * width as usize);
        encode((width, 8), png::ColorType::GrayscaleAlpha, &bytes).unwrap()
    }

    #[test]
    fn a_logo_gets_a_plate_on_which_it_is_visible() {
        for (grey, plate) in [(0, LIGHT_PLATE), (255, DARK_PLATE)] {
            let logo = redrawn(&BASE64.encode(&stripes(8, grey))).unwrap();
            let picture = Picture::read(&BASE64.decode(logo.as_bytes()).unwrap()).unwrap();
            assert_eq!((picture.width, picture.height), (10, 10));
            assert_eq!(picture.pixels[11], [grey, grey, grey, 255]);
            assert_eq!(picture.pixels[12][..3], plate);
            assert_eq!(redrawn(&logo).unwrap(), logo);
        }
    }

    #[test]
    fn only_the_pixels_of_a_logo_are_kept() {
        let (file, redraw) = (stripes(8, 0), |file: &[u8]| redrawn(&BASE64.encode(file)));
        assert_eq!(redraw(&[&file[..], b"<script>"].concat()).unwrap(), redraw(&file).unwrap());
        for refused in [&file[..50], b"<svg/>", b"", &stripes(1026, 0)] {
            assert!(redraw(refused).is_err());
        }
    }
}
