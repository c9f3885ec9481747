//! Phrases that must not come back, in anything that is read in English: texts, scenarios, comments and the manual.

use std::fs;
use std::path::{Path, PathBuf};

/// Phrases, separated by `|`, and what to write instead.
const AVOID: [(&str, &str); 12] = [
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
    for file in
        ["src", "www", "docs", "README.md", "ARCHITECTURE.md", "CHANGELOG.md"].iter().flat_map(|top| files(Path::new(top)))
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
