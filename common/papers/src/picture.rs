//! Posters and logos, reduced for mails, PDFs and passes. They are decoded in a capped process and encoded anew, so nothing
//! but the pixels of an uploaded file reaches a customer.

use std::collections::BTreeMap;
use std::io::{self, Cursor};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use capped::{Failure, Job};
use image::codecs::jpeg::{JpegDecoder, JpegEncoder};
use image::{DynamicImage, ImageDecoder, ImageReader, Limits, Rgb, RgbImage};

const MAX_SIDE: u32 = 4096;
const MAX_CACHED: usize = 256;
const POSTER_MIB: u64 = 256;

pub static MEASURE: Job = Job::new("measure a picture", 64, measure);
pub static REDUCE_POSTER: Job =
    Job::new("reduce a poster", POSTER_MIB, |file| Ok(poster_jpeg(file).unwrap_or_default()));
pub static REDUCE_LOGO: Job = Job::new("reduce a logo", 64, |file| Ok(logo_jpeg(file).unwrap_or_default()));

/// A JPEG file in RGB, which mail programs and PDF both take as it is.
#[derive(Debug)]
pub struct Picture {
    pub jpeg: Vec<u8>,
    pub width: u32,
    pub height: u32,
}

impl Picture {
    /// Cut to 2:3, as the pages show it. `None`, here and below, if the file is damaged, has a side above 4,096 pixels or
    /// exceeds the caps.
    pub fn poster(file: &[u8]) -> io::Result<Option<Self>> {
        Self::made_by(&REDUCE_POSTER, file)
    }

    pub fn logo(file: &[u8]) -> io::Result<Option<Self>> {
        Self::made_by(&REDUCE_LOGO, file)
    }

    fn made_by(job: &Job, file: &[u8]) -> io::Result<Option<Self>> {
        match job.run(file) {
            Err(Failure::Unavailable(error)) => Err(error),
            jpeg => Ok(jpeg.ok().and_then(|jpeg| Self::reduced(&jpeg))),
        }
    }

    /// From the `jpeg` of a picture.
    pub fn reduced(jpeg: &[u8]) -> Option<Self> {
        let (width, height) = JpegDecoder::new(Cursor::new(jpeg)).ok()?.dimensions();
        Some(Self { jpeg: jpeg.to_vec(), width, height })
    }

    /// A PNG file that fits into this size.
    pub(crate) fn png(&self, width: u32, height: u32) -> anyhow::Result<Vec<u8>> {
        png_of(&image::load_from_memory(&self.jpeg)?.thumbnail(width, height).to_rgb8())
    }
}

/// Refuses a file whose pixels alone would exceed a poster's cap. One that we cannot read passes, since browsers may.
fn measure(file: &[u8]) -> Result<Vec<u8>, String> {
    let mut reader = ImageReader::new(Cursor::new(file));
    reader.no_limits();
    match reader.with_guessed_format().ok().and_then(|reader| reader.into_dimensions().ok()) {
        Some((width, height)) if u64::from(width) * u64::from(height) > (POSTER_MIB << 20) / 4 => {
            Err(format!("is too large with {width} × {height} pixels; reduce it to {MAX_SIDE} a side"))
        }
        _ => Ok(Vec::new()),
    }
}

fn poster_jpeg(file: &[u8]) -> Option<Vec<u8>> {
    let image = decode(file)?;
    let width = image.width().min(image.height() * 2 / 3).max(1);
    let height = image.height().min(width * 3 / 2);
    let cut = image.crop_imm((image.width() - width) / 2, (image.height() - height) / 2, width, height);
    on_white(&cut.thumbnail_exact(200, 300), 80)
}

fn logo_jpeg(file: &[u8]) -> Option<Vec<u8>> {
    on_white(&decode(file)?.thumbnail(480, 100), 92)
}

fn on_white(image: &DynamicImage, quality: u8) -> Option<Vec<u8>> {
    let (pixels, mut jpeg) = (image.to_rgba8(), Vec::new());
    let flat = RgbImage::from_fn(image.width(), image.height(), |x, y| {
        let [colour @ .., alpha] = pixels.get_pixel(x, y).0.map(u16::from);
        Rgb(colour.map(|value| (255 - (255 - value) * alpha / 255) as u8))
    });
    JpegEncoder::new_with_quality(&mut jpeg, quality).encode_image(&flat).ok()?;
    Some(jpeg)
}

