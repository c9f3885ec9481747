//! Gathers the data files of each system in `src/systems/`: its texts in all languages, for `words`, and its scenarios, as a
//! compact blob for `scenario::library`, so that the page parses no TOML to start. A broken scenario breaks the build, with file, line,
//! column and a hint.

/// The build script needs no aliases for old names.
macro_rules! released_names {
    ($module:ident) => {};
}

// Modules shared with the crate. The build script uses only part of them.
#[allow(dead_code, unreachable_pub)]
#[path = "src/format/diagnostic.rs"]
mod diagnostic;
#[allow(dead_code, unreachable_pub)]
#[path = "src/format/schema.rs"]
mod schema;
#[allow(dead_code, unreachable_pub)]
#[path = "src/format/toml/mod.rs"]
mod toml;
#[allow(dead_code, unreachable_pub)]
#[path = "src/format/units.rs"]
mod units;

use std::path::{Path, PathBuf};
use std::{env, fs, process};

const SYSTEMS: &str = "src/systems";
const WORDS: &str = "words.rs";
/// The lesson that `netsplit new` prints for a system.
const TEMPLATE: &str = "template.toml";
/// A system's runs without a lesson: its free play and its playground.
const FREE_PLAY: [&str; 2] = ["free-play.toml", "play.toml"];

fn main() {
    // Cargo reruns the script by itself when one of the modules above changes.
    println!("cargo::rerun-if-changed={SYSTEMS}");
    // `self_checks` replaces `debug_assertions`, which the profile `test` turns off. Cargo calls that profile "debug", too.
    println!("cargo::rustc-check-cfg=cfg(self_checks)");
    if env::var("PROFILE").is_ok_and(|profile| profile == "debug") || env::var_os("CARGO_CFG_DEBUG_ASSERTIONS").is_some() {
        println!("cargo::rustc-cfg=self_checks");
    }
    let mut broken = 0;
    for folder in system_folders() {
        let (mut scenarios, mut free_play) = (Vec::new(), Vec::new());
        for file in files(&folder, "toml").into_iter().filter(|file| !file.ends_with(TEMPLATE)) {
            let list = if FREE_PLAY.iter().any(|name| file.ends_with(name)) { &mut free_play } else { &mut scenarios };
            match scenario(&file) {
                Some(scenario) => list.push(scenario),
                None => broken += 1,
            }
        }
        for (kind, list) in [("scenarios", scenarios), ("free-play", free_play)] {
            let blob = postcard::to_allocvec(&list).unwrap_or_else(|error| stop(&error.to_string()));
            write(&format!("{}.{kind}", folder.file_name().unwrap_or_default().display()), &blob);
        }
    }
    if broken > 0 {
        process::exit(1);
    }
    write("english.rs", english().as_bytes());
    write("languages.rs", languages().as_bytes());
    write("templates.rs", templates().as_bytes());
    write("cards.txt", cards().as_bytes());
}

/// The folders of the systems, and of their shared parts, sorted by name.
fn system_folders() -> Vec<PathBuf> {
    let entries = fs::read_dir(SYSTEMS).unwrap_or_else(|error| stop(&format!("{SYSTEMS}: {error}")));
    let mut folders: Vec<PathBuf> = entries.flatten().map(|entry| entry.path()).filter(|path| path.is_dir()).collect();
    folders.sort();
    folders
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

/// The file `words.rs` of each system as a module with the system's name, and `system_texts`, the list of their tables.
fn english() -> String {
    let root = env::var("CARGO_MANIFEST_DIR").unwrap_or_default();
    let (mut modules, mut tables) = (String::new(), String::new());
    for folder in system_folders().into_iter().filter(|folder| folder.join(WORDS).exists()) {
        let system = folder.file_name().unwrap_or_default().display();
        modules += &format!("#[path = {:?}]\npub(crate) mod {system};\n", Path::new(&root).join(&folder).join(WORDS));
        tables += &format!("{system}::TEXTS, ");
        // The texts about a starting point are a table of their own, which the small modules leave out.
        let given = Path::new(&root).join(&folder).join("given").join(WORDS);
        if given.exists() {
            modules += &format!("#[path = {given:?}]\nmod {system}_given;\n");
            tables += &format!("{system}_given::TEXTS, ");
        }
    }
    format!(
        "{modules}replaceable! {{ fn system_texts() -> &'static [Texts] {{ NETSPLIT_TEXTS = &[{tables}pattern::TEXTS] }} }}\n"
    )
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
