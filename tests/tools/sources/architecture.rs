//! The rules of the architecture that Cargo does not enforce.

use netsplit_registry::SYSTEMS;
use regex_lite::Regex;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// The folders of `src/` that group crates, from the bottom up. The systems stand beside the last two.
const LAYERS: [&str; 4] = ["engine", "kit", "app", "browser"];

/// The crates of the application. A system uses none of them, and they use no system.
const APPLICATION: [&str; 7] = ["timeline", "search", "scenario", "share", "shared_views", "lab", "web"];

/// The modules that each part of a system may use.
const PARTS: [(&str, &[&str]); 3] = [
    ("core", &["base", "json", "node", "event_patterns", "replicated", "systems::*::core"]),
    (
        "checks",
        &[
            "base",
            "json",
            "replicated",
            "judge",
            "node",
            "event_patterns",
            "contract",
            "sim",
            "systems::*::core",
            "systems::*::checks",
            "systems::*::journal",
            "toolkit::replicated",
        ],
    ),
    (
        "journal",
        &[
            "base",
            "json",
            "replicated",
            "node",
            "contract",
            "sim",
            "words",
            "systems::*::core",
            "systems::*::checks",
            "systems::*::journal",
            "toolkit::programs",
            "toolkit::replicated",
        ],
    ),
];

/// Words that a module must not contain, and why. A star stands for any system.
const FORBIDDEN: [(&str, &[&str], &str); 10] = [
    ("systems::*::core", CORES, "cores have no clock, no randomness, no I/O, no floats, no unstable order"),
    ("replicated", CORES, "what a log carries is the same everywhere"),
    ("systems::*::checks", &["std::time", "HashMap", "HashSet", "f64", "f32"], "verdicts are the same everywhere"),
    ("systems::*::journal", &["std::time", "HashMap", "HashSet", "f64", "f32"], "a journal is the same everywhere"),
    (
        "systems::*::journal",
        &["Violation", "Verdict", "PropertyId", "Encode", "encode_fields"],
        "a journal decides no verdict and enters no fingerprint",
    ),
    (
        "sim",
        &["std::time", "std::thread", "std::fs", "std::net", "std::io", "HashMap", "HashSet", "f64", "f32"],
        "the world decides the same bits everywhere",
    ),
    ("node", CORES, "cores are the same everywhere"),
    ("search", &["std::time", "std::thread", "HashMap", "HashSet"], "a search gives the same result everywhere"),
    ("contract", &["std::time", "HashMap", "HashSet", "f64", "f32"], "verdicts are the same everywhere"),
    ("timeline", &["std::time", "std::thread", "HashMap", "HashSet"], "the timeline runs in wasm too"),
];
const CORES: &[&str] =
    &["std::time", "std::thread", "std::fs", "std::net", "std::io", "HashMap", "HashSet", "f64", "f32", "rand::"];

/// Exceptions to `FORBIDDEN`. `on_threads` starts a search's threads and polls them; no result depends on either.
const ALLOWED: [(&str, &str); 2] = [("search::work", "std::thread"), ("search::work", "std::time")];

/// Leaves a crate's unit tests out in wasm.
const NATIVE_TESTS: &str = r#"#![cfg(not(all(test, target_arch = "wasm32")))]"#;

fn sources(folder: &Path) -> Vec<PathBuf> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder).expect("a folder of sources") {
        let path = entry.expect("an entry").path();
        if path.is_dir() {
            files.extend(sources(&path));
        } else if path.extension().is_some_and(|ending| ending == "rs") {
            files.push(path);
        }
    }
    files.sort();
    files
}

/// The code of a source without comments: what the compiler acts on.
fn code(source: &str) -> String {
    source.lines().map(|line| line.split("//").next().unwrap_or("")).collect::<Vec<_>>().join("\n")
}

