//! Removes the empty cells at the end of an OpenDocument's rows.
//!
//! A row that was coloured as a whole ends in thousands of them. calamine allocates each, so an ordinary file would reach
//! the cap on memory.

use std::error::Error;
use std::io::{BufReader, BufWriter, Cursor, Read, Write};

use quick_xml::events::{BytesStart, Event};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipArchive, ZipWriter};

/// The same workbook, not compressed. `unpacked` is the size of its parts.
pub fn removed(file: &[u8], unpacked: usize) -> Result<Vec<u8>, Box<dyn Error>> {
    let mut archive = ZipArchive::new(Cursor::new(file))?;
    let mut copy = ZipWriter::new(Cursor::new(Vec::with_capacity(unpacked + 1024)));
    let stored = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
    for name in ["mimetype", "META-INF/manifest.xml"] {
        copy.start_file(name, stored)?;
        std::io::copy(&mut archive.by_name(name)?, &mut copy)?;
    }
    copy.start_file("content.xml", stored)?;
    copy_content(archive.by_name("content.xml")?, &mut copy)?;
    Ok(copy.finish()?.into_inner())
}

fn copy_content(from: impl Read, to: impl Write) -> Result<(), Box<dyn Error>> {
    let mut reader = quick_xml::Reader::from_reader(BufReader::new(from));
    let mut writer = quick_xml::Writer::new(BufWriter::new(to));
    let (mut buffer, mut held_back) = (Vec::new(), quick_xml::Writer::new(Vec::new()));
    loop {
        buffer.clear();
        match reader.read_event_into(&mut buffer)? {
            Event::Eof => return Ok(writer.into_inner().flush()?),
            Event::Empty(tag) if is_empty_cell(&tag) => held_back.write_event(Event::Empty(tag))?,
            // Indentation between cells.
            Event::Text(_) if !held_back.get_ref().is_empty() => {}
            event => {
                if !matches!(event, Event::End(_)) {
                    writer.get_mut().write_all(held_back.get_ref())?;
                }
                held_back.get_mut().clear();
                writer.write_event(event)?;
            }
        }
    }
}

fn is_empty_cell(tag: &BytesStart<'_>) -> bool {
    matches!(tag.name().0, "table:table-cell" | "table:covered-table-cell")
        && !tag.attributes_raw().contains("office:")
}
