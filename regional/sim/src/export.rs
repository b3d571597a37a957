//! Writes the journals of a finished run to files, such as those in `tests/compat/journals`.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::Write;
use std::path::Path;

use history::{History, Journal};

/// Writes one file for each journal, whose line n has the stored bytes of committed entry n. Replaces no file.
pub fn write_journals(history: &History, folder: &Path) -> Result<(), String> {
    let mut replicas: Vec<&Journal> = history.journals.iter().collect();
    replicas.sort_by_key(|replica| replica.committed);
    let longest: BTreeMap<_, _> = replicas.into_iter().map(|replica| (replica.show, replica)).collect();
    std::fs::create_dir_all(folder).map_err(|why| format!("{}: {why}", folder.display()))?;
    for (id, journal) in longest {
        let mut bytes = Vec::new();
        for entry in journal.entries.iter().take_while(|entry| entry.seq <= journal.committed) {
            bytes.extend(domain::encode(&entry.groups));
            bytes.push(b'\n');
        }
        let path = folder.join(format!("{id}.jsonl"));
        let written = File::create_new(&path).and_then(|mut file| file.write_all(&bytes));
        written.map_err(|why| format!("{}: {why}", path.display()))?;
    }
    Ok(())
}