/// The paths that a module's code names in any of our crates, alone or in groups. Each begins with its crate's folder.
fn named(module: &str, code: &str) -> Vec<String> {
    let own = module.trim_start_matches("systems::").split("::").next().unwrap_or("");
    let code = code.replace("crate::", &format!("netsplit_{own}::")).replace("netsplit::", "netsplit_");
    let all = code.match_indices("netsplit_").flat_map(|(at, prefix)| paths(&code[at + prefix.len()..]).0);
    let is_of_system = |path: &str| SYSTEMS.iter().any(|entry| is_in(path, entry.id));
    all.map(|path| if is_of_system(&path) { format!("systems::{path}").replace("pbft::byzantine", "byzantine") } else { path })
        .collect()
}

/// The paths with which a text begins, and how long they are: `a::{b, c::d}` are two.
fn paths(text: &str) -> (Vec<String>, usize) {
    let is_path = |letter: char| letter.is_alphanumeric() || letter == '_' || letter == ':';
    let stem = text.len() - text.trim_start_matches(is_path).len();
    if !text[stem..].starts_with('{') {
        return (vec![text[..stem].trim_end_matches(':').to_owned()], stem);
    }
    let (mut found, mut at) = (Vec::new(), stem + 1);
    while let Some(next) = text[at..].chars().next().filter(|next| *next != '}') {
        if !is_path(next) {
            at += next.len_utf8();
            continue;
        }
        let (inner, length) = paths(&text[at..]);
        found.extend(inner.into_iter().map(|inner| format!("{}{inner}", &text[..stem])));
        at += length;
    }
    (found, (at + 1).min(text.len()))
}

/// Whether a path is this module or in it; a star in it stands for any name.
fn is_in(path: &str, module: &str) -> bool {
    let mut names = path.split("::");
    module.split("::").all(|wanted| names.next().is_some_and(|name| wanted == "*" || name == wanted))
}

/// The imports and words in a source that its module may not have.
fn forbidden_uses(module: &str, source: &str) -> Vec<String> {
    let code = code(source);
    // The parts that HotStuff shares with PBFT are laid out like a system.
    let place = module.replace("pbft::byzantine", "byzantine");
    let mut found = Vec::new();
    for (part, may) in PARTS.iter().filter(|(part, _)| is_in(&place, &format!("systems::*::{part}"))) {
        for used in named(module, &code) {
            if is_in(&used, "base::linked") || !may.iter().any(|allowed| is_in(&used, allowed)) {
                found.push(format!("uses {used}, which a system's {part} may not"));
            }
        }
    }
    for (_, words, why) in FORBIDDEN.iter().filter(|(pattern, ..)| is_in(&place, pattern)) {
        let said = words.iter().filter(|word| code.contains(*word) && !ALLOWED.contains(&(module, **word)));
        found.extend(said.map(|word| format!("says {word}: {why}")));
    }
    let knows_the_browser = ["web", "canvas_painter", "testing", "program::lib"].iter().any(|name| is_in(module, name));
    if code.replace(NATIVE_TESTS, "").contains("target_arch") && !knows_the_browser {
        found.push("says target_arch: only web, canvas, testing and the macro `export!` may".to_owned());
    }
    found
}

/// The path of a source's module. It names no layer but `systems`, and a system exports its `lab/` at its root.
fn module(root: &Path, file: &Path) -> String {
    let path = file.strip_prefix(root).expect("a source").with_extension("");
    let mut names: Vec<&str> = path.iter().filter_map(|name| name.to_str()).filter(|name| *name != "mod").collect();
    if names[0] == "systems" {
        names.retain(|name| *name != "lab");
    } else if LAYERS.contains(&names[0]) {
        names.remove(0);
    }
    names.join("::").replace('-', "_")
}

#[test]
fn modules_use_only_what_they_may() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    let mut complaints = Vec::new();
    for file in sources(&root) {
        let module = module(&root, &file);
        // Tests may look at everything.
        if module == "lib" || is_in(&module, "bin") || module.split("::").any(|name| name == "tests") {
            continue;
        }
        let source = fs::read_to_string(&file).expect("a readable source");
        complaints.extend(forbidden_uses(&module, &source).into_iter().map(|what| format!("{module} {what}")));
    }
    assert!(complaints.is_empty(), "{}", complaints.join("\n"));
}

