//! The build script of each system's crate. It packs the scenarios into compact blobs, so that the page parses no TOML to start. A broken
//! scenario breaks the build, with file, line, column and a hint.

use super::{diagnostic, schema, toml};
use std::path::{Path, PathBuf};
use std::{env, fs, process};

/// A system's runs without a lesson: its free play and its playground.
const FREE_PLAY: [&str; 2] = ["free-play.toml", "play.toml"];

/// Writes the constants for `netsplit_toolkit::rows!`. Every file is optional.
pub fn gather() {
    println!("cargo::rerun-if-changed=.");
    let folder = env::current_dir().unwrap_or_else(|error| stop(&error.to_string()));
    let lab = folder.join("lab");
    let mut free_play = files(&lab, "toml");
    free_play.retain(|file| FREE_PLAY.iter().any(|name| file.ends_with(name)));
    let lessons = scenarios(&files(&folder.join("scenarios"), "toml"));
    let free_play = scenarios(&free_play);
    let ids = Vec::from_iter(lessons.iter().chain(&free_play).map(|scenario| &scenario.id));
    let constants = [
        format!("SCENARIO_IDS: &[&str] = &{ids:?}"),
        format!("SCENARIOS: &[u8] = {}", packed("scenarios", &lessons)),
        format!("FREE_PLAY: &[u8] = {}", packed("free-play", &free_play)),
        format!("CARDS: &str = {}", text(&lab.join("cards.txt"))),
        format!("TEMPLATE: &str = {}", text(&lab.join("template.toml"))),
        format!("TRANSLATIONS: &[(&str, &str)] = &[{}]", translations(&lab)),
    ];
    write("files.rs", constants.map(|constant| format!("pub(super) const {constant};\n")).concat().as_bytes());
}

/// The scenarios in some files. If any is broken, the build stops after all errors are reported.
fn scenarios(files: &[PathBuf]) -> Vec<schema::Scenario> {
    let scenarios = Vec::from_iter(files.iter().filter_map(|file| scenario(file)));
    if scenarios.len() < files.len() {
        process::exit(1);
    }
    scenarios
}

/// Writes the blob of some scenarios, and returns an expression for it.
fn packed(name: &str, scenarios: &[schema::Scenario]) -> String {
    write(name, &postcard::to_allocvec(scenarios).unwrap_or_else(|error| stop(&error.to_string())));
    format!("include_bytes!({name:?})")
}

/// An expression for the text of a file, which is empty if there is no such file.
fn text(file: &Path) -> String {
    if file.exists() { format!("include_str!({file:?})") } else { r#""""#.to_owned() }
}

/// Expressions for the code and the text of each file `words.<code>.json`.
fn translations(folder: &Path) -> String {
    let mut pairs = String::new();
    for file in files(folder, "json") {
        if let Some(code) = file.file_stem().unwrap_or_default().to_string_lossy().strip_prefix("words.") {
            pairs += &format!("({code:?}, {}),", text(&file));
        }
    }
    pairs
}

/// The scenario in a file; `None` after reporting its errors.
fn scenario(file: &Path) -> Option<schema::Scenario> {
    let name = file.display().to_string();
    let text = fs::read_to_string(file).unwrap_or_else(|error| stop(&format!("{name}: {error}")));
    let report = |diagnostics: Vec<diagnostic::Diagnostic>| {
        for diagnostic in diagnostics {
            println!("cargo::error={}", diagnostic.to_string().replace("\n  hint: ", " (hint: ") + ")");
        }
    };
    toml::parse(&name, &text).map_err(report).ok()
}

fn write(name: &str, bytes: &[u8]) {
    let out = PathBuf::from(env::var_os("OUT_DIR").unwrap_or_default()).join(name);
    fs::write(out, bytes).unwrap_or_else(|error| stop(&error.to_string()));
}

/// All files with this extension in a folder and its subfolders, sorted by name.
fn files(folder: &Path, ending: &str) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).map(|entries| entries.flatten().map(|entry| entry.path()).collect::<Vec<_>>());
    let mut found = Vec::new();
    for path in entries.unwrap_or_default() {
        if path.is_dir() {
            found.extend(files(&path, ending));
        } else if path.extension().is_some_and(|extension| extension == ending) {
            found.push(path);
        }
    }
    found.sort();
    found
}

fn stop(message: &str) -> ! {
    println!("cargo::error={message}");
    process::exit(1)
}
