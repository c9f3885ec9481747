//! The German texts have one word for each of the field's main terms.

use netsplit_json::Value;
use std::fs;
use std::path::PathBuf;

/// Parts of words in lower case, separated by `|`, and what to write instead.
const AVOID: [(&str, &str); 5] = [
    ("pre-vote", "PreVote"),
    ("schreibvorg|schreiboperation", "Schreibzugriff"),
    ("lesevorg|leseoperation", "Lesezugriff"),
    ("festgeschrieben|festschreib|festschrieb|festzuschreiben|commitet", "committen, committet"),
    ("bestätigter wert|bestätigte werte", "bestätigter Schreibzugriff"),
];

fn files() -> Vec<PathBuf> {
    let systems = fs::read_dir("src/systems").unwrap().map(|entry| entry.unwrap().path().join("lab/words.de.json"));
    let shared =
        ["www/data/words/de.json", "src/kit/words/words.de.json", "www/course/glossary/shared.de.json"].map(PathBuf::from);
    systems.filter(|file| file.exists()).chain(shared).collect()
}

/// The faults of all texts in a value. Search keywords may have any word that readers type.
fn faults(key: &str, value: &Value) -> Vec<String> {
    match value {
        Value::Object(entries) => entries.iter().flat_map(|(key, value)| faults(key, value)).collect(),
        Value::Array(items) => items.iter().flat_map(|item| faults(key, item)).collect(),
        Value::String(text) if !key.ends_with(".keywords") => {
            let text = text.to_lowercase();
            let used = AVOID.iter().filter(|(words, _)| words.split('|').any(|word| text.contains(word)));
            used.map(|(_, better)| format!("{key}: write {better}")).collect()
        }
        _ => Vec::new(),
    }
}

#[test]
fn writes_reads_and_commits_have_one_word_each() {
    assert_eq!(faults("a", &Value::from("Zwei Schreibvorgänge")), ["a: write Schreibzugriff"]);
    let mut found = Vec::new();
    for file in files() {
        found.extend(faults("", &serde_json::from_str(&fs::read_to_string(file).unwrap()).unwrap()));
    }
    assert!(found.is_empty(), "\n{}", found.join("\n"));
}