/// The folders of the crates in a layer, each with its manifest.
fn crates_of(layer: &str) -> Vec<(PathBuf, String)> {
    let mut crates = Vec::new();
    for entry in fs::read_dir(Path::new("src").join(layer)).expect("a layer") {
        let folder = entry.expect("an entry").path();
        let manifest = fs::read_to_string(folder.join("Cargo.toml")).expect("a manifest");
        crates.push((folder, manifest));
    }
    crates
}

/// The crates of one layer that depend on a crate of another, outside their tests.
fn dependents(layer: &str, other: &str) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for (folder, manifest) in crates_of(layer) {
        let dependencies = manifest.split("dev-dependencies]").next().unwrap_or("");
        for (used, _) in crates_of(other) {
            let name = used.file_name().expect("a folder").display();
            if dependencies.contains(&format!("\nnetsplit-{name}.")) || dependencies.contains(&format!("\nnetsplit-{name} ")) {
                found.push(folder.clone());
            }
        }
    }
    found
}

#[test]
fn a_layer_uses_only_the_layers_below_it() {
    for (height, layer) in LAYERS.iter().enumerate() {
        for above in &LAYERS[height + 1..] {
            assert_eq!(dependents(layer, above), [] as [PathBuf; 0], "they use {above}/");
            assert!(!dependents(above, layer).is_empty(), "{above}/ uses {layer}/");
        }
    }
}

#[test]
fn the_systems_and_the_application_stand_beside_each_other() {
    for layer in ["app", "browser"] {
        assert_eq!(dependents("systems", layer), [] as [PathBuf; 0], "they use {layer}/");
    }
    for layer in LAYERS {
        let mut users = dependents(layer, "systems");
        // Each small module is a program, which joins the two sides.
        users.retain(|folder| !folder.ends_with("small-modules"));
        assert_eq!(users, [] as [PathBuf; 0], "they use a system");
    }
}

#[test]
fn the_test_profile_keeps_the_crates_own_assertions() {
    let is_test_profile = std::env::current_exe()
        .expect("a program")
        .parent()
        .is_some_and(|it| it.ends_with("debug/deps") || it.ends_with("edit/deps"));
    let kind = netsplit_toolkit::systems()[0].notes.iter().find(|kind| !kind.args.is_empty()).expect("a note with arguments");
    assert_eq!(std::panic::catch_unwind(|| netsplit_base::Note::new(kind, [])).is_err(), is_test_profile);
}

#[test]
fn a_forbidden_use_is_noticed() {
    let noticed = |module, source| !forbidden_uses(module, source).is_empty();
    assert!(noticed("systems::raft::core::log", "use std::collections::HashMap;"));
    assert!(noticed("systems::raft::core::log", "use netsplit_sim::World;"));
    assert!(noticed("systems::raft::core::log", "use netsplit_base::{NodeId, linked};"));
    assert!(noticed("systems::pbft::byzantine::core", "use crate::byzantine::show;"));
    assert!(noticed("systems::raft::core::log", "use crate::show::CLIENT;"));
    assert!(noticed("systems::clock::checks", "use netsplit_drawing::{scene::Scene, svg};"));
    assert!(noticed("systems::raft::journal::roles", "fn step(violations: &mut Violations) {}"));
    assert!(noticed("systems::raft::journal::roles", "use netsplit_drawing::scene::Scene;"));
    assert!(noticed("search::breadth", "use std::thread;"));
    assert!(noticed("search::work", "use std::collections::HashMap;"));
    assert!(noticed("shared_views::cluster", "#[cfg(target_arch = \"wasm32\")]"));
    assert!(!noticed("systems::lock::core::message", "use netsplit_raft::core::Message;"));
}

/// The modules of the application that may name a system.
const NAME_SYSTEMS: [&str; 9] = [
    // A command of one system.
    "bin::netsplit::test",
    // Released formats.
    "share::saved",
    "share::link::phrases",
    // Examples and defaults.
    "scenario_syntax::schema",
    "bin::netsplit::mutants",
    "bin::netsplit::new",
    // The names for `--model`.
    "bin::netsplit::check",
    "bin::netsplit::explore::model",
    "search::models",
];