fn decode(file: &[u8]) -> Option<DynamicImage> {
    let mut reader = ImageReader::new(Cursor::new(file)).with_guessed_format().ok()?;
    let mut limits = Limits::default();
    (limits.max_image_width, limits.max_image_height) = (Some(MAX_SIDE), Some(MAX_SIDE));
    let most_bytes = u64::from(MAX_SIDE * MAX_SIDE * 4);
    limits.max_alloc = Some(most_bytes);
    reader.limits(limits);
    let mut decoder =
        reader.into_decoder().ok().filter(|decoder| (1..=most_bytes).contains(&decoder.total_bytes()))?;
    let orientation = decoder.orientation().ok()?;
    let mut image = DynamicImage::from_decoder(decoder).ok()?;
    image.apply_orientation(orientation);
    Some(image)
}

pub(crate) fn png_of(image: &RgbImage) -> anyhow::Result<Vec<u8>> {
    encode_png(image.dimensions(), png::ColorType::Rgb, png::BitDepth::Eight, image.as_raw())
}

/// A QR code with its quiet zone. A module is eight pixels of one bit, which is one byte.
pub fn code_png(modules: &[Vec<bool>]) -> anyhow::Result<Vec<u8>> {
    const QUIET: usize = 4;
    let side = modules.len() + 2 * QUIET;
    let mut bytes = vec![0xff; side * QUIET * 8];
    for row in modules {
        let row: Vec<u8> = row.iter().map(|dark| if *dark { 0 } else { 0xff }).collect();
        bytes.append(&mut [&[0xff; QUIET], &row[..], &[0xff; QUIET]].concat().repeat(8));
    }
    bytes.resize(side * side * 8, 0xff);
    let pixels = u32::try_from(side * 8)?;
    encode_png((pixels, pixels), png::ColorType::Grayscale, png::BitDepth::One, &bytes)
}

fn encode_png(
    size: (u32, u32),
    colour: png::ColorType,
    depth: png::BitDepth,
    bytes: &[u8],
) -> anyhow::Result<Vec<u8>> {
    let mut file = Vec::new();
    let mut encoder = png::Encoder::new(&mut file, size.0, size.1);
    encoder.set_color(colour);
    encoder.set_depth(depth);
    encoder.set_compression(png::Compression::Fastest);
    let mut writer = encoder.write_header()?;
    writer.write_image_data(bytes)?;
    writer.finish()?;
    Ok(file)
}

type Known = BTreeMap<Vec<u8>, Option<Arc<Picture>>>;

/// Pictures by the digest of their source. It also remembers the files that cannot be decoded.
#[derive(Default)]
pub struct Cache(Mutex<Known>);

impl Cache {
    pub const fn new() -> Self {
        Self(Mutex::new(BTreeMap::new()))
    }

    /// `make` is awaited only for an unknown digest.
    pub async fn get<E>(
        &self,
        digest: &[u8],
        make: impl Future<Output = Result<Option<Picture>, E>>,
    ) -> Result<Option<Arc<Picture>>, E> {
        if let Some(picture) = self.known().get(digest) {
            return Ok(picture.clone());
        }
        let picture = make.await?.map(Arc::new);
        let mut known = self.known();
        if known.len() >= MAX_CACHED {
            known.clear();
        }
        known.insert(digest.to_vec(), picture.clone());
        Ok(picture)
    }

    fn known(&self) -> MutexGuard<'_, Known> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_shape_is_reduced_and_damaged_or_huge_files_are_left_out() {
        let file = |width, height| png_of(&RgbImage::new(width, height)).unwrap();
        for (width, height) in [(1, 1), (900, 1), (1, 900)] {
            let poster = Picture::poster(&file(width, height)).unwrap().unwrap();
            assert_eq!((poster.width, poster.height), (200, 300));
            assert!(Picture::logo(&file(width, height)).unwrap().is_some());
        }
        for bad in [&file(MAX_SIDE + 1, 1)[..], &file(9, 9)[..40], b"<svg/>"] {
            assert!(Picture::poster(bad).unwrap().is_none());
            assert!(MEASURE.run(bad).is_ok());
        }
    }
}
