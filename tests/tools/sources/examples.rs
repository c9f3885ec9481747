//! The tests that users copy. Without `unsupported = test`, plain `cargo test` would run none of them and still say "ok".

use std::fs;
use std::path::Path;

const EXAMPLES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/examples/wasm-bindgen-test/tests");

#[test]
fn every_example_runs_natively_unless_it_needs_a_canvas() {
    for name in ["leader_crash", "raft", "lock", "clock", "router"] {
        let source = fs::read_to_string(Path::new(EXAMPLES).join(format!("{name}.rs"))).expect("an example");
        assert!(source.contains("wasm_bindgen_test(unsupported = test)]"), "{name}");
        for (at, mark) in source.match_indices("wasm_bindgen_test]\n") {
            assert!(source[at + mark.len()..].starts_with("fn the_canvas_"), "{name}: {:.80}", &source[at..]);
        }
    }
}

#[test]
fn the_guide_shows_the_shortest_example() {
    let example = fs::read_to_string(Path::new(EXAMPLES).join("leader_crash.rs")).expect("an example");
    let (_, code) = example.split_once("\n\n").expect("a comment, and then the code");
    for page in ["README.md", "docs/testing.md", "src/testing/README.md"] {
        assert!(fs::read_to_string(page).expect("a page").contains(&format!("```rust\n{code}```")), "{page}");
    }
}

#[test]
fn every_crate_that_can_be_published_has_the_licenses_and_a_readme() {
    for parent in ["src", "src/app", "src/browser", "src/engine", "src/kit", "src/systems"] {
        for entry in fs::read_dir(parent).expect("a folder of crates") {
            let folder = entry.expect("an entry").path();
            let Ok(manifest) = fs::read_to_string(folder.join("Cargo.toml")) else { continue };
            if manifest.contains("publish = false") {
                continue;
            }
            for name in ["LICENSE-APACHE", "LICENSE-MIT", "README.md"] {
                assert!(folder.join(name).is_file(), "{} needs {name}, or a symbolic link to it", folder.display());
            }
        }
    }
}