/// Words that only look like the name of a system, each with its module: a control, the texts about the user's own code, a kind of
/// fault, of label and of mark, and a placeholder.
const NAMESAKES: [(&str, &str); 7] = [
    ("toolkit::playground", "clock"),
    ("toolkit::programs", "own"),
    ("scenario::library", "clock"),
    ("lab::cards", "clock"),
    ("shared_views::cluster::conflict", "clock"),
    ("lab::inspect::time_bar", "commit"),
    ("shared_views::history::transactions", "own"),
];

/// The systems that a source names before its tests: by a path, or by a string that is an id or begins with one.
fn systems_in(source: &str) -> Vec<&'static str> {
    let code = code(source.split("#[cfg(test)]\nmod tests {").next().unwrap_or(""));
    let paths = named("bin", &code);
    let is_named = |id: &&str| {
        paths.iter().any(|path| is_in(path, &format!("systems::{id}")))
            || ['"', '/', '.'].iter().any(|end| code.contains(&format!("\"{id}{end}")))
    };
    SYSTEMS.iter().map(|entry| entry.id).filter(is_named).collect()
}

#[test]
fn the_application_names_no_system() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    let mut complaints = Vec::new();
    for file in sources(&root) {
        let module = module(&root, &file);
        let is_above =
            APPLICATION.iter().chain(&["bin", "scenario_syntax", "testing", "toolkit"]).any(|name| is_in(&module, name));
        if is_above && !module.contains("tests") && !NAME_SYSTEMS.iter().any(|free| is_in(&module, free)) {
            let named = systems_in(&fs::read_to_string(&file).expect("a readable source"));
            let named = named.into_iter().filter(|id| !NAMESAKES.contains(&(&module, id)));
            complaints.extend(named.map(|id| format!("{module} names {id}")));
        }
    }
    assert!(complaints.is_empty(), "the system or the registry must tell:\n{}", complaints.join("\n"));
}

