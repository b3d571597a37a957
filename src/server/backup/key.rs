//! The key of the backups: an identity of age. The server keeps it beside the data that it protects, so that an owner who has
//! lost the copy can make another. It protects the files that leave the server.

use std::io::Read;
use std::path::{Path, PathBuf};

use age::pq::Identity;
use age::secrecy::ExposeSecret;
use anyhow::{Context, ensure};

use crate::launcher::files::write_private;
use crate::launcher::users::User;
use crate::server::Folder;

const PREFIX: &str = "AGE-SECRET-KEY-";
const MAX_FILE_BYTES: u64 = 65_536;

pub fn path(folder: &Folder) -> PathBuf {
    folder.keys().join("backup")
}

pub fn create(folder: &Folder, owner: Option<&User>) -> anyhow::Result<()> {
    write_private(&path(folder), format!("{}\n", reveal(&Identity::generate())).as_bytes(), owner)
}

/// A step of what `init` prints.
pub fn advice(settings_file: &Path) -> String {
    format!(
        "Keep the backup key away from this server, as in a password manager. No backup opens without it:\n     \
         marquee backup --print-key --config {}",
        settings_file.display()
    )
}

pub fn reveal(key: &Identity) -> String {
    key.to_string().expose_secret().to_owned()
}

pub fn read(file: &Path) -> anyhow::Result<Identity> {
    ensure!(
        file.exists() || !file.to_string_lossy().to_ascii_uppercase().contains(PREFIX),
        "--key takes a file, not the key itself; save the key in one"
    );
    let read = || {
        let mut bytes = Vec::new();
        std::fs::File::open(file)?.take(MAX_FILE_BYTES + 1).read_to_end(&mut bytes)?;
        ensure!(bytes.len() as u64 <= MAX_FILE_BYTES, "the file has more than 64 KiB, and a key is one line");
        parse(&bytes)
    };
    read().with_context(|| format!("cannot read the backup key from {}", file.display()))
}

/// The key may stand among notes, in any encoding that an editor offers.
fn parse(bytes: &[u8]) -> anyhow::Result<Identity> {
    let ascii = bytes.iter().filter(|byte| **byte != 0).map(|byte| char::from(byte.to_ascii_uppercase()));
    let text: String = ascii.collect();
    let mut words = text.split(|c: char| !c.is_ascii_alphanumeric() && c != '-');
    let word = words.find(|word| word.starts_with(PREFIX));
    let word = word
        .with_context(|| format!("it lacks the line {PREFIX}… that `marquee backup --print-key` prints"))?;
    word.parse().ok().context("the key is incomplete or mistyped; compare it with your copy")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_is_found_as_people_save_it_and_a_slip_is_noticed() {
        let key = reveal(&Identity::generate());
        let noted = format!("\u{feff}Schlüssel fürs Kino:\r\n  \"{key}\" \r\n");
        let wide = noted.encode_utf16().flat_map(u16::to_le_bytes).collect();
        for file in [format!("\u{feff}{key}").into_bytes(), key.to_lowercase().into(), wide, noted.into()] {
            assert_eq!(reveal(&parse(&file).unwrap()), key);
        }
        let error = |text: &str| parse(text.as_bytes()).err().unwrap().to_string();
        assert!(error(&key[..key.len() - 1]).contains("mistyped"));
        assert!(error("").contains("--print-key"));
        let pasted = read(Path::new(&key)).err().unwrap().to_string();
        assert!(pasted.contains("takes a file") && !pasted.contains(PREFIX));
    }
}
