//! The records of a JSON array, of an object that contains one, or of JSON lines. Keys are the names of the columns.

use std::collections::BTreeMap;
use std::fmt;
use std::ops::Range;

use serde::Deserializer;
use serde::de::{SeqAccess, Visitor};
use serde_json::Value;
use serde_json::value::RawValue;
use types::Problem;

use crate::{Cell, MAX_COLUMNS, Record, Records, Refusal, unreadable};

/// Parsing takes many times the memory of the text.
const MAX_ENTRY_BYTES: usize = 256 * 1024;
const MAX_WRAPPED_BYTES: usize = crate::MAX_FILE_BYTES;
const MAX_ENTRIES: usize = 2_000_000;
const MAX_KEY_BYTES: usize = 200;

pub struct Json {
    text: Vec<u8>,
    /// The line or position of each entry, and its bytes.
    entries: Vec<(u64, Range<usize>)>,
    pub names: Vec<String>,
}

/// Whether the text begins as a table in JSON does. `[REC]` is a film.
pub fn is_json(text: &[u8]) -> bool {
    let mut marks = text.iter().filter(|byte| !byte.is_ascii_whitespace());
    let is_object = |line: &[u8]| line.starts_with(b"{\"") && line.trim_ascii_end().ends_with(b"}");
    matches!((marks.next(), marks.next()), (Some(b'{'), Some(b'"' | b'}')) | (Some(b'['), Some(b'{' | b']')))
        // The first of JSON lines may be damaged.
        || text.split(|byte| *byte == b'\n').take(5).any(is_object)
}

struct Entries;

impl<'de> Visitor<'de> for Entries {
    type Value = Vec<&'de [u8]>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an array")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut array: A) -> Result<Self::Value, A::Error> {
        let mut entries = Vec::new();
        while let Some(entry) = array.next_element::<&'de RawValue>()? {
            if entries.len() <= MAX_ENTRIES {
                entries.push(entry.get().as_bytes());
            }
        }
        Ok(entries)
    }
}

fn array(text: &[u8]) -> Result<Vec<&[u8]>, Problem> {
    let mut reader = serde_json::Deserializer::from_slice(text);
    let entries = (&mut reader).deserialize_seq(Entries).and_then(|entries| reader.end().map(|()| entries));
    entries.map_err(|error| {
        unreadable(format!("is not valid JSON: line {}, column {}", error.line(), error.column()))
    })
}

/// The entries of a file that is one object: those of its list, as in `{"page": 1, "results": […]}`, or else itself.
fn of_object(text: &[u8]) -> Option<Vec<&[u8]>> {
    const LISTS: &str =
        "items results data rows records entries films movies filme shows programme tickets cards gift_cards";
    if text.len() > MAX_WRAPPED_BYTES {
        return None;
    }
    let members: BTreeMap<String, &RawValue> = serde_json::from_slice(text).ok()?;
    let is_list =
        |name: &String| members.len() == 1 || LISTS.split(' ').any(|known| name.eq_ignore_ascii_case(known));
    let lists = members.iter().filter(|(name, _)| is_list(name));
    let list = lists.filter_map(|(_, value)| array(RawValue::get(value).as_bytes()).ok()).next();
    Some(list.unwrap_or_else(|| vec![text]))
}

impl Json {
    pub fn new(text: Vec<u8>) -> Result<Self, Problem> {
        let listed =
            if text.trim_ascii_start().starts_with(b"[") { Some(array(&text)?) } else { of_object(&text) };
        let parts: Box<dyn Iterator<Item = &[u8]>> = match listed {
            Some(entries) => Box::new(entries.into_iter()),
            None => Box::new(text.split(|byte| *byte == b'\n')),
        };
        let range = |part: &[u8]| {
            let start = part.as_ptr().addr() - text.as_ptr().addr();
            start..start + part.len()
        };
        let filled = (1..).zip(parts).filter(|(_, part)| !part.trim_ascii().is_empty());
        let entries: Vec<(u64, Range<usize>)> =
            filled.take(MAX_ENTRIES + 1).map(|(line, part)| (line, range(part))).collect();
        if entries.len() > MAX_ENTRIES {
            return Err(unreadable(format!("has more than {MAX_ENTRIES} entries")));
        }
        let mut names = Vec::new();
        for (_, range) in &entries {
            for (name, _) in members(&text[range.clone()]).unwrap_or_default() {
                if !names.contains(&name) {
                    names.push(name);
                }
                if names.len() > MAX_COLUMNS {
                    return Err(unreadable(format!("has more than {MAX_COLUMNS} columns")));
                }
            }
        }
        Ok(Self { text, entries, names })
    }

    pub fn records(&self) -> Records<'_> {
        Box::new(self.entries.iter().map(|(line, range)| match members(&self.text[range.clone()]) {
            Ok(mut members) => {
                let cells = self.names.iter().map(|name| members.remove(name).unwrap_or_default());
                Record { line: *line, cells: cells.collect(), fault: None }
            }
            Err(why) => {
                Record { line: *line, cells: Vec::new(), fault: Some(Refusal::new("malformed-json", why)) }
            }
        }))
    }
}

/// The values of an entry. Those of an object within it are named like `external_ids.imdb`.
fn members(entry: &[u8]) -> Result<BTreeMap<String, Cell>, String> {
    if entry.len() > MAX_ENTRY_BYTES {
        return Err(format!("is larger than {} KiB", MAX_ENTRY_BYTES / 1024));
    }
    let without_place =
        |error: serde_json::Error| error.to_string().split(" at line ").next().unwrap_or_default().to_owned();
    let Value::Object(object) = serde_json::from_slice(entry).map_err(without_place)? else {
        return Err("must be a JSON object".into());
    };
    let mut cells = BTreeMap::new();
    for (name, value) in object {
        // The keys within it each get a copy.
        if name.len() > MAX_KEY_BYTES {
            return Err(format!("has a key of more than {MAX_KEY_BYTES} bytes"));
        }
        match value {
            Value::Object(inner) if !inner.contains_key("name") => {
                cells.extend(inner.into_iter().map(|(part, value)| (format!("{name}.{part}"), cell(value))));
            }
            value => cells.extend([(name, cell(value))]),
        }
    }
    Ok(cells)
}

pub fn cell(value: Value) -> Cell {
    match value {
        Value::Null => Cell::default(),
        Value::Bool(flag) => Cell::text(flag.to_string()),
        // An integer is exact here, however many digits it has.
        Value::Number(number) if !number.is_f64() => Cell::text(number.to_string()),
        Value::Number(number) => Cell::number(number.as_f64().unwrap_or_default()),
        Value::String(text) => Cell::text(text),
        // Each item ends a line, so that a comma within a single item separates nothing.
        Value::Array(items) => {
            Cell::text(items.into_iter().map(|item| cell(item).text + "\n").collect::<String>())
        }
        // `{"id": 18, "name": "Drama"}`
        Value::Object(mut object) => object.remove("name").map(cell).unwrap_or_default(),
    }
}