#[test]
fn a_system_that_a_source_names_is_noticed() {
    assert_eq!(systems_in(r#"match info.id { "rpc" => 1, "store" => 2 }"#), ["rpc", "store"]);
    assert_eq!(systems_in(r#"open("lock/fencing"); say("raft.votes");"#), ["raft", "lock"]);
    assert_eq!(systems_in("use netsplit_paxos::core;"), ["paxos"]);
    assert!(systems_in("// \"raft\"\nlet locked = \"locked\";\n#[cfg(test)]\nmod tests { \"raft\" }").is_empty());
}

/// The names of the methods in the trait or implementation that begins with `heading`, including those listed in a macro.
fn methods<'a>(source: &'a str, heading: &str) -> BTreeSet<&'a str> {
    let (block, _) = source.split_once(heading).and_then(|(_, rest)| rest.split_once("\n}\n")).expect(heading);
    let method = Regex::new(r"(?m)^ +(?:fn (\w+)|(\w+)\(.*\) -> .*;$)").expect("a pattern");
    method.captures_iter(block).filter_map(|found| Some(found.get(1).or(found.get(2))?.as_str())).collect()
}

/// The compiler does not notice a forgotten method that has a default.
#[test]
fn a_pair_forwards_every_method_of_a_run() {
    // A pair is never searched systematically, and the other defaults call methods that it forwards.
    let of_search = ["next_items", "certain_losses", "can_lose_writes", "reads_clocks", "is_stepped", "interchangeable"];
    let derived = ["fingerprint_up_to", "brief_nodes", "node_before", "brief_messages", "cut_links"];
    let declared = methods(include_str!("../../../src/engine/contract/run.rs"), "pub trait Run {");
    let forwarded = methods(include_str!("../../../src/engine/contract/pair.rs"), "impl Run for Pair {");
    assert_eq!(&declared - &forwarded, of_search.into_iter().chain(derived).collect::<BTreeSet<_>>());
}

/// A namespace of the W3C or of SCORM, or a host under `.example`, which is reserved for documentation and never resolves (RFC 2606).
fn is_no_site(address: &str) -> bool {
    let host = address.split("//").nth(1).unwrap_or("");
    let host = host.split(|next: char| !next.is_ascii_alphanumeric() && next != '.' && next != '-').next().unwrap_or("");
    let namespaces = ["http://www.w3.org/", "http://www.imsproject.org/xsd/", "http://www.adlnet.org/xsd/"];
    namespaces.iter().any(|start| address.starts_with(start)) || host.ends_with(".example")
}

#[test]
fn an_external_url_is_detected_and_a_placeholder_is_not() {
    assert!(is_no_site("https://course.example\", autocomplete"));
    assert!(is_no_site("http://www.w3.org/2000/svg"));
    for site in ["https://course.example.com/", "https://fonts.test/a.example", "http://example/", "https://"] {
        assert!(!is_no_site(site), "{site}");
    }
}

#[test]
fn pages_fetch_no_external_url_and_use_no_eval() {
    for path in files_of_the_page() {
        let text = fs::read_to_string(&path).unwrap_or_default();
        let evaluates = ["eval(", "new Function", "innerHTML", "outerHTML", "insertAdjacentHTML", "document.write"];
        if path.extension().is_some_and(|ending| ending == "ts") {
            for word in evaluates {
                assert!(!text.contains(word), "{}: {word}", path.display());
            }
        }
        let elsewhere = text.match_indices("https://").chain(text.match_indices("http://"));
        for (at, _) in elsewhere.filter(|_| path.extension().is_some_and(|ending| ending == "ts" || ending == "css")) {
            let line = text[..at].lines().last().unwrap_or("");
            assert!(
                is_no_site(&text[at..]) || line.trim_start().starts_with(['*', '/']),
                "{}: names another site",
                path.display()
            );
        }
    }
}

fn files_of_the_page() -> Vec<PathBuf> {
    let mut files = Vec::new();
    let mut folders = vec![Path::new(env!("CARGO_MANIFEST_DIR")).join("www")];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(folder).expect("a folder of the page") {
            let path = entry.expect("an entry").path();
            if path.is_dir() {
                folders.push(path);
            } else {
                files.push(path);
            }
        }
    }
    files
}

/// Roles of some system that are words of the page, too.
const EVERYDAY: [&str; 6] = ["away", "client", "full", "node", "primary", "server"];

/// What belongs to a system: its id, its own views, the roles of its nodes, and its events, as far as their names are no single word.
fn names_of_systems() -> BTreeSet<&'static str> {
    let last = |key: &'static str| key.rsplit('.').next().unwrap_or(key);
    let of = |entry: &'static netsplit_toolkit::Entry| {
        let info = (entry.info)();
        let events = info.notes.iter().map(|kind| last(kind.key)).filter(|name| name.contains('-'));
        let roles = info.roles.iter().map(|role| last(role.key)).filter(|name| !EVERYDAY.contains(name));
        events.chain(roles).chain(entry.pictures.views.iter().map(|view| view.id)).chain([entry.id]).collect::<Vec<_>>()
    };
    SYSTEMS.iter().flat_map(|entry| of(entry)).collect()
}

