//! Phrases that must not come back, in anything that is read in English: texts, scenarios, comments and the manual.

use regex_lite::Regex;
use std::fs;
use std::path::{Path, PathBuf};

/// A pattern, and what to write instead.
const AVOID: [(&str, &str); 12] = [
    ("for ever", "forever"),
    ("islands?", "side"),
    ("(stands?|stood|standing) still", "is paused"),
    ("what (becomes|became) of", "what happens to"),
    ("done by hand", "your action"),
    ("mend(s|ed)?", "repair, heal"),
    ("(its|in|of) office", "step down, become leader"),
    ("whoever|somebody", "a noun: the client, the reader"),
    ("wrong (variant|rule)s?", "broken rule"),
    ("(a|the|no) fence", "fencing token"),
    ("propert(y|ies) (that )?(falls?|fell)", "is violated"),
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

#[test]
fn texts_use_the_words_of_the_field() {
    // Ids such as `no-fence` are released, and are not prose.
    let avoid =
        AVOID.map(|(phrase, better)| (Regex::new(&format!(r#"(?i)(^|[ "(])({phrase})($|[ ".,:;?)'])"#)).unwrap(), better));
    let mut found = Vec::new();
    for file in
        ["src", "www", "docs", "README.md", "ARCHITECTURE.md", "CHANGELOG.md"].iter().flat_map(|top| files(Path::new(top)))
    {
        for (n, line) in fs::read_to_string(&file).unwrap().lines().enumerate() {
            for (pattern, better) in &avoid {
                found.extend(
                    pattern.captures(line).map(|hit| format!("{}:{}: \"{}\"; write: {better}", file.display(), n + 1, &hit[2])),
                );
            }
        }
    }
    assert!(found.is_empty(), "\n{}", found.join("\n"));
}
