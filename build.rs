//! Gathers the data files of each system in `src/systems/`: its texts in all languages, for `words`, and its scenarios, as one
//! compact blob for `scenario::library`, so that the page parses no TOML to start. A broken scenario breaks the build, with file, line,
//! column and a hint.

/// The build script needs no aliases for old names.
macro_rules! released_names {
    ($module:ident) => {};
}

// Modules shared with the crate. The build script uses only part of them.
#[allow(dead_code, unreachable_pub)]
#[path = "src/scenario/diagnostic.rs"]
mod diagnostic;
#[allow(dead_code, unreachable_pub)]
#[path = "src/scenario/schema.rs"]
mod schema;
#[allow(dead_code, unreachable_pub)]
#[path = "src/scenario/toml/mod.rs"]
mod toml;
#[allow(dead_code, unreachable_pub)]
#[path = "src/scenario/units.rs"]
mod units;

use std::path::{Path, PathBuf};
use std::{env, fs, process};

const SYSTEMS: &str = "src/systems";
/// The lesson that `netsplit new` prints for a system.
const TEMPLATE: &str = "template.toml";
/// The run that the page opens for a system without a lesson.
const FREE_PLAY: &str = "free-play.toml";

fn main() {
    // Cargo reruns the script by itself when one of the modules above changes.
    println!("cargo::rerun-if-changed={SYSTEMS}");
    // `self_checks` replaces `debug_assertions`, which the profile `test` turns off. Cargo calls that profile "debug", too.
    println!("cargo::rustc-check-cfg=cfg(self_checks)");
    if env::var("PROFILE").is_ok_and(|profile| profile == "debug") || env::var_os("CARGO_CFG_DEBUG_ASSERTIONS").is_some() {
        println!("cargo::rustc-cfg=self_checks");
    }
    let (mut scenarios, mut free_play) = (Vec::new(), Vec::new());
    let mut broken = 0;
    for file in files(Path::new(SYSTEMS), "toml").into_iter().filter(|file| !file.ends_with(TEMPLATE)) {
        let name = file.display().to_string();
        let text = fs::read_to_string(&file).unwrap_or_else(|error| stop(&format!("{name}: {error}")));
        match toml::parse(&name, &text) {
            Ok(scenario) if file.ends_with(FREE_PLAY) => free_play.push(scenario),
            Ok(scenario) => scenarios.push((name, scenario)),
            Err(diagnostics) => {
                broken += diagnostics.len();
                for diagnostic in diagnostics {
                    println!("cargo::error={}", diagnostic.to_string().replace("\n  hint: ", " (hint: ") + ")");
                }
            }
        }
    }
    if broken > 0 {
        process::exit(1);
    }
    // Catalog order: correct rules before broken ones, then by level, then by name.
    scenarios.sort_by_key(|(name, scenario)| (!scenario.plan.mutants.is_empty(), scenario.level, name.clone()));
    let scenarios: Vec<schema::Scenario> = scenarios.into_iter().map(|(_, scenario)| scenario).collect();
    for (name, list) in [("scenarios.postcard", scenarios), ("free-play.postcard", free_play)] {
        write(name, &postcard::to_allocvec(&list).unwrap_or_else(|error| stop(&error.to_string())));
    }
    write("english.rs", english().as_bytes());
    write("languages.rs", languages().as_bytes());
    write("templates.rs", templates().as_bytes());
    write("cards.txt", cards().as_bytes());
}

/// The files `cards.txt` of all systems, joined.
fn cards() -> String {
    let read = |path: PathBuf| fs::read_to_string(&path).unwrap_or_else(|error| stop(&format!("{}: {error}", path.display())));
    files(Path::new(SYSTEMS), "txt")
        .into_iter()
        .filter(|path| path.ends_with("cards.txt"))
        .map(|path| read(path) + "\n")
        .collect()
}

/// The template of each system, as a Rust array of ids and texts.
fn templates() -> String {
    let root = env::var("CARGO_MANIFEST_DIR").unwrap_or_default();
    let file = |path: PathBuf| {
        let system = path.parent().filter(|_| path.ends_with(TEMPLATE))?.file_name()?.to_str()?;
        Some(format!("({system:?}, include_str!({:?})),\n", Path::new(&root).join(&path)))
    };
    format!("&[\n{}]", files(Path::new(SYSTEMS), "toml").into_iter().filter_map(file).collect::<String>())
}

/// The file `words.rs` of each system as a module with the system's name, and `SYSTEM_TEXTS`, the list of their tables.
fn english() -> String {
    let root = env::var("CARGO_MANIFEST_DIR").unwrap_or_default();
    let (mut modules, mut tables) = (String::new(), String::new());
    for path in files(Path::new(SYSTEMS), "rs") {
        let Some(folder) =
            path.parent().filter(|folder| path.ends_with("words.rs") && folder.parent() == Some(Path::new(SYSTEMS)))
        else {
            continue;
        };
        let system = folder.file_name().unwrap_or_default().display();
        modules += &format!("#[path = {:?}]\npub(crate) mod {system};\n", Path::new(&root).join(&path));
        tables += &format!("{system}::TEXTS, ");
    }
    format!("{modules}static SYSTEM_TEXTS: &[&[(&str, &str)]] = &[{tables}];\n")
}

/// The files `words.<code>.json` of all systems, as a Rust array of codes and texts.
fn languages() -> String {
    let root = env::var("CARGO_MANIFEST_DIR").unwrap_or_default();
    let file = |path: PathBuf| {
        let code = path.file_name()?.to_str()?.strip_prefix("words.")?.strip_suffix(".json")?.to_owned();
        Some(format!("({code:?}, include_str!({:?})),\n", Path::new(&root).join(&path)))
    };
    format!("&[\n{}]", files(Path::new(SYSTEMS), "json").into_iter().filter_map(file).collect::<String>())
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