/// What a module of the page names of a system, in a string or a pattern. Comments are free, and so is what `t` says.
fn systems_named(module: &str) -> Vec<String> {
    let regex = |pattern| Regex::new(pattern).expect("a pattern");
    let code = regex(r"(?s:/\*.*?\*/)|(?m:^\s*//.*$)").replace_all(module, "");
    let names = names_of_systems();
    // The whole string, or what it begins with: `raft`, `raft/leader-crash`, `raft.becomes-leader`.
    let strings = regex(r#"(\bt\(\s*)?"((?:[^"\\\n]|\\.)*)"|`([\w-]+[/.])"#);
    let strings = strings.captures_iter(&code).filter(|found| found.get(1).is_none());
    let strings = strings.filter_map(|found| Some(found.get(2).or(found.get(3))?.as_str()));
    let begins = |text: &str| {
        names.contains(text)
            || SYSTEMS.iter().any(|entry| text.strip_prefix(entry.id).is_some_and(|rest| rest.starts_with(['/', '.'])))
    };
    let mut found: Vec<String> = strings.filter(|text| begins(text)).map(str::to_owned).collect();
    let patterns = regex(r"[(=:,!&|?]\s*/((?:[^/\\\n\[]|\\.|\[(?:[^\]\\\n]|\\.)*\])+)/");
    for pattern in patterns.captures_iter(&code) {
        let words = pattern[1].split(|letter: char| !letter.is_alphanumeric() && letter != '-');
        found.extend(words.filter(|word| names.contains(word)).map(str::to_owned));
    }
    found
}

#[test]
fn the_page_names_no_system() {
    let is_module = |path: &PathBuf| path.extension().is_some_and(|ending| ending == "ts");
    // The prelude is the API of the user's code, which has a console's `log` and shows a Raft node's fields.
    let is_prelude = |path: &PathBuf| path.parent().is_some_and(|folder| folder.ends_with("engine/prelude"));
    let modules: Vec<PathBuf> = files_of_the_page().into_iter().filter(|path| is_module(path) && !is_prelude(path)).collect();
    assert!(modules.len() > 100, "the page's modules are found");
    let mut complaints = Vec::new();
    for path in modules {
        // The ARIA role `region` and the time bar's mark `commit` have the names of systems.
        let source = fs::read_to_string(&path).expect("a readable module");
        let source = source.replace(r#"["commit", run.term("#, "[run.term(").replace(r#"class: "commit""#, "");
        // So has a lecturer's own track. A limit of the engine, an answer's keys, a DOM event and a setting have the names of views.
        let namesakes = [
            ("app/progress/own-track.ts", "own"),
            ("course/catalog/own-track-row.ts", "own"),
            ("app/engine/limits.ts", "log"),
            ("app/engine/go/process.ts", "log"),
            ("app/engine/go/answer.ts", "log"),
            ("app/engine/go/answer.ts", "snapshot"),
            ("entries/host-page/silence.ts", "load"),
            ("entries/host-page/theme.ts", "load"),
            ("share/animation/canvas.ts", "load"),
            ("panels/settings/settings.ts", "load"),
        ];
        let here = namesakes.iter().filter(|(module, _)| path.ends_with(module));
        let source = here.fold(source, |source, (_, word)| source.replace(&format!("{word:?}"), ""));
        let named = systems_named(
            &source.replace(r#"role: "region""#, "").replace(r#"role="region""#, "").replace(r#", "region", t("#, ", t("),
        );
        complaints.extend(named.into_iter().map(|name| format!("{}: \"{name}\"", path.display())));
    }
    assert!(complaints.is_empty(), "the lab must tell the page:\n{}", complaints.join("\n"));
}

#[test]
fn a_system_that_the_page_names_is_noticed() {
    for code in [
        r#"const HOME = "raft/leader-crash";"#,
        r#"if (system.id === "rpc") return;"#,
        "// @ts-check\nstage.view === \"log\"",
        r#"nodes.filter(({ role }) => role.key === "raft.role.leader")"#,
        r#"role.key.endsWith("leader")"#,
        r#"row.key.endsWith("becomes-leader")"#,
        "const scenario = `lock/${name}`;",
        r"const ELECTION = /^raft\.(vote|leads)/;",
        r"if (/(leader|votes)$/.test(key)) return;",
    ] {
        assert!(!systems_named(code).is_empty(), "{code}");
    }
    for code in [
        r#"t("leader")"#,
        r#"// "raft""#,
        r#"/** Like "raft". */ const clock = { clock: "jump" };"#,
        r#"stage.view === "cluster""#,
        "const id = `node:${lock}`;",
    ] {
        assert_eq!(systems_named(code), Vec::<String>::new(), "{code}");
    }
}
