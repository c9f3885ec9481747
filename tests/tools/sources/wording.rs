//! Phrases that must not come back in English texts, scenarios, comments and the manual, and names that must not come back in the code.

use std::fs;
use std::path::{Path, PathBuf};

/// Phrases, separated by `|`, and what to write instead.
const AVOID: [(&str, &str); 14] = [
    ("for ever", "forever"),
    ("an island|the island|the islands|island a", "side"),
    ("stand still|stands still|stood still", "is paused"),
    ("what becomes of|what became of", "what happens to"),
    ("done by hand", "your action"),
    ("mend|mends|mended", "repair, heal"),
    ("office", "step down, become leader"),
    ("whoever|somebody", "a noun: the client, the reader"),
    ("wrong variant|wrong variants|wrong rule", "broken rule"),
    ("a fence|the fence|no fence", "fencing token"),
    ("property falls|property fell|property that falls", "is violated"),
    ("its conduct|their conduct|traitor's conduct", "behavior"),
    ("a conviction|a testimony", "proof of misbehavior, signed message"),
    ("the one before", "the previous one"),
];

/// The files with English in them, at or below a path.
fn files(path: &Path) -> Vec<PathBuf> {
    if path.is_dir() {
        return fs::read_dir(path).unwrap().flat_map(|entry| files(&entry.unwrap().path())).collect();
    }
    let english =
        path.extension().is_some_and(|ending| ["rs", "toml", "js", "ts", "html", "md"].iter().any(|each| ending == *each));
    english.then(|| path.to_owned()).into_iter().collect()
}

/// Where a phrase stands as whole words. Keys such as `no-fence` or `mended_at_us` are not prose.
fn offsets<'a>(text: &'a str, phrase: &'a str) -> impl Iterator<Item = usize> + 'a {
    let whole = move |&at: &usize| {
        text[..at].ends_with([' ', '\n', '"', '('])
            && !text[at + phrase.len()..].starts_with(|c: char| c.is_alphanumeric() || "-_".contains(c))
    };
    text.match_indices(phrase).map(|(at, _)| at).filter(whole)
}

#[test]
fn texts_use_the_words_of_the_field() {
    let mut found = Vec::new();
    for file in ["src", "www", "docs", "README.md", "ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md"]
        .iter()
        .flat_map(|top| files(Path::new(top)))
    {
        let text = fs::read_to_string(&file).unwrap().to_ascii_lowercase();
        for (phrases, better) in AVOID {
            for phrase in phrases.split('|') {
                let lines = offsets(&text, phrase).map(|at| text[..=at].lines().count());
                found.extend(lines.map(|line| format!("{}:{line}: \"{phrase}\"; write: {better}", file.display())));
            }
        }
    }
    assert!(found.is_empty(), "\n{}", found.join("\n"));
}

/// Names that the code once used, and the field's term for each.
const OLD_NAMES: [(&str, &str); 32] = [
    ("Fall|Falls|Fallen|fall|falls|fallen", "violation"),
    ("Witness", "evidence"),
    ("Portrait|portray", "NodeDisplay"),
    ("Future|Futures|futures", "trial, branch"),
    ("Fired|fired", "fault counts"),
    ("Which|which", "RunSide"),
    ("Speech", "RowContext"),
    ("Ear|Ears|News", "sink, result"),
    ("Door", "BreakerAdmission"),
    ("Onlies", "UniqueEvents"),
    ("Sought", "SearchState"),
    ("Through", "HiddenPaths"),
    ("Elsewhere", "SavedCursors"),
    ("Sight|sight", "ServerChange"),
    ("Truth|truth", "HappensBefore"),
    ("Came", "Arrivals"),
    ("Says|Ruling|Told|Deed|Answer", "result, decision, event"),
    ("Life", "LeaseState, incarnation"),
    ("Thing|thing|Spot|Look", "Selectable, Placement, ViewInput"),
    ("Shelf|ShelfRow|shelf", "Category"),
    ("Books|books|Trail|Visits", "ConsumerState, EventTrace, ConsumerDeliveries"),
    ("treason", "byzantine"),
    ("Conduct", "Behavior"),
    ("Testimony|TestimonyRow|Conviction", "SignedMessage, MisbehaviorProof"),
    ("Lookout|Occasion|Kept", "GoalMonitor, EventSignature, CorpusEntry"),
    ("Finder", "ViolationSink, LeaderFinder"),
    ("Chronicle|chronicle", "DecisionLog"),
    ("Presented", "ProtocolAdapter"),
    ("Mishap|Harm|Excuse|excuses", "Fault, FaultKind, expected violation"),
    ("Usual", "DefaultValue"),
    ("Standing", "ModelStatus"),
    ("islands|everyday|bare", "sides, routine_events, clock_lines"),
];

/// The old names among the types and modules that a source declares, each with the better term.
fn old_names(source: &str) -> Vec<(&str, &'static str)> {
    let code = source.lines().filter_map(|line| line.split("//").next());
    let words: Vec<&str> = code.flat_map(|line| line.split(|c: char| !c.is_alphanumeric() && c != '_')).collect();
    let declared = words.windows(2).filter(|pair| ["struct", "enum", "trait", "type", "mod"].contains(&pair[0]));
    let better = |name| OLD_NAMES.iter().find(|(old, _)| old.split('|').any(|old| old == name));
    declared.filter_map(|pair| Some((pair[1], better(pair[1])?.1))).collect()
}

#[test]
fn no_type_or_module_has_an_old_name() {
    assert_eq!(old_names("pub(super) struct Door(u8); // enum Ear"), [("Door", "BreakerAdmission")]);
    let mut found = Vec::new();
    let sources = [files(Path::new("src")), files(Path::new("tests/protocols/nemesis"))].concat();
    for file in sources.iter().filter(|file| file.extension().is_some_and(|ending| ending == "rs")) {
        let source = fs::read_to_string(file).unwrap();
        found.extend(old_names(&source).iter().map(|(old, better)| format!("{}: {old}; write: {better}", file.display())));
    }
    assert!(found.is_empty(), "\n{}", found.join("\n"));
}
