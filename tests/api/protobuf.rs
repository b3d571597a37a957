//! The Rust code of the gRPC contracts is committed, so that no service waits for the generator to be compiled.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use crate::snapshot::compare;

/// Folders with `*.proto`, whose code is in their subfolder `generated`.
const FOLDERS: [&str; 2] = ["common/proto", "regional/engine/proto"];

fn file_names(folder: &Path, suffix: &str) -> BTreeSet<String> {
    let names = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().file_name().into_string().unwrap());
    names.filter(|name| name.ends_with(suffix)).collect()
}

#[test]
fn the_generated_code_matches_the_contracts() {
    for folder in FOLDERS {
        let source = Path::new(crate::ROOT).join(folder);
        let contracts = protox::compile(file_names(&source, ".proto"), [&source]).unwrap();
        let out = tempfile::tempdir().unwrap();
        let generator = tonic_prost_build::configure().bytes(".").emit_rerun_if_changed(false);
        generator.out_dir(out.path()).compile_fds(contracts).unwrap();
        let generated = file_names(out.path(), ".rs");
        for name in &generated {
            compare(
                &format!("{folder}/generated/{name}"),
                &fs::read_to_string(out.path().join(name)).unwrap(),
            );
        }
        assert_eq!(file_names(&source.join("generated"), ".rs"), generated, "a file has no contract");
    }
}
